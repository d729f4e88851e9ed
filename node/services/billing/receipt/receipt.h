/* Receipts and refund receipts: which lines of a booking a payment or a refund is for, and their VAT.
 *
 * Module: node/services/billing/receipt, pure; internal to the services. Everything lives in the call's arena.
 *
 * For each provider and currency, a booking has a balance: what its receipts less its refund receipts list, by name and VAT
 * rate. It is compared with what is sold now, as an invoice would list it. A payment is for the unpaid lines, in
 * proportion. A refund is for what is no longer sold, and beyond that for all paid lines, in proportion. If money that
 * was paid for one line has to pay for another, a correction says so: a refund receipt and a receipt of the same amount.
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

#include "node/services/billing/billing.h"
#include "node/services/billing/folio/folio.h"

/* The invoices that a document names. */
struct receipt_invoices {
    struct bytes *labels;
    size_t count;
    const struct invoice_line *lines; /* of the invoice that the payment is for: its money goes to these first */
    size_t lines_count;
};

/* See settlement_money_moved. */
uint64_t receipt_for_step (struct service_call *call, const struct payment *payment, const struct pay_step *step,
    const struct receipt_invoices *invoices);

/* Corrects the receipts that the stored booking has outdated. */
void receipt_follow (struct service_call *call, const struct id *about);

/* Lines of the booking have been summed under this name. What was paid for them follows, without a document. */
void receipt_follow_sums (struct service_call *call, const struct id *about, struct bytes name);

/* Decides which lines the goodwill refund that the payment has just begun is for. */
void receipt_waive (struct service_call *call, const struct bill *bill, const struct payment *payment,
    const struct receipt_invoices *invoices);

/* The lines that have goodwill, as they will be once the pending refunds are done. It writes nothing. */
struct receipt_balance receipt_goodwill (struct service_call *call, const struct bill *bill);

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

struct receipt_book_line {
    struct receipt_balance_line stored;
    uint64_t quantity;   /* as it is sold now */
    int64_t price_minor; /* of that quantity; 0: it is not sold */
    bool is_city_tax;
    int64_t invoiced_minor; /* on the invoice that the moving payment is for */
    int64_t moved_minor;    /* what the next document adds to its paid amount; negative for a refund receipt */
};

struct receipt_book {
    struct service_call *call;
    struct bill bill;                /* only its booking, kind, provider and currency, and its voluntary refunds */
    struct receipt_balance balance;  /* without its lines */
    struct receipt_book_line *lines; /* those that are sold come first */
    size_t count;
    uint64_t refunding_minor; /* the refunds that have begun and are not done */
    struct receipt_invoices invoices;
    bool is_mistake; /* the payment that moves was entered by mistake */
};

/* `moving` is the payment whose step has just ended, or NULL. Without one, false means that nothing was ever captured. */
bool receipt_book_open (
    struct service_call *call, const struct bill *bill, const struct payment *moving, struct receipt_book *book);

void receipt_book_set_invoices (struct receipt_book *book, const struct receipt_invoices *invoices);

void receipt_book_store (struct receipt_book *book);

/* Finds the line, or adds it with a copy of the name. */
struct receipt_book_line *receipt_book_line (struct receipt_book *book, struct bytes name, uint64_t tax_rate);

/* The same, but NULL if there is none. */
struct receipt_book_line *receipt_book_find (const struct receipt_book *book, struct bytes name, uint64_t tax_rate);

/* Moves the amounts of a stored document to the lines that it names, times `sign`. Returns their sum. */
int64_t receipt_book_replay (struct receipt_book *book, uint64_t number, int sign);

/* ---- which lines an amount is for: receipt_share.c */

/* Divides an amount in proportion to weights that are given one by one. The shares add up exactly. */
struct receipt_split {
    int64_t amount, total, weighed, shared;
};
int64_t receipt_split_next (struct receipt_split *split, int64_t weight);

/* These two set moved_minor. */
void receipt_share_payment (struct receipt_book *book, int64_t amount_minor);
void receipt_share_refund (struct receipt_book *book, int64_t amount_minor);

/* Adds new goodwill to the waived_minor of the paid lines. No document may follow from this book. */
void receipt_share_waiver (struct receipt_book *book, int64_t amount_minor);

/* Gives each line its share of the voluntary refunds, which is not to be paid again. */
void receipt_share_goodwill (struct receipt_book *book);

/* How much of what was paid belongs on other lines. */
int64_t receipt_share_misplaced (const struct receipt_book *book);

/* ---- documents: receipt_issue.c */

/* Issues the document for what is moved, or several if one cannot hold it, and returns the first number. */
uint64_t receipt_issue (struct receipt_book *book, bool refund, bool correction);

#endif
