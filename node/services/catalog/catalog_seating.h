/* What a change of a provider or an offer means for the rules of its tables (seating/seating.h).
 *
 * Module: node/services/catalog, pure; internal to the services. Ownership: a plan lives in the arena of its call.
 */
#ifndef MAITRED_NODE_SERVICES_CATALOG_CATALOG_SEATING_H
#define MAITRED_NODE_SERVICES_CATALOG_CATALOG_SEATING_H

#include "node/services/catalog/catalog.h"
#include "node/services/booking/lookup/reserve_lookup.h"

#define CATALOG_SEATING_RESERVATIONS_MAX 20000 /* current and future reservations that one change counts again */

/* What is left to do once the change is stored. It begins zeroed. */
struct catalog_seating {
    struct id provider;
    struct reserve_ids coming; /* whose arrivals are counted again */
    bool wakes;                /* the waiting lists try again */
};

/* Check a change. `present` is the stored record, or NULL. False after refusing. */
bool catalog_seating_plan_provider (struct service_call *call, const struct put_provider_request *request,
    const struct provider *present, struct catalog_seating *plan);
bool catalog_seating_plan_offer (
    struct service_call *call, const struct offer *offer, const struct offer *present, struct catalog_seating *plan);

void catalog_seating_commit (struct service_call *call, const struct catalog_seating *plan);

#endif
