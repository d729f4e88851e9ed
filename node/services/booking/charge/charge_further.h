/* The charges for which a reservation has no more lines. Released programs cannot read longer lists.
 *
 * Module: node/services/booking/charge, pure; internal to that folder.
 *
 * Invariants
 *   1. Each of them has a row of TABLE_CHARGE and an entry in the folio, so a charge costs the same however many there are.
 *   2. The reservation has their sum for each provider and VAT rate, as a charge without a number.
 */
#ifndef MAITRED_NODE_SERVICES_BOOKING_CHARGE_CHARGE_FURTHER_H
#define MAITRED_NODE_SERVICES_BOOKING_CHARGE_CHARGE_FURTHER_H

#include "node/services/booking/stay/reserve_record.h"

#define CHARGE_FURTHER_MOVED_MAX 32 /* lines that a full reservation frees, so that it can still be changed */

/* Charges that have been added to the sums, and have no row yet. */
struct charge_further {
    size_t count;
    struct reserve_line list[CHARGE_FURTHER_MOVED_MAX + 1];
};

/* The highest number among the rows, or 0. */
uint64_t charge_further_last (struct service_call *call, const struct id *reservation);

bool charge_further_load (
    struct service_call *call, const struct id *reservation, uint64_t number, struct reserve_line *charge);
void charge_further_store (struct service_call *call, const struct id *reservation, const struct reserve_line *charge);

/* The line that has the sum for such a charge, or NULL. */
struct reserve_line *charge_further_sum (
    struct service_call *call, const struct reservation *booked, const struct reserve_line *charge);

/* Adds the charge to its sum, and writes nothing. The lines have room for all that they can be. False if none is free. */
bool charge_further_add (struct service_call *call, struct reservation *booked, const struct reserve_line *charge,
    struct charge_further *added);

#endif
