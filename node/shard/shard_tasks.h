/* The service functions behind a leader's own work, each run under a guard. Internal to node/shard, pure.
 *
 * Each is the service function of the same name. What it returns lives in the shard's scratch arena. A failed check is reported
 * in the turn's effects.
 */
#ifndef MAITRED_NODE_SHARD_SHARD_TASKS_H
#define MAITRED_NODE_SHARD_SHARD_TASKS_H

#include "node/services/booking/txn/txn.h"
#include "node/shard/shard_internal.h"

/* These find nothing after a failed check. */
size_t shard_task_pay_asks (struct shard *self, uint64_t log_ms, struct pay_ask *asks, size_t max);
size_t shard_task_txn_doubts (struct shard *self, uint64_t until_ms, struct txn_ask *asks, size_t max);
bool shard_task_txn_look (struct shard *self, const struct shard_look *look, uint64_t log_ms, struct txn_ask *ask);
bool shard_task_concerned (struct shard *self, struct id who[SERVICES_CONCERNED_MAX], size_t *count);
bool shard_task_event (struct shard *self, uint64_t seq, struct services_event *event);

/* These return false after a failed check. */
bool shard_task_txn_asks (struct shard *self, const struct shard_call *call, uint64_t attempt, uint64_t *version,
    struct txn_ask asks[TXN_PARTS_MAX], size_t *count);
bool shard_task_txn_news (struct shard *self, uint32_t shard, struct txn_place *position, uint64_t *heard,
    uint32_t *rows, struct txn_ask *ask, bool *found);
struct id shard_task_provider_of (struct shard *self, const struct shard_call *call);

#endif
