/* Serves a read once its leader is confirmed and the state has reached its index. */
#include "node/shard/shard_internal.h"

static void refuse_reader (struct shard *self, uint64_t token)
{
    shard_calls_refuse (self, token, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_READERS",
        "too many readers wait for events of this shard; read without wait_ms, or come back later", 1000);
}

void shard_calls_read_done (
    struct shard *self, const struct shard_call *call, const struct services_reply *reply, uint64_t index)
{
    /* Who leads no more hears of nothing new in time: the empty page is the answer, and the caller goes on at the next leader. */
    if (self->status.role != RAFT_LEADER || (!reply->needs_votes && reply->watch.wait_ms == 0))
        shard_calls_reply (self, call->token, reply);
    else if (reply->needs_votes)
        shard_txn_quote (self, call);
    else if (!shard_readers_park (self, call, &reply->watch, index))
        refuse_reader (self, call->token);
}

static void read_serve (struct shard *self, struct waiting_call *waiting)
{
    maitre_assert (waiting->kind == WAITING_ROUND || waiting->kind == WAITING_STATE);
    maitre_assert (waiting->kind != WAITING_STATE || waiting->index <= self->applied);
    struct services_reply reply = {.status = STATUS_OK};
    struct shard_call call = waiting->call;
    uint32_t number = shard_calls_number (self, waiting);
    if (shard_budget_read (self, &call, NULL, NULL, &reply))
        shard_calls_read_done (self, &call, &reply, self->applied); /* which may move the slots */
    shard_calls_done (self, &self->waiting[number - 1]);
}

void shard_calls_read_result (struct shard *self, const struct raft_read_result *result)
{
    uint32_t number = (uint32_t) result->read_id;
    maitre_assert (number >= 1);
    maitre_assert (number <= self->waiting_size);
    struct waiting_call *waiting = &self->waiting[number - 1];
    if (waiting->kind != WAITING_ROUND || waiting->generation != (uint32_t) (result->read_id >> 32))
        return; /* answered when the leadership was lost */
    maitre_assert (shard_is_read (waiting->call.method));
    if (!result->ok) {
        uint64_t token = waiting->call.token;
        shard_calls_done (self, waiting);
        shard_calls_refuse_not_leader (self, token);
        return;
    }
    if (self->applied >= result->index) {
        read_serve (self, waiting);
        return;
    }
    maitre_assert (result->index <= self->status.commit);
    waiting->kind = WAITING_STATE;
    waiting->index = result->index;
    self->state_waiting++;
}

void shard_calls_serve_reads (struct shard *self)
{
    for (size_t i = 0; i < self->waiting_size && self->state_waiting > 0; i++) {
        struct waiting_call *waiting = &self->waiting[i];
        if (waiting->kind != WAITING_STATE || waiting->index > self->applied)
            continue;
        read_serve (self, waiting);
    }
    maitre_assert (self->state_waiting <= self->waiting_used);
}
