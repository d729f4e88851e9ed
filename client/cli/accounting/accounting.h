/* Invoices and reports, for people and for spreadsheets.
 *
 * Module: client/cli/accounting. It displays what the cluster answers, and adds nothing up.
 */
#ifndef MAITRE_CLI_ACCOUNTING_ACCOUNTING_H
#define MAITRE_CLI_ACCOUNTING_ACCOUNTING_H

#include "client/cli/names/show.h"

/* ---- show_invoices.c */

/* Prints an answer for people. Returns false if it is not about invoices. */
bool show_invoices (struct directory *directory, const struct method *method, const json_t *reply);

/* Fills an empty grid with a row for each tax rate of each invoice. Returns false if the answer is no list of invoices. */
bool invoices_fill_csv (struct grid *grid, const struct method *method, const json_t *reply);

/* Adds a cell such as "-12.50", without the currency. */
void invoices_add_amount (struct grid *grid, int64_t minor, struct bytes currency);

/* Adds a cell such as "7.50" for hundredths of a percent. */
void invoices_add_percent (struct grid *grid, uint64_t hundredths);

/* ---- show_till.c */

/* Prints an answer for people. Returns false if it is not about shifts. */
bool show_till (struct directory *directory, const struct method *method, const json_t *reply);

/* ---- show_reports.c */

/* True for a report. Its pages are always fetched, because only the last one has the totals. */
bool reports_has_method (const struct method *method);

/* Prints a whole report for people. Returns false if the answer is none. */
bool show_report (const struct method *method, const json_t *reply);

/* Fills an empty grid with a whole report, the totals last. Returns false if the answer is none. */
bool reports_fill_csv (struct grid *grid, const struct method *method, const json_t *reply);

#endif
