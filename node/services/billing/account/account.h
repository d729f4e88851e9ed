/* The account of a booking or an order at one provider: who owes each line, and what has paid it.
 * account_settle decides every capture and refund. ../settlement loads an account, and carries its decisions out.
 *
 * Module: node/services/billing/account, pure; internal to the services. It reads no rows and knows no cluster version.
 *
 * A *line* is the part of a folio's posting that has one payer and one invoice. It has an *allocation* and an *allowance*
 * (goodwill) for each payment. A line that is no longer sold stays while it has something to remember: its payer, an
 * allowance that a fee carries, or money. Money on such lines is *credit*.
 *
 * Invariants, after account_settle
 *   1. The sold lines add up to the folio's postings, and their ids are unique.
 *   2. A sold line's allocations, allowances and write-off never exceed its price.
 *   3. A payment's allocations and credit add up to what it holds. All credit is refunded, and nothing else is.
 *   4. No payer has both an amount due and credit that is not promised, except for a tip whose payment is under way.
 *   5. Money changes its payer only through account_invoice, or when a new payment exceeds what its payer owes.
 *   6. The allowances of unsold lines add up to what the fees carry.
 *   7. The lines of an invoice that is not outdated are sold as it lists them. */
#ifndef MAITRED_NODE_SERVICES_BILLING_ACCOUNT_ACCOUNT_H
#define MAITRED_NODE_SERVICES_BILLING_ACCOUNT_ACCOUNT_H

#include "node/services/billing/folio/folio.h"

#define ACCOUNT_GUEST 0                  /* the payer of every line that no separate invoice has had */
#define ACCOUNT_UNKNOWN (UINT64_MAX - 1) /* in place of a payer */
#define ACCOUNT_SOLD_MAX 220
#define ACCOUNT_LINES_MAX (4 * FOLIO_ACCOUNT_LINES_COUNT_MAX) /* during a change */
#define ACCOUNT_INVOICES_MAX FOLIO_ACCOUNT_INVOICES_COUNT_MAX
#define ACCOUNT_FUNDS_MAX ACCOUNT_LINE_PAID_COUNT_MAX

/* A payment as the account sees it. Fund 0 is no payment: it has the goodwill for which an earlier release named none. */
struct account_fund {
    uint64_t held_minor;                /* captured or being captured, less what has been refunded */
    uint64_t promised_minor;            /* the part of that whose refund can no longer be called off */
    uint64_t authorized_minor;          /* what may be captured now */
    uint64_t taken_minor;               /* the part of that which the desk keeps even if it is not due */
    uint64_t payer, invoice, tip_minor; /* what new money is for */
    const uint64_t *lines;              /* their ids */
    size_t lines_count;
    bool pays_others; /* after its payer's lines */
    bool is_advance, is_captured;
    bool brings_tip;          /* which is on the bill already, and not captured yet */
    bool is_foreign;          /* the booking has another currency now */
    uint64_t capture_minor;   /* set by account_settle: the capture to begin */
    uint64_t recovered_minor; /* the part of that which pays a bad debt */
};

struct account_invoice {
    struct invoice_covered covered;
    uint64_t allowed_minor; /* on its lines, when the account was loaded */
    bool is_outdated;       /* it lists something that is not sold any more */
};

/* The nights of an item on which its cancellation charge falls, before a change. */
struct account_charge {
    uint64_t item;
    struct stay_charge charge;
    uint64_t first, end; /* the item's hours or slots; both 0 if it is sold by the night or day */
};

struct account_state {
    struct arena *arena;
    struct bill bill;            /* of the folio that it has followed last */
    struct account_line **lines; /* the sold ones first, in the order of the folio; then the others, the oldest first */
    struct account_fund funds[ACCOUNT_FUNDS_MAX];
    struct account_invoice invoices[ACCOUNT_INVOICES_MAX];
    size_t lines_count, funds_count, invoices_count;
    uint64_t last_id;
    struct payer_name names[FOLIO_ACCOUNT_NAMES_COUNT_MAX];
    size_t names_count;
    struct account_charge *charges; /* only while an account of several payers follows a change */
    size_t charges_count;
    bool keeps_waivers;    /* only for receipts: their balance has to store the allowances */
    bool joins_refunds;    /* a charge has just been voided */
    size_t refunding_fund; /* if not 0, it refunds the dishes that are taken off, whichever payments paid them */
};

/* Some of the lines. Zeroed, it has all that are sold. */
struct account_scope {
    bool unsold, by_payer, by_invoice;
    uint64_t payer, invoice, id;
    unsigned with, without; /* folio_trait */
};
#define ACCOUNT_SOLD ((struct account_scope){0})
#define ACCOUNT_UNSOLD ((struct account_scope){.unsold = true})
#define ACCOUNT_OF_PAYER(number) ((struct account_scope){.by_payer = true, .payer = (number)})
#define ACCOUNT_CREDIT_OF(number)                                                                                      \
    ((struct account_scope){.unsold = true, .by_payer = true, .payer = (number), .without = FOLIO_PROMISED})
#define ACCOUNT_ON_INVOICE(number) ((struct account_scope){.by_invoice = true, .invoice = (number)})

/* ---- account.c: lines and sums */

void account_init (struct account_state *account, struct arena *arena, const struct bill *bill, size_t funds_count);
/* Zeroed. */
void *account_alloc (const struct account_state *account, size_t size);
/* All of the posting at that position, for the guest. It has no lists of amounts. */
struct account_line account_line_of (const struct folio *folio, size_t position);
/* Appends a copy of the line that has no money. */
struct account_line *account_add_line (struct account_state *account, const struct account_line *like);
/* The unsold line for money that leaves this one. */
struct account_line *account_credit_line (struct account_state *account, const struct account_line *line);
/* The unsold line for money of the fund that has paid nothing. */
struct account_line *account_surplus_line (struct account_state *account, size_t fund);
struct bytes account_surplus_name (bool is_advance);
/* Adds the amounts of `from` to `to`, and leaves `from` empty and unsold. */
void account_merge (struct account_line *to, struct account_line *from);
/* Drops and merges unsold lines until a row can hold the account. */
void account_compact (struct account_state *account);
bool account_same_source (const struct account_line *a, const struct account_line *b);
bool account_has (struct account_scope scope, const struct account_line *line);
/* NULL if the account has no such open invoice. */
struct account_invoice *account_find_invoice (struct account_state *account, uint64_t number);

typedef uint64_t account_measure (const struct account_line *line);
account_measure account_price, account_paid, account_allowed, account_written_off,
    account_due;               /* the price is after the discount */
account_measure account_claim; /* what is due or written off */
uint64_t account_sum (const struct account_state *account, struct account_scope scope, account_measure *measure);
uint64_t account_paid_by (const struct account_state *account, struct account_scope scope, size_t fund);
uint64_t account_allowed_by (const struct account_state *account, size_t fund);
/* Whose money the fund is, apart from tips. ACCOUNT_UNKNOWN if it has several payers. */
uint64_t account_payer_of (const struct account_state *account, size_t fund);
/* The credit of the invoice's payer. */
uint64_t account_invoice_credit (const struct account_state *account, uint64_t number);

/* ---- account_payers.c */

bool account_has_payer (const struct account_state *account, uint64_t payer);
/* Advances *payer to the next higher one. False after the last. */
bool account_next_payer (const struct account_state *account, uint64_t *payer);
/* The invoice that has the payer's present name. */
uint64_t account_name_of (const struct account_state *account, uint64_t payer);
void account_rename (struct account_state *account, uint64_t payer, uint64_t invoice);
/* Leaves so many units or, with 0 units, that amount on sold line i. A new line behind it gets the rest, and the money first.
 * False if that is no proper part of it, or the account is full. */
bool account_split (struct account_state *account, size_t i, uint64_t units, uint64_t amount_minor);
/* These return how much of the amount they have written off, or have made due again. */
uint64_t account_write_off (struct account_state *account, struct account_scope scope, uint64_t amount_minor);
uint64_t account_recover (struct account_state *account, struct account_scope scope, uint64_t amount_minor);

/* ---- account_follow.c */

/* Makes the sold lines those of the folio. They inherit payers, money and allowances from the lines that they replace.
 * It marks the invoices that this outdates. */
void account_follow (struct account_state *account, const struct folio *folio);

/* ---- account_settle.c. All but the last function record an event, and account_settle must follow. */

/* Turns as much of the amount as the fund has paid for these lines into allowances and credit. Returns how much. */
uint64_t account_allow (struct account_state *account, size_t fund, struct account_scope scope, uint64_t amount_minor);
/* Promises a refund: first of the fund's credit, and then as goodwill on what it has paid for. */
void account_refund (struct account_state *account, size_t fund, uint64_t amount_minor);
/* The payment was a mistake, and so was its goodwill beyond what was really handed back. */
void account_revoke (struct account_state *account, size_t fund, uint64_t handed_minor);
/* Enters or removes money until the lines have what the fund holds. */
void account_balance (struct account_state *account, size_t fund);
/* Promises the payer's money in the fund to another account: first credit, and then what has paid for anything but tips. */
void account_release (struct account_state *account, size_t fund, uint64_t payer, uint64_t amount_minor);
/* Takes the fund's money off all lines but its own tip and promised refunds, so that it enters again for the fund's payer. */
void account_reassign (struct account_state *account, size_t fund);
/* Adds the invoice, whose number its lines have been given, and makes them the payer's. */
void account_invoice (struct account_state *account, const struct invoice_covered *covered, uint64_t payer);
/* Gives an invoice's lines and payments to its successor, or with 0 takes the invoice out of the account. */
void account_replace_invoice (struct account_state *account, uint64_t number, uint64_t successor);

/* Follows the folio, unless that is NULL, and restores the invariants. */
void account_settle (struct account_state *account, const struct folio *folio);

#endif
