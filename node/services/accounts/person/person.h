/* All that a shard keeps about a person: told to him, and emptied when he is to be forgotten.
 *
 * Room: node/services/accounts/person, pure; internal to the services. Ownership: as service_call.h says.
 *
 * Erasing empties what says who somebody is: names, logins, addresses, notes, messages, who did what in the feed. Bookings and orders stay
 * with their units and prices, under the customer's number, so that the counters and the books are right. It goes in steps, each an
 * entry of its own that may be repeated: whoever is interrupted begins again.
 */
#ifndef MAITRED_NODE_SERVICES_PERSON_PERSON_H
#define MAITRED_NODE_SERVICES_PERSON_PERSON_H

#include "node/services/base/service_call.h"
#include "node/services/billing/folio/folio.h"

#define PERSON_STEP_ROWS_MAX 200   /* bookings, orders or conversations that one entry empties */
#define PERSON_STEP_TEXTS_MAX 1000 /* messages or events */

/* How far one has come: through the tables that person_place.c lists, row by row. */
struct person_place {
    uint8_t stage;
    bool started;    /* behind the row `after` */
    struct id after; /* of the stage's rows */
    uint64_t number; /* within the next row: a message */
};

#define PERSON_PLACE_BYTES 26

/* False for bytes that are no place. */
bool person_place_read (struct bytes cursor, struct person_place *place);
struct bytes person_place_write (struct service_call *call, const struct person_place *place);

service_apply person_export_read;      /* person_export.c */
service_apply person_erase_apply;      /* person_erase.c */
service_apply person_get_contact_read; /* person_contact.c, as the two below */
service_apply person_update_reservation_apply;
service_apply person_update_order_apply;

/* ---- person_booking.c */

/* Whether a provider needs the booking's contact to collect what is due, so that the customer cannot erase it. */
bool person_is_debtor (struct service_call *call, struct folio_booking booking);

service_apply person_export_booking_read, person_erase_booking_apply, person_record_apply, person_log_read;

#endif
