/* The sums of what a booking owes and has paid, which are quicker to read than its account. */
#include "node/services/billing/billing.h"

#include "node/services/base/amount.h"
#include "node/services/base/ids.h"

#define AUTHORISATION_ENDS_MS                                                                                          \
    600000 /* so long before its end nobody relies on an authorisation: capturing it takes time */

bool bills_exist (struct service_call *call, const struct id *about)
{
    struct key key = key_entity (TABLE_BILL, about);
    return service_exists (call, &key);
}

bool bills_load (struct service_call *call, const struct id *about, struct bills *bills)
{
    struct key key = key_entity (TABLE_BILL, about);
    struct bill *room = service_zero (call, (BILLS_BILLS_COUNT_MAX + 1) * sizeof *room);
    *bills = (struct bills){0};
    bool there = service_load (call, &key, &bills_type, bills);
    if (there)
        memcpy (room, bills->bills, bills->bills_count * sizeof *room);
    bills->bills = room;
    return there;
}

void bills_store (struct service_call *call, struct bills *bills)
{
    struct key key = key_entity (TABLE_BILL, &bills->bills[0].about);
    for (size_t i = 0; i < bills->bills_count; i++)
        bills->bills[i].paid_minor = bills->bills[i].authorized_minor = bills->bills[i].payments = 0;
    if (!call->damaged)
        service_store (call, &key, &bills_type, bills);
}

struct bill *bill_of (const struct bills *bills, const struct id *provider)
{
    for (size_t i = 0; i < bills->bills_count; i++)
        if (id_equal (&bills->bills[i].provider, provider))
            return &bills->bills[i];
    return NULL;
}

void bill_count (struct service_call *call, struct bill *bill)
{
    size_t mark = call->arena->used;
    uint64_t settled = bill->given_minor + bill->written_off_minor,
             ready = 0; /* ready: what would pay if more were owed */
    struct payment *payments;
    bill->payments = payments_to (call, bill, &payments);
    bill->paid_minor = bill->authorized_minor = bill->refunding_minor = bill->credit_minor = 0;
    for (const struct payment *payment = payments; payment < payments + bill->payments; payment++) {
        bool ended = payment->has_ends_ms && payment->ends_ms <= call->time_ms + AUTHORISATION_ENDS_MS;
        uint64_t unused =
            payment->state == PAY_STATE_AUTHORIZED && !payment->has_step && !ended ? payment->amount_minor : 0;
        if (!bytes_equal (bill->currency, payment->currency))
            continue;
        *(payment->state == PAY_STATE_CAPTURED ? &bill->paid_minor : &bill->authorized_minor) +=
            payment_held (payment) + unused;
        bill->refunding_minor += payment_refunding (payment);
        bill->credit_minor += payment_credit (payment);
        settled += payment_kept (payment);
        ready += payment->has_invoice ? 0 : unused + payment_credit (payment) + payment->queued_minor;
    }
    if (bill->refunding_minor > 0) /* an earlier release has not queued what waits for this refund */
        bill->refunding_minor = amount_max (
            bill->refunding_minor, amount_less (bill->paid_minor, amount_less (bill->owed_minor, bill->given_minor)));
    bill->refunding_minor = amount_min (bill->refunding_minor, MINOR_UNITS_MAX);
    bill->credit_minor = amount_min (bill->credit_minor, MINOR_UNITS_MAX);
    bill->due_minor = amount_less (
        bill->price_minor, settled + amount_min (ready, amount_less (bill->price_minor, bill->owed_minor)));
    call->arena->used = mark;
}

uint64_t bill_due (struct service_call *call, const struct id *about, const struct id *provider, uint64_t price_minor,
    struct bytes currency)
{
    if (ids_is_shared (call, about))
        return price_minor;
    size_t mark = call->arena->used;
    struct bills bills;
    struct bill *bill = bills_load (call, about, &bills) ? bill_of (&bills, provider) : NULL;
    if (bill != NULL && !bytes_equal (bill->currency, currency))
        bill->given_minor = bill->written_off_minor = bill->owed_minor = 0;
    if (bill != NULL) {
        bill->currency = currency;
        bill->price_minor = price_minor;
        bill_count (call, bill);
    }
    uint64_t due = bill != NULL ? bill->due_minor : price_minor;
    call->arena->used = mark;
    return due;
}

uint64_t bill_left_to_pay (struct service_call *call, const struct bill *bill)
{
    if (!bills_exist (call, &bill->about))
        return amount_less (bill->price_minor, bill->given_minor);
    return bill_due (call, &bill->about, &bill->provider, bill->price_minor, bill->currency);
}

bool bill_check_total (struct service_call *call, uint64_t total_minor, const char *field)
{
    if (total_minor <= MINOR_UNITS_MAX)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE",
        "the total is larger than can be charged; make several smaller bookings", field);
    return false;
}

bool bill_check_id (struct service_call *call, const struct id *id, const char *field)
{
    if (!ids_is_shared (call, id))
        return true;
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ID_SHARED",
        "this id names several things, so no money is moved for it; ask an operator", field);
    return false;
}
