/* libical accepts files that are cut off and nests components without a limit, so this file follows the outline itself.
 *
 * A feed is read in four steps:
 *   1. Check the outline, count the events, and find the VTIMEZONEs, which may follow the events that use them.
 *   2. Compare the events that share a UID (calendar_version.h).
 *   3. List the single events, some of which replace a repetition.
 *   4. List the repetitions of each series (calendar_series.h). */
#include "router/worker/calendar_feed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "router/worker/calendar_series.h"

#define NOT_A_CALENDAR "the answer is not a calendar; check that the address is the portal's iCalendar export link"
#define REPLACEMENTS_MAX 2000
#define DAY_MS (UINT64_C (1000) * CALENDAR_DAY_S)

enum component { OTHER, EVENT, ZONE };

struct reading {
    struct calendar_list list;
    struct calendar_zones zones;
    int64_t steps_left;
    size_t count, replacements_count;
    struct calendar_version *versions; /* of each event, in the order of the feed */
    struct calendar_version **sorted;
};

/* ---- the outline */

typedef void visit_component (struct reading *reading, enum component component, struct calendar_lines lines);

static enum component component_of (const char *line)
{
    return strcasecmp (line, "BEGIN:VEVENT") == 0 ? EVENT : strcasecmp (line, "BEGIN:VTIMEZONE") == 0 ? ZONE : OTHER;
}

/* Returns NULL, or why the text is not a whole calendar. Several calendars may follow each other. */
static const char *read_outline (struct reading *reading, struct calendar_lines lines, visit_component *visit)
{
    char line[CALENDAR_LINE_SIZE];
    size_t depth = 0, calendars = 0;
    enum component open = OTHER;
    const char *begin = NULL;
    for (const char *end = lines.at; calendar_line_next (&lines, line); end = lines.at) {
        if (depth == 0 && line[0] != '\0' && strcasecmp (line, "BEGIN:VCALENDAR") != 0)
            return calendars > 0 ? "the calendar is followed by something else" : NOT_A_CALENDAR;
        if ((component_of (line) == EVENT && depth != 1) ||
            (open == EVENT && depth == 2 && strcasecmp (line, "END:VCALENDAR") == 0))
            return "the calendar has an event that is not closed";
        if (calendar_line_begins (line) && ++depth == 2) {
            open = component_of (line);
            begin = lines.at;
        } else if (calendar_line_ends (line)) {
            if (depth == 2)
                visit (reading, open, (struct calendar_lines){begin, end});
            calendars += --depth == 0;
        }
    }
    return depth > 0 ? "the calendar is cut off" : calendars > 0 ? NULL : NOT_A_CALENDAR;
}

static void survey (struct reading *reading, enum component component, struct calendar_lines lines)
{
    reading->count += component == EVENT;
    if (component == ZONE)
        calendar_zones_define (&reading->zones, lines);
}

static void add_version (struct reading *reading, enum component component, struct calendar_lines lines)
{
    struct calendar_event event;
    if (component != EVENT)
        return;
    struct calendar_version *version = &reading->versions[reading->count];
    calendar_event_read (&event, lines, &reading->zones);
    calendar_version_init (version, &event);
    reading->sorted[reading->count++] = version;
}

/* ---- events */

static void check_replacement (struct reading *reading, const struct calendar_event *event)
{
    if (!event->has_recurrence_id)
        calendar_list_note_problem (&reading->list, event, "has no valid RECURRENCE-ID");
    else if (event->has_range)
        calendar_list_note_problem (&reading->list, event, "changes a range of repetitions, which is not supported");
    else if (++reading->replacements_count > REPLACEMENTS_MAX)
        calendar_list_note_problem (&reading->list, event, "is beyond the limit of 2,000 changed repetitions");
}

/* A replacement has the UID of the repetition that it replaces. */
static void add_replacement (
    struct reading *reading, const struct calendar_event *event, const struct calendar_version *version)
{
    struct calendar_time time = calendar_version_repetition (version);
    struct calendar_repetition repetition = calendar_list_repetition (version->series, &time);
    calendar_list_add (&reading->list, event, event->period, &repetition);
}

static void add_event (struct reading *reading, const struct calendar_version *version)
{
    struct calendar_event event;
    uint64_t overruns = reading->zones.overruns;
    calendar_event_read (&event, version->lines, &reading->zones);
    if (event.is_replacement)
        check_replacement (reading, &event);
    if (event.is_cancelled)
        reading->list.feed->skipped++;
    else if (event.problem != NULL)
        calendar_list_note_problem (&reading->list, &event, event.problem);
    else if (event.is_series)
        calendar_series_add (&reading->list, &reading->zones, &event, version, &reading->steps_left);
    else if (event.has_recurrence_id)
        add_replacement (reading, &event, version);
    else
        calendar_list_add (&reading->list, &event, event.period, NULL);
    if (reading->zones.overruns > overruns)
        calendar_list_note_problem (&reading->list, &event, "is beyond the limit of time zones in one feed");
}

static void add_events (struct reading *reading, bool takes_series)
{
    for (size_t i = 0; i < reading->count; i++) {
        const struct calendar_version *version = &reading->versions[i];
        if (version->is_series != takes_series)
            continue;
        if (version->is_superseded)
            reading->list.feed->skipped++;
        else
            add_event (reading, version);
    }
}

/* Returns NULL, or why the feed has no events. */
static const char *read_calendars (struct reading *reading, struct calendar_lines lines)
{
    const char *problem = read_outline (reading, lines, survey);
    if (problem != NULL || reading->count == 0)
        return problem;
    reading->versions = calloc (reading->count, sizeof *reading->versions);
    reading->sorted = calloc (reading->count, sizeof *reading->sorted);
    if (reading->versions == NULL || reading->sorted == NULL)
        return "maitre-worker has no memory left";
    reading->count = 0;
    (void) read_outline (reading, lines, add_version);
    calendar_versions_compare (reading->sorted, reading->count);
    add_events (reading, false);
    calendar_list_begin_series (&reading->list);
    add_events (reading, true);
    calendar_list_finish (&reading->list);
    return NULL;
}

void calendar_feed_read (struct calendar_feed *feed, const char *text, size_t len, uint32_t first_day)
{
    size_t mark_len = len >= 3 && memcmp (text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    struct reading reading = {.steps_left = CALENDAR_SERIES_STEPS_MAX};
    calendar_list_init (&reading.list, feed, first_day);
    calendar_zones_init (&reading.zones);
    const char *problem =
        len > 0 ? read_calendars (&reading, (struct calendar_lines){text + mark_len, text + len}) : NOT_A_CALENDAR;
    if (problem != NULL)
        snprintf (feed->error, sizeof feed->error, "%s", problem);
    calendar_zones_close (&reading.zones);
    free (reading.sorted);
    free (reading.versions);
}

/* ---- older cluster versions */

/* These versions convert every instant to the provider's zone, which must not happen to a written day. Midnight in UTC
 * may be a date. */
static uint64_t instant_without_minutes (bool has_minute, uint64_t time_ms)
{
    return has_minute || time_ms % DAY_MS == 0 ? 0 : time_ms;
}

void calendar_feed_downgrade (struct calendar_feed *feed, int version)
{
    feed->complete_until = version < 5 ? 0 : feed->complete_until;
    for (size_t i = 0; i < feed->count; i++) {
        struct maitred_portal_event *event = &feed->events[i];
        event->has_unknown_zone = event->unknown_zone = false;
        if (version == 5)
            continue;
        event->start_ms = instant_without_minutes (event->has_start_minute, event->start_ms);
        event->end_ms = instant_without_minutes (event->has_end_minute, event->end_ms);
        event->has_start_ms = event->start_ms > 0;
        event->has_end_ms = event->end_ms > 0;
        event->has_start_minute = event->has_end_minute = false;
        event->start_minute = event->end_minute = 0;
        if (version == 3)
            event->has_tentative = event->tentative = event->has_transparent = event->transparent = false;
    }
}
