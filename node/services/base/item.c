#include "node/services/base/item.h"

#include "schemas/runtime/meter.h"

#define ITEM_WORK 3

uint64_t reserve_units_in (const struct reserve_item *items, size_t count, const struct id *offer, uint64_t bucket)
{
    uint64_t units = 0;
    meter_charge (count * ITEM_WORK);
    for (size_t i = 0; i < count; i++)
        if (bucket >= items[i].first && bucket < reserve_item_end (&items[i]) && id_equal (&items[i].offer, offer))
            units += reserve_item_quantity (&items[i]);
    return units;
}
