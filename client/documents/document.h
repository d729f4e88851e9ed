/* An invoice or credit note as a page for printing, and as an electronic invoice. The gateway, the web site, mails and
 * the command line all hand out these two.
 *
 * Module: client/documents. It calls nobody. Thread safety: no shared state.
 */
#ifndef MAITRED_CLIENT_DOCUMENTS_DOCUMENT_H
#define MAITRED_CLIENT_DOCUMENTS_DOCUMENT_H

#include <stdio.h>

#include "schemas/generated/invoice.h"

/* ---- document_html.c. Every text is escaped, and the page loads nothing. */

/* A whole page with one document. */
void document_html (FILE *out, const struct invoice *invoice);

/* The same in parts; `single` is NULL for a list. A logo also shows on the provider's other documents in the page. */
void document_html_begin (FILE *out, const struct invoice *single);
void document_html_add (FILE *out, const struct invoice *invoice);
void document_html_end (FILE *out);

/* ---- document_ubl.c: EN 16931 in UBL 2.1 */

/* Why it cannot be an electronic invoice, and what to do; NULL if it can. */
const char *document_ubl_obstacle (const struct invoice *invoice);

/* False if it could not be written. Precondition: there is no obstacle. */
bool document_ubl (FILE *out, const struct invoice *invoice);

/* ---- document_text.c */

/* A short text, which lives until the end of the expression that makes it. */
struct document_text {
    char s[96];
};

/* The translation into the invoice's language, or else the text itself. */
const char *document_word (const struct invoice *invoice, const char *english);

/* With the texts that the cluster has made up translated, such as "Cancellation fee". */
struct bytes document_line_name (const struct invoice *invoice, const struct invoice_line *line);
struct bytes document_note (const struct invoice *invoice);

/* Why its lines at 0 % have no VAT; empty if it does not say. */
#define DOCUMENT_EXEMPTION_SIZE 500
struct bytes document_exemption (const struct invoice *invoice, char out[DOCUMENT_EXEMPTION_SIZE]);

/* A number as it is printed: its label, if it has one. */
struct document_text document_label (struct bytes label, uint64_t number);

/* "Invoice RE-2027-0012", and "RE-2027-0012.xml". */
struct document_text document_title (const struct invoice *invoice);
struct document_text document_file_name (const struct invoice *invoice, const char *ending);

/* "-12.50" for -1250 with two decimals. */
struct document_text document_decimal (int64_t number, unsigned decimals);

/* The decimals of its tax currency. */
unsigned document_tax_decimals (const struct invoice *invoice);

/* A line's amount without VAT. Those of one rate add up to its subtotal exactly. */
int64_t document_line_net (const struct invoice *invoice, size_t line);

/* The reference of the line's booking. */
struct bytes document_line_reference (const struct invoice *invoice, size_t line);

#endif
