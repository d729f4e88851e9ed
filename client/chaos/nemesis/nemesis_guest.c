/* One node more: it joins by an invitation, is killed now and then, and is removed again, maybe before it got anything. The cluster
 * does all that while the other families are at work; each command is given again until the cluster has taken it.
 */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/chaos/nemesis/nemesis.h"

#define AGAIN_MS 300
#define START_MS 3000 /* until the others are in contact with it */
#define WATCH_S "900"
#define JOINED 0
#define REMOVED 0
#define NO_SUCH_NODE 2
#define REMOVED_WHILE_AWAY 4

enum guest_stage {
    GUEST_NONE,
    GUEST_INVITED,  /* maitre node invite is under way */
    GUEST_ADMITTED, /* maitred join is */
    GUEST_HERE,     /* it runs */
    GUEST_LEAVES,   /* maitre node remove is under way */
    GUEST_ENDS,     /* it was removed, and has to end by itself */
};

static struct {
    enum guest_stage stage;
    uint32_t number, last; /* its own, the last that was given */
    pid_t command, node;
    uint64_t again_ms, kill_ms, since_ms, started_ms;
    bool leave; /* as soon as it can */
    char words[NEMESIS_PATH], folder[NEMESIS_PATH];
} guest;

const char *nemesis_join_unable (struct nemesis *run)
{
    if (!nemesis_may_make_spaces (run))
        return "the node that joins needs a network of its own (netns)";
    return run->options.nodes >= NEMESIS_NODES_MAX ? "there is no room for one node more" : NULL;
}

bool nemesis_guest_is_there (void)
{
    return guest.stage != GUEST_NONE;
}

/* ---- its process */

static void start (struct nemesis *run)
{
    char config[NEMESIS_PATH + 64], log[NEMESIS_PATH];
    if (!nemesis_path (log, run->cluster, "guest.log"))
        return;
    snprintf (config, sizeof config, "%s-config/node-%u.conf", guest.folder, guest.number);
    struct child_setup setup = {
        .space = run->nodes[run->options.nodes + 1].space, .out = log, .err = log, .folder = run->cluster};
    guest.node = nemesis_spawn_configured (run, run->options.program, config, setup);
    guest.started_ms = nemesis_now_ms ();
}

static void end_node (void)
{
    if (guest.node == 0)
        return;
    kill (guest.node, SIGKILL);
    nemesis_wait (guest.node, 20000);
    guest.node = 0;
}

/* ---- commands */

static void command (struct nemesis *run, const char *const *argv, int space)
{
    char client[NEMESIS_PATH + 48], token[1200];
    snprintf (client, sizeof client, "MAITRE_CLUSTER=%s/client/chaos.client", run->cluster);
    snprintf (token, sizeof token, "MAITRE_TOKEN=%s", run->token);
    const char *const more[] = {client, token, NULL};
    struct child_setup setup = {.argv = argv, .space = space, .more = more, .out = guest.words, .err = guest.words};
    unlink (guest.words);
    guest.command = nemesis_spawn (&setup);
}

static void invite (struct nemesis *run)
{
    char program[NEMESIS_PATH];
    if (!nemesis_path (program, run->options.bin, "maitre") ||
        !nemesis_path (guest.words, run->options.dir, "guest.txt"))
        return;
    const char *const argv[] = {program, "node", "invite", "--json", "--timeout", "3000", NULL};
    command (run, argv, run->client_space);
}

static void join (struct nemesis *run)
{
    char words[4096], name[64], host[32], address[64], config[NEMESIS_PATH + 16], token[2048];
    const char *at = nemesis_read_file (guest.words, words, sizeof words) ? strstr (words, "\"mj1.") : NULL;
    snprintf (name, sizeof name, "guest-%u", guest.last + 1);
    if (at == NULL || !nemesis_path (guest.folder, run->cluster, name)) {
        nemesis_broken (run, "an invitation has no token: %s", words);
        guest.stage = GUEST_NONE;
        return;
    }
    snprintf (token, sizeof token, "%.*s", (int) strcspn (at + 1, "\""), at + 1);
    nemesis_address (run->options.nodes + 1, false, host);
    snprintf (address, sizeof address, "%s:%u", host, run->options.port);
    snprintf (config, sizeof config, "%s-config", guest.folder);
    nemesis_remove_tree (guest.folder);
    nemesis_remove_tree (config);
    const char *const argv[] = {
        run->options.program, "join", token, "--data", guest.folder, "--address", address, "--no-start", NULL};
    command (run, argv, run->nodes[run->options.nodes + 1].space);
    guest.stage = GUEST_ADMITTED;
}

static void remove_it (struct nemesis *run)
{
    char program[NEMESIS_PATH], number[16];
    if (!nemesis_path (program, run->options.bin, "maitre"))
        return;
    snprintf (number, sizeof number, "%u", guest.number);
    const char *const argv[] = {program, "node", "remove", number, "--wait", WATCH_S, NULL};
    command (run, argv, run->client_space);
    guest.stage = GUEST_LEAVES;
}

/* ---- what comes next */

/* Whether the cluster has given it a number nobody knows when the answer was lost: its removal tells. */
static void joined (struct nemesis *run, int code)
{
    guest.number = guest.last + 1;
    if (code != JOINED) {
        guest.leave = true;
        guest.stage = GUEST_HERE;
        return;
    }
    guest.stage = GUEST_HERE;
    guest.kill_ms = nemesis_draw (run, 2) == 0 ? nemesis_now_ms () + nemesis_log_between (run, 50, 5000) : 0;
    nemesis_note (run, "joined", FAMILY_JOIN, "node %u starts", guest.number);
    start (run);
}

static void removed (struct nemesis *run, int code)
{
    bool there = code == REMOVED;
    if (!there && code != NO_SUCH_NODE)
        return; /* asked again */
    guest.last += there ? 1 : 0;
    if (nemesis_now_ms () <
        guest.started_ms + START_MS) /* it may have been removed as a lost machine, which nobody tells */
        end_node ();
    guest.stage = guest.node != 0 ? GUEST_ENDS : GUEST_NONE;
    nemesis_note (run, "end", FAMILY_JOIN,
        there ? "node %u is removed, after %llu ms" : "node %u has never joined (%llu ms)", guest.number,
        (unsigned long long) (nemesis_now_ms () - guest.since_ms));
}

static void command_ended (struct nemesis *run, int code)
{
    guest.command = 0;
    guest.again_ms = nemesis_now_ms () + AGAIN_MS;
    if (guest.stage == GUEST_INVITED && code == 0)
        join (run);
    else if (guest.stage == GUEST_ADMITTED)
        joined (run, code);
    else if (guest.stage == GUEST_LEAVES)
        removed (run, code);
}

static void node_ended (struct nemesis *run, int code)
{
    char path[NEMESIS_PATH];
    guest.node = 0;
    bool right = guest.stage >= GUEST_LEAVES && (code == 0 || code == REMOVED_WHILE_AWAY);
    if (!right)
        nemesis_broken (run, "the node that joined ended by itself, exit %d: see %s", code,
            nemesis_path (path, run->cluster, "guest.log") ? path : "its log");
    if (guest.stage == GUEST_ENDS)
        guest.stage = GUEST_NONE;
}

void nemesis_guest_step (struct nemesis *run)
{
    if (guest.stage == GUEST_NONE)
        return;
    int code = guest.command == 0 ? -1 : nemesis_wait (guest.command, 0);
    if (code >= 0)
        command_ended (run, code);
    code = guest.node == 0 ? -1 : nemesis_wait (guest.node, 0);
    if (code >= 0)
        node_ended (run, code);
    uint64_t now_ms = nemesis_now_ms ();
    if (guest.node != 0 && guest.kill_ms != 0 && now_ms >= guest.kill_ms && guest.stage < GUEST_ENDS) {
        guest.kill_ms = 0;
        nemesis_note (run, "again", FAMILY_JOIN, "kill -9 of node %u", guest.number);
        end_node ();
        start (run);
    }
    if (guest.command != 0 || now_ms < guest.again_ms)
        return;
    if (guest.stage == GUEST_INVITED)
        invite (run);
    else if (guest.stage == GUEST_LEAVES || (guest.stage == GUEST_HERE && guest.leave))
        remove_it (run);
}

/* ---- the family */

uint64_t nemesis_join_on (struct nemesis *run)
{
    if (guest.stage != GUEST_NONE || run->options.network != NETWORK_NETNS)
        return 0;
    guest.last = guest.last == 0 ? run->options.nodes : guest.last;
    guest.stage = GUEST_INVITED;
    guest.leave = false;
    guest.since_ms = nemesis_now_ms ();
    guest.kill_ms = guest.again_ms = 0;
    nemesis_note (run, "begin", FAMILY_JOIN, "one node more is invited");
    return nemesis_log_between (run, 500, 15000);
}

void nemesis_join_off (struct nemesis *run)
{
    guest.leave = true;
    if (guest.stage == GUEST_HERE)
        nemesis_note (run, "leave", FAMILY_JOIN, "node %u is to leave", guest.number);
}

bool nemesis_guest_finish (struct nemesis *run, uint64_t timeout_ms)
{
    uint64_t end_ms = nemesis_now_ms () + timeout_ms;
    guest.leave = true;
    while (guest.stage != GUEST_NONE && nemesis_now_ms () < end_ms && !nemesis_interrupted) {
        nemesis_nodes_watch (run);
        nemesis_sleep_ms (20);
    }
    char words[1024];
    bool over = guest.stage == GUEST_NONE;
    if (!over)
        nemesis_broken (run, "node %u has not left %llu s after healing (stage %d): %s", guest.number,
            (unsigned long long) (timeout_ms / 1000), (int) guest.stage,
            nemesis_read_file (guest.words, words, sizeof words) ? words : "");
    end_node ();
    return over;
}
