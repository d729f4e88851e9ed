/* maitre snapshot: saves, verifies and restores backups. Each function returns the exit code. */
#ifndef MAITRE_CLI_BACKUP_BACKUP_H
#define MAITRE_CLI_BACKUP_BACKUP_H

#include "client/cli/base/cli.h"

int cli_snapshot (struct cli *cli);
int cli_snapshot_save (struct cli *cli);

#endif
