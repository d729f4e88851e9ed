/* What the units of a reservation cost: those that it had before keep their price, others cost today's.
 *
 * This is the one way to a price: reserve_bill_new, reserve_bill_add for each item, reserve_bill_finish, reserve_bill_put.
 * Where rate plans, guests, extras, agreed prices, charges or a promotion are involved, the reservation stores lines
 * (pricing/pricing.h), and its rates and prices_minor are what a unit costs with its included extras, before any discount.
 * Otherwise it stores none, and booking reads only the offers' heads.
 *
 * Room: node/services/reserve, pure; internal to the services. Ownership: a bill lives in the arena of its call.
 */
#ifndef MAITRED_LEGACY_RESERVE_RESERVE_PRICE_H
#define MAITRED_LEGACY_RESERVE_RESERVE_PRICE_H

#include "node/legacy/pricing/pricing.h"
#include "node/legacy/stock/offer.h"
#include "node/legacy/schemas/reserve.h"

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

/* False after refusing a finished bill as pricing_past_check or late_price_check does. Released units are reserve_fee's
 * concern. */
bool reserve_bill_keeps_past (const struct reserve_bill *bill);

/* Whether item i has something that was priced anew, such as a further guest or an extra. */
bool reserve_bill_adds (const struct reserve_bill *bill, size_t i);

/* Total, prices, lines and cancellation terms of a finished bill. The reservation has these items already. */
void reserve_bill_put (const struct reserve_bill *bill, struct reservation *reservation);

/* The same for a copy that is thrown away. The bill can still be put afterwards. */
void reserve_bill_try (const struct reserve_bill *bill, struct reservation *reservation);

/* ---- reserve_lines.c */

#define RESERVE_PRICE_LINES_MAX RESERVATION_LINES_COUNT_MAX

/* Writes the lines of the items in this shard as they were sold, and returns their number. `lines` has room for
 * RESERVE_PRICE_LINES_MAX. Their amounts add up to the price of these items. Each line names an offer of the provider
 * to which it is owed. What a line earns is amount_minor less discount_minor; summed over all lines but the discount
 * lines, that is the same total. */
size_t reserve_price_lines (struct service_call *call, const struct reservation *priced, struct reserve_line *lines);

/* The same, as the lines that a change of the reservation starts from. */
size_t reserve_price_old_lines (
    struct service_call *call, const struct reservation *priced, struct reserve_line *lines);

/* The same as reserve_price_lines, followed by the lines of its parts in other shards. 0 when those are not all known. */
size_t reserve_price_all_lines (
    struct service_call *call, const struct reservation *priced, struct reserve_line *lines);

/* The prices of a reservation's units: its rates, or one for each item. */
size_t reserve_price_rates_count (const struct reservation *priced);
struct reserve_rate reserve_price_rate (const struct reservation *priced, size_t i);

/* The share of a promotion's discount that falls on the units of item i and the extras that they include. */
uint64_t reserve_price_discount (const struct reservation *priced, size_t i);

/* For a copy of `whole` with only the items that have a bit in `bits`: its lines, and the total that they make. */
void reserve_price_pick (
    struct service_call *call, const struct reservation *whole, uint32_t bits, struct reservation *picked);

/* Gives the description of a part its lines, if it has room for them. */
void reserve_price_describe (
    struct service_call *call, const struct reservation *part, struct reservation_part *described);

/* ---- reserve_price.c */

/* False after refusing (PRICE_CHANGED) a call whose caller was shown another total or fee. Each may be NULL: not checked.
 * `before` is NULL for a new reservation. `whole`: the caller has all of the reservation, not only a provider's part. */
bool reserve_price_is_expected (struct service_call *call, const struct reservation *before,
    const struct reservation *after, bool whole, const uint64_t *total_minor, const uint64_t *fee_minor);

#endif
