/* How full a shard's task table is, for the cluster's status.
 *
 * Module: node/services/work, pure. Thread safety: that of the state.
 */
#ifndef MAITRED_NODE_SERVICES_WORK_WORK_BACKLOG_H
#define MAITRED_NODE_SERVICES_WORK_WORK_BACKLOG_H

#include "node/services/state.h"

/* Each is one save below the worker's own limit, around which the number of tasks varies. */
#define WORK_BACKLOG_CROWDED 2900 /* the worker abandons tasks above a provider's share */
#define WORK_BACKLOG_BLOCKED 3400 /* new events wait */

/* The number of pending tasks; 0 if it cannot be read. */
uint64_t work_backlog (struct state *state);

#endif
