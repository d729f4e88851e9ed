#include "node/daemon/found.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <ifaddrs.h>
#include <mntent.h>
#include <net/if.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "node/core/failure.h"
#include "node/daemon/place.h"
#include "node/placement/placement_groups.h"
#include "schemas/runtime/digits.h"

#define SHARDS 64
#define REPLICATION 3 /* as soon as there are three nodes */
#define MADE "files"  /* in the data folder: its node makes it anyway */

static int usage (FILE *out, int code)
{
    fprintf (out, "usage: maitred [--new [--data DIR] [--address ADDRESS[:PORT]] [--shards 64]\n"
                  "                      [--groups] [--zone NAME] [--config DIR] [--no-start]]\n\n"
                  "Creates a cluster with this machine as its only node, and runs it. If the\n"
                  "cluster already exists, the node resumes with its data. Add machines with maitre\n"
                  "node invite; with three or more nodes, all data has three replicas.\n\n"
                  "  --data DIR    the data folder (default: /var/lib/maitred if it is writable,\n"
                  "                otherwise a folder in the user's home directory)\n"
                  "  --address ADDRESS[:PORT]\n"
                  "                the IPv4 address at which other machines reach this one, and the\n"
                  "                client port (default: this machine's first address, port 7401).\n"
                  "                Nodes also use PORT+100 and PORT+200; metrics are served on\n"
                  "                127.0.0.1 at PORT+300\n"
                  "  --shards N    the number of data partitions, 1 to 4096; fixed once created\n"
                  "  --groups      place each shard on one group of nodes as the cluster grows\n"
                  "  --zone NAME   the failure zone. Nodes in one zone may fail together, so\n"
                  "                replicas are spread across zones\n"
                  "  --config DIR  the folder for configuration and keys (default: /etc/maitred if\n"
                  "                the data is in /var/lib/maitred, otherwise the data folder's\n"
                  "                name followed by \"-config\")\n"
                  "  --no-start    create the files, but do not run the node\n\n"
                  "exit codes: 3 a port is in use; 4 the data folder had data and is now empty;\n"
                  "            for the others, see maitred --help\n"
                  "example: maitred --new --data /srv/maitred --address 10.0.0.11\n");
    return code;
}

/* ---- what is there */

/* The configuration of the node that lives here. More than one: not of our making. */
static unsigned find_config (const char *folder, char path[PATH_MAX])
{
    DIR *files = opendir (folder);
    unsigned found = 0;
    uint64_t node;
    for (const struct dirent *entry = files == NULL ? NULL : readdir (files); entry != NULL; entry = readdir (files)) {
        const char *rest = digits_scan (entry->d_name, "node-", 10, UINT32_MAX, &node);
        if (rest == nullptr || strcmp (rest, ".conf") != 0)
            continue;
        found += snprintf (path, PATH_MAX, "%s/%s", folder, entry->d_name) < PATH_MAX;
    }
    if (files != NULL)
        closedir (files);
    return found;
}

/* The disk that a folder is on: what is mounted nearest above it. */
static void name_disk (const char *folder, char *out, size_t size)
{
    char real[PATH_MAX], line[PATH_MAX];
    struct mntent entry;
    size_t best = 0;
    FILE *mounts = setmntent ("/proc/self/mounts", "re");
    snprintf (out, size, "its disk");
    if (realpath (folder, real) == NULL)
        snprintf (real, sizeof real, "%s", folder);
    while (mounts != NULL && getmntent_r (mounts, &entry, line, sizeof line) != NULL) {
        size_t len = strlen (entry.mnt_dir);
        bool above = strncmp (real, entry.mnt_dir, len) == 0 && (len == 1 || real[len] == '/' || real[len] == '\0');
        if (!above || len < best)
            continue;
        best = len;
        snprintf (out, size, "%s, mounted at %s", entry.mnt_fsname, entry.mnt_dir);
    }
    if (mounts != NULL)
        endmntent (mounts);
}

int found_disk_check (const struct node_config *config, const char *path)
{
    char disk[512];
    if (!config->founded || !place_is_empty (config->data))
        return NODE_EXIT_OK;
    name_disk (config->data, disk, sizeof disk);
    place_fail (
        "%s is empty, and by %s a cluster has its data there. The folder is on %s: is the right disk mounted? If the "
        "disk is lost, see \"A disk that is lost or damaged\" in client/manual/operators/trouble.md",
        config->data, path, disk);
    return NODE_EXIT_FOLDER;
}

/* ---- the first day */

/* The first address that others may know; alone on a machine without a network it is that of the machine itself. */
static void find_address (struct place *place)
{
    struct ifaddrs *all = NULL;
    if (place->at.port != 0)
        return;
    place->at = (struct endpoint){.host = "127.0.0.1", .kind = ENDPOINT_IPV4, .port = PLACE_PORT};
    if (getifaddrs (&all) != 0)
        return;
    for (const struct ifaddrs *one = all; one != NULL; one = one->ifa_next) {
        bool fits = one->ifa_addr != NULL && one->ifa_addr->sa_family == AF_INET && (one->ifa_flags & IFF_UP) != 0 &&
                    (one->ifa_flags & IFF_LOOPBACK) == 0;
        const struct sockaddr_in *address = (const void *) one->ifa_addr;
        if (fits && inet_ntop (AF_INET, &address->sin_addr, place->at.host, sizeof place->at.host) != NULL)
            break;
    }
    freeifaddrs (all);
}

static int found (const struct place *place, char config[PATH_MAX])
{
    static struct cluster_nodes nodes; /* large */
    struct identity_error error = {.text = ""};
    char made[PATH_MAX + 16], at[ENDPOINT_TEXT_BYTES_MAX + 1];
    if (place->groups && !placement_groups_fit (place->shards, REPLICATION)) {
        place_fail (PLACEMENT_GROUPS_NEED);
        return NODE_EXIT_CONFIG;
    }
    int code = place_prepare (place);
    if (code != NODE_EXIT_OK)
        return code;
    snprintf (made, sizeof made, "%s/" MADE, place->data);
    if (mkdir (made, 0700) != 0 && errno != EEXIST) {
        place_fail ("%s cannot be made: %s", made, strerror (errno));
        return NODE_EXIT_FOLDER;
    }
    nodes.node_count = 1;
    place_describe (place, &nodes.nodes[0]);
    if (cluster_files_create (place->config, &nodes, true, (uint64_t) time (NULL) * 1000, &error) != STATUS_OK) {
        place_fail ("%s", error.text);
        return NODE_EXIT_CONFIG;
    }
    if (!place_write_config (place, PLACE_FOUNDED, 1, place->shards, REPLICATION, config))
        return NODE_EXIT_CONFIG;
    printf ("a cluster of one node, at %s; its data is in %s\n"
            "start it again with:  maitred --config %s\n"
            "then as a client:     export MAITRE_CLUSTER=%s/cluster.client MAITRE_TOKEN=$(cat %s/admin.token)\n"
            "on more machines:     maitre node invite\n",
        place_text (place, at), place->data, config, place->config, place->config);
    fflush (stdout);
    return NODE_EXIT_OK;
}

/* Data and no configuration, or half of one. */
static int refuse_rest (const struct place *place)
{
    if (!place_is_empty (place->data))
        place_fail (
            "%s is not empty, and %s has no configuration for it: name the right folder (--config), or another one "
            "for a new cluster (--data)",
            place->data, place->config);
    else
        place_fail ("%s is not empty, and has no node-N.conf: name another folder (--config), or move that one away",
            place->config);
    return NODE_EXIT_FOLDER;
}

int found_cluster (int argc, char **argv, char config[PATH_MAX])
{
    static struct place place = {.shards = SHARDS};
    int code;
    if (!place_parse (argc, argv, 0, usage, &place, &code))
        return code;
    unsigned configs = find_config (place.config, config);
    if (configs > 1) {
        place_fail ("%s has the files of %u nodes: say which one is to run: maitred --config %s", place.config, configs,
            config);
        return NODE_EXIT_CONFIG;
    }
    if (configs == 0) {
        find_address (&place);
        code = place_is_empty (place.data) && place_is_empty (place.config) ? found (&place, config)
                                                                            : refuse_rest (&place);
    } else {
        code = NODE_EXIT_OK;
    }
    if (place.files_only)
        config[0] = '\0';
    return code;
}
