/* Entity tags as they come back through a proxy. One that compresses turns "7" into W/"7" or "7-gzip". Pure. */
#ifndef MAITRED_ROUTER_GATEWAY_EXCHANGE_ETAG_H
#define MAITRED_ROUTER_GATEWAY_EXCHANGE_ETAG_H

#include <stdint.h>

/* Whether If-None-Match names this tag of the gateway's. `header` may be NULL, and `tag` empty. */
bool etag_is_listed (const char *header, const char *tag);

/* The version that If-Match names; 0 unless it is one tag with a version. */
uint64_t etag_version (const char *header);

#endif
