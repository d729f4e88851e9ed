#include "client/cli/chaos/chaos.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/output/output.h"

static const char help[] = "maitre chaos run FILE [options]\n"
                           "maitre chaos check FILE\n"
                           "maitre chaos play [--nodes N] [options]\n\n"
                           "Runs a scenario: starts a temporary cluster on this machine, injects faults\n"
                           "while your command or the built-in load uses it, checks the expectations and\n"
                           "writes a report. It never touches an existing cluster. `check` only looks for\n"
                           "mistakes in the file. `play` opens a playground, in which keys inject the\n"
                           "faults, and saves them as a scenario. All need the package maitred-testing.\n\n"
                           "Options\n"
                           "  --dir DIR       a new folder for the results (default: NAME-1, NAME-2, ...)\n"
                           "  --seed N        the seed for random faults and for the load\n"
                           "  --port PORT     use ports from PORT to PORT+309 (default: free ones). Node N\n"
                           "                  is at PORT+N, its metrics at PORT+300+N, HTTP at PORT+200\n"
                           "  --shrink RUNS   after a failure, look for the fewest faults that still fail\n"
                           "                  (default: 20 runs for random faults, otherwise 0)\n"
                           "  --keep          keep the nodes' data and keys as well as their logs\n"
                           "  --simulate      use the deterministic simulator instead of real nodes\n"
                           "  --nodes N       the nodes that a playground starts with, 3 to 9 (default: 3)\n"
                           "  --json          print the result as one JSON object\n\n"
                           "A scenario\n"
                           "    cluster 3 nodes\n"
                           "    setup maitre catalog put-provider hotel Lakeside\n"
                           "    repeat ./my-program\n"
                           "    at 2s kill the leader of Lakeside for 1s\n"
                           "    at 5s partition 1 from 2 3 for 2s\n"
                           "    expect nothing lost\n"
                           "    expect no gap over 2s\n\n"
                           "The manual is /usr/share/doc/maitred/client/manual/testing/chaos.md, and there\n"
                           "are examples in /usr/share/maitred/scenarios.\n\n"
                           "Exit codes: 0 passed; 9 failed; 1 inconclusive, or it could not run; 2 a\n"
                           "mistake in the file or the options\n\n"
                           "Example: maitre chaos run /usr/share/maitred/scenarios/kill-leader.chaos\n";

/* In the same build folder as this program, or in the same installation. */
static bool find_runner (char path[PATH_MAX])
{
    static const char *const places[] = {
        "/test/chaos/chaos_nemesis", "/../lib/maitred/testing/test/chaos/chaos_nemesis"};
    ssize_t len = readlink ("/proc/self/exe", path, PATH_MAX - 64);
    char *slash = len > 0 ? memrchr (path, '/', (size_t) len) : NULL;
    for (size_t i = 0; slash != NULL && i < sizeof places / sizeof places[0]; i++) {
        memcpy (slash, places[i], strlen (places[i]) + 1);
        if (access (path, X_OK) == 0)
            return true;
    }
    return false;
}

int cli_chaos (struct cli *cli)
{
    static char scenario[] = "scenario", json[] = "--json";
    char path[PATH_MAX];
    if (cli->help || cli->argc == 0) {
        fputs (help, cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    if (cli->cluster_file != NULL || cli->endpoints != NULL || cli->token != NULL)
        return cli_complain (
            CLI_USAGE, "maitre chaos starts a cluster of its own, so it takes no cluster and no token");
    if (!find_runner (path))
        return cli_complain (CLI_FAILED, "maitre chaos needs the package maitred-testing; install it");
    char **words = calloc ((size_t) cli->argc + 4, sizeof *words);
    if (words != NULL) {
        words[0] = path;
        words[1] = scenario;
        for (int i = 0; i < cli->argc; i++)
            words[2 + i] = cli->argv[i];
        words[2 + cli->argc] = cli->json ? json : NULL;
        execv (path, words);
    }
    int code = cli_complain (CLI_FAILED, "%s cannot be run: %s", path, strerror (errno));
    free (words);
    return code;
}
