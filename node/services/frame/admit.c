#include "node/services/frame/admit.h"

#include "node/services/business/business.h"
#include "node/services/services.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/methods.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

bool services_route_binds (const struct method *method, uint32_t shard, uint64_t rules)
{
    return method->route != ROUTE_NONE &&
           (shard != 0 || rules < RULES_6 || method->number != METHOD_NUMBER_CALL_OUTCOME);
}

bool call_routes_here (struct service_call *call)
{
    if (!services_route_binds (call->method, call->config->shard, call->rules))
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

/* What older releases do not know waits until no node runs one. */
static bool is_in_force (struct service_call *call)
{
    struct codec_error error = {.path = ""};
    if (call->method->rules <= call->rules &&
        codec_within_rules (call->method->request, call->request, call->rules, &error))
        return true;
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
    return call_routes_here (call) && (handlers->apply == NULL || business_admit (call));
}
