/* Members of a provider: their rows, and the calls that change them. What each may do stands in base/rights.h.
 *
 * Room: node/services/accounts/members, pure; internal to the services.
 *
 * Invariants (members_recount)
 *   1. A provider's record counts its rows. One that was made below cluster version 2 has neither count nor rows until the first are added.
 *   2. Whom the record names as owner is among them, as an owner.
 */
#ifndef MAITRED_NODE_SERVICES_MEMBERS_MEMBERS_H
#define MAITRED_NODE_SERVICES_MEMBERS_MEMBERS_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/rights.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/members.h"

#define MEMBERS_MAX 256         /* of one provider */
#define MEMBERS_LOOKED_MAX 1000 /* of its newest orders, and as many bookings, tell who is missing */

/* Before a provider is put: makes its owner's row, removes that of the owner before (NULL: it is new), and counts. */
void members_follow_owner (struct service_call *call, struct provider *provider, const struct provider *before);

service_apply members_add_apply;
service_apply members_remove_apply;
service_apply members_list_read;
service_apply members_missing_read; /* members_missing.c */
service_recount members_recount;

/* The ids of a provider's members in order; returns how many there are, at most MEMBERS_MAX. */
size_t members_gather (struct service_call *call, const struct id *provider, struct id ids[MEMBERS_MAX]);

/* Loads a provider that the caller manages. False after refusing. */
bool members_open_provider (struct service_call *call, const struct id *id, struct provider *provider);

/* False after refusing a job for another role than staff. */
bool members_check_job (struct service_call *call, uint64_t role, bool has_job);

/* Adds members on the authority of `by`, which the caller has checked, and answers. */
void members_add (struct service_call *call, const struct provider *present, const struct add_members_request *request,
    const struct id *by);

service_apply members_require_factor_apply;

/* members_invite.c */
service_apply members_invite_apply, members_withdraw_apply, members_issue_apply, members_accept_apply;
/* Removes the invitations of those who are no longer owners. */
void members_end_invitations (struct service_call *call, const struct id *provider);

#endif
