/* The ids that a caller leaves to the gateway: of the request, and of what it makes. */
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/api/once.h"
#include "schemas/runtime/placement_hash.h"

/* The first value at a C path such as "items.offer"; the codec has checked that required ones are there. NULL: none. */
static const void *value_at (const struct codec_type *type, const void *value, const char *path, bool *text)
{
    while (*path != '\0') {
        char name[64];
        size_t len = strcspn (path, ".");
        snprintf (name, sizeof name, "%.*s", (int) len, path);
        const struct codec_field *field = fields_find (type, name, NULL);
        if (field == NULL || !fields_has (field, value))
            return NULL;
        *text = field->kind == CODEC_TEXT;
        value = fields_at (value, field->offset);
        if (field->array) {
            const void *elements;
            memcpy (&elements, value, sizeof elements);
            value = elements;
        }
        type = field->type;
        path += len + (path[len] == '.');
        if (value == NULL)
            return NULL;
    }
    return value;
}

/* Placed beside an id, by a group, or like a provider that stands alone. */
static struct id place (const struct web_route *route, const void *request, uint64_t time_ms, uint64_t random)
{
    struct id id = id_make (time_ms, (uint32_t) (random >> 32), random);
    bool text = false;
    if (route->beside[0] == '\0')
        return id;
    const void *beside = value_at (route->request->codec, request, route->beside, &text);
    if (beside != NULL && !text)
        return id_make (time_ms, id_hash (beside), random);
    struct bytes group = {0};
    if (beside != NULL)
        memcpy (&group, beside, sizeof group);
    return id_make (time_ms, beside != NULL ? placement_hash_group (group) : placement_hash_provider (&id), random);
}

void ids_make (struct exchange *exchange, void *request)
{
    const struct web_route *route = exchange->route;
    const struct codec_field *made = fields_find (route->request->codec, route->made, NULL);
    const struct once *once = &exchange->once;
    uint64_t time_ms = once->taken ? id_time_ms (&once->request) : gateway_now_ms ();
    uint64_t random = once->taken ? once_random (once, ONCE_MADE) : gateway_random ();
    struct id id = place (route, request, time_ms, random);
    memcpy ((uint8_t *) request + made->offset, &id, sizeof id);
}
