/* A reservation that runs out of lines sums its oldest charges. Released programs cannot read longer lists.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 *
 * Invariants
 *   1. A sum is a charge without a number. Its charges have one offer, VAT rate, payer and invoice.
 *   2. Each of them has a row of TABLE_CHARGE, so that it can still be voided, and keeps its entry in the folio.
 *   3. Summing changes no amount and no version, and issues no document.
 */
#ifndef MAITRED_NODE_SERVICES_BOOKING_RESERVE_RESERVE_CHARGES_H
#define MAITRED_NODE_SERVICES_BOOKING_RESERVE_RESERVE_CHARGES_H

#include "node/services/base/service_call.h"
#include "schemas/generated/reserve.h"

#define RESERVE_CHARGES_SUMMED_MAX 64 /* at once */

/* Runs the handler. If that finds the reservation's lines full, sums charges and runs it again. */
void reserve_charges_with_room (struct service_call *call, const struct id *reservation, service_apply *handler);

/* The highest number of a summed charge, or 0. */
uint64_t reserve_charges_last (struct service_call *call, const struct id *reservation);

/* Loads a summed charge and returns its sum; NULL if the reservation has neither. */
struct reserve_line *reserve_charges_load (
    struct service_call *call, const struct reservation *booked, uint64_t number, struct reserve_line *charge);

void reserve_charges_store (struct service_call *call, const struct id *reservation, const struct reserve_line *charge);

#endif
