/* What goes wrong in a run: families of faults, which the seed draws, and what each does.
 *
 * Room: test/sim. Source: client/manual/contributors/simulation.md.
 */
#ifndef MAITRED_TEST_SIM_SIM_FAULT_H
#define MAITRED_TEST_SIM_SIM_FAULT_H

#include <stdbool.h>
#include <stdint.h>

struct sim;
struct sim_node;

enum sim_family {
    SIM_LOSS = 1 << 0,
    SIM_DELAY = 1 << 1,
    SIM_DUPLICATE = 1 << 2,
    SIM_REORDER = 1 << 3,
    SIM_PARTITION = 1 << 4,
    SIM_ONE_WAY = 1 << 5,
    SIM_RESET = 1 << 6,
    SIM_CRASH = 1 << 7,
    SIM_TORN = 1 << 8,
    SIM_POWER = 1 << 9,
    SIM_PAUSE = 1 << 10,
    SIM_SLOW_DISK = 1 << 11,
    SIM_DRIFT = 1 << 12,
    SIM_ROT = 1 << 13,
    SIM_TRANSFER = 1 << 14,
    SIM_MEMBERS = 1 << 15,
    SIM_COMPACT = 1 << 16,
    SIM_SMALL = 1 << 17,     /* small windows, messages and logs */
    SIM_CHURN = 1 << 18,     /* leaders die young */
    SIM_CLOCK = 1 << 19,     /* one node's wall clock jumps by an hour or ten years */
    SIM_CLOCKS = 1 << 20,    /* all wall clocks do */
    SIM_FULL = 1 << 21,      /* a disk is nearly full for a while */
    SIM_FLIP = 1 << 22,      /* bits of a log turn over */
    SIM_MISDIRECT = 1 << 23, /* a sector was written where another one belongs */
    SIM_EIO = 1 << 24,       /* a write or sync fails, or a start cannot read */
    SIM_WIPE = 1 << 25,      /* a data folder is lost: the node comes back as new replicas */
    SIM_SLEEP = 1 << 26,     /* all machines are suspended, or paused as virtual ones, for hours */
    SIM_UPGRADE = 1 << 27,   /* nodes of two releases */
    SIM_IMAGE = 1 << 28,     /* a disk is put back to an older state of it */
    SIM_ROSTER = 1 << 29,    /* nodes join and leave */
    SIM_CHECKS = 1 << 30,    /* checks in services fail */
    SIM_FAMILIES = 31,
    SIM_FAMILIES_DRAWN = 26, /* those that the seed's one generator draws: what came later must not change old runs */
};
/* Words for the summary, by bit. */
extern const char *const sim_family_names[SIM_FAMILIES];
void sim_fault_count (struct sim *sim, uint32_t family);
void sim_fault_draw (struct sim *sim);
void sim_fault_next (struct sim *sim);
void sim_fault_heal (struct sim *sim);
/* A node just won an election; and what may follow. */
void sim_fault_elected (struct sim *sim, struct sim_node *node);
void sim_fault_strike (struct sim *sim, struct sim_node *node);
/* The node dies now, in the middle of its duties, and comes back. */
void sim_fault_dies (struct sim *sim, struct sim_node *node);
/* The damage that waits for a node that has just crashed. True: it may stop the node from starting. */
bool sim_fault_damage (struct sim *sim, struct sim_node *node);
/* The node crashes, bits of its log change, and it comes back. False: a shard cannot do without its data now. */
bool sim_fault_flip (struct sim *sim, struct sim_node *node);
/* A batch of the node is about to be synced: true when that fails, and the process with it. */
bool sim_fault_sync_fails (struct sim *sim, struct sim_node *node);
/* Whether another disk of the shard may lose synced data: never more than a minority. */
bool sim_fault_may_damage (struct sim *sim, uint32_t shard);

#endif
