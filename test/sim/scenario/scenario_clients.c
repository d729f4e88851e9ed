/* The clients of a scenario. They send the requests of the simulator's workload, whose checks see every answer.
 *
 * The simulator's own clients pick any node and do not wait for an answer, so their gaps would say little about the
 * cluster. These have one write at a time and retry it as libmaitre does, with the time limits of chaos_load.
 */
#include "test/sim/scenario/scenario.h"

#define DEADLINE_US 2500000
#define ATTEMPT_US 400000
#define BACKOFF_US 2000
#define BACKOFF_MAX_US 50000
#define DOUBT_US 2000000 /* so long a client avoids a node that did not answer */

static void close_gap (struct scenario *self, struct scenario_client *client, uint64_t at_us)
{
    if (self->zero_us != 0 && at_us - client->gap_began_us > self->gap_us) {
        self->gap_us = at_us - client->gap_began_us;
        self->gap_began_us = client->gap_began_us;
    }
    client->gap_began_us = SCENARIO_NEVER;
}

static bool is_failure (enum status status)
{
    return status == STATUS_UNAVAILABLE || status == STATUS_DEADLINE_EXCEEDED || status == STATUS_RESOURCE_EXHAUSTED ||
           status == STATUS_CANCELLED || status == STATUS_INTERNAL || status == STATUS_UNKNOWN ||
           status == STATUS_DATA_LOSS;
}

static uint64_t interval_us (const struct scenario *self)
{
    return UINT64_C (1000000) * self->clients_count / self->pace;
}

static void end_write (struct scenario *self, struct scenario_client *client, enum status status, uint64_t at_us)
{
    bool answered = !is_failure (status);
    if (answered)
        close_gap (self, client, at_us);
    if (self->zero_us != 0)
        *(answered ? &self->answered : &self->failed) += 1;
    if (self->zero_us != 0 && self->calls_file != NULL)
        fprintf (self->calls_file,
            "{\"t\":%llu000,\"method\":\"%s\",\"latency_us\":%llu,\"node\":%u,\"attempts\":%u,\"status\":\"%s\","
            "\"write\":true,\"maybe_applied\":%s}\n",
            (unsigned long long) at_us, work_method (work_of (self->sim)->requests[client->request - 1].act)->name,
            (unsigned long long) (at_us - client->began_us), client->node, client->attempts, status_name (status),
            !answered && client->maybe_applied ? "true" : "false");
    client->request = 0;
    client->attempt = 0;
    client->due_us = client->began_us + sim_between (self->sim, interval_us (self) / 2, interval_us (self) * 3 / 2);
}

/* The leader as last reported, or else the next node. NULL: all refuse connections. */
static struct sim_node *choose_node (struct sim *sim, const struct scenario_client *client, uint32_t shard)
{
    uint32_t hint = work_of (sim)->shards[shard].hint;
    if (hint != 0 && sim->nodes[hint].alive && client->doubted_until_us[hint] <= sim->time_us)
        return &sim->nodes[hint];
    for (int doubted = 0; doubted <= 1; doubted++)
        for (uint32_t i = 0; i < sim->nodes_count; i++) {
            struct sim_node *node = &sim->nodes[1 + (client->node + i) % sim->nodes_count];
            if (node->alive && (doubted == 1 || client->doubted_until_us[node->index] <= sim->time_us))
                return node;
        }
    return NULL;
}

/* The token of the attempt; 0: no node is up. */
static uint64_t send_request (struct scenario *self, struct scenario_client *client, size_t request)
{
    struct sim *sim = self->sim;
    uint32_t number = (uint32_t) (client - self->clients);
    struct sim_node *node = choose_node (sim, client, work_of (sim)->requests[request - 1].shard);
    if (node == NULL)
        return 0;
    uint64_t token = work_attempt_new (sim, node, number, request);
    sim_front_send (sim, node, number, &token, 1);
    client->node = node->index;
    return token;
}

static void send_attempt (struct scenario *self, struct scenario_client *client)
{
    client->attempt = send_request (self, client, client->request);
    if (client->attempt == 0)
        return;
    client->attempts++;
    client->leader = self->leaders[work_of (self->sim)->requests[client->request - 1].shard];
    client->due_us = self->sim->time_us + ((uint64_t) ATTEMPT_US << client->timeouts);
}

/* Reads are sent for the workload's checks; nobody waits for them. */
static void begin_call (struct scenario *self, struct scenario_client *client)
{
    struct sim *sim = self->sim;
    size_t request = work_choose (sim, (uint32_t) sim_between (sim, 1, sim->shards_count - 1));
    if (work_is_read (work_of (sim)->requests[request - 1].act)) {
        send_request (self, client, request);
        client->due_us = sim->time_us + interval_us (self);
        return;
    }
    client->request = request;
    client->began_us = sim->time_us;
    client->attempts = client->timeouts = 0;
    client->maybe_applied = false;
    if (client->gap_began_us == SCENARIO_NEVER)
        client->gap_began_us = sim->time_us;
    send_attempt (self, client);
}

/* A real node answers a call that it forwarded as soon as it learns that this leader was replaced (node/calls/calls.h).
 * The simulator's engine does not, so the client stops waiting by itself. */
static bool is_orphaned (const struct scenario *self, const struct scenario_client *client)
{
    const struct sim *sim = self->sim;
    uint32_t node = client->node, leader = self->leaders[sim->work->requests[client->request - 1].shard];
    bool replaced = client->leader != 0 && client->leader != node && leader != 0 && leader != client->leader;
    return replaced && sim->nodes[node].paused_until_us <= sim->time_us && !sim->paths[leader][node].cut &&
           !sim->paths[0][node].cut && !sim->paths[node][0].cut;
}

static void look_at_attempt (struct scenario *self, struct scenario_client *client)
{
    struct sim *sim = self->sim;
    const struct work_attempt *attempt = &work_of (sim)->attempts[client->attempt - 1];
    bool replied = attempt->answered_us != 0;
    bool silent =
        attempt->pending || (!replied && (sim->paths[0][client->node].cut || sim->paths[client->node][0].cut));
    if (replied && !is_failure (attempt->status) && !attempt->maybe_applied) {
        end_write (self, client, attempt->status, attempt->answered_us);
        return;
    }
    silent = silent && !is_orphaned (self, client);
    if (silent && sim->time_us < client->due_us)
        return;
    client->maybe_applied = client->maybe_applied || !replied || attempt->maybe_applied;
    client->attempt = 0;
    if (silent) {
        client->timeouts++;
        client->doubted_until_us[client->node] = sim->time_us + DOUBT_US;
    }
    uint64_t pause_us = client->attempts <= 5 ? (uint64_t) BACKOFF_US << (client->attempts - 1) : BACKOFF_MAX_US;
    client->due_us = sim->time_us + (replied ? sim_between (sim, pause_us / 2, pause_us) : 0);
}

void scenario_clients_tick (struct scenario *self)
{
    uint64_t now_us = self->sim->time_us;
    for (uint32_t number = 1; number <= self->clients_count; number++) {
        struct scenario_client *client = &self->clients[number];
        if (client->attempt != 0)
            look_at_attempt (self, client);
        if (client->request != 0 && now_us >= client->began_us + DEADLINE_US) {
            client->maybe_applied = client->maybe_applied || client->attempt != 0;
            end_write (self, client, STATUS_DEADLINE_EXCEEDED, now_us);
        }
        if (client->attempt != 0 || now_us < client->due_us)
            continue;
        if (client->request == 0)
            begin_call (self, client);
        else
            send_attempt (self, client);
    }
}

bool scenario_clients_waiting (const struct scenario *self, uint64_t since_us)
{
    for (uint32_t number = 1; number <= self->clients_count; number++)
        if (self->clients[number].gap_began_us <= since_us)
            return true;
    return false;
}

void scenario_clients_stop (struct scenario *self)
{
    for (uint32_t number = 1; number <= self->clients_count; number++)
        if (self->clients[number].gap_began_us != SCENARIO_NEVER)
            close_gap (self, &self->clients[number], self->sim->time_us);
}
