/* A rule divides time into periods: days, weeks, months or years. Each day of a period is tested against the BY parts,
 * and BYSETPOS then chooses among the days that pass. libical's iterator is not used, because it gives wrong days for
 * several forms, and because its search cannot be bounded. */
#include "router/worker/calendar_rule.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#define THURSDAY 3 /* the weekday of day 0 */

enum part {
    FREQ,
    UNTIL,
    COUNT,
    INTERVAL,
    WKST,
    BYDAY,
    BYMONTH,
    BYWEEKNO,
    BYYEARDAY,
    BYMONTHDAY,
    BYSETPOS,
    BYHOUR,
    BYMINUTE,
    BYSECOND,
    RSCALE,
    SKIP,
    PARTS
};
static const char *const part_names[] = {"FREQ", "UNTIL", "COUNT", "INTERVAL", "WKST", "BYDAY", "BYMONTH", "BYWEEKNO",
    "BYYEARDAY", "BYMONTHDAY", "BYSETPOS", "BYHOUR", "BYMINUTE", "BYSECOND", "RSCALE", "SKIP", NULL};
static const char *const frequency_names[] = {
    "SECONDLY", "MINUTELY", "HOURLY", "DAILY", "WEEKLY", "MONTHLY", "YEARLY", NULL};
static const char *const weekday_names[] = {"MO", "TU", "WE", "TH", "FR", "SA", "SU", NULL};

/* ---- dates */

struct date_parts {
    int year, month, month_day, year_day; /* each from 1 */
};

static struct date_parts parts_of (int64_t day)
{
    struct tm parts = {0};
    gmtime_r (&(time_t){day * CALENDAR_DAY_S}, &parts);
    return (struct date_parts){parts.tm_year + 1900, parts.tm_mon + 1, parts.tm_mday, parts.tm_yday + 1};
}

static int year_length (int year)
{
    return 365 + (year % 4 == 0 && (year % 100 != 0 || year % 400 == 0));
}

static int month_length (struct date_parts date)
{
    static const int lengths[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    return lengths[date.month - 1] + (date.month == 2 && year_length (date.year) == 366);
}

static struct date_parts next_date (struct date_parts date)
{
    if (date.month_day < month_length (date))
        return (struct date_parts){date.year, date.month, date.month_day + 1, date.year_day + 1};
    if (date.month < 12)
        return (struct date_parts){date.year, date.month + 1, 1, date.year_day + 1};
    return (struct date_parts){date.year + 1, 1, 1, 1};
}

/* From 0 to 6, in a week that begins on `week_start`. */
static int day_of_week (int64_t day, int week_start)
{
    return (int) ((day + THURSDAY - week_start) % 7 + 7) % 7;
}

/* ---- reading */

static void add_number (struct calendar_numbers *numbers, long number)
{
    numbers->count += !numbers->has[CALENDAR_RULE_NUMBER_MAX + number];
    numbers->has[CALENDAR_RULE_NUMBER_MAX + number] = true;
}

static bool has_number (const struct calendar_numbers *numbers, int number)
{
    return numbers->has[CALENDAR_RULE_NUMBER_MAX + number];
}

/* The position of the name in the list, or -1. */
static int find_name (const char *const names[], const char *name)
{
    for (int i = 0; names[i] != NULL; i++)
        if (strcasecmp (names[i], name) == 0)
            return i;
    return -1;
}

static bool read_number (const char *text, long least, long most, long *number)
{
    char *end;
    *number = strtol (text, &end, 10);
    return end != text && end[strspn (end, " ")] == '\0' && *number >= least && *number <= most;
}

static bool read_positive (const char *text, int64_t *positive)
{
    long number;
    bool is_valid = read_number (text, 1, INT32_MAX, &number);
    *positive = number;
    return is_valid;
}

static bool read_numbers (char *list, long least, long most, struct calendar_numbers *numbers)
{
    for (long number; list != NULL; add_number (numbers, number))
        if (!read_number (strsep (&list, ","), least, most, &number) || number == 0)
            return false;
    return true;
}

static bool read_weekdays (struct calendar_rule *rule, char *list)
{
    while (list != NULL) {
        char *name;
        long ordinal = strtol (strsep (&list, ","), &name, 10);
        int weekday = find_name (weekday_names, name + strspn (name, " "));
        if (weekday < 0 || ordinal < -53 || ordinal > 53)
            return false;
        add_number (&rule->weekdays[weekday], ordinal);
        rule->has_weekdays = true;
        rule->has_ordinals |= ordinal != 0;
    }
    return true;
}

/* Replaces the hour, minute or second of the repetitions. Several values would repeat within a day. */
static bool read_time_part (struct calendar_rule *rule, char *list, int64_t unit_s, long units)
{
    long number;
    bool is_second = unit_s == 1; /* which may be a leap second */
    if (!read_number (strsep (&list, ","), 0, units - 1 + is_second, &number))
        return false;
    rule->is_supported &= list == NULL;
    rule->has_own_times = true;
    rule->second += ((number < units ? number : units - 1) - rule->second / unit_s % units) * unit_s;
    return true;
}

static bool read_frequency (struct calendar_rule *rule, const char *name)
{
    int found = find_name (frequency_names, name), hourly = find_name (frequency_names, "HOURLY");
    rule->frequency = found > hourly ? (enum calendar_frequency) (found - hourly) : CALENDAR_WITHIN_DAY;
    rule->has_own_times |= rule->frequency == CALENDAR_WITHIN_DAY;
    return found >= 0;
}

static bool read_part (struct calendar_rule *rule, enum part part, char *value)
{
    switch (part) {
    case FREQ:
        return read_frequency (rule, value);
    case UNTIL:
        return rule->has_until = calendar_line_stamp (value, &rule->until);
    case COUNT:
        return read_positive (value, &rule->count);
    case INTERVAL:
        return read_positive (value, &rule->interval);
    case WKST:
        return (rule->week_start = find_name (weekday_names, value)) >= 0;
    case BYDAY:
        return read_weekdays (rule, value);
    case BYMONTH:
        return read_numbers (value, 1, 12, &rule->months);
    case BYWEEKNO:
        return read_numbers (value, -53, 53, &rule->weeks);
    case BYYEARDAY:
        return read_numbers (value, -366, 366, &rule->year_days);
    case BYMONTHDAY:
        return read_numbers (value, -31, 31, &rule->month_days);
    case BYSETPOS:
        return read_numbers (value, -366, 366, &rule->positions);
    case BYHOUR:
        return read_time_part (rule, value, 3600, 24);
    case BYMINUTE:
        return read_time_part (rule, value, 60, 60);
    case BYSECOND:
        return read_time_part (rule, value, 1, 60);
    default: /* RSCALE and SKIP are for other calendars (RFC 7529) */
        rule->is_supported &= part == SKIP && strcasecmp (value, "OMIT") == 0;
        return true;
    }
}

/* False for the combinations that the RFC forbids, and for those on which implementations differ. */
static bool has_supported_form (const struct calendar_rule *rule)
{
    if (rule->frequency == CALENDAR_YEARLY)
        return rule->weeks.count == 0 || (rule->has_weekdays && !rule->has_ordinals);
    if (rule->frequency == CALENDAR_WITHIN_DAY || rule->weeks.count > 0 || rule->year_days.count > 0)
        return false;
    if (rule->frequency == CALENDAR_MONTHLY)
        return true;
    return rule->positions.count == 0 && (rule->frequency == CALENDAR_DAILY || rule->month_days.count == 0);
}

/* A rule that names no days takes them from its start. */
static void add_defaults (struct calendar_rule *rule)
{
    int64_t day = calendar_day_of (rule->start_s);
    if (rule->has_weekdays || rule->month_days.count > 0 || rule->year_days.count > 0)
        return;
    if (rule->frequency == CALENDAR_WEEKLY) {
        add_number (&rule->weekdays[day_of_week (day, 0)], 0);
        rule->has_weekdays = true;
    }
    if (rule->frequency >= CALENDAR_MONTHLY)
        add_number (&rule->month_days, parts_of (day).month_day);
    if (rule->frequency == CALENDAR_YEARLY && rule->months.count == 0)
        add_number (&rule->months, parts_of (day).month);
}

bool calendar_rule_read (struct calendar_rule *rule, char *text, const struct calendar_stamp *start)
{
    bool has[PARTS] = {false};
    *rule = (struct calendar_rule){.is_supported = true,
        .start_s = start->local_s,
        .second = calendar_second_of_day (start->local_s),
        .interval = 1};
    while (text != NULL) {
        char *value = strsep (&text, ";");
        if (value[0] == '\0')
            continue;
        int part = find_name (part_names, strsep (&value, "="));
        if (part < 0 || value == NULL || has[part] || !read_part (rule, (enum part) part, value))
            return false;
        has[part] = true;
    }
    if (start->is_date)
        rule->second = 0;
    rule->is_supported &= has_supported_form (rule);
    add_defaults (rule);
    return has[FREQ] && !(has[COUNT] && has[UNTIL]);
}

/* ---- expanding */

/* Whether the part is absent, or names this one of `count`. */
static bool allows (const struct calendar_numbers *numbers, int number, int count)
{
    return numbers->count == 0 || has_number (numbers, number) || has_number (numbers, number - count - 1);
}

/* The same for a day among every seventh day of a month or year. */
static bool allows_seventh (const struct calendar_numbers *numbers, int day, int days)
{
    int number = (day + 6) / 7;
    return allows (numbers, number, number + (days - day) / 7);
}

/* A week belongs to the year that has its fourth day. */
static bool allows_week (const struct calendar_rule *rule, int64_t day, struct date_parts date)
{
    int fourth = date.year_day + 3 - day_of_week (day, rule->week_start), days = year_length (date.year);
    if (fourth < 1)
        return allows_seventh (&rule->weeks, fourth + year_length (date.year - 1), year_length (date.year - 1));
    if (fourth > days)
        return allows_seventh (&rule->weeks, fourth - days, year_length (date.year + 1));
    return allows_seventh (&rule->weeks, fourth, days);
}

static bool allows_weekday (const struct calendar_rule *rule, int64_t day, struct date_parts date)
{
    const struct calendar_numbers *ordinals = &rule->weekdays[day_of_week (day, 0)];
    bool ignores_ordinals = rule->frequency < CALENDAR_MONTHLY; /* where the RFC gives them no meaning */
    if (ordinals->count == 0 || has_number (ordinals, 0) || ignores_ordinals)
        return ordinals->count > 0 || !rule->has_weekdays;
    if (rule->frequency == CALENDAR_MONTHLY || rule->months.count > 0)
        return allows_seventh (ordinals, date.month_day, month_length (date));
    return allows_seventh (ordinals, date.year_day, year_length (date.year));
}

static bool allows_day (const struct calendar_rule *rule, int64_t day, struct date_parts date)
{
    return allows (&rule->months, date.month, 12) && allows (&rule->month_days, date.month_day, month_length (date)) &&
           allows_weekday (rule, day, date) && allows (&rule->year_days, date.year_day, year_length (date.year)) &&
           allows_week (rule, day, date);
}

struct period {
    int64_t first_day;
    int length;
};

/* The period that lies `shift` periods after that of the start. */
static struct period period_of (const struct calendar_rule *rule, int64_t shift)
{
    int64_t day = calendar_day_of (rule->start_s);
    if (rule->frequency == CALENDAR_DAILY)
        return (struct period){day + shift, 1};
    if (rule->frequency == CALENDAR_WEEKLY)
        return (struct period){day - day_of_week (day, rule->week_start) + 7 * shift, 7};
    struct date_parts date = parts_of (day);
    bool is_yearly = rule->frequency == CALENDAR_YEARLY;
    int64_t months = is_yearly ? 12 * shift : date.month - 1 + shift;
    if (months > 12 * 20000)
        return (struct period){INT64_MAX, 0};
    date.year += (int) (months / 12);
    date.month = (int) (months % 12) + 1;
    int64_t first_s = timegm (&(struct tm){.tm_year = date.year - 1900, .tm_mon = date.month - 1, .tm_mday = 1});
    return (struct period){calendar_day_of (first_s), is_yearly ? year_length (date.year) : month_length (date)};
}

/* Lists the days of the period that pass all BY parts but BYSETPOS, and returns their number. */
static int list_days (const struct calendar_rule *rule, struct period period, int64_t days[CALENDAR_RULE_NUMBER_MAX])
{
    struct date_parts date = parts_of (period.first_day);
    int count = 0;
    for (int i = 0; i < period.length; i++, date = next_date (date))
        if (allows_day (rule, period.first_day + i, date))
            days[count++] = period.first_day + i;
    return count;
}

/* The steps that the search up to that day takes at least. */
static int64_t least_steps (const struct calendar_rule *rule, int64_t last_day)
{
    int64_t step_days = rule->frequency == CALENDAR_DAILY ? 1 : rule->frequency == CALENDAR_WEEKLY ? 7 : 31;
    return rule->count > 0 ? 0 : (last_day - calendar_day_of (rule->start_s)) / step_days / rule->interval;
}

bool calendar_rule_expand (const struct calendar_rule *rule, int64_t last_day, int64_t *steps_left,
    void (*visit) (void *user, int64_t local_s), void *user)
{
    /* The start counts as the first occurrence, even if the rule does not name its day. */
    int64_t left = rule->count > 0 ? rule->count - 1 : INT64_MAX;
    if (least_steps (rule, last_day) > *steps_left)
        return false; /* and leave the steps to the other rules */
    for (int64_t shift = 0; left > 0; shift += rule->interval) {
        struct period period = period_of (rule, shift);
        int64_t days[CALENDAR_RULE_NUMBER_MAX], search_steps = (period.length + 30) / 31, found = 0;
        if (period.first_day > last_day)
            break;
        if (*steps_left <= 0)
            return false;
        int count = list_days (rule, period, days);
        for (int i = 0; i < count && left > 0 && days[i] <= last_day; i++) {
            int64_t local_s = days[i] * CALENDAR_DAY_S + rule->second;
            if (local_s <= rule->start_s || !allows (&rule->positions, i + 1, count))
                continue;
            visit (user, local_s);
            found++;
            left--;
        }
        *steps_left -= found > search_steps ? found : search_steps;
    }
    return true;
}
