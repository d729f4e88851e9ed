#include "node/services/accounts/alias/alias.h"

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/auth/auth.h"
#include "node/services/base/rows.h"

#define CLOCKS_AGREE_MS 60000

static struct key entry_key (struct bytes digest)
{
    struct key key = key_table (TABLE_ALIAS);
    key_bytes (&key, digest);
    return key;
}

static struct key owner_key (const struct alias_entry *entry)
{
    struct key key = key_entity (TABLE_ALIAS_OF, &entry->user);
    key_bytes (&key, bytes_of (&(uint8_t){(uint8_t) entry->kind}, 1));
    return key;
}

/* All zeros if there is none. */
static struct alias_entry load (struct service_call *call, struct bytes digest)
{
    struct key key = entry_key (digest);
    struct alias_entry entry;
    return service_load (call, &key, &alias_entry_type, &entry) ? entry : (struct alias_entry){0};
}

/* Removes this user's entry of this kind. */
static void drop (struct service_call *call, const struct alias_entry *entry)
{
    struct key owner = owner_key (entry);
    struct bytes digest;
    if (!state_get (call->state, key_of (&owner), &digest))
        return;
    struct key key = entry_key (digest);
    service_remove (call, &key);
    service_remove (call, &owner);
}

void alias_find_read (struct service_call *call)
{
    const struct find_alias_request *request = call->request;
    if (!auth_is_node (call))
        return;
    struct alias_entry entry = load (call, request->alias);
    entry.has_link_holder = request->has_link && auth_link_load (call, request->link, &entry.link_holder);
    entry.has_link_used = entry.link_used = entry.has_link_holder && id_is_zero (&entry.link_holder);
    service_reply_ok (call, &alias_entry_type, &entry);
}

void alias_put_apply (struct service_call *call)
{
    const struct put_alias_request *request = call->request;
    if (!auth_is_node (call))
        return;
    struct alias_entry before = request->has_alias ? load (call, request->alias) : (struct alias_entry){0};
    const struct key owner = owner_key (&(struct alias_entry){.user = request->user, .kind = request->kind});
    struct id holder = {0};
    const bool has_holder = request->is_first && request->has_link && auth_link_load (call, request->link, &holder);
    if (before.version != request->version || has_holder != request->has_link_holder ||
        !id_equal (&holder, &request->link_holder)) {
        service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
            "the address or identity was claimed at the same moment; try again", NULL);
        return;
    }
    if (request->has_link)
        auth_link_store (call, request->link, request->is_first ? &request->user : &(struct id){0});
    if (request->is_first && service_exists (call, &owner)) {
        service_reply_ok (call, &empty_type, &(struct empty){0});
        return;
    }
    struct alias_entry entry = {.user = request->user,
        .version = call->time_ms > before.version ? call->time_ms : before.version + 1,
        .has_kind = true,
        .kind = request->kind};
    if (before.version != 0)
        drop (call, &before);
    drop (call, &entry);

    if (request->has_alias) {
        struct key key = entry_key (request->alias);
        service_store (call, &key, &alias_entry_type, &entry);
        state_put (call->state, key_of (&owner), request->alias);
    }
    service_reply_ok (call, &empty_type, &(struct empty){0});
}

void alias_get_read (struct service_call *call)
{
    const struct get_user_request *request = call->request;
    uint8_t email[ALIAS_DIGEST_BYTES], identity[ALIAS_DIGEST_BYTES];
    struct key key = key_entity (TABLE_USER_ID, &request->user);
    struct user_record user;
    struct bytes login;
    if (!auth_is_node (call))
        return;
    if (!state_get (call->state, key_of (&key), &login) || !auth_load_user (call, service_copy (call, login), &user)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_USER", "there is no such user; check the id", "user");
        return;
    }
    struct get_aliases_reply reply = {
        .login = user.login, .has_email = user.has_confirmed_email, .has_identity = user.has_identity};
    reply.has_ended_sessions =
        user.has_ended_sessions && call->time_ms < user.ended_sessions.at_ms + AUTH_ACCESS_TTL_MS + CLOCKS_AGREE_MS;
    reply.ended_sessions = user.ended_sessions;
    if (reply.has_email)
        reply.email = alias_digest_email (auth_login_email (&user), email);
    if (reply.has_identity)
        reply.identity = alias_digest_identity (&user.identity, identity);
    service_reply_ok (call, &get_aliases_reply_type, &reply);
}

static bool recount_entry (void *recount, struct bytes key, struct bytes value)
{
    struct alias_entry entry;
    if (codec_decode (&alias_entry_type, value, CODEC_STRICT, NULL, &entry, NULL) != STATUS_OK) {
        recount_drift (recount, "an alias does not read", NULL);
        return false;
    }
    struct key owner = owner_key (&entry);
    recount_index_value (recount, &owner, bytes_of (key.data + 1, key.len - 1));
    return true;
}

void alias_recount (struct service_call *call, struct recount *recount)
{
    struct key from = key_table (TABLE_ALIAS), to = from;
    key_after_prefix (&to);
    recount_index_table (recount, TABLE_ALIAS_OF);
    state_scan (call->state, key_of (&from), key_of (&to), false, recount_entry, recount);
}
