#include "test/sim/sim_budgets.h"

#include <stdlib.h>

#include "test/support/reply_hash.h"
#include "test/support/rules_in_force.h"

#define EXPECTED_MAX 64
#define STEPS_MAX 2000

struct sim_budgets {
    struct call_queue *reads, *writes;
    struct expected {
        uint64_t token, index, reply;
    } expected[EXPECTED_MAX];
};

void sim_budgets_open (struct sim_shard *self, struct shard_config *config)
{
    if (self->sim->options.seed % 3 != 1 || self->sim->options.driver != NULL) /* a scenario has only its own faults */
        return;
    const struct call_budgets budgets = {.first = 300, .slice = 500, .turn = 1500, .total = call_budgets_read.total};
    self->budgets = calloc (1, sizeof *self->budgets);
    maitre_assert (self->budgets != NULL);
    config->read_queue = self->budgets->reads = call_queue_new (&budgets);
    config->write_queue = self->budgets->writes = call_queue_new (&(struct call_budgets){.first = 2 * METER_US});
}

void sim_budgets_close (struct sim_shard *self)
{
    if (self->budgets == NULL)
        return;
    call_queue_destroy (&self->budgets->reads);
    call_queue_destroy (&self->budgets->writes);
    free (self->budgets);
}

bool sim_budgets_are_due (const struct sim_shard *self)
{
    return self->budgets != NULL && self->budgets->reads->count + self->budgets->writes->count > 0;
}

static uint64_t reply_without_pause (struct shard *core, const struct read_input *input)
{
    struct overlay buffer;
    struct services_reply reply;
    overlay_init (&buffer, &core->state);
    arena_reset (core->scratch);
    machine_read (input, &buffer.state, core->scratch, &reply);
    overlay_close (&buffer);
    return reply_hash (&reply);
}

static void step (struct sim_shard *self, struct call_queue *queue, uint64_t now_ms)
{
    struct queued_call *call = call_queue_next (queue, now_ms);
    const struct method *method = call->call.method;
    struct expected *expected = &self->budgets->expected[call->call.token % EXPECTED_MAX];
    bool begins = call->read == NULL, is_known = !begins && !call->dropped && expected->token == call->call.token;
    sim_shard_step (self->replica, (struct shard_event){.type = SHARD_EVENT_QUEUED, .queued = call}, now_ms);
    if (queue->current != NULL && begins && call->read != NULL)
        *expected = (struct expected){
            call->call.token, self->core->applied, reply_without_pause (self->core, &call->read->input)};
    /* A read that has just ended is the queue's spare one. */
    if (queue->current == NULL && is_known && !queue->spare->failed &&
        reply_hash (&queue->spare->reply) != expected->reply)
        sim_fail (self->sim, "shard %u: %s began at index %lu, and answers from another state", self->replica->shard,
            method->name, (unsigned long) expected->index);
}

void sim_budgets_run (struct sim_shard *self, uint64_t now_ms)
{
    if (self->budgets == NULL)
        return;
    struct call_queue *queues[] = {self->budgets->reads, self->budgets->writes};
    for (size_t i = 0; i < 2; i++) {
        uint64_t steps = !self->sim->chaos || sim_chance (self->sim, 8) ? STEPS_MAX : sim_between (self->sim, 0, 2);
        for (; steps > 0 && queues[i]->count > 0; steps--)
            step (self, queues[i], now_ms);
        queues[i]->allowance = !self->sim->chaos || sim_chance (self->sim, 2) ? METER_MS : 0;
    }
}
