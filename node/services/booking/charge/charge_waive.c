/* reserve.WaiveFee: the desk lowers or drops its provider's fees after they were charged. */
#include "node/services/booking/charge/charge.h"

#include "node/services/base/rights.h"
#include "node/services/booking/charge/charge_desk.h"

/* Changes the loaded reservation only. False after refusing. */
static bool waive (struct service_call *call, struct charge_desk *desk)
{
    const struct reserve_waive_fee_request *request = call->request;
    uint64_t most = request->has_amount_minor ? request->amount_minor : UINT64_MAX, waived = 0;
    if (request->has_currency && !bytes_equal (request->currency, desk->booked.currency)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the booking is in another currency; give the amount in that one", "currency");
        return false;
    }
    for (size_t i = 0; i < desk->count; i++) {
        if (!rights_check_waiter (call, &desk->providers[i], RIGHT_CORRECT, "reservation"))
            return false;
        waived += stay_waive (call, &desk->booked, &desk->providers[i], most - waived);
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

void charge_waive_fee_apply (struct service_call *call)
{
    const struct reserve_waive_fee_request *request = call->request;
    struct charge_desk *desk =
        charge_desk_open (call, &request->reservation, request->has_provider ? &request->provider : NULL);
    if (desk == NULL)
        return;
    if (desk->count == 0)
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only a provider's owner and staff waive its fees; ask them, or name its part if it is in another shard",
            request->has_provider ? "provider" : "reservation");
    if (desk->count == 0 || !reserve_has_version (call, &desk->booked, request->has_version, request->version) ||
        !waive (call, desk))
        return;
    charge_desk_store (call, desk);
}
