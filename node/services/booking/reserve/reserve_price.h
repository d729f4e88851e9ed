/* What the units of a reservation cost: those that it had before keep their price, others cost today's.
 *
 * This is the one way to a price: reserve_bill_new, reserve_bill_add for each item, reserve_bill_finish, reserve_bill_put.
 * Where rate plans, guests, extras, agreed prices, charges or a promotion are involved, the reservation stores lines
 * (pricing/pricing.h), and its rates and prices_minor are what a unit costs with its included extras, before any discount.
 * Otherwise it stores none, and booking reads only the offers' heads.
 *
 * Room: node/services/booking/reserve, pure; internal to the services. Ownership: a bill lives in the arena of its call.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_PRICE_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_PRICE_H

#include "node/services/booking/stay/stay_change.h"
#include "node/services/inventory/stock/offer.h"
#include "node/services/pricing/pricing.h"
#include "schemas/generated/reserve.h"

struct reserve_bill;

/* An empty bill. `old` is the reservation whose units are exchanged, or NULL; the bill borrows it. */
struct reserve_bill *reserve_bill_new (struct service_call *call, const struct reservation *old);

/* pricing_items_complete for the items that will be added. */
bool reserve_bill_complete (struct reserve_bill *bill, const struct reserve_item **items, size_t count);

enum reserve_bill_verdict {
    RESERVE_BILL_FINE,
    RESERVE_BILL_TOO_LARGE, /* the total passes 64 bits */
    RESERVE_BILL_TOO_MANY,  /* more prices than a reservation keeps */
};

/* Adds the next item. *added is the first bucket in which it takes more than `old` had left, UINT64_MAX: in none. Of units that are not all
 * kept the cheapest are. */
enum reserve_bill_verdict reserve_bill_add (
    struct reserve_bill *bill, const struct offer_head *head, const struct reserve_item *item, uint64_t *added);

/* What is left when an agreed total is divided by the units and nights. One unit costs this much more on the first night. */
void reserve_bill_add_remainder (struct reserve_bill *bill, uint64_t remainder_minor);

/* Gives the bill a promotion, which it borrows. A bill has that of `old` by itself. */
void reserve_bill_promote (struct reserve_bill *bill, const struct promotion_use *promotion);

/* The same for a code that the caller has entered, after the items were added: it must be one of this offer's provider.
 * False after refusing: NO_PROMOTION, PROMOTION_USED_UP, PROMOTION_FIXED. */
bool reserve_bill_enter_code (struct reserve_bill *bill, const struct id *offer, struct bytes code);

/* Prices what was added. It does not answer the call. */
enum pricing_verdict reserve_bill_finish (struct reserve_bill *bill);

/* The same, but false after refusing: as pricing_refuse does, or PROMOTION_NOT_APPLICABLE for an entered code. */
bool reserve_bill_check (struct reserve_bill *bill);

/* Whether item i has something that was priced anew, such as a further guest or an extra. */
bool reserve_bill_adds (const struct reserve_bill *bill, size_t i);

/* Prices a reservation with the items that it has, which gives its lines the VAT rates of their days. It does not answer the
 * call. If the lines do not fit, it returns false, and the reservation must not be stored. */
bool reserve_price_again (struct service_call *call, struct reservation *booked);

/* The same, if a change of VAT may have been entered while the reservation was cancelled. */
void reserve_price_follow_tax (struct service_call *call, struct reservation *reinstated);

/* Gives a new reservation the total, prices, lines and stays of a finished bill. It has these items already. */
void reserve_bill_put (const struct reserve_bill *bill, struct reservation *reservation);

/* The same for a copy of `old` with its new items and stages, which is also charged its fees. Every change of items goes
 * through here. False after refusing, as stay_change and pricing_past_check do. */
bool reserve_bill_change (const struct reserve_bill *bill, struct stay_fees fees, struct reservation *changed);

/* False after refusing (PRICE_CHANGED) a call whose caller was shown another total or fee. Each may be NULL: not checked.
 * `before` is NULL for a new reservation. `whole`: the caller has all of the reservation, not only a provider's part. */
bool reserve_price_is_expected (struct service_call *call, const struct reservation *before,
    const struct reservation *after, bool whole, const uint64_t *total_minor, const uint64_t *fee_minor);

/* The fee that the customer would pay now if the request's items took the place of the booking's items of the same offers. */
uint64_t reserve_price_requested_fee (
    struct service_call *call, const struct reservation *booked, const struct reservation *request);

#endif
