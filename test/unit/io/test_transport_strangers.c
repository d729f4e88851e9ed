/* Who only connects to a port for nodes costs the nodes nothing. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/transport/transport_strangers.h"
#include "router/front/safe_socket.h"
#include "schemas/runtime/digits.h"
#include "test/support/transport_fixture.h"

/* Connects, and says nothing. */
static int stand_at (const char *endpoint)
{
    uint64_t port = 0;
    assert_true (digits_parse (endpoint, "tcp://127.0.0.1:", UINT16_MAX, &port));
    struct sockaddr_in to = {
        .sin_family = AF_INET, .sin_port = htons ((uint16_t) port), .sin_addr.s_addr = htonl (INADDR_LOOPBACK)};
    int fd = socket (AF_INET, SOCK_STREAM, 0);
    assert_true (fd >= 0);
    assert_int_equal (connect (fd, (struct sockaddr *) &to, sizeof to), 0);
    return fd;
}

static bool is_hung_up_on (int fd)
{
    char seen[256];
    ssize_t got;
    while ((got = recv (fd, seen, sizeof seen, MSG_DONTWAIT)) > 0) /* ZeroMQ's greeting */
        continue;
    return got == 0 || errno == ECONNRESET;
}

/* Speaks ZeroMQ from another address of this machine, but has nothing to say. */
static zsock_t *stand_elsewhere (const char *endpoint, zsock_t **monitor)
{
    char from[128];
    uint32_t event, value;
    zsock_t *socket = zsock_new (ZMQ_DEALER);
    assert_non_null (socket);
    zsock_set_linger (socket, 0);
    *monitor = safe_socket_monitor (socket, ZMQ_EVENT_HANDSHAKE_SUCCEEDED | ZMQ_EVENT_DISCONNECTED);
    assert_non_null (*monitor);
    snprintf (from, sizeof from, "tcp://127.0.0.2:0;%s", endpoint + strlen ("tcp://"));
    assert_int_equal (zmq_connect (zsock_resolve (socket), from), 0);
    while (!safe_socket_monitor_next (*monitor, &event, &value))
        zmq_poll (NULL, 0, 1);
    assert_int_equal (event, ZMQ_EVENT_HANDSHAKE_SUCCEEDED);
    return socket;
}

/* However many connect to a port for nodes and say nothing: few are kept, and a node gets in and stays. */
static void strangers_keep_nobody_out (bool gossip)
{
    enum { CROWD = 3 * STRANGERS_MAX };
    struct transport *one = open_node (1, 7, NULL), *two = open_node (2, 7, NULL), *three = open_node (3, 7, NULL);
    const char *endpoint = gossip ? transport_gossip_endpoint (two) : transport_peer_endpoint (two);
    int crowd[CROWD];
    uint32_t event, value;
    zsock_t *monitor, *elsewhere = stand_elsewhere (endpoint, &monitor);
    dial (one, two, 2, NULL);
    all_arrives (one, two, 2);
    struct peer_frame frame;
    put (one, 2, TRANSPORT_NOW, TRANSPORT_RAFT, "as every node says at once"); /* older_image_greet */
    transport_flush (one);
    receive (two, &frame);
    for (int i = 0; i < CROWD; i++) {
        crowd[i] = stand_at (endpoint);
        if (i == CROWD / 2)
            dial (three, two, 2, NULL);
    }
    while (!is_hung_up_on (crowd[0])) {
        struct transport_event none;
        assert_false (transport_next_event (two, &none));
        zmq_poll (NULL, 0, 1);
    }
    struct transport_stats stats;
    transport_stats (two, &stats);
    assert_true (stats.strangers_cut > 0); /* else ZeroMQ lost patience, after 3 s */
    all_arrives (three, two, 2);
    all_arrives (one, two, 2);
    transport_stats (one, &stats);
    assert_int_equal (stats.link_downs, 0);
    assert_false (safe_socket_monitor_next (monitor, &event, &value)); /* one of an address is not in the way */
    for (int i = 0; i < CROWD; i++)
        close (crowd[i]);
    safe_socket_monitor_stop (elsewhere, &monitor);
    zsock_destroy (&elsewhere);
    transport_destroy (&one);
    transport_destroy (&two);
    transport_destroy (&three);
}

static void test_transport__strangers_keep_no_node_out (void **state)
{
    (void) state;
    strangers_keep_nobody_out (false);
    strangers_keep_nobody_out (true);
}

int main (void)
{
    safe_socket_prepare ();
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_transport__strangers_keep_no_node_out),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
