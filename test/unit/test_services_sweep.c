/* What the worker learns for its mails: reminders that are due, events that it missed, and what a change changed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/messaging/sweep/sweep.h"
#include "test/support/services_rig.h"

#define HOUR_MS UINT64_C (3600000)
#define DAY_MS (24 * HOUR_MS)
#define TODAY (WORLD_START_MS / DAY_MS)
#define FOUND_MAX 400

static struct world rig, *w = &rig;
static struct principal admin, ann;
static struct id hotel, room, hall;
static uint64_t mark_version;

static struct id put_offer (const struct id *provider, uint64_t bucket_kind)
{
    struct put_offer_request request = world_offer_request (w, provider);
    request.offer = rig_id (w, id_hash (provider));
    request.has_bucket_kind = true;
    request.bucket_kind = bucket_kind;
    request.first_bucket = bucket_kind == BUCKET_KIND_NIGHT ? TODAY : TODAY * 24;
    request.last_bucket = request.first_bucket + 1000;
    request.capacity = 1000;
    return world_put_offer (w, &request);
}

static int set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    admin = world_admin ();
    ann = world_principal (2, ROLE_CUSTOMER);
    hotel = world_provider (w);
    room = put_offer (&hotel, BUCKET_KIND_NIGHT);
    hall = put_offer (&hotel, BUCKET_KIND_HOUR);
    mark_version = 0;
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static struct feed_event found[FOUND_MAX];
static struct work_sweep_reply last_page;

/* Reads all pages into `found`. */
static size_t sweep (uint32_t method)
{
    struct work_sweep_request request = {.about = hotel};
    size_t count = 0;
    do {
        assert_int_equal (world_read (w, method, &admin, &request), STATUS_OK);
        world_reply (w, &work_sweep_reply_type, &last_page);
        assert_true (count + last_page.events_count <= FOUND_MAX);
        for (size_t i = 0; i < last_page.events_count; i++)
            found[count++] = last_page.events[i];
        request.has_position = request.has_until_ms = true;
        request.position = last_page.position;
        request.until_ms = last_page.until_ms;
    } while (last_page.has_position);
    return count;
}

static void save (struct work_save_request request)
{
    request.about = hotel;
    request.version = mark_version++;
    assert_int_equal (world_call (w, METHOD_NUMBER_WORK_SAVE, &admin, &request), STATUS_OK);
}

static size_t remind_at (uint64_t time_ms)
{
    w->now_ms = time_ms;
    size_t count = sweep (METHOD_NUMBER_WORK_REMINDERS);
    save ((struct work_save_request){.has_reminded_ms = true, .reminded_ms = time_ms});
    return count;
}

static struct id book (const struct id *offer, uint64_t first)
{
    return world_take (w, &ann, RESERVE_MODE_BOOK, offer, first, 1);
}

static void patch (struct patch_provider_request request)
{
    request.provider = hotel;
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin, &request), STATUS_OK);
}

static void test_services_sweep__a_stay_is_reminded_once_at_local_noon (void **state)
{
    (void) state;
    const uint64_t due_ms = (TODAY + 9) * DAY_MS + 3 * HOUR_MS;
    struct reserve_item items[] = {world_item (&room, TODAY + 10, 3, 1), world_item (&room, TODAY + 11, 20, 1)};
    struct id stay, cancelled = book (&room, TODAY + 10);
    patch ((struct patch_provider_request){
        .has_zone = true, .zone = {.name = BYTES_LITERAL ("Asia/Tokyo"), .offset_s = 9 * INT64_C (3600)}});
    assert_int_equal (world_reserve (w, &ann, RESERVE_MODE_BOOK, items, 2, &stay), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &ann, &cancelled), STATUS_OK);
    assert_int_equal (remind_at (due_ms - 1), 0);
    assert_int_equal (remind_at (due_ms), 1);
    assert_true (id_equal (&found[0].entity, &stay) && found[0].at_ms == due_ms);
    assert_int_equal (remind_at (due_ms + HOUR_MS), 0);
    assert_int_equal (remind_at (due_ms + DAY_MS), 0);
}

static void test_services_sweep__no_reminder_for_a_late_booking_or_a_visit_that_has_begun (void **state)
{
    (void) state;
    const uint64_t hour = (TODAY + 5) * 24 + 19;
    struct id later = book (&hall, hour + 2);
    (void) book (&hall, hour);
    w->now_ms = (hour - 3) * HOUR_MS;
    (void) book (&hall, hour + 2);
    assert_int_equal (remind_at (hour * HOUR_MS), 1); /* no worker ran before */
    assert_true (id_equal (&found[0].entity, &later));
}

static void test_services_sweep__the_provider_sets_the_time_and_a_move_sets_it_again (void **state)
{
    (void) state;
    const uint64_t hour = (TODAY + 20) * 24;
    struct id visit = book (&hall, hour);
    struct reserve_item moved = world_item (&hall, hour + 100, 1, 1);
    patch ((struct patch_provider_request){.has_reminder_hours = true, .reminder_hours = 336});
    assert_int_equal (remind_at ((hour - 336) * HOUR_MS), 1);
    assert_int_equal (world_move (w, &ann, &visit, &moved, 1), STATUS_OK);
    assert_int_equal (remind_at ((hour - 237) * HOUR_MS), 0);
    assert_int_equal (remind_at ((hour - 236) * HOUR_MS), 1);
    patch ((struct patch_provider_request){.has_reminder_hours = true, .reminder_hours = 0});
    assert_int_equal (remind_at ((hour + 99) * HOUR_MS), 0);
}

static void test_services_sweep__pages_cover_all_providers (void **state)
{
    (void) state;
    struct id inn = world_provider (w), bed = put_offer (&inn, BUCKET_KIND_NIGHT);
    w->unchecked = true;
    for (int i = 0; i < 125; i++)
        for (uint64_t day = TODAY + 1; day <= TODAY + 21; day += 10) {
            (void) book (&room, day);
            (void) book (&bed, day);
        }
    assert_int_equal (remind_at ((TODAY + 11) * DAY_MS), 250);
}

static struct feed_event last_event (const struct id *about)
{
    struct events_read_request request = {.about = *about, .has_oldest = true, .oldest = true};
    struct events_read_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &admin, &request), STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    assert_true (reply.events_count > 0);
    return reply.events[reply.events_count - 1];
}

static void test_services_sweep__missed_events_are_made_up_for_what_is_ahead (void **state)
{
    (void) state;
    struct id cancelled = book (&room, TODAY + 30), known = book (&room, TODAY + 30);
    w->now_ms += HOUR_MS;
    save ((struct work_save_request){.has_cursor = true, .cursor = last_event (&known).cursor});
    const uint64_t stopped_ms = w->now_ms;
    w->now_ms += HOUR_MS;
    assert_int_equal (sweep (METHOD_NUMBER_WORK_MISSED), 0);
    (void) book (&room, TODAY + 2); /* over by then */
    struct id fresh = book (&room, TODAY + 30);
    w->now_ms++;
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &admin, &cancelled), STATUS_OK);
    w->now_ms += 8 * DAY_MS;
    (void) book (&room, TODAY + 30); /* still in the feed */
    (void) rig_housekeep (w);
    assert_int_equal (sweep (METHOD_NUMBER_WORK_MISSED), 2);
    assert_true (last_page.missed >= 3 && last_page.since_ms == stopped_ms);
    assert_true (id_equal (&found[0].entity, &fresh) && found[0].has_customer && !found[0].has_previous_stage);
    assert_true (id_equal (&found[1].entity, &cancelled) && found[1].reservation_stage == RESERVE_STAGE_CANCELLED);
    assert_int_equal (found[1].previous_stage, RESERVE_STAGE_CONFIRMED);
    assert_refused (world_read (w, METHOD_NUMBER_WORK_MISSED, &ann, &(struct work_sweep_request){.about = hotel}),
        STATUS_PERMISSION_DENIED, "OPERATORS_ONLY");
}

static void test_services_sweep__an_event_says_whether_a_move_changed_anything (void **state)
{
    (void) state;
    struct id stay = world_take (w, &ann, RESERVE_MODE_HOLD, &room, TODAY + 5, 1);
    struct reserve_item item = {.offer = room, .first = TODAY + 5};
    assert_false (last_event (&stay).has_previous_stage);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &ann, &stay), STATUS_OK);
    assert_true (last_event (&stay).previous_stage == RESERVE_STAGE_HELD && !last_event (&stay).same_items);
    assert_int_equal (world_move (w, &ann, &stay, &item, 1), STATUS_OK);
    assert_true (last_event (&stay).same_items);
    item.first++;
    assert_int_equal (world_move (w, &ann, &stay, &item, 1), STATUS_OK);
    assert_false (last_event (&stay).same_items);
}

static void test_services_sweep__a_providers_address_and_language_are_checked (void **state)
{
    (void) state;
    struct patch_provider_request email = {
        .provider = hotel, .has_email = true, .email = BYTES_LITERAL ("a@b\r\nBcc: x")};
    struct patch_provider_request language = {
        .provider = hotel, .has_language = true, .language = BYTES_LITERAL ("<b>")};
    assert_refused (
        world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin, &email), STATUS_INVALID_ARGUMENT, "BAD_EMAIL");
    assert_refused (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin, &language), STATUS_INVALID_ARGUMENT,
        "BAD_LANGUAGE");
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_sweep__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_stay_is_reminded_once_at_local_noon),
        TEST (no_reminder_for_a_late_booking_or_a_visit_that_has_begun),
        TEST (the_provider_sets_the_time_and_a_move_sets_it_again),
        TEST (pages_cover_all_providers),
        TEST (missed_events_are_made_up_for_what_is_ahead),
        TEST (an_event_says_whether_a_move_changed_anything),
        TEST (a_providers_address_and_language_are_checked),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
