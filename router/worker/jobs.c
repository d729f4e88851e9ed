/* Tasks in memory, and the threads that run them: a line for each kind, so that a slow one keeps no other waiting. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "router/worker/queue.h"
#include "schemas/safeguard/safeguard.h"

struct pool {
    struct worker *worker;
    const struct task_type *type;
    pthread_mutex_t lock;
    pthread_cond_t work;
    struct queue queue;
    bool closing;
    pthread_t *threads;
    unsigned threads_count;
};

struct job *job_new (const struct maitred_task *task, enum job_state state)
{
    size_t data = task->data.len;
    struct job *job = calloc (1, sizeof *job + data + 1);
    if (job == NULL)
        return NULL;
    job->task = *task;
    job->state = state;
    if (data > 0)
        memcpy (job->data, task->data.data, data);
    job->task.data = (struct maitre_bytes){data > 0 ? job->data : NULL, data};
    job->task.error = NULL;
    return job;
}

static struct job *take (struct pool *pool)
{
    pthread_mutex_lock (&pool->lock);
    struct job *job = NULL;
    while (!pool->closing && (job = queue_start (&pool->queue)) == NULL)
        pthread_cond_wait (&pool->work, &pool->lock);
    if (pool->queue.lanes != NULL)
        pthread_cond_signal (&pool->work); /* the end of one job may let two others start */
    pthread_mutex_unlock (&pool->lock);
    return job;
}

/* The main thread reads the job from here on. */
static void give_back (struct worker *worker, struct job *job)
{
    uint64_t one = 1;
    pthread_mutex_lock (&worker->lock);
    job->next = worker->ended;
    worker->ended = job;
    pthread_mutex_unlock (&worker->lock);
    if (write (worker->wake, &one, sizeof one) < 0)
        return; /* it is awake already */
}

struct job *jobs_ended (struct worker *worker)
{
    pthread_mutex_lock (&worker->lock);
    struct job *ended = worker->ended;
    worker->ended = NULL;
    pthread_mutex_unlock (&worker->lock);
    return ended;
}

void run_say (struct run *run, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (run->error, sizeof run->error, format, arguments);
    va_end (arguments);
    for (char *c = run->error; *c != '\0'; c++)
        if (*c < ' ' || *c > '~')
            *c = '?'; /* it is stored as a text, and shown */
}

static void *serve (void *argument)
{
    struct pool *pool = argument;
    struct worker *worker = pool->worker;
    struct run run = {.worker = worker, .curl = curl_easy_init ()};
    struct maitre_options options;
    struct job *job;
    maitre_options_init (&options);
    options.cluster_file = worker->options.cluster_file;
    options.endpoints = worker->options.endpoints;
    options.token = worker->options.token;
    while ((job = take (pool)) != NULL) {
        uint64_t started_ms = now_ms ();
        job->end = TASK_AGAIN;
        run.error[0] = '\0';
        run.later_ms = 0;
        run.recipient_failed = run.is_expendable = false;
        run.is_retry = job->task.attempts > 0;
        maitre_id_format (&job->task.task, run.key);
        if (run.curl == NULL || (run.client == NULL && maitre_new (&options, &run.client, NULL) != MAITRE_OK))
            run_say (&run, "maitre-worker has no memory or descriptors left");
        else
            job->end = pool->type->run (&run, &job->task);
        memcpy (job->error, run.error, sizeof job->error);
        job->later_ms = run.later_ms;
        job->duration_ms = now_ms () - started_ms;
        job->recipient_failed = run.recipient_failed;
        job->is_expendable = run.is_expendable;
        pthread_mutex_lock (&pool->lock);
        queue_finish (&pool->queue, job);
        pthread_mutex_unlock (&pool->lock);
        give_back (worker, job);
    }
    maitre_destroy (&run.client);
    curl_easy_cleanup (run.curl);
    return NULL;
}

bool jobs_open (struct worker *worker)
{
    safeguard_raise_descriptors (); /* each thread has its own connections to the nodes */
    worker->wake = eventfd (0, EFD_CLOEXEC | EFD_NONBLOCK);
    worker->pools = calloc (task_types_count, sizeof *worker->pools);
    if (worker->wake < 0 || worker->pools == NULL || pthread_mutex_init (&worker->lock, NULL) != 0)
        return false;
    for (size_t i = 0; i < task_types_count; i++) {
        struct pool *pool = &worker->pools[i];
        const struct task_type *type = &task_types[i];
        *pool = (struct pool){.worker = worker, .type = type, .queue = {.threads = type->threads}};
        pthread_mutex_init (&pool->lock, NULL);
        pthread_cond_init (&pool->work, NULL);
        if (type->is_on != NULL && !type->is_on (&worker->options))
            continue;
        pool->threads = calloc (type->threads, sizeof *pool->threads);
        for (; pool->threads != NULL && pool->threads_count < type->threads; pool->threads_count++)
            if (pthread_create (&pool->threads[pool->threads_count], NULL, serve, pool) != 0)
                return false;
        if (pool->threads == NULL)
            return false;
    }
    return true;
}

void jobs_close (struct worker *worker)
{
    for (size_t i = 0; i < task_types_count; i++) {
        struct pool *pool = &worker->pools[i];
        pthread_mutex_lock (&pool->lock);
        pool->closing = true;
        pthread_cond_broadcast (&pool->work);
        pthread_mutex_unlock (&pool->lock);
    }
    for (size_t i = 0; i < task_types_count; i++) {
        struct pool *pool = &worker->pools[i];
        for (unsigned j = 0; j < pool->threads_count; j++)
            pthread_join (pool->threads[j], NULL);
        free (pool->threads);
        for (struct job *job; (job = queue_start (&pool->queue)) != NULL;) {
            queue_finish (&pool->queue, job);
            job->state = JOB_WAITING;
            if (job->orphan)
                free (job); /* others are their shard's */
        }
    }
    free (worker->pools);
    worker->pools = NULL;
    close (worker->wake);
}

/* NULL: the job's kind has no threads. */
static struct pool *pool_of (const struct worker *worker, const struct job *job)
{
    for (size_t i = 0; i < task_types_count && worker->pools != NULL; i++)
        if (task_types[i].kind == job->task.kind && worker->pools[i].threads_count > 0)
            return &worker->pools[i];
    return NULL;
}

bool job_run (struct worker *worker, struct job *job)
{
    struct pool *pool = pool_of (worker, job);
    if (pool == NULL)
        return false;
    pthread_mutex_lock (&pool->lock);
    bool added = queue_add (&pool->queue, job);
    if (added)
        job->state = JOB_RUNNING;
    pthread_cond_signal (&pool->work);
    pthread_mutex_unlock (&pool->lock);
    return added;
}

bool job_recall (struct worker *worker, struct job *job)
{
    struct pool *pool = pool_of (worker, job);
    if (job->state == JOB_RUNNING && pool != NULL) {
        pthread_mutex_lock (&pool->lock);
        if (queue_remove (&pool->queue, job))
            job->state = JOB_WAITING;
        pthread_mutex_unlock (&pool->lock);
    }
    return job->state != JOB_RUNNING;
}
