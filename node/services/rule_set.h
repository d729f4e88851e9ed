/* What a set of business rules offers to a shard, and the types that the two exchange.
 *
 * Module: node/services, pure (an interface only). There are two rule sets: this release's, and the frozen one in
 * node/legacy. node/machine/machine.h chooses between them.
 *
 * The frozen code includes this header, so a type here may gain members but not lose any, and nothing here may name a
 * type of the schemas. services.h, txn/txn.h and pay_calls/pay.h describe the functions.
 */
#ifndef MAITRED_NODE_SERVICES_RULE_SET_H
#define MAITRED_NODE_SERVICES_RULE_SET_H

#include "node/services/state.h"
#include "schemas/runtime/arena.h"
#include "schemas/runtime/ids.h"
#include "schemas/runtime/method.h"
#include "schemas/runtime/status.h"

/* Who calls, as the entry node verified it. kind and roles as in schemas/auth.cddl. */
struct principal {
    struct id id;
    uint64_t kind;
    uint64_t roles;
    bool second_factor; /* the user logged in with one */
};

/* Fixed for the life of a shard. */
/* The latest recovery of the cluster that the node knows of (node/placement/placement_recover.h). */
struct services_recovery {
    uint8_t number;      /* 0: there was none */
    bool affected[4097]; /* by shard: it may have lost its last writes */
};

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
    bool screening;          /* for node/legacy: a trial with the checks of version 3 */
    const struct services_recovery *recovery; /* borrowed; may be NULL */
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
    bool aborts_v2;              /* from node/legacy: release 0.1.0 would abort at this entry */
    bool needs_votes;            /* a quote: ask the other shards (txn_asks), then read again with the votes */
    bool stamped;                /* the entry bears a log time */
    struct services_watch watch; /* the body is what it is answered if nothing comes */
    struct bytes body; /* deterministic encoding of the reply type (OK) or of `refusal` (else); in the arena */
};

/* Room that every arena given to services_apply, services_read and services_prepare must have left: what is in it
 * depends on the state and the request alone, so that no replica can run short where another does not. */
#define SERVICES_ARENA_BYTES_MIN (2 * 1024 * 1024)

/* A call to the leader of another shard, or of this one, in the name of the node. */
struct txn_ask {
    uint32_t shard;
    uint32_t method;
    struct id about;  /* the part */
    uint64_t attempt; /* at it */
    struct bytes body;
};

/* A call of which services_prepare said that other shards have a part in it, or a quote of such a call. */
struct txn_call {
    const struct method *method;
    struct principal principal;
    struct id request_id;
    struct bytes body;
};

/* An answer to PREPARE, or none that counts. */
struct txn_answer {
    enum status status;
    struct bytes reason, message, body;
};

/* How far a shard was told: behind the news of `reservation` at `index`. */
struct txn_place {
    uint64_t index;
    struct id reservation;
};

struct pay_ask {
    uint32_t shard, method;
    struct id payment;
    uint64_t step;
    struct bytes body;
};

/* Where the last look at the steps ended; begins zeroed, and goes round. */
struct pay_place {
    uint8_t key[1 + 1 + 8 + ID_SIZE];
    bool started;
};

/* The answers of the other shards to txn_asks. */
struct services_votes {
    const struct txn_answer *answers;
    size_t count;
    uint64_t version; /* from txn_asks */
};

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

/* Timer work that a leader leaves out for a while, because its entry failed a check. All zero: nothing. */
struct services_deferred {
    unsigned kinds;            /* one bit for each log-kind that is left out altogether */
    uint64_t singly_before_ms; /* what is due before this expires one deadline at a time, to find the one that fails */
    uint64_t expire_from_ms;   /* what is due before this does not expire */
};

/* The index of base/find_index.h, or NULL, and its generation when a read began. */
struct find_view {
    struct find_index *index;
    uint64_t generation;
};

/* Everything that a read depends on besides the state. All of it is borrowed. */
struct read_input {
    const struct services_config *config;
    const struct method *method;
    struct principal principal;
    struct bytes body;
    const struct services_watch *watch; /* of a reader of the feed who has waited; may be NULL */
    const struct services_votes *votes; /* of a quote that other shards have answered; may be NULL */
    uint64_t time_ms;
    struct find_view find;
};

#define RULE_SET_TIMER_BYTES_MAX 64

struct rule_set {
    enum status (*apply) (const struct services_config *config, struct state *state, struct bytes payload,
        uint64_t index, struct arena *arena, struct services_reply *reply);
    void (*prepare) (const struct services_config *config, struct state *state, const struct method *method,
        const struct principal *principal, const struct id *request_id, struct bytes body, struct arena *arena,
        struct services_prepare *prepare, struct bytes *logged_body, struct services_reply *reply);
    /* False, with nothing done, if this rule set has no such read. */
    bool (*read) (
        const struct read_input *input, struct state *state, struct arena *arena, struct services_reply *reply);

    uint64_t (*next_deadline) (
        const struct services_config *config, struct state *state, const struct services_deferred *deferred);
    /* Writes the timer command that is due, or else one for the time alone. Returns its length. */
    size_t (*timer) (const struct services_config *config, struct state *state,
        const struct services_deferred *deferred, uint64_t time_ms, uint8_t out[RULE_SET_TIMER_BYTES_MAX]);
    void (*defer) (struct state *state, struct bytes failed_timer, struct services_deferred *deferred);

    size_t (*txn_asks) (const struct services_config *config, struct state *state, const struct txn_call *from,
        uint64_t attempt, uint64_t *version, struct arena *arena, struct txn_ask *asks);
    bool (*txn_news) (const struct services_config *config, struct state *state, uint32_t shard,
        struct txn_place *place, uint64_t *heard, uint32_t *told, struct arena *arena, struct txn_ask *ask);
    size_t (*txn_doubts) (const struct services_config *config, struct state *state, struct id *behind,
        uint64_t until_ms, struct arena *arena, struct txn_ask *asks, size_t max);
    bool (*txn_look) (const struct services_config *config, struct state *state, const struct id *id, uint32_t behind,
        uint64_t time_ms, struct arena *arena, struct txn_ask *ask);
    size_t (*pay_asks) (const struct services_config *config, struct state *state, uint64_t now_ms,
        struct pay_place *place, struct arena *arena, struct pay_ask *asks, size_t max);

    void (*restored) (const struct services_config *config, struct state *state, uint64_t index, struct arena *arena);
    bool (*check) (
        const struct services_config *config, struct state *state, struct arena *arena, char *drift, size_t drift_size);
};

#endif
