/* How much one customer may hold or wait for at once: that costs nothing, and could keep every room of a year from everybody else. */
#include "node/services/booking/reserve/reserve_limit.h"

#include "node/services/base/rights.h"
#include "schemas/runtime/assert.h"

/* Holds from before cluster version 3 are in no index: they are looked for among the customer's newest reservations. */
#define LOOKED_MAX 256

struct held {
    const struct id *besides; /* what is being moved */
    uint64_t units;
    size_t looked, looked_max;
    const struct id *customer;
};

static uint64_t units_of (const struct reserve_item *items, size_t count)
{
    uint64_t units = 0;
    for (size_t i = 0; i < count; i++)
        units += (uint64_t) reserve_item_count (&items[i]) * reserve_item_quantity (&items[i]);
    return units;
}

static enum service_row count_row (struct service_call *call, void *argument, const struct id *id)
{
    struct held *held = argument;
    struct reservation row;
    if (held->looked++ == held->looked_max || held->units >= RESERVE_HELD_UNITS_MAX)
        return SERVICE_ROW_FULL;
    if (!reserve_load (call, id, &row)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    bool holds = row.state == RESERVE_STATE_HELD && row.hold_expires_ms > call->time_ms;
    if ((holds || row.stage == RESERVE_STAGE_WAITING) && (held->besides == NULL || !id_equal (id, held->besides)))
        held->units += units_of (row.items, row.items_count);
    return SERVICE_ROW_SKIPPED;
}

static enum service_row count_unindexed_row (struct service_call *call, void *argument, const struct id *id)
{
    struct held *held = argument;
    struct key key = key_pair (TABLE_CUSTOMER_HOLD, held->customer, id);
    return service_exists (call, &key) ? SERVICE_ROW_SKIPPED : count_row (call, argument, id);
}

static void count_held (struct service_call *call, struct held *held)
{
    const struct service_page page = {.limit = PAGE_SIZE_MAX};
    struct key indexed = key_entity (TABLE_CUSTOMER_HOLD, held->customer);
    struct key all = key_entity (TABLE_CUSTOMER_RESERVATION, held->customer);
    held->looked_max = SERVICE_PAGE_SCANNED_MAX;
    (void) service_list (call, &page, &indexed, true, count_row, held);
    held->looked = 0;
    held->looked_max = LOOKED_MAX;
    (void) service_list (call, &page, &all, true, count_unindexed_row, held);
}

static bool holds_or_waits (const struct reservation *reservation)
{
    return reservation->state == RESERVE_STATE_HELD || reservation->stage == RESERVE_STAGE_WAITING;
}

void reserve_limit_index (struct service_call *call, const struct reservation *reservation)
{
    struct key key = key_pair (TABLE_CUSTOMER_HOLD, &reservation->customer, &reservation->reservation);
    if (holds_or_waits (reservation))
        service_mark (call, &key);
    else if (reservation->version > 1)
        service_remove (call, &key);
    reserve_guest_index (call, reservation);
}

void reserve_limit_recount (struct service_call *call, const struct reservation *reservation, struct recount *recount)
{
    struct key key = key_pair (TABLE_CUSTOMER_HOLD, &reservation->customer, &reservation->reservation);
    /* What has terms was stored under version 3, so it must have its row. An older hold may lack one. */
    struct key record = key_entity (TABLE_RESERVATION, &reservation->reservation);
    struct reservation stored;
    if (holds_or_waits (reservation) &&
        (service_exists (call, &key) || (service_load (call, &record, &reservation_type, &stored) && stored.has_terms)))
        recount_index (recount, &key);
    reserve_guest_recount (call, reservation, recount);
}

/* The provider's desk, operators and machines hold for many. */
static bool is_free_to_hold (struct service_call *call, const struct reserve_item *items, size_t count)
{
    bool is_free = true;
    for (size_t i = 0; i < count && is_free && !rights_is_machine (call); i++)
        is_free = reserve_has_right (call, &items[i], 1, RIGHT_FOR_OTHERS);
    return is_free;
}

bool reserve_may_hold (struct service_call *call, const struct id *customer, const struct id *besides,
    const struct reserve_item *items, size_t count)
{
    if (is_free_to_hold (call, items, count))
        return true;
    size_t mark = call->arena->used;
    struct held held = {.besides = besides, .customer = customer};
    uint64_t wanted = units_of (items, count);
    if (wanted <= RESERVE_HELD_UNITS_MAX)
        count_held (call, &held);
    maitre_assert (mark <= call->arena->used);
    call->arena->used = mark;
    if (call->damaged || held.units + wanted <= RESERVE_HELD_UNITS_MAX)
        return !call->damaged;
    struct refusal refusal = {.has_limit = true,
        .limit = RESERVE_HELD_UNITS_MAX,
        .has_available = true,
        .available = held.units < RESERVE_HELD_UNITS_MAX ? RESERVE_HELD_UNITS_MAX - held.units : 0};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "HOLD_LIMIT",
        "one customer cannot hold that much at once; confirm or release something, book without a hold, or ask the "
        "provider",
        &refusal);
    return false;
}
