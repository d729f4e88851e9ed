#include "node/services/catalog/catalog_zone_closed.h"

#include "node/services/base/rows.h"
#include "node/services/base/trial/draft.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/gate/blocks.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/schedule.h"

#define BLOCKS_MAX 100 /* that are moved; further ones stay, with a warning */
#define OFFERS_MAX 100 /* whose closures are */

static bool is_shifted (const struct zone_closed *closed, uint64_t time_s)
{
    return zone_local (closed->before, (int64_t) time_s) != zone_local (closed->after, (int64_t) time_s);
}

static void lift_block (
    struct service_call *draft, struct zone_closed *closed, const struct offer_head *head, const struct key *key)
{
    const size_t mark = draft->arena->used;
    struct unit_block block;
    const uint32_t unit = bytes_get_u32 (key->b + 1 + ID_SIZE);
    uint64_t first;
    if (!service_load (draft, key, &unit_block_type, &block) ||
        calendar_start_s (head, block.first + block.count) <= draft->time_ms / 1000 ||
        !is_shifted (closed, calendar_start_s (head, block.first))) {
        draft->arena->used = mark;
        return;
    }
    const int64_t local_s = zone_local (closed->before, (int64_t) calendar_start_s (head, block.first));
    if (!closed->keeps_local_time || closed->count == BLOCKS_MAX ||
        !schedule_bucket_at (head, closed->after, local_s, &first)) {
        closed->left++;
        draft->arena->used = mark;
        return;
    }
    const size_t loaded = draft->arena->used;
    blocks_remove (draft, unit, &block, block.first);
    block.first = first;
    closed->blocks[closed->count++] = (struct zone_block){unit, block};
    draft->arena->used = loaded;
}

void catalog_zone_lift (struct service_call *draft, struct zone_closed *closed)
{
    closed->blocks = service_alloc (draft, BLOCKS_MAX * sizeof *closed->blocks);
    for (struct id offer = {{0}}; counter_next_offer (draft, closed->provider, TABLE_UNIT_BLOCK, &offer);) {
        const struct offer_head head = offer_head_of (draft, &offer);
        for (struct key at = {.len = 0}; zone_on_clock (calendar_bucket_s (&head)) && !draft->answered &&
                                         draft_has_room (draft) &&
                                         rows_next (draft->state, key_entity (TABLE_UNIT_BLOCK, &offer), &at);)
            lift_block (draft, closed, &head, &at);
    }
}

static uint64_t shift_ms (const struct zone_closed *closed, uint64_t time_ms)
{
    return days_local_ms (closed->after, zone_local (closed->before, (int64_t) (time_ms / 1000))) + time_ms % 1000;
}

/* Returns whether it has moved any. */
static bool shift_closures (struct service_call *draft, struct zone_closed *closed, struct offer *offer, bool may_move)
{
    const bool follows = may_move && (closed->keeps_local_time || offer->bucket_kind == BUCKET_KIND_NIGHT);
    bool moves = false;
    for (struct offer_closure *closure = offer->closures;
         closure != NULL && closure < offer->closures + offer->closures_count; closure++) {
        const uint64_t starts_ms = shift_ms (closed, closure->starts_ms), ends_ms = shift_ms (closed, closure->ends_ms);
        if (closure->ends_ms <= draft->time_ms ||
            (!is_shifted (closed, closure->starts_ms / 1000) && !is_shifted (closed, closure->ends_ms / 1000)))
            continue;
        if (!follows || starts_ms >= ends_ms) {
            closed->left++;
            continue;
        }
        closure->starts_ms = starts_ms;
        closure->ends_ms = ends_ms;
        moves = true;
    }
    return moves;
}

void catalog_zone_restore (struct service_call *draft, struct zone_closed *closed)
{
    const size_t mark = draft->arena->used;
    size_t moved = 0;
    for (size_t i = 0; i < closed->count && draft_has_room (draft); i++, draft->arena->used = mark) {
        const struct zone_block *one = &closed->blocks[i];
        const struct offer_head head = offer_head_of (draft, &one->block.offer);
        struct units_occupant other;
        const bool is_blocked = units_occupant_next (draft, &head.offer, one->unit, one->block.first, &other) &&
                                other.begin < one->block.first + one->block.count &&
                                (other.flags & UNITS_FLAG_BLOCK) != 0;
        if (is_blocked || !blocks_fit_stock (draft, &head, &one->block, &(struct counter_shortage){0}) ||
            !blocks_add (draft, one->unit, &one->block, &(struct units_problem){0}, &(size_t){0})) {
            service_refuse_field (draft, STATUS_FAILED_PRECONDITION, "ZONE_SHIFTS_BOOKINGS",
                "a block cannot keep its local time, because its unit is taken then; remove that block first",
                "bookings_keep");
            return;
        }
    }
    for (struct key at = {.len = 0};
         !draft->answered && rows_next (draft->state, key_entity (TABLE_PROVIDER_OFFER, closed->provider), &at);
         draft->arena->used = mark) {
        const struct id id = rows_last_id (&at);
        struct offer offer;
        if ((offer_head_of (draft, &id).features & OFFER_HAS_RESTRICTIONS) == 0 ||
            !catalog_offer_load (draft, &id, &offer) || !shift_closures (draft, closed, &offer, moved < OFFERS_MAX))
            continue;
        if (!draft_has_room (draft))
            return;
        moved++;
        catalog_offer_touch (draft, &offer);
        catalog_offer_store (draft, &offer);
    }
}
