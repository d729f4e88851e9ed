#include "schemas/formats/text_scan.h"

int32_t text_next (const char **at)
{
    const uint8_t *in = (const uint8_t *) *at;
    int more = in[0] < 0x80 ? 0 : in[0] >= 0xc2 && in[0] < 0xe0 ? 1 : in[0] >= 0xe0 && in[0] < 0xf0 ? 2 : 3;
    int32_t out = more == 0 ? in[0] : in[0] & (0x3f >> more);
    *at += 1;
    if ((in[0] >= 0x80 && in[0] < 0xc2) || in[0] > 0xf4)
        return -1;
    for (int i = 1; i <= more; i++) {
        if ((in[i] & 0xc0) != 0x80)
            return -1;
        out = out << 6 | (in[i] & 0x3f);
    }
    static const int32_t least[] = {0, 0x80, 0x800, 0x10000};
    if (out < least[more] || out > 0x10ffff || (out >= 0xd800 && out < 0xe000))
        return -1;
    *at += more;
    return out;
}

bool text_is_space (int32_t c)
{
    return c == ' ' || (c >= '\t' && c <= '\r') || c == 0xa0 || c == 0x202f || c == 0x3000 ||
           (c >= 0x2000 && c <= 0x200b) || c == 0xfeff;
}

void text_skip_spaces (const char **at)
{
    for (const char *next = *at; *next != '\0' && text_is_space (text_next (&next));)
        *at = next;
}
