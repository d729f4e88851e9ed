/* A read-only view of a state through which service_load decodes each offer and provider only once. The rules of a
 * booking load these several times, and a search applies the rules to dozens of offers.
 *
 * Module: node/services/base, pure; internal to the services. Ownership: a cache lives in the arena of its call.
 *
 * Invariants
 *   1. The state below does not change while the cache is used. A write through the view fails a check.
 *   2. Loaded records share their texts and arrays, so nobody may change those in place.
 */
#ifndef MAITRED_LEGACY_BASE_RECORD_CACHE_H
#define MAITRED_LEGACY_BASE_RECORD_CACHE_H

#include "node/legacy/base/service_call.h"

struct record_cache;

/* For service_load. False when the state is no such view or the record cannot be cached: the caller then loads it. */
bool record_cache_load (struct state *state, const struct key *key, const struct codec_type *type, void *value);

#endif
