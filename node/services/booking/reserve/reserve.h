/* Reservations: the state machine, and what its commands share.
 *
 * Room: node/services/booking/reserve, pure; internal to the services. Ownership: what is loaded lives in the call's arena.
 *
 * A reservation is in one of twelve stages. Each verb on an arrow is the function reserve_VERB_apply.
 *
 *   create (WAITLIST)                 create (HOLD)                     create (REQUEST)
 *          |                                |                                  |
 *          v       stock becomes free       v                                  v       decide (decline)
 *       WAITING ------------------------> HELD ---+                   +--- REQUESTED -----------------> DECLINED
 *          |                                |     |      release      |        |
 *          | release,                       |     +----> RELEASED <---+        |
 *          | or timeout             confirm |     |      timeout      |        | decide (the last approval)
 *          v                                |     +----> EXPIRED <----+        |
 *        LEFT                               v                                  |
 *                   create (BOOK) ----> CONFIRMED <----------------------------+
 *                                           |
 *                       +-------------------+-------------------+
 *                       | cancel            | check_in          | no_show
 *                       v                   v       check_in    v
 *                   CANCELLED          CHECKED_IN <--------- NO_SHOW
 *                                           | check_out
 *                                           v
 *                                       COMPLETED
 *
 * The desk can also go back. Undo leads from COMPLETED to CHECKED_IN, and from CHECKED_IN or NO_SHOW to
 * CONFIRMED. Reinstate leads from CANCELLED to CONFIRMED. The desk may also cancel a NO_SHOW.
 *
 * The state is a coarser view of the stage (reserve_stage.c):
 *
 *   state HELD        HELD, REQUESTED                               the units are taken until the hold expires
 *   state CONFIRMED   CONFIRMED, CHECKED_IN, COMPLETED, NO_SHOW     the units stay taken, except `freed`
 *   state RELEASED    RELEASED, DECLINED, WAITING, LEFT             no units are taken
 *   state EXPIRED     EXPIRED                                       no units are taken
 *   state CANCELLED   CANCELLED                                     no units are taken
 *
 * Joining the waiting list for stock that is free gives HELD at once. A request is confirmed when every provider that
 * must approve it has done so, and is declined as soon as one of them declines or withdraws (reserve_ask.c). A hold
 * times out in hold_expire, which runs for an expire entry in the log or for any command that touches one of the hold's
 * counters. reserve_move_apply replaces the items and keeps the state; reserve_prolong_apply extends a hold. When one
 * of several providers releases or cancels, only its own items are removed, and the state does not change.
 *
 * Invariants
 *   1. A hold resolves once: every second resolution is refused with how it ended.
 *   2. Everything is checked when units are first taken, so confirming cannot fail for want of stock.
 *   3. A reservation is in the index of its customer, and of the providers of its present items, and in no other.
 *   4. `freed` lists the ends of COMPLETED items. An entry without a number applies to all items of its offer that it overlaps.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "node/services/billing/folio/folio.h"
#include "node/services/booking/stay/stay_change.h"
#include "node/services/booking/stay/stay_upgrade.h"
#include "node/services/inventory/stock/counter.h"
#include "schemas/generated/reserve.h"

service_prepare reserve_create_prepare;
service_apply reserve_create_apply;
service_prepare reserve_confirm_prepare;
service_apply reserve_confirm_apply;
service_apply reserve_release_apply;
service_apply reserve_cancel_apply;
service_prepare reserve_move_prepare;
service_apply reserve_move_apply;
service_apply reserve_prolong_apply;
service_apply reserve_decide_apply;
service_apply reserve_check_in_apply;
service_apply reserve_check_out_apply;
service_apply reserve_no_show_apply;
service_apply reserve_undo_apply;
service_prepare reserve_reinstate_prepare;
service_apply reserve_get_read;
service_apply reserve_guest_key_read;
service_apply reserve_list_read;
service_apply reserve_list_day_read;

/* After reserve_show_part: adds what a row of a list shows, and removes the lines. */
void reserve_show_row (struct service_call *call, struct reservation *reservation);

service_recount reserve_recount;

/* Whether as many people as come fit into the item. */
static inline bool reserve_has_room (const struct reserve_item *item, const struct offer_head *head)
{
    return !item->has_people || head->people == 0 ||
           item->people <= (uint64_t) reserve_item_quantity (item) * head->people;
}

/* ---- stored reservations */

/* Its inventory follows: the caller has checked that what it adds fits. */
void reserve_store (struct service_call *call, const struct reservation *reservation);

/* The same for a part that has been decided. `taken` has the items that were taken when it was prepared. */
void reserve_store_decided (
    struct service_call *call, const struct reservation *reservation, const struct reservation *taken);

/* The name in its contact, as the provider knows it; empty if there is none. */
struct bytes reserve_guest_name (struct service_call *call, const struct id *reservation, const struct id *provider);

/* Whether it is a request that the provider has still to approve or decline. */
bool reserve_awaits_answer (
    struct service_call *call, const struct reservation *reservation, const struct id *provider);

/* Stores a new version in which only the contact, metadata or charges changed. It gets no entry in the history. */
void reserve_store_update (struct service_call *call, struct reservation *reservation);

static inline bool reserve_takes_inventory (const struct reservation *reservation)
{
    return (reservation->state == RESERVE_STATE_HELD && !reservation->lent) ||
           reservation->state == RESERVE_STATE_CONFIRMED;
}

/* For what is done in the customer's name, and with no other rights than theirs. */
static inline struct principal reserve_customer_principal (const struct reservation *reservation)
{
    return (struct principal){.id = reservation->customer,
        .kind = reservation->guest ? PRINCIPAL_KIND_GUEST : PRINCIPAL_KIND_USER,
        .roles = ROLE_CUSTOMER};
}

/* All its items were a deleted provider's. It stays for the other providers' books, and no call returns or changes it. */
static inline bool reserve_is_emptied (const struct reservation *reservation)
{
    return reservation->items_count == 0 && !reservation->has_parts;
}

/* ---- whose part: reserve_rights.c, reserve_part.c */

#define RESERVE_ALL_ITEMS(count) ((UINT32_C (1) << (count)) - 1)

struct reserve_part {
    bool whole;     /* the customer, operators, a maker who books for all of its providers: all of it and in all ways */
    uint32_t items; /* a bit for each that is the caller's; 0: it is none of his business */
};

/* True when the caller has one of these rights (rights.h) for the provider of one of the items. */
bool reserve_has_right (struct service_call *call, const struct reserve_item *items, size_t count, unsigned any_of);

/* What of it is the caller's; `rights` are those that make a provider's items his. */
struct reserve_part reserve_part (struct service_call *call, const struct reservation *reservation, unsigned rights);

/* Whether the caller acts for only some of the booking's providers, in whatever shards the others are. */
bool reserve_part_is_one_of_several (const struct reservation *reservation, const struct reserve_part *part);

/* For a command: loads it, expires it when its time is up, and refuses (false) when there is none or nothing of it is the
 * caller's. */
bool reserve_open_part (
    struct service_call *call, const struct id *id, struct reservation *reservation, struct reserve_part *part);

/* The same for a hold, where a part is not enough: only the customer's side, or the desk of the only provider. */
bool reserve_open_hold (struct service_call *call, const struct id *id, struct reservation *held);

/* The caller's items as a reservation of their own, and the others' (without items: none). */
void reserve_split (struct service_call *call, const struct reservation *whole, const struct reserve_part *part,
    struct reservation *mine, struct reservation *others);

/* After a change of items: only the provider that the note was written to goes on reading it. */
void reserve_keep_note (struct service_call *call, const struct reservation *before, struct reservation *after);

/* For a reply: leaves of it what the caller may see. Its stored-only fields stay as they were and no longer match its
 * items, so the result must not be stored or priced. */
void reserve_show_part (struct service_call *call, struct reservation *reservation, const struct reserve_part *part);

/* ---- reserve_limit.c */

#define RESERVE_HELD_UNITS_MAX                                                                                         \
    100 /* units, each in one night, hour or slot, that a customer holds at once in one group */

/* False after refusing (HOLD_LIMIT) a hold that would be too much for its customer beside what he holds already. besides: a reservation that
 * does not count, or NULL. */
bool reserve_may_hold (struct service_call *call, const struct id *customer, const struct id *besides,
    const struct reserve_item *items, size_t count);

/* Refuses with how the reservation ended, or what it is instead: a reason per state, and the state. */
void reserve_refuse_state (struct service_call *call, const struct reservation *reservation);

/* Enters a state at the call's time: version and history. A finer stage of that state stays, or is set before. The caller stores. */
void reserve_enter (
    struct service_call *call, struct reservation *reservation, enum reserve_state state, const struct id *actor);

/* Answers with the reservation's present state. */
void reserve_answer (struct service_call *call, const struct reservation *reservation);

/* The same after a hold was made or prolonged: `cut` says that it is shorter than the caller asked for. */
void reserve_answer_hold (struct service_call *call, const struct reservation *reservation, bool cut);

/* Adds the units of the reservation's items, times sign, to the plan in the column of its state. False on damage. */
bool reserve_plan_items (
    struct service_call *call, struct counter_plan *plan, const struct reservation *reservation, int sign);

/* Appends the runs that the reservation takes, which are none unless it is held or confirmed. */
void reserve_add_runs (struct service_call *call, struct counter_runs *runs, const struct reservation *reservation);

/* Makes the index rows of providers of `items`, and removes those of `old` items that are no longer among them. old may be
 * NULL. */
void reserve_index (struct service_call *call, const struct id *reservation, const struct reserve_item *old,
    size_t old_count, const struct reserve_item *items, size_t items_count);

/* ---- what is paid for it: reserve_pay.c, reserve_due.c */

/* False after refusing (TOTAL_TOO_LARGE) a total that no bill can hold. */
bool reserve_can_be_paid (struct service_call *call, const struct reservation *reservation);

/* Whether one of the provider's items is of a prepaid offer. */
bool reserve_has_prepaid_offer (
    struct service_call *call, const struct reservation *reservation, const struct id *provider);

/* Whether the caller must pay the provider a deposit or the whole price before the reservation is confirmed. */
bool reserve_pays_first (struct service_call *call, const struct reservation *reservation, const struct id *provider);

/* False after refusing (NOT_PAID) a customer's booking, as it would be, of what has to be paid first. */
bool reserve_is_paid (struct service_call *call, const struct reservation *reservation);

/* The same where other shards may have refused it as unpaid. With `elsewhere`, it always refuses, with the sum. */
bool reserve_joint_is_paid (
    struct service_call *call, const struct reservation *reservation, const struct refusal *elsewhere);

/* Adds one NOT_PAID refusal to another, whose provider stays the first to pay. Currencies are not mixed. */
void reserve_unpaid_add (struct refusal *sum, const struct refusal *more);

/* reserve_joint_is_paid for a move to the basket's items. A provider to whose items it adds nothing need not be paid. */
struct reserve_basket;
bool reserve_move_is_paid (struct service_call *call, const struct reservation *moved,
    const struct reserve_basket *basket, const struct refusal *elsewhere);

/* What the caller must still pay before it can be confirmed. With a basket, only the providers to whose items it adds
 * something count. */
uint64_t reserve_prepayment (
    struct service_call *call, const struct reservation *reservation, const struct reserve_basket *basket);

/* The same as a refusal, with the first provider to pay. */
struct refusal reserve_unpaid (
    struct service_call *call, const struct reservation *reservation, const struct reserve_basket *basket);

/* All of the reservation if `whole` is true, otherwise the items of the caller's providers. */
struct reservation reserve_visible_share (struct service_call *call, const struct reservation *reservation, bool whole);

/* What is left to pay of the total and the fees: to all providers if `whole` is true, otherwise to the caller's. False
 * when the caller may not know it, or other shards may have payments for it. */
bool reserve_due (struct service_call *call, const struct reservation *reservation, bool whole, uint64_t *due_minor);

/* The refunds that are under way in this shard, from the same providers. */
uint64_t reserve_refunding (struct service_call *call, const struct id *reservation, bool whole);

/* False after refusing (NOT_PAID): something is due at the caller's providers, for it or for its party's orders. */
bool reserve_party_has_paid (struct service_call *call, const struct reservation *booked);

/* For a read, before anything else is changed in the stored record: sets due_minor and decimals. */
void reserve_show_due (struct service_call *call, struct reservation *reservation, bool whole);

/* Holds it for so long from now on, also beyond what its offers allow, but not again and again: reserve_prolong.c. */
void reserve_hold_on (struct service_call *call, struct reservation *held, uint64_t more_ms);

/* ---- requests: reserve_ask.c */

/* Of a new one: each item gets its stage, REQUESTED or HELD, and so does the whole. `heads` are those of its items. */
void reserve_ask (struct service_call *call, const struct offer_head *heads, struct reservation *request);

/* True while somebody has to answer. */
bool reserve_is_asked (const struct reservation *request);

/* Sets the stage of each item, and the whole's by them and by its parts. */
void reserve_answers_put (struct reservation *request, uint64_t *stages);

/* After a payment for it or one of its parts: an approved request with pay_later is booked once all deposits are paid. */
void reserve_heard_payment (struct service_call *call, struct reservation *held, const struct id *actor);

/* After the last approval: true if the request is now stored as a hold, because its customer has to pay or to move a booking. */
bool reserve_await_customer (struct service_call *call, struct reservation *approved, const struct id *actor);

/* For a whole that hears from another shard: a part is approved, or is not to be had. */
void reserve_heard_answer (struct service_call *call, struct reservation *request, const struct id *actor);
void reserve_heard_no (struct service_call *call, struct reservation *request, const struct id *actor);

/* ---- how a hold or a booking ends: reserve_resolve.c. All store, the last three answer */

/* Gives a hold these items in place of its own, at its prices unless they name others. False if it lacks some of them,
 * and then the call may have been refused. It stores nothing. */
bool reserve_take_part (
    struct service_call *call, struct reservation *reservation, const struct reserve_item *items, size_t count);

/* What was held becomes *confirmed, which has the same items or a part of them. False when it has more. */
bool reserve_book_held (
    struct service_call *call, const struct reservation *held, struct reservation *confirmed, const struct id *actor);

/* Its units go back, and it is over at that stage. */
void reserve_end (
    struct service_call *call, struct reservation *reservation, enum reserve_stage stage, const struct id *actor);

void reserve_confirm_held (
    struct service_call *call, const struct reservation *held, const struct reservation *confirmed);
void reserve_withdraw (struct service_call *call, const struct reservation *whole, const struct reservation *mine,
    const struct reservation *others);
void reserve_give_back (struct service_call *call, struct reservation *reservation, enum reserve_stage stage);

/* ---- how far it is: reserve_stage.c */

/* Sets the stage of each item (an array in the arena), and the whole's by them. */
void reserve_stages_put (struct reservation *reservation, uint64_t *stages);

/* After a move: each item keeps its stage. A new one is as far as the nearest one that its provider had. */
void reserve_stages_keep (struct service_call *call, const struct reservation *before, struct reservation *after);

/* False after refusing: some of what is booked has been used, or would have been. */
bool reserve_is_ahead (struct service_call *call, const struct reservation *booked);

/* The same for a cancellation, except that the desk may cancel its no-show. */
bool reserve_may_cancel (struct service_call *call, const struct reservation *booked);

/* As reserve_refuse_state, for one of its stages. */
void reserve_refuse_stage (struct service_call *call, const struct reservation *reservation, enum reserve_stage stage);

/* False after refusing (BAD_REQUEST) a field of a reserve-attend-request that is not for this call (reserve_attend.c). */
bool reserve_check_attend (struct service_call *call);

/* False after refusing (STALE_VERSION) a caller who has read another version. */
bool reserve_has_version (
    struct service_call *call, const struct reservation *reservation, bool has_version, uint64_t version);

/* ---- parties: reserve_party.c */

/* True when the item begins too far ahead to reach this stage now. */
bool reserve_is_early (struct service_call *call, const struct reserve_item *item, const struct offer_head *head,
    enum reserve_stage stage);

/* True when item i continues a stay at its provider that is due, as the second room does after a change of rooms. */
bool reserve_continues_stay (
    struct service_call *call, const struct reservation *booked, size_t i, enum reserve_stage stage);

/* The items that arrive and leave with item i: those that follow each other in a room, or all tables of a restaurant. */
uint32_t reserve_party_of (struct service_call *call, const struct reservation *booked, size_t i);

/* ---- what an early check-out has put on sale again: reserve_freed.c */

/* Frees item i from that bucket on, if it lasts so long. */
void reserve_freed_add (struct service_call *call, struct reservation *reservation, size_t i, uint64_t from);

/* For a copy of `before` with other items and their stages: what was freed of them stays freed. */
void reserve_freed_keep (struct service_call *call, const struct reservation *before, struct reservation *after);

/* Adds what its parts in other shards have freed, for a reply. */
void reserve_freed_show (struct service_call *call, struct reservation *reservation);

/* Adds the freed units, times sign, to the plan. False on damage. */
bool reserve_freed_plan (
    struct service_call *call, struct counter_plan *plan, const struct reservation *reservation, int sign);

/* ---- a basket: items that someone wants to take */

struct reserve_basket {
    const struct id *replaces;            /* the booking of a request for other dates, or NULL */
    const struct reserve_item *withdrawn; /* set before it is opened: those of the booking that is moved */
    size_t withdrawn_count;
    const struct reserve_item *items;
    size_t count;
    struct offer_head heads[RESERVATION_ITEMS_COUNT_MAX];
    struct reserve_bill *bill;        /* reserve_price.h */
    bool asks;                        /* set before it is opened: the provider will approve it or not */
    struct id customer;               /* set before it is opened, too */
    uint64_t remainder_minor;         /* of an agreed total: see reserve_bill_add_remainder */
    struct bytes promotion_code;      /* set before it is opened, or empty: a code that the caller has entered */
    struct id promotion_offer;        /* with a code: an offer of its provider */
    const struct reservation *waited; /* the waiting part that it is to take the place of; or NULL */
    bool reinstates;                  /* set before it is opened: the items are checked, but keep their old lines */
    bool adds[RESERVATION_ITEMS_COUNT_MAX]; /* the item has units that the old reservation lacks */
};

/* Opens the offers of the items, due holds expired, and refuses (false) what is not for sale as asked: CROSS_SHARD,
 * NO_OFFER, what sale.h says, CURRENCY_MIXED, TOTAL_TOO_LARGE, TOO_MANY_PRICES. `old` is the reservation whose items these
 * replace, or NULL: what it has already is not sold again. basket->items are the items as they are to be stored
 * (pricing_items_complete). The basket begins zeroed. */
bool reserve_basket_open (struct service_call *call, const struct reserve_item *items, size_t count,
    const struct reservation *old, struct reserve_basket *basket);

/* Adds the basket's units to the plan as held or confirmed, then refuses (false) when the plan does not fit. `own` is the
 * reservation that gives its units back in the same plan, or NULL. */
bool reserve_basket_take (struct service_call *call, const struct reserve_basket *basket, struct counter_plan *plan,
    enum reserve_state state, const struct reservation *own);

#endif
