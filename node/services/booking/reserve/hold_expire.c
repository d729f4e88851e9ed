/* Ends the holds and waiting-list entries whose time is up. */
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/booking/reserve/hold.h"

#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/stock/counter.h"
#include "node/services/inventory/stock/taken.h"
#include "schemas/runtime/assert.h"

static_assert (
    HOLD_EXPIRE_ROWS_MAX * ID_SIZE <= SERVICES_ARENA_BYTES_MIN / 2, "the rows of one entry leave room to expire them");

struct due {
    struct id *ids;
    size_t count, max;
    bool damaged;
};

void hold_expire (struct service_call *call, struct reservation *reservation)
{
    maitre_assert (reservation->state == RESERVE_STATE_HELD);
    static const struct id nobody = {0};
    hold_remove (call, reservation);
    reserve_enter (call, reservation, RESERVE_STATE_EXPIRED, &nobody);
    reserve_store (call, reservation);
    maitre_assert (reservation->state == RESERVE_STATE_EXPIRED);
}

static bool due_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    struct due *due = argument;
    if (key.len < 1 + 8 + ID_SIZE) {
        due->damaged = true;
        return false;
    }
    maitre_assert (due->count < due->max);
    memcpy (due->ids[due->count++].b, key.data + key.len - ID_SIZE, ID_SIZE);
    return due->count < due->max;
}

static size_t pages_of (const struct reservation *reservation)
{
    size_t pages = 0;
    for (size_t i = 0; i < reservation->items_count; i++)
        pages += reserve_item_count (&reservation->items[i]) / COUNTER_PAGE_BUCKETS + 2;
    maitre_assert (pages >= 2 * reservation->items_count);
    return pages;
}

/* Expires the holds of the rows in [from, to). */
static void expire_rows (struct service_call *call, const struct key *from, const struct key *to)
{
    static const struct id nobody = {0};
    maitre_assert (bytes_compare (key_of (from), key_of (to)) < 0);
    size_t mark = call->arena->used;
    struct due due = {.max = HOLD_EXPIRE_ROWS_MAX};
    due.ids = service_alloc (call, due.max * sizeof *due.ids);
    state_scan (call->state, key_of (from), key_of (to), false, due_visit, &due);
    if (due.damaged)
        service_damage (call);
    maitre_assert (due.count <= HOLD_EXPIRE_ROWS_MAX);
    size_t pages = 0;
    for (size_t i = 0; i < due.count && pages < HOLD_EXPIRE_PAGES_MAX && !call->damaged; i++) {
        size_t row_mark_used = call->arena->used;
        struct reservation reservation;
        if (!reserve_load (call, &due.ids[i], &reservation) ||
            (reservation.state != RESERVE_STATE_HELD && reservation.stage != RESERVE_STAGE_WAITING)) {
            service_damage (call);
            break;
        }
        pages += pages_of (&reservation);
        if (reservation.turn_until_ms > 0)
            waiting_end_turn (call, &reservation);
        else if (reservation.stage == RESERVE_STAGE_WAITING && reservation.has_retry_ms)
            waiting_retry (call, &reservation);
        else if (reservation.stage == RESERVE_STAGE_WAITING)
            waiting_end (call, &reservation, &nobody);
        else
            hold_expire (call, &reservation);
        maitre_assert (row_mark_used <= call->arena->used);
        call->arena->used = row_mark_used;
    }
    call->arena->used = mark;
}

void hold_expire_shard (struct service_call *call, uint64_t from_ms, uint64_t cut_ms)
{
    maitre_assert (cut_ms <= call->time_ms);
    if (from_ms > cut_ms)
        return;
    struct key from = key_table (TABLE_HOLD_DUE), to = from;
    key_u64 (&from, from_ms);
    key_u64 (&to, cut_ms);
    key_after_prefix (&to);
    expire_rows (call, &from, &to);
}

void hold_expire_counter (struct service_call *call, const struct id *offer)
{
    maitre_assert (call->index > 0);
    struct key from = key_entity (TABLE_COUNTER_HOLD, offer), to = from;
    key_u64 (&to, call->time_ms);
    key_after_prefix (&to);
    expire_rows (call, &from, &to);
}

bool hold_open_offer (struct service_call *call, const struct id *offer, struct offer_head *head)
{
    if (!offer_head_load (call, offer, head))
        return false;
    maitre_assert (call->index > 0);
    /* What an approved request has held goes to its move, and not to the waiting list. */
    if (call->meta->next_deadline_ms <= call->time_ms && call->approved == NULL) {
        const struct taken_stocks stocks = taken_stocks (call, head);
        for (size_t k = 0; k < stocks.count; k++)
            hold_expire_counter (call, &stocks.heads[k].offer);
        /* Whoever waits comes before this call. */
        for (size_t k = 0; k < stocks.count; k++)
            waiting_serve_counter (call, &stocks.heads[k].offer);
    }
    return !call->damaged;
}
