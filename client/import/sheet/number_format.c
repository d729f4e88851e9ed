#include "client/import/sheet/number_format.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/formats/date.h"

#define SERIAL_1970 25569
#define SERIAL_1904 1462
#define SERIAL_MAX 2958465 /* 31 December 9999 */
#define DAY_MINUTES 1440

static void take_sign (struct number_format *format, const char *text, size_t len)
{
    if (format->currency[0] == '\0' && len < sizeof format->currency)
        memcpy (format->currency, text, len);
}

/* A sign that stands in the code by itself or between quotes. */
static void find_sign (struct number_format *format, const char *at)
{
    static const char *const signs[] = {"€", "£", "¥", "₹", "₺", "₽", "₫", "zł", "Kč", "CHF", "EUR", "GBP", "USD"};
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
        if (strncmp (at, signs[i], strlen (signs[i])) == 0)
            take_sign (format, at, strlen (signs[i]));
}

struct number_format number_format_of (unsigned long id, const char *code)
{
    struct number_format format = {NUMBER_PLAIN, ""};
    if (code == NULL) {
        bool date =
            (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) || (id >= 50 && id <= 58);
        format.kind = date ? NUMBER_DATE : id == 9 || id == 10 ? NUMBER_PERCENT : NUMBER_PLAIN;
        return format;
    }
    bool quoted = false, bracketed = false, escaped = false;
    for (const char *at = code; *at != '\0' && (quoted || *at != ';'); at++) {
        bool literal = quoted || bracketed || escaped;
        escaped = !literal && strchr ("\\_*", *at) != NULL;
        if (*at == '"')
            quoted = !quoted;
        else if (*at == '[' && at[1] == '$') /* [$€-407] */
            take_sign (&format, at + 2, strcspn (at + 2, "-]"));
        else if (!literal && *at == '%')
            format.kind = NUMBER_PERCENT;
        else if (!literal && strchr ("dDyYhH", *at) != NULL)
            format.kind = NUMBER_DATE;
        else
            find_sign (&format, at);
        bracketed = !quoted && (*at == '[' || (bracketed && *at != ']'));
    }
    return format;
}

static bool write_date (double serial, bool counts_from_1904, char out[NUMBER_TEXT_SIZE])
{
    char text[DATE_TEXT_SIZE];
    if (serial < 0 || serial > SERIAL_MAX)
        return false;
    int64_t minutes = (int64_t) (serial * DAY_MINUTES + 0.5);
    const char *format = serial < 1 ? "%H:%M" : minutes % DAY_MINUTES == 0 ? "%Y-%m-%d" : "%Y-%m-%d %H:%M";
    minutes += (int64_t) ((counts_from_1904 ? SERIAL_1904 : 0) - SERIAL_1970) * DAY_MINUTES;
    snprintf (out, NUMBER_TEXT_SIZE, "%s", date_format (minutes * 60, format, text));
    return true;
}

bool number_format_write (
    const struct number_format *format, const char *value, bool counts_from_1904, char out[NUMBER_TEXT_SIZE])
{
    char *end, digits[32];
    double number = strtod (value, &end);
    if (end == value || *end != '\0' || !(number > -1e15 && number < 1e15))
        return false;
    if (format->kind == NUMBER_DATE)
        return write_date (number, counts_from_1904, out);
    /* Six decimals hide the errors of binary fractions, such as 11.499999999999998. */
    size_t len =
        (size_t) snprintf (digits, sizeof digits, "%.6f", format->kind == NUMBER_PERCENT ? number * 100 : number);
    size_t point = len - 7;
    while (len > point && (digits[len - 1] == '0' || digits[len - 1] == '.'))
        len--;
    if (len == point + 4)
        len++;
    snprintf (out, NUMBER_TEXT_SIZE, "%.*s%s%s%s", (int) len, digits, format->kind == NUMBER_PERCENT ? "%" : "",
        format->currency[0] != '\0' ? " " : "", format->currency);
    return true;
}
