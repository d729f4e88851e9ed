/* Work for maitre-worker that no event announces. Both calls search the indexes of lookup/reserve_lookup.h, a bounded
 * page at a time, and answer with made-up events, from which the worker makes tasks as from real ones.
 *
 * Module: node/services/messaging/sweep, pure; internal to the services.
 *
 * work.Reminders finds the reminders that have become due since the mark's reminded_ms.
 *   1. A booking has one reminder for each provider: reminder_hours before its first item there begins. A night begins
 *      at noon in the provider's time zone.
 *   2. There is none if the booking was made or changed after that time, or once the visit has begun.
 *
 * work.Missed finds the bookings whose last change was dropped from the feed before a worker had read it.
 *   3. It returns one event for each provider of a booking that is not past. Exactly one of them names the customer.
 *   4. Its previous_stage is the stage at the time when the worker stopped reading.
 */
#ifndef MAITRED_NODE_SERVICES_SWEEP_SWEEP_H
#define MAITRED_NODE_SERVICES_SWEEP_SWEEP_H

#include "node/services/base/service_call.h"

#define SWEEP_STEPS_MAX 1000 /* index rows that one page looks at */
#define SWEEP_REMINDER_HOURS_DEFAULT 24

service_apply sweep_reminders_read, sweep_missed_read;

#endif
