/* Named units at the desk: who moves into which room, which rooms become dirty, and parties that change their size. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/tables.h"
#include "test/support/units_rig.h"

#define REFUSED STATUS_FAILED_PRECONDITION

/* Rooms A, B and C, and the suites S and T. */
static int setup (void **state)
{
    (void) state;
    setup_under (RULES_NEWEST, 5);
    return add_units (&room, "ABC") != STATUS_OK || add_units (&suite, "ST") != STATUS_OK;
}

/* An unlocked stay in this unit. */
static struct id stay_in (const struct id *offer, const char *unit, uint64_t first, uint64_t count)
{
    struct id id = book (&desk, offer, first, count);
    assert_int_equal (assign_with (&id, unit, false, false), STATUS_OK);
    return id;
}

/* A guest who checked in yesterday. */
static struct id guest_in (const struct id *offer, const char *unit, uint64_t count)
{
    struct id id = stay_in (offer, unit, today - 1, count);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    return id;
}

static void set_dirty (const char *unit, bool dirty)
{
    struct bytes name = bytes_text (unit);
    struct units_clean_request request = {
        .provider = hotel, .units = &name, .units_count = 1, .has_dirty = true, .dirty = dirty};
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_CLEAN, &desk, &request), STATUS_OK);
}

static const char *dirty_units (void)
{
    static char names[8];
    struct units_plan_reply plan = read_plan (today, 1);
    size_t count = 0;
    for (const char *name = "ABCST"; *name != '\0'; name++)
        for (size_t i = 0; i < plan.units_count; i++)
            if (plan.units[i].dirty && plan.units[i].name.data[0] == (uint8_t) *name)
                names[count++] = *name;
    names[count] = '\0';
    return names;
}

static void set_size (const char *unit, uint64_t least, uint64_t most)
{
    struct units_update_request request = {.provider = hotel,
        .unit = bytes_text (unit),
        .has_least_people = true,
        .least_people = least,
        .has_most_people = true,
        .most_people = most};
    assert_int_equal (world_call (w, METHOD_NUMBER_UNITS_UPDATE, &admin, &request), STATUS_OK);
}

static void set_people (const struct id *offer, uint64_t people)
{
    struct patch_offer_request request = {.offer = *offer, .has_people = true, .people = people};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &request), STATUS_OK);
}

static struct reserve_item party (const struct id *offer, uint64_t first, uint64_t people)
{
    struct reserve_item item = world_item (offer, first, 2, 1);
    item.has_people = people > 0;
    item.people = people;
    return item;
}

static struct id book_party (const struct id *offer, uint64_t first, uint64_t people)
{
    struct reserve_item item = party (offer, first, people);
    return book_items (&alice, &item, 1);
}

static enum status resize (
    const struct principal *who, const struct id *id, const struct id *offer, uint64_t first, uint64_t people)
{
    struct reserve_item item = party (offer, first, people);
    return world_move (w, who, id, &item, 1);
}

/* ---- moving in */

static void test_units_desk__a_check_in_takes_a_vacant_room_and_prefers_a_clean_one (void **state)
{
    (void) state;
    struct id leaving = guest_in (&room, "A", 1), first = stay_in (&room, "A", today, 2);
    struct id second = stay_in (&room, "C", today, 3);
    set_dirty ("B", true);
    assert_int_equal (attend (CHECK_IN, &desk, &first), STATUS_OK);
    assert_int_equal (unit_of (&first), 'C');
    assert_int_equal (assign_with (&second, "A", false, false), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &second), STATUS_OK);
    assert_int_equal (unit_of (&second), 'B');

    struct id third = book (&alice, &room, today, 1);
    assert_refused (attend (CHECK_IN, &desk, &third), REFUSED, "UNIT_OCCUPIED");
    assert_non_null (strstr (w->reply.message, "room A "));
    assert_int_equal (attend (CHECK_OUT, &desk, &leaving), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &third), STATUS_OK);
    assert_int_equal (unit_of (&third), 'A');
}

static void test_units_desk__a_locked_stay_waits_for_its_room_and_takes_it_dirty (void **state)
{
    (void) state;
    struct id leaving = guest_in (&room, "A", 1), next = book (&alice, &room, today, 2);
    assert_int_equal (assign (&next, "A"), STATUS_OK);
    assert_refused (attend (CHECK_IN, &desk, &next), REFUSED, "UNIT_OCCUPIED");
    assert_int_equal (attend (CHECK_OUT, &desk, &leaving), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &next), STATUS_OK);
    assert_int_equal (unit_of (&next), 'A');
    assert_true (world_reservation (w, &next).assignments[0].dirty);
}

static void test_units_desk__a_guest_in_the_house_is_not_moved_into_an_occupied_room (void **state)
{
    (void) state;
    struct id guest = guest_in (&room, "A", 3);
    (void) guest_in (&room, "B", 1);
    (void) guest_in (&suite, "S", 1);
    assert_refused (assign (&guest, "B"), REFUSED, "UNIT_OCCUPIED");
    struct reserve_item items[] = {world_item (&room, today - 1, 1, 1), world_item (&suite, today, 2, 1)};
    assert_int_equal (world_move (w, &desk, &guest, items, 2), STATUS_OK);
    assert_int_equal (world_reservation (w, &guest).assignments[1].units[0].data[0], 'T');
    assert_string_equal (dirty_units (), "A");
}

static void test_units_desk__a_guest_who_is_due_out_is_not_checked_in_to_the_next_guests_room (void **state)
{
    (void) state;
    struct id late = stay_in (&room, "A", today - 1, 1), next = stay_in (&room, "A", today, 2);
    assert_int_equal (assign (&late, "A"), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &next), STATUS_OK);
    assert_int_equal (unit_of (&next), 'A');
    assert_refused (attend (CHECK_IN, &desk, &late), REFUSED, "UNIT_OCCUPIED");
    assert_int_equal (assign_with (&late, "A", false, false), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &late), STATUS_OK);
    assert_int_not_equal (unit_of (&late), 'A');
}

static void test_units_desk__a_check_out_is_not_undone_while_the_next_guest_is_in_the_room (void **state)
{
    (void) state;
    struct id gone = guest_in (&room, "A", 1), next = book (&alice, &room, today, 1);
    assert_int_equal (assign (&next, "A"), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &gone), STATUS_OK);
    assert_int_equal (attend (UNDO, &desk, &gone), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &gone), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &next), STATUS_OK);
    assert_refused (attend (UNDO, &desk, &gone), REFUSED, "UNIT_OCCUPIED");
    assert_non_null (strstr (w->reply.message, "room A has checked in since"));
    w->now_ms += DAY_MS; /* the next guest is due out, and still there */
    assert_refused (attend (UNDO, &desk, &gone), REFUSED, "UNIT_OCCUPIED");
    assert_int_equal (attend (CHECK_OUT, &desk, &next), STATUS_OK);
    assert_int_equal (attend (UNDO, &desk, &gone), STATUS_OK);
}

static void test_units_desk__a_room_that_a_group_gave_up_does_not_keep_its_check_out (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&room, today - 1, 1, 1), world_item (&suite, today - 1, 3, 1)};
    struct id group = book_items (&desk, items, 2), next = book (&alice, &room, today, 1);
    assert_int_equal (attend (CHECK_IN, &desk, &group), STATUS_OK);
    assert_int_equal (assign (&next, (char[]){unit_of (&group), '\0'}), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &next), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &group), STATUS_OK);
    assert_int_equal (attend (UNDO, &desk, &group), STATUS_OK);
}

static struct reservation read_as (const struct principal *who, const struct id *id)
{
    struct reserve_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, who, &(struct reserve_get_request){*id}), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &reply);
    return reply.reservation;
}

static void test_units_desk__the_desk_sees_the_last_moves_of_a_booking (void **state)
{
    (void) state;
    struct id guest = book (&alice, &suite, today + 5, 2), other = book (&alice, &suite, today + 5, 2);
    const char had[] = {unit_of (&guest), '\0'}, gets[] = {unit_of (&other), '\0'};
    assert_int_equal (assign (&guest, had), STATUS_OK);
    assert_false (read_as (&desk, &guest).has_unit_moves);
    assert_int_equal (assign_with (&guest, gets, false, true), STATUS_OK);
    struct reservation shown = read_as (&desk, &guest);
    assert_int_equal (shown.unit_moves_count, 1);
    assert_int_equal (shown.unit_moves[0].old_units[0].data[0], had[0]);
    assert_int_equal (shown.unit_moves[0].new_units[0].data[0], gets[0]);
    assert_int_equal (read_as (&desk, &other).unit_moves[0].new_units[0].data[0], had[0]);
    assert_false (read_as (&alice, &guest).has_unit_moves);

    for (int i = 0; i < 20; i++)
        assert_int_equal (assign (&guest, i % 2 == 0 ? "A" : "B"), STATUS_OK);
    assert_int_equal (world_resolve (w, CANCEL, &desk, &guest), STATUS_OK);
    shown = read_as (&desk, &guest);
    assert_int_equal (shown.unit_moves_count, 16);
    assert_int_equal (shown.unit_moves[15].new_units[0].data[0], 'B');
}

static void test_units_desk__a_past_stay_is_recorded_in_a_room_that_has_a_guest (void **state)
{
    (void) state;
    struct id past = stay_in (&room, "A", today, 1), next = stay_in (&room, "A", today + 1, 3);
    w->now_ms += 2 * DAY_MS;
    assert_int_equal (attend (CHECK_IN, &desk, &next), STATUS_OK);
    assert_int_equal (attend (CHECK_IN, &desk, &past), STATUS_OK);
    assert_int_equal (unit_of (&past), 'A');
    assert_int_equal (attend (CHECK_OUT, &desk, &past), STATUS_OK);
}

/* ---- moving out */

static void test_units_desk__the_room_that_a_group_gives_up_is_dirty_and_can_be_let (void **state)
{
    (void) state;
    struct reserve_item items[] = {world_item (&suite, today - 1, 3, 2), world_item (&suite, today - 1, 1, 1)};
    struct id group = book_items (&desk, items, 1);
    assert_int_equal (attend (CHECK_IN, &desk, &group), STATUS_OK);
    items[0].quantity = 1;
    assert_int_equal (world_move (w, &desk, &group, items, 2), STATUS_OK);
    assert_string_equal (dirty_units (), "T");
    set_dirty ("T", false);
    struct id next = book (&alice, &suite, today, 2);
    assert_int_equal (attend (CHECK_IN, &desk, &next), STATUS_OK);
    assert_int_equal (attend (CHECK_OUT, &desk, &group), STATUS_OK);
    assert_string_equal (dirty_units (), "S");
}

static void test_units_desk__only_a_room_that_a_guest_leaves_becomes_dirty (void **state)
{
    (void) state;
    struct id guest = guest_in (&room, "A", 4), mistake = guest_in (&room, "B", 2);
    assert_int_equal (move (&desk, &guest, &room, today - 1, 3), STATUS_OK);
    assert_int_equal (attend (UNDO, &desk, &mistake), STATUS_OK);
    assert_int_equal (assign (&mistake, "C"), STATUS_OK);
    assert_string_equal (dirty_units (), "");
    set_dirty ("S", true);
    assert_int_equal (move (&desk, &guest, &suite, today - 1, 3), STATUS_OK);
    assert_int_equal (unit_of (&guest), 'T');
    assert_string_equal (dirty_units (), "AS");
}

static void test_units_desk__the_nights_slept_stay_in_their_room_on_the_day_of_departure (void **state)
{
    (void) state;
    struct id guest = guest_in (&room, "A", 1);
    assert_refused (assign (&guest, "B"), REFUSED, "PAST");
    assert_int_equal (move (&desk, &guest, &room, today - 1, 2), STATUS_OK);
    assert_int_equal (assign (&guest, "B"), STATUS_OK);
    assert_int_equal (read_plan (today - 1, 1).stays[0].unit.data[0], 'A');
}

/* ---- sizes */

static void test_units_desk__nobody_is_upgraded_to_an_offer_for_fewer_people (void **state)
{
    (void) state;
    set_people (&suite, 2);
    struct id family = book_party (&room, today + 1, 4), couple = book_party (&room, today + 1, 2);
    assert_refused (assign (&family, "S"), REFUSED, "TOO_SMALL");
    assert_int_equal (assign_with (&couple, "S", false, false), STATUS_OK);
    assert_refused (assign_with (&couple, (char[]){unit_of (&family), 0}, true, true), REFUSED, "TOO_SMALL");
    assert_refused (resize (&alice, &couple, &room, today + 1, 3), REFUSED, "TOO_SMALL");
}

static void test_units_desk__only_the_desk_adds_a_bed_to_a_locked_room (void **state)
{
    (void) state;
    set_size ("A", 0, 2);
    struct id id = book_party (&room, today + 1, 1);
    assert_int_equal (assign (&id, "A"), STATUS_OK);
    assert_int_equal (resize (&alice, &id, &room, today + 1, 2), STATUS_OK);
    assert_refused (resize (&alice, &id, &room, today + 1, 3), REFUSED, "TOO_SMALL");
    assert_int_equal (resize (&desk, &id, &room, today + 1, 3), STATUS_OK);
    assert_int_equal (unit_of (&id), 'A');
}

static struct id table_offer (const char *names)
{
    struct put_offer_request request = nights_request (&hotel, 1);
    request.kind = OFFER_KIND_TABLE;
    request.bucket_kind = BUCKET_KIND_HOUR;
    request.first_bucket = today * 24;
    request.last_bucket = (today + 9) * 24;
    struct id offer = world_put_offer (w, &request);
    assert_int_equal (add_units (&offer, names), STATUS_OK);
    return offer;
}

static void test_units_desk__a_party_of_unknown_size_counts_as_full (void **state)
{
    (void) state;
    struct id tables = table_offer ("248");
    uint64_t dinner = (today + 1) * 24 + 19;
    set_size ("2", 2, 2);
    set_size ("4", 2, 4);
    set_size ("8", 6, 8);
    (void) book_party (&tables, dinner, 0);
    (void) book_party (&tables, dinner, 0);
    struct reserve_item item = party (&tables, dinner, 0);
    assert_refused (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, NULL), REFUSED, "SOLD_OUT");
    set_people (&tables, 4);
    struct id id = book_party (&tables, dinner + 24, 0);
    assert_int_equal (unit_of (&id), '4');

    set_size ("2", 0, 2);
    item = party (&tables, dinner + 48, 1);
    item.has_quantity = true;
    item.quantity = 2;
    assert_refused (
        world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_INVALID_ARGUMENT, "BAD_GUESTS");
    item.people = 2;
    assert_refused (world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, NULL), REFUSED, "SOLD_OUT");
}

static void test_units_desk__a_party_that_shrinks_gives_up_the_large_table (void **state)
{
    (void) state;
    struct id tables = table_offer ("28");
    uint64_t dinner = (today + 1) * 24 + 19;
    set_size ("2", 0, 2);
    set_size ("8", 6, 8);
    struct id id = book_party (&tables, dinner, 8);
    assert_int_equal (resize (&alice, &id, &tables, dinner, 2), STATUS_OK);
    assert_int_equal (unit_of (&id), '2');
    id = book_party (&tables, dinner, 8);
    assert_int_equal (resize (&alice, &id, &tables, dinner, 7), STATUS_OK);
    assert_refused (resize (&alice, &id, &tables, dinner, 2), REFUSED, "SOLD_OUT");
    assert_int_equal (resize (&desk, &id, &tables, dinner, 2), STATUS_OK);
    assert_int_equal (unit_of (&id), '8');
}

static void test_units_desk__a_party_that_shrinks_gives_up_the_tables_of_two_offers (void **state)
{
    (void) state;
    struct id inside = table_offer ("24"), outside = table_offer ("5");
    uint64_t dinner = (today + 1) * 24 + 19;
    struct bytes names[] = {BYTES_LITERAL ("4"), BYTES_LITERAL ("5")};
    struct tables_combine_request combine = {.provider = hotel,
        .tables = names,
        .tables_count = 2,
        .has_least_people = true,
        .least_people = 6,
        .has_most_people = true,
        .most_people = 8};
    set_size ("2", 0, 2);
    set_size ("4", 3, 4);
    set_size ("5", 3, 4);
    assert_int_equal (world_call (w, METHOD_NUMBER_TABLES_COMBINE, &admin, &combine), STATUS_OK);
    struct id id = book_party (&inside, dinner, 8);
    assert_int_equal (resize (&alice, &id, &inside, dinner, 7), STATUS_OK);
    assert_int_equal (world_reservation (w, &id).assignments[0].units_count, 2);
    assert_int_equal (resize (&alice, &id, &inside, dinner, 2), STATUS_OK);
    assert_int_equal (unit_of (&id), '2');
    (void) book_party (&outside, dinner, 4);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_units_desk__##name, setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_check_in_takes_a_vacant_room_and_prefers_a_clean_one),
        TEST (a_locked_stay_waits_for_its_room_and_takes_it_dirty),
        TEST (a_guest_in_the_house_is_not_moved_into_an_occupied_room),
        TEST (a_guest_who_is_due_out_is_not_checked_in_to_the_next_guests_room),
        TEST (a_check_out_is_not_undone_while_the_next_guest_is_in_the_room),
        TEST (a_room_that_a_group_gave_up_does_not_keep_its_check_out),
        TEST (the_desk_sees_the_last_moves_of_a_booking),
        TEST (a_past_stay_is_recorded_in_a_room_that_has_a_guest),
        TEST (the_room_that_a_group_gives_up_is_dirty_and_can_be_let),
        TEST (only_a_room_that_a_guest_leaves_becomes_dirty),
        TEST (the_nights_slept_stay_in_their_room_on_the_day_of_departure),
        TEST (nobody_is_upgraded_to_an_offer_for_fewer_people),
        TEST (only_the_desk_adds_a_bed_to_a_locked_room),
        TEST (a_party_of_unknown_size_counts_as_full),
        TEST (a_party_that_shrinks_gives_up_the_large_table),
        TEST (a_party_that_shrinks_gives_up_the_tables_of_two_offers),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
