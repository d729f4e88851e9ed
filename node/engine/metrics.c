/* The node's metrics, which the reactor publishes ten times a second. */
#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <sys/resource.h>

#include "node/engine/engine_internal.h"
#include "node/upkeep/service_failures.h"
#include "router/metrics/metrics_server.h"
#include "schemas/safeguard/safeguard.h"

#define STUCK_MS 5000
#define IDLE_MS 1000 /* an idle node writes its page this often */

static void metric (struct metrics_page *page, const char *name, const char *kind, const char *help, uint64_t value)
{
    metrics_page_single (page, name, kind, help, value);
}

static void add_calls (struct metrics_page *page, const struct calls *calls)
{
    const struct counters *c = &calls->core->counters;
    metric (page, "calls_total", "counter", "Calls of clients.", c->calls);
    metric (page, "calls_ok_total", "counter", "Calls answered OK.", c->calls_ok);
    metric (page, "calls_refused_total", "counter", "Calls refused on admission.", c->calls_refused);
    metric (page, "calls_unavailable_total", "counter", "Calls answered UNAVAILABLE.", c->calls_unavailable);
    metric (page, "calls_deadline_total", "counter", "Calls whose deadline passed.", c->calls_deadline);
    metric (page, "calls_busy_total", "counter", "Calls answered RESOURCE_EXHAUSTED.", c->calls_busy);
    metric (page, "calls_unauthenticated_total", "counter", "Calls with a bad token.", c->calls_unauthenticated);
    metric (page, "calls_replayed_total", "counter", "Calls answered from a stored outcome.", c->replayed);
    metric (page, "calls_unknown_total", "counter", "Calls whose outcome was unknown.", c->maybe_applied);
    metric (page, "calls_in_flight", "gauge", "Calls waiting for their reply.", calls->used);
    metric (page, "long_calls", "gauge", "Calls that have exceeded their first budget and are not answered yet.",
        calls->core->read_queue->count + calls->core->write_queue->count);
    metric (
        page, "long_call_us_total", "counter", "Microseconds that the loop has spent on long calls.", c->long_call_us);
    metric (page, "reads_abandoned_total", "counter", "Reads that ended because their caller had gone.",
        c->reads_abandoned);
    metric (page, "writes_total", "counter", "Writes handled by a shard here.", c->writes);
    metric (page, "reads_total", "counter", "Reads handled by a shard here.", c->reads);
    metric (page, "forwarded_out_total", "counter", "Calls forwarded to other nodes.", c->forwarded_out);
    metric (page, "forwarded_in_total", "counter", "Calls forwarded by other nodes.", c->forwarded_in);
    metric (page, "invalid_total", "counter", "Messages and bodies that were refused.", c->invalid);
    metric (page, "wrong_shard_total", "counter", "Calls whose id and body disagree.", c->wrong_shard);
}

static void add_turns (struct metrics_page *page, const struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    const struct counters *c = &core->counters;
    metric (page, "turns_total", "counter", "Iterations of the event loop.", c->turns);
    metric (page, "batches_total", "counter", "Synced batches of the log.", c->batches);
    metric (page, "batch_us_total", "counter", "Microseconds from handing a batch over to its sync.", c->batch_us);
    metric (page, "flushes_total", "counter", "Write-backs of the state.", c->flushes);
    metric (page, "flush_bytes_total", "counter", "Bytes written back.", c->flush_bytes);
    metric (page, "backup_bytes_total", "counter", "Bytes of snapshots sent for backups.", c->backup_bytes);
    metric (page, "log_cuts_total", "counter", "Cuts of a replica's log.", c->compactions);
    metric (page, "evicted_bytes_total", "counter", "State dropped from memory.", c->evicted_bytes);
    metric (page, "state_bytes", "gauge", "State in memory.", upkeep->budget.used_bytes);
    metric (page, "leader_changes_total", "counter", "Changes of leader seen by replicas here.", c->leader_changes);
    metric (page, "disk_full", "gauge", "1 while writes are refused for lack of disk space.", core->disk_full);
    metric (
        page, "disk_slow", "gauge", "1 from a sync of over 500 ms until syncs take 100 ms or less.", core->disk_slow);
    metric (page, "memory_full", "gauge", "1 while writes are refused until the write-back.", core->memory_full);
    metric (page, "suspect_replicas", "gauge", "Replicas that may not vote yet.", core->suspects);
    metric (page, "quarantined_replicas", "gauge", "Replicas taken out because their state is damaged.",
        upkeep->quarantined);
    metric (page, "quarantines_total", "counter", "Replicas emptied because their state was damaged.", c->quarantines);
    metric (page, "comparisons_total", "counter", "Comparisons of replicas that this node led to a result.",
        c->comparisons);
    metric (page, "differing_replicas", "gauge", "Replicas that differ from others and are not refilled yet.",
        compare_differing_count (core));
    metric (page, "refills_total", "counter", "Replicas emptied because their rows were wrong.", c->refills);
    metric (
        page, "service_failures_total", "counter", "Failed checks in services. Each is a bug.", c->service_failures);
    metric (
        page, "stalled_replicas", "gauge", "Replicas that cannot apply a log entry.", service_failures_stalled (core));
    metric (page, "damages_total", "counter", "Corruption found on the disk.", c->damages);
    metric (page, "scrub_passes_total", "counter", "Passes of the scrubber over all state and log.", c->scrub_passes);
    metric (page, "scrub_age_ms", "gauge", "Time since the last pass of the scrubber, or since the start.",
        core->now_ms - (upkeep->scrub_over_ms != 0 ? upkeep->scrub_over_ms : core->started_ms));
    uint32_t moves, moves_done;
    placement_count (&upkeep->membership->placement.record, &moves, &moves_done);
    metric (page, "moves", "gauge", "Shards of which a replaced node gets a new replica.", moves);
    metric (page, "moves_done", "gauge", "Such shards that are done.", moves_done);
    metric (page, "impostor_frames_total", "counter", "Frames from exchanged data folders.", c->frames_impostor);
}

static void add_store (struct metrics_page *page, struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    struct store_stats stats;
    struct store_log_usage usage;
    store_stats (core->store, &stats);
    store_log_usage (core->store, &usage);
    metric (page, "store_turn_bytes_total", "counter", "Bytes of log written.", stats.turn_bytes);
    metric (page, "store_sync_us", "gauge", "Write and sync of the last batch.", stats.sync_us_last);
    metric (page, "store_state_bytes_total", "counter", "Bytes of state files written.", stats.state_bytes);
    metric (page, "store_log_bytes", "gauge", "Log on disk.", usage.bytes);
    pthread_mutex_lock (&upkeep->scrubber.worker.lock);
    uint64_t scrubbed = upkeep->scrubber.bytes;
    pthread_mutex_unlock (&upkeep->scrubber.worker.lock);
    metric (page, "scrub_bytes_total", "counter", "Bytes that the scrubber has read.", scrubbed);
}

static void add_links (struct metrics_page *page, struct engine *engine)
{
    struct core *core = &engine->core;
    struct transport_stats links;
    struct front_stats front;
    transport_stats (core->transport, &links);
    front_stats (engine->front, &front);
    metric (page, "peer_frames_sent_total", "counter", "Frames to other nodes.", links.frames_sent);
    metric (page, "peer_bytes_sent_total", "counter", "Bytes to other nodes.", links.bytes_sent);
    metric (page, "peer_frames_received_total", "counter", "Frames of other nodes.", links.frames_received);
    metric (page, "peer_frames_dropped_total", "counter", "Frames that a peer did not take.", links.frames_dropped);
    metric (page, "peer_frames_refused_total", "counter", "Frames that were refused.", links.frames_refused);
    metric (page, "link_downs_total", "counter", "Broken links.", links.link_downs);
    metric (page, "peer_strangers_cut_total", "counter",
        "Connections to the nodes' ports that said nothing and made room for others.", links.strangers_cut);
    metric (page, "gossip_sent_total", "counter", "Gossip messages.", links.gossip_sent);
    metric (page, "gossip_members", "gauge", "Data folders that gossip knows, including dead ones and this one.",
        gossip_members_count (engine->membership.gossip));
    metric (page, "client_connections", "gauge", "Connections of clients.", front.connections);
    metric (page, "client_connections_cut_total", "counter", "Connections beyond the bound.", front.connections_cut);
    metric (page, "client_greedy_cut_total", "counter", "Clients cut off for calls that waited for their turn.",
        front.waiting_cut);
    metric (page, "client_slow_cut_total", "counter", "Clients cut off because they did not read.", front.slow_cut);
    metric (
        page, "client_unfinished_cut_total", "counter", "Clients cut off in an endless message.", front.unfinished_cut);
    metric (page, "keys_refused_total", "counter", "Connections refused for their CURVE key.",
        engine->zap == NULL ? 0 : zap_refused (engine->zap));
    metric (page, "client_dropped_total", "counter", "Messages without a call id.", front.dropped);
    uint32_t leads = 0, known = 0, behind = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        uint32_t leader = replica_leader (core, shard);
        leads += leader == core->config.node;
        known += leader != 0;
        behind += core->replicas[shard] == NULL
                      ? 0
                      : shard_voters_behind (core->replicas[shard]->core, HEALTH_WATCH_LAG_ENTRIES);
    }
    metric (page, "shards_led", "gauge", "Shards that this node leads.", leads);
    metric (page, "shards_leaderless", "gauge", "Shards without a leader in reach.", core->config.shards + 1 - known);
    metric (
        page, "replicas_behind", "gauge", "Replicas of shards led here that are unreachable or far behind.", behind);
    metric (page, "log_lines_dropped_total", "counter", "Lines of the log that nobody read in time.",
        safeguard_log_dropped ());
    struct rusage usage;
    getrusage (RUSAGE_SELF, &usage);
    metric (page, "cpu_us_total", "counter", "CPU time of the process.",
        (uint64_t) (usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1000000 +
            (uint64_t) (usage.ru_utime.tv_usec + usage.ru_stime.tv_usec));
    metric (page, "resident_kib_max", "gauge", "Highest resident memory.", (uint64_t) usage.ru_maxrss);
}

static void add_durations (struct metrics_page *page, const struct counters *counters)
{
    metrics_page_declare (page, "call_duration_seconds", "histogram",
        "From the arrival of a client's call to its answer, without readers of the event feed.");
    metrics_page_histogram (page, "call_duration_seconds", "kind=\"read\"", &counters->read_durations);
    metrics_page_histogram (page, "call_duration_seconds", "kind=\"write\"", &counters->write_durations);
    metrics_page_declare (page, "sync_duration_seconds", "histogram", "Synced writes of the replication log.");
    metrics_page_histogram (page, "sync_duration_seconds", "", &counters->sync_durations);
}

static void add_problems (struct metrics_page *page, const struct health_watch *watch)
{
    metrics_page_declare (page, "problem", "gauge", "1 for each problem that this node sees anywhere in the cluster.");
    for (uint32_t i = 0; i < watch->report.count; i++) {
        const struct health_problem *problem = &watch->report.problems[i];
        struct health_text text;
        char labels[HEALTH_MACHINE_BYTES + 100], node[12] = "";
        health_describe (&watch->facts, problem, &text);
        if (problem->node != NULL)
            snprintf (node, sizeof node, "%u", problem->node->node);
        snprintf (labels, sizeof labels, "kind=\"%s\",severity=\"%s\",node=\"%s\",machine=\"%s\"",
            health_kind_name (problem->kind), problem->is_error ? "error" : "warning", node, text.machine);
        metrics_page_sample (page, "problem", labels, 1);
    }
}

static void add_health (struct metrics_page *page, const struct upkeep *upkeep)
{
    const struct health_watch *watch = &upkeep->health;
    const struct activity_reply *activity = &watch->facts.activity;
    metric (page, "healthy", "gauge", "1 while the cluster has no problem of the severity error.",
        watch->checked_ms != 0 && watch->report.errors == 0);
    metric (page, "spare_nodes", "gauge", "How many more nodes may fail without an outage.",
        watch->spare_nodes > 0 ? (uint64_t) watch->spare_nodes : 0);
    metric (
        page, "disk_room_bytes", "gauge", "What the disk takes before writes are refused.", upkeep->core->room_bytes);
    add_problems (page, watch);
    /* These have no sample while the system shard does not answer. */
    metrics_page_declare (page, "worker_active", "gauge", "1 while a worker runs the cluster's tasks.");
    if (watch->facts.has_activity)
        metrics_page_sample (page, "worker_active", "", activity->worker_active);
    metrics_page_declare (page, "backup_recorded", "gauge", "1 if a backup of this cluster was ever completed.");
    if (watch->facts.has_activity)
        metrics_page_sample (page, "backup_recorded", "", activity->has_last_backup);
    metrics_page_declare (page, "backup_age_seconds", "gauge", "The age of the last backup, if there is one.");
    if (watch->facts.has_activity && activity->has_backup_age_ms)
        metrics_page_seconds (page, "backup_age_seconds", "", (int64_t) activity->backup_age_ms);
}

struct metrics_page metrics_write (struct engine *engine, char *text)
{
    struct metrics_page page = {.prefix = "maitred_", .size = METRICS_PAGE_BYTES};
    page.text = text;
    add_calls (&page, &engine->calls);
    slow_calls_write_metrics (&engine->slow_calls, &page);
    add_turns (&page, &engine->upkeep);
    add_store (&page, &engine->upkeep);
    add_links (&page, engine);
    add_durations (&page, &engine->core.counters);
    add_health (&page, &engine->upkeep);
    metrics_page_time (&page, clock_wall_ms ());
    return page;
}

void metrics_publish (struct engine *engine)
{
    const struct core *core = &engine->core;
    bool is_idle = core->worked_ms < engine->published_ms && drain_serves (engine) == engine->published_ready;
    if (engine->metrics == NULL || (is_idle && core->now_ms < engine->published_ms + IDLE_MS))
        return;
    engine->published_ms = core->now_ms;
    engine->published_ready = drain_serves (engine);
    struct metrics_page page = metrics_write (engine, (char *) engine->core.page);
    metrics_server_publish (engine->metrics, &page, drain_serves (engine));
}

static void log_http (const char *text)
{
    event_log (EVENT_LOG_DEBUG, "metrics/endpoint", event_log_text ("why", text));
}

bool metrics_open (struct engine *engine, struct node_error *error)
{
    struct core *core = &engine->core;
    if (core->config.metrics_port == 0)
        return true;
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons (core->config.metrics_port)};
    if (inet_pton (AF_INET, core->config.metrics_address, &address.sin_addr) != 1)
        return node_fail (error, NODE_EXIT_CONFIG, "metrics/endpoint = %s: give an IPv4 address such as 127.0.0.1",
            core->config.metrics_address);
    engine->metrics = metrics_server_new (
        &(struct metrics_server_config){.page_bytes_max = METRICS_PAGE_BYTES, .stuck_ms = STUCK_MS, .log = log_http});
    if (engine->metrics == NULL)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory: give the node more");
    metrics_publish (engine);
    if (metrics_server_listen (engine->metrics, &address))
        return true;
    if (errno == EADDRNOTAVAIL)
        return node_fail (error, NODE_EXIT_CONFIG,
            "metrics/endpoint: cannot listen on %s: give an IPv4 address of this machine",
            core->config.metrics_address);
    if (errno != EADDRINUSE)
        return node_fail (error, NODE_EXIT_RESOURCES,
            "metrics/endpoint: port %u cannot be served (%s): give the node more memory, raise ulimit -n",
            core->config.metrics_port, errno != 0 ? strerror (errno) : "libmicrohttpd does not say why");
    error->exit = NODE_EXIT_PORT;
    snprintf (error->text, sizeof error->text,
        "metrics/endpoint: port %u is in use by another process: stop it, or give this node another port",
        core->config.metrics_port);
    return false;
}

void metrics_close (struct engine *engine)
{
    metrics_server_destroy (&engine->metrics);
}
