/* The index of the personal data that a reservation or order has outside its own record. Every export, every erasure and
 * the retention period go through it, so a kind of data cannot be erased without being exported.
 *
 * Module: node/services/accounts/contact, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_CONTACT_CONTACT_INDEX_H
#define MAITRED_NODE_SERVICES_CONTACT_CONTACT_INDEX_H

#include "node/services/base/service_call.h"
#include "schemas/generated/privacy.h"

#define CONTACT_INDEX_NO_MESSAGES UINT64_MAX

/* `data` has the stored reservation or order. Adds what the caller may see, with the messages from this cursor on. */
void contact_index_export (struct service_call *call, struct privacy_export_reply *data, uint64_t from_message);

#endif
