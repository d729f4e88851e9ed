/* A joint booking follows the change that a provider has made to its part in another shard. */
#include "node/services/booking/reserve/reserve_parts.h"

#include "node/services/base/amount.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "schemas/generated/txn.h"

static bool same_items (const struct reservation_part *a, const struct reservation_part *b)
{
    bool same =
        a->items_count == b->items_count && a->stages_count == b->stages_count && a->total_minor == b->total_minor;
    for (size_t i = 0; same && i < a->items_count; i++)
        same = id_equal (&a->items[i].offer, &b->items[i].offer) && a->items[i].first == b->items[i].first &&
               reserve_item_count (&a->items[i]) == reserve_item_count (&b->items[i]) &&
               reserve_item_quantity (&a->items[i]) == reserve_item_quantity (&b->items[i]);
    for (size_t i = 0; same && i < a->stages_count; i++)
        same = a->stages[i] == b->stages[i];
    same = same && a->freed_count == b->freed_count;
    for (size_t i = 0; same && i < a->freed_count; i++)
        same = a->freed[i].first == b->freed[i].first;
    return same;
}

static void replace_part (const struct service_call *call, struct reservation *whole, struct reservation_part *part,
    const struct reservation_part *changed)
{
    uint64_t attempt = part->attempt;
    size_t rates = reserve_parts_count_rates (whole->rates_count, whole->items_count);
    size_t room = RESERVATION_ITEMS_COUNT_MAX + part->items_count - whole->items_count - joint_items_elsewhere (whole);
    *part = *changed;
    if (part->items_count > room) { /* desks in two shards have added the last items at once; the total has them all */
        part->has_more_items = call->rules >= RULES_6;
        part->more_items = part->items + room;
        part->more_items_count = part->has_more_items ? part->items_count - room : 0;
        part->items_count = part->prices_minor_count = room;
        part->stages_count = amount_min (part->stages_count, room);
        part->freed_count = amount_min (part->freed_count, room);
        part->providers_count = amount_min (part->providers_count, room);
        part->has_rates = part->has_lines = part->has_hours = false;
        part->rates_count = part->lines_count = part->hours_count = 0;
    }
    part->attempt = attempt;
    for (size_t i = 0; i < whole->parts_count; i++)
        rates += reserve_parts_count_rates (whole->parts[i].rates_count, whole->parts[i].items_count);
    if (rates > RESERVATION_RATES_COUNT_MAX) { /* the mean says enough */
        part->has_rates = false;
        part->rates_count = 0;
    }
}

void reserve_parts_change (struct service_call *call, struct reservation *whole, const struct txn_news *news,
    const struct reservation_part *changed)
{
    size_t at = 0;
    while (at < whole->parts_count && !id_equal (&whole->parts[at].reservation, &news->from))
        at++;
    if (at < whole->parts_count && changed->version == whole->parts[at].version &&
        (changed->has_hours || whole->parts[at].has_hours) && same_items (&whole->parts[at], changed)) {
        /* new hours make no version */
        whole->parts[at].has_hours = changed->has_hours;
        whole->parts[at].hours = changed->hours;
        whole->parts[at].hours_count = changed->hours_count;
        reserve_put (call, whole);
    }
    if (at == whole->parts_count || whole->state >= RESERVE_STATE_RELEASED ||
        (changed->version <= whole->parts[at].version && !PLANTED (TXN_OLD_PART_COUNTS)))
        return;
    struct reservation_part *part = &whole->parts[at];
    if (same_items (part, changed)) { /* and older news may still come */
        replace_part (call, whole, part, changed);
        part->has_version = true;
        part->version = changed->version;
        reserve_put (call, whole);
        if (changed->deposit_paid)
            reserve_heard_payment (call, whole, &whole->customer);
        return;
    }
    uint64_t others_minor = whole->total_minor - part->total_minor;
    bool asks = whole->stage == RESERVE_STAGE_REQUESTED, less = changed->items_count < part->items_count;
    if (asks && less && !PLANTED (REQUEST_LOSES_A_PART)) {
        reserve_heard_no (call, whole, &news->actor);
        return;
    }
    replace_part (call, whole, part, changed);
    if (__builtin_add_overflow (others_minor, part->total_minor, &whole->total_minor))
        whole->total_minor = UINT64_MAX;
    if (asks) {
        reserve_heard_answer (call, whole, &news->actor);
        return;
    }
    reserve_enter (call, whole, (enum reserve_state) whole->state, &news->actor);
    reserve_store (call, whole);
}
