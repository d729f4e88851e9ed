/* Prices and restrictions by date. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/terms_rig.h"

#define FRIDAY 5
#define SATURDAY 6
#define SET(field, value) .has_##field = true, .field = (value)

static struct id room;

static void open_room (struct policy policy)
{
    struct put_offer_request request = room_request (w);
    request.has_policy = true;
    request.policy = policy;
    room = world_put_offer (w, &request);
}

static enum status set_as (const struct principal *who, uint64_t first, uint64_t last, struct set_days_request request)
{
    request.offer = room;
    request.first_day = TODAY + first;
    request.has_last_day = true;
    request.last_day = TODAY + last;
    return world_call (w, METHOD_NUMBER_CATALOG_SET_DAYS, who, &request);
}

#define set_days(first, last, ...) set_as (&owner, first, last, (struct set_days_request){__VA_ARGS__})

static struct offer_day_row day_row (uint64_t day)
{
    struct get_days_request request = {.offer = room, .first_day = TODAY + day};
    struct get_days_reply reply;
    OK (world_read (w, METHOD_NUMBER_CATALOG_GET_DAYS, &bob, &request));
    world_reply (w, &get_days_reply_type, &reply);
    assert_int_equal (reply.days_count, 31);
    return reply.days[0];
}

static uint64_t first_common (uint64_t from, uint64_t count)
{
    struct avail_find_common_request request = {
        .offers = &room, .offers_count = 1, SET (first, from), SET (count, count)};
    struct avail_find_common_reply reply;
    OK (world_read (w, METHOD_NUMBER_AVAIL_FIND_COMMON, &alice, &request));
    world_reply (w, &avail_find_common_reply_type, &reply);
    return reply.found ? reply.first : 0;
}

static void test_days__are_set_again_and_again_by_range_and_weekday (void **state)
{
    (void) state;
    open_room ((struct policy){SET (max_stay, 14)});
    w->unchecked = true;
    for (uint64_t day = 0; day < 730; day++)
        OK (set_days (day, day, SET (price_minor, 5000 + day)));
    w->unchecked = false;
    OK (set_days (
        0, 364, SET (weekdays, WEEKDAY_FRIDAY | WEEKDAY_SATURDAY), SET (price_minor, 15000), SET (min_stay, 2)));
    assert_int_equal (day_row (FRIDAY - 1).effective.price_minor, 5004);
    assert_false (day_row (FRIDAY - 1).effective.has_min_stay);
    assert_int_equal (day_row (FRIDAY).own.min_stay, 2);
    assert_int_equal (day_row (FRIDAY).effective.max_stay, 14);
    assert_false (day_row (FRIDAY).own.has_max_stay);
    assert_int_equal (world_bucket (w, &room, TODAY + SATURDAY).price_minor, 15000);
    OK (book (&alice, stay (room, FRIDAY - 1, 2)));
    assert_int_equal (world_reservation (w, &booking).total_minor, 5004 + 15000);

    struct bytes price = BYTES_LITERAL ("price_minor");
    OK (set_days (FRIDAY, FRIDAY, SET (clear, &price), .clear_count = 1));
    assert_int_equal (day_row (FRIDAY).effective.price_minor, NIGHT);
    assert_int_equal (day_row (FRIDAY).own.min_stay, 2);
    assert_int_equal (world_reservation (w, &booking).total_minor, 5004 + 15000);
    OK (set_days (0, 100000, SET (reset, true)));
    assert_false (day_row (SATURDAY).has_own);
    assert_false (world_bucket (w, &room, TODAY + SATURDAY).has_price_minor);
}

static void test_days__bad_input_changes_nothing (void **state)
{
    (void) state;
    open_room ((struct policy){0});
    struct bytes unknown = BYTES_LITERAL ("day");
    OK (set_days (40, 40, SET (max_stay, 3), SET (price_minor, 100)));
    INVALID (set_days (9, 8, SET (closed, true)), "BAD_RANGE");
    INVALID (set_days (0, 90, SET (min_stay, 4)), "BAD_RANGE");
    INVALID (set_days (0, 9, SET (weekdays, WEEKDAY_MONDAY)), "BAD_REQUEST");
    INVALID (set_days (0, 9, SET (clear, &unknown), .clear_count = 1), "NOT_REMOVABLE");
    INVALID (set_days (0, 9, SET (price_minor, 1), SET (currency, BYTES_LITERAL ("EUR"))), "CURRENCY_MIXED");
    INVALID (set_days (3700, 3700, SET (closed, true)), "TOO_MANY");
    OK (set_days (40, 3699, SET (closed, true)));
    assert_refused (set_days (0, 9, SET (closed, true), SET (version, 1)), STATUS_ABORTED, "STALE_VERSION");

    struct patch_offer_request patch = {.offer = room, SET (price_minor, 1), SET (currency, BYTES_LITERAL ("EUR"))};
    INVALID (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), "CURRENCY_MIXED");
    patch = (struct patch_offer_request){
        .offer = room, SET (bucket_kind, BUCKET_KIND_HOUR), SET (first_bucket, 0), SET (last_bucket, 9000000)};
    INVALID (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), "BAD_RANGE");
    patch = (struct patch_offer_request){.offer = room, SET (price_minor, 1)};
    OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch));
    assert_true (day_row (40).effective.closed);
    room = world_offer (w, &hotel, 1);
    INVALID (set_days (0, 9, SET (closed, true)), "BAD_RANGE");
}

static void test_days__staff_only_open_and_close_them (void **state)
{
    (void) state;
    open_room ((struct policy){0});
    const struct set_days_request close = {SET (closed, true)}, price = {SET (price_minor, 1)},
                                  reset = {SET (reset, true)};
    OK (set_as (&clerk, 1, 1, close));
    assert_refused (set_as (&clerk, 1, 1, price), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (set_as (&clerk, 1, 1, reset), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (set_as (&bob, 2, 2, close), STATUS_PERMISSION_DENIED, "NOT_YOURS");
}

static void test_restrictions__bind_customers_and_not_staff (void **state)
{
    (void) state;
    open_room ((struct policy){SET (min_notice_minutes, 1440), SET (max_notice_days, 60), SET (max_stay, 7)});
    OK (set_days (10, 10, SET (closed, true)));
    OK (set_days (20, 20, SET (closed_to_arrival, true)));
    OK (set_days (30, 30, SET (min_stay, 3)));
    static const struct {
        uint64_t day, nights, about;
        const char *reason;
    } refused[] = {{9, 2, 10, "DAY_CLOSED"}, {20, 2, 20, "NO_ARRIVAL"}, {30, 2, 30, "TOO_SHORT"},
        {40, 8, 40, "STAY_TOO_LONG"}, {0, 1, 0, "SHORT_NOTICE"}, {61, 1, 61, "TOO_FAR_AHEAD"}};
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        struct reserve_item item = stay (room, refused[i].day, refused[i].nights);
        NOT_NOW (book (&alice, item), refused[i].reason);
        assert_int_equal (w->refusal.bucket, TODAY + refused[i].about);
        NOT_NOW (create (&alice, RESERVE_MODE_WAITLIST, &item, 1), refused[i].reason);
        OK (book (&clerk, item));
    }
    OK (book (&alice, stay (room, 8, 2)));  /* leaves on the closed day */
    OK (book (&alice, stay (room, 19, 3))); /* stays over the day without arrivals */
    OK (book (&alice, stay (room, 29, 2))); /* the minimum is read on arrival */
    OK (book (&alice, stay (room, 60, 7)));
    OK (book (&alice, stay (room, 1, 1)));
}

static void test_restrictions__a_day_replaces_the_policy (void **state)
{
    (void) state;
    open_room ((struct policy){SET (least_buckets, 3), SET (min_notice_minutes, 14400)});
    OK (set_days (4, 4, SET (min_stay, 1), SET (min_notice_minutes, 0)));
    OK (book (&alice, stay (room, 4, 1)));
    NOT_NOW (book (&alice, stay (room, 5, 3)), "SHORT_NOTICE");
    NOT_NOW (book (&alice, stay (room, 20, 1)), "TOO_SHORT");
}

static void test_restrictions__are_not_dodged_by_items (void **state)
{
    (void) state;
    open_room ((struct policy){SET (max_stay, 4)});
    OK (set_days (FRIDAY, FRIDAY, SET (min_stay, 2)));
    OK (set_days (SATURDAY, SATURDAY, SET (closed_to_arrival, true)));
    struct reserve_item items[] = {stay (room, SATURDAY, 1), stay (room, FRIDAY, 1)};
    OK (create (&alice, RESERVE_MODE_BOOK, items, 2)); /* one stay of two nights */
    items[1].quantity = 2;
    NOT_NOW (create (&alice, RESERVE_MODE_BOOK, items, 2), "TOO_SHORT");
    items[0].quantity = 3;
    NOT_NOW (create (&alice, RESERVE_MODE_BOOK, items, 2), "NO_ARRIVAL");
    struct reserve_item halves[] = {stay (room, 20, 3), stay (room, 23, 3)};
    NOT_NOW (create (&alice, RESERVE_MODE_BOOK, halves, 2), "STAY_TOO_LONG");
    halves[1].first--; /* two rooms whose stays overlap */
    OK (create (&alice, RESERVE_MODE_BOOK, halves, 2));
}

static void test_restrictions__are_not_dodged_by_confirming_or_moving (void **state)
{
    (void) state;
    open_room ((struct policy){SET (max_notice_days, 30)});
    OK (set_days (FRIDAY, FRIDAY, SET (min_stay, 2)));
    OK (set_days (SATURDAY, SATURDAY, SET (closed_to_arrival, true)));
    OK (set_days (SATURDAY + 1, SATURDAY + 1, SET (min_notice_minutes, 14400)));
    struct reserve_item item = stay (room, FRIDAY - 1, 4);
    OK (create (&alice, RESERVE_MODE_HOLD, &item, 1));
    NOT_NOW (confirm_only (stay (room, FRIDAY, 1)), "TOO_SHORT");
    NOT_NOW (confirm_only (stay (room, SATURDAY, 2)), "NO_ARRIVAL");
    NOT_NOW (confirm_only (stay (room, SATURDAY + 1, 1)), "SHORT_NOTICE");
    OK (confirm_only (stay (room, FRIDAY, 3)));
    NOT_NOW (move (&alice, stay (room, FRIDAY, 1)), "TOO_SHORT");
    NOT_NOW (move (&alice, stay (room, SATURDAY, 2)), "NO_ARRIVAL");
    OK (move (&alice, stay (room, 30, 10)));
    NOT_NOW (move (&alice, stay (room, 38, 2)), "TOO_FAR_AHEAD");
}

static void test_restrictions__leave_what_a_booking_has (void **state)
{
    (void) state;
    open_room ((struct policy){0});
    OK (book (&alice, stay (room, 2, 3)));
    OK (set_days (0, 4, SET (closed, true), SET (min_stay, 7), SET (min_notice_minutes, 14400)));
    OK (move (&alice, stay (room, 2, 4)));
    NOT_NOW (move (&alice, stay (room, 2, 2)), "TOO_SHORT");
    NOT_NOW (move (&alice, world_item (&room, TODAY + 2, 7, 2)), "DAY_CLOSED");
    OK (set_days (0, 4, SET (min_stay, 1)));
    OK (move (&alice, stay (room, 3, 3))); /* arriving later needs no new notice */
}

static void test_restrictions__the_policys_minimum_applies_to_the_whole_stay (void **state)
{
    (void) state;
    for (int dated = 0; dated < 2; dated++) {
        open_room ((struct policy){SET (least_buckets, 2)});
        if (dated)
            OK (set_days (50, 50, SET (closed, true)));
        struct reserve_item items[] = {stay (room, 11, 1), stay (room, 10, 1)};
        items[0].quantity = 2;
        NOT_NOW (create (&alice, RESERVE_MODE_BOOK, items, 2), "TOO_SHORT");
        items[0].quantity = 1;
        OK (create (&alice, RESERVE_MODE_BOOK, items, 2));
        NOT_NOW (move (&alice, items[1]), "TOO_SHORT");
    }
}

static void test_restrictions__a_stay_of_the_wrong_length_may_improve_at_its_start (void **state)
{
    (void) state;
    open_room ((struct policy){0});
    OK (book (&alice, stay (room, 10, 10)));
    OK (set_days (11, 11, SET (max_stay, 7)));
    NOT_NOW (move (&alice, stay (room, 11, 9)), "STAY_TOO_LONG"); /* it was not too long before */
    OK (set_days (0, 20, SET (max_stay, 7)));
    OK (set_days (12, 12, SET (max_stay, 2)));
    NOT_NOW (move (&alice, stay (room, 12, 8)), "STAY_TOO_LONG");
    NOT_NOW (move (&alice, stay (room, 11, 10)), "STAY_TOO_LONG");
    NOT_NOW (move (&alice, world_item (&room, TODAY + 11, 9, 2)), "STAY_TOO_LONG");
    OK (move (&alice, stay (room, 11, 9)));

    OK (book (&alice, stay (room, 40, 1)));
    OK (set_days (30, 50, SET (min_stay, 3)));
    NOT_NOW (move (&alice, stay (room, 38, 2)), "TOO_SHORT");
    OK (move (&alice, stay (room, 39, 2)));
}

static void test_restrictions__hold_in_another_shard (void **state)
{
    (void) state;
    struct put_offer_request far = room_request (o);
    struct set_days_request closed = {.offer = world_put_offer (o, &far), .first_day = TODAY + 3, SET (closed, true)};
    OK (world_call (o, METHOD_NUMBER_CATALOG_SET_DAYS, &owner, &closed));
    open_room ((struct policy){0});
    struct reserve_item items[] = {stay (room, 3, 1), stay (far.offer, 3, 1)};
    NOT_NOW (create (&alice, RESERVE_MODE_BOOK, items, 2), "DAY_CLOSED");
}

static void test_restrictions__a_closed_day_serves_no_waiting_list (void **state)
{
    (void) state;
    open_room ((struct policy){0});
    struct id taken = world_take (w, &bob, RESERVE_MODE_BOOK, &room, TODAY + 9, 10);
    struct reserve_item item = stay (room, 9, 1);
    OK (create (&alice, RESERVE_MODE_WAITLIST, &item, 1));
    OK (set_days (9, 9, SET (closed, true)));
    OK (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &bob, &taken));
    assert_int_equal (world_reservation (w, &booking).stage, RESERVE_STAGE_WAITING);
    OK (set_days (9, 9, SET (closed, false)));
    assert_int_equal (world_reservation (w, &booking).stage, RESERVE_STAGE_HELD);
}

static bool is_listed (uint64_t day)
{
    struct avail_list_free_request request = {.offer = room, SET (first, TODAY + day), SET (last, TODAY + day)};
    struct avail_list_free_reply reply;
    OK (world_read (w, METHOD_NUMBER_AVAIL_LIST_FREE, &alice, &request));
    world_reply (w, &avail_list_free_reply_type, &reply);
    return reply.buckets_count > 0;
}

static bool can_be_quoted (uint64_t day, uint64_t nights)
{
    struct reserve_item item = stay (room, day, nights);
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    return world_read (w, METHOD_NUMBER_RESERVE_QUOTE, &alice, &request) == STATUS_OK;
}

static bool rows_allow (uint64_t day, uint64_t nights)
{
    struct avail_row first = world_bucket (w, &room, TODAY + day);
    bool allowed = !first.no_arrival && nights >= first.min_stay && (!first.has_max_stay || nights <= first.max_stay);
    assert_int_equal (is_listed (day), !first.no_arrival);
    for (uint64_t i = 0; i < nights; i++)
        allowed = allowed && world_bucket (w, &room, TODAY + day + i).free > 0;
    return allowed;
}

static void test_restrictions__every_way_of_asking_agrees (void **state)
{
    (void) state;
    open_room ((struct policy){SET (min_notice_minutes, 2880), SET (max_notice_days, 40), SET (max_stay, 4)});
    OK (set_days (0, 60, SET (weekdays, WEEKDAY_SUNDAY), SET (closed_to_arrival, true)));
    OK (set_days (0, 30, SET (weekdays, WEEKDAY_FRIDAY | WEEKDAY_SATURDAY), SET (min_stay, 3), SET (max_stay, 5)));
    OK (set_days (15, 17, SET (closed, true)));
    OK (set_days (50, 50, SET (max_notice_days, 90)));
    for (uint64_t nights = 1; nights <= 6; nights++) {
        uint64_t next = 0;
        for (uint64_t day = 70; day-- > 0;) {
            bool allowed = can_be_quoted (day, nights);
            next = allowed ? TODAY + day : next;
            assert_int_equal (rows_allow (day, nights), allowed);
            assert_int_equal (search (day, nights).results_count, allowed);
            assert_int_equal (first_common (TODAY + day, nights), next);
        }
        assert_int_equal (next == 0, nights == 6);
    }
    (void) world_take (w, &bob, RESERVE_MODE_BOOK, &room, TODAY + 11, 10);
    NOT_NOW (book (&alice, stay (room, 11, 1)), "SOLD_OUT");
    assert_int_equal (w->refusal.next_free, TODAY + 18);
}

static void test_restrictions__count_on_the_providers_clocks (void **state)
{
    (void) state;
    start_summer_time (0);
    open_room ((struct policy){SET (min_notice_minutes, 360)}); /* tonight's rooms are sold until 18:00 */
    set_time (3, 17 * HOUR_MS);
    OK (book (&alice, stay (room, 3, 1)));
    w->now_ms++;
    NOT_NOW (book (&alice, stay (room, 3, 1)), "SHORT_NOTICE");

    struct put_offer_request court = room_request (w);
    court.bucket_kind = BUCKET_KIND_HOUR;
    court.last_bucket = (TODAY + 100) * 24;
    court.has_policy = true;
    court.policy = (struct policy){SET (min_notice_minutes, 120)};
    room = world_put_offer (w, &court);
    OK (set_days (5, 5, SET (closed, true)));
    OK (set_days (6, 6, SET (price_minor, 700)));
    assert_int_equal (first_common (0, 1), (TODAY + 3) * 24 + 20);
    assert_int_equal (first_common ((TODAY + 4) * 24 + 22, 1), (TODAY + 4) * 24 + 22);
    assert_int_equal (first_common ((TODAY + 4) * 24 + 22, 2), (TODAY + 5) * 24 + 23);
    NOT_NOW (book (&alice, world_item (&room, (TODAY + 4) * 24 + 23, 1, 1)), "DAY_CLOSED");
    OK (book (&alice, world_item (&room, (TODAY + 5) * 24 + 23, 2, 1)));
    assert_int_equal (world_reservation (w, &booking).total_minor, 1400);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_days__are_set_again_and_again_by_range_and_weekday),
        TEST (test_days__bad_input_changes_nothing),
        TEST (test_days__staff_only_open_and_close_them),
        TEST (test_restrictions__bind_customers_and_not_staff),
        TEST (test_restrictions__a_day_replaces_the_policy),
        TEST (test_restrictions__are_not_dodged_by_items),
        TEST (test_restrictions__are_not_dodged_by_confirming_or_moving),
        TEST (test_restrictions__leave_what_a_booking_has),
        TEST (test_restrictions__the_policys_minimum_applies_to_the_whole_stay),
        TEST (test_restrictions__a_stay_of_the_wrong_length_may_improve_at_its_start),
        TEST (test_restrictions__hold_in_another_shard),
        TEST (test_restrictions__a_closed_day_serves_no_waiting_list),
        TEST (test_restrictions__every_way_of_asking_agrees),
        TEST (test_restrictions__count_on_the_providers_clocks),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
