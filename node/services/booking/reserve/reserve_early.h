/* A party that is seated before its time takes its tables from the present slot on, for as long as it had booked.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 *
 * Invariants
 *   1. Only the times change. The prices, the fees and the cancellation terms stay as they were sold.
 *   2. While a reservation has `seated_early`, its items at that provider have not been moved since the check-in.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_EARLY_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_EARLY_H

#include "node/services/booking/reserve/reserve.h"

/* In both functions, `stages` are those that the items are about to have. They take and free the stock, and change
 * *booked, which the caller must then store. They return false after refusing, and have then changed nothing. */

/* For a check-in. It does nothing unless all items that are checked in are tables whose time has not begun. */
bool reserve_early_seat (struct service_call *call, struct reservation *booked, const uint64_t *stages);

/* For an undo. If it takes back an early check-in, the party gets its booked time again. */
bool reserve_early_undo (struct service_call *call, struct reservation *booked, uint64_t *stages);

#endif
