/* maitre cluster support-bundle: one zip file with what somebody needs to diagnose a cluster from afar. It takes only what
 * is known to be free of secrets and of users' data, and never opens a key file, a configuration file or a data folder. */
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>
#include <zip.h>

#include "client/cli/cluster/cluster.h"
#include "client/cli/cluster/support_log.h"
#include "client/cli/connection/connection.h"
#include "client/formats/json_value.h"
#include "client/formats/text.h"
#include "client/cli/output/output.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/work.h"

#define ASK_MS 3000 /* the cluster may be broken, and each node is asked in turn */
#define NAME_BYTES 64
#define LOG_BYTES_MAX (16L * 1024 * 1024)
#define JOURNAL_COMMAND "journalctl --quiet --no-pager --output=cat --lines=20000 --unit='maitre*' 2>/dev/null"

struct bundle {
    const struct cli *cli;
    struct maitre *client; /* NULL: there is no client file */
    zip_t *zip;
    json_t *files, *missing;
    bool failed;
};

__attribute__ ((format (printf, 2, 3))) static void note_missing (struct bundle *bundle, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    json_array_append_new (bundle->missing, json_vsprintf (format, arguments));
    va_end (arguments);
}

/* Takes the text over. */
static void add_file (struct bundle *bundle, const char *name, char *text)
{
    size_t len = text != NULL ? strlen (text) : 0;
    zip_source_t *source = text == NULL ? NULL : zip_source_buffer (bundle->zip, len > 0 ? text : NULL, len, 1);
    if (source == NULL || len == 0) /* libzip does not take an empty buffer over */
        free (text);
    if (source == NULL || zip_file_add (bundle->zip, name, source, 0) < 0) {
        zip_source_free (source);
        bundle->failed = true;
    }
    json_array_append_new (bundle->files, json_string (name));
}

static void add_json (struct bundle *bundle, const char *name, json_t *value)
{
    add_file (bundle, name, json_dumps (value, JSON_INDENT (1)));
    json_decref (value);
}

static void add_log (struct bundle *bundle, const char *name, FILE *in)
{
    struct text_pieces pieces;
    size_t omitted = support_log_filter (in, text_begin (&pieces));
    add_file (bundle, name, text_end (&pieces));
    if (omitted > 0)
        note_missing (bundle, "%s: %zu lines of an unknown form", name, omitted);
}

/* The reply, which the caller frees, or NULL after noting that `what` is missing. */
static void *ask (struct bundle *bundle, uint32_t method, const void *request, uint32_t node, const char *what)
{
    void *reply = NULL;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = node;
    options.deadline_ms = bundle->cli->timeout_ms != 0 ? bundle->cli->timeout_ms : ASK_MS;
    enum maitre_status status = cli_ask (bundle->client, method, request, &options, &reply);
    if (status == MAITRE_UNAUTHENTICATED && method == METHOD_NUMBER_CLUSTER_STATUS) { /* wrong clocks spoil tokens */
        options.token = "";
        status = cli_ask (bundle->client, method, request, &options, &reply);
    }
    if (status != MAITRE_OK)
        note_missing (bundle, "%s: %s", what, maitre_error (bundle->client)->message);
    return reply;
}

static struct status_reply *add_status (struct bundle *bundle, uint32_t node, const char *name)
{
    struct status_request request = {.has_shards = true,
        .shards = true,
        .has_caller_time_ms = true,
        .caller_time_ms = cli_clock_ms (CLOCK_REALTIME)};
    struct status_reply *reply = ask (bundle, METHOD_NUMBER_CLUSTER_STATUS, &request, node, name);
    if (reply == NULL)
        return NULL;
    for (size_t i = 0; i < reply->nodes_count; i++) /* whoever has a node's public key can connect to it */
        reply->nodes[i].has_public_key = reply->nodes[i].has_next_key = false;
    add_json (bundle, name, json_value_from (&status_reply_type, reply));
    return reply;
}

static const char *node_file (uint32_t node, const char *file, char name[NAME_BYTES])
{
    snprintf (name, NAME_BYTES, "node-%u/%s", node, file);
    return name;
}

static void add_node (struct bundle *bundle, uint32_t node)
{
    char name[NAME_BYTES];
    struct status_reply *status = add_status (bundle, node, node_file (node, "status.json", name));
    if (status == NULL)
        return;
    free (status);
    struct diagnostics_reply *reply = ask (bundle, METHOD_NUMBER_CLUSTER_DIAGNOSTICS, &(struct empty){0}, node,
        node_file (node, "metrics, log, settings", name));
    if (reply == NULL)
        return;
    add_file (bundle, node_file (node, "settings.txt", name),
        strndup ((const char *) reply->settings.data, reply->settings.len));
    add_file (bundle, node_file (node, "metrics.txt", name),
        strndup ((const char *) reply->metrics.data, reply->metrics.len));
    FILE *log = reply->log.len == 0 ? NULL : fmemopen ((void *) reply->log.data, reply->log.len, "r");
    if (log != NULL) {
        add_log (bundle, node_file (node, "log.txt", name), log);
        fclose (log);
    }
    free (reply);
}

/* By kind. The tasks themselves name bookings and addresses. */
static json_t *count_tasks (struct bundle *bundle, bool dead)
{
    json_t *counts = json_object ();
    struct cli_page page = {0};
    for (bool more = true; more;) {
        struct work_list_request request = {.has_dead = true,
            .dead = dead,
            .has_page_size = true,
            .page_size = CLI_PAGE_SIZE,
            .has_page_token = page.token.len > 0,
            .page_token = page.token};
        struct work_list_reply *reply =
            ask (bundle, METHOD_NUMBER_WORK_LIST, &request, 0, dead ? "abandoned tasks" : "pending tasks");
        if (reply == NULL) {
            json_decref (counts);
            return json_null ();
        }
        for (size_t i = 0; i < reply->tasks_count; i++) {
            const char *kind = codec_enum_name (&task_kind_enum, reply->tasks[i].kind);
            json_object_set_new (counts, kind, json_integer (json_integer_value (json_object_get (counts, kind)) + 1));
        }
        more = cli_next_page (&page, reply->has_page_token, reply->page_token);
        free (reply);
    }
    return counts;
}

static void add_cluster (struct bundle *bundle)
{
    struct status_reply *status = add_status (bundle, bundle->cli->node, "status.json");
    if (status == NULL)
        return;
    for (size_t i = 0; i < status->nodes_count; i++)
        add_node (bundle, (uint32_t) status->nodes[i].node);
    free (status);
    json_t *pending = count_tasks (bundle, false);
    add_json (
        bundle, "tasks.json", json_pack ("{s:o, s:o}", "pending", pending, "abandoned", count_tasks (bundle, true)));
}

static void add_journal (struct bundle *bundle)
{
    FILE *journal = popen (JOURNAL_COMMAND, "re"); // NOLINT(cert-env33-c): a constant command
    int first = journal != NULL ? fgetc (journal) : EOF;
    if (first != EOF && ungetc (first, journal) != EOF)
        add_log (bundle, "journal.txt", journal);
    else
        note_missing (bundle, "journal.txt: this user can read no log output of maitred in systemd's journal");
    if (journal != NULL)
        pclose (journal);
}

static void add_log_file (struct bundle *bundle, int number, const char *path)
{
    char name[NAME_BYTES];
    struct stat about;
    snprintf (name, sizeof name, "log-%d.txt", number);
    FILE *file = fopen (path, "re");
    if (file == NULL || fstat (fileno (file), &about) != 0 || S_ISDIR (about.st_mode)) {
        note_missing (bundle, "%s: %s", name, strerror (file == NULL ? errno : EISDIR));
    } else {
        if (about.st_size > LOG_BYTES_MAX && fseek (file, -LOG_BYTES_MAX, SEEK_END) == 0)
            note_missing (bundle, "%s: all but the last %ld MiB", name, LOG_BYTES_MAX >> 20);
        add_log (bundle, name, file);
    }
    if (file != NULL)
        fclose (file);
}

static void add_summary (struct bundle *bundle)
{
    struct utsname system = {.sysname = ""};
    struct sysinfo info = {0};
    uname (&system);
    sysinfo (&info);
    add_json (bundle, "bundle.json",
        json_pack ("{s:o, s:I, s:o, s:i, s:I, s:f, s:O}", "maitre",
            json_sprintf ("%d.%d.%d", MAITRE_VERSION_MAJOR, MAITRE_VERSION_MINOR, MAITRE_VERSION_PATCH), "created_ms",
            (json_int_t) cli_clock_ms (CLOCK_REALTIME), "system",
            json_sprintf ("%s %s %s", system.sysname, system.release, system.machine), "processors", get_nprocs (),
            "memory_bytes", (json_int_t) info.totalram * info.mem_unit, "load",
            (double) info.loads[0] / (1 << SI_LOAD_SHIFT), "missing", bundle->missing));
}

static void print_result (const struct bundle *bundle, const char *path)
{
    const json_t *note;
    size_t index;
    if (bundle->cli->json) {
        cli_print_json (json_pack ("{s:O, s:O}", "files", bundle->files, "missing", bundle->missing));
        return;
    }
    printf ("wrote %zu files to ", json_array_size (bundle->files));
    text_print_line (stdout, path);
    if (json_array_size (bundle->missing) > 0)
        puts ("\nNot in the bundle:");
    json_array_foreach (bundle->missing, index, note) text_print_line (stdout, json_string_value (note));
}

static int help (bool asked)
{
    fputs ("maitre cluster support-bundle FILE.zip [LOG ...] [options]\n\n"
           "Collects the status, settings, metrics and recent log output of every node that\n"
           "answers, the number of the worker's tasks, and this machine's systemd journal\n"
           "for nodes, gateway and worker. Name further log files after the zip file.\n\n"
           "The bundle contains no keys, tokens, passwords, bookings or personal data. It\n"
           "does contain the names and addresses of your machines. The command works while\n"
           "the cluster is broken, and lists what it could not get. Metrics and the nodes'\n"
           "log output require the operator role.\n\n"
           "Example: maitre cluster support-bundle support.zip\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static int collect (struct bundle *bundle, const char *path)
{
    const struct cli *cli = bundle->cli;
    int code = CLI_OK;
    bundle->client = cli_client (cli, 1, &code);
    if (bundle->client != NULL)
        add_cluster (bundle);
    else
        note_missing (bundle, "everything from the cluster: there is no usable client file");
    maitre_destroy (&bundle->client);
    add_journal (bundle);
    for (int i = 1; i < cli->argc; i++)
        add_log_file (bundle, i, cli->argv[i]);
    add_summary (bundle);
    if (bundle->failed || zip_close (bundle->zip) != 0) {
        code = cli_complain (CLI_FAILED, "cannot write %s: %s", path, zip_strerror (bundle->zip));
        zip_discard (bundle->zip);
        return code;
    }
    print_result (bundle, path);
    return CLI_OK;
}

int cli_cluster_support_bundle (struct cli *cli)
{
    bool usable = cli->argc > 0;
    for (int i = 0; i < cli->argc; i++)
        usable = usable && cli->argv[i][0] != '-';
    if (cli->help || !usable)
        return help (cli->help);
    const char *path = cli->argv[0];
    int error = 0;
    umask (077); /* it describes the machines and their addresses */
    struct bundle bundle = {.cli = cli, .zip = zip_open (path, ZIP_CREATE | ZIP_EXCL, &error)};
    if (bundle.zip == NULL && error == ZIP_ER_EXISTS)
        return cli_complain (CLI_CONFLICT, "%s exists already; choose another name", path);
    if (bundle.zip == NULL)
        return cli_complain (CLI_FAILED, "cannot create %s; choose a file in a folder that you can write to", path);
    bundle.files = json_array ();
    bundle.missing = json_array ();
    int code = collect (&bundle, path);
    json_decref (bundle.files);
    json_decref (bundle.missing);
    return code;
}
