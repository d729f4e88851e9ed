/* maitre: the command line. Finds the command, takes the options that all commands share.
 */
#include <errno.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/backup/backup.h"
#include "client/cli/bench/bench.h"
#include "client/cli/bookings/bookings.h"
#include "client/cli/chaos/chaos.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/commands/cli_verbs.h"
#include "client/cli/demo/demo.h"
#include "client/cli/output/output.h"
#include "client/cli/replay/replay.h"
#include "client/cli/sandbox/sandbox.h"
#include "client/cli/top/top.h"
#include "schemas/formats/text_file.h"
#include "schemas/safeguard/safeguard.h"

static int run_group (struct cli *cli);
static int run_status (struct cli *cli);
static int run_plan (struct cli *cli);
static int run_cluster (struct cli *cli);
static int run_node (struct cli *cli);

const struct cli_command cli_commands[] = {
    {"avail", "check availability", run_group, "customers and the front desk"},
    {"reserve", "hold, book, confirm, move and cancel", run_group},
    {"series", "book, move and cancel the same time every week", run_group},
    {"order", "quote, place and advance orders", run_group},
    {"pay", "bills, payments, refunds, receipts and accounts", run_group},
    {"message", "send and read messages", run_group},
    {"wedding", "book a hotel and a band together, and move to an earlier date when one becomes free", cli_wedding},

    {"plan", "show the room or table plan (the same as units plan)", run_plan, "a business's staff"},
    {"units", "named rooms and tables: assign, lock, block and clean them", run_group},
    {"tables", "a restaurant's combinations of tables, walk-ins and covers", run_group},
    {"menu", "show a menu; set stock, sold-out dishes and pauses", run_group},
    {"groups", "customer groups, such as a club's members", run_group},
    {"till", "see the takings of a shift, and close it with the counted cash", run_group},
    {"invoice", "issue, print and list invoices and credit notes", run_group},

    {"catalog", "providers, offers, prices, capacities", run_group, "a business's owner"},
    {"photo", "photos of providers and offers", run_group},
    {"calendar", "iCalendar feeds of booking portals, and for staff", run_group},
    {"report", "occupancy, covers, sales and takings for a range of days", run_group},
    {"privacy", "export and erase a guest's personal data", run_group},

    {"status", "show the cluster's health (the same as cluster status)", run_status, "the cluster's operators"},
    {"top", "watch nodes, shards and elections live", cli_top},
    {"cluster", "status, members, shard placement, leader transfer and upgrades", run_cluster},
    {"node", "add, remove, replace and check nodes", run_node},
    {"snapshot", "take and schedule backups, verify them, or restore one", cli_snapshot},
    {"work", "pending and abandoned tasks of maitre-worker", run_group},

    {"call", "call any method with JSON, or look up the outcome of a write", cli_call, "developers and testers"},
    {"methods", "list the methods for maitre call, or describe one", cli_methods},
    {"events", "watch changes as they happen", run_group},
    {"hook", "webhooks for a provider's events", run_group},
    {"sandbox", "run your tests against a temporary cluster, with faults", cli_sandbox},
    {"chaos", "test a program under faults, on a temporary cluster", cli_chaos},
    {"bench", "measure a running cluster", cli_bench},
    {"replay", "send recorded bookings or orders", cli_replay},
    {"demo", "simulate an evening in the sample town, then check the accounts", cli_demo},

    {"auth", "users, roles and API keys", run_group, "everybody"},
    {"help", "show a command's help: maitre help reserve create", NULL},
    {"manual", "print all help as a manual page: maitre manual | man -l -", cli_manual},
    {"completion", "print the completion script for bash or zsh", cli_completion},
};
const size_t cli_commands_count = sizeof cli_commands / sizeof *cli_commands;

static const char *group; /* the first word, for run_group */

static int run_group (struct cli *cli)
{
    return cli_verb (cli, group);
}

static int run_plan (struct cli *cli)
{
    cli->argv--; /* the word itself is the verb */
    cli->argc++;
    return cli_verb (cli, "units");
}

static int run_status (struct cli *cli)
{
    cli->argv--; /* the word itself is the verb */
    cli->argc++;
    return cli_verb (cli, "cluster");
}

static int run_cluster (struct cli *cli)
{
    if (cli->argc == 0 || strcmp (cli->argv[0], "upgrade") != 0)
        return cli_verb (cli, "cluster");
    cli->argv++;
    cli->argc--;
    return cli_cluster_upgrade (cli);
}

static int run_node (struct cli *cli)
{
    if (cli->argc > 0 && strcmp (cli->argv[0], "verify") == 0)
        return cli_node_verify (cli);
    if (cli->argc == 0 || strcmp (cli->argv[0], "replace") != 0)
        return cli_verb (cli, "node");
    cli->argv++;
    cli->argc--;
    return cli_node_replace (cli);
}

static int read_token_file (struct cli *cli, const char *path)
{
    FILE *file = fopen (path, "re");
    if (file == NULL)
        return cli_complain (CLI_USAGE, "cannot read the token file %s: %s", path, strerror (errno));
    bool got = text_file_read_line (file, cli->token_file, sizeof cli->token_file);
    fclose (file);
    if (!got || cli->token_file[0] == '\0')
        return cli_complain (CLI_USAGE, "the token file %s is empty; put the token on its first line", path);
    cli->token = cli->token_file;
    return CLI_OK;
}

static int take_options (struct cli *cli)
{
    bool bad = false;
    cli->json = cli_take_flag (cli, "--json");
    cli->help = cli_take_flag (cli, "--help") || cli_take_flag (cli, "-h");
    cli->cluster_file = cli_take (cli, "--cluster", &bad);
    cli->cluster_key = cli_take (cli, "--cluster-key", &bad);
    cli->endpoints = cli_take (cli, "--endpoints", &bad);
    cli->token = cli_take (cli, "--token", &bad);
    const char *token_file = cli_take (cli, "--token-file", &bad);
    const char *request_id = cli_take (cli, "--request-id", &bad);
    cli->timeout_ms = (uint32_t) cli_take_number (cli, "--timeout", 0, 1, 3600000, &bad);
    cli->node = (uint32_t) cli_take_number (cli, "--node", 0, 1, 65535, &bad);
    if (bad)
        return CLI_USAGE;
    if (request_id != NULL) {
        if (maitre_id_parse (request_id, &cli->request_id) != MAITRE_OK)
            return cli_complain (CLI_USAGE, "--request-id must be 32 hexadecimal digits");
        cli->has_request_id = true;
    }
    return token_file != NULL ? read_token_file (cli, token_file) : CLI_OK;
}

int cli_dispatch (struct cli *cli)
{
    if (cli->argc == 0) {
        cli_usage (cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    group = cli->argv[0];
    for (size_t i = 0; i < cli_commands_count; i++) {
        if (strcmp (cli_commands[i].name, group) == 0 && cli_commands[i].run != NULL) {
            cli->argv++;
            cli->argc--;
            return cli_commands[i].run (cli);
        }
    }
    return cli_complain (CLI_USAGE, "there is no command %s; see maitre help", group);
}

int main (int argc, char **argv)
{
    struct cli cli = {.argc = argc - 1, .argv = argv + 1};
    safeguard_program (CLI_FAILED);
    setlocale (LC_CTYPE, "C.UTF-8"); /* how wide characters look */
    if (argc < 1)
        return CLI_USAGE;
    if (argc > 1 && strcmp (argv[1], "--version") == 0) {
        printf ("maitre %d.%d.%d\n", MAITRE_VERSION_MAJOR, MAITRE_VERSION_MINOR, MAITRE_VERSION_PATCH);
        return CLI_OK;
    }
    if (argc > 1 && strcmp (argv[1], "--complete") == 0) /* the words are not ours to understand */
        return cli_complete (argc - 2, argv + 2);
    int code = take_options (&cli);
    if (code != CLI_OK)
        return code;
    if (cli.argc > 0 && strcmp (cli.argv[0], "help") == 0) {
        cli.help = true;
        cli.argv++;
        cli.argc--;
    }
    return cli.help ? cli_show_help (&cli) : cli_dispatch (&cli);
}
