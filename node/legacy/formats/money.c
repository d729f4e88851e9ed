/* Minor units and their decimals; numbers with thousands and decimal marks of either kind.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/legacy/formats/money.h"
#include "node/legacy/formats/text_scan.h"
#include "node/legacy/formats/currency.h"

#define MINOR_MAX UINT64_C (1000000000000)

const char *money_write (uint64_t minor, const char *currency, char out[MONEY_TEXT_SIZE])
{
    unsigned decimals = currency_decimals (currency);
    uint64_t scale = decimals == 0 ? 1 : decimals == 2 ? 100 : 1000;
    if (decimals == 0)
        snprintf (out, MONEY_TEXT_SIZE, "%llu", (unsigned long long) minor);
    else
        snprintf (out, MONEY_TEXT_SIZE, "%llu.%0*llu", (unsigned long long) (minor / scale), (int) decimals,
            (unsigned long long) (minor % scale));
    return out;
}

const char *money_show (uint64_t minor, const char *currency, char out[MONEY_TEXT_SIZE])
{
    char amount[MONEY_TEXT_SIZE];
    snprintf (out, MONEY_TEXT_SIZE, "%.3s%s%.32s", currency, currency[0] != '\0' ? " " : "",
        money_write (minor, currency, amount));
    return out;
}

/* The digits of a number, the marks between them, and where its decimals begin. */
struct digits {
    char all[24];
    size_t count, whole;
    struct {
        char sign; /* '.', ',', '\'' or a space */
        size_t at; /* digits before it */
    } marks[8];
    size_t mark_count;
    bool exponent;
};
