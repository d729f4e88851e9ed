/* The repetitions of one event (RFC 5545, 3.8.5): its start, RRULE and RDATE, without those that an EXDATE or another
 * event's RECURRENCE-ID names. Rules are expanded on local times, and the results are compared as instants.
 *
 * Module: router/worker; reads tzdata through calendar_zone.h. Thread safety: that of the zones.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_SERIES_H
#define MAITRED_ROUTER_WORKER_CALENDAR_SERIES_H

#include "router/worker/calendar_list.h"

#define CALENDAR_SERIES_STEPS_MAX 200000 /* for all series of one feed */

/* Adds the repetitions to the list, or notes a problem there. Subtracts its work from *steps_left. */
void calendar_series_add (struct calendar_list *list, struct calendar_zones *zones, const struct calendar_event *event,
    const struct calendar_version *version, int64_t *steps_left);

#endif
