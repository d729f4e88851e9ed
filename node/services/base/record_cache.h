/* A read-only view of a state through which service_load decodes each offer and provider only once. The rules of a
 * booking load these several times, and a search applies the rules to dozens of offers.
 *
 * Module: node/services/base, pure; internal to the services. Ownership: a cache owns no memory but its own block.
 *
 * Invariants
 *   1. The offers and providers below do not change while the cache lives. A write through the view fails a check.
 *   2. Loaded records share their texts and arrays, so nobody may change those in place.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_RECORD_CACHE_H
#define MAITRED_NODE_SERVICES_BASE_RECORD_CACHE_H

#include "node/services/base/service_call.h"

#define RECORD_CACHE_BYTES ((size_t) 264 * 1024)

struct record_cache;

/* In the arena of the call, or at the start of RECORD_CACHE_BYTES of the caller's. */
struct record_cache *record_cache_new (struct service_call *call);
struct record_cache *record_cache_init (void *memory);

/* Whether it caches the rows of this table. */
bool record_cache_takes (uint8_t table);

/* Whether a record could not be cached. */
bool record_cache_is_full (const struct record_cache *self);

/* The view of this state, until the next call. One cache can serve several shards, because an id has one shard. */
struct state *record_cache_over (struct record_cache *self, struct state *below);

/* For service_load. False when the state is no such view or the record cannot be cached: the caller then loads it. */
bool record_cache_load (struct state *state, const struct key *key, const struct codec_type *type, void *value);

#endif
