/* maitre snapshot save DIR: one image of each shard, read from the node that leads it, while the cluster goes on.
 *
 * A transfer whose node goes away is begun again where the shard is led then; a change of leader alone disturbs none. */
#include <signal.h>
#include <sodium.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/backup/backup.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/backup_files/backup_writer.h"
#include "schemas/generated/cluster.h"

#define RATE_MIB 8
#define WAIT_S 60
#define NOTE_MS 5000
#define CALL_MS 10000
#define OPEN_MS_MAX 60000
#define LOOK_MS 100
#define SHOW_MS 5000
#define WEBHOOK_KEY_BYTES 36
#define MIB (1024.0 * 1024.0)

struct save {
    const struct cli *cli;
    const struct save_options *options;
    struct maitre *client;
    struct maitre *patient; /* opens images: that waits for a write-back, and a repeat would wait for the next one */
    const char *dir;
    struct backup_writer *writer;
    struct backup_error error; /* of the writer */
    struct id id, cluster;
    uint32_t shard_count, nodes;
    struct backup_image image; /* that is being read */
    char version[41];
    bool has_webhook_key;
    uint8_t webhook_key[WEBHOOK_KEY_BYTES];
    uint64_t bytes, read_bytes, begun_ms, wall_begun_ms, moved_ms, shown_ms;
    uint64_t restarts;
    bool terminal;
    char why_text[600]; /* the last failure that is tried again */
};

static atomic_bool interrupted;

void snapshot_interrupt (void)
{
    interrupted = true;
}

bool snapshot_is_interrupted (void)
{
    return interrupted;
}

static void on_signal (int number)
{
    (void) number;
    interrupted = true;
}

void snapshot_catch_signals (void)
{
    struct sigaction action = {.sa_handler = on_signal};
    sigaction (SIGINT, &action, NULL);
    sigaction (SIGTERM, &action, NULL);
}

int snapshot_complain (enum status status, const struct backup_error *error)
{
    return cli_complain (status == STATUS_ALREADY_EXISTS ? CLI_CONFLICT : CLI_FAILED, "%s", error->text);
}

static int help (bool asked)
{
    fputs ("maitre snapshot save DIR [--rate MIB] [--wait SECONDS] [options]\n\n"
           "Backs up the running cluster into DIR, which must be empty or not exist.\n"
           "Writes continue meanwhile. The backup has every write that was acknowledged\n"
           "before it began. Each shard is a consistent image, but different shards are\n"
           "saved at different moments. It requires the admin role or a backup key, because\n"
           "the files (mode 0600) contain all users' data and password hashes.\n\n"
           "  --rate MIB         read at most this many MiB per second (default: 8)\n"
           "  --wait SECONDS     how long a shard may be unreachable before the backup is\n"
           "                     abandoned and its files are removed (default: 60)\n"
           "  --encrypt-to FILE  encrypt it to this public key (maitre snapshot keygen)\n\n"
           "Exit codes: 0 saved; 1 it could not be written; 2 usage error; 4 DIR is not\n"
           "empty; 6 a shard was unreachable; 7 permission denied\n\n"
           "Example: maitre snapshot save /backup/2026-11-20\n"
           "         maitre snapshot verify /backup/2026-11-20\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static void show (struct save *save, uint32_t shard, bool last)
{
    uint64_t now = cli_clock_ms (CLOCK_MONOTONIC);
    if (save->options->every_ms > 0 || (!last && now < save->shown_ms + (save->terminal ? 200 : SHOW_MS)))
        return;
    save->shown_ms = now;
    double seconds = (double) (now - save->begun_ms + 1) / 1000;
    fprintf (stderr, "%sshard %u of 0 to %u: %.1f MiB in all, %.1f MiB/s%s", save->terminal ? "\r\033[K" : "", shard,
        save->shard_count, (double) save->bytes / MIB, (double) save->bytes / MIB / seconds,
        save->terminal && !last ? "" : "\n");
}

/* ---- one shard */

enum step { STEP_DONE, STEP_AGAIN, STEP_FAILED };

/* What another node, or a moment later, may answer otherwise. */
static enum step failed (struct save *save, bool reading, int *code)
{
    const struct maitre_error *error = maitre_error (reading ? save->client : save->patient);
    snprintf (save->why_text, sizeof save->why_text, "%s: %s", error->reason, error->message);
    switch (error->status) {
    case MAITRE_PERMISSION_DENIED:
    case MAITRE_UNAUTHENTICATED:
    case MAITRE_UNIMPLEMENTED:
    case MAITRE_DATA_LOSS:
        *code = cli_failed (save->cli, error);
        return STEP_FAILED;
    case MAITRE_INVALID_ARGUMENT:
        if (reading)
            return STEP_AGAIN;
        *code = cli_failed (save->cli, error);
        return STEP_FAILED;
    default:
        return STEP_AGAIN;
    }
}

uint32_t snapshot_find_leader (struct maitre *client, uint32_t shard, uint32_t deadline_ms)
{
    struct where_request request = {.has_shard = true, .shard = shard};
    struct where_reply *reply;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.deadline_ms = deadline_ms;
    if (cli_ask (client, METHOD_NUMBER_CLUSTER_WHERE, &request, &options, (void **) &reply) != MAITRE_OK)
        return 0;
    uint32_t leader = (uint32_t) reply->leader;
    free (reply);
    return leader;
}

static enum step open_image (struct save *save, uint32_t shard, int *code)
{
    struct backup_image *image = &save->image;
    struct snapshot_open_request request = {.save = save->id, .shard = shard};
    struct snapshot_open_reply *reply;
    struct maitre_call_options options;
    uint32_t leader = snapshot_find_leader (save->client, shard, CALL_MS);
    if (leader == 0) {
        snprintf (save->why_text, sizeof save->why_text, "it has no leader that can be reached");
        return STEP_AGAIN;
    }
    maitre_call_options_init (&options);
    /* The node first writes its state back, which takes a dozen syncs or more. */
    const uint64_t half_ms = save->options->wait_ms / 2;
    options.deadline_ms = (uint32_t) (half_ms < CALL_MS ? CALL_MS : half_ms < OPEN_MS_MAX ? half_ms : OPEN_MS_MAX);
    options.attempts_max = 1;
    options.node = leader;
    if (cli_ask (save->patient, METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN, &request, &options, (void **) &reply) != MAITRE_OK)
        return failed (save, false, code);
    bool same = id_equal (&reply->cluster, &save->cluster) && reply->shard_count == save->shard_count;
    *image = (struct backup_image){
        .shard = shard, .index = reply->index, .term = reply->term, .log_time_ms = reply->log_time_ms, .node = leader};
    snprintf (
        save->version, sizeof save->version, "%.*s", (int) reply->version.len, (const char *) reply->version.data);
    if (reply->has_webhook_key) {
        save->has_webhook_key = true;
        memcpy (save->webhook_key, reply->webhook_key.data, sizeof save->webhook_key);
    }
    free (reply);
    if (same)
        return STEP_DONE;
    *code = cli_complain (
        CLI_FAILED, "node %u belongs to another cluster than the others: correct the client file", leader);
    return STEP_FAILED;
}

/* No faster than asked: what was read so far may have taken no less time than this. */
static void keep_pace (const struct save *save)
{
    uint64_t due_ms = save->begun_ms + save->read_bytes * 1000 / save->options->bytes_per_s,
             now = cli_clock_ms (CLOCK_MONOTONIC);
    if (due_ms > now)
        cli_pause_ms (due_ms - now);
}

static enum step check_written (const struct save *save, enum status status, int *code)
{
    if (status == STATUS_OK)
        return STEP_DONE;
    *code = snapshot_complain (status, &save->error);
    return STEP_FAILED;
}

static enum step read_image (struct save *save, uint32_t shard, int *code)
{
    struct snapshot_read_request request = {.save = save->id, .shard = shard};
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.deadline_ms = CALL_MS;
    options.node = (uint32_t) save->image.node;
    enum status status = backup_writer_begin (save->writer, &save->image, &save->error);
    for (bool last = false; !last && status == STATUS_OK; request.piece++) {
        struct snapshot_read_reply *reply;
        if (interrupted)
            return STEP_AGAIN;
        if (cli_ask (save->client, METHOD_NUMBER_CLUSTER_SNAPSHOT_READ, &request, &options, (void **) &reply) !=
            MAITRE_OK)
            return failed (save, true, code);
        bool same = reply->index == save->image.index;
        if (same)
            status = backup_writer_add (save->writer, reply->data, &save->error);
        save->bytes += reply->data.len;
        save->read_bytes += reply->data.len;
        last = reply->last;
        free (reply);
        if (!same)
            return STEP_AGAIN;
        save->moved_ms = cli_clock_ms (CLOCK_MONOTONIC);
        show (save, shard, false);
        keep_pace (save);
    }
    return check_written (save, status == STATUS_OK ? backup_writer_end (save->writer, &save->error) : status, code);
}

/* It ends by itself too, after a while. */
static void close_image (struct save *save, uint32_t shard)
{
    struct snapshot_close_request request = {.save = save->id, .shard = shard};
    struct snapshot_close_reply *reply;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.deadline_ms = 1000;
    options.attempts_max = 1;
    options.node = (uint32_t) save->image.node;
    if (cli_ask (save->client, METHOD_NUMBER_CLUSTER_SNAPSHOT_CLOSE, &request, &options, (void **) &reply) == MAITRE_OK)
        free (reply);
}

static enum step try_shard (struct save *save, uint32_t shard, int *code)
{
    uint64_t before = save->bytes;
    enum step step = open_image (save, shard, code);
    if (step != STEP_DONE)
        return step;
    step = read_image (save, shard, code);
    close_image (save, shard);
    if (step == STEP_AGAIN) {
        save->bytes = before;
        save->restarts++;
    }
    return step;
}

static int save_shard (struct save *save, uint32_t shard)
{
    int code = CLI_OK;
    save->moved_ms = cli_clock_ms (CLOCK_MONOTONIC);
    while (try_shard (save, shard, &code) == STEP_AGAIN) {
        if (interrupted)
            return cli_complain (CLI_FAILED, "the backup was interrupted: nothing is saved");
        if (cli_clock_ms (CLOCK_MONOTONIC) >= save->moved_ms + save->options->wait_ms)
            return cli_complain (CLI_UNAVAILABLE, "shard %u was out of reach for %u s (%s): nothing is saved", shard,
                (unsigned) (save->options->wait_ms / 1000), save->why_text);
        cli_pause_ms (LOOK_MS);
    }
    return code;
}

/* ---- all */

static int look (struct save *save)
{
    struct cli_cluster cluster;
    enum maitre_status status = cli_cluster_get (save->client, &cluster);
    if (status != MAITRE_OK)
        return cli_failed (save->cli, maitre_error (save->client));
    save->cluster = cluster.id;
    save->shard_count = cluster.shard_count;
    save->nodes = cluster.nodes;
    if (save->shard_count >= BACKUP_MANIFEST_IMAGES_COUNT_MAX)
        return cli_complain (CLI_FAILED, "the cluster has more shards than a backup can have");
    return CLI_OK;
}

static int write_manifest (struct save *save)
{
    struct backup_manifest manifest = {.cluster = save->cluster,
        .nodes = save->nodes,
        .begun_ms = save->wall_begun_ms,
        .ended_ms = cli_clock_ms (CLOCK_REALTIME),
        .version = bytes_text (save->version),
        .has_webhook_key = save->has_webhook_key,
        .webhook_key = bytes_of (save->webhook_key, sizeof save->webhook_key)};
    if (manifest.ended_ms < manifest.begun_ms)
        manifest.ended_ms = manifest.begun_ms;
    enum status status = backup_writer_finish (save->writer, manifest, &save->error);
    return status == STATUS_OK ? CLI_OK : snapshot_complain (status, &save->error);
}

/* For the status page. The backup is complete whether or not the cluster can store the note; an older one cannot. */
static void note_backup (struct save *save)
{
    struct note_backup_request request = {
        .bytes = save->bytes, .has_every_ms = save->options->every_ms > 0, .every_ms = save->options->every_ms};
    struct maitre_call_options options;
    void *reply = NULL;
    maitre_call_options_init (&options);
    options.deadline_ms = NOTE_MS;
    if (cli_ask (save->client, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, &request, &options, &reply) == MAITRE_OK)
        free (reply);
}

static void finish (const struct save *save)
{
    char cluster[ID_TEXT_LEN + 1];
    double seconds = (double) (cli_clock_ms (CLOCK_MONOTONIC) - save->begun_ms + 1) / 1000,
           mib = (double) save->bytes / MIB;
    id_format (&save->cluster, cluster);
    if (!save->cli->json) {
        printf ("%s: %u shards, %.1f MiB in %.1f s; check it with maitre snapshot verify %s\n", save->dir,
            save->shard_count + 1, mib, seconds, save->dir);
        return;
    }
    json_t *object = json_object ();
    json_object_set_new (object, "backup", json_string (save->dir));
    json_object_set_new (object, "cluster", json_string (cluster));
    json_object_set_new (object, "shards", json_integer (save->shard_count + 1));
    json_object_set_new (object, "bytes", json_integer ((json_int_t) save->bytes));
    json_object_set_new (object, "seconds", json_real (seconds));
    json_object_set_new (object, "mib_per_s", json_real (mib / seconds));
    json_object_set_new (object, "restarts", json_integer ((json_int_t) save->restarts));
    cli_print_json (object);
}

static int run (struct save *save)
{
    const struct save_options *options = save->options;
    randombytes_buf (save->id.b, ID_SIZE);
    save->begun_ms = cli_clock_ms (CLOCK_MONOTONIC);
    save->wall_begun_ms = cli_clock_ms (CLOCK_REALTIME);
    int code = look (save);
    if (code != CLI_OK)
        return code;
    enum status status = backup_writer_new (
        save->dir, save->shard_count, options->encrypts ? &options->key : NULL, &save->writer, &save->error);
    if (status != STATUS_OK)
        return snapshot_complain (status, &save->error);
    for (uint32_t shard = 0; code == CLI_OK && shard <= save->shard_count; shard++)
        code = save_shard (save, shard);
    if (code == CLI_OK)
        show (save, save->shard_count, true);
    if (code == CLI_OK)
        code = write_manifest (save);
    if (code == CLI_OK)
        note_backup (save);
    if (code == CLI_OK && options->every_ms == 0)
        finish (save);
    backup_writer_destroy (&save->writer);
    return code;
}

int snapshot_save (const struct cli *cli, const char *dir, const struct save_options *options)
{
    struct save save = {.cli = cli, .options = options, .dir = dir, .terminal = isatty (STDERR_FILENO) == 1};
    int code = CLI_OK;
    if (sodium_init () < 0)
        return cli_complain (CLI_FAILED, "libsodium cannot be started");
    save.client = cli_client (cli, 4, &code);
    if (save.client == NULL)
        return code;
    struct cli patient = *cli;
    patient.attempt_ms = OPEN_MS_MAX;
    save.patient = cli_client (&patient, 4, &code);
    if (save.patient != NULL)
        code = run (&save);
    maitre_destroy (&save.patient);
    maitre_destroy (&save.client);
    sodium_memzero (save.webhook_key, sizeof save.webhook_key);
    return code;
}

bool snapshot_take_save_options (struct cli *cli, struct save_options *options)
{
    bool bad = false;
    struct backup_error error;
    options->bytes_per_s = cli_take_number (cli, "--rate", RATE_MIB, 1, 100000, &bad) * 1024 * 1024;
    options->wait_ms = cli_take_number (cli, "--wait", WAIT_S, 1, 1000000, &bad) * 1000;
    const char *key_path = cli_take (cli, "--encrypt-to", &bad);
    options->encrypts = key_path != NULL;
    if (bad || cli->help)
        return !bad;
    if (cli->node != 0) {
        cli_complain (CLI_USAGE, "a backup is read from the node that leads each shard; leave --node out");
        return false;
    }
    if (options->encrypts && backup_key_load_public (key_path, &options->key, &error) != STATUS_OK) {
        cli_complain (CLI_USAGE, "%s", error.text);
        return false;
    }
    return true;
}

int cli_snapshot_save (struct cli *cli)
{
    struct save_options options = {0};
    bool valid = snapshot_take_save_options (cli, &options);
    if (cli->help)
        return help (true);
    if (!valid)
        return CLI_USAGE;
    size_t len = cli->argc == 2 ? strlen (cli->argv[1]) : 0;
    if (len == 0 || len >= BACKUP_DIR_BYTES || cli->argv[1][0] == '-')
        return help (false);
    while (len > 1 && cli->argv[1][len - 1] == '/')
        cli->argv[1][--len] = '\0';
    snapshot_catch_signals ();
    return snapshot_save (cli, cli->argv[1], &options);
}
