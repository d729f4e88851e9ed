#include "node/services/inventory/gate/blocks.h"

#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/units_board.h"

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

bool blocks_fit_stock (struct service_call *call, const struct offer_head *head, const struct unit_block *block,
    struct counter_shortage *shortage)
{
    const struct load_view view = {
        .claims.kinds = claim_view_of (call).kinds & CLAIMS_OF_GUESTS, .is_exact = true, .without_quota = true};
    const struct range buckets = {block->first, block->first + block->count};
    for (uint64_t at = buckets.begin; at < buckets.end; at = load_page_of (at).end) {
        const struct range part = range_common (buckets, load_page_of (at));
        struct counter_page page;
        struct load loads[COUNTER_PAGE_BUCKETS];
        counter_page_load (call, &head->offer, (uint32_t) (at / COUNTER_PAGE_BUCKETS), &page);
        for (uint64_t bucket = part.begin; bucket < part.end; bucket++)
            page.blocked[bucket % COUNTER_PAGE_BUCKETS]++;
        load_stock (call, head, &page, part, &view, NULL, loads);
        for (uint64_t bucket = part.begin; bucket < part.end; bucket++) {
            const unsigned i = bucket % COUNTER_PAGE_BUCKETS;
            *shortage = (struct counter_shortage){.bucket = (uint32_t) bucket,
                .limit = (uint32_t) (counter_page_total (&page, head, i) - loads[i].stock_left)};
            if (loads[i].stock_left < 0)
                return false;
        }
    }
    return true;
}

bool blocks_add (struct service_call *call, uint32_t number, const struct unit_block *block,
    struct units_problem *problem, size_t *moved)
{
    const struct key key = block_key (block, number);
    const struct units_set unit = units_set_of (number);
    struct counter_run run = {block->offer, COUNTER_RUN_BLOCKED, 1, block->first, block->count};
    struct units_change *change = units_change_new (call);
    struct units_board *board = units_board_of (change, &block->offer);
    if (board->resources != NULL)
        board->resources->blocked = unit;
    if (!units_place (add_block (board, block), &unit)) {
        *problem = change->problem;
        return false;
    }
    service_store (call, &key, &unit_block_type, block);
    *moved = inventory_move (call, &(struct inventory_change){.wanted = {1, &run}, .arrangement = change});
    return true;
}

void blocks_remove (struct service_call *call, uint32_t number, const struct unit_block *block, uint64_t from)
{
    const struct units_occupant stored = {.begin = block->first,
        .end = block->first + block->count,
        .flags = UNITS_FLAG_BLOCK,
        .units = units_set_of (number)};
    struct counter_run run = {block->offer, COUNTER_RUN_BLOCKED, 1, from, stored.end - from};
    struct units_change *change = units_change_new (call);
    struct units_board *board = units_board_of (change, &block->offer);
    struct key key = block_key (block, number);
    struct unit_block kept = *block;
    kept.count = from - block->first;
    units_board_lift (units_board_add_stored (board, &stored));
    units_board_time (board);
    units_board_note_room (board, from < board->past_before ? from : board->past_before, UINT64_MAX);
    service_remove (call, &key);
    if (kept.count > 0) {
        units_board_put (add_block (board, &kept), &stored.units);
        key = block_key (&kept, number);
        service_store (call, &key, &unit_block_type, &kept);
    }
    (void) inventory_move (call, &(struct inventory_change){.held = {1, &run}, .arrangement = change});
}
