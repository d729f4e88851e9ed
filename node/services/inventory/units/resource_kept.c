/* What sales keep of an offer's former resources and hours. */
#include "node/services/base/amount.h"
#include "node/services/base/item.h"
#include "node/services/base/rows.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/resource.h"

static struct key row_key (const struct former_use *former, struct range buckets, const struct id *reservation)
{
    struct key key = units_period_key (TABLE_RESOURCE_KEPT, &former->offer, (uint32_t) former->number, buckets.end - 1);
    key_u32 (&key, (uint32_t) buckets.begin);
    key_id (&key, reservation);
    return key;
}

void resource_kept_add (
    struct service_call *call, const struct former_use *former, struct range buckets, const struct id *reservation)
{
    if (buckets.begin >= buckets.end)
        return;
    struct key key = row_key (former, buckets, reservation);
    service_mark (call, &key);
}

bool resource_kept_has (
    struct service_call *call, const struct former_use *former, struct range buckets, const struct id *reservation)
{
    struct key key = row_key (former, buckets, reservation);
    return service_exists (call, &key);
}

bool resource_kept_next (
    struct service_call *call, const struct former_use *former, struct range lasts, struct resource_kept *row)
{
    const struct key prefix = units_unit_key (TABLE_RESOURCE_KEPT, &former->offer, (uint32_t) former->number);
    if (row->key.len == 0)
        row->key = units_period_key (TABLE_RESOURCE_KEPT, &former->offer, (uint32_t) former->number, lasts.begin);
    if (!rows_next (call->state, prefix, &row->key))
        return false;
    const uint8_t *numbers = row->key.b + prefix.len;
    row->buckets = (struct range){bytes_get_u32 (numbers + 4), bytes_get_u32 (numbers) + UINT64_C (1)};
    row->reservation = rows_last_id (&row->key);
    return row->buckets.end <= lasts.end;
}

/* Leaves of the row what the wanted runs cover. */
static void trim (struct service_call *call, const struct former_use *former, const struct resource_kept *row,
    struct counter_runs wanted)
{
    service_remove (call, &row->key);
    for (size_t i = 0; i < wanted.count; i++) {
        const struct counter_run *run = &wanted.list[i];
        const struct offer_head head = offer_head_of (call, &run->offer);
        if (taken_from (&head, &former->offer))
            resource_kept_add (call, former,
                range_common (row->buckets, (struct range){run->first, run->first + run->count}), &row->reservation);
    }
}

bool resource_kept_release (
    struct service_call *call, const struct id *reservation, const struct counter_run *held, struct counter_runs wanted)
{
    const struct offer_head head = offer_head_of (call, &held->offer);
    size_t mark = call->arena->used;
    struct resource_users users;
    bool had = false;
    resource_users_load (call, &head.provider, &users);
    for (size_t i = 0; i < users.former_count; i++)
        for (struct resource_kept row = {0};
             taken_from (&head, &users.former[i].offer) &&
             resource_kept_next (call, &users.former[i], (struct range){held->first, held->first + held->count}, &row);)
            if (id_equal (&row.reservation, reservation)) {
                trim (call, &users.former[i], &row, wanted);
                had = true;
            }
    call->arena->used = mark;
    return had;
}

/* Those of the earliest former use that the item keeps; empty if there is none. */
static struct opening_period sold_hours (
    struct service_call *call, const struct id *reservation, const struct reserve_item *item)
{
    struct opening_period hours = {0};
    size_t mark = call->arena->used;
    struct resource_users users = {0};
    struct offer_head head;
    if (offer_head_load (call, &item->offer, &head) && offer_is_by_day (&head))
        resource_users_load (call, &head.provider, &users);
    for (size_t i = users.former_count; i-- > 0;)
        for (struct resource_kept row = {0};
             taken_from (&head, &users.former[i].offer) &&
             resource_kept_next (call, &users.former[i], (struct range){item->first, reserve_item_end (item)}, &row);)
            if (id_equal (&row.reservation, reservation) && resource_kept_has_hours (&users.former[i]))
                hours = users.former[i].day_period;
    call->arena->used = mark;
    return hours;
}

void resource_kept_show (struct service_call *call, struct reservation *shown)
{
    for (size_t i = 0; i < shown->items_count; i++) {
        const struct opening_period hours = sold_hours (call, &shown->reservation, &shown->items[i]);
        if (hours.to_minute == 0)
            continue;
        shown->has_hours = true;
        shown->hours = service_clone (call, shown->hours, shown->hours_count, 1, sizeof *shown->hours);
        shown->hours[shown->hours_count++] = (struct sold_hours){i, hours};
    }
}
