/* maitre node verify DIR: the daemon's own check of a stopped node's folder. This program has no database library: maitred
 * does the work, the one beside this program. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/cli/cluster/cluster.h"
#include "client/cli/output/output.h"

static const char help[] = "maitre node verify DIR [--json]\n\n"
                           "Checks the data folder of a stopped node without changing it. The check\n"
                           "covers the node's identity, the format and metadata files, the checksums and\n"
                           "chaining of every record, group commit and entry in the log, and every row\n"
                           "of the state. For each problem it says either that the node will repair it\n"
                           "at its next start, or what you have to do.\n\n"
                           "It needs no cluster and no token, but maitred must be in the same folder as\n"
                           "maitre (or set MAITRED_PROGRAM=/path/to/maitred).\n\n"
                           "Exit codes: 0 intact; 1 corrupt; 2 usage error, or not a data folder; 4 a\n"
                           "node is running on it, or a newer version wrote it; 7 it could not be read\n\n"
                           "Example: maitre node verify /var/lib/maitred/data\n";

/* Beside this program, or where MAITRED_PROGRAM says. */
static int find_maitred (char path[PATH_MAX])
{
    const char *given = getenv ("MAITRED_PROGRAM");
    if (given != NULL && *given != '\0') {
        snprintf (path, PATH_MAX, "%s", given);
    } else {
        ssize_t len = readlink ("/proc/self/exe", path, PATH_MAX - sizeof "maitred");
        if (len <= 0)
            return cli_complain (CLI_FAILED, "cannot tell where this program is: %s", strerror (errno));
        path[len] = '\0';
        char *slash = strrchr (path, '/');
        strcpy (slash == NULL ? path : slash + 1, "maitred");
    }
    if (access (path, X_OK) != 0)
        return cli_complain (CLI_FAILED,
            "%s is not there or cannot be run: the node's own program does this; run it on a node's machine, or name "
            "it with "
            "MAITRED_PROGRAM",
            path);
    return CLI_OK;
}

int cli_run_maitred (char *words[])
{
    char path[PATH_MAX];
    int code = find_maitred (path);
    if (code != CLI_OK)
        return code;
    words[0] = path;
    execv (path, words);
    return cli_complain (CLI_FAILED, "%s cannot be run: %s", path, strerror (errno));
}

int cli_node_verify (struct cli *cli)
{
    if (cli->help) {
        fputs (help, stdout);
        return CLI_OK;
    }
    if (cli->argc != 2 || cli->argv[1][0] == '-')
        return cli_complain (CLI_USAGE, "name one data folder; see maitre node verify --help");
    char *words[] = {
        NULL, (char *) (uintptr_t) "verify", cli->argv[1], cli->json ? (char *) (uintptr_t) "--json" : NULL, NULL};
    return cli_run_maitred (words);
}
