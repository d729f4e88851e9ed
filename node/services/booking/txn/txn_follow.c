/* txn.Follow: a part goes the way of its whole, and a whole hears of a part that its provider took out. txn.Settle: what became of an
 * attempt. */
#include "node/services/booking/txn/txn_part.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve_change_request.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/messaging/message/message.h"
#include "schemas/runtime/assert.h"

/* ---- a part */

/* It was decided: from now on it is a reservation like others here, or has its new items. */
static void become (struct service_call *call, const struct txn_prepared *prepared, const struct txn_news *news)
{
    struct reservation part = prepared->part, present = {0};
    enum reserve_state state = (enum reserve_state) part.state;
    struct key key = key_entity (TABLE_PREPARED, &part.reservation);
    bool moved = prepared->has_taken && reserve_load (call, &part.reservation, &present);
    bool has_units = moved && !prepared->reinstates;
    if (has_units && present.state >= RESERVE_STATE_RELEASED) { /* it heard first that the whole is over */
        txn_drop (call, prepared);
        return;
    }
    service_remove (call, &key);
    if (has_units && present.state != state) { /* nobody else could change it meanwhile */
        service_damage (call);
        return;
    }
    if (news->state == (uint64_t) state)
        part.followed = news->version; /* with this it has all of them */
    else if (!moved)
        part.followed = 0;
    part.has_hold_expires_ms = state == RESERVE_STATE_HELD;
    part.hold_expires_ms = news->hold_expires_ms;
    part.has_followed = true;
    if (present.stage == RESERVE_STAGE_WAITING)
        waiting_leave_list (call, &present);
    if (moved) { /* it may have been erased since it was prepared */
        part.version = present.version;
        part.has_updates = present.has_updates;
        part.updates = present.updates;
        part.history = present.history;
        part.history_count = present.history_count;
        part.has_forgotten_by = present.has_forgotten_by;
        part.forgotten_by = present.forgotten_by;
        part.forgotten_by_count = present.forgotten_by_count;
        part.has_contact = present.has_contact;
        part.contact = present.contact;
    }
    (void) contact_take_news (call, news, &part);
    if (news->has_rest) {
        part.has_rest = true;
        part.rest = news->rest;
    }
    struct reservation before = part;
    before.items = present.items;
    before.items_count = present.items_count;
    joint_forget_answers (call, &before, &part);
    part.has_alone = part.alone = news->alone;
    if (news->state == (uint64_t) state) /* cluster version 2 prepared a part without the fee for its move */
        stay_cancel_part (call, &part, news->fee_minor);
    if (fee_waived (&part, NULL) > fee_waived (&present, NULL))
        reserve_parts_report (call, &part);
    reserve_enter (call, &part, state, news->has_actor ? &news->actor : &part.actor);
    const struct reservation taken = txn_taken (prepared);
    reserve_store_decided (call, &part, &taken);
    key = key_pair (TABLE_CUSTOMER_RESERVATION, &part.customer, &part.reservation);
    service_mark (call, &key);
    reserve_index (call, &part.reservation, present.items, present.items_count, part.items, part.items_count);
    if (has_units)
        resource_kept_show (call, &part);
    if (part.has_hours)
        reserve_parts_report (call, &part); /* its vote had none */
    if (prepared->has_lender)
        reserve_change_request_settle (call, &prepared->lender, true);
    if (prepared->reinstates)
        units_restore_locked (call, &part.reservation);
}

/* One step on; its units move with it. */
static void enter (
    struct service_call *call, struct reservation *part, enum reserve_state state, const struct id *actor)
{
    if (state == RESERVE_STATE_CONFIRMED)
        part->has_hold_expires_ms = false;
    reserve_enter (call, part, state, actor);
    reserve_store (call, part);
}

static bool is_cancelled_by (const struct txn_news *news, const struct id *customer)
{
    return news->state == RESERVE_STATE_CANCELLED && news->has_actor && id_equal (&news->actor, customer);
}

static void follow (struct service_call *call, struct reservation *part, const struct txn_news *news)
{
    static const struct id nobody = {0};
    const struct id *actor = news->has_actor ? &news->actor : &nobody;
    enum reserve_state to = (enum reserve_state) news->state;
    bool old = news->version != 0 && news->version <= part->followed && !PLANTED (TXN_OLD_NEWS_COUNTS);
    if (!old && news->has_taken && is_cancelled_by (news, &part->customer))
        reserve_change_request_end_here (call, &part->whole, &part->customer);
    if (old || part->state >= RESERVE_STATE_RELEASED)
        return; /* or its provider took it out */
    if (part->state == RESERVE_STATE_CONFIRMED && to != RESERVE_STATE_CONFIRMED) {
        /* In a backup its whole may be younger than it: what was confirmed is not held again. */
        if (to == RESERVE_STATE_HELD)
            return;
        to = RESERVE_STATE_CANCELLED;
    }
    part->followed = news->version;
    stay_cancel_part (call, part, news->fee_minor);
    if (part->state == RESERVE_STATE_HELD && to == RESERVE_STATE_CANCELLED)
        enter (call, part, RESERVE_STATE_CONFIRMED, actor); /* which it was in between */
    if (part->state != to) {
        if (to == RESERVE_STATE_RELEASED && news->rest.stage == RESERVE_STAGE_DECLINED)
            part->stage = RESERVE_STAGE_DECLINED;
        enter (call, part, to, actor);
        /* The whole has dropped it, and has to keep it on its bill. */
        if (to >= RESERVE_STATE_RELEASED && !news->has_taken && txn_has_money (call, part))
            reserve_parts_report (call, part);
    } else if (to == RESERVE_STATE_HELD && news->hold_expires_ms != part->hold_expires_ms) {
        part->hold_expires_ms = news->hold_expires_ms;
        reserve_enter (call, part, to, actor);
        reserve_store (call, part);
    }
}

/* A correction reaches a part whatever its state. */
static void follow_contact (struct service_call *call, struct reservation *part, const struct txn_news *news)
{
    if (contact_take_news (call, news, part))
        reserve_store_update (call, part);
}

/* The whole knows who has withdrawn in other shards: a provider may have returned while this part was not in it. */
static bool forget_withdrawals (struct service_call *call, struct reservation *part)
{
    const size_t count = part->answers_count;
    struct provider_answer *all = part->answers;
    part->answers = service_alloc (call, count * sizeof *all);
    part->answers_count = 0;
    for (size_t i = 0; i < count; i++) {
        bool stands = all[i].kind != ANSWER_KIND_WITHDREW || service_is_local (call, &all[i].provider);
        for (size_t k = 0; k < part->rest.withdrawals_count; k++)
            stands = stands || id_equal (&part->rest.withdrawals[k].provider, &all[i].provider);
        if (stands)
            part->answers[part->answers_count++] = all[i];
    }
    part->has_answers = part->answers_count > 0;
    return part->answers_count < count;
}

static void follow_rest (struct service_call *call, struct reservation *part, const struct txn_news *news)
{
    if (!news->has_rest || news->rest.version < part->rest.version)
        return;
    size_t count = news->rest.providers_count;
    bool is_same = count == part->rest.providers_count &&
                   (count == 0 || memcmp (news->rest.providers, part->rest.providers, count * sizeof (struct id)) == 0);
    part->has_rest = true;
    part->rest = news->rest;
    if (call->rules >= RULES_6 && forget_withdrawals (call, part))
        is_same = false;
    for (size_t i = 0; i < news->rest.withdrawals_count; i++) {
        const struct provider_withdrawal *left = &news->rest.withdrawals[i];
        is_same = !joint_put_answer (
                      call, part, (struct provider_answer){left->provider, ANSWER_KIND_WITHDREW, left->at_ms}) &&
                  is_same;
    }
    if (is_same)
        reserve_put (call, part);
    else
        reserve_store_update (call, part);
}

/* ---- a whole */

/* The change that they belong to follows in the same entry. */
static void follow_answers (struct service_call *call, const struct txn_follow_request *request)
{
    struct reservation whole;
    bool changed = false;
    if (!request->has_answers || !reserve_load (call, &request->news->to, &whole) ||
        whole.state >= RESERVE_STATE_RELEASED)
        return;
    for (size_t i = 0; i < request->answers_count; i++)
        if (!joint_has_returned (call, &whole, &request->news->from, &request->answers[i]))
            changed = joint_put_answer (call, &whole, request->answers[i]) || changed;
    if (changed)
        reserve_put (call, &whole);
}

/* What a part's own desk has charged or waived. */
static void follow_fees (struct service_call *call, const struct txn_news *news)
{
    struct reservation whole;
    /* No part is in the shard of its whole, where the id of a fee's receiver stands for a provider. */
    if ((!news->has_fee_minor && !news->has_waived_minor) || service_is_local (call, &news->from) ||
        !reserve_load (call, &news->to, &whole) || whole.has_whole)
        return;
    uint64_t more = amount_less (news->fee_minor, fee_charged (&whole, &news->from));
    fee_add (call, &whole, (struct reservation_fee){.to = news->from, .cause = FEE_CAUSE_CHANGE, .fee_minor = more});
    if (more + fee_waive (call, &whole, &news->from, FEE_ANY_CAUSE,
                   amount_less (news->waived_minor, fee_waived (&whole, &news->from))) >
        0)
        reserve_store_update (call, &whole);
}

/* As when one of several providers of one shard takes his items out (reserve_resolve.c). The last one ends it. */
static void lose (struct service_call *call, struct reservation *whole, const struct txn_news *news)
{
    size_t at = 0;
    while (at < whole->parts_count && !id_equal (&whole->parts[at].reservation, &news->from))
        at++;
    if (at == whole->parts_count || whole->state >= RESERVE_STATE_RELEASED || news->state < RESERVE_STATE_RELEASED)
        return;
    if (news->has_taken && news->taken != whole->parts[at].attempt)
        return; /* it has been taken again since */
    if (news->version != 0 && news->version <= whole->parts[at].version)
        return; /* it has been reinstated since */
    if (whole->has_replaces && id_equal (&news->actor, &whole->customer) &&
        call->rules >= RULES_5) { /* their move has used it */
        reserve_end (call, whole, RESERVE_STAGE_RELEASED, &news->actor);
        return;
    }
    if (whole->stage == RESERVE_STAGE_REQUESTED && !PLANTED (REQUEST_LOSES_A_PART)) {
        reserve_heard_no (call, whole, &news->actor);
        return;
    }
    const struct reservation_part lost = whole->parts[at];
    bool held = whole->state == RESERVE_STATE_HELD;
    if (whole->items_count == 0 && whole->parts_count == 1) {
        if (held)
            hold_remove (call, whole);
        reserve_enter (call, whole, held ? RESERVE_STATE_RELEASED : RESERVE_STATE_CANCELLED, &news->actor);
        reserve_store (call, whole);
        return;
    }
    size_t before = whole->withdrawn_count, count = before + lost.items_count, dropped = 0;
    struct reserve_item *withdrawn = service_alloc (call, count * sizeof *withdrawn);
    if (before > 0)
        memcpy (withdrawn, whole->withdrawn, before * sizeof *withdrawn);
    memcpy (withdrawn + before, lost.items, lost.items_count * sizeof *withdrawn);
    if (count > RESERVATION_WITHDRAWN_COUNT_MAX)
        dropped = count - RESERVATION_WITHDRAWN_COUNT_MAX;
    whole->has_accepted_minor = false;
    whole->has_withdrawn = true;
    whole->withdrawn = withdrawn + dropped;
    whole->withdrawn_count = count - dropped;
    whole->total_minor -= lost.total_minor;
    memmove (whole->parts + at, whole->parts + at + 1, (whole->parts_count - at - 1) * sizeof *whole->parts);
    whole->has_parts = --whole->parts_count > 0;
    reserve_enter (call, whole, (enum reserve_state) whole->state, &news->actor);
    reserve_store (call, whole);
}

/* ---- a change request in another shard than its booking */

/* The booking lists it. If the customer has cancelled meanwhile, the reply says so. */
static void hear_request (struct service_call *call, const struct txn_news *news, struct txn_follow_reply *reply)
{
    struct reservation booked;
    if (!reserve_load (call, &news->replaces, &booked) || booked.has_whole || booked.has_replaces ||
        !id_equal (&booked.customer, &news->requester))
        return;
    const struct key key = key_pair (TABLE_CHANGE_REQUEST, &news->replaces, &news->from);
    const struct txn_news state = txn_news_of (&booked, &news->from);
    service_mark (call, &key);
    if (booked.state != RESERVE_STATE_CANCELLED || !is_cancelled_by (&state, &booked.customer))
        return;
    reply->has_news = true;
    reply->news[reply->news_count++] = state;
}

/* One notification stands for all requests in this shard. The one that it names ends in any case, or the booking would
 * repeat its reply for ever. */
static void hear_booking (struct service_call *call, struct reservation *asked, const struct txn_news *news)
{
    if (!is_cancelled_by (news, &asked->customer))
        return;
    if (asked->state == RESERVE_STATE_HELD)
        reserve_end (call, asked, RESERVE_STAGE_RELEASED, &asked->customer);
    reserve_change_request_end_here (call, &asked->replaces, &asked->customer);
}

void txn_hear (struct service_call *call, const struct txn_news *news)
{
    struct txn_prepared prepared;
    struct reservation reservation;
    if (txn_load (call, &news->to, &prepared)) {
        if (news->has_attempt && prepared.attempt >= (news->has_taken ? news->taken : news->attempt) &&
            (prepared.attempt <= news->attempt || PLANTED (TXN_OLD_ATTEMPT_COUNTS)))
            txn_drop (call, &prepared);
        if (news->has_attempt)
            return;
        if (news->has_taken && news->taken == prepared.attempt) /* else it is about what was there before */
            become (call, &prepared, news);
    }
    if (call->damaged || news->has_attempt || !news->has_state || !reserve_load (call, &news->to, &reservation))
        return;
    if (news->has_paid && news->paid) {
        struct key key = key_pair (TABLE_PAID_PART, &news->to, &news->from);
        service_mark (call, &key);
    }
    if (reservation.stage == RESERVE_STAGE_WAITING) {
        txn_queue_hear (call, news, NULL, &reservation);
    } else if (reservation.has_whole && id_equal (&reservation.whole, &news->from)) {
        follow_rest (call, &reservation, news);
        follow_contact (call, &reservation, news);
        follow (call, &reservation, news);
    } else if (reservation.has_replaces && !reservation.has_whole && id_equal (&reservation.replaces, &news->from)) {
        hear_booking (call, &reservation, news);
    } else if (reservation.has_parts) {
        lose (call, &reservation, news);
    }
}

/* What stands there stands here, too. It always does, but after a restore: the backup of each shard is of another moment. */
static bool stands (struct service_call *call, const struct txn_news *news)
{
    struct reservation here;
    if (!news->has_state || news->state >= RESERVE_STATE_RELEASED)
        return true;
    if (!reserve_load (call, &news->to, &here) || here.state >= RESERVE_STATE_RELEASED)
        return false;
    for (size_t i = 0; i < here.parts_count; i++)
        if (id_equal (&here.parts[i].reservation, &news->from))
            return true;
    return here.has_whole;
}

/* A whole names its version and fee: the answer can overtake that news, or arrive after the part has returned. */
static void answer (struct service_call *call, const struct txn_news *news, struct txn_follow_reply *reply)
{
    struct reservation here;
    bool was_booked = reserve_load (call, &news->to, &here) && !here.has_whole &&
                      (here.state == RESERVE_STATE_CONFIRMED || here.state == RESERVE_STATE_CANCELLED);
    uint64_t fee_minor = was_booked ? fee_charged (&here, &news->from) : 0;
    reply->has_news = true;
    reply->news[reply->news_count++] = (struct txn_news){.to = news->from,
        .from = news->to,
        .version = was_booked ? here.version : 0,
        .has_fee_minor = fee_minor > 0,
        .fee_minor = fee_minor,
        .has_state = true,
        .state = news->state == RESERVE_STATE_HELD && fee_minor == 0 ? RESERVE_STATE_RELEASED : RESERVE_STATE_CANCELLED,
        .has_taken = news->has_taken,
        .taken = news->taken};
}

void txn_follow_apply (struct service_call *call)
{
    const struct txn_follow_request *request = call->request;
    struct txn_follow_reply reply = {0};
    if (!txn_from_node (call))
        return;
    if (request->has_message)
        message_booking_deliver (call, &request->message);
    reply.news = service_alloc (call, request->news_count * sizeof *reply.news);
    for (size_t i = 0; i < request->news_count && !call->damaged; i++) {
        const struct txn_news *news = &request->news[i];
        size_t mark = call->arena->used;
        struct reservation here;
        if (deleted_has (call->state, &news->to))
            continue; /* the other side stays as it is */
        if (request->has_waits) {
            txn_queue_hear (call, news, &request->waits, reserve_load (call, &news->to, &here) ? &here : NULL);
            break;
        }
        follow_fees (call, news);
        follow_answers (call, request);
        if (!request->has_part || news->has_customer)
            txn_hear (call, news);
        bool there = !call->damaged && reserve_load (call, &news->to, &here);
        if (request->has_part && news->has_customer && !there && !call->damaged)
            txn_remake (call, news, &request->part);
        else if (request->has_part && there && here.has_parts)
            reserve_parts_change (call, &here, news, &request->part);
        if (!call->damaged && !stands (call, news))
            answer (call, news, &reply);
        else if (news->has_replaces)
            hear_request (call, news, &reply);
        call->arena->used = mark;
    }
    service_reply_ok (call, &txn_follow_reply_type, &reply);
}

void txn_settle_apply (struct service_call *call)
{
    const struct txn_settle_request *request = call->request;
    struct txn_settle_reply reply = {0};
    struct reservation whole = {0};
    if (!txn_from_node (call))
        return;
    if (reserve_load (call, &request->whole, &whole))
        for (size_t i = 0; i < whole.parts_count; i++)
            reply.decided = reply.decided || (id_equal (&whole.parts[i].reservation, &request->part) &&
                                                 whole.parts[i].attempt == request->attempt);
    service_reply_ok (call, &txn_settle_reply_type, &reply);
}
