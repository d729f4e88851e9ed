/* Matches the words of a search against a reservation.
 *
 * Module: node/services/contact, pure; internal to the services. Only reads may call it.
 */
#ifndef MAITRED_NODE_SERVICES_CONTACT_CONTACT_FIND_H
#define MAITRED_NODE_SERVICES_CONTACT_CONTACT_FIND_H

#include "node/services/base/service_call.h"
#include "schemas/generated/reserve.h"

/* Whether `query` is the reservation's reference or a part of its texts. Pass the reservation as the caller may see
 * it (after reserve_show_part or reserve_parts_show), so that a search reveals nothing that is hidden from them. */
bool contact_find_matches (struct service_call *call, const struct reservation *shown, struct bytes query);

#endif
