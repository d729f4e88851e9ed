/* Lets only so many new bookings and orders of one provider be under way at once. The others wait in order of arrival,
 * so that a rush on one provider queues in the gateway and not in the nodes, where everybody would wait behind it.
 *
 * Pure. Thread safety: none. A provider is known by its placement hash, which the providers of a group share.
 * exchange/calls.c has a second such queue for reads, with a line for each visitor.
 *
 * Invariants
 *  1. Nobody is refused. Without memory, or when the caller finds that somebody has waited long enough, the limit is
 *     exceeded.
 *  2. A line exists only while it has a ticket, so there are no more lines than requests.
 */
#ifndef MAITRED_ROUTER_GATEWAY_EXCHANGE_PROVIDER_QUEUE_H
#define MAITRED_ROUTER_GATEWAY_EXCHANGE_PROVIDER_QUEUE_H

#include <stdint.h>

#define PROVIDER_QUEUE_ADMITTED_MAX 128
#define PROVIDER_QUEUE_BUCKETS 1024

struct provider_line;

/* One request. It starts zeroed, and must stay where it is while it waits. */
struct provider_ticket {
    struct provider_line *line;   /* NULL: it neither waits nor counts as admitted */
    struct provider_ticket *next; /* that waits in the same line */
    uint64_t since_us;
    void *owner;
    bool waited;
};

/* It starts zeroed, and holds no memory once all tickets have left. */
struct provider_queue {
    struct provider_line *buckets[PROVIDER_QUEUE_BUCKETS];
    struct provider_line *congested; /* the lines in which somebody waits */
};

/* True: the request is admitted, now or earlier. False: it waits until provider_queue_next returns its owner. */
bool provider_queue_enter (
    struct provider_queue *queue, struct provider_ticket *ticket, uint32_t hash, uint64_t now_us, void *owner);

/* The request has its answer. Does nothing for a ticket that has not entered. Precondition: it does not wait. */
void provider_queue_leave (struct provider_queue *queue, struct provider_ticket *ticket);

/* Admits one request that has room now, or has waited for patience_us. Returns its owner, or NULL if there is none. */
void *provider_queue_next (struct provider_queue *queue, uint64_t now_us, uint64_t patience_us);

#endif
