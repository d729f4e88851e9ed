/* The number of this life of the data folder, for Raft's lives and for gossip. */
#include "node/core/core.h"

#define RESERVED_MAX 65536
#define INCARNATION_WALL_MAX (UINT64_C (1) << 43) /* the year 2248; snapshots are numbered from 2^20 times this */

/* Above the last one that the folder knows. The wall clock alone would not do, for it goes back; counting alone would give a life twice when an older copy of the folder is put back,
 * and leaders would take it for the one that acknowledged more (R12). */
uint64_t incarnation_after (uint64_t last)
{
    uint64_t wall_ms = clock_wall_ms ();
    return wall_ms > last && wall_ms < INCARNATION_WALL_MAX ? wall_ms : last + 1;
}

/* The sync stops the reactor. If gossip needed one for each refutation, a slow disk would cause the next suspicion. So the
 * numbers up to the wall clock, which the next life skips anyway, are reserved too. */
enum status incarnation_keep (struct core *core, uint64_t incarnation)
{
    uint64_t kept;
    enum status status = store_incarnation_get (core->store, &kept);
    if (status != STATUS_OK || kept >= incarnation)
        return status;
    uint64_t reserved = incarnation_after (incarnation) - 1 - incarnation;
    return store_incarnation_set (core->store, incarnation + (reserved < RESERVED_MAX ? reserved : RESERVED_MAX));
}
