/* What it costs to give something back late: by cancelling, or by moving elsewhere. */
#include "node/services/reserve/reserve.h"

#include "node/services/base/rights.h"
#include "node/services/reserve/change_fee.h"
#include "node/services/reserve/reserve_parts.h"
#include "node/services/reserve/reserve_terms.h"
#include "node/services/reserve/sold_terms.h"
#include "node/services/stock/calendar.h"
#include "schemas/runtime/assert.h"

#define ITEM_WORK 3

/* Units of the offer in that bucket, over all items. */
uint64_t reserve_units_in (const struct reserve_item *items, size_t count, const struct id *offer, uint64_t bucket)
{
    uint64_t units = 0;
    meter_charge (count * ITEM_WORK);
    for (size_t i = 0; i < count; i++)
        if (bucket >= items[i].first && bucket - items[i].first < reserve_item_count (&items[i]) &&
            id_equal (&items[i].offer, offer))
            units += reserve_item_quantity (&items[i]);
    return units;
}

static void refuse_late (
    struct service_call *call, const struct reservation *booked, const struct offer_head *head, uint64_t first)
{
    struct refusal refusal = {
        .has_offer = true,
        .offer = head->offer,
        .has_bucket = true,
        .bucket = first,
        .has_state = true,
        .state = booked->state,
    };
    service_refuse (
        call, STATUS_FAILED_PRECONDITION, "WINDOW", "it is too late to cancel this offer; ask the provider", &refusal);
}

/* ---- who gets it */

void reserve_charge_add (struct reserve_charge *charge, const struct id *to, uint64_t fee_minor)
{
    size_t at = 0;
    while (at < charge->count && !id_equal (&charge->fees[at].to, to))
        at++;
    charge->sum += fee_minor;
    if (fee_minor == 0)
        return;
    if (at == RESERVATION_FEES_COUNT_MAX)
        at--; /* nobody moves a booking late between so many */
    if (at == charge->count)
        charge->fees[charge->count++] = (struct reservation_fee){.to = *to};
    charge->fees[at].fee_minor += fee_minor;
}

/* No more than that in all: the last ones go without. */
static void cut (struct reserve_charge *charge, uint64_t most)
{
    size_t kept = 0;
    charge->sum = charge->sum < most ? charge->sum : most;
    for (uint64_t left = charge->sum; kept < charge->count && left > 0; kept++) {
        struct reservation_fee *fee = &charge->fees[kept];
        fee->fee_minor = fee->fee_minor < left ? fee->fee_minor : left;
        left -= fee->fee_minor;
    }
    charge->count = kept;
}

void reserve_charge_put (
    struct service_call *call, const struct reserve_charge *charge, struct reservation *reservation)
{
    uint64_t fee = charge->sum + (reservation->has_fee_minor ? reservation->fee_minor : 0);
    struct reserve_charge all = {.count = reservation->fees_count};
    reservation->has_fee_minor = fee > 0;
    reservation->fee_minor = fee < MINOR_UNITS_MAX ? fee : MINOR_UNITS_MAX;
    if (charge->count == 0)
        return;
    if (all.count > 0)
        memcpy (all.fees, reservation->fees, all.count * sizeof *all.fees);
    for (size_t i = 0; i < charge->count; i++)
        reserve_charge_add (&all, &charge->fees[i].to, charge->fees[i].fee_minor);
    reservation->fees = service_alloc (call, all.count * sizeof *all.fees);
    memcpy (reservation->fees, all.fees, all.count * sizeof *all.fees);
    reservation->fees_count = all.count;
    reservation->has_fees = true;
}

/* The whole has added up the steps that were due, which are the earliest ones. */
static void share_by_steps (
    struct service_call *call, const struct reservation *part, uint64_t left, struct reserve_charge *charge)
{
    struct reserve_step steps[RESERVE_STEPS_MAX];
    size_t count = left > 0 ? reserve_terms_steps (call, part, steps) : 0;
    for (size_t i = 0; i < count && left > 0; i++) {
        uint64_t share = i + 1 == count || steps[i].late.fee_minor > left ? left : steps[i].late.fee_minor;
        reserve_charge_add (charge, &steps[i].provider, share);
        left -= share;
    }
}

void reserve_charge_part (struct service_call *call, struct reservation *part, const struct reserve_item *had,
    size_t count, uint64_t fee_minor)
{
    uint64_t before = (part->has_fee_minor ? part->fee_minor : 0) + change_fee_waived (part, NULL);
    uint64_t left = fee_minor > before ? fee_minor - before : 0;
    struct reserve_charge charge = {0};
    if (part->has_terms) {
        share_by_steps (call, part, left, &charge);
        left -= charge.sum;
    }
    for (size_t i = 0; i < count && left > 0; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &had[i].offer, &head)) {
            service_damage (call);
            return;
        }
        uint64_t share = i + 1 == count || head.cancel_fee_minor > left ? left : head.cancel_fee_minor;
        reserve_charge_add (&charge, &head.provider, share);
        left -= share;
    }
    reserve_charge_put (call, &charge, part);
}

uint64_t reserve_fee_of (const struct reservation *reservation, const struct id *to)
{
    for (size_t i = 0; i < reservation->fees_count; i++)
        if (id_equal (&reservation->fees[i].to, to))
            return reservation->fees[i].fee_minor;
    return 0;
}

uint64_t reserve_fee_since (const struct reservation *before, const struct reservation *after)
{
    uint64_t was = before->has_fee_minor ? before->fee_minor : 0, now = after->has_fee_minor ? after->fee_minor : 0;
    return now > was ? now - was : 0;
}

bool reserve_fee_keeps_currency (
    struct service_call *call, const struct reservation *old, const struct reservation *moved)
{
    if (!moved->has_fee_minor || bytes_equal (moved->currency, old->currency))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
        "a fee is due in the booking's present currency; choose an offer with the same one, or cancel and book again",
        "items");
    return false;
}

/* ---- how much it is */

static bool is_past (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    return calendar_bucket_s (head) > 0 && bucket < calendar_bucket (call, head, call->time_ms) &&
           calendar_has_past (call, head);
}

/* What only the desk gives back: buckets that are past, and any part of a stay that can no longer be cancelled. */
static bool is_final (struct service_call *call, const struct reservation *booked, const struct offer_head *head,
    uint64_t arrival, uint64_t first)
{
    if (head->cancel_fee_minor == 0 && reserve_terms_late (call, booked, head, arrival))
        return true;
    return is_past (call, head, first);
}

static bool is_first_of_offer (const struct reservation *booked, size_t i)
{
    for (size_t k = 0; k < i; k++)
        if (id_equal (&booked->items[k].offer, &booked->items[i].offer))
            return false;
    return true;
}

/* False after refusing: only the desk gives back what is past, whatever the cancellation steps say. */
static bool check_past (
    struct service_call *call, const struct reservation *booked, const struct reserve_item *kept, size_t kept_count)
{
    for (size_t i = 0; booked->has_sold_terms && i < booked->items_count; i++) {
        struct offer_head head;
        if (!reserve_terms_head (call, booked, i, &head))
            return false;
        struct reserve_returned returned = reserve_terms_returned (booked, i, kept, kept_count);
        if (returned.units > 0 && is_past (call, &head, returned.first) &&
            !rights_may (call, &head.provider, RIGHT_BOOKINGS)) {
            refuse_late (call, booked, &head, returned.first);
            return false;
        }
    }
    return true;
}

/* reserve_fee for the items that are not hidden (reserve_terms_view). */
static bool policy_fee (struct service_call *call, const struct reservation *booked, const struct reserve_item *kept,
    size_t kept_count, bool waive, struct reserve_charge *charge)
{
    for (size_t i = 0; i < booked->items_count; i++) {
        struct offer_head head;
        if (!reserve_terms_head (call, booked, i, &head))
            return false;
        struct reserve_returned returned = reserve_terms_returned (booked, i, kept, kept_count);
        bool late = returned.units > 0 && reserve_terms_late (call, booked, &head, returned.first);
        bool final = returned.units > 0 &&
                     is_final (call, booked, &head, reserve_terms_arrival (booked, i, &head), returned.first);
        uint64_t fee = is_first_of_offer (booked, i) ? reserve_terms_fee (call, booked, &head, kept, kept_count) : 0;
        if (!late && !final && fee == 0)
            continue;
        bool desk = rights_may (call, &head.provider, RIGHT_BOOKINGS);
        if (waive && !desk) {
            service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
                "only the provider's owner and staff waive its fee; leave waive_fee out, or ask them", "waive_fee");
            return false;
        }
        if ((final || head.cancel_fee_minor == 0) && !desk) {
            refuse_late (call, booked, &head, returned.first);
            return false;
        }
        reserve_charge_add (charge, &head.provider, waive ? 0 : fee);
    }
    if (kept_count == 0 && !reserve_parts_fee (call, booked, waive, charge))
        return false;
    uint64_t most = booked->total_minor;
    cut (charge, most < MINOR_UNITS_MAX ? most : MINOR_UNITS_MAX);
    return true;
}

bool reserve_fee (struct service_call *call, const struct reservation *booked, const struct reserve_item *kept,
    size_t kept_count, bool waive, struct reserve_charge *charge)
{
    maitre_assert (booked->state == RESERVE_STATE_CONFIRMED);
    struct reservation view = reserve_terms_view (call, booked);
    uint32_t covered = sold_terms_will_cover (call, booked, kept, kept_count);
    return check_past (call, booked, kept, kept_count) &&
           policy_fee (call, &view, reserve_terms_hide (call, kept, kept_count, covered), kept_count, waive, charge);
}
