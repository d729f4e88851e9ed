/* What the files of the room share: the open store and the RocksDB handles.
 *
 * Room: node/store/folder, private. Lock order: `sweeping`, then `lock`, which is never held over a RocksDB write or sync.
 *
 * Invariant: only the writer thread changes registry and turn numbers after recovery, under `lock`; others read under it.
 */
#ifndef MAITRED_NODE_STORE_FOLDER_STORE_INTERNAL_H
#define MAITRED_NODE_STORE_FOLDER_STORE_INTERNAL_H

#include <pthread.h>
#include <rocksdb/c.h>
#include <stdatomic.h>

#include "node/store/folder/folder.h"
#include "node/store/folder/registry.h"
#include "node/store/folder/small_file.h"
#include "node/store/folder/store.h"

/* One database and what opening it made. */
struct database {
    rocksdb_t *db;
    rocksdb_options_t *options;
    rocksdb_cache_t *cache;
    rocksdb_readoptions_t *read;
    rocksdb_writeoptions_t *write;
    rocksdb_ratelimiter_t *limiter;
    rocksdb_compactionfilter_t *pace; /* of the state alone: state_pace.h */
    atomic_size_t pace_bytes_per_s;
    rocksdb_env_t *env;
};

/* In the data folder from before a salvage until the turn that closes its holes is synced. A lost batch need not leave a gap
 * in the numbers: its turn may have been dropped since, or have been the last. But terms, cuts and generations stood in it. */
#define STORE_SALVAGED "SALVAGED"
enum store_salvaged {
    STORE_SALVAGED_NOTHING = 0,
    STORE_SALVAGED_MIDDLE, /* what stood behind the damage was found */
    STORE_SALVAGED_END,    /* ... or not */
};

/* From what a log database was made anew. */
enum store_rebuild_from {
    STORE_REBUILD_NOT = 0,
    STORE_REBUILD_WHOLE, /* all that counts can be read: nothing is lost */
    STORE_REBUILD_LEFT,  /* the rows that can be found in its files: the folder is suspect, there are holes */
    STORE_REBUILD_EMPTY, /* nothing: all replicas start over */
};

/* Parts of turns that a start did not find: written as empty ones by the first turn, for the numbers must not have gaps. */
struct store_gap {
    uint64_t turn, turns; /* whole turns, or one part of one */
    uint32_t part, parts; /* parts 0: not known yet */
};

#define STORE_TRIM_LOOKS 32

/* Which sorted files of the log are needless (log_trim.c). */
struct store_trim {
    uint64_t restated_bytes; /* stats.turn_bytes when all marks were written last ... */
    uint64_t restated_first; /* ... the first turn that was needed then ... */
    uint64_t below_turn;     /* ... and the time before */
    struct store_trim_look {
        uint64_t file, turn; /* files up to this number have no turn behind that one */
    } looks[STORE_TRIM_LOOKS];
    size_t count;
    uint64_t needless_file;
};

struct state_deleted; /* state_deleted.h */

struct store {
    struct folder folder;
    char *log_dir, *state_dir, *ingest_dir, *files_dir;
    struct store_options options;
    struct database log, state;
    pthread_mutex_t lock;
    pthread_mutex_t sweeping; /* no import begins while a sweep looks for garbage */
    /* RocksDB holds its mutex over a sync while it ingests a file, and needs that mutex to tell a property. So during an
     * ingest, the last figures stand. */
    pthread_mutex_t ingesting;
    _Atomic uint64_t level0_files, held_bytes;
    struct registry registry;
    struct state_deleted *deleted; /* NULL while no state database is open */
    bool recovered;
    enum store_salvaged salvaged;
    bool holed; /* until the first turn: the log has gaps, or a replica's log is broken */
    enum store_rebuild_from rebuilt;
    char rebuilt_why[sizeof ((struct store_error *) NULL)->text];
    struct store_gap *gaps;
    size_t gaps_count;
    struct store_hole hole;         /* what the start found of that */
    uint64_t turn_first, turn_last; /* turns in the log: [first, last]; first = last + 1 when it is empty */
    uint32_t *turn_bytes;           /* ring of the packed bytes of those, by turn */
    size_t turn_room;
    uint64_t log_bytes;
    uint64_t collect_from_turn; /* next turn at which to look for turns that nobody needs */
    size_t log_ahead;           /* bytes of zeros that the log has in front of it (wal_ahead) */
    struct store_trim trim;
    atomic_bool failed;
    atomic_uint readers;     /* open cursors, snapshots and imports */
    atomic_uint imports;     /* open imports among them */
    atomic_uint file_number; /* names of SST files on their way in */
    struct store_stats stats;
};

/* ---- database_manifest.c */

/* True: the manifest of the database in `dir` is damaged, and RocksDB must not read it. */
bool database_manifest_seems_recycled (const char *dir);

/* ---- database_fail.c */

/* RocksDB's error string, freed here, as a status: DATA_LOSS for damage, else INTERNAL. error gets "what: text". */
enum status database_fail (struct store_error *error, const char *what, char *text);

/* Whether such a string says that the disk, or the share of it that this node may have, is full. */
bool database_full (const char *text);

/* Deletes what a crash left on its way into the state database. INTERNAL. */
WARN_UNUSED enum status store_forget_ingest (struct store *store, struct store_error *error);

/* ---- store_place.c: whether this folder lies where it was last used, or is a copy: then it becomes suspect. INTERNAL. */
WARN_UNUSED enum status store_place_check (struct store *store, struct store_error *error);

/* ---- database.c: opening. DATA_LOSS: it is damaged; INTERNAL: the system refuses, or another program has it open: nothing is
 * wrong with the data then, and nobody sets them aside. */

/* Options that both databases share, then their tables', then it is opened. Pair with database_close whatever happens. */
WARN_UNUSED enum status database_prepare (
    struct store *store, struct database *database, bool create, struct store_error *error);
int database_open_files (const struct store *store); /* at most, of each */
bool database_set_by_text (struct database *database, const char *text);
void database_limit (struct database *database, size_t bytes_per_s); /* of flushes and compactions */
void database_set_table (struct database *database, size_t cache_bytes, size_t block_bytes, bool filter);
WARN_UNUSED enum status database_open (
    struct database *database, const char *dir, bool read_only, const char *what, struct store_error *error);
int database_level0_files (const struct database *database); /* that wait for compaction */
void database_close (struct database *database);

#endif
