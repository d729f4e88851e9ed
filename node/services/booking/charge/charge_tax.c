/* catalog.ChangeTax. VAT is due at the rate of the day on which something is provided, so the change reaches the bookings
 * that exist. Each is priced again with the items that it has, and its folio and documents follow as after any change. */
#include "node/services/booking/charge/charge.h"

#include "node/services/base/rights.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/schedule.h"

#define BOOKINGS_MAX CHANGE_TAX_REPLY_FAILED_COUNT_MAX
#define NIGHTS_MAX 1000 /* a call takes no further booking once it has read lines with so many nights */

struct change {
    const struct change_tax_request *request;
    struct offer_head head;
    const struct time_zone *zone;
    struct id bookings[BOOKINGS_MAX];
    size_t count;
    uint64_t nights;
};

static bool is_entered (const struct change_tax_request *request, const struct offer *offer)
{
    bool found = false;
    for (size_t i = 0; i < offer->tax_changes_count && !found; i++) {
        const struct tax_change *at = &offer->tax_changes[i];
        found = at->first_day == request->first_day && at->tax_rate == request->tax_rate &&
                bytes_equal (at->extra, request->extra);
    }
    return found;
}

static bool is_taxed_anew (
    struct service_call *call, const void *argument, const struct reservation *booked, size_t item)
{
    const struct change *change = argument;
    (void) call;
    return id_equal (&booked->items[item].offer, &change->request->offer) &&
           schedule_day (&change->head, change->zone, reserve_item_end (&booked->items[item]) - 1) >=
               change->request->first_day;
}

static bool check (struct service_call *call, const struct change *change, const struct offer *offer)
{
    const struct change_tax_request *request = change->request;
    if (!rights_may (call, &offer->provider, RIGHT_MANAGE))
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators change VAT rates; ask one of them", NULL);
    else if (offer->kind == OFFER_KIND_DISH || calendar_bucket_s (&change->head) == 0)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "this offer is taxed on the day of the sale; set its VAT rate on that day", "offer");
    else if (request->has_extra && pricing_find_extra (offer, request->extra) == NULL)
        service_refuse_field (
            call, STATUS_FAILED_PRECONDITION, "NO_EXTRA", "the offer has no extra with this code; check it", "extra");
    else if (request->resume.len > 0 && !is_entered (request, offer))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "the offer no longer has this change of VAT; check its rates, and begin again if you need to", "resume");
    else if (request->resume.len == 0 && request->first_day < zone_day (change->zone, (int64_t) (call->time_ms / 1000)))
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "PAST",
            "the VAT of past days cannot be changed; begin today or later", "first_day");
    else if (!reserve_lookup_is_complete (call->state))
        service_refuse (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING",
            "the bookings from before the upgrade are still being indexed; try again in a minute", NULL);
    else
        (void) reserve_parts_are_decided (call, is_taxed_anew, change);
    return !call->answered;
}

/* False after refusing. */
static bool enter (struct service_call *call, const struct change_tax_request *request, struct offer *offer)
{
    struct tax_change *changes = service_alloc (call, (offer->tax_changes_count + 1) * sizeof *changes);
    size_t count = 0;
    for (size_t i = 0; i < offer->tax_changes_count; i++)
        if (offer->tax_changes[i].first_day < request->first_day ||
            !bytes_equal (offer->tax_changes[i].extra, request->extra))
            changes[count++] = offer->tax_changes[i];
    if (count == OFFER_TAX_CHANGES_COUNT_MAX) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY",
            "the offer has as many changes of VAT as it can keep; set the present rates in the offer itself first",
            &(struct refusal){.has_limit = true, .limit = count});
        return false;
    }
    changes[count] = (struct tax_change){.first_day = request->first_day,
        .tax_rate = request->tax_rate,
        .has_extra = request->has_extra,
        .extra = request->extra};
    offer->has_tax_changes = true;
    offer->tax_changes = changes;
    offer->tax_changes_count = count + 1;
    if (!offer->has_original) /* from now on, its reservations store lines */
        offer->original = (struct offer_label){.name = offer->name, .tax_rate = offer->tax_rate};
    offer->has_original = true;
    catalog_offer_touch (call, offer);
    catalog_offer_store (call, offer);
    return true;
}

static bool has_old_rate (const struct change *change, const struct reserve_line *line)
{
    const struct change_tax_request *request = change->request;
    return id_equal (&line->offer, &request->offer) && line->tax_rate != request->tax_rate &&
           (request->has_extra ? line->kind == RESERVE_LINE_KIND_EXTRA && bytes_equal (line->code, request->extra)
                               : line->kind == RESERVE_LINE_KIND_ITEM) &&
           schedule_day (&change->head, change->zone, line->first + line->count - 1) >= request->first_day;
}

static enum service_row collect (struct service_call *call, void *argument, const struct id *id)
{
    struct change *change = argument;
    struct reservation booked;
    const struct reserve_line *lines;
    bool is_affected = false;
    if (change->count == BOOKINGS_MAX || change->nights >= NIGHTS_MAX)
        return SERVICE_ROW_FULL;
    change->nights++;
    if (!reserve_load (call, id, &booked) || booked.state > RESERVE_STATE_CONFIRMED)
        return SERVICE_ROW_SKIPPED;
    for (size_t i = 0, count = reserve_price_borrow_lines (call, &booked, true, &lines); i < count; i++) {
        is_affected = is_affected || has_old_rate (change, &lines[i]);
        change->nights += lines[i].count;
    }
    if (is_affected)
        change->bookings[change->count++] = *id;
    return SERVICE_ROW_SKIPPED; /* the walk takes its memory back */
}

void charge_tax_change_apply (struct service_call *call)
{
    const struct change_tax_request *request = call->request;
    struct change change = {.request = request};
    struct change_tax_reply reply = {.failed = change.bookings};
    struct offer offer;
    if (!catalog_offer_open (call, &request->offer, 0, &offer))
        return;
    change.head = offer_head_of (call, &offer.offer);
    change.zone = days_zone (call, &offer.provider);
    if (!check (call, &change, &offer) || (request->resume.len == 0 && !enter (call, request, &offer)))
        return;
    const struct service_page page = {.cursor = request->resume};
    struct reserve_walk walk = {.page = &page, .visit = collect, .argument = &change};
    reserve_walk_days (call, &walk, &offer.provider, request->first_day, DAY_NUMBER_MAX);
    size_t head_len = service_page_token (call, &page, (struct bytes){0}).len, mark = call->arena->used;
    for (size_t i = 0; i < change.count && !call->damaged; i++, call->arena->used = mark) {
        struct reservation booked;
        if (reserve_load (call, &change.bookings[i], &booked) && reserve_price_again (call, &booked))
            reserve_store_update (call, &booked);
        else
            reply.failed[reply.failed_count++] = change.bookings[i];
    }
    reply.changed = change.count - reply.failed_count;
    reply.has_resume = walk.token.len > head_len;
    if (reply.has_resume)
        reply.resume = bytes_of (walk.token.data + head_len, walk.token.len - head_len);
    if (!call->damaged)
        service_reply_ok (call, &change_tax_reply_type, &reply);
}
