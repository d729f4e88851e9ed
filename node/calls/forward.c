/* A call crosses to the shard's leader at most once, or around a broken link; its reply comes back the same way. */
#include "node/calls/calls.h"
#include "node/services/actor.h"

#define FORWARD_CALL_HEAD_BYTES 128
#define FORWARD_REPLY_HEAD_BYTES 640
#define RELAYS_MAX 2 /* a connected majority is one link away from every leader */

static bool send_call (struct core *core, uint32_t node, const struct forward_call *forward)
{
    size_t size = forward->body.len + FORWARD_CALL_HEAD_BYTES, len;
    uint8_t *room = transport_reserve (core->transport, node, TRANSPORT_NOW, TRANSPORT_CALLS, size);
    if (room == NULL || codec_encode (&forward_call_type, forward, room, size, &len) != STATUS_OK)
        return false;
    transport_commit (core->transport, len);
    return true;
}

void forward_cancel (struct calls *calls, const struct call *call)
{
    /* An older node answers this health check, and the answer finds no call. */
    struct forward_call forward = {.call = call_token (calls, call),
        .method = METHOD_NUMBER_HEALTH_CHECK,
        .actor = {.kind = PRINCIPAL_KIND_ANONYMOUS},
        .hops = 1,
        .body = BYTES_LITERAL ("\xa0")};
    (void) send_call (calls->core, call->forwarded_to, &forward);
}

static bool send_to (
    struct calls *calls, struct call *call, struct bytes body, uint32_t node, uint32_t hops, uint32_t relays)
{
    struct core *core = calls->core;
    if (body.len > CALL_BODY_BYTES_MAX || failpoint (FAILPOINT_SEND_CALL_BEFORE))
        return false;
    struct forward_call forward = {
        .call = call_token (calls, call),
        .method = call->method->number,
        .shard = call->shard,
        .actor = actor_of (&call->principal),
        .has_request_id = !id_is_zero (&call->request_id),
        .request_id = call->request_id,
        .remaining_ms = call_remaining_ms (core, call),
        .hops = hops,
        .body = body,
        .has_relays = relays > 0,
        .relays = relays,
    };
    if (!send_call (core, node, &forward))
        return false;
    failpoint_pass (FAILPOINT_SEND_CALL_AFTER);
    call->forwarded_to = node;
    call->started = true;
    core->counters.forwarded_out++;
    return true;
}

bool forward_send (struct calls *calls, struct call *call, struct bytes body, uint32_t node, uint32_t hops)
{
    return send_to (calls, call, body, node, hops, 0);
}

bool forward_relay (struct calls *calls, struct call *call, struct bytes body)
{
    const struct core *core = calls->core;
    const struct route_shard *route = route_map_shard (&core->map, call->shard);
    if (route == NULL || !core->links[route->leader_node].is_broken || call->relays == RELAYS_MAX)
        return false;
    uint32_t relay = 0;
    uint64_t least = UINT64_MAX;
    for (uint32_t i = 0; i < route->replicas_count; i++) { /* equal ones take turns */
        uint32_t node = route->replicas[(i + core->now_us) % route->replicas_count].node;
        const struct leadership_node *seen = &core->leadership.nodes[node];
        uint64_t cost = (uint64_t) seen->network_ms + seen->broken_links;
        if (node == core->config.node || node == call->peer_node || seen->is_unreachable || cost >= least)
            continue;
        relay = node;
        least = cost;
    }
    return relay != 0 && send_to (calls, call, body, relay, 1, call->relays + 1U);
}

void forward_reply (struct core *core, uint32_t node, uint64_t remote_call, const struct route_answer *answer)
{
    struct forward_reply reply;
    route_answer_told (answer, remote_call, &reply);
    size_t size = answer->body.len + FORWARD_REPLY_HEAD_BYTES, len;
    if (failpoint (FAILPOINT_SEND_ANSWER_BEFORE))
        return;
    uint8_t *room = size > TRANSPORT_ITEM_BYTES_MAX
                        ? NULL
                        : transport_reserve (core->transport, node, TRANSPORT_NOW, TRANSPORT_REPLIES, size);
    /* Without room the other side learns it from the broken link, or from its deadline. */
    if (room != NULL && codec_encode (&forward_reply_type, &reply, room, size, &len) == STATUS_OK)
        transport_commit (core->transport, len);
    failpoint_pass (FAILPOINT_SEND_ANSWER_AFTER);
}

static void answer_peer (void *asker, struct call *call, const struct route_answer *answer)
{
    struct calls *calls = asker;
    forward_reply (calls->core, call->peer_node, call->remote_call, answer);
}

struct call *forward_taken (struct calls *calls, uint32_t node, uint64_t remote_call)
{
    struct call *call = call_new (calls, CALL_PEER, answer_peer, calls);
    if (call == NULL)
        return NULL;
    call->peer_node = node;
    call->remote_call = remote_call;
    return call;
}

void forward_reply_received (struct calls *calls, uint32_t node, struct bytes item)
{
    struct core *core = calls->core;
    struct forward_reply reply;
    if (failpoint (FAILPOINT_RECEIVE_ANSWER))
        return;
    if (codec_decode (&forward_reply_type, item, CODEC_STRICT, NULL, &reply, NULL) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    struct call *call = call_find (calls, reply.call);
    if (call == NULL || call->forwarded_to != node)
        return; /* answered meanwhile: its deadline passed or the link broke */
    struct route_answer_texts texts;
    struct route_answer answer;
    route_answer_heard (&reply, &texts, &answer);
    route_answer_learn (&core->map, call->shard, node, call->forwarded_term, &answer);
    if (answer.reason != NULL && strcmp (answer.reason, "NOT_LEADER") == 0 && replica_majority_lost (core, call->shard))
        call_refuse_leaderless (calls, call, ROUTE_RETRY_UNREACHABLE_MS);
    else
        call_answer (calls, call, &answer);
}
