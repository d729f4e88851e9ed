#include <string.h>

#include "node/placement/placement_internal.h"
#include "node/placement/placement_groups.h"

#include "schemas/runtime/assert.h"
#include "schemas/runtime/planted.h"

static_assert (PLACEMENT_PHASE_WAITING < PLACEMENT_PHASE_DONE, "phases grow");
static_assert (PLACEMENT_PHASE_NONE < PLACEMENT_PHASE_WAITING, "what does not move has no phase");
static_assert (PLACEMENT_PHASE_DONE <= UINT8_MAX, "a phase is a byte of the record");

struct placement placement_none (void)
{
    return (struct placement){.epoch = PLACEMENT_EPOCH_FIRST, .next_replica = 1};
}

static bool phases_valid (const struct replacement *running, uint32_t shard_count)
{
    if (running->phases.len != (size_t) shard_count + 1)
        return false;
    for (size_t i = 0; i < running->phases.len; i++) {
        if (running->phases.data[i] > PLACEMENT_PHASE_DONE)
            return false;
    }
    return true;
}

bool placement_valid (const struct placement *record, uint32_t shard_count)
{
    if (record->epoch < PLACEMENT_EPOCH_FIRST)
        return false;
    for (size_t i = 0; i < record->nodes_count; i++) {
        const struct placed_node *row = &record->nodes[i];
        bool ascends = i == 0 || record->nodes[i - 1].node < row->node;
        bool below = row->first_replica < record->next_replica &&
                     record->next_replica - row->first_replica > (uint64_t) shard_count;
        if (!ascends || !below)
            return false;
    }
    if ((record->has_origin && record->origin >= record->next_replica) || !placement_rows_valid (record, shard_count))
        return false;
    if (record->has_groups && (!record->has_rows || record->groups.len != record->members_count ||
                                  !placement_groups_fit (shard_count, placement_replication (record, shard_count))))
        return false;
    if (!record->has_running)
        return true;
    if (record->running.has_before &&
        record->running.before.replicas.len != (record->has_rows ? 4 * ((size_t) shard_count + 1) : 0))
        return false;
    if (placement_resizes (record))
        return phases_valid (&record->running, shard_count);
    const struct placed_node *row = placement_node (record, record->running.node);
    return row != NULL && row->first_replica == record->running.first_replica &&
           phases_valid (&record->running, shard_count);
}

void placement_check (const struct placement *record, uint32_t shard_count)
{
    maitre_assert (placement_valid (record, shard_count));
    for (size_t i = 0; i < record->nodes_count; i++) {
        const struct placed_node *row = &record->nodes[i];
        maitre_assert (row->retired_count <= PLACEMENT_RETIRED_MAX);
        maitre_assert (row->has_folder || (record->has_running && record->running.node == row->node) ||
                       placement_leaves (record, row->node));
        for (size_t j = 0; j < row->retired_count; j++)
            maitre_assert (!row->has_folder || !id_equal (&row->retired[j], &row->folder)); /* invariant 2 */
        for (size_t j = 0; j < i; j++) { /* invariant 1: the ranges of two nodes do not meet */
            uint64_t a = record->nodes[j].first_replica, b = row->first_replica;
            maitre_assert (a > b ? a - b > shard_count : b - a > shard_count);
        }
    }
}

/* ---- questions */

bool placement_resizes (const struct placement *record)
{
    return record->has_rows && record->has_running && record->running.node == PLACEMENT_NO_NODE;
}

uint64_t placement_first_unfilled (const struct placement *record)
{
    return record->running.has_inherited ? record->running.inherited : record->running.first_replica;
}

uint64_t placement_interrupted (const struct placement *record)
{
    for (uint64_t node = 1; node <= record->members_count && record->running.has_inherited; node++) {
        uint64_t state = placement_member_state (record, node);
        if ((state == STANDING_JOINING || state == STANDING_LEAVING) && node != record->running.node &&
            placement_node (record, node) != NULL)
            return node;
    }
    return 0;
}

const struct placed_node *placement_node (const struct placement *record, uint64_t node)
{
    for (size_t i = 0; i < record->nodes_count; i++) {
        if (record->nodes[i].node == node)
            return &record->nodes[i];
    }
    return NULL;
}

uint64_t placement_replica (const struct placement *record, uint64_t node, uint32_t shard)
{
    const struct placed_node *row = placement_node (record, node);
    return row == NULL ? 0 : row->first_replica + shard;
}

static bool is_retired (const struct placed_node *row, const struct id *folder)
{
    maitre_assert (row->retired_count <= PLACEMENT_RETIRED_MAX);
    for (size_t i = 0; i < row->retired_count; i++) {
        if (id_equal (&row->retired[i], folder))
            return true;
    }
    return false;
}

bool placement_leaves (const struct placement *record, uint64_t node)
{
    uint64_t state = placement_member_state (record, node);
    return state == STANDING_LEAVING || state == STANDING_LEFT;
}

enum placement_folder placement_folder_of (const struct placement *record, uint64_t node, const struct id *folder)
{
    const struct placed_node *row = placement_node (record, node);
    if (placement_member_state (record, node) == STANDING_LEFT)
        return PLACEMENT_FOLDER_REFUSED;
    if (row == NULL)
        return PLACEMENT_FOLDER_UNSAID;
    if (row->has_folder)
        return id_equal (&row->folder, folder) ? PLACEMENT_FOLDER_OWNER : PLACEMENT_FOLDER_REFUSED;
    bool refused = is_retired (row, folder) || id_is_zero (folder) || placement_leaves (record, node);
    return refused ? PLACEMENT_FOLDER_REFUSED : PLACEMENT_FOLDER_AWAITED;
}

enum placement_phase placement_phase_of (const struct placement *record, uint32_t shard)
{
    if (!record->has_running || shard >= record->running.phases.len)
        return PLACEMENT_PHASE_NONE;
    return (enum placement_phase) record->running.phases.data[shard];
}

uint64_t placement_moves_for (const struct placement *record, uint32_t shard)
{
    if (!placement_moves (record, shard))
        return record->has_rows ? record->next_replica : 0;
    const struct placed_node *row = placement_node (record, record->running.node);
    if (record->paused || (row != NULL && !row->has_folder && !placement_leaves (record, row->node)))
        return 0;
    return record->has_rows ? record->next_replica : record->running.first_replica;
}

bool placement_moves (const struct placement *record, uint32_t shard)
{
    enum placement_phase phase = placement_phase_of (record, shard);
    return phase != PLACEMENT_PHASE_NONE && phase != PLACEMENT_PHASE_DONE;
}

void placement_count (const struct placement *record, uint32_t *moves, uint32_t *done)
{
    *moves = *done = 0;
    for (size_t i = 0; record->has_running && i < record->running.phases.len; i++) {
        *moves += record->running.phases.data[i] != PLACEMENT_PHASE_NONE;
        *done += record->running.phases.data[i] == PLACEMENT_PHASE_DONE;
    }
    maitre_assert (*done <= *moves);
    maitre_assert (*moves <= record->running.phases.len || !record->has_running);
}

/* ---- changes */

static struct placed_node *find (struct placement *record, uint64_t node)
{
    for (size_t i = 0; i < record->nodes_count; i++) {
        if (record->nodes[i].node == node)
            return &record->nodes[i];
    }
    return NULL;
}

/* A row for the node, in order. */
static struct placed_node *make (struct placement *record, uint64_t node, struct arena *arena)
{
    maitre_assert (placement_node (record, node) == NULL);
    maitre_assert (record->nodes_count <= PLACEMENT_NODES_COUNT_MAX);
    if (record->nodes_count == PLACEMENT_NODES_COUNT_MAX)
        return NULL;
    struct placed_node *nodes = arena_alloc (arena, (record->nodes_count + 1) * sizeof *nodes);
    if (nodes == NULL)
        return NULL;
    size_t at = 0;
    while (at < record->nodes_count && record->nodes[at].node < node)
        at++;
    if (at > 0)
        memcpy (nodes, record->nodes, at * sizeof *nodes);
    if (at < record->nodes_count)
        memcpy (nodes + at + 1, record->nodes + at, (record->nodes_count - at) * sizeof *nodes);
    nodes[at] = (struct placed_node){.node = node};
    record->nodes = nodes;
    record->nodes_count++;
    maitre_assert (at == 0 || nodes[at - 1].node < node);
    maitre_assert (at + 1 == record->nodes_count || nodes[at + 1].node > node);
    return &nodes[at];
}

struct placed_node *placement_node_own (struct placement *record, uint64_t node, struct arena *arena)
{
    if (placement_node (record, node) == NULL)
        return make (record, node, arena);
    struct placed_node *nodes = arena_copy (arena, record->nodes, record->nodes_count * sizeof *nodes);
    if (nodes == NULL)
        return NULL;
    record->nodes = nodes;
    return find (record, node);
}

/* The oldest one makes room: it is refused by name only while a new folder is awaited, and its replica ids for ever. */
bool placement_retire (struct placed_node *row, const struct id *folder, struct arena *arena)
{
    maitre_assert (!id_is_zero (folder));
    if (is_retired (row, folder))
        return true;
    struct id *retired = arena_alloc (arena, PLACEMENT_RETIRED_MAX * sizeof *retired);
    if (retired == NULL)
        return false;
    size_t drop = row->retired_count == PLACEMENT_RETIRED_MAX;
    size_t keep = row->retired_count - drop;
    if (keep > 0)
        memcpy (retired, row->retired + drop, keep * sizeof *retired);
    retired[keep] = *folder;
    maitre_assert (keep < PLACEMENT_RETIRED_MAX);
    row->retired = retired;
    row->retired_count = keep + 1;
    return true;
}

/* False: the node still needs a folder, or has not stopped yet. */
static bool finish_node (struct placement *record)
{
    const struct placed_node *row = placement_node (record, record->running.node);
    maitre_assert (row != NULL);
    bool leaves = placement_leaves (record, row->node);
    bool ended = record->running.has_ended || !row->has_folder;
    if (leaves ? !ended : !row->has_folder)
        return false;
    if (record->has_rows)
        record->members[row->node - 1].state = leaves ? STANDING_LEFT : STANDING_MEMBER;
    return true;
}

void placement_finish (struct placement *record)
{
    maitre_assert (record->has_running);
    uint32_t moves, done;
    placement_count (record, &moves, &done);
    if (done < moves || (!placement_resizes (record) && !finish_node (record)))
        return;
    record->epoch += record->has_rows;
    uint64_t next = placement_interrupted (record);
    if (next != 0) { /* its moves are done as well */
        record->running = (struct replacement){.node = next,
            .first_replica = placement_node (record, next)->first_replica,
            .phases = record->running.phases,
            .since_ms = record->running.since_ms};
        if (!finish_node (record))
            return;
    }
    record->has_running = false;
    record->running = (struct replacement){0};
}

void placement_inherit (struct placement *record, const struct placement *before, uint8_t *phases)
{
    if (!before->has_running)
        return;
    /* It may leave a row with two replicas in one zone. A further step repairs that, as it does with groups. */
    if (before->running.regroups && !record->has_groups)
        record->has_scatters = record->scatters = true;
    /* A change that follows one of the same node, or takes its place, has undone or renewed all of its moves. */
    uint64_t node = before->running.node;
    bool follows = node == record->running.node || placement_member_state (record, node) == STANDING_LEFT;
    if (follows && !before->running.has_inherited && !placement_resizes (before))
        return;
    record->running.has_inherited = true;
    record->running.inherited = placement_first_unfilled (before);
    for (uint32_t shard = 0; shard < record->running.phases.len; shard++) {
        if (placement_moves (before, shard))
            phases[shard] = PLACEMENT_PHASE_WAITING;
    }
}

static bool run (
    struct placement *record, const struct placed_node *row, struct bytes hosted, uint64_t time_ms, struct arena *arena)
{
    const struct placement before = *record;
    maitre_assert (hosted.len >= 2);
    maitre_assert (!row->has_folder);
    uint8_t *phases = arena_alloc (arena, hosted.len);
    if (phases == NULL)
        return false;
    for (size_t i = 0; i < hosted.len; i++)
        phases[i] = hosted.data[i] != 0 ? PLACEMENT_PHASE_WAITING : PLACEMENT_PHASE_NONE;
    record->running = (struct replacement){.node = row->node,
        .first_replica = row->first_replica,
        .phases = bytes_of (phases, hosted.len),
        .since_ms = time_ms};
    record->has_running = true;
    placement_inherit (record, &before, phases);
    return true;
}

/* The replicas that the node has by the rows get new ids. *hosted: which shards that are. */
static bool renew_rows (struct placement *record, const struct placed_node *node, uint32_t shard_count,
    struct bytes *hosted, struct arena *arena)
{
    size_t shards = (size_t) shard_count + 1;
    uint8_t *has = arena_alloc (arena, shards);
    record->rows = placement_rows_copy (record, arena);
    bool fits = has != NULL && record->rows.data != NULL;
    for (uint32_t shard = 0; shard < shards && fits; shard++) {
        struct placement_row row;
        placement_row_get (record, shard_count, shard, &row);
        has[shard] = row.leaves.node != 0;
        if (row.leaves.node == node->node) /* the new folder must never get the id of a replica that has voted (R12) */
            row.leaves = (struct placement_slot){0};
        for (uint32_t i = 0; i < row.count; i++) {
            if (row.wanted[i].node != node->node)
                continue;
            row.wanted[i].replica = node->first_replica + shard;
            has[shard] = true;
        }
        fits = placement_row_put (record, shard_count, shard, &row);
    }
    *hosted = bytes_of (has, shards);
    return fits;
}

enum placement_verdict placement_may_replace (const struct placement *record, uint64_t node)
{
    if (record->has_rows && node > record->members_count)
        return PLACEMENT_NO_SUCH_NODE;
    if (placement_leaves (record, node))
        return PLACEMENT_LEAVING;
    if (placement_recovers (record))
        return PLACEMENT_RUNNING;
    uint64_t other = record->running.node;
    if (!record->has_running || other == node || placement_resizes (record) || placement_leaves (record, other))
        return PLACEMENT_FINE;
    /* A replacement that has inherited nothing needs no other node, so it ends by itself. */
    bool needs_others = !placement_replaces (record, other) || record->running.has_inherited;
    return needs_others && placement_node (record, other)->has_folder ? PLACEMENT_FINE : PLACEMENT_RUNNING;
}

enum status placement_begin (struct placement *record, const struct replace_node_request *request, uint32_t shard_count,
    uint64_t time_ms, struct arena *arena)
{
    if (!request->has_hosted || request->hosted.len != (size_t) shard_count + 1 || !request->has_first_free)
        return STATUS_INVALID_ARGUMENT;
    if (placement_may_replace (record, request->node) != PLACEMENT_FINE)
        return STATUS_FAILED_PRECONDITION;
    struct placed_node *row = find (record, request->node);
    if (row != NULL && !row->has_folder)
        return STATUS_OK; /* invariant 3: nobody has used these ids yet */
    uint64_t first = record->next_replica > request->first_free ? record->next_replica : request->first_free;
    if (first > UINT64_MAX - shard_count - 1)
        return STATUS_RESOURCE_EXHAUSTED;
    maitre_assert (first >= record->next_replica);
    struct placement changed = *record; /* all or nothing */
    row = placement_node_own (&changed, request->node, arena);
    if (row == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    const struct id *known = row->has_folder ? &row->folder : request->has_known_folder ? &request->known_folder : NULL;
    if (known != NULL && !id_is_zero (known) && !placement_retire (row, known, arena))
        return STATUS_RESOURCE_EXHAUSTED;
    row->has_folder = false;
    row->folder = (struct id){{0}};
    row->first_replica = first;
    changed.next_replica = first + shard_count + 1;
    changed.epoch++;
    struct bytes hosted = request->hosted;
    if ((changed.has_rows && !renew_rows (&changed, row, shard_count, &hosted, arena)) ||
        !run (&changed, row, hosted, time_ms, arena))
        return STATUS_RESOURCE_EXHAUSTED;
    if (placement_interrupted (record) == request->node) /* a replacement is of a member */
        changed.members[request->node - 1].state = STANDING_MEMBER;
    *record = changed;
    placement_check (record, shard_count);
    return STATUS_OK;
}

enum status placement_bind (struct placement *record, uint64_t node, uint64_t first_replica, const struct id *folder)
{
    struct placed_node *row = find (record, node);
    if (row == NULL || row->first_replica != first_replica)
        return STATUS_NOT_FOUND;
    enum placement_folder verdict = placement_folder_of (record, node, folder);
    if (verdict == PLACEMENT_FOLDER_OWNER)
        return STATUS_OK;
    if (verdict != PLACEMENT_FOLDER_AWAITED)
        return STATUS_FAILED_PRECONDITION;
    maitre_assert (!row->has_folder);
    maitre_assert (!is_retired (row, folder));
    maitre_assert (!id_is_zero (folder));
    row->has_folder = true;
    row->folder = *folder;
    record->epoch++;
    if (record->has_running && record->running.node == node)
        placement_finish (record);
    return STATUS_OK;
}

/* Its new members are in: whoever left may drop its replica. */
static bool leave_rows (struct placement *record, const uint8_t *phases, struct arena *arena)
{
    uint32_t shards = (uint32_t) record->running.phases.len;
    struct bytes rows = placement_rows_copy (record, arena);
    if (rows.data == NULL)
        return false;
    record->rows = rows;
    bool changed = false;
    for (uint32_t shard = 0; shard < shards; shard++) {
        struct placement_row row;
        if (phases[shard] != PLACEMENT_PHASE_DONE || record->running.phases.data[shard] == PLACEMENT_PHASE_DONE)
            continue;
        placement_row_get (record, shards - 1, shard, &row);
        changed = changed || row.leaves.node != 0;
        row.leaves = (struct placement_slot){0};
        bool fits = placement_row_put (record, shards - 1, shard, &row);
        maitre_assert (fits);
    }
    record->epoch += changed;
    return true;
}

void placement_note (struct placement *record, const struct note_moves_request *request, struct arena *arena)
{
    struct replacement *running = &record->running;
    bool meant = record->has_running && running->node == request->node;
    if (!meant || (running->first_replica != request->first_replica && !PLANTED (PLACED_LATE_NOTE)))
        return;
    uint8_t *phases = arena_copy (arena, running->phases.data, running->phases.len);
    if (phases == NULL)
        return; /* it is noted again */
    for (size_t i = 0; i < request->moves_count; i++) {
        const struct placement_move *move = &request->moves[i];
        maitre_assert (move->phase <= PLACEMENT_PHASE_DONE);
        if (move->shard >= running->phases.len || phases[move->shard] == PLACEMENT_PHASE_NONE)
            continue;
        if (move->phase > phases[move->shard])
            phases[move->shard] = (uint8_t) move->phase;
    }
    if (record->has_rows && !leave_rows (record, phases, arena))
        return;
    running->phases = bytes_of (phases, running->phases.len);
    maitre_assert (running->phases.len >= 2);
    uint32_t left, done;
    placement_count (record, &left, &done);
    if (request->has_ended && done == left) /* earlier it may only have been away */
        running->has_ended = running->ended = true;
    placement_finish (record);
}
