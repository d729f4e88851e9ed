#include "node/shard/call_queue.h"

#include <stdlib.h>

#include "node/services/booking/txn/txn.h"
#include "schemas/generated/auth.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

#define RUNNING_SHARE 4 /* a caller's reads in progress are at most this part of the free slots */
#define CALL_BYTES_MIN (CALL_QUEUE_BYTES_MAX / CALL_QUEUE_CALLS_MAX) /* so that one limit bounds number and size */

const struct call_budgets call_budgets_read = {
    .first = 50 * METER_US, .slice = 100 * METER_US, .turn = METER_MS, .total = 10000 * METER_MS};
const struct call_budgets call_budgets_write = {.first = 200 * METER_US, .light = 5 * METER_MS};

struct call_queue *call_queue_new (const struct call_budgets *budgets)
{
    struct call_queue *self = calloc (1, sizeof *self);
    if (self != NULL)
        self->budgets = *budgets;
    return self;
}

void call_queue_destroy (struct call_queue **self_p)
{
    struct call_queue *self = *self_p;
    if (self == NULL)
        return;
    maitre_assert (self->count == 0);
    long_read_destroy (&self->spare);
    free (self);
    *self_p = NULL;
}

/* ---- callers */

/* Guest keys cost nothing, so callers without an account count as one for each method and shard. */
static struct caller_account *account_of (struct call_queue *self, uint32_t shard, const struct shard_call *call)
{
    const struct principal *principal = &call->principal;
    uint64_t key = principal->kind != PRINCIPAL_KIND_GUEST && !id_is_zero (&principal->id)
                       ? bytes_get_u64 (principal->id.b + ID_SIZE - 8)
                       : (uint64_t) call->method->number << 16 | (call->method->class == METHOD_FANOUT ? 0 : shard);
    return &self->accounts[(key * UINT64_C (0x9e3779b97f4a7c15) >> 40) % CALL_QUEUE_CALLERS];
}

static uint64_t recent_work (struct caller_account *account, uint64_t now_ms)
{
    uint64_t second = now_ms / 1000;
    if (second > account->second) {
        account->work = second - account->second < 64 ? account->work >> (second - account->second) : 0;
        account->second = second;
    }
    return account->work;
}

uint64_t call_queue_budget (struct call_queue *self, uint32_t shard, const struct shard_call *call, uint64_t now_ms)
{
    uint64_t budget = self->budgets.first + self->allowance, light = self->budgets.light;
    return budget < light && recent_work (account_of (self, shard, call), now_ms) < light ? light : budget;
}

/* Not the many parts of one list, nor the polling that goes on in an idle cluster. */
static bool is_load (const struct shard_call *call)
{
    return call->method->class == METHOD_READ && call->method->number != METHOD_NUMBER_EVENTS_READ;
}

void call_queue_charge (
    struct call_queue *self, uint32_t shard, const struct shard_call *call, uint64_t work, uint64_t now_ms)
{
    if (work <= self->budgets.first) {
        self->short_calls += call == NULL || is_load (call);
        return;
    }
    work -= self->budgets.first;
    self->excess += work;
    self->allowance -= work < self->allowance ? work : self->allowance;
    if (call == NULL)
        return;
    struct caller_account *account = account_of (self, shard, call);
    account->work = recent_work (account, now_ms) + work;
}

/* ---- calls */

struct call_copy {
    struct queued_call queued;
    struct services_watch watch;
    struct services_votes votes;
    struct txn_answer answers[];
};

static void keep_bytes (uint8_t **memory, struct bytes *field)
{
    if (field->len > 0)
        field->data = memcpy (*memory, field->data, field->len);
    *memory += field->len;
}

static size_t copy_bytes (const struct queued_call *call)
{
    size_t bytes = sizeof (struct call_copy) + call->call.body.len;
    for (size_t i = 0; call->votes != NULL && i < call->votes->count; i++) {
        const struct txn_answer *answer = &call->votes->answers[i];
        bytes += sizeof *answer + answer->reason.len + answer->message.len + answer->body.len;
    }
    return bytes;
}

static struct queued_call *copy_call (const struct queued_call *call)
{
    maitre_assert (call->call.prepared.len == 0);
    struct call_copy *copy = malloc (copy_bytes (call));
    if (copy == NULL)
        return NULL;
    *copy = (struct call_copy){.queued = *call};
    if (call->watch != NULL) {
        copy->watch = *call->watch;
        copy->queued.watch = &copy->watch;
    }
    if (call->votes != NULL) {
        copy->votes = (struct services_votes){copy->answers, call->votes->count, call->votes->version};
        copy->queued.votes = &copy->votes;
    }
    uint8_t *memory = (uint8_t *) (copy->answers + copy->votes.count);
    keep_bytes (&memory, &copy->queued.call.body);
    for (size_t i = 0; i < copy->votes.count; i++) {
        copy->answers[i] = call->votes->answers[i];
        keep_bytes (&memory, &copy->answers[i].reason);
        keep_bytes (&memory, &copy->answers[i].message);
        keep_bytes (&memory, &copy->answers[i].body);
    }
    return &copy->queued;
}

bool call_queue_add (struct call_queue *self, const struct queued_call *call)
{
    struct caller_account *account = account_of (self, call->shard, &call->call);
    size_t bytes = copy_bytes (call) > CALL_BYTES_MIN ? copy_bytes (call) : CALL_BYTES_MIN;
    struct queued_call *copy = account->bytes + bytes <= CALL_QUEUE_BYTES_MAX - self->bytes ? copy_call (call) : NULL;
    if (copy == NULL)
        return false;
    copy->account = account;
    copy->bytes = bytes;
    copy->fingerprint = checksum64 (call->shard, call->call.body);
    account->bytes += bytes;
    self->bytes += bytes;
    maitre_assert (self->count < CALL_QUEUE_CALLS_MAX);
    self->calls[self->count++] = copy;
    return true;
}

static void unlist (struct queued_call **list, size_t *count, const struct queued_call *call)
{
    size_t at = 0;
    while (at < *count && list[at] != call)
        at++;
    maitre_assert (at < *count);
    memmove (list + at, list + at + 1, (--*count - at) * sizeof (struct queued_call *));
}

void call_queue_remove (struct call_queue *self, struct queued_call *call)
{
    call_queue_close_read (self, call);
    unlist (self->calls, &self->count, call);
    call->account->bytes -= call->bytes;
    self->bytes -= call->bytes;
    if (self->current == call)
        self->current = NULL;
    free (call);
}

bool call_queue_are_identical (const struct queued_call *a, const struct queued_call *b)
{
    const struct principal *one = &a->call.principal, *other = &b->call.principal;
    return a->fingerprint == b->fingerprint && a->shard == b->shard && a->call.method == b->call.method &&
           a->watch == b->watch && a->votes == b->votes && id_equal (&one->id, &other->id) &&
           one->kind == other->kind && one->roles == other->roles && bytes_equal (a->call.body, b->call.body);
}

/* ---- reads in progress */

bool call_queue_open_read (struct call_queue *self, struct queued_call *call)
{
    maitre_assert (call == self->current);
    maitre_assert (self->running_count <= CALL_QUEUE_RUNNING_MAX);
    call->read = self->spare != NULL ? self->spare : long_read_new ((size_t) SHARD_SCRATCH_BYTES);
    self->spare = NULL;
    if (call->read == NULL)
        return false;
    self->running[self->running_count++] = call;
    call->account->running++;
    return true;
}

void call_queue_close_read (struct call_queue *self, struct queued_call *call)
{
    if (call->read == NULL)
        return;
    unlist (self->running, &self->running_count, call);
    call->account->running--;
    long_read_stop (call->read);
    long_read_destroy (&self->spare);
    self->spare = call->read;
    call->read = NULL;
}

/* ---- turns */

/* Whether the read may stay in progress between its turns. */
static bool has_slot (const struct call_queue *self, const struct queued_call *call)
{
    size_t own = call->read != NULL;
    return (call->account->running - own) * RUNNING_SHARE + self->running_count - own < CALL_QUEUE_RUNNING_MAX;
}

/* Every read gets one turn without a slot, so that most never wait for a long one to end. */
static bool may_run (const struct call_queue *self, const struct queued_call *call)
{
    if (call->read != NULL)
        return true;
    if (call->had_turn && !has_slot (self, call))
        return false;
    for (size_t i = 0; i < self->running_count; i++)
        if (call_queue_are_identical (self->running[i], call))
            return false;
    return true;
}

static void end_turn (struct call_queue *self)
{
    struct queued_call *call = self->current;
    if (!call->had_turn && !has_slot (self, call))
        call_queue_close_read (self, call);
    call->had_turn = true;
    unlist (self->calls, &self->count, call);
    self->calls[self->count++] = call;
    self->current = NULL;
}

struct queued_call *call_queue_next (struct call_queue *self, uint64_t now_ms)
{
    if (self->current != NULL && self->turn_work < self->budgets.turn)
        return self->current;
    if (self->current != NULL)
        end_turn (self);
    self->turn_work = 0;
    uint64_t least = UINT64_MAX;
    for (size_t i = 0; i < self->count; i++) {
        struct queued_call *call = self->calls[i];
        call->dropped = call->dropped || (call->call.deadline_ms != 0 && now_ms >= call->call.deadline_ms);
        if (call->dropped) {
            self->current = call;
            break;
        }
        if (recent_work (call->account, now_ms) < least && may_run (self, call)) {
            least = call->account->work;
            self->current = call;
        }
    }
    maitre_assert ((self->current == NULL) == (self->count == 0));
    return self->current;
}

void call_queue_worked (struct call_queue *self, struct queued_call *call, uint64_t work, uint64_t now_ms)
{
    call->account->work = recent_work (call->account, now_ms) + work;
    call->work += work;
    self->turn_work += work;
}
