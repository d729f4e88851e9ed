/* What is a provider's: its objects, their records, and its side of a shared reservation. */
#include "node/services/business/business.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/amount.h"
#include "node/services/base/recount/tables.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/stay/fee.h"
#include "node/services/catalog/catalog.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/merge.h"

/* In the order of marking: whatever can make or change an object comes before it. */
static const struct source {
    enum table table;
    bool by_record; /* it has no index: the field `provider` of each record tells whose it is */
} sources[] = {{TABLE_PROVIDER}, {TABLE_PROVIDER_CALENDAR}, {TABLE_PROVIDER_OFFER}, {TABLE_HOOK, true},
    {TABLE_PHOTO, true}, {TABLE_CONVERSATION, true}, {TABLE_PREPARED, true}, {TABLE_PROVIDER_RESERVATION},
    {TABLE_RESERVATION_REMOVED}, {TABLE_PROVIDER_ORDER}, {TABLE_PAYMENT_OF}, {TABLE_TASK, true},
    {TABLE_TASK_DEAD, true}, {0}};

bool business_open (struct service_call *call, const struct id *id, struct provider *provider)
{
    if (!service_is_operator (call))
        service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only operators may suspend, export or delete a provider; ask one", NULL);
    else if (!catalog_provider_load (call, id, provider))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    return !call->answered;
}

static const struct source *source_of (const struct key *at)
{
    const struct source *source = sources;
    while (at->len > 0 && source->table != 0 && source->table != at->b[0])
        source++;
    return source;
}

bool business_next_object (struct service_call *call, const struct id *provider, struct key *at)
{
    for (const struct source *source = source_of (at); source->table != 0; source++, at->len = 0)
        if (rows_next (
                call->state, source->by_record ? key_table (source->table) : key_entity (source->table, provider), at))
            return true;
    return false;
}

bool business_owns (struct service_call *call, const struct id *provider, const struct key *at)
{
    const struct source *source = source_of (at);
    if (at->len <= ID_SIZE || source->table == 0 || !service_exists (call, at))
        return false;
    struct id id = rows_last_id (at);
    struct key key =
        source->table == TABLE_PAYMENT_OF ? key_entity (TABLE_PAYMENT, &id) : *at; /* it lists payers too */
    if (!source->by_record && source->table != TABLE_PAYMENT_OF)
        return memcmp (at->b + 1, provider->b, ID_SIZE) == 0;
    const struct codec_type *type = table_type (key.b[0]);
    size_t mark = call->arena->used;
    void *record = service_alloc (call, type->size);
    bool owns = service_load (call, &key, type, record);
    if (owns && type == &txn_prepared_type)
        owns = reserve_items_at (call, &((struct txn_prepared *) record)->part, provider) != 0;
    else if (owns)
        owns = id_equal (
            provider, (void *) ((uint8_t *) record + codec_field_by_name (type, BYTES_LITERAL ("provider"))->offset));
    call->arena->used = mark;
    return owns;
}

bool business_next_record (struct service_call *call, const struct id *object, struct key *at)
{
    for (uint8_t table = at->len > 0 ? at->b[0] : 0; table < UINT8_MAX; table++)
        if (table_type (table) != NULL && table_owner_offset (table) == 1 &&
            rows_next (call->state, key_entity ((enum table) table, object), at))
            return true;
    return false;
}

/* ---- sides */

static bool is_on_side (struct service_call *call, struct business_side side, const struct id *id)
{
    struct key offer = key_pair (TABLE_PROVIDER_OFFER, side.provider, id),
               calendar = key_pair (TABLE_PROVIDER_CALENDAR, side.provider, id);
    return (id_equal (id, side.provider) || service_exists (call, &offer) || service_exists (call, &calendar)) !=
           side.others;
}

static bool keep_value (
    struct service_call *call, struct business_side side, const struct codec_field *field, void *value)
{
    static const char *const names[] = {"provider", "offer", "calendar", "to", "note_for", "forgotten_by"};
    for (size_t i = 0; field->kind == CODEC_ID && i < sizeof names / sizeof *names; i++)
        if (strcmp (field->name, names[i]) == 0)
            return is_on_side (call, side, value);
    return field->kind != CODEC_MAP || business_keep_side (call, side, field->type, value);
}

static bool keep_list (
    struct service_call *call, struct business_side side, const struct codec_field *field, uint8_t *record)
{
    uint8_t **list = (uint8_t **) (void *) (record + field->offset);
    size_t *count = (void *) (record + field->count_offset), kept = 0, size = field->element_size;
    *list = service_clone (call, *list, *count, 0, size);
    for (size_t i = 0; i < *count; i++)
        if (keep_value (call, side, field, *list + i * size))
            memmove (*list + kept++ * size, *list + i * size, size);
    *count = kept;
    return kept >= field->count_min;
}

bool business_keep_side (
    struct service_call *call, struct business_side side, const struct codec_type *type, void *record)
{
    uint8_t *base = record;
    for (const struct codec_field *field = type->fields; field < type->fields + type->field_count; field++) {
        if (field->optional && !*(bool *) (base + field->has_offset))
            continue;
        bool kept =
            field->array ? keep_list (call, side, field, base) : keep_value (call, side, field, base + field->offset);
        if (!kept && (strcmp (field->name, "provider") == 0 || !merge_remove (type, record, bytes_text (field->name))))
            return false;
    }
    return true;
}

struct reservation business_side_of (
    struct service_call *call, struct business_side side, const struct reservation *booked)
{
    uint32_t items = reserve_items_at (call, booked, side.provider);
    struct reservation own, others;
    reserve_split (call, booked, &(struct reserve_part){.items = items}, &own, &others);
    struct reservation kept = !side.others ? own : items == 0 ? *booked : others;
    bool is_first = booked->items_count == 0 ? side.others : ((items & 1) != 0) != side.others;
    if (!(booked->has_note_for ? is_on_side (call, side, &booked->note_for) : is_first))
        kept.has_note = false;
    if (!side.others && contact_is_forgotten (booked, side.provider))
        contact_hide (&kept);
    (void) business_keep_side (call, side, &reservation_type, &kept);
    kept.prices_minor_count = kept.items_count;
    kept.fee_minor = fee_of (&kept, NULL) + (is_first ? amount_less (booked->fee_minor, fee_of (booked, NULL)) : 0);
    kept.has_fee_minor = kept.fee_minor > 0;
    return kept;
}
