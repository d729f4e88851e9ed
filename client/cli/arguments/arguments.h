/* Takes options out of the command line, wherever they stand. */
#ifndef MAITRE_CLI_ARGUMENTS_ARGUMENTS_H
#define MAITRE_CLI_ARGUMENTS_ARGUMENTS_H

#include "client/cli/base/cli.h"

/* Takes `--name VALUE` or `--name=VALUE` out of cli->argv; NULL when it is not there. Complaints go to *bad. */
const char *cli_take (struct cli *cli, const char *name, bool *bad);
/* Takes all its occurrences. The last one counts, with a warning if it differs. */
const char *cli_take_last (struct cli *cli, const char *name, bool *bad);
bool cli_take_flag (struct cli *cli, const char *name);
/* A number within bounds; fallback when the option is not given. */
uint64_t cli_take_number (struct cli *cli, const char *name, uint64_t fallback, uint64_t min, uint64_t max, bool *bad);
/* A time such as 90s, 15m, 2h or 7d, in milliseconds. */
uint64_t cli_take_duration_ms (struct cli *cli, const char *name, uint64_t fallback_ms, uint64_t max_ms, bool *bad);

/* Takes --for NAME, for whom something is booked, into cli->guest; false after a complaint. */
bool cli_take_guest (struct cli *cli);

#endif
