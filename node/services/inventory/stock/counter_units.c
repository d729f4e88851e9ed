/* What named units do to the counters: blocks, upgrades, and a change in the number of units. */
#include "node/services/inventory/stock/counter.h"

#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/stock/taken.h"
#include "schemas/runtime/assert.h"

static void adjust (
    struct service_call *call, const struct id *offer, uint64_t first, uint64_t count, int blocked, int upgrades)
{
    for (uint64_t bucket = first; bucket < first + count;) {
        uint32_t number = (uint32_t) (bucket / COUNTER_PAGE_BUCKETS);
        struct counter_page page;
        counter_page_load (call, offer, number, &page);
        for (; bucket < first + count && bucket / COUNTER_PAGE_BUCKETS == number; bucket++) {
            unsigned i = bucket % COUNTER_PAGE_BUCKETS;
            int new_blocked = page.blocked[i] + blocked, new_upgrades = page.upgrades[i] + upgrades;
            maitre_assert (new_blocked >= 0 && new_upgrades >= INT16_MIN && new_upgrades <= INT16_MAX);
            page.blocked[i] = (uint16_t) new_blocked;
            page.upgrades[i] = (int16_t) new_upgrades;
        }
        counter_page_store (call, offer, number, &page);
    }
    if (blocked + upgrades < 0)
        counter_freed (call, offer);
}

void counter_add_blocked (struct service_call *call, const struct id *offer, uint64_t first, uint64_t count, int units)
{
    adjust (call, offer, first, count, units, 0);
}

void counter_add_upgrades (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, int stays)
{
    const struct taken_stocks stocks = taken_stocks (call, head);
    for (size_t k = 0; k < stocks.count; k++)
        adjust (call, &stocks.heads[k].offer, first, count, 0, stays);
}

static bool bucket_fits (
    const struct counter_page *page, const struct offer_head *head, uint64_t bucket, struct counter_shortage *shortage)
{
    unsigned i = bucket % COUNTER_PAGE_BUCKETS;
    uint64_t used = (uint64_t) page->held[i] + counter_page_confirmed (page, i);
    if (used <= counter_page_total (page, head, i))
        return true;
    *shortage = (struct counter_shortage){
        .verdict = COUNTER_SOLD_OUT, .offer = head->offer, .bucket = (uint32_t) bucket, .limit = (uint32_t) used};
    return false;
}

/* ---- another number of units */

static bool number_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    *(uint32_t *) argument = counter_page_number (key);
    return false;
}

/* The number of the first stored page from `from` on, or UINT32_MAX. */
static uint32_t next_page (struct service_call *call, const struct id *offer, uint32_t from)
{
    uint32_t found = UINT32_MAX, last = UINT32_MAX / COUNTER_PAGE_BUCKETS;
    struct key start, end;
    if (from > last)
        return found;
    counter_page_range (offer, from, last, &start, &end);
    state_scan (call->state, key_of (&start), key_of (&end), false, number_visit, &found);
    return found;
}

/* Returns whether the bucket's own capacity changed. */
static bool resize_bucket (struct counter_page *page, const struct counter_resize *resize, uint64_t bucket)
{
    unsigned i = bucket % COUNTER_PAGE_BUCKETS;
    bool own = (page->mask >> i & 1) != 0, past = bucket < resize->past_before;
    struct counter_shortage ignored;
    if (past ? own || bucket_fits (page, resize->head, bucket, &ignored) : !own || page->capacity[i] <= resize->units)
        return false;
    page->mask |= UINT32_C (1) << i;
    page->capacity[i] = past ? resize->old_capacity : resize->units;
    return true;
}

static bool resize_pages (
    struct service_call *call, const struct counter_resize *resize, bool writes, struct counter_shortage *shortage)
{
    const struct id *offer = &resize->head->offer;
    for (uint32_t number = next_page (call, offer, 0); number != UINT32_MAX;
         number = next_page (call, offer, number + 1)) {
        uint64_t base = (uint64_t) number * COUNTER_PAGE_BUCKETS;
        struct counter_page page;
        bool changed = false;
        counter_page_load (call, offer, number, &page);
        for (uint64_t bucket = base; bucket < base + COUNTER_PAGE_BUCKETS; bucket++) {
            changed = resize_bucket (&page, resize, bucket) || changed;
            if (!bucket_fits (&page, resize->head, bucket, shortage))
                return false;
        }
        if (changed && writes)
            counter_page_store (call, offer, number, &page);
    }
    return true;
}

bool counter_resize_fits (
    struct service_call *call, const struct counter_resize *resize, struct counter_shortage *shortage)
{
    return resize_pages (call, resize, false, shortage);
}

void counter_resize_commit (struct service_call *call, const struct counter_resize *resize)
{
    struct counter_shortage shortage;
    bool fits = resize_pages (call, resize, true, &shortage);
    maitre_assert (fits);
}
