/* The webhooks and calendar links (base/link.h) of API keys that have ended: finding them, and handing them over.
 *
 * Module: node/services/accounts/key_links, pure; internal to the services.
 *
 * Invariants
 *   1. A hand-over changes only the maker. The link keeps its id, address and secret, and a webhook its tasks.
 *   2. The events that a webhook missed while it was stopped are retried in the same entry, and no others.
 */
#ifndef MAITRED_NODE_SERVICES_KEY_LINKS_KEY_LINKS_H
#define MAITRED_NODE_SERVICES_KEY_LINKS_KEY_LINKS_H

#include "node/services/base/service_call.h"

service_apply key_links_hand_over_apply;

#endif
