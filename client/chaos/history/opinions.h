/* What each node's gossip says about the others, and the expectations that depend on it. Real and simulated runs share
 * it.
 *
 * Pure. Not thread-safe. Opinions that are all zero are empty.
 */
#ifndef MAITRED_CLIENT_CHAOS_OPINIONS_H
#define MAITRED_CLIENT_CHAOS_OPINIONS_H

#include "client/chaos/history/timings.h"
#include "client/chaos/script/script.h"

struct opinions {
    /* By observer, then by the node that it is about. */
    enum script_member_state states[SCRIPT_NODES_MAX + 1][SCRIPT_NODES_MAX + 1];
    uint8_t passed[SCRIPT_NODES_MAX + 1][SCRIPT_NODES_MAX + 1]; /* a bit for each state since the last sample */
    struct opinions_finding {
        bool is_judged, is_final;
        struct timings_verdict verdict;
    } findings[SCRIPT_EXPECTATIONS_MAX];
};

void opinions_note (struct opinions *opinions, uint32_t observer, uint32_t node, enum script_member_state state);
/* Compares the opinions of the set of `running` nodes with the expectations, at that time after zero. */
void opinions_sample (struct opinions *opinions, const struct script *script, uint32_t running, uint64_t at_ms);
struct timings_verdict opinions_check (const struct opinions *opinions, uint32_t expectation);

#endif
