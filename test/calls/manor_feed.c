#include "test/calls/manor_feed.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "router/worker/calendar_feed.h"
#include "schemas/runtime/assert.h"

#define TEXT_SIZE 4096

static const struct {
    const char *parameter, *suffix;
    int64_t offset_h;
} styles[] = {{"", "Z", 0}, {";TZID=Asia/Tokyo", "", 9}, {";TZID=Mountain Time", "", -7}};

static size_t write_time (char *out, size_t size, const char *name, const struct manor_event *event, int64_t at)
{
    const unsigned style = event->style % (sizeof styles / sizeof *styles);
    const time_t time_s = event->is_timed ? (at + styles[style].offset_h) * 3600 : at * 86400;
    struct tm parts;
    char stamp[24];
    (void) gmtime_r (&time_s, &parts);
    (void) strftime (stamp, sizeof stamp, "%Y%m%dT%H%M%S", &parts);
    return (size_t) (event->is_timed ? snprintf (out, size, "%s%s:%s%s\r\n", name, styles[style].parameter, stamp,
                                           styles[style].suffix)
                                     : snprintf (out, size, "%s;VALUE=DATE:%.8s\r\n", name, stamp));
}

static size_t write_feed (const struct manor_event events[MANOR_FEED_EVENTS], char text[TEXT_SIZE])
{
    size_t len = (size_t) snprintf (text, TEXT_SIZE,
        "BEGIN:VCALENDAR\r\nBEGIN:VTIMEZONE\r\nTZID:Mountain Time\r\nBEGIN:STANDARD\r\nDTSTART:16010101T000000\r\n"
        "TZOFFSETFROM:-0700\r\nTZOFFSETTO:-0700\r\nEND:STANDARD\r\nEND:VTIMEZONE\r\n");
    for (const struct manor_event *event = events; event < events + MANOR_FEED_EVENTS; event++) {
        if (event->meaning == NO_EVENT)
            continue;
        len += (size_t) snprintf (text + len, TEXT_SIZE - len,
            "BEGIN:VEVENT\r\nUID:%u@portal.test\r\nDESCRIPTION:%u\r\nSUMMARY:%s\r\n%s", event->number, event->number,
            event->meaning == BLOCKED                             ? "Not available"
            : event->meaning == SHOWN_TAKEN || event->hides_guest ? "CLOSED - Not available"
                                                                  : "Reserved",
            event->meaning == TENTATIVE ? "STATUS:TENTATIVE\r\n" : "");
        len += write_time (text + len, TEXT_SIZE - len, "DTSTART", event, event->first);
        len += write_time (text + len, TEXT_SIZE - len, "DTEND", event, event->end);
        len += (size_t) snprintf (text + len, TEXT_SIZE - len, "END:VEVENT\r\n");
    }
    return len + (size_t) snprintf (text + len, TEXT_SIZE - len, "END:VCALENDAR\r\n");
}

size_t manor_feed_read (
    const struct manor_event events[MANOR_FEED_EVENTS], struct manor_parsed parsed[MANOR_FEED_EVENTS])
{
    static struct calendar_feed feed;
    char text[TEXT_SIZE];
    calendar_feed_read (&feed, text, write_feed (events, text), 0);
    maitre_assert (feed.error[0] == '\0' && feed.count <= MANOR_FEED_EVENTS);
    for (size_t i = 0; i < feed.count; i++) {
        const struct maitred_portal_event *event = &feed.events[i];
        parsed[i] = (struct manor_parsed){.arrival = event->arrival,
            .departure = event->departure,
            .start_ms = event->start_ms,
            .end_ms = event->end_ms,
            .start_minute = event->start_minute,
            .end_minute = event->end_minute,
            .has_start_ms = event->has_start_ms,
            .has_end_ms = event->has_end_ms,
            .has_start_minute = event->has_start_minute,
            .has_end_minute = event->has_end_minute,
            .tentative = event->tentative};
        (void) snprintf (parsed[i].uid, sizeof parsed[i].uid, "%s", event->uid);
        (void) snprintf (parsed[i].summary, sizeof parsed[i].summary, "%s", event->summary);
        (void) snprintf (parsed[i].description, sizeof parsed[i].description, "%s", event->description);
    }
    return feed.count;
}
