/* The memory for the bodies of photo uploads, and how it is shared between the addresses that send them.
 *
 * A body arrives before the cluster has checked the caller's token, so anybody can make the gateway hold one. Therefore
 * a full gateway refuses an upload of the address that holds the most, and not simply the upload that comes last.
 *
 * Not pure. Thread safety: none.
 *
 * Invariants
 *   1. gateway->upload_bytes is the sum of all exchanges' upload.bytes, and is at most 128 MiB.
 *   2. A sender exists while it has a body that is still arriving, and counts only such bodies. Only those are displaced.
 */
#ifndef MAITRED_ROUTER_GATEWAY_SERVER_UPLOADS_H
#define MAITRED_ROUTER_GATEWAY_SERVER_UPLOADS_H

#include "router/gateway/exchange/gateway.h"

/* Makes room for `len` more bytes of the body, and may refuse other uploads for that. False: this upload was refused,
 * and its body is freed. */
bool uploads_reserve (struct exchange *exchange, size_t len);

/* The body is complete, and keeps its memory until uploads_release. */
void uploads_received (struct exchange *exchange);

/* Frees the body of an upload. Does nothing for any other exchange, or a second time. */
void uploads_release (struct exchange *exchange);

#endif
