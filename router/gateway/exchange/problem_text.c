#include "router/gateway/exchange/problem_text.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "schemas/generated/methods.h"

/* ---- fields */

/* A refusal may name a field of an array's elements by itself. */
static const struct web_field *find_field (const struct web_type *type, struct bytes name, bool nested)
{
    const struct codec_field *field = codec_field_by_name (type->codec, name);
    if (field != NULL)
        return &type->fields[field - type->codec->fields];
    for (uint32_t i = 0; nested && i < type->codec->field_count; i++) {
        const struct web_type *inner = type->codec->fields[i].array ? type->fields[i].type : NULL;
        const struct web_field *found = inner != NULL ? find_field (inner, name, false) : NULL;
        if (found != NULL)
            return found;
    }
    return NULL;
}

const struct web_field *problem_text_field (
    const struct web_route *route, const char *path, char out[PROBLEM_FIELD_SIZE])
{
    bool query = strcmp (route->verb, "GET") == 0 || strcmp (route->verb, "DELETE") == 0;
    const struct web_type *type = route->request;
    size_t used = 0;
    for (const char *at = path; type != NULL && used < PROBLEM_FIELD_SIZE;) {
        size_t name = strcspn (at, ".["), part = strcspn (at, ".");
        const struct web_field *web = find_field (type, bytes_of (at, name), query && at == path);
        bool last = at[part] == '\0';
        if (web == NULL)
            break;
        if (last || !query) /* a query string has no nesting */
            used += (size_t) snprintf (out + used, PROBLEM_FIELD_SIZE - used, "%s%.*s%s", web->name,
                query ? 0 : (int) (part - name), at + name, last ? "" : ".");
        if (last)
            return web;
        type = web->type;
        at += part + 1;
    }
    snprintf (out, PROBLEM_FIELD_SIZE, "%s", path);
    return NULL;
}

/* ---- messages */

/* Whole phrases, because a message can also contain a name that a user chose. */
static const struct {
    const char *cluster, *http;
} phrases[] = {
    {"no such bucket; ask for one between its first and its last",
        "no such night, hour or slot; stay within the offer's own from and to"},
    {"no such buckets; name some between its first and its last",
        "no such nights, hours or slots; stay within the offer's own from and to"},
    {"more buckets than one answer holds; ask for fewer, in several calls",
        "the range is too long for one response; ask for shorter ranges"},
    {"ask for other buckets, or for less", "choose other dates or a smaller quantity"},
    {"next_free names the next place that is not", "next_free is the next start that is free"},
    {"there is room for, which is limit; choose a larger one, or more of them",
        "there is room for: `limit` says how many fit; choose a larger offer or a higher quantity"},
    {"the last bucket must not come before the first", "to must come after from"},
    {"a count needs the first bucket; name it, or leave both out for the default of all",
        "to needs from; give both, or leave both out to change the default capacity"},
    {"more units than that are held or confirmed in the bucket named, limit of them",
        "more units than that are held or confirmed: `limit` says how many, and `at` says when"},
    {"the version to be replaced is not the present one; read it again, then put with its version",
        "it has changed since this version; get it again, and send its current ETag in If-Match"},
    {"name its present version to replace it", "to change it, use PATCH, or send its current ETag in If-Match"},
    {"put the provider first", "check the id, or create the provider first"},
    {"put that one first", "create that offer first"},
    {"may put its offers", "may create or change its offers"},
    {"name another one with catalog.PutProvider", "name another owner with PATCH /v1/providers/{id}"},
    {"maitre node list has them", "GET /v1/cluster/members lists the nodes"},
    {"ask another one (--node)", "try again"},
    {"cluster.Ring says how many", "GET /v1/cluster says how many"},
    {"reflect.Schema lists what it knows", "it may need an upgrade"},
    {"reflect.Schema lists those it knows", "it may need an upgrade"},
    {"send the same request id again", "send the request again with the same Idempotency-Key"},
};

/* The route of the call whose name begins the text, or NULL. */
static const struct web_route *route_named (const char *text, size_t *len)
{
    for (*len = 0; isalpha ((unsigned char) text[*len]) || text[*len] == '.';)
        ++*len;
    if (*len > 0 && text[*len - 1] == '.')
        --*len;
    const struct method *method = memchr (text, '.', *len) != NULL ? method_by_name (bytes_of (text, *len)) : NULL;
    for (size_t i = 0; method != NULL && i < WEB_ROUTE_COUNT; i++)
        if (web_routes[i].method == method->number)
            return &web_routes[i];
    return NULL;
}

/* Writes the translation of what begins the text. Returns the number of bytes that it replaces, or 0. */
static size_t translate (const char *text, char *out, size_t size)
{
    size_t len;
    for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++) {
        len = strlen (phrases[i].cluster);
        if (strncmp (text, phrases[i].cluster, len) == 0) {
            snprintf (out, size, "%s", phrases[i].http);
            return len;
        }
    }
    const struct web_route *route = route_named (text, &len);
    if (route == NULL)
        return 0;
    snprintf (out, size, "%s %s", route->verb, route->path);
    return len;
}

void problem_text_detail (const char *message, char out[PROBLEM_DETAIL_SIZE])
{
    size_t used = 0;
    for (const char *at = message; *at != '\0' && used + 1 < PROBLEM_DETAIL_SIZE;) {
        size_t len = at == message || at[-1] == ' ' ? translate (at, out + used, PROBLEM_DETAIL_SIZE - used) : 0;
        if (len > 0) {
            at += len;
            used += strlen (out + used);
        } else {
            out[used++] = *at++;
        }
    }
    out[used] = '\0';
}
