/* maitre snapshot archive DIR: takes backups on a schedule, removes old ones, and copies the logs in between.
 *
 * A backup runs on a thread of its own, because busy nodes keep their logs for less time than a backup takes. The
 * archiver's only state is the folder (schemas/backup_files/archive_folder.h), so it can be killed at any moment. */
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/backup/backup.h"
#include "client/cli/backup/log_copier.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"

#define HOUR_MS UINT64_C (3600000)
#define DAY_MS (24 * HOUR_MS)
#define ROUND_MS 1000
#define NAP_MS 50
#define NOTE_EVERY_MS 10000
#define NOTE_DEADLINE_MS 2000
#define WARN_AFTER_MS 10000
#define BACKOFF_MS_MIN 5000

struct archiver {
    struct cli *cli;
    const char *dir;
    struct save_options save;
    uint64_t keep_ms;
    bool copies_logs, ends_encryption;
    struct maitre *client;
    struct log_copier copier;
    uint32_t last_number;
    struct archive_item newest; /* backup; its number is 0 if there is none */
    uint64_t secret;            /* the number of the cluster's secret when that began */

    pthread_t thread;
    bool saving;
    atomic_bool saved;
    int save_code;
    struct archive_item pending;
    uint64_t pending_secret;

    /* Monotonic times. */
    uint64_t started_ms, backoff_ms; /* of the last backup; how long an unscheduled one waits after it */
    uint64_t complete_ms, note_ms;
    bool warned, noted_gap;
};

static int help (bool asked)
{
    fputs ("maitre snapshot archive ARCHIVE [--every TIME] [--keep TIME] [options]\n\n"
           "Runs until it is stopped. It takes backups into the folder ARCHIVE, removes old\n"
           "ones, and copies the logs every second, so that maitre snapshot rewind can\n"
           "restore any point in time. It waits while the cluster is down. It requires a\n"
           "backup key or the admin role.\n\n"
           "  --every TIME       the time between backups (default: 24h)\n"
           "  --keep TIME        how far back a restore must reach (default: 7d); the two\n"
           "                     newest backups are always kept\n"
           "  --encrypt-to FILE  encrypt to this public key (maitre snapshot keygen); the\n"
           "                     archive remembers it\n"
           "  --no-encrypt       continue an encrypted archive without encryption\n"
           "  --no-log           take backups only\n"
           "  --rate MIB         read at most this many MiB of a backup per second\n"
           "                     (default: 8)\n"
           "  --wait SECONDS     how long a shard may be unreachable before a backup is\n"
           "                     abandoned and tried again later (default: 60)\n\n"
           "Exit codes: 0 stopped; 1 it could not write; 2 usage error; 4 another archiver\n"
           "uses ARCHIVE; 7 permission denied\n\n"
           "Example: maitre auth api-key create backup '' --scope backup\n"
           "         maitre snapshot archive /backup/maitred --token-file backup.token\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

/* ---- the folder */

static int lock_folder (const char *dir, int *lock)
{
    char path[BACKUP_PATH_BYTES];
    if (mkdir (dir, 0700) == 0 ? !backup_sync_parent (dir) : errno != EEXIST)
        return cli_complain (CLI_FAILED, "%s cannot be made: %s", dir, strerror (errno));
    snprintf (path, sizeof path, "%s/LOCK", dir);
    *lock = open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (*lock >= 0 && flock (*lock, LOCK_EX | LOCK_NB) == 0)
        return CLI_OK;
    if (*lock >= 0 && errno == EWOULDBLOCK)
        return cli_complain (CLI_CONFLICT, "another archiver uses %s: stop it, or choose another folder", dir);
    return cli_complain (CLI_FAILED, "%s cannot be locked: %s", path, strerror (errno));
}

/* The archive keeps its public key, so that it stays encrypted when another machine continues it. */
static int choose_key (struct archiver *archiver)
{
    struct save_options *save = &archiver->save;
    struct backup_error error;
    struct stat about;
    char path[BACKUP_PATH_BYTES];
    snprintf (path, sizeof path, "%s/encrypt-to.pub", archiver->dir);
    if (save->encrypts)
        return backup_key_save_public (path, &save->key, &error) == STATUS_OK
                   ? CLI_OK
                   : cli_complain (CLI_FAILED, "%s", error.text);
    if (lstat (path, &about) != 0 && errno == ENOENT)
        return CLI_OK;
    if (archiver->ends_encryption)
        return unlink (path) == 0 ? CLI_OK
                                  : cli_complain (CLI_FAILED, "%s cannot be removed: %s", path, strerror (errno));
    if (backup_key_load_public (path, &save->key, &error) != STATUS_OK)
        return cli_complain (
            CLI_USAGE, "the archive is encrypted, but %s; give --encrypt-to or --no-encrypt", error.text);
    save->encrypts = true;
    cli_complain (CLI_OK, "encrypting as before, to %s", path);
    return CLI_OK;
}

/* A backup loses its name first, so that no half of one is ever listed. */
static void remove_item (const struct archiver *archiver, const struct archive_item *item)
{
    char path[BACKUP_PATH_BYTES], partial[BACKUP_PATH_BYTES];
    bool removed = false;
    archive_item_path (archiver->dir, item, path);
    if (item->kind == ARCHIVE_BACKUP) {
        struct archive_item renamed = archive_item_make (ARCHIVE_PARTIAL, item->number, item->begun_ms);
        archive_item_path (archiver->dir, &renamed, partial);
        removed = rename (path, partial) == 0 && backup_remove_folder (partial);
    } else {
        removed = item->kind == ARCHIVE_LOG ? unlink (path) == 0 : backup_remove_folder (path);
    }
    if (!removed)
        cli_complain (CLI_OK, "%s cannot be removed: %s", path, strerror (errno));
    else if (item->kind == ARCHIVE_BACKUP)
        cli_complain (CLI_OK, "removed the old backup %s", item->name);
}

/* Only after a new backup, so that an archiver that cannot take any removes nothing. */
static void rotate (const struct archiver *archiver)
{
    struct archive_folder folder;
    struct backup_error error;
    uint64_t now_ms = cli_clock_ms (CLOCK_REALTIME);
    uint32_t first = 0;
    if (archive_folder_init (&folder, archiver->dir, &error) != STATUS_OK)
        cli_complain (CLI_OK, "%s", error.text);
    else if (now_ms > archiver->keep_ms)
        first = archive_folder_first_needed (&folder, now_ms - archiver->keep_ms);
    for (size_t i = 0; i < folder.count && folder.items[i].number < first; i++)
        remove_item (archiver, &folder.items[i]);
    archive_folder_close (&folder);
}

static void take_stock (struct archiver *archiver, const struct archive_folder *folder)
{
    for (size_t i = 0; i < folder->count; i++) {
        archiver->last_number = folder->items[i].number;
        if (folder->items[i].kind == ARCHIVE_BACKUP)
            archiver->newest = folder->items[i];
        if (folder->items[i].kind == ARCHIVE_PARTIAL)
            remove_item (archiver, &folder->items[i]);
    }
}

/* ---- backups */

static void *run_backup (void *argument)
{
    struct archiver *archiver = argument;
    char path[BACKUP_PATH_BYTES];
    archive_item_path (archiver->dir, &archiver->pending, path);
    archiver->save_code = snapshot_save (archiver->cli, path, &archiver->save);
    archiver->saved = true;
    return NULL;
}

static bool is_newest_old (const struct archiver *archiver)
{
    uint64_t now_ms = cli_clock_ms (CLOCK_REALTIME), begun_ms = archiver->newest.begun_ms;
    return (now_ms > begun_ms ? now_ms - begun_ms : begun_ms - now_ms) >=
           archiver->save.every_ms; /* a clock can go back */
}

/* A backup is also needed at the start of a run, and for the webhook key of a new cluster secret. */
static bool is_backup_due (const struct archiver *archiver)
{
    const struct log_copier *copier = &archiver->copier;
    if (archiver->copies_logs && !copier->complete && !copier->unsupported)
        return false;
    if (archiver->started_ms != 0 && cli_clock_ms (CLOCK_MONOTONIC) < archiver->started_ms + archiver->backoff_ms)
        return false;
    return is_newest_old (archiver) || archiver->newest.number < copier->run || archiver->secret != copier->secret;
}

/* Backups that keep failing, or keep ending in a gap, come further and further apart. */
static void back_off (struct archiver *archiver)
{
    uint64_t now_ms = cli_clock_ms (CLOCK_MONOTONIC);
    uint64_t most_ms = archiver->save.every_ms < HOUR_MS ? archiver->save.every_ms : HOUR_MS;
    bool scheduled = archiver->save_code == CLI_OK && is_newest_old (archiver);
    bool soon = !scheduled && archiver->started_ms != 0 && now_ms - archiver->started_ms < 2 * most_ms;
    uint64_t backoff_ms = soon ? 2 * archiver->backoff_ms : BACKOFF_MS_MIN;
    archiver->backoff_ms = backoff_ms < most_ms ? backoff_ms : most_ms;
    archiver->started_ms = now_ms;
}

static int start_backup (struct archiver *archiver)
{
    struct log_copier *copier = &archiver->copier;
    if (copier->run != 0 && copier->file_number <= archiver->newest.number) {
        int code = log_copier_next_file (copier);
        if (code != CLI_OK)
            return code;
    }
    uint32_t number = copier->run != 0 ? copier->file_number : ++archiver->last_number;
    archiver->pending = archive_item_make (ARCHIVE_BACKUP, number, cli_clock_ms (CLOCK_REALTIME));
    archiver->pending_secret = copier->secret;
    archiver->saved = false;
    back_off (archiver);
    archiver->saving = pthread_create (&archiver->thread, NULL, run_backup, archiver) == 0;
    return archiver->saving ? CLI_OK : cli_complain (CLI_FAILED, "no thread can be started for a backup");
}

static int end_backup (struct archiver *archiver)
{
    pthread_join (archiver->thread, NULL);
    archiver->saving = false;
    if (archiver->save_code == CLI_NOT_ALLOWED)
        return CLI_NOT_ALLOWED;
    if (archiver->save_code != CLI_OK) {
        cli_complain (CLI_OK, "the backup %s has failed, and will be tried again", archiver->pending.name);
        return CLI_OK;
    }
    archiver->newest = archiver->pending;
    archiver->secret = archiver->pending_secret;
    archiver->note_ms = 0;
    rotate (archiver);
    cli_complain (CLI_OK, "saved the backup %s", archiver->newest.name);
    return CLI_OK;
}

/* ---- the logs */

static enum maitre_status send_note (const struct archiver *archiver, const struct note_backup_request *request)
{
    struct maitre_call_options options;
    void *reply = NULL;
    maitre_call_options_init (&options);
    options.deadline_ms = NOTE_DEADLINE_MS;
    enum maitre_status status =
        cli_ask (archiver->client, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, request, &options, &reply);
    free (reply);
    return status;
}

/* For cluster status, and so that the nodes can compact what is archived. The next note makes up for one that fails. */
static void note_progress (struct archiver *archiver)
{
    const struct log_copier *copier = &archiver->copier;
    bool copies = archiver->copies_logs, gap = copies && archiver->newest.number < copier->run;
    struct note_backup_request request = {.has_every_ms = true,
        .every_ms = archiver->save.every_ms,
        .has_archived = true,
        .archived = copies,
        .has_copied_ms = copies,
        .copied_ms = copier->round.earliest_ms,
        .has_gap = gap,
        .gap = gap};
    uint64_t now_ms = cli_clock_ms (CLOCK_MONOTONIC);
    if ((now_ms < archiver->note_ms && gap == archiver->noted_gap) ||
        (copies && (!copier->complete || copier->run == 0 || archiver->newest.number == 0)))
        return;
    archiver->note_ms = now_ms + NOTE_EVERY_MS;
    archiver->noted_gap = gap;
    if (send_note (archiver, &request) == MAITRE_UNIMPLEMENTED && !gap) { /* before cluster version 4 */
        request.has_copied_ms = false;
        (void) send_note (archiver, &request);
    }
}

static int copy_logs (struct archiver *archiver)
{
    struct log_copier *copier = &archiver->copier;
    bool knew_secret = copier->secret != 0;
    int code = log_copier_round (copier);
    uint64_t now_ms = cli_clock_ms (CLOCK_MONOTONIC);
    if (!knew_secret)
        archiver->secret = copier->secret;
    if (code != CLI_OK || snapshot_is_interrupted ())
        return code;
    if (copier->complete) {
        if (archiver->warned)
            cli_complain (CLI_OK, "all logs are being archived again");
        archiver->warned = false;
        archiver->complete_ms = now_ms;
    } else if (!archiver->warned && now_ms >= archiver->complete_ms + WARN_AFTER_MS) {
        cli_complain (CLI_OK, "not all logs can be archived: %s", copier->problem);
        archiver->warned = true;
    }
    return CLI_OK;
}

/* ---- all */

static void pause_until (uint64_t until_ms)
{
    while (!snapshot_is_interrupted () && cli_clock_ms (CLOCK_MONOTONIC) < until_ms)
        cli_pause_ms (NAP_MS);
}

static void wait_for_cluster (struct archiver *archiver)
{
    struct cli_cluster cluster;
    for (bool first = true; !snapshot_is_interrupted (); first = false) {
        if (cli_cluster_get (archiver->client, &cluster) == MAITRE_OK) {
            archiver->copier.cluster = cluster.id;
            archiver->copier.shard_count = cluster.shard_count;
            return;
        }
        const struct maitre_error *error = maitre_error (archiver->client);
        if (error->status == MAITRE_UNAUTHENTICATED)
            return;
        if (first)
            cli_complain (CLI_OK, "waiting for the cluster: %s", error->message);
        pause_until (cli_clock_ms (CLOCK_MONOTONIC) + ROUND_MS);
    }
}

static int start (struct archiver *archiver)
{
    struct log_copier *copier = &archiver->copier;
    struct archive_folder folder;
    struct backup_error error;
    *copier = (struct log_copier){.cli = archiver->cli,
        .client = archiver->client,
        .dir = archiver->dir,
        .key = archiver->save.encrypts ? &archiver->save.key : NULL,
        .last_number = &archiver->last_number};
    wait_for_cluster (archiver);
    if (snapshot_is_interrupted ())
        return CLI_OK;
    if (copier->shard_count == 0)
        return cli_failed (archiver->cli, maitre_error (archiver->client));
    if (copier->shard_count >= LOG_RECORD_PARTS_COUNT_MAX)
        return cli_complain (CLI_FAILED, "the cluster has more shards than a backup can have");
    enum status status = archive_folder_init (&folder, archiver->dir, &error);
    int code = status == STATUS_OK ? CLI_OK : snapshot_complain (status, &error);
    if (code == CLI_OK)
        take_stock (archiver, &folder);
    if (code == CLI_OK && archiver->copies_logs)
        code = log_copier_init (copier, &folder);
    archive_folder_close (&folder);
    archiver->complete_ms = cli_clock_ms (CLOCK_MONOTONIC);
    return code;
}

static int run (struct archiver *archiver)
{
    int code = start (archiver);
    while (code == CLI_OK && !snapshot_is_interrupted ()) {
        uint64_t next_ms = cli_clock_ms (CLOCK_MONOTONIC) + ROUND_MS;
        if (archiver->saving && archiver->saved)
            code = end_backup (archiver);
        if (code == CLI_OK && archiver->copies_logs)
            code = copy_logs (archiver);
        if (code == CLI_OK && !archiver->saving && !snapshot_is_interrupted () && is_backup_due (archiver))
            code = start_backup (archiver);
        if (code == CLI_OK) {
            note_progress (archiver);
            pause_until (next_ms);
        }
    }
    snapshot_interrupt ();
    if (archiver->saving)
        pthread_join (archiver->thread, NULL);
    log_copier_close (&archiver->copier);
    return code;
}

int cli_snapshot_archive (struct cli *cli)
{
    struct archiver archiver = {.cli = cli};
    bool bad = !snapshot_take_save_options (cli, &archiver.save);
    archiver.save.every_ms = cli_take_duration_ms (cli, "--every", DAY_MS, 366 * DAY_MS, &bad);
    archiver.keep_ms = cli_take_duration_ms (cli, "--keep", 7 * DAY_MS, 3660 * DAY_MS, &bad);
    archiver.copies_logs = !cli_take_flag (cli, "--no-log");
    archiver.ends_encryption = cli_take_flag (cli, "--no-encrypt");
    if (cli->help)
        return help (true);
    if (bad)
        return CLI_USAGE;
    if (archiver.ends_encryption && archiver.save.encrypts)
        return cli_complain (CLI_USAGE, "give either --encrypt-to or --no-encrypt");
    if (cli->argc != 2 || cli->argv[1][0] == '-' || cli->argv[1][0] == '\0' ||
        strlen (cli->argv[1]) >= BACKUP_DIR_BYTES - ARCHIVE_NAME_BYTES)
        return help (false);
    archiver.dir = cli->argv[1];
    int lock = -1, code = CLI_OK;
    archiver.client = cli_client (cli, 4, &code);
    if (archiver.client == NULL)
        return code;
    snapshot_catch_signals ();
    code = lock_folder (archiver.dir, &lock);
    if (code == CLI_OK)
        code = choose_key (&archiver);
    if (code == CLI_OK)
        code = run (&archiver);
    if (lock >= 0)
        close (lock);
    maitre_destroy (&archiver.client);
    return code;
}
