/* The start: replicas from the disk, or founded for the first time. */
#include <stdio.h>
#include <stdlib.h>

#include "node/upkeep/service_failures.h"
#include "node/upkeep/recover.h"

/* Of the memory for state, the part that is filled before the node answers, where the state is no larger: a tenth of a second. The
 * rest comes into memory while it serves; what is damaged of that is met then, and filled by others, so a replica that nobody else has is always
 * read. */
#define START_SHARE 256

/* ---- the first start */

static bool found_replicas (struct core *core, struct node_error *error)
{
    struct store_turn *turn = store_turn_new (core->store);
    uint8_t config[RAFT_CONFIGURATION_BYTES_MAX];
    struct store_error why = {.text = "out of memory"};
    enum status status =
        turn == NULL || failpoint (FAILPOINT_START_FOUND_BEFORE) ? STATUS_RESOURCE_EXHAUSTED : STATUS_OK;
    for (uint32_t shard = 0; shard <= core->config.shards && status == STATUS_OK; shard++) {
        uint64_t replica = replica_own_id (core, shard);
        if (replica == 0)
            continue;
        struct raft_configuration members;
        first_placement_members (core, shard, &members);
        size_t len = raft_configuration_encode (&members, config);
        status = store_turn_compact (turn, shard, replica, 0, 0, bytes_of (config, len));
    }
    if (status == STATUS_OK)
        status = store_turn_commit (turn, &why);
    store_turn_destroy (&turn);
    if (status != STATUS_OK)
        return node_fail (
            error, NODE_EXIT_RESOURCES, "%s: the first replicas cannot be written: %s", core->config.data, why.text);
    failpoint_pass (FAILPOINT_START_FOUND_AFTER);
    return true;
}

/* ---- what the log holds */

static void note_replica (void *argument, const struct store_replica *row)
{
    struct recovery *recovery = argument;
    if (row->shard > recovery->upkeep->core->config.shards ||
        replica_own_id (recovery->upkeep->core, row->shard) != row->replica) {
        struct held_replica *grown =
            realloc (recovery->foreign, (recovery->foreign_count + 1) * sizeof *recovery->foreign);
        if (grown == NULL) {
            recovery->memory_out = true;
            return;
        }
        recovery->foreign = grown;
        recovery->foreign[recovery->foreign_count++] =
            (struct held_replica){.shard = row->shard, .replica = row->replica, .lost = row->lost != NULL};
        return;
    }
    struct found *found = &recovery->found[row->shard];
    found->row = *row;
    found->config = malloc (row->config.len + 1);
    if (found->config == NULL) {
        recovery->memory_out = true;
        return;
    }
    if (row->config.len > 0)
        memcpy (found->config, row->config.data, row->config.len);
    found->row.config.data = found->config;
    if (row->damage != NULL)
        snprintf (found->damage, sizeof found->damage, "%s", row->damage);
    if (row->lost != NULL)
        snprintf (found->lost, sizeof found->lost, "%s", row->lost);
}

/* One that the log knows nothing of. Where there is state of it all the same it is not new: a disk that lied has lost the
 * whole log, and what it promised. */
static bool note_founded (struct recovery *recovery, struct store_replica *row, struct node_error *error)
{
    struct upkeep *upkeep = recovery->upkeep;
    struct core *core = upkeep->core;
    uint64_t index, term;
    struct store_error why;
    enum status status =
        store_state_applied (core->store, row->shard, row->replica, row->generation, &index, &term, &why);
    if (status != STATUS_OK && status != STATUS_DATA_LOSS)
        return node_fail (
            error, NODE_EXIT_RESOURCES, "shard %u: its state cannot be looked at: %s", row->shard, why.text);
    if (status == STATUS_DATA_LOSS || index > 0) {
        row->damage = "there is state of it, and the log knows nothing of it";
        if (store_suspect_set (core->store, row->damage) != STATUS_OK)
            return node_fail (
                error, NODE_EXIT_RESOURCES, "%s: files cannot be written: check the disk", core->config.data);
    }
    note_replica (recovery, row);
    return !recovery->memory_out || node_fail (error, NODE_EXIT_RESOURCES, "out of memory: give the node more");
}

static void note_entry (void *argument, uint32_t shard, uint64_t replica, const struct store_entry *from)
{
    struct recovery *recovery = argument;
    if (recovery->memory_out || shard > recovery->upkeep->core->config.shards ||
        recovery->found[shard].row.replica != replica)
        return;
    struct found *found = &recovery->found[shard];
    if (found->entries_count == found->entries_size) {
        size_t size = found->entries_size == 0 ? 64 : found->entries_size * 2;
        struct raft_entry *grown = realloc (found->entries, size * sizeof *grown);
        recovery->memory_out = grown == NULL;
        if (grown == NULL)
            return;
        found->entries = grown;
        found->entries_size = size;
    }
    uint8_t *payload = malloc (from->payload.len + 1);
    recovery->memory_out = payload == NULL;
    if (payload == NULL)
        return;
    if (from->payload.len > 0)
        memcpy (payload, from->payload.data, from->payload.len);
    struct raft_entry *entry = &found->entries[found->entries_count++];
    *entry = (struct raft_entry){.index = from->index,
        .term = from->term,
        .type = (uint8_t) from->type,
        .payload = bytes_of (payload, from->payload.len)};
    entry->checksum = raft_entry_checksum (shard, entry);
}

static void free_found (struct found *found, uint32_t count)
{
    for (uint32_t shard = 0; shard < count; shard++) {
        for (size_t i = 0; i < found[shard].entries_count; i++)
            free ((void *) (uintptr_t) found[shard].entries[i].payload.data);
        free (found[shard].entries);
        free (found[shard].config);
        table_destroy (&found[shard].table);
    }
    free (found);
}

/* ---- replicas */

enum status found_reset (struct core *core, struct found *found, struct store_turn *turn, struct store_error *why)
{
    struct store_replica *row = &found->row;
    struct raft_configuration members;
    uint8_t config[RAFT_CONFIGURATION_BYTES_MAX];
    first_placement_members (
        core, row->shard, &members); /* as when it was founded; what came later comes with the log */
    size_t len = raft_configuration_encode (&members, config);
    uint8_t *copy = malloc (len + 1);
    if (copy == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    memcpy (copy, config, len);
    free (found->config);
    found->config = copy;
    row->config = bytes_of (copy, len);
    enum status status = store_state_fresh (core->store, row->shard, row->replica, &found->fresh, why);
    return status == STATUS_OK
               ? store_turn_install (turn, row->shard, row->replica, found->fresh, 0, 0, row->config, false)
               : status;
}

bool found_alone (const struct core *core, const struct found *found)
{
    struct raft_configuration members = {0};
    struct bytes newest = found->row.config;
    for (size_t i = 0; i < found->entries_count; i++) {
        if (found->entries[i].type == RAFT_ENTRY_CONFIGURATION)
            newest = found->entries[i].payload;
    }
    return newest.len > 0 && raft_configuration_decode (newest, &members) == STATUS_OK
               ? raft_configuration_alone (&members, found->row.replica)
               : route_map_shard (&core->map, found->row.shard)->replicas_count < 2;
}

void found_emptied (struct found *found)
{
    struct store_replica *row = &found->row;
    row->generation = found->fresh;
    row->compact_index = row->compact_term = row->applied_index = row->applied_term = 0;
    for (size_t i = 0; i < found->entries_count; i++)
        free ((void *) (uintptr_t) found->entries[i].payload.data);
    found->entries_count = 0;
}

/* A replica whose state is damaged starts over, empty and suspect: its leader fills it (P9). */
static bool start_over (struct core *core, struct found *found, struct node_error *error)
{
    struct store_error why = {.text = "out of memory"};
    struct store_turn *turn = store_turn_new (core->store);
    enum status status = turn == NULL || failpoint (FAILPOINT_START_OVER_BEFORE)
                             ? STATUS_RESOURCE_EXHAUSTED
                             : store_suspect_set (core->store, "the state of a replica was damaged");
    if (status == STATUS_OK)
        status = found_reset (core, found, turn, &why);
    if (status == STATUS_OK)
        status = store_turn_commit (turn, &why);
    store_turn_destroy (&turn);
    if (status != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "shard %u: its damaged state cannot be set aside: %s",
            found->row.shard, why.text);
    failpoint_pass (FAILPOINT_START_OVER_AFTER);
    found_emptied (found);
    return true;
}

static enum status load_table (struct upkeep *upkeep, struct found *found, struct store_error *why)
{
    const struct store_replica *row = &found->row;
    found->table = table_new (upkeep->core->store, &upkeep->budget, row->shard, row->replica, row->generation, false);
    found->warms = false;
    if (found->table == NULL || failpoint (FAILPOINT_START_TABLE)) {
        snprintf (why->text, sizeof why->text, "out of memory");
        return STATUS_RESOURCE_EXHAUSTED;
    }
    if (found_alone (upkeep->core, found))
        return table_load_all (found->table, why);
    bool over = true;
    size_t share = upkeep->budget.max_bytes / START_SHARE;
    enum status status =
        table_warm_at_start (found->table, store_held_bytes (upkeep->core->store) <= share ? share : 0, &over, why);
    found->warms = !over;
    return status;
}

/* ---- rot in the state database (P9): what of it can be read is kept, the rest is replayed, or filled by leaders */

static bool unreadable (struct found *found, enum status status, const char *why, struct node_error *error)
{
    if (status == STATUS_DATA_LOSS) {
        found->unreadable = found->damage[0] == '\0';
        if (found->unreadable)
            snprintf (found->damage, sizeof found->damage, "its state cannot be read back from the disk");
        table_destroy (&found->table);
        return true;
    }
    return node_fail (error, NODE_EXIT_RESOURCES, "shard %u: its state cannot be loaded: %s", found->row.shard, why);
}

/* Loads what is well. *damaged counts the rest. */
static bool load_tables (struct recovery *recovery, uint32_t *damaged, bool mend, struct node_error *error)
{
    struct upkeep *upkeep = recovery->upkeep;
    struct core *core = upkeep->core;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct found *found = &recovery->found[shard];
        if (found->row.replica == 0)
            continue;
        found->suspect = store_suspect (core->store, NULL); /* before one that starts over marks the folder */
        if (found->damage[0] == '\0' && !found_alone (core, found) &&
            store_state_was_replaced (
                core->store, shard, found->row.replica, found->row.generation, found->row.applied_index))
            snprintf (found->damage, sizeof found->damage, "its state had been replaced, and the log has lost that");
        enum status status = STATUS_OK;
        struct store_error why;
        if (mend) /* not all of it may fit into memory, but all of it must be good */
            status = store_state_verify (core->store, shard, found->row.replica, found->row.generation, &why);
        if (status == STATUS_OK && found->damage[0] == '\0')
            status = load_table (upkeep, found, &why);
        if (status != STATUS_OK && !unreadable (found, status, why.text, error))
            return false;
        *damaged += found->damage[0] != '\0';
    }
    return true;
}

/* The copy reads other blocks than loading did. It can therefore keep a state that did not load, and drop one that did. */
static bool follow_copy (struct core *core, struct found *found, struct node_error *error)
{
    struct store_replica *row = &found->row;
    struct store_error why;
    uint64_t before = row->applied_index;
    enum status status = store_state_applied (
        core->store, row->shard, row->replica, row->generation, &row->applied_index, &row->applied_term, &why);
    if (status != STATUS_OK)
        return node_fail (
            error, NODE_EXIT_RESOURCES, "shard %u: its new state cannot be read: %s", row->shard, why.text);
    return row->applied_index == before || found->damage[0] != '\0' || unreadable (found, STATUS_DATA_LOSS, "", error);
}

/* One whose log was never cut is replayed onto what the copy has kept of it; the others start over. */
static bool repair (struct upkeep *upkeep, struct found *found, struct node_error *error)
{
    struct store_replica *row = &found->row;
    bool replay = found->unreadable && row->compact_index == 0;
    event_log (EVENT_LOG_WARN,
        replay ? "state is damaged: it is made again from the log"
               : "state is damaged: the replica is emptied and filled by its leader",
        event_log_u64 ("shard", row->shard), event_log_text ("why", found->damage));
    if (!replay && !start_over (upkeep->core, found, error))
        return false;
    found->suspect = found->suspect || !replay;
    struct store_error why;
    return load_table (upkeep, found, &why) == STATUS_OK ||
           node_fail (error, NODE_EXIT_RESOURCES, "shard %u: its new state cannot be opened: %s", row->shard, why.text);
}

static bool load_states (struct recovery *recovery, struct node_error *error)
{
    struct upkeep *upkeep = recovery->upkeep;
    struct core *core = upkeep->core;
    struct store_error why;
    uint32_t damaged = 0;
    bool mend;
    if (!mend_is_asked_for (core, &mend, error) || !load_tables (recovery, &damaged, mend, error))
        return false;
    if (damaged == 0 && !mend)
        return true;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct found *found = &recovery->found[shard];
        bool replay = found->unreadable && found->row.compact_index == 0;
        if (found->damage[0] != '\0' && !replay && found_alone (core, found))
            return node_fail (error, NODE_EXIT_DAMAGE,
                "shard %u: %s, and no other node has it: nothing was changed, see \"A disk that is lost or damaged\" "
                "in "
                "client/manual/operators/trouble.md",
                shard, found->damage);
    }
    event_log (EVENT_LOG_WARN, "the state database is made anew from what can be read: check the disk",
        event_log_u64 ("damaged", damaged));
    if (store_state_mend (core->store, &why) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "%s", why.text);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct found *found = &recovery->found[shard];
        if (found->row.replica != 0 && !follow_copy (core, found, error))
            return false;
        if (found->damage[0] != '\0' && !repair (upkeep, found, error))
            return false;
    }
    if (mend && store_file_put (core->store, MEND_FILE, bytes_of (NULL, 0)) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, MEND_FILE, &why));
    return true;
}

/* ---- */

static bool open_core (
    struct upkeep *upkeep, struct replica *replica, const struct found *found, uint64_t life, struct node_error *error)
{
    struct core *core = upkeep->core;
    const struct store_replica *row = &found->row;
    struct raft_configuration members = {0};
    if (row->config.len > 0 && raft_configuration_decode (row->config, &members) != STATUS_OK)
        return node_fail (error, NODE_EXIT_DAMAGE,
            "shard %u: its configuration cannot be read: see \"A disk that is lost or damaged\" in "
            "client/manual/operators/trouble.md",
            row->shard);
    /* The turn that founded it may have been lost, and no entry of the log names the first members. */
    if (members.count == 0 && !upkeep->membership->placement.on_disk)
        first_placement_members (core, row->shard, &members);
    struct raft_stored stored = {
        .term = row->term,
        .vote = row->vote,
        .snapshot_index = row->compact_index,
        .snapshot_term = row->compact_term,
        .applied_index = row->applied_index,
        .applied_term = row->applied_term,
        .configuration = &members,
        .entries = found->entries,
        .entries_count = found->entries_count,
    };
    struct shard_config config = {
        .services = {.shard = row->shard,
            .shard_count = core->config.shards,
            .rules_known = core->config.newest_version,
            .recovery = &core->recovery,
            .records_max = 1000000,
            .record_ttl_ms = 86400000,
            .message_ttl_ms = core->config.limits.message_days * UINT64_C (86400000),
            .cluster = bytes_get_u64 (core->config.nodes.cluster.b)},
        .raft = {.shard = row->shard,
            .replica = row->replica,
            .life = life,
            .seed = ((uint64_t) core->random_state[2] << 32 | core->random_state[3]) + row->replica,
            .suspect = replica->suspect,
            .emptied = replica->suspect && row->generation > 0 && row->compact_index == 0 && found->entries_count == 0,
            .election_min_ms = core->config.election_timeout_ms,
            .quick_step_ms = node_config_stretch (&core->config, RAFT_QUICK_STEP_MS),
            .log_bytes_max = 64 * 1024 * 1024},
        .stored = &stored,
        .catch_up = &core->catch_up,
        .busy = &core->busy,
        .read_queue = core->read_queue,
        .find_index = &core->find_index,
        .write_queue = core->write_queue,
        .state = replica->state,
        .trust = replica->unchecked ? SHARD_UNCHECKED : SHARD_VERIFIED,
        .expected_hash = replica_expected_hash,
        .scratch = &upkeep->scratch,
        .snapshot_ops = &snapshot_ops,
        .snapshot_context = upkeep,
        .shares = true,
        .view = &core->leadership,
        .founding_rules = core->founding ? core->config.newest_version : 0,
        .probe = core->config.faults ? service_failures_probe : NULL,
    };
    core->due_ms[row->shard] = 0;
    enum status status = shard_new (&config, core->now_ms, &replica->core);
    if (status == STATUS_RESOURCE_EXHAUSTED) /* nothing is wrong with the data */
        return node_fail (error, NODE_EXIT_RESOURCES, "shard %u: out of memory: give the node more", row->shard);
    if (status != STATUS_OK)
        return node_fail (error, NODE_EXIT_DAMAGE,
            "shard %u: its log does not fit its state (%s): set %s aside, see \"A disk that is lost or damaged\" in "
            "client/manual/operators/trouble.md",
            row->shard, status_name (status), core->config.data);
    return true;
}

static bool open_replica (struct upkeep *upkeep, struct found *found, uint64_t life, struct node_error *error)
{
    struct core *core = upkeep->core;
    struct replica *replica = calloc (1, sizeof *replica);
    if (replica == NULL)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory: give the node more");
    core->replicas[found->row.shard] = replica;
    core->replicas_count++;
    replica->shard = found->row.shard;
    replica->id = found->row.replica;
    replica->generation = found->row.generation;
    replica->suspect = found->suspect;
    core->suspects += replica->suspect;
    replica->written = found->row.applied_index;
    replica->compacted = found->row.compact_index;
    replica->unchecked = found->row.applied_index > 0;
    upkeep->self_check.unchecked = upkeep->self_check.unchecked || replica->unchecked;
    replica->table = found->table;
    replica->warming = found->warms;
    upkeep->warming = upkeep->warming || found->warms;
    found->table = NULL;
    replica_bind_state (replica);
    failpoint_pass (FAILPOINT_START_REPLICA);
    return open_core (upkeep, replica, found, life, error);
}

/* Under a record of replaced nodes nothing is founded from the configuration any more. */
static bool found_placed (struct recovery *recovery, struct node_error *error)
{
    struct upkeep *upkeep = recovery->upkeep;
    struct core *core = upkeep->core;
    uint32_t count = core->config.shards + 1;
    uint64_t *own = calloc (count, sizeof *own);
    if (own == NULL)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory: give the node more");
    for (uint32_t shard = 0; shard < count; shard++)
        own[shard] = recovery->found[shard].row.replica;
    struct held_replicas held = {.own = own, .others = recovery->foreign, .others_count = recovery->foreign_count};
    bool fine = placement_record_found (upkeep->membership, &held, error);
    for (uint32_t shard = 0; shard < count && fine; shard++) {
        struct store_replica row = {.shard = shard, .replica = replica_own_id (core, shard)};
        if (own[shard] == 0 && row.replica != 0)
            fine = note_founded (recovery, &row, error);
    }
    free (own);
    return fine;
}

void recover_tell_suspect (struct core *core)
{
    const char *reason;
    if (store_suspect (core->store, &reason))
        event_log (EVENT_LOG_WARN, "this folder is suspect: its replicas vote again once leaders have filled them",
            event_log_text ("why", reason));
}

bool recover_replicas (struct upkeep *upkeep, struct node_error *error)
{
    struct core *core = upkeep->core;
    struct membership *membership = upkeep->membership;
    bool pinned;
    if (!first_placement_build (core, error) || !shape_check (membership, &pinned, error) ||
        !placement_record_load (membership, error))
        return false;
    uint32_t count = core->config.shards + 1;
    struct recovery recovery = {.upkeep = upkeep, .found = calloc (count, sizeof *recovery.found)};
    core->replicas = calloc (count, sizeof *core->replicas);
    if (recovery.found == NULL || core->replicas == NULL) {
        free (recovery.found);
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory: give the node more");
    }
    struct store_recovery visitor = {.argument = &recovery, .replica = note_replica, .entry = note_entry};
    bool fine = log_holes_read (&recovery, &visitor, error);
    size_t known = 0;
    for (uint32_t shard = 0; shard < count; shard++)
        known += recovery.found[shard].row.replica != 0;
    bool any = known > 0 || recovery.foreign_count > 0 || store_log_holed (core->store, NULL);
    if (fine && any && !pinned)
        fine = node_fail (error, NODE_EXIT_DAMAGE,
            "%s lost its file files/shape: nothing was changed, see \"A disk that is lost or damaged\" in "
            "client/manual/operators/trouble.md",
            core->config.data);
    if (fine && !pinned)
        fine = shape_pin (core, error);
    fine = fine && log_holes_close (&recovery, error);
    if (fine && membership->placement.on_disk)
        fine = found_placed (&recovery, error);
    else if (fine && !any && core->config.joined)
        event_log (EVENT_LOG_INFO, "a new data folder: the cluster says what it gets");
    else if (fine && !any) {
        event_log (EVENT_LOG_INFO, "a new data folder: the first replicas are founded from the configuration");
        fine = found_replicas (core, error);
        core->founding = true;
        for (uint32_t shard = 0; shard < count && fine; shard++) {
            uint64_t replica = replica_own_id (core, shard);
            if (replica == 0)
                continue;
            struct raft_configuration members;
            uint8_t config[RAFT_CONFIGURATION_BYTES_MAX];
            first_placement_members (core, shard, &members);
            size_t len = raft_configuration_encode (&members, config);
            struct store_replica row = {.shard = shard, .replica = replica, .config = bytes_of (config, len)};
            fine = note_founded (&recovery, &row, error);
        }
    }
    uint64_t life = 0;
    struct store_error why;
    enum status told = fine ? store_incarnation_get (core->store, &life) : STATUS_OK;
    if (told == STATUS_DATA_LOSS)
        fine = node_fail (error, NODE_EXIT_DAMAGE,
            "%s/files/incarnation is damaged: nothing was changed, see \"A disk that is lost or damaged\" in "
            "client/manual/operators/trouble.md",
            core->config.data);
    else if (told != STATUS_OK)
        fine = node_fail (
            error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, STORE_INCARNATION_FILE, &why));
    core->incarnation = core->life = incarnation_after (life);
    fine = fine && load_states (&recovery, error);
    for (uint32_t shard = 0; shard < count && fine; shard++) {
        if (recovery.found[shard].row.replica != 0)
            fine = open_replica (upkeep, &recovery.found[shard], core->incarnation, error);
    }
    if (fine)
        self_check_start (upkeep);
    free_found (recovery.found, count);
    free (recovery.foreign);
    return fine;
}

static void renew_replica (struct core *core, struct replica *replica, struct found *found)
{
    replica->table = found->table;
    found->table = NULL;
    replica->generation = found->row.generation;
    replica->persisted = replica->applied = replica->compacted = replica->written = 0;
    replica->log_keep = (struct shard_log_keep){0};
    replica->dead = replica->unreadable = replica->read_failed = replica->damaged = replica->unchecked = false;
    replica->check_failure = CHECK_PASSED;
    replica->placed_for = 0;
    core->suspects += !replica->suspect;
    replica->suspect = true;
}

bool replica_start_over (struct upkeep *upkeep, struct replica *replica, struct node_error *error)
{
    struct core *core = upkeep->core;
    maitre_assert (!replica_unwritten (replica));
    struct found found = {.row = {.shard = replica->shard, .replica = replica->id}, .suspect = true};
    uint64_t life = ++core->life; /* a later start goes on above it */
    struct store_error why;
    store_log_hard_state (core->store, replica->shard, replica->id, &found.row.term, &found.row.vote);
    shard_destroy (&replica->core); /* aborts what is being received */
    table_destroy (&replica->table);
    atomic_store (&upkeep->flusher.paced, false); /* the event loop is about to wait for the write-back */
    pthread_mutex_lock (&upkeep->flusher.disk);
    bool fine = incarnation_keep (core, life) == STATUS_OK
                    ? start_over (core, &found, error)
                    : node_fail (error, NODE_EXIT_RESOURCES, "%s",
                          store_file_refused (core->store, STORE_INCARNATION_FILE, &why));
    pthread_mutex_unlock (&upkeep->flusher.disk);
    if (fine && load_table (upkeep, &found, &why) != STATUS_OK)
        fine = node_fail (error, NODE_EXIT_RESOURCES, "its new state cannot be opened: %s", why.text);
    if (fine) {
        renew_replica (core, replica, &found);
        upkeep->old_state = true;
        fine = open_core (upkeep, replica, &found, life, error);
    }
    table_destroy (&found.table);
    free (found.config);
    return fine;
}

bool replica_open (struct upkeep *upkeep, uint32_t shard, uint64_t id, struct node_error *error)
{
    struct found found = {.row = {.shard = shard, .replica = id}};
    struct store_error why;
    bool fine = load_table (upkeep, &found, &why) == STATUS_OK
                    ? open_replica (upkeep, &found, upkeep->core->life, error)
                    : node_fail (error, NODE_EXIT_RESOURCES, "its state cannot be opened: %s", why.text);
    table_destroy (&found.table);
    return fine;
}
