/* What the values mean in the three columns that have a booking's status, its payment status and the type of its row.
 *
 * Invariant: a value is known, answered or asked about. None is guessed.
 */
#ifndef MAITRE_IMPORT_STATUSES_H
#define MAITRE_IMPORT_STATUSES_H

#include "client/import/plan/job.h"

/* The first of each column is also what an empty cell means. */
enum row_status {
    ROW_CONFIRMED,
    ROW_CHECKED_IN,
    ROW_CHECKED_OUT,
    ROW_CANCELLED,
    ROW_UNPAID,
    ROW_PAID,
    ROW_BOOKING,
    ROW_OTHER,
    ROW_UNKNOWN,
};

/* Reads the answers, and lists the file's values in the report. False ends the import. */
bool statuses_open (struct job *job);
/* What the text means in the column with this meaning. */
enum row_status statuses_find (struct job *job, enum meaning column, const char *text);
/* The same without the answers. */
enum row_status statuses_known (enum meaning column, const char *text);
/* statuses_find for a row's cell. With ROW_UNKNOWN, it has asked or reported a problem. */
enum row_status statuses_read (struct job *job, const struct sheet_row *row, enum meaning column);
/* "Reservation" and the like. */
bool statuses_names_booking (const char *text);
/* "Paid by card" and the like. */
bool statuses_mentions_payment (const char *text);

#endif
