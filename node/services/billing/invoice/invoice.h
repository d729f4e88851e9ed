/* Invoices and credit notes: what a provider has sold in one reservation or order, as a numbered document.
 *
 * Module: node/services/billing/invoice, pure; internal to the services. What is loaded lives in the call's arena.
 *
 * An invoice is open until a credit note reverses it. A new invoice lists what the booking's open invoices do not, so a
 * charge that is posted later gets an invoice of its own. When a booking changes so that an open invoice lists something
 * that is no longer sold, the entry that changes it also issues the credit note.
 *
 * Invariants
 *   1. A provider's invoices and credit notes are numbered together (../series.h), and their days never decrease.
 *   2. A stored invoice or credit note is never changed or removed, not even when its customer is erased.
 *   3. The lines add up to the subtotals, and the subtotals to the totals. VAT is rounded once for each rate.
 *   4. An invoice has at most one credit note, whose amounts are the opposite of its own.
 *   5. Each line of an open invoice is a line of its booking and is on no other open invoice. The open invoices of a
 *      provider add up to at most what the booking owes it. Goodwill refunds are the exception: they are an invoice's
 *      last lines, and its coverage does not count them, so a later refund reverses no invoice.
 */
#ifndef MAITRED_NODE_SERVICES_INVOICE_INVOICE_H
#define MAITRED_NODE_SERVICES_INVOICE_INVOICE_H

#include "node/services/billing/billing.h"
#include "node/services/billing/folio/folio.h"
#include "schemas/generated/invoice.h"

service_recount invoice_recount;

/* ---- stored documents: invoice_store.c */

struct invoice_ref {
    struct id provider;
    uint64_t number;
};

/* The key of a row of TABLE_INVOICE or TABLE_INVOICE_CREDITED. */
struct key invoice_key (enum table table, const struct invoice_ref *ref);

/* The key of a row of TABLE_INVOICE_OF. */
struct key invoice_index_key (const struct id *subject, const struct invoice_ref *ref);

/* Loads a document and sets `credited_by`. False when there is none. */
bool invoice_load (struct service_call *call, const struct invoice_ref *ref, struct invoice *invoice);

/* The provider's highest number; 0 if it has issued nothing. */
uint64_t invoice_last_number (struct service_call *call, const struct id *provider);

/* Advances *ref to the next document in the index of a customer or booking. A zeroed *ref is before the first one. */
bool invoice_next_of (struct service_call *call, const struct id *subject, struct invoice_ref *ref);

/* Sets the time and the day of issue. */
void invoice_date (struct service_call *call, struct invoice *invoice);

/* Gives a dated document the next number, and stores it. */
void invoice_issue (struct service_call *call, struct invoice *invoice);

/* Issues the credit note for an open invoice. The caller takes the invoice out of its booking's coverage. */
struct invoice invoice_reverse (struct service_call *call, const struct invoice *invoice, struct bytes note);

/* Sets the subtotals and totals from the lines. */
void invoice_add_up (struct service_call *call, struct invoice *invoice);

/* ---- what is invoiced: invoice_coverage.c */

/* The booking's open invoices, with room for one more. */
void invoice_coverage_load (struct service_call *call, const struct id *about, struct invoice_coverage *coverage);
void invoice_coverage_store (
    struct service_call *call, const struct id *about, const struct invoice_coverage *coverage);

/* Takes what the invoice lists out of the folio, and its total off `owed_minor`. False, and the folio is unchanged, if some
 * of it is not there. */
bool invoice_coverage_match (struct service_call *call, struct folio *folio, const struct invoice_covered *covered);

/* A bit for each of the open invoices that no longer matches the stored booking. */
uint32_t invoice_coverage_outdated (
    struct service_call *call, const struct id *about, const struct invoice_coverage *coverage);

/* Reverses the invoices that the stored reservation or order has outdated. */
void invoice_follow (struct service_call *call, const struct id *about);

#endif
