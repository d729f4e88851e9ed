/* Whether an order is collected, delivered or brought to a table. */
#include "node/services/ordering/order/order.h"

#include "node/services/ordering/address/address.h"

uint64_t order_handovers (const struct provider *provider)
{
    return provider->has_menu && provider->menu.has_handovers ? provider->menu.handovers : HANDOVER_SET_MAX;
}

static bool refuse (struct service_call *call, const char *field, const char *message)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_HANDOVER", message, field);
    return false;
}

static bool has_address (const struct order_place_request *request)
{
    return request->has_address && request->address.len > 0;
}

uint64_t order_handover_of (const struct order_place_request *request)
{
    return request->has_handover                            ? request->handover
           : has_address (request) || request->has_postcode ? HANDOVER_DELIVERY
           : request->has_table                             ? HANDOVER_TABLE
                                                            : HANDOVER_COLLECTION;
}

static bool check_fields (struct service_call *call, const struct order_place_request *request, uint64_t handover)
{
    if (handover != HANDOVER_DELIVERY && (has_address (request) || request->has_postcode))
        return refuse (call, "handover", "only a delivery has an address or a postcode; leave them out");
    if (handover != HANDOVER_TABLE && request->has_table)
        return refuse (call, "table", "only an order for a table names one; leave the table out");
    if (handover == HANDOVER_TABLE && !request->has_table)
        return refuse (call, "table", "an order for a table must say which; add the table");
    if (request->has_handover && handover == HANDOVER_DELIVERY && !has_address (request))
        return refuse (call, "address", "a delivery needs an address; add it");
    return true;
}

/* An address without a postcode has always meant a delivery by private arrangement. It still does, until the request names
 * its handover or the provider lists those that it offers, or has delivery zones. */
static bool skips_areas (const struct provider *provider, const struct order_place_request *request)
{
    bool strict = request->has_handover || (provider->has_menu && provider->menu.has_handovers) ||
                  provider->menu.delivery_zones_count > 0;
    return strict && !request->has_postcode && delivery_has_areas (provider);
}

bool order_set_handover (struct service_call *call, const struct provider *provider,
    const struct order_place_request *request, struct order *order)
{
    uint64_t handover = order_handover_of (request);
    if (!check_fields (call, request, handover))
        return false;
    if ((order_handovers (provider) & handover) == 0 && !rights_may (call, &provider->provider, RIGHT_ORDERS)) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_OFFERED",
            service_text (call, "the provider takes no ", codec_enum_name (&handover_enum, handover),
                " orders; choose another handover", NULL, NULL, NULL),
            "handover");
        return false;
    }
    if (handover == HANDOVER_DELIVERY && skips_areas (provider, request) &&
        !rights_may (call, &provider->provider, RIGHT_ORDERS))
        return refuse (call, "postcode", "a delivery needs a postcode, which decides its fee; add it");
    /* Couriers may still claim an order that says nothing, as programs written for earlier releases expect. */
    order->has_handover = request->has_handover || handover != HANDOVER_COLLECTION;
    order->handover = handover;
    order->has_table = request->has_table;
    order->table = request->table;
    return true;
}
