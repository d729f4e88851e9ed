/* Runs service code so that a bug in it fails one command, and reports the failure
 * (client/manual/operators/failures.md). */
#include <stdio.h>
#include <stdlib.h>

#include "node/services/inventory/avail/avail_index.h"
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
    if (self->search_index != NULL && !(PLANTED (ROWS_INDEX_STALE) && self->status.role != RAFT_LEADER))
        avail_index_changed (self->search_index, key);
    if (self->find_index != NULL)
        find_index_changed (self->find_index, self->shard, key);
    shard_budget_row_changes (self, key);
    shard_compare_row_changes (self, key);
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
    buffer_close (&self->rows);
    buffer_close (&self->entries);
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
        machine_read (lookup->input, &self->writes.state, self->scratch, lookup->reply);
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
    machine_prepare (&self->services, &self->writes.state, call->method, &call->principal, &call->request_id,
        call->body, self->scratch, lookup->prepare, lookup->logged_body, lookup->reply);
}

bool shard_guard_prepare (struct shard *self, const struct shard_call *call, struct services_prepare *prepare,
    struct bytes *logged_body, struct services_reply *reply)
{
    struct lookup lookup = {.self = self, .call = call, .reply = reply, .prepare = prepare, .logged_body = logged_body};
    return run_lookup (&lookup, run_prepare);
}

/* ---- commands and log entries */

struct execution {
    struct shard *self;
    const struct services_config *config;
    struct committed_entry entry;
    struct services_reply *reply;
    struct entry_effects *effects;
    enum status status;
};

static enum status run_execution (struct execution *run, enum shard_stage stage, void (*function) (void *argument))
{
    const size_t size = run->self->scratch->size;
    arena_reset (run->self->scratch);
    if (shard_guard_try (run->self, stage, function, run))
        return run->status;
    run->self->scratch->size = size; /* a command keeps notes at the arena's end, and gives that back only if it ends */
    return meter_is_cause (&run->self->cause) ? STATUS_CANCELLED : STATUS_INTERNAL;
}

static void run_command (void *argument)
{
    struct execution *run = argument;
    struct shard *self = run->self;
    if (!self->parts_discarded)
        entry_discard_parts (&self->writes.state);
    run->status = machine_execute (
        run->config, &self->writes.state, run->entry.payload, run->entry.index, self->scratch, run->reply);
}

enum status shard_guard_execute (struct shard *self, const struct services_config *config, struct bytes payload,
    uint64_t index, struct services_reply *reply)
{
    struct execution run = {
        .self = self, .config = config, .entry = {.index = index, .payload = payload}, .reply = reply};
    return run_execution (&run, SHARD_STAGE_TRIAL, run_command);
}

static void run_entry (void *argument)
{
    struct execution *run = argument;
    struct shard *self = run->self;
    run->status =
        machine_apply (&self->services, &self->writes.state, &run->entry, self->scratch, &self->rows, run->effects);
}

enum status shard_guard_apply (struct shard *self, const struct raft_entry *entry, struct entry_effects *effects)
{
    struct execution run = {.self = self,
        .entry = {.index = entry->index, .term = entry->term, .payload = entry->payload},
        .effects = effects};
    enum status status = run_execution (&run, SHARD_STAGE_APPLY, run_entry);
    /* The wrong row of a corrupt replica may be the one that says how entries are to be read. */
    if (self->trust == SHARD_CORRUPT && status != STATUS_OK && status != STATUS_INTERNAL)
        status = STATUS_ABORTED;
    /* The leader may be the one that differs. Halting would then stop all its followers' nodes, with their other shards. */
    if (status == STATUS_ABORTED)
        self->cause = (struct guard_failure){"a stored row differs from the leader's", __FILE__, __LINE__};
    return status;
}
