/* What the feed of one shard and the cluster feed share. Thread safety: no state. */
#ifndef MAITRE_API_EVENTS_H
#define MAITRE_API_EVENTS_H

#include <maitre_feed.h>

#include "schemas/generated/events.h"

/* The bits of all values of maitre_event_kind. */
#define CLIENT_EVENT_KINDS ((2u << MAITRE_STOCK_SOLD) - 2)
#define CLIENT_BAD_KINDS "kinds is a bit mask: write 1 << MAITRE_RESERVATION_CHANGED, with the kinds of maitre_feed.h"

/* Sets the kinds of the request from a bit mask. The request then points into `kinds`. */
void client_event_kinds_in (
    uint32_t mask, uint64_t kinds[EVENTS_READ_REQUEST_KINDS_COUNT_MAX], struct events_read_request *request);

void client_event_out (const struct feed_event *in, struct maitre_event *out);

#endif
