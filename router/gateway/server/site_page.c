/* The HTML of the site's pages. One index.html serves every address, and the gateway fills in its head: a business's
 * page gets its title, description and picture, for search engines and link previews.
 *
 * The file marks the place with <!--page:WORD WORD ... -->. The words are the first path segments that belong to the
 * site itself. Any other first segment, and the one after /embed, is the short name or the id of a provider.
 */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/server/server.h"
#include "schemas/generated/methods.h"
#include "schemas/runtime/currency.h"

#define MARKER_BEGIN "<!--page:"
#define MARKER_END "-->"
#define EMBED_PREFIX "/embed/"

static void put_escaped (FILE *out, struct bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] < ' ')
            fputc (' ', out);
        else if (strchr ("<>&\"", text.data[i]) != NULL)
            fprintf (out, "&#%d;", text.data[i]);
        else
            fputc (text.data[i], out);
    }
}

static void put_meta (FILE *out, const char *attribute, struct bytes content)
{
    fprintf (out, "<meta %s content=\"", attribute);
    put_escaped (out, content);
    fputs ("\">", out);
}

/* Link previews need an absolute address. */
static void put_picture (FILE *out, const struct exchange *exchange, const struct photo *photo)
{
    const char *host = exchange_header (exchange, MHD_HTTP_HEADER_HOST);
    char id[ID_TEXT_LEN + 1];
    if (host == NULL)
        return;
    id_format (&photo->photo, id);
    fprintf (out, "<meta property=\"og:image\" content=\"%s://", visitor_uses_tls (exchange) ? "https" : "http");
    put_escaped (out, bytes_text (host));
    fprintf (out, "/v1/photos/%s\">", id);
    put_meta (out, "name=\"twitter:card\"", BYTES_LITERAL ("summary_large_image"));
}

static void put_head (FILE *out, const struct exchange *exchange, const struct provider *provider)
{
    put_meta (out, "name=\"currencies-0-decimals\"", BYTES_LITERAL (CURRENCIES_0_DECIMALS));
    put_meta (out, "name=\"currencies-3-decimals\"", BYTES_LITERAL (CURRENCIES_3_DECIMALS));
    fputs ("<title>", out);
    put_escaped (out, provider != NULL ? provider->name : BYTES_LITERAL ("maitred"));
    fputs ("</title>", out);
    if (provider == NULL)
        return;
    put_meta (out, "property=\"og:type\"", BYTES_LITERAL ("website"));
    put_meta (out, "property=\"og:title\"", provider->name);
    if (provider->has_description) {
        put_meta (out, "name=\"description\"", provider->description);
        put_meta (out, "property=\"og:description\"", provider->description);
    }
    if (provider->photos_count > 0)
        put_picture (out, exchange, &provider->photos[0]);
}

static bool is_embedded (const struct exchange *exchange)
{
    return strncmp (exchange->path, EMBED_PREFIX, strlen (EMBED_PREFIX)) == 0;
}

/* Only the booking form may be framed. The catalog has checked that each of its sites is one plain origin. */
static void put_policy (struct exchange *exchange, const struct provider *provider)
{
    char origins[PROVIDER_EMBED_ORIGINS_COUNT_MAX * (ORIGIN_TEXT_LEN_MAX + 1) + 1] = " 'none'";
    size_t count = provider != NULL && is_embedded (exchange) ? provider->embed_origins_count : 0;
    for (size_t i = 0, len = 0; i < count; i++)
        len += (size_t) snprintf (origins + len, sizeof origins - len, " %.*s", (int) provider->embed_origins[i].len,
            (const char *) provider->embed_origins[i].data);
    answer_header (exchange, "Content-Security-Policy", SITE_POLICY "%s", origins + 1);
}

/* `provider` may be NULL. */
static void answer_html (struct exchange *exchange, unsigned code, const struct provider *provider)
{
    const char *index = exchange->site_index, *marker = strstr (index, MARKER_BEGIN);
    char *html = NULL;
    size_t len = 0;
    FILE *out = open_memstream (&html, &len);
    if (out != NULL) {
        fwrite (index, 1, (size_t) (marker - index), out);
        put_head (out, exchange, provider);
        fputs (strstr (marker, MARKER_END) + strlen (MARKER_END), out);
    }
    if (out == NULL || fclose (out) != 0) {
        problem_answer (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory");
    } else {
        answer_bytes (exchange, code, "text/html; charset=utf-8", html, len);
        answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-cache");
        put_policy (exchange, provider);
        answer_header (exchange, "Referrer-Policy", "same-origin");
    }
    free (html);
}

/* The page still loads if the cluster does not answer: its script tries again and explains what is wrong. */
static void answer_without_provider (struct exchange *exchange, const struct maitre_reply *reply)
{
    bool unknown =
        reply->status == MAITRE_OK || reply->status == MAITRE_NOT_FOUND || reply->status == MAITRE_INVALID_ARGUMENT;
    answer_html (exchange, unknown ? MHD_HTTP_NOT_FOUND : MHD_HTTP_SERVICE_UNAVAILABLE, NULL);
}

static bool decode (
    struct exchange *exchange, const struct maitre_reply *reply, const struct codec_type *type, void *value)
{
    struct arena arena;
    arena_init (&arena, exchange->gateway->room, exchange->gateway->room_size);
    return reply->status == MAITRE_OK && codec_decode (type, bytes_of (reply->body.data, reply->body.len),
                                             CODEC_LENIENT, &arena, value, NULL) == STATUS_OK;
}

static void on_provider (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    struct catalog_get_reply found;
    (void) client;
    (void) call;
    if (decode (exchange, reply, &catalog_get_reply_type, &found) && found.has_provider)
        answer_html (exchange, MHD_HTTP_OK, &found.provider);
    else
        answer_without_provider (exchange, reply);
}

static void read_provider (struct exchange *exchange, const struct id *id)
{
    struct catalog_get_request request = {.id = *id};
    uint8_t body[CATALOG_GET_REQUEST_ENCODED_MAX];
    size_t len;
    if (codec_encode (&catalog_get_request_type, &request, body, sizeof body, &len) == STATUS_OK)
        api_call (exchange, "catalog.Get", bytes_of (body, len), "", NULL, on_provider);
    else
        answer_html (exchange, MHD_HTTP_NOT_FOUND, NULL);
}

static void on_short_name (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    struct find_short_name_reply found;
    (void) client;
    (void) call;
    if (decode (exchange, reply, &find_short_name_reply_type, &found))
        read_provider (exchange, &found.provider);
    else
        answer_without_provider (exchange, reply);
}

static void find_provider (struct exchange *exchange, struct bytes name)
{
    struct find_short_name_request request = {.short_name = name};
    uint8_t body[FIND_SHORT_NAME_REQUEST_ENCODED_MAX];
    struct id id;
    size_t len;
    if (!limits_admit_address (exchange))
        return;
    if (id_parse (name, &id) == STATUS_OK)
        read_provider (exchange, &id);
    else if (codec_encode (&find_short_name_request_type, &request, body, sizeof body, &len) == STATUS_OK)
        api_call (exchange, "catalog.FindShortName", bytes_of (body, len), "", NULL, on_short_name);
    else
        answer_html (exchange, MHD_HTTP_NOT_FOUND, NULL);
}

static bool is_among (struct bytes word, const char *words, const char *end)
{
    for (const char *at = words; at < end; at += strcspn (at, " ") + 1)
        if (bytes_equal (word, bytes_of (at, strcspn (at, " "))))
            return true;
    return false;
}

bool site_page_answer (struct exchange *exchange, const char *index)
{
    const char *marker = strstr (index, MARKER_BEGIN), *end = marker != NULL ? strstr (marker, MARKER_END) : NULL;
    if (end == NULL || exchange->path[0] != '/' || (exchange->site_index = strdup (index)) == NULL)
        return false;
    bool embedded = is_embedded (exchange);
    const char *segment = exchange->path + (embedded ? strlen (EMBED_PREFIX) : 1);
    struct bytes name = bytes_of (segment, strcspn (segment, "/"));
    if (!embedded &&
        (name.len == 0 || strcmp (segment, "index.html") == 0 || is_among (name, marker + strlen (MARKER_BEGIN), end)))
        answer_html (exchange, MHD_HTTP_OK, NULL);
    else
        find_provider (exchange, name);
    return true;
}
