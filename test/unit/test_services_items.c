/* The items of a group: each keeps its number, price, stage and room through changes to the others. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/units_rig.h"

#define OK(call) assert_int_equal (call, STATUS_OK)
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
#define GROUP_MAX 5

static struct id group;

static struct reserve_item item (uint64_t number, uint64_t count)
{
    return (struct reserve_item){.offer = room,
        .first = today - 1,
        .has_count = true,
        .count = count,
        .has_number = number > 0,
        .number = number};
}

/* Three equal rooms for four nights from yesterday. */
static int setup (void **state)
{
    (void) state;
    setup_under (RULES_NEWEST, GROUP_MAX);
    OK (add_units (&room, "ABCDE"));
    group = book_items (&desk, (struct reserve_item[]){item (7, 4), item (7, 4), item (0, 4)}, 3);
    return 0;
}

static enum status change (struct reserve_item *items, size_t count)
{
    return world_call (w, METHOD_NUMBER_RESERVE_MOVE, &desk,
        &(struct reserve_move_request){.reservation = group, .items = items, .items_count = count});
}

static enum status attend_item (uint32_t method, uint64_t number)
{
    return world_call (
        w, method, &desk, &(struct reserve_attend_request){.reservation = group, .has_item = true, .item = number});
}

struct party {
    uint64_t stage, nights_taken;
    char room;
};

/* Zero if there is no such item. */
static struct party party_of (uint64_t number)
{
    struct reservation booked = world_reservation (w, &group);
    struct party party = {0};
    for (size_t i = 0; i < booked.items_count; i++)
        if (booked.items[i].number == number)
            party = (struct party){booked.has_stages ? booked.stages[i] : booked.stage, booked.items[i].count, 0};
    for (size_t i = 0; i < booked.freed_count; i++)
        party.nights_taken -= booked.freed[i].number == number || booked.items_count == 1 ? booked.freed[i].count : 0;
    for (size_t i = 0; i < booked.assignments_count; i++)
        if (booked.assignments[i].item == number)
            party.room = (char) booked.assignments[i].units[0].data[0];
    return party;
}

static struct reserve_list_day_reply desk_lists (void)
{
    struct reserve_list_day_reply reply;
    OK (world_read (w, METHOD_NUMBER_RESERVE_LIST_DAY, &desk, &(struct reserve_list_day_request){.provider = hotel}));
    world_reply (w, &reserve_list_day_reply_type, &reply);
    return reply;
}

static void the_desk_chooses_which_of_equal_rooms_stays (void **state)
{
    (void) state;
    char second = party_of (2).room;
    OK (change ((struct reserve_item[]){item (2, 4)}, 1));
    assert_int_equal (party_of (2).room, second);
    OK (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin,
        &(struct patch_offer_request){.offer = room, .has_price_minor = true, .price_minor = 50000}));
    OK (change ((struct reserve_item[]){item (0, 4), item (2, 4)}, 2));
    assert_int_equal (world_reservation (w, &group).items[0].number, 4); /* 3 is not used again */
    OK (change ((struct reserve_item[]){item (4, 4)}, 1));
    assert_int_equal (world_reservation (w, &group).total_minor, 4 * 50000);
}

static void each_room_checks_in_and_out_by_itself (void **state)
{
    (void) state;
    assert_refused (attend_item (CHECK_IN, 7), STATUS_NOT_FOUND, "NO_ITEM");
    OK (attend_item (CHECK_IN, 2));
    assert_int_equal (party_of (1).stage, RESERVE_STAGE_CONFIRMED);
    assert_int_equal (desk_lists ().in_house, 1);
    assert_int_equal (desk_lists ().to_check_in, 1);
    assert_refused (attend (NO_SHOW, &desk, &group), STATUS_FAILED_PRECONDITION, "PARTLY_ABSENT");
    OK (attend (CHECK_IN, &desk, &group));
    (void) book_items (&desk, (struct reserve_item[]){item (0, 4), item (0, 4)}, 2);
    OK (attend_item (CHECK_OUT, 2));
    struct id next = book (&alice, &room, today, 2);
    assert_int_equal (unit_of (&next), party_of (2).room);
    assert_refused (try_book (&room, today, 2, &next), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_refused (attend_item (UNDO, 2), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_refused (change ((struct reserve_item[]){item (1, 4), item (2, 5), item (3, 4)}, 3),
        STATUS_FAILED_PRECONDITION, "COMPLETED");
    OK (change ((struct reserve_item[]){item (3, 6), item (2, 4), item (1, 4)}, 3));
    assert_int_equal (party_of (2).nights_taken, 1);
    assert_int_equal (party_of (3).nights_taken, 6);
}

static void a_later_item_goes_only_with_the_room_that_it_continues (void **state)
{
    (void) state;
    struct reserve_item items[] = {item (1, 1), item (2, 1), item (3, 2), item (4, 1)};
    items[2].first = today;
    items[3].first = today + 1;
    OK (change (items, 4));
    assert_refused (attend_item (CHECK_IN, 4), STATUS_FAILED_PRECONDITION, "TOO_EARLY");
    OK (attend (CHECK_IN, &desk, &group));
    items[3].first = today + 10;
    OK (change (items, 4));
    assert_int_equal (party_of (4).stage, RESERVE_STAGE_CONFIRMED);
    OK (attend_item (CHECK_OUT, 2));
    assert_int_equal (party_of (3).stage, RESERVE_STAGE_CHECKED_IN);
    OK (attend_item (CHECK_OUT, 1));
    assert_int_equal (party_of (3).stage, RESERVE_STAGE_COMPLETED);
}

static uint64_t draw (uint64_t below)
{
    static uint64_t random = 1;
    random = random * UINT64_C (6364136223846793005) + 1;
    return (random >> 33) % below;
}

/* Resizes, removes or doubles the first item, and sends the items in another order. */
static enum status change_first (struct reserve_item *items, size_t count)
{
    uint64_t how = draw (4);
    if (how == 0 && count > 1)
        items[0] = items[--count];
    else if (how == 1 && count < GROUP_MAX)
        items[count++] = item (0, 2 + draw (3));
    else
        items[0].count = 2 + draw (3);
    return change (items, count);
}

static void a_change_to_one_item_leaves_the_others_alone (void **state)
{
    (void) state;
    static const uint32_t steps[] = {CHECK_IN, CHECK_OUT, UNDO};
    size_t done = 0;
    for (size_t step = 0; step < 600; step++) {
        struct reservation booked = world_reservation (w, &group);
        struct reserve_item items[GROUP_MAX] = {0};
        struct party before[GROUP_MAX] = {0};
        size_t count = booked.items_count, turn = draw (count);
        for (size_t i = 0; i < count; i++)
            items[(i + turn) % count] = item (booked.items[i].number, booked.items[i].count);
        for (size_t i = 1; i < count; i++)
            before[i] = party_of (items[i].number);
        done +=
            (draw (2) == 0 ? attend_item (steps[draw (3)], items[0].number) : change_first (items, count)) == STATUS_OK;
        for (size_t i = 1; i < count; i++) {
            struct party now = party_of (items[i].number);
            assert_int_equal (now.stage, before[i].stage);
            assert_int_equal (now.nights_taken, before[i].nights_taken);
            assert_true (now.stage == RESERVE_STAGE_CONFIRMED || now.room == before[i].room);
        }
    }
    assert_true (done > 300);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (the_desk_chooses_which_of_equal_rooms_stays),
        TEST (each_room_checks_in_and_out_by_itself),
        TEST (a_later_item_goes_only_with_the_room_that_it_continues),
        TEST (a_change_to_one_item_leaves_the_others_alone),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
