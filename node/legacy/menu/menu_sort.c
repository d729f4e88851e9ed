/* Which dishes are on a provider's menu, and in which order. */
#include "node/legacy/menu/menu.h"

#include <stdlib.h>

#include "node/legacy/stock/dish.h"

#define RANK_UNKNOWN UINT32_MAX
#define RANK_NO_SECTION (UINT32_MAX - 1)

struct offers {
    struct id *ids;
    size_t count;
};

static void recount_offer (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key key = key_entity (TABLE_OFFER, id), row = key_entity (TABLE_DISH_POSITION, id);
    uint8_t packed[DISH_POSITION_BYTES];
    struct offer offer;
    if (service_load (call, &key, &offer_type, &offer) && dish_position_pack (&offer, packed))
        recount_index_value (recount, &row, bytes_of (packed, sizeof packed));
}

void menu_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_DISH_POSITION);
    recount_each (call, recount, TABLE_OFFER, recount_offer);
}
