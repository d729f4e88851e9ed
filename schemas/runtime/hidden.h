/* Characters that nobody sees, or that steer a terminal: two names that differ by them look alike.
 *
 * Room: schemas/runtime, pure.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_HIDDEN_H
#define MAITRED_SCHEMAS_RUNTIME_HIDDEN_H

#include <stddef.h>
#include <stdint.h>

static inline bool character_is_hidden (uint32_t c)
{
    if (c < 0x20 || (c >= 0x7f && c < 0xa0))
        return true;
    static const uint32_t hidden[][2] = {
        {0xad, 0xad},                                                       /* soft hyphen */
        {0x34f, 0x34f}, {0x61c, 0x61c}, {0x115f, 0x1160}, {0x17b4, 0x17b5}, /* joiner, Arabic mark, fillers */
        {0x180b, 0x180f}, {0x200b, 0x200b}, {0x200e, 0x200f},
        {0x2028, 0x202e}, /* spaces without width, directions, line ends */
        {0x2060, 0x206f}, {0x3164, 0x3164}, {0xfeff, 0xfeff}, {0xffa0, 0xffa0}, {0xfff0, 0xfffb}, {0xe000, 0xf8ff},
        {0xe0000, 0x10ffff}, /* private characters, tags */
    };
    for (size_t i = 0; i < sizeof hidden / sizeof *hidden; i++)
        if (c >= hidden[i][0] && c <= hidden[i][1])
            return true;
    return false;
}

#endif
