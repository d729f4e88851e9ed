/* /docs: the routes for people, made of the same table that serves them. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/docs/docs.h"
#include "router/gateway/docs/openapi.h"

static const char style[] =
    "body{font:16px/1.5 system-ui,sans-serif;max-width:60rem;margin:2rem auto;padding:0 "
    "1rem;color:#222;background:#fff}"
    "h2{margin:2.5rem 0 .5rem;font-size:1.2rem;border-top:1px solid #ccc;padding-top:1rem}h3{margin:1.5rem 0 "
    "0;font-size:1rem}"
    "code{font:14px ui-monospace,monospace}p{margin:.25rem 0}table{border-collapse:collapse;margin:.5rem 0}"
    "pre{margin:.5rem 0;padding:.5rem;background:#8881;white-space:pre-wrap;overflow-wrap:anywhere}"
    "td{padding:.15rem 1rem .15rem 0;vertical-align:top;overflow-wrap:anywhere}td:first-child{white-space:nowrap}"
    "@media(prefers-color-scheme:dark){body{color:#ddd;background:#181818}a{color:#8bf}h2{border-color:#444}}";

static const char start[] =
    "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
    "content=\"width=device-width\">"
    "<title>Bookings and orders over HTTP</title><link rel=\"stylesheet\" href=\"/docs.css\"></head><body><main>"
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
    "<code>detail</code> of an error says what to do next.</p>";

static void text (FILE *out, const char *in)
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
        fprintf (out, "%s", strrchr (reference, '/') + 1);
    } else if (words != NULL) {
        json_array_foreach (words, index, word) fprintf (out, "%s%s", index > 0 ? ", " : "", json_string_value (word));
    } else if (json_object_get (schema, "pattern") != NULL) {
        fputs ("id", out);
    } else if (json_object_get (schema, "format") != NULL) {
        fputs ("time", out);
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
    text (out, doc != NULL ? doc : "");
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
        text (out, json_string_value (value));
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
        text (out, lines);
    }
    free (lines);
    fputs ("</code></pre>", out);
}

static void operation (FILE *out, const char *verb, const char *path, const json_t *operation)
{
    const json_t *parameter;
    size_t index;
    fprintf (out, "<h3><code>%s %s</code></h3><p>", verb, path);
    text (out, json_string_value (json_object_get (operation, "summary")));
    fputs ("</p><table>", out);
    json_array_foreach (json_object_get (operation, "parameters"), index, parameter)
    {
        if (json_object_get (parameter, "name") != NULL)
            row (out, json_string_value (json_object_get (parameter, "name")), json_object_get (parameter, "schema"),
                json_is_true (json_object_get (parameter, "required")));
    }
    const json_t *content = json_object_get (json_object_get (operation, "requestBody"), "content");
    rows (out, json_object_get (json_object_get (content, "application/json"), "schema"));
    fputs ("</table>", out);
    if (worth_an_example (operation, content))
        example (out, verb, path, operation, content);
}

static void show_schemas (FILE *out, const json_t *document)
{
    const char *name;
    json_t *schema;
    fputs ("<h2>Data types</h2>", out);
    json_object_foreach (json_object_get (json_object_get (document, "components"), "schemas"), name, schema)
    {
        fprintf (out, "<h3 id=\"%s\">%s</h3><table>", name, name);
        rows (out, schema);
        fputs ("</table>", out);
    }
}

void docs_answer (struct exchange *exchange)
{
    char *page = NULL, last[64] = "";
    size_t len = 0;
    if (strcmp (exchange->path, "/docs.css") == 0) {
        answer_bytes (exchange, MHD_HTTP_OK, "text/css", style, sizeof style - 1);
        return;
    }
    json_t *document = openapi_document ();
    FILE *out = document != NULL ? open_memstream (&page, &len) : NULL;
    if (out == NULL) {
        json_decref (document);
        problem_answer (
            exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory for it");
        return;
    }
    fputs (start, out);
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++) {
        const struct web_route *route = &web_routes[i];
        const char *part = route_part (route);
        char verb[8];
        if (strncmp (last, part, strcspn (part, "/")) != 0 || last[strcspn (part, "/")] != '\0') {
            snprintf (last, sizeof last, "%.*s", (int) strcspn (part, "/"), part);
            fprintf (out, "<h2>%s</h2>", last);
        }
        snprintf (verb, sizeof verb, "%s", route->verb);
        for (char *c = verb; *c != '\0'; c++)
            *c = (char) (*c | 0x20);
        operation (out, route->verb, route->path,
            json_object_get (json_object_get (json_object_get (document, "paths"), route->path), verb));
    }
    show_schemas (out, document);
    fputs ("</main></body></html>", out);
    fclose (out);
    answer_bytes (exchange, MHD_HTTP_OK, "text/html; charset=utf-8", page, len);
    free (page);
    json_decref (document);
}
