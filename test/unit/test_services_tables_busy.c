/* avail.FindTable in a busy restaurant whose tables can be joined: 40 tables, 53 combinations, about 150 parties. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/avail.h"
#include "schemas/generated/tables.h"
#include "schemas/generated/units.h"
#include "schemas/runtime/meter.h"
#include "test/support/services_world.h"

#define DAY (WORLD_START_MS / 86400000 + 3)
#define SLOTS 96 /* of a day */
#define OFFERS 3

static struct world world, *const w = &world;
static struct id provider, offers[OFFERS];
static const unsigned tables[OFFERS] = {16, 16, 8};
static char names[OFFERS][16][16];

static void must (uint32_t method, const void *request)
{
    struct principal admin = world_admin ();
    assert_int_equal (world_call (w, method, &admin, request), STATUS_OK);
}

static void combine (const char *a, const char *b)
{
    struct bytes pair[] = {bytes_text (a), bytes_text (b)};
    must (METHOD_NUMBER_TABLES_COMBINE,
        &(struct tables_combine_request){.provider = provider, .tables = pair, .tables_count = 2});
}

static void add_tables (size_t k)
{
    struct put_offer_request offer = world_offer_request (w, &provider);
    offer.kind = OFFER_KIND_TABLE;
    offer.first_bucket = DAY * SLOTS + 48;
    offer.last_bucket = DAY * SLOTS + SLOTS;
    offer.capacity = tables[k];
    offer.has_slot_minutes = offer.has_people = true;
    offer.slot_minutes = 15;
    offer.people = 2 * (k + 1);
    offers[k] = world_put_offer (w, &offer);
    for (unsigned i = 0; i < tables[k]; i++) {
        snprintf (names[k][i], sizeof names[k][i], "%c%u", (char) ('A' + k), i);
        struct new_unit unit = {.name = bytes_text (names[k][i])};
        must (
            METHOD_NUMBER_UNITS_ADD, &(struct units_add_request){.offer = offers[k], .units = &unit, .units_count = 1});
        if (i > 0)
            combine (names[k][i - 1], names[k][i]);
        if (k == 1)
            combine (names[0][i], names[1][i]);
    }
}

static uint64_t draw (uint64_t *random, uint64_t limit)
{
    *random = *random * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (*random >> 33) % limit;
}

static struct reserve_item party (size_t offer, uint64_t slot, uint64_t slots, uint64_t people)
{
    struct reserve_item item = world_item (&offers[offer], DAY * SLOTS + slot, slots, 1);
    item.has_people = true;
    item.people = people;
    return item;
}

static void open_restaurant (uint64_t random)
{
    struct principal admin = world_admin ();
    world_init (w);
    w->unchecked = true;
    provider = world_provider (w);
    for (size_t k = 0; k < OFFERS; k++)
        add_tables (k);
    for (int i = 0; i < 200; i++) {
        size_t k = draw (&random, 5) / 2;
        uint64_t slot = 48 + draw (&random, 37), slots = 6 + 2 * draw (&random, 2);
        struct reserve_item item = party (k, slot, slots, 2 * (k + 1) * (draw (&random, 4) == 0 ? 2 : 1));
        (void) world_reserve (w, &admin, RESERVE_MODE_BOOK, &item, 1, NULL);
    }
}

static bool can_book (struct reserve_item item)
{
    struct principal guest = world_principal (100, ROLE_CUSTOMER);
    struct reserve_create_request quote = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    return world_read (w, METHOD_NUMBER_RESERVE_QUOTE, &guest, &quote) == STATUS_OK;
}

/* Returns the work of the search. */
static uint64_t compare_with_bookings (uint64_t people)
{
    struct principal guest = world_principal (100, ROLE_CUSTOMER);
    struct avail_find_table_request find = {.provider = provider, .people = people, .has_day = true, .day = DAY};
    struct avail_find_table_reply reply;
    struct reserve_item found[SLOTS] = {0};
    uint64_t mark = meter.used;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, &guest, &find), STATUS_OK);
    uint64_t work = meter.used - mark;
    world_reply (w, &avail_find_table_reply_type, &reply);
    assert_in_range (reply.times_count, 15, 35);
    for (size_t i = 0; i < reply.times_count; i++)
        found[reply.times[i].item.first % SLOTS] = reply.times[i].item;
    for (uint64_t slot = 48; slot < SLOTS; slot++) {
        if (found[slot].count > 0)
            assert_true (can_book (found[slot]));
        for (size_t k = 0; k < OFFERS && found[slot].count == 0; k++)
            assert_false (can_book (party (k, slot, 6, people)));
    }
    return work;
}

static void test_services_tables_busy__the_search_is_cheap_and_lists_exactly_what_can_be_booked (void **state)
{
    (void) state;
    for (uint64_t seed = 1; seed <= 6; seed++) {
        open_restaurant (seed);
        assert_in_range (compare_with_bookings (4), 1, 15 * METER_MS);
        assert_in_range (compare_with_bookings (6), 1, 20 * METER_MS);
        world_close (w);
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_services_tables_busy__the_search_is_cheap_and_lists_exactly_what_can_be_booked),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
