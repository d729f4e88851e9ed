/* pay.Transfer. */
#include "node/services/billing/pay_calls/pay_move.h"

#include "node/services/base/rights.h"

struct transfer {
    struct pay_move move;
    uint64_t source;
    struct pay_about about, target;
    struct settlement *settlement; /* of `about`, as it is without a deposit that moves */
    size_t fund;                   /* that the request names, or 0 */
};

static bool is_binding (const struct pay_about *about)
{
    return about->kind == BILL_KIND_ORDER ? about->order.state != ORDER_STATE_PLACED
                                          : about->reservation.state == RESERVE_STATE_CONFIRMED ||
                                                about->reservation.state == RESERVE_STATE_CANCELLED;
}

static bool open_bookings (struct service_call *call, struct transfer *transfer)
{
    const struct pay_transfer_request *request = call->request;
    struct id *provider = &transfer->move.provider;
    if (!pay_about_open (call, &request->about, &transfer->about) ||
        !pay_choose_provider (call, &transfer->about, request->has_provider ? &request->provider : NULL, provider) ||
        !pay_about_open (call, &request->target, &transfer->target))
        return false;
    transfer->target.parties_count = transfer->target.payees_count; /* a target without a bill is a mistake */
    if (!pay_choose_provider (call, &transfer->target, provider, provider) ||
        !bill_check_id (call, &request->about, "about") || !bill_check_id (call, &request->target, "target"))
        return false;
    transfer->settlement = settlement_open (call, pay_about_booking (&transfer->about), provider);
    transfer->fund = request->has_payment ? settlement_fund (transfer->settlement, &request->payment) : 0;
    if (id_equal (&request->about, &request->target) || !is_binding (&transfer->about) ||
        !is_binding (&transfer->target))
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "money moves between two different bookings, once they are confirmed or accepted; check both", "target");
    else if (transfer->source == TRANSFER_SOURCE_PAYMENT ? transfer->fund == 0 : request->has_payment)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_PAYMENT",
            "the source payment needs one of this booking's payments, and no other source takes one; check both",
            "payment");
    else if (transfer->source == TRANSFER_SOURCE_BILL &&
             (transfer->about.kind != BILL_KIND_RESERVATION || !transfer->settlement->account.bill.open))
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "only a reservation that has not ended takes over another bill; check which one is meant", "about");
    else if (transfer->source == TRANSFER_SOURCE_DEPOSIT &&
             folio_deductible (call, &transfer->about.reservation, provider) == 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "this booking has no table's deposit left to deduct; read its bill", "about");
    return !call->answered && !call->damaged;
}

/* What the fund can give of the payer's money. */
static uint64_t available_in (const struct transfer *transfer, size_t fund, uint64_t payer)
{
    const struct account_state *account = &transfer->settlement->account;
    const struct account_scope paid = {.by_payer = true, .payer = payer, .without = FOLIO_TIP};
    if (transfer->source == TRANSFER_SOURCE_BILL || !settlement_is_movable (transfer->settlement, fund) ||
        (transfer->fund != 0 && fund != transfer->fund))
        return 0;
    return account_paid_by (account, ACCOUNT_CREDIT_OF (payer), fund) +
           (transfer->fund != 0 ? account_paid_by (account, paid, fund) : 0);
}

static uint64_t available (const struct transfer *transfer, uint64_t payer, size_t *funds)
{
    uint64_t sum = 0;
    for (size_t f = 1; f < transfer->settlement->account.funds_count; f++) {
        const uint64_t amount = available_in (transfer, f, payer);
        sum += amount;
        *funds += amount > 0;
    }
    return amount_min (sum, MINOR_UNITS_MAX);
}

static uint64_t usual_payer (const struct transfer *transfer)
{
    uint64_t found = ACCOUNT_GUEST;
    size_t count = 0, funds = 0;
    for (uint64_t payer = ACCOUNT_GUEST; payer != ACCOUNT_UNKNOWN;
         (void) account_next_payer (&transfer->settlement->account, &payer))
        if (available (transfer, payer, &funds) > 0)
            found = count++ == 0 ? payer : ACCOUNT_UNKNOWN;
    return found;
}

/* Sets the payers, and returns the amount; 0 after refusing. */
static uint64_t plan (struct service_call *call, struct transfer *transfer)
{
    const struct pay_transfer_request *request = call->request;
    struct pay_move *move = &transfer->move;
    const struct settlement *target = settlement_open (call, pay_about_booking (&transfer->target), &move->provider);
    const struct payment like = {.provider = move->provider, .currency = transfer->settlement->account.bill.currency};
    const bool is_bill = transfer->source == TRANSFER_SOURCE_BILL;
    size_t funds = is_bill;
    move->payer = request->has_payer_id ? request->payer_id : usual_payer (transfer);
    if (!pay_check_payer (transfer->settlement, move->payer, "payer_id") ||
        !pay_check_payer (target, request->target_payer_id, "target_payer_id"))
        return 0;
    move->target_payer = request->has_target_payer_id || is_bill
                             ? request->target_payer_id
                             : pay_payer_in (transfer->settlement, move->payer, &move->to);
    const uint64_t due = account_sum (&target->account, ACCOUNT_OF_PAYER (move->target_payer), account_due),
                   all = is_bill ? due : available (transfer, move->payer, &funds);
    uint64_t amount = pay_choose_amount (call, request->amount_minor, all,
        is_bill ? "the other booking owes less than that; read its bill"
                : "this payer has less money here that can move; read the bill");
    if (transfer->source == TRANSFER_SOURCE_DEPOSIT && !request->has_amount_minor && due > 0)
        amount = amount_min (amount, due);
    if (move->is_deposit && amount > 0 && (request->has_amount_minor ? amount : all) > due &&
        !rights_check_waiter (call, &move->provider, RIGHT_CORRECT, "amount_minor"))
        return 0; /* the rest would go back to the guest */
    return amount > 0 && pay_move_check (call, move, like.currency, funds, amount) &&
                   (!is_bill || pay_debt_check (call, &transfer->about, &like, amount))
               ? amount
               : 0;
}

static void carry_out (struct service_call *call, const struct pay_move *move, uint64_t source, uint64_t amount_minor)
{
    const struct pay_transfer_request *request = call->request;
    if (source == TRANSFER_SOURCE_BILL) {
        pay_move_onto_bill (call, move, amount_minor);
    } else if (source == TRANSFER_SOURCE_PAYMENT) {
        pay_move_payment (call, move, &request->payment, amount_minor);
    } else {
        call->holds_credit = true;
        if (source == TRANSFER_SOURCE_DEPOSIT)
            pay_use_deposit (
                call, &move->from, &move->provider, request->has_amount_minor ? (int64_t) amount_minor : INT64_MAX);
        (void) pay_move_credit (call, move, amount_minor);
        pay_release_credit (call, &move->from, &move->provider);
        pay_release_credit (call, &move->to, &move->provider);
    }
}

void pay_transfer_apply (struct service_call *call)
{
    const struct pay_transfer_request *request = call->request;
    struct transfer *transfer = service_zero (call, sizeof *transfer);
    const struct pay_move *move = &transfer->move;
    const size_t mark = call->arena->used;
    transfer->move = (struct pay_move){.from = request->about, .to = request->target};
    transfer->source = request->has_source    ? request->source
                       : request->has_payment ? TRANSFER_SOURCE_PAYMENT
                                              : TRANSFER_SOURCE_CREDIT;
    transfer->move.is_deposit = transfer->source == TRANSFER_SOURCE_DEPOSIT;
    const bool is_correction = transfer->source <= TRANSFER_SOURCE_PAYMENT;
    if (!open_bookings (call, transfer) ||
        (is_correction && !rights_check_waiter (call, &move->provider, RIGHT_CORRECT, "about")))
        return;
    if (transfer->source == TRANSFER_SOURCE_DEPOSIT) {
        struct folio folio;
        folio_use_deposit (call, &transfer->about.reservation, &move->provider,
            request->has_amount_minor ? (int64_t) request->amount_minor : INT64_MAX);
        folio_open (call, pay_about_booking (&transfer->about), &move->provider, &folio);
        account_settle (&transfer->settlement->account, &folio);
    }
    const uint64_t amount_minor = plan (call, transfer);
    if (amount_minor == 0)
        return;
    if (is_correction)
        pay_record_change (call,
            (struct change_record){.kind = CHANGE_KIND_REFUND,
                .subject = move->from,
                .currency = transfer->settlement->account.bill.currency},
            &move->provider, amount_minor, 0);
    call->arena->used = mark;
    carry_out (call, move, transfer->source, amount_minor);
    pay_answer_amount (call, &move->to, &move->provider, amount_minor);
}
