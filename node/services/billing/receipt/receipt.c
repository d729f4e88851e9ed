/* Which lines a receipt, a refund receipt or a correction lists. */
#include "node/services/billing/receipt/receipt.h"

#define UNSOLD_LINES_MAX (RECEIPT_BALANCE_LINES_COUNT_MAX - INVOICE_LINES_COUNT_MAX)

/* ---- measures of a line, each as it will be after the next document */

typedef uint64_t line_measure (const struct receipt_book_line *line);

static uint64_t printed (const struct receipt_book_line *line)
{
    int64_t sum = line->stored.paid_minor + line->moved_minor;
    return sum > 0 ? (uint64_t) sum : 0;
}

/* Refunded although it was never paid, by a refund receipt from before cluster version 3. */
static uint64_t overdrawn (const struct receipt_book_line *line)
{
    return (uint64_t) ((int64_t) printed (line) - line->stored.paid_minor - line->moved_minor);
}

static uint64_t surplus (const struct receipt_book_line *line)
{
    return amount_less (printed (line) + line->allowed_minor, (uint64_t) line->price_minor);
}

static uint64_t surplus_without_credit (const struct receipt_book_line *line)
{
    return amount_less (surplus (line), line->credit_minor);
}

static uint64_t unallocated (const struct receipt_book_line *line)
{
    return amount_less (printed (line), line->allocated_minor);
}

static uint64_t unprinted (const struct receipt_book_line *line)
{
    return amount_less (line->allocated_minor, printed (line));
}

static uint64_t share (const struct receipt_book_line *line)
{
    return line->price_minor > 0 ? line->share_minor : 0;
}

static uint64_t printed_share (const struct receipt_book_line *line)
{
    return amount_min (line->share_minor, unallocated (line));
}

static uint64_t sum_of (const struct receipt_book *book, line_measure *measure)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < book->count; i++)
        sum += measure (&book->lines[i]);
    return sum;
}

/* ---- documents */

/* Moves the amount by one measure after the other, up to NULL: onto lines in proportion, and off them in order. */
static void move (struct receipt_book *book, int sign, uint64_t amount_minor, line_measure *const *measures)
{
    for (; *measures != NULL; measures++) {
        struct amount_split split = amount_split_of (amount_minor, sum_of (book, *measures));
        for (struct receipt_book_line *line = book->lines; line < book->lines + book->count; line++) {
            uint64_t moved = sign > 0 ? amount_split_next (&split, (*measures) (line))
                                      : amount_min ((*measures) (line), amount_minor);
            line->moved_minor += sign * (int64_t) moved;
            amount_minor -= moved;
        }
    }
    if (amount_minor > 0 && sign < 0)
        service_damage (book->call); /* invariant 2 */
    else if (amount_minor > 0)
        receipt_book_line (book, account_surplus_name (book->is_advance), RECEIPT_UNIT_THINGS, 0)->moved_minor +=
            (int64_t) amount_minor;
}

/* How much the receipts list beyond a line's price, although it pays for other lines now. */
static uint64_t misplaced (const struct receipt_book *book)
{
    uint64_t all = sum_of (book, surplus), needed = sum_of (book, overdrawn);
    size_t unsold = 0;
    for (size_t i = 0; i < book->count; i++)
        unsold += book->lines[i].price_minor == 0 && book->lines[i].stored.paid_minor != 0;
    /* A balance cannot keep any number of lines until they are refunded: beyond the limit they become an overpayment. */
    uint64_t credit = amount_less (sum_of (book, unallocated), sum_of (book, unprinted) + needed);
    return amount_max (unsold > UNSOLD_LINES_MAX ? all : amount_less (all, credit), needed);
}

static void correct_and_store (struct receipt_book *book)
{
    uint64_t amount_minor = misplaced (book);
    if (amount_minor > 0) {
        move (book, -1, amount_minor, (line_measure *const[]){surplus_without_credit, surplus, printed, NULL});
        (void) receipt_issue (book, true, NULL);
        move (book, 1, amount_minor, (line_measure *const[]){overdrawn, unprinted, NULL});
        (void) receipt_issue (book, false, NULL);
    }
    receipt_book_store (book);
}

uint64_t receipt_for_step (struct service_call *call, struct folio_booking booking, const struct account_state *account,
    struct receipt_movement *movement)
{
    const struct pay_step *step = movement->step;
    const bool refund = step->kind == PAY_STEP_KIND_REFUND && !step->has_receipt;
    struct receipt_book book;
    if (!receipt_book_open (call, booking, account, movement, &book))
        return 0;
    if (refund)
        move (
            &book, -1, step->amount_minor, (line_measure *const[]){printed_share, surplus, unallocated, printed, NULL});
    else if (step->has_receipt) /* it reverses the refund receipt */
        move (&book, 1, step->amount_minor - (uint64_t) receipt_book_replay (&book, step->receipt),
            (line_measure *const[]){unprinted, NULL});
    else
        move (&book, 1, step->amount_minor, (line_measure *const[]){share, NULL});
    uint64_t number = receipt_issue (&book, refund, movement);
    correct_and_store (&book);
    return number;
}

static void move_to_sums (struct receipt_book *book, struct bytes name)
{
    for (struct receipt_book_line *line = book->lines; line < book->lines + book->count; line++) {
        struct receipt_book_line *sum = receipt_book_find (book, name, RECEIPT_UNIT_THINGS, line->stored.tax_rate);
        if (sum == NULL)
            continue;
        int64_t moved = (int64_t) amount_min (amount_less (unallocated (line), line->credit_minor), unprinted (sum));
        line->stored.paid_minor -= moved;
        sum->stored.paid_minor += moved;
    }
}

void receipt_follow (
    struct service_call *call, struct folio_booking booking, const struct account_state *account, struct bytes sum_name)
{
    size_t mark = call->arena->used;
    struct receipt_book book;
    bool has_receipts = false;
    for (size_t f = 0; f < account->funds_count; f++)
        has_receipts = has_receipts || (account->funds[f].is_captured && !account->funds[f].is_foreign);
    if (has_receipts && receipt_book_open (call, booking, account, NULL, &book)) {
        if (sum_name.len > 0)
            move_to_sums (&book, sum_name);
        correct_and_store (&book);
    }
    call->arena->used = mark;
}
