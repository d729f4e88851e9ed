/* Keeps space in a shard's task table, so that its feed does not wait for a recipient that one provider has chosen.
 *
 * A provider's backlog is its webhooks and its stuck mails. Other tasks wait only for the operator's own services, and are
 * never abandoned here. While the table is crowded, the provider whose backlog is furthest above its share loses the newest
 * task of its longest queue. Each webhook is a queue, and so are the mails.
 *
 * Nodes take only 256 mails of each kind about accounts, and three for one address. So the refused mails that anybody can
 * cause have a much lower limit of their own.
 */
#include <stdlib.h>
#include <string.h>

#include "router/worker/monitor.h"

#define CROWDED_TASKS 3000
#define EXPENDABLE_TASKS 64
#define SHARE_TASKS 300
#define FAILING_SHARE_TASKS 30 /* of a provider that has a stuck task */

/* One queue: a part of the sorted backlog. */
struct range {
    struct job **jobs;
    size_t count;
};

struct backlog {
    struct range *queues;
    size_t queues_count;
    long tasks, share;
};

static int compare_jobs (const void *left, const void *right)
{
    const struct maitred_task *a = &(*(struct job *const *) left)->task, *b = &(*(struct job *const *) right)->task;
    int order = memcmp (&a->provider, &b->provider, sizeof a->provider);
    if (order == 0)
        order = memcmp (&a->hook, &b->hook, sizeof a->hook);
    return order != 0 ? order : memcmp (&a->task, &b->task, sizeof a->task);
}

/* Returns the number of backlogs. */
static size_t group (struct job **jobs, size_t count, struct range *queues, struct backlog *backlogs)
{
    size_t queues_count = 0, backlogs_count = 0;
    qsort (jobs, count, sizeof *jobs, compare_jobs);
    for (size_t i = 0; i < count; i++) {
        bool begins = i == 0 || !maitre_id_equal (&jobs[i]->task.provider, &jobs[i - 1]->task.provider);
        if (begins)
            backlogs[backlogs_count++] = (struct backlog){.queues = &queues[queues_count], .share = SHARE_TASKS};
        struct backlog *backlog = &backlogs[backlogs_count - 1];
        if (begins || !maitre_id_equal (&jobs[i]->task.hook, &jobs[i - 1]->task.hook)) {
            queues[queues_count++] = (struct range){.jobs = &jobs[i]};
            backlog->queues_count++;
        }
        queues[queues_count - 1].count++;
        backlog->tasks++;
        if (jobs[i]->stuck)
            backlog->share = FAILING_SHARE_TASKS;
    }
    for (size_t i = 0; i < backlogs_count; i++) /* all shares together must fit */
        if (backlogs[i].share * (long) backlogs_count > CROWDED_TASKS)
            backlogs[i].share = CROWDED_TASKS / (long) backlogs_count;
    return backlogs_count;
}

/* NULL: every provider is within its share. */
static struct job *take_excess (struct backlog *backlogs, size_t count)
{
    struct backlog *largest = NULL;
    for (size_t i = 0; i < count; i++)
        if (backlogs[i].tasks - backlogs[i].share > (largest != NULL ? largest->tasks - largest->share : 0))
            largest = &backlogs[i];
    if (largest == NULL)
        return NULL;
    struct range *longest = largest->queues;
    for (size_t i = 1; i < largest->queues_count; i++)
        if (largest->queues[i].count > longest->count)
            longest = &largest->queues[i];
    largest->tasks--;
    return longest->jobs[--longest->count];
}

/* The next save moves it to the dead tasks. */
static void abandon (struct worker *worker, struct job *job)
{
    char provider[MAITRE_ID_TEXT_SIZE], about[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (&job->task.provider, provider);
    maitre_id_format (&job->task.about, about);
    snprintf (job->error, sizeof job->error, "too many tasks of this provider are waiting; retry when they are done");
    job->task.error = job->error;
    job->task.dead = job->task.has_dead = true;
    job->state = JOB_ENDED;
    job->end = TASK_DEAD;
    monitor_count_overflow (worker, job);
    worker_say ("provider %s has too many waiting tasks: a %s about %s is abandoned", provider,
        job->task.kind == MAITRED_TASK_KIND_WEBHOOK ? "webhook" : "mail", about);
}

/* The oldest go first, and keep the error that they have. */
static void shed_expendable (struct shard *shard)
{
    for (size_t i = shard->jobs_count, newer = 0; shard->jobs_count > EXPENDABLE_TASKS && i-- > 0;) {
        struct job *job = shard->jobs[i];
        if (job->state == JOB_WAITING && job->is_expendable && ++newer > EXPENDABLE_TASKS) {
            job->end = TASK_DEAD;
            shard_ended (shard->worker, job);
        }
    }
}

void overflow_shed (struct shard *shard)
{
    shed_expendable (shard);
    if (shard->jobs_count <= CROWDED_TASKS)
        return;
    struct job **jobs = calloc (shard->jobs_count, sizeof *jobs);
    struct range *queues = calloc (shard->jobs_count, sizeof *queues);
    struct backlog *backlogs = calloc (shard->jobs_count, sizeof *backlogs);
    size_t count = 0, pending = 0;
    for (size_t i = 0; i < shard->jobs_count && jobs != NULL; i++) {
        struct job *job = shard->jobs[i];
        if (job->task.dead || (job->state == JOB_ENDED && job->end == TASK_DONE))
            continue;
        pending++;
        if (job->task.kind == MAITRED_TASK_KIND_WEBHOOK || job->stuck)
            jobs[count++] = job;
    }
    if (pending > CROWDED_TASKS && queues != NULL && backlogs != NULL) {
        size_t providers = group (jobs, count, queues, backlogs);
        for (struct job *job; pending > CROWDED_TASKS && (job = take_excess (backlogs, providers)) != NULL;)
            if (job_recall (shard->worker, job)) {
                abandon (shard->worker, job);
                pending--;
            }
    }
    free (backlogs);
    free (queues);
    free (jobs);
}
