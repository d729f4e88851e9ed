/* Invariant 8 of calls.h: metadata is changed by its party alone, and a contact is stored as it can be used. */
#include "test/calls/calls.h"

static void check_metadata (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    struct id party;
    if (!key_read_id (change->key, 1 + ID_SIZE, &party) || (world->cause == NULL && change->after.data == NULL))
        return; /* a retention period has ended */
    if (world->cause == NULL)
        calls_fail ("metadata is written without a call", &party);
    if (world->cause->method->number == METHOD_NUMBER_PRIVACY_ERASE && change->after.data == NULL &&
        calls_load (world, TABLE_PROVIDER, &party) == NULL)
        return; /* an owner erases a guest */
    const struct calls_person *caller = world->cause->caller;
    const struct provider *provider = calls_load (world, TABLE_PROVIDER, &party);
    if (id_equal (&party, &caller->principal.id) || calls_is_operator (caller))
        return;
    if (provider == NULL || (provider->has_members && caller->principal.kind != PRINCIPAL_KIND_API_KEY &&
                                calls_role_at (world, &party, caller) == 0))
        calls_fail ("a stranger changes somebody's metadata", &party);
}

static bool is_tidy (bool has, struct bytes text)
{
    return !has || (text.len > 0 && text.data[0] != ' ' && text.data[text.len - 1] != ' ');
}

static void check_record (const struct contact *contact, bool has_metadata, const struct id *id)
{
    if (has_metadata)
        calls_fail ("metadata is stored where every party reads it", id);
    if (!is_tidy (contact->has_name, contact->name) || !is_tidy (contact->has_telephone, contact->telephone) ||
        !is_tidy (contact->has_email, contact->email) ||
        (contact->has_email && memchr (contact->email.data, '@', contact->email.len) == NULL))
        calls_fail ("a contact is stored unchecked", id);
}

void calls_check_contacts (struct calls_shard *shard, const struct calls_change *change)
{
    enum table table = change->key.data[0];
    if (table == TABLE_METADATA) {
        check_metadata (shard, change);
    } else if (table == TABLE_RESERVATION && change->after.data != NULL) {
        const struct reservation *row = calls_decode (shard->world, &reservation_type, change->after);
        check_record (&row->contact, row->has_metadata, &row->reservation);
    } else if (table == TABLE_ORDER && change->after.data != NULL) {
        const struct order *row = calls_decode (shard->world, &order_type, change->after);
        check_record (&row->contact, row->has_metadata, &row->order);
    }
}
