/* The only way into a shard's log. The leader first runs each entry on the state that the entries before it will leave, and
 * proposes it only if no check fails. A bug in a service therefore never reaches the log, and no entry ever has to be skipped
 * (node/failures.md). */
#include <stdlib.h>

#include "node/services/share/share.h"
#include "node/shard/shard_internal.h"

/* Before cluster version 3 the log is applied by the old rules, which accept some harmful commands. Returns true, with the
 * refusal, if the checks of version 3 refuse this one. */
static bool screen (struct shard *self, struct bytes payload, uint64_t index, struct services_reply *refusal)
{
    struct services_config config = self->services;
    if (self->rules >= RULES_3 || (config.rules_known != 0 && config.rules_known < RULES_3))
        return false;
    config.screening = true;
    if (shard_guard_execute (self, SHARD_STAGE_TRIAL, &config, payload, index, refusal) != STATUS_OK ||
        refusal->status == STATUS_OK)
        return false;
    refusal->reason = output_text (&self->output, refusal->reason);
    refusal->message = output_text (&self->output, refusal->message);
    refusal->body = output_copy (&self->output, refusal->body);
    return true;
}

struct share_check {
    struct shard *self;
    const struct shard_call *call;
    struct services_reply *refusal;
    bool succeeded, exceeded;
};

/* Service code: it runs in a guard, while the trial's writes are still buffered. */
static void check_share (void *argument)
{
    struct share_check *check = argument;
    struct shard *self = check->self;
    const struct share_trial trial = {.config = &self->services,
        .before = &self->pending.state,
        .after = &self->writes.state,
        .arena = self->scratch,
        .method = check->call->method,
        .principal = check->call->principal,
        .body = check->call->body,
        .succeeded = check->succeeded,
        .now_ms = self->now_ms};
    if (self->ledger == NULL)
        self->ledger = calloc (1, sizeof *self->ledger);
    arena_reset (self->scratch);
    check->exceeded = self->ledger != NULL && !share_admit (self->ledger, &trial, check->refusal);
}

enum status shard_propose (
    struct shard *self, struct bytes payload, const struct shard_call *call, struct services_reply *refusal)
{
    /* The state that this entry will meet is known once the entries of earlier terms are applied. The first leader of all
     * has only its own no-op before it. */
    if (self->status.role != RAFT_LEADER || self->stalled_index != 0 ||
        (self->applied < self->ready_index && self->ready_index > 1))
        return STATUS_UNAVAILABLE;
    uint64_t index = self->status.last_index + 1;
    bool harmful = call != NULL && screen (self, payload, index, refusal);
    struct services_reply reply;
    enum status status = shard_guard_execute (self, SHARD_STAGE_TRIAL, &self->services, payload, index, &reply);
    struct share_check share = {.self = self, .call = call, .refusal = refusal};
    if (status == STATUS_OK && call != NULL && self->shares && !share_is_exempt (&call->principal)) {
        share.succeeded = reply.status == STATUS_OK;
        if (!guard_run (check_share, &share, &self->cause))
            status = meter_is_cause (&self->cause) ? STATUS_CANCELLED : STATUS_INTERNAL;
    }
    if (state_failed (&self->state))
        return STATUS_UNAVAILABLE; /* the end of the turn stops the replica */
    if (status == STATUS_CANCELLED)
        return status;
    if (status != STATUS_OK) {
        if (status != STATUS_INTERNAL)
            self->cause = (struct guard_failure){"stored records contradict each other", __FILE__, __LINE__};
        shard_guard_report (self, SHARD_STAGE_TRIAL, call, 0);
        if (call != NULL)
            shard_guard_reply (self, call, refusal);
        return STATUS_ABORTED;
    }
    if (share.exceeded || (harmful && reply.status == STATUS_OK))
        return STATUS_ABORTED;
    if (call != NULL && reply.aborts_v2 && self->rules < RULES_3) {
        *refusal = (struct services_reply){
            .status = STATUS_UNIMPLEMENTED, .reason = "UPGRADE_PENDING", .message = SERVICES_UPGRADE_PENDING};
        return STATUS_ABORTED;
    }
    struct raft_event event = {.type = RAFT_PROPOSE, .payloads = &payload, .payloads_count = 1};
    status = shard_raft_step (self, &event);
    if (status != STATUS_OK)
        return status;
    maitre_assert (self->raft_effects.proposed_index == index);
    overlay_merge (&self->writes, &self->pending, index);
    return STATUS_OK;
}
