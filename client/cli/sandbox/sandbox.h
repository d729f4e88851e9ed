/* maitre sandbox: <maitre_sandbox.h> for programs in any language. client/manual/testing/sandbox.md is the manual. */
#ifndef MAITRE_CLI_SANDBOX_SANDBOX_H
#define MAITRE_CLI_SANDBOX_SANDBOX_H

#include "client/cli/base/cli.h"

/* ---- sandbox_verbs.c */

int cli_sandbox (struct cli *cli);

/* ---- sandbox_run.c */

/* Runs the words after "--" as a command in a new sandbox, and returns its exit code. */
int sandbox_run (struct cli *cli);

#endif
