/* Who pays the lines of a new invoice, and whose the money is that has paid them already. */
#include "node/services/billing/pay_calls/pay.h"

#define HOPS_MAX 8 /* from booking to booking, over which a payment's name is followed */

/* The one separate payer who gives up all their lines to the invoice, or else the invoice's number. */
static uint64_t replaced_payer (const struct account_state *account, uint64_t number)
{
    uint64_t payer = number;
    for (size_t i = 0; i < account->lines_count; i++)
        if (account->lines[i]->invoice == number && account->lines[i]->payer != ACCOUNT_GUEST)
            payer = account->lines[i]->payer;
    for (size_t i = 0; i < account->lines_count && account->lines[i]->sold; i++) {
        const struct account_line *line = account->lines[i];
        if (line->payer != ACCOUNT_GUEST && (line->invoice == number) != (line->payer == payer))
            return number;
    }
    return payer;
}

static bool is_named (const struct invoice_create_request *request, const struct payment *payment)
{
    meter_charge (request->payments_count);
    for (size_t i = 0; i < request->payments_count; i++)
        if (id_equal (&request->payments[i], &payment->payment))
            return true;
    return false;
}

/* Money stays part of its payment when it moves to another booking. */
static bool comes_from_named (struct service_call *call, struct payment payment)
{
    const struct invoice_create_request *request = call->request;
    for (size_t i = 0, mark = call->arena->used;
         request->payments_count > 0 && payment.has_moved_payment && i < HOPS_MAX; i++) {
        const struct id source = payment.moved_payment;
        const bool exists = payment_load (call, &source, &payment);
        call->arena->used = mark;
        if (!exists || is_named (request, &payment))
            return exists;
    }
    return false;
}

static void assign (struct settlement *settlement, size_t fund, uint64_t payer, bool stores)
{
    struct payment payment = settlement->payments[fund - 1];
    payment.has_payer_id = true;
    payment.payer_id = payer;
    payment.has_invoice = payment.has_bill_lines = false;
    payment.invoice = payment.bill_lines_count = 0;
    payment.has_guest_only = payment.guest_only = payer == ACCOUNT_GUEST;
    if (stores)
        payment_store (settlement->call, &payment, payment.has_step ? &payment.step : NULL);
    (void) settlement_update (settlement, &payment);
    account_reassign (&settlement->account, fund);
}

/* Whether the fund has paid for a line that changes its payer. With `keeps`, that becomes the old payer's credit. */
static bool crosses (struct account_state *account, size_t fund, uint64_t number, uint64_t payer, bool keeps)
{
    bool found = false;
    for (size_t i = 0; i < account->lines_count; i++) {
        struct account_line *line = account->lines[i];
        if (line->invoice != number || line->payer == payer || line->paid[fund] == 0)
            continue;
        found = true;
        if (keeps && !PLANTED (LAW_21_DEPOSIT_GOES_TO_FIRM))
            (void) amount_move (&line->paid[fund], &account_credit_line (account, line)->paid[fund], UINT64_MAX);
    }
    return found;
}

/* Whether the fund came as the guest's money, and an earlier invoice for these lines has only taken it for its buyer's. */
static bool was_guessed (const struct settlement *settlement, size_t fund, uint64_t number)
{
    const struct payment *payment = &settlement->payments[fund - 1];
    const struct account_scope guests = {.by_payer = true, .by_invoice = true, .invoice = number};
    return payment->guest_only && !payment->has_payer_id &&
           account_paid_by (&settlement->account, ACCOUNT_ON_INVOICE (number), fund) >
               account_paid_by (&settlement->account, guests, fund);
}

struct invoice_payer invoice_payer_enter (
    struct settlement *settlement, const struct invoice_covered *covered, struct bytes buyer_name, bool stores)
{
    const struct invoice_create_request *request = settlement->call->request;
    struct account_state *account = &settlement->account;
    const bool has_ids = settlement->call->rules >= RULES_6;
    struct invoice_payer result = {.payer = request->payer_id};
    if (covered->separate && (!request->has_payer_id || !account_has_payer (account, result.payer)))
        result.payer =
            settlement_payer (settlement, buyer_name, request->has_payer_id ? result.payer : covered->number);
    const bool guesses = has_ids && result.payer == covered->number && !request->has_payments;
    if (guesses) { /* it may be another firm, which must not be taken for a bad debtor */
        result.payer = replaced_payer (account, covered->number);
        (void) account_recover (account, ACCOUNT_OF_PAYER (result.payer), UINT64_MAX);
    }
    for (size_t f = 1; f < account->funds_count && has_ids; f++) {
        const struct payment *payment = &settlement->payments[f - 1];
        const bool is_known = request->has_payments || payment->has_payer_id;
        const bool is_buyers = is_named (request, payment) || comes_from_named (settlement->call, *payment),
                   is_guessed = was_guessed (settlement, f, covered->number),
                   is_assigned = is_buyers || (is_guessed && is_known);
        result.named += is_named (request, payment);
        if (is_assigned)
            assign (settlement, f, is_buyers ? result.payer : ACCOUNT_GUEST, stores);
        const bool has_crossed = crosses (account, f, covered->number, result.payer, is_known);
        result.frees_money |= payment->way != PAY_WAY_DESK && ((has_crossed && is_known) || is_assigned);
        result.is_unclear[f] = ((has_crossed || is_guessed) && !is_known) ||
                               (guesses && account_paid_by (account, ACCOUNT_OF_PAYER (result.payer), f) +
                                                   account_paid_by (account, ACCOUNT_CREDIT_OF (result.payer), f) >
                                               0);
    }
    const bool is_split = account_next_payer (account, &(uint64_t){ACCOUNT_GUEST});
    for (size_t i = 0; i < account->lines_count && has_ids && is_split; i++) {
        const struct account_line *line = account->lines[i];
        result.takes_lines |= line->invoice == covered->number && line->payer != result.payer &&
                              (line->payer != ACCOUNT_GUEST || result.payer != covered->number);
    }
    if (has_ids)
        account_rename (account, result.payer, covered->number);
    account_invoice (account, covered, result.payer);
    return result;
}
