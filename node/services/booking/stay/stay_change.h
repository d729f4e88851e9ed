/* What happens to the stays when a reservation is made or changed: their terms, and the fees.
 *
 * Module: node/services/booking/stay, pure; internal to the services. Results live in the call's arena.
 *
 * Invariants
 *   1. Each provider is treated by itself, so neither other providers nor shards change a fee.
 *   2. A change costs at most what cancelling would. A customer's change and the cancellation after it cost at least that.
 *   3. After a change by the desk, cancelling is neither final sooner nor dearer, counting the fee for the change. A
 *      rate plan that is new in the reservation is exempt, and so is a change with `usual_terms`.
 *   4. Shortening or cancelling a no-show leaves the sum owed as it is, apart from mandatory extras.
 *   5. A posted charge stays owed until it is voided or waived.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_STAY_CHANGE_H
#define MAITRED_NODE_SERVICES_STAY_STAY_CHANGE_H

#include "node/services/booking/stay/stay_end.h"
#include "node/services/pricing/pricing.h"

/* Whether the offer has any terms. */
bool stay_offer_has_terms (const struct offer_head *head);

/* Gives a new reservation, which has its items and lines, its stays. */
void stay_sell (struct service_call *call, struct reservation *reservation);

/* Before new items are priced: tells pricing which items have a gap between them, and which nights are fixed. */
void stay_prepare_pricing (const struct stay_list *before, struct pricing_input *input);

/* `changed` is a copy of the old reservation with its new items, stages and lines. Gives it its stays and fees, and lowers
 * its discount by what the fees have counted. False after refusing: WINDOW, NOT_YOURS, TOO_MANY_PRICES. */
bool stay_change (const struct stay_list *before, const struct pricing_input *input, struct stay_fees fees,
    struct reservation *changed);

#endif
