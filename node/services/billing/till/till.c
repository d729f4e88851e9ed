/* Adds the money that moves to the open shift. */
#include "node/services/billing/till/till.h"

#define CLERK_LINES_MAX (TILL_SHIFT_LINES_COUNT_MAX - 8) /* leaves a line without a clerk for each payment method */

struct key till_open_key (const struct id *provider, struct bytes currency)
{
    struct key key = key_entity (TABLE_TILL_OPEN, provider);
    key_bytes (&key, currency);
    return key;
}

static struct till_line *find_line (const struct till_shift *shift, const struct till_line *like)
{
    for (struct till_line *line = shift->lines; line < shift->lines + shift->lines_count; line++)
        if (line->way == like->way && line->tender == like->tender && id_equal (&line->clerk, &like->clerk))
            return line;
    return NULL;
}

static void add_line (struct service_call *call, struct till_shift *shift, struct till_line moved)
{
    shift->lines = service_clone (call, shift->lines, shift->lines_count, 1, sizeof *shift->lines);
    if (shift->lines_count >= CLERK_LINES_MAX && find_line (shift, &moved) == NULL)
        moved.clerk = (struct id){{0}};
    moved.has_clerk = !id_is_zero (&moved.clerk);
    moved.has_tender = moved.way == PAY_WAY_DESK;
    struct till_line *line = find_line (shift, &moved);
    if (line == NULL) {
        shift->lines[shift->lines_count++] = moved;
        return;
    }
    line->received_minor += moved.received_minor;
    line->refunded_minor += moved.refunded_minor;
    line->reversed_minor += moved.reversed_minor;
    line->amount_minor += moved.amount_minor;
}

static void count (struct service_call *call, const struct payment *payment, struct till_line moved)
{
    moved.amount_minor = moved.received_minor - moved.refunded_minor - moved.reversed_minor;
    if (!payment->has_provider || moved.amount_minor == 0)
        return;
    size_t mark = call->arena->used;
    struct key key = till_open_key (&payment->provider, payment->currency);
    struct till_shift shift;
    if (!service_load (call, &key, &till_shift_type, &shift))
        shift = (struct till_shift){
            .provider = payment->provider, .currency = payment->currency, .version = 1, .opened_ms = call->time_ms};
    add_line (call, &shift, moved);
    if (moved.tender == PAY_TENDER_CASH) {
        shift.cash_minor += moved.amount_minor;
        shift.expected_minor += moved.amount_minor;
        shift.version++;
    }
    service_store (call, &key, &till_shift_type, &shift);
    call->arena->used = mark;
}

static void count_at_desk (struct service_call *call, const struct payment *payment, const struct pay_step *step)
{
    bool is_imported = payment->tender == PAY_TENDER_IMPORTED;
    if (is_imported && (step->kind != PAY_STEP_KIND_REFUND || payment->has_reversed_ms))
        return; /* it was never in this till, but a refund of it does come from there */
    int64_t amount_minor = (int64_t) step->amount_minor;
    struct till_line moved = {.clerk = payment->payer,
        .way = PAY_WAY_DESK,
        .tender = payment->has_tender && !is_imported ? payment->tender : PAY_TENDER_CASH};
    if (step->kind == PAY_STEP_KIND_AUTHORIZE) {
        moved.received_minor = amount_minor;
    } else if (step->kind == PAY_STEP_KIND_CAPTURE) { /* the rest is the guest's */
        moved.refunded_minor = (int64_t) payment->amount_minor - amount_minor;
    } else if (payment->has_reversed_ms) {
        moved.reversed_minor = amount_minor;
    } else {
        moved.clerk = call->principal.id;
        moved.tender = step->has_tender ? step->tender : moved.tender;
        moved.refunded_minor = step->has_receipt ? -amount_minor : amount_minor;
    }
    count (call, payment, moved);
}

void till_count_step (struct service_call *call, const struct payment *payment, const struct pay_step *step)
{
    int64_t amount_minor = (int64_t) step->amount_minor;
    if (payment_only_moves (payment, step))
        return;
    if (payment->way == PAY_WAY_DESK || step->by_hand)
        count_at_desk (call, payment, step);
    else if (step->has_receipt)
        count (call, payment, (struct till_line){.way = payment->way, .refunded_minor = -amount_minor});
    else if (step->kind == PAY_STEP_KIND_REFUND)
        count (call, payment, (struct till_line){.way = payment->way, .refunded_minor = amount_minor});
    else if (step->kind == PAY_STEP_KIND_CAPTURE)
        count (call, payment, (struct till_line){.way = payment->way, .received_minor = amount_minor});
}

void till_correct (struct service_call *call, const struct payment *payment, uint64_t tender, uint64_t amount_minor)
{
    count (call, payment,
        (struct till_line){.clerk = payment->payer,
            .way = PAY_WAY_DESK,
            .tender = amount_max (payment->tender, PAY_TENDER_CASH),
            .reversed_minor = (int64_t) amount_minor});
    count (call, payment,
        (struct till_line){
            .clerk = payment->payer, .way = PAY_WAY_DESK, .tender = tender, .received_minor = (int64_t) amount_minor});
}
