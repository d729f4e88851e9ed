#include "node/backup/replay.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/backup/backup.h"
#include "node/store/state/store_chunk.h"
#include "node/store/table/table.h"
#include "schemas/generated/log.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/guard.h"
#include "schemas/runtime/planted.h"

#define ARENA_BYTES (2UL * SERVICES_ARENA_BYTES_MIN)
#define LENGTH_BYTES 4

enum status replay_init (
    struct replay *replay, const struct id *cluster, uint32_t shard, uint32_t shard_count, struct backup_error *error)
{
    *replay = (struct replay){.table = table_new (NULL, NULL, shard, 1, 0, true), .memory = malloc (ARENA_BYTES)};
    if (replay->table == NULL || replay->memory == NULL)
        return backup_fail_memory (error);
    replay->state = table_state (replay->table);
    backup_services_config (shard, shard_count, cluster, &replay->config);
    arena_init (&replay->arena, replay->memory, ARENA_BYTES);
    return STATUS_OK;
}

void replay_close (struct replay *replay)
{
    struct table *table = replay->table;
    table_destroy (&table);
    free (replay->memory);
    buffer_close (&replay->spare);
    *replay = (struct replay){0};
}

/* ---- the state as an entry sees it: the cut is shown what it writes */

static bool watched_get (void *context, struct bytes key, struct bytes *value)
{
    return state_get (((struct replay *) context)->state, key, value);
}

static void watched_scan (
    void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    state_scan (((struct replay *) context)->state, from, to, reverse, visit, argument);
}

static void watched_put (void *context, struct bytes key, struct bytes value)
{
    struct replay *replay = context;
    if (replay->cut != NULL)
        cut_show_row (replay->cut, replay->config.shard, replay->position.index, key, value);
    state_put (replay->state, key, value);
}

static void watched_remove (void *context, struct bytes key)
{
    struct replay *replay = context;
    if (replay->position.index <= replay->keeps_news_after || !cut_is_news (key))
        state_remove (replay->state, key);
}

static bool watched_failed (void *context)
{
    return state_failed (((struct replay *) context)->state);
}

/* ---- entries */

struct application {
    struct replay *replay;
    struct bytes payload;
    enum status status;
};

static void apply_payload (void *argument)
{
    static const struct state_ops ops = {.get = watched_get,
        .scan = watched_scan,
        .put = watched_put,
        .remove = watched_remove,
        .failed = watched_failed};
    struct application *application = argument;
    struct replay *replay = application->replay;
    struct state watched = {.ops = &ops, .context = replay};
    const struct committed_entry entry = {replay->position.index, replay->position.term, application->payload};
    struct entry_effects effects;
    arena_reset (&replay->arena);
    application->status = machine_apply (&replay->config, &watched, &entry, &replay->arena, &replay->spare, &effects);
}

static bool forgets_news (struct bytes payload)
{
    struct log_entry entry;
    return codec_decode (&log_entry_type, payload, CODEC_STRICT, NULL, &entry, NULL) == STATUS_OK &&
           entry.kind == LOG_KIND_FOLLOWED;
}

enum status replay_apply (struct replay *replay, const struct archive_entry *entry, struct backup_error *error)
{
    struct application application = {.replay = replay, .payload = entry->payload};
    struct guard_failure failure;
    uint64_t index = replay->position.index + 1;
    uint32_t shard = replay->config.shard;
    replay->position = (struct log_position){.index = index, .term = entry->term};
    if (entry->payload.len == 0 || (PLANTED (ROWS_SKIPPED_BY_REWIND) && forgets_news (entry->payload)))
        return STATUS_OK;
    bool returned = guard_run (apply_payload, &application, &failure);
    if (state_failed (replay->state))
        return backup_fail_memory (error);
    if (!returned)
        return backup_fail (error, STATUS_DATA_LOSS, "shard %u: entry %" PRIu64 " fails the check at %s:%d", shard,
            index, failure.file, failure.line);
    if (application.status == STATUS_UNIMPLEMENTED)
        return backup_fail (
            error, STATUS_UNIMPLEMENTED, "a newer version wrote the log of shard %u: use that one", shard);
    replay->has_misfit = application.status == STATUS_ABORTED;
    if (application.status != STATUS_OK)
        return backup_fail (error, STATUS_DATA_LOSS,
            "shard %u: entry %" PRIu64 " cannot be applied: it is corrupt, or a newer version wrote it", shard, index);
    return STATUS_OK;
}

/* ---- the image: chunks as in node/store/state/store_state.h, each after its length */

struct chunker {
    struct backup_writer *writer;
    struct backup_error *error;
    enum status status;
    struct store_chunk chunk;
    uint8_t *out; /* the length, the header, and `len` bytes of rows */
    size_t len;
};

static_assert (
    ARENA_BYTES > 2UL * (STORE_CHUNK_BYTES_MAX + STATE_VALUE_BYTES_MAX), "a chunk is made in the arena's memory");

static void write_chunk (struct chunker *chunker)
{
    uint8_t *chunk = chunker->out + LENGTH_BYTES;
    size_t len = STORE_CHUNK_HEADER_BYTES + chunker->len;
    store_chunk_write_header (chunk, &chunker->chunk);
    bytes_put_u64 (chunk + len, checksum64 (0, bytes_of (chunk, len)));
    len += STORE_CHUNK_SUM_BYTES;
    bytes_put_u32 (chunker->out, (uint32_t) len);
    chunker->status = backup_writer_add (chunker->writer, bytes_of (chunker->out, LENGTH_BYTES + len), chunker->error);
    chunker->chunk.number++;
    chunker->chunk.count = 0;
    chunker->len = 0;
}

static bool add_row (void *argument, struct bytes key, struct bytes value)
{
    struct chunker *chunker = argument;
    size_t len = STORE_CHUNK_ROW_BYTES + key.len + value.len;
    if (chunker->len > 0 &&
        STORE_CHUNK_HEADER_BYTES + chunker->len + len + STORE_CHUNK_SUM_BYTES > STORE_CHUNK_BYTES_MAX)
        write_chunk (chunker);
    uint8_t *row = chunker->out + LENGTH_BYTES + STORE_CHUNK_HEADER_BYTES + chunker->len;
    bytes_put_u16 (row, (uint16_t) key.len);
    bytes_put_u32 (row + 2, (uint32_t) value.len);
    memcpy (row + STORE_CHUNK_ROW_BYTES, key.data, key.len);
    if (value.len > 0)
        memcpy (row + STORE_CHUNK_ROW_BYTES + key.len, value.data, value.len);
    chunker->len += len;
    chunker->chunk.count++;
    return chunker->status == STATUS_OK;
}

enum status replay_write (
    struct replay *replay, struct backup_writer *writer, uint32_t node, struct backup_error *error)
{
    uint32_t shard = replay->config.shard;
    const struct backup_image image = {.shard = shard,
        .index = replay->position.index,
        .term = replay->position.term,
        .log_time_ms = services_log_time (replay->state),
        .node = node};
    struct chunker chunker = {.writer = writer,
        .error = error,
        .chunk = {.shard = shard, .index = image.index, .term = image.term},
        .out = replay->memory};
    if (state_failed (replay->state))
        return backup_fail_memory (error);
    chunker.status = backup_recount (shard, replay->config.shard_count, replay->state, error);
    if (chunker.status == STATUS_OK)
        chunker.status = backup_writer_begin (writer, &image, error);
    if (chunker.status == STATUS_OK)
        state_scan (replay->state, (struct bytes){0}, (struct bytes){0}, false, add_row, &chunker);
    chunker.chunk.last = true;
    if (chunker.status == STATUS_OK)
        write_chunk (&chunker);
    return chunker.status == STATUS_OK ? backup_writer_end (writer, error) : chunker.status;
}
