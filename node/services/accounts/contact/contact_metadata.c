#include "node/services/accounts/contact/contact_metadata.h"

#include "node/services/accounts/contact/contact_guests.h"
#include "node/services/base/rights.h"
#include "node/services/inventory/stock/offer.h"

#define ENTRIES_MAX METADATA_RECORD_ENTRIES_COUNT_MAX

struct id contact_metadata_reservation_party (struct service_call *call, const struct reservation *reservation)
{
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head;
        if (offer_head_load (call, &reservation->items[i].offer, &head) &&
            rights_may (call, &head.provider, RIGHT_BOOKINGS))
            return head.provider;
    }
    return call->principal.id;
}

struct id contact_metadata_order_party (struct service_call *call, const struct order *order)
{
    return rights_may (call, &order->provider, RIGHT_ORDERS) ? order->provider : call->principal.id;
}

bool contact_metadata_load (struct service_call *call, const struct id *object, const struct id *party,
    struct metadata_entry **entries, size_t *count)
{
    struct key key = key_pair (TABLE_METADATA, object, party);
    struct metadata_record record;
    bool found = service_load (call, &key, &metadata_record_type, &record);
    *entries = found ? record.entries : NULL;
    *count = found ? record.entries_count : 0;
    return found;
}

/* ---- changes */

/* Sets, inserts or removes one key of a sorted list that has room for one more. */
static void put_entry (struct metadata_record *record, const struct metadata_entry *entry)
{
    size_t at = 0;
    while (at < record->entries_count && bytes_compare (record->entries[at].key, entry->key) < 0)
        at++;
    struct metadata_entry *slot = &record->entries[at];
    if (at < record->entries_count && bytes_equal (slot->key, entry->key))
        memmove (slot, slot + 1, (--record->entries_count - at) * sizeof *slot);
    if (entry->value.len == 0)
        return;
    memmove (slot + 1, slot, (record->entries_count++ - at) * sizeof *slot);
    *slot = *entry;
}

static bool is_same (const struct metadata_record *a, const struct metadata_record *b)
{
    bool same = a->entries_count == b->entries_count;
    for (size_t i = 0; same && i < a->entries_count; i++)
        same = bytes_equal (a->entries[i].key, b->entries[i].key) &&
               bytes_equal (a->entries[i].value, b->entries[i].value);
    return same;
}

static bool check_keys (struct service_call *call, const struct metadata_entry *entries, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        bool bad = false;
        for (size_t k = 0; k < entries[i].key.len; k++)
            bad = bad || entries[i].key.data[k] < ' ';
        for (size_t k = 0; k < i; k++)
            bad = bad || bytes_equal (entries[k].key, entries[i].key);
        if (!bad)
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_METADATA",
            "a metadata key is given twice or contains a control character; correct it", "metadata");
        return false;
    }
    return true;
}

bool contact_metadata_plan (struct service_call *call, const struct id *object, const struct id *party,
    const struct metadata_entry *entries, size_t count, bool replace, struct contact_metadata *plan)
{
    struct metadata_record stored;
    if (!check_keys (call, entries, count))
        return false;
    (void) contact_metadata_load (call, object, party, &stored.entries, &stored.entries_count);
    *plan = (struct contact_metadata){.key = key_pair (TABLE_METADATA, object, party)};
    plan->record.entries = service_alloc (call, (stored.entries_count + count + 1) * sizeof *entries);
    for (size_t i = 0; !replace && i < stored.entries_count; i++)
        put_entry (&plan->record, &stored.entries[i]);
    for (size_t i = 0; i < count; i++)
        put_entry (&plan->record, &entries[i]);
    plan->changed = !is_same (&stored, &plan->record);
    if (plan->record.entries_count <= ENTRIES_MAX)
        return !call->damaged;
    struct refusal refusal = {
        .has_field = true, .field = BYTES_LITERAL ("metadata"), .has_limit = true, .limit = ENTRIES_MAX};
    service_refuse (call, STATUS_INVALID_ARGUMENT, "BAD_METADATA",
        "the metadata would have too many keys; remove some by giving them an empty value", &refusal);
    return false;
}

void contact_metadata_commit (struct service_call *call, const struct contact_metadata *plan)
{
    if (plan->changed && plan->record.entries_count == 0)
        service_remove (call, &plan->key);
    else if (plan->changed)
        service_store (call, &plan->key, &metadata_record_type, &plan->record);
}

static bool visit_party (void *party, struct bytes key, struct bytes value)
{
    (void) value;
    (void) key_read_id (key, 1 + ID_SIZE, party);
    return false;
}

bool contact_metadata_remove (struct service_call *call, const struct id *object, const struct id *customer)
{
    const struct metadata_entry note = {.key = BYTES_LITERAL ("desk_note")};
    struct key from = key_entity (TABLE_METADATA, object), to = from;
    bool had = false;
    key_after_prefix (&to);
    for (;;) {
        struct id party = {{0}};
        struct contact_metadata plan;
        state_scan (call->state, key_of (&from), key_of (&to), false, visit_party, &party);
        if (id_is_zero (&party) ||
            !contact_metadata_plan (call, object, &party, &note, 1, id_equal (&party, customer), &plan))
            return had;
        contact_metadata_commit (call, &plan);
        had = had || plan.changed;
        from = plan.key;
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
}

/* ---- replies. Finding the party may load providers, which must not count towards the size of a page. */

void contact_metadata_show_reservation (struct service_call *call, struct reservation *reservation)
{
    size_t mark = call->arena->used;
    struct id party = contact_metadata_reservation_party (call, reservation);
    call->arena->used = mark;
    reservation->has_metadata = contact_metadata_load (
        call, &reservation->reservation, &party, &reservation->metadata, &reservation->metadata_count);
    const struct guest_list list = contact_guests_load (call, &reservation->reservation, &party);
    reservation->has_guests = list.guests_count > 0 && rights_may (call, &party, RIGHT_REGISTER);
    reservation->guests = list.guests;
    reservation->guests_count = reservation->has_guests ? list.guests_count : 0;
}

void contact_metadata_show_order (struct service_call *call, struct order *order)
{
    size_t mark = call->arena->used;
    struct id party = contact_metadata_order_party (call, order);
    call->arena->used = mark;
    order->has_metadata = contact_metadata_load (call, &order->order, &party, &order->metadata, &order->metadata_count);
}

void contact_metadata_show_offer (struct service_call *call, struct offer *offer)
{
    struct key key = key_pair (TABLE_METADATA, &offer->offer, &offer->provider);
    size_t mark = call->arena->used;
    bool shown = call->principal.kind != PRINCIPAL_KIND_ANONYMOUS && service_exists (call, &key) &&
                 (rights_of (call, &offer->provider) & (RIGHT_MANAGE | RIGHT_BOOKINGS)) != 0;
    call->arena->used = mark;
    offer->has_metadata = shown && contact_metadata_load (
                                       call, &offer->offer, &offer->provider, &offer->metadata, &offer->metadata_count);
}
