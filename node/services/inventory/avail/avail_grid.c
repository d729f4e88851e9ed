/* avail.Grid: each start of an offer on some days, tried as a booking of the caller's. */
#include "node/services/inventory/avail/avail.h"

#include "node/services/accounts/group/group.h"
#include "node/services/base/amount.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/avail/avail_option.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/units_board.h"
#include "node/services/inventory/units/resource.h"

struct grid {
    const struct avail_grid_request *request;
    struct offer offer;
    struct offer_head head;
    struct provider provider;
    struct hours hours;
    struct group_customer customer;
    struct days_reader *days;
    struct units_board *board;                          /* NULL: the caller chooses no unit */
    uint32_t numbers[AVAIL_GRID_REPLY_UNITS_COUNT_MAX]; /* of reply.units */
    uint64_t first;                                     /* the bucket of left[0] */
    uint32_t *left;
    struct avail_grid_reply reply;
};

static void refuse_size (struct service_call *call)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "a grid has at most 720 starts and 100 units; ask for fewer days, or check the availability instead", "days");
}

/* False after refusing. */
static bool list_units (struct service_call *call, struct grid *grid)
{
    const struct offer_head host = taken_host (call, &grid->head);
    if (!units_offer_has_some (call, &host) || !reserve_units_may_choose (call, &host))
        return true;
    grid->board = units_board_of (units_change_new (call), &host.offer);
    if (grid->board->resources != NULL)
        grid->board->resources->places_stays = false;
    grid->reply.units = service_alloc (call, AVAIL_GRID_REPLY_UNITS_COUNT_MAX * sizeof *grid->reply.units);
    const bool *suits = units_candidates_of (grid->board, (uint32_t) grid->request->people, false)->alone;
    for (uint32_t number = 0; number < grid->board->layout.count; number++) {
        struct unit unit;
        if (!suits[number] || !units_load (call, &host.offer, number, &unit))
            continue;
        if (grid->reply.units_count == AVAIL_GRID_REPLY_UNITS_COUNT_MAX) {
            refuse_size (call);
            return false;
        }
        grid->numbers[grid->reply.units_count] = number;
        grid->reply.units[grid->reply.units_count++] = unit.name;
    }
    return true;
}

/* The length of a booking that begins in the bucket; 0 if the grid has no such start. */
static uint64_t length_at (struct grid *grid, uint64_t bucket)
{
    const struct time_zone *zone = grid->provider.has_zone ? &grid->provider.zone : NULL;
    uint64_t bucket_s = amount_max (calendar_bucket_s (&grid->head), 1);
    if (grid->offer.use.sessions_count > 0) {
        struct range session = schedule_next_session (&grid->offer.use, &grid->head, zone, bucket);
        return session.begin == bucket ? session.end - bucket : 0;
    }
    if (!hours_is_open (&grid->hours, bucket))
        return 0;
    if (grid->request->has_minutes)
        return (grid->request->minutes * 60 + bucket_s - 1) / bucket_s;
    return amount_max (
        days_effective (grid->days, &grid->offer.policy, schedule_day (&grid->head, zone, bucket)).min_stay, 1);
}

static void find_units (
    struct service_call *call, struct grid *grid, const struct reserve_item *item, struct grid_start *start)
{
    const uint64_t *untils = units_board_all_free_until (grid->board, item->first, item->first + item->count);
    start->units = service_alloc (call, grid->reply.units_count * sizeof *start->units);
    for (size_t i = 0; i < grid->reply.units_count; i++)
        if (untils[grid->numbers[i]] == item->first + item->count)
            start->units[start->units_count++] = i;
}

/* Replaces the option by a cheaper one of the caller's groups. */
static void try_plans (struct service_call *call, const struct grid *grid, struct grid_start *start)
{
    for (size_t i = 0; i < grid->offer.rate_plans_count; i++) {
        const struct rate_plan *plan = &grid->offer.rate_plans[i];
        struct reserve_item item = start->option.item;
        struct avail_option option;
        item.has_rate_plan = true;
        item.rate_plan = plan->code;
        if (plan->has_group && group_includes (&grid->customer, plan->group, start->day) &&
            avail_option_try (call, &grid->head, &item, false, &option) == NULL &&
            option.total_minor < start->option.total_minor)
            start->option = option;
    }
}

static struct grid_start try_start (
    struct service_call *call, struct grid *grid, uint64_t day, uint64_t bucket, uint64_t count)
{
    const struct avail_grid_request *request = grid->request;
    const struct reserve_item item = {.offer = grid->head.offer,
        .first = bucket,
        .has_count = true,
        .count = count,
        .has_people = request->has_people,
        .people = request->people,
        .has_rate_plan = request->rate_plan.len > 0,
        .rate_plan = request->rate_plan};
    struct grid_start start = {.day = day, .starts_ms = calendar_start_s (&grid->head, bucket) * 1000};
    uint64_t left = UINT32_MAX;
    for (uint64_t i = 0; i < count; i++)
        left = amount_min (left, grid->left[bucket - grid->first + i]);
    if (grid->board != NULL) {
        find_units (call, grid, &item, &start);
        left = amount_min (left, start.units_count);
    }
    const char *reason =
        avail_option_try (call, &grid->head, &item, grid->board == NULL && grid->offer.units > 0, &start.option);
    if (reason != NULL || left == 0)
        return (struct grid_start){.day = day,
            .starts_ms = start.starts_ms,
            .has_reason = true,
            .reason = bytes_text (reason != NULL ? reason : "SOLD_OUT")};
    if (!request->has_rate_plan)
        try_plans (call, grid, &start);
    start.has_option = true;
    start.has_units = grid->board != NULL;
    start.option.free = left;
    return start;
}

static uint64_t first_of_day (const struct grid *grid, uint64_t day)
{
    uint64_t first =
        hours_first_of_day (&grid->provider, day, calendar_bucket_s (&grid->head), calendar_phase_s (&grid->head));
    return amount_min (amount_max (first, grid->first), grid->head.last + UINT64_C (1));
}

/* False after refusing. */
static bool list_starts (struct service_call *call, struct grid *grid)
{
    struct avail_grid_reply *reply = &grid->reply;
    uint64_t end_day = amount_min (reply->day + amount_max (grid->request->days, 1), DAY_NUMBER_MAX + 1);
    grid->first = amount_max (grid->head.first, calendar_bucket (call, &grid->head, call->time_ms));
    grid->first = first_of_day (grid, reply->day);
    uint64_t count = first_of_day (grid, end_day) - grid->first + COUNTER_RUN_BUCKETS_MAX;
    grid->left = service_alloc (call, count * sizeof *grid->left);
    avail_units_left (call, &grid->head, grid->first, count, grid->left);
    reply->starts = service_alloc (call, AVAIL_GRID_REPLY_STARTS_COUNT_MAX * sizeof *reply->starts);
    for (uint64_t day = reply->day, bucket = grid->first; day < end_day; day++)
        for (uint64_t end = first_of_day (grid, day + 1); bucket < end; bucket++) {
            uint64_t length = length_at (grid, bucket);
            if (length > 0 && reply->starts_count == AVAIL_GRID_REPLY_STARTS_COUNT_MAX) {
                refuse_size (call);
                return false;
            }
            if (length > 0)
                reply->starts[reply->starts_count++] = try_start (call, grid, day, bucket, length);
        }
    return !call->damaged;
}

static void answer_grid (struct service_call *call)
{
    struct grid *grid = service_zero (call, sizeof *grid);
    grid->request = call->request;
    if (!catalog_offer_load (call, &grid->request->offer, &grid->offer) ||
        !catalog_provider_load (call, &grid->offer.provider, &grid->provider)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", "offer");
        return;
    }
    offer_head_make (&grid->offer, &grid->head);
    if (!zone_on_clock (calendar_bucket_s (&grid->head))) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "only an offer by the hour or in timed slots has a grid; check its availability instead", "offer");
        return;
    }
    hours_open (call, &grid->head, &grid->hours);
    grid->days = days_reader_new (call, &grid->offer);
    grid->customer = group_load (call, &grid->offer.provider, &call->principal.id);
    grid->reply.day = grid->request->has_day ? grid->request->day : hours_business_day (&grid->provider, call->time_ms);
    if (list_units (call, grid) && list_starts (call, grid))
        service_reply_ok (call, &avail_grid_reply_type, &grid->reply);
}

void avail_grid_read (struct service_call *call)
{
    const struct avail_grid_request *request = call->request;
    avail_answer (call, request->has_reservation ? &request->reservation : NULL, answer_grid);
}
