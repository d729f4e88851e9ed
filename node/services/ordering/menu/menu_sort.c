/* Which dishes are on a provider's menu, and in which order. */
#include "node/services/ordering/menu/menu.h"

#include <stdlib.h>

#include "node/services/inventory/stock/dish.h"

#define RANK_UNKNOWN UINT32_MAX
#define RANK_NO_SECTION (UINT32_MAX - 1)

struct offers {
    struct id *ids;
    size_t count;
};

static bool visit_offer (void *argument, struct bytes key, struct bytes value)
{
    struct offers *offers = argument;
    (void) value;
    if (key_read_id (key, 1 + ID_SIZE, &offers->ids[offers->count]))
        offers->count++;
    return offers->count <= MENU_OFFERS_MAX;
}

static bool refuse_size (struct service_call *call, uint32_t limit)
{
    struct refusal refusal = {.has_limit = true, .limit = limit};
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "MENU_TOO_LARGE",
        "the provider has too many dishes or other offers for one menu; close some dishes, or list its offers",
        &refusal);
    return false;
}

static bool gather (struct service_call *call, const struct id *provider, struct menu_entry *entries, size_t *count)
{
    size_t mark = call->arena->used;
    struct offers offers = {.ids = service_alloc (call, (MENU_OFFERS_MAX + 1) * sizeof *offers.ids)};
    struct key from = key_entity (TABLE_PROVIDER_OFFER, provider), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, visit_offer, &offers);
    if (offers.count > MENU_OFFERS_MAX)
        return refuse_size (call, MENU_OFFERS_MAX);
    *count = 0;
    for (size_t i = 0; i < offers.count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &offers.ids[i], &head)) {
            service_damage (call); /* offers are never deleted */
            return false;
        }
        if (head.kind != OFFER_KIND_DISH || head.state == OFFER_STATE_CLOSED ||
            (head.features & OFFER_IS_ARCHIVED) != 0)
            continue;
        if (*count == MENU_DISHES_MAX)
            return refuse_size (call, MENU_DISHES_MAX);
        struct dish_position at = dish_position_load (call, &head.offer);
        entries[(*count)++] = (struct menu_entry){.rank = RANK_UNKNOWN,
            .position = at.position,
            .offer = head.offer,
            .has_section = at.has_section,
            .section = at.section};
    }
    call->arena->used = mark;
    return true;
}

int menu_entry_compare (const void *left, const void *right)
{
    const struct menu_entry *a = left, *b = right;
    if (a->rank != b->rank)
        return a->rank < b->rank ? -1 : 1;
    if (a->position != b->position)
        return a->position < b->position ? -1 : 1;
    return id_compare (&a->offer, &b->offer);
}

static void rank_section (struct menu_entry *entries, size_t count, uint64_t section, uint32_t rank)
{
    meter_charge (count);
    for (size_t i = 0; i < count; i++)
        if (entries[i].rank == RANK_UNKNOWN && entries[i].has_section && entries[i].section == section)
            entries[i].rank = rank;
}

bool menu_sort (struct service_call *call, const struct provider *provider, struct menu_entry **sorted, size_t *count)
{
    struct menu_entry *entries = service_alloc (call, MENU_DISHES_MAX * sizeof *entries);
    uint32_t rank = 0;
    if (!gather (call, &provider->provider, entries, count))
        return false;
    qsort (entries, *count, sizeof *entries, menu_entry_compare); /* by position, as no section has a rank yet */
    for (size_t i = 0; provider->has_menu && i < provider->menu.sections_count; i++)
        rank_section (entries, *count, dish_section_hash (provider->menu.sections[i]), rank++);
    for (size_t i = 0; i < *count; i++) {
        if (!entries[i].has_section)
            entries[i].rank = RANK_NO_SECTION;
        else if (entries[i].rank == RANK_UNKNOWN)
            rank_section (entries + i, *count - i, entries[i].section, rank++);
    }
    qsort (entries, *count, sizeof *entries, menu_entry_compare);
    *sorted = entries;
    return true;
}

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
