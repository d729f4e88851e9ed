/* A booking's receipts less its credit notes have the amounts and the VAT of what is sold, for each rate. */
#include "node/services/base/ids.h"
#include "node/services/billing/invoice/invoice.h"
#include "node/services/billing/receipt/receipt.h"
#include "test/calls/calls.h"

#define SUMS_MAX 1024

/* Of a rate, or with a name, of a line. */
struct sum {
    struct bytes name;
    uint64_t tax_rate;
    int64_t paid, tax, sold;
};

struct sums {
    struct sum rows[SUMS_MAX];
    size_t count;
    int64_t old_receipts; /* from before cluster version 3; each may be a minor unit off in its rounding */
    int64_t debts;        /* paid out, less those in the folio */
    bool has_new_receipt;
};

static struct sum *sum_of (struct sums *sums, struct bytes name, uint64_t tax_rate)
{
    for (size_t i = 0; i < sums->count; i++)
        if (sums->rows[i].tax_rate == tax_rate && bytes_equal (sums->rows[i].name, name))
            return &sums->rows[i];
    maitre_assert (sums->count < SUMS_MAX);
    sums->rows[sums->count] = (struct sum){.name = name, .tax_rate = tax_rate};
    return &sums->rows[sums->count++];
}

static struct sum *rate_of (struct sums *sums, uint64_t tax_rate)
{
    return sum_of (sums, BYTES_LITERAL (""), tax_rate);
}

static void add_receipt (struct sums *sums, const struct receipt *receipt, bool is_copied)
{
    int64_t sign = receipt->refund ? -1 : 1;
    if (receipt->debt) {
        sums->debts -= sign * (int64_t) receipt->amount_minor;
        return;
    }
    sums->old_receipts += !receipt->has_reference;
    sums->has_new_receipt = sums->has_new_receipt || receipt->has_reference;
    for (size_t i = 0; i < receipt->taxes_count; i++) {
        struct sum *rate = rate_of (sums, receipt->taxes[i].tax_rate);
        rate->paid += sign * (int64_t) receipt->taxes[i].amount_minor;
        rate->tax += sign * (int64_t) receipt->taxes[i].tax_minor;
    }
    if (receipt->taxes_count == 0)
        rate_of (sums, 0)->paid += sign * (int64_t) receipt->amount_minor;
    for (size_t i = 0; i < receipt->lines_count && sums->old_receipts == 0; i++) {
        struct sum *line = sum_of (sums, receipt->lines[i].name, receipt->lines[i].tax_rate);
        line->paid += sign * (int64_t) receipt->lines[i].amount_minor;
        if (line->paid < 0 && receipt->refund && !is_copied)
            calls_fail ("a credit note lists something that was on no receipt", &receipt->about);
    }
}

/* With another method. Its lines may have been refunded in between. */
static bool is_issued_again (struct calls_shard *shard, const struct receipt *mistake)
{
    const struct receipt *next = calls_decode (
        shard->world, &receipt_type, calls_row (shard, receipt_key (&mistake->provider, mistake->number + 1)));
    return next != NULL && !next->refund && id_equal (&next->payment, &mistake->payment) &&
           next->amount_minor == mistake->amount_minor;
}

/* Reads all of the provider's receipts, so that it relies on no index. */
static void add_receipts (struct calls_shard *shard, const struct bill *bill, struct sums *sums)
{
    for (uint64_t number = 1;; number++) {
        const struct receipt *receipt =
            calls_decode (shard->world, &receipt_type, calls_row (shard, receipt_key (&bill->provider, number)));
        if (receipt == NULL)
            return;
        if (id_equal (&receipt->about, &bill->about) && bytes_equal (receipt->currency, bill->currency))
            add_receipt (sums, receipt, receipt->mistake && is_issued_again (shard, receipt));
    }
}

/* The lines of an invoice for everything, with its discounts as lines of their own. */
static void add_sale (struct service_call *call, const struct bill *bill, struct sums *sums)
{
    struct folio_booking booking;
    struct folio folio;
    if (!folio_load (call, &bill->about, bill->kind, &booking))
        calls_fail ("a bill has no booking", &bill->about);
    folio_open (call, booking, &bill->provider, &folio);
    for (size_t i = 0; i < folio.count; i++)
        rate_of (sums, folio.postings[i].line.tax_rate)->sold += folio.postings[i].line.amount_minor;
    for (size_t i = 0; i < folio.count; i++)
        sums->debts -= folio.postings[i].debt != NULL ? folio.postings[i].line.amount_minor : 0;
    const struct reservation *held = booking.order == NULL ? booking.reservation : NULL;
    if (held != NULL && held->state == RESERVE_STATE_HELD) /* its folio is empty until it is confirmed or ends */
        for (size_t i = 0; i < held->debts_count; i++)
            if (id_equal (&held->debts[i].provider, &bill->provider))
                sums->debts -= (int64_t) held->debts[i].amount_minor;
    if (sums->debts != 0)
        calls_fail ("a booking's debts differ from what was paid out for it", &bill->about);
}

static bool is_refunding (struct service_call *call, const struct bill *bill)
{
    struct payment *payments;
    size_t count = payments_of (call, &bill->about, (enum bill_kind) bill->kind, &payments);
    for (size_t i = 0; i < count; i++)
        if (payments[i].has_step && payments[i].step.kind == PAY_STEP_KIND_REFUND &&
            id_equal (&payments[i].provider, &bill->provider))
            return true;
    return false;
}

/* If no rate has more than was sold at it, then a booking that is paid in full has exactly that at each rate. */
static void check_bill (struct calls_shard *shard, struct service_call *call, struct bill *bill, bool sale_changed)
{
    static struct sums sums;
    int64_t paid = 0;
    sums.count = 0;
    sums.old_receipts = sums.debts = 0;
    sums.has_new_receipt = false;
    add_receipts (shard, bill, &sums);
    if (!sums.has_new_receipt && !sale_changed)
        return; /* older receipts are not corrected until something happens */
    add_sale (call, bill, &sums);
    bill_count (call, bill);
    bool nothing_to_refund = !is_refunding (call, bill) && bill->paid_minor <= bill->owed_minor;
    for (size_t i = 0; i < sums.count; i++) {
        const struct sum *rate = &sums.rows[i];
        if (rate->name.len > 0)
            continue;
        int64_t whole = 10000 + (int64_t) rate->tax_rate;
        int64_t error = rate->tax - (rate->paid * (int64_t) rate->tax_rate + whole / 2) / whole;
        paid += rate->paid;
        if (rate->paid < 0 || (nothing_to_refund && rate->paid > rate->sold))
            calls_fail ("receipts less credit notes have an amount at a rate at which it was not sold", &bill->about);
        if (error > sums.old_receipts || error < -sums.old_receipts)
            calls_fail ("receipts less credit notes do not have the VAT of their amounts", &bill->about);
    }
    if (paid != (int64_t) bill->paid_minor)
        calls_fail ("receipts less credit notes differ from what was paid", &bill->about);
}

static bool find_booking (struct calls_shard *shard, const struct calls_change *change, struct id *about)
{
    switch (change->key.data[0]) {
    case TABLE_RESERVATION:
    case TABLE_ORDER:
    case TABLE_BILL:
    case TABLE_INVOICE_COVERAGE:
    case TABLE_FOLIO_ACCOUNT:
        return key_read_id (change->key, 1, about);
    case TABLE_RECEIPT:
        *about = ((struct receipt *) calls_decode (shard->world, &receipt_type, change->after))->about;
        return true;
    default:
        return false;
    }
}

void calls_check_receipts (struct calls_shard *shard, const struct calls_change *change)
{
    static alignas (max_align_t) uint8_t memory[SERVICES_ARENA_BYTES_MIN];
    struct arena arena;
    struct bills bills;
    struct id about;
    if (!find_booking (shard, change, &about))
        return;
    arena_init (&arena, memory, sizeof memory);
    struct service_call call = {.config = &shard->config,
        .state = &shard->rows,
        .arena = &arena,
        .time_ms = shard->world->now_ms,
        .rules = services_rules (&shard->rows)};
    if (call.rules < RULES_3 || !bills_load (&call, &about, &bills) || ids_is_shared (&call, &about))
        return;
    for (size_t i = 0, mark = arena.used; i < bills.bills_count; i++, arena.used = mark) {
        const struct bill *bill = &bills.bills[i];
        size_t entry_mark = shard->world->entry_arena.used;
        struct bytes before = calls_row_before (shard, key_entity (TABLE_BILL, &about));
        const struct bills *was = calls_decode (shard->world, &bills_type, before);
        bool repriced = was != NULL && i < was->bills_count && was->bills[i].owed_minor != bill->owed_minor;
        check_bill (shard, &call, &bills.bills[i], repriced);
        shard->world->entry_arena.used = entry_mark;
    }
}
