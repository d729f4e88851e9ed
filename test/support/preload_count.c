/* Counts what the main thread of a program asks of the C library: by LD_PRELOAD.
 *
 * MAITRED_COUNTS names a file of three 64-bit numbers, which a test reads while the program runs: the allocations of libmaitre
 * and ZeroMQ, all other allocations, and the calls of getpid. Other threads are left out, because their work depends on timing.
 */
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#define EXPORT __attribute__ ((visibility ("default")))

enum count { CLIENT_ALLOCATIONS, OTHER_ALLOCATIONS, PROCESS_IDS, COUNTS };

static thread_local uint64_t *counts __attribute__ ((tls_model ("initial-exec"))); /* NULL in other threads */

__attribute__ ((constructor)) static void open_counts (void)
{
    const char *path = getenv ("MAITRED_COUNTS");
    const off_t size = COUNTS * sizeof *counts;
    int fd = path != NULL ? open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0600) : -1;
    if (fd < 0 || ftruncate (fd, size) != 0)
        abort ();
    void *memory = mmap (NULL, (size_t) size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (memory == MAP_FAILED)
        abort ();
    close (fd);
    counts = memory;
}

static void count_allocation (const void *caller)
{
    Dl_info info;
    if (counts == NULL)
        return;
    bool is_client = dladdr (caller, &info) != 0 &&
                     (strstr (info.dli_fname, "libmaitre.so") != NULL || strstr (info.dli_fname, "libzmq.so") != NULL);
    counts[is_client ? CLIENT_ALLOCATIONS : OTHER_ALLOCATIONS]++;
}

/* Stores the function that this library hides in *function. ISO C has no cast for it. */
static void find_next (const char *name, void *function)
{
    void *symbol = dlsym (RTLD_NEXT, name);
    memcpy (function, &symbol, sizeof symbol);
}

EXPORT void *malloc (size_t size)
{
    static thread_local void *(*next) (size_t) __attribute__ ((tls_model ("initial-exec")));
    if (next == NULL)
        find_next ("malloc", &next);
    count_allocation (__builtin_return_address (0));
    return next (size);
}

EXPORT void *calloc (size_t count, size_t size)
{
    static thread_local void *(*next) (size_t, size_t) __attribute__ ((tls_model ("initial-exec")));
    if (next == NULL)
        find_next ("calloc", &next);
    count_allocation (__builtin_return_address (0));
    return next (count, size);
}

EXPORT pid_t getpid (void)
{
    if (counts != NULL)
        counts[PROCESS_IDS]++;
    return (pid_t) syscall (SYS_getpid);
}
