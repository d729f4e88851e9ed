#include "node/services/base/deleted/deleted.h"

#include "node/services/base/recount/tables.h"
#include "schemas/generated/business.h"

#define SWEEP_ROWS_MAX 8192
#define SWEEP_CANDIDATES_MAX 256

bool deleted_has (struct state *state, const struct id *id)
{
    struct key key = key_entity (TABLE_DELETED, id);
    struct bytes value;
    return state_get (state, key_of (&key), &value);
}

/* Without `look_up`, whether the row may be hidden. That needs no read, so a scan can ask it. */
static bool is_hidden (const struct deleted_view *view, struct bytes key, bool look_up)
{
    struct id owners[TABLE_OWNERS_MAX];
    for (size_t i = table_owners (key, owners); i-- > 0;)
        if ((view->hashes & deleted_hash_bit (&owners[i])) != 0 && (!look_up || deleted_has (view->below, &owners[i])))
            return true;
    return false;
}

static bool get (void *context, struct bytes key, struct bytes *value)
{
    const struct deleted_view *view = context;
    return !is_hidden (view, key, true) && state_get (view->below, key, value);
}

/* A scan that stops at the first row that may be hidden. */
struct run {
    const struct deleted_view *view;
    state_visit *visit;
    void *argument;
    struct key candidate;
};

static bool run_visit (void *argument, struct bytes key, struct bytes value)
{
    struct run *run = argument;
    if (!is_hidden (run->view, key, false))
        return run->visit (run->argument, key, value);
    key_bytes (&run->candidate, key);
    return false;
}

static void scan (void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    for (struct key at;;) {
        struct run run = {context, visit, argument, {.len = 0}};
        struct bytes value;
        state_scan (run.view->below, from, to, reverse, run_visit, &run);
        at = run.candidate;
        if (at.len == 0 || (get (context, key_of (&at), &value) && !visit (argument, key_of (&at), value)))
            return;
        if (!reverse)
            key_bytes (&at, BYTES_LITERAL ("\0"));
        *(reverse ? &to : &from) = key_of (&at);
    }
}

static void put (void *context, struct bytes key, struct bytes value)
{
    const struct deleted_view *view = context;
    if (!is_hidden (view, key, true)) /* the sweep may have passed it */
        state_put (view->below, key, value);
}

static void remove_row (void *context, struct bytes key)
{
    state_remove (((struct deleted_view *) context)->below, key);
}

static bool failed (void *context)
{
    return state_failed (((struct deleted_view *) context)->below);
}

static const struct state_ops ops = {.get = get, .scan = scan, .put = put, .remove = remove_row, .failed = failed};

struct state *deleted_view_open (struct deleted_view *view, struct state *below)
{
    struct key key = key_table (TABLE_DELETION);
    struct deletion_record record;
    struct bytes value;
    if (!state_get (below, key_of (&key), &value) ||
        codec_decode (&deletion_record_type, value, CODEC_STRICT, NULL, &record, NULL) != STATUS_OK ||
        record.stage == DELETION_STAGE_CHECKING)
        return below;
    *view = (struct deleted_view){{&ops, view}, below, record.stage == DELETION_STAGE_SWEEPING ? record.hashes : 0};
    return &view->state;
}

bool deleted_is_under_way (const struct state *state)
{
    return state->ops == &ops;
}

struct sweep {
    struct key *position;
    size_t rows;
};

static bool pass_row (void *argument, struct bytes key, struct bytes value)
{
    struct sweep *sweep = argument;
    sweep->position->len = 0;
    key_bytes (sweep->position, key);
    sweep->rows += 1 + value.len / 512;
    return sweep->rows < SWEEP_ROWS_MAX;
}

bool deleted_sweep (struct state *state, struct key *position)
{
    maitre_assert (state->ops == &ops);
    struct sweep sweep = {position, 0};
    for (size_t i = 0; i < SWEEP_CANDIDATES_MAX && sweep.rows < SWEEP_ROWS_MAX; i++) {
        struct run run = {state->context, pass_row, &sweep, {.len = 0}};
        struct key from = *position, to = key_table ((enum table) (position->b[0] + 1));
        key_bytes (&from, BYTES_LITERAL ("\0"));
        if (table_owner_offset (from.b[0]) != 0)
            state_scan (run.view->below, key_of (&from), key_of (&to), false, run_visit, &run);
        if (run.candidate.len > 0 && is_hidden (run.view, key_of (&run.candidate), true))
            state_remove (state, key_of (&run.candidate));
        if (sweep.rows < SWEEP_ROWS_MAX)
            *position = run.candidate.len > 0 ? run.candidate : to;
        if (position->b[0] == UINT8_MAX)
            return true;
    }
    return false;
}
