/* Runs service code so that a bug in it fails one command, and reports the failure (node/failures.md). */
#include <stdio.h>
#include <stdlib.h>

#include "node/services/avail/avail_index.h"
#include "node/shard/shard_internal.h"

#define MESSAGE_BYTES 320

static void probe (void *context)
{
    struct shard *self = context;
    self->probe (self->probe_context, self->stage);
}

static void row_changes (void *context, struct bytes key)
{
    struct shard *self = context;
    if (self->search_index != NULL)
        avail_index_changed (self->search_index, key);
    shard_budget_row_changes (self, key);
}

void shard_guard_init (struct shard *self, const struct shard_config *config)
{
    overlay_init (&self->pending, &self->state);
    overlay_init (&self->writes, &self->state);
    self->probe = config->probe;
    self->probe_context = config->probe_context;
    self->writes.probe = config->probe != NULL ? probe : NULL;
    self->writes.probe_context = self;
    self->writes.committed = row_changes;
    self->writes.committed_context = self;
    self->writes.metered = true;
}

void shard_guard_close (struct shard *self)
{
    overlay_close (&self->writes);
    overlay_close (&self->pending);
    free (self->failures);
}

void shard_guard_report (struct shard *self, enum shard_stage stage, const struct shard_call *call, uint64_t index)
{
    output_reserve (&self->failures, &self->failures_size, self->failures_count + 1, sizeof *self->failures);
    self->failures[self->failures_count++] = (struct shard_failure){.stage = stage,
        .index = index,
        .method = call != NULL ? call->method : NULL,
        .request_id = call != NULL ? call->request_id : (struct id){{0}},
        .cause = self->cause};
}

void shard_guard_begin (struct shard *self, enum shard_stage stage)
{
    overlay_drop (&self->writes, UINT64_MAX);
    self->writes.below = stage == SHARD_STAGE_TRIAL ? &self->pending.state : &self->state;
    self->stage = stage;
}

bool shard_guard_try (struct shard *self, enum shard_stage stage, void (*function) (void *argument), void *argument)
{
    shard_guard_begin (self, stage);
    return guard_run (function, argument, &self->cause);
}

bool shard_guard_task (struct shard *self, void (*function) (void *argument), void *argument)
{
    if (shard_guard_try (self, SHARD_STAGE_TASK, function, argument))
        return true;
    shard_guard_report (self, SHARD_STAGE_TASK, NULL, 0);
    return false;
}

void shard_guard_reply (struct shard *self, const struct shard_call *call, struct services_reply *reply)
{
    char id[2 * ID_SIZE + 1], *message = (char *) output_alloc (&self->output, MESSAGE_BYTES);
    id_format (&call->request_id, id);
    snprintf (message, MESSAGE_BYTES,
        "%s failed because of a bug in maitred, and this attempt changed nothing; give the operator the request id %s",
        call->method->name, id);
    *reply = (struct services_reply){.status = STATUS_INTERNAL, .reason = "SERVICE_FAILED", .message = message};
}

/* ---- what the services do for a call outside the log */

struct lookup {
    struct shard *self;
    const struct shard_call *call;
    struct services_reply *reply;
    const struct read_input *input;
    struct services_prepare *prepare;
    struct bytes *logged_body;
};

static bool run_lookup (struct lookup *lookup, void (*function) (void *argument))
{
    arena_reset (lookup->self->scratch);
    if (shard_guard_try (lookup->self, SHARD_STAGE_READ, function, lookup))
        return true;
    if (meter_is_cause (&lookup->self->cause))
        return false;
    shard_guard_report (lookup->self, SHARD_STAGE_READ, lookup->call, 0);
    shard_guard_reply (lookup->self, lookup->call, lookup->reply);
    if (lookup->prepare != NULL)
        lookup->prepare->kind = SERVICES_PREPARE_DONE;
    return true;
}

static void run_read (void *argument)
{
    const struct lookup *lookup = argument;
    struct shard *self = lookup->self;
    if (lookup->call->method->number == METHOD_NUMBER_AVAIL_SEARCH)
        shard_search_read (self, lookup->call, lookup->input->time_ms, lookup->reply);
    else
        long_read_execute (lookup->input, &self->writes.state, self->scratch, lookup->reply);
}

bool shard_guard_read (
    struct shard *self, const struct shard_call *call, const struct read_input *input, struct services_reply *reply)
{
    struct lookup lookup = {.self = self, .call = call, .reply = reply, .input = input};
    return run_lookup (&lookup, run_read);
}

static void run_prepare (void *argument)
{
    const struct lookup *lookup = argument;
    const struct shard_call *call = lookup->call;
    struct shard *self = lookup->self;
    services_prepare (&self->services, &self->writes.state, call->method, &call->principal, &call->request_id,
        call->body, self->scratch, lookup->prepare, lookup->logged_body, lookup->reply);
}

bool shard_guard_prepare (struct shard *self, const struct shard_call *call, struct services_prepare *prepare,
    struct bytes *logged_body, struct services_reply *reply)
{
    struct lookup lookup = {.self = self, .call = call, .reply = reply, .prepare = prepare, .logged_body = logged_body};
    return run_lookup (&lookup, run_prepare);
}

/* ---- log entries */

struct execution {
    struct shard *self;
    const struct services_config *config;
    struct bytes payload;
    uint64_t index;
    struct services_reply *reply;
    enum status status;
};

static void run_entry (void *argument)
{
    struct execution *run = argument;
    run->status = services_apply (
        run->config, &run->self->writes.state, run->payload, run->index, run->self->scratch, run->reply);
}

enum status shard_guard_execute (struct shard *self, enum shard_stage stage, const struct services_config *config,
    struct bytes payload, uint64_t index, struct services_reply *reply)
{
    struct execution run = {.self = self, .config = config, .payload = payload, .index = index, .reply = reply};
    arena_reset (self->scratch);
    if (shard_guard_try (self, stage, run_entry, &run))
        return run.status;
    return meter_is_cause (&self->cause) ? STATUS_CANCELLED : STATUS_INTERNAL;
}
