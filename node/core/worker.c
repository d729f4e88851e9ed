#include "node/core/worker.h"

#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

enum status worker_start (
    struct worker *worker, const char *name, uint32_t threads, void *(*run) (void *), void *argument)
{
    pthread_condattr_t attributes;
    pthread_condattr_init (&attributes);
    pthread_condattr_setclock (&attributes, CLOCK_MONOTONIC);
    pthread_mutex_init (&worker->lock, NULL);
    pthread_cond_init (&worker->wake, &attributes);
    pthread_condattr_destroy (&attributes);
    worker->event_fd = eventfd (0, EFD_NONBLOCK | EFD_CLOEXEC);
    if (worker->event_fd < 0)
        return STATUS_RESOURCE_EXHAUSTED;
    worker->started = true;
    for (; worker->threads_count < threads; worker->threads_count++) {
        pthread_t *thread = &worker->threads[worker->threads_count];
        if (pthread_create (thread, NULL, run, argument) != 0)
            return STATUS_RESOURCE_EXHAUSTED;
        pthread_setname_np (*thread, name);
    }
    return STATUS_OK;
}

void worker_stop (struct worker *worker)
{
    if (!worker->started)
        return;
    pthread_mutex_lock (&worker->lock);
    worker->stop = true;
    pthread_cond_broadcast (&worker->wake);
    pthread_mutex_unlock (&worker->lock);
    for (; worker->threads_count > 0; worker->threads_count--)
        pthread_join (worker->threads[worker->threads_count - 1], NULL);
    close (worker->event_fd);
    worker->started = false;
}

struct timespec worker_deadline (uint64_t ns)
{
    struct timespec until;
    clock_gettime (CLOCK_MONOTONIC, &until);
    ns += (uint64_t) until.tv_nsec;
    until.tv_sec += (time_t) (ns / 1000000000);
    until.tv_nsec = (long) (ns % 1000000000);
    return until;
}

void worker_notify (struct worker *worker)
{
    uint64_t one = 1;
    ssize_t written = write (worker->event_fd, &one, sizeof one);
    (void) written; /* a counter that is set already wakes the reactor as well */
}

bool worker_notified (struct worker *worker)
{
    uint64_t count;
    return read (worker->event_fd, &count, sizeof count) == sizeof count;
}
