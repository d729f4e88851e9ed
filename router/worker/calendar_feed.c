/* libical reads the properties of each event. It accepts files that are cut off and nests components without a limit,
 * so this file follows the outline itself, and passes on only the properties that matter. */
#include "router/worker/calendar_feed.h"

#include <libical/ical.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "schemas/formats/date.h"
#include "schemas/runtime/checksum.h"

#define LINE_SIZE 2048 /* of an unfolded line; the rest of a longer one is not read */
#define DAY_S 86400
#define NOT_A_CALENDAR "the answer is not a calendar; check that the address is the portal's iCalendar export link"
#define LAST_DAY 2932896 /* 31 December 9999 */

enum property { UID, SUMMARY, DESCRIPTION, STATUS, TRANSP, DTSTART, DTEND, DURATION, RRULE, RDATE, PROPERTIES };
static const char *const property_names[PROPERTIES] = {
    "UID", "SUMMARY", "DESCRIPTION", "STATUS", "TRANSP", "DTSTART", "DTEND", "DURATION", "RRULE", "RDATE"};

static const char repeats[] = "repeats, which is not supported";

/* The lines of one event, each property at most once. */
struct source {
    char text[PROPERTIES * (LINE_SIZE + 2) + 64];
    size_t len;
    bool has[PROPERTIES];
    char until[9]; /* the date in the UNTIL of its RRULE, or empty */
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

static bool read_duration (const icalproperty *property, struct moment *end)
{
    struct icaldurationtype length = icalproperty_get_duration (property);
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
    if (source->has[DTEND] ? end == NULL || !read_moment (icalproperty_get_dtend (end), &period[1])
                           : source->has[DURATION] && (duration == NULL || !read_duration (duration, &period[1])))
        return "has no valid end";
    if (period[1].local_s / DAY_S > LAST_DAY)
        return "has no valid end";
    return source->has[RRULE] || source->has[RDATE] ? repeats : NULL;
}

static void note_problem (struct calendar_feed *feed, icalcomponent *event, const char *problem)
{
    char uid[61];
    const char *name = copy_text (event != NULL ? icalcomponent_get_uid (event) : NULL, uid, sizeof uid);
    if (feed->error[0] == '\0')
        snprintf (feed->error, sizeof feed->error, "%s%s %s; nothing is freed until the feed is corrected",
            name != NULL ? "the event " : "an event", name != NULL ? name : "", problem);
}

static void add_event (struct calendar_feed *feed, icalcomponent *event, const struct moment period[2])
{
    struct calendar_feed_texts *texts = &feed->texts[feed->count];
    const icalproperty *transp = icalcomponent_get_first_property (event, ICAL_TRANSP_PROPERTY);
    bool transparent = transp != NULL && icalproperty_get_transp (transp) == ICAL_TRANSP_TRANSPARENT;
    bool tentative = icalcomponent_get_status (event) == ICAL_STATUS_TENTATIVE;
    feed->events[feed->count++] = (struct maitred_portal_event){
        .uid = copy_uid (icalcomponent_get_uid (event), texts->uid, sizeof texts->uid),
        .summary = copy_text (icalcomponent_get_summary (event), texts->summary, sizeof texts->summary),
        .description = copy_text (icalcomponent_get_description (event), texts->description, sizeof texts->description),
        .arrival = (uint32_t) (period[0].local_s / DAY_S),
        .departure = (uint32_t) (period[1].local_s / DAY_S),
        .has_start_ms = period[0].utc,
        .start_ms = period[0].utc ? (uint64_t) period[0].local_s * 1000 : 0,
        .has_end_ms = period[1].utc,
        .end_ms = period[1].utc ? (uint64_t) period[1].local_s * 1000 : 0,
        .has_tentative = tentative,
        .tentative = tentative,
        .has_transparent = transparent,
        .transparent = transparent};
}

/* Whether the last repetition of an event has ended before that day. */
static bool has_stopped_repeating (const struct source *source, const struct moment period[2], uint32_t first_day)
{
    struct moment until;
    int64_t length_s = period[1].local_s - period[0].local_s, limit_s = ((int64_t) first_day - 1) * DAY_S;
    return source->has[RRULE] && !source->has[RDATE] && strspn (source->until, "0123456789") == 8 &&
           read_moment (icaltime_from_string (source->until), &until) && period[1].local_s < limit_s &&
           until.local_s + length_s < limit_s;
}

static void read_event (struct calendar_feed *feed, struct source *source, uint32_t first_day)
{
    struct moment period[2] = {{0}};
    snprintf (source->text + source->len, sizeof source->text - source->len, "END:VEVENT\r\n");
    icalcomponent *event = icalparser_parse_string (source->text);
    const char *problem = event != NULL ? read_period (event, source, period) : "cannot be read";
    int64_t arrival = period[0].local_s / DAY_S, departure = period[1].local_s / DAY_S;
    if ((event != NULL && icalcomponent_get_status (event) == ICAL_STATUS_CANCELLED) ||
        (problem == NULL && arrival < first_day && departure < first_day) ||
        (problem == repeats && has_stopped_repeating (source, period, first_day)))
        feed->skipped++;
    else if (problem != NULL || departure < arrival)
        note_problem (feed, event, problem != NULL ? problem : "ends before it starts");
    else if (feed->count == CALENDAR_FEED_EVENTS_MAX)
        note_problem (feed, event, "is beyond the limit of 400 current events");
    else
        add_event (feed, event, period);
    if (event != NULL)
        icalcomponent_free (event);
}

/* ---- the outline */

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

static void keep_line (struct source *source, const char *line)
{
    size_t name_len = strcspn (line, ":;");
    for (enum property i = 0; i < PROPERTIES; i++) {
        if (source->has[i] || strlen (property_names[i]) != name_len ||
            strncasecmp (line, property_names[i], name_len) != 0)
            continue;
        source->has[i] = true;
        if (i == RRULE) {
            const char *until = strstr (line, "UNTIL=");
            snprintf (source->until, sizeof source->until, "%.8s", until != NULL ? until + strlen ("UNTIL=") : "");
        }
        if (i < RRULE)
            source->len += (size_t) snprintf (source->text + source->len, LINE_SIZE + 2, "%s\r\n", line);
    }
}

/* Returns NULL, or why the text is not a whole calendar. Several calendars may follow each other. */
static const char *read_outline (struct calendar_feed *feed, const char *at, const char *end, uint32_t first_day)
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
            in_event = true;
        }
        if (strncasecmp (line, "BEGIN:", strlen ("BEGIN:")) == 0) {
            depth++;
        } else if (strncasecmp (line, "END:", strlen ("END:")) == 0) {
            if (in_event && depth == 2)
                read_event (feed, &source, first_day);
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
    feed->error[0] = '\0';
    const char *problem = len > 0 ? read_outline (feed, text + mark_len, text + len, first_day) : NOT_A_CALENDAR;
    if (problem == NULL)
        return;
    feed->count = feed->skipped = 0;
    snprintf (feed->error, sizeof feed->error, "%s", problem);
}
