/* What a reservation has in other shards: its parts.
 *
 * Room: node/services/booking/reserve, pure; internal to the services. How parts come about and follow: node/services/booking/txn/txn.h.
 *
 * The whole is stored in the shard of its first item, with the items of that shard; `parts` has the others, as they were taken. Each part
 * is a reservation of its own in its shard, whose `whole` names the other: its provider sees it, may move it and take it out, and says who
 * has come, of which the whole hears; all else is decided at the whole.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_PARTS_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_PARTS_H

#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "schemas/generated/txn.h"

/* Items that are asked for, by shard. */
struct reserve_shares {
    const struct reserve_item *items; /* this shard's own */
    size_t count;
    struct reservation_part *parts; /* the others', as their shards have prepared them */
    size_t parts_count;
    uint64_t version; /* of what is moved, when they were asked */
    /* For who would wait: the others' items, and whether one of those shards is sold out. */
    struct reserve_item *wanted;
    size_t wanted_count;
    bool sold_out;
    const struct txn_refusal *lacks; /* another shard lacks inventory, or before version 6 a payment; or NULL */
    const struct refusal *unpaid;    /* what is due in the others, for reserve_joint_is_paid; or NULL */
};

/* True when the items are on several shards, and no more than may take part: the others have to prepare theirs. */
bool reserve_parts_spread (struct service_call *call, const struct reserve_item *items, size_t count);

/* True when they are on more shards than one reservation may take from. */
bool reserve_parts_many (struct service_call *call, const struct reserve_item *items, size_t count);

/* False after refusing for another shard, or because there are too many. What nobody has prepared stays among the items. To who waits if
 * something is sold out, that is no refusal. */
bool reserve_parts_open (struct service_call *call, const struct reserve_item *items, size_t count, bool waits,
    struct reserve_shares *shares);

/* For a booking or move whose own items fit the counters: false after refusing for what another shard lacks. This shard's
 * refusals come first, so that nobody pays for what cannot be had. */
bool reserve_parts_lack_nothing (
    struct service_call *call, const struct reserve_shares *shares, const struct reservation *wanted);

/* A refusal's "items[N]" counts only one shard's items if others were asked, and includes `added` ones that the caller did
 * not send. Makes it count those that were sent. Any other answer stays. The other shards are not told the positions,
 * because one that is still at an older cluster version would refuse every joint booking with such a field. */
void reserve_parts_renumber (struct service_call *call, const struct reserve_item *sent, size_t count, size_t added);

/* reserve_parts_open for what is moved. Where the caller has only a part of the reservation, the parts in other shards stay as they are. */
bool reserve_parts_open_move (struct service_call *call, const struct reservation *old, bool whole,
    const struct reserve_item *items, size_t count, struct reserve_shares *shares);

/* Adds what it costs to give back, late, what they do not keep. False after refusing. */
bool reserve_parts_move_fee (struct service_call *call, const struct reservation *old,
    const struct reserve_shares *shares, bool waive, struct reservation *charged);

/* For who stores a reservation that was moved: parts that it has no more are to hear of it. */
void reserve_parts_leave (struct service_call *call, const struct reservation *old, const struct reservation *moved);

/* Refuses what depends on something that another shard has not decided yet. */
void reserve_parts_doubt (struct service_call *call);

typedef bool reserve_item_test (
    struct service_call *call, const void *argument, const struct reservation *booked, size_t item);

/* For a call that must reach every item that matters to it. A part that another shard has not decided yet is in no index.
 * Within a second it is, or it is gone. Each belongs to a call that was in flight, and the limits on those bound the cost.
 * False after refusing with IN_DOUBT. */
bool reserve_parts_are_decided (struct service_call *call, reserve_item_test *matters, const void *argument);

/* Adds the parts to a reservation that has its own items and prices, without any put. False after refusing. */
bool reserve_parts_add (
    struct service_call *call, const struct reserve_shares *shares, struct reservation *reservation);

/* Their offers' say in how long a hold lasts. */
void reserve_parts_limit (struct hold_limits *limits, const struct reservation_part *parts, size_t count);

/* The same where somebody's answer is waited for: hold_limit_answer. */
void reserve_parts_wait (const struct offer_head *heads, uint64_t answer_ms, struct reservation_part *part);

uint64_t reserve_parts_total (const struct reservation *reservation);

/* Adds what it costs to cancel them now. False after refusing. */
bool reserve_parts_fee (struct service_call *call, const struct reservation *booked, enum fee_cause cause, bool waive,
    struct reservation *charged);

/* False after refusing: somewhere the guest has come, or did not. */
bool reserve_parts_ahead (struct service_call *call, const struct reservation *booked);

/* True when these items are all of it or a part of it, wherever they are. */
bool reserve_parts_within (const struct reservation *whole, const struct reserve_item *items, size_t count);

/* A part is not as it was: its provider has moved it, or the guest has come. */
void reserve_parts_change (struct service_call *call, struct reservation *whole, const struct txn_news *news,
    const struct reservation_part *changed);

/* For reserve_show_part, if the caller may see all of it: lists the items of the parts among the others. */
void reserve_parts_show (struct service_call *call, struct reservation *reservation);

/* False after refusing: another shard is about to decide on a part with this id. */
bool reserve_parts_decided (struct service_call *call, const struct id *part);

/* False after refusing: a part is changed by its own provider alone, who takes it out. */
bool reserve_parts_allow (struct service_call *call, const struct reservation *reservation);

/* `other`, in another shard, is to hear of this record. */
void reserve_parts_tell_one (struct service_call *call, const struct id *reservation, const struct id *other);

/* The whole is to hear how its part is. */
void reserve_parts_report (struct service_call *call, const struct reservation *part);

/* The parts are to hear how their whole is, also where one of them has just told it something. */
void reserve_parts_pass_on (struct service_call *call, const struct reservation *whole);

/* Whether it is an open change request for a booking in another shard, which has to hear of it. */
bool reserve_parts_asks_elsewhere (const struct service_call *call, const struct reservation *reservation);

/* For who stores a reservation: the other shards are to hear of it. */
void reserve_parts_tell (struct service_call *call, const struct reservation *reservation);

/* What the whole keeps of a part that is about to be stored. `heads` are those of its items. */
void reserve_parts_describe (struct service_call *call, const struct reservation *part, const struct offer_head *heads,
    uint64_t attempt, struct reservation_part *described);

const struct reservation_part *reserve_parts_find (
    const struct reservation_part *parts, size_t count, const struct id *reservation);

uint32_t reserve_parts_shard_of (const struct service_call *call, const struct id *id);

/* Prices that an answer has to name: one for each item, where it has one. */
size_t reserve_parts_count_rates (size_t rates, size_t items);

#endif
