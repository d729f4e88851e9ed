#include "client/import/cells/amount.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "client/formats/text.h"
#include "client/import/cells/words.h"
#include "schemas/runtime/currency.h"

#define TEXT_SIZE AMOUNT_TEXT_SIZE
#define DIGITS "0123456789"
#define TAX_RATE_PLAUSIBLE_MAX 3000

/* ISO 4217 */
static const char codes[] =
    "AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF "
    "CLP CNY COP CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GNF GTQ GYD HKD HNL HTG "
    "HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA "
    "MKD MMK MNT MOP MRU MUR MVR MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON RSD "
    "RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD "
    "UYU UZS VES VND VUV WST XAF XCD XCG XOF XPF YER ZAR ZMW ZWG";

/* Signs are compared in small letters and without a closing full stop. */
static const struct {
    const char *signs, *codes;
} signs[] = {
    {"€ euro euros eura ευρώ", "EUR"},
    {"£", "GBP"},
    {"$ dollar dollars", "USD CAD AUD NZD SGD HKD MXN ARS CLP COP UYU TWD BRL DOP JMD TTD BBD BSD BZD FJD NAD XCD"},
    {"peso pesos", "MXN ARS CLP COP UYU DOP PHP"},
    {"us$ $us u$s", "USD"},
    {"c$ ca$", "CAD NIO"},
    {"a$ au$", "AUD"},
    {"nz$", "NZD"},
    {"s$", "SGD"},
    {"hk$", "HKD"},
    {"nt$", "TWD"},
    {"mx$", "MXN"},
    {"r$ reais", "BRL"},
    {"¥ ￥", "JPY CNY"},
    {"円 yen", "JPY"},
    {"元 yuan rmb", "CNY TWD"},
    {"₩ 원 won", "KRW"},
    {"zł zl złotych", "PLN"},
    {"kč kc", "CZK"},
    {"ft forint", "HUF"},
    {"lei leu", "RON MDL"},
    {"лв lv", "BGN"},
    {"kr kroner kronor", "SEK NOK DKK ISK"},
    {"dkr", "DKK"},
    {"nkr", "NOK"},
    {"skr", "SEK"},
    {"fr sfr franken", "CHF XOF XAF XPF"},
    {"fcfa cfa", "XOF XAF"},
    {"₺ tl", "TRY"},
    {"₽ руб р", "RUB BYN"},
    {"₴ грн", "UAH"},
    {"din дин", "RSD"},
    {"km", "BAM"},
    {"ден", "MKD"},
    {"lek lekë", "ALL"},
    {"₾", "GEL"},
    {"֏", "AMD"},
    {"₼", "AZN"},
    {"₸", "KZT"},
    {"₪ nis", "ILS"},
    {"₹", "INR"},
    {"rs ₨ rupees", "INR PKR LKR NPR MUR"},
    {"৳ tk taka", "BDT"},
    {"rp", "IDR"},
    {"rm", "MYR"},
    {"₱", "PHP"},
    {"฿ baht บาท", "THB"},
    {"₫ đ vnđ đồng", "VND"},
    {"₦", "NGN"},
    {"₵ gh₵", "GHS"},
    {"ksh", "KES"},
    {"r rand", "ZAR"},
    {"dh dhs", "MAD AED"},
    {"dt", "TND"},
    {"s/", "PEN"},
    {"₡", "CRC"},
    {"₲ gs", "PYG"},
    {"bs", "BOB VES"},
};

/* What a price is for anyway. */
static const char per_words[] = "per pro par por a al la the je za na pr p de";
static const char unit_words[] =
    "night nights nightly nacht ubernachtung nuit nuitee noche notte noite noc natt nat yo ej noapte gece dem malam "
    "ночь сутки νυχτα βραδυ n pn day tag jour dia giorno doba dobe diaria room zimmer chambre each ea un uni unit item "
    "piece pc stk "
    "stuck portion plate serving hour h hr stunde heure hora ora";

bool amount_currency_is (const char *text, struct amount *amount)
{
    char *sign = text_fold (text);
    size_t len = strlen (sign);
    if (len > 1 && sign[len - 1] == '.')
        len--;
    const char *found = NULL;
    size_t found_len = 3;
    for (size_t i = 0; i < sizeof signs / sizeof *signs && found == NULL; i++)
        if (memchr (sign, ' ', len) == NULL && words_have (signs[i].signs, sign, len)) {
            found = signs[i].codes;
            found_len = strlen (found);
        }
    for (size_t at = 0; len == 3 && found == NULL && at < sizeof codes; at += 4)
        if (strncasecmp (codes + at, sign, 3) == 0)
            found = codes + at;
    free (sign);
    if (found != NULL) {
        amount->currencies = found;
        amount->currencies_count = (unsigned) (found_len + 1) / 4;
    }
    return found != NULL;
}

bool amount_currency_in (const char *text, struct amount *amount)
{
    char word[TEXT_SIZE];
    while (*text != '\0') {
        size_t len = strcspn (text, " _-()[]/,");
        snprintf (word, sizeof word, "%.*s", (int) len, text);
        bool ordinary_word = len == 1 ? text[0] != '$' : words_match ("all top cup try fr km ft", word);
        if (len < sizeof word && !ordinary_word && amount_currency_is (word, amount))
            return true;
        text += len + (text[len] != '\0');
    }
    return false;
}

bool amount_may_be_in (const struct amount *amount, const char *code)
{
    for (size_t i = 0; i < amount->currencies_count; i++)
        if (strncmp (amount->currencies + 4 * i, code, 3) == 0)
            return true;
    return false;
}

bool amount_is_for_one_unit (const char *text)
{
    char words[WORDS_SIZE];
    bool has_unit = false;
    for (const char *at = words_split (text, words); *at != '\0'; at += strspn (at, " ")) {
        size_t len = strcspn (at, " ");
        bool unit = words_have (unit_words, at, len);
        if (!unit && !words_have (per_words, at, len))
            return false;
        has_unit = has_unit || unit;
        at += len;
    }
    return has_unit;
}

/* A sign, a phrase such as "per night", or both. */
static bool read_suffix (char *text, struct amount *amount)
{
    struct amount sign = {0};
    text_trim (text);
    char *rest = text + strcspn (text, " /");
    char separator = *rest;
    *rest = '\0';
    bool has_sign = amount_currency_is (text, &sign);
    if (!has_sign) {
        *rest = separator;
        return text[0] == '\0' || (isascii ((unsigned char) text[0]) && amount_is_for_one_unit (text));
    }
    if (separator != '\0' && !amount_is_for_one_unit (rest + 1))
        return false;
    /* In "$12 CAD" the code narrows the sign down. */
    if (amount->currencies != NULL && !amount_may_be_in (amount, sign.currencies))
        return false;
    amount->currencies = sign.currencies;
    amount->currencies_count = sign.currencies_count;
    return true;
}

/* The end of the digits, with the separators between them. */
static const char *skip_number (const char *at)
{
    for (;;) {
        at += strspn (at, DIGITS);
        const char *next = at;
        int32_t c = *at != '\0' ? text_next (&next) : 0;
        if ((c == 'E' || c == 'e') && *next == '+')
            next++;
        else if (c != '.' && c != ',' && c != '\'' && c != 0x2019 && !text_is_space (c))
            return at;
        if (!isdigit ((unsigned char) *next))
            return at;
        at = next;
    }
}

static bool copy_digits (const char *from, const char *to, struct amount *amount)
{
    size_t len = 0;
    if (*from == '.' || *from == ',')
        amount->digits[len++] = '0';
    while (from < to && len + 4 < sizeof amount->digits) {
        int32_t c = text_next (&from);
        amount->digits[len++] = (char) (c == 0x2019 ? '\'' : c < 0 || c > 0x7f ? ' ' : c);
    }
    return from == to;
}

/* ",-" and "/-" stand for "and no cents". */
static const char *skip_dash (const char *at)
{
    const char *dash = at + (*at != '\0' && strchr (".,:/", *at) != NULL), *end = dash;
    while (*end == '-' || strncmp (end, "–", 3) == 0 || strncmp (end, "—", 3) == 0)
        end += *end == '-' ? 1 : 3;
    return dash > at && end > dash ? end : at;
}

/* Full-width forms and Arabic digits as ASCII. `out` is at least as long as the text. */
static const char *narrow (const char *text, char *out)
{
    size_t len = 0;
    while (*text != '\0') {
        const char *from = text;
        int32_t c = text_next (&text);
        if ((c >= 0xff01 && c <= 0xff5e) || (c >= 0x660 && c <= 0x669)) {
            out[len++] = (char) (c >= 0xff01 ? c - 0xff01 + '!' : c - 0x660 + '0');
        } else {
            memcpy (out + len, from, (size_t) (text - from));
            len += (size_t) (text - from);
        }
    }
    out[len] = '\0';
    return out;
}

bool amount_parse (const char *text, struct amount *amount)
{
    char part[TEXT_SIZE], narrowed[TEXT_SIZE];
    *amount = (struct amount){0};
    if (strlen (text) >= sizeof part)
        return false;
    text = narrow (text, narrowed);
    const char *first = text + strcspn (text, DIGITS);
    if (*first == '\0') {
        amount->digits[0] = '0';
        return words_match ("free gratis gratuit gratuito kostenlos", text);
    }
    const char *end = skip_number (first);
    if (first > text && first[-1] == '.' && (first - 1 == text || !isalpha ((unsigned char) first[-2])))
        first--; /* "$.50", but not "Rs.50" */
    snprintf (part, sizeof part, "%.*s", (int) (first - text), text);
    if ((text_trim (part)[0] != '\0' && !amount_currency_is (part, amount)) || !copy_digits (first, end, amount))
        return false;
    if (strncmp (end, "€", 3) == 0 && strspn (end + 3, DIGITS) == 2 && end[5] == '\0' &&
        strspn (amount->digits, DIGITS) == strlen (amount->digits)) { /* "12€50" */
        snprintf (amount->digits + strlen (amount->digits), 4, ",%.2s", end + 3);
        return amount_currency_is ("€", amount);
    }
    end = skip_dash (end);
    amount->thousands = (*end == 'k' || *end == 'K') && (end[1] == '\0' || end[1] == ' ' || end[1] == '/');
    snprintf (part, sizeof part, "%s", end + amount->thousands);
    uint64_t minor;
    return read_suffix (part, amount) && amount_minor (amount, "KWD", MONEY_POINT_UNKNOWN, &minor) != MONEY_NONE;
}

/* The label is as short as it can be, so that the price keeps its sign. */
static bool split_label (char *text, char label[TEXT_SIZE], char price[TEXT_SIZE])
{
    struct amount amount;
    for (size_t at = 0; text[at] != '\0'; at++) {
        if ((at > 0 && strchr (" :=", text[at - 1]) == NULL) || strpbrk (text + at, DIGITS) == NULL ||
            !amount_parse (text + at, &amount))
            continue;
        size_t len = at;
        while (len > 0 && strchr (" :=-", text[len - 1]) != NULL)
            len--;
        snprintf (label, TEXT_SIZE, "%.*s", (int) len, text);
        snprintf (price, TEXT_SIZE, "%s", text + at + strspn (text + at, " "));
        return !words_match ("from ab desde da", label);
    }
    return false;
}

static bool split_list (const char *text, const char *separator, struct amount_list *list)
{
    char part[TEXT_SIZE];
    struct amount amount;
    unsigned in_thousands = 0;
    for (list->count = 0; text != NULL; list->count++) {
        const char *end = strstr (text, separator);
        size_t len = end != NULL ? (size_t) (end - text) : strlen (text);
        snprintf (part, sizeof part, "%.*s", (int) len, text);
        if (list->count == AMOUNT_LIST_MAX || len >= TEXT_SIZE ||
            !split_label (text_trim (part), list->parts[list->count].label, list->parts[list->count].price) ||
            (list->parts[list->count].label[0] == '\0') != (list->parts[0].label[0] == '\0'))
            return false;
        in_thousands += amount_parse (list->parts[list->count].price, &amount) && amount.thousands;
        text = end != NULL ? end + strlen (separator) : NULL;
    }
    return in_thousands == 0 || in_thousands == list->count; /* the first price in "45/60k" is not 45 */
}

bool amount_list_parse (const char *text, struct amount_list *list)
{
    /* A slash may also be part of a sign, as in "S/ 6 / S/ 12". */
    static const char *const separators[] = {"\n", "|", ";", " / ", "/", " or "};
    static const char *const dashes[] = {"-", "–", "—", "~", " to "};
    struct amount amount;
    list->count = 0;
    if (strlen (text) >= (size_t) 2 * TEXT_SIZE || amount_parse (text, &amount))
        return false;
    for (size_t i = 0; i < sizeof separators / sizeof *separators; i++)
        if (strstr (text, separators[i]) != NULL && split_list (text, separators[i], list))
            return true;
    for (size_t i = 0; i < sizeof dashes / sizeof *dashes; i++)
        if (strstr (text, dashes[i]) != NULL && split_list (text, dashes[i], list) && list->count == 2)
            return true;
    return false;
}

static size_t word_start (const char *text, size_t at)
{
    while (at > 0 && text[at - 1] != ' ')
        at--;
    return at;
}

static void read_measure (const char *words, char measure[TEXT_SIZE])
{
    words += strspn (words, " /");
    size_t len = strcspn (words, " ");
    if (words[len] == ' ' && words_have (per_words, words, len))
        words += len + 1;
    if (words_match ("kg kilo 100g 100gr 100ml lb l liter litre litro dozen", words))
        snprintf (measure, TEXT_SIZE, "%s", words);
}

bool amount_phrase_parse (const char *text, struct amount_phrase *phrase)
{
    struct amount amount;
    size_t first = strcspn (text, DIGITS);
    *phrase = (struct amount_phrase){0};
    if (text[first] == '\0' || strlen (text) >= TEXT_SIZE || amount_parse (text, &amount))
        return false;
    /* The sign may be a word of its own, before or after the number. */
    size_t start = word_start (text, first), end = (size_t) (skip_number (text + first) - text);
    end += strcspn (text + end, " /(+*");
    const size_t starts[] = {start > 0 ? word_start (text, start - 1) : 0, start};
    const size_t ends[] = {text[end] == ' ' ? end + 1 + strcspn (text + end + 1, " /(+*") : end, end};
    for (size_t i = 0; i < 4; i++) {
        size_t from = starts[i / 2], to = ends[i % 2];
        snprintf (phrase->price, TEXT_SIZE, "%.*s", (int) (to - from), text + from);
        if (!amount_parse (text_trim (phrase->price), &amount))
            continue;
        if (from == 0)
            read_measure (text + to, phrase->measure);
        return phrase->measure[0] != '\0' || strpbrk (text + to, DIGITS) == NULL;
    }
    return false;
}

enum amount_period amount_period (const char *text)
{
    bool hour = words_mention ("hour hourly h hr stunde heure hora ora", text);
    bool day = words_mention ("night nightly nacht nuit noche notte noite noc day daily tag jour dia giorno", text);
    return hour == day ? AMOUNT_PERIOD_NONE : hour ? AMOUNT_PERIOD_HOUR : AMOUNT_PERIOD_DAY;
}

enum money_point amount_point (const struct amount *amount)
{
    const char *dot = strrchr (amount->digits, '.'), *comma = strrchr (amount->digits, ',');
    const char *last = dot == NULL || (comma != NULL && comma > dot) ? comma : dot;
    if (last == NULL)
        return MONEY_POINT_UNKNOWN;
    if (strchr (amount->digits, *last) != last) /* it stands twice, so it separates thousands */
        return last == dot ? MONEY_POINT_COMMA : MONEY_POINT_DOT;
    if (strlen (last + 1) == 3 && (dot == NULL || comma == NULL))
        return MONEY_POINT_UNKNOWN;
    return last == dot ? MONEY_POINT_DOT : MONEY_POINT_COMMA;
}

enum money_point amount_point_of_thousands (const char *digits)
{
    uint64_t whole = 0;
    if (money_read_count (digits, MONEY_POINT_UNKNOWN, &whole) != MONEY_AMBIGUOUS)
        return MONEY_POINT_UNKNOWN;
    return digits[strcspn (digits, ".,")] == '.' ? MONEY_POINT_COMMA : MONEY_POINT_DOT;
}

enum money_verdict amount_minor (
    const struct amount *amount, const char *currency, enum money_point point, uint64_t *minor)
{
    char code[4], digits[sizeof amount->digits + 8];
    snprintf (code, sizeof code, "%s", currency);
    snprintf (digits, sizeof digits, "%s%s", amount->digits, amount->thousands ? "E+03" : "");
    enum money_verdict verdict = money_read (digits, MONEY_POINT_UNKNOWN, minor, code);
    if (verdict != MONEY_AMBIGUOUS)
        return verdict;
    if (point == MONEY_POINT_UNKNOWN && currency_decimals (code) == 0)
        point = strchr (digits, '.') != NULL ? MONEY_POINT_COMMA : MONEY_POINT_DOT;
    return money_read (digits, point, minor, code);
}

bool amount_tax_rate (const char *text, uint64_t *rate)
{
    char number[TEXT_SIZE], three_decimals[4] = "KWD";
    size_t len = strcspn (text, "%");
    bool percent = text[len] == '%';
    if (len >= sizeof number || (percent && text[len + 1] != '\0') || strspn (text, DIGITS "., ") < len)
        return false;
    snprintf (number, sizeof number, "%.*s", (int) len, text);
    uint64_t thousandths;
    enum money_point point = strchr (number, ',') != NULL ? MONEY_POINT_COMMA : MONEY_POINT_DOT;
    if (money_read (number, point, &thousandths, three_decimals) != MONEY_FINE)
        return false;
    bool fraction = !percent && thousandths < 1000;
    *rate = fraction ? thousandths * 10 : thousandths / 10;
    return (fraction || thousandths % 10 == 0) && *rate <= (percent ? 10000 : TAX_RATE_PLAUSIBLE_MAX);
}

/* "2 adults + 1 child" */
static bool count_family (const char *text, uint64_t *count)
{
    char words[WORDS_SIZE];
    const char *at = words_split (text, words);
    unsigned groups = 0;
    for (*count = 0; *at != '\0'; at += strspn (at, " ")) {
        size_t len = strcspn (at, " ");
        if (strspn (at, DIGITS) == len && len <= 3) {
            *count += strtoull (at, NULL, 10);
            groups++;
        } else if (!words_have ("adult adults child children kid kids and erwachsene kind kinder und", at, len)) {
            return false;
        }
        at += len;
    }
    return groups == 2 && strchr (text, '-') == NULL && words_mention ("adult adults erwachsene", text) &&
           words_mention ("child children kid kids kind kinder", text);
}

/* The length of the sign between two numbers of people, if the text begins with one; otherwise 0. */
static size_t joining_sign (const char *text)
{
    static const char *const joints[] = {"+", "-", "–", "to ", "bis "};
    for (size_t i = 0; i < sizeof joints / sizeof *joints; i++)
        if (strncmp (text, joints[i], strlen (joints[i])) == 0)
            return strlen (joints[i]);
    return 0;
}

enum money_verdict amount_count (const char *text, enum money_point point, bool of_people, uint64_t *count)
{
    static const char nouns[] =
        "person persons people pers personen personnes personas persone pessoas osoby osob osoba guest guests pax "
        "adult adults erwachsene adultes adultos adulti p orang nguoi khach rooms room zimmer chambres units x pcs "
        "night nights nacht nachte nuit nuits noche noches notte notti portions seats min minutes";
    char number[TEXT_SIZE], *rest;
    enum money_verdict verdict = money_read_count (text, point, count);
    if (verdict != MONEY_NONE)
        return verdict;
    if (of_people && count_family (text, count))
        return MONEY_FINE;
    size_t before = strcspn (text, DIGITS);
    snprintf (number, sizeof number, "%.*s", (int) before, text);
    bool has_plus = strcmp (number, "+") == 0 && strspn (text + before, DIGITS) <= 2; /* not a telephone number */
    bool has_limit = has_plus || words_match ("max maximum maximal upto bis biszu sleeps hasta", number);
    if (text[before] == '\0' || (before > 0 && !(of_people && has_limit)))
        return MONEY_NONE;
    *count = strtoull (text + before, &rest, 10);
    rest += strspn (rest, " ");
    size_t sign = of_people ? joining_sign (rest) : 0;
    if (sign > 0 && isdigit ((unsigned char) rest[sign + strspn (rest + sign, " ")])) {
        bool adds = *rest == '+';
        uint64_t second = strtoull (rest + sign, &rest, 10), larger = second > *count ? second : *count;
        *count = adds ? *count + second : larger;
    } else if (of_people && *rest == '+') {
        rest++;
    }
    return *rest == '\0' || words_match (nouns, rest) ? MONEY_FINE : MONEY_NONE;
}
