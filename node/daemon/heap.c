#include "node/daemon/heap.h"

#ifdef MAITRED_MIMALLOC
#include <mimalloc.h>
#include <stdint.h>
#include <sys/mman.h>

#define SEGMENT_BYTES ((size_t) 64 * 1024 * 1024) /* mimalloc's, or a multiple */

/* Not by mimalloc's own option: that first takes the pages which an administrator has set aside for other programs. */
void heap_use_huge_pages (size_t bytes)
{
    size_t whole = bytes / SEGMENT_BYTES * SEGMENT_BYTES, mapped = whole + SEGMENT_BYTES;
    uint8_t *memory = mmap (NULL, mapped, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (memory == MAP_FAILED)
        return;
    uint8_t *aligned = memory + -(uintptr_t) memory % SEGMENT_BYTES;
    bool committed = true, pinned = false, zeroed = true;
    if (whole == 0 || madvise (aligned, whole, MADV_HUGEPAGE) != 0 ||
        !mi_manage_os_memory (aligned, whole, committed, pinned, zeroed, -1))
        munmap (memory, mapped);
}
#else
void heap_use_huge_pages (size_t bytes)
{
    (void) bytes;
}
#endif
