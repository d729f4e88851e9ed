#include <stdlib.h>
#include <string.h>

#include "node/calls/flows_internal.h"
#include "schemas/runtime/witness.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/placement_hash.h"

#define REQUEST_BYTES_MAX REGISTER_IDENTITY_REQUEST_ENCODED_MAX /* the largest */
#define CLOCKS_AGREE_MS 60000
#define OPTIONAL_PATIENCE_MS 1000
#define SYSTEM_WRITE_HASH 0 /* of the request id of a write to the system shard */

static void fail (struct flow *flow, struct call *call, const struct route_answer *answer)
{
    /* Without the hint at a leader, which may be another shard's. */
    call_answer (flow->calls, call,
        &(struct route_answer){.status = answer->status,
            .reason = answer->reason,
            .message = answer->message,
            .body = answer->body,
            .replayed = call->write && answer->replayed,
            .maybe_applied = answer->maybe_applied || (call->write && flow->written),
            .retry_after_ms = answer->retry_after_ms});
}

static const struct route_answer busy = {.status = STATUS_RESOURCE_EXHAUSTED,
    .reason = "NODE_BUSY",
    .message = "this node has as many calls in flight as it may; slow down and send the same request id again",
    .retry_after_ms = 10};

static void answered (void *asker, struct call *own, const struct route_answer *answer)
{
    struct flow *flow = asker;
    struct call *call = call_find (flow->calls, flow->token);
    flow->waiting = false;
    flow->calls->flows_due = true;
    flow->refused = answer->status != STATUS_OK;
    if (call == NULL)
        return;
    if (flow->refused) {
        if (!flow->optional &&
            (flow->tolerated == NULL || answer->reason == NULL || strcmp (answer->reason, flow->tolerated) != 0))
            fail (flow, call, answer);
        return;
    }
    flow->written = flow->written || own->write;
    if (own->method == call->method)
        flow->replayed = answer->replayed;
    if (own->method->reply == &empty_type)
        return;
    if (own->method == call->method && answer->body.len > sizeof flow->answer) { /* no step could read it */
        call_answer (flow->calls, call, &(struct route_answer){.replayed = answer->replayed, .body = answer->body});
        return;
    }
    flow->answer_len = answer->body.len <= sizeof flow->answer ? answer->body.len : 0;
    if (flow->answer_len > 0)
        memcpy (flow->answer, answer->body.data, flow->answer_len);
}

enum sender { AS_NODE, AS_CLIENT, AS_CLIENT_TO_SYSTEM };

static void send_own (struct flow *flow, uint32_t number, const void *request, enum sender sender)
{
    const struct method *method = method_by_number (number);
    struct call *call = flow->call;
    uint8_t body[REQUEST_BYTES_MAX];
    uint32_t hash = 0;
    size_t len = 0;
    if (codec_encode (method->request, request, body, sizeof body, &len) != STATUS_OK ||
        (method->route != ROUTE_NONE && method_routing_hash (method, request, &hash) != STATUS_OK)) {
        call_refuse (flow->calls, call, STATUS_INVALID_ARGUMENT, "BAD_LOGIN", "this is no valid login; check it", 0);
        return;
    }
    struct call *own = call_own (flow->calls, number, OPTIONAL_PATIENCE_MS, answered, flow);
    if (own == NULL) {
        fail (flow, call, &busy);
        return;
    }
    if (!flow->optional)
        own->deadline_ms = call->deadline_ms;
    own->shard = method->route == ROUTE_NONE || sender == AS_CLIENT_TO_SYSTEM
                     ? 0
                     : placement_shard (hash, flow->calls->core->config.shards);
    if (sender != AS_NODE || number == METHOD_NUMBER_AUTH_LOGIN || number == METHOD_NUMBER_AUTH_FORGOT_PASSWORD)
        own->principal = call->principal;
    if (method == call->method) {
        own->request_id = call->request_id;
        call->shard = own->shard;
        call->started = true;
    } else if (method->class == METHOD_WRITE) {
        if (id_time_ms (&call->request_id) == 0) /* a local method needs none */
            call->request_id = witness_deny (own->request_id);
        /* With an id that the client can derive, call.Outcome would tell it which login an address has. */
        const struct id *from = number == METHOD_NUMBER_AUTH_FORGOT_PASSWORD ? &own->request_id : &call->request_id;
        own->request_id = id_make (id_time_ms (from), hash, checksum64 (number, id_bytes (from)));
        if (witness_is_denied (&call->request_id) ||
            id_time_ms (&own->request_id) > id_time_ms (&call->request_id) + CLOCKS_AGREE_MS)
            own->request_id = witness_deny (own->request_id);
    }
    flow->waiting = true;
    call_route (flow->calls, own, bytes_of (body, len), 0);
    explicit_bzero (body, len);
}

void flow_ask (struct flow *flow, uint32_t method, const void *request, const char *tolerated, flow_step *then)
{
    flow->tolerated = tolerated;
    flow->step = then;
    send_own (flow, method, request, AS_NODE);
}

void flow_try (struct flow *flow, uint32_t method, const void *request, flow_step *then)
{
    flow->optional = true;
    flow_ask (flow, method, request, NULL, then);
}

void flow_pass (struct flow *flow, flow_step *then)
{
    flow->tolerated = NULL;
    flow->step = then;
    send_own (flow, flow->call->method->number, &flow->request, AS_CLIENT);
}

void flow_pass_to_system (struct flow *flow, flow_step *then)
{
    flow->tolerated = "WRONG_SHARD";
    flow->step = then;
    send_own (flow, flow->call->method->number, &flow->request, AS_CLIENT_TO_SYSTEM);
}

bool flow_read (struct flow *flow, const struct codec_type *type, void *value)
{
    if (codec_decode (type, bytes_of (flow->answer, flow->answer_len), CODEC_LENIENT, NULL, value, NULL) == STATUS_OK)
        return true;
    fail (flow, flow->call,
        &(struct route_answer){.status = STATUS_INTERNAL,
            .reason = "BAD_REPLY",
            .message = "another shard gave an answer that this node cannot read; report this"});
    return false;
}

void flow_finish (struct flow *flow)
{
    bool is_empty = flow->call->method->reply == &empty_type;
    call_answer (flow->calls, flow->call,
        &(struct route_answer){.status = STATUS_OK,
            .replayed = flow->replayed,
            .body = is_empty ? BYTES_LITERAL ("\xa0") : bytes_of (flow->answer, flow->answer_len)});
}

static void refuse_no_gateway (struct flow *flow)
{
    call_refuse (flow->calls, flow->call, STATUS_PERMISSION_DENIED, "NOT_ALLOWED",
        "only a gateway vouches for an identity; give it a valid API key with the scope gateway", 0);
}

static bool registers_address (struct bytes body)
{
    struct register_request request;
    return codec_decode (&register_request_type, body, CODEC_LENIENT, NULL, &request, NULL) == STATUS_OK &&
           request.has_address;
}

static flow_step *first_step (const struct calls *calls, const struct call *call, struct bytes body, bool by_gateway)
{
    switch (call->method->number) {
    case METHOD_NUMBER_AUTH_LOGIN_BY_EMAIL:
        return flow_login_by_email;
    case METHOD_NUMBER_AUTH_FORGOT_BY_EMAIL:
        return flow_forgot_by_email;
    case METHOD_NUMBER_AUTH_CONFIRM_EMAIL:
        return calls->core->rules >= RULES_5 ? flow_confirm_email : NULL;
    case METHOD_NUMBER_AUTH_CLAIM_ALIASES:
        return flow_claim_aliases;
    case METHOD_NUMBER_AUTH_LOGIN_BY_IDENTITY:
        return by_gateway ? flow_login_by_identity : refuse_no_gateway;
    case METHOD_NUMBER_AUTH_LINK_IDENTITY:
        return by_gateway ? flow_link_identity : refuse_no_gateway;
    case METHOD_NUMBER_AUTH_UNLINK_IDENTITY:
        return calls->core->rules >= RULES_6 ? flow_unlink_identity : NULL;
    case METHOD_NUMBER_AUTH_REVOKE:
        return ended_tokens_has (calls, call) ? flow_revoke_again : NULL;
    case METHOD_NUMBER_AUTH_SAVE_BOOKING:
        return flow_save_booking;
    case METHOD_NUMBER_AUTH_START_REGISTRATION:
        return flow_start_registration;
    case METHOD_NUMBER_AUTH_PROVE_EMAIL:
        return flow_prove_email;
    case METHOD_NUMBER_AUTH_REGISTER:
        return registers_address (body) ? flow_register : NULL;
    case METHOD_NUMBER_AUTH_CHANGE_EMAIL:
        return flow_change_email;
    case METHOD_NUMBER_CALL_OUTCOME:
        return id_hash (&call->request_id) == SYSTEM_WRITE_HASH && !call_is_by_mail_link (call) ? flow_outcome : NULL;
    case METHOD_NUMBER_CATALOG_DECIDE_APPLICATION:
        return calls->core->rules >= RULES_5 ? flow_decide_application : NULL;
    default:
        return NULL;
    }
}

bool flows_start (struct calls *calls, struct call *call, struct bytes body, bool by_gateway)
{
    flow_step *first = first_step (calls, call, body, by_gateway);
    if (first == NULL)
        return false;
    struct flow *flow = malloc (sizeof *flow + body.len);
    struct codec_error error;
    struct arena arena;
    if (flow == NULL) {
        call_answer (calls, call, &busy);
        return true;
    }
    *flow = (struct flow){
        .next = calls->flows, .calls = calls, .token = call_token (calls, call), .step = first, .len = body.len};
    if (body.len > 0)
        memcpy (flow->body, body.data, body.len);
    calls->flows = flow;
    calls->flows_due = true;
    arena_init (&arena, flow->lists, sizeof flow->lists);
    if (codec_decode (call->method->request, bytes_of (flow->body, flow->len), CODEC_LENIENT, &arena, &flow->request,
            &error) != STATUS_OK)
        call_refuse_body (calls, call, &error);
    return true;
}

static void destroy (struct flow **at)
{
    struct flow *flow = *at;
    *at = flow->next;
    explicit_bzero (flow->body, flow->len);
    free (flow);
}

void flows_pump (struct calls *calls)
{
    if (!calls->flows_due)
        return;
    calls->flows_due = false;
    for (struct flow **at = &calls->flows; *at != NULL;) {
        struct flow *flow = *at;
        flow_step *step = flow->step;
        flow->call = call_find (calls, flow->token);
        if (flow->waiting) {
            at = &flow->next;
        } else if (flow->call == NULL || step == NULL) {
            destroy (at);
        } else {
            flow->step = NULL;
            flow->optional = false;
            step (flow);
        }
    }
}

void flows_close (struct calls *calls)
{
    while (calls->flows != NULL)
        destroy (&calls->flows);
}
