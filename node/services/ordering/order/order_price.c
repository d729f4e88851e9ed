/* What an order costs: its lines, delivery fee and tip, less its discount and its refunded portions. */
#include "node/services/ordering/order/order.h"

#include "node/services/base/amount.h"
#include "node/services/pricing/promotion.h"
#include "schemas/formats/money.h"

static uint64_t discount_of (const struct order *order, uint64_t lines_minor)
{
    const struct discount *discount = &order->promotion.discount;
    if (!order->has_promotion || lines_minor > MINOR_UNITS_MAX) /* such an order must stay too large to be placed */
        return 0;
    return discount->has_percent ? (lines_minor * discount->percent + 50) / 100
                                 : amount_min (discount->amount_minor, lines_minor);
}

void order_price (struct order *order)
{
    uint64_t lines_minor = folio_order_lines_minor (order), priced = 0, shared = 0;
    order->has_discount_minor = order->has_promotion;
    order->discount_minor = discount_of (order, lines_minor);
    order->refunded_minor = 0;
    for (struct order_line *line = order->lines; line < order->lines + order->lines_count; line++) {
        priced += line->unit_price_minor * line->quantity;
        line->discount_minor = amount_share (order->discount_minor, priced, lines_minor) - shared;
        line->has_discount_minor = line->discount_minor > 0;
        shared += line->discount_minor;
        order->refunded_minor += line->unit_price_minor * line->refunded - folio_order_refunded_discount (line);
    }
    order->has_refunded_minor = order->refunded_minor > 0;
    order->total_minor =
        lines_minor + order->delivery_minor + order->tip_minor - order->discount_minor - order->refunded_minor;
}

bool order_price_with_code (struct service_call *call, struct order *order, struct bytes code, uint64_t day)
{
    struct promotion_use use;
    if (!promotion_open (call, &order->provider, code, &use))
        return false;
    const struct discount *discount = &use.discount;
    if (!discount->for_orders || day < discount->first_day || (discount->has_last_day && day > discount->last_day) ||
        (discount->has_currency && !bytes_equal (discount->currency, order->currency))) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "PROMOTION_NOT_APPLICABLE",
            "this promotion code is for bookings, other days or another currency; order without it", "promotion_code");
        return false;
    }
    order->has_promotion = true;
    order->promotion = use;
    order_price (order);
    return true;
}

bool order_price_check_minimum (struct service_call *call, const struct order *order, const struct order *before)
{
    char code[4] = "", minimum[MONEY_TEXT_SIZE], missing[MONEY_TEXT_SIZE];
    uint64_t lines_minor = folio_order_lines_minor (order);
    if (lines_minor >= order->minimum_minor || (before != NULL && lines_minor >= folio_order_lines_minor (before)) ||
        rights_may (call, &order->provider, RIGHT_ORDERS))
        return true;
    memcpy (code, order->currency.data, sizeof code - 1);
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "BELOW_MINIMUM",
        service_text (call, "the minimum order for this postcode is ", money_show (order->minimum_minor, code, minimum),
            "; add dishes for ", money_show (order->minimum_minor - lines_minor, code, missing), NULL, NULL),
        "lines");
    return false;
}
