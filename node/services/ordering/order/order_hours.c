/* When a kitchen takes orders, on its own clocks. */
#include "node/services/ordering/order/order.h"

#include <stdio.h>

#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/hours.h"

#define MINUTE_MS UINT64_C (60000)
#define TIME_TEXT_SIZE 64
#define DAYS_AHEAD_DEFAULT 7
#define STAFF_DAYS_AHEAD 366
#define HORIZON_MS (MINUTE_MS * 1440 * 400) /* beyond what anybody may order for, so later times need no calendar */

bool order_kitchen_load (struct service_call *call, const struct id *id, struct order_kitchen *kitchen)
{
    struct provider *provider = &kitchen->provider;
    struct key key = key_entity (TABLE_PROVIDER, id);
    bool exists = service_load (call, &key, &provider_type, provider);
    if (!exists)
        *provider = (struct provider){.provider = *id};
    bool has_ready = provider->has_opening && provider->opening.has_ready_minutes;
    bool has_ahead = provider->has_menu && provider->menu.has_days_ahead;
    kitchen->ready_ms = has_ready ? provider->opening.ready_minutes * MINUTE_MS : 0;
    kitchen->today = hours_business_day (provider, call->time_ms);
    kitchen->last_day = kitchen->today + (has_ahead ? provider->menu.days_ahead : DAYS_AHEAD_DEFAULT);
    return exists;
}

static uint64_t paused_until (const struct order_kitchen *kitchen)
{
    const struct provider *provider = &kitchen->provider;
    return provider->has_menu && provider->menu.has_paused_until_ms ? provider->menu.paused_until_ms : 0;
}

/* The end of the closure in which an order of this time would be begun or be ready, or else that time. */
static uint64_t after_closure (const struct order_kitchen *kitchen, uint64_t time_ms)
{
    for (size_t i = 0; i < kitchen->provider.order_closures_count; i++) {
        const struct order_closure *closure = &kitchen->provider.order_closures[i];
        if (time_ms < closure->ends_ms && time_ms + kitchen->ready_ms >= closure->starts_ms)
            return closure->ends_ms;
    }
    return time_ms;
}

static uint64_t next_open_ms (const struct order_kitchen *kitchen, uint64_t from_ms, bool includes_last_orders)
{
    struct hours hours;
    uint64_t time_ms = paused_until (kitchen) > from_ms ? paused_until (kitchen) : from_ms;
    if (time_ms - from_ms > HORIZON_MS)
        return UINT64_MAX;
    hours_of_provider (&kitchen->provider, &hours);
    hours.includes_last_orders = includes_last_orders;
    for (;;) { /* each closure is passed once at most */
        const uint64_t opens_ms = PLANTED (ORDERS_AT_NIGHT) ? time_ms : hours_next_ms (&hours, time_ms);
        time_ms = after_closure (kitchen, opens_ms);
        if (time_ms == opens_ms)
            return opens_ms;
    }
}

uint64_t order_kitchen_opens (const struct order_kitchen *kitchen, uint64_t from_ms)
{
    return next_open_ms (kitchen, from_ms, false);
}

uint64_t order_timing_opens (const struct order_kitchen *kitchen, const struct order_timing *timing)
{
    return next_open_ms (kitchen, timing->start_ms, timing->for_later);
}

uint64_t order_timing_bucket (
    struct service_call *call, const struct offer_head *head, const struct order_timing *timing)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    if (bucket_s == 0)
        return head->first;
    return zone_on_clock (bucket_s) ? calendar_bucket (call, head, timing->start_ms) : timing->day;
}

struct order_timing order_timing_of (
    const struct service_call *call, const struct order_kitchen *kitchen, const uint64_t *wanted_ms)
{
    uint64_t now_ms = call->time_ms, earliest_ms = now_ms + kitchen->ready_ms;
    struct order_timing timing = {.for_later = wanted_ms != NULL,
        .chosen = wanted_ms != NULL,
        .start_ms = now_ms,
        .day = kitchen->today,
        .has_promise = wanted_ms != NULL || kitchen->ready_ms > 0,
        .promised_ms = wanted_ms != NULL ? *wanted_ms : earliest_ms};
    if (timing.promised_ms > earliest_ms) {
        uint64_t ahead_ms = timing.promised_ms - earliest_ms;
        timing.start_ms += ahead_ms < HORIZON_MS ? ahead_ms : HORIZON_MS;
        timing.day = hours_business_day (&kitchen->provider, timing.start_ms);
    }
    return timing;
}

struct order_timing order_timing_of_change (
    const struct service_call *call, const struct order_kitchen *kitchen, const struct order *order)
{
    struct order_timing timing = order_timing_of (call, kitchen, order->has_wanted_ms ? &order->wanted_ms : NULL);
    timing.is_change = true;
    timing.chosen = false; /* the time was agreed already, so only the hours matter */
    timing.day = order->has_day && order->day > kitchen->today ? order->day : kitchen->today;
    return timing;
}

enum obstacle { OBSTACLE_NONE, OBSTACLE_PAST, OBSTACLE_TOO_SOON, OBSTACLE_TOO_FAR_AHEAD, OBSTACLE_SHUT, OBSTACLE_FULL };

static const char *const reasons[] = {[OBSTACLE_PAST] = "PAST",
    [OBSTACLE_TOO_SOON] = "TOO_SOON",
    [OBSTACLE_TOO_FAR_AHEAD] = "TOO_FAR_AHEAD",
    [OBSTACLE_SHUT] = "SHUT",
    [OBSTACLE_FULL] = "KITCHEN_FULL"};

static enum obstacle find_obstacle (
    const struct service_call *call, const struct order_kitchen *kitchen, const struct order_timing *timing, bool staff)
{
    if (timing->chosen && timing->promised_ms < call->time_ms)
        return OBSTACLE_PAST;
    if (timing->chosen && timing->day > (staff ? kitchen->today + STAFF_DAYS_AHEAD : kitchen->last_day))
        return OBSTACLE_TOO_FAR_AHEAD;
    if (staff)
        return OBSTACLE_NONE;
    if (timing->chosen && timing->promised_ms < call->time_ms + kitchen->ready_ms)
        return OBSTACLE_TOO_SOON;
    if (order_timing_opens (kitchen, timing) > timing->start_ms)
        return OBSTACLE_SHUT;
    bool full = !timing->is_change && order_board_is_full (call, &kitchen->provider, timing->promised_ms);
    return full ? OBSTACLE_FULL : OBSTACLE_NONE;
}

const char *order_timing_obstacle (
    const struct service_call *call, const struct order_kitchen *kitchen, const struct order_timing *timing)
{
    return reasons[find_obstacle (call, kitchen, timing, false)];
}

static const char *message_of (
    enum obstacle obstacle, const struct order_kitchen *kitchen, const struct order_timing *timing)
{
    if (obstacle == OBSTACLE_PAST)
        return "that time is past; choose a later one";
    if (obstacle == OBSTACLE_TOO_SOON)
        return "the kitchen needs longer than that; choose a later time";
    if (obstacle == OBSTACLE_TOO_FAR_AHEAD)
        return "orders are not taken that far ahead; choose an earlier day";
    if (obstacle == OBSTACLE_FULL)
        return "the kitchen takes no more orders for that quarter hour; choose another time";
    if (paused_until (kitchen) > timing->start_ms)
        return "the kitchen has paused orders; order for a later time";
    return timing->chosen ? "the kitchen is closed then; choose another time"
                          : "no orders are taken at this hour; order again when it opens";
}

static unsigned days_in_month (unsigned year, unsigned month)
{
    if (month == 2)
        return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28;
    return month == 4 || month == 6 || month == 9 || month == 11 ? 30 : 31;
}

/* "2027-03-28 19:30". The text is stored with the reply, so it must not depend on the C library's time settings. */
static const char *local_text (int64_t local_s, char out[TIME_TEXT_SIZE])
{
    uint64_t minutes = local_s > 0 ? (uint64_t) local_s / 60 : 0, day = minutes / 1440;
    unsigned year = 1970, month = 1, minute = (unsigned) (minutes % 1440);
    while (day >= days_in_month (year, month)) {
        day -= days_in_month (year, month);
        year += month / 12;
        month = month % 12 + 1;
    }
    (void) snprintf (
        out, TIME_TEXT_SIZE, "%u-%02u-%02u %02u:%02u", year, month, (unsigned) day + 1, minute / 60, minute % 60);
    return out;
}

/* Names the next possible time, on the provider's clocks. */
static const char *shut_message (struct service_call *call, const struct order_kitchen *kitchen,
    const struct order_timing *timing, uint64_t opens_ms)
{
    const struct time_zone *zone = kitchen->provider.has_zone ? &kitchen->provider.zone : NULL;
    char text[TIME_TEXT_SIZE];
    const char *why = paused_until (kitchen) > timing->start_ms ? "the kitchen has paused orders"
                      : timing->for_later                       ? "the kitchen is closed then"
                                                                : "no orders are taken at this hour";
    int64_t minute_s = (int64_t) ((opens_ms + MINUTE_MS - 1) / MINUTE_MS * 60);
    return service_text (call, why, timing->chosen ? "; the next time that can be chosen is " : "; order again at ",
        local_text (zone_local (zone, minute_s), text), zone != NULL ? "" : " UTC", NULL, NULL);
}

bool order_timing_check (
    struct service_call *call, const struct order_kitchen *kitchen, const struct order_timing *timing)
{
    if (find_obstacle (call, kitchen, timing, false) == OBSTACLE_NONE)
        return true;
    bool staff = rights_may (call, &kitchen->provider.provider, RIGHT_ORDERS);
    enum obstacle obstacle = find_obstacle (call, kitchen, timing, staff);
    if (obstacle == OBSTACLE_NONE)
        return true;
    uint64_t opens_ms = order_timing_opens (kitchen, timing);
    struct refusal refusal = {.has_field = timing->chosen,
        .field = BYTES_LITERAL ("wanted_ms"),
        .has_opens_ms = opens_ms != UINT64_MAX && obstacle != OBSTACLE_TOO_FAR_AHEAD && obstacle != OBSTACLE_FULL,
        .opens_ms = opens_ms + (timing->chosen ? kitchen->ready_ms : 0)};
    bool names_time = obstacle == OBSTACLE_SHUT && refusal.has_opens_ms;
    if (names_time && timing->chosen) {
        struct order_timing next = order_timing_of (call, kitchen, &refusal.opens_ms);
        names_time = find_obstacle (call, kitchen, &next, false) == OBSTACLE_NONE;
    }
    service_refuse (call, STATUS_FAILED_PRECONDITION, reasons[obstacle],
        names_time ? shut_message (call, kitchen, timing, refusal.opens_ms) : message_of (obstacle, kitchen, timing),
        &refusal);
    return false;
}
