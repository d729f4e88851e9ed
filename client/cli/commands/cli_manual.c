/* The manual page, made of what --help says.
 */
#include <stdlib.h>

#include "client/cli/arguments/option_help.h"
#include "client/cli/commands/cli_verbs.h"
#include "client/formats/text.h"

/* Help as it stands, for troff: no backslash or dot of it is a command. */
static void print_plain (const char *text)
{
    struct text_pieces pieces;
    text_wrap (text_begin (&pieces), text, HELP_COLUMNS);
    char *folded = text_end (&pieces);
    puts (".in 0\n.nf"); /* help needs all of its columns */
    bool begins = true;
    for (const char *at = folded; *at != '\0'; at++) {
        if (begins && (*at == '.' || *at == '\''))
            fputs ("\\&", stdout);
        if (*at == '\\')
            fputs ("\\e", stdout);
        else if (*at == '-')
            fputs ("\\-", stdout);
        else
            putchar (*at);
        begins = *at == '\n';
    }
    puts (".fi");
    free (folded);
}

static void print_help (const char *heading, int argc, char *const argv[])
{
    char *text = cli_help_text (argc, argv);
    printf (".%s \"maitre", heading);
    for (int i = 0; i < argc; i++)
        printf (" %s", argv[i]);
    puts ("\"");
    print_plain (text);
    free (text);
}

int cli_manual (struct cli *cli)
{
    if (cli->help) {
        puts ("maitre manual     print all help as a manual page\n\nExample: maitre manual | man -l -");
        return CLI_OK;
    }
    printf (".TH MAITRE 1 \"\" \"maitred %d.%d.%d\"\n.SH NAME\nmaitre \\- command-line client for maitred\n.SH "
            "DESCRIPTION\n",
        MAITRE_VERSION_MAJOR, MAITRE_VERSION_MINOR, MAITRE_VERSION_PATCH);
    char *usage = cli_help_text (0, NULL);
    print_plain (usage);
    free (usage);
    for (size_t i = 0; i < cli_commands_count; i++) {
        char *words[4] = {(char *) (uintptr_t) cli_commands[i].name};
        if (cli_commands[i].run == NULL || cli_commands[i].run == cli_methods)
            continue;
        print_help ("SH", 1, words);
        for (size_t k = 0; k < verbs_count; k++) {
            char name[64], *rest = name;
            if (strcmp (verbs[k].group, words[0]) != 0)
                continue;
            snprintf (name, sizeof name, "%s", verbs[k].name);
            words[1] = strsep (&rest, " ");
            words[2] = rest;
            print_help ("SS", rest != NULL ? 3 : 2, words);
        }
    }
    return CLI_OK;
}
