/* A simulated operating system: machines, processes, threads, clocks and descriptors.
 *
 * The build renames each external function NAME that the production code calls to simulated_NAME (../substitute.cmake).
 * The simulator's own code calls the real C library.
 *
 * Threads are fibers. One runs until it waits, syncs a file or is preempted at a lock, and the seed decides how long each
 * of these takes. The program's own stack is the driver, which calls os_run_until.
 *
 * Invariants
 *  1. Time passes only between events, and by a microsecond for each reading of a clock.
 *  2. A process that has ended runs no more code. Its descriptors are closed, and its memory is freed.
 *  3. Machines, processes and threads are never freed, so an event may refer to one that has ended.
 */
#ifndef MAITRED_TEST_SIM_OS_OS_H
#define MAITRED_TEST_SIM_OS_OS_H

#include <errno.h>
#include <sys/types.h>
#include <time.h>

#include "test/sim/os/disk.h"
#include "test/sim/simulation.h"

/* Begins the definition of a substitute, and has the compiler compare its type with the original's. */
#define SIMULATED(result, name, ...)                                                                                   \
    typeof (name) simulated_##name;                                                                                    \
    result simulated_##name (__VA_ARGS__)
#define UNUSED __attribute__ ((unused))

#define OS_MACHINES 91
#define OS_DESCRIPTORS 1024
#define OS_WALL_START_MS UINT64_C (1750000000000)

struct os_machine {
    bool off;
    bool name_fails;        /* its host name cannot be resolved */
    bool name_hangs;        /* a lookup of that name times out */
    int64_t drift_ppm;      /* of the monotonic clock */
    uint64_t uptime_us;     /* of that clock when the run began */
    int64_t wall_offset_ms; /* from the true time */
    uint64_t messages_sent, bytes_sent;
    struct disk disk;
};

struct os_descriptor {
    int fd;
    struct os_process *process;
    bool readable;
    struct os_thread *waiter;
    const struct os_descriptor_type *type;
};

struct os_descriptor_type {
    void (*close) (struct os_descriptor *self);
    ssize_t (*read) (struct os_descriptor *self, void *data, size_t len);
    ssize_t (*write) (struct os_descriptor *self, const void *data, size_t len);
};

struct os_process {
    char name[32];
    uint32_t machine;
    int pid;
    bool ended, paused;
    bool owns_heap; /* what its threads allocate is freed when it ends */
    size_t blocks;  /* that it owns */
    struct os_thread *threads;
    struct os_descriptor *descriptors[OS_DESCRIPTORS];
    void *user;
    void (*on_exit) (struct os_process *self, int status);      /* after _exit */
    void (*on_poll) (struct os_process *self);                  /* before its thread calls poll */
    void (*on_log) (struct os_process *self, const char *line); /* standard error */
    void (*on_rename) (struct os_process *self, const char *to_path);
};

struct os {
    struct os_machine machines[OS_MACHINES];
    struct os_process *process; /* that is running; NULL: the driver or an event */
    struct os_thread *thread;
    uint64_t suspended_ms, frozen_ms; /* for which all machines stood still, with and without knowing it */
    uint64_t preempt_one_in;          /* locks at which a thread loses the processor; 0: none */
};

extern struct os os;

/* ---- scheduler.c */
void os_at (uint64_t time_us, void (*event) (void *argument, uint64_t tag), void *argument, uint64_t tag);
void os_run_until (uint64_t time_us);
void os_run_for (uint64_t duration_us);

struct os_process *os_process_new (uint32_t machine, const char *name);
/* Does not return if the process is the running one. */
void os_process_kill (struct os_process *process);
void os_process_pause (struct os_process *process, bool paused);
struct os_thread *os_thread_new (struct os_process *process, void *(*run) (void *argument), void *argument);
bool os_thread_has_ended (const struct os_thread *thread);
/* For the driver: runs a function as a thread of that process, until it returns or the process ends. */
void os_call (struct os_process *process, void *(*run) (void *argument), void *argument);

/* Waits for os_notify of that address in this process. False: the deadline came first. */
bool os_wait (const void *address, uint64_t deadline_us);
void os_notify (const void *address);
void os_wake (struct os_thread *thread, const void *address); /* if it waits for that address */
void os_sleep (uint64_t duration_us);

/* ---- threads.c */
void os_lock (void *mutex); /* zeroed memory of a pointer's size */
void os_unlock (void *mutex);

/* ---- clocks.c */
uint64_t os_true_wall_ms (void);
uint64_t os_wall_ms (uint32_t machine);
/* When a time of the running machine's monotonic clock comes; a negative timeout never ends. */
uint64_t os_deadline_at (const struct timespec *time);
uint64_t os_deadline_in (int64_t timeout_us);

/* ---- descriptors.c */
int os_descriptor_add (
    struct os_process *process, struct os_descriptor *descriptor, const struct os_descriptor_type *type);
struct os_descriptor *os_descriptor_get (int fd, const struct os_descriptor_type *type); /* NULL sets errno */
void os_descriptor_close (struct os_descriptor *descriptor);
void os_descriptor_signal (struct os_descriptor *descriptor);
/* Waits until a descriptor whose waiter is this thread is signalled. */
bool os_descriptors_wait (uint64_t deadline_us);

/* ---- heap.c */
/* Who owns what is allocated from now on; NULL: the simulator. Returns the previous owner. */
struct os_process *os_heap_use (struct os_process *owner);
/* Zeroed or resized memory of the simulator, whichever process is running. */
void *os_alloc (size_t size);
void os_grow (void *array, size_t *size, size_t count, size_t item_size);
void os_heap_discard (struct os_process *process);

/* ---- system.c */
/* A machine has the address 192.0.2.N and the name machine-N. OS_MACHINES: there is no such host. */
uint32_t os_machine_at (const char *host);
#define OS_ADDRESS_PREFIX "192.0.2."
#define OS_ADDRESS OS_ADDRESS_PREFIX "%u"
#define OS_HOST_NAME_PREFIX "machine-"
#define OS_HOST_NAME OS_HOST_NAME_PREFIX "%u"

static inline int os_error (int number)
{
    errno = number;
    return -1;
}

#endif
