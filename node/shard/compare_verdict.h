/* What the hashes of a shard's voters say: which replicas differ, and which one may be refilled.
 *
 * Pure. No shared state.
 *
 * Invariants
 *   1. A replica differs only if it reports its own fault, or if the operator keeps a replica with another hash. A majority
 *      proves nothing, because a replica that was filled by a snapshot has its leader's rows, right or wrong.
 *   2. A voter without a hash never differs.
 *   3. At most one replica is refilled, and only if every voter has a hash and all the others are trusted. A replica that is
 *      being refilled has no hash or is not trusted, so two are never refilled at once.
 *   4. Nothing is refilled while the leader differs, because it would fill the others with its own rows, or while replicas
 *      without a fault disagree.
 */
#ifndef MAITRED_NODE_SHARD_COMPARE_VERDICT_H
#define MAITRED_NODE_SHARD_COMPARE_VERDICT_H

#include "node/raft/raft.h"
#include "schemas/generated/compare.h"

struct compare_vote {
    bool has_hash;
    bool trusted; /* not suspect */
    bool leads;
    bool is_faulty; /* it has failed a check of its own; the hash means nothing */
    bool is_kept;   /* the operator has chosen it */
    uint64_t hash;
};

struct compare_verdict {
    enum compare_outcome outcome;
    bool differs[RAFT_MEMBERS_MAX]; /* by position in the votes */
    bool has_refill;
    size_t refill; /* a position */
};

/* `votes` has one element for each voter of the shard. */
struct compare_verdict compare_verdict_of (const struct compare_vote *votes, size_t count);

#endif
