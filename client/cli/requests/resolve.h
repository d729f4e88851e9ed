/* Names and dates of a request as ids and numbers, which only the cluster knows.
 *
 * Room: client/cli/requests.
 */
#ifndef MAITRE_RESOLVE_H
#define MAITRE_RESOLVE_H

#include "client/cli/names/directory.h"

/* Changes the request (JSON of the type) in place: names of providers, offers, guests and API keys become ids, dates the buckets of their
 * offers. What is an id or a number already costs no question. `made` is a verb's field whose id the request gives itself (cli_verbs.c), or NULL.
 * CLI_OK, else an exit code after a complaint. */
int resolve_request (struct directory *directory, const struct codec_type *type, json_t *request, const char *made);

#endif
