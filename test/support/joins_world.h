/* A restaurant with named tables in two offers. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_JOINS_WORLD_H
#define MAITRED_TEST_SUPPORT_JOINS_WORLD_H

#include "schemas/generated/tables.h"
#include "schemas/generated/units.h"
#include "test/support/restaurant_world.h"

static struct id twos, fours;

/* Each character names a table. The array is valid until the next call. */
static inline struct bytes *names_of (const char *letters)
{
    static struct bytes names[8];
    for (size_t i = 0; letters[i] != '\0'; i++)
        names[i] = bytes_of (letters + i, 1);
    return names;
}

static inline void add_table (const struct id *offer, const char *name, struct new_unit unit)
{
    unit.name = bytes_text (name);
    struct units_add_request request = {.offer = *offer, .units = &unit, .units_count = 1};
    assert_ok (world_call (w, METHOD_NUMBER_UNITS_ADD, &owner, &request));
}

/* Tables 1 and 2 seat two guests, and A and B three or four. */
static inline int setup (void **state)
{
    restaurant_setup (state);
    twos = table_offer (2, 0);
    fours = table_offer (4, 0);
    add_table (&twos, "1", (struct new_unit){0});
    add_table (&twos, "2", (struct new_unit){0});
    add_table (&fours, "A", (struct new_unit){.has_least_people = true, .least_people = 3});
    add_table (&fours, "B", (struct new_unit){.has_least_people = true, .least_people = 3});
    return 0;
}

static inline enum status combine_with (const char *tables, struct tables_combine_request request)
{
    request.provider = restaurant;
    request.tables = names_of (tables);
    request.tables_count = strlen (tables);
    return world_call (w, METHOD_NUMBER_TABLES_COMBINE, &owner, &request);
}

static inline enum status combine (const char *tables)
{
    return combine_with (tables, (struct tables_combine_request){0});
}

/* With "", the node chooses the table. */
static inline enum status seat (uint64_t people, const char *tables, struct id *id)
{
    struct tables_seat_request request = {.reservation = world_id (w),
        .provider = restaurant,
        .people = people,
        .has_tables = tables[0] != '\0',
        .tables = names_of (tables),
        .tables_count = strlen (tables)};
    *id = request.reservation;
    return world_call (w, METHOD_NUMBER_TABLES_SEAT, &host, &request);
}

static inline enum status assign (const struct id *id, const char *tables)
{
    struct units_assign_request request = {
        .reservation = *id, .units = names_of (tables), .units_count = strlen (tables)};
    return world_call (w, METHOD_NUMBER_UNITS_ASSIGN, &host, &request);
}

/* The tables of the reservation's only stay, in alphabetical order. */
static inline const char *tables_of (const struct id *id)
{
    static char letters[9];
    struct reservation reservation = world_reservation (w, id);
    size_t count = 0;
    assert_int_equal (reservation.assignments_count, 1);
    for (int letter = '0'; letter <= 'Z'; letter++)
        for (size_t i = 0; i < reservation.assignments[0].units_count; i++)
            if (reservation.assignments[0].units[i].data[0] == letter)
                letters[count++] = (char) letter;
    letters[count] = '\0';
    return letters;
}

/* Books what avail.FindTable names for seven o'clock. */
static inline const char *reserve_table (uint64_t people, struct id *id)
{
    struct avail_find_table_reply found = find_table (&alice, people, SEVEN * SLOT_MS);
    assert_true (found.has_table);
    assert_ok (book (&alice, found.table.item, id));
    return tables_of (id);
}

static inline enum status change_offer (const struct id *offer, struct patch_offer_request patch)
{
    patch.offer = *offer;
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch);
}

#endif
