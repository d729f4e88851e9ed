/* Which field of a request each word of a verb's command line is for.
 *
 * Module: client/cli/commands. Thread safety: no shared state.
 *
 * A positional word fills the next argument that no option gives. A script may also give an argument in both ways, with
 * the same value; the word then fills nothing.
 */
#ifndef MAITRE_CLI_POSITIONS_H
#define MAITRE_CLI_POSITIONS_H

#include "client/cli/commands/cli_verbs.h"

#define CLI_POSITIONS_NAME_SIZE 64

enum cli_position { CLI_POSITION_ARGUMENT, CLI_POSITION_REPEATED, CLI_POSITION_SURPLUS };

/* Reads the option at cli->argv[*at], and leaves *at at its last word. Returns its value, or NULL if it has none. */
const char *cli_positions_option (
    const struct cli *cli, const struct codec_type *type, int *at, char name[CLI_POSITIONS_NAME_SIZE]);

/* Places the positional word cli->argv[at]. `arguments` is the rest of the verb's `words`, and is advanced. For
 * CLI_POSITION_ARGUMENT, `name` receives the field. */
enum cli_position cli_positions_word (const struct cli *cli, const struct codec_type *type, int at,
    const char **arguments, char name[CLI_POSITIONS_NAME_SIZE]);

#endif
