/* maitred_sim_scale: counts the messages, bytes and syncs of a booking and of an idle node, in a simulated cluster of any size.
 * The load is that of `scripts/bench scale`, and grows with the cluster.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/generated/catalog.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/placement_hash.h"
#include "test/sim/number.h"
#include "test/sim/workload/client.h"

#define SHARDS_PER_NODE 8
#define CALLERS_PER_CLIENT 64 /* there is a client for every three nodes */
#define BOOKINGS_PER_NODE 300
#define GROUP_NAME_SIZE 16
#define SETTLE_US (8 * SIM_SECOND)
#define IDLE_US (4 * SIM_SECOND)
#define PATIENCE_US (120 * SIM_SECOND)

static const char usage[] = "usage: maitred_sim_scale NODES ring|groups\n";

static uint32_t hashes[FLEET_SHARDS_MAX];
static struct id offers[FLEET_SHARDS_MAX];
static uint64_t started, booked;

struct totals {
    uint64_t messages, bytes, syncs;
};

static struct totals totals_of_nodes (void)
{
    struct totals sum = {0};
    FOR_EACH_NODE (node) {
        const struct os_machine *machine = &os.machines[node->machine];
        sum.messages += machine->messages_sent;
        sum.bytes += machine->bytes_sent;
        sum.syncs += machine->disk.syncs;
    }
    return sum;
}

static void print_since (const char *name, struct totals before, double divisor)
{
    const struct totals now = totals_of_nodes ();
    printf (",\"%s\":{\"messages\":%.2f,\"bytes\":%.0f,\"syncs\":%.2f}", name,
        (double) (now.messages - before.messages) / divisor, (double) (now.bytes - before.bytes) / divisor,
        (double) (now.syncs - before.syncs) / divisor);
}

static void require (struct sim_client *client, uint32_t method, const void *request)
{
    if (sim_client_call (client, method, request, 0, NULL) == NULL)
        sim_fail ("%s fails: %s", method_by_number (method)->name, client->answer.message);
}

/* Names a placement group of that shard, and returns its hash. */
static uint32_t find_group (uint32_t shard, char name[GROUP_NAME_SIZE])
{
    for (unsigned number = 0;; number++) {
        snprintf (name, GROUP_NAME_SIZE, "hall-%u", number);
        const uint32_t hash = placement_hash_group (bytes_text (name));
        if (placement_shard (hash, fleet.busy_shards) == shard)
            return hash;
    }
}

static struct id new_id (uint32_t shard)
{
    return id_make (os_true_wall_ms (), hashes[shard], sim_random_next (&simulation.random));
}

/* One business with one offer in every shard. */
static void *open_businesses (void *unused)
{
    struct sim_client client;
    sim_client_open (&client);
    for (uint32_t shard = 1; shard < fleet.shards_count; shard++) {
        char group[GROUP_NAME_SIZE];
        hashes[shard] = find_group (shard, group);
        const struct put_provider_request provider = {.provider = new_id (shard),
            .kind = PROVIDER_KIND_HOTEL,
            .name = BYTES_LITERAL ("Hall"),
            .has_group = true,
            .group = bytes_text (group)};
        offers[shard] = new_id (shard);
        require (&client, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &provider);
        require (&client, METHOD_NUMBER_CATALOG_PUT_OFFER,
            &(struct put_offer_request){.offer = offers[shard],
                .provider = provider.provider,
                .kind = OFFER_KIND_SLOT,
                .name = BYTES_LITERAL ("Seat"),
                .currency = BYTES_LITERAL ("GBP"),
                .last_bucket = 99,
                .capacity = 1000000});
    }
    maitre_reply_destroy (&client.reply);
    maitre_destroy (&client.handle);
    return unused;
}

static void start_booking (struct sim_client *client);

static void answered (struct maitre *handle UNUSED, uint64_t call UNUSED, const struct maitre_reply *reply, void *user)
{
    if (reply->status != MAITRE_OK)
        sim_fail ("a booking fails: %s", reply->message);
    booked++;
    start_booking (user);
}

static void start_booking (struct sim_client *client)
{
    const struct principal admin = sim_client_admin ();
    const struct maitre_call_options options = {.token = sim_client_token (&admin)};
    const uint32_t shard = (uint32_t) sim_between (1, fleet.shards_count - 1);
    struct reserve_item item = {.offer = offers[shard], .first = sim_below (100)};
    const struct reserve_create_request request = {
        .reservation = new_id (shard), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    uint8_t body[256];
    uint64_t call;
    size_t len;
    if (started == (uint64_t) BOOKINGS_PER_NODE * fleet.nodes_count)
        return;
    started++;
    if (codec_encode (&reserve_create_request_type, &request, body, sizeof body, &len) != STATUS_OK ||
        maitre_start (client->handle, "reserve.Create", (struct maitre_bytes){body, len}, &options, answered, client,
            &call) != MAITRE_OK)
        sim_fail ("a booking cannot be sent");
}

static void *run_client (void *unused)
{
    struct sim_client client;
    sim_client_open (&client);
    require (&client, METHOD_NUMBER_CLUSTER_RING, &(struct ring_request){0});
    for (unsigned i = 0; i < CALLERS_PER_CLIENT; i++)
        start_booking (&client);
    while (booked < started)
        maitre_process (client.handle, 10);
    return unused;
}

static void await_health (void)
{
    for (const char *obstacle; (obstacle = health_obstacle (0)) != NULL; os_run_for (100 * SIM_MS))
        if (simulation.now_us > PATIENCE_US)
            sim_fail ("the cluster does not start: %s", obstacle);
}

static void count_idle (void)
{
    os_run_for (SETTLE_US);
    const struct totals before = totals_of_nodes ();
    os_run_for (IDLE_US);
    print_since ("idle_node_second", before, fleet.nodes_count * (double) IDLE_US / SIM_SECOND);
}

static void count_bookings (void)
{
    const struct totals before = totals_of_nodes ();
    for (uint32_t i = 0; i < fleet.nodes_count / 3; i++)
        os_thread_new (os_process_new (FLEET_CLIENT_MACHINE, "client"), run_client, NULL);
    while (booked < (uint64_t) BOOKINGS_PER_NODE * fleet.nodes_count)
        os_run_for (SIM_MS);
    print_since ("booking", before, (double) booked);
}

int main (int argc, char **argv)
{
    uint64_t nodes = 0;
    if (argc != 3 || !number_within ("NODES", argv[1], 10, 3, FLEET_NODES_MAX, &nodes) ||
        (strcmp (argv[2], "ring") != 0 && strcmp (argv[2], "groups") != 0)) {
        fputs (usage, stderr);
        return 2;
    }
    sim_begin (&(struct sim_options){.seed = 1, .services = true});
    fleet.nodes_count = (uint32_t) nodes;
    fleet.busy_shards = SHARDS_PER_NODE * fleet.nodes_count;
    fleet.shards_count = fleet.busy_shards + 1;
    fleet.replication = 3;
    fleet.groups = strcmp (argv[2], "groups") == 0;
    fleet_found ();
    await_health ();
    os_call (fleet.clients, open_businesses, NULL);
    printf ("{\"workload\":\"scale-counts\",\"nodes\":%u,\"layout\":\"%s\"", fleet.nodes_count, argv[2]);
    count_idle ();
    count_bookings ();
    puts ("}");
    sim_exit (0);
}
