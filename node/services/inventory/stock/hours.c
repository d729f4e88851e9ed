#include "node/services/inventory/stock/hours.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/schedule.h"
#include "schemas/runtime/assert.h"

#define PERIOD_WORK 2
#define DAY_MINUTES 1440
#define MINUTE_MS 60000
#define NEVER UINT64_MAX
#define PERIODS_MAX 200   /* in a row in which no slot begins; a week has at most 147 */
#define TOO_SHORT_MAX 32  /* periods in a row that are too short for a booking */
#define SEARCHED_MAX 1000 /* times that it opens and has nothing free */

void hours_of_provider (const struct provider *provider, struct hours *hours)
{
    bool bound = provider->has_opening && (provider->opening.times_count > 0 || provider->opening.exceptions_count > 0);
    *hours = (struct hours){
        .opening = bound ? &provider->opening : NULL, .zone = provider->has_zone ? &provider->zone : NULL};
}

static bool has_day (const struct opening_time *time, uint64_t day)
{
    return schedule_begins_on (&(struct weekly_period){.has_days = time->has_days, .days = time->days}, day);
}

static uint64_t last_day_of (const struct opening_exception *exception)
{
    return exception->has_last_day ? exception->last_day : exception->first_day;
}

bool hours_has_valid_exceptions (const struct opening *opening)
{
    for (size_t i = 0; i < opening->exceptions_count; i++) {
        const struct opening_exception *exception = &opening->exceptions[i];
        uint64_t from = exception->from_minute, to = exception->to_minute;
        if (last_day_of (exception) < exception->first_day || exception->has_from_minute != exception->has_to_minute ||
            (exception->has_from_minute && (from >= to || to - from > DAY_MINUTES)))
            return false;
    }
    return true;
}

static bool covers (const struct opening_exception *exception, uint64_t day)
{
    return exception->first_day <= day && day <= last_day_of (exception);
}

static bool is_exception (const struct opening *opening, uint64_t day)
{
    for (size_t i = 0; i < opening->exceptions_count; i++)
        if (covers (&opening->exceptions[i], day))
            return true;
    return false;
}

/* The first day after this one that other exceptions cover than this one; NEVER if there is none. */
static uint64_t next_change (const struct opening *opening, uint64_t day)
{
    uint64_t next = NEVER;
    for (size_t i = 0; i < opening->exceptions_count; i++) {
        const struct opening_exception *exception = &opening->exceptions[i];
        uint64_t change = exception->first_day > day ? exception->first_day : last_day_of (exception) + 1;
        if (change > day && change < next)
            next = change;
    }
    return next;
}

/* ---- minutes on the provider's clocks, counted since 1970 */

/* Minutes since the beginning of one day. */
struct periods {
    size_t count;
    struct range list[OPENING_EXCEPTIONS_COUNT_MAX];
};

static bool is_small_hours (const struct opening_time *time)
{
    return time->from_minute == 0 && time->to_minute <= DAY_MINUTES / 2;
}

/* Until which minute of the next day a weekly period goes on that is entered as two; 0 if this day has none. */
static uint64_t goes_on_until (const struct opening *opening, uint64_t day)
{
    uint64_t until = 0;
    bool reaches_midnight = false;
    for (size_t i = 0; i < opening->times_count; i++) {
        const struct opening_time *time = &opening->times[i];
        reaches_midnight = reaches_midnight || (time->to_minute == DAY_MINUTES && has_day (time, day));
        if (is_small_hours (time) && has_day (time, day + 1))
            until = amount_max (until, time->to_minute);
    }
    return reaches_midnight ? until : 0;
}

static void periods_of (const struct opening *opening, uint64_t day, struct periods *periods)
{
    periods->count = 0;
    meter_charge ((1 + opening->exceptions_count + opening->times_count) * PERIOD_WORK);
    for (size_t i = 0; i < opening->exceptions_count; i++) {
        const struct opening_exception *exception = &opening->exceptions[i];
        if (!covers (exception, day))
            continue;
        periods->list[periods->count++] = (struct range){exception->from_minute, exception->to_minute};
        if (!exception->has_from_minute) {
            periods->count = 0;
            return;
        }
    }
    if (periods->count > 0)
        return;
    if (opening->times_count == 0)
        periods->list[periods->count++] = (struct range){0, DAY_MINUTES};
    for (size_t i = 0; i < opening->times_count; i++) {
        const struct opening_time *time = &opening->times[i];
        if (has_day (time, day) && !(is_small_hours (time) && goes_on_until (opening, day + 6) > 0))
            periods->list[periods->count++] = (struct range){time->from_minute,
                time->to_minute + (time->to_minute == DAY_MINUTES ? goes_on_until (opening, day) : 0)};
    }
}

/* The latest end among the day's periods that begin by that minute; 0 if there is none. */
static uint64_t latest_end (const struct opening *opening, uint64_t day, uint64_t begun_by)
{
    struct periods periods;
    uint64_t end = 0;
    periods_of (opening, day, &periods);
    for (size_t i = 0; i < periods.count; i++)
        if (periods.list[i].begin <= begun_by)
            end = amount_max (end, periods.list[i].end);
    return end;
}

/* The first open minute from `now` on among the periods that begin on this day; NEVER if there is none. */
static uint64_t first_minute_of_day (const struct hours *hours, uint64_t day, uint64_t now)
{
    const struct opening *opening = hours->opening;
    uint64_t first = NEVER, midnight = day * DAY_MINUTES;
    uint64_t early = opening->times_count > 0 || is_exception (opening, day)
                         ? amount_less (opening->last_orders_minutes, hours->includes_last_orders)
                         : 0;
    struct periods periods;
    periods_of (opening, day, &periods);
    for (size_t i = 0; i < periods.count; i++) {
        uint64_t minute = amount_max (amount_less (now, midnight), periods.list[i].begin), end = periods.list[i].end;
        if (minute + early < end ||
            (minute < end && end == DAY_MINUTES && minute + early < end + latest_end (opening, day + 1, 0)))
            first = amount_min (first, midnight + minute);
    }
    return first;
}

/* The first open minute from `now` on; NEVER if there is none. Days repeat weekly until the exceptions change, so after a
 * closed week the search goes on at the next change. */
static uint64_t first_minute (const struct hours *hours, uint64_t now)
{
    uint64_t today = now / DAY_MINUTES, first = NEVER, change = 0;
    if (today > 0) /* yesterday's hours may go on after midnight */
        first = first_minute_of_day (hours, today - 1, now);
    for (uint64_t day = today; first == NEVER && day != NEVER; day = change) {
        change = next_change (hours->opening, day);
        for (uint64_t i = 0; i <= 7 && day + i < change && first == NEVER; i++)
            first = first_minute_of_day (hours, day + i, now);
    }
    return first;
}

static uint64_t local_minute (const struct hours *hours, uint64_t time_s)
{
    return (uint64_t) zone_local (hours->zone, (int64_t) time_s) / 60;
}

uint64_t hours_next_ms (const struct hours *hours, uint64_t time_ms)
{
    if (hours->opening == NULL)
        return time_ms;
    uint64_t now = local_minute (hours, time_ms / 1000);
    uint64_t minute = first_minute (hours, now);
    int64_t times[2];
    if (minute == now)
        return time_ms;
    if (minute == UINT64_MAX) /* last orders are before it opens */
        return UINT64_MAX;
    unsigned count = zone_times (hours->zone, (int64_t) minute * 60, times);
    for (unsigned i = 0; i < count; i++)
        if ((uint64_t) times[i] * 1000 > time_ms)
            return (uint64_t) times[i] * 1000;
    return time_ms + (minute - now) * MINUTE_MS; /* in the hour that spring leaves out */
}

bool hours_closes_date (const struct opening *opening, uint64_t day)
{
    return (opening->times_count > 0 || is_exception (opening, day)) && latest_end (opening, day, DAY_MINUTES) == 0;
}

static uint64_t day_start_minute (const struct provider *provider, uint64_t day)
{
    uint64_t closing = day > 0 ? latest_end (&provider->opening, day - 1, DAY_MINUTES) : 0;
    return amount_max (provider->menu.day_start_minute, amount_less (closing, DAY_MINUTES));
}

uint64_t hours_business_day (const struct provider *provider, uint64_t time_ms)
{
    uint64_t minute = schedule_minute (provider->has_zone ? &provider->zone : NULL, time_ms / 1000),
             day = minute / DAY_MINUTES;
    return amount_less (day, minute % DAY_MINUTES < day_start_minute (provider, day));
}

uint64_t hours_today (const struct provider *provider, uint64_t time_ms)
{
    return provider->kind == PROVIDER_KIND_HOTEL
               ? zone_day (provider->has_zone ? &provider->zone : NULL, (int64_t) (time_ms / 1000))
               : hours_business_day (provider, time_ms);
}

uint64_t hours_first_of_day (const struct provider *provider, uint64_t day, uint32_t bucket_s, uint32_t phase_s)
{
    uint64_t begin_s =
        schedule_time_s (provider->has_zone ? &provider->zone : NULL, day, day_start_minute (provider, day));
    return (amount_less (begin_s, phase_s) + bucket_s - 1) / bucket_s;
}

void hours_open (struct service_call *call, const struct offer_head *head, struct hours *hours)
{
    struct key key = key_entity (TABLE_PROVIDER, &head->provider);
    *hours = (struct hours){.bucket_s = calendar_bucket_s (head)};
    bool is_table = head->kind == OFFER_KIND_TABLE;
    bool follows = (head->features & OFFER_FOLLOWS_HOURS) != 0;
    if (!zone_on_clock (hours->bucket_s) || (head->features & OFFER_IGNORES_HOURS) != 0)
        return;
    struct provider *provider = service_zero (call, sizeof *provider);
    if (!service_load (call, &key, &provider_type, provider)) {
        service_damage (call); /* providers are never deleted */
        return;
    }
    if (head->bucket_kind != BUCKET_KIND_SLOT && !follows)
        provider->opening.times_count = 0;
    hours_of_provider (provider, hours);
    hours->until_closing = follows && !is_table;
    if (hours->until_closing)
        provider->opening.last_orders_minutes = 0;
    else if (is_table && provider->seating.has_last_seating_minutes)
        provider->opening.last_orders_minutes = provider->seating.last_seating_minutes;
    hours->bucket_s = calendar_bucket_s (head);
    hours->phase_s = calendar_phase_s (head);
    hours->includes_last_orders = is_table;
}

static bool is_open_at (const struct hours *hours, uint64_t time_s)
{
    uint64_t now = local_minute (hours, time_s), today = now / DAY_MINUTES;
    return first_minute_of_day (hours, today, now) == now ||
           (today > 0 && first_minute_of_day (hours, today - 1, now) == now);
}

bool hours_is_open (const struct hours *hours, uint64_t bucket)
{
    uint64_t start_s = bucket * hours->bucket_s + hours->phase_s;
    return hours->opening == NULL || (is_open_at (hours, start_s) &&
                                         (!hours->until_closing || is_open_at (hours, start_s + hours->bucket_s - 1)));
}

bool hours_is_closed_by_date (const struct hours *hours, uint64_t bucket)
{
    return !hours_is_open (hours, bucket) &&
           is_exception (hours->opening, local_minute (hours, bucket * hours->bucket_s + hours->phase_s) / DAY_MINUTES);
}

/* The first bucket from `from` on at whose beginning it is open. */
static uint64_t first_start (const struct hours *hours, uint64_t from)
{
    maitre_assert (hours->bucket_s > 0);
    uint64_t bucket_ms = (uint64_t) hours->bucket_s * 1000, bucket = from;
    uint64_t phase_ms = (uint64_t) hours->phase_s * 1000;
    /* It may be open for less than a slot, and shut when one begins. Without exceptions, a week is like the next. */
    for (unsigned periods = 0;
         hours->opening->exceptions_count > 0 ? periods < PERIODS_MAX
                                              : (bucket - from) * bucket_ms <= UINT64_C (8) * DAY_MINUTES * MINUTE_MS;
         periods++) {
        uint64_t opens_ms = hours_next_ms (hours, bucket * bucket_ms + phase_ms);
        if (opens_ms == bucket * bucket_ms + phase_ms)
            return bucket;
        if (opens_ms == UINT64_MAX)
            break;
        bucket = (opens_ms - phase_ms + bucket_ms - 1) / bucket_ms;
    }
    return UINT64_MAX;
}

uint64_t hours_first (const struct hours *hours, uint64_t from, uint64_t count)
{
    if (hours->opening == NULL)
        return from;
    for (unsigned periods = 0; periods < TOO_SHORT_MAX; periods++) {
        uint64_t first = first_start (hours, from), open = 0;
        if (first == NEVER || !hours->until_closing)
            return first;
        while (open < count && hours_is_open (hours, first + open))
            open++;
        if (open == count)
            return first;
        from = first + open + 1;
    }
    return NEVER;
}

/* ---- search */

/* The hours of all that are bound to any, each provider's once. */
static size_t open_all (
    struct service_call *call, const struct counter_demand *demands, size_t count, struct hours *hours)
{
    size_t bound = 0;
    for (size_t i = 0; i < count; i++) {
        const struct offer_head *head = &demands[i].head;
        size_t same = 0;
        while (same < i && (!id_equal (&demands[same].head.provider, &head->provider) ||
                               demands[same].head.slot_minutes != head->slot_minutes ||
                               demands[same].head.kind != head->kind || demands[same].head.features != head->features))
            same++;
        if (same < i)
            continue;
        hours_open (call, head, &hours[bound]);
        bound += hours[bound].opening != NULL;
    }
    return bound;
}

bool hours_search (struct service_call *call, const struct counter_demand *demands, size_t demands_count,
    const struct counter_own *own, size_t own_count, uint32_t from, uint32_t count, uint32_t *found)
{
    struct hours hours[COUNTER_DEMANDS_MAX];
    maitre_assert (demands_count <= COUNTER_DEMANDS_MAX);
    size_t bound = open_all (call, demands, demands_count, hours);
    for (unsigned searched = 0; searched < SEARCHED_MAX; searched++) {
        if (!counter_search (call, demands, demands_count, own, own_count, from, count, found))
            return false;
        uint64_t first = *found;
        for (size_t i = 0; i < bound && first <= UINT32_MAX; i++)
            first = hours_first (&hours[i], first, count);
        if (first == *found)
            return true;
        if (first > UINT32_MAX)
            return false;
        from = (uint32_t) first;
    }
    return false;
}
