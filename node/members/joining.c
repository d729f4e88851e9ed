/* A node that joins, or is removed: the part of the node that a client asked. The system shard decides; it cannot know what the
 * written configurations say, nor may it see a secret. */
#include <stdio.h>
#include <stdlib.h>

#include "node/identity/endpoint.h"
#include "node/members/membership.h"
#include "node/placement/placement_resize.h"

static void refuse (
    struct membership *membership, struct call *call, enum status status, const char *reason, const char *text)
{
    call_refuse (membership->calls, call, status, reason, text, 0);
}

void joining_refuse (struct membership *membership, struct call *call, enum placement_verdict verdict)
{
    const struct placement_objection *objection = placement_objection (verdict);
    char message[PLACEMENT_MESSAGE_BYTES];
    placement_explain (&membership->placement.record, verdict, message);
    refuse (membership, call, objection->status, objection->reason, message);
}

static void *take (struct core *core, size_t size)
{
    void *memory = arena_alloc (&core->arena, size);
    maitre_assert (memory != NULL);
    return memory;
}

/* ---- what the record does not know before its first rows */

/* With the keys of the nodes' own files, which is what an emptied node starts with. The record of keys has all later ones. */
static struct placed_member *describe_founders (struct membership *membership, uint32_t count)
{
    struct placed_member *members = roster_describe (membership->core, count);
    for (uint32_t i = 0; i < count; i++) {
        uint8_t *key = take (membership->core, CURVE_KEY_BYTES);
        if (curve_key_decode (bytes_text (membership->keyring.listed[i]), key) == STATUS_OK)
            members[i].public_key = bytes_of (key, CURVE_KEY_BYTES);
    }
    return members;
}

struct first_placement joining_first_placement (struct membership *membership)
{
    struct core *core = membership->core;
    uint32_t width = route_map_shard (&core->map, 0)->replicas_count, count = core->config.nodes.node_count;
    size_t len = ((size_t) core->config.shards + 1) * width;
    uint8_t *nodes = take (core, len);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct route_shard *route = route_map_shard (&core->map, shard);
        maitre_assert (route->replicas_count == width);
        for (uint32_t i = 0; i < width; i++)
            nodes[(size_t) shard * width + i] = (uint8_t) route->replicas[i].node;
    }
    return (struct first_placement){.members = describe_founders (membership, count),
        .members_count = count,
        .replication = core->config.replication,
        .nodes = bytes_of (nodes, len),
        .has_groups = core->config.groups,
        .groups = core->config.groups};
}

static void send_on (struct membership *membership, struct call *call, const void *request, uint32_t hops)
{
    struct core *core = membership->core;
    size_t len;
    enum status status = codec_encode (call->method->request, request, core->page, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    call_route (membership->calls, call, bytes_of (core->page, len), hops);
}

bool joining_knows_cluster (struct membership *membership, struct call *call)
{
    if (membership->placement.record.has_rows || !membership->core->config.joined)
        return true;
    refuse (membership, call, STATUS_UNAVAILABLE, "NO_LEADER", "this node is still joining: ask another one");
    return false;
}

/* ---- joining */

/* Every node will dial it. */
static bool is_endpoint (struct bytes from)
{
    char text[CLUSTER_ENDPOINT_BYTES_MAX + 1];
    struct endpoint endpoint;
    snprintf (text, sizeof text, "%.*s", (int) from.len, (const char *) from.data);
    return strlen (text) == from.len && endpoint_take (text, &endpoint);
}

/* A node that takes the place of a lost one is a member from the start. A later replacement retires a folder of it. */
static bool is_arriving (const struct placement *record, const struct placed_member *member)
{
    return member->state == STANDING_JOINING ||
           (placement_replaces (record, member->node) && placement_node (record, member->node)->retired_count == 0);
}

/* A node that was admitted, has not started yet and asks again gets the same answer. The stored reply does not always serve: the
 * cluster's first join is logged with `first` and its repetition without. Only that node can open the secret in the reply. */
static bool answer_again (struct membership *membership, struct call *call, const struct join_request *request)
{
    const struct placement *record = &membership->placement.record;
    const struct placed_member *last = record->has_rows ? &record->members[record->members_count - 1] : NULL;
    const struct node_keys *keys = last != NULL ? keyring_node (&membership->keyring.record, last->node) : NULL;
    bool invited = false;
    if (last == NULL || !is_arriving (record, last) || (keys != NULL && keys->has_forbidden) || !last->has_public_key ||
        !bytes_equal (last->public_key, request->public_key) ||
        !bytes_equal (last->client_endpoint, request->client_endpoint))
        return false;
    for (size_t i = 0; i < record->invitations_count && !invited; i++) {
        const struct invitation *invitation = &record->invitations[i];
        invited =
            invitation->has_node && invitation->node == last->node && id_equal (&invitation->hash, &request->hash);
    }
    if (!invited)
        return false;
    uint8_t body[64]; /* not the core's page, into which joining_finish writes */
    size_t len;
    uint32_t moves, done;
    placement_count (record, &moves, &done);
    struct join_reply reply = {
        .node = last->node, .moves = moves, .has_public_key = true, .public_key = last->public_key};
    enum status status = codec_encode (&join_reply_type, &reply, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call_answer (membership->calls, call, &(struct route_answer){.status = STATUS_OK, .body = bytes_of (body, len)});
    return true;
}

void joining_start (struct membership *membership, struct call *call, struct bytes body, uint32_t hops)
{
    struct core *core = membership->core;
    struct join_request request;
    struct codec_error error;
    arena_reset (&core->arena);
    if (codec_decode (&join_request_type, body, CODEC_LENIENT, &core->arena, &request, &error) != STATUS_OK) {
        refuse (membership, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", error.message);
        return;
    }
    if (!request.has_secret) {
        joining_refuse (membership, call, PLACEMENT_NOT_INVITED);
        return;
    }
    if (!is_endpoint (request.client_endpoint) || !is_endpoint (request.peer_endpoint) ||
        !is_endpoint (request.gossip_endpoint)) {
        refuse (membership, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "the new node's addresses must be like tcp://10.0.0.14:7401: let maitred join make them");
        return;
    }
    if (!joining_knows_cluster (membership, call))
        return;
    request.has_hash = true;
    request.hash = identity_invitation_hash (&request.secret);
    if (answer_again (membership, call, &request))
        return;
    request.has_secret = false;
    request.has_first = !membership->placement.record.has_rows;
    if (request.has_first)
        request.first = joining_first_placement (membership);
    /* Whoever knows the secret has the right, and nobody else gets through: the cluster itself asks. */
    call->principal = (struct principal){.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
    send_on (membership, call, &request, hops);
}

bool joining_finish (struct membership *membership, struct route_answer *answer)
{
    struct core *core = membership->core;
    struct join_reply reply;
    uint8_t sealed[IDENTITY_SEALED_BYTES];
    size_t len;
    arena_reset (&core->arena);
    if (codec_decode (&join_reply_type, answer->body, CODEC_STRICT, &core->arena, &reply, NULL) != STATUS_OK ||
        !reply.has_public_key)
        return false;
    if (core->config.nodes.node_count + 1 < reply.node) {
        *answer = (struct route_answer){.status = STATUS_UNAVAILABLE,
            .reason = "NO_LEADER",
            .message = "this node has not heard of all the others yet; send the same request id again",
            .retry_after_ms = 100};
        return true;
    }
    if (identity_ring_seal (membership->calls->identity, reply.public_key.data, sealed) != STATUS_OK)
        return false;
    reply.has_cluster = reply.has_shards = reply.has_replication = reply.has_members = reply.has_cluster_secret = true;
    reply.cluster = core->config.nodes.cluster;
    reply.shards = core->config.shards;
    reply.replication = core->config.replication;
    reply.members_count = reply.node - 1;
    reply.members = roster_describe (core, (uint32_t) reply.members_count);
    reply.cluster_secret = bytes_of (sealed, sizeof sealed);
    reply.has_bytes = true;
    reply.bytes = reply.moves * moves_replica_bytes (membership);
    if (codec_encode (&join_reply_type, &reply, core->page, CORE_PAGE_BYTES_MAX, &len) != STATUS_OK)
        return false;
    answer->body = bytes_of (core->page, len);
    return true;
}

/* ---- leaving */

static bool may_ask (struct membership *membership, struct call *call, const struct remove_node_request *request)
{
    const struct core *core = membership->core;
    uint32_t node = (uint32_t) request->node;
    /* Whom this node has not heard of the system shard may know. */
    bool known = node <= core->config.nodes.node_count && !core->config.nodes.nodes[node - 1].left;
    if ((call->principal.roles & ROLE_ADMIN) == 0)
        refuse (membership, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only an administrator removes nodes; ask one, or use an administrator's API key");
    else if (known && !request->has_known_folder &&
             placement_member_state (&membership->placement.record, node) != STANDING_JOINING)
        refuse (membership, call, STATUS_FAILED_PRECONDITION, "NEVER_MET",
            "the node was never met by the one that you ask, so its data folder is not known: ask another one "
            "(--node)");
    else
        return true;
    return false;
}

struct forecast {
    struct remove_node_reply reply;
    bool fits, possible;
    char text[MOVES_WAITS_BYTES]; /* why not */
};

/* On a copy of the record: what would come of it. */
static enum placement_verdict foresee (
    struct membership *membership, const struct remove_node_request *request, struct forecast *forecast)
{
    struct core *core = membership->core;
    struct placement record = membership->placement.record;
    struct remove_node_reply *reply = &forecast->reply;
    bool begins = !record.has_running || placement_resizes (&record), current = core->rules >= RULES_4;
    enum placement_verdict verdict = placement_remove (&record, request, core->config.shards, 0, &core->arena);
    if (verdict != PLACEMENT_FINE)
        return verdict;
    forecast->possible = !begins || !current || moves_are_possible (membership, &record, forecast->text);
    if (!placement_removal (&record, request->node, core->config.shards, &core->arena, reply))
        return PLACEMENT_NO_MEMORY;
    if (begins && record.has_groups) { /* further steps even them out, and need room too */
        if (!placement_resize_foresee (&record, core->config.shards, &core->arena))
            return PLACEMENT_NO_MEMORY;
        const uint32_t all = placement_resize_foreseen_moves (&record, core->config.shards);
        reply->has_later_moves = true;
        reply->later_moves = all > reply->moves ? all - reply->moves : 0;
        reply->has_stopping_pairs = survives_pairs (membership, &record, &reply->stopping_pairs);
    }
    forecast->fits = !begins || moves_have_room (membership, &record, forecast->text);
    reply->has_ends_zone_protection = reply->ends_zone_protection = current && survives_zone_ends (membership, &record);
    return PLACEMENT_FINE;
}

bool joining_removed (struct membership *membership, struct route_answer *answer)
{
    struct core *core = membership->core;
    struct remove_node_reply reply;
    size_t len;
    arena_reset (&core->arena);
    if (codec_decode (&remove_node_reply_type, answer->body, CODEC_STRICT, &core->arena, &reply, NULL) != STATUS_OK)
        return false;
    reply.has_bytes = true;
    reply.bytes = reply.moves * moves_replica_bytes (membership);
    enum status status = codec_encode (&remove_node_reply_type, &reply, core->page, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    answer->body = bytes_of (core->page, len);
    return true;
}

void joining_remove (struct membership *membership, struct call *call, struct bytes body, uint32_t hops)
{
    struct core *core = membership->core;
    struct remove_node_request request;
    struct codec_error error;
    arena_reset (&core->arena);
    if (codec_decode (&remove_node_request_type, body, CODEC_LENIENT, &core->arena, &request, &error) != STATUS_OK) {
        refuse (membership, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", error.message);
        return;
    }
    bool own = request.node == core->config.node;
    request.known_folder = own ? store_identity (core->store)->node : membership->peers[request.node].uuid;
    request.has_known_folder = !id_is_zero (&request.known_folder);
    if (!may_ask (membership, call, &request) || !joining_knows_cluster (membership, call))
        return;
    request.has_first = !membership->placement.record.has_rows;
    if (request.has_first)
        request.first = joining_first_placement (membership);
    request.down_count = 0;
    if (core->rules >= RULES_4)
        request.down = roster_down (membership, request.node, &request.down_count);
    request.has_down = request.down_count > 0;
    struct forecast forecast = {.fits = true, .possible = true};
    bool dry = request.has_dry_run && request.dry_run && core->rules >= RULES_2;
    enum placement_verdict verdict =
        core->rules >= RULES_2 ? foresee (membership, &request, &forecast) : PLACEMENT_FINE;
    if (!forecast.fits) {
        refuse (membership, call, STATUS_FAILED_PRECONDITION, "NO_ROOM", forecast.text);
    } else if (!forecast.possible) {
        refuse (membership, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED", forecast.text);
    } else if (!dry) { /* the system shard knows better */
        send_on (membership, call, &request, hops);
    } else if (verdict != PLACEMENT_FINE) {
        joining_refuse (membership, call, verdict);
    } else {
        forecast.reply.first_replica = 0;
        call_answer_value (membership->calls, call, &forecast.reply);
    }
}

/* Until the first change of members, the system shard does not know which nodes there are. */
void joining_keep (struct membership *membership, struct call *call, struct bytes body, uint32_t hops)
{
    const struct core *core = membership->core;
    struct keep_node_request request;
    if (!membership->placement.record.has_rows && (call->principal.roles & ROLE_ADMIN) != 0 &&
        codec_decode (&keep_node_request_type, body, CODEC_LENIENT, NULL, &request, NULL) == STATUS_OK &&
        request.node > core->config.nodes.node_count)
        joining_refuse (membership, call, PLACEMENT_NO_SUCH_NODE);
    else
        call_route (membership->calls, call, body, hops);
}

void joining_give_up (struct membership *membership, uint32_t node)
{
    struct core *core = membership->core;
    struct remove_node_request request = {.node = node,
        .known_folder = membership->peers[node].uuid,
        .has_known_folder = !id_is_zero (&membership->peers[node].uuid),
        .has_first = !membership->placement.record.has_rows,
        .has_automatic = true,
        .automatic = true};
    struct forecast forecast;
    arena_reset (&core->arena);
    if (request.has_first)
        request.first = joining_first_placement (membership);
    if (!request.has_known_folder || foresee (membership, &request, &forecast) != PLACEMENT_FINE || !forecast.fits ||
        !replacement_tell (membership, METHOD_NUMBER_CLUSTER_REMOVE_NODE, &request))
        return;
    event_log (EVENT_LOG_WARN, "a node is missed for too long: the others take over what it had",
        event_log_u64 ("peer", node), event_log_u64 ("replicas", forecast.reply.moves));
}
