/* The contact of a booking over two shards. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/two_shards.h"

#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)

static enum status rename_to (struct world *world, const struct principal *who, const struct id *id, const char *name)
{
    struct reserve_update_request request = {
        .reservation = *id, .has_contact = true, .contact = {.has_name = true, .name = bytes_text (name)}};
    return world_call (world, METHOD_NUMBER_RESERVE_UPDATE, who, &request);
}

static bool is_named (const struct id *part, const char *name)
{
    return bytes_equal (world_reservation (o, part).contact.name, bytes_text (name));
}

static struct txn_ask present_news (void)
{
    struct txn_place place = {0};
    struct txn_ask ask;
    uint64_t heard;
    uint32_t told;
    assert_true (machine_rules (&w->state)->txn_news (&w->config, &w->state, 2, &place, &heard, &told, &arena, &ask));
    return ask;
}

static void test_services_contact_parts__a_part_follows_the_newest_contact (void **state)
{
    struct principal admin = world_admin ();
    struct id part, whole = make (RESERVE_MODE_BOOK, &part);
    (void) state;
    assert_int_equal (rename_to (w, &alice, &whole, "Alice"), STATUS_OK);
    tell (w, o);
    assert_true (is_named (&part, "Alice"));
    assert_int_equal (world_reservation (o, &part).version, 1);

    assert_int_equal (rename_to (w, &alice, &whole, "Alicia"), STATUS_OK);
    struct txn_ask late = present_news ();
    assert_int_equal (rename_to (w, &alice, &whole, "Alice"), STATUS_OK);
    tell (w, o);
    assert_int_equal (deliver (o, &late), STATUS_OK);
    assert_true (is_named (&part, "Alice"));

    assert_int_equal (rename_to (o, &admin, &part, "Eve"), STATUS_PERMISSION_DENIED);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &whole), STATUS_OK);
    tell (w, o);
    assert_int_equal (rename_to (w, &alice, &whole, ""), STATUS_OK);
    tell (w, o);
    assert_false (world_reservation (o, &part).has_contact);
}

static void test_services_contact_parts__news_do_not_undo_an_erasure (void **state)
{
    struct principal admin = world_admin ();
    struct id part, whole = make (RESERVE_MODE_BOOK, &part);
    (void) state;
    assert_int_equal (rename_to (w, &alice, &whole, "Alice"), STATUS_OK);
    tell (w, o);
    struct erase_request erase = {.about = music, .person = alice.id};
    assert_int_equal (world_call (o, METHOD_NUMBER_AUTH_ERASE, &admin, &erase), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &whole), STATUS_OK);
    tell (w, o);
    assert_int_equal (world_reservation (o, &part).state, RESERVE_STATE_CANCELLED);
    assert_false (world_reservation (o, &part).has_contact);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_services_contact_parts__a_part_follows_the_newest_contact),
        TEST (test_services_contact_parts__news_do_not_undo_an_erasure),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
