/* The workload of bookings, and what its clients know to be true.
 *
 * Room: test/sim/workload. Clients ask any node, and repeat what they do not know the outcome of.
 *   sim_work.c          requests, attempts, answers: a request id has one verdict
 *   sim_work_asks.c     what a client does next, and the bodies of its requests
 *   sim_work_list.c     lists over all shards
 *   sim_work_feed.c     the shards' feeds, read on and on
 *   sim_work_talk.c     conversations, and who reads them
 *   sim_work_money.c    payments, and a card processor with books of its own
 *   sim_work_knows.c    what must be true of each thing, given what was acknowledged and what was only tried
 *   sim_work_across.c   bookings over two shards
 *   sim_work_units.c    rooms get names while they are being booked
 *   sim_work_places.c   in the end: everybody's own shard knows where his things are
 *   sim_work_final.c    in the end: everything acknowledged is there
 *
 * Invariants
 *  1. A request id has one verdict: repeats are answered alike, another body under it is refused, a fenced one never happens (X1, X3).
 *  2. What was acknowledged is there for every read that is asked for later: never older, never gone, never doubled.
 *  3. What surely stands never exceeds a slot's capacity, an offer's stock or a customer's limit.
 *  4. In the end the counters equal a recount, and every acknowledged thing is as it was acknowledged.
 */
#ifndef MAITRED_TEST_SIM_SIM_WORK_H
#define MAITRED_TEST_SIM_SIM_WORK_H

#include "test/sim/workload/client.h"

#define WORK_TOGETHER_MAX 5 /* calls in one message */
#define WORK_CAPACITY 3
#define WORK_BUCKETS 12
#define WORK_STOCK 40
#define WORK_CUSTOMERS 5
#define WORK_PEOPLE 2 /* for whom a room is */
#define WORK_LIMIT 6  /* units of the house that one customer may have */

enum work_act {
    WORK_PROVIDER,
    WORK_OFFER,
    WORK_CREATE,
    WORK_CONFIRM,
    WORK_RELEASE,
    WORK_CANCEL,
    WORK_MOVE,
    WORK_CHECK_IN,
    WORK_APPROVE,
    WORK_REFUSE,
    WORK_GET,
    WORK_CHECK,
    WORK_LIST,
    WORK_PLACE,
    WORK_ACCEPT,
    WORK_DECLINE,
    WORK_CALL_OFF,
    WORK_ORDER_GET,
    WORK_KEY,
    WORK_REVOKE,
    WORK_OUTCOME,
    WORK_FEED,
    WORK_CHANGE,
    WORK_FILL,
    WORK_PAY,
    WORK_PAY_GET,
    WORK_REPORT,
    WORK_SAVE,
    WORK_NAME_ROOMS,
    WORK_REINSTATE,
    WORK_TALK_START,
    WORK_TALK_SEND,
    WORK_TALK_ACK,
    WORK_TALK_LEAVE,
    WORK_TALK_READ,
    WORK_ACTS,
};

enum work_kind { WORK_BOOKING = 1, WORK_ORDER, WORK_API_KEY };

/* A reservation, an order or an API key as its client knows it. */
struct work_thing {
    enum work_kind kind;
    uint32_t shard;
    struct id id;
    struct principal who;
    uint64_t customer;       /* 0.. */
    uint64_t bucket, target; /* of the last move that was asked for */
    struct id offer;         /* of the first item, before any move */
    uint64_t quantity;
    uint64_t moves;   /* asked for; of an order: changes of how much */
    uint64_t changes; /* that were made */
    bool crowded;     /* more people come than there is room for; of a move that was asked for: target_crowded */
    bool target_crowded;
    bool moving;           /* one of them is not decided, as far as the clients know */
    bool book;             /* asked for at once, not held first */
    bool asks;             /* a request: the provider answers it */
    bool asks_others;      /* and so may providers of other shards */
    bool waits;            /* joins the waiting list, if it is sold out */
    bool created, refused; /* said so by a reply */
    uint64_t ttl_ms;
    uint32_t tried, done; /* by enum work_act */
    bool sure;            /* it surely stands: counted in the founded shard's sums */
};

/* One request under one id; several attempts may carry it. */
struct work_request {
    enum work_act act;
    size_t thing; /* index + 1; 0: none */
    uint32_t shard;
    struct id id;
    struct principal who;
    uint8_t body[256];
    size_t body_len;
    bool uncertain; /* an answer said that it may have been applied */
    bool settled;   /* a verdict is known */
    bool fenced;    /* it was given up */
    bool doubted;   /* somebody asked what became of it, which gives it up */
    bool too_old;   /* its record is gone, said the shard */
    enum status verdict;
    uint64_t verdict_hash;
    uint64_t customer; /* WORK_LIST, WORK_TALK_ACK, WORK_TALK_READ */
    uint64_t number,
        behind;   /* WORK_TALK_SEND: the message's, where it is known; and the last one when it was written */
    size_t about; /* WORK_OUTCOME: the request that it asks about, index + 1 */
};

struct work_attempt {
    size_t request;
    bool pending, changed;     /* changed: with another body under the same id */
    struct maitre_reply reply; /* its numbers, without texts and body */
    uint64_t
        must; /* reads: states that the thing may have, or had since it was asked, by what was acknowledged; 0: no matter */
    uint64_t moves;
    uint64_t sure, disturbed; /* WORK_CHECK: of the slot, when it was asked */
    uint64_t bucket;
};

struct work_slot {
    uint64_t sure;      /* units that surely stand */
    uint64_t disturbed; /* times that something there became unsure */
};

/* What a shard sells: rooms of two kinds that share one house, and dishes. */
enum work_offer { WORK_HOUSE, WORK_ROOM, WORK_SUITE, WORK_DISHES, WORK_OFFERS };

struct work_shard {
    bool provider, offers[WORK_OFFERS], talk;
    uint32_t hash;
    char group[16];
    struct id provider_id, offer_ids[WORK_OFFERS];
    size_t provider_request, offer_requests[WORK_OFFERS], talk_request, units_request; /* index + 1 */
    struct work_slot slots[WORK_BUCKETS];
    uint64_t stock_sure;
    uint64_t told_checked; /* the last event that work_places_committed has seen */
    uint64_t customers_sure[WORK_CUSTOMERS];
    bool slow_clock; /* its log time is behind the clients' clocks: all clocks were wrong */
};

struct sim_work {
    uint64_t serial;
    struct work_shard shards[FLEET_SHARDS_MAX];
    struct work_thing *things;
    size_t things_count, things_size;
    struct work_request *requests;
    size_t requests_count, requests_size;
    struct work_attempt *attempts; /* a token is the place + 1 */
    size_t attempts_count, attempts_size;
    struct work_list *lists; /* by customer */
    struct work_feed *feeds; /* by shard */
    struct work_talk *talks; /* by shard */
    struct work_money *money;
    struct work_tasks *tasks;
};

struct sim_work *work_of (void);
const struct method *work_method (enum work_act act);
struct principal work_admin (void);
struct principal work_customer (uint64_t customer);
size_t work_request_new (
    enum work_act act, uint32_t shard, size_t thing, const struct principal *who, const void *value);
bool work_is_read (enum work_act act);
/* The token of one more attempt at a request (its index + 1). */
uint64_t work_attempt_new (size_t place);
struct bytes work_attempt_body (uint64_t token);
void work_answered (uint64_t token, const struct sim_answer *answer);

/* workload.c */
void workload_start (void);
void workload_pause (bool pauses);
void workload_verify (void);
/* Starts an attempt at one node, or for node 0 with all the retries of libmaitre. Returns its token. */
uint64_t workload_send (struct sim_client *client, size_t place, uint32_t node);
void workload_wait (struct sim_client *client, uint64_t duration_us);

/* all_calls.c: the other workload */
void all_calls_start (void);
void all_calls_send (struct sim_client *client, uint32_t node);
/* Undoes somebody's changes, and deletes a business. */
void all_calls_end_business (struct sim_client *client);

/* sim_work_final.c */
void work_things_final (void);

/* sim_work_asks.c: the place + 1 of the request that a client of this shard sends next. */
size_t work_choose (uint32_t shard);
struct id work_new_id (uint32_t shard);
/* Whether the request is carried with another body this time; then writes it. */
bool work_change_body (const struct work_request *request, uint8_t *body, size_t size, size_t *len);

/* sim_work_knows.c */
uint64_t work_possible (const struct work_thing *thing);
/* Call before and after anything is learnt or tried of the thing. */
void work_unsure (struct work_thing *thing);
void work_learnt (struct work_thing *thing);
/* Its state; *bucket: the slot of a booking, how much an order is of. */
uint64_t work_state_in (const struct work_thing *thing, struct bytes body, uint64_t *bucket);
void work_note_read (struct work_attempt *attempt);
void work_check_read (const struct work_attempt *attempt, const struct sim_answer *answer);

/* sim_work_list.c: the request for the next page of some customer's list; 0: the last one is still under way. */
size_t work_list_ask (void);
/* The attempt carries such a request, from now on. */
void work_list_noted (uint64_t token);
void work_list_answered (uint64_t token, const struct work_request *request, const struct sim_answer *answer);
/* Something was tried or learnt of the thing (its place + 1): the page under way may show it. */
void work_list_widen (struct sim_work *work, size_t thing);

/* sim_work_feed.c: the same of a shard's feed */
size_t work_feed_ask (uint32_t shard);
void work_feed_noted (uint64_t token);
void work_feed_answered (const struct work_request *request, const struct sim_answer *answer);

/* sim_work_places.c */
void work_places_committed (uint32_t shard);
void work_places_final (void);

/* sim_work_units.c: the request that names the shard's rooms; 0: not this time */
size_t work_units_ask (uint32_t shard);
/* The first verdict on it. */
void work_units_settled (const struct work_request *request, const struct sim_answer *answer);

/* sim_work_across.c: another shard that sells something; 0: not this time */
uint32_t work_other_shard (uint32_t shard);
/* What a provider does with his part of a booking over several shards; 0: there is none. */
size_t work_part_ask (uint32_t shard);
/* In a quarter of the runs: cancels or reinstates a booking over several shards; 0: not this time. */
size_t work_reinstate_ask (uint32_t shard);
/* What a shard has answered to news of another one's bookings. */
void work_across_followed (uint32_t shard, struct bytes body);
void work_across_final (void); /* goes on until the last holds have run out */

/* sim_work_talk.c: what somebody does next in the shard's conversation */
size_t work_talk_ask (uint32_t shard);
/* The attempt carries a WORK_TALK_READ, from now on; and its answer. */
void work_talk_noted (uint64_t token);
void work_talk_answered (
    const struct work_attempt *attempt, const struct work_request *request, const struct sim_answer *answer);
/* The first verdict on any other of them. */
void work_talk_settled (size_t place, const struct sim_answer *answer);

/* sim_work_tasks.c: a worker saves what it has to do, and what it has done */
size_t work_tasks_ask (uint32_t shard);
/* The first verdict on it. */
void work_tasks_settled (size_t place, const struct sim_answer *answer);
void work_tasks_final (void);

/* sim_work_money.c: the next thing that somebody pays, or that the processor asks or says; 0: not this time */
size_t work_money_ask (uint32_t shard);
/* The answer to a WORK_PAY_GET. */
void work_money_answered (const struct work_request *request, const struct sim_answer *answer);
void work_money_committed (uint32_t shard, const struct committed_entry *entry);
void work_money_final (void);

static inline uint64_t work_bit (uint64_t state)
{
    return UINT64_C (1) << state;
}

#endif
