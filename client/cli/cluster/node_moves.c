#include "client/cli/cluster/node_moves.h"

#include <stdio.h>

#define MINUTE_S 60

static const struct size_unit {
    const char *name;
    double bytes;
} units[] = {{"GiB", 1024.0 * 1024 * 1024}, {"MiB", 1024.0 * 1024}, {"KiB", 1024.0}};

static const struct size_unit *unit_of (uint64_t bytes)
{
    size_t at = 0;
    while (at + 1 < sizeof units / sizeof *units && (double) bytes < units[at].bytes)
        at++;
    return &units[at];
}

void node_bytes_write (uint64_t bytes, char out[NODE_BYTES_SIZE])
{
    const struct size_unit *unit = unit_of (bytes);
    snprintf (out, NODE_BYTES_SIZE, "%.1f %s", (double) bytes / unit->bytes, unit->name);
}

static void write_left (const struct cluster_node *node, FILE *out)
{
    char rate[NODE_BYTES_SIZE];
    if (!node->has_bytes_per_s || node->bytes_per_s == 0 || node->bytes_done >= node->bytes)
        return;
    uint64_t left_s = (node->bytes - node->bytes_done) / node->bytes_per_s + 1;
    node_bytes_write (node->bytes_per_s, rate);
    fprintf (out, ", %s/s, %u %s left", rate, (unsigned) (left_s < MINUTE_S ? left_s : (left_s + 30) / MINUTE_S),
        left_s < MINUTE_S ? "s" : "min");
}

void node_moves_write (const struct cluster_node *node, char out[NODE_MOVES_SIZE])
{
    FILE *text = fmemopen (out, NODE_MOVES_SIZE, "w");
    out[0] = '\0';
    if (text == NULL)
        return;
    fprintf (text, "node %u: ", (unsigned) node->node);
    if (node->has_waits)
        fprintf (text, "%.*s; ", (int) node->waits.len, (const char *) node->waits.data);
    fprintf (text, "%u of %u replicas", (unsigned) node->moves_done, (unsigned) node->moves);
    if (node->has_bytes && node->bytes > 0) {
        const struct size_unit *unit = unit_of (node->bytes);
        fprintf (text, ", %.1f of %.1f %s", (double) node->bytes_done / unit->bytes, (double) node->bytes / unit->bytes,
            unit->name);
    }
    if (!node->has_waits)
        write_left (node, text);
    fclose (text);
}
