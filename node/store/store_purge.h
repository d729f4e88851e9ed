/* Rewrites the databases' files, so that they no longer contain what was deleted or replaced.
 *
 * Module: node/store. Any thread, but not while the state database is exchanged. A failure stops the database as that of any
 * compaction does, and the next write reports it.
 */
#ifndef MAITRED_NODE_STORE_STORE_PURGE_H
#define MAITRED_NODE_STORE_STORE_PURGE_H

#include "node/store/folder/store.h"

/* Each returns when it is done or interrupted. */
void store_purge_state (struct store *store, uint32_t shard);
void store_purge_log (struct store *store);

/* Ends a rewrite of the state that is under way, and all later ones until that database is opened again. */
void store_purge_interrupt (struct store *store);

#endif
