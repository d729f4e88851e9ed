/* What the machine gives: the messages and syncs of three nodes that all lead, without a booking's work. No encoding, no Raft, no
 * state, no RocksDB; frames and log entries are as long as a booking's.
 *
 *   bench_bare reserve|read CLIENTS SECONDS      writes in the current folder, and leaves nothing there
 */
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>
#include <zmq.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/digits.h"

#define NODES 3
#define CLIENTS_MAX 1024
#define ENDPOINT_SIZE 64
#define ENTRY_BYTES 300
#define PAGE_BYTES 4096
#define LOG_BYTES (16 * 1024 * 1024) /* written over and over */

static struct shared {
    char front[NODES][ENDPOINT_SIZE], peer[NODES][ENDPOINT_SIZE];
    _Atomic int ready;
    _Atomic uint64_t pages;
} * shared;

/* At the start of a frame between nodes: the sender has had so many calls, and holds so many of the receiver's. */
struct counts {
    uint64_t from, calls, held;
};

struct node {
    uint64_t self, calls, confirmed, answered, heard[NODES], held[NODES];
    void *front, *peer, *to[NODES];
    int log;
    size_t log_at, unsynced;
};

static bool reading;
static uint8_t buffer[(CLIENTS_MAX + 1) * ENTRY_BYTES];

static double seconds_of (clockid_t clock)
{
    struct timespec now;
    clock_gettime (clock, &now);
    return (double) now.tv_sec + (double) now.tv_nsec / 1e9;
}

/* An empty endpoint is bound and filled in, another one dialled. */
static void *open_socket (void *context, char *endpoint, struct pollfd *polled)
{
    void *socket = zmq_socket (context, ZMQ_DEALER);
    int rc = endpoint[0] == '\0' ? zmq_bind (socket, "tcp://127.0.0.1:*") : zmq_connect (socket, endpoint);
    maitre_assert (rc == 0);
    if (endpoint[0] == '\0')
        zmq_getsockopt (socket, ZMQ_LAST_ENDPOINT, endpoint, &(size_t){ENDPOINT_SIZE});
    *polled = (struct pollfd){.events = POLLIN};
    zmq_getsockopt (socket, ZMQ_FD, &polled->fd, &(size_t){sizeof polled->fd});
    return socket;
}

static void send_calls (void *socket, uint64_t count, size_t head_bytes, size_t body_bytes)
{
    for (; count > 0; count--) {
        zmq_send (socket, buffer, head_bytes, ZMQ_SNDMORE);
        zmq_send (socket, buffer, body_bytes, count > 1 ? ZMQ_SNDMORE : 0);
    }
}

static uint64_t take_calls (void *socket)
{
    uint64_t frames = 0;
    while (zmq_recv (socket, buffer, sizeof buffer, ZMQ_DONTWAIT) >= 0)
        frames++;
    return frames / 2;
}

static void tell (struct node *node, uint64_t to, uint64_t calls, size_t bytes)
{
    struct counts counts = {.from = node->self, .calls = calls, .held = node->held[to]};
    memcpy (buffer, &counts, sizeof counts);
    zmq_send (node->to[to], buffer, sizeof counts + bytes, 0);
}

static void take_frames (struct node *node)
{
    struct counts counts;
    while (zmq_recv (node->peer, &counts, sizeof counts, ZMQ_DONTWAIT) >= 0) {
        if (counts.held > node->confirmed)
            node->confirmed = counts.held;
        if (counts.calls == 0)
            continue;
        node->unsynced += counts.calls - node->heard[counts.from];
        node->heard[counts.from] = counts.calls;
    }
}

static void sync_log (struct node *node)
{
    size_t bytes = (node->unsynced < CLIENTS_MAX ? node->unsynced : CLIENTS_MAX) * ENTRY_BYTES;
    size_t at = node->log_at + bytes > LOG_BYTES ? 0 : node->log_at;
    bool synced = pwrite (node->log, buffer, bytes, (off_t) at) == (ssize_t) bytes && fdatasync (node->log) == 0;
    maitre_assert (synced);
    shared->pages += (at + bytes - 1) / PAGE_BYTES - at / PAGE_BYTES + 1;
    node->log_at = at + bytes;
    node->unsynced = 0;
}

static void turn (struct node *node)
{
    take_frames (node);
    send_calls (node->front, node->confirmed - node->answered, 16, 260);
    node->answered = node->confirmed;
    uint64_t fresh = take_calls (node->front);
    node->calls += fresh;
    node->unsynced += fresh;
    for (uint64_t i = 1; fresh > 0 && i < (reading ? 2 : NODES); i++) /* a read asks one other node */
        tell (node, (node->self + i) % NODES, node->calls, reading ? 0 : fresh * ENTRY_BYTES);
    if (!reading && node->unsynced > 0)
        sync_log (node);
    for (uint64_t i = 0; i < NODES; i++) {
        if (node->held[i] == node->heard[i])
            continue;
        node->held[i] = node->heard[i];
        tell (node, i, 0, 0);
    }
}

static void wait_for_nodes (void)
{
    for (int i = 0; i < 10000 && shared->ready < NODES; i++)
        usleep (1000);
    maitre_assert (shared->ready == NODES);
}

[[noreturn]] static void run_node (uint64_t self)
{
    struct pollfd polled[2], unused;
    void *context = zmq_ctx_new ();
    struct node node = {.self = self,
        .front = open_socket (context, shared->front[self], &polled[0]),
        .peer = open_socket (context, shared->peer[self], &polled[1]),
        .log = open (".", O_TMPFILE | O_WRONLY, 0600)};
    prctl (PR_SET_PDEATHSIG, SIGKILL);
    for (int i = 0; i < LOG_BYTES / PAGE_BYTES; i++) {
        ssize_t written = write (node.log, buffer, PAGE_BYTES);
        maitre_assert (written == PAGE_BYTES);
    }
    fsync (node.log);
    shared->ready++;
    wait_for_nodes ();
    for (uint64_t i = 0; i < NODES; i++)
        node.to[i] = i == self ? NULL : open_socket (context, shared->peer[i], &unused);
    do
        turn (&node);
    while (poll (polled, 2, 10000) > 0);
    _exit (0);
}

static uint64_t run_clients (uint64_t clients, int seconds)
{
    struct pollfd polled[NODES];
    void *context = zmq_ctx_new (), *sockets[NODES];
    uint64_t idle = clients, done = 0;
    for (int i = 0; i < NODES; i++)
        sockets[i] = open_socket (context, shared->front[i], &polled[i]);
    for (double end = seconds_of (CLOCK_MONOTONIC) + seconds; seconds_of (CLOCK_MONOTONIC) < end; done += idle) {
        uint64_t calls[NODES] = {0};
        if (idle == 0)
            poll (polled, NODES, 100);
        for (; idle > 0; idle--)
            calls[random () % NODES]++;
        for (int i = 0; i < NODES; i++)
            send_calls (sockets[i], calls[i], 250, reading ? 20 : 170);
        for (int i = 0; i < NODES; i++)
            idle += take_calls (sockets[i]);
    }
    return done;
}

static double cpu_seconds (const pid_t nodes[NODES])
{
    double sum = 0;
    clockid_t clock;
    for (int i = 0; i < NODES; i++)
        sum += clock_getcpuclockid (nodes[i], &clock) == 0 ? seconds_of (clock) : 0;
    return sum;
}

int main (int argc, char **argv)
{
    uint64_t numbers[2] = {0};
    const bool has_numbers = argc == 4 && digits_parse (argv[2], "", CLIENTS_MAX, &numbers[0]) &&
                             digits_parse (argv[3], "", INT32_MAX, &numbers[1]);
    const int clients = (int) numbers[0], seconds = (int) numbers[1];
    reading = argc == 4 && strcmp (argv[1], "read") == 0;
    if (!has_numbers || clients < 1 || seconds < 1 || (!reading && strcmp (argv[1], "reserve") != 0)) {
        fprintf (stderr, "usage: bench_bare reserve|read CLIENTS SECONDS (1 to %d clients)\n", CLIENTS_MAX);
        return 2;
    }
    shared = mmap (NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    maitre_assert (shared != MAP_FAILED);
    pid_t nodes[NODES];
    for (uint64_t i = 0; i < NODES; i++) {
        nodes[i] = fork ();
        maitre_assert (nodes[i] >= 0);
        if (nodes[i] == 0)
            run_node (i);
    }
    wait_for_nodes ();
    double before = cpu_seconds (nodes), ops = (double) run_clients ((uint64_t) clients, seconds);
    printf ("{\"bare\": \"%s\", \"clients\": %d, \"ops_per_s\": %.0f, \"server_cpu_s_per_1000\": %.4f, "
            "\"written_bytes_per_op\": %.0f}\n",
        argv[1], clients, ops / seconds, (cpu_seconds (nodes) - before) / ops * 1000,
        (double) shared->pages * PAGE_BYTES / NODES / ops);
    return 0;
}
