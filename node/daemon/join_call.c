/* The one call of a node that is no member yet. It goes out again and again under one request id, so that it happens once. One node
 * joins at a time: who is told so asks anew until it is its turn, or the invitation expires. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <czmq.h>
#include <sodium.h>

#include "node/daemon/join.h"
#include "router/front/safe_socket.h"
#include "schemas/generated/common.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/wire.h"

#define TRY_MS 5000
#define TRIES 12
#define PAUSE_MS 500
#define TURN_MS 1000

enum outcome { ANSWERED, REFUSED, AGAIN, NOT_YET };

struct asked {
    const struct invitation_text *invitation;
    struct bytes header, body;
    struct arena *arena;
};

static zsock_t *dial (const struct invitation_text *invitation, const struct invitation_node *node)
{
    uint8_t public_key[CURVE_KEY_BYTES], secret_key[CURVE_KEY_BYTES], server_key[CURVE_KEY_BYTES];
    char endpoint[SAFE_SOCKET_ENDPOINT_BYTES_MAX + 1];
    bool curve = invitation->has_client_secret && node->has_public_key;
    struct safe_socket_options options = {
        .type = ZMQ_DEALER, .send_queue_max = 4, .receive_queue_max = 4, .frame_bytes_max = 1024 * 1024};
    if (curve) {
        if (curve_key_decode (invitation->client_secret, secret_key) != STATUS_OK ||
            curve_key_decode (node->public_key, server_key) != STATUS_OK ||
            crypto_scalarmult_base (public_key, secret_key) != 0)
            return NULL;
        options.public_key = public_key;
        options.secret_key = secret_key;
        options.server_key = server_key;
    }
    snprintf (endpoint, sizeof endpoint, "%.*s", (int) node->endpoint.len, (const char *) node->endpoint.data);
    zsock_t *socket = safe_socket_new (&options);
    if (socket != NULL)
        safe_socket_family (socket, endpoint);
    if (socket != NULL && zmq_connect (zsock_resolve (socket), endpoint) != 0)
        zsock_destroy (&socket);
    return socket;
}

static bool receive (zsock_t *socket, zmq_msg_t *head, zmq_msg_t *body)
{
    void *raw = zsock_resolve (socket);
    zmq_pollitem_t item = {.socket = raw, .events = ZMQ_POLLIN};
    return zmq_poll (&item, 1, TRY_MS) == 1 && safe_socket_receive (raw, head, 0) >= 0 && zmq_msg_more (head) &&
           safe_socket_receive (raw, body, 0) >= 0 && !zmq_msg_more (body);
}

static enum outcome judge (const struct asked *asked, struct bytes head, struct bytes body, struct join_reply *reply)
{
    struct reply_header header;
    if (codec_decode (&reply_header_type, head, CODEC_LENIENT, NULL, &header, NULL) != STATUS_OK)
        return AGAIN;
    if (header.status == STATUS_UNAVAILABLE || header.status == STATUS_DEADLINE_EXCEEDED ||
        header.status == STATUS_RESOURCE_EXHAUSTED)
        return AGAIN;
    if (bytes_equal (header.reason, BYTES_LITERAL ("REPLACING")))
        return NOT_YET;
    if (header.status != STATUS_OK) {
        fprintf (stderr, "maitred: refused, %.*s: %.*s\n", (int) header.reason.len, (const char *) header.reason.data,
            (int) header.message.len, (const char *) header.message.data);
        return REFUSED;
    }
    uint8_t *copy = arena_copy (asked->arena, body.data, body.len);
    return copy != NULL && codec_decode (&join_reply_type, bytes_of (copy, body.len), CODEC_LENIENT, asked->arena,
                               reply, NULL) == STATUS_OK
               ? ANSWERED
               : AGAIN;
}

static enum outcome ask (const struct asked *asked, const struct invitation_node *node, struct join_reply *reply)
{
    enum outcome outcome = AGAIN;
    zmq_msg_t head, body;
    zsock_t *socket = dial (asked->invitation, node);
    if (socket == NULL)
        return AGAIN;
    void *raw = zsock_resolve (socket);
    zmq_msg_init (&head);
    zmq_msg_init (&body);
    zmq_pollitem_t item = {.socket = raw, .events = ZMQ_POLLOUT};
    if (zmq_poll (&item, 1, TRY_MS) == 1 &&
        safe_socket_send (raw, asked->header.data, asked->header.len, ZMQ_SNDMORE) >= 0 &&
        safe_socket_send (raw, asked->body.data, asked->body.len, 0) >= 0 && receive (socket, &head, &body))
        outcome = judge (asked, bytes_of (zmq_msg_data (&head), zmq_msg_size (&head)),
            bytes_of (zmq_msg_data (&body), zmq_msg_size (&body)), reply);
    zmq_msg_close (&head);
    zmq_msg_close (&body);
    zsock_destroy (&socket);
    return outcome;
}

static struct id make_request_id (void)
{
    uint64_t random;
    struct timespec now;
    randombytes_buf (&random, sizeof random);
    clock_gettime (CLOCK_REALTIME, &now);
    return id_make ((uint64_t) now.tv_sec * 1000 + (uint64_t) now.tv_nsec / 1000000, 0, random);
}

static bool renew_request (struct join_journal *journal, const char *folder)
{
    journal->request = make_request_id ();
    return join_journal_save (journal, folder);
}

static void say_unreachable (const struct invitation_text *invitation)
{
    fputs ("maitred: no node of the cluster answered:", stderr);
    for (size_t i = 0; i < invitation->nodes_count; i++)
        fprintf (stderr, " %.*s", (int) invitation->nodes[i].endpoint.len,
            (const char *) invitation->nodes[i].endpoint.data);
    fputs (
        "\nCheck that this machine reaches these ports; the invitation can be used again until it expires\n", stderr);
}

bool join_call (const struct invitation_text *invitation, const struct join_request *request,
    struct join_journal *journal, const char *folder, struct arena *arena, struct join_reply *reply)
{
    if (id_is_zero (&journal->request) && !renew_request (journal, folder))
        return false;
    uint8_t head[512], body[JOIN_REQUEST_ENCODED_MAX > 4096 ? 4096 : JOIN_REQUEST_ENCODED_MAX];
    size_t head_len, body_len;
    struct request_header header = {.protocol = 1,
        .call = 1,
        .method = BYTES_LITERAL ("cluster.Join"),
        .has_request_id = true,
        .request_id = journal->request,
        .has_remaining_ms = true,
        .remaining_ms = TRY_MS};
    if (codec_encode (&request_header_type, &header, head, sizeof head, &head_len) != STATUS_OK ||
        codec_encode (&join_request_type, request, body, sizeof body, &body_len) != STATUS_OK) {
        fputs ("maitred: the address or the zone is too long\n", stderr);
        return false;
    }
    struct asked asked = {.invitation = invitation,
        .header = bytes_of (head, head_len),
        .body = bytes_of (body, body_len),
        .arena = arena};
    bool waits = false;
    for (size_t i = 0; i < TRIES; i++) {
        enum outcome outcome = ask (&asked, &invitation->nodes[i % invitation->nodes_count], reply);
        if (outcome == REFUSED)
            join_journal_remove (folder);
        if (outcome == ANSWERED || outcome == REFUSED)
            return outcome == ANSWERED;
        if (outcome == NOT_YET) {
            if (!waits)
                fputs ("maitred: another change of the cluster is under way (see maitre cluster status): this node "
                       "waits for its turn\n",
                    stderr);
            waits = true;
            i = 0;
            if (!renew_request (journal, folder))
                return false;
            header.request_id = journal->request;
            if (codec_encode (&request_header_type, &header, head, sizeof head, &head_len) != STATUS_OK)
                return false;
        }
        zmq_poll (NULL, 0, outcome == NOT_YET ? TURN_MS : PAUSE_MS);
    }
    say_unreachable (invitation);
    return false;
}
