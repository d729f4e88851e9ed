#include "node/services/billing/folio/folio.h"

#include "node/services/billing/folio/folio_draft.h"
#include "node/services/booking/stay/stay_upgrade.h"
#include "node/services/inventory/stock/days.h"

bool folio_load (struct service_call *call, const struct id *id, uint64_t kind, struct folio_booking *booking)
{
    struct reservation *reservation = service_alloc (call, sizeof *reservation);
    struct order *order = service_alloc (call, sizeof *order);
    struct key key = key_entity (TABLE_ORDER, id);
    *booking = (struct folio_booking){0};
    if (kind != BILL_KIND_ORDER && reserve_load (call, id, reservation))
        booking->reservation = reservation;
    else if (kind != BILL_KIND_RESERVATION && service_load (call, &key, &order_type, order))
        booking->order = order;
    else
        service_damage (call);
    return !call->damaged;
}

void folio_open (
    struct service_call *call, struct folio_booking booking, const struct id *provider, struct folio *folio)
{
    folio_open_in (call, booking, provider, days_zone (call, provider), folio);
}

void folio_open_in (struct service_call *call, struct folio_booking booking, const struct id *provider,
    const struct time_zone *zone, struct folio *folio)
{
    struct folio_draft draft = {.call = call, .folio = folio, .zone = zone};
    *folio = (struct folio){.postings = service_alloc (call, FOLIO_LINES_MAX * sizeof *folio->postings)};
    if (booking.order != NULL)
        folio_draft_order (&draft, booking.order);
    else
        folio_draft_reservation (&draft, booking.reservation, provider);
}

void folio_bill (struct service_call *call, struct folio_booking booking, const struct id *provider, struct bill *bill)
{
    size_t mark = call->arena->used;
    struct folio folio = {0};
    if (booking.order != NULL)
        order_owes (booking.order, &folio.bill);
    else
        folio_draft_reservation (&(struct folio_draft){.call = call, .folio = &folio}, booking.reservation, provider);
    *bill = folio.bill;
    call->arena->used = mark;
}

void folio_add_provider (struct folio_providers *providers, const struct id *provider)
{
    for (size_t i = 0; i < providers->count; i++)
        if (id_equal (&providers->ids[i], provider))
            return;
    providers->ids[providers->count++] = *provider;
}

void folio_add_providers (struct service_call *call, struct folio_providers *providers, struct folio_booking booking)
{
    struct id payees[RESERVE_PAYEES_MAX];
    if (booking.order != NULL)
        folio_add_provider (providers, &booking.order->provider);
    for (size_t i = 0, count = booking.order == NULL ? reserve_payees (call, booking.reservation, payees) : 0;
         i < count; i++)
        folio_add_provider (providers, &payees[i]);
}
