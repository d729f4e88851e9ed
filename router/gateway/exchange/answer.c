/* Responses: what every one has, and how they are packed. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#include "router/gateway/exchange/gateway.h"

#define PACK_BYTES_MIN 1024 /* below, a packed answer takes as many packets */
#define PACK_STEP_BYTES 16384

void answer_header (struct exchange *exchange, const char *name, const char *format, ...)
{
    char value[4096];
    va_list args;
    if (exchange->response == NULL)
        return;
    va_start (args, format);
    int len = vsnprintf (value, sizeof value, format, args);
    va_end (args);
    if (len < (int) sizeof value)
        MHD_add_response_header (exchange->response, name, value);
}

/* Whether the client takes gzip: named, and not with a quality of zero (RFC 9110, 12.5.3). */
static bool takes_gzip (const struct exchange *exchange)
{
    const char *accepted = exchange_header (exchange, MHD_HTTP_HEADER_ACCEPT_ENCODING);
    const char *gzip = accepted == NULL ? NULL : strstr (accepted, "gzip");
    if (gzip == NULL)
        return false;
    gzip += strlen ("gzip");
    gzip += strspn (gzip, " ");
    if (*gzip != ';')
        return true;
    gzip += strspn (gzip, "; q=");
    return strtod (gzip, NULL) > 0;
}

/* NULL: it does not get smaller, or there is no memory. */
static void *pack (const struct exchange *exchange, const void *data, size_t len, size_t *packed_len)
{
    z_stream stream = {0};
    if (deflateInit2 (&stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY) != Z_OK)
        return NULL;
    uint8_t *out = malloc (len);
    stream.next_in = (Bytef *) (uintptr_t) data;
    stream.next_out = out;
    stream.avail_out = (uInt) len;
    int status = out != NULL ? Z_OK : Z_MEM_ERROR;
    while (status == Z_OK && stream.avail_out > 0 && !exchange->gone) {
        size_t left = len - stream.total_in, part = left < PACK_STEP_BYTES ? left : PACK_STEP_BYTES;
        stream.avail_in = (uInt) part;
        status = deflate (&stream, part == left ? Z_FINISH : Z_NO_FLUSH);
        budget_spend (part * BUDGET_COMPRESSED_BYTE);
    }
    *packed_len = len - stream.avail_out;
    deflateEnd (&stream);
    if (status == Z_STREAM_END)
        return out;
    free (out);
    return NULL;
}

/* Text shrinks; pictures and fonts have been packed by their makers. */
static bool worth_packing (const char *type, size_t len)
{
    return len >= PACK_BYTES_MIN && len < UINT32_MAX &&
           (strncmp (type, "text/", 5) == 0 || strstr (type, "json") != NULL || strstr (type, "javascript") != NULL ||
               strstr (type, "svg") != NULL);
}

static struct MHD_Response *response_of_copy (const void *data, size_t len)
{
    void *copy = malloc (len + 1);
    if (copy == NULL)
        return NULL;
    budget_copy (copy, data, len);
    struct MHD_Response *response = MHD_create_response_from_buffer (len, copy, MHD_RESPMEM_MUST_FREE);
    if (response == NULL)
        free (copy);
    return response;
}

void answer_bytes (struct exchange *exchange, unsigned code, const char *type, const void *data, size_t len)
{
    if (exchange->response != NULL)
        return;
    size_t packed_len = 0;
    bool may = worth_packing (type, len);
    void *packed = may && takes_gzip (exchange) ? pack (exchange, data, len, &packed_len) : NULL;
    exchange->code = exchange->gone ? HTTP_CLIENT_CLOSED : code;
    if (packed != NULL)
        exchange->response = MHD_create_response_from_buffer (packed_len, packed, MHD_RESPMEM_MUST_FREE);
    else
        exchange->response = response_of_copy (data, exchange->gone ? 0 : len);
    answer_header (exchange, MHD_HTTP_HEADER_CONTENT_TYPE, "%s", type);
    if (packed != NULL)
        answer_header (exchange, MHD_HTTP_HEADER_CONTENT_ENCODING, "gzip");
    if (may)
        answer_header (exchange, MHD_HTTP_HEADER_VARY, "Accept-Encoding");
}

void answer_json (struct exchange *exchange, unsigned code, json_t *body, const char *type)
{
    static const char none[] = "{\"title\":\"No memory\",\"status\":500}";
    struct writer out;
    writer_init (&out, WRITER_TEXT);
    if (body != NULL && !exchange->gone)
        writer_json (&out, body);
    json_decref (body);
    struct bytes text = writer_result_text (&out);
    if (text.data != NULL)
        answer_bytes (exchange, code, type, text.data, text.len);
    else
        answer_bytes (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "application/problem+json", none, sizeof none - 1);
    writer_close (&out);
}

/* Scripts of other sites may read the answer only where the operator named the site (Fetch, 3.2). Cookies are not theirs to
 * use: a token is. */
static void allow_origin (struct exchange *exchange)
{
    const struct gateway_options *options = &exchange->gateway->options;
    const char *origin = exchange_header (exchange, MHD_HTTP_HEADER_ORIGIN);
    if (options->origins_count == 0)
        return;
    answer_header (exchange, MHD_HTTP_HEADER_VARY, "Origin");
    for (size_t i = 0; origin != NULL && i < options->origins_count; i++) {
        if (strcmp (options->origins[i], "*") != 0 && strcmp (options->origins[i], origin) != 0)
            continue;
        answer_header (exchange, MHD_HTTP_HEADER_ACCESS_CONTROL_ALLOW_ORIGIN, "%s", options->origins[i]);
        answer_header (exchange, MHD_HTTP_HEADER_ACCESS_CONTROL_EXPOSE_HEADERS,
            "ETag, Idempotency-Replayed, Link, Location, RateLimit, RateLimit-Policy, Request-Id, Retry-After");
        return;
    }
}

void answer_finish (struct exchange *exchange)
{
    char id[ID_TEXT_LEN + 1];
    answer_header (exchange, "X-Content-Type-Options", "nosniff");
    if (visitor_uses_tls (exchange))
        answer_header (exchange, MHD_HTTP_HEADER_STRICT_TRANSPORT_SECURITY, "max-age=31536000");
    allow_origin (exchange);
    limits_tell (exchange);
    if (!id_is_zero (&exchange->request_id)) {
        id_format (&exchange->request_id, id);
        answer_header (exchange, "Request-Id", "%s", id);
    }
}
