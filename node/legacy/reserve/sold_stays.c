#include "node/legacy/reserve/sold_stays.h"

#include "node/legacy/base/rights.h"
#include "node/legacy/base/wide.h"
#include "node/legacy/reserve/reserve_price.h"
#include "node/legacy/stock/calendar.h"

#define LINE_WORK 3

void sold_lines_read (struct service_call *call, const struct reservation *reservation, struct sold_lines *priced)
{
    priced->reservation = reservation;
    priced->lines = service_alloc (call, RESERVATION_LINES_COUNT_MAX * sizeof *priced->lines);
    priced->count = reserve_price_lines (call, reservation, priced->lines);
}

uint32_t sold_stays_items (const struct reservation *reservation, const struct id *offer, struct bytes rate_plan)
{
    uint32_t items = 0;
    for (size_t i = 0; i < reservation->items_count; i++)
        if (id_equal (&reservation->items[i].offer, offer) && bytes_equal (reservation->items[i].rate_plan, rate_plan))
            items |= UINT32_C (1) << i;
    return items;
}

struct sold_terms *sold_stays_terms (
    const struct reservation *reservation, const struct id *offer, struct bytes rate_plan)
{
    for (size_t i = 0; i < reservation->sold_terms_count; i++) {
        struct sold_terms *terms = &reservation->sold_terms[i];
        if (id_equal (&terms->offer, offer) && bytes_equal (terms->rate_plan, rate_plan))
            return terms;
    }
    return NULL;
}

bool sold_stays_are_alike (const struct offer_head *a, const struct offer_head *b)
{
    return id_equal (&a->provider, &b->provider) && calendar_bucket_s (a) > 0 &&
           calendar_bucket_s (a) == calendar_bucket_s (b) && calendar_phase_s (a) == calendar_phase_s (b) &&
           memcmp (a->currency, b->currency, sizeof a->currency) == 0;
}

/* ---- prices. They are limited to MINOR_UNITS_MAX, so that no product overflows; a larger total is refused anyway. */

static bool is_of_items (const struct reserve_line *line, uint32_t items)
{
    return line->has_item && (items >> line->item & 1) != 0 && line->amount_minor > 0;
}

static bool is_stay_price (const struct reserve_line *line)
{
    return line->kind == RESERVE_LINE_KIND_ITEM || line->included;
}

static uint64_t net_amount (const struct reserve_line *line)
{
    return sold_min (sold_less ((uint64_t) line->amount_minor, line->discount_minor), MINOR_UNITS_MAX);
}

/* The part of the line's amount that falls on the buckets before `end`. */
static uint64_t amount_before (const struct reserve_line *line, uint64_t end)
{
    return net_amount (line) * sold_min (sold_less (end, line->first), line->count) / line->count;
}

uint64_t sold_lines_price (const struct sold_lines *priced, uint32_t items, uint64_t first, uint64_t end)
{
    uint64_t price = 0;
    meter_charge (priced->count * LINE_WORK);
    for (size_t i = 0; i < priced->count; i++) {
        const struct reserve_line *line = &priced->lines[i];
        if (is_of_items (line, items) && is_stay_price (line))
            price += amount_before (line, end) - amount_before (line, first);
    }
    return sold_min (price, MINOR_UNITS_MAX);
}

void sold_stays_find (const struct sold_lines *priced, const struct sold_terms *terms, struct sold_stays *found)
{
    const struct reservation *reservation = priced->reservation;
    *found =
        (struct sold_stays){.priced = priced, .items = sold_stays_items (reservation, &terms->offer, terms->rate_plan)};
    stays_find (reservation->items, reservation->items_count, found->items, &found->stays);
    for (size_t i = 0; i < priced->count; i++) {
        const struct reserve_line *line = &priced->lines[i];
        if (!is_of_items (line, found->items))
            continue;
        found->total_minor = sold_min (found->total_minor + net_amount (line), MINOR_UNITS_MAX);
        if (is_stay_price (line))
            found->price_minor = sold_min (found->price_minor + net_amount (line), MINOR_UNITS_MAX);
    }
}

uint64_t sold_stays_price (const struct sold_stays *found, size_t at, uint64_t skipped, uint64_t count)
{
    const struct reservation *reservation = found->priced->reservation;
    const struct stays_entry *stay = &found->stays.list[at];
    uint64_t price = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        if ((stay->items >> i & 1) == 0)
            continue;
        /* Stays that share an item share its price without losing a remainder. */
        uint64_t all = reserve_item_quantity (&reservation->items[i]), taken = 0;
        for (size_t k = 0; k < at; k++)
            taken += (found->stays.list[k].items >> i & 1) != 0 ? found->stays.list[k].quantity : 0;
        uint64_t whole =
            sold_lines_price (found->priced, UINT32_C (1) << i, stay->first + skipped, stay->first + skipped + count);
        price += whole * (taken + stay->quantity) / all - whole * taken / all;
    }
    return sold_min (price, MINOR_UNITS_MAX);
}

/* The price of all units in one bucket, before discounts. */
static uint64_t undiscounted_in (const struct sold_stays *found, uint64_t bucket)
{
    uint64_t price = 0;
    meter_charge (found->priced->count * LINE_WORK);
    for (size_t i = 0; i < found->priced->count; i++) {
        const struct reserve_line *line = &found->priced->lines[i];
        if (is_of_items (line, found->items) && is_stay_price (line) && bucket >= line->first &&
            bucket - line->first < line->count)
            price += sold_min ((uint64_t) line->amount_minor / line->count, MINOR_UNITS_MAX);
    }
    return price;
}

uint64_t sold_stays_lowered (const struct sold_stays *before, const struct sold_stays *after, size_t at, uint64_t count)
{
    const struct stays_entry *stay = &before->stays.list[at];
    uint64_t sum = 0;
    for (uint64_t bucket = stay->first; bucket - stay->first < sold_min (count, stay->count); bucket++) {
        uint64_t had = stays_units_in (&before->stays, bucket);
        uint64_t kept = sold_min (had, stays_units_in (&after->stays, bucket));
        uint64_t was = had > 0 && kept > 0 ? undiscounted_in (before, bucket) : 0;
        if (was == 0)
            continue;
        uint64_t lost = sold_less ((uint64_t) ((wide) was * kept / had), undiscounted_in (after, bucket));
        uint64_t paid = lost > 0 ? sold_lines_price (before->priced, before->items, bucket, bucket + 1) : 0;
        sum += (uint64_t) ((wide) lost * paid / was * stay->quantity / had);
    }
    return sold_min (sum, MINOR_UNITS_MAX);
}

uint64_t sold_stays_charge (const struct sold_stays *found, size_t at, uint64_t kind, uint64_t value)
{
    const struct stays_entry *stay = &found->stays.list[at];
    uint64_t price = sold_stays_price (found, at, 0, stay->count);
    if (kind == TERMS_CHARGE_KIND_NIGHTS)
        return sold_min (sold_stays_price (found, at, 0, sold_min (value, stay->count)), price);
    return kind == TERMS_CHARGE_KIND_PERCENT ? price * sold_min (value, 100) / 100
                                             : sold_min (value * stay->quantity, price);
}

/* ---- fees */

uint64_t sold_stays_level (const struct sold_terms *terms, uint64_t time_ms, uint64_t price_minor)
{
    uint64_t fee = 0;
    for (size_t i = 0; i < terms->levels_count && terms->levels[i].from_ms <= time_ms; i++)
        fee = terms->levels[i].fee_minor;
    return sold_min (fee, price_minor);
}

struct offer_head sold_stays_head (struct service_call *call, const struct id *offer)
{
    struct offer_head head = {0};
    if (!offer_head_load (call, offer, &head))
        service_damage (call); /* offers are never deleted */
    return head;
}

bool sold_stays_add_fee (
    struct service_call *call, const struct id *offer, uint64_t fee_minor, bool waive, struct reserve_charge *charge)
{
    if (fee_minor == 0)
        return true;
    struct offer_head head = sold_stays_head (call, offer);
    if (waive && !rights_may (call, &head.provider, RIGHT_BOOKINGS)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff waive its fee; leave waive_fee out, or ask them", "waive_fee");
        return false;
    }
    reserve_charge_add (charge, &head.provider, waive ? 0 : fee_minor);
    return true;
}
