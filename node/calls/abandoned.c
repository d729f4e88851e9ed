#include "node/calls/abandoned.h"

#include "node/calls/calls.h"

#define SWEEP_MS 20

/* A node's number is its own name, and is below all these. */
static uint64_t name_of (const struct front_client *client)
{
    return (uint64_t) (client->fd + 2) << 32 | client->generation;
}

static struct cancellation *slot_of (struct calls *calls, uint64_t sender, uint64_t call)
{
    return &calls->abandoned
                .cancellations[((sender * 31 + call) * UINT64_C (0x9e3779b97f4a7c15) >> 40) % CANCELLATIONS];
}

static void note (struct calls *calls, uint64_t sender, uint64_t call)
{
    *slot_of (calls, sender, call) = (struct cancellation){sender, call, calls->core->now_us};
}

void abandoned_by_client (struct calls *calls, const struct front_client *client, uint64_t call)
{
    if (client->generation != 0)
        note (calls, name_of (client), call);
}

void abandoned_by_peer (struct calls *calls, uint32_t node, uint64_t call)
{
    note (calls, node, call);
}

static bool is_cancelled (struct calls *calls, uint64_t sender, const struct call *call)
{
    const struct cancellation *found = slot_of (calls, sender, call->remote_call);
    return found->sender == sender && found->call == call->remote_call && found->at_us >= call->started_us;
}

static bool is_abandoned (struct calls *calls, const struct front *front, const struct call *call)
{
    if (call->write || call->method->class == METHOD_LOCAL)
        return false;
    if (call->source == CALL_CLIENT)
        return front_is_gone (front, &call->client) || is_cancelled (calls, name_of (&call->client), call);
    if (call->source == CALL_PEER)
        return is_cancelled (calls, call->peer_node, call);
    return call->source == CALL_PART && call->fanout == NULL; /* its list has ended */
}

void abandoned_sweep (struct calls *calls, const struct front *front)
{
    struct core *core = calls->core;
    if (core->now_ms < calls->abandoned.swept_ms + SWEEP_MS)
        return;
    calls->abandoned.swept_ms = core->now_ms;
    for (uint32_t i = 0, left = calls->used; i < core->config.limits.calls && left > 0; i++) {
        struct call *call = &calls->table[i];
        if (call->source == CALL_FREE)
            continue;
        left--;
        if (!is_abandoned (calls, front, call))
            continue;
        if (call->forwarded_to != 0)
            forward_cancel (calls, call);
        /* A new connection can be mistaken for the one that had its descriptor, so the answer asks for a retry. */
        call->abandoned = true;
        call_refuse (calls, call, STATUS_UNAVAILABLE, "LINK_LOST",
            "the read was cancelled, or its connection has ended; send it again if you need it", 0);
    }
    for (size_t i = 0; i < core->read_queue->count; i++)
        if (call_find (calls, core->read_queue->calls[i]->call.token) == NULL)
            core->read_queue->calls[i]->dropped = true;
}
