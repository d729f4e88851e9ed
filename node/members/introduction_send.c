/* The side of the running nodes. */
#include "node/members/introduction.h"
#include "router/front/safe_socket.h"

#define SEND_MS 250
#define SILENCE_MS 2000 /* then the connection is made anew: ZeroMQ gives up for good after a refused key */
#define PROPOSE_MS 1000

static_assert (KEYRING_ENCODED_MAX <= 20000, "introduction.keyring holds any record of keys");

void introduction_close (struct membership *membership)
{
    zsock_t *socket = membership->introducer.socket;
    zsock_destroy (&socket);
    membership->introducer.socket = NULL;
}

/* The node that is joining or being replaced, until this one is in contact with its new folder. 0: none. */
static uint32_t find_newcomer (const struct membership *membership)
{
    const struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    uint32_t node = (uint32_t) record->running.node;
    if (!record->has_running || node == core->config.node || node > core->config.nodes.node_count ||
        membership->new_folder.waiting || core->config.nodes.nodes[node - 1].forbidden ||
        placement_member_state (record, node) == STANDING_LEAVING)
        return 0;
    const struct placed_node *placed = placement_node (record, node);
    bool met =
        placed->has_folder && core->map.link_up[node] && id_equal (&placed->folder, &membership->peers[node].uuid);
    return met ? 0 : node;
}

/* The key of the node's own file. The record of members and nodes.conf each have the key that was current when they were
 * written, so if they differ, both are tried in turn. */
static bool find_file_key (const struct membership *membership, uint32_t node, uint8_t key[CURVE_KEY_BYTES])
{
    const struct placement *record = &membership->placement.record;
    bool recorded = node <= record->members_count && record->members[node - 1].has_public_key;
    if ((!recorded || membership->introducer.attempts % 2 == 1) &&
        curve_key_decode (bytes_text (membership->keyring.listed[node - 1]), key) == STATUS_OK)
        return true;
    if (recorded)
        memcpy (key, record->members[node - 1].public_key.data, CURVE_KEY_BYTES);
    return recorded;
}

static void dial (struct membership *membership, uint32_t node)
{
    const struct core *core = membership->core;
    struct introducer *introducer = &membership->introducer;
    const char *address = transport_gossip_address (core->transport, node);
    uint8_t public_key[CURVE_KEY_BYTES], secret_key[CURVE_KEY_BYTES], server_key[CURVE_KEY_BYTES];
    struct safe_socket_options options = {
        .type = ZMQ_DEALER, .send_queue_max = 1, .receive_queue_max = 4, .frame_bytes_max = 1024, .reconnect_ms = 100};
    if (address[0] == '\0' || (core->config.curve && !find_file_key (membership, node, server_key)))
        return;
    if (core->config.curve) {
        identity_introducer_keys (membership->calls->identity, public_key, secret_key);
        options.public_key = public_key;
        options.secret_key = secret_key;
        options.server_key = server_key;
    }
    introducer->socket = safe_socket_new (&options);
    explicit_bzero (secret_key, sizeof secret_key);
    introducer->change = membership->placement.record.running.first_replica;
    introducer->heard_ms = core->now_ms;
    introducer->attempts++;
    if (introducer->socket == NULL)
        return;
    safe_socket_family (introducer->socket, address);
    if (zmq_connect (zsock_resolve (introducer->socket), address) != 0)
        introduction_close (membership);
}

static void introduce (struct membership *membership, uint32_t node)
{
    struct core *core = membership->core;
    const struct keyring *keyring = &membership->keyring.record;
    size_t keyring_len, len;
    arena_reset (&core->arena);
    enum status status = codec_encode (&keyring_type, keyring, core->encoded, CORE_PAGE_BYTES_MAX, &keyring_len);
    maitre_assert (status == STATUS_OK);
    struct introduction introduction = {.cluster = core->config.nodes.cluster,
        .node = node,
        .change = membership->introducer.change,
        .cluster_version = core->rules,
        .members = roster_describe (core, core->config.nodes.node_count),
        .members_count = core->config.nodes.node_count,
        .has_keyring = keyring->number > 0,
        .keyring = bytes_of (core->encoded, keyring_len)};
    core->page[0] = INTRODUCTION_MARK;
    membership->introducer.sent_ms = core->now_ms;
    if (codec_encode (&introduction_type, &introduction, core->page + 1, CORE_PAGE_BYTES_MAX - 1, &len) == STATUS_OK)
        (void) safe_socket_send (zsock_resolve (membership->introducer.socket), core->page, len + 1, ZMQ_DONTWAIT);
}

static void proposed (void *asker, struct call *call, const struct route_answer *answer)
{
    (void) asker;
    (void) call;
    (void) answer; /* if it failed, the node's next reply has the key again */
}

static void propose_key (struct membership *membership, uint32_t node, const struct introduction_reply *reply)
{
    const struct node_keys *known = keyring_node (&membership->keyring.record, node);
    uint8_t cluster_key[IDENTITY_PUBLIC_KEY_BYTES], claim[INTRODUCTION_CLAIM_BYTES];
    if (!membership->core->config.curve || placement_node (&membership->placement.record, node)->has_folder ||
        known == NULL || (known->has_next && bytes_equal (known->next, reply->key)))
        return;
    identity_cluster_key (membership->calls->identity, cluster_key);
    if (!identity_signed (cluster_key, introduction_claim (node, membership->introducer.change, reply->key, claim),
            reply->signature.data)) {
        membership->core->counters.invalid++;
        return;
    }
    struct change_keyring_request request = {
        .step = KEYRING_STEP_ADD_KEY, .has_node = true, .node = node, .has_key = true, .key = reply->key};
    if (keyring_tell (membership, &request, proposed, PROPOSE_MS))
        event_log (EVENT_LOG_INFO, "a node has lost its rotated key with its data folder, and gets a new one",
            event_log_u64 ("peer", node));
}

static void receive_reply (struct membership *membership, uint32_t node)
{
    struct introduction_reply reply;
    zmq_msg_t frame;
    zmq_msg_init (&frame);
    if (safe_socket_receive (zsock_resolve (membership->introducer.socket), &frame, ZMQ_DONTWAIT) >= 0) {
        struct bytes bytes = bytes_of (zmq_msg_data (&frame), zmq_msg_size (&frame));
        membership->introducer.heard_ms = membership->core->now_ms;
        if (zmq_msg_more (&frame) ||
            codec_decode (&introduction_reply_type, bytes, CODEC_LENIENT, NULL, &reply, NULL) != STATUS_OK)
            introduction_close (membership);
        else if (reply.has_key && reply.has_signature)
            propose_key (membership, node, &reply);
    }
    zmq_msg_close (&frame);
}

void introduction_tick (struct membership *membership)
{
    struct introducer *introducer = &membership->introducer;
    uint64_t now_ms = membership->core->now_ms;
    uint32_t node = find_newcomer (membership);
    if (node == 0 || introducer->change != membership->placement.record.running.first_replica ||
        now_ms >= introducer->heard_ms + SILENCE_MS)
        introduction_close (membership);
    if (node == 0)
        return;
    if (introducer->socket == NULL)
        dial (membership, node);
    else
        receive_reply (membership, node);
    if (introducer->socket != NULL && now_ms >= introducer->sent_ms + SEND_MS)
        introduce (membership, node);
}
