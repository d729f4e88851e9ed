#include "node/services/booking/reserve/reserve_price.h"

#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/pricing/promotion.h"
#include "schemas/formats/money.h"
#include "schemas/runtime/assert.h"

#define BUCKET_WORK 10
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
    uint64_t total_minor, remainder_minor;
    uint64_t prices_minor[RESERVATION_ITEMS_COUNT_MAX];
    const struct stay_list *before; /* the stays of `old`, once it is finished */
    bool has_terms;                 /* one of its offers has */
    struct reserve_item *items;     /* those that were added */
    struct offer_head *heads;
    const struct promotion_use *promotion; /* or NULL */
    bool entered;                          /* the caller has just entered its code */
    bool has_lines;                        /* rates, prices and total follow from `priced`, once it is finished */
    struct pricing_input input;
    struct pricing_result priced;
};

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
    bill->items = service_alloc (call, RESERVATION_ITEMS_COUNT_MAX * sizeof *bill->items);
    bill->heads = service_alloc (call, RESERVATION_ITEMS_COUNT_MAX * sizeof *bill->heads);
    bill->has_lines = (old != NULL && old->has_lines) || (call->approved != NULL && call->approved->has_lines);
    if (old == NULL)
        return bill;
    struct reservation *copy = service_alloc (call, sizeof *copy); /* the bill may be put into `old` itself */
    *copy = *old;
    bill->old = copy;
    if (promotion_applies (call, copy))
        reserve_bill_promote (bill, &copy->promotion);
    maitre_assert (old->prices_minor_count == old->items_count);
    bill->owned = service_alloc (call, (old->items_count + old->rates_count) * sizeof *bill->owned);
    for (size_t i = 0; i < reserve_price_rates_count (old); i++) {
        struct reserve_rate rate = reserve_price_rate (old, i);
        own (bill, &rate);
    }
    return bill;
}

bool reserve_bill_complete (struct reserve_bill *bill, const struct reserve_item **items, size_t count)
{
    return pricing_items_complete (bill->call, bill->old, items, count, &bill->input.lineage);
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
    meter_charge (BUCKET_WORK + bill->owned_count);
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

enum reserve_bill_verdict reserve_bill_add (
    struct reserve_bill *bill, const struct offer_head *head, const struct reserve_item *item, uint64_t *added)
{
    size_t first_rate = bill->rates_count, count;
    uint64_t sum = 0, price, buckets = reserve_item_count (item), quantity = reserve_item_quantity (item);
    struct piece *pieces = service_alloc (bill->call, (bill->owned_count + 1) * sizeof *pieces);
    struct price_list today;
    maitre_assert (bill->items_count < RESERVATION_ITEMS_COUNT_MAX);
    bill->items[bill->items_count] = *item;
    bill->heads[bill->items_count] = *head;
    if ((head->features & (OFFER_HAS_PRICING | OFFER_IS_RELABELLED)) != 0 || pricing_item_has_choices (item) ||
        bill->input.lineage.is_chosen)
        bill->has_lines = true;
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
    bill->has_terms = bill->has_terms || stay_offer_has_terms (head);
    bill->prices_minor[bill->items_count++] = sum / (buckets * quantity);
    return __builtin_add_overflow (bill->total_minor, sum, &bill->total_minor) ? RESERVE_BILL_TOO_LARGE
                                                                               : RESERVE_BILL_FINE;
}

void reserve_bill_add_remainder (struct reserve_bill *bill, uint64_t remainder_minor)
{
    bill->remainder_minor = remainder_minor;
}

/* ---- promotions */

void reserve_bill_promote (struct reserve_bill *bill, const struct promotion_use *promotion)
{
    bill->promotion = promotion;
    bill->has_lines = true;
}

bool reserve_bill_enter_code (struct reserve_bill *bill, const struct id *offer, struct bytes code)
{
    struct id provider = {0}; /* has no codes */
    if (bill->promotion != NULL && promotion_has_code (bill->promotion, code))
        return true;
    if (bill->promotion != NULL ||
        (bill->old != NULL && (bill->old->state != RESERVE_STATE_HELD || bill->old->has_whole))) {
        service_refuse_field (bill->call, STATUS_FAILED_PRECONDITION, "PROMOTION_FIXED",
            "a promotion code can be added only to a hold that has none; leave it out, or make a new reservation",
            "promotion_code");
        return false;
    }
    for (size_t i = 0; i < bill->items_count; i++)
        if (id_equal (&bill->heads[i].offer, offer))
            provider = bill->heads[i].provider;
    struct promotion_use *promotion = service_alloc (bill->call, sizeof *promotion);
    if (!promotion_open (bill->call, &provider, code, promotion))
        return false;
    reserve_bill_promote (bill, promotion);
    bill->entered = true;
    return true;
}

/* ---- lines */

/* Replaces the rates, prices and total by those of the lines. False when there are too many rates. */
static bool follow_lines (struct reserve_bill *bill)
{
    const struct pricing_result *priced = &bill->priced;
    uint64_t sums[RESERVATION_ITEMS_COUNT_MAX] = {0};
    bill->rates_count = 0;
    bill->total_minor = 0;
    for (size_t i = 0; i < priced->count; i++) {
        const struct reserve_line *line = &priced->lines[i];
        bill->total_minor += (uint64_t) line->amount_minor;
        if (line->kind != RESERVE_LINE_KIND_ITEM)
            continue;
        if (bill->rates_count == RATES_MAX)
            return false;
        uint64_t price_minor = pricing_package_minor (priced->lines, priced->count, i);
        bill->rates[bill->rates_count++] = (struct reserve_rate){.offer = line->offer,
            .first = line->first,
            .count = line->count,
            .quantity = line->quantity,
            .price_minor = price_minor};
        sums[line->item] += price_minor * line->count * line->quantity;
    }
    for (size_t i = 0; i < bill->items_count; i++)
        bill->prices_minor[i] =
            sums[i] / ((uint64_t) reserve_item_count (&bill->items[i]) * reserve_item_quantity (&bill->items[i]));
    return true;
}

static struct pricing_input input_of (const struct reserve_bill *bill)
{
    const struct reservation *old = bill->old;
    struct pricing_input input = {.items = bill->items,
        .heads = bill->heads,
        .count = bill->items_count,
        .lineage = bill->input.lineage,
        .promotion = bill->promotion,
        .remainder_minor = bill->remainder_minor};
    if (old == NULL)
        return input;
    input.old_items = old->items;
    input.old_items_count = old->items_count;
    stay_prepare_pricing (bill->before, &input);
    if (old->has_lines) {
        input.old_lines = old->lines;
        input.old_count = old->lines_count;
        input.old_currency = old->currency;
    } else {
        struct reserve_line *lines = service_alloc (bill->call, reserve_price_rates_count (old) * sizeof *lines);
        input.old_count = reserve_price_old_lines (bill->call, old, lines);
        input.old_lines = lines;
    }
    return input;
}

enum pricing_verdict reserve_bill_finish (struct reserve_bill *bill)
{
    if (bill->old != NULL)
        bill->before = stay_list_open (bill->call, bill->old);
    if (!bill->has_lines)
        return PRICING_FINE;
    bill->input = input_of (bill);
    enum pricing_verdict verdict = pricing_run (bill->call, &bill->input, &bill->priced);
    if (bill->call->damaged)
        return PRICING_TOO_MANY; /* any refusal: the shard halts */
    return verdict == PRICING_FINE && !follow_lines (bill) ? PRICING_TOO_MANY : verdict;
}

bool reserve_bill_check (struct reserve_bill *bill)
{
    enum pricing_verdict verdict = reserve_bill_finish (bill);
    const struct pricing_result *priced = &bill->priced;
    if (verdict != PRICING_FINE) {
        pricing_refuse (bill->call, verdict, priced->item, &bill->items[priced->item].offer);
        return false;
    }
    if (!bill->entered || priced->lines[priced->count - 1].kind == RESERVE_LINE_KIND_DISCOUNT)
        return true;
    service_refuse_field (bill->call, STATUS_FAILED_PRECONDITION, "PROMOTION_NOT_APPLICABLE",
        "this promotion code is for other dates or another currency, or the price is agreed; book without it",
        "promotion_code");
    return false;
}

bool reserve_bill_adds (const struct reserve_bill *bill, size_t i)
{
    return bill->priced.adds[i];
}

static void put_lines (const struct reserve_bill *bill, struct reservation *reservation)
{
    reservation->has_lines = bill->has_lines;
    reservation->lines = bill->priced.lines;
    reservation->lines_count = bill->priced.count;
    reservation->has_promotion = bill->promotion != NULL;
    if (bill->promotion != NULL)
        reservation->promotion = bill->priced.promotion;
    if (!bill->has_lines)
        return;
    maitre_assert (bill->priced.lines != NULL && reservation->items_count == bill->items_count);
    struct reserve_item *items = service_alloc (bill->call, bill->items_count * sizeof *items);
    for (size_t i = 0; i < bill->items_count; i++) {
        items[i] = reservation->items[i];
        pricing_item_settle (bill->call, &bill->priced, i, &items[i]);
    }
    reservation->items = items;
}

static void put_prices (const struct reserve_bill *bill, struct reservation *reservation)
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
    put_lines (bill, reservation);
    reservation->has_terms = true;
}

void reserve_bill_put (const struct reserve_bill *bill, struct reservation *reservation)
{
    put_prices (bill, reservation);
    if (bill->has_terms || reservation->has_stays)
        stay_sell (bill->call, reservation);
}

bool reserve_bill_change (const struct reserve_bill *bill, struct stay_fees fees, struct reservation *changed)
{
    put_prices (bill, changed);
    if (pricing_lineage_last_number (changed) < pricing_lineage_last_number (bill->old)) {
        changed->has_last_number = true;
        changed->last_number = pricing_lineage_last_number (bill->old);
    }
    return stay_change (bill->before, &bill->input, fees, changed) &&
           (!bill->has_lines || pricing_past_check (bill->call, &bill->input, &bill->priced));
}

/* A refusal concerns this booking only, so it goes to a reply of its own. */
static bool price_change (struct service_call *call, struct service_call own, const struct reserve_item *items,
    size_t count, struct stay_fees fees, struct reservation *booked)
{
    uint64_t added;
    own.reply = &(struct services_reply){0};
    struct reserve_bill *bill = reserve_bill_new (&own, booked);
    booked->items = (struct reserve_item *) items;
    booked->items_count = count;
    bool fits = reserve_bill_complete (bill, &items, count);
    for (size_t i = 0; fits && i < count; i++) {
        struct offer_head head = offer_head_of (call, &items[i].offer);
        fits = reserve_bill_add (bill, &head, &items[i], &added) == RESERVE_BILL_FINE;
    }
    fits = fits && reserve_bill_finish (bill) == PRICING_FINE && reserve_bill_change (bill, fees, booked);
    booked->total_minor += reserve_parts_total (booked);
    if (own.damaged)
        service_damage (call);
    return fits && !call->damaged;
}

bool reserve_price_again (struct service_call *call, struct reservation *booked)
{
    return price_change (
        call, *call, booked->items, booked->items_count, (struct stay_fees){.withdrawal = true}, booked);
}

uint64_t reserve_price_requested_fee (
    struct service_call *call, const struct reservation *booked, const struct reservation *request)
{
    size_t mark = call->arena->used, count = request->items_count;
    struct reserve_item *items = service_clone (call, request->items, count, booked->items_count, sizeof *items);
    struct service_call customer = *call;
    struct reservation moved = *booked;
    customer.principal = (struct principal){booked->customer, PRINCIPAL_KIND_USER, ROLE_CUSTOMER};
    customer.approved = request;
    moved.stage = RESERVE_STAGE_CONFIRMED;
    moved.has_stages = false;
    moved.stages_count = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        bool stays = true;
        for (size_t k = 0; k < request->items_count; k++)
            stays = stays && !id_equal (&items[k].offer, &booked->items[i].offer);
        items[count] = booked->items[i];
        count += stays;
    }
    for (size_t i = 0; i < count; i++) {
        items[i].has_number = items[i].has_agreed_price_minor = false;
        items[i].number = items[i].agreed_price_minor = 0;
    }
    bool moves = booked->state == RESERVE_STATE_CONFIRMED && count <= RESERVATION_ITEMS_COUNT_MAX &&
                 price_change (call, customer, items, count, (struct stay_fees){0}, &moved);
    uint64_t fee_minor = moves ? fee_since (booked, &moved) : 0;
    call->arena->used = mark;
    return fee_minor;
}

void reserve_price_follow_tax (struct service_call *call, struct reservation *reinstated)
{
    struct reservation priced = *reinstated;
    size_t mark = call->arena->used;
    bool has_changes = false;
    for (size_t i = 0; i < priced.items_count && !has_changes; i++, call->arena->used = mark) {
        struct key key = key_entity (TABLE_OFFER, &priced.items[i].offer);
        struct offer offer;
        has_changes = service_load (call, &key, &offer_type, &offer) && offer.has_tax_changes;
    }
    if (has_changes && reserve_price_again (call, &priced))
        *reinstated = priced;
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
        .fee_minor = before != NULL ? fee_since (before, after) : 0,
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
