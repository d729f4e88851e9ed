/* Puts the parts of the load together. */
#include "node/services/inventory/units/load.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/units/units_board.h"

#define PAGE COUNTER_PAGE_BUCKETS

struct question {
    struct service_call *call;
    const struct load_view *view;
    struct taken_stocks stocks;
    struct offer_head host;
    uint32_t unit;
    const struct resources *resources; /* of the host */
};

static void load_counter (
    const struct question *asked, const struct offer_head *head, struct range buckets, struct load *loads)
{
    struct counter_page page;
    counter_page_load (asked->call, &head->offer, (uint32_t) (buckets.begin / PAGE), &page);
    load_stock (asked->call, head, &page, buckets, asked->view, NULL, loads);
}

static void add_quota (const struct question *asked, struct range buckets, struct load *loads)
{
    struct load theirs[PAGE];
    load_counter (asked, &asked->stocks.heads[1], buckets, theirs);
    for (uint64_t at = buckets.begin; at < buckets.end; at++) {
        struct load *load = &loads[at % PAGE];
        const int64_t left = load_left (&theirs[at % PAGE]);
        load->quota_left = left < load->quota_left ? left : load->quota_left;
        load->is_counted = load->is_counted && theirs[at % PAGE].is_counted;
    }
}

static bool has_unassigned (const struct question *asked, uint64_t bucket)
{
    return units_unassigned_next (
        asked->call, &asked->host.offer, bucket, &(struct key){.len = 0}, &(struct units_occupant){0});
}

/* Where nobody else has units, the counters know how many stays lack one. Only an exact view counts them again. */
static void add_units (const struct question *asked, struct range buckets, struct load *loads)
{
    struct service_call *call = asked->call;
    const struct offer_head *host = &asked->host;
    const bool has_units = units_offer_has_some (call, host);
    const bool is_shared = asked->resources != NULL || (has_units && (host->features & OFFER_HAS_CLAIMS) != 0);
    const bool counts_stays =
        has_units && (is_shared || asked->view->is_exact) && has_unassigned (asked, buckets.begin);
    uint32_t unassigned[PAGE] = {0}, old_blocks[PAGE] = {0};
    struct load_survey survey;
    if (!is_shared && !counts_stays)
        return;
    load_survey (call, host, asked->resources, buckets, &asked->view->claims, &survey);
    if (counts_stays)
        (void) units_count_unassigned (units_board_of (units_change_new (call), &host->offer), buckets.begin,
            buckets.end - buckets.begin, unassigned + buckets.begin % PAGE);
    if (has_units && survey.by_rivals != 0 && host->bucket_kind == BUCKET_KIND_NIGHT && !asked->view->is_exact)
        resource_unnamed_blocks (call, &host->offer, buckets.begin / PAGE, old_blocks);
    for (uint64_t at = buckets.begin; at < buckets.end; at++) {
        const unsigned i = at % PAGE;
        loads[i].is_taken = (survey.taken >> i & 1) != 0;
        loads[i].is_unit_taken =
            asked->unit < survey.units && ((survey.lent[asked->unit] | survey.claimed[asked->unit]) >> i & 1) != 0;
        if (has_units)
            loads[i].units_left = (int64_t) amount_less (survey.free[i], old_blocks[i]) - survey.floating[i] -
                                  unassigned[i] + (asked->view->without_overbooking ? 0 : host->overbooking);
        loads[i].is_counted = loads[i].is_counted && ((survey.by_rivals >> i & 1) == 0);
    }
}

void inventory_load (struct service_call *call, const struct offer_head *head, uint32_t unit, struct range buckets,
    const struct load_view *view, struct load *loads)
{
    const size_t begin = call->arena->used;
    struct question asked = {call, view, taken_stocks (call, head), taken_host (call, head), unit};
    asked.resources = load_open_resources (call, &asked.host, view);
    const bool has_units = asked.resources != NULL || (asked.host.features & OFFER_HAS_UNITS) != 0;
    meter_charge (2 * amount_less (buckets.end, buckets.begin));
    for (uint64_t at = buckets.begin, mark = call->arena->used; at < buckets.end;
         at = load_page_of (at).end, call->arena->used = mark) {
        const struct range part = range_common (load_page_of (at), buckets);
        struct load page[PAGE];
        load_counter (&asked, head, part, page);
        if (asked.stocks.count > 1 && !view->without_quota)
            add_quota (&asked, part, page);
        if (has_units && (asked.resources != NULL || view->is_exact || (asked.host.features & OFFER_HAS_CLAIMS) != 0))
            add_units (&asked, part, page);
        memcpy (loads + (at - buckets.begin), page + at % PAGE, (part.end - at) * sizeof *loads);
    }
    call->arena->used = begin;
}

uint32_t *load_claimed (struct service_call *call, const struct offer_head *head, struct range buckets)
{
    const size_t count = amount_less (buckets.end, buckets.begin);
    const struct load_view view = {.claims.kinds = CLAIMS_ALL, .without_quota = true};
    uint32_t *claimed = service_zero (call, count * sizeof *claimed);
    const size_t mark = call->arena->used;
    if ((head->features & OFFER_HAS_CLAIMS) == 0)
        return claimed;
    struct load *loads = service_alloc (call, count * sizeof *loads);
    inventory_load (call, head, RESOURCE_WHOLE, buckets, &view, loads);
    for (size_t i = 0; i < count; i++)
        claimed[i] = loads[i].claimed;
    call->arena->used = mark;
    return claimed;
}

struct same_time {
    const struct claim *event;
    uint32_t unit, left;
    struct claim found;
};

static void count_same_time (void *argument, const struct claims *owner, const struct claim *other)
{
    struct same_time *search = argument;
    if (id_compare (&other->reservation, &search->event->reservation) >= 0 ||
        !range_overlaps (other->seconds, search->event->seconds))
        return;
    search->left -= search->left > 0;
    if (search->left == 0 || (owner->unit == search->unit && owner->unit != CLAIM_ANY_UNIT))
        search->found = *other;
}

struct claim load_event_clash (
    struct service_call *call, const struct offer_head *head, uint32_t unit, const struct claim *event)
{
    struct same_time search = {event, unit, head->capacity + head->overbooking};
    claims_each (call, head, &(struct claim_view){.kinds = CLAIM_TIMES}, count_same_time, &search);
    return search.found;
}
