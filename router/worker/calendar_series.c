#include "router/worker/calendar_series.h"

#include <stdlib.h>
#include <string.h>

#include "router/worker/calendar_rule.h"

#define HORIZON_DAYS 1100 /* for which a rule is followed */
#define INVALID_DATE "has an invalid date among its repetitions"

struct series {
    struct calendar_list *list;
    struct calendar_zones *zones;
    const struct calendar_event *event;
    const struct calendar_version *version;
    const struct calendar_time *start;
    int64_t *steps_left;
    int64_t first_day;   /* a repetition that starts earlier is past */
    int64_t *exclusions; /* the keys of days and times */
    size_t exclusions_count, exclusions_size;
};

static void note_problem (struct series *series, const char *problem)
{
    calendar_list_note_problem (series->list, series->event, problem);
}

/* ---- exclusions */

static int compare_keys (const void *left, const void *right)
{
    int64_t a = *(const int64_t *) left, b = *(const int64_t *) right;
    return (a > b) - (a < b);
}

static void exclude_key (struct series *series, int64_t key)
{
    if (series->exclusions_count == series->exclusions_size) {
        size_t size = 2 * series->exclusions_size + 16;
        int64_t *larger = realloc (series->exclusions, size * sizeof *larger);
        if (larger == NULL) {
            note_problem (series, CALENDAR_RULE_TOO_MANY);
            return;
        }
        series->exclusions = larger;
        series->exclusions_size = size;
    }
    series->exclusions[series->exclusions_count++] = key;
}

static bool has_exclusion (const struct series *series, int64_t key)
{
    return series->exclusions_count > 0 &&
           bsearch (&key, series->exclusions, series->exclusions_count, sizeof key, compare_keys) != NULL;
}

/* A date excludes its whole day. A time excludes the repetition that it names, and an RDATE that is written like it. */
static void exclude (struct series *series, const struct calendar_time *time)
{
    struct calendar_time repetition = calendar_time_repetition (series->start, time);
    exclude_key (series, calendar_time_key (&repetition));
    if (calendar_time_key (time) != calendar_time_key (&repetition))
        exclude_key (series, calendar_time_key (time));
}

static void exclude_replaced (struct series *series)
{
    const struct calendar_version *version = series->version;
    if (version->replacements_count > 0 && (int64_t) version->replacements_count > *series->steps_left) {
        note_problem (series, CALENDAR_RULE_TOO_MANY);
        return;
    }
    *series->steps_left -= (int64_t) version->replacements_count;
    for (size_t i = 0; i < version->replacements_count; i++)
        if (version->replacements[i]->has_time && !version->replacements[i]->is_superseded)
            exclude (series, &version->replacements[i]->time);
}

static const char *read_exclusions (struct series *series, char *line)
{
    struct calendar_form form = calendar_time_form (series->zones, line);
    const char *problem = NULL;
    for (char *list = calendar_line_value (line); list != NULL && *list != '\0';) {
        char *value = strsep (&list, ",");
        struct calendar_time time;
        if (calendar_time_read (strsep (&value, "/"), form, &time))
            exclude (series, &time);
        else
            problem = INVALID_DATE;
    }
    return problem;
}

/* ---- repetitions */

/* `time` is the start on the clock of the series, if that is known. `uid_day` is the day in the UID. */
static void add_period (
    struct series *series, struct calendar_period period, const struct calendar_time *time, int64_t uid_day)
{
    struct calendar_repetition repetition = calendar_list_repetition (series->version, time);
    int64_t day = calendar_time_has_clock_of (time, series->start) ? repetition.day : uid_day;
    repetition.day = uid_day;
    if (has_exclusion (series, repetition.key) || has_exclusion (series, calendar_time_day_key (day)))
        series->list->feed->skipped++;
    else
        calendar_list_add (series->list, series->event, period, &repetition);
}

static void add_start (struct series *series, const struct calendar_time *start)
{
    int64_t day = calendar_time_has_clock_of (start, series->start)
                      ? calendar_time_day (start)
                      : calendar_time_guess_day (series->start, &start->written);
    add_period (series, calendar_event_period_from (series->event, start), start, day);
}

/* An RDATE has its own time of day, unless it or the series is a date. */
static void add_date (struct series *series, const struct calendar_time *time)
{
    struct calendar_time start = *time;
    if (time->written.is_date || series->start->written.is_date)
        start = calendar_time_repetition (series->start, time);
    else
        (void) calendar_time_in_series (series->start, time, &start);
    add_start (series, &start);
}

/* An RDATE with its own end or duration stays on the clock on which it is written, and its UID needs no zone. */
static bool add_own_period (
    struct series *series, const struct calendar_time *start, const char *end, struct calendar_form form)
{
    struct calendar_period period = {.start = *start};
    struct calendar_time in_series = *start;
    struct calendar_duration duration;
    if (calendar_duration_read (end, &duration))
        period.end = calendar_time_add (start, duration);
    else if (!calendar_time_read (end, form, &period.end))
        return false;
    (void) calendar_time_in_series (series->start, start, &in_series);
    add_period (series, period, &in_series, calendar_time_guess_day (series->start, &start->written));
    return true;
}

static const char *read_dates (struct series *series, char *line)
{
    struct calendar_form form = calendar_time_form (series->zones, line);
    const char *problem = NULL;
    form.zone = form.zone != NULL ? form.zone : series->start->zone;
    for (char *list = calendar_line_value (line); list != NULL && *list != '\0';) {
        char *end = strsep (&list, ",");
        struct calendar_time start;
        if (!calendar_time_read (strsep (&end, "/"), form, &start) ||
            (end != NULL && !add_own_period (series, &start, end, form)))
            problem = INVALID_DATE;
        else if (end == NULL)
            add_date (series, &start);
    }
    return problem;
}

static void add_local_time (void *user, int64_t local_s)
{
    struct series *series = user;
    if (calendar_day_of (local_s) < series->first_day)
        return;
    struct calendar_time start = calendar_time_at (series->start, local_s);
    add_start (series, &start);
}

static const char *read_rule (struct series *series, char *line)
{
    struct calendar_rule rule;
    int64_t start_day = calendar_time_day (series->start), first_day = series->list->first_day;
    int64_t last_day = (start_day > first_day ? start_day : first_day) + HORIZON_DAYS;
    if (!calendar_rule_read (&rule, calendar_line_value (line), &series->start->written))
        return "has no valid rule for its repetitions";
    if (rule.has_until) {
        int64_t until_day = calendar_time_until_day (series->start, rule.second, &rule.until);
        last_day = until_day < last_day ? until_day : last_day;
    }
    if (last_day < series->first_day || last_day < start_day || (last_day == start_day && !rule.has_own_times))
        return NULL; /* a rule that has ended need not be supported */
    if (!rule.is_supported)
        return CALENDAR_RULE_UNSUPPORTED;
    return calendar_rule_expand (&rule, last_day, series->steps_left, add_local_time, series) ? NULL
                                                                                              : CALENDAR_RULE_TOO_MANY;
}

static const char *refuse (struct series *series, char *line)
{
    (void) series;
    (void) line;
    return CALENDAR_RULE_UNSUPPORTED;
}

/* Reads every line of the event that has this name and a value. `read` returns NULL, or what is wrong. */
static void read_lines (struct series *series, const char *name, const char *(*read) (struct series *, char *) )
{
    char line[CALENDAR_LINE_SIZE];
    for (struct calendar_lines lines = series->event->lines; calendar_line_next_property (&lines, line);) {
        if (!calendar_line_has_name (line, name) || *calendar_line_value (line) == '\0')
            continue;
        const char *problem = strlen (line) < CALENDAR_LINE_SIZE - 1 ? read (series, line) : CALENDAR_RULE_UNSUPPORTED;
        if (problem != NULL)
            note_problem (series, problem);
    }
}

/* A change of the clocks, or a rule's own time of day, can move the end of a repetition into the next day. */
static int64_t longest_days (const struct calendar_period *first)
{
    return calendar_time_day (&first->end) - calendar_time_day (&first->start) + !first->start.written.is_date;
}

void calendar_series_add (struct calendar_list *list, struct calendar_zones *zones, const struct calendar_event *event,
    const struct calendar_version *version, int64_t *steps_left)
{
    struct series series = {.list = list,
        .zones = zones,
        .event = event,
        .version = version,
        .start = &event->period.start,
        .steps_left = steps_left,
        .first_day = list->first_day - longest_days (&event->period)};
    exclude_replaced (&series);
    read_lines (&series, "EXRULE", refuse);
    read_lines (&series, "EXDATE", read_exclusions);
    if (series.exclusions_count > 0)
        qsort (series.exclusions, series.exclusions_count, sizeof *series.exclusions, compare_keys);
    read_lines (&series, "RDATE", read_dates);
    add_period (&series, event->period, series.start, calendar_time_day (series.start));
    read_lines (&series, "RRULE", read_rule);
    free (series.exclusions);
}
