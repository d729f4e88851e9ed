/* Fills a struct calendar_feed: derives the days of each period, names repetitions, and keeps to the limit of events.
 *
 * Module: router/worker; reads tzdata through calendar_zone.h. Thread safety: that of the zones.
 *
 * The caller
 *   1. adds the single events and replacements,
 *   2. calls calendar_list_begin_series, and adds the repetitions, of which a full list keeps the nearest,
 *   3. calls calendar_list_finish.
 */
#ifndef MAITRED_ROUTER_WORKER_CALENDAR_LIST_H
#define MAITRED_ROUTER_WORKER_CALENDAR_LIST_H

#include "router/worker/calendar_feed.h"
#include "router/worker/calendar_version.h"

/* Which repetition an event is, or replaces. Its UID is made of this. */
struct calendar_repetition {
    const struct calendar_version *series; /* NULL: the feed lacks it */
    int64_t day;
    int64_t key;   /* calendar_time_key of its start in the series */
    bool is_usual; /* it has the series' own time of day */
};

struct calendar_list {
    struct calendar_feed *feed;
    int64_t first_day;
    int64_t cut_day; /* the first arrival of a repetition that was left out; INT64_MAX: none */
    bool takes_series;
    size_t singles_count;
    struct calendar_repetition repetitions[CALENDAR_FEED_EVENTS_MAX]; /* of each event */
};

/* Empties the feed. Events that ended before `first_day` will be skipped. */
void calendar_list_init (struct calendar_list *list, struct calendar_feed *feed, uint32_t first_day);

/* The repetition of `series` that starts at `time`. */
struct calendar_repetition calendar_list_repetition (
    const struct calendar_version *series, const struct calendar_time *time);

/* Lists the period, skips it, or notes a problem. `repetition` is NULL for an event that belongs to no series. */
void calendar_list_add (struct calendar_list *list, const struct calendar_event *event, struct calendar_period period,
    const struct calendar_repetition *repetition);

/* The first problem becomes the feed's error. `problem` continues the sentence "The event ...". */
void calendar_list_note_problem (struct calendar_list *list, const struct calendar_event *event, const char *problem);

void calendar_list_begin_series (struct calendar_list *list);
void calendar_list_finish (struct calendar_list *list);

#endif
