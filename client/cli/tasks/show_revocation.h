/* The answer to the revocation of an API key, for people: what became of its webhooks and calendar links. */
#ifndef MAITRE_CLI_TASKS_SHOW_REVOCATION_H
#define MAITRE_CLI_TASKS_SHOW_REVOCATION_H

#include "client/cli/names/directory.h"

/* Prints an answer. Returns false if it is about something else. */
bool show_revocation (struct directory *directory, const struct method *method, const json_t *reply);

/* The exit code: a failure if a hand-over was asked for, and some link may not have been handed over. */
int revocation_verdict (const json_t *request, const json_t *reply);

#endif
