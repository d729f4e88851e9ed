/* A promotion's discount, shared out over the lines that it reduces in proportion to their amounts. */
#include "node/legacy/pricing/pricing_work.h"

#include "node/legacy/base/wide.h"
#include "node/legacy/stock/calendar.h"

static uint64_t day_of (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    struct offer_head nightly = *head;
    nightly.bucket_kind = BUCKET_KIND_NIGHT;
    nightly.slot_minutes = 0;
    return calendar_bucket (call, &nightly, calendar_start_s (head, bucket) * 1000);
}

/* How many of the line's buckets lie within the discount's days. Hours and slots count on the day of their item's start. */
static uint64_t buckets_within (struct pricing_work *work, const struct reserve_line *line)
{
    const struct discount *discount = &work->input->promotion->discount;
    const struct offer_head *head = &work->input->heads[line->item];
    uint64_t first = discount->first_day, end = discount->has_last_day ? discount->last_day + 1 : UINT64_MAX;
    if (!discount->has_first_day && !discount->has_last_day)
        return line->count;
    if (calendar_bucket_s (head) == 0)
        return 0;
    if (zone_on_clock (calendar_bucket_s (head))) {
        uint64_t day = day_of (work->call, head, work->input->items[line->item].first);
        return day >= first && day < end ? line->count : 0;
    }
    first = line->first > first ? line->first : first;
    end = line->first + line->count < end ? line->first + line->count : end;
    return end > first ? end - first : 0;
}

/* The part of the line's amount that the promotion reduces. */
static uint64_t weight_of (struct pricing_work *work, const struct reserve_line *line)
{
    const struct promotion_use *promotion = work->input->promotion;
    if (!line->has_item || line->agreed || line->mandatory)
        return 0;
    const struct offer_head *head = &work->input->heads[line->item];
    if (!id_equal (&head->provider, &promotion->provider) ||
        (promotion->discount.has_amount_minor &&
            !bytes_equal (promotion->discount.currency, bytes_of (head->currency, sizeof head->currency))))
        return 0;
    return line->unit_price_minor * line->quantity * buckets_within (work, line);
}

/* There is one discount line for each offer and tax rate. They begin at `first`. */
static void add_share (struct pricing_work *work, size_t first, struct reserve_line *line, uint64_t share_minor)
{
    struct pricing_result *result = work->result;
    size_t at = first;
    while (at < result->count &&
           (result->lines[at].tax_rate != line->tax_rate || !id_equal (&result->lines[at].offer, &line->offer)))
        at++;
    if (at == PRICING_LINES_MAX) {
        work->verdict = PRICING_TOO_MANY;
        return;
    }
    if (at == result->count)
        result->lines[result->count++] = (struct reserve_line){.kind = RESERVE_LINE_KIND_DISCOUNT,
            .name = work->input->promotion->name,
            .offer = line->offer,
            .first = line->first,
            .count = 1,
            .quantity = 1,
            .tax_rate = line->tax_rate,
            .has_code = true,
            .code = work->input->promotion->code};
    result->lines[at].unit_price_minor += share_minor;
    result->lines[at].amount_minor -= (int64_t) share_minor;
    line->has_discount_minor = true;
    line->discount_minor = share_minor;
}

void pricing_discount_add (struct pricing_work *work)
{
    const struct discount *discount = &work->input->promotion->discount;
    size_t count = work->result->count;
    uint64_t *weights = service_alloc (work->call, count * sizeof *weights), sum = 0, seen = 0, given = 0;
    for (size_t i = 0; i < count; i++) {
        weights[i] = weight_of (work, &work->result->lines[i]);
        sum += weights[i];
    }
    uint64_t total = discount->has_percent ? (sum * discount->percent + 50) / 100 : discount->amount_minor;
    total = total < sum ? total : sum;
    /* Rounding the running sum makes the shares add up exactly, and keeps each within its weight. */
    for (size_t i = 0; i < count && total > 0; i++) {
        seen += weights[i];
        uint64_t share = (uint64_t) ((wide) total * seen / sum) - given;
        given += share;
        if (share > 0)
            add_share (work, count, &work->result->lines[i], share);
    }
}
