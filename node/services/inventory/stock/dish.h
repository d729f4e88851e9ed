/* What limits a dish on one business day, and where it stands on the menu.
 *
 * Module: node/services/inventory/stock, pure; internal to the services. Ownership: plain values. Thread safety: none.
 *
 * Daily stock is a second limit beside the offer's counter, which goes on counting all portions ever sold. It has rows of
 * its own so that an owner can lower it below what earlier days sold, and can switch between kinds of stock at any time.
 *
 * Invariants
 *   1. A row of TABLE_DISH_DAY is the sum of the order lines that keep stock and name that day (order_recount). It never
 *      grows beyond the daily stock, and a row with 0 is absent.
 *   2. Only orders take daily stock. A reservation has no business day, so it cannot have such an offer (sale.c).
 *   3. An offer has a row of TABLE_DISH_POSITION exactly if it has a section or a position (menu_recount).
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_DISH_H
#define MAITRED_NODE_SERVICES_STOCK_DISH_H

#include "node/services/inventory/stock/offer.h"

#define DISH_POSITION_BYTES 13

/* The provider's business day at the time of the call. */
uint64_t dish_today (struct service_call *call, const struct id *provider);

/* ---- stock */

struct dish_day {
    bool sold_out; /* it is marked so for the day */
    bool counted;  /* it has daily stock */
    int64_t left;  /* of that stock; negative if the stock was lowered below what is sold */
};

/* The offer's own limits on that day, without those of its quota. */
struct dish_day dish_day_read (struct service_call *call, const struct offer_head *head, uint64_t day);

/* What the limits of a day leave for reservations in each of `count` buckets; UINT32_MAX where they set none. An offer
 * without dates has today's limits. One with dates has nothing in the buckets of the day on which it is sold out. */
void dish_left_in (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, uint32_t *left);

/* True when the offer or its quota has daily stock, or a day on which it is sold out. */
bool dish_has_day_limits (struct service_call *call, const struct offer_head *head);

/* True when the offer or its quota has daily stock. */
bool dish_has_daily_stock (struct service_call *call, const struct offer_head *head);

/* True when nothing but the size of a counter limits the offer and its quota. */
bool dish_is_unlimited (struct service_call *call, const struct offer_head *head, uint64_t bucket);

struct key dish_day_key (const struct id *offer, uint64_t day);

/* Takes portions of a day's stock, or gives them back if the number is negative. The caller has checked that they fit. */
void dish_day_add (struct service_call *call, const struct id *offer, uint64_t day, int64_t portions);

bool dish_choice_is_gone (const struct offer_choice *choice, uint64_t day);

/* ---- the offer's record */

/* The choice that has this name, or NULL. */
struct offer_choice *dish_find_choice (const struct offer_option *options, size_t count, struct bytes name);

/* A copy of the given options in which each choice keeps the allergens and sold-out day of the old one of its name, unless
 * it has its own. A client that does not know these fields must not erase them. */
struct offer_option *dish_keep_choices (struct service_call *call, const struct offer_option *given, size_t count,
    const struct offer_option *old, size_t old_count);

/* What the menu is sorted by, so that sorting decodes no offer. */
struct dish_position {
    bool has_section;
    uint64_t section;  /* dish_section_hash */
    uint32_t position; /* UINT32_MAX: none */
};

uint64_t dish_section_hash (struct bytes name);

/* False if the offer has neither section nor position. */
bool dish_position_pack (const struct offer *offer, uint8_t out[DISH_POSITION_BYTES]);
void dish_position_store (struct service_call *call, const struct offer *offer);
struct dish_position dish_position_load (struct service_call *call, const struct id *offer);

#endif
