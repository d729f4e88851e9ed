/* Metadata: keys and values that programs attach to a reservation, an order or an offer.
 *
 * Module: node/services/accounts/contact, pure; internal to the services. Lists live in the call's arena.
 *
 * Invariants
 *   1. Metadata belongs to one party: a provider, or a caller who acts for none (a customer or an agency). Each party
 *      has its own row in TABLE_METADATA. The object's record has none, so no reply has metadata unless it adds it.
 *   2. A stored list is sorted by key, and has no key twice and no empty value.
 */
#ifndef MAITRED_NODE_SERVICES_CONTACT_CONTACT_METADATA_H
#define MAITRED_NODE_SERVICES_CONTACT_CONTACT_METADATA_H

#include "node/services/base/service_call.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/order.h"
#include "schemas/generated/person.h"
#include "schemas/generated/reserve.h"

/* A checked change that is not stored yet. */
struct contact_metadata {
    struct key key;
    struct metadata_record record;
    bool changed;
};

/* The party for which the caller acts on a stored record: the first of its providers that they work for, or else they themselves. */
struct id contact_metadata_reservation_party (struct service_call *call, const struct reservation *reservation);
struct id contact_metadata_order_party (struct service_call *call, const struct order *order);

/* Plans to set these keys, where an empty value removes one. With `replace`, all other keys are removed too. False after
 * refusing (BAD_METADATA). */
bool contact_metadata_plan (struct service_call *call, const struct id *object, const struct id *party,
    const struct metadata_entry *entries, size_t count, bool replace, struct contact_metadata *plan);

/* Stores the change. A zeroed plan changes nothing. */
void contact_metadata_commit (struct service_call *call, const struct contact_metadata *plan);

/* Removes the customer's metadata, and the key desk_note of all others. Returns whether there was any. */
bool contact_metadata_remove (struct service_call *call, const struct id *object, const struct id *customer);

/* The party's list; false if it has none. */
bool contact_metadata_load (struct service_call *call, const struct id *object, const struct id *party,
    struct metadata_entry **entries, size_t *count);

/* For a reply: adds the caller's metadata to a record as it is stored. */
void contact_metadata_show_reservation (struct service_call *call, struct reservation *reservation);
void contact_metadata_show_order (struct service_call *call, struct order *order);
void contact_metadata_show_offer (struct service_call *call, struct offer *offer);

#endif
