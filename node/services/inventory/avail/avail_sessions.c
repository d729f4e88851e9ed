/* avail.Sessions: the dates of a class, and whether each takes place. */
#include "node/services/inventory/avail/avail.h"

#include "node/services/base/amount.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/units/resource.h"

void avail_sessions_read (struct service_call *call)
{
    const struct avail_sessions_request *request = call->request;
    struct offer offer;
    if (!catalog_offer_load (call, &request->offer, &offer)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", "offer");
        return;
    }
    const struct offer_head head = offer_head_of (call, &offer.offer);
    const struct time_zone *zone = days_zone (call, &offer.provider);
    const struct resources *resources = offer.use.sessions_count > 0 ? resources_open (call, &head, NULL) : NULL;
    const uint64_t days = amount_min (amount_max (request->days, 1), DAY_NUMBER_MAX + 1 - request->day);
    struct avail_sessions_reply reply = {
        .sessions = service_alloc (call, days * offer.use.sessions_count * sizeof *reply.sessions)};
    for (uint64_t day = request->day; day < request->day + days; day++)
        for (size_t i = 0; i < offer.use.sessions_count; i++) {
            const struct range buckets = resource_session (call, &offer, zone, i, day);
            if (buckets.begin == buckets.end)
                continue;
            const struct range seconds = schedule_seconds (&head, zone, buckets);
            bool displaced =
                resources != NULL && resources_first_taken (resources, RESOURCE_WHOLE, buckets) < buckets.end;
            reply.sessions[reply.sessions_count++] = (struct dated_session){.starts_ms = seconds.begin * 1000,
                .ends_ms = seconds.end * 1000,
                .has_displaced = displaced,
                .displaced = displaced};
        }
    if (!call->damaged)
        service_reply_ok (call, &avail_sessions_reply_type, &reply);
}
