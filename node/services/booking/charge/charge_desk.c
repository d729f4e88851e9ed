#include "node/services/booking/charge/charge_desk.h"

#include "node/services/base/rights.h"
#include "node/services/messaging/events/events.h"

struct charge_desk *charge_desk_open (struct service_call *call, const struct id *id, const struct id *provider)
{
    struct charge_desk *desk = service_zero (call, sizeof *desk);
    struct id payees[RESERVE_PAYEES_MAX];
    struct reserve_part part = {0};
    size_t count = 0;
    if (reserve_load (call, id, &desk->booked)) {
        count = reserve_payees (call, &desk->booked, payees);
        part = reserve_part (call, &desk->booked, RIGHT_BOOKINGS);
    }
    for (size_t i = 0; i < count; i++)
        if (rights_may (call, &payees[i], RIGHT_BOOKINGS) && (provider == NULL || id_equal (&payees[i], provider)))
            desk->providers[desk->count++] = payees[i];
    desk->has_left = desk->count > 0 && part.items == 0 && !part.whole;
    const bool is_open = desk->has_left ? !desk->booked.has_whole || reserve_parts_decided (call, id)
                                        : reserve_open_part (call, id, &desk->booked, &part);
    return is_open ? desk : NULL;
}

/* To a provider that has left it the booking has ended, whatever has become of it elsewhere. */
static void answer_left (struct service_call *call, const struct charge_desk *desk)
{
    struct reserve_reply reply = {.reservation = desk->booked.reservation,
        .state = RESERVE_STATE_CANCELLED,
        .version = desk->booked.version,
        .has_currency = true,
        .currency = desk->booked.currency,
        .has_fee_minor = true};
    for (size_t i = 0; i < desk->count; i++)
        reply.fee_minor += fee_of (&desk->booked, &desk->providers[i]);
    reply.has_cursor = true;
    reply.cursor = events_behind (call);
    service_reply_ok (call, &reserve_reply_type, &reply);
}

void charge_desk_store (struct service_call *call, struct charge_desk *desk)
{
    reserve_store_update (call, &desk->booked);
    if (desk->has_left)
        answer_left (call, desk);
    else
        reserve_answer (call, &desk->booked);
}
