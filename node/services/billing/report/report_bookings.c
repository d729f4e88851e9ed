/* The reservations of a window, from the index of reserve_lookup.h. */
#include "node/services/billing/report/report.h"

#include "node/services/billing/folio/folio.h"
#include "node/services/booking/lookup/reserve_lookup.h"

struct walking {
    struct report *report;
    report_booking_visit *visit;
    void *argument;
};

struct report_query report_bookings_query (const struct report_bookings_request *request)
{
    return REPORT_QUERY (
        request, (request->has_kind ? request->kind << 1 : 0) | (request->has_by_offer && request->by_offer));
}

bool report_check_index (struct service_call *call, bool complete)
{
    if (!complete)
        service_refuse (call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING",
            "the bookings from before the upgrade are still being indexed; try again in a minute", NULL);
    return complete;
}

bool report_is_cancelled_no_show (const struct report *report, const struct reservation *booking)
{
    bool own = folio_is_cancelled_no_show (booking);
    for (size_t i = 0; own && i < booking->items_count; i++) {
        struct offer_head head;
        own = offer_head_load (report->call, &booking->items[i].offer, &head) &&
              id_equal (&head.provider, &report->query.provider);
    }
    return own;
}

static enum service_row visit_row (struct service_call *call, void *argument, const struct id *id)
{
    const struct walking *walking = argument;
    struct reservation booking;
    if (walking->report->steps >= REPORT_STEPS_MAX)
        return SERVICE_ROW_FULL;
    if (!reserve_load (call, id, &booking)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    walking->report->steps += 1 + booking.rates_count / 4;
    if (booking.state == RESERVE_STATE_CONFIRMED || booking.state == RESERVE_STATE_CANCELLED)
        walking->visit (walking->report, walking->argument, &booking);
    return SERVICE_ROW_SKIPPED; /* the walk takes its memory back */
}

bool report_bookings_walk (struct report *report, report_booking_visit *visit, void *argument)
{
    const struct service_page page = {.cursor = key_of (&report->position)};
    struct reserve_walk walk = {
        .page = &page, .visit = visit_row, .argument = &(struct walking){report, visit, argument}};
    reserve_walk_days (report->call, &walk, &report->query.provider, report->first_day, report->last_day);
    report->steps += walk.scanned / 8; /* index rows, some of which lead to no reservation */
    if (walk.token.len == 0)
        return true;
    size_t head_len = service_page_token (report->call, &page, (struct bytes){0}).len;
    report->position.len = 0;
    key_bytes (&report->position, bytes_of (walk.token.data + head_len, walk.token.len - head_len));
    return false;
}
