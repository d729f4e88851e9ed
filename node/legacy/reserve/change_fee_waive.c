/* Lowering a fee after it was charged. */
#include "node/legacy/reserve/change_fee.h"

#include "node/legacy/reserve/sold_stays.h"

static void *copy_of (struct service_call *call, const void *array, size_t size)
{
    void *copy = service_alloc (call, size);
    if (size > 0)
        memcpy (copy, array, size);
    return copy;
}

/* What is left of the share also limits what reinstating restores, and what a check-in can still drop. */
static void limit_records (
    struct service_call *call, struct reservation *booked, const struct id *to, uint64_t left_minor)
{
    booked->move_fees = copy_of (call, booked->move_fees, booked->move_fees_count * sizeof *booked->move_fees);
    for (size_t i = 0; i < booked->move_fees_count; i++)
        if (id_equal (&booked->move_fees[i].to, to))
            booked->move_fees[i].fee_minor = sold_min (booked->move_fees[i].fee_minor, left_minor);
    booked->change_fees = copy_of (call, booked->change_fees, booked->change_fees_count * sizeof *booked->change_fees);
    for (size_t i = 0; i < booked->change_fees_count; i++) {
        struct change_fee *record = &booked->change_fees[i];
        struct offer_head head = sold_stays_head (call, &record->offer);
        if (!id_equal (&head.provider, to))
            continue;
        record->fee_minor = sold_min (record->fee_minor, left_minor);
        left_minor -= record->fee_minor;
    }
}

/* Cluster version 1 named no recipients: what they leave of the fee goes to the provider of the first item. */
static void name_remainder (struct service_call *call, struct reservation *booked)
{
    uint64_t rest = booked->has_fee_minor ? booked->fee_minor : 0;
    for (size_t i = 0; i < booked->fees_count; i++)
        rest = sold_less (rest, booked->fees[i].fee_minor);
    if (rest == 0 || booked->items_count == 0)
        return;
    struct offer_head head = sold_stays_head (call, &booked->items[0].offer);
    struct reserve_charge charge = {0};
    reserve_charge_add (&charge, &head.provider, rest);
    booked->fee_minor -= rest;
    reserve_charge_put (call, &charge, booked);
}

uint64_t change_fee_waive (
    struct service_call *call, struct reservation *booked, const struct id *to, uint64_t most_minor)
{
    name_remainder (call, booked);
    uint64_t share = reserve_fee_of (booked, to), waived = sold_min (share, most_minor);
    if (waived == 0)
        return 0;
    booked->fees = copy_of (call, booked->fees, booked->fees_count * sizeof *booked->fees);
    for (size_t i = 0; i < booked->fees_count; i++) {
        struct reservation_fee *fee = &booked->fees[i];
        if (!id_equal (&fee->to, to))
            continue;
        fee->fee_minor -= waived;
        fee->has_waived_minor = true;
        fee->waived_minor = sold_min (fee->waived_minor + waived, MINOR_UNITS_MAX);
    }
    booked->fee_minor = sold_less (booked->fee_minor, waived);
    booked->has_fee_minor = booked->fee_minor > 0;
    limit_records (call, booked, to, share - waived);
    return waived;
}

uint64_t change_fee_waived (const struct reservation *booked, const struct id *to)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < booked->fees_count; i++)
        if (to == NULL || id_equal (&booked->fees[i].to, to))
            sum += booked->fees[i].waived_minor;
    return sold_min (sum, MINOR_UNITS_MAX);
}

void change_fee_follow_part (
    struct service_call *call, const struct id *whole, const struct id *part, uint64_t waived_minor)
{
    struct reservation booked;
    if (reserve_load (call, whole, &booked) && !booked.has_whole &&
        change_fee_waive (call, &booked, part, sold_less (waived_minor, change_fee_waived (&booked, part))) > 0)
        reserve_store_update (call, &booked);
}
