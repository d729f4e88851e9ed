/* The replicated state machine of one shard: every service's commands and reads over `struct state`.
 *
 * Room: node/services, pure. The shard room calls it; nothing else does. The same code runs in the engine and in test/sim.
 * A folder a service, and each may include only those before it: base (a call as a handler sees it, keys, pages), stock (offers'
 * heads and counters), recount, outcomes (exactly once), events, cluster, auth, members (who may do what for a provider), places (where
 * somebody's things are), work (tasks for maitre-worker), address, message, avail, money, trial, reserve, order, quote, pay, catalog, frame (apply, read, check).
 * Ownership: the caller owns everything passed in; replies borrow from the arena that came with the call.
 * Thread safety: none; one shard is stepped by one thread at a time.
 *
 * Invariants
 *   1. services_apply is a function of (state, command) alone: equal state and equal entry give equal state and reply.
 *   2. A command either makes all of its changes or, refused, none but its request record. Everything is checked before
 *      the first put. Holds that are due on the counters it touches expire first, whatever becomes of it.
 *   3. Exactly once: a (principal, request id) that has a record is answered from the record (replayed) and changes nothing.
 *   4. Time is the entry's time_ms alone and never goes back (X4); a hold or record leaves only by an entry.
 *   5. Stock: for every offer and bucket, held + confirmed <= capacity + overbooking; counters equal the sum over the
 *      reservations and orders that they stand for.
 */
#ifndef MAITRED_LEGACY_SERVICES_H
#define MAITRED_LEGACY_SERVICES_H

#include <stdbool.h>
#include <stdint.h>

#include "node/services/rule_set.h"

struct log_entry; /* schemas/generated/log.h */
struct placement; /* schemas/generated/placement.h */

/* The message of UPGRADE_PENDING: what is called is not in force yet (rules.h). */
#define SERVICES_UPGRADE_PENDING                                                                                       \
    "this is new, and some nodes still run an older release (maitre cluster upgrade --check says which): call again "  \
    "after the upgrade"

/* One committed COMMAND entry. `payload` is the deterministic encoding of log-entry (schemas/log.cddl). Also handles the
 * kinds of housekeeping, whose reply is empty. `index` is the entry's log index: it orders what needs a sequence.
 * A payload that does not decode is a bug of an older or newer version: returns STATUS_DATA_LOSS and the shard halts
 * (nothing is skipped), as it does with UNIMPLEMENTED: a newer release's rules are in force. STATUS_OK otherwise, with *reply
 * filled, whatever the outcome of the command itself. */
WARN_UNUSED enum status services_apply (const struct services_config *config, struct state *state, struct bytes payload,
    uint64_t index, struct arena *arena, struct services_reply *reply);

/* A linearizable read: the shard has made sure that the state is recent enough. `body` is the client's request, already
 * in deterministic form. `log_time_ms` is the log time of the last applied entry plus the time since (for "is this hold still
 * alive" in answers only; it decides nothing). */
void services_read (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, struct bytes body, uint64_t log_time_ms, struct arena *arena,
    struct services_reply *reply);

/* The same for a read whose reply said `watch`, once there is something, or the time is over (watch->wait_ms is 0): it goes on from
 * watch->next. */
void services_read_on (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, struct bytes body, const struct services_watch *watch, uint64_t log_time_ms,
    struct arena *arena, struct services_reply *reply);

bool services_answer (
    const struct read_input *input, struct state *state, struct arena *arena, struct services_reply *reply);

/* True for a read that runs the handler of a write (trial/trial.h). Its state must be a buffer whose writes the caller
 * discards afterwards. */
bool services_read_writes (const struct method *method);

/* Repeats a read whose reply said needs_votes. */
void services_read_voted (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, struct bytes body, const struct services_votes *votes, uint64_t log_time_ms,
    struct arena *arena, struct services_reply *reply);

/* What an event concerns: the changed thing, its customer, its providers. */
#define SERVICES_EVENT_IDS_MAX 34
struct services_event {
    uint64_t seq, kind_bit;
    struct id ids[SERVICES_EVENT_IDS_MAX];
    size_t ids_count;
};
/* The first event at or behind `seq`; false when there is none yet, or it does not read. The arena needs 4 KiB. */

/* ---- who is told where his things are: places/places.h, node/shard/shard_places.c */

/* Whom event *seq concerns. False: there is none, or no more. The arena needs 64 KiB. */
#define SERVICES_CONCERNED_MAX 260

/* The next of all who have something in this shard, some of them more than once; false: that was the last. Begins zeroed. */
struct services_walk {
    size_t table, len;
    uint8_t behind[64];
};
bool services_somebody (struct state *state, struct services_walk *walk, struct id *who);

/* True when everybody whom the feed up to *seq concerns was told, and everybody of whom something is older than the feed. */
bool services_told (const struct services_config *config, struct state *state, uint64_t *seq);

/* A cursor of that shard's oldest events, for a list to name; returns its length. */
#define SERVICES_CURSOR_BYTES_MAX 64

/* Looks at a decoded-and-re-encoded request on the leader before it is proposed. Fills *prepare; strips secrets: *logged_body is
 * what may be proposed (in the arena when it differs from body). Also the place for cheap answers that need no log entry: a request id
 * that already has a record with the same fingerprint is answered at once (PREPARE_DONE, replayed) once the caller knows that it leads. */
void services_prepare (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, const struct id *request_id, struct bytes body, struct arena *arena,
    struct services_prepare *prepare, struct bytes *logged_body, struct services_reply *reply);

/* Page tokens of a fanout list. A part's token names its shard; an empty one is the end of that shard's part.
 * services_page_shard: the shard that a client's token goes on in; INVALID_ARGUMENT when it is no token of ours.
 * services_page_begin: the token of the start of a shard's part, for these (decoded) arguments and this caller; returns its
 * length. */
#define SERVICES_PAGE_TOKEN_BYTES_MAX 107
WARN_UNUSED enum status services_page_shard (struct bytes token, uint32_t *shard);

/* As services_next_deadline and services_encode_due, without the deferred work. */
uint64_t services_next_deadline_except (
    const struct services_config *config, struct state *state, const struct services_deferred *deferred);
bool services_due_entry (const struct services_config *config, struct state *state,
    const struct services_deferred *deferred, uint64_t time_ms, struct log_entry *entry);

/* An entry for a log that needs only the time. */
void services_stamp_entry (const struct services_deferred *deferred, uint64_t time_ms, struct log_entry *entry);

/* Defers as little as possible, so that the next timer entry differs from the one that failed. */
void services_defer (struct state *state, const struct log_entry *failed, struct services_deferred *deferred);

/* Log time of the last applied entry, 0 in an empty shard (kept in the state, so it survives restarts and snapshots). */
uint64_t services_log_time (struct state *state);

/* The number of rules in force, RULES_1 in an empty shard; above RULES_NEWEST: a newer release's; 0: it cannot be read. */
uint64_t services_rules (struct state *state);

/* The stored record of replaced nodes (schemas/placement.cddl), borrowed as state_get does; false: nothing was ever replaced.
 * The system shard's. */
/* The same, for a backup: read into the arena, placement_none when nothing was ever replaced; false when it is damaged. */
/* Puts another one in its place, where a new cluster is made from a backup: no command does this. */

/* For the state of a user shard that comes from a backup, as it was at `index` of its log: other shards were saved at other moments, and
 * will hear again of what they share with this one. */
void services_restored (const struct services_config *config, struct state *state, uint64_t index, struct arena *arena);

/* The same in the caller's memory, for who checks often. pre: arena has room for SERVICES_CHECK_ARENA_BYTES. */
#define SERVICES_CHECK_ARENA_BYTES (2 * SERVICES_ARENA_BYTES_MIN)
bool services_check_in (
    const struct services_config *config, struct state *state, struct arena *arena, char *drift, size_t drift_size);

#endif
