/* units.Block and Unblock. A block is an occupant that cannot be moved, and lowers its offer's capacity. */
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/units/resource.h"

static bool open_unit (
    struct service_call *call, const struct id *offer, struct bytes name, struct offer_head *head, uint32_t *number)
{
    struct unit unit;
    if (!unit_calls_open_offer (call, offer, RIGHT_BOOKINGS, head) ||
        !unit_calls_find (call, &head->provider, name, "unit", &unit, number))
        return false;
    if (id_equal (&unit.offer, offer))
        return true;
    service_refuse_field (
        call, STATUS_NOT_FOUND, "NO_UNIT", "this unit belongs to another offer; check the offer", "unit");
    return false;
}

static struct key block_key (const struct unit_block *block, uint32_t number)
{
    return units_period_key (TABLE_UNIT_BLOCK, &block->offer, number, block->first + block->count - 1);
}

static struct units_stay *add_block (struct units_board *board, const struct unit_block *block)
{
    struct units_occupant occupant = {
        .begin = block->first, .end = block->first + block->count, .flags = UNITS_FLAG_BLOCK};
    return units_board_add (board, &occupant);
}

/* ---- Block */

static bool check_period (
    struct service_call *call, struct units_board *board, uint32_t number, const struct unit_block *block)
{
    uint64_t end = block->first + block->count;
    struct refusal refusal = {.has_offer = true, .offer = block->offer, .has_bucket = true};
    struct counter_shortage shortage;
    struct units_occupant other;
    if (end - 1 > BUCKET_NUMBER_MAX) {
        service_refuse_field (
            call, STATUS_OUT_OF_RANGE, "OUT_OF_RANGE", "the block ends too far ahead; check its dates", "first");
        return false;
    }
    for (uint64_t from = block->first;
         units_occupant_next (call, &block->offer, number, from, &other) && other.begin < end; from = other.end) {
        if ((other.flags & UNITS_FLAG_BLOCK) == 0)
            continue;
        refusal.bucket = other.begin > block->first ? other.begin : block->first;
        service_refuse (call, STATUS_FAILED_PRECONDITION, "BLOCK_OVERLAPS",
            "the unit is already blocked for a part of that time; remove that block first, or choose other dates",
            &refusal);
        return false;
    }
    if (counter_can_block (call, &board->head, block->first, block->count, &shortage))
        return true;
    refusal.bucket = shortage.bucket;
    refusal.has_limit = true;
    refusal.limit = shortage.limit;
    service_refuse (call, STATUS_FAILED_PRECONDITION, "BELOW_COMMITTED",
        "every unit of the offer is booked then; upgrade, move or cancel a booking first, or allow overbooking",
        &refusal);
    return false;
}

void units_block_apply (struct service_call *call)
{
    const struct units_block_request *request = call->request;
    struct units_block_reply reply = {.block = {.unit = request->unit,
                                          .offer = request->offer,
                                          .first = request->first,
                                          .count = request->has_count ? request->count : 1,
                                          .reason = request->reason}};
    const struct unit_block *block = &reply.block;
    struct offer_head head;
    uint32_t number;
    if (!open_unit (call, &request->offer, request->unit, &head, &number))
        return;
    struct units_change *change = units_change_new (call);
    struct units_board *board = units_board_of (change, &head.offer);
    struct units_set unit = units_set_of (number);
    if (!check_period (call, board, number, block))
        return;
    if (board->resources != NULL)
        board->resources->blocked = unit;
    if (!units_place (add_block (board, block), &unit)) {
        unit_calls_refuse_taken (call, &change->problem,
            board->resources != NULL
                ? "a booking of this or another offer takes the unit then, buffers included; move that booking first"
                : "the unit has a stay then that is locked, has begun, or fits in no other unit; move that stay first");
        return;
    }
    struct key key = block_key (block, number);
    service_store (call, &key, &unit_block_type, block);
    struct counter_run run = {head.offer, COUNTER_RUN_BLOCKED, 1, block->first, block->count};
    reply.moved = inventory_move (call, &(struct inventory_change){.wanted = {1, &run}, .arrangement = change});
    service_reply_ok (call, &units_block_reply_type, &reply);
}

/* ---- Unblock */

void units_unblock_apply (struct service_call *call)
{
    const struct units_unblock_request *request = call->request;
    struct units_block_reply reply = {0};
    struct units_occupant occupant;
    struct unit_block kept;
    struct offer_head head;
    uint32_t number;
    if (!open_unit (call, &request->offer, request->unit, &head, &number))
        return;
    if (!units_occupant_next (call, &head.offer, number, request->bucket, &occupant) ||
        occupant.begin > request->bucket || (occupant.flags & UNITS_FLAG_BLOCK) == 0) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_BLOCK", "the unit is not blocked at that time; check the plan", "bucket");
        return;
    }
    struct key key = units_period_key (TABLE_UNIT_BLOCK, &head.offer, number, occupant.end - 1);
    if (!service_load (call, &key, &unit_block_type, &kept)) {
        service_damage (call);
        return;
    }
    struct units_change *change = units_change_new (call);
    struct units_board *board = units_board_of (change, &head.offer);
    kept.count = request->keep_earlier ? request->bucket - kept.first : 0;
    reply.block = kept;
    reply.block.unit = request->unit;
    reply.block.first = kept.first + kept.count;
    reply.block.count = occupant.end - reply.block.first;
    units_board_lift (units_board_add_stored (board, &occupant));
    units_board_time (board);
    units_board_note_room (
        board, reply.block.first < board->past_before ? reply.block.first : board->past_before, UINT64_MAX);
    service_remove (call, &key);
    if (kept.count > 0) {
        units_board_put (add_block (board, &kept), &occupant.units);
        key = block_key (&kept, number);
        service_store (call, &key, &unit_block_type, &kept);
    }
    struct counter_run run = {head.offer, COUNTER_RUN_BLOCKED, 1, reply.block.first, reply.block.count};
    (void) inventory_move (call, &(struct inventory_change){.held = {1, &run}, .arrangement = change});
    service_reply_ok (call, &units_block_reply_type, &reply);
}
