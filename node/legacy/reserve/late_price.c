#include "node/legacy/reserve/late_price.h"

#include "node/legacy/base/rights.h"
#include "node/legacy/base/wide.h"
#include "node/legacy/reserve/reserve_terms.h"

/* The stays of one offer that the caller can no longer cancel free of charge. */
struct late_stays {
    const struct pricing_input *input;
    struct id offer;
    struct reserve_item items[RESERVATION_ITEMS_COUNT_MAX];
    size_t count;
};

static uint64_t old_units (const struct late_stays *late, uint64_t bucket)
{
    return reserve_units_in (late->input->old_items, late->input->old_items_count, &late->offer, bucket);
}

/* A bucket that loses units is left out: releasing them has its own fee. */
static bool is_kept (const struct late_stays *late, uint64_t bucket)
{
    return reserve_units_in (late->items, late->count, &late->offer, bucket) > 0 &&
           reserve_units_in (late->input->items, late->input->count, &late->offer, bucket) >= old_units (late, bucket);
}

/* Before discounts. An extra per stay or person follows the arrival, so it also counts on a night that is new. */
static wide kept_price (const struct late_stays *late, const struct reserve_line *lines, size_t count)
{
    wide sum = 0;
    for (size_t i = 0; i < count; i++) {
        const struct reserve_line *line = &lines[i];
        bool once = line->has_per && (line->per == EXTRA_BASIS_STAY || line->per == EXTRA_BASIS_PERSON);
        if (!line->has_item || !id_equal (&line->offer, &late->offer))
            continue;
        for (uint64_t bucket = line->first; bucket - line->first < line->count; bucket++)
            if (is_kept (late, bucket) || (once && old_units (late, bucket) == 0))
                sum += (wide) line->unit_price_minor * line->quantity;
    }
    return sum;
}

/* Finds the late stays of the offer of item `at`. There are none unless that is the offer's first item. */
static void find_late (struct service_call *call, const struct reservation *view, size_t at, struct late_stays *late)
{
    struct offer_head head;
    late->offer = view->items[at].offer;
    late->count = 0;
    if (id_is_zero (&late->offer) || !reserve_terms_head (call, view, at, &head) ||
        rights_may (call, &head.provider, RIGHT_BOOKINGS))
        return;
    for (size_t i = 0; i < view->items_count; i++) {
        if (!id_equal (&view->items[i].offer, &late->offer))
            continue;
        if (i < at)
            return;
        if (reserve_terms_late (call, view, &head, reserve_terms_arrival (view, i, &head)))
            late->items[late->count++] = view->items[i];
    }
}

bool late_price_check (struct service_call *call, const struct reservation *old, const struct pricing_input *input,
    const struct pricing_result *result)
{
    struct reservation view = reserve_terms_view (call, old);
    struct late_stays late = {.input = input};
    for (size_t i = 0; i < view.items_count; i++) {
        find_late (call, &view, i, &late);
        if (late.count == 0 ||
            kept_price (&late, result->lines, result->count) >= kept_price (&late, input->old_lines, input->old_count))
            continue;
        service_refuse (call, STATUS_FAILED_PRECONDITION, "WINDOW",
            "free cancellation has ended, so guests and extras can no longer be removed; ask the provider",
            &(struct refusal){
                .has_offer = true, .offer = late.offer, .has_bucket = true, .bucket = late.items[0].first});
        return false;
    }
    return !call->damaged;
}
