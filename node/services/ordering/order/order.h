/* Orders: lines of stock that a provider prepares and a courier or the customer takes away.
 *
 * Room: node/services/ordering/order, pure; internal to the services. Ownership: as service_call.h says.
 *
 *   order.Place (order_place.c)                       who may, in brackets: p provider's side, c customer, d the courier
 *     |                                               who claimed it; operators may everything but claim
 *     v        decline [p]
 *   PLACED ---------------> DECLINED *
 *     |  |-- cancel [c] --> CANCELLED *               claim [any courier]: a field, not a state; in ACCEPTED, PREPARING
 *     |  `-- order_due.c -> EXPIRED *                 and READY, by the first one only
 *     | accept [p]
 *     v        cancel [c, p]
 *   ACCEPTED -------------> CANCELLED *               * the units go back to the counters
 *     | prepare [p]                                   elsewhere they stay taken: what is being prepared is used up
 *     v        cancel [p]
 *   PREPARING ------------> CANCELLED
 *     | ready [p]
 *     v        collect [p]                return [p, c]
 *   READY ----------------> COLLECTED -------------------> RETURNED
 *     | pick_up [d]                                           ^
 *     v        deliver [d]                return [p, c]       |
 *   IN_TRANSIT -----------> DELIVERED ------------------------'
 *      `------ fail [d] --> FAILED
 *   The front desk writes a READY or FAILED order off with cancel.
 *   All of it by order.Advance, order_advance.c, from the table in order_table.c.
 *
 * Invariants (order_recount)
 *   1. An order whose keeps_stock is set stands for `quantity` confirmed units of each line's offer and bucket, and for as much
 *      usage of its customer; keeps_stock is false exactly after the transitions marked *.
 *   2. Every order has one row in the customer's and the provider's index, one in the courier's when it is claimed, and one
 *      in TABLE_ORDER_DUE while it is PLACED and has an accept_by_ms; no other rows exist.
 *   3. version is 1 when placed and grows by one with every change.
 *   4. history is in order of time and holds every change but those of order.Update and of its bill (`updates`); there are too few transitions to pass its bound.
 *   5. An order with a number has one row in TABLE_ORDER_NUMBER, and one in TABLE_ORDER_OPEN until it is finished.
 *   6. While keeps_stock is set, a line with a stock_day or quota_day stands for its quantity in TABLE_DISH_DAY.
 *   7. An order that was placed without an account has one row in TABLE_GUEST_ORDER while it is PLACED.
 *   8. total_minor is the lines, the delivery fee and the tip, less the discount and the refunded portions.
 */
#ifndef MAITRED_NODE_SERVICES_ORDER_ORDER_H
#define MAITRED_NODE_SERVICES_ORDER_ORDER_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/rights.h"
#include "node/services/base/service_call.h"
#include "node/services/billing/billing.h"
#include "node/services/billing/folio/folio.h"
#include "node/services/inventory/stock/counter.h"
#include "node/services/inventory/stock/dish.h"

#define ORDER_EXPIRE_ROWS_MAX 100 /* orders that one entry expires: up to 64 counters each */
#define ORDER_QUARTER_MS UINT64_C (900000)

/* ---- order_table.c: pure tables */

/* What the caller is to an order; a set of bits. */
enum order_part {
    ORDER_PART_PROVIDER = 1, /* its owner, staff and kitchen */
    ORDER_PART_CUSTOMER = 2, /* the customer; who placed it, while he may order for others there */
    ORDER_PART_COURIER = 4,  /* who claimed it */
    ORDER_PART_OPERATOR = 8,
    ORDER_PART_ANY_COURIER = 16, /* delivers for the provider */
};

struct order_transition {
    uint64_t event;
    uint64_t from;  /* one state */
    uint64_t to;    /* the same state: a claim */
    unsigned parts; /* any of these may */
    bool returns_stock;
};

/* The transition of the table, or NULL when that event does nothing in that state. */
const struct order_transition *order_transition_find (uint64_t event, uint64_t from);

/* True when any transition of the event is open to one of the parts. */
bool order_event_open_to (uint64_t event, unsigned parts);

/* ---- order_core.c: what the handlers share */

bool order_load (struct service_call *call, const struct id *id, struct order *order);

/* Whether it is on the kitchen's board, and not accepted yet. */
static inline bool order_is_new (const struct order *order)
{
    return order->has_number && order->state == ORDER_STATE_PLACED;
}
void order_store (struct service_call *call, const struct order *order);
/* The same, but what was taken off its bill is refunded from this payment first. */
void order_store_refunding (struct service_call *call, const struct order *order, const struct id *payment);

/* What the caller is to this order. */
unsigned order_parts (struct service_call *call, const struct order *order);

/* True when these parts, or a courier who may still claim it, may see it. */
bool order_visible (unsigned parts, const struct order *order);

/* For a reply: leaves the contact and adds the metadata that these parts may see. */
void order_show (struct service_call *call, struct order *order, unsigned parts);

/* Loads the order and what the caller is to it; refuses (false) when there is none, or none that the caller may see. */
bool order_open (struct service_call *call, const struct id *id, struct order *order, unsigned *parts);

/* Appends to the history and sets state and version; the caller stores. note may be empty. */
void order_change (
    struct service_call *call, struct order *order, uint64_t state, const struct id *actor, struct bytes note);

/* The same for a new total. */
void order_change_total (struct service_call *call, struct order *order);

/* For a reply, never for the stored record: sets due_minor and decimals. */
void order_show_due (struct service_call *call, struct order *order);

/* True when the caller pays for one of these before the kitchen begins; who works there need not. */
bool order_is_prepaid (
    struct service_call *call, const struct id *provider, const struct offer_head *heads, size_t count);

/* Gives the units of every line back; the caller stores. */
void order_return_stock (struct service_call *call, struct order *order);

/* Adds (removes) the rows of TABLE_ORDER_DUE that an order has. */
void order_due_add (struct service_call *call, const struct order *order);
void order_due_remove (struct service_call *call, const struct order *order);

/* ---- order_due.c */

/* The earliest accept_by_ms of the shard, UINT64_MAX when there is none. */
uint64_t order_next_deadline (struct state *state, uint64_t from_ms);

/* Expires the orders that are due at cut_ms, the earliest first, at most ORDER_EXPIRE_ROWS_MAX. */
void order_expire_shard (struct service_call *call, uint64_t from_ms, uint64_t cut_ms);

/* Expires this one, in the state and in *order. */
void order_expire (struct service_call *call, struct order *order);

/* ---- order_menu.c: lines by today's menu */

struct order_timing;

/* Reads the offer of every line (open: a command that will move its stock), fills in buckets and names, and puts into heads[].price_minor
 * what one of it costs with its choices. An order is of one provider and one currency. False after refusing. */
bool order_read_lines (struct service_call *call, const struct id *provider, struct order_line *lines, size_t count,
    const struct order_timing *timing, uint64_t handover, bool open, struct offer_head *heads);

/* Adds to an unfinished order's lines the allergens that their dishes and choices state by now. None is taken away. */
void order_add_allergens (struct service_call *call, struct order *order);

/* False after refusing what is paused or closed, and prices that the customer was not shown. */
bool order_check_menu (
    struct service_call *call, const struct order_line *lines, size_t count, const struct offer_head *heads);

/* True when the offer's rules (reserve/sale.h) let the caller order the line. It does not answer the call. */
bool order_is_for_sale (struct service_call *call, const struct order_line *line, const struct offer_head *head);

struct order_line *order_copy_lines (struct service_call *call, const struct order_line *lines, size_t count);

/* Puts the name of the dish into a refusal that is about one of these lines. It does nothing
 * after any other answer. */
void order_name_dish (struct service_call *call, const struct order_line *lines, size_t count);

/* ---- order_hours.c: an order for a chosen time is treated as if it were placed one preparation time earlier */

/* A provider as far as its orders depend on the time. It borrows from the call's arena. */
struct order_kitchen {
    struct provider provider;
    uint64_t ready_ms;        /* the preparation time; 0: the provider states none */
    uint64_t today, last_day; /* business days: the present one, and the last that customers may order for */
};

struct order_timing {
    bool for_later;    /* the order is for a chosen time, not for now */
    bool chosen;       /* that time is being chosen in this call */
    bool is_change;    /* the order has its place in the kitchen already */
    uint64_t start_ms; /* when the kitchen starts on it; never before the call */
    uint64_t day;      /* the business day at that time */
    bool has_promise;
    uint64_t promised_ms;
};

/* False if there is no such provider; the kitchen is then always open. */
bool order_kitchen_load (struct service_call *call, const struct id *provider, struct order_kitchen *kitchen);

/* The first time from then on at which it starts on customers' orders; UINT64_MAX: never. */
uint64_t order_kitchen_opens (const struct order_kitchen *kitchen, uint64_t from_ms);

/* wanted_ms: NULL for an order for now. */
struct order_timing order_timing_of (
    const struct service_call *call, const struct order_kitchen *kitchen, const uint64_t *wanted_ms);

/* The timing of lines that are added to the order now. */
struct order_timing order_timing_of_change (
    const struct service_call *call, const struct order_kitchen *kitchen, const struct order *order);

/* The first time from start_ms on at which the kitchen starts on such an order; UINT64_MAX: never. Like a table, an order
 * for a chosen time is still taken in the minute of last orders. */
uint64_t order_timing_opens (const struct order_kitchen *kitchen, const struct order_timing *timing);

/* The offer's bucket for an order with this timing. It may be outside the offer's range. */
uint64_t order_timing_bucket (
    struct service_call *call, const struct offer_head *head, const struct order_timing *timing);

/* The reason code with which a customer's order is refused for its time, or NULL. */
const char *order_timing_obstacle (
    const struct service_call *call, const struct order_kitchen *kitchen, const struct order_timing *timing);

/* False after refusing. Those who work there are bound neither by hours nor by the preparation time. */
bool order_timing_check (
    struct service_call *call, const struct order_kitchen *kitchen, const struct order_timing *timing);

/* ---- order_handover.c */

/* The handovers that the provider's customers may choose. */
uint64_t order_handovers (const struct provider *provider);

/* The one that the request names or implies. */
uint64_t order_handover_of (const struct order_place_request *request);

/* Checks the request's handover and gives it to the order. False after refusing. */
bool order_set_handover (struct service_call *call, const struct provider *provider,
    const struct order_place_request *request, struct order *order);

/* ---- order_guest.c: customers without an account. The checks pass for all other callers */

#define ORDER_GUEST_PORTIONS_MAX 50

/* False after refusing (NO_GUESTS, GUEST_LIMIT) an order with these lines. */
bool order_guest_may_have (
    struct service_call *call, const struct provider *provider, const struct order_line *lines, size_t count);

/* Marks a new order, which has its contact, as a guest's. False after refusing (BAD_REQUEST, GUEST_LIMIT). */
bool order_guest_admit (struct service_call *call, const struct provider *provider, struct order *order);

/* Updates the row of an order that is being stored. */
void order_guest_index (struct service_call *call, const struct order *order);
void order_guest_recount (struct recount *recount, const struct order *order);

/* ---- order_stock.c: the counters of offers and their daily stock, moved together */

/* Lines that take stock or give it back; heads[i] is of lines[i]. */
struct order_portions {
    struct order_line *lines;
    const struct offer_head *heads;
    size_t count;
};

/* Gives `returned` back and takes `taken` for that business day, all or nothing, and notes the day in the lines that take
 * daily stock. False after refusing; giving back alone is never refused. */
bool order_move_stock (struct service_call *call, const struct id *customer, struct order_portions returned,
    struct order_portions taken, uint64_t day);

/* What is free in one bucket of the offer's own counter; 0 if it has no such bucket. */
uint32_t order_counter_left (struct service_call *call, const struct offer_head *head, uint64_t bucket);

/* How many of the dish can be ordered in that bucket on that business day. */
uint32_t order_stock_left (struct service_call *call, const struct offer_head *head, uint64_t bucket, uint64_t day);

/* The same once `returned` has been given back. */
uint32_t order_stock_left_after (struct service_call *call, struct order_portions returned,
    const struct offer_head *head, uint64_t bucket, uint64_t day);

/* True when, once `returned` has been given back, there is all that the lines of `taken` together want of line i's dish
 * and quota. */
bool order_fits_stock (
    struct service_call *call, struct order_portions returned, struct order_portions taken, size_t i, uint64_t day);

/* ---- order_board.c: order numbers, and the kitchen's list by due time */

uint64_t order_due_time (const struct order *order);

/* True from `placed` to `in_transit`. */
bool order_is_unfinished (const struct order *order);

/* Whether the quarter hour of that time has as many unfinished orders as the provider takes. */
bool order_board_is_full (const struct service_call *call, const struct provider *provider, uint64_t due_ms);

/* Gives a new order the next number of that business day. */
void order_board_add (struct service_call *call, struct order *order, uint64_t day);

/* Keeps the list in step with a change of the order's state or promised time. */
void order_board_follow (struct service_call *call, const struct order *before, const struct order *after);

void order_board_recount (struct recount *recount, const struct order *order);

/* ---- order_price.c: the one calculation behind quotes, new orders, changes and refunds */

/* Sets the order's discount, each line's share of it, and the total (invariant 8). */
void order_price (struct order *order);

/* Gives a new order for that business day the promotion, and prices it. False after refusing; it is then unchanged. */
bool order_price_with_code (struct service_call *call, struct order *order, struct bytes code, uint64_t day);

/* False after refusing (BELOW_MINIMUM). `before` is the order that is being changed, or NULL. */
bool order_price_check_minimum (struct service_call *call, const struct order *order, const struct order *before);

/* ---- order_refund.c */

/* Takes portions of a line, counted from 1, off the bill; the caller stores. False after refusing. */
bool order_refund (struct service_call *call, struct order *order, uint64_t line, uint64_t quantity);

/* ---- order_change.c */

/* Lines in place of an order's present ones. */
struct order_exchange {
    struct order_line *kept, *added; /* at the price that was paid; by today's menu */
    size_t kept_count, added_count;
    uint64_t *dropped; /* of each present line: units that are given back */
};
/* The portions that a change gives back. False when the state is damaged. */
bool order_returned (struct service_call *call, const struct order *order, const struct order_exchange *change,
    struct order_portions *returned);
/* An order without lines has nothing to keep. */
void order_compare (struct service_call *call, const struct order *order, const struct order_line *lines, size_t count,
    struct order_exchange *change);
/* Gives the order these lines, and prices it. heads[i] is of the added line i. */
void order_set_lines (struct service_call *call, struct order *order, const struct order_exchange *change,
    const struct offer_head *heads);
void order_refuse_lines (struct service_call *call);

/* Answers with what the order is now. */
void order_reply (struct service_call *call, const struct order *order);

/* ---- handlers */
service_apply order_change_apply;
service_apply order_strike_apply;
service_apply order_place_apply;
service_apply order_quote_read;
service_apply order_advance_apply;
service_apply order_get_read;
service_apply order_list_read;
service_apply order_list_due_read;
service_apply order_find_read;

service_recount order_recount;

#endif
