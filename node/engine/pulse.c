/* The pulses between this node and its peers, which stand in for the heartbeats of resting shards (G5). */
#include "node/engine/engine_internal.h"
#include "node/raft/raft_codec.h"

static void send_to (struct core *core, uint32_t node)
{
    uint8_t bits[RAFT_WIRE_PULSE_ENCODED_MAX] = {0};
    struct raft_wire_pulse wire = {0};
    size_t len;
    maitre_assert (core->config.shards / 4 < sizeof bits);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++)
        if (core->replicas[shard] != NULL && !core->replicas[shard]->dead)
            raft_codec_pulse_put (&wire, bits, shard, shard_pulse_for (core->replicas[shard]->core, node));
    if (wire.shards.len == 0 || failpoint (FAILPOINT_SEND_RAFT_BEFORE))
        return;
    uint8_t *room =
        transport_reserve (core->transport, node, TRANSPORT_NOW, TRANSPORT_RAFT, RAFT_WIRE_PULSE_ENCODED_MAX);
    if (room != NULL &&
        codec_encode (&raft_wire_pulse_type, &wire, room, RAFT_WIRE_PULSE_ENCODED_MAX, &len) == STATUS_OK)
        transport_commit (core->transport, len);
}

void pulse_send (struct core *core)
{
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++)
        if (node != core->config.node && transport_link_up (core->transport, node))
            send_to (core, node);
}

void pulse_receive (struct engine *engine, uint32_t node, struct bytes item)
{
    struct core *core = &engine->core;
    struct raft_wire_pulse wire;
    if (codec_decode (&raft_wire_pulse_type, item, CODEC_STRICT, NULL, &wire, NULL) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica == NULL || replica->dead ||
            (replica->leader_node != node && replica->leader_node != core->config.node))
            continue;
        if (shard_pulse_from (
                replica->core, node, raft_codec_pulse_get (&wire, shard), core->now_ms, core->wall_median_ms))
            observer_contact (&engine->observer, replica, core->now_ms);
        if (!replica->stepped)
            core->due_ms[shard] = replica->deadline_ms = shard_deadline_ms (replica->core);
    }
}
