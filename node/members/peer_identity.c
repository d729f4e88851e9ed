/* Whom this node takes for whom: a node number belongs to the first data folder that spoke for it (R12), until the number is
 * replaced. */
#include <stdlib.h>

#include "node/members/membership.h"

#define PEERS_FILE "peers"
#define TELL_MS 1000
#define DENIED_MS 5000 /* so long a denial counts */

static void save_peers (struct membership *membership)
{
    struct core *core = membership->core;
    uint8_t content[(CLUSTER_NODES_MAX + 1) * ID_SIZE];
    for (uint32_t node = 0; node <= CLUSTER_NODES_MAX; node++)
        memcpy (content + node * ID_SIZE, membership->peers[node].uuid.b, ID_SIZE);
    size_t len = ((size_t) core->config.nodes.node_count + 1) * ID_SIZE;
    if (failpoint (FAILPOINT_PEERS_BEFORE))
        node_halt ("the list of known peers cannot be written: check the disk");
    file_writer_put (&core->files, PEERS_FILE, bytes_of (content, len), "the list of known peers");
}

static bool refuse_peers (const struct core *core, enum status status, struct node_error *error)
{
    struct store_error why;
    if (status != STATUS_DATA_LOSS)
        return node_fail (error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, PEERS_FILE, &why));
    return node_fail (error, NODE_EXIT_DAMAGE,
        "%s/files/" PEERS_FILE " is damaged: whose data folder is whose is not known any more. Only if no other node "
        "lost its folder while this one was down: remove the file and start again; the folders that are met then are "
        "taken for the right ones",
        core->config.data);
}

bool peer_identity_load (struct membership *membership, struct node_error *error)
{
    struct core *core = membership->core;
    uint8_t *content = NULL;
    size_t len = 0;
    uint64_t incarnation = 0;
    enum status status = store_file_get (core->store, PEERS_FILE, &content, &len);
    if (status == STATUS_NOT_FOUND) {
        bool first = store_incarnation_get (core->store, &incarnation) == STATUS_OK && incarnation == 0;
        if (!first && core->config.nodes.node_count > 1)
            event_log (EVENT_LOG_WARN,
                "no list of known peers: the data folders that are met now are taken for the right ones");
        return true;
    }
    size_t rows = len / ID_SIZE; /* fewer than nodes, where one joined and was not met yet */
    if (status == STATUS_OK &&
        (len % ID_SIZE != 0 || rows <= core->config.listed || rows > (size_t) core->config.nodes.node_count + 1))
        status = STATUS_DATA_LOSS;
    for (uint32_t node = 1; status == STATUS_OK && node < rows; node++)
        memcpy (membership->peers[node].uuid.b, content + node * ID_SIZE, ID_SIZE);
    free (content);
    return status == STATUS_OK || refuse_peers (core, status, error);
}

/* It would wait for ever, and look well to those that only look at it. Told again and again, not only in answer: it speaks to
 * whoever leads its shards alone, and that one is no majority. */
static void tell_impostor (struct membership *membership, uint32_t node, const struct id *uuid)
{
    struct core *core = membership->core;
    struct peer_state *peer = &membership->peers[node];
    if (core->now_ms < peer->told_ms + TELL_MS || failpoint (FAILPOINT_SEND_NOTICE_BEFORE))
        return;
    const struct placed_node *row = placement_node (&membership->placement.record, node);
    struct folder_notice notice = {.known = peer->uuid, .seen = *uuid};
    bool left = core->config.nodes.nodes[node - 1].left;
    if (left || row != NULL) /* zero: the next one, or nobody's any more */
        notice.known = !left && row->has_folder ? row->folder : (struct id){{0}};
    notice.has_removed = notice.removed = left && core->rules >= RULES_6;
    if (left) { /* it was away when it was removed, and knows nothing of it */
        roster_dial_left (membership, node);
        peer->sought_until_ms = core->now_ms + 2 * (uint64_t) TELL_MS;
    }
    uint8_t *room =
        transport_reserve (core->transport, node, TRANSPORT_NOW, TRANSPORT_NOTICES, FOLDER_NOTICE_ENCODED_MAX);
    if (room == NULL)
        return;
    size_t len;
    enum status status = codec_encode (&folder_notice_type, &notice, room, FOLDER_NOTICE_ENCODED_MAX, &len);
    maitre_assert (status == STATUS_OK);
    transport_commit (core->transport, len);
    peer->told_ms = core->now_ms;
}

/* The number was replaced: the system shard has decided whose it is. */
static void bind_replaced (
    struct membership *membership, uint32_t node, const struct id *uuid, enum placement_folder verdict)
{
    struct core *core = membership->core;
    struct peer_state *peer = &membership->peers[node];
    bool news = !core->impostors[node] || peer->awaited || !id_equal (&peer->seen, uuid);
    peer->seen = *uuid;
    core->impostors[node] = verdict != PLACEMENT_FOLDER_OWNER;
    peer->awaited = verdict == PLACEMENT_FOLDER_AWAITED;
    if (verdict == PLACEMENT_FOLDER_OWNER && !id_equal (&peer->uuid, uuid)) {
        peer->uuid = *uuid;
        save_peers (membership);
        event_log (EVENT_LOG_INFO, "a replaced node is back with its new data folder", event_log_u64 ("peer", node),
            event_log_id ("folder", uuid));
    }
    if (verdict != PLACEMENT_FOLDER_REFUSED)
        return;
    if (news)
        event_log (EVENT_LOG_ERROR, "a node speaks from a data folder that was replaced: it is ignored",
            event_log_u64 ("peer", node), event_log_id ("folder", uuid));
    peer->told = *uuid;
    tell_impostor (membership, node, uuid);
}

void peer_identity_bind (struct membership *membership, uint32_t node, const struct id *uuid)
{
    struct core *core = membership->core;
    if (node == 0 || node > core->config.nodes.node_count || node == core->config.node || id_is_zero (uuid))
        return;
    struct peer_state *peer = &membership->peers[node];
    enum placement_folder verdict = placement_folder_of (&membership->placement.record, node, uuid);
    if (verdict != PLACEMENT_FOLDER_UNSAID) {
        bind_replaced (membership, node, uuid, verdict);
        return;
    }
    if (id_is_zero (&peer->uuid)) {
        peer->uuid = *uuid;
        save_peers (membership);
        file_writer_wait (&core->files); /* before anything it says counts */
        failpoint_pass (FAILPOINT_PEERS_AFTER);
        return;
    }
    bool impostor = !id_equal (&peer->uuid, uuid);
    if (impostor && !core->impostors[node])
        event_log (EVENT_LOG_ERROR,
            "a node speaks from another data folder than before: it is ignored; put the old folder back, or replace "
            "the node",
            event_log_u64 ("peer", node), event_log_id ("known", &peer->uuid), event_log_id ("now", uuid));
    core->impostors[node] = impostor;
    if (!impostor)
        return;
    peer->seen = peer->told = *uuid;
    tell_impostor (membership, node, uuid);
}

/* News of one that died is no word from the one that lives there now. But who has never heard of this number learns whose
 * it is: without that an emptied folder would pass with whoever was away while the old one lived. */
void peer_identity_rumour (struct membership *membership, uint32_t node, const struct id *uuid, bool alive)
{
    bool known =
        node == 0 || node > membership->core->config.nodes.node_count || !id_is_zero (&membership->peers[node].uuid);
    if (alive || !known)
        peer_identity_bind (membership, node, uuid);
}

/* Those that were taken for somebody else before, or are not taken for anybody now. */
void peer_identity_judge (struct membership *membership)
{
    struct core *core = membership->core;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        struct peer_state *peer = &membership->peers[node];
        if (node == core->config.node || placement_node (&membership->placement.record, node) == NULL)
            continue;
        if (core->impostors[node]) {
            struct id seen = peer->seen;
            peer_identity_bind (membership, node, &seen);
        } else if (placement_folder_of (&membership->placement.record, node, &peer->uuid) != PLACEMENT_FOLDER_OWNER) {
            core->impostors[node] = true; /* until a folder speaks that may */
            peer->seen = (struct id){{0}};
        }
    }
}

void peer_identity_unlinked (struct membership *membership, uint32_t node)
{
    struct peer_state *peer = &membership->peers[node];
    if (membership->core->config.nodes.nodes[node - 1].left)
        transport_hang_up (membership->core->transport, node);
    if (membership->core->impostors[node]) /* who comes next may be another one */
        peer->seen = (struct id){{0}};
    peer->awaited = false;
}

void peer_identity_tick (struct membership *membership)
{
    struct core *core = membership->core;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct peer_state *peer = &membership->peers[node];
        if (!core->impostors[node] || id_is_zero (&peer->told) || core->config.nodes.nodes[node - 1].left)
            continue; /* who left is told only while it speaks */
        /* Another folder that is there by now does not mind; this one may have become the one that is waited for. */
        enum placement_folder verdict = placement_folder_of (&membership->placement.record, node, &peer->told);
        if (verdict == PLACEMENT_FOLDER_UNSAID || verdict == PLACEMENT_FOLDER_REFUSED)
            tell_impostor (membership, node, &peer->told);
    }
}

/* ---- who this node is, by the others */

/* One peer may err: only what most of the others say counts. And what one says once may be old: it was on its way when this
 * node ended, and waited for the link. Who means it says it again. */
static bool is_denied (const struct membership *membership)
{
    const struct core *core = membership->core;
    uint32_t others = roster_count (core) - 1, denials = 0;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct peer_state *peer = &membership->peers[node];
        denials += peer->denied_ms >= peer->denied_since_ms + TELL_MS / 2 && peer->denied_since_ms != 0 &&
                   core->now_ms < peer->denied_ms + DENIED_MS;
    }
    return 2 * denials > others;
}

void peer_identity_notice (struct membership *membership, uint32_t node, struct bytes item)
{
    struct core *core = membership->core;
    struct folder_notice notice;
    const struct id *own = &store_identity (core->store)->node;
    if (codec_decode (&folder_notice_type, item, CODEC_STRICT, NULL, &notice, NULL) != STATUS_OK) {
        core->counters.invalid++;
        return;
    }
    if (!id_equal (&notice.seen, own) || id_equal (&notice.known, own))
        return; /* of a folder that was here before */
    struct peer_state *peer = &membership->peers[node];
    if (peer->denied_since_ms == 0 || core->now_ms >= peer->denied_ms + DENIED_MS)
        peer->denied_since_ms = core->now_ms;
    peer->denied_ms = core->now_ms;
    if (core->exit == NODE_EXIT_OK && notice.removed) { /* that is committed and final, so one peer's word is enough */
        event_log (EVENT_LOG_ERROR,
            "the node stops: it was removed from the cluster; move its data folder away, and to use this machine "
            "again, join with a new invitation (maitre node invite)",
            event_log_text ("data", core->config.data));
        core->exit = NODE_EXIT_FOLDER;
        core->exit_reason = "it was removed from the cluster";
    }
    if (core->exit != NODE_EXIT_OK || !is_denied (membership))
        return;
    event_log (EVENT_LOG_ERROR,
        "the node stops: the others know its number under another data folder, so this one was emptied, exchanged, "
        "replaced or removed; put the right one back, and if that is lost: maitre node replace N, then start the node "
        "with an "
        "empty "
        "folder",
        event_log_text ("data", core->config.data), event_log_id ("known", &notice.known), event_log_id ("here", own));
    core->exit = NODE_EXIT_FOLDER;
    core->exit_reason = "its data folder was emptied, exchanged, replaced or removed";
}
