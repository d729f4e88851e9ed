#include "node/services/reserve/reserve_price.h"

#include "node/services/reserve/reserve.h"
#include "node/services/reserve/reserve_terms.h"
#include "node/services/stock/price.h"
#include "schemas/formats/money.h"
#include "schemas/runtime/assert.h"

#define RATES_MAX RESERVATION_RATES_COUNT_MAX

/* Units that the old reservation had at one price, and how many of each bucket are not kept yet. */
struct owned {
    struct reserve_rate rate;
    uint32_t *left;
};

/* Units of one bucket at one price. */
struct piece {
    uint64_t price_minor;
    uint32_t quantity;
};

struct reserve_bill {
    struct service_call *call;
    const struct reservation *old; /* or NULL */
    struct owned *owned;           /* the cheapest first */
    size_t owned_count;
    struct reserve_rate *rates; /* of all items, one after the other */
    size_t rates_count, items_count;
    uint64_t total_minor;
    uint64_t prices_minor[RESERVATION_ITEMS_COUNT_MAX];
    struct reserve_terms *terms; /* of each offer that has any */
    size_t terms_count;
};

static size_t rates_count_of (const struct reservation *priced)
{
    return priced->has_rates ? priced->rates_count : priced->items_count;
}

static struct reserve_rate rate_at (const struct reservation *priced, size_t i)
{
    if (priced->has_rates)
        return priced->rates[i];
    const struct reserve_item *item = &priced->items[i];
    return (struct reserve_rate){.offer = item->offer,
        .first = item->first,
        .count = reserve_item_count (item),
        .quantity = reserve_item_quantity (item),
        .price_minor = priced->prices_minor[i]};
}

static void own (struct reserve_bill *bill, const struct reserve_rate *rate)
{
    size_t at = bill->owned_count++;
    for (; at > 0 && bill->owned[at - 1].rate.price_minor > rate->price_minor; at--)
        bill->owned[at] = bill->owned[at - 1];
    uint32_t *left = service_alloc (bill->call, rate->count * sizeof *left);
    for (uint64_t i = 0; i < rate->count; i++)
        left[i] = (uint32_t) rate->quantity;
    bill->owned[at] = (struct owned){.rate = *rate, .left = left};
}

struct reserve_bill *reserve_bill_new (struct service_call *call, const struct reservation *old)
{
    struct reserve_bill *bill = service_zero (call, sizeof *bill);
    bill->call = call;
    bill->rates = service_alloc (call, RATES_MAX * sizeof *bill->rates);
    if (old == NULL)
        return bill;
    struct reservation *copy = service_alloc (call, sizeof *copy); /* the bill may be put into `old` itself */
    *copy = *old;
    bill->old = copy;
    maitre_assert (old->prices_minor_count == old->items_count);
    bill->owned = service_alloc (call, (old->items_count + old->rates_count) * sizeof *bill->owned);
    for (size_t i = 0; i < rates_count_of (old); i++) {
        struct reserve_rate rate = rate_at (old, i);
        own (bill, &rate);
    }
    return bill;
}

static size_t add_piece (struct piece *pieces, size_t count, uint64_t price_minor, uint32_t quantity)
{
    if (count > 0 && pieces[count - 1].price_minor == price_minor)
        pieces[count - 1].quantity += quantity;
    else
        pieces[count++] = (struct piece){price_minor, quantity};
    return count;
}

/* The prices of `quantity` units of one bucket; true when some of them are added. */
static bool price_bucket (struct reserve_bill *bill, const struct id *offer, const struct price_list *today,
    uint64_t bucket, uint32_t quantity, struct piece *pieces, size_t *count)
{
    *count = 0;
    for (size_t i = 0; i < bill->owned_count && quantity > 0; i++) {
        const struct owned *owned = &bill->owned[i];
        if (!id_equal (&owned->rate.offer, offer) || bucket < owned->rate.first ||
            bucket - owned->rate.first >= owned->rate.count)
            continue;
        uint32_t *left = &owned->left[bucket - owned->rate.first];
        uint32_t kept = *left < quantity ? *left : quantity;
        if (kept > 0)
            *count = add_piece (pieces, *count, owned->rate.price_minor, kept);
        *left -= kept;
        quantity -= kept;
    }
    if (quantity > 0)
        *count = add_piece (pieces, *count, price_list_at (today, bucket), quantity);
    maitre_assert (*count >= 1);
    return quantity > 0;
}

/* The bucket costs what the one before it did: the item's last rates go on. */
static bool goes_on (
    const struct reserve_bill *bill, size_t first_rate, uint64_t bucket, const struct piece *pieces, size_t count)
{
    if (bill->rates_count - first_rate < count)
        return false;
    const struct reserve_rate *last = &bill->rates[bill->rates_count - count];
    for (size_t i = 0; i < count; i++)
        if (last[i].first + last[i].count != bucket || last[i].price_minor != pieces[i].price_minor ||
            last[i].quantity != pieces[i].quantity)
            return false;
    return true;
}

static void add_terms (struct reserve_bill *bill, const struct offer_head *head)
{
    struct reserve_terms terms;
    for (size_t i = 0; i < bill->terms_count; i++)
        if (id_equal (&bill->terms[i].offer, &head->offer))
            return;
    if (bill->call->rules < RULES_3 || !reserve_terms_choose (bill->call, bill->old, head, &terms))
        return;
    if (bill->terms == NULL)
        bill->terms = service_alloc (bill->call, RESERVATION_TERMS_COUNT_MAX * sizeof *bill->terms);
    bill->terms[bill->terms_count++] = terms;
}

enum reserve_bill_verdict reserve_bill_add (
    struct reserve_bill *bill, const struct offer_head *head, const struct reserve_item *item, uint64_t *added)
{
    size_t first_rate = bill->rates_count, count;
    uint64_t sum = 0, price, buckets = reserve_item_count (item), quantity = reserve_item_quantity (item);
    struct piece *pieces = service_alloc (bill->call, (bill->owned_count + 1) * sizeof *pieces);
    struct price_list today;
    maitre_assert (bill->items_count < RESERVATION_ITEMS_COUNT_MAX);
    price_list_open (bill->call, head, &today);
    *added = UINT64_MAX;
    for (uint64_t bucket = item->first; bucket < item->first + buckets; bucket++) {
        if (price_bucket (bill, &head->offer, &today, bucket, (uint32_t) quantity, pieces, &count) &&
            *added == UINT64_MAX)
            *added = bucket;
        for (size_t i = 0; i < count; i++)
            if (__builtin_mul_overflow (pieces[i].price_minor, (uint64_t) pieces[i].quantity, &price) ||
                __builtin_add_overflow (sum, price, &sum))
                return RESERVE_BILL_TOO_LARGE;
        if (goes_on (bill, first_rate, bucket, pieces, count)) {
            for (size_t i = 0; i < count; i++)
                bill->rates[bill->rates_count - 1 - i].count++;
            continue;
        }
        if (bill->rates_count + count > RATES_MAX)
            return RESERVE_BILL_TOO_MANY;
        for (size_t i = 0; i < count; i++)
            bill->rates[bill->rates_count++] = (struct reserve_rate){.offer = head->offer,
                .first = bucket,
                .count = 1,
                .quantity = pieces[i].quantity,
                .price_minor = pieces[i].price_minor};
    }
    add_terms (bill, head);
    bill->prices_minor[bill->items_count++] = sum / (buckets * quantity);
    return __builtin_add_overflow (bill->total_minor, sum, &bill->total_minor) ? RESERVE_BILL_TOO_LARGE
                                                                               : RESERVE_BILL_FINE;
}

void reserve_bill_put (const struct reserve_bill *bill, struct reservation *reservation)
{
    maitre_assert (bill->rates_count >= bill->items_count);
    uint64_t *prices = service_alloc (bill->call, bill->items_count * sizeof *prices);
    memcpy (prices, bill->prices_minor, bill->items_count * sizeof *prices);
    reservation->total_minor = bill->total_minor;
    reservation->prices_minor = prices;
    reservation->prices_minor_count = bill->items_count;
    /* With one price for each item the prices say it all. */
    reservation->has_rates = bill->rates_count > bill->items_count;
    reservation->rates = reservation->has_rates ? bill->rates : NULL;
    reservation->rates_count = reservation->has_rates ? bill->rates_count : 0;
    reservation->has_terms = bill->call->rules >= RULES_3;
    reservation->terms = bill->terms;
    reservation->terms_count = bill->terms_count;
    if (bill->old != NULL)
        reserve_terms_carry (bill->call, bill->old, reservation);
}

/* ---- lines */

/* Sets the name and the tax rate, without keeping the rest of the offer in the arena. */
static void describe_offer (struct service_call *call, struct reserve_line *line)
{
    uint8_t *name = service_alloc (call, NAME_TEXT_LEN_MAX);
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &line->offer);
    struct offer offer;
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* offers are never deleted */
        return;
    }
    memcpy (name, offer.name.data, offer.name.len);
    line->name = bytes_of (name, offer.name.len);
    line->tax_rate = offer.has_tax_rate ? offer.tax_rate : 0;
    call->arena->used = mark;
}

size_t reserve_price_lines (struct service_call *call, const struct reservation *priced, struct reserve_line *lines)
{
    size_t count = rates_count_of (priced);
    for (size_t i = 0; i < count; i++) {
        struct reserve_rate rate = rate_at (priced, i);
        lines[i] = (struct reserve_line){.kind = RESERVE_LINE_KIND_ITEM,
            .offer = rate.offer,
            .first = rate.first,
            .count = rate.count,
            .quantity = rate.quantity,
            .unit_price_minor = rate.price_minor,
            .amount_minor = (int64_t) (rate.price_minor * rate.count * rate.quantity)};
        describe_offer (call, &lines[i]);
    }
    return count;
}

/* ---- what the caller was shown */

static const char *changed_message (
    struct service_call *call, const char *what, uint64_t present_minor, uint64_t shown_minor, struct bytes currency)
{
    char code[4] = "", present[MONEY_TEXT_SIZE], shown[MONEY_TEXT_SIZE];
    memcpy (code, currency.data, sizeof code - 1);
    return service_text (call, what, money_show (present_minor, code, present), ", not ",
        money_show (shown_minor, code, shown), "; show the new amount, and send that if the customer agrees", NULL);
}

bool reserve_price_is_expected (struct service_call *call, const struct reservation *before,
    const struct reservation *after, bool whole, const uint64_t *total_minor, const uint64_t *fee_minor)
{
    if (total_minor == NULL && fee_minor == NULL)
        return true;
    struct refusal refusal = {.has_field = true,
        .has_total_minor = call->method->number != METHOD_NUMBER_RESERVE_CANCEL,
        .total_minor = reserve_visible_share (call, after, whole).total_minor,
        .has_fee_minor = before != NULL,
        .fee_minor = before != NULL ? reserve_fee_since (before, after) : 0,
        .has_currency = true,
        .currency = after->currency};
    const char *message;
    if (total_minor != NULL && *total_minor != refusal.total_minor) {
        refusal.field = BYTES_LITERAL ("expected_total_minor");
        message = changed_message (call, "the total is now ", refusal.total_minor, *total_minor, after->currency);
    } else if (fee_minor != NULL && *fee_minor != refusal.fee_minor) {
        refusal.field = BYTES_LITERAL ("expected_fee_minor");
        message = changed_message (call, "the fee is now ", refusal.fee_minor, *fee_minor, after->currency);
    } else {
        return true;
    }
    service_refuse (call, STATUS_ABORTED, "PRICE_CHANGED", message, &refusal);
    return false;
}
