/* What nodes and leaders do around the services, without a network: node/shard and node/calls in small. */
#include "node/services/billing/pay_calls/pay.h"
#include "node/services/booking/txn/txn.h"
#include "schemas/runtime/placement_hash.h"
#include "test/calls/calls.h"
#include "test/support/rules_in_force.h"

#define HASH "$argon2id$v=19$m=8,t=1,p=1$c2FsdHNhbHQ$aGFzaGhhc2g"
#define ASKS_MAX 16
#define TIMER_ROUNDS_MAX 5000 /* each may serve only one entry of a full waiting list */

static void carry_out (struct calls_shard *shard, struct calls_call *call, struct bytes body);

static struct bytes keep (struct calls_world *world, struct bytes bytes)
{
    return bytes.len > 0 ? bytes_of (arena_copy (&world->step_arena, bytes.data, bytes.len), bytes.len) : bytes;
}

static const char *keep_text (struct calls_world *world, const char *text)
{
    return text != NULL ? arena_copy (&world->step_arena, text, strlen (text) + 1) : "";
}

static struct bytes encode (struct calls_world *world, const struct codec_type *type, const void *value)
{
    size_t len = 0;
    uint8_t *body = arena_alloc (&world->step_arena, type->encoded_max);
    maitre_assert (body != NULL);
    enum status status = codec_encode (type, value, body, type->encoded_max, &len);
    maitre_assert (status == STATUS_OK);
    return bytes_of (body, len);
}

/* A call of one shard to another. */
static struct services_reply ask (struct calls_world *world, uint32_t shard, uint32_t number, struct bytes body)
{
    struct calls_call call = {.method = method_by_number (number), .caller = &calls_node};
    call.request = calls_zero (&world->step_arena, call.method->request->size);
    enum status status =
        codec_decode (call.method->request, body, CODEC_STRICT, &world->step_arena, call.request, NULL);
    maitre_assert (status == STATUS_OK);
    carry_out (&world->shards[shard], &call, body);
    return call.reply;
}

static struct services_reply ask_txn (struct calls_world *world, struct txn_ask what)
{
    return ask (world, what.shard, what.method, what.body);
}

static bool read_reply (
    struct calls_world *world, struct services_reply reply, const struct codec_type *type, void *value)
{
    return reply.status == STATUS_OK &&
           codec_decode (type, reply.body, CODEC_STRICT, &world->step_arena, value, NULL) == STATUS_OK;
}

static void propose (struct calls_shard *shard, struct calls_call *call, struct bytes body, struct bytes prepared)
{
    struct calls_world *world = shard->world;
    size_t len = 0, size = body.len + prepared.len + 256;
    uint8_t *payload = calls_zero (&world->step_arena, size);
    enum status status = services_encode_command (
        call->method, &call->caller->principal, &call->request_id, world->now_ms, body, prepared, payload, size, &len);
    maitre_assert (status == STATUS_OK);
    shard->world->apply (shard, bytes_of (payload, len), call);
}

static bool is_verdict (enum status vote)
{
    return vote != STATUS_ABORTED && vote != STATUS_RESOURCE_EXHAUSTED && vote != STATUS_UNIMPLEMENTED;
}

/* One attempt at a two-phase commit. Now and then the leader is lost after the votes, and the parts stay undecided. */
static void coordinate (struct calls_shard *shard, struct calls_call *call, struct bytes body)
{
    struct calls_world *world = shard->world;
    struct txn_ask asks[TXN_PARTS_MAX];
    struct txn_answer votes[TXN_PARTS_MAX];
    struct txn_call from = {call->method, call->caller->principal, call->request_id, body};
    uint64_t attempt = ++world->attempts, version = 0;
    size_t count = machine_rules (&shard->state)
                       ->txn_asks (&shard->config, &shard->state, &from, attempt, &version, &world->step_arena, asks);
    bool decides = true;
    for (size_t i = 0; i < count; i++) {
        struct services_reply vote = ask_txn (world, asks[i]);
        votes[i] = (struct txn_answer){vote.status, bytes_text (vote.reason), bytes_text (vote.message), vote.body};
        decides = decides && is_verdict (vote.status);
    }
    call->reply = (struct services_reply){.status = STATUS_UNAVAILABLE, .reason = "PART_FAILED"};
    if (!world->reliable && calls_chance (world, 3))
        return;
    if (decides)
        propose (
            shard, call, body, txn_votes (votes, count, version, services_rules (&shard->state), &world->step_arena));
    struct services_reply reply = call->reply;
    if (reply.status == STATUS_OK && !reply.replayed && !reply.waits)
        return;
    reply.reason = keep_text (world, reply.reason);
    reply.message = keep_text (world, reply.message);
    reply.body = keep (world, reply.body);
    for (size_t i = 0; i < count; i++)
        (void) ask_txn (world, txn_give_up (&shard->config, &asks[i].about, attempt, attempt, &world->step_arena));
    call->reply = reply;
}

/* What node/identity makes of passwords and refresh tokens. Most of them are right. */
static struct bytes verify (struct calls_world *world, struct calls_call *call, const struct services_prepare *prepare)
{
    uint8_t *verdict = calls_zero (&world->step_arena, 1 + ID_SIZE + 8 + sizeof HASH);
    if (prepare->kind == SERVICES_PREPARE_HASH)
        return BYTES_LITERAL (HASH);
    call->proved = calls_chance (world, 80) || world->reliable;
    verdict[0] = call->proved;
    if (prepare->kind == SERVICES_PREPARE_REFRESH) {
        const struct refresh_request *request = call->request;
        memcpy (verdict + 1, request->session.b, ID_SIZE);
        bytes_put_u64 (verdict + 1 + ID_SIZE, request->sequence);
        return bytes_of (verdict, 1 + ID_SIZE + 8);
    }
    bytes_put_u64 (verdict + 1, prepare->credentials_version);
    memcpy (verdict + 1 + 8, HASH, sizeof HASH);
    return bytes_of (verdict, 1 + 8 + (prepare->kind == SERVICES_PREPARE_CHANGE ? sizeof HASH - 1 : 0));
}

static void write_call (struct calls_shard *shard, struct calls_call *call, struct bytes body)
{
    struct calls_world *world = shard->world;
    struct services_prepare prepare;
    struct bytes logged;
    machine_prepare (&shard->config, &shard->state, call->method, &call->caller->principal, &call->request_id, body,
        &world->service_arena, &prepare, &logged, &call->reply);
    if (prepare.kind == SERVICES_PREPARE_PARTS)
        coordinate (shard, call, body);
    else if (prepare.kind == SERVICES_PREPARE_NONE)
        propose (shard, call, logged, (struct bytes){0});
    else if (prepare.kind != SERVICES_PREPARE_DONE)
        propose (shard, call, logged, verify (world, call, &prepare));
}

/* A quote may need the votes of other shards. */
static void read_call (struct calls_shard *shard, struct calls_call *call, struct bytes body)
{
    struct calls_world *world = shard->world;
    const struct principal *caller = &call->caller->principal;
    struct read_input input = {
        .config = &shard->config, .method = call->method, .principal = *caller, .body = body, .time_ms = world->now_ms};
    world->read (shard, &input, &call->reply);
    if (!call->reply.needs_votes)
        return;
    struct txn_ask asks[TXN_PARTS_MAX];
    struct txn_answer answers[TXN_PARTS_MAX];
    struct txn_call from = {call->method, *caller, call->request_id, body};
    struct services_votes votes = {.answers = answers};
    votes.count = machine_rules (&shard->state)
                      ->txn_asks (&shard->config, &shard->state, &from, ++world->attempts, &votes.version,
                          &world->step_arena, asks);
    call->reply = (struct services_reply){.status = STATUS_UNAVAILABLE, .reason = "PART_FAILED"};
    for (size_t i = 0; i < votes.count; i++) {
        struct services_reply vote = ask_txn (world, asks[i]);
        answers[i] = (struct txn_answer){vote.status, bytes_text (vote.reason), bytes_text (vote.message), vote.body};
        if (!is_verdict (vote.status))
            return;
    }
    arena_reset (&world->service_arena);
    input.votes = &votes;
    world->read (shard, &input, &call->reply);
}

static void carry_out (struct calls_shard *shard, struct calls_call *call, struct bytes body)
{
    struct calls_world *world = shard->world;
    struct services_reply *reply = &call->reply;
    uint32_t hash = 0;
    if (id_is_zero (&call->request_id))
        call->request_id =
            calls_new_id (world, method_routing_hash (call->method, call->request, &hash) == STATUS_OK ? hash : 0);
    calls_report_call (world, call, body);
    arena_reset (&world->service_arena);
    if (call->method->class == METHOD_WRITE || call->method->class == METHOD_SYSTEM_WRITE)
        write_call (shard, call, body);
    else
        read_call (shard, call, body);
    reply->reason = keep_text (world, reply->reason);
    reply->message = keep_text (world, reply->message);
    reply->body = keep (world, reply->body);
    calls_report_reply (call);
    if (reply->status == STATUS_INTERNAL || reply->status == STATUS_DATA_LOSS)
        calls_fail (reply->message, NULL);
    if (world->changes_count > 0)
        calls_fail ("the state changed outside a log entry", NULL);
}

/* A field of a decoded map; NULL when the type lacks it or it is absent. */
static const void *field_of (const struct codec_type *type, const uint8_t *map, const char *name)
{
    const struct codec_field *field = codec_field_by_name (type, bytes_text (name));
    return field != NULL && (!field->optional || *(const bool *) (map + field->has_offset)) ? map + field->offset
                                                                                            : NULL;
}

/* A reply that says when a user changed makes the node end tokens: those of the session that it names, or all of the
 * user's (node/calls/ended_tokens.c). A session that the call removed was the user's own, and gets a name that
 * nothing else has; any other id is taken as it stands, so that the services cannot rely on the node to disarm it. */
static void end_tokens (struct calls_world *world, const struct calls_call *call)
{
    const struct codec_type *type = call->method->reply;
    if (codec_field_by_name (type, BYTES_LITERAL ("changed_ms")) == NULL)
        return;
    const uint8_t *reply = calls_decode (world, type, call->reply.body);
    const struct id *user = field_of (type, reply, "user"), *session = field_of (type, reply, "session");
    const uint64_t *changed_ms = field_of (type, reply, "changed_ms"), *roles = field_of (type, reply, "roles"),
                   *revoked = field_of (type, reply, "revoked");
    if (user == NULL || changed_ms == NULL)
        return;
    struct end_tokens_request request = {.id = *user,
        .at_ms = *changed_ms,
        .ends = roles == NULL || *roles == 0,
        .has_roles = roles != NULL,
        .roles = roles != NULL ? *roles : 0};
    bool old = services_rules (&calls_shard_of (world, user)->rows) < RULES_3; /* its replies cannot change */
    if (session != NULL)
        request.id = old || (revoked != NULL && *revoked > 0) ? calls_new_id (world, 0) : *session;
    (void) ask (world, 0, METHOD_NUMBER_AUTH_END_TOKENS, encode (world, &end_tokens_request_type, &request));
}

void calls_send (struct calls_world *world, struct calls_call *call)
{
    const struct method *method = call->method;
    uint32_t hash = (uint32_t) calls_below (world, CALLS_SHARDS), shard = 0;
    if (world->cluster != NULL) {
        world->cluster->send (call);
        return;
    }
    call->reply = (struct services_reply){.status = STATUS_INVALID_ARGUMENT, .reason = "NO_ROUTE"};
    if (method->route != ROUTE_NONE && method_routing_hash (method, call->request, &hash) != STATUS_OK)
        return;
    if (method->class != METHOD_SYSTEM_READ && method->class != METHOD_SYSTEM_WRITE)
        shard = placement_shard (hash, CALLS_SHARDS);
    if (!calls_short_name_steps (world, call) || !calls_signup_step (world, call))
        return;
    if (world->edit_request != NULL && world->savepoints == 0)
        world->edit_request (world, call);
    size_t favours = world->favours_count;
    world->cause = call;
    calls_note_favours (world, call);
    carry_out (&world->shards[shard], call, encode (world, method->request, call->request));
    if (call->reply.status != STATUS_OK)
        world->favours_count = favours;
    else
        end_tokens (world, call);
    world->cause = NULL;
}

/* ---- the shards' own work */

static void run_timers (struct calls_shard *shard)
{
    uint8_t payload[64];
    size_t len = 0;
    for (unsigned round = 0;
         test_due_timer (&shard->config, &shard->state, shard->world->now_ms, payload, sizeof payload, &len); round++) {
        if (round == TIMER_ROUNDS_MAX)
            calls_fail ("a timer stays due", NULL);
        shard->world->apply (shard, bytes_of (payload, len), NULL);
    }
}

static void send_news (struct calls_shard *shard, uint32_t to)
{
    struct calls_world *world = shard->world;
    struct txn_place place = {0};
    struct txn_ask what;
    struct txn_follow_reply answer;
    uint64_t heard = 0, index = 0;
    uint32_t rows = 0;
    while (machine_rules (&shard->state)
               ->txn_news (&shard->config, &shard->state, to, &place, &index, &rows, &world->step_arena, &what)) {
        struct services_reply reply = ask_txn (world, what);
        if (strcmp (reply.reason, "UPGRADE_PENDING") == 0 &&
            services_rules (&world->shards[to].rows) < services_rules (&shard->rows))
            break; /* the leader sends it again until the other shard has been upgraded too (node/shard/shard_txn.c) */
        if (!read_reply (world, reply, &txn_follow_reply_type, &answer))
            calls_fail ("a shard refuses news of a booking", &what.about);
        if (answer.news_count > 0) {
            (void) ask_txn (
                world, txn_pass_on (shard->config.shard, answer.news, answer.news_count, &world->step_arena));
            break;
        }
        heard = index;
    }
    uint8_t payload[64];
    size_t len = 0;
    if (heard > 0 && txn_encode_followed (to, heard, world->now_ms, payload, sizeof payload, &len) == STATUS_OK)
        shard->world->apply (shard, bytes_of (payload, len), NULL);
}

static void settle_doubts (struct calls_shard *shard)
{
    struct calls_world *world = shard->world;
    struct txn_ask asks[ASKS_MAX];
    struct txn_settle_reply answer;
    struct id behind = {{0}};
    size_t count = machine_rules (&shard->state)
                       ->txn_doubts (&shard->config, &shard->state, &behind, world->now_ms - TXN_DOUBT_MS,
                           &world->step_arena, asks, ASKS_MAX);
    for (size_t i = 0; i < count; i++)
        if (read_reply (world, ask_txn (world, asks[i]), &txn_settle_reply_type, &answer) && !answer.decided)
            (void) ask_txn (world,
                txn_give_up (&shard->config, &asks[i].about, asks[i].attempt, asks[i].attempt, &world->step_arena));
}

static void serve_waiting (struct calls_shard *shard)
{
    struct calls_world *world = shard->world;
    struct id waiting = {{0}};
    while (txn_next_waiting (&shard->state, &waiting)) {
        struct txn_ask what = {.shard = 0};
        struct txn_look_reply look = {.free = true};
        while (look.free && machine_rules (&shard->state)
                                ->txn_look (&shard->config, &shard->state, &waiting, what.shard, world->now_ms,
                                    &world->step_arena, &what))
            if (!read_reply (world, ask_txn (world, what), &txn_look_reply_type, &look) ||
                what.method == METHOD_NUMBER_TXN_TRY)
                break;
    }
}

static void run_payment_steps (struct calls_shard *shard)
{
    struct calls_world *world = shard->world;
    struct pay_ask asks[ASKS_MAX];
    struct pay_place place = {0};
    size_t count =
        machine_rules (&shard->state)
            ->pay_asks (&shard->config, &shard->state, world->now_ms, &place, &world->step_arena, asks, ASKS_MAX);
    for (size_t i = 0; i < count; i++) {
        struct services_reply reply = ask (world, asks[i].shard, asks[i].method, asks[i].body);
        if (reply.status != STATUS_OK || asks[i].method != METHOD_NUMBER_PAY_DRAW ||
            (!world->reliable && calls_chance (world, 5)))
            continue; /* a report that is lost makes the step happen again */
        struct pay_ask report = pay_reported (&shard->config, &asks[i], reply.body, &world->step_arena);
        (void) ask (world, report.shard, report.method, report.body);
    }
}

static void notify_and_pay (struct calls_shard *shard)
{
    for (uint32_t to = txn_news_shard (&shard->state, 1); to != 0; to = txn_news_shard (&shard->state, to + 1))
        send_news (shard, to);
    run_payment_steps (shard);
}

void calls_settle (struct calls_world *world)
{
    for (size_t round = 0; round < 3 && world->cluster == NULL;
         round++) /* from a part to its whole, to the other parts, and back */
        for (size_t i = 1; i <= CALLS_SHARDS; i++)
            notify_and_pay (&world->shards[i]);
}

void calls_background (struct calls_shard *shard)
{
    if (shard->world->cluster != NULL) {
        shard->world->cluster->catch_up ();
        return;
    }
    run_timers (shard);
    if (shard->config.shard == 0)
        return;
    notify_and_pay (shard);
    if (calls_chance (shard->world, 20)) {
        settle_doubts (shard);
        serve_waiting (shard);
    }
}

void calls_catch_up (struct calls_world *world)
{
    for (size_t i = 1; i <= CALLS_SHARDS; i++)
        run_timers (&world->shards[i]);
    calls_settle (world);
    for (size_t i = 1; i <= CALLS_SHARDS; i++)
        serve_waiting (&world->shards[i]);
    calls_settle (world);
}
