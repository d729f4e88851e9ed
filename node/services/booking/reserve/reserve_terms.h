/* What a quote, a search result and a reservation say about its terms, including the parts in other shards.
 *
 * Module: node/services/booking/reserve, pure; internal to the services. Results live in the call's arena.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_TERMS_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_TERMS_H

#include "node/services/booking/reserve/reserve.h"

struct reserve_conditions {
    uint64_t deposit_minor, no_show_minor;
    struct reserve_cancel_period *periods; /* none if the customer cannot cancel */
    size_t periods_count;
};

struct reserve_conditions reserve_terms_conditions (struct service_call *call, const struct reservation *booked);

#endif
