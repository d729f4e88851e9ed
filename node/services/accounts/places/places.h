/* Where somebody has bookings, orders, deliveries or providers: so a list of his asks those shards, and not all.
 *
 * Room: node/services/accounts/places, pure; internal to the services. Ownership: everything is borrowed or in the call's arena.
 *
 * A principal's shard (that of his id) has a row for each other shard that has something of his. Those shards' leaders tell it
 * (node/shard/shard_places.c): whom an event of their feed concerns, and after an upgrade or a restore everybody of whom they have
 * something. A row says no more than "ask there", so it is never old, and telling twice is telling once.
 *
 * Invariants
 *   1. Rows are added, never removed.
 *   2. TABLE_TOLD names an event of this cluster's feed: whom it and all before it concern has the row on his shard.
 */
#ifndef MAITRED_NODE_SERVICES_PLACES_PLACES_H
#define MAITRED_NODE_SERVICES_PLACES_PLACES_H

#include "node/services/base/recount/recount.h"

service_apply places_tell_apply;
service_prepare places_tell_prepare;
service_apply places_read;

/* Applies an entry that says how far everybody was told. */
void places_told (struct service_call *call, uint64_t seq);

service_recount places_recount;

#endif
