/* The bodies of PUT and PATCH requests, and the defaults of a new dish. */
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/resource.h"
#include "schemas/generated/methods.h"

/* What GET returned can be sent back with PUT, so the fields that only the server sets are ignored. */
static void drop_read_only (const struct web_route *route, json_t *input)
{
    const struct web_route *getter = resource_getter (route->path);
    if (getter == NULL)
        return;
    const struct web_type *type = resource_type (getter);
    for (uint32_t i = 0; i < type->codec->field_count; i++)
        if (fields_named (route->request, type->fields[i].name) == UINT32_MAX)
            json_object_del (input, type->fields[i].name);
    if (resource_expands (getter))
        json_object_del (input, "expanded");
}

/* In a JSON merge patch (RFC 7396), null removes a field. The call takes the paths of such fields as a list. */
static void collect_nulls (const struct web_type *type, const json_t *object, const char *prefix, json_t *paths)
{
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const struct web_field *web = &type->fields[i];
        const json_t *value = json_object_get (object, web->name);
        char path[CODEC_PATH_SIZE];
        snprintf (path, sizeof path, "%s%s%s", prefix, prefix[0] != '\0' ? "." : "", type->codec->fields[i].name);
        if (json_is_null (value))
            json_array_append_new (paths, json_string (path));
        else if (json_is_object (value) && web->type != NULL && web->form == WEB_PLAIN)
            collect_nulls (web->type, value, path, paths);
    }
}

static bool is_absent (const json_t *input, const char *name)
{
    return json_object_get (input, name) == NULL;
}

/* The call requires a capacity and a range. A new dish that gives none is one pool without a limit. */
static void complete_new_dish (struct exchange *exchange)
{
    json_t *input = exchange->input;
    const char *kind = json_string_value (json_object_get (input, "kind"));
    if (exchange->route->method != METHOD_NUMBER_CATALOG_PUT_OFFER || strcmp (exchange->route->verb, "POST") != 0 ||
        kind == NULL || strcmp (kind, "dish") != 0)
        return;
    if (is_absent (input, "capacity"))
        json_object_set_new (input, "capacity", json_integer (UNIT_COUNT_MAX));
    if (is_absent (input, "bucket_kind") && is_absent (input, "from") && is_absent (input, "to"))
        json_object_set_new (input, "bucket_kind", json_string ("pool"));
}

void update_input (struct exchange *exchange)
{
    const struct web_route *route = exchange->route;
    complete_new_dish (exchange);
    if (strcmp (route->verb, "PUT") == 0)
        drop_read_only (route, exchange->input);
    if (strcmp (route->verb, "PATCH") != 0 || fields_named (route->request, "clear") == UINT32_MAX)
        return;
    json_t *paths = json_array (), *given = json_object_get (exchange->input, "clear");
    collect_nulls (route->request, exchange->input, "", paths);
    if (json_is_string (given))
        json_array_append (paths, given);
    if (json_is_array (given))
        json_array_extend (given, paths);
    else if (json_array_size (paths) > 0 && (given == NULL || json_is_string (given)))
        json_object_set (exchange->input, "clear", paths);
    json_decref (paths);
}
