/* maitre snapshot: backups. Taking them is a client's work. Reading them needs the services, so maitred does that. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/cli/backup/backup.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/output/output.h"

static void usage (FILE *out)
{
    fputs ("maitre snapshot save DIR [options]\n"
           "    Back up the running cluster into a new folder.\n"
           "maitre snapshot archive ARCHIVE [options]\n"
           "    Keep running: take backups on a schedule, and copy the logs every second.\n"
           "maitre snapshot keygen FILE\n"
           "    Create a pair of keys for encrypted backups.\n"
           "maitre snapshot list ARCHIVE [--json]\n"
           "    Show an archive's backups, and the times that it can restore.\n"
           "maitre snapshot rewind ARCHIVE --to DIR [--until TIME] [--key FILE] [--json]\n"
           "    Make a backup of the cluster as it was at a point in time.\n"
           "maitre snapshot salvage DATA... --to DIR [--secret FILE] [--partial] [--json]\n"
           "    Make a backup from the data folders of stopped nodes.\n"
           "maitre snapshot verify DIR [--key FILE] [--json]\n"
           "    Check that a backup is intact, and show what it contains.\n"
           "maitre snapshot restore DIR --config FILE [--key FILE] [--json]\n"
           "    Create the data folder of one node of a new cluster from a backup.\n\n"
           "Each of these has its own --help.\n\n"
           "Example: maitre snapshot save /backup/2026-11-20\n"
           "         maitre snapshot verify /backup/2026-11-20\n",
        out);
}

static int run_maitred (const struct cli *cli)
{
    char **words = calloc ((size_t) cli->argc + 5, sizeof *words);
    size_t count = 1;
    if (words == NULL)
        return cli_complain (CLI_FAILED, "out of memory");
    words[count++] = (char *) (uintptr_t) "snapshot";
    if (cli->help)
        words[count++] = (char *) (uintptr_t) "--help";
    if (cli->json)
        words[count++] = (char *) (uintptr_t) "--json";
    for (int i = 0; i < cli->argc; i++)
        words[count++] = cli->argv[i];
    int code = cli_run_maitred (words);
    free (words);
    return code;
}

static int generate_key (const struct cli *cli)
{
    struct backup_error error;
    if (cli->help || cli->argc != 2 || cli->argv[1][0] == '-') {
        fputs ("maitre snapshot keygen FILE\n\n"
               "Writes a new secret key to FILE, and its public key to FILE.pub. Taking an\n"
               "encrypted backup needs only the public key. Keep FILE in two safe places, away\n"
               "from the cluster and the backups: without it, nobody can restore them.\n\n"
               "Example: maitre snapshot keygen backup.key\n"
               "         maitre snapshot save /backup/2026-11-20 --encrypt-to backup.key.pub\n",
            cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    const char *path = cli->argv[1];
    enum status status = backup_key_generate (path, &error);
    if (status != STATUS_OK)
        return snapshot_complain (status, &error);
    if (cli->json)
        cli_print_json (json_pack ("{s:s, s:s+}", "secret_key", path, "public_key", path, ".pub"));
    else
        printf ("%s is the secret key. Keep it away from the cluster and the backups.\n"
                "%s.pub is the public key, for --encrypt-to.\n",
            path, path);
    return CLI_OK;
}

int cli_snapshot (struct cli *cli)
{
    static const char *const offline[] = {"verify", "restore", "list", "rewind", "salvage"};
    const char *verb = cli->argc > 0 ? cli->argv[0] : "";
    if (strcmp (verb, "save") == 0)
        return cli_snapshot_save (cli);
    if (strcmp (verb, "archive") == 0)
        return cli_snapshot_archive (cli);
    if (strcmp (verb, "keygen") == 0)
        return generate_key (cli);
    for (size_t i = 0; i < sizeof offline / sizeof *offline; i++)
        if (strcmp (verb, offline[i]) == 0)
            return run_maitred (cli);
    if (cli->help && cli->argc == 0) {
        usage (stdout);
        return CLI_OK;
    }
    usage (stderr);
    return CLI_USAGE;
}
