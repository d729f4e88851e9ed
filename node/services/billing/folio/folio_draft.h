/* A folio while its lines are being added.
 *
 * Module: node/services/billing/folio, pure; internal to that folder.
 */
#ifndef MAITRED_NODE_SERVICES_FOLIO_FOLIO_DRAFT_H
#define MAITRED_NODE_SERVICES_FOLIO_FOLIO_DRAFT_H

#include "node/services/billing/folio/folio.h"
#include "schemas/zone/zone.h"

struct folio_draft {
    struct service_call *call;
    struct folio *folio; /* if it has no postings, only the sums are wanted */
    const struct time_zone *zone;
    wide positive_minor, negative_minor;
};

void folio_draft_add (struct folio_draft *draft, struct folio_posting posting);

void folio_draft_debts (struct folio_draft *draft, const struct booking_debt *debts, size_t count);
uint64_t folio_day (const struct time_zone *zone, uint64_t time_s);

/* Mixes a number into a print. A print must not depend on anything that changes without the booking, such as a zone. */
uint64_t folio_print (uint64_t print, uint64_t number);
uint64_t folio_print_line (uint64_t print, const struct invoice_line *line);

void folio_draft_reservation (
    struct folio_draft *draft, const struct reservation *reservation, const struct id *provider);
void folio_draft_order (struct folio_draft *draft, const struct order *order);

#endif
