/* The working state of one shard: a bounded memory table over the state database, behind the services' `struct state`.
 *
 * Room: node/store/table. It may touch node/store/state and what that stands on. Who calls it: the shards' cores through
 * `struct state`, node/upkeep to load, write back and evict. Thread safety: none; the shard's thread (the reactor) alone. The
 * batches that it makes are handed to the flush thread. With store NULL it is memory alone, always complete.
 * Source: client/manual/contributors/design.md "The write path", "Disk".
 *
 * Life of an entry:  clean --put/remove--> dirty --write_back_step--> copied --write_back_done--> clean (or gone)
 *                    copied --put/remove--> dirty: what is flushed is the copy, the entry stays dirty
 *
 * Invariants
 *   1. Only clean entries are evicted; dirty or copied ones stay readable in memory.
 *   2. `complete`: nothing was ever evicted and all was loaded: a miss needs no store.
 *   3. Between begin and the last step the batch receives each entry as it was at begin: put and remove save the old
 *      version into the batch first.
 *   4. A store that could not be read latches `failed` (state.h invariant 3).
 *   5. An entry is checked against its checksum whenever it is read, replaced or written back. A mismatch latches `failed`.
 *   6. The sum follows the rows as they were put. A row that changes in any other way leaves a difference between the sum
 *      and the rows, which remains when that row is replaced.
 */
#ifndef MAITRED_NODE_STORE_TABLE_TABLE_H
#define MAITRED_NODE_STORE_TABLE_TABLE_H

#include "node/services/state.h"
#include "node/store/folder/store.h"
#include "node/store/state/store_batch.h"

struct table;

/* Memory of all tables of a node, counted together; the engine evicts when used > max. Reactor thread. */
struct table_budget {
    size_t used_bytes;
    size_t max_bytes;
};

/* An empty, complete table of (shard, replica, generation). store and budget are borrowed (either may be NULL) and
 * outlive it. complete false: over a generation that already has data, without loading it. NULL when memory is out. */
struct table *table_new (struct store *store, struct table_budget *budget, uint32_t shard, uint64_t replica,
    uint32_t generation, bool complete);
void table_destroy (struct table **table);

/* Loads the whole generation while the budget lasts; the table is complete if it fitted. Before anything else is done
 * with the table. DATA_LOSS, INTERNAL, RESOURCE_EXHAUSTED when memory is out; error (may be NULL) says why. */
WARN_UNUSED enum status table_load_all (struct table *table, struct store_error *error);

/* The same, but a little at a time while the table is used: it asks the store for what it does not hold yet. begin before
 * anything else is done with a table that is not complete. step looks at up to `max` keys of the store; true when it is over:
 * the table is complete, or the budget is used up, or something was evicted, or the store could not be read (failed). */
void table_warm_begin (struct table *table);
/* The same at a start. It learns where each range ends, for the log that is applied next asks for keys behind that, and brings rows
 * while the budget's use is below `until` bytes. *over as step says it. */
WARN_UNUSED enum status table_warm_at_start (struct table *table, size_t until, bool *over, struct store_error *error);
bool table_warm_step (struct table *table, size_t max);

/* The services' view. Valid as long as the table. */
struct state *table_state (struct table *table);

bool table_complete (const struct table *table);
bool table_failed (const struct table *table);
bool table_damaged (const struct table *table);        /* failed, and by damage: not for want of memory or files */
bool table_memory_corrupt (const struct table *table); /* failed, by invariant 5 */
size_t table_entries (const struct table *table);      /* entries in memory, tombstones included */
size_t table_bytes (const struct table *table);
size_t table_dirty_bytes (const struct table *table);     /* keys and values changed since the last begin */
uint64_t table_written_index (const struct table *table); /* applied index of the last write-back that is done */

/* The sum of the whole state. False if the table began on a stored state whose sum is not known, until it is set. */
bool table_sum (const struct table *table, struct state_sum *sum);
void table_set_sum (struct table *table, struct state_sum sum);

/* Fault injection: changes one bit of that row in memory. */
void table_inject_bit_flip (struct table *table, struct bytes key);

/* Starts a write-back of everything changed up to (applied_index, applied_term). O(1). One at a time:
 * FAILED_PRECONDITION while one is under way. RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status table_write_back_begin (struct table *table, uint64_t applied_index, uint64_t applied_term);

/* Copies up to `max` entries; true when the batch is complete: *batch is then the caller's, to write and to destroy. */
bool table_write_back_step (struct table *table, size_t max, struct store_batch **batch);

/* store_state_write of that batch succeeded: what was not changed since is clean. O(1). */
void table_write_back_done (struct table *table);

/* True from begin to done. */
bool table_write_back_running (const struct table *table);

/* Frees clean entries, coldest first (second chance), looking at no more than `visit_max` entries; returns bytes freed.
 * The table is then no longer complete. Does nothing without a store. Not during a step: borrowed values die. */
size_t table_evict (struct table *table, size_t bytes, size_t visit_max);

/* The same for clean bulk rows alone (state.h), however recently they were used. O(1) in a table that has none. */
size_t table_evict_bulk (struct table *table, size_t bytes, size_t visit_max);

/* Frees the clean rows of history (state.h) in one pass, which looks at no more than `visit_max` entries a call. True when the
 * pass is over. Not during a step. */
bool table_shed (struct table *table, size_t visit_max);

/* Begins to warm a table that has shed rows. False if it has shed none. */
bool table_warm_again (struct table *table);

/* One hash over all (key, value) in key order: equal content, equal hash. Reads everything; for tests and audits.
 * *hash is valid unless the table failed. */
uint64_t table_hash (struct table *table);

/* Asserts the invariants above and the tree's. O(n). */
void table_check (struct table *table);

#endif
