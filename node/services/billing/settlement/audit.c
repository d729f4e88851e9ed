#include "node/services/billing/settlement/audit.h"

#include "node/services/base/changes/changes.h"
#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/billing/settlement/settlement.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/merge.h"

/* Such a tip goes with its payment, whose own record covers it. */
static bool is_tip_of_revoked_payment (struct service_call *call, const struct bill *bill)
{
    if (call->method->number != METHOD_NUMBER_RESERVE_VOID_CHARGE)
        return false;
    const uint64_t number = ((const struct reserve_void_charge_request *) call->request)->number;
    size_t mark = call->arena->used;
    struct payment *all;
    bool found = false;
    for (size_t i = payments_to (call, bill, &all); i-- > 0;)
        found =
            found || (all[i].tip_number == number && (all[i].has_reversed_ms || all[i].state != PAY_STATE_CAPTURED));
    call->arena->used = mark;
    return found;
}

/* How far the agreed prices are below those of the provider's offers. */
static uint64_t concession (struct service_call *call, const struct reservation *booked, const struct id *provider)
{
    uint64_t usual = 0, agreed = 0;
    for (size_t i = 0; i < booked->lines_count; i++) {
        const struct reserve_line *line = &booked->lines[i];
        if (!line->agreed)
            continue;
        const struct offer_head head = offer_head_of (call, &line->offer);
        if (!id_equal (&head.provider, provider))
            continue;
        agreed += (uint64_t) line->amount_minor;
        if (line->kind == RESERVE_LINE_KIND_ITEM)
            usual += amount_min ((line->has_base_price_minor ? line->base_price_minor : line->unit_price_minor) *
                                     line->quantity,
                         MINOR_UNITS_MAX) *
                     line->count;
    }
    return amount_less (usual, agreed);
}

/* A cancellation of a reservation has a record of its own, and what else lowers a bill follows from its terms. */
static bool is_decision (const struct service_call *call, struct folio_booking before)
{
    switch (call->method != NULL ? call->method->number : 0) {
    case METHOD_NUMBER_RESERVE_MOVE:
    case METHOD_NUMBER_RESERVE_WAIVE_FEE:
    case METHOD_NUMBER_ORDER_CHANGE:
    case METHOD_NUMBER_ORDER_STRIKE:
    case METHOD_NUMBER_PAY_REFUND:
    case METHOD_NUMBER_RESERVE_VOID_CHARGE:
        return true;
    case METHOD_NUMBER_RESERVE_NO_SHOW:
        return ((const struct reserve_attend_request *) call->request)->waive_fee;
    case METHOD_NUMBER_ORDER_ADVANCE:
        return before.order != NULL && before.order->state != ORDER_STATE_PLACED &&
               ((const struct order_advance_request *) call->request)->event == ORDER_EVENT_KIND_CANCEL;
    default:
        return false;
    }
}

/* Whether putting the old prices back would touch neither inventory nor another provider. */
static bool is_only_prices (
    struct service_call *call, const struct reservation *before, const struct reservation *after)
{
    struct id payees[RESERVE_PAYEES_MAX];
    bool is_same = before->items_count == after->items_count && before->stage == after->stage &&
                   before->has_promotion == after->has_promotion && !before->has_parts && !after->has_parts &&
                   !after->has_whole && call->charge == NULL && reserve_payees (call, after, payees) == 1;
    for (size_t i = 0; is_same && i < after->items_count; i++) {
        const struct reserve_item *a = &before->items[i], *b = &after->items[i];
        is_same = id_equal (&a->offer, &b->offer) && a->first == b->first &&
                  reserve_item_count (a) == reserve_item_count (b) &&
                  reserve_item_quantity (a) == reserve_item_quantity (b) && a->people == b->people &&
                  reserve_item_number (before->items, i) == reserve_item_number (after->items, i) &&
                  reserve_item_stage (before, i) == reserve_item_stage (after, i);
    }
    return is_same;
}

uint64_t audit_print (struct service_call *call, const struct reservation *reservation)
{
    size_t mark = call->arena->used;
    struct booking_prices prices = {0};
    (void) merge_fields (&booking_prices_type, &prices, &reservation_type, reservation);
    prices.has_fees = false; /* they remember a cancellation that was taken back */
    uint64_t print = checksum64 (reservation->state, service_encode (call, &booking_prices_type, &prices));
    call->arena->used = mark;
    return print;
}

static void audit_bill (struct service_call *call, struct folio_booking before, struct folio_booking after,
    const struct bill *was, const struct bill *now)
{
    if (!bytes_equal (now->currency, was->currency) || call->for_portal || service_is_node (call) ||
        is_tip_of_revoked_payment (call, was) ||
        (rights_of (call, &now->provider) & (RIGHT_BOOKINGS | RIGHT_ORDERS)) == 0)
        return;
    /* Added nights can hide a lower price in the total. */
    const uint64_t before_minor =
        was->price_minor > now->price_minor || after.order != NULL
            ? was->price_minor
            : amount_min (now->price_minor + amount_less (concession (call, after.reservation, &now->provider),
                                                 concession (call, before.reservation, &now->provider)),
                  MINOR_UNITS_MAX);
    if (before_minor <= now->price_minor)
        return;
    struct change_record change = {.kind = CHANGE_KIND_LOWERED_BILL,
        .subject = now->about,
        .currency = now->currency,
        .has_call = true,
        .call = bytes_text (call->method->name)};
    change.has_booking = change.has_print = after.order == NULL &&
                                            is_only_prices (call, before.reservation, after.reservation) &&
                                            settlement_find_lapsed (call, before, after, &now->provider, &change);
    if (change.has_booking) {
        (void) merge_fields (&booking_prices_type, &change.booking, &reservation_type, before.reservation);
        change.print = audit_print (call, after.reservation);
    }
    changes_add_amount (call, &now->provider, change, before_minor, now->price_minor);
}

void audit_change (struct service_call *call, struct folio_booking before, struct folio_booking after)
{
    if (!is_decision (call, before))
        return;
    struct folio_providers providers = {0};
    folio_add_providers (call, &providers, before);
    folio_add_providers (call, &providers, after);
    for (size_t i = 0, mark = call->arena->used; i < providers.count; i++, call->arena->used = mark) {
        struct bill was, now;
        folio_bill (call, before, &providers.ids[i], &was);
        folio_bill (call, after, &providers.ids[i], &now);
        audit_bill (call, before, after, &was, &now);
    }
}

void audit_new_booking (struct service_call *call, struct folio_booking booking)
{
    static const struct reservation none;
    const struct reservation *booked = booking.reservation;
    bool has_agreed = false;
    for (size_t i = 0; i < booked->lines_count && !booked->imported && !call->is_trial; i++)
        has_agreed = has_agreed || booked->lines[i].agreed;
    if (!has_agreed || call->method == NULL || call->method->number != METHOD_NUMBER_RESERVE_CREATE)
        return;
    struct id payees[RESERVE_PAYEES_MAX];
    for (size_t i = reserve_payees (call, booked, payees); i-- > 0;) {
        struct bill bill;
        folio_bill (call, booking, &payees[i], &bill);
        audit_bill (call, (struct folio_booking){.reservation = &none}, booking, &bill, &bill);
    }
}
