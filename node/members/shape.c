/* What decides where data is, pinned when a folder is made: another ring would look for it where it is not. */
#include <stdio.h>
#include <stdlib.h>

#include "node/members/membership.h"

#define SHAPE_FILE "shape"
#define PLACED_LINE "placement 1\n" /* there is files/map: a version that knows nothing of it must not start here */
#define SHAPE_BYTES_MAX (160 + CLUSTER_NODES_MAX * (CLUSTER_ZONE_BYTES_MAX + 16))

/* All that recover.c builds the ring from, a line each. Endpoints and keys may change. */
static struct bytes write_shape (const struct node_config *config, char out[SHAPE_BYTES_MAX])
{
    const struct cluster_nodes *nodes = &config->nodes;
    char cluster[ID_TEXT_LEN + 1];
    id_format (&nodes->cluster, cluster);
    int len = snprintf (out, SHAPE_BYTES_MAX, "cluster %s\nshards %u\nreplication %u\nnodes %u\n", cluster,
        config->shards, config->replication, config->listed);
    for (uint32_t i = 0; i < config->listed; i++) {
        const char *zone = nodes->nodes[i].zone;
        len += snprintf (
            out + len, SHAPE_BYTES_MAX - (size_t) len, "node %u zone %s\n", i + 1, zone[0] == '\0' ? "-" : zone);
        maitre_assert (len < SHAPE_BYTES_MAX);
    }
    if (config->groups)
        len += snprintf (out + len, SHAPE_BYTES_MAX - (size_t) len, "groups 1\n");
    return bytes_of (out, (size_t) len);
}

/* The line that begins at `at`, without its end. */
static struct bytes line_at (struct bytes text, size_t at)
{
    size_t end = at;
    while (end < text.len && text.data[end] != '\n')
        end++;
    return bytes_of (text.data + at, end - at);
}

/* Where the first line begins that the two do not share. */
static size_t first_difference (struct bytes a, struct bytes b)
{
    size_t at = 0, line = 0;
    while (at < a.len && at < b.len && a.data[at] == b.data[at]) {
        if (a.data[at++] == '\n')
            line = at;
    }
    return line;
}

static bool refuse (const struct node_config *config, struct bytes pinned, struct bytes now, struct node_error *error)
{
    size_t at = first_difference (pinned, now);
    struct bytes was = line_at (pinned, at), is = line_at (now, at);
    if (was.len == 0 || is.len == 0) { /* only the line on groups may be missing */
        was = was.len > 0 ? was : BYTES_LITERAL ("groups 0");
        is = is.len > 0 ? is : BYTES_LITERAL ("groups 0");
    }
    bool own_file = at > 0 && (is.data[0] == 's' || is.data[0] == 'r' || is.data[0] == 'g');
    return node_fail (error, NODE_EXIT_FOLDER,
        "%s was made with \"%.*s\", but %s says \"%.*s\": that decides where data is and is fixed; put it back",
        config->data, (int) was.len, (const char *) was.data, own_file ? "the node's configuration" : "nodes.conf",
        (int) is.len, (const char *) is.data);
}

/* Without its last line, if that is PLACED_LINE. */
static struct bytes strip (struct bytes pinned, bool *placed)
{
    size_t len = sizeof PLACED_LINE - 1;
    *placed = pinned.len >= len && memcmp (pinned.data + pinned.len - len, PLACED_LINE, len) == 0;
    return *placed ? bytes_of (pinned.data, pinned.len - len) : pinned;
}

bool shape_check (struct membership *membership, bool *pinned, struct node_error *error)
{
    struct core *core = membership->core;
    char text[SHAPE_BYTES_MAX];
    uint8_t *stored = NULL;
    size_t len = 0;
    struct store_error why;
    struct bytes now = write_shape (&core->config, text);
    enum status status = store_file_get (core->store, SHAPE_FILE, &stored, &len);
    *pinned = status == STATUS_OK;
    bool fits = status == STATUS_NOT_FOUND;
    if (status == STATUS_DATA_LOSS)
        node_fail (error, NODE_EXIT_DAMAGE,
            "%s/files/" SHAPE_FILE " is damaged: nothing was changed, see \"A disk that is lost or damaged\" in "
            "client/manual/operators/trouble.md",
            core->config.data);
    else if (status == STATUS_OK) {
        struct bytes before = strip (bytes_of (stored, len), &membership->placement.pinned);
        fits = bytes_equal (before, now) || refuse (&core->config, before, now, error);
    } else if (status != STATUS_NOT_FOUND)
        node_fail (error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, SHAPE_FILE, &why));
    free (stored);
    return fits;
}

bool shape_pin (struct core *core, struct node_error *error)
{
    char text[SHAPE_BYTES_MAX];
    struct store_error why;
    if (!failpoint (FAILPOINT_SHAPE_BEFORE) &&
        store_file_put (core->store, SHAPE_FILE, write_shape (&core->config, text)) == STATUS_OK) {
        failpoint_pass (FAILPOINT_SHAPE_AFTER);
        return true;
    }
    return node_fail (error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, SHAPE_FILE, &why));
}

static struct bytes write_placed (const struct node_config *config, char text[SHAPE_BYTES_MAX])
{
    struct bytes shape = write_shape (config, text);
    memcpy (text + shape.len, PLACED_LINE, sizeof PLACED_LINE - 1);
    shape.len += sizeof PLACED_LINE - 1;
    return shape;
}

bool shape_placed (struct membership *membership, struct node_error *error)
{
    struct core *core = membership->core;
    char text[SHAPE_BYTES_MAX];
    struct store_error why;
    if (membership->placement.pinned)
        return true;
    membership->placement.pinned =
        store_file_put (core->store, SHAPE_FILE, write_placed (&core->config, text)) == STATUS_OK;
    return membership->placement.pinned ||
           node_fail (error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, SHAPE_FILE, &why));
}

void shape_queue_placed (struct membership *membership)
{
    struct core *core = membership->core;
    char text[SHAPE_BYTES_MAX];
    if (!membership->placement.pinned)
        membership->placement.ticket =
            file_writer_put (&core->files, SHAPE_FILE, write_placed (&core->config, text), "the cluster's shape");
    membership->placement.pinned = true;
}
