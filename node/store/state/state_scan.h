/* Ordered reading of the rows of one generation of the state.
 *
 * Room: node/store/state, private. One thread at a time; the state database is open meanwhile.
 *
 * Invariant: NOT_FOUND comes behind the last row and nowhere else. RocksDB 7.8 drops the rest of a level, and says that all is
 * well, when the first read of its next file fails while it looks at deleted ranges (table/merging_iterator.cc, mended in 8.7
 * by its change #11782). So it is told not to look at them, here and wherever the log is read (database.c).
 * A scan from the applied index to the end adds up its rows, and compares them with their stored sum (sums.h).
 */
#ifndef MAITRED_NODE_STORE_STATE_STATE_SCAN_H
#define MAITRED_NODE_STORE_STATE_STATE_SCAN_H

#include "node/store/state/state_key.h"
#include "node/store/state/state_internal.h"

struct state_scan {
    struct state_key from, to; /* set before the opening; they and the struct stay where they are */
    bool reverse;              /* likewise */
    bool begun;
    struct store *store;
    rocksdb_readoptions_t *read,
        *single; /* single: not NULL where rows may be there that are deleted (state_deleted.h) */
    const rocksdb_snapshot_t *snapshot;
    rocksdb_iterator_t *iterator;
    bool whole;   /* it began at the applied index, so it adds its rows to `found` */
    bool checked; /* the sum for that index is `written` */
    struct state_sum written, found;
};

/* What is written later does not show. */
void state_scan_open (struct state_scan *scan, struct store *store, bool fill_cache);

/* The next row, borrowed until the next call. NOT_FOUND, DATA_LOSS, ABORTED (sums.h), INTERNAL; it is over then. */
WARN_UNUSED enum status state_scan_next (
    struct state_scan *scan, struct bytes *key, struct bytes *value, struct store_error *error);
void state_scan_close (struct state_scan *scan);

#endif
