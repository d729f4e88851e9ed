/* Fair shares of what a shard stores for all of its callers (client/manual/operators/overload.md).
 *
 * Module: node/services/frame/share, pure. One thread at a time. Only the leader uses it, between the trial run of a write and
 * its proposal. The cost of a write is read from what the trial changed, so a new handler cannot forget it.
 *
 * Invariants
 *   1. Nothing here writes to the state or influences how an entry is applied.
 *   2. A write that stores nothing, such as a replay, is never refused.
 *   3. A caller is never refused for the use of another holder. A full ledger forgets its lightest users.
 */
#ifndef MAITRED_NODE_SERVICES_SHARE_SHARE_H
#define MAITRED_NODE_SERVICES_SHARE_SHARE_H

#include "node/services/services.h"

#define SHARE_SETS 64
#define SHARE_SET_SIZE 8

/* A token bucket, kept as the time at which it is full again. */
struct share_bucket {
    struct id holder;
    uint8_t holder_kind, resource;
    uint64_t full_at_us;
};

/* Begins zeroed, and owns nothing. */
struct share_ledger {
    struct share_bucket sets[SHARE_SETS][SHARE_SET_SIZE];
};

/* A write after its trial run. Everything is borrowed. */
struct share_trial {
    const struct services_config *config;
    struct state *before, *after;
    struct arena *arena; /* empty */
    const struct method *method;
    struct principal principal;
    struct bytes body;
    bool succeeded;
    uint64_t now_ms; /* monotonic */
};

/* Operators, nodes and API keys for all providers act for everybody, so they have no share. */
bool share_is_exempt (const struct principal *principal);

/* Charges the write to its caller, who is not exempt. Returns false, with a refusal of static texts, if the caller has
 * used up a share. */
bool share_admit (struct share_ledger *ledger, const struct share_trial *trial, struct services_reply *refusal);

#endif
