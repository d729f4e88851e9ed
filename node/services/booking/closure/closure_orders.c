/* A closure of the whole business is also noted in its provider, where the kitchen finds it. */
#include "node/services/booking/closure/closure_move.h"

#include "node/services/catalog/catalog.h"

bool closure_stops_orders (const struct closure_request *request)
{
    return request->all_offers && !request->has_offers;
}

bool closure_change_orders (struct service_call *call, const struct closure_request *request, bool writes)
{
    struct provider provider;
    if (!closure_stops_orders (request) || !catalog_provider_load (call, &request->provider, &provider))
        return true;
    struct order_closure *list = service_alloc (call, (2 * provider.order_closures_count + 1) * sizeof *list);
    size_t count = 0;
    for (size_t i = 0; i < 2 * provider.order_closures_count; i++) {
        struct order_closure piece = provider.order_closures[i / 2];
        if (i % 2 == 0)
            piece.ends_ms = amount_min (piece.ends_ms, request->starts_ms);
        else
            piece.starts_ms = amount_max (piece.starts_ms, request->ends_ms);
        if (piece.ends_ms > amount_max (piece.starts_ms, call->time_ms))
            list[count++] = piece;
    }
    if (!request->reopen)
        list[count++] = (struct order_closure){request->starts_ms, request->ends_ms};
    if (count > PROVIDER_ORDER_CLOSURES_COUNT_MAX) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "a business has at most 32 coming closures; open one again first", "all_offers");
        return false;
    }
    provider.has_order_closures = count > 0;
    provider.order_closures = list;
    provider.order_closures_count = count;
    if (writes)
        catalog_provider_store_next (call, &provider);
    return true;
}
