/* edit_row STATE_FOLDER OLD NEW: in a stopped node's state, replaces a text by another one of the same length, with valid
 * block checksums. That is what faulty memory leaves on a disk. Exits with 1 if no row has the text. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/store/state/state_internal.h"

static void check (const char *failed)
{
    if (failed == NULL)
        return;
    fprintf (stderr, "edit_row: %s\n", failed);
    exit (2);
}

int main (int argc, char **argv)
{
    char *failed = NULL;
    check (argc == 4 && strlen (argv[2]) == strlen (argv[3]) ? NULL : "usage: edit_row STATE_FOLDER OLD NEW");
    rocksdb_options_t *options = rocksdb_options_create ();
    rocksdb_readoptions_t *read = rocksdb_readoptions_create ();
    rocksdb_writeoptions_t *write = rocksdb_writeoptions_create ();
    rocksdb_flushoptions_t *flush = rocksdb_flushoptions_create ();
    rocksdb_t *db = rocksdb_open (options, argv[1], &failed);
    check (failed);
    rocksdb_iterator_t *at = rocksdb_create_iterator (db, read);
    size_t changed = 0, len = strlen (argv[2]);
    for (rocksdb_iter_seek_to_first (at); rocksdb_iter_valid (at); rocksdb_iter_next (at)) {
        size_t key_len, value_len;
        const char *key = rocksdb_iter_key (at, &key_len);
        char *value = rocksdb_get (db, read, key, key_len, &value_len, &failed);
        char *found = value != NULL ? memmem (value, value_len, argv[2], len) : NULL;
        if (found != NULL) {
            memcpy (found, argv[3], len);
            rocksdb_put (db, write, key, key_len, value, value_len, &failed);
            changed++;
        }
        rocksdb_free (value);
        check (failed);
    }
    rocksdb_iter_destroy (at);
    rocksdb_flush (db, flush, &failed);
    check (failed);
    rocksdb_close (db);
    rocksdb_flushoptions_destroy (flush);
    rocksdb_writeoptions_destroy (write);
    rocksdb_readoptions_destroy (read);
    rocksdb_options_destroy (options);
    return changed == 0;
}
