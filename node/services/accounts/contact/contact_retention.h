/* Makes reservations and orders anonymous once their provider's retention period (provider.contact_days) has passed.
 *
 * Module: node/services/accounts/contact, pure; internal to the services.
 *
 * TABLE_CONTACT_DUE is a queue of times at which to look at a record. Storing a record adds a row, and no row is removed
 * before its time: whether the record is due is decided when the row is taken. A new period queues a scan of all that the
 * provider has, which covers older records. Expire entries work through the queue, a bounded number of records each.
 *
 * Invariants
 *   1. TABLE_CONTACT_DAYS has the period of exactly those providers that have one.
 *   2. A record with personal data that has ended, and whose provider has a period, has a row in the queue no later than
 *      it is due, or a scan has yet to reach it.
 *   3. Like erasure, this changes neither the version of a record nor the feed.
 */
#ifndef MAITRED_NODE_SERVICES_CONTACT_CONTACT_RETENTION_H
#define MAITRED_NODE_SERVICES_CONTACT_CONTACT_RETENTION_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"

#define CONTACT_RETENTION_ROWS_MAX 100 /* rows of the queue, or records of a scan, in one entry */
#define CONTACT_RETENTION_OPEN UINT64_MAX

/* Sets the period of a provider that is about to be stored, from the complete request. `present` is the stored provider, or NULL. */
void contact_retention_put (struct service_call *call, const struct put_provider_request *request,
    const struct provider *present, struct provider *provider);

/* For whoever stores a record. */
void contact_retention_queue_reservation (struct service_call *call, const struct reservation *reservation);
void contact_retention_queue_order (struct service_call *call, const struct order *order);

/* When the last of the reservation's items in this shard ends. CONTACT_RETENTION_OPEN: one has no date and is still unused. */
uint64_t contact_retention_items_end (struct service_call *call, const struct reservation *reservation);

/* When the record ends, or CONTACT_RETENTION_OPEN. */
uint64_t contact_retention_reservation_end (
    struct service_call *call, const struct reservation *reservation, const struct id *provider /* NULL: for all */);
uint64_t contact_retention_order_end (const struct order *order);

/* The time of the first row of the queue from `from_ms` on; UINT64_MAX if there is none. */
uint64_t contact_retention_deadline (struct state *state, uint64_t from_ms);

/* The queue's part of an expire entry. */
void contact_retention_expire (struct service_call *call, uint64_t from_ms, uint64_t cut_ms);

service_recount contact_retention_recount;

#endif
