#include "node/core/file_writer.h"

#include <stdlib.h>
#include <string.h>

#include "node/core/event_log.h"
#include "node/core/failure.h"

static void discard (const struct queued_file *file)
{
    explicit_bzero (file->content, file->len); /* some hold secrets */
    free (file->content);
}

/* False: a note is lost. */
static bool write_file (const struct file_writer *self, const struct queued_file *file)
{
    const bool is_written = store_file_put (self->store, file->name, bytes_of (file->content, file->len)) == STATUS_OK;
    if (!is_written && file->what != NULL)
        node_halt ("%s cannot be written: check the disk", file->what);
    if (!is_written && self->lost_notes % 100 == 0) /* some are tried again every few seconds */
        event_log (EVENT_LOG_WARN, "a file for the next start cannot be written: check the disk",
            event_log_text ("file", file->name));
    discard (file);
    return is_written;
}

static void *write_queued (void *argument)
{
    struct file_writer *self = argument;
    pthread_mutex_lock (&self->worker.lock);
    while (self->count > 0 || !self->worker.stop) {
        if (self->count == 0) {
            pthread_cond_wait (&self->worker.wake, &self->worker.lock);
            continue;
        }
        const struct queued_file file = self->queue[0];
        pthread_mutex_unlock (&self->worker.lock);
        const bool is_written = write_file (self, &file);
        pthread_mutex_lock (&self->worker.lock);
        self->lost_notes += !is_written;
        self->written = file.ticket;
        memmove (self->queue, self->queue + 1, --self->count * sizeof *self->queue);
        pthread_cond_broadcast (&self->worker.wake);
        worker_notify (&self->worker);
    }
    pthread_mutex_unlock (&self->worker.lock);
    return NULL;
}

enum status file_writer_start (struct file_writer *self)
{
    return worker_start (&self->worker, "files", 1, write_queued, self);
}

void file_writer_stop (struct file_writer *self)
{
    worker_stop (&self->worker);
}

/* A waiting version that the file can replace. Later files may rely on a version, unless it is a note. */
static struct queued_file *superseded (struct file_writer *self, const struct queued_file *file)
{
    for (size_t i = 1; i < self->count; i++)
        if (strcmp (self->queue[i].name, file->name) == 0 && (file->what == NULL || i + 1 == self->count))
            return &self->queue[i];
    return NULL;
}

uint64_t file_writer_put (struct file_writer *self, const char *name, struct bytes content, const char *what)
{
    struct queued_file file = {.name = name, .what = what, .content = malloc (content.len + 1), .len = content.len};
    if (file.content == NULL)
        node_halt ("files/%s cannot be written for want of memory", name);
    if (content.len > 0)
        memcpy (file.content, content.data, content.len);
    if (!self->worker.started) {
        self->lost_notes += !write_file (self, &file);
        return 0;
    }
    pthread_mutex_lock (&self->worker.lock);
    struct queued_file *place = superseded (self, &file);
    if (place != NULL) {
        file.ticket = place->ticket;
        discard (place);
    } else {
        while (self->count == FILE_WRITER_QUEUE_MAX)
            pthread_cond_wait (&self->worker.wake, &self->worker.lock);
        file.ticket = ++self->issued;
        place = &self->queue[self->count++];
    }
    *place = file;
    pthread_cond_broadcast (&self->worker.wake);
    pthread_mutex_unlock (&self->worker.lock);
    return file.ticket;
}

void file_writer_note (struct file_writer *self, const char *name, struct bytes content)
{
    file_writer_put (self, name, content, NULL);
}

void file_writer_wait (struct file_writer *self)
{
    if (!self->worker.started)
        return;
    pthread_mutex_lock (&self->worker.lock);
    while (self->count > 0)
        pthread_cond_wait (&self->worker.wake, &self->worker.lock);
    pthread_mutex_unlock (&self->worker.lock);
}
