/* One reservation over several shards: all of it or nothing, by two-phase commit over the shards' logs.
 *
 * Room: node/services/booking/txn, pure; the handlers, and what a leader asks of them (node/shard/shard_txn.c).
 *
 *   client ---> decider's leader             other shard's leader
 *                 | txn.Prepare --------------> logs: units are taken, undecided; nobody sees them
 *                 | <------------------------ vote: the part, or a refusal
 *                 | logs reserve.Create with the votes: checks, applies and decides, in one entry
 *   answer <----- | txn.Follow ---------------> logs: the part is a reservation, in the state of the whole
 *
 * The decider is the shard of the first item. Whatever becomes of the reservation later (confirmed, cancelled, expired) is decided by one
 * entry there too, and told in the same way. Each change leaves a row in TABLE_NEWS for each shard that is to hear of it, until it has: a new
 * leader tells again. News name a version, so that hearing them twice is hearing them once.
 *
 * A request is held in the same way. A provider who is asked approves his part, or declines it, in his own shard, and the whole hears of it like
 * of any change of a part. The entry that hears the last approval books the whole; the first that declines ends it (reserve_ask.c). An answer
 * that comes when the whole has run out changes nothing.
 *
 * A cancelled booking is reinstated like a move: each part is prepared again under its old id, so it keeps its payments. Both sides
 * ignore news of the cancellation that arrives later, by its version.
 *
 * Who has prepared and hears nothing asks (txn.Settle). The question is logged by the decider: a decision that is not in front of it in that log
 * never comes, because
 *   - only the leader who began an attempt can log its decision, and he does not take the question while he may;
 *   - a later leader has applied all earlier terms before he begins another attempt.
 * So an attempt that was given up needs no tombstone: it has a number, and a lower number than one that was seen is too late.
 *
 * Nothing waits for a lock. Units that are missing only because of something undecided are no refusal: the answer is IN_DOUBT, is not
 * recorded, and leaders ask again a little later. Of two transactions in each other's way the one with the higher request id gives
 * back what it has prepared (GIVE_WAY).
 *
 * After a restore each shard is as it was at another moment. So all that is shared is told again (txn_restore.c), and who hears that something
 * stands of which he has nothing says so, in the answer: then that side ends, too.
 *
 * Invariants
 *   1. A decided reservation has every part, or none: T1 to T6 of client/manual/contributors/design.md.
 *   2. A part that is not decided is in TABLE_PREPARED alone; its units are counted.
 */
#ifndef MAITRED_NODE_SERVICES_TXN_TXN_H
#define MAITRED_NODE_SERVICES_TXN_TXN_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/txn.h"
#include "schemas/generated/reserve.h"

#define TXN_PARTS_MAX TXN_VOTES_PARTS_COUNT_MAX
#define TXN_DOUBT_MS 500  /* a part waits so long for news before its shard asks */
#define TXN_ROWS_MAX 1000 /* of TABLE_NEWS that leave by one entry */

service_apply txn_prepare_apply;
service_apply txn_follow_apply;
service_apply txn_settle_apply;
service_apply txn_look_read;
service_prepare txn_try_prepare;
service_apply txn_try_apply;
service_recount txn_recount;

/* Applies a followed entry: the shard `cut >> 48` has heard everything up to the index in the rest of it. */
void txn_followed (struct service_call *call, uint64_t cut);

/* The parts that a reservation has, or had and that are owed a fee or were paid for. */
#define TXN_BILLED_MAX 32
struct txn_billed {
    struct id parts[TXN_BILLED_MAX];
    uint32_t shards[TXN_BILLED_MAX];
    size_t count, shards_count;
    bool has_more;
};
void txn_billed_parts (struct service_call *call, const struct reservation *whole, struct txn_billed *billed);

/* ---- for leaders */

/* What they are to prepare for it. Returns their number, which is 0 where it only gives parts up; *version is that of the
 * reservation which is changed. */
size_t txn_asks (const struct services_config *config, struct state *state, const struct txn_call *from,
    uint64_t attempt, uint64_t *version, struct arena *arena, struct txn_ask asks[TXN_PARTS_MAX]);

/* All votes in one, for log-entry.prepared: the parts, or the first refusal. Precondition: each answer is a part or a refusal that stands.
 * `rules` is the decider's cluster version. A voter's may be newer, and what the decider cannot store is left out. */
struct bytes txn_votes (
    const struct txn_answer *answers, size_t count, uint64_t version, uint64_t rules, struct arena *arena);

/* News for a shard. */
struct txn_ask txn_pass_on (uint32_t shard, struct txn_news *news, size_t count, struct arena *arena);

/* That these attempts were given up. An earlier one may have been decided, although the part has not heard that yet. */
struct txn_ask txn_give_up (
    const struct services_config *config, const struct id *part, uint64_t first, uint64_t last, struct arena *arena);

/* The next shard at or behind `shard` that has news to hear; 0: none. */
uint32_t txn_news_shard (struct state *state, uint32_t shard);

/* The next news for it, behind *place, which goes on; *heard is the index up to which that is all, *told how many there are. False when there is nothing. */
bool txn_news (const struct services_config *config, struct state *state, uint32_t shard, struct txn_place *place,
    uint64_t *heard, uint32_t *told, struct arena *arena, struct txn_ask *ask);

/* The entry that says so. */
WARN_UNUSED enum status txn_encode_followed (
    uint32_t shard, uint64_t index, uint64_t time_ms, uint8_t *out, size_t out_size, size_t *out_len);

/* Questions about parts that were prepared before `until_ms` (log time), up to max of them: the next behind *behind, which goes on, and
 * round (zero: from the first). */
size_t txn_doubts (const struct services_config *config, struct state *state, struct id *behind, uint64_t until_ms,
    struct arena *arena, struct txn_ask *asks, size_t max);

/* Who waits for items of several shards: the next one behind *behind, which goes on. False: that was the last. */
bool txn_next_waiting (struct state *state, struct id *behind);

/* Whether something is being kept for one of them, so that they are to be tried at once. */
bool txn_has_turns (struct state *state);

/* What is asked about him when the shards up to `behind` (0: none yet) have said that theirs are free: the next one, or to try all of it.
 * False: he waits on. */
bool txn_look (const struct services_config *config, struct state *state, const struct id *id, uint32_t behind,
    uint64_t time_ms, struct arena *arena, struct txn_ask *ask);

#endif
