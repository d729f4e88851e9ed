/* The walk of a request: header, token, admission, method, shard, and then here or to the leader. */
#include <stdio.h>
#include <stdlib.h>

#include "node/engine/engine_internal.h"
#include "node/members/recovery.h"
#include "node/calls/read_barrier.h"
#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/actor.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/common.h"
#include "schemas/runtime/placement_hash.h"

#define REQUESTS_A_TURN 512

/* ---- replies to clients */

static const char *client_endpoint (const struct core *core, uint32_t node)
{
    if (node == 0 || node > core->config.nodes.node_count)
        return NULL;
    return core->config.nodes.nodes[node - 1].client_endpoint;
}

static void send_reply (struct engine *engine, const struct front_client *client, uint64_t client_call,
    const struct route_answer *answer, uint32_t shard, bool has_shard)
{
    struct core *core = &engine->core;
    struct reply_header header = {
        .protocol = FRONT_PROTOCOL,
        .call = client_call,
        .status = answer->status,
        .has_reason = answer->reason != NULL,
        .has_message = answer->message != NULL,
        .has_retry_after_ms = answer->retry_after_ms != 0,
        .retry_after_ms = answer->retry_after_ms,
        .has_replayed = answer->replayed,
        .replayed = answer->replayed,
        .has_maybe_applied = answer->maybe_applied,
        .maybe_applied = answer->maybe_applied,
        .has_shard = has_shard,
        .shard = shard,
    };
    if (answer->reason != NULL)
        header.reason = bytes_text (answer->reason);
    if (answer->message != NULL)
        header.message = bytes_text (answer->message);
    const char *leader = client_endpoint (core, answer->leader_node);
    if (leader != NULL) {
        header.has_leader = true;
        header.leader = bytes_text (leader);
    }
    /* Who has the right leaders must hear of new nodes and keys all the same. */
    header.map_epoch = core->map.epoch + core->keys_number;
    header.has_map_epoch = leader != NULL || header.map_epoch > PLACEMENT_EPOCH_FIRST;
    if (failpoint (FAILPOINT_SEND_REPLY_BEFORE))
        return;
    enum status status = front_reply (engine->front, client, &header, answer->body);
    maitre_assert (status != STATUS_INVALID_ARGUMENT); /* without memory the client asks again */
    failpoint_pass (FAILPOINT_SEND_REPLY_AFTER);
}

static void count_answer (struct core *core, const struct route_answer *answer)
{
    struct counters *counters = &core->counters;
    counters->calls_ok += answer->status == STATUS_OK;
    counters->calls_unavailable += answer->status == STATUS_UNAVAILABLE;
    counters->calls_deadline += answer->status == STATUS_DEADLINE_EXCEEDED;
    counters->calls_busy += answer->status == STATUS_RESOURCE_EXHAUSTED;
    counters->calls_unauthenticated += answer->status == STATUS_UNAUTHENTICATED;
    counters->replayed += answer->replayed;
    counters->maybe_applied += answer->maybe_applied;
}

/* Uses the time of the loop iteration, so that it costs no reading of the clock. Readers of the feed wait on purpose. */
static void count_duration (struct core *core, const struct call *call)
{
    if (!call->reader && call->method->class != METHOD_LOCAL)
        histogram_add (call->write ? &core->counters.write_durations : &core->counters.read_durations,
            core->now_us > call->started_us ? core->now_us - call->started_us : 0);
}

/* Only what was judged counts. Where it may have been, call.Outcome may tell the verdict. */
static void note_attempt (struct engine *engine, const struct call *call, const struct route_answer *answer)
{
    struct core *core = &engine->core;
    const struct attempt *attempt = call->attempt;
    if (attempt == NULL)
        return;
    struct bytes account = bytes_of (attempt->account, attempt->account_len), address = bytes_text (attempt->address);
    bool registers = attempt->account_len == 0, fine = answer->status == STATUS_OK;
    if (fine && call->method->number == METHOD_NUMBER_AUTH_START_REGISTRATION)
        password_throttle_mailed (engine->throttle, core->now_ms, address);
    const char *costly = registers ? "LOGIN_TAKEN" : "BAD_CREDENTIALS";
    /* It tries two accounts, and may have checked the first. */
    bool is_cut_short = call->method->number == METHOD_NUMBER_AUTH_LOGIN_BY_EMAIL &&
                        (answer->status == STATUS_UNAVAILABLE || answer->status == STATUS_DEADLINE_EXCEEDED);
    if (fine && !registers)
        password_throttle_right (engine->throttle, core->now_ms, account, address);
    else if (fine || is_cut_short || answer->maybe_applied ||
             (answer->reason != NULL && strcmp (answer->reason, costly) == 0))
        password_throttle_wrong (
            engine->throttle, core->now_ms, account, address, bytes_of (&attempt->request, sizeof attempt->request));
}

/* What is left to do with an answer that other nodes had to hear of first. */
static void send_late (void *asker, struct call *call, const struct route_answer *answer)
{
    struct engine *engine = asker;
    send_reply (engine, &call->client, call->remote_call, answer, call->shard, true);
}

static const struct route_answer unreadable = {.status = STATUS_INTERNAL,
    .reason = "BAD_REPLY",
    .message = "the node made a reply that it cannot read; report this",
    .maybe_applied = true};

/* Tokens are derived here, at the node that the client asked: they are in no log and on no wire between nodes. */
static void answer_client (void *asker, struct call *call, const struct route_answer *answer)
{
    struct engine *engine = asker;
    struct core *core = &engine->core;
    if (call->abandoned)
        core->counters.reads_abandoned++;
    else
        count_answer (core, answer);
    count_duration (core, call);
    note_attempt (engine, call, answer);
    trace_answered (engine, call, answer);
    if (ended_tokens_tell (&engine->calls, call, answer, send_late, engine) ||
        revoked_links_start (&engine->calls, call, answer, send_late, engine))
        return;
    struct route_answer finished = *answer;
    if (answer->status == STATUS_OK && call->reader)
        ended_tokens_check_reader (&engine->calls, call, &finished);
    if (answer->status == STATUS_OK && identity_finishes (call->method)) {
        arena_reset (&core->arena);
        enum status status = identity_finish_reply (
            engine->calls.identity, call->method, core->rules >= RULES_2, answer->body, &core->arena, &finished.body);
        if (status != STATUS_OK)
            finished = unreadable;
    }
    if (answer->status == STATUS_OK && call->method->number == METHOD_NUMBER_CLUSTER_JOIN &&
        !joining_finish (&engine->membership, &finished))
        finished = unreadable;
    if (answer->status == STATUS_OK && call->method->number == METHOD_NUMBER_CLUSTER_REMOVE_NODE &&
        !joining_removed (&engine->membership, &finished))
        finished = unreadable;
    bool routed = call->method->class != METHOD_LOCAL && call->method->class != METHOD_FANOUT;
    send_reply (engine, &call->client, call->remote_call, &finished, call->shard, routed);
}

/* ---- calls of clients */

static void refuse_at_door (
    struct engine *engine, const struct front_request *request, const struct route_answer *answer)
{
    if (request->header.has_traceparent)
        trace_refused (engine, &request->header, answer);
    struct core *core = &engine->core;
    core->counters.calls_refused++;
    core->counters.calls_unauthenticated += answer->status == STATUS_UNAUTHENTICATED;
    core->counters.calls_busy += answer->status == STATUS_RESOURCE_EXHAUSTED;
    send_reply (engine, &request->client, request->header.call, answer, 0, false);
}

/* These are repeated with the token that they ended, when their answer was lost; with an Idempotency-Key its request id is asked
 * for first. An ended token gains nothing by it: it can repeat its logout (flows_sessions.c), and change a password
 * by knowing it. */
static bool ends_its_own_token (const struct method *method)
{
    return method->number == METHOD_NUMBER_AUTH_REVOKE || method->number == METHOD_NUMBER_AUTH_CHANGE_PASSWORD ||
           method->number == METHOD_NUMBER_AUTH_ENABLE_FACTOR || method->number == METHOD_NUMBER_AUTH_DISABLE_FACTOR ||
           method->number == METHOD_NUMBER_CALL_TAKE_KEY;
}

static uint64_t wall_ms (const struct engine *engine)
{
    return engine->core.wall_median_ms != 0 ? engine->core.wall_median_ms : clock_wall_ms ();
}

/* What a node answers even while it cannot tell valid tokens from ended ones. The caller is then anonymous. */
static bool is_diagnostic (const struct method *method)
{
    return method->number == METHOD_NUMBER_HEALTH_CHECK || method->number == METHOD_NUMBER_CLUSTER_STATUS ||
           method->number == METHOD_NUMBER_CLUSTER_MEMBERS || method->number == METHOD_NUMBER_CLUSTER_WHERE ||
           method->number == METHOD_NUMBER_REFLECT_SCHEMA;
}

/* Who calls: a verified token, or nobody in particular. */
static bool authenticate (struct engine *engine, const struct front_request *request, const struct method *method,
    struct principal *principal, struct route_answer *refusal)
{
    struct identity_claims *claims = &engine->claims;
    *principal = (struct principal){.kind = PRINCIPAL_KIND_ANONYMOUS};
    bool knows_tokens = catch_up_knows_tokens (&engine->membership);
    if (!knows_tokens && !is_diagnostic (method)) { /* also without a token: a login would get one of an ended secret */
        *refusal = (struct route_answer){.status = STATUS_UNAVAILABLE,
            .reason = "NO_LEADER",
            .message = "this node has not yet received the cluster's current keys from the leader of shard 0; send "
                       "the same request id to another node",
            .retry_after_ms = CALL_RETRY_MS};
        return false;
    }
    if (!request->header.has_token || !knows_tokens) {
        *claims = (struct identity_claims){.kind = PRINCIPAL_KIND_ANONYMOUS};
        return true;
    }
    enum identity_reason reason;
    bool good =
        identity_token_verify (engine->calls.identity, request->header.token, wall_ms (engine), claims, &reason) ==
            STATUS_OK ||
        (reason == IDENTITY_TOKEN_REVOKED && ends_its_own_token (method) && claims->kind == PRINCIPAL_KIND_USER);
    if (!good && request->header.has_address) { /* of a gateway: when its key has ended, its visitors still log in */
        *claims = (struct identity_claims){.kind = PRINCIPAL_KIND_ANONYMOUS};
        return true;
    }
    if (!good) {
        *refusal = (struct route_answer){.status = STATUS_UNAUTHENTICATED,
            .reason = identity_reason_name (reason),
            .message = identity_reason_message (reason)};
        return false;
    }
    if (claims->kind == PRINCIPAL_KIND_GUEST && engine->core.rules < RULES_2) { /* other nodes may not know the kind */
        *refusal = (struct route_answer){
            .status = STATUS_UNIMPLEMENTED, .reason = "UPGRADE_PENDING", .message = SERVICES_UPGRADE_PENDING};
        return false;
    }
    /* A gateway's key is nobody. So are a guest's link outside its booking, and a backup key outside backups. */
    arena_reset (&engine->core.arena);
    if (claims->kind != PRINCIPAL_KIND_GATEWAY_KEY && backup_key_allows (claims, method) &&
        identity_link_allows (claims, method, request->body, &engine->core.arena))
        *principal = (struct principal){claims->principal, claims->kind, claims->roles, claims->second_factor};
    return true;
}

static bool admit (struct engine *engine, const struct front_request *request, const struct principal *principal,
    uint64_t remaining_ms, struct route_answer *refusal)
{
    bool has_deadline = request->header.has_remaining_ms;
    struct route_admission_verdict verdict = route_admit (engine->admission, engine->core.now_ms, &principal->id,
        has_deadline ? (uint32_t) remaining_ms : UINT32_MAX, engine->calls.used);
    switch (verdict.reason) {
    case ROUTE_ADMITTED:
        return true;
    case ROUTE_REFUSED_DEADLINE:
        *refusal = (struct route_answer){.status = verdict.status,
            .reason = "DEADLINE",
            .message = "no time was left when the call arrived; try again with more time"};
        return false;
    case ROUTE_REFUSED_QUEUE:
        *refusal = (struct route_answer){.status = verdict.status,
            .reason = "NODE_BUSY",
            .message = "this node has as many calls in flight as it may; slow down and send the same request id again",
            .retry_after_ms = verdict.retry_after_ms};
        return false;
    case ROUTE_REFUSED_RATE:
        *refusal = (struct route_answer){.status = verdict.status,
            .reason = "RATE_LIMIT",
            .message = "you call more often than your limit allows; wait and send the same request id again",
            .retry_after_ms = verdict.retry_after_ms};
        return false;
    }
    return false;
}

/* Where the call comes from: a gateway says whom it calls for. */
static void take_address (
    struct engine *engine, const struct front_request *request, char out[FRONT_ADDRESS_BYTES_MAX + 1])
{
    const struct request_header *header = &request->header;
    struct identity_claims claims;
    if (header->has_address && header->has_token && header->address.len <= FRONT_ADDRESS_BYTES_MAX &&
        identity_token_verify (engine->calls.identity, header->token, wall_ms (engine), &claims, NULL) == STATUS_OK &&
        claims.kind == PRINCIPAL_KIND_GATEWAY_KEY)
        snprintf (
            out, FRONT_ADDRESS_BYTES_MAX + 1, "%.*s", (int) header->address.len, (const char *) header->address.data);
    else
        front_address (engine->front, out);
}

static bool asks_for_link (const struct method *method)
{
    return method->number == METHOD_NUMBER_AUTH_FORGOT_PASSWORD ||
           method->number == METHOD_NUMBER_AUTH_FORGOT_BY_EMAIL ||
           method->number == METHOD_NUMBER_AUTH_START_REGISTRATION;
}

/* What wrong passwords count against. An e-mail address counts by itself, so that its limit reveals no account. */
static bool read_account (
    const struct method *method, struct bytes body, uint8_t buffer[LOGIN_LEN_MAX], struct bytes *account)
{
    struct check_password_request login; /* it has only the two fields that all these requests share */
    struct email_login_request by_email;
    if (method->number != METHOD_NUMBER_AUTH_LOGIN_BY_EMAIL)
        return codec_decode (&check_password_request_type, body, CODEC_LENIENT, NULL, &login, NULL) == STATUS_OK &&
               login_normalise (login.login, buffer, account) == STATUS_OK;
    if (codec_decode (&email_login_request_type, body, CODEC_LENIENT, NULL, &by_email, NULL) != STATUS_OK)
        return false;
    if (login_normalise (by_email.email, buffer, account) != STATUS_OK || memchr (buffer, '@', account->len) != NULL)
        *account = alias_digest_email (by_email.email, buffer);
    return true;
}

/* C1: whoever tried too many wrong passwords, or registers all the time, waits before anything is hashed. */
static bool throttle (struct engine *engine, const struct method *method, const struct front_request *request,
    struct attempt *attempt, struct route_answer *refusal)
{
    struct core *core = &engine->core;
    uint8_t buffer[LOGIN_LEN_MAX];
    struct bytes account = BYTES_LITERAL ("");
    /* A request for a reset link counts like a registration: against the address, and never against the account. */
    if (!asks_for_link (method) && !read_account (method, request->body, buffer, &account))
        return true; /* the shard's leader says what is wrong with it */
    take_address (engine, request, attempt->address);
    if (method->number == METHOD_NUMBER_AUTH_REGISTER)
        account.len = 0;
    uint32_t retry_after_ms =
        method->number == METHOD_NUMBER_AUTH_START_REGISTRATION
            ? password_throttle_mail_wait_ms (engine->throttle, core->now_ms, bytes_text (attempt->address))
            : 0;
    if (retry_after_ms == 0 && password_throttle_ask (engine->throttle, core->now_ms, account,
                                   bytes_text (attempt->address), &retry_after_ms) == STATUS_OK) {
        memcpy (attempt->account, account.data, account.len);
        attempt->account_len = account.len;
        attempt->request =
            siphash24_joined (engine->calls.callers_seed, request->header.has_request_id ? 0 : core->counters.calls,
                id_bytes (&request->header.request_id), request->body);
        attempt->made = true;
        return true;
    }
    *refusal = (struct route_answer){.status = STATUS_RESOURCE_EXHAUSTED,
        .reason = "TOO_MANY_ATTEMPTS",
        .message = "too many wrong passwords, registrations or reset requests from this address; wait and try again",
        .retry_after_ms = retry_after_ms};
    return false;
}

/* They all begin with login and password, under the same keys. */
static bool costs_a_hash (const struct method *method)
{
    return method->number == METHOD_NUMBER_AUTH_LOGIN || method->number == METHOD_NUMBER_AUTH_REGISTER ||
           method->number == METHOD_NUMBER_AUTH_CHANGE_PASSWORD || method->number == METHOD_NUMBER_AUTH_REDEEM_RESET ||
           method->number == METHOD_NUMBER_AUTH_ENABLE_FACTOR || method->number == METHOD_NUMBER_AUTH_DISABLE_FACTOR ||
           method->number == METHOD_NUMBER_AUTH_CLOSE_ACCOUNT || method->number == METHOD_NUMBER_AUTH_LOGIN_BY_EMAIL ||
           method->number == METHOD_NUMBER_AUTH_LINK_IDENTITY || method->number == METHOD_NUMBER_AUTH_UNLINK_IDENTITY ||
           method->number == METHOD_NUMBER_AUTH_CHANGE_EMAIL;
}

static bool needs_request_id (const struct method *method)
{
    return method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE;
}

static bool check_request (struct engine *engine, const struct front_request *request, const struct method *method,
    struct attempt *attempt, struct route_answer *refusal)
{
    if (method == NULL) {
        *refusal = (struct route_answer){.status = STATUS_UNIMPLEMENTED,
            .reason = "NO_SUCH_METHOD",
            .message = "this node knows no such method; reflect.Schema lists those it knows"};
        return false;
    }
    if (needs_request_id (method) && !request->header.has_request_id) {
        *refusal = (struct route_answer){.status = STATUS_INVALID_ARGUMENT,
            .reason = "REQUEST_ID_NEEDED",
            .message = "a write needs a request id, so that it happens once; add one to the header"};
        return false;
    }
    if (engine->refusing && method->class != METHOD_LOCAL) {
        *refusal = (struct route_answer){.status = STATUS_UNAVAILABLE,
            .reason = "DRAINING",
            .message = "this node is about to stop; send the same request id to another node",
            .retry_after_ms = 1};
        return false;
    }
    if (!new_credentials_fine (&engine->core, method, request->body, refusal))
        return false;
    bool throttled = costs_a_hash (method) || asks_for_link (method);
    return !throttled || throttle (engine, method, request, attempt, refusal);
}

/* Remembers the try with its call; without memory it does not count. */
static void keep_attempt (struct call *call, const struct attempt *attempt)
{
    if (!attempt->made)
        return;
    call->attempt = malloc (sizeof *attempt);
    if (call->attempt != NULL)
        *call->attempt = *attempt;
}

static void start (struct engine *engine, const struct front_request *request)
{
    struct core *core = &engine->core;
    struct calls *calls = &engine->calls;
    struct route_answer refusal = {.status = STATUS_OK};
    struct principal principal;
    struct attempt attempt = {.made = false};
    uint64_t remaining_ms =
        request->header.has_remaining_ms ? request->header.remaining_ms : core->config.limits.call_ms;
    core->counters.calls++;
    const struct method *method = method_by_name (request->header.method);
    if (remaining_ms == 0 && method != NULL && method->number == METHOD_NUMBER_HEALTH_CHECK)
        abandoned_by_client (calls, &request->client, request->header.call);
    if (!check_request (engine, request, method, &attempt, &refusal) ||
        !authenticate (engine, request, method, &principal, &refusal) ||
        !admit (engine, request, &principal, remaining_ms, &refusal)) {
        refuse_at_door (engine, request, &refusal);
        return;
    }
    struct call *call = call_new (calls, CALL_CLIENT, answer_client, engine);
    if (call == NULL) {
        refusal = (struct route_answer){.status = STATUS_RESOURCE_EXHAUSTED,
            .reason = "NODE_BUSY",
            .message = "this node has as many calls in flight as it may; slow down and send the same request id again",
            .retry_after_ms = 10};
        refuse_at_door (engine, request, &refusal);
        return;
    }
    call->write = needs_request_id (method);
    call->method = method;
    call->principal = principal;
    call->token_issued_ms = engine->claims.issued_ms;
    call->token_session = engine->claims.session;
    keep_attempt (call, &attempt);
    call->client = request->client;
    call->remote_call = request->header.call;
    call->deadline_ms = core->now_ms + remaining_ms;
    if (request->header.has_request_id)
        call->request_id = request->header.request_id;
    if (request->header.has_traceparent)
        trace_take (call, request->header.traceparent);
    if (!call_admit_share (calls, call) || !call_in_force (calls, call, request->body))
        return;
    uint32_t hops = request->header.has_hops ? (uint32_t) request->header.hops : 0;
    if (flows_start (calls, call, request->body, engine->claims.kind == PRINCIPAL_KIND_GATEWAY_KEY))
        return;
    if (method->class == METHOD_LOCAL) {
        local_answer (engine, call, request->body);
        return;
    }
    core->work++; /* what is refused or answered here brings the log nothing, and must not change its pace */
    if (call_is_by_mail_link (call) && lookups_start (calls, call, request->body, hops))
        return;
    if (method->class == METHOD_FANOUT)
        fanout_start (calls, call, request->body);
    else if (method->number == METHOD_NUMBER_CLUSTER_REPLACE_NODE)
        replacement_start (&engine->membership, call, request->body, hops);
    else if (method->number == METHOD_NUMBER_CLUSTER_JOIN)
        joining_start (&engine->membership, call, request->body, hops);
    else if (method->number == METHOD_NUMBER_CLUSTER_REMOVE_NODE)
        joining_remove (&engine->membership, call, request->body, hops);
    else if (method->number == METHOD_NUMBER_CLUSTER_KEEP_NODE)
        joining_keep (&engine->membership, call, request->body, hops);
    else if (method->number == METHOD_NUMBER_CLUSTER_SET_REPLICATION)
        resize_start (&engine->membership, call, request->body, hops);
    else if (method->number == METHOD_NUMBER_CLUSTER_OPEN_SHARDS)
        recovery_open_start (&engine->membership, call, request->body, hops);
    else if (!find_common_start (calls, call, request->body) && !lookups_start (calls, call, request->body, hops))
        call_route (calls, call, request->body, hops);
}

void door_drain (struct engine *engine)
{
    struct core *core = &engine->core;
    struct front_request request;
    bool clients = poller_take (&core->poller, WAIT_CLIENTS), calls = poller_take (&core->poller, WAIT_CALLS);
    if ((clients || calls) && !front_watch (engine->front))
        poller_again (&core->poller, WAIT_CLIENTS);
    if (!calls)
        return;
    for (int i = 0; i < REQUESTS_A_TURN; i++) {
        enum status status = front_receive (engine->front, &request);
        if (status == STATUS_NOT_FOUND)
            return;
        if (status == STATUS_OK && failpoint (FAILPOINT_RECEIVE_REQUEST))
            continue;
        if (status == STATUS_OK)
            start (engine, &request);
        else
            core->counters.invalid++;
    }
    poller_again (&core->poller, WAIT_CALLS);
}

/* ---- of other nodes */

void door_forwarded (struct engine *engine, uint32_t node, struct bytes item)
{
    struct core *core = &engine->core;
    struct calls *calls = &engine->calls;
    struct forward_call forward;
    if (failpoint (FAILPOINT_RECEIVE_CALL))
        return;
    if (codec_decode (&forward_call_type, item, CODEC_STRICT, NULL, &forward, NULL) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    if (forward.remaining_ms == 0 && forward.method == METHOD_NUMBER_HEALTH_CHECK) {
        abandoned_by_peer (calls, node, forward.call);
        return;
    }
    core->counters.forwarded_in++;
    core->work++;
    const struct method *method = method_by_number (forward.method);
    struct call *call = forward_taken (calls, node, forward.call);
    if (method == NULL || call == NULL) {
        struct route_answer answer = {.status = method == NULL ? STATUS_UNIMPLEMENTED : STATUS_RESOURCE_EXHAUSTED,
            .reason = method == NULL ? "NO_SUCH_METHOD" : "NODE_BUSY",
            .message = method == NULL ? "the shard's leader does not know this method; update all nodes"
                                      : "the shard's leader has as many calls in flight as it may; slow down",
            .retry_after_ms = method == NULL ? 0 : 10};
        forward_reply (core, node, forward.call, &answer);
        if (call != NULL)
            call_free (calls, call);
        return;
    }
    call->method = method;
    call->write = method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE;
    call->shard = (uint32_t) forward.shard;
    call->principal = actor_principal (&forward.actor);
    call->request_id = forward.request_id;
    call->relays = (uint8_t) forward.relays;
    call->deadline_ms = core->now_ms + forward.remaining_ms;
    if (!call_admit_share (calls, call) || read_barrier_report (calls, call) ||
        (method->number == METHOD_NUMBER_CLUSTER_PLACEMENT && placement_record_tell (&engine->membership, call)))
        return;
    if (method->class == METHOD_LOCAL)
        local_answer (engine, call, forward.body);
    else
        call_route (calls, call, forward.body, forward.has_relays ? 0 : (uint32_t) forward.hops);
}
