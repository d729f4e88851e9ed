/* The load for Redis in `scripts/bench --vs redis`; test/bench/redis starts the servers and compiles this file.
 *
 *     bench_redis reserve|records|read PORT CLIENTS SECONDS WARMUP SCRIPT
 *
 * Each client has one connection to the primary on loopback and one operation under way. A booking is SET NX of a new
 * key and WAIT 1, sent together; redis-benchmark cannot send two different commands. With `records`, a booking is a call
 * of redis_booking.lua, whose hash is SCRIPT, and WAIT 1. A read is GET of one of READ_KEYS keys.
 * Any unexpected reply ends the program. Prints one line of JSON.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <inttypes.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

#define READ_KEYS 10000
#define OFFERS 1000
#define VALUE_BYTES 100
#define REPLY_TIMEOUT_MS 10000
#define EVENTS_MAX 256
#define NS_PER_S UINT64_C (1000000000)

struct client {
    int fd;
    uint64_t sent_ns;
    size_t reply_len;
    char reply[2 * VALUE_BYTES];
};

struct load {
    struct client *clients;
    size_t clients_count;
    int epoll;
    bool reads;
    const char *script; /* NULL unless bookings keep all records */
    uint64_t next_key;
    uint64_t *latencies_ns;
    size_t count, capacity;
};

static void require (bool condition, const char *problem)
{
    if (condition)
        return;
    fprintf (stderr, "bench_redis: %s (last system error: %s)\n", problem, strerror (errno));
    exit (1);
}

static uint64_t now_ns (void)
{
    struct timespec now;
    clock_gettime (CLOCK_MONOTONIC, &now);
    return (uint64_t) now.tv_sec * NS_PER_S + (uint64_t) now.tv_nsec;
}

static void connect_clients (struct load *load, uint16_t port)
{
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons (port), .sin_addr.s_addr = htonl (INADDR_LOOPBACK)};
    load->epoll = epoll_create1 (0);
    load->clients = calloc (load->clients_count, sizeof *load->clients);
    require (load->clients != NULL, "out of memory");
    for (size_t i = 0; i < load->clients_count; i++) {
        int on = 1, fd = load->clients[i].fd = socket (AF_INET, SOCK_STREAM, 0);
        struct epoll_event event = {.events = EPOLLIN, .data.ptr = &load->clients[i]};
        require (fd >= 0 && connect (fd, (struct sockaddr *) &address, sizeof address) == 0 &&
                     setsockopt (fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) == 0 &&
                     epoll_ctl (load->epoll, EPOLL_CTL_ADD, fd, &event) == 0,
            "cannot connect to Redis");
    }
}

static void send_request (struct load *load, struct client *client)
{
    char text[6 * VALUE_BYTES];
    uint64_t key = load->next_key++, offer = key % OFFERS;
    int len;
    if (load->reads)
        len = snprintf (text, sizeof text, "GET booking:%" PRIu64 "\r\n", key % READ_KEYS);
    else if (load->script != NULL)
        len = snprintf (text, sizeof text,
            "EVALSHA %.40s 6 outcome:%" PRIu64 " taken:%" PRIu64 ":%" PRIu64 " booking:%" PRIu64 " of-offer:%" PRIu64
            " of-customer:%td events %0*d %" PRIu64 "\r\nWAIT 1 %d\r\n",
            load->script, key, offer, key / OFFERS, key, offer, client - load->clients, VALUE_BYTES, 0, key,
            REPLY_TIMEOUT_MS / 2);
    else
        len = snprintf (text, sizeof text, "SET booking:%" PRIu64 " %0*d NX\r\nWAIT 1 %d\r\n", key, VALUE_BYTES, 0,
            REPLY_TIMEOUT_MS / 2);
    client->reply_len = 0;
    client->sent_ns = now_ns ();
    require (send (client->fd, text, (size_t) len, MSG_NOSIGNAL) == len, "cannot send to Redis");
}

/* True once the reply is complete. Both kinds have two lines: length and value, or OK and the number of replicas. */
static bool receive_reply (const struct load *load, struct client *client)
{
    ssize_t got = read (client->fd, client->reply + client->reply_len, sizeof client->reply - 1 - client->reply_len);
    require (got > 0, "Redis closed the connection");
    client->reply_len += (size_t) got;
    client->reply[client->reply_len] = '\0';
    const char *second = strchr (client->reply, '\n');
    if (second == NULL)
        return false;
    require (load->reads ? client->reply[0] == '$' && client->reply[1] != '-' : client->reply[0] == '+', client->reply);
    if (strchr (++second, '\n') == NULL)
        return false;
    require (load->reads || (second[0] == ':' && second[1] != '0'), "no replica acknowledged a write");
    return true;
}

static void record (struct load *load, uint64_t latency_ns)
{
    if (load->count == load->capacity) {
        load->capacity = 2 * load->capacity + 1024;
        uint64_t *grown = realloc (load->latencies_ns, load->capacity * sizeof *grown);
        require (grown != NULL, "out of memory");
        load->latencies_ns = grown;
    }
    load->latencies_ns[load->count++] = latency_ns;
}

/* Keeps every client busy until to_ns or until keys_max keys are used. Records what ends between the two times. */
static void run (struct load *load, uint64_t from_ns, uint64_t to_ns, uint64_t keys_max)
{
    size_t busy = load->clients_count;
    for (size_t i = 0; i < busy; i++)
        send_request (load, &load->clients[i]);
    while (busy > 0) {
        struct epoll_event events[EVENTS_MAX];
        int ready = epoll_wait (load->epoll, events, EVENTS_MAX, REPLY_TIMEOUT_MS);
        require (ready > 0, "Redis does not answer");
        for (int i = 0; i < ready; i++) {
            struct client *client = events[i].data.ptr;
            if (!receive_reply (load, client))
                continue;
            uint64_t now = now_ns ();
            if (now >= from_ns && now < to_ns)
                record (load, now - client->sent_ns);
            if (now < to_ns && load->next_key < keys_max)
                send_request (load, client);
            else
                busy--;
        }
    }
}

static int compare_latencies (const void *a, const void *b)
{
    uint64_t x = *(const uint64_t *) a, y = *(const uint64_t *) b;
    return (x > y) - (x < y);
}

static double percentile_ms (const struct load *load, size_t percent)
{
    size_t index = load->count * percent / 100;
    return (double) load->latencies_ns[index] / 1e6;
}

int main (int argc, char **argv)
{
    require (argc == 7, "usage: bench_redis reserve|records|read PORT CLIENTS SECONDS WARMUP SCRIPT");
    struct load load = {.clients_count = strtoul (argv[3], NULL, 10)};
    uint64_t seconds = strtoull (argv[4], NULL, 10), warmup_s = strtoull (argv[5], NULL, 10);
    connect_clients (&load, (uint16_t) strtoul (argv[2], NULL, 10));
    if (strcmp (argv[1], "records") == 0)
        load.script = argv[6];
    if (strcmp (argv[1], "read") == 0) {
        run (&load, UINT64_MAX, UINT64_MAX, READ_KEYS);
        load.reads = true;
    }
    uint64_t from_ns = now_ns () + warmup_s * NS_PER_S;
    run (&load, from_ns, from_ns + seconds * NS_PER_S, UINT64_MAX);
    require (load.count > 0, "no operation ended in the measured time");
    qsort (load.latencies_ns, load.count, sizeof *load.latencies_ns, compare_latencies);
    printf ("{\"peer\": \"redis\", \"workload\": \"%s\", \"clients\": %zu, \"ops\": %zu, \"ops_per_s\": %.0f, "
            "\"p50_ms\": %.3f, \"p99_ms\": %.3f}\n",
        argv[1], load.clients_count, load.count, (double) load.count / (double) seconds, percentile_ms (&load, 50),
        percentile_ms (&load, 99));
    free (load.latencies_ns);
    free (load.clients);
    return 0;
}
