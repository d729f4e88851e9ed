/* Each shift adds up. All shifts together have what the provider's payments have brought in, and for each payment method
 * what its receipts say. */
#include "node/services/billing/till/till.h"

#include "node/services/base/deleted/deleted.h"
#include "node/services/base/rows.h"
#include "node/services/billing/receipt/receipt.h"
#include "schemas/runtime/checksum.h"

struct takings {
    uint64_t balance;   /* of amounts that are weighed by their currency, so that those of two do not cancel out */
    uint64_t by_method; /* the same, weighed by their payment method too */
    uint64_t since_ms;
    bool is_wrong;
};

static uint64_t weigh (int64_t amount_minor, struct bytes currency)
{
    return (uint64_t) amount_minor * (checksum64 (0, currency) | 1);
}

static uint64_t weigh_method (int64_t amount_minor, struct bytes currency, uint64_t way, uint64_t tender)
{
    const uint64_t method = way == PAY_WAY_DESK ? 8 + amount_max (tender, PAY_TENDER_CASH) : way;
    return (uint64_t) amount_minor * (checksum64 (method, currency) | 1);
}

/* Imported money was never in the till, but a refund of it is paid from there in cash. */
static void take_receipts (struct service_call *call, const struct id *provider, struct takings *takings)
{
    const struct key prefix = key_entity (TABLE_RECEIPT, provider);
    struct receipt receipt;
    struct key at = prefix;
    for (size_t mark = call->arena->used;
         rows_next (call->state, prefix, &at) && service_load (call, &at, &receipt_type, &receipt);
         call->arena->used = mark) {
        const bool is_imported = receipt.tender == PAY_TENDER_IMPORTED;
        if (!receipt.correction && !receipt.moved && (!is_imported || (receipt.refund && !receipt.mistake)))
            takings->by_method -=
                weigh_method (receipt.refund ? -(int64_t) receipt.amount_minor : (int64_t) receipt.amount_minor,
                    receipt.currency, receipt.way, is_imported ? PAY_TENDER_CASH : receipt.tender);
    }
}

static void add_shifts (struct service_call *call, struct key prefix, struct takings *takings)
{
    struct till_shift shift;
    struct key at = prefix;
    for (size_t mark = call->arena->used;
         rows_next (call->state, prefix, &at) && service_load (call, &at, &till_shift_type, &shift);
         call->arena->used = mark) {
        int64_t cash_minor = 0;
        for (size_t i = 0; i < shift.lines_count; i++) {
            const struct till_line *line = &shift.lines[i];
            takings->is_wrong |=
                line->amount_minor != line->received_minor - line->refunded_minor - line->reversed_minor;
            takings->balance += weigh (line->amount_minor, shift.currency);
            takings->by_method += weigh_method (line->amount_minor, shift.currency, line->way, line->tender);
            cash_minor += line->tender == PAY_TENDER_CASH ? line->amount_minor : 0;
        }
        takings->is_wrong |=
            cash_minor != shift.cash_minor || shift.expected_minor != (int64_t) shift.float_minor + cash_minor;
        takings->since_ms = amount_min (takings->since_ms, shift.opened_ms);
    }
}

/* What a reversal has taken back counts as refunded. Only the receipt tells its step from a real refund. */
static uint64_t reversed_of (struct service_call *call, const struct payment *payment)
{
    if (!payment->has_reversed_ms || payment->steps_count == 0)
        return 0;
    const struct pay_step *last = &payment->steps[payment->steps_count - 1];
    const struct key key = receipt_key (&payment->provider, last->receipt);
    struct receipt receipt;
    return last->has_receipt && service_load (call, &key, &receipt_type, &receipt) && receipt.mistake
               ? last->amount_minor
               : 0;
}

static int64_t brought_in (struct service_call *call, const struct payment *payment)
{
    const bool is_imported = payment->tender == PAY_TENDER_IMPORTED;
    if (payment->state == PAY_STATE_AUTHORIZED)
        return payment->way == PAY_WAY_DESK && !is_imported ? (int64_t) payment->amount_minor : 0;
    if (is_imported)
        return (int64_t) (reversed_of (call, payment) + payment->moved_minor) - (int64_t) payment->refunded_minor;
    return (payment->has_moved_from ? 0 : (int64_t) payment->captured_minor) -
           (int64_t) (payment->refunded_minor + payment->debt_minor - payment->moved_minor);
}

/* Tills began with cluster version 4. */
static bool is_comparable (const struct payment *payment, uint64_t since_ms)
{
    const bool is_imported = payment->tender == PAY_TENDER_IMPORTED;
    for (size_t i = 0; i < payment->steps_count && !payment->has_moved_from; i++) {
        const struct pay_step *step = &payment->steps[i];
        if (step->due_ms < since_ms &&
            (is_imported ? step->kind == PAY_STEP_KIND_REFUND : payment->way == PAY_WAY_DESK || step->has_receipt))
            return false;
    }
    return true;
}

/* Cluster version 4 gave a card's refund from the till the receipt of a card. */
static bool has_methods (const struct payment *payment)
{
    for (size_t i = 0; i < payment->steps_count; i++)
        if (payment->steps[i].by_hand && !payment->steps[i].has_tender)
            return false;
    return true;
}

/* What a payment has left in the till by method without any receipt: all of it until it is captured, and after its
 * cancellation the difference if it was handed back by another method. */
static uint64_t weigh_uncaptured (struct service_call *call, const struct payment *payment)
{
    if (payment->state == PAY_STATE_AUTHORIZED)
        return weigh_method (brought_in (call, payment), payment->currency, payment->way, payment->tender);
    if (payment->state != PAY_STATE_VOIDED || payment->way != PAY_WAY_DESK || payment->has_reversed_ms ||
        payment->tender == PAY_TENDER_IMPORTED)
        return 0;
    bool was_taken = false;
    for (size_t i = 0; i < payment->steps_count; i++) {
        const struct pay_step *step = &payment->steps[i];
        was_taken = was_taken || (step->kind == PAY_STEP_KIND_AUTHORIZE && step->result == PAY_RESULT_DONE);
        if (was_taken && step->kind == PAY_STEP_KIND_VOID && step->has_tender)
            return weigh_method ((int64_t) step->amount_minor, payment->currency, PAY_WAY_DESK, payment->tender) -
                   weigh_method ((int64_t) step->amount_minor, payment->currency, PAY_WAY_DESK, step->tender);
    }
    return 0;
}

static void recount_provider (struct service_call *call, struct recount *recount, const struct id *provider)
{
    const struct key prefix = key_entity (TABLE_PAYMENT_OF, provider);
    struct takings takings = {.since_ms = UINT64_MAX};
    bool compares = !deleted_has (call->state, provider), compares_methods = true;
    struct key at = prefix;
    add_shifts (call, key_entity (TABLE_TILL_OPEN, provider), &takings);
    add_shifts (call, key_entity (TABLE_TILL_CLOSED, provider), &takings);
    for (size_t mark = call->arena->used; compares && rows_next (call->state, prefix, &at); call->arena->used = mark) {
        const struct id id = rows_last_id (&at);
        struct payment payment;
        if (!payment_load (call, &id, &payment) || !id_equal (&payment.provider, provider))
            continue;
        compares = is_comparable (&payment, takings.since_ms);
        takings.balance -= weigh (brought_in (call, &payment), payment.currency);
        compares_methods = compares_methods && has_methods (&payment);
        takings.by_method -= weigh_uncaptured (call, &payment);
    }
    if (compares && compares_methods)
        take_receipts (call, provider, &takings);
    if (takings.is_wrong || (compares && takings.balance != 0))
        recount_drift (recount, "a till differs from its payments", provider);
    else if (compares && compares_methods && takings.by_method != 0)
        recount_drift (recount, "a till has other payment methods than its receipts", provider);
}

void till_recount (struct service_call *call, struct recount *recount)
{
    recount_each (call, recount, TABLE_PROVIDER, recount_provider);
}
