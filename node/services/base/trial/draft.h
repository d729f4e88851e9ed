/* A call whose writes are kept in memory until they are committed, or forgotten. With it, a command can be made of several
 * others and still be all or nothing, and a read can look at their result.
 *
 * Module: node/services/base/trial, pure; internal to the services. Ownership: a draft lives in the arena of its call.
 *
 * Invariants
 *   1. The state below a draft does not change while the draft is used.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_TRIAL_DRAFT_H
#define MAITRED_NODE_SERVICES_BASE_TRIAL_DRAFT_H

#include "node/services/base/service_call.h"

struct service_call *draft_begin (struct service_call *call);

/* Whether it may have no room for another command. */
bool draft_is_full (const struct service_call *draft);

/* False after refusing a full draft (TOO_MANY). */
bool draft_has_room (struct service_call *draft);

/* Gives `call` the draft's answer, if it has one. Unless that is a refusal or `call` is a read, it writes the rows too. */
void draft_end (struct service_call *call, const struct service_call *draft);

/* Runs the handler of another method within any writing call, and returns its reply. The call stays unanswered. */
struct services_reply draft_run (struct service_call *call, uint32_t method, service_apply *apply, const void *request);

/* Answers the call with a refusal that draft_run returned. */
void draft_refuse (struct service_call *call, const struct services_reply *refused);

#endif
