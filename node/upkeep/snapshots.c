/* Snapshots out of and into the state database, and the state under a shard that an import exchanges. */
#include <stdlib.h>

#include "node/upkeep/ingest.h"
#include "schemas/runtime/planted.h"

/* ---- the services' view: whichever table is live */

static struct state *live (void *context)
{
    return table_state (((struct replica *) context)->table);
}

static bool get (void *context, struct bytes key, struct bytes *value)
{
    return state_get (live (context), key, value);
}

static void scan (void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    state_scan (live (context), from, to, reverse, visit, argument);
}

/* Fault injection, after a row was put. No service reads the added row, and each replica gives it another value. */
static void pass_faults (struct replica *replica, struct bytes key)
{
    if (replica->shard == 0)
        return;
    if (failpoint (FAILPOINT_STATE_FLIP))
        table_inject_bit_flip (replica->table, key);
    bool is_stray = failpoint (FAILPOINT_STATE_STRAY_ROW);
    if (!is_stray && !failpoint (FAILPOINT_STATE_DIVERGE))
        return;
    uint8_t value[8];
    struct state_sum before, after;
    (void) table_sum (replica->table, &before);
    bytes_put_u64 (value, replica->id);
    state_put (table_state (replica->table), BYTES_LITERAL ("\xffstray"), bytes_of (value, sizeof value));
    if (is_stray && table_sum (replica->table, &after))
        table_set_sum (replica->table, (struct state_sum){.rows = after.rows, .hash = before.hash});
}

static void put (void *context, struct bytes key, struct bytes value)
{
    failpoint_pass (FAILPOINT_APPLY_CHANGE_BEFORE);
    state_put (live (context), key, value);
    failpoint_pass (FAILPOINT_APPLY_CHANGE_AFTER);
    pass_faults (context, key);
}

static void remove_key (void *context, struct bytes key)
{
    state_remove (live (context), key);
}

static bool failed (void *context)
{
    struct replica *replica = context;
    replica->read_failed = replica->read_failed || failpoint (FAILPOINT_STATE_READ); /* as a table's failure stays */
    return replica->read_failed || state_failed (live (context));
}

static const struct state_ops ops = {.get = get, .scan = scan, .put = put, .remove = remove_key, .failed = failed};

void replica_bind_state (struct replica *replica)
{
    replica->state = (struct state){.ops = &ops, .context = replica};
}

bool replica_expected_hash (void *replica, uint64_t *hash)
{
    struct state_sum sum;
    bool known = table_sum (((struct replica *) replica)->table, &sum);
    *hash = sum.hash;
    return known;
}

/* ---- out */

/* The store's chunks and the shard's are cut differently: on the way the former are a stream, each behind its length. The
 * importing store checks their numbers and checksums. */
#define LENGTH_BYTES 4
#define INCOMING_BYTES_MAX (STORE_CHUNK_BYTES_MAX + STATE_VALUE_BYTES_MAX + 4096)

struct outgoing {
    uint32_t shard, generation; /* a backup's image can outlive its replica */
    uint64_t replica;
    struct store_snapshot *snapshot;
    struct bytes chunk; /* the store's */
    size_t sent;        /* of its length and bytes */
    bool last, open;
};

static bool open_snapshot (void *context, uint32_t shard, uint64_t *index, uint64_t *term, void **out)
{
    struct upkeep *upkeep = context;
    struct core *core = upkeep->core;
    struct replica *replica = replica_of (core, shard);
    if (upkeep->mending != MEND_NONE)
        return false; /* it is asked for again */
    struct outgoing *outgoing = calloc (1, sizeof *outgoing);
    maitre_assert (outgoing != NULL);
    enum status status = failpoint (FAILPOINT_SNAPSHOT_OPEN_BEFORE)
                             ? STATUS_INTERNAL
                             : store_snapshot_open (core->store, shard, replica->id, &outgoing->snapshot, index, term);
    if (status != STATUS_OK) {
        replica->unreadable |= status == STATUS_DATA_LOSS;
        free (outgoing);
        return false;
    }
    failpoint_pass (FAILPOINT_SNAPSHOT_OPEN_AFTER);
    outgoing->shard = shard;
    outgoing->replica = replica->id;
    outgoing->generation = replica->generation;
    *out = outgoing;
    return true;
}

static void note_failed_read (struct upkeep *upkeep, const struct outgoing *outgoing, enum status status)
{
    struct replica *replica = replica_of (upkeep->core, outgoing->shard);
    if (replica == NULL || replica->id != outgoing->replica || replica->generation != outgoing->generation)
        return;
    if (status == STATUS_ABORTED)
        self_check_fail (upkeep, replica, CHECK_FAILED);
    maitre_assert (status != STATUS_DATA_LOSS || !PLANTED (NODE_BAD_BLOCK_CRASHES));
    replica->unreadable |= status == STATUS_DATA_LOSS;
}

static bool next_chunk (void *context, void *snapshot, uint8_t *out, size_t size, size_t *len, bool *last)
{
    struct upkeep *upkeep = context;
    struct outgoing *outgoing = snapshot;
    *len = 0;
    if (upkeep->mending == MEND_COPIED)
        return false; /* the database under it goes away */
    if (failpoint (FAILPOINT_SNAPSHOT_READ_BEFORE))
        return false;
    while (*len < size) {
        if (!outgoing->open) {
            if (outgoing->last)
                break;
            enum status status = store_snapshot_next (outgoing->snapshot, &outgoing->chunk, &outgoing->last);
            if (status != STATUS_OK) { /* without memory or files it is asked for again */
                note_failed_read (upkeep, outgoing, status);
                return false;
            }
            outgoing->open = true;
            outgoing->sent = 0;
        }
        if (outgoing->sent == 0) {
            if (size - *len < LENGTH_BYTES)
                break;
            bytes_put_u32 (out + *len, (uint32_t) outgoing->chunk.len);
            *len += LENGTH_BYTES;
            outgoing->sent = LENGTH_BYTES;
        }
        size_t left = outgoing->chunk.len - (outgoing->sent - LENGTH_BYTES);
        size_t part = left < size - *len ? left : size - *len;
        memcpy (out + *len, outgoing->chunk.data + (outgoing->sent - LENGTH_BYTES), part);
        *len += part;
        outgoing->sent += part;
        outgoing->open = part < left;
    }
    failpoint_pass (FAILPOINT_SNAPSHOT_READ_AFTER);
    *last = outgoing->last && !outgoing->open;
    return true;
}

static void close_snapshot (void *context, void *snapshot)
{
    (void) context;
    struct outgoing *outgoing = snapshot;
    store_snapshot_close (&outgoing->snapshot);
    free (outgoing);
}

/* ---- in */

/* The reactor never waits for the flusher, whose round or sweep can take as long as RocksDB likes: receive_chunk has the lock
 * for the whole step, or drops the chunk, which comes again. */
bool flusher_disk_try (struct upkeep *upkeep)
{
    maitre_assert (!upkeep->disk_held);
    upkeep->disk_held = !atomic_load (&upkeep->ingesting) && pthread_mutex_trylock (&upkeep->flusher.disk) == 0;
    if (!upkeep->disk_held)
        upkeep->disk_refused_ms = upkeep->core->now_ms;
    return upkeep->disk_held;
}

void flusher_disk_release (struct upkeep *upkeep)
{
    maitre_assert (upkeep->disk_held);
    upkeep->disk_held = false;
    pthread_mutex_unlock (&upkeep->flusher.disk);
}

/* The process ends when this is told to the shard. As with a write-back that fails, its next start looks at all state: what
 * the database refuses to take may be the damage that lies beside it. */
static void state_refused (struct core *core, uint32_t shard, const char *why)
{
    event_log (
        EVENT_LOG_ERROR, "a snapshot cannot be received", event_log_u64 ("shard", shard), event_log_text ("why", why));
    mend_at_start (core);
}

/* Nothing of it was live. The disk is looked at now, not within the second: until there is room no chunk is taken. */
static void no_room (struct core *core, uint32_t shard)
{
    event_log (EVENT_LOG_WARN, "no room for a snapshot: it is given up and asked for again; make room on the disk",
        event_log_u64 ("shard", shard));
    core->disk_checked_ms = 0;
}

/* What lies in the database already is damaged: it is made anew meanwhile, and the snapshot comes again. */
static void damage_beside (struct upkeep *upkeep, const char *why)
{
    event_log (EVENT_LOG_WARN, "the state database is damaged", event_log_text ("why", why));
    mend_begin (upkeep);
}

static bool begin_import (void *context, uint32_t shard, uint64_t id, uint64_t index, uint64_t term)
{
    struct upkeep *upkeep = context;
    struct core *core = upkeep->core;
    struct replica *replica = replica_of (core, shard);
    struct store_error error;
    maitre_assert (replica->id == id && replica->import == NULL);
    replica->incoming_len = 0;
    if (upkeep->mending != MEND_NONE)
        return true; /* its first chunk is refused, and it comes again */
    if (failpoint (FAILPOINT_SNAPSHOT_BEGIN_BEFORE))
        return false;
    maitre_assert (upkeep->disk_held);
    enum status status = store_import_begin (core->store, shard, id, index, term, &replica->import, &error);
    failpoint_pass (FAILPOINT_SNAPSHOT_BEGIN_AFTER);
    if (status == STATUS_RESOURCE_EXHAUSTED) {
        no_room (core, shard);
        return true; /* its first chunk is refused */
    }
    if (status == STATUS_DATA_LOSS) {
        damage_beside (upkeep, error.text);
        return true;
    }
    if (status != STATUS_OK)
        state_refused (core, shard, error.text);
    else
        event_log (
            EVENT_LOG_INFO, "receiving a snapshot", event_log_u64 ("shard", shard), event_log_u64 ("index", index));
    return status == STATUS_OK;
}

static enum status take_stored_chunk (struct upkeep *upkeep, struct replica *replica)
{
    if (failpoint (FAILPOINT_SNAPSHOT_CHUNK_BEFORE))
        return STATUS_INTERNAL;
    maitre_assert (upkeep->disk_held);
    enum status status = store_import_chunk (
        replica->import, bytes_of (replica->incoming + LENGTH_BYTES, replica->incoming_len - LENGTH_BYTES));
    failpoint_pass (FAILPOINT_SNAPSHOT_CHUNK_AFTER);
    replica->incoming_len = 0;
    if (status == STATUS_DATA_LOSS) /* the chunk's checksum, not our disk */
        status = STATUS_INVALID_ARGUMENT;
    if (status == STATUS_INVALID_ARGUMENT)
        event_log (EVENT_LOG_WARN, "a snapshot's content is damaged where it comes from: refused",
            event_log_u64 ("shard", replica->shard));
    if (status == STATUS_RESOURCE_EXHAUSTED)
        no_room (upkeep->core, replica->shard);
    return status;
}

static enum status take_chunk (void *context, uint32_t shard, struct bytes data)
{
    struct upkeep *upkeep = context;
    struct replica *replica = replica_of (upkeep->core, shard);
    if (replica->import == NULL || upkeep->mending != MEND_NONE)
        return STATUS_INVALID_ARGUMENT;
    if (replica->incoming == NULL) {
        replica->incoming = malloc (INCOMING_BYTES_MAX + LENGTH_BYTES);
        maitre_assert (replica->incoming != NULL);
    }
    while (data.len > 0) {
        size_t want = LENGTH_BYTES;
        if (replica->incoming_len >= LENGTH_BYTES) {
            want += bytes_get_u32 (replica->incoming);
            if (want <= LENGTH_BYTES || want > INCOMING_BYTES_MAX + LENGTH_BYTES)
                return STATUS_INVALID_ARGUMENT;
        }
        size_t part = want - replica->incoming_len < data.len ? want - replica->incoming_len : data.len;
        memcpy (replica->incoming + replica->incoming_len, data.data, part);
        replica->incoming_len += part;
        data = bytes_of (data.data + part, data.len - part);
        if (want > LENGTH_BYTES && replica->incoming_len == want) {
            enum status status = take_stored_chunk (upkeep, replica);
            if (status != STATUS_OK)
                return status;
        }
    }
    return STATUS_OK;
}

void import_end (struct replica *replica)
{
    if (replica->ingest != NULL)
        (void) ingest_end (replica, &(uint32_t){0}, &(struct store_error){""});
    store_import_close (&replica->import); /* its own files alone: no lock */
    free (replica->incoming);
    replica->incoming = NULL;
    replica->incoming_len = 0;
}

static void abort_import (void *context, uint32_t shard)
{
    struct upkeep *upkeep = context;
    import_end (replica_of (upkeep->core, shard));
}

/* The generation, the cut of the log and the configuration in one batch of their own. The writer is idle meanwhile, and
 * nothing of this replica stands in the open batch (receive_chunk sees to that). */
static bool install (struct core *core, struct replica *replica, uint32_t generation, uint64_t index, uint64_t term,
    const struct raft_configuration *members)
{
    uint8_t config[RAFT_CONFIGURATION_BYTES_MAX];
    size_t config_len = raft_configuration_encode (members, config);
    bool keep_log = !shard_restore_resets (replica->core, index, term);
    struct store_error error;
    log_writer_wait (core);
    store_turn_reset (core->install);
    if (failpoint (FAILPOINT_SNAPSHOT_SWITCH_BEFORE))
        return false;
    enum status status = store_turn_install (
        core->install, replica->shard, replica->id, generation, index, term, bytes_of (config, config_len), keep_log);
    if (status == STATUS_OK)
        status = store_turn_commit (core->install, &error);
    failpoint_pass (FAILPOINT_SNAPSHOT_SWITCH_AFTER);
    return status == STATUS_OK;
}

/* Between these, waiting for the last chunk's repeat is worth it, and its sender does not give up meanwhile. */
#define BESIDE_SYNC_MS_MIN 100
#define BESIDE_SYNC_MS_MAX 1200

static bool is_import_ready (void *context, uint32_t shard)
{
    struct upkeep *upkeep = context;
    struct replica *replica = replica_of (upkeep->core, shard);
    const uint32_t sync_ms = upkeep->core->leadership.nodes[upkeep->core->config.node].sync_ms;
    if (replica->import == NULL || replica->ingest != NULL || sync_ms < BESIDE_SYNC_MS_MIN ||
        sync_ms > BESIDE_SYNC_MS_MAX)
        return true; /* no chunk is taken while an ingest runs */
    ingest_begin (upkeep, replica);

    return replica->ingest == NULL;
}

static enum status finish_import (
    void *context, uint32_t shard, uint64_t index, uint64_t term, const struct raft_configuration *members)
{
    struct upkeep *upkeep = context;
    struct core *core = upkeep->core;
    struct replica *replica = replica_of (core, shard);
    uint32_t generation = 0;
    struct store_error error = {"injected"};
    maitre_assert (!replica_unwritten (replica));
    maitre_assert (upkeep->disk_held);
    if (replica->import == NULL)
        return STATUS_UNAVAILABLE; /* mend_begin has ended it */
    enum status status = failpoint (FAILPOINT_SNAPSHOT_FINISH_BEFORE) ? STATUS_INTERNAL
                         : replica->ingest != NULL                    ? ingest_end (replica, &generation, &error)
                                                   : store_import_finish (replica->import, &generation, &error);
    if (status == STATUS_DATA_LOSS) { /* to find a place for the new file it reads some that are there */
        import_end (replica);
        damage_beside (upkeep, error.text);
        return STATUS_UNAVAILABLE;
    }
    if (status != STATUS_OK)
        state_refused (core, shard, error.text);
    /* A write-back of the old table that is under way is for a generation that nobody reads any more. */
    flush_forget (upkeep, replica);
    bool installed = status == STATUS_OK && install (core, replica, generation, index, term, members);
    struct state_sum sum = installed ? store_import_sum (replica->import) : (struct state_sum){0};
    import_end (replica); /* only now: until the install is committed a sweep must leave the generation alone */
    if (!installed)
        return STATUS_INTERNAL;
    upkeep->old_state = true;
    struct table *table = table_new (core->store, &upkeep->budget, shard, replica->id, generation, false);
    if (table == NULL || failpoint (FAILPOINT_SNAPSHOT_LOAD_BEFORE))
        return STATUS_INTERNAL;
    table_set_sum (table, sum);
    table_warm_begin (table);
    failpoint_pass (FAILPOINT_SNAPSHOT_LOAD_AFTER);
    table_destroy (&replica->table);
    replica->table = table;
    replica->warming = true;
    upkeep->warming = true;
    replica->generation = generation;
    replica->unchecked = replica->unreadable = false;
    replica->check_failure = CHECK_PASSED;
    replica->written = replica->compacted = index;
    event_log (EVENT_LOG_INFO, "snapshot installed", event_log_u64 ("shard", shard), event_log_u64 ("index", index));
    return STATUS_OK;
}

const struct shard_snapshot_ops snapshot_ops = {
    .open = open_snapshot,
    .next = next_chunk,
    .close = close_snapshot,
    .begin = begin_import,
    .chunk = take_chunk,
    .finish = finish_import,
    .abort = abort_import,
    .is_ready = is_import_ready,
};
