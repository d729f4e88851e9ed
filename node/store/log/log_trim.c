/* Sorted files of the log that hold only dropped turns are deleted. RocksDB would merge them with all the others: it reads everything,
 * and writes again what is about to be dropped, beside the syncs. It still does where too many files pile up.
 *
 * A file has marks as well, and may be the only one with a quiet replica's vote. So once a file's worth of turns all marks are written
 * again, and a file goes only when that was done twice behind it: one torn or rotted turn must not take all of them along.
 *
 * Newer releases of RocksDB have no call that deletes a file of level 0. With them (MAITRED_LOG_TRIM_BY_COMPACTION) only compaction
 * frees the space, and log_open.c lets it start early. That costs more disk writes; the stored format is the same.
 */
#include <stdlib.h>

#include "node/store/log/log_internal.h"

bool log_trim_restates (struct store *store, rocksdb_writebatch_t *batch, uint64_t first)
{
    return store->stats.turn_bytes - store->trim.restated_bytes >= log_memtable_bytes (store) &&
           log_marks_put_all (batch, &store->registry, first);
}

void log_trim_restated (struct store *store)
{
    struct store_trim *trim = &store->trim;
    trim->below_turn = trim->restated_first;
    trim->restated_first = store->turn_first;
    trim->restated_bytes = store->stats.turn_bytes;
}

#ifdef MAITRED_LOG_TRIM_BY_COMPACTION

void store_log_trim (struct store *store)
{
    (void) store;
}

#else

static uint64_t number_of (const rocksdb_livefiles_t *files, int i)
{
    const char *name = rocksdb_livefiles_name (files, i);
    return strtoull (name + (name[0] == '/'), NULL, 10);
}

/* RocksDB numbers a file when all that goes into it has been written: so those up to `newest` have no turn behind the one under way.
 * Returns the number up to which files may go. */
static uint64_t note_files (struct store *store, uint64_t newest)
{
    struct store_trim *trim = &store->trim;
    pthread_mutex_lock (&store->lock);
    if (trim->count < STORE_TRIM_LOOKS && (trim->count == 0 || trim->looks[trim->count - 1].file < newest))
        trim->looks[trim->count++] = (struct store_trim_look){.file = newest, .turn = store->turn_last + 1};
    size_t over = 0;
    while (over < trim->count && trim->looks[over].turn < trim->below_turn)
        trim->needless_file = trim->looks[over++].file;
    trim->count -= over;
    memmove (trim->looks, trim->looks + over, trim->count * sizeof *trim->looks);
    pthread_mutex_unlock (&store->lock);
    return trim->needless_file;
}

void store_log_trim (struct store *store)
{
    const rocksdb_livefiles_t *files = rocksdb_livefiles (store->log.db);
    int count = rocksdb_livefiles_count (files);
    uint64_t newest = 0;
    for (int i = 0; i < count; i++)
        newest = number_of (files, i) > newest ? number_of (files, i) : newest;
    uint64_t needless = note_files (store, newest);
    /* They are listed by level, the newest of level 0 first. RocksDB deletes none that has an older one below it, or is being merged. */
    for (int i = count - 1; i >= 0 && number_of (files, i) <= needless; i--)
        rocksdb_delete_file (store->log.db, rocksdb_livefiles_name (files, i));
    rocksdb_livefiles_destroy (files);
}

#endif
