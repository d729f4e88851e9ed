/* What is left of an offer, and whether the caller can book a given item of it.
 *
 * Module: node/services/inventory/avail, pure; internal to the services. Nothing here writes or answers the call.
 *
 * Invariants
 *   1. No rule and no price is defined here. They come from the functions that reserve.Create calls, so an option can be
 *      booked at its total for as long as nothing changes.
 */
#ifndef MAITRED_NODE_SERVICES_AVAIL_AVAIL_OPTION_H
#define MAITRED_NODE_SERVICES_AVAIL_AVAIL_OPTION_H

#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/avail.h"

/* False when the offer or its quota is paused or closed. */
bool avail_is_open (struct service_call *call, const struct offer_head *head);

/* Lowers each of left[] to what this one counter has left. */
void avail_limit_by_counter (
    struct service_call *call, const struct offer_head *counter, uint64_t first, uint64_t count, uint32_t *left);

/* The units that the offer and its quota have left in each of `count` buckets; 0 outside their ranges. */
void avail_units_left (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, uint32_t *left);

/* The least of these. Precondition: count <= COUNTER_RUN_BUCKETS_MAX. */
uint32_t avail_units_throughout (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count);

/* Sets the item to the hours or slots that cover `minutes` from start_ms. Precondition: the offer has such buckets. */
void avail_item_cover (const struct offer_head *head, uint64_t start_ms, uint64_t minutes, struct reserve_item *item);

/* The same for a table. A stay that begins between two slots does not become longer than the turn time by that. */
void avail_item_seat (const struct offer_head *head, const struct seating_rules *rules, uint64_t start_ms,
    uint64_t minutes, struct reserve_item *item);

/* Raises a length that nobody has chosen to the offer's minimum. */
void avail_item_lengthen (const struct offer_head *head, struct reserve_item *item);

/* True when the caller can reserve the item, and then fills *option, which borrows its currency from *head. */
bool avail_option_make (struct service_call *call, const struct offer_head *head, const struct reserve_item *item,
    struct avail_option *option);

/* The same without counting what is free. Returns the reason code of the refusal, or NULL. */
const char *avail_option_try (struct service_call *call, const struct offer_head *head, const struct reserve_item *item,
    bool with_units, struct avail_option *option);

/* Runs a read that tries many items. Unless `without` is NULL, it sees the state without that reservation of the caller's. */
void avail_answer (struct service_call *call, const struct id *without, service_apply *handler);

/* avail_option_make that leaves the priced reservation in the arena. NULL: the caller cannot reserve the item. */
struct reservation *avail_option_price (struct service_call *call, const struct offer_head *head,
    const struct reserve_item *item, struct avail_option *option);

/* Adds the deposit, the no-show amount and the cancellation periods of the result's option, in the arena. */
void avail_option_add_terms (struct service_call *call, struct reservation *priced, struct avail_result *result);

/* Why avail_option_make was false for the item. The texts are static or in the arena. */
struct avail_obstacle avail_option_obstacle (
    struct service_call *call, const struct offer_head *head, const struct reserve_item *item);

/* ---- avail_table.c */

/* Whether the offer has a table or a combination for a party of this size, free or not. */
bool avail_table_seats (struct service_call *call, const struct offer_head *head, uint64_t people);

/* How well the table that a bookable item would get suits its party. Lower is better (units_table_rank). */
uint32_t avail_table_rank (struct service_call *call, const struct offer_head *head, const struct reserve_item *item);

struct units_failures; /* units/units_join.h */

/* avail_option_make and avail_table_rank in one, for a read. Returns `below` or more unless the party can book a table of
 * a lower rank. */
uint32_t avail_option_make_table (struct service_call *call, const struct offer_head *head,
    const struct reserve_item *item, uint32_t below, struct units_failures *failures, struct avail_option *option);

#endif
