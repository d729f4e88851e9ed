#include "node/services/booking/charge/charge.h"

#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/charge/charge_desk.h"
#include "node/services/booking/reserve/reserve_charges.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/pricing/pricing.h"

/* With lines that may be changed, and have room for all that it can have. NULL after refusing. */
static struct charge_desk *open_booking (
    struct service_call *call, const struct id *id, bool has_version, uint64_t version)
{
    struct charge_desk *desk = charge_desk_open (call, id, NULL);
    if (desk == NULL)
        return NULL;
    struct reservation *booked = &desk->booked;
    const bool voids = call->method->number == METHOD_NUMBER_RESERVE_VOID_CHARGE;
    if (!voids && desk->has_left && !reserve_open_part (call, id, booked, &(struct reserve_part){0}))
        return NULL;
    if (voids ? desk->count == 0 : !reserve_has_right (call, booked->items, booked->items_count, RIGHT_BOOKINGS)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff post and void charges; ask them", "reservation");
        return NULL;
    }
    if (booked->state != RESERVE_STATE_CONFIRMED && !(voids && booked->state == RESERVE_STATE_CANCELLED)) {
        reserve_refuse_state (call, booked);
        return NULL;
    }
    if (!reserve_has_version (call, booked, has_version, version))
        return NULL;
    struct reserve_line *lines = service_alloc (call, RESERVE_PRICE_LINES_MAX * sizeof *lines);
    booked->lines_count = reserve_price_old_lines (call, booked, lines);
    booked->lines = lines;
    booked->has_lines = true;
    return call->damaged ? NULL : desk;
}

/* ---- PostCharge */

/* The item to which the charge is posted; NULL after refusing. */
static const struct reserve_item *choose_item (struct service_call *call, const struct reservation *booked)
{
    const struct reserve_post_charge_request *request = call->request;
    for (size_t i = 0; i < booked->items_count; i++)
        if ((!request->has_offer || id_equal (&booked->items[i].offer, &request->offer)) &&
            pricing_is_desk (call, &booked->items[i].offer))
            return &booked->items[i];
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CHARGE",
        "the booking has no such item of yours; name one of its offers, or post to its part in that offer's shard",
        "offer");
    return NULL;
}

/* Sets the name, price and tax rate: those of the request, or else of the extra. False after refusing. */
static bool describe (struct service_call *call, struct reserve_line *line)
{
    const struct reserve_post_charge_request *request = call->request;
    struct key key = key_entity (TABLE_OFFER, &line->offer);
    struct offer offer;
    struct extra given = {0};
    const struct extra *extra = &given;
    if (request->has_extra) {
        extra = service_load (call, &key, &offer_type, &offer) ? pricing_find_extra (&offer, request->extra) : NULL;
        if (extra == NULL) {
            service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NO_EXTRA",
                "the offer has no extra with this code; check it, or give a name and a price", "extra");
            return false;
        }
        if (extra->city_tax) {
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CHARGE",
                "a city tax follows from the nights and guests of a booking; change those, or name the tax among the "
                "extras of a move",
                "extra");
            return false;
        }
        uint64_t today = zone_day (days_zone (call, &offer.provider), (int64_t) (call->time_ms / 1000));
        given.tax_rate = pricing_tax_rate_on (&offer, extra->code, today, extra->tax_rate);
    } else if (!request->has_name || !request->has_price_minor) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CHARGE",
            "a charge needs a name and a price, or the code of an extra; add what is missing",
            request->has_name ? "price_minor" : "name");
        return false;
    }
    line->name = request->has_name ? request->name : extra->name;
    line->unit_price_minor = request->has_price_minor ? request->price_minor : extra->price_minor;
    line->tax_rate = request->has_tax_rate ? request->tax_rate : given.tax_rate;
    line->has_code = request->has_extra;
    line->code = request->extra;
    line->amount_minor = (int64_t) (line->unit_price_minor * line->quantity); /* at most 10^12 x 10^3 */
    return true;
}

static bool check_currency (struct service_call *call, const struct reservation *booked)
{
    const struct reserve_post_charge_request *request = call->request;
    if (!request->has_currency || bytes_equal (request->currency, booked->currency))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
        "the booking is in another currency; give the price in that one", "currency");
    return false;
}

/* Adds the line under the next number. False after refusing. */
static bool append (struct service_call *call, struct reservation *booked, struct reserve_line *line)
{
    line->number = reserve_charges_last (call, &booked->reservation) + 1;
    for (size_t i = 0; i < booked->lines_count; i++)
        if (booked->lines[i].number >= line->number)
            line->number = booked->lines[i].number + 1;
    for (size_t i = 0; i < booked->fees_count; i++)
        if (booked->fees[i].number >= line->number)
            line->number = booked->fees[i].number + 1;
    enum pricing_verdict verdict = PRICING_TOO_MANY;
    if (booked->lines_count < RESERVE_PRICE_LINES_MAX && line->number <= UINT16_MAX) {
        booked->lines[booked->lines_count++] = *line;
        verdict = pricing_check_limits (booked->lines, booked->lines_count);
    }
    if (verdict == PRICING_TOO_MANY) {
        struct refusal refusal = {
            .has_limit = true, .limit = line->number > UINT16_MAX ? UINT16_MAX : RESERVE_PRICE_LINES_MAX};
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_PRICES",
            "the booking has as many lines or VAT rates as it can keep; put further charges on a new booking",
            &refusal);
        return false;
    }
    bool fits = verdict == PRICING_FINE && booked->total_minor <= MINOR_UNITS_MAX;
    booked->total_minor += (uint64_t) line->amount_minor;
    return bill_check_total (call, fits ? booked->total_minor + booked->fee_minor : UINT64_MAX, "price_minor");
}

static void post (struct service_call *call, bool is_tip)
{
    const struct reserve_post_charge_request *request = call->request;
    const struct charge_desk *desk = open_booking (call, &request->reservation, request->has_version, request->version);
    struct offer_head head;
    if (desk == NULL)
        return;
    struct reservation booked = desk->booked;
    const struct reserve_item *item = choose_item (call, &booked);
    if (item == NULL || !check_currency (call, &booked))
        return;
    if (!offer_head_load (call, &item->offer, &head)) {
        service_damage (call); /* offers are never deleted */
        return;
    }
    struct reserve_line line = {.kind = RESERVE_LINE_KIND_CHARGE,
        .offer = item->offer,
        .first = calendar_bucket_s (&head) > 0 ? calendar_bucket (call, &head, call->time_ms) : item->first,
        .count = 1,
        .quantity = request->has_quantity ? request->quantity : 1,
        .has_number = true,
        .has_tip = is_tip,
        .tip = is_tip,
        .has_posted_ms = true,
        .posted_ms = call->time_ms};
    if (!describe (call, &line) || !append (call, &booked, &line))
        return;
    reserve_store_update (call, &booked);
    reserve_answer (call, &booked);
}

static void post_charge (struct service_call *call)
{
    post (call, false);
}

static void post_tip (struct service_call *call)
{
    post (call, true);
}

void charge_post_apply (struct service_call *call)
{
    reserve_charges_with_room (
        call, &((const struct reserve_post_charge_request *) call->request)->reservation, post_charge);
}

void charge_tip_apply (struct service_call *call)
{
    reserve_charges_with_room (
        call, &((const struct reserve_post_charge_request *) call->request)->reservation, post_tip);
}

/* ---- VoidCharge */

static void void_line (struct service_call *call, struct charge_desk *desk)
{
    const struct reserve_void_charge_request *request = call->request;
    struct reservation *booked = &desk->booked;
    struct reserve_line summed, *line = NULL;
    for (size_t i = 0; i < booked->lines_count; i++)
        if (booked->lines[i].number == request->number && pricing_is_desk (call, &booked->lines[i].offer))
            line = &booked->lines[i];
    struct reserve_line *sum = reserve_charges_load (call, booked, request->number, &summed);
    if (sum != NULL && pricing_is_desk (call, &sum->offer))
        line = &summed;
    if (line == NULL) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_CHARGE",
            "the booking has no charge of yours with this number; check its lines", "number");
        return;
    }
    if (line->has_voided_ms) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "ALREADY_VOIDED",
            "this charge has been voided already; post it again if it is owed", "number");
        return;
    }
    if (!pricing_check_waiter (call, &line->offer, "number"))
        return;
    booked->total_minor -= (uint64_t) line->amount_minor;
    line->amount_minor = 0;
    line->has_voided_ms = true;
    line->voided_ms = call->time_ms;
    if (sum != NULL) {
        sum->unit_price_minor -= line->unit_price_minor * line->quantity;
        sum->amount_minor = (int64_t) sum->unit_price_minor;
        reserve_charges_store (call, &booked->reservation, line);
        call->charge = line;
    }
    charge_desk_store (call, desk);
    call->charge = NULL;
}

void charge_void_apply (struct service_call *call)
{
    const struct reserve_void_charge_request *request = call->request;
    struct charge_desk *desk = open_booking (call, &request->reservation, request->has_version, request->version);
    if (desk == NULL)
        return;
    const struct reservation_fee *kept = desk->booked.fees; /* these have the charges of providers without an item */
    size_t at = 0;
    while (at < desk->booked.fees_count && (kept[at].number != request->number || kept[at].fee_minor == 0 ||
                                               !rights_may (call, &kept[at].to, RIGHT_BOOKINGS)))
        at++;
    if (at == desk->booked.fees_count) {
        void_line (call, desk);
    } else if (rights_check_waiter (call, &kept[at].to, RIGHT_CORRECT, "number")) {
        fee_void (call, &desk->booked, at);
        charge_desk_store (call, desk);
    }
}
