#include "client/cli/commands/cli_positions.h"

#include <limits.h>
#include <stdio.h>

/* Takes an argument off the list; a last one with "..." stays. False if none is left. */
static bool take_argument (const char **arguments, char name[CLI_POSITIONS_NAME_SIZE])
{
    size_t len = strcspn (*arguments, " ");
    if (len == 0 || len >= CLI_POSITIONS_NAME_SIZE)
        return false;
    snprintf (name, CLI_POSITIONS_NAME_SIZE, "%.*s", (int) len, *arguments);
    if (len > 3 && strcmp (name + len - 3, "...") == 0)
        name[len - 3] = '\0';
    else
        *arguments += len + ((*arguments)[len] != '\0');
    return true;
}

static bool is_option (const char *word)
{
    return strncmp (word, "--", 2) == 0;
}

const char *cli_positions_option (
    const struct cli *cli, const struct codec_type *type, int *at, char name[CLI_POSITIONS_NAME_SIZE])
{
    const char *word = cli->argv[*at] + 2;
    size_t len = strcspn (word, "=");
    snprintf (name, CLI_POSITIONS_NAME_SIZE, "%.*s", (int) len, word);
    const struct codec_field *field = json_value_field (type, name);
    if (word[len] == '=')
        return word + len + 1;
    return (field != NULL && field->kind == CODEC_BOOL) || *at + 1 >= cli->argc ? NULL : cli->argv[++*at];
}

/* The last option that gives the field. A list takes values from options and words alike, so it has none. */
struct given {
    const char *value; /* NULL: there is no such option */
    int at;
};

static struct given find_option (const struct cli *cli, const struct codec_type *type, const struct codec_field *field)
{
    char name[CLI_POSITIONS_NAME_SIZE];
    struct given given = {0};
    for (int i = 0; i < cli->argc && !field->array; i++) {
        const char *value = is_option (cli->argv[i]) ? cli_positions_option (cli, type, &i, name) : NULL;
        if (value != NULL && json_value_field (type, name) == field)
            given = (struct given){value, i};
    }
    return given;
}

static int count_words_from (const struct cli *cli, const struct codec_type *type, int at)
{
    char name[CLI_POSITIONS_NAME_SIZE];
    int count = 0;
    for (; at < cli->argc; at++)
        if (is_option (cli->argv[at]))
            (void) cli_positions_option (cli, type, &at, name);
        else
            count++;
    return count;
}

/* How many words the arguments that no option gives need at least, and take at most. */
struct demand {
    int words_min, words_max;
    bool begins_with_text; /* so the first of them can take any word */
};

static struct demand count_open (const struct cli *cli, const struct codec_type *type, const char *arguments)
{
    char name[CLI_POSITIONS_NAME_SIZE];
    struct demand demand = {0};
    for (const char *before = arguments; take_argument (&arguments, name); before = arguments) {
        const struct codec_field *field = json_value_field (type, name);
        if (find_option (cli, type, field).value == NULL) {
            if (demand.words_max == 0)
                demand.begins_with_text = field->kind == CODEC_TEXT;
            demand.words_min += !field->optional;
            demand.words_max++;
        }
        if (arguments == before) {
            demand.words_max = INT_MAX;
            break;
        }
    }
    return demand;
}

/* Whether the word at `at` repeats the option, which gives the argument in its position. Two arguments can also have
 * the same value, as in "DAY --first-day DAY". That is assumed if a later argument needs the word, or can take it. The
 * name of a business or another object can be taken only by a text, and only if it follows the option. */
static bool is_repetition (const struct cli *cli, const struct codec_type *type, int at,
    const struct codec_field *field, struct given given, const char *later_arguments)
{
    struct demand open = count_open (cli, type, later_arguments);
    int words = count_words_from (cli, type, at);
    return strcmp (given.value, cli->argv[at]) == 0 && words > open.words_min &&
           (words > open.words_max || (field->kind == CODEC_ID && (at < given.at || !open.begins_with_text)));
}

enum cli_position cli_positions_word (const struct cli *cli, const struct codec_type *type, int at,
    const char **arguments, char name[CLI_POSITIONS_NAME_SIZE])
{
    for (const char *before = NULL; before != *arguments;) {
        before = *arguments;
        if (!take_argument (arguments, name))
            break;
        const struct codec_field *field = json_value_field (type, name);
        struct given given = find_option (cli, type, field);
        if (given.value == NULL)
            return CLI_POSITION_ARGUMENT;
        if (is_repetition (cli, type, at, field, given, *arguments))
            return CLI_POSITION_REPEATED;
    }
    return CLI_POSITION_SURPLUS;
}
