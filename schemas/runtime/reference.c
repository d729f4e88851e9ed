#include "schemas/runtime/reference.h"

#define BITS 5

static const char symbols[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

void reference_write (const struct id *id, char out[REFERENCE_LEN + 1])
{
    uint32_t end = bytes_get_u32 (id->b + ID_SIZE - 4);
    for (int i = REFERENCE_LEN - 1; i >= 0; i--, end >>= BITS)
        out[i] = symbols[end & ((1U << BITS) - 1)];
    out[REFERENCE_LEN] = '\0';
}

static char as_symbol (char c)
{
    if (c >= 'a' && c <= 'z')
        c = (char) (c - 'a' + 'A');
    return c == 'O' ? '0' : c == 'I' || c == 'L' ? '1' : c;
}

bool reference_read (struct bytes word, char out[REFERENCE_LEN])
{
    size_t len = 0;
    for (size_t i = 0; i < word.len; i++) {
        char c = (char) word.data[i];
        if (c == ' ' || c == '-')
            continue;
        if (len == REFERENCE_LEN)
            return false;
        out[len++] = as_symbol (c);
    }
    return len == REFERENCE_LEN;
}

bool reference_is (const struct id *id, struct bytes word)
{
    char reference[REFERENCE_LEN + 1], read[REFERENCE_LEN];
    reference_write (id, reference);
    return reference_read (word, read) && memcmp (read, reference, REFERENCE_LEN) == 0;
}
