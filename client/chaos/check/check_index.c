/* What is known of a history before it is judged: whose ids and things come up again, and what was refused late.
 */
#include <stdlib.h>

#include "schemas/runtime/assert.h"
#include "client/chaos/check/check.h"

static void *zeros (size_t count, size_t size)
{
    void *memory = calloc (count + 1, size);
    maitre_assert (memory != NULL);
    return memory;
}

static void note_customer (struct check_world *world, uint32_t customer, uint32_t entity)
{
    for (uint32_t at = world->theirs[customer]; at != 0; at = world->theirs_next[at - 1])
        if (world->theirs_entity[at - 1] == entity)
            return;
    world->theirs_entity[world->theirs_count] = entity;
    world->theirs_next[world->theirs_count] = world->theirs[customer];
    world->theirs[customer] = (uint32_t) ++world->theirs_count;
}

static bool is_apart (const struct history *history, const struct history_op *op)
{
    for (uint32_t i = 0; i < op->items_count; i++)
        if (history->offers[history->items[op->items + i].offer].apart)
            return true;
    return false;
}

static void note_told (struct check_world *world, const struct history_op *op)
{
    const struct history *history = world->history;
    uint32_t id = op->f == HISTORY_OUTCOME ? op->of : op->id;
    enum history_code code = history_code (op->result);
    if ((op->end != HISTORY_OK && op->end != HISTORY_REFUSED) || id >= history->id_first_count ||
        history->id_first[id] == 0 || code == CODE_KEY_REUSED)
        return;
    struct check_told *told = &world->told[id];
    told->result |= op->result & op->mask & ~told->mask;
    told->mask |= op->mask;
    told->late = (code == CODE_SOLD_OUT || code == CODE_USER_LIMIT) &&
                 is_apart (history, &history->ops[history->id_first[id] - 1]);
}

void check_index (struct check_world *world)
{
    const struct history *history = world->history;
    uint32_t *times = zeros (history->ids.count, sizeof *times);
    for (size_t i = 0; i < history->ops_count; i++) {
        const struct history_op *op = &history->ops[i];
        if (op->id != HISTORY_NONE && ++times[op->id] > 1)
            world->shared[op->id] = true;
        if (op->of != HISTORY_NONE)
            world->shared[op->of] = true;
        if (op->f == HISTORY_LIST)
            world->listed[op->customer] = true;
        note_told (world, op);
    }
    for (size_t i = 0; i < history->ops_count; i++) {
        const struct history_op *op = &history->ops[i];
        if (op->f != HISTORY_BOOK && op->f != HISTORY_ORDER)
            continue;
        world->made_too[i] = world->made_by[op->entity];
        world->made_by[op->entity] = (uint32_t) i + 1;
        if (op->f == HISTORY_BOOK && world->listed[op->customer])
            note_customer (world, op->customer, op->entity);
    }
    free (times);
}
