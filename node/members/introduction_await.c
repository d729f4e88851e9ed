/* Waiting for an introduction without running a node, and without touching the data folder. */
#include <stdlib.h>

#include "node/members/introduction.h"
#include "router/front/safe_socket.h"
#include "router/front/zap.h"

#define ARENA_BYTES (INTRODUCTION_ARENA_MAX + 64)

/* Lets in the key of those who introduce themselves, and no other. */
static bool allow_introducers (const struct node_config *config, struct zap **zap)
{
    uint8_t public_key[CURVE_KEY_BYTES], secret_key[CURVE_KEY_BYTES];
    struct identity *identity = NULL;
    struct identity_error ignored;
    if (identity_open (config->secret_path, 1, &identity, &ignored) != STATUS_OK)
        return false;
    identity_introducer_keys (identity, public_key, secret_key);
    explicit_bzero (secret_key, sizeof secret_key);
    identity_destroy (&identity);
    return zap_new (zap) == STATUS_OK && zap_allow (*zap, ZAP_PEER, public_key, "introducer") == STATUS_OK;
}

static zsock_t *listen_for_gossip (const struct node_config *config)
{
    uint8_t public_key[CURVE_KEY_BYTES], secret_key[CURVE_KEY_BYTES];
    char error[256];
    struct safe_socket_options options = {.type = ZMQ_ROUTER,
        .send_queue_max = 1,
        .receive_queue_max = 4,
        .frame_bytes_max = 1 + INTRODUCTION_ENCODED_MAX,
        .zap_domain = zap_domain_name (ZAP_PEER),
        .public_key = config->curve ? public_key : NULL,
        .secret_key = config->curve ? secret_key : NULL};
    if (config->curve && (curve_key_decode (bytes_text (config->keys.public_text), public_key) != STATUS_OK ||
                             curve_key_decode (bytes_text (config->keys.secret_text), secret_key) != STATUS_OK))
        return NULL;
    zsock_t *socket = safe_socket_new (&options);
    explicit_bzero (secret_key, sizeof secret_key);
    if (socket != NULL &&
        safe_socket_bind (socket, config->listen.gossip_endpoint, NULL, error, sizeof error) != STATUS_OK)
        zsock_destroy (&socket);
    return socket;
}

/* Each frame is looked at by itself: the sender's identity is simply no introduction. */
static bool is_introduced (const struct node_config *config, void *socket, struct arena *arena)
{
    struct introduction introduction;
    zmq_msg_t frame;
    zmq_msg_init (&frame);
    bool introduced =
        safe_socket_receive (socket, &frame, ZMQ_DONTWAIT) >= 0 &&
        introduction_read (config, bytes_of (zmq_msg_data (&frame), zmq_msg_size (&frame)), arena, &introduction);
    zmq_msg_close (&frame);
    return introduced;
}

bool introduction_await (const struct node_config *config, uint32_t wait_ms)
{
    struct zap *zap = NULL;
    struct arena arena;
    void *memory = malloc (ARENA_BYTES);
    bool allowed = memory != NULL && (!config->curve || allow_introducers (config, &zap)), introduced = false;
    zsock_t *socket = allowed ? listen_for_gossip (config) : NULL;
    uint64_t until_us = clock_us () + (uint64_t) wait_ms * 1000;
    while (socket != NULL && !introduced && clock_us () < until_us) {
        zmq_pollitem_t item = {.socket = zsock_resolve (socket), .events = ZMQ_POLLIN};
        arena_init (&arena, memory, ARENA_BYTES);
        introduced = zmq_poll (&item, 1, 100) == 1 && is_introduced (config, item.socket, &arena);
    }
    zsock_destroy (&socket);
    zap_destroy (&zap);
    free (memory);
    return introduced;
}
