/* From a stay's terms to amounts and times. A policy is one step, so there is one way to a fee. */
#include "node/services/booking/stay/stay.h"

#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/days.h"
#include "schemas/runtime/assert.h"

#define STEPS_MAX SALE_TERMS_CANCELLATION_COUNT_MAX
#define HOURS_A_DAY 24

static_assert (SOLD_STAY_LEVELS_COUNT_MAX == STEPS_MAX * RESERVATION_ITEMS_COUNT_MAX + 1, "see put_levels");

/* ---- amounts */

/* The price of chain c before night `end`. Chains that share an item share its price without losing a remainder. */
static uint64_t price_before (const struct stay *stay, size_t c, uint64_t end)
{
    const struct reservation *reservation = stay->all->reservation;
    uint64_t price = 0, skipped;
    for (size_t i = 0; i < reservation->items_count; i++) {
        uint64_t rooms = stay_chain_rooms (stay, c, i, &skipped), all = reserve_item_quantity (&reservation->items[i]);
        uint64_t whole = rooms > 0 ? stay_price (stay, UINT32_C (1) << i, 0, end) : 0;
        price += amount_share (whole, skipped + rooms, all) - amount_share (whole, skipped, all);
    }
    return amount_min (price, MINOR_UNITS_MAX);
}

/* The night after the chain's first `nights`, not counting its gaps. */
static uint64_t after_nights (const struct stay *stay, const struct item_chain *chain, uint64_t nights)
{
    const struct reservation *reservation = stay->all->reservation;
    uint64_t night = chain->first;
    for (; nights > 0 && chain_covers (chain, night); night++)
        for (size_t i = 0; i < reservation->items_count; i++)
            if (reserve_has_item (chain->items, i) &&
                reserve_units_in (&reservation->items[i], 1, &stay->sold.offer, night) > 0) {
                nights--;
                break;
            }
    return night;
}

static uint64_t amount_of (const struct stay *stay, size_t c, struct terms_charge charge)
{
    const struct item_chain *chain = &stay->chains.list[c];
    if (charge.kind == TERMS_CHARGE_KIND_NIGHTS)
        return price_before (stay, c, after_nights (stay, chain, charge.value));
    uint64_t price = price_before (stay, c, UINT64_MAX);
    return charge.kind == TERMS_CHARGE_KIND_PERCENT ? price * amount_min (charge.value, 100) / 100
                                                    : amount_min (charge.value * chain->quantity, price);
}

/* A percentage falls on every night. The other kinds fall on the first nights, each up to its price. */
static struct stay_charge lay_on_nights (const struct stay *stay, size_t c, struct terms_charge charge)
{
    const struct item_chain *chain = &stay->chains.list[c];
    uint64_t amount = amount_of (stay, c, charge), low = chain->first, high = chain->first + chain->count;
    if (charge.kind == TERMS_CHARGE_KIND_PERCENT)
        return (struct stay_charge){amount, low, high, amount_min (charge.value, 100), 100, false};
    while (low < high) {
        uint64_t middle = high - (high - low) / 2;
        if (price_before (stay, c, middle) <= amount)
            low = middle;
        else
            high = middle - 1;
    }
    uint64_t full = price_before (stay, c, low);
    return (struct stay_charge){amount, low, low + 1, amount - full, price_before (stay, c, low + 1) - full,
        charge.kind == TERMS_CHARGE_KIND_AMOUNT};
}

/* A deposit or a no-show fee is charged for each room, also under a policy. */
static uint64_t amount_for_rooms (const struct stay *stay, struct terms_charge charge)
{
    struct stay rooms = *stay;
    uint64_t sum = 0;
    rooms.sold.has_policy = false;
    stay_find_chains (&rooms);
    for (size_t c = 0; c < rooms.chains.count; c++)
        sum += amount_of (&rooms, c, charge);
    return amount_min (sum, stay->price_minor);
}

/* ---- times */

/* So long after the start of a bucket. Nights count on the provider's clocks, so that a deadline at 18:00 is at 18:00
 * whether or not daylight saving time begins before the arrival. */
static uint64_t time_after (const struct stay *stay, uint64_t bucket, int64_t after_s)
{
    struct service_call *call = stay->all->call;
    size_t mark = call->arena->used;
    const struct time_zone *zone =
        stay->head.bucket_kind == BUCKET_KIND_NIGHT ? days_zone (call, &stay->head.provider) : NULL;
    uint64_t time_ms = days_local_ms (zone, (int64_t) calendar_start_s (&stay->head, bucket) + after_s);
    call->arena->used = mark;
    return time_ms;
}

bool stay_policy_of (const struct offer_head *head, uint64_t sold_ms, struct reserve_terms *policy)
{
    bool ends = head->cancel_window_ms > 0 && head->cancel_window_ms < UINT64_MAX - 1 - sold_ms;
    *policy = (struct reserve_terms){.offer = head->offer,
        .has_window_buckets = head->cancel_window_buckets > 0,
        .window_buckets = head->cancel_window_buckets,
        .has_hour = head->cancel_hour > 0,
        .hour = head->cancel_hour,
        .has_free_until_ms = ends,
        .free_until_ms = ends ? sold_ms + head->cancel_window_ms : 0,
        .has_fee_minor = head->cancel_fee_minor > 0,
        .fee_minor = head->cancel_fee_minor};
    return policy->has_window_buckets || policy->has_hour || ends;
}

static uint64_t policy_deadline (const struct stay *stay)
{
    const struct reserve_terms *policy = &stay->sold.policy;
    int64_t bucket_s = calendar_bucket_s (&stay->head);
    uint64_t deadline_ms = policy->has_free_until_ms ? policy->free_until_ms + 1 : STAY_NEVER;
    if (bucket_s == 0 || (policy->window_buckets == 0 && policy->hour == 0))
        return deadline_ms;
    int64_t free_s = policy->hour > 0 && stay->head.bucket_kind == BUCKET_KIND_NIGHT
                         ? (int64_t) policy->hour * ZONE_HOUR_S
                         : bucket_s;
    return amount_min (
        deadline_ms, time_after (stay, stay->first, free_s - (int64_t) policy->window_buckets * bucket_s));
}

uint64_t stay_closes_ms (const struct stay *stay)
{
    uint64_t past_ms =
        calendar_has_past (stay->all->call, &stay->head) ? time_after (stay, stay->first + 1, 0) : STAY_NEVER;
    return stay->sold.has_final_ms ? amount_min (stay->sold.final_ms, past_ms) : past_ms;
}

struct step {
    uint64_t from_ms;
    struct terms_charge charge;
};

/* The dated steps of chain c, the earliest first. */
static size_t steps_of (const struct stay *stay, size_t c, struct step steps[STEPS_MAX])
{
    const struct sale_terms *terms = &stay->sold.terms;
    if (stay->sold.has_policy) {
        steps[0] = (struct step){policy_deadline (stay), {TERMS_CHARGE_KIND_AMOUNT, stay->sold.policy.fee_minor}};
        return steps[0].from_ms != STAY_NEVER;
    }
    int64_t hour = stay->head.bucket_kind != BUCKET_KIND_NIGHT ? 0
                   : terms->has_deadline_hour                  ? (int64_t) terms->deadline_hour
                                                               : HOURS_A_DAY;
    for (size_t i = 0; i < terms->cancellation_count; i++) {
        const struct cancel_step *step = &terms->cancellation[i];
        steps[i] = (struct step){.charge = {step->kind, step->value}};
        if (step->has_hours_before)
            steps[i].from_ms =
                time_after (stay, stay->chains.list[c].first, (hour - (int64_t) step->hours_before) * ZONE_HOUR_S);
    }
    return terms->cancellation_count;
}

struct stay_charge stay_charge_now (const struct stay *stay, size_t c)
{
    struct step steps[STEPS_MAX];
    struct terms_charge dearest = {TERMS_CHARGE_KIND_PERCENT, stay->is_no_show ? 100 : 0};
    if (stay->is_no_show && stay->sold.terms.has_no_show)
        dearest = stay->sold.terms.no_show;
    for (size_t i = 0, count = steps_of (stay, c, steps); i < count; i++)
        if ((stay->is_no_show || steps[i].from_ms <= stay->all->call->time_ms) &&
            amount_of (stay, c, steps[i].charge) >= amount_of (stay, c, dearest))
            dearest = steps[i].charge;
    return lay_on_nights (stay, c, dearest);
}

/* ---- levels */

void stay_curve_add (struct stay_curve *curve, uint64_t from_ms, int64_t by_minor)
{
    maitre_assert (curve->count < sizeof curve->changes / sizeof *curve->changes);
    curve->changes[curve->count].from_ms = from_ms;
    curve->changes[curve->count++].by_minor = by_minor;
}

void stay_curve_add_levels (struct stay_curve *curve, const struct stay *stay, int sign)
{
    uint64_t reached = 0;
    for (size_t i = 0; i < stay->sold.levels_count; i++) {
        uint64_t fee = amount_min (stay->sold.levels[i].fee_minor, stay->price_minor);
        stay_curve_add (curve, stay->sold.levels[i].from_ms, sign * (int64_t) amount_less (fee, reached));
        reached = fee;
    }
}

/* Its value at that time. Lowers *next_ms to the time of its next change. */
static uint64_t curve_at (const struct stay_curve *curve, uint64_t time_ms, uint64_t *next_ms)
{
    int64_t sum = 0;
    for (size_t i = 0; i < curve->count; i++)
        if (curve->changes[i].from_ms <= time_ms)
            sum += curve->changes[i].by_minor;
        else
            *next_ms = amount_min (*next_ms, curve->changes[i].from_ms);
    return sum > 0 ? (uint64_t) sum : 0;
}

/* Sets the levels to `own`, raised to `least_minor`, and then lowered to `most` unless that is NULL. Where `most` falls,
 * they are that low beforehand. There is one for each step and one more; a limit that needs more ends lower. Returns
 * whether `most` has lowered any. */
static bool put_levels (
    struct stay *stay, const struct stay_curve *own, uint64_t least_minor, const struct stay_curve *most)
{
    struct service_call *call = stay->all->call;
    size_t count = 0, count_max = STEPS_MAX * stay->chains.count + 1;
    struct fee_level *levels = service_alloc (call, count_max * sizeof *levels);
    bool lowered = false;
    for (uint64_t time_ms = call->time_ms, next_ms; time_ms != STAY_NEVER; time_ms = next_ms) {
        next_ms = STAY_NEVER;
        uint64_t full = amount_min (amount_max (curve_at (own, time_ms, &next_ms), least_minor), stay->price_minor);
        uint64_t fee = most != NULL ? amount_min (full, curve_at (most, time_ms, &next_ms)) : full;
        uint64_t from_ms = time_ms > call->time_ms ? time_ms : 0;
        lowered = lowered || fee < full;
        for (; count > 0 && levels[count - 1].fee_minor >= fee; count--)
            from_ms = levels[count - 1].from_ms;
        if (fee > 0 && count < count_max)
            levels[count++] = (struct fee_level){.from_ms = from_ms, .fee_minor = fee};
    }
    stay->sold.levels = levels;
    stay->sold.levels_count = count;
    return lowered;
}

void stay_set_levels (struct stay *stay, uint64_t least_minor)
{
    struct stay_curve own = {0};
    struct step steps[STEPS_MAX];
    for (size_t c = 0; c < stay->chains.count; c++) {
        uint64_t reached = 0;
        for (size_t i = 0, count = steps_of (stay, c, steps); i < count; i++) {
            uint64_t more = amount_less (amount_of (stay, c, steps[i].charge), reached);
            stay_curve_add (&own, steps[i].from_ms, (int64_t) more);
            reached += more;
        }
    }
    (void) put_levels (stay, &own, least_minor, NULL);
    stay->sold.final_ms =
        stay->sold.has_policy && stay->sold.policy.fee_minor == 0 ? policy_deadline (stay) : STAY_NEVER;
    stay->sold.has_final_ms = stay->sold.final_ms != STAY_NEVER;
}

void stay_raise_levels (struct stay *stay, uint64_t least_minor)
{
    struct stay_curve own = {0};
    stay_curve_add_levels (&own, stay, 1);
    (void) put_levels (stay, &own, least_minor, NULL);
}

bool stay_limit_levels (struct stay *stay, const struct stay_curve *most)
{
    struct stay_curve own = {0};
    stay_curve_add_levels (&own, stay, 1);
    return put_levels (stay, &own, 0, most);
}

uint64_t stay_level (const struct stay *stay, uint64_t time_ms)
{
    uint64_t fee = 0;
    for (size_t i = 0; i < stay->sold.levels_count && stay->sold.levels[i].from_ms <= time_ms; i++)
        fee = stay->sold.levels[i].fee_minor;
    return amount_min (fee, stay->price_minor);
}

/* ---- fees and deposits */

uint64_t stay_cancel_fee (const struct stay *stay)
{
    if (!stay->is_no_show)
        return stay_level (stay, stay->all->call->time_ms);
    return stay->sold.has_no_show_fee_minor ? amount_min (stay->sold.no_show_fee_minor, stay->price_minor)
                                            : amount_min (stay->price_minor + stay->optional_minor, MINOR_UNITS_MAX);
}

uint64_t stay_no_show_fee (const struct stay *stay)
{
    return amount_max (amount_for_rooms (stay, stay->sold.terms.no_show), stay_level (stay, STAY_NEVER));
}

/* A percentage includes the extras, so that 100 means payment in full. */
uint64_t stay_deposit (const struct stay *stay)
{
    const struct terms_charge *deposit = &stay->sold.terms.deposit;
    if (!stay->sold.terms.has_deposit)
        return 0;
    if (deposit->kind != TERMS_CHARGE_KIND_PERCENT)
        return amount_for_rooms (stay, *deposit);
    return (stay->price_minor + stay->optional_minor + stay->mandatory_minor) * amount_min (deposit->value, 100) / 100;
}
