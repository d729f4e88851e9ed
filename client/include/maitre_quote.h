/* Quotes: what a booking, a move or a cancellation would cost, and making it at exactly that cost.
 *
 * A quote changes nothing and holds nothing. If the real call would be refused, the quote fails with the same error.
 * All amounts are in the currency's minor units.
 *
 * These functions take the structs of <maitre_legacy.h>. With <maitred.h>, use maitred_reserve_quote instead.
 */
#ifndef MAITRE_QUOTE_H
#define MAITRE_QUOTE_H

#include <maitre.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Later releases may add kinds. Show a line of an unknown kind by its name and amount. */
enum maitre_line_kind { MAITRE_LINE_ITEM = 1 };

/* Returns the name of a kind, such as "item", or "unknown". */
MAITRE_API const char *maitre_line_kind_name (enum maitre_line_kind kind);

struct maitre_quote_line {
    enum maitre_line_kind kind;
    char name[121];
    struct maitre_item item;
    uint64_t unit_price_minor;
    int64_t amount_minor; /* including VAT; the amounts of all lines add up to the total */
    uint32_t tax_rate;    /* in hundredths of a percent */
};

/* A period in which cancelling costs the customer one fee. It begins when the previous one ends; the first begins now. */
struct maitre_cancel_period {
    uint64_t fee_minor;
    uint64_t ends_ms; /* the first moment after the period; 0: it does not end */
};

/* Only the library allocates a quote. Free it with maitre_quote_destroy. */
struct maitre_quote {
    uint64_t total_minor;  /* the price, without fees; 0 for a cancellation */
    uint64_t tax_minor;    /* the VAT included in the total */
    uint64_t fee_minor;    /* the fee for this move or cancellation */
    bool has_due;          /* false: other shards may have payments for the booking; see pay.Bill */
    uint64_t due_minor;    /* what would be left to pay of the total and all fees */
    uint64_t prepay_minor; /* how much of that must be paid before a hold can be confirmed */
    char currency[4];
    uint32_t decimals; /* with 2, an amount of 1250 is 12.50 */
    const struct maitre_quote_line *lines;
    size_t lines_count;
    const struct maitre_cancel_period *cancellation; /* after the last period, only the provider can cancel */
    size_t cancellation_count;
};

/* These take the arguments of maitre_reserve_create, maitre_reserve_move and maitre_reserve_cancel, and copy them.
 * On failure, *quote is NULL. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_quote_create (
    struct maitre *client, const struct maitre_reserve *request, struct maitre_quote **quote);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_quote_move (struct maitre *client,
    const struct maitre_id *reservation, const struct maitre_item *items, size_t items_count,
    struct maitre_quote **quote);
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_quote_cancel (
    struct maitre *client, const struct maitre_id *reservation, struct maitre_quote **quote);

/* Makes the quoted booking, move or cancellation. If the total or the fee is different now, it changes nothing and
 * returns ABORTED with the reason PRICE_CHANGED: get a new quote then. `result` may be NULL. */
MAITRE_API MAITRE_WARN_UNUSED enum maitre_status maitre_quote_accept (
    struct maitre *client, const struct maitre_quote *quote, struct maitre_reserved *result);

/* Frees the quote and sets the pointer to NULL. *quote may be NULL. */
MAITRE_API void maitre_quote_destroy (struct maitre_quote **quote);

#ifdef __cplusplus
}
#endif

#endif
