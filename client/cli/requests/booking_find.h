/* Guests by name: their bookings and orders without an id.
 *
 * Room: client/cli/requests.
 */
#ifndef MAITRE_BOOKING_FIND_H
#define MAITRE_BOOKING_FIND_H

#include "client/cli/names/directory.h"

/* What people read in the place of an id, which it writes to `out` and returns. */
const char *booking_reference (const struct id *id, char out[ID_TEXT_LEN + 1]);

enum booking_what { BOOKING_RESERVATION = 1, BOOKING_ORDER = 2, BOOKING_ANY = 3 };

/* The one reservation, or order, that "Ann Daly", "Ann Daly, 24 Dec 2026" its reference, or the last digits of its id mean. CLI_OK, else an exit code after a
 * complaint, which lists whom an ambiguous word may mean. */
int booking_find (struct directory *directory, enum booking_what what, const char *word, struct id *found);

/* The business or else the offer with this name, or else the booking or order with this reference. */
int booking_find_anything (struct directory *directory, const char *word, struct id *found);

/* The customer of the bookings and orders with this name or reference. Complains likewise if they are of several guests. */
int booking_find_guest (struct directory *directory, const char *word, struct id *found);

/* The same for a payment of it, where only one counts. */
int payment_find (struct directory *directory, const char *word, struct id *found); /* payment_find.c */

#endif
