/* Whoever waits for items of several shards has a waiting part in each other shard, which keeps their place there. */
#include "node/services/accounts/contact/contact.h"
#include "node/services/base/ids.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/booking/txn/txn_part.h"

void txn_queue_describe (
    struct service_call *call, const struct reservation *waiting, struct txn_follow_request *request)
{
    struct txn_news *news = request->news;
    struct txn_waits *waits = &request->waits;
    request->has_waits = true;
    *waits = (struct txn_waits){.customer = waiting->customer,
        .since_ms = waiting->created_ms,
        .guest = waiting->guest,
        .its_turn = waiting->turn_until_ms > 0,
        .items = service_alloc (call, waiting->wanted_count * sizeof *waits->items)};
    for (size_t i = 0; i < waiting->wanted_count; i++)
        if (reserve_parts_shard_of (call, &waiting->wanted[i].offer) == reserve_parts_shard_of (call, &news->to))
            waits->items[waits->items_count++] = waiting->wanted[i];
    if (!waiting->has_whole)
        contact_put_news (waiting, news);
}

static void join (struct service_call *call, const struct txn_news *news, const struct txn_waits *waits)
{
    struct key prepared = key_entity (TABLE_PREPARED, &news->to),
               index = key_pair (TABLE_CUSTOMER_RESERVATION, &waits->customer, &news->to);
    struct reservation part = {.reservation = news->to,
        .customer = waits->customer,
        .actor = waits->customer,
        .created_ms = waits->since_ms,
        .items = waits->items,
        .items_count = waits->items_count,
        .has_guest = waits->guest,
        .guest = waits->guest,
        .stage = RESERVE_STAGE_WAITING,
        .has_whole = true,
        .whole = news->from,
        .has_rest = news->has_rest,
        .rest = news->rest};
    if (part.items_count == 0 || service_exists (call, &prepared) ||
        !ids_is_free (call, &news->to, ID_KIND_RESERVATION) || !waiting_begin_part (call, &part))
        return;
    (void) contact_take_news (call, news, &part);
    reserve_enter (call, &part, RESERVE_STATE_RELEASED, &news->actor);
    reserve_store (call, &part);
    service_mark (call, &index);
    reserve_index (call, &part.reservation, NULL, 0, part.items, part.items_count);
    hold_add (call, &part);
    reserve_parts_report (call, &part); /* the whole may have left meanwhile */
}

static bool is_waiting_part (const struct service_call *call, const struct reservation *whole, const struct id *id)
{
    for (size_t i = 0; i < whole->wanted_count; i++) {
        const struct id part = joint_waiting_part (call, whole, i);
        if (id_equal (&part, id))
            return true;
    }
    return false;
}

/* A turn spreads to all shards or ends in all. It goes with the news, so that it comes after the cancellation that caused it.
 * A part that agrees says nothing. */
static void follow_turn (struct service_call *call, struct reservation *here, bool its_turn)
{
    if (its_turn == (here->turn_until_ms > 0))
        return;
    if (!its_turn)
        waiting_end_turn (call, here);
    else if (!waiting_begin_turn (call, here) && here->has_whole)
        reserve_parts_report (call, here);
    reserve_parts_pass_on (call, here);
}

void txn_queue_hear (
    struct service_call *call, const struct txn_news *news, const struct txn_waits *sender, struct reservation *here)
{
    bool waits = here != NULL && here->stage == RESERVE_STAGE_WAITING;
    if (here == NULL && sender != NULL) {
        join (call, news, sender);
    } else if (sender != NULL && !here->has_whole) {
        if (!waits)
            reserve_parts_tell_one (call, &news->to, &news->from);
        else
            follow_turn (call, here, sender->its_turn);
    } else if (waits && sender != NULL) {
        if (contact_take_news (call, news, here))
            reserve_store_update (call, here);
        follow_turn (call, here, sender->its_turn);
    } else if (waits &&
               (here->has_whole ? id_equal (&here->whole, &news->from) : is_waiting_part (call, here, &news->from))) {
        waiting_end (call, here, &news->actor);
    }
}
