/* Completion for bash and zsh. What a word may become is read from what --help says, so the two never differ.
 */
#include <ctype.h>
#include <stdlib.h>

#include "client/cli/commands/cli_verbs.h"

#define PLAIN_MAX 3

static const char bash[] =
    "_maitre() {\n"
    "  local IFS=$'\\n'\n"
    "  COMPREPLY=($(\"${COMP_WORDS[0]}\" --complete \"${COMP_WORDS[@]:1:COMP_CWORD}\" 2>/dev/null))\n"
    "}\n"
    "complete -o default -F _maitre maitre\n";
static const char zsh[] =
    "#compdef maitre\n"
    "_maitre() {\n"
    "  local -a found\n"
    "  found=(\"${(@f)$(\"${words[1]}\" --complete \"${(@)words[2,CURRENT]}\" 2>/dev/null)}\")\n"
    "  if [[ -n \"${found[1]}\" ]]; then compadd -- \"${found[@]}\"; else _files; fi\n"
    "}\n"
    "if [[ \"${funcstack[1]}\" = _maitre ]]; then _maitre \"$@\"; else compdef _maitre maitre; fi\n";

int cli_completion (struct cli *cli)
{
    if (!cli->help && cli->argc == 1 && (strcmp (cli->argv[0], "bash") == 0 || strcmp (cli->argv[0], "zsh") == 0)) {
        fputs (cli->argv[0][0] == 'b' ? bash : zsh, stdout);
        return CLI_OK;
    }
    fputs ("maitre completion bash|zsh\n\n"
           "Prints the shell code for completing commands and options.\n\n"
           "Example: source <(maitre completion bash)\n",
        cli->help ? stdout : stderr);
    return cli->help ? CLI_OK : CLI_USAGE;
}

static bool is_word (char c)
{
    return isalnum ((unsigned char) c) || c == '-' || c == '_';
}

/* A candidate, unless it was printed before: they are few. */
static void offer (const char *word, size_t len, const char *begun, char **printed)
{
    char line[80];
    snprintf (line, sizeof line, "\n%.*s\n", (int) len, word);
    if (len == 0 || len > 60 || strncmp (word, begun, strlen (begun)) != 0 || strlen (begun) > len ||
        strstr (*printed, line) != NULL)
        return;
    char *longer = NULL;
    if (asprintf (&longer, "%s%s", *printed, line + 1) < 0)
        return;
    free (*printed);
    *printed = longer;
    printf ("%.*s\n", (int) len, word);
}

/* Every --option in the text. */
static void offer_options (const char *text, const char *begun, char **printed)
{
    for (const char *at = text; (at = strstr (at, "--")) != NULL;) {
        size_t len = 2;
        while (is_word (at[len]))
            len++;
        if (len > 2 && (at == text || !is_word (at[-1])))
            offer (at, len, begun, printed);
        at += len;
    }
}

/* The first words of its indented lines, and what follows "maitre GROUP": commands, verbs. */
static void offer_words (const char *text, const char *group, const char *begun, char **printed)
{
    char head[64];
    int head_len = snprintf (head, sizeof head, "maitre %s ", group);
    for (const char *line = text; *line != '\0'; line += line[strcspn (line, "\n")] != '\0') {
        const char *word = strncmp (line, "  ", 2) == 0                   ? line + 2
                           : strncmp (line, head, (size_t) head_len) == 0 ? line + head_len
                                                                          : "";
        size_t len = 0;
        while (is_word (word[len]))
            len++;
        if (islower ((unsigned char) word[0]) && (word[len] == ' ' || word[len] == '\n'))
            offer (word, len, begun, printed);
        line += strcspn (line, "\n");
    }
}

/* The values that the help lists behind the option: "--mode    hold, book". */
static void offer_values (const char *text, const char *option, const char *begun, char **printed)
{
    char head[80];
    snprintf (head, sizeof head, "\n  %s ", option);
    const char *at = strstr (text, head);
    if (at == NULL)
        return;
    at += strlen (head);
    at += strspn (at, " ");
    size_t line = strcspn (at, "\n");
    while (line > 0 && at[line - 1] == ',' && at[line] == '\n') /* a long list is folded */
        line += 1 + strcspn (at + line + 1, "\n");
    if (memchr (at, ',', line) == NULL || strspn (at, "abcdefghijklmnopqrstuvwxyz_, \n") < line)
        return;
    for (const char *end = at + line; at < end;) {
        size_t len = strcspn (at, ",\n");
        offer (at, len, begun, printed);
        at += len + 1;
        at += strspn (at, " ");
    }
}

/* An option that stands alone: the word behind it is no value. */
static bool is_flag (const char *word)
{
    static const char *const flags[] = {"--json", "--csv", "--all", "--yes", "--help", "--no-wait", "--password-stdin"};
    for (size_t i = 0; i < sizeof flags / sizeof *flags; i++)
        if (strcmp (word, flags[i]) == 0)
            return true;
    return strchr (word, '=') != NULL;
}

int cli_complete (int argc, char *const argv[])
{
    char *plain[PLAIN_MAX] = {}, *printed = strdup ("\n");
    int count = 0;
    if (argc == 0 || printed == NULL)
        return CLI_OK;
    const char *begun = argv[argc - 1], *option = NULL;
    for (int i = 0; i < argc - 1; i++) {
        option = strncmp (argv[i], "--", 2) == 0 && !is_flag (argv[i]) ? argv[i] : NULL;
        if (option != NULL && i + 1 < argc - 1)
            i++; /* its value */
        else if (strncmp (argv[i], "--", 2) != 0 && count < PLAIN_MAX && strcmp (argv[i], "help") != 0)
            plain[count++] = argv[i];
    }
    if (count > 0 && strcmp (plain[0], "snapshot") == 0)
        count = 1; /* its verbs are another program's */
    char *text = cli_help_text (count, plain), *usage = cli_help_text (0, NULL);
    if (option != NULL)
        offer_values (text, option, begun, &printed);
    else if (begun[0] == '-') {
        offer_options (text, begun, &printed);
        offer_options (usage, begun, &printed);
    } else if (count < 2)
        offer_words (text, count > 0 ? plain[0] : "", begun, &printed);
    free (text);
    free (usage);
    free (printed);
    return CLI_OK;
}
