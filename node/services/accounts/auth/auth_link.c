/* What has become of a mailed link: for all accounts in the system shard, and for one login in that login's shard.
 * A row names a holder, or nobody. ../alias/alias.h has the protocol. */
#include "node/services/accounts/auth/auth.h"

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/base/rows.h"

#define LINK_KEPT_MS 86400000 /* beyond its expiry, which each node judges by its own clock */

static struct key link_key (struct bytes link)
{
    struct key key = key_table (TABLE_USED_LINK);
    key_bytes (&key, link);
    return key;
}

bool auth_link_load (struct service_call *call, struct bytes link, struct id *holder)
{
    const struct key key = link_key (link);
    struct bytes value;
    *holder = (struct id){0};
    if (!state_get (call->state, key_of (&key), &value))
        return false;
    (void) key_read_id (value, 0, holder);
    return true;
}

/* It removes expired links faster than it adds new ones. */
void auth_link_store (struct service_call *call, struct bytes link, const struct id *holder)
{
    struct key key = link_key (link), at = {.len = 0};
    for (int removed = 0; removed < 2 && rows_next (call->state, key_table (TABLE_USED_LINK), &at) &&
                          bytes_get_u64 (at.b + 1) + LINK_KEPT_MS < call->time_ms;
         removed++)
        service_remove (call, &at);
    state_put (call->state, key_of (&key), id_bytes (holder));
}

/* The link's name for one login. It keeps the expiry. */
static struct bytes name_for (struct service_call *call, const uint8_t *link, const struct id *first_user)
{
    uint8_t *name = service_clone (call, link, LINK_NAME_LEN_MAX, 0, 1);
    for (size_t i = 0; i < ID_SIZE; i++)
        name[LINK_NAME_LEN_MAX - ID_SIZE + i] ^= first_user->b[i];
    return bytes_of (name, LINK_NAME_LEN_MAX);
}

static void refuse_used (struct service_call *call)
{
    service_refuse (call, STATUS_ALREADY_EXISTS, "EMAIL_TAKEN",
        "another registration has used this link; log in to that account, or ask for another link", NULL);
}

bool auth_link_register (struct service_call *call, struct bytes proof, struct bytes normalised)
{
    const struct id user = auth_user_id (normalised);
    uint8_t link[LINK_NAME_LEN_MAX];
    struct id holder;
    if (call->rules < RULES_6 || !alias_link_name (proof, link))
        return true;
    const struct bytes name = name_for (call, link, &user);
    if (auth_link_load (call, name, &holder))
        refuse_used (call);
    else
        auth_link_store (call, name, &user);
    return !call->answered;
}

void auth_bar_link_apply (struct service_call *call)
{
    const struct bar_link_request *request = call->request;
    const struct bytes name = name_for (call, request->link.data, &request->user);
    struct id holder;
    if (!auth_is_node (call))
        return;
    if (auth_link_load (call, name, &holder) && !id_is_zero (&holder)) {
        refuse_used (call);
        return;
    }
    auth_link_store (call, name, &holder);
    service_reply_ok (call, &empty_type, &(struct empty){0});
}
