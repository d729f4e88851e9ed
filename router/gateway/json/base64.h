/* base64url without padding (RFC 4648, section 5), as tokens and cookies have it.
 *
 * Room: router/gateway/json (libsodium). Thread safety: no shared state.
 */
#ifndef MAITRED_ROUTER_GATEWAY_BASE64_H
#define MAITRED_ROUTER_GATEWAY_BASE64_H

#include <jansson.h>

#include "schemas/runtime/arena.h"
#include "schemas/runtime/bytes.h"

/* NULL: no memory. */
json_t *base64_json (struct bytes in);

/* The bytes in the arena. False: not base64url, or no room. */
bool base64_read (struct bytes text, struct arena *arena, struct bytes *out);

#endif
