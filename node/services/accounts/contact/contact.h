/* The contact of a reservation or an order: who is coming, and how to reach them.
 *
 * Module: node/services/accounts/contact, pure; internal to the services. Texts are borrowed from the request or the record.
 *
 * Invariants
 *   1. A stored contact has no empty field and no white space around a field, and its e-mail address can be mailed.
 *   2. The contact of a booking over several shards is set on the whole. A part takes it from the whole's news.
 *   3. Older clients put the name into the note, as "Guest: NAME; ...". It is read from there, and the note stays as it
 *      is until the name is corrected.
 */
#ifndef MAITRED_NODE_SERVICES_CONTACT_CONTACT_H
#define MAITRED_NODE_SERVICES_CONTACT_CONTACT_H

#include "node/services/base/service_call.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"
#include "schemas/generated/txn.h"

/* ---- contact_text.c */

/* Trims an e-mail address; an empty one passes. False after refusing (BAD_EMAIL) it as `field`. */
bool contact_check_email (struct service_call *call, struct bytes *email, const char *field);

/* False after refusing (BAD_LANGUAGE) it as `field`. */
bool contact_check_language (struct service_call *call, struct bytes language, const char *field);

/* Trims all fields. False after refusing (BAD_EMAIL, BAD_LANGUAGE). */
bool contact_check (struct service_call *call, struct contact *contact);

/* Trims all fields, and leaves out those that are empty or would be refused: for profiles, which may be older than the
 * checks. */
struct contact contact_usable (const struct contact *contact);

/* Sets the fields that `change` has, and removes those that are empty in it. Returns whether any field is left. */
bool contact_merge (struct contact *contact, const struct contact *change);

bool contact_equal (const struct contact *a, const struct contact *b);

/* The NAME of a note "Guest: NAME; REST", or an empty text. *rest, if not NULL, is the note without the name. */
struct bytes contact_name_in_note (struct bytes note, struct bytes *rest);

/* ---- contact_personal.c */

/* Removes or empties the personal fields at any depth. Returns whether there was anything. */
bool contact_clear_personal (const struct codec_type *type, void *record);

/* ---- contact.c */

/* Gives a new record, which has its customer and note, the request's contact. False after refusing. */
bool contact_begin_reservation (
    struct service_call *call, const struct reserve_create_request *request, struct reservation *reservation);
bool contact_begin_order (struct service_call *call, const struct order_place_request *request, struct order *order);

/* Records the accepted terms of providers that have none yet. False after refusing. */
bool contact_add_terms (
    struct service_call *call, const struct accepted_terms *terms, size_t count, struct reservation *reservation);

/* Applies a checked correction. False if it changes nothing. */
bool contact_correct_reservation (
    struct service_call *call, const struct contact *change, struct reservation *reservation);
bool contact_correct_order (struct service_call *call, const struct contact *change, struct order *order);

/* For a reply, once what the caller may not see is removed: completes the contact from an old note and `email`. */
void contact_show_reservation (struct reservation *reservation);
void contact_show_order (struct order *order);

/* For a receipt in a reply: the customer's name. Receipts do not store it, so it is corrected and erased with the booking. */
struct receipt;
void contact_show_receipt (struct service_call *call, struct receipt *receipt);

bool contact_reads_note (struct service_call *call, const struct reservation *reservation, const struct id *provider);

/* Puts the contact of a whole into news for one of its parts. */
void contact_put_news (const struct reservation *whole, struct txn_news *news);

/* Gives a part the contact in the news, if that is newer than its own. Returns whether it was. */
bool contact_take_news (struct service_call *call, const struct txn_news *news, struct reservation *part);

/* Removes all that identifies the customer, the customer's metadata and the desks' notes. The caller stores the record.
 * Returns whether there was anything. */
bool contact_forget_reservation (struct service_call *call, struct reservation *reservation);
bool contact_forget_order (struct service_call *call, struct order *order);

/* ---- contact_joint.c: the providers of one shard share a record, but each erases only its own data */

/* Removes the provider's guest register and notes, and hides the contact from it. With the last provider, it is as
 * contact_forget_reservation, unless the booking goes on in other shards. */
bool contact_forget_for (struct service_call *call, struct reservation *reservation, const struct id *provider);

/* Empties the copy of the booking's conversation that a provider has, or with the booking's id the customer. */
void contact_forget_conversation (struct service_call *call, const struct id *booking, const struct id *party);
bool contact_is_forgotten (const struct reservation *reservation, const struct id *provider);

/* Whether the provider has personal data: it has not erased them, or has registered guests again since. */
bool contact_is_kept (struct service_call *call, const struct reservation *reservation, const struct id *provider);

/* Whether each provider that the caller works for has erased the contact. */
bool contact_is_hidden (struct service_call *call, const struct reservation *reservation);
void contact_hide (struct reservation *shown);

#endif
