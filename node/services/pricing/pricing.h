/* Turns the items of a reservation into priced lines: rate plans, guests, extras, agreed prices and discounts.
 *
 * Module: node/services/pricing, pure; internal to the services. Results live in the call's arena.
 * Bookings reach it only through reserve/reserve_price.h, which skips it for offers that use none of this.
 *
 * Invariants
 *   1. Only discount lines are negative. They equal the sum of discount_minor over the other lines, for each offer and
 *      tax rate, and no line's discount exceeds its amount. So no total, and no sum for one tax rate, is negative.
 *   2. The lines together cost at most MINOR_UNITS_MAX before the discount, and have at most PRICING_TAX_RATES_MAX rates.
 *   3. The item lines of an item cover each of its units once, and come in the order of the items. Each is followed
 *      directly by the extras that it includes, with the same dates.
 *   4. A unit that is kept with the same rate plan and guests keeps its lines. A unit that is kept with another plan or
 *      other guests keeps its base price and tax rate. An extra that is kept keeps its price, name and tax rate.
 *   5. An extra per stay or person is charged once for the items of a stay. The order of the items does not decide how
 *      many of an extra are charged.
 */
#ifndef MAITRED_NODE_SERVICES_PRICING_PRICING_H
#define MAITRED_NODE_SERVICES_PRICING_PRICING_H

#include "node/services/base/item.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/reserve.h"

#define PRICING_LINES_MAX RESERVATION_LINES_COUNT_MAX
#define PRICING_QUANTITY_MAX 1000000 /* of a line, and of the people in an item */
#define PRICING_TAX_RATES_MAX 16     /* as many as a receipt has */

enum pricing_verdict {
    PRICING_FINE,
    PRICING_TOO_LARGE,
    PRICING_TOO_MANY,
    PRICING_NO_RATE_PLAN,
    PRICING_NO_EXTRA,
    PRICING_CHARGE_CURRENCY, /* posted charges would end up in another currency */
};

/* Nights that the caller cannot make cheaper. */
struct pricing_fixed {
    uint64_t first, end;
};

/* For each item of a change: 1 + the position of the old item that it continues, or 0 if it is a further room. */
struct pricing_lineage {
    uint8_t continues[RESERVATION_ITEMS_COUNT_MAX];
    bool is_chosen; /* the desk has said which of several items continue */
};

struct pricing_input {
    const struct reserve_item *items;
    const struct offer_head *heads; /* of each item */
    size_t count;
    const struct reserve_line *old_lines; /* of the reservation whose items these replace */
    size_t old_count;
    const struct reserve_item *old_items;
    size_t old_items_count;
    struct pricing_lineage lineage;
    struct bytes old_currency;
    const struct promotion_use *promotion; /* or NULL */
    uint64_t remainder_minor;              /* added to the agreed price of the first unit on its first night */
    /* Each item has a bit for the items whose stay it continues despite a gap. */
    uint32_t joined[RESERVATION_ITEMS_COUNT_MAX], old_joined[RESERVATION_ITEMS_COUNT_MAX];
    struct pricing_fixed fixed[RESERVATION_ITEMS_COUNT_MAX]; /* of each old item */
};

struct pricing_result {
    struct reserve_line *lines;
    size_t count;
    bool adds[RESERVATION_ITEMS_COUNT_MAX];        /* something of the item was priced anew */
    uint32_t covered[RESERVATION_ITEMS_COUNT_MAX]; /* a bit for each chosen extra that the item has without a line */
    size_t item;                                   /* at which a verdict other than PRICING_FINE was reached */
    struct promotion_use promotion;                /* that of the input, as it is to be stored */
};

/* ---- pricing_lines.c */

enum pricing_verdict pricing_run (
    struct service_call *call, const struct pricing_input *input, struct pricing_result *result);

/* Refuses the call with a verdict other than PRICING_FINE. */
void pricing_refuse (struct service_call *call, enum pricing_verdict verdict, size_t item, const struct id *offer);

/* Invariant 2. */
enum pricing_verdict pricing_check_limits (const struct reserve_line *lines, size_t count);

/* What one unit of item line i costs for one night, with the extras that it includes. */
uint64_t pricing_package_minor (const struct reserve_line *lines, size_t count, size_t i);

/* ---- pricing_past.c */

/* False after refusing (WINDOW) a result that makes fixed nights cheaper. */
bool pricing_past_check (
    struct service_call *call, const struct pricing_input *input, const struct pricing_result *result);

/* ---- pricing_lineage.c */

/* Writes the positions of the items in an order that follows from their content. Every tie between items is decided in
 * this order, so that their positions change no amount. */
void pricing_items_order (const struct reserve_item *items, size_t count, size_t *order);

/* Also gives the items their numbers. `old` may be NULL. */
struct pricing_lineage pricing_lineage_find (
    struct service_call *call, const struct reservation *old, struct reserve_item *items, size_t count);

/* The highest number that any of its items has had. */
uint64_t pricing_lineage_last_number (const struct reservation *reservation);

/* Whether the caller is the desk of the offer's provider. */
bool pricing_is_desk (struct service_call *call, const struct id *offer);
/* False after refusing a waiter who may not lower the bills of the offer's provider. */
bool pricing_check_waiter (struct service_call *call, const struct id *offer, const char *field);

/* ---- pricing_items.c */

/* Whether the item says anything that needs pricing_run. */
bool pricing_item_has_choices (const struct reserve_item *item);

/* Replaces *items by items as they are stored: with the total in `people`, without empty choices, and with what a move
 * leaves out taken over from `old`, which may be NULL. False after refusing: BAD_GUESTS, BAD_EXTRA, NOT_YOURS. */
bool pricing_items_complete (struct service_call *call, const struct reservation *old,
    const struct reserve_item **items, size_t count, struct pricing_lineage *lineage);

/* The price that was agreed for all nights of an item. One unit of one night may also have the remainder of a total. */
struct pricing_agreed {
    bool is_agreed;
    uint64_t price_minor, remainder_minor, remainder_night;
};

struct pricing_agreed pricing_item_agreed (const struct reserve_line *lines, size_t count, size_t index);

/* Sets the item's extras and agreed price to what its lines turned out to have. */
void pricing_item_settle (
    struct service_call *call, const struct pricing_result *result, size_t index, struct reserve_item *item);

/* ---- pricing_offer.c */

/* These return NULL when the offer has none with that code. */
const struct rate_plan *pricing_find_plan (const struct offer *offer, struct bytes code);
const struct extra *pricing_find_extra (const struct offer *offer, struct bytes code);

/* The VAT rate of an extra on that day, or with an empty code that of the offer. `usual` if no change has begun by then. */
uint64_t pricing_tax_rate_on (const struct offer *offer, struct bytes extra, uint64_t day, uint64_t usual);

/* Whether the text has only letters, digits, "-" and "_". */
bool pricing_is_code (struct bytes text);

/* Copies rate plans, occupancy and extras into an offer that is about to be stored, and remembers the label under
 * which `present` (NULL for a new offer) was sold. False after refusing: BAD_RATE_PLAN, BAD_OCCUPANCY, BAD_EXTRA,
 * NEGATIVE_PRICE. */
bool pricing_offer_put (struct service_call *call, const struct put_offer_request *request, const struct offer *present,
    struct offer *offer);

/* False after refusing (NEGATIVE_PRICE) a price for a day from which the offer's reductions would take too much. */
bool pricing_offer_check_day (struct service_call *call, const struct offer *offer, uint64_t price_minor);

/* A field with an amount that `whole` has kept although the request does not give it; NULL when there is none. */
const char *pricing_offer_kept_amount (const struct patch_offer_request *given, const struct put_offer_request *whole);

#endif
