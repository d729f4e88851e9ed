/* What the files of the state share.
 *
 * Room: node/store/state, private to node/store.
 */
#ifndef MAITRED_NODE_STORE_STATE_STATE_INTERNAL_H
#define MAITRED_NODE_STORE_STATE_STATE_INTERNAL_H

#include "node/store/log/pack.h"
#include "node/store/state/state_deleted.h"
#include "node/store/state/state_key.h"
#include "node/store/folder/store_internal.h"
#include "node/store/state/store_state.h"

/* ---- state_open.c: as database.c says */

WARN_UNUSED enum status database_open_state (struct store *store, bool create, struct store_error *error);

/* Whether a file stands there of which nobody finds anything. RocksDB 7.8 takes a file in, and says that all is well, also
 * where it could not read which keys the file has: it has no bounds then. No key of ours is empty. */
bool database_unbounded (const struct database *database);

/* A mending that a crash interrupted: the old state database is put back. Before it is opened. INTERNAL. */
WARN_UNUSED enum status store_mend_undo (struct store *store, struct store_error *error);

/* One key of the state database on the heap. NOT_FOUND; DATA_LOSS, INTERNAL: error says why. */
WARN_UNUSED enum status store_state_read (
    struct store *store, const struct state_key *key, uint8_t **value, size_t *value_len, struct store_error *error);

/* The value of an applied-index key. DATA_LOSS when it is damaged. */
WARN_UNUSED enum status store_state_parse_applied (
    const struct state_key *key, struct bytes value, uint64_t *index, uint64_t *term);

/* Notes the sum of a state that is about to be written. sums_save must follow before it is. */
void store_state_announce (
    struct store *store, uint32_t shard, uint64_t replica, uint32_t generation, uint64_t index, struct state_sum sum);

#endif
