/* auth.GetContact, reserve.Update and order.Update. An update makes a new version and an event, but no history entry. */
#include "node/services/accounts/person/person.h"

#include "node/services/accounts/auth/auth.h"
#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_guests.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/ordering/order/order.h"

void person_get_contact_read (struct service_call *call)
{
    const struct get_contact_request *request = call->request;
    struct key key = key_entity (TABLE_USER_ID, &request->user);
    struct user_record user;
    struct bytes login;
    if (!service_is_operator (call) && !id_equal (&request->user, &call->principal.id)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the user and operators read a profile; name your own id", "user");
        return;
    }
    if (!state_get (call->state, key_of (&key), &login) || !auth_load_user (call, service_copy (call, login), &user)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_USER", "there is no such user; check the id", "user");
        return;
    }
    const struct profile *profile = &user.profile;
    struct contact contact = {.has_name = (profile->has_name || user.has_display_name) &&
                                          !(user.has_identity && alias_looks_like_email (profile->name)),
        .name = profile->has_name ? profile->name : user.display_name,
        .has_telephone = profile->has_telephone,
        .telephone = profile->telephone,
        .has_email = profile->has_email,
        .email = profile->email,
        .has_language = profile->has_language,
        .language = profile->language};
    service_reply_ok (call, &get_contact_reply_type, &(struct get_contact_reply){.contact = contact_usable (&contact)});
}

/* One provider must not redirect the mails of a joint booking: their link opens all of it. False after refusing. */
static bool may_correct (
    struct service_call *call, const struct reservation *reservation, const struct reserve_part *part)
{
    bool only_provider = part->items == (UINT32_C (1) << reservation->items_count) - 1 && !reservation->has_parts &&
                         !reservation->has_wanted;
    if (!reservation->has_whole && (part->whole || only_provider))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "the contact of a booking with several providers is corrected on the whole booking; ask the customer or an "
        "operator",
        "contact");
    return false;
}

/* False after refusing. */
static bool may_resend (struct service_call *call, const struct reservation *booked)
{
    if (!reserve_has_right (call, booked->items, booked->items_count, RIGHT_BOOKINGS) || booked->has_whole)
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the desk of the booking's first provider sends its confirmation again; ask there", "resend");
    else if (booked->state != RESERVE_STATE_CONFIRMED && booked->stage != RESERVE_STAGE_REQUESTED)
        reserve_refuse_state (call, booked);
    return !call->answered;
}

void person_update_reservation_apply (struct service_call *call)
{
    const struct reserve_update_request *request = call->request;
    struct contact change = request->contact;
    struct contact_metadata metadata;
    struct reservation reservation;
    struct reserve_part part;
    if (!reserve_open_part (call, &request->reservation, &reservation, &part) ||
        !reserve_has_version (call, &reservation, request->has_version, request->version) ||
        (request->resend && !may_resend (call, &reservation)) ||
        (request->has_contact && (!may_correct (call, &reservation, &part) || !contact_check (call, &change))))
        return;
    struct id party = contact_metadata_reservation_party (call, &reservation);
    if (!contact_metadata_plan (
            call, &reservation.reservation, &party, request->metadata, request->metadata_count, false, &metadata))
        return;
    if (request->has_guests) {
        const struct guest_list list = {.guests = request->guests, .guests_count = request->guests_count};
        if (!rights_check_waiter (call, &party, RIGHT_REGISTER, "guests") ||
            !contact_guests_check (call, &reservation, &party, &list))
            return;
        contact_guests_store (call, &reservation.reservation, &party, &list);
    }
    call->resends = request->resend;
    if (contact_correct_reservation (call, &change, &reservation) || metadata.changed || request->has_guests ||
        request->resend) {
        contact_metadata_commit (call, &metadata);
        reserve_store_update (call, &reservation);
    }
    reserve_answer (call, &reservation);
}

static bool may_update (struct service_call *call, const struct order *order, unsigned parts)
{
    const struct order_update_request *request = call->request;
    if ((parts & (ORDER_PART_CUSTOMER | ORDER_PART_PROVIDER | ORDER_PART_OPERATOR)) == 0) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the customer and the provider change an order's contact and metadata; ask one of them", "order");
        return false;
    }
    if (request->has_address && order->address.len == 0) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "this order has no address to correct; place a new order for a delivery", "address");
        return false;
    }
    if (request->has_address && order->state != ORDER_STATE_PLACED &&
        (parts & (ORDER_PART_PROVIDER | ORDER_PART_OPERATOR)) == 0) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            "only the provider corrects the address once it has answered the order; ask the provider", "address");
        return false;
    }
    if (!request->has_version || request->version == order->version)
        return true;
    struct refusal refusal = {.has_state = true, .state = order->state, .has_version = true, .version = order->version};
    service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
        "the order has changed since you read it; read it again, then decide", &refusal);
    return false;
}

void person_update_order_apply (struct service_call *call)
{
    const struct order_update_request *request = call->request;
    struct contact change = request->contact;
    struct contact_metadata metadata;
    struct order order;
    unsigned parts = 0;
    if (!order_open (call, &request->order, &order, &parts) || !may_update (call, &order, parts) ||
        !contact_check (call, &change))
        return;
    struct id party = contact_metadata_order_party (call, &order);
    if (!contact_metadata_plan (
            call, &order.order, &party, request->metadata, request->metadata_count, false, &metadata))
        return;
    bool has_new_address = request->has_address && !bytes_equal (request->address, order.address);
    if (has_new_address)
        order.address = request->address;
    if (contact_correct_order (call, &change, &order) || has_new_address || metadata.changed) {
        contact_metadata_commit (call, &metadata);
        order.has_updates = true;
        order.updates++;
        order.version++;
        order_store (call, &order);
    }
    order_reply (call, &order);
}
