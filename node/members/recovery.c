/* Carries out the recovery that the placement record has. */
#include "node/members/recovery.h"

#define SETTLE_RETRY_MS 500

void recovery_overlay (struct membership *membership)
{
    struct core *core = membership->core;
    const struct placement_recovery *recovery = &membership->placement.record.recovery;
    core->recovery.number = (uint8_t) recovery->number;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        core->recovery.affected[shard] = placement_set_has (recovery->affected, shard);
        core->closed[shard] = placement_set_has (recovery->closed, shard);
    }
}

/* A survivor that does not know of the recovery would form a majority with a lost node that is started again. */
static bool survivors_know (const struct membership *membership, const struct replica *replica)
{
    const struct core *core = membership->core;
    const struct raft_configuration *members = shard_members (replica->core);
    for (uint32_t i = 0; i < members->count; i++) {
        const uint32_t node = members->members[i].node;
        const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
        if (node != core->config.node &&
            placement_member_state (&membership->placement.record, node) != STANDING_LEFT &&
            (member == NULL || member->condition.recovery < core->recovery.number))
            return false;
    }
    return true;
}

void recovery_tick (struct membership *membership)
{
    struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    recovery_call_tick (membership);
    for (uint32_t shard = 1; shard <= core->config.shards && placement_recovers (record); shard++) {
        struct replica *replica = core->replicas[shard];
        struct shard_status status;
        if (replica == NULL || replica->damaged || replica->id != replica_own_id (core, shard))
            continue;
        uint64_t term = placement_forced_term (record, shard, replica->id);
        shard_status_get (replica->core, &status);
        if (status.term >= term || status.last_index == 0 || status.trust != SHARD_VERIFIED ||
            !survivors_know (membership, replica))
            continue;
        event_log (EVENT_LOG_WARN, "the shard is recovered from this replica alone", event_log_u64 ("shard", shard),
            event_log_u64 ("index", status.last_index));
        replica_step (
            core, replica, &(struct shard_event){.type = SHARD_EVENT_FORCE, .force = {term, core->config.node}});
    }
}

static uint64_t digest_of (const struct core *core, uint32_t shard)
{
    uint64_t mixed = ((uint64_t) core->recovery.number << 32 | shard) * UINT64_C (0x9e3779b97f4a7c15);
    return (mixed ^ mixed >> 29) * UINT64_C (0xbf58476d1ce4e5b9);
}

uint64_t recovery_settled_shards (const struct core *core)
{
    uint64_t digest = 0;
    for (uint32_t shard = 1; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica != NULL && replica->leader_node == core->config.node && replica_is_readable (core, replica) &&
            services_recovery_is_settled (&core->recovery, &replica->state))
            digest += digest_of (core, shard);
    }
    return digest;
}

/* Whether the nodes' reports together name every shard. Until then, a new sale could take the rooms of a lost part that
 * its joint booking is about to book again. */
static bool is_settled (const struct membership *membership)
{
    const struct core *core = membership->core;
    uint64_t missing = 0;
    for (uint32_t shard = 1; shard <= core->config.shards; shard++)
        missing += digest_of (core, shard);
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
        if (member != NULL && member->state == GOSSIP_ALIVE && !core->config.nodes.nodes[node - 1].left)
            missing -= member->condition.settled_shards;
    }
    return missing == 0;
}

void recovery_open_start (struct membership *membership, struct call *call, struct bytes body, uint32_t hops)
{
    const struct core *core = membership->core;
    struct open_shards_request request;
    struct codec_error error;
    uint8_t completed[OPEN_SHARDS_REQUEST_ENCODED_MAX];
    size_t len = 0;
    if (codec_decode (&open_shards_request_type, body, CODEC_LENIENT, NULL, &request, &error) != STATUS_OK) {
        call_refuse_body (membership->calls, call, &error);
        return;
    }
    if ((call->principal.roles & ROLE_ADMIN) != 0 && memchr (core->closed, true, core->config.shards + 1) != NULL &&
        !is_settled (membership)) {
        call_refuse (membership->calls, call, STATUS_UNAVAILABLE, "SHARD_CLOSED",
            "the shards are still electing leaders or comparing their joint bookings; try again in a moment",
            SETTLE_RETRY_MS);
        return;
    }
    request.has_recovery = true;
    request.recovery = core->recovery.number;
    enum status status = codec_encode (&open_shards_request_type, &request, completed, sizeof completed, &len);
    maitre_assert (status == STATUS_OK);
    call_route (membership->calls, call, bytes_of (completed, len), hops);
}
