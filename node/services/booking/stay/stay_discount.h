/* A fixed discount is given once. What has lowered a fee does not pass to the remaining nights, and none of it pays their
 * cancellation charges.
 *
 * Module: node/services/booking/stay, pure; internal to that folder.
 */
#ifndef MAITRED_NODE_SERVICES_STAY_STAY_DISCOUNT_H
#define MAITRED_NODE_SERVICES_STAY_STAY_DISCOUNT_H

#include "node/services/booking/stay/commitment.h"
#include "node/services/pricing/pricing.h"

/* `changed` has the stays `after` and its full discount. Returns its stays with the discount that is left. */
struct stay_list *stay_discount_lower (const struct commitment_change *change, const struct pricing_input *input,
    struct stay_list *after, struct reservation *changed);

/* Gives back the discount that the waived fees had counted. */
void stay_discount_restore (const struct commitment_change *waiver, struct reservation *booked);

#endif
