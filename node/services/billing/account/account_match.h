/* Which lines of a changed folio continue which lines of the account.
 *
 * Module: node/services/billing/account, pure; internal to that folder. */
#ifndef MAITRED_NODE_SERVICES_BILLING_ACCOUNT_ACCOUNT_MATCH_H
#define MAITRED_NODE_SERVICES_BILLING_ACCOUNT_ACCOUNT_MATCH_H

#include "node/services/billing/account/account.h"

/* A line that has some of an old line's units: nights of a room, portions, or minor units of what is divisible. */
struct account_heir {
    struct account_line *line;
    struct account_heir *next;
};

/* A line from before the change, unless it has stayed as it was. */
struct account_origin {
    struct account_line *line;
    struct account_heir *heirs;
    uint64_t left;         /* its units that no heir has */
    uint64_t lost;         /* its part of the units that an item of several payers has lost */
    uint64_t stayed_minor; /* what its heirs on the same days cost */
    uint64_t fee_minor;    /* its share of the new fees */
    uint64_t charged;      /* the millionths of their price that the terms charge for the nights that it gives up */
    uint64_t fee_rate;     /* the VAT rate of a fee that replaces it, or ACCOUNT_UNKNOWN */
};

/* What account_follow needs to know of each sold line. */
struct account_part {
    uint64_t usual_discount_minor; /* its share of the posting's. The line itself has the one that it inherits */
    uint64_t inherited_minor;      /* what its units cost before the change */
};

struct account_match {
    struct account_origin *origins;
    size_t count;
    struct account_part parts[ACCOUNT_SOLD_MAX];
};

/* Replaces the account's lines by those of the folio, in no order. Changed lines have their payers and invoices, but no
 * money yet. A new fee has, as carried_minor, how much it can carry. */
void account_match (struct account_state *account, const struct folio *folio, struct account_match *match);

/* Whether an invoice has divided the line's item by amounts. Unsold, such a line has its amount as its quantity. */
static inline bool account_is_shared (const struct account_line *line)
{
    return (line->source.traits & FOLIO_DIVISIBLE) != 0 && line->source.item != 0;
}

/* Does nothing for a line without an invoice. */
static inline void account_outdate (struct account_state *account, uint64_t invoice)
{
    if (invoice != 0 && account_find_invoice (account, invoice) != NULL)
        account_find_invoice (account, invoice)->is_outdated = true;
}

#endif
