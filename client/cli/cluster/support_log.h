/* Reduces log output to what may go into a support bundle. Thread safety: nothing is shared.
 *
 * Invariants
 *   1. Only lines of a known form are kept: the JSON lines of nodes, gateways and workers, a node's last words, and systemd's
 *      reports about these services.
 *   2. Of an event of a gateway or worker, only the template is kept (router/program/program_log.h), because the variable
 *      parts may quote an outside service.
 *   3. As a second line of defence, a word that looks like an e-mail address, a token or a key is removed everywhere.
 */
#ifndef MAITRE_CLI_CLUSTER_SUPPORT_LOG_H
#define MAITRE_CLI_CLUSTER_SUPPORT_LOG_H

#include <stdio.h>

/* Copies `in` to `out`, and returns how many lines it left out. */
size_t support_log_filter (FILE *in, FILE *out);

#endif
