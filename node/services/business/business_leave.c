/* A deleted provider leaves the reservations that it shares. No money moves, and the guest gets no mail. */
#include "node/services/business/business.h"

#include "node/services/base/feed/events_add.h"
#include "node/services/base/recount/tables.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_limit.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/pricing/promotion.h"
#include "schemas/generated/folio.h"
#include "schemas/generated/series.h"

static bool others_have_money (struct service_call *call, const struct id *provider, const struct reservation *rest)
{
    struct key key = key_entity (TABLE_BILL, &rest->reservation), at = {.len = 0};
    struct bills bills;
    while (rows_next (call->state, key_entity (TABLE_INVOICE_OF, &rest->reservation), &at))
        if (memcmp (at.b + 1 + ID_SIZE, provider->b, ID_SIZE) != 0)
            return true;
    for (size_t i = service_load (call, &key, &bills_type, &bills) ? bills.bills_count : 0; i-- > 0;)
        if (!id_equal (&bills.bills[i].provider, provider))
            return true;
    at.len = 0;
    return rest->fee_minor > 0 || rows_next (call->state, key_entity (TABLE_PAID_PART, &rest->reservation), &at);
}

static void leave_series (struct service_call *call, const struct reservation *booked)
{
    struct key key = key_entity (TABLE_SERIES, &booked->series);
    struct series_record series;
    size_t kept = 0;
    if (!booked->has_series || !service_load (call, &key, &series_record_type, &series))
        return;
    for (size_t i = 0; i < series.entries_count; i++)
        if (!id_equal (&series.entries[i].reservation, &booked->reservation))
            series.entries[kept++] = series.entries[i];
    series.entries_count = kept;
    if (kept > 0)
        service_store (call, &key, &series_record_type, &series);
    else
        service_remove (call, &key);
}

static void end_empty (struct service_call *call, struct id provider, struct reservation *rest)
{
    rest->total_minor = 0;
    rest->has_series = rest->has_replaces = false;
    reserve_stages_put (rest, NULL);
    if (rest->state != RESERVE_STATE_CONFIRMED)
        return;
    reserve_enter (call, rest, RESERVE_STATE_CANCELLED, &call->principal.id);
    events_add (call, &(struct feed_event){.kind = FEED_KIND_RESERVATION,
                          .entity = rest->reservation,
                          .version = rest->version,
                          .has_reservation_state = true,
                          .reservation_state = rest->state,
                          .providers = &provider,
                          .providers_count = 1,
                          .has_details_only = true,
                          .details_only = true});
}

/* A folio's numbers have no gaps, so an empty entry without a provider takes the place of one that goes. */
static void leave_records (struct service_call *call, struct business_side others, const struct id *booking)
{
    struct key at = {.len = 0};
    for (size_t mark = call->arena->used; business_next_record (call, booking, &at); call->arena->used = mark) {
        const struct codec_type *type = table_type (at.b[0]);
        void *record = service_alloc (call, type->size);
        const struct folio_entry *entry = record;
        if (!service_load (call, &at, type, record))
            return;
        if (business_keep_side (call, others, type, record))
            service_store (call, &at, type, record);
        else if (type == &folio_entry_type)
            service_store (
                call, &at, type, &(struct folio_entry){.number = entry->number, .currency = entry->currency});
        else
            service_remove (call, &at);
    }
}

bool business_leave (struct service_call *call, const struct id *provider, const struct reservation *booked)
{
    const struct business_side others = {provider, true};
    struct reservation rest = business_side_of (call, others, booked);
    if (reserve_is_emptied (&rest)) {
        leave_series (call, booked);
        struct key calendar = key_entity (TABLE_CALENDAR, &rest.calendar); /* of a provider that it was moved from */
        if (!others_have_money (call, provider, &rest) && !(rest.has_calendar && service_exists (call, &calendar)))
            return false;
        end_empty (call, *provider, &rest);
    }
    if (booked->has_promotion && !rest.has_promotion)
        promotion_set_use (call, &booked->promotion, &booked->reservation, false);
    reserve_guest_index (call, &rest);
    struct counter_runs held = {0};
    reserve_add_runs (call, &held, booked);
    reserve_units_follow (call, held, &rest);
    rest.version++; /* pacing takes version 1 for a reservation that has no rows yet */
    seating_pacing_store (call, &rest);
    rest.version--;
    reserve_lookup_store (call, &rest);
    reserve_index (call, &rest.reservation, booked->items, booked->items_count, rest.items, rest.items_count);
    leave_records (call, others, &rest.reservation);
    return true;
}
