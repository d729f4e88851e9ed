#include "router/worker/queue.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/runtime/checksum.h"

/* The jobs of invariant 3. It is never empty. */
struct queue_lane {
    struct queue_lane *next;
    struct job *first, **last;
};

uint64_t queue_destination (const char *url)
{
    const char *slashes = strstr (url, "//"), *host = slashes != NULL ? slashes + 2 : url;
    uint8_t lower[256] = {0};
    size_t len = strcspn (host, "/?#");
    for (size_t i = 0; i < len && i < sizeof lower; i++)
        lower[i] = (uint8_t) tolower ((unsigned char) host[i]);
    return checksum64 (0, bytes_of (lower, sizeof lower)) | 1;
}

/* The link to the job's lane, or else the end of the list. */
static struct queue_lane **find_lane (struct queue *queue, const struct job *job)
{
    struct queue_lane **link = &queue->lanes;
    for (; *link != NULL; link = &(*link)->next) {
        const struct job *first = (*link)->first;
        if (first->destination == job->destination && maitre_id_equal (&first->task.provider, &job->task.provider) &&
            maitre_id_equal (&first->task.hook, &job->task.hook))
            break;
    }
    return link;
}

bool queue_add (struct queue *queue, struct job *job)
{
    struct queue_lane **link = find_lane (queue, job), *lane = *link;
    if (lane == NULL) {
        lane = *link = calloc (1, sizeof *lane);
        if (lane == NULL)
            return false;
        lane->last = &lane->first;
    }
    job->next = NULL;
    *lane->last = job;
    lane->last = &job->next;
    return true;
}

/* Takes the job at `position` out of its lane, which goes to the end of the list if it has more. */
static void take (struct queue_lane **link, struct job **position)
{
    struct queue_lane *lane = *link;
    *position = (*position)->next;
    if (*position == NULL)
        lane->last = position;
    *link = lane->next;
    if (lane->first == NULL) {
        free (lane);
        return;
    }
    while (*link != NULL)
        link = &(*link)->next;
    lane->next = NULL;
    *link = lane;
}

bool queue_remove (struct queue *queue, const struct job *job)
{
    struct queue_lane **link = find_lane (queue, job);
    if (*link == NULL)
        return false;
    for (struct job **position = &(*link)->first; *position != NULL; position = &(*position)->next)
        if (*position == job) {
            take (link, position);
            return true;
        }
    return false;
}

static unsigned load_of (const struct queue *queue, const struct job *job)
{
    unsigned load = 0;
    for (const struct job *other = queue->running; other != NULL; other = other->next) {
        load += maitre_id_equal (&other->task.provider, &job->task.provider);
        load += job->destination != 0 && other->destination == job->destination;
    }
    return load;
}

struct job *queue_start (struct queue *queue)
{
    struct queue_lane **best = NULL;
    unsigned below = queue->threads - queue->running_count;
    for (struct queue_lane **link = &queue->lanes; *link != NULL && below > 0; link = &(*link)->next) {
        unsigned load = load_of (queue, (*link)->first);
        if (load < below) {
            below = load;
            best = link;
        }
    }
    if (best == NULL)
        return NULL;
    struct job *job = (*best)->first;
    take (best, &(*best)->first);
    job->next = queue->running;
    queue->running = job;
    queue->running_count++;
    return job;
}

void queue_finish (struct queue *queue, const struct job *job)
{
    struct job **position = &queue->running;
    while (*position != job)
        position = &(*position)->next;
    *position = job->next;
    queue->running_count--;
}
