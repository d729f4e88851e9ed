#include "node/services/billing/pay_calls/pay_move.h"

#include "node/services/base/ids.h"

uint64_t pay_payer_in (const struct settlement *source, uint64_t payer, const struct id *target)
{
    const size_t mark = source->call->arena->used;
    const struct settlement *other =
        payer != ACCOUNT_GUEST ? settlement_load (source->call, target, 0, &source->account.bill.provider) : NULL;
    if (other != NULL && !account_has_payer (&other->account, payer))
        payer =
            settlement_payer (other, settlement_payer_name (source, payer), account_name_of (&source->account, payer));
    source->call->arena->used = mark;
    return payer;
}

uint64_t pay_payer_of (const struct settlement *settlement, size_t fund)
{
    const struct payment *payment = &settlement->payments[fund - 1];
    struct invoice invoice;
    if (payment->has_payer_id)
        return payment->payer_id;
    if (payment_held (payment) == 0 && payment->has_invoice &&
        invoice_load_part (settlement->call, &settlement->account.bill, payment->invoice, &invoice))
        return settlement_invoice_payer (settlement, &invoice);
    const uint64_t payer = account_payer_of (&settlement->account, fund);
    return payer != ACCOUNT_UNKNOWN ? payer : ACCOUNT_GUEST;
}

bool pay_move_check (
    struct service_call *call, const struct pay_move *move, struct bytes currency, size_t count, uint64_t amount_minor)
{
    struct bill bill;
    pay_about_bill (call, pay_about_load (call, &move->to), &move->provider, &bill);
    if (!bytes_equal (bill.currency, currency))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the two bookings have different currencies; refund the money instead", "target");
    else if (settlement_payments_left (call, &bill) < count)
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_PAYMENTS",
            "the other booking has too many payments; refund the money instead",
            &(struct refusal){.has_limit = true, .limit = PAYMENTS_MAX});
    return !call->answered &&
           bill_check_total (call, bill.paid_minor + bill.authorized_minor + amount_minor, "amount_minor");
}

/* Nobody gets a mail for it. */
static void finish_step (struct settlement *settlement, struct payment *payment, const struct pay_step *was)
{
    pay_done (settlement->call, settlement, payment);
    payment_store_reversal (settlement->call, payment, was, 0, false);
    pay_settle (settlement->call, settlement, payment);
}

/* `like` has the amount, and what the new payment inherits. Returns its id. */
static struct id enter (struct service_call *call, const struct pay_move *move, struct payment like)
{
    const size_t start = call->arena->used;
    const struct pay_about *about = pay_about_load (call, &move->to);
    struct bill bill;
    pay_about_bill (call, about, &move->provider, &bill);
    const uint64_t due = account_sum (&settlement_open (call, pay_about_booking (about), &move->provider)->account,
        ACCOUNT_OF_PAYER (move->target_payer), account_due);
    struct payment payment = {.payment = pay_new_id (call, &move->to),
        .about = move->to,
        .kind = bill.kind,
        .has_provider = true,
        .provider = move->provider,
        .customer = bill.customer,
        .payer = service_is_node (call) ? like.payer : call->principal.id,
        .way = PAY_WAY_DESK,
        .has_tender = true,
        .tender = like.tender,
        .amount_minor = like.amount_minor,
        .currency = bill.currency,
        .created_ms = call->time_ms,
        .has_invoice = move->invoice != 0,
        .invoice = move->invoice,
        .has_payer_id = like.has_payer_id || move->target_payer != ACCOUNT_GUEST,
        .payer_id = move->target_payer,
        .has_moved_from = true,
        .moved_from = move->from,
        .has_moved_payment = !like.on_bill,
        .moved_payment = like.payment,
        .has_from_deposit = move->is_deposit,
        .from_deposit = move->is_deposit,
        .has_on_bill = like.on_bill,
        .on_bill = like.on_bill};
    payment.has_guest_only = payment.guest_only = move->target_payer == ACCOUNT_GUEST;
    payment.has_advance = payment.advance = like.amount_minor > due;
    for (uint64_t taken = 1;
         !ids_is_free (call, &payment.payment, ID_KIND_PAYMENT) || payment_load (call, &payment.payment, &like);
         taken++)
        payment.payment = id_make (call->time_ms, id_hash (&move->to), taken);
    (void) ids_claim (call, &payment.payment, ID_KIND_PAYMENT);
    payment_add (call, &payment);
    pay_keep_bill (call, about, &bill);
    const struct id id = payment.payment;
    for (call->arena->used = start; !call->damaged && payment_load (call, &id, &payment) && payment.has_step &&
                                    payment.step.kind <= PAY_STEP_KIND_CAPTURE;
         call->arena->used = start) {
        const struct pay_step was = payment.step;
        struct settlement *settlement = pay_settlement (call, &payment);
        if (settlement != NULL)
            finish_step (settlement, &payment, &was);
    }
    return id;
}

static void withdraw (
    struct settlement *settlement, const struct pay_move *move, struct payment payment, uint64_t amount_minor)
{
    const size_t fund = settlement_fund (settlement, &payment.payment);
    const struct pay_step was = payment.step;
    const bool had = payment.has_step;
    account_release (&settlement->account, fund, move->payer,
        amount_less (amount_minor, settlement->account.funds[fund].promised_minor));
    if (!had)
        payment_begin (settlement->call, &payment, PAY_STEP_KIND_REFUND, amount_minor);
    payment.step.amount_minor = amount_minor;
    payment.step.has_moved_to = payment.has_moved_minor = true;
    payment.step.moved_to = move->to;
    payment.moved_minor += amount_minor;
    finish_step (settlement, &payment, had ? &was : NULL);
}

void pay_move_payment (
    struct service_call *call, const struct pay_move *move, const struct id *id, uint64_t amount_minor)
{
    const size_t mark = call->arena->used;
    struct payment payment;
    struct settlement *settlement = payment_load (call, id, &payment) ? pay_settlement (call, &payment) : NULL;
    if (settlement == NULL)
        return;
    withdraw (settlement, move, payment, amount_minor);
    call->arena->used = mark;
    /* Should it be handed back, money that was paid online or elsewhere goes by bank transfer. */
    payment.tender = payment.way == PAY_WAY_DESK && payment.tender != PAY_TENDER_IMPORTED
                         ? amount_max (payment.tender, PAY_TENDER_CASH)
                         : PAY_TENDER_TRANSFER;
    payment.amount_minor = amount_minor;
    if (payment.on_bill)
        pay_debt_post (call, &move->to, (struct booking_debt){.provider = move->provider, .payment = payment.payment},
            -(int64_t) amount_minor);
    else
        (void) enter (call, move, payment);
}

uint64_t pay_move_credit (struct service_call *call, const struct pay_move *move, uint64_t most_minor)
{
    const size_t mark = call->arena->used;
    const struct settlement *source = settlement_load (call, &move->from, 0, &move->provider);
    const size_t room = settlement_payments_left (call,
        &(struct bill){.about = move->to, .kind = pay_about_load (call, &move->to)->kind, .provider = move->provider});
    struct bill_share shares[PAYMENTS_MAX];
    uint64_t moved = 0;
    size_t count = 0;
    for (size_t f = 1; source != NULL && f < source->account.funds_count && count < room; f++) {
        uint64_t credit = settlement_is_movable (source, f)
                              ? account_paid_by (&source->account, ACCOUNT_CREDIT_OF (move->payer), f)
                              : 0;
        shares[count] =
            (struct bill_share){source->payments[f - 1].payment, amount_move (&credit, &moved, most_minor - moved)};
        count += shares[count].amount_minor > 0;
    }
    call->arena->used = mark;
    for (size_t i = 0; i < count && !call->damaged; i++)
        pay_move_payment (call, move, &shares[i].payment, shares[i].amount_minor);
    return moved;
}

void pay_move_onto_bill (struct service_call *call, const struct pay_move *move, uint64_t amount_minor)
{
    const struct id payment =
        enter (call, move, (struct payment){.amount_minor = amount_minor, .tender = PAY_TENDER_CASH, .on_bill = true});
    pay_debt_post (call, &move->from,
        (struct booking_debt){.provider = move->provider,
            .payment = payment,
            .payer = move->payer,
            .has_reference = true,
            .reference = reserve_reference (call, &move->to)},
        (int64_t) amount_minor);
}

/* The payment holds again so much of what it has moved. */
static void restore (struct service_call *call, const struct id *id, uint64_t amount_minor)
{
    const struct pay_step step = {.kind = PAY_STEP_KIND_CAPTURE, .amount_minor = amount_minor, .has_moved_to = true};
    const size_t mark = call->arena->used;
    struct payment payment;
    struct settlement *settlement = payment_load (call, id, &payment) ? pay_settlement (call, &payment) : NULL;
    if (settlement == NULL)
        return;
    payment.refunded_minor -= amount_minor;
    payment.moved_minor -= amount_minor;
    ledger_enter_step (call, &payment, &step);
    if (!payment.in_till)
        ledger_enter_till_refund (call, &payment, -(int64_t) amount_minor);
    (void) settlement_money_moved (settlement, &payment, &step);
    payment_store_reversal (call, &payment, payment.has_step ? &payment.step : NULL, 0, false);
    pay_settle (call, settlement, &payment);
    call->arena->used = mark;
}

/* False if the payment that it came from can no longer take it. A deposit stays deducted unless the move was the mistake,
 * because the table and the meal would both ask for it. */
static bool undo_move (struct service_call *call, const struct payment *moved, bool was_mistake)
{
    const size_t mark = call->arena->used;
    struct payment source;
    if (!moved->has_moved_payment || !payment_load (call, &moved->moved_payment, &source) || source.has_reversed_ms ||
        source.moved_minor < payment_held (moved))
        return false;
    struct settlement *settlement = pay_settlement (call, moved);
    if (settlement != NULL)
        withdraw (settlement, &(struct pay_move){.to = moved->moved_from, .payer = ACCOUNT_UNKNOWN}, *moved,
            payment_held (moved));
    call->arena->used = mark;
    if (moved->from_deposit && was_mistake)
        pay_use_deposit (call, &moved->moved_from, &moved->provider, -(int64_t) payment_held (moved));
    restore (call, &moved->moved_payment, payment_held (moved));
    return true;
}

/* Appends the payments that have got money of that one, as far as there is room. */
static size_t list_moves (struct service_call *call, struct id source, struct id *list, size_t count)
{
    const size_t start = call->arena->used;
    struct payment payment, *all;
    const size_t steps = payment_load (call, &source, &payment) ? payment.steps_count : 0, mark = call->arena->used;
    for (size_t i = 0; i < steps; i++, call->arena->used = mark) {
        const struct id *target = &payment.steps[i].moved_to;
        size_t first = 0;
        while (!id_equal (&payment.steps[first].moved_to, target))
            first++;
        if (first < i || !payment.steps[i].has_moved_to)
            continue;
        for (size_t k = payments_of (call, target, pay_about_load (call, target)->kind, &all);
             k-- > 0 && count < PAY_MOVES_MAX;)
            if (id_equal (&all[k].moved_payment, &source))
                list[count++] = all[k].payment;
    }
    call->arena->used = start;
    return count;
}

size_t pay_move_trace (struct service_call *call, const struct payment *source, struct id list[PAY_MOVES_MAX])
{
    size_t count = 1;
    list[0] = source->payment;
    for (size_t i = 0; i < count && count < PAY_MOVES_MAX; i++)
        count = list_moves (call, list[i], list, count);
    return count;
}

void pay_set_tender (struct service_call *call, struct payment *payment, uint64_t tender, uint64_t receipt)
{
    const uint64_t old = amount_max (payment->tender, PAY_TENDER_CASH);
    for (struct pay_step *step = payment->steps; step < payment->steps + payment->steps_count; step++) {
        if (step->kind != PAY_STEP_KIND_REFUND || step->has_tender || step->has_moved_to)
            continue;
        step->has_tender = true;
        step->tender = old;
    }
    payment->first_tender = payment->has_first_tender ? payment->first_tender : old;
    payment->has_first_tender = payment->has_tender = true;
    payment->tender = tender;
    payment_store_reversal (call, payment, payment->has_step ? &payment->step : NULL, receipt, false);
}

void pay_move_correct_all (struct service_call *call, const struct payment *source)
{
    struct id list[PAY_MOVES_MAX];
    struct payment moved;
    for (size_t count = pay_move_trace (call, source, list), mark = call->arena->used; count-- > 1;
         call->arena->used = mark)
        if (payment_load (call, &list[count], &moved))
            pay_set_tender (call, &moved, source->tender, 0);
}

void pay_move_undo_all (struct service_call *call, const struct payment *source)
{
    struct id list[PAY_MOVES_MAX];
    struct payment moved;
    size_t count = pay_move_trace (call, source, list);
    for (const size_t mark = call->arena->used; count-- > 1; call->arena->used = mark)
        if (payment_load (call, &list[count], &moved) && payment_held (&moved) > 0)
            (void) undo_move (call, &moved, false);
}

void pay_move_back (struct service_call *call, const struct payment *payment)
{
    if (undo_move (call, payment, true))
        return;
    const size_t mark = call->arena->used;
    const struct settlement *settlement = pay_settlement (call, payment);
    struct pay_move move = {.provider = payment->provider, .from = payment->about, .to = payment->moved_from};
    if (settlement == NULL ||
        !pay_move_check (call, &move, payment->currency, !payment->on_bill, payment_held (payment)))
        return;
    move.payer = pay_payer_of (settlement, settlement_fund (settlement, &payment->payment));
    move.target_payer = pay_payer_in (settlement, move.payer, &move.to);
    call->arena->used = mark;
    pay_move_payment (call, &move, &payment->payment, payment_held (payment));
}

void pay_move_recall (struct service_call *call, struct payment *payment, uint64_t amount_minor)
{
    const size_t mark = call->arena->used;
    const struct settlement *settlement = pay_settlement (call, payment);
    const struct booking_debt debt = {.provider = payment->provider,
        .payment = payment->payment,
        .payer = settlement != NULL ? settlement->account.funds[settlement_fund (settlement, &payment->payment)].payer
                                    : ACCOUNT_GUEST};
    call->arena->used = mark;
    amount_minor = amount_min (amount_minor, payment->moved_minor);
    call->holds_credit = true;
    if (pay_debt_fits (call, pay_about_load (call, &payment->about), payment, amount_minor)) {
        pay_debt_post (call, &payment->about, debt, (int64_t) amount_minor);
        restore (call, &debt.payment, amount_minor);
    } else {
        pay_move_undo_all (call, payment);
    }
    (void) payment_load (call, &debt.payment, payment);
    call->holds_credit = false;
}

void pay_use_deposit (
    struct service_call *call, const struct id *about, const struct id *provider, int64_t amount_minor)
{
    const size_t mark = call->arena->used;
    struct reservation *booked = &pay_about_load (call, about)->reservation;
    folio_use_deposit (call, booked, provider, amount_minor);
    reserve_store_update (call, booked);
    call->arena->used = mark;
}
