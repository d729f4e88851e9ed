#include "client/chaos/history/opinions.h"

#include <stdio.h>
#include <string.h>

/* An observer whose opinion is the state in question, and one whose opinion is not; 0: there is none. */
struct witnesses {
    uint32_t agrees, differs;
};

void opinions_note (struct opinions *opinions, uint32_t observer, uint32_t node, enum script_member_state state)
{
    if (observer > SCRIPT_NODES_MAX || node > SCRIPT_NODES_MAX)
        return;
    opinions->states[observer][node] = state;
    opinions->passed[observer][node] |= (uint8_t) (1U << state);
}

static struct witnesses find_witnesses (
    const struct opinions *opinions, const struct script_gossip *gossip, uint32_t running)
{
    struct witnesses found = {0};
    for (uint32_t observer = SCRIPT_NODES_MAX; observer > 0; observer--) {
        if ((running >> observer & 1) == 0 || observer == gossip->node ||
            (gossip->observer != 0 && observer != gossip->observer))
            continue;
        bool has_passed = gossip->never && (opinions->passed[observer][gossip->node] >> gossip->state & 1) != 0;
        if (has_passed || opinions->states[observer][gossip->node] == gossip->state)
            found.agrees = observer;
        else
            found.differs = observer;
    }
    return found;
}

static void judge (const struct opinions *opinions, const struct script_gossip *gossip, struct witnesses witnesses,
    uint64_t at_ms, struct opinions_finding *finding)
{
    uint32_t against = gossip->never ? witnesses.agrees : witnesses.differs;
    struct timings_verdict *verdict = &finding->verdict;
    double at_s = (double) at_ms / 1000;
    finding->is_judged = true;
    verdict->result = against == 0 ? TIMINGS_PASSED : TIMINGS_FAILED;
    if (against != 0)
        (void) snprintf (verdict->detail, sizeof verdict->detail, "at %.3f s, node %u said that node %u is %s", at_s,
            against, gossip->node,
            script_member_state_names[gossip->never ? gossip->state : opinions->states[against][gossip->node]]);
    else
        (void) snprintf (verdict->detail, sizeof verdict->detail, "%s %.3f s",
            gossip->never ? "it did not say so in" : "it said so at", at_s);
}

void opinions_sample (struct opinions *opinions, const struct script *script, uint32_t running, uint64_t at_ms)
{
    for (uint32_t i = 0; i < script->expectations_count; i++) {
        const struct script_expectation *expectation = &script->expectations[i];
        struct opinions_finding *finding = &opinions->findings[i];
        if (expectation->kind != SCRIPT_GOSSIP || finding->is_final || at_ms < expectation->limit)
            continue;
        const struct witnesses witnesses = find_witnesses (opinions, &expectation->gossip, running);
        finding->is_final = expectation->gossip.never
                                ? witnesses.agrees != 0
                                : expectation->limit != 0 || (witnesses.agrees != 0 && witnesses.differs == 0);
        if (witnesses.agrees != 0 || witnesses.differs != 0)
            judge (opinions, &expectation->gossip, witnesses, at_ms, finding);
    }
    memset (opinions->passed, 0, sizeof opinions->passed);
}

struct timings_verdict opinions_check (const struct opinions *opinions, uint32_t expectation)
{
    if (opinions->findings[expectation].is_judged)
        return opinions->findings[expectation].verdict;
    return (struct timings_verdict){
        TIMINGS_NOTHING_TO_JUDGE, "the faults ended before that time, or no node that could say so was running"};
}
