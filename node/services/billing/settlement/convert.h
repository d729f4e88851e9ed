/* Accounts in the rows of cluster version 4, which have no lines: bills, invoice coverage and receipt balances.
 *
 * Module: node/services/billing/settlement, pure. Only this code matches a line by its name.
 *
 * Invariants
 *   1. A converted account has the bill's amounts, and what release 0.4.0 shows as unpaid of each invoice. Which payment
 *      paid which line is a guess from the receipts, and equal lines go to the invoices in order.
 *   2. Release 0.4.0 can go on from whatever convert_store writes. */
#ifndef MAITRED_NODE_SERVICES_BILLING_SETTLEMENT_CONVERT_H
#define MAITRED_NODE_SERVICES_BILLING_SETTLEMENT_CONVERT_H

#include "node/services/billing/settlement/settlement.h"

/* ---- convert_coverage.c */

/* What no invoice has taken of a folio: the amount of a fee or discount, or 1 for any other posting. */
struct convert_rest {
    const struct folio *folio;
    uint64_t left[FOLIO_LINES_MAX], owed_minor;
};

struct convert_rest convert_rest_of (const struct folio *folio);
/* Takes what the invoice lists. False, and nothing is taken, if some of it is not there. */
bool convert_match (struct service_call *call, struct convert_rest *rest, const struct invoice_covered *covered);
/* The provider's open invoices, or with `others` those of the other providers. */
struct invoice_coverage convert_coverage (
    struct service_call *call, const struct id *about, const struct id *provider, bool others);
/* Divides what the stored bill has been paid among the provider's open invoices. */
void convert_unpaid (struct service_call *call, const struct bill *bill, const struct invoice_coverage *coverage,
    uint64_t unpaid_minor[ACCOUNT_INVOICES_MAX]);
/* What that will give for one of the account's invoices, once the account is stored. */
uint64_t convert_due (const struct account_state *account, size_t position);
/* The goodwill that the fund's payment can store. All of that counts for the invoice that the payment names. */
uint64_t convert_given (const struct account_state *account, size_t fund);

/* Writes the account's coverage and posted goodwill, or removes them. */
void convert_store (struct settlement *settlement, bool removes);

/* ---- convert_load.c */

void convert_load (struct settlement *settlement);

/* ---- convert_part.c: for a part that has no stored bill of the provider yet */

/* The goodwill that earlier releases have left on earlier parts of the same booking, and that counts for this bill. */
uint64_t convert_part_goodwill (struct service_call *call, const struct reservation *part, const struct bill *bill);
/* Moves that amount from the earlier parts' bills to the account. */
void convert_part_inherit (struct settlement *settlement, uint64_t given_minor);

#endif
