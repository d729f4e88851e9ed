/* The clients of a scenario. They send the requests of the simulator's workload, whose checks see every answer. Each has
 * one write at a time, which libmaitre retries, so that their gaps are those of the cluster.
 */
#include "test/sim/scenario/scenario.h"

static void close_gap (struct scenario *self, struct scenario_client *client)
{
    if (self->zero_us != 0 && simulation.now_us - client->gap_began_us > self->gap_us) {
        self->gap_us = simulation.now_us - client->gap_began_us;
        self->gap_began_us = client->gap_began_us;
    }
    client->gap_began_us = SCENARIO_NEVER;
}

static void end_write (struct scenario_client *client, const struct work_attempt *attempt, uint64_t began_us)
{
    struct scenario *self = client->scenario;
    const struct maitre_reply *reply = &attempt->reply;
    bool answered = !sim_client_is_outage (&(struct sim_answer){.status = (enum status) reply->status});
    if (answered)
        close_gap (self, client);
    if (self->zero_us == 0)
        return;
    *(answered ? &self->answered : &self->failed) += 1;
    timings_add_call (&self->timings, (struct timings_call){began_us * 1000, simulation.now_us * 1000,
                                          .failed = !answered, .wrote = reply->status == MAITRE_OK});
    if (self->calls_file != NULL)
        fprintf (self->calls_file,
            "{\"t\":%" PRIu64 "000,\"method\":\"%s\",\"latency_us\":%" PRIu64
            ",\"node\":%u,\"attempts\":%u,\"status\":\"%s\","
            "\"write\":true,\"maybe_applied\":%s}\n",
            simulation.now_us, work_method (work_of ()->requests[attempt->request - 1].act)->name,
            simulation.now_us - began_us, reply->node, reply->attempts, maitre_status_name (reply->status),
            reply->maybe_applied ? "true" : "false");
}

/* Nobody waits for reads; they are sent for the workload's checks. */
static void *run_client (void *argument)
{
    struct scenario_client *client = argument;
    const struct scenario *self = client->scenario;
    uint64_t interval_us = SIM_SECOND * self->clients_count / self->pace;
    struct sim_client connection;
    sim_client_open (&connection);
    while (self->end_us == 0) {
        uint64_t began_us = simulation.now_us, next_us = began_us + sim_between (interval_us / 2, interval_us * 3 / 2);
        size_t request = work_choose ((uint32_t) sim_between (1, fleet.busy_shards));
        uint64_t token = workload_send (&connection, request, 0);
        if (!work_is_read (work_of ()->requests[request - 1].act)) {
            client->gap_began_us = sim_min (client->gap_began_us, began_us);
            while (work_of ()->attempts[token - 1].pending)
                maitre_process (connection.handle, -1);
            if (self->end_us == 0)
                end_write (client, &work_of ()->attempts[token - 1], began_us);
        }
        workload_wait (&connection, next_us - sim_min (next_us, simulation.now_us));
    }
    maitre_destroy (&connection.handle);
    return NULL;
}

void scenario_clients_start (struct scenario *self)
{
    for (uint32_t i = 0; i < self->clients_count; i++) {
        self->clients[i] = (struct scenario_client){self, SCENARIO_NEVER};
        os_thread_new (fleet.clients, run_client, &self->clients[i]);
    }
}

bool scenario_clients_waiting (const struct scenario *self, uint64_t since_us)
{
    for (uint32_t i = 0; i < self->clients_count; i++)
        if (self->clients[i].gap_began_us <= since_us)
            return true;
    return false;
}

void scenario_clients_stop (struct scenario *self)
{
    for (uint32_t i = 0; i < self->clients_count; i++)
        if (self->clients[i].gap_began_us != SCENARIO_NEVER)
            close_gap (self, &self->clients[i]);
    self->end_us = simulation.now_us;
}
