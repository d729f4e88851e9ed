/* Loads a booking's balance beside what is sold now. The first time, the balance is made from its older receipts. */
#include "node/services/billing/receipt/receipt.h"

#include "node/services/inventory/stock/offer.h"
#include "node/services/inventory/stock/price.h"
#include "schemas/runtime/assert.h"
#include "schemas/generated/invoice.h"

#define ELLIPSIS "..."
#define EARLIER_PAYMENT BYTES_LITERAL ("Earlier payment")
#define IMPORTED_NAMES_MAX 300 /* lines in the book; beyond them, older receipts are kept by rate alone */

_Static_assert(RECEIPT_BALANCE_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a balance is a value of the state");
_Static_assert(INVOICE_LINES_COUNT_MAX + RECEIPT_LINES_COUNT_MAX <= RECEIPT_BALANCE_LINES_COUNT_MAX,
    "a book holds what is sold and a refund receipt beside its balance");

struct receipt_book_line *receipt_book_find (const struct receipt_book *book, struct bytes name, uint64_t tax_rate)
{
    for (size_t i = 0; i < book->count; i++)
        if (book->lines[i].stored.tax_rate == tax_rate && bytes_equal (book->lines[i].stored.name, name))
            return &book->lines[i];
    return NULL;
}

struct receipt_book_line *receipt_book_line (struct receipt_book *book, struct bytes name, uint64_t tax_rate)
{
    struct receipt_book_line *line = receipt_book_find (book, name, tax_rate);
    if (line != NULL)
        return line;
    maitre_assert (book->count < RECEIPT_BOOK_LINES_MAX);
    line = &book->lines[book->count++];
    *line = (struct receipt_book_line){.stored = {.name = service_copy (book->call, name), .tax_rate = tax_rate}};
    return line;
}

/* ---- what is sold */

/* A dish with its options can be longer than a name. It is cut between two characters. */
static struct bytes shortened (struct bytes name, uint8_t text[NAME_TEXT_LEN_MAX])
{
    size_t len = NAME_TEXT_LEN_MAX - (sizeof ELLIPSIS - 1);
    if (name.len <= NAME_TEXT_LEN_MAX)
        return name;
    while (len > 0 && (name.data[len] & 0xc0) == 0x80)
        len--;
    memcpy (text, name.data, len);
    memcpy (text + len, ELLIPSIS, sizeof ELLIPSIS - 1);
    return bytes_of (text, len + sizeof ELLIPSIS - 1);
}

static void add_sold (struct receipt_book *book, const struct folio_posting *posting)
{
    const struct invoice_line *sold = &posting->line;
    const int64_t price_minor = sold->amount_minor - (int64_t) posting->discount_minor;
    uint8_t text[NAME_TEXT_LEN_MAX];
    if (price_minor <= 0)
        return;
    struct receipt_book_line *line = receipt_book_line (book, shortened (sold->name, text), sold->tax_rate);
    int64_t room = (int64_t) MINOR_UNITS_MAX - line->price_minor; /* older orders can cost more than is charged */
    line->quantity += sold->quantity;
    line->is_city_tax = posting->sold != NULL && posting->sold->city_tax;
    line->price_minor += price_minor < room ? price_minor : room;
}

static void add_days (struct receipt_balance *balance, const struct invoice_line *sold, bool first)
{
    balance->first_day = first || sold->first_day < balance->first_day ? sold->first_day : balance->first_day;
    balance->last_day = first || sold->last_day > balance->last_day ? sold->last_day : balance->last_day;
    balance->has_first_day = balance->has_last_day = true;
}

/* Only if the provider's last day is a night. */
static void add_departure (struct receipt_book *book, const struct reservation *reservation)
{
    struct receipt_balance *balance = &book->balance;
    balance->has_departure = false;
    balance->departure = balance->last_day + 1;
    for (size_t i = 0; i < reservation->items_count && balance->last_day < DAY_NUMBER_MAX; i++) {
        const struct reserve_item *item = &reservation->items[i];
        struct offer_head head;
        if (item->first + reserve_item_count (item) == balance->departure &&
            offer_head_load (book->call, &item->offer, &head) && head.bucket_kind == BUCKET_KIND_NIGHT &&
            !offer_is_by_day (&head) && id_equal (&head.provider, &book->bill.provider))
            balance->has_departure = true;
    }
}

static void add_sale (struct receipt_book *book)
{
    struct folio_booking booking;
    struct folio folio;
    bool dated = false;
    if (!folio_load (book->call, &book->bill.about, book->bill.kind, &booking))
        return;
    folio_open (book->call, booking, &book->bill.provider, &folio);
    if (book->call->damaged || !bytes_equal (folio.bill.currency, book->bill.currency))
        return;
    for (const struct folio_posting *sold = folio.postings; sold < folio.postings + folio.count; sold++) {
        add_sold (book, sold);
        if (sold->line.kind == INVOICE_LINE_KIND_ITEM) {
            add_days (&book->balance, &sold->line, !dated);
            dated = true;
        }
    }
    if (dated && booking.reservation != NULL)
        add_departure (book, booking.reservation);
}

/* ---- stored documents */

/* Keeps the lines that were added since `count`, and frees everything else from `mark` on. */
static void release (struct receipt_book *book, size_t count, size_t mark)
{
    struct arena *arena = book->call->arena;
    arena->used = mark;
    for (size_t i = count; i < book->count; i++) { /* in the order of their addresses, so none is overwritten */
        struct bytes *name = &book->lines[i].stored.name;
        uint8_t text[NAME_TEXT_LEN_MAX];
        memcpy (text, name->data, name->len);
        *name = service_copy (book->call, bytes_of (text, name->len));
    }
}

static struct receipt_book_line *line_within_limits (struct receipt_book *book, struct bytes name, uint64_t tax_rate)
{
    if (book->count < IMPORTED_NAMES_MAX || receipt_book_find (book, name, tax_rate) != NULL)
        return receipt_book_line (book, name, tax_rate);
    bool fits =
        book->count < RECEIPT_BALANCE_LINES_COUNT_MAX || receipt_book_find (book, EARLIER_PAYMENT, tax_rate) != NULL;
    return receipt_book_line (book, EARLIER_PAYMENT, fits ? tax_rate : 0);
}

/* Before cluster version 3 a document listed whole prices, so its subtotal is divided among them. Returns one of its lines. */
static struct receipt_book_line *replay_rate (
    struct receipt_book *book, const struct receipt *receipt, const struct receipt_tax *subtotal, int sign)
{
    struct receipt_split split = {.amount = (int64_t) subtotal->amount_minor};
    struct receipt_book_line *line = NULL;
    for (size_t i = 0; i < receipt->lines_count; i++)
        split.total += receipt->lines[i].tax_rate == subtotal->tax_rate ? (int64_t) receipt->lines[i].amount_minor : 0;
    for (size_t i = 0; i < receipt->lines_count && split.total > 0; i++) {
        const struct receipt_line *listed = &receipt->lines[i];
        if (listed->tax_rate != subtotal->tax_rate)
            continue;
        line = receipt->has_reference ? receipt_book_line (book, listed->name, listed->tax_rate)
                                      : line_within_limits (book, listed->name, listed->tax_rate);
        line->moved_minor += sign * receipt_split_next (&split, (int64_t) listed->amount_minor);
        if (line->stored.quantity == 0) {
            line->stored.quantity = listed->quantity;
            line->stored.price_minor = listed->partial ? 0 : listed->amount_minor;
        }
    }
    if (line == NULL) {
        line = line_within_limits (book, EARLIER_PAYMENT, subtotal->tax_rate);
        line->moved_minor += sign * split.amount;
    }
    return line;
}

static int64_t replay (struct receipt_book *book, uint64_t number, int sign, bool with_tax)
{
    size_t mark = book->call->arena->used, count = book->count;
    struct key key = receipt_key (&book->bill.provider, number);
    struct receipt receipt;
    int64_t sum = 0;
    if (!service_load (book->call, &key, &receipt_type, &receipt)) {
        service_damage (book->call);
        return 0;
    }
    for (size_t i = 0; i < receipt.taxes_count; i++) {
        struct receipt_book_line *line = replay_rate (book, &receipt, &receipt.taxes[i], sign);
        line->stored.rounding_minor += with_tax ? sign * (int64_t) receipt.taxes[i].tax_minor : 0;
        sum += sign * (int64_t) receipt.taxes[i].amount_minor;
    }
    release (book, count, mark);
    return sum;
}

int64_t receipt_book_replay (struct receipt_book *book, uint64_t number, int sign)
{
    return replay (book, number, sign, false);
}

/* ---- receipts from before cluster version 3 */

/* They had no options in their names, and were not about single lines. So their money counts for whatever is sold at
 * its rate. The first line of the rate gets the difference between their VAT and the VAT that is rounded once. */
static void settle_rate (struct receipt_book *book, size_t first)
{
    const uint64_t rate = book->lines[first].stored.tax_rate;
    struct receipt_split split = {0};
    int64_t paid = 0, tax = 0;
    for (size_t i = first; i < book->count; i++) {
        if (book->lines[i].stored.tax_rate != rate)
            continue;
        paid += book->lines[i].moved_minor;
        tax += book->lines[i].stored.rounding_minor;
        split.total += book->lines[i].price_minor;
    }
    split.amount = paid < 0 ? 0 : paid < split.total ? paid : split.total;
    int64_t left = paid - split.amount;
    for (size_t i = first; i < book->count; i++) {
        struct receipt_book_line *line = &book->lines[i];
        if (line->stored.tax_rate != rate)
            continue;
        int64_t share = receipt_split_next (&split, line->price_minor), beyond = line->moved_minor - share;
        beyond = beyond < 0 || left < 0 ? 0 : beyond < left ? beyond : left;
        left -= beyond;
        line->stored.paid_minor = share + beyond;
        line->stored.rounding_minor = line->moved_minor = 0;
    }
    book->lines[first].stored.paid_minor += left;
    book->lines[first].stored.rounding_minor = tax - price_tax_signed (paid, rate);
}

static void import_payment (struct receipt_book *book, const struct payment *payment)
{
    int64_t left = (int64_t) (payment->captured_minor - payment->refunded_minor);
    for (size_t i = 0; i < payment->steps_count; i++) {
        const struct pay_step *step = &payment->steps[i];
        if (step->has_receipt && step->result == PAY_RESULT_DONE) /* a refund that came back has cancelled out */
            left -= replay (book, step->receipt, step->kind == PAY_STEP_KIND_REFUND ? -1 : 1, true);
    }
    if (left != 0) /* a receipt without lines, or a step that the payment has dropped */
        line_within_limits (book, EARLIER_PAYMENT, 0)->moved_minor += left;
    book->balance.payment = payment->payment;
    book->balance.way = payment->way;
    book->balance.has_tender = payment->has_tender;
    book->balance.tender = payment->tender;
}

static bool is_counted (const struct bill *bill, const struct payment *payment)
{
    return id_equal (&payment->provider, &bill->provider) && bytes_equal (payment->currency, bill->currency) &&
           payment->state == PAY_STATE_CAPTURED;
}

static void import (struct receipt_book *book)
{
    size_t mark = book->call->arena->used, sold = book->count;
    struct payment *payments;
    size_t count = payments_of (book->call, &book->bill.about, (enum bill_kind) book->bill.kind, &payments);
    for (size_t i = 0; i < count; i++)
        if (is_counted (&book->bill, &payments[i]))
            import_payment (book, &payments[i]);
    release (book, sold, mark);
    for (size_t i = 0; i < book->count; i++) {
        size_t first = 0;
        while (book->lines[first].stored.tax_rate != book->lines[i].stored.tax_rate)
            first++;
        if (first == i)
            settle_rate (book, first);
    }
}

/* ---- the book */

/* Reads the bill's voluntary refunds and the refunds in progress. False if nothing was ever captured. */
static bool read_money (struct receipt_book *book, const struct payment *moving)
{
    size_t mark = book->call->arena->used;
    struct bills bills;
    struct payment *payments;
    bool captured = false;
    (void) bills_load (book->call, &book->bill.about, &bills);
    const struct bill *bill = bill_of (&bills, &book->bill.provider);
    book->bill.given_minor = bill != NULL && bytes_equal (bill->currency, book->bill.currency) ? bill->given_minor : 0;
    size_t count = payments_of (book->call, &book->bill.about, (enum bill_kind) book->bill.kind, &payments);
    for (size_t i = 0; i < count; i++) {
        const struct payment *payment = &payments[i];
        if (!is_counted (&book->bill, payment))
            continue;
        captured = true;
        book->refunding_minor += payment_refunding (payment);
        if (moving != NULL && id_equal (&payment->payment, &moving->payment) && payment_refunding (payment) > 0)
            book->refunding_minor -= payment->step.amount_minor;
    }
    book->call->arena->used = mark;
    return captured;
}

bool receipt_book_open (
    struct service_call *call, const struct bill *bill, const struct payment *moving, struct receipt_book *book)
{
    struct key key = receipt_balance_key (bill);
    *book = (struct receipt_book){.call = call, .bill = *bill};
    if (!read_money (book, moving) && moving == NULL)
        return false;
    book->lines = service_alloc (call, RECEIPT_BOOK_LINES_MAX * sizeof *book->lines);
    bool stored = service_load (call, &key, &receipt_balance_type, &book->balance);
    size_t mark = call->arena->used;
    if (!stored)
        book->balance = (struct receipt_balance){0};
    add_sale (book);
    release (book, 0, mark);
    for (size_t i = 0; i < book->balance.lines_count; i++) {
        const struct receipt_balance_line *line = &book->balance.lines[i];
        receipt_book_line (book, line->name, line->tax_rate)->stored = *line;
    }
    if (!stored)
        import (book);
    if (moving != NULL) {
        book->balance.payment = moving->payment;
        book->balance.way = moving->way;
        book->is_mistake = moving->has_reversed_ms;
        book->balance.has_tender = moving->has_tender;
        book->balance.tender = moving->tender;
    }
    return !call->damaged;
}

void receipt_book_set_invoices (struct receipt_book *book, const struct receipt_invoices *invoices)
{
    uint8_t text[NAME_TEXT_LEN_MAX];
    book->invoices = *invoices;
    for (size_t i = 0; i < book->count; i++)
        book->lines[i].invoiced_minor = 0;
    for (size_t i = 0; i < invoices->lines_count; i++) {
        const struct invoice_line *invoiced = &invoices->lines[i];
        struct receipt_book_line *line = receipt_book_find (book, shortened (invoiced->name, text), invoiced->tax_rate);
        if (line != NULL && invoiced->amount_minor > 0)
            line->invoiced_minor += invoiced->amount_minor;
    }
}

void receipt_book_store (struct receipt_book *book)
{
    struct key key = receipt_balance_key (&book->bill);
    struct receipt_balance balance = book->balance;
    balance.lines = service_alloc (book->call, book->count * sizeof *balance.lines);
    balance.lines_count = 0;
    for (size_t i = 0; i < book->count; i++)
        if (book->lines[i].stored.paid_minor != 0 || book->lines[i].stored.waived_minor != 0)
            balance.lines[balance.lines_count++] = book->lines[i].stored;
    for (size_t i = 0; i < book->count && balance.lines_count < RECEIPT_BALANCE_LINES_COUNT_MAX; i++) {
        const struct receipt_balance_line *line = &book->lines[i].stored;
        if (line->paid_minor == 0 && line->waived_minor == 0 && line->rounding_minor != 0)
            balance.lines[balance.lines_count++] = *line;
    }
    if (!book->call->damaged)
        service_store (book->call, &key, &receipt_balance_type, &balance);
}

int64_t receipt_split_next (struct receipt_split *split, int64_t weight)
{
    int64_t before = split->shared;
    split->weighed += weight;
    split->shared = split->total > 0 ? (int64_t) ((signed_wide) split->amount * split->weighed / split->total) : 0;
    return split->shared - before;
}
