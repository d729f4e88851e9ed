/* The mistake: each attempt has new ids. After a timeout or a crash, the couple's own booking makes the day look sold
 * out, and they get the next day as well. */
#include "planner.h"

#define ATTEMPTS_MAX 60

enum maitre_status planner_book (
    struct maitre *client, struct maitred_reserve_create_request booking, const char *name, uint64_t since_ms)
{
    struct maitre_call_options options = {.deadline_ms = PLANNER_DEADLINE_MS};
    (void) name;
    (void) since_ms;
    for (int attempt = 1;; attempt++) {
        booking.reservation = maitre_id_beside (client, &booking.items[0].offer);
        enum maitre_status status = maitred_reserve_create (client, &booking, &options, NULL);
        if ((status != MAITRE_UNAVAILABLE && status != MAITRE_DEADLINE_EXCEEDED) || attempt == ATTEMPTS_MAX)
            return status;
    }
}
