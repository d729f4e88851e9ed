/* Checks a finished plan against the rest of the file and against what the business has, before anything is written.
 *
 * Invariants
 *   1. A check changes nothing in the plan. It only adds to the report, and names a line.
 *   2. One answer to each question keeps the present reading, so that a correct file can be imported.
 *   3. It stops a script only if the present reading is very probably wrong. See enum doubt.
 */
#ifndef MAITRE_IMPORT_PLAUSIBILITY_H
#define MAITRE_IMPORT_PLAUSIBILITY_H

#include "client/import/plan/bookings.h"
#include "client/import/plan/offers.h"

/* ---- plausibility.c */

void plausibility_check_offers (struct job *job, const struct offers_entry *entries, size_t count);
void plausibility_check_bookings (struct job *job, const struct booking *bookings, size_t count);
/* For a row that repeats an amount of its reference. Asks about the column if `first`, which has that reference too,
 * seems to be another booking. */
void plausibility_doubt_reference (struct job *job, const struct booking *first, const struct booking *booking);
/* Offers `meaning` in place of the column's present one. `contents` says what the column has, as `row` shows. */
void plausibility_doubt_column (struct job *job, enum doubt doubt, size_t column, const struct sheet_row *row,
    const char *contents, enum meaning meaning);

/* ---- plausibility_ignored.c */

/* After the other checks. Names the ignored columns with values that those have not named. */
void plausibility_check_ignored (struct job *job);

/* ---- plausibility_amounts.c */

/* Remembers how an amount was read. */
void plausibility_add_amount (struct job *job, const struct sheet_row *row, size_t column, const struct amount *amount,
    const char *currency, uint64_t minor);
/* Warns of an amount that is far from what is usual, and asks a person once for all rows with this finding. */
void plausibility_doubt_amount (struct job *job, const struct sheet_row *row, const char *finding);
/* Compares these amounts with each other. */
void plausibility_check_amounts (struct job *job);

#endif
