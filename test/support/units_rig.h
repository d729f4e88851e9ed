/* Calls about named units, on the hotel of desk_rig.h. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_UNITS_RIG_H
#define MAITRED_TEST_SUPPORT_UNITS_RIG_H

#include "schemas/generated/units.h"
#include "test/support/desk_rig.h"

/* Adds a unit for each character of `names`, which is its name. */
static inline enum status add_units (const struct id *offer, const char *names)
{
    struct new_unit units[64] = {0};
    struct units_add_request request = {.offer = *offer, .units = units, .units_count = strlen (names)};
    for (size_t i = 0; i < request.units_count; i++)
        units[i].name = bytes_of (names + i, 1);
    return world_call (w, METHOD_NUMBER_UNITS_ADD, &admin, &request);
}

static inline enum status assign_with (const struct id *id, const char *name, bool lock, bool swap)
{
    struct bytes unit = bytes_of (name, 1);
    struct units_assign_request request = {.reservation = *id,
        .units = &unit,
        .units_count = 1,
        .has_lock = true,
        .lock = lock,
        .has_swap = true,
        .swap = swap};
    return world_call (w, METHOD_NUMBER_UNITS_ASSIGN, &desk, &request);
}

static inline enum status assign (const struct id *id, const char *name)
{
    return assign_with (id, name, true, false);
}

static inline enum status block (const struct id *offer, const char *name, uint64_t first, uint64_t count)
{
    struct units_block_request request = {.offer = *offer,
        .unit = bytes_of (name, 1),
        .first = first,
        .has_count = true,
        .count = count,
        .reason = BYTES_LITERAL ("Painting")};
    return world_call (w, METHOD_NUMBER_UNITS_BLOCK, &desk, &request);
}

static inline enum status try_book (const struct id *offer, uint64_t first, uint64_t count, struct id *id)
{
    struct reserve_item item = world_item (offer, first, count, 1);
    return world_reserve (w, &alice, RESERVE_MODE_BOOK, &item, 1, id);
}

/* The unit of the reservation's first stay; '-' if it has none. */
static inline char unit_of (const struct id *id)
{
    struct reservation reservation = world_reservation (w, id);
    assert_true (reservation.has_assignments);
    return reservation.assignments[0].units_count > 0 ? (char) reservation.assignments[0].units[0].data[0] : '-';
}

/* The hotel's plan in one page; valid until the next read. */
static inline struct units_plan_reply read_plan (uint64_t day, uint64_t days)
{
    struct units_plan_request request = {.provider = hotel,
        .has_day = true,
        .day = day,
        .has_days = true,
        .days = days,
        .has_page_size = true,
        .page_size = 1000};
    struct units_plan_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_UNITS_PLAN, &desk, &request), STATUS_OK);
    world_reply (w, &units_plan_reply_type, &reply);
    assert_false (reply.has_page_token);
    return reply;
}

#endif
