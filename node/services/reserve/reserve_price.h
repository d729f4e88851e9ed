/* What the units of a reservation cost: those that it had before keep their price, others cost today's.
 *
 * Room: node/services/reserve, pure; internal to the services. Ownership: a bill lives in the arena of its call.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_PRICE_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_PRICE_H

#include "node/services/stock/offer.h"
#include "schemas/generated/reserve.h"

struct reserve_bill;

/* An empty bill. `old` is the reservation whose units are exchanged, or NULL; the bill borrows it. */
struct reserve_bill *reserve_bill_new (struct service_call *call, const struct reservation *old);

enum reserve_bill_verdict {
    RESERVE_BILL_FINE,
    RESERVE_BILL_TOO_LARGE, /* the total passes 64 bits */
    RESERVE_BILL_TOO_MANY,  /* more prices than a reservation keeps */
};

/* Adds the next item. *added is the first bucket in which it takes more than `old` had left, UINT64_MAX: in none. Of units that are not all
 * kept the cheapest are. */
enum reserve_bill_verdict reserve_bill_add (
    struct reserve_bill *bill, const struct offer_head *head, const struct reserve_item *item, uint64_t *added);

/* Total, prices and cancellation terms of all items added. The reservation has these items already. */
void reserve_bill_put (const struct reserve_bill *bill, struct reservation *reservation);

#define RESERVE_PRICE_LINES_MAX RESERVATION_LINES_COUNT_MAX

/* Writes the lines of the items in this shard as they were sold, and returns their number. `lines` has room for
 * RESERVE_PRICE_LINES_MAX. Their amounts add up to the price of these items. Each line names an offer of the provider
 * to which it is owed. What a line earns is amount_minor less discount_minor; summed over all lines but the discount
 * lines, that is the same total. */
size_t reserve_price_lines (struct service_call *call, const struct reservation *priced, struct reserve_line *lines);

/* False after refusing (PRICE_CHANGED) a call whose caller was shown another total or fee. Each may be NULL: not checked.
 * `before` is NULL for a new reservation. `whole`: the caller has all of the reservation, not only a provider's part. */
bool reserve_price_is_expected (struct service_call *call, const struct reservation *before,
    const struct reservation *after, bool whole, const uint64_t *total_minor, const uint64_t *fee_minor);

#endif
