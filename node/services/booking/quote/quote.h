/* Quotes for a new reservation, a move and a cancellation.
 *
 * Module: node/services/booking/quote, pure; internal to the services. Ownership: as service_call.h says.
 *
 * A quote runs the real handler as a trial (trial/trial.h), and describes the reservation that it leaves behind. For
 * items in other shards, the leader asks those shards as it does for the real call (txn/txn.h), but with txn.Quote in
 * place of txn.Prepare, and then repeats the read with their votes.
 *
 * Invariants
 *   1. A quote is refused exactly as the real call would be on the same state, except that an anonymous caller may
 *      quote a new reservation, and is then treated as a customer who has booked nothing yet.
 *   2. The amounts of the lines add up to the total, and so do the amounts of the taxes.
 *   3. A quote shows only the items that reserve.Get would show its caller.
 */
#ifndef MAITRED_NODE_SERVICES_QUOTE_QUOTE_H
#define MAITRED_NODE_SERVICES_QUOTE_QUOTE_H

#include "node/services/base/service_call.h"

service_apply quote_create_read;
service_apply quote_move_read;
service_apply quote_cancel_read;
service_apply quote_part_read;

#endif
