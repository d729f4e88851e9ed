/* Finds the problems that the facts show. client/manual/operators/monitoring.md lists the thresholds for operators. */
#include "node/health/health.h"

#include "schemas/runtime/assert.h"

#define SYNC_WARNING_MS 100
#define SYNC_ERROR_MS 250
#define SYNC_PENDING_ERROR_MS 3000
#define SYNC_ERROR_LASTS_MS 30000 /* without new writes, nothing shows whether the disk is still slow */
#define SYNC_WARNING_LASTS_MS 600000
#define CLOCK_WARNING_MS 5000 /* the measurement includes the delay of the network and of a busy node */
#define CLOCK_ERROR_MS 30000
#define CALLER_CLOCK_WARNING_MS 60000 /* the request may have waited for a connection */
#define WORKER_MISSED_MS 5000         /* time for a standby worker to take over, or for one to reconnect */
#define ARCHIVE_SILENT_MS 300000      /* the archiver reports at least once a minute */
#define WORKER_STOPPED_ERROR_MS 900000

static uint64_t magnitude (int64_t value)
{
    return value < 0 ? 0 - (uint64_t) value : (uint64_t) value;
}

/* The lower median of the nodes' clocks, which is the time that the cluster goes by. */
static int64_t median_clock_ms (const struct health_facts *facts)
{
    int64_t sorted[HEALTH_NODES_MAX];
    size_t count = 0;
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++) {
        if (node->presence != HEALTH_ALIVE || !node->has_clock)
            continue;
        size_t at = count++;
        for (; at > 0 && sorted[at - 1] > node->clock_ahead_ms; at--)
            sorted[at] = sorted[at - 1];
        sorted[at] = node->clock_ahead_ms;
    }
    return count == 0 ? 0 : sorted[(count - 1) / 2];
}

static int64_t clock_error_ms (const struct health_node *node, int64_t median_ms)
{
    return node->has_clock ? node->clock_ahead_ms - median_ms : 0;
}

/* Only a leader can see that a follower lags. */
static bool is_behind (const struct health_facts *facts, const struct health_node *follower)
{
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++)
        if (node->presence == HEALTH_ALIVE && node->condition.lagging_node == follower->node)
            return true;
    return false;
}

static bool has_fault (const struct health_node *node, enum health_fault fault)
{
    return (node->condition.faults & fault) != 0;
}

/* Keeps errors before warnings, and each of them in the order in which they were found. */
static void add (struct health_report *report, struct health_problem problem)
{
    maitre_assert (report->count < HEALTH_PROBLEMS_MAX);
    uint32_t at = report->count++;
    for (; problem.is_error && at > report->errors; at--)
        report->problems[at] = report->problems[at - 1];
    report->problems[at] = problem;
    report->errors += problem.is_error;
}

static void add_of_node (
    struct health_report *report, const struct health_node *node, enum health_kind kind, bool is_error)
{
    add (report, (struct health_problem){.kind = kind, .is_error = is_error, .node = node});
}

static void check_disk (struct health_report *report, const struct health_node *node)
{
    if (has_fault (node, HEALTH_FAULT_DISK_FULL))
        add_of_node (report, node, HEALTH_DISK_FULL, true);
    else if (has_fault (node, HEALTH_FAULT_DISK_LOW))
        add_of_node (report, node, HEALTH_DISK_LOW, false);
    bool very_slow = has_fault (node, HEALTH_FAULT_DISK_VERY_SLOW);
    if (very_slow || has_fault (node, HEALTH_FAULT_DISK_SLOW))
        add (report,
            (struct health_problem){
                .kind = HEALTH_DISK_SLOW, .is_error = very_slow, .node = node, .amount = node->condition.sync_ms});
    if (has_fault (node, HEALTH_FAULT_DISK_CORRUPT))
        add_of_node (report, node, HEALTH_DISK_CORRUPT, false);
}

static const struct health_node *find_node (const struct health_facts *facts, uint64_t number)
{
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++)
        if (node->node == number)
            return node;
    return NULL;
}

/* The far end of the node's first broken link, or NULL. */
static const struct health_node *far_end (const struct health_facts *facts, const struct health_node *node)
{
    const struct health_node *other =
        node->condition.broken_links > 0 ? find_node (facts, node->condition.unreachable_node) : NULL;
    return other != NULL && (other->presence == HEALTH_ALIVE || node->condition.broken_links > 1) ? other : NULL;
}

static void check_links (struct health_report *report, const struct health_facts *facts, const struct health_node *node)
{
    const struct health_node *other = far_end (facts, node);
    bool is_listed =
        other != NULL && other < node && node->condition.broken_links == 1 && far_end (facts, other) == node;
    if (other != NULL && !is_listed)
        add (report,
            (struct health_problem){.kind = HEALTH_LINK_BROKEN, .is_error = true, .node = node, .other = other});
    if (has_fault (node, HEALTH_FAULT_NETWORK_SLOW))
        add (report, (struct health_problem){
                         .kind = HEALTH_NETWORK_SLOW, .node = node, .amount = node->condition.round_trip_ms});
    if (has_fault (node, HEALTH_FAULT_SWITCHED_DOWN))
        add_of_node (report, node, HEALTH_NODE_SWITCHED_DOWN, false);
}

static void check_replicas (
    struct health_report *report, const struct health_facts *facts, const struct health_node *node)
{
    if (has_fault (node, HEALTH_FAULT_STALLED))
        add_of_node (report, node, HEALTH_REPLICA_STALLED, true);
    if (node->condition.has_differing_shard)
        add_of_node (report, node, HEALTH_REPLICA_DIFFERS, true);
    else if (node->condition.has_refilled_shard)
        add_of_node (report, node, HEALTH_REPLICA_REFILLED, false);
    else if (has_fault (node, HEALTH_FAULT_ROWS_CORRUPT))
        add_of_node (report, node, HEALTH_ROWS_CORRUPT, false);
    if (has_fault (node, HEALTH_FAULT_MEMORY_FULL))
        add_of_node (report, node, HEALTH_MEMORY_FULL, false);
    if (has_fault (node, HEALTH_FAULT_RECOVERING))
        add_of_node (report, node, HEALTH_REPLICAS_RECOVERING, false);
    else if (!has_fault (node, HEALTH_FAULT_DISK_FULL) && !has_fault (node, HEALTH_FAULT_STALLED) &&
             !has_fault (node, HEALTH_FAULT_DISK_VERY_SLOW) && is_behind (facts, node))
        add_of_node (report, node, HEALTH_REPLICAS_BEHIND, false);
}

/* Every voter of such a shard reports it, and none of them is known to be at fault. */
static void check_disputes (struct health_report *report, const struct health_facts *facts)
{
    uint64_t shard = UINT64_MAX;
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++)
        if (node->presence == HEALTH_ALIVE && node->condition.has_disputed_shard &&
            node->condition.disputed_shard < shard)
            shard = node->condition.disputed_shard;
    if (shard != UINT64_MAX)
        add (report, (struct health_problem){.kind = HEALTH_REPLICAS_DISAGREE, .is_error = true, .amount = shard});
}

static struct health_problem clock_problem (enum health_kind kind, const struct health_node *node, int64_t ahead_ms)
{
    return (struct health_problem){.kind = kind,
        .is_error = kind != HEALTH_CALLER_CLOCK_WRONG && magnitude (ahead_ms) >= CLOCK_ERROR_MS,
        .node = node,
        .amount = magnitude (ahead_ms),
        .behind = ahead_ms < 0};
}

static void check_clocks (struct health_report *report, const struct health_facts *facts)
{
    int64_t median_ms = median_clock_ms (facts), log_time_ahead_ms = 0;
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++) {
        if (node->presence != HEALTH_ALIVE)
            continue;
        if (magnitude (clock_error_ms (node, median_ms)) >= CLOCK_WARNING_MS)
            add (report, clock_problem (HEALTH_CLOCK_WRONG, node, clock_error_ms (node, median_ms)));
        if (magnitude (node->condition.log_time_ahead_ms) > magnitude (log_time_ahead_ms))
            log_time_ahead_ms = node->condition.log_time_ahead_ms;
    }
    if (log_time_ahead_ms != 0)
        add (report, clock_problem (HEALTH_LOG_TIME_WRONG, NULL, log_time_ahead_ms));
    if (facts->has_caller_clock && magnitude (facts->caller_ahead_ms - median_ms) >= CALLER_CLOCK_WARNING_MS)
        add (report, clock_problem (HEALTH_CALLER_CLOCK_WRONG, NULL, facts->caller_ahead_ms - median_ms));
}

/* A worker cannot renew its lease while writes wait, so nothing is known about it then. One that was shut down is probably
 * being restarted, unless it stays away. */
static void check_worker (struct health_report *report, const struct health_facts *facts)
{
    const struct activity_reply *activity = &facts->activity;
    if (!activity->has_worker_absent_ms || facts->worker_missed_ms < WORKER_MISSED_MS || facts->writes_wait)
        return;
    bool stopped = activity->has_worker_stopped && activity->worker_stopped;
    add (report, (struct health_problem){.kind = HEALTH_WORKER_DOWN,
                     .is_error = !stopped || activity->worker_absent_ms >= WORKER_STOPPED_ERROR_MS,
                     .amount = activity->worker_absent_ms});
}

static uint64_t faults_of_running_nodes (const struct health_facts *facts)
{
    uint64_t faults = 0;
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++)
        faults |= node->presence == HEALTH_ALIVE ? node->condition.faults : 0;
    return faults;
}

/* Without an active worker, that is the cause, or the operator's choice. */
static void check_tasks (struct health_report *report, const struct health_facts *facts)
{
    uint64_t faults = facts->activity.worker_active ? faults_of_running_nodes (facts) : 0;
    if ((faults & HEALTH_FAULT_TASKS_CROWDED) != 0)
        add (report, (struct health_problem){
                         .kind = HEALTH_TASKS_WAITING, .is_error = (faults & HEALTH_FAULT_TASKS_BLOCKED) != 0});
    if ((faults & HEALTH_FAULT_MAIL_FAILING) != 0)
        add (report, (struct health_problem){.kind = HEALTH_MAIL_FAILING});
    if ((faults & HEALTH_FAULT_PAYMENTS_FAILING) != 0)
        add (report, (struct health_problem){.kind = HEALTH_PAYMENTS_FAILING});
    if ((faults & HEALTH_FAULT_CALENDARS_FAILING) != 0)
        add (report, (struct health_problem){.kind = HEALTH_CALENDARS_FAILING});
    if ((faults & HEALTH_FAULT_TASKS_ABANDONED) != 0)
        add (report, (struct health_problem){.kind = HEALTH_TASKS_ABANDONED});
}

static void check_backup (struct health_report *report, const struct health_facts *facts)
{
    const struct activity_reply *activity = &facts->activity;
    const struct backup_note *note = &activity->last_backup;
    uint64_t now_ms = note->ended_ms + activity->backup_age_ms;
    uint64_t scheduled_ms = note->has_every_ms ? note->every_ms + note->every_ms / 2 : 0;
    if (activity->has_backup_age_ms && note->has_archived_ms && now_ms > note->archived_ms + ARCHIVE_SILENT_MS)
        add (report, (struct health_problem){.kind = HEALTH_ARCHIVE_STOPPED, .amount = now_ms - note->archived_ms});
    bool gap = note->gap;
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++)
        gap = gap || (node->presence == HEALTH_ALIVE && (node->condition.faults & HEALTH_FAULT_ARCHIVE_GAP) != 0);
    if (activity->has_backup_age_ms && note->has_archived_ms && gap)
        add (report, (struct health_problem){.kind = HEALTH_ARCHIVE_GAP});
    if (activity->has_backup_age_ms && facts->backup_age_ms_max != 0 &&
        activity->backup_age_ms > facts->backup_age_ms_max && activity->backup_age_ms > scheduled_ms)
        add (report, (struct health_problem){.kind = HEALTH_BACKUP_OLD, .amount = activity->backup_age_ms});
}

void health_diagnose (const struct health_facts *facts, struct health_report *report)
{
    report->count = report->errors = 0;
    if (facts->leaderless > 0)
        add (report,
            (struct health_problem){.kind = HEALTH_SHARDS_LEADERLESS, .is_error = true, .amount = facts->leaderless});
    if (facts->closed > 0)
        add (report, (struct health_problem){.kind = HEALTH_SHARDS_CLOSED, .is_error = true, .amount = facts->closed});
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++) {
        if (node->presence != HEALTH_ALIVE) {
            add_of_node (report, node, HEALTH_NODE_DOWN, true);
            continue;
        }
        check_disk (report, node);
        check_links (report, facts, node);
        check_replicas (report, facts, node);
    }
    if ((faults_of_running_nodes (facts) & HEALTH_FAULT_SHARD_BLOCKED) != 0)
        add (report, (struct health_problem){.kind = HEALTH_SHARD_BLOCKED, .is_error = true});
    check_disputes (report, facts);
    check_clocks (report, facts);
    if (facts->silent_gateways > 0)
        add (report, (struct health_problem){.kind = HEALTH_GATEWAY_DOWN, .amount = facts->silent_gateways});
    if ((faults_of_running_nodes (facts) & HEALTH_FAULT_LINKS_ENDED) != 0)
        add (report, (struct health_problem){.kind = HEALTH_LINKS_ENDED});
    if (facts->has_activity) {
        check_worker (report, facts);
        check_tasks (report, facts);
        check_backup (report, facts);
    }
}

static size_t count_answering (const struct health_facts *facts)
{
    size_t count = 0;
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++)
        count += node->presence == HEALTH_ALIVE && !has_fault (node, HEALTH_FAULT_SWITCHED_DOWN);
    return count;
}

void health_handicaps (const struct health_facts *facts, struct health_handicap handicaps[HEALTH_NODES_MAX + 1])
{
    int64_t median_ms = median_clock_ms (facts);
    for (size_t number = 0; number <= HEALTH_NODES_MAX; number++)
        handicaps[number] = (struct health_handicap){.until = NULL};
    for (const struct health_node *node = facts->nodes; node < facts->nodes + facts->nodes_count; node++) {
        maitre_assert (node->node <= HEALTH_NODES_MAX);
        struct health_handicap *handicap = &handicaps[node->node];
        if (node->presence != HEALTH_ALIVE)
            continue;
        if (has_fault (node, HEALTH_FAULT_DISK_FULL))
            *handicap = (struct health_handicap){.until = "has disk space again", .blocks = true};
        else if (has_fault (node, HEALTH_FAULT_STALLED))
            handicap->until = "has no stalled replica";
        else if (node->condition.has_differing_shard)
            handicap->until = "has no corrupt replica";
        else if (has_fault (node, HEALTH_FAULT_DISK_VERY_SLOW))
            handicap->until = "has a fast disk again";
        else if (has_fault (node, HEALTH_FAULT_RECOVERING) || is_behind (facts, node))
            handicap->until = "has caught up";
        else if (magnitude (clock_error_ms (node, median_ms)) >= CLOCK_ERROR_MS)
            handicap->until = "has the same time as the others"; /* of two clocks, the wrong one may prevail */
        else if (node->unconfirmed || has_fault (node, HEALTH_FAULT_STOPPING))
            handicap->until = "is back";
        else if (has_fault (node, HEALTH_FAULT_SWITCHED_DOWN) && count_answering (facts) < 2)
            handicap->until = "answers clients again";
        else if (far_end (facts, node) != NULL)
            *handicap = (struct health_handicap){.until = "reaches all other nodes",
                .ends_with = node->condition.broken_links == 1 ? far_end (facts, node)->node : 0};
    }
}

void health_rate_disk (
    const uint64_t syncs_us[HEALTH_SYNCS], uint64_t idle_ms, uint64_t pending_ms, struct node_condition *condition)
{
    /* The median, so that one or two outliers mean nothing. */
    uint64_t median_ms = 0;
    for (size_t i = 0; i < HEALTH_SYNCS; i++) {
        size_t not_faster = 0;
        for (size_t j = 0; j < HEALTH_SYNCS; j++)
            not_faster += syncs_us[j] >= syncs_us[i];
        if (not_faster > HEALTH_SYNCS / 2 && syncs_us[i] / 1000 > median_ms)
            median_ms = syncs_us[i] / 1000;
    }
    bool hangs = pending_ms >= SYNC_PENDING_ERROR_MS;
    condition->sync_ms = hangs && pending_ms > median_ms ? pending_ms : median_ms;
    if (hangs || (median_ms >= SYNC_ERROR_MS && idle_ms < SYNC_ERROR_LASTS_MS))
        condition->faults |= HEALTH_FAULT_DISK_VERY_SLOW;
    else if (median_ms >= SYNC_WARNING_MS && idle_ms < SYNC_WARNING_LASTS_MS)
        condition->faults |= HEALTH_FAULT_DISK_SLOW;
}
