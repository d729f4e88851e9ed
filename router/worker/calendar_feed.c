/* libical reads the properties of each event. It accepts files that are cut off and nests components without a limit,
 * so this file follows the outline itself, and passes on only the properties that matter.
 *
 * A feed with repeating events is read twice: first the single events, some of which replace a repetition, and then the
 * series. */
#include "router/worker/calendar_feed.h"

#include <libical/ical.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "router/worker/calendar_rule.h"
#include "schemas/formats/date.h"
#include "schemas/runtime/checksum.h"
#include "schemas/zone/zone_file.h"

#define LINE_SIZE 16384   /* of an unfolded line; the rest of a longer one is not read */
#define PROPERTY_LEN 2047 /* the same for a line that is passed to libical */
#define DAY_S 86400
#define DAY_MS (UINT64_C (1000) * DAY_S)
#define NOT_A_CALENDAR "the answer is not a calendar; check that the address is the portal's iCalendar export link"
#define LAST_DAY 2932896  /* 31 December 9999 */
#define HORIZON_DAYS 1100 /* for which a rule is followed */
#define SERIES_DAYS 65536 /* until the year 2149 */
#define REPLACEMENTS_MAX 2000

enum property {
    UID,
    SUMMARY,
    DESCRIPTION,
    STATUS,
    TRANSP,
    DTSTART,
    DTEND,
    DURATION,
    RECURRENCE_ID,
    RRULE,
    RDATE,
    PROPERTIES
};
static const char *const property_names[PROPERTIES] = {"UID", "SUMMARY", "DESCRIPTION", "STATUS", "TRANSP", "DTSTART",
    "DTEND", "DURATION", "RECURRENCE-ID", "RRULE", "RDATE"};

/* The lines of one event, each property at most once. */
struct source {
    char text[PROPERTIES * (PROPERTY_LEN + 3) + 64];
    size_t len;
    bool has[PROPERTIES];
    const char *begin, *end; /* all its lines in the feed */
};

struct reading {
    struct calendar_feed *feed;
    int64_t first_day, steps_left;
    int64_t cut_day; /* the first arrival of a repetition that was left out; INT64_MAX: none */
    bool has_series, reads_series;
    size_t singles_count; /* the events of the first pass */
    size_t replacements_count;
    struct replacement {
        uint64_t uid;
        struct icaltimetype time;
    } replacements[REPLACEMENTS_MAX];
};

/* ---- texts */

/* The length of the UTF-8 character at `at`; 0 if there is none. */
static size_t character_len (const unsigned char *at)
{
    size_t len = at[0] < 0x80 ? 1 : at[0] < 0xc2 ? 0 : at[0] < 0xe0 ? 2 : at[0] < 0xf0 ? 3 : at[0] < 0xf5 ? 4 : 0;
    for (size_t i = 1; i < len; i++)
        if ((at[i] & 0xc0) != 0x80)
            return 0;
    bool excluded = (at[0] == 0xe0 && at[1] < 0xa0) || (at[0] == 0xed && at[1] > 0x9f) ||
                    (at[0] == 0xf0 && at[1] < 0x90) || (at[0] == 0xf4 && at[1] > 0x8f);
    return excluded ? 0 : len;
}

/* Copies as many whole characters as fit. Returns NULL for an empty text. */
static const char *copy_text (const char *text, char *out, size_t size)
{
    size_t used = 0;
    for (const unsigned char *at = (const unsigned char *) (text != NULL ? text : ""); *at != '\0';) {
        size_t len = character_len (at);
        bool replaced = len == 0 || (*at < ' ' && *at != '\n') || *at == 0x7f;
        len = replaced ? 1 : len;
        if (used + len >= size)
            break;
        memcpy (out + used, replaced ? (const unsigned char *) "?" : at, len);
        used += len;
        at += len;
    }
    out[used] = '\0';
    return used > 0 ? out : NULL;
}

/* UIDs must stay distinct, so one that does not survive the copy is replaced by its hash. */
static const char *copy_uid (const char *uid, char *out, size_t size)
{
    const char *copy = copy_text (uid, out, size);
    if (copy != NULL && strcmp (copy, uid) != 0)
        snprintf (out, size, "%016llx", (unsigned long long) checksum64 (0, bytes_text (uid)));
    return copy;
}

/* Reads one unfolded line without the white space at its end, and returns where the next begins. */
static const char *read_line (const char *at, const char *end, char line[LINE_SIZE])
{
    size_t len = 0;
    for (; at < end; at++) {
        if (*at == '\r' || *at == '\n') {
            at += *at == '\r' && at + 1 < end && at[1] == '\n' ? 2 : 1;
            if (at == end || (*at != ' ' && *at != '\t'))
                break;
        } else if (len < LINE_SIZE - 1 && *at != '\0') {
            line[len++] = *at;
        }
    }
    while (len > 0 && (line[len - 1] == ' ' || line[len - 1] == '\t'))
        len--;
    line[len] = '\0';
    return at;
}

static bool has_name (const char *line, const char *name)
{
    return strcspn (line, ":;") == strlen (name) && strncasecmp (line, name, strlen (name)) == 0;
}

/* ---- one event */

struct moment {
    int64_t local_s; /* as it is written, counted as if it were UTC */
    bool utc;
};

static bool read_moment (struct icaltimetype time, struct moment *moment)
{
    bool plausible = time.year >= 1 && time.year <= 9999 && time.month >= 1 && time.month <= 12 && time.day >= 1 &&
                     time.day <= icaltime_days_in_month (time.month, time.year);
    if (!plausible || (!time.is_date && (time.hour < 0 || time.hour > 24 || time.minute < 0 || time.minute > 59 ||
                                            time.second < 0 || time.second > 60)))
        return false;
    int64_t seconds = time.is_date ? 0 : time.hour * 3600 + time.minute * 60 + time.second;
    long day = time.year < 1970 ? 0 : date_days (time.year, (unsigned) time.month, (unsigned) time.day);
    /* Some programs write a date as midnight in UTC, and a date must not go through a time zone. */
    *moment = (struct moment){(int64_t) day * DAY_S + seconds, seconds > 0 && icaltime_is_utc (time)};
    return day >= 0;
}

static bool read_duration (struct icaldurationtype length, struct moment *end)
{
    end->local_s += ((int64_t) length.weeks * 7 + length.days) * DAY_S + (int64_t) length.hours * 3600 +
                    (int64_t) length.minutes * 60 + length.seconds;
    return !length.is_neg;
}

/* Returns NULL, or what is wrong. libical drops a property that it cannot read. */
static const char *read_period (icalcomponent *event, const struct source *source, struct moment period[2])
{
    const icalproperty *start = icalcomponent_get_first_property (event, ICAL_DTSTART_PROPERTY);
    const icalproperty *end = icalcomponent_get_first_property (event, ICAL_DTEND_PROPERTY);
    const icalproperty *duration = icalcomponent_get_first_property (event, ICAL_DURATION_PROPERTY);
    if (start == NULL || !read_moment (icalproperty_get_dtstart (start), &period[0]))
        return "has no valid start";
    period[1] = period[0];
    if (source->has[DTEND]
            ? end == NULL || !read_moment (icalproperty_get_dtend (end), &period[1])
            : source->has[DURATION] &&
                  (duration == NULL || !read_duration (icalproperty_get_duration (duration), &period[1])))
        return "has no valid end";
    if (period[1].local_s / DAY_S > LAST_DAY)
        return "has no valid end";
    return NULL;
}

static void note_problem (struct calendar_feed *feed, icalcomponent *event, const char *problem)
{
    char uid[61];
    const char *name = copy_text (event != NULL ? icalcomponent_get_uid (event) : NULL, uid, sizeof uid);
    if (feed->error[0] == '\0')
        snprintf (feed->error, sizeof feed->error, "%s%s %s; nothing is freed until the feed is corrected",
            name != NULL ? "the event " : "an event", name != NULL ? name : "", problem);
}

static uint64_t uid_hash (icalcomponent *event)
{
    const char *uid = icalcomponent_get_uid (event);
    return uid != NULL ? checksum64 (0, bytes_text (uid)) : 0;
}

static const char *zone_name (icalcomponent *event, icalproperty_kind kind)
{
    icalproperty *property = icalcomponent_get_first_property (event, kind);
    if (property == NULL)
        property = icalcomponent_get_first_property (event, ICAL_DTSTART_PROPERTY);
    const icalparameter *zone = icalproperty_get_first_parameter (property, ICAL_TZID_PARAMETER);
    return zone != NULL ? icalparameter_get_tzid (zone) : NULL;
}

/* False if tzdata has no such zone. A time that the clocks skip has the offset before the gap (RFC 5545, 3.3.5). */
static bool convert_to_utc (const char *name, int64_t day, int64_t minute, uint64_t *time_ms)
{
    struct zone_room room;
    struct time_zone zone;
    int64_t local_s = day * DAY_S + minute * 60, times[2];
    if (name[0] == '\0' || day < 1 || day >= SERIES_DAYS || zone_file_read (name, local_s, &room, &zone) != NULL)
        return false;
    if (zone_times (&zone, local_s, times) == 0)
        times[0] = local_s - zone_offset (&zone, local_s - DAY_S);
    *time_ms = (uint64_t) times[0] * 1000;
    return true;
}

/* Runs last, so that only the events that are kept read a zone's file. */
static void apply_zones (struct calendar_feed *feed)
{
    for (size_t i = 0; i < feed->count; i++) {
        struct maitred_portal_event *event = &feed->events[i];
        if (!event->has_start_minute && !event->has_end_minute)
            continue;
        if (!event->has_start_ms &&
            convert_to_utc (feed->texts[i].zones[0], event->arrival, event->start_minute, &event->start_ms))
            event->has_start_ms = event->has_start_minute = true;
        if (!event->has_end_ms &&
            convert_to_utc (feed->texts[i].zones[1], event->departure, event->end_minute, &event->end_ms))
            event->has_end_ms = event->has_end_minute = true;
    }
}

static void put_event (struct calendar_feed *feed, size_t at, icalcomponent *event, const struct moment period[2])
{
    struct calendar_feed_texts *texts = &feed->texts[at];
    const icalproperty *transp = icalcomponent_get_first_property (event, ICAL_TRANSP_PROPERTY);
    bool transparent = transp != NULL && icalproperty_get_transp (transp) == ICAL_TRANSP_TRANSPARENT;
    bool tentative = icalcomponent_get_status (event) == ICAL_STATUS_TENTATIVE;
    (void) copy_text (zone_name (event, ICAL_DTSTART_PROPERTY), texts->zones[0], sizeof texts->zones[0]);
    (void) copy_text (zone_name (event, ICAL_DTEND_PROPERTY), texts->zones[1], sizeof texts->zones[1]);
    feed->events[at] = (struct maitred_portal_event){
        .uid = copy_uid (icalcomponent_get_uid (event), texts->uid, sizeof texts->uid),
        .summary = copy_text (icalcomponent_get_summary (event), texts->summary, sizeof texts->summary),
        .description = copy_text (icalcomponent_get_description (event), texts->description, sizeof texts->description),
        .arrival = (uint32_t) (period[0].local_s / DAY_S),
        .departure = (uint32_t) (period[1].local_s / DAY_S),
        .has_start_ms = period[0].utc,
        .start_ms = period[0].utc ? (uint64_t) period[0].local_s * 1000 : 0,
        .has_end_ms = period[1].utc,
        .end_ms = period[1].utc ? (uint64_t) period[1].local_s * 1000 : 0,
        .has_start_minute = !period[0].utc && period[0].local_s % DAY_S > 0,
        .start_minute = period[0].utc ? 0 : (uint32_t) (period[0].local_s % DAY_S / 60),
        .has_end_minute = !period[1].utc && period[1].local_s % DAY_S > 0,
        .end_minute = period[1].utc ? 0 : (uint32_t) (period[1].local_s % DAY_S / 60),
        .has_tentative = tentative,
        .tentative = tentative,
        .has_transparent = transparent,
        .transparent = transparent};
}

/* In a full list, a repetition takes the position of the latest one. Returns feed->count if none is later. */
static size_t find_later_repetition (const struct reading *reading, int64_t arrival)
{
    const struct calendar_feed *feed = reading->feed;
    size_t found = feed->count;
    for (size_t i = reading->singles_count; reading->reads_series && i < feed->count; i++)
        if (feed->events[i].arrival > arrival) {
            arrival = feed->events[i].arrival;
            found = i;
        }
    return found;
}

/* `series_day` gives each repetition a UID of its own; it is negative for an event that belongs to no series. */
static void add_event (struct reading *reading, icalcomponent *event, const struct moment period[2], int64_t series_day)
{
    struct calendar_feed *feed = reading->feed;
    int64_t arrival = period[0].local_s / DAY_S, departure = period[1].local_s / DAY_S;
    if (arrival < reading->first_day && departure < reading->first_day) {
        feed->skipped++;
        return;
    }
    if (departure < arrival || departure > LAST_DAY) {
        note_problem (feed, event, departure < arrival ? "ends before it starts" : "has no valid end");
        return;
    }
    bool is_full = feed->count == CALENDAR_FEED_EVENTS_MAX;
    size_t at = is_full ? find_later_repetition (reading, arrival) : feed->count++;
    if (is_full && reading->reads_series) {
        int64_t omitted = at < feed->count ? feed->events[at].arrival : arrival;
        reading->cut_day = omitted < reading->cut_day ? omitted : reading->cut_day;
    } else if (is_full) {
        note_problem (feed, event, "is beyond the limit of 400 current events");
    }
    if (at == CALENDAR_FEED_EVENTS_MAX)
        return;
    put_event (feed, at, event, period);
    if (series_day >= 0)
        snprintf (feed->texts[at].uid, sizeof feed->texts[at].uid, "%016llx/%lld",
            (unsigned long long) uid_hash (event), (long long) series_day);
}

/* ---- series */

struct series {
    struct reading *reading;
    icalcomponent *event;
    const struct moment *period; /* of its first occurrence */
    struct icaltimetype start;
    uint8_t settled[SERIES_DAYS / 8]; /* a bit for each day that is listed, excluded or replaced */
};

/* False if the day was settled before. */
static bool settle_day (struct series *series, int64_t day)
{
    if (day < 0 || day >= SERIES_DAYS || (series->settled[day / 8] & 1U << day % 8) != 0)
        return false;
    series->settled[day / 8] |= (uint8_t) (1U << day % 8);
    return true;
}

static void add_repetition (void *user, int64_t day)
{
    struct series *series = user;
    struct moment period[2] = {series->period[0], series->period[1]};
    int64_t shift_s = (day - period[0].local_s / DAY_S) * DAY_S;
    period[0].local_s += shift_s;
    period[1].local_s += shift_s;
    if (settle_day (series, day))
        add_event (series->reading, series->event, period, day);
    else
        series->reading->feed->skipped++;
}

/* One value of EXDATE or RDATE. The latter may have its own end or duration after a slash. */
static bool read_date (struct series *series, char *text, bool excludes)
{
    struct icaltimetype time = icaltime_from_string (strsep (&text, "/"));
    struct moment period[2];
    if (!read_moment (time, &period[0]))
        return false;
    int64_t day = calendar_rule_day (series->start, time);
    period[1] = period[0];
    if (excludes)
        (void) settle_day (series, day);
    else if (text == NULL)
        add_repetition (series, day);
    else if (text[0] == 'P' ? !read_duration (icaldurationtype_from_string (text), &period[1])
                            : !read_moment (icaltime_from_string (text), &period[1]))
        return false;
    else if (settle_day (series, day))
        add_event (series->reading, series->event, period, day);
    return true;
}

static const char *read_rule (struct series *series, const char *text)
{
    int64_t first_day = series->reading->first_day, arrival = series->period[0].local_s / DAY_S;
    const struct calendar_rule rule = {.text = text,
        .start = series->start,
        .first_day = first_day - (series->period[1].local_s / DAY_S - arrival),
        .last_day = (arrival > first_day ? arrival : first_day) + HORIZON_DAYS,
        .visit = add_repetition,
        .user = series};
    return calendar_rule_expand (&rule, &series->reading->steps_left);
}

/* Reads every line of the event that has this name. */
static void read_recurrence (struct series *series, const struct source *source, const char *name)
{
    char line[LINE_SIZE];
    for (const char *at = source->begin; at < source->end;) {
        at = read_line (at, source->end, line);
        if (!has_name (line, name))
            continue;
        char *colon = strrchr (line, ':'), *values = colon != NULL ? colon + 1 : line;
        const char *problem = NULL;
        if (strlen (line) == LINE_SIZE - 1 || has_name (line, "EXRULE"))
            problem = "repeats in a way that is not supported";
        else if (has_name (line, "RRULE"))
            problem = read_rule (series, values);
        else
            while (values != NULL && *values != '\0')
                if (!read_date (series, strsep (&values, ","), has_name (line, "EXDATE")))
                    problem = "has an invalid date among its repetitions";
        if (problem != NULL)
            note_problem (series->reading->feed, series->event, problem);
    }
}

static void add_series (
    struct reading *reading, const struct source *source, icalcomponent *event, const struct moment period[2])
{
    struct series series = {reading, event, period,
        .start = icalproperty_get_dtstart (icalcomponent_get_first_property (event, ICAL_DTSTART_PROPERTY))};
    uint64_t uid = uid_hash (event);
    for (size_t i = 0; i < reading->replacements_count && uid != 0; i++)
        if (reading->replacements[i].uid == uid && reading->steps_left-- > 0)
            (void) settle_day (&series, calendar_rule_day (series.start, reading->replacements[i].time));
    read_recurrence (&series, source, "EXRULE");
    read_recurrence (&series, source, "EXDATE");
    read_recurrence (&series, source, "RDATE");
    add_repetition (&series, period[0].local_s / DAY_S);
    read_recurrence (&series, source, "RRULE");
}

/* Records which repetition an event with a RECURRENCE-ID replaces, and returns its day, or -1. */
static int64_t note_replacement (struct reading *reading, icalcomponent *event)
{
    icalproperty *property = icalcomponent_get_first_property (event, ICAL_RECURRENCEID_PROPERTY);
    struct moment moment;
    if (property == NULL || !read_moment (icalproperty_get_recurrenceid (property), &moment)) {
        note_problem (reading->feed, event, "has no valid RECURRENCE-ID");
        return -1;
    }
    if (icalproperty_get_first_parameter (property, ICAL_RANGE_PARAMETER) != NULL)
        note_problem (reading->feed, event, "changes a range of repetitions, which is not supported");
    if (reading->replacements_count == REPLACEMENTS_MAX)
        note_problem (reading->feed, event, "is beyond the limit of 2,000 changed repetitions");
    else
        reading->replacements[reading->replacements_count++] =
            (struct replacement){uid_hash (event), icalproperty_get_recurrenceid (property)};
    return moment.local_s / DAY_S;
}

/* ---- the outline */

static void read_event (struct reading *reading, struct source *source)
{
    struct moment period[2] = {{0}};
    bool is_series = (source->has[RRULE] || source->has[RDATE]) && !source->has[RECURRENCE_ID];
    reading->has_series |= is_series;
    if (is_series != reading->reads_series)
        return;
    snprintf (source->text + source->len, sizeof source->text - source->len, "END:VEVENT\r\n");
    icalcomponent *event = icalparser_parse_string (source->text);
    if (event == NULL) {
        note_problem (reading->feed, NULL, "cannot be read");
        return;
    }
    const char *problem = read_period (event, source, period);
    int64_t series_day = source->has[RECURRENCE_ID] ? note_replacement (reading, event) : -1;
    if (icalcomponent_get_status (event) == ICAL_STATUS_CANCELLED)
        reading->feed->skipped++;
    else if (problem != NULL)
        note_problem (reading->feed, event, problem);
    else if (is_series)
        add_series (reading, source, event, period);
    else
        add_event (reading, event, period, series_day);
    icalcomponent_free (event);
}

static void keep_line (struct source *source, const char *line)
{
    for (enum property i = 0; i < PROPERTIES; i++) {
        if (source->has[i] || !has_name (line, property_names[i]))
            continue;
        source->has[i] = true;
        if (i < RRULE)
            source->len +=
                (size_t) snprintf (source->text + source->len, PROPERTY_LEN + 3, "%.*s\r\n", PROPERTY_LEN, line);
    }
}

/* Returns NULL, or why the text is not a whole calendar. Several calendars may follow each other. */
static const char *read_outline (struct reading *reading, const char *at, const char *end)
{
    struct source source = {.len = 0};
    char line[LINE_SIZE];
    size_t depth = 0, calendars = 0;
    bool in_event = false;
    while (at < end) {
        at = read_line (at, end, line);
        bool begins_event = strcasecmp (line, "BEGIN:VEVENT") == 0;
        if (depth == 0 && line[0] != '\0' && strcasecmp (line, "BEGIN:VCALENDAR") != 0)
            return calendars > 0 ? "the calendar is followed by something else" : NOT_A_CALENDAR;
        if ((begins_event && depth != 1) || (in_event && depth == 2 && strcasecmp (line, "END:VCALENDAR") == 0))
            return "the calendar has an event that is not closed";
        if (begins_event) {
            memset (source.has, 0, sizeof source.has);
            source.len = (size_t) snprintf (source.text, sizeof source.text, "BEGIN:VEVENT\r\n");
            source.begin = at;
            in_event = true;
        }
        if (strncasecmp (line, "BEGIN:", strlen ("BEGIN:")) == 0) {
            depth++;
        } else if (strncasecmp (line, "END:", strlen ("END:")) == 0) {
            source.end = at;
            if (in_event && depth == 2)
                read_event (reading, &source);
            in_event = in_event && depth > 2;
            calendars += --depth == 0;
        } else if (in_event && depth == 2) {
            keep_line (&source, line);
        }
    }
    return depth > 0 ? "the calendar is cut off" : calendars > 0 ? NULL : NOT_A_CALENDAR;
}

void calendar_feed_read (struct calendar_feed *feed, const char *text, size_t len, uint32_t first_day)
{
    size_t mark_len = len >= 3 && memcmp (text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    feed->count = feed->skipped = 0;
    feed->complete_until = 0;
    feed->error[0] = '\0';
    struct reading reading = {
        .feed = feed, .first_day = first_day, .steps_left = CALENDAR_RULE_STEPS_MAX, .cut_day = INT64_MAX};
    const char *problem = len > 0 ? read_outline (&reading, text + mark_len, text + len) : NOT_A_CALENDAR;
    if (problem == NULL && reading.has_series) {
        reading.reads_series = true;
        reading.singles_count = feed->count;
        problem = read_outline (&reading, text + mark_len, text + len);
    }
    if (problem == NULL && feed->error[0] == '\0' && reading.cut_day != INT64_MAX) {
        feed->complete_until = reading.cut_day > 0 ? (uint32_t) reading.cut_day - 1 : 0;
        strftime (feed->error, sizeof feed->error,
            "repetitions beyond the limit of 400 events are left out from %F on; only earlier nights are freed",
            gmtime_r (&(time_t){reading.cut_day * DAY_S}, &(struct tm){0}));
    }
    apply_zones (feed);
    if (problem == NULL)
        return;
    feed->count = feed->skipped = 0;
    snprintf (feed->error, sizeof feed->error, "%s", problem);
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
    feed->complete_until = 0;
    for (size_t i = 0; i < feed->count; i++) {
        struct maitred_portal_event *event = &feed->events[i];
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
