/* Whom a desk looks for in its list of reservations: by a day, or by a word.
 *
 * Room: node/services/booking/reserve, pure; internal to the services. The indexes of reserve_lookup.h only narrow the
 * search: this decides whether a reservation is in the list.
 */
#ifndef MAITRED_NODE_SERVICES_RESERVE_RESERVE_FIND_H
#define MAITRED_NODE_SERVICES_RESERVE_RESERVE_FIND_H

#include "node/services/booking/reserve/reserve.h"
#include "schemas/generated/catalog.h"
#include "schemas/zone/zone.h"

struct reserve_find {
    const struct reserve_list_request *request;
    bool by_days;
    uint64_t first_day, last_day; /* with by_days: in the provider's calendar, both included */
    struct provider provider;
};

/* False after refusing (BAD_FILTER, BAD_RANGE) filters that cannot be applied. */
bool reserve_find_open (
    struct service_call *call, const struct reserve_list_request *request, struct reserve_find *find);

/* Whether the row, as the caller may see it, is one of those. */
bool reserve_find_fits (struct service_call *call, const struct reserve_find *find, const struct reservation *row);

bool reserve_find_is_in_house (const struct reservation *row);

/* Visits those of the provider's reservations that the word may match. Order and cursor are those of service_list. False,
 * with nothing visited, if no index helps. */
struct reserve_walk;
bool reserve_find_walk (
    struct service_call *call, struct reserve_walk *walk, const struct id *provider, struct bytes word);

#endif
