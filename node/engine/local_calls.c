/* What the entry node answers itself: health, who am I, the schema, and the cluster as it sees it. */
#include <stdio.h>

#include "node/engine/engine_internal.h"
#include "schemas/generated/schema_text.h"

static void answer_health (struct engine *engine, struct call *call)
{
    struct health_reply reply = {
        .status = drain_serves (engine) ? HEALTH_STATUS_SERVING : HEALTH_STATUS_NOT_SERVING,
        .node = engine->core.config.node,
    };
    call_answer_value (&engine->calls, call, &reply);
}

static void answer_who (struct engine *engine, struct call *call)
{
    const struct identity_claims *claims = &engine->claims;
    struct who_reply reply = {
        .principal = claims->principal,
        .roles = claims->roles,
        .kind = claims->kind,
        .has_expires_ms = claims->expires_ms != 0,
        .expires_ms = claims->expires_ms,
        .has_name = claims->name[0] != '\0',
        .name = bytes_text (claims->name),
    };
    call_answer_value (&engine->calls, call, &reply);
}

static void answer_web_keys (struct engine *engine, struct call *call)
{
    struct identity_web_key keys[IDENTITY_SECRETS_MAX];
    struct jwk rows[IDENTITY_SECRETS_MAX];
    struct jwks_reply reply = {.keys = rows, .keys_count = identity_web_keys (engine->calls.identity, keys)};
    for (size_t i = 0; i < reply.keys_count; i++)
        rows[i] = (struct jwk){.kty = BYTES_LITERAL ("OKP"),
            .crv = BYTES_LITERAL ("Ed25519"),
            .alg = BYTES_LITERAL ("EdDSA"),
            .use = BYTES_LITERAL ("sig"),
            .kid = bytes_text (keys[i].id),
            .x = bytes_text (keys[i].x)};
    call_answer_value (&engine->calls, call, &reply);
}

static const char *class_name (enum method_class class)
{
    switch (class) {
    case METHOD_WRITE:
        return "write";
    case METHOD_READ:
        return "read";
    case METHOD_LOCAL:
        return "local";
    case METHOD_SYSTEM_READ:
        return "system-read";
    case METHOD_SYSTEM_WRITE:
        return "system-write";
    case METHOD_FANOUT:
        return "fanout";
    }
    return "?";
}

static_assert (METHOD_COUNT > REFLECT_REPLY_METHODS_COUNT_MAX, "the first list is full");

static void answer_schema (struct calls *calls, struct call *call)
{
    struct reflect_method rows[METHOD_COUNT];
    char routes[METHOD_COUNT][65];
    for (size_t i = 0; i < METHOD_COUNT; i++) {
        const struct method *method = &methods[i];
        const char *kind = method->route == ROUTE_ID ? "id:" : method->route == ROUTE_LOGIN ? "login:" : "none";
        snprintf (routes[i], sizeof routes[i], "%s%s", kind, method->route_path);
        rows[i] = (struct reflect_method){
            .name = bytes_text (method->name),
            .number = method->number,
            .request = bytes_text (method->request->name),
            .reply = bytes_text (method->reply->name),
            .class = bytes_text (class_name (method->class)),
            .route = bytes_text (routes[i]),
        };
    }
    struct reflect_reply reply = {.cddl = bytes_text (schema_text),
        .methods = rows,
        .methods_count = REFLECT_REPLY_METHODS_COUNT_MAX,
        .has_more_methods = true,
        .more_methods = rows + REFLECT_REPLY_METHODS_COUNT_MAX,
        .more_methods_count = METHOD_COUNT - REFLECT_REPLY_METHODS_COUNT_MAX};
    call_answer_value (calls, call, &reply);
}

void local_answer (struct engine *engine, struct call *call, struct bytes body)
{
    struct calls *calls = &engine->calls;
    switch (call->method->number) {
    case METHOD_NUMBER_HEALTH_CHECK:
        answer_health (engine, call);
        return;
    case METHOD_NUMBER_AUTH_WHO_AM_I:
        answer_who (engine, call);
        return;
    case METHOD_NUMBER_AUTH_CHECK_PASSWORD: /* new_credentials_fine has refused a weak one */
        call_answer_value (calls, call, &(struct empty){0});
        return;
    case METHOD_NUMBER_AUTH_WEB_KEYS:
        answer_web_keys (engine, call);
        return;
    case METHOD_NUMBER_REFLECT_SCHEMA:
        answer_schema (calls, call);
        return;
    case METHOD_NUMBER_CLUSTER_DIAGNOSTICS:
        diagnostics_answer (engine, call);
        return;
    case METHOD_NUMBER_CLUSTER_SET_DOWN:
        down_answer (engine, call, body);
        return;
    case METHOD_NUMBER_CLUSTER_CHANGE_KEYS:
        key_calls_change (&engine->membership, call, body, engine->claims.secret);
        return;
    default:
        break;
    }
    if (!cluster_answer (engine, call, body))
        call_refuse (calls, call, STATUS_UNIMPLEMENTED, "NO_SUCH_METHOD",
            "this node cannot answer that yet; reflect.Schema lists what it knows", 0);
}
