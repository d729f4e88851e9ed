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
#ifndef MAITRED_NODE_SERVICES_SERVICES_H
#define MAITRED_NODE_SERVICES_SERVICES_H

#include <stdbool.h>
#include <stdint.h>

#include "node/services/state.h"
#include "schemas/runtime/arena.h"
#include "schemas/runtime/bytes.h"
#include "schemas/runtime/ids.h"
#include "schemas/runtime/status.h"

struct log_entry;  /* schemas/generated/log.h */
struct method;     /* schemas/generated/methods.h */
struct placement;  /* schemas/generated/placement.h */
struct txn_answer; /* node/services/txn/txn.h */

/* Who calls, as the entry node verified it. kind and roles as in schemas/auth.cddl. */
struct principal {
    struct id id;
    uint64_t kind;
    uint64_t roles;
};

/* Fixed for the life of a shard. */
struct services_config {
    uint32_t shard;          /* 0 is the system shard */
    uint32_t shard_count;    /* user shards */
    uint64_t records_max;    /* request records kept, default 1,000,000 */
    uint64_t record_ttl_ms;  /* default 86,400,000 */
    uint64_t events_max;     /* events kept; 0: 1,000,000 */
    uint64_t event_ttl_ms;   /* 0: a week */
    uint64_t message_ttl_ms; /* 0: a year */
    uint64_t cluster;        /* tells its cursors from another cluster's */
    uint64_t rules_known;    /* 0: RULES_NEWEST; lower ones make an older release of this one, for the simulator */
    bool screening;          /* a trial run whose writes are discarded: see service_checks_v3 */
};

/* A read of the feed that found nothing and may wait: what it waits for. */
struct services_watch {
    struct id id;     /* an event that concerns it; zero: any */
    uint64_t kinds;   /* a bit for each kind of event */
    uint64_t next;    /* the first event that it has not seen */
    uint64_t wait_ms; /* 0: it does not wait */
};

struct services_reply {
    enum status status;
    const char *reason;  /* static text such as "SOLD_OUT", NULL when OK; or copied into the arena on a replay */
    const char *message; /* static or in the arena; NULL when OK */
    uint32_t retry_after_ms;
    bool replayed;
    bool news;                   /* other shards are to hear of what the entry changed: txn.h */
    bool waits;                  /* it waits for what several shards have, and takes nothing that they prepared */
    bool pays;                   /* a wallet, or a till, has something to do: pay.h */
    bool aborts_v2;              /* the release of cluster version 2 aborts at this entry: it waits for the upgrade */
    bool needs_votes;            /* a quote: ask the other shards (txn_asks), then call services_read_voted */
    bool stamped;                /* the entry bears a log time */
    struct services_watch watch; /* the body is what it is answered if nothing comes */
    struct bytes body; /* deterministic encoding of the reply type (OK) or of `refusal` (else); in the arena */
};

/* The message of UPGRADE_PENDING: what is called is not in force yet (rules.h). */
#define SERVICES_UPGRADE_PENDING                                                                                       \
    "this is new, and some nodes still run an older release (maitre cluster upgrade --check says which): call again "  \
    "after the upgrade"

/* Room that every arena given to services_apply, services_read and services_prepare must have left: what is in it
 * depends on the state and the request alone, so that no replica can run short where another does not. */
#define SERVICES_ARENA_BYTES_MIN (2 * 1024 * 1024)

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

/* True for a read that runs the handler of a write (trial/trial.h). Its state must be a buffer whose writes the caller
 * discards afterwards. */
bool services_read_writes (const struct method *method);

/* The answers of the other shards to txn_asks. */
struct services_votes {
    const struct txn_answer *answers;
    size_t count;
    uint64_t version; /* from txn_asks */
};

/* Repeats a read whose reply said needs_votes. */
void services_read_voted (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, struct bytes body, const struct services_votes *votes, uint64_t log_time_ms,
    struct arena *arena, struct services_reply *reply);

/* The provider that a request is about, for the log of slow calls; zero if it names none that this shard has. */
struct id services_provider_of (
    struct state *state, const struct method *method, struct bytes body, struct arena *arena);

/* Whether a provider's member with this role may see its bookings. */
bool services_role_sees_bookings (uint64_t role);

/* What an event concerns: the changed thing, its customer, its providers. */
#define SERVICES_EVENT_IDS_MAX 34
struct services_event {
    uint64_t seq, kind_bit;
    struct id ids[SERVICES_EVENT_IDS_MAX];
    size_t ids_count;
};
/* The first event at or behind `seq`; false when there is none yet, or it does not read. The arena needs 4 KiB. */
bool services_event (struct state *state, uint64_t seq, struct arena *arena, struct services_event *event);

/* ---- who is told where his things are: places/places.h, node/shard/shard_places.c */

/* Whom event *seq concerns. False: there is none, or no more. The arena needs 64 KiB. */
#define SERVICES_CONCERNED_MAX 260
bool services_concerned (
    struct state *state, uint64_t *seq, struct arena *arena, struct id who[SERVICES_CONCERNED_MAX], size_t *count);

/* The next of all who have something in this shard, some of them more than once; false: that was the last. Begins zeroed. */
struct services_walk {
    size_t table, len;
    uint8_t behind[64];
};
bool services_somebody (struct state *state, struct services_walk *walk, struct id *who);

/* True when everybody whom the feed up to *seq concerns was told, and everybody of whom something is older than the feed. */
bool services_told (const struct services_config *config, struct state *state, uint64_t *seq);

/* The events that are kept: first == last + 1: none. False before there is a feed. */
bool services_feed (struct state *state, uint64_t *first, uint64_t *last);

/* The shard that a cursor of the feed is of; INVALID_ARGUMENT: it is none, NOT_FOUND: it is of another cluster. */
WARN_UNUSED enum status services_cursor_shard (struct bytes cursor, uint64_t cluster, uint32_t *shard);

/* A cursor of that shard's oldest events, for a list to name; returns its length. */
#define SERVICES_CURSOR_BYTES_MAX 64
size_t services_cursor (uint32_t shard, uint64_t cluster, uint8_t out[SERVICES_CURSOR_BYTES_MAX]);

/* Builds the payload of the entry that says how far. */
WARN_UNUSED enum status services_encode_told (
    uint64_t time_ms, uint64_t seq, uint8_t *out, size_t out_size, size_t *out_len);

/* What must happen off the reactor before a command may be proposed (passwords never enter the log). */
enum services_prepare_kind {
    SERVICES_PREPARE_NONE = 0,
    SERVICES_PREPARE_HASH,   /* hash `password`; log-entry.prepared = the PHC string */
    SERVICES_PREPARE_VERIFY, /* verify `password` against `hash`; log-entry.prepared = one verdict byte, then
                                   the 8-byte version of the credentials that were verified */
    SERVICES_PREPARE_CHANGE, /* `password` is the whole body of auth.ChangePassword: verify its old password against `hash`
                                and hash its new one; log-entry.prepared = as VERIFY, then the PHC string */
    SERVICES_PREPARE_REFRESH, /* `password` is a refresh token; log-entry.prepared = one verdict byte (is it ours), then
                                the 16-byte session and 8-byte sequence that it names */
    SERVICES_PREPARE_PARTS,   /* other shards have a part in it: txn_asks; log-entry.prepared = txn-votes */
    SERVICES_PREPARE_DONE,    /* answered without the log: *reply is filled (a replayed record, or a refusal) */
};

struct services_prepare {
    enum services_prepare_kind kind;
    struct bytes password; /* borrows from the body */
    struct bytes hash;     /* in the arena */
    uint64_t credentials_version;
    struct id whole; /* PARTS: the reservation that is made or changed */
};

/* Looks at a decoded-and-re-encoded request on the leader before it is proposed. Fills *prepare; strips secrets: *logged_body is
 * what may be proposed (in the arena when it differs from body). Also the place for cheap answers that need no log entry: a request id
 * that already has a record with the same fingerprint is answered at once (PREPARE_DONE, replayed) once the caller knows that it leads. */
void services_prepare (const struct services_config *config, struct state *state, const struct method *method,
    const struct principal *principal, const struct id *request_id, struct bytes body, struct arena *arena,
    struct services_prepare *prepare, struct bytes *logged_body, struct services_reply *reply);

/* Builds the payload of a COMMAND entry. prepared may be empty. RESOURCE_EXHAUSTED when `out_size` is too small. */
WARN_UNUSED enum status services_encode_command (const struct method *method, const struct principal *principal,
    const struct id *request_id, uint64_t time_ms, struct bytes body, struct bytes prepared, uint8_t *out,
    size_t out_size, size_t *out_len);

/* Builds the payload of an entry that raises the shard's number of rules (rules.h); it never lowers it. It carries no time. Only
 * where every replica runs a release that knows the entry and the number: others halt there. */
WARN_UNUSED enum status services_encode_raise (uint64_t rules, uint8_t *out, size_t out_size, size_t *out_len);

/* Page tokens of a fanout list. A part's token names its shard; an empty one is the end of that shard's part.
 * services_page_shard: the shard that a client's token goes on in; INVALID_ARGUMENT when it is no token of ours.
 * services_page_begin: the token of the start of a shard's part, for these (decoded) arguments and this caller; returns its
 * length. */
#define SERVICES_PAGE_TOKEN_BYTES_MAX 107
WARN_UNUSED enum status services_page_shard (struct bytes token, uint32_t *shard);
size_t services_page_begin (const struct method *method, const struct principal *principal, const void *request,
    uint32_t shard, uint8_t out[SERVICES_PAGE_TOKEN_BYTES_MAX]);

/* The earliest log time at which something of this shard falls due (a hold, a record), UINT64_MAX when nothing does. O(log n). */
uint64_t services_next_deadline (const struct services_config *config, struct state *state);

/* Builds the payload of the housekeeping entry that is due at `time_ms` (expire before drop_records, at most 1,000 rows an
 * entry). Returns false when nothing is due. */
bool services_encode_due (const struct services_config *config, struct state *state, uint64_t time_ms, uint8_t *out,
    size_t out_size, size_t *out_len);

/* Timer work that a leader leaves out for a while, because its entry failed a check. All zero: nothing. */
struct services_deferred {
    unsigned kinds;            /* one bit for each log-kind that is left out altogether */
    uint64_t singly_before_ms; /* what is due before this expires one deadline at a time, to find the one that fails */
    uint64_t expire_from_ms;   /* what is due before this does not expire */
};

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

/* The number of tasks that wait for the worker; 0 if it cannot be read. */
uint64_t services_pending_tasks (struct state *state);

/* The stored record of replaced nodes (schemas/placement.cddl), borrowed as state_get does; false: nothing was ever replaced.
 * The system shard's. */
bool services_placement (struct state *state, struct bytes *record);
/* The same, for a backup: read into the arena, placement_none when nothing was ever replaced; false when it is damaged. */
bool services_placement_load (struct state *state, uint32_t shard_count, struct arena *arena, struct placement *record);
/* Puts another one in its place, where a new cluster is made from a backup: no command does this. */
void services_placement_put (struct state *state, const struct placement *record);

/* The stored record of keys (schemas/keyring.cddl), as services_placement. */
bool services_keyring (struct state *state, struct bytes *record);

/* For the state of a user shard that comes from a backup, as it was at `index` of its log: other shards were saved at other moments, and
 * will hear again of what they share with this one. */
void services_restored (const struct services_config *config, struct state *state, uint64_t index, struct arena *arena);

/* For the same state: removes each short name that the system shard, which was saved at another moment, does not give to
 * that provider. */
void services_restored_short_names (struct state *state, struct state *system, struct arena *arena);

/* Recounts every counter, usage and index from the reservations and orders. Returns false and writes what differs
 * (NUL-terminated, cut at size) on drift. Slow: for tests, the simulator and cluster.Reconcile. */
bool services_check (const struct services_config *config, struct state *state, char *drift, size_t drift_size);

/* The same in the caller's memory, for who checks often. pre: arena has room for SERVICES_CHECK_ARENA_BYTES. */
#define SERVICES_CHECK_ARENA_BYTES (2 * SERVICES_ARENA_BYTES_MIN)
bool services_check_in (
    const struct services_config *config, struct state *state, struct arena *arena, char *drift, size_t drift_size);

/* False when ids name things of several kinds, which cluster versions 1 and 2 allowed; `report` then has their number and the
 * first few. Such a state is consistent and can be restored from a backup, so this is no part of services_check. Slow. */
bool services_check_ids (struct state *state, char *report, size_t report_size);

#endif
