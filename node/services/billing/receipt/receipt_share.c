/* Which lines a payment, a refund or a correction is for. */
#include "node/services/billing/receipt/receipt.h"

#include "schemas/generated/invoice.h"

#define UNSOLD_LINES_MAX (RECEIPT_BALANCE_LINES_COUNT_MAX - INVOICE_LINES_COUNT_MAX)

typedef int64_t line_measure (const struct receipt_book_line *line);

static int64_t least (int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static int64_t positive (int64_t amount)
{
    return amount > 0 ? amount : 0;
}

/* ---- measures of a line, each as it will be after the next document */

static int64_t paid (const struct receipt_book_line *line)
{
    return positive (line->stored.paid_minor + line->moved_minor);
}

/* Refunded although it was never paid, by a refund receipt from before cluster version 3. */
static int64_t overdrawn (const struct receipt_book_line *line)
{
    return positive (-line->stored.paid_minor - line->moved_minor);
}

static int64_t surplus (const struct receipt_book_line *line)
{
    return positive (paid (line) - line->price_minor);
}

static int64_t unpaid (const struct receipt_book_line *line)
{
    return positive (line->price_minor - paid (line));
}

static int64_t waived (const struct receipt_book_line *line)
{
    return least ((int64_t) line->stored.waived_minor, unpaid (line));
}

/* A line's share of the voluntary refunds that does not show as unpaid: the refund is pending, or its price has fallen. */
static int64_t lapsed (const struct receipt_book_line *line)
{
    return positive (least ((int64_t) line->stored.waived_minor, line->price_minor) - waived (line));
}

static int64_t returnable_on_invoice (const struct receipt_book_line *line)
{
    return least (surplus (line) + lapsed (line), line->invoiced_minor);
}

static int64_t due (const struct receipt_book_line *line)
{
    return unpaid (line) - waived (line);
}

static int64_t due_on_invoice (const struct receipt_book_line *line)
{
    return least (due (line), line->invoiced_minor);
}

/* A city tax is the town's money, so goodwill reaches it last. */
static int64_t earned (const struct receipt_book_line *line)
{
    return line->is_city_tax ? 0 : paid (line);
}

static int64_t earned_on_invoice (const struct receipt_book_line *line)
{
    return least (earned (line), line->invoiced_minor);
}

static int64_t tax_on_invoice (const struct receipt_book_line *line)
{
    return least (paid (line) - earned (line), line->invoiced_minor);
}

static int64_t sum_of (const struct receipt_book *book, line_measure *measure)
{
    int64_t sum = 0;
    for (size_t i = 0; i < book->count; i++)
        sum += measure (&book->lines[i]);
    return sum;
}

/* Divides as much of the amount as the lines' measures add up to. */
static struct receipt_split split_by (const struct receipt_book *book, line_measure *measure, int64_t amount_minor)
{
    int64_t total = sum_of (book, measure);
    return (struct receipt_split){.amount = least (positive (amount_minor), total), .total = total};
}

/* ---- shares */

/* Returns what is left of the amount. */
static int64_t pay_in_proportion (struct receipt_book *book, line_measure *measure, int64_t amount_minor)
{
    struct receipt_split split = split_by (book, measure, amount_minor);
    for (size_t i = 0; i < book->count; i++)
        book->lines[i].moved_minor += receipt_split_next (&split, measure (&book->lines[i]));
    return amount_minor - split.amount;
}

void receipt_share_payment (struct receipt_book *book, int64_t amount_minor)
{
    int64_t left = pay_in_proportion (book, overdrawn, amount_minor);
    left = pay_in_proportion (book, due_on_invoice, left);
    left = pay_in_proportion (book, due, left);
    left = pay_in_proportion (book, unpaid, left);
    if (left > 0) /* the price fell while the payment was being captured, so a refund follows */
        receipt_book_line (book, BYTES_LITERAL ("Overpayment"), 0)->moved_minor += left;
}

/* Returns what is left of the amount. */
static int64_t refund_in_order (struct receipt_book *book, line_measure *measure, int64_t amount_minor)
{
    for (size_t i = 0; i < book->count; i++) {
        int64_t share = least (measure (&book->lines[i]), amount_minor);
        book->lines[i].moved_minor -= share;
        amount_minor -= share;
    }
    return amount_minor;
}

/* Returns what is left of the amount. */
static int64_t waive_in_proportion (struct receipt_book *book, line_measure *measure, int64_t amount_minor)
{
    struct receipt_split split = split_by (book, measure, amount_minor);
    for (size_t i = 0; i < book->count && split.amount > 0; i++) {
        struct receipt_book_line *line = &book->lines[i];
        int64_t share = receipt_split_next (&split, measure (line));
        line->stored.waived_minor = (uint64_t) (waived (line) + share);
        line->moved_minor -= share;
    }
    return amount_minor - split.amount;
}

/* Returns what is left of the amount. */
static int64_t waive (struct receipt_book *book, int64_t amount_minor)
{
    line_measure *const order[] = {earned_on_invoice, tax_on_invoice, earned, paid};
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        amount_minor = waive_in_proportion (book, order[i], amount_minor);
    return amount_minor;
}

/* Refunds what the lines no longer need. Returns what is left of the amount. */
static int64_t refund_unneeded (struct receipt_book *book, int64_t amount_minor)
{
    line_measure *const order[] = {returnable_on_invoice, surplus, lapsed};
    for (size_t i = 0; i < sizeof order / sizeof *order; i++)
        amount_minor = refund_in_order (book, order[i], amount_minor);
    return amount_minor;
}

void receipt_share_refund (struct receipt_book *book, int64_t amount_minor)
{
    if (waive (book, refund_unneeded (book, amount_minor)) > 0)
        service_damage (book->call); /* invariant 2 */
}

void receipt_share_waiver (struct receipt_book *book, int64_t amount_minor)
{
    (void) refund_unneeded (book, INT64_MAX);
    (void) waive (book, amount_minor);
}

void receipt_share_goodwill (struct receipt_book *book)
{
    int64_t given = (int64_t) book->bill.given_minor, now = sum_of (book, waived);
    /* A refund in progress will waive the lines that it is for. */
    struct receipt_split more = split_by (book, due, given - (int64_t) book->refunding_minor - now);
    struct receipt_split less = split_by (book, waived, now - given);
    /* The refund for a line that became cheaper will bring its earlier share back. */
    struct receipt_split kept = split_by (book, lapsed, given - now - more.amount);
    for (size_t i = 0; i < book->count; i++) {
        struct receipt_book_line *line = &book->lines[i];
        line->stored.waived_minor =
            (uint64_t) (waived (line) + receipt_split_next (&more, due (line)) -
                        receipt_split_next (&less, waived (line)) + receipt_split_next (&kept, lapsed (line)));
    }
}

int64_t receipt_share_misplaced (const struct receipt_book *book)
{
    int64_t all = sum_of (book, surplus), needed = sum_of (book, overdrawn);
    size_t unsold = 0;
    for (size_t i = 0; i < book->count; i++)
        unsold += book->lines[i].price_minor == 0 && book->lines[i].stored.paid_minor != 0;
    /* A balance cannot keep any number of lines until they are refunded: beyond the limit they become an overpayment. */
    int64_t movable =
        unsold > UNSOLD_LINES_MAX ? all : least (all - (int64_t) book->refunding_minor, needed + sum_of (book, due));
    return movable > needed ? movable : needed;
}
