/* The recorded shards of old cluster versions, which test/compat/rows/README.md describes.
 *
 * A file is a sequence of recordings. Numbers have 8 bytes and are big-endian; a run of bytes follows its length.
 *   recording: its names with spaces between them, the number of its shards, the shards, the answers
 *   shard:     the numbers of old_rows_numbers, then the rows as a state_image
 * Ownership: old_rows_close frees what old_rows_read or old_rows_find has filled.
 */
#ifndef MAITRED_TEST_SUPPORT_OLD_ROWS_H
#define MAITRED_TEST_SUPPORT_OLD_ROWS_H

#include "test/support/services_world.h"
#include "test/support/state_image.h"

#define OLD_ROWS_SHARDS_MAX 4
#define OLD_ROWS_NUMBERS 13

struct old_shard {
    uint64_t number, shard_count, version;
    uint64_t now_ms, index, serial, hash;                                                   /* as in struct world */
    uint64_t records_max, record_ttl_ms, events_max, event_ttl_ms, message_ttl_ms, cluster; /* its configuration */
    struct state_image rows;
};

struct old_rows {
    char *names;
    uint64_t shards_count;
    struct old_shard shards[OLD_ROWS_SHARDS_MAX];
    struct state_image answers; /* only its bytes are used: test/compat/rows/answers.h */
};

static inline void old_rows_numbers (struct old_shard *shard, uint64_t *numbers[OLD_ROWS_NUMBERS])
{
    uint64_t *const all[OLD_ROWS_NUMBERS] = {&shard->number, &shard->shard_count, &shard->version, &shard->now_ms,
        &shard->index, &shard->serial, &shard->hash, &shard->records_max, &shard->record_ttl_ms, &shard->events_max,
        &shard->event_ttl_ms, &shard->message_ttl_ms, &shard->cluster};
    memcpy ((void *) numbers, (const void *) all, sizeof all);
}

static inline uint64_t old_rows_read_number (FILE *file)
{
    uint8_t packed[8];
    const size_t count = fread (packed, sizeof packed, 1, file);
    maitre_assert (count == 1);
    return bytes_get_u64 (packed);
}

/* A zero byte follows the data. */
static inline struct state_image old_rows_read_bytes (FILE *file)
{
    const size_t len = old_rows_read_number (file);
    uint8_t *data = calloc (len + 1, 1);
    maitre_assert (data != nullptr);
    const size_t count = fread (data, 1, len, file);
    maitre_assert (count == len);
    return (struct state_image){.data = data, .len = len, .size = len + 1};
}

/* False at the end of the file. */
static inline bool old_rows_read (FILE *file, struct old_rows *rows)
{
    if (ungetc (getc (file), file) == EOF)
        return false;
    *rows = (struct old_rows){.names = (char *) old_rows_read_bytes (file).data};
    rows->shards_count = old_rows_read_number (file);
    maitre_assert (rows->shards_count <= OLD_ROWS_SHARDS_MAX);
    for (size_t i = 0; i < rows->shards_count; i++) {
        uint64_t *numbers[OLD_ROWS_NUMBERS];
        old_rows_numbers (&rows->shards[i], numbers);
        for (size_t k = 0; k < OLD_ROWS_NUMBERS; k++)
            *numbers[k] = old_rows_read_number (file);
        rows->shards[i].rows = old_rows_read_bytes (file);
    }
    rows->answers = old_rows_read_bytes (file);
    return true;
}

static inline void old_rows_close (struct old_rows *rows)
{
    free (rows->names);
    for (size_t i = 0; i < rows->shards_count; i++)
        state_image_close (&rows->shards[i].rows);
    state_image_close (&rows->answers);
    *rows = (struct old_rows){};
}

static inline bool old_rows_has_name (const struct old_rows *rows, const char *name)
{
    const size_t len = strlen (name);
    for (const char *at = rows->names; *at != '\0'; at += strspn (at, " ")) {
        if (strcspn (at, " ") == len && strncmp (at, name, len) == 0)
            return true;
        at += strcspn (at, " ");
    }
    return false;
}

/* The recording of a unit test, which must exist. The working directory is the top of the sources. */
static inline void old_rows_find (const char *name, struct old_rows *rows)
{
    FILE *file = popen ("xz -dc test/compat/rows/unit.xz", "r"); // NOLINT(cert-env33-c): a constant command
    maitre_assert (file != nullptr);
    bool is_found = false;
    while (!is_found && old_rows_read (file, rows)) {
        is_found = old_rows_has_name (rows, name);
        if (!is_found)
            old_rows_close (rows);
    }
    (void) pclose (file);
    maitre_assert (is_found);
}

/* In place of world_init. The world has the recorded cluster version, and needs world_raise before a call. */
static inline void old_rows_init_world (const struct old_shard *shard, struct world *w)
{
    world_init (w);
    state_image_load (&shard->rows, &w->map);
    w->config = (struct services_config){.shard = (uint32_t) shard->number,
        .shard_count = (uint32_t) shard->shard_count,
        .records_max = shard->records_max,
        .record_ttl_ms = shard->record_ttl_ms,
        .events_max = shard->events_max,
        .event_ttl_ms = shard->event_ttl_ms,
        .message_ttl_ms = shard->message_ttl_ms,
        .cluster = shard->cluster};
    w->now_ms = shard->now_ms;
    w->index = shard->index;
    w->serial = shard->serial;
    w->hash = (uint32_t) shard->hash;
    maitre_assert (services_rules (&w->state) == shard->version);
}

#endif
