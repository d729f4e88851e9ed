/* Made by maitred_codegen from schemas/txn.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_TXN_H
#define MAITRED_SCHEMAS_GENERATED_TXN_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/common.h"
#include "schemas/generated/log.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/reserve.h"


/* What became of a reservation, for what it has in another shard; or the other way round. Only the newest version matters. */
struct txn_news {
    struct id to;
    struct id from;
    uint64_t version; /* of `from`; 0: there is no such thing */
    bool has_attempt;
    uint64_t attempt; /* instead of a state: this attempt is given up, and those from `taken` on */
    bool has_state;
    uint64_t state; /* enum reserve_state */
    bool has_hold_expires_ms;
    uint64_t hold_expires_ms;
    bool has_actor;
    struct id actor;
    bool has_taken;
    uint64_t taken; /* the attempt by which the whole has the part */
    bool has_customer;
    struct id customer; /* after a restore: the part is made anew, if it is not there */
    bool has_fee_minor;
    uint64_t fee_minor; /* all fees that were ever charged for the part, including waived ones */
    bool has_paid;
    bool paid; /* from a part that has ended: it has payments */
    bool has_contact;
    struct contact contact; /* for a part: the contact of the whole */
    bool has_contact_ms;
    uint64_t contact_ms; /* when it was set; a part takes only a newer one */
    bool has_waived_minor;
    uint64_t waived_minor; /* from a part: how much of its fees has been waived in all */
    bool has_alone;
    bool alone; /* for a part: as in a reservation */
    bool has_accepted_terms;
    struct accepted_terms *accepted_terms; /* 1..16; the providers' legal texts that the customer accepted */
    size_t accepted_terms_count;
};
#define TXN_NEWS_ACCEPTED_TERMS_COUNT_MAX 16
#define TXN_NEWS_ENCODED_MAX 1239
#define TXN_NEWS_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct accepted_terms) + ARENA_ALIGNMENT)
extern const struct codec_type txn_news_type;

struct txn_prepare_request {
    struct id part; /* the id that the part gets: the whole's time and chance, the placement hash of its first offer */
    struct id whole;
    uint64_t attempt; /* grows: of two attempts at one thing the lower one never comes to anything */
    struct id request_id; /* of the caller; the lower one goes first where two are in each other's way */
    struct actor actor; /* the caller */
    struct id customer;
    bool hold; /* it will be held, not booked */
    struct reserve_item *items; /* 1..16 */
    size_t items_count;
    bool has_present;
    struct txn_news present; /* the part is there already, and is to have these items instead: heard first */
    bool has_waive_fee;
    bool waive_fee;
    bool has_asks;
    bool asks; /* a request: providers approve what their offers want approved */
    bool has_answer_ms;
    uint64_t answer_ms; /* somebody's answer is waited for, so long unless an offer says otherwise */
    bool has_waitlist_currency;
    struct bytes waitlist_currency; /* the customer joins a waiting list: the currency of the first item */
    bool has_confirms;
    bool confirms; /* the hold is being confirmed, so its deposit must have been paid */
    bool has_reinstates;
    bool reinstates; /* the present part is cancelled, and is to be confirmed again as it was */
    bool has_returns;
    bool returns; /* the present part has left the booking with a fee, and is to have these items */
    bool has_pay_later;
    bool pay_later; /* as in reserve.Create */
    bool has_replaces;
    struct id replaces; /* as in reserve.Create */
};
#define TXN_PREPARE_REQUEST_ITEMS_COUNT_MAX 16
#define TXN_PREPARE_REQUEST_ENCODED_MAX 6210
#define TXN_PREPARE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX \
    + 1 * TXN_NEWS_ARENA_MAX)
extern const struct codec_type txn_prepare_request_type;

struct txn_prepare_reply {
    struct reservation_part part;
};
#define TXN_PREPARE_REPLY_ENCODED_MAX 24069
#define TXN_PREPARE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * RESERVATION_PART_ARENA_MAX)
extern const struct codec_type txn_prepare_reply_type;

/* Stored: taken, and not decided. Nobody sees it. */
struct txn_prepared {
    uint64_t attempt;
    struct id request_id;
    uint64_t since_ms;
    struct reservation part; /* as it will be */
    bool has_taken;
    struct reserve_item *taken; /* 0..64; what is taken for that beyond what it has; default: all of it */
    size_t taken_count;
    bool has_reinstates;
    bool reinstates; /* the present part is cancelled, and has no units */
};
#define TXN_PREPARED_TAKEN_COUNT_MAX 64
#define TXN_PREPARED_ENCODED_MAX 495719
#define TXN_PREPARED_ARENA_MAX (UINT64_C (0) \
    + 1 * RESERVATION_ARENA_MAX \
    + 64 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 64 * RESERVE_ITEM_ARENA_MAX)
extern const struct codec_type txn_prepared_type;

struct txn_refusal {
    uint64_t status;
    struct bytes reason;
    struct bytes message;
    struct bytes body; /* a refusal */
};
#define TXN_REFUSAL_ENCODED_MAX 4650
#define TXN_REFUSAL_ARENA_MAX (UINT64_C (0))
extern const struct codec_type txn_refusal_type;

/* Logged with the deciding entry: what the other shards have prepared, or why one of them cannot. */
struct txn_votes {
    struct reservation_part *parts; /* 0..7 */
    size_t parts_count;
    bool has_refused;
    struct txn_refusal refused;
    bool has_version;
    uint64_t version; /* of the whole that is changed, when they were asked */
};
#define TXN_VOTES_PARTS_COUNT_MAX 7
#define TXN_VOTES_ENCODED_MAX 173133
#define TXN_VOTES_ARENA_MAX (UINT64_C (0) \
    + 7 * sizeof (struct reservation_part) + ARENA_ALIGNMENT \
    + 7 * RESERVATION_PART_ARENA_MAX)
extern const struct codec_type txn_votes_type;

struct txn_follow_request {
    struct txn_news *news; /* 1..64 */
    size_t news_count;
    bool has_part;
    struct reservation_part part; /* what the only news is about, as who tells it has it */
};
#define TXN_FOLLOW_REQUEST_NEWS_COUNT_MAX 64
#define TXN_FOLLOW_REQUEST_ENCODED_MAX 103368
#define TXN_FOLLOW_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct txn_news) + ARENA_ALIGNMENT \
    + 64 * TXN_NEWS_ARENA_MAX \
    + 1 * RESERVATION_PART_ARENA_MAX)
extern const struct codec_type txn_follow_request_type;

struct txn_follow_reply {
    bool has_news;
    struct txn_news *news; /* 1..64; for who told: of what he takes for standing there is nothing here */
    size_t news_count;
};
#define TXN_FOLLOW_REPLY_NEWS_COUNT_MAX 64
#define TXN_FOLLOW_REPLY_ENCODED_MAX 79300
#define TXN_FOLLOW_REPLY_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct txn_news) + ARENA_ALIGNMENT \
    + 64 * TXN_NEWS_ARENA_MAX)
extern const struct codec_type txn_follow_reply_type;

struct txn_bills_reply {
    struct bill *bills; /* 0..64 */
    size_t bills_count;
};
#define TXN_BILLS_REPLY_BILLS_COUNT_MAX 64
#define TXN_BILLS_REPLY_ENCODED_MAX 11844
#define TXN_BILLS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct bill) + ARENA_ALIGNMENT)
extern const struct codec_type txn_bills_reply_type;

struct txn_settle_request {
    struct id whole;
    struct id part;
    uint64_t attempt;
};
#define TXN_SETTLE_REQUEST_ENCODED_MAX 47
#define TXN_SETTLE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type txn_settle_request_type;

struct txn_settle_reply {
    bool decided; /* it is a part of the whole; false: and never will be, by this attempt */
};
#define TXN_SETTLE_REPLY_ENCODED_MAX 3
#define TXN_SETTLE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type txn_settle_reply_type;

/* Who waits for items of several shards is tried again as a whole once each says that its items are free. */
struct txn_look_request {
    struct id customer;
    struct reserve_item *items; /* 1..16 */
    size_t items_count;
    bool has_guest;
    bool guest; /* the customer has no account, so the limits for guests apply */
};
#define TXN_LOOK_REQUEST_ITEMS_COUNT_MAX 16
#define TXN_LOOK_REQUEST_ENCODED_MAX 4823
#define TXN_LOOK_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct reserve_item) + ARENA_ALIGNMENT \
    + 16 * RESERVE_ITEM_ARENA_MAX)
extern const struct codec_type txn_look_request_type;

struct txn_look_reply {
    bool free; /* a hint: only trying decides */
};
#define TXN_LOOK_REPLY_ENCODED_MAX 3
#define TXN_LOOK_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type txn_look_reply_type;

struct txn_try_request {
    struct id reservation;
};
#define TXN_TRY_REQUEST_ENCODED_MAX 19
#define TXN_TRY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type txn_try_request_type;

struct txn_try_reply {
    bool held; /* false: nobody waits under this id any more */
};
#define TXN_TRY_REPLY_ENCODED_MAX 3
#define TXN_TRY_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type txn_try_reply_type;

#endif
