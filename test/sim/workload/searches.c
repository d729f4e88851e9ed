/* Clients that search at any node, often at the same one. Each replica that such a search reads must have all that was committed before it. */
#include "node/services/inventory/avail/avail_search.h"
#include "test/sim/nodes/history.h"
#include "test/sim/workload/client.h"
#include "test/sim/workload/searches.h"

#define RECENT 64
#define WATCHED_SHARDS 64

static uint64_t serial = 1000000000; /* the highest price of the newest search, by which it is recognised */
static uint64_t committed_before[RECENT][WATCHED_SHARDS]; /* by serial */

SIMULATED (bool, avail_search_sources, struct avail_search *search, const struct principal *principal,
    struct avail_source *sources, size_t count, struct arena *arena)
{
    const uint64_t *committed = committed_before[search->request->price_max_minor % RECENT];
    for (size_t i = 0;
         i < count && serial - search->request->price_max_minor < RECENT && fleet.shards_count <= WATCHED_SHARDS; i++) {
        uint32_t shard = sources[i].config->shard;
        uint64_t applied = shard_inside (node_running ()->replicas[shard]->core).applied;
        if (applied < committed[shard])
            sim_fail ("shard %u: a search reads entry %" PRIu64 " on node %u, after %" PRIu64 " was committed (R17)",
                shard, applied, node_running ()->number, committed[shard]);
    }
    return avail_search_sources (search, principal, sources, count, arena);
}

void *searches_run (void *paused)
{
    struct sim_client client;
    sim_client_open (&client);
    for (;; os_sleep (sim_between (1, 100) * SIM_MS)) {
        if (*(const bool *) paused)
            continue;
        serial++;
        for (uint32_t shard = 0; shard < sim_min (fleet.shards_count, WATCHED_SHARDS); shard++)
            committed_before[serial % RECENT][shard] = history_of (shard)->committed;
        struct avail_search_request request = {.from = 20000, .has_price_max_minor = true, .price_max_minor = serial};
        sim_client_call (&client, METHOD_NUMBER_AVAIL_SEARCH, &request,
            sim_chance (4) ? fleet_any_node ()->number
                           : 1 + (uint32_t) (simulation.now_us / SIM_SECOND % fleet.nodes_count),
            NULL);
    }
    return NULL;
}
