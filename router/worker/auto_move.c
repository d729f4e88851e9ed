/* Moves a booking once its request for other dates is approved. The cluster refuses if the customer has to agree. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"

/* The request replaces the booking's items of the same offers. 0 if they are too many together. */
static size_t gather_items (const struct maitred_reservation *booked, const struct maitred_reservation *asked,
    struct maitred_reserve_item items[2 * MAIL_ITEMS_MAX])
{
    size_t count = 0;
    if (booked->items_count > MAIL_ITEMS_MAX || asked->items_count > MAIL_ITEMS_MAX)
        return 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        bool stays = true;
        for (size_t k = 0; k < asked->items_count; k++)
            stays = stays && !maitre_id_equal (&booked->items[i].offer, &asked->items[k].offer);
        if (stays)
            items[count++] = booked->items[i];
    }
    for (size_t i = 0; i < asked->items_count; i++)
        items[count++] = asked->items[i];
    for (size_t i = 0; i < count; i++) { /* only a desk may send these */
        items[i].has_agreed_price_minor = items[i].has_tax_exempt = false;
        items[i].agreed_price_minor = items[i].number = items[i].tax_exempt = 0;
    }
    return count <= MAIL_ITEMS_MAX && booked->more_items_count == 0 ? count : 0;
}

static enum auto_move move_booking (struct run *run, const struct maitred_reservation *asked)
{
    struct maitred_reserve_get_reply *found = NULL;
    struct maitred_reserve_item items[2 * MAIL_ITEMS_MAX];
    enum maitre_status status = maitred_reserve_get (
        run->client, &(struct maitred_reserve_get_request){.reservation = asked->replaces}, NULL, &found);
    if (status != MAITRE_OK)
        return status == MAITRE_NOT_FOUND ? AUTO_MOVE_REFUSED : AUTO_MOVE_FAILED;
    const struct maitred_reservation *booked = &found->reservation;
    const struct maitred_reserve_move_request request = {.reservation = booked->reservation,
        .items = items,
        .items_count = gather_items (booked, asked, items),
        .version = booked->version,
        .automatic = true};
    /* Anybody can name a booking of another shard in a request. */
    const bool is_possible = request.items_count > 0 && maitre_id_equal (&booked->customer, &asked->customer);
    status = is_possible ? maitred_reserve_move (run->client, &request, NULL, NULL) : MAITRE_FAILED_PRECONDITION;
    free (found);
    if (status == MAITRE_OK)
        return AUTO_MOVE_DONE;
    const struct maitre_error *error = maitre_error (run->client);
    const bool may_pass = status == MAITRE_UNAVAILABLE || status == MAITRE_DEADLINE_EXCEEDED ||
                          (status == MAITRE_RESOURCE_EXHAUSTED && error->retry_after_ms > 0) ||
                          (status == MAITRE_ABORTED && strcmp (error->reason, "PRICE_CHANGED") != 0);
    return may_pass ? AUTO_MOVE_FAILED : AUTO_MOVE_REFUSED;
}

enum auto_move auto_move_run (struct run *run, const struct maitre_id *request)
{
    struct maitred_reserve_get_reply *found = NULL;
    if (maitred_reserve_get (
            run->client, &(struct maitred_reserve_get_request){.reservation = *request}, NULL, &found) != MAITRE_OK)
        return AUTO_MOVE_FAILED;
    const struct maitred_reservation *asked = &found->reservation;
    const enum auto_move result = !asked->auto_move                        ? AUTO_MOVE_UNWANTED
                                  : mail_is_current (MAIL_APPROVED, asked) ? move_booking (run, asked)
                                                                           : AUTO_MOVE_REFUSED;
    free (found);
    return result;
}
