/* The side of the node that has a new data folder. */
#include <stdlib.h>

#include "node/members/introduction.h"

#define INTRODUCTION_FILE "introduction"
#define CLAIM_HEAD "maitre-new-key 1"

static_assert (sizeof CLAIM_HEAD - 1 + 8 + 8 + CURVE_KEY_BYTES == INTRODUCTION_CLAIM_BYTES, "head, node, change, key");

bool introduction_read (
    const struct node_config *config, struct bytes message, struct arena *arena, struct introduction *introduction)
{
    if (message.len < 2 || message.data[0] != INTRODUCTION_MARK ||
        codec_decode (&introduction_type, bytes_of (message.data + 1, message.len - 1), CODEC_LENIENT, arena,
            introduction, NULL) != STATUS_OK)
        return false;
    bool valid = id_equal (&introduction->cluster, &config->nodes.cluster) && introduction->node == config->node &&
                 introduction->members_count >= config->node;
    for (size_t i = 0; valid && i < introduction->members_count; i++)
        valid = introduction->members[i].node == i + 1 && introduction->members[i].has_public_key == config->curve;
    return valid;
}

struct bytes introduction_claim (
    uint64_t node, uint64_t change, struct bytes key, uint8_t out[INTRODUCTION_CLAIM_BYTES])
{
    const size_t head = sizeof CLAIM_HEAD - 1;
    maitre_assert (key.len == CURVE_KEY_BYTES);
    memcpy (out, CLAIM_HEAD, head);
    bytes_put_u64 (out + head, node);
    bytes_put_u64 (out + head + 8, change);
    memcpy (out + head + 16, key.data, key.len);
    return bytes_of (out, INTRODUCTION_CLAIM_BYTES);
}

void introduction_load (struct membership *membership)
{
    struct core *core = membership->core;
    struct introduction introduction;
    uint8_t *message = NULL;
    size_t len = 0;
    arena_reset (&core->arena);
    if (store_file_get (core->store, INTRODUCTION_FILE, &message, &len) == STATUS_OK &&
        introduction_read (&core->config, bytes_of (message, len), &core->arena, &introduction))
        roster_extend (&core->config.nodes, core->config.curve, introduction.members, introduction.members_count);
    free (message);
}

bool introduction_start_accepting (struct membership *membership, struct node_error *error)
{
    uint8_t public_key[CURVE_KEY_BYTES], secret_key[CURVE_KEY_BYTES];
    if (!membership->new_folder.accepts_introductions)
        return true;
    identity_introducer_keys (membership->calls->identity, public_key, secret_key);
    explicit_bzero (secret_key, sizeof secret_key);
    return transport_allow_introducer (membership->core->transport, public_key) == STATUS_OK ||
           node_fail (error, NODE_EXIT_RESOURCES, "the list of allowed keys is full; report this");
}

void introduction_stop_accepting (struct membership *membership)
{
    membership->new_folder.accepts_introductions = false;
    enum status status = transport_allow_introducer (membership->core->transport, NULL);
    maitre_assert (status == STATUS_OK); /* removing a key needs no room */
}

static bool has_other_members (const struct cluster_nodes *nodes, const struct introduction *introduction)
{
    bool differs = introduction->members_count > nodes->node_count;
    for (size_t i = 0; !differs && i < introduction->members_count; i++)
        differs = introduction->members[i].state == STANDING_LEFT && !nodes->nodes[i].left;
    return differs;
}

static void take (struct membership *membership, struct bytes message, const struct introduction *introduction)
{
    struct core *core = membership->core;
    struct node_error error;
    upgrade_learn (core, introduction->cluster_version);
    /* The keys first, so that a node that is forbidden is never dialled. */
    if (introduction->has_keyring)
        keyring_take (membership, introduction->keyring);
    if (introduction->members_count < core->config.nodes.node_count ||
        !has_other_members (&core->config.nodes, introduction))
        return;
    /* Before any of them is met: files/peers must never name more nodes than the next start knows. */
    file_writer_put (&core->files, INTRODUCTION_FILE, message, "the list of introduced members");
    roster_extend (&core->config.nodes, core->config.curve, introduction->members, introduction->members_count);
    event_log (EVENT_LOG_INFO, "a running node has introduced the cluster's present members",
        event_log_u64 ("members", roster_count (core)));
    if (!roster_dial (membership, &error))
        event_log (EVENT_LOG_ERROR, "a node cannot be dialled", event_log_text ("why", error.text));
    gossip_driver_join (membership);
}

static void answer (struct membership *membership, uint64_t change)
{
    struct core *core = membership->core;
    struct introduction_reply reply = {.has_key = false};
    uint8_t key[CURVE_KEY_BYTES], signature[IDENTITY_SIGNATURE_BYTES], claim[INTRODUCTION_CLAIM_BYTES];
    uint8_t encoded[INTRODUCTION_REPLY_ENCODED_MAX];
    size_t len;
    if (own_keys_lost (membership) && !core->renewed && own_keys_renew (membership) &&
        curve_key_decode (bytes_text (membership->keyring.next.public_text), key) == STATUS_OK) {
        reply.has_key = reply.has_signature = true;
        reply.key = bytes_of (key, sizeof key);
        identity_sign (
            membership->calls->identity, introduction_claim (core->config.node, change, reply.key, claim), signature);
        reply.signature = bytes_of (signature, sizeof signature);
    }
    enum status status = codec_encode (&introduction_reply_type, &reply, encoded, sizeof encoded, &len);
    maitre_assert (status == STATUS_OK);
    status = transport_gossip_send (core->transport, bytes_of (NULL, 0), bytes_of (encoded, len));
    (void) status; /* the introduction is repeated */
}

bool introduction_receive (struct membership *membership, uint32_t sender, struct bytes message)
{
    struct core *core = membership->core;
    struct introduction introduction;
    if (core->config.curve ? sender != TRANSPORT_INTRODUCER : message.len == 0 || message.data[0] != INTRODUCTION_MARK)
        return false;
    if (!membership->new_folder.accepts_introductions)
        return true;
    arena_reset (&core->arena);
    if (!introduction_read (&core->config, message, &core->arena, &introduction)) {
        core->counters.invalid++;
        return true;
    }
    take (membership, message, &introduction);
    answer (membership, introduction.change);
    return true;
}
