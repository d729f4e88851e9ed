/* Changes that a guest may want for the items of any booking. */
#include "test/calls/laws.h"

#define ITEMS_MOST 5
#define OFFERS_MOST 64

struct laws_items laws_items_of (const struct reservation *shown)
{
    struct laws_items items = {.count = shown->items_count};
    for (size_t i = 0; i < items.count; i++) {
        struct reserve_item *item = &items.list[i];
        *item = shown->items[i];
        item->has_number = false; /* copies of a story number their items differently */
        item->count = item->has_count ? item->count : 1;
        item->quantity = item->has_quantity ? item->quantity : 1;
        item->has_count = item->has_quantity = item->has_rate_plan = item->has_extras = true;
        item->has_people = item->has_people && !item->has_adults;
        item->has_children = item->has_children || item->has_adults; /* or a copy could inherit those of another item */
        item->has_agreed_price_minor = false;
    }
    return items;
}

struct laws_items laws_items_reduce (struct calls_world *world, struct laws_items items)
{
    struct reserve_item *item = &items.list[calls_below (world, items.count)];
    uint64_t choice = calls_below (world, 6);
    if (item->adults > item->quantity && calls_chance (world, 40)) {
        item->adults--;
    } else if (choice == 0 && item->extras_count > 0) {
        item->extras_count--;
    } else if (choice <= 1 && item->quantity > 1 && item->adults % item->quantity == 0 && !item->has_people &&
               item->children_count == 0) {
        item->adults -= item->adults / item->quantity;
        item->quantity--;
    } else if (choice <= 2 && item->count > 2 && items.count < ITEMS_MOST) {
        struct reserve_item *rest = &items.list[items.count++];
        *rest = *item;
        item->count = 1;
        rest->first += 2;
        rest->count -= 2;
    } else if (choice <= 4 && item->count > 1) {
        item->first += choice % 2;
        item->count--;
    } else if (items.count > 1) {
        *item = items.list[--items.count];
    }
    return items;
}

bool laws_items_add_extra (struct calls_world *world, struct reserve_item *item)
{
    const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
    if (offer->extras_count == 0 || item->extras_count > 0)
        return false;
    struct bytes code = offer->extras[calls_below (world, offer->extras_count)].code;
    item->extras = calls_zero (&world->step_arena, sizeof *item->extras);
    item->extras->code = bytes_of (arena_copy (&world->step_arena, code.data, code.len), code.len);
    item->extras_count = 1;
    return true;
}

struct offers {
    struct id ids[OFFERS_MOST];
    size_t count;
};

static bool add_offer (void *argument, struct bytes key, struct bytes value)
{
    struct offers *offers = argument;
    (void) value;
    offers->count += key_read_id (key, 1 + ID_SIZE, &offers->ids[offers->count]);
    return offers->count < OFFERS_MOST;
}

/* Another room type or rate plan of the same provider, for the same nights and in the same currency. */
static void change_rate (struct calls_world *world, struct reserve_item *item)
{
    const struct offer *old = calls_load (world, TABLE_OFFER, &item->offer);
    struct key from = key_entity (TABLE_PROVIDER_OFFER, &old->provider), to = from;
    struct offers offers = {0};
    key_after_prefix (&to);
    state_scan (&calls_shard_of (world, &old->provider)->rows, key_of (&from), key_of (&to), false, add_offer, &offers);
    const struct offer *offer = calls_load (world, TABLE_OFFER, &offers.ids[calls_below (world, offers.count)]);
    if (offer->bucket_kind != old->bucket_kind || !bytes_equal (offer->currency, old->currency))
        offer = old;
    size_t plan = calls_below (world, offer->rate_plans_count + 1);
    struct bytes code = plan < offer->rate_plans_count ? offer->rate_plans[plan].code : BYTES_LITERAL ("");
    item->offer = offer->offer;
    item->rate_plan = bytes_of (arena_copy (&world->step_arena, code.data, code.len), code.len);
}

struct laws_items laws_items_vary (struct calls_world *world, struct laws_items items)
{
    struct reserve_item *item = &items.list[calls_below (world, items.count)];
    if (items.count < ITEMS_MOST && calls_chance (world, 20)) {
        items.list[items.count] = *item;
        item = &items.list[items.count++];
    }
    uint64_t choice = calls_below (world, 9);
    if (choice == 0 && item->first > 2 && item->first < BUCKET_NUMBER_MAX - 8)
        item->first += calls_below (world, 8) - 2;
    else if (choice == 1 && item->count < 9)
        item->count++;
    else if (choice == 2 && item->has_adults && item->quantity < 9)
        item->adults = item->quantity * (1 + calls_below (world, 3));
    else if (choice == 3)
        (void) laws_items_add_extra (world, item);
    else if (choice <= 5)
        change_rate (world, item);
    else
        return laws_items_reduce (world, items);
    return items;
}
