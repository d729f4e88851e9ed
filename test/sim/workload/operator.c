#include "test/sim/workload/operator.h"

#include <string.h>

#include "test/support/codec_random.h"
#include "node/engine/engine_internal.h"

#define OPERATORS 3
#define WRITE_US (10 * SIM_SECOND)
#define REPAIR_US (60 * SIM_SECOND)

static unsigned busy;

static uint32_t any_shard (void)
{
    return (uint32_t) sim_below (sim_chance (4) ? fleet.shards_count : fleet.busy_shards + 1);
}

uint32_t operator_leader_of (uint32_t shard)
{
    return history_leader (shard) != NULL ? history_leader (shard)->node->number : fleet_any_node ()->number;
}

/* ---- tasks */

/* A call that changes nothing, with any values that its schema allows. */
static void inspect (struct sim_client *client)
{
    static const uint32_t numbers[] = {METHOD_NUMBER_CLUSTER_STATUS, METHOD_NUMBER_CLUSTER_STATUS,
        METHOD_NUMBER_CLUSTER_MEMBERS, METHOD_NUMBER_CLUSTER_RING, METHOD_NUMBER_CLUSTER_WHERE,
        METHOD_NUMBER_CLUSTER_PLACEMENT, METHOD_NUMBER_CLUSTER_ACTIVITY, METHOD_NUMBER_CLUSTER_DIAGNOSTICS,
        METHOD_NUMBER_CLUSTER_KEYRING, METHOD_NUMBER_CLUSTER_NOTE_GATEWAY, METHOD_NUMBER_CLUSTER_INJECT_FAULT,
        METHOD_NUMBER_CLUSTER_SNAPSHOT_READ, METHOD_NUMBER_HEALTH_CHECK, METHOD_NUMBER_REFLECT_SCHEMA,
        METHOD_NUMBER_AUTH_WEB_KEYS, METHOD_NUMBER_AUTH_WHO_AM_I, METHOD_NUMBER_AUTH_CHECK_PASSWORD};
    const struct method *method = method_by_number (numbers[sim_below (SIM_COUNT (numbers))]);
    uint64_t memory[1024];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    struct codec_random random = {.state = sim_random_next (&simulation.random), .arena = &arena, .length_max = 12};
    uint8_t *request = arena_alloc (&arena, method->request->size);
    uint32_t node = fleet_any_node ()->number;
    codec_random_map (&random, method->request, request);
    for (const struct codec_field *field = method->request->fields;
         field != NULL && field < method->request->fields + method->request->field_count; field++)
        if ((strcmp (field->name, "node") == 0 || strcmp (field->name, "shard") == 0) && !sim_chance (4))
            *(uint64_t *) (request + field->offset) = field->name[0] == 'n' ? node : any_shard ();
    sim_client_call (client, method->number, request, node, NULL);
}

static void transfer (struct sim_client *client)
{
    struct transfer_leader_request request = {
        .shard = any_shard (), .has_node = sim_chance (2), .node = fleet_any_node ()->number};
    sim_client_call (client, METHOD_NUMBER_CLUSTER_TRANSFER_LEADER, &request,
        sim_chance (4) ? 0 : operator_leader_of (request.shard), NULL);
}

static const struct compare_reply *compare_shard (struct sim_client *client, uint32_t shard, uint32_t keep_node)
{
    struct compare_request request = {.shard = shard, .has_keep_node = keep_node != 0, .keep_node = keep_node};
    return sim_client_call (client, METHOD_NUMBER_CLUSTER_COMPARE, &request, operator_leader_of (shard), NULL);
}

static void compare (struct sim_client *client)
{
    uint32_t shard = any_shard ();
    const struct compare_reply *reply = compare_shard (client, shard, 0);
    if (reply != NULL && !sim_has (SIM_CHECKS | SIM_WRONG_ROW | SIM_BAD_BLOCK) &&
        (reply->outcome == COMPARE_OUTCOME_DIFFERS || reply->outcome == COMPARE_OUTCOME_NO_MAJORITY))
        sim_fail ("shard %u: a comparison finds a difference between sound replicas", shard);
}

static void take_down (struct sim_client *client)
{
    struct set_down_request request = {
        .node = fleet_any_node ()->number, .for_ms = sim_chance (4) ? 0 : sim_between (100, 2000)};
    sim_client_call (client, METHOD_NUMBER_CLUSTER_SET_DOWN, &request, 0, NULL);
}

static void hold_upgrade (struct sim_client *client)
{
    struct upgrade_request request = {.has_word = simulation.options.seed % 2 == 0, .word = UPGRADE_WORD_HOLD};
    sim_client_call (client, METHOD_NUMBER_CLUSTER_UPGRADE, &request, 0, NULL);
}

static void do_anything (struct sim_client *client)
{
    static const struct {
        uint64_t family; /* 0: in every run */
        void (*run) (struct sim_client *client);
    } tasks[] = {{0, inspect}, {0, inspect}, {SIM_TRANSFER, transfer}, {SIM_TRANSFER, transfer}, {SIM_COMPACT, compare},
        {SIM_WRONG_ROW, compare}, {SIM_STOP, take_down}, {SIM_UPGRADE, hold_upgrade},
        {SIM_BACKUP, operator_read_snapshot}, {SIM_BACKUP, operator_archive}, {SIM_KEYS, operator_change_keys},
        {SIM_ROSTER, operator_change_members}, {SIM_MEMBERS, operator_change_members}};
    size_t chosen = sim_below (SIM_COUNT (tasks));
    if (simulation.options.archive)
        operator_archive (client);
    if (tasks[chosen].family == 0 || sim_has (tasks[chosen].family))
        tasks[chosen].run (client);
    if (sim_has (tasks[chosen].family & (SIM_TRANSFER | SIM_BACKUP | SIM_KEYS)))
        sim_fault_count (tasks[chosen].family);
}

static void *operate (void *unused)
{
    struct sim_client client;
    sim_client_open (&client);
    for (; simulation.chaos; os_sleep (sim_between (10, 300) * SIM_MS))
        do_anything (&client);
    maitre_destroy (&client.handle);
    busy--;
    return unused;
}

/* What the cluster cannot do without an operator. */
static void *attend (void *unused UNUSED)
{
    struct sim_client client;
    sim_client_open (&client);
    for (;; os_sleep (200 * SIM_MS)) {
        if (history_placement ()->paused && (!simulation.chaos || sim_chance (5)))
            sim_client_call (
                &client, METHOD_NUMBER_CLUSTER_PAUSE_MOVES, &(struct pause_moves_request){true, true}, 0, NULL);
        FOR_EACH_NODE (node) {
            if (node->is_lost && !node->retired)
                operator_replace_lost (&client, node);
            if (!simulation.chaos && node->engine != NULL && node->engine->membership.upgrade_word % 2 == 1)
                sim_client_call (&client, METHOD_NUMBER_CLUSTER_UPGRADE,
                    &(struct upgrade_request){true, UPGRADE_WORD_FINISH}, node->number, NULL);
        }
    }
    return NULL;
}

void operator_start (void)
{
    for (; busy < OPERATORS && simulation.chaos; busy++)
        os_thread_new (fleet.clients, operate, NULL);
    os_thread_new (fleet.clients, attend, NULL);
}

bool operator_is_busy (void)
{
    return busy > 0 || fleet.changing;
}

/* ---- after healing */

static void *run_task (void *task)
{
    struct sim_client client;
    sim_client_open (&client);
    (*(void (**) (struct sim_client *)) task) (&client);
    maitre_destroy (&client.handle);
    return NULL;
}

void operator_run (void (*task) (struct sim_client *client))
{
    os_call (fleet.clients, run_task, &task);
}

static bool writes (struct sim_client *client, uint32_t shard)
{
    struct id id = sim_client_new_id (shard);
    if (shard == 0)
        return sim_client_call (client, METHOD_NUMBER_CLUSTER_NOTE_BACKUP, &(struct note_backup_request){0}, 0, &id) !=
               NULL;
    return sim_client_call (client, METHOD_NUMBER_CALL_OUTCOME,
               &(struct outcome_request){.request_id = sim_client_new_id (shard)}, 0, &id) != NULL;
}

static void require_write (struct sim_client *client, uint32_t shard)
{
    for (uint64_t since_us = simulation.now_us; !writes (client, shard); os_sleep (100 * SIM_MS)) {
        if (sim_has (SIM_CLOCK | SIM_CLOCKS) && strncmp (client->answer.reason, "REQUEST_", strlen ("REQUEST_")) == 0)
            break; /* its log time is wrong, as the clocks were */
        if (simulation.now_us > since_us + WRITE_US)
            sim_fail ("shard %u takes no writes: %s %s", shard, client->answer.reason, client->answer.message);
    }
}

static uint32_t next_sample (uint32_t shard)
{
    return shard + (shard < fleet.busy_shards ? 1 : 20);
}

void operator_require_writes (struct sim_client *client)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard = next_sample (shard))
        require_write (client, shard);
}

static bool has_running_voter (uint32_t shard)
{
    const struct raft_configuration *members = &history_of (shard)->members;
    for (uint32_t i = 0; i < members->count; i++)
        if ((members->members[i].roles & RAFT_VOTER) != 0 && !fleet.nodes[members->members[i].node].held_down)
            return true;
    return false;
}

void operator_require_writes_with_voters (struct sim_client *client)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard = next_sample (shard))
        if (has_running_voter (shard))
            require_write (client, shard);
}

static uint32_t sound_node (uint32_t shard)
{
    FOR_EACH_NODE (node)
        if (node->number != fleet.victim && node->replicas[shard] != NULL && history_matches (node->replicas[shard]))
            return node->number;
    return operator_leader_of (shard);
}

static bool has_found_wrong_rows (const struct fleet_node *node)
{
    bool found = node->engine != NULL && node->engine->upkeep.self_check.has_restarted;
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        found = found || (node->replicas[shard] != NULL && node->replicas[shard]->replica->was_corrupt);
    return found;
}

static bool status_names_victim (struct sim_client *client)
{
    const struct status_reply *status =
        sim_client_call (client, METHOD_NUMBER_CLUSTER_STATUS, &(struct status_request){0}, 0, NULL);
    for (size_t i = 0; status != NULL && i < status->problems_count; i++)
        if (status->problems[i].node == fleet.victim && status->problems[i].machine.len > 0)
            return true;
    return false;
}

void operator_repair (struct sim_client *client)
{
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++) {
        const struct compare_reply *reply = compare_shard (client, shard, 0);
        for (uint64_t since_us = simulation.now_us; reply == NULL || reply->outcome != COMPARE_OUTCOME_EQUAL;) {
            if (simulation.now_us > since_us + REPAIR_US)
                sim_fail ("shard %u: its replicas do not become equal", shard);
            os_sleep (500 * SIM_MS);
            reply = compare_shard (client, shard, fleet.rows_differ && reply != NULL ? sound_node (shard) : 0);
        }
    }
    uint64_t since_us = simulation.now_us;
    for (; has_found_wrong_rows (&fleet.nodes[fleet.victim]) && !status_names_victim (client); os_sleep (500 * SIM_MS))
        if (simulation.now_us > since_us + WRITE_US)
            sim_fail ("node %u had wrong rows, and the status does not name its machine", fleet.victim);
}
