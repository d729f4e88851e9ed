/* /docs: an index, and a page for each group of routes, data type and reason code, made from the OpenAPI document. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/docs/docs.h"
#include "router/gateway/docs/openapi.h"
#include "router/gateway/docs/page.h"

static const char style[] =
    "body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 1rem;color:#222;"
    "background:#fff;overflow-wrap:anywhere}"
    "h1{font-size:1.7rem;line-height:1.2}h1 code,h2 code{font-size:inherit;font-weight:inherit}"
    "h2{margin:2.5rem 0 .5rem;font-size:1.2rem;border-top:2px solid #8888;padding-top:1rem}"
    "h3{margin:1rem 0 0;font-size:1rem}"
    "code{font:14px ui-monospace,monospace}p{margin:.5rem 0}dt{font-weight:bold}dd{margin:0 0 .5rem}"
    "pre{margin:.5rem 0;padding:.5rem;background:#8881;white-space:pre-wrap}"
    "table{border-collapse:collapse;margin:.25rem 0;width:100%;table-layout:fixed}tr{border-top:1px solid #8883}"
    "td{padding:.2rem 1rem .2rem 0;vertical-align:top}td:nth-child(-n+2){width:22%}"
    "ul{list-style:none;padding:0;margin:.5rem 0}li a{display:inline-block;padding:.15rem 0}"
    "nav ul,.codes{columns:15rem}.routes{columns:26rem}"
    ".codes{font:14px/1.5 ui-monospace,monospace}a:target{outline:2px solid}"
    "@media(max-width:40rem){tr{display:block;padding:.25rem 0}td{display:inline;padding:0 .5rem 0 0}"
    "td:first-child code{font-weight:bold}td:nth-child(3){display:block}table,tbody{display:block}}"
    "@media(prefers-color-scheme:dark){body{color:#ddd;background:#181818}a{color:#8bf}}";

/* An address such as /docs#SOLD_OUT, which is the `type` of an error, names a link in the index. This follows it. */
static const char script[] = "(onhashchange = () => {\n"
                             "  const target = document.getElementById(location.hash.slice(1))?.href;\n"
                             "  if (target) location.replace(target);\n"
                             "})();\n";

/* The order of the index. A route belongs to the section that lists the first part of its path, or else to the last. */
static const struct {
    const char *id, *title, *parts;
} sections[] = {
    {"bookings", "Bookings", " reservations series "},
    {"offers", "Offers and availability", " search free offers "},
    {"providers", "Providers", " providers signup imports "},
    {"orders", "Orders", " quotes orders "},
    {"payments", "Payments", " payments bills receipts accounts "},
    {"invoices", "Invoices and reports", " invoices xml reports "},
    {"events", "Events and webhooks", " events hooks tasks "},
    {"users", "Logins and users",
        " register login refresh logout password reset session me users principals keys jwks.json "},
    {"messages", "Messages", " people conversations "},
    {"cluster", "Cluster", " cluster "},
    {"other", "Other routes", ""},
};
#define SECTION_COUNT (sizeof sections / sizeof *sections)

static const char head[] = "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
                           "content=\"width=device-width\">"
                           "<link rel=\"stylesheet\" href=\"/docs.css\">";

static const char introduction[] =
    "<title>Bookings and orders over HTTP</title><script defer src=\"/docs.js\"></script></head><body><main>"
    "<h1>Bookings and orders over HTTP</h1>"
    "<p>Requests and responses are JSON. For code generators there is <a "
    "href=\"/openapi.json\">openapi.json</a>.</p>"
    "<p>Browsing providers, offers and availability needs no account. For other calls, log in at "
    "<code>/v1/login</code> and send the access token as "
    "<code>Authorization: Bearer ...</code>, or use an API key.</p>"
    "<p>Give every write an <code>Idempotency-Key</code>. If you get no response, retry with the same key: the write "
    "takes effect only once.</p>"
    "<p>A range has <code>from</code> and <code>to</code>; <code>to</code> is exclusive, so for nights it is the day "
    "of departure. Amounts are in minor units, such as pence. Fields with a question mark are optional. The "
    "<code>detail</code> of an error says what to do next.</p>"
    "<p>Most lists are also available as CSV: append <code>.csv</code> to the path.</p>";

void page_text (FILE *out, const char *in)
{
    for (; *in != '\0'; in++) {
        if (*in == '<')
            fputs ("&lt;", out);
        else if (*in == '&')
            fputs ("&amp;", out);
        else
            fputc (*in, out);
    }
}

/* Closes the stream of open_memstream, and moves its text into the pages. */
static void page_finish (struct pages *pages, const char *path, FILE *out, char **text)
{
    fputs ("</main></body></html>", out);
    if (fclose (out) != 0 || json_object_set_new (pages->by_path, path, json_string (*text)) != 0)
        pages->failed = true;
    free (*text);
}

void page_add (struct pages *pages, const char *folder, const char *name, page_writer *write, const json_t *source)
{
    char path[160], *text = NULL;
    size_t len;
    FILE *out = open_memstream (&text, &len);
    if (out == NULL) {
        pages->failed = true;
        return;
    }
    fprintf (out,
        "%s<title>HTTP API: %s</title></head><body><nav><a href=\"/docs\">Index of the HTTP API</a></nav><main>", head,
        name);
    write (out, source, name);
    snprintf (path, sizeof path, "/docs/%s%s", folder, name);
    page_finish (pages, path, out, &text);
}

/* "text", "number", "one of room, dish": from the schema that programs get. */
static void kind (FILE *out, const json_t *schema)
{
    const json_t *words = json_object_get (schema, "enum"), *items = json_object_get (schema, "items"), *word;
    const char *reference = json_string_value (json_object_get (schema, "$ref"));
    const char *type = json_string_value (json_object_get (schema, "type"));
    size_t index;
    if (items != NULL) {
        fputs ("list of ", out);
        kind (out, items);
    } else if (reference != NULL) {
        const char *name = strrchr (reference, '/') + 1;
        fprintf (out, "<a href=\"/docs/types/%s\">%s</a>", name, name);
    } else if (words != NULL) {
        json_array_foreach (words, index, word) fprintf (out, "%s%s", index > 0 ? ", " : "", json_string_value (word));
    } else if (json_object_get (schema, "pattern") != NULL) {
        fputs ("id", out);
    } else if (json_object_get (schema, "format") != NULL) {
        const char *format = json_string_value (json_object_get (schema, "format"));
        fputs (strcmp (format, "date-time") == 0 ? "time" : strcmp (format, "date") == 0 ? "date" : "URL", out);
    } else {
        fputs (type != NULL && strcmp (type, "string") == 0 ? "text" : type != NULL ? type : "", out);
    }
}

static void row (FILE *out, const char *name, const json_t *schema, bool required)
{
    const char *doc = json_string_value (json_object_get (schema, "description"));
    fprintf (out, "<tr><td><code>%s</code>%s</td><td>", name, required ? "" : "?");
    kind (out, schema);
    fputs ("</td><td>", out);
    page_text (out, doc != NULL ? doc : "");
    fputs ("</td></tr>", out);
}

static void rows (FILE *out, const json_t *schema)
{
    const char *name;
    json_t *field;
    json_object_foreach (json_object_get (schema, "properties"), name, field)
    {
        const json_t *required = json_object_get (schema, "required"), *one;
        size_t index;
        bool must = false;
        json_array_foreach (required, index, one) must = must || strcmp (json_string_value (one), name) == 0;
        row (out, name, field, must);
    }
}

/* The example's value as it stands in an address. */
static void put_value (FILE *out, const json_t *value)
{
    if (json_is_string (value))
        page_text (out, json_string_value (value));
    else
        fprintf (out, "%lld", (long long) json_integer_value (value));
}

static const json_t *example_of (const json_t *operation, const char *name, size_t len)
{
    const json_t *parameter;
    size_t index;
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
    {
        const char *one = json_string_value (json_object_get (parameter, "name"));
        if (one != NULL && strlen (one) == len && memcmp (one, name, len) == 0)
            return json_object_get (parameter, "example");
    }
    return NULL;
}

/* A path alone says it all. */
static bool worth_an_example (const json_t *operation, const json_t *content)
{
    const json_t *parameter;
    size_t index;
    bool worth = json_object_get (json_object_get (content, "application/json"), "example") != NULL;
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
    {
        const char *in = json_string_value (json_object_get (parameter, "in"));
        worth = worth || (in != NULL && strcmp (in, "query") == 0 && json_object_get (parameter, "example") != NULL);
    }
    return worth;
}

/* "GET /v1/offers/0197.../free?from=2030-02-01", and the body below it. */
static void example (FILE *out, const char *verb, const char *path, const json_t *operation, const json_t *content)
{
    const json_t *parameter, *body = json_object_get (json_object_get (content, "application/json"), "example"), *one;
    size_t index, k;
    char between = '?';
    fprintf (out, "<pre><code>%s ", verb);
    for (size_t len; *path != '\0'; path += len) {
        len = *path == '{' ? strcspn (path, "}") + 1 : strcspn (path, "{");
        if (*path == '{')
            put_value (out, example_of (operation, path + 1, len - 2));
        else
            fprintf (out, "%.*s", (int) len, path);
    }
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
    {
        const char *in = json_string_value (json_object_get (parameter, "in"));
        json_t *value = json_object_get (parameter, "example");
        if (value == NULL || in == NULL || strcmp (in, "query") != 0)
            continue;
        json_t *values = json_is_array (value) ? json_incref (value) : json_pack ("[O]", value);
        json_array_foreach (values, k, one)
        {
            fprintf (
                out, "%s%s=", between == '?' ? "?" : "&amp;", json_string_value (json_object_get (parameter, "name")));
            put_value (out, one);
            between = '&';
        }
        json_decref (values);
    }
    char *lines = body != NULL ? json_dumps (body, 0) : NULL;
    if (lines != NULL) {
        fputc ('\n', out);
        page_text (out, lines);
    }
    free (lines);
    fputs ("</code></pre>", out);
}

static const json_t *member (const json_t *object, const char *first, const char *second)
{
    return json_object_get (json_object_get (object, first), second);
}

/* What a "$ref" into the components names, or the node itself. */
static const json_t *follow (const json_t *document, const char *part, const json_t *node)
{
    const char *reference = json_string_value (json_object_get (node, "$ref"));
    return reference != NULL ? json_object_get (member (document, "components", part), strrchr (reference, '/') + 1)
                             : node;
}

static void table (FILE *out, const json_t *schema)
{
    fputs ("<table>", out);
    rows (out, schema);
    fputs ("</table>", out);
}

static void show_request (FILE *out, const char *verb, const char *path, const json_t *operation)
{
    const json_t *content = member (operation, "requestBody", "content"), *parameter;
    size_t index;
    bool any = content != NULL;
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter) any =
        any || json_object_get (parameter, "name") != NULL;
    if (!any)
        return;
    fputs ("<h3>Request</h3><table>", out);
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
    {
        if (json_object_get (parameter, "name") != NULL)
            row (out, json_string_value (json_object_get (parameter, "name")), json_object_get (parameter, "schema"),
                json_is_true (json_object_get (parameter, "required")));
    }
    rows (out, member (content, "application/json", "schema"));
    fputs ("</table>", out);
    if (worth_an_example (operation, content))
        example (out, verb, path, operation, content);
}

static size_t section_of (const char *tag)
{
    char word[80];
    size_t section = 0;
    snprintf (word, sizeof word, " %s ", tag);
    while (section < SECTION_COUNT - 1 && strstr (sections[section].parts, word) == NULL)
        section++;
    return section;
}

/* The routes of a section, each with its verb, path, id and operation. */
static json_t *routes_of (const json_t *document, size_t section)
{
    json_t *routes = json_array (), *verbs, *operation;
    const char *path, *name;
    json_object_foreach (json_object_get (document, "paths"), path, verbs)
    {
        json_object_foreach (verbs, name, operation)
        {
            const char *tag = json_string_value (json_array_get (json_object_get (operation, "tags"), 0));
            char verb[8] = "";
            for (size_t i = 0; name[i] != '\0' && i < sizeof verb - 1; i++)
                verb[i] = (char) toupper ((unsigned char) name[i]);
            if (strcmp (tag, "csv") != 0 && strcmp (tag, "html") != 0 && section_of (tag) == section)
                json_array_append_new (routes, json_pack ("{s:s, s:s, s:O, s:O}", "verb", verb, "path", path, "id",
                                                   json_object_get (operation, "operationId"), "operation", operation));
        }
    }
    return routes;
}

static const char *text_of (const json_t *object, const char *name)
{
    const char *text = json_string_value (json_object_get (object, name));
    return text != NULL ? text : "";
}

static const char *status_of (const json_t *route)
{
    return json_object_get (member (route, "operation", "responses"), "201") != NULL ? "201" : "200";
}

static const json_t *response_of (const json_t *document, const json_t *route)
{
    const json_t *response =
        follow (document, "responses", json_object_get (member (route, "operation", "responses"), status_of (route)));
    return follow (document, "schemas", json_object_get (member (response, "content", "application/json"), "schema"));
}

/* Of several routes with the same response, only the first lists its fields. */
static void show_response (FILE *out, const json_t *document, const json_t *routes, size_t index)
{
    const json_t *route = json_array_get (routes, index), *schema = response_of (document, route), *first = route;
    for (size_t i = 0; i < index && first == route; i++)
        if (json_equal (schema, response_of (document, json_array_get (routes, i))))
            first = json_array_get (routes, i);
    fprintf (out, "<h3>Response %s</h3>", status_of (route));
    if (json_object_size (json_object_get (schema, "properties")) == 0)
        fputs ("<p>An empty object.</p>", out);
    else if (first == route)
        table (out, schema);
    else
        fprintf (out, "<p>The same as for <a href=\"#%s-route\"><code>%s %s</code></a>.</p>", text_of (first, "id"),
            text_of (first, "verb"), text_of (first, "path"));
}

static void show_section (FILE *out, const json_t *document, const char *id)
{
    size_t index, section = 0;
    while (section < SECTION_COUNT - 1 && strcmp (sections[section].id, id) != 0)
        section++;
    json_t *routes = routes_of (document, section), *route;
    fprintf (out, "<h1>%s</h1><ul class=\"routes\">", sections[section].title);
    json_array_foreach (routes, index, route) fprintf (out, "<li><a href=\"#%s-route\"><code>%s %s</code></a></li>",
        text_of (route, "id"), text_of (route, "verb"), text_of (route, "path"));
    fputs ("</ul>", out);
    json_array_foreach (routes, index, route)
    {
        const json_t *operation = json_object_get (route, "operation");
        fprintf (out, "<h2 id=\"%s-route\"><code>%s %s</code></h2><p>", text_of (route, "id"), text_of (route, "verb"),
            text_of (route, "path"));
        page_text (out, text_of (operation, "summary"));
        fputs ("</p>", out);
        show_request (out, text_of (route, "verb"), text_of (route, "path"), operation);
        show_response (out, document, routes, index);
    }
    json_decref (routes);
}

static void show_webhook (FILE *out, const json_t *document, const char *name)
{
    (void) name;
    const json_t *operation = json_object_get (member (document, "webhooks", "event"), "post");
    const json_t *body = member (member (operation, "requestBody", "content"), "application/json", "schema");
    fputs ("<h1>The body of a webhook</h1><p>", out);
    page_text (out, text_of (operation, "summary"));
    fputs ("</p>", out);
    table (out, body);
    fputs ("<p>The fields of <code>data</code>:</p>", out);
    table (out, member (body, "properties", "data"));
}

static void show_type (FILE *out, const json_t *schema, const char *name)
{
    fprintf (out, "<h1>%s</h1>", name);
    table (out, schema);
}

static void add_types (struct pages *pages, const json_t *document)
{
    const char *name;
    json_t *schema;
    fputs ("<h2 id=\"types\">Data types</h2><ul class=\"codes\">", pages->index);
    json_object_foreach (json_object_get (json_object_get (document, "components"), "schemas"), name, schema)
    {
        fprintf (pages->index, "<li><a id=\"%s\" href=\"/docs/types/%s\">%s</a></li>", name, name, name);
        page_add (pages, "types/", name, show_type, schema);
    }
    fputs ("</ul>", pages->index);
}

static void add_section (struct pages *pages, const json_t *document, size_t section, const json_t *routes)
{
    fprintf (pages->index, "<h2>%s</h2><ul class=\"routes\">", sections[section].title);
    for (size_t i = 0; i < json_array_size (routes); i++) {
        const json_t *route = json_array_get (routes, i);
        const char *id = text_of (route, "id");
        fprintf (pages->index, "<li><a id=\"%s-route\" href=\"/docs/%s#%s-route\"><code>%s %s</code></a></li>", id,
            sections[section].id, id, text_of (route, "verb"), text_of (route, "path"));
    }
    fputs ("</ul>", pages->index);
    page_add (pages, "", sections[section].id, show_section, document);
}

static void add_pages (struct pages *pages, const json_t *document)
{
    json_t *routes[SECTION_COUNT];
    FILE *out = pages->index;
    fprintf (out, "%s%s<nav aria-labelledby=\"contents\"><h2 id=\"contents\">Contents</h2><ul>", head, introduction);
    for (size_t i = 0; i < SECTION_COUNT; i++) {
        routes[i] = routes_of (document, i);
        if (json_array_size (routes[i]) > 0)
            fprintf (out, "<li><a id=\"%s\" href=\"/docs/%s\">%s</a></li>", sections[i].id, sections[i].id,
                sections[i].title);
    }
    fputs ("<li><a id=\"webhook\" href=\"/docs/webhook\">The body of a webhook</a></li>"
           "<li><a href=\"#errors\">Errors</a></li><li><a href=\"#types\">Data types</a></li></ul></nav>",
        out);
    for (size_t i = 0; i < SECTION_COUNT; i++) {
        if (json_array_size (routes[i]) > 0)
            add_section (pages, document, i, routes[i]);
        json_decref (routes[i]);
    }
    page_add (pages, "", "webhook", show_webhook, document);
    fputs ("<h2 id=\"errors\">Errors</h2><p>The body of an error is a <a href=\"/docs/types/Problem\">Problem</a>. Its "
           "<code>reason</code> is one of these stable codes, and its <code>type</code> links to the code's page.</p>",
        out);
    reasons_add (pages);
    add_types (pages, document);
}

bool docs_prepare (struct gateway *gateway)
{
    char *index = NULL;
    size_t len;
    json_t *document = openapi_document ();
    gateway->openapi = document != NULL ? json_dumps (document, JSON_INDENT (1)) : NULL;
    gateway->docs = json_object ();
    struct pages pages = {.by_path = gateway->docs, .index = open_memstream (&index, &len)};
    pages.failed = gateway->openapi == NULL || pages.index == NULL;
    if (pages.index != NULL) {
        add_pages (&pages, document);
        page_finish (&pages, "/docs", pages.index, &index);
    }
    json_decref (document);
    return !pages.failed;
}

bool docs_answer (struct exchange *exchange)
{
    const char *page = json_string_value (json_object_get (exchange->gateway->docs, exchange->path));
    if (page != NULL)
        answer_bytes (exchange, MHD_HTTP_OK, "text/html; charset=utf-8", page, strlen (page));
    else if (strcmp (exchange->path, "/docs.css") == 0)
        answer_bytes (exchange, MHD_HTTP_OK, "text/css", style, sizeof style - 1);
    else if (strcmp (exchange->path, "/docs.js") == 0)
        answer_bytes (exchange, MHD_HTTP_OK, "text/javascript", script, sizeof script - 1);
    else
        return false;
    return true;
}
