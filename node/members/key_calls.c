/* cluster.ChangeKeys: what an administrator says of keys and secrets. */
#include "node/members/membership.h"

static void refuse (
    struct membership *membership, struct call *call, enum status status, const char *reason, const char *text)
{
    call_refuse (membership->calls, call, status, reason, text, 0);
}

static void refuse_as (struct membership *membership, struct call *call, enum keyring_verdict verdict)
{
    const struct keyring_objection *objection = keyring_objection (verdict);
    refuse (membership, call, objection->status, objection->reason, objection->message);
}

static void answer (struct membership *membership, struct call *call, uint64_t number)
{
    struct change_keys_reply reply = {.number = number};
    call_answer_value (membership->calls, call, &reply);
}

/* ---- through the system shard */

static void changed (void *asker, struct call *own, const struct route_answer *said)
{
    struct membership *membership = asker;
    struct core *core = membership->core;
    struct change_keyring_reply reply;
    struct call *call = call_find (membership->calls, membership->keyring.client_call);
    (void) own;
    membership->keyring.client_call = 0;
    if (call == NULL)
        return; /* its time was over */
    arena_reset (&core->arena);
    if (said->status != STATUS_OK)
        call_answer (membership->calls, call, said);
    else if (codec_decode (&change_keyring_reply_type, said->body, CODEC_STRICT, &core->arena, &reply, NULL) ==
             STATUS_OK)
        answer (membership, call, reply.number);
}

/* One change at a time. False: the call is refused. */
static bool admit (struct membership *membership, struct call *call)
{
    struct keyring_state *state = &membership->keyring;
    if (state->client_call != 0 && call_find (membership->calls, state->client_call) != NULL) {
        call_refuse (membership->calls, call, STATUS_UNAVAILABLE, "KEYS_CHANGE",
            "this node is about another change of keys: try again", 100);
        return false;
    }
    state->client_call = call_token (membership->calls, call);
    state->waits_for_disk = false;
    return true;
}

static void propose (
    struct membership *membership, struct call *call, const struct change_keyring_request *request, call_answered *done)
{
    if (keyring_tell (membership, request, done, call_remaining_ms (membership->core, call)))
        return;
    membership->keyring.client_call = 0;
    call_refuse (membership->calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
        "this node has as many calls in flight as it may; slow down", 10);
}

static void change (struct membership *membership, struct call *call, const struct change_keyring_request *request)
{
    if (admit (membership, call))
        propose (membership, call, request, changed);
}

/* ---- a node's key */

/* A shard that has no majority without the node could not even take this back. */
static bool others_suffice (const struct core *core, uint32_t node)
{
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct route_shard *route = route_map_shard (&core->map, shard);
        uint32_t voters = 0, left = 0;
        bool votes = false;
        for (uint32_t i = 0; i < route->replicas_count; i++) {
            const struct route_replica *replica = &route->replicas[i];
            voters += !replica->learns;
            votes = votes || (replica->node == node && !replica->learns);
            left += !replica->learns && replica->node != node &&
                    (replica->node == core->config.node || core->map.link_up[replica->node]);
        }
        if (votes && left <= voters / 2)
            return false;
    }
    return true;
}

static void forbid (struct membership *membership, struct call *call, const struct change_keys_request *request)
{
    struct core *core = membership->core;
    uint32_t node = (uint32_t) request->node;
    bool ends = request->word == KEY_WORD_FORBID, runs = node == core->config.node || core->map.link_up[node];
    if (ends && runs && !others_suffice (core, node)) {
        refuse (membership, call, STATUS_FAILED_PRECONDITION, "QUORUM_AT_RISK",
            "without that node some shard has no majority now: start the others, or add some, first");
        return;
    }
    struct change_keyring_request step = {
        .step = ends ? KEYRING_STEP_FORBID : KEYRING_STEP_ALLOW, .has_node = true, .node = node};
    change (membership, call, &step);
}

/* Only the node itself ever has the secret half. */
static void renew_key (
    struct membership *membership, struct call *call, const struct change_keys_request *request, struct bytes body)
{
    struct core *core = membership->core;
    const struct cluster_member *member = &core->config.nodes.nodes[request->node - 1];
    char why[SURVIVES_BYTES];
    if (member->forbidden)
        refuse_as (membership, call, KEYRING_FORBIDDEN);
    else if (request->node != core->config.node) {
        if (call->source != CALL_CLIENT || !forward_send (membership->calls, call, body, (uint32_t) request->node, 1))
            refuse (membership, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED",
                "the node makes its key itself, and cannot be reached from the one that you ask: start it");
    } else if (!key_restart_is_possible (membership, why))
        refuse (membership, call, STATUS_FAILED_PRECONDITION, "QUORUM_AT_RISK", why);
    else if (own_keys_renew (membership))
        answer (membership, call, membership->keyring.record.number);
    else
        refuse (membership, call, STATUS_INTERNAL, "NO_KEY_MADE", "libsodium does not start: look at this machine");
}

/* ---- the cluster's secret */

static void renew_secret (struct membership *membership, struct call *call, const struct change_keys_request *request)
{
    const struct keyring *record = &membership->keyring.record;
    if (!request->has_secret)
        refuse_as (membership, call, KEYRING_BAD_REQUEST);
    else if (request->secret <= record->secret)
        answer (membership, call, record->number); /* it was heard before */
    else if (request->secret > record->secret + 1)
        refuse_as (membership, call, KEYRING_OVERTAKEN);
    else if (record->oldest < record->signs)
        refuse_as (membership, call, KEYRING_FORMER_COUNTS);
    else if (identity_newest_secret (membership->calls->identity) < record->signs) /* the new ring keeps that one */
        refuse_as (membership, call, KEYRING_SPREADING);
    else if (admit (membership, call)) {
        own_keys_renew_secret (membership);
        membership->keyring.waits_for_disk = true;
    }
}

/* A client that repeats its call reaches several nodes, and each makes a secret of that number. Any of them will do. */
static void secret_added (void *asker, struct call *own, const struct route_answer *said)
{
    struct membership *membership = asker;
    struct call *call = call_find (membership->calls, membership->keyring.client_call);
    if (call == NULL || said->reason == NULL ||
        strcmp (said->reason, keyring_objection (KEYRING_OVERTAKEN)->reason) != 0) {
        changed (asker, own, said);
        return;
    }
    membership->keyring.client_call = 0;
    answer (membership, call, membership->keyring.record.number);
}

/* The record may name the fresh secret only once that cannot be lost. */
void key_calls_tick (struct membership *membership)
{
    struct core *core = membership->core;
    struct keyring_state *state = &membership->keyring;
    if (!state->waits_for_disk || !file_writer_has_written (&core->files, state->ticket))
        return;
    state->waits_for_disk = false;
    uint64_t awaited[CLUSTER_NODES_MAX];
    struct change_keyring_request step = {.step = KEYRING_STEP_ADD_SECRET,
        .has_secret = true,
        .secret = identity_ring_newest (state->fresh),
        .has_print = true,
        .print = identity_ring_print (state->fresh),
        .has_awaited = true,
        .awaited = awaited};
    for (uint32_t i = 0; i < core->config.nodes.node_count; i++) {
        const struct cluster_member *member = &core->config.nodes.nodes[i];
        if (!member->left && !member->forbidden)
            awaited[step.awaited_count++] = member->node;
    }
    struct call *call = call_find (membership->calls, state->client_call);
    if (call != NULL)
        propose (membership, call, &step, secret_added);
}

static void end_secret (struct membership *membership, struct call *call, uint32_t token_secret)
{
    const struct keyring *record = &membership->keyring.record;
    if (record->signs == record->secret && token_secret != record->signs) {
        refuse (membership, call, STATUS_FAILED_PRECONDITION, "OWN_TOKEN_ENDS",
            "your own token is of the former secret, and would end with it: make a new API key first, and come with "
            "that");
        return;
    }
    struct change_keyring_request step = {.step = KEYRING_STEP_END_SECRET};
    change (membership, call, &step);
}

/* ---- */

static bool may_change (struct membership *membership, struct call *call, const struct change_keys_request *request)
{
    const struct core *core = membership->core;
    bool of_node = request->word <= KEY_WORD_RENEW_KEY,
         joins = request->has_node && request->node <= core->config.nodes.node_count;
    if ((call->principal.roles & ROLE_ADMIN) == 0)
        refuse (membership, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only an administrator changes keys; ask one, or use an administrator's API key");
    else if (!core->config.curve)
        refuse (membership, call, STATUS_FAILED_PRECONDITION, "CURVE_OFF",
            "this cluster was made without keys: its nodes cannot tell each other secrets, nor know who speaks; "
            "restore a "
            "backup into a cluster with keys");
    else if (of_node &&
             (!joins || (request->word == KEY_WORD_RENEW_KEY && core->config.nodes.nodes[request->node - 1].left)))
        refuse (membership, call, STATUS_INVALID_ARGUMENT, "NO_SUCH_NODE",
            "the cluster has no such node: maitre node list has them");
    else
        return true;
    return false;
}

void key_calls_change (struct membership *membership, struct call *call, struct bytes body, uint32_t token_secret)
{
    struct change_keys_request request;
    struct codec_error error;
    if (codec_decode (&change_keys_request_type, body, CODEC_LENIENT, NULL, &request, &error) != STATUS_OK) {
        refuse (membership, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", error.message);
        return;
    }
    if (!may_change (membership, call, &request))
        return;
    switch (request.word) {
    case KEY_WORD_FORBID:
    case KEY_WORD_ALLOW:
        forbid (membership, call, &request);
        return;
    case KEY_WORD_RENEW_KEY:
        renew_key (membership, call, &request, body);
        return;
    case KEY_WORD_RENEW_SECRET:
        renew_secret (membership, call, &request);
        return;
    default:
        end_secret (membership, call, token_secret);
        return;
    }
}
