#include "node/members/saved_view.h"

#include <stdlib.h>

#include "node/members/membership.h"

#define ARENA_BYTES (PLACEMENT_FILE_ARENA_MAX + KEYRING_ARENA_MAX + 64)

enum saved_file { SAVED_INCARNATION, SAVED_NEW, SAVED_MAP, SAVED_KEYRING, SAVED_SECRETS, SAVED_FILES };

static const char *const names[SAVED_FILES] = {
    STORE_INCARNATION_FILE, MEMBERS_NEW_FILE, MEMBERS_MAP_FILE, MEMBERS_KEYRING_FILE, MEMBERS_SECRETS_FILE};

struct saved_files {
    uint8_t *data[SAVED_FILES]; /* NULL: the folder has no such file */
    size_t len[SAVED_FILES];
};

static bool refuse_file (const struct node_config *config, enum saved_file file, struct node_error *error)
{
    return node_fail (error, NODE_EXIT_DAMAGE,
        "%s/files/%s cannot be read: run this as the node's user or as root; if the file is corrupt, use another node",
        config->data, names[file]);
}

static bool read_files (const struct node_config *config, struct saved_files *files, struct node_error *error)
{
    for (int i = 0; i < SAVED_FILES; i++) {
        enum status status = store_file_peek (config->data, names[i], &files->data[i], &files->len[i]);
        if (status != STATUS_OK && status != STATUS_NOT_FOUND)
            return refuse_file (config, (enum saved_file) i, error);
    }
    return (files->data[SAVED_INCARNATION] != NULL && files->len[SAVED_NEW] == 0) ||
           node_fail (error, NODE_EXIT_FOLDER,
               "%s is empty or has not been in contact with the cluster yet: run this on a node that is serving",
               config->data);
}

static bool take_members (struct saved_view *view, const struct node_config *config, const struct saved_files *files,
    struct arena *arena, struct node_error *error)
{
    struct placement_file map = {.placement = placement_none ()};
    if (files->data[SAVED_MAP] != NULL &&
        (codec_decode (&placement_file_type, bytes_of (files->data[SAVED_MAP], files->len[SAVED_MAP]), CODEC_STRICT,
             arena, &map, NULL) != STATUS_OK ||
            !placement_valid (&map.placement, config->shards)))
        return refuse_file (config, SAVED_MAP, error);
    roster_extend (&view->nodes, config->curve, map.placement.members, map.placement.members_count);
    view->epoch += map.placement.epoch;
    uint64_t state = placement_member_state (&map.placement, config->node);
    return (state != STANDING_LEAVING && state != STANDING_LEFT) ||
           node_fail (error, NODE_EXIT_FOLDER,
               "node %u is leaving the cluster or has left it: run this on another node", config->node);
}

static bool take_keys (struct saved_view *view, const struct node_config *config, const struct saved_files *files,
    struct arena *arena, struct node_error *error)
{
    struct keyring keyring = keyring_none ();
    struct identity_error why;
    if (files->data[SAVED_KEYRING] != NULL &&
        (codec_decode (&keyring_type, bytes_of (files->data[SAVED_KEYRING], files->len[SAVED_KEYRING]), CODEC_STRICT,
             arena, &keyring, NULL) != STATUS_OK ||
            !keyring_valid (&keyring)))
        return refuse_file (config, SAVED_KEYRING, error);
    keyring_overlay_nodes (&view->nodes, &keyring, 0);
    view->epoch += keyring.number;
    if (identity_open (config->secret_path, 1, &view->identity, &why) != STATUS_OK)
        return node_fail (error, NODE_EXIT_KEY, "%s", why.text);
    if (!id_equal (identity_cluster (view->identity), &config->nodes.cluster) ||
        (files->data[SAVED_SECRETS] != NULL &&
            identity_ring_take (view->identity, bytes_of (files->data[SAVED_SECRETS], files->len[SAVED_SECRETS])) !=
                STATUS_OK))
        return node_fail (error, NODE_EXIT_KEY, "%s, nodes.conf and %s do not belong to the same cluster",
            config->secret_path, config->data);
    identity_ring_use (view->identity, (uint32_t) keyring.signs, (uint32_t) keyring.oldest);
    return (!view->nodes.nodes[config->node - 1].forbidden &&
               identity_newest_secret (view->identity) >= keyring.signs) ||
           node_fail (error, NODE_EXIT_KEY,
               "node %u is forbidden or lacks the cluster's current secret: run this on another node", config->node);
}

bool saved_view_init (struct saved_view *view, const struct node_config *config, struct node_error *error)
{
    struct saved_files files = {.data = {NULL}};
    struct arena arena;
    view->nodes = config->nodes;
    view->epoch = 0;
    view->identity = NULL;
    void *memory = malloc (ARENA_BYTES);
    if (memory == NULL)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory");
    arena_init (&arena, memory, ARENA_BYTES);
    bool fine = read_files (config, &files, error) && take_members (view, config, &files, &arena, error) &&
                take_keys (view, config, &files, &arena, error);
    if (files.data[SAVED_SECRETS] != NULL)
        explicit_bzero (files.data[SAVED_SECRETS], files.len[SAVED_SECRETS]);
    for (int i = 0; i < SAVED_FILES; i++)
        free (files.data[i]);
    free (memory);
    return fine;
}

void saved_view_close (struct saved_view *view)
{
    identity_destroy (&view->identity);
}
