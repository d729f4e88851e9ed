/* Which process owns which block of memory, so that a crash frees it and a planned stop shows its leaks.
 *
 * The linker wraps the allocator for the whole program, because the simulator and the nodes share the pure modules.
 */
#include <stdlib.h>

#include "test/sim/os/os.h"

typeof (malloc) __real_malloc, __wrap_malloc;
typeof (calloc) __real_calloc, __wrap_calloc;
typeof (realloc) __real_realloc, __wrap_realloc;
typeof (aligned_alloc) __real_aligned_alloc, __wrap_aligned_alloc;
typeof (free) __real_free, __wrap_free;

struct block {
    void *memory;
    struct os_process *owner;
};

static struct os_process *current_owner;
static struct block *blocks; /* a hash table with linear probing */
static size_t count, size;

static size_t home_of (const void *memory)
{
    return (size_t) ((uintptr_t) memory * UINT64_C (0x9e3779b97f4a7c15) >> 32) & (size - 1);
}

static size_t find (const void *memory)
{
    size_t at = home_of (memory);
    while (blocks[at].memory != NULL && blocks[at].memory != memory)
        at = (at + 1) & (size - 1);
    return at;
}

static void *remember (void *memory, struct os_process *owner)
{
    if (memory == NULL || owner == NULL)
        return memory;
    if (++count > size / 2) {
        struct block *old = blocks;
        size_t old_size = size;
        size = sim_max (4096, 2 * size);
        blocks = os_alloc (size * sizeof *blocks);
        for (size_t i = 0; i < old_size; i++)
            if (old[i].memory != NULL)
                blocks[find (old[i].memory)] = old[i];
        __real_free (old);
    }
    blocks[find (memory)] = (struct block){memory, owner};
    owner->blocks++;
    return memory;
}

static struct os_process *forget (const void *memory)
{
    if (count == 0 || memory == NULL)
        return NULL;
    size_t gap = find (memory), mask = size - 1;
    struct os_process *owner = blocks[gap].owner;
    if (owner == NULL)
        return NULL;
    for (size_t at = (gap + 1) & mask; blocks[at].memory != NULL; at = (at + 1) & mask) {
        if (((at - home_of (blocks[at].memory)) & mask) >= ((at - gap) & mask)) {
            blocks[gap] = blocks[at];
            gap = at;
        }
    }
    blocks[gap] = (struct block){0};
    count--;
    owner->blocks--;
    return owner;
}

void *__wrap_malloc (size_t bytes)
{
    return remember (__real_malloc (bytes), current_owner);
}

void *__wrap_calloc (size_t items, size_t bytes)
{
    return remember (__real_calloc (items, bytes), current_owner);
}

void *__wrap_aligned_alloc (size_t alignment, size_t bytes)
{
    return remember (__real_aligned_alloc (alignment, bytes), current_owner);
}

void *__wrap_realloc (void *memory, size_t bytes)
{
    struct os_process *owner = memory == NULL ? current_owner : forget (memory);
    return remember (__real_realloc (memory, bytes), owner);
}

void __wrap_free (void *memory)
{
    forget (memory);
    __real_free (memory);
}

struct os_process *os_heap_use (struct os_process *owner)
{
    struct os_process *previous = current_owner;
    current_owner = owner;
    return previous;
}

void *os_alloc (size_t bytes)
{
    void *memory = __real_calloc (1, bytes);
    maitre_assert (memory != NULL);
    return memory;
}

void os_grow (void *array, size_t *array_size, size_t items, size_t item_size)
{
    struct os_process *owner = os_heap_use (NULL);
    sim_grow (array, array_size, items, item_size);
    os_heap_use (owner);
}

void os_heap_discard (struct os_process *process)
{
    for (size_t at = 0; process->blocks > 0; at = (at + 1) & (size - 1))
        while (blocks[at].owner == process)
            __wrap_free (blocks[at].memory);
}
