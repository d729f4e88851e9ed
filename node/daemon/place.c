#include "node/daemon/place.h"

#include <dirent.h>
#include <errno.h>
#include <getopt.h>
#include <netdb.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/core/failure.h"
#include "node/core/node_config.h"
#include "node/daemon/package.h"

#define PORT_PEERS 100 /* beside that for clients; as maitred create-cluster does */
#define PORT_GOSSIP 200
#define PORT_METRICS 300
#define PACKAGE_DATA "/var/lib/maitred"
#define PACKAGE_CONFIG "/etc/maitred"

bool place_fail (const char *format, ...)
{
    va_list arguments;
    fputs ("maitred: ", stderr);
    va_start (arguments, format);
    vfprintf (stderr, format, arguments);
    va_end (arguments);
    fputc ('\n', stderr);
    return false;
}

static bool take_address (struct place *place, const char *text)
{
    place->at.port = PLACE_PORT;
    return (endpoint_take_address (text, &place->at) && place->at.port <= UINT16_MAX - PORT_METRICS) ||
           place_fail ("--address %s: give an address or a name, and a port if you like, such as 10.0.0.14:7401, "
                       "[fd00::14]:7401 or db4.example",
               text);
}

const char *place_text (const struct place *place, char out[ENDPOINT_TEXT_BYTES_MAX + 1])
{
    endpoint_write (&place->at, out);
    return out + strlen ("tcp://");
}

/* ---- folders */

static bool usual_data (char path[PATH_MAX])
{
    const char *state = getenv ("XDG_STATE_HOME"), *home = getenv ("HOME");
    int len;
    if (access (PACKAGE_DATA, W_OK) == 0)
        len = snprintf (path, PATH_MAX, PACKAGE_DATA);
    else if (state != NULL && state[0] == '/')
        len = snprintf (path, PATH_MAX, "%s/maitred/node", state);
    else if (home != NULL && home[0] == '/')
        len = snprintf (path, PATH_MAX, "%s/.local/state/maitred/node", home);
    else
        return place_fail ("it is not clear where the data is to live: give a folder with --data");
    return len < PATH_MAX || place_fail ("the path of the home folder is too long: give another one with --data");
}

static bool take_folders (struct place *place, const char *data, const char *config)
{
    if (data == NULL && !usual_data (place->data))
        return false;
    size_t len = data == NULL ? strlen (place->data) : strlen (data);
    if (data != NULL)
        snprintf (place->data, sizeof place->data, "%s", data);
    while (len > 1 && len < sizeof place->data && place->data[len - 1] == '/')
        place->data[--len] = '\0';
    bool package = strcmp (place->data, PACKAGE_DATA) == 0 && access (PACKAGE_CONFIG, W_OK) == 0;
    int used = config != NULL ? snprintf (place->config, sizeof place->config, "%s", config)
               : package      ? snprintf (place->config, sizeof place->config, PACKAGE_CONFIG)
                              : snprintf (place->config, sizeof place->config, "%s-config", place->data);
    return (len > 0 && len < sizeof place->data && used < (int) sizeof place->config) ||
           place_fail ("--data %s: the path is too long, or empty", data);
}

static bool take_shards (struct place *place, const char *text)
{
    char *end;
    unsigned long shards = strtoul (text, &end, 10);
    place->shards = (unsigned) shards;
    return (text[0] >= '0' && text[0] <= '9' && *end == '\0' && shards >= 1 && shards <= SHARDS_MAX) ||
           place_fail ("--shards %s: give a number from 1 to %d", text, SHARDS_MAX);
}

bool place_parse (int argc, char **argv, int words, int (*usage) (FILE *out, int code), struct place *place, int *code)
{
    static const struct option options[] = {
        {"shards", required_argument, NULL, 's'},
        {"groups", no_argument, NULL, 'g'},
        {"data", required_argument, NULL, 'd'},
        {"address", required_argument, NULL, 'a'},
        {"zone", required_argument, NULL, 'z'},
        {"config", required_argument, NULL, 'c'},
        {"no-start", no_argument, NULL, 'n'},
        {"help", no_argument, NULL, 'h'},
        {NULL, 0, NULL, 0},
    };
    const char *data = NULL, *config = NULL;
    bool founds = place->shards > 0, fine = true;
    *code = NODE_EXIT_CONFIG;
    for (int choice; fine && (choice = getopt_long (argc, argv, "", options + (founds ? 0 : 2), NULL)) != -1;) {
        if (choice == 'h') {
            *code = usage (stdout, NODE_EXIT_OK);
            return false;
        }
        fine = choice == 'a'   ? take_address (place, optarg)
               : choice == 's' ? take_shards (place, optarg)
                               : choice != '?';
        data = choice == 'd' ? optarg : data;
        config = choice == 'c' ? optarg : config;
        place->zone = choice == 'z' ? optarg : place->zone;
        place->groups = place->groups || choice == 'g';
        place->files_only = place->files_only || choice == 'n';
    }
    if (fine && optind + words != argc) {
        usage (stderr, 0);
        return false;
    }
    return fine && take_folders (place, data, config);
}

bool place_is_empty (const char *path)
{
    DIR *folder = opendir (path);
    if (folder == NULL)
        return errno == ENOENT;
    unsigned entries = 0;
    for (const struct dirent *entry = readdir (folder); entry != NULL; entry = readdir (folder))
        entries += strcmp (entry->d_name, ".") != 0 && strcmp (entry->d_name, "..") != 0 &&
                   strcmp (entry->d_name, "lost+found") != 0;
    closedir (folder);
    return entries == 0;
}

static bool make_folders (const char *path)
{
    char part[PATH_MAX];
    snprintf (part, sizeof part, "%s", path);
    for (char *slash = strchr (part + 1, '/'); slash != NULL; slash = strchr (slash + 1, '/')) {
        *slash = '\0';
        (void) mkdir (part, 0755); /* the last one tells */
        *slash = '/';
    }
    return mkdir (part, 0700) == 0 || errno == EEXIST || place_fail ("%s cannot be made: %s", path, strerror (errno));
}

/* ---- ports */

/* A name says nothing of this machine's addresses: then any will do. */
static bool is_free (const struct place *place, unsigned port)
{
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICHOST | AI_PASSIVE}, *at = NULL;
    char text[16], all[ENDPOINT_TEXT_BYTES_MAX + 1];
    int yes = 1, fd = -1;
    snprintf (text, sizeof text, "%u", port);
    bool free = getaddrinfo (place->at.kind == ENDPOINT_NAME ? "0.0.0.0" : place->at.host, text, &hints, &at) == 0 &&
                (fd = socket (at->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0)) >= 0 &&
                setsockopt (fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes) == 0 &&
                bind (fd, at->ai_addr, at->ai_addrlen) == 0;
    int why = errno;
    if (fd >= 0)
        close (fd);
    if (at != NULL)
        freeaddrinfo (at);
    return free ||
           place_fail ("port %u cannot be used at %s: %s\nGive an address of this machine and another port: --address",
               port, place_text (place, all), strerror (why));
}

int place_prepare (const struct place *place)
{
    for (unsigned port = place->at.port, last = port + PORT_GOSSIP; port <= last; port += PORT_PEERS) {
        if (!is_free (place, port))
            return NODE_EXIT_PORT;
    }
    bool ready = make_folders (place->data) && package_become_service_user (place->config, place->data);
    return ready ? NODE_EXIT_OK : NODE_EXIT_FOLDER;
}

static void endpoint_at (const struct place *place, unsigned beside, char out[CLUSTER_ENDPOINT_BYTES_MAX + 1])
{
    struct endpoint endpoint = place->at;
    endpoint.port = (uint16_t) (endpoint.port + beside);
    endpoint_write (&endpoint, out);
}

void place_describe (const struct place *place, struct cluster_member *member)
{
    endpoint_at (place, 0, member->client_endpoint);
    endpoint_at (place, PORT_PEERS, member->peer_endpoint);
    endpoint_at (place, PORT_GOSSIP, member->gossip_endpoint);
    snprintf (member->zone, sizeof member->zone, "%s", place->zone != NULL ? place->zone : "");
}

/* ---- the configuration */

bool place_write_config (const struct place *place, enum place_origin origin, unsigned node, unsigned shards,
    unsigned replication, char path[PATH_MAX])
{
    char text[PATH_MAX + 1024], data[PATH_MAX];
    struct identity_error error;
    if (realpath (place->data, data) == NULL)
        return place_fail ("%s: %s", place->data, strerror (errno));
    int len = snprintf (text, sizeof text,
        "#   maitred node %u; relative paths start at this file's folder\n"
        "node = %u\n"
        "data = \"%s\"\n"
        "%s = 1\n"
        "faults = 0\n"
        "cluster\n"
        "    nodes = nodes.conf\n"
        "    secret = cluster.secret\n"
        "    key = node-%u.secret\n"
        "    shards = %u\n"
        "    replication = %u\n%s"
        "metrics\n"
        "    endpoint = 127.0.0.1:%u\n"
        "log\n"
        "    level = info\n",
        node, node, data, origin == PLACE_FOUNDED ? "founded" : "joined", node, shards, replication,
        place->groups ? "    groups = 1\n" : "", place->at.port + PORT_METRICS);
    int used = snprintf (path, PATH_MAX, "%s/node-%u.conf", place->config, node);
    return (used < PATH_MAX || place_fail ("%s: the path is too long", place->config)) &&
           (identity_file_write (path, false, bytes_of (text, (size_t) len), &error) == STATUS_OK ||
               place_fail ("%s", error.text));
}
