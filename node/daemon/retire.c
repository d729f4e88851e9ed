#include "node/daemon/retire.h"

#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "node/backup/backup.h"
#include "node/daemon/credentials.h"
#include "node/daemon/place.h"
#include "node/daemon/text_out.h"

#define MARK_FILE "/RETIRED"
#define MARK_PATH_BYTES (NODE_PATH_BYTES + sizeof MARK_FILE)

static const char usage[] = "usage: maitred retire [--config NODE_CONF]\n\n"
                            "Keeps this node from starting again, also after a reboot. Run it on every\n"
                            "machine of a cluster that a restore replaces, so that the old nodes cannot form\n"
                            "their cluster again and take bookings. It does not stop a running node, and\n"
                            "deletes nothing. To undo it, remove the file RETIRED from the data folder.\n\n"
                            "  --config NODE_CONF  the node's configuration (default: the only\n"
                            "                      /etc/maitred/node-*.conf)\n\n"
                            "example: maitred retire && systemctl stop 'maitred@*'\n";

static bool write_mark (const struct node_config *config, struct node_error *error)
{
    char path[MARK_PATH_BYTES];
    snprintf (path, sizeof path, "%s" MARK_FILE, config->data);
    int file = open (path, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0644);
    bool written = (file >= 0 && fsync (file) == 0 && backup_sync_folder (config->data)) ||
                   node_fail (error, NODE_EXIT_FOLDER, "%s cannot be written: %s", path, strerror (errno));
    if (file >= 0)
        close (file);
    return written;
}

int retire_command (int argc, char **argv)
{
    static const struct option options[] = {
        {"config", required_argument, NULL, 'c'}, {"help", no_argument, NULL, 'h'}, {NULL, 0, NULL, 0}};
    static struct node_config config; /* large */
    struct node_error error = {.exit = NODE_EXIT_OK};
    const char *path = NULL;
    int choice;
    while ((choice = getopt_long (argc, argv, "", options, NULL)) == 'c')
        path = optarg;
    if (choice != -1 || optind < argc) {
        fputs (usage, choice == 'h' ? stdout : stderr);
        return choice == 'h' ? NODE_EXIT_OK : NODE_EXIT_CONFIG;
    }
    if (credentials_load_config (path, &config, &error) && write_mark (&config, &error))
        printf ("Node %u will not start again. If it is running, stop it now.\n", config.node);
    else
        text_out_error ("maitred", error.text);
    node_config_close (&config);
    return (int) error.exit;
}

bool retire_check (const struct node_config *config)
{
    char path[MARK_PATH_BYTES];
    snprintf (path, sizeof path, "%s" MARK_FILE, config->data);
    if (access (path, F_OK) != 0)
        return true;
    place_fail ("node %u is retired. Unless a restored cluster has replaced its cluster, remove %s to start it",
        config->node, path);
    return false;
}
