/* The structs of maitred.h to and from the schema's.
 *
 * A program brings the layouts of the header that it was built with, and fields are matched by their keys: a library
 * with a newer schema serves it all the same. An older one refuses a field that it does not know, rather than drop it.
 */
#include <stdlib.h>

#include "client/src/client.h"

static bool is_set (const uint8_t *data, size_t size)
{
    for (size_t i = 0; i < size; i++)
        if (data[i] != 0)
            return true;
    return false;
}

static uint64_t number_at (const void *at, size_t size)
{
    uint32_t small;
    uint64_t large;
    memcpy (&small, at, sizeof small);
    if (size == sizeof small)
        return small;
    memcpy (&large, at, sizeof large);
    return large;
}

static const void *pointer_at (const void *at)
{
    const void *pointer;
    memcpy (&pointer, at, sizeof pointer);
    return pointer;
}

/* ---- requests */

/* What was wrong with a request before the codec saw it. */
struct trouble {
    struct maitre *client;
    const char *map, *field, *why;
};

static bool map_in (const struct maitre_layout *layout, const uint8_t *from, const struct codec_type *type, uint8_t *to,
    struct arena *arena, struct trouble *trouble);

static bool value_in (const struct maitre_field *field, const uint8_t *from, const struct codec_field *known,
    uint8_t *to, struct arena *arena, struct trouble *trouble)
{
    struct maitre_bytes raw;
    struct bytes text = {0};
    switch ((enum codec_kind) known->kind) {
    case CODEC_UINT:
    case CODEC_INT:
    case CODEC_ENUM:
        *(uint64_t *) (void *) to = number_at (from, field->size);
        return true;
    case CODEC_BOOL:
    case CODEC_ID:
        memcpy (to, from, field->size);
        return true;
    case CODEC_TEXT:
        text = client_text_in (pointer_at (from));
        memcpy (to, &text, sizeof text);
        return true;
    case CODEC_BYTES:
        memcpy (&raw, from, sizeof raw);
        trouble->why = client_fields_bytes (trouble->client, trouble->map, known->name, raw);
        if (trouble->why != NULL)
            return false;
        text = bytes_of (raw.data, raw.len);
        memcpy (to, &text, sizeof text);
        return true;
    case CODEC_MAP:
        return map_in (field->map, from, known->type, to, arena, trouble);
    }
    return false;
}

static bool rows_in (const struct maitre_field *field, const uint8_t *from, const struct codec_field *known,
    uint8_t *to, struct arena *arena, struct trouble *trouble)
{
    const uint8_t *rows = pointer_at (from + field->offset);
    size_t count;
    memcpy (&count, from + field->beside, sizeof count);
    if (rows == NULL && count > 0)
        trouble->why = "is NULL, and its count is not 0";
    else if (count > known->count_max)
        trouble->why = known->count_expected;
    if (trouble->why != NULL)
        return false;
    if (rows != NULL && count == 0 && (known->optional || known->count_min == 0)) /* otherwise the codec refuses it */
        client_fields_warn (trouble->client, trouble->map, known->name,
            "has a pointer but no count, so it is empty; set its _count, or NULL for none");
    uint8_t *made = arena_alloc (arena, count * known->element_size);
    if (made == NULL) {
        trouble->why = "takes too much memory";
        return false;
    }
    for (size_t i = 0; i < count; i++)
        if (!value_in (field, rows + i * field->size, known, made + i * known->element_size, arena, trouble))
            return false;
    memcpy (to + known->offset, &made, sizeof made);
    memcpy (to + known->count_offset, &count, sizeof count);
    if (known->optional)
        to[known->has_offset] = count > 0;
    return true;
}

/* Whether something of its own says that a number is there. */
static bool has_word (const struct maitre_field *field)
{
    return field->beside != MAITRE_ALONE && field->beside != MAITRE_POINTER;
}

/* Whether the program gave a member that it may leave out. */
static bool is_given (const struct maitre_field *field, const uint8_t *from, const struct codec_field *known)
{
    if (has_word (field))
        return from[field->beside] != 0 || is_set (from + field->offset, field->size);
    const char *text = known->kind == CODEC_TEXT ? pointer_at (from + field->offset) : NULL;
    if (text != NULL && *text == '\0' && known->min > 0)
        return false;
    return is_set (from + field->offset, field->beside == MAITRE_POINTER ? sizeof (void *) : field->size);
}

static bool field_in (const struct maitre_field *field, const uint8_t *from, const struct codec_field *known,
    uint8_t *to, struct arena *arena, struct trouble *trouble)
{
    const uint8_t *at = from + field->offset;
    trouble->field = known->name;
    if (known->array)
        return rows_in (field, from, known, to, arena, trouble);
    if (known->optional) {
        bool given = is_given (field, from, known);
        to[known->has_offset] = given;
        if (!given)
            return true;
    }
    if (field->beside == MAITRE_POINTER)
        at = pointer_at (at);
    if (at == NULL) {
        trouble->why = "is missing";
        return false;
    }
    return value_in (field, at, known, to + known->offset, arena, trouble);
}

static bool map_in (const struct maitre_layout *layout, const uint8_t *from, const struct codec_type *type, uint8_t *to,
    struct arena *arena, struct trouble *trouble)
{
    memset (to, 0, type->size);
    for (uint32_t i = 0; i < layout->fields_count; i++) {
        const struct maitre_field *field = &layout->fields[i];
        const struct codec_field *known = codec_field_by_key (type, field->key);
        *trouble = (struct trouble){.client = trouble->client, .map = type->name, .field = "one of its newest fields"};
        if (known != NULL && !field_in (field, from, known, to, arena, trouble))
            return false;
        size_t look = field->beside == MAITRE_ALONE || field->size < sizeof (void *)
                          ? field->size
                          : sizeof (void *); /* it may be a pointer */
        if (known == NULL && (is_set (from + field->offset, look) || (has_word (field) && from[field->beside] != 0))) {
            trouble->why = "is not known to this libmaitre, which is older than the program: install a newer one";
            return false;
        }
    }
    return true;
}

enum maitre_status client_typed_request (struct maitre *client, const char *method, const struct maitre_layout *layout,
    const void *request, struct client_request *out)
{
    struct trouble trouble = {.client = client};
    out->method = method == NULL ? NULL : method_by_name (bytes_text (method));
    out->room = NULL;
    if (out->method == NULL)
        return client_refuse (client, MAITRE_UNIMPLEMENTED, "method",
            "this libmaitre does not know %s: it is older than the program; install a newer one", method);
    const struct codec_type *type = out->method->request;
    size_t size = type->size + (size_t) type->arena_max + 2 * ARENA_ALIGNMENT;
    out->room = malloc (size);
    if (out->room == NULL)
        return client_refuse (client, MAITRE_RESOURCE_EXHAUSTED, "", "no memory for the request");
    struct arena arena;
    arena_init (&arena, out->room, size);
    out->value = arena_alloc (&arena, type->size);
    memset (out->value, 0, type->size);
    if (request == NULL || map_in (layout, request, type, out->value, &arena, &trouble))
        return MAITRE_OK;
    free (out->room);
    out->room = NULL;
    return client_refuse (client, MAITRE_INVALID_ARGUMENT, trouble.field, "%s of %s in %s %s", trouble.field,
        trouble.map, out->method->name, trouble.why);
}

enum maitre_status maitre_typed_start (struct maitre *client, const char *method, const struct maitre_layout *layout,
    const void *request, const struct maitre_call_options *options, maitre_reply_fn *answer, void *user, uint64_t *call)
{
    struct client_request made;
    enum maitre_status status = client_typed_request (client, method, layout, request, &made);
    if (status != MAITRE_OK)
        return status;
    struct maitre_call_options with_id = client_options (options);
    status = client_new_id (client, &made, &with_id);
    if (status == MAITRE_OK)
        status = client_invoke_start (client, made.method->number, made.value, &with_id, answer, user, call);
    free (made.room);
    return status;
}

/* ---- answers */

/* Where an answer's lists and texts go: behind its struct. Without a base it only measures. */
struct room {
    uint8_t *base;
    size_t used;
};

static uint8_t *take (struct room *room, size_t size, size_t alignment)
{
    room->used = (room->used + alignment - 1) / alignment * alignment;
    uint8_t *at = room->base == NULL ? NULL : room->base + room->used;
    room->used += size;
    return at;
}

static void map_out (const struct maitre_layout *layout, uint8_t *to, const struct codec_type *type,
    const uint8_t *from, struct room *room);

/* to is NULL while measuring. */
static void value_out (const struct maitre_field *field, uint8_t *to, const struct codec_field *known,
    const uint8_t *from, struct room *room)
{
    struct bytes raw;
    uint64_t number;
    if (known->kind == CODEC_MAP) {
        map_out (field->map, to, known->type, from, room);
    } else if (known->kind == CODEC_TEXT || known->kind == CODEC_BYTES) {
        memcpy (&raw, from, sizeof raw);
        uint8_t *copy = take (room, raw.len + 1, 1);
        struct maitre_bytes out = {copy, raw.len};
        if (to == NULL)
            return;
        if (raw.len > 0)
            memcpy (copy, raw.data, raw.len);
        copy[raw.len] = '\0';
        memcpy (to, &out, field->size); /* of a text only the pointer, which comes first */
    } else if (to == NULL) {
        return;
    } else if (known->kind == CODEC_BOOL || known->kind == CODEC_ID) {
        memcpy (to, from, field->size);
    } else {
        memcpy (&number, from, sizeof number);
        uint32_t small = number > UINT32_MAX ? UINT32_MAX : (uint32_t) number;
        memcpy (to, field->size == sizeof small ? (void *) &small : &number, field->size);
    }
}

static void rows_out (const struct maitre_field *field, uint8_t *to, const struct codec_field *known,
    const uint8_t *from, struct room *room)
{
    const uint8_t *rows = pointer_at (from + known->offset);
    size_t count;
    memcpy (&count, from + known->count_offset, sizeof count);
    uint8_t *made = take (room, count * field->size, ARENA_ALIGNMENT);
    for (size_t i = 0; i < count; i++)
        value_out (field, made == NULL ? NULL : made + i * field->size, known, rows + i * known->element_size, room);
    if (to == NULL)
        return;
    memcpy (to + field->offset, &made, sizeof made);
    memcpy (to + field->beside, &count, sizeof count);
}

static void field_out (const struct maitre_field *field, uint8_t *to, const struct codec_field *known,
    const uint8_t *from, struct room *room)
{
    static const char *const nothing = "";
    bool there = !known->optional || from[known->has_offset] != 0;
    uint8_t *at = to == NULL ? NULL : to + field->offset;
    if (known->array) {
        if (there)
            rows_out (field, to, known, from, room);
        return;
    }
    if (to != NULL && has_word (field))
        to[field->beside] = there;
    if (!there) {
        if (to != NULL && known->kind == CODEC_TEXT)
            memcpy (at, &nothing, sizeof nothing);
        return;
    }
    if (field->beside == MAITRE_POINTER) {
        uint8_t *made = take (room, field->size, ARENA_ALIGNMENT);
        if (to != NULL)
            memcpy (at, &made, sizeof made);
        at = made;
    }
    value_out (field, at, known, from + known->offset, room);
}

/* A reservation from cluster version 1 has no stage. Its state, whose numbers are those of the first stages, is
 * returned in place of it, so that programs need only the stage. */
static const struct codec_field *source_of (
    const struct codec_type *type, const struct codec_field *known, const uint8_t *from)
{
    if (known->enumeration != &reserve_stage_enum || !known->optional || from[known->has_offset] != 0)
        return known;
    const struct codec_field *state = NULL;
    if (strcmp (known->name, "stage") == 0)
        state = codec_field_by_name (type, BYTES_LITERAL ("state"));
    else if (strcmp (known->name, "reservation_stage") == 0)
        state = codec_field_by_name (type, BYTES_LITERAL ("reservation_state"));
    return state != NULL ? state : known;
}

static void map_out (const struct maitre_layout *layout, uint8_t *to, const struct codec_type *type,
    const uint8_t *from, struct room *room)
{
    if (to != NULL)
        memset (to, 0, layout->size);
    for (uint32_t i = 0; i < layout->fields_count; i++) {
        const struct codec_field *known = codec_field_by_key (type, layout->fields[i].key);
        if (known != NULL)
            field_out (&layout->fields[i], to, source_of (type, known, from), from, room);
    }
}

void *client_typed_reply (const struct maitre_layout *layout, const struct codec_type *type, const void *value)
{
    struct room room = {0};
    take (&room, layout->size, ARENA_ALIGNMENT);
    map_out (layout, NULL, type, value, &room);
    uint8_t *made = malloc (room.used);
    if (made == NULL)
        return NULL;
    room = (struct room){.base = made};
    take (&room, layout->size, ARENA_ALIGNMENT);
    map_out (layout, made, type, value, &room);
    return made;
}

enum maitre_status maitre_typed_result (
    const struct maitre_reply *reply, const char *method, const struct maitre_layout *layout, void *result)
{
    const struct method *known = method == NULL ? NULL : method_by_name (bytes_text (method));
    void *value = NULL, *made = NULL;
    if (result != NULL)
        memcpy (result, &made, sizeof made);
    if (reply == NULL || known == NULL || result == NULL)
        return MAITRE_INVALID_ARGUMENT;
    enum maitre_status status = reply->status;
    if (status == MAITRE_OK)
        status = client_decode (known->reply, reply->body, &value);
    if (status == MAITRE_OK) {
        made = client_typed_reply (layout, known->reply, value);
        status = made == NULL ? MAITRE_RESOURCE_EXHAUSTED : MAITRE_OK;
    }
    free (value);
    memcpy (result, &made, sizeof made);
    return status;
}

enum maitre_status maitre_typed_call (struct maitre *client, const char *method,
    const struct maitre_layout *request_layout, const void *request, const struct maitre_call_options *options,
    const struct maitre_layout *reply_layout, void *result)
{
    struct client_request made;
    struct maitre_reply *reply = NULL;
    void *none = NULL;
    if (result != NULL)
        memcpy (result, &none, sizeof none);
    enum maitre_status status = client_typed_request (client, method, request_layout, request, &made);
    if (status != MAITRE_OK)
        return status;
    struct maitre_call_options with_id = client_options (options);
    status = client_new_id (client, &made, &with_id);
    if (status == MAITRE_OK)
        status = client_invoke (client, made.method->number, made.value, &with_id, &reply, NULL);
    if (status == MAITRE_OK && result != NULL) {
        status = maitre_typed_result (reply, method, reply_layout, result);
        if (status != MAITRE_OK)
            status = client_unread (client, made.method, reply, status);
    }
    free (made.room);
    maitre_reply_destroy (&reply);
    return status;
}

enum maitre_status maitre_typed_refusal (
    struct maitre *client, const struct maitre_reply *reply, const struct maitre_layout *layout, void *refusal)
{
    struct maitre_bytes body = reply != NULL ? reply->body : client_refusal (client);
    void *value = NULL, *made = NULL;
    if (refusal == NULL)
        return MAITRE_INVALID_ARGUMENT;
    enum maitre_status status = MAITRE_NOT_FOUND;
    if (body.len > 0 && (reply == NULL || reply->status != MAITRE_OK))
        status = client_decode (&refusal_type, body, &value);
    if (status == MAITRE_OK) {
        made = client_typed_reply (layout, &refusal_type, value);
        status = made == NULL ? MAITRE_RESOURCE_EXHAUSTED : MAITRE_OK;
    }
    free (value);
    memcpy (refusal, &made, sizeof made);
    return status;
}
