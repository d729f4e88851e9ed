/* Links: webhooks and the addresses of calendars. They need no token, and work on the rights of their maker.
 *
 * Module: node/services/base, pure. The provider's shard checks the membership. The account or API key is in another
 * shard, so the node that receives the call fetches it first (node/calls/lookups_link.c).
 *
 * Invariants
 *   1. A link works only while its maker has the right that it came from.
 *   2. A member who was removed and added again does not get their links back.
 *   3. A link of cluster version 3 or earlier has no maker, except for a staff calendar with a `member`.
 *   4. A link is handed only to an API key that could have made it, and only if the provider has not ended it
 *      (node/calls/revoked_links.c has the steps).
 */
#ifndef MAITRED_NODE_SERVICES_BASE_LINK_H
#define MAITRED_NODE_SERVICES_BASE_LINK_H

#include "schemas/generated/auth.h"
#include "schemas/generated/calendar.h"

struct service_call;

#define LINK_ENDED_MESSAGE                                                                                             \
    "no such link works: its maker may have lost the right to it; save the webhook or replace the calendar's key"

/* The maker of a link that this provider gets now. */
struct link_maker link_maker_of_member (struct service_call *call, const struct id *provider, const struct id *who);
struct link_maker link_maker_of_caller (struct service_call *call, const struct id *provider);

/* False if the maker is unknown. */
bool link_maker_of_calendar (const struct calendar *calendar, struct link_maker *maker);

/* Whether the calendar has an export that works on the rights of this account or API key. */
bool link_calendar_is_of (const struct calendar *calendar, const struct id *who);

/* False if the maker was an owner of the provider, and no longer is. */
bool link_maker_manages (struct service_call *call, const struct id *provider, const struct link_maker *maker);

/* Whether the memberships behind the calendar's address still hold. */
bool link_calendar_works (struct service_call *call, const struct calendar *calendar);

/* Whether the maker's account or API key still carries the link. `key` is NULL if the cluster lists none with that id. */
bool link_account_holds (const struct link_maker *maker, const struct get_user_reply *account);
bool link_key_holds (const struct link_maker *maker, const struct api_key *key, uint64_t now_ms);

/* The maker that links get when they are handed to this key. False if the key can have none. */
bool link_successor_of_key (const struct api_key *key, uint64_t now_ms, struct link_maker *successor);

void link_check_read (struct service_call *call);

#endif
