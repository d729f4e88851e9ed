/* Reading a reservation's record: its items, their stages and their priced lines.
 *
 * Module: node/services/booking/stay, pure; internal to the services. Results live in the call's arena.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_RESERVE_RECORD_H
#define MAITRED_NODE_SERVICES_STAY_RESERVE_RECORD_H

#include "node/services/base/amount.h"
#include "node/services/base/item.h"
#include "node/services/base/service_call.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/reserve.h"

enum reserve_stage reserve_item_stage (const struct reservation *reservation, size_t i);

static inline bool reserve_stage_is_over (enum reserve_stage stage)
{
    return stage == RESERVE_STAGE_NO_SHOW || stage == RESERVE_STAGE_COMPLETED;
}

/* The state that belongs to a stage. */
enum reserve_state reserve_state_of (uint64_t stage);

/* After the state changed: a stage of another state gives way to it. */
void reserve_stage_follow (struct reservation *reservation);

/* Its reference, in the arena. */
struct bytes reserve_reference (struct service_call *call, const struct id *id);

/* The position that item i had before a change, if it has gained nothing; otherwise before->items_count. */
size_t reserve_find_unextended (const struct reservation *before, const struct reservation *after, size_t i);

/* The provider's items. */
uint32_t reserve_items_at (struct service_call *call, const struct reservation *reservation, const struct id *provider);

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

/* For a copy of `whole` with only the items that have a bit in `bits`: its lines, and the total that they make. */
void reserve_price_pick (
    struct service_call *call, const struct reservation *whole, uint32_t bits, struct reservation *picked);

/* Gives the description of a part its lines, if it has room for them. */
void reserve_price_describe (
    struct service_call *call, const struct reservation *part, struct reservation_part *described);

/* The same lines as reserve_price_lines, which the caller must not change. Names and VAT rates that the reservation does
 * not store are only looked up if `labelled` is true. */
size_t reserve_price_borrow_lines (
    struct service_call *call, const struct reservation *priced, bool labelled, const struct reserve_line **lines);

/* The provider's answer to the request, which may be NULL. All zero if there is none. */
struct provider_answer reserve_answer_of (const struct reservation *request, const struct id *provider);

#endif
