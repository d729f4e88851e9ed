/* A copy of a replica's rows for inspection, in a new folder damaged-N of the data folder. The file shard-S.rows has one line
 * for each row, in key order: the key and the value in hexadecimal, with a space between them.
 *
 * Module: node/store/state, not pure. Thread safety: any thread, one copy at a time.
 */
#ifndef MAITRED_NODE_STORE_STATE_STORE_KEEP_H
#define MAITRED_NODE_STORE_STATE_STORE_KEEP_H

#include "node/store/state/store_state.h"

/* Writes and syncs what is left of the cursor; *folder is the N. A failure leaves nothing behind. CANCELLED: another thread
 * has set *cancel. DATA_LOSS, INTERNAL, RESOURCE_EXHAUSTED: error says why. */
WARN_UNUSED enum status store_keep_rows (struct store *store, uint32_t shard, struct store_cursor *cursor,
    const atomic_bool *cancel, uint32_t *folder, struct store_error *error);

/* False once the operator has removed that folder. */
bool store_keep_exists (const struct store *store, uint32_t folder);

#endif
