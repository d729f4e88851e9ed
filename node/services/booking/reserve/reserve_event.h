/* What a reservation's event says about the change itself, so that its readers need no memory of earlier versions.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_EVENT_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_EVENT_H

#include "schemas/generated/events.h"
#include "schemas/generated/reserve.h"

/* Sets the event's previous_stage and same_items. */
void reserve_event_compare (
    const struct reservation *before, const struct reservation *after, struct feed_event *event);

#endif
