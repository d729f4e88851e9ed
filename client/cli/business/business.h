/* The commands for one provider as a whole. Thread safety: one thread. */
#ifndef MAITRE_CLI_BUSINESS_BUSINESS_H
#define MAITRE_CLI_BUSINESS_BUSINESS_H

#include "client/cli/base/cli.h"

/* business_changes.c */
int business_changes (struct cli *cli);
int business_undo (struct cli *cli);

/* business_data.c */
int business_resume (struct cli *cli);
int business_suspend (struct cli *cli);
int business_export (struct cli *cli);
int business_delete (struct cli *cli);

#endif
