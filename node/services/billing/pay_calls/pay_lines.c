/* A payment for one payer, or for some lines of the bill. */
#include "node/services/billing/pay_calls/pay.h"

static bool names (const struct payment *payment, const struct account_line *line)
{
    meter_charge (payment->bill_lines_count);
    for (size_t i = 0; i < payment->bill_lines_count; i++)
        if (payment->bill_lines[i] == line->id)
            return true;
    return !payment->has_bill_lines && payment->payer_id == line->payer;
}

static uint64_t left_to_pay (const struct settlement *settlement, const struct payment *payment, bool recovers)
{
    const struct account_state *account = &settlement->account;
    uint64_t pending[PAYMENTS_MAX], sum = 0;
    for (size_t k = 0; k + 1 < account->funds_count; k++) {
        const struct payment *other = &settlement->payments[k];
        const bool counts = other->state == PAY_STATE_CREATED ||
                            (other->state == PAY_STATE_ACTION_REQUIRED && payment->way != PAY_WAY_DESK);
        pending[k] = counts ? other->amount_minor - other->tip_minor : 0;
    }
    for (size_t i = 0; i < account->lines_count && account->lines[i]->sold; i++) {
        const struct account_line *line = account->lines[i];
        uint64_t due = names (payment, line) ? account_due (line) + (recovers ? line->written_off_minor : 0) : 0,
                 taken = 0;
        for (size_t k = 0; k + 1 < account->funds_count; k++) {
            const struct payment *other = &settlement->payments[k];
            if (pending[k] > 0 && (other->has_invoice ? other->invoice == line->invoice : names (other, line)))
                due -= amount_move (&pending[k], &taken, due);
        }
        sum += due;
    }
    return sum;
}

bool pay_lines_choose (
    struct service_call *call, const struct pay_about *about, struct payment *payment, struct pay_left *left)
{
    const struct pay_create_request *request = call->request;
    const size_t mark = call->arena->used;
    const struct settlement *settlement = settlement_open (call, pay_about_booking (about), &payment->provider);
    const struct account_state *account = &settlement->account;
    size_t found = 0;
    payment->payer_id = request->payer_id;
    payment->has_bill_lines = request->has_bill_lines;
    payment->bill_lines = request->bill_lines;
    payment->bill_lines_count = request->bill_lines_count;
    for (size_t i = 0; request->has_bill_lines && i < account->lines_count; i++) {
        if (!names (payment, account->lines[i]))
            continue;
        if (found == 0 && !request->has_payer_id)
            payment->payer_id = account->lines[i]->payer;
        found += account->lines[i]->payer == payment->payer_id;
    }
    payment->has_payer_id = request->has_payer_id || payment->payer_id != ACCOUNT_GUEST;
    if (found != request->bill_lines_count)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "NO_PAYER",
            "these are not lines of one payer, each named once; read the bill with its lines", "bill_lines");
    if (call->answered || !pay_check_payer (settlement, payment->payer_id, "payer_id"))
        return false;
    *left = (struct pay_left){left_to_pay (settlement, payment, false), left_to_pay (settlement, payment, true)};
    call->arena->used = mark;
    return true;
}
