/* The personal data of one reservation or order: privacy.Export, Erase, Record and Log. These work on bookings, because a guest
 * without an account has another customer number in each, and an agency has one number for many guests. */
#include "node/services/accounts/person/person.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_index.h"
#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/accounts/members/members.h"
#include "node/services/base/amount.h"
#include "node/services/base/rows.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/ordering/order/order.h"
#include "schemas/generated/privacy.h"

#define REQUESTS_ERASED_MAX PRIVACY_ERASE_REPLY_REQUESTS_COUNT_MAX

static_assert (PRIVACY_EXPORT_REPLY_RELATED_COUNT_MAX == PRIVACY_ERASE_REPLY_PARTS_COUNT_MAX + REQUESTS_ERASED_MAX,
    "an export names all that is erased with the booking");

struct booking {
    struct privacy_export_reply data;
    bool is_customer;
    struct id providers[RESERVATION_ITEMS_COUNT_MAX]; /* those that the caller manages */
    size_t providers_count;
};

static void add_provider (struct service_call *call, struct booking *booking, const struct id *provider)
{
    for (size_t i = 0; i < booking->providers_count; i++)
        if (id_equal (&booking->providers[i], provider))
            return;
    if (rights_may (call, provider, RIGHT_MANAGE))
        booking->providers[booking->providers_count++] = *provider;
}

/* NULL after refusing. */
static struct booking *open_booking (struct service_call *call, const struct id *id)
{
    struct booking *booking = service_zero (call, sizeof *booking);
    struct privacy_export_reply *data = &booking->data;
    struct offer_head head;
    data->has_reservation = reserve_load (call, id, &data->reservation);
    data->has_order = !data->has_reservation && order_load (call, id, &data->order);
    for (size_t i = 0; i < data->reservation.items_count; i++)
        if (offer_head_load (call, &data->reservation.items[i].offer, &head))
            add_provider (call, booking, &head.provider);
    if (data->has_order)
        add_provider (call, booking, &data->order.provider);
    booking->is_customer =
        id_equal (data->has_order ? &data->order.customer : &data->reservation.customer, &call->principal.id);
    if ((data->has_reservation || data->has_order) &&
        (booking->is_customer || booking->providers_count > 0 || service_is_operator (call)))
        return booking;
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_BOOKING",
        "there is no such booking of yours, or of a provider that you own; check the id", "about");
    return NULL;
}

static struct key entry_key (const struct id *provider, uint64_t number)
{
    struct key key = key_entity (TABLE_PRIVACY_LOG, provider);
    key_u64 (&key, number);
    return key;
}

static uint64_t last_entry (struct service_call *call, const struct id *provider)
{
    return service_last_number (call, key_entity (TABLE_PRIVACY_LOG, provider));
}

static void add_entry (struct service_call *call, const struct id *provider, struct privacy_entry entry)
{
    struct key key = entry_key (provider, last_entry (call, provider) + 1);
    entry.at_ms = call->time_ms;
    entry.actor = call->principal.id;
    service_store (call, &key, &privacy_entry_type, &entry);
}

static void record (
    struct service_call *call, const struct booking *booking, const struct id *id, enum privacy_action action)
{
    struct privacy_entry entry = {.action = action,
        .has_reservation = booking->data.has_reservation,
        .reservation = *id,
        .has_order = booking->data.has_order,
        .order = *id};
    for (size_t i = 0; i < booking->providers_count; i++)
        add_entry (call, &booking->providers[i], entry);
}

void person_record_apply (struct service_call *call)
{
    const struct privacy_record_request *request = call->request;
    struct key key = key_entity (TABLE_PROVIDER, &request->about);
    if (service_exists (call, &key) && rights_may (call, &request->about, RIGHT_ORDERS)) {
        add_entry (call, &request->about,
            (struct privacy_entry){
                .action = PRIVACY_ACTION_LIST_EXPORT, .has_rows = request->has_rows, .rows = request->rows});
    } else {
        const struct booking *booking = open_booking (call, &request->about);
        if (booking == NULL)
            return;
        record (call, booking, &request->about, PRIVACY_ACTION_GUEST_EXPORT);
    }
    service_reply_ok (call, &empty_type, &(struct empty){0});
}

/* Adds the ids that end the keys with this prefix, each once. Returns the new count. */
static size_t add_ids (struct service_call *call, struct key prefix, struct id *ids, size_t count, size_t count_max)
{
    for (struct key at = {.len = 0}; count < count_max && rows_next (call->state, prefix, &at);) {
        size_t first = 0;
        ids[count] = rows_last_id (&at);
        while (!id_equal (&ids[first], &ids[count]))
            first++;
        count += first == count;
    }
    return count;
}

/* The present and former parts in other shards. Returns their number. */
static size_t list_parts (
    struct service_call *call, const struct id *id, const struct reservation *record, struct id *parts)
{
    size_t count = 0;
    for (; count < record->parts_count; count++)
        parts[count] = record->parts[count].reservation;
    count = add_ids (call, key_entity (TABLE_FORMER_PART, id), parts, count, PRIVACY_ERASE_REPLY_PARTS_COUNT_MAX);
    /* These are all that version 4 recorded. */
    return add_ids (call, key_entity (TABLE_PAID_PART, id), parts, count, PRIVACY_ERASE_REPLY_PARTS_COUNT_MAX);
}

static struct key requests_prefix (const struct reservation *booked)
{
    return key_entity (TABLE_CHANGE_REQUEST, booked->has_whole ? &booked->whole : &booked->reservation);
}

/* The customer's requests to change the booking: those in other shards, and optionally those here. Returns their number. */
static size_t list_requests (
    struct service_call *call, const struct reservation *booked, bool with_local, struct id *ids, size_t count_max)
{
    const size_t all = add_ids (call, requests_prefix (booked), ids, 0, count_max);
    size_t count = 0;
    for (size_t i = 0; i < all; i++) {
        const struct key own = key_pair (TABLE_CUSTOMER_RESERVATION, &booked->customer, &ids[i]);
        if (!service_is_local (call, &ids[i]) || (with_local && service_exists (call, &own)))
            ids[count++] = ids[i];
    }
    return count;
}

void person_export_booking_read (struct service_call *call)
{
    const struct privacy_request *request = call->request;
    struct booking *booking = open_booking (call, &request->about);
    if (booking == NULL)
        return;
    struct privacy_export_reply *data = &booking->data;
    struct id related[PRIVACY_EXPORT_REPLY_RELATED_COUNT_MAX];
    contact_index_export (call, data, request->from_message);
    if (call->rules >= RULES_6 && (booking->is_customer || service_is_operator (call))) {
        data->related_count = list_parts (call, &request->about, &data->reservation, related);
        data->related_count +=
            list_requests (call, &data->reservation, true, related + data->related_count, REQUESTS_ERASED_MAX);
        data->related = related;
        data->has_related = data->related_count > 0;
    }
    if (data->has_order) {
        order_show (call, &data->order, order_parts (call, &data->order));
        order_show_due (call, &data->order);
    } else {
        struct reserve_part part = reserve_part (call, &data->reservation, RIGHT_BOOKINGS);
        struct provider_answer *answers = data->reservation.answers;
        const size_t count = data->reservation.answers_count;
        reserve_show_part (call, &data->reservation, &part);
        reserve_show_row (call, &data->reservation);
        if (part.whole) { /* with the withdrawals that version 5 kept after a provider had returned */
            data->reservation.has_answers = count > 0;
            data->reservation.answers = answers;
            data->reservation.answers_count = count;
        }
    }
    service_reply_ok (call, &privacy_export_reply_type, data);
}

bool person_is_debtor (struct service_call *call, struct folio_booking booking)
{
    struct id payees[RESERVE_PAYEES_MAX];
    size_t mark = call->arena->used, count = 0;
    bool owes = false;
    if (booking.order != NULL && booking.order->has_contact)
        payees[count++] = booking.order->provider;
    else if (booking.order == NULL && booking.reservation->has_contact)
        count = reserve_payees (call, booking.reservation, payees);
    for (size_t i = 0; i < count && !owes; i++, call->arena->used = mark) {
        struct bill bill;
        folio_bill (call, booking, &payees[i], &bill);
        owes = bill_left_to_pay (call, &bill) > 0;
    }
    return owes;
}

/* An owner erases only for their own providers. */
static void forget (struct service_call *call, const struct booking *booking, bool is_owner, struct reservation *record)
{
    bool changed = !is_owner && contact_forget_reservation (call, record);
    for (size_t i = 0; is_owner && i < booking->providers_count; i++)
        if (reserve_items_at (call, record, &booking->providers[i]) != 0)
            changed = contact_forget_for (call, record, &booking->providers[i]) || changed;
    if (record->has_forgotten_by)
        contact_retention_queue_reservation (call, record);
    if (changed)
        reserve_lookup_store (call, record);
}

/* The ended requests to change the booking have the same contact. */
static void forget_requests (struct service_call *call, const struct booking *booking, bool is_owner)
{
    const struct reservation *booked = &booking->data.reservation;
    const struct key prefix = requests_prefix (booked);
    struct key at = {.len = 0};
    for (size_t seen = 0, mark = call->arena->used; seen < REQUESTS_ERASED_MAX && rows_next (call->state, prefix, &at);
         seen++, call->arena->used = mark) {
        const struct id id = rows_last_id (&at);
        struct reservation asked;
        if (reserve_load (call, &id, &asked) && asked.state >= RESERVE_STATE_RELEASED &&
            id_equal (&asked.customer, &booked->customer))
            forget (call, booking, is_owner, &asked);
    }
}

void person_erase_booking_apply (struct service_call *call)
{
    const struct privacy_request *request = call->request;
    struct key key = key_entity (TABLE_ORDER, &request->about);
    struct id parts[PRIVACY_ERASE_REPLY_PARTS_COUNT_MAX], requests[REQUESTS_ERASED_MAX];
    struct privacy_erase_reply reply = {.parts = parts, .requests = requests};
    struct booking *booking = open_booking (call, &request->about);
    if (booking == NULL)
        return;
    struct reservation *reservation = &booking->data.reservation;
    struct order *order = booking->data.has_order ? &booking->data.order : NULL;
    bool is_owner = order == NULL && !booking->is_customer && !service_is_operator (call);
    uint64_t end_ms = is_owner        ? 0
                      : order != NULL ? contact_retention_order_end (order)
                                      : contact_retention_reservation_end (call, reservation, NULL);
    for (size_t i = 0; is_owner && i < booking->providers_count; i++)
        end_ms = amount_max (end_ms, contact_retention_reservation_end (call, reservation, &booking->providers[i]));
    if (end_ms > call->time_ms) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NOT_ENDED",
            "the provider needs these details until the booking has ended; cancel it, or erase them afterwards", NULL);
        return;
    }
    if (booking->providers_count == 0 && !service_is_operator (call) &&
        person_is_debtor (call, (struct folio_booking){order == NULL ? reservation : NULL, order})) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NOT_ENDED",
            "the provider needs these details while an amount is due; pay it, or ask the provider to erase them", NULL);
        return;
    }
    if (order != NULL && contact_forget_order (call, order))
        service_store (call, &key, &order_type, order);
    if (order == NULL) {
        forget (call, booking, is_owner, reservation);
        forget_requests (call, booking, is_owner);
    }
    record (call, booking, &request->about, PRIVACY_ACTION_GUEST_ERASURE);
    reply.parts_count = is_owner ? 0 : list_parts (call, &request->about, reservation, parts);
    reply.has_parts = reply.parts_count > 0;
    if (!is_owner && order == NULL)
        reply.requests_count = list_requests (call, reservation, false, requests, REQUESTS_ERASED_MAX);
    reply.has_requests = reply.requests_count > 0;
    service_reply_ok (call, &privacy_erase_reply_type, &reply);
}

void person_log_read (struct service_call *call)
{
    const struct privacy_log_request *request = call->request;
    struct provider provider;
    struct service_page page;
    uint8_t cursor[sizeof (uint64_t)];
    if (!members_open_provider (call, &request->provider, &provider) || !service_page_open (call, &page))
        return;
    struct privacy_log_reply reply = {.entries = service_alloc (call, page.limit * sizeof *reply.entries)};
    uint64_t number = last_entry (call, &request->provider);
    if (page.cursor.len == sizeof cursor && bytes_get_u64 (page.cursor.data) < number)
        number = bytes_get_u64 (page.cursor.data);
    for (; number > 0 && service_page_room (&page, reply.entries_count, PRIVACY_ENTRY_ENCODED_MAX); number--) {
        struct privacy_entry *entry = &reply.entries[reply.entries_count++];
        struct key key = entry_key (&request->provider, number);
        struct member member = {0};
        if (!service_load (call, &key, &privacy_entry_type, entry)) {
            service_damage (call);
            return;
        }
        entry->has_actor_login =
            rights_load_member (call, &request->provider, &entry->actor, &member) && member.has_login;
        entry->actor_login = member.login;
    }
    bytes_put_u64 (cursor, number);
    reply.has_page_token = number > 0;
    reply.page_token = service_page_token (call, &page, bytes_of (cursor, sizeof cursor));
    service_reply_ok (call, &privacy_log_reply_type, &reply);
}
