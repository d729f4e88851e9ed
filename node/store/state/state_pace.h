/* The rate of the state's compaction, which follows its backlog. Compaction shares the processor and the disk with the log's
 * syncs, so it runs slowly while it keeps up, and faster the more files wait for it.
 *
 * RocksDB's C interface cannot change the rate of a limiter. So a compaction filter, which RocksDB calls for every row, keeps
 * all rows and sleeps between slices of them. Write-backs that nobody waits for are slowed down for the same reason.
 *
 * Module: node/store/state, private. state_pace_bytes_per_s is pure. Thread safety: any thread.
 */
#ifndef MAITRED_NODE_STORE_STATE_STATE_PACE_H
#define MAITRED_NODE_STORE_STATE_STATE_PACE_H

#include <stddef.h>

#define STATE_PACE_BYTES_PER_S_MIN ((size_t) 8 * 1024 * 1024) /* of keys and values; about 3 MiB/s when compressed */
#define STATE_PACE_FACTOR_MAX 6
#define STATE_PACE_WRITE_BACK_BYTES_PER_S ((size_t) 10 * 1024 * 1024)

struct store;

/* The rate for so many uncompacted files, where compaction starts at `trigger` files: proportional to the backlog, from the
 * minimum up to STATE_PACE_FACTOR_MAX times that. */
size_t state_pace_bytes_per_s (int files, int trigger);

/* Adds the filter to the options of the state database, before it is opened. database_close destroys it. */
void state_pace_init (struct store *store);

/* Sets the rate from the backlog of the open database. Called whenever files were added. */
void state_pace_update (struct store *store);

/* Sleeps for the time that so many bytes of a write-back should take, but at most 200 ms. */
void state_pace_write_back (size_t bytes);

#endif
