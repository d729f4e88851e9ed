/* Dates by the C library's calendar; here is only how people spell them.
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "client/cli/formats/date.h"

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
static void read_offset (const char **text, struct date *date)
{
    const char *at = *text + strspn (*text, " ");
    unsigned hours, minutes = 0;
    int used = 0;
    if (*at == 'Z') {
        date->has_offset = true;
        *text = at + 1;
        return;
    }
    if ((*at != '+' && *at != '-') || sscanf (at + 1, "%2u%n", &hours, &used) != 1 || used != 2)
        return;
    const char *end = at + 3 + (at[3] == ':');
    if (isdigit ((unsigned char) *end) && isdigit ((unsigned char) end[1])) {
        minutes = (unsigned) (end[0] - '0') * 10 + (unsigned) (end[1] - '0');
        end += 2;
    }
    date->has_offset = hours < 24 && minutes < 60;
    date->offset = (long) (hours * 3600 + minutes * 60) * (*at == '-' ? -1 : 1);
    *text = end;
}

/* "", "T09", " 09:00", "9:30:00 pm", "T09:00Z". */
static bool read_time (const char *text, struct date *date)
{
    unsigned part[3] = {0};
    int count = 0;
    *date = (struct date){.hour = -1};
    if (*text == '\0')
        return true;
    if (*text != 'T' && *text != ' ' && *text != ',')
        return false;
    while (*text == ' ' || *text == ',' || *text == 'T')
        text++;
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
    if (count == 3 && *text == '.')
        text += 1 + strspn (text + 1, "0123456789");
    text += *text == ' ';
    if (count > 0 && part[0] >= 1 && part[0] <= 12 && (strcasecmp (text, "am") == 0 || strcasecmp (text, "pm") == 0)) {
        part[0] = part[0] % 12 + (tolower ((unsigned char) *text) == 'p' ? 12 : 0);
        text += 2;
    }
    read_offset (&text, date);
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
    if (!read_time (text, date))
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

static const char *show (int64_t local, const char *format, char out[DATE_TEXT_SIZE])
{
    time_t seconds = (time_t) local;
    struct tm when;
    if (gmtime_r (&seconds, &when) == NULL || strftime (out, DATE_TEXT_SIZE, format, &when) == 0)
        snprintf (out, DATE_TEXT_SIZE, "?");
    return out[0] == ' ' ? out + 1 : out;
}

/* " +0100" */
static void add_offset (long offset, char out[DATE_TEXT_SIZE])
{
    size_t used = strlen (out);
    long minutes = labs (offset) / 60;
    snprintf (out + used, DATE_TEXT_SIZE - used, " %c%02ld%02ld", offset < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

const char *date_show_day (uint64_t day, char out[DATE_TEXT_SIZE])
{
    return show ((int64_t) (day * DAY_S), "%e %b %Y", out);
}

struct date date_at (const struct time_zone *zone, int64_t time)
{
    int64_t local = zone_local (zone, time), times[2];
    struct date date = {
        .day = (long) (local / DAY_S), .hour = (int) (local % DAY_S / 3600), .seconds = (int) (local % 3600)};
    if (zone_times (zone, local, times) > 1) {
        date.has_offset = true;
        date.offset = (long) zone_offset (zone, time);
    }
    return date;
}

static const char *show_time (const struct time_zone *zone, int64_t time, char out[DATE_TEXT_SIZE])
{
    struct date date = date_at (zone, time);
    const char *text = show (zone_local (zone, time), "%e %b %Y %H:%M", out);
    if (date.has_offset)
        add_offset (date.offset, out);
    return text;
}

const char *date_show_ms (const struct time_zone *zone, uint64_t ms, char out[DATE_TEXT_SIZE])
{
    return show_time (zone, (int64_t) (ms / 1000), out);
}

const char *date_show_bucket (
    const struct time_zone *zone, uint32_t bucket_s, uint64_t bucket, char out[DATE_TEXT_SIZE])
{
    if (bucket_s == ZONE_DAY_S)
        return date_show_day (bucket, out);
    if (bucket_s > 0)
        return show_time (zone, (int64_t) (bucket * bucket_s), out);
    snprintf (out, DATE_TEXT_SIZE, "slot %llu", (unsigned long long) bucket);
    return out;
}

const char *date_write (const struct date *date, char out[DATE_TEXT_SIZE])
{
    int64_t local = (int64_t) date->day * DAY_S + (date->hour >= 0 ? date->hour * 3600 + date->seconds : 0);
    const char *text = show (local, date->hour < 0 ? "%Y-%m-%d" : "%Y-%m-%d %H:%M", out);
    if (date->hour >= 0 && date->has_offset)
        add_offset (date->offset, out);
    return text;
}

const char *date_bucket (
    const struct time_zone *zone, const struct date *date, uint32_t bucket_s, bool last, uint64_t *bucket)
{
    if (date->hour < 0) {
        *bucket = last ? zone_first_bucket (zone, (uint64_t) date->day + 1, bucket_s) - 1
                       : zone_first_bucket (zone, (uint64_t) date->day, bucket_s);
        return NULL;
    }
    if (bucket_s == ZONE_DAY_S)
        return "has an hour, but this is booked by the night";
    int64_t local = (int64_t) date->day * DAY_S + date->hour * 3600 + date->seconds, times[2];
    unsigned count = date->has_offset ? 1 : zone_times (zone, local, times);
    if (date->has_offset)
        times[0] = local - date->offset;
    if (count == 0)
        return "does not exist: the clocks go forward then";
    if (count > 1)
        return "comes twice, as the clocks go back: write +0100 behind it, or how far ahead of UTC is meant";
    if (times[0] < 0 || times[0] % bucket_s != 0)
        return bucket_s == ZONE_HOUR_S ? "is no full hour: write one such as 2027-03-28T09"
                                       : "lies between two times that can be booked: take a quarter or half hour";
    *bucket = (uint64_t) times[0] / bucket_s;
    return NULL;
}
