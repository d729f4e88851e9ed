#include "node/services/inventory/stock/schedule.h"

#include "node/services/inventory/stock/days.h"

bool schedule_is_valid (const struct weekly_period *period)
{
    return period->from_minute < period->to_minute && period->to_minute - period->from_minute <= SCHEDULE_DAY_MINUTES &&
           (!period->has_last_day || period->first_day <= period->last_day);
}

bool schedule_begins_on (const struct weekly_period *period, uint64_t day)
{
    return (!period->has_days || (period->days & days_weekday (day)) != 0) && day >= period->first_day &&
           (!period->has_last_day || day <= period->last_day);
}

bool schedule_includes (const struct weekly_period *period, uint64_t local_minute)
{
    uint64_t since = local_minute - period->from_minute;
    return local_minute >= period->from_minute &&
           since % SCHEDULE_DAY_MINUTES < period->to_minute - period->from_minute &&
           schedule_begins_on (period, since / SCHEDULE_DAY_MINUTES);
}

uint64_t schedule_time_s (const struct time_zone *zone, uint64_t day, uint64_t minutes)
{
    meter_add (10);
    return days_local_ms (zone, (int64_t) (day * ZONE_DAY_S + minutes * 60)) / 1000;
}

struct range schedule_buckets (
    const struct weekly_period *period, const struct offer_head *head, const struct time_zone *zone, uint64_t day)
{
    if (!schedule_begins_on (period, day))
        return (struct range){0};
    uint64_t begin_s = schedule_time_s (zone, day, period->from_minute),
             end_s = schedule_time_s (zone, day, period->to_minute);
    return begin_s < end_s ? (struct range){calendar_slot_at (head, begin_s), calendar_slot_at (head, end_s - 1) + 1}
                           : (struct range){0};
}

struct range schedule_next_session (
    const struct resource_use *use, const struct offer_head *head, const struct time_zone *zone, uint64_t bucket)
{
    struct range next = {UINT64_MAX, UINT64_MAX};
    uint64_t day = schedule_day (head, zone, bucket);
    for (size_t i = 0; i < use->sessions_count; i++) {
        struct range session = schedule_buckets (&use->sessions[i], head, zone, day);
        if (session.begin < session.end && session.begin >= bucket && session.begin < next.begin)
            next = session;
    }
    return next;
}

struct range schedule_seconds (const struct offer_head *head, const struct time_zone *zone, struct range buckets)
{
    if (head->bucket_kind == BUCKET_KIND_NIGHT)
        return (struct range){schedule_time_s (zone, buckets.begin, 0), schedule_time_s (zone, buckets.end, 0)};
    return (struct range){calendar_start_s (head, buckets.begin), calendar_start_s (head, buckets.end)};
}

uint64_t schedule_day (const struct offer_head *head, const struct time_zone *zone, uint64_t bucket)
{
    return head->bucket_kind == BUCKET_KIND_NIGHT
               ? bucket
               : schedule_minute (zone, calendar_start_s (head, bucket)) / SCHEDULE_DAY_MINUTES;
}

bool schedule_bucket_at (const struct offer_head *head, const struct time_zone *zone, int64_t local_s, uint64_t *bucket)
{
    int64_t times[2];
    if (zone_times (zone, local_s, times) == 0 || times[0] < 0)
        return false;
    *bucket = calendar_slot_at (head, (uint64_t) times[0]);
    return calendar_start_s (head, *bucket) == (uint64_t) times[0] && *bucket <= BUCKET_NUMBER_MAX;
}

bool schedule_postpone (
    const struct offer_head *head, const struct time_zone *zone, uint64_t first, uint64_t days, uint64_t *bucket)
{
    *bucket = first + days;
    return days == 0 || !zone_on_clock (calendar_bucket_s (head)) ||
           schedule_bucket_at (head, zone,
               zone_local (zone, (int64_t) calendar_start_s (head, first)) + (int64_t) days * ZONE_DAY_S, bucket);
}

struct range schedule_booked (
    const struct offer *offer, const struct offer_head *head, const struct time_zone *zone, struct range buckets)
{
    const struct opening_period *period = &offer->use.day_period;
    return offer->use.has_day_period ? (struct range){schedule_time_s (zone, buckets.begin, period->from_minute),
                                           schedule_time_s (zone, buckets.end - 1, period->to_minute)}
                                     : schedule_seconds (head, zone, buckets);
}

const struct offer_closure *schedule_closure (const struct offer *offer, struct range seconds)
{
    for (size_t i = 0; i < offer->closures_count; i++)
        if (offer->closures[i].starts_ms < seconds.end * 1000 && seconds.begin * 1000 < offer->closures[i].ends_ms)
            return &offer->closures[i];
    return NULL;
}
