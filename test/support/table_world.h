/* What the tests of a table share: one over a store, and a sorted array that says what it must hold. Behind cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_TABLE_WORLD_H
#define MAITRED_TEST_SUPPORT_TABLE_WORLD_H

#include "node/store/folder/sums.h"
#include "node/store/table/table.h"
#include "test/support/store_fixture.h"

#define KEYS 600

/* The oracle: a sorted array of all keys that can occur, with what the table should hold of each. */
struct row {
    uint8_t key[40];
    size_t key_len;
    bool there;
    uint8_t value[300];
    size_t value_len;
};

/* What a write-back that is under way must bring to the disk: the rows as they were at its begin. */
struct world {
    char dir[FIXTURE_PATH_MAX];
    struct fixture_recovered recovered;
    struct store *store;
    struct table *table;
    struct table_budget budget;
    struct row rows[KEYS], frozen[KEYS];
    size_t n;
    uint64_t seed, applied, frozen_applied;
    bool frozen_has_sum;
    struct store_batch *batch;
};

static inline uint64_t draw (struct world *world)
{
    world->seed ^= world->seed << 13;
    world->seed ^= world->seed >> 7;
    world->seed ^= world->seed << 17;
    return world->seed;
}

static inline struct bytes row_key (const struct row *row)
{
    return bytes_of (row->key, row->key_len);
}

static inline int row_order (const void *a, const void *b)
{
    return bytes_compare (row_key (a), row_key (b));
}

/* The first row is the empty key; many share beginnings. */
static inline void make_rows (struct world *world)
{
    memset (world->rows, 0, sizeof world->rows);
    for (size_t i = 1; i < KEYS; i++) {
        struct row *row = &world->rows[i];
        row->key_len = 1 + draw (world) % 39;
        for (size_t k = 0; k < row->key_len; k++)
            row->key[k] = (uint8_t) (draw (world) % (k < 12 ? 2 : 256));
    }
    qsort (world->rows, KEYS, sizeof *world->rows, row_order);
    world->n = 0;
    for (size_t i = 0; i < KEYS; i++) {
        if (world->n == 0 || row_order (&world->rows[world->n - 1], &world->rows[i]) != 0)
            world->rows[world->n++] = world->rows[i];
    }
}

static inline void change (struct world *world)
{
    struct row *row = &world->rows[draw (world) % world->n];
    struct state *state = table_state (world->table);
    if (draw (world) % 3 == 0) {
        state_remove (state, row_key (row));
        row->there = false;
        return;
    }
    row->value_len = draw (world) % sizeof row->value;
    memset (row->value, (int) draw (world), row->value_len);
    state_put (state, row_key (row), bytes_of (row->value, row->value_len));
    row->there = true;
}

static inline void check_get (struct world *world)
{
    struct row *row = &world->rows[draw (world) % world->n];
    struct bytes value;
    bool there = state_get (table_state (world->table), row_key (row), &value);
    assert_int_equal (there, row->there);
    if (there)
        assert_true (bytes_equal (value, bytes_of (row->value, row->value_len)));
}

struct visit {
    struct world *world;
    size_t at, end, limit, seen; /* rows [at, end) are to come; reverse from the end */
    bool reverse;
};

static inline bool check_visit (void *argument, struct bytes key, struct bytes value)
{
    struct visit *visit = argument;
    struct row *rows = visit->world->rows;
    if (visit->reverse) {
        while (visit->end > visit->at && !rows[visit->end - 1].there)
            visit->end--;
    } else {
        while (visit->at < visit->end && !rows[visit->at].there)
            visit->at++;
    }
    assert_true (visit->at < visit->end);
    const struct row *row = visit->reverse ? &rows[--visit->end] : &rows[visit->at++];
    assert_true (bytes_equal (key, row_key (row)));
    assert_true (bytes_equal (value, bytes_of (row->value, row->value_len)));
    visit->seen++;
    if (draw (visit->world) % 4 == 0)
        check_get (visit->world); /* a visitor may look elsewhere */
    return visit->seen < visit->limit;
}

static inline void check_scan (struct world *world, bool whole)
{
    size_t from = whole ? 0 : draw (world) % world->n;
    size_t to = whole ? world->n : from + draw (world) % (world->n - from + 1);
    struct visit visit = {.world = world,
        .at = from,
        .end = to,
        .limit = whole ? SIZE_MAX : 1 + draw (world) % 80,
        .reverse = draw (world) % 2 == 0};
    struct bytes end = to == world->n ? (struct bytes){0} : row_key (&world->rows[to]);
    if (from == to)
        return;
    state_scan (table_state (world->table), row_key (&world->rows[from]), end, visit.reverse, check_visit, &visit);
    if (visit.seen == visit.limit)
        return;
    for (size_t i = visit.at; i < visit.end; i++)
        assert_false (world->rows[i].there); /* nothing was left out */
}

/* Reads the disk back: it must hold exactly the rows as frozen. */
static inline void check_disk (struct world *world)
{
    struct store_cursor *cursor;
    struct bytes key, value;
    struct state_sum sum = {0};
    uint64_t index, term, found = 0;
    assert_int_equal (store_state_applied (world->store, 1, 7, 0, &index, &term, NULL), STATUS_OK);
    assert_int_equal (index, world->frozen_applied);
    assert_int_equal (
        store_cursor_open (world->store, 1, 7, 0, (struct bytes){0}, (struct bytes){0}, false, &cursor), STATUS_OK);
    for (size_t i = 0; i < world->n; i++) {
        const struct row *row = &world->frozen[i];
        if (!row->there)
            continue;
        assert_int_equal (store_cursor_next (cursor, &key, &value, NULL), STATUS_OK);
        assert_true (bytes_equal (key, row_key (row)));
        assert_true (bytes_equal (value, bytes_of (row->value, row->value_len)));
        found++;
    }
    assert_int_equal (store_cursor_next (cursor, &key, &value, NULL), STATUS_NOT_FOUND);
    assert_int_equal (sums_get (world->store, 1, 7, 0, index, &sum), world->frozen_has_sum);
    assert_int_equal (sum.rows, world->frozen_has_sum ? found : 0);
    assert_int_equal (sum.hash, world->frozen_has_sum ? store_cursor_sum (cursor).hash : 0);
    store_cursor_close (&cursor);
}

static inline void write_back (struct world *world)
{
    struct store_error error = {0};
    if (!table_write_back_running (world->table)) {
        assert_int_equal (table_write_back_begin (world->table, ++world->applied, 1), STATUS_OK);
        memcpy (world->frozen, world->rows, sizeof world->rows);
        world->frozen_applied = world->applied;
        world->frozen_has_sum = table_sum (world->table, &(struct state_sum){0});
    } else if (world->batch == NULL) {
        assert_int_equal (table_write_back_begin (world->table, world->applied, 1), STATUS_FAILED_PRECONDITION);
        table_write_back_step (world->table, 1 + draw (world) % 40, &world->batch);
    } else {
        assert_int_equal (store_state_write (world->store, &world->batch, 1, &error), STATUS_OK);
        check_disk (world);
        store_batch_destroy (&world->batch);
        table_write_back_done (world->table);
        assert_int_equal (table_written_index (world->table), world->frozen_applied);
    }
}

static inline void step (struct world *world, bool evict)
{
    unsigned what = (unsigned) (draw (world) % 100);
    if (what < 50)
        change (world);
    else if (what < 80)
        check_get (world);
    else if (what < 88)
        check_scan (world, false);
    else if (what < 97)
        write_back (world);
    else if (evict)
        table_evict (world->table, draw (world) % 20000, draw (world) % 400);
}

static inline void world_open (struct world *world, uint64_t seed)
{
    *world = (struct world){.seed = seed, .budget = {.max_bytes = 1 << 30}};
    fixture_dir (world->dir);
    make_rows (world);
    world->store = fixture_open (world->dir, &world->recovered);
    struct store_turn *turn = store_turn_new (world->store);
    fixture_found (turn, 1, 7);
    fixture_commit (turn);
    store_turn_destroy (&turn);
    world->table = table_new (world->store, &world->budget, 1, 7, 0, true);
    assert_non_null (world->table);
}

static inline void world_close (struct world *world)
{
    store_batch_destroy (&world->batch);
    table_destroy (&world->table);
    assert_int_equal (world->budget.used_bytes, 0);
    store_close (&world->store);
    fixture_recovered_close (&world->recovered);
    fixture_remove (world->dir);
}

/* Finishes whatever write-back runs, then writes everything. */
static inline void flush (struct world *world)
{
    while (table_write_back_running (world->table))
        write_back (world);
    do
        write_back (world);
    while (table_write_back_running (world->table));
}

#endif
