/* The parts of the OpenAPI description that the schemas do not define: statuses, headers, media types and webhooks.
 *
 * test/cluster/gateway/contract.mjs checks every response in the gateway's tests against them.
 */
#include <string.h>

#include "router/gateway/docs/docs.h"
#include "router/gateway/docs/openapi.h"
#include "router/gateway/exchange/resource.h"
#include "schemas/generated/methods.h"

/* Which responses can have a header. */
enum { ON_SUCCESS = 1, ON_READ = 2, ON_WRITE = 4, ON_CREATED = 8, ON_PROBLEM = 16, ON_ANY = ON_SUCCESS | ON_PROBLEM };

static const struct {
    const char *name;
    unsigned on;
    const char *pattern, *description;
} headers[] = {
    {"ETag", ON_SUCCESS, "^(W/)?\"[0-9a-f]+(-[a-z]+)?\"$",
        "The version of the response, for If-Match and If-None-Match."},
    {"Link", ON_READ, "^<.+>; rel=\"next\"$", "The URL of the next page (RFC 8288)."},
    {"X-Accel-Buffering", ON_READ, "^no$", "Tells a proxy not to buffer a stream of events."},
    {"Location", ON_CREATED, "^/v1/", "The URL of the new object."},
    {"Idempotency-Replayed", ON_WRITE | ON_PROBLEM, "^true$",
        "This is the stored response to an earlier request with the key."},
    {"Request-Id", ON_WRITE | ON_PROBLEM, "^[0-9a-f]{32}$", "The id of a write, by which its outcome can be found."},
    {"Cache-Control", ON_ANY, "^no-(store|cache)$", "Only responses to anonymous reads may be stored."},
    {"RateLimit", ON_ANY, "^(\"[a-z]+\";r=[0-9]+;t=[0-9]+(, )?)+$",
        "The remaining requests, and the seconds until a reset."},
    {"RateLimit-Policy", ON_ANY, "^(\"[a-z]+\";q=[0-9]+;w=[0-9]+(, )?)+$", "The quota, and its window in seconds."},
    {"Set-Cookie", ON_ANY, "; HttpOnly", "The session cookie, when it was created, renewed or ended."},
    {"Retry-After", ON_PROBLEM, "^[0-9]+$", "The seconds to wait before a retry."},
    {"WWW-Authenticate", ON_PROBLEM, "^Bearer", "With status 401: the request needs a valid token."},
};

static const struct {
    const char *status;
    bool writes_only;
} problems[] = {{"400", false}, {"401", false}, {"403", false}, {"404", false}, {"409", false}, {"412", true},
    {"413", false}, {"415", true}, {"421", false}, {"422", true}, {"428", true}, {"429", false}, {"500", false},
    {"501", false}, {"502", false}, {"503", false}, {"504", false}};

static json_t *reference (const char *part, const char *name)
{
    return json_pack ("{s:o}", "$ref", json_sprintf ("#/components/%s/%s", part, name));
}

static json_t *headers_on (unsigned on)
{
    json_t *found = json_object ();
    for (size_t i = 0; i < sizeof headers / sizeof *headers; i++) {
        if ((headers[i].on & on) != 0)
            json_object_set_new (found, headers[i].name, reference ("headers", headers[i].name));
    }
    return found;
}

/* Takes the schema over. */
static json_t *response (const char *description, unsigned on, const char *type, json_t *schema)
{
    return json_pack ("{s:s, s:o, s:{s:{s:o}}}", "description", description, "headers", headers_on (on), "content",
        type, "schema", schema);
}

static void add_problems (json_t *responses, bool write)
{
    for (size_t i = 0; i < sizeof problems / sizeof *problems; i++) {
        if (write || !problems[i].writes_only)
            json_object_set_new (responses, problems[i].status, reference ("responses", "Problem"));
    }
}

static json_t *header_parameter (const char *name, bool required, const char *description)
{
    return json_pack ("{s:s, s:s, s:b, s:{s:s}, s:s}", "name", name, "in", "header", "required", required, "schema",
        "type", "string", "description", description);
}

static json_t *described (const char *type, const char *description)
{
    return json_pack ("{s:s, s:s}", "type", type, "description", description);
}

/* GET /v1/events is also a stream, and without `about` the gateway merges the feeds of all shards. */
static void describe_feed (json_t *operation)
{
    json_t *parameters = json_object_get (operation, "parameters"), *parameter;
    json_t *success = json_object_get (json_object_get (operation, "responses"), "200");
    size_t index;
    json_array_foreach (parameters, index, parameter)
    {
        const char *name = json_string_value (json_object_get (parameter, "name"));
        if (name != NULL && strcmp (name, "about") == 0)
            json_object_set_new (parameter, "required", json_false ());
    }
    json_array_append_new (
        parameters, header_parameter ("Last-Event-ID", false, "For a stream: replaces the parameter cursor."));
    /* OpenAPI 3.1 has no keyword for the items of a stream. */
    json_object_set_new (json_object_get (success, "content"), "text/event-stream",
        json_pack ("{s:o, s:o}", "schema",
            described ("string",
                "Server-Sent Events. In each message, id is the cursor, event is the kind, and data is a FeedEvent "
                "as JSON. A message with only an id advances the cursor."),
            "x-data-schema", reference ("schemas", "FeedEvent")));
}

void responses_add (json_t *operation, const struct web_route *route, json_t *schema)
{
    bool write = strcmp (route->verb, "GET") != 0;
    unsigned on = ON_SUCCESS | (write ? ON_WRITE : ON_READ);
    json_t *responses = json_object ();
    bool creates = route->made != NULL && method_by_number (route->method)->class != METHOD_READ;
    if (creates)
        json_object_set_new (
            responses, "201", response ("Created.", on | ON_CREATED, "application/json", json_incref (schema)));
    json_object_set_new (responses, "200",
        response (creates ? "Success, if the request had an id." : "Success.", on, "application/json", schema));
    if (!write) {
        json_object_set_new (responses, "304", reference ("responses", "NotModified"));
        json_array_append_new (json_object_get (operation, "parameters"), reference ("parameters", "IfNoneMatch"));
        json_array_append_new (json_object_get (operation, "parameters"), reference ("parameters", "Prefer"));
    }
    add_problems (responses, write);
    json_object_set_new (operation, "responses", responses);
    if (route->method == METHOD_NUMBER_EVENTS_READ)
        describe_feed (operation);
}

void responses_add_plain (json_t *operation, json_t *schema)
{
    json_t *responses = json_pack ("{s:o}", "200", response ("Success.", ON_SUCCESS, "application/json", schema));
    add_problems (responses, false);
    json_object_set_new (operation, "responses", responses);
}

/* A list is also served as CSV, at its path with ".csv" appended. */
static void add_csv (json_t *paths, const struct web_route *route)
{
    const struct codec_field *result = fields_find (route->reply->codec, route->result, NULL);
    if (strcmp (route->verb, "GET") != 0 || result == NULL || !result->array || strncmp (route->path, "/v1/", 4) != 0)
        return;
    char path[200];
    json_t *operation = json_deep_copy (json_object_get (json_object_get (paths, route->path), "get"));
    json_t *parameter;
    size_t index;
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
        json_object_del (parameter, "example");
    json_object_set_new (operation, "operationId", json_sprintf ("%s_csv", route->name));
    json_object_set_new (operation, "tags", json_pack ("[s]", "csv"));
    json_object_set_new (json_object_get (operation, "responses"), "200",
        response ("Success.", ON_SUCCESS | ON_READ, "text/csv",
            described ("string", "A line with the names of the fields, then one line for each row (RFC 4180).")));
    snprintf (path, sizeof path, "%s.csv", route->path);
    json_object_set_new (paths, path, json_pack ("{s:o}", "get", operation));
}

/* Invoices are also served as a page for printing, at their path with ".html" appended. */
static void add_html (json_t *paths, const struct web_route *route)
{
    if (!resource_prints (route))
        return;
    char path[200];
    json_t *operation = json_deep_copy (json_object_get (json_object_get (paths, route->path), "get")), *parameter;
    json_t *success = response ("Success.", ON_SUCCESS, "text/html", described ("string", "A page for printing."));
    size_t index;
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
        json_object_del (parameter, "example");
    json_object_set_new (operation, "operationId", json_sprintf ("%s_html", route->name));
    json_object_set_new (operation, "tags", json_pack ("[s]", "html"));
    json_object_set_new (json_object_get (success, "headers"), "Content-Security-Policy",
        json_pack ("{s:s, s:{s:s}}", "description", "The page runs no scripts.", "schema", "type", "string"));
    json_object_set_new (json_object_get (operation, "responses"), "200", success);
    snprintf (path, sizeof path, "%s.html", route->path);
    json_object_set_new (paths, path, json_pack ("{s:o}", "get", operation));
}

/* The route is also served as a file, at its path with a dot and the ending appended. */
static void add_file (
    json_t *paths, const struct web_route *route, const char *ending, const char *type, const char *what)
{
    char path[200];
    json_t *operation = json_deep_copy (json_object_get (json_object_get (paths, route->path), "get")), *parameter;
    json_t *success = response ("Success.", ON_SUCCESS, type, described ("string", what));
    json_t *parameters = json_array ();
    size_t index;
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
    {
        const char *in = json_string_value (json_object_get (parameter, "in"));
        json_object_del (parameter, "example");
        if (in == NULL || strcmp (in, "query") != 0)
            json_array_append (parameters, parameter);
    }
    json_object_set_new (operation, "parameters", parameters);
    json_object_set_new (operation, "operationId", json_sprintf ("%s_%s", route->name, ending));
    json_object_set_new (operation, "tags", json_pack ("[s]", ending));
    json_object_set_new (json_object_get (success, "headers"), "Content-Disposition",
        json_pack ("{s:s, s:{s:s}}", "description", "The name of the file.", "schema", "type", "string"));
    json_object_set_new (json_object_get (operation, "responses"), "200", success);
    snprintf (path, sizeof path, "%s.%s", route->path, ending);
    json_object_set_new (paths, path, json_pack ("{s:o}", "get", operation));
}

static json_t *id_schema (const char *description)
{
    return json_pack ("{s:s, s:s, s:s}", "type", "string", "pattern", "^[0-9a-f]{32}$", "description", description);
}

/* What router/worker/webhook.c sends. */
static json_t *webhook_body (void)
{
    json_t *fields = json_pack ("{s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "id", id_schema ("The object that changed."),
        "version", described ("integer", "Its version after the change."), "provider",
        id_schema ("The provider of the webhook."), "customer", id_schema ("The customer concerned."), "actor",
        id_schema ("Who made the change; absent if something expired."), "from",
        described ("string", "For stock events: the first night, hour or slot."), "to",
        described ("string", "For stock events: the exclusive end of the range."));
    json_t *data = json_pack (
        "{s:s, s:o, s:[s, s, s]}", "type", "object", "properties", fields, "required", "id", "version", "provider");
    json_t *type = described ("string", "What happened, such as reservation.confirmed, stock.sold or stock.freed.");
    json_object_set_new (type, "pattern", json_string ("^[a-z]+\\.[a-z_]+$"));
    return json_pack ("{s:s, s:{s:o, s:o, s:o, s:o}, s:[s, s, s, s]}", "type", "object", "properties", "type", type,
        "at_ms", described ("integer", "The time of the change, in milliseconds since 1970."), "seq",
        described ("integer", "The number of the event in its shard; 0 if it makes up for missed events."), "data",
        data, "required", "type", "at_ms", "seq", "data");
}

static json_t *webhook (void)
{
    json_t *parameters = json_pack ("[o, o, o]",
        header_parameter ("webhook-id", true, "The same for every attempt to deliver an event."),
        header_parameter ("webhook-timestamp", true, "The time of this attempt, in seconds since 1970."),
        header_parameter ("webhook-signature", true, "Signatures according to Standard Webhooks."));
    return json_pack ("{s:{s:s, s:s, s:o, s:{s:b, s:{s:{s:o}}}, s:{s:{s:s}, s:{s:s}}}}", "post", "operationId",
        "receive_webhook", "summary", "maitre-worker posts each event of a provider to the URLs of its webhooks.",
        "parameters", parameters, "requestBody", "required", true, "content", "application/json", "schema",
        webhook_body (), "responses", "2XX", "description", "The event is delivered.", "4XX", "description",
        "The worker retries, as it does after any other status.");
}

static void complete_components (json_t *components)
{
    json_t *responses = json_object_get (components, "responses"), *all = json_object ();
    json_t *parameters = json_object_get (components, "parameters");
    for (size_t i = 0; i < sizeof headers / sizeof *headers; i++)
        json_object_set_new (all, headers[i].name,
            json_pack ("{s:s, s:{s:s, s:s}}", "description", headers[i].description, "schema", "type", "string",
                "pattern", headers[i].pattern));
    json_object_set_new (components, "headers", all);
    json_object_set_new (json_object_get (responses, "Problem"), "headers", headers_on (ON_PROBLEM));
    json_object_set_new (json_object_get (responses, "Session"), "headers", headers_on (ON_SUCCESS | ON_WRITE));
    json_object_set_new (responses, "NotModified",
        json_pack ("{s:s, s:o}", "description", "The response still has the ETag of If-None-Match.", "headers",
            headers_on (ON_SUCCESS)));
    json_object_set_new (
        parameters, "IfNoneMatch", header_parameter ("If-None-Match", false, "The ETag of an earlier response."));
    json_object_set_new (parameters, "Prefer",
        header_parameter ("Prefer", false, "With If-None-Match, wait=20 waits up to 20 seconds for a change."));
}

json_t *responses_complete (json_t *document)
{
    json_t *paths = json_object_get (document, "paths"), *operation;
    const char *verb;
    complete_components (json_object_get (document, "components"));
    json_object_foreach (json_object_get (paths, "/v1/session"), verb, operation)
    {
        json_object_del (json_object_get (operation, "responses"), "4XX");
        add_problems (json_object_get (operation, "responses"), strcmp (verb, "get") != 0);
    }
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++) {
        add_csv (paths, &web_routes[i]);
        add_html (paths, &web_routes[i]);
        if (resource_has_ics (&web_routes[i]))
            add_file (paths, &web_routes[i], "ics", "text/calendar", "iCalendar (RFC 5545).");
        if (web_routes[i].method == METHOD_NUMBER_INVOICE_GET)
            add_file (paths, &web_routes[i], "xml", "application/xml", "An electronic invoice: EN 16931 in UBL 2.1.");
    }
    json_object_set_new (document, "webhooks", json_pack ("{s:o}", "event", webhook ()));
    return document;
}
