/* The properties of one VEVENT (RFC 5545, 3.6.1), with its times resolved. calendar_series.h reads its repetitions.
 *
 * Module: router/worker; reads tzdata through calendar_zone.h. Thread safety: that of the zones.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_EVENT_H
#define MAITRED_ROUTER_WORKER_CALENDAR_EVENT_H

#include "router/worker/calendar_time.h"

#define CALENDAR_EVENT_NO_SEQUENCE (-1)
#define CALENDAR_EVENT_LAST_DAY 2932896 /* 31 December 9999 */

struct calendar_period {
    struct calendar_time start, end;
};

/* The texts are UTF-8 within the bounds of the schema, and empty if they are absent. */
struct calendar_event {
    struct calendar_lines lines;
    const char *problem; /* why it has no period; NULL if it has one */
    char uid[201], summary[61], description[201];
    char name[61];     /* the beginning of the UID, for messages */
    uint64_t uid_hash; /* 0 without a UID */
    int64_t sequence;
    bool is_cancelled, is_tentative, is_transparent;
    bool is_series;                    /* it has RRULE or RDATE, and no RECURRENCE-ID */
    bool is_replacement;               /* it has a RECURRENCE-ID */
    bool has_recurrence_id, has_range; /* that is valid; that has the parameter RANGE */
    struct calendar_time recurrence_id;
    struct calendar_period period;
    bool has_end; /* it has DTEND; otherwise `duration` counts */
    struct calendar_duration duration;
};

/* Reads the lines inside a VEVENT, which must outlive the event. */
void calendar_event_read (struct calendar_event *event, struct calendar_lines lines, struct calendar_zones *zones);

/* The period of the event if it starts at another time. */
struct calendar_period calendar_event_period_from (
    const struct calendar_event *event, const struct calendar_time *start);

/* Copies as many whole characters as fit, and replaces what is not printable UTF-8. NULL counts as empty. */
void calendar_event_copy_text (const char *text, char *out, size_t size);

#endif
