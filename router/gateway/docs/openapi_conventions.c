/* The parts of the OpenAPI description that do not follow from a call's request and reply: `expand`, the whole object
 * after a write, paging by the gateway, and merge patches. */
#include <ctype.h>
#include <string.h>

#include "router/gateway/docs/openapi.h"
#include "router/gateway/exchange/resource.h"
#include "router/gateway/json/fields.h"

static json_t *operation_of (const json_t *document, const struct web_route *route)
{
    char verb[8];
    snprintf (verb, sizeof verb, "%s", route->verb);
    for (char *c = verb; *c != '\0'; c++)
        *c = (char) tolower ((unsigned char) *c);
    return json_object_get (json_object_get (json_object_get (document, "paths"), route->path), verb);
}

static json_t *json_content (const json_t *message)
{
    return json_object_get (json_object_get (message, "content"), "application/json");
}

/* A copy of the schema, or of the shared one that it refers to. */
static json_t *own_copy (const json_t *document, const json_t *schema)
{
    const char *reference = json_string_value (json_object_get (schema, "$ref"));
    const json_t *schemas = json_object_get (json_object_get (document, "components"), "schemas");
    return json_deep_copy (reference != NULL ? json_object_get (schemas, strrchr (reference, '/') + 1) : schema);
}

static json_t *response_content (const json_t *document, const struct web_route *route, const char *status)
{
    return json_content (json_object_get (json_object_get (operation_of (document, route), "responses"), status));
}

/* Takes the properties over. Those that the response already has stay as they are. */
static void add_to_response (const json_t *document, const struct web_route *route, json_t *properties)
{
    static const char *const statuses[] = {"200", "201"};
    for (size_t i = 0; i < sizeof statuses / sizeof *statuses; i++) {
        json_t *content = response_content (document, route, statuses[i]);
        if (content == NULL)
            continue;
        json_t *schema = own_copy (document, json_object_get (content, "schema"));
        json_object_update_missing (json_object_get (schema, "properties"), properties);
        json_object_set_new (content, "schema", schema);
    }
    json_decref (properties);
}

/* Takes the schema over. */
static void add_parameter (json_t *operation, const char *name, const char *place, const char *doc, json_t *schema)
{
    json_array_append_new (
        json_object_get (operation, "parameters"), json_pack ("{s:s, s:s, s:b, s:s, s:o}", "name", name, "in", place,
                                                       "required", false, "description", doc, "schema", schema));
}

static void add_whole_object (const json_t *document, const struct web_route *route, const struct web_route *getter)
{
    json_t *object = own_copy (document, json_object_get (response_content (document, getter, "200"), "schema"));
    add_to_response (document, route, json_incref (json_object_get (object, "properties")));
    json_decref (object);
    add_parameter (operation_of (document, route), "Prefer", "header",
        "With return=minimal, the response has only the outcome of the write, and not the whole object.",
        json_pack ("{s:s}", "type", "string"));
}

static json_t *objects_by_id (const char *reference)
{
    return json_pack ("{s:s, s:{s:s}}", "type", "object", "additionalProperties", "$ref", reference);
}

static void add_expand (const json_t *document, const struct web_route *route)
{
    add_parameter (operation_of (document, route), "expand", "query",
        "Also return the offers or providers that the response refers to, in `expanded`.",
        json_pack (
            "{s:s, s:{s:s, s:[s, s]}}", "type", "array", "items", "type", "string", "enum", "offer", "provider"));
    add_to_response (document, route,
        json_pack ("{s:{s:s, s:s, s:{s:o, s:o}}}", "expanded", "type", "object", "description",
            "The objects that `expand` asked for, by id.", "properties", "offers",
            objects_by_id ("#/components/schemas/Offer"), "providers",
            objects_by_id ("#/components/schemas/Provider")));
}

static void add_paging (const json_t *document, const struct web_route *route)
{
    json_t *operation = operation_of (document, route);
    add_parameter (operation, "page_size", "query", "The most rows to return.",
        json_pack ("{s:s, s:i, s:i}", "type", "integer", "minimum", 0, "maximum", 1000));
    add_parameter (operation, "page_token", "query", "The page_token of the previous page.",
        json_pack ("{s:s}", "type", "string"));
    add_to_response (document, route,
        json_pack ("{s:{s:s, s:s}}", "page_token", "type", "string", "description",
            "The token of the next page; absent on the last page."));
}

/* Lets the optional fields of the schema be null, and those of the maps in it. */
static void allow_nulls (const json_t *document, const struct web_type *type, json_t *schema, const char *permanent)
{
    json_t *properties = json_object_get (schema, "properties");
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const struct codec_field *field = &type->codec->fields[i];
        const struct web_field *web = &type->fields[i];
        const json_t *property = json_object_get (properties, web->name);
        char word[80];
        snprintf (word, sizeof word, " %s ", web->name);
        if (property == NULL || !field->optional || strstr (permanent, word) != NULL)
            continue;
        json_t *copy = own_copy (document, property);
        if (field->kind == CODEC_MAP && !field->array && web->form == WEB_PLAIN)
            allow_nulls (document, web->type, copy, permanent);
        json_object_set_new (copy, "type", json_pack ("[O, s]", json_object_get (copy, "type"), "null"));
        json_object_set_new (properties, web->name, copy);
    }
}

static void add_merge_patch (const json_t *document, const struct web_route *route)
{
    static const char permanent[] = " provider kind name group owner version price_minor currency state bucket_kind "
                                    "from to capacity place areas clear ";
    const json_t *body = json_object_get (operation_of (document, route), "requestBody");
    allow_nulls (document, route->request, json_object_get (json_content (body), "schema"), permanent);
}

void openapi_add_conventions (json_t *document)
{
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++) {
        const struct web_route *route = &web_routes[i], *getter = resource_written (route);
        if (getter != NULL)
            add_whole_object (document, route, getter);
        if (resource_expands (route))
            add_expand (document, route);
        if (resource_paging (route) != RESOURCE_PAGING_NONE)
            add_paging (document, route);
        if (strcmp (route->verb, "PATCH") == 0 && fields_named (route->request, "clear") != UINT32_MAX)
            add_merge_patch (document, route);
    }
}
