/* Idempotency-Key: the same key over any gateway is the same request, for a day (draft-ietf-httpapi-idempotency-key-header).
 *
 * Room: router/gateway/api. The cluster keeps the key (call.TakeKey): whoever comes with it first leaves a request id there, and the write and what it
 * makes get ids that derive from it. So a gateway that dies in between, or is asked again, changes nothing.
 */
#ifndef MAITRED_ROUTER_GATEWAY_ONCE_H
#define MAITRED_ROUTER_GATEWAY_ONCE_H

#include "router/gateway/exchange/gateway.h"

#define ONCE_KEY_MAX 255

/* Reads the header's value: a quoted string by the draft, bare by habit. False: it is empty or too long. */
bool once_open (struct once *once, const char *text);

/* Takes the exchange's key for `request`, the contract's struct, and goes on by api_go_on's steps. scratch: room for one of its fields. False: a
 * field is out of its bounds, and nothing was taken. */
bool once_take (struct exchange *exchange, const void *request, uint8_t *scratch, size_t scratch_size);

/* The exchange is answered: nobody waits for it. */
void once_end (struct exchange *exchange);

/* Ids that derive from the key: of the write, and of what it makes. */
enum once_id { ONCE_WRITE, ONCE_MADE };
uint64_t once_random (const struct once *once, enum once_id which);

#endif
