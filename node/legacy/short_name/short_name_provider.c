/* The steps on the provider's shard, and what a restore does there. */
#include "node/legacy/short_name/short_name.h"

#include "node/legacy/base/rights.h"
#include "node/legacy/catalog/catalog.h"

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
