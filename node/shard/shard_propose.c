/* The only way into a shard's log. The leader runs each command once, on the state that the entries before it will leave,
 * and proposes the rows that it wrote. A command that fails a check never reaches the log, so no entry ever has to be
 * skipped (client/manual/operators/failures.md). */
#include <stdlib.h>

#include "node/services/frame/share/share.h"
#include "node/shard/shard_internal.h"
#include "schemas/generated/log.h"

static_assert (SHARD_SCRATCH_BYTES >= ENTRY_ARENA_BYTES, "an entry is made in the scratch arena");

/* ---- replies */

/* A reply borrows from the scratch arena, which the next step overwrites. */
static void keep_for_turn (struct shard *self, struct services_reply *reply)
{
    reply->reason = output_text (&self->output, reply->reason);
    reply->message = output_text (&self->output, reply->message);
    reply->body = output_copy (&self->output, reply->body);
}

static size_t text_bytes (const char *text)
{
    return text != NULL ? strlen (text) + 1 : 0;
}

struct services_reply *shard_reply_keep (const struct services_reply *reply)
{
    size_t reason_bytes = text_bytes (reply->reason), message_bytes = text_bytes (reply->message);
    struct services_reply *kept = malloc (sizeof *kept + reason_bytes + message_bytes + reply->body.len);
    maitre_assert (kept != NULL);
    char *texts = (char *) (kept + 1);
    *kept = *reply;
    if (reply->reason != NULL)
        kept->reason = memcpy (texts, reply->reason, reason_bytes);
    if (reply->message != NULL)
        kept->message = memcpy (texts + reason_bytes, reply->message, message_bytes);
    if (reply->body.len > 0)
        kept->body.data = memcpy (texts + reason_bytes + message_bytes, reply->body.data, reply->body.len);
    return kept;
}

/* ---- running a command */

/* Before cluster version 3 the log is applied by the old rules, which accept some harmful commands. Returns true, with the
 * refusal, if the checks of version 3 refuse this one. */
static bool screen (struct shard *self, struct bytes payload, uint64_t index, struct services_reply *refusal)
{
    struct services_config config = self->services;
    if (machine_version_known (&config) < RULES_3)
        return false;
    config.screening = true;
    if (shard_guard_execute (self, &config, payload, index, refusal) != STATUS_OK || refusal->status == STATUS_OK)
        return false;
    keep_for_turn (self, refusal);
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

/* Leaves the command's writes in self->writes. The statuses are those of shard_propose. */
static enum status run (struct shard *self, uint64_t version, struct bytes command, const struct shard_call *call,
    struct services_reply *reply)
{
    uint64_t index = self->status.last_index + 1;
    struct services_reply refusal;
    bool harmful = call != NULL && version < RULES_3 && screen (self, command, index, &refusal);
    enum status status = shard_guard_execute (self, &self->services, command, index, reply);
    struct share_check share = {.self = self, .call = call, .refusal = &refusal};
    if (status == STATUS_OK)
        keep_for_turn (self, reply);
    if (status == STATUS_OK && call != NULL && self->shares && !share_is_exempt (&call->principal)) {
        share.succeeded = reply->status == STATUS_OK;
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
            shard_guard_reply (self, call, reply);
        return STATUS_ABORTED;
    }
    if (share.exceeded || (harmful && reply->status == STATUS_OK)) {
        *reply = refusal;
        return STATUS_ABORTED;
    }
    if (call != NULL && reply->aborts_v2 && version < RULES_3) {
        *reply = (struct services_reply){
            .status = STATUS_UNIMPLEMENTED, .reason = "UPGRADE_PENDING", .message = SERVICES_UPGRADE_PENDING};
        return STATUS_ABORTED;
    }
    return STATUS_OK;
}

/* ---- its entries */

static enum status append (struct shard *self, const struct bytes *payloads, size_t count)
{
    uint64_t last = self->status.last_index, term = self->status.term;
    struct raft_event event = {.type = RAFT_PROPOSE, .payloads = payloads, .payloads_count = count};
    enum status status = shard_raft_step (self, &event);
    maitre_assert (status != STATUS_OK || (self->status.last_index == last + count && self->status.term == term));
    return status;
}

/* False if the rows exceed the limit. */
static bool gather_rows (struct shard *self)
{
    struct bytes key, value;
    buffer_clear (&self->rows);
    for (size_t i = 0; i < self->writes.count && self->rows.len <= COMMAND_ROWS_BYTES_MAX; i++) {
        if (overlay_row_at (&self->writes, i, &key, &value))
            rows_add_put (&self->rows, key, value);
        else
            rows_add_remove (&self->rows, key);
    }
    return self->rows.len <= COMMAND_ROWS_BYTES_MAX;
}

static enum status append_rows (struct shard *self, struct bytes command, struct services_reply *reply)
{
    struct log_entry header;
    struct bytes *payloads;
    if (!gather_rows (self)) {
        *reply = (struct services_reply){.status = STATUS_FAILED_PRECONDITION,
            .reason = "TOO_MANY_CHANGES",
            .message =
                "this call would change more data than one call may; nothing was changed, do it in smaller steps"};
        return STATUS_ABORTED;
    }
    if (state_failed (&self->state))
        return STATUS_UNAVAILABLE;
    arena_reset (self->scratch);
    bool described = entry_describe (command, self->scratch, &header);
    maitre_assert (described);
    header.index = self->status.last_index + 1;
    header.term = self->status.term;
    header.has_news = header.news = reply->news;
    header.has_pays = header.pays = reply->pays;
    size_t count = entry_encode (&header, bytes_of (self->rows.data, self->rows.len), self->part_bytes, &self->entries,
        self->scratch, &payloads);
    return append (self, payloads, count);
}

enum status shard_propose (
    struct shard *self, struct bytes command, const struct shard_call *call, struct services_reply *reply)
{
    /* The state that this command will meet is known once the entries of earlier terms are applied. The first leader of
     * all has only its own no-op before it. */
    if (self->status.role != RAFT_LEADER || !shard_may_serve (self) ||
        (self->applied < self->ready_index && self->ready_index > 1))
        return STATUS_UNAVAILABLE;
    struct services_reply unused;
    if (reply == NULL)
        reply = &unused;
    /* What follows a proposed rise commits only after it, and so belongs to the new version. */
    uint64_t version = self->raise_index != 0 ? services_rules (&self->pending.state) : self->rules;
    enum status status = run (self, version, command, call, reply);
    if (status == STATUS_OK)
        status = version >= RULES_4 ? append_rows (self, command, reply) : append (self, &command, 1);
    buffer_clear (&self->rows);
    buffer_clear (&self->entries);
    if (status != STATUS_OK)
        return status;
    self->parts_discarded = true;
    overlay_merge (&self->writes, &self->pending, self->status.last_index);
    return STATUS_OK;
}
