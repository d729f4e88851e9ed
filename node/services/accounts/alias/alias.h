/* The directory of aliases. An alias is an account's confirmed e-mail address or its OpenID Connect identity.
 *
 * Module: node/services/accounts/alias, pure; internal to the services.
 *
 * A user lives in the shard of their login, so the system shard maps the digest of each alias to a user. The node that a
 * client asks makes the calls (node/calls/flows_alias.c):
 *
 *   to resolve an alias   FindAlias, then GetAliases of the user that the entry names
 *   to claim one          store it in the user's record, resolve it, and PutAlias unless it leads to another user
 *   to register with one  PutAlias before the claim too, so that the address leads to the account as soon as that exists
 *
 * Invariants
 *   1. An alias leads to an account only while the directory and the user's record agree. A node that dies between two
 *      steps therefore leaves nothing that logs in or is in anybody's way, and a claim can always be repeated.
 *   2. PutAlias names the version of the entry that was resolved, so only one of two concurrent claims succeeds.
 *   3. A user has at most one entry of each kind. TABLE_ALIAS_OF names it.
 *   4. Only nodes read the directory.
 *   5. A claim uses up its mailed link. TABLE_USED_LINK has the link until it has expired, and nothing of its address.
 *   6. One registration at a time holds a link. The next one first bars it in its own shard, which fails if it has
 *      made its account. So a link makes one account, wherever a node stops.
 */
#ifndef MAITRED_NODE_SERVICES_ACCOUNTS_ALIAS_ALIAS_H
#define MAITRED_NODE_SERVICES_ACCOUNTS_ALIAS_ALIAS_H

#include "node/services/base/recount/recount.h"

service_apply alias_find_read, alias_put_apply, alias_get_read;
service_recount alias_recount;

#endif
