#include "node/backup/rewind.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/backup/backup.h"
#include "node/backup/replay.h"
#include "node/backup/spool.h"
#include "node/identity/identity.h"

struct rewind_shard {
    uint64_t spooled; /* the index of the last entry before the time */
    bool past;        /* an entry at or after the time was met */
    uint64_t sent_tasks;
};

struct rewinder {
    const struct rewind_request *request;
    struct rewind_result *result;
    struct backup_error *error;
    struct archive_folder folder;
    struct backup *base;
    const struct backup_manifest *manifest;
    struct backup_writer *writer;
    struct spool spool;
    struct left_out left_out;
    struct cut *cut;
    struct rewind_shard *shards;
    uint64_t *floor, *last; /* by shard */
    struct arena arena;     /* for one entry at a time */
};

static enum status open_backup (const struct rewinder *rewinder, const struct archive_item *item,
    struct backup **backup, struct backup_error *error)
{
    char path[BACKUP_PATH_BYTES];
    return backup_open (archive_item_path (rewinder->folder.dir, item, path), backup, error);
}

/* ---- choosing the backup */

static bool is_before (const struct backup_manifest *manifest, uint64_t time_ms)
{
    for (size_t shard = 0; shard < manifest->images_count; shard++)
        if (manifest->images[shard].log_time_ms >= time_ms)
            return false;
    return true;
}

/* The chain begins early enough. OK if it also reaches the time; an older backup would reach no further. */
static enum status check_reach (const struct rewinder *rewinder, const struct chain *chain)
{
    char until[DATE_TEXT_SIZE];
    uint64_t until_ms = rewinder->request->until_ms;
    backup_time_text (chain->until_ms, until);
    if (chain->from_ms != 0 && chain->until_ms >= until_ms)
        return STATUS_OK;
    if (chain->end == CHAIN_CORRUPT && chain->from_ms == 0)
        return backup_fail (rewinder->error, STATUS_DATA_LOSS, "%s", chain->corruption.text);
    if (chain->end == CHAIN_CORRUPT)
        return backup_fail (rewinder->error, STATUS_DATA_LOSS, "%.500s; the logs are intact for --until %s",
            chain->corruption.text, until);
    if (until_ms == CHAIN_NO_LIMIT && chain->from_ms != 0)
        return STATUS_OK;
    return backup_fail (rewinder->error, STATUS_OUT_OF_RANGE, "%s %s; see maitre snapshot list",
        chain->end == CHAIN_GAP ? "that time is in a gap of the logs, which begins at" : "the logs end at", until);
}

/* *usable is false if an older backup has to be tried. */
static enum status try_base (struct rewinder *rewinder, const struct archive_item *item, bool *usable)
{
    const struct rewind_request *request = rewinder->request;
    struct backup_error why, warning;
    struct chain chain = {0};
    *usable = false;
    backup_close (&rewinder->base);
    enum status status = open_backup (rewinder, item, &rewinder->base, &why);
    if (status == STATUS_OK) {
        rewinder->manifest = backup_manifest (rewinder->base);
        const struct chain_request survey = {.folder = &rewinder->folder,
            .number = item->number,
            .manifest = rewinder->manifest,
            .limit_ms = request->until_ms};
        if (!is_before (rewinder->manifest, request->until_ms))
            return STATUS_OK;
        status = chain_follow (&survey, &chain, &why);
    }
    if (status == STATUS_OK && (chain.from_ms == 0 || chain.from_ms > request->until_ms)) {
        backup_fail (&warning, STATUS_OK,
            "the newer backup %s has too few logs to be rewound; it can be restored as it is", item->name);
        if (request->until_ms == CHAIN_NO_LIMIT)
            request->warn (warning.text);
        return STATUS_OK;
    }
    for (uint32_t shard = 0; status == STATUS_OK && shard <= rewinder->manifest->shard_count; shard++)
        status = backup_check_file (rewinder->base, shard, &why);
    if (status == STATUS_DATA_LOSS || status == STATUS_NOT_FOUND) {
        backup_fail (&warning, STATUS_OK, "%s: %.500s; trying an older backup", item->name, why.text);
        request->warn (warning.text);
        return STATUS_OK;
    }
    if (status != STATUS_OK)
        return backup_fail (rewinder->error, status, "%s", why.text);
    *usable = true;
    status = check_reach (rewinder, &chain);
    return status == STATUS_OK ? backup_unlock (rewinder->base, request->key, rewinder->error) : status;
}

static enum status choose_base (struct rewinder *rewinder)
{
    const struct archive_folder *folder = &rewinder->folder;
    bool any = false;
    for (size_t i = folder->count; i-- > 0;) {
        bool usable = false;
        if (folder->items[i].kind != ARCHIVE_BACKUP)
            continue;
        any = true;
        rewinder->result->base = folder->items[i];
        enum status status = try_base (rewinder, &folder->items[i], &usable);
        if (status != STATUS_OK || usable)
            return status;
    }
    if (!any)
        return backup_fail (
            rewinder->error, STATUS_NOT_FOUND, "%s is not an archive, or has no backup yet", folder->dir);
    return backup_fail (rewinder->error, STATUS_OUT_OF_RANGE,
        "the archive has no intact backup with logs from before that time; see maitre snapshot list");
}

/* ---- sorting the entries by shard */

static bool decode_entry (struct rewinder *rewinder, const struct archive_entry *from, struct log_entry *entry)
{
    arena_reset (&rewinder->arena);
    return from->payload.len > 0 && entry_describe (from->payload, &rewinder->arena, entry);
}

/* An entry that does not decode is spooled, and fails when it is applied. */
static enum status take_entry (
    void *argument, uint32_t number, const struct archive_entry *from, struct backup_error *error)
{
    struct rewinder *rewinder = argument;
    struct rewind_shard *shard = &rewinder->shards[number];
    struct log_entry entry;
    bool decoded = decode_entry (rewinder, from, &entry);
    shard->past = shard->past || (decoded && entry.time_ms >= rewinder->request->until_ms);
    if (shard->past)
        return decoded ? left_out_add (&rewinder->left_out, &entry, error) : STATUS_OK;
    shard->spooled++;
    return spool_append (&rewinder->spool, number, from, error);
}

static enum status spool_entries (struct rewinder *rewinder)
{
    const struct rewind_request *request = rewinder->request;
    const struct chain_request follow = {.folder = &rewinder->folder,
        .number = rewinder->result->base.number,
        .manifest = rewinder->manifest,
        .limit_ms = request->until_ms,
        .floor = rewinder->floor,
        .visit = take_entry,
        .argument = rewinder,
        .key = request->key};
    struct chain chain;
    for (size_t shard = 0; shard < rewinder->manifest->images_count; shard++)
        rewinder->shards[shard].spooled = rewinder->manifest->images[shard].index;
    enum status status = chain_follow (&follow, &chain, rewinder->error);
    if (status == STATUS_OK)
        status = check_reach (rewinder, &chain);
    if (status == STATUS_OK && (chain.end == CHAIN_CORRUPT || chain.end == CHAIN_GAP))
        request->warn ("the archive goes on after a gap; requests after the gap are neither restored nor listed");
    rewinder->result->until_ms = request->until_ms != CHAIN_NO_LIMIT ? request->until_ms : chain.until_ms;
    for (size_t shard = 0; shard < rewinder->manifest->images_count; shard++)
        rewinder->last[shard] = rewinder->shards[shard].spooled;
    return status;
}

static enum status collect_needs (struct rewinder *rewinder, uint32_t shard)
{
    enum status status = spool_rewind (&rewinder->spool, shard, rewinder->error);
    uint64_t index = rewinder->manifest->images[shard].index;
    while (status == STATUS_OK && ++index <= rewinder->last[shard]) {
        struct archive_entry entry;
        status = spool_next (&rewinder->spool, &entry, rewinder->error);
        if (status == STATUS_OK && index > rewinder->floor[shard] &&
            !cut_add_entry (rewinder->cut, shard, index, entry.payload))
            status = backup_fail_memory (rewinder->error);
    }
    return status;
}

/* ---- the images */

static enum status roll_back (struct rewinder *rewinder, const struct archive_entry *from)
{
    struct rewind_result *result = rewinder->result;
    struct log_entry entry;
    if (!decode_entry (rewinder, from, &entry))
        return STATUS_OK;
    result->rolled_back++;
    if (entry.time_ms != 0 && (result->rolled_back_ms == 0 || entry.time_ms < result->rolled_back_ms))
        result->rolled_back_ms = entry.time_ms;
    return left_out_add (&rewinder->left_out, &entry, rewinder->error);
}

static enum status apply_entries (struct rewinder *rewinder, uint32_t shard, struct replay *replay)
{
    enum status status = spool_rewind (&rewinder->spool, shard, rewinder->error);
    uint64_t index = replay->position.index;
    while (status == STATUS_OK && ++index <= rewinder->shards[shard].spooled) {
        struct archive_entry entry;
        status = spool_next (&rewinder->spool, &entry, rewinder->error);
        if (status == STATUS_OK)
            status = index <= rewinder->last[shard] ? replay_apply (replay, &entry, rewinder->error)
                                                    : roll_back (rewinder, &entry);
    }
    return status;
}

/* Writes the shard as of last[shard]. `cut` may be NULL. */
static enum status write_shard (struct rewinder *rewinder, uint32_t shard, struct cut *cut)
{
    const struct backup_manifest *manifest = rewinder->manifest;
    const struct backup_image *image = &manifest->images[shard];
    struct replay replay;
    enum status status =
        replay_init (&replay, &manifest->cluster, shard, (uint32_t) manifest->shard_count, rewinder->error);
    replay.position = (struct log_position){.index = image->index, .term = image->term};
    replay.keeps_news_after = rewinder->floor[shard];
    replay.cut = cut;
    if (status == STATUS_OK)
        status = backup_load (rewinder->base, shard, replay.state, NULL, rewinder->error);
    if (status == STATUS_OK && cut != NULL)
        cut_show_state (cut, shard, image->index, replay.state);
    if (status == STATUS_OK)
        status = apply_entries (rewinder, shard, &replay);
    if (status == STATUS_OK) {
        rewinder->shards[shard].sent_tasks = left_out_drop_sent (&rewinder->left_out, replay.state);
        status = replay_write (&replay, rewinder->writer, (uint32_t) image->node, rewinder->error);
    }
    replay_close (&replay);
    return status;
}

/* Each shard is replayed up to the time, which shows the causes. Only those that the cut moves back are replayed again. */
static enum status write_shards (struct rewinder *rewinder)
{
    uint32_t shard_count = (uint32_t) rewinder->manifest->shard_count;
    enum status status = STATUS_OK;
    for (uint32_t shard = 0; shard <= shard_count && status == STATUS_OK; shard++)
        status = collect_needs (rewinder, shard);
    for (uint32_t shard = 0; shard <= shard_count && status == STATUS_OK; shard++)
        status = write_shard (rewinder, shard, rewinder->cut);
    if (status == STATUS_OK)
        cut_lower (rewinder->cut, rewinder->last);
    for (uint32_t shard = 0; shard <= shard_count && status == STATUS_OK; shard++) {
        if (rewinder->last[shard] < rewinder->shards[shard].spooled)
            status = write_shard (rewinder, shard, NULL);
        rewinder->result->applied += rewinder->last[shard] - rewinder->manifest->images[shard].index;
        rewinder->result->sent_tasks += rewinder->shards[shard].sent_tasks;
    }
    return status;
}

/* ---- the manifest */

/* The receivers of webhooks have the newest secrets, and not those of the time that is restored. */
static bool find_webhook_key (const struct rewinder *rewinder, uint8_t key[IDENTITY_HOOK_KEY_BYTES])
{
    bool found = false;
    for (size_t i = rewinder->folder.count; i-- > 0 && !found;) {
        const struct archive_item *item = &rewinder->folder.items[i];
        struct backup *backup = NULL;
        struct backup_error ignored;
        found = item->kind == ARCHIVE_BACKUP && open_backup (rewinder, item, &backup, &ignored) == STATUS_OK &&
                id_equal (&backup_manifest (backup)->cluster, &rewinder->manifest->cluster) &&
                backup_unlock (backup, rewinder->request->key, &ignored) == STATUS_OK &&
                backup_webhook_key (backup) != NULL;
        if (found)
            memcpy (key, backup_webhook_key (backup), IDENTITY_HOOK_KEY_BYTES);
        backup_close (&backup);
    }
    return found;
}

static enum status write_manifest (struct rewinder *rewinder)
{
    const struct rewind_result *result = rewinder->result;
    uint8_t webhook_key[IDENTITY_HOOK_KEY_BYTES];
    char origin[200], until[DATE_TEXT_SIZE];
    snprintf (origin, sizeof origin, "Rewound to %s; %s lists later requests.",
        backup_time_text (result->until_ms, until), LEFT_OUT_NAME);
    const struct backup_manifest manifest = {.cluster = rewinder->manifest->cluster,
        .nodes = rewinder->manifest->nodes,
        .begun_ms = result->until_ms,
        .ended_ms = result->until_ms,
        .version = rewinder->manifest->version,
        .has_webhook_key = find_webhook_key (rewinder, webhook_key),
        .webhook_key = bytes_of (webhook_key, sizeof webhook_key),
        .has_origin = true,
        .origin = bytes_text (origin)};
    enum status status = backup_writer_finish (rewinder->writer, manifest, rewinder->error);
    explicit_bzero (webhook_key, sizeof webhook_key);
    return status;
}

static enum status write_backup (struct rewinder *rewinder)
{
    uint32_t shard_count = (uint32_t) rewinder->manifest->shard_count;
    struct backup_error *error = rewinder->error;
    rewinder->cut = cut_new ();
    rewinder->shards = calloc ((size_t) shard_count + 1, sizeof *rewinder->shards);
    rewinder->floor = calloc ((size_t) shard_count + 1, sizeof *rewinder->floor);
    rewinder->last = calloc ((size_t) shard_count + 1, sizeof *rewinder->last);
    uint8_t *memory = malloc (ENTRY_ARENA_BYTES);
    arena_init (&rewinder->arena, memory, memory != NULL ? ENTRY_ARENA_BYTES : 0);
    if (memory == NULL || rewinder->cut == NULL || rewinder->shards == NULL || rewinder->floor == NULL ||
        rewinder->last == NULL)
        return backup_fail_memory (error);
    enum status status = backup_writer_new (rewinder->request->dir, shard_count, NULL, &rewinder->writer, error);
    if (status != STATUS_OK)
        return status;
    const char *folder = backup_writer_folder (rewinder->writer);
    status = spool_init (&rewinder->spool, folder, shard_count, error);
    if (status == STATUS_OK)
        status = left_out_init (&rewinder->left_out, folder, rewinder->request->until_ms, error);
    if (status == STATUS_OK)
        status = spool_entries (rewinder);
    if (status == STATUS_OK)
        status = write_shards (rewinder);
    if (status == STATUS_OK)
        status = left_out_finish (&rewinder->left_out, error);
    rewinder->result->left_out = rewinder->left_out.totals;
    spool_close (&rewinder->spool);
    left_out_close (&rewinder->left_out);
    return status == STATUS_OK ? write_manifest (rewinder) : status;
}

enum status rewind_archive (
    const struct rewind_request *request, struct rewind_result *result, struct backup_error *error)
{
    struct rewinder rewinder = {.request = request, .result = result, .error = error};
    *result = (struct rewind_result){0};
    enum status status = archive_folder_init (&rewinder.folder, request->archive, error);
    if (status == STATUS_OK)
        status = choose_base (&rewinder);
    if (status == STATUS_OK)
        status = write_backup (&rewinder);
    backup_writer_destroy (&rewinder.writer);
    cut_destroy (&rewinder.cut);
    free (rewinder.shards);
    free (rewinder.floor);
    free (rewinder.last);
    free (rewinder.arena.base);
    backup_close (&rewinder.base);
    archive_folder_close (&rewinder.folder);
    return status;
}
