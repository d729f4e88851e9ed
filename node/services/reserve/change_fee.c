/* Whether a provider loses anything by a move, and what stays owed when its items go. */
#include "node/services/reserve/change_fee.h"

#include "node/services/reserve/reserve_price.h"
#include "node/services/reserve/reserve_terms.h"
#include "node/services/reserve/sold_stays.h"
#include "schemas/generated/pay.h"

/* ---- the nights that a move gives back */

/* A bit for each item of the provider; with `like`, only for those whose nights, hours or slots are the same as its. */
static uint32_t items_at (struct service_call *call, const struct reservation *booked, const struct id *provider,
    const struct offer_head *like)
{
    uint32_t items = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        struct offer_head head = sold_stays_head (call, &booked->items[i].offer);
        if (id_equal (&head.provider, provider) && (like == NULL || sold_stays_are_alike (&head, like)))
            items |= UINT32_C (1) << i;
    }
    return items;
}

static uint64_t price_between (
    struct service_call *call, const struct reservation *booked, uint32_t items, uint64_t first, uint64_t end)
{
    size_t mark = call->arena->used;
    struct sold_lines priced;
    sold_lines_read (call, booked, &priced);
    uint64_t price = sold_lines_price (&priced, items, first, end);
    call->arena->used = mark;
    return price;
}

/* Widens [*first, *end) to the buckets of item i in which its offer has fewer units after the move. */
static void add_returned (
    const struct reservation *old, size_t i, const struct reservation *moved, uint64_t *first, uint64_t *end)
{
    struct reserve_returned returned = reserve_terms_returned (old, i, moved->items, moved->items_count);
    const struct reserve_item *item = &old->items[i];
    uint64_t last = item->first + reserve_item_count (item) - 1;
    if (returned.units == 0)
        return;
    while (last > returned.first && reserve_units_in (moved->items, moved->items_count, &item->offer, last) >=
                                        reserve_units_in (old->items, old->items_count, &item->offer, last))
        last--;
    *first = sold_min (*first, returned.first);
    *end = sold_max (*end, last + 1);
}

/* Describes what the provider had from the first to the last bucket that is given back; if there is none, as after a
 * change of the rate plan, all that it had. False if its items have no dates, or are not all of one kind of bucket. */
static bool describe (struct service_call *call, const struct reservation *old, const struct reservation *moved,
    const struct id *provider, struct change_fee *record)
{
    uint32_t items = items_at (call, old, provider, NULL);
    if (items == 0)
        return false;
    struct offer_head head = sold_stays_head (call, &old->items[__builtin_ctz (items)].offer);
    if (items_at (call, old, provider, &head) != items)
        return false;
    uint64_t first = UINT64_MAX, end = 0, quantity = 0;
    for (size_t i = 0; i < old->items_count; i++)
        if ((items >> i & 1) != 0)
            add_returned (old, i, moved, &first, &end);
    struct stays stays;
    stays_find (old->items, old->items_count, items, &stays);
    bool none = end == 0;
    for (size_t i = 0; none && i < stays.count; i++) {
        first = sold_min (first, stays.list[i].first);
        end = sold_max (end, stays.list[i].first + stays.list[i].count);
    }
    for (size_t i = 0; i < stays.count; i++)
        if (stays.list[i].first < end)
            quantity = sold_max (quantity, stays_units_in (&stays, sold_max (stays.list[i].first, first)));
    *record = (struct change_fee){.offer = head.offer,
        .first = first,
        .end = end,
        .quantity = quantity,
        .price_minor = price_between (call, old, items, first, end)};
    return true;
}

/* By how much the recorded nights cost less in `booked`; UINT64_MAX if it does not have all of them. */
static uint64_t shortfall (struct service_call *call, const struct reservation *booked, const struct change_fee *record)
{
    struct offer_head head = sold_stays_head (call, &record->offer);
    uint32_t items = items_at (call, booked, &head.provider, &head);
    struct stays stays;
    stays_find (booked->items, booked->items_count, items, &stays);
    if (stays_units_in (&stays, record->first) < record->quantity)
        return UINT64_MAX;
    for (size_t i = 0; i < stays.count; i++) { /* the units only fall where a stay ends */
        uint64_t end = stays.list[i].first + stays.list[i].count;
        if (end > record->first && end < record->end && stays_units_in (&stays, end) < record->quantity)
            return UINT64_MAX;
    }
    return sold_less (record->price_minor, price_between (call, booked, items, record->first, record->end));
}

/* What the provider would get if the booking were cancelled now. */
static uint64_t cancellation_fee (
    struct service_call *call, const struct reservation *booked, const struct id *provider)
{
    size_t mark = call->arena->used;
    struct reserve_step steps[RESERVE_STEPS_MAX];
    uint64_t fee = 0;
    for (size_t i = reserve_terms_steps (call, booked, steps); i-- > 0;)
        if (steps[i].late.from_ms <= call->time_ms && id_equal (&steps[i].provider, provider))
            fee += steps[i].late.fee_minor;
    call->arena->used = mark;
    return fee;
}

void change_fee_spare (struct service_call *call, const struct reservation *old, const struct reservation *moved,
    const struct reserve_bill *bill, struct reserve_charge *charge)
{
    if (charge->count == 0)
        return;
    struct reservation priced = *moved;
    struct reserve_charge kept = {0};
    size_t mark = call->arena->used;
    reserve_bill_try (bill, &priced);
    for (size_t i = 0; i < charge->count; i++) {
        const struct reservation_fee *fee = &charge->fees[i];
        struct change_fee record;
        if (!describe (call, old, &priced, &fee->to, &record) || shortfall (call, &priced, &record) > 0 ||
            cancellation_fee (call, &priced, &fee->to) < cancellation_fee (call, old, &fee->to))
            reserve_charge_add (&kept, &fee->to, fee->fee_minor);
    }
    call->arena->used = mark;
    *charge = kept;
}

/* The oldest record makes room. Its fee stays owed until the desk waives it. */
static void add_record (struct service_call *call, struct reservation *moved, const struct change_fee *record)
{
    struct change_fee *records = service_alloc (call, (moved->change_fees_count + 1) * sizeof *records);
    size_t count = 0;
    for (size_t i = moved->change_fees_count == RESERVATION_CHANGE_FEES_COUNT_MAX; i < moved->change_fees_count; i++)
        records[count++] = moved->change_fees[i];
    records[count++] = *record;
    moved->has_change_fees = true;
    moved->change_fees = records;
    moved->change_fees_count = count;
}

static bool has_come (struct service_call *call, const struct reservation *booked, const struct id *provider)
{
    uint32_t items = items_at (call, booked, provider, NULL);
    return items != 0 && reserve_item_stage (booked, (size_t) __builtin_ctz (items)) == RESERVE_STAGE_CHECKED_IN;
}

void change_fee_drop_used (struct service_call *call, struct reservation *booked)
{
    size_t count = booked->change_fees_count;
    if (count == 0)
        return;
    struct change_fee *records = service_alloc (call, count * sizeof *records);
    struct reserve_charge dropped = {0};
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        struct change_fee record = booked->change_fees[i];
        struct offer_head head = sold_stays_head (call, &record.offer);
        if (has_come (call, booked, &head.provider)) {
            uint64_t amount = sold_less (record.fee_minor, shortfall (call, booked, &record));
            reserve_charge_add (&dropped, &head.provider, amount);
            record.fee_minor -= amount;
        }
        if (record.fee_minor > 0)
            records[kept++] = record;
    }
    booked->has_change_fees = kept > 0;
    booked->change_fees = records;
    booked->change_fees_count = kept;
    for (size_t i = 0; i < dropped.count; i++)
        (void) change_fee_waive (call, booked, &dropped.fees[i].to, dropped.fees[i].fee_minor);
}

/* ---- what stays owed */

uint64_t change_fee_charges (struct service_call *call, const struct reservation *booked, const struct id *provider)
{
    uint64_t sum = 0;
    for (size_t i = 0; booked->has_lines && i < booked->lines_count; i++) {
        const struct reserve_line *line = &booked->lines[i];
        if (line->kind != RESERVE_LINE_KIND_CHARGE)
            continue;
        struct offer_head head = sold_stays_head (call, &line->offer);
        sum += id_equal (&head.provider, provider) ? (uint64_t) line->amount_minor : 0;
    }
    return sum;
}

static void add_fee (struct service_call *call, struct reservation *after, const struct id *to, uint64_t fee_minor)
{
    struct reserve_charge charge = {0};
    reserve_charge_add (&charge, to, fee_minor);
    reserve_charge_put (call, &charge, after);
}

/* The provider of item i, if that is its first. */
static bool first_of_provider (struct service_call *call, const struct reservation *old, size_t i, struct id *provider)
{
    *provider = sold_stays_head (call, &old->items[i].offer).provider;
    return (items_at (call, old, provider, NULL) & ((UINT32_C (1) << i) - 1)) == 0;
}

/* Charges have no lines any more once their provider has no item. Returns what they add to its fee. */
static uint64_t keep_owed (struct service_call *call, const struct reservation *old, size_t i,
    const struct id *provider, struct reservation *after, bool waive)
{
    uint64_t charges = sold_less (change_fee_charges (call, old, provider), change_fee_charges (call, after, provider));
    add_fee (call, after, provider, charges);
    if (!waive && reserve_item_stage (old, i) == RESERVE_STAGE_NO_SHOW) {
        struct bill was, now;
        reserve_owes (call, old, provider, &was);
        reserve_owes (call, after, provider, &now);
        add_fee (call, after, provider, sold_less (was.owed_minor, now.owed_minor));
    }
    return charges;
}

void change_fee_move (struct service_call *call, const struct reservation *old, struct reservation *moved, bool waive)
{
    if (old->state != RESERVE_STATE_CONFIRMED)
        return;
    for (size_t i = 0; i < old->items_count; i++) {
        struct id provider;
        struct change_fee record;
        if (!first_of_provider (call, old, i, &provider))
            continue;
        uint64_t charges = keep_owed (call, old, i, &provider, moved, waive);
        uint64_t fee = sold_less (reserve_fee_of (moved, &provider), reserve_fee_of (old, &provider) + charges);
        if (fee == 0 || !describe (call, old, moved, &provider, &record))
            continue;
        record.fee_minor = sold_min (fee, MINOR_UNITS_MAX);
        add_record (call, moved, &record);
    }
    change_fee_drop_used (call, moved);
}

void change_fee_cancel (
    struct service_call *call, const struct reservation *mine, struct reservation *after, bool waive)
{
    struct id provider;
    for (size_t i = 0; i < mine->items_count; i++)
        if (first_of_provider (call, mine, i, &provider))
            (void) keep_owed (call, mine, i, &provider, after, waive);
}
