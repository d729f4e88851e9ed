/* Prices as people write them: "14 zł", "R$ 18,00", "59,-", "£90 per night", "45k".
 *
 * Module: client/import/cells. Thread safety: no state. schemas/formats/money.h reads the digits.
 *
 * Invariant: words that change what a price is for, such as "per person" or "from", are never dropped. Such a text is
 * not an amount.
 */
#ifndef MAITRE_IMPORT_AMOUNT_H
#define MAITRE_IMPORT_AMOUNT_H

#include "schemas/formats/money.h"

struct amount {
    char digits[48];
    bool thousands;         /* it ends in "k" */
    const char *currencies; /* the codes that its sign can mean, likeliest first, with spaces between; NULL: no sign */
    unsigned currencies_count;
};

/* False if the text is not one amount. */
bool amount_parse (const char *text, struct amount *amount);

#define AMOUNT_LIST_MAX 6
#define AMOUNT_TEXT_SIZE 96

/* The prices of several sizes in one cell. */
struct amount_list {
    struct {
        char label[AMOUNT_TEXT_SIZE], price[AMOUNT_TEXT_SIZE];
    } parts[AMOUNT_LIST_MAX];
    unsigned count;
};

/* "130/229", "6 - 12" or "Half: 130 | Full: 229". Either all parts have a label, or none. */
bool amount_list_parse (const char *text, struct amount_list *list);

/* An amount among words that amount_parse must not drop: "from £9", "12+" or "31 €/kg". */
struct amount_phrase {
    char price[AMOUNT_TEXT_SIZE];
    char measure[AMOUNT_TEXT_SIZE]; /* such as "kg", if the words only name a weight or a volume; otherwise "" */
};

bool amount_phrase_parse (const char *text, struct amount_phrase *phrase);

enum amount_period { AMOUNT_PERIOD_NONE, AMOUNT_PERIOD_HOUR, AMOUNT_PERIOD_DAY };

/* The time that a price or its heading names: "£20 per hour", "Nightly rate". */
enum amount_period amount_period (const char *text);

/* Whether words such as "per night" or "each" only say what a price is for anyway. */
bool amount_is_for_one_unit (const char *text);

/* Finds a currency in a text such as "Price (€)" or "price_eur". False if it names none. */
bool amount_currency_in (const char *text, struct amount *amount);
/* The same for a text that is only a code or a sign. */
bool amount_currency_is (const char *text, struct amount *amount);

/* Whether the amount's sign can mean this code. */
bool amount_may_be_in (const struct amount *amount, const char *code);

/* What the digits show about the decimal separator: "12,50" a comma, "1,250" nothing. */
enum money_point amount_point (const struct amount *amount);

/* The decimal separator with which "1,250" or "1.250" is a thousand or more. Unknown if the digits are not ambiguous. */
enum money_point amount_point_of_thousands (const char *digits);

/* `point` settles "1,250" and the like. In a currency without decimals, those are thousands by default. */
enum money_verdict amount_minor (
    const struct amount *amount, const char *currency, enum money_point point, uint64_t *minor);

/* "19%", "5,5 %", "19" or "0.19" in hundredths of a percent. */
bool amount_tax_rate (const char *text, uint64_t *rate);

/* The number in "4", "2 adults", "4+", "+4" or "max. 3"; the larger one in "1-2"; the sum in "2+1". */
enum money_verdict amount_count (const char *text, enum money_point point, bool of_people, uint64_t *count);

#endif
