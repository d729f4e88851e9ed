#include "node/legacy/frame/admit.h"

#include "node/legacy/schemas/auth.h"
#include "node/legacy/schemas/work.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

bool call_routes_here (struct service_call *call)
{
    if (call->method->route == ROUTE_NONE)
        return true;
    maitre_assert (call->method->route_path[0] != '\0');
    uint32_t hash = 0;
    if (method_routing_hash (call->method, call->request, &hash) != STATUS_OK ||
        placement_shard (hash, call->config->shard_count) != call->config->shard) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_SHARD",
            "the request names an entity of another shard; make the request id with the placement hash of that entity",
            call->method->route_path);
        return false;
    }
    return true;
}

bool call_has_v3_value (const struct service_call *call)
{
    if (call->method->number == METHOD_NUMBER_AUTH_CREATE_API_KEY) {
        const struct create_api_key_request *request = call->request;
        return request->has_scope && request->scope == KEY_SCOPE_BACKUP;
    }
    if (call->method->number == METHOD_NUMBER_HOOK_PUT) {
        const struct put_hook_request *request = call->request;
        for (size_t i = 0; i < request->kinds_count; i++) {
            if (request->kinds[i] == FEED_KIND_SOLD)
                return true;
        }
    }
    return false;
}

/* What older releases do not know waits until no node runs one. */
static bool is_in_force (struct service_call *call)
{
    struct codec_error error = {.path = ""};
    if (call->method->rules <= call->rules && (call->rules >= RULES_3 || !call_has_v3_value (call)) &&
        codec_within_rules (call->method->request, call->request, call->rules, &error))
        return true;
    /* The node that added this field is past the upgrade, and this shard is about to follow it. */
    if (call->index == 0 && strcmp (error.path, "contact_defaults") == 0) {
        service_refuse (call, STATUS_UNAVAILABLE, "NO_LEADER",
            "the shard is changing to the cluster's new version; send the same request id again", NULL);
        call->reply->retry_after_ms = 50;
        return false;
    }
    const char *field = service_text (call, error.path, NULL, NULL, NULL, NULL, NULL);
    struct refusal refusal = {.has_field = field[0] != '\0', .field = bytes_text (field)};
    service_refuse (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING", SERVICES_UPGRADE_PENDING, &refusal);
    return false;
}

bool call_admit (struct service_call *call, const struct service_method *handlers)
{
    maitre_assert ((handlers->apply == NULL) != (handlers->read == NULL));
    if (!is_in_force (call))
        return false;
    if (!handlers->anonymous && call->principal.kind == PRINCIPAL_KIND_ANONYMOUS) {
        service_refuse (call, STATUS_UNAUTHENTICATED, "NO_TOKEN",
            "this call needs a user or an API key; log in and send the token", NULL);
        return false;
    }
    return call_routes_here (call);
}
