/* Exported calendars: what a portal and a staff member get, and two providers that subscribe to each other. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/days.h"
#include "schemas/generated/members.h"
#include "test/support/portal_rig.h"

/* Imports one calendar's export into another, as a worker would. */
static struct calendar_sync_reply subscribe (const struct id *to, const struct id *from)
{
    struct calendar_export_reply reply = read_export (from);
    struct portal_event events[16];
    char uids[16][CALENDAR_UID_LEN_MAX];
    for (size_t i = 0; i < reply.events_count; i++) {
        const struct calendar_event *source = &reply.events[i];
        events[i] = event ("-", source->summary.data[0] == 'R' ? BOOKED : "Not available",
            (int) (source->arrival - today), (int) (source->departure - today));
        events[i].uid = bytes_of (memcpy (uids[i], source->uid.data, source->uid.len), source->uid.len);
    }
    return import (to, events, reply.events_count);
}

static void test_export__leaves_out_the_portals_own_stays_and_all_imported_blocks (void **state)
{
    (void) state;
    struct id first = connect_portal (&cottage, NULL), second = connect_portal (&cottage, NULL);
    (void) book (&alice, &cottage, today + 1, 2);
    assert_changes (IMPORT (&first, event ("a", BOOKED, 4, 6), event ("b", BLOCKED, 8, 10)), 1, 0, 0, 0);
    assert_string_equal (exported (&first), "R1-3");
    assert_string_equal (exported (&second), "R1-3 R4-6");
    struct id id = booking_from (4);
    assert_int_equal (move (&desk, &id, &cottage, today + 4, 3), STATUS_OK);
    assert_string_equal (exported (&first), "R1-3 R6-7");
    w->now_ms += 5 * DAY_MS;
    assert_string_equal (exported (&second), "R4-7");
}

static void test_export__closes_the_nights_of_another_portals_conflict (void **state)
{
    (void) state;
    struct id first = connect_portal (&cottage, NULL), second = connect_portal (&cottage, NULL);
    struct id b = connect_portal (&room, "B"), also_b = connect_portal (&room, "B"), a = connect_portal (&room, "A");
    struct id in_b = book (&alice, &room, today + 1, 2);
    (void) book (&alice, &cottage, today + 1, 2);
    assert_int_equal (assign (&in_b, "B"), STATUS_OK);
    assert_changes (IMPORT (&first, event ("a", BOOKED, 2, 5)), 0, 0, 0, 1);
    assert_changes (IMPORT (&b, event ("a", BOOKED, 2, 5)), 0, 0, 0, 1);
    assert_string_equal (exported (&first), "R1-3");
    assert_string_equal (exported (&second), "R1-3 N3-5");
    assert_string_equal (exported (&also_b), "R1-3 N3-5");
    assert_string_equal (exported (&a), "N2-3"); /* two guests need a room that night */
}

static void test_export__closes_an_offer_only_when_no_room_is_left (void **state)
{
    (void) state;
    struct id any = connect_portal (&room, NULL), a = connect_portal (&room, "A"), b = connect_portal (&room, "B");
    struct id early = book (&alice, &room, today + 1, 2), late = book (&alice, &room, today + 3, 2);
    assert_int_equal (assign (&early, "A") | assign (&late, "A") | block (&room, "B", today + 4, 3), STATUS_OK);
    assert_changes (IMPORT (&b, event ("a", BOOKED, 2, 3), event ("b", BLOCKED, 1, 2)), 1, 0, 0, 0);
    assert_string_equal (exported (&any), "R2-3 R4-5");
    assert_string_equal (exported (&a), "R1-3 R3-5");
    assert_string_equal (exported (&b), "N4-7");
}

static void test_export__closes_nights_that_are_held_closed_or_not_on_sale (void **state)
{
    (void) state;
    struct put_offer_request season = nights_request (&hotel, 1);
    season.first_bucket = today + 2;
    season.last_bucket = today + 19;
    struct id offer = world_put_offer (w, &season), portal = connect_portal (&offer, NULL);
    struct set_days_request days = {.offer = offer, .first_day = today + 8, .has_closed = true, .closed = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_SET_DAYS, &admin, &days), STATUS_OK);
    (void) world_take (w, &alice, RESERVE_MODE_HOLD, &offer, today + 5, 1);
    assert_string_equal (exported (&portal), "N0-2 N5-6 N8-9 N20-1096");
    portal = connect_portal (&cottage, NULL);
    (void) book (&alice, &cottage, today + 1900, 2);
    assert_string_equal (exported (&portal), "R1900-1902");
}

static void test_export__closes_nights_that_another_offer_takes (void **state)
{
    (void) state;
    struct id rooms = nights (&hotel, 2);
    struct bytes taken = BYTES_LITERAL ("C");
    struct patch_offer_request patch = {
        .offer = cottage, .has_use = true, .use = {.has_resources = true, .resources = &taken, .resources_count = 1}};
    assert_int_equal (add_units (&rooms, "CD"), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_OK);
    struct id whole = connect_portal (&cottage, NULL), a = connect_portal (&rooms, "C"),
              b = connect_portal (&rooms, "D");
    (void) book (&alice, &cottage, today + 1900, 2);
    assert_int_equal (block (&rooms, "C", today + 3, 1), STATUS_OK);
    assert_string_equal (exported (&whole), "N3-4 R1900-1902");
    assert_string_equal (exported (&a), "N3-4 N1900-1902");
    assert_string_equal (exported (&b), "");
}

static void test_export__two_providers_settle_without_an_echo (void **state)
{
    (void) state;
    struct calendar_add_request theirs = calendar_of (&evening, NULL);
    theirs.provider = band;
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_ADD, &drummer, &theirs), STATUS_OK);
    struct id ours = connect_portal (&cottage, NULL), direct = book (&alice, &cottage, today + 1, 2);
    struct adjust_capacity_request one = {.offer = evening, .capacity = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &drummer, &one), STATUS_OK);
    (void) book (&alice, &evening, today + 3, 2);
    for (unsigned round = 0; round < 3; round++) {
        assert_changes (subscribe (&theirs.calendar, &ours), round == 0, 0, 0, 0);
        assert_changes (subscribe (&ours, &theirs.calendar), round == 0, 0, 0, 0);
    }
    assert_int_equal (world_resolve (w, CANCEL, &alice, &direct), STATUS_OK);
    for (unsigned round = 0; round < 3; round++) {
        assert_changes (subscribe (&ours, &theirs.calendar), 0, 0, 0, 0);
        assert_changes (subscribe (&theirs.calendar, &ours), 0, 0, round == 0, 0);
    }
    assert_string_equal (free_nights (&cottage), "1110011111");
    assert_string_equal (free_nights (&evening), "1110011111");
}

static void test_export__is_not_imported_into_its_own_offer (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    (void) book (&alice, &cottage, today + 1, 2);
    assert_changes (subscribe (&portal, &portal), 0, 0, 0, 0);
}

static enum status try_export (const struct id *calendar, const char *key)
{
    struct calendar_export_request request = {.calendar = *calendar, .key = bytes_text (key)};
    return world_read (w, METHOD_NUMBER_CALENDAR_EXPORT, &(struct principal){0}, &request);
}

static void test_export__needs_the_present_key (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    struct calendar_update_request update = {.calendar = portal, .has_key = true, .key = BYTES_LITERAL (KEY "2")};
    assert_refused (
        world_call (w, METHOD_NUMBER_CALENDAR_UPDATE, &desk, &update), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_UPDATE, &admin, &update), STATUS_OK);
    assert_refused (try_export (&portal, KEY), STATUS_NOT_FOUND, "NO_CALENDAR");
    assert_refused (try_export (&portal, KEY "3"), STATUS_NOT_FOUND, "NO_CALENDAR");
    assert_int_equal (try_export (&portal, KEY "2"), STATUS_OK);
    update.key = BYTES_LITERAL ("");
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_UPDATE, &admin, &update), STATUS_OK);
    assert_refused (try_export (&portal, ""), STATUS_NOT_FOUND, "NO_CALENDAR");
}

static void test_export__shows_staff_their_bookings_while_they_are_members (void **state)
{
    (void) state;
    struct calendar_add_request own = calendar_of (NULL, NULL);
    struct id court = hours (&hotel, 1);
    struct reserve_item items[] = {world_item (&evening, today + 1, 1, 1), world_item (&room, today + 1, 2, 2),
        world_item (&court, (today + 1) * 24 + 9, 2, 1)};
    struct reserve_create_request create = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = items,
        .items_count = 3,
        .has_contact = true,
        .contact = {.has_name = true, .name = BYTES_LITERAL ("Ann Daly")}};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &create), STATUS_OK);
    (void) world_take (w, &alice, RESERVE_MODE_HOLD, &cottage, today + 5, 1);
    assert_refused (world_call (w, METHOD_NUMBER_CALENDAR_ADD, &drummer, &own), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_ADD, &desk, &own), STATUS_OK);
    assert_true (read_calendar (&desk, &own.calendar).has_key);
    struct calendar_export_reply reply = read_export (&own.calendar);
    assert_int_equal (reply.events_count, 2);
    assert_memory_equal (reply.events[0].summary.data, "Ann Daly: 2 x Room (", 20);
    assert_int_equal (reply.events[0].departure, today + 3);
    assert_int_equal (reply.events[1].end_ms, (today + 1) * DAY_MS + 11 * HOUR_MS);
    world_member (w, &hotel, &desk, MEMBER_ROLE_KITCHEN);
    assert_refused (try_export (&own.calendar, KEY), STATUS_NOT_FOUND, "NO_CALENDAR");
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, portal_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_export__leaves_out_the_portals_own_stays_and_all_imported_blocks),
        TEST (test_export__closes_the_nights_of_another_portals_conflict),
        TEST (test_export__closes_an_offer_only_when_no_room_is_left),
        TEST (test_export__closes_nights_that_are_held_closed_or_not_on_sale),
        TEST (test_export__two_providers_settle_without_an_echo),
        TEST (test_export__closes_nights_that_another_offer_takes),
        TEST (test_export__is_not_imported_into_its_own_offer),
        TEST (test_export__needs_the_present_key),
        TEST (test_export__shows_staff_their_bookings_while_they_are_members),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
