/* What the businesses of a joint booking know of each other, and what each has answered. Shards make no difference.
 *
 * Module: booking/reserve, pure; internal to the services. Ownership: lists live in the call's arena. */
#ifndef MAITRED_NODE_SERVICES_BOOKING_RESERVE_RESERVE_JOINT_H
#define MAITRED_NODE_SERVICES_BOOKING_RESERVE_RESERVE_JOINT_H

#include "node/services/booking/reserve/reserve.h"

struct joint_providers {
    size_t count;
    struct id *list;
};

/* The providers of the whole booking, from either a whole or a part. */
struct joint_providers joint_providers (struct service_call *call, const struct reservation *record);

/* Finds a provider that a change adds to a confirmed booking. False if there is none, or if earlier items go. */
bool joint_find_joined (
    struct service_call *call, const struct reservation *before, const struct reservation *after, struct id *joined);

/* The number of the booking's items that other shards have. */
size_t joint_items_elsewhere (const struct reservation *record);

/* What the whole tells one of its parts about the rest. */
struct reservation_rest joint_rest (struct service_call *call, const struct reservation *whole, const struct id *part);

/* The id that a new part gets, whose first item is of that offer. */
struct id joint_part_id (const struct reservation *whole, const struct id *offer);

/* The same for the wanted item i of a whole that waits; zero unless it is the first in its shard. */
struct id joint_waiting_part (const struct service_call *call, const struct reservation *whole, size_t i);

/* Loads what this shard has of a held or confirmed booking: the whole or a part. False if that is nothing. */
bool joint_load (
    struct service_call *call, const struct id *whole, const struct id *customer, struct reservation *booked);

/* Copies the items of a request for other dates, with the prices that were agreed for their offers in the booking. */
const struct reserve_item *joint_keep_agreed (struct service_call *call, const struct id *booking,
    const struct id *customer, const struct reserve_item *items, size_t count);

/* Gives the basket of a request what providers in this shard have withdrawn from the booking that it replaces. */
void joint_find_withdrawn (struct service_call *call, struct reserve_basket *basket);

/* Copies the items of a move or request. Those that a provider has withdrawn, and that return unchanged, get their agreed price. */
const struct reserve_item *joint_restore_agreed (struct service_call *call, const struct reserve_basket *basket,
    const struct reservation *old, const struct reserve_item *items, size_t count);

/* Replaces the provider's answer, unless that is as new. Returns whether it did. */
bool joint_put_answer (struct service_call *call, struct reservation *record, struct provider_answer answer);

/* Records the same answer for the providers of these items. */
void joint_answer (struct service_call *call, struct reservation *record, const struct reservation *items_of,
    enum answer_kind kind, struct bytes reason);

/* Whether a provider has offered another price, which only reserve.Confirm accepts. */
bool joint_has_offer (const struct reservation *record);

/* What a provider answered before it left is not about the items with which it comes back. The records may be the same. */
void joint_forget_answers (struct service_call *call, const struct reservation *old, struct reservation *moved);
/* Whether the answer is the withdrawal of a provider that is back in the whole, outside that part. */
bool joint_has_returned (struct service_call *call, const struct reservation *whole, const struct id *part,
    const struct provider_answer *answer);

/* For a reply, while the record has all its items: sets `providers`, and leaves the answers that the caller may read. */
void joint_show (struct service_call *call, struct reservation *record, bool whole);

#endif
