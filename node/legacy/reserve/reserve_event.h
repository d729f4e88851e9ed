/* What a reservation's event says about the change itself, so that its readers need no memory of earlier versions.
 *
 * Module: node/services/reserve, pure; internal to the services. From RULES_3 on.
 */
#ifndef MAITRED_LEGACY_RESERVE_RESERVE_EVENT_H
#define MAITRED_LEGACY_RESERVE_RESERVE_EVENT_H

#include "node/legacy/schemas/events.h"
#include "node/legacy/schemas/reserve.h"

/* Sets the event's previous_stage and same_items. */
void reserve_event_compare (
    const struct reservation *before, const struct reservation *after, struct feed_event *event);

#endif
