#include "node/legacy/formats/reference.h"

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

bool reference_is (const struct id *id, struct bytes word)
{
    char reference[REFERENCE_LEN + 1];
    size_t matched = 0;
    reference_write (id, reference);
    for (size_t i = 0; i < word.len; i++) {
        char c = (char) word.data[i];
        if (c == ' ' || c == '-')
            continue;
        if (matched == REFERENCE_LEN || as_symbol (c) != reference[matched])
            return false;
        matched++;
    }
    return matched == REFERENCE_LEN;
}
