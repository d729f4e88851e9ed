#include "schemas/formats/formula.h"

#include <string.h>

bool formula_begins (struct bytes text)
{
    /* The last four are the signs in full width. */
    static const char *const starts[] = {
        "=", "+", "-", "@", "\t", "\r", "\n", "\xef\xbc\x9d", "\xef\xbc\x8b", "\xef\xbc\x8d", "\xef\xbc\xa0"};
    while (text.len > 0 && text.data[0] == ' ')
        text = bytes_of (text.data + 1, text.len - 1);
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        const size_t len = strlen (starts[i]);
        if (text.len >= len && memcmp (text.data, starts[i], len) == 0)
            return true;
    }
    return false;
}
