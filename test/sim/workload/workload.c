/* The threads of the clients, which carry the attempts of sim_work.h through libmaitre. */
#include <maitre_batch.h>

#include "test/sim/workload/sim_work.h"
#include "test/sim/workload/operator.h"
#include "test/sim/workload/searches.h"

#define CLIENTS_MAX 6
#define SEARCHERS 3

static bool paused;

static void answered (
    struct maitre *handle UNUSED, uint64_t call UNUSED, const struct maitre_reply *reply, void *attempt)
{
    struct sim_answer answer = sim_client_answer (reply);
    work_of ()->attempts[(uintptr_t) attempt - 1].reply = (struct maitre_reply){.status = reply->status,
        .maybe_applied = reply->maybe_applied,
        .attempts = reply->attempts,
        .node = reply->node};
    work_answered ((uintptr_t) attempt, &answer);
}

/* Some reads carry the request id of the latest write, as the gateway's do, whether or not they arrive with it. */
static const struct id *request_id_for (const struct work_request *request)
{
    static struct id latest[FLEET_SHARDS_MAX];
    if (!work_is_read (request->act))
        latest[request->shard] = request->id;
    return work_method (request->act)->class == METHOD_READ && sim_chance (2) ? &latest[request->shard] : &request->id;
}

uint64_t workload_send (struct sim_client *client, size_t place, uint32_t node)
{
    uint64_t attempt = work_attempt_new (place), call = 0;
    struct bytes body = work_attempt_body (attempt);
    const struct work_request *request = &work_of ()->requests[place - 1];
    struct maitre_call_options options = sim_client_options (&request->who, request_id_for (request));
    options.node = node;
    options.attempts_max = node != 0;
    if (maitre_start (client->handle, work_method (request->act)->name, (struct maitre_bytes){body.data, body.len},
            &options, answered, (void *) (uintptr_t) attempt, &call) != MAITRE_OK)
        work_answered (attempt, &(struct sim_answer){STATUS_UNAVAILABLE, maitre_error (client->handle)->reason, ""});
    else if (node != 0 && sim_chance (30))
        maitre_cancel (client->handle, call);
    return attempt;
}

void workload_wait (struct sim_client *client, uint64_t duration_us)
{
    for (uint64_t until_us = simulation.now_us + duration_us; simulation.now_us < until_us;)
        maitre_process (client->handle, (int) ((until_us - simulation.now_us + SIM_MS - 1) / SIM_MS));
}

/* Half of the calls are single attempts at any node, so that nodes forward and outcomes stay unknown. */
static void *run_client (void *unused UNUSED)
{
    struct sim_client client;
    sim_client_open (&client);
    for (;; workload_wait (&client, sim_between (2, paused ? 500 : 60) * SIM_MS)) {
        uint64_t count = paused ? 0 : sim_chance (6) ? sim_between (2, WORK_TOGETHER_MAX) : 1;
        uint32_t node = sim_chance (2) ? fleet_any_node ()->number : 0;
        simulation.counts.together += count > 1;
        maitre_batch_begin (client.handle);
        while (count-- > 0)
            if (sim_has (SIM_ALL_CALLS))
                all_calls_send (&client, node);
            else
                workload_send (
                    &client, work_choose (sim_chance (30) ? 0 : (uint32_t) sim_between (1, fleet.busy_shards)), node);
        maitre_batch_end (client.handle);
    }
    return NULL;
}

void workload_start (void)
{
    if (sim_has (SIM_ALL_CALLS))
        all_calls_start ();
    for (uint64_t count = sim_between (1, CLIENTS_MAX); count > 0; count--)
        os_thread_new (fleet.clients, run_client, NULL);
    for (int i = 0; i < SEARCHERS && simulation.options.seed % 3 == 0 && !sim_has (SIM_MANY_SHARDS); i++)
        os_thread_new (fleet.clients, searches_run, &paused);
}

void workload_pause (bool pauses)
{
    paused = pauses;
}

void workload_verify (void)
{
    if (sim_has (SIM_ALL_CALLS)) {
        if (!sim_has (SIM_CLOCK | SIM_CLOCKS))
            operator_run (all_calls_end_business);
        return;
    }
    work_across_final ();
    work_places_final ();
    work_money_final ();
    work_tasks_final ();
    work_things_final ();
}
