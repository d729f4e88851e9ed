#include "node/services/base/feed/events_add.h"

#include "node/services/base/meta.h"

void events_add (struct service_call *call, struct feed_event *event)
{
    maitre_assert (event->version >= 1);
    maitre_assert (
        event->providers_count >= 1 || event->kind == FEED_KIND_CONVERSATION || event->kind == FEED_KIND_PAYMENT);
    struct service_meta *meta = call->meta;
    event->seq = ++meta->events_last;
    event->at_ms = call->time_ms;
    event->has_actor = !id_is_zero (&event->actor);
    event->has_request = event->has_actor && !id_is_zero (&call->request_id);
    event->request = call->request_id;
    struct key key = event_key (event->seq);
    service_store (call, &key, &feed_event_type, event);
}

void events_note (struct service_call *call, struct feed_event *event, const struct id *provider)
{
    struct id concerned = *provider;
    event->version = call->meta->events_last + 1;
    event->providers = &concerned;
    event->providers_count = 1;
    events_add (call, event);
}
