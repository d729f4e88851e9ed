/* Replacing a node: what is asked before it begins. Then, as when one joins or leaves: the moves of the shards that are led here, and
 * telling how far they are.
 *
 * Every node drives the shards that it leads, by the record alone (node/placement): nobody has to remember anything, and
 * who takes a leadership over goes on. At most MOVES_AT_ONCE shards of a leader move at a time, the lowest first. */
#include <stdio.h>

#include "node/members/membership.h"
#include "node/placement/placement_rows.h"

#define MOVES_AT_ONCE 2
#define TELL_MS 200
#define TELL_TIME_MS 3000
#define MOVES_A_NOTE 256

/* ---- before it begins */

struct objection {
    const char *reason;
    char text[320];
};

/* Could be counted on now: reached, with the folder that the cluster knows. */
static bool counts (const struct core *core, uint32_t node)
{
    if (node == core->config.node)
        return !core->disk_full && !core->draining;
    return core->map.link_up[node] && !core->impostors[node];
}

static bool runs_as_known (const struct membership *membership, uint32_t node)
{
    const struct core *core = membership->core;
    const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
    bool alive =
        member != NULL && member->state == GOSSIP_ALIVE && id_equal (&member->uuid, &membership->peers[node].uuid);
    return !core->impostors[node] && (core->map.link_up[node] || alive);
}

/* Without the node, the replicas on these nodes must keep a majority and two live voters, so that nothing more is lost. */
static bool quorum_holds (const struct membership *membership, uint32_t shard, const uint32_t *nodes, uint32_t count,
    uint32_t node, struct objection *objection)
{
    const struct placement *record = &membership->placement.record;
    uint32_t left = 0;
    bool hosted = false;
    for (uint32_t i = 0; i < count; i++) {
        bool empty = placement_replaces (record, nodes[i]) && placement_moves (record, shard);
        hosted = hosted || nodes[i] == node;
        left += nodes[i] != node && !empty && counts (membership->core, nodes[i]);
    }
    if (!hosted || (left > count / 2 && left >= 2))
        return true;
    objection->reason = "QUORUM_AT_RISK";
    snprintf (objection->text, sizeof objection->text,
        "shard %u would be left with %u of %u replicas, which is no majority of two or more: %s", shard, left, count,
        count < 3 ? "only a cluster with three replicas of each shard can replace one"
                  : "start the other nodes first; if they are lost, recover their shards, or salvage and restore "
                    "(client/manual/operators/recovery.md)");
    return false;
}

/* A shard that is moving may have its old voters or its new ones. */
static bool quorums_hold (const struct membership *membership, uint32_t node, struct objection *objection)
{
    const struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct raft_configuration members;
        uint32_t nodes[RAFT_MEMBERS_MAX];
        placement_record_members (membership, shard, &members);
        for (uint32_t i = 0; i < members.count; i++)
            nodes[i] = members.members[i].node;
        if (!quorum_holds (membership, shard, nodes, members.count, node, objection))
            return false;
        if (!record->has_rows || !placement_moves (record, shard) || record->running.node == node)
            continue;
        uint32_t count = placement_row_certain (record, core->config.shards, shard, nodes);
        if (!quorum_holds (membership, shard, nodes, count, node, objection))
            return false;
    }
    return true;
}

static bool may_replace (const struct membership *membership, uint32_t node, struct objection *objection)
{
    const struct core *core = membership->core;
    if (node > core->config.nodes.node_count || core->config.nodes.nodes[node - 1].left) {
        objection->reason = "NO_SUCH_NODE";
        snprintf (objection->text, sizeof objection->text,
            "the cluster has no node %u: maitre node list shows its nodes", node);
        return false;
    }
    if (node == core->config.node || runs_as_known (membership, node)) {
        objection->reason = "NODE_RUNS";
        snprintf (objection->text, sizeof objection->text,
            "node %u runs with the data folder that the cluster knows: stop it first; a node that is down for a while "
            "needs "
            "no replacement, only one whose folder is lost",
            node);
        return false;
    }
    if (id_is_zero (&membership->peers[node].uuid)) { /* which folder would be refused from now on? */
        objection->reason = "NEVER_MET";
        snprintf (objection->text, sizeof objection->text,
            "node %u was never met by the node that you ask, so its old data folder is not known: ask another one "
            "(--node); "
            "if none has met it, just start it",
            node);
        return false;
    }
    return quorums_hold (membership, node, objection);
}

static void refuse (struct calls *calls, struct call *call, enum status status, const char *reason, const char *text)
{
    call_refuse (calls, call, status, reason, text, 0);
}

void replacement_start (struct membership *membership, struct call *call, struct bytes body, uint32_t hops)
{
    struct core *core = membership->core;
    struct calls *calls = membership->calls;
    struct replace_node_request request;
    struct objection objection = {.reason = NULL};
    uint8_t hosted[ROUTE_SHARDS_MAX + 1];
    size_t len;
    arena_reset (&core->arena);
    if (codec_decode (&replace_node_request_type, body, CODEC_LENIENT, &core->arena, &request, NULL) != STATUS_OK) {
        refuse (calls, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", "name the node by its number: {\"node\": 2}");
        return;
    }
    if ((call->principal.roles & ROLE_ADMIN) == 0) {
        refuse (calls, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only an administrator replaces nodes; ask one, or use an administrator's API key");
        return;
    }
    uint32_t node = (uint32_t) request.node;
    const struct placed_node *row = placement_node (&membership->placement.record, node);
    bool begun = row != NULL && !row->has_folder; /* and nobody has come for it: the same once more */
    if (!begun && !may_replace (membership, node, &objection)) {
        bool unknown = node > core->config.nodes.node_count;
        refuse (calls, call, unknown ? STATUS_INVALID_ARGUMENT : STATUS_FAILED_PRECONDITION, objection.reason,
            objection.text);
        return;
    }
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct route_shard *route = route_map_shard (&core->map, shard);
        hosted[shard] = 0;
        for (uint32_t i = 0; i < route->replicas_count; i++)
            hosted[shard] |= route->replicas[i].node == node;
    }
    const struct id *known = &membership->peers[node].uuid;
    request.has_known_folder = !id_is_zero (known);
    request.known_folder = *known;
    request.has_first_free = true;
    request.first_free = 1 + ((uint64_t) core->config.shards + 1) * core->config.replication;
    request.has_hosted = true;
    request.hosted = bytes_of (hosted, core->config.shards + 1);
    enum status status = codec_encode (&replace_node_request_type, &request, core->page, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    call_route (calls, call, bytes_of (core->page, len), hops);
}

/* ---- calls of this node's own */

static void take_answer (void *asker, struct call *call, const struct route_answer *answer)
{
    struct membership *membership = asker;
    (void) call;
    membership->placement.telling = false;
    if (answer->status != STATUS_OK && answer->status != STATUS_UNAVAILABLE)
        event_log (EVENT_LOG_DEBUG, "the system shard did not take word of the replacement",
            event_log_text ("why", answer->reason != NULL ? answer->reason : status_name (answer->status)));
}

bool replacement_tell (struct membership *membership, uint32_t number, const void *request)
{
    struct core *core = membership->core;
    struct calls *calls = membership->calls;
    size_t len;
    struct call *call = call_own (calls, number, TELL_TIME_MS, take_answer, membership);
    if (call == NULL)
        return false;
    enum status status = codec_encode (call->method->request, request, core->page, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    membership->placement.telling = true;
    membership->placement.told_ms = core->now_ms;
    call_route (calls, call, bytes_of (core->page, len), 0);
    return true;
}

/* Shard 0's leader gives the number to the first new folder that speaks for it. */
static void bind_folder (struct membership *membership)
{
    struct core *core = membership->core;
    const struct replica *system = core->replicas[0];
    uint64_t node = membership->placement.record.running.node;
    const struct placed_node *row = placement_node (&membership->placement.record, node);
    const struct peer_state *peer = &membership->peers[node];
    if (system == NULL || system->leader_node != core->config.node || row == NULL || row->has_folder ||
        !peer->awaited || id_is_zero (&peer->seen) || !core->map.link_up[node])
        return; /* one that is gone again must not take the place */
    struct bind_folder_request request = {.node = node, .first_replica = row->first_replica, .folder = peer->seen};
    if (replacement_tell (membership, METHOD_NUMBER_CLUSTER_BIND_FOLDER, &request))
        event_log (EVENT_LOG_INFO, "a new data folder speaks for a node that is being replaced",
            event_log_u64 ("peer", node), event_log_id ("folder", &peer->seen));
}

/* Where the record has every shard's members there is always something to want, and nothing to tell of those that are settled. */
static bool is_news (const struct placement *record, const struct replica *replica)
{
    return replica != NULL && replica->placed_for != 0 &&
           replica->placed_for == placement_moves_for (record, replica->shard) &&
           placement_moves (record, replica->shard) && replica->placing > placement_phase_of (record, replica->shard);
}

/* The node that leaves holds nothing any more, and nobody reaches it: its number is over. */
static bool has_ended (const struct membership *membership)
{
    const struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    const struct replica *system = core->replicas[0];
    uint32_t moves, done, node = (uint32_t) record->running.node;
    placement_count (record, &moves, &done);
    return done == moves && placement_member_state (record, node) == STANDING_LEAVING && system != NULL &&
           system->leader_node == core->config.node && node != core->config.node && !core->map.link_up[node];
}

/* What leads here and has come further than the record says. */
static void note_moves (struct membership *membership)
{
    struct core *core = membership->core;
    struct placement_move moves[MOVES_A_NOTE];
    const struct placement *record = &membership->placement.record;
    struct note_moves_request request = {
        .node = record->running.node, .first_replica = record->running.first_replica, .moves = moves};
    for (uint32_t shard = 0; shard <= core->config.shards && request.moves_count < MOVES_A_NOTE; shard++) {
        const struct replica *replica = core->replicas[shard];
        if (is_news (record, replica))
            moves[request.moves_count++] = (struct placement_move){.shard = shard, .phase = replica->placing};
    }
    if (request.moves_count == 0 && has_ended (membership)) {
        request.has_ended = request.ended = true;
        moves[request.moves_count++] = (struct placement_move){.shard = 0, .phase = PLACEMENT_PHASE_NONE};
    }
    if (request.moves_count > 0)
        (void) replacement_tell (membership, METHOD_NUMBER_CLUSTER_NOTE_MOVES, &request);
}

/* ---- the moves */

/* moves_for: the change, by its id; 0: the shard stays as it is. */
static void place (struct membership *membership, struct replica *replica, uint64_t moves_for)
{
    struct raft_configuration members;
    placement_record_members (membership, replica->shard, &members);
    struct shard_event event = {.type = SHARD_EVENT_PLACE, .members = moves_for != 0 ? &members : NULL};
    replica_step (membership->core, replica, &event);
    replica->placed_for = moves_for;
    replica->placing = moves_for != 0 ? PLACEMENT_PHASE_WAITING : PLACEMENT_PHASE_NONE;
}

static void look_at (struct membership *membership, struct replica *replica)
{
    struct shard_status status;
    shard_status_get (replica->core, &status);
    if (status.placing == PLACEMENT_PHASE_NONE)
        replica->placed_for = 0; /* a core that started over was not told */
    if (status.placing == replica->placing)
        return;
    replica->placing = status.placing;
    if (placement_moves (&membership->placement.record, replica->shard))
        event_log (EVENT_LOG_INFO, "move", event_log_u64 ("shard", replica->shard),
            event_log_text ("phase", placement_phase_enum.values[status.placing].name),
            event_log_u64 ("peer", membership->placement.record.running.node));
}

static void drive (struct membership *membership)
{
    struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    uint32_t moving = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct replica *replica = core->replicas[shard];
        if (replica == NULL || replica->dead)
            continue;
        bool moves = placement_moves (record, shard);
        uint64_t moves_for = replica->leader_node == core->config.node ? placement_moves_for (record, shard) : 0;
        /* The next change may have begun since the last look, unseen in between: its members are others, and how far the one
         * before it got says nothing of it. */
        if (replica->placed_for != 0 && replica->placed_for != moves_for)
            place (membership, replica, 0);
        if (replica->placed_for != 0)
            look_at (membership, replica);
        else if (moves_for != 0 && (!moves || moving < MOVES_AT_ONCE))
            place (membership, replica, moves_for);
        moving += moves && replica->placed_for != 0 && replica->placing != PLACEMENT_PHASE_DONE;
    }
}

void replacement_tick (struct membership *membership)
{
    drive (membership);
    if (!membership->placement.record.has_running || membership->placement.telling ||
        membership->core->now_ms < membership->placement.told_ms + TELL_MS)
        return;
    if (!placement_resizes (&membership->placement.record))
        bind_folder (membership);
    if (!membership->placement.telling)
        note_moves (membership);
}
