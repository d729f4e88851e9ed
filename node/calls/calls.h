/* Calls that wait for their answer, and their way to the shard that has it.
 *
 * Room: node/calls, not pure. It may touch node/core, the routing rules and the identity's keys.
 * Who calls it: node/engine for clients and other nodes, node/members and node/upkeep for questions of the node itself.
 * Thread safety: the reactor's thread alone; password workers share their queue with it, under its lock.
 *
 * Invariants
 *   1. A call in the table has exactly one answer due, by its deadline at the latest. Whoever asks says what takes it.
 *   2. The table, the queue of passwords and a list's window are bounded (P7).
 */
#ifndef MAITRED_NODE_CALLS_CALLS_H
#define MAITRED_NODE_CALLS_CALLS_H

#include "node/calls/abandoned.h"
#include "node/calls/long_calls.h"
#include "node/core/core.h"
#include "node/identity/identity.h"
#include "node/services/services.h"
#include "router/front/front.h"
#include "router/route/route_answer.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/methods.h"

#define CALL_BODY_BYTES_MAX (1024 * 1024)
#define CALL_RETRY_MS 20     /* the client's pause where it is not known who leads */
#define CALL_READERS_SHARE 4 /* one call in four may be a reader that waits for events */
#define CALL_CALLER_SHARE 8  /* one in eight may be a reader of one caller, and as many may be their other calls */
#define CALL_CALLER_SLOTS 8192
#define PASSWORD_JOB_BYTES 1100 /* a refresh token, or a whole auth.ChangePassword */

enum call_source {
    CALL_FREE = 0,
    CALL_CLIENT, /* of a client of this node */
    CALL_PEER,   /* forwarded by another node */
    CALL_PART,   /* one shard's part of a list that this node merges */
    CALL_OWN,    /* of this node itself: the lists of what was revoked */
};

struct call;
struct fanout;
struct common;
struct lookup;
struct read_barrier;
struct revocation;

/* Takes the answer to a call, which ends with it. */
typedef void call_answered (void *asker, struct call *call, const struct route_answer *answer);

/* Whose try of a password, or whose registration, a call is: what became of it counts. */
struct attempt {
    uint8_t account[LOGIN_LEN_MAX]; /* the normalised login */
    size_t account_len;             /* 0: a registration */
    bool made;
    uint64_t request; /* a hash of its id and its body: a repetition counts once, but not with another password */
    char address[FRONT_ADDRESS_BYTES_MAX + 1];
};

struct call {
    enum call_source source;
    bool write;
    bool reader;         /* of the feed: may wait for long */
    bool started;        /* a shard or another node has it: a write's outcome may be unknown from now on */
    bool abandoned;      /* nobody waits for its answer */
    uint8_t relays;      /* CALL_PEER: the nodes that pass it on around broken links, with this one */
    uint32_t generation; /* of the slot */
    uint32_t next;       /* free list, index + 1 */
    uint32_t shard;
    uint32_t forwarded_to;   /* node, 0: none */
    uint64_t forwarded_term; /* in which that node led the shard; 0: the call was not sent there as to its leader */
    uint32_t peer_node;      /* CALL_PEER */
    uint32_t part;           /* CALL_PART */
    const struct method *method;
    call_answered *answered;
    void *asker; /* its own, for it */
    uint64_t deadline_ms;
    uint64_t started_us;
    uint64_t remote_call; /* the client's or the peer's call id; in a lookup, the token of its write */
    struct fanout *fanout;
    struct common *common;   /* CALL_OWN: find_common.c */
    struct ask *asks;        /* CALL_OWN: those that wait for its answer (asks.c) */
    struct attempt *attempt; /* NULL: costs no hash */
    struct held_body *held;  /* NULL: not held */
    uint64_t held_until_ms;  /* 0: it never was */
    struct principal principal;
    uint32_t *caller_count;   /* in calls.callers; NULL: it is not counted */
    uint64_t token_issued_ms; /* CALL_CLIENT: this and the next identify the token in the list of ended ones */
    struct id token_session;
    struct id request_id;
    char trace_id[33]; /* of the client's traceparent; "": none */
    struct front_client client;
};

/* What a call goes on with once somebody leads its shard. */
struct held_body {
    uint32_t hops;
    size_t len;
    uint8_t data[];
};

struct password_job {
    uint64_t token;
    enum services_prepare_kind kind;
    uint64_t credentials_version;
    enum status status;
    size_t password_len, hash_len, logged_len, prepared_len;
    uint8_t password[PASSWORD_JOB_BYTES];
    uint8_t hash[PASSWORD_JOB_BYTES];
    uint8_t prepared[PASSWORD_JOB_BYTES];
    uint8_t *logged; /* heap */
    struct password_job *next;
};

struct password_workers {
    struct identity *identity; /* identity_prepare alone: it may run on any thread */
    struct worker worker;      /* its lock guards the lists and counts */
    struct password_job *waiting_first, *waiting_last, *done_first, *done_last;
    uint32_t waiting_count;
};

struct key_ids {
    struct id *ids; /* ascending; heap */
    size_t count;
};

struct calls {
    struct core *core;
    struct identity *identity;
    struct call *table;
    uint32_t free_first; /* index + 1 */
    uint32_t used;
    uint32_t readers;       /* of them: no more than CALL_READERS_SHARE allows */
    struct fanout *fanouts; /* lists that go on at the top of the next turn */
    struct common *commons; /* so do searches over several shards */
    struct lookup *lookups; /* writes that wait for what other shards say */
    bool lookups_due;       /* one of them can go on */
    struct flow *flows;     /* flows_internal.h */
    bool flows_due;
    struct revocation *revocations;     /* answers that wait for the links of a revoked API key */
    bool revocations_due;               /* one of them can go on */
    struct read_barrier *barrier;       /* searches that wait for the leaders' positions; NULL before the first one */
    bool barrier_due;                   /* it has something to do */
    struct ask *asks_first, *asks_last; /* of shards led here, from this turn */
    struct ask *tells[CORE_SHARDS];     /* those for events.Tell instead, by the shard that is told */
    bool has_tells;
    uint32_t held; /* calls that wait for a leader ... */
    size_t held_bytes;
    bool held_again; /* ... and there may be one now */
    uint64_t checked_ms;
    struct password_workers workers;
    struct long_calls long_calls;
    struct abandoned abandoned;
    uint32_t callers[2][CALL_CALLER_SLOTS]; /* other calls, and readers, by a hash of their caller */
    uint64_t callers_seed;

    uint64_t revoked_checked_ms;
    bool revoked_asked; /* a page is under way */
    uint8_t revoked_token[SERVICES_PAGE_TOKEN_BYTES_MAX];
    size_t revoked_token_len;
    struct id *revoked; /* being collected over pages */
    size_t revoked_count;
    uint64_t revoked_sum;         /* of the list in the data folder */
    uint64_t revoked_lost_notes;  /* the file writer's count before that list was queued */
    struct key_ids linkless;      /* the API keys whose links have ended, as of the last whole list */
    struct key_ids linkless_next; /* being collected over pages */
    uint64_t ended_checked_ms, ended_since_ms;
    bool ended_asked;
    bool revoked_due, ended_due; /* the node has not had that list since its start: it is asked for without a pause */
    uint32_t places_next;        /* list_where.h: the shard that is asked next; beyond the last: all have said yes */
    uint64_t places_due_ms;
    bool places_asked;
};

/* call_table.c */
WARN_UNUSED enum status calls_open (struct calls *calls);
void calls_close (struct calls *calls);
/* NULL: the table is full. */
struct call *call_new (struct calls *calls, enum call_source source, call_answered *answered, void *asker);
/* The same for a question of the node itself, in the name of its cluster. A write has a fresh request id. */
struct call *call_own (
    struct calls *calls, uint32_t method, uint64_t patience_ms, call_answered *answered, void *asker);
/* For a call whose method is known: false after refusing it, because too many readers of the feed wait here, or its
 * caller has too many calls here. */
bool call_admit_share (struct calls *calls, struct call *call);
/* Sends all readers elsewhere: this node stops. */
void calls_end_readers (struct calls *calls);
void call_free (struct calls *calls, struct call *call);
uint64_t call_token (const struct calls *calls, const struct call *call);
struct call *call_find (struct calls *calls, uint64_t token); /* NULL: answered meanwhile */
void call_answer (struct calls *calls, struct call *call, const struct route_answer *answer); /* frees the call */
/* The same with a value of the method's reply type, which fits into a page. */
void call_answer_value (struct calls *calls, struct call *call, const void *value);
void call_refuse (struct calls *calls, struct call *call, enum status status, const char *reason, const char *message,
    uint32_t retry_after_ms);
void call_refuse_body (struct calls *calls, struct call *call, const struct codec_error *error);
void calls_expire (struct calls *calls);
void calls_link_lost (struct calls *calls, uint32_t node);
/* Answers the calls that were forwarded to a leader which has been replaced since: it may be paused or cut off and never
 * say so itself. Their outcome is unknown; whoever sent them asks the new leader under the same request id. */
void calls_moved (struct calls *calls);
void calls_shard_lost (struct calls *calls, uint32_t shard); /* those that its replica here had */
/* For a read that a starting node waits for. Its first answers are lost if the peer has not dialled back yet. */
uint64_t call_starting_patience_ms (const struct core *core);
uint64_t call_remaining_ms (const struct core *core, const struct call *call);

/* fanout.c */
void fanout_start (struct calls *calls, struct call *call, struct bytes body);
void fanouts_pump (struct calls *calls);
void fanout_drop (struct calls *calls, struct fanout **fanout);
/* Removes `partial` from a list's request, and returns it. No shard sees it, so it works under every cluster version. */
bool fanout_take_partial (const struct method *method, void *request);

/* find_common.c: false: it is another method, or of one shard */
bool find_common_start (struct calls *calls, struct call *call, struct bytes body);
void commons_pump (struct calls *calls);
void commons_close (struct calls *calls);

/* The caller has the link from a mail about one booking. */
static inline bool call_is_by_mail_link (const struct call *call)
{
    return call->principal.kind == PRINCIPAL_KIND_GUEST && !id_is_zero (&call->token_session);
}

/* lookups.c: true when it has taken the call, which it routes or refuses later */
bool lookups_start (struct calls *calls, struct call *call, struct bytes body, uint32_t hops);
void lookups_pump (struct calls *calls);
void lookups_close (struct calls *calls);

/* flows.c. False: the call is none of its own. `by_gateway`: the call came with a gateway's valid API key. */
bool flows_start (struct calls *calls, struct call *call, struct bytes body, bool by_gateway);
void flows_pump (struct calls *calls);
void flows_close (struct calls *calls);

/* asks.c: what shards led here say to others */
void asks_take (struct calls *calls, uint32_t shard, const struct shard_effects *effects);
/* Once no shard's effects are carried out. */
void asks_send (struct calls *calls);
void asks_close (struct calls *calls);
/* Passes the first failpoint if the request is the prepare of a two-phase commit, and the second if it has a decision. */
void asks_pass_step (const struct core *core, const struct method *method, struct bytes body, enum failpoint_id prepare,
    enum failpoint_id decision);

/* forward.c */
bool forward_send (struct calls *calls, struct call *call, struct bytes body, uint32_t node, uint32_t hops);
/* Sends the call through another replica if the link to its shard's leader is broken. False: it was not sent. */
bool forward_relay (struct calls *calls, struct call *call, struct bytes body);
/* Tells the node that has this read that nobody waits for it. */
void forward_cancel (struct calls *calls, const struct call *call);
struct call *forward_taken (struct calls *calls, uint32_t node, uint64_t remote_call); /* NULL: no room */
void forward_reply (struct core *core, uint32_t node, uint64_t remote_call, const struct route_answer *answer);
void forward_reply_received (struct calls *calls, uint32_t node, struct bytes item);

/* held.c */
/* False: it has waited long enough, or there is no room for it. */
bool call_hold (struct calls *calls, struct call *call, struct bytes body, uint32_t hops);
void call_held_drop (struct calls *calls, struct call *call);
void calls_held_pump (struct calls *calls);

/* password_workers.c */
WARN_UNUSED enum status password_workers_start (struct calls *calls);
void password_workers_stop (struct calls *calls);
void password_workers_add (struct calls *calls, const struct shard_prepare_job *job);
void password_workers_completed (struct calls *calls);

/* revoked_keys.c: load reads what was known before the start */
void revoked_keys_load (struct calls *calls);
void revoked_keys_poll (struct calls *calls);

/* revoked_links.c */
/* True when the answer is that of a revocation of an API key. The key's links are added, and then `send` is called as
 * the call's own `answered` would be. */
bool revoked_links_start (
    struct calls *calls, const struct call *call, const struct route_answer *answer, call_answered *send, void *asker);
void revoked_links_pump (struct calls *calls);
void revoked_links_close (struct calls *calls);

/* ended_tokens.c */
void ended_tokens_load (struct calls *calls);
void ended_tokens_poll (struct calls *calls);
/* Replaces the answer to a client's reader whose token ended, or lost a role, while it waited. */
void ended_tokens_check_reader (const struct calls *calls, const struct call *call, struct route_answer *answer);
/* Whether the caller is a user whose token has ended. */
bool ended_tokens_has (const struct calls *calls, const struct call *call);
/* True when the answer says that tokens are worth less from now on: the system shard is told, and then `send` is called as the call's own
 * `answered` would be. So who reads the answer can rely on it: nodes that hear the system shard take such a token for half a second at
 * most. Without the system shard it ends by itself. */
bool ended_tokens_tell (
    struct calls *calls, const struct call *call, const struct route_answer *answer, call_answered *send, void *asker);

/* routing.c */
/* False after refusing what is not in force yet: a leader of an older release would skip what it does not know of a request, and
 * do the rest. */
bool call_in_force (struct calls *calls, struct call *call, struct bytes body);
void call_route (struct calls *calls, struct call *call, struct bytes body, uint32_t hops);
void call_route_here (struct calls *calls, struct call *call, struct bytes body);
/* NO_LEADER, with a message that says whether the shard has lost its majority. */
void call_refuse_leaderless (struct calls *calls, struct call *call, uint32_t retry_after_ms);

#endif
