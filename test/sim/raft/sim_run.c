/* One run of one seed: found the cluster, let it happen, heal, demand convergence and calm. */
#include "test/sim/raft/sim.h"

#include <stdlib.h>

#include "schemas/runtime/assert.h"

#define SETTLE_US (30 * 1000 * 1000)

uint64_t sim_new_replica (struct sim *sim, uint32_t node)
{
    uint64_t id = ++sim->replicas_made;
    while (sim->replica_nodes_size <= id)
        sim_grow (&sim->replica_nodes, &sim->replica_nodes_size, sim->replica_nodes_size, sizeof *sim->replica_nodes);
    sim->replica_nodes[id] = node;
    while (sim->voted_terms_size <= id)
        sim_grow (&sim->voted_terms, &sim->voted_terms_size, sim->voted_terms_size, sizeof *sim->voted_terms);
    while (sim->voted_for_size <= id)
        sim_grow (&sim->voted_for, &sim->voted_for_size, sim->voted_for_size, sizeof *sim->voted_for);
    sim->voted_terms[id] = sim->voted_for[id] = 0;
    return id;
}

uint32_t sim_node_of (const struct sim *sim, uint64_t replica)
{
    maitre_assert (replica > 0);
    maitre_assert (replica <= sim->replicas_made);
    return sim->replica_nodes[replica];
}

static void found_shards (struct sim *sim)
{
    for (uint32_t shard = 0; shard < sim->shards_count; shard++) {
        struct raft_configuration members = {0};
        for (uint32_t i = 0; i < sim->voters; i++) {
            uint32_t node = 1 + (shard + i) % sim->nodes_count;
            struct raft_member member = {
                .replica = sim_new_replica (sim, node), .node = node, .rank = (uint8_t) i, .roles = RAFT_VOTER};
            sim->first[shard][i] = member;
            bool fits = raft_configuration_set (&members, member);
            maitre_assert (fits);
        }
        sim->first_count[shard] = sim->voters;
        for (uint32_t i = 0; i < members.count; i++) {
            struct sim_node *node = &sim->nodes[members.members[i].node];
            sim_disk_create (node, shard, members.members[i].replica, &members);
        }
    }
}

static void setup (struct sim *sim)
{
    simulation.chaos = true;
    sim->nodes_count = (uint32_t) sim_between (3, SIM_NODES_MAX);
    sim->shards_count = (uint32_t) sim_between (1, sim_chance (12) ? SIM_SHARDS_MAX : sim_chance (4) ? 8 : 3);
    sim->voters = sim_chance (8) ? 1 : sim_chance (4) && sim->nodes_count >= 5 ? 5 : 3;
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        sim->nodes[n].index = n;
    sim_fault_draw (sim);
    raft_effects_init (&sim->effects);
    sim_trace ("%u nodes, %u shards, %u voters", sim->nodes_count, sim->shards_count, sim->voters);
    simulation.counts.nodes = sim->nodes_count;
    simulation.counts.shards = sim->shards_count;
    found_shards (sim);
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        sim_node_start (sim, &sim->nodes[n]);
    sim->clients = sim_between (1, 6);
    for (uint64_t client = 1; client <= sim->clients; client++)
        sim_queue_push (&sim->queue, (struct sim_happening){.time_us = client, .kind = SIM_CLIENT, .value = client});
    sim_queue_push (&sim->queue, (struct sim_happening){.time_us = 1000, .kind = SIM_FAULT});
    sim_queue_push (&sim->queue, (struct sim_happening){.time_us = 2000 * 1000, .kind = SIM_ADMIN});
}

static void happen (struct sim *sim, struct sim_happening *happening, bool clients)
{
    struct sim_node *node = &sim->nodes[happening->node];
    bool reaches = node->alive && (happening->epoch == 0 || happening->epoch == node->epoch);
    simulation.now_us = happening->time_us;
    switch (happening->kind) {
    case SIM_WAKE:
        if (reaches && node->wake_us == happening->time_us)
            sim_node_turn (sim, node);
        break;
    case SIM_DELIVER:
        if (reaches && happening->data) {
            sim_node_deliver (sim, node, happening->data, happening->len);
            happening->data = NULL; /* taken over */
        }
        break;
    case SIM_LINK:
        if (reaches && sim_net_plausible (sim, happening))
            sim_node_link (sim, node, happening->peer, happening->up);
        break;
    case SIM_DISK:
        if (reaches && happening->value == node->disk.batch_writing) /* else it was waited for */
            sim_disk_synced (sim, node);
        break;
    case SIM_SNAPSHOT:
        if (reaches)
            sim_node_snapshot (sim, node, happening->data, happening->len);
        break;
    case SIM_SENT:
        if (reaches)
            sim_node_snapshot_sent (sim, node, happening->data);
        break;
    case SIM_CLIENT:
        if (clients)
            sim_client_ask (sim, happening->value);
        else
            sim_queue_push (&sim->queue, (struct sim_happening){
                                             .time_us = simulation.now_us + 20 * 1000,
                                             .kind = SIM_CLIENT,
                                             .value = happening->value,
                                         });
        break;
    case SIM_FAULT:
        sim_fault_next (sim);
        break;
    case SIM_RESTART:
        if (!node->alive && simulation.chaos)
            sim_node_start (sim, node);
        break;
    case SIM_STRIKE:
        if (reaches)
            sim_fault_strike (sim, node);
        break;
    case SIM_ADMIN:
        sim_admin_next (sim);
        break;
    }
    free (happening->data);
}

void sim_run_until (struct sim *sim, uint64_t until_us, bool clients)
{
    struct sim_happening happening;
    while (sim->queue.count > 0 && sim->queue.heap[0].time_us <= until_us) {
        bool some = sim_queue_pop (&sim->queue, &happening);
        maitre_assert (some);
        happen (sim, &happening, clients);
    }
    simulation.now_us = until_us;
}

/* What everybody thinks of a shard, for whoever looks into a failure. */
static void describe (struct sim *sim, uint32_t shard)
{
    for (uint32_t n = 1; n <= sim->nodes_count; n++)
        for (size_t i = 0; i < sim->nodes[n].replicas_count; i++) {
            struct sim_replica *replica = sim->nodes[n].replicas[i];
            if (replica->shard != shard)
                continue;
            struct raft_status s;
            raft_status (replica->raft, &s);
            sim_trace (
                "%u.%u replica %lu role %d term %lu leader %lu snapshot %lu applied %lu commit %lu persisted %lu last "
                "%lu/%lu suspect %d members %u",
                n, shard, (unsigned long) replica->replica, (int) s.role, (unsigned long) s.term,
                (unsigned long) s.leader, (unsigned long) s.snapshot_index, (unsigned long) s.applied,
                (unsigned long) s.commit, (unsigned long) s.persisted_index, (unsigned long) s.last_index,
                (unsigned long) s.last_term, s.suspect, raft_configuration (replica->raft)->count);
        }
}

/* Every member of the leader's configuration that lives holds and has applied what the leader has, and is trusted. */
static bool settled (struct sim *sim, uint32_t shard, uint64_t beyond)
{
    struct sim_replica *leader = sim_find_leader (sim, shard);
    if (!leader || sim->changes[shard].running || sim->wiped[shard] != 0)
        return false;
    struct raft_status status;
    raft_status (leader->raft, &status);
    const struct raft_configuration *members = raft_configuration (leader->raft);
    bool behind = status.applied != status.last_index && sim->cut_from == 0;
    if (behind || status.applied <= beyond || raft_configuration_joint (members))
        return false;
    for (uint32_t i = 0; i < members->count; i++) {
        struct sim_node *node = &sim->nodes[members->members[i].node];
        struct sim_replica *replica = sim_node_find (node, members->members[i].replica);
        if (!node->alive || node->index == sim->cut_from || node->index == sim->cut_to)
            continue;
        if (!replica || replica->machine.applied != status.applied)
            return false;
        struct raft_status member;
        raft_status (replica->raft, &member);
        if (member.suspect)
            return false;
    }
    return true;
}

static void require_convergence (struct sim *sim)
{
    uint64_t beyond[SIM_SHARDS_MAX];
    for (uint32_t shard = 0; shard < sim->shards_count; shard++)
        beyond[shard] = sim->oracle.groups[shard].completed_index;
    uint64_t bound_us = simulation.now_us + SETTLE_US;
    for (;;) {
        uint32_t done = 0;
        while (done < sim->shards_count && settled (sim, done, beyond[done]))
            done++;
        if (done == sim->shards_count)
            return;
        if (simulation.now_us > bound_us) {
            describe (sim, done);
            sim_fail ("shard %u does not settle after everything healed", done);
        }
        /* Clients go on until every shard has moved, then the rest must catch up. */
        bool moved = sim->oracle.groups[done].completed_index > beyond[done];
        sim_run_until (sim, simulation.now_us + 100 * 1000, !moved);
    }
}

/* A healthy cluster keeps its leaders. */
static void require_calm (struct sim *sim)
{
    /* A handover that is still on its way may start an election, which then needs time to end. */
    if (sim_has (SIM_REORDER))
        sim_run_until (sim, simulation.now_us + SIM_STRAGGLER_US + 1000 * SIM_MS, false);
    uint64_t before = simulation.counts.elections;
    sim_run_until (sim, simulation.now_us + 3000 * 1000, false);
    if (before != simulation.counts.elections)
        sim_fail ("an election although nothing happened");
}

static void later_phases (struct sim *sim)
{
    require_calm (sim);
    sim_phase_deaf (sim);
    sim_bounds_silence (sim);
    sim_bounds_kill (sim);
    sim_phase_forget (sim);
    sim_phase_restart (sim);
}

void sim_raft_run (void)
{
    static struct sim sim;
    setup (&sim);
    sim_run_until (&sim, simulation.options.duration_ms * SIM_MS, true);
    sim_fault_heal (&sim);
    require_convergence (&sim);
    simulation.counts.settle_us = simulation.now_us - simulation.options.duration_ms * SIM_MS;
    later_phases (&sim);
}
