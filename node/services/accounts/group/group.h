/* Customer groups: who is in which of a provider's groups, and what an offer allows them.
 *
 * Module: node/services/accounts/group, pure; internal to the services. Ownership: what is loaded lives in the call's arena.
 */
#ifndef MAITRED_NODE_SERVICES_ACCOUNTS_GROUP_GROUP_H
#define MAITRED_NODE_SERVICES_ACCOUNTS_GROUP_GROUP_H

#include "node/services/base/service_call.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/groups.h"
#include "schemas/generated/members.h"

service_apply group_add_apply;
service_apply group_remove_apply;
service_apply group_list_read;
service_apply group_invite_apply;

/* catalog.IssueInvitation and AcceptInvitation for a group, once the caller is checked. False, without an answer, if there is no
 * such invitation. */
bool group_issue_invitation (struct service_call *call, const struct issue_invitation_request *request);
bool group_accept_invitation (struct service_call *call, const struct accept_invitation_request *request);

/* A customer who is in no group has an empty list. */
struct group_customer group_load (struct service_call *call, const struct id *provider, const struct id *customer);

bool group_includes (const struct group_customer *customer, struct bytes group, uint64_t day);

/* The values that apply to a booking of the customer's that begins on that day. */
struct group_rule group_rule_for (const struct offer *offer, const struct group_customer *customer, uint64_t day);

#endif
