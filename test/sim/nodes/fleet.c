#include "test/sim/nodes/fleet.h"

#include <malloc.h>
#include <stdio.h>

#include "node/failpoint/failpoint.h"
#include "test/sim/rocksdb/model.h"

#define KIB UINT64_C (1024)
#define BUSY_SHARDS_MAX 8
#define ALL_CALLS_SHARDS 3

struct fleet fleet = {.curve = true, .old_version = RULES_NEWEST, .election_timeout_ms = ELECTION_TIMEOUT_MS_DEFAULT};

static void draw_small_limits (void)
{
    fleet.small_queues = sim_chance (2);
    fleet.small_entries = sim_chance (2);
    fleet.small_budgets = sim_chance (2);
    if (fleet.small_queues) {
        fleet.limits.calls = (uint32_t) sim_between (16, 64) + 4 * fleet.shards_count;
        fleet.limits.password_queue = fleet.limits.password_threads = 1;
        fleet.limits.rate_per_s = sim_chance (4) ? 200 : 0;
        network.buffer_bytes = 0;
    }
    if (sim_chance (2))
        fleet.state_bytes_max = (sim_between (16, 256) + 24 * fleet.shards_count) * KIB;
    if (sim_chance (2))
        fleet.limits.flush_bytes = (sim_between (4, 32) + fleet.shards_count / 4) * KIB;
}

static void draw_frequent_upkeep (void)
{
    fleet.limits.flush_ms = (uint32_t) sim_between (100, 2000);
    fleet.limits.scrub_ms = sim_chance (2) ? sim_between (100, 5000) : 0;
    fleet.limits.purge_ms = sim_chance (4) ? sim_between (3000, 10000) : 0;
    fleet.limits.compare_ms = sim_chance (3) ? sim_between (1000, 5000) + 100 * fleet.shards_count : 0;
    if (sim_chance (2))
        rocksdb_limits = (struct rocksdb_limits){sim_between (8, 128) * KIB, sim_between (2, 12)};
}

void fleet_draw (void)
{
    uint64_t shards = sim_between (1, sim_chance (12) ? 32 : sim_chance (4) ? 8 : 3);
    fleet.nodes_count = (uint32_t) sim_between (sim_has (SIM_ROSTER) ? 1 : 3, sim_chance (3) ? FLEET_FOUNDERS_MAX : 4);
    if (sim_has (SIM_RECOVERY))
        fleet.nodes_count = (uint32_t) sim_between (4, FLEET_FOUNDERS_MAX);
    fleet.replication = sim_chance (10) && !sim_has (SIM_LASTING | SIM_RECOVERY) ? 1
                        : fleet.nodes_count >= 5 && sim_chance (4)               ? 5
                                                                                 : 3;
    if (sim_has (SIM_MANY_SHARDS)) /* moving a thousand would take a minute */
        shards = sim_between (130, !sim_has (SIM_ROSTER | SIM_MEMBERS) && sim_chance (2) ? FLEET_SHARDS_MAX - 1 : 300);
    fleet.shards_count = 1 + (uint32_t) (sim_has (SIM_ALL_CALLS) ? ALL_CALLS_SHARDS : shards);
    fleet.busy_shards = (uint32_t) sim_min (fleet.shards_count - 1, BUSY_SHARDS_MAX);
    fleet.curve = sim_has (SIM_KEYS) || !sim_chance (4);
    fleet.wrong_rows = sim_between (ROWS_STORED, ROWS_UNDETECTABLE);
    fleet.named = sim_chance (4);
    fleet.zoned = sim_chance (4);
    fleet.replace_after_s = sim_has (SIM_ROSTER) && sim_chance (4) ? (uint32_t) sim_between (1, 3) : 0;
    fleet.records_max = !sim_has (SIM_ALL_CALLS) && sim_chance (3) ? sim_between (20, 200) : 0;
    if (sim_has (SIM_UPGRADE))
        fleet.old_version = sim_between (sim_has (SIM_ALL_CALLS) ? RULES_4 : RULES_1, RULES_NEWEST - 1);
    os.preempt_one_in = sim_chance (2) ? sim_between (20, 2000) : 0;
    if (simulation.options.seed % 7 == 3)
        fleet.election_timeout_ms = (uint32_t) sim_between (
            ELECTION_TIMEOUT_MS_MIN, sim_chance (3) ? ELECTION_TIMEOUT_MS_DEFAULT : ELECTION_TIMEOUT_MS_MAX);
    fleet.regroups = simulation.options.seed % 5 < 2 && fleet.replication >= 3;
    fleet.groups = fleet.regroups && simulation.options.seed % 5 == 1 && !sim_has (SIM_UPGRADE);
    fleet.always_busy = simulation.options.seed / 2 % (sim_has (SIM_SMALL) ? 2 : 6) == 1;
    if (sim_has (SIM_SMALL))
        draw_small_limits ();
    if (sim_has (SIM_COMPACT | SIM_BAD_BLOCK | SIM_WRONG_ROW) || simulation.options.archive)
        draw_frequent_upkeep ();
    for (uint32_t machine = 1; machine < FLEET_SEED_MACHINES && sim_has (SIM_DRIFT); machine++)
        os.machines[machine].drift_ppm = (int64_t) sim_below (200001) - 100000;
}

uint64_t fleet_stretch (uint64_t usual)
{
    return sim_max (usual, usual * fleet.election_timeout_ms / ELECTION_TIMEOUT_MS_DEFAULT);
}

struct disk *fleet_disk (const struct fleet_node *node)
{
    return &os.machines[node->machine].disk;
}

struct fleet_node *fleet_any_node (void)
{
    return &fleet.nodes[sim_between (1, fleet.nodes_count)];
}

uint32_t fleet_spare_machine (void)
{
    static uint32_t last = FLEET_FOUNDERS_MAX;
    return last + 1 < FLEET_SEED_MACHINES ? ++last : 0;
}

void fleet_describe (uint32_t number, uint32_t machine, struct cluster_member *member)
{
    char *endpoints[] = {member->client_endpoint, member->peer_endpoint, member->gossip_endpoint};
    *member = (struct cluster_member){.node = number};
    for (unsigned i = 0; i < SIM_COUNT (endpoints); i++)
        snprintf (endpoints[i], sizeof member->client_endpoint,
            fleet.named ? "tcp://" OS_HOST_NAME ":%u" : "tcp://" OS_ADDRESS ":%u", machine, 7401 + 100 * i);
    if (fleet.zoned)
        snprintf (member->zone, sizeof member->zone, "zone-%u", machine % 3);
}

void fleet_write_config (const struct fleet_node *node)
{
    char host[32], text[512];
    snprintf (host, sizeof host, fleet.named ? OS_HOST_NAME : OS_ADDRESS, node->machine);
    snprintf (text, sizeof text,
        "node = %u\ndata = " FLEET_DATA "\njoined = %d\nadvertise = %s\nfaults = %u\nstrong_passwords = %u\n"
        "cluster\n    shards = %u\n    replication = %u\n    replace_after_s = %u\n    election_timeout_ms = %u\n%s"
        "metrics\n    endpoint = 127.0.0.1:7701\n",
        node->number, node->joined, host, node->number % 2, node->number % 2, fleet.shards_count - 1, fleet.replication,
        fleet.replace_after_s, fleet.election_timeout_ms, fleet.groups ? "    groups = 1\n" : "");
    disk_put (fleet_disk (node), FLEET_CONFIG "/node.conf", bytes_text (text));
}

static void *create_files (void *unused)
{
    static struct cluster_nodes nodes;
    struct identity_error error;
    for (; nodes.node_count < fleet.nodes_count; nodes.node_count++)
        fleet_describe (nodes.node_count + 1, nodes.node_count + 1, &nodes.nodes[nodes.node_count]);
    if (cluster_files_create (FLEET_CONFIG, &nodes, fleet.curve, os_true_wall_ms (), &error) != STATUS_OK)
        sim_fail ("%s", error.text);
    return unused;
}

void fleet_found (void)
{
    mallopt (M_MMAP_THRESHOLD, 1 << 20); /* a node never touches most of its large tables, so calloc must not either */
    mallopt (M_TRIM_THRESHOLD, 1 << 28);
    sim_trace ("%u nodes, %u shards, replication %u%s, election timeout %u ms", fleet.nodes_count, fleet.shards_count,
        fleet.replication, fleet.groups ? " in groups" : "", fleet.election_timeout_ms);
    simulation.counts.nodes = fleet.nodes_count;
    simulation.counts.shards = fleet.shards_count;
    for (uint32_t machine = 0; machine < sim_max (FLEET_SEED_MACHINES, fleet.nodes_count + 1); machine++)
        os.machines[machine].uptime_us = sim_below (sim_chance (2) ? SIM_SECOND : 1000000 * SIM_SECOND);
    fleet.clients = os_process_new (FLEET_CLIENT_MACHINE, "clients");
    os_call (fleet.clients, create_files, NULL);
    failpoint_armed = true;
    const struct inode *files = disk_find (&os.machines[FLEET_CLIENT_MACHINE].disk, NULL, FLEET_CONFIG);
    FOR_EACH_NODE (node) {
        node->number = node->machine = (uint32_t) (node - fleet.nodes);
        node->version = fleet.old_version;
        disk_place (fleet_disk (node), FLEET_CONFIG, disk_clone (files, false));
        fleet_write_config (node);
        node_start (node);
    }
}
