#include "node/services/inventory/stock/counter.h"

#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/counter_plan.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/stock/usage.h"
#include "schemas/runtime/assert.h"

#define ADDITIONS_MAX 128
#define UNITS_MAX 1000000

static_assert (ORDER_LINES_COUNT_MAX <= ADDITIONS_MAX, "the longest order is one plan");
static_assert (2 * RESERVATION_ITEMS_COUNT_MAX <= ADDITIONS_MAX, "a move gives back and takes");
static_assert (ADDITIONS_MAX * (int64_t) UNITS_MAX <= INT32_MAX, "all movements of a bucket add up in 32 bits");

struct counter_plan *counter_plan_new (struct service_call *call, const struct id *customer)
{
    struct counter_plan *plan = service_zero (call, sizeof *plan);
    plan->call = call;
    plan->customer = *customer;
    maitre_assert (plan->additions == 0);
    return plan;
}

static struct plan_counter *counter_of (struct counter_plan *plan, const struct offer_head *head)
{
    for (struct plan_counter *known = plan->counters; known != NULL; known = known->next)
        if (id_equal (&known->head.offer, &head->offer))
            return known;
    maitre_assert ((plan->last == NULL) == (plan->counters == NULL));
    struct plan_counter *counter = service_zero (plan->call, sizeof *counter);
    counter->head = *head;
    if (plan->last == NULL)
        plan->counters = counter;
    else
        plan->last->next = counter;
    plan->last = counter;
    maitre_assert (counter->next == NULL);
    return counter;
}

static struct plan_page *page_of (struct counter_plan *plan, struct plan_counter *counter, uint32_t number)
{
    /* Runs are added bucket by bucket, so the page is nearly always the recent one or the one after it. */
    struct plan_page *before = counter->recent != NULL && counter->recent->number <= number ? counter->recent : NULL;
    struct plan_page *at = before != NULL ? before : counter->pages;
    while (at != NULL && at->number < number) {
        before = at;
        at = at->next;
    }
    maitre_assert (before == NULL || before->number <= number);
    if (at == NULL || at->number != number) {
        struct plan_page *page = service_zero (plan->call, sizeof *page);
        page->number = number;
        counter_page_load (plan->call, &counter->head.offer, number, &page->stored);
        page->next = at;
        if (before == NULL)
            counter->pages = page;
        else
            before->next = page;
        at = page;
    }
    maitre_assert (at->number == number);
    maitre_assert (at->next == NULL || at->next->number > number);
    counter->recent = at;
    return at;
}

static void note_range (struct counter_plan *plan, const struct offer_head *head, uint64_t first)
{
    if (plan->range.verdict != COUNTER_FITS)
        return;
    /* Behind the last number that there is no bucket can be named: then the run's first stands for it. */
    bool starts_inside = first >= head->first && first <= head->last && head->last < UINT32_MAX;
    plan->range = (struct counter_shortage){
        .verdict = COUNTER_OUT_OF_RANGE,
        .offer = head->offer,
        .bucket = starts_inside ? head->last + 1 : (uint32_t) first,
    };
}

static void add_to (struct counter_plan *plan, struct plan_counter *counter, uint64_t first, uint64_t count,
    int32_t held, int32_t confirmed)
{
    maitre_assert (count >= 1);
    maitre_assert (held == 0 || confirmed == 0);
    int32_t units = held + confirmed;
    if (!offer_has_range (&counter->head, first, count)) {
        if (units <= 0)
            service_damage (plan->call); /* ranges never shrink below what is committed */
        note_range (plan, &counter->head, first);
        return;
    }
    for (uint64_t bucket = first; bucket < first + count; bucket++) {
        struct plan_page *page = page_of (plan, counter, (uint32_t) (bucket / COUNTER_PAGE_BUCKETS));
        unsigned i = bucket % COUNTER_PAGE_BUCKETS;
        page->held[i] += held;
        page->confirmed[i] += confirmed;
        if (units < 0)
            page->given[i] -= units;
    }
    counter->usage_delta += (int64_t) units * (int64_t) count;
    if (units < 0)
        counter->usage_given -= (int64_t) units * (int64_t) count;
}

void counter_plan_add (struct counter_plan *plan, const struct offer_head *head, uint64_t first, uint64_t count,
    int32_t held, int32_t confirmed)
{
    maitre_assert (plan->additions < ADDITIONS_MAX);
    maitre_assert (held >= -UNITS_MAX && held <= UNITS_MAX);
    maitre_assert (confirmed >= -UNITS_MAX && confirmed <= UNITS_MAX);
    maitre_assert (count >= 1);
    maitre_assert (count <= COUNTER_RUN_BUCKETS_MAX);
    plan->additions++;
    bool returns = held + confirmed < 0;
    const struct taken_stocks stocks = taken_stocks (plan->call, head);
    for (size_t k = 0; k < stocks.count; k++)
        if (k == 0 || !(returns ? PLANTED (QUOTA_NOT_RETURNED) : PLANTED (QUOTA_NOT_ASKED)))
            add_to (plan, counter_of (plan, &stocks.heads[k]), first, count, held, confirmed);
}

void counter_plan_runs (struct counter_plan *plan, struct counter_runs runs, int sign)
{
    for (size_t i = 0; i < runs.count; i++) {
        const struct counter_run *run = &runs.list[i];
        const struct offer_head head = offer_head_of (plan->call, &run->offer);
        int32_t units = sign * (int32_t) run->quantity, held = run->kind == COUNTER_RUN_HELD ? units : 0;
        if (run->kind != COUNTER_RUN_BLOCKED && !plan->call->damaged)
            counter_plan_add (plan, &head, run->first, run->count, held, units - held);
    }
}

int64_t counter_plan_growth (const struct counter_plan *plan, const struct id *offer, uint64_t bucket)
{
    unsigned i = bucket % COUNTER_PAGE_BUCKETS;
    for (const struct plan_counter *c = plan != NULL ? plan->counters : NULL; c != NULL; c = c->next)
        for (const struct plan_page *page = c->pages; page != NULL && id_equal (&c->head.offer, offer);
             page = page->next)
            if (page->number == bucket / COUNTER_PAGE_BUCKETS)
                return (int64_t) page->held[i] + page->confirmed[i] + page->upgrades[i];
    return 0;
}

static void upgrade_in (
    struct counter_plan *plan, const struct offer_head *head, uint64_t first, uint64_t count, int stays)
{
    struct plan_counter *counter = counter_of (plan, head);
    if (!offer_has_range (head, first, count)) {
        note_range (plan, head, first);
        return;
    }
    for (uint64_t bucket = first; bucket < first + count; bucket++) {
        struct plan_page *page = page_of (plan, counter, (uint32_t) (bucket / COUNTER_PAGE_BUCKETS));
        int16_t *upgrades = &page->upgrades[bucket % COUNTER_PAGE_BUCKETS];
        *upgrades = (int16_t) (*upgrades + stays);
    }
}

void counter_plan_upgrade (
    struct counter_plan *plan, const struct offer_head *head, uint64_t first, uint64_t count, int stays)
{
    const struct taken_stocks stocks = taken_stocks (plan->call, head);
    for (size_t k = 0; k < stocks.count; k++)
        upgrade_in (plan, &stocks.heads[k], first, count, stays);
}

static uint64_t usage_load (struct counter_plan *plan, const struct plan_counter *counter)
{
    struct key key = key_pair (TABLE_USAGE, &counter->head.offer, &plan->customer);
    struct bytes stored;
    if (!state_get (plan->call->state, key_of (&key), &stored))
        return 0;
    if (stored.len == 8)
        return bytes_get_u64 (stored.data);
    service_damage (plan->call);
    return 0;
}

bool counter_plan_over_limit (
    struct counter_plan *plan, const struct plan_counter *counter, struct counter_shortage *shortage)
{
    maitre_assert (counter->usage_given >= 0);
    uint32_t limit = counter->head.customer_limit;
    if (limit == 0 || counter->usage_delta <= 0 || PLANTED (LIMIT_NOT_CHECKED))
        return false;
    int64_t usage = (int64_t) usage_load (plan, counter);
    if (usage > 0 && usage + counter->usage_delta > (int64_t) limit && calendar_has_past (plan->call, &counter->head)) {
        struct usage own = usage_of (plan->call, &plan->customer, &counter->head);
        usage = own.is_partial ? (int64_t) own.coming_units : usage - (int64_t) own.past_units;
    }
    if (usage + counter->usage_delta <= (int64_t) limit)
        return false;
    int64_t left = (int64_t) limit - usage + counter->usage_given;
    *shortage = (struct counter_shortage){
        .verdict = COUNTER_USER_LIMIT,
        .offer = counter->head.offer,
        .available = left > 0 ? (uint32_t) left : 0,
        .limit = limit,
        .customer = plan->customer,
    };
    return true;
}

bool counter_plan_grows (struct counter_plan *plan)
{
    /* A plan may be empty: all items of a reservation can be in other shards. */
    maitre_assert (plan->additions >= 1 || !PLANTED (CONFIRM_WITHOUT_ITEMS));
    for (const struct plan_counter *counter = plan->counters; counter != NULL; counter = counter->next) {
        for (const struct plan_page *page = counter->pages; page != NULL; page = page->next) {
            for (unsigned i = 0; i < COUNTER_PAGE_BUCKETS; i++) {
                if (page->held[i] + page->confirmed[i] > 0)
                    return true;
            }
        }
    }
    return plan->range.verdict != COUNTER_FITS;
}

/* Adds a movement to a stored count: false when it leaves the range of one. */
static bool move_units (uint32_t *units, int32_t delta)
{
    int64_t moved = (int64_t) *units + delta;
    if (moved < 0 || moved > UINT32_MAX)
        return false;
    *units = (uint32_t) moved;
    return true;
}

/* The buckets in which a counter has more to give than before, or less. */
struct span {
    uint32_t first, last;
    bool some;
};

static void span_add (struct span *span, uint32_t bucket)
{
    span->first = span->some && span->first < bucket ? span->first : bucket;
    span->last = span->last > bucket ? span->last : bucket;
    span->some = true;
}

static void commit_page (
    struct counter_plan *plan, const struct id *offer, struct plan_page *page, struct span *freed, struct span *sold)
{
    bool changed = false;
    for (unsigned i = 0; i < COUNTER_PAGE_BUCKETS; i++) {
        if (page->held[i] == 0 && page->confirmed[i] == 0)
            continue;
        changed = true;
        if (page->held[i] + page->confirmed[i] != 0)
            span_add (page->held[i] + page->confirmed[i] < 0 ? freed : sold, page->number * COUNTER_PAGE_BUCKETS + i);
        if (!move_units (&page->stored.held[i], page->held[i]) ||
            !move_units (&page->stored.confirmed[i], page->confirmed[i])) {
            service_damage (plan->call);
            return;
        }
    }
    if (changed)
        counter_page_store (plan->call, offer, page->number, &page->stored);
}

static void commit_usage (struct counter_plan *plan, const struct plan_counter *counter)
{
    if (counter->usage_delta == 0)
        return;
    int64_t usage = (int64_t) usage_load (plan, counter) + counter->usage_delta;
    if (usage < 0) {
        service_damage (plan->call);
        return;
    }
    struct key key = key_pair (TABLE_USAGE, &counter->head.offer, &plan->customer);
    uint8_t packed[8];
    bytes_put_u64 (packed, (uint64_t) usage);
    if (usage == 0)
        service_remove (plan->call, &key);
    else
        state_put (plan->call->state, key_of (&key), bytes_of (packed, sizeof packed));
}

void counter_plan_commit (struct counter_plan *plan)
{
    for (struct plan_counter *counter = plan->counters; counter != NULL; counter = counter->next) {
        struct span freed = {0}, sold = {0};
        for (struct plan_page *page = counter->pages; page != NULL; page = page->next)
            commit_page (plan, &counter->head.offer, page, &freed, &sold);
        commit_usage (plan, counter);
        if (freed.some && (counter->head.features & OFFER_HAS_LOOSE_QUOTA) != 0)
            counter_freed_provider (plan->call, &counter->head.provider);
        if (freed.some) {
            counter_freed (plan->call, &counter->head.offer);
            counter_publish (plan->call, &counter->head, false, freed.first, freed.last);
        }
        if (sold.some)
            counter_publish (plan->call, &counter->head, true, sold.first, sold.last);
    }
}
