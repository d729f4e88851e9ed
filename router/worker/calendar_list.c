#include "router/worker/calendar_list.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

void calendar_list_init (struct calendar_list *list, struct calendar_feed *feed, uint32_t first_day)
{
    *list = (struct calendar_list){.feed = feed, .first_day = first_day, .cut_day = INT64_MAX};
    feed->count = feed->skipped = 0;
    feed->complete_until = 0;
    feed->error[0] = '\0';
}

void calendar_list_note_problem (struct calendar_list *list, const struct calendar_event *event, const char *problem)
{
    struct calendar_feed *feed = list->feed;
    if (feed->error[0] == '\0')
        snprintf (feed->error, sizeof feed->error, "%s%s %s; nothing is freed until the feed is corrected",
            event->name[0] != '\0' ? "the event " : "an event", event->name, problem);
}

/* ---- one event */

static int64_t since_1970 (int64_t number)
{
    return number > 0 ? number : 0;
}

static bool is_utc_midnight (const struct calendar_time *time)
{
    return time->written.is_utc && calendar_second_of_day (time->instant_s) == 0;
}

/* A minute tells the node that a room's night is the written day, whatever the instant is. */
static bool has_minute (const struct calendar_time *time, const struct calendar_time *other)
{
    if (time->written.is_date)
        return false;
    if (time->written.is_utc) /* some portals write their dates as midnight in UTC */
        return is_utc_midnight (time) && is_utc_midnight (other);
    /* Beside an instant, the node would take a floating midnight without its minute for midnight in UTC. */
    return time->has_instant || other->has_instant || calendar_second_of_day (time->written.local_s) > 0;
}

static void put_period (
    struct maitred_portal_event *out, const struct calendar_time *start, const struct calendar_time *end)
{
    out->arrival = (uint32_t) since_1970 (calendar_time_day (start));
    out->departure = (uint32_t) since_1970 (calendar_time_day (end));
    if ((out->has_start_ms = start->has_instant))
        out->start_ms = (uint64_t) since_1970 (start->instant_s) * 1000;
    if ((out->has_end_ms = end->has_instant))
        out->end_ms = (uint64_t) since_1970 (end->instant_s) * 1000;
    if ((out->has_start_minute = has_minute (start, end)))
        out->start_minute = (uint32_t) (calendar_second_of_day (start->written.local_s) / 60);
    if ((out->has_end_minute = has_minute (end, start)))
        out->end_minute = (uint32_t) (calendar_second_of_day (end->written.local_s) / 60);
}

/* Returns whether a zone is named that neither tzdata nor the feed defines. */
static bool put_zones (struct calendar_feed_texts *texts, const struct calendar_period *period)
{
    const struct calendar_time *times[2] = {&period->start, &period->end};
    bool is_unknown = false;
    for (size_t i = 0; i < 2; i++) {
        const struct calendar_zone *zone = times[i]->zone;
        calendar_event_copy_text (
            zone != NULL ? calendar_zone_name (zone) : NULL, texts->zones[i], sizeof texts->zones[i]);
        is_unknown |= zone != NULL && !times[i]->has_instant;
    }
    return is_unknown;
}

static const char *put_text (char *out, const char *text)
{
    memcpy (out, text, strlen (text) + 1);
    return text[0] != '\0' ? out : NULL;
}

static void put_event (struct calendar_list *list, size_t at, const struct calendar_event *event,
    const struct calendar_period *period, const struct calendar_repetition *repetition)
{
    struct calendar_feed_texts *texts = &list->feed->texts[at];
    struct maitred_portal_event *out = &list->feed->events[at];
    static_assert (sizeof texts->uid == sizeof event->uid && sizeof texts->summary == sizeof event->summary &&
                       sizeof texts->description == sizeof event->description,
        "the texts are copied whole");
    *out = (struct maitred_portal_event){.uid = put_text (texts->uid, event->uid),
        .summary = put_text (texts->summary, event->summary),
        .description = put_text (texts->description, event->description),
        .has_tentative = event->is_tentative,
        .tentative = event->is_tentative,
        .has_transparent = event->is_transparent,
        .transparent = event->is_transparent};
    put_period (out, &period->start, &period->end);
    out->has_unknown_zone = out->unknown_zone = put_zones (texts, period);
    list->repetitions[at] = repetition != NULL ? *repetition : (struct calendar_repetition){0};
    if (repetition != NULL)
        snprintf (texts->uid, sizeof texts->uid, "%016llx/%lld", (unsigned long long) event->uid_hash,
            (long long) since_1970 (repetition->day));
}

/* ---- the list */

struct calendar_repetition calendar_list_repetition (
    const struct calendar_version *series, const struct calendar_time *time)
{
    struct calendar_repetition repetition = {
        .series = series, .day = calendar_time_day (time), .key = calendar_time_key (time)};
    repetition.is_usual = series != NULL && calendar_time_has_clock_of (time, &series->time) &&
                          calendar_second_of_day (time->written.local_s - series->time.written.local_s) == 0;
    return repetition;
}

static bool is_listed (const struct calendar_list *list, const struct calendar_repetition *repetition)
{
    for (size_t i = list->singles_count; i < list->feed->count; i++)
        if (list->repetitions[i].key == repetition->key && list->repetitions[i].series == repetition->series)
            return true;
    return false;
}

/* In a full list, a repetition takes the position of the latest one. Returns the limit if none is later. */
static size_t replace_latest (struct calendar_list *list, int64_t arrival)
{
    const struct calendar_feed *feed = list->feed;
    size_t found = CALENDAR_FEED_EVENTS_MAX;
    for (size_t i = list->singles_count; i < feed->count; i++)
        if (feed->events[i].arrival > arrival) {
            arrival = feed->events[i].arrival;
            found = i;
        }
    list->cut_day = arrival < list->cut_day ? arrival : list->cut_day;
    return found;
}

/* An end in a zone farther west can be written on an earlier day than the start. */
static void order_days (struct calendar_period *period)
{
    if (period->start.has_instant && period->end.has_instant && period->start.instant_s <= period->end.instant_s &&
        calendar_time_day (&period->end) < calendar_time_day (&period->start))
        period->end = calendar_time_convert (&period->end, &period->start);
}

void calendar_list_add (struct calendar_list *list, const struct calendar_event *event, struct calendar_period period,
    const struct calendar_repetition *repetition)
{
    struct calendar_feed *feed = list->feed;
    order_days (&period);
    int64_t arrival = since_1970 (calendar_time_day (&period.start)),
            departure = since_1970 (calendar_time_day (&period.end));
    size_t at = CALENDAR_FEED_EVENTS_MAX;
    if ((arrival < list->first_day && departure < list->first_day) ||
        (list->takes_series && is_listed (list, repetition)))
        feed->skipped++;
    else if (departure < arrival || departure > CALENDAR_EVENT_LAST_DAY)
        calendar_list_note_problem (list, event, departure < arrival ? "ends before it starts" : "has no valid end");
    else if (feed->count < CALENDAR_FEED_EVENTS_MAX)
        at = feed->count++;
    else if (list->takes_series)
        at = replace_latest (list, arrival);
    else
        calendar_list_note_problem (list, event, "is beyond the limit of 400 current events");
    if (at < CALENDAR_FEED_EVENTS_MAX)
        put_event (list, at, event, &period, repetition);
}

void calendar_list_begin_series (struct calendar_list *list)
{
    list->takes_series = true;
    list->singles_count = list->feed->count;
}

/* Of a series' repetitions on one day, the usual one keeps the plain UID, or else the earliest. */
static bool needs_longer_uid (const struct calendar_list *list, const struct calendar_repetition *repetition)
{
    for (size_t i = 0; i < list->feed->count && repetition->series != NULL && !repetition->is_usual; i++) {
        const struct calendar_repetition *other = &list->repetitions[i];
        if (other->series == repetition->series && other->day == repetition->day &&
            (other->is_usual || other->key < repetition->key))
            return true;
    }
    return false;
}

void calendar_list_finish (struct calendar_list *list)
{
    struct calendar_feed *feed = list->feed;
    for (size_t i = 0; i < feed->count; i++) {
        char *uid = feed->texts[i].uid;
        size_t len = strlen (uid);
        if (needs_longer_uid (list, &list->repetitions[i]))
            snprintf (uid + len, sizeof feed->texts[i].uid - len, "/%lld", (long long) list->repetitions[i].key);
    }
    if (feed->error[0] != '\0' || list->cut_day == INT64_MAX)
        return;
    feed->complete_until = list->cut_day > 0 ? (uint32_t) list->cut_day - 1 : 0;
    strftime (feed->error, sizeof feed->error,
        "repetitions beyond the limit of 400 events are left out from %F on; only earlier nights are freed",
        gmtime_r (&(time_t){list->cut_day * CALENDAR_DAY_S}, &(struct tm){0}));
}
