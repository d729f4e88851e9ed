/* The pulses between this node and its peers, which stand in for the heartbeats of resting shards (G5). A pulse also
 * says which shards its sender leads, so a node that has started knows all leaders once it has one from each peer. */
#include "node/engine/engine_internal.h"
#include "node/raft/raft_codec.h"
#include "schemas/runtime/planted.h"

#define NODE_PULSE_HEAD 0xa3 /* a map of three fields */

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

/* Gossip alone would take many seconds to bring a node's condition to every member of a large cluster. */
static void send_condition (struct engine *engine, uint32_t node)
{
    struct core *core = &engine->core;
    const struct node_pulse pulse = {.sent_ms = core->now_ms,
        .echo_ms = links_echo (&core->links[node], core->now_ms),
        .condition = engine->upkeep.health.condition};
    size_t len;
    uint8_t *room = transport_reserve (core->transport, node, TRANSPORT_NOW, TRANSPORT_RAFT, NODE_PULSE_ENCODED_MAX);
    if (room != NULL && codec_encode (&node_pulse_type, &pulse, room, NODE_PULSE_ENCODED_MAX, &len) == STATUS_OK)
        transport_commit (core->transport, len);
}

void pulse_send (struct engine *engine)
{
    struct core *core = &engine->core;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        if (node == core->config.node || !transport_link_up (core->transport, node))
            continue;
        send_to (core, node);
        if (core->rules >= RULES_6 && !failpoint (FAILPOINT_SEND_RAFT_BEFORE))
            send_condition (engine, node);
    }
}

/* A pulse has no terms. While a deposed leader still claims a shard, the hint stays with the node that has it. */
static void take_claim (struct core *core, uint32_t node, uint32_t shard)
{
    if (route_map_shard (&core->map, shard)->leader_node != node) {
        if (core->now_ms < core->claimed_ms[shard] + CORE_CLAIM_LASTS_MS || !route_map_claim (&core->map, shard, node))
            return;
        core->leaders_changed = true;
    }
    core->claimed_ms[shard] = core->now_ms;
}

static void receive_shards (struct engine *engine, uint32_t node, struct bytes item)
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
        if (replica_knows_group (replica))
            core->claimed_ms[shard] = core->now_ms;
        else if (pulse == RAFT_PULSE_CLAIMS && !PLANTED (NODE_LEADERS_BY_GOSSIP))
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

static void receive_condition (struct engine *engine, uint32_t node, struct bytes item)
{
    struct core *core = &engine->core;
    struct node_pulse pulse;
    if (codec_decode (&node_pulse_type, item, CODEC_STRICT, NULL, &pulse, NULL) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    uint64_t late_ms = engine->slow_tick_ms % RAFT_PULSE_MS, due_ms = engine->slow_tick_ms - late_ms + RAFT_PULSE_MS;
    late_ms += core->now_ms > due_ms ? core->now_ms - due_ms : 0;
    links_receive (
        &core->links[node], pulse.sent_ms, pulse.echo_ms, core->now_ms, late_ms, core->config.election_timeout_ms);
    gossip_note_condition (engine->membership.gossip, node, &pulse.condition);
}

bool pulse_receive (struct engine *engine, uint32_t node, struct bytes item)
{
    if (raft_codec_is_pulse (item))
        receive_shards (engine, node, item);
    else if (item.len > 0 && item.data[0] == NODE_PULSE_HEAD)
        receive_condition (engine, node, item);
    else
        return false;
    return true;
}
