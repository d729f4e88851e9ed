/* Asks of the shards that are led here, each a call of the node's own (shard.h, duty 8). They are sent when all shards have ended their turn,
 * since an answer may come at once, and steps the shard that asked. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/calls/calls.h"
#include "schemas/generated/events.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/planted.h"

#define PEOPLE_MAX EVENTS_TELL_REQUEST_PRINCIPALS_COUNT_MAX

struct ask {
    struct ask *next;
    uint32_t from, shard;
    uint64_t token, patience_ms;
    const struct method *method; /* NULL: it is an answer, which waits until its shard has ended its turn */
    enum status status;
    char reason[ROUTE_REASON_SIZE];
    size_t len;
    uint8_t body[];
};

static struct ask *ask_new (const struct ask *what, struct bytes body)
{
    struct ask *ask = malloc (sizeof *ask + body.len);
    maitre_assert (ask != NULL);
    *ask = *what;
    ask->next = NULL;
    ask->len = body.len;
    if (body.len > 0)
        memcpy (ask->body, body.data, body.len);
    return ask;
}

static void append (struct calls *calls, const struct ask *what, struct bytes body)
{
    struct ask *ask = ask_new (what, body);
    if (ask->method != NULL && ask->method->number == METHOD_NUMBER_EVENTS_TELL && calls->core->rules >= RULES_5) {
        ask->next = calls->tells[ask->shard];
        calls->tells[ask->shard] = ask;
        calls->has_tells = true;
        return;
    }
    if (calls->asks_last == NULL)
        calls->asks_first = ask;
    else
        calls->asks_last->next = ask;
    calls->asks_last = ask;
}

void asks_take (struct calls *calls, uint32_t shard, const struct shard_effects *effects)
{
    for (size_t i = 0; i < effects->asks_count; i++) {
        const struct shard_ask *from = &effects->asks[i];
        struct ask ask = {.from = shard,
            .shard = from->shard,
            .token = from->token,
            .patience_ms = from->patience_ms,
            .method = from->method};
        append (calls, &ask, from->body);
    }
}

static void tell (struct calls *calls, uint32_t shard, uint64_t token, const struct route_answer *answer)
{
    struct core *core = calls->core;
    struct replica *replica = replica_of (core, shard);
    failpoint_pass (FAILPOINT_RECEIVE_ASKED);
    if (token == 0 || replica == NULL || replica->dead)
        return;
    struct shard_event event = {.type = SHARD_EVENT_ANSWERED,
        .answered = {.token = token,
            .status = answer->status,
            .reason = answer->reason,
            .message = answer->message,
            .body = answer->body}};
    replica_step (core, replica, &event);
}

static void free_asks (struct ask **list)
{
    while (*list != NULL) {
        struct ask *ask = *list;
        *list = ask->next;
        free (ask);
    }
}

static void answered (void *asker, struct call *call, const struct route_answer *answer)
{
    if (call->method->number == METHOD_NUMBER_TXN_PREPARE && answer->status == STATUS_OK)
        failpoint_pass (FAILPOINT_COORDINATOR_VOTE);
    for (const struct ask *ask = call->asks; ask != NULL; ask = ask->next) {
        if (ask->from != call->shard) {
            tell (asker, ask->from, ask->token, answer);
            continue;
        }
        /* It asked itself, and its effects are being carried out. */
        struct ask later = {.from = ask->from, .token = ask->token, .status = answer->status};
        snprintf (later.reason, sizeof later.reason, "%s", answer->reason != NULL ? answer->reason : "");
        append (asker, &later, answer->body);
    }
    free_asks (&call->asks);
}

/* txn.Follow also carries aborted attempts, messages, and what participants report. */
static bool has_decision (struct arena scratch, struct bytes body)
{
    struct txn_follow_request request;
    if (codec_decode (&txn_follow_request_type, body, CODEC_STRICT, &scratch, &request, NULL) != STATUS_OK)
        return false;
    for (size_t i = 0; i < request.news_count; i++)
        if (request.news[i].has_state && request.news[i].has_taken)
            return true;
    return false;
}

void asks_pass_step (const struct core *core, const struct method *method, struct bytes body, enum failpoint_id prepare,
    enum failpoint_id decision)
{
    if (method->number == METHOD_NUMBER_TXN_PREPARE)
        failpoint_pass (prepare);
    else if (method->number == METHOD_NUMBER_TXN_FOLLOW && core->config.faults && has_decision (core->arena, body))
        failpoint_pass (decision);
}

/* One call for a list of asks, which it takes over. */
static void send (struct calls *calls, struct ask *asks, struct bytes body)
{
    static const struct route_answer busy = {.status = STATUS_UNAVAILABLE, .reason = "NODE_BUSY"};
    asks_pass_step (calls->core, asks->method, body, FAILPOINT_COORDINATOR_PREPARE, FAILPOINT_COORDINATOR_DECISION);
    bool lost = failpoint (FAILPOINT_SEND_ASK_BEFORE);
    struct call *call = lost ? NULL : call_own (calls, asks->method->number, asks->patience_ms, answered, calls);
    if (call == NULL) {
        for (const struct ask *ask = asks; ask != NULL; ask = ask->next)
            tell (calls, ask->from, ask->token, &busy);
        free_asks (&asks);
        return;
    }
    call->shard = asks->shard;
    call->asks = asks;
    call_route (calls, call, body, 0);
    failpoint_pass (FAILPOINT_SEND_ASK_AFTER);
}

/* False if there is no room for its people. */
static bool add_people (struct events_tell_request *all, const struct ask *ask, struct arena *arena)
{
    struct events_tell_request one;
    arena_reset (arena);
    enum status status =
        codec_decode (&events_tell_request_type, bytes_of (ask->body, ask->len), CODEC_STRICT, arena, &one, NULL);
    maitre_assert (status == STATUS_OK);
    if (all->principals_count + one.principals_count > PEOPLE_MAX)
        return false;
    for (size_t i = 0; i < one.principals_count; i++) {
        all->principals[all->principals_count++] = one.principals[i];
        all->shards[all->shards_count++] = one.shard;
    }
    return true;
}

/* Joins as many asks for events.Tell as fit into one call. Otherwise nearly every new customer would cost a log entry. */
static void send_tells (struct calls *calls, struct ask **list)
{
    struct id principals[PEOPLE_MAX] = {0};
    uint64_t shards[PEOPLE_MAX];
    struct ask *joined = *list, **rest = &joined;
    struct events_tell_request all = {.shard = joined->from, .principals = principals, .shards = shards};
    while (*rest != NULL && add_people (&all, *rest, &calls->core->arena))
        rest = &(*rest)->next;
    *list = *rest;
    *rest = NULL;
    maitre_assert (joined != NULL);
    all.to = principals[0];
    all.has_shards = joined->next != NULL && !PLANTED (PLACES_JOINED_AS_ONE);
    uint8_t body[EVENTS_TELL_REQUEST_ENCODED_MAX];
    size_t len;
    enum status status = codec_encode (&events_tell_request_type, &all, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    send (calls, joined, bytes_of (body, len));
}

void asks_send (struct calls *calls)
{
    for (uint32_t shard = 1; calls->has_tells && shard <= calls->core->config.shards; shard++)
        while (calls->tells[shard] != NULL)
            send_tells (calls, &calls->tells[shard]);
    calls->has_tells = false;
    while (calls->asks_first != NULL) { /* an answer may come at once, and joins them */
        struct ask *ask = calls->asks_first;
        struct route_answer answer = {
            .status = ask->status, .reason = ask->reason, .body = bytes_of (ask->body, ask->len)};
        calls->asks_first = ask->next;
        if (calls->asks_first == NULL)
            calls->asks_last = NULL;
        if (ask->method == NULL)
            tell (calls, ask->from, ask->token, &answer);
        else
            send (calls, ask_new (ask, bytes_of (NULL, 0)), answer.body); /* an answer may free that copy at once */
        free (ask);
    }
}

void asks_close (struct calls *calls)
{
    for (uint32_t i = 0; calls->table != NULL && i < calls->core->config.limits.calls; i++)
        free_asks (&calls->table[i].asks);
    free_asks (&calls->asks_first);
    calls->asks_last = NULL;
}
