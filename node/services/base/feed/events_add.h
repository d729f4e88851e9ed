/* Adding to the shard's event feed. messaging/events/events.h has its invariants, and reads it.
 *
 * Module: node/services/base/feed, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_FEED_EVENTS_ADD_H
#define MAITRED_NODE_SERVICES_FEED_EVENTS_ADD_H

#include "node/services/base/service_call.h"
#include "schemas/generated/events.h"

/* Adds the event of an entity that is about to be stored. The caller sets the kind, entity, version, state, providers,
 * customer and actor, which is zero for an expiry. */
void events_add (struct service_call *call, struct feed_event *event);

/* The same for something of a provider that has no version of its own. */
void events_note (struct service_call *call, struct feed_event *event, const struct id *provider);

static inline struct key event_key (uint64_t seq)
{
    struct key key = key_table (TABLE_EVENT);
    key_u64 (&key, seq);
    return key;
}

#endif
