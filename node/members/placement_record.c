/* The record of replaced nodes in this node: kept in files/map, taken from the system shard, acted on.
 *
 * It comes from the own replica of shard 0 (what that has applied is committed), or by asking its leader; never from gossip,
 * which only says that there is a newer one. A record is in force at once, but this node's replicas change only once it is written
 * down. Where it has rows, they are then made and dropped while the node runs (upkeep/settle.c); else the process starts again. */
#include <stdlib.h>

#include "node/members/recovery.h"
#include "node/placement/placement_rows.h"
#include "schemas/runtime/checksum.h"

#define MAP_FILE MEMBERS_MAP_FILE
#define ASK_MS 1000
#define FOREIGN_MS 10000
#define ASK_SOON_MS 100 /* while somebody has heard of a newer one */
#define MEMORY_BYTES (PLACEMENT_FILE_ENCODED_MAX + 64 + PLACEMENT_FILE_ARENA_MAX + 64)

/* ---- the record in memory */

static enum status open_memory (struct placement_state *placement)
{
    for (int i = 0; i < 2 && placement->memory[i] == NULL; i++) {
        placement->memory[i] = malloc (MEMORY_BYTES);
        if (placement->memory[i] == NULL)
            return STATUS_RESOURCE_EXHAUSTED;
    }
    return STATUS_OK;
}

void placement_record_close (struct membership *membership)
{
    free (membership->placement.memory[0]);
    free (membership->placement.memory[1]);
}

/* Into the half of the memory that the record in force does not use. */
static bool decode (struct membership *membership, const struct codec_type *type, struct bytes bytes, void *value,
    const struct placement *record)
{
    struct placement_state *placement = &membership->placement;
    struct arena arena;
    arena_init (&arena, placement->memory[!placement->half], MEMORY_BYTES);
    uint8_t *copy = bytes.len <= PLACEMENT_FILE_ENCODED_MAX ? arena_alloc (&arena, bytes.len + 1) : NULL;
    if (copy == NULL)
        return false;
    if (bytes.len > 0)
        memcpy (copy, bytes.data, bytes.len); /* what is decoded borrows from it */
    return codec_decode (type, bytes_of (copy, bytes.len), CODEC_STRICT, &arena, value, NULL) == STATUS_OK &&
           placement_valid (record, membership->core->config.shards);
}

static void use (struct membership *membership, const struct placement *record)
{
    membership->placement.record = *record;
    membership->placement.half = !membership->placement.half;
}

/* The id that the record gives to a replica: that of a replaced node, or, in a cluster made from a backup, one that nobody had
 * before. 0: as the written configuration has it. */
static uint64_t given_replica (
    const struct core *core, const struct placement *record, uint32_t node, uint32_t shard, uint32_t position)
{
    uint64_t id = placement_replica (record, node, shard);
    return id == 0 && record->has_origin ? record->origin + (uint64_t) shard * core->config.replication + position : id;
}

/* Who is on the way out counts until the others are in. */
static void map_row (struct core *core, const struct placement *record, uint32_t shard)
{
    struct route_replica replicas[ROUTE_REPLICAS_MAX];
    struct placement_row row;
    placement_row_get (record, core->config.shards, shard, &row);
    uint32_t count = row.count, voters = placement_row_voters (record, core->config.shards, &row);
    for (uint32_t i = 0; i < row.count; i++)
        replicas[i] =
            (struct route_replica){.replica = row.wanted[i].replica, .node = row.wanted[i].node, .learns = i >= voters};
    if (row.leaves.node != 0)
        replicas[count++] = (struct route_replica){.replica = row.leaves.replica, .node = row.leaves.node};
    enum status status = route_map_set_shard (&core->map, shard, replicas, count);
    maitre_assert (status == STATUS_OK);
}

/* What the record changes of the first placements. */
void placement_record_overlay (struct membership *membership)
{
    struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        if (record->has_rows) {
            map_row (core, record, shard);
            continue;
        }
        const struct route_shard *route = route_map_shard (&core->map, shard);
        struct route_replica replicas[ROUTE_REPLICAS_MAX];
        for (uint32_t i = 0; i < route->replicas_count; i++) {
            uint64_t id = given_replica (core, record, route->replicas[i].node, shard, i);
            replicas[i] = route->replicas[i];
            replicas[i].replica = id != 0 ? id : first_placement_replica (core, shard, i);
        }
        enum status status = route_map_set_shard (&core->map, shard, replicas, route->replicas_count);
        maitre_assert (status == STATUS_OK);
    }
    enum status status = route_map_set_epoch (&core->map, record->epoch);
    maitre_assert (status == STATUS_OK);
    recovery_overlay (membership);
}

void placement_record_members (const struct membership *membership, uint32_t shard, struct raft_configuration *members)
{
    const struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    if (record->has_rows)
        placement_row_members (record, core->config.shards, shard, members);
    else
        first_placement_members (core, shard, members);
}

/* ---- the start */

/* A node that is out has nothing to come back for. */
static bool refuse_left (const struct core *core, const struct placement *record, struct node_error *error)
{
    uint32_t moves, done;
    placement_count (record, &moves, &done);
    uint64_t state = placement_member_state (record, core->config.node);
    if (state != STANDING_LEFT && (state != STANDING_LEAVING || done < moves))
        return true;
    return node_fail (error, NODE_EXIT_FOLDER,
        "node %u was removed from the cluster, and nothing is missing without %s: move the folder away; to use this "
        "machine again, join with a new invitation (maitre node invite)",
        core->config.node, core->config.data);
}

bool placement_record_load (struct membership *membership, struct node_error *error)
{
    struct core *core = membership->core;
    struct placement_file file;
    uint8_t *content = NULL;
    size_t len = 0;
    membership->placement.record = placement_none ();
    membership->placement.founded = true;
    if (open_memory (&membership->placement) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory");
    enum status status = store_file_get (core->store, MAP_FILE, &content, &len);
    if (status == STATUS_NOT_FOUND && !membership->placement.pinned)
        return true;
    if (status == STATUS_NOT_FOUND)
        status = STATUS_DATA_LOSS;
    if (status == STATUS_OK &&
        !decode (membership, &placement_file_type, bytes_of (content, len), &file, &file.placement))
        status = STATUS_DATA_LOSS;
    free (content);
    if (status == STATUS_DATA_LOSS)
        return node_fail (error, NODE_EXIT_DAMAGE,
            "%s/files/" MAP_FILE
            " is damaged or missing: which replicas are this node's is not known any more; move the folder away "
            "and replace the node, see \"A disk that is lost or damaged\" in client/manual/operators/trouble.md",
            core->config.data);
    struct store_error why;
    if (status != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, MAP_FILE, &why));
    use (membership, &file.placement);
    membership->placement.founded = file.founded;
    membership->placement.made = file.has_made ? file.made : UINT64_MAX;
    membership->placement.on_disk = true;
    roster_take (membership);
    placement_record_overlay (membership);
    return refuse_left (core, &file.placement, error) && shape_placed (membership, error);
}

static struct bytes encode_file (struct core *core, const struct placement *record, bool founded, uint64_t made)
{
    struct placement_file file = {.founded = founded, .placement = *record, .has_made = record->has_rows, .made = made};
    size_t len;
    enum status status = codec_encode (&placement_file_type, &file, core->page, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    return bytes_of (core->page, len);
}

enum status placement_record_save (struct core *core, const struct placement *record, bool founded, uint64_t made)
{
    return store_file_put (core->store, MAP_FILE, encode_file (core, record, founded, made));
}

static void queue_file (struct membership *membership, const struct placement *record, bool founded)
{
    struct core *core = membership->core;
    const struct bytes content = encode_file (core, record, founded, membership->placement.made);
    membership->placement.ticket = file_writer_put (&core->files, MAP_FILE, content, "the map of replicas");
}

/* A replica that waits to be filled: no members, no log. It cannot vote or campaign until its leader has made it a voter. */
enum status placement_record_make (struct store_turn *turn, uint32_t shard, uint64_t replica)
{
    static const struct raft_configuration nobody;
    uint8_t config[RAFT_CONFIGURATION_BYTES_MAX];
    size_t len = raft_configuration_encode (&nobody, config);
    return store_turn_compact (turn, shard, replica, 0, 0, bytes_of (config, len));
}

static bool refuse_missing (struct core *core, uint32_t shard, struct node_error *error)
{
    return node_fail (error, NODE_EXIT_DAMAGE,
        "shard %u: %s has lost its replica, and what that promised with it: move the folder away and replace the node, "
        "see "
        "\"A disk that is lost or damaged\" in client/manual/operators/trouble.md",
        shard, core->config.data);
}

/* Once more after a crash in between is the same: the mark comes last, and before it nothing here has spoken. Without rows all
 * replicas are new, or none is. */
bool placement_record_found (struct membership *membership, const struct held_replicas *held, struct node_error *error)
{
    struct core *core = membership->core;
    struct placement_state *placement = &membership->placement;
    bool rows = placement->record.has_rows, settled = placement->founded && !rows;
    if (!placement->on_disk)
        return true;
    struct store_turn *turn = settled ? NULL : store_turn_new (core->store);
    struct store_error why = {.text = "out of memory"};
    enum status status = settled || turn != NULL ? STATUS_OK : STATUS_RESOURCE_EXHAUSTED;
    for (uint32_t shard = 0; shard <= core->config.shards && status == STATUS_OK; shard++) {
        uint64_t own = replica_own_id (core, shard);
        if (own == 0 || held->own[shard] != 0)
            continue;
        if (placement->founded && own < placement->made) {
            store_turn_destroy (&turn);
            return refuse_missing (core, shard, error);
        }
        status = placement_record_make (turn, shard, own);
    }
    if (settled)
        return true;
    for (size_t i = 0; i < held->others_count && status == STATUS_OK; i++)
        status = store_turn_remove (turn, held->others[i].shard, held->others[i].replica);
    bool changes = status == STATUS_OK && !store_turn_empty (turn);
    if (changes)
        status = store_turn_commit (turn, &why);
    store_turn_destroy (&turn);
    if (status == STATUS_OK && (changes || !rows))
        status = placement_record_save (core, &placement->record, true, placement->record.next_replica);
    if (status != STATUS_OK)
        return node_fail (
            error, NODE_EXIT_RESOURCES, "%s: the new replicas cannot be written: %s", core->config.data, why.text);
    placement->founded = true;
    placement->made = rows ? placement->record.next_replica : UINT64_MAX;
    if (changes)
        event_log (EVENT_LOG_INFO, "this node has empty replicas under new ids, and the others fill them",
            event_log_u64 ("epoch", placement->record.epoch), event_log_u64 ("dropped", held->others_count));
    return true;
}

/* ---- a newer record */

static bool moves_own (const struct core *core, const struct placement *record)
{
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct route_shard *route = route_map_shard (&core->map, shard);
        for (uint32_t i = 0; i < route->replicas_count; i++) {
            uint64_t own = route->replicas[i].replica;
            uint64_t given = given_replica (core, record, core->config.node, shard, i);
            if (route->replicas[i].node == core->config.node && given != 0 && own != given)
                return true;
        }
    }
    return false;
}

/* What the node has by the first placement: its newest id, and one more. */
static uint64_t made_so_far (const struct core *core)
{
    uint64_t made = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        uint64_t own = replica_own_id (core, shard);
        made = own >= made ? own + 1 : made;
    }
    return made;
}

/* A record under which the number is another folder's is not this folder's business: the others ignore it. */
static bool is_ours (const struct core *core, const struct placement *record)
{
    const struct id *own = &store_identity (core->store)->node;
    enum placement_folder verdict = placement_folder_of (record, core->config.node, own);
    return verdict == PLACEMENT_FOLDER_UNSAID || verdict == PLACEMENT_FOLDER_OWNER;
}

/* A node that was made from a backup is of that cluster alone. The system shard that others speak for is then another one, and
 * to go by its record would be to give this one's replicas up. */
static bool is_foreign (struct membership *membership, const struct placement *record)
{
    struct core *core = membership->core;
    struct placement_state *placement = &membership->placement;
    const struct placement *own = &placement->record;
    if (!own->has_origin || (record->has_origin && record->origin == own->origin))
        return false;
    if (placement->foreign_ms != 0 && core->now_ms < placement->foreign_ms + FOREIGN_MS)
        return true;
    placement->foreign_ms = core->now_ms;
    event_log (EVENT_LOG_ERROR,
        "the other nodes were made from another backup than this one, or from none: stop them all, and restore every "
        "node from the same backup");
    return true;
}

void placement_record_take (struct membership *membership, struct bytes bytes)
{
    struct core *core = membership->core;
    struct placement_state *placement = &membership->placement;
    struct placement record = placement_none ();
    if (!decode (membership, &placement_type, bytes, &record, &record)) {
        core->counters.invalid++;
        event_log (EVENT_LOG_ERROR, "the record of replaced nodes cannot be read: it is left alone; update this node");
        return;
    }
    if (is_foreign (membership, &record) || record.epoch < placement->record.epoch || !is_ours (core, &record))
        return;
    if (record.epoch == placement->record.epoch) {
        use (membership, &record); /* how far the moves are */
        return;
    }
    bool again = !record.has_rows && moves_own (core, &record);
    if (record.has_rows && !placement->record.has_rows)
        placement->made = made_so_far (core);
    struct node_error error;
    queue_file (membership, &record, placement->founded && !again);
    shape_queue_placed (membership);
    if (placement_recovers (&record) || record.recovery.number != placement->record.recovery.number)
        file_writer_wait (&core->files); /* a recovery relies on what its survivors say they know */
    placement->on_disk = true;
    use (membership, &record);
    event_log (EVENT_LOG_INFO, "a newer map of replicas", event_log_u64 ("epoch", record.epoch),
        event_log_u64 ("replaced", record.nodes_count));
    if (again) {
        event_log (EVENT_LOG_INFO, "this node has new replicas: the process starts again with them");
        core->exit = NODE_EXIT_AGAIN;
        return;
    }
    roster_take (membership);
    placement_record_overlay (membership);
    gossip_driver_hint_again (membership);
    placement->settling = record.has_rows;
    if (!roster_dial (membership, &error)) /* the others are dialled all the same, and this one with the next record */
        event_log (EVENT_LOG_ERROR, "a node that joined cannot be dialled", event_log_text ("why", error.text));
    peer_identity_judge (membership);
    gossip_set_ring_epoch (membership->gossip, record.epoch);
}

void placement_record_settled (struct membership *membership)
{
    struct placement_state *placement = &membership->placement;
    placement->settling = false;
    placement->founded = true;
    gossip_driver_hint_again (membership); /* of shards that are held here no more */
    if (placement->made == placement->record.next_replica)
        return;
    placement->made = placement->record.next_replica;
    queue_file (membership, &placement->record, true);
}

/* ---- where it comes from */

/* What the own replica has applied is committed. An emptied folder's knows nothing, an old folder's nothing newer. */
static void look_here (struct membership *membership, struct replica *replica)
{
    struct bytes bytes;
    if (!services_placement (&replica->state, &bytes))
        return;
    uint64_t seen = checksum64 (bytes.len, bytes);
    if (seen == membership->placement.seen)
        return;
    membership->placement.seen = seen;
    placement_record_take (membership, bytes);
}

void placement_record_applied (struct membership *membership)
{
    struct replica *replica = membership->core->replicas[0];
    if (replica_is_readable (membership->core, replica))
        look_here (membership, replica);
}

/* Some node that can be reached, another one each time: it answers if it leads shard 0, and else says who does. */
static uint32_t whom_to_ask (struct membership *membership)
{
    struct core *core = membership->core;
    uint32_t count = core->config.nodes.node_count, hint = route_map_shard (&core->map, 0)->leader_node;
    bool turn = membership->placement.asked_count++ % 2 == 0;
    if (turn && hint != 0 && hint != core->config.node && core->map.link_up[hint])
        return hint;
    for (uint32_t i = 0; i < count; i++) {
        membership->placement.ask_node = membership->placement.ask_node % count + 1;
        uint32_t node = membership->placement.ask_node;
        if (node != core->config.node && core->map.link_up[node])
            return node;
    }
    return 0;
}

static void take_answer (void *asker, struct call *call, const struct route_answer *answer)
{
    struct membership *membership = asker;
    struct core *core = membership->core;
    struct placement_reply reply;
    (void) call;
    membership->placement.asking = false;
    if (answer->status != STATUS_OK)
        return;
    arena_reset (&core->arena);
    size_t len;
    if (codec_decode (&placement_reply_type, answer->body, CODEC_STRICT, &core->arena, &reply, NULL) != STATUS_OK ||
        codec_encode (&placement_type, &reply.placement, core->encoded, CORE_PAGE_BYTES_MAX, &len) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    placement_record_take (membership, bytes_of (core->encoded, len));
    if (reply.has_cluster_version)
        upgrade_learn (core, reply.cluster_version);
}

static void ask (struct membership *membership)
{
    struct calls *calls = membership->calls;
    struct placement_request request = {.unused = 0};
    uint8_t body[16];
    size_t len;
    uint32_t node = whom_to_ask (membership);
    struct call *call =
        node != 0 ? call_own (calls, METHOD_NUMBER_CLUSTER_PLACEMENT, ASK_MS, take_answer, membership) : NULL;
    if (call == NULL)
        return;
    enum status status = codec_encode (&placement_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    membership->placement.asking = true;
    if (!forward_send (calls, call, bytes_of (body, len), node, 1))
        call_refuse (calls, call, STATUS_UNAVAILABLE, "LEADER_BUSY", "try again", 0);
}

/* The record committed, and a node that asks takes only what is newer. It may not hear the leader at all: where it takes that
 * one for somebody else, by an old rumour of the folder that was there before, only the record can put that right. A client's
 * question goes to the leader, and no further: what it is told is the newest. */
static bool is_nodes_own (const struct principal *principal)
{
    return id_is_zero (&principal->id) && principal->roles == ROLE_ADMIN;
}

bool placement_record_tell (struct membership *membership, struct call *call)
{
    struct core *core = membership->core;
    struct replica *replica = core->replicas[0];
    struct placement_reply reply = {.placement = membership->placement.record,
        .has_cluster_version = core->rules >= RULES_2,
        .cluster_version = core->rules};
    bool leads = replica != NULL && replica->leader_node == core->config.node;
    size_t len;
    if (leads || !membership->placement.on_disk || !is_nodes_own (&call->principal) ||
        codec_encode (&placement_reply_type, &reply, core->encoded, CORE_PAGE_BYTES_MAX, &len) != STATUS_OK)
        return false;
    struct route_answer answer = {.status = STATUS_OK, .body = bytes_of (core->encoded, len)};
    call_answer (membership->calls, call, &answer);
    return true;
}

/* Others have all that this node had: it stops in order, so that no client of it is left without an answer. */
static void leave (struct membership *membership)
{
    struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    uint32_t moves, done;
    if (core->left || membership->placement.settling ||
        placement_member_state (record, core->config.node) != STANDING_LEAVING)
        return;
    placement_count (record, &moves, &done);
    if (done < moves)
        return;
    core->left = true;
    event_log (EVENT_LOG_INFO,
        "this node has left the cluster: it stops, and nothing is missing without its data folder",
        event_log_text ("data", core->config.data));
}

void placement_record_tick (struct membership *membership)
{
    struct core *core = membership->core;
    struct replica *replica = core->replicas[0];
    struct placement_state *placement = &membership->placement;
    placement_record_applied (membership);
    leave (membership);
    gossip_driver_forget_replaced (membership);
    /* One that is being filled, or whose folder the others do not take for this node's, is told nothing by Raft. Neither is a
     * replica that has been removed, although it still names its last leader: only gossip shows that it is behind. */
    bool behind = gossip_ring_epoch (membership->gossip) > placement->record.epoch;
    bool told = replica != NULL && replica->leader_node != 0 && !behind;
    bool moves = placement->record.has_running && !placement->record.has_rows; /* with rows each step has its epoch */
    if (told || placement->asking || core->config.nodes.node_count < 2 ||
        core->now_ms < placement->asked_ms + (behind || moves ? ASK_SOON_MS : ASK_MS))
        return;
    placement->asked_ms = core->now_ms;
    ask (membership);
}

uint32_t placement_record_leaving (const struct membership *membership, uint32_t shard)
{
    struct placement_row row = {.count = 0};
    if (membership->placement.record.has_rows)
        placement_row_get (&membership->placement.record, membership->core->config.shards, shard, &row);
    return row.leaves.node;
}
