#include "node/upkeep/health_watch.h"

#include <stdio.h>
#include <string.h>

#include "node/identity/endpoint.h"
#include "node/members/recovery.h"
#include "node/upkeep/upkeep.h"

#define CHECK_MS 500
#define CHECKS_BEFORE_LOGGING 6 /* an election or a restart is over by then */
#define LAGGING_MS 5000         /* a burst of writes leaves a follower behind for a moment */
#define ACTIVITY_POLL_MS 1000
#define ACTIVITY_VALID_MS 10000
#define CALLER_TIME_MS_MAX (UINT64_C (1) << 48)
/* Each is one save below a limit of the worker, around which the number of a shard's tasks varies. */
#define TASKS_CROWDED 2900
#define TASKS_BLOCKED 3400
#define LINK_ROWS_PER_CHECK 200
#define LINK_SHARDS_PER_CHECK 8
#define ALARM_ROWS_PER_CHECK 1000
#define ALARM_SHARDS_PER_CHECK 8

static_assert (HEALTH_NODES_MAX == CLUSTER_NODES_MAX, "the facts have room for every node");
static_assert (HEALTH_SYNCS == CORE_RECENT_SYNCS, "the diagnosis reads all recent syncs");

/* ---- the worker and the backup, which the system shard knows */

static void activity_answered (void *asker, struct call *call, const struct route_answer *answer)
{
    struct upkeep *upkeep = asker;
    struct health_watch *watch = &upkeep->health;
    uint64_t now_ms = upkeep->core->now_ms;
    (void) call;
    watch->activity_asking = false;
    if (answer->status != STATUS_OK || answer->body.len == 0 || answer->body.len > sizeof watch->activity_body)
        return;
    bool continues = watch->worker_missed_since_ms != 0 && now_ms < watch->activity_ms + ACTIVITY_VALID_MS;
    memcpy (watch->activity_body, answer->body.data, answer->body.len);
    struct bytes body = bytes_of (watch->activity_body, answer->body.len);
    bool decoded = codec_decode (&activity_reply_type, body, CODEC_LENIENT, NULL, &watch->activity, NULL) == STATUS_OK;
    watch->activity_ms = decoded ? now_ms : 0;
    if (!decoded || !watch->activity.has_worker_absent_ms)
        watch->worker_missed_since_ms = 0;
    else if (!continues)
        watch->worker_missed_since_ms = now_ms;
}

static void poll_activity (struct upkeep *upkeep)
{
    static const uint8_t empty_map[] = {0xa0};
    struct health_watch *watch = &upkeep->health;
    const struct core *core = upkeep->core;
    if (core->rules < RULES_3 || core->draining || watch->activity_asking ||
        core->now_ms < watch->activity_asked_ms + ACTIVITY_POLL_MS)
        return;
    struct call *call =
        call_own (upkeep->calls, METHOD_NUMBER_CLUSTER_ACTIVITY, 2 * ACTIVITY_POLL_MS, activity_answered, upkeep);
    if (call == NULL)
        return;
    watch->activity_asked_ms = core->now_ms;
    watch->activity_asking = true;
    call_route (upkeep->calls, call, bytes_of (empty_map, sizeof empty_map), 0);
}

/* ---- this node's own condition */

static bool is_alive (const struct upkeep *upkeep, uint32_t node)
{
    const struct gossip_member *member = gossip_member_by_node (upkeep->membership->gossip, node);
    return member != NULL && member->state == GOSSIP_ALIVE;
}

static void note_lagging_nodes (struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    bool lags[CLUSTER_NODES_MAX + 1] = {false};
    for (uint32_t shard = 0; shard <= core->config.shards; shard++)
        if (core->replicas[shard] != NULL)
            shard_mark_voters_behind (core->replicas[shard]->core, HEALTH_WATCH_LAG_ENTRIES, lags, CLUSTER_NODES_MAX);
    for (uint32_t node = 1; node <= CLUSTER_NODES_MAX; node++) {
        uint64_t *from_ms = &upkeep->health.lagging_from_ms[node];
        if (!lags[node])
            *from_ms = 0;
        else if (!is_alive (upkeep, node))
            *from_ms = core->now_ms;
        else if (*from_ms == 0)
            *from_ms = core->now_ms + LAGGING_MS;
    }
}

/* A node that has lagged for a while, or 0. One that is down is named too, unless a running one lags, so that it is known to
 * lag from the moment at which it returns. */
static uint32_t lagging_node (const struct upkeep *upkeep)
{
    uint32_t found = 0;
    for (uint32_t node = 1; node <= upkeep->core->config.nodes.node_count; node++) {
        uint64_t from_ms = upkeep->health.lagging_from_ms[node];
        if (from_ms == 0 || upkeep->core->now_ms < from_ms)
            continue;
        if (is_alive (upkeep, node))
            return node;
        found = node;
    }
    return found;
}

/* Searches the shards in turn, a few rows at each check, for outside work that fails. */
static void check_alarms (struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    struct health_watch *watch = &upkeep->health;
    size_t rows_left = ALARM_ROWS_PER_CHECK;
    for (uint32_t i = 0, searched = 0; i <= core->config.shards && searched < ALARM_SHARDS_PER_CHECK; i++) {
        struct replica *replica = core->replicas[watch->alarms_shard];
        bool leads =
            replica != NULL && replica->leader_node == core->config.node && !replica->damaged && !replica->dead;
        if (leads && !services_search_alarms (&replica->state, clock_wall_ms (), &rows_left, &watch->alarm_search))
            return;
        searched += leads;
        watch->alarms[watch->alarms_shard] = leads ? (uint8_t) watch->alarm_search.found : 0;
        watch->alarms_shard = (watch->alarms_shard + 1) % (core->config.shards + 1);
        watch->alarm_search = (struct services_alarm_search){0};
    }
}

static uint64_t faults_of_alarms (unsigned alarms)
{
    return ((alarms & SERVICES_ALARM_MAIL) != 0 ? HEALTH_FAULT_MAIL_FAILING : 0U) |
           ((alarms & SERVICES_ALARM_PAYMENTS) != 0 ? HEALTH_FAULT_PAYMENTS_FAILING : 0U) |
           ((alarms & SERVICES_ALARM_CALENDARS) != 0 ? HEALTH_FAULT_CALENDARS_FAILING : 0U) |
           ((alarms & SERVICES_ALARM_ABANDONED) != 0 ? HEALTH_FAULT_TASKS_ABANDONED : 0U);
}

/* Searches the shards in turn, a few rows at each check, for a link whose API key was revoked or has expired. */
static void check_links (struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    const struct key_ids *keys = &upkeep->calls->linkless;
    struct health_watch *watch = &upkeep->health;
    size_t rows_left = LINK_ROWS_PER_CHECK;
    for (uint32_t i = 0, searched = 0; i <= core->config.shards && searched < LINK_SHARDS_PER_CHECK; i++) {
        struct replica *replica = core->replicas[watch->links_shard];
        bool leads =
            replica != NULL && replica->leader_node == core->config.node && !replica->damaged && !replica->dead;
        if (leads && !services_search_links (&replica->state, keys->ids, keys->count, &rows_left, &watch->link_search))
            return;
        searched += leads;
        watch->links_ended[watch->links_shard] = leads && watch->link_search.found;
        watch->links_shard = (watch->links_shard + 1) % (core->config.shards + 1);
        watch->link_search = (struct services_link_search){0};
    }
}

static struct node_condition own_condition (const struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    struct node_condition condition = {.lagging_node = lagging_node (upkeep)};
    condition.faults |= core->disk_low ? HEALTH_FAULT_DISK_LOW : 0;
    condition.faults |= core->counters.damages > 0 ? HEALTH_FAULT_DISK_CORRUPT : 0;
    condition.faults |= core->memory_full ? HEALTH_FAULT_MEMORY_FULL : 0;
    condition.faults |= core->suspects > 0 || upkeep->quarantined > 0 ? HEALTH_FAULT_RECOVERING : 0;
    condition.faults |= upkeep->self_check.has_restarted ? HEALTH_FAULT_ROWS_CORRUPT : 0;
    leadership_watch_fill (core, &condition);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct shard_status status;
        if (core->replicas[shard] == NULL)
            continue;
        shard_status_get (core->replicas[shard]->core, &status);
        condition.faults |= status.stalled_index != 0 ? HEALTH_FAULT_STALLED : 0;
        condition.faults |= core->replicas[shard]->was_corrupt ? HEALTH_FAULT_ROWS_CORRUPT : 0;
        if (status.trust == SHARD_UNCHECKED)
            condition.faults |= HEALTH_FAULT_RECOVERING;
        else if (status.blocked && !core->replicas[shard]->dead)
            condition.faults |= HEALTH_FAULT_SHARD_BLOCKED;
        struct replica *replica = core->replicas[shard];
        bool leads = status.role == RAFT_LEADER && !replica->damaged && !replica->dead;
        uint64_t tasks = leads ? services_pending_tasks (&replica->state) : 0;
        condition.faults |= tasks >= TASKS_CROWDED ? HEALTH_FAULT_TASKS_CROWDED : 0;
        condition.faults |= tasks >= TASKS_BLOCKED ? HEALTH_FAULT_TASKS_BLOCKED : 0;
        if (leads && replica->archived_term == status.term && replica->archived_index < replica->compacted)
            condition.faults |= core->rules >= RULES_4 ? HEALTH_FAULT_ARCHIVE_GAP : 0;
        condition.faults |= leads ? faults_of_alarms (upkeep->health.alarms[shard]) : 0;
        condition.faults |= leads && upkeep->health.links_ended[shard] ? HEALTH_FAULT_LINKS_ENDED : 0;
        /* A follower that applies old entries has an old time; only a leader's time reaches callers. */
        if (status.log_time_off && status.role == RAFT_LEADER && core->wall_median_ms != 0)
            condition.log_time_ahead_ms = (int64_t) (status.log_time_ms - core->wall_median_ms);
    }
    condition.has_settled_shards =
        core->rules >= RULES_6 && memchr (core->closed, true, core->config.shards + 1) != NULL;
    condition.settled_shards = condition.has_settled_shards ? recovery_settled_shards (core) : 0;
    condition.has_recovery = condition.has_settled_shards;
    condition.recovery = condition.has_recovery ? core->recovery.number : 0;
    compare_fill_condition (core, &condition);
    return condition;
}

/* ---- the facts */

static enum health_presence presence_of (
    const struct membership *membership, const struct cluster_member *listed, const struct gossip_member *member)
{
    if (listed->forbidden)
        return HEALTH_FORBIDDEN;
    if (membership->core->impostors[listed->node]) /* so is a new node that has not been heard yet */
        return id_is_zero (&membership->peers[listed->node].told) ? HEALTH_UNREACHABLE : HEALTH_WRONG_FOLDER;
    if (member != NULL && member->state == GOSSIP_ALIVE)
        return HEALTH_ALIVE;
    return member != NULL && member->state == GOSSIP_LEFT ? HEALTH_STOPPED : HEALTH_UNREACHABLE;
}

static void collect_node (const struct upkeep *upkeep, const struct cluster_member *listed, struct health_node *node)
{
    const struct gossip *gossip = upkeep->membership->gossip;
    const struct gossip_member *member = gossip_member_by_node (gossip, listed->node), *self = gossip_self (gossip);
    struct endpoint endpoint;
    *node = (struct health_node){.node = listed->node, .presence = presence_of (upkeep->membership, listed, member)};
    node->awaited = moves_awaits (upkeep->membership, listed->node);
    snprintf (node->machine, sizeof node->machine, "%.96s",
        endpoint_take (listed->client_endpoint, &endpoint) ? endpoint.host : listed->client_endpoint);
    node->leaving = placement_member_state (&upkeep->membership->placement.record, listed->node) == STANDING_LEAVING;
    if (member == NULL)
        return;
    node->unconfirmed =
        listed->node != upkeep->core->config.node &&
        (!upkeep->core->map.link_up[listed->node] || (upkeep->core->rules >= RULES_3 && !member->has_condition));
    node->has_clock = member == self || member->heard_ms != 0;
    node->clock_ahead_ms = member->wall_offset_ms - self->wall_offset_ms;
    if (listed->node == upkeep->core->config.node)
        node->condition = own_condition (upkeep);
    else if (member->has_condition)
        node->condition = member->condition;
    else if (member->stock.known && member->stock.room_bytes == 0) /* all that cluster version 2 tells */
        node->condition.faults = HEALTH_FAULT_DISK_FULL;
}

static void collect (const struct upkeep *upkeep, struct health_facts *facts)
{
    const struct core *core = upkeep->core;
    const struct health_watch *watch = &upkeep->health;
    facts->nodes_count = facts->leaderless = facts->closed = 0;
    for (uint32_t i = 0; i < core->config.nodes.node_count; i++)
        if (!core->config.nodes.nodes[i].left)
            collect_node (upkeep, &core->config.nodes.nodes[i], &facts->nodes[facts->nodes_count++]);
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        facts->leaderless += replica_leader (core, shard) == 0;
        facts->closed += core->closed[shard];
    }
    facts->may_recover = core->rules >= RULES_6 && replica_leader (core, 0) != 0;
    facts->has_activity = watch->activity_ms != 0 && core->now_ms < watch->activity_ms + ACTIVITY_VALID_MS;
    facts->activity = watch->activity;
    facts->worker_missed_ms =
        watch->worker_missed_since_ms == 0 ? 0 : watch->activity_ms - watch->worker_missed_since_ms;
    facts->backup_age_ms_max = (uint64_t) core->config.limits.backup_age_hours * 3600000;
    facts->start_command = core->config.start_command;
    facts->has_caller_clock = false;
    gateways_fill_facts (&watch->gateways, core->now_ms, facts);
    if (core->down) /* no report gets through */
        facts->silent_gateways = 0;
}

/* ---- the log */

static void log_change (
    const struct health_watch *watch, enum health_kind kind, uint32_t node, const struct health_problem *problem)
{
    struct health_text text;
    if (problem == NULL) {
        event_log (EVENT_LOG_INFO, "a problem has ended", event_log_text ("problem", health_kind_name (kind)),
            event_log_u64 ("peer", node));
        return;
    }
    health_describe (&watch->facts, problem, &text);
    event_log (problem->is_error ? EVENT_LOG_ERROR : EVENT_LOG_WARN, text.message,
        event_log_text ("problem", health_kind_name (kind)), event_log_u64 ("peer", node),
        event_log_text ("machine", text.machine), event_log_text ("advice", text.advice));
}

static uint8_t severity_of (const struct health_problem *problem)
{
    return problem->is_error ? PROBLEM_SEVERITY_ERROR : PROBLEM_SEVERITY_WARNING;
}

static void log_changes (struct health_watch *watch)
{
    const struct health_report *report = &watch->report;
    for (enum health_kind kind = 0; kind < HEALTH_KINDS; kind++) {
        const struct health_problem *by_node[HEALTH_NODES_MAX + 1] = {NULL};
        for (const struct health_problem *at = report->problems; at < report->problems + report->count; at++)
            if (at->kind == kind)
                by_node[at->node != NULL ? at->node->node : 0] = at;
        for (uint32_t node = 0; node <= HEALTH_NODES_MAX; node++) {
            struct health_episode *episode = &watch->episodes[kind][node];
            uint8_t severity = by_node[node] != NULL ? severity_of (by_node[node]) : 0;
            episode->checks = severity == episode->severity ? 0 : episode->checks + 1;
            if (episode->checks < CHECKS_BEFORE_LOGGING)
                continue;
            *episode = (struct health_episode){.severity = severity};
            log_change (watch, kind, node, by_node[node]);
        }
    }
}

void health_watch_tick (struct upkeep *upkeep)
{
    struct health_watch *watch = &upkeep->health;
    const struct core *core = upkeep->core;
    struct health_handicap handicaps[HEALTH_NODES_MAX + 1];
    poll_activity (upkeep);
    if (watch->checked_ms != 0 && core->now_ms < watch->checked_ms + CHECK_MS)
        return;
    watch->checked_ms = core->now_ms;
    note_lagging_nodes (upkeep);
    check_alarms (upkeep);
    if (core->rules >= RULES_5)
        check_links (upkeep);
    watch->condition = own_condition (upkeep);
    collect (upkeep, &watch->facts);
    health_handicaps (&watch->facts, handicaps);
    watch->spare_nodes = survives_count (upkeep->membership, handicaps);
    survives_stop (upkeep->membership, handicaps, upkeep->membership->stop_obstacles);
    watch->facts.writes_wait = watch->spare_nodes < 0;
    health_diagnose (&watch->facts, &watch->report);
    log_changes (watch);
}

/* ---- cluster.Status */

static void *allocate (struct core *core, size_t size)
{
    void *memory = arena_alloc (&core->arena, size + 1);
    maitre_assert (memory != NULL);
    return memory;
}

static struct bytes keep_text (struct core *core, const char *text)
{
    size_t len = strlen (text);
    return bytes_of (memcpy (allocate (core, len), text, len + 1), len);
}

static struct cluster_problem problem_row (
    struct core *core, const struct health_facts *facts, const struct health_problem *problem)
{
    struct health_text text;
    health_describe (facts, problem, &text);
    return (struct cluster_problem){
        .kind = bytes_text (health_kind_name (problem->kind)),
        .severity = severity_of (problem),
        .has_node = problem->node != NULL,
        .node = problem->node != NULL ? problem->node->node : 0,
        .has_machine = text.machine[0] != '\0',
        .machine = keep_text (core, text.machine),
        .message = keep_text (core, text.message),
        .advice = keep_text (core, text.advice),
    };
}

static void fill_may_stop (struct upkeep *upkeep, const struct health_handicap *handicaps, struct status_reply *reply)
{
    struct stop_obstacle obstacles[CLUSTER_NODES_MAX + 1];
    survives_stop (upkeep->membership, handicaps, obstacles);
    for (struct cluster_node *row = reply->nodes; row < reply->nodes + reply->nodes_count; row++) {
        const struct stop_obstacle *obstacle = &obstacles[row->node];
        char text[SURVIVES_BYTES] = "without an outage, because a shard has too few replicas";
        if (obstacle->node != 0)
            snprintf (text, sizeof text, "until node %u %s", obstacle->node, obstacle->until);
        row->has_may_stop = true;
        row->has_stop_waits_for = obstacle->node != 0;
        row->stop_waits_for = obstacle->node;
        row->has_stop_obstacle = obstacle->node != 0 || obstacle->lacks_replicas;
        row->stop_obstacle = keep_text (upkeep->core, text);
        row->may_stop = !row->has_stop_obstacle;
    }
}

void health_watch_fill_status (
    struct upkeep *upkeep, const struct status_request *request, bool for_operator, struct status_reply *reply)
{
    struct core *core = upkeep->core;
    struct health_facts *facts = allocate (core, sizeof *facts);
    struct health_report *report = allocate (core, sizeof *report);
    struct health_handicap handicaps[HEALTH_NODES_MAX + 1];
    char survives[SURVIVES_BYTES];
    collect (upkeep, facts);
    if (!for_operator)
        facts->activity.has_worker_machine = facts->activity.has_backup_age_ms = false;
    facts->silent_gateways = for_operator ? facts->silent_gateways : 0;
    facts->has_caller_clock = request->has_caller_time_ms && request->caller_time_ms < CALLER_TIME_MS_MAX;
    facts->caller_ahead_ms = facts->has_caller_clock ? (int64_t) (request->caller_time_ms - clock_wall_ms ()) : 0;
    health_handicaps (facts, handicaps);
    facts->writes_wait = survives_count (upkeep->membership, handicaps) < 0;
    health_diagnose (facts, report);
    survives_write (upkeep->membership, handicaps, survives);
    fill_may_stop (upkeep, handicaps, reply);

    struct cluster_problem *rows = allocate (core, report->count * sizeof *rows);
    for (uint32_t i = 0; i < report->count; i++)
        rows[i] = problem_row (core, facts, &report->problems[i]);
    reply->has_problems = reply->has_healthy = reply->has_survives = true;
    reply->problems = rows;
    reply->problems_count = report->count;
    reply->healthy = report->errors == 0;
    reply->survives = keep_text (core, survives);
    reply->has_survives_zone = core->rules >= RULES_4 && survives_has_zones (upkeep->membership);
    reply->survives_zone = reply->has_survives_zone && survives_zone (upkeep->membership, handicaps);
    reply->gateways = allocate (core, GATEWAYS_MAX * sizeof *reply->gateways);
    reply->gateways_count = for_operator ? gateways_list (&upkeep->health.gateways, core->now_ms, reply->gateways) : 0;
    reply->has_gateways = reply->gateways_count > 0;
    reply->has_activity = for_operator && facts->has_activity;
    reply->activity = facts->activity;
}
