/* What the rest of the services see of a provider that is being deleted (business/business_delete.c).
 *
 * Module: node/services/base/deleted, pure; internal to the services. Ownership: a view borrows the state below it.
 *
 * Invariants
 *   1. The ids of the provider and of its objects are marked in TABLE_DELETED for ever, so nothing gets them again.
 *   2. While they are being marked, writes that name one of them are refused, unless it is in the deletion's way.
 *   3. Once all are marked, a view hides every row that belongs to one (recount/tables.h). So the provider disappears
 *      in one entry, and no call or recount sees the steps in which its rows are removed.
 *   4. The check that comes before all this begins again after any event at the provider that may change its result.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_DELETED_DELETED_H
#define MAITRED_NODE_SERVICES_BASE_DELETED_DELETED_H

#include "node/services/base/service_call.h"

struct deleted_view {
    struct state state, *below;
    uint64_t hashes; /* of the ids whose rows it hides: most other rows pass without a look-up */
};

/* Returns the state to work on, which is `below` itself unless a provider is being deleted. */
struct state *deleted_view_open (struct deleted_view *view, struct state *below);

bool deleted_has (struct state *state, const struct id *id);

static inline uint64_t deleted_hash_bit (const struct id *id)
{
    return UINT64_C (1) << id_hash (id) % 61;
}

/* Whether the state is a view: a provider is being marked or swept. */
bool deleted_is_under_way (const struct state *state);

/* Removes the next hidden rows after *position from a view, and advances it. True when none is left. */
bool deleted_sweep (struct state *state, struct key *position);

#endif
