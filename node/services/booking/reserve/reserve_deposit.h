/* Deposits: what a customer must have paid before a booking is confirmed.
 *
 * Module: node/services/booking/reserve, pure; internal to the services.
 *
 * Invariants
 *   1. A deposit is a part of the price, and is paid to its own provider. Fees are owed on top of it.
 *   2. The shard of a part checks that part's deposit while it prepares the confirmation or move. Until that is decided,
 *      the part's payments cannot be cancelled.
 *   3. A provider with a deposit answers a request itself, and approves it only once that is paid.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_DEPOSIT_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_DEPOSIT_H

#include "node/services/booking/reserve/reserve.h"
#include "schemas/generated/txn.h"

/* Whether a customer must pay this provider a deposit, or the whole price, first. */
bool reserve_deposit_is_asked (
    struct service_call *call, const struct reservation *reservation, const struct id *provider);

/* False after refusing (WRONG_STATE) to cancel a payment on which an approval relies. */
bool reserve_deposit_may_cancel (
    struct service_call *call, const struct reservation *reservation, const struct payment *payment);

/* What is left to pay of the provider's deposit and fees; 0 if it has no deposit. */
uint64_t reserve_deposit_unpaid (
    struct service_call *call, const struct reservation *reservation, const struct id *provider);

/* Whether its customer has paid enough to confirm it, whoever the caller is. Refuses nothing. */
bool reserve_customer_has_paid (struct service_call *call, const struct reservation *reservation);

/* The same for a whole, with the deposits of its parts. */
bool reserve_deposits_are_paid (struct service_call *call, const struct reservation *whole);

/* Whether the provider's deposit is higher than in the stored version of the reservation. */
bool reserve_deposit_grows (struct service_call *call, const struct reservation *moved, const struct id *provider);

/* The deposits of all providers, including the parts in other shards. For a prepaid offer it is its provider's price. */
uint64_t reserve_deposit_total (struct service_call *call, const struct reservation *reservation);

/* The deposits of the parts alone. What has been paid of them is not known here. */
uint64_t reserve_deposit_of_parts (const struct reservation *whole);

/* Tells the whole a part's deposit, and what its no-show would cost. */
void reserve_deposit_describe (
    struct service_call *call, const struct reservation *part, struct reservation_part *described);

/* Whether another shard must agree before the hold is confirmed. */
bool reserve_deposit_is_elsewhere (const struct reservation *held);

/* Returns the items of this shard and of all parts, in the arena. */
size_t reserve_deposit_all_items (
    struct service_call *call, const struct reservation *whole, struct reserve_item **items);

/* False after refusing (NOT_PAID) a part that is being prepared without its deposit. */
bool reserve_deposit_check_part (struct service_call *call, const struct txn_prepare_request *request,
    const struct reservation *part, const struct reserve_basket *basket);

#endif
