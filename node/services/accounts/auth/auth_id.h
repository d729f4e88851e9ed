/* The ids of users, which follow from their logins.
 *
 * Module: node/services/accounts/auth, pure. It needs no state, so the node that receives a call may use it too.
 */
#ifndef MAITRED_NODE_SERVICES_AUTH_AUTH_ID_H
#define MAITRED_NODE_SERVICES_AUTH_AUTH_ID_H

#include "schemas/runtime/bytes.h"
#include "schemas/runtime/ids.h"

/* The id that the user of a normalised login has, after so many others who had it before; and that of the first. */
struct id auth_user_id_after (struct bytes normalised_login, uint64_t users_before);
struct id auth_user_id (struct bytes normalised_login);

/* The latest among `ids` that belongs to a user who has or had the login; NULL if there is none. */
#define AUTH_LOGIN_USERS_MAX 64 /* users who had one login, one after the other, that it knows */
const struct id *auth_login_among (struct bytes normalised_login, const struct id *ids, size_t count);

/* The user whom a request means by a login, given the request's login_users. */
struct id auth_login_user (struct bytes normalised_login, const struct id *login_users, size_t count);

#endif
