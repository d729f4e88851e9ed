/* Invoices and credit notes: what a provider has sold in reservations or orders, as a numbered document.
 *
 * Module: node/services/billing/invoice, pure; internal to the services. What is loaded lives in the call's arena.
 *
 * An invoice is open until a credit note reverses it. A new invoice lists what the booking's open invoices do not, so a
 * charge that is posted later gets an invoice of its own. When a booking changes so that an open invoice lists something
 * that is no longer sold, the entry that changes it also issues the credit note.
 *
 * Invariants
 *   1. A provider's invoices and credit notes are numbered together (../numbering.h), and their days never decrease.
 *   2. A stored invoice or credit note is never changed or removed, not even when its customer is erased.
 *   3. The lines add up to the subtotals, and the subtotals to the totals. VAT is rounded once for each rate.
 *   4. An invoice has at most one credit note, whose amounts are the opposite of its own.
 *   5. Each line of an open invoice is a line of its booking and is on no other open invoice. The open invoices of a
 *      provider add up to at most what the booking owes it. Goodwill refunds are the exception: they are an invoice's
 *      last lines, and its coverage does not count them, so a later refund reverses no invoice.
 *   6. An invoice of several bookings is open in all of them or in none. Invariant 5 holds for each booking's lines.
 *   7. The digits that end a label are the document's number, so no two labels are the same.
 *   8. An open invoice that has a label and is unpaid in a booking has a row in TABLE_INVOICE_UNPAID. Others may too.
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

/* The number as it is printed. */
struct bytes invoice_label (struct service_call *call, const struct invoice *invoice);

static inline size_t invoice_bookings_count (const struct invoice *invoice)
{
    return invoice->has_bookings ? invoice->bookings_count : 1;
}

static inline const struct id *invoice_about (const struct invoice *invoice, size_t i)
{
    return invoice->has_bookings ? &invoice->bookings[i].about : &invoice->about;
}

/* Under whom it is in TABLE_INVOICE_OF. Returns their number. */
#define INVOICE_SUBJECTS_MAX (3 + 2 * INVOICE_BOOKINGS_COUNT_MAX)
size_t invoice_subjects (const struct invoice *invoice, const struct id *subjects[INVOICE_SUBJECTS_MAX]);

/* Cuts the lines and the total down to those of one of its bookings. */
void invoice_narrow (struct invoice *invoice, const struct id *about);

/* The defaults if the provider has none. */
struct invoice_settings invoice_settings_load (struct service_call *call, const struct id *provider);

/* Sets `mailed_to`. */
void invoice_show_mails (struct service_call *call, struct invoice *invoice);

/* The booking's open invoices, with room for one more. */
void invoice_coverage_load (struct service_call *call, const struct id *about, struct invoice_coverage *coverage);
void invoice_coverage_store (
    struct service_call *call, const struct id *about, const struct invoice_coverage *coverage);

/* The position of an invoice in the coverage, or the number of its invoices. */
size_t invoice_coverage_find (const struct invoice_coverage *coverage, const struct id *provider, uint64_t number);

/* Sets the subtotals and totals from the lines. */
void invoice_add_up (struct service_call *call, struct invoice *invoice);

/* ---- what is paid: invoice_due.c */

/* Divides what the booking has paid among the provider's open invoices, and sets what is unpaid of each. One with the
 * number 0 is about to be issued, and gets its passed_minor. It renews kept_minor in memory. */
void invoice_due_divide (struct service_call *call, const struct bill *bill, struct invoice_coverage *coverage,
    uint64_t unpaid_minor[INVOICE_COVERAGE_INVOICES_COUNT_MAX]);

/* What is unpaid of an open invoice's lines in one of its bookings. */
uint64_t invoice_due_in (struct service_call *call, const struct invoice *invoice, const struct id *about);

/* A new invoice takes over the payments of the reversed invoices that it replaces. */
void invoice_due_inherit (struct service_call *call, const struct bill *bill, const struct invoice_covered *covered);

struct key invoice_due_key (const struct invoice_ref *ref, const struct id *about);

/* Keeps invariant 8 and stores each kept_minor, after the booking's money or invoices have changed. */
void invoice_due_follow (struct service_call *call, const struct id *about);

/* invoice_surplus.c. `before` and `unpaid_minor` are from before the change. It uses the changed folio up. */
void invoice_surplus_refund (struct service_call *call, struct folio *folio, const struct invoice_coverage *before,
    const uint64_t *unpaid_minor);

/* ---- what is invoiced: invoice_coverage.c */

/* Issues the credit note for an open invoice, and takes the invoice out of its bookings' coverage. */
struct invoice invoice_reverse (struct service_call *call, const struct invoice *invoice, struct bytes note);

/* Takes what the invoice lists out of the folio, and its total off `owed_minor`. False, and the folio is unchanged, if some
 * of it is not there. */
bool invoice_coverage_match (struct service_call *call, struct folio *folio, const struct invoice_covered *covered);

/* A bit for each of the open invoices that no longer matches the stored booking. */
uint32_t invoice_coverage_outdated (
    struct service_call *call, const struct id *about, const struct invoice_coverage *coverage);

/* Reverses the invoices that the stored reservation or order has outdated. */
void invoice_follow (struct service_call *call, const struct id *about);

#endif
