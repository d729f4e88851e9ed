/* Credit that can move to another booking. */
#include "node/services/billing/settlement/settlement.h"

bool settlement_is_movable (const struct settlement *settlement, size_t fund)
{
    const struct payment *payment = &settlement->payments[fund - 1];
    return payment->state == PAY_STATE_CAPTURED && !settlement->account.funds[fund].is_foreign && !payment->on_bill &&
           (payment->has_step ? payment_credit (payment) > 0
                              : payment->steps[payment->steps_count - 1].number < UINT16_MAX / 2);
}

uint64_t settlement_credit_of (const struct settlement *settlement, uint64_t payer)
{
    uint64_t sum = 0;
    for (size_t f = 1; f < settlement->account.funds_count; f++)
        sum += settlement_is_movable (settlement, f)
                   ? account_paid_by (&settlement->account, ACCOUNT_CREDIT_OF (payer), f)
                   : 0;
    return amount_min (sum, MINOR_UNITS_MAX);
}

size_t settlement_payments_left (struct service_call *call, const struct bill *bill)
{
    const size_t mark = call->arena->used;
    struct payment *payments;
    struct bills bills;
    (void) bills_load (call, &bill->about, &bills);
    const size_t left = bills.bills_count == BILLS_BILLS_COUNT_MAX && bill_of (&bills, &bill->provider) == NULL
                            ? 0
                            : PAYMENTS_MAX - payments_of (call, &bill->about, (enum bill_kind) bill->kind, &payments);
    call->arena->used = mark;
    return left;
}

/* A desk payment that has just been entered comes first. */
static bool takes_money (const struct settlement *settlement)
{
    for (size_t i = 0; i + 1 < settlement->account.funds_count; i++)
        if (settlement->payments[i].way == PAY_WAY_DESK && settlement->payments[i].state == PAY_STATE_CREATED)
            return false;
    return settlement_payments_left (settlement->call, &settlement->account.bill) > 0;
}

bool settlement_pool_open (struct service_call *call, const struct invoice_ref *ref, struct settlement_pool *pool)
{
    const size_t start = call->arena->used;
    uint64_t credit = 0, due = 0;
    struct invoice invoice;
    pool->count =
        invoice_load (call, ref, &invoice) && (!invoice.has_credited_by || invoice.separate) && invoice.has_payer_id
            ? invoice.bookings_count
            : 0;
    for (size_t i = 0, mark = call->arena->used; i < pool->count; i++, call->arena->used = mark) {
        struct pool_booking *booking = &pool->bookings[i];
        *booking = (struct pool_booking){.about = invoice.bookings[i].about, .payer = invoice.bookings[i].payer_id};
        const struct settlement *settlement = settlement_load (call, &booking->about, 0, &ref->provider);
        if (settlement == NULL)
            return false;
        const uint64_t unpaid = account_sum (&settlement->account,
            invoice.has_credited_by ? ACCOUNT_OF_PAYER (booking->payer) : ACCOUNT_ON_INVOICE (ref->number),
            account_claim);
        credit += booking->credit_minor = unpaid == 0 ? settlement_credit_of (settlement, booking->payer) : 0;
        due += booking->due_minor = unpaid > 0 && takes_money (settlement) ? unpaid : 0;
    }
    call->arena->used = start;
    return credit > 0 && due > 0 && !PLANTED (LAW_22_CREDIT_STAYS_BEHIND);
}
