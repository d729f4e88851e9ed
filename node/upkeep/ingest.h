/* Runs store_import_finish beside the reactor. It takes several syncs, in which a slow disk's node would be taken for dead.
 *
 * Module: node/upkeep. Thread safety: the reactor's; it leaves the import alone until ingest_end. */
#ifndef MAITRED_NODE_UPKEEP_INGEST_H
#define MAITRED_NODE_UPKEEP_INGEST_H

#include "node/upkeep/upkeep.h"

/* Sets replica->ingest, unless no thread can be started. */
void ingest_begin (struct upkeep *upkeep, struct replica *replica);
/* Waits for the result of store_import_finish. */
enum status ingest_end (struct replica *replica, uint32_t *generation, struct store_error *error);

#endif
