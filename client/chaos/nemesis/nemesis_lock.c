/* Another program has a node's database open while that starts: a backup, or somebody who looks into it.
 *
 * The node must say who and end (exit 7), touch nothing, and come back as it was once the lock is free.
 */
#include <fcntl.h>
#include <glob.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/chaos/nemesis/nemesis.h"

static pid_t holder;
static size_t aside[NEMESIS_NODES_MAX + 1]; /* databases that a node had set aside before */

/* Damaged databases that earlier faults brought; none may be added. */
static size_t count_aside (struct nemesis *run, uint32_t node)
{
    static const char *const patterns[] = {"damaged-*/state", "damaged-log"};
    char data[NEMESIS_PATH], pattern[NEMESIS_PATH];
    size_t count = 0;
    for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
        glob_t found;
        if (!nemesis_data_of (run, node, data) || !nemesis_path (pattern, data, patterns[i]))
            continue;
        if (glob (pattern, GLOB_NOSORT, NULL, &found) == 0) {
            count += found.gl_pathc;
            globfree (&found);
        }
    }
    return count;
}

static bool take_lock (struct nemesis *run, uint32_t node, const char *name)
{
    char data[NEMESIS_PATH], path[NEMESIS_PATH];
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    int fd = nemesis_data_of (run, node, data) && nemesis_path (path, data, name) ? open (path, O_RDWR) : -1;
    return fd >= 0 && fcntl (fd, F_SETLK, &lock) == 0; /* the descriptor stays open as long as its process lives */
}

/* A process that holds the database of every node that this family has. */
static bool hold (struct nemesis *run, const char *name)
{
    int ready[2];
    char byte;
    if (pipe (ready) != 0)
        return false;
    holder = fork ();
    if (holder == 0) {
        bool fine = prctl (PR_SET_PDEATHSIG, SIGKILL) == 0;
        signal (SIGTERM, SIG_DFL);
        close (ready[0]);
        for (uint32_t node = 1; node <= run->options.nodes; node++)
            fine = fine && (run->nodes[node].owner != FAMILY_HELDLOCK || take_lock (run, node, name));
        if (fine && write (ready[1], "x", 1) == 1)
            for (;;)
                pause ();
        _exit (1);
    }
    close (ready[1]);
    bool fine = holder > 0 && read (ready[0], &byte, 1) == 1;
    close (ready[0]);
    return fine;
}

static void let_go (void)
{
    if (holder > 0) {
        kill (holder, SIGKILL);
        waitpid (holder, NULL, 0);
    }
    holder = 0;
}

uint64_t nemesis_heldlock_on (struct nemesis *run)
{
    const char *name = nemesis_draw (run, 3) == 0 ? "log/LOCK" : "state/LOCK";
    uint32_t wanted = nemesis_draw (run, 3) == 0 ? run->options.nodes / 2 + 1 : 1, taken = 0;
    while (taken < wanted) {
        uint32_t node = nemesis_pick (run);
        if (node == 0)
            break;
        run->nodes[node].owner = FAMILY_HELDLOCK;
        nemesis_node_kill (run, node);
        aside[node] = count_aside (run, node);
        taken++;
    }
    if (taken == 0)
        return 0;
    if (!hold (run, name))
        nemesis_broken (run, "%s of %u nodes cannot be held", name, taken);
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        if (run->nodes[node].owner == FAMILY_HELDLOCK)
            nemesis_node_start (run, node);
    nemesis_note (run, "begin", FAMILY_HELDLOCK, "%u nodes start while another program holds their %s", taken, name);
    return nemesis_between (run, 1000, 4000);
}

void nemesis_heldlock_off (struct nemesis *run)
{
    let_go ();
    for (uint32_t node = 1; node <= run->options.nodes; node++) {
        if (run->nodes[node].owner != FAMILY_HELDLOCK)
            continue;
        run->nodes[node].owner = -1;
        /* The one whose files are damaged in this run may rightly find that just now. */
        if (!run->nodes[node].may_refuse && count_aside (run, node) > aside[node])
            nemesis_broken (run, "node %u set a sound database aside because another program held it", node);
    }
    nemesis_note (run, "end", FAMILY_HELDLOCK, "nobody holds a lock");
}

bool nemesis_heldlock_refusal (const struct nemesis *run, const char *line)
{
    return (run->options.families >> FAMILY_HELDLOCK & 1) != 0 && strstr (line, " holds ") != NULL &&
           strstr (line, "/LOCK") != NULL;
}
