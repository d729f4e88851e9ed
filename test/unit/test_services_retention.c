/* Contacts are exported, erased, and removed after the provider's retention period. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/accounts/contact/contact_retention.h"
#include "schemas/generated/person.h"
#include "test/support/contact_rig.h"

static void keep_for (uint64_t days)
{
    struct catalog_get_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_CATALOG_GET, &admin, &(struct catalog_get_request){.id = hotel}), STATUS_OK);
    world_reply (w, &catalog_get_reply_type, &reply);
    struct put_provider_request request = {.provider = hotel,
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_group = true,
        .group = world_group (WORLD_SHARD),
        .has_version = true,
        .version = reply.provider.version,
        .has_contact_days = true,
        .contact_days = days};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_OK);
}

/* To 01:00 UTC, so many days after the first. */
static void go_to_day (uint64_t day)
{
    w->now_ms = (today + day) * DAY_MS + DAY_MS / 24;
    for (unsigned entries = 0; world_tick (w); entries++)
        assert_true (entries < 50);
}

static void test_services_retention__counts_from_the_end_of_the_stay (void **state)
{
    (void) state;
    keep_for (30);
    struct id id = book_for ((struct contact){TEXT (name, "Ann Daly")}); /* leaves on day 3 */
    struct id moved = book_for ((struct contact){TEXT (name, "Ben Okri")});
    struct id cancelled = book_for ((struct contact){TEXT (name, "Cara Finn")});
    struct reserve_item item = world_item (&room, today + 50, 1, 1);
    assert_int_equal (world_move (w, &ann, &moved, &item, 1), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &ann, &cancelled), STATUS_OK);
    go_to_day (30);
    assert_true (is_stored ("Cara Finn"));
    go_to_day (33);
    assert_true (is_stored ("Ann Daly") && !is_stored ("Cara Finn"));
    go_to_day (34);
    assert_true (!is_stored ("Ann Daly") && is_stored ("Ben Okri"));
    assert_int_equal (seen_by (&desk, &id).total_minor, 1000);
    go_to_day (82);
    assert_false (is_stored ("Ben Okri"));
    assert_int_equal (contact_retention_deadline (&w->state, 0), UINT64_MAX);
}

static void test_services_retention__a_new_period_covers_old_notes_of_that_provider (void **state)
{
    (void) state;
    world_close (w);
    open_under (RULES_2);
    w->unchecked = true;
    for (unsigned i = 0; i < 2 * CONTACT_RETENTION_ROWS_MAX + 10; i++)
        book (&ann,
            (struct reserve_create_request){TEXT (note, "Guest: Ann Daly; cot"), TEXT (email, "ann@example.com")});
    w->unchecked = false;
    struct reserve_item item = world_item (&music, today + 1, 1, 1);
    book (&ann, (struct reserve_create_request){.items = &item, TEXT (note, "Guest: Ben Okri")});
    struct id order =
        place (&ann, (struct order_place_request){TEXT (note, "Guest: Ann Daly"), TEXT (address, "Harbour Lane")});
    advance (&ann, &order, ORDER_EVENT_KIND_CANCEL);
    world_raise (w, RULES_3);
    go_to_day (100);
    assert_true (is_stored ("Ann Daly"));
    keep_for (30);
    go_to_day (100);
    assert_false (is_stored ("Ann Daly") || is_stored ("ann@example.com") || is_stored ("Harbour Lane"));
    assert_true (is_stored ("Ben Okri"));
}

static void test_services_retention__follows_changes_of_the_period (void **state)
{
    (void) state;
    keep_for (10);
    book_for ((struct contact){TEXT (name, "Ann Daly")});
    keep_for (60);
    go_to_day (20);
    assert_true (is_stored ("Ann Daly"));
    keep_for (0);
    go_to_day (100);
    assert_true (is_stored ("Ann Daly"));
    keep_for (97);
    go_to_day (100);
    assert_true (is_stored ("Ann Daly"));
    go_to_day (101);
    assert_false (is_stored ("Ann Daly"));
}

static void test_services_retention__waits_for_what_has_not_ended (void **state)
{
    (void) state;
    keep_for (1);
    struct id seats = world_offer (w, &hotel, 5);
    struct reserve_item item = world_item (&seats, 1, 1, 1);
    struct id ticket = book (&ann,
        (struct reserve_create_request){.items = &item, .has_contact = true, .contact = {TEXT (name, "Ann Daly")}});
    struct id order =
        place (&ann, (struct order_place_request){.has_contact = true, .contact = {TEXT (name, "Ben Okri")}});
    go_to_day (100);
    assert_true (is_stored ("Ann Daly") && is_stored ("Ben Okri"));
    advance (&desk, &order, ORDER_EVENT_KIND_DECLINE);
    assert_int_equal (
        world_call (w, METHOD_NUMBER_RESERVE_CHECK_IN, &desk, &(struct reserve_attend_request){.reservation = ticket}),
        STATUS_OK);
    go_to_day (102);
    assert_false (is_stored ("Ann Daly") || is_stored ("Ben Okri"));
}

static void test_services_retention__a_contact_is_exported_and_erased (void **state)
{
    struct metadata_entry entry = {BYTES_LITERAL ("passport"), BYTES_LITERAL ("X1234567")};
    struct contact contact = {TEXT (name, "Ann Daly")};
    struct export_reply exported;
    (void) state;
    book (&ann,
        (struct reserve_create_request){
            .has_contact = true, .contact = contact, .has_metadata = true, .metadata = &entry, .metadata_count = 1});
    place (&ann,
        (struct order_place_request){
            .has_contact = true, .contact = contact, .has_metadata = true, .metadata = &entry, .metadata_count = 1});
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, &ann, &(struct export_request){0}), STATUS_OK);
    world_reply (w, &export_reply_type, &exported);
    assert_int_equal (exported.rows_count, 2);
    assert_text (exported.rows[0].reservation.contact.name, "Ann Daly");
    assert_text (exported.rows[1].order.contact.name, "Ann Daly");
    assert_int_equal (exported.rows[0].reservation.metadata_count + exported.rows[1].order.metadata_count, 2);

    struct erase_request request = {.about = hotel, .person = ann.id};
    struct erase_reply reply;
    uint8_t cursor[ERASE_CURSOR_LEN_MAX];
    do {
        assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin, &request), STATUS_OK);
        world_reply (w, &erase_reply_type, &reply);
        request.has_cursor = reply.has_cursor;
        if (reply.has_cursor)
            request.cursor = bytes_of (memcpy (cursor, reply.cursor.data, reply.cursor.len), reply.cursor.len);
    } while (reply.has_cursor);
    assert_false (is_stored ("Ann Daly") || is_stored ("X1234567"));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_services_retention__counts_from_the_end_of_the_stay),
        TEST (test_services_retention__a_new_period_covers_old_notes_of_that_provider),
        TEST (test_services_retention__follows_changes_of_the_period),
        TEST (test_services_retention__waits_for_what_has_not_ended),
        TEST (test_services_retention__a_contact_is_exported_and_erased),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
