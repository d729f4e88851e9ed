/* The log entries of cluster version 4: the rows that a command wrote, under a header that says what the command was.
 *
 * Module: node/machine, pure. The format is log-entry in schemas/log.cddl.
 *
 * The rows repeat the same few ids, so they are compressed. If they exceed one entry they are cut into parts, which the
 * leader proposes together. A replica stores each part as a row of TABLE_ENTRY_PART and writes all rows at the last entry.
 * Snapshots, restarts and archives can therefore end at any entry, and a command takes effect at one index or not at all.
 *
 * Invariants
 *   1. An entry applies only at the index and term for which its leader made it.
 *   2. Parts that a failed leader left behind have no effect. The next leader's first entry removes them.
 */
#ifndef MAITRED_NODE_MACHINE_ENTRY_H
#define MAITRED_NODE_MACHINE_ENTRY_H

#include "node/machine/rows.h"

struct log_entry; /* schemas/generated/log.h */

#define ENTRY_ROWS_BYTES_MAX ((size_t) STATE_VALUE_BYTES_MAX) /* a part is stored as one row */
#define COMMAND_ROWS_BYTES_MAX ((size_t) 24 * 1024 * 1024)    /* of all its entries */
#define ENTRY_ARENA_BYTES ((size_t) 2 * 1024 * 1024)          /* that the functions below need */

struct committed_entry {
    uint64_t index, term;
    struct bytes payload;
};

/* What an applied entry means to its shard besides the rows. */
struct entry_effects {
    bool news, pays; /* as in services_reply */
    bool stamped;    /* it bears a log time */
    bool compares;   /* every replica hashes its state as of this entry */
};

/* Decodes an entry of any version, or a command, and fills in `object`, `causes`, `tasks_done` and `card` if it has a
 * body instead. False if it does not decode. */
bool entry_describe (struct bytes payload, struct arena *arena, struct log_entry *entry);

/* Encodes the entries of one command into `out`, with at most `part_bytes` of compressed rows in each, and returns their number.
 * `header` is from entry_describe, with the index of the first entry, the term and the effects. *payloads is in the
 * arena. */
size_t entry_encode (const struct log_entry *header, struct bytes rows, size_t part_bytes, struct buffer *out,
    struct arena *arena, struct bytes **payloads);

/* As machine_apply. `known` is the newest cluster version that it may put in force. */
WARN_UNUSED enum status entry_apply (struct state *state, const struct committed_entry *entry, uint64_t known,
    struct arena *arena, struct buffer *spare, struct entry_effects *effects);

/* Removes the parts of an unfinished command. */
void entry_discard_parts (struct state *state);

#endif
