/* Short names of providers, which are unique in the cluster although providers live in different shards.
 *
 * Module: node/services/catalog/short_name, pure; internal to the services.
 *
 * The system shard has the registry, which says whose each name is. A provider keeps its earlier names there, so that
 * printed addresses go on working. Its own record shows the current one. The node that a client asks makes these calls
 * in turn (node/calls/lookups.c), and stops at the first refusal:
 *
 *   set      PrepareShortName  provider's shard  checks the caller's rights, and returns the provider's fence
 *            ClaimShortName    system shard      registers the name with that fence
 *            SetShortName      provider's shard  shows the name, if the fence is still the same
 *   release  PrepareShortName  provider's shard  checks the rights, stops showing the name, and raises the fence
 *            ReleaseShortName  system shard      removes the name, if it was last claimed with a lower fence
 *
 * Before these steps, the node sends the last call without a fence. If its request id has a stored outcome, that answers the
 * client, so an id that another call has used changes nothing. Otherwise the leader refuses it without logging it.
 *
 * A crash between two steps leaves a name that is registered but not shown, like an earlier one. The fence orders a set
 * and a release that overlap: one of the two is refused. A retry with the same request id replays the steps that were
 * applied, and makes the others.
 *
 * Invariants
 *   1. The name that a provider shows is registered to it. A restore removes any other (services_restored_short_names).
 *   2. A provider has at most SHORT_NAME_PROVIDER_MAX names. Unless an operator sets them, the providers that one account
 *      created have at most SHORT_NAME_CREATOR_MAX, whoever owns them now.
 */
#ifndef MAITRED_NODE_SERVICES_SHORT_NAME_SHORT_NAME_H
#define MAITRED_NODE_SERVICES_SHORT_NAME_SHORT_NAME_H

#include "node/services/base/recount/recount.h"
#include "schemas/generated/short_name.h"

#define SHORT_NAME_LEN_MIN 3
#define SHORT_NAME_LEN_MAX 40
#define SHORT_NAME_PROVIDER_MAX SHORT_NAMES_REPLY_SHORT_NAMES_COUNT_MAX
#define SHORT_NAME_CREATOR_MAX 25

/* ---- short_name_text.c */

/* The name in small letters, in the call's arena. */
struct bytes short_name_fold (struct service_call *call, struct bytes name);

/* False after refusing a folded name that nobody may have: BAD_SHORT_NAME, SHORT_NAME_RESERVED. */
bool short_name_check (struct service_call *call, struct bytes name);

/* ---- short_name_provider.c */

/* The account that created the provider. False if an operator did, or if the provider is older than cluster version 3. */
bool short_name_creator_of (struct service_call *call, const struct id *provider, struct id *creator);

/* Refuses a set or a release that has no fence yet, without recording its request id. */
void short_name_change_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body);

service_apply short_name_prepare_apply;
service_apply short_name_set_apply;

/* ---- short_name_registry.c */

service_apply short_name_claim_apply;
service_apply short_name_release_apply;
service_apply short_name_find_read;
service_apply short_name_list_read;
service_recount short_name_recount;

/* The registry's row for a folded name; false if nobody has it. The call is on the system shard. */
bool short_name_load (struct service_call *call, struct bytes name, struct short_name_record *record);

/* Refuses the last step of a set or a release that the other one has overtaken. */
void short_name_refuse_overtaken (struct service_call *call);

#endif
