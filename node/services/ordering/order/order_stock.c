/* The stock that order lines take and give back: the counters of their offers, and the limits of a business day. */
#include "node/services/ordering/order/order.h"

#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "schemas/runtime/assert.h"

uint32_t order_counter_left (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    struct counter_bucket now;
    if (!offer_has_range (head, bucket, 1))
        return 0;
    counter_read (call, head, (uint32_t) bucket, 1, &now);
    uint64_t taken = (uint64_t) now.held + now.confirmed;
    return taken >= now.total ? 0 : (uint32_t) (now.total - taken);
}

static uint32_t least (uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

uint32_t order_stock_left (struct service_call *call, const struct offer_head *head, uint64_t bucket, uint64_t day)
{
    return order_stock_left_after (call, (struct order_portions){0}, head, bucket, day);
}

/* ---- the limits of a day */

static int64_t portions_wanted (struct order_portions taken, const struct id *offer)
{
    int64_t portions = 0;
    for (size_t i = 0; i < taken.count; i++)
        if (taken_from (&taken.heads[i], offer))
            portions += (int64_t) taken.lines[i].quantity;
    return portions;
}

static int64_t portions_returned (struct order_portions returned, const struct id *offer, uint64_t day)
{
    int64_t portions = 0;
    for (size_t i = 0; i < returned.count; i++) {
        const struct order_line *line = &returned.lines[i];
        if ((line->has_stock_day && line->stock_day == day && id_equal (&line->offer, offer)) ||
            (line->has_quota_day && line->quota_day == day && id_equal (&returned.heads[i].quota, offer)))
            portions += (int64_t) line->quantity;
    }
    return portions;
}

/* Whether one offer's own limits allow the exchange. If not, *available is the most that could be taken. */
static bool offer_fits_day (struct service_call *call, const struct offer_head *head, struct order_portions returned,
    struct order_portions taken, uint64_t day, uint32_t *available)
{
    struct dish_day limits = dish_day_read (call, head, day);
    if (!limits.sold_out && !limits.counted)
        return true;
    int64_t left = limits.sold_out ? 0 : limits.left + portions_returned (returned, &head->offer, day);
    *available = left > 0 ? (uint32_t) left : 0;
    return portions_wanted (taken, &head->offer) <= left;
}

static bool line_fits_day (struct service_call *call, struct order_portions returned, struct order_portions taken,
    size_t i, uint64_t day, uint32_t *available)
{
    const struct taken_stocks stocks = taken_stocks (call, &taken.heads[i]);
    for (size_t k = 0; k < stocks.count; k++)
        if (!offer_fits_day (call, &stocks.heads[k], returned, taken, day, available))
            return false;
    return true;
}

static bool check_day (
    struct service_call *call, struct order_portions returned, struct order_portions taken, uint64_t day)
{
    for (size_t i = 0; i < taken.count; i++) {
        uint32_t available = 0;
        if (line_fits_day (call, returned, taken, i, day, &available))
            continue;
        struct refusal refusal = {
            .has_offer = true, .offer = taken.lines[i].offer, .has_available = true, .available = available};
        service_refuse (call, STATUS_FAILED_PRECONDITION, "SOLD_OUT", "sold out; order something else", &refusal);
        return false;
    }
    return true;
}

static void note_days (struct service_call *call, struct order_portions taken, uint64_t day)
{
    for (size_t i = 0; i < taken.count; i++) {
        struct order_line *line = &taken.lines[i];
        const struct taken_stocks stocks = taken_stocks (call, &taken.heads[i]);
        line->has_stock_day = (taken.heads[i].features & OFFER_HAS_DAILY_STOCK) != 0;
        line->has_quota_day = stocks.count > 1 && (stocks.heads[1].features & OFFER_HAS_DAILY_STOCK) != 0;
        line->stock_day = line->quota_day = day;
    }
}

static void add_to_days (struct service_call *call, struct order_portions portions, int64_t sign)
{
    for (size_t i = 0; i < portions.count; i++) {
        const struct order_line *line = &portions.lines[i];
        if (line->has_stock_day)
            dish_day_add (call, &line->offer, line->stock_day, sign * (int64_t) line->quantity);
        if (line->has_quota_day) /* an offer keeps its quota while any of it is taken */
            dish_day_add (call, &portions.heads[i].quota, line->quota_day, sign * (int64_t) line->quantity);
    }
}

/* ---- both together */

/* The portions that count against an offer's counter in one bucket. A dish may be in several lines. */
static uint64_t portions_in (struct order_portions portions, const struct id *offer, uint64_t bucket)
{
    uint64_t units = 0;
    for (size_t i = 0; i < portions.count; i++)
        if (portions.lines[i].bucket == bucket && taken_from (&portions.heads[i], offer))
            units += portions.lines[i].quantity;
    return units;
}

static uint32_t counter_left_after (
    struct service_call *call, struct order_portions returned, const struct offer_head *head, uint64_t bucket)
{
    uint64_t left = order_counter_left (call, head, bucket) + portions_in (returned, &head->offer, bucket);
    return left < UINT32_MAX ? (uint32_t) left : UINT32_MAX;
}

static uint32_t own_left_after (struct service_call *call, struct order_portions returned,
    const struct offer_head *head, uint64_t bucket, uint64_t day)
{
    uint32_t of_day = UINT32_MAX;
    (void) offer_fits_day (call, head, returned, (struct order_portions){0}, day, &of_day);
    return least (of_day, counter_left_after (call, returned, head, bucket));
}

uint32_t order_stock_left_after (struct service_call *call, struct order_portions returned,
    const struct offer_head *head, uint64_t bucket, uint64_t day)
{
    uint32_t left = UINT32_MAX;
    const struct taken_stocks stocks = taken_stocks (call, head);
    for (size_t k = 0; k < stocks.count; k++)
        left = least (left, own_left_after (call, returned, &stocks.heads[k], bucket, day));
    return left;
}

static bool counter_fits (struct service_call *call, struct order_portions returned, struct order_portions taken,
    const struct offer_head *head, uint64_t bucket)
{
    return portions_in (taken, &head->offer, bucket) <= counter_left_after (call, returned, head, bucket);
}

bool order_fits_stock (
    struct service_call *call, struct order_portions returned, struct order_portions taken, size_t i, uint64_t day)
{
    uint32_t available = 0;
    const struct taken_stocks stocks = taken_stocks (call, &taken.heads[i]);
    for (size_t k = 0; k < stocks.count; k++)
        if (!counter_fits (call, returned, taken, &stocks.heads[k], taken.lines[i].bucket))
            return false;
    return line_fits_day (call, returned, taken, i, day, &available);
}

static struct counter_runs runs_of (struct service_call *call, struct order_portions portions)
{
    struct counter_runs runs = {portions.count, service_alloc (call, portions.count * sizeof *runs.list)};
    for (size_t i = 0; i < portions.count; i++)
        runs.list[i] = (struct counter_run){portions.heads[i].offer, COUNTER_RUN_CONFIRMED,
            (uint32_t) portions.lines[i].quantity, portions.lines[i].bucket, 1};
    return runs;
}

bool order_move_stock (struct service_call *call, const struct id *customer, struct order_portions returned,
    struct order_portions taken, uint64_t day)
{
    struct counter_shortage shortage;
    const struct inventory_change change = {*customer, runs_of (call, returned), runs_of (call, taken)};
    if (!check_day (call, returned, taken, day))
        return false;
    if (taken.count > 0 && load_plan_check (inventory_plan (call, &change), &shortage) != COUNTER_FITS &&
        !PLANTED (STOCK_OVERSOLD)) {
        load_refuse (call, &shortage, NULL);
        return false;
    }
    maitre_assert (!call->answered);
    (void) inventory_move (call, &change);
    note_days (call, taken, day);
    add_to_days (call, returned, -1);
    add_to_days (call, taken, 1);
    return true;
}
