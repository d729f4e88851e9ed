/* Backups, archives and restores. Whatever a node exports must be exactly what was committed. */
#include <stdlib.h>

#include "node/store/state/store_chunk.h"
#include "node/upkeep/restore.h"
#include "schemas/backup_files/backup_writer.h"
#include "test/sim/workload/operator.h"

#define BACKUP_FOLDER "/backup"
#define BACKUP_US (30 * SIM_SECOND)

static void check_image (const struct backup_image *image, struct bytes data)
{
    struct state_sum sum = {0};
    while (data.len > 0) {
        struct store_chunk chunk;
        struct bytes rows, key, value;
        size_t len = bytes_get_u32 (data.data);
        if (len + 4 > data.len || store_chunk_read (bytes_of (data.data + 4, len), &chunk, &rows) != STATUS_OK)
            sim_fail ("shard %" PRIu64 ": its backup cannot be read", image->shard);
        while (store_chunk_row (&rows, &key, &value))
            state_sum_add (&sum, state_row_hash (key, value));
        data = bytes_of (data.data + 4 + len, data.len - 4 - len);
    }
    if (sum.hash != history_of ((uint32_t) image->shard)->entries[image->index].sum.hash &&
        !history_of ((uint32_t) image->shard)->has_diverged)
        sim_fail ("shard %" PRIu64 ": its backup at %" PRIu64 " has other rows than were committed", image->shard,
            image->index);
}

static bool open_image (struct sim_client *client, const struct id *save, struct backup_image *image)
{
    uint64_t committed = history_of ((uint32_t) image->shard)->committed;
    image->node = operator_leader_of ((uint32_t) image->shard);
    const struct snapshot_open_reply *reply = sim_client_call (client, METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN,
        &(struct snapshot_open_request){*save, image->shard}, (uint32_t) image->node, NULL);
    if (reply == NULL)
        return false;
    if (reply->index < committed)
        sim_fail ("shard %" PRIu64 ": a backup lacks entries that were committed before it began", image->shard);
    image->index = reply->index;
    image->term = reply->term;
    image->log_time_ms = reply->log_time_ms;
    return true;
}

static void close_image (struct sim_client *client, const struct id *save, const struct backup_image *image)
{
    sim_client_call (client, METHOD_NUMBER_CLUSTER_SNAPSHOT_CLOSE,
        &(struct snapshot_close_request){*save, image->shard}, (uint32_t) image->node, NULL);
}

static bool read_image (struct sim_client *client, struct backup_image *image, struct buffer *data)
{
    struct snapshot_read_request request = {.save = sim_client_new_id (0), .shard = image->shard};
    bool last = false, reading = open_image (client, &request.save, image);
    for (data->len = 0; reading && !last; request.piece++) {
        const struct snapshot_read_reply *reply =
            sim_client_call (client, METHOD_NUMBER_CLUSTER_SNAPSHOT_READ, &request, (uint32_t) image->node, NULL);
        reading = reply != NULL && reply->index == image->index;
        last = reading && reply->last;
        if (reading)
            buffer_append (data, reply->data);
    }
    close_image (client, &request.save, image);
    if (last)
        check_image (image, bytes_of (data->data, data->len));
    return last;
}

static void recount (struct sim_client *client, struct backup_image *image)
{
    struct snapshot_recount_request request = {.save = sim_client_new_id (0), .shard = image->shard};
    if (!open_image (client, &request.save, image))
        return;
    const struct snapshot_recount_reply *reply =
        sim_client_call (client, METHOD_NUMBER_CLUSTER_SNAPSHOT_RECOUNT, &request, (uint32_t) image->node, NULL);
    if (reply != NULL && reply->has_drift && !history_of ((uint32_t) image->shard)->has_diverged)
        sim_fail ("shard %" PRIu64 ": %.*s", image->shard, (int) reply->drift.len, (const char *) reply->drift.data);
    close_image (client, &request.save, image);
}

void operator_read_snapshot (struct sim_client *client)
{
    struct backup_image image = {.shard = sim_between (0, fleet.busy_shards)};
    struct buffer data = {0};
    if (sim_chance (3))
        recount (client, &image);
    else
        read_image (client, &image, &data);
    buffer_close (&data);
}

void operator_archive (struct sim_client *client)
{
    static struct log_position positions[FLEET_SHARDS_MAX];
    struct note_backup_request note = {
        .has_archived = true, .archived = true, .has_copied_ms = true, .copied_ms = UINT64_MAX};
    for (uint32_t shard = 0; shard <= fleet.busy_shards; shard++) {
        struct read_log_request request = {shard, positions[shard].index != 0, positions[shard]};
        const struct read_log_reply *reply =
            sim_client_call (client, METHOD_NUMBER_CLUSTER_READ_LOG, &request, operator_leader_of (shard), NULL);
        if (reply == NULL) {
            if (!sim_client_is_outage (&client->answer))
                positions[shard].index = 0;
            return;
        }
        const struct log_position *last = &reply->part.last;
        if (last->index > history_of (shard)->committed || history_of (shard)->entries[last->index].term != last->term)
            sim_fail ("shard %u: the archive gets entry %" PRIu64 ", which is not committed", shard, last->index);
        positions[shard] = *last;
        note.copied_ms = sim_min (note.copied_ms, reply->log_time_ms);
    }
    sim_client_call (client, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, &note, 0, NULL);
}

/* ---- a whole backup */

static void require_image (struct sim_client *client, struct backup_image *image, struct buffer *data)
{
    for (uint64_t since_us = simulation.now_us; !read_image (client, image, data); os_sleep (200 * SIM_MS))
        if (simulation.now_us > since_us + BACKUP_US)
            sim_fail ("shard %" PRIu64 " cannot be backed up", image->shard);
}

void operator_require_backup (struct sim_client *client)
{
    struct buffer data = {0};
    const uint32_t deadline_ms = client->deadline_ms;
    client->deadline_ms = BACKUP_US / SIM_MS; /* as long as "maitre snapshot save" waits for an image */
    for (uint32_t shard = 0; shard <= fleet.busy_shards; shard++)
        require_image (client, &(struct backup_image){.shard = shard}, &data);
    client->deadline_ms = deadline_ms;
    buffer_close (&data);
}

static void make_backup (struct sim_client *client)
{
    struct backup_manifest manifest = {.cluster = id_make (1, 1, 1),
        .nodes = fleet.nodes_count,
        .begun_ms = os_true_wall_ms (),
        .version = BYTES_LITERAL ("simulated")};
    struct backup_writer *writer = NULL;
    struct backup_error error;
    struct buffer data = {0};
    bool written = backup_writer_new (BACKUP_FOLDER, fleet.shards_count - 1, NULL, &writer, &error) == STATUS_OK;
    for (uint32_t shard = 0; shard < fleet.shards_count && written; shard++) {
        struct backup_image image = {.shard = shard};
        require_image (client, &image, &data);
        written = backup_writer_begin (writer, &image, &error) == STATUS_OK &&
                  backup_writer_add (writer, bytes_of (data.data, data.len), &error) == STATUS_OK &&
                  backup_writer_end (writer, &error) == STATUS_OK;
    }
    manifest.ended_ms = os_true_wall_ms ();
    if (!written || backup_writer_finish (writer, manifest, &error) != STATUS_OK)
        sim_fail ("a backup cannot be written: %s", error.text);
    backup_writer_destroy (&writer);
    buffer_close (&data);
}

void operator_restore (struct sim_client *client)
{
    static struct node_config config;
    struct node_config_error config_error;
    struct restored_folder restored;
    struct node_error error;
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        if (history_leader (shard) != NULL && !history_matches (history_leader (shard)))
            return;              /* a restore refuses the row that was injected */
    if (fleet.shards_count > 40) /* each image waits for a write-back of its own */
        return;
    make_backup (client);
    fleet_write_config (&(struct fleet_node){.number = 1, .machine = FLEET_CLIENT_MACHINE});
    if (node_config_load (FLEET_CONFIG "/node.conf", &config, &config_error) != STATUS_OK)
        sim_fail ("%s", config_error.text);
    if (!restore_folder (&config, BACKUP_FOLDER, &restored, &error))
        sim_fail ("a backup cannot be restored: %s", error.text);
}
