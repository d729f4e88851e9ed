/* Which route a path means, and a request's fields out of path, query, body and headers. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/resource.h"
#include "router/gateway/exchange/etag.h"
#include "schemas/generated/methods.h"

/* ---- the path */

/* Whether the path fits; how many of its parts stand in the route as they are: the most of them wins. */
static bool matches (const char *route, const char *path, size_t *literal)
{
    *literal = 0;
    while (*route == '/' && *path == '/') {
        route++;
        path++;
        if (*route == '{') {
            if (*path == '/' || *path == '\0')
                return false;
            route = strchrnul (route, '/');
            path = strchrnul (path, '/');
            continue;
        }
        for (; *route == *path && *route != '/' && *route != '\0'; route++)
            path++;
        ++*literal;
    }
    return *route == '\0' && *path == '\0';
}

/* Equal for a path and every route that it can match: those have as many segments, and no parameter in the first two. */
static uint32_t shape_of (const char *path)
{
    uint32_t segments = 0, hash = 0;
    for (; *path != '\0'; path++) {
        segments += *path == '/';
        hash = segments <= 2 ? hash * 31 + (uint8_t) *path : hash;
    }
    return hash * 31 + segments;
}

static const uint32_t *route_shapes (void)
{
    static uint32_t shapes[WEB_ROUTE_COUNT];
    static size_t known;
    for (; known < WEB_ROUTE_COUNT; known++)
        shapes[known] = shape_of (web_routes[known].path);
    return shapes;
}

/* Only "/" and "%" are still escaped in an exchange's path. */
static json_t *parameter_of (const char *segment, size_t len)
{
    char *text = strndup (segment, len);
    json_t *value = text != NULL ? json_stringn (text, MHD_http_unescape (text)) : NULL;
    free (text);
    return value;
}

/* Whether the path ends with a login or with the name of a unit, which may look like the name of a file. */
static bool ends_with_name (const char *path)
{
    size_t literal;
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++) {
        const char *last = strrchr (web_routes[i].path, '/');
        if ((strcmp (last, "/{login}") == 0 || strcmp (last, "/{unit}") == 0) &&
            matches (web_routes[i].path, path, &literal))
            return true;
    }
    return false;
}

static void take_path (struct exchange *exchange)
{
    const char *route = exchange->route->path, *path = exchange->path;
    while (*route != '\0') {
        size_t a = strcspn (route + 1, "/") + 1, b = strcspn (path + 1, "/") + 1;
        if (route[1] == '{')
            json_object_setn_new (exchange->input, route + 2, a - 3, parameter_of (path + 1, b - 1));
        route += a;
        path += b;
    }
}

/* 405 names what the path takes; OPTIONS asks for no more than that (and a browser, whether another site's script may). */
void route_refuse_verb (struct exchange *exchange, const char *allowed)
{
    if (strcmp (exchange->verb, "OPTIONS") == 0) {
        answer_bytes (exchange, MHD_HTTP_NO_CONTENT, "text/plain", "", 0);
        answer_header (exchange, "Access-Control-Allow-Methods", "%s", allowed);
        answer_header (exchange, "Access-Control-Allow-Headers",
            "Authorization, Content-Type, Idempotency-Key, If-Match, If-None-Match, Last-Event-ID, Prefer, "
            "traceparent");
        answer_header (exchange, "Access-Control-Max-Age", "600");
    } else {
        problem_answer (
            exchange, MHD_HTTP_METHOD_NOT_ALLOWED, "METHOD_NOT_ALLOWED", NULL, "this path takes %s", allowed);
    }
    answer_header (exchange, MHD_HTTP_HEADER_ALLOW, "%s", allowed);
}

bool route_find (struct exchange *exchange)
{
    const char *verb = strcmp (exchange->verb, "HEAD") == 0 ? "GET" : exchange->verb;
    char allowed[64] = "";
    size_t best = 0, len = strlen (exchange->path), literal;
    exchange->csv = len > 4 && strcmp (exchange->path + len - 4, ".csv") == 0 && !ends_with_name (exchange->path);
    if (exchange->csv)
        exchange->path[len - 4] = '\0';
    /* Elsewhere, a path may end with a login such as "ann.html". */
    exchange->html = strncmp (exchange->path, "/v1/invoices", strlen ("/v1/invoices")) == 0 && !exchange->csv &&
                     strcmp (exchange->path + len - 5, ".html") == 0;
    if (exchange->html)
        exchange->path[len - 5] = '\0';
    exchange->ics = (strncmp (exchange->path, "/v1/reservations/", strlen ("/v1/reservations/")) == 0 ||
                        strncmp (exchange->path, "/v1/calendars/", strlen ("/v1/calendars/")) == 0) &&
                    !exchange->csv && strcmp (exchange->path + len - 4, ".ics") == 0;
    exchange->xml = strncmp (exchange->path, "/v1/invoices/", strlen ("/v1/invoices/")) == 0 &&
                    strcmp (exchange->path + len - 4, ".xml") == 0;
    if (exchange->ics || exchange->xml)
        exchange->path[len - 4] = '\0';
    const uint32_t *shapes = route_shapes (), shape = shape_of (exchange->path);
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++) {
        const struct web_route *route = &web_routes[i];
        if (shapes[i] != shape || !matches (route->path, exchange->path, &literal) ||
            (exchange->csv && route->result[0] == '\0') ||
            ((exchange->html || exchange->xml) && !resource_prints (route)) ||
            (exchange->ics && !resource_has_ics (route)))
            continue;
        if (exchange->route == NULL && strcmp (route->verb, verb) != 0 && strstr (allowed, route->verb) == NULL)
            snprintf (allowed + strlen (allowed), sizeof allowed - strlen (allowed), "%s%s%s",
                allowed[0] != '\0' ? ", " : "", route->verb, strcmp (route->verb, "GET") == 0 ? ", HEAD" : "");
        if (strcmp (route->verb, verb) == 0 && (exchange->route == NULL || literal > best)) {
            exchange->route = route;
            best = literal;
        }
    }
    if (exchange->route == NULL && allowed[0] == '\0')
        problem_answer (exchange, MHD_HTTP_NOT_FOUND, "NO_ROUTE", NULL,
            "there is nothing at this path; /docs and /openapi.json say what there is");
    else if (exchange->route == NULL)
        route_refuse_verb (exchange, allowed);
    if (exchange->route == NULL)
        return false;
    exchange->method = method_by_number (exchange->route->method);
    exchange->input = json_object ();
    take_path (exchange);
    return true;
}

/* ---- query, body, headers */

static bool reads (const struct exchange *exchange)
{
    return strcmp (exchange->route->verb, "GET") == 0 || strcmp (exchange->route->verb, "DELETE") == 0;
}

/* A name that stands more than once is an array. */
static enum MHD_Result take_argument (void *user, enum MHD_ValueKind kind, const char *name, const char *value)
{
    json_t *input = user, *before = json_object_get (input, name), *text = json_string (value != NULL ? value : "");
    (void) kind;
    if (before == NULL) {
        json_object_set_new (input, name, text);
    } else if (json_is_array (before)) {
        json_array_append_new (before, text);
    } else {
        json_object_set_new (input, name, json_pack ("[O, o]", before, text));
    }
    return MHD_YES;
}

static bool is_text (const char *text, size_t len)
{
    return len == 0 || (memchr (text, '\0', len) == NULL && codec_utf8_valid (bytes_of (text, len)));
}

static enum MHD_Result check_argument (
    void *user, enum MHD_ValueKind kind, const char *name, size_t name_len, const char *value, size_t value_len)
{
    (void) kind;
    bool named = is_text (name, name_len);
    if (named && is_text (value, value_len))
        return MHD_YES;
    problem_answer (user, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", named ? name : NULL,
        "a query parameter is not valid UTF-8 or has a NUL character; encode text as UTF-8");
    return MHD_NO;
}

/* False after refusing. A parameter that is no text must not be dropped or cut, because it may be a filter. */
static bool take_query (struct exchange *exchange)
{
    MHD_get_connection_values_n (exchange->connection, MHD_GET_ARGUMENT_KIND, check_argument, exchange);
    if (exchange->response != NULL)
        return false;
    MHD_get_connection_values (exchange->connection, MHD_GET_ARGUMENT_KIND, take_argument, exchange->input);
    return true;
}

/* A query writes the fields of one map in an array as if they were its own: ?from=...&to=... of queries[0]. */
static void nest (const struct web_type *type, json_t *input)
{
    const char *name;
    json_t *value;
    void *next;
    json_object_foreach_safe (input, next, name, value)
    {
        if (fields_named (type, name) != UINT32_MAX)
            continue;
        for (uint32_t i = 0; i < type->codec->field_count; i++) {
            const struct codec_field *field = &type->codec->fields[i];
            if (field->kind != CODEC_MAP || !field->array || fields_named (type->fields[i].type, name) == UINT32_MAX)
                continue;
            json_t *array = json_object_get (input, field->name);
            if (array == NULL) {
                array = json_pack ("[{}]");
                json_object_set_new (input, field->name, array);
            }
            json_object_set (json_array_get (array, 0), name, value);
            json_object_del (input, name);
            break;
        }
    }
}

static bool is_media_type (const char *header, const char *type)
{
    return header != NULL && strncasecmp (header, type, strlen (type)) == 0;
}

static bool take_body (struct exchange *exchange)
{
    json_error_t error;
    const char *type = exchange_header (exchange, MHD_HTTP_HEADER_CONTENT_TYPE), *name;
    json_t *value;
    if (exchange->body_len == 0)
        return true;
    /* A form of another site can send anything but this type without being asked. */
    if (!is_media_type (type, "application/json") &&
        !(strcmp (exchange->route->verb, "PATCH") == 0 && is_media_type (type, "application/merge-patch+json"))) {
        problem_answer (exchange, MHD_HTTP_UNSUPPORTED_MEDIA_TYPE, "NOT_JSON", NULL,
            "send the body as JSON, with Content-Type: application/json");
        return false;
    }
    json_t *body = json_loadb (exchange->body, exchange->body_len, JSON_REJECT_DUPLICATES, &error);
    if (!json_is_object (body)) {
        if (body == NULL)
            problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_JSON", NULL, "line %d, column %d of the body: %s",
                error.line, error.column,
                json_error_code (&error) == json_error_null_character ? "a text must not contain \\u0000" : error.text);
        else
            problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_JSON", NULL, "the body must be a JSON object");
        json_decref (body);
        return false;
    }
    json_object_foreach (body, name, value)
    {
        json_t *present = json_object_get (exchange->input, name);
        if (present != NULL && !json_equal (present, value)) {
            problem_answer (
                exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", name, "%s differs from the one in the path", name);
            json_decref (body);
            return false;
        }
        json_object_set (exchange->input, name, value);
    }
    json_decref (body);
    return true;
}

/* If-Match names the version that is replaced, as ETag told it. */
static bool take_version (struct exchange *exchange)
{
    const char *match = exchange_header (exchange, MHD_HTTP_HEADER_IF_MATCH);
    if (match == NULL || reads (exchange))
        return true;
    uint64_t version = etag_version (match);
    if (fields_named (exchange->route->request, "version") == UINT32_MAX || version == 0) {
        problem_answer (exchange, MHD_HTTP_PRECONDITION_FAILED, "BAD_IF_MATCH", NULL, "%s",
            version == 0 ? "If-Match must be one ETag from an earlier response" : "this path takes no If-Match");
        return false;
    }
    json_object_set_new (exchange->input, "version", json_integer ((json_int_t) version));
    return true;
}

/* What the route itself says. */
static bool take_words (struct exchange *exchange)
{
    const struct web_route *route = exchange->route;
    uint64_t number;
    const json_t *given = route->fixed_name != NULL ? json_object_get (exchange->input, route->fixed_name) : NULL;
    if (given != NULL && (!json_is_string (given) || strcmp (json_string_value (given), route->fixed_value) != 0)) {
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", route->fixed_name,
            "%s is always %s at this path; leave it out", route->fixed_name, route->fixed_value);
        return false;
    }
    if (route->fixed_name != NULL)
        json_object_set_new (exchange->input, route->fixed_name, json_string (route->fixed_value));
    json_t *word = route->word_name != NULL ? json_object_get (exchange->input, route->word_name) : NULL;
    if (word == NULL)
        return true;
    if (json_is_string (word) &&
        codec_enum_value (route->words, bytes_text (json_string_value (word)), &number) == STATUS_OK) {
        json_object_set_new (exchange->input, route->word_name, json_integer ((json_int_t) number));
        return true;
    }
    char words[300] = "";
    for (size_t i = 0, used = 0; i < route->words->count && used < sizeof words - 40; i++)
        used += (size_t) snprintf (
            words + used, sizeof words - used, "%s%s", i > 0 ? ", " : "", route->words->values[i].name);
    problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", route->word_name, "%s must be one of %s",
        route->word_name, words);
    return false;
}

bool route_input (struct exchange *exchange)
{
    if (exchange->method->number == METHOD_NUMBER_PHOTO_READ || exchange->ics)
        return true; /* a query, such as a proxy may add, changes nothing */
    if (exchange->method->number == METHOD_NUMBER_PHOTO_CREATE) {
        if (!take_query (exchange) || !photos_take_file (exchange))
            return false;
    } else if (reads (exchange)) {
        if (!take_query (exchange))
            return false;
        nest (exchange->route->request, exchange->input);
    } else if (!take_body (exchange)) {
        return false;
    }
    return take_version (exchange) && take_words (exchange);
}
