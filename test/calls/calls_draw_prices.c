/* Rate plans, extras and promotion codes name each other by codes, which values drawn field by field rarely get right.
 * This adds values that fit to a drawn request. Wild requests stay as they are. */
#include "node/services/pricing/promotion.h"
#include "node/services/rules.h"
#include "schemas/generated/avail.h"
#include "test/calls/calls.h"

static const char *const promotion_codes[] = {"SPRING", "ten"};

static struct bytes any_promotion_code (struct calls_world *world)
{
    return bytes_text (promotion_codes[calls_below (world, CALLS_COUNT (promotion_codes))]);
}

static void *elements (struct calls_world *world, size_t count, size_t size)
{
    return calls_zero (&world->step_arena, (count + 1) * size);
}

static size_t draw_extras (struct calls_world *world, struct extra **extras)
{
    static const char *const codes[] = {"breakfast", "tax", "parking", "cleaning"};
    size_t count = 1 + calls_below (world, CALLS_COUNT (codes));
    *extras = elements (world, count, sizeof **extras);
    for (size_t i = 0; i < count; i++)
        (*extras)[i] = (struct extra){.code = bytes_text (codes[i]),
            .name = bytes_text (codes[i]),
            .price_minor = 333 * calls_below (world, 4),
            .per = 1 + calls_below (world, i == 0 ? 2 : 4), /* a plan may include the first */
            .has_tax_rate = true,
            .tax_rate = 700 * calls_below (world, 3),
            .has_mandatory = true,
            .mandatory = calls_chance (world, 30),
            .has_min_age = calls_chance (world, 30),
            .min_age = 6};
    struct extra *tax = &(*extras)[count > 0 ? count - 1 : 0];
    if (count > 1 && tax->per <= EXTRA_BASIS_PERSON_NIGHT && calls_chance (world, 50)) {
        tax->has_city_tax = tax->city_tax = tax->has_rule = tax->rule.has_max_nights = true;
        tax->rule.max_nights = 1 + calls_below (world, 3);
        tax->rule.has_rate = tax->per == EXTRA_BASIS_NIGHT;
        tax->rule.rate = 750;
    }
    return count;
}

static size_t draw_plans (struct calls_world *world, struct extra *includable, struct rate_plan **plans)
{
    static const char *const codes[] = {"flex", "saver"};
    size_t count = calls_below (world, CALLS_COUNT (codes) + 1);
    *plans = elements (world, count, sizeof **plans);
    for (size_t i = 0; i < count; i++)
        (*plans)[i] = (struct rate_plan){.code = bytes_text (codes[i]),
            .name = bytes_text (codes[i]),
            .has_percent = true,
            .percent = (int64_t) calls_below (world, 40) - 20,
            .has_adult_minor = calls_chance (world, 40),
            .adult_minor = 250,
            .has_includes = calls_chance (world, 60),
            .includes = &includable->code,
            .includes_count = 1};
    return count;
}

static struct occupancy draw_occupancy (struct calls_world *world, uint64_t price_minor)
{
    struct child_band *bands = elements (world, 2, sizeof *bands);
    bands[0] = (struct child_band){.max_age = 2};
    bands[1] = (struct child_band){.max_age = 11, .price_minor = 100 * calls_below (world, 5)};
    return (struct occupancy){.base_adults = 1 + calls_below (world, 2),
        .has_extra_adult_minor = true,
        .extra_adult_minor = 700,
        .has_single_reduction_minor = true,
        .single_reduction_minor = price_minor / 10,
        .has_children = true,
        .children = bands,
        .children_count = calls_below (world, 3)};
}

static void shape_put_offer (struct calls_world *world, struct put_offer_request *put)
{
    if (put->kind == OFFER_KIND_DISH || !calls_chance (world, 45))
        return;
    put->has_extras = put->has_rate_plans = true;
    put->extras_count = draw_extras (world, &put->extras);
    put->rate_plans_count = draw_plans (world, put->extras, &put->rate_plans);
    put->has_occupancy = calls_chance (world, 60);
    put->occupancy = draw_occupancy (world, put->has_prices ? 0 : put->price_minor);
}

static void shape_patch_offer (struct calls_world *world, struct patch_offer_request *patch)
{
    if (!calls_chance (world, 45))
        return;
    patch->has_extras = patch->has_rate_plans = true;
    patch->extras_count = draw_extras (world, &patch->extras);
    patch->rate_plans_count = draw_plans (world, patch->extras, &patch->rate_plans);
}

static void draw_guests (struct calls_world *world, uint64_t *adults, uint64_t **children, size_t *children_count)
{
    *adults = 1 + calls_below (world, 4);
    *children_count = calls_chance (world, 50) ? 0 : 1 + calls_below (world, 3);
    *children = elements (world, *children_count, sizeof **children);
    for (size_t i = 0; i < *children_count; i++)
        (*children)[i] = calls_below (world, 18);
}

static void shape_item (struct calls_world *world, struct reserve_item *item, unsigned percent)
{
    const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
    if (calls_chance (world, 4)) {
        item->has_agreed_price_minor = true;
        item->agreed_price_minor = 400 * calls_below (world, 8);
    }
    if (offer == NULL || (!offer->has_extras && !offer->has_occupancy))
        return;
    if (offer->rate_plans_count > 0 && calls_chance (world, percent)) {
        item->has_rate_plan = true;
        item->rate_plan = offer->rate_plans[calls_below (world, offer->rate_plans_count)].code;
    }
    if (calls_chance (world, percent)) {
        item->has_people = false;
        item->has_adults = item->has_children = true;
        draw_guests (world, &item->adults, &item->children, &item->children_count);
    }
    if (!calls_chance (world, percent))
        return;
    item->has_extras = true;
    item->extras = elements (world, RESERVE_ITEM_EXTRAS_COUNT_MAX, sizeof *item->extras);
    item->extras_count = 0;
    for (size_t i = 0; i < offer->extras_count && i < RESERVE_ITEM_EXTRAS_COUNT_MAX; i++)
        if (calls_chance (world, 50))
            item->extras[item->extras_count++] = (struct extra_choice){.code = offer->extras[i].code,
                .has_quantity = calls_chance (world, 30),
                .quantity = 1 + calls_below (world, 3)};
}

/* Usually only a code that the first item's provider has. */
static void shape_items (struct calls_world *world, struct reserve_item *items, size_t count, bool is_new,
    bool *has_code, struct bytes *code)
{
    const struct offer *first = calls_load (world, TABLE_OFFER, &items[0].offer);
    for (size_t i = 0; i < count; i++)
        shape_item (world, &items[i], is_new ? 55 : 20);
    if (first == NULL || !calls_chance (world, is_new ? 40 : 8))
        return;
    *code = any_promotion_code (world);
    *has_code =
        calls_row (calls_shard_of (world, &first->provider), promotion_key (&first->provider, *code)).data != NULL;
}

/* Keeps the booking's first item, and puts one before it in the list: more nights, another stay or a second unit.
 * Or it gives that item one adult and no extras. */
static void shape_kept_item (struct calls_world *world, struct reserve_move_request *move)
{
    const struct reservation *booked = calls_load (world, TABLE_RESERVATION, &move->reservation);
    if (booked == NULL || !booked->has_lines || booked->items_count == 0 || !calls_chance (world, 40))
        return;
    const struct reserve_item *old = booked->items;
    struct reserve_item *items = elements (world, 2, sizeof *items);
    items[0] = items[1] = (struct reserve_item){.offer = old->offer,
        .first = old->first,
        .has_count = true,
        .count = old->has_count ? old->count : 1,
        .has_quantity = true,
        .quantity = old->has_quantity ? old->quantity : 1};
    move->items = items;
    move->items_count = calls_chance (world, 30) ? 1 : 2;
    if (move->items_count == 1) {
        items->has_adults = items->has_extras = true;
        items->adults = 1;
    } else if (calls_chance (world, 70) && items->first + items->count < BUCKET_NUMBER_MAX) {
        items->first += items->count + calls_below (world, 2);
    }
}

static void shape_promotion (struct calls_draw *draw, struct put_promotion_request *put)
{
    struct calls_world *world = draw->world;
    for (unsigned tries = 0; tries < 100 && calls_load (world, TABLE_PROVIDER, &put->provider) == NULL; tries++)
        put->provider = world->known[calls_below (world, world->known_count)].id;
    draw->subject.provider = put->provider;
    put->code = any_promotion_code (world);
    put->has_version = put->has_version && calls_chance (world, 10);
    put->has_starts_ms = put->has_starts_ms && calls_chance (world, 20);
    struct discount *discount = &put->discount;
    discount->has_percent = calls_chance (world, 50);
    discount->percent = 1 + calls_below (world, 100);
    discount->has_amount_minor = discount->has_currency = !discount->has_percent;
    discount->amount_minor = 1 + calls_below (world, 6000);
    discount->currency = BYTES_LITERAL ("GBP");
}

static void shape_charge (struct calls_world *world, struct reserve_post_charge_request *post)
{
    post->has_offer = post->has_offer && calls_chance (world, 20);
    post->has_extra = calls_chance (world, 15);
    post->extra = BYTES_LITERAL ("breakfast");
    post->has_name = post->has_price_minor = !post->has_extra;
    post->name = BYTES_LITERAL ("Minibar");
    post->price_minor = 150 * calls_below (world, 9);
}

void calls_draw_prices (struct calls_draw *draw, const struct method *method, void *request)
{
    struct calls_world *world = draw->world;
    const struct codec_type *type = method->request;
    if (draw->wild || (services_rules (&world->shards[1].rows) < RULES_3 && !calls_chance (world, 5)))
        return;
    if (type == &put_offer_request_type) {
        shape_put_offer (world, request);
    } else if (type == &patch_offer_request_type) {
        shape_patch_offer (world, request);
    } else if (type == &reserve_create_request_type) {
        struct reserve_create_request *create = request;
        shape_items (
            world, create->items, create->items_count, true, &create->has_promotion_code, &create->promotion_code);
    } else if (type == &reserve_move_request_type) {
        struct reserve_move_request *move = request;
        shape_kept_item (world, move);
        shape_items (world, move->items, move->items_count, false, &move->has_promotion_code, &move->promotion_code);
    } else if (type == &avail_search_request_type && calls_chance (world, 30)) {
        struct avail_search_request *search = request;
        search->has_people = false;
        search->has_adults = search->has_children = true;
        draw_guests (world, &search->adults, &search->children, &search->children_count);
    } else if (type == &put_promotion_request_type) {
        shape_promotion (draw, request);
    } else if (type == &delete_promotion_request_type) {
        ((struct delete_promotion_request *) request)->code = any_promotion_code (world);
    } else if (type == &reserve_post_charge_request_type) {
        shape_charge (world, request);
    } else if (type == &reserve_void_charge_request_type) {
        ((struct reserve_void_charge_request *) request)->number = calls_chance (world, 80) ? 1 : 2;
    } else if (type == &reserve_waive_fee_request_type) {
        struct reserve_waive_fee_request *waive = request;
        waive->amount_minor = 1 + calls_below (world, 500);
        waive->has_currency = waive->has_currency && calls_chance (world, 20);
        waive->has_provider = waive->has_provider && calls_chance (world, 20);
    }
}
