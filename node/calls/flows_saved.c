/* auth.SaveBooking: the key must open the booking now. The user's shard gets its customer from here, whatever the client sent. */
#include "node/calls/flows_internal.h"
#include "schemas/generated/reserve.h"

static void refuse (struct flow *flow)
{
    call_refuse (flow->calls, flow->call, STATUS_NOT_FOUND, "NO_RESERVATION",
        "this key opens no such booking or order; use the link in its latest mail", 0);
}

static void booking_read (struct flow *flow)
{
    struct save_booking_request *request = &flow->request.save;
    const struct identity_claims *guest = &flow->guest;
    struct reserve_guest_key_reply present = {0};
    if (!flow->refused && !flow_read (flow, &reserve_guest_key_reply_type, &present))
        return;
    bool is_mail_link = !id_is_zero (&guest->session);
    if (flow->refused || !id_equal (&present.customer, &guest->principal) ||
        (is_mail_link &&
            (!id_equal (&guest->session, &request->booking) || guest->issued_ms != present.readdressed_ms))) {
        refuse (flow);
        return;
    }
    request->has_key = false;
    request->has_customer = true;
    request->customer = present.customer;
    request->has_readdressed_ms = present.has_readdressed_ms;
    request->readdressed_ms = present.readdressed_ms;
    flow_pass (flow, flow_finish);
}

void flow_save_booking (struct flow *flow)
{
    struct save_booking_request *request = &flow->request.save;
    request->has_customer = false;
    if (!request->has_key)
        flow_pass (flow, flow_finish);
    else if (identity_token_verify (flow->calls->identity, request->key, clock_wall_ms (), &flow->guest, NULL) !=
                 STATUS_OK ||
             flow->guest.kind != PRINCIPAL_KIND_GUEST)
        refuse (flow);
    else
        flow_ask (flow, METHOD_NUMBER_RESERVE_GUEST_KEY,
            &(struct reserve_guest_key_request){.reservation = request->booking}, "NO_RESERVATION", booking_read);
}
