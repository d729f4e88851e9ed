/* Named units, and how they meet the other things that happen to a booking. Every call is followed by a recount. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/avail.h"
#include "test/support/units_rig.h"

#define REFUSED STATUS_FAILED_PRECONDITION

/* Rooms A and B, and the suite S. */
static int setup (void **state)
{
    (void) state;
    setup_under (RULES_NEWEST, 5);
    return add_units (&room, "AB") != STATUS_OK || add_units (&suite, "S") != STATUS_OK;
}

/* An unlocked stay in this unit, from so many days ahead. */
static struct id stay_in (const char *unit, uint64_t days, uint64_t count)
{
    struct id id = book (&alice, &room, today + days, count);
    assert_int_equal (assign_with (&id, unit, false, false), STATUS_OK);
    return id;
}

static enum status lock (const struct id *id, bool locked)
{
    struct units_lock_request request = {.reservation = *id, .has_unlock = true, .unlock = !locked};
    return world_call (w, METHOD_NUMBER_UNITS_LOCK, &desk, &request);
}

static enum status unblock (const char *name, uint64_t bucket, bool keep_earlier)
{
    struct units_unblock_request request = {.offer = room,
        .unit = bytes_text (name),
        .bucket = bucket,
        .has_keep_earlier = true,
        .keep_earlier = keep_earlier};
    return world_call (w, METHOD_NUMBER_UNITS_UNBLOCK, &desk, &request);
}

static enum status remove_unit (const char *name)
{
    struct units_remove_request request = {.provider = hotel, .unit = bytes_text (name)};
    return world_call (w, METHOD_NUMBER_UNITS_REMOVE, &admin, &request);
}

static void allow_overbooking (uint64_t units)
{
    struct patch_offer_request request = {
        .offer = room, .has_policy = true, .policy = {.has_overbooking = true, .overbooking = units}};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &request), STATUS_OK);
}

static uint64_t free_on (const struct id *offer, uint64_t days)
{
    return world_bucket (w, offer, today + days).free;
}

static size_t count_dirty (void)
{
    struct units_list_request request = {.provider = hotel, .has_dirty = true, .dirty = true};
    struct units_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_UNITS_LIST, &desk, &request), STATUS_OK);
    world_reply (w, &units_list_reply_type, &reply);
    return reply.units_count;
}

/* ---- the promise */

static void test_units__a_sale_moves_a_future_stay_without_changing_its_version (void **state)
{
    (void) state;
    struct id first = stay_in ("A", 1, 1), second = stay_in ("B", 2, 1), across = book (&alice, &room, today + 1, 2);
    assert_int_equal (unit_of (&first), unit_of (&second));
    assert_int_not_equal (unit_of (&first), unit_of (&across));
    assert_int_equal (world_reservation (w, &first).version + world_reservation (w, &second).version, 2);
}

/* The stays of the two rooms overlap like bricks, so all 600 must change over. */
static void test_units__a_chain_of_any_length_is_swapped (void **state)
{
    (void) state;
    struct id first = stay_in ("A", 1, 1), last = first;
    w->unchecked = true;
    for (uint64_t i = 0; i < 600; i++)
        last = stay_in (i % 2 == 0 ? "B" : "A", 2 + i, 2);
    w->unchecked = false;
    char before = unit_of (&last);
    assert_int_equal (lock (&first, true), STATUS_OK);
    struct id across = book (&alice, &room, today + 1, 2);
    assert_int_equal (unit_of (&across), 'B');
    assert_int_not_equal (unit_of (&last), before);
}

static void test_units__two_blocks_leave_nights_that_no_room_has (void **state)
{
    (void) state;
    assert_int_equal (block (&room, "A", today + 1, 1), STATUS_OK);
    assert_int_equal (block (&room, "B", today + 2, 1), STATUS_OK);
    assert_int_equal (free_on (&room, 1) + free_on (&room, 2), 2);
    assert_refused (try_book (&room, today + 1, 2, NULL), REFUSED, "SOLD_OUT");
    assert_non_null (strstr (w->reply.message, "no single room"));

    struct reserve_item item = world_item (&room, today + 1, 2, 1);
    struct reserve_create_request quote = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    assert_refused (world_read (w, METHOD_NUMBER_RESERVE_QUOTE, &alice, &quote), REFUSED, "SOLD_OUT");
    struct avail_search_request search = {
        .from = today + 1, .has_to = true, .to = today + 3, .has_provider = true, .provider = hotel};
    struct avail_search_reply found;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, &alice, &search), STATUS_OK);
    world_reply (w, &avail_search_reply_type, &found);
    assert_int_equal (found.results_count, 1);
    assert_true (id_equal (&found.results[0].option.item.offer, &suite));
}

static void test_units__locks_hold_and_an_unlock_serves_the_waiting_list (void **state)
{
    (void) state;
    struct id first = stay_in ("A", 1, 1), second = stay_in ("B", 2, 1), waiting;
    struct reserve_item item = world_item (&room, today + 1, 2, 1);
    assert_int_equal (lock (&first, true) + lock (&second, true), STATUS_OK);
    assert_int_equal (world_reserve (w, &alice, RESERVE_MODE_WAITLIST, &item, 1, &waiting), STATUS_OK);
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_WAITING);
    assert_int_equal (lock (&second, false), STATUS_OK);
    assert_int_equal (world_reservation (w, &waiting).stage, RESERVE_STAGE_HELD);
    assert_int_equal (unit_of (&first), 'A');
    assert_int_equal (unit_of (&waiting), 'B');
}

static void test_units__a_guest_in_the_house_extends_in_the_same_room (void **state)
{
    (void) state;
    struct id guest = stay_in ("A", 0, 1), next = stay_in ("A", 1, 2);
    assert_int_equal (attend (CHECK_IN, &desk, &guest), STATUS_OK);
    assert_int_equal (lock (&next, true), STATUS_OK);
    assert_refused (move (&desk, &guest, &room, today, 2), REFUSED, "SOLD_OUT");
    assert_int_equal (lock (&next, false), STATUS_OK);
    struct reserve_item items[] = {world_item (&room, today, 1, 1), world_item (&room, today + 1, 1, 1)};
    assert_int_equal (world_move (w, &desk, &guest, items, 2), STATUS_OK);
    assert_int_equal (world_reservation (w, &guest).assignments_count, 1);
    assert_int_equal (unit_of (&guest), 'A');
    assert_int_equal (unit_of (&next), 'B');
}

static void test_units__an_expired_hold_and_a_cancellation_give_their_rooms_back (void **state)
{
    (void) state;
    struct id held = world_take (w, &alice, RESERVE_MODE_HOLD, &room, today + 1, 2);
    assert_int_equal (world_reservation (w, &held).assignments_count, 2);
    w->now_ms += HOUR_MS;
    struct id booked = book (&alice, &room, today + 1, 1);
    assert_false (world_reservation (w, &held).has_assignments);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &booked), STATUS_OK);
    assert_int_equal (read_plan (today, 3).stays_count, 0);
    assert_int_equal (attend (REINSTATE, &desk, &booked), STATUS_OK);
    assert_int_equal (unit_of (&booked), 'A');
}

static void test_units__a_party_gets_the_smallest_unit_that_suits_it (void **state)
{
    (void) state;
    struct id tables = hours (&hotel, 1), id;
    struct new_unit units[] = {
        {BYTES_LITERAL ("6"), .has_least_people = true, .least_people = 3, .has_most_people = true, .most_people = 6},
        {BYTES_LITERAL ("2"), .has_most_people = true, .most_people = 2},
        {BYTES_LITERAL ("4"), .has_most_people = true, .most_people = 4},
        {BYTES_LITERAL ("W"), .has_most_people = true, .most_people = 2, .has_walk_in = true, .walk_in = true}};
    struct units_add_request add = {.offer = tables, .units = units, .units_count = 4};
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_ADD, &admin, &add), STATUS_OK);
    struct reserve_item item = world_item (&tables, (today + 1) * 24 + 19, 2, 1);
    item.has_people = true;
    item.people = 2;
    for (const char *expected = "24"; *expected != '\0'; expected++) {
        id = book_items (&alice, &item, 1);
        assert_int_equal (unit_of (&id), *expected);
    }
    assert_refused (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, NULL), REFUSED, "SOLD_OUT");
    item.people = 7;
    assert_refused (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, NULL), REFUSED, "TOO_SMALL");
}

/* ---- the desk */

static void test_units__assigning_moves_others_but_no_locked_stay (void **state)
{
    (void) state;
    struct id first = stay_in ("A", 1, 2), second = stay_in ("B", 1, 2);
    assert_int_equal (assign (&second, "A"), STATUS_OK);
    assert_int_equal (unit_of (&first), 'B');
    assert_refused (assign (&first, "A"), REFUSED, "UNIT_TAKEN");
    assert_refused (assign (&first, "X"), STATUS_NOT_FOUND, "NO_UNIT");
    assert_int_equal (assign_with (&first, "A", true, true), STATUS_OK);
    assert_int_equal (unit_of (&second), 'B');
}

static void test_units__a_guest_who_changes_rooms_leaves_a_dirty_one_and_a_history (void **state)
{
    (void) state;
    struct id guest = stay_in ("A", 0, 4);
    assert_int_equal (attend (CHECK_IN, &desk, &guest), STATUS_OK);
    (void) stay_in ("B", 0, 2);
    w->now_ms += 2 * DAY_MS;
    assert_int_equal (assign (&guest, "B"), STATUS_OK);
    assert_int_equal (count_dirty (), 1);
    struct units_plan_reply plan = read_plan (today, 4);
    assert_int_equal (plan.stays_count, 3);
    assert_int_equal (plan.stays[0].count, 2);
    assert_int_equal (plan.stays[2].first, today + 2);
    assert_true (id_equal (&plan.stays[0].reservation, &guest) && id_equal (&plan.stays[2].reservation, &guest));
}

static void test_units__a_check_out_makes_dirty_and_can_be_undone_while_the_room_is_free (void **state)
{
    (void) state;
    struct id guest = stay_in ("A", 0, 3);
    assert_int_equal (attend (CHECK_IN, &desk, &guest) + attend (CHECK_OUT, &desk, &guest), STATUS_OK);
    assert_true (world_reservation (w, &guest).assignments[0].dirty);
    struct bytes name = BYTES_LITERAL ("A");
    struct units_clean_request clean = {.provider = hotel, .units = &name, .units_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_CLEAN, &desk, &clean), STATUS_OK);
    assert_int_equal (count_dirty (), 0);
    struct id next = stay_in ("A", 0, 1);
    assert_int_equal (attend (CHECK_IN, &desk, &next), STATUS_OK);
    assert_refused (attend (UNDO, &desk, &guest), REFUSED, "SOLD_OUT");
    assert_int_equal (attend (UNDO, &desk, &next) + attend (UNDO, &desk, &guest), STATUS_OK);
    assert_int_equal (unit_of (&guest), 'A');
    assert_int_equal (unit_of (&next), 'B');
}

static void test_units__stock_follows_an_upgrade_and_the_price_does_not (void **state)
{
    (void) state;
    struct id guest = book (&alice, &room, today + 1, 2), other = book (&alice, &room, today + 1, 3);
    assert_int_equal (assign (&guest, "S"), STATUS_OK);
    assert_int_equal (free_on (&room, 1), 1);
    assert_int_equal (world_bucket (w, &suite, today + 2).confirmed, 1);
    assert_int_equal (world_reservation (w, &guest).total_minor, 1000);
    assert_refused (assign (&other, "S"), REFUSED, "SOLD_OUT");
    assert_refused (try_book (&suite, today + 2, 1, NULL), REFUSED, "SOLD_OUT");

    (void) book (&alice, &room, today + 1, 3); /* the doubles are full now, which the upgraded guest need not mind */
    assert_refused (move (&alice, &guest, &room, today + 1, 3), REFUSED, "UPGRADED");
    assert_int_equal (move (&desk, &guest, &room, today + 1, 3), STATUS_OK);
    assert_int_equal (free_on (&suite, 3), 0);
    assert_refused (assign (&guest, "A"), REFUSED, "SOLD_OUT");
    assert_int_equal (world_resolve (w, CANCEL, &alice, &guest), STATUS_OK);
    assert_int_equal (free_on (&suite, 1) + free_on (&room, 1), 1);

    struct id held = world_take (w, &alice, RESERVE_MODE_HOLD, &room, today + 9, 1);
    assert_refused (assign (&held, "S"), REFUSED, "NOT_CONFIRMED");
}

static void test_units__a_guest_who_pays_for_the_upgrade_stays_in_the_suite (void **state)
{
    (void) state;
    struct id guest = book (&alice, &room, today, 2);
    assert_int_equal (add_units (&suite, "T"), STATUS_OK);
    assert_int_equal (assign (&guest, "T") + attend (CHECK_IN, &desk, &guest), STATUS_OK);
    assert_int_equal (move (&desk, &guest, &suite, today, 2), STATUS_OK);
    assert_int_equal (unit_of (&guest), 'T');
    assert_int_equal (free_on (&suite, 0) * 10 + free_on (&room, 0), 12);
}

static void test_units__a_block_moves_stays_and_lowers_the_total (void **state)
{
    (void) state;
    struct id guest = stay_in ("A", 1, 3);
    assert_int_equal (block (&room, "A", today + 2, 4), STATUS_OK);
    assert_int_equal (unit_of (&guest), 'B');
    assert_int_equal (world_bucket (w, &room, today + 5).total, 1);
    assert_refused (block (&room, "A", today + 5, 2), REFUSED, "BLOCK_OVERLAPS");
    assert_refused (block (&room, "B", today + 2, 1), REFUSED, "BELOW_COMMITTED");
    assert_refused (block (&room, "S", today, 1), STATUS_NOT_FOUND, "NO_UNIT");
    assert_refused (block (&room, "B", BUCKET_NUMBER_MAX, 2), STATUS_OUT_OF_RANGE, "OUT_OF_RANGE");
    assert_int_equal (lock (&guest, true), STATUS_OK);
    assert_refused (block (&room, "B", today + 1, 1), REFUSED, "UNIT_TAKEN");
    assert_refused (unblock ("A", today + 1, false), STATUS_NOT_FOUND, "NO_BLOCK");
    assert_int_equal (unblock ("A", today + 4, true), STATUS_OK);
    assert_int_equal (read_plan (today, 9).blocks[0].count, 2);
    assert_int_equal (unblock ("A", today + 3, false), STATUS_OK);
    assert_int_equal (world_bucket (w, &room, today + 2).total, 2);
}

static void test_units__an_overbooked_stay_gets_the_first_room_that_frees (void **state)
{
    (void) state;
    allow_overbooking (1);
    struct id first = stay_in ("A", 1, 2), second = stay_in ("B", 1, 2), third = book (&alice, &room, today + 2, 2);
    assert_int_equal (unit_of (&third), '-');
    assert_false (read_plan (today, 5).stays[2].has_unit);
    assert_int_equal (assign (&third, "A"), STATUS_OK);
    assert_int_equal (unit_of (&first), '-');
    assert_int_equal (world_resolve (w, CANCEL, &alice, &second), STATUS_OK);
    assert_int_equal (unit_of (&first), 'B');
    assert_int_equal (block (&room, "B", today + 2, 1), STATUS_OK);
    assert_int_equal (unit_of (&first), '-');
    assert_int_equal (unblock ("B", today + 2, false), STATUS_OK);
    assert_int_equal (unit_of (&first), 'B');
}

static void test_units__only_the_providers_desk_sees_and_changes_them (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today + 1, 1, 1), world_item (&evening, today + 1, 1, 1)};
    struct id id = book_items (&alice, items, 2);
    const struct principal *callers[] = {&alice, &drummer, &desk};
    struct bytes name = BYTES_LITERAL ("B");
    struct units_assign_request request = {.reservation = id, .units = &name, .units_count = 1};
    struct units_plan_request plan = {.provider = hotel};
    for (size_t i = 0; i < 3; i++) {
        struct reserve_get_reply reply;
        assert_int_equal (
            world_read (w, METHOD_NUMBER_RESERVE_GET, callers[i], &(struct reserve_get_request){id}), STATUS_OK);
        world_reply (w, &reserve_get_reply_type, &reply);
        assert_int_equal (reply.reservation.has_assignments, callers[i] == &desk);
        assert_int_equal (
            world_call (w, METHOD_NUMBER_UNITS_ASSIGN, callers[i], &request) == STATUS_OK, callers[i] == &desk);
        assert_int_equal (
            world_read (w, METHOD_NUMBER_UNITS_PLAN, callers[i], &plan) == STATUS_OK, callers[i] == &desk);
    }
    assert_int_equal (read_plan (today, 2).stays[0].due_minor, 500); /* without the band's */
    assert_int_equal (world_resolve (w, CANCEL, &desk, &id), STATUS_OK);
    assert_int_equal (read_plan (today, 2).stays_count, 0);
}

static void test_units__the_pages_of_a_plan_add_up_to_it (void **state)
{
    (void) state;
    allow_overbooking (3);
    assert_int_equal (block (&room, "A", today + 4, 2), STATUS_OK);
    (void) world_take (w, &alice, RESERVE_MODE_BOOK, &room, today + 1, 5);
    (void) world_take (w, &alice, RESERVE_MODE_BOOK, &room, today + 2, 3);
    (void) book (&alice, &suite, today, 9);
    for (uint64_t size = 1; size <= 4; size++) {
        struct units_plan_request request = {
            .provider = hotel, .has_days = true, .days = 7, .has_page_size = true, .page_size = size};
        struct units_plan_reply page;
        uint8_t token[PAGE_TOKEN_LEN_MAX];
        size_t offers = 0, units = 0, stays = 0, numbers = 0, blocks = 0;
        do {
            assert_int_equal (world_read (w, METHOD_NUMBER_UNITS_PLAN, &desk, &request), STATUS_OK);
            world_reply (w, &units_plan_reply_type, &page);
            offers += page.offers_count;
            units += page.units_count;
            stays += page.stays_count;
            blocks += page.blocks_count;
            for (size_t i = 0; i < page.stays_count; i++)
                numbers += page.stays[i].stay;
            request.has_page_token = page.has_page_token;
            if (page.has_page_token)
                request.page_token =
                    bytes_of (memcpy (token, page.page_token.data, page.page_token.len), page.page_token.len);
        } while (page.has_page_token);
        assert_int_equal (offers * 1000 + units * 100 + stays * 10 + blocks, 2391);
        assert_int_equal (numbers, 15 + 6 + 1);
    }
}

/* ---- the owner */

static void test_units__the_first_units_go_to_the_bookings_that_exist (void **state)
{
    (void) state;
    struct id single = nights (&hotel, 9), old = book (&desk, &single, today - 30, 2);
    struct id ids[] = {book (&alice, &single, today + 3, 2), book (&desk, &single, today - 1, 3),
        book (&alice, &single, today + 1, 3), world_take (w, &alice, RESERVE_MODE_HOLD, &single, today + 4, 1)};
    assert_refused (add_units (&single, "1"), REFUSED, "BELOW_COMMITTED");
    assert_int_equal (add_units (&single, "12"), STATUS_OK);
    for (size_t i = 0; i < 4; i++)
        assert_int_not_equal (unit_of (&ids[i]), '-');
    assert_false (world_reservation (w, &old).has_assignments);
    assert_int_equal (world_bucket (w, &single, today).total, 2);
}

static void test_units__very_many_bookings_get_their_first_units_in_steps (void **state)
{
    (void) state;
    enum { ROOMS = 1000, STAYS = 3 * ROOMS };
    static struct new_unit units[ROOMS];
    static char names[ROOMS][8];
    static struct id ids[STAYS];
    struct id single = nights (&hotel, ROOMS), none;
    w->unchecked = true;
    for (size_t i = 0; i < STAYS; i++)
        ids[i] = book (&desk, &single, today + 1 + i / ROOMS * 2 + i % 2, 2);
    for (size_t i = 0; i < ROOMS; i++)
        units[i].name = bytes_of (names[i], (size_t) snprintf (names[i], sizeof names[i], "%zu", i));
    w->unchecked = false;
    struct units_add_request add = {.offer = single, .units = units, .units_count = ROOMS};
    struct units_change_reply added;
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_ADD, &admin, &add), STATUS_OK);
    world_reply (w, &units_change_reply_type, &added);
    assert_in_range (added.pending, 1, STAYS - 1);

    /* Sales go on meanwhile, but nothing can take what the waiting bookings need. */
    assert_refused (block (&single, "1", today + 20, 1), STATUS_ABORTED, "IN_DOUBT");
    assert_refused (lock (&ids[0], true), STATUS_ABORTED, "IN_DOUBT");
    assert_refused (try_book (&single, today + 6, 1, &none), REFUSED, "SOLD_OUT");
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &desk, &ids[STAYS - 1]), STATUS_OK);
    ids[STAYS - 1] = book (&desk, &single, today + 6, 3);
    for (size_t steps = 0; world_tick (w); steps++)
        assert_true (steps < added.pending);
    assert_int_equal (block (&single, "1", today + 20, 1), STATUS_OK);
    w->unchecked = true;
    for (size_t i = 0; i < STAYS; i++) {
        struct reservation booking = world_reservation (w, &ids[i]);
        assert_int_equal (booking.assignments_count, 1);
        assert_int_equal (booking.assignments->units_count, 1);
    }
}

static void test_units__bad_names_and_capacities_change_nothing (void **state)
{
    (void) state;
    assert_refused (add_units (&room, "CS"), STATUS_ALREADY_EXISTS, "EXISTS");
    assert_refused (add_units (&room, "CC"), STATUS_ALREADY_EXISTS, "EXISTS");
    assert_refused (add_units (&room, "C/"), STATUS_INVALID_ARGUMENT, "BAD_UNIT");
    assert_refused (add_units (&room, "C\n"), STATUS_INVALID_ARGUMENT, "BAD_UNIT");
    struct adjust_capacity_request adjust = {.offer = room, .capacity = 3};
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin, &adjust), REFUSED, "ABOVE_UNITS");
    struct patch_offer_request patch = {.offer = room, .has_capacity = true, .capacity = 3};
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), REFUSED, "ABOVE_UNITS");
    struct id guest = stay_in ("A", 1, 1);
    struct units_update_request update = {
        .provider = hotel, .unit = BYTES_LITERAL ("A"), .has_name = true, .name = BYTES_LITERAL ("B")};
    assert_refused (world_call (w, METHOD_NUMBER_UNITS_UPDATE, &admin, &update), STATUS_ALREADY_EXISTS, "EXISTS");
    update.name = BYTES_LITERAL ("Z");
    assert_refused (world_call (w, METHOD_NUMBER_UNITS_UPDATE, &desk, &update), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_UPDATE, &admin, &update), STATUS_OK);
    assert_int_equal (unit_of (&guest), 'Z');
}

static void test_units__a_removed_unit_hands_on_its_future_and_keeps_its_past (void **state)
{
    (void) state;
    struct id past = stay_in ("A", 0, 1), other = stay_in ("B", 0, 1), future = stay_in ("A", 5, 2);
    assert_refused (remove_unit ("A"), REFUSED, "BELOW_COMMITTED");
    w->now_ms += 2 * DAY_MS;
    assert_int_equal (lock (&future, true), STATUS_OK);
    assert_refused (remove_unit ("A"), REFUSED, "UNIT_TAKEN");
    assert_int_equal (lock (&future, false) + remove_unit ("A"), STATUS_OK);
    assert_int_equal (unit_of (&past), 'A');
    assert_int_equal (unit_of (&other) + unit_of (&future), 2 * 'B');
    assert_int_equal (world_bucket (w, &room, today + 9).total, 1);
    assert_refused (remove_unit ("B"), REFUSED, "UNIT_TAKEN");

    assert_int_equal (remove_unit ("S"), STATUS_OK); /* the last one: the offer is counted by type again */
    struct id unnamed = book (&alice, &suite, today + 5, 1);
    assert_false (world_reservation (w, &unnamed).has_assignments);
    assert_int_equal (add_units (&suite, "S"), STATUS_OK);
    assert_int_equal (unit_of (&unnamed), 'S');
}

/* The largest things that the limits allow fit into the memory of one entry. */
static void test_units__limits_are_reached_and_refused (void **state)
{
    (void) state;
    static char names[1000][4];
    struct new_unit units[500] = {0};
    struct id large = nights (&hotel, 1), id;
    struct units_add_request add = {.offer = large, .units = units, .units_count = 500};
    w->unchecked = true;
    for (unsigned i = 0; i < 1000; i++) {
        snprintf (names[i], sizeof names[i], "%u", i);
        units[i % 500].name = bytes_text (names[i]);
        if (i % 500 == 499)
            assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_ADD, &admin, &add), STATUS_OK);
    }
    assert_refused (add_units (&large, "x"), REFUSED, "TOO_MANY_UNITS");
    struct reserve_item items[4] = {world_item (&large, today, 366, 101)};
    assert_refused (
        world_reserve (w, &desk, RESERVE_MODE_BOOK, items, 1, NULL), STATUS_INVALID_ARGUMENT, "TOO_MANY_UNITS");
    for (uint64_t i = 0; i < 4; i++)
        items[i] = world_item (&large, today + 366 * i, 366, 100);
    id = book_items (&desk, items, 4);
    assert_int_equal (world_reservation (w, &id).assignments[99].count, 4 * 366);
    assert_refused (assign (&id, "7"), STATUS_INVALID_ARGUMENT, "SEVERAL_STAYS");
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    w->unchecked = false;
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_units__##name, setup, teardown)

static void test_units__an_overbooked_stay_gets_the_room_that_a_sale_clears (void **state)
{
    (void) state;
    allow_overbooking (1);
    struct id early = stay_in ("B", 1, 1), middle = stay_in ("B", 4, 1), late = stay_in ("B", 6, 1);
    assert_int_equal (lock (&early, true) | lock (&middle, true) | lock (&late, true), STATUS_OK);
    struct id moving = stay_in ("A", 2, 4), other = stay_in ("B", 2, 1), waiting = book (&alice, &room, today + 1, 2);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &other), STATUS_OK);
    assert_int_equal (unit_of (&waiting), '-');
    assert_int_equal (world_resolve (w, CANCEL, &alice, &middle), STATUS_OK);
    (void) book (&alice, &room, today + 5, 2);
    assert_int_equal (unit_of (&moving), 'B');
    assert_int_equal (unit_of (&waiting), 'A');
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_sale_moves_a_future_stay_without_changing_its_version),
        TEST (a_chain_of_any_length_is_swapped),
        TEST (two_blocks_leave_nights_that_no_room_has),
        TEST (locks_hold_and_an_unlock_serves_the_waiting_list),
        TEST (a_guest_in_the_house_extends_in_the_same_room),
        TEST (an_expired_hold_and_a_cancellation_give_their_rooms_back),
        TEST (a_party_gets_the_smallest_unit_that_suits_it),
        TEST (assigning_moves_others_but_no_locked_stay),
        TEST (a_guest_who_changes_rooms_leaves_a_dirty_one_and_a_history),
        TEST (a_check_out_makes_dirty_and_can_be_undone_while_the_room_is_free),
        TEST (stock_follows_an_upgrade_and_the_price_does_not),
        TEST (a_guest_who_pays_for_the_upgrade_stays_in_the_suite),
        TEST (a_block_moves_stays_and_lowers_the_total),
        TEST (an_overbooked_stay_gets_the_first_room_that_frees),
        TEST (only_the_providers_desk_sees_and_changes_them),
        TEST (the_pages_of_a_plan_add_up_to_it),
        TEST (the_first_units_go_to_the_bookings_that_exist),
        TEST (very_many_bookings_get_their_first_units_in_steps),
        TEST (bad_names_and_capacities_change_nothing),
        TEST (a_removed_unit_hands_on_its_future_and_keeps_its_past),
        TEST (limits_are_reached_and_refused),
        TEST (an_overbooked_stay_gets_the_room_that_a_sale_clears),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
