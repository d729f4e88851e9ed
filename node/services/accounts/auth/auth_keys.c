/* API keys: the list in the system shard. The tokens themselves are signed, not stored; a key that no list names (the one made
 * with the cluster) can be revoked too. */
#include "node/services/accounts/auth/auth.h"

#include "node/services/base/link.h"
#include "schemas/runtime/assert.h"

#define DAY_MS UINT64_C (86400000)

/* Who was an administrator when his token was made may be none by now. */
static bool is_admin (struct service_call *call)
{
    call->principal.roles = auth_present_roles (call);
    return auth_is_admin (
        call, "only an administrator makes and revokes API keys; ask one, or use an administrator's API key");
}

struct keys_count {
    size_t all, live;
    uint64_t now_ms;
};

static bool count_row (void *argument, struct bytes key, struct bytes value)
{
    struct keys_count *count = argument;
    struct api_key stored;
    (void) key;
    count->all++;
    count->live += codec_decode (&api_key_type, value, CODEC_STRICT, NULL, &stored, NULL) != STATUS_OK ||
                   (!stored.revoked && (!stored.has_expires_ms || stored.expires_ms > count->now_ms));
    return true;
}

static bool count_up_to_max (void *argument, struct bytes key, struct bytes value)
{
    struct keys_count *count = argument;
    (void) key;
    (void) value;
    return ++count->all < AUTH_API_KEYS_MAX;
}

/* Rare and small enough to count afresh. A revoked key stays on the list, for its token never expires, but takes no live
 * one's place; and any key can be revoked. False after refusing. */
static bool has_room (struct service_call *call, bool live)
{
    struct keys_count count = {0};
    struct key from = key_table (TABLE_API_KEY), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_up_to_max, &count);
    if (count.all < AUTH_API_KEYS_MAX)
        return true;
    uint64_t limit = AUTH_API_KEYS_MAX;
    count = (struct keys_count){.now_ms = call->time_ms};
    state_scan (call->state, key_of (&from), key_of (&to), false, count_row, &count);
    if (count.all < AUTH_API_KEYS_LISTED_MAX && (!live || count.live < AUTH_API_KEYS_MAX))
        return true;
    limit = count.all < AUTH_API_KEYS_LISTED_MAX ? AUTH_API_KEYS_MAX : AUTH_API_KEYS_LISTED_MAX;
    struct refusal refusal = {.has_limit = true, .limit = limit};
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_KEYS",
        "the cluster's list of API keys is full; share a key among machines of one purpose", &refusal);
    return false;
}

void auth_create_api_key_apply (struct service_call *call)
{
    const struct create_api_key_request *request = call->request;
    struct key key = key_entity (TABLE_API_KEY, &request->key);
    if (!is_admin (call))
        return;
    if (id_is_zero (&request->key)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ID", "an API key needs a random id; make one", "key");
        return;
    }
    if ((request->roles & ~call->principal.roles) != 0) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "ROLES_BEYOND_YOURS",
            "a key cannot have roles that its maker has not; leave those out", "roles");
        return;
    }
    bool by_membership = request->has_scope && request->scope == KEY_SCOPE_MEMBERSHIPS;
    if (by_membership && request->roles != ROLE_CUSTOMER) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ROLES",
            "a key that acts by its memberships has the role customer alone; the providers say what else it may",
            "roles");
        return;
    }
    if (request->has_scope && request->scope == KEY_SCOPE_GATEWAY && request->roles != 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ROLES",
            "a gateway's key has no role: its visitors log in themselves; leave the roles out", "roles");
        return;
    }
    if (request->has_scope && request->scope == KEY_SCOPE_BACKUP && request->roles != 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ROLES",
            "a backup key has no role: it can only take backups; leave the roles out", "roles");
        return;
    }
    if (service_exists (call, &key)) {
        service_refuse_field (
            call, STATUS_ALREADY_EXISTS, "EXISTS", "there is an API key with this id; make a new random one", "key");
        return;
    }
    if (!has_room (call, true))
        return;
    struct api_key stored = {
        .key = request->key, .name = request->name, .roles = request->roles, .created_ms = call->time_ms};
    stored.has_made_by = stored.has_scope = true;
    stored.made_by = call->principal.id;
    stored.scope = request->has_scope ? request->scope : KEY_SCOPE_ALL_PROVIDERS;
    stored.has_expires_ms = request->has_valid_days;
    stored.expires_ms = request->has_valid_days ? call->time_ms + request->valid_days * DAY_MS : 0;
    maitre_assert ((stored.roles & ~call->principal.roles) == 0);
    maitre_assert (!stored.revoked);
    maitre_assert (!id_is_zero (&stored.key));
    service_store (call, &key, &api_key_type, &stored);
    struct create_api_key_reply reply = {.key = stored.key,
        .issued_ms = stored.created_ms,
        .roles = stored.roles,
        .name = stored.name,
        .has_scope = stored.has_scope,
        .scope = stored.scope,
        .has_expires_ms = stored.has_expires_ms,
        .expires_ms = stored.expires_ms};
    service_reply_ok (call, &create_api_key_reply_type, &reply);
}

/* Whether it may have each single link is decided in that link's shard. False after refusing. */
static bool find_successor (struct service_call *call, struct link_maker *successor)
{
    const struct revoke_api_key_request *request = call->request;
    struct key key = key_entity (TABLE_API_KEY, &request->hand_over_to);
    struct api_key stored;
    const char *problem = NULL;
    if (id_equal (&request->hand_over_to, &request->key))
        problem = "a key cannot take over its own links";
    else if (!service_load (call, &key, &api_key_type, &stored))
        problem = "the list of API keys has no such key";
    else if (!link_successor_of_key (&stored, call->time_ms, successor))
        problem = "a revoked, expired, gateway or backup key cannot take over links";
    if (problem != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_SUCCESSOR",
            service_text (call, problem, ", so nothing was revoked; name another key", NULL, NULL, NULL, NULL),
            "hand_over_to");
    return problem == NULL;
}

/* The node that received the call adds the key's links to the reply: node/calls/revoked_links.c. */
void auth_revoke_api_key_apply (struct service_call *call)
{
    const struct revoke_api_key_request *request = call->request;
    struct key key = key_entity (TABLE_API_KEY, &request->key);
    struct revoke_api_key_reply reply = {.key = request->key, .has_successor = request->has_hand_over_to};
    struct api_key stored;
    if (!is_admin (call) || (reply.has_successor && !find_successor (call, &reply.successor)))
        return;
    if (!service_load (call, &key, &api_key_type, &stored)) {
        if (!has_room (call, false))
            return;
        stored =
            (struct api_key){.key = request->key, .name = BYTES_LITERAL ("not listed"), .created_ms = call->time_ms};
    }
    if (!stored.revoked || stored.keeps_links) {
        stored.has_keeps_links = false;
        stored.revoked = stored.has_revoked_ms = true;
        stored.revoked_ms = call->time_ms;
        service_store (call, &key, &api_key_type, &stored);
        auth_end_key (call, &stored.key);
    }
    maitre_assert (stored.revoked);
    maitre_assert ((call->principal.roles & ROLE_ADMIN) != 0);
    service_reply_ok (call, &revoke_api_key_reply_type, &reply);
}

struct listing {
    struct service_page page;
    struct list_api_keys_reply reply;
};

static enum service_row list_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    struct key key = key_entity (TABLE_API_KEY, id);
    size_t count = list->reply.keys_count, before = call->arena->used;
    maitre_assert (count <= list->page.limit);
    maitre_assert (list->page.limit <= LIST_API_KEYS_REPLY_KEYS_COUNT_MAX);
    if (count == list->page.limit)
        return SERVICE_ROW_FULL;
    struct api_key *row = &list->reply.keys[count];
    if (!service_load (call, &key, &api_key_type, row)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (!row->has_scope) {
        row->has_scope = true;
        row->scope = KEY_SCOPE_ALL_PROVIDERS;
    }
    if (!service_page_room (&list->page, count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->reply.keys_count++;
    return SERVICE_ROW_TAKEN;
}

void auth_list_api_keys_read (struct service_call *call)
{
    struct listing list = {0};
    if (!service_is_operator (call)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only operators and administrators see the API keys; use such a user's token", NULL);
        return;
    }
    if (!service_page_open (call, &list.page))
        return;
    struct key prefix = key_table (TABLE_API_KEY);
    list.reply.keys = service_alloc (call, (list.page.limit + 1) * sizeof *list.reply.keys);
    list.reply.page_token = service_list (call, &list.page, &prefix, false, list_row, &list);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    maitre_assert (list.reply.keys_count <= list.page.limit);
    maitre_assert (list.reply.has_page_token == (list.reply.page_token.len > 0));
    service_reply_ok (call, &list_api_keys_reply_type, &list.reply);
}
