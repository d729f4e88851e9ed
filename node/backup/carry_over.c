#include "node/backup/carry_over.h"

#include <stdio.h>

#include "node/identity/identity.h"
#include "node/services/base/keys.h"
#include "node/services/rules.h"
#include "node/services/services.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/work.h"
#include "schemas/runtime/feed_cursor.h"

#define ROW_BYTES 4096
static_assert (API_KEY_ENCODED_MAX <= ROW_BYTES && HOOK_ENCODED_MAX <= ROW_BYTES && WORK_MARK_ENCODED_MAX <= ROW_BYTES,
    "the rows that are rewritten");

/* The decoded value borrows from the state, until the next write. */
static bool load_row (
    struct state *state, const struct key *key, const struct codec_type *type, struct arena *arena, void *value)
{
    struct bytes stored;
    return state_get (state, key_of (key), &stored) &&
           codec_decode (type, stored, CODEC_STRICT, arena, value, NULL) == STATUS_OK;
}

static void store_row (struct state *state, const struct key *key, const struct codec_type *type, const void *value)
{
    uint8_t encoded[ROW_BYTES];
    size_t len = 0;
    enum status status = codec_encode (type, value, encoded, sizeof encoded, &len);
    maitre_assert (status == STATUS_OK);
    state_put (state, key_of (key), bytes_of (encoded, len));
}

static bool copy_first_key (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    key_bytes (argument, key);
    return false;
}

/* Moves `key` on to the next row of its table; false after the last. Unlike a scan, it allows writes in between. */
static bool next_row (struct state *state, struct key *key)
{
    struct key from = *key, to = key_table ((enum table) key->b[0]);
    key_bytes (&from, BYTES_LITERAL ("\0"));
    key_after_prefix (&to);
    key->len = 0;
    state_scan (state, key_of (&from), key_of (&to), false, copy_first_key, key);
    return key->len > 0;
}

void carry_over_api_keys (struct state *system, struct carried_over *carried)
{
    uint64_t time_ms = services_log_time (system);
    bool keeps_links = services_rules (system) >= RULES_4;
    for (struct key key = key_table (TABLE_API_KEY); next_row (system, &key);) {
        struct api_key row;
        if (!load_row (system, &key, &api_key_type, NULL, &row) || row.revoked ||
            (row.has_expires_ms && row.expires_ms <= time_ms))
            continue;
        if (carried != NULL && carried->api_keys++ < CARRIED_NAMES_MAX)
            snprintf (carried->api_key_names[carried->api_keys - 1], CARRIED_NAME_BYTES, "%.*s", (int) row.name.len,
                (const char *) row.name.data);
        row.revoked = row.has_revoked_ms = true;
        row.revoked_ms = time_ms;
        row.has_keeps_links = row.keeps_links = keeps_links;
        store_row (system, &key, &api_key_type, &row);
    }
}

void carry_over_backup_note (struct state *system)
{
    struct key key = key_table (TABLE_LAST_BACKUP);
    state_remove (system, key_of (&key));
}

void carry_over_webhooks (struct state *state, const uint8_t *hook_key)
{
    for (struct key key = key_table (TABLE_HOOK); next_row (state, &key);) {
        alignas (16) uint8_t memory[HOOK_ARENA_MAX + 64];
        char secret[IDENTITY_HOOK_SECRET_SIZE];
        struct arena arena;
        struct hook hook;
        arena_init (&arena, memory, sizeof memory);
        if (!load_row (state, &key, &hook_type, &arena, &hook))
            continue;
        if (hook_key != NULL)
            hook.secret = identity_hook_secret (hook_key, &hook, secret);
        hook.has_secret = hook_key != NULL;
        store_row (state, &key, &hook_type, &hook);
    }
}

void carry_over_worker_cursor (struct state *state, const struct id *cluster)
{
    struct key key = key_table (TABLE_WORK_MARK);
    struct work_mark mark;
    struct feed_cursor position;
    uint8_t cursor[FEED_CURSOR_BYTES];
    if (!load_row (state, &key, &work_mark_type, NULL, &mark) || !mark.has_cursor ||
        !feed_cursor_read (mark.cursor, &position))
        return;
    position.cluster = bytes_get_u64 (cluster->b);
    position.next = feed_cursor_stored (position.next);
    mark.cursor = feed_cursor_write (position, cursor);
    store_row (state, &key, &work_mark_type, &mark);
}

bool carry_over_sent_task (struct state *state, const struct id *id)
{
    struct key key = key_entity (TABLE_TASK, id), mark_key = key_table (TABLE_WORK_MARK);
    struct task task;
    struct work_mark mark;
    if (!load_row (state, &key, &task_type, NULL, &task) ||
        (task.kind != TASK_KIND_MAIL && task.kind != TASK_KIND_WEBHOOK) ||
        !load_row (state, &mark_key, &work_mark_type, NULL, &mark) || mark.tasks == 0)
        return false;
    mark.tasks--;
    store_row (state, &mark_key, &work_mark_type, &mark);
    state_remove (state, key_of (&key));
    return true;
}
