/* call.Outcome about a request id that may be of a write to the system shard. The id's hash names another shard too, so it is
 * fenced only if both have fenced it. */
#include "node/calls/flows_internal.h"

static void own_shard_answered (struct flow *flow)
{
    struct outcome_reply outcome;
    if (!flow_read (flow, &outcome_reply_type, &outcome))
        return;
    flow->written = false; /* a fence leaves no doubt that the client would have to resolve */
    if (outcome.state == OUTCOME_STATE_FENCED)
        flow_pass_to_system (flow, flow_finish);
    else
        flow_finish (flow);
}

void flow_outcome (struct flow *flow)
{
    flow_pass (flow, own_shard_answered);
}
