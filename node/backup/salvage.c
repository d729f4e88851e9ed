#include "node/backup/salvage.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/backup/backup.h"
#include "node/backup/replay.h"
#include "node/identity/identity.h"
#include "node/raft/raft.h"
#include "node/store/state/store_state.h"
#include "node/store/store_verify.h"
#include "schemas/generated/keyring.h"

#define INSTALLED_SECRET "/etc/maitred/cluster.secret"

struct found_replica {
    struct store_replica row; /* without its borrowed texts */
    bool log_lost;
    uint64_t misfit_index; /* an entry that cannot be applied to this replica's rows; 0: none is known */
    uint8_t *entries;      /* from row.first_index on, as archive_entry.h packs them */
    size_t entries_count, len, capacity;
};

struct salvager {
    const struct salvage_request *request;
    struct salvage_result *result;
    struct backup_error *error;
    enum status status; /* of the store's callbacks */
    struct id cluster;
    uint32_t nodes;
    struct backup_writer *writer;
    struct cut *cut;
    uint8_t ring[IDENTITY_RING_BYTES]; /* the newest secrets in any folder; zero if they were never rotated */
    uint64_t signing_secret;           /* its number, according to the system shard */

    const char *folder; /* that is being read */
    bool readable;
    struct found_replica *replicas;
    size_t replicas_count;
};

static void warn (const struct salvager *salvager, uint32_t shard, const char *text)
{
    struct backup_error line;
    backup_fail (&line, STATUS_OK, "%.200s, shard %u: %.400s", salvager->folder, shard, text);
    salvager->request->warn (line.text);
}

/* ---- the log of one folder */

static struct found_replica *find_replica (const struct salvager *salvager, uint32_t shard, uint64_t replica)
{
    for (size_t i = 0; i < salvager->replicas_count; i++)
        if (salvager->replicas[i].row.shard == shard && salvager->replicas[i].row.replica == replica)
            return &salvager->replicas[i];
    return NULL;
}

static void take_replica (void *argument, const struct store_replica *row)
{
    struct salvager *salvager = argument;
    struct found_replica *found = find_replica (salvager, row->shard, row->replica);
    if (found != NULL) { /* the log is read again, from what is left of it */
        free (found->entries);
    } else {
        struct found_replica *grown = realloc (salvager->replicas, (salvager->replicas_count + 1) * sizeof *grown);
        if (grown == NULL) {
            salvager->status = backup_fail_memory (salvager->error);
            return;
        }
        salvager->replicas = grown;
        found = &grown[salvager->replicas_count++];
    }
    *found = (struct found_replica){.row = *row, .log_lost = row->lost != NULL};
    found->row.damage = found->row.lost = NULL;
    found->row.config = (struct bytes){0};
}

static void take_entry (void *argument, uint32_t shard, uint64_t replica, const struct store_entry *from)
{
    struct salvager *salvager = argument;
    struct found_replica *found = find_replica (salvager, shard, replica);
    struct archive_entry entry = {.term = from->term};
    if (found == NULL || found->log_lost || salvager->status != STATUS_OK)
        return;
    if (from->type == RAFT_ENTRY_COMMAND)
        entry.payload = from->payload;
    size_t needed = found->len + ARCHIVE_ENTRY_HEAD_BYTES + entry.payload.len;
    if (needed > found->capacity) {
        uint8_t *grown = realloc (found->entries, 2 * needed);
        if (grown == NULL) {
            salvager->status = backup_fail_memory (salvager->error);
            return;
        }
        found->entries = grown;
        found->capacity = 2 * needed;
    }
    found->entries_count++;
    found->len += archive_entry_write (&entry, found->entries + found->len);
}

/* ---- one replica */

/* ABORTED: all rows are loaded, but they are not those that were written. */
static enum status load_state (
    struct store *store, const struct store_replica *row, struct replay *replay, struct backup_error *error)
{
    struct store_error why = {.text = "out of memory"};
    struct store_cursor *cursor = NULL;
    struct bytes key, value;
    enum status status = store_cursor_open_checking (store, row->shard, row->replica, row->generation, &cursor);
    while (status == STATUS_OK && (status = store_cursor_next (cursor, &key, &value, &why)) == STATUS_OK)
        state_put (replay->state, key, value);
    if (cursor != NULL)
        store_cursor_close (&cursor);
    replay->position = (struct log_position){.index = row->applied_index, .term = row->applied_term};
    if (status == STATUS_NOT_FOUND || status == STATUS_ABORTED)
        return status == STATUS_ABORTED ? status : STATUS_OK;
    return backup_fail (error, status, "its state cannot be read: %s", why.text);
}

static enum status apply_log (
    struct salvager *salvager, const struct found_replica *found, struct replay *replay, struct backup_error *error)
{
    struct bytes entries = bytes_of (found->entries, found->len);
    struct archive_entry entry;
    enum status status = STATUS_OK;
    if (found->log_lost || found->row.first_index > replay->position.index + 1) {
        warn (
            salvager, found->row.shard, "its log is corrupt or does not fit its state, so the newest writes are lost");
        return STATUS_OK;
    }
    if (found->row.doubtful)
        warn (salvager, found->row.shard, "its log may have lost its newest entries");
    for (uint64_t index = found->row.first_index;
         status == STATUS_OK && index != found->misfit_index && archive_entry_take (&entries, &entry); index++) {
        if (!cut_add_entry (salvager->cut, found->row.shard, index, entry.payload))
            status = backup_fail_memory (error);
        else if (index > replay->position.index)
            status = replay_apply (replay, &entry, error);
    }
    return status;
}

static uint64_t read_signing_secret (struct replay *replay)
{
    struct keyring keyring;
    struct bytes stored;
    arena_reset (&replay->arena);
    if (services_keyring (replay->state, &stored) &&
        codec_decode (&keyring_type, stored, CODEC_STRICT, &replay->arena, &keyring, NULL) == STATUS_OK)
        return keyring.signs;
    return 1;
}

static bool is_further (struct log_position a, struct log_position b)
{
    return a.term != b.term ? a.term > b.term : a.index > b.index;
}

/* A replica with wrong rows counts only if there is no other, even one that lacks the newest entries. */
static bool is_better (const struct salvaged_shard *a, const struct salvaged_shard *b)
{
    if (b->node != 0 && a->has_wrong_rows != b->has_wrong_rows)
        return b->has_wrong_rows;
    return is_further (a->position, b->position);
}

/* Writes the replica if it is better than any before it. DATA_LOSS leaves the earlier one as it is. */
static enum status salvage_replica (struct salvager *salvager, struct store *store, struct found_replica *found,
    bool uses_state, struct backup_error *error)
{
    uint32_t shard = found->row.shard;
    struct salvaged_shard *best = &salvager->result->shards[shard], own = {.node = store_identity (store)->node_index};
    struct replay replay;
    enum status status = replay_init (&replay, &salvager->cluster, shard, salvager->result->shard_count, error);
    if (status == STATUS_OK && uses_state)
        status = load_state (store, &found->row, &replay, error);
    own.has_wrong_rows = status == STATUS_ABORTED;
    if (own.has_wrong_rows)
        warn (salvager, shard, "some of its rows are wrong, so it is used only if no other folder has this shard");
    if (status == STATUS_OK || own.has_wrong_rows)
        status = apply_log (salvager, found, &replay, error);
    own.position = replay.position;
    if (replay.has_misfit)
        found->misfit_index = replay.position.index;
    if (status == STATUS_OK && is_better (&own, best)) {
        status = replay_write (&replay, salvager->writer, own.node, error);
        own.time_ms = services_log_time (replay.state);
        if (status == STATUS_OK)
            *best = own;
        if (status == STATUS_OK && shard == 0)
            salvager->signing_secret = read_signing_secret (&replay);
    }
    replay_close (&replay);
    return status;
}

/* The entry that did not fit has left some of its rows, so the replica is loaded again. */
static enum status salvage_before_misfit (
    struct salvager *salvager, struct store *store, struct found_replica *found, bool uses_state)
{
    char text[200];
    snprintf (text, sizeof text,
        "entry %" PRIu64 " was made from other rows, so it and the %" PRIu64
        " entries after it are lost, unless the folder of the node that led the shard is given too",
        found->misfit_index, found->row.first_index + found->entries_count - 1 - found->misfit_index);
    warn (salvager, found->row.shard, text);
    return salvage_replica (salvager, store, found, uses_state, salvager->error);
}

/* ---- one folder */

/* A line "NAME NUMBER" of files/shape, other than its first; 0 if there is none. */
static uint32_t shape_number (const char *shape, const char *name)
{
    const char *line = strstr (shape, name);
    unsigned long number = line == NULL ? 0 : strtoul (line + strlen (name), NULL, 10);
    return number < BACKUP_MANIFEST_IMAGES_COUNT_MAX ? (uint32_t) number : 0;
}

/* The first folder says which cluster it is. DATA_LOSS: this one does not say. */
static enum status identify_cluster (struct salvager *salvager, struct store *store)
{
    struct salvage_result *result = salvager->result;
    const struct id *cluster = &store_identity (store)->cluster;
    char shape[160] = "";
    uint8_t *content = NULL;
    size_t len = 0;
    if (id_is_zero (cluster))
        return STATUS_DATA_LOSS;
    if (salvager->writer != NULL && !id_equal (cluster, &salvager->cluster))
        return backup_fail (salvager->error, STATUS_FAILED_PRECONDITION,
            "%s belongs to another cluster than the folders before it", salvager->folder);
    if (salvager->writer != NULL)
        return STATUS_OK;
    if (store_file_get (store, "shape", &content, &len) == STATUS_OK && len > 0)
        memcpy (shape, content, len < sizeof shape ? len : sizeof shape - 1);
    free (content);
    salvager->cluster = *cluster;
    salvager->nodes = shape_number (shape, "\nnodes ");
    result->shard_count = shape_number (shape, "\nshards ");
    if (result->shard_count == 0)
        return STATUS_DATA_LOSS;
    result->shards = calloc ((size_t) result->shard_count + 1, sizeof *result->shards);
    if (result->shards == NULL)
        return backup_fail_memory (salvager->error);
    return backup_writer_new (salvager->request->dir, result->shard_count, NULL, &salvager->writer, salvager->error);
}

static void take_ring (struct salvager *salvager, struct store *store)
{
    uint8_t *content = NULL;
    size_t len = 0;
    if (store_file_get (store, "secrets", &content, &len) != STATUS_OK)
        return;
    if (identity_ring_valid (bytes_of (content, len)) &&
        identity_ring_newest (content) > identity_ring_newest (salvager->ring))
        memcpy (salvager->ring, content, sizeof salvager->ring);
    explicit_bzero (content, len);
    free (content);
}

static void take_data (void *argument, struct store *store)
{
    struct salvager *salvager = argument;
    enum status status = salvager->status == STATUS_OK ? identify_cluster (salvager, store) : salvager->status;
    if (status == STATUS_DATA_LOSS)
        return;
    salvager->readable = true;
    take_ring (salvager, store);
    for (size_t i = 0; i < salvager->replicas_count && status == STATUS_OK; i++) {
        struct found_replica *found = &salvager->replicas[i];
        struct store_replica *row = &found->row;
        if (row->shard > salvager->result->shard_count)
            continue;
        /* The recovery does not look at the state of a replica whose log is lost. */
        bool has_state = store_state_applied (store, row->shard, row->replica, row->generation, &row->applied_index,
                             &row->applied_term, NULL) == STATUS_OK &&
                         row->applied_index > 0;
        status = salvage_replica (salvager, store, found, has_state, salvager->error);
        if (found->misfit_index != 0)
            status = salvage_before_misfit (salvager, store, found, has_state);
        bool is_unsound =
            status == STATUS_DATA_LOSS || (status == STATUS_OK && salvager->result->shards[row->shard].has_wrong_rows);
        if (is_unsound && has_state && found->row.first_index == 1 && !found->log_lost)
            status = salvage_replica (salvager, store, found, false, salvager->error);
        if (status == STATUS_DATA_LOSS) {
            warn (salvager, found->row.shard, salvager->error->text);
            status = STATUS_OK;
        }
    }
    salvager->status = status;
}

static void ignore_finding (void *argument, const struct store_verify_finding *finding)
{
    (void) argument;
    (void) finding;
}

static enum status read_folder (struct salvager *salvager, const char *folder)
{
    const struct store_recovery log = {.argument = salvager, .replica = take_replica, .entry = take_entry};
    const struct store_verify_visitor visitor = {
        .argument = salvager, .finding = ignore_finding, .log = &log, .data = take_data};
    struct store_verify_totals totals;
    struct store_error why;
    struct backup_error warning;
    salvager->folder = folder;
    salvager->readable = false;
    enum status status = store_verify (folder, &visitor, &totals, &why);
    while (salvager->replicas_count > 0)
        free (salvager->replicas[--salvager->replicas_count].entries);
    if (status != STATUS_OK && status != STATUS_DATA_LOSS)
        return backup_fail (salvager->error, status, "%s", why.text);
    if (status == STATUS_DATA_LOSS || !salvager->readable) {
        backup_fail (&warning, STATUS_OK, "%.400s %s; maitred verify shows why", folder,
            salvager->readable ? "is corrupt in places" : "cannot be read");
        salvager->request->warn (warning.text);
    }
    return salvager->status;
}

/* ---- the backup */

static enum status fill_missing (struct salvager *salvager)
{
    struct salvage_result *result = salvager->result;
    enum status status = STATUS_OK;
    for (uint32_t shard = 0; shard <= result->shard_count; shard++) {
        uint64_t time_ms = result->shards[shard].time_ms;
        result->missing += result->shards[shard].node == 0;
        result->latest_ms = time_ms > result->latest_ms ? time_ms : result->latest_ms;
        if (time_ms != 0 && (result->earliest_ms == 0 || time_ms < result->earliest_ms))
            result->earliest_ms = time_ms;
    }
    if (result->missing > result->shard_count)
        return backup_fail (salvager->error, STATUS_DATA_LOSS, "no shard can be read: restore a backup");
    if (result->missing > 0 && !salvager->request->partial)
        return backup_fail (salvager->error, STATUS_DATA_LOSS,
            "%u of %u shards are not in these folders: name more folders, restore a backup, or add --partial to go on "
            "without their data",
            result->missing, result->shard_count + 1);
    for (uint32_t shard = 0; shard <= result->shard_count && status == STATUS_OK; shard++) {
        struct replay replay;
        if (result->shards[shard].node != 0)
            continue;
        status = replay_init (&replay, &salvager->cluster, shard, result->shard_count, salvager->error);
        replay.position = (struct log_position){.index = 1, .term = 1};
        if (status == STATUS_OK)
            status = replay_write (&replay, salvager->writer, 1, salvager->error);
        replay_close (&replay);
    }
    return status;
}

/* False unless the identity is this cluster's, and has the secret that signed. Destroys the identity. */
static bool take_webhook_key (const struct salvager *salvager, struct identity *identity, uint8_t *key)
{
    if (identity == NULL)
        return false;
    identity_ring_use (identity, (uint32_t) salvager->signing_secret, 1);
    identity_hook_key (identity, key);
    bool fits =
        id_equal (identity_cluster (identity), &salvager->cluster) && bytes_get_u32 (key) == salvager->signing_secret;
    identity_destroy (&identity);
    return fits;
}

static struct identity *open_secret (const char *path, struct identity_error *why)
{
    struct identity *identity = NULL;
    return identity_open (path, 1, &identity, why) == STATUS_OK ? identity : NULL;
}

static enum status find_webhook_key (struct salvager *salvager, uint8_t key[IDENTITY_HOOK_KEY_BYTES])
{
    const struct salvage_request *request = salvager->request;
    bool *found = &salvager->result->webhook_secrets;
    struct identity *identity = NULL;
    struct identity_error why = {.text = ""};
    char beside[BACKUP_PATH_BYTES];
    if (identity_new_ring (bytes_of (salvager->ring, sizeof salvager->ring), 1, &identity) == STATUS_OK)
        *found = take_webhook_key (salvager, identity, key);
    if (!*found && request->secret_path != NULL) {
        *found = take_webhook_key (salvager, open_secret (request->secret_path, &why), key);
        if (!*found && why.text[0] != '\0')
            return backup_fail (salvager->error, STATUS_UNAUTHENTICATED, "%s", why.text);
        if (!*found)
            return backup_fail (salvager->error, STATUS_UNAUTHENTICATED,
                "%s is not the secret that this cluster used last; leave --secret out", request->secret_path);
    }
    snprintf (beside, sizeof beside, "%s/../cluster.secret", request->folders[0]);
    *found = *found || take_webhook_key (salvager, open_secret (beside, &why), key) ||
             take_webhook_key (salvager, open_secret (INSTALLED_SECRET, &why), key);
    return STATUS_OK;
}

static enum status write_manifest (struct salvager *salvager)
{
    const struct salvage_result *result = salvager->result;
    uint8_t webhook_key[IDENTITY_HOOK_KEY_BYTES];
    char origin[200], earliest[DATE_TEXT_SIZE];
    enum status status = find_webhook_key (salvager, webhook_key);
    int len = snprintf (origin, sizeof origin, "Salvaged; writes after %s may be missing.",
        backup_time_text (result->earliest_ms, earliest));
    if (result->missing > 0)
        snprintf (origin + len, sizeof origin - (size_t) len, " Shards lost: %u.", result->missing);
    const struct backup_manifest manifest = {.cluster = salvager->cluster,
        .nodes = salvager->nodes > 0 ? salvager->nodes : 1,
        .begun_ms = result->earliest_ms,
        .ended_ms = result->latest_ms,
        .version = BYTES_LITERAL (""),
        .has_webhook_key = result->webhook_secrets,
        .webhook_key = bytes_of (webhook_key, sizeof webhook_key),
        .has_origin = true,
        .origin = bytes_text (origin)};
    if (status == STATUS_OK)
        status = backup_writer_finish (salvager->writer, manifest, salvager->error);
    explicit_bzero (webhook_key, sizeof webhook_key);
    return status;
}

/* Reads the new backup back. An entry whose cause is not in it proves that a write is missing. A prepared part leaves no
 * lasting row, so its absence proves nothing. */
static enum status find_mismatches (struct salvager *salvager)
{
    struct salvage_result *result = salvager->result;
    struct backup *backup = NULL;
    enum status status = backup_open (salvager->request->dir, &backup, salvager->error);
    for (uint32_t shard = 0; shard <= result->shard_count && status == STATUS_OK; shard++) {
        struct replay replay;
        status = replay_init (&replay, &salvager->cluster, shard, result->shard_count, salvager->error);
        if (status == STATUS_OK)
            status = backup_load (backup, shard, replay.state, NULL, salvager->error);
        if (status == STATUS_OK)
            cut_show_state (salvager->cut, shard, 0, replay.state);
        replay_close (&replay);
    }
    backup_close (&backup);
    size_t count = 0;
    const struct cut_need *needs = cut_needs (salvager->cut, &count);
    struct salvage_mismatch *found = result->mismatches = calloc (count + 1, sizeof *found);
    if (found == NULL)
        return backup_fail_memory (salvager->error);
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        const struct cut_need *need = &needs[i];
        bool listed = result->mismatches_count > 0 && id_equal (&found[result->mismatches_count - 1].id, &need->id);
        if (!need->met && !listed && need->kind != CAUSE_KIND_PREPARED && need->kind != CAUSE_KIND_ENDED)
            found[result->mismatches_count++] =
                (struct salvage_mismatch){.id = need->id, .is_payment = need->kind != CAUSE_KIND_VERSION};
    }
    return status;
}

enum status salvage_folders (
    const struct salvage_request *request, struct salvage_result *result, struct backup_error *error)
{
    struct salvager salvager = {
        .request = request, .result = result, .error = error, .cut = cut_new (), .signing_secret = 1};
    *result = (struct salvage_result){0};
    enum status status = salvager.cut != NULL ? STATUS_OK : backup_fail_memory (error);
    for (size_t i = 0; i < request->folders_count && status == STATUS_OK; i++)
        status = read_folder (&salvager, request->folders[i]);
    if (status == STATUS_OK && salvager.writer == NULL)
        status = backup_fail (error, STATUS_DATA_LOSS, "no folder can be read: restore a backup");
    else if (status == STATUS_OK)
        status = fill_missing (&salvager);
    if (status == STATUS_OK)
        status = write_manifest (&salvager);
    if (status == STATUS_OK)
        status = find_mismatches (&salvager);
    backup_writer_destroy (&salvager.writer);
    cut_destroy (&salvager.cut);
    free (salvager.replicas);
    explicit_bzero (salvager.ring, sizeof salvager.ring);
    return status;
}

void salvage_result_close (struct salvage_result *result)
{
    free (result->shards);
    free (result->mismatches);
    *result = (struct salvage_result){0};
}
