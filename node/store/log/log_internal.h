/* What the files of the log share.
 *
 * Room: node/store/log, private to node/store. Under the store's lock or on its writer thread, as each says.
 */
#ifndef MAITRED_NODE_STORE_LOG_LOG_INTERNAL_H
#define MAITRED_NODE_STORE_LOG_LOG_INTERNAL_H

#include "node/store/log/pack.h"
#include "node/store/folder/store_internal.h"
#include "node/store/log/store_log.h"

/* ---- log_open.c: as database.c says */

enum database_use { DATABASE_READ, DATABASE_WRITE, DATABASE_CREATE };
WARN_UNUSED enum status database_open_log_at (
    struct store *store, struct database *log, const char *dir, enum database_use use, struct store_error *error);
WARN_UNUSED enum status database_open_log (struct store *store, bool create, struct store_error *error);
size_t log_memtable_bytes (const struct store *store);

/* ---- log_marks.c */

#define LOG_MARK_BYTES 64 /* at most, without its configuration */

/* The marks that a change leaves; scratch has room for one. first: 'm'. */
void log_marks_put (rocksdb_writebatch_t *batch, const struct registry_change *change, uint8_t *scratch);
void log_marks_put_first (rocksdb_writebatch_t *batch, uint64_t first);
/* All that there are. False: no memory, nothing was put. Lock held. */
bool log_marks_put_all (rocksdb_writebatch_t *batch, const struct registry *registry, uint64_t first);

/* ---- log_trim.c; lock held */

/* Where that is due, puts all marks in front of a turn's own: true. restated: that turn is synced and accounted for. */
bool log_trim_restates (struct store *store, rocksdb_writebatch_t *batch, uint64_t first);
void log_trim_restated (struct store *store);

/* ---- store_log.c */

/* store_log_recover, told where the state of a replica ends (store_state_applied). */
typedef enum status log_applied (struct store *store, uint32_t shard, uint64_t replica, uint32_t generation,
    uint64_t *index, uint64_t *term, struct store_error *error);
WARN_UNUSED enum status log_recover (
    struct store *store, const struct store_recovery *recovery, log_applied *applied, struct store_error *error);

/* Notes the packed size of turn_last, just committed or recovered. Lock held (or before any other thread). */
void store_log_note_turn (struct store *store, uint64_t turn, size_t bytes);

/* ---- store_hole.c */

/* What the mark of a salvage says. INTERNAL: it cannot be read. */
WARN_UNUSED enum status store_hole_marked (
    const struct store *store, enum store_salvaged *salvaged, struct store_error *error);

/* What the scan of the write-ahead files called rot: the folder becomes suspect, what is left takes their place, and they
 * are kept in damaged-N/. Before the log is opened. INTERNAL. */
WARN_UNUSED enum status store_hole_salvage (struct store *store, const char *reason, struct store_error *error);

/* These whole turns (part 0, parts 1), or this part of one (parts 0: store_hole_parts follows), are lost. False: no memory. */
WARN_UNUSED bool store_hole_note (struct store *store, uint64_t turn, uint64_t turns, uint32_t part, uint32_t parts);
void store_hole_parts (struct store *store, uint64_t turn, uint32_t parts);

/* The first turn: empty parts where some were lost. */
void store_hole_fill (const struct store *store, rocksdb_writebatch_t *batch);

/* That turn is synced: takes the mark of the salvage away. INTERNAL: it stays, and the next start looks once more. */
WARN_UNUSED enum status store_hole_close (struct store *store);

/* That turn is synced, or the store is closed. */
void store_hole_forget (struct store *store);

/* ---- store_rebuild.c */

/* Closes the log database, makes it anew and opens it. WHOLE takes what is LEFT where it must. error->text: why. DATA_LOSS: no
 * other node has what may be lost, nothing was changed; or the new one is as bad. INTERNAL: nothing was changed, but the
 * folder may be suspect. */
WARN_UNUSED enum status store_rebuild (struct store *store, enum store_rebuild_from from, struct store_error *error);

/* What a start would make of the log that is closed, as a database in `dir`, an empty folder elsewhere; nothing else is
 * written. left: of what is left of it, else of nothing. INTERNAL. */
WARN_UNUSED enum status store_rebuild_view (struct store *store, const char *dir, bool left, struct store_error *error);

/* Ends or undoes what a crash interrupted, before the log is looked at. INTERNAL. */
WARN_UNUSED enum status store_rebuild_settle (struct store *store, struct store_error *error);

/* The next start makes the log anew, for this process has met damage that a start may not meet. Whether it is asked to, and
 * why; INTERNAL: that cannot be read. */
void store_rebuild_ask (struct store *store, const char *why);
WARN_UNUSED enum status store_rebuild_asked (const struct store *store, bool *asked, struct store_error *why);

/* ---- log_unlisted.c: sorted files that the log's index has lost */

/* Before the log is opened: all its sorted files are kept until they were looked at. INTERNAL. */
WARN_UNUSED enum status log_unlisted_keep (struct store *store, struct store_error *error);

/* The log is open. DATA_LOSS: one that it does not list holds what it does not know. INTERNAL. */
WARN_UNUSED enum status log_unlisted_check (struct store *store, struct store_error *error);

/* Those that were kept are in the log's folder again, for store_rebuild; or are kept no longer. INTERNAL. */
WARN_UNUSED enum status log_unlisted_restore (struct store *store, struct store_error *error);
WARN_UNUSED enum status log_unlisted_forget (struct store *store, struct store_error *error);

/* Reads what had been dropped of the log and still stands in its files: a compaction that meets damage there stops the
 * database for good. DATA_LOSS, INTERNAL. */
WARN_UNUSED enum status store_log_check_dropped (struct store *store, struct store_error *error);

/* As before anything of the log was read. */
void store_log_forget (struct store *store);

/* Forgets the sizes of turns below `first`. Lock held. */
void store_log_forget_turns (struct store *store, uint64_t first);

#endif
