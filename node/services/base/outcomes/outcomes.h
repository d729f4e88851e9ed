/* Exactly once: the record of every request that the log has decided, and the shard's one row of bookkeeping.
 *
 * Room: node/services/base/outcomes, pure; internal to the services. Ownership: everything is borrowed or in the call's arena.
 *
 * Invariants
 *   1. A record is keyed (request id, principal): key order is the order of the ids' own time, so dropping the oldest is a
 *      scan from the start and needs no clock but the entry's.
 *   2. No record lies at or below the horizon unless another principal's record with the same id was dropped; an id at or
 *      below the horizon that has no record is refused.
 *      The horizon stays behind log time: at most half of a full table is ahead of it.
 *   3. meta.records is the number of records, meta.next_deadline_ms the expiry of the earliest hold.
 */
#ifndef MAITRED_NODE_SERVICES_OUTCOMES_OUTCOMES_H
#define MAITRED_NODE_SERVICES_OUTCOMES_OUTCOMES_H

#include "node/services/base/meta.h"
#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/log.h"

#define OUTCOMES_AHEAD_MS_MAX 600000    /* how far an id's time may run ahead of log time */
#define OUTCOMES_AHEAD_MS_CROWDED 10000 /* ... where a quarter of the table came with such ids */
#define OUTCOMES_ROWS_MAX 1000          /* rows that leave by one entry */
#define OUTCOMES_DROP_EVERY_MS 60000    /* records that have come of age leave together, about once a minute */
#define OUTCOMES_FENCED "FENCED"
#define OUTCOMES_REPLY_BYTES_MAX 51200

/* Reads the bookkeeping row; an empty shard has zeros. False when it is damaged. */
bool outcomes_meta_load (struct state *state, struct service_meta *meta);
void outcomes_meta_store (struct state *state, const struct service_meta *meta);

/* Answers from the record of (call->principal, call->request_id), replayed or KEY_REUSED, or by what the horizon and the
 * id's time say. True when the call is answered; nothing of it is then recorded. check_future is false where no entry has
 * been stamped yet. */
bool outcomes_answer (struct service_call *call, bool check_future);

/* Writes the record of the call's answer. */
void outcomes_record (struct service_call *call);

/* Applies a drop_records entry. */
void outcomes_drop (struct service_call *call, uint64_t cut_ms);

/* When the next drop_records entry is due, 0 for at once, UINT64_MAX for never. */
uint64_t outcomes_deadline (const struct services_config *config, struct state *state, const struct service_meta *meta);

/* The cut of the drop_records entry that is due at time_ms. */
uint64_t outcomes_cut (
    const struct services_config *config, struct state *state, const struct service_meta *meta, uint64_t time_ms);

/* True when the id is at or below the horizon; further ahead of the call's time than it may be. */
bool outcomes_too_old (const struct service_call *call, const struct id *request_id);
bool outcomes_ahead (const struct service_call *call, const struct id *request_id);

/* Loads one record (into the arena); false when there is none. */
bool outcomes_find (
    struct service_call *call, const struct id *request_id, const struct id *principal, struct request_record *record);

/* Records that this id was given up: whatever comes with it later is answered ABORTED / FENCED. Precondition: no record. */
void outcomes_fence (struct service_call *call, const struct id *request_id, const struct id *principal);

/* True when it records that the id was given up. */
bool outcomes_is_fence (const struct request_record *record);

/* call.Outcome: outcomes_call.c */
service_apply outcomes_call_apply;

/* call.TakeKey: outcomes_key.c */
service_apply outcomes_take_key_apply;

service_recount outcomes_recount, outcomes_keys_recount;

#endif
