/* Writes what a book has moved as a receipt or a refund receipt. */
#include "node/services/billing/receipt/receipt.h"

#include "node/services/base/wide.h"
#include "node/services/billing/numbering.h"
#include "node/services/inventory/stock/price.h"

static uint64_t distance (uint64_t a, uint64_t b)
{
    return a > b ? a - b : b - a;
}

/* How many of `quantity` units cost exactly that amount; 0 if no whole number does. */
static uint64_t units_for (uint64_t amount_minor, uint64_t quantity, uint64_t price_minor)
{
    wide product = (wide) amount_minor * quantity;
    return amount_minor <= price_minor && product % price_minor == 0 ? (uint64_t) (product / price_minor) : 0;
}

/* The quantity is the one that was added or removed, or else the one that the amount pays for in full. */
static struct receipt_line describe (const struct receipt_book_line *line, uint64_t amount_minor)
{
    const struct receipt_balance_line *was = &line->stored;
    uint64_t price_minor = (uint64_t) line->price_minor, quantity = 0;
    bool grown = line->moved_minor > 0, earlier = price_minor == 0 || (!grown && was->paid_minor > line->price_minor);
    if (distance (price_minor, was->price_minor) == amount_minor && (price_minor > was->price_minor) == grown &&
        (line->quantity > was->quantity) == grown)
        quantity = distance (line->quantity, was->quantity);
    uint64_t all = earlier ? was->quantity : line->quantity;
    /* A part payment is for a share of every unit, even if it happens to be the price of some. */
    if (quantity == 0 && (!grown || earlier || amount_minor == price_minor))
        quantity = units_for (amount_minor, all, earlier ? was->price_minor : price_minor);
    if (quantity == 0 && amount_minor == line->whole_minor)
        quantity = line->whole_quantity;
    bool partial = quantity == 0 && all > 0;
    return (struct receipt_line){.name = was->name,
        .quantity = partial        ? all
                    : quantity > 0 ? quantity
                                   : 1,
        .amount_minor = amount_minor,
        .tax_rate = was->tax_rate,
        .has_period = line->period != 0 && all > 0,
        .period = line->period,
        .has_slot_minutes = line->slot_minutes != 0 && all > 0,
        .slot_minutes = line->slot_minutes,
        .has_partial = partial,
        .partial = partial};
}

/* Lists as much of the line as the document has room for. False if it has none. */
static bool add_line (struct receipt *receipt, struct receipt_book_line *line)
{
    uint64_t wanted = (uint64_t) (receipt->refund ? -line->moved_minor : line->moved_minor);
    uint64_t room = MINOR_UNITS_MAX - receipt->amount_minor, amount_minor = wanted < room ? wanted : room;
    size_t at = 0;
    while (at < receipt->taxes_count && receipt->taxes[at].tax_rate != line->stored.tax_rate)
        at++;
    if (room == 0 || at == RECEIPT_TAXES_COUNT_MAX || receipt->lines_count == RECEIPT_LINES_COUNT_MAX)
        return false;
    if (at == receipt->taxes_count)
        receipt->taxes[receipt->taxes_count++] = (struct receipt_tax){.tax_rate = line->stored.tax_rate};
    receipt->lines[receipt->lines_count++] = describe (line, amount_minor);
    receipt->taxes[at].amount_minor += amount_minor;
    receipt->amount_minor += amount_minor;
    int64_t change = receipt->refund ? -(int64_t) amount_minor : (int64_t) amount_minor;
    line->stored.paid_minor += change;
    line->moved_minor -= change;
    if (line->price_minor > 0 && line->stored.paid_minor <= line->price_minor) {
        line->stored.quantity = line->quantity;
        line->stored.price_minor = (uint64_t) line->price_minor;
    }
    return true;
}

/* The VAT is the change in the VAT of everything that is paid at this rate, so that rounding never adds up. */
static void set_tax (struct receipt_book *book, bool refund, struct receipt_tax *subtotal)
{
    struct receipt_balance_line *last = NULL;
    int64_t sign = refund ? -1 : 1, amount = (int64_t) subtotal->amount_minor, paid = 0, excess = 0;
    for (size_t i = 0; i < book->count; i++) {
        if (book->lines[i].stored.tax_rate != subtotal->tax_rate)
            continue;
        last = &book->lines[i].stored;
        paid += last->paid_minor;
        excess += last->rounding_minor;
        last->rounding_minor = 0;
    }
    int64_t wanted = sign * (price_tax_signed (paid, subtotal->tax_rate) -
                                price_tax_signed (paid - sign * amount, subtotal->tax_rate) - excess);
    int64_t tax = wanted < 0 ? 0 : wanted < amount ? wanted : amount;
    subtotal->tax_minor = (uint64_t) tax;
    if (last != NULL)
        last->rounding_minor = sign * (tax - wanted);
}

static void put (struct service_call *call, const struct receipt *receipt)
{
    struct key key = receipt_key (&receipt->provider, receipt->number), rows[2];
    service_store (call, &key, &receipt_type, receipt);
    for (size_t i = receipt_index_keys (receipt, rows); i-- > 0;)
        service_mark (call, &rows[i]);
}

static void store (struct receipt_book *book, struct receipt *receipt)
{
    for (size_t i = 0; i < receipt->taxes_count; i++)
        set_tax (book, receipt->refund, &receipt->taxes[i]);
    put (book->call, receipt);
    receipt->number++;
    receipt->lines_count = receipt->taxes_count = 0;
    receipt->amount_minor = 0;
}

uint64_t receipt_issue (struct receipt_book *book, bool refund, struct receipt_movement *movement)
{
    const bool correction = movement == NULL, is_mistake = !correction && movement->payment->has_reversed_ms;
    struct service_call *call = book->call;
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_PROVIDER, &book->bill.provider);
    struct provider provider;
    if (call->damaged || !service_load (call, &key, &provider_type, &provider)) {
        service_damage (call); /* providers are never deleted */
        return 0;
    }
    const uint64_t first = numbering_next_number (call, receipt_last_number (call, &book->bill.provider));
    struct receipt receipt = {.provider = book->bill.provider,
        .number = first,
        .at_ms = call->time_ms,
        .payment = book->balance.payment,
        .about = book->bill.about,
        .kind = book->bill.kind,
        .way = book->balance.way,
        .has_tender = book->balance.has_tender,
        .tender = book->balance.tender,
        .refund = refund,
        .currency = book->bill.currency,
        .name = provider.name,
        .has_address = provider.has_address,
        .address = provider.address,
        .has_tax_number = provider.has_tax_number,
        .tax_number = provider.tax_number,
        .lines = service_alloc (call, RECEIPT_LINES_COUNT_MAX * sizeof *receipt.lines),
        .taxes = service_alloc (call, RECEIPT_TAXES_COUNT_MAX * sizeof *receipt.taxes),
        .has_correction = correction,
        .correction = correction,
        .has_mistake = is_mistake,
        .mistake = is_mistake,
        .has_invoices = !correction && movement->labels_count > 0,
        .invoices = correction ? NULL : movement->labels,
        .invoices_count = correction ? 0 : movement->labels_count,
        .has_reference = true,
        .reference = reserve_reference (call, &book->bill.about),
        .has_departure = book->balance.has_departure,
        .departure = book->balance.departure,
        .has_first_day = book->balance.has_first_day,
        .first_day = book->balance.first_day,
        .has_last_day = book->balance.has_last_day,
        .last_day = book->balance.last_day};
    receipt.has_debt = receipt.debt = book->is_debt;
    if (!correction &&
        payment_only_moves (movement->payment, movement->step)) { /* both sides cancel out in one method */
        receipt.has_moved = receipt.moved = true;
        receipt.way = PAY_WAY_DESK;
        receipt.has_tender = false;
    }
    for (size_t i = 0; i < book->count; i++)
        while (book->lines[i].moved_minor != 0)
            if (!add_line (&receipt, &book->lines[i]))
                store (book, &receipt);
    store (book, &receipt);
    call->arena->used = mark;
    return first;
}

void receipt_for_debt (
    struct service_call *call, const struct bill *bill, const struct booking_debt *debt, int64_t amount_minor)
{
    struct receipt_book_line line = {.stored.name = folio_debt_name (call, debt), .moved_minor = -amount_minor};
    struct receipt_book book = {.call = call,
        .bill = *bill,
        .lines = &line,
        .count = 1,
        .is_debt = true,
        .balance = {
            .payment = debt->payment, .way = PAY_WAY_DESK, .has_tender = debt->has_tender, .tender = debt->tender}};
    (void) receipt_issue (&book, amount_minor > 0,
        &(struct receipt_movement){.payment = &(struct payment){.has_reversed_ms = debt->has_tender},
            .step = &(struct pay_step){.has_moved_to = !debt->has_tender}});
}

/* A capture's receipt may continue under further numbers. */
static uint64_t copy_capture (
    struct service_call *call, const struct payment *payment, const struct pay_step *capture, bool is_mistake)
{
    const uint64_t first = numbering_next_number (call, receipt_last_number (call, &payment->provider));
    for (uint64_t i = 0, sum = 0, mark = call->arena->used; sum < capture->amount_minor;
         i++, call->arena->used = mark) {
        const struct key key = receipt_key (&payment->provider, capture->receipt + i);
        struct receipt receipt;
        if (!service_load (call, &key, &receipt_type, &receipt)) {
            service_damage (call);
            break;
        }
        sum += receipt.amount_minor;
        receipt.number = first + i;
        receipt.at_ms = call->time_ms;
        receipt.refund = receipt.has_mistake = receipt.mistake = is_mistake;
        receipt.has_tender = payment->has_tender;
        receipt.tender = payment->tender;
        put (call, &receipt);
    }
    return first;
}

uint64_t receipt_correct_tender (
    struct service_call *call, const struct payment *payment, const struct pay_step *capture, uint64_t tender)
{
    (void) copy_capture (call, payment, capture, true);
    return copy_capture (
        call, &(struct payment){.provider = payment->provider, .has_tender = true, .tender = tender}, capture, false);
}
