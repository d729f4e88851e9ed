/* The heap of a node: mimalloc's, on huge pages. Rows come and go by millions, which shreds the C library's, and a booking touches
 * dozens of pages. Builds with sanitizers or for valgrind keep the C library's.
 *
 * Room: node/daemon, not pure. Thread safety: the main thread, once.
 */
#ifndef MAITRED_NODE_DAEMON_HEAP_H
#define MAITRED_NODE_DAEMON_HEAP_H

#include <stddef.h>

/* The next so many bytes by which the heap grows lie on transparent huge pages, where the system has them. Only addresses are taken
 * now; what was used of them once stays with the process. */
void heap_use_huge_pages (size_t bytes);

#endif
