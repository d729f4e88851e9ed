/* From a call to its reply: which calls wait, for what, and who is told when the leadership is gone. */
#include <stdlib.h>

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/booking/txn/txn.h"
#include "node/shard/shard_internal.h"
#include "schemas/runtime/witness.h"

/* ---- replies ---- */

static struct shard_reply *reply_add (struct shard *self, uint64_t token)
{
    output_reserve (&self->replies, &self->replies_size, self->replies_count + 1, sizeof *self->replies);
    maitre_assert (self->replies_count < self->replies_size);
    struct shard_reply *reply = &self->replies[self->replies_count++];
    *reply = (struct shard_reply){.token = token, .leader_node = self->status.leader_node};
    return reply;
}

/* The reply borrows from the scratch arena, which the next call overwrites: keep what it points to. */
void shard_calls_reply (struct shard *self, uint64_t token, const struct services_reply *from)
{
    struct shard_reply *reply = reply_add (self, token);
    reply->reply = *from;
    reply->reply.reason = output_text (&self->output, from->reason);
    reply->reply.message = output_text (&self->output, from->message);
    reply->reply.body = output_copy (&self->output, from->body);
}

static void reply_refuse (
    struct shard *self, uint64_t token, enum status status, const char *reason, const char *message, bool maybe_applied)
{
    struct shard_reply *reply = reply_add (self, token);
    reply->reply = (struct services_reply){.status = status, .reason = reason, .message = message};
    reply->maybe_applied = maybe_applied;
}

void shard_calls_refuse (struct shard *self, uint64_t token, enum status status, const char *reason,
    const char *message, uint32_t retry_after_ms)
{
    reply_refuse (self, token, status, reason, message, false);
    self->replies[self->replies_count - 1].reply.retry_after_ms = retry_after_ms;
}

void shard_calls_refuse_not_leader (struct shard *self, uint64_t token)
{
    reply_refuse (self, token, STATUS_UNAVAILABLE, "NOT_LEADER",
        "this node does not lead the shard; send the same request id to the node that the reply names, or again here",
        false);
}

static void refuse_too_large (struct shard *self, uint64_t token)
{
    reply_refuse (self, token, STATUS_INVALID_ARGUMENT, "TOO_LARGE",
        "the request is larger than a log entry may be; send a smaller one", false);
}

static void refuse_full (struct shard *self, uint64_t token)
{
    reply_refuse (self, token, STATUS_RESOURCE_EXHAUSTED, "SHARD_BUSY",
        "too many calls are in flight in this shard; slow down and send the same request id again", false);
    maitre_assert (self->replies_count > 0);
    self->replies[self->replies_count - 1].reply.retry_after_ms = 50;
}

#define STALLED_ADVICE                                                                                                 \
    "; send the same request id again, and if this lasts, the operator should run maitre cluster status"

static void refuse_stalled (struct shard *self, uint64_t token, const char *message)
{
    shard_calls_refuse (self, token, STATUS_UNAVAILABLE, "SHARD_STALLED", message, STALLED_RETRY_MS);
}

/* ---- waiting calls ---- */

uint32_t shard_calls_count (const struct shard *self)
{
    return self->waiting_used + (uint32_t) self->proposed_count - self->txns.proposed;
}

static uint8_t *copy_into (uint8_t *memory, struct bytes *field)
{
    if (field->len != 0)
        memcpy (memory, field->data, field->len);
    field->data = memory;
    return memory + field->len;
}

static size_t call_bytes (const struct shard_call *call)
{
    return call->body.len + call->prepared.len + call->logged_body.len;
}

static bool has_room (const struct shard *self, const struct shard_call *call)
{
    return shard_calls_count (self) < self->calls_max &&
           self->waiting_bytes + call_bytes (call) <= self->waiting_bytes_max;
}

struct waiting_call *shard_calls_wait (struct shard *self, const struct shard_call *call, enum waiting_kind kind)
{
    maitre_assert (kind != WAITING_FREE);
    if (!has_room (self, call) && !(kind == WAITING_PARTS && PLANTED (NODE_HANDOVER_OVERFLOWS))) {
        refuse_full (self, call->token);
        return NULL;
    }
    if (self->waiting_free == 0) {
        size_t old = self->waiting_size;
        output_reserve (&self->waiting, &self->waiting_size, old + 1, sizeof *self->waiting);
        for (size_t i = self->waiting_size; i > old; i--) {
            self->waiting[i - 1] = (struct waiting_call){.next = self->waiting_free};
            self->waiting_free = (uint32_t) i;
        }
    }
    struct waiting_call *waiting = &self->waiting[self->waiting_free - 1];
    maitre_assert (waiting->kind == WAITING_FREE);
    maitre_assert (self->waiting_used < self->waiting_size);
    self->waiting_free = waiting->next;
    self->waiting_used++;
    size_t size = call_bytes (call);
    if (size > waiting->memory_size) {
        waiting->memory = realloc (waiting->memory, size);
        maitre_assert (waiting->memory != NULL);
        waiting->memory_size = size;
    }
    self->waiting_bytes += size;
    maitre_assert (self->waiting_bytes <= self->waiting_bytes_max);
    if (call->deadline_ms != 0 && call->deadline_ms < self->waiting_deadline_ms)
        self->waiting_deadline_ms = call->deadline_ms;
    waiting->kind = kind;
    waiting->next = 0;
    waiting->follows_write = false;
    waiting->call = *call;
    uint8_t *memory = copy_into (waiting->memory, &waiting->call.body);
    memory = copy_into (memory, &waiting->call.prepared);
    memory = copy_into (memory, &waiting->call.logged_body);
    maitre_assert ((size_t) (memory - waiting->memory) == size);
    return waiting;
}

uint32_t shard_calls_number (const struct shard *self, const struct waiting_call *waiting)
{
    maitre_assert (waiting >= self->waiting);
    maitre_assert (waiting < self->waiting + self->waiting_size);
    return (uint32_t) (waiting - self->waiting) + 1;
}

void shard_calls_done (struct shard *self, struct waiting_call *waiting)
{
    maitre_assert (waiting->kind != WAITING_FREE);
    maitre_assert (self->waiting_used > 0);
    maitre_assert (waiting->kind != WAITING_STATE || self->state_waiting > 0);
    maitre_assert (self->waiting_bytes >= call_bytes (&waiting->call));
    self->state_waiting -= waiting->kind == WAITING_STATE;
    self->waiting_bytes -= call_bytes (&waiting->call);
    if (waiting->memory_size > WAITING_MEMORY_KEPT) {
        free (waiting->memory);
        waiting->memory = NULL;
        waiting->memory_size = 0;
    }
    self->txns.count -= waiting->kind == WAITING_PARTS;
    free (waiting->txn);
    waiting->txn = NULL;
    waiting->kind = WAITING_FREE;
    waiting->generation++;
    waiting->next = self->waiting_free;
    self->waiting_free = shard_calls_number (self, waiting);
    self->waiting_used--;
}

/* ---- writes ---- */

bool shard_is_read (const struct method *method)
{
    return method->class == METHOD_READ || method->class == METHOD_SYSTEM_READ || method->class == METHOD_FANOUT;
}

bool shard_ready (const struct shard *self)
{
    return self->status.role == RAFT_LEADER && !self->status.transferring && self->applied >= self->ready_index &&
           shard_may_serve (self) && log_time_ready (&self->log_time, self->wall_median_ms);
}

static void proposed_push (struct shard *self, uint64_t token, uint32_t waiting, const struct services_reply *reply)
{
    maitre_assert (self->status.last_index > self->applied);
    if (self->proposed_count == self->proposed_size) {
        size_t size = self->proposed_size == 0 ? 16 : self->proposed_size * 2;
        struct proposed_call *ring = malloc (size * sizeof *ring);
        maitre_assert (ring != NULL);
        for (size_t i = 0; i < self->proposed_count; i++)
            ring[i] = self->proposed[(self->proposed_first + i) % self->proposed_size];
        free (self->proposed);
        self->proposed = ring;
        self->proposed_size = size;
        self->proposed_first = 0;
    }
    maitre_assert (self->proposed_count < self->proposed_size);
    size_t at = (self->proposed_first + self->proposed_count++) % self->proposed_size;
    self->proposed[at] = (struct proposed_call){.index = self->status.last_index,
        .term = self->status.term,
        .token = token,
        .waiting = waiting,
        .reply = shard_reply_keep (reply)};
}

/* The caller frees its reply. */
static struct proposed_call proposed_pop (struct shard *self)
{
    struct proposed_call first = self->proposed[self->proposed_first];
    self->proposed_first = (self->proposed_first + 1) % self->proposed_size;
    self->proposed_count--;
    return first;
}

bool shard_is_nodes_own (const struct principal *principal)
{
    return id_is_zero (&principal->id) && principal->roles == ROLE_ADMIN;
}

enum status shard_calls_propose (
    struct shard *self, const struct shard_call *call, struct bytes logged_body, uint32_t waiting)
{
    maitre_assert (shard_ready (self));
    size_t size = logged_body.len + call->prepared.len + 256;
    uint8_t *payload = output_alloc (&self->output, size);
    size_t len = 0;
    /* The ids that nodes make cannot confirm the nodes' clocks. */
    bool is_witness = !shard_is_nodes_own (&call->principal) && !witness_is_denied (&call->request_id);
    if (is_witness && !log_time_called (&self->log_time, id_time_ms (&call->request_id), OUTCOMES_AHEAD_MS_MAX,
                          self->now_ms, self->wall_median_ms)) {
        shard_calls_refuse_not_leader (self, call->token); /* soon it is known who is right */
        return STATUS_ABORTED;
    }
    uint64_t time_ms = log_time_stamp (&self->log_time, self->now_ms, self->wall_median_ms);
    enum status status = services_encode_command (
        call->method, &call->principal, &call->request_id, time_ms, logged_body, call->prepared, payload, size, &len);
    if (status != STATUS_OK) {
        refuse_too_large (self, call->token);
        return STATUS_ABORTED;
    }
    maitre_assert (len > 0);
    maitre_assert (len <= size);
    struct services_reply reply;
    status = shard_propose (self, bytes_of (payload, len), call, &reply);
    if (status == STATUS_OK && PLANTED (ROWS_ANSWERED_EARLY) && waiting == 0 && reply.status != STATUS_OK) {
        shard_calls_reply (self, call->token, &reply);
    } else if (status == STATUS_OK) {
        proposed_push (self, call->token, waiting, &reply);
        self->unsent_write.request_id = call->request_id;
        self->unsent_write.index = self->status.last_index;
    }
    if (status == STATUS_OK || status == STATUS_CANCELLED)
        return status;
    if (status == STATUS_ABORTED)
        shard_calls_reply (self, call->token, &reply);
    else if (status == STATUS_RESOURCE_EXHAUSTED)
        refuse_full (self, call->token);
    else if (status == STATUS_INVALID_ARGUMENT)
        refuse_too_large (self, call->token);
    else
        shard_calls_refuse_not_leader (self, call->token);
    return STATUS_ABORTED;
}

/* While it may still be decided here, nobody is told that it was not. */
static bool is_early (struct shard *self, const struct shard_call *call)
{
    struct txn_settle_request request;
    return call->method->number == METHOD_NUMBER_TXN_SETTLE && self->txns.count > 0 && !PLANTED (TXN_SETTLED_EARLY) &&
           codec_decode (&txn_settle_request_type, call->body, CODEC_STRICT, NULL, &request, NULL) == STATUS_OK &&
           shard_txn_is_live (self, &request.whole);
}

bool shard_calls_write (struct shard *self, const struct shard_call *call, uint64_t budget)
{
    maitre_assert (!shard_is_read (call->method));
    if (call->prepared.len != 0) {
        (void) shard_calls_propose (self, call, call->logged_body, 0);
        return true;
    }
    if (is_early (self, call)) {
        shard_calls_refuse (self, call->token, STATUS_ABORTED, "IN_DOUBT", "it is not decided yet; ask again", 20);
        return true;
    }
    struct services_prepare prepare = {.kind = SERVICES_PREPARE_NONE};
    struct services_reply reply = {.status = STATUS_OK};
    struct bytes logged_body = call->body;
    uint64_t mark = meter_begin (budget, NULL, NULL);
    bool fits =
        shard_guard_prepare (self, call, &prepare, &logged_body, &reply) &&
        (prepare.kind != SERVICES_PREPARE_NONE || shard_calls_propose (self, call, logged_body, 0) != STATUS_CANCELLED);
    (void) meter_end (mark);
    if (!fits)
        return false;
    switch (prepare.kind) {
    case SERVICES_PREPARE_NONE:
        return true;
    case SERVICES_PREPARE_PARTS:
        /* Its trial comes when other shards hold their parts, and must not wait then. */
        if (self->write_queue != NULL && budget <= self->write_queue->budgets.first)
            return false;
        shard_txn_begin (self, call, &prepare.whole);
        return true;
    case SERVICES_PREPARE_DONE:
        shard_calls_reply (self, call->token, &reply);
        return true;
    case SERVICES_PREPARE_HASH:
    case SERVICES_PREPARE_VERIFY:
    case SERVICES_PREPARE_CHANGE:
    case SERVICES_PREPARE_REFRESH:
        break;
    }
    maitre_assert (prepare.kind != SERVICES_PREPARE_NONE);
    maitre_assert (prepare.password.len > 0);
    output_reserve (&self->jobs, &self->jobs_size, self->jobs_count + 1, sizeof *self->jobs);
    prepare.password = output_copy (&self->output, prepare.password);
    prepare.hash = output_copy (&self->output, prepare.hash);
    self->jobs[self->jobs_count++] = (struct shard_prepare_job){
        .token = call->token, .prepare = prepare, .logged_body = output_copy (&self->output, logged_body)};
    return true;
}

/* A read that comes right behind a write, with the same request id, is served once that write is applied. It needs no
 * round of its own: the write's entry has not left this node yet, so if it commits, it comes after every entry that was
 * committed before the read arrived. */
static bool follow_write (struct shard *self, const struct shard_call *call)
{
    if (self->unsent_write.index == 0 || id_is_zero (&call->request_id) ||
        !id_equal (&call->request_id, &self->unsent_write.request_id))
        return false;
    struct waiting_call *waiting = shard_calls_wait (self, call, WAITING_STATE);
    if (waiting == NULL)
        return true;
    waiting->index = self->unsent_write.index;
    waiting->follows_write = true;
    self->state_waiting++;
    return true;
}

void shard_calls_start (struct shard *self, const struct shard_call *call)
{
    if (self->status.role != RAFT_LEADER) {
        shard_calls_refuse_not_leader (self, call->token);
        return;
    }
    if (!shard_may_serve (self)) {
        refuse_stalled (self, call->token,
            self->stalled_index != 0 ? "the shard's leader cannot apply a log entry" STALLED_ADVICE
                                     : "the shard's leader has a corrupt replica" STALLED_ADVICE);
        return;
    }
    if (shard_majority_stalled (self) && !shard_is_read (call->method)) {
        refuse_stalled (self, call->token, "most replicas of the shard cannot apply a log entry" STALLED_ADVICE);
        return;
    }
    if (!shard_is_read (call->method)) {
        if (shard_ready (self) && self->ready_first == 0) {
            if (has_room (self, call))
                shard_budget_write (self, call);
            else
                refuse_full (self, call->token);
            return;
        }
        /* A leader of some milliseconds, or one that hands over: soon it is known who decides this. */
        struct waiting_call *waiting = shard_calls_wait (self, call, WAITING_READY);
        if (waiting == NULL)
            return;
        uint32_t number = shard_calls_number (self, waiting);
        if (self->ready_first == 0)
            self->ready_first = number;
        else
            self->waiting[self->ready_last - 1].next = number;
        self->ready_last = number;
        return;
    }
    if (follow_write (self, call))
        return;
    struct waiting_call *waiting = shard_calls_wait (self, call, WAITING_ROUND);
    if (waiting == NULL)
        return;
    uint64_t read_id = ((uint64_t) waiting->generation << 32) | shard_calls_number (self, waiting);
    maitre_assert ((uint32_t) read_id >= 1);
    struct raft_event event = {.type = RAFT_READ, .read_id = read_id, .on_follower = shard_search_asks_position (call)};
    enum status status = shard_raft_step (self, &event);
    if (status == STATUS_OK)
        return;
    waiting = &self->waiting[(uint32_t) read_id - 1];
    maitre_assert (waiting->kind == WAITING_ROUND);
    shard_calls_done (self, waiting);
    if (status == STATUS_RESOURCE_EXHAUSTED)
        refuse_full (self, call->token);
    else
        shard_calls_refuse_not_leader (self, call->token);
}

void shard_calls_release_ready (struct shard *self)
{
    while (self->ready_first != 0 && shard_ready (self)) {
        struct waiting_call *waiting = &self->waiting[self->ready_first - 1];
        maitre_assert (waiting->kind == WAITING_READY);
        self->ready_first = waiting->next;
        if (self->ready_first == 0)
            self->ready_last = 0;
        /* The call gives up its slot first, because it may have to wait again, for other shards. */
        struct shard_call call = waiting->call;
        uint8_t *memory = waiting->memory;
        waiting->memory = NULL;
        waiting->memory_size = 0;
        size_t counted_twice = PLANTED (NODE_HANDOVER_OVERFLOWS) ? call_bytes (&call) : 0;
        shard_calls_done (self, waiting);
        self->waiting_bytes += counted_twice;
        shard_budget_write (self, &call);
        self->waiting_bytes -= counted_twice;
        free (memory);
    }
}

void shard_calls_applied (struct shard *self, uint64_t index, uint64_t term)
{
    maitre_assert (index == self->applied + 1);
    while (self->proposed_count > 0 && self->proposed[self->proposed_first].index <= index) {
        struct proposed_call first = proposed_pop (self);
        bool committed = first.index == index && first.term == term;
        if (first.waiting != 0)
            shard_txn_decided (self, first.waiting, committed ? first.reply : NULL);
        else if (committed)
            shard_calls_reply (self, first.token, first.reply);
        else /* another entry committed in its place: it never will */
            shard_calls_refuse_not_leader (self, first.token);
        free (first.reply);
    }
}

/* ---- deadlines ---- */

/* Takes a call that waits for a ready leader out of the order of arrival. */
static void ready_unlink (struct shard *self, const struct waiting_call *waiting)
{
    maitre_assert (waiting->kind == WAITING_READY);
    maitre_assert (self->ready_first != 0);
    uint32_t number = shard_calls_number (self, waiting), before = 0;
    for (uint32_t at = self->ready_first; at != number; at = self->waiting[at - 1].next) {
        maitre_assert (at != 0); /* it is in the list */
        before = at;
    }
    if (before == 0)
        self->ready_first = waiting->next;
    else
        self->waiting[before - 1].next = waiting->next;
    if (self->ready_last == number)
        self->ready_last = before;
}

void shard_calls_expire (struct shard *self)
{
    if (self->now_ms < self->waiting_deadline_ms)
        return;
    self->waiting_deadline_ms = UINT64_MAX;
    for (size_t i = 0; i < self->waiting_size; i++) {
        struct waiting_call *waiting = &self->waiting[i];
        uint64_t token = waiting->call.token, deadline_ms = waiting->call.deadline_ms;
        if (waiting->kind == WAITING_FREE || deadline_ms == 0)
            continue;
        if (self->now_ms < deadline_ms) {
            if (deadline_ms < self->waiting_deadline_ms)
                self->waiting_deadline_ms = deadline_ms;
            continue;
        }
        if (waiting->kind == WAITING_PARTS && !shard_txn_expire (self, waiting))
            continue;
        if (waiting->kind == WAITING_READY)
            ready_unlink (self, waiting);
        shard_calls_done (self, waiting);
        reply_refuse (self, token, STATUS_DEADLINE_EXCEEDED, "DEADLINE",
            "the shard's leader could not be sure in time; nothing was changed, send the same request id again", false);
    }
    maitre_assert (self->waiting_deadline_ms > self->now_ms);
}

/* ---- the end of a leadership ---- */

void shard_calls_leadership_lost (struct shard *self)
{
    while (self->proposed_count > 0 && !PLANTED (X1_REPLY_OF_ANOTHER)) {
        struct proposed_call first = proposed_pop (self);
        free (first.reply);
        reply_refuse (self, first.token, STATUS_UNAVAILABLE, "LEADER_LOST",
            "this node lost the shard's leadership before the call was decided; send the same request id again", true);
    }
    shard_txn_leadership_lost (self);
    self->ready_first = self->ready_last = 0;
    self->unsent_write.index = 0;
    for (size_t i = 0; i < self->waiting_size; i++) {
        struct waiting_call *waiting = &self->waiting[i];
        bool unconfirmed = waiting->kind == WAITING_STATE && waiting->follows_write; /* its entry may be replaced */
        if (waiting->kind != WAITING_READY && waiting->kind != WAITING_ROUND && !unconfirmed)
            continue; /* any other WAITING_STATE read was confirmed while this node led: its answer stays right */
        uint64_t token = waiting->call.token;
        shard_calls_done (self, waiting);
        shard_calls_refuse_not_leader (self, token);
    }
    maitre_assert (self->ready_first == 0);
    maitre_assert (self->waiting_used == self->state_waiting);
}

void shard_calls_close (struct shard *self)
{
    for (size_t i = 0; i < self->waiting_size; i++)
        free (self->waiting[i].memory);
    free (self->waiting);
    while (self->proposed_count > 0)
        free (proposed_pop (self).reply);
    free (self->proposed);
}

void shard_calls_check (const struct shard *self)
{
    maitre_assert (self->proposed_count <= self->proposed_size);
    uint64_t last = 0;
    for (size_t i = 0; i < self->proposed_count; i++) {
        const struct proposed_call *call = &self->proposed[(self->proposed_first + i) % self->proposed_size];
        maitre_assert (call->index > last);
        maitre_assert (call->index > self->applied);
        last = call->index;
    }
    maitre_assert (self->waiting_used <= self->waiting_size);
    maitre_assert (self->state_waiting <= self->waiting_used);
    uint32_t used = 0, state_waiting = 0, ready_waiting = 0;
    size_t bytes = 0;
    for (size_t i = 0; i < self->waiting_size; i++) {
        used += self->waiting[i].kind != WAITING_FREE;
        bytes += self->waiting[i].kind != WAITING_FREE ? call_bytes (&self->waiting[i].call) : 0;
        state_waiting += self->waiting[i].kind == WAITING_STATE;
        ready_waiting += self->waiting[i].kind == WAITING_READY;
    }
    maitre_assert (used == self->waiting_used);
    maitre_assert (bytes == self->waiting_bytes);
    maitre_assert (state_waiting == self->state_waiting);
    maitre_assert ((self->ready_first == 0) == (self->ready_last == 0));
    maitre_assert (self->waiting_bytes <= self->waiting_bytes_max);
    maitre_assert (shard_calls_count (self) <= self->calls_max);
    uint32_t ready = 0, last_ready = 0;
    for (uint32_t at = self->ready_first; at != 0; at = self->waiting[at - 1].next, ready++) {
        maitre_assert (self->waiting[at - 1].kind == WAITING_READY);
        last_ready = at;
    }
    maitre_assert (last_ready == self->ready_last);
    maitre_assert (ready == ready_waiting);
}
