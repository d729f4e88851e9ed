/* CZMQ's sockets and actors. A zsock_t is the model's socket itself. */
#include <czmq.h>

#include "test/sim/zeromq/model.h"

#define NUMBER(name, option)                                                                                           \
    SIMULATED (void, zsock_set_##name, void *socket, int value)                                                        \
    {                                                                                                                  \
        simulated_zmq_setsockopt (socket, option, &value, sizeof value);                                               \
    }

#define KEY(name, option)                                                                                              \
    SIMULATED (void, zsock_set_curve_##name##_bin, void *socket, const byte *key)                                      \
    {                                                                                                                  \
        simulated_zmq_setsockopt (socket, option, key, KEY_BYTES);                                                     \
    }

NUMBER (connect_timeout, ZMQ_CONNECT_TIMEOUT)
NUMBER (curve_server, ZMQ_CURVE_SERVER)
NUMBER (heartbeat_ivl, ZMQ_HEARTBEAT_IVL)
NUMBER (heartbeat_timeout, ZMQ_HEARTBEAT_TIMEOUT)
NUMBER (immediate, ZMQ_IMMEDIATE)
NUMBER (linger, ZMQ_LINGER)
NUMBER (maxmsgsize, ZMQ_MAXMSGSIZE)
NUMBER (rcvhwm, ZMQ_RCVHWM)
NUMBER (reconnect_ivl, ZMQ_RECONNECT_IVL)
NUMBER (reconnect_ivl_max, ZMQ_RECONNECT_IVL_MAX)
NUMBER (router_mandatory, ZMQ_ROUTER_MANDATORY)
NUMBER (sndhwm, ZMQ_SNDHWM)
KEY (publickey, ZMQ_CURVE_PUBLICKEY)
KEY (secretkey, ZMQ_CURVE_SECRETKEY)
KEY (serverkey, ZMQ_CURVE_SERVERKEY)

SIMULATED (void, zsock_set_zap_domain, void *socket, const char *domain)
{
    simulated_zmq_setsockopt (socket, ZMQ_ZAP_DOMAIN, domain, strlen (domain));
}

SIMULATED (zsock_t *, zsock_new_checked, int type, const char *file UNUSED, size_t line UNUSED)
{
    return (zsock_t *) socket_new (type);
}

SIMULATED (void, zsock_destroy_checked, zsock_t **socket, const char *file UNUSED, size_t line UNUSED)
{
    if (*socket != NULL)
        simulated_zmq_close (*socket);
    *socket = NULL;
}

SIMULATED (void *, zsock_resolve, void *socket)
{
    maitre_assert (socket != NULL);
    return socket;
}

SIMULATED (int, zsock_signal, void *socket, byte status)
{
    return simulated_zmq_send (socket, &status, sizeof status, 0) < 0 ? -1 : 0;
}

struct _zactor_t {
    struct socket *outside, *inside;
    zactor_fn *run;
    void *argument;
};

static void *run_actor (void *argument)
{
    zactor_t *actor = argument;
    actor->run ((zsock_t *) actor->inside, actor->argument);
    simulated_zsock_signal (actor->inside, 0);
    return NULL;
}

static void await_signal (zactor_t *actor)
{
    zmq_msg_t message = {0};
    simulated_zmq_msg_recv (&message, actor->outside, 0);
    simulated_zmq_msg_close (&message);
}

SIMULATED (zactor_t *, zactor_new, zactor_fn run, void *argument)
{
    zactor_t *actor = sim_zeroed (sizeof *actor);
    *actor = (zactor_t){socket_new (ZMQ_PAIR), NULL, run, argument};
    actor->inside = socket_new (ZMQ_PAIR);
    socket_pair (actor->outside, actor->inside);
    os_thread_new (os.process, run_actor, actor);
    await_signal (actor);
    return actor;
}

SIMULATED (void, zactor_destroy, zactor_t **actor)
{
    if (*actor == NULL)
        return;
    simulated_zmq_send ((*actor)->outside, "$TERM", strlen ("$TERM"), 0);
    await_signal (*actor);
    simulated_zmq_close ((*actor)->outside);
    simulated_zmq_close ((*actor)->inside);
    free (*actor);
    *actor = NULL;
}
