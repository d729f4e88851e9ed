/* Clients with right and wrong keys talk to one ROUTER socket, which has CURVE, a ZAP handler and a monitor. Each step
 * waits for its effects, so the output does not depend on timing. */
#include "test/sim/conformance/conformance.h"

#include <poll.h>
#include <sodium.h>
#include <unistd.h>
#include <zmq.h>

#define STEPS 120
#define CLIENTS 4
#define KEY_BYTES 32
#define FRAME_BYTES_MAX 2000
#define PATIENCE_MS 20000
#define QUIET_MS 30 /* several attempts to reconnect */

static void *context, *server, *handler;
static uint8_t server_key[KEY_BYTES];
static char endpoint[64];

static struct client {
    void *socket, *monitor;
    uint8_t identity[16];
    size_t identity_len;
} clients[CLIENTS];

static void set (void *socket, int option, int value)
{
    zmq_setsockopt (socket, option, &value, sizeof value);
}

static int get (void *socket, int option)
{
    int value = 0;
    zmq_getsockopt (socket, option, &value, &(size_t){sizeof value});
    return value;
}

static void *open_socket (int type)
{
    void *socket = zmq_socket (context, type);
    set (socket, ZMQ_LINGER, 0);
    return socket;
}

static void make_keys (void *socket, uint8_t public_key[KEY_BYTES])
{
    uint8_t secret[KEY_BYTES];
    fill (secret, sizeof secret);
    crypto_scalarmult_base (public_key, secret);
    zmq_setsockopt (socket, ZMQ_CURVE_SECRETKEY, secret, KEY_BYTES);
    zmq_setsockopt (socket, ZMQ_CURVE_PUBLICKEY, public_key, KEY_BYTES);
}

/* As the node does: by the socket's descriptor, which is edge-triggered. */
static bool await (void *socket, int event, int patience_ms)
{
    while ((get (socket, ZMQ_EVENTS) & event) == 0)
        if (poll (&(struct pollfd){get (socket, ZMQ_FD), POLLIN}, 1, patience_ms) == 0)
            return false;
    return true;
}

static void receive_frame (void *socket, zmq_msg_t *frame)
{
    bool received = await (socket, ZMQ_POLLIN, PATIENCE_MS) && zmq_msg_recv (frame, socket, ZMQ_DONTWAIT) >= 0;
    maitre_assert (received);
}

/* ---- messages */

static bool send_message (void *socket)
{
    uint8_t data[FRAME_BYTES_MAX / 2];
    for (size_t frames = 1 + below (3); frames > 0; frames--) {
        size_t len = below (below (2) ? 3 : sizeof data);
        fill (data, len);
        if (zmq_send (socket, data, len, ZMQ_DONTWAIT | (frames > 1 ? ZMQ_SNDMORE : 0)) != (int) len) {
            printf (" not sent: %d", zmq_errno ());
            return false;
        }
    }
    return true;
}

static void receive_messages (void *socket, struct client *client, size_t count)
{
    zmq_msg_t frame;
    zmq_msg_init (&frame);
    for (; count > 0; count--) {
        if (socket == server) {
            receive_frame (server, &frame);
            client->identity_len = zmq_msg_size (&frame);
            printf (" identity of %zu bytes, same: %d", client->identity_len,
                memcmp (client->identity, zmq_msg_data (&frame), client->identity_len) == 0);
            memcpy (client->identity, zmq_msg_data (&frame), client->identity_len);
        }
        do {
            receive_frame (socket, &frame);
            print_bytes (zmq_msg_data (&frame), zmq_msg_size (&frame));
        } while (zmq_msg_more (&frame));
        printf (" from %s;", socket == server ? zmq_msg_gets (&frame, "User-Id") : "the server");
    }
    printf (" then %d", zmq_msg_recv (&frame, socket, ZMQ_DONTWAIT) < 0 ? zmq_errno () : 0);
    zmq_msg_close (&frame);
}

static bool reply (const struct client *client)
{
    return zmq_send (server, client->identity, client->identity_len, ZMQ_DONTWAIT | ZMQ_SNDMORE) >= 0;
}

static void exchange (struct client *client)
{
    size_t count = below (6);
    printf (" writable %d", await (client->socket, ZMQ_POLLOUT, PATIENCE_MS));
    receive_messages (server, client, send_message (client->socket));
    for (size_t i = 0; i < count; i++)
        printf (" reply %d", reply (client) && send_message (server));
    printf (
        " poll %d", zmq_poll (&(zmq_pollitem_t){client->socket, .events = ZMQ_POLLIN}, 1, count > 0 ? PATIENCE_MS : 0));
    receive_messages (client->socket, client, count);
}

/* ---- connections */

static void print_event (const struct client *client)
{
    zmq_msg_t frame;
    zmq_msg_init (&frame);
    receive_frame (client->monitor, &frame);
    printf (" event");
    print_bytes (zmq_msg_data (&frame), sizeof (uint16_t));
    receive_frame (client->monitor, &frame);
    zmq_msg_close (&frame);
}

/* ZeroMQ RFC 27 */
static void authenticate (const struct client *client, bool admits)
{
    enum { VERSION, REQUEST_ID, DOMAIN, ADDRESS, IDENTITY, MECHANISM, KEY, FRAMES };
    zmq_msg_t frames[FRAMES];
    for (size_t i = 0; i < FRAMES; i++) {
        zmq_msg_init (&frames[i]);
        receive_frame (handler, &frames[i]);
        if (i != REQUEST_ID && i != ADDRESS)
            print_bytes (zmq_msg_data (&frames[i]), zmq_msg_size (&frames[i]));
    }
    zmq_msg_send (&frames[VERSION], handler, ZMQ_SNDMORE);
    zmq_msg_send (&frames[REQUEST_ID], handler, ZMQ_SNDMORE);
    zmq_send (handler, admits ? "200" : "400", 3, ZMQ_SNDMORE);
    zmq_send (handler, "", 0, ZMQ_SNDMORE);
    zmq_send (handler, &"ABCD"[client - clients], 1, ZMQ_SNDMORE);
    zmq_send (handler, "", 0, 0);
    for (size_t i = 0; i < FRAMES; i++)
        zmq_msg_close (&frames[i]);
}

static void close_client (struct client *client)
{
    zmq_socket_monitor (client->socket, NULL, 0);
    zmq_close (client->monitor);
    zmq_close (client->socket);
    client->socket = NULL;
}

static void connect_client (struct client *client, size_t step)
{
    enum { REFUSED, WRONG_SERVER_KEY, KINDS = 6 } kind = below (KINDS);
    uint8_t own_key[KEY_BYTES];
    char monitor[32];
    size_t queued = 0;
    *client = (struct client){open_socket (ZMQ_DEALER), open_socket (ZMQ_PAIR), {0xff}};
    make_keys (client->socket, own_key);
    memcpy (own_key, server_key, KEY_BYTES);
    own_key[0] ^= kind == WRONG_SERVER_KEY;
    zmq_setsockopt (client->socket, ZMQ_CURVE_SERVERKEY, own_key, KEY_BYTES);
    set (client->socket, ZMQ_RECONNECT_IVL, 3);
    set (client->socket, ZMQ_IMMEDIATE, (int) below (2));
    set (client->socket, ZMQ_SNDHWM, 1 + (int) below (4));
    snprintf (monitor, sizeof monitor, "inproc://monitor-%zu", step);
    zmq_socket_monitor (client->socket, monitor, ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED);
    zmq_connect (client->monitor, monitor);
    printf (" kind %d, early %d", kind, send_message (client->socket));
    printf (" connect %d", zmq_connect (client->socket, endpoint));
    while (kind != WRONG_SERVER_KEY && send_message (client->socket))
        queued++;
    if (kind != WRONG_SERVER_KEY)
        authenticate (client, kind != REFUSED);
    print_event (client);
    if (kind > WRONG_SERVER_KEY) {
        receive_messages (server, client, queued);
        exchange (client);
        return;
    }
    printf (" tries again %d", await (client->monitor, ZMQ_POLLIN, kind == REFUSED ? QUIET_MS : PATIENCE_MS));
    printf (" asks again %d", await (handler, ZMQ_POLLIN, 0));
    close_client (client);
}

static void await_unreachable (const struct client *client)
{
    for (int waited_ms = 0; waited_ms < PATIENCE_MS; waited_ms++, usleep (1000)) {
        (void) get (server, ZMQ_EVENTS);
        if (reply (client))
            zmq_send (server, "", 0, 0);
        else if (zmq_errno () != EAGAIN)
            break;
    }
    printf (" unreachable: %d", zmq_errno ());
}

static void send_too_much (struct client *client)
{
    static const uint8_t data[FRAME_BYTES_MAX + 1];
    printf (" too much %d", await (client->socket, ZMQ_POLLOUT, PATIENCE_MS) &&
                                zmq_send (client->socket, data, sizeof data, ZMQ_DONTWAIT) > 0);
    print_event (client);
    await_unreachable (client);
    authenticate (client, true);
    print_event (client);
    exchange (client);
}

static void hang_up (struct client *client)
{
    for (size_t times = below (3); times > 0; times--)
        printf (" disconnect %d", zmq_disconnect (client->socket, endpoint) < 0 ? zmq_errno () : 0);
    close_client (client);
    await_unreachable (client);
}

static void open_server (void)
{
    void *rival = open_socket (ZMQ_ROUTER);
    handler = open_socket (ZMQ_REP);
    server = open_socket (ZMQ_ROUTER);
    zmq_bind (handler, "inproc://zeromq.zap.01");
    make_keys (server, server_key);
    set (server, ZMQ_CURVE_SERVER, 1);
    set (server, ZMQ_ROUTER_MANDATORY, 1);
    zmq_setsockopt (server, ZMQ_ZAP_DOMAIN, "test", 4);
    zmq_setsockopt (server, ZMQ_MAXMSGSIZE, &(int64_t){FRAME_BYTES_MAX}, sizeof (int64_t));
    printf ("bind %d", zmq_bind (server, "tcp://127.0.0.1:*"));
    zmq_getsockopt (server, ZMQ_LAST_ENDPOINT, endpoint, &(size_t){sizeof endpoint});
    printf (", again %d", zmq_bind (rival, endpoint) < 0 ? zmq_errno () : 0);
    zmq_close (rival);
}

int main (int argc, char **argv)
{
    maitre_assert (argc == 3);
    random_state = strtoull (argv[1], NULL, 10);
    context = zmq_ctx_new ();
    open_server ();
    for (size_t step = 0; step < STEPS; step++) {
        struct client *client = &clients[below (CLIENTS)];
        size_t kind = below (6);
        printf ("\n%zu", step);
        if (client->socket == NULL)
            connect_client (client, step);
        else
            (kind == 0 ? hang_up : kind == 1 ? send_too_much : exchange) (client);
    }
    zmq_close (handler);
    zmq_close (server);
    for (struct client *client = clients; client < clients + CLIENTS; client++) {
        if (client->socket == NULL)
            continue;
        print_event (client);
        close_client (client);
    }
    zmq_ctx_term (context);
    puts ("");
    return 0;
}
