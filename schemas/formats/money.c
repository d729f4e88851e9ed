/* Minor units and their decimals; numbers with thousands and decimal marks of either kind.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/formats/money.h"
#include "schemas/formats/text_scan.h"
#include "schemas/runtime/currency.h"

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

/* Takes a sign or a code of a currency off the text. False: a word that is none. */
static bool read_currency (const char **text, bool strict, char currency[4])
{
    static const char signs[][5] = {"£", "€", "$", "¥"}, codes[][4] = {"GBP", "EUR", "", "JPY"};
    text_skip_spaces (text);
    for (size_t i = 0; !strict && i < sizeof signs / sizeof *signs; i++) {
        size_t len = strlen (signs[i]);
        if (strncmp (*text, signs[i], len) != 0)
            continue;
        if (codes[i][0] != '\0')
            memcpy (currency, codes[i], 4);
        *text += len;
        text_skip_spaces (text);
        return true;
    }
    size_t letters = 0;
    while (strict ? isupper ((unsigned char) (*text)[letters]) : isalpha ((unsigned char) (*text)[letters]))
        letters++;
    if (letters != 0 && letters != 3)
        return false;
    for (size_t i = 0; i < letters; i++)
        currency[i] = (char) toupper ((unsigned char) *(*text)++);
    currency[3] = '\0';
    text_skip_spaces (text);
    return true;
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

/* 1.2E+03, as spreadsheets write long numbers. */
static void read_exponent (const char **text, struct digits *out)
{
    const char *at = *text;
    if ((at[0] != 'E' && at[0] != 'e') || (at[1] != '+' && at[1] != '-') || !isdigit ((unsigned char) at[2]))
        return;
    char *end;
    long shift = strtol (at + 1, &end, 10);
    out->exponent = true;
    *text = end;
    if (shift >= 0 && shift < (long) sizeof out->all)
        out->whole += (size_t) shift;
    else
        out->count = 0; /* no amount, no count */
}

static void read_digits (const char **text, struct digits *out)
{
    *out = (struct digits){0};
    for (;;) {
        const char *next = *text;
        while (isdigit ((unsigned char) *next) && out->count + 1 < sizeof out->all)
            out->all[out->count++] = *next++;
        *text = next;
        char sign = *next;
        text_skip_spaces (&next);
        if (next != *text)
            sign = ' ';
        else if (sign != '\0')
            next++;
        if (strchr (".,' ", sign) == NULL || sign == '\0' || !isdigit ((unsigned char) *next) ||
            out->mark_count == sizeof out->marks / sizeof *out->marks)
            return;
        out->marks[out->mark_count].sign = sign;
        out->marks[out->mark_count++].at = out->count;
        *text = next;
    }
}

/* Whether the marks stand between groups of three, all alike but perhaps the last. */
static bool are_groups (const struct digits *digits, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        size_t end = i + 1 < digits->mark_count ? digits->marks[i + 1].at : digits->count;
        if (digits->marks[i].sign != digits->marks[0].sign || end - digits->marks[i].at != 3)
            return false;
    }
    return count == 0 || (digits->marks[0].at >= 1 && digits->marks[0].at <= 3);
}

/* Finds out what the marks mean. */
static enum money_verdict judge_marks (struct digits *digits, enum money_point point)
{
    size_t count = digits->mark_count;
    char last = count > 0 ? digits->marks[count - 1].sign : '\0';
    char decimal = point == MONEY_POINT_DOT ? '.' : point == MONEY_POINT_COMMA ? ',' : '\0';
    bool may_group = are_groups (digits, count);
    bool may_point = (last == '.' || last == ',') && are_groups (digits, count - 1) &&
                     (count == 1 || digits->marks[0].sign != last) && (decimal == '\0' || last == decimal);
    if (point == MONEY_POINT_STRICT) {
        may_group = count == 0;
        may_point = count == 1 && last == '.' && digits->marks[0].at > 0;
    }
    digits->whole = digits->count;
    if (digits->count == 0 || (!may_group && !may_point))
        return MONEY_NONE;
    if (may_group && may_point && decimal == '\0' && !digits->exponent && digits->all[0] != '0')
        return MONEY_AMBIGUOUS;
    if (may_point)
        digits->whole = digits->marks[count - 1].at;
    return MONEY_FINE;
}

static enum money_verdict read_number (const char **text, enum money_point point, struct digits *digits)
{
    bool strict = point == MONEY_POINT_STRICT;
    while (strict && **text == '0' && isdigit ((unsigned char) (*text)[1]))
        ++*text; /* a field of fixed width may be longer than digits->all */
    read_digits (text, digits);
    const char *behind = *text;
    struct digits probe = *digits;
    read_exponent (&behind, &probe);
    digits->exponent = probe.exponent;
    enum money_verdict verdict = judge_marks (digits, point);
    if (verdict == MONEY_FINE && !strict)
        read_exponent (text, digits);
    return digits->count == 0 ? MONEY_NONE : verdict;
}

/* The digits as a number with so many decimals. */
static enum money_verdict scale (const struct digits *digits, unsigned decimals, uint64_t *out)
{
    *out = 0;
    for (size_t i = 0; i < digits->whole + decimals; i++) {
        *out = *out * 10 + (i < digits->count ? (uint64_t) (digits->all[i] - '0') : 0);
        if (*out > MINOR_MAX)
            return MONEY_NONE;
    }
    for (size_t i = digits->whole + decimals; i < digits->count; i++)
        if (digits->all[i] != '0')
            return MONEY_FRACTION;
    return MONEY_FINE;
}

enum money_verdict money_read (const char *text, enum money_point point, uint64_t *minor, char currency[4])
{
    struct digits digits;
    bool strict = point == MONEY_POINT_STRICT;
    text_skip_spaces (&text);
    const char *start = text;
    if (!read_currency (&text, strict, currency))
        return MONEY_NONE;
    bool may_have_suffix = !strict || text == start;
    enum money_verdict verdict = read_number (&text, point, &digits);
    if (verdict != MONEY_FINE)
        return verdict;
    if ((may_have_suffix && !read_currency (&text, strict, currency)) || *text != '\0')
        return MONEY_NONE;
    unsigned decimals = currency_decimals (currency);
    if (strict && digits.count > digits.whole + decimals)
        return MONEY_FRACTION;
    return scale (&digits, decimals, minor);
}

enum money_verdict money_read_count (const char *text, enum money_point point, uint64_t *count)
{
    struct digits digits;
    text_skip_spaces (&text);
    enum money_verdict verdict = read_number (&text, point, &digits);
    text_skip_spaces (&text);
    if (verdict != MONEY_FINE)
        return verdict;
    return *text != '\0' ? MONEY_NONE : scale (&digits, 0, count);
}

const char *money_why (enum money_verdict verdict)
{
    static const char *const why[] = {"is a number", "is no number of this kind", "may be a thousand or a fraction",
        "has more decimals than there are"};
    return why[verdict];
}
