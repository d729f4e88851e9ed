/* Prints the answer to any request, for people or for a spreadsheet. */
#ifndef MAITRE_CLI_COMMANDS_SHOW_REPLY_H
#define MAITRE_CLI_COMMANDS_SHOW_REPLY_H

#include "client/cli/names/directory.h"

/* Prints the answer to a request for people; false: this one has no words of its own. */
bool show_reply (struct directory *directory, const struct method *method, const json_t *request, const json_t *reply);

/* Prints the list that an answer has as CSV for a spreadsheet. Returns the exit code: CLI_USAGE when it has none. */
int show_csv (struct directory *directory, const struct method *method, const json_t *request, const json_t *reply);

#endif
