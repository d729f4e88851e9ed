/* The inbox of a business: what waits for it, and the mails about what has waited too long. base/feed/inbox_index.h has the
 * rows and their invariants.
 *
 * Module: node/services/messaging/inbox, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_INBOX_INBOX_H
#define MAITRED_NODE_SERVICES_INBOX_INBOX_H

#include "node/services/base/feed/inbox_index.h"
#include "node/services/base/recount/recount.h"

/* ---- inbox_read.c */

service_apply inbox_read;

/* Describes a provider's row. False if the provider cannot act on it yet, as with an order that must be paid first. */
bool inbox_describe (struct service_call *call, struct inbox_row row, struct inbox_item *item);

/* ---- inbox_mail.c */

service_apply inbox_mail_apply;
service_prepare inbox_mail_prepare;

/* ---- inbox_rebuild.c */

/* Indexes the next records from before cluster version 5, once the older indexes are complete. They are not mailed. */
void inbox_backfill (struct service_call *call);
bool inbox_is_complete (struct state *state);

service_recount inbox_recount;

#endif
