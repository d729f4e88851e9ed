/* The entries of a booking's folio: who changed what, and the lines that were posted for it.
 *
 * Module: node/services/billing, pure; internal to the services. Results live in the call's arena.
 *
 * Invariants
 *   1. Entries are only added, and are numbered from 1 without gaps. What one costs does not depend on their number.
 *   2. A provider's lines add up to what it is owed, less its payments and goodwill. Goodwill counts up to what is owed.
 *   3. A booking that has never changed stores no entry: its opening entries follow from its record.
 *      The exceptions are sales that the index of reservations by their days would not find.
 *   4. No entry has a contact. Those are in one row of their own, which erasure removes.
 *   5. A stored entry has a row in TABLE_FOLIO_DAY for each day on which one of its lines counts.
 */
#ifndef MAITRED_NODE_SERVICES_BILLING_JOURNAL_H
#define MAITRED_NODE_SERVICES_BILLING_JOURNAL_H

#include "node/services/base/recount/recount.h"
#include "node/services/billing/folio/folio.h"
#include "schemas/generated/folio.h"

#define JOURNAL_DESK_REFUND "Refund at the desk" /* the name of such a line */

/* After a new booking has been stored. */
void journal_begin (struct service_call *call, struct folio_booking booking);

/* Records a change of a stored booking. Its bills have not followed yet. */
void journal_change (struct service_call *call, struct folio_booking before, struct folio_booking after);

/* Records money, before the stored payment or bill shows it. `actor` is NULL if the cluster acts by itself. */
void journal_money (struct service_call *call, struct folio_booking booking, const struct bill *bill,
    const struct folio_line *lines, size_t count, const struct id *actor);

/* Sets the VAT rate of the provider's fees, and records that. */
void journal_set_fee_tax_rate (
    struct service_call *call, struct folio_booking booking, const struct id *provider, uint64_t tax_rate);

/* False after the last entry. */
bool journal_read (struct service_call *call, struct folio_booking booking, uint64_t number, struct folio_entry *entry);

struct key journal_key (const struct id *booking, uint64_t number);

/* The day on which a line counts for the accountant. No later change posts to a day that is past. */
static inline uint64_t journal_day (const struct folio_entry *entry, const struct folio_line *line)
{
    return entry->opening ? line->last_day : amount_max (line->last_day, entry->day);
}

/* The prefix of a day's rows in TABLE_FOLIO_DAY. */
struct key journal_day_key (const struct id *provider, uint64_t day);

service_recount journal_recount;

#endif
