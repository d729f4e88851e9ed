/* The index of what waits for a business, and of the messages from a business that wait for a guest.
 * messaging/inbox reads and mails it.
 *
 * Module: node/services/base/feed, pure; internal to the services.
 *
 * Invariants (inbox_recount)
 *   1. From cluster version 5 on, TABLE_INBOX has a row for each request, placed order, stuck payment and unread
 *      conversation of a desk. Older ones that have not changed since get theirs from inbox_backfill.
 *   2. A new row has one in TABLE_INBOX_UNMAILED until it is mailed or removed. That of a guest has the time 0,
 *      because it is due at once.
 */
#ifndef MAITRED_NODE_SERVICES_FEED_INBOX_INDEX_H
#define MAITRED_NODE_SERVICES_FEED_INBOX_INDEX_H

#include "node/services/base/service_call.h"
#include "schemas/generated/message.h"

struct inbox_row {
    struct id reader; /* the provider, or for a guest the conversation */
    enum inbox_kind kind;
    struct id subject; /* the reservation, order, conversation or payment */
};

static inline bool inbox_index_is_for_guest (struct inbox_row row)
{
    return row.kind == INBOX_KIND_MESSAGE && id_equal (&row.reader, &row.subject);
}

struct key inbox_index_prefix (const struct id *reader, enum inbox_kind kind);
struct key inbox_index_key (struct inbox_row row);
struct key inbox_index_unmailed_key (struct inbox_row row, uint64_t since_ms);

/* False if the row does not exist. */
bool inbox_index_load (struct service_call *call, struct inbox_row row, uint64_t *since_ms);

/* Stores the row without a mail. */
void inbox_index_put (struct service_call *call, struct inbox_row row, uint64_t since_ms);

/* Adds or removes the row. Returns whether that changed anything. */
bool inbox_index_set (struct service_call *call, struct inbox_row row, bool waits);

/* Treats the row as new, and so mails it again, if it is at least that old. */
void inbox_index_renew (struct service_call *call, struct inbox_row row, uint64_t age_ms);

#endif
