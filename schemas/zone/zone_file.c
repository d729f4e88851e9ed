#include "schemas/zone/zone_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FOLDER "/usr/share/zoneinfo"
#define FILE_BYTES_MAX 65536
#define HEADER_BYTES 44
#define YEAR_S INT64_C (31556952) /* the mean one */

/* What of the zone is kept, while it is gathered. */
struct span {
    int64_t from, to;
    int64_t offset; /* of the latest change */
    struct time_zone *zone;
    struct zone_room *room;
};

/* Changes come in their order. */
static void add_change (struct span *span, int64_t at, int64_t offset)
{
    struct time_zone *zone = span->zone;
    if (at <= span->from)
        zone->offset_s = offset;
    else if (at <= span->to && offset != span->offset && zone->changes_count < TIME_ZONE_CHANGES_COUNT_MAX)
        span->room->changes[zone->changes_count++] = (struct zone_change){.at_s = (uint64_t) at, .offset_s = offset};
    span->offset = offset;
}

/* ---- the rule for all years to come: "GMT0BST,M3.5.0/1,M10.5.0" */

struct day_rule {
    char kind;                         /* 'M': a weekday of a month; 'J': a day without 29 February; 'D': with it */
    int64_t month, week, weekday, day; /* week 5: the last */
    int64_t time;                      /* on the clock before the change */
};

/* Days since 1970-01-01 of the first of that month. */
static int64_t month_begin (int64_t year, int64_t month)
{
    static const int before[] = {0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334, 365};
    int64_t past = year - 1;
    bool leap = (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
    return past * 365 + past / 4 - past / 100 + past / 400 - 719162 + before[month - 1] + (leap && month > 2);
}

static bool take_number (const char **at, int64_t *number)
{
    char *end;
    *number = strtol (*at, &end, 10);
    bool some = end != *at;
    *at = end;
    return some;
}

/* [+-]hh[:mm[:ss]] as seconds */
static bool take_time (const char **at, int64_t *seconds)
{
    bool minus = **at == '-';
    int64_t part = 0;
    *at += minus || **at == '+';
    if (!take_number (at, seconds))
        return false;
    *seconds *= ZONE_HOUR_S;
    for (int64_t unit = 60; unit >= 1 && **at == ':'; unit /= 60) {
        ++*at;
        if (!take_number (at, &part))
            return false;
        *seconds += part * unit;
    }
    *seconds = minus ? -*seconds : *seconds;
    return true;
}

static void skip_name (const char **at)
{
    if (**at == '<')
        *at += strcspn (*at, ">") + 1;
    else
        *at += strcspn (*at, "0123456789+-,");
}

static bool take_rule (const char **at, struct day_rule *rule)
{
    *rule = (struct day_rule){.kind = 'D', .time = 2 * ZONE_HOUR_S};
    if (*(*at)++ != ',')
        return false;
    if (**at == 'M') {
        rule->kind = *(*at)++;
        if (!take_number (at, &rule->month) || *(*at)++ != '.' || !take_number (at, &rule->week) || *(*at)++ != '.' ||
            !take_number (at, &rule->weekday) || rule->month < 1 || rule->month > 12)
            return false;
    } else {
        if (**at == 'J')
            rule->kind = *(*at)++;
        if (!take_number (at, &rule->day))
            return false;
    }
    if (**at != '/')
        return true;
    ++*at;
    return take_time (at, &rule->time);
}

/* The rule's moment in that year, on the clock before the change. */
static int64_t rule_time (const struct day_rule *rule, int64_t year)
{
    int64_t day = month_begin (year, 1);
    if (rule->kind == 'M') {
        int64_t first = month_begin (year, rule->month), next = month_begin (year, rule->month + 1);
        if (rule->month == 12)
            next = month_begin (year + 1, 1);
        day = first + (rule->weekday + 7 - (first + 4) % 7) % 7 + (rule->week - 1) * 7; /* day 0 was a Thursday */
        while (day >= next)
            day -= 7;
    } else if (rule->kind == 'J') {
        day += rule->day - 1 + (rule->day >= 60 && month_begin (year, 3) - day == 60);
    } else {
        day += rule->day;
    }
    return day * ZONE_DAY_S + rule->time;
}

/* Changes after `last`, by the rule. */
static bool add_rule (struct span *span, const char *text, int64_t last)
{
    int64_t standard, summer;
    struct day_rule begin, end;
    skip_name (&text);
    if (!take_time (&text, &standard))
        return false;
    standard = -standard; /* written as behind UTC */
    if (*text == '\0')
        return true;
    skip_name (&text);
    summer = standard + ZONE_HOUR_S;
    if (*text != ',') {
        if (!take_time (&text, &summer))
            return false;
        summer = -summer;
    }
    if (!take_rule (&text, &begin) || !take_rule (&text, &end))
        return false;
    int64_t since = last > span->from ? last : span->from;
    for (int64_t year = 1969 + since / YEAR_S; year <= 1971 + span->to / YEAR_S; year++) {
        int64_t on = rule_time (&begin, year) - standard, off = rule_time (&end, year) - summer;
        for (int i = 0; i < 2; i++) {
            bool summer_next = (on < off) == (i == 0);
            int64_t at = summer_next ? on : off;
            if (at > last)
                add_change (span, at, summer_next ? summer : standard);
        }
    }
    return true;
}

/* ---- the file */

struct counts {
    uint32_t utc, standard, leaps, times, types, letters;
};

static uint64_t big_endian (const uint8_t *at, size_t bytes)
{
    uint64_t number = 0;
    for (size_t i = 0; i < bytes; i++)
        number = number << 8 | at[i];
    return number;
}

/* The block behind a header, and where it ends; NULL: it does not fit. */
static const uint8_t *open_block (
    const uint8_t *at, const uint8_t *end, size_t time_bytes, struct counts *counts, const uint8_t **after)
{
    uint32_t *const fields[] = {
        &counts->utc, &counts->standard, &counts->leaps, &counts->times, &counts->types, &counts->letters};
    if (end - at < HEADER_BYTES || memcmp (at, "TZif", 4) != 0)
        return NULL;
    for (size_t i = 0; i < 6; i++)
        *fields[i] = (uint32_t) big_endian (at + 20 + i * 4, 4);
    at += HEADER_BYTES;
    uint64_t size = counts->times * (uint64_t) (time_bytes + 1) + counts->types * UINT64_C (6) + counts->letters +
                    counts->leaps * (uint64_t) (time_bytes + 4) + counts->standard + counts->utc;
    if (size > (uint64_t) (end - at) || counts->types == 0 || counts->leaps != 0)
        return NULL;
    *after = at + size;
    return at;
}

static bool read_file (const uint8_t *file, size_t len, struct span *span)
{
    const uint8_t *end = file + len, *after;
    struct counts counts;
    if (open_block (file, end, 4, &counts, &after) == NULL || file[4] < '2')
        return false;
    const uint8_t *at = open_block (after, end, 8, &counts, &after);
    if (at == NULL)
        return false;
    const uint8_t *types = at + counts.times * 8, *offsets = types + counts.times;
    int64_t last = INT64_MIN;
    span->zone->offset_s = span->offset = (int32_t) big_endian (offsets, 4);
    for (uint32_t i = 0; i < counts.times; i++) {
        if (types[i] >= counts.types)
            return false;
        last = (int64_t) big_endian (at + i * 8, 8);
        add_change (span, last, (int32_t) big_endian (offsets + types[i] * 6, 4));
    }
    char rule[100];
    const uint8_t *line = after < end && *after == '\n' ? memchr (after + 1, '\n', (size_t) (end - after - 1)) : NULL;
    if (line == NULL || line - after > (long) sizeof rule)
        return false;
    snprintf (rule, sizeof rule, "%.*s", (int) (line - after - 1), (const char *) after + 1);
    return rule[0] == '\0' || add_rule (span, rule, last);
}

static FILE *open_in (const char *folder, const char *name)
{
    char path[512];
    return snprintf (path, sizeof path, "%s/%s", folder, name) < (int) sizeof path ? fopen (path, "rbe") : NULL;
}

/* Browsers use former names such as Asia/Calcutta, for which some systems install no file. The database's text form
 * has a line "L TARGET NAME" for each. */
static FILE *open_link (const char *folder, const char *name)
{
    char line[256], target[65], link[65];
    FILE *list = open_in (folder, "tzdata.zi");
    bool found = false;
    if (list == NULL)
        return NULL;
    while (!found && fgets (line, sizeof line, list) != NULL)
        found = line[0] == 'L' && sscanf (line, "L %64s %64s", target, link) == 2 && strcmp (link, name) == 0;
    fclose (list);
    return found ? open_in (folder, target) : NULL;
}

const char *zone_file_read (const char *name, int64_t now, struct zone_room *room, struct time_zone *zone)
{
    return zone_file_read_in (FOLDER, name, now, room, zone);
}

const char *zone_file_read_in (
    const char *folder, const char *name, int64_t now, struct zone_room *room, struct time_zone *zone)
{
    static const char none[] = "is no time zone; write one such as Europe/London";
    *zone = (struct time_zone){.name = bytes_of (room->name, strlen (name)), .changes = room->changes};
    if (name[0] == '\0' || name[0] == '/' || zone->name.len >= sizeof room->name)
        return none;
    memcpy (room->name, name, zone->name.len + 1);
    if (!zone_is_valid (zone))
        return none;
    FILE *in = open_in (folder, name);
    if (in == NULL)
        in = open_link (folder, name);
    uint8_t *file = in != NULL ? malloc (FILE_BYTES_MAX) : NULL;
    size_t len = file != NULL ? fread (file, 1, FILE_BYTES_MAX, in) : 0;
    struct span span = {.from = now - 10 * YEAR_S, .to = now + 20 * YEAR_S, .zone = zone, .room = room};
    bool fine = len > 0 && read_file (file, len, &span);
    free (file);
    if (in != NULL)
        fclose (in);
    zone->has_changes = zone->changes_count > 0;
    if (fine)
        return NULL;
    in = open_in (folder, "Etc/UTC");
    if (in == NULL)
        return "cannot be looked up: this machine has no zone files; install tzdata";
    fclose (in);
    return none;
}
