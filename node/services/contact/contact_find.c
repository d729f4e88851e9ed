#include "node/services/contact/contact_find.h"

#include "schemas/runtime/reference.h"

static uint8_t lower (uint8_t c)
{
    return c >= 'A' && c <= 'Z' ? (uint8_t) (c - 'A' + 'a') : c;
}

/* Capitals of the Latin alphabet do not count. */
static bool has_text (struct bytes text, struct bytes word)
{
    for (size_t at = 0; at + word.len <= text.len; at++) {
        size_t same = 0;
        while (same < word.len && lower (text.data[at + same]) == lower (word.data[same]))
            same++;
        if (same == word.len)
            return true;
    }
    return false;
}

bool contact_find_matches (struct service_call *call, const struct reservation *shown, struct bytes query)
{
    (void) call;
    return reference_is (&shown->reservation, query) || (shown->has_note && has_text (shown->note, query));
}
