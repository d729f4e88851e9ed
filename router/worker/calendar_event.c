/* libical reads the texts of an event. It gets only the properties that matter, each once and of a bounded length. */
#include "router/worker/calendar_event.h"

#include <libical/ical.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/runtime/checksum.h"

#define PROPERTY_LEN 2047 /* of a line that is passed to libical */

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
    SEQUENCE,
    RRULE,
    RDATE,
    PROPERTIES
};
static const char *const property_names[PROPERTIES] = {"UID", "SUMMARY", "DESCRIPTION", "STATUS", "TRANSP", "DTSTART",
    "DTEND", "DURATION", "RECURRENCE-ID", "SEQUENCE", "RRULE", "RDATE"};

struct source {
    bool has[PROPERTIES], is_valid[PROPERTIES];
    size_t len;
    char text[(TRANSP + 1) * (PROPERTY_LEN + 3) + 64]; /* for libical */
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

void calendar_event_copy_text (const char *text, char *out, size_t size)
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
}

/* UIDs must stay distinct, so one that does not survive the copy is replaced by its hash. */
static void copy_uid (struct calendar_event *event, const char *uid)
{
    event->uid_hash = uid != NULL ? checksum64 (0, bytes_text (uid)) : 0;
    calendar_event_copy_text (uid, event->name, sizeof event->name);
    calendar_event_copy_text (uid, event->uid, sizeof event->uid);
    if (uid != NULL && strcmp (event->uid, uid) != 0)
        snprintf (event->uid, sizeof event->uid, "%016llx", (unsigned long long) event->uid_hash);
}

static bool read_texts (struct calendar_event *event, struct source *source)
{
    snprintf (source->text + source->len, sizeof source->text - source->len, "END:VEVENT\r\n");
    icalcomponent *parsed = icalparser_parse_string (source->text);
    if (parsed == NULL)
        return false;
    const icalproperty *transp = icalcomponent_get_first_property (parsed, ICAL_TRANSP_PROPERTY);
    copy_uid (event, icalcomponent_get_uid (parsed));
    calendar_event_copy_text (icalcomponent_get_summary (parsed), event->summary, sizeof event->summary);
    calendar_event_copy_text (icalcomponent_get_description (parsed), event->description, sizeof event->description);
    event->is_cancelled = icalcomponent_get_status (parsed) == ICAL_STATUS_CANCELLED;
    event->is_tentative = icalcomponent_get_status (parsed) == ICAL_STATUS_TENTATIVE;
    event->is_transparent = transp != NULL && icalproperty_get_transp (transp) == ICAL_TRANSP_TRANSPARENT;
    icalcomponent_free (parsed);
    return true;
}

/* ---- times */

/* The end keeps its local time across a change of the clocks, so that a guest still leaves at the written hour. */
static struct calendar_time end_from (const struct calendar_event *event, const struct calendar_time *start)
{
    const struct calendar_period *first = &event->period;
    bool is_exact =
        first->start.has_instant && first->end.has_instant && !calendar_time_has_clock_of (&first->end, &first->start);
    int64_t length_s = is_exact ? first->end.instant_s - first->start.instant_s
                                : first->end.written.local_s - first->start.written.local_s;
    struct calendar_time exact = calendar_time_add (start, (struct calendar_duration){.seconds = length_s});
    if (!calendar_time_has_clock_of (start, &first->start))
        return exact;
    if (is_exact)
        return exact.has_instant ? calendar_time_convert (&exact, &first->end) : exact;
    struct calendar_time end = calendar_time_at (&first->end, start->written.local_s + length_s);
    bool is_reversed_by_change =
        start->has_instant && end.has_instant && end.instant_s < start->instant_s && length_s >= 0;
    return is_reversed_by_change ? exact : end;
}

struct calendar_period calendar_event_period_from (
    const struct calendar_event *event, const struct calendar_time *start)
{
    return (struct calendar_period){
        *start, event->has_end ? end_from (event, start) : calendar_time_add (start, event->duration)};
}

/* Returns NULL, or what is wrong. */
static const char *complete_period (struct calendar_event *event, const struct source *source)
{
    if (!source->is_valid[DTSTART])
        return "has no valid start";
    event->has_end = source->has[DTEND];
    if (event->has_end ? !source->is_valid[DTEND] : source->has[DURATION] && !source->is_valid[DURATION])
        return "has no valid end";
    if (!event->has_end)
        event->period.end = calendar_time_add (&event->period.start, event->duration);
    return calendar_time_day (&event->period.end) > CALENDAR_EVENT_LAST_DAY ? "has no valid end" : NULL;
}

/* ---- properties */

static bool read_sequence (const char *text, int64_t *sequence)
{
    char *end;
    long long number = strtoll (text, &end, 10);
    bool is_valid = end != text && *end == '\0' && number >= 0;
    *sequence = is_valid ? number : CALENDAR_EVENT_NO_SEQUENCE;
    return is_valid;
}

/* False if the value is not valid. */
static bool read_value (struct calendar_event *event, enum property property, char *line, struct calendar_zones *zones)
{
    const char *value = calendar_line_value (line);
    switch (property) {
    case DTSTART:
        return calendar_time_read (value, calendar_time_form (zones, line), &event->period.start);
    case DTEND:
        return calendar_time_read (value, calendar_time_form (zones, line), &event->period.end);
    case DURATION:
        return calendar_duration_read (value, &event->duration);
    case SEQUENCE:
        return read_sequence (value, &event->sequence);
    case RECURRENCE_ID:
        event->has_range = calendar_line_parameter (line, "RANGE", &(size_t){0}) != NULL;
        return calendar_time_read (value, calendar_time_form (zones, line), &event->recurrence_id);
    default:
        return true;
    }
}

/* The first line of each property counts. Some programs write an empty RRULE on every event. */
static void read_property (
    struct calendar_event *event, struct source *source, char *line, struct calendar_zones *zones)
{
    enum property property = 0;
    while (property < PROPERTIES && !calendar_line_has_name (line, property_names[property]))
        property++;
    if (property == PROPERTIES || source->has[property] || (property == RRULE && *calendar_line_value (line) == '\0'))
        return;
    source->has[property] = true;
    if (property <= TRANSP)
        source->len += (size_t) snprintf (source->text + source->len, PROPERTY_LEN + 3, "%.*s\r\n", PROPERTY_LEN, line);
    else
        source->is_valid[property] = read_value (event, property, line, zones);
}

void calendar_event_read (struct calendar_event *event, struct calendar_lines lines, struct calendar_zones *zones)
{
    char line[CALENDAR_LINE_SIZE];
    struct source source = {.len = strlen ("BEGIN:VEVENT\r\n"), .text = "BEGIN:VEVENT\r\n"};
    *event = (struct calendar_event){.lines = lines, .sequence = CALENDAR_EVENT_NO_SEQUENCE};
    while (calendar_line_next_property (&lines, line))
        read_property (event, &source, line, zones);
    event->is_replacement = source.has[RECURRENCE_ID];
    event->has_recurrence_id = source.is_valid[RECURRENCE_ID];
    event->is_series = (source.has[RRULE] || source.has[RDATE]) && !event->is_replacement;
    event->problem = read_texts (event, &source) ? complete_period (event, &source) : "cannot be read";
}
