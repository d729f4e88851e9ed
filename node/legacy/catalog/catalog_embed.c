/* The sites that may frame a provider's booking form. The gateway copies them into a Content-Security-Policy header, so
 * each must be one plain origin: no wildcard, path, space or separator. */
#include "node/legacy/catalog/catalog.h"

#define PORT_DIGITS_MAX 5

static bool skip_prefix (struct bytes *text, struct bytes prefix)
{
    if (text->len < prefix.len || memcmp (text->data, prefix.data, prefix.len) != 0)
        return false;
    *text = bytes_of (text->data + prefix.len, text->len - prefix.len);
    return true;
}

static bool is_digit (uint8_t c)
{
    return c >= '0' && c <= '9';
}

static bool skip_label (struct bytes *text)
{
    size_t len = 0;
    while (len < text->len &&
           (is_digit (text->data[len]) || (text->data[len] >= 'a' && text->data[len] <= 'z') || text->data[len] == '-'))
        len++;
    *text = bytes_of (text->data + len, text->len - len);
    return len > 0;
}

static bool is_port (struct bytes text)
{
    uint32_t port = 0;
    for (size_t i = 0; i < text.len; i++) {
        if (i == PORT_DIGITS_MAX || !is_digit (text.data[i]))
            return false;
        port = port * 10 + (uint32_t) (text.data[i] - '0');
    }
    return port > 0 && port <= UINT16_MAX;
}

static bool is_origin (struct bytes text)
{
    if (!skip_prefix (&text, BYTES_LITERAL ("https://")) && !skip_prefix (&text, BYTES_LITERAL ("http://")))
        return false;
    do {
        if (!skip_label (&text))
            return false;
    } while (skip_prefix (&text, BYTES_LITERAL (".")));
    return text.len == 0 || (skip_prefix (&text, BYTES_LITERAL (":")) && is_port (text));
}

bool catalog_embed_check (struct service_call *call, const struct put_provider_request *request)
{
    for (size_t i = 0; request->has_embed_origins && i < request->embed_origins_count; i++) {
        if (is_origin (request->embed_origins[i]))
            continue;
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ORIGIN",
            "a site is named in small letters, without a path or wildcard; write it like https://www.example.com",
            "embed_origins");
        return false;
    }
    return true;
}
