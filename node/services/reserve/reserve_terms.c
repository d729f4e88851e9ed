#include "node/services/reserve/reserve_terms.h"

#include "node/services/base/rights.h"
#include "node/services/reserve/reserve_deposit.h"
#include "node/services/reserve/reserve_price.h"
#include "node/services/reserve/sold_terms.h"
#include "node/services/stock/calendar.h"
#include "node/services/stock/days.h"
#include "schemas/runtime/assert.h"

#define DAY_MS 86400000

_Static_assert(RESERVATION_TERMS_COUNT_MAX == RESERVATION_ITEMS_COUNT_MAX, "each item may be of another offer");
_Static_assert(RESERVE_STEPS_MAX >= 2 * RESERVATION_ITEMS_COUNT_MAX + 1, "a fee and a least fee an item, and the past");

static uint64_t smaller (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

/* a - b, or 0. */
static uint64_t excess (uint64_t a, uint64_t b)
{
    return a > b ? a - b : 0;
}

/* ---- which terms apply */

static struct reserve_terms terms_of (const struct reservation *booked, const struct id *offer)
{
    for (size_t i = 0; i < booked->terms_count; i++)
        if (id_equal (&booked->terms[i].offer, offer))
            return booked->terms[i];
    return (struct reserve_terms){.offer = *offer};
}

struct reserve_item *reserve_terms_hide (
    struct service_call *call, const struct reserve_item *items, size_t count, uint32_t hidden)
{
    if (hidden == 0)
        return (struct reserve_item *) items;
    struct reserve_item *copy = service_alloc (call, count * sizeof *copy);
    for (size_t i = 0; i < count; i++) {
        copy[i] = items[i];
        if ((hidden >> i & 1) != 0)
            copy[i].offer = (struct id){0};
    }
    return copy;
}

struct reservation reserve_terms_view (struct service_call *call, const struct reservation *booked)
{
    struct reservation view = *booked;
    view.items = reserve_terms_hide (call, booked->items, booked->items_count, sold_terms_cover (booked));
    return view;
}

bool reserve_terms_head (struct service_call *call, const struct reservation *booked, size_t i, struct offer_head *head)
{
    if (booked->has_sold_terms && id_is_zero (&booked->items[i].offer)) {
        *head = (struct offer_head){0};
        return true;
    }
    if (!offer_head_load (call, &booked->items[i].offer, head)) {
        service_damage (call); /* offers are never deleted */
        return false;
    }
    if (!booked->has_terms)
        return true;
    struct reserve_terms terms = terms_of (booked, &head->offer);
    head->cancel_window_buckets = (uint32_t) terms.window_buckets;
    head->cancel_hour = (uint8_t) terms.hour;
    head->cancel_window_ms = excess (terms.free_until_ms, booked->created_ms);
    head->cancel_fee_minor = terms.fee_minor;
    return true;
}

/* The item of `old` whose terms pass to this offer; items_count: none. A desk that moves a guest to another of its offers cannot
 * impose new terms that way. */
static size_t find_predecessor (struct service_call *call, const struct reservation *old, const struct offer_head *head)
{
    for (size_t i = 0; i < old->items_count; i++)
        if (id_equal (&old->items[i].offer, &head->offer))
            return i;
    if (id_equal (&call->principal.id, &old->customer) || !rights_may (call, &head->provider, RIGHT_BOOKINGS))
        return old->items_count;
    for (size_t i = 0; i < old->items_count; i++) {
        struct offer_head had;
        if (offer_head_load (call, &old->items[i].offer, &had) && id_equal (&had.provider, &head->provider))
            return i;
    }
    return old->items_count;
}

bool reserve_terms_choose (struct service_call *call, const struct reservation *old, const struct offer_head *head,
    struct reserve_terms *terms)
{
    struct offer_head source = *head;
    uint64_t since_ms = call->time_ms;
    size_t at = old != NULL ? find_predecessor (call, old, head) : 0;
    if (old != NULL && at < old->items_count) {
        since_ms = old->created_ms;
        if (!reserve_terms_head (call, old, at, &source) || calendar_bucket_s (&source) != calendar_bucket_s (head) ||
            memcmp (source.currency, head->currency, sizeof head->currency) != 0)
            return false; /* terms in other units cannot be carried over */
    }
    bool ends = source.cancel_window_ms > 0 && source.cancel_window_ms < UINT64_MAX - 1 - since_ms;
    *terms = (struct reserve_terms){.offer = head->offer,
        .has_window_buckets = source.cancel_window_buckets > 0,
        .window_buckets = source.cancel_window_buckets,
        .has_hour = source.cancel_hour > 0,
        .hour = source.cancel_hour,
        .has_free_until_ms = ends,
        .free_until_ms = ends ? since_ms + source.cancel_window_ms : 0,
        .has_fee_minor = source.cancel_fee_minor > 0,
        .fee_minor = source.cancel_fee_minor};
    return terms->has_window_buckets || terms->has_hour || ends;
}

/* ---- when it is late */

static bool has_calendar_window (const struct offer_head *head)
{
    return (head->cancel_window_buckets > 0 || head->cancel_hour > 0) && calendar_bucket_s (head) > 0;
}

bool reserve_terms_late (
    struct service_call *call, const struct reservation *booked, const struct offer_head *head, uint64_t first)
{
    if (head->cancel_window_ms > 0 && excess (call->time_ms, booked->created_ms) > head->cancel_window_ms)
        return true;
    return has_calendar_window (head) && first < calendar_cancel_first (call, head, call->time_ms);
}

/* When the bucket enters the window, by binary search: the calendar only answers for single moments. */
static uint64_t window_begins (struct service_call *call, const struct offer_head *head, uint64_t first)
{
    size_t mark = call->arena->used;
    bool local = head->bucket_kind == BUCKET_KIND_NIGHT;
    const struct time_zone *zone = local ? days_zone (call, &head->provider) : NULL;
    uint64_t low = 0, high = (first + 3) * DAY_MS; /* no calendar is two days off, and hours are shorter */
    while (low < high) {
        uint64_t middle = low + (high - low) / 2;
        if (first < (local ? calendar_cancel_night (zone, head, middle) : calendar_cancel_first (call, head, middle)))
            high = middle;
        else
            low = middle + 1;
    }
    call->arena->used = mark;
    return low;
}

uint64_t reserve_terms_late_from (
    struct service_call *call, const struct reservation *booked, const struct offer_head *head, uint64_t first)
{
    uint64_t from_ms = head->cancel_window_ms > 0 ? booked->created_ms + head->cancel_window_ms + 1 : UINT64_MAX;
    return has_calendar_window (head) ? smaller (from_ms, window_begins (call, head, first)) : from_ms;
}

/* A bucket is past once it is inside a window of no length. */
static uint64_t past_from (struct service_call *call, const struct offer_head *head, uint64_t first)
{
    struct offer_head plain = *head;
    plain.cancel_window_buckets = plain.cancel_hour = 0;
    return calendar_has_past (call, head) ? window_begins (call, &plain, first) : UINT64_MAX;
}

/* ---- what it costs */

static uint64_t item_units (const struct reserve_item *item)
{
    return (uint64_t) reserve_item_count (item) * reserve_item_quantity (item);
}

/* Where items of one offer overlap, those that begin later are given back first. These are their units in the bucket. */
static uint64_t units_ahead (const struct reservation *booked, size_t i, uint64_t bucket)
{
    const struct reserve_item *item = &booked->items[i];
    uint64_t units = 0;
    for (size_t k = 0; k < booked->items_count; k++)
        if (booked->items[k].first > item->first || (booked->items[k].first == item->first && k > i))
            units += reserve_units_in (&booked->items[k], 1, &item->offer, bucket);
    return units;
}

struct reserve_returned reserve_terms_returned (
    const struct reservation *booked, size_t i, const struct reserve_item *kept, size_t kept_count)
{
    const struct reserve_item *item = &booked->items[i];
    struct reserve_returned returned = {.first = item->first, .units = kept_count == 0 ? item_units (item) : 0};
    for (uint64_t bucket = item->first; kept_count > 0 && bucket - item->first < reserve_item_count (item); bucket++) {
        uint64_t less = excess (reserve_units_in (booked->items, booked->items_count, &item->offer, bucket),
            reserve_units_in (kept, kept_count, &item->offer, bucket));
        less = excess (less, units_ahead (booked, i, bucket));
        less = smaller (less, reserve_item_quantity (item));
        if (returned.units == 0 && less > 0)
            returned.first = bucket;
        returned.units += less;
    }
    return returned;
}

/* Exact, unlike the mean in prices_minor, and after its discount. The rates are in the order of the items. */
static uint64_t item_price (const struct reservation *booked, size_t i)
{
    uint64_t begin = 0, units = item_units (&booked->items[i]), seen = 0, price = 0;
    if (!booked->has_rates)
        return units * booked->prices_minor[i] - reserve_price_discount (booked, i);
    for (size_t k = 0; k < i; k++)
        begin += item_units (&booked->items[k]);
    for (size_t k = 0; k < booked->rates_count && seen < begin + units; k++) {
        const struct reserve_rate *rate = &booked->rates[k];
        if (seen >= begin)
            price += rate->price_minor * rate->count * rate->quantity;
        seen += rate->count * rate->quantity;
    }
    return price - reserve_price_discount (booked, i);
}

/* Of one of its units in one bucket. */
static uint64_t mean_price (const struct reservation *booked, size_t i)
{
    return booked->has_lines ? item_price (booked, i) / item_units (&booked->items[i]) : booked->prices_minor[i];
}

uint64_t reserve_terms_arrival (const struct reservation *booked, size_t i, const struct offer_head *head)
{
    uint64_t arrival = booked->items[i].first, before = UINT64_MAX;
    while (arrival != before && calendar_bucket_s (head) > 0) {
        before = arrival;
        for (size_t k = 0; k < booked->items_count; k++) {
            const struct reserve_item *item = &booked->items[k];
            if (id_equal (&item->offer, &head->offer) && item->first < arrival &&
                arrival - item->first <= reserve_item_count (item))
                arrival = item->first;
        }
    }
    return arrival;
}

struct stay {
    uint32_t items; /* a bit for each */
    uint64_t fees;  /* the number of items that begin on arrival */
    uint64_t price_minor;
};

/* The stay that item i opens. It is empty for all other items of that stay, so that each stay is counted once. */
static struct stay stay_of (const struct reservation *booked, size_t i, const struct offer_head *head)
{
    struct stay stay = {0};
    uint64_t arrival = booked->items[i].first;
    for (size_t k = 0; k < booked->items_count && id_equal (&booked->items[i].offer, &head->offer); k++) {
        if (!id_equal (&booked->items[k].offer, &head->offer) || reserve_terms_arrival (booked, k, head) != arrival)
            continue;
        if (k < i && booked->items[k].first == arrival)
            return (struct stay){0};
        stay.items |= UINT32_C (1) << k;
        stay.fees += booked->items[k].first == arrival;
        stay.price_minor += item_price (booked, k);
    }
    return stay;
}

static uint64_t stay_fee (const struct stay *stay, const struct offer_head *head)
{
    return smaller (stay->fees * head->cancel_fee_minor, stay->price_minor);
}

/* What cancelling all items of the offer costs now. */
static uint64_t cancel_fee (struct service_call *call, const struct reservation *booked, const struct offer_head *head)
{
    uint64_t fee = 0, least = terms_of (booked, &head->offer).least_fee_minor;
    for (size_t i = 0; i < booked->items_count; i++) {
        struct stay stay = stay_of (booked, i, head);
        if (stay.fees > 0 && reserve_terms_late (call, booked, head, booked->items[i].first))
            fee += stay_fee (&stay, head);
    }
    return fee > least ? fee : least;
}

uint64_t reserve_terms_fee (struct service_call *call, const struct reservation *booked, const struct offer_head *head,
    const struct reserve_item *kept, size_t kept_count)
{
    uint64_t fee = 0, kept_minor = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        struct stay stay = stay_of (booked, i, head), back = {0};
        bool any_late = false;
        for (size_t k = 0; k < booked->items_count; k++) {
            if ((stay.items >> k & 1) == 0)
                continue;
            struct reserve_returned returned = reserve_terms_returned (booked, k, kept, kept_count);
            bool all = returned.units == item_units (&booked->items[k]);
            bool late = returned.units > 0 && reserve_terms_late (call, booked, head, returned.first);
            back.price_minor += all ? item_price (booked, k) : returned.units * mean_price (booked, k);
            back.fees += late && booked->items[k].first == booked->items[i].first;
            any_late = any_late || late;
        }
        if (any_late && back.fees == 0)
            back.fees = 1;
        kept_minor += excess (stay.price_minor, back.price_minor);
        fee += stay_fee (&back, head);
    }
    /* The part of the cancellation fee that the rest of the stay no longer covers is due at once, or it would be refunded. */
    uint64_t uncovered = excess (cancel_fee (call, booked, head), kept_minor);
    return fee > uncovered ? fee : uncovered;
}

static void keep_least_fees (struct service_call *call, const struct reservation *old, struct reservation *moved)
{
    for (size_t t = 0; t < moved->terms_count; t++) {
        struct reserve_terms *terms = &moved->terms[t];
        struct offer_head head;
        size_t i = 0;
        while (i < old->items_count && !id_equal (&old->items[i].offer, &terms->offer))
            i++;
        if (i == old->items_count || !reserve_terms_head (call, old, i, &head) ||
            rights_may (call, &head.provider, RIGHT_BOOKINGS))
            continue; /* the offer is new in it, or the desk has agreed to the new stay */
        uint64_t left = excess (
            cancel_fee (call, old, &head), reserve_terms_fee (call, old, &head, moved->items, moved->items_count));
        terms->has_least_fee_minor = left > cancel_fee (call, moved, &head);
        terms->least_fee_minor = terms->has_least_fee_minor ? smaller (left, MINOR_UNITS_MAX) : 0;
    }
}

/* ---- the same as a timetable, for a shard that does not have the offers */

static size_t insert_step (
    struct reserve_step *steps, size_t count, const struct offer_head *head, uint64_t from_ms, uint64_t fee_minor)
{
    maitre_assert (count < RESERVE_STEPS_MAX);
    size_t at = count;
    for (; at > 0 && steps[at - 1].late.from_ms > from_ms; at--)
        steps[at] = steps[at - 1];
    steps[at] = (struct reserve_step){
        .late = {.from_ms = from_ms, .fee_minor = fee_minor}, .offer = head->offer, .provider = head->provider};
    return count + 1;
}

/* A least fee is due from the start, and takes the place of the offer's earliest fees. */
static size_t insert_least (struct reserve_step *steps, size_t count, const struct offer_head *head, uint64_t least)
{
    size_t kept = 0;
    uint64_t left = least;
    for (size_t i = 0; i < count; i++) {
        uint64_t covered = id_equal (&steps[i].offer, &head->offer) ? smaller (left, steps[i].late.fee_minor) : 0;
        left -= covered;
        steps[i].late.fee_minor -= covered;
        if (covered == 0 || steps[i].late.fee_minor > 0)
            steps[kept++] = steps[i];
    }
    return insert_step (steps, kept, head, 0, least);
}

/* The steps that follow from the terms. */
static size_t late_steps (struct service_call *call, const struct reservation *booked, struct reserve_step *steps)
{
    struct offer_head head;
    size_t count = 0;
    for (size_t i = 0; i < booked->items_count && reserve_terms_head (call, booked, i, &head); i++) {
        struct stay stay = stay_of (booked, i, &head);
        uint64_t from_ms = reserve_terms_late_from (call, booked, &head, booked->items[i].first);
        uint64_t fee = smaller (stay_fee (&stay, &head), MINOR_UNITS_MAX);
        if (stay.fees > 0 && from_ms != UINT64_MAX && (fee > 0 || head.cancel_fee_minor == 0))
            count = insert_step (steps, count, &head, from_ms, fee);
    }
    for (size_t t = 0; t < booked->terms_count; t++)
        if (booked->terms[t].has_least_fee_minor && offer_head_load (call, &booked->terms[t].offer, &head))
            count = insert_least (steps, count, &head, booked->terms[t].least_fee_minor);
    return count;
}

size_t reserve_terms_steps (
    struct service_call *call, const struct reservation *booked, struct reserve_step steps[RESERVE_STEPS_MAX])
{
    struct offer_head head, past_head = {0};
    uint64_t past_ms = UINT64_MAX;
    struct reservation view = reserve_terms_view (call, booked);
    size_t count = late_steps (call, &view, steps), all = sold_terms_steps (call, booked, steps, count);
    while (count < all) {
        struct reserve_step step = steps[count];
        head = (struct offer_head){.offer = step.offer, .provider = step.provider};
        count = insert_step (steps, count, &head, step.late.from_ms, step.late.fee_minor);
    }
    for (size_t i = 0; i < booked->items_count && reserve_terms_head (call, booked, i, &head); i++) {
        uint64_t from_ms = past_from (call, &head, booked->items[i].first);
        if (from_ms < past_ms) {
            past_ms = from_ms;
            past_head = head;
        }
    }
    return past_ms != UINT64_MAX ? insert_step (steps, count, &past_head, past_ms, 0) : count;
}

/* ---- the same as periods, for a quote */

#define ALL_STEPS_MAX (RESERVE_STEPS_MAX * (1 + RESERVATION_PARTS_COUNT_MAX))

_Static_assert(RESERVE_QUOTE_REPLY_CANCELLATION_COUNT_MAX > RESERVE_STEPS_MAX + RESERVATION_PARTS_COUNT_MAX,
    "each step ends a period; all shards together have no more items than one may have, and each has a step for the "
    "past");

/* The fee at that time, and when it changes next. False: the customer cannot cancel then. */
static bool period_at (
    const struct reserve_late *steps, size_t count, uint64_t time_ms, struct reserve_cancel_period *period)
{
    *period = (struct reserve_cancel_period){.ends_ms = UINT64_MAX};
    for (size_t i = 0; i < count; i++) {
        if (steps[i].from_ms > time_ms)
            period->ends_ms = smaller (period->ends_ms, steps[i].from_ms);
        else if (steps[i].fee_minor == 0)
            return false;
        else
            period->fee_minor += steps[i].fee_minor;
    }
    period->has_ends_ms = period->ends_ms != UINT64_MAX;
    return true;
}

size_t reserve_terms_periods (
    struct service_call *call, const struct reservation *booked, struct reserve_cancel_period **periods)
{
    struct reserve_step own[RESERVE_STEPS_MAX];
    struct reserve_late *steps = service_alloc (call, ALL_STEPS_MAX * sizeof *steps);
    size_t steps_count = reserve_terms_steps (call, booked, own), count = 0;
    for (size_t i = 0; i < steps_count; i++)
        steps[i] = own[i].late;
    for (size_t i = 0; booked->has_parts && i < booked->parts_count; i++)
        for (size_t k = 0; k < booked->parts[i].late_count; k++)
            steps[steps_count++] = booked->parts[i].late[k];
    *periods = service_alloc (call, (steps_count + 1) * sizeof **periods);
    uint64_t time_ms = call->time_ms;
    while (time_ms != UINT64_MAX && period_at (steps, steps_count, time_ms, &(*periods)[count])) {
        struct reserve_cancel_period *period = &(*periods)[count++];
        period->fee_minor = smaller (period->fee_minor, booked->total_minor);
        time_ms = period->ends_ms;
    }
    return count;
}

static bool can_be_cancelled (const struct reservation *booked)
{
    bool ahead = booked->state == RESERVE_STATE_HELD || booked->state == RESERVE_STATE_CONFIRMED;
    for (size_t i = 0; booked->state == RESERVE_STATE_CONFIRMED && i < booked->items_count; i++)
        ahead = ahead && reserve_item_stage (booked, i) == RESERVE_STAGE_CONFIRMED;
    for (size_t i = 0; booked->state == RESERVE_STATE_CONFIRMED && booked->has_parts && i < booked->parts_count; i++)
        for (size_t k = 0; k < booked->parts[i].stages_count; k++)
            ahead = ahead && booked->parts[i].stages[k] == RESERVE_STAGE_CONFIRMED;
    return ahead;
}

struct reserve_conditions reserve_terms_conditions (struct service_call *call, const struct reservation *booked)
{
    struct reserve_conditions conditions = {.deposit_minor = reserve_deposit_total (call, booked),
        .no_show_minor = booked->total_minor - sold_terms_not_owed_if_absent (call, booked)};
    for (size_t i = 0; booked->has_parts && i < booked->parts_count; i++) {
        const struct reservation_part *part = &booked->parts[i];
        if (part->has_no_show_minor)
            conditions.no_show_minor =
                excess (conditions.no_show_minor, excess (part->total_minor, part->no_show_minor));
    }
    if (can_be_cancelled (booked))
        conditions.periods_count = reserve_terms_periods (call, booked, &conditions.periods);
    return conditions;
}

/* ---- a change by the desk */

/* The steps of the offers for which the caller is the desk. */
struct timetable {
    struct reserve_step steps[RESERVE_STEPS_MAX];
    size_t count;
};

static void timetable_read (struct service_call *call, const struct reservation *booked, struct timetable *table)
{
    size_t count = late_steps (call, booked, table->steps);
    table->count = 0;
    for (size_t i = 0; i < count; i++)
        if (rights_may (call, &table->steps[i].provider, RIGHT_BOOKINGS))
            table->steps[table->count++] = table->steps[i];
}

static uint64_t timetable_due (const struct timetable *table, uint64_t time_ms)
{
    uint64_t due = 0;
    for (size_t i = 0; i < table->count && table->steps[i].late.from_ms <= time_ms; i++)
        due += table->steps[i].late.fee_minor;
    return due;
}

/* When the offer was first late; for a new offer, when the first one was that also had a fee, or also had none. */
static uint64_t timetable_begins (const struct timetable *table, const struct offer_head *head)
{
    uint64_t from_ms = UINT64_MAX;
    for (size_t i = 0; i < table->count; i++) {
        const struct reserve_step *step = &table->steps[i];
        if (id_equal (&step->offer, &head->offer))
            return step->late.from_ms;
        if ((step->late.fee_minor > 0) == (head->cancel_fee_minor > 0))
            from_ms = smaller (from_ms, step->late.from_ms);
    }
    return from_ms;
}

/* Shortens the windows so that bucket `first` is not late before from_ms, which is in the future. */
static void postpone (struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t from_ms,
    struct reserve_terms *terms)
{
    if (from_ms == UINT64_MAX) {
        *terms = (struct reserve_terms){.offer = head->offer};
        return;
    }
    if (terms->has_free_until_ms && terms->free_until_ms < from_ms)
        terms->free_until_ms = from_ms - 1;
    uint64_t early = has_calendar_window (head) ? excess (calendar_cancel_first (call, head, from_ms - 1), first) : 0;
    if (early > terms->window_buckets) {
        terms->has_hour = false;
        terms->hour = 0;
    }
    terms->window_buckets = excess (terms->window_buckets, early);
    terms->has_window_buckets = terms->window_buckets > 0;
}

static void keep_deadlines (struct service_call *call, const struct timetable *before, struct reservation *moved)
{
    struct offer_head head;
    for (size_t t = 0; t < moved->terms_count; t++)
        for (size_t i = 0; i < moved->items_count; i++) {
            if (!id_equal (&moved->items[i].offer, &moved->terms[t].offer) ||
                !reserve_terms_head (call, moved, i, &head) || !rights_may (call, &head.provider, RIGHT_BOOKINGS))
                continue;
            uint64_t from_ms = timetable_begins (before, &head);
            if (from_ms > call->time_ms)
                postpone (call, &head, moved->items[i].first, from_ms, &moved->terms[t]);
        }
}

/* The highest fee per item with which cancelling never costs more than it did, less what the move itself has cost. */
static uint64_t highest_fee (
    struct service_call *call, const struct timetable *before, const struct reservation *moved, uint64_t charged)
{
    struct timetable *after = service_alloc (call, sizeof *after);
    struct offer_head head;
    uint64_t from_ms[RESERVATION_ITEMS_COUNT_MAX] = {0}, fees[RESERVATION_ITEMS_COUNT_MAX] = {0}, most = UINT64_MAX;
    timetable_read (call, moved, after);
    for (size_t i = 0; i < moved->items_count && reserve_terms_head (call, moved, i, &head); i++) {
        from_ms[i] = reserve_terms_late_from (call, moved, &head, moved->items[i].first);
        if (head.cancel_fee_minor > 0 && rights_may (call, &head.provider, RIGHT_BOOKINGS))
            fees[i] = stay_of (moved, i, &head).fees;
    }
    for (size_t s = 0; s < after->count; s++) {
        uint64_t time_ms = after->steps[s].late.from_ms > call->time_ms ? after->steps[s].late.from_ms : call->time_ms;
        uint64_t allowed = excess (timetable_due (before, time_ms), charged), count = 0;
        for (size_t i = 0; i < moved->items_count; i++)
            count += from_ms[i] <= time_ms ? fees[i] : 0;
        if (count > 0 && timetable_due (after, time_ms) > allowed)
            most = smaller (most, allowed / count);
    }
    return most;
}

/* What the move has cost at this shard's providers. The shard of a part deducts the part's fee itself. */
static uint64_t move_fee (struct service_call *call, const struct reservation *old, const struct reservation *moved)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < moved->fees_count; i++)
        if (service_is_local (call, &moved->fees[i].to))
            sum += excess (moved->fees[i].fee_minor, reserve_fee_of (old, &moved->fees[i].to));
    return sum;
}

static void limit_desk (struct service_call *call, const struct reservation *old, struct reservation *moved)
{
    struct timetable *before = service_alloc (call, sizeof *before);
    struct offer_head head;
    timetable_read (call, old, before);
    keep_deadlines (call, before, moved);
    uint64_t most = highest_fee (call, before, moved, move_fee (call, old, moved));
    for (size_t t = 0; t < moved->terms_count; t++) {
        struct reserve_terms *terms = &moved->terms[t];
        if (terms->fee_minor <= most || !offer_head_load (call, &terms->offer, &head) ||
            !rights_may (call, &head.provider, RIGHT_BOOKINGS))
            continue;
        terms->fee_minor = most;
        if (most == 0) /* a window without a fee would forbid cancelling */
            *terms = (struct reserve_terms){.offer = head.offer};
    }
}

void reserve_terms_carry (struct service_call *call, const struct reservation *old, struct reservation *moved)
{
    struct reservation before = reserve_terms_view (call, old), after = reserve_terms_view (call, moved);
    if (old->state == RESERVE_STATE_CONFIRMED)
        keep_least_fees (call, &before, &after); /* a view shares its terms with the reservation */
    if (moved->terms_count > 0 && !id_equal (&call->principal.id, &old->customer))
        limit_desk (call, &before, &after);
}
