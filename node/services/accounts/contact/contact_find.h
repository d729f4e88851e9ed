/* Matches the words of a search against a reservation or an order.
 *
 * Module: node/services/accounts/contact, pure; internal to the services.
 *
 * Only reads may call it. Case and accents are folded with utf8proc, whose tables differ between its releases and so
 * between nodes: nothing that is folded may be stored, or decide what a log entry does.
 */
#ifndef MAITRED_NODE_SERVICES_CONTACT_CONTACT_FIND_H
#define MAITRED_NODE_SERVICES_CONTACT_CONTACT_FIND_H

#include "node/services/base/find_index.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"

/* Whether `query` is the reservation's reference, or a part of its note or its contact's name, e-mail address or telephone
 * number. Pass the reservation as the caller may see it (after reserve_show_part or reserve_parts_show), so that a search
 * reveals nothing that is hidden from them. */
bool contact_find_matches (struct service_call *call, const struct reservation *shown, struct bytes query);

/* The same for an order. */
bool contact_find_matches_order (struct service_call *call, const struct order *shown, struct bytes query);

/* Whether every word of `query` is a part of one of the texts. */
bool contact_find_words (struct service_call *call, struct bytes query, const struct bytes *texts, size_t count);

/* What contact_find_words matches has the trigrams of its words among those of its texts. */
void contact_find_add_text (struct service_call *call, struct bytes text, struct trigram_set *set);
struct trigram_query contact_find_trigrams (struct service_call *call, struct bytes words);

/* The same for contact_find_matches and a stored reservation, apart from its guests. False if the query rules out none. */
void contact_find_add_reservation (
    struct service_call *call, const struct reservation *stored, struct trigram_set *set);
bool contact_find_readings (struct service_call *call, struct bytes query, struct find_query *out);

/* The digits of a telephone number without its leading zeros, as a number. 0 if they are too few or too many for one. */
uint64_t contact_find_telephone (struct service_call *call, struct bytes telephone);

/* Sets `same_guest` in reservations as they are shown (contact_returning.c). */
void contact_returning_mark (struct service_call *call, struct reservation *shown, size_t count);

/* Writes a key by whose bytes names and room numbers sort as people expect: without case and accents, and "9" before "10".
 * It is cut to `size` bytes, or filled up with zeros. */
void contact_find_sort_key (struct service_call *call, struct bytes text, uint8_t *key, size_t size);

#endif
