/* What is owed for a booking, and the steps that follow from it. */
#include "node/services/billing/billing.h"

#include "node/services/base/amount.h"
#include "node/services/base/ids.h"
#include "node/services/base/rows.h"
#include "schemas/runtime/assert.h"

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

/* A goodwill refund in one currency is no discount in another. While the bill has another currency, the amount is kept
 * under this key, and it counts again when the booking returns. */
static struct key goodwill_key (const struct bill *bill)
{
    struct key key = key_pair (TABLE_GOODWILL, &bill->about, &bill->provider);
    key_bytes (&key, bill->currency);
    return key;
}

static void save_goodwill (struct service_call *call, const struct bill *bill)
{
    struct key key = goodwill_key (bill);
    uint8_t packed[8];
    bytes_put_u64 (packed, bill->given_minor);
    if (bill->given_minor > 0)
        state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
}

/* Writes nothing. */
static void change_currency (struct service_call *call, struct bill *bill, struct bytes currency)
{
    if (bytes_equal (bill->currency, currency))
        return;
    bill->currency = currency;
    bill->given_minor = 0;
    struct key key = goodwill_key (bill);
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        return;
    if (stored.len == 8)
        bill->given_minor = bytes_get_u64 (stored.data);
    else
        service_damage (call);
}

void bill_follow (struct service_call *call, struct bill *bill, const struct bill *now)
{
    if (PLANTED (MONEY_STAYS_BEHIND) && !now->open)
        return;
    if (!bytes_equal (bill->currency, now->currency)) {
        save_goodwill (call, bill);
        change_currency (call, bill, now->currency);
    }
    bill->currency = now->currency;
    bill->price_minor = now->price_minor;
    bill->owed_minor = now->owed_minor;
    bill->open = now->open;
}

/* The payments to its provider. */
static size_t payments_to (struct service_call *call, const struct bill *bill, struct payment **payments)
{
    size_t count = payments_of (call, &bill->about, (enum bill_kind) bill->kind, payments), kept = 0;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&(*payments)[i].provider, &bill->provider))
            (*payments)[kept++] = (*payments)[i];
    return kept;
}

/* What of a payment counts for the bill: none of one in a currency that the booking has no more. */
static bool counts (const struct bill *bill, const struct payment *payment)
{
    return bytes_equal (bill->currency, payment->currency);
}

/* Captured and kept, as it will be when what is under way is done. A capture that was refused never will be. */
static int64_t kept_of (const struct payment *payment)
{
    int64_t kept = (int64_t) (payment->captured_minor - payment->refunded_minor);
    if (payment->has_step && payment->step.kind == PAY_STEP_KIND_CAPTURE && !payment_is_stuck (payment))
        kept += (int64_t) payment->step.amount_minor;
    return kept - (int64_t) payment_refunding (payment);
}

/* Nobody needs it any more, and nothing is under way but what a customer may still do, or what was refused. */
static bool is_left_over (const struct bill *bill, const struct payment *payment)
{
    bool waits = payment->state == PAY_STATE_ACTION_REQUIRED || payment_is_stuck (payment);
    return (!bill->open || !counts (bill, payment)) &&
           (payment->state == PAY_STATE_AUTHORIZED || payment->state == PAY_STATE_ACTION_REQUIRED) &&
           (!payment->has_step || (waits && payment->step.kind != PAY_STEP_KIND_VOID));
}

/* Captures what is missing, the oldest authorisation first, and lets go of those that are left over. Returns what it takes. */
static int64_t take (struct service_call *call, const struct bill *bill, struct payment *payment, int64_t missing)
{
    const struct pay_step was = payment->step;
    bool had = payment->has_step, counted = counts (bill, payment);
    if (payment->state == PAY_STATE_AUTHORIZED && !had && missing > 0 && counted) {
        uint64_t part = amount_max (amount_min ((uint64_t) missing, payment->amount_minor), payment->taken_minor);
        payment_begin (call, payment, PAY_STEP_KIND_CAPTURE, part);
        payment_store (call, payment, NULL);
        return (int64_t) part;
    }
    if ((missing <= 0 || !counted) && is_left_over (bill, payment)) {
        /* What the customer did in this very moment is voided, too. */
        if (had)
            payment_end (call, payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("nothing is owed any more"));
        payment_begin (call, payment, PAY_STEP_KIND_VOID, payment->amount_minor);
        payment_store (call, payment, had ? &was : NULL);
    }
    return 0;
}

/* Refunds as much of the excess as the payment can now, and returns that amount. */
static int64_t give_back (struct service_call *call, struct payment *payment, int64_t excess)
{
    int64_t kept = (int64_t) (payment->captured_minor - payment->refunded_minor), part = excess < kept ? excess : kept;
    if (payment->has_step || part <= 0)
        return 0;
    payment_begin (call, payment, PAY_STEP_KIND_REFUND, (uint64_t) part);
    payment_store (call, payment, NULL);
    return part;
}

uint64_t bill_return (struct service_call *call, struct payment *payment, uint64_t amount_minor)
{
    if (payment_refunding (payment) == 0)
        return (uint64_t) give_back (call, payment, (int64_t) amount_minor);
    uint64_t part = kept_of (payment) > 0 ? amount_min (amount_minor, (uint64_t) kept_of (payment)) : 0;
    if (part > 0) {
        payment->has_queued_minor = true;
        payment->queued_minor += part;
        payment_store (call, payment, &payment->step);
    }
    return part;
}

static void begin_queued (struct service_call *call, struct payment *payment)
{
    int64_t queued = (int64_t) payment->queued_minor;
    if (queued == 0 || payment->has_step)
        return;
    payment->has_queued_minor = false;
    payment->queued_minor = 0;
    if (give_back (call, payment, queued) == 0)
        payment_store (call, payment, NULL);
}

/* Reversed ones count too. */
static bool has_invoices (struct service_call *call, const struct bill *bill)
{
    struct key at = key_entity (TABLE_INVOICE_OF, &bill->about);
    return rows_next (call->state, at, &at);
}

/* A refund that the desk has not handed over yet shrinks when more is owed again. With invoices, somebody else may owe that. Returns by how much. */
static int64_t keep_back (struct service_call *call, const struct bill *bill, struct payment *payment, int64_t missing)
{
    const struct pay_step was = payment->step;
    if (missing <= 0 || bill->given_minor > 0 || payment->way != PAY_WAY_DESK || !counts (bill, payment) ||
        !payment_is_stuck (payment) || was.kind != PAY_STEP_KIND_REFUND || has_invoices (call, bill))
        return 0;
    uint64_t part = amount_min ((uint64_t) missing, was.amount_minor);
    payment_end (call, payment, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("the bill has changed"));
    if (part < was.amount_minor)
        payment_begin (call, payment, PAY_STEP_KIND_REFUND, was.amount_minor - part);
    payment_store (call, payment, &was);
    return (int64_t) part;
}

/* Whoever paid a reversed invoice is refunded first, and whoever paid an open one last. */
enum refund_rank { FOR_REVERSED_INVOICE, FOR_BOOKING, FOR_OPEN_INVOICE };

static enum refund_rank rank_of (struct service_call *call, const struct payment *payment)
{
    struct key key = key_entity (TABLE_INVOICE_CREDITED, &payment->provider);
    key_u64 (&key, payment->invoice);
    return !payment->has_invoice ? FOR_BOOKING : service_exists (call, &key) ? FOR_REVERSED_INVOICE : FOR_OPEN_INVOICE;
}

void bill_settle (struct service_call *call, const struct bill *bill, uint64_t returned_minor)
{
    size_t mark = call->arena->used;
    struct payment *payments;
    size_t count = payments_to (call, bill, &payments);
    int64_t kept = 0, owed = (int64_t) bill->owed_minor, given = (int64_t) bill->given_minor;
    for (size_t i = 0; i < count; i++)
        begin_queued (call, &payments[i]);
    for (size_t i = 0; i < count; i++)
        kept += counts (bill, &payments[i]) ? kept_of (&payments[i]) : 0;
    int64_t missing = owed - given - kept;
    int64_t excess = (missing < 0 ? -missing : 0) + (int64_t) returned_minor;
    for (size_t i = 0; i < count; i++)
        missing -= keep_back (call, bill, &payments[i], missing);
    for (size_t i = 0; i < count; i++)
        missing -= take (call, bill, &payments[i], missing);
    for (enum refund_rank rank = FOR_REVERSED_INVOICE; rank <= FOR_OPEN_INVOICE; rank++) {
        for (size_t i = count; i-- > 0;) {
            if (rank_of (call, &payments[i]) != rank)
                continue;
            bool counted = counts (bill, &payments[i]);
            int64_t part = give_back (call, &payments[i], counted ? excess : INT64_MAX);
            excess -= counted ? part : 0;
        }
    }
    call->arena->used = mark;
}

void bills_settle (struct service_call *call, struct bills *bills)
{
    bool frozen = ids_is_shared (call, &bills->bills[0].about);
    for (size_t i = 0; i < bills->bills_count && !frozen; i++)
        bill_settle (call, &bills->bills[i], 0);
    bills_store (call, bills);
}

const char *bill_left_undone (struct service_call *call, const struct bill *bill)
{
    struct payment *payments;
    size_t count = payments_to (call, bill, &payments);
    int64_t kept = 0, coming = 0, owed = (int64_t) bill->owed_minor;
    for (size_t i = 0; i < count; i++) {
        kept += counts (bill, &payments[i]) ? kept_of (&payments[i]) : 0;
        /* What the desk took is captured whole. Its excess is refunded when that capture has ended. */
        if (counts (bill, &payments[i]) && payments[i].state == PAY_STATE_AUTHORIZED && payments[i].taken_minor > 0)
            coming += kept_of (&payments[i]);
    }
    for (size_t i = 0; i < count; i++) {
        const struct payment *payment = &payments[i];
        if (payment->has_step)
            continue;
        if (payment->captured_minor > payment->refunded_minor && (kept - coming > owed || !counts (bill, payment)))
            return "more was taken than is owed, and is not given back";
        if (payment->state == PAY_STATE_AUTHORIZED && !bill->open)
            return "a booking is over, and its payment is still authorised";
        if (payment->state == PAY_STATE_AUTHORIZED && owed - (int64_t) bill->given_minor > kept)
            return "what is owed is authorised, and not captured";
    }
    return NULL;
}

void bill_count (struct service_call *call, struct bill *bill)
{
    struct payment *payments;
    bill->payments = payments_to (call, bill, &payments);
    bill->paid_minor = bill->authorized_minor = 0;
    for (size_t i = 0; i < bill->payments; i++) {
        const struct payment *payment = &payments[i];
        /* An authorisation that ends is worth nothing any more. */
        bool ended = payment->has_ends_ms && payment->ends_ms <= call->time_ms + AUTHORISATION_ENDS_MS;
        if (!counts (bill, payment))
            continue;
        bill->paid_minor += payment->captured_minor - payment->refunded_minor;
        if (payment->state == PAY_STATE_AUTHORIZED && !payment->has_step && !ended)
            bill->authorized_minor += payment->amount_minor;
        else if (payment->state == PAY_STATE_AUTHORIZED && payment->step.kind == PAY_STEP_KIND_CAPTURE &&
                 !payment_is_stuck (payment))
            bill->authorized_minor += payment->step.amount_minor;
    }
}

uint64_t bill_missing (const struct bill *bill, uint64_t price_minor)
{
    uint64_t ready = bill->paid_minor + bill->authorized_minor + bill->given_minor;
    return price_minor > ready ? price_minor - ready : 0;
}

/* Refunds that have begun and are not reported yet: that money is still counted as paid, but it is leaving. */
static uint64_t being_refunded (struct service_call *call, const struct bill *bill)
{
    struct payment *payments;
    size_t count = payments_to (call, bill, &payments);
    uint64_t sum = 0;
    for (size_t i = 0; i < count; i++)
        sum += counts (bill, &payments[i]) ? payment_refunding (&payments[i]) : 0;
    return sum;
}

uint64_t bill_unpaid (struct service_call *call, const struct bill *bill)
{
    return bill_missing (bill, bill->price_minor + being_refunded (call, bill));
}

uint64_t bill_due (struct service_call *call, const struct id *about, const struct id *provider, uint64_t price_minor,
    struct bytes currency)
{
    if (ids_is_shared (call, about))
        return price_minor;
    size_t mark = call->arena->used;
    struct bills bills;
    struct bill *bill = bills_load (call, about, &bills) ? bill_of (&bills, provider) : NULL;
    if (bill != NULL)
        change_currency (call, bill, currency);
    if (bill != NULL) {
        bill->price_minor = price_minor;
        bill_count (call, bill);
    }
    uint64_t due = bill != NULL ? bill_unpaid (call, bill) : price_minor;
    call->arena->used = mark;
    return due;
}

uint64_t bill_refunding (struct service_call *call, const struct bill *bill)
{
    if (!bills_exist (call, &bill->about) || ids_is_shared (call, &bill->about))
        return 0;
    size_t mark = call->arena->used;
    struct bills bills;
    struct bill *stored = bills_load (call, &bill->about, &bills) ? bill_of (&bills, &bill->provider) : NULL;
    uint64_t sum = 0;
    if (stored != NULL && bytes_equal (stored->currency, bill->currency)) {
        bill_count (call, stored);
        uint64_t kept = stored->owed_minor > stored->given_minor ? stored->owed_minor - stored->given_minor : 0;
        sum = being_refunded (call, stored);
        sum = sum > 0 && stored->paid_minor > kept + sum ? stored->paid_minor - kept : sum;
        sum = sum < stored->paid_minor ? sum : stored->paid_minor;
    }
    call->arena->used = mark;
    return sum < MINOR_UNITS_MAX ? sum : MINOR_UNITS_MAX;
}

uint64_t bill_left_to_pay (struct service_call *call, const struct bill *bill)
{
    if (!bills_exist (call, &bill->about))
        return bill_missing (bill, bill->price_minor);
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
