/* The reactor: one turn after another. */
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "node/calls/list_where.h"
#include "node/engine/engine_internal.h"
#include "node/members/recovery.h"
#include "node/members/introduction.h"

#define SLOW_TICK_MS RAFT_PULSE_MS
#define GOODBYE_MS_MAX 200
#define LOAD_WINDOW_US 2000
#define BUSY_MS 50 /* calls come in bursts */
#define LEADERLESS_MS_MAX 1000
#define REFUSED_KEYS_MS 10000

static long patience_ms (const struct upkeep *upkeep)
{
    const struct core *core = upkeep->core;
    const struct calls *calls = upkeep->calls;
    const struct membership *membership = upkeep->membership;
    if (calls->fanouts != NULL || calls->commons != NULL || calls->lookups_due || calls->flows_due ||
        calls->revocations_due || calls->held_again || self_check_is_due (upkeep) ||
        upkeep->flush_building < upkeep->flushing_count || (upkeep->warming && upkeep->warm_us <= core->now_us))
        return 0;
    if (core->at_writer == NULL && !store_turn_empty (core->collecting))
        return 0;
    uint64_t until_ms = (core->now_ms / SLOW_TICK_MS + 1) * SLOW_TICK_MS;
    uint64_t shards_ms = replica_deadline_ms (core);
    if (shards_ms < until_ms)
        until_ms = shards_ms;
    if (long_calls_due_ms (&calls->long_calls, core) < until_ms)
        until_ms = long_calls_due_ms (&calls->long_calls, core);
    if (calls->barrier_due && long_calls_reads_ms (&calls->long_calls, core) < until_ms)
        until_ms = long_calls_reads_ms (&calls->long_calls, core);
    if (upkeep->warming && upkeep->warm_us / 1000 + 1 < until_ms)
        until_ms = upkeep->warm_us / 1000 + 1;
    if (membership->gossip_next_ms < until_ms)
        until_ms = membership->gossip_next_ms;
    /* The slow tick is enough for readers of the feed, of which a worker always has some waiting. */
    if ((calls->used > calls->readers || calls->held > 0) && calls->checked_ms + 20 < until_ms)
        until_ms = calls->checked_ms + 20;
    return until_ms > core->now_ms ? (long) (until_ms - core->now_ms) : 0;
}

static void fill_wait (struct engine *engine)
{
    struct core *core = &engine->core;
    zmq_pollitem_t items[TRANSPORT_POLL_ITEMS_MAX];
    struct poller *poller = &core->poller;
    size_t count = transport_poll_items (core->transport, items, TRANSPORT_POLL_ITEMS_MAX);
    for (size_t i = 0; i < count; i++)
        poller_add (poller, i == 0 ? WAIT_FRAMES : i == 1 ? WAIT_GOSSIP : WAIT_LINKS, items[i].socket, -1);
    poller_add (poller, WAIT_CALLS, front_socket (engine->front), -1);
    poller_add (poller, WAIT_CLIENTS, front_monitor_socket (engine->front), -1);
    poller_add (poller, WAIT_OTHER, NULL, core->writer.worker.event_fd);
    poller_add (poller, WAIT_WORKERS, NULL, engine->upkeep.flusher.worker.event_fd);
    poller_add (poller, WAIT_WORKERS, NULL, engine->calls.workers.worker.event_fd);
    poller_add (poller, WAIT_WORKERS, NULL, core->files.worker.event_fd);
    poller_add (poller, WAIT_OTHER, NULL, engine->stop_fd);
}

static bool is_blocked (const struct replica *replica)
{
    struct shard_status status = {0};
    if (replica != NULL && !replica->dead)
        shard_status_get (replica->core, &status);
    return status.blocked;
}

/* An election, or a leadership that is handed over, is no reason to be taken out of service: calls wait that long. */
static void note_ready (struct engine *engine)
{
    struct core *core = &engine->core;
    bool led = catch_up_knows_tokens (&engine->membership);
    for (uint32_t shard = 0; shard <= core->config.shards && led; shard++)
        led = replica_leader (core, shard) != 0 && !is_blocked (core->replicas[shard]);
    if (led)
        engine->led_ms = core->now_ms;
    if (led && !engine->ready && !core->draining) {
        engine->ready = true;
        event_log (EVENT_LOG_INFO, "ready: every shard has a leader",
            event_log_u64 ("after_ms", core->now_ms - core->started_ms));
    } else if (engine->ready &&
               core->now_ms - engine->led_ms > node_config_stretch (&core->config, LEADERLESS_MS_MAX)) {
        engine->ready = false;
        event_log (EVENT_LOG_WARN, "not ready: a shard has no leader that can be reached, or takes no writes");
    }
}

/* Rarely, since anybody may try. */
static void note_refused_keys (struct engine *engine)
{
    struct core *core = &engine->core;
    if (engine->zap == NULL || core->now_ms < engine->refused_keys_ms + REFUSED_KEYS_MS)
        return;
    struct zap_refusal last;
    uint64_t refused = zap_refused_last (engine->zap, &last);
    if (refused == engine->refused_keys)
        return;
    event_log (EVENT_LOG_WARN,
        last.peer ? "a key that nodes.conf does not list was refused at a node's port: compare nodes.conf and key files"
                  : "a key that is not this cluster's was refused at the clients' port: give the client cluster.client",
        event_log_text ("from", last.address), event_log_u64 ("refused", refused - engine->refused_keys));
    engine->refused_keys = refused;
    engine->refused_keys_ms = core->now_ms;
}

static void slow_tick (struct engine *engine)
{
    struct core *core = &engine->core;
    struct membership *membership = &engine->membership;
    struct upkeep *upkeep = &engine->upkeep;
    if (core->now_ms / SLOW_TICK_MS == engine->slow_tick_ms / SLOW_TICK_MS)
        return;
    engine->slow_tick_ms = core->now_ms;
    front_tick (engine->front);
    transport_tick (core->transport);
    poller_again (&core->poller, WAIT_GOSSIP); /* answers come by links that nobody waits for */
    disk_watch (core);
    memory_watch (upkeep);
    revoked_keys_poll (&engine->calls);
    ended_tokens_poll (&engine->calls);
    places_poll (&engine->calls);
    peer_identity_tick (membership);
    older_image_tick (membership);
    twin_tick (membership);
    placement_record_tick (membership);
    keyring_tick (membership);
    key_calls_tick (membership);
    catch_up_tick (membership);
    new_folder_tick (membership);
    introduction_tick (membership);
    recovery_tick (membership);
    replacement_tick (membership);
    moves_tick (membership);
    absence_tick (membership);
    resize_tick (membership);
    progress_tick (membership);
    whereabouts_tick (membership);
    upgrade_tick (membership);
    scrub_tick (upkeep);
    compare_tick (upkeep);
    health_watch_tick (upkeep);
    leadership_watch_tick (upkeep);
    pulse_send (engine);
    note_ready (engine);
    note_refused_keys (engine);
    observer_tick (&engine->observer, &engine->core);
    metrics_publish (engine);
}

/* How much there is to do lately, in messages a millisecond. */
static void note_load (struct engine *engine)
{
    struct core *core = &engine->core;
    uint64_t elapsed_us = core->now_us - engine->load_since_us;
    if (elapsed_us < LOAD_WINDOW_US)
        return;
    core->load_per_ms = (uint32_t) ((core->load_per_ms + core->work * 1000 / elapsed_us) / 2);
    engine->load_since_us = core->now_us;
    if (core->load_per_ms >= CORE_BUSY_LOAD)
        core->busy_until_ms = core->now_ms + BUSY_MS;
    core->busy = core->now_ms < core->busy_until_ms;
    if (core->work > 0)
        core->worked_ms = core->now_ms;
    core->work = 0;
}

static void send_replies (struct engine *engine)
{
    if (front_flush (engine->front))
        poller_again (&engine->core.poller, WAIT_CALLS);
}

static void flush_peers (struct core *core)
{
    transport_own_turn (core->transport, store_turn_last (core->store), core->rules >= RULES_2);
    transport_flush (core->transport);
}

static void turn (struct engine *engine)
{
    struct core *core = &engine->core;
    struct calls *calls = &engine->calls;
    struct membership *membership = &engine->membership;
    struct upkeep *upkeep = &engine->upkeep;
    core->now_us = clock_us ();
    core->now_ms = core->now_us / 1000;
    core->counters.turns++;
    suspension_watch (membership);
    log_writer_completed (core);
    if (poller_take (&core->poller, WAIT_WORKERS)) {
        password_workers_completed (calls);
        flush_completed (upkeep);
        (void) worker_notified (&core->files.worker); /* those who wait look at their tickets */
    }
    peer_links_drain (membership);
    peer_frames_drain (engine);
    gossip_driver_drain (membership);
    gossip_driver_tick (membership);
    door_drain (engine);
    calls_held_pump (calls);
    long_calls_credit (&calls->long_calls, core);
    fanouts_pump (calls);
    commons_pump (calls);
    lookups_pump (calls);
    flows_pump (calls);
    revoked_links_pump (calls);
    calls_expire (calls);
    abandoned_sweep (calls, engine->front);
    long_calls_pump (&calls->long_calls, core);
    self_check_step (upkeep);
    flush_step (upkeep);
    backup_images_step (upkeep);
    compare_step (upkeep);
    warm_step (upkeep);
    shed_step (upkeep);
    down_step (engine);
    slow_tick (engine);
    turn_end_all (engine);
    calls_moved (calls);
    send_replies (engine);
    flush_peers (core); /* before the batch: the followers write while this node does */
    if (log_writer_submit (core))
        flush_peers (core);
    quarantine_step (upkeep);
    settle_step (upkeep);
    send_replies (engine); /* of calls to a shard that was just taken out of service */
    note_load (engine);
}

/* True when the node has to stop now. */
static bool stopping (struct engine *engine)
{
    struct core *core = &engine->core;
    if (core->exit != NODE_EXIT_OK)
        return true;
    int requests = atomic_load (&engine->stop_requests);
    if (requests == 0 && !core->left && !core->renewed)
        return false;
    uint64_t count;
    ssize_t got = read (engine->stop_fd, &count, sizeof count);
    (void) got;
    if (!core->draining)
        drain_begin (engine);
    return requests > 1 || drain_over (engine);
}

static void poll_and_turn (struct engine *engine, long patience)
{
    if (!poller_wait (&engine->core.poller, patience))
        node_halt ("sockets cannot be polled: %s", strerror (errno));
    turn (engine);
}

/* The others should hear that this node left, and not have to find out. Calls that still come in are refused at once:
 * their clients go elsewhere without waiting for the connection to end. */
static void say_goodbye (struct engine *engine)
{
    struct core *core = &engine->core;
    struct membership *membership = &engine->membership;
    uint64_t until_ms = core->now_ms + GOODBYE_MS_MAX;
    engine->refusing = true;
    gossip_driver_leave (membership);
    while (!gossip_left (membership->gossip) && core->now_ms < until_ms)
        poll_and_turn (engine, 5);
    zmq_poll (NULL, 0, 5); /* ZeroMQ's thread sends the last of it */
}

enum node_exit engine_run (struct engine *engine)
{
    struct core *core = &engine->core;
    fill_wait (engine);
    core->now_us = clock_us ();
    core->now_ms = core->now_us / 1000;
    engine->membership.suspended_ms = clock_suspended_ms ();
    failpoint_pass (FAILPOINT_START_RUN);
    catch_up_begin (&engine->membership);
    gossip_driver_join (&engine->membership);
    event_log (EVENT_LOG_INFO, "node runs", event_log_text ("clients", front_endpoint (engine->front)),
        event_log_u64 ("replicas", core->replicas_count), event_log_text ("version", core->config.version));
    while (!stopping (engine))
        poll_and_turn (engine, patience_ms (&engine->upkeep));
    failpoint_pass (FAILPOINT_DRAIN_OVER);
    if (core->exit == NODE_EXIT_OK) /* nobody listens to an impostor */
        say_goodbye (engine);
    if (core->exit_reason != NULL) /* other lines may have come after the error */
        event_log (EVENT_LOG_INFO, "node stops", event_log_text ("reason", core->exit_reason));
    else
        event_log (EVENT_LOG_INFO, "node stops");
    bool again = core->exit == NODE_EXIT_OK && core->renewed && atomic_load (&engine->stop_requests) == 0;
    return again ? NODE_EXIT_AGAIN : core->exit;
}
