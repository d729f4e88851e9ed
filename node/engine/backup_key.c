/* API keys with the scope `backup`. No handler has to know them, except those of the calls below. */
#include "node/engine/engine_internal.h"
#include "schemas/generated/auth.h"

bool backup_key_allows (const struct identity_claims *claims, const struct method *method)
{
    switch (method->number) {
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN:
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_READ:
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_CLOSE:
    case METHOD_NUMBER_CLUSTER_READ_LOG:
    case METHOD_NUMBER_CLUSTER_NOTE_BACKUP:
        return true;
    default:
        return claims->kind != PRINCIPAL_KIND_BACKUP_KEY;
    }
}

/* A refused request is logged too, and a node of an earlier release stops at an entry with a scope that it does not know. */
bool backup_key_check_request (
    struct core *core, const struct method *method, struct bytes body, struct route_answer *refusal)
{
    struct create_api_key_request request;
    if (method->number != METHOD_NUMBER_AUTH_CREATE_API_KEY || core->rules >= RULES_3)
        return true;
    arena_reset (&core->arena);
    if (codec_decode (&create_api_key_request_type, body, CODEC_LENIENT, &core->arena, &request, NULL) != STATUS_OK ||
        !request.has_scope || request.scope != KEY_SCOPE_BACKUP)
        return true;
    if (core->upgrading || core->founding)
        *refusal = (struct route_answer){.status = STATUS_UNAVAILABLE,
            .reason = "NO_LEADER",
            .message = "this node does not know yet which version the cluster has; send the same request id again",
            .retry_after_ms = 50};
    else
        *refusal = (struct route_answer){
            .status = STATUS_UNIMPLEMENTED, .reason = "UPGRADE_PENDING", .message = SERVICES_UPGRADE_PENDING};
    return false;
}
