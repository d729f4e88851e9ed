/* Words, numbers, times and names in a line of a scenario. Commas count as spaces. */
#include "client/chaos/script/script_words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define SEPARATORS " \t,"
#define DIGITS "0123456789"
#define SECOND_US INT64_C (1000000)
#define MILLION INT64_C (1000000)

const struct script_unit script_units[SCRIPT_UNITS] = {{"d", 86400 * SECOND_US}, {"h", 3600 * SECOND_US},
    {"min", 60 * SECOND_US}, {"s", SECOND_US}, {"ms", 1000}, {"us", 1}};

bool script_mistake (struct script_words *words, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (words->error->message, sizeof words->error->message, format, arguments);
    va_end (arguments);
    words->error->line = words->line;
    return false;
}

/* Moves to the next word, and returns its length. */
static size_t next_word (struct script_words *words)
{
    words->rest += strspn (words->rest, SEPARATORS);
    return words->rest[0] == '#' ? 0 : strcspn (words->rest, SEPARATORS);
}

static bool expected (struct script_words *words, const char *what, size_t len)
{
    if (len == 0)
        return script_mistake (words, "expected %s, but the line ends", what);
    if (len > 40)
        for (len = 40; len > 0 && ((unsigned char) words->rest[len] & 0xc0) == 0x80;)
            len--;
    return script_mistake (words, "expected %s, but found '%.*s'", what, (int) len, words->rest);
}

bool script_expected (struct script_words *words, const char *what)
{
    return expected (words, what, next_word (words));
}

bool script_expected_phrase (struct script_words *words, const char *what)
{
    size_t len = next_word (words) > 0 ? strcspn (words->rest, "#") : 0;
    while (len > 0 && strchr (SEPARATORS, words->rest[len - 1]) != NULL)
        len--;
    return expected (words, what, len);
}

bool script_at_end (struct script_words *words)
{
    return next_word (words) == 0;
}

bool script_at_digit (struct script_words *words)
{
    return next_word (words) > 0 && strspn (words->rest, DIGITS) > 0;
}

bool script_take (struct script_words *words, const char *phrase)
{
    struct script_words ahead = *words;
    while (*phrase != '\0') {
        size_t len = strcspn (phrase, " ");
        if (next_word (&ahead) != len || strncmp (ahead.rest, phrase, len) != 0)
            return false;
        ahead.rest += len;
        phrase += len + (phrase[len] == ' ' ? 1 : 0);
    }
    *words = ahead;
    return true;
}

bool script_need (struct script_words *words, const char *phrase)
{
    char quoted[64];
    snprintf (quoted, sizeof quoted, "'%s'", phrase);
    return script_take (words, phrase) || script_expected (words, quoted);
}

static bool read_digits (const char *text, size_t len, uint64_t *value)
{
    *value = 0;
    for (size_t i = 0; i < len; i++)
        if (__builtin_mul_overflow (*value, 10, value) || __builtin_add_overflow (*value, text[i] - '0', value))
            return false;
    return len > 0;
}

bool script_number (struct script_words *words, const char *what, uint64_t low, uint64_t high, uint64_t *value)
{
    char range[128];
    size_t len = next_word (words);
    if (strspn (words->rest, DIGITS) == len && read_digits (words->rest, len, value) && *value >= low &&
        *value <= high) {
        words->rest += len;
        return true;
    }
    snprintf (range, sizeof range, "%s from %llu to %llu", what, (unsigned long long) low, (unsigned long long) high);
    return script_expected (words, range);
}

/* Reads a decimal number with at most six decimals, in millionths. The unit after it stays unread. */
static bool read_decimal (struct script_words *words, bool may_be_negative, int64_t *millionths)
{
    uint64_t whole = 0, fraction = 0;
    next_word (words);
    const char *at = words->rest;
    bool negative = may_be_negative && *at == '-';
    if (negative || (may_be_negative && *at == '+'))
        at++;
    size_t len = strspn (at, DIGITS), decimals = 0;
    if (len > 12 || !read_digits (at, len, &whole))
        return false;
    at += len;
    if (*at == '.') {
        decimals = strspn (at + 1, DIGITS);
        if (decimals > 6 || !read_digits (at + 1, decimals, &fraction))
            return false;
        at += 1 + decimals;
    }
    for (; decimals < 6; decimals++)
        fraction *= 10;
    *millionths = ((int64_t) whole * MILLION + (int64_t) fraction) * (negative ? -1 : 1);
    words->rest = at;
    return true;
}

bool script_time_us (struct script_words *words, bool may_be_negative, int64_t high_us, int64_t *us)
{
    struct script_words ahead = *words;
    int64_t millionths = 0;
    bool is_number = read_decimal (&ahead, may_be_negative, &millionths);
    for (size_t i = 0; is_number && i < SCRIPT_UNITS; i++) {
        int64_t unit_us = script_units[i].us, whole = millionths / MILLION;
        if (!script_take (&ahead, script_units[i].name) && !(unit_us == 60 * SECOND_US && script_take (&ahead, "m")))
            continue;
        bool fits = whole <= high_us / unit_us && whole >= -high_us / unit_us;
        *us = fits ? whole * unit_us + millionths % MILLION * unit_us / MILLION : 0;
        if (!fits || *us > high_us || *us < -high_us)
            return script_mistake (words, "the time can be at most %llds", (long long) (high_us / SECOND_US));
        *words = ahead;
        return true;
    }
    return script_expected (words, "a time such as 300ms, 1.5s or 2min");
}

bool script_time_ms (struct script_words *words, bool may_be_zero, uint64_t *ms)
{
    int64_t us = 0;
    if (!script_time_us (words, false, (int64_t) SCRIPT_TIME_MS_MAX * 1000, &us))
        return false;
    *ms = (uint64_t) us / 1000;
    return *ms > 0 || may_be_zero || script_mistake (words, "the time must be at least 1ms");
}

bool script_percent (struct script_words *words, bool may_be_negative, int64_t whole, int64_t *parts)
{
    struct script_words ahead = *words;
    int64_t millionths = 0, step = 100 * MILLION / whole;
    if (!read_decimal (&ahead, may_be_negative, &millionths) || !script_take (&ahead, "%") ||
        millionths > 100 * MILLION || millionths < -100 * MILLION)
        return script_expected (words, "a percentage of at most 100%");
    if (millionths % step != 0)
        return script_mistake (words, "the percentage must be a multiple of %g%%", 100.0 / (double) whole);
    *parts = millionths / step;
    *words = ahead;
    return true;
}

bool script_at_percentile (struct script_words *words)
{
    return next_word (words) > 1 && words->rest[0] == 'p' && strspn (words->rest + 1, DIGITS) > 0;
}

bool script_percentile (struct script_words *words, uint32_t *ppm)
{
    size_t len = next_word (words);
    struct script_words ahead = {.rest = words->rest + 1};
    int64_t millionths = 0;
    if (!read_decimal (&ahead, false, &millionths) || ahead.rest != words->rest + len || millionths == 0 ||
        millionths > 100 * MILLION || millionths % 100 != 0)
        return script_expected (words, "a percentile such as p50, p99.9 or p100");
    *ppm = (uint32_t) (millionths / 100);
    words->rest += len;
    return true;
}

static bool read_text (struct script_words *words, const char *what, char *out, size_t size)
{
    size_t len = next_word (words), quotes = words->rest[0] == '"' ? 1 : 0;
    const char *text = words->rest + quotes;
    if (quotes == 1)
        len = strcspn (text, "\"");
    if (quotes == 1 && text[len] != '"')
        return script_mistake (words, "the closing double quote is missing");
    if (len == 0 || memchr (text, '"', len) != NULL)
        return script_expected (words, what);
    if (len >= size)
        return script_mistake (words, "%s can have at most %zu bytes", what, size - 1);
    memcpy (out, text, len);
    out[len] = '\0';
    words->rest = text + len + quotes;
    return true;
}

bool script_name (struct script_words *words, const char *what, char out[SCRIPT_NAME_SIZE])
{
    return read_text (words, what, out, SCRIPT_NAME_SIZE);
}

bool script_build (struct script_words *words, char out[SCRIPT_PATH_SIZE])
{
    out[0] = '\0';
    return script_take (words, "this build") || read_text (words, "a folder with maitred", out, SCRIPT_PATH_SIZE);
}

bool script_shell (struct script_words *words, char *out, size_t size)
{
    const char *text = words->rest + strspn (words->rest, " \t");
    if (script_at_end (words))
        return script_expected (words, "a shell command");
    if (strlen (text) >= size)
        return script_mistake (words, "the text for the shell can have at most %zu bytes here", size - 1);
    memcpy (out, text, strlen (text) + 1);
    words->rest = "";
    return true;
}

bool script_family (struct script_words *words, uint32_t *family)
{
    char list[256] = "one of";
    for (*family = 0; *family < SCRIPT_FAMILIES; ++*family) {
        if (script_take (words, script_family_names[*family]))
            return true;
        size_t used = strlen (list);
        snprintf (list + used, sizeof list - used, "%s %s", *family == 0 ? "" : ",", script_family_names[*family]);
    }
    return script_expected (words, list);
}
