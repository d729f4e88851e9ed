/* maitre catalog import and maitre reserve import: their options, the preview and the questions. client/import does the
 * work.
 *
 * Module: client/cli/imports.
 */
#ifndef MAITRE_CLI_IMPORTS_IMPORTS_H
#define MAITRE_CLI_IMPORTS_IMPORTS_H

#include "client/cli/base/cli.h"

int imports_offers (struct cli *cli);
int imports_bookings (struct cli *cli);

/* ---- imports_show.c: parts of a report, for people */

void imports_show_columns (const json_t *report);
/* The changes, at most `most` of them, the notes, and the sums. */
void imports_show_preview (const json_t *report, size_t most);
/* The notes from that position on. Those that arise in writing follow those of the preview. */
void imports_show_notes (const json_t *report, size_t first);
/* On standard error: the "problems" or the rows that are "unfit". */
void imports_show_faults (const json_t *report, const char *list, const char *path);
/* Numbers the choices for a person at a terminal; otherwise it shows the option for each, on standard error. */
void imports_show_question (const json_t *question, bool numbered);

#endif
