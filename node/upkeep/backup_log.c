/* cluster.ReadLog: the applied entries of a shard that this node leads, for an archive.
 *
 * The leadership is confirmed first, so the reply covers everything that any node had applied when the call arrived. A
 * restore to a point in time depends on that (node/backup/cut.h). The logs keep unarchived entries only up to a
 * size (flush.c): a reader that falls further behind is told where the log ends now. */
#include "node/upkeep/upkeep.h"
#include "schemas/backup_files/archive_entry.h"
#include "schemas/generated/backup.h"

#define BUSY_RETRY_MS 50

void backup_log_answer (struct upkeep *upkeep, struct call *call, const struct read_log_request *request)
{
    struct calls *calls = upkeep->calls;
    if (!backup_check_caller (upkeep, call))
        return;
    struct replica *replica = backup_leading_replica (upkeep, call, request->shard);
    if (replica == NULL)
        return;
    for (size_t i = 0; i < LOG_READS_MAX; i++) {
        struct log_read *read = &upkeep->log_reads[i];
        if (read->call != 0 && call_find (calls, read->call) != NULL)
            continue;
        *read = (struct log_read){.call = call_token (calls, call), .has_after = request->has_after};
        if (request->has_after) {
            read->index = request->after.index;
            read->term = request->after.term;
        }
        backup_confirm_leadership (calls, call, replica);
        return;
    }
    call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
        "this node is answering too many reads of its logs; try again", BUSY_RETRY_MS);
}

/* Packs the entries after part->after into `out`, as many as fit. */
static void pack_entries (const struct shard *shard, struct log_part *part, uint8_t *out)
{
    const struct raft_entry *from;
    while ((from = shard_log_entry (shard, part->last.index + 1)) != NULL) {
        struct archive_entry entry = {.term = from->term};
        if (from->type == RAFT_ENTRY_COMMAND)
            entry.payload = from->payload;
        if (part->bytes + ARCHIVE_ENTRY_HEAD_BYTES + entry.payload.len > ARCHIVE_PART_BYTES_MAX)
            return;
        part->bytes += archive_entry_write (&entry, out + part->bytes);
        part->last = (struct log_position){.index = from->index, .term = from->term};
    }
}

void backup_log_confirmed (struct upkeep *upkeep, struct call *call)
{
    struct core *core = upkeep->core;
    const struct log_read *read = upkeep->log_reads;
    while (read->call != call_token (upkeep->calls, call)) {
        read++;
        maitre_assert (read < upkeep->log_reads + LOG_READS_MAX);
    }
    struct replica *replica = replica_of (core, call->shard);
    const struct shard *shard = replica->core;
    struct shard_status status;
    shard_status_get (shard, &status);
    bool continues = read->has_after && read->term != 0 && shard_log_term (shard, read->index) == read->term;
    uint64_t index = continues ? read->index : status.applied_index;
    struct log_position after = {.index = index, .term = shard_log_term (shard, index)};
    uint8_t webhook_key[IDENTITY_HOOK_KEY_BYTES];
    identity_hook_key (upkeep->calls->identity, webhook_key);
    struct read_log_reply reply = {.part = {.shard = call->shard, .after = after, .last = after},
        .applied = status.applied_index,
        .log_time_ms = status.log_time_ms,
        .secret = bytes_get_u32 (webhook_key)};
    explicit_bzero (webhook_key, sizeof webhook_key);
    pack_entries (shard, &reply.part, core->encoded);
    replica->archived_index = reply.part.last.index;
    replica->archived_term = status.term;
    reply.entries = bytes_of (core->encoded, reply.part.bytes);
    call_answer_value (upkeep->calls, call, &reply);
}
