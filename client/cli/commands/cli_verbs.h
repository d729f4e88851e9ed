/* The tables of commands and verbs, how one is run, and their help.
 *
 * Room: client/cli/commands. Thread safety: immutable data.
 */
#ifndef MAITRE_CLI_VERBS_H
#define MAITRE_CLI_VERBS_H

#include "client/cli/base/cli.h"
#include "client/formats/json_value.h"

struct verb {
    const char *group, *name; /* the name may have two words */
    uint32_t method;
    const char *words; /* see cli_verbs.c */
    const char *make;  /* NULL: nothing is made */
    const char *summary, *example;
    int (*run) (struct cli *cli); /* what is more than one call; method is 0 */
};

extern const struct verb verbs[];
extern const size_t verbs_count;

/* Calls with the JSON request, whose names and dates it resolves when it came from a verb (not NULL), and prints. Takes the reference to
 * request. Returns the exit code. */
int cli_invoke (struct cli *cli, const struct method *method, json_t *request, const struct verb *verb);

/* ---- cli_run.c */

int cli_verb (struct cli *cli, const char *group); /* cli->argv[0] is the verb */
int cli_call (struct cli *cli);
int cli_methods (struct cli *cli);
int cli_pay_stuck (struct cli *cli);
int cli_units_add (struct cli *cli);

/* ---- cli_prices.c */

int cli_rate_plan (struct cli *cli);
int cli_extra (struct cli *cli);
int cli_change_tax (struct cli *cli);
int cli_occupancy (struct cli *cli);
int cli_terms (struct cli *cli);
int cli_use (struct cli *cli);
int cli_group_rule (struct cli *cli);
int cli_party_price (struct cli *cli);
int cli_shift (struct cli *cli);

/* Takes the options that apply to all items of a request of this type, and returns them; a charge's price goes into the
 * request. NULL after a complaint. */
json_t *cli_prices_take (struct cli *cli, const struct codec_type *type, json_t *request);
/* Gives those options to the request's items. */
void cli_prices_give (json_t *choices, json_t *request);
void cli_prices_help (const struct codec_type *type, bool with_heading);

/* ---- main.c */

/* A group of commands: `maitre NAME ...`. */
struct cli_command {
    const char *name;
    const char *summary;
    int (*run) (struct cli *cli);
    const char *users; /* begins a section of the help: who uses this command and those after it */
};

extern const struct cli_command cli_commands[];
extern const size_t cli_commands_count;
/* Runs the command that the words begin with. */
int cli_dispatch (struct cli *cli);

/* ---- cli_help.c, cli_verb_help.c, cli_manual.c, cli_complete.c */

void cli_help_group (const char *group, bool to_stderr);
void cli_help_verb (const struct verb *verb);
void cli_usage (FILE *out);
/* Prints the help that the words ask for, folded to the terminal. */
int cli_show_help (struct cli *cli);
/* What --help says about the command of these words, on the heap. */
char *cli_help_text (int argc, char *const argv[]);
int cli_manual (struct cli *cli);
int cli_completion (struct cli *cli);
/* Prints what the last of the words of a command line may become, a line each. */
int cli_complete (int argc, char *const argv[]);

/* "19%" in hundredths of a percent. NULL after a complaint about `what`. */
json_t *cli_read_rate (const char *what, const char *word);

#endif
