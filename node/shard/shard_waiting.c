/* A leader looks whether those who wait for what several shards have can get it now, and has them tried: node/services/booking/txn/txn_wait.c. Nothing
 * of it is stored; looking writes nothing.
 */
#include <string.h>

#include "node/services/booking/txn/txn.h"
#include "node/shard/shard_tasks.h"

#define LOOK_EVERY_MS 500
#define TURN_LOOK_MS 10
#define PATIENCE_MS 3000
#define TRY_AGAIN_MS 5000 /* each try is written to several logs */

static void look_on (struct shard *self, struct shard_look *look)
{
    struct txn_ask what;
    uint64_t log_ms = log_time_now (&self->log_time, self->now_ms, self->wall_median_ms);
    look->token = 0;
    if (!shard_task_txn_look (self, look, log_ms, &what))
        return;
    look->shard = what.shard;
    look->token = (uint64_t) SHARD_ASK_LOOK << 56 | (self->status.term & 0xffffff) << 32 | ++self->waits.serial;
    output_reserve (&self->asks, &self->asks_size, self->asks_count + 1, sizeof *self->asks);
    self->asks[self->asks_count++] = (struct shard_ask){.token = look->token,
        .shard = what.shard,
        .patience_ms = PATIENCE_MS,
        .method = method_by_number (what.method),
        .body = output_copy (&self->output, what.body)};
}

static bool is_busy (const struct shard *self, const struct shard_look *look)
{
    return look->token != 0 || self->now_ms < look->again_ms;
}

static bool is_looked_at (const struct shard *self, const struct id *waiting)
{
    for (size_t i = 0; i < SHARD_LOOKS_MAX; i++)
        if (is_busy (self, &self->waits.looks[i]) && id_equal (&self->waits.looks[i].waiting, waiting))
            return true;
    return false;
}

void shard_waiting_step (struct shard *self)
{
    struct shard_waiting *waits = &self->waits;
    bool is_due = self->now_ms >= waits->next_ms;
    bool has_turns = (is_due || waits->may_have_turns) && shard_ready (self) && txn_has_turns (&self->state);
    waits->may_have_turns = false;
    if (!is_due && !has_turns)
        return;
    waits->has_turns = has_turns;
    waits->next_ms = shard_next_check_ms (self, has_turns ? TURN_LOOK_MS : LOOK_EVERY_MS);
    if (self->rules < RULES_2 || !shard_ready (self) || self->shard == 0)
        return;
    for (size_t i = 0; i < SHARD_LOOKS_MAX; i++) {
        struct shard_look *look = &waits->looks[i];
        if (is_busy (self, look))
            continue;
        bool may_wrap = i == 0 && !id_is_zero (&waits->last);
        if (!txn_next_waiting (&self->state, &waits->last) &&
            !(may_wrap && txn_next_waiting (&self->state, &waits->last)))
            return; /* from the first one again */
        if (is_looked_at (self, &waits->last))
            continue;
        *look = (struct shard_look){.waiting = waits->last};
        look_on (self, look);
    }
}

/* Somebody may have been quicker. If anything else is wrong, that may last. */
static void take_tried (struct shard *self, struct shard_look *look, const struct shard_event *event)
{
    const char *reason = event->answered.reason != NULL ? event->answered.reason : "";
    if (event->answered.status == STATUS_INVALID_ARGUMENT ||
        (event->answered.status == STATUS_FAILED_PRECONDITION && strcmp (reason, "SOLD_OUT") != 0))
        look->again_ms = self->now_ms + TRY_AGAIN_MS;
}

void shard_waiting_answered (struct shard *self, const struct shard_event *event)
{
    size_t i = 0;
    while (i < SHARD_LOOKS_MAX && self->waits.looks[i].token != event->answered.token)
        i++;
    if (i == SHARD_LOOKS_MAX)
        return; /* of an earlier leadership */
    struct shard_look *look = &self->waits.looks[i];
    struct txn_look_reply reply;
    look->token = 0;
    if (look->shard == self->shard)
        take_tried (self, look, event);
    else if (event->answered.status == STATUS_OK &&
             codec_decode (&txn_look_reply_type, event->answered.body, CODEC_STRICT, NULL, &reply, NULL) == STATUS_OK &&
             reply.free)
        look_on (self, look);
}

void shard_waiting_begin (struct shard *self)
{
    memset (&self->waits.looks, 0, sizeof self->waits.looks);
    self->waits.next_ms = self->now_ms;
}
