/* Asks each node for its own status. */
#include "client/cli/top/top.h"

static void ask_due (struct top_poll *poll);

static void answered (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct top_target *target = user;
    struct top_poll *poll = target->poll;
    (void) client;
    (void) call;
    target->busy = false;
    if (reply->status == MAITRE_CANCELLED)
        return;
    if (reply->status == MAITRE_UNAUTHENTICATED && target->with_token)
        poll->anonymous = target->due = true;
    else if (reply->status != MAITRE_OK || !overview_add (&poll->overview, bytes_of (reply->body.data, reply->body.len),
                                               cli_clock_ms (CLOCK_MONOTONIC)))
        poll->overview.sources[target - poll->targets].answers = false;
    ask_due (poll);
}

static void ask (struct top_poll *poll, uint32_t node)
{
    struct top_target *target = &poll->targets[node];
    if (!target->due || target->busy)
        return;
    uint8_t buffer[STATUS_REQUEST_ENCODED_MAX];
    struct bytes body = overview_request (buffer);
    struct maitre_call_options options = {
        .node = node, .deadline_ms = poll->wait_ms, .token = poll->anonymous ? "" : NULL};
    *target = (struct top_target){.poll = poll, .with_token = !poll->anonymous};
    target->busy = maitre_start (poll->client, "cluster.Status", (struct maitre_bytes){body.data, body.len}, &options,
                       answered, target, NULL) == MAITRE_OK;
    if (!target->busy)
        poll->overview.sources[node].answers = false;
}

static void ask_due (struct top_poll *poll)
{
    const struct status_reply *best = overview_best_reply (&poll->overview);
    if (best == NULL || !poll->overview.sources[best->node].answers)
        ask (poll, 0);
    for (size_t i = 0; best != NULL && i < best->nodes_count; i++)
        ask (poll, (uint32_t) best->nodes[i].node);
    for (uint32_t node = 1; node <= OVERVIEW_NODE_MAX; node++)
        if (poll->overview.sources[node]
                .answers) /* also a removed one, whose last reply would otherwise stay current */
            ask (poll, node);
}

void top_poll_start (struct top_poll *poll)
{
    for (size_t node = 0; node <= OVERVIEW_NODE_MAX; node++)
        poll->targets[node].due = true;
    ask_due (poll);
}
