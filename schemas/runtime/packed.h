/* A packed message: the headers and bodies of several calls or replies in one frame, each as a CBOR byte string
 * (schemas/wire.cddl). ZeroMQ allocates and encrypts each frame by itself, which costs more than a small read does.
 *
 * Module: schemas/runtime, pure.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_PACKED_H
#define MAITRED_SCHEMAS_RUNTIME_PACKED_H

#include "schemas/runtime/bytes.h"

#define PACKED_CALLS_MAX 32
#define PACKED_OVERHEAD_MAX 10 /* bytes for each call */

/* Writes one call or reply, and returns its length. */
size_t packed_put (uint8_t *out, struct bytes header, struct bytes body);
/* Takes the first one from the front of *rest. False if there is none, or it is malformed. */
bool packed_take (struct bytes *rest, struct bytes *header, struct bytes *body);
/* Whether the frame consists of 1 to PACKED_CALLS_MAX of them. A header is a map, so it never does. */
bool packed_is_valid (struct bytes frame);

#endif
