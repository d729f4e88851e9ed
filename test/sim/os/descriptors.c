/* A process's table of descriptors, eventfd, timerfd, poll and epoll. */
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "test/sim/os/os.h"

#define EPOLL_MAX 512

static const char any_descriptor; /* its address is what a polling thread waits for */

int os_descriptor_add (
    struct os_process *process, struct os_descriptor *descriptor, const struct os_descriptor_type *type)
{
    int fd = STDERR_FILENO + 1;
    while (fd < OS_DESCRIPTORS && process->descriptors[fd] != NULL)
        fd++;
    if (fd == OS_DESCRIPTORS)
        sim_fail ("%s has %d open descriptors", process->name, OS_DESCRIPTORS);
    *descriptor = (struct os_descriptor){.fd = fd, .process = process, .type = type};
    process->descriptors[fd] = descriptor;
    return fd;
}

struct os_descriptor *os_descriptor_get (int fd, const struct os_descriptor_type *type)
{
    struct os_descriptor *descriptor = fd >= 0 && fd < OS_DESCRIPTORS ? os.process->descriptors[fd] : NULL;
    if (descriptor != NULL && (type == NULL || descriptor->type == type))
        return descriptor;
    errno = EBADF;
    return NULL;
}

void os_descriptor_close (struct os_descriptor *descriptor)
{
    descriptor->process->descriptors[descriptor->fd] = NULL;
    descriptor->type->close (descriptor);
}

void os_descriptor_signal (struct os_descriptor *descriptor)
{
    descriptor->readable = true;
    if (descriptor->waiter != NULL)
        os_wake (descriptor->waiter, &any_descriptor);
}

bool os_descriptors_wait (uint64_t deadline_us)
{
    return os_wait (&any_descriptor, deadline_us);
}

static struct os_descriptor *must_get (int fd, const struct os_descriptor_type *type)
{
    struct os_descriptor *descriptor = os_descriptor_get (fd, type);
    if (descriptor == NULL)
        sim_fail ("%s uses descriptor %d, which is not open", os.process->name, fd);
    return descriptor;
}

SIMULATED (int, close, int fd)
{
    if (fd < 0)
        return os_error (EBADF);
    os_descriptor_close (must_get (fd, NULL));
    return 0;
}

SIMULATED (ssize_t, read, int fd, void *data, size_t len)
{
    struct os_descriptor *descriptor = must_get (fd, NULL);
    return descriptor->type->read (descriptor, data, len);
}

SIMULATED (ssize_t, write, int fd, const void *data, size_t len)
{
    if (fd == STDERR_FILENO) {
        char line[1024];
        snprintf (line, sizeof line, "%.*s", (int) len - 1, (const char *) data);
        if (os.process->on_log != NULL)
            os.process->on_log (os.process, line);
        return (ssize_t) len;
    }
    struct os_descriptor *descriptor = must_get (fd, NULL);
    return descriptor->type->write (descriptor, data, len);
}

/* ---- counters: eventfd and timerfd */

struct counter {
    struct os_descriptor descriptor;
    uint64_t value;
    uint64_t setting; /* of a timer: only the event with this tag counts */
};

/* An event may still refer to it, so it is not freed. */
static void counter_close (struct os_descriptor *descriptor)
{
    ((struct counter *) descriptor)->setting++;
}

static ssize_t counter_read (struct os_descriptor *descriptor, void *data, size_t len)
{
    struct counter *counter = (struct counter *) descriptor;
    if (counter->value == 0)
        return os_error (EAGAIN);
    memcpy (data, &counter->value, len);
    counter->value = 0;
    descriptor->readable = false;
    return (ssize_t) len;
}

static ssize_t counter_write (struct os_descriptor *descriptor, const void *data, size_t len)
{
    ((struct counter *) descriptor)->value += *(const uint64_t *) data;
    os_descriptor_signal (descriptor);
    return (ssize_t) len;
}

static const struct os_descriptor_type counter_type = {counter_close, counter_read, counter_write};

SIMULATED (int, eventfd, unsigned value, int flags)
{
    maitre_assert (value == 0 && (flags & EFD_NONBLOCK));
    return os_descriptor_add (os.process, os_alloc (sizeof (struct counter)), &counter_type);
}

SIMULATED (int, timerfd_create, clockid_t clock, int flags)
{
    maitre_assert (clock == CLOCK_MONOTONIC);
    return simulated_eventfd (0, flags);
}

static void expire (void *timer, uint64_t setting)
{
    if (((struct counter *) timer)->setting == setting)
        counter_write (timer, &(uint64_t){1}, sizeof (uint64_t));
}

SIMULATED (int, timerfd_settime, int fd, int flags, const struct itimerspec *time, struct itimerspec *old UNUSED)
{
    struct counter *timer = (struct counter *) must_get (fd, &counter_type);
    maitre_assert (flags == TFD_TIMER_ABSTIME);
    timer->value = 0;
    timer->descriptor.readable = false;
    os_at (os_deadline_at (&time->it_value), expire, timer, ++timer->setting);
    return 0;
}

/* ---- waiting */

struct epoll {
    struct os_descriptor descriptor;
    struct pollfd fds[EPOLL_MAX];
    epoll_data_t data[EPOLL_MAX];
    size_t count;
};

static void epoll_close (struct os_descriptor *descriptor)
{
    free (descriptor);
}

static const struct os_descriptor_type epoll_type = {.close = epoll_close};

static int look_at (struct pollfd *fds, size_t count)
{
    int ready = 0;
    for (size_t i = 0; i < count; i++) {
        struct os_descriptor *descriptor = must_get (fds[i].fd, NULL);
        struct epoll *epoll = descriptor->type == &epoll_type ? (struct epoll *) descriptor : NULL;
        descriptor->waiter = os.thread;
        fds[i].revents = (epoll != NULL ? look_at (epoll->fds, epoll->count) > 0 : descriptor->readable) ? POLLIN : 0;
        ready += fds[i].revents != 0;
    }
    return ready;
}

/* A thread that does not have to wait loses the processor all the same, which stands for the work of its loop. */
static int wait_for (struct pollfd *fds, size_t count, int timeout_ms)
{
    uint64_t deadline_us = os_deadline_in ((int64_t) timeout_ms * 1000);
    if (timeout_ms == 0 || look_at (fds, count) > 0)
        os_sleep (sim_between (10, 80));
    else
        while (os_descriptors_wait (deadline_us) && look_at (fds, count) == 0)
            continue;
    return look_at (fds, count);
}

/* glibc declares the array as one that is only written, and gcc would believe that. */
int simulated_poll (struct pollfd *fds, nfds_t count, int timeout_ms);
int simulated_poll (struct pollfd *fds, nfds_t count, int timeout_ms)
{
    if (count == 1 && fds[0].fd == STDERR_FILENO) {
        fds[0].revents = POLLOUT;
        return 1;
    }
    if (os.process->on_poll != NULL)
        os.process->on_poll (os.process);
    return wait_for (fds, count, timeout_ms);
}

SIMULATED (int, epoll_create1, int flags UNUSED)
{
    return os_descriptor_add (os.process, os_alloc (sizeof (struct epoll)), &epoll_type);
}

SIMULATED (int, epoll_ctl, int epoll_fd, int operation, int fd, struct epoll_event *event)
{
    struct epoll *epoll = (struct epoll *) must_get (epoll_fd, &epoll_type);
    size_t at = 0;
    while (at < epoll->count && epoll->fds[at].fd != fd)
        at++;
    if ((operation == EPOLL_CTL_ADD) != (at == epoll->count))
        return os_error (operation == EPOLL_CTL_ADD ? EEXIST : ENOENT);
    if (operation == EPOLL_CTL_DEL) {
        epoll->fds[at] = epoll->fds[--epoll->count];
        epoll->data[at] = epoll->data[epoll->count];
        return 0;
    }
    maitre_assert (operation == EPOLL_CTL_ADD && event->events == EPOLLIN && at < EPOLL_MAX);
    epoll->fds[at].fd = fd;
    epoll->data[epoll->count++] = event->data;
    return 0;
}

SIMULATED (int, epoll_wait, int epoll_fd, struct epoll_event *events, int events_max, int timeout_ms)
{
    struct epoll *epoll = (struct epoll *) must_get (epoll_fd, &epoll_type);
    int count = 0;
    wait_for (epoll->fds, epoll->count, timeout_ms);
    for (size_t i = 0; i < epoll->count && count < events_max; i++)
        if (epoll->fds[i].revents != 0)
            events[count++] = (struct epoll_event){.events = EPOLLIN, .data = epoll->data[i]};
    return count;
}
