/* The guests that a provider has registered for a reservation. A returning guest's profile is the entry in their latest
 * reservation, so it belongs to one provider, and is exported, erased and aged out with the bookings.
 *
 * Module: node/services/accounts/contact, pure; internal to the services. Results live in the call's arena.
 */
#ifndef MAITRED_NODE_SERVICES_CONTACT_CONTACT_GUESTS_H
#define MAITRED_NODE_SERVICES_CONTACT_CONTACT_GUESTS_H

#include "node/services/base/service_call.h"
#include "schemas/generated/reserve.h"

/* Empty if the provider has registered nobody. */
struct guest_list contact_guests_load (
    struct service_call *call, const struct id *reservation, const struct id *provider);

/* The lists of all providers. Returns their number. */
size_t contact_guests_load_all (struct service_call *call, const struct id *reservation, struct guest_list **lists);

/* False after refusing (NOT_YOURS, BAD_GUESTS) the list that `party` gives. */
bool contact_guests_check (struct service_call *call, const struct reservation *reservation, const struct id *party,
    const struct guest_list *list);

void contact_guests_store (
    struct service_call *call, const struct id *reservation, const struct id *provider, const struct guest_list *list);

/* The position of the guest's item among `items`, the provider's. That is the first, unless the guest names another. */
size_t contact_guests_item (
    const struct reservation *reservation, uint32_t items, const struct registered_guest *guest);

bool contact_guests_exist (struct service_call *call, const struct id *reservation, const struct id *provider);

/* Removes all lists. Returns whether there was one. */
bool contact_guests_forget (
    struct service_call *call, const struct id *reservation, const struct id *provider /* NULL: all */);

/* For the statistics: the list, or after its erasure only its items and countries of residence. */
struct guest_list contact_guests_countries (
    struct service_call *call, const struct id *reservation, const struct id *provider);

#endif
