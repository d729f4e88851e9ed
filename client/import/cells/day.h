/* Dates in a spreadsheet: what schemas/formats/date.h reads, date serials, and months in other European languages.
 *
 * Module: client/import/cells. Thread safety: no state.
 */
#ifndef MAITRE_IMPORT_DAY_H
#define MAITRE_IMPORT_DAY_H

#include "schemas/formats/date.h"

enum date_verdict day_read (const char *text, enum date_order order, struct date *date);

/* Sets the time of day from a text such as "19:30", "7:30 pm" or "19h30". */
bool day_read_time (const char *text, struct date *date);

#endif
