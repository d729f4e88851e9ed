/* The calls of a thread's shards that exceeded the budget of a first attempt, and whose turn it is
 * (client/manual/operators/overload.md).
 *
 * Pure. One thread at a time. A thread has one queue for reads and one for writes. Shards add and remove the calls. The
 * thread's loop sets the allowance, and steps SHARD_EVENT_QUEUED with call_queue_next whenever it has time to spare.
 *
 * Invariants
 *   1. The caller with the least recent work goes first, and a caller's own calls take turns.
 *   2. A caller gets only a part of what is still free, of the queue and of the reads in progress.
 *   3. Of identical reads, one is in progress at a time.
 */
#ifndef MAITRED_NODE_SHARD_CALL_QUEUE_H
#define MAITRED_NODE_SHARD_CALL_QUEUE_H

#include "node/shard/long_read.h"
#include "node/shard/shard.h"
#include "schemas/runtime/meter.h"

#define CALL_QUEUE_CALLS_MAX 4096
#define CALL_QUEUE_BYTES_MAX ((size_t) 64 * 1024 * 1024)
#define CALL_QUEUE_HISTORY_BYTES_MAX ((size_t) 128 * 1024 * 1024)
#define CALL_QUEUE_RUNNING_MAX 32
#define CALL_QUEUE_CALLERS 4096 /* callers with the same hash share an account */

struct call_budgets {
    uint64_t first; /* of a first attempt, before the allowance */
    uint64_t light; /* instead, of a caller whose recent work is less than this */
    uint64_t slice; /* of a read in one step */
    uint64_t turn;  /* of a read before the next one gets its turn */
    uint64_t total; /* a read that needs more is refused */
};

extern const struct call_budgets call_budgets_read, call_budgets_write;

struct caller_account {
    uint64_t work, second; /* the work is halved each second */
    size_t bytes;
    uint32_t running;
};

struct queued_call {
    uint32_t shard;
    struct shard_call call;
    const struct services_watch *watch; /* as in read_input */
    const struct services_votes *votes;
    uint64_t index;   /* it may be answered from the state at this log index, or a later one */
    uint64_t time_ms; /* the log time at its arrival */
    uint64_t work;
    bool dropped;           /* nobody waits for it any more */
    struct long_read *read; /* NULL: not in progress */
    /* The queue's own: */
    struct caller_account *account;
    uint64_t fingerprint;
    size_t bytes;
    bool had_turn;
};

struct call_queue {
    struct call_budgets budgets;
    uint64_t allowance;   /* what first attempts may still use beyond their budgets */
    uint64_t excess;      /* what they and committed entries have used beyond that budget; the loop resets it */
    uint64_t short_calls; /* those that kept within it, as a measure of load; the loop resets it */
    size_t history_bytes; /* of all shards */
    size_t bytes, count, running_count;
    struct queued_call *current; /* whose turn it is; NULL: to be chosen */
    uint64_t turn_work;
    struct long_read *spare;
    struct queued_call *running[CALL_QUEUE_RUNNING_MAX + 1];
    struct queued_call *calls[CALL_QUEUE_CALLS_MAX]; /* the one that has waited longest first */
    struct caller_account accounts[CALL_QUEUE_CALLERS];
};

/* NULL without memory. Destroy it after its shards. */
struct call_queue *call_queue_new (const struct call_budgets *budgets);
void call_queue_destroy (struct call_queue **self_p);

/* The call whose turn it is, valid until a shard is stepped; NULL if the queue is empty. */
struct queued_call *call_queue_next (struct call_queue *self, uint64_t now_ms);

/* ---- for shards */

/* The budget of a first attempt. */
uint64_t call_queue_budget (struct call_queue *self, uint32_t shard, const struct shard_call *call, uint64_t now_ms);

/* Accounts for a first attempt, or without a call for a committed entry. */
void call_queue_charge (
    struct call_queue *self, uint32_t shard, const struct shard_call *call, uint64_t work, uint64_t now_ms);

/* Copies the call with all that it points to. False if its caller has too many, or there is no memory. */
bool call_queue_add (struct call_queue *self, const struct queued_call *call);
void call_queue_remove (struct call_queue *self, struct queued_call *call);

/* Sets call->read, which is not started yet. False without memory. */
bool call_queue_open_read (struct call_queue *self, struct queued_call *call);
/* Discards its progress. It will begin again from a later state. */
void call_queue_close_read (struct call_queue *self, struct queued_call *call);

/* Accounts for a step of the current call. */
void call_queue_worked (struct call_queue *self, struct queued_call *call, uint64_t work, uint64_t now_ms);

bool call_queue_are_identical (const struct queued_call *a, const struct queued_call *b);

#endif
