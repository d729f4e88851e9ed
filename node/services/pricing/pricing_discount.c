#include "node/services/pricing/pricing_discount.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/pricing/pricing_work.h"

#define FULL_RATE PRICING_FULL_RATE

static uint64_t day_of (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    struct offer_head nightly = *head;
    nightly.bucket_kind = BUCKET_KIND_NIGHT;
    nightly.slot_minutes = 0;
    return calendar_bucket (call, &nightly, calendar_start_s (head, bucket) * 1000);
}

/* The weight of a day among the others. Sets *end to the next day that may have another. */
static uint64_t rate_on (const struct promotion_use *promotion, uint64_t day, uint64_t *end)
{
    const struct discount *discount = &promotion->discount;
    uint64_t last = discount->has_last_day ? discount->last_day + 1 : UINT64_MAX;
    *end = day < discount->first_day ? discount->first_day : day < last ? last : UINT64_MAX;
    if (day < discount->first_day || day >= last)
        return 0;
    for (size_t i = 0; i < promotion->periods_count; i++)
        if (day < promotion->periods[i].end_day) {
            *end = amount_min (*end, promotion->periods[i].end_day);
            return promotion->periods[i].rate;
        }
    return FULL_RATE;
}

static uint64_t weight_of_days (const struct promotion_use *promotion, uint64_t first, uint64_t end)
{
    uint64_t weight = 0;
    for (uint64_t day = first, next; day < end; day = next) {
        uint64_t rate = rate_on (promotion, day, &next);
        weight += rate * (amount_min (next, end) - day);
    }
    return weight;
}

/* amount * part / whole, rounded to the nearest. */
static uint64_t nearest_share (uint64_t amount, wide part, wide whole)
{
    return whole > 0 ? (uint64_t) ((amount * part + whole / 2) / whole) : 0;
}

struct pricing_run_price pricing_discount_run (const struct promotion_use *promotion, const struct offer_head *head,
    const struct reserve_line *line, uint64_t night)
{
    uint64_t first = line->first, end = first + line->count, next = end, discount = line->discount_minor;
    uint64_t whole =
        discount > 0 && head->bucket_kind == BUCKET_KIND_NIGHT ? weight_of_days (promotion, first, end) : 0;
    if (whole > 0) {
        for ((void) rate_on (promotion, first, &next); next <= night; (void) rate_on (promotion, first, &next))
            first = next;
        end = amount_min (end, next);
        discount = nearest_share (discount, weight_of_days (promotion, line->first, end), whole) -
                   nearest_share (discount, weight_of_days (promotion, line->first, first), whole);
    }
    uint64_t net_minor = amount_less (line->unit_price_minor * line->quantity * (end - first), discount);
    return (struct pricing_run_price){first, end, amount_min (net_minor, MINOR_UNITS_MAX)};
}

/* ---- sharing out */

struct priced {
    struct service_call *call;
    const struct reserve_item *items;
    const struct reserve_line *lines;
    size_t count;
    bool skipped[PRICING_LINES_MAX];              /* these lines get no share */
    const struct pricing_discount_limits *limits; /* or NULL */
    uint64_t highest;                             /* of these limits */
};

/* The part of line i before `end_day` that the promotion reduces, times the weights of its days. Hours and slots count on
 * the day of their item's start. */
static wide full_weight_of (
    const struct priced *priced, size_t i, const struct promotion_use *promotion, uint64_t end_day)
{
    const struct reserve_line *line = &priced->lines[i];
    const struct discount *discount = &promotion->discount;
    if (!line->has_item || priced->skipped[i] || line->agreed || line->mandatory || line->city_tax)
        return 0;
    struct offer_head head = offer_head_of (priced->call, &line->offer);
    wide each = (wide) line->unit_price_minor * line->quantity;
    bool dated = discount->has_first_day || discount->has_last_day;
    if (!id_equal (&head.provider, &promotion->provider) || (dated && calendar_bucket_s (&head) == 0) ||
        (discount->has_amount_minor &&
            !bytes_equal (discount->currency, bytes_of (head.currency, sizeof head.currency))))
        return 0;
    if (head.bucket_kind == BUCKET_KIND_NIGHT)
        return each * weight_of_days (promotion, line->first, amount_min (line->first + line->count, end_day));
    uint64_t day =
        calendar_bucket_s (&head) > 0 ? day_of (priced->call, &head, priced->items[line->item].first) : DAY_NUMBER_MAX;
    return each * line->count * weight_of_days (promotion, day, amount_min (day + 1, end_day));
}

static bool is_room (const struct reserve_line *line)
{
    return line->kind == RESERVE_LINE_KIND_ITEM || line->included;
}

static uint64_t limit_of (const struct priced *priced, size_t i)
{
    return is_room (&priced->lines[i]) ? priced->limits->rates[priced->lines[i].item] : FULL_RATE;
}

static wide weight_of (const struct priced *priced, size_t i, const struct promotion_use *promotion, uint64_t end_day)
{
    wide weight = full_weight_of (priced, i, promotion, end_day);
    return priced->limits != NULL ? weight * limit_of (priced, i) / priced->highest : weight;
}

static wide weight_of_all (const struct priced *priced, const struct promotion_use *promotion, uint64_t end_day)
{
    wide sum = 0;
    for (size_t i = 0; i < priced->count; i++)
        sum += weight_of (priced, i, promotion, end_day);
    return sum;
}

static struct priced old_shares (struct service_call *call, const struct pricing_input *input)
{
    struct priced old = {call, input->old_items, input->old_lines, input->old_count};
    for (size_t i = 0; i < old.count; i++)
        old.skipped[i] = old.lines[i].discount_minor == 0;
    return old;
}

/* Whether new item i continues old item k, and has some of its nights. */
static bool keeps (const struct pricing_input *input, size_t i, size_t k)
{
    const struct reserve_item *item = &input->items[i], *old = &input->old_items[k];
    return input->lineage.continues[i] == k + 1 && item->first < old->first + amount_max (old->count, 1) &&
           old->first < item->first + amount_max (item->count, 1);
}

/* Whether the line is an extra for the whole stay that has passed from the old line to a later item of that stay. */
static bool takes_over (
    const struct pricing_input *input, const struct reserve_line *line, const struct reserve_line *old)
{
    size_t continues = input->lineage.continues[line->item];
    return !is_room (line) && !pricing_is_nightly (line->per) && continues > 0 &&
           keeps (input, line->item, continues - 1) && id_equal (&line->offer, &old->offer) &&
           old->first < line->first &&
           (reserve_has_item (input->old_joined[continues - 1], old->item) ||
               reserve_item_end (&input->old_items[old->item]) == input->old_items[continues - 1].first);
}

/* An item or extra that is only added takes no share from the others, whose price and cancellation charges would rise.
 * What the rooms cannot take because of their limits stays with the same extras, on whichever item. */
static void skip_added (struct priced *priced, const struct pricing_input *input)
{
    const struct priced old = old_shares (priced->call, input);
    meter_charge (priced->count * old.count);
    for (size_t i = 0; i < priced->count; i++) {
        const struct reserve_line *line = &priced->lines[i];
        bool had_share = priced->limits != NULL && is_room (line);
        for (size_t k = 0; k < old.count && !had_share; k++)
            had_share = !old.skipped[k] &&
                        (priced->limits != NULL || keeps (input, line->item, old.lines[k].item) ||
                            takes_over (input, line, &old.lines[k])) &&
                        (is_room (line) || bytes_equal (old.lines[k].code, line->code));
        priced->skipped[i] = !had_share;
    }
}

/* The old booking's promotion, with periods that end today. `even` is the same without periods. */
static struct promotion_use past_periods (
    struct service_call *call, const struct pricing_input *input, const struct promotion_use *even, uint64_t today)
{
    const struct priced old = old_shares (call, input);
    struct promotion_use past = *input->promotion;
    past.periods = service_clone (call, past.periods, past.periods_count, 2, sizeof *past.periods);
    if (past.periods_count == 0) {
        uint64_t given = 0;
        for (size_t i = 0; i < old.count; i++)
            given += old.lines[i].discount_minor;
        past.periods[past.periods_count++].rate = amount_min (
            nearest_share (given, (wide) FULL_RATE * FULL_RATE, weight_of_all (&old, even, UINT64_MAX)), FULL_RATE);
    }
    while (past.periods_count > 1 && past.periods[past.periods_count - 2].end_day >= today)
        past.periods_count--;
    past.periods[past.periods_count - 1].end_day = today;
    return past;
}

/* Invariant 2. */
static void keep_past (const struct priced *priced, const struct pricing_input *input, uint64_t total_minor,
    struct promotion_use *promotion)
{
    const struct offer_head nightly = {.provider = promotion->provider, .bucket_kind = BUCKET_KIND_NIGHT};
    uint64_t today = calendar_bucket (priced->call, &nightly, priced->call->time_ms);
    struct promotion_use past = past_periods (priced->call, input, promotion, today);
    wide total = (wide) total_minor * FULL_RATE, kept = weight_of_all (priced, &past, today),
         before = weight_of_all (priced, promotion, today);
    wide coming = weight_of_all (priced, promotion, UINT64_MAX) - before, slack = FULL_RATE / 2;
    if (before == 0 || kept > total + slack || kept + coming + slack < total ||
        past.periods_count == PROMOTION_USE_PERIODS_COUNT_MAX)
        return;
    uint64_t rate = amount_min (nearest_share (FULL_RATE, total > kept ? total - kept : 0, coming), FULL_RATE);
    past.periods[past.periods_count++] = (struct discount_period){.end_day = UINT64_MAX, .rate = rate};
    past.has_periods = true;
    *promotion = past;
}

/* There is one discount line for each offer and tax rate. They begin at `first`. */
static bool add_share (struct pricing_result *result, size_t first, struct reserve_line *line, uint64_t share_minor)
{
    size_t at = first;
    while (at < result->count &&
           (result->lines[at].tax_rate != line->tax_rate || !id_equal (&result->lines[at].offer, &line->offer)))
        at++;
    if (at == PRICING_LINES_MAX)
        return false;
    if (at == result->count)
        result->lines[result->count++] = (struct reserve_line){.kind = RESERVE_LINE_KIND_DISCOUNT,
            .name = result->promotion.name,
            .offer = line->offer,
            .first = line->first,
            .count = 1,
            .quantity = 1,
            .tax_rate = line->tax_rate,
            .has_code = true,
            .code = result->promotion.code};
    result->lines[at].unit_price_minor += share_minor;
    result->lines[at].amount_minor -= (int64_t) share_minor;
    line->has_discount_minor = true;
    line->discount_minor = share_minor;
    return true;
}

/* Rounding the running sum makes the shares add up exactly. Rates of periods and limits are themselves rounded. */
static bool add_shares (const struct priced *priced, size_t items_count, uint64_t total, struct pricing_result *result)
{
    wide sum = weight_of_all (priced, &result->promotion, UINT64_MAX), seen = 0;
    size_t order[RESERVATION_ITEMS_COUNT_MAX];
    uint64_t given = 0;
    pricing_items_order (priced->items, items_count, order);
    for (size_t n = 0; n < items_count && sum > 0; n++)
        for (size_t i = 0; i < priced->count; i++) {
            if (result->lines[i].item != order[n])
                continue;
            seen += weight_of (priced, i, &result->promotion, UINT64_MAX);
            uint64_t share =
                (result->promotion.has_periods || priced->limits != NULL ? nearest_share (total, seen, sum)
                                                                         : (uint64_t) (total * seen / sum)) -
                given;
            given += share;
            share = amount_min (share, (uint64_t) result->lines[i].amount_minor);
            if (share > 0 && !add_share (result, priced->count, &result->lines[i], share))
                return false;
        }
    return true;
}

static uint64_t highest_limit (const struct priced *priced, const struct promotion_use *promotion)
{
    uint64_t highest = 1;
    for (size_t i = 0; i < priced->count; i++)
        if (full_weight_of (priced, i, promotion, UINT64_MAX) > 0)
            highest = amount_max (highest, limit_of (priced, i));
    return highest;
}

static bool share_out (struct service_call *call, const struct pricing_input *input, uint64_t less_minor,
    const struct pricing_discount_limits *limits, struct pricing_result *result)
{
    struct priced priced = {call, input->items, result->lines, result->count, .limits = limits, .highest = FULL_RATE};
    const struct discount *discount = &input->promotion->discount;
    result->promotion = *input->promotion;
    result->promotion.has_periods = false;
    result->promotion.periods_count = 0;
    bool passes_on = discount->has_amount_minor && input->old_count > 0;
    uint64_t amount = amount_less (discount->amount_minor, less_minor);
    if (passes_on)
        skip_added (&priced, input);
    if (limits == NULL && weight_of_all (&priced, &result->promotion, UINT64_MAX) < (wide) amount * FULL_RATE)
        memset (priced.skipped, 0, sizeof priced.skipped);
    uint64_t price = nearest_share (1, weight_of_all (&priced, &result->promotion, UINT64_MAX), FULL_RATE);
    uint64_t total = amount_min (price, discount->has_percent ? (price * discount->percent + 50) / 100 : amount);
    if (limits != NULL)
        priced.highest = highest_limit (&priced, &result->promotion);
    if (passes_on)
        keep_past (&priced, input, total, &result->promotion);
    if (!add_shares (&priced, input->count, total, result))
        return false;
    pricing_city_tax_follow (call, input, result);
    return true;
}

bool pricing_discount_add (struct service_call *call, const struct pricing_input *input, struct pricing_result *result)
{
    return share_out (call, input, 0, NULL, result);
}

void pricing_discount_lower (struct service_call *call, const struct pricing_input *input, uint64_t by_minor,
    const struct pricing_discount_limits *limits, struct reservation *priced)
{
    struct pricing_result result = {.lines = service_alloc (call, PRICING_LINES_MAX * sizeof *result.lines)};
    for (size_t i = 0; i < priced->lines_count; i++) {
        if (priced->lines[i].kind == RESERVE_LINE_KIND_DISCOUNT)
            continue;
        result.lines[result.count] = priced->lines[i];
        result.lines[result.count].has_discount_minor = false;
        result.lines[result.count++].discount_minor = 0;
    }
    if (!share_out (call, input, by_minor, limits, &result))
        return;
    for (size_t i = 0; i < priced->lines_count; i++)
        priced->total_minor -= (uint64_t) priced->lines[i].amount_minor;
    priced->lines = result.lines;
    priced->lines_count = result.count;
    priced->promotion = result.promotion;
    for (size_t i = 0; i < result.count; i++)
        priced->total_minor += (uint64_t) result.lines[i].amount_minor;
}
