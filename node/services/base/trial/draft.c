#include "node/services/base/trial/draft.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/trial/trial.h"
#include "schemas/runtime/assert.h"

#define BYTES_MAX ((size_t) 384 * 1024)
#define ROWS_MAX 4096
#define ROW_WORK 20
#define WORK_MAX (60 * METER_MS)

struct row {
    struct bytes key;
    uint8_t *value;
    size_t len, room;
    bool removed;
};

struct draft {
    struct state state, *below;
    struct arena memory;
    uint64_t work_end;
    size_t count;
    struct row *rows[ROWS_MAX]; /* in the order of their keys */
};

/* The position of the first row that is not before the key. */
static size_t position (const struct draft *self, struct bytes key)
{
    size_t low = 0, high = self->count;
    meter_add (ROW_WORK);
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (bytes_compare (self->rows[middle]->key, key) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

static bool get (void *context, struct bytes key, struct bytes *value)
{
    const struct draft *self = context;
    size_t at = position (self, key);
    if (at == self->count || !bytes_equal (self->rows[at]->key, key))
        return state_get (self->below, key, value);
    *value = bytes_of (self->rows[at]->value, self->rows[at]->len);
    return !self->rows[at]->removed;
}

static void *allocate (struct draft *self, size_t size)
{
    void *memory = arena_alloc (&self->memory, size);
    maitre_assert (memory != NULL);
    return memory;
}

static struct row *row_of (struct draft *self, struct bytes key)
{
    size_t at = position (self, key);
    if (at < self->count && bytes_equal (self->rows[at]->key, key))
        return self->rows[at];
    maitre_assert (self->count < ROWS_MAX);
    memmove (self->rows + at + 1, self->rows + at, (self->count++ - at) * sizeof (struct row *));
    struct row *row = self->rows[at] = allocate (self, sizeof *row + key.len);
    *row = (struct row){.key = bytes_of (memcpy (row + 1, key.data, key.len), key.len)};
    return row;
}

static void put (void *context, struct bytes key, struct bytes value)
{
    struct row *row = row_of (context, key);
    if (value.len > row->room) {
        row->room = value.len;
        row->value = allocate (context, value.len);
    }
    if (value.len > 0)
        memmove (row->value, value.data, value.len);
    row->len = value.len;
    row->removed = false;
}

static void remove_row (void *context, struct bytes key)
{
    row_of (context, key)->removed = true;
}

/* ---- scans */

struct merge {
    const struct draft *draft;
    size_t low, high; /* the draft's rows that are still to be visited */
    bool reverse, stopped;
    state_visit *visit;
    void *argument;
};

/* Visits the draft's rows up to the key, or with an empty key all. Returns whether one has that key. */
static bool catch_up (struct merge *merge, struct bytes key)
{
    int order = -1;
    while (order < 0 && merge->low < merge->high && !merge->stopped) {
        const struct row *row = merge->draft->rows[merge->reverse ? merge->high - 1 : merge->low];
        if (key.len > 0)
            order = merge->reverse ? bytes_compare (key, row->key) : bytes_compare (row->key, key);
        if (order > 0)
            break;
        merge->low += !merge->reverse;
        merge->high -= merge->reverse;
        merge->stopped = !row->removed && !merge->visit (merge->argument, row->key, bytes_of (row->value, row->len));
    }
    return order == 0;
}

static bool visit_below (void *argument, struct bytes key, struct bytes value)
{
    struct merge *merge = argument;
    if (!catch_up (merge, key) && !merge->stopped)
        merge->stopped = !merge->visit (merge->argument, key, value);
    return !merge->stopped;
}

static void scan (void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    const struct draft *self = context;
    struct merge merge = {
        self, position (self, from), to.len > 0 ? position (self, to) : self->count, reverse, false, visit, argument};
    state_scan (self->below, from, to, reverse, visit_below, &merge);
    (void) catch_up (&merge, (struct bytes){0});
}

static bool failed (void *context)
{
    return state_failed (((struct draft *) context)->below);
}

/* ---- calls */

struct service_call *draft_begin (struct service_call *call)
{
    static const struct state_ops ops = {.get = get, .scan = scan, .put = put, .remove = remove_row, .failed = failed};
    struct draft *self = service_alloc (call, sizeof *self);
    struct service_call *draft = service_clone (call, call, 1, 0, sizeof *call);
    self->state = (struct state){.ops = &ops, .context = self};
    self->below = call->state;
    self->count = 0;
    self->work_end = call->index > 0 ? meter.used + WORK_MAX : UINT64_MAX; /* a read pauses, and has its own budget */
    arena_init (&self->memory, service_alloc (call, BYTES_MAX), BYTES_MAX);
    draft->state = &self->state;
    draft->reply = service_clone (call, call->reply, 1, 0, sizeof *call->reply);
    if (call->index > 0)
        draft->meta = service_clone (call, call->meta, 1, 0, sizeof *call->meta);
    else
        trial_allow_writes (draft);
    return draft;
}

bool draft_is_full (const struct service_call *draft)
{
    const struct draft *self = draft->state->context;
    return self->count >= ROWS_MAX * 3 / 4 || self->memory.used >= BYTES_MAX * 3 / 4 || meter.used >= self->work_end;
}

bool draft_has_room (struct service_call *draft)
{
    if (!draft_is_full (draft))
        return true;
    service_refuse (draft, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "this is too much to change at once; make it in several steps", NULL);
    return false;
}

void draft_end (struct service_call *call, const struct service_call *draft)
{
    const struct draft *self = draft->state->context;
    if (draft->damaged) {
        service_damage (call);
        return;
    }
    if (draft->answered && draft->reply->status != STATUS_OK) {
        draft_refuse (call, draft->reply);
        return;
    }
    call->answered = draft->answered;
    call->reply->body = draft->reply->body;
    if (call->index == 0)
        return;
    *call->reply = *draft->reply;
    *call->meta = *draft->meta;
    call->has_room = draft->has_room;
    call->waiting_work = draft->waiting_work;
    for (size_t i = 0; i < self->count; i++)
        if (self->rows[i]->removed)
            state_remove (call->state, self->rows[i]->key);
        else
            state_put (call->state, self->rows[i]->key, bytes_of (self->rows[i]->value, self->rows[i]->len));
}

struct services_reply draft_run (struct service_call *call, uint32_t method, service_apply *apply, const void *request)
{
    struct services_reply reply = {0};
    struct service_call inner = *call;
    inner.method = method_by_number (method);
    inner.request = request;
    inner.reply = &reply;
    apply (&inner);
    call->reply->news = call->reply->news || reply.news;
    call->reply->pays = call->reply->pays || reply.pays;
    call->has_room = inner.has_room;
    call->waiting_work = inner.waiting_work;
    call->damaged = inner.damaged;
    return reply;
}

void draft_refuse (struct service_call *call, const struct services_reply *refused)
{
    service_refuse (call, refused->status, refused->reason, refused->message, NULL);
    call->reply->body = refused->body;
    call->reply->retry_after_ms = refused->retry_after_ms;
    call->in_doubt = strcmp (refused->reason, "IN_DOUBT") == 0 || strcmp (refused->reason, "GIVE_WAY") == 0;
}
