/* An even seed uses a database as the replication log does, and damages its write-ahead file. An odd seed ingests files,
 * as the state does. Both end with a bad block. */
#include "test/sim/conformance/conformance.h"

#include <dirent.h>
#include <fcntl.h>
#include <rocksdb/c.h>
#include <unistd.h>

#define STEPS 400
#define KEYS 60
#define READERS 3
#define PATH_SIZE 512

struct key {
    char text[4];
};

static const char *folder;
static rocksdb_options_t *options;
static rocksdb_t *db;
static char *error, value[70000];
static bool was_damaged;

static struct reader {
    const rocksdb_snapshot_t *snapshot;
    rocksdb_readoptions_t *options;
    rocksdb_iterator_t *iterator;
    struct key lower, upper;
} readers[READERS];

static struct key key_at (size_t number)
{
    return (struct key){{(char) ('a' + number / 8), (char) (number % 8 == 0 ? 0 : '0' + number % 8)}};
}

#define KEY(key) (key).text, strlen ((key).text)

static size_t draw_value (void)
{
    size_t len = below (below (20) == 0 ? sizeof value : 40);
    fill (value, len);
    return len;
}

/* The store tells errors apart by their first words. */
static void report (const char *what)
{
    printf (" %s: %.*s\n", what, error != NULL ? (int) strcspn (error, ":") : 2, error != NULL ? error : "OK");
    rocksdb_free (error);
    error = NULL;
}

/* ---- reading */

static void close_reader (struct reader *reader)
{
    if (reader->options == NULL)
        return;
    rocksdb_iter_destroy (reader->iterator);
    rocksdb_readoptions_destroy (reader->options);
    if (reader->snapshot != NULL)
        rocksdb_release_snapshot (db, reader->snapshot);
    *reader = (struct reader){0};
}

static void open_reader (struct reader *reader, bool bounded)
{
    size_t first = below (KEYS);
    close_reader (reader);
    reader->options = rocksdb_readoptions_create ();
    reader->snapshot = below (2) ? rocksdb_create_snapshot (db) : NULL;
    reader->lower = key_at (first);
    reader->upper = key_at (first + 1 + below (KEYS / 2));
    rocksdb_readoptions_set_snapshot (reader->options, reader->snapshot);
    if (bounded) {
        rocksdb_readoptions_set_iterate_lower_bound (reader->options, KEY (reader->lower));
        rocksdb_readoptions_set_iterate_upper_bound (reader->options, KEY (reader->upper));
    }
    reader->iterator = rocksdb_create_iterator (db, reader->options);
}

static void get (const struct reader *reader, struct key key)
{
    size_t len;
    char *found = rocksdb_get (db, reader->options, KEY (key), &len, &error);
    if (found != NULL)
        print_bytes (found, len);
    rocksdb_free (found);
    report ("get");
}

static void walk (rocksdb_iterator_t *iterator, size_t steps, bool turns)
{
    for (size_t len; steps > 0 && rocksdb_iter_valid (iterator); steps--) {
        const char *found = rocksdb_iter_key (iterator, &len);
        printf (" %.*s", (int) len, found);
        found = rocksdb_iter_value (iterator, &len);
        print_bytes (found, len);
        (turns && below (2) ? rocksdb_iter_prev : rocksdb_iter_next) (iterator);
    }
    rocksdb_iter_get_error (iterator, &error);
    report ("walk");
}

static void read_some (void)
{
    struct reader *reader = &readers[below (READERS)];
    struct key key = key_at (below (KEYS));
    if (reader->options == NULL || below (4) == 0)
        open_reader (reader, below (2));
    get (reader, key);
    if (below (2))
        rocksdb_iter_seek (reader->iterator, KEY (key));
    else if (below (2))
        (below (2) ? rocksdb_iter_seek_to_first : rocksdb_iter_seek_to_last) (reader->iterator);
    walk (reader->iterator, 8, true);
}

static void read_all (void)
{
    open_reader (readers, false);
    rocksdb_iter_seek_to_first (readers->iterator);
    walk (readers->iterator, SIZE_MAX, false);
}

/* ---- writing */

static void commit (rocksdb_writebatch_t *batch)
{
    rocksdb_writeoptions_t *write = rocksdb_writeoptions_create ();
    rocksdb_writeoptions_set_sync (write, below (20) == 0);
    rocksdb_write (db, write, batch, &error);
    report ("write");
    rocksdb_writeoptions_destroy (write);
    rocksdb_writebatch_destroy (batch);
}

static void write_some (void)
{
    rocksdb_writebatch_t *batch = rocksdb_writebatch_create ();
    for (size_t rows = 1 + below (5); rows > 0; rows--) {
        size_t first = below (KEYS), kind = below (12);
        struct key key = key_at (first), end = key_at (first + 1 + below (10));
        if (kind == 0)
            rocksdb_writebatch_delete_range (batch, KEY (key), KEY (end));
        else if (kind < 3)
            rocksdb_writebatch_delete (batch, KEY (key));
        else
            rocksdb_writebatch_put (batch, KEY (key), value, draw_value ());
    }
    commit (batch);
}

/* Some files are empty, and some keys are repeated. */
static void ingest (void)
{
    char path[PATH_SIZE];
    rocksdb_envoptions_t *env = rocksdb_envoptions_create ();
    rocksdb_ingestexternalfileoptions_t *ingestion = rocksdb_ingestexternalfileoptions_create ();
    rocksdb_sstfilewriter_t *writer = rocksdb_sstfilewriter_create (env, options);
    snprintf (path, sizeof path, "%s/new", folder);
    rocksdb_ingestexternalfileoptions_set_move_files (ingestion, 1);
    rocksdb_sstfilewriter_open (writer, path, &error);
    for (size_t at = below (KEYS + 10); at < KEYS; at += below (12)) {
        struct key key = key_at (at);
        if (below (4) == 0)
            rocksdb_sstfilewriter_delete (writer, KEY (key), &error);
        else
            rocksdb_sstfilewriter_put (writer, KEY (key), value, draw_value (), &error);
        report ("add");
    }
    rocksdb_sstfilewriter_finish (writer, &error);
    rocksdb_sstfilewriter_destroy (writer);
    if (error == NULL)
        rocksdb_ingest_external_file (db, (const char *[]){path}, 1, ingestion, &error);
    printf (" left %d", unlink (path) == 0);
    report ("ingest");
    rocksdb_ingestexternalfileoptions_destroy (ingestion);
    rocksdb_envoptions_destroy (env);
}

static void flush (void)
{
    rocksdb_flushoptions_t *waiting = rocksdb_flushoptions_create ();
    rocksdb_flush (db, waiting, &error);
    report ("flush");
    rocksdb_flushoptions_destroy (waiting);
}

static void compact (void)
{
    rocksdb_compactoptions_t *compaction = rocksdb_compactoptions_create ();
    rocksdb_compact_range_opt (db, compaction, NULL, 0, NULL, 0);
    rocksdb_compactoptions_destroy (compaction);
}

/* ---- files */

static void close_database (void)
{
    for (size_t i = 0; i < READERS; i++)
        close_reader (&readers[i]);
    rocksdb_close (db);
}

static bool open_database (int recovery)
{
    rocksdb_options_set_wal_recovery_mode (options, recovery);
    db = rocksdb_open (options, folder, &error);
    report ("open");
    return db != NULL;
}

static int open_newest (const char *ending)
{
    char newest[PATH_SIZE] = "", path[PATH_SIZE];
    DIR *dir = opendir (folder);
    maitre_assert (dir != NULL);
    for (const struct dirent *entry; (entry = readdir (dir)) != NULL;) {
        snprintf (path, sizeof path, "%s/%s", folder, entry->d_name);
        if (strstr (entry->d_name, ending) != NULL && strcmp (path, newest) > 0)
            memcpy (newest, path, sizeof newest);
    }
    closedir (dir);
    return open (newest, O_RDWR | O_CLOEXEC);
}

static void flip (int fd, size_t at)
{
    uint8_t byte;
    bool flipped = pread (fd, &byte, 1, (off_t) at) == 1 && pwrite (fd, &(uint8_t){byte ^ 16}, 1, (off_t) at) == 1;
    maitre_assert (flipped);
}

static void damage_write_ahead_file (void)
{
    static char content[1 << 22];
    int fd = open_newest (".log");
    size_t len = (size_t) pread (fd, content, sizeof content, 0);
    if (!was_damaged) /* afterwards, RocksDB skips sequence numbers */
        print_bytes (content, len);
    if (len > 0 && below (2)) {
        was_damaged = true;
        if (below (2))
            flip (fd, below (len));
        else
            printf (" cut %d", ftruncate (fd, (off_t) below (len)));
    }
    close (fd);
}

static void reopen (bool is_log)
{
    close_database ();
    if (is_log)
        damage_write_ahead_file ();
    if (!open_database (rocksdb_absolute_consistency_recovery)) {
        open_database (rocksdb_point_in_time_recovery);
        write_some ();
        flush (); /* RocksDB has begun this write-ahead file with an empty batch */
    }
    read_all ();
}

static void write_first_key (void)
{
    rocksdb_writebatch_t *batch = rocksdb_writebatch_create ();
    rocksdb_writebatch_put (batch, "a", 1, value, 100);
    commit (batch);
}

static void meet_bad_block (void)
{
    reopen (false);
    close_reader (readers); /* a snapshot that ends later would start a compaction */
    write_first_key ();
    compact ();
    write_first_key ();
    flush ();
    close_database ();
    int fd = open_newest (".sst");
    flip (fd, 0);
    close (fd);
    open_database (rocksdb_point_in_time_recovery);
    read_all ();
    get (readers, key_at (0));
    get (readers, key_at (KEYS - 1));
    write_first_key ();
    compact ();
    write_some ();
}

int main (int argc, char **argv)
{
    maitre_assert (argc == 3);
    random_state = strtoull (argv[1], NULL, 10);
    folder = argv[2];
    bool is_log = random_state % 2 == 0;
    options = rocksdb_options_create ();
    rocksdb_get_options_from_string (options, "allow_fallocate=false", options, &error);
    open_database (rocksdb_point_in_time_recovery);
    rocksdb_options_set_create_if_missing (options, 1);
    open_database (rocksdb_point_in_time_recovery);
    for (size_t step = 0; step < STEPS; step++) {
        size_t kind = below (100);
        printf ("%zu", step);
        if (kind < 3)
            reopen (is_log);
        else if (kind < 7)
            (kind < 6 ? flush : compact) ();
        else if (kind < 15 && !is_log)
            ingest ();
        else
            (kind < 50 ? write_some : read_some) ();
    }
    meet_bad_block ();
    close_database ();
    rocksdb_options_set_error_if_exists (options, 1);
    open_database (rocksdb_point_in_time_recovery);
    rocksdb_options_destroy (options);
    return 0;
}
