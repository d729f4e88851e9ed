#include "node/services/booking/quote/quote.h"

#include "node/services/base/rights.h"
#include "node/services/base/trial/trial.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_terms.h"
#include "node/services/booking/reserve/sale.h"
#include "node/services/booking/txn/txn_part.h"
#include "node/services/inventory/stock/price.h"
#include "schemas/runtime/assert.h"

static_assert (RESERVE_QUOTE_REPLY_LINES_COUNT_MAX == RESERVE_PRICE_LINES_MAX, "a quote has every line");
static_assert (RESERVE_QUOTE_REPLY_TAXES_COUNT_MAX == RESERVE_PRICE_LINES_MAX, "each line may have its own rate");

/* ---- running the real call */

struct operation {
    uint32_t method;
    service_prepare *prepare; /* NULL: it never asks other shards */
    service_apply *apply;
};

/* Gives the trial the votes of the other shards. False after answering, or asking the leader for the votes. */
static bool gather_votes (struct service_call *call, struct service_call *trial, service_prepare *prepare)
{
    struct services_prepare needs = {.kind = SERVICES_PREPARE_NONE};
    struct bytes logged_body = call->body;
    if (call->votes != NULL) {
        trial->prepared =
            txn_votes (call->votes->answers, call->votes->count, call->votes->version, call->rules, call->arena);
        return true;
    }
    if (prepare != NULL)
        prepare (trial, &needs, &logged_body);
    if (trial->answered || trial->damaged)
        return trial_passed (call, trial);
    if (needs.kind != SERVICES_PREPARE_PARTS)
        return true;
    service_refuse (call, STATUS_UNAVAILABLE, "PART_FAILED", "the other shards have not been asked; try again", NULL);
    call->reply->needs_votes = true;
    return false;
}

/* ---- describing the result */

/* Tax is rounded once for each rate, as on receipts. */
static void add_taxes (struct service_call *call, struct reserve_quote_reply *reply)
{
    reply->taxes = service_zero (call, RESERVE_QUOTE_REPLY_TAXES_COUNT_MAX * sizeof *reply->taxes);
    for (size_t i = 0; i < reply->lines_count; i++) {
        size_t at = 0;
        while (at < reply->taxes_count && reply->taxes[at].tax_rate != reply->lines[i].tax_rate)
            at++;
        maitre_assert (at < RESERVE_QUOTE_REPLY_TAXES_COUNT_MAX);
        if (at == reply->taxes_count)
            reply->taxes[reply->taxes_count++].tax_rate = reply->lines[i].tax_rate;
        reply->taxes[at].amount_minor += (uint64_t) reply->lines[i].amount_minor;
    }
    for (size_t i = 0; i < reply->taxes_count; i++) {
        reply->taxes[i].tax_minor = price_tax_included (reply->taxes[i].amount_minor, reply->taxes[i].tax_rate);
        reply->tax_minor += reply->taxes[i].tax_minor;
    }
}

static void describe_items (
    struct service_call *trial, const struct reservation *after, bool whole, struct reserve_quote_reply *reply)
{
    struct reservation visible = reserve_visible_share (trial, after, whole);
    reply->total_minor = visible.total_minor;
    reply->lines = service_alloc (trial, RESERVE_QUOTE_REPLY_LINES_COUNT_MAX * sizeof *reply->lines);
    reply->lines_count = reserve_price_all_lines (trial, &visible, reply->lines);
    add_taxes (trial, reply);
    if (after->state == RESERVE_STATE_HELD)
        reply->prepay_minor = reserve_prepayment (trial, after, NULL) + reserve_deposit_of_parts (&visible);
    if (after->stage == RESERVE_STAGE_WAITING)
        return; /* the terms are set when the place becomes free */
    struct reserve_conditions conditions = reserve_terms_conditions (trial, &visible);
    reply->has_deposit_minor = reply->has_no_show_minor = true;
    reply->deposit_minor = conditions.deposit_minor;
    reply->no_show_minor = conditions.no_show_minor;
    reply->cancellation = conditions.periods;
    reply->cancellation_count = conditions.periods_count;
}

static void quote (struct service_call *call, const struct operation *operation, const struct id *id)
{
    struct service_call *trial = trial_begin (call, operation->method, call->request);
    struct reservation before = {0}, after;
    bool exists = reserve_load (trial, id, &before);
    bool whole = !exists || reserve_part (trial, &before, RIGHT_BOOKINGS).whole;
    if (!gather_votes (call, trial, operation->prepare))
        return;
    const uint64_t refunding_minor = exists ? reserve_refunding (trial, id, whole) : 0;
    size_t mark = call->arena->used;
    struct sale_overrides overrides = {.count = 0};
    trial->overrides = call->rules >= RULES_4 ? &overrides : NULL;
    operation->apply (trial);
    trial->overrides = NULL;
    if (!trial_passed (call, trial))
        return;
    call->arena->used = mark;
    if (!reserve_load (trial, id, &after)) {
        service_damage (call);
        return;
    }
    bool cancels = operation->method == METHOD_NUMBER_RESERVE_CANCEL;
    struct reserve_quote_reply reply = {.stage = cancels ? RESERVE_STAGE_CANCELLED : after.stage,
        .fee_minor = PLANTED (LAW_1_QUOTE_WITHOUT_FEE) ? 0 : fee_since (&before, &after),
        .has_overrides = overrides.count > 0,
        .overrides = overrides.reasons,
        .overrides_count = overrides.count,
        .currency = after.currency,
        .decimals = offer_decimals (after.currency)};
    reply.has_due_minor = reserve_due (trial, &after, whole, &reply.due_minor);
    reply.has_refund_minor = exists && reply.has_due_minor && call->rules >= RULES_6;
    if (reply.has_refund_minor)
        reply.refund_minor = amount_less (reserve_refunding (trial, id, whole), refunding_minor);
    if (!cancels)
        describe_items (trial, &after, whole, &reply);
    if (trial_passed (call, trial))
        service_reply_ok (call, &reserve_quote_reply_type, &reply);
}

/* ---- handlers */

void quote_create_read (struct service_call *call)
{
    static const struct operation create = {METHOD_NUMBER_RESERVE_CREATE, reserve_create_prepare, reserve_create_apply};
    quote (call, &create, &((const struct reserve_create_request *) call->request)->reservation);
}

void quote_move_read (struct service_call *call)
{
    static const struct operation move = {METHOD_NUMBER_RESERVE_MOVE, reserve_move_prepare, reserve_move_apply};
    quote (call, &move, &((const struct reserve_move_request *) call->request)->reservation);
}

void quote_cancel_read (struct service_call *call)
{
    static const struct operation cancel = {METHOD_NUMBER_RESERVE_CANCEL, NULL, reserve_cancel_apply};
    quote (call, &cancel, &((const struct reserve_cancel_request *) call->request)->reservation);
}

void quote_part_read (struct service_call *call)
{
    const struct txn_prepare_request *request = call->request;
    struct service_call *trial = trial_begin (call, METHOD_NUMBER_TXN_PREPARE, request);
    struct txn_prepare_reply reply;
    txn_prepare_apply (trial);
    if (!trial_passed (call, trial))
        return;
    enum status status =
        codec_decode (&txn_prepare_reply_type, trial->reply->body, CODEC_STRICT, call->arena, &reply, NULL);
    maitre_assert (status == STATUS_OK);
    service_reply_ok (call, &txn_prepare_reply_type, &reply);
}
