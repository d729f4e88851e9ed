/* Importing the calendars of portals: stays, blocks, what frees nothing, and conflicts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include <cmocka.h>

#include "schemas/generated/pay.h"
#include "schemas/generated/work.h"
#include "test/support/portal_rig.h"

static size_t count_mails (void)
{
    struct work_open_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_WORK_OPEN, &admin, &(struct work_open_request){.about = hotel}), STATUS_OK);
    world_reply (w, &work_open_reply_type, &reply);
    return reply.tasks_count;
}

static void test_portal__books_a_stay_once_and_blocks_the_rest (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    struct portal_event events[] = {event ("a", BOOKED, 1, 4), event ("b", BLOCKED, 6, 8), event ("a", BOOKED, 1, 4)};
    events[0].has_description = true;
    events[0].description = BYTES_LITERAL ("https://portal.test/AB12");
    assert_changes (import (&portal, events, 3), 1, 0, 0, 0);
    assert_changes (import (&portal, events, 3), 0, 0, 0, 0);
    assert_string_equal (free_nights (&cottage), "1000110011");
    struct id id = booking_from (1);
    struct reservation booked = world_reservation (w, &id);
    assert_true (booked.imported && id_equal (&booked.calendar, &portal));
    assert_true (bytes_equal (booked.contact.name, BYTES_LITERAL ("Portal")));
    assert_true (bytes_equal (booked.note, events[0].description));
    assert_int_equal (booked.total_minor, 0);
    assert_int_equal (read_calendar (&desk, &portal).stays, 1);
}

static void test_portal__moves_by_uid_and_by_overlap_without_a_fee (void **state)
{
    (void) state;
    struct put_offer_request strict = nights_request (&hotel, 1);
    strict.has_policy = true;
    strict.policy = (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = 30,
        .has_prepaid = true,
        .prepaid = true,
        .has_cancel_fee_minor = true,
        .cancel_fee_minor = 300,
        .has_least_buckets = true,
        .least_buckets = 5};
    struct id offer = world_put_offer (w, &strict);
    struct calendar_add_request add = calendar_of (&offer, NULL);
    add.has_price_minor = true;
    add.price_minor = 400;
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_ADD, &admin, &add), STATUS_OK);
    assert_changes (IMPORT (&add.calendar, event ("a", BOOKED, 1, 3)), 1, 0, 0, 0);
    struct id id = booking_from (1);
    assert_changes (IMPORT (&add.calendar, event ("a", BOOKED, 5, 7)), 0, 1, 0, 0);
    assert_changes (IMPORT (&add.calendar, event ("other", CLOSED, 6, 9)), 0, 1, 0, 0);
    assert_changes (IMPORT (&add.calendar, event (NULL, CLOSED, 6, 9)), 0, 0, 0, 0);
    assert_string_equal (free_nights (&offer), "1111110001");
    assert_int_equal (world_reservation (w, &id).total_minor, 1200);
    assert_changes (import (&add.calendar, NULL, 0), 0, 0, 1, 0);
    assert_int_equal (world_reservation (w, &id).state, RESERVE_STATE_CANCELLED);
    assert_int_equal (world_reservation (w, &id).fee_minor, 0);
}

static void test_portal__lets_one_stay_move_into_the_nights_that_another_leaves (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    assert_changes (
        IMPORT (&portal, event ("a", BOOKED, 1, 3), event ("b", BOOKED, 3, 5), event ("c", BOOKED, 7, 9)), 3, 0, 0, 0);
    assert_changes (
        IMPORT (&portal, event ("a", BOOKED, 3, 5), event ("b", BOOKED, 7, 9), event ("d", BOOKED, 1, 3)), 1, 2, 1, 0);
    assert_int_equal (count_mails (), 0);
}

static void test_portal__keeps_a_running_stay_that_returns_with_a_later_start (void **state)
{
    (void) state;
    struct id portal = connect_portal (&room, "B");
    assert_changes (IMPORT (&portal, event ("a", CLOSED, 0, 6)), 1, 0, 0, 0);
    struct id id = booking_from (0);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    w->now_ms += 2 * DAY_MS;
    assert_changes (IMPORT (&portal, event ("b", CLOSED, 2, 6)), 0, 0, 0, 0);
    assert_changes (IMPORT (&portal, event ("c", CLOSED, 3, 5)), 0, 1, 0, 0);
    assert_int_equal (world_reservation (w, &id).items->first, today);
    assert_changes (import (&portal, NULL, 0), 0, 0, 0, 1);
    assert_int_equal (only_conflict ().kind, CALENDAR_CONFLICT_KIND_NOT_CANCELLED);
    w->now_ms += 5 * DAY_MS;
    assert_changes (import (&portal, NULL, 0), 0, 0, 0, 0);
    assert_int_equal (world_reservation (w, &id).stage, RESERVE_STAGE_CHECKED_IN);
}

static void test_portal__frees_nothing_after_a_failed_partial_or_empty_fetch (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    struct portal_event readable = event ("c", BOOKED, 8, 9);
    struct calendar_sync_request failed = {.has_error = true, .error = BYTES_LITERAL ("HTTP 500")};
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3), event ("b", BLOCKED, 5, 6)), 1, 0, 0, 0);
    w->now_ms += HOUR_MS;
    assert_changes (report_feed (&portal, failed), 0, 0, 0, 0);
    struct calendar calendar = read_calendar (&desk, &portal);
    assert_true (bytes_equal (calendar.error, failed.error));
    assert_int_equal (calendar.fetched_ms - calendar.synced_ms, HOUR_MS);
    failed.has_events = true;
    failed.events = &readable;
    failed.events_count = 1;
    assert_changes (report_feed (&portal, failed), 1, 0, 0, 0);
    for (int i = 0; i < 3; i++)
        assert_changes (report_feed (&portal, (struct calendar_sync_request){0}), 0, 0, 0, 0);
    assert_true (read_calendar (&desk, &portal).empty);
    assert_string_equal (free_nights (&cottage), "1001101101");

    struct calendar_fetch_request confirm = {.calendar = portal, .has_accept_empty = true, .accept_empty = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_FETCH, &desk, &confirm), STATUS_OK);
    assert_changes (report_feed (&portal, (struct calendar_sync_request){0}), 0, 0, 2, 0);
    assert_string_equal (free_nights (&cottage), "1111111111");
    calendar = read_calendar (&desk, &portal);
    assert_false (calendar.has_error || calendar.accept_empty);
}

static void test_portal__reports_a_conflict_once_and_books_it_when_there_is_room (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL), direct = book (&alice, &cottage, today + 2, 2);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 0, 0, 0, 1);
    assert_changes (IMPORT (&portal, event ("drifted", BOOKED, 1, 3)), 0, 0, 0, 1);
    struct calendar_conflict conflict = only_conflict ();
    assert_int_equal (conflict.kind, CALENDAR_CONFLICT_KIND_NOT_BOOKED);
    assert_true (bytes_equal (conflict.reason, BYTES_LITERAL ("SOLD_OUT")));
    assert_int_equal (conflict.departure, today + 3);
    assert_int_equal (count_mails (), 1);
    assert_int_equal (move (&desk, &direct, &cottage, today + 3, 2), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 1, 0, 0, 0);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 4)), 0, 0, 0, 1);
    assert_int_equal (only_conflict ().kind, CALENDAR_CONFLICT_KIND_NOT_MOVED);
    assert_int_equal (count_mails (), 2);
    assert_string_equal (free_nights (&cottage), "1000011111");
}

static void test_portal__leaves_a_dismissed_stay_alone_until_it_changes (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 1, 0, 0, 0);
    struct id id = booking_from (1);
    assert_int_equal (world_resolve (w, CANCEL, &desk, &id), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("a2", BOOKED, 1, 3)), 0, 0, 0, 1); /* each fetch has new UIDs */
    assert_int_equal (only_conflict ().kind, CALENDAR_CONFLICT_KIND_CANCELLED_HERE);
    struct calendar_dismiss_request dismiss = {.calendar = portal, .number = only_conflict ().number};
    assert_refused (
        world_call (w, METHOD_NUMBER_CALENDAR_DISMISS, &drummer, &dismiss), STATUS_NOT_FOUND, "NO_CALENDAR");
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_DISMISS, &desk, &dismiss), STATUS_OK);
    assert_refused (world_call (w, METHOD_NUMBER_CALENDAR_DISMISS, &desk, &dismiss), STATUS_NOT_FOUND, "NO_CONFLICT");
    assert_changes (IMPORT (&portal, event ("b", BOOKED, 1, 3)), 0, 0, 0, 0);
    assert_changes (IMPORT (&portal, event ("b", BOOKED, 1, 4)), 1, 0, 0, 0);
}

static void test_portal__keeps_what_the_desk_has_changed (void **state)
{
    (void) state;
    struct id portal = connect_portal (&room, "A");
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 1, 0, 0, 0);
    struct id id = booking_from (1);
    assert_int_equal (assign (&id, "B"), STATUS_OK);
    assert_int_equal (move (&desk, &id, &room, today + 1, 3), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 0, 0, 0, 0);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 6)), 0, 1, 0, 0);
    assert_int_equal (unit_of (&id), 'B');
    struct reserve_item items[] = {world_item (&room, today + 1, 5, 1), world_item (&cottage, today + 1, 1, 1)};
    assert_int_equal (world_move (w, &desk, &id, items, 2), STATUS_OK);
    assert_changes (import (&portal, NULL, 0), 0, 0, 0, 1);
}

static void test_portal__gives_a_stay_the_room_that_was_sold (void **state)
{
    (void) state;
    struct id portal = connect_portal (&room, "B"), direct = book (&alice, &room, today + 1, 2);
    assert_int_equal (assign_with (&direct, "B", false, false), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 2, 4)), 1, 0, 0, 0);
    struct id id = booking_from (2);
    assert_int_equal (unit_of (&direct), 'A');
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 7, 9)), 0, 1, 0, 0);
    assert_int_equal (unit_of (&id), 'B');
    assert_true (world_reservation (w, &id).assignments->locked);
    assert_int_equal (assign (&direct, "B"), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 7, 9), event ("b", BOOKED, 1, 2)), 0, 0, 0, 1);
}

static void check_blocks (const struct id *offer, const char *unit)
{
    struct id first = connect_portal (offer, unit), second = connect_portal (offer, unit);
    (void) book (&alice, offer, today + 3, 1);
    assert_changes (IMPORT (&first, event ("x", BLOCKED, -5, 6), event ("y", "Blocked", 5, 8)), 0, 0, 0, 0);
    assert_string_equal (free_nights (offer), "0000000011");
    assert_changes (IMPORT (&second, event ("a", CLOSED, 5, 7)), 1, 0, 0, 0);
    assert_changes (IMPORT (&second, event ("a", CLOSED, 5, 7), event ("b", CLOSED, 2, 4)), 0, 0, 0, 1);
    assert_string_equal (free_nights (offer), "0000000011");
    assert_changes (IMPORT (&first, event ("z", BLOCKED, 0, 1), event ("w", BOOKED, 1, 2)), 1, 0, 0, 0);
    assert_string_equal (free_nights (offer), "0000100111"); /* the second portal has sold night 2 */
    assert_int_equal (
        world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &(struct calendar_request){first}), STATUS_OK);
    assert_string_equal (free_nights (offer), "1000100111");
}

static void test_portal__blocks_only_free_nights_and_yields_them_to_stays (void **state)
{
    (void) state;
    check_blocks (&cottage, NULL);
    assert_int_equal (add_units (&suite, "S"), STATUS_OK);
    check_blocks (&suite, "S");
}

static void test_portal__can_ignore_blocks (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    struct calendar_update_request update = {.calendar = portal, .has_ignore_blocks = true, .ignore_blocks = true};
    assert_changes (IMPORT (&portal, event ("x", CLOSED, 4, 900)), 0, 0, 0, 0);
    assert_string_equal (free_nights (&cottage), "1111000000");
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_UPDATE, &admin, &update), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("x", CLOSED, 4, 900)), 0, 0, 0, 0);
    assert_string_equal (free_nights (&cottage), "1111111111");
}

static void test_portal__takes_over_the_bookings_of_a_removed_calendar (void **state)
{
    (void) state;
    struct id portal = connect_portal (&room, NULL);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 1, 0, 0, 0);
    assert_int_equal (
        world_call (w, METHOD_NUMBER_CALENDAR_REMOVE, &admin, &(struct calendar_request){portal}), STATUS_OK);
    portal = connect_portal (&room, NULL);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 0, 0, 0, 0);
    assert_string_equal (free_nights (&room), "2112222222");
    assert_changes (import (&portal, NULL, 0), 0, 0, 1, 0);
}

static struct id book_from_spreadsheet (const struct id *offer, uint64_t arrival)
{
    struct reserve_item item = world_item (offer, today + arrival, 2, 1);
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_imported = true,
        .imported = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &desk, &request), STATUS_OK);
    return request.reservation;
}

static void test_portal__takes_over_imported_bookings_only_at_the_first_fetch (void **state)
{
    (void) state;
    struct id id = book_from_spreadsheet (&cottage, 1), portal = connect_portal (&cottage, NULL);
    (void) book_from_spreadsheet (&cottage, 6);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 0, 0, 0, 0);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 4), event ("b", BOOKED, 6, 8)), 0, 1, 0, 1);
    assert_int_equal (world_reservation (w, &id).items->count, 3);
    assert_true (bytes_equal (only_conflict ().reason, BYTES_LITERAL ("SOLD_OUT")));
}

static void test_portal__asks_where_an_imported_booking_may_be_another_guest (void **state)
{
    (void) state;
    struct id in_a = book_from_spreadsheet (&room, 1), in_b = book_from_spreadsheet (&room, 3);
    struct id anywhere = book_from_spreadsheet (&room, 6), portal = connect_portal (&room, "A");
    struct portal_event events[] = {event ("a", BOOKED, 1, 3), event ("b", BOOKED, 3, 5), event ("c", BOOKED, 6, 8)};
    assert_int_equal (assign (&in_a, "A"), STATUS_OK);
    assert_int_equal (assign (&in_b, "B"), STATUS_OK);
    assert_changes (import (&portal, events, 3), 1, 0, 0, 1);
    assert_changes (import (&portal, events, 3), 0, 0, 0, 1);
    assert_true (bytes_equal (only_conflict ().reason, BYTES_LITERAL ("EXISTS")));
    assert_int_equal (assign (&anywhere, "A"), STATUS_OK);
    assert_changes (import (&portal, events, 3), 0, 0, 0, 0);
    assert_string_equal (free_nights (&room), "2110021122");
    portal = connect_portal (&room, NULL);
    assert_changes (IMPORT (&portal, event ("d", BOOKED, 3, 5)), 0, 0, 0, 1);
    assert_true (bytes_equal (only_conflict ().reason, BYTES_LITERAL ("EXISTS")));
}

static void test_portal__does_not_give_a_paid_booking_to_another_guest (void **state)
{
    (void) state;
    struct calendar_add_request add = calendar_of (&room, NULL);
    add.has_price_minor = true;
    add.price_minor = 400;
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_ADD, &admin, &add), STATUS_OK);
    assert_changes (IMPORT (&add.calendar, event ("a", BOOKED, 1, 3), event ("b", BOOKED, 5, 7)), 2, 0, 0, 0);
    for (int arrival = 1; arrival <= 5; arrival += 4) {
        struct pay_create_request pay = {.payment = world_id (w), .about = booking_from (arrival), .way = PAY_WAY_DESK};
        assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &desk, &pay), STATUS_OK);
    }
    assert_changes (IMPORT (&add.calendar, event ("b", BOOKED, 5, 7)), 0, 0, 0, 1);
    assert_changes (IMPORT (&add.calendar, event ("c", BOOKED, 1, 3), event ("d", BOOKED, 5, 7)), 2, 0, 0, 2);
}

static void test_portal__adds_the_blocks_of_a_feed_that_has_a_bad_event (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    struct portal_event block = event ("y", BLOCKED, 5, 8);
    struct calendar_sync_request partial = {.has_error = true,
        .error = BYTES_LITERAL ("an event repeats"),
        .has_events = true,
        .events = &block,
        .events_count = 1};
    assert_changes (IMPORT (&portal, event ("x", BLOCKED, 1, 3)), 0, 0, 0, 0);
    assert_changes (report_feed (&portal, partial), 0, 0, 0, 0);
    assert_string_equal (free_nights (&cottage), "1001100011");
    assert_changes (IMPORT (&portal, block), 0, 0, 0, 0);
    assert_string_equal (free_nights (&cottage), "1111100011");
}

static void test_portal__imports_a_long_feed_in_steps_and_pages_its_conflicts (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    struct portal_event events[60];
    struct calendar_conflicts_request request = {.provider = hotel, .has_page_size = true, .page_size = 7};
    struct calendar_conflicts_reply reply;
    uint8_t token[PAGE_TOKEN_LEN_MAX];
    size_t seen = 0;
    for (int i = 0; i < 60; i++)
        events[i] = event (NULL, BOOKED, 1 + i, 2 + i);
    (void) book (&alice, &cottage, today + 1, 20);
    assert_changes (import (&portal, events, 60), 40, 0, 0, 20);
    assert_int_equal (count_mails (), 1);
    do {
        assert_int_equal (world_read (w, METHOD_NUMBER_CALENDAR_CONFLICTS, &desk, &request), STATUS_OK);
        world_reply (w, &calendar_conflicts_reply_type, &reply);
        assert_int_equal (reply.total, 20);
        assert_int_equal (reply.conflicts[0].arrival, today + 1 + seen);
        seen += reply.conflicts_count;
        request.has_page_token = reply.has_page_token;
        if (reply.has_page_token)
            request.page_token =
                bytes_of (memcpy (token, reply.page_token.data, reply.page_token.len), reply.page_token.len);
    } while (request.has_page_token);
    assert_int_equal (seen, 20);
}

static void check_awaited_nights (const struct id *offer, const char *unit)
{
    struct id portal = connect_portal (offer, unit), direct = book (&alice, offer, today + 1, 2);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 2, 6)), 0, 0, 0, 1);
    assert_string_equal (free_nights (offer), "1000001111");
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 2, 5)), 0, 0, 0, 1);
    assert_string_equal (free_nights (offer), "1000011111");
    assert_false (read_calendar (&desk, &portal).requested);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &direct), STATUS_OK);
    assert_string_equal (free_nights (offer), "1100011111");
    assert_true (read_calendar (&desk, &portal).requested);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 2, 5)), 1, 0, 0, 0);
    assert_string_equal (free_nights (offer), "1100011111");

    (void) book (&alice, offer, today + 7, 1);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 2, 9)), 0, 0, 0, 1);
    assert_string_equal (free_nights (offer), "1100000001");
    struct calendar_dismiss_request dismiss = {.calendar = portal, .number = only_conflict ().number};
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_DISMISS, &desk, &dismiss), STATUS_OK);
    assert_string_equal (free_nights (offer), "1100011011");
}

static void test_portal__keeps_the_nights_of_a_stay_that_does_not_fit (void **state)
{
    (void) state;
    check_awaited_nights (&cottage, NULL);
    assert_int_equal (add_units (&suite, "S"), STATUS_OK);
    check_awaited_nights (&suite, "S");
}

static void test_portal__keeps_the_sold_room_of_several_for_a_longer_stay (void **state)
{
    (void) state;
    struct id portal = connect_portal (&room, "B"), direct = book (&alice, &room, today + 5, 1);
    struct id other = book (&alice, &room, today + 5, 1);
    assert_int_equal (assign (&direct, "B"), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 3)), 1, 0, 0, 0);
    struct id id = booking_from (1);
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 7)), 0, 0, 0, 1);
    assert_string_equal (free_nights (&room), "2111101222");
    assert_int_equal (world_resolve (w, CANCEL, &desk, &direct), STATUS_OK);
    assert_string_equal (free_nights (&room), "2111101222");
    assert_changes (IMPORT (&portal, event ("a", BOOKED, 1, 7)), 0, 1, 0, 0);
    assert_string_equal (free_nights (&room), "2111101222");
    assert_int_equal (unit_of (&id), 'B');
    assert_int_equal (unit_of (&other), 'A');
}

static void test_portal__gives_no_charge_contact_or_guest_in_the_house_to_another_stay (void **state)
{
    (void) state;
    struct id portal = connect_portal (&room, NULL);
    assert_changes (
        IMPORT (&portal, event ("a", BOOKED, 0, 5), event ("b", BOOKED, 10, 12), event ("c", BOOKED, 20, 22)), 3, 0, 0,
        0);
    struct id arrived = booking_from (0), charged = booking_from (10), named = booking_from (20);
    struct reserve_post_charge_request charge = {.reservation = charged,
        .has_name = true,
        .name = BYTES_LITERAL ("Wine"),
        .has_price_minor = true,
        .price_minor = 2000};
    struct reserve_update_request update = {
        .reservation = named, .has_contact = true, .contact = {.has_name = true, .name = BYTES_LITERAL ("Ann Daly")}};
    assert_int_equal (attend (CHECK_IN, &desk, &arrived), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &desk, &charge), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &desk, &update), STATUS_OK);
    assert_changes (
        IMPORT (&portal, event ("x", BOOKED, 2, 7), event ("y", BOOKED, 11, 15), event ("z", BOOKED, 21, 25)), 3, 0, 1,
        2);
    assert_int_equal (world_reservation (w, &arrived).items->count, 5);
    assert_int_equal (world_reservation (w, &charged).items->first, today + 10);
    assert_int_equal (world_reservation (w, &named).state, RESERVE_STATE_CANCELLED);
}

static void test_portal__mails_once_about_an_error_that_lasts (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    const struct calendar_sync_request failed = {
        .has_error = true, .error = BYTES_LITERAL ("HTTP 404"), .has_notify = true, .notify = true};
    for (size_t outage = 0; outage < 2; outage++) {
        for (int i = 0; i < 5; i++, w->now_ms += HOUR_MS / 2) {
            (void) report_feed (&portal, failed);
            assert_int_equal (count_mails (), outage + (i >= 2));
            struct services_alarm_search search = {0};
            assert_true (services_search_alarms (&w->state, w->now_ms, &(size_t){100}, &search));
            assert_int_equal (search.found, i >= 2 ? SERVICES_ALARM_CALENDARS : 0);
        }
        (void) import (&portal, NULL, 0);
        assert_false (read_calendar (&desk, &portal).has_failing_ms);
    }
}

static void test_portal__frees_only_what_ends_before_the_omitted_repetitions (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    struct portal_event events[] = {event ("a", BOOKED, 0, 1), event ("b", BOOKED, 1, 3), event ("c", BLOCKED, 3, 4),
        event ("d", BOOKED, 5, 7), event ("e", BLOCKED, 8, 9)};
    const struct calendar_sync_request cut = {.has_error = true,
        .error = bytes_text ("cut"),
        .has_complete_until = true,
        .complete_until = today + 5,
        .has_events = true,
        .events = events,
        .events_count = 1};
    assert_changes (import (&portal, events, 5), 3, 0, 0, 0);
    assert_changes (report_feed (&portal, cut), 0, 0, 1, 0);
    assert_string_equal (free_nights (&cottage), "0111100101");
    assert_true (read_calendar (&desk, &portal).has_error);
}

static void test_portal__a_cut_feed_does_not_hide_blocks_that_stay_on_sale (void **state)
{
    static struct portal_event events[201];
    (void) state;
    struct put_offer_request put = world_offer_request (w, &hotel);
    put.has_bucket_kind = true;
    put.bucket_kind = BUCKET_KIND_NIGHT;
    put.first_bucket = today;
    put.last_bucket = today + 500;
    put.capacity = 1;
    struct id offer = world_put_offer (w, &put), portal = connect_portal (&offer, NULL);
    for (int i = 0; i < 201; i++)
        events[i] = event (NULL, BLOCKED, 2 * i, 2 * i + 1);
    report_feed (&portal, (struct calendar_sync_request){.has_error = true,
                              .error = bytes_text ("cut"),
                              .has_complete_until = true,
                              .complete_until = today + 450,
                              .has_events = true,
                              .events = events,
                              .events_count = 201});
    assert_memory_equal (read_calendar (&desk, &portal).error.data, "the calendar blocks more", 24);
}

static void test_portal__takes_a_closed_season_for_a_block (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    assert_changes (IMPORT (&portal, event ("x", CLOSED, 4, 95)), 0, 0, 0, 0);
    assert_string_equal (free_nights (&cottage), "1111000000");
}

static void test_portal__checks_settings_and_callers (void **state)
{
    (void) state;
    const uint32_t add = METHOD_NUMBER_CALENDAR_ADD;
    struct id court = hours (&hotel, 1);
    struct calendar_add_request good = calendar_of (&cottage, NULL), bad = good;
    assert_refused (world_call (w, add, &desk, &good), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    bad.offer = evening;
    assert_refused (world_call (w, add, &admin, &bad), STATUS_NOT_FOUND, "NO_OFFER");
    bad.offer = court;
    assert_refused (world_call (w, add, &admin, &bad), STATUS_FAILED_PRECONDITION, "NOT_BY_NIGHT");
    bad = good;
    bad.key = BYTES_LITERAL ("short");
    assert_refused (world_call (w, add, &admin, &bad), STATUS_INVALID_ARGUMENT, "BAD_CALENDAR_KEY");
    bad.url = BYTES_LITERAL ("portal.test/1.ics");
    assert_refused (world_call (w, add, &admin, &bad), STATUS_INVALID_ARGUMENT, "BAD_URL");
    assert_int_equal (world_call (w, add, &admin, &good), STATUS_OK);
    bad = good;
    bad.calendar = world_id (w);
    assert_refused (world_call (w, add, &admin, &bad), STATUS_ALREADY_EXISTS, "EXISTS");
    struct calendar shown = read_calendar (&desk, &good.calendar);
    assert_false (shown.has_url || shown.has_key);
    struct calendar_sync_request sync = {.calendar = good.calendar, .revision = shown.revision + 1};
    assert_refused (
        world_call (w, METHOD_NUMBER_CALENDAR_SYNC, &desk, &sync), STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
    assert_refused (world_call (w, METHOD_NUMBER_CALENDAR_SYNC, &admin, &sync), STATUS_ABORTED, "STALE_VERSION");
    w->unchecked = true;
    for (int i = 1; i < 200; i++)
        (void) connect_portal (&cottage, NULL);
    bad = calendar_of (&cottage, NULL);
    assert_refused (world_call (w, add, &admin, &bad), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_CALENDARS");
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, portal_setup, teardown)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_portal__books_a_stay_once_and_blocks_the_rest),
        TEST (test_portal__moves_by_uid_and_by_overlap_without_a_fee),
        TEST (test_portal__lets_one_stay_move_into_the_nights_that_another_leaves),
        TEST (test_portal__keeps_a_running_stay_that_returns_with_a_later_start),
        TEST (test_portal__frees_nothing_after_a_failed_partial_or_empty_fetch),
        TEST (test_portal__reports_a_conflict_once_and_books_it_when_there_is_room),
        TEST (test_portal__leaves_a_dismissed_stay_alone_until_it_changes),
        TEST (test_portal__keeps_what_the_desk_has_changed),
        TEST (test_portal__gives_a_stay_the_room_that_was_sold),
        TEST (test_portal__blocks_only_free_nights_and_yields_them_to_stays),
        TEST (test_portal__can_ignore_blocks),
        TEST (test_portal__takes_over_the_bookings_of_a_removed_calendar),
        TEST (test_portal__takes_over_imported_bookings_only_at_the_first_fetch),
        TEST (test_portal__asks_where_an_imported_booking_may_be_another_guest),
        TEST (test_portal__does_not_give_a_paid_booking_to_another_guest),
        TEST (test_portal__adds_the_blocks_of_a_feed_that_has_a_bad_event),
        TEST (test_portal__keeps_the_nights_of_a_stay_that_does_not_fit),
        TEST (test_portal__keeps_the_sold_room_of_several_for_a_longer_stay),
        TEST (test_portal__gives_no_charge_contact_or_guest_in_the_house_to_another_stay),
        TEST (test_portal__mails_once_about_an_error_that_lasts),
        TEST (test_portal__frees_only_what_ends_before_the_omitted_repetitions),
        TEST (test_portal__a_cut_feed_does_not_hide_blocks_that_stay_on_sale),
        TEST (test_portal__takes_a_closed_season_for_a_block),
        TEST (test_portal__imports_a_long_feed_in_steps_and_pages_its_conflicts),
        TEST (test_portal__checks_settings_and_callers),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
