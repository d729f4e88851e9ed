/* Receipts and refund receipts: which lines of a booking a payment or a refund is for, and their VAT.
 *
 * Module: node/services/billing/receipt, pure; internal to the services. Everything lives in the call's arena.
 *
 * A document lists the lines of the account that its money has entered or left. The account decides which those are. Lines
 * that would be printed alike, with one name, unit and VAT rate, are one line of a document.
 *
 * For each provider and currency, a booking has a balance: what its receipts less its refund receipts have printed. If it has
 * more of a line than that costs, and the money now pays for other lines, a correction says so: a refund receipt and a receipt
 * of one amount. Money that moves between lines which are printed alike needs no correction.
 *
 * Invariants
 *   1. A document's lines and its subtotals add up to its amount. It is never changed.
 *   2. A balance adds up to what the provider has captured and not refunded.
 *   3. For each rate, the VAT of a booking's documents adds up to the VAT in their amounts, rounded once.
 *   4. Once the provider has exactly what it is owed, no line has more than its price. So the documents have the VAT of
 *      what was sold, less that of voluntary refunds.
 */
#ifndef MAITRED_NODE_SERVICES_RECEIPT_RECEIPT_H
#define MAITRED_NODE_SERVICES_RECEIPT_RECEIPT_H

#include "node/services/billing/account/account.h"
#include "node/services/billing/billing.h"

/* A capture or refund that is done. The account shows it already. */
struct receipt_movement {
    const struct payment *payment;
    const struct pay_step *step;
    uint64_t *shares;                          /* of each line of the account */
    struct bytes labels[ACCOUNT_INVOICES_MAX]; /* of the invoices that the document names */
    size_t labels_count;
};

/* Returns the number of its receipt. */
uint64_t receipt_for_step (struct service_call *call, struct folio_booking booking, const struct account_state *account,
    struct receipt_movement *movement);
/* Corrects the receipts that the account has outdated. If charges have just been summed under `sum_name`, what was paid
 * for them follows without a document. */
void receipt_follow (struct service_call *call, struct folio_booking booking, const struct account_state *account,
    struct bytes sum_name);
service_recount receipt_recount;

/* ---- receipt_keys.c */

struct key receipt_key (const struct id *provider, uint64_t number);

/* The provider's highest number; 0 if it has issued nothing. */
uint64_t receipt_last_number (struct service_call *call, const struct id *provider);

/* Writes the keys of the receipt's rows in TABLE_RECEIPT_OF, and returns their number. A receipt from before cluster version 3 has
 * none: the steps of its payment name it. A correction is listed for its booking alone. */
size_t receipt_index_keys (const struct receipt *receipt, struct key keys[2]);

#define RECEIPT_OF_PAYMENT 0 /* in place of a booking's kind */
struct key receipt_index_prefix (const struct id *subject, uint64_t kind, const struct id *provider);

struct key receipt_balance_key (const struct bill *bill);

/* ---- a balance beside what is sold: receipt_book.c */

/* A stored balance, what is sold now, the lines of a refund that has come back, and an overpayment. */
#define RECEIPT_BOOK_LINES_MAX (2 * RECEIPT_BALANCE_LINES_COUNT_MAX + 1)

/* What a line's quantity counts. The value is stored. */
#define RECEIPT_UNIT_UNKNOWN 0 /* before cluster version 6: it stands for any unit */
#define RECEIPT_UNIT(period, slot_minutes) (1 + (period) + ((slot_minutes) << 4))
#define RECEIPT_UNIT_THINGS RECEIPT_UNIT (0, 0)

struct receipt_book_line {
    struct receipt_balance_line stored;
    uint64_t quantity;                                     /* as it is sold now */
    uint64_t period;                                       /* what the quantity counts: a receipt_period, or 0 */
    uint64_t slot_minutes;                                 /* it counts slots of this length, or 0 */
    int64_t price_minor;                                   /* of that quantity; 0: it is not sold */
    uint64_t allocated_minor, allowed_minor, credit_minor; /* in the account, of the payments that have receipts */
    uint64_t share_minor;                                  /* of the movement */
    uint64_t whole_minor, whole_quantity;                  /* of the account's lines that it pays in full */
    int64_t moved_minor; /* what the next document adds to its paid amount; negative for a refund receipt */
};

struct receipt_book {
    struct service_call *call;
    struct bill bill;                /* only its booking, kind, provider and currency */
    struct receipt_balance balance;  /* without its lines */
    struct receipt_book_line *lines; /* those that are sold come first */
    size_t count;
    bool is_advance, keeps_waivers, is_debt;
};

/* The name as a receipt prints it. It may be written to `text`. */
struct bytes receipt_label (struct bytes name, uint8_t text[NAME_TEXT_LEN_MAX]);
/* `movement` may be NULL. False on corruption. */
bool receipt_book_open (struct service_call *call, struct folio_booking booking, const struct account_state *account,
    const struct receipt_movement *movement, struct receipt_book *book);
void receipt_book_store (struct receipt_book *book);

/* Finds the line, or adds it with a copy of the name. */
struct receipt_book_line *receipt_book_line (
    struct receipt_book *book, struct bytes name, uint64_t unit, uint64_t tax_rate);

/* The same, but NULL if there is none. */
struct receipt_book_line *receipt_book_find (
    const struct receipt_book *book, struct bytes name, uint64_t unit, uint64_t tax_rate);

/* Moves the amounts of a stored document to the lines that it names. Returns their sum. */
int64_t receipt_book_replay (struct receipt_book *book, uint64_t number);

/* ---- documents: receipt_issue.c */

/* Issues the document for what is moved, or several if one cannot hold it, and returns the first number. Without a
 * movement, it is a correction. */
uint64_t receipt_issue (struct receipt_book *book, bool refund, struct receipt_movement *movement);

/* For a debt that has grown by the amount, which may be negative. It is outside the balance. */
void receipt_for_debt (
    struct service_call *call, const struct bill *bill, const struct booking_debt *debt, int64_t amount_minor);
/* Takes the receipt of a capture back as a mistake, and issues it again with that tender. Returns the new number. */
uint64_t receipt_correct_tender (
    struct service_call *call, const struct payment *payment, const struct pay_step *capture, uint64_t tender);

#endif
