#include "node/shard/compare_verdict.h"

#include "schemas/runtime/assert.h"

static size_t count_hash (const struct compare_vote *votes, size_t count, uint64_t hash)
{
    size_t equal = 0;
    for (size_t i = 0; i < count; i++)
        equal += votes[i].has_hash && votes[i].hash == hash;
    return equal;
}

static void choose_refill (const struct compare_vote *votes, size_t count, struct compare_verdict *verdict)
{
    for (size_t i = 0; i < count; i++) {
        if (verdict->differs[i] && (!verdict->has_refill || votes[i].leads)) {
            verdict->has_refill = true;
            verdict->refill = i;
        }
    }
    for (size_t i = 0; i < count; i++)
        if (!votes[i].has_hash || (!votes[i].trusted && i != verdict->refill))
            verdict->has_refill = false;
}

struct compare_verdict compare_verdict_of (const struct compare_vote *votes, size_t count)
{
    maitre_assert (count >= 1 && count <= RAFT_MEMBERS_MAX);
    if (count == 1)
        return (struct compare_verdict){.outcome = COMPARE_OUTCOME_ALONE};
    size_t hashes = 0, most = 0;
    uint64_t commonest = 0;
    for (size_t i = 0; i < count; i++) {
        size_t equal = votes[i].has_hash ? count_hash (votes, count, votes[i].hash) : 0;
        hashes += votes[i].has_hash;
        if (equal > most) {
            most = equal;
            commonest = votes[i].hash;
        }
    }
    if (most <= count / 2)
        return (struct compare_verdict){
            .outcome = most == hashes ? COMPARE_OUTCOME_INCOMPLETE : COMPARE_OUTCOME_NO_MAJORITY};
    struct compare_verdict verdict = {.outcome = most == hashes ? COMPARE_OUTCOME_EQUAL : COMPARE_OUTCOME_DIFFERS};
    for (size_t i = 0; i < count; i++)
        verdict.differs[i] = votes[i].has_hash && votes[i].hash != commonest;
    choose_refill (votes, count, &verdict);
    return verdict;
}
