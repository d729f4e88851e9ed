/* The turn of somebody who waits for items of several shards. */
#include "node/services/base/rows.h"
#include "node/services/base/meta.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/units/load.h"

#define TURNS_MAX 64 /* that one sale looks at */

void waiting_set_turn (struct service_call *call, struct reservation *waiting, bool has_turn, uint64_t until_ms)
{
    hold_remove (call, waiting);
    waiting->has_turn_until_ms = has_turn;
    waiting->turn_until_ms = until_ms;
    reserve_put (call, waiting);
    hold_add (call, waiting);
}

void waiting_end_turn (struct service_call *call, struct reservation *waiting)
{
    waiting_set_turn (call, waiting, true, 0);
    for (size_t i = 0; i < waiting->items_count; i++) {
        const struct id provider = offer_head_of (call, &waiting->items[i].offer).provider;
        for (struct id offer = {{0}}; counter_next_offer (call, &provider, TABLE_COUNTER_WAITING, &offer);) {
            struct key key = key_entity (TABLE_COUNTER_FREED, &offer);
            const uint8_t from_first[ID_SIZE + 1] = {0};
            struct bytes mark;
            if (!state_get (call->state, key_of (&key), &mark))
                mark.len = sizeof from_first;
            state_put (call->state, key_of (&key), bytes_of (from_first, mark.len));
        }
    }
    call->meta->next_deadline_ms = hold_first_due (call->state);
}

void waiting_leave_list (struct service_call *call, struct reservation *waiting)
{
    if (waiting->turn_until_ms > 0)
        waiting_end_turn (call, waiting);
    hold_remove (call, waiting);
    waiting->has_turn_until_ms = false;
}

static bool fits (struct service_call *call, const struct reservation *wanted, const struct reservation *old)
{
    struct counter_plan *plan = counter_plan_new (call, &wanted->customer);
    struct counter_shortage shortage;
    struct units_problem problem;
    return (old == NULL || reserve_plan_items (call, plan, old, -1)) && reserve_plan_items (call, plan, wanted, 1) &&
           load_plan_stock (plan, &shortage) == COUNTER_FITS && reserve_units_fit (call, wanted, &problem);
}

static bool shares_provider (
    struct service_call *call, const struct reservation *wanted, const struct reserve_item *item)
{
    const struct id provider = offer_head_of (call, &item->offer).provider;
    return reserve_items_at (call, wanted, &provider) != 0;
}

bool waiting_leaves_room (
    struct service_call *call, const struct reserve_item *items, size_t count, const struct reservation *old)
{
    if (call->meta->next_deadline_ms > call->time_ms + WAITING_TURN_MS || call->for_portal)
        return true;
    struct reserve_item all[RESERVATION_ITEMS_COUNT_MAX];
    bool waits = old != NULL && old->stage == RESERVE_STAGE_WAITING, is_full = false;
    struct reservation alone = {.state = RESERVE_STATE_HELD, .items = all, .items_count = count};
    struct key at = {.len = 0};
    size_t mark = call->arena->used;
    if (old != NULL) {
        alone.reservation = old->reservation;
        alone.version = old->version;
    }
    for (size_t i = 0; i < count; i++)
        all[i] = items[i];
    struct reservation together = alone;
    for (size_t seen = 0; seen < TURNS_MAX && rows_next (call->state, key_table (TABLE_WAITING_TURN), &at);
         seen++, call->arena->used = mark) {
        const struct id id = rows_last_id (&at);
        struct reservation other;
        if (!reserve_load (call, &id, &other) || (waits && other.created_ms >= old->created_ms))
            continue;
        for (size_t i = 0; i < other.items_count && !is_full; i++) {
            if (!shares_provider (call, &alone, &other.items[i]))
                continue;
            is_full = together.items_count == RESERVATION_ITEMS_COUNT_MAX;
            if (!is_full)
                all[together.items_count++] = other.items[i];
        }
    }
    bool leaves =
        !is_full && (together.items_count == count || fits (call, &together, old) || !fits (call, &alone, old));
    call->arena->used = mark;
    return leaves;
}
