/* Counts the rows that a desk's lists read behind a history of any length. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_DESK_COST_H
#define MAITRED_TEST_SUPPORT_DESK_COST_H

#include "test/support/desk_rig.h"

#define COST_ARRIVALS 40
#define COST_LISTS 6

/* Each get, each seek and each row that a scan visits. */
static size_t rows_read;

struct counted_scan {
    state_visit *visit;
    void *argument;
};

static inline bool counted_get (void *context, struct bytes key, struct bytes *value)
{
    rows_read++;
    return state_map_get (context, key, value);
}

static inline bool counted_visit (void *argument, struct bytes key, struct bytes value)
{
    const struct counted_scan *scan = argument;
    rows_read++;
    return scan->visit (scan->argument, key, value);
}

static inline void counted_scan (
    void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    rows_read++;
    state_map_scan (context, from, to, reverse, counted_visit, &(struct counted_scan){visit, argument});
}

/* The rows that one call reads. It must return all the arrivals, and no further page. */
static inline size_t cost_of (const struct reserve_list_request *request)
{
    const struct state_ops *plain = w->state.ops;
    struct state_ops counted = *plain;
    struct reserve_list_reply reply;
    counted.get = counted_get;
    counted.scan = counted_scan;
    w->state.ops = &counted;
    rows_read = 0;
    enum status status = world_read (w, METHOD_NUMBER_RESERVE_LIST, request->has_provider ? &desk : &admin, request);
    w->state.ops = plain;
    assert_int_equal (status, STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &reply);
    assert_int_equal (reply.reservations_count, COST_ARRIVALS);
    assert_false (reply.has_page_token);
    return rows_read;
}

/* Makes that many stays of up to 20 nights that are over, half of them before the upgrade, and then today's arrivals. */
static inline void costs_behind (size_t older, size_t costs[COST_LISTS])
{
    (void) setup_under (RULES_2, 100000);
    w->unchecked = true;
    for (size_t i = 0; i < older; i++) {
        if (i == older / 2)
            world_raise (w, RULES_3);
        (void) book (&desk, &room, today - 21 - i % 1500, 1 + i % 20);
    }
    while (world_tick (w))
        ;
    w->now_ms += HOUR_MS;
    for (size_t i = 0; i < COST_ARRIVALS; i++)
        (void) book (&alice, &room, today, 3);
    const struct reserve_list_request requests[COST_LISTS] = {
        {.has_guests = true, .guests = RESERVE_GUESTS_ARRIVING},
        {.has_guests = true, .guests = RESERVE_GUESTS_STAYING, .has_day = true, .day = today + 1},
        {.has_guests = true, .guests = RESERVE_GUESTS_LEAVING, .has_day = true, .day = today + 3},
        {.has_first_day = true, .first_day = today, .has_last_day = true, .last_day = today + 7},
        {.has_changed_since = true, .changed_since = w->now_ms},
        {.has_changed_since = true, .changed_since = w->now_ms, .has_all_providers = true, .all_providers = true},
    };
    for (size_t i = 0; i < COST_LISTS; i++) {
        struct reserve_list_request request = requests[i];
        request.has_provider = !request.has_all_providers;
        request.provider = hotel;
        costs[i] = cost_of (&request);
    }
    world_close (w);
}

static inline void assert_costs_as_behind_3000 (size_t older)
{
    size_t few[COST_LISTS], many[COST_LISTS];
    costs_behind (3000, few);
    costs_behind (older, many);
    for (size_t i = 0; i < COST_LISTS; i++) {
        print_message ("list %zu reads %zu rows behind 3000 bookings, %zu behind %zu\n", i, few[i], many[i], older);
        assert_int_equal (many[i], few[i]);
        assert_true (few[i] < (size_t) 16 * COST_ARRIVALS); /* each with its offer, the rights, and what is due */
    }
}

#endif
