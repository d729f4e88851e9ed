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
 *      last lines. When they change, the invoice is reversed and issued again.
 *   6. An invoice of several bookings is open in all of them or in none. Invariant 5 holds for each booking's lines.
 *   7. The digits that end a label are the document's number, so no two labels are the same.
 *   8. An open invoice that has a label and is unpaid in a booking has a row in TABLE_INVOICE_UNPAID. Others may too.
 */
#ifndef MAITRED_NODE_SERVICES_INVOICE_INVOICE_H
#define MAITRED_NODE_SERVICES_INVOICE_INVOICE_H

#include "node/services/billing/billing.h"
#include "node/services/billing/folio/folio.h"
#include "schemas/generated/invoice.h"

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

/* Sets the subtotals and totals from the lines. */
void invoice_add_up (struct service_call *call, struct invoice *invoice);

/* Sets paid_minor from the total, due_minor and refunding_minor. */
void invoice_set_paid (struct invoice *invoice);
/* Sets converted_tax_minor, if it has an exchange rate. False if that is too large. */
bool invoice_convert_tax (struct invoice *invoice);
/* Loads an invoice of the bill's provider, narrowed to the bill's booking. */
bool invoice_load_part (struct service_call *call, const struct bill *bill, uint64_t number, struct invoice *invoice);
/* The number of a narrowed invoice's lines before those of its goodwill. */
size_t invoice_sold_lines (const struct invoice *part, const struct invoice_covered *covered);
/* The key of a row of TABLE_INVOICE_UNPAID. */
struct key invoice_due_key (const struct invoice_ref *ref, const struct id *about);
/* Issues the credit note for an open invoice. The caller takes the invoice out of its accounts. */
struct invoice invoice_reverse (
    struct service_call *call, const struct invoice *invoice, uint64_t unpaid_minor, struct bytes note);

#endif
