/* The numbers under which clients know events. A recovered shard stores new events under the numbers of those that it
 * has lost. So a published number has the recovery after which its event happened in its high bits.
 *
 * Module: node/services/base/feed, pure; internal to the services.
 *
 * Invariant: TABLE_EVENTS_SURVIVED has, for each recovery of this shard, the last event that survived it.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_FEED_EVENTS_NUMBER_H
#define MAITRED_NODE_SERVICES_BASE_FEED_EVENTS_NUMBER_H

#include "node/services/base/service_call.h"

uint64_t events_number_published (struct service_call *call, uint64_t seq);

/* Whether a reader whose next event has this published number has read one that was lost. */
bool events_number_is_lost (struct service_call *call, uint64_t next);

void events_number_note_recovery (struct service_call *call, uint8_t recovery);

#endif
