/* "tcp://HOST:PORT" taken apart and put together.
 *
 * Room: node/identity. Plain values. Thread safety: no shared state.
 */
#ifndef MAITRED_NODE_IDENTITY_ENDPOINT_H
#define MAITRED_NODE_IDENTITY_ENDPOINT_H

#include <stdint.h>

#define ENDPOINT_HOST_BYTES_MAX 80 /* so that scheme, brackets and port have room beside it */
#define ENDPOINT_TEXT_BYTES_MAX 96

enum endpoint_kind { ENDPOINT_IPV4, ENDPOINT_IPV6, ENDPOINT_NAME };

struct endpoint {
    char host[ENDPOINT_HOST_BYTES_MAX + 1]; /* an IPv6 address without its brackets */
    enum endpoint_kind kind;
    uint16_t port;
};

/* An address of either kind, in brackets or not, or a name. False: none of them. */
bool endpoint_take_host (const char *text, struct endpoint *endpoint);
/* "HOST" or "HOST:PORT"; without a port `port` stays as it was. */
bool endpoint_take_address (const char *text, struct endpoint *endpoint);
/* "tcp://HOST:PORT". */
bool endpoint_take (const char *text, struct endpoint *endpoint);
void endpoint_write (const struct endpoint *endpoint, char out[ENDPOINT_TEXT_BYTES_MAX + 1]);

#endif
