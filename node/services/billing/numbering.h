/* The numbers of receipts and invoices, which begin a new series after each restore.
 *
 * Module: node/services/billing, pure; internal to the services.
 *
 * A restored cluster cannot know which numbers were given out after its backup, by the old cluster or by another restore
 * of the same backup. So the first number of a series follows from the time of the shard's first document in it.
 *
 * Invariants
 *   1. TABLE_NUMBER_SERIES has the first number of each series but the original one, and 0 while a new one has yet to begin.
 *   2. A document's number follows that of the provider's previous one, or is the first of a series.
 *   3. No number is given out twice, unless a provider averages more than ten documents a second in a series.
 */
#ifndef MAITRED_NODE_SERVICES_BILLING_NUMBERING_H
#define MAITRED_NODE_SERVICES_BILLING_NUMBERING_H

#include "node/services/base/service_call.h"

/* The receipts or the invoices of one provider. */
struct numbering {
    struct service_call *call;
    struct key prefix;
    bool has_gaps;
};

/* `table` is TABLE_RECEIPT or TABLE_INVOICE. */
struct numbering numbering_of (struct service_call *call, enum table table, const struct id *provider);

/* `number` itself, unless it lies between two series: then the first number of the later one. */
uint64_t numbering_seek (const struct numbering *series, uint64_t number);

/* The number for the document after the provider's `last` one, which is 0 if there is none. It may write a row. */
uint64_t numbering_next_number (struct service_call *call, uint64_t last);

/* For a restore: the next document begins a new series. */
void numbering_restart (struct service_call *call);

bool numbering_was_restored (struct service_call *call);

#endif
