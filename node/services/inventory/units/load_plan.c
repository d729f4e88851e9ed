/* Whether a plan fits its counters, and the refusal if it does not. */
#include "node/services/inventory/units/load.h"

#include "node/services/inventory/stock/counter_plan.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/assert.h"

#define ROWS_MAX 256 /* undecided reservations that are looked at; more of them are a doubt by themselves */

static int64_t growth_at (const struct plan_page *page, uint64_t bucket)
{
    const unsigned i = bucket % COUNTER_PAGE_BUCKETS;
    return (int64_t) page->held[i] + page->confirmed[i] + page->upgrades[i];
}

static bool sold_out (
    const struct counter_plan *plan, const struct plan_counter *counter, struct counter_shortage *shortage)
{
    const struct load_view view = load_view_of (plan->call);
    for (const struct plan_page *page = counter->pages; page != NULL && !PLANTED (SLOT_SOLD_TWICE); page = page->next) {
        struct range grown = load_page_of ((uint64_t) page->number * COUNTER_PAGE_BUCKETS);
        struct load loads[COUNTER_PAGE_BUCKETS];
        while (grown.begin < grown.end && growth_at (page, grown.begin) <= 0)
            grown.begin++;
        while (grown.begin < grown.end && growth_at (page, grown.end - 1) <= 0)
            grown.end--;
        if (grown.begin < grown.end)
            load_stock (plan->call, &counter->head, &page->stored, grown, &view, plan, loads);
        for (uint64_t bucket = grown.begin; bucket < grown.end; bucket++) {
            const unsigned i = bucket % COUNTER_PAGE_BUCKETS;
            const int64_t growth = growth_at (page, bucket), left = load_left (&loads[i]);
            if (growth <= 0 || growth <= left)
                continue;
            *shortage = (struct counter_shortage){.verdict = COUNTER_SOLD_OUT,
                .offer = counter->head.offer,
                .bucket = (uint32_t) bucket,
                .available = left + page->given[i] > 0 ? (uint32_t) (left + page->given[i]) : 0};
            return true;
        }
    }
    return false;
}

enum counter_verdict load_plan_check (struct counter_plan *plan, struct counter_shortage *shortage)
{
    maitre_assert (plan->additions >= 1);
    maitre_assert (plan->range.verdict == COUNTER_FITS || plan->range.verdict == COUNTER_OUT_OF_RANGE);
    *shortage = plan->range;
    /* The limit comes before the stock: who is over it gains nothing from the next free bucket. */
    for (struct plan_counter *c = plan->counters; c != NULL && shortage->verdict == COUNTER_FITS; c = c->next)
        counter_plan_over_limit (plan, c, shortage);
    for (struct plan_counter *c = plan->counters; c != NULL && shortage->verdict == COUNTER_FITS; c = c->next)
        sold_out (plan, c, shortage);
    return shortage->verdict;
}

enum counter_verdict load_plan_stock (struct counter_plan *plan, struct counter_shortage *shortage)
{
    *shortage = plan->range;
    for (struct plan_counter *c = plan->counters; c != NULL && shortage->verdict == COUNTER_FITS; c = c->next)
        sold_out (plan, c, shortage);
    return shortage->verdict;
}

/* ---- sold out, or only as long as another shard has not decided? */

struct rows {
    struct id ids[ROWS_MAX];
    size_t count;
};

static bool gather (void *argument, struct bytes key, struct bytes value)
{
    struct rows *rows = argument;
    (void) value;
    if (rows->count < ROWS_MAX && key_read_id (key, 1, &rows->ids[rows->count]))
        rows->count++;
    return rows->count < ROWS_MAX;
}

static bool has_units (
    struct service_call *call, const struct reservation *part, const struct counter_shortage *shortage)
{
    for (size_t i = 0; i < part->items_count; i++) {
        const struct reserve_item *item = &part->items[i];
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head) || !taken_from (&head, &shortage->offer))
            continue;
        if (shortage->verdict == COUNTER_USER_LIMIT
                ? id_equal (&part->customer, &shortage->customer)
                : shortage->bucket >= item->first &&
                      shortage->bucket - item->first < (item->has_count ? item->count : 1))
            return true;
    }
    return false;
}

static bool is_of_provider (
    struct service_call *call, const struct reservation *part, const struct counter_shortage *shortage)
{
    const struct id provider = offer_head_of (call, &shortage->offer).provider;
    struct offer_head head;
    for (size_t i = 0; i < part->items_count; i++)
        if (offer_head_load (call, &part->items[i].offer, &head) && id_equal (&head.provider, &provider))
            return true;
    return false;
}

struct suspect {
    const struct id *reservation;
    bool is_seen;
};

static void see (void *argument, const struct resource_rival *rival, struct range seconds, const struct id *reservation)
{
    struct suspect *suspect = argument;
    (void) rival;
    (void) seconds;
    suspect->is_seen = suspect->is_seen || id_equal (reservation, suspect->reservation);
}

/* Whether the reservation takes, through another offer or by a buffer, something that the missing bucket needs. */
static bool is_rival (struct service_call *call, const struct id *reservation, const struct counter_shortage *shortage)
{
    struct offer_head head = offer_head_of (call, &shortage->offer);
    head = taken_host (call, &head);
    struct resources *resources = shortage->verdict == COUNTER_SOLD_OUT ? resources_open (call, &head, NULL) : NULL;
    struct suspect suspect = {reservation};
    struct load_survey survey;
    if (resources == NULL)
        return false;
    resources->witness = see;
    resources->witness_argument = &suspect;
    load_survey (call, &head, resources, (struct range){shortage->bucket, shortage->bucket + UINT64_C (1)},
        &resources->claims, &survey);
    return suspect.is_seen;
}

bool load_in_doubt (struct service_call *call, const struct counter_shortage *shortage)
{
    if (call->index == 0 || shortage->verdict == COUNTER_OUT_OF_RANGE || PLANTED (TXN_DOUBT_REFUSES))
        return false;
    size_t mark = call->arena->used;
    struct rows *rows = service_alloc (call, sizeof *rows);
    struct key from = key_table (TABLE_PREPARED), to = from;
    rows->count = 0;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, gather, rows);
    bool doubt = rows->count == ROWS_MAX, older = false;
    for (size_t i = 0; i < rows->count; i++) {
        struct txn_prepared row;
        size_t row_mark = call->arena->used;
        struct key key = key_entity (TABLE_PREPARED, &rows->ids[i]);
        if (service_load (call, &key, &txn_prepared_type, &row) &&
            (has_units (call, &row.part, shortage) ||
                (is_of_provider (call, &row.part, shortage) && is_rival (call, &rows->ids[i], shortage)))) {
            doubt = true;
            older = older || (call->order != NULL && !PLANTED (TXN_NOBODY_GIVES_WAY) &&
                                 id_compare (&row.request_id, call->order) < 0);
        }
        call->arena->used = row_mark;
    }
    call->arena->used = mark;
    if (!doubt)
        return false;
    call->in_doubt = true;
    service_refuse (call, STATUS_ABORTED, older ? "GIVE_WAY" : "IN_DOUBT",
        "the last units are being booked together with something else, which is not decided yet; send the same request "
        "id again",
        NULL);
    call->reply->retry_after_ms = 5;
    return true;
}

/* What the answer of a sold-out call names has a word each in its message. */
static const char *places_message (const struct counter_places *places)
{
    if (places == NULL || !places->has_earliest)
        return "sold out there; ask for other buckets, or for less";
    return places->has_next ? "sold out there; next_free names the next place that is not"
                            : "sold out from there on; earliest_free names the earliest place that is not";
}

void load_refuse (
    struct service_call *call, const struct counter_shortage *shortage, const struct counter_places *places)
{
    maitre_assert (shortage->verdict != COUNTER_FITS);
    if (load_in_doubt (call, shortage))
        return;
    struct refusal refusal = {.has_offer = true, .offer = shortage->offer};
    switch (shortage->verdict) {
    case COUNTER_OUT_OF_RANGE:
        refusal.has_bucket = true;
        refusal.bucket = shortage->bucket;
        service_refuse (call, STATUS_OUT_OF_RANGE, "OUT_OF_RANGE",
            "the offer has no such bucket; ask for one between its first and its last", &refusal);
        return;
    case COUNTER_USER_LIMIT:
        refusal.has_limit = refusal.has_available = true;
        refusal.limit = shortage->limit;
        refusal.available = shortage->available;
        service_refuse (call, STATUS_FAILED_PRECONDITION, "USER_LIMIT",
            "the customer would pass the offer's limit per customer; ask for less, or release something first",
            &refusal);
        return;
    case COUNTER_SOLD_OUT:
        refusal.has_bucket = refusal.has_available = true;
        refusal.bucket = shortage->bucket;
        refusal.available = shortage->available;
        refusal.has_earliest_free = places != NULL && places->has_earliest;
        refusal.earliest_free = refusal.has_earliest_free ? places->earliest : 0;
        refusal.has_next_free = places != NULL && places->has_next;
        refusal.next_free = refusal.has_next_free ? places->next : 0;
        service_refuse (call, STATUS_FAILED_PRECONDITION, "SOLD_OUT", places_message (places), &refusal);
        return;
    case COUNTER_FITS:
        break;
    }
    maitre_assert (shortage->verdict != COUNTER_FITS);
}
