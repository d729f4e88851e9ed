/* The record of a provider's cancellations, price changes and corrections. business/business_undo.c reads it.
 *
 * Module: node/services/base/changes, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_CHANGES_CHANGES_H
#define MAITRED_NODE_SERVICES_BASE_CHANGES_CHANGES_H

#include "node/services/base/service_call.h"
#include "schemas/generated/business.h"

#define CHANGES_KEPT_MS (400 * UINT64_C (86400000)) /* at least: old changes leave as new ones come */

/* The prefix of the provider's changes at that time. */
struct key changes_key (const struct id *provider, uint64_t at_ms);

/* Records a change by the caller. */
void changes_add (struct service_call *call, const struct id *provider, struct change_record change);

/* The same for the kinds that have two amounts, from cluster version 5 on. */
void changes_add_amount (struct service_call *call, const struct id *provider, struct change_record change,
    uint64_t before_minor, uint64_t after_minor);
/* Records the fields in which a price differs, if there are any. */
void changes_add_prices (struct service_call *call, const struct offer *before, const struct offer *after);

/* A copy that has only this field. */
struct offer_prices changes_only (struct offer_prices prices, const struct codec_field *field);

/* Sets the `prices` and `more_prices` of a reply, in the arena. */
void changes_show_prices (struct service_call *call, const struct change_record *change, struct provider_change *shown);

#endif
