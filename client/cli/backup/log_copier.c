#include "client/cli/backup/log_copier.h"

#include <stdio.h>
#include <stdlib.h>

#include "client/cli/backup/backup.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"

#define CALL_MS 2000
#define BUSY_PAUSE_MS 100
#define BUSY_ATTEMPTS 50
#define FILE_BYTES (64UL * 1024 * 1024)

/* ---- files */

static int write_record (struct log_copier *copier, bool ends_round)
{
    struct backup_error error;
    struct log_record header = {.cluster = copier->cluster,
        .shard_count = copier->shard_count,
        .run = copier->run,
        .parts = copier->parts,
        .parts_count = copier->parts_count,
        .has_round = ends_round,
        .round = copier->round};
    if (copier->parts_count == 0 && !ends_round)
        return CLI_OK;
    enum status status =
        archive_log_append (copier->log, header, bytes_of (copier->payload, copier->payload_len), &error);
    copier->parts_count = copier->payload_len = 0;
    return status == STATUS_OK ? CLI_OK : snapshot_complain (status, &error);
}

int log_copier_next_file (struct log_copier *copier)
{
    struct backup_error error;
    char path[BACKUP_PATH_BYTES];
    copier->file_number = ++*copier->last_number;
    struct archive_item item = archive_item_make (ARCHIVE_LOG, copier->file_number, 0);
    archive_log_destroy (&copier->log);
    enum status status =
        archive_log_create (archive_item_path (copier->dir, &item, path), copier->key, &copier->log, &error);
    if (status != STATUS_OK)
        return snapshot_complain (status, &error);
    for (uint32_t shard = 0; shard <= copier->shard_count; shard++)
        copier->parts[copier->parts_count++] =
            (struct log_part){.shard = shard, .after = copier->positions[shard], .last = copier->positions[shard]};
    return write_record (copier, false);
}

static bool is_ours (const struct log_copier *copier, const struct log_record *header)
{
    if (!id_equal (&header->cluster, &copier->cluster) || header->shard_count != copier->shard_count)
        return false;
    if (copier->key == NULL || !header->has_encrypted_to)
        return copier->key == NULL && !header->has_encrypted_to;
    return bytes_equal (header->encrypted_to, bytes_of (copier->key->public_key, BACKUP_KEY_BYTES));
}

/* Takes the positions after the last good record. False if the file has none, so that the previous file counts. */
static bool resume_from (struct log_copier *copier, const struct archive_item *item)
{
    char path[BACKUP_PATH_BYTES];
    struct backup_error error;
    struct archive_log *log = NULL;
    const struct log_record *header = NULL;
    bool any = false;
    enum status status = archive_log_open (archive_item_path (copier->dir, item, path), &log, &error);
    while (status == STATUS_OK && (status = archive_log_next (log, &header, &error)) == STATUS_OK) {
        any = true;
        copier->run = is_ours (copier, header) ? (uint32_t) header->run : 0;
        for (size_t i = 0; i < header->parts_count && copier->run != 0; i++)
            copier->positions[header->parts[i].shard] = header->parts[i].last;
    }
    archive_log_destroy (&log);
    if (status != STATUS_OUT_OF_RANGE)
        cli_complain (CLI_OK, "%s", error.text);
    return any || status != STATUS_OUT_OF_RANGE;
}

int log_copier_init (struct log_copier *copier, const struct archive_folder *folder)
{
    copier->positions = calloc ((size_t) copier->shard_count + 1, sizeof *copier->positions);
    copier->leaders = calloc ((size_t) copier->shard_count + 1, sizeof *copier->leaders);
    copier->parts = calloc (LOG_RECORD_PARTS_COUNT_MAX, sizeof *copier->parts);
    copier->payload = malloc (ARCHIVE_PAYLOAD_BYTES_MAX);
    if (copier->positions == NULL || copier->leaders == NULL || copier->parts == NULL || copier->payload == NULL)
        return cli_complain (CLI_FAILED, "out of memory");
    for (size_t i = folder->count; i-- > 0;) {
        const struct archive_item *item = &folder->items[i];
        bool without_log = item->kind == ARCHIVE_BACKUP && (i == 0 || item[-1].number != item->number);
        if (without_log || (item->kind == ARCHIVE_LOG && resume_from (copier, item)))
            break;
    }
    return copier->run != 0 ? log_copier_next_file (copier) : CLI_OK;
}

void log_copier_close (struct log_copier *copier)
{
    archive_log_destroy (&copier->log);
    free (copier->positions);
    free (copier->leaders);
    free (copier->parts);
    free (copier->payload);
}

/* ---- one shard */

static enum maitre_status call_leader (struct log_copier *copier, uint32_t shard, struct read_log_reply **reply)
{
    struct read_log_request request = {
        .shard = shard, .has_after = copier->run != 0, .after = copier->positions[shard]};
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.deadline_ms = CALL_MS;
    options.attempts_max = 1;
    options.node = copier->leaders[shard];
    for (int attempt = 1;; attempt++) {
        enum maitre_status status =
            cli_ask (copier->client, METHOD_NUMBER_CLUSTER_READ_LOG, &request, &options, (void **) reply);
        if (status != MAITRE_RESOURCE_EXHAUSTED || attempt == BUSY_ATTEMPTS)
            return status;
        cli_pause_ms (BUSY_PAUSE_MS);
    }
}

/* NULL if the shard cannot be read now; *code says whether that ends the program. A node that does not answer is not asked
 * again in this round, so that it delays the other shards only once. */
static struct read_log_reply *read_log (struct log_copier *copier, uint32_t shard, int *code)
{
    uint32_t *leader = &copier->leaders[shard];
    snprintf (copier->problem, sizeof copier->problem, "shard %u has no leader that can be reached", shard);
    for (int attempt = 0; attempt < 2; attempt++) {
        struct read_log_reply *reply = NULL;
        if (*leader == 0 || *leader == copier->silent_node)
            *leader = snapshot_find_leader (copier->client, shard, CALL_MS);
        if (*leader == 0 || *leader == copier->silent_node)
            return NULL;
        enum maitre_status status = call_leader (copier, shard, &reply);
        if (status == MAITRE_OK)
            return reply;
        const struct maitre_error *error = maitre_error (copier->client);
        snprintf (copier->problem, sizeof copier->problem, "shard %u: %s", shard, error->message);
        if (status == MAITRE_UNAUTHENTICATED || status == MAITRE_PERMISSION_DENIED) {
            *code = cli_failed (copier->cli, error);
            return NULL;
        }
        copier->unsupported = status == MAITRE_UNIMPLEMENTED;
        if (strcmp (error->reason, "NOT_LEADER") != 0 && strcmp (error->reason, "NO_LEADER") != 0)
            copier->silent_node = *leader;
        *leader = 0;
    }
    return NULL;
}

static int end_run (struct log_copier *copier, uint32_t shard)
{
    int code = write_record (copier, false);
    cli_complain (CLI_OK, "shard %u has compacted entries that were not archived; a new backup closes the gap", shard);
    archive_log_destroy (&copier->log);
    copier->run = 0;
    return code;
}

static int add_part (struct log_copier *copier, const struct read_log_reply *reply)
{
    int code = CLI_OK;
    if (reply->entries.len == 0)
        return CLI_OK;
    if (copier->parts_count == LOG_RECORD_PARTS_COUNT_MAX ||
        copier->payload_len + reply->entries.len > ARCHIVE_PAYLOAD_BYTES_MAX)
        code = write_record (copier, false);
    memcpy (copier->payload + copier->payload_len, reply->entries.data, reply->entries.len);
    copier->payload_len += reply->entries.len;
    copier->parts[copier->parts_count++] = reply->part;
    return code;
}

/* Reads up to where the shard was at the first reply, so that a busy shard does not keep the others waiting. */
static int copy_shard (struct log_copier *copier, uint32_t shard)
{
    struct log_round *round = &copier->round;
    int code = CLI_OK;
    for (uint64_t goal = UINT64_MAX; code == CLI_OK && copier->positions[shard].index < goal;) {
        struct read_log_reply *reply = snapshot_is_interrupted () ? NULL : read_log (copier, shard, &code);
        bool valid = reply != NULL && reply->part.shard == shard && reply->part.bytes == reply->entries.len &&
                     (reply->entries.len > 0 || reply->part.last.index >= reply->applied);
        if (!valid) {
            free (reply);
            copier->complete = false;
            return code;
        }
        if (copier->run != 0 && log_position_equal (reply->part.after, copier->positions[shard]))
            code = add_part (copier, reply);
        else if (copier->run != 0)
            code = end_run (copier, shard);
        copier->positions[shard] = reply->part.last;
        goal = reply->applied < goal ? reply->applied : goal;
        round->earliest_ms = reply->log_time_ms < round->earliest_ms ? reply->log_time_ms : round->earliest_ms;
        round->latest_ms = reply->log_time_ms > round->latest_ms ? reply->log_time_ms : round->latest_ms;
        copier->secret = reply->secret > copier->secret ? reply->secret : copier->secret;
        free (reply);
    }
    return code;
}

int log_copier_round (struct log_copier *copier)
{
    int code = CLI_OK;
    copier->complete = true;
    copier->unsupported = false;
    copier->silent_node = 0;
    copier->round = (struct log_round){.earliest_ms = UINT64_MAX};
    char first_problem[sizeof copier->problem] = "";
    for (uint32_t shard = 0; shard <= copier->shard_count && code == CLI_OK && !copier->unsupported; shard++) {
        code = copy_shard (copier, shard);
        if (!copier->complete && first_problem[0] == '\0')
            memcpy (first_problem, copier->problem, sizeof first_problem);
    }
    memcpy (copier->problem, first_problem, sizeof first_problem);
    if (code == CLI_FAILED) /* of a write; nothing may follow it */
        return code;
    if (copier->run != 0) {
        int written = write_record (copier, copier->complete);
        code = code == CLI_OK ? written : code;
        return code == CLI_OK && archive_log_bytes (copier->log) >= FILE_BYTES ? log_copier_next_file (copier) : code;
    }
    if (code != CLI_OK || !copier->complete)
        return code;
    copier->run = *copier->last_number + 1;
    return log_copier_next_file (copier);
}
