#include "router/worker/calendar_rule.h"

#include <stdlib.h>
#include <time.h>

#define DAY_S 86400
#define ZONE_AHEAD_S_MAX 48600 /* the 24 hours below this cover the zones from Hawaii to New Zealand */
#define RULE_STEPS 100
#define FRUITLESS_STEPS 20000 /* libical searches centuries for a day that does not exist */

static int64_t seconds_of (struct icaltimetype time)
{
    return time.is_date ? 0 : (int64_t) time.hour * 3600 + (int64_t) time.minute * 60 + time.second;
}

static int64_t day_of (struct icaltimetype time)
{
    return timegm (&(struct tm){.tm_year = time.year - 1900, .tm_mon = time.month - 1, .tm_mday = time.day}) / DAY_S;
}

static struct icaltimetype date_of (int64_t day)
{
    struct tm parts;
    gmtime_r (&(time_t){day * DAY_S}, &parts);
    return (struct icaltimetype){
        .year = parts.tm_year + 1900, .month = parts.tm_mon + 1, .day = parts.tm_mday, .is_date = 1};
}

/* Feeds name their zones freely. But all repetitions have one local time of day, so a time in UTC fits only one day. */
int64_t calendar_rule_day (struct icaltimetype start, struct icaltimetype time)
{
    if (time.is_date || icaltime_is_utc (time) == icaltime_is_utc (start))
        return day_of (time);
    int64_t slack_s = icaltime_is_utc (time) ? ZONE_AHEAD_S_MAX : DAY_S - ZONE_AHEAD_S_MAX;
    return (day_of (time) * DAY_S + seconds_of (time) + slack_s - seconds_of (start)) / DAY_S;
}

/* UNTIL is the start of the last repetition, or the last second of a local day. */
static int64_t until_day (struct icaltimetype start, struct icaltimetype until)
{
    if (!until.is_date && icaltime_is_utc (until) == icaltime_is_utc (start))
        return day_of (until) - (seconds_of (until) < seconds_of (start));
    return calendar_rule_day (
        until.second == 59 ? (struct icaltimetype){.hour = 23, .minute = 59, .second = 59} : start, until);
}

/* False if the rule has several times in a day. */
static bool drop_times (struct icalrecurrencetype *parts)
{
    short *lists[] = {parts->by_hour, parts->by_minute, parts->by_second};
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
        if (lists[i][0] != ICAL_RECURRENCE_ARRAY_MAX && lists[i][1] != ICAL_RECURRENCE_ARRAY_MAX)
            return false;
        lists[i][0] = ICAL_RECURRENCE_ARRAY_MAX;
    }
    return parts->freq >= ICAL_DAILY_RECURRENCE;
}

/* Without BYMONTH, libical applies a yearly BYMONTHDAY to one month only. False if naming all could change the rule. */
static bool name_months (struct icalrecurrencetype *parts)
{
    const short end = ICAL_RECURRENCE_ARRAY_MAX;
    if (parts->freq != ICAL_YEARLY_RECURRENCE || parts->by_month_day[0] == end || parts->by_month[0] != end)
        return true;
    for (short month = 1; month <= 12; month++)
        parts->by_month[month - 1] = month;
    parts->by_month[12] = end;
    return parts->by_day[0] == end && parts->by_week_no[0] == end && parts->by_year_day[0] == end &&
           parts->by_set_pos[0] == end;
}

/* It counts by itself, because libical takes either COUNT or UNTIL, and UNTIL is what bounds its search. */
static const char *walk (
    const struct calendar_rule *rule, struct icalrecurrencetype *parts, int64_t last_day, int64_t *steps_left)
{
    int64_t day = day_of (rule->start), left = parts->count > 0 ? parts->count - 1 : INT64_MAX;
    int64_t step_days = parts->freq == ICAL_DAILY_RECURRENCE ? 1 : parts->freq == ICAL_WEEKLY_RECURRENCE ? 7 : 30;
    const char *too_many = "has more repetitions than one feed may have";
    if ((last_day - day) / step_days + RULE_STEPS > *steps_left)
        return too_many;
    parts->count = 0;
    parts->until = date_of (last_day);
    icalrecur_iterator *iterator = icalrecur_iterator_new (*parts, date_of (day));
    *steps_left -= iterator != NULL ? RULE_STEPS : FRUITLESS_STEPS;
    if (iterator == NULL)
        return "has no valid rule for its repetitions";
    while (left > 0 && day <= last_day && --*steps_left > 0) {
        struct icaltimetype next = icalrecur_iterator_next (iterator);
        int64_t next_day = icaltime_is_null_time (next) ? last_day + 1 : day_of (next);
        if (next_day > last_day && day == day_of (rule->start) && parts->freq >= ICAL_MONTHLY_RECURRENCE)
            *steps_left -= FRUITLESS_STEPS;
        if (next_day <= day)
            continue;
        *steps_left -= (next_day - day - 1) / step_days;
        day = next_day;
        left--;
        if (day >= rule->first_day && day <= last_day)
            rule->visit (rule->user, day);
    }
    icalrecur_iterator_free (iterator);
    return *steps_left > 0 ? NULL : too_many;
}

const char *calendar_rule_expand (const struct calendar_rule *rule, int64_t *steps_left)
{
    struct icalrecurrencetype parts = icalrecurrencetype_from_string (rule->text);
    bool has_other_calendar = parts.rscale != NULL;
    free (parts.rscale);
    parts.rscale = NULL;
    if (parts.freq == ICAL_NO_RECURRENCE)
        return "has no valid rule for its repetitions";
    int64_t last_day = icaltime_is_null_time (parts.until) ? rule->last_day : until_day (rule->start, parts.until);
    if (last_day < rule->first_day || last_day <= day_of (rule->start))
        return NULL;
    /* libical ignores BYSETPOS in days and weeks. */
    bool has_position = parts.freq < ICAL_MONTHLY_RECURRENCE && parts.by_set_pos[0] != ICAL_RECURRENCE_ARRAY_MAX;
    if (has_other_calendar || has_position || !drop_times (&parts) || !name_months (&parts))
        return "repeats in a way that is not supported";
    return walk (rule, &parts, last_day < rule->last_day ? last_day : rule->last_day, steps_left);
}
