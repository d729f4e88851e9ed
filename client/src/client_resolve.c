/* Resolves the host names of nodes. ZeroMQ would do that in its only I/O thread, where a silent name server stops the
 * connections to all nodes.
 *
 * Invariants
 *  1. A node has at most one look-up in progress. It runs in a detached thread, because getaddrinfo cannot be cancelled.
 *  2. That thread touches only its `client_lookup`. Whichever of the thread and the node releases it last frees it.
 *  3. A name is looked up only while its node has no connection. The last address stays in use until there is another.
 */
#include <arpa/inet.h>
#include <ctype.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>

#include "client/src/client.h"

#define SCHEME "tcp://"
#define ADDRESSES_MAX 8
#define POLL_US_MIN 1000
#define POLL_US_MAX 100000
#define REPEAT_US 500000
#define ADDRESS_US 3000000 /* how long each address of a name is tried: the time that a handshake may take */

struct client_lookup {
    _Atomic int owners;
    uint64_t started_us;
    char host[ENDPOINT_TEXT_LEN_MAX + 1];
    int error; /* of getaddrinfo */
    size_t count;
    char addresses[ADDRESSES_MAX][CLIENT_ADDRESS_MAX];
};

/* Copies the host of tcp://NAME:PORT. Returns false for any other endpoint, which ZeroMQ takes or refuses. */
static bool host_name (const char *endpoint, char host[ENDPOINT_TEXT_LEN_MAX + 1])
{
    struct in_addr numeric;
    size_t len = 0;
    if (strncmp (endpoint, SCHEME, strlen (SCHEME)) != 0)
        return false;
    const char *at = endpoint + strlen (SCHEME);
    while (isalnum ((unsigned char) *at) || (len > 0 && (*at == '.' || *at == '-' || *at == '_')))
        host[len++] = *at++;
    host[len] = '\0';
    return len > 0 && at == strrchr (endpoint, ':') && inet_pton (AF_INET, host, &numeric) != 1;
}

static void release (struct client_lookup *lookup)
{
    if (lookup != NULL && atomic_fetch_sub (&lookup->owners, 1) == 1)
        free (lookup);
}

static void *look_up (void *argument)
{
    struct client_lookup *lookup = argument;
    struct addrinfo *found = NULL;
    lookup->error = getaddrinfo (lookup->host, NULL, &(struct addrinfo){.ai_socktype = SOCK_STREAM}, &found);
    for (const struct addrinfo *at = found; at != NULL && lookup->count < ADDRESSES_MAX; at = at->ai_next) {
        char *text = lookup->addresses[lookup->count];
        if (getnameinfo (at->ai_addr, at->ai_addrlen, text, CLIENT_ADDRESS_MAX, NULL, 0, NI_NUMERICHOST) == 0)
            lookup->count++;
    }
    if (found != NULL)
        freeaddrinfo (found);
    release (lookup);
    return NULL;
}

/* Returns NULL if there is no memory or thread for it. */
static struct client_lookup *lookup_start (const char *endpoint, uint64_t now_us)
{
    struct client_lookup *lookup = calloc (1, sizeof *lookup);
    sigset_t all, before;
    pthread_t thread;
    if (lookup == NULL)
        return NULL;
    lookup->owners = 2;
    lookup->started_us = now_us;
    host_name (endpoint, lookup->host);
    sigfillset (&all);
    pthread_sigmask (SIG_SETMASK, &all, &before);
    int failed = pthread_create (&thread, NULL, look_up, lookup);
    pthread_sigmask (SIG_SETMASK, &before, NULL);
    if (failed != 0) {
        free (lookup);
        return NULL;
    }
    pthread_detach (thread);
    return lookup;
}

static void take_result (struct maitre *client, struct client_node *node, uint64_t now_us)
{
    struct client_name *name = &node->name;
    const struct client_lookup *lookup = name->lookup;
    char all[ADDRESSES_MAX][sizeof name->endpoint];
    size_t next = 0;
    if (lookup->count == 0 && !name->failed)
        client_log (client, MAITRE_LOG_WARNING, "cannot resolve %s: %s", lookup->host, gai_strerror (lookup->error));
    name->failed = lookup->count == 0;
    if (name->failed)
        return;
    for (size_t i = 0; i < lookup->count; i++) {
        snprintf (all[i], sizeof all[i],
            strchr (lookup->addresses[i], ':') != NULL ? SCHEME "[%.63s]%.6s" : SCHEME "%.63s%.6s",
            lookup->addresses[i], strrchr (node->endpoint, ':'));
        if (strcmp (all[i], name->endpoint) != 0)
            continue;
        if (now_us < name->chosen_us + ADDRESS_US || now_us < node->missed_us + ADDRESS_US)
            return;
        next = (i + 1) % lookup->count;
    }
    if (strcmp (all[next], name->endpoint) == 0)
        return;
    memcpy (name->endpoint, all[next], sizeof name->endpoint);
    name->chosen_us = now_us;
    client_node_reconnect (client, node, now_us);
}

bool client_resolve_begin (struct client_node *node)
{
    char host[ENDPOINT_TEXT_LEN_MAX + 1];
    if (!host_name (node->endpoint, host))
        return false;
    if (node->name.due_us == 0)
        node->name.due_us = client_now_us ();
    return true;
}

void client_resolve_tick (struct maitre *client, struct client_node *node, uint64_t now_us)
{
    struct client_name *name = &node->name;
    if (node->up || node->gone) {
        name->due_us = 0;
        return;
    }
    name->due_us = now_us + REPEAT_US;
    if (name->lookup == NULL)
        name->lookup = lookup_start (node->endpoint, now_us);
    if (name->lookup == NULL)
        return;
    if (name->lookup->owners > 1) {
        uint64_t pause_us = POLL_US_MIN + (now_us - name->lookup->started_us) / 4;
        name->due_us = now_us + (pause_us < POLL_US_MAX ? pause_us : POLL_US_MAX);
        return;
    }
    take_result (client, node, now_us);
    release (name->lookup);
    name->lookup = NULL;
}

void client_resolve_close (struct client_node *node)
{
    release (node->name.lookup);
    node->name = (struct client_name){0};
}
