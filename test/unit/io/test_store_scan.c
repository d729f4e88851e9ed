/* What reads everything finds everything, or says that it could not: over a damaged block, a read that fails once, and what was
 * deleted before. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>
#include <errno.h>
#include <sys/syscall.h>

#include "node/failpoint/failpoint.h"
#include "node/store/folder/sums.h"
#include "node/store/state/state_internal.h"
#include "node/store/table/table.h"
#include "test/support/store_fixture.h"

#define ROWS 180 /* 45 MiB: two files, the second begins with a block that the tests spoil */
#define ROW_BYTES STATE_VALUE_BYTES_MAX
#define SHARD 1
#define REPLICA 7

/* ---- a disk that fails once */

static const char *failing_file; /* end of its path; NULL: the disk is well */

static bool is_path_of (int fd, const char *end)
{
    char link[64], path[FIXTURE_PATH_MAX * 2];
    snprintf (link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t len = readlink (link, path, sizeof path - 1);
    path[len > 0 ? len : 0] = 0;
    return strlen (path) >= strlen (end) && strcmp (path + strlen (path) - strlen (end), end) == 0;
}

/* RocksDB's, in the place of the C library's: the first read of the file's first block finds nothing. */
ssize_t pread (int fd, void *data, size_t len, off_t at)
{
    if (failing_file != NULL && at == 0 && is_path_of (fd, failing_file)) {
        failing_file = NULL;
        errno = EIO;
        return -1;
    }
    return (ssize_t) syscall (SYS_pread64, fd, data, len, at);
}

/* ---- whoever reads everything */

static enum status read_by_cursor (struct store *store, size_t *rows)
{
    struct store_cursor *cursor;
    struct bytes key, value;
    *rows = 0;
    enum status status =
        store_cursor_open (store, SHARD, REPLICA, 0, (struct bytes){0}, (struct bytes){0}, false, &cursor);
    while (status == STATUS_OK && (status = store_cursor_next (cursor, &key, &value, NULL)) == STATUS_OK)
        (*rows)++;
    store_cursor_close (&cursor);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static enum status read_to_verify (struct store *store, size_t *rows)
{
    *rows = ROWS;
    return store_state_verify (store, SHARD, REPLICA, 0, NULL);
}

/* In pieces that are smaller than a row: each takes one. */
static enum status read_to_scrub (struct store *store, size_t *rows)
{
    struct store_cursor *cursor;
    uint64_t bytes;
    enum status status = store_cursor_open_checking (store, SHARD, REPLICA, 0, &cursor);
    for (*rows = 0; status == STATUS_OK && *rows <= ROWS; *rows += status == STATUS_OK)
        status = store_cursor_skip (cursor, ROW_BYTES / 2, &bytes, NULL);
    store_cursor_close (&cursor);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static enum status read_for_a_snapshot (struct store *store, size_t *rows)
{
    struct store_snapshot *snapshot;
    struct bytes chunk;
    uint64_t index, term;
    bool last = false;
    *rows = 0;
    assert_int_equal (store_snapshot_open (store, SHARD, REPLICA, &snapshot, &index, &term), STATUS_OK);
    enum status status = STATUS_OK;
    for (; status == STATUS_OK && !last; *rows += status == STATUS_OK) /* each value takes a chunk of its own */
        status = store_snapshot_next (snapshot, &chunk, &last);
    store_snapshot_close (&snapshot);
    return status;
}

static enum status read_into_a_table (struct store *store, size_t *rows)
{
    struct table *table = table_new (store, NULL, SHARD, REPLICA, 0, true);
    enum status status = table_load_all (table, NULL);
    *rows = table_entries (table);
    table_destroy (&table);
    return status;
}

typedef enum status reader (struct store *store, size_t *rows);
static reader *const readers[] = {
    read_by_cursor, read_to_verify, read_to_scrub, read_for_a_snapshot, read_into_a_table};
#define READERS (sizeof readers / sizeof *readers)

static struct store *fill (const char *dir, struct fixture_recovered *recovered)
{
    static uint8_t value[ROW_BYTES];
    struct store_error error = {0};
    struct store *store = fixture_open (dir, recovered);
    struct store_turn *turn = store_turn_new (store);
    fixture_found (turn, SHARD, REPLICA);
    fixture_append (turn, SHARD, REPLICA, 1, 2, 1);
    fixture_commit (turn);
    store_turn_destroy (&turn);
    struct store_batch *batch = store_batch_new (SHARD, REPLICA, 0, 1, 1);
    struct state_sum sum = {0};
    uint32_t random = 1;
    for (unsigned i = 0; i < ROWS; i++) {
        char key[16];
        snprintf (key, sizeof key, "row%06u", i);
        for (size_t k = 0; k < sizeof value; k++)
            value[k] = (uint8_t) ((random = random * 1664525 + 1013904223) >> 24);
        assert_int_equal (store_batch_put (batch, bytes_text (key), bytes_of (value, sizeof value)), STATUS_OK);
        state_sum_add (&sum, state_row_hash (bytes_text (key), bytes_of (value, sizeof value)));
    }
    store_batch_set_sum (batch, sum);
    assert_int_equal (store_state_write (store, &batch, 1, &error), STATUS_OK);
    store_batch_destroy (&batch);
    return store;
}

static void check_readers (struct store *store, enum status expected, const char *fails)
{
    for (size_t i = 0; i < READERS; i++) {
        size_t rows;
        failing_file = fails;
        enum status status = readers[i](store, &rows);
        bool checks_sum = readers[i] == read_to_scrub || readers[i] == read_for_a_snapshot;
        if (status != (expected == STATUS_ABORTED && !checks_sum ? STATUS_DATA_LOSS : expected) ||
            (status == STATUS_OK && rows != ROWS))
            fail_msg ("reader %zu: status %d after %zu of %d rows", i, status, rows, ROWS);
        assert_null (failing_file);
    }
}

static void test_store_scan__no_reader_takes_a_failed_read_for_the_end (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX], path[FIXTURE_PATH_MAX * 2];
    struct fixture_recovered recovered = {0};
    fixture_dir (dir);
    struct store *store = fill (dir, &recovered);
    store_close (&store);
    fixture_newest (dir, "state", ".sst", path);
    store = fixture_open (dir, &recovered);
    check_readers (store, STATUS_DATA_LOSS, strrchr (path, '/'));
    check_readers (store, STATUS_OK, NULL); /* nothing was damaged */
    store_close (&store);

    fixture_flip_bit (path, 100, 3);
    store = fixture_open (dir, &recovered);
    check_readers (store, STATUS_DATA_LOSS, NULL);
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

static void test_store_scan__a_cached_block_hides_no_damage_from_the_scrubber (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX], path[FIXTURE_PATH_MAX * 2];
    struct fixture_recovered recovered = {0};
    size_t rows;
    fixture_dir (dir);
    struct store *store = fill (dir, &recovered);
    fixture_newest (dir, "state", ".sst", path);
    assert_int_equal (read_by_cursor (store, &rows), STATUS_OK);
    fixture_flip_bit (path, 100, 3);
    store_state_cool (store);
    assert_int_equal (read_to_scrub (store, &rows), STATUS_DATA_LOSS);
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

/* ---- the log */

/* Sorted files one behind the other, as a log has them that is longer than one of them. */
static uint64_t fill_log (const char *dir, struct fixture_recovered *recovered)
{
    static uint8_t payload[2 * 1024 * 1024];
    struct store *store = fixture_open (dir, recovered);
    struct store_turn *turn = store_turn_new (store);
    uint64_t last = 0;
    fixture_found (turn, SHARD, REPLICA);
    for (; last < 40; last++) {
        struct store_entry entry = {.index = last + 1, .term = 1, .payload = bytes_of (payload, sizeof payload)};
        assert_int_equal (store_turn_append (turn, SHARD, REPLICA, 0, &entry, 1), STATUS_OK);
        fixture_commit (turn);
    }
    store_turn_destroy (&turn);
    rocksdb_compact_range (store->log.db, NULL, 0, NULL, 0);
    store_close (&store);
    return last;
}

static void test_store_scan__a_failed_read_does_not_end_the_log (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX], path[FIXTURE_PATH_MAX * 2];
    struct fixture_recovered recovered = {0};
    struct store_error error = {0};
    bool suspect = false;
    fixture_dir (dir);
    uint64_t last = fill_log (dir, &recovered);
    fixture_newest (dir, "log", ".sst", path);
    failing_file = strrchr (path, '/');
    assert_int_equal (fixture_try (dir, &recovered, &suspect, &error), STATUS_DATA_LOSS);
    assert_null (failing_file);
    assert_int_equal (fixture_try (dir, &recovered, &suspect, &error), STATUS_OK);
    assert_false (suspect);
    assert_int_equal (recovered.entries_count, last);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

/* ---- the number of rows */

/* Behind the store's back, and with valid checksums. Without a value, the row is lost. */
static void change_row (struct store *store, const char *name, const char *value)
{
    struct state_key key;
    char *failed = NULL;
    state_key_head (&key, SHARD, REPLICA, 0, STATE_KEY_KIND_DATA);
    assert_true (state_key_set (&key, bytes_text (name)));
    const char *bytes = (const char *) key.data;
    if (value == NULL)
        rocksdb_delete (store->state.db, store->state.write, bytes, key.len, &failed);
    else
        rocksdb_put (store->state.db, store->state.write, bytes, key.len, value, strlen (value), &failed);
    assert_null (failed);
    rocksdb_flushoptions_t *flush = rocksdb_flushoptions_create ();
    rocksdb_flush (store->state.db, flush, &failed);
    rocksdb_flushoptions_destroy (flush);
    assert_null (failed);
}

static void test_store_scan__rows_that_are_gone_without_a_word_are_missed (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX];
    struct fixture_recovered recovered = {0};
    fixture_dir (dir);
    struct store *store = fill (dir, &recovered);
    check_readers (store, STATUS_OK, NULL);
    change_row (store, "row000100", NULL);
    for (int start = 0; start < 2; start++) {
        check_readers (store, STATUS_ABORTED, NULL);
        store_close (&store);
        store = fixture_open (dir, &recovered);
    }
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

static void write_table (struct store *store, struct table *table, uint64_t index)
{
    struct store_batch *batch = NULL;
    struct store_error error = {0};
    assert_int_equal (table_write_back_begin (table, index, 1), STATUS_OK);
    assert_true (table_write_back_step (table, SIZE_MAX, &batch));
    assert_int_equal (store_state_write (store, &batch, 1, &error), STATUS_OK);
    store_batch_destroy (&batch);
    table_write_back_done (table);
}

static void test_store_scan__a_changed_row_is_never_exported_even_after_it_was_replaced (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX];
    struct fixture_recovered recovered = {0};
    size_t rows;
    bool over;
    fixture_dir (dir);
    struct store *store = fill (dir, &recovered);
    change_row (store, "row000100", "wrong");
    assert_int_equal (read_to_scrub (store, &rows), STATUS_ABORTED);
    assert_int_equal (read_for_a_snapshot (store, &rows), STATUS_ABORTED);
    assert_int_equal (read_by_cursor (store, &rows), STATUS_OK); /* so that they can be saved */

    struct table *table = table_new (store, NULL, SHARD, REPLICA, 0, false);
    assert_int_equal (table_warm_at_start (table, 0, &over, NULL), STATUS_OK);
    state_put (table_state (table), BYTES_LITERAL ("row000100"), BYTES_LITERAL ("made from the wrong one"));
    write_table (store, table, 2);
    table_destroy (&table);
    assert_int_equal (read_to_scrub (store, &rows), STATUS_ABORTED);
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

static void test_store_scan__a_row_that_changes_on_its_way_to_the_disk_is_not_written (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX];
    struct fixture_recovered recovered = {0};
    struct store_batch *batch = NULL;
    struct store_error error = {0};
    struct bytes key, value;
    size_t rows;
    bool over, removed;
    fixture_dir (dir);
    struct store *store = fill (dir, &recovered);
    struct table *table = table_new (store, NULL, SHARD, REPLICA, 0, false);
    assert_int_equal (table_warm_at_start (table, 0, &over, NULL), STATUS_OK);
    state_put (table_state (table), BYTES_LITERAL ("new"), BYTES_LITERAL ("right"));
    assert_int_equal (table_write_back_begin (table, 2, 1), STATUS_OK);
    assert_true (table_write_back_step (table, SIZE_MAX, &batch));
    store_batch_sort (batch);
    store_batch_at (batch, 0, &key, &value, &removed);
    *(uint8_t *) value.data ^= 1;
    assert_int_equal (store_state_write (store, &batch, 1, &error), STATUS_ABORTED);
    assert_int_equal (read_to_scrub (store, &rows), STATUS_OK);
    assert_int_equal (rows, ROWS);
    store_batch_destroy (&batch);
    table_destroy (&table);
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

static void test_store_scan__a_crash_before_a_write_back_leaves_the_sum_of_the_live_state (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX];
    struct fixture_recovered recovered = {0};
    size_t rows;
    fixture_dir (dir);
    struct store *store = fill (dir, &recovered);
    change_row (store, "row000100", "wrong");
    for (uint64_t index = 2; index <= 4; index++) {
        store_state_announce (store, SHARD, REPLICA, 0, index, (struct state_sum){.rows = index});
        assert_int_equal (sums_save (store, &(struct store_error){0}), STATUS_OK);
        store_close (&store);
        store = fixture_open (dir, &recovered);
        assert_int_equal (read_to_scrub (store, &rows), STATUS_ABORTED);
    }
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

/* After a start, a state without a sum is taken to be right. */
static void test_store_scan__no_state_is_written_without_its_sum (void **state)
{
    (void) state;
    static const struct {
        const char *setting;
        enum status status;
    } faults[] = {{"file.sync.before=error:EIO,once", STATUS_INTERNAL},
        {"file.write.before=error:ENOSPC,once", STATUS_RESOURCE_EXHAUSTED}};
    char dir[FIXTURE_PATH_MAX], why[FAILPOINT_ERROR_BYTES];
    struct fixture_recovered recovered = {0};
    struct store_error error = {0};
    size_t rows;
    fixture_dir (dir);
    struct store *store = fill (dir, &recovered);
    change_row (store, "row000100", "wrong");
    for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
        struct store_batch *batch = store_batch_new (SHARD, REPLICA, 0, 2, 1);
        store_batch_set_sum (batch, (struct state_sum){.rows = ROWS});
        assert_int_equal (failpoint_allow (faults[i].setting, why), STATUS_OK);
        assert_int_equal (store_state_write (store, &batch, 1, &error), faults[i].status);
        store_batch_destroy (&batch);
        store_close (&store);
        store = fixture_open (dir, &recovered);
        assert_int_equal (read_to_scrub (store, &rows), STATUS_ABORTED);
    }
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

/* It goes on with the state, and knows nothing of the number: what that says then is of before. */
static void test_store_scan__what_an_older_version_wrote_is_not_counted (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX];
    struct fixture_recovered recovered = {0};
    struct store_error error = {0};
    uint8_t *numbers;
    size_t len, rows;
    fixture_dir (dir);
    struct store *store = fill (dir, &recovered);
    assert_int_equal (store_file_get (store, "sums", &numbers, &len), STATUS_OK);
    struct store_batch *batch = store_batch_new (SHARD, REPLICA, 0, 2, 1);
    assert_int_equal (store_batch_put (batch, BYTES_LITERAL ("one more"), BYTES_LITERAL ("")), STATUS_OK);
    assert_int_equal (store_state_write (store, &batch, 1, &error), STATUS_OK);
    store_batch_destroy (&batch);
    assert_int_equal (store_file_put (store, "sums", bytes_of (numbers, len)), STATUS_OK);
    free (numbers);
    store_close (&store);
    store = fixture_open (dir, &recovered);
    assert_int_equal (read_by_cursor (store, &rows), STATUS_OK);
    assert_int_equal (rows, ROWS + 1);
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

/* ---- deleted generations */

/* One write-back of two shards: a file that is never deleted whole. */
static void write_both (struct store *store, uint32_t generation, uint64_t index, const char *const *keys)
{
    struct store_error error = {0};
    struct store_batch *batches[2] = {
        store_batch_new (SHARD, REPLICA, generation, index, 1), store_batch_new (SHARD + 1, REPLICA, 0, index, 1)};
    for (; *keys != NULL; keys++)
        assert_int_equal (store_batch_put (batches[0], bytes_text (*keys), BYTES_LITERAL ("value")), STATUS_OK);
    assert_int_equal (store_batch_put (batches[1], BYTES_LITERAL ("k"), BYTES_LITERAL ("v")), STATUS_OK);
    assert_int_equal (store_state_write (store, batches, 2, &error), STATUS_OK);
    store_batch_destroy (&batches[0]);
    store_batch_destroy (&batches[1]);
}

static void check_keys (struct store *store, uint32_t generation, bool reverse, const char *expected)
{
    struct store_cursor *cursor;
    struct bytes key, value;
    char found[64] = "";
    assert_int_equal (
        store_cursor_open (store, SHARD, REPLICA, generation, (struct bytes){0}, (struct bytes){0}, reverse, &cursor),
        STATUS_OK);
    enum status status;
    while ((status = store_cursor_next (cursor, &key, &value, NULL)) == STATUS_OK)
        strncat (found, (const char *) key.data, key.len);
    assert_int_equal (status, STATUS_NOT_FOUND);
    assert_string_equal (found, expected);
    store_cursor_close (&cursor);
}

static struct store *open_with_two (const char *dir, struct fixture_recovered *recovered, struct store_turn **turn)
{
    struct store *store = fixture_open (dir, recovered);
    *turn = store_turn_new (store);
    for (uint32_t shard = SHARD; shard <= SHARD + 1; shard++) {
        fixture_found (*turn, shard, REPLICA);
        fixture_append (*turn, shard, REPLICA, 1, 20, 1);
    }
    fixture_commit (*turn);
    return store;
}

static void install (struct store_turn *turn, uint32_t generation, uint64_t index)
{
    assert_int_equal (
        store_turn_install (turn, SHARD, REPLICA, generation, index, 1, BYTES_LITERAL ("c"), true), STATUS_OK);
    fixture_commit (turn);
}

static void test_store_scan__the_number_of_a_deleted_generation_is_not_given_again (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX];
    struct fixture_recovered recovered = {0};
    struct store_error error = {0};
    struct store_turn *turn;
    uint32_t fresh;
    bool left;
    fixture_dir (dir);
    struct store *store = open_with_two (dir, &recovered, &turn);
    write_both (store, 1, 5, (const char *const[]){"a", "b", NULL}); /* an import that was never installed */
    assert_int_equal (store_state_fresh (store, SHARD, REPLICA, &fresh, &error), STATUS_OK);
    assert_int_equal (fresh, 2);
    assert_int_equal (store_state_sweep (store, 10, &left, &error), STATUS_OK);
    for (int start = 0; start < 2; start++) {
        assert_int_equal (store_state_fresh (store, SHARD, REPLICA, &fresh, &error), STATUS_OK);
        assert_int_equal (fresh, 2);
        store_turn_destroy (&turn);
        store_close (&store);
        store = fixture_open (dir, &recovered);
        turn = store_turn_new (store);
    }
    store_turn_destroy (&turn);
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

/* An older version gave such a number again: what it had deleted there lies below the new rows, and must stay deleted. */
static void test_store_scan__what_an_older_version_deleted_stays_deleted (void **state)
{
    (void) state;
    char dir[FIXTURE_PATH_MAX];
    struct fixture_recovered recovered = {0};
    struct store_error error = {0};
    struct store_turn *turn;
    struct store_snapshot *snapshot;
    struct bytes chunk;
    uint64_t index, term;
    bool left, last;
    fixture_dir (dir);
    struct store *store = open_with_two (dir, &recovered, &turn);
    write_both (store, 1, 5, (const char *const[]){"a", "b", "d", "e", NULL});
    assert_int_equal (store_state_sweep (store, 10, &left, &error), STATUS_OK);
    write_both (store, 1, 10, (const char *const[]){"b", "c", NULL});
    install (turn, 1, 10);
    for (int start = 0; start < 2; start++) {
        check_keys (store, 1, false, "bc");
        check_keys (store, 1, true, "cb");
        assert_int_equal (store_snapshot_open (store, SHARD, REPLICA, &snapshot, &index, &term), STATUS_OK);
        assert_int_equal (index, 10);
        assert_int_equal (store_snapshot_next (snapshot, &chunk, &last), STATUS_OK);
        assert_true (last);
        assert_int_equal (bytes_get_u32 (chunk.data + 28), 2); /* its rows */
        store_snapshot_close (&snapshot);
        store_turn_destroy (&turn);
        store_close (&store);
        store = fixture_open (dir, &recovered);
        turn = store_turn_new (store);
    }
    store_turn_destroy (&turn);
    store_close (&store);
    fixture_recovered_close (&recovered);
    fixture_remove (dir);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_store_scan__no_reader_takes_a_failed_read_for_the_end),
        cmocka_unit_test (test_store_scan__a_cached_block_hides_no_damage_from_the_scrubber),
        cmocka_unit_test (test_store_scan__a_failed_read_does_not_end_the_log),
        cmocka_unit_test (test_store_scan__rows_that_are_gone_without_a_word_are_missed),
        cmocka_unit_test (test_store_scan__a_changed_row_is_never_exported_even_after_it_was_replaced),
        cmocka_unit_test (test_store_scan__a_row_that_changes_on_its_way_to_the_disk_is_not_written),
        cmocka_unit_test (test_store_scan__a_crash_before_a_write_back_leaves_the_sum_of_the_live_state),
        cmocka_unit_test (test_store_scan__no_state_is_written_without_its_sum),
        cmocka_unit_test (test_store_scan__what_an_older_version_wrote_is_not_counted),
        cmocka_unit_test (test_store_scan__the_number_of_a_deleted_generation_is_not_given_again),
        cmocka_unit_test (test_store_scan__what_an_older_version_deleted_stays_deleted),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
