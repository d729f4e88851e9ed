#include "router/worker/monitor.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "router/metrics/metrics_server.h"
#include "router/worker/calendars.h"
#include "schemas/safeguard/safeguard.h"

#define PAGE_BYTES 32768
#define PUBLISH_MS 500
#define STUCK_MS                                                                                                       \
    60000 /* the main loop waits for some calls while the cluster is unreachable, which a restart does not cure */
#define LABELS_BYTES 64

enum kind { KIND_WEBHOOK, KIND_MAIL, KIND_POSTCODE, KIND_PAYMENT, KIND_CALENDAR, KIND_OTHER, KINDS };
enum result { RESULT_DONE, RESULT_POSTPONED, RESULT_FAILED, RESULT_ABANDONED, RESULTS };

static const char *const kind_labels[KINDS] = {"kind=\"webhook\"", "kind=\"mail\"", "kind=\"postcode\"",
    "kind=\"payment\"", "kind=\"calendar\"", "kind=\"other\""};
static const char *const result_names[RESULTS] = {"done", "postponed", "failed", "abandoned"};

struct monitor {
    struct metrics_server *server;
    uint64_t next_ms;
    uint64_t attempts[KINDS][RESULTS], overflowed[KINDS];
    struct histogram durations[KINDS];
    char page[PAGE_BYTES];
};

static enum kind kind_of (const struct job *job)
{
    if (job->task.kind == CALENDARS_TASK_KIND)
        return KIND_CALENDAR;
    switch (job->task.kind) {
    case MAITRED_TASK_KIND_WEBHOOK:
        return KIND_WEBHOOK;
    case MAITRED_TASK_KIND_MAIL:
        return KIND_MAIL;
    case MAITRED_TASK_KIND_POSTCODE:
        return KIND_POSTCODE;
    case MAITRED_TASK_KIND_PAYMENT:
        return KIND_PAYMENT;
    default:
        return KIND_OTHER;
    }
}

void monitor_count (struct worker *worker, const struct job *job)
{
    if (worker->monitor == NULL)
        return;
    enum result result = job->task.dead ? RESULT_ABANDONED : RESULT_FAILED;
    if (job->end == TASK_DONE)
        result = RESULT_DONE;
    else if (job->end == TASK_LATER)
        result = RESULT_POSTPONED;
    worker->monitor->attempts[kind_of (job)][result]++;
    histogram_add (&worker->monitor->durations[kind_of (job)], job->duration_ms * 1000);
}

void monitor_count_overflow (struct worker *worker, const struct job *job)
{
    if (worker->monitor != NULL)
        worker->monitor->overflowed[kind_of (job)]++;
}

static void add_queues (struct metrics_page *page, const struct worker *worker)
{
    uint64_t pending[KINDS] = {0}, failing[KINDS] = {0}, open = 0, blocked = 0;
    for (uint32_t i = 0; i < worker->shards_count; i++) {
        const struct shard *shard = &worker->shards[i];
        open += shard->open;
        blocked += shard_is_blocked (shard);
        for (size_t j = 0; j < shard->jobs_count; j++) {
            pending[kind_of (shard->jobs[j])]++;
            failing[kind_of (shard->jobs[j])] += shard->jobs[j]->task.attempts > 0;
        }
    }
    metrics_page_single (page, "shards_unread", "gauge", "Shards whose tasks the active worker has not loaded.",
        worker->leads ? worker->shards_count - open : 0);
    metrics_page_single (page, "shards_blocked", "gauge", "Shards with so many tasks that new events wait.", blocked);
    metrics_page_declare (page, "tasks_pending", "gauge", "Tasks that are waiting or running. 0 on a standby worker.");
    for (size_t kind = 0; kind < KINDS; kind++)
        metrics_page_sample (page, "tasks_pending", kind_labels[kind], pending[kind]);
    metrics_page_declare (page, "tasks_failing", "gauge", "Pending tasks that have failed at least once.");
    for (size_t kind = 0; kind < KINDS; kind++)
        metrics_page_sample (page, "tasks_failing", kind_labels[kind], failing[kind]);
}

static void add_attempts (struct metrics_page *page, const struct monitor *monitor)
{
    metrics_page_declare (page, "attempts_total", "counter", "Attempts at tasks, by their result.");
    for (size_t kind = 0; kind < KINDS; kind++) {
        for (size_t result = 0; result < RESULTS; result++) {
            char labels[LABELS_BYTES];
            snprintf (labels, sizeof labels, "%s,result=\"%s\"", kind_labels[kind], result_names[result]);
            metrics_page_sample (page, "attempts_total", labels, monitor->attempts[kind][result]);
        }
    }
    metrics_page_declare (page, "tasks_overflowed_total", "counter", "Tasks abandoned above their provider's share.");
    for (size_t kind = 0; kind < KINDS; kind++)
        metrics_page_sample (page, "tasks_overflowed_total", kind_labels[kind], monitor->overflowed[kind]);
    metrics_page_declare (page, "attempt_duration_seconds", "histogram", "How long attempts at tasks took.");
    for (size_t kind = 0; kind < KINDS; kind++)
        metrics_page_histogram (page, "attempt_duration_seconds", kind_labels[kind], &monitor->durations[kind]);
}

void monitor_tick (struct worker *worker, uint64_t now)
{
    struct monitor *monitor = worker->monitor;
    if (monitor == NULL || now < monitor->next_ms)
        return;
    monitor->next_ms = now + PUBLISH_MS;
    /* A standby worker asks for the lease too, so an answer shows that it could take over. */
    bool ready = worker->lead_answered_ms != 0 && now < worker->lead_answered_ms + worker->options.lease_ms;
    struct metrics_page page = {.prefix = "maitre_worker_", .text = monitor->page, .size = sizeof monitor->page};
    metrics_page_single (
        &page, "ready", "gauge", "1 while the cluster answers this worker and accepts its key.", ready);
    metrics_page_single (&page, "active", "gauge", "1 while this worker runs the tasks, 0 on standby.", worker->leads);
    metrics_page_single (&page, "log_lines_dropped_total", "counter", "Lines of the log that nobody read in time.",
        safeguard_log_dropped ());
    add_queues (&page, worker);
    add_attempts (&page, monitor);
    metrics_page_time (&page, wall_ms ());
    metrics_server_publish (monitor->server, &page, ready);
}

const char *monitor_init (struct worker *worker)
{
    struct sockaddr_in address;
    if (worker->options.metrics == NULL)
        return NULL;
    if (!metrics_server_parse_address (worker->options.metrics, &address))
        return "must be an IPv4 address and a port, for example 127.0.0.1:8082";
    struct monitor *monitor = worker->monitor = calloc (1, sizeof *monitor);
    if (monitor != NULL)
        monitor->server =
            metrics_server_new (&(struct metrics_server_config){.page_bytes_max = PAGE_BYTES, .stuck_ms = STUCK_MS});
    if (monitor == NULL || monitor->server == NULL)
        return "needs more memory than there is";
    monitor_tick (worker, now_ms ());
    if (metrics_server_listen (monitor->server, &address))
        return NULL;
    return errno == EADDRINUSE ? "names a port that is in use; give each worker its own"
                               : "names an address that this machine cannot listen on";
}

void monitor_close (struct worker *worker)
{
    if (worker->monitor != NULL)
        metrics_server_destroy (&worker->monitor->server);
    free (worker->monitor);
    worker->monitor = NULL;
}
