/* What the events of a feed say, each taken by itself. */
#include "node/services/inventory/portal/portal_feed.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/counter.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/units/resource.h"
#include "schemas/runtime/checksum.h"
#include "schemas/zone/zone.h"

#define TIME_MS_MAX (DAY_NUMBER_MAX * UINT64_C (86400000))

static const enum portal_claim claim_of[] = {[CALENDAR_MEANING_GUEST] = PORTAL_STAY,
    [CALENDAR_MEANING_TENTATIVE] = PORTAL_TENTATIVE,
    [CALENDAR_MEANING_BLOCK] = PORTAL_BLOCK,
    [CALENDAR_MEANING_TAKEN] = PORTAL_TAKEN,
    [CALENDAR_MEANING_FREE] = PORTAL_FREE};

/* `end` is in lower case. */
static bool ends_with (struct bytes text, const char *end)
{
    for (size_t len = strlen (end), i = 0; i < len; i++) {
        const uint8_t c = text.len >= len ? text.data[text.len - len + i] : 0;
        if ((c >= 'A' && c <= 'Z' ? c + ('a' - 'A') : c) != end[i])
            return false;
    }
    return true;
}

/* Whether the event comes from an export of this very offer, which a portal has copied into its own feed. */
static bool is_our_event (const struct portal *portal, struct bytes uid)
{
    struct calendar source;
    struct id id;
    size_t mark = portal->call->arena->used, end_len = strlen (PORTAL_UID_END);
    bool echo = uid.len > ID_TEXT_LEN + end_len && ends_with (uid, PORTAL_UID_END) &&
                id_parse (bytes_of (uid.data, ID_TEXT_LEN), &id) == STATUS_OK &&
                portal_load (portal->call, &id, &source) && id_equal (&source.offer, &portal->calendar.offer);
    portal->call->arena->used = mark;
    return echo;
}

static uint64_t day_of (const struct time_zone *zone, bool timed, uint64_t time_ms, uint64_t day)
{
    if (timed && time_ms >= ZONE_DAY_S * UINT64_C (1000) && time_ms < TIME_MS_MAX)
        day = zone_day (zone, (int64_t) (time_ms / 1000));
    return day < DAY_NUMBER_MAX ? day : DAY_NUMBER_MAX - 1;
}

static bool is_listed (const struct portal_feed *feed, const struct portal_period *period)
{
    for (size_t i = 0; i < feed->count; i++) {
        const struct portal_period *other = &feed->periods[i];
        if (other->claim == period->claim && other->uid == period->uid && other->arrival == period->arrival &&
            other->departure == period->departure &&
            (period->uid != 0 || period->claim == PORTAL_STAY || range_equal (other->seconds, period->seconds)))
            return true;
    }
    return false;
}

/* The hours that a day of the offer takes; empty if it names none, or lets rooms. */
static struct opening_period hours_of (const struct portal *portal)
{
    struct resource_users users;
    if (offer_is_overnight (&portal->head) || portal->call->rules < RULES_5)
        return (struct opening_period){0};
    resource_users_load (portal->call, &portal->calendar.provider, &users);
    const struct resource_use use = resource_use_of (&users, &portal->head.offer);
    return use.has_day_period ? use.day_period : (struct opening_period){0};
}

/* An event that ends after this minute takes its last day too. A room's guest never does. */
static uint64_t handover_minute (const struct portal *portal, struct opening_period hours)
{
    if (offer_is_overnight (&portal->head) || portal->call->rules < RULES_5)
        return SCHEDULE_DAY_MINUTES;
    return hours.to_minute > 0 ? hours.from_minute : SCHEDULE_DAY_MINUTES / 2;
}

/* An event with times takes the days whose hours it overlaps. If there are none, it keeps the day on which it begins. */
static void fit_to_hours (const struct time_zone *zone, struct opening_period hours, struct portal_period *period)
{
    uint64_t first = amount_less (period->arrival, 1), end = period->departure;
    while (first < end && schedule_time_s (zone, first, hours.to_minute) <= period->seconds.begin)
        first++;
    if (first < end && schedule_time_s (zone, end - 1, hours.from_minute) >= period->seconds.end)
        end--;
    if (first < end) {
        period->arrival = first;
        period->departure = end;
    }
}

/* Empty for an event that has only dates. Beside a time in UTC, a date was midnight in UTC. */
static struct range seconds_of (const struct time_zone *zone, const struct portal_event *event)
{
    bool in_utc = event->has_start_ms || event->has_end_ms;
    struct range seconds = {event->has_start_ms ? event->start_ms / 1000 : event->arrival * ZONE_DAY_S,
        event->has_end_ms ? event->end_ms / 1000 : event->departure * ZONE_DAY_S};
    if (!event->has_start_ms && (event->has_start_minute || !in_utc))
        seconds.begin = schedule_time_s (zone, event->arrival, event->start_minute);
    if (!event->has_end_ms && (event->has_end_minute || !in_utc))
        seconds.end = schedule_time_s (zone, event->departure, event->end_minute);
    bool timed = in_utc || event->has_start_minute || event->has_end_minute;
    return timed && seconds.begin < seconds.end && seconds.end < TIME_MS_MAX / 1000 ? seconds : (struct range){0};
}

struct night_set portal_feed_keeps (
    const struct portal *portal, const struct portal_feed *feed, struct night_set nights)
{
    struct calendar_nights freed = {0, feed->frees_until};
    return night_set_minus (portal->call, nights, night_set_of (&freed, 1));
}

struct portal_feed portal_feed_read (struct portal *portal, const struct calendar_sync_request *request)
{
    struct service_call *call = portal->call;
    const struct time_zone *zone = days_zone (call, &portal->calendar.provider);
    const struct opening_period hours = hours_of (portal);
    const uint64_t handover = handover_minute (portal, hours);
    enum calendar_meaning *meanings = service_alloc (call, request->events_count * sizeof *meanings);
    const bool by_day = offer_is_by_day (&portal->head);
    bool blank = request->events_count == 0 && request->skipped == 0;
    struct portal_feed feed = {.periods = service_alloc (call, PORTAL_PERIODS_MAX * sizeof *feed.periods),
        .complete = !request->has_error,
        .frees_until = request->has_error                        ? request->complete_until
                       : !blank || portal->calendar.accept_empty ? UINT64_MAX
                                                                 : 0,
        .first = (portal->import.numbers == 0 || portal->import.restoring) && !portal->calendar.has_synced_ms,
        .partners = service_zero (call, PORTAL_STAYS_MAX * sizeof (const struct portal_period *))};
    for (size_t i = 0; i < request->events_count; i++) {
        const struct portal_event *event = &request->events[i];
        bool converts_end = event->has_end_ms && (by_day || !event->has_end_minute);
        struct portal_period period = {.uid = event->has_uid ? checksum64 (0, event->uid) | 1 : 0,
            .arrival = day_of (
                zone, event->has_start_ms && (by_day || !event->has_start_minute), event->start_ms, event->arrival),
            .departure = day_of (zone, converts_end, event->end_ms, event->departure),
            .note = event->description,
            .has_domain = event->uid.len > 0 && memchr (event->uid.data, '@', event->uid.len) != NULL};
        uint64_t minute =
            converts_end ? schedule_minute (zone, event->end_ms / 1000) % SCHEDULE_DAY_MINUTES : event->end_minute;
        period.departure += minute > handover && period.departure < DAY_NUMBER_MAX;
        period.departure = amount_max (period.departure, period.arrival + 1);
        if (by_day && call->rules >= RULES_5)
            period.seconds = seconds_of (zone, event);
        if (period.seconds.end > 0 && hours.to_minute > 0)
            fit_to_hours (zone, hours, &period);
        meanings[i] = portal_meaning (&portal->calendar, event, period.departure - period.arrival);
        period.claim = claim_of[meanings[i]];
        if (is_our_event (portal, event->uid) || is_listed (&feed, &period))
            meanings[i] = CALENDAR_MEANING_AUTOMATIC;
        else if (!portal_is_ignored (&portal->calendar, event))
            feed.periods[feed.count++] = period;
        feed.has_unknown_zone = feed.has_unknown_zone || (event->unknown_zone && by_day);
    }
    if (call->rules >= RULES_6)
        portal_titles_show (call, &portal->calendar, request->events, meanings, request->events_count);
    return feed;
}

struct night_set portal_feed_nights (const struct portal *portal, const struct portal_feed *feed, unsigned claims)
{
    struct calendar_nights *nights = service_alloc (portal->call, feed->count * sizeof *nights);
    size_t count = 0;
    for (size_t i = 0; i < feed->count; i++) {
        const struct portal_period *period = &feed->periods[i];
        if (!period->matched && (period->claim & claims) != 0)
            nights[count++] = (struct calendar_nights){amount_max (period->arrival, portal->today), period->departure};
    }
    return night_set_of (nights, count);
}
