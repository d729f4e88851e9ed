#include "node/shard/compare_verdict.h"

#include "schemas/runtime/assert.h"

static bool is_verified (const struct compare_vote *vote)
{
    return vote->has_hash && !vote->is_faulty;
}

static void choose_refill (const struct compare_vote *votes, size_t count, struct compare_verdict *verdict)
{
    for (size_t i = 0; i < count && !verdict->has_refill; i++) {
        verdict->has_refill = verdict->differs[i];
        verdict->refill = i;
    }
    for (size_t i = 0; i < count; i++)
        if (!votes[i].has_hash || (!votes[i].trusted && i != verdict->refill) ||
            (votes[i].leads && verdict->differs[i]))
            verdict->has_refill = false;
}

struct compare_verdict compare_verdict_of (const struct compare_vote *votes, size_t count)
{
    maitre_assert (count >= 1 && count <= RAFT_MEMBERS_MAX);
    if (count == 1)
        return (struct compare_verdict){.outcome = COMPARE_OUTCOME_ALONE};
    const struct compare_vote *witness = NULL;
    for (size_t i = 0; i < count; i++)
        if (is_verified (&votes[i]) && (witness == NULL || votes[i].is_kept))
            witness = &votes[i];
    struct compare_verdict verdict = {0};
    size_t hashes = 0, differing = 0, dissenting = 0;
    for (size_t i = 0; i < count; i++) {
        bool dissents = is_verified (&votes[i]) && votes[i].hash != witness->hash;
        verdict.differs[i] = (votes[i].has_hash && votes[i].is_faulty) || (dissents && witness->is_kept);
        hashes += votes[i].has_hash;
        differing += verdict.differs[i];
        dissenting += dissents && !witness->is_kept;
    }
    if (dissenting > 0 || differing == count)
        verdict.outcome = COMPARE_OUTCOME_NO_MAJORITY;
    else if (differing > 0)
        verdict.outcome = COMPARE_OUTCOME_DIFFERS;
    else
        verdict.outcome = hashes > count / 2 ? COMPARE_OUTCOME_EQUAL : COMPARE_OUTCOME_INCOMPLETE;
    if (verdict.outcome == COMPARE_OUTCOME_DIFFERS)
        choose_refill (votes, count, &verdict);
    return verdict;
}
