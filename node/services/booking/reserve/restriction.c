#include "node/services/booking/reserve/restriction.h"

#include <stdio.h>

#include "node/services/accounts/group/group.h"
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/stay/chain.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/units_board.h"
#include "schemas/runtime/assert.h"

#define SEARCH_ROUNDS_MAX 1000 /* times that a free run turns out to be restricted */
#define SKIPPED_DAYS_MAX 32    /* restricted days that one round passes over */

struct restrictions {
    struct days_reader *days, *class_days;
    struct offer_head head;
    struct offer offer; /* only its policy, sessions, closures and group rules */
    struct group_customer customer;
    const struct opening *opening; /* whose closed dates apply, or NULL */
    const struct time_zone *zone;
    uint32_t bucket_s, phase_s;
    uint64_t now_ms, today;
    uint64_t last_set_day; /* only the policy applies after it */
};

/* A hall, band or club that is closed on a date is not let by the day either. A hotel's hours are those of its kitchen.
 * Closed weekdays bind only an offer that follows the opening hours, as with offers by the hour. */
static const struct opening *opening_by_day (struct service_call *call, const struct offer_head *head)
{
    if (!offer_is_by_day (head) || (head->features & OFFER_IGNORES_HOURS) != 0)
        return NULL;
    struct key key = key_entity (TABLE_PROVIDER, &head->provider);
    struct provider *provider = service_alloc (call, sizeof *provider);
    if (!service_load (call, &key, &provider_type, provider))
        return NULL;
    if ((head->features & OFFER_FOLLOWS_HOURS) == 0)
        provider->opening.times_count = 0;
    bool applies = provider->opening.times_count + provider->opening.exceptions_count > 0 &&
                   provider->kind != PROVIDER_KIND_HOTEL && provider->kind != PROVIDER_KIND_RESTAURANT;
    return applies ? &provider->opening : NULL;
}

/* Without a customer: those that hold for all groups, whoever asks. */
static struct restrictions *open_for (
    struct service_call *call, const struct offer_head *head, const struct id *customer)
{
    const struct opening *opening = opening_by_day (call, head);
    if (((head->features & OFFER_HAS_RESTRICTIONS) == 0 && opening == NULL) ||
        (customer != NULL && rights_may (call, &head->provider, RIGHT_APPROVE)))
        return NULL;
    struct restrictions *restrictions = service_alloc (call, sizeof *restrictions);
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer;
    size_t mark = call->arena->used;
    if (!service_load (call, &key, &offer_type, &offer) || calendar_bucket_s (head) == 0) {
        service_damage (call); /* a head stands for an offer, and only one with dates has restrictions */
        return NULL;
    }
    if (customer == NULL)
        offer.group_rules_count = 0;
    if (offer.use.sessions_count + offer.closures_count + offer.group_rules_count == 0)
        call->arena->used = mark; /* the offer's texts and lists are not needed */
    *restrictions = (struct restrictions){.head = *head,
        .opening = opening,
        .offer = offer,
        .bucket_s = calendar_bucket_s (head),
        .phase_s = calendar_phase_s (head),
        .now_ms = call->time_ms,
        .last_set_day = offer.set_days.last_day};
    restrictions->days = days_reader_new (call, &offer);
    restrictions->class_days = days_reader_of_class (call, &offer);
    restrictions->zone = days_zone (call, &head->provider);
    restrictions->today = zone_day (restrictions->zone, (int64_t) (call->time_ms / 1000));
    if (offer.group_rules_count > 0)
        restrictions->customer = group_load (call, &head->provider, customer);
    return restrictions;
}

struct restrictions *restriction_open (struct service_call *call, const struct offer_head *head)
{
    return open_for (call, head, &call->principal.id);
}

/* ---- one day */

static int64_t start_s (const struct restrictions *restrictions, uint64_t bucket)
{
    return (int64_t) (bucket * restrictions->bucket_s + restrictions->phase_s);
}

static uint64_t day_of (const struct restrictions *restrictions, uint64_t bucket)
{
    return zone_on_clock (restrictions->bucket_s) ? zone_day (restrictions->zone, start_s (restrictions, bucket))
                                                  : bucket;
}

static struct offer_day values_at (struct restrictions *restrictions, uint64_t bucket)
{
    uint64_t day = day_of (restrictions, bucket);
    struct policy policy = restrictions->offer.policy;
    struct group_rule rule = group_rule_for (&restrictions->offer, &restrictions->customer, day);
    if (rule.has_days_ahead) {
        policy.has_max_notice_days = true;
        policy.max_notice_days = rule.days_ahead;
    }
    return days_effective (restrictions->days, &policy, day);
}

static const struct offer_closure *closure_in (const struct restrictions *restrictions, uint64_t first, uint64_t count)
{
    if (restrictions->offer.closures_count == 0)
        return NULL;
    return schedule_closure (&restrictions->offer, schedule_booked (&restrictions->offer, &restrictions->head,
                                                       restrictions->zone, (struct range){first, first + count}));
}

static bool is_closed (struct restrictions *restrictions, uint64_t bucket)
{
    return days_get (restrictions->days, day_of (restrictions, bucket)).closed ||
           days_get (restrictions->class_days, day_of (restrictions, bucket)).closed ||
           closure_in (restrictions, bucket, 1) != NULL ||
           (restrictions->opening != NULL && hours_closes_date (restrictions->opening, bucket));
}

static struct range next_session (const struct restrictions *restrictions, uint64_t bucket)
{
    return schedule_next_session (&restrictions->offer.use, &restrictions->head, restrictions->zone, bucket);
}

/* With a count of 0, a session of any length will do. */
static bool misses_session (const struct restrictions *restrictions, uint64_t first, uint64_t count)
{
    if (restrictions->offer.use.sessions_count == 0)
        return false;
    struct range session = next_session (restrictions, first);
    return session.begin != first || (count > 0 && session.end != first + count);
}

/* The last moment at which a stay that begins in the bucket may be booked; UINT64_MAX: it needs no notice. */
static uint64_t booking_deadline_ms (struct restrictions *restrictions, uint64_t bucket)
{
    int64_t notice_s = (int64_t) values_at (restrictions, bucket).min_notice_minutes * 60;
    if (notice_s == 0)
        return UINT64_MAX;
    if (!zone_on_clock (restrictions->bucket_s))
        return days_local_ms (restrictions->zone, (int64_t) (bucket + 1) * ZONE_DAY_S - notice_s);
    return days_local_ms (NULL, start_s (restrictions, bucket) - notice_s);
}

static bool is_too_far (const struct restrictions *restrictions, const struct offer_day *day)
{
    return day->has_max_notice_days && day->day > restrictions->today + day->max_notice_days;
}

bool restriction_allows_arrival (struct restrictions *restrictions, uint64_t bucket)
{
    if (restrictions == NULL)
        return true;
    struct offer_day day = values_at (restrictions, bucket);
    return !is_closed (restrictions, bucket) && !misses_session (restrictions, bucket, 0) && !day.closed_to_arrival &&
           !is_too_far (restrictions, &day) && restrictions->now_ms <= booking_deadline_ms (restrictions, bucket);
}

void restriction_describe (struct restrictions *restrictions, struct avail_row *row)
{
    if (restrictions == NULL)
        return;
    struct offer_day day = values_at (restrictions, row->bucket);
    if (restrictions->offer.use.sessions_count > 0 && !misses_session (restrictions, row->bucket, 0)) {
        day.has_min_stay = day.has_max_stay = true;
        day.min_stay = day.max_stay = next_session (restrictions, row->bucket).end - row->bucket;
    }
    if (is_closed (restrictions, row->bucket)) {
        row->has_closed = row->closed = true;
        row->free = 0;
    }
    row->has_no_arrival = row->no_arrival = !restriction_allows_arrival (restrictions, row->bucket);
    row->has_min_stay = day.has_min_stay;
    row->min_stay = day.min_stay;
    row->has_max_stay = day.has_max_stay;
    row->max_stay = day.max_stay;
}

/* ---- a sale */

struct comparison {
    struct restrictions *restrictions;
    struct chains before, after;
};

/* Whether more units than before arrive in that bucket and stay from `shortest` to `longest` buckets. */
static bool more_arrive (const struct comparison *comparison, uint64_t first, uint64_t shortest, uint64_t longest)
{
    const struct chains *sides[] = {&comparison->before, &comparison->after};
    uint64_t units[2] = {0};
    for (size_t side = 0; side < 2; side++)
        for (size_t i = 0; i < sides[side]->count; i++) {
            const struct item_chain *stay = &sides[side]->list[i];
            if (stay->first == first && stay->count >= shortest && stay->count <= longest)
                units[side] += stay->quantity;
        }
    return units[1] > units[0];
}

static bool adds_units (const struct comparison *comparison, uint64_t bucket)
{
    return chain_units_in (&comparison->after, bucket) > chain_units_in (&comparison->before, bucket);
}

/* A guest who only arrives later needs no new notice, unless the later day had to be booked sooner. */
static bool had_notice (const struct comparison *comparison, uint64_t first)
{
    uint64_t deadline_ms = booking_deadline_ms (comparison->restrictions, first);
    for (size_t i = 0; i < comparison->before.count && !adds_units (comparison, first); i++) {
        const struct item_chain *old = &comparison->before.list[i];
        if (chain_covers (old, first) && booking_deadline_ms (comparison->restrictions, old->first) <= deadline_ms)
            return true;
    }
    return false;
}

/* By how many buckets the stay is longer than its day of arrival allows, or else shorter. */
static uint64_t excess_of (struct restrictions *restrictions, const struct item_chain *stay, bool too_long)
{
    struct offer_day day = values_at (restrictions, stay->first);
    if (too_long)
        return day.has_max_stay && stay->count > day.max_stay ? stay->count - day.max_stay : 0;
    return stay->count < day.min_stay ? day.min_stay - stay->count : 0;
}

static bool contains (const struct item_chain *outer, const struct item_chain *inner)
{
    return chain_covers (outer, inner->first) && chain_covers (outer, inner->first + inner->count - 1);
}

/* Whether the stay comes from shortening one that was too long by at least as much, or from lengthening one that was
 * too short by at least as much. Its day of arrival may have changed. */
static bool is_no_worse (const struct comparison *comparison, const struct item_chain *stay, bool too_long)
{
    struct restrictions *restrictions = comparison->restrictions;
    uint64_t excess = excess_of (restrictions, stay, too_long), before = 0, after = 0;
    for (size_t i = 0; i < comparison->before.count; i++) {
        const struct item_chain *old = &comparison->before.list[i];
        if ((too_long ? contains (old, stay) : contains (stay, old)) &&
            excess_of (restrictions, old, too_long) >= excess)
            before += old->quantity;
    }
    for (size_t i = 0; i < comparison->after.count; i++) {
        const struct item_chain *other = &comparison->after.list[i];
        if ((chain_covers (other, stay->first) || chain_covers (stay, other->first)) &&
            excess_of (restrictions, other, too_long) > 0)
            after += other->quantity;
    }
    return after <= before;
}

/* `waited`: the stay's length and the maximum notice were checked when the customer joined the waiting list. */
static struct restriction_verdict judge_stay (
    const struct comparison *comparison, const struct item_chain *stay, bool waited)
{
    struct restrictions *restrictions = comparison->restrictions;
    uint64_t first = stay->first;
    struct offer_day day = values_at (restrictions, first);
    bool arrives = more_arrive (comparison, first, 0, UINT64_MAX);
    if (arrives && day.closed_to_arrival)
        return (struct restriction_verdict){RESTRICTION_NO_ARRIVAL, first, 0};
    if (arrives && restrictions->now_ms > booking_deadline_ms (restrictions, first) && !had_notice (comparison, first))
        return (struct restriction_verdict){RESTRICTION_MIN_NOTICE, first, day.min_notice_minutes};
    if (waited)
        return (struct restriction_verdict){0};
    if (arrives && is_too_far (restrictions, &day))
        return (struct restriction_verdict){RESTRICTION_MAX_NOTICE, first, day.max_notice_days};
    if (stay->count < day.min_stay && more_arrive (comparison, first, 0, stay->count) &&
        !is_no_worse (comparison, stay, false))
        return (struct restriction_verdict){RESTRICTION_MIN_STAY, first, day.min_stay};
    if (day.has_max_stay && stay->count > day.max_stay && more_arrive (comparison, first, stay->count, UINT64_MAX) &&
        !is_no_worse (comparison, stay, true))
        return (struct restriction_verdict){RESTRICTION_MAX_STAY, first, day.max_stay};
    return (struct restriction_verdict){0};
}

static void find_stays (const struct reserve_item *items, size_t count, const struct id *offer, struct chains *stays)
{
    chain_find (items, count, chain_items_of (items, count, offer), stays);
}

/* Whether the booking had the item's time before, with at least as many units. */
static bool is_kept (const struct sale *sale)
{
    const struct reserve_item *item = &sale->items[sale->index];
    for (size_t i = 0; sale->old != NULL && sale->added == SALE_ADDS_NOTHING && i < sale->old->items_count; i++) {
        const struct reserve_item *old = &sale->old->items[i];
        if (id_equal (&old->offer, &item->offer) && old->first == item->first &&
            reserve_item_end (old) == reserve_item_end (item))
            return true;
    }
    return false;
}

static struct restriction_verdict judge (struct restrictions *restrictions, const struct sale *sale)
{
    const struct reserve_item *item = &sale->items[sale->index];
    struct comparison comparison = {.restrictions = restrictions};
    struct restriction_verdict verdict = {0};
    if (sale->kind == SALE_ORDER) { /* an order has no stay */
        bool closed = sale->added != SALE_ADDS_NOTHING && is_closed (restrictions, item->first);
        return closed ? (struct restriction_verdict){RESTRICTION_CLOSED, item->first, 0} : verdict;
    }
    find_stays (sale->items, sale->count, &item->offer, &comparison.after);
    if (sale->old != NULL)
        find_stays (sale->old->items, sale->old->items_count, &item->offer, &comparison.before);
    for (uint64_t bucket = item->first; bucket - item->first < reserve_item_count (item); bucket++)
        if (is_closed (restrictions, bucket) && adds_units (&comparison, bucket))
            return (struct restriction_verdict){RESTRICTION_CLOSED, bucket, 0};
    if (misses_session (restrictions, item->first, reserve_item_count (item)) && !is_kept (sale))
        return (struct restriction_verdict){RESTRICTION_NO_SESSION, item->first, 0};
    for (size_t i = 0; i < comparison.after.count && verdict.kind == RESTRICTION_NONE; i++)
        if (comparison.after.list[i].first == item->first)
            verdict = judge_stay (&comparison, &comparison.after.list[i], sale->kind == SALE_WAITED);
    return verdict;
}

struct restriction_verdict restriction_judge (struct service_call *call, const struct sale *sale)
{
    size_t mark = call->arena->used;
    struct restrictions *restrictions = open_for (call, sale->head, sale->customer);
    struct restriction_verdict verdict = {0};
    if (restrictions != NULL)
        verdict = judge (restrictions, sale);
    call->arena->used = mark;
    return verdict;
}

/* ---- refusals */

/* "3 nights" */
static const char *counted (struct service_call *call, uint64_t count, const char *unit)
{
    char digits[21];
    (void) snprintf (digits, sizeof digits, "%llu", (unsigned long long) count);
    return service_text (call, digits, " ", unit, count == 1 ? "" : "s", NULL, NULL);
}

static const char *notice_text (struct service_call *call, uint64_t minutes)
{
    return minutes % 1440 == 0 ? counted (call, minutes / 1440, "day")
           : minutes % 60 == 0 ? counted (call, minutes / 60, "hour")
                               : counted (call, minutes, "minute");
}

static const char *message_of (
    struct service_call *call, const struct offer_head *head, struct restriction_verdict verdict)
{
    bool nights = head->bucket_kind == BUCKET_KIND_NIGHT;
    const char *unit = nights ? "night" : head->bucket_kind == BUCKET_KIND_HOUR ? "hour" : "slot";
    switch (verdict.kind) {
    case RESTRICTION_NO_ARRIVAL:
        return "no stay may begin on that day; arrive on another day, or ask the provider";
    case RESTRICTION_NO_SESSION:
        return "this is booked by the session, and there is none at exactly that time; choose one of its sessions";
    case RESTRICTION_MIN_NOTICE:
        return service_text (call, "this must be booked at least ", notice_text (call, verdict.limit),
            nights ? " before the end of the day of arrival" : " before it begins",
            "; choose a later time, or ask the provider", NULL, NULL);
    case RESTRICTION_MAX_NOTICE:
        return service_text (call, "this can be booked at most ", counted (call, verdict.limit, "day"),
            " ahead; choose an earlier time, or come back later", NULL, NULL, NULL);
    case RESTRICTION_MIN_STAY:
        return service_text (call, "the minimum for a stay that begins then is ", counted (call, verdict.limit, unit),
            "; book a longer time, or ask the provider", NULL, NULL, NULL);
    case RESTRICTION_MAX_STAY:
        return service_text (call, "the maximum for a stay that begins then is ", counted (call, verdict.limit, unit),
            "; book a shorter time, or ask the provider", NULL, NULL, NULL);
    case RESTRICTION_NONE:
    case RESTRICTION_CLOSED:
        break;
    }
    return nights ? "the offer is closed on that day; choose other dates, or ask the provider"
                  : "the offer is closed at that time; choose another, or ask the provider";
}

void restriction_refuse (struct service_call *call, const struct sale *sale)
{
    struct restriction_verdict verdict = restriction_judge (call, sale);
    const char *message = message_of (call, sale->head, verdict);
    struct refusal refusal = {.has_offer = true,
        .offer = sale->head->offer,
        .has_bucket = true,
        .bucket = verdict.bucket <= BUCKET_NUMBER_MAX ? verdict.bucket : BUCKET_NUMBER_MAX,
        .has_limit = verdict.kind >= RESTRICTION_MIN_NOTICE,
        .limit = verdict.limit};
    if (verdict.kind == RESTRICTION_NO_ARRIVAL)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NO_ARRIVAL", message, &refusal);
    else if (verdict.kind == RESTRICTION_NO_SESSION)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NO_SESSION", message, &refusal);
    else if (verdict.kind == RESTRICTION_MIN_NOTICE)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "SHORT_NOTICE", message, &refusal);
    else if (verdict.kind == RESTRICTION_MAX_NOTICE)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_FAR_AHEAD", message, &refusal);
    else if (verdict.kind == RESTRICTION_MIN_STAY)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_SHORT", message, &refusal);
    else if (verdict.kind == RESTRICTION_MAX_STAY)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "STAY_TOO_LONG", message, &refusal);
    else
        service_refuse (call, STATUS_FAILED_PRECONDITION, "DAY_CLOSED", message, &refusal);
}

/* ---- search */

static uint64_t next_day (const struct restrictions *restrictions, uint64_t bucket)
{
    uint64_t next = zone_first_phased (
        restrictions->zone, day_of (restrictions, bucket) + 1, restrictions->bucket_s, restrictions->phase_s);
    return next > bucket ? next : bucket + 1;
}

/* `first` if a new stay of `count` buckets may begin then. Otherwise a later bucket before which none may, or
 * UINT64_MAX if none ever may. */
static uint64_t next_candidate (struct restrictions *restrictions, uint64_t first, uint64_t count)
{
    struct offer_day day = values_at (restrictions, first);
    if (count < day.min_stay || (day.has_max_stay && count > day.max_stay) || is_too_far (restrictions, &day))
        return day.day > restrictions->last_set_day ? UINT64_MAX : next_day (restrictions, first);
    if (day.closed_to_arrival)
        return next_day (restrictions, first);
    if (misses_session (restrictions, first, count))
        return amount_min (next_session (restrictions, first + 1).begin, next_day (restrictions, first));
    const struct offer_closure *closure = closure_in (restrictions, first, count);
    if (closure != NULL) /* the margin covers time zones and day periods */
        return amount_max (first + 1, amount_less (closure->ends_ms / 1000 / restrictions->bucket_s, 3));
    uint64_t deadline_ms = booking_deadline_ms (restrictions, first);
    if (restrictions->now_ms > deadline_ms) {
        uint64_t bucket_ms = (uint64_t) restrictions->bucket_s * 1000, tomorrow = next_day (restrictions, first);
        uint64_t soonest = first + (restrictions->now_ms - deadline_ms + bucket_ms - 1) / bucket_ms;
        return soonest < tomorrow ? soonest : tomorrow;
    }
    for (uint64_t bucket = first; bucket < first + count; bucket = next_day (restrictions, bucket))
        if (is_closed (restrictions, bucket))
            return next_day (restrictions, bucket);
    return first;
}

static uint64_t skip_restricted (struct restrictions *restrictions, uint64_t first, uint64_t count)
{
    for (unsigned i = 0; restrictions != NULL && i < SKIPPED_DAYS_MAX && first <= UINT32_MAX; i++) {
        uint64_t next = next_candidate (restrictions, first, count);
        if (next == first)
            break;
        first = next;
    }
    return first;
}

/* The first run among the next `span` buckets that neither other offers nor portals have taken, or where to look next. */
static uint64_t skip_taken (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, uint64_t span)
{
    const struct load_view view = load_view_of (call);
    uint64_t begin = 0;
    if (first > UINT32_MAX - span)
        return first;
    const size_t mark = call->arena->used;
    struct load *loads = service_alloc (call, span * sizeof *loads);
    inventory_load (call, head, RESOURCE_WHOLE, (struct range){first, first + span}, &view, loads);
    for (uint64_t i = 0; i < span && i - begin < count; i++) /* the counters were searched already */
        begin = loads[i].is_counted || load_left (&loads[i]) > 0 ? begin : i + 1;
    call->arena->used = mark;
    return first + begin;
}

static struct restrictions *open_for_search (
    struct service_call *call, const struct restriction_query *query, const struct offer_head *head)
{
    struct restrictions *own = restriction_open (call, head);
    if (own != NULL || !query->suggests)
        return own;
    own = open_for (call, head, NULL);
    return own != NULL && own->offer.use.sessions_count + own->offer.closures_count > 0 ? own : NULL;
}

bool restriction_search (
    struct service_call *call, const struct restriction_query *query, uint32_t from, uint32_t *found)
{
    struct restrictions *all[RESERVATION_ITEMS_COUNT_MAX];
    size_t begin = call->arena->used;
    bool agreed = false;
    maitre_assert (query->heads_count <= RESERVATION_ITEMS_COUNT_MAX);
    for (size_t i = 0; i < query->heads_count; i++)
        all[i] = open_for_search (call, query, &query->heads[i]);
    size_t mark = call->arena->used;
    uint64_t first = from, skips = 0; /* the more often rivals were in the way, the further ahead it looks */
    for (unsigned round = 0; !agreed && round < SEARCH_ROUNDS_MAX && first <= UINT32_MAX; round++) {
        call->arena->used = mark;
        if (!hours_search (call, query->demands, query->demands_count, query->own, query->own_count, (uint32_t) first,
                query->count, found))
            break;
        first = *found;
        uint64_t span = amount_min (query->count + skips * skips, COUNTER_RUN_BUCKETS_MAX);
        for (size_t i = 0; i < query->heads_count; i++)
            first = skip_restricted (all[i], first, query->count);
        const uint64_t allowed = first;
        for (size_t i = 0; i < query->heads_count && first == allowed;
             i++) /* the costly part: one obstacle is enough */
        {
            uint64_t next = skip_taken (call, &query->heads[i], first, query->count, span);
            skips += next > first;
            first = next;
        }
        agreed = first == *found;
    }
    call->arena->used = begin;
    return agreed;
}
