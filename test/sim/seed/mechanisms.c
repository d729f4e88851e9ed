#include "test/sim/seed/mechanisms.h"

#include "node/engine/engine_internal.h"
#include "test/sim/workload/operator.h"
#include "test/sim/workload/probe.h"

#define BOOKINGS 6
#define APPLY_US (500 * SIM_MS)   /* a heartbeat, and the 300 ms for which a follower collects entries */
#define TAKEOVER_US (26 * SIM_MS) /* the standby follower steps in after 20 ms */
#define SLOWER_US (14 * SIM_MS)
#define RETURN_US (12 * SIM_SECOND)

static struct fleet_node *node_at (uint32_t shard, uint32_t position)
{
    return &fleet.nodes[history_of (shard)->members.members[position].node];
}

static void require_preferred_leaders (void)
{
    uint64_t until_us = simulation.now_us + fleet_stretch (RETURN_US);
    for (uint32_t shard = 0; shard < fleet.shards_count; os_sleep (10 * SIM_MS)) {
        const struct observed_replica *leader = history_leader (shard);
        if (leader != NULL && raft_configuration_find (&history_of (shard)->members, leader->replica->id)->rank == 0)
            shard++;
        else if (simulation.now_us > until_us)
            sim_fail ("shard %u does not return to its preferred leader", shard);
    }
}

static void require_group_commit (struct sim_client *client, const struct observed_replica *leader)
{
    const uint64_t *batches = &leader->node->engine->core.counters.batches, before = *batches;
    probe_book_together (client, leader->shard, leader->node->number, BOOKINGS, false);
    if (*batches - before >= BOOKINGS)
        sim_fail ("%d bookings that arrive together take %" PRIu64 " syncs", BOOKINGS, *batches - before);
}

static void require_read_behind_write (struct sim_client *client, const struct observed_replica *leader)
{
    uint64_t round = leader->round_sent;
    for (int i = 0; i < BOOKINGS; i++)
        probe_book_together (client, leader->shard, leader->node->number, 1, true);
    if (leader->round_sent - round >= BOOKINGS)
        sim_fail ("shard %u: each read behind a write takes a round of heartbeats", leader->shard);
}

static void require_followers_to_apply (uint32_t shard)
{
    uint64_t committed = history_of (shard)->committed;
    os_sleep (APPLY_US);
    for (uint32_t i = 0; i < history_of (shard)->members.count; i++)
        if (node_at (shard, i)->replicas[shard]->applied < committed)
            sim_fail ("shard %u: node %u is late to apply what is committed", shard, node_at (shard, i)->number);
}

/* R17 */
static void require_local_search (struct sim_client *client, const struct observed_replica *leader)
{
    const struct fleet_node *follower = node_at (leader->shard, node_at (leader->shard, 0) == leader->node);
    uint64_t searches = leader->searches;
    for (int i = 0; i < BOOKINGS; i++, os_sleep (APPLY_US / 2))
        probe_require (client, PROBE_SEARCH, leader->shard, follower->number);
    if (leader->searches - searches >= BOOKINGS)
        sim_fail ("shard %u is idle, and each search of a follower takes a round of heartbeats", leader->shard);
}

static void require_standby (struct sim_client *client, const struct observed_replica *leader)
{
    uint64_t appends = leader->appends_sent, entries = leader->status.last_index;
    for (int i = 0; i < BOOKINGS; i++)
        probe_require (client, PROBE_BOOKING, leader->shard, leader->node->number);
    if (leader->appends_sent - appends >= 2 * (leader->status.last_index - entries))
        sim_fail ("shard %u: no follower of a busy leader stands by", leader->shard);
}

/* This delay is too short to make the follower late with any one entry. */
static void require_slower_follower_to_stand_by (struct sim_client *client, const struct observed_replica *leader)
{
    for (uint32_t i = 0; i < history_of (leader->shard)->members.count; i++) {
        uint32_t slow = 0;
        if (node_at (leader->shard, i) == leader->node)
            continue;
        fleet_disk (node_at (leader->shard, i))->sync_delay_us = SLOWER_US;
        for (int k = 0; k < 16 * BOOKINGS; k++, os_sleep (SLOWER_US + SIM_MS))
            slow += probe_require (client, PROBE_BOOKING, leader->shard, leader->node->number) >= SLOWER_US &&
                    k >= 14 * BOOKINGS;
        fleet_disk (node_at (leader->shard, i))->sync_delay_us = 0;
        if (slow >= BOOKINGS)
            sim_fail ("shard %u: bookings keep waiting for the slower follower", leader->shard);
    }
}

static void require_any_follower_to_suffice (struct sim_client *client, const struct observed_replica *leader)
{
    for (uint32_t i = 0; i < history_of (leader->shard)->members.count; i++) {
        if (node_at (leader->shard, i) == leader->node)
            continue;
        node_pause (node_at (leader->shard, i), 3 * TAKEOVER_US);
        uint64_t took_us = sim_chance (2) ? probe_book_steadily (client, leader->shard, leader->node->number)
                                          : probe_require (client, PROBE_BOOKING, leader->shard, leader->node->number);
        if (took_us > TAKEOVER_US)
            sim_fail ("shard %u: a booking waits %" PRIu64 " us for one paused follower", leader->shard, took_us);
        os_sleep (APPLY_US);
    }
}

static void require_write_back (const struct observed_replica *leader)
{
    uint64_t applied = leader->applied, until_us = simulation.now_us + (2 * fleet.limits.flush_ms + 1000) * SIM_MS;
    for (; leader->replica->written < applied; os_sleep (50 * SIM_MS))
        if (simulation.now_us > until_us)
            sim_fail ("shard %u is not written back", leader->shard);
}

/* P6: a planned stop hands over, and after a kill the other nodes hold calls until the election is over. */
static void require_quick_succession (struct sim_client *client, uint32_t shard)
{
    struct fleet_node *leader = history_leader (shard)->node, *other = node_at (shard, node_at (shard, 0) == leader);
    if (sim_chance (2) || fleet.election_timeout_ms > ELECTION_TIMEOUT_MS_DEFAULT) {
        node_stop (leader);
        os_sleep (20 * SIM_MS);
        if (leader->replicas[shard] != NULL && leader->replicas[shard]->status.role == RAFT_LEADER)
            sim_fail ("shard %u: node %u is stopping, and keeps the leadership", shard, leader->number);
    } else {
        node_kill (leader);
        os_sleep (SIM_MS / 2);
    }
    probe_require (client, PROBE_BOOKING, shard, other->number);
    if (client->reply->attempts > 1)
        sim_fail (
            "shard %u: a booking needs %u attempts while a new leader is elected", shard, client->reply->attempts);
    require_preferred_leaders ();
}

static void switch_down (struct sim_client *client, uint32_t node, uint64_t for_ms, uint32_t through)
{
    if (sim_client_call (client, METHOD_NUMBER_CLUSTER_SET_DOWN,
            &(struct set_down_request){.node = node, .for_ms = for_ms}, through, NULL) == NULL)
        sim_fail ("node %u cannot be switched: %s", node, client->answer.reason);
}

static void require_obstacle_to_outweigh_delay (struct sim_client *client, uint32_t shard)
{
    uint32_t down = node_at (shard, (uint32_t) sim_below (history_of (shard)->members.count))->number,
             other = down % fleet.nodes_count + 1;
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = node->number != down ? 2 * SLOWER_US : 0;
    switch_down (client, down, 60000, other);
    os_sleep (SIM_SECOND);
    uint64_t term = history_leader (shard) != NULL ? history_leader (shard)->status.term : 0;
    for (int i = 0; i < 2 * BOOKINGS; i++, os_sleep (APPLY_US))
        probe_require (client, PROBE_BOOKING, shard, other);
    const struct observed_replica *leader = history_leader (shard);
    if (leader == NULL || leader->status.term != term || leader->node->number == down)
        sim_fail ("shard %u has no steady leader elsewhere while node %u is switched down", shard, down);
    switch_down (client, down, 0, other);
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = 0;
}

/* A node without a replica of the booked shard may write nothing, and so passes for quick in the other shards. */
static uint64_t sum_of_terms (uint32_t booked)
{
    const bool all_write = history_of (booked)->members.count == fleet.nodes_count;
    uint64_t sum = 0;
    for (uint32_t shard = 0; shard < fleet.shards_count; shard++)
        if ((all_write || shard == booked) && history_leader (shard) != NULL)
            sum += history_leader (shard)->status.term;
    return sum;
}

/* Each node writes the record of keys several times, and the secret. */
static void rotate_secret (struct sim_client *client, uint32_t shard, uint64_t sync_us)
{
    const struct change_keys_request request = {.word = KEY_WORD_RENEW_SECRET, .has_secret = true, .secret = 2};
    const uint64_t until_us = simulation.now_us + 40 * sync_us;
    if (sim_client_insist (client, METHOD_NUMBER_CLUSTER_CHANGE_KEYS, &request) == NULL)
        sim_fail ("the secret cannot be rotated on slow disks: %s", client->answer.message);
    FOR_EACH_NODE (node)
        while (node->engine->membership.keyring.record.signs != request.secret) {
            probe_require (client, PROBE_BOOKING, shard, fleet_any_node ()->number);
            if (simulation.now_us > until_us)
                sim_fail ("node %u does not sign with the new secret", node->number);
        }
}

void mechanisms_slow_all_disks (struct sim_client *client, uint32_t shard, uint64_t sync_us)
{
    const uint64_t terms = sum_of_terms (shard);
    const uint32_t deadline_ms = client->deadline_ms;
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = sync_us - sim_below (sync_us / 10);
    client->deadline_ms = (uint32_t) (6 * sync_us / SIM_MS);
    for (int i = 0; i < BOOKINGS; i++) {
        if (i == BOOKINGS / 2 && fleet.curve && fleet.nodes[1].engine->core.rules >= RULES_2)
            rotate_secret (client, shard, sync_us);
        probe_require (client, PROBE_BOOKING, shard, fleet_any_node ()->number);
        if (sum_of_terms (shard) != terms)
            sim_fail ("a shard loses its leader when all disks become slow together");
    }
    client->deadline_ms = deadline_ms;
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = 0;
}

/* A thread does the syncs, so the node goes on sending heartbeats while its disk hangs. */
static void require_hung_disk_to_be_left (struct sim_client *client, uint32_t shard)
{
    struct fleet_node *hung = history_leader (shard)->node;
    const uint64_t usual_us = sim_chance (2) ? 2 * SLOWER_US : 0;
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = usual_us;
    for (int i = 0; i < 2 * BOOKINGS; i++)
        probe_require (client, PROBE_BOOKING, shard, hung->number);
    uint64_t until_us = simulation.now_us + fleet_stretch (2 * SIM_SECOND);
    fleet_disk (hung)->sync_delay_us = fleet_stretch (3 * SIM_SECOND);
    probe_call (client, PROBE_BOOKING, shard, hung->number % fleet.nodes_count + 1);
    while (simulation.now_us <= until_us && (history_leader (shard) == NULL || history_leader (shard)->node == hung))
        os_sleep (10 * SIM_MS);
    if (simulation.now_us > until_us)
        sim_fail ("shard %u waits for the hung disk of node %u", shard, hung->number);
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = 0;
}

static struct create_api_key_request new_api_key (void)
{
    return (struct create_api_key_request){
        .key = sim_client_new_id (0), .name = BYTES_LITERAL ("key"), .roles = ROLE_ADMIN};
}

/* Returns how many nodes have refused the client's key. */
static uint32_t try_revoked_key (struct sim_client *client)
{
    uint32_t refusals = 0;
    FOR_EACH_NODE (node) {
        const struct create_api_key_request request = new_api_key ();
        if (node->engine == NULL)
            continue;
        if (sim_client_call (client, METHOD_NUMBER_AUTH_CREATE_API_KEY, &request, node->number, NULL) != NULL)
            sim_fail ("after its start, node %u lets a revoked API key create another", node->number);
        refusals += sim_client_refused (&client->answer, "TOKEN_REVOKED");
    }
    return refusals;
}

void mechanisms_revoke_and_restart (struct sim_client *client, uint64_t sync_us)
{
    const struct create_api_key_request made = new_api_key ();
    if (sim_client_insist (client, METHOD_NUMBER_AUTH_CREATE_API_KEY, &made) == NULL ||
        !sim_client_insist (
            client, METHOD_NUMBER_AUTH_REVOKE_API_KEY, &(struct revoke_api_key_request){.key = made.key}))
        sim_fail ("an API key cannot be made and revoked: %s", client->answer.message);
    FOR_EACH_NODE (node) {
        fleet_disk (node)->sync_delay_us = sync_us;
        node->held_down = node->number > 1;
        node_power_off (node);
    }
    os_sleep (fleet_stretch (5 * SIM_SECOND) + 30 * sync_us); /* the first node gives up waiting */
    FOR_EACH_NODE (node)
        if (node->held_down) {
            node->held_down = false;
            node_start_later (node);
        }
    const uint64_t until_us = simulation.now_us + fleet_stretch (RETURN_US) + 60 * sync_us;
    for (client->api_key = &made.key; try_revoked_key (client) < fleet.nodes_count; os_sleep (10 * SIM_MS))
        if (simulation.now_us > until_us)
            sim_fail ("some node does not refuse a revoked API key: %s", client->answer.message);
    client->api_key = NULL;
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_delay_us = 0;
}

/* The leader's entries reach nobody, and it learns of its successor while the calls still wait. */
static void depose_during_calls (struct sim_client *client, uint32_t shard)
{
    struct observed_replica *leader = history_leader (shard);
    fleet.muted = (struct fleet_muted){shard, leader->replica->id, leader->status.term};
    probe_book_together (client, shard, leader->node->number, 1, true);
    fleet.muted.replica = 0;
}

static void check (struct sim_client *client)
{
    uint32_t shard = (uint32_t) sim_between (1, probe_shards ());
    bool has_three = history_of (shard)->members.count == 3;
    require_preferred_leaders ();
    const struct observed_replica *leader = history_leader (shard);
    FOR_EACH_NODE (node) /* a new client first fetches the map, from any node */
        probe_require (client, PROBE_BOOKING, shard, node->number);
    if (has_three && fleet.always_busy)
        require_standby (client, leader);
    require_any_follower_to_suffice (client, leader);
    require_group_commit (client, leader);
    require_read_behind_write (client, leader);
    require_followers_to_apply (shard);
    if (has_three)
        require_local_search (client, leader);
    for (enum probe_call call = 0; call < PROBE_CALLS; call++)
        probe_require_latency (client, call, shard, fleet_any_node ()->number, 0);
    if (fleet.limits.flush_ms != 0)
        require_write_back (leader);
    if (has_three && fleet.always_busy)
        require_slower_follower_to_stand_by (client, leader);
    require_quick_succession (client, shard);
    if (sim_chance (4))
        mechanisms_slow_all_disks (client, shard, fleet_stretch (sim_between (600, 1500) * SIM_MS));
    else if (sim_chance (3))
        require_obstacle_to_outweigh_delay (client, shard);
    else if (sim_chance (2))
        require_hung_disk_to_be_left (client, shard);
    else
        depose_during_calls (client, shard);
    if (sim_chance (4))
        mechanisms_revoke_and_restart (client, sim_chance (2) ? 0 : sim_below (300 * SIM_MS));
}

void mechanisms_run (void)
{
    uint64_t preempt_one_in = os.preempt_one_in;
    os.preempt_one_in = 0;
    operator_run (check);
    os.preempt_one_in = preempt_one_in;
}
