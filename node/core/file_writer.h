/* A thread that writes the small files of a running node, so that a slow disk does not stop the reactor.
 *
 * Room: node/core. Thread safety: called by the reactor's thread alone.
 *
 * The node acts on new content at once. After a crash it may find the older content, like a node that was down when
 * the news came. So whatever relies on a file, such as a promise to other nodes, waits for the file's ticket.
 *
 * Invariant: no file reaches the disk before one that was put earlier.
 */
#ifndef MAITRED_NODE_CORE_FILE_WRITER_H
#define MAITRED_NODE_CORE_FILE_WRITER_H

#include "node/core/worker.h"
#include "node/store/folder/store.h"

#define FILE_WRITER_QUEUE_MAX 16

struct queued_file {
    const char *name;
    const char *what; /* NULL: a note */
    uint8_t *content;
    size_t len;
    uint64_t ticket;
};

struct file_writer {
    struct worker worker;
    struct store *store;
    uint64_t issued;          /* the last ticket */
    _Atomic uint64_t written; /* the last ticket whose file is on the disk */
    _Atomic uint64_t lost_notes;
    /* Under the lock. The first of the queue is being written. */
    struct queued_file queue[FILE_WRITER_QUEUE_MAX];
    size_t count;
};

/* Until it has started, files are written at once. */
WARN_UNUSED enum status file_writer_start (struct file_writer *self);
void file_writer_stop (struct file_writer *self); /* writes what is queued first */

/* Queues a copy for store_file_put, and returns its ticket. Blocks only while the queue is full. If the disk refuses,
 * the node halts, and says that `what` cannot be written. Both texts must be static. */
uint64_t file_writer_put (struct file_writer *self, const char *name, struct bytes content, const char *what);

/* The same for a file that the node can do without. If the disk refuses, lost_notes counts it. */
void file_writer_note (struct file_writer *self, const char *name, struct bytes content);

void file_writer_wait (struct file_writer *self); /* until the queue is empty */

static inline bool file_writer_has_written (const struct file_writer *self, uint64_t ticket)
{
    return ticket <= self->written;
}

#endif
