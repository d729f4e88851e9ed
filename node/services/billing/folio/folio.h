/* What a reservation or an order owes one provider, line by line. Bills, receipts, invoices and the journal of changes
 * all read it here.
 *
 * Module: node/services/billing/folio, pure; internal to the services. Results live in the call's arena.
 *
 * Invariants
 *   1. The lines add up to what is owed. A hold, and an order that is not accepted yet, have none.
 *   2. A fee has the VAT rate of what it replaces, unless an invoice has set one for the provider's fees.
 */
#ifndef MAITRED_NODE_SERVICES_FOLIO_FOLIO_H
#define MAITRED_NODE_SERVICES_FOLIO_FOLIO_H

#include "node/services/booking/stay/stay.h"
#include "schemas/generated/account.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"

#define FOLIO_LINES_MAX INVOICE_LINES_COUNT_MAX

/* A reservation or an order: one of the two is NULL. */
struct folio_booking {
    const struct reservation *reservation;
    const struct order *order;
};

/* These are stored in accounts. */
enum folio_trait {
    FOLIO_NIGHTLY = 1,    /* its quantity is spread evenly over its days */
    FOLIO_DIVISIBLE = 2,  /* it is an amount, and not a number of things */
    FOLIO_ROOM_PRICE = 4, /* an item or an extra that its rate plan includes: what a fee replaces */
    FOLIO_TIP = 8,
    FOLIO_CITY_TAX = 16,
    FOLIO_SURPLUS = 32,  /* no posting has it: money that has paid for nothing */
    FOLIO_PROMISED = 64, /* nor this: credit whose refund can no longer be called off */
    FOLIO_DEBT = 128,    /* no sale: money that was paid out for the guest; the product 1 is another booking's bill */

};

struct folio_posting {
    struct invoice_line line;
    struct line_source source;
    uint64_t print;                  /* the same as long as the same thing is sold at the same price */
    uint64_t discount_minor;         /* its share of the discount lines */
    uint64_t allowed_minor;          /* its goodwill, after settlement_add_goodwill */
    const struct booking_debt *debt; /* or NULL */
    const struct id *offer;          /* NULL for a fee, and for all of an order but its dishes */
    const struct reserve_line *sold; /* the line of a reservation that it comes from, or NULL */
    uint64_t last_used_day;          /* if the guest has left before line.last_day; otherwise 0 */
    uint64_t departure_day;          /* likewise */
    uint64_t month; /* the last day of the month whose nights it has, if later ones were cut off; otherwise 0 */
};

struct folio {
    struct bill bill; /* without what has been paid */
    struct folio_posting *postings;
    size_t count;
    bool has_fee_tax_rate; /* invariant 2 */
};

/* `kind` is a bill_kind, or 0 for either. Bookings are never deleted, so false means corruption. */
bool folio_load (struct service_call *call, const struct id *id, uint64_t kind, struct folio_booking *booking);

void folio_open (
    struct service_call *call, struct folio_booking booking, const struct id *provider, struct folio *folio);

/* The same, for a caller that has loaded the provider's zone. */
void folio_open_in (struct service_call *call, struct folio_booking booking, const struct id *provider,
    const struct time_zone *zone, struct folio *folio);

/* The same, but a reservation with `by_month` has a posting for the nights of each month, if the folio has room. */
void folio_open_by_month (
    struct service_call *call, struct folio_booking booking, const struct id *provider, struct folio *folio);
/* The part of a posting that counts on a range of days. Every report reads this. */
struct folio_amounts {
    uint64_t price_minor, discount_minor;
    uint64_t net_minor; /* less the discount and the goodwill, with VAT */
};
struct folio_amounts folio_amounts_on (
    struct folio_booking booking, const struct folio_posting *posting, uint64_t first_day, uint64_t last_day);
/* Whether the nights of an item lie in several months. */
bool folio_crosses_month (const struct reservation *reservation);
/* Only the bill, which is quicker. */
void folio_bill (struct service_call *call, struct folio_booking booking, const struct id *provider, struct bill *bill);

/* Fees and discounts are sums, which grow and shrink. Every other line is there or not. */
static inline bool folio_is_sum (const struct invoice_line *line)
{
    return line->kind == INVOICE_LINE_KIND_FEE || line->kind == INVOICE_LINE_KIND_DISCOUNT;
}

struct bytes folio_debt_name (struct service_call *call, const struct booking_debt *debt);

/* The source and print that this charge, or sum of charges, has in a folio. */
struct folio_posting folio_charge (const struct reserve_line *charge);

void folio_set_fee_tax_rate (
    struct service_call *call, const struct id *reservation, const struct id *provider, uint64_t tax_rate);

/* ---- reservations */

static inline void reserve_owes (
    struct service_call *call, const struct reservation *reservation, const struct id *provider, struct bill *bill)
{
    folio_bill (call, (struct folio_booking){.reservation = reservation}, provider, bill);
}

/* Its providers in this shard in the order of the items, followed by those that have only a fee. */
#define RESERVE_PAYEES_MAX (RESERVATION_ITEMS_COUNT_MAX + RESERVATION_FEES_COUNT_MAX)
size_t reserve_payees (struct service_call *call, const struct reservation *reservation, struct id *payees);

/* The part of the total in this shard that would not be owed if no guest came. */
uint64_t folio_saved_by_no_show (struct service_call *call, const struct reservation *reservation);

/* By how much the provider's price falls once it deducts its tables' deposit from a meal. */
uint64_t folio_deductible (struct service_call *call, const struct reservation *reservation, const struct id *provider);
/* Whether the tables' terms ask for that amount in advance, so that it is surely a deposit. */
bool folio_asks_for_deposit (
    struct service_call *call, const struct reservation *reservation, const struct id *provider);
uint64_t folio_used_deposit (const struct reservation *reservation, const struct id *provider);
/* Deducts at most that amount, or takes a negative one back. It changes only the loaded record. */
void folio_use_deposit (
    struct service_call *call, struct reservation *reservation, const struct id *provider, int64_t amount_minor);
/* The desk frees the room of a no-show by cancelling the booking. */
bool folio_is_cancelled_no_show (const struct reservation *reservation);

/* The providers of a booking before and after a change, and those that it has paid. It begins zeroed. */
struct folio_providers {
    size_t count;
    struct id ids[2 * RESERVE_PAYEES_MAX + BILLS_BILLS_COUNT_MAX];
};
void folio_add_provider (struct folio_providers *providers, const struct id *provider);
void folio_add_providers (struct service_call *call, struct folio_providers *providers, struct folio_booking booking);

/* ---- orders */

/* Whether it was declined or cancelled, or has expired. */
bool folio_order_is_void (const struct order *order);

/* The price of its lines, before any discount or refund. */
uint64_t folio_order_lines_minor (const struct order *order);

/* The part of a line's discount that belongs to its refunded portions. */
uint64_t folio_order_refunded_discount (const struct order_line *line);

/* What it costs and what is owed by now. */
void order_owes (const struct order *order, struct bill *bill);

#endif
