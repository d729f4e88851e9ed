/* What arrives from other nodes, and the links to them. */
#include <stdlib.h>

#include "node/engine/engine_internal.h"
#include "node/raft/raft_codec.h"
#include "schemas/generated/shard.h"

#define FRAMES_A_TURN 256
#define EVENTS_A_TURN 64

/* ---- links */

static void link_changed (struct membership *membership, uint32_t node, bool up)
{
    struct core *core = membership->core;
    route_map_link (&core->map, node, up);
    event_log (EVENT_LOG_INFO, up ? "link up" : "link down", event_log_u64 ("peer", node));
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica == NULL)
            continue;
        struct shard_event event = {.type = SHARD_EVENT_LINK, .link = {.node = node, .up = up}};
        replica_step (core, replica, &event);
    }
    if (up) {
        older_image_greet (membership, node);
        return;
    }
    peer_identity_unlinked (membership, node);
    calls_link_lost (membership->calls, node);
    gossip_driver_link_down (membership, node);
}

void peer_links_drain (struct membership *membership)
{
    struct core *core = membership->core;
    struct transport_event event;
    if (!poller_take (&core->poller, WAIT_LINKS) && !transport_event_waiting (core->transport))
        return;
    for (int i = 0; i < EVENTS_A_TURN; i++) {
        if (!transport_next_event (core->transport, &event))
            return;
        switch (event.type) {
        case TRANSPORT_UP:
            link_changed (membership, event.node, true);
            break;
        case TRANSPORT_DOWN:
            link_changed (membership, event.node, false);
            break;
        case TRANSPORT_LOST:
            calls_link_lost (membership->calls, event.node);
            break;
        }
    }
    poller_again (&core->poller, WAIT_LINKS);
}

/* ---- frames */

/* What replicas of an earlier life of that node still say, or of a folder that does not know yet that it was replaced, is
 * nobody's word (R11, R12). */
static bool speaks_for (const struct core *core, uint32_t node, uint32_t shard, uint64_t replica)
{
    const struct route_shard *route = route_map_shard (&core->map, shard);
    for (uint32_t i = 0; i < route->replicas_count; i++) {
        if (route->replicas[i].node == node)
            return route->replicas[i].replica == replica;
    }
    return false;
}

static struct replica *listener (struct core *core, uint32_t shard)
{
    struct replica *replica = replica_of (core, shard);
    return replica != NULL && file_writer_has_written (&core->files, replica->ticket) ? replica : NULL;
}

/* A full disk keeps its reserve for when the shard cannot commit without it. The leader then refuses clients' writes, and
 * its own few entries keep elections, reads and backups working. */
static bool takes_entries (const struct core *core, const struct replica *replica, uint32_t leader)
{
    if (core->disk_full && (core->disk_exhausted || !shard_lacks_room (replica->core, leader)))
        return false;
    return !core->backlog_full || !replica->holds_backlog;
}

static void receive_raft (struct engine *engine, uint32_t node, struct bytes item)
{
    struct core *core = &engine->core;
    struct raft_wire_message wire;
    struct raft_message message;
    if (failpoint (FAILPOINT_RECEIVE_RAFT) || pulse_receive (engine, node, item))
        return;
    arena_reset (&core->arena);
    if (codec_decode (&raft_wire_message_type, item, CODEC_STRICT, &core->arena, &wire, NULL) != STATUS_OK ||
        raft_codec_from_wire (&wire, &message, engine->entries) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    struct replica *replica = listener (core, message.shard);
    if (replica == NULL || message.to != replica->id || !speaks_for (core, node, message.shard, message.from))
        return; /* of a placement that is over */
    observer_message (&engine->observer, replica, &message, core->now_ms);
    if (message.count > 0 && !takes_entries (core, replica, node))
        return;
    core->work += message.count > 0;
    struct shard_event event = {.type = SHARD_EVENT_RAFT, .raft = &message};
    replica_step (core, replica, &event);
}

static void receive_ack (struct core *core, struct bytes item)
{
    struct snapshot_ack ack;
    if (failpoint (FAILPOINT_RECEIVE_ACK))
        return;
    if (codec_decode (&snapshot_ack_type, item, CODEC_STRICT, NULL, &ack, NULL) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    struct replica *replica = replica_of (core, (uint32_t) ack.shard);
    struct shard_event event = {.type = SHARD_EVENT_SNAPSHOT_ACK, .ack = &ack};
    if (replica != NULL)
        replica_step (core, replica, &event);
}

/* As takes_entries. A snapshot can be larger than the reserve, and must leave some for the other shards. */
static bool takes_chunk (struct core *core, const struct replica *replica, uint32_t leader, size_t len)
{
    if (!core->disk_full)
        return true;
    if (len >= core->snapshot_room_bytes || !shard_lacks_room (replica->core, leader))
        return false;
    core->snapshot_room_bytes -= len;
    return true;
}

static void receive_chunk (struct upkeep *upkeep, uint32_t node, struct bytes item)
{
    struct core *core = upkeep->core;
    struct snapshot_chunk chunk;
    if (failpoint (FAILPOINT_RECEIVE_CHUNK))
        return;
    arena_reset (&core->arena);
    if (codec_decode (&snapshot_chunk_type, item, CODEC_STRICT, &core->arena, &chunk, NULL) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    struct replica *replica = listener (core, (uint32_t) chunk.shard);
    if (replica == NULL || (upkeep->ingester != NULL && upkeep->ingester != replica) ||
        !takes_chunk (core, replica, node, chunk.data.len))
        return;
    /* The last chunk makes the snapshot live in a batch of its own: everything that the replica asked to write before
     * must be on disk by then. If it is not, the chunk is dropped; it comes again. */
    if (chunk.last && (replica->stepped || replica_unwritten (replica))) {
        flush_keep_waiting (upkeep);
        return;
    }
    struct shard_event event = {.type = SHARD_EVENT_SNAPSHOT_CHUNK, .chunk = &chunk};
    if (!flusher_disk_try (upkeep))
        return;
    replica_step (core, replica, &event);
    flusher_disk_release (upkeep);
}

static void receive_frame (struct engine *engine, const struct peer_frame *frame)
{
    struct core *core = &engine->core;
    struct membership *membership = &engine->membership;
    uint32_t node = (uint32_t) frame->from;
    if (node > core->config.nodes.node_count)
        return;
    peer_identity_bind (membership, node, &frame->uuid);
    if (core->impostors[node]) {
        core->counters.frames_impostor++;
        return;
    }
    membership->twin.reached = true;
    older_image_frame (membership, node, frame);
    for (size_t i = 0; i < frame->notices_count; i++)
        peer_identity_notice (membership, node, frame->notices[i]);
    for (size_t i = 0; i < frame->raft_count; i++)
        receive_raft (engine, node, frame->raft[i]);
    for (size_t i = 0; i < frame->acks_count; i++)
        receive_ack (core, frame->acks[i]);
    for (size_t i = 0; i < frame->replies_count; i++)
        forward_reply_received (&engine->calls, node, frame->replies[i]);
    for (size_t i = 0; i < frame->calls_count; i++)
        door_forwarded (engine, node, frame->calls[i]);
    for (size_t i = 0; i < frame->chunks_count; i++)
        receive_chunk (&engine->upkeep, node, frame->chunks[i]);
}

void peer_frames_drain (struct engine *engine)
{
    struct core *core = &engine->core;
    struct peer_frame frame;
    if (!poller_take (&core->poller, WAIT_FRAMES))
        return;
    for (int i = 0; i < FRAMES_A_TURN; i++) {
        enum status status = transport_receive (core->transport, &frame);
        if (status == STATUS_NOT_FOUND)
            return;
        if (status == STATUS_OK && !failpoint_from (FAILPOINT_RECEIVE_FRAME, frame.from))
            receive_frame (engine, &frame);
    }
    poller_again (&core->poller, WAIT_FRAMES);
}
