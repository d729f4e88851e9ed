/* The lists of commands and of verbs, and help folded to the terminal.
 */
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/arguments/option_help.h"
#include "client/cli/commands/cli_verbs.h"
#include "client/cli/output/grid.h"

#define HELP_COLUMNS_MIN 40

void cli_help_group (const char *group, bool to_stderr)
{
    FILE *out = to_stderr ? stderr : stdout;
    fprintf (out, "maitre %s VERB ...\n\n", group);
    const char *example = "";
    for (size_t i = 0; i < verbs_count; i++) {
        if (strcmp (verbs[i].group, group) != 0)
            continue;
        fprintf (out, "  %-15s %s\n", verbs[i].name, verbs[i].summary);
        if (example[0] == '\0')
            example = verbs[i].example;
    }
    fprintf (out, "\nmaitre %s VERB --help has the options of a verb.\nExample: %s\n", group, example);
}

void cli_usage (FILE *out)
{
    fputs ("maitre COMMAND ...     the command-line client of a maitred cluster\n", out);
    for (size_t i = 0; i < cli_commands_count; i++) {
        if (cli_commands[i].users != NULL)
            fprintf (out, "\nCommands for %s\n", cli_commands[i].users);
        fprintf (out, "  %-11s %s\n", cli_commands[i].name, cli_commands[i].summary);
    }
    fputs ("\nOptions of every command\n"
           "  --cluster FILE      the cluster's client file (default: $MAITRE_CLUSTER)\n"
           "  --cluster-key FILE  the public key that verifies that file's signature\n"
           "                      (default: $MAITRE_CLUSTER_KEY, or cluster.public in\n"
           "                      the same folder, if it exists)\n"
           "  --endpoints LIST    node addresses instead of a file, without encryption:\n"
           "                      tcp://host:port,... (default: $MAITRE_ENDPOINTS)\n"
           "  --token TOKEN       an access token or API key (default: $MAITRE_TOKEN)\n"
           "  --token-file FILE   read the token from the first line of a file\n"
           "  --timeout MS        how long to keep trying (default: 5000)\n"
           "  --request-id ID     retry a write with the id of its first attempt\n"
           "  --node N            send the request only to this node\n"
           "  --provider NAME     the provider whose offers and bookings you mean\n"
           "                      (default: $MAITRE_PROVIDER)\n"
           "  --json              print one JSON object on standard output\n"
           "  --csv               print a complete list as CSV (most list commands)\n"
           "  --help, -h          show a command's help\n\n"
           "You can use names instead of ids. An offer is Double or Seaview/Double. A\n"
           "booking is \"Ann Daly\" or \"Ann Daly, 24 Dec 2026\". Write dates as 24 Dec 2026\n"
           "or 2026-12-24, and hours as 2027-03-28T09. Separate the values of a list with\n"
           "commas. An option that shows no value is a switch; one that sets a field of the\n"
           "request also takes =false.\n\n"
           "A provider is a business, and its desk is its owner and staff. An offer is\n"
           "something that it sells, such as a room type, and a unit is one room or table.\n"
           "A bucket is one night, hour or slot. A hold reserves units for a limited time.\n"
           "A shard is a part of the cluster's data, with replicas on several nodes.\n\n"
           "Exit codes: 0 success; 1 failed or unhealthy; 2 usage error; 3 not found;\n"
           "4 conflict or failed precondition; 5 outcome unknown; 6 unavailable;\n"
           "7 permission denied; 9 bench verify found a violation\n\n"
           "Example: maitre reserve create \"Double:24 Dec 2026:3:2\" --for \"Ann Daly\"\n",
        out);
}

/* Standard output in memory while a command prints its help. */
static int capture (struct cli *cli, char **text)
{
    struct text_pieces pieces;
    FILE *terminal = stdout;
    stdout = text_begin (&pieces);
    int code = cli_dispatch (cli);
    stdout = terminal;
    *text = text_end (&pieces);
    return code;
}

char *cli_help_text (int argc, char *const argv[])
{
    char *words[8] = {NULL}, *text;
    struct cli cli = {.help = true, .argv = words};
    for (; cli.argc < argc && cli.argc < 7; cli.argc++)
        words[cli.argc] = argv[cli.argc];
    capture (&cli, &text);
    return text;
}

int cli_show_help (struct cli *cli)
{
    char *text;
    size_t width = text_columns (stdout);
    int code = capture (cli, &text);
    text_wrap (stdout, text, width >= HELP_COLUMNS_MIN ? width : HELP_COLUMNS);
    free (text);
    return code;
}
