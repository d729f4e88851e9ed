/* Dates by the C library's calendar; here is only how people spell them.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "schemas/formats/date.h"

#define DAY_S 86400

static const char months[][10] = {"january", "february", "march", "april", "may", "june", "july", "august", "september",
    "october", "november", "december"};
static const char weekdays[][10] = {"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"};

/* One of the three parts of a date. */
struct part {
    unsigned value;
    size_t digits; /* 0: the name of a month */
    char after;    /* what separates it from the next one */
};

long date_days (int year, unsigned month, unsigned day)
{
    struct tm want = {.tm_year = year - 1900, .tm_mon = (int) month - 1, .tm_mday = (int) day}, got;
    if (year < 1970 || year > 9999 || month < 1 || month > 12 || day < 1 || day > 31)
        return -1;
    time_t seconds = timegm (&want);
    return gmtime_r (&seconds, &got) != NULL && got.tm_mday == (int) day ? seconds / DAY_S : -1;
}

int64_t date_utc_ms (const struct date *date)
{
    int64_t seconds = (int64_t) date->day * DAY_S + (date->hour >= 0 ? date->hour * 3600 + date->seconds : 0);
    return (seconds - (date->has_offset ? date->offset : 0)) * 1000 + date->milliseconds;
}

/* Moves past `shape` if the text begins with it. A 9 in the shape stands for any digit. */
static bool skip_shape (const char **text, const char *shape)
{
    const char *at = *text;
    for (; *shape != '\0'; shape++, at++)
        if (*shape == '9' ? !isdigit ((unsigned char) *at) : toupper ((unsigned char) *at) != *shape)
            return false;
    *text = at;
    return true;
}

/* True if the text has the syntax that DATE_ISO_ONLY allows. The values are read and checked as for any other date. */
static bool is_iso (const char *text)
{
    if (!skip_shape (&text, "9999-99-99"))
        return false;
    if (!skip_shape (&text, "T99") && !skip_shape (&text, " 99"))
        return *text == '\0';
    if (skip_shape (&text, ":99")) {
        if (strncmp (text, ":60", 3) != 0) /* no leap seconds */
            skip_shape (&text, ":99");
        if (skip_shape (&text, ".9"))
            text += strspn (text, "0123456789");
    }
    if (skip_shape (&text, "+99") || skip_shape (&text, "-99"))
        skip_shape (&text, ":99");
    else
        skip_shape (&text, "Z");
    return *text == '\0';
}

/* The number of the name that the text begins with (at least three letters of it), and its length. */
static size_t find_name (const char *text, const char names[][10], size_t count, size_t *len)
{
    for (*len = 0; isalpha ((unsigned char) text[*len]); (*len)++)
        ;
    for (size_t i = 0; *len >= 3 && i < count; i++)
        if (strncasecmp (text, names[i], *len) == 0 || (*len == 4 && i == 8 && strncasecmp (text, "sept", 4) == 0))
            return i + 1;
    return 0;
}

static bool read_part (const char **text, struct part *part)
{
    size_t len;
    *part = (struct part){0};
    while (isdigit ((unsigned char) (*text)[part->digits]) && part->digits < 9)
        part->value = part->value * 10 + (unsigned) ((*text)[part->digits++] - '0');
    *text += part->digits;
    if (part->digits == 0) {
        part->value = (unsigned) find_name (*text, months, 12, &len);
        *text += len;
        return part->value != 0;
    }
    if (part->digits <= 2 && (strncasecmp (*text, "st", 2) == 0 || strncasecmp (*text, "nd", 2) == 0 ||
                                 strncasecmp (*text, "rd", 2) == 0 || strncasecmp (*text, "th", 2) == 0))
        *text += 2;
    return part->digits <= 2 || part->digits == 4;
}

/* What stands between two parts: one of - / . or a comma and spaces. */
static bool read_gap (const char **text, struct part *part)
{
    part->after = **text;
    if (**text == '-' || **text == '/' || **text == '.' || **text == ',')
        ++*text;
    while (**text == ' ')
        ++*text;
    return strchr ("-/., ", part->after) != NULL && part->after != '\0';
}

static unsigned whole_year (const struct part *part)
{
    return part->digits == 4 ? part->value : 2000 + part->value;
}

/* Which part is what. */
static enum date_verdict sort_parts (
    const struct part part[3], enum date_order order, int *year, unsigned *month, unsigned *day)
{
    unsigned named = part[0].digits == 0 ? 0 : part[1].digits == 0 ? 1 : part[2].digits == 0 ? 2 : 3;
    if (named == 2 || (named < 3 && part[named == 0 ? 1 : 0].digits == 0) || part[1].digits == 4)
        return DATE_NONE;
    bool year_first = part[0].digits == 4;
    if (year_first ? part[2].digits == 4 : part[2].digits == 1)
        return DATE_NONE;
    bool dots = part[0].after == '.' && part[1].after == '.';
    if (!year_first && named == 3 && part[2].digits == 2 && order == DATE_YEAR_FIRST)
        year_first = true;
    *year = (int) whole_year (&part[year_first ? 0 : 2]);
    if (year_first || (named == 0)) {
        *month = part[year_first ? 1 : 0].value;
        *day = part[year_first ? 2 : 1].value;
    } else {
        *month = part[1].value;
        *day = part[0].value;
    }
    if (year_first || named < 3 || dots || order == DATE_DAY_FIRST)
        return DATE_FINE;
    bool open = part[2].digits == 2 || (*month <= 12 && *day <= 12 && *month != *day);
    if (order != DATE_MONTH_FIRST && open)
        return DATE_AMBIGUOUS;
    if (order == DATE_MONTH_FIRST || *month > 12) {
        unsigned swap = *month;
        *month = *day;
        *day = swap;
    }
    return DATE_FINE;
}

/* "Z", "+01", "+0100", "-05:00" behind a time; nothing changes without one. */
static void read_offset (const char **text, bool iso, struct date *date)
{
    const char *at = *text + strspn (*text, " ");
    unsigned minutes = 0;
    if (*at == 'Z' || *at == 'z') {
        date->has_offset = true;
        *text = at + 1;
        return;
    }
    if ((*at != '+' && *at != '-') || !isdigit ((unsigned char) at[1]) || !isdigit ((unsigned char) at[2]))
        return;
    const unsigned hours = (unsigned) (at[1] - '0') * 10 + (unsigned) (at[2] - '0');
    const char *end = at + 3 + (at[3] == ':');
    if (isdigit ((unsigned char) *end) && isdigit ((unsigned char) end[1])) {
        minutes = (unsigned) (end[0] - '0') * 10 + (unsigned) (end[1] - '0');
        end += 2;
    }
    date->has_offset = hours < 24 && minutes < 60;
    date->offset = (long) (hours * 3600 + minutes * 60) * (*at == '-' ? -1 : 1);
    if (date->has_offset || !iso)
        *text = end;
}

/* "", "T09", " 09:00", "9:30:00 pm", "T09:00Z". */
static bool read_time (const char *text, bool iso, struct date *date)
{
    unsigned part[3] = {0};
    int count = 0;
    *date = (struct date){.hour = -1};
    if (*text == '\0')
        return true;
    size_t gap = strspn (text, "Tt ,");
    if (gap == 0)
        return false;
    text += gap;
    while (count < 3 && isdigit ((unsigned char) *text)) {
        char *end;
        part[count++] = (unsigned) strtoul (text, &end, 10);
        if (end - text > 2)
            return false;
        text = end;
        if (*text != ':' || !isdigit ((unsigned char) text[1]))
            break;
        text++;
    }
    if ((count == 3 || iso) && *text == '.') {
        text++;
        for (int weight = 100; isdigit ((unsigned char) *text); weight /= 10)
            date->milliseconds += (*text++ - '0') * weight;
    }
    text += *text == ' ';
    if (count > 0 && part[0] >= 1 && part[0] <= 12 && (strcasecmp (text, "am") == 0 || strcasecmp (text, "pm") == 0)) {
        part[0] = part[0] % 12 + (tolower ((unsigned char) *text) == 'p' ? 12 : 0);
        text += 2;
    }
    read_offset (&text, iso, date);
    date->hour = (int) part[0];
    date->seconds = (int) (part[1] * 60 + part[2]);
    return count > 0 && *text == '\0' && part[0] < 24 && part[1] < 60 && part[2] < 61;
}

enum date_verdict date_read (const char *text, enum date_order order, struct date *date)
{
    struct part part[3];
    size_t len;
    int year;
    unsigned month, day;
    bool iso = order == DATE_ISO_ONLY;
    if (iso && !is_iso (text))
        return DATE_NONE;
    if (find_name (text, weekdays, 7, &len) != 0) {
        text += len;
        text += strspn (text, "., ");
    }
    if (strspn (text, "0123456789") == 8) {
        unsigned packed = (unsigned) strtoul (text, NULL, 10);
        year = (int) (packed / 10000);
        month = packed / 100 % 100;
        day = packed % 100;
        text += 8;
    } else {
        for (int i = 0; i < 3; i++)
            if (!read_part (&text, &part[i]) || (i < 2 && !read_gap (&text, &part[i])))
                return DATE_NONE;
        enum date_verdict verdict = sort_parts (part, order, &year, &month, &day);
        if (verdict != DATE_FINE)
            return verdict;
    }
    if (!read_time (text, iso, date))
        return DATE_NONE;
    date->day = date_days (year, month, day);
    return date->day >= 0 ? DATE_FINE : DATE_IMPOSSIBLE;
}

const char *date_why (enum date_verdict verdict)
{
    static const char *const why[] = {"is a date", "is no date: write 2026-12-24 or 24 Dec 2026",
        "is a date that does not exist", "can be read as two dates: write 2026-12-24 or 24 Dec 2026"};
    return why[verdict];
}

const char *date_format (int64_t local, const char *format, char out[DATE_TEXT_SIZE])
{
    time_t seconds = (time_t) local;
    struct tm when;
    if (gmtime_r (&seconds, &when) == NULL || strftime (out, DATE_TEXT_SIZE, format, &when) == 0)
        snprintf (out, DATE_TEXT_SIZE, "?");
    return out[0] == ' ' ? out + 1 : out;
}
