/* Checks the currencies that the amounts on a command line name. A request carries at most one currency, often none, so
 * the node cannot do this.
 *
 * Room: client/cli/requests. Both functions return CLI_OK, or an exit code after a complaint.
 */
#ifndef MAITRE_CURRENCY_CHECK_H
#define MAITRE_CURRENCY_CHECK_H

#include "client/cli/names/directory.h"

/* Notes the currency of an amount, if any. It must be that of the other amounts, and of the request if that has one. */
int currency_note (struct cli *cli, const json_t *request, const char *currency);

/* Compares the noted currency with that of what the request is about. The request's names must be resolved. */
int currency_check (struct directory *directory, const struct method *method, const json_t *request);

#endif
