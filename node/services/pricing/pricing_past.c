/* What was used cannot be given back: only the desk lowers the price of nights that are past or final. */
#include "node/services/pricing/pricing_work.h"

#include "node/services/base/amount.h"

/* The code of an extra that is paid separately. It is empty for the price of the units, with what their plan includes. */
static struct bytes subject_of (const struct reserve_line *line)
{
    return line->kind == RESERVE_LINE_KIND_EXTRA && !line->included ? line->code : (struct bytes){0};
}

/* What the lines charge on these nights for the same thing as `like`. An extra per stay follows an earlier arrival. */
static uint64_t past_minor (
    const struct reserve_line *lines, size_t count, const struct reserve_line *like, struct pricing_fixed fixed)
{
    uint64_t sum = 0, first = like->per == EXTRA_BASIS_STAY || like->per == EXTRA_BASIS_PERSON ? 0 : fixed.first;
    for (size_t i = 0; i < count; i++) {
        const struct reserve_line *line = &lines[i];
        if (line->has_item && id_equal (&line->offer, &like->offer) &&
            bytes_equal (subject_of (line), subject_of (like)))
            sum += line->unit_price_minor * line->quantity *
                   amount_less (amount_min (line->first + line->count, fixed.end), amount_max (line->first, first));
    }
    return sum;
}

/* The first old line whose subject costs less in the past in `result` than it did, and than in `unmoved` if that is
 * given; NULL when there is none. */
static const struct reserve_line *find_lowered (
    const struct pricing_input *input, const struct pricing_result *result, const struct pricing_result *unmoved)
{
    for (size_t i = 0; i < input->old_count; i++) {
        const struct reserve_line *line = &input->old_lines[i];
        if (!line->has_item || line->rule.rate > 0 || line->first >= input->fixed[line->item].end)
            continue;
        uint64_t amount_minor = past_minor (result->lines, result->count, line, input->fixed[line->item]);
        if (amount_minor < past_minor (input->old_lines, input->old_count, line, input->fixed[line->item]) &&
            (unmoved == NULL ||
                amount_minor < past_minor (unmoved->lines, unmoved->count, line, input->fixed[line->item])))
            return line;
    }
    return NULL;
}

bool pricing_past_check (
    struct service_call *call, const struct pricing_input *input, const struct pricing_result *result)
{
    struct offer_head heads[RESERVATION_ITEMS_COUNT_MAX];
    size_t mark = call->arena->used;
    const struct reserve_line *lowered = find_lowered (input, result, NULL);
    if (lowered != NULL) { /* the offer itself may have lowered it, for example by including fewer adults */
        struct pricing_input same = *input;
        struct pricing_result unmoved;
        same.items = input->old_items;
        for (size_t i = 0; i < input->old_items_count; i++) {
            heads[i] = offer_head_of (call, &input->old_items[i].offer);
            same.joined[i] = input->old_joined[i];
            same.lineage.continues[i] = (uint8_t) (1 + i);
        }
        same.heads = heads;
        same.count = input->old_items_count;
        if (pricing_run (call, &same, &unmoved) == PRICING_FINE)
            lowered = find_lowered (input, result, &unmoved);
    }
    call->arena->used = mark;
    if (lowered == NULL)
        return !call->damaged;
    service_refuse (call, STATUS_FAILED_PRECONDITION, "WINDOW",
        "guests and extras cannot be removed from a time that is past or can no longer be cancelled; change only the "
        "time after it, in an item of its own, or ask the provider",
        &(struct refusal){.has_offer = true, .offer = lowered->offer, .has_bucket = true, .bucket = lowered->first});
    return false;
}
