/* maitre chaos: its help, and starting the program of the package maitred-testing that does the work.
 */
#ifndef MAITRE_CLI_CHAOS_H
#define MAITRE_CLI_CHAOS_H

#include "client/cli/base/cli.h"

int cli_chaos (struct cli *cli);

#endif
