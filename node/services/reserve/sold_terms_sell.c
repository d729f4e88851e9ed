/* Which terms a reservation gets, the levels of its cancellation fee, and what a move does to them. */
#include "node/services/reserve/sold_terms.h"

#include "node/services/base/rights.h"
#include "node/services/reserve/sold_stays.h"
#include "node/services/stock/calendar.h"
#include "node/services/stock/days.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/merge.h"

#define STEPS_MAX SALE_TERMS_CANCELLATION_COUNT_MAX
#define TERMS_MAX RESERVATION_SOLD_TERMS_COUNT_MAX
#define HOURS_A_DAY 24

_Static_assert(SOLD_TERMS_LEVELS_COUNT_MAX == STEPS_MAX * RESERVATION_ITEMS_COUNT_MAX + 1, "see levels_max");
_Static_assert(RESERVE_STEPS_MAX == (STEPS_MAX + 1) * RESERVATION_ITEMS_COUNT_MAX + 1, "all levels, and the past");

/* One for each step of each stay, and one for what earlier moves left due. */
static size_t levels_max (const struct sold_stays *found)
{
    return STEPS_MAX * found->stays.count + 1;
}

/* ---- which terms apply */

static bool is_empty (const struct sale_terms *terms)
{
    return !terms->has_deposit && !terms->has_cancellation && !terms->has_no_show;
}

static struct sale_terms present_terms (
    struct service_call *call, const struct offer_head *head, struct bytes rate_plan)
{
    struct sale_terms terms = {0};
    if ((head->features & OFFER_HAS_TERMS) == 0)
        return terms;
    struct cancel_step *steps = service_alloc (call, STEPS_MAX * sizeof *steps);
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer;
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* a head stands for an offer */
        return terms;
    }
    terms = offer.terms;
    for (size_t i = 0; i < offer.rate_plans_count; i++)
        if (bytes_equal (offer.rate_plans[i].code, rate_plan))
            (void) merge_fields (&sale_terms_type, &terms, &sale_terms_type, &offer.rate_plans[i].terms);
    for (size_t i = 0; i < terms.cancellation_count; i++)
        steps[i] = terms.cancellation[i];
    terms.cancellation = steps;
    call->arena->used = mark;
    return terms;
}

/* Whether the caller changes somebody else's reservation for this provider. */
static bool acts_for_guest (struct service_call *call, const struct reservation *old, const struct id *provider)
{
    return !id_equal (&call->principal.id, &old->customer) && rights_may (call, provider, RIGHT_BOOKINGS);
}

/* The item of `old` whose terms pass to this one, or NULL. A desk that moves a guest to the same rate plan of another of
 * its offers changes no terms. */
static const struct reserve_item *find_predecessor (
    struct service_call *call, const struct reservation *old, const struct reserve_item *item)
{
    for (size_t i = 0; i < old->items_count; i++)
        if (id_equal (&old->items[i].offer, &item->offer) && bytes_equal (old->items[i].rate_plan, item->rate_plan))
            return &old->items[i];
    struct offer_head head = sold_stays_head (call, &item->offer);
    for (size_t i = 0; i < old->items_count && acts_for_guest (call, old, &head.provider); i++) {
        struct offer_head had = sold_stays_head (call, &old->items[i].offer);
        if (id_equal (&had.provider, &head.provider) && bytes_equal (old->items[i].rate_plan, item->rate_plan) &&
            calendar_bucket_s (&had) == calendar_bucket_s (&head) &&
            memcmp (had.currency, head.currency, sizeof head.currency) == 0)
            return &old->items[i];
    }
    return NULL;
}

static bool has_no_show_fee (const struct reservation *old, const struct id *offer)
{
    for (size_t i = 0; i < old->sold_terms_count; i++)
        if (id_equal (&old->sold_terms[i].offer, offer) && old->sold_terms[i].has_no_show_fee_minor)
            return true;
    return false;
}

/* The item's terms, without levels. A no-show that changes its rate plan stays one; its fee is charged with the move. */
static struct sold_terms choose (
    struct service_call *call, const struct reservation *old, const struct reserve_item *item)
{
    struct sold_terms chosen = {.offer = item->offer, .rate_plan = item->rate_plan};
    const struct reserve_item *from = old != NULL ? find_predecessor (call, old, item) : NULL;
    const struct sold_terms *had = from != NULL ? sold_stays_terms (old, &from->offer, from->rate_plan) : NULL;
    if (from == NULL) {
        struct offer_head head = sold_stays_head (call, &item->offer);
        chosen.terms = present_terms (call, &head, item->rate_plan);
    } else if (had != NULL) {
        chosen.terms = had->terms;
    }
    if (old == NULL)
        return chosen;
    bool same = from != NULL && id_equal (&from->offer, &item->offer);
    chosen.has_no_show_fee_minor =
        same ? had != NULL && had->has_no_show_fee_minor : has_no_show_fee (old, &item->offer);
    chosen.no_show_fee_minor = same && had != NULL ? had->no_show_fee_minor : 0;
    return chosen;
}

uint32_t sold_terms_will_cover (
    struct service_call *call, const struct reservation *old, const struct reserve_item *items, size_t count)
{
    uint32_t covered = 0;
    for (size_t i = 0; i < count; i++) {
        if (stays_items_of (old->items, old->items_count, &items[i].offer) == 0)
            continue; /* it keeps nothing of `old` in any case */
        struct sold_terms chosen = choose (call, old, &items[i]);
        covered |= chosen.terms.has_cancellation || chosen.has_no_show_fee_minor ? UINT32_C (1) << i : 0;
    }
    return covered;
}

/* ---- levels */

/* What dates the steps of one offer. */
struct clock {
    const struct time_zone *zone;
    const struct offer_head *head;
    uint64_t now_ms;
};

static struct clock clock_of (struct service_call *call, const struct offer_head *head)
{
    return (struct clock){.zone = head->bucket_kind == BUCKET_KIND_NIGHT ? days_zone (call, &head->provider) : NULL,
        .head = head,
        .now_ms = call->time_ms};
}

/* When the step begins for a stay that arrives in that bucket; 0: it has begun. Nights count on the provider's clocks, so
 * that a deadline at 18:00 is at 18:00 whether or not daylight saving time begins before the arrival. */
static uint64_t step_begins (const struct clock *clock, const struct sale_terms *terms, size_t step, uint64_t first)
{
    if (!terms->cancellation[step].has_hours_before)
        return 0;
    int64_t hours = -(int64_t) terms->cancellation[step].hours_before;
    if (clock->head->bucket_kind == BUCKET_KIND_NIGHT)
        hours += terms->has_deadline_hour ? (int64_t) terms->deadline_hour : HOURS_A_DAY;
    uint64_t from_ms =
        days_local_ms (clock->zone, (int64_t) calendar_start_s (clock->head, first) + hours * ZONE_HOUR_S);
    return from_ms > clock->now_ms ? from_ms : 0;
}

/* A sum that changes over time: each change holds from its time on. */
struct change {
    uint64_t from_ms;
    int64_t by_minor;
};
struct curve {
    size_t count;
    struct change changes[3 * RESERVE_STEPS_MAX];
};

static void curve_add (struct curve *curve, uint64_t from_ms, int64_t by_minor)
{
    maitre_assert (curve->count < sizeof curve->changes / sizeof *curve->changes);
    curve->changes[curve->count++] = (struct change){from_ms, by_minor};
}

static void curve_add_levels (struct curve *curve, const struct sold_terms *terms, uint64_t price_minor, int sign)
{
    uint64_t reached = 0;
    for (size_t i = 0; i < terms->levels_count; i++) {
        uint64_t fee = sold_min (terms->levels[i].fee_minor, price_minor);
        curve_add (curve, terms->levels[i].from_ms, sign * (int64_t) sold_less (fee, reached));
        reached = fee;
    }
}

static uint64_t curve_at (const struct curve *curve, uint64_t time_ms)
{
    int64_t sum = 0;
    for (size_t i = 0; i < curve->count; i++)
        sum += curve->changes[i].from_ms <= time_ms ? curve->changes[i].by_minor : 0;
    return sum > 0 ? (uint64_t) sum : 0;
}

/* The time of its next change; UINT64_MAX: none. */
static uint64_t curve_next (const struct curve *curve, uint64_t time_ms)
{
    uint64_t next_ms = UINT64_MAX;
    for (size_t i = 0; i < curve->count; i++)
        if (curve->changes[i].from_ms > time_ms)
            next_ms = sold_min (next_ms, curve->changes[i].from_ms);
    return next_ms;
}

static void curve_of_steps (
    const struct clock *clock, const struct sale_terms *terms, const struct sold_stays *found, struct curve *curve)
{
    for (size_t at = 0; at < found->stays.count; at++) {
        uint64_t reached = 0;
        for (size_t i = 0; i < terms->cancellation_count; i++) {
            uint64_t fee = sold_stays_charge (found, at, terms->cancellation[i].kind, terms->cancellation[i].value);
            curve_add (
                curve, step_begins (clock, terms, i, found->stays.list[at].first), (int64_t) sold_less (fee, reached));
            reached = sold_max (fee, reached);
        }
    }
}

/* The levels that follow from the steps, raised to `least_minor`, and then lowered to `most` unless that is NULL. Where
 * `most` falls, the levels are that low beforehand. `terms->levels` has room for levels_max; later ones are left out. */
static void set_levels (struct service_call *call, struct sold_terms *terms, const struct sold_stays *found,
    uint64_t least_minor, const struct curve *most)
{
    size_t mark = call->arena->used, count = 0;
    struct offer_head head = sold_stays_head (call, &terms->offer);
    struct clock clock = clock_of (call, &head);
    struct curve *own = service_zero (call, sizeof *own);
    struct fee_level *levels = service_alloc (call, (4 * RESERVE_STEPS_MAX + 1) * sizeof *levels);
    curve_of_steps (&clock, &terms->terms, found, own);
    for (uint64_t time_ms = call->time_ms; time_ms != UINT64_MAX;) {
        uint64_t fee = sold_min (sold_max (curve_at (own, time_ms), least_minor), found->price_minor);
        uint64_t from_ms = time_ms > call->time_ms ? time_ms : 0, next_ms = curve_next (own, time_ms);
        if (most != NULL) {
            terms->eased = terms->eased || curve_at (most, time_ms) < fee;
            fee = sold_min (fee, curve_at (most, time_ms));
            next_ms = sold_min (next_ms, curve_next (most, time_ms));
        }
        for (; count > 0 && levels[count - 1].fee_minor >= fee; count--)
            from_ms = levels[count - 1].from_ms;
        if (fee > 0)
            levels[count++] = (struct fee_level){.from_ms = from_ms, .fee_minor = fee};
        time_ms = next_ms;
    }
    terms->has_eased = terms->eased;
    terms->levels_count = sold_min (count, levels_max (found));
    for (size_t i = 0; i < terms->levels_count; i++)
        terms->levels[i] = levels[i];
    call->arena->used = mark;
}

/* ---- the fee for a move */

/* The units of stay `at` that are given back in the bucket. Those that arrived last are given back first. */
static uint64_t returned_units (const struct stays *before, const struct stays *after, size_t at, uint64_t bucket)
{
    uint64_t units = sold_less (stays_units_in (before, bucket), stays_units_in (after, bucket));
    for (size_t i = at + 1; i < before->count; i++)
        units = sold_less (units, stays_covers (&before->list[i], bucket) ? before->list[i].quantity : 0);
    return sold_min (units, before->list[at].quantity);
}

/* The price of what is given back of the first `count` buckets of stay `at`. */
static uint64_t returned_price (const struct sold_stays *before, const struct stays *after, size_t at, uint64_t count)
{
    const struct stays_entry *stay = &before->stays.list[at];
    uint64_t price = 0;
    for (uint64_t begin = 0, end; begin < sold_min (count, stay->count); begin = end) {
        uint64_t units = returned_units (&before->stays, after, at, stay->first + begin);
        for (end = begin + 1; end < sold_min (count, stay->count); end++)
            if (returned_units (&before->stays, after, at, stay->first + end) != units)
                break;
        if (units > 0)
            price += sold_stays_price (before, at, begin, end - begin) * units / stay->quantity;
    }
    return sold_min (price, MINOR_UNITS_MAX);
}

/* What the provider loses of the first `count` buckets of stay `at`. A price that the desk lowers is no loss. */
static uint64_t lost_price (
    const struct sold_stays *before, const struct sold_stays *after, size_t at, uint64_t count, bool desk)
{
    return returned_price (before, &after->stays, at, count) +
           (desk ? 0 : sold_stays_lowered (before, after, at, count));
}

/* The share of a step's fee that falls on what is lost of stay `at`. An amount falls on the units that do not arrive. */
static uint64_t step_share (const struct sold_stays *before, const struct sold_stays *after, size_t at,
    const struct cancel_step *step, bool desk)
{
    if (step->kind == TERMS_CHARGE_KIND_NIGHTS)
        return lost_price (before, after, at, step->value, desk);
    if (step->kind == TERMS_CHARGE_KIND_PERCENT)
        return lost_price (before, after, at, UINT64_MAX, desk) * sold_min (step->value, 100) / 100;
    return sold_min (step->value * returned_units (&before->stays, &after->stays, at, before->stays.list[at].first),
        returned_price (before, &after->stays, at, UINT64_MAX));
}

/* The fee for what is released or made cheaper, by the steps that have begun. */
static uint64_t returned_fee (struct service_call *call, const struct offer_head *head, const struct sale_terms *terms,
    const struct sold_stays *before, const struct sold_stays *after)
{
    size_t mark = call->arena->used;
    struct clock clock = clock_of (call, head);
    bool desk = rights_may (call, &head->provider, RIGHT_BOOKINGS);
    uint64_t sum = 0;
    for (size_t at = 0; at < before->stays.count; at++) {
        uint64_t fee = 0;
        for (size_t i = 0; i < terms->cancellation_count; i++)
            if (step_begins (&clock, terms, i, before->stays.list[at].first) == 0)
                fee = sold_max (fee, step_share (before, after, at, &terms->cancellation[i], desk));
        sum += fee;
    }
    call->arena->used = mark;
    return sum;
}

/* ---- a move */

/* What a move does to one offer and rate plan of the old reservation. */
struct outcome {
    struct id provider;
    uint64_t price_minor;    /* before the move */
    uint64_t fee_minor;      /* that was charged */
    uint64_t deferred_minor; /* not charged for an upgrade, but due on cancelling the items that replace these */
    bool unchanged, grown;
};

struct move {
    const struct reservation *old;
    struct reservation *moved;
    struct sold_lines before, after;
    struct outcome outcomes[TERMS_MAX];  /* of old->sold_terms */
    uint64_t inherited_minor[TERMS_MAX]; /* of moved->sold_terms: the fee that an upgrade has deferred to them */
};

static bool has_more (const struct stays *a, const struct stays *b)
{
    /* The difference only rises where a stay of `a` begins or one of `b` ends. */
    for (size_t i = 0; i < a->count + b->count; i++) {
        uint64_t bucket = i < a->count ? a->list[i].first : b->list[i - a->count].first + b->list[i - a->count].count;
        if (stays_units_in (a, bucket) > stays_units_in (b, bucket))
            return true;
    }
    return false;
}

static bool same_steps (const struct sale_terms *a, const struct sale_terms *b)
{
    bool same =
        a->cancellation_count == b->cancellation_count && (a->has_deadline_hour ? a->deadline_hour : HOURS_A_DAY) ==
                                                              (b->has_deadline_hour ? b->deadline_hour : HOURS_A_DAY);
    for (size_t i = 0; same && i < a->cancellation_count; i++) {
        const struct cancel_step *x = &a->cancellation[i], *y = &b->cancellation[i];
        same = x->has_hours_before == y->has_hours_before && x->hours_before == y->hours_before && x->kind == y->kind &&
               x->value == y->value;
    }
    return same;
}

/* Whether the items of `next` gain every unit that those of `had` lose, and at least their price and the fee. */
static bool makes_up_for (
    const struct move *move, const struct sold_terms *had, const struct sold_terms *next, uint64_t fee_minor)
{
    struct sold_stays lost, kept, before, after;
    struct stays all_before, all_after;
    sold_stays_find (&move->before, had, &lost);
    sold_stays_find (&move->after, had, &kept);
    sold_stays_find (&move->before, next, &before);
    sold_stays_find (&move->after, next, &after);
    stays_find (move->old->items, move->old->items_count, lost.items | before.items, &all_before);
    stays_find (move->moved->items, move->moved->items_count, kept.items | after.items, &all_after);
    return !has_more (&all_before, &all_after) &&
           after.price_minor >=
               before.price_minor + sold_max (sold_less (lost.price_minor, kept.price_minor), fee_minor);
}

/* Defers the fee if the move is an upgrade (invariant 7). Other steps than the old ones would let a customer escape these
 * with a second move, so only the desk upgrades to them. */
static bool defer_fee (struct service_call *call, struct move *move, const struct sold_terms *had, uint64_t fee_minor)
{
    struct offer_head head = sold_stays_head (call, &had->offer);
    bool desk = rights_may (call, &head.provider, RIGHT_BOOKINGS);
    for (size_t i = 0; i < move->moved->sold_terms_count; i++) {
        const struct sold_terms *next = &move->moved->sold_terms[i];
        struct offer_head next_head = sold_stays_head (call, &next->offer);
        if (move->inherited_minor[i] > 0 || sold_stays_terms (move->old, &next->offer, next->rate_plan) == had ||
            !next->terms.has_cancellation || !sold_stays_are_alike (&head, &next_head) ||
            !(desk || same_steps (&had->terms, &next->terms)) || !makes_up_for (move, had, next, fee_minor))
            continue;
        move->inherited_minor[i] = fee_minor;
        return true;
    }
    return false;
}

/* Fills in the outcome of old terms number i, and adds its fee. False after refusing. */
static bool charge_terms (struct service_call *call, struct move *move, size_t i, enum sold_terms_scope scope,
    bool waive, struct reserve_charge *charge)
{
    const struct sold_terms *had = &move->old->sold_terms[i];
    struct offer_head head = sold_stays_head (call, &had->offer);
    struct outcome *outcome = &move->outcomes[i];
    struct sold_stays before, after;
    sold_stays_find (&move->before, had, &before);
    sold_stays_find (&move->after, had, &after);
    *outcome = (struct outcome){
        .provider = head.provider, .price_minor = before.price_minor, .grown = has_more (&after.stays, &before.stays)};
    outcome->unchanged = !outcome->grown && !has_more (&before.stays, &after.stays) &&
                         before.price_minor == after.price_minor && had->levels_count <= levels_max (&after);
    if (scope == SOLD_TERMS_NO_FEES || (scope == SOLD_TERMS_NO_SHOW_FEES && !had->has_no_show_fee_minor))
        return true;
    uint64_t due = had->has_no_show_fee_minor ? sold_min (had->no_show_fee_minor, before.price_minor)
                                              : sold_stays_level (had, call->time_ms, before.price_minor);
    uint64_t fee = due > 0 ? sold_min (returned_fee (call, &head, &had->terms, &before, &after), due) : 0;
    /* What the rest of the stay no longer covers is due at once, unless the desk has agreed to the lower price. */
    if (had->has_no_show_fee_minor || !rights_may (call, &head.provider, RIGHT_BOOKINGS))
        fee = sold_max (fee, sold_less (due, after.price_minor));
    struct sold_terms *kept = sold_stays_terms (move->moved, &had->offer, had->rate_plan);
    if (kept != NULL && had->has_no_show_fee_minor)
        kept->no_show_fee_minor = due - fee;
    if (fee > 0 && !waive && !had->has_no_show_fee_minor && defer_fee (call, move, had, fee)) {
        outcome->deferred_minor = fee;
        return true;
    }
    outcome->fee_minor = waive ? 0 : fee;
    return sold_stays_add_fee (call, &had->offer, fee, waive, charge);
}

static const struct outcome *outcome_of (const struct move *move, const struct sold_terms *terms)
{
    const struct sold_terms *had = sold_stays_terms (move->old, &terms->offer, terms->rate_plan);
    return had != NULL ? &move->outcomes[had - move->old->sold_terms] : NULL;
}

/* Whether the terms are of a rate plan that the provider's old items did not have, which a move gets only by naming it. */
static bool is_new_plan (
    struct service_call *call, const struct move *move, const struct sold_terms *terms, const struct id *provider)
{
    for (size_t i = 0; i < move->old->items_count; i++) {
        struct offer_head head = sold_stays_head (call, &move->old->items[i].offer);
        if (id_equal (&head.provider, provider) && bytes_equal (move->old->items[i].rate_plan, terms->rate_plan))
            return false;
    }
    return terms->rate_plan.len > 0;
}

/* What cancelling new terms number `at` may cost after a change by the desk: what the provider's items would have cost,
 * less the fee for the change and the levels that are settled already. False if the provider is new in the reservation. */
static bool desk_limit (
    struct service_call *call, const struct move *move, size_t at, const struct id *provider, struct curve *most)
{
    bool known = false;
    for (size_t i = 0; i < move->old->items_count && !known; i++) {
        struct offer_head head = sold_stays_head (call, &move->old->items[i].offer);
        known = id_equal (&head.provider, provider);
    }
    for (size_t i = 0; i < move->old->sold_terms_count; i++) {
        const struct outcome *outcome = &move->outcomes[i];
        if (!id_equal (&outcome->provider, provider) || outcome->unchanged)
            continue;
        curve_add_levels (most, &move->old->sold_terms[i], outcome->price_minor, 1);
        curve_add (most, 0, -(int64_t) outcome->fee_minor);
    }
    for (size_t i = 0; i < at; i++) {
        const struct sold_terms *settled = &move->moved->sold_terms[i];
        const struct outcome *outcome = outcome_of (move, settled);
        struct offer_head head = sold_stays_head (call, &settled->offer);
        if (id_equal (&head.provider, provider) && (outcome == NULL || !outcome->unchanged) &&
            !is_new_plan (call, move, settled, provider))
            curve_add_levels (most, settled, UINT64_MAX, -1);
    }
    return known;
}

/* Sets the levels of new terms number `at` (invariants 4, 5 and 7). */
static void carry_levels (struct service_call *call, const struct move *move, size_t at)
{
    struct sold_terms *terms = &move->moved->sold_terms[at];
    const struct sold_terms *had = sold_stays_terms (move->old, &terms->offer, terms->rate_plan);
    const struct outcome *outcome = outcome_of (move, terms);
    bool kept = had != NULL && outcome != NULL;
    terms->has_eased = terms->eased = kept && had->eased && outcome->unchanged;
    if (kept && outcome->unchanged) {
        for (terms->levels_count = 0; terms->levels_count < had->levels_count; terms->levels_count++)
            terms->levels[terms->levels_count] = had->levels[terms->levels_count];
        return;
    }
    size_t mark = call->arena->used;
    struct offer_head head = sold_stays_head (call, &terms->offer);
    struct curve *most = service_zero (call, sizeof *most);
    struct sold_stays found;
    uint64_t least_minor = move->inherited_minor[at];
    bool limited = false;
    if (acts_for_guest (call, move->old, &head.provider)) {
        limited = !is_new_plan (call, move, terms, &head.provider) && desk_limit (call, move, at, &head.provider, most);
    } else if (kept) {
        if (move->old->state == RESERVE_STATE_CONFIRMED && !rights_may (call, &head.provider, RIGHT_BOOKINGS))
            least_minor += sold_less (sold_stays_level (had, call->time_ms, outcome->price_minor),
                outcome->fee_minor + outcome->deferred_minor);
        /* What the desk has granted holds until the customer adds something. */
        limited = had->eased && !outcome->grown && move->inherited_minor[at] == 0;
        curve_add_levels (most, had, outcome->price_minor, 1);
        curve_add (most, 0, -(int64_t) outcome->fee_minor);
    }
    sold_stays_find (&move->after, terms, &found);
    set_levels (call, terms, &found, least_minor, limited ? most : NULL);
    call->arena->used = mark;
}

bool sold_terms_move (struct service_call *call, const struct reservation *old, struct reservation *moved,
    enum sold_terms_scope scope, bool waive)
{
    if (!old->has_sold_terms && !moved->has_sold_terms)
        return true;
    struct move move = {.old = old, .moved = moved};
    struct reserve_charge charge = {0};
    size_t mark = call->arena->used;
    sold_lines_read (call, old, &move.before);
    sold_lines_read (call, moved, &move.after);
    for (size_t i = 0; i < old->sold_terms_count; i++)
        if (!charge_terms (call, &move, i, scope, waive, &charge))
            return false;
    for (size_t i = 0; i < moved->sold_terms_count; i++)
        carry_levels (call, &move, i);
    call->arena->used = mark;
    reserve_charge_put (call, &charge, moved);
    return true;
}

void sold_terms_put (struct service_call *call, const struct reservation *old, struct reservation *reservation)
{
    reservation->sold_terms = service_alloc (call, reservation->items_count * sizeof *reservation->sold_terms);
    reservation->sold_terms_count = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        if (sold_stays_terms (reservation, &item->offer, item->rate_plan) != NULL)
            continue;
        struct sold_terms chosen = choose (call, old, item);
        if (is_empty (&chosen.terms) && !chosen.has_no_show_fee_minor)
            continue;
        chosen.levels = service_alloc (call, SOLD_TERMS_LEVELS_COUNT_MAX * sizeof *chosen.levels);
        reservation->sold_terms[reservation->sold_terms_count++] = chosen;
    }
    reservation->has_sold_terms = reservation->sold_terms_count > 0;
    if (old != NULL) {
        (void) sold_terms_move (call, old, reservation, SOLD_TERMS_NO_FEES, false);
        return;
    }
    size_t mark = call->arena->used;
    struct sold_lines priced;
    struct sold_stays found;
    if (reservation->has_sold_terms)
        sold_lines_read (call, reservation, &priced);
    for (size_t i = 0; i < reservation->sold_terms_count; i++) {
        sold_stays_find (&priced, &reservation->sold_terms[i], &found);
        set_levels (call, &reservation->sold_terms[i], &found, 0, NULL);
    }
    call->arena->used = mark;
}
