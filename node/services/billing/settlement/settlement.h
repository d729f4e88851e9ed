/* Loads an account (../account/account.h), and carries out what settling it decides: steps of payments, credit notes,
 * receipts and lines of the journal.
 *
 * Module: node/services/billing/settlement, pure; internal to the services. It is the only way from a booking to its
 * money. A settlement lives in the call's arena. Open it before the booking or a payment changes, and close it afterwards. */
#ifndef MAITRED_NODE_SERVICES_BILLING_SETTLEMENT_SETTLEMENT_H
#define MAITRED_NODE_SERVICES_BILLING_SETTLEMENT_SETTLEMENT_H

#include "node/services/billing/account/account.h"
#include "node/services/base/changes/changes.h"
#include "node/services/billing/invoice/invoice.h"

struct settlement {
    struct service_call *call;
    struct folio_booking booking;
    struct account_state account;
    struct payment *payments;        /* that of fund f is payments[f - 1] */
    struct posted_goodwill goodwill; /* what the journal has */
    uint64_t written_off_minor;      /* likewise */
    struct bytes currency;           /* of that */
    size_t other_invoices;           /* of other providers, if they count towards the same limit */
    bool is_stored;                  /* it has a row, and was not converted from those of cluster version 4 */
    bool is_frozen;                  /* billing.h, invariant 5 */
    const struct id *actor;          /* for the journal; NULL if the cluster acts by itself */
};

/* ---- account_store.c: the only code that knows the cluster version */

/* It writes nothing. */
struct settlement *settlement_open (struct service_call *call, struct folio_booking booking, const struct id *provider);
/* The same for a stored booking. `kind` is a bill_kind or 0. NULL on corruption. */
struct settlement *settlement_load (
    struct service_call *call, const struct id *about, uint64_t kind, const struct id *provider);
/* False if the provider has surely never invoiced the booking. */
bool settlement_exists (struct service_call *call, const struct id *about, const struct id *provider);
/* Sets the goodwill of the folio's postings. Returns how much work that was, in rows. */
size_t settlement_add_goodwill (struct service_call *call, struct folio_booking booking, struct folio *folio);
/* What is unpaid of an open invoice's lines in one of its bookings. */
uint64_t settlement_unpaid (struct service_call *call, const struct invoice *invoice, const struct id *about);
/* With its bad debts, which no document shows as paid. */
uint64_t settlement_claim (struct service_call *call, const struct invoice *invoice, const struct id *about);
/* The same for the invoice at that position in an account that is not stored yet. */
uint64_t settlement_due (const struct settlement *settlement, size_t position);
/* Outdates the invoices that the cluster version cannot keep open. */
void account_store_check (struct settlement *settlement, const struct folio *folio);
/* Sets what the version keeps of the account in a payment. True if that changes it. */
bool account_store_payment (struct settlement *settlement, size_t fund);
void account_store (struct settlement *settlement);

/* ---- settlement_fund.c */

/* 0 if the account has no such payment. */
size_t settlement_fund (const struct settlement *settlement, const struct id *payment);
/* Takes over a payment that the caller has changed, and returns its fund. */
size_t settlement_update (struct settlement *settlement, const struct payment *payment);
/* The payer with that name, or else `otherwise`. Only a request without an id needs it, and an invoice of an earlier release. */
uint64_t settlement_payer (const struct settlement *settlement, struct bytes buyer_name, uint64_t otherwise);
/* Empty for the guest. */
struct bytes settlement_payer_name (const struct settlement *settlement, uint64_t payer);
uint64_t settlement_invoice_payer (const struct settlement *settlement, const struct invoice *invoice);
/* Begins the capture, void or refund that the account has decided. True if that changes the payment. */
bool settlement_plan_step (struct settlement *settlement, size_t fund);

/* ---- settlement.c */

/* Settles the account with settlement->booking, and stores all that follows. */
void settlement_close (struct settlement *settlement);
/* After a booking has been stored again. `refunding` is NULL, or the payment that refunds what was taken off an order. */
void settlement_follow (
    struct service_call *call, struct folio_booking before, struct folio_booking after, const struct id *refunding);
/* Issues the credit note for an open invoice. */
struct invoice settlement_credit (struct service_call *call, const struct invoice *invoice, struct bytes note);

/* ---- settlement_pool.c */

/* Whether the fund's money is captured, and no step holds it. */
bool settlement_is_movable (const struct settlement *settlement, size_t fund);
/* The payer's credit in such funds. */
uint64_t settlement_credit_of (const struct settlement *settlement, uint64_t payer);
/* How many more payments the booking can have. */
size_t settlement_payments_left (struct service_call *call, const struct bill *bill);

/* What the payer of an invoice has and owes in each of its bookings. */
struct settlement_pool {
    size_t count;
    struct pool_booking {
        struct id about;
        uint64_t payer, credit_minor, due_minor;
    } bookings[INVOICE_BOOKINGS_COUNT_MAX];
};
/* True if some credit should move. */
bool settlement_pool_open (struct service_call *call, const struct invoice_ref *ref, struct settlement_pool *pool);

/* ---- settlement_money.c */

/* Records a capture or refund that is done, or a refund that has come back: that one has its refund receipt already. The
 * stored payment does not show it yet. Returns the number of its receipt, or 0 if the settlement is NULL. */
uint64_t settlement_money_moved (
    struct settlement *settlement, const struct payment *payment, const struct pay_step *step);

/* ---- settlement_goodwill.c */

/* Posts the change of the allowances to the journal. Earlier days stay as they were. */
void settlement_post_goodwill (struct settlement *settlement);
/* The same for what is written off. */
void settlement_post_write_off (struct settlement *settlement);
/* Appends a line for each VAT rate at which the lines with that invoice number have allowances. Returns their sum. */
uint64_t settlement_list_goodwill (const struct settlement *settlement, uint64_t number, struct invoice *invoice);

/* ---- settlement_charges.c: for reserve_charges.h */

/* Charges may be summed only if this is the same for them. */
uint64_t settlement_charge_group (const struct settlement *settlement, const struct reserve_line *charge);
/* `sum` includes the charge already. */
void settlement_sum_charge (
    struct settlement *settlement, const struct reserve_line *charge, const struct reserve_line *sum);

service_recount account_recount;
service_recount invoice_recount;

/* ---- settlement_lapsed.c */

/* Notes in the record which goodwill and fees the change ends. False if that cannot all be restored. */
bool settlement_find_lapsed (struct service_call *call, struct folio_booking before, struct folio_booking after,
    const struct id *provider, struct change_record *change);

struct settlement_undo {
    const struct id *provider;
    const struct change_record *change;
    bool is_done;
};

/* Before the account follows the restored booking. Does nothing to another account. */
void settlement_restore_lapsed (struct settlement *settlement, struct settlement_undo *undo);

/* ---- settlement_fees.c */

/* Fills the account's charges. `before` is NULL for an order; the settlement has the changed booking already. */
void settlement_find_charges (struct settlement *settlement, const struct reservation *before);

#endif
