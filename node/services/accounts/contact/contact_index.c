#include "node/services/accounts/contact/contact_index.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_guests.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/base/amount.h"
#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/message.h"

#define MESSAGES_BYTES_MAX 65536 /* of one reply */

struct subject {
    const struct reservation *reservation; /* NULL for an order */
    const struct order *order;
    struct id id, whole, customer;
    uint64_t from_message;
};

static struct subject of_reservation (const struct reservation *record)
{
    return (struct subject){.reservation = record,
        .id = record->reservation,
        .whole = record->has_whole ? record->whole : record->reservation,
        .customer = record->customer};
}

static struct subject of_order (const struct order *order)
{
    return (struct subject){.order = order, .id = order->order, .whole = order->order, .customer = order->customer};
}

static bool is_customer (const struct service_call *call, const struct subject *subject)
{
    return id_equal (&subject->customer, &call->principal.id);
}

static bool remove_row (struct service_call *call, enum table table, const struct subject *subject)
{
    const struct key key = key_entity (table, &subject->id);
    const bool exists = service_exists (call, &key);
    if (exists)
        service_remove (call, &key);
    return exists;
}

/* ---- former contacts. The record's contact_ms stays, so that repeated news do not bring the contact back to a part. */

static void export_changes (struct service_call *call, const struct subject *subject, struct privacy_export_reply *data)
{
    const struct key key = key_entity (TABLE_CONTACT_CHANGES, &subject->id);
    data->has_contact_changes = (subject->reservation == NULL || !contact_is_hidden (call, subject->reservation)) &&
                                service_load (call, &key, &contact_changes_type, &data->contact_changes);
}

static bool erase_changes (struct service_call *call, const struct subject *subject)
{
    return remove_row (call, TABLE_CONTACT_CHANGES, subject);
}

/* ---- registered guests. A provider sees its own in the reservation. */

static void export_guests (struct service_call *call, const struct subject *subject, struct privacy_export_reply *data)
{
    if (subject->reservation != NULL && (is_customer (call, subject) || service_is_operator (call)))
        data->guest_lists_count = contact_guests_load_all (call, &subject->id, &data->guest_lists);
    data->has_guest_lists = data->guest_lists_count > 0;
}

static bool erase_guests (struct service_call *call, const struct subject *subject)
{
    return subject->reservation != NULL && contact_guests_forget (call, &subject->id, NULL);
}

/* ---- the addresses to which invoices went */

static void export_mails (struct service_call *call, const struct subject *subject, struct privacy_export_reply *data)
{
    const struct key key = key_entity (TABLE_INVOICE_MAIL, &subject->id);
    struct invoice_mails all;
    if (call->rules < RULES_6 || !service_load (call, &key, &invoice_mails_type, &all))
        return;
    data->invoices_mailed_to = service_alloc (call, all.mails_count * sizeof *data->invoices_mailed_to);
    for (size_t i = 0; i < all.mails_count; i++)
        if (is_customer (call, subject) || rights_may (call, &all.mails[i].provider, RIGHT_MANAGE))
            data->invoices_mailed_to[data->invoices_mailed_to_count++] = all.mails[i].email;
    data->has_invoices_mailed_to = data->invoices_mailed_to_count > 0;
}

static bool erase_mails (struct service_call *call, const struct subject *subject)
{
    return remove_row (call, TABLE_INVOICE_MAIL, subject);
}

/* ---- metadata. The customer's own is shown in the record. A desk's note is for its owner to hand over. */

static void export_notes (struct service_call *call, const struct subject *subject, struct privacy_export_reply *data)
{
    for (struct key at = {.len = 0}; call->rules >= RULES_6 &&
                                     data->desk_notes_count < PRIVACY_EXPORT_REPLY_DESK_NOTES_COUNT_MAX &&
                                     rows_next (call->state, key_entity (TABLE_METADATA, &subject->id), &at);) {
        const struct id party = rows_last_id (&at);
        struct metadata_entry *entries = NULL;
        size_t count = 0;
        if (service_is_operator (call) || rights_may (call, &party, RIGHT_MANAGE))
            (void) contact_metadata_load (call, &subject->id, &party, &entries, &count);
        for (size_t i = 0; i < count; i++)
            if (bytes_equal (entries[i].key, BYTES_LITERAL ("desk_note"))) {
                data->desk_notes = service_clone (call, data->desk_notes, data->desk_notes_count, 1, sizeof *entries);
                data->desk_notes[data->desk_notes_count++] = entries[i];
                data->has_desk_notes = true;
            }
    }
}

static bool erase_metadata (struct service_call *call, const struct subject *subject)
{
    return contact_metadata_remove (call, &subject->id, &subject->customer);
}

/* ---- the copies of the conversation */

struct parties {
    size_t position;
    struct key former;
    struct id party;
};

/* Steps through all who may have a copy: the customer, the providers, and those that have left. Some come twice. */
static bool next_party (struct service_call *call, const struct subject *subject, struct parties *at)
{
    const struct reservation *record = subject->reservation;
    const size_t position = at->position++;
    struct offer_head head;
    if (position == 0 || record == NULL) {
        at->party = position == 0 ? subject->id : subject->order->provider;
        return position < 2;
    }
    if (position <= record->items_count + record->withdrawn_count) {
        const struct reserve_item *item = position <= record->items_count
                                              ? &record->items[position - 1]
                                              : &record->withdrawn[position - 1 - record->items_count];
        at->party = offer_head_load (call, &item->offer, &head) ? head.provider : at->party;
        return true;
    }
    if (!rows_next (call->state, key_entity (TABLE_FORMER_PROVIDER, &subject->id), &at->former))
        return false;
    at->party = rows_last_id (&at->former);
    return true;
}

static bool load_copy (
    struct service_call *call, const struct id *booking, const struct id *party, struct conversation *copy)
{
    const struct id id = ids_of_desk_talk (booking, party);
    const struct key key = key_entity (TABLE_CONVERSATION, &id);
    return service_load (call, &key, &conversation_type, copy) && copy->has_booking;
}

static bool is_repeated (struct service_call *call, const struct subject *subject, const struct parties *at)
{
    for (struct parties earlier = {0}; next_party (call, subject, &earlier) && earlier.position < at->position;)
        if (id_equal (&earlier.party, &at->party))
            return true;
    return false;
}

/* A cursor has the party's position above the message's number. */
static void export_copy (struct service_call *call, const struct conversation *copy, uint64_t cursor, size_t *bytes,
    struct privacy_export_reply *data)
{
    for (; (uint32_t) cursor <= copy->last && data->messages_count < PRIVACY_EXPORT_REPLY_MESSAGES_COUNT_MAX &&
           *bytes < MESSAGES_BYTES_MAX;
         cursor++) {
        struct key key = key_entity (TABLE_MESSAGE, &copy->conversation);
        key_u64 (&key, (uint32_t) cursor);
        if (service_load (call, &key, &message_type, &data->messages[data->messages_count]))
            *bytes += data->messages[data->messages_count++].text.len;
    }
    data->has_messages = data->messages_count > 0;
    data->has_next_message = (uint32_t) cursor <= copy->last;
    data->next_message = cursor;
}

/* The customer's copy has every message of its shard. Those in other shards may outlast it. Operators read none. */
static void export_messages (
    struct service_call *call, const struct subject *subject, struct privacy_export_reply *data)
{
    struct conversation copy;
    size_t bytes = 0;
    if (call->rules < RULES_6 || subject->from_message == CONTACT_INDEX_NO_MESSAGES)
        return;
    data->messages = service_alloc (call, PRIVACY_EXPORT_REPLY_MESSAGES_COUNT_MAX * sizeof *data->messages);
    for (struct parties at = {0}; !data->has_next_message && next_party (call, subject, &at);) {
        if (at.position < subject->from_message >> 32 || !load_copy (call, &subject->whole, &at.party, &copy) ||
            !(is_customer (call, subject) ||
                (copy.has_provider && rights_answers_messages (call, &copy.provider, copy.is_order))) ||
            is_repeated (call, subject, &at))
            continue;
        export_copy (
            call, &copy, amount_max (subject->from_message, (uint64_t) at.position << 32 | copy.first), &bytes, data);
        if (!copy.has_provider)
            return;
    }
}

static void clear_rows (struct service_call *call, struct key prefix, const struct codec_type *type)
{
    size_t mark = call->arena->used;
    for (struct key at = {.len = 0}; rows_next (call->state, prefix, &at); call->arena->used = mark) {
        void *row = service_alloc (call, type->size);
        if (service_load (call, &at, type, row) && contact_clear_personal (type, row))
            service_store (call, &at, type, row);
    }
}

void contact_forget_conversation (struct service_call *call, const struct id *booking, const struct id *party)
{
    struct conversation copy;
    if (!load_copy (call, booking, party, &copy))
        return;
    clear_rows (call, key_entity (TABLE_MESSAGE, &copy.conversation), &message_type);
    clear_rows (call, key_entity (TABLE_TALKER, &copy.conversation), &talker_type);
}

static bool erase_messages (struct service_call *call, const struct subject *subject)
{
    for (struct parties at = {0}; next_party (call, subject, &at);)
        contact_forget_conversation (call, &subject->whole, &at.party);
    return false;
}

/* ---- the index */

static const struct {
    void (*export_to) (struct service_call *call, const struct subject *subject, struct privacy_export_reply *data);
    bool (*erase) (struct service_call *call, const struct subject *subject); /* true: the booking counts as emptied */
} kinds[] = {
    {export_changes, erase_changes},
    {export_guests, erase_guests},
    {export_mails, erase_mails},
    {export_notes, erase_metadata},
    {export_messages, erase_messages},
};

void contact_index_export (struct service_call *call, struct privacy_export_reply *data, uint64_t from_message)
{
    struct subject subject = data->has_order ? of_order (&data->order) : of_reservation (&data->reservation);
    subject.from_message = from_message;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        kinds[i].export_to (call, &subject, data);
}

static bool erase (struct service_call *call, struct subject subject)
{
    bool had = false;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        had = kinds[i].erase (call, &subject) || had;
    return had;
}

bool contact_forget_reservation (struct service_call *call, struct reservation *reservation)
{
    reservation->has_forgotten_by = false;
    reservation->forgotten_by_count = 0;
    struct bytes note = reservation->note;
    bool had = contact_clear_personal (&reservation_type, reservation);
    if (PLANTED (ERASE_KEEPS_NOTES)) {
        reservation->has_note = note.len > 0;
        reservation->note = note;
    }
    return erase (call, of_reservation (reservation)) || had;
}

bool contact_forget_order (struct service_call *call, struct order *order)
{
    bool had = contact_clear_personal (&order_type, order);
    return erase (call, of_order (order)) || had;
}
