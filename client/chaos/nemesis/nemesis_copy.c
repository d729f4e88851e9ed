/* Copied folders: the whole of a node's folder as it was some time ago is put back under it, or is started beside it with the
 * same identity. The first comes back suspect and may elect nobody by itself; the second has to stop by itself.
 */
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "client/chaos/nemesis/nemesis.h"

#define TWIN_PORTS 50 /* above the node's own, and within the block of ports that the run has reserved */
#define FILE_MAX 65536
#define STOP_MS 5000 /* beyond its time, on a busy machine */
#define EXIT_PORT 3
#define EXIT_FOLDER 4

static struct {
    bool taken; /* there is a copy, */
    bool lived; /* and it was started beside the node: next it is put back */
    char path[NEMESIS_PATH];
    pid_t twin;
} copy;

static bool copy_tree (struct nemesis *run, const char *from, const char *to)
{
    char log[NEMESIS_PATH];
    const char *const argv[] = {"/bin/cp", "-a", from, to, NULL};
    struct child_setup setup = {.argv = argv, .space = -1};
    if (!nemesis_path (log, run->options.dir, "copy.log"))
        return false;
    setup.out = setup.err = log;
    nemesis_remove_tree (to);
    return nemesis_program (&setup, 30000) == 0;
}

void nemesis_copy_lost (void)
{
    if (copy.taken)
        nemesis_remove_tree (copy.path);
    copy.taken = copy.lived = false;
}

/* ---- the one beside it */

/* The node's own addresses, wherever they stand in the text, with other ports. They are told by what stands before them: keys have
 * colons and digits, too. */
static void move_ports (const char *text, const char *line_start, const char *before, FILE *out)
{
    size_t before_len = strlen (before);
    while (*text != '\0') {
        const char *end = strchr (text, '\n');
        size_t len = end == NULL ? strlen (text) : (size_t) (end - text) + 1;
        bool own = strncmp (text, line_start, strlen (line_start)) == 0, address = false;
        for (size_t i = 0; i < len; i++) {
            char *after = NULL;
            address = text[i] != ' ' &&
                      (address || (own && i >= before_len && strncmp (text + i - before_len, before, before_len) == 0));
            unsigned long port = address && text[i] == ':' ? strtoul (text + i + 1, &after, 10) : 0;
            if (port == 0) {
                fputc (text[i], out);
                continue;
            }
            fprintf (out, ":%lu", port + TWIN_PORTS);
            i = (size_t) (after - text) - 1;
        }
        text += len;
    }
}

/* FILE of the cluster with the ports of those lines moved, as TO. */
static bool rewrite (struct nemesis *run, const char *file, const char *line_start, const char *before, const char *to)
{
    char from[NEMESIS_PATH], target[NEMESIS_PATH], *text = malloc (FILE_MAX);
    bool fine = text != NULL && nemesis_path (from, run->cluster, file) && nemesis_path (target, run->cluster, to) &&
                nemesis_read_file (from, text, FILE_MAX);
    FILE *out = fine ? fopen (target, "we") : NULL;
    if (out != NULL)
        move_ports (text, line_start, before, out);
    free (text);
    return out != NULL && fclose (out) == 0;
}

static bool start_twin (struct nemesis *run, uint32_t number)
{
    char name[64], line[64], config[NEMESIS_PATH], log[NEMESIS_PATH], data[NEMESIS_PATH], text[4096], out[4096];
    snprintf (line, sizeof line, "node %u ", number);
    if (!rewrite (run, "nodes.conf", line, "tcp://", "nodes-twin.conf"))
        return false;
    snprintf (name, sizeof name, "node-%u.conf", number);
    if (!rewrite (run, name, "    endpoint = ", " = ", "twin.conf") ||
        !nemesis_path (config, run->cluster, "twin.conf") || !nemesis_path (log, run->cluster, "twin.log") ||
        !nemesis_path (data, run->cluster, "data-twin") || !nemesis_read_file (config, text, sizeof text))
        return false;
    /* data and nodes are the only two names that change. No proxy stands in front of its ports. */
    size_t used = 0;
    char *rest = NULL;
    for (char *at = strtok_r (text, "\n", &rest); at != NULL && used < sizeof out; at = strtok_r (NULL, "\n", &rest))
        used += (size_t) snprintf (out + used, sizeof out - used, "%s\n",
            strncmp (at, "data = ", 7) == 0         ? "data = data-twin"
            : strncmp (at, "listen = ", 9) == 0     ? ""
            : strncmp (at, "    nodes = ", 12) == 0 ? "    nodes = nodes-twin.conf"
                                                    : at);
    if (used >= sizeof out || !nemesis_write_file (config, out) || !copy_tree (run, copy.path, data))
        return false;
    copy.twin = nemesis_spawn_maitred (run, number, config, log, NULL);
    return copy.twin != 0;
}

static void end_twin (struct nemesis *run, uint32_t number)
{
    int code = nemesis_wait (copy.twin, STOP_MS);
    if (code < 0) {
        kill (copy.twin, SIGKILL);
        nemesis_wait (copy.twin, 5000);
        nemesis_note (
            run, "end", FAMILY_COPY, "the copy of node %u had not heard of the original, and was killed", number);
    } else if (code == EXIT_FOLDER || code == EXIT_PORT) {
        nemesis_note (run, "end", FAMILY_COPY, "the copy of node %u stopped by itself%s", number,
            code == EXIT_PORT ? ": its ports are taken" : "");
    } else {
        nemesis_broken (run, "the copy of node %u ended with %d: see twin.log", number, code);
    }
    copy.twin = 0;
}

/* ---- the family */

uint64_t nemesis_copy_on (struct nemesis *run)
{
    uint32_t number = nemesis_unlucky (run);
    struct nemesis_node *node = &run->nodes[number];
    char data[NEMESIS_PATH], journal[NEMESIS_PATH + 16];
    if (node->owner >= 0 || node->state != NODE_RUNNING || nemesis_wipe_node () != 0 ||
        !nemesis_data_of (run, number, data) || !nemesis_path (copy.path, run->options.dir, "copy"))
        return 0;
    if (copy.taken && !copy.lived && start_twin (run, number)) {
        copy.lived = true;
        nemesis_note (run, "begin", FAMILY_COPY, "a copy of node %u is started beside it", number);
        return nemesis_between (run, 6000, 9000);
    }
    node->owner = FAMILY_COPY;
    nemesis_node_kill (run, number);
    if (!copy.taken) {
        copy.taken = copy_tree (run, data, copy.path);
        nemesis_note (run, "copy", FAMILY_COPY, "node %u is down, its folder is copied", number);
    } else {
        bool fine = copy_tree (run, copy.path, data);
        nemesis_bitflip_forget (run, number); /* and the copy with it */
        snprintf (journal, sizeof journal, "%s.power", data);
        nemesis_remove_tree (journal);
        nemesis_power_forget (number);
        if (!fine)
            nemesis_broken (run, "the folder of node %u could not be put back", number);
        nemesis_note (run, "begin", FAMILY_COPY, "node %u is down, its whole folder is an earlier one", number);
    }
    nemesis_node_start (run, number);
    return nemesis_between (run, 1500, 4000);
}

void nemesis_copy_off (struct nemesis *run)
{
    uint32_t number = nemesis_unlucky (run);
    if (copy.twin != 0)
        end_twin (run, number);
    if (run->nodes[number].owner != FAMILY_COPY)
        return;
    run->nodes[number].owner = -1;
    nemesis_note (run, "end", FAMILY_COPY, "node %u is left alone", number);
}
