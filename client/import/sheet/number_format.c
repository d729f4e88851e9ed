#include "client/import/sheet/number_format.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "schemas/formats/date.h"

#define SERIAL_1970 25569
#define SERIAL_1904 1462
#define SERIAL_MAX 2958465 /* 31 December 9999 */
#define DAY_MINUTES 1440
#define WIDTH_MAX 20

/* The first section of a format code, which is that of positive numbers. */
struct reading {
    struct number_format format;
    bool has_digits, has_point;
    bool is_scaled; /* it shows thousands, an exponent or a fraction, so the stored number is the clearer one */
};

static void add_literal (struct reading *reading, const char *text, size_t len)
{
    char *literal = reading->has_digits ? reading->format.after : reading->format.before;
    if (strlen (literal) + len < sizeof reading->format.after)
        strncat (literal, text, len);
}

static size_t character_len (const char *at)
{
    size_t len = *at != '\0';
    while (len > 0 && ((unsigned char) at[len] & 0xc0) == 0x80)
        len++;
    return len;
}

static void add_digit (struct reading *reading, const char *at)
{
    struct number_format *format = &reading->format;
    reading->has_digits = format->rounds = true;
    format->after[0] = '\0'; /* it stood between digits */
    format->decimals += reading->has_point;
    format->width += !reading->has_point && *at == '0' && format->width < WIDTH_MAX;
    if (at[1] == '/' || at[1] == ',')
        reading->is_scaled = reading->is_scaled || (at[1] == '/') == (strspn (at + 2, "0#?123456789") > 0);
    else if (at[1] == 'E' || at[1] == 'e')
        reading->is_scaled = reading->is_scaled || at[2] == '+' || at[2] == '-';
}

/* Returns the length of the token. */
static size_t read_token (struct reading *reading, const char *at)
{
    if (*at == '"' || *at == '[') {
        size_t len = strcspn (at + 1, *at == '"' ? "\"" : "]");
        if (*at == '"')
            add_literal (reading, at + 1, len);
        else if (at[1] == '$') /* [$€-407] */
            add_literal (reading, at + 2, strcspn (at + 2, "-]"));
        return 1 + len + (at[1 + len] != '\0');
    }
    if (strchr ("\\_*", *at) != NULL) {
        add_literal (reading, at + 1, *at == '\\' ? character_len (at + 1) : 0);
        return 1 + character_len (at + 1);
    }
    if (strncasecmp (at, "General", strlen ("General")) == 0) {
        reading->has_digits = true;
        return strlen ("General");
    }
    if (strchr ("0#?", *at) != NULL)
        add_digit (reading, at);
    else if (*at == '.')
        reading->has_point = true;
    else if (*at == '%')
        reading->format.kind = NUMBER_PERCENT;
    else if (strchr ("dDyYhH", *at) != NULL)
        reading->format.kind = NUMBER_DATE;
    else if (*at != ',')
        add_literal (reading, at, character_len (at));
    return character_len (at);
}

/* Brackets and dashes alone are decoration. */
static void drop_decoration (char *literal)
{
    if (literal[strspn (literal, " ()-.,/")] == '\0')
        literal[0] = '\0';
}

/* The currencies of the standard's formats depend on the reader's country, so they say nothing. */
static const char *standard_code (unsigned long id)
{
    if ((id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 45 && id <= 47) || (id >= 50 && id <= 58))
        return "d";
    if (id == 1 || id == 3 || id == 5 || id == 6 || id == 37 || id == 38 || id == 41 || id == 42)
        return "0";
    if ((id >= 2 && id <= 8) || (id >= 39 && id <= 44))
        return "0.00";
    return id == 9 ? "0%" : id == 10 ? "0.00%" : "";
}

struct number_format number_format_of (unsigned long id, const char *code)
{
    struct reading reading = {0};
    for (const char *at = code != NULL ? code : standard_code (id); *at != '\0' && *at != ';';)
        at += read_token (&reading, at);
    drop_decoration (reading.format.before);
    drop_decoration (reading.format.after);
    return reading.has_digits && !reading.is_scaled ? reading.format
                                                    : (struct number_format){.kind = reading.format.kind};
}

/* Halves go up, also where the binary fraction is a little less, as that of 1.005 is. */
static double round_to (double number, unsigned decimals)
{
    double scale = 1;
    for (unsigned i = 0; i < decimals && scale < 1e15; i++)
        scale *= 10;
    return number * scale < 1e14 ? (double) (int64_t) (number * scale * (1 + 1e-15) + 0.5) / scale : number;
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
    double size = (number < 0 ? -number : number) * (format->kind == NUMBER_PERCENT ? 100 : 1);
    size = format->rounds ? round_to (size, format->decimals) : size;
    /* Six decimals hide the errors of binary fractions, such as 11.499999999999998. */
    size_t len = (size_t) snprintf (digits, sizeof digits, "%0*.6f", (int) format->width + 7, size);
    size_t point = len - 7;
    while (len > point && (digits[len - 1] == '0' || digits[len - 1] == '.'))
        len--;
    if (len == point + 4)
        len++;
    snprintf (out, NUMBER_TEXT_SIZE, "%s%s%.*s%s%s", number < 0 && size > 0 ? "-" : "", format->before, (int) len,
        digits, format->kind == NUMBER_PERCENT ? "%" : "", format->after);
    return true;
}
