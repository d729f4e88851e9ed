/* Guests' bookings and orders that a user has added to their account. The booking keeps its customer. The account stores
 * what the link in its mails says, and node/identity signs that again for each list, so no secret is stored. */
#include "node/services/accounts/auth/auth.h"

/* With room for one more. */
struct saved_bookings auth_load_saved (struct service_call *call, const struct id *user)
{
    struct key key = key_entity (TABLE_SAVED_BOOKINGS, user);
    struct saved_bookings all = {0};
    (void) service_load (call, &key, &saved_bookings_type, &all);
    all.bookings = service_clone (call, all.bookings, all.bookings_count, 1, sizeof *all.bookings);
    return all;
}

/* False after refusing. */
static bool is_caller (struct service_call *call, const struct id *user)
{
    struct key key = key_entity (TABLE_USER_ID, user);
    if (!id_equal (user, &call->principal.id) || !service_exists (call, &key))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only its user has an account's saved bookings; log in, and name your own id", "user");
    return !call->answered;
}

/* The node has verified the key, and has put the customer in its place (node/calls/flows_saved.c). */
void auth_save_booking_apply (struct service_call *call)
{
    const struct save_booking_request *request = call->request;
    struct key key = key_entity (TABLE_SAVED_BOOKINGS, &request->user);
    if (!is_caller (call, &request->user))
        return;
    struct saved_bookings all = auth_load_saved (call, &request->user);
    size_t count = 0;
    for (size_t i = 0; i < all.bookings_count; i++)
        if (!id_equal (&all.bookings[i].booking, &request->booking))
            all.bookings[count++] = all.bookings[i];
    if (request->has_customer)
        all.bookings[count++] = (struct saved_booking){.booking = request->booking,
            .is_order = request->is_order,
            .customer = request->customer,
            .has_readdressed_ms = request->has_readdressed_ms,
            .readdressed_ms = request->readdressed_ms};
    all.bookings_count = count;
    if (count > SAVED_BOOKINGS_BOOKINGS_COUNT_MAX) {
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "an account can have 100 saved bookings; remove one first",
            &(struct refusal){.has_limit = true, .limit = SAVED_BOOKINGS_BOOKINGS_COUNT_MAX});
        return;
    }
    if (count > 0)
        service_store (call, &key, &saved_bookings_type, &all);
    else
        service_remove (call, &key);
    service_reply_ok (call, &empty_type, &(struct empty){0});
}

void auth_list_saved_read (struct service_call *call)
{
    const struct get_user_request *request = call->request;
    if (!is_caller (call, &request->user))
        return;
    struct saved_bookings all = auth_load_saved (call, &request->user);
    service_reply_ok (call, &saved_bookings_type, &all);
}
