/* The contact in reservations and orders, from their creation until they are made anonymous. */
#include "node/services/accounts/contact/contact.h"

#include "node/services/accounts/contact/contact_guests.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/legal/legal.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/pay.h"

/* ---- new records */

/* The profile is the default only while the record is for its user: a receptionist's own number must not become a guest's. */
static bool is_for_caller (struct service_call *call, const struct id *customer, const struct contact *given,
    const struct contact *profile, struct bytes note)
{
    struct bytes name = given->name.len > 0 ? given->name : contact_name_in_note (note, NULL);
    return id_equal (customer, &call->principal.id) && (name.len == 0 || bytes_equal (name, profile->name));
}

/* Returns whether the contact has any field. */
static bool complete (struct service_call *call, const struct id *customer, const struct contact *given,
    const struct contact *defaults, struct bytes note, struct contact *contact)
{
    struct contact profile = contact_usable (defaults);
    *contact = is_for_caller (call, customer, given, &profile, note) ? profile : (struct contact){0};
    return contact_merge (contact, given);
}

/* The caller may name any provider. Of those in this shard, only the reservation's own are recorded. */
static void keep_terms (
    struct service_call *call, const struct accepted_terms *terms, size_t count, struct reservation *reservation)
{
    reservation->accepted_terms =
        service_clone (call, reservation->accepted_terms, reservation->accepted_terms_count, count, sizeof *terms);
    for (size_t i = 0; i < count; i++) {
        bool is_kept = !service_is_local (call, &terms[i].provider);
        for (size_t k = 0; k < reservation->items_count && !is_kept; k++) {
            const struct offer_head head = offer_head_of (call, &reservation->items[k].offer);
            is_kept = id_equal (&head.provider, &terms[i].provider);
        }
        for (size_t k = 0; k < reservation->accepted_terms_count; k++)
            is_kept = is_kept && !id_equal (&reservation->accepted_terms[k].provider, &terms[i].provider);
        if (is_kept && reservation->accepted_terms_count < RESERVATION_ACCEPTED_TERMS_COUNT_MAX)
            reservation->accepted_terms[reservation->accepted_terms_count++] = terms[i];
    }
    reservation->has_accepted_terms = reservation->accepted_terms_count > 0;
}

bool contact_add_terms (
    struct service_call *call, const struct accepted_terms *terms, size_t count, struct reservation *reservation)
{
    keep_terms (call, terms, count, reservation);
    return legal_check_accepted (call, terms, count);
}

bool contact_begin_reservation (
    struct service_call *call, const struct reserve_create_request *request, struct reservation *reservation)
{
    struct contact given = request->contact;
    if (!contact_check_email (call, &reservation->email, "email") || !contact_check (call, &given))
        return false;
    if (reservation->has_email && given.has_email && !bytes_equal (given.email, reservation->email)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_EMAIL",
            "email and contact.email are different addresses; give only contact.email", "email");
        return false;
    }
    if (reservation->has_email) {
        given.has_email = true;
        given.email = reservation->email;
        reservation->has_email = reservation->email.len > 0;
    }
    reservation->has_contact = complete (
        call, &reservation->customer, &given, &request->contact_defaults, reservation->note, &reservation->contact);
    reservation->has_contact_ms = reservation->has_contact;
    reservation->contact_ms = call->time_ms;
    return contact_add_terms (call, request->accepted_terms, request->accepted_terms_count, reservation);
}

bool contact_begin_order (struct service_call *call, const struct order_place_request *request, struct order *order)
{
    struct contact given = request->contact;
    if (!contact_check (call, &given))
        return false;
    order->has_contact =
        complete (call, &order->customer, &given, &request->contact_defaults, order->note, &order->contact);
    for (size_t i = 0; i < request->accepted_terms_count; i++)
        if (id_equal (&request->accepted_terms[i].provider, &request->provider)) {
            order->has_accepted_terms = true;
            order->accepted_terms = &request->accepted_terms[i];
            order->accepted_terms_count = 1;
        }
    return legal_check_accepted (call, request->accepted_terms, request->accepted_terms_count);
}

/* ---- corrections */

/* A new name replaces the one in an old note. Returns whether there was one. */
static bool drop_name (const struct contact *change, bool *has_note, struct bytes *note)
{
    struct bytes rest;
    if (!change->has_name || !*has_note || contact_name_in_note (*note, &rest).len == 0)
        return false;
    *has_note = rest.len > 0;
    *note = rest;
    return true;
}

/* The links that were mailed to the old address end: node/calls/lookups_privacy.c. */
static void readdress (
    const struct service_call *call, const struct contact *change, struct bytes old, bool *has, uint64_t *at_ms)
{
    if (!change->has_email || old.len == 0 || alias_same_email (old, change->email))
        return;
    *has = true;
    *at_ms = call->time_ms > *at_ms ? call->time_ms : *at_ms + 1;
}

bool contact_correct_reservation (
    struct service_call *call, const struct contact *change, struct reservation *reservation)
{
    const struct contact before = reservation->contact;
    readdress (call, change, before.has_email ? before.email : reservation->email, &reservation->has_readdressed_ms,
        &reservation->readdressed_ms);
    bool changed = drop_name (change, &reservation->has_note, &reservation->note);
    if (change->has_email && reservation->has_email) { /* older clients read this copy */
        changed = changed || !bytes_equal (reservation->email, change->email);
        reservation->has_email = change->email.len > 0;
        reservation->email = change->email;
    }
    reservation->has_contact = contact_merge (&reservation->contact, change);
    if (contact_equal (&before, &reservation->contact))
        return changed;
    reservation->has_contact_ms = true;
    reservation->contact_ms = call->time_ms > reservation->contact_ms ? call->time_ms : reservation->contact_ms + 1;
    return true;
}

bool contact_correct_order (struct service_call *call, const struct contact *change, struct order *order)
{
    const struct contact before = order->contact;
    readdress (call, change, before.email, &order->has_readdressed_ms, &order->readdressed_ms);
    bool changed = drop_name (change, &order->has_note, &order->note);
    order->has_contact = contact_merge (&order->contact, change);
    return changed || !contact_equal (&before, &order->contact);
}

/* ---- replies */

/* Returns whether the contact has any field. */
static bool add_old_fields (struct contact *contact, struct bytes note, struct bytes email)
{
    struct contact old = {.has_name = !contact->has_name,
        .name = contact_name_in_note (note, NULL),
        .has_email = !contact->has_email,
        .email = email};
    return contact_merge (contact, &old);
}

static struct bytes text_if (bool has, struct bytes text)
{
    return has ? text : (struct bytes){0};
}

void contact_show_reservation (struct reservation *reservation)
{
    reservation->has_contact = add_old_fields (&reservation->contact,
        text_if (reservation->has_note, reservation->note), text_if (reservation->has_email, reservation->email));
}

void contact_show_order (struct order *order)
{
    order->has_contact = add_old_fields (&order->contact, text_if (order->has_note, order->note), (struct bytes){0});
}

bool contact_reads_note (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    struct offer_head head;
    if (reservation->has_note_for)
        return id_equal (&reservation->note_for, provider);
    return reservation->items_count > 0 && offer_head_load (call, &reservation->items[0].offer, &head) &&
           id_equal (&head.provider, provider);
}

static struct bytes customer_name (struct service_call *call, const struct receipt *receipt)
{
    struct key key = key_entity (receipt->kind == BILL_KIND_ORDER ? TABLE_ORDER : TABLE_RESERVATION, &receipt->about);
    struct reservation reservation;
    struct order order;
    if (receipt->kind == BILL_KIND_ORDER && service_load (call, &key, &order_type, &order)) {
        contact_show_order (&order);
        return order.contact.name;
    }
    if (receipt->kind != BILL_KIND_RESERVATION || !service_load (call, &key, &reservation_type, &reservation))
        return (struct bytes){0};
    reservation.has_note = reservation.has_note && contact_reads_note (call, &reservation, &receipt->provider);
    contact_show_reservation (&reservation);
    return contact_is_forgotten (&reservation, &receipt->provider) ? (struct bytes){0} : reservation.contact.name;
}

void contact_show_receipt (struct service_call *call, struct receipt *receipt)
{
    uint8_t *copy = service_alloc (call, NAME_TEXT_LEN_MAX);
    size_t mark = call->arena->used;
    struct bytes name = customer_name (call, receipt);
    if (name.len > 0)
        memcpy (copy, name.data, name.len);
    call->arena->used = mark;
    receipt->has_customer_name = name.len > 0;
    receipt->customer_name = bytes_of (copy, name.len);
}

/* ---- parts in other shards */

void contact_put_news (const struct reservation *whole, struct txn_news *news)
{
    news->has_contact_ms = whole->has_contact_ms;
    news->contact_ms = whole->contact_ms;
    news->has_contact = whole->has_contact;
    news->contact = whole->contact;
    news->has_accepted_terms = whole->has_accepted_terms;
    news->accepted_terms = whole->accepted_terms;
    news->accepted_terms_count = whole->accepted_terms_count;
}

bool contact_take_news (struct service_call *call, const struct txn_news *news, struct reservation *part)
{
    if (news->has_accepted_terms)
        keep_terms (call, news->accepted_terms, news->accepted_terms_count, part);
    if (!news->has_contact_ms || news->contact_ms <= part->contact_ms)
        return false;
    struct contact usable = contact_usable (&news->contact);
    part->contact = (struct contact){0};
    part->has_contact = contact_merge (&part->contact, &usable);
    part->has_contact_ms = true;
    part->contact_ms = news->contact_ms;
    return true;
}
