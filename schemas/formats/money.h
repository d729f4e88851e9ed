/* Amounts as people write them: "GBP 540.00" for 54000 pence.
 *
 * The only parser and formatter of amounts: libmaitre and the command line call it. Thread safety: no state.
 * Source of the decimals: ISO 4217.
 */
#ifndef MAITRED_SCHEMAS_FORMATS_MONEY_H
#define MAITRED_SCHEMAS_FORMATS_MONEY_H

#include <stdint.h>

#define MONEY_TEXT_SIZE 40

/* "GBP 540.00", "JPY 5400"; without a currency "540.00". */
const char *money_show (uint64_t minor, const char *currency, char out[MONEY_TEXT_SIZE]);
/* "540.00": without the currency. */
const char *money_write (uint64_t minor, const char *currency, char out[MONEY_TEXT_SIZE]);

/* How the decimals of "1.234" are marked; unknown: 1.234 and 1,234 are ambiguous, 12.50 and 12,50 are not.
 * STRICT is for programs: digits with at most one dot, no more decimals than the currency has, and at most one
 * currency code, in capitals. */
enum money_point { MONEY_POINT_UNKNOWN, MONEY_POINT_DOT, MONEY_POINT_COMMA, MONEY_POINT_STRICT };
enum money_verdict { MONEY_FINE, MONEY_NONE, MONEY_AMBIGUOUS, MONEY_FRACTION };

/* Reads "540", "540.5", "1,540.00", "1 540,00", "£540", "GBP 540.00", "540 EUR". A currency in the text goes to `currency` (4 bytes), which says
 * how many decimals there are; else what is there already does. FRACTION: more decimals than the currency has. */
enum money_verdict money_read (const char *text, enum money_point point, uint64_t *minor, char currency[4]);
const char *money_why (enum money_verdict verdict);

/* A whole number: "12", "1,200", "12.0". */
enum money_verdict money_read_count (const char *text, enum money_point point, uint64_t *count);

#endif
