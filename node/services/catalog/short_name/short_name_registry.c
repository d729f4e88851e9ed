/* The registry in the system shard. */
#include "node/services/catalog/short_name/short_name.h"

#define INDEX_PREFIX_BYTES (1 + 1 + ID_SIZE)

/* Whose names a row of TABLE_SHORT_NAME_OF lists. These values are stored. */
enum holder { HOLDER_PROVIDER = 1, HOLDER_CREATOR = 2 };

static_assert (INDEX_PREFIX_BYTES + SHORT_NAME_TEXT_LEN_MAX <= KEY_BYTES_MAX, "a name fits into its index key");

static struct key name_key (struct bytes name)
{
    struct key key = key_table (TABLE_SHORT_NAME);
    key_bytes (&key, name);
    return key;
}

static struct key index_key (enum holder holder, const struct id *id, struct bytes name)
{
    struct key key = key_table (TABLE_SHORT_NAME_OF);
    uint8_t tag = (uint8_t) holder;
    key_bytes (&key, bytes_of (&tag, 1));
    key_id (&key, id);
    key_bytes (&key, name);
    return key;
}

/* The index rows of a name; returns how many there are. */
static size_t index_keys (struct bytes name, const struct short_name_record *record, struct key keys[2])
{
    keys[0] = index_key (HOLDER_PROVIDER, &record->provider, name);
    keys[1] = index_key (HOLDER_CREATOR, &record->creator, name);
    return record->has_creator ? 2 : 1;
}

bool short_name_load (struct service_call *call, struct bytes name, struct short_name_record *record)
{
    struct key key = name_key (name);
    return service_load (call, &key, &short_name_record_type, record);
}

struct names {
    struct service_call *call;
    struct bytes list[SHORT_NAME_CREATOR_MAX];
    size_t count;
};

static bool name_visit (void *argument, struct bytes key, struct bytes value)
{
    struct names *names = argument;
    (void) value;
    if (key.len <= INDEX_PREFIX_BYTES)
        service_damage (names->call);
    else
        names->list[names->count++] =
            service_copy (names->call, bytes_of (key.data + INDEX_PREFIX_BYTES, key.len - INDEX_PREFIX_BYTES));
    return names->count < SHORT_NAME_CREATOR_MAX;
}

static struct names names_of (struct service_call *call, enum holder holder, const struct id *id)
{
    struct names names = {.call = call};
    struct key from = index_key (holder, id, bytes_of (NULL, 0)), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, name_visit, &names);
    return names;
}

static void answer_names (struct service_call *call, const struct id *provider)
{
    struct names names = names_of (call, HOLDER_PROVIDER, provider);
    struct short_names_reply reply = {.short_names = names.list, .short_names_count = names.count};
    if (names.count > SHORT_NAME_PROVIDER_MAX)
        service_damage (call);
    else
        service_reply_ok (call, &short_names_reply_type, &reply);
}

void short_name_refuse_overtaken (struct service_call *call)
{
    service_refuse (call, STATUS_ABORTED, "SHORT_NAME_CHANGED",
        "another request changed the provider's short names at the same time; check them, then try again", NULL);
}

/* False after refusing. */
static bool check_limits (struct service_call *call, const struct short_name_record *record)
{
    struct refusal refusal = {.has_limit = true};
    if (names_of (call, HOLDER_PROVIDER, &record->provider).count >= SHORT_NAME_PROVIDER_MAX) {
        refusal.limit = SHORT_NAME_PROVIDER_MAX;
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_SHORT_NAMES",
            "a provider has at most 5 short names, with its earlier ones; release one first", &refusal);
    } else if (record->has_creator &&
               names_of (call, HOLDER_CREATOR, &record->creator).count >= SHORT_NAME_CREATOR_MAX) {
        refusal.limit = SHORT_NAME_CREATOR_MAX;
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_SHORT_NAMES",
            "the providers that one account created have at most 25 short names; release one, or ask an operator",
            &refusal);
    }
    return !call->answered;
}

void short_name_claim_apply (struct service_call *call)
{
    const struct claim_short_name_request *request = call->request;
    struct bytes name = short_name_fold (call, request->short_name);
    struct short_name_record record;
    struct key key = name_key (name), keys[2];
    if (!service_is_node (call)) {
        service_refuse (
            call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY", "only nodes make this call; use catalog.SetShortName", NULL);
        return;
    }
    if (!short_name_check (call, name))
        return;
    if (!short_name_load (call, name, &record)) {
        record = (struct short_name_record){.provider = request->provider,
            .has_creator = request->state.has_creator,
            .creator = request->state.creator};
        if (!check_limits (call, &record))
            return;
    } else if (!id_equal (&record.provider, &request->provider)) {
        service_refuse_field (call, STATUS_ALREADY_EXISTS, "SHORT_NAME_TAKEN",
            "another provider has this short name; choose another", "short_name");
        return;
    }
    record.fence = request->state.fence > record.fence ? request->state.fence : record.fence;
    service_store (call, &key, &short_name_record_type, &record);
    for (size_t i = index_keys (name, &record, keys); i > 0; i--)
        service_mark (call, &keys[i - 1]);
    service_reply_ok (call, &empty_type, &(struct empty){0});
}

/* The caller's rights were checked by the step that gave the node the fence. */
void short_name_release_apply (struct service_call *call)
{
    const struct release_short_name_request *request = call->request;
    struct bytes name = short_name_fold (call, request->short_name);
    struct short_name_record record;
    struct key key = name_key (name), keys[2];
    if (!short_name_load (call, name, &record) || !id_equal (&record.provider, &request->provider)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_SHORT_NAME",
            "the provider does not have this short name; check the spelling", "short_name");
        return;
    }
    if (!request->has_name_fence || request->name_fence <= record.fence) {
        short_name_refuse_overtaken (call);
        return;
    }
    service_remove (call, &key);
    for (size_t i = index_keys (name, &record, keys); i > 0; i--)
        service_remove (call, &keys[i - 1]);
    answer_names (call, &request->provider);
}

void short_name_find_read (struct service_call *call)
{
    const struct find_short_name_request *request = call->request;
    struct short_name_record record;
    if (short_name_load (call, short_name_fold (call, request->short_name), &record))
        service_reply_ok (
            call, &find_short_name_reply_type, &(struct find_short_name_reply){.provider = record.provider});
    else
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_SHORT_NAME",
            "no provider has this short name; check the spelling", "short_name");
}

void short_name_list_read (struct service_call *call)
{
    const struct list_short_names_request *request = call->request;
    answer_names (call, &request->provider);
}

/* ---- services_check */

struct check {
    struct service_call *call;
    struct recount *recount;
};

static bool check_visit (void *argument, struct bytes key, struct bytes value)
{
    const struct check *check = argument;
    struct short_name_record record;
    struct key keys[2];
    size_t mark = check->call->arena->used;
    if (key.len > 1 + SHORT_NAME_LEN_MAX || !service_read_value (check->call, value, &short_name_record_type, &record))
        recount_drift (check->recount, "a short name does not read", NULL);
    else
        for (size_t i = index_keys (bytes_of (key.data + 1, key.len - 1), &record, keys); i > 0; i--)
            recount_index (check->recount, &keys[i - 1]);
    check->call->arena->used = mark;
    return true;
}

void short_name_recount (struct service_call *call, struct recount *recount)
{
    struct check check = {call, recount};
    struct key from = key_table (TABLE_SHORT_NAME), to = from;
    key_after_prefix (&to);
    recount_index_table (recount, TABLE_SHORT_NAME_OF);
    state_scan (call->state, key_of (&from), key_of (&to), false, check_visit, &check);
}
