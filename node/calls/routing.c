/* From a request to the shard that it belongs to: here, or on the node that leads it. */
#include <stdio.h>

#include "node/calls/calls.h"
#include "schemas/runtime/placement_hash.h"
#include "schemas/generated/common.h"

void call_refuse_body (struct calls *calls, struct call *call, const struct codec_error *error)
{
    char message[CODEC_PATH_SIZE + 160];
    snprintf (message, sizeof message, "%s%s%s: correct the request", error->path, error->path[0] == '\0' ? "" : " ",
        error->message);
    uint8_t body[REFUSAL_ENCODED_MAX];
    struct route_answer answer = {.status = STATUS_INVALID_ARGUMENT, .reason = "BAD_REQUEST", .message = message};
    struct refusal refusal = {.has_field = error->path[0] != '\0', .field = bytes_text (error->path)};
    size_t len;
    if (codec_encode (&refusal_type, &refusal, body, sizeof body, &len) == STATUS_OK)
        answer.body = bytes_of (body, len);
    calls->core->counters.invalid++;
    call_answer (calls, call, &answer);
}

static bool has_route (const struct method *method)
{
    return method->class == METHOD_WRITE || method->class == METHOD_READ;
}

/* Decodes into the node's arena; NULL after the call was refused. */
static void *decode_body (struct calls *calls, struct call *call, struct bytes body)
{
    struct core *core = calls->core;
    struct codec_error error;
    arena_reset (&core->arena);
    void *value = arena_alloc (&core->arena, call->method->request->size);
    maitre_assert (value != NULL);
    if (codec_decode (call->method->request, body, CODEC_LENIENT, &core->arena, value, &error) == STATUS_OK)
        return value;
    call_refuse_body (calls, call, &error);
    return NULL;
}

bool call_in_force (struct calls *calls, struct call *call, struct bytes body)
{
    uint64_t rules =
        calls->core->founding ? calls->core->config.newest_version : calls->core->rules; /* the shards know better */
    const struct method *method = call->method;
    if (method->rules <= rules && method->request->rules <= rules)
        return true;
    void *value = decode_body (calls, call, body);
    if (value == NULL)
        return false;
    (void) fanout_take_partial (method, value);
    if (method->rules <= rules && codec_within_rules (method->request, value, rules, NULL))
        return true;
    if (calls->core->upgrading)
        call_refuse (calls, call, STATUS_UNAVAILABLE, "NO_LEADER",
            "this node does not know yet which version the cluster has; send the same request id again", 50);
    else
        call_refuse (calls, call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING", SERVICES_UPGRADE_PENDING, 0);
    return false;
}

static void refuse_wrong_shard (struct calls *calls, struct call *call)
{
    calls->core->counters.wrong_shard++;
    call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "WRONG_SHARD",
        "the request id's placement hash is not that of what the request names; make the id from that hash", 0);
}

static bool settles_earlier_write (const struct call *call)
{
    uint32_t method = call->method->number;
    return shard_is_nodes_own (&call->principal) &&
           (method == METHOD_NUMBER_TXN_FOLLOW || method == METHOD_NUMBER_TXN_SETTLE ||
               method == METHOD_NUMBER_EVENTS_TELL || method == METHOD_NUMBER_PAY_REPORT);
}

/* The reserve of a full disk is also for the operator, who notes a backup or adds a node. */
static bool lacks_room (const struct core *core, const struct replica *replica, const struct method *method)
{
    return (core->disk_full || shard_lacks_room (replica->core, core->config.node)) &&
           (core->disk_exhausted || strncmp (method->name, "cluster.", strlen ("cluster.")) != 0);
}

void call_route_here (struct calls *calls, struct call *call, struct bytes body)
{
    struct core *core = calls->core;
    struct replica *replica = replica_of (core, call->shard);
    maitre_assert (replica != NULL);
    void *value = decode_body (calls, call, body);
    if (value == NULL)
        return;
    uint32_t hash;
    if (has_route (call->method) && services_route_binds (call->method, call->shard, core->rules)) {
        if (method_routing_hash (call->method, value, &hash) != STATUS_OK ||
            placement_shard (hash, core->config.shards) != call->shard) {
            refuse_wrong_shard (calls, call);
            return;
        }
    }
    size_t len;
    struct codec_error error;
    if (codec_encode_explained (call->method->request, value, core->encoded, CORE_PAGE_BYTES_MAX, &len, &error) !=
        STATUS_OK) {
        call_refuse_body (calls, call, &error);
        return;
    }
    if (call->write && core->closed[call->shard] && !settles_earlier_write (call)) {
        call_refuse (calls, call, STATUS_UNAVAILABLE, "SHARD_CLOSED",
            "the shard was recovered, and takes no writes until the operator runs maitre cluster open", 1000);
        return;
    }
    if (call->write && lacks_room (core, replica, call->method)) {
        call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "DISK_FULL",
            "the disks of the shard's nodes are nearly full; make room there, then send the same request id again",
            1000);
        return;
    }
    if (call->write && core->memory_full) {
        call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
            "the leader's memory is full until its state is written back; slow down and send the same request id again",
            100);
        return;
    }
    asks_pass_step (core, call->method, bytes_of (core->encoded, len), FAILPOINT_PARTICIPANT_PREPARE,
        FAILPOINT_PARTICIPANT_DECISION);
    core->counters.writes += call->write;
    core->counters.reads += !call->write;
    call->started = true;
    struct shard_event event = {.type = SHARD_EVENT_CALL,
        .call = {.token = call_token (calls, call),
            .method = call->method,
            .principal = call->principal,
            .request_id = call->request_id,
            .body = bytes_of (core->encoded, len),
            .deadline_ms = call->deadline_ms}};
    replica_step (core, replica, &event);
}

/* The shard that a call belongs to. False after the call was refused. */
static bool find_shard (struct calls *calls, struct call *call, struct bytes body)
{
    if (call->method->class == METHOD_SYSTEM_READ || call->method->class == METHOD_SYSTEM_WRITE) {
        call->shard = 0;
        return true;
    }
    uint32_t hash;
    if (!id_is_zero (&call->request_id)) {
        hash = id_hash (&call->request_id);
    } else {
        void *value = decode_body (calls, call, body);
        if (value == NULL)
            return false;
        if (method_routing_hash (call->method, value, &hash) != STATUS_OK) {
            refuse_wrong_shard (calls, call);
            return false;
        }
    }
    call->shard = placement_shard (hash, calls->core->config.shards);
    return true;
}

void call_refuse_leaderless (struct calls *calls, struct call *call, uint32_t retry_after_ms)
{
    char lost[200];
    snprintf (lost, sizeof lost,
        "shard %u is unavailable, because most of its nodes are down or cut off; send the same request id again when "
        "they are back",
        call->shard);
    call_refuse (calls, call, STATUS_UNAVAILABLE, "NO_LEADER",
        replica_majority_lost (calls->core, call->shard)
            ? lost
            : "the shard has no leader that can be reached now; send the same request id again",
        retry_after_ms);
}

void call_route (struct calls *calls, struct call *call, struct bytes body, uint32_t hops)
{
    struct core *core = calls->core;
    /* The shard of a part or of a forwarded call was found where it came from. */
    if (call->source == CALL_CLIENT && !find_shard (calls, call, body))
        return;
    struct replica *replica = replica_of (core, call->shard);
    struct route_request request = {
        .need = ROUTE_NEED_LEADER,
        .shard = call->shard,
        .hops = hops,
        .leads_here = replica != NULL && replica->leader_node == core->config.node,
        .replica_here = replica_knows_group (replica),
    };
    if (!request.leads_here && hops == 0 && forward_relay (calls, call, body))
        return;
    struct route_decision decision = route_decide (&core->map, core->config.node, &request);
    struct route_answer answer = {.status = STATUS_UNAVAILABLE};
    bool nobody = decision.verdict == ROUTE_UNAVAILABLE || (decision.verdict == ROUTE_NOT_LEADER && decision.node == 0);
    if (nobody && call_hold (calls, call, body, hops))
        return;
    switch (decision.verdict) {
    case ROUTE_ANSWER_HERE:
        call_route_here (calls, call, body);
        return;
    case ROUTE_FORWARD:
        if (forward_send (calls, call, body, decision.node, hops + 1)) {
            const struct route_shard *route = route_map_shard (&core->map, call->shard);
            call->forwarded_term = route->leader_node == decision.node ? route->leader_term : 0;
            return;
        }
        answer.reason = "LEADER_BUSY";
        answer.message = "the shard's leader does not take more calls now; send the same request id again";
        answer.retry_after_ms = CALL_RETRY_MS;
        break;
    case ROUTE_NOT_LEADER:
        if (call->source != CALL_PEER &&
            replica_majority_lost (core, call->shard)) { /* a peer corrects its hint first */
            call_refuse_leaderless (calls, call, ROUTE_RETRY_UNREACHABLE_MS);
            return;
        }
        answer.reason = "NOT_LEADER";
        answer.message = "another node leads the shard; send the same request id to the node that the reply names";
        answer.leader_node = decision.node;
        break;
    case ROUTE_UNAVAILABLE:
        call_refuse_leaderless (calls, call, decision.retry_after_ms);
        return;
    case ROUTE_UNKNOWN_SHARD:
        answer.status = STATUS_INVALID_ARGUMENT;
        answer.reason = "NO_SUCH_SHARD";
        answer.message = "the cluster has no such shard; cluster.Ring says how many there are";
        break;
    }
    call_answer (calls, call, &answer);
}
