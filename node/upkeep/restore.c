#include "node/upkeep/restore.h"

#include <dirent.h>
#include <errno.h>
#include <ftw.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/upkeep/upkeep.h"

#define PATH_BYTES 4200
#define GENERATION 1
#define ROWS_A_STEP 65536
#define PLACEMENT_ROOM (PLACEMENT_ARENA_MAX + 64)

struct restore {
    struct core core; /* its configuration, map and store; nothing of it runs */
    struct membership membership;
    struct backup *backup;
    struct table *system; /* the image of the system shard, in memory */
    struct store_turn *turn;
    struct restored_folder *restored;
    struct node_error *error;
    char temporary[PATH_BYTES];
    bool made; /* the temporary folder is ours */
};

static bool backup_failed (const struct restore *restore, enum status status, const struct backup_error *why)
{
    enum node_exit code = status == STATUS_NOT_FOUND         ? NODE_EXIT_CONFIG
                          : status == STATUS_UNIMPLEMENTED   ? NODE_EXIT_FOLDER
                          : status == STATUS_UNAUTHENTICATED ? NODE_EXIT_KEY
                          : status == STATUS_DATA_LOSS       ? NODE_EXIT_DAMAGE
                                                             : NODE_EXIT_RESOURCES;
    return node_fail (restore->error, code, "%s%s", why->text,
        status == STATUS_DATA_LOSS ? "; nothing was restored: take another backup" : "");
}

static bool store_failed (const struct restore *restore, const struct store_error *why)
{
    return node_fail (restore->error, NODE_EXIT_RESOURCES, "%s cannot be written: %s", restore->temporary, why->text);
}

/* ---- before anything is written */

static bool fits (const struct restore *restore)
{
    const struct node_config *config = &restore->core.config;
    const struct backup_manifest *manifest = backup_manifest (restore->backup);
    if (manifest->shard_count != config->shards)
        return node_fail (restore->error, NODE_EXIT_FOLDER,
            "the backup is of %u shards, but cluster/shards is %u: shards are cut when a cluster is made, so make the "
            "new "
            "one with --shards %u",
            (unsigned) manifest->shard_count, config->shards, (unsigned) manifest->shard_count);
    if (id_equal (&manifest->cluster, &config->nodes.cluster))
        return node_fail (restore->error, NODE_EXIT_FOLDER,
            "the configuration is that of the cluster that was saved: its nodes and tokens must not mix with those of "
            "before; "
            "make a new one (maitred create-cluster)");
    return true;
}

static bool is_free (const struct restore *restore)
{
    const char *data = restore->core.config.data;
    DIR *folder = opendir (data);
    if (folder == NULL && errno == ENOENT)
        return true;
    if (folder == NULL)
        return node_fail (restore->error, NODE_EXIT_FOLDER, "%s cannot be used: %s", data, strerror (errno));
    int count = 0;
    while (count < 3 && readdir (folder) != NULL)
        count++;
    closedir (folder);
    return count <= 2 || node_fail (restore->error, NODE_EXIT_FOLDER,
                             "%s is not empty: a backup makes a new data folder; move that one away", data);
}

/* ---- the folder */

static void no_replica (void *argument, const struct store_replica *replica)
{
    (void) argument;
    (void) replica;
}

static void no_entry (void *argument, uint32_t shard, uint64_t replica, const struct store_entry *entry)
{
    (void) argument;
    (void) shard;
    (void) replica;
    (void) entry;
}

static bool open_store (struct restore *restore)
{
    struct membership *membership = &restore->membership;
    struct core *core = membership->core;
    struct store_options options = {.cluster = core->config.nodes.cluster, .node = core->config.node};
    struct store_recovery nothing = {.replica = no_replica, .entry = no_entry};
    struct store_error why;
    int len = snprintf (restore->temporary, sizeof restore->temporary, "%s.restoring", core->config.data);
    if (len >= (int) sizeof restore->temporary - 64 || mkdir (restore->temporary, 0700) != 0)
        return node_fail (restore->error, errno == EEXIST ? NODE_EXIT_FOLDER : NODE_EXIT_RESOURCES,
            "%s cannot be made: %s%s", restore->temporary, strerror (errno),
            errno == EEXIST ? "; it is left from a restore that was ended: remove it" : "");
    restore->made = true;
    bool created;
    if (store_open (restore->temporary, &options, &core->store, &created, &why) != STATUS_OK ||
        store_log_recover (core->store, &nothing, &why) != STATUS_OK)
        return store_failed (restore, &why);
    restore->turn = store_turn_new (core->store);
    return restore->turn != NULL || node_fail (restore->error, NODE_EXIT_RESOURCES, "out of memory");
}

static int remove_one (const char *path, const struct stat *about, int type, struct FTW *place)
{
    (void) about;
    (void) type;
    (void) place;
    return remove (path);
}

/* The store is closed. */
static bool name_folder (const struct restore *restore)
{
    const char *data = restore->core.config.data;
    if (!backup_sync_folder (restore->temporary) || rename (restore->temporary, data) != 0)
        return node_fail (
            restore->error, NODE_EXIT_RESOURCES, "%s cannot be renamed: %s", restore->temporary, strerror (errno));
    return backup_sync_parent (data) ||
           node_fail (restore->error, NODE_EXIT_RESOURCES, "%s cannot be synced: %s", data, strerror (errno));
}

/* ---- the record of replica ids */

/* Where they begin: in the second quarter of all numbers, at a place that only this backup in this cluster has. Ids that were
 * given out one by one are nowhere near. */
static uint64_t origin_of (const struct restore *restore)
{
    uint8_t digest[BACKUP_DIGEST_BYTES];
    crypto_generichash_state state;
    crypto_generichash_init (&state, NULL, 0, sizeof digest);
    crypto_generichash_update (&state, backup_digest (restore->backup), BACKUP_DIGEST_BYTES);
    crypto_generichash_update (&state, restore->core.config.nodes.cluster.b, ID_SIZE);
    crypto_generichash_final (&state, digest, sizeof digest);
    return UINT64_C (1) << 61 | (bytes_get_u64 (digest) & (UINT64_MAX >> 4));
}

/* From the system shard's image, whether this node has a replica of it or not. */
static bool make_record (struct restore *restore)
{
    struct membership *membership = &restore->membership;
    struct core *core = membership->core;
    struct placement before;
    struct backup_error why;
    struct arena arena;
    uint8_t *memory = malloc (PLACEMENT_ROOM);
    struct table *table = table_new (NULL, NULL, 0, 1, 0, true);
    enum status status = STATUS_RESOURCE_EXHAUSTED;
    snprintf (why.text, sizeof why.text, "out of memory");
    if (memory != NULL && table != NULL) {
        arena_init (&arena, memory, PLACEMENT_ROOM);
        status = backup_load (restore->backup, 0, table_state (table), NULL, &why);
    }
    if (status == STATUS_OK && !services_placement_load (table_state (table), core->config.shards, &arena, &before)) {
        status = STATUS_DATA_LOSS;
        snprintf (why.text, sizeof why.text, "the record of replaced nodes in shard 0 does not read");
    }
    if (status == STATUS_OK)
        carry_over_api_keys (table_state (table), &restore->restored->carried);
    uint64_t epoch = status == STATUS_OK ? before.epoch : 0;
    restore->system = table;
    free (memory);
    if (status != STATUS_OK)
        return backup_failed (restore, status, &why);
    uint64_t origin = origin_of (restore);
    membership->placement.record = (struct placement){.epoch = epoch + 1,
        .next_replica = origin + ((uint64_t) core->config.shards + 1) * core->config.replication,
        .has_origin = true,
        .origin = origin};
    maitre_assert (placement_valid (&membership->placement.record, core->config.shards));
    placement_record_overlay (membership);
    return true;
}

/* ---- one shard */

static enum status write_table (
    struct restore *restore, struct table *table, const struct backup_image *image, struct store_error *why)
{
    struct store_batch *batch = NULL;
    enum status status = table_write_back_begin (table, image->index, image->term);
    if (status != STATUS_OK)
        return status;
    while (!table_write_back_step (table, ROWS_A_STEP, &batch)) {
        if (table_failed (table))
            return STATUS_RESOURCE_EXHAUSTED;
    }
    status = store_state_write (restore->core.store, &batch, 1, why);
    store_batch_destroy (&batch);
    if (status == STATUS_OK)
        table_write_back_done (table);
    return status;
}

/* The log begins behind the image, in its term: that is no vote of anybody, for these replicas are new. */
static enum status found (struct restore *restore, const struct backup_image *image, uint64_t replica)
{
    struct raft_configuration members;
    uint8_t config[RAFT_CONFIGURATION_BYTES_MAX];
    uint32_t shard = (uint32_t) image->shard;
    first_placement_members (&restore->core, shard, &members);
    size_t len = raft_configuration_encode (&members, config);
    enum status status = store_turn_hard_state (restore->turn, shard, replica, image->term, 0);
    return status == STATUS_OK ? store_turn_install (restore->turn, shard, replica, GENERATION, image->index,
                                     image->term, bytes_of (config, len), false)
                               : status;
}

static bool tell_again (const struct restore *restore, struct state *state, const struct backup_image *image)
{
    const struct core *core = &restore->core;
    const struct services_config services = {.shard = (uint32_t) image->shard, .shard_count = core->config.shards};
    struct arena arena;
    uint8_t *memory = malloc (SERVICES_ARENA_BYTES_MIN);
    if (memory == NULL)
        return false;
    arena_init (&arena, memory, SERVICES_ARENA_BYTES_MIN);
    machine_rules (state)->restored (&services, state, image->index, &arena);
    arena_reset (&arena);
    services_restored_short_names (state, table_state (restore->system), &arena);
    free (memory);
    return true;
}

static bool restore_shard (struct restore *restore, uint32_t shard)
{
    struct membership *membership = &restore->membership;
    struct core *core = membership->core;
    uint64_t replica = replica_own_id (core, shard);
    const struct backup_image *image = &backup_manifest (restore->backup)->images[shard];
    struct backup_error damage;
    struct store_error why = {.text = "out of memory"};
    if (replica == 0) { /* somebody else's, but a backup that is damaged anywhere is none */
        enum status status = backup_check_file (restore->backup, shard, &damage);
        return status == STATUS_OK || backup_failed (restore, status, &damage);
    }
    struct table *table = table_new (core->store, NULL, shard, replica, GENERATION, true);
    if (table == NULL)
        return node_fail (restore->error, NODE_EXIT_RESOURCES, "out of memory");
    enum status status = backup_load (restore->backup, shard, table_state (table), &restore->restored->counts, &damage);
    if (status != STATUS_OK) {
        table_destroy (&table);
        return backup_failed (restore, status, &damage);
    }
    if (shard == 0) {
        services_placement_put (table_state (table), &membership->placement.record);
        carry_over_api_keys (table_state (table), NULL);
        carry_over_backup_note (table_state (table));
    } else {
        carry_over_webhooks (table_state (table), backup_webhook_key (restore->backup));
        carry_over_worker_cursor (table_state (table), &core->config.nodes.cluster);
        if (!tell_again (restore, table_state (table), image))
            status = STATUS_RESOURCE_EXHAUSTED;
    }
    if (status == STATUS_OK)
        status = table_failed (table) ? STATUS_RESOURCE_EXHAUSTED : write_table (restore, table, image, &why);
    table_destroy (&table);
    if (status == STATUS_OK)
        status = found (restore, image, replica);
    restore->restored->shards++;
    return status == STATUS_OK || store_failed (restore, &why);
}

static bool make_folder (struct restore *restore)
{
    struct membership *membership = &restore->membership;
    struct core *core = membership->core;
    struct store_error why;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        if (!restore_shard (restore, shard))
            return false;
    }
    if (store_turn_commit (restore->turn, &why) != STATUS_OK)
        return store_failed (restore, &why);
    if (placement_record_save (core, &membership->placement.record, true, UINT64_MAX) != STATUS_OK ||
        store_incarnation_set (core->store, 1) != STATUS_OK)
        return node_fail (restore->error, NODE_EXIT_RESOURCES, "%s cannot be written", restore->temporary);
    return shape_placed (membership, restore->error);
}

/* ---- all */

static bool run (struct restore *restore)
{
    const struct backup_manifest *manifest = backup_manifest (restore->backup);
    struct restored_folder *restored = restore->restored;
    restored->carried.webhook_secrets = backup_webhook_key (restore->backup) != NULL;
    if (manifest->has_origin)
        snprintf (restored->origin, sizeof restored->origin, "%.*s", (int) manifest->origin.len,
            (const char *) manifest->origin.data);
    if (!fits (restore) || !is_free (restore) || !first_placement_build (&restore->core, restore->error) ||
        !make_record (restore) || !open_store (restore))
        return false;
    bool fine = make_folder (restore);
    store_turn_destroy (&restore->turn);
    store_close (&restore->core.store);
    return fine && name_folder (restore);
}

_Bool restore_folder (
    const struct node_config *config, const char *dir, struct restored_folder *restored, struct node_error *error)
{
    return restore_folder_with_key (config, dir, NULL, restored, error);
}

_Bool restore_folder_with_key (const struct node_config *config, const char *dir, const struct backup_key *key,
    struct restored_folder *restored, struct node_error *error)
{
    struct restore restore = {.restored = restored, .error = error};
    struct backup_error why;
    *restored = (struct restored_folder){.shards = 0};
    memset (error, 0, sizeof *error);
    restore.membership.core = &restore.core;
    restore.core.config = *config;
    restore.core.page = malloc (CORE_PAGE_BYTES_MAX);
    enum status status = restore.core.page == NULL ? STATUS_RESOURCE_EXHAUSTED : STATUS_OK;
    snprintf (why.text, sizeof why.text, "out of memory");
    if (status == STATUS_OK)
        status = backup_open (dir, &restore.backup, &why);
    if (status == STATUS_OK)
        status = backup_unlock (restore.backup, key, &why);
    bool fine = status == STATUS_OK ? run (&restore) : backup_failed (&restore, status, &why);
    store_turn_destroy (&restore.turn);
    store_close (&restore.core.store);
    if (!fine && restore.made)
        nftw (restore.temporary, remove_one, 16, FTW_DEPTH | FTW_PHYS);
    table_destroy (&restore.system);
    backup_close (&restore.backup);
    route_map_close (&restore.core.map);
    free (restore.core.page);
    return fine;
}
