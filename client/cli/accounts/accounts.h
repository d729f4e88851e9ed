/* Commands about a user's account and personal data. Each returns the exit code. */
#ifndef MAITRE_CLI_ACCOUNTS_ACCOUNTS_H
#define MAITRE_CLI_ACCOUNTS_ACCOUNTS_H

#include "client/cli/base/cli.h"

int cli_reset_link (struct cli *cli);
int cli_person_export (struct cli *cli);
int cli_person_erase (struct cli *cli);

#endif
