/* cluster.*: members, ring, where a key lives, and handing a leadership over. */
#include <stdlib.h>

#include "node/engine/engine_internal.h"
#include "node/members/recovery.h"
#include "node/upkeep/service_failures.h"
#include "node/placement/placement_groups.h"
#include "schemas/runtime/placement_hash.h"
#include "schemas/runtime/build.h"

#define ROLES_OPERATING (ROLE_OPERATOR | ROLE_ADMIN)
#define TRANSFER_MS_MAX 1500

/* Rows of one reply, in the engine's arena. */
struct rows {
    struct cluster_node *nodes; /* without those that left */
    uint32_t nodes_count;
    struct cluster_shard *shards;
    uint32_t leaderless;
};

static void *take (struct core *core, size_t count, size_t size)
{
    void *memory = arena_alloc (&core->arena, count * size + 1);
    maitre_assert (memory != NULL);
    memset (memory, 0, count * size + 1);
    return memory;
}

static void fill_node (struct membership *membership, const struct cluster_member *from, struct cluster_node *row)
{
    struct core *core = membership->core;
    const struct gossip_member *member = gossip_member_by_node (membership->gossip, from->node);
    *row = (struct cluster_node){
        .node = from->node,
        /* One with an exchanged data folder lives, but is not the member that the cluster counts on. */
        .state = member == NULL || core->impostors[from->node] || from->forbidden ? NODE_STATE_DEAD
                                                                                  : (uint64_t) member->state,
        .client_endpoint = bytes_text (from->client_endpoint),
        .peer_endpoint = bytes_text (from->peer_endpoint),
        .has_zone = from->zone[0] != '\0',
        .zone = bytes_text (from->zone),
        .has_forbidden = from->forbidden,
        .forbidden = from->forbidden,
    };
    uint8_t *key = take (core, 1, CURVE_KEY_BYTES);
    row->has_public_key =
        from->public_text[0] != '\0' && curve_key_decode (bytes_text (from->public_text), key) == STATUS_OK;
    row->public_key = bytes_of (key, row->has_public_key ? CURVE_KEY_BYTES : 0);
    if (from->next_text[0] != '\0') {
        uint8_t *next = take (core, 1, CURVE_KEY_BYTES);
        row->has_next_key = curve_key_decode (bytes_text (from->next_text), next) == STATUS_OK;
        row->next_key = bytes_of (next, row->has_next_key ? CURVE_KEY_BYTES : 0);
    }
    if (member != NULL) {
        row->uuid = member->uuid;
        row->incarnation = member->incarnation;
        row->has_down = row->down = row->state == NODE_STATE_ALIVE && member->has_condition &&
                                    (member->condition.faults & HEALTH_FAULT_SWITCHED_DOWN) != 0;
    }
    const struct placement *record = &membership->placement.record;
    row->group = placement_group_of (record, from->node);
    row->has_group = row->group != 0;
    if (record->has_running && record->running.node == from->node) {
        struct moves_view *view = take (core, 1, sizeof *view);
        moves_look (membership, view);
        row->has_moves = row->has_moves_done = row->has_awaited = true;
        row->moves = view->moves;
        row->moves_done = view->done;
        row->awaited = !placement_node (record, from->node)->has_folder;
        row->has_bytes = row->has_bytes_done = view->bytes > 0;
        row->bytes = view->bytes;
        row->bytes_done = view->bytes_done;
        row->has_bytes_per_s = view->bytes_per_s > 0;
        row->bytes_per_s = view->bytes_per_s;
        row->has_waits = view->waits[0] != '\0';
        row->waits = bytes_text (view->waits);
    }
    if (from->node == core->config.node) {
        row->has_version = true;
        row->version = bytes_text (core->config.version);
    }
}

static void fill_nodes (struct membership *membership, struct rows *rows)
{
    struct core *core = membership->core;
    const struct cluster_nodes *config = &core->config.nodes;
    rows->nodes = take (core, config->node_count, sizeof *rows->nodes);
    for (uint32_t i = 0; i < config->node_count; i++)
        fill_node (membership, &config->nodes[i], &rows->nodes[i]);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct route_shard *route = route_map_shard (&core->map, shard);
        uint32_t leader = replica_leader (core, shard);
        if (leader != 0)
            rows->nodes[leader - 1].leads++;
        for (uint32_t i = 0; i < route->replicas_count; i++)
            rows->nodes[route->replicas[i].node - 1].replicas++;
    }
    for (uint32_t i = 0; i < config->node_count; i++) {
        if (!config->nodes[i].left)
            rows->nodes[rows->nodes_count++] = rows->nodes[i];
    }
}

static struct cluster_replica *fill_replicas (struct core *core, const struct route_shard *route)
{
    struct cluster_replica *replicas = take (core, route->replicas_count, sizeof *replicas);
    for (uint32_t i = 0; i < route->replicas_count; i++)
        replicas[i] = (struct cluster_replica){.node = route->replicas[i].node, .replica = route->replicas[i].replica};
    return replicas;
}

static void fill_own_replica (const struct replica *replica, struct cluster_shard *row)
{
    struct shard_status status;
    shard_status_get (replica->core, &status);
    row->has_role = true;
    row->role = status.role == RAFT_LEADER     ? SHARD_ROLE_LEADER
                : status.role == RAFT_FOLLOWER ? SHARD_ROLE_FOLLOWER
                                               : SHARD_ROLE_CANDIDATE;
    row->has_last_index = row->has_commit_index = row->has_applied_index = true;
    row->last_index = status.last_index;
    row->commit_index = status.commit_index;
    row->applied_index = status.applied_index;
    row->has_log_time_ms = true;
    row->log_time_ms = status.log_time_ms;
    row->has_settled_ms = status.settled_ms != 0;
    row->settled_ms = status.settled_ms;
    row->has_suspect = status.suspect;
    row->suspect = status.suspect;
    row->has_log_time_off = status.log_time_off;
    row->log_time_off = status.log_time_off;
}

static void fill_shards (struct core *core, struct rows *rows, bool details)
{
    rows->shards = take (core, core->config.shards + 1, sizeof *rows->shards);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct route_shard *route = route_map_shard (&core->map, shard);
        struct cluster_shard *row = &rows->shards[shard];
        *row = (struct cluster_shard){
            .shard = shard,
            .leader = replica_leader (core, shard),
            .has_closed = core->closed[shard],
            .closed = core->closed[shard],
            .term = core->replicas[shard] != NULL ? core->replicas[shard]->leader_term : route->leader_term,
            .replicas = fill_replicas (core, route),
            .replicas_count = route->replicas_count,
        };
        rows->leaderless += row->leader == 0;
        if (details && core->replicas[shard] != NULL)
            fill_own_replica (core->replicas[shard], row);
    }
}

static struct stalled_shard *fill_stalled (struct core *core, size_t *count)
{
    struct stalled_shard *rows = take (core, service_failures_stalled (core), sizeof *rows);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct shard_status status = {0};
        if (core->replicas[shard] != NULL)
            shard_status_get (core->replicas[shard]->core, &status);
        if (status.stalled_index == 0)
            continue;
        char *check = take (core, 1, SERVICE_CHECK_BYTES);
        service_failures_describe (&status.stalled_cause, check);
        rows[(*count)++] = (struct stalled_shard){
            .shard = shard, .node = core->config.node, .index = status.stalled_index, .check = bytes_text (check)};
    }
    return rows;
}

static void fill_disks_and_clocks (const struct membership *membership, struct rows *rows)
{
    const struct gossip_member *self = gossip_member_by_node (membership->gossip, membership->core->config.node);
    for (struct cluster_node *row = rows->nodes; self != NULL && row < rows->nodes + rows->nodes_count; row++) {
        const struct gossip_member *member = gossip_member_by_node (membership->gossip, (uint32_t) row->node);
        if (member == NULL || row->state != NODE_STATE_ALIVE)
            continue;
        row->has_stored_bytes = row->has_free_bytes = member->stock.known;
        row->stored_bytes = member->stock.held_bytes;
        row->free_bytes = member->stock.room_bytes;
        row->has_clock_ahead_ms = member == self || member->heard_ms != 0;
        row->clock_ahead_ms = member->wall_offset_ms - self->wall_offset_ms;
    }
}

/* What only a shard's leader knows of its replicas. */
static void fill_progress (struct membership *membership, struct cluster_shard *row)
{
    struct core *core = membership->core;
    uint32_t shard = (uint32_t) row->shard;
    const struct route_shard *route = route_map_shard (&core->map, shard);
    struct cluster_replica *replicas = row->replicas;
    uint32_t leaving = placement_record_leaving (membership, shard);
    for (uint32_t i = 0; i < route->replicas_count; i++) {
        struct shard_progress progress = shard_progress_of (core->replicas[shard]->core, replicas[i].replica);
        bool leaves = replicas[i].node == leaving;
        replicas[i].has_phase = leaves || (!progress.votes && !route->replicas[i].learns);
        replicas[i].phase = leaves ? REPLICA_PHASE_LEAVING : REPLICA_PHASE_JOINING;
        replicas[i].has_lag = progress.has_lag;
        replicas[i].lag = progress.lag < UINT32_MAX ? progress.lag : UINT32_MAX;
    }
}

static struct node_observations fill_observations (struct engine *engine, struct rows *rows, bool for_operator)
{
    struct core *core = &engine->core;
    struct shard_election *elections = take (core, OBSERVER_ELECTIONS, sizeof *elections);
    uint64_t *unlinked = take (core, rows->nodes_count, sizeof *unlinked);
    struct node_observations seen = {.elections = elections,
        .elections_count = observer_elections (&engine->observer, core->now_ms, elections),
        .elections_omitted = engine->observer.elections_count > OBSERVER_ELECTIONS,
        .unlinked = unlinked,
        .has_traffic = for_operator,
        .traffic = observer_traffic (&engine->observer, core)};
    for (uint32_t i = 0; i < rows->nodes_count; i++)
        if (rows->nodes[i].node != core->config.node && !core->map.link_up[rows->nodes[i].node])
            unlinked[seen.unlinked_count++] = rows->nodes[i].node;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++)
        if (rows->shards[shard].role == SHARD_ROLE_LEADER)
            fill_progress (&engine->membership, &rows->shards[shard]);
    return seen;
}

static void answer_status (struct engine *engine, struct call *call, const struct status_request *request)
{
    struct upkeep *upkeep = &engine->upkeep;
    struct membership *membership = upkeep->membership;
    struct core *core = membership->core;
    struct rows rows = {.leaderless = 0};
    bool for_operator = (call->principal.roles & ROLES_OPERATING) != 0;
    fill_nodes (membership, &rows);
    fill_shards (core, &rows, true);
    if (for_operator && core->rules >= RULES_3)
        fill_disks_and_clocks (membership, &rows);
    bool with_shards = request->has_shards && request->shards;
    struct status_reply reply = {
        .cluster = core->config.nodes.cluster,
        .node = core->config.node,
        .version = bytes_text (core->config.version),
        .has_unoptimised = BUILD_UNOPTIMISED,
        .unoptimised = BUILD_UNOPTIMISED,
        .epoch = core->map.epoch,
        .shard_count = core->config.shards,
        .nodes = rows.nodes,
        .nodes_count = rows.nodes_count,
        .shards = rows.shards,
        .shards_count = with_shards ? core->config.shards + 1 : 0,
        .leaderless = rows.leaderless,
        .uptime_ms = core->now_ms - core->started_ms,
        .has_cluster_version = true,
        .cluster_version = core->rules,
    };
    reply.stalled = fill_stalled (core, &reply.stalled_count);
    reply.has_stalled = reply.stalled_count > 0;
    reply.has_observations = request->has_observations && request->observations;
    if (reply.has_observations)
        reply.observations = fill_observations (engine, &rows, for_operator);
    if (core->rules >= RULES_4)
        resize_fill_status (membership, &reply);
    health_watch_fill_status (upkeep, request, for_operator, &reply);
    call_answer_value (membership->calls, call, &reply);
}

/* A gateway's key gives its call no principal, so the token's claims decide. */
static void answer_gateway (struct engine *engine, struct call *call, const struct note_gateway_request *request)
{
    if (call->source != CALL_CLIENT || engine->claims.kind != PRINCIPAL_KIND_GATEWAY_KEY)
        call_refuse (&engine->calls, call, STATUS_PERMISSION_DENIED, "NOT_ALLOWED",
            "this is for maitre-gateway; give it an API key with the scope gateway", 0);
    else if (!gateways_note (&engine->upkeep.health.gateways, request, engine->core.now_ms))
        call_refuse (&engine->calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
            "this node lists 256 gateways already; stop one that is not needed", 0);
    else
        call_answer_value (&engine->calls, call, &(struct empty){0});
}

static void answer_members (struct membership *membership, struct call *call)
{
    struct rows rows = {.leaderless = 0};
    fill_nodes (membership, &rows);
    struct members_reply reply = {.nodes = rows.nodes, .nodes_count = rows.nodes_count};
    call_answer_value (membership->calls, call, &reply);
}

static void answer_reports (struct calls *calls, struct call *call)
{
    if (!shard_is_nodes_own (&call->principal)) {
        call_refuse (calls, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "this is for the nodes; use maitre cluster recover --dry-run", 0);
        return;
    }
    const struct replica_reports_reply reply = recovery_survey_own (calls->core);
    call_answer_value (calls, call, &reply);
}

static void answer_ring (struct membership *membership, struct call *call)
{
    struct core *core = membership->core;
    struct rows rows = {.leaderless = 0};
    fill_nodes (membership, &rows);
    fill_shards (core, &rows, false);
    struct ring_reply reply = {
        .epoch = core->map.epoch + core->keys_number,
        .shard_count = core->config.shards,
        .nodes = rows.nodes,
        .nodes_count = rows.nodes_count,
        .shards = rows.shards,
        .shards_count = core->config.shards + 1,
    };
    call_answer_value (membership->calls, call, &reply);
}

/* ---- where */

static bool where_shard (const struct core *core, const struct where_request *request, uint32_t *shard)
{
    uint8_t buffer[LOGIN_LEN_MAX];
    struct bytes login;
    if (request->has_shard) {
        *shard = (uint32_t) request->shard;
        return *shard <= core->config.shards;
    }
    uint32_t hash;
    if (request->has_id)
        hash = id_hash (&request->id);
    else if (request->has_group)
        hash = placement_hash_group (request->group);
    else if (request->has_login && login_normalise (request->login, buffer, &login) == STATUS_OK)
        hash = placement_hash_user (login);
    else
        return false;
    *shard = placement_shard (hash, core->config.shards);
    return true;
}

static bool loses_quorum (const struct route_shard *route, const struct where_request *request)
{
    uint32_t voters = 0, left = 0;
    for (uint32_t i = 0; i < route->replicas_count; i++) {
        bool gone = route->replicas[i].learns;
        voters += !gone;
        for (size_t j = 0; j < request->without_count; j++)
            gone = gone || request->without[j] == route->replicas[i].node;
        left += !gone;
    }
    return left <= voters / 2;
}

static void answer_where (struct calls *calls, struct call *call, const struct where_request *request)
{
    struct core *core = calls->core;
    uint32_t shard;
    if (!where_shard (core, request, &shard)) {
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "NO_KEY",
            "name an id, a login, a group or a shard of this cluster", 0);
        return;
    }
    const struct route_shard *route = route_map_shard (&core->map, shard);
    uint32_t leader = replica_leader (core, shard);
    const char *endpoint = leader == 0 ? "" : core->config.nodes.nodes[leader - 1].client_endpoint;
    struct where_reply reply = {
        .shard = shard,
        .leader = leader,
        .replicas = fill_replicas (core, route),
        .replicas_count = route->replicas_count,
        .leader_endpoint = bytes_text (endpoint),
        .has_loses_quorum = request->has_without,
        .loses_quorum = request->has_without && loses_quorum (route, request),
    };
    call_answer_value (calls, call, &reply);
}

/* ---- handing a leadership over */

static void answer_transfer (
    struct calls *calls, struct call *call, const struct transfer_leader_request *request, struct bytes body)
{
    struct core *core = calls->core;
    if ((call->principal.roles & ROLES_OPERATING) == 0) {
        call_refuse (calls, call, STATUS_PERMISSION_DENIED, "NOT_ALLOWED",
            "handing a leadership over takes the role operator or admin", 0);
        return;
    }
    uint32_t shard = (uint32_t) request->shard;
    if (shard > core->config.shards) {
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "NO_SUCH_SHARD",
            "the cluster has no such shard; cluster.Ring says how many there are", 0);
        return;
    }
    call->shard = shard;
    struct replica *replica = replica_of (core, shard);
    uint32_t leader = route_map_shard (&core->map, shard)->leader_node;
    if (replica == NULL || replica->leader_node != core->config.node) {
        bool direct = call->source == CALL_CLIENT;
        if (direct && leader != 0 && leader != core->config.node && forward_send (calls, call, body, leader, 1))
            return;
        call_refuse (calls, call, STATUS_UNAVAILABLE, "NO_LEADER",
            "the shard has no leader that can be reached now; try again", CALL_RETRY_MS);
        return;
    }
    uint32_t target = request->has_node ? (uint32_t) request->node : 0;
    /* One that nobody waits for any more came to nothing. */
    bool under_way = replica->transfer_call != 0 && call_find (calls, replica->transfer_call) != NULL;
    if (target == core->config.node || under_way) {
        struct transfer_leader_reply reply = {.shard = shard, .leader = core->config.node};
        call_answer_value (calls, call, &reply);
        return;
    }
    /* Answered when somebody else leads, or when the time is over. */
    if (call->deadline_ms > core->now_ms + node_config_stretch (&core->config, TRANSFER_MS_MAX))
        call->deadline_ms = core->now_ms + node_config_stretch (&core->config, TRANSFER_MS_MAX);
    replica->transfer_call = call_token (calls, call);
    struct shard_event event = {.type = SHARD_EVENT_TRANSFER, .transfer_node = target};
    replica_step (core, replica, &event);
}

void cluster_leader_changed (struct calls *calls, struct replica *replica)
{
    if (replica->transfer_call == 0 || replica->leader_node == 0)
        return;
    struct call *call = call_find (calls, replica->transfer_call);
    replica->transfer_call = 0;
    if (call == NULL)
        return;
    struct transfer_leader_reply reply = {.shard = replica->shard, .leader = replica->leader_node};
    call_answer_value (calls, call, &reply);
}

bool cluster_answer (struct engine *engine, struct call *call, struct bytes body)
{
    struct upkeep *upkeep = &engine->upkeep;
    struct core *core = upkeep->core;
    struct calls *calls = upkeep->calls;
    struct membership *membership = upkeep->membership;
    arena_reset (&core->arena);
    void *request = arena_alloc (&core->arena, call->method->request->size);
    struct codec_error error;
    maitre_assert (request != NULL);
    if (codec_decode (call->method->request, body, CODEC_LENIENT, &core->arena, request, &error) != STATUS_OK) {
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", error.message, 0);
        return true;
    }
    switch (call->method->number) {
    case METHOD_NUMBER_CLUSTER_STATUS:
        answer_status (engine, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_NOTE_GATEWAY:
        answer_gateway (engine, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_MEMBERS:
        answer_members (membership, call);
        return true;
    case METHOD_NUMBER_CLUSTER_RING:
        answer_ring (membership, call);
        return true;
    case METHOD_NUMBER_CLUSTER_WHERE:
        answer_where (calls, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_TRANSFER_LEADER:
        answer_transfer (calls, call, request, body);
        return true;
    case METHOD_NUMBER_CLUSTER_RECOVER:
        recovery_call_start (membership, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_REPLICA_REPORTS:
        answer_reports (calls, call);
        return true;
    case METHOD_NUMBER_CLUSTER_KEYRING:
        keyring_answer (membership, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_UPGRADE:
        upgrade_answer (membership, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_INJECT_FAULT:
        faults_answer (calls, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN:
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_READ:
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_RECOUNT:
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_CLOSE:
        backup_images_answer (upkeep, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_READ_LOG:
        backup_log_answer (upkeep, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_COMPARE:
        compare_answer (upkeep, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_REPLICA_HASH:
        compare_answer_hash (upkeep, call, request);
        return true;
    case METHOD_NUMBER_CLUSTER_REPLICA_VERDICT:
        compare_answer_verdict (upkeep, call, request);
        return true;
    default:
        return false;
    }
}
