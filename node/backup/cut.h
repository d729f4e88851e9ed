/* Finds a position in each shard's log such that the cluster could have been in that state: a consistent cut.
 *
 * Module: node/backup. No I/O. Thread safety: one thread for each cut.
 *
 * Each shard has a log time of its own, so "all entries before 14:03" can include an entry of one shard whose cause in another
 * shard bears a later time: a booking without its prepared part, or a captured payment that no wallet has paid. An entry names
 * each cause by a row that the cause has written (entry_describe of node/machine/entry.h):
 *
 *   entry                                    needs, in some shard
 *   a decision with the vote of a part       the prepared part, at that attempt or a later one
 *   news of a reservation (txn.Follow)       that reservation, at that version or a later one
 *   news that its counterpart is gone        the counterpart, ended or without that part
 *   pay.Draw                                 the payment, at that step or a later one
 *   a node's pay.Report for a wallet         the wallet's record of that step or a later one
 *
 * The caller adds the entries near the cut, replays every shard and shows each row that is written, and then has the cut moved
 * back until no entry in it lacks its cause. A cause without its effect is harmless: the shards complete such work by
 * themselves, as after a power failure. The exception is the entry that forgets delivered news: see replay.h.
 *
 * The cut never has to go far back. If the archiver has read all logs in one round, and again in the next, then the state
 * of the cluster at the moment between them was a consistent cut. So if the later round is before the chosen time, the
 * earlier round is a floor, and entries up to it need no check.
 */
#ifndef MAITRED_NODE_BACKUP_CUT_H
#define MAITRED_NODE_BACKUP_CUT_H

#include "node/services/state.h"
#include "schemas/generated/log.h"

struct cut_need {
    enum cause_kind kind;
    struct id id;    /* of the reservation or payment */
    struct id other; /* ENDED: the one that receives the news */
    uint64_t number; /* the attempt, version or step */
    uint32_t shard;  /* this and the index: the entry that has the need */
    uint64_t index;
    bool seen; /* a row with the id */
    bool met;  /* by the entry at the position below, or before the first replayed one */
    uint32_t cause_shard;
    uint64_t cause_index;
};

struct cut;

/* NULL if there is no memory. */
struct cut *cut_new (void);
void cut_destroy (struct cut **cut);

/* Notes what a command or timer entry needs. False if there is no memory. Precondition: no row was shown yet. */
WARN_UNUSED bool cut_add_entry (struct cut *cut, uint32_t shard, uint64_t index, struct bytes payload);

/* Shows a row that the entry at `index` writes, or all rows of a state that has the entries up to `index`. */
void cut_show_row (struct cut *cut, uint32_t shard, uint64_t index, struct bytes key, struct bytes value);
void cut_show_state (struct cut *cut, uint32_t shard, uint64_t index, struct state *state);

/* Whether the row is news that a shard has for another. */
bool cut_is_news (struct bytes key);

/* Lowers last[shard], the index of each shard's last entry, as little as possible. */
void cut_lower (const struct cut *cut, uint64_t *last);

/* Sorted by id once a row was shown. */
const struct cut_need *cut_needs (const struct cut *cut, size_t *count);

#endif
