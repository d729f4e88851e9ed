/* Loads a booking's balance beside what is sold now. The first time, the balance is made from its older receipts. */
#include "node/services/billing/receipt/receipt.h"

#include "node/services/inventory/stock/offer.h"
#include "node/services/inventory/stock/price.h"
#include "schemas/runtime/assert.h"
#include "schemas/generated/invoice.h"

#define ELLIPSIS "..."
#define EARLIER_PAYMENT BYTES_LITERAL ("Earlier payment")
#define IMPORTED_NAMES_MAX 300 /* lines in the book; beyond them, older receipts are kept by rate alone */

static_assert (RECEIPT_BALANCE_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a balance is a value of the state");
static_assert (INVOICE_LINES_COUNT_MAX + RECEIPT_LINES_COUNT_MAX <= RECEIPT_BALANCE_LINES_COUNT_MAX,
    "a book holds what is sold and a refund receipt beside its balance");

struct receipt_book_line *receipt_book_find (
    const struct receipt_book *book, struct bytes name, uint64_t unit, uint64_t tax_rate)
{
    meter_charge (book->count);
    for (size_t i = 0; i < book->count; i++) {
        const struct receipt_balance_line *line = &book->lines[i].stored;
        if (line->tax_rate == tax_rate && bytes_equal (line->name, name) &&
            (line->unit == unit || line->unit == RECEIPT_UNIT_UNKNOWN || unit == RECEIPT_UNIT_UNKNOWN))
            return &book->lines[i];
    }
    return NULL;
}

struct receipt_book_line *receipt_book_line (
    struct receipt_book *book, struct bytes name, uint64_t unit, uint64_t tax_rate)
{
    struct receipt_book_line *line = receipt_book_find (book, name, unit, tax_rate);
    if (line != NULL)
        return line;
    maitre_assert (book->count < RECEIPT_BOOK_LINES_MAX);
    const bool has_unit = unit != RECEIPT_UNIT_UNKNOWN && book->call->rules >= RULES_6;
    line = &book->lines[book->count++];
    *line = (struct receipt_book_line){.stored = {.name = service_copy (book->call, name),
                                           .tax_rate = tax_rate,
                                           .has_unit = has_unit,
                                           .unit = has_unit ? unit : RECEIPT_UNIT_UNKNOWN}};
    return line;
}

/* For a line that may have lost its unit: one that is no longer sold, or one of a stored document. */
static struct receipt_book_line *find_closest (
    const struct receipt_book *book, struct bytes name, uint64_t unit, uint64_t tax_rate)
{
    struct receipt_book_line *line = receipt_book_find (book, name, unit, tax_rate);
    return line != NULL ? line : receipt_book_find (book, name, RECEIPT_UNIT_UNKNOWN, tax_rate);
}

/* ---- what is sold */

/* A dish with its options can be longer than a name. It is cut between two characters. */
struct bytes receipt_label (struct bytes name, uint8_t text[NAME_TEXT_LEN_MAX])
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

/* What the line's quantity counts, if it is time. */
static void set_period (struct service_call *call, const struct reservation *booked, const struct account_line *from,
    struct receipt_book_line *line)
{
    if (call->rules < RULES_5 || booked == NULL || from->shown.kind != INVOICE_LINE_KIND_ITEM)
        return;
    for (size_t i = 0; i < booked->items_count; i++) {
        struct offer_head head;
        if (reserve_item_number (booked->items, i) != from->source.item ||
            !offer_head_load (call, &booked->items[i].offer, &head) || head.kind == OFFER_KIND_TABLE)
            continue;
        if (head.bucket_kind == BUCKET_KIND_NIGHT)
            line->period = head.kind == OFFER_KIND_ROOM ? RECEIPT_PERIOD_NIGHT : RECEIPT_PERIOD_DAY;
        else if (head.bucket_kind == BUCKET_KIND_HOUR)
            line->period = RECEIPT_PERIOD_HOUR;
        else if (call->rules >= RULES_6)
            line->slot_minutes = head.slot_minutes;
        return;
    }
}

/* What earlier receipts have merged stays merged, because dividing it would take a correction. */
static uint64_t unit_of (const struct receipt_book *book, struct bytes name, uint64_t tax_rate, uint64_t unit)
{
    meter_charge (book->balance.lines_count);
    for (size_t i = 0; i < book->balance.lines_count; i++) {
        const struct receipt_balance_line *line = &book->balance.lines[i];
        if (!line->has_unit && line->tax_rate == tax_rate && bytes_equal (line->name, name))
            return RECEIPT_UNIT_UNKNOWN;
    }
    return unit;
}

/* The sold lines, or the credit on those that the book has. */
static void add_lines (struct receipt_book *book, struct folio_booking booking, const struct account_state *account,
    const struct receipt_movement *movement, bool sold)
{
    for (size_t i = 0; i < account->lines_count; i++) {
        const struct account_line *from = account->lines[i];
        uint8_t text[NAME_TEXT_LEN_MAX];
        if (from->sold != sold || (sold && account_price (from) == 0))
            continue;
        const struct bytes name = receipt_label (from->shown.name, text);
        struct receipt_book_line counted = {0};
        set_period (book->call, booking.reservation, from, &counted);
        const uint64_t unit =
            unit_of (book, name, from->shown.tax_rate, RECEIPT_UNIT (counted.period, counted.slot_minutes));
        struct receipt_book_line *line = sold ? receipt_book_line (book, name, unit, from->shown.tax_rate)
                                              : find_closest (book, name, unit, from->shown.tax_rate);
        if (line == NULL)
            continue;
        for (size_t f = 0; f < account->funds_count; f++)
            *(sold ? &line->allocated_minor : &line->credit_minor) += account->funds[f].is_captured ? from->paid[f] : 0;
        line->share_minor +=
            movement != NULL && (sold || movement->step->kind == PAY_STEP_KIND_REFUND) ? movement->shares[i] : 0;
        if (movement != NULL && sold && movement->shares[i] == account_price (from) &&
            (from->source.traits & FOLIO_DIVISIBLE) == 0) {
            line->whole_minor += movement->shares[i];
            line->whole_quantity += from->shown.quantity;
        }
        if (line->period == 0 && line->slot_minutes == 0 && (!line->stored.has_unit || line->stored.unit == unit)) {
            line->period = counted.period;
            line->slot_minutes = counted.slot_minutes;
        }
        line->quantity += sold ? from->shown.quantity : 0;
        line->price_minor += (int64_t) account_price (from);
        line->allowed_minor += sold ? account_allowed (from) : 0;
    }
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

static void add_dates (struct receipt_book *book, struct folio_booking booking, const struct account_state *account)
{
    size_t items = 0;
    for (size_t i = 0; i < account->lines_count; i++)
        if (account->lines[i]->sold && account->lines[i]->shown.kind == INVOICE_LINE_KIND_ITEM)
            add_days (&book->balance, &account->lines[i]->shown, items++ == 0);
    if (items > 0 && booking.reservation != NULL)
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
    if (book->count < IMPORTED_NAMES_MAX || receipt_book_find (book, name, RECEIPT_UNIT_UNKNOWN, tax_rate) != NULL)
        return receipt_book_line (book, name, RECEIPT_UNIT_UNKNOWN, tax_rate);
    bool fits = book->count < RECEIPT_BALANCE_LINES_COUNT_MAX ||
                receipt_book_find (book, EARLIER_PAYMENT, RECEIPT_UNIT_UNKNOWN, tax_rate) != NULL;
    return receipt_book_line (book, EARLIER_PAYMENT, RECEIPT_UNIT_UNKNOWN, fits ? tax_rate : 0);
}

/* Before cluster version 3 a document listed whole prices, so its subtotal is divided among them. Returns one of its lines. */
static struct receipt_book_line *replay_rate (
    struct receipt_book *book, const struct receipt *receipt, const struct receipt_tax *subtotal, int sign)
{
    struct amount_split split = {.amount = subtotal->amount_minor};
    struct receipt_book_line *line = NULL;
    for (size_t i = 0; i < receipt->lines_count; i++)
        split.total += receipt->lines[i].tax_rate == subtotal->tax_rate ? receipt->lines[i].amount_minor : 0;
    for (size_t i = 0; i < receipt->lines_count && split.total > 0; i++) {
        const struct receipt_line *listed = &receipt->lines[i];
        if (listed->tax_rate != subtotal->tax_rate)
            continue;
        line = find_closest (book, listed->name, RECEIPT_UNIT (listed->period, listed->slot_minutes), listed->tax_rate);
        if (line == NULL)
            line = receipt->has_reference
                       ? receipt_book_line (book, listed->name, RECEIPT_UNIT_UNKNOWN, listed->tax_rate)
                       : line_within_limits (book, listed->name, listed->tax_rate);
        line->moved_minor += sign * (int64_t) amount_split_next (&split, listed->amount_minor);
        if (line->stored.quantity == 0) {
            line->stored.quantity = listed->quantity;
            line->stored.price_minor = listed->partial ? 0 : listed->amount_minor;
        }
    }
    if (line == NULL) {
        line = line_within_limits (book, EARLIER_PAYMENT, subtotal->tax_rate);
        line->moved_minor += sign * (int64_t) split.amount;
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

int64_t receipt_book_replay (struct receipt_book *book, uint64_t number)
{
    return replay (book, number, 1, false);
}

/* ---- receipts from before cluster version 3 */

/* They had no options in their names, and were not about single lines. So their money counts for whatever is sold at
 * its rate. The first line of the rate gets the difference between their VAT and the VAT that is rounded once. */
static void settle_rate (struct receipt_book *book, size_t first)
{
    const uint64_t rate = book->lines[first].stored.tax_rate;
    struct amount_split split = {0};
    int64_t paid = 0, tax = 0;
    for (size_t i = first; i < book->count; i++) {
        if (book->lines[i].stored.tax_rate != rate)
            continue;
        paid += book->lines[i].moved_minor;
        tax += book->lines[i].stored.rounding_minor;
        split.total += (uint64_t) book->lines[i].price_minor;
    }
    split.amount = paid < 0 ? 0 : amount_min ((uint64_t) paid, split.total);
    int64_t left = paid - (int64_t) split.amount;
    for (size_t i = first; i < book->count; i++) {
        struct receipt_book_line *line = &book->lines[i];
        if (line->stored.tax_rate != rate)
            continue;
        int64_t share = (int64_t) amount_split_next (&split, (uint64_t) line->price_minor),
                beyond = line->moved_minor - share;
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

static void import (struct receipt_book *book)
{
    size_t mark = book->call->arena->used, sold = book->count;
    struct payment *payments;
    size_t count = payments_to (book->call, &book->bill, &payments);
    for (size_t i = 0; i < count; i++)
        if (payments[i].state == PAY_STATE_CAPTURED && bytes_equal (payments[i].currency, book->bill.currency))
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

bool receipt_book_open (struct service_call *call, struct folio_booking booking, const struct account_state *account,
    const struct receipt_movement *movement, struct receipt_book *book)
{
    *book = (struct receipt_book){.call = call, .bill = account->bill, .keeps_waivers = account->keeps_waivers};
    book->bill.currency = movement != NULL ? movement->payment->currency : book->bill.currency;
    book->lines = service_alloc (call, RECEIPT_BOOK_LINES_MAX * sizeof *book->lines);
    const struct key key = receipt_balance_key (&book->bill);
    const bool stored = service_load (call, &key, &receipt_balance_type, &book->balance);
    if (bytes_equal (account->bill.currency, book->bill.currency)) {
        add_lines (book, booking, account, movement, true);
        add_dates (book, booking, account);
    }
    for (size_t i = 0; stored && i < book->balance.lines_count; i++) {
        const struct receipt_balance_line *line = &book->balance.lines[i];
        receipt_book_line (book, line->name, line->unit, line->tax_rate)->stored = *line;
    }
    if (!stored)
        import (book);
    add_lines (book, booking, account, movement, false);
    if (movement != NULL) {
        const bool by_hand = movement->step->has_tender;
        book->is_advance = movement->payment->advance;
        book->balance.payment = movement->payment->payment;
        book->balance.way = by_hand ? PAY_WAY_DESK : movement->payment->way;
        book->balance.has_tender = by_hand || movement->payment->has_tender;
        book->balance.tender = by_hand ? movement->step->tender : movement->payment->tender;
    }
    return !call->damaged;
}

void receipt_book_store (struct receipt_book *book)
{
    struct key key = receipt_balance_key (&book->bill);
    struct receipt_balance balance = book->balance;
    balance.lines = service_alloc (book->call, book->count * sizeof *balance.lines);
    balance.lines_count = 0;
    for (size_t i = 0; i < book->count; i++)
        book->lines[i].stored.waived_minor = book->keeps_waivers ? book->lines[i].allowed_minor : 0;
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
