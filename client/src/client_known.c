/* What clients on this machine have heard of the nodes since the client file was written, in a file beside it: PATH.nodes. By it a
 * program finds a cluster whose first machines are all gone, and stays away from forbidden ones. It counts only for a client file
 * of the same cluster that is not newer; where nobody may write, programs do without.
 *
 * A service that cannot write beside its client file names a file of its own in $MAITRE_KNOWN_NODES. That one is written, and the
 * newer of the two is read.
 *
 *   cluster <32 hex> <epoch>                        older releases neither write nor read the epoch
 *   node <number> <endpoint> <key or -> [<other key>]
 *   gone <number>                                   removed or forbidden
 */
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/src/client.h"
#include "schemas/runtime/digits.h"

#define TEXT_BYTES_MAX (CLIENT_NODES_MAX * (ENDPOINT_TEXT_LEN_MAX + 2 * CLIENT_KEY_LEN + 24) + 128)

/* Whoever can write it can send this program to his own machine. */
static bool is_own (FILE *file)
{
    struct stat about;
    return fstat (fileno (file), &about) == 0 && S_ISREG (about.st_mode) && (about.st_mode & 022) == 0 &&
           (about.st_uid == geteuid () || about.st_uid == 0);
}

static const char *named_file (void)
{
    const char *path = getenv ("MAITRE_KNOWN_NODES");
    return path != NULL && path[0] != '\0' ? path : NULL;
}

/* `named` is NULL for the file beside the client file. */
static bool make_path (const struct maitre *client, const char *named, const char *end, char path[PATH_MAX])
{
    if (client->file == NULL || client->cluster[0] == '\0')
        return false;
    return (named != NULL ? snprintf (path, PATH_MAX, "%s%s", named, end)
                          : snprintf (path, PATH_MAX, "%s.nodes%s", client->file, end)) < PATH_MAX;
}

static struct client_node *find_node (struct maitre *client, uint32_t number)
{
    for (uint32_t i = 0; i < client->node_count; i++)
        if (client->nodes[i].number == number)
            return &client->nodes[i];
    return NULL;
}

static void update_node (
    struct maitre *client, struct client_node *node, const char *endpoint, struct bytes key, const char *other_key)
{
    if (strcmp (node->endpoint, endpoint) != 0)
        client_text (node->other, sizeof node->other, bytes_text (endpoint));
    client_node_keys (client, node, key, bytes_text (other_key));
}

static void take_line (struct maitre *client, const char *line)
{
    char endpoint[ENDPOINT_TEXT_LEN_MAX + 1], key[CLIENT_KEY_LEN + 1], next[CLIENT_KEY_LEN + 1] = "";
    char digits[12];
    uint64_t number = 0;
    const bool is_gone = sscanf (line, "gone %11s", digits) == 1 && digits_parse (digits, "", UINT32_MAX, &number);
    struct client_node *node = is_gone ? find_node (client, (uint32_t) number) : NULL;
    if (node != NULL)
        node->left = node->gone = true;
    if (sscanf (line, "node %11s %96s %40s %40s", digits, endpoint, key, next) < 3 ||
        !digits_parse (digits, "", UINT32_MAX, &number) || number == 0)
        return;
    struct bytes public = bytes_text (strcmp (key, "-") == 0 ? "" : key);
    if ((public.len == 0) != (client->client_public[0] == '\0'))
        return;
    if (find_node (client, (uint32_t) number) == NULL &&
        client_file_add (client, (uint32_t) number, bytes_text (endpoint), public) != STATUS_OK)
        return;
    node = find_node (client, (uint32_t) number);
    node->listed = client->map.epoch != 0;
    update_node (client, node, endpoint, public, next);
}

/* The file behind its first line, if it can be trusted and belongs to this cluster; else NULL. */
static FILE *open_file (const struct maitre *client, const char *named, uint64_t *epoch)
{
    char path[PATH_MAX], line[128], cluster[sizeof client->cluster] = "", digits[22] = "0";
    FILE *file = make_path (client, named, "", path) ? fopen (path, "re") : NULL;
    *epoch = 0;
    if (file != NULL && is_own (file) && fgets (line, sizeof line, file) != NULL &&
        sscanf (line, "cluster %32s %21s", cluster, digits) >= 1 && digits_parse (digits, "", UINT64_MAX, epoch) &&
        strcmp (cluster, client->cluster) == 0)
        return file;
    if (file != NULL)
        fclose (file);
    *epoch = 0;
    return NULL;
}

static FILE *open_known (const struct maitre *client, uint64_t *epoch)
{
    uint64_t named_epoch = 0;
    FILE *beside = open_file (client, NULL, epoch);
    FILE *named = named_file () != NULL ? open_file (client, named_file (), &named_epoch) : NULL;
    bool named_is_newer = named != NULL && named_epoch >= *epoch;
    FILE *older = named_is_newer ? beside : named;
    if (older != NULL)
        fclose (older);
    if (named_is_newer)
        *epoch = named_epoch;
    return named_is_newer ? named : beside;
}

void client_known_read (struct maitre *client)
{
    char line[512];
    uint64_t epoch;
    FILE *file = open_known (client, &epoch);
    if (file == NULL)
        return;
    if (epoch >= client->map.epoch) {
        client->map.epoch = epoch;
        while (fgets (line, sizeof line, file) != NULL)
            take_line (client, line);
        client->news = true; /* the first ring may show that the file is outdated */
    }
    fclose (file);
}

static void merge (struct maitre *client, struct maitre *newer)
{
    client->map.epoch = newer->map.epoch;
    for (uint32_t i = 0; i < client->node_count; i++) {
        struct client_node *node = &client->nodes[i];
        const struct client_node *from = find_node (newer, node->number);
        client_members_set_gone (client, node, from == NULL || from->gone);
        if (from != NULL)
            update_node (client, node, from->endpoint, bytes_text (from->key), from->other_key);
    }
    for (uint32_t i = 0; i < newer->node_count; i++) {
        const struct client_node *from = &newer->nodes[i];
        if (!from->gone && find_node (client, from->number) == NULL)
            client_members_add (client, from->number, bytes_text (from->endpoint), bytes_text (from->key));
    }
}

void client_known_reload (struct maitre *client)
{
    struct maitre *newer = client->file != NULL ? calloc (1, sizeof *newer) : NULL;
    if (newer == NULL)
        return;
    newer->nodes = calloc (CLIENT_NODES_MAX, sizeof *newer->nodes);
    if (newer->nodes != NULL && client_file_read (newer, client->file, NULL) == STATUS_OK &&
        strcmp (newer->cluster, client->cluster) == 0 && strcmp (newer->client_public, client->client_public) == 0 &&
        newer->map.epoch > client->map.epoch)
        merge (client, newer);
    free (newer->file);
    free (newer->nodes);
    free (newer);
}

static size_t write_text (const struct maitre *client, char *text)
{
    size_t len = (size_t) sprintf (text, "cluster %s %" PRIu64 "\n", client->cluster, client->map.epoch);
    for (uint32_t i = 0; i < client->node_count; i++) {
        const struct client_node *node = &client->nodes[i];
        if (node->gone)
            len += (size_t) sprintf (text + len, "gone %u\n", node->number);
        else if (node->number != 0 && !node->left)
            len += (size_t) sprintf (text + len, "node %u %s %s%s%s\n", node->number, node->endpoint,
                node->key[0] != '\0' ? node->key : "-", node->other_key[0] != '\0' ? " " : "", node->other_key);
    }
    maitre_assert (len < TEXT_BYTES_MAX);
    return len;
}

static bool is_written (const char *path, const char *text, size_t len)
{
    char *before = malloc (len + 1);
    FILE *file = before != NULL ? fopen (path, "re") : NULL;
    bool same = file != NULL && fread (before, 1, len + 1, file) == len && memcmp (before, text, len) == 0;
    if (file != NULL)
        fclose (file);
    free (before);
    return same;
}

/* Another program may have heard more by now. */
static bool is_newer (const struct maitre *client)
{
    uint64_t epoch;
    FILE *file = open_known (client, &epoch);
    if (file != NULL)
        fclose (file);
    return epoch > client->map.epoch;
}

void client_known_write (const struct maitre *client)
{
    char path[PATH_MAX], fresh[PATH_MAX], *text = malloc (TEXT_BYTES_MAX);
    if (text != NULL && make_path (client, named_file (), "", path) &&
        make_path (client, named_file (), ".XXXXXX", fresh)) {
        size_t len = write_text (client, text);
        int fd = is_written (path, text, len) || is_newer (client) ? -1 : mkostemp (fresh, O_CLOEXEC);
        if (fd >= 0) {
            bool written = write (fd, text, len) == (ssize_t) len;
            close (fd);
            if (!written || rename (fresh, path) != 0)
                unlink (fresh);
        }
    }
    free (text);
}
