/* How calls travel and are confirmed. These checks need no failure at the right moment to notice a missing step. */
#include "node/engine/engine_internal.h"
#include "test/sim/nodes/history.h"

void (*history_on_call) (const struct shard_call *call);

static bool is_read (const struct method *method)
{
    return method->class == METHOD_READ || method->class == METHOD_SYSTEM_READ || method->class == METHOD_FANOUT;
}

void observer_calls_event (struct observed_replica *self, const struct shard_event *event)
{
    if (event->type == SHARD_EVENT_RAFT && event->raft->type == RAFT_HEARTBEAT_REPLY)
        self->round_answered = sim_max (self->round_answered, event->raft->round);
    if (event->type != SHARD_EVENT_CALL)
        return;
    self->searches += event->call.method->number == METHOD_NUMBER_AVAIL_SEARCH;
    if (is_read (event->call.method)) {
        self->reads[event->call.token % SIM_COUNT (self->reads)] = (struct observed_read){.token = event->call.token,
            .committed = history_of (self->shard)->committed,
            .last_sent = self->status.last_index,
            .term = self->status.term,
            .round_sent = self->round_sent,
            .is_alone = raft_configuration_alone (shard_members (self->core), self->replica->id)};
    } else if (history_on_call != NULL) {
        struct os_process *owner = os_heap_use (NULL);
        history_on_call (&event->call);
        os_heap_use (owner);
    }
}

static void check_read (const struct observed_replica *self, const struct observed_read *read)
{
    if (self->applied < read->committed)
        sim_fail ("shard %u: node %u reads entry %" PRIu64 " after %" PRIu64 " was committed (P2)", self->shard,
            self->node->number, self->applied, read->committed);
    const struct history *history = history_of (self->shard);
    bool has_committed =
        self->status.commit > read->last_sent &&
        (self->status.role == RAFT_LEADER ||
            (history->committed > read->last_sent && history->entries[read->last_sent + 1].term <= read->term));
    if (!read->is_alone && !has_committed && self->round_answered <= read->round_sent)
        sim_fail ("shard %u: node %u serves a read, and no follower has answered anything that was sent after it (P2)",
            self->shard, self->node->number);
}

void observer_calls_turn (struct observed_replica *self, const struct shard_effects *effects)
{
    for (size_t i = 0; i < effects->replies_count; i++) {
        struct observed_read *read = &self->reads[effects->replies[i].token % SIM_COUNT (self->reads)];
        enum status status = effects->replies[i].reply.status;
        if (read->token == effects->replies[i].token && (status == STATUS_OK || status == STATUS_NOT_FOUND))
            check_read (self, read);
    }
    for (size_t i = 0; i < effects->send_now_count; i++) {
        const struct raft_message *message = &effects->send_now[i];
        if (message->type == RAFT_HEARTBEAT)
            self->round_sent = sim_max (self->round_sent, message->round);
        self->appends_sent += message->type == RAFT_APPEND;
    }
}

void observer_check_forwarding (const struct fleet_node *node)
{
    const struct calls *calls = &node->engine->calls;
    for (uint32_t i = 0, left = calls->used; left > 0; i++) {
        const struct call *call = &calls->table[i];
        left -= call->source != CALL_FREE;
        if (call->source == CALL_PEER && call->forwarded_to != 0 && call->relays == 0)
            sim_fail ("node %u forwards %s a second time (P4)", node->number, call->method->name);
    }
}
