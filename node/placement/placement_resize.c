#include "node/placement/placement_resize.h"

#include "node/placement/placement_internal.h"
#include "node/placement/placement_spread.h"

#define STEPS_MAX 16 /* that are foreseen */

struct widths {
    uint32_t members, system, others;
};

static bool stays (const struct placed_member *member)
{
    return member->state == STANDING_MEMBER || member->state == STANDING_JOINING;
}

static bool is_factor (uint64_t factor)
{
    return factor == PLACEMENT_FACTOR_LOW || factor == PLACEMENT_FACTOR_HIGH;
}

static struct widths widths_of (const struct placement *record, uint32_t shard_count)
{
    uint32_t factor = placement_replication (record, shard_count), members = 0, zones = 0, two_per_zone = 0;
    for (size_t i = 0; i < record->members_count; i++) {
        const struct placed_member *member = &record->members[i];
        uint32_t earlier = 0; /* members of its zone */
        if (!stays (member))
            continue;
        for (const struct placed_member *other = record->members; member->has_zone && other < member; other++)
            earlier += stays (other) && other->has_zone && bytes_equal (other->zone, member->zone);
        members++;
        zones += earlier == 0;
        two_per_zone += earlier < 2;
    }
    uint32_t width = members < factor ? members : factor;
    bool wide = (zones < PLACEMENT_FACTOR_LOW ? members : two_per_zone) >= PLACEMENT_FACTOR_HIGH;
    return (struct widths){.members = members, .system = wide ? PLACEMENT_FACTOR_HIGH : width, .others = width};
}

/* The replicas that later steps have to drop, and with `adding` those that they have to add. */
static uint32_t count_unplanned (const struct placement *record, uint32_t shard_count, bool adding)
{
    if (!is_factor (placement_replication (record, shard_count)) ||
        !placement_rows_fit (shard_count, PLACEMENT_FACTOR_HIGH))
        return 0;
    struct widths widths = widths_of (record, shard_count);
    uint32_t count = 0;
    for (uint32_t shard = 0; shard <= shard_count; shard++) {
        struct placement_row row;
        uint32_t width = shard == 0 ? widths.system : widths.others;
        placement_row_get (record, shard_count, shard, &row);
        if (row.count > width)
            count += row.count - width;
        else if (adding)
            count += width - row.count;
    }
    return count;
}

static uint32_t count_regrouped (const struct placement *record, uint32_t shard_count)
{
    return record->has_groups ? placement_layout_distance (record, shard_count) : record->scatters ? shard_count : 0;
}

uint32_t placement_resize_left (const struct placement *record, uint32_t shard_count)
{
    uint32_t moves = 0, done = 0;
    if (placement_resizes (record))
        placement_count (record, &moves, &done);
    return record->has_rows
               ? moves - done + count_unplanned (record, shard_count, true) + count_regrouped (record, shard_count)
               : 0;
}

static enum placement_verdict may_set (
    const struct placement *record, const struct set_replication_request *request, uint32_t shard_count)
{
    if (!is_factor (request->replication) || !is_factor (placement_replication (record, shard_count)))
        return PLACEMENT_BAD_FACTOR;
    if (!placement_rows_fit (shard_count, PLACEMENT_FACTOR_HIGH))
        return PLACEMENT_TOO_MANY_SHARDS;
    if (record->has_running && (!placement_resizes (record) || placement_recovers (record)))
        return PLACEMENT_RUNNING;
    if (request->replication == PLACEMENT_FACTOR_LOW)
        return PLACEMENT_FINE;
    if (widths_of (record, shard_count).members < PLACEMENT_FACTOR_HIGH)
        return PLACEMENT_NEEDS_FIVE;
    return request->down_count > 0 ? PLACEMENT_NODES_DOWN : PLACEMENT_FINE;
}

static enum placement_verdict may_regroup (
    const struct placement *record, const struct set_replication_request *request, uint32_t shard_count)
{
    if (!placement_groups_fit (shard_count, placement_replication (record, shard_count)))
        return PLACEMENT_NO_GROUPS;
    if (request->groups && widths_of (record, shard_count).members < placement_replication (record, shard_count))
        return PLACEMENT_LESS_THAN_A_GROUP;
    if (record->has_running && (!placement_resizes (record) || placement_recovers (record)))
        return PLACEMENT_RUNNING;
    return request->down_count > 0 ? PLACEMENT_NODES_DOWN : PLACEMENT_FINE;
}

/* A single group has nothing to scatter. */
static void set_groups (struct placement *record, bool has_groups)
{
    uint32_t last = 0;
    bool several = false;
    for (uint32_t node = 1; node <= record->members_count; node++) {
        const uint32_t group = placement_group_of (record, node);
        several = several || (group != 0 && last != 0 && group != last);
        last = group != 0 ? group : last;
    }
    record->has_scatters = record->scatters = several;
    record->has_groups = has_groups;
    record->groups = (struct bytes){0};
}

/* Gives the rows their next step. Widths come first. *regroups: it is a step of the other kind. */
static bool spread_step (const struct placement_spread *spread, bool sets_factor, bool *regroups)
{
    struct placement *record = spread->record;
    const uint32_t shard_count = spread->shard_count;
    *regroups = !sets_factor && spread->down_count == 0 && count_unplanned (record, shard_count, true) == 0 &&
                count_regrouped (record, shard_count) > 0;
    if (!*regroups)
        return placement_spread_resize (spread, widths_of (record, shard_count).system);
    record->has_scatters = record->scatters = false;
    return placement_spread_regroup (spread);
}

static enum placement_verdict begin_step (
    const struct placement_spread *spread, bool sets_factor, uint64_t time_ms, struct arena *arena)
{
    struct placement *record = spread->record;
    bool regroups;
    if (spread->first > UINT64_MAX - PLACEMENT_SPREAD_IDS (spread->shard_count) ||
        !spread_step (spread, sets_factor, &regroups))
        return PLACEMENT_NO_IDS;
    if (!placement_run (record, PLACEMENT_NO_NODE, spread->first, spread->shard_count, time_ms, arena))
        return PLACEMENT_NO_MEMORY;
    record->running.has_regroups = record->running.regroups = regroups;
    placement_finish (record); /* if only a setting has changed */
    return PLACEMENT_FINE;
}

/* `changed` is the record with its rows. Groups that only the configuration has so far are stored by a step too. */
static bool is_step_due (
    const struct placement *record, const struct placement *changed, uint32_t shard_count, bool all_up)
{
    if (record->has_running || record->paused)
        return false;
    return count_unplanned (changed, shard_count, all_up) > 0 ||
           (all_up && (changed->has_groups != record->has_groups || count_regrouped (changed, shard_count) > 0));
}

enum placement_verdict placement_resize (struct placement *record, const struct set_replication_request *request,
    uint32_t shard_count, uint64_t time_ms, struct arena *arena)
{
    struct placement changed = *record;
    enum placement_verdict verdict =
        placement_take_rows (&changed, request->has_first, &request->first, shard_count, arena);
    if (verdict != PLACEMENT_FINE)
        return verdict;
    if (widths_of (&changed, shard_count).members == 0)
        return PLACEMENT_BAD_FIRST;
    const bool sets_factor =
        request->has_replication && request->replication != placement_replication (&changed, shard_count);
    const bool sets_groups = request->has_groups && request->groups != changed.has_groups;
    if (!sets_factor && !sets_groups && !is_step_due (record, &changed, shard_count, request->down_count == 0))
        return PLACEMENT_FINE;
    if (sets_factor)
        verdict = may_set (&changed, request, shard_count);
    if (sets_groups && verdict == PLACEMENT_FINE)
        verdict = may_regroup (&changed, request, shard_count);
    if (verdict != PLACEMENT_FINE)
        return verdict;
    if (!placement_rows_widen (&changed, shard_count, PLACEMENT_FACTOR_HIGH, arena))
        return PLACEMENT_NO_MEMORY;
    if (sets_factor)
        changed.replication = request->replication;
    if (sets_groups)
        set_groups (&changed, request->groups);
    struct placement_spread spread = {.record = &changed,
        .shard_count = shard_count,
        .first = changed.next_replica,
        .down = request->down,
        .down_count = request->down_count};
    if (!placement_spread_follow_groups (&spread, arena))
        return PLACEMENT_NO_MEMORY;
    if (record->has_running && (!sets_factor || record->running.regroups))
        changed.epoch++;
    else
        verdict = begin_step (&spread, sets_factor, time_ms, arena);
    if (verdict != PLACEMENT_FINE)
        return verdict;
    *record = changed;
    placement_check (record, shard_count);
    return PLACEMENT_FINE;
}

static bool forget_leaving (struct placement *record, uint32_t shard_count)
{
    bool fits = true;
    for (uint32_t shard = 0; shard <= shard_count && fits; shard++) {
        struct placement_row row;
        placement_row_get (record, shard_count, shard, &row);
        row.leaves = (struct placement_slot){0};
        fits = placement_row_put (record, shard_count, shard, &row);
    }
    return fits;
}

bool placement_resize_foresee (struct placement *record, uint32_t shard_count, struct arena *arena)
{
    struct placement_spread spread = {.record = record, .shard_count = shard_count, .first = record->next_replica};
    bool regroups, fits = placement_take_rows (record, false, NULL, shard_count, arena) == PLACEMENT_FINE &&
                          placement_spread_follow_groups (&spread, arena);
    if (fits && placement_rows_fit (shard_count, PLACEMENT_FACTOR_HIGH))
        fits = placement_rows_widen (record, shard_count, PLACEMENT_FACTOR_HIGH, arena);
    for (uint32_t step = 0; fits && step < STEPS_MAX &&
                            count_unplanned (record, shard_count, true) + count_regrouped (record, shard_count) > 0;
         step++)
        fits = forget_leaving (record, shard_count) && spread_step (&spread, false, &regroups);
    return fits;
}

uint32_t placement_resize_foreseen_moves (const struct placement *record, uint32_t shard_count)
{
    uint32_t moves = 0;
    for (uint32_t shard = 0; shard <= shard_count && record->has_running; shard++) {
        struct placement_row row;
        placement_row_get (record, shard_count, shard, &row);
        for (uint32_t i = 0; i < row.count; i++)
            moves += row.wanted[i].replica >= placement_first_unfilled (record);
    }
    return moves;
}
