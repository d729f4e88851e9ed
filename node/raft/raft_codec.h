/* Raft's messages and configurations between the core's structs and their wire form (schemas/raft.cddl).
 *
 * Room: node/raft, pure. Ownership: both directions borrow, nothing is copied but headers. Thread safety: no state.
 * Transport packs the wire structs of one turn into one peer frame; test/sim sends them one by one.
 */
#ifndef MAITRED_NODE_RAFT_RAFT_CODEC_H
#define MAITRED_NODE_RAFT_RAFT_CODEC_H

#include "node/raft/raft.h"
#include "schemas/generated/raft.h"

/* Fills *wire, which borrows from message and from entries: room for message->count (at most
 * RAFT_MESSAGE_ENTRIES_MAX) wire entries that must live as long as *wire. */
void raft_codec_to_wire (
    const struct raft_message *message, struct raft_wire_message *wire, struct raft_wire_entry *entries);

/* Fills *message, which borrows from wire and from entries: room for wire->entries_count (at most
 * RAFT_MESSAGE_ENTRIES_MAX). INVALID_ARGUMENT: a number that is written as 0 instead of being left out, or an index
 * that overflows: not the deterministic form. */
WARN_UNUSED enum status raft_codec_from_wire (
    const struct raft_wire_message *wire, struct raft_message *message, struct raft_entry *entries);

/* Whether an item of a frame is a raft-wire-pulse. */
static inline bool raft_codec_is_pulse (struct bytes item)
{
    return item.len > 0 && item.data[0] == 0xa1;
}

/* The pulse borrows `bits`, which must begin zeroed. */
static inline void raft_codec_pulse_put (
    struct raft_wire_pulse *wire, uint8_t *bits, uint32_t shard, enum raft_pulse pulse)
{
    if (pulse == RAFT_PULSE_NONE)
        return;
    bits[shard / 4] |= (uint8_t) (pulse << shard % 4 * 2);
    wire->shards = bytes_of (bits, shard / 4 < wire->shards.len ? wire->shards.len : shard / 4 + 1);
}

static inline enum raft_pulse raft_codec_pulse_get (const struct raft_wire_pulse *wire, uint32_t shard)
{
    return shard / 4 < wire->shards.len ? (enum raft_pulse) (wire->shards.data[shard / 4] >> shard % 4 * 2 & 3)
                                        : RAFT_PULSE_NONE;
}

#endif
