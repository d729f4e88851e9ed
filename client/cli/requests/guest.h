/* Guests without an account, whom a desk names with --for.
 *
 * Module: client/cli/requests.
 */
#ifndef MAITRE_CLI_REQUESTS_GUEST_H
#define MAITRE_CLI_REQUESTS_GUEST_H

#include <jansson.h>

#include "client/cli/requests/cli_json.h"

/* A new customer id, so that two guests with one name are two guests. A repeated command (--request-id) gets the same. */
struct maitre_id guest_new_id (const struct seed *seed);

/* Puts the name into the request's contact, and a new guest into `customer` unless it names one. Returns an exit code. */
int guest_add (json_t *request, const char *name, const struct seed *seed);

/* True when a cluster before version 3 has refused the last call, which had a contact. */
bool guest_contact_is_refused (const struct maitre *client);

/* Moves the name from the request's contact into its note. False, with no change, if the contact has more than a name. */
bool guest_move_to_note (json_t *request);

#endif
