/* What a backup says of bookings over several shards. Each shard was saved at a moment of its own, so that one may have a side of which the
 * other does not know, or is at another version of it. Here all of it becomes news again: the shards tell each other once they run,
 * a part that is not there is made anew where it still fits, and who takes something for standing of which there is nothing is told
 * so (txn_follow.c). Nothing stays half, and unsaid.
 */
#include "node/services/booking/txn/txn_part.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/base/ids.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/billing/numbering.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/txn/txn_recovery.h"
#include "node/services/inventory/units/load.h"

#define ROWS_A_TIME 256

struct found {
    struct arena *arena;
    struct id ids[ROWS_A_TIME], last;
    size_t count;
};

static bool visit (void *argument, struct bytes key, struct bytes value)
{
    struct found *found = argument;
    struct reservation row;
    size_t mark = found->arena->used;
    if (!key_read_id (key, 1, &found->last))
        return false;
    if (codec_decode (&reservation_type, value, CODEC_STRICT, found->arena, &row, NULL) == STATUS_OK &&
        row.state < RESERVE_STATE_RELEASED && (row.has_whole || row.has_parts))
        found->ids[found->count++] = found->last;
    found->arena->used = mark;
    return found->count < ROWS_A_TIME;
}

/* The versions of before the save may be ahead of those that come now. */
static void tell_again (struct service_call *call, const struct id *id)
{
    struct reservation row;
    struct key key = key_entity (TABLE_RESERVATION, id);
    if (!service_load (call, &key, &reservation_type, &row))
        return; /* the next apply says so */
    row.followed = row.rest.version = 0;
    for (size_t i = 0; i < row.parts_count; i++) {
        row.parts[i].has_version = true;
        row.parts[i].version = 0;
    }
    reserve_put (call, &row);
    reserve_parts_tell (call, &row);
}

void txn_remake (struct service_call *call, const struct txn_news *news, const struct reservation_part *taken)
{
    struct counter_shortage shortage;
    struct reservation part = {.reservation = news->to,
        .state = news->state,
        .customer = news->customer,
        .items = taken->items,
        .items_count = taken->items_count,
        .prices_minor = taken->prices_minor,
        .prices_minor_count = taken->prices_minor_count,
        .has_rates = taken->has_rates,
        .rates = taken->rates,
        .rates_count = taken->rates_count,
        .has_lines = taken->has_lines,
        .lines = taken->lines,
        .lines_count = taken->lines_count,
        .has_freed = taken->has_freed,
        .freed = taken->freed,
        .freed_count = taken->freed_count,
        .total_minor = taken->total_minor,
        .currency = taken->currency,
        .created_ms = call->time_ms,
        .has_hold_expires_ms = news->has_hold_expires_ms,
        .hold_expires_ms = news->hold_expires_ms,
        .actor = news->customer,
        .has_whole = true,
        .whole = news->from,
        .has_rest = news->has_rest,
        .rest = news->rest,
        .has_followed = true,
        .followed = news->version};
    if ((part.state != RESERVE_STATE_HELD && part.state != RESERVE_STATE_CONFIRMED) ||
        part.prices_minor_count != part.items_count || (taken->has_stages && taken->stages_count != part.items_count) ||
        !ids_is_free (call, &part.reservation, ID_KIND_RESERVATION))
        return;
    struct counter_plan *plan = counter_plan_new (call, &part.customer);
    for (size_t i = 0; i < part.items_count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &part.items[i].offer, &head))
            return; /* it is younger than this shard's backup */
    }
    if (taken->has_stages) /* who has not answered yet still has to */
        reserve_stages_put (&part, taken->stages);
    const struct reservation described = part;
    reserve_freed_keep (call, &described, &part);
    struct units_problem problem;
    if (!reserve_plan_items (call, plan, &part, 1) || load_plan_stock (plan, &shortage) != COUNTER_FITS ||
        (!reserve_units_fit (call, &part, &problem) && problem.verdict == UNITS_RESOURCE_TAKEN))
        return;
    part.state = 0;
    (void) contact_take_news (call, news, &part);
    part.has_terms = true;
    stay_sell (call, &part);
    stay_cancel_part (call, &part, news->fee_minor);
    reserve_enter (call, &part, (enum reserve_state) news->state, &news->actor);
    reserve_store (call, &part);
    struct key key = key_pair (TABLE_CUSTOMER_RESERVATION, &part.customer, &part.reservation);
    service_mark (call, &key);
    reserve_index (call, &part.reservation, NULL, 0, part.items, part.items_count);
    reserve_parts_report (call, &part); /* who has moved it away since says so */
}

void services_restored (const struct services_config *config, struct state *state, uint64_t index, struct arena *arena)
{
    struct services_reply reply = {0};
    struct deleted_view view;
    struct service_call call = {
        .config = config, .state = deleted_view_open (&view, state), .arena = arena, .reply = &reply, .index = index};
    struct service_meta meta;
    struct found found = {.arena = arena, .count = ROWS_A_TIME};
    if (!outcomes_meta_load (state, &meta))
        return;
    call.rules = meta.rules;
    numbering_restart (&call);
    txn_recovery_forget (&call);
    while (found.count == ROWS_A_TIME) {
        struct key from = key_entity (TABLE_RESERVATION, &found.last), to = key_table (TABLE_RESERVATION);
        key_bytes (&from, BYTES_LITERAL ("\0")); /* behind it */
        key_after_prefix (&to);
        found.count = 0;
        state_scan (state, key_of (&from), key_of (&to), false, visit, &found);
        for (size_t i = 0; i < found.count; i++) {
            size_t mark = arena->used;
            tell_again (&call, &found.ids[i]);
            arena->used = mark;
        }
    }
}
