/* catalog.ArchiveOffer and RestoreOffer. An archived offer is stored as closed. Whatever stops a closed offer from being
 * sold therefore stops it too, and programs that know nothing of archiving see a state that they understand. */
#include "node/services/catalog/catalog.h"

#include "node/services/base/rights.h"

bool catalog_archive_allows (struct service_call *call, const struct offer *offer, uint64_t state)
{
    if (!offer->has_archived || state == OFFER_STATE_CLOSED)
        return true;
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ARCHIVED",
        "the offer is archived, so it stays closed; have its owner restore it first", "state");
    return false;
}

static void set_archived (struct service_call *call, bool archived)
{
    const struct archive_offer_request *request = call->request;
    struct offer offer;
    if (!catalog_offer_open (call, &request->offer, request->has_version ? request->version : 0, &offer))
        return;
    if (!rights_may (call, &offer.provider, RIGHT_MANAGE)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators may archive and restore offers; ask one of them", NULL);
        return;
    }
    if (offer.has_archived != archived) {
        uint64_t state = archived ? OFFER_STATE_CLOSED : offer.archived.state;
        offer.has_archived = archived;
        offer.archived = (struct offer_archive){.at_ms = call->time_ms, .state = offer.state};
        offer.state = state;
        catalog_offer_touch (call, &offer);
        catalog_offer_store (call, &offer);
    }
    catalog_answer_warning (call, &offer.offer, offer.version,
        archived && call->rules >= RULES_6 ? catalog_sales_of_archived (call, &offer) : NULL);
}

void catalog_archive_offer_apply (struct service_call *call)
{
    set_archived (call, true);
}

void catalog_restore_offer_apply (struct service_call *call)
{
    set_archived (call, false);
}
