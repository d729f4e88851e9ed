/* The six forms: A9 9AA, A9A 9AA, A99 9AA, AA9 9AA, AA9A 9AA, AA99 9AA. */
#include "node/services/ordering/address/address.h"

static bool is_letter (char c)
{
    return c >= 'A' && c <= 'Z';
}

static bool is_digit (char c)
{
    return c >= '0' && c <= '9';
}

/* Letters and digits alone, in capitals; 0 when there is anything else, or not 5 to 7 of them. */
static size_t squeeze (struct bytes text, char out[POSTCODE_SIZE])
{
    size_t len = 0;
    for (size_t i = 0; i < text.len; i++) {
        char c = (char) text.data[i];
        if (c == ' ' || c == '-' || c == '.')
            continue;
        c = c >= 'a' && c <= 'z' ? (char) (c - 'a' + 'A') : c;
        if (len == 7 || (!is_letter (c) && !is_digit (c)))
            return 0;
        out[len++] = c;
    }
    return len >= 5 ? len : 0;
}

/* The first part: one or two letters, then a number, which a letter may follow. No O stands behind the first two places there, and no number
 * begins with a 0. */
static bool mend_outward (char *code, size_t len)
{
    if (code[0] == '0')
        code[0] = 'O';
    if (code[1] == '0' && len > 2)
        code[1] = 'O';
    if (code[1] == 'O' && len == 2)
        code[1] = '0';
    for (size_t i = 2; i < len; i++)
        if (code[i] == 'O')
            code[i] = '0';
    size_t letters = is_letter (code[1]) ? 2 : 1;
    if (!is_letter (code[0]) || letters == len || !is_digit (code[letters]))
        return false;
    return len == letters + 1 || len == letters + 2;
}

bool postcode_read (struct bytes text, char postcode[POSTCODE_SIZE])
{
    char code[POSTCODE_SIZE] = {0};
    size_t len = squeeze (text, code);
    if (len == 0)
        return false;
    char *inward = code + len - 3;
    if (inward[0] == 'O')
        inward[0] = '0';
    if (!mend_outward (code, len - 3) || !is_digit (inward[0]) || !is_letter (inward[1]) || !is_letter (inward[2]))
        return false;
    memset (postcode, 0, POSTCODE_SIZE);
    memcpy (postcode, code, len - 3);
    postcode[len - 3] = ' ';
    memcpy (postcode + len - 2, inward, 3);
    return true;
}
