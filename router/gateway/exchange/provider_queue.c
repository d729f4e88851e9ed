#include "router/gateway/exchange/provider_queue.h"

#include <stdlib.h>

struct provider_line {
    uint32_t hash, admitted;
    struct provider_ticket *first, *last; /* that wait */
    struct provider_line *next_in_bucket, *next_congested;
};

/* The pointer to the line of this hash, or to the NULL at the end of its bucket. */
static struct provider_line **find_line (struct provider_queue *queue, uint32_t hash)
{
    struct provider_line **at = &queue->buckets[hash % PROVIDER_QUEUE_BUCKETS];
    while (*at != NULL && (*at)->hash != hash)
        at = &(*at)->next_in_bucket;
    return at;
}

bool provider_queue_enter (
    struct provider_queue *queue, struct provider_ticket *ticket, uint32_t hash, uint64_t now_us, void *owner)
{
    if (ticket->line != NULL)
        return true;
    struct provider_line **at = find_line (queue, hash);
    if (*at == NULL)
        *at = calloc (1, sizeof **at);
    struct provider_line *line = *at;
    if (line == NULL)
        return true;
    line->hash = hash;
    *ticket = (struct provider_ticket){.line = line, .since_us = now_us, .owner = owner};
    if (line->first == NULL && line->admitted < PROVIDER_QUEUE_ADMITTED_MAX) {
        line->admitted++;
        return true;
    }
    if (line->first == NULL) {
        line->first = ticket;
        line->next_congested = queue->congested;
        queue->congested = line;
    } else {
        line->last->next = ticket;
    }
    line->last = ticket;
    ticket->waited = true;
    return false;
}

void provider_queue_leave (struct provider_queue *queue, struct provider_ticket *ticket)
{
    struct provider_line *line = ticket->line;
    ticket->line = NULL;
    if (line == NULL || --line->admitted > 0 || line->first != NULL)
        return;
    *find_line (queue, line->hash) = line->next_in_bucket;
    free (line);
}

void *provider_queue_next (struct provider_queue *queue, uint64_t now_us, uint64_t patience_us)
{
    for (struct provider_line **at = &queue->congested; *at != NULL; at = &(*at)->next_congested) {
        struct provider_line *line = *at;
        struct provider_ticket *ticket = line->first;
        if (line->admitted >= PROVIDER_QUEUE_ADMITTED_MAX && now_us < ticket->since_us + patience_us)
            continue;
        line->admitted++;
        line->first = ticket->next;
        if (line->first == NULL)
            *at = line->next_congested;
        return ticket->owner;
    }
    return NULL;
}
