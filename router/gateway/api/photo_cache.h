/* The files of the photos that this gateway served last, so that a popular photo is not read from a node again and again.
 *
 * An id names one file for ever, so an entry is never out of date. Whether the photo still exists is not known here: each
 * request asks the cluster that. Ownership: a file is counted by reference, and all responses share its bytes.
 */
#ifndef MAITRED_ROUTER_GATEWAY_API_PHOTO_CACHE_H
#define MAITRED_ROUTER_GATEWAY_API_PHOTO_CACHE_H

#include "router/gateway/exchange/gateway.h"

struct photo_file {
    struct gateway *gateway;
    struct photo_file *next;  /* in the cache, used longer ago; or among the files that are being loaded */
    struct exchange *waiting; /* for it to be loaded by another exchange */
    struct id id;
    size_t references, size;
    uint8_t data[];
};

/* A file to be filled, with one reference. NULL when too many bytes of photos are being read and sent. */
struct photo_file *photo_cache_new_file (struct gateway *gateway, const struct id *id, size_t size);

/* The file, if it is being filled; otherwise NULL. Borrowed. */
struct photo_file *photo_cache_loading (struct gateway *gateway, const struct id *id);

/* Must follow each photo_cache_new_file. Keeps a file that is `filled`, and drops those that were used longest ago. */
void photo_cache_loaded (struct photo_file *file, bool filled);

/* A new reference to a cached file; NULL if it is not cached. */
struct photo_file *photo_cache_find (struct gateway *gateway, const struct id *id);

/* Drops a reference. The argument is a struct photo_file or NULL; libmicrohttpd calls this when a response is sent. */
void photo_cache_release (void *file);

void photo_cache_close (struct gateway *gateway);

#endif
