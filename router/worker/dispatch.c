/* Chooses the tasks of a shard that may run. Tasks of one kind and webhook about the same object form a line, and only the
 * first of a line runs. A mail that the server keeps refusing leaves its line between attempts. */
#include <stdlib.h>

#include "router/worker/worker.h"
#include "schemas/runtime/checksum.h"

#define AGAIN_MS 200
#define ACCOUNT_MAIL 2 /* the destinations of URLs are odd */
#define REFUSED_ATTEMPTS 3

struct line {
    uint64_t key;
    const struct job *first;
};

/* The first job of this one's line. `size` is a power of two, and more than the number of lines. */
static const struct job *join_line (struct line *lines, size_t size, const struct job *job)
{
    const struct maitred_task *task = &job->task;
    uint64_t key = 2 * (uint64_t) task->kind + mail_task_is_notification (task); /* no guest waits for the business */
    key = checksum64 (key, bytes_of (task->about.b, sizeof task->about.b));
    key = checksum64 (key, bytes_of (task->hook.b, sizeof task->hook.b));
    size_t at = key & (size - 1);
    while (lines[at].first != NULL && lines[at].key != key)
        at = (at + 1) & (size - 1);
    if (lines[at].first == NULL)
        lines[at] = (struct line){key, job};
    return lines[at].first;
}

/* Returns when to look at the job again. */
static uint64_t start (struct worker *worker, struct job *job, uint64_t now)
{
    bool is_webhook = job->task.kind == MAITRED_TASK_KIND_WEBHOOK;
    job->stuck = is_webhook ? job->task.attempts > 0 : job->recipient_failed;
    if (job->due_ms > now || (is_webhook && worker->hooks == NULL))
        return job->due_ms;
    if (is_webhook)
        job->destination = hooks_destination (worker, &job->task.hook);
    else if (mail_is_about_account (mail_task_news (&job->task)))
        job->destination = ACCOUNT_MAIL; /* together, they get at most half of the threads */
    /* If its kind is off, it waits for a worker that does it. */
    return job_run (worker, job) ? UINT64_MAX : now + AGAIN_MS;
}

void dispatch_due (struct shard *shard, uint64_t now)
{
    size_t size = 16;
    while (size < 2 * shard->jobs_count)
        size *= 2;
    struct line *lines = calloc (size, sizeof *lines);
    shard->due_ms = lines != NULL ? UINT64_MAX : now + AGAIN_MS;
    for (size_t i = 0; i < shard->jobs_count && lines != NULL; i++)
        if (shard->jobs[i]->state == JOB_RUNNING) /* it may have overtaken another */
            (void) join_line (lines, size, shard->jobs[i]);
    for (size_t i = 0; i < shard->jobs_count && lines != NULL; i++) {
        struct job *job = shard->jobs[i];
        bool stands_aside = job->state == JOB_WAITING && job->recipient_failed &&
                            job->task.attempts >= REFUSED_ATTEMPTS && job->due_ms > now;
        const struct job *first = stands_aside ? job : join_line (lines, size, job);
        if (first != job) {
            job->stuck = first->stuck;
        } else if (job->state == JOB_WAITING) {
            uint64_t due_ms = start (shard->worker, job, now);
            shard->due_ms = due_ms < shard->due_ms ? due_ms : shard->due_ms;
        }
    }
    free (lines);
}
