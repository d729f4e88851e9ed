/* The OpenAPI description of the routes whose bodies are picture files (api/photos.c). */
#include "router/gateway/docs/openapi.h"
#include "schemas/generated/methods.h"

static json_t *picture_content (void)
{
    static const char *const types[] = {"image/jpeg", "image/png", "image/webp"};
    json_t *content = json_object ();
    for (size_t i = 0; i < sizeof types / sizeof *types; i++)
        json_object_set_new (
            content, types[i], json_pack ("{s:{s:s, s:s}}", "schema", "type", "string", "format", "binary"));
    return content;
}

static void describe_upload (json_t *operation)
{
    json_t *body =
        json_object_get (json_object_get (json_object_get (operation, "requestBody"), "content"), "application/json");
    json_t *caption = json_object_get (json_object_get (json_object_get (body, "schema"), "properties"), "caption");
    json_t *responses = json_object_get (operation, "responses"), *created = json_object_get (responses, "200");
    json_array_append_new (json_object_get (operation, "parameters"),
        json_pack ("{s:s, s:s, s:b, s:O}", "name", "caption", "in", "query", "required", false, "schema", caption));
    json_object_set_new (
        operation, "requestBody", json_pack ("{s:b, s:o}", "required", true, "content", picture_content ()));
    json_object_set_new (created, "description", json_string ("Created."));
    json_object_set_new (
        json_object_get (created, "headers"), "Location", json_pack ("{s:s}", "$ref", "#/components/headers/Location"));
    json_object_set (responses, "201", created);
    json_object_del (responses, "200");
}

static void describe_download (json_t *operation)
{
    json_t *parameters = json_object_get (operation, "parameters"),
           *responses = json_object_get (operation, "responses");
    json_t *success = json_object_get (responses, "200"), *headers = json_object_get (success, "headers");
    json_object_set_new (operation, "parameters",
        json_pack ("[O, {s:s}]", json_array_get (parameters, 0), "$ref", "#/components/parameters/IfNoneMatch"));
    json_object_set_new (headers, "Cache-Control",
        json_pack ("{s:s, s:{s:s, s:s}}", "description", "The file never changes.", "schema", "type", "string",
            "pattern", "^public, max-age=[0-9]+, immutable$"));
    json_object_set_new (success, "content", picture_content ());
    json_object_set_new (responses, "304",
        json_pack ("{s:s, s:O}", "description", "The photo still exists, and the caller has it.", "headers", headers));
}

void openapi_describe_photos (json_t *operation, const struct web_route *route)
{
    if (route->method == METHOD_NUMBER_PHOTO_CREATE)
        describe_upload (operation);
    else if (route->method == METHOD_NUMBER_PHOTO_READ)
        describe_download (operation);
}
