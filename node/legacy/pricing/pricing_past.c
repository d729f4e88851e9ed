/* What was used cannot be given back: only the desk lowers the price of nights that are past. */
#include "node/legacy/pricing/pricing_work.h"

#include "node/legacy/base/rights.h"
#include "node/legacy/stock/calendar.h"

/* The code of an extra that is paid separately. It is empty for the price of the units, with what their plan includes. */
static struct bytes subject_of (const struct reserve_line *line)
{
    return line->kind == RESERVE_LINE_KIND_EXTRA && !line->included ? line->code : (struct bytes){0};
}

/* What the lines charge before bucket `now` for the same thing as `like`. An extra per stay counts on the arrival. */
static uint64_t past_minor (
    const struct reserve_line *lines, size_t count, const struct reserve_line *like, uint64_t now)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < count; i++) {
        const struct reserve_line *line = &lines[i];
        if (!line->has_item || line->first >= now || !id_equal (&line->offer, &like->offer) ||
            !bytes_equal (subject_of (line), subject_of (like)))
            continue;
        uint64_t nights = now - line->first < line->count ? now - line->first : line->count;
        sum += line->unit_price_minor * line->quantity * nights;
    }
    return sum;
}

/* For each old item, the bucket before which the caller may not lower its price; 0: there is none. */
static bool find_present (
    struct service_call *call, const struct pricing_input *input, struct offer_head *heads, uint64_t *now)
{
    for (size_t i = 0; i < input->old_items_count; i++) {
        if (!offer_head_load (call, &input->old_items[i].offer, &heads[i])) {
            service_damage (call); /* offers are never deleted */
            return false;
        }
        bool binds = !rights_may (call, &heads[i].provider, RIGHT_BOOKINGS) && calendar_has_past (call, &heads[i]);
        now[i] = binds ? calendar_bucket (call, &heads[i], call->time_ms) : 0;
    }
    return true;
}

/* The first old line whose subject costs less in the past in `result` than it did, and than in `unmoved` if that is
 * given; NULL when there is none. */
static const struct reserve_line *find_lowered (const struct pricing_input *input, const struct pricing_result *result,
    const struct pricing_result *unmoved, const uint64_t *now)
{
    for (size_t i = 0; i < input->old_count; i++) {
        const struct reserve_line *line = &input->old_lines[i];
        if (!line->has_item || line->first >= now[line->item])
            continue;
        uint64_t amount_minor = past_minor (result->lines, result->count, line, now[line->item]);
        if (amount_minor < past_minor (input->old_lines, input->old_count, line, now[line->item]) &&
            (unmoved == NULL || amount_minor < past_minor (unmoved->lines, unmoved->count, line, now[line->item])))
            return line;
    }
    return NULL;
}

bool pricing_past_check (
    struct service_call *call, const struct pricing_input *input, const struct pricing_result *result)
{
    struct offer_head heads[RESERVATION_ITEMS_COUNT_MAX];
    uint64_t now[RESERVATION_ITEMS_COUNT_MAX] = {0};
    size_t mark = call->arena->used;
    if (!find_present (call, input, heads, now))
        return false;
    const struct reserve_line *lowered = find_lowered (input, result, NULL, now);
    if (lowered != NULL) { /* the offer itself may have lowered it, for example by including fewer adults */
        struct pricing_input same = *input;
        struct pricing_result unmoved;
        same.items = input->old_items;
        same.heads = heads;
        same.count = input->old_items_count;
        if (pricing_run (call, &same, &unmoved) == PRICING_FINE)
            lowered = find_lowered (input, result, &unmoved, now);
    }
    call->arena->used = mark;
    if (lowered == NULL)
        return !call->damaged;
    service_refuse (call, STATUS_FAILED_PRECONDITION, "WINDOW",
        "guests and extras cannot be removed from a time that is past; keep that time as it is and change the rest in "
        "an item of its own, or ask the provider",
        &(struct refusal){.has_offer = true, .offer = lowered->offer, .has_bucket = true, .bucket = lowered->first});
    return false;
}
