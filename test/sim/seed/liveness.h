/* The stage in which faults stay for a minute (nodes/lasting.h). Once the cluster has had time to adapt:
 *
 *  1. Bookings, joint bookings, reads, searches and backups succeed through every node of the core. With full disks,
 *     writes are refused for that reason.
 *  2. Bookings and reads are as quick as the core's disks allow.
 *  3. No leader changes in the last third.
 *  4. The status of each node of the core names the faults that it can know of, and blames no sound node.
 */
#ifndef MAITRED_TEST_SIM_SEED_LIVENESS_H
#define MAITRED_TEST_SIM_SEED_LIVENESS_H

void liveness_run (void);

#endif
