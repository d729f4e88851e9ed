#include "node/daemon/credentials.h"

#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <glob.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sodium.h>

#include "node/core/clock.h"
#include "node/daemon/text_out.h"
#include "node/members/saved_view.h"
#include "schemas/generated/auth.h"

#define PACKAGE_CONFIGS "/etc/maitred/node-*.conf"
#define CLIENT_FILE_BYTES (64 * 1024)
#define TOKEN_VALID_MS 3600000

static const char client_file_usage[] =
    "usage: maitred client-file FILE [--config NODE_CONF]\n\n"
    "Writes a client file with the cluster's current nodes and keys, as this node\n"
    "knows them. Removed and forbidden nodes are left out. Run it on the machine of a\n"
    "node that is serving, as its user or as root. It needs no token. An existing\n"
    "FILE is replaced, and keeps its owner and mode.\n\n"
    "  --config NODE_CONF  the node's configuration (default: the only\n"
    "                      " PACKAGE_CONFIGS ")\n\n"
    "The key that all clients share is copied from the existing FILE, or else from\n"
    "cluster.client next to the node's cluster.secret.\n\n"
    "example: maitred client-file /etc/maitred/cluster.client\n";

static const char admin_token_usage[] =
    "usage: maitred admin-token [--config NODE_CONF]\n\n"
    "Prints an administrator's token that is valid for one hour, signed with the\n"
    "cluster secret in this node's files. Use it when all other credentials are lost,\n"
    "to create an API key or to reset a password. Run it on the machine of a node that\n"
    "is serving, as its user or as root.\n\n"
    "  --config NODE_CONF  the node's configuration (default: the only\n"
    "                      " PACKAGE_CONFIGS ")\n\n"
    "example: export MAITRE_TOKEN=$(maitred admin-token)\n"
    "         maitre auth api-key create repair admin --valid-days 7\n";

struct command {
    const char *usage;
    int words;
    bool (*run) (
        const struct node_config *config, const struct saved_view *view, char **words, struct node_error *error);
};

/* ---- the client file */

static bool read_client_keys (const char *path, const struct cluster_nodes *nodes, struct curve_keys *keys)
{
    char *text = NULL;
    size_t len = 0;
    if (identity_file_read_text (path, false, &text, &len, NULL) != STATUS_OK)
        return false;
    const char *line = strstr (text, "\nclient-key ");
    bool found = line != NULL && sscanf (line, " client-key %40s %40s", keys->public_text, keys->secret_text) == 2 &&
                 curve_keys_valid (keys) && strcmp (keys->public_text, nodes->client_public) == 0;
    identity_file_free (&text, len);
    return found;
}

static bool find_client_keys (
    const struct node_config *config, const char *path, struct curve_keys *keys, struct node_error *error)
{
    char secret_path[NODE_PATH_BYTES], beside[NODE_PATH_BYTES + 16];
    memcpy (secret_path, config->secret_path, sizeof secret_path);
    snprintf (beside, sizeof beside, "%s/cluster.client", dirname (secret_path));
    return read_client_keys (path, &config->nodes, keys) || read_client_keys (beside, &config->nodes, keys) ||
           node_fail (error, NODE_EXIT_KEY,
               "the clients' key is missing: copy any cluster.client of this cluster, however old, to %s and run this "
               "again",
               path);
}

/* A slip of the hand must not overwrite a key or a configuration. */
static bool may_overwrite (const char *path, struct node_error *error)
{
    static const char head[] = "maitre-client ";
    char *text = NULL;
    size_t len = 0;
    enum status status = identity_file_read_text (path, false, &text, &len, NULL);
    bool may =
        status == STATUS_NOT_FOUND || (status == STATUS_OK && (len == 0 || strncmp (text, head, sizeof head - 1) == 0));
    identity_file_free (&text, len);
    return may ||
           node_fail (error, NODE_EXIT_CONFIG, "%s exists and is not a readable client file: name another file", path);
}

/* Running clients may read the file at any moment, so it is replaced whole. */
static bool replace_file (const char *path, const char *text, size_t len, struct node_error *error)
{
    char temporary[PATH_MAX + 8];
    struct stat before;
    snprintf (temporary, sizeof temporary, "%s.XXXXXX", path);
    int fd = mkostemp (temporary, O_CLOEXEC);
    bool fine = fd >= 0 && write (fd, text, len) == (ssize_t) len;
    if (fine && stat (path, &before) == 0)
        fine = fchown (fd, before.st_uid, before.st_gid) == 0 && fchmod (fd, before.st_mode & 0777) == 0;
    fine = fine && fsync (fd) == 0 && rename (temporary, path) == 0;
    int cause = errno;
    if (fd >= 0)
        close (fd);
    if (fd >= 0 && !fine)
        unlink (temporary);
    return fine || node_fail (error, NODE_EXIT_RESOURCES, "%s cannot be written: %s", path, strerror (cause));
}

static void print_nodes (const struct cluster_nodes *nodes, const char *path)
{
    printf ("%s now lists:\n", path);
    for (uint32_t i = 0; i < nodes->node_count; i++) {
        if (!nodes->nodes[i].left && !nodes->nodes[i].forbidden)
            printf ("  node %u at %s\n", nodes->nodes[i].node, nodes->nodes[i].client_endpoint);
    }
}

static bool write_client_file (
    const struct node_config *config, const struct saved_view *view, char **words, struct node_error *error)
{
    static char text[CLIENT_FILE_BYTES];
    struct curve_keys keys = {.public_text = ""};
    const char *path = words[0];
    size_t len = 0;
    bool fine = may_overwrite (path, error) && (!config->curve || find_client_keys (config, path, &keys, error));
    if (fine && cluster_client_make_at (view->identity, &view->nodes, view->epoch, config->curve ? &keys : NULL, text,
                    sizeof text, &len) != STATUS_OK)
        fine = node_fail (error, NODE_EXIT_RESOURCES, "the client file is too large; report this");
    fine = fine && replace_file (path, text, len, error);
    if (fine)
        print_nodes (&view->nodes, path);
    curve_keys_close (&keys);
    sodium_memzero (text, sizeof text);
    return fine;
}

/* ---- the token */

/* No list of API keys names it, so it must expire by itself. */
static bool print_admin_token (
    const struct node_config *config, const struct saved_view *view, char **words, struct node_error *error)
{
    char token[IDENTITY_TOKEN_SIZE];
    uint64_t now_ms = clock_wall_ms ();
    struct identity_claims claims = {.kind = PRINCIPAL_KIND_API_KEY,
        .roles = ROLE_SET_MAX,
        .issued_ms = now_ms,
        .expires_ms = now_ms + TOKEN_VALID_MS};
    (void) words;
    randombytes_buf (claims.principal.b, sizeof claims.principal.b);
    snprintf (claims.name, sizeof claims.name, "recovery on node %u", config->node);
    bool fine =
        identity_token_make (view->identity, &claims, token) == STATUS_OK && puts (token) >= 0 && fflush (stdout) == 0;
    sodium_memzero (token, sizeof token);
    return fine || node_fail (error, NODE_EXIT_RESOURCES, "the token cannot be printed");
}

/* ---- both */

bool credentials_load_config (const char *path, struct node_config *config, struct node_error *error)
{
    struct node_config_error why;
    glob_t found = {.gl_pathc = 0};
    if (path == NULL && glob (PACKAGE_CONFIGS, 0, NULL, &found) == 0 && found.gl_pathc == 1)
        path = found.gl_pathv[0];
    bool fine = path != NULL || node_fail (error, NODE_EXIT_CONFIG,
                                    "there is not exactly one " PACKAGE_CONFIGS ": name the node's with --config");
    if (fine && node_config_load (path, config, &why) != STATUS_OK)
        fine = node_fail (error, why.key ? NODE_EXIT_KEY : NODE_EXIT_CONFIG, "%s", why.text);
    globfree (&found);
    return fine;
}

static int run (const struct command *command, int argc, char **argv)
{
    static const struct option options[] = {
        {"config", required_argument, NULL, 'c'}, {"help", no_argument, NULL, 'h'}, {NULL, 0, NULL, 0}};
    static struct node_config config; /* large, as is the next */
    static struct saved_view view;
    struct node_error error = {.exit = NODE_EXIT_OK};
    const char *path = NULL;
    int choice;
    while ((choice = getopt_long (argc, argv, "", options, NULL)) == 'c')
        path = optarg;
    if (choice != -1 || argc - optind != command->words) {
        fputs (command->usage, choice == 'h' ? stdout : stderr);
        return choice == 'h' ? NODE_EXIT_OK : NODE_EXIT_CONFIG;
    }
    bool fine = credentials_load_config (path, &config, &error) && saved_view_init (&view, &config, &error) &&
                command->run (&config, &view, argv + optind, &error);
    saved_view_close (&view);
    node_config_close (&config);
    if (!fine)
        text_out_error ("maitred", error.text);
    return fine ? NODE_EXIT_OK : (int) error.exit;
}

int credentials_client_file (int argc, char **argv)
{
    static const struct command command = {.usage = client_file_usage, .words = 1, .run = write_client_file};
    return run (&command, argc, argv);
}

int credentials_admin_token (int argc, char **argv)
{
    static const struct command command = {.usage = admin_token_usage, .words = 0, .run = print_admin_token};
    return run (&command, argc, argv);
}
