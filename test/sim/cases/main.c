/* maitred_sim_case: sequences that are too rare to leave to the seeds. Each is set up step by step in the simulator. */
#include <stdio.h>
#include <string.h>

#include "node/engine/engine_internal.h"
#include "node/upkeep/health_watch.h"
#include "schemas/generated/methods.h"
#include "test/sim/cases/cases.h"
#include "test/sim/workload/client.h"
#include "test/sim/workload/operator.h"

void await_health (void)
{
    const uint64_t until_us = simulation.now_us + PATIENCE_US;
    for (const char *obstacle; (obstacle = health_obstacle (0)) != NULL; os_run_for (100 * SIM_MS))
        if (simulation.now_us > until_us)
            sim_fail ("the cluster is not healthy: %s", obstacle);
}

void await (bool (*holds) (const struct fleet_node *), const struct fleet_node *node, const char *what)
{
    const uint64_t until_us = simulation.now_us + PATIENCE_US;
    for (; !holds (node); os_run_for (SIM_MS / 10))
        if (simulation.now_us > until_us)
            sim_fail ("node %u: %s does not happen", node->number, what);
}

void found (uint32_t nodes, uint32_t replication)
{
    fleet.nodes_count = nodes;
    fleet.busy_shards = 1;
    fleet.shards_count = 2;
    fleet.replication = replication;
    fleet_found ();
    await_health ();
}

static uint64_t outcome_of (struct sim_client *client, struct id request_id)
{
    const struct outcome_reply *reply = sim_client_call (
        client, METHOD_NUMBER_CALL_OUTCOME, &(struct outcome_request){.request_id = request_id}, 0, NULL);
    if (reply == NULL)
        sim_fail ("call.Outcome fails: %s", client->answer.message);
    return reply->state;
}

/* ---- a node's last suspect replica leaves it */

static void *set_replication (void *replication)
{
    struct sim_client client;
    const struct set_replication_request request = {.has_replication = true, .replication = *(uint32_t *) replication};
    sim_client_open (&client);
    if (sim_client_insist (&client, METHOD_NUMBER_CLUSTER_SET_REPLICATION, &request) == NULL)
        sim_fail ("the replication cannot be set: %s", client.answer.message);
    maitre_reply_destroy (&client.reply);
    maitre_destroy (&client.handle);
    return NULL;
}

static void mark_suspect (struct fleet_node *node)
{
    if (store_suspect_set (node->engine->core.store, "the test says so") != STATUS_OK)
        sim_fail ("the suspect mark cannot be written");
}

static bool has_one_suspect (const struct fleet_node *node)
{
    return node->engine != NULL && node->engine->core.suspects == 1;
}

/* Two of five nodes lose their replica of shard 1, and each node is tried. Health includes that no mark is left. */
static void suspect_leaves (void)
{
    unsigned left = 0;
    found (5, 5);
    FOR_EACH_NODE (node) {
        node->visit = mark_suspect;
        os_run_for (SIM_SECOND);
        fleet.deaf_nodes = 1U << node->number;
        node_kill (node);
        await (has_one_suspect, node, "a start with one replica that stays suspect");
        os_call (fleet.clients, set_replication, &(uint32_t){3});
        os_run_for (10 * SIM_SECOND);
        left += node->engine->core.replicas[1] == NULL;
        fleet.deaf_nodes = 0;
        await_health ();
        os_call (fleet.clients, set_replication, &(uint32_t){5});
        await_health ();
    }
    if (left == 0)
        sim_fail ("no replica has left while it was suspect");
}

/* ---- a corrupt and stalled replica has fallen behind, because its backlog is full */

static void *write_many (void *count)
{
    struct sim_client client;
    sim_client_open (&client);
    for (int i = 0; i < *(int *) count; i++)
        (void) outcome_of (&client, sim_client_new_id (1));
    return NULL;
}

struct row_copy {
    uint8_t key[64], value[256];
    size_t key_len, value_len;
};

static bool copy_first_row (void *argument, struct bytes key, struct bytes value)
{
    struct row_copy *copy = argument;
    memcpy (copy->key, key.data, copy->key_len = sim_min (key.len, sizeof copy->key));
    memcpy (copy->value, value.data, copy->value_len = sim_min (value.len, sizeof copy->value));
    return false;
}

static void mark_corrupt (struct fleet_node *node)
{
    struct core *core = &node->engine->core;
    replica_step (core, core->replicas[1], &(struct shard_event){.type = SHARD_EVENT_TRUST, .trust = SHARD_CORRUPT});
}

/* The first row is the shard's bookkeeping, which every write patches. */
static void corrupt_rows (struct fleet_node *node)
{
    struct state *state = &node->engine->core.replicas[1]->state;
    struct row_copy row = {.value_len = 1};
    state_scan (state, BYTES_LITERAL (""), BYTES_LITERAL ("\xff"), false, copy_first_row, &row);
    row.value[row.value_len - 1] ^= 1;
    state_put (state, bytes_of (row.key, row.key_len), bytes_of (row.value, row.value_len));
    mark_corrupt (node);
}

static bool has_refilled (const struct fleet_node *node)
{
    return node->engine != NULL && node->engine->core.counters.refills > 0;
}

static void corrupt_behind (void)
{
    fleet.limits.flush_bytes = 16384; /* the backlog's limit follows it */
    found (3, 3);
    struct fleet_node *node = &fleet.nodes[history_leader (1)->node->number % 3 + 1];
    fleet.victim = node->number;
    os_call (fleet.clients, write_many, &(int){1});
    os_run_for (SIM_SECOND);
    node->visit = corrupt_rows; /* the next entry stalls it, and then it takes no snapshot */
    os_run_for (200 * SIM_MS);
    os_call (fleet.clients, write_many, &(int){4 * HEALTH_WATCH_LAG_ENTRIES});
    await (has_refilled, node, "a refill");
    await_health ();
}

/* ---- the leader changes during a comparison that finds a corrupt replica */

/* As maitre cluster reconcile asks. */
static void *compare_until_answered (void *unused)
{
    const struct compare_reply *reply = NULL;
    struct sim_client client;
    sim_client_open_patient (&client);
    for (; reply == NULL; os_sleep (100 * SIM_MS))
        reply = sim_client_call (&client, METHOD_NUMBER_CLUSTER_COMPARE, &(struct compare_request){.shard = 1},
            operator_leader_of (1), NULL);
    if (reply->outcome != COMPARE_OUTCOME_DIFFERS)
        sim_fail ("the comparison misses the corrupt replica");
    for (size_t i = 0; i < reply->voters_count; i++)
        if (reply->voters[i].differs && !reply->voters[i].has_kept_folder)
            sim_fail ("the comparison says that a replica cannot be refilled, although nothing prevents it");
    return unused;
}

static bool is_in_phase (const struct fleet_node *node, unsigned phase)
{
    for (size_t i = 0; i < COMPARE_ROUNDS_MAX; i++)
        if (node->engine->upkeep.comparer.rounds[i].phase == phase)
            return true;
    return false;
}

static bool is_collecting (const struct fleet_node *node)
{
    return is_in_phase (node, COMPARE_COLLECTING);
}

static bool is_notifying (const struct fleet_node *node)
{
    return is_in_phase (node, COMPARE_NOTIFYING);
}

static void await_comparison (const struct os_thread *asker)
{
    os_run_for (PATIENCE_US);
    if (!os_thread_has_ended (asker))
        sim_fail ("the comparison is not answered");
    await_health ();
}

static struct fleet_node *found_used (void)
{
    found (3, 3);
    os_call (fleet.clients, write_many, &(int){1});
    os_run_for (SIM_SECOND);
    return history_leader (1)->node;
}

/* The leader's first attempt to hand over is lost, so the comparison is over before the handover. */
static void corrupt_leader (void)
{
    struct fleet_node *leader = found_used ();
    fleet.victim = leader->number;
    const struct os_thread *asker = os_thread_new (fleet.clients, compare_until_answered, NULL);
    await (is_collecting, leader, "a comparison");
    os_call (fleet.clients, write_many, &(int){2}); /* the followers learn that the marker is committed */
    const struct replica *replica = leader->engine->core.replicas[1];
    struct shard_status status;
    shard_status_get (replica->core, &status);
    fleet.muted = (struct fleet_muted){.shard = 1, .replica = replica->id, .term = status.term};
    leader->visit = mark_corrupt;
    os_thread_new (fleet.clients, write_many, &(int){1}); /* wakes the leader before it takes its own hash */
    os_run_for (100 * SIM_MS);
    fleet.muted = (struct fleet_muted){0};
    await_comparison (asker);
}

static void *transfer_leader (void *to)
{
    const struct transfer_leader_request request = {.shard = 1, .has_node = true, .node = *(uint32_t *) to};
    struct sim_client client;
    sim_client_open (&client);
    if (sim_client_call (&client, METHOD_NUMBER_CLUSTER_TRANSFER_LEADER, &request, operator_leader_of (1), NULL) ==
        NULL)
        sim_fail ("the leadership cannot be transferred: %s", client.answer.message);
    return NULL;
}

static void refill_interrupted (void)
{
    struct fleet_node *leader = found_used (), *follower = &fleet.nodes[leader->number % 3 + 1];
    fleet.victim = follower->number;
    follower->visit = mark_corrupt;
    os_run_for (200 * SIM_MS);
    const struct os_thread *asker = os_thread_new (fleet.clients, compare_until_answered, NULL);
    await (is_notifying, leader, "a verdict");
    os_call (fleet.clients, transfer_leader, &(uint32_t){follower->number % 3 + 1});
    await_comparison (asker);
}

/* ---- the log has lost the switch from a state, which may have been wrong, to a new one */

/* What such a switch leaves in files/sums. */
static void note_later_generation (struct fleet_node *node)
{
    const struct replica *replica = node->engine->core.replicas[1];
    uint8_t record[40] = {0};
    bytes_put_u32 (record, 1);
    bytes_put_u64 (record + 4, replica->id);
    bytes_put_u32 (record + 12, replica->generation + 2);
    bytes_put_u64 (record + 16, replica->written + 1);
    if (store_file_put (node->engine->core.store, "sums", bytes_of (record, sizeof record)) != STATUS_OK)
        sim_fail ("the sums cannot be written");
}

static bool has_written_back (const struct fleet_node *node)
{
    return node->engine->core.replicas[1]->written > 0;
}

static bool has_new_generation (const struct fleet_node *node)
{
    return node->engine != NULL && node->engine->core.replicas[1]->generation > 0;
}

static void replaced_state (void)
{
    struct fleet_node *node = &fleet.nodes[1];
    fleet.limits.flush_bytes = 16384;
    found (3, 3);
    fleet.victim = node->number;
    os_call (fleet.clients, write_many, &(int){200});
    await (has_written_back, node, "a write-back");
    os_run_for (SIM_SECOND);
    node->visit = note_later_generation;
    os_run_for (200 * SIM_MS);
    node_kill (node);
    await (has_new_generation, node, "a start over");
    await_health ();
}

/* ---- the outcome of a write to the system shard */

static void *ask_outcomes (void *unused)
{
    const struct note_backup_request note = {0};
    const struct id sent = id_make (os_true_wall_ms (), 0, 1), late = id_make (os_true_wall_ms (), 0, 2);
    struct sim_client client;
    sim_client_open (&client);
    if (sim_client_call (&client, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, &note, 0, &sent) == NULL ||
        outcome_of (&client, sent) != OUTCOME_STATE_APPLIED)
        sim_fail ("call.Outcome does not find a write to the system shard");
    if (outcome_of (&client, late) != OUTCOME_STATE_FENCED ||
        sim_client_call (&client, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, &note, 0, &late) != NULL ||
        strcmp (client.answer.reason, "FENCED") != 0)
        sim_fail ("call.Outcome does not fence a write to the system shard");
    /* Only the system shard knows this question's id, and refuses it. */
    const struct id used = id_make (os_true_wall_ms (), 0, 3);
    (void) sim_client_call (&client, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, &note, 0, &used);
    (void) sim_client_call (
        &client, METHOD_NUMBER_CALL_OUTCOME, &(struct outcome_request){.request_id = late}, 0, &used);
    if (strcmp (client.answer.reason, "KEY_REUSED") != 0 || client.answer.maybe_applied)
        sim_fail ("the system shard's refusal arrives as %s, or as not definite", client.answer.reason);
    return unused;
}

static void system_outcome (void)
{
    found (4, 3);
    os_call (fleet.clients, ask_outcomes, NULL);
}

/* ---- a leader outlives its majority, and some nodes have no replica of the shard */

static void majority_lost (void)
{
    uint32_t leader = 0;
    found (5, 3);
    FOR_EACH_NODE (node)
        if (node->engine->core.replicas[1] != NULL)
            leader = replica_leader (&node->engine->core, 1);
    FOR_EACH_NODE (node)
        if (node->engine->core.replicas[1] != NULL && node->number != leader) {
            node->held_down = true;
            node_kill (node);
        }
    os_run_for (5 * SIM_SECOND);
    FOR_EACH_NODE (node)
        if (!node->held_down && replica_leader (&node->engine->core, 1) != 0)
            sim_fail ("node %u names a leader of a shard that has none", node->number);
    FOR_EACH_NODE (node)
        if (node->held_down) {
            node->held_down = false;
            node_start (node);
        }
    await_health ();
}

/* ---- nodes start while the first one is down, and lookups of its name time out */

static bool is_ready (const struct fleet_node *node)
{
    return node->ready;
}

static void slow_name (void)
{
    fleet.named = true;
    found (3, 3);
    fleet.nodes[1].held_down = os.machines[fleet.nodes[1].machine].name_hangs = true;
    FOR_EACH_NODE (node)
        node_kill (node);
    os_run_for (SIM_SECOND);
    await (is_ready, &fleet.nodes[2], "a start without node 1");
    await (is_ready, &fleet.nodes[3], "a start without node 1");
}

/* ---- a node is removed while it is down, and comes back where the others do not dial */

static void *remove_last (void *unused)
{
    struct sim_client client;
    sim_client_open (&client);
    if (!sim_client_insist (&client, METHOD_NUMBER_CLUSTER_REMOVE_NODE, &(struct remove_node_request){.node = 4}))
        sim_fail ("the node cannot be removed: %s", client.answer.message);
    maitre_reply_destroy (&client.reply);
    maitre_destroy (&client.handle);
    return unused;
}

static bool is_removed (const struct fleet_node *node)
{
    return placement_member_state (history_placement (), node->number) == STANDING_LEFT;
}

static bool is_retired (const struct fleet_node *node)
{
    return node->retired;
}

static struct fleet_node *remove_unawares (void)
{
    struct fleet_node *away = &fleet.nodes[4];
    found (4, 3);
    away->held_down = true;
    node_kill (away);
    os_call (fleet.clients, remove_last, NULL);
    await (is_removed, away, "the removal");
    FOR_EACH_NODE (node)
        if (node != away) {
            await_health ();
            node_kill (node);
        }
    await_health ();
    away->held_down = false;
    return away;
}

static void removed_named (void)
{
    fleet.named = true;
    struct fleet_node *node = remove_unawares ();
    node_start (node);
    await (is_retired, node, "its stop");
}

static void removed_moved (void)
{
    struct fleet_node *node = remove_unawares ();
    struct disk *old = fleet_disk (node);
    node->machine = fleet_spare_machine ();
    disk_place (fleet_disk (node), FLEET_DATA, disk_clone (disk_find (old, NULL, FLEET_DATA), false));
    disk_place (fleet_disk (node), FLEET_CONFIG, disk_clone (disk_find (old, NULL, FLEET_CONFIG), false));
    fleet_write_config (node);
    node_start (node);
    await (is_retired, node, "its stop");
}

int main (int argc, char **argv)
{
    static const struct {
        const char *name;
        void (*run) (void);
    } cases[] = {{"slow_purge", slow_purge}, {"suspect_leaves", suspect_leaves}, {"corrupt_behind", corrupt_behind},
        {"replaced_state", replaced_state}, {"system_outcome", system_outcome}, {"majority_lost", majority_lost},
        {"slow_name", slow_name}, {"removed_named", removed_named}, {"removed_moved", removed_moved},
        {"corrupt_leader", corrupt_leader}, {"refill_interrupted", refill_interrupted},
        {"slow_together", slow_together}, {"slow_members", slow_members}, {"secret_power_cut", secret_power_cut},
        {"secret_spreads", secret_spreads}, {"revoked_restart", revoked_restart}, {"slow_write_back", slow_write_back}};
    for (size_t i = 0; argc > 1 && i < sizeof cases / sizeof *cases; i++) {
        if (strcmp (argv[1], cases[i].name) != 0)
            continue;
        sim_begin (&(struct sim_options){.seed = 1,
            .families = SIM_WRONG_ROW,
            .services = true,
            .trace = argc > 2 && strcmp (argv[2], "--trace") == 0});
        cases[i].run ();
        sim_exit (0);
    }
    fputs ("usage: maitred_sim_case CASE [--trace]\n\nCases:\n", stderr);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        fprintf (stderr, "  %s\n", cases[i].name);
    return 2;
}
