/* Unsigned numbers in text. Unlike scanf and strtoul, these functions accept no sign or space, and never wrap around.
 *
 * Pure and thread-safe. On failure, *value is unchanged. A null `text` fails, so one scan can continue another.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_DIGITS_H
#define MAITRED_SCHEMAS_RUNTIME_DIGITS_H

#include <stdckdint.h>
#include <stdint.h>
#include <string.h>

/* 16 if it is no hexadecimal digit. */
static inline unsigned digits_value (char digit)
{
    if (digit >= '0' && digit <= '9')
        return (unsigned) (digit - '0');
    if (digit >= 'a' && digit <= 'f')
        return (unsigned) (digit - 'a') + 10;
    return digit >= 'A' && digit <= 'F' ? (unsigned) (digit - 'A') + 10 : 16;
}

/* Reads `prefix`, and then a number of at most `max` in base 10 or 16. Returns the rest of the text, or nullptr. */
[[nodiscard]] static inline const char *digits_scan (
    const char *text, const char *prefix, unsigned base, uint64_t max, uint64_t *value)
{
    if (text == nullptr || strncmp (text, prefix, strlen (prefix)) != 0)
        return nullptr;
    const char *first = text + strlen (prefix), *at = first;
    uint64_t number = 0;
    for (; digits_value (*at) < base; at++)
        if (ckd_mul (&number, number, base) || ckd_add (&number, number, digits_value (*at)))
            return nullptr;
    if (at == first || number > max)
        return nullptr;
    *value = number;
    return at;
}

/* Reads a text that consists of `prefix` and a decimal number of at most `max`. */
[[nodiscard]] static inline bool digits_parse (const char *text, const char *prefix, uint64_t max, uint64_t *value)
{
    uint64_t number = 0;
    const char *rest = digits_scan (text, prefix, 10, max, &number);
    if (rest == nullptr || *rest != '\0')
        return false;
    *value = number;
    return true;
}

#endif
