/* maitre snapshot: backups. Saving is a client's work; checking and restoring one need the database, so maitred does them. */
#include <stdio.h>
#include <string.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/backup/backup.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/output/output.h"

static void usage (FILE *out)
{
    fputs ("maitre snapshot save DIR [options]\n"
           "    Back up the running cluster into a new folder.\n"
           "maitre snapshot verify DIR [--json]\n"
           "    Check that a backup is intact, and show what it contains.\n"
           "maitre snapshot restore DIR --config FILE [--json]\n"
           "    Create the data folder of one node of a new cluster from a backup.\n\n"
           "Each of these has its own --help.\n\n"
           "Example: maitre snapshot save /backup/2026-11-20\n"
           "         maitre snapshot verify /backup/2026-11-20\n",
        out);
}

static int run_maitred (const struct cli *cli, const char *config)
{
    char *words[9] = {NULL, (char *) (uintptr_t) "snapshot", cli->argv[0]};
    size_t count = 3;
    if (cli->help)
        words[count++] = (char *) (uintptr_t) "--help";
    if (cli->json)
        words[count++] = (char *) (uintptr_t) "--json";
    if (config != NULL) {
        words[count++] = (char *) (uintptr_t) "--config";
        words[count++] = (char *) (uintptr_t) config;
    }
    if (cli->argc > 2)
        return cli_complain (CLI_USAGE, "name one backup; see maitre snapshot --help");
    if (cli->argc == 2)
        words[count] = cli->argv[1];
    return cli_run_maitred (words);
}

int cli_snapshot (struct cli *cli)
{
    const char *verb = cli->argc > 0 ? cli->argv[0] : "";
    if (strcmp (verb, "save") == 0)
        return cli_snapshot_save (cli);
    if (strcmp (verb, "verify") == 0)
        return run_maitred (cli, NULL);
    if (strcmp (verb, "restore") == 0) {
        bool bad = false;
        const char *config = cli_take (cli, "--config", &bad);
        return bad ? CLI_USAGE : run_maitred (cli, config);
    }
    if (cli->help && cli->argc == 0) {
        usage (stdout);
        return CLI_OK;
    }
    usage (stderr);
    return CLI_USAGE;
}
