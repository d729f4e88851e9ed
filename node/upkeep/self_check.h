/* A replica's checks of its own rows (client/manual/contributors/design.md, "Wrong rows").
 *
 * After a start, each replica's stored state is read and compared with its sum, a slice in each loop iteration. The replica
 * serves only after that. A state without a sum adopts the one that is found.
 *
 * A row that has changed in memory never reached the disk or the log. So the node stops that replica, hands its other
 * shards over, and starts again from its disk.
 *
 * Module: node/upkeep, not pure. Thread safety: the reactor's thread alone. All zeros is the initial state.
 */
#ifndef MAITRED_NODE_UPKEEP_SELF_CHECK_H
#define MAITRED_NODE_UPKEEP_SELF_CHECK_H

#include "node/core/core.h"

struct upkeep;

struct self_check {
    bool unchecked;              /* some replica may be */
    bool failed;                 /* some replica's `check_failure` may be set */
    bool has_restarted;          /* this process began because data had changed in memory */
    struct store_cursor *cursor; /* NULL: no state is being read; else it is that of: */
    uint32_t shard, generation;
    uint64_t replica;
    uint64_t retry_ms; /* the system refused a read */
};

void self_check_start (struct upkeep *upkeep);
void self_check_stop (struct upkeep *upkeep);
void self_check_step (struct upkeep *upkeep); /* once a loop iteration */
bool self_check_is_due (const struct upkeep *upkeep);

/* Reports a failed check, which the next step acts on. Any code may call this, also in the middle of the replica's turn. */
void self_check_fail (struct upkeep *upkeep, struct replica *replica, enum check_failure failure);

/* Has the node hand its shards over and start again, because data has changed in its memory. */
void self_check_restart (struct upkeep *upkeep, const char *why);

#endif
