/* Joint bookings across shards: leads a command to the whole or to the right part, so that nobody types a part's id.
 * Thread safety: one thread. */
#ifndef MAITRE_CLI_REQUESTS_JOINT_H
#define MAITRE_CLI_REQUESTS_JOINT_H

#include "client/cli/names/directory.h"

/* A provider that has left and come back has several parts. The one with the highest rank is the present one. */
uint64_t joint_part_rank (const struct reservation *part);

/* Finds the part of this booking at the named provider, or else at one of the caller's. It leaves the last error of
 * the directory's client as it is. */
bool joint_find_part (const struct directory *directory, const struct id *whole, struct id *part);

/* After a refusal: true if the booking was not found, and the request now names the caller's part of it. */
bool joint_redirect (const struct directory *directory, json_t *request);

/* Completes a request whose names are resolved. Returns the exit code. */
int joint_prepare (struct directory *directory, const struct method *method, json_t *request);

/* Adds the receipts of the booking's parts to a reply of pay.Receipts. Returns the exit code. */
int joint_add_receipts (struct directory *directory, const json_t *request, json_t *reply);

#endif
