/* What a posting earns on each day. Nights after an early check-out count on the day of departure. */
#include "node/services/billing/folio/folio.h"

#include "node/services/pricing/pricing_discount.h"

/* Where a discount does not divide evenly, the first nights earn more. */
static uint64_t discounted_before (const struct reservation *booked, const struct reserve_line *line, uint64_t end)
{
    static const struct offer_head nightly = {.bucket_kind = BUCKET_KIND_NIGHT};
    uint64_t sum = 0;
    for (uint64_t night = line->first; night < end;) {
        const struct pricing_run_price run = pricing_discount_run (&booked->promotion, &nightly, line, night);
        const uint64_t all = run.end - run.first, nights = amount_min (end, run.end) - run.first;
        sum += run.net_minor / all * nights + amount_min (nights, run.net_minor % all);
        night = run.end;
    }
    return sum;
}

static struct folio_amounts before (struct folio_booking booking, const struct folio_posting *posting, uint64_t day)
{
    const struct invoice_line *line = &posting->line;
    const uint64_t price = (uint64_t) line->amount_minor, whole = amount_less (price, posting->discount_minor);
    if (day > (posting->departure_day > 0 ? posting->departure_day : line->last_day))
        return (struct folio_amounts){price, posting->discount_minor, amount_less (whole, posting->allowed_minor)};
    if (day <= line->first_day || (posting->source.traits & FOLIO_NIGHTLY) == 0)
        return (struct folio_amounts){0};
    const uint64_t part = amount_share (price, day - line->first_day, line->last_day - line->first_day + 1),
                   net = posting->sold->discount_minor > 0 ? discounted_before (booking.reservation, posting->sold, day)
                                                           : part;
    return (struct folio_amounts){part, amount_min (amount_less (part, net), posting->discount_minor),
        amount_less (net, amount_share (posting->allowed_minor, net, whole))};
}

struct folio_amounts folio_amounts_on (
    struct folio_booking booking, const struct folio_posting *posting, uint64_t first_day, uint64_t last_day)
{
    if (posting->line.kind == INVOICE_LINE_KIND_DISCOUNT || posting->debt != NULL)
        return (struct folio_amounts){0};
    const struct folio_amounts earlier = before (booking, posting, first_day),
                               all = before (booking, posting, last_day + 1);
    return (struct folio_amounts){all.price_minor - earlier.price_minor,
        amount_less (all.discount_minor, earlier.discount_minor), amount_less (all.net_minor, earlier.net_minor)};
}
