/* How people without the role staff open a business: the operator's policy, applications, and the opening itself.
 *
 * Module: node/services/accounts/signup, pure; internal to the services.
 *
 * The policy and the applications are in the system shard, and a new provider is in another one. The node that a client
 * asks therefore makes two calls (node/calls/lookups.c), and stops if the first is refused:
 *
 *   ClaimOpening   system shard       checks the policy, the approval and the account's limit, and notes the provider's id
 *   OpenProvider   provider's shard   creates the provider, with the caller as its owner
 *
 * Claiming the same id again changes nothing, so a retry uses up no more of the limit. Staff and operators need no claim.
 * A claim stays if the second call is refused. An operator's DecideApplication with `delete` removes the account's claims.
 *
 * Invariants
 *   1. Until an operator chooses a policy, applications are taken, and an account without one is refused as if signup were closed.
 *   2. An account has at most one application, and opens at most SIGNUP_PROVIDERS_MAX providers.
 *   3. The settings count the rows of TABLE_SIGNUP_ACCOUNT and the pending applications. No such row is empty.
 *   4. TABLE_APPLICATION_DUE has the applications that are not approved. They expire; an approval lasts.
 */
#ifndef MAITRED_NODE_SERVICES_SIGNUP_SIGNUP_H
#define MAITRED_NODE_SERVICES_SIGNUP_SIGNUP_H

#include "node/services/base/recount/recount.h"
#include "schemas/generated/signup.h"

#define SIGNUP_PROVIDERS_MAX SIGNUP_ACCOUNT_PROVIDERS_COUNT_MAX
#define SIGNUP_PENDING_MAX 1000
#define SIGNUP_ACCOUNTS_MAX 100000
#define SIGNUP_APPLICATION_TTL_MS (90 * UINT64_C (86400000)) /* since it was made or declined */

service_apply signup_get_read;
service_apply signup_set_apply;
service_apply signup_apply_apply;
service_apply signup_decide_apply;
service_apply signup_list_read;
service_apply signup_claim_apply;
service_apply signup_open_apply;
service_recount signup_recount;

/* False if the account has none. */
bool signup_load_application (struct service_call *call, const struct id *user, struct application *application);

/* When the next application expires, from `from_ms` on; UINT64_MAX if none will. */
uint64_t signup_next_deadline (struct state *state, uint64_t from_ms);

/* Deletes some of the applications that expire between the two times. */
void signup_expire (struct service_call *call, uint64_t from_ms, uint64_t cut_ms);

#endif
