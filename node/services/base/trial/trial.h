/* Runs the handler of a write inside a read, to find out what the write would do. Quotes work this way, so they contain
 * no business rule of their own.
 *
 * Module: node/services/base/trial, pure; internal to the services. Ownership: a trial lives in the arena of its read.
 *
 * Invariants
 *   1. The handler writes to the read's state, so only a read for which services_read_writes is true may begin a trial.
 *   2. The handler sees the caller, the time and the cluster version that it would see in the log.
 */
#ifndef MAITRED_NODE_SERVICES_TRIAL_TRIAL_H
#define MAITRED_NODE_SERVICES_TRIAL_TRIAL_H

#include "node/services/base/service_call.h"

/* Returns the call to pass to the handler of `method`. It has a reply of its own. */
struct service_call *trial_begin (struct service_call *read, uint32_t method, const void *request);

/* Makes a copy of a read, whose state discards writes, look like a command. */
void trial_allow_writes (struct service_call *trial);

/* True when the handler accepted the trial. Otherwise the read has been answered with the same refusal. */
bool trial_passed (struct service_call *read, const struct service_call *trial);

#endif
