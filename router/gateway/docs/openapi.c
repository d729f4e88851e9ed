/* The contract for machines (OpenAPI 3.1), made of the same table that serves it. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/docs/docs.h"
#include "router/gateway/docs/openapi.h"
#include "router/gateway/json/fields.h"
#include "schemas/generated/common.h"

#define NUMBER_MAX UINT64_C (9007199254740991) /* what JSON's readers keep exact: 2^53 - 1 */

static void add (json_t *object, const char *name, json_t *value)
{
    json_object_set_new (object, name, value);
}

/* "reserve_item" -> "ReserveItem" */
static void pascal (const char *name, char out[64])
{
    size_t len = 0;
    for (bool up = true; *name != '\0' && len < 63; name++) {
        if (*name != '_')
            out[len++] = up ? (char) toupper ((unsigned char) *name) : *name;
        up = *name == '_';
    }
    out[len] = '\0';
}

/* ---- fields */

static json_t *words_schema (const struct codec_enum *words)
{
    json_t *names = json_array ();
    for (size_t i = 0; i < words->count; i++)
        json_array_append_new (names, json_string (words->values[i].name));
    return json_pack ("{s:s, s:o}", "type", "string", "enum", names);
}

static json_t *plain_schema (const struct codec_field *field, const struct web_field *web)
{
    char name[64], reference[100];
    json_t *schema;
    switch ((enum codec_kind) field->kind) {
    case CODEC_UINT:
    case CODEC_INT:
        schema = json_pack ("{s:s}", "type", "integer");
        if (field->kind == CODEC_UINT)
            add (schema, "minimum", json_integer ((json_int_t) field->min));
        if (field->kind == CODEC_UINT && field->max <= NUMBER_MAX)
            add (schema, "maximum", json_integer ((json_int_t) field->max));
        return schema;
    case CODEC_BOOL:
        return json_pack ("{s:s}", "type", "boolean");
    case CODEC_TEXT:
    case CODEC_BYTES:
        schema = json_pack ("{s:s}", "type", "string");
        if (field->kind == CODEC_TEXT && field->min > 0)
            add (schema, "minLength", json_integer (1));
        /* Bytes that are not text are written as "hex:" and two digits for each. */
        add (schema, "maxLength",
            json_integer ((json_int_t) (field->kind == CODEC_TEXT ? field->max : strlen ("hex:") + 2 * field->max)));
        return schema;
    case CODEC_ID:
        return json_pack ("{s:s, s:s}", "type", "string", "pattern", "^[0-9a-f]{32}$");
    case CODEC_ENUM:
        return words_schema (field->enumeration);
    case CODEC_MAP:
        pascal (web->type->codec->name, name);
        snprintf (reference, sizeof reference, "#/components/schemas/%s", name);
        return json_pack ("{s:s}", "$ref", reference);
    }
    return NULL;
}

#define BUCKET_WORDS " A night is a date (2027-01-31), an hour a time (2027-01-31T18:00:00Z), anything else its number."

/* How a field is written over HTTP, where its sentence in the schema does not say so. */
static const char *form_words (enum web_form form)
{
    switch (form) {
    case WEB_ZONE:
        return " It is written as a name such as Europe/London.";
    case WEB_BUCKET:
        return BUCKET_WORDS;
    case WEB_FROM:
        return BUCKET_WORDS " Omit it for an offer that is a single pool.";
    default:
        return "";
    }
}

static json_t *description (const struct web_field *web)
{
    /* The schema's field is a count or an inclusive end, so its sentence would be wrong here. */
    if (web->form == WEB_TO_BY_LAST || web->form == WEB_TO_BY_COUNT)
        return json_string ("The exclusive end of the range. For nights, this is the day of departure.");
    return json_sprintf ("%s%s", web->doc, form_words (web->form));
}

json_t *openapi_field (const struct codec_field *field, const struct web_field *web)
{
    json_t *schema;
    if (web->form == WEB_METADATA)
        return json_pack ("{s:s, s:I, s:{s:[s,s], s:i}, s:o}", "type", "object", "maxProperties",
            (json_int_t) field->count_max, "additionalProperties", "type", "string", "null", "maxLength",
            METADATA_VALUE_LEN_MAX, "description", description (web));
    if (web->form == WEB_SET)
        return json_pack (
            "{s:s, s:o, s:o}", "type", "array", "items", words_schema (web->set), "description", description (web));
    if (web->form == WEB_DAY)
        schema = json_pack ("{s:s, s:s}", "type", "string", "format", "date");
    else if (web->form == WEB_TIME)
        schema = json_pack ("{s:s, s:s}", "type", "string", "format", "date-time");
    else if (web->form != WEB_PLAIN)
        schema = json_pack ("{s:s}", "type", "string");
    else
        schema = plain_schema (field, web);
    if (field->array)
        schema = json_pack ("{s:s, s:o, s:I, s:I}", "type", "array", "items", schema, "minItems",
            (json_int_t) field->count_min, "maxItems", (json_int_t) field->count_max);
    add (schema, "description", description (web));
    return schema;
}

/* ---- maps */

/* Whether a field is always there. A span never has to be: an offer that is one pool has no other. */
static bool is_required (const struct codec_field *field, const struct web_field *web)
{
    return !field->optional && web->form < WEB_FROM && strcmp (web->name, "due_at") != 0; /* absent: never */
}

static json_t *map_schema (const struct web_type *type)
{
    json_t *properties = json_object (), *required = json_array ();
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const struct codec_field *field = &type->codec->fields[i];
        if (fields_is_internal (&type->fields[i]))
            continue;
        add (properties, type->fields[i].name, openapi_field (field, &type->fields[i]));
        if (is_required (field, &type->fields[i]))
            json_array_append_new (required, json_string (type->fields[i].name));
    }
    json_t *schema = json_pack ("{s:s, s:o}", "type", "object", "properties", properties);
    if (json_array_size (required) > 0)
        add (schema, "required", json_incref (required));
    json_decref (required);
    if (type->doc[0] != '\0')
        add (schema, "description", json_string (type->doc));
    return schema;
}

/* The map and those inside it; `whole` false: those inside alone. */
static void add_schemas (json_t *schemas, const struct web_type *type, bool whole)
{
    char name[64];
    pascal (type->codec->name, name);
    if (json_object_get (schemas, name) != NULL)
        return;
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        if (type->fields[i].type != NULL && type->fields[i].form == WEB_PLAIN)
            add_schemas (schemas, type->fields[i].type, true);
    }
    if (whole)
        add (schemas, name, map_schema (type));
}

/* ---- routes */

static bool in_path (const struct web_route *route, const char *name)
{
    char part[80];
    snprintf (part, sizeof part, "{%s}", name);
    return strstr (route->path, part) != NULL;
}

static void add_parameter (
    json_t *parameters, const struct web_route *route, const struct codec_field *field, const struct web_field *web)
{
    bool path = in_path (route, web->name);
    bool word = route->word_name != NULL && strcmp (route->word_name, web->name) == 0;
    json_t *parameter = json_pack ("{s:s, s:s, s:b, s:o}", "name", web->name, "in", path ? "path" : "query", "required",
        path || is_required (field, web), "schema", word ? words_schema (route->words) : openapi_field (field, web));
    add (parameter, "description", description (web));
    json_array_append_new (parameters, parameter);
}

/* What stands in the path and in the query; a map in an array is written as if it were alone. */
static void add_parameters (json_t *parameters, const struct web_route *route, const struct web_type *type, bool query)
{
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const struct codec_field *field = &type->codec->fields[i];
        const struct web_field *web = &type->fields[i];
        bool fixed = route->fixed_name != NULL && strcmp (route->fixed_name, web->name) == 0;
        if (field->kind == CODEC_MAP && query)
            add_parameters (parameters, route, web->type, query);
        else if (!fixed && (query || in_path (route, web->name)))
            add_parameter (parameters, route, field, web);
    }
}

static json_t *body_schema (const struct web_route *route)
{
    json_t *schema = map_schema (route->request), *required = json_object_get (schema, "required");
    json_t *properties = json_object_get (schema, "properties");
    for (uint32_t i = 0; i < route->request->codec->field_count; i++) {
        const char *name = route->request->fields[i].name;
        bool made = route->made != NULL && strcmp (route->request->codec->fields[i].name, route->made) == 0;
        if (!in_path (route, name) && !made)
            continue;
        if (!made)
            json_object_del (properties, name);
        else
            add (json_object_get (properties, name), "description",
                json_sprintf ("%s The gateway generates it if it is omitted.", route->request->fields[i].doc));
        for (size_t k = json_array_size (required); k-- > 0;) {
            if (strcmp (json_string_value (json_array_get (required, k)), name) == 0)
                json_array_remove (required, k);
        }
    }
    if (required != NULL && json_array_size (required) == 0)
        json_object_del (schema, "required");
    return schema;
}

static json_t *result_schema (const struct web_route *route)
{
    uint32_t index;
    const struct codec_field *field = fields_find (route->reply->codec, route->result, &index);
    if (field == NULL) {
        char name[64], reference[100];
        pascal (route->reply->codec->name, name);
        snprintf (reference, sizeof reference, "#/components/schemas/%s", name);
        return json_pack ("{s:s}", "$ref", reference);
    }
    json_t *schema = openapi_field (field, &route->reply->fields[index]);
    if (!field->array)
        return schema;
    /* A list stays inside its reply, beside the reply's other fields. */
    json_decref (schema);
    schema = map_schema (route->reply);
    json_t *token = json_object_get (json_object_get (schema, "properties"), "page_token");
    if (token != NULL)
        add (token, "description",
            json_string ("The token of the next page; absent on the last page. The Link header has the full URL."));
    json_t *required = json_pack ("[s]", route->result);
    for (uint32_t i = 0; i < route->reply->codec->field_count; i++) {
        const struct web_field *web = &route->reply->fields[i];
        if (i != index && is_required (&route->reply->codec->fields[i], web) && strcmp (web->name, "page_token") != 0)
            json_array_append_new (required, json_string (web->name));
    }
    add (schema, "required", required);
    return schema;
}

static json_t *operation (const struct web_route *route)
{
    bool reads = strcmp (route->verb, "GET") == 0 || strcmp (route->verb, "DELETE") == 0;
    json_t *parameters = json_array (), *operation = json_object ();
    char tag[64];
    const char *part = route_part (route);
    snprintf (tag, sizeof tag, "%.*s", (int) strcspn (part, "/"), part);
    add (operation, "operationId", json_string (route->name));
    add (operation, "summary", json_string (route->doc));
    add (operation, "tags", json_pack ("[s]", tag));
    add_parameters (parameters, route, route->request, reads);
    if (strcmp (route->verb, "GET") != 0)
        json_array_append_new (parameters, json_pack ("{s:s}", "$ref", "#/components/parameters/IdempotencyKey"));
    if (!reads && fields_named (route->request, "version") != UINT32_MAX)
        json_array_append_new (parameters, json_pack ("{s:s}", "$ref", "#/components/parameters/IfMatch"));
    add (operation, "parameters", parameters);
    json_t *schema = reads ? NULL : body_schema (route);
    if (schema != NULL && json_object_size (json_object_get (schema, "properties")) > 0)
        add (operation, "requestBody",
            json_pack ("{s:b, s:{s:{s:O}}}", "required", json_object_get (schema, "required") != NULL, "content",
                "application/json", "schema", schema));
    json_decref (schema);
    responses_add (operation, route, result_schema (route));
    openapi_describe_photos (operation, route);
    examples_add (route->name, operation);
    return operation;
}

/* ---- the whole */

static const char components[] =
    "{\"securitySchemes\":{\"bearer\":{\"type\":\"http\",\"scheme\":\"bearer\",\"description\":\"The access token of a "
    "login, "
    "or an API key.\"}},"
    "\"parameters\":{"
    "\"IdempotencyKey\":{\"name\":\"Idempotency-Key\",\"in\":\"header\",\"required\":false,\"schema\":{\"type\":"
    "\"string\","
    "\"minLength\":1,\"maxLength\":255},\"description\":\"Makes a write safe to retry: the same request with the same "
    "key takes effect once and gets the same response. Use a UUID. A key is valid for a day.\"},"
    "\"IfMatch\":{\"name\":\"If-Match\",\"in\":\"header\",\"required\":false,\"schema\":{\"type\":\"string\"},"
    "\"description\":\"The ETag of the version to change.\"}},"
    "\"responses\":{\"Session\":{\"description\":\"The logged-in "
    "user.\",\"content\":{\"application/json\":{\"schema\":{"
    "\"type\":\"object\",\"required\":[\"login\",\"roles\"],\"properties\":{\"login\":{\"type\":[\"string\",\"null\"]},"
    "\"user\":{\"type\":\"string\"},\"roles\":{\"type\":\"array\",\"items\":{\"type\":\"string\"}},"
    "\"access_expires_at\":{\"type\":\"string\",\"format\":\"date-time\"},"
    "\"session\":{\"type\":\"string\",\"description\":\"the id of this session\"},"
    "\"oidc_issuer\":{\"type\":\"string\",\"description\":\"the OpenID Connect provider, if there is one\"},"
    "\"cards\":{\"type\":\"boolean\","
    "\"description\":\"whether card payments are accepted\"}}}}}},\"Problem\":{\"description\":\"What "
    "went wrong, and what to do next (RFC 9457).\",\"content\":{"
    "\"application/problem+json\":{\"schema\":{\"$ref\":\"#/components/schemas/Problem\"}}}}},"
    "\"schemas\":{}}";

/* What session.c serves itself. */
static const char session[] =
    "{\"get\":{\"operationId\":\"who_is_there\",\"summary\":\"Returns the user of the session cookie; login is null if "
    "nobody is logged "
    "in.\",\"tags\":[\"session\"],\"responses\":{\"200\":{\"$ref\":\"#/components/responses/Session\"},"
    "\"4XX\":{\"$ref\":\"#/components/responses/Problem\"}}},"
    "\"post\":{\"operationId\":\"log_in\",\"summary\":\"Logs a browser in. The tokens are kept in a cookie that "
    "scripts cannot "
    "read.\",\"tags\":[\"session\"],\"requestBody\":{\"required\":true,\"content\":{\"application/json\":{"
    "\"schema\":{\"type\":\"object\",\"required\":[\"login\",\"password\"],\"properties\":{\"login\":{\"type\":"
    "\"string\"},"
    "\"otp\":{\"type\":\"string\",\"maxLength\":40},"
    "\"password\":{\"type\":\"string\"}}}}}},\"responses\":{\"200\":{\"$ref\":\"#/components/responses/Session\"},"
    "\"4XX\":{\"$ref\":\"#/components/responses/Problem\"}}},"
    "\"delete\":{\"operationId\":\"log_out\",\"summary\":\"Logs the browser out and ends the "
    "session.\",\"tags\":[\"session\"],"
    "\"responses\":{\"200\":{\"$ref\":\"#/components/responses/Session\"},"
    "\"4XX\":{\"$ref\":\"#/components/responses/Problem\"}}}}";

static json_t *problem_schema (void)
{
    json_t *schema = map_schema (web_refusal), *properties = json_object_get (schema, "properties");
    add (schema, "description", json_string ("What went wrong, and what to do next."));
    add (schema, "required", json_pack ("[s, s, s, s]", "type", "title", "status", "detail"));
    add (properties, "type", json_pack ("{s:s, s:s}", "type", "string", "format", "uri-reference"));
    add (properties, "title", json_pack ("{s:s}", "type", "string"));
    add (properties, "status", json_pack ("{s:s}", "type", "integer"));
    add (properties, "detail", json_pack ("{s:s}", "type", "string"));
    add (properties, "state",
        json_pack ("{s:s, s:s}", "type", "string", "description", "The current state of the object to be changed."));
    add (properties, "reason",
        json_pack ("{s:s, s:s}", "type", "string", "description", "A stable reason code such as SOLD_OUT."));
    add (properties, "request_id", json_pack ("{s:s}", "type", "string"));
    add (properties, "trace_id",
        json_pack (
            "{s:s, s:s}", "type", "string", "description", "The trace id from the request's traceparent header."));
    add (properties, "maybe_applied",
        json_pack ("{s:s, s:s}", "type", "boolean", "description",
            "The outcome is unknown: retry the request with the same Idempotency-Key, or look up its outcome."));
    add (properties, "retry_after_ms", json_pack ("{s:s}", "type", "integer"));
    return schema;
}

/* The route of api/cluster_overview.c. */
static void add_cluster_overview (json_t *paths, json_t *schemas)
{
    json_t *get = json_pack ("{s:s, s:s, s:[s], s:[]}", "operationId", "cluster_overview", "summary",
        "Asks every node, and returns their beliefs, traffic, shards and recent elections. For operators.", "tags",
        "cluster", "parameters");
    responses_add_plain (get, json_pack ("{s:s}", "$ref", "#/components/schemas/ClusterOverview"));
    add (paths, "/v1/cluster/overview", json_pack ("{s:o}", "get", get));
    add_schemas (schemas, web_cluster_overview, true);
}

/* An object of texts, whose names end with NULL. */
static json_t *texts_schema (const char *const *names, bool required)
{
    json_t *properties = json_object (), *all = json_array ();
    for (; *names != NULL; names++) {
        add (properties, *names, json_pack ("{s:s}", "type", "string"));
        if (required)
            json_array_append_new (all, json_string (*names));
    }
    return json_pack ("{s:s, s:o, s:o}", "type", "object", "properties", properties, "required", all);
}

/* The routes of api/session_oidc.c. */
static void add_oidc (json_t *paths)
{
    static const struct {
        const char *path, *id, *summary, *request[8], *reply[4];
    } steps[] = {
        {"/v1/session/oidc/start", "start_oidc",
            "Begins a browser's login at the OpenID Connect provider, if the gateway has one.", {NULL}, {"url"}},
        {"/v1/session/oidc/redeem", "redeem_oidc", "Exchanges the code that the provider has sent to /login/return.",
            {"code", "state", "iss"}, {"id_token", "name", "email"}},
        {"/v1/session/oidc/finish", "finish_oidc",
            "Logs the browser in. With link in all three steps and the password, connects the identity to its user.",
            {"id_token", "name", "email", "language", "otp", "password", "reset_code"}, {NULL}}};
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
        json_t *request = texts_schema (steps[i].request, false);
        add (json_object_get (request, "properties"), "link", json_pack ("{s:s}", "type", "boolean"));
        json_t *reply = steps[i].reply[0] == NULL
                            ? json_pack ("{s:s}", "$ref", "#/components/responses/Session")
                            : json_pack ("{s:s, s:{s:{s:o}}}", "description", "What the next step needs.", "content",
                                  "application/json", "schema", texts_schema (steps[i].reply, true));
        add (paths, steps[i].path,
            json_pack ("{s:{s:s, s:s, s:[s], s:{s:b, s:{s:{s:o}}}, s:{s:o, s:{s:s}}}}", "post", "operationId",
                steps[i].id, "summary", steps[i].summary, "tags", "session", "requestBody", "required", 1, "content",
                "application/json", "schema", request, "responses", "200", reply, "4XX", "$ref",
                "#/components/responses/Problem"));
    }
}

json_t *openapi_document (void)
{
    json_t *paths = json_object (), *parts = json_loads (components, 0, NULL);
    json_t *schemas = json_object_get (parts, "schemas");
    add (schemas, "Problem", problem_schema ());
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++) {
        const struct web_route *route = &web_routes[i];
        char verb[8];
        snprintf (verb, sizeof verb, "%s", route->verb);
        for (char *c = verb; *c != '\0'; c++)
            *c = (char) tolower ((unsigned char) *c);
        if (json_object_get (paths, route->path) == NULL)
            add (paths, route->path, json_object ());
        add (json_object_get (paths, route->path), verb, operation (route));
        if (strcmp (route->verb, "GET") != 0)
            add_schemas (schemas, route->request, false);
        add_schemas (schemas, route->reply, route->result[0] == '\0');
    }
    add (paths, "/v1/session", json_loads (session, 0, NULL));
    add_oidc (paths);
    json_t *document = json_pack ("{s:s, s:{s:s, s:s, s:s}, s:[{s:s}], s:[{}, {s:[]}], s:o, s:o}", "openapi", "3.1.0",
        "info", "title", "maitred", "version", "1", "description",
        "Bookings and orders: nothing is sold twice, and nothing acknowledged is lost.", "servers", "url", "/",
        "security", "bearer", "paths", paths, "components", parts);
    openapi_add_conventions (responses_complete (document));
    openapi_add_imports (document);
    if (document != NULL)
        add_cluster_overview (paths, schemas);
    return document;
}

void openapi_answer (struct exchange *exchange)
{
    const char *text = exchange->gateway->openapi;
    answer_bytes (exchange, MHD_HTTP_OK, "application/json", text, strlen (text));
}
