/* Draws a request of any method from its codec type.
 *
 * An id comes from those seen so far, usually of the kind that the field's name suggests. The first stored record that a
 * request names lends its values to later fields of the same name, so a request often fits what it is about.
 */
#include "schemas/runtime/placement_hash.h"
#include "test/calls/calls.h"

static void draw_map (struct calls_draw *draw, const struct codec_type *type, uint8_t *value, size_t first_field);

/* ---- ids */

static bool is_near (const struct calls_known *known, const struct id *near, bool same_provider)
{
    return near == NULL || (same_provider ? id_equal (&known->provider, near) : id_hash (&known->id) == id_hash (near));
}

/* A known id of the table (0: of any) that has the placement hash of `near` (NULL: any); an offer is usually of the
 * provider `near`. What changed last and what is new are likelier, so that things reach their later stages. */
static const struct calls_known *pick (struct calls_world *world, enum table table, const struct id *near)
{
    const struct calls_known *fitting[CALLS_KNOWN_MAX];
    size_t count = 0;
    bool lasting = table == TABLE_PROVIDER || table == TABLE_OFFER || table == TABLE_USER_ID;
    bool same_provider = table == TABLE_OFFER && calls_chance (world, 85);
    if (!lasting && near == NULL && world->latest[table] != NULL && calls_chance (world, 45))
        return world->latest[table];
    for (size_t i = world->known_count; i-- > 0;) {
        const struct calls_known *known = &world->known[i];
        if ((table == 0 || known->table == table) && is_near (known, near, same_provider))
            fitting[count++] = known;
    }
    if (count > 3 && !lasting && calls_chance (world, 40))
        count = 3;
    return count > 0 ? fitting[calls_below (world, count)] : NULL;
}

/* An id of any kind; each kind is about as likely as any other. */
static const struct calls_known *pick_any (struct calls_world *world, const struct id *near)
{
    static const enum table tables[] = {
        0, TABLE_PROVIDER, TABLE_OFFER, TABLE_RESERVATION, TABLE_ORDER, TABLE_PAYMENT, TABLE_USER_ID, TABLE_API_KEY};
    return pick (world, tables[calls_below (world, CALLS_COUNT (tables))], near);
}

static const struct id *id_field (const struct codec_type *type, const uint8_t *record, const char *name)
{
    const struct codec_field *field = codec_field_by_name (type, bytes_text (name));
    return field != NULL && field->kind == CODEC_ID && !field->array ? (const struct id *) (record + field->offset)
                                                                     : NULL;
}

static void note_offer (struct calls_draw *draw, const struct offer *offer)
{
    uint64_t now = calls_hint_bucket (draw->world, offer->bucket_kind, offer->slot_minutes);
    draw->bucket = now >= offer->first_bucket && now <= offer->last_bucket ? now : offer->first_bucket;
    if (id_is_zero (&draw->subject.provider))
        draw->subject.provider = offer->provider;
}

static void note_record (struct calls_draw *draw, const struct calls_known *known)
{
    struct calls_world *world = draw->world;
    const struct codec_type *type = calls_record_type (known->table);
    const void *record = calls_load (world, known->table, &known->id);
    if (known->table == TABLE_USER_ID && id_is_zero (&draw->subject.customer))
        draw->subject.customer = known->id;
    if (record == NULL)
        return;
    if (known->table == TABLE_OFFER)
        note_offer (draw, record);
    if (draw->record != NULL)
        return;
    draw->record = record;
    draw->record_type = type;
    const struct id *provider = id_field (type, record, "provider"), *customer = id_field (type, record, "customer");
    if (provider != NULL)
        draw->subject.provider = *provider;
    if (customer != NULL || (customer = id_field (type, record, "started_by")) != NULL)
        draw->subject.customer = *customer;
    const struct reservation *reservation = known->table == TABLE_RESERVATION ? record : NULL;
    if (reservation == NULL || reservation->items_count == 0)
        return;
    const struct reserve_item *item = &reservation->items[calls_below (world, reservation->items_count)];
    const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
    if (offer != NULL)
        note_offer (draw, offer);
}

static struct id draw_id (struct calls_draw *draw, const char *name)
{
    struct calls_world *world = draw->world;
    enum table table = calls_hint_table (world, name);
    bool stays =
        table == TABLE_OFFER && !id_is_zero (&draw->subject.provider) &&
        calls_chance (world, draw->record_type == &provider_type || draw->record_type == &order_type ? 97 : 55);
    const struct calls_known *known = table == 0 || calls_chance (world, draw->wild ? 25 : 2)
                                          ? pick_any (world, NULL)
                                          : pick (world, table, stays ? &draw->subject.provider : NULL);
    if (known == NULL)
        return calls_new_id (world, (uint32_t) codec_random_next (&world->random));
    note_record (draw, known);
    return known->id;
}

/* ---- values */

static void draw_value (struct calls_draw *draw, const struct codec_field *field, uint8_t *value)
{
    if (field->kind == CODEC_MAP)
        draw_map (draw, field->type, value, 0);
    else if (field->kind == CODEC_ID)
        *(struct id *) value = draw_id (draw, field->name);
    else if (draw->wild && calls_chance (draw->world, 25))
        codec_random_value (&draw->world->random, field, value);
    else
        calls_hint_value (draw, field, value);
}

static uint8_t *make_array (struct calls_draw *draw, const struct codec_field *field, uint8_t *map, size_t count)
{
    uint8_t *elements = calls_zero (&draw->world->step_arena, (count + 1) * field->element_size);
    *(uint8_t **) (map + field->offset) = elements;
    *(size_t *) (map + field->count_offset) = count;
    return elements;
}

static void draw_array (struct calls_draw *draw, const struct codec_field *field, uint8_t *map)
{
    struct calls_world *world = draw->world;
    size_t count = calls_chance (world, 60) ? 1 : 2 + calls_below (world, 2);
    if (draw->wild && calls_chance (world, 30))
        count = codec_random_length (&world->random, field->count_min, field->count_max);
    count = count < field->count_min ? field->count_min : count > field->count_max ? field->count_max : count;
    uint8_t *elements = make_array (draw, field, map, count);
    for (size_t i = 0; i < count; i++)
        draw_value (draw, field, elements + i * field->element_size);
}

/* Draws one number of a map anew: a stay becomes shorter, an order larger. */
static void vary (struct calls_draw *draw, const struct codec_type *type, uint8_t *map)
{
    const struct codec_field *field = &type->fields[calls_below (draw->world, type->field_count)];
    if (field->kind != CODEC_UINT || field->array)
        return;
    if (field->optional)
        *(bool *) (map + field->has_offset) = true;
    calls_hint_value (draw, field, map + field->offset);
}

/* Takes most elements of a stored array, some of them varied, and sometimes one more. */
static bool borrow_array (
    struct calls_draw *draw, const struct codec_field *field, const struct codec_field *stored, uint8_t *map)
{
    struct calls_world *world = draw->world;
    size_t stored_count = *(const size_t *) (draw->record + stored->count_offset), count = 0;
    const uint8_t *from = *(const uint8_t *const *) (draw->record + stored->offset);
    uint8_t *elements = make_array (draw, field, map, stored_count);
    for (size_t i = 0; i < stored_count; i++) {
        if (calls_chance (world, 20))
            continue;
        uint8_t *element = elements + count++ * field->element_size;
        memcpy (element, from + i * field->element_size, field->element_size);
        if (field->kind == CODEC_MAP && calls_chance (world, 60))
            vary (draw, field->type, element);
    }
    if (calls_chance (world, 20))
        draw_value (draw, field, elements + count++ * field->element_size);
    *(size_t *) (map + field->count_offset) = count;
    return count >= field->count_min && count <= field->count_max;
}

/* Gives the field the value that the stored record has under the same name. False when it has none that fits. */
static bool borrow (struct calls_draw *draw, const struct codec_field *field, uint8_t *map)
{
    const struct codec_field *stored = codec_field_by_name (draw->record_type, bytes_text (field->name));
    if (stored != NULL && stored->type == &pay_step_type && field->kind == CODEC_UINT) {
        uint64_t number = ((const struct pay_step *) (draw->record + stored->offset))->number;
        *(uint64_t *) (map + field->offset) = number;
        return number >= field->min;
    }
    if (stored == NULL || stored->kind != field->kind || stored->type != field->type || stored->array != field->array ||
        stored->enumeration != field->enumeration || stored->min != field->min || stored->max != field->max)
        return false;
    if (stored->optional && !*(const bool *) (draw->record + stored->has_offset)) {
        if (field->optional)
            *(bool *) (map + field->has_offset) = false;
        return field->optional;
    }
    if (field->array)
        return borrow_array (draw, field, stored, map);
    memcpy (map + field->offset, draw->record + stored->offset, field->element_size);
    return true;
}

static void draw_field (struct calls_draw *draw, const struct codec_field *field, uint8_t *map, bool borrows)
{
    struct calls_world *world = draw->world;
    if (field->optional && !calls_chance (world, draw->wild ? 50 : calls_hint_presence (field)) &&
        !(borrows && calls_name_in (field->name, "version group bucket_kind policy")))
        return;
    if (field->optional)
        *(bool *) (map + field->has_offset) = true;
    if (borrows && calls_chance (world, field->array || field->kind == CODEC_MAP ? 55 : 92) &&
        borrow (draw, field, map))
        return;
    if (field->array)
        draw_array (draw, field, map);
    else
        draw_value (draw, field, map + field->offset);
}

static void draw_map (struct calls_draw *draw, const struct codec_type *type, uint8_t *value, size_t first_field)
{
    memset (value, 0, type->size);
    for (size_t i = first_field; i < type->field_count; i++)
        draw_field (draw, &type->fields[i], value, false);
}

/* ---- requests */

/* Whether the request's first field is the id of something that it makes, as the method's verb tells. */
static bool makes_something (struct calls_world *world, const struct method *method)
{
    const char *verb = strchr (method->name, '.') + 1;
    const struct codec_field *first = method->request->fields;
    if (method->request->field_count == 0 || first->kind != CODEC_ID || first->array || first->optional)
        return false;
    if (method->number == METHOD_NUMBER_PHOTO_CREATE)
        return false;                                   /* the cluster makes the id */
    if (method->number == METHOD_NUMBER_INVOICE_CREATE) /* an invoice has no id */
        return false;
    if (method->number == METHOD_NUMBER_RESERVE_QUOTE)
        return true;
    if (strncmp (verb, "Put", 3) == 0)
        return calls_chance (world, 60);
    return strncmp (verb, "Create", 6) == 0 || calls_name_in (verb, "Place Start") || calls_chance (world, 1);
}

/* The id of the new thing: placed as a client would place it, but sometimes one that something else has already. */
static struct id draw_own_id (struct calls_draw *draw, const struct method *method, const void *request)
{
    struct calls_world *world = draw->world;
    struct id id = calls_new_id (world, (uint32_t) codec_random_next (&world->random));
    uint32_t hash = id_hash (&id);
    if (method->request == &put_provider_request_type) {
        const struct put_provider_request *put = request;
        hash = put->has_group ? placement_hash_group (put->group) : placement_hash_provider (&id);
    } else if (method->route == ROUTE_ID && method->route_steps[0] != 0) {
        (void) !method_routing_hash (method, request, &hash);
    } else if (!id_is_zero (&draw->subject.provider)) {
        hash = id_hash (&draw->subject.provider);
    }
    bytes_put_u32 (id.b + 6, hash);
    const struct calls_known *taken =
        calls_chance (world, 8) ? pick_any (world, method->route == ROUTE_ID && !draw->wild ? &id : NULL) : NULL;
    return taken != NULL ? taken->id : id;
}

void *calls_draw_request (struct calls_world *world, const struct method *method, struct calls_subject *subject)
{
    const struct codec_type *type = method->request;
    struct calls_draw draw = {.world = world, .wild = calls_chance (world, 6)};
    uint8_t *request = calls_zero (&world->step_arena, type->size + 1);
    bool makes = makes_something (world, method);
    arena_reset (&world->entry_arena);
    for (size_t i = makes; i < type->field_count; i++)
        draw_field (&draw, &type->fields[i], request, !makes && draw.record != NULL);
    if (makes)
        *(struct id *) (request + type->fields[0].offset) = draw_own_id (&draw, method, request);
    calls_draw_prices (&draw, method, request);
    *subject = draw.subject;
    calls_shape_menus (world, method, request);
    calls_draw_accounts (world, method, request);
    calls_draw_signup (world, method, request);
    calls_draw_cards (world, method, request);
    calls_draw_invoices (world, method, request, subject);

    /* Borrowed values point into the entry arena, which the call resets: the request gets memory of its own. */
    size_t len = 0;
    uint8_t *body = arena_alloc (&world->step_arena, type->encoded_max);
    enum status status = codec_encode (type, request, body, type->encoded_max, &len);
    maitre_assert (status == STATUS_OK);
    status = codec_decode (type, bytes_of (body, len), CODEC_STRICT, &world->step_arena, request, NULL);
    maitre_assert (status == STATUS_OK);
    return request;
}
