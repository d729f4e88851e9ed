/* Invariant 5 of calls.h: what is confirmed or ordered obeys its offer's rules, whichever calls led there.
 *
 * Rules bind customers. A booking is not judged for a provider whose own side has acted on it, nor by an offer that
 * was changed after the booking was made.
 */
#include "schemas/generated/days.h"
#include "test/calls/calls.h"

/* The parts of a booking over several shards differ from its id only in the placement hash and two bytes (part_id). */
static struct id without_hash (struct id id)
{
    bytes_put_u32 (id.b + 6, 0);
    id.b[10] = id.b[11] = id.b[ID_SIZE - 2] = id.b[ID_SIZE - 1] = 0;
    return id;
}

/* In the place of the provider, for a favour that is only its approval: the deposit is still due. */
static struct id approval_by (struct id provider)
{
    provider.b[0] ^= UINT8_MAX;
    return provider;
}

static bool has_favour (const struct calls_world *world, const struct id *booking, struct id provider)
{
    const struct calls_favour favour = {without_hash (*booking), provider};
    for (size_t i = world->favours_count; i-- > 0;)
        if (memcmp (&world->favours[i], &favour, sizeof favour) == 0)
            return true;
    return false;
}

void calls_note_favours (struct calls_world *world, const struct calls_call *call)
{
    const struct codec_field *first = call->method->request->fields;
    const struct calls_person *caller = call->caller;
    if (call->method->class != METHOD_WRITE || first->kind != CODEC_ID || first->array ||
        !calls_name_in (first->name, "reservation order series"))
        return;
    struct id booking = without_hash (*(const struct id *) ((uint8_t *) call->request + first->offset));
    const struct reservation *date = call->method->number == METHOD_NUMBER_SERIES_CHANGE
                                         ? calls_load (world, TABLE_RESERVATION,
                                               &((const struct series_change_request *) call->request)->reservation)
                                         : NULL;
    if (date != NULL)
        booking = without_hash (date->series);
    const struct reserve_decide_request *answer = call->request;
    const struct reservation *decided = call->method->number == METHOD_NUMBER_RESERVE_DECIDE
                                            ? calls_load (world, TABLE_RESERVATION, &answer->reservation)
                                            : NULL;
    bool everywhere = calls_is_operator (caller) || caller->principal.kind == PRINCIPAL_KIND_API_KEY;
    for (size_t i = 0; i < world->known_count; i++) {
        const struct calls_known *known = &world->known[i];
        if (known->table != TABLE_PROVIDER)
            continue;
        uint64_t role = calls_role_at (world, &known->id, caller);
        if (!everywhere && (role == 0 || role == MEMBER_ROLE_COURIER))
            continue;
        calls_add_favour (world, &booking, &known->id);
        if (decided == NULL || !decided->has_replaces)
            continue;
        const struct id approval = approval_by (known->id);
        calls_add_favour (
            world, &decided->replaces, answer->deposit_later || !answer->has_deposit_later ? &known->id : &approval);
    }
}

void calls_add_favour (struct calls_world *world, const struct id *booking, const struct id *provider)
{
    struct calls_favour favour = {without_hash (*booking), *provider};
    if (has_favour (world, booking, *provider))
        return;
    maitre_assert (world->favours_count < CALLS_FAVOURS_MAX);
    world->favours[world->favours_count++] = favour;
}

/* The offer, if its rules bind the booking; otherwise NULL. */
static const struct offer *binding_offer (
    struct calls_world *world, const struct id *id, const struct id *booking, uint64_t created_ms)
{
    const struct offer *offer = calls_load (world, TABLE_OFFER, id);
    if (offer == NULL)
        calls_fail ("a booking has an offer that does not exist", booking);
    return offer->updated_ms < created_ms && !has_favour (world, booking, offer->provider) ? offer : NULL;
}

/* The rules for taking `count` buckets from `first` on. A day is allowed for the provider's time zone. */
static void check_taken (
    const struct offer *offer, uint64_t first, uint64_t count, uint64_t created_ms, const struct id *booking)
{
    uint64_t now = offer->bucket_kind == BUCKET_KIND_NIGHT  ? created_ms / CALLS_DAY_MS - 1
                   : offer->bucket_kind == BUCKET_KIND_HOUR ? created_ms / 3600000
                                                            : 0;
    if (first < offer->first_bucket || first + count - 1 > offer->last_bucket)
        calls_fail ("a customer has what the offer does not sell", booking);
    if (first < now && !offer->policy.sell_past)
        calls_fail ("a customer booked what was past", booking);
    if (offer->state != OFFER_STATE_OPEN)
        calls_fail ("a customer booked an offer that was not open", booking);
}

static void check_length (const struct offer *offer, uint64_t count, const struct id *booking)
{
    if (count < offer->policy.least_buckets && !offer->has_set_days) /* a day may have its own minimum */
        calls_fail ("a customer has less than the offer's minimum stay", booking);
}

/* The buckets around the item in which the booking has its offer without a gap. */
static uint64_t run_length (const struct reservation *booking, const struct reserve_item *item)
{
    uint64_t first = item->first, end = item->first + (item->has_count ? item->count : 1);
    for (size_t round = 0; round < booking->items_count; round++)
        for (size_t i = 0; i < booking->items_count; i++) {
            const struct reserve_item *other = &booking->items[i];
            uint64_t other_end = other->first + (other->has_count ? other->count : 1);
            if (!id_equal (&other->offer, &item->offer) || other->first > end || other_end < first)
                continue;
            first = other->first < first ? other->first : first;
            end = other_end > end ? other_end : end;
        }
    return end - first;
}

/* What is authorised or captured for the reservation at a provider, in the reservation's currency. */
static uint64_t covered_minor (struct calls_world *world, const struct reservation *booking, const struct id *provider)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < world->known_count; i++) {
        const struct calls_known *known = &world->known[i];
        const struct payment *payment =
            known->table == TABLE_PAYMENT && id_hash (&known->id) == id_hash (&booking->reservation)
                ? calls_load (world, TABLE_PAYMENT, &known->id)
                : NULL;
        if (payment != NULL && payment->kind == BILL_KIND_RESERVATION &&
            id_equal (&payment->about, &booking->reservation) && id_equal (&payment->provider, provider) &&
            bytes_equal (payment->currency, booking->currency))
            sum += payment->state == PAY_STATE_AUTHORIZED ? payment->amount_minor : payment->captured_minor;
    }
    return sum;
}

static bool had_offer (const struct reservation *before, const struct id *offer)
{
    for (size_t i = 0; before != NULL && before->state == RESERVE_STATE_CONFIRMED && i < before->items_count; i++)
        if (id_equal (&before->items[i].offer, offer))
            return true;
    return false;
}

/* The restrictions of an item's nights. With several items, one may continue the stay of another. */
static void check_days (struct calls_world *world, const struct offer *offer, const struct reservation *booking,
    const struct reserve_item *item)
{
    uint64_t count = item->has_count ? item->count : 1;
    for (uint64_t night = item->first; offer->bucket_kind == BUCKET_KIND_NIGHT && night < item->first + count;
         night++) {
        struct key key = key_entity (TABLE_OFFER_DAYS, &offer->offer);
        key_u32 (&key, (uint32_t) (night / OFFER_DAYS_PAGE_DAYS_COUNT_MAX));
        const struct offer_days_page *page =
            calls_decode (world, &offer_days_page_type, calls_row (calls_shard_of (world, &offer->offer), key));
        for (size_t i = 0; page != NULL && i < page->days_count; i++) {
            const struct offer_day *day = &page->days[i];
            bool arrives = night == item->first && booking->items_count == 1;
            if (day->day == night && (day->closed || (arrives && (day->closed_to_arrival || count < day->min_stay ||
                                                                     (day->has_max_stay && count > day->max_stay)))))
                calls_fail ("a customer has a stay that its days do not allow", &booking->reservation);
        }
    }
}

/* No more than the deposit for item i. A discount could lower that, so then it is 0. */
static uint64_t least_deposit (const struct offer *offer, const struct reservation *booking, size_t i)
{
    const struct reserve_item *item = &booking->items[i];
    struct sale_terms terms = offer->terms;
    for (size_t k = 0; k < offer->rate_plans_count; k++)
        if (bytes_equal (offer->rate_plans[k].code, item->rate_plan) && offer->rate_plans[k].terms.has_deposit)
            terms = offer->rate_plans[k].terms;
    uint64_t price = booking->prices_minor[i], value = terms.deposit.value;
    if (!terms.has_deposit || booking->has_promotion)
        return 0;
    if (terms.deposit.kind == TERMS_CHARGE_KIND_NIGHTS)
        return value > 0 && !booking->has_rates && booking->items_count == 1 ? price : 0;
    return terms.deposit.kind == TERMS_CHARGE_KIND_PERCENT ? price * value / 100 : value < price ? value : price;
}

static void check_reservation (struct calls_world *world, const struct calls_change *change)
{
    const struct reservation *before = calls_decode (world, &reservation_type, change->before),
                             *booking = calls_decode (world, &reservation_type, change->after);
    const struct id *id = &booking->reservation;
    for (size_t i = 0; booking->state == RESERVE_STATE_CONFIRMED && i < booking->items_count; i++) {
        const struct reserve_item *item = &booking->items[i];
        const struct offer *offer = binding_offer (world, &item->offer, id, booking->created_ms);
        if (offer == NULL ||
            (booking->has_series && binding_offer (world, &item->offer, &booking->series, booking->created_ms) == NULL))
            continue;
        check_taken (offer, item->first, item->has_count ? item->count : 1, booking->created_ms, id);
        check_length (offer, run_length (booking, item), id);
        if (!bytes_equal (offer->currency, booking->currency))
            calls_fail ("a booking is in another currency than its offer", id);
        if (offer->policy.approval && !has_favour (world, id, approval_by (offer->provider)))
            calls_fail ("a booking is confirmed without its provider's approval", id);
        if (booking->guest && !offer->policy.guests && world->cause != NULL &&
            world->cause->caller->principal.kind == PRINCIPAL_KIND_GUEST)
            calls_fail ("a guest without an account has an offer that is not for guests", id);
        if (offer->policy.prepaid && !had_offer (before, &item->offer) &&
            covered_minor (world, booking, &offer->provider) + calls_discount_minor (booking) <
                booking->prices_minor[i])
            calls_fail ("a booking that is paid first is confirmed without its payment", id);
        if (!had_offer (before, &item->offer) &&
            covered_minor (world, booking, &offer->provider) < least_deposit (offer, booking, i))
            calls_fail ("a customer's booking is confirmed without its deposit", id);
        check_days (world, offer, booking, item);
    }
}

static void check_order (struct calls_world *world, const struct calls_change *change)
{
    const struct order *order = calls_decode (world, &order_type, change->after);
    for (size_t i = 0; order->keeps_stock && i < order->lines_count; i++) {
        const struct order_line *line = &order->lines[i];
        const struct offer *offer = binding_offer (world, &line->offer, &order->order, order->created_ms);
        if (offer == NULL)
            continue;
        check_taken (offer, line->has_bucket ? line->bucket : offer->first_bucket, 1, order->created_ms, &order->order);
        check_length (offer, 1, &order->order);
        if (!bytes_equal (offer->currency, order->currency) || !id_equal (&offer->provider, &order->provider))
            calls_fail ("an order has an offer of another currency or provider", &order->order);
        if (offer->policy.prepaid && !order->prepaid)
            calls_fail ("an order of something that is paid first can be accepted without payment", &order->order);
    }
}

void calls_check_offers (struct calls_shard *shard, const struct calls_change *change)
{
    if (change->key.data[0] == TABLE_RESERVATION && change->after.data != NULL)
        check_reservation (shard->world, change);
    if (change->key.data[0] == TABLE_ORDER && change->after.data != NULL)
        check_order (shard->world, change);
}
