/* Webhooks and the worker's tasks, for people. */
#ifndef MAITRE_CLI_TASKS_SHOW_TASKS_H
#define MAITRE_CLI_TASKS_SHOW_TASKS_H

#include "client/cli/names/directory.h"

/* Prints an answer. Returns false if it is about something else. */
bool show_tasks (struct directory *directory, const struct method *method, const json_t *reply);

/* Prints "label: value", indented and folded; nothing if the value is empty. */
void show_tasks_field (const char *label, struct bytes value);

#endif
