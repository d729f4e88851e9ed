/* reserve.WaiveFee: the desk lowers or drops its provider's fees after they were charged. */
#include "node/services/booking/charge/charge.h"

#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/messaging/events/events.h"

struct waiver {
    struct reservation booked;
    struct id providers[RESERVE_PAYEES_MAX]; /* for which the caller is the desk */
    size_t count;
    bool has_left; /* they have a fee in the booking, but the caller can no longer read it */
};

/* False after refusing. */
static bool open_waiver (
    struct service_call *call, const struct reserve_waive_fee_request *request, struct waiver *waiver)
{
    struct id payees[RESERVE_PAYEES_MAX];
    struct reserve_part part = {0};
    size_t count = 0;
    if (reserve_load (call, &request->reservation, &waiver->booked)) {
        count = reserve_payees (call, &waiver->booked, payees);
        part = reserve_part (call, &waiver->booked, RIGHT_BOOKINGS);
    }
    for (size_t i = 0; i < count; i++)
        if (rights_may (call, &payees[i], RIGHT_BOOKINGS) &&
            (!request->has_provider || id_equal (&payees[i], &request->provider)))
            waiver->providers[waiver->count++] = payees[i];
    waiver->has_left = waiver->count > 0 && part.items == 0 && !part.whole;
    if (waiver->has_left)
        return !waiver->booked.has_whole || reserve_parts_decided (call, &request->reservation);
    if (!reserve_open_part (call, &request->reservation, &waiver->booked, &part))
        return false;
    if (waiver->count == 0)
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only a provider's owner and staff waive its fees; ask them, or name its part if it is in another shard",
            request->has_provider ? "provider" : "reservation");
    return waiver->count > 0;
}

/* Changes the loaded reservation only. False after refusing. */
static bool waive (struct service_call *call, struct waiver *waiver)
{
    const struct reserve_waive_fee_request *request = call->request;
    uint64_t most = request->has_amount_minor ? request->amount_minor : UINT64_MAX, waived = 0;
    if (request->has_currency && !bytes_equal (request->currency, waiver->booked.currency)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the booking is in another currency; give the amount in that one", "currency");
        return false;
    }
    for (size_t i = 0; i < waiver->count; i++) {
        if (!rights_check_waiter (call, &waiver->providers[i], RIGHT_CORRECT, "reservation"))
            return false;
        waived += stay_waive (call, &waiver->booked, &waiver->providers[i], most - waived);
    }
    if (waived == 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NO_FEE",
            "the booking has no fee of yours; to lower its price, move it to an agreed price or void a charge",
            "reservation");
    else if (request->has_amount_minor && waived < most)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MUCH",
            "this is more than your fees; waive less, or leave the amount out to waive all of them",
            &(struct refusal){.has_field = true,
                .field = BYTES_LITERAL ("amount_minor"),
                .has_due_minor = true,
                .due_minor = waived});
    return !call->answered;
}

/* To a provider that has left it the booking has ended, whatever has become of it elsewhere. */
static void answer_left (struct service_call *call, const struct waiver *waiver)
{
    struct reserve_reply reply = {.reservation = waiver->booked.reservation,
        .state = RESERVE_STATE_CANCELLED,
        .version = waiver->booked.version,
        .has_currency = true,
        .currency = waiver->booked.currency,
        .has_fee_minor = true};
    for (size_t i = 0; i < waiver->count; i++)
        reply.fee_minor += fee_of (&waiver->booked, &waiver->providers[i]);
    reply.has_cursor = true;
    reply.cursor = events_behind (call);
    service_reply_ok (call, &reserve_reply_type, &reply);
}

static void store_and_answer (struct service_call *call, struct waiver *waiver)
{
    reserve_store_update (call, &waiver->booked);
    if (waiver->has_left)
        answer_left (call, waiver);
    else
        reserve_answer (call, &waiver->booked);
}

void charge_waive_fee_apply (struct service_call *call)
{
    const struct reserve_waive_fee_request *request = call->request;
    struct waiver *waiver = service_zero (call, sizeof *waiver);
    if (!open_waiver (call, request, waiver) ||
        !reserve_has_version (call, &waiver->booked, request->has_version, request->version) || !waive (call, waiver))
        return;
    store_and_answer (call, waiver);
}

bool charge_void_fee (struct service_call *call)
{
    const struct reserve_void_charge_request *request = call->request;
    const size_t mark = call->arena->used;
    struct waiver *waiver = service_zero (call, sizeof *waiver);
    for (size_t i = reserve_load (call, &request->reservation, &waiver->booked) ? waiver->booked.fees_count : 0;
         i-- > 0;) {
        const struct reservation_fee fee = waiver->booked.fees[i];
        if (fee.number != request->number || fee.fee_minor == 0 || !rights_may (call, &fee.to, RIGHT_BOOKINGS))
            continue;
        if (open_waiver (call, &(struct reserve_waive_fee_request){.reservation = request->reservation}, waiver) &&
            reserve_has_version (call, &waiver->booked, request->has_version, request->version) &&
            rights_check_waiter (call, &fee.to, RIGHT_CORRECT, "number")) {
            fee_void (call, &waiver->booked, i);
            store_and_answer (call, waiver);
        }
        return true;
    }
    call->arena->used = mark;
    return false;
}
