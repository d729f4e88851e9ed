/* This release's business rules: every service's commands and reads over `struct state`.
 *
 * Room: node/services, pure. Commands and reads arrive through node/machine. The same code runs in the engine and in test/sim.
 * README.md has a map of the folders.
 * Ownership: the caller owns everything passed in; replies borrow from the arena that came with the call.
 * Thread safety: none; one shard is stepped by one thread at a time.
 *
 * Invariants
 *   1. Only a leader runs a command, once. The log has the rows that it wrote (node/machine/entry.h).
 *   2. A command either makes all of its changes or, refused, none but its request record. Everything is checked before
 *      the first put. Holds that are due on the counters it touches expire first, whatever becomes of it.
 *   3. Exactly once: a (principal, request id) that has a record is answered from the record (replayed) and changes nothing.
 *   4. Time is the entry's time_ms alone and never goes back (X4); a hold or record leaves only by an entry.
 *   5. Stock: for every offer and bucket, held + confirmed <= capacity + overbooking; counters equal the sum over the
 *      reservations and orders that they stand for.
 */
#ifndef MAITRED_NODE_SERVICES_SERVICES_H
#define MAITRED_NODE_SERVICES_SERVICES_H

#include <stdint.h>

#include "node/services/rule_set.h"

struct placement; /* schemas/generated/placement.h */

/* The message of UPGRADE_PENDING: what is called is not in force yet (rules.h). */
#define SERVICES_UPGRADE_PENDING                                                                                       \
    "this is new, and some nodes still run an older release (maitre cluster upgrade --check says which): call again "  \
    "after the upgrade"

extern const struct rule_set services_rule_set;

/* Runs one command: a call, or one of the kinds of housekeeping, whose reply is empty. `payload` is its log-entry
 * (schemas/log.cddl). `index` is the log index that it will get, and orders what needs a sequence.
 * DATA_LOSS: the payload does not decode, or stored records contradict each other. STATUS_OK otherwise, with *reply
 * filled, whatever the outcome of the command itself. */
WARN_UNUSED enum status services_apply (const struct services_config *config, struct state *state, struct bytes payload,
    uint64_t index, struct arena *arena, struct services_reply *reply);

/* A linearizable read: the shard has made sure that the state is recent enough. The body is the client's request, already
 * in deterministic form. The time is that of the last applied entry plus the time since (for "is this hold still alive" in
 * answers only; it decides nothing). Always true: an unknown method is refused. */
bool services_read (
    const struct read_input *input, struct state *state, struct arena *arena, struct services_reply *reply);

/* True for a read that runs the handler of a write (trial/trial.h). Its state must be a buffer whose writes the caller
 * discards afterwards. */
bool services_read_writes (const struct method *method);

/* The provider that a request is about, for the log of slow calls; zero if it names none that this shard has. */
struct id services_provider_of (
    struct state *state, const struct method *method, struct bytes body, struct arena *arena);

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

/* The earliest log time at which something of this shard falls due (a hold, a record), apart from the deferred work.
 * UINT64_MAX when nothing does. O(log n). */
uint64_t services_next_deadline (
    const struct services_config *config, struct state *state, const struct services_deferred *deferred);

/* Writes the housekeeping command that is due at `time_ms` (expire before drop_records, at most 1,000 rows each), or else
 * one for a log that needs only the time. Returns its length. */
size_t services_timer (const struct services_config *config, struct state *state,
    const struct services_deferred *deferred, uint64_t time_ms, uint8_t out[RULE_SET_TIMER_BYTES_MAX]);

/* Defers as little as possible, so that the next timer command differs from the one that failed or was too large. */
void services_defer (struct state *state, struct bytes failed_timer, struct services_deferred *deferred);

/* Log time of the last applied entry, 0 in an empty shard (kept in the state, so it survives restarts and snapshots). */
uint64_t services_log_time (struct state *state);

/* The number of rules in force, RULES_1 in an empty shard; above RULES_NEWEST: a newer release's; 0: it cannot be read. */
uint64_t services_rules (struct state *state);

/* The number of tasks that wait for the worker; 0 if it cannot be read. */
uint64_t services_pending_tasks (struct state *state);

/* Outside work that needs somebody's attention: a set. */
enum services_alarm {
    SERVICES_ALARM_MAIL = 1,
    SERVICES_ALARM_PAYMENTS = 2,
    SERVICES_ALARM_CALENDARS = 4,
    SERVICES_ALARM_ABANDONED = 8,
};
/* A search for such work in one shard. All zeros is its beginning. */
struct services_alarm_search {
    unsigned found;
    size_t step;
    struct id next;
};
/* Continues the search, and subtracts the rows that it reads from *rows_left. True when it is over. */
bool services_search_alarms (
    struct state *state, uint64_t now_ms, size_t *rows_left, struct services_alarm_search *search);

/* A search for a webhook or calendar link whose maker is one of some API keys. All zeros is its beginning. */
struct services_link_search {
    bool found;
    bool at_calendars;
    struct id next;
};
/* Continues the search, and subtracts the rows that it reads from *rows_left. True when it is over. `keys` ascend. */
bool services_search_links (struct state *state, const struct id *keys, size_t keys_count, size_t *rows_left,
    struct services_link_search *search);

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

/* Whether the affected shards have heard again of all joint bookings that this shard shares with them. */
bool services_recovery_is_settled (const struct services_recovery *recovery, struct state *state);

/* Recounts every counter, usage and index from the reservations and orders. Returns false and writes what differs
 * (NUL-terminated, cut at size) on drift. Slow: for tests, the simulator and cluster.Reconcile. */
#define SERVICES_CHECK_ARENA_BYTES (2 * SERVICES_ARENA_BYTES_MIN) /* that its arena must have left */
bool services_check (
    const struct services_config *config, struct state *state, struct arena *arena, char *drift, size_t drift_size);

/* False when ids name things of several kinds, which cluster versions 1 and 2 allowed; `report` then has their number and the
 * first few. Such a state is consistent and can be restored from a backup, so this is no part of services_check. Slow. */
bool services_check_ids (struct state *state, char *report, size_t report_size);

/* False when something is booked twice, or somebody waits for what is free. Earlier releases could leave both, and neither
 * stops anything. `report` then has their numbers and one id of each. The arena is as for services_check. Slow. */
bool services_check_inventory (
    const struct services_config *config, struct state *state, struct arena *arena, char *report, size_t report_size);

/* Whether the method's route must name this shard. call.Outcome is also asked in the system shard. */
bool services_route_binds (const struct method *method, uint32_t shard, uint64_t rules);

#endif
