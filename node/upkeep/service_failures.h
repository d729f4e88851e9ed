/* Failed checks in services, as the process sees them: logged, counted, and injected by failpoints
 * (client/manual/operators/failures.md).
 *
 * Not pure. For the reactor thread only.
 */
#ifndef MAITRED_NODE_UPKEEP_SERVICE_FAILURES_H
#define MAITRED_NODE_UPKEEP_SERVICE_FAILURES_H

#include "node/core/core.h"

#define SERVICE_CHECK_BYTES 200

/* From now on a segmentation fault or a division by zero in guarded code counts as a failed check. Elsewhere it still ends the
 * process. */
void service_failures_catch_signals (void);

/* Logs and counts the failures of one turn of a shard. */
void service_failures_log (struct core *core, uint32_t shard, const struct shard_effects *effects);

/* Writes "file:line: condition". */
void service_failures_describe (const struct guard_failure *cause, char text[SERVICE_CHECK_BYTES]);

/* How many of this node's replicas are waiting at an entry that they cannot apply. */
uint32_t service_failures_stalled (const struct core *core);

/* shard_config.probe: passes the failpoints service.*. */
void service_failures_probe (void *context, enum shard_stage stage);

#endif
