/* Matches the words of a search against a reservation or an order.
 *
 * Module: node/services/contact, pure; internal to the services.
 *
 * Only reads may call it. Case and accents are folded with utf8proc, whose tables differ between its releases and so
 * between nodes: nothing that is folded may be stored, or decide what a log entry does.
 */
#ifndef MAITRED_LEGACY_CONTACT_CONTACT_FIND_H
#define MAITRED_LEGACY_CONTACT_CONTACT_FIND_H

#include "node/legacy/base/service_call.h"
#include "node/legacy/schemas/order.h"
#include "node/legacy/schemas/reserve.h"

/* Whether `query` is the reservation's reference, or a part of its note or its contact's name, e-mail address or telephone
 * number. Pass the reservation as the caller may see it (after reserve_show_part or reserve_parts_show), so that a search
 * reveals nothing that is hidden from them. */
bool contact_find_matches (struct service_call *call, const struct reservation *shown, struct bytes query);

/* The same for an order. */
bool contact_find_matches_order (struct service_call *call, const struct order *shown, struct bytes query);

#endif
