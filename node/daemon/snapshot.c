#include "node/daemon/snapshot.h"

#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "node/daemon/snapshot_order.h"
#include "node/daemon/text_out.h"
#include "node/upkeep/restore.h"
#include "node/core/event_log.h"
#include "node/store/table/table.h"

static void usage (FILE *out)
{
    fputs ("usage: maitred snapshot verify DIR [--key FILE] [--json]\n"
           "       maitred snapshot restore DIR --config FILE [--key FILE] [--json]\n"
           "       maitred snapshot list ARCHIVE [--json]\n"
           "       maitred snapshot rewind ARCHIVE --to DIR [--until TIME] [--key FILE]\n"
           "       maitred snapshot salvage DATA... --to DIR [--secret FILE] [--partial]\n"
           "       (maitre snapshot does the same with each of these)\n\n"
           "verify   Checks the backup in DIR: the digest of every file, every row, and the\n"
           "         counters and balances of every shard, which it recomputes. It needs\n"
           "         enough memory for the largest shard.\n"
           "restore  Creates the data folder named in the node configuration FILE, for a new\n"
           "         cluster that starts with the data of the backup. Run it for every node,\n"
           "         on that node's machine, before starting any of them. The new cluster\n"
           "         may have any number of nodes, but needs the same number of shards as\n"
           "         the backup (verify prints it).\n"
           "list     Shows the backups in a folder that maitre snapshot archive fills, and\n"
           "         the times that rewind can restore. It checks the log files.\n"
           "rewind   Makes a backup in DIR with everything that was written before TIME,\n"
           "         such as 2027-05-20T14:03:07Z or 2027-05-20T16:03:07+02:00. Without\n"
           "         --until it has everything that the archive has.\n"
           "salvage  Makes a backup in DIR from the data folders of stopped nodes, and says\n"
           "         what may be missing. It changes nothing in these folders.\n\n"
           "  --key FILE     the secret key of an encrypted backup or archive\n"
           "  --secret FILE  the old cluster.secret, with which webhooks keep their secrets\n"
           "                 (default: beside the first data folder, or in /etc/maitred)\n"
           "  --partial      go on if no folder has some shard, which is then empty\n"
           "  --json         print the result as JSON\n\n"
           "exit codes:\n"
           "  0  the backup is intact, or was restored or made\n"
           "  2  usage error, invalid configuration, a folder is not what it should be, or\n"
           "     the archive cannot restore that time\n"
           "  4  the folder to be made is not empty, the number of shards differs, a node\n"
           "     runs on the data folder, or a newer version wrote the files\n"
           "  5  problem with the keys\n"
           "  6  the backup or the archive is corrupt, or shards are missing\n"
           "  7  a read or write failed\n\n"
           "example: maitred snapshot verify /backup/2026-11-20\n"
           "         maitred create-cluster --dir ./new --nodes 3 --shards 64\n"
           "         for n in 1 2 3; do\n"
           "           maitred snapshot restore /backup/2026-11-20 --config new/node-$n.conf\n"
           "         done\n",
        out);
}

static void put_counts (const struct backup_counts *counts)
{
    printf (", \"rows\": %" PRIu64 ", \"row_bytes\": %" PRIu64 ", \"providers\": %" PRIu64 ", \"offers\": %" PRIu64
            ", \"reservations\": %" PRIu64 ", \"orders\": %" PRIu64 ", \"users\": %" PRIu64 ", \"api_keys\": %" PRIu64
            ", \"records\": %" PRIu64,
        counts->rows, counts->bytes, counts->providers, counts->offers, counts->reservations, counts->orders,
        counts->users, counts->api_keys, counts->records);
}

static void print_counts (const struct backup_counts *counts)
{
    printf ("%" PRIu64 " rows (%" PRIu64 " bytes): %" PRIu64 " providers, %" PRIu64 " offers, %" PRIu64
            " reservations, %" PRIu64 " orders, %" PRIu64 " users, %" PRIu64 " API keys, %" PRIu64
            " records of requests\n",
        counts->rows, counts->bytes, counts->providers, counts->offers, counts->reservations, counts->orders,
        counts->users, counts->api_keys, counts->records);
}

enum node_exit snapshot_exit_of (enum status status)
{
    switch (status) {
    case STATUS_OK:
        return NODE_EXIT_OK;
    case STATUS_NOT_FOUND:
    case STATUS_OUT_OF_RANGE:
        return NODE_EXIT_CONFIG;
    case STATUS_UNIMPLEMENTED:
    case STATUS_ALREADY_EXISTS:
    case STATUS_FAILED_PRECONDITION:
        return NODE_EXIT_FOLDER;
    case STATUS_UNAUTHENTICATED:
        return NODE_EXIT_KEY;
    case STATUS_DATA_LOSS:
        return NODE_EXIT_DAMAGE;
    default:
        return NODE_EXIT_RESOURCES;
    }
}

int snapshot_fail (enum status status, const struct backup_error *error)
{
    text_out_error ("maitred snapshot", error->text);
    return (int) snapshot_exit_of (status);
}

/* ---- verify */

static bool is_locked (const struct snapshot_order *order, const struct backup *backup)
{
    return backup_manifest (backup)->has_encrypted_to && order->key == NULL;
}

static void note_finding (const struct snapshot_order *order, unsigned *findings, const char *text)
{
    if (order->json) {
        printf ("%s", *findings > 0 ? ", " : "");
        text_out_json (text);
    } else {
        printf ("DAMAGED: ");
        text_out (stdout, text);
        putchar ('\n');
    }
    (*findings)++;
}

/* All of them, so that one look tells everything. What cannot be read at all ends it. */
static enum status verify_images (
    const struct snapshot_order *order, const struct backup *backup, struct backup_counts *counts, unsigned *findings)
{
    const struct backup_manifest *manifest = backup_manifest (backup);
    struct backup_error error;
    enum status worst = STATUS_OK;
    for (uint32_t shard = 0; shard <= manifest->shard_count; shard++) {
        struct table *table = table_new (NULL, NULL, shard, 1, 0, true);
        snprintf (error.text, sizeof error.text, "out of memory");
        enum status status = table == NULL ? STATUS_RESOURCE_EXHAUSTED
                             : is_locked (order, backup)
                                 ? backup_check_file (backup, shard, &error)
                                 : backup_load (backup, shard, table_state (table), counts, &error);
        table_destroy (&table);
        if (status == STATUS_OK)
            continue;
        note_finding (order, findings, error.text);
        worst = status;
        if (status != STATUS_DATA_LOSS)
            break;
    }
    return worst;
}

static void print_manifest (const struct snapshot_order *order, const struct backup_manifest *manifest)
{
    char cluster[ID_TEXT_LEN + 1], when[DATE_TEXT_SIZE], origin[401] = "";
    id_format (&manifest->cluster, cluster);
    backup_time_text (manifest->begun_ms, when);
    if (manifest->has_origin)
        snprintf (origin, sizeof origin, "%.*s", (int) manifest->origin.len, (const char *) manifest->origin.data);
    uint64_t bytes = 0;
    for (size_t i = 0; i < manifest->images_count; i++)
        bytes += manifest->images[i].bytes;
    if (order->json) {
        printf ("\"cluster\": \"%s\", \"shards\": %" PRIu64 ", \"nodes\": %" PRIu64
                ", \"begun\": \"%s\", \"bytes\": %" PRIu64 ", \"encrypted\": %s, \"rows_checked\": %s, \"origin\": ",
            cluster, manifest->shard_count, manifest->nodes, when, bytes, manifest->has_encrypted_to ? "true" : "false",
            manifest->has_encrypted_to && order->key == NULL ? "false" : "true");
        text_out_json (origin);
        printf (", \"findings\": [");
        return;
    }
    printf ("%s: cluster %s of %" PRIu64 " nodes and %" PRIu64 " shards, saved from %s on, %" PRIu64 " bytes\n",
        order->dir, cluster, manifest->nodes, manifest->shard_count, when, bytes);
    if (manifest->has_origin) {
        text_out (stdout, origin);
        putchar ('\n');
    }
}

static int verify (const struct snapshot_order *order)
{
    struct backup *backup = NULL;
    struct backup_error error;
    struct backup_counts counts = {0};
    unsigned findings = 0;
    if (order->json) {
        printf ("{\"backup\": ");
        text_out_json (order->dir);
        printf (", ");
    }
    enum status status = backup_open (order->dir, &backup, &error);
    if (status == STATUS_OK && order->key != NULL)
        status = backup_unlock (backup, order->key, &error);
    if (status == STATUS_OK) {
        print_manifest (order, backup_manifest (backup));
        status = verify_images (order, backup, &counts, &findings);
    } else if (order->json) {
        printf ("\"findings\": [");
        note_finding (order, &findings, error.text);
    } else {
        text_out_error ("maitred snapshot", error.text);
    }
    if (order->json) {
        printf ("], \"sound\": %s", status == STATUS_OK ? "true" : "false");
        put_counts (&counts);
        printf ("}\n");
    } else if (status == STATUS_OK && is_locked (order, backup)) {
        printf ("It is encrypted, and its checksums are right. To check its rows too, add --key.\n");
    } else if (status == STATUS_OK) {
        print_counts (&counts);
        printf ("sound\n");
    } else if (status == STATUS_DATA_LOSS) {
        printf ("damaged: nothing can be restored from it; take another backup, and save a new one now\n");
    }
    backup_close (&backup);
    return snapshot_exit_of (status);
}

/* ---- restore */

static void print_invalidated (const struct restored_folder *restored)
{
    const struct carried_over *carried = &restored->carried;
    if (restored->origin[0] != '\0') {
        text_out (stdout, restored->origin);
        putchar ('\n');
    }
    printf ("\nThe new cluster has new keys. These are no longer valid:\n"
            "  - the old cluster.client and admin.token, and open invitations for nodes\n"
            "  - all sessions: users log in again, with the passwords in the backup\n"
            "  - the links to their bookings that guests got by mail\n"
            "  - cursors of the event feed: programs read the present state again\n");
    if (!carried->webhook_secrets)
        printf ("  - the secrets of webhooks, because this backup does not have their key:\n"
                "    give each receiver the new one from maitre hook list\n");
    printf ("  - all API keys%s\n", carried->api_keys > 0 ? "; create these again:" : "");
    for (size_t i = 0; i < carried->api_keys && i < CARRIED_NAMES_MAX; i++) {
        printf ("      ");
        text_out (stdout, carried->api_key_names[i]);
        putchar ('\n');
    }
    if (carried->api_keys > CARRIED_NAMES_MAX)
        printf ("      and %zu more: see maitre auth api-key list\n", carried->api_keys - CARRIED_NAMES_MAX);
    printf ("%s\n", carried->webhook_secrets ? "Webhooks keep their secrets, and calendar exports their addresses."
                                             : "Calendar exports keep their addresses.");
    printf ("Run maitred retire on every machine of the old cluster, or its nodes take\n"
            "bookings again after a reboot.\n");
    printf ("The new cluster has no backup yet. Turn backups on again, with\n"
            "maitred setup --backups DIR or maitre snapshot archive.\n\n");
}

static void put_invalidated (const struct restored_folder *restored)
{
    const struct carried_over *carried = &restored->carried;
    printf (", \"origin\": ");
    text_out_json (restored->origin);
    printf (", \"invalidated\": [\"client_file\", \"invitations\", \"sessions\", \"guest_links\", \"event_cursors\", "
            "\"api_keys\"%s], \"revoked_api_keys\": %zu, \"revoked_api_key_names\": [",
        carried->webhook_secrets ? "" : ", \"webhook_secrets\"", carried->api_keys);
    for (size_t i = 0; i < carried->api_keys && i < CARRIED_NAMES_MAX; i++) {
        printf ("%s", i > 0 ? ", " : "");
        text_out_json (carried->api_key_names[i]);
    }
    putchar (']');
}

static int restore (const struct snapshot_order *order)
{
    static struct node_config config; /* large */
    struct node_config_error why;
    struct restored_folder restored;
    struct node_error error;
    if (node_config_load (order->config, &config, &why) != STATUS_OK) {
        text_out_error ("maitred snapshot", why.text);
        return why.memory ? NODE_EXIT_RESOURCES : why.key ? NODE_EXIT_KEY : NODE_EXIT_CONFIG;
    }
    event_log_setup (config.log_level, config.node);
    bool fine = restore_folder_with_key (&config, order->dir, order->key, &restored, &error);
    if (!fine) {
        text_out_error ("maitred snapshot", error.text);
    } else if (order->json) {
        printf ("{\"folder\": ");
        text_out_json (config.data);
        printf (", \"node\": %u, \"replicas\": %u", config.node, restored.shards);
        put_counts (&restored.counts);
        put_invalidated (&restored);
        printf ("}\n");
    } else {
        printf ("%s: node %u of %u, %u replicas, ", config.data, config.node, config.nodes.node_count, restored.shards);
        print_counts (&restored.counts);
        print_invalidated (&restored);
        printf ("do the same for every other node, then start them all\n");
    }
    node_config_close (&config);
    return fine ? NODE_EXIT_OK : (int) error.exit;
}

/* ---- the command line */

static const struct option options[] = {
    {"config", required_argument, NULL, 'c'},
    {"key", required_argument, NULL, 'k'},
    {"to", required_argument, NULL, 't'},
    {"until", required_argument, NULL, 'u'},
    {"secret", required_argument, NULL, 's'},
    {"partial", no_argument, NULL, 'p'},
    {"json", no_argument, NULL, 'j'},
    {"help", no_argument, NULL, 'h'},
    {NULL, 0, NULL, 0},
};

static const struct verb {
    const char *name;
    const char *allowed; /* the letters of its options */
    char required;
    bool many_folders;
    int (*run) (const struct snapshot_order *order);
} verbs[] = {
    {"verify", "jk", 0, false, verify},
    {"restore", "jkc", 'c', false, restore},
    {"list", "j", 0, false, snapshot_list},
    {"rewind", "jktu", 't', false, snapshot_rewind},
    {"salvage", "jtsp", 't', true, snapshot_salvage},
};

static const struct verb *find_verb (const char *name, const char *given, size_t folders)
{
    for (const struct verb *verb = verbs; verb < verbs + sizeof verbs / sizeof *verbs; verb++)
        if (strcmp (verb->name, name) == 0 && given[strspn (given, verb->allowed)] == '\0' &&
            strchr (given, verb->required) != NULL && (folders == 1 || verb->many_folders))
            return verb;
    return NULL;
}

int snapshot (int argc, char **argv)
{
    struct snapshot_order order = {.dir = NULL};
    const char *key_path = NULL;
    char given[sizeof options / sizeof *options] = "";
    int choice;
    while ((choice = getopt_long (argc, argv, "c:h", options, NULL)) != -1) {
        if (choice == 'h' || choice == '?') {
            usage (choice == 'h' ? stdout : stderr);
            return choice == 'h' ? NODE_EXIT_OK : NODE_EXIT_CONFIG;
        }
        if (strchr (given, choice) == NULL)
            given[strlen (given)] = (char) choice;
        order.config = choice == 'c' ? optarg : order.config;
        order.to = choice == 't' ? optarg : order.to;
        order.until = choice == 'u' ? optarg : order.until;
        order.secret = choice == 's' ? optarg : order.secret;
        key_path = choice == 'k' ? optarg : key_path;
    }
    order.json = strchr (given, 'j') != NULL;
    order.partial = strchr (given, 'p') != NULL;
    order.folders_count = argc > optind + 1 ? (size_t) (argc - optind - 1) : 0;
    const struct verb *verb = order.folders_count > 0 ? find_verb (argv[optind], given, order.folders_count) : NULL;
    if (verb == NULL) {
        usage (stderr);
        return NODE_EXIT_CONFIG;
    }
    order.folders = (const char *const *) argv + optind + 1;
    order.dir = order.folders[0];
    struct backup_key key;
    struct backup_error error;
    enum status status = key_path != NULL ? backup_key_load_secret (key_path, &key, &error) : STATUS_OK;
    order.key = key_path != NULL ? &key : NULL;
    int code = status == STATUS_OK ? verb->run (&order) : snapshot_fail (status, &error);
    explicit_bzero (&key, sizeof key);
    return code;
}
