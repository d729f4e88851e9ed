/* A takeaway with delivery zones, tips, a promotion code and refunds of dishes, and its part of invariant 10. */
#include "node/services/rules.h"
#include "schemas/runtime/merge.h"
#include "test/calls/calls.h"

#define QUARTER_MS 900000
#define CODE BYTES_LITERAL ("LUNCH")

static void put (struct calls_world *world, const struct calls_person *caller, uint32_t number, void *request)
{
    struct calls_call call = {.method = method_by_number (number), .caller = caller, .request = request};
    calls_send (world, &call);
    if (call.reply.status != STATUS_OK)
        calls_fail ("a call that sets the takeaway up is refused", NULL);
}

void calls_add_takeaway (struct calls_world *world, const struct calls_person *caller)
{
    struct id provider = world->latest[TABLE_PROVIDER]->id;
    memset (world->takeaway_dishes, 0, sizeof world->takeaway_dishes);
    if (services_rules (&calls_shard_of (world, &provider)->rows) < RULES_4)
        return;
    struct bytes far[] = {BYTES_LITERAL ("10")}, near[] = {BYTES_LITERAL ("101"), BYTES_LITERAL ("2")};
    struct delivery_zone zones[] = {
        {.prefixes = far, .prefixes_count = 1, .fee_minor = 399, .has_minimum_minor = true, .minimum_minor = 2000},
        {.prefixes = near, .prefixes_count = 2, .fee_minor = 149}};
    put (world, caller, METHOD_NUMBER_CATALOG_PATCH_PROVIDER,
        &(struct patch_provider_request){.provider = provider,
            .has_menu = true,
            .menu = {.has_delivery_zones = true,
                .delivery_zones = zones,
                .delivery_zones_count = 2,
                .has_orders_per_quarter = true,
                .orders_per_quarter = 1 + calls_below (world, 8)}});
    bool fixed = calls_chance (world, 50);
    put (world, caller, METHOD_NUMBER_CATALOG_PUT_PROMOTION,
        &(struct put_promotion_request){.provider = provider,
            .code = CODE,
            .has_max_uses = true,
            .max_uses = 4,
            .discount = {.has_percent = !fixed,
                .percent = 1 + calls_below (world, 100),
                .has_amount_minor = fixed,
                .amount_minor = 1 + calls_below (world, 1500),
                .has_currency = fixed,
                .currency = BYTES_LITERAL ("GBP"),
                .has_for_orders = true,
                .for_orders = true}});
    for (size_t i = 0; i < CALLS_COUNT (world->takeaway_dishes); i++) {
        world->takeaway_dishes[i] = calls_new_id (world, id_hash (&provider));
        put (world, caller, METHOD_NUMBER_CATALOG_PUT_OFFER,
            &(struct put_offer_request){.offer = world->takeaway_dishes[i],
                .provider = provider,
                .kind = OFFER_KIND_DISH,
                .name = bytes_text ((const char *[]){"Wine", "Soup", "Pie"}[i]),
                .price_minor = calls_below (world, 1500),
                .currency = BYTES_LITERAL ("GBP"),
                .has_bucket_kind = true,
                .bucket_kind = BUCKET_KIND_POOL,
                .capacity = UNIT_COUNT_MAX,
                .has_tax_rate = true,
                .tax_rate = i == 0 ? 1900 : 700,
                .has_dish = i > 0,
                .dish = {.has_eat_in_tax_rate = true, .eat_in_tax_rate = 1900}});
    }
}

/* ---- requests */

static void aim_order (struct calls_world *world, struct order_place_request *place, struct calls_subject *subject)
{
    static const char *const postcodes[] = {"10115", "10999", "20095", "30159"};
    const struct offer *dish = calls_load (world, TABLE_OFFER, &world->takeaway_dishes[0]);
    if (dish == NULL)
        return;
    subject->provider = place->provider = dish->provider;
    place->order = calls_new_id (world, id_hash (&place->provider));
    for (size_t i = 0; i < place->lines_count; i++) {
        place->lines[i] = (struct order_line){.quantity = 1 + calls_below (world, 3)};
        place->lines[i].offer = world->takeaway_dishes[calls_below (world, CALLS_COUNT (world->takeaway_dishes))];
    }
    place->has_postcode = place->has_address;
    place->postcode = bytes_text (postcodes[calls_below (world, CALLS_COUNT (postcodes))]);
    place->has_tip_minor = calls_chance (world, 50);
    place->tip_minor = calls_below (world, 500);
    place->has_promotion_code = calls_chance (world, 50);
    place->promotion_code = CODE;
}

static void aim_refund (struct calls_world *world, struct pay_refund_request *refund, struct calls_subject *subject)
{
    refund->has_quantity = refund->has_quantity && refund->has_line;
    for (size_t i = calls_chance (world, 50) ? world->known_count : 0; i-- > 0;) {
        const struct calls_known *known = &world->known[i];
        const struct payment *paid =
            known->table == TABLE_PAYMENT ? calls_load (world, TABLE_PAYMENT, &known->id) : NULL;
        if (paid == NULL || paid->kind != BILL_KIND_ORDER || paid->captured_minor == paid->refunded_minor ||
            paid->has_step)
            continue;
        *refund =
            (struct pay_refund_request){.payment = paid->payment, .has_line = true, .line = 1 + calls_below (world, 2)};
        subject->provider = paid->provider;
        return;
    }
}

void calls_aim_at_orders (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject)
{
    if (call->method->number == METHOD_NUMBER_ORDER_PLACE && calls_chance (world, 30))
        aim_order (world, call->request, subject);
    if (call->method->number == METHOD_NUMBER_PAY_REFUND)
        aim_refund (world, call->request, subject);
}

/* ---- what an entry changed */

static uint64_t lines_minor (const struct order *order)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < order->lines_count; i++)
        sum += order->lines[i].unit_price_minor * order->lines[i].quantity;
    return sum;
}

/* For the postcodes of aim_order. */
static void check_zone (const struct menu_settings *menu, const struct order *order)
{
    for (size_t len = order->postcode.len == 5 ? 5 : 0; len > 0; len--) {
        for (size_t i = 0; i < menu->delivery_zones_count; i++) {
            const struct delivery_zone *zone = &menu->delivery_zones[i];
            for (size_t k = 0; k < zone->prefixes_count; k++) {
                if (!bytes_equal (zone->prefixes[k], bytes_of (order->postcode.data, len)))
                    continue;
                if (order->delivery_minor != zone->fee_minor || order->minimum_minor != zone->minimum_minor)
                    calls_fail ("an order has not the fee and the minimum of its longest prefix", &order->order);
                return;
            }
        }
    }
}

static uint64_t quarter_of (const struct order *order)
{
    return (order->has_promised_ms ? order->promised_ms : order->created_ms) / QUARTER_MS;
}

static uint64_t others_in_quarter (struct calls_world *world, const struct order *order)
{
    uint64_t count = 0;
    for (const struct calls_known *known = world->known; known < world->known + world->known_count; known++) {
        const struct order *other = known->table == TABLE_ORDER ? calls_load (world, TABLE_ORDER, &known->id) : NULL;
        count += other != NULL && other->has_number && !id_equal (&other->order, &order->order) &&
                 id_equal (&other->provider, &order->provider) && quarter_of (other) == quarter_of (order) &&
                 calls_name_in (
                     codec_enum_name (&order_state_enum, other->state), "placed accepted preparing ready in_transit");
    }
    return count;
}

static void check_new (struct calls_world *world, const struct order *order)
{
    const struct provider *provider = calls_load (world, TABLE_PROVIDER, &order->provider);
    check_zone (&provider->menu, order);
    for (const struct order_line *line = order->lines; line < order->lines + order->lines_count; line++) {
        const struct offer *offer = calls_load (world, TABLE_OFFER, &line->offer);
        bool differs = order->handover == HANDOVER_TABLE && offer->dish.has_eat_in_tax_rate;
        if (line->has_tax_rate && line->tax_rate != (differs ? offer->dish.eat_in_tax_rate : offer->tax_rate))
            calls_fail ("a dish has not the VAT rate of its handover", &order->order);
    }
    if (!calls_is_only_customer (world, world->cause->caller))
        return;
    if (lines_minor (order) < order->minimum_minor)
        calls_fail ("a customer has ordered less than the minimum", &order->order);
    if (provider->menu.has_orders_per_quarter && others_in_quarter (world, order) >= provider->menu.orders_per_quarter)
        calls_fail ("a customer has ordered for a quarter hour that was full", &order->order);
}

static void check_discount (const struct order *order)
{
    const struct discount *discount = &order->promotion.discount;
    uint64_t price = lines_minor (order), off = (price * discount->percent + 50) / 100 + discount->amount_minor;
    if (order->discount_minor != (off < price ? off : price) || order->has_promotion != discount->for_orders)
        calls_fail ("an order has not the discount of its code", &order->order);
}

/* The total falls by the portions' price after the discount, to within one minor unit. */
static void check_refund (struct calls_world *world, const struct order *before, const struct order *order)
{
    if (before == NULL || world->cause == NULL ||
        !calls_name_in (world->cause->method->name, "pay.Refund order.Strike"))
        calls_fail ("the refunded dishes of an order have changed without a refund", &order->order);
    struct order_strike_request asked = {0};
    (void) merge_fields (&order_strike_request_type, &asked, world->cause->method->request, world->cause->request);
    const struct order_line *line = &order->lines[asked.line - 1];
    uint64_t price = line->unit_price_minor * line->quantity - line->discount_minor;
    uint64_t least = price * (asked.has_quantity ? asked.quantity : 1) / line->quantity;
    if (line->refunded > line->quantity || before->total_minor - order->total_minor - least > 1)
        calls_fail ("a refund is not the price of its dish", &order->order);
}

void calls_check_orders (struct calls_shard *shard, const struct calls_change *change)
{
    if (change->key.data[0] != TABLE_ORDER || change->after.data == NULL)
        return;
    const struct order *before = calls_decode (shard->world, &order_type, change->before),
                       *order = calls_decode (shard->world, &order_type, change->after);
    check_discount (order);
    const struct calls_call *cause = shard->world->cause;
    bool may_tip =
        cause != NULL && calls_name_in (cause->method->name, "pay.Create pay.Reverse pay.Cancel catalog.UndoChanges");
    if (before == NULL)
        check_new (shard->world, order);
    else if ((before->tip_minor != order->tip_minor && !may_tip) || before->delivery_minor != order->delivery_minor)
        calls_fail ("an order's tip or delivery fee has changed", &order->order);
    if (order->refunded_minor != (before != NULL ? before->refunded_minor : 0))
        check_refund (shard->world, before, order);
}
