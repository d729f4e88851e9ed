/* How many decimals an amount of a currency has: amounts are whole numbers of its smallest unit everywhere.
 *
 * Room: schemas/runtime, pure. Source: ISO 4217.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_CURRENCY_H
#define MAITRED_SCHEMAS_RUNTIME_CURRENCY_H

#include <string.h>

/* The currencies that do not have two decimals. */
#define CURRENCIES_0_DECIMALS "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"
#define CURRENCIES_3_DECIMALS "BHD IQD JOD KWD LYD OMR TND"

/* `codes` has three letters for each currency, with a space between them. */
static inline bool currency_is_among (const char *codes, size_t size, const char *currency)
{
    for (size_t at = 0; at + 3 < size; at += 4)
        if (memcmp (codes + at, currency, 3) == 0)
            return true;
    return false;
}

/* 0, 2 or 3; 2 for what is no currency. */
static inline unsigned currency_decimals (const char *currency)
{
    static const char none[] = CURRENCIES_0_DECIMALS;
    static const char three[] = CURRENCIES_3_DECIMALS;
    if (strlen (currency) != 3)
        return 2;
    return currency_is_among (none, sizeof none, currency)     ? 0
           : currency_is_among (three, sizeof three, currency) ? 3
                                                               : 2;
}

#endif
