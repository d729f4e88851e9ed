/* The steps on the provider's shard, and what a restore does there. */
#include "node/services/catalog/short_name/short_name.h"

#include "node/services/base/deleted/deleted.h"
#include "node/services/base/rights.h"
#include "node/services/catalog/catalog.h"

static struct short_name_state state_of (struct service_call *call, const struct id *provider)
{
    struct short_name_state state;
    struct key key = key_entity (TABLE_SHORT_NAME_STATE, provider);
    return service_load (call, &key, &short_name_state_type, &state) ? state : (struct short_name_state){0};
}

bool short_name_creator_of (struct service_call *call, const struct id *provider, struct id *creator)
{
    struct short_name_state state = state_of (call, provider);
    *creator = state.creator;
    return state.has_creator;
}

void short_name_change_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct set_short_name_request *set = call->request;
    const struct release_short_name_request *release = call->request;
    (void) prepare;
    (void) logged_body;
    if (!(call->method->number == METHOD_NUMBER_CATALOG_SET_SHORT_NAME ? set->has_name_fence : release->has_name_fence))
        short_name_refuse_overtaken (call);
}

/* False after refusing. */
static bool open_provider (struct service_call *call, const struct id *id, struct provider *provider)
{
    if (!catalog_provider_load (call, id, provider))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    else if (!rights_may (call, id, RIGHT_MANAGE))
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators may change its short names; ask one of them", NULL);
    return !call->answered;
}

/* The fence follows log time, because after a restore the registry may know a higher one than this shard does. It may
 * even name a provider that is younger than this shard's backup, whose names operators can release. */
static void prepare_release (struct service_call *call, const struct id *id, struct bytes name)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    struct provider provider = {0};
    bool lost = service_is_operator (call) && !service_exists (call, &key);
    if (!lost && !open_provider (call, id, &provider))
        return;
    struct short_name_state state = state_of (call, id);
    state.fence = state.fence < call->time_ms ? call->time_ms : state.fence + 1;
    key = key_entity (TABLE_SHORT_NAME_STATE, id);
    if (!deleted_has (call->state, id))
        service_store (call, &key, &short_name_state_type, &state);
    if (provider.has_short_name && bytes_equal (provider.short_name, name)) {
        provider.has_short_name = false;
        catalog_provider_store_next (call, &provider);
    }
    service_reply_ok (call, &short_name_state_type, &state);
}

void short_name_prepare_apply (struct service_call *call)
{
    const struct prepare_short_name_request *request = call->request;
    struct bytes name = short_name_fold (call, request->short_name);
    struct provider provider;
    if (request->release) {
        prepare_release (call, &request->provider, name);
    } else if (open_provider (call, &request->provider, &provider) && short_name_check (call, name)) {
        struct short_name_state state = state_of (call, &request->provider);
        state.has_creator = state.has_creator && !service_is_operator (call);
        service_reply_ok (call, &short_name_state_type, &state);
    }
}

void short_name_set_apply (struct service_call *call)
{
    const struct set_short_name_request *request = call->request;
    struct bytes name = short_name_fold (call, request->short_name);
    struct provider provider;
    if (!open_provider (call, &request->provider, &provider) || !short_name_check (call, name))
        return;
    if (!request->has_name_fence || request->name_fence != state_of (call, &request->provider).fence) {
        short_name_refuse_overtaken (call);
        return;
    }
    if (!provider.has_short_name || !bytes_equal (provider.short_name, name)) {
        provider.has_short_name = true;
        provider.short_name = name;
        catalog_provider_store_next (call, &provider);
    }
    catalog_answer (call, &provider.provider, provider.version);
}

/* ---- restore */

static bool first_visit (void *argument, struct bytes key, struct bytes value)
{
    struct key *found = argument;
    (void) value;
    key_bytes (found, key);
    return false;
}

void services_restored_short_names (struct state *state, struct state *system, struct arena *arena)
{
    struct services_reply reply = {0};
    struct service_call call = {.state = state,
        .arena = arena,
        .reply = &reply,
        .index = 1,
        .rules = services_rules (state)}; /* it writes as a log entry would */
    struct service_call registry = call;
    struct key from = key_table (TABLE_PROVIDER), to = from;
    size_t mark = arena->used;
    registry.state = system;
    key_after_prefix (&to);
    for (;; arena->used = mark) {
        struct key key = {.len = 0};
        struct provider provider;
        struct short_name_record record;
        state_scan (state, key_of (&from), key_of (&to), false, first_visit, &key);
        if (key.len == 0)
            return;
        if (service_load (&call, &key, &provider_type, &provider) && provider.has_short_name &&
            !(short_name_load (&registry, provider.short_name, &record) &&
                id_equal (&record.provider, &provider.provider))) {
            provider.has_short_name = false;
            service_store (&call, &key, &provider_type, &provider);
        }
        from = key;
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
}
