#include "router/gateway/json/base64.h"

#include <sodium.h>
#include <stdlib.h>

#define VARIANT sodium_base64_VARIANT_URLSAFE_NO_PADDING

json_t *base64_json (struct bytes in)
{
    size_t size = sodium_base64_encoded_len (in.len, VARIANT);
    char *text = malloc (size);
    if (text == NULL)
        return NULL;
    json_t *out = json_string (sodium_bin2base64 (text, size, in.data, in.len, VARIANT));
    free (text);
    return out;
}

bool base64_read (struct bytes text, struct arena *arena, struct bytes *out)
{
    size_t len = 0;
    const char *end = NULL;
    uint8_t *data = arena_alloc (arena, text.len);
    if (data == NULL ||
        sodium_base642bin (data, text.len, (const char *) text.data, text.len, NULL, &len, &end, VARIANT) != 0)
        return false;
    *out = bytes_of (data, len);
    return end == (const char *) text.data + text.len;
}
