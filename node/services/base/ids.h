/* An id names one thing of one kind.
 *
 * Pure; internal to the services. Thread safety: as service_call.h says.
 *
 * Callers choose most ids, and bills, accounts and events are found by an id alone. Everything with the same id is on the same
 * shard, so each shard checks this by itself, with one look-up per kind and no index.
 *
 * Invariants
 *   1. Whatever creates one of the kinds below calls ids_claim first. A second thing of the same kind is for the caller to refuse.
 *   2. Cluster versions 1 and 2 did not check, so stored data may have shared ids. services_check_ids reports them, and money
 *      does not follow a booking that has one (billing/billing.h).
 */
#ifndef MAITRED_NODE_SERVICES_BASE_IDS_H
#define MAITRED_NODE_SERVICES_BASE_IDS_H

#include "node/services/base/service_call.h"
#include "schemas/runtime/conversation_id.h"

enum id_kind {
    ID_KIND_USER,
    ID_KIND_PROVIDER,
    ID_KIND_OFFER,
    ID_KIND_RESERVATION, /* also a part of one, from the moment it is prepared */
    ID_KIND_ORDER,
    ID_KIND_PAYMENT,
    ID_KIND_CONVERSATION,
    ID_KIND_HOOK,
    ID_KIND_CALENDAR,
    ID_KINDS,
};

/* False when something of another kind has the id. */
bool ids_is_free (struct service_call *call, const struct id *id, enum id_kind kind);

/* The same, but refuses (EXISTS) before it returns false. It writes nothing. */
bool ids_claim (struct service_call *call, const struct id *id, enum id_kind kind);

/* False after refusing (BAD_ID): the customer of a new booking has that booking's id, or the id of something in this
 * shard that is no person. node/calls/lookups.c looks for providers in other shards. */
bool ids_check_customer (struct service_call *call, const struct id *customer, const struct id *booking);

/* The kinds of all things that have the id, as a set of 1 << kind. */
unsigned ids_kinds (struct service_call *call, const struct id *id);

/* True when things of several kinds have the id. */
bool ids_is_shared (struct service_call *call, const struct id *id);

/* The kind's name, which is also that of the field for its id in a request. */
const char *ids_kind_name (enum id_kind kind);

/* The table that has one row, keyed by the id alone, for each thing of the kind. */
enum table ids_kind_table (enum id_kind kind);

#endif
