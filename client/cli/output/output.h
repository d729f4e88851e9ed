/* Results and errors, as JSON or for people, and the exit codes that go with them. */
#ifndef MAITRE_CLI_OUTPUT_OUTPUT_H
#define MAITRE_CLI_OUTPUT_OUTPUT_H

#include "client/cli/base/cli.h"

/* ---- cli_output.c, cli_people.c */

/* One line on standard error, "maitre: ..."; returns exit_code. */
int cli_complain (int exit_code, const char *format, ...) __attribute__ ((format (printf, 2, 3)));
/* The exit code that goes with an answer. */
int cli_exit_of (enum maitre_status status, bool maybe_applied);
/* Says what failed (as JSON on standard output with --json) and returns the exit code. */
int cli_failed (const struct cli *cli, const struct maitre_error *error);
/* The same as the object that --json prints. */
json_t *cli_error_json (const struct maitre_error *error);
int cli_failed_reply (const struct cli *cli, const struct maitre_reply *reply);
/* Prints and frees one JSON object. */
void cli_print_json (json_t *object);
/* Prints an object for people: scalars as lines, arrays of objects as tables. */
void cli_print_people (const json_t *object);

/* A field's name for people: "created at" for created_ms, if its value is a time. */
const char *cli_spell_name (const char *name, const json_t *value, char out[64]);
/* The rows of an array of objects with their names as titles; `narrow` leaves out what only programs ask for. */
struct grid;
void cli_fill_grid (struct grid *grid, const json_t *rows, bool narrow);

#endif
