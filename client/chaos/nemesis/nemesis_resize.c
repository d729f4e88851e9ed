/* The replication factor goes to five and back to three, or the other way round, without waiting for the moves in between.
 * The cluster may refuse while other faults are at work, so a command is given again until it is accepted or outdated.
 */
#include <unistd.h>

#include "client/chaos/nemesis/nemesis.h"

#define AGAIN_MS 300

static struct {
    uint32_t wanted; /* 0: the cluster has accepted the last factor */
    uint32_t asked;  /* by the running command */
    bool waits;      /* for the moves, at the end of the run */
    pid_t command;
    uint64_t again_ms;
    char output[NEMESIS_PATH];
} resize;

const char *nemesis_resize_unable (struct nemesis *run)
{
    bool able = run->options.nodes >= 5 && (run->options.replication == 3 || run->options.replication == 5);
    return able ? NULL : "it takes five nodes, and three or five replicas";
}

uint64_t nemesis_resize_on (struct nemesis *run)
{
    resize.wanted = run->options.replication == 3 ? 5 : 3;
    nemesis_note (run, "begin", FAMILY_RESIZE, "the replication factor is to be %u", resize.wanted);
    return nemesis_log_between (run, 500, 10000);
}

void nemesis_resize_off (struct nemesis *run)
{
    resize.wanted = run->options.replication;
    nemesis_note (run, "end", FAMILY_RESIZE, "the replication factor is to be %u again", resize.wanted);
}

static void start_command (struct nemesis *run)
{
    char program[NEMESIS_PATH];
    if (!nemesis_path (program, run->options.bin, "maitre") ||
        !nemesis_path (resize.output, run->options.dir, "resize.txt"))
        return;
    const char *const argv[] = {
        program, "cluster", "replication", resize.wanted == 3 ? "3" : "5", resize.waits ? NULL : "--no-wait", NULL};
    struct child_setup setup = {.argv = argv,
        .space = run->client_space,
        .more = nemesis_client_environment (run),
        .out = resize.output,
        .err = resize.output};
    unlink (resize.output);
    resize.asked = resize.wanted;
    resize.command = nemesis_spawn (&setup);
}

void nemesis_resize_step (struct nemesis *run)
{
    if (resize.command == 0 && resize.wanted != 0 && nemesis_now_ms () >= resize.again_ms)
        start_command (run);
    int code = resize.command == 0 ? -1 : nemesis_wait (resize.command, 0);
    if (code < 0)
        return;
    resize.command = 0;
    resize.again_ms = nemesis_now_ms () + AGAIN_MS;
    if (code != 0)
        return;
    nemesis_note (run, "accepted", FAMILY_RESIZE, "the replication factor is %u", resize.asked);
    if (resize.asked == resize.wanted)
        resize.wanted = 0;
}

bool nemesis_resize_finish (struct nemesis *run, uint64_t timeout_ms)
{
    uint64_t end_ms = nemesis_now_ms () + timeout_ms;
    char output[1024];
    nemesis_end (&resize.command);
    resize.wanted = resize.asked != 0 ? run->options.replication : 0;
    resize.waits = true;
    while (resize.wanted != 0 && nemesis_now_ms () < end_ms && !nemesis_interrupted) {
        nemesis_nodes_watch (run);
        nemesis_sleep_ms (20);
    }
    bool over = resize.wanted == 0;
    if (!over)
        nemesis_broken (run, "replicas are still being added or dropped %llu s after healing: %s",
            (unsigned long long) (timeout_ms / 1000),
            nemesis_read_file (resize.output, output, sizeof output) ? output : "");
    nemesis_end (&resize.command);
    resize.wanted = resize.asked = 0;
    resize.waits = false;
    return over;
}
