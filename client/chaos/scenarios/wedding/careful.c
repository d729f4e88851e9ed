/* The ids follow from the couple and the day. So after a timeout or a crash, the cluster recognises the request and
 * repeats its first answer. */
#include "planner.h"

enum maitre_status planner_book (
    struct maitre *client, struct maitred_reserve_create_request booking, const char *name, uint64_t since_ms)
{
    booking.reservation = maitre_id_derive (since_ms, &booking.items[0].offer, name);
    struct maitre_retry_state retry = {
        .options = {.deadline_ms = PLANNER_DEADLINE_MS, .request_id = booking.reservation}};
    enum maitre_status status;
    do
        status = maitred_reserve_create (client, &booking, &retry.options, NULL);
    while (maitre_retry (client, &retry, status));
    return status;
}
