/* What a part that is moved takes beyond what it has: held on to until it is decided, together with what it has. */
#include "node/services/booking/txn/txn_part.h"

#include "node/services/booking/reserve/reserve.h"
#include "schemas/runtime/assert.h"

static bool covered (const struct reservation *part, size_t before, const struct id *offer, uint64_t bucket)
{
    return reserve_units_in (part->items, before, offer, bucket) > 0;
}

bool txn_growth (struct service_call *call, const struct reservation *present, struct txn_prepared *prepared)
{
    const struct reservation *part = &prepared->part;
    struct reserve_item *taken = service_alloc (call, TXN_PREPARED_TAKEN_COUNT_MAX * sizeof *taken);
    size_t count = 0;
    for (size_t i = 0; i < part->items_count; i++) {
        const struct reserve_item *item = &part->items[i];
        for (uint64_t bucket = item->first; bucket - item->first < reserve_item_count (item); bucket++) {
            uint64_t had = reserve_units_in (present->items, present->items_count, &item->offer, bucket);
            uint64_t has = reserve_units_in (part->items, part->items_count, &item->offer, bucket);
            if (has <= had || covered (part, i, &item->offer, bucket))
                continue;
            struct reserve_item *last = count > 0 ? &taken[count - 1] : NULL;
            if (last != NULL && last->first + last->count == bucket && last->quantity == has - had &&
                id_equal (&last->offer, &item->offer)) {
                last->count++;
                continue;
            }
            if (count == TXN_PREPARED_TAKEN_COUNT_MAX) {
                service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
                    "this is more at once than can be moved; move it in steps", "items");
                return false;
            }
            taken[count++] = (struct reserve_item){.offer = item->offer,
                .first = bucket,
                .has_count = true,
                .count = 1,
                .has_quantity = true,
                .quantity = has - had};
        }
    }
    prepared->has_taken = true;
    prepared->taken = taken;
    prepared->taken_count = count;
    return true;
}

struct reservation txn_taken (const struct txn_prepared *prepared)
{
    struct reservation taken = prepared->part;
    if (prepared->has_taken) {
        taken.items = prepared->taken;
        taken.items_count = prepared->taken_count;
    }
    return taken;
}
