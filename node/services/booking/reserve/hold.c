#include "node/services/booking/reserve/hold.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/inventory/stock/counter.h"
#include "node/services/inventory/stock/taken.h"
#include "schemas/runtime/assert.h"

static struct key due_key (uint64_t expires_ms, const struct id *reservation)
{
    struct key key = key_table (TABLE_HOLD_DUE);
    key_u64 (&key, expires_ms);
    key_id (&key, reservation);
    maitre_assert (key.len == 1 + 8 + ID_SIZE);
    return key;
}

static struct key counter_key (enum table table, const struct id *offer, uint64_t time_ms, const struct id *reservation)
{
    struct key key = key_entity (table, offer);
    key_u64 (&key, time_ms);
    key_id (&key, reservation);
    maitre_assert (key.len == 1 + ID_SIZE + 8 + ID_SIZE);
    return key;
}

static bool waits (const struct reservation *reservation)
{
    return reservation->stage == RESERVE_STAGE_WAITING;
}

/* A held part ends with its whole. */
static bool has_rows (const struct reservation *reservation)
{
    return !reservation->has_whole || waits (reservation);
}

static uint64_t due_ms (const struct reservation *reservation)
{
    maitre_assert (waits (reservation) || reservation->state == RESERVE_STATE_HELD);
    if (reservation->turn_until_ms > 0)
        return reservation->turn_until_ms;
    if (waits (reservation) && reservation->has_retry_ms)
        return reservation->retry_ms;
    return waits (reservation) ? reservation->waits_until_ms : reservation->hold_expires_ms;
}

/* Calls `row` with every row of a held or waiting reservation, those of one counter perhaps more than once. */
static void each_row (struct service_call *call, const struct reservation *reservation,
    void (*row) (struct service_call *call, void *argument, const struct key *key, struct bytes value), void *argument)
{
    maitre_assert (reservation->items_count >= 1 || reservation->has_parts);
    maitre_assert (reservation->items_count <= RESERVATION_ITEMS_COUNT_MAX);
    if (!has_rows (reservation))
        return;
    enum table table = waits (reservation) ? TABLE_COUNTER_WAITING : TABLE_COUNTER_HOLD;
    uint64_t time_ms = waits (reservation) ? reservation->created_ms : reservation->hold_expires_ms;
    struct key key = due_key (due_ms (reservation), &reservation->reservation);
    struct bytes wants = {0};
    row (call, argument, &key, wants);
    if (reservation->turn_until_ms > 0) {
        key = key_entity (TABLE_WAITING_TURN, &reservation->reservation);
        row (call, argument, &key, wants);
    }
    if (reservation->has_wanted) {
        key = key_entity (TABLE_WAITING_APART, &reservation->reservation);
        row (call, argument, &key, wants);
    }
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &reservation->items[i].offer, &head)) {
            service_damage (call);
            return;
        }
        const struct taken_stocks stocks = taken_stocks (call, &head);
        for (size_t k = 0; k < stocks.count; k++) {
            key = counter_key (table, &stocks.heads[k].offer, time_ms, &reservation->reservation);
            if (waits (reservation))
                wants = counter_waiting_wants (call, reservation, &stocks.heads[k].offer);
            row (call, argument, &key, wants);
        }
    }
}

static void row_put (struct service_call *call, void *argument, const struct key *key, struct bytes value)
{
    (void) argument;
    state_put (call->state, key_of (key), value);
}

static void row_remove (struct service_call *call, void *argument, const struct key *key, struct bytes value)
{
    (void) argument;
    (void) value;
    service_remove (call, key);
}

static void row_recount (struct service_call *call, void *argument, const struct key *key, struct bytes value)
{
    (void) call;
    recount_index_value (argument, key, value);
}

static bool first_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    if (key.len == 1 + 8 + ID_SIZE)
        *(uint64_t *) argument = bytes_get_u64 (key.data + 1);
    return false;
}

/* Somebody who waits for a counter with room is asked at once. */
static bool freed_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    *(uint64_t *) argument = 0;
    return false;
}

uint64_t hold_first_due (struct state *state)
{
    uint64_t first = UINT64_MAX;
    struct key from = key_table (TABLE_COUNTER_FREED), to = from;
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, freed_visit, &first);
    return first == 0 ? first : hold_next_due (state, 0);
}

uint64_t hold_next_due (struct state *state, uint64_t from_ms)
{
    uint64_t first = UINT64_MAX;
    struct key from = key_table (TABLE_HOLD_DUE), to = from;
    key_u64 (&from, from_ms);
    key_after_prefix (&to);
    maitre_assert (bytes_compare (key_of (&from), key_of (&to)) < 0);
    state_scan (state, key_of (&from), key_of (&to), false, first_visit, &first);
    return first;
}

void hold_add (struct service_call *call, const struct reservation *reservation)
{
    each_row (call, reservation, row_put, NULL);
    if (has_rows (reservation) && due_ms (reservation) < call->meta->next_deadline_ms)
        call->meta->next_deadline_ms = due_ms (reservation);
    maitre_assert (!has_rows (reservation) || call->meta->next_deadline_ms <= due_ms (reservation));
}

void hold_remove (struct service_call *call, const struct reservation *reservation)
{
    each_row (call, reservation, row_remove, NULL);
    if (due_ms (reservation) == call->meta->next_deadline_ms)
        call->meta->next_deadline_ms = hold_first_due (call->state);
}

void hold_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount)
{
    each_row (call, reservation, row_recount, recount);
}
