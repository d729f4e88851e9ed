/* Commands for named rooms and tables, and the plan. Functions that return an int return the exit code. */
#ifndef MAITRE_CLI_UNITS_UNITS_H
#define MAITRE_CLI_UNITS_UNITS_H

#include "client/cli/names/directory.h"
#include "client/cli/output/grid.h"

/* Makes the request of `maitre units add`. *request stays NULL after help or a complaint. */
int units_add_request (struct cli *cli, json_t **request);

/* Whether units_fill_request finds this required field when it is not given. */
bool units_finds_field (const struct method *method, const char *field);

/* Adds the provider, or the named unit's offer, to a units.* request. It leaves other requests alone. */
int units_fill_request (struct directory *directory, const struct method *method, json_t *request);

/* Prints an answer for people. Returns false if it is not about units. */
bool show_units (struct directory *directory, const struct method *method, const json_t *reply);
/* False if the reply is not a list of units. */
bool units_fill_csv (struct grid *grid, struct directory *directory, const struct method *method, const json_t *reply);

/* Prints all pages of a plan, in 80 columns. */
void show_plan (struct directory *directory, const json_t *reply);

#endif
