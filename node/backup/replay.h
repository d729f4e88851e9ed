/* One shard in memory: loaded, advanced by log entries as a node would apply them, and written as the image of a backup.
 *
 * Module: node/backup, not pure. Thread safety: one thread for each replay.
 */
#ifndef MAITRED_NODE_BACKUP_REPLAY_H
#define MAITRED_NODE_BACKUP_REPLAY_H

#include "node/backup/cut.h"
#include "node/machine/machine.h"
#include "schemas/backup_files/archive_entry.h"
#include "schemas/backup_files/backup_writer.h"

struct replay {
    struct state *state; /* empty at first. The caller may load it, and then sets the position */
    struct log_position position;
    /* Later entries do not forget delivered news: the delivery may be missing in the other shard, and news can be delivered
     * twice. Their other rows are written, because later patches build on them. */
    uint64_t keeps_news_after;
    bool has_misfit; /* the entry at the position has failed, because it patches a row that differs from its leader's */
    struct cut *cut; /* is shown each row that an entry writes; may be NULL */

    struct services_config config;
    void *table; /* a struct table, whose tag cannot be named beside keys.h */
    uint8_t *memory;
    struct arena arena;
    struct buffer spare;
};

/* RESOURCE_EXHAUSTED. It needs replay_close in any case. */
WARN_UNUSED enum status replay_init (
    struct replay *replay, const struct id *cluster, uint32_t shard, uint32_t shard_count, struct backup_error *error);
void replay_close (struct replay *replay);

/* Applies the entry after the position. After a failure the state is unusable. DATA_LOSS; UNIMPLEMENTED: it needs a newer
 * release; RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status replay_apply (
    struct replay *replay, const struct archive_entry *entry, struct backup_error *error);

/* Recounts the state, and writes it if it is sound. DATA_LOSS: nothing was written; INTERNAL; RESOURCE_EXHAUSTED. */
WARN_UNUSED enum status replay_write (
    struct replay *replay, struct backup_writer *writer, uint32_t node, struct backup_error *error);

#endif
