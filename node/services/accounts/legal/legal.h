/* A provider's imprint, privacy notice and terms, in numbered revisions that never change.
 *
 * Module: node/services/accounts/legal, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_LEGAL_LEGAL_H
#define MAITRED_NODE_SERVICES_LEGAL_LEGAL_H

#include "node/services/base/service_call.h"
#include "schemas/generated/privacy.h"

service_apply legal_set_apply, legal_get_read;

/* False after refusing (TERMS_CHANGED). A revision of another shard's provider is taken as it is. */
bool legal_check_accepted (struct service_call *call, const struct accepted_terms *terms, size_t count);

/* For a reply to a desk: removes the terms of the booking's other providers. */
void legal_show_own (struct service_call *call, struct reservation *reservation);

#endif
