/* The families of faults. A seed turns some of them on (swarm testing), and --families names them by their bits, so a
 * bit never changes its meaning.
 */
#ifndef MAITRED_TEST_SIM_FAMILIES_H
#define MAITRED_TEST_SIM_FAMILIES_H

#include <stdint.h>

#define SIM_FAMILY(bit) (UINT64_C (1) << (bit))

#define SIM_LOSS SIM_FAMILY (0)
#define SIM_DELAY SIM_FAMILY (1)
#define SIM_DUPLICATE SIM_FAMILY (2)
#define SIM_REORDER SIM_FAMILY (3)
#define SIM_PARTITION SIM_FAMILY (4)
#define SIM_ONE_WAY SIM_FAMILY (5)
#define SIM_RESET SIM_FAMILY (6)
#define SIM_CRASH SIM_FAMILY (7)
#define SIM_TORN SIM_FAMILY (8)  /* a machine loses power in the middle of a write */
#define SIM_POWER SIM_FAMILY (9) /* all machines lose power */
#define SIM_PAUSE SIM_FAMILY (10)
#define SIM_SLOW_DISK SIM_FAMILY (11)
#define SIM_DRIFT SIM_FAMILY (12)
#define SIM_ROT SIM_FAMILY (13)      /* a log loses its synced end */
#define SIM_TRANSFER SIM_FAMILY (14) /* of leadership */
#define SIM_MEMBERS SIM_FAMILY (15)  /* replicas are replaced, or their number changes */
#define SIM_COMPACT SIM_FAMILY (16)  /* frequent write-backs, scrubs and comparisons, and short logs */
#define SIM_SMALL SIM_FAMILY (17)    /* tiny limits on memory, queues and entries */
#define SIM_CHURN SIM_FAMILY (18)    /* new leaders crash */
#define SIM_CLOCK SIM_FAMILY (19)    /* one wall clock jumps by up to ten years */
#define SIM_CLOCKS SIM_FAMILY (20)   /* all wall clocks jump */
#define SIM_FULL SIM_FAMILY (21)
#define SIM_FLIP SIM_FAMILY (22)      /* bits of a log change */
#define SIM_MISDIRECT SIM_FAMILY (23) /* a sector of a log is written in the place of another */
#define SIM_EIO SIM_FAMILY (24)
#define SIM_WIPE SIM_FAMILY (25)
#define SIM_RAFT_FAMILIES 26 /* the others need whole nodes */

#define SIM_SLEEP SIM_FAMILY (26)     /* all machines are suspended or paused for hours */
#define SIM_UPGRADE SIM_FAMILY (27)   /* nodes know different cluster versions */
#define SIM_IMAGE SIM_FAMILY (28)     /* a disk is rolled back */
#define SIM_ROSTER SIM_FAMILY (29)    /* nodes join and leave */
#define SIM_CHECKS SIM_FAMILY (30)    /* assertions in services fail, and replicas stall */
#define SIM_WRONG_ROW SIM_FAMILY (31) /* in memory, or on a disk under a valid checksum */
#define SIM_BAD_BLOCK SIM_FAMILY (32)
#define SIM_COPY SIM_FAMILY (33) /* a data folder runs on another machine, instead of its own or as well */
#define SIM_KEYS SIM_FAMILY (34) /* keys and secrets are rotated */
#define SIM_BACKUP SIM_FAMILY (35)
#define SIM_STOP SIM_FAMILY (36) /* planned stops */
#define SIM_MANY_SHARDS SIM_FAMILY (37)
#define SIM_ALL_CALLS SIM_FAMILY (38) /* the all-calls generator is the workload */
#define SIM_LASTING SIM_FAMILY (39)   /* after the other faults, some stay for a minute */
#define SIM_RECOVERY SIM_FAMILY (40)  /* in the end, most replicas of a shard are lost */
#define SIM_FAMILIES 41

extern const char *const sim_family_names[SIM_FAMILIES];

uint64_t sim_families_draw (uint64_t seed, _Bool services);
/* Adds SIM_LASTING, and removes the families after which a majority may need the other nodes or an operator. */
uint64_t sim_families_lasting (uint64_t families);

#endif
