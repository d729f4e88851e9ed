/* The pulses between this node and its peers, which stand in for the heartbeats of resting shards (G5). A pulse also
 * says which shards its sender leads, so a node that has started knows all leaders once it has one from each peer. */
#include "node/engine/engine_internal.h"
#include "node/raft/raft_codec.h"
#include "schemas/runtime/planted.h"

#define CLAIM_LASTS_MS (UINT64_C (3) * RAFT_PULSE_MS)

static enum raft_pulse pulse_for (const struct core *core, const struct replica *replica, uint32_t node)
{
    enum raft_pulse pulse = shard_pulse_for (replica->core, node);
    bool leads = replica->leader_node == core->config.node && core->rules >= RULES_4;
    return pulse == RAFT_PULSE_NONE && leads ? RAFT_PULSE_CLAIMS : pulse;
}

static void send_to (struct core *core, uint32_t node)
{
    uint8_t bits[RAFT_WIRE_PULSE_ENCODED_MAX] = {0};
    struct raft_wire_pulse wire = {0};
    size_t len;
    maitre_assert (core->config.shards / 4 < sizeof bits);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++)
        if (core->replicas[shard] != NULL && !core->replicas[shard]->dead)
            raft_codec_pulse_put (&wire, bits, shard, pulse_for (core, core->replicas[shard], node));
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

/* A pulse has no terms. While a deposed leader still claims a shard, the hint stays with the node that has it. */
static void take_claim (struct core *core, uint32_t node, uint32_t shard)
{
    if (route_map_shard (&core->map, shard)->leader_node != node) {
        if (core->now_ms < core->claimed_ms[shard] + CLAIM_LASTS_MS || !route_map_claim (&core->map, shard, node))
            return;
        core->leaders_changed = true;
    }
    core->claimed_ms[shard] = core->now_ms;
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
        enum raft_pulse pulse = raft_codec_pulse_get (&wire, shard);
        if (pulse == RAFT_PULSE_CLAIMS && !replica_knows_group (replica) && !PLANTED (NODE_LEADERS_BY_GOSSIP))
            take_claim (core, node, shard);
        if (replica == NULL || replica->dead ||
            (replica->leader_node != node && replica->leader_node != core->config.node))
            continue;
        if (shard_pulse_from (replica->core, node, pulse, core->now_ms, core->wall_median_ms))
            observer_contact (&engine->observer, replica, core->now_ms);
        if (!replica->stepped)
            core->due_ms[shard] = replica->deadline_ms = shard_deadline_ms (replica->core);
    }
}
