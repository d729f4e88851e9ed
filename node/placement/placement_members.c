/* Who belongs to the cluster: invitations, joining and leaving. From the first of these on the record names everybody, and has a
 * row a shard; what the written configurations say was copied into it. */
#include <string.h>

#include "node/placement/placement_internal.h"
#include "node/placement/placement_spread.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/planted.h"

static_assert (PLACEMENT_SPREAD_IDS (1) == 4, "a change has ids for two replicas of a shard");

uint64_t placement_member_state (const struct placement *record, uint64_t node)
{
    maitre_assert (node != 0);
    return node <= record->members_count ? record->members[node - 1].state : 0;
}

/* ---- invitations */

static bool is_over (const struct invitation *invitation, uint64_t time_ms)
{
    return invitation->has_node || invitation->expires_ms <= time_ms;
}

static bool is_awaited (const struct placement *record, uint64_t node)
{
    return placement_replaces (record, node) && !placement_node (record, node)->has_folder;
}

/* Those that are over make room, the oldest first: as long as they are there, who uses them again is told why not. */
enum placement_verdict placement_invite (
    struct placement *record, const struct invite_request *request, uint64_t time_ms, struct arena *arena)
{
    size_t count = record->invitations_count, drop = count;
    if (request->has_replaces && !is_awaited (record, request->replaces))
        return PLACEMENT_NOT_AWAITED;
    for (size_t i = 0; i < count && count == PLACEMENT_INVITATIONS_COUNT_MAX && drop == count; i++) {
        if (is_over (&record->invitations[i], time_ms))
            drop = i;
    }
    if (count == PLACEMENT_INVITATIONS_COUNT_MAX && drop == count)
        return PLACEMENT_TOO_MANY_INVITATIONS;
    struct invitation *invitations = arena_alloc (arena, (count + 1) * sizeof *invitations);
    if (invitations == NULL)
        return PLACEMENT_NO_MEMORY;
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        if (i != drop)
            invitations[kept++] = record->invitations[i];
    }
    invitations[kept++] = (struct invitation){.hash = request->hash,
        .expires_ms = time_ms + request->for_ms,
        .has_replaces = request->has_replaces,
        .replaces = request->replaces};
    maitre_assert (kept <= PLACEMENT_INVITATIONS_COUNT_MAX);
    record->has_invitations = true;
    record->invitations = invitations;
    record->invitations_count = kept;
    return PLACEMENT_FINE;
}

/* *replaces: the node whose place the invitation gives away, or 0. */
static enum placement_verdict spend (struct placement *record, const struct join_request *request, uint64_t node,
    uint64_t time_ms, struct arena *arena, uint64_t *replaces)
{
    size_t size = record->invitations_count * sizeof *record->invitations, at = 0;
    while (at < record->invitations_count &&
           !(request->has_hash && id_equal (&record->invitations[at].hash, &request->hash)))
        at++;
    if (at == record->invitations_count)
        return PLACEMENT_NOT_INVITED;
    if (record->invitations[at].has_node && !PLANTED (PLACED_INVITED_TWICE))
        return PLACEMENT_INVITATION_USED;
    if (record->invitations[at].expires_ms <= time_ms)
        return PLACEMENT_INVITATION_EXPIRED;
    struct invitation *invitations = arena_copy (arena, record->invitations, size);
    if (invitations == NULL)
        return PLACEMENT_NO_MEMORY;
    invitations[at].has_node = true;
    invitations[at].node = node;
    *replaces = invitations[at].has_replaces ? invitations[at].replaces : 0;
    record->invitations = invitations;
    return PLACEMENT_FINE;
}

/* ---- the first rows */

static uint64_t first_id (const struct placement *record)
{
    return record->has_origin ? record->origin : 1;
}

static bool take_row (
    struct placement *record, const struct first_placement *first, uint32_t shard_count, uint32_t shard, uint32_t count)
{
    struct placement_row row = {.count = count};
    for (uint32_t i = 0; i < count; i++) {
        uint32_t node = first->nodes.data[(size_t) shard * count + i];
        uint64_t replaced = node == 0 ? 0 : placement_replica (record, node, shard);
        row.wanted[i] = (struct placement_slot){.node = node,
            .replica = replaced != 0 ? replaced : first_id (record) + (uint64_t) shard * first->replication + i};
    }
    return placement_row_put (record, shard_count, shard, &row);
}

enum placement_verdict placement_take_rows (struct placement *record, bool has_first,
    const struct first_placement *first, uint32_t shard_count, struct arena *arena)
{
    size_t shards = (size_t) shard_count + 1;
    if (record->has_rows) {
        record->rows = placement_rows_copy (record, arena);
        record->members = arena_copy (arena, record->members, record->members_count * sizeof *record->members);
        return record->rows.data == NULL || record->members == NULL ? PLACEMENT_NO_MEMORY : PLACEMENT_FINE;
    }
    if (!has_first || first->nodes.len % shards != 0 || first->nodes.len / shards > first->replication)
        return PLACEMENT_BAD_FIRST;
    record->rows = placement_rows_new (shard_count, (uint32_t) first->replication, arena);
    record->members = arena_copy (arena, first->members, first->members_count * sizeof *first->members);
    if (record->rows.data == NULL || record->members == NULL)
        return PLACEMENT_NO_MEMORY;
    record->has_rows = record->has_members = true;
    record->members_count = first->members_count;
    uint64_t free = first_id (record) + shards * first->replication;
    record->next_replica = free > record->next_replica ? free : record->next_replica;
    bool fits = true;
    for (uint32_t shard = 0; shard < shards && fits; shard++)
        fits = take_row (record, first, shard_count, shard, (uint32_t) (first->nodes.len / shards));
    if (!fits)
        return PLACEMENT_NO_IDS;
    if (!placement_rows_valid (record, shard_count) ||
        (first->groups && !placement_groups_fit (shard_count, (uint32_t) first->replication)))
        return PLACEMENT_BAD_FIRST;
    record->has_groups = first->groups;
    return placement_groups_arrange (record, shard_count, arena) ? PLACEMENT_FINE : PLACEMENT_NO_MEMORY;
}

/* ---- a change begins */

/* Its moves: every shard that somebody comes to or leaves. */
bool placement_run (struct placement *record, uint64_t node, uint64_t first, uint32_t shard_count, uint64_t time_ms,
    struct arena *arena)
{
    const struct placement before = *record;
    size_t shards = (size_t) shard_count + 1;
    uint8_t *phases = arena_alloc (arena, shards);
    if (phases == NULL)
        return false;
    for (uint32_t shard = 0; shard < shards; shard++) {
        struct placement_row now;
        placement_row_get (record, shard_count, shard, &now);
        bool moves = now.leaves.node != 0;
        for (uint32_t i = 0; i < now.count; i++)
            moves = moves || now.wanted[i].replica >= first;
        phases[shard] = moves ? PLACEMENT_PHASE_WAITING : PLACEMENT_PHASE_NONE;
    }
    record->has_running = true;
    record->running = (struct replacement){
        .node = node, .first_replica = first, .phases = bytes_of (phases, shards), .since_ms = time_ms};
    placement_inherit (record, &before, phases);
    if (!PLANTED (PLACED_ID_AGAIN))
        record->next_replica = first + PLACEMENT_SPREAD_IDS (shard_count);
    record->epoch++;
    return true;
}

static bool ids_left (const struct placement *record, uint32_t shard_count)
{
    return record->next_replica <= UINT64_MAX - PLACEMENT_SPREAD_IDS (shard_count);
}

/* ---- joining */

static bool address_taken (const struct placement *record, const struct join_request *request)
{
    bool taken = false;
    for (size_t i = 0; i < record->members_count; i++) {
        const struct placed_member *member = &record->members[i];
        taken = taken || (member->state != STANDING_LEFT &&
                             (bytes_equal (member->peer_endpoint, request->peer_endpoint) ||
                                 bytes_equal (member->client_endpoint, request->client_endpoint)));
    }
    return taken;
}

static bool add_member (struct placement *record, const struct join_request *request, struct arena *arena)
{
    size_t count = record->members_count;
    struct placed_member *members = arena_alloc (arena, (count + 1) * sizeof *members);
    if (members == NULL)
        return false;
    memcpy (members, record->members, count * sizeof *members);
    members[count] = (struct placed_member){.node = count + 1,
        .state = STANDING_JOINING,
        .client_endpoint = request->client_endpoint,
        .peer_endpoint = request->peer_endpoint,
        .gossip_endpoint = request->gossip_endpoint,
        .has_zone = request->has_zone,
        .zone = request->zone,
        .has_public_key = true,
        .public_key = request->public_key};
    record->members = members;
    record->members_count++;
    return true;
}

/* The newcomer gets exactly the slots of the lost node. From here on the change is a replacement of the newcomer, so it is a
 * member at once: removing it must leave enough nodes, as removing the lost one had to. */
static bool take_place (const struct placement_spread *spread, uint32_t lost, uint32_t node)
{
    bool fits = true;
    spread->record->members[node - 1].state = STANDING_MEMBER;
    for (uint32_t shard = 0; shard <= spread->shard_count && fits; shard++) {
        struct placement_row row;
        placement_row_get (spread->record, spread->shard_count, shard, &row);
        for (uint32_t i = 0; i < row.count; i++) {
            if (row.wanted[i].node == lost)
                row.wanted[i] = (struct placement_slot){.node = node, .replica = spread->first + shard};
        }
        fits = placement_row_put (spread->record, spread->shard_count, shard, &row);
    }
    return fits;
}

enum placement_verdict placement_join (struct placement *record, const struct join_request *request,
    uint32_t shard_count, uint64_t time_ms, struct arena *arena)
{
    struct placement changed = *record;
    uint64_t node = 1 + (record->has_rows        ? record->members_count
                            : request->has_first ? request->first.members_count
                                                 : 0);
    if (node > PLACEMENT_MEMBERS_COUNT_MAX)
        return PLACEMENT_TOO_MANY_NODES;
    uint64_t lost = 0;
    enum placement_verdict verdict = spend (&changed, request, node, time_ms, arena, &lost);
    if (verdict == PLACEMENT_FINE && lost != 0 && (lost >= node || !is_awaited (record, lost)))
        verdict = PLACEMENT_NOT_AWAITED;
    if (verdict == PLACEMENT_FINE && lost == 0 && record->has_running)
        verdict = PLACEMENT_RUNNING;
    if (verdict == PLACEMENT_FINE)
        verdict = placement_take_rows (&changed, request->has_first, &request->first, shard_count, arena);
    if (verdict != PLACEMENT_FINE)
        return verdict;
    if (lost != 0) /* its address is free from now on */
        changed.members[lost - 1].state = STANDING_LEFT;
    if (address_taken (&changed, request))
        return PLACEMENT_ADDRESS_TAKEN;
    if (!ids_left (&changed, shard_count))
        return PLACEMENT_NO_IDS;
    struct placed_node *row = add_member (&changed, request, arena) ? placement_node_own (&changed, node, arena) : NULL;
    if (row == NULL)
        return PLACEMENT_NO_MEMORY;
    row->first_replica = changed.next_replica;
    struct placement_spread spread = {.record = &changed, .shard_count = shard_count, .first = row->first_replica};
    if (lost != 0 && !take_place (&spread, (uint32_t) lost, (uint32_t) node))
        return PLACEMENT_NO_IDS;
    if (!placement_spread_follow_groups (&spread, arena))
        return PLACEMENT_NO_MEMORY;
    if (lost == 0 && !placement_spread_in (&spread, (uint32_t) node))
        return PLACEMENT_NO_IDS;
    if (!placement_run (&changed, row->node, row->first_replica, shard_count, time_ms, arena))
        return PLACEMENT_NO_MEMORY;
    *record = changed;
    placement_check (record, shard_count);
    return PLACEMENT_FINE;
}

/* ---- leaving */

/* Who would be left, and how many of them it takes to keep as many votes. */
static bool enough_left (const struct placement *record, uint32_t shard_count, uint64_t node)
{
    uint32_t left = 0, needed = 0;
    for (size_t i = 0; i < record->members_count; i++)
        left += record->members[i].node != node && record->members[i].state == STANDING_MEMBER;
    for (uint32_t shard = 0; shard <= shard_count; shard++) {
        struct placement_row row;
        placement_row_get (record, shard_count, shard, &row);
        uint32_t voters = placement_row_voters (record, shard_count, &row);
        needed = voters > needed ? voters : needed;
    }
    return left >= needed || left >= placement_replication (record, shard_count);
}

/* Nobody ever came for the invitation, so no shard has moved: the rows are as they were. */
static bool take_back (struct placement *record, uint32_t shard_count, uint64_t first)
{
    bool fits = true;
    for (uint32_t shard = 0; shard <= shard_count && fits; shard++) {
        struct placement_row now, before = {.count = 0};
        placement_row_get (record, shard_count, shard, &now);
        for (uint32_t i = 0; i < now.count; i++) {
            if (now.wanted[i].replica < first)
                before.wanted[before.count++] = now.wanted[i];
            else if (now.leaves.node != 0)
                before.wanted[before.count++] = now.leaves;
        }
        fits = placement_row_put (record, shard_count, shard, &before);
    }
    return fits;
}

static enum placement_verdict may_remove (
    const struct placement *record, const struct remove_node_request *request, uint32_t shard_count)
{
    uint64_t node = request->node;
    uint64_t state = placement_member_state (record, node);
    if (state == 0 || state == STANDING_LEFT)
        return PLACEMENT_NO_SUCH_NODE;
    if (record->has_running && (!placement_resizes (record) || placement_recovers (record)) &&
        (record->running.node != node || placement_interrupted (record) != 0))
        return PLACEMENT_RUNNING;
    const struct placed_node *row = placement_node (record, node);
    if (row == NULL && !request->has_known_folder)
        return PLACEMENT_BAD_FIRST;
    bool joins = state == STANDING_JOINING; /* without it everything is as before */
    return !joins && !PLANTED (PLACED_TOO_FEW) && !enough_left (record, shard_count, node) ? PLACEMENT_TOO_FEW_NODES
                                                                                           : PLACEMENT_FINE;
}

enum placement_verdict placement_remove (struct placement *record, const struct remove_node_request *request,
    uint32_t shard_count, uint64_t time_ms, struct arena *arena)
{
    struct placement changed = *record;
    bool automatic = request->has_automatic && request->automatic;
    if (placement_member_state (record, request->node) == STANDING_LEAVING) {
        record->running.has_automatic = record->running.automatic = record->running.automatic && automatic;
        return PLACEMENT_FINE;
    }
    enum placement_verdict verdict =
        placement_take_rows (&changed, request->has_first, &request->first, shard_count, arena);
    if (verdict == PLACEMENT_FINE)
        verdict = may_remove (&changed, request, shard_count);
    if (verdict != PLACEMENT_FINE)
        return verdict;
    if (!ids_left (&changed, shard_count))
        return PLACEMENT_NO_IDS;
    struct placed_member *member = &changed.members[request->node - 1];
    struct placed_node *row = placement_node_own (&changed, request->node, arena);
    if (row == NULL)
        return PLACEMENT_NO_MEMORY;
    bool never_came = member->state == STANDING_JOINING && !row->has_folder && !record->running.has_inherited;
    if (placement_node (record, request->node) == NULL) {
        row->has_folder = true;
        row->folder = request->known_folder;
    }
    uint64_t before = row->first_replica;
    row->first_replica = changed.next_replica;
    member->state = STANDING_LEAVING;
    struct placement_spread spread = {.record = &changed,
        .shard_count = shard_count,
        .first = row->first_replica,
        .down = request->down,
        .down_count = request->down_count};
    if (!placement_spread_follow_groups (&spread, arena))
        return PLACEMENT_NO_MEMORY;
    if (!(never_came ? take_back (&changed, shard_count, before)
                     : placement_spread_out (&spread, (uint32_t) request->node)))
        return PLACEMENT_NO_IDS;
    if (!placement_run (&changed, row->node, row->first_replica, shard_count, time_ms, arena))
        return PLACEMENT_NO_MEMORY;
    changed.running.has_automatic = changed.running.automatic = automatic;
    placement_finish (&changed); /* where it held nothing */
    *record = changed;
    placement_check (record, shard_count);
    return PLACEMENT_FINE;
}

/* ---- staying after all */

static enum placement_verdict may_keep (const struct placement *record, uint64_t node)
{
    uint32_t moves, done;
    placement_count (record, &moves, &done);
    if (placement_member_state (record, node) == STANDING_LEFT || (done == moves && !PLANTED (PLACED_KEPT_TOO_LATE)))
        return PLACEMENT_HAS_LEFT; /* it stops by itself */
    if (record->running.node != node)
        return PLACEMENT_RUNNING;
    return placement_node (record, node)->has_folder ? PLACEMENT_FINE : PLACEMENT_FOLDER_LOST;
}

/* A shard that only got narrower moves, too: it has to take the node in again. */
static void mark_returns (struct placement *record, const struct placement *before, uint32_t shard_count, uint64_t node)
{
    uint8_t *phases = (uint8_t *) (uintptr_t) record->running.phases.data; /* made by placement_run */
    for (uint32_t shard = 0; shard <= shard_count && !PLANTED (PLACED_KEPT_UNSEEN); shard++) {
        struct placement_row row;
        placement_row_get (before, shard_count, shard, &row);
        if (row.leaves.node == node)
            phases[shard] = PLACEMENT_PHASE_WAITING;
    }
}

enum placement_verdict placement_keep (struct placement *record, const struct keep_node_request *request,
    uint32_t shard_count, uint64_t time_ms, struct arena *arena)
{
    struct placement changed = *record;
    uint64_t state = placement_member_state (record, request->node);
    bool automatic = request->has_automatic && request->automatic;
    if (!record->has_rows || state == STANDING_MEMBER || state == STANDING_JOINING ||
        (automatic && !record->running.automatic))
        return PLACEMENT_FINE;
    enum placement_verdict verdict = state == 0 ? PLACEMENT_NO_SUCH_NODE : may_keep (record, request->node);
    if (verdict == PLACEMENT_FINE)
        verdict = placement_take_rows (&changed, false, NULL, shard_count, arena);
    if (verdict != PLACEMENT_FINE)
        return verdict;
    if (!ids_left (&changed, shard_count))
        return PLACEMENT_NO_IDS;
    struct placed_node *row = placement_node_own (&changed, request->node, arena);
    if (row == NULL)
        return PLACEMENT_NO_MEMORY;
    row->first_replica = changed.next_replica;
    changed.members[request->node - 1].state = STANDING_JOINING;
    struct placement_spread spread = {.record = &changed, .shard_count = shard_count, .first = row->first_replica};
    if (!placement_spread_follow_groups (&spread, arena))
        return PLACEMENT_NO_MEMORY;
    if (!placement_spread_back (&spread, (uint32_t) request->node))
        return PLACEMENT_NO_IDS;
    if (!placement_run (&changed, row->node, row->first_replica, shard_count, time_ms, arena))
        return PLACEMENT_NO_MEMORY;
    mark_returns (&changed, record, shard_count, request->node);
    *record = changed;
    placement_check (record, shard_count);
    return PLACEMENT_FINE;
}

void placement_pause (struct placement *record, bool paused)
{
    record->epoch += record->paused != paused; /* so that every node hears of it */
    record->has_paused = record->paused = paused;
}

/* ---- what it means */

bool placement_removal (const struct placement *record, uint64_t node, uint32_t shard_count, struct arena *arena,
    struct remove_node_reply *reply)
{
    uint32_t moves = 0, done;
    bool takes[PLACEMENT_MEMBERS_COUNT_MAX + 1] = {false};
    uint64_t first = record->has_running ? record->running.first_replica : record->next_replica;
    placement_count (record, &moves, &done);
    *reply = (struct remove_node_reply){.node = node,
        .moves = moves,
        .first_replica = record->has_running ? first : 0,
        .takers = NULL,
        .has_spare = true,
        .spare = (PLACEMENT_REPLICAS_MAX - 1) / 2};
    for (uint32_t shard = 0; shard <= shard_count; shard++) {
        struct placement_row row;
        placement_row_get (record, shard_count, shard, &row);
        uint64_t spare = (placement_row_voters (record, shard_count, &row) - 1) / 2;
        reply->spare = spare < reply->spare ? spare : reply->spare;
        for (uint32_t i = 0; i < row.count; i++)
            takes[row.wanted[i].node] |= row.wanted[i].replica >= first;
    }
    reply->takers = arena_alloc (arena, record->members_count * sizeof *reply->takers);
    for (uint64_t i = 1; i <= record->members_count && reply->takers != NULL; i++) {
        if (takes[i])
            reply->takers[reply->takers_count++] = i;
    }
    return reply->takers != NULL;
}
