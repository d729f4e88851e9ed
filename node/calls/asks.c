/* Asks of the shards that are led here, each a call of the node's own (shard.h, duty 8). They are sent when all shards have ended their turn,
 * since an answer may come at once, and steps the shard that asked. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/calls/calls.h"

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

static void append (struct calls *calls, const struct ask *what, struct bytes body)
{
    struct ask *ask = malloc (sizeof *ask + body.len);
    maitre_assert (ask != NULL);
    *ask = *what;
    ask->next = NULL;
    ask->len = body.len;
    if (body.len > 0)
        memcpy (ask->body, body.data, body.len);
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

static void answered (void *asker, struct call *call, const struct route_answer *answer)
{
    struct ask later = {.from = call->part, .token = call->remote_call, .status = answer->status};
    snprintf (later.reason, sizeof later.reason, "%s", answer->reason != NULL ? answer->reason : "");
    if (call->shard == call->part) /* it asked itself, and its effects are being carried out */
        append (asker, &later, answer->body);
    else
        tell (asker, call->part, call->remote_call, answer);
}

static void send (struct calls *calls, const struct ask *ask)
{
    bool lost = failpoint (FAILPOINT_SEND_ASK_BEFORE);
    struct call *call = lost ? NULL : call_own (calls, ask->method->number, ask->patience_ms, answered, calls);
    if (call == NULL) {
        struct route_answer busy = {.status = STATUS_UNAVAILABLE, .reason = "NODE_BUSY"};
        tell (calls, ask->from, ask->token, &busy);
        return;
    }
    call->shard = ask->shard;
    call->part = ask->from;
    call->remote_call = ask->token;
    call_route (calls, call, bytes_of (ask->body, ask->len), 0);
    failpoint_pass (FAILPOINT_SEND_ASK_AFTER);
}

void asks_send (struct calls *calls)
{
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
            send (calls, ask);
        free (ask);
    }
}

void asks_close (struct calls *calls)
{
    while (calls->asks_first != NULL) {
        struct ask *ask = calls->asks_first;
        calls->asks_first = ask->next;
        free (ask);
    }
    calls->asks_last = NULL;
}
