/* cluster.SnapshotOpen, SnapshotRead, SnapshotClose: an image of a shard that this node leads, for a backup.
 *
 *   ASKING --a read round confirmed that this node leads--> WRITING --written back that far--> OPEN --close, idle--> free
 *   OPEN --SnapshotRecount--> COUNTING --> OPEN
 *
 * The round makes it a linearizable point: whatever was acknowledged before the call came is in the state by then, so it is
 * in the image, which is the state as it is written back at that index or a later one, frozen. From then on the image
 * depends on nobody: it is read to its end when the leadership has long gone elsewhere. What a reader may cost is bounded:
 * BACKUPS_MAX images, one piece in memory each, one piece a call; the pace is the reader's.
 *
 * The image is what a follower would get (snapshots.c), and like that one it is given up when the database under it
 * is exchanged: whoever saves begins that shard again. */
#include <stdlib.h>

#include "node/upkeep/upkeep.h"
#include "schemas/generated/backup.h"

#define IDLE_MS 30000
#define BUSY_RETRY_MS 250

static struct backup *find (struct upkeep *upkeep, const struct id *save, uint64_t shard)
{
    for (size_t i = 0; i < BACKUPS_MAX; i++) {
        struct backup *backup = &upkeep->backups[i];
        if (backup->state != BACKUP_FREE && backup->shard == shard && id_equal (&backup->save, save))
            return backup;
    }
    return NULL;
}

static void release (struct upkeep *upkeep, struct backup *backup)
{
    /* Otherwise the recounter would wait for the rest of this image, and take no other, for ever. */
    if (backup->state == BACKUP_COUNTING && backup->recount != NULL)
        (void) recount_step (upkeep, backup, NULL);
    if (backup->snapshot != NULL)
        snapshot_ops.close (upkeep, backup->snapshot);
    free (backup->piece);
    *backup = (struct backup){.state = BACKUP_FREE};
}

void backup_images_close (struct upkeep *upkeep)
{
    recounter_stop (upkeep);
    for (size_t i = 0; i < BACKUPS_MAX; i++)
        release (upkeep, &upkeep->backups[i]);
}

/* ---- open */

static struct backup *take (struct upkeep *upkeep, const struct snapshot_open_request *request)
{
    struct backup *backup = find (upkeep, &request->save, request->shard);
    for (size_t i = 0; i < BACKUPS_MAX && backup == NULL; i++) {
        if (upkeep->backups[i].state == BACKUP_FREE)
            backup = &upkeep->backups[i];
    }
    if (backup == NULL)
        return NULL;
    release (upkeep, backup);
    backup->piece = malloc (SHARD_CHUNK_BYTES);
    if (backup->piece == NULL)
        return NULL;
    backup->save = request->save;
    backup->shard = (uint32_t) request->shard;
    backup->state = BACKUP_ASKING;
    backup->used_ms = upkeep->core->now_ms;
    return backup;
}

void backup_confirm_leadership (struct calls *calls, struct call *call, struct replica *replica)
{
    uint8_t body[PLACEMENT_REQUEST_ENCODED_MAX];
    size_t len;
    struct placement_request request = {.unused = 0};
    enum status status = codec_encode (&placement_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call->started = true;
    struct shard_event event = {.type = SHARD_EVENT_CALL,
        .call = {.token = call_token (calls, call),
            .method = method_by_number (METHOD_NUMBER_CLUSTER_PLACEMENT),
            .principal = call->principal,
            .body = bytes_of (body, len),
            .deadline_ms = call->deadline_ms}};
    replica_step (calls->core, replica, &event);
}

struct replica *backup_leading_replica (struct upkeep *upkeep, struct call *call, uint64_t shard)
{
    struct core *core = upkeep->core;
    struct calls *calls = upkeep->calls;
    if (shard > core->config.shards) {
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "NO_SUCH_SHARD",
            "the cluster has no such shard; cluster.Ring says how many there are", 0);
        return NULL;
    }
    call->shard = (uint32_t) shard;
    struct replica *replica = replica_of (core, call->shard);
    if (replica != NULL && !replica->damaged && replica->leader_node == core->config.node)
        return replica;
    struct route_answer answer = {.status = STATUS_UNAVAILABLE,
        .reason = "NOT_LEADER",
        .message = "another node leads the shard; ask that one (cluster.Where says which)",
        .leader_node = replica_leader (core, call->shard)};
    call_answer (calls, call, &answer);
    return NULL;
}

static void open_image (struct upkeep *upkeep, struct call *call, const struct snapshot_open_request *request)
{
    struct calls *calls = upkeep->calls;
    struct replica *replica = backup_leading_replica (upkeep, call, request->shard);
    if (replica == NULL)
        return;
    struct backup *backup = take (upkeep, request);
    if (backup == NULL) {
        call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "SNAPSHOTS_BUSY",
            "this node gives away as many images of shards as it may; try again when one is read", BUSY_RETRY_MS);
        return;
    }
    backup->call = call_token (calls, call);
    backup_confirm_leadership (calls, call, replica);
}

void backup_images_confirmed (struct upkeep *upkeep, struct call *call)
{
    struct calls *calls = upkeep->calls;
    for (size_t i = 0; i < BACKUPS_MAX; i++) {
        struct backup *backup = &upkeep->backups[i];
        if (backup->state != BACKUP_ASKING || backup->call != call_token (calls, call))
            continue;
        struct replica *replica = replica_of (upkeep->core, backup->shard);
        struct shard_status status;
        shard_status_get (replica->core, &status);
        backup->goal = status.applied_index;
        backup->state = BACKUP_WRITING;
        replica->wanted = backup->goal > replica->wanted ? backup->goal : replica->wanted;
        upkeep->flush_checked_ms = 0; /* somebody waits */
        return;
    }
    call_refuse (calls, call, STATUS_ABORTED, "OPENED_AGAIN", "a later call opened the same image; use that", 0);
}

/* Once the state is written back as far as was confirmed. */
static void begin (struct upkeep *upkeep, struct backup *backup, struct call *call)
{
    struct core *core = upkeep->core;
    struct calls *calls = upkeep->calls;
    struct replica *replica = replica_of (core, backup->shard);
    struct shard_status status;
    shard_status_get (replica->core, &status);
    if (status.trust == SHARD_CORRUPT && replica->leader_node == core->config.node && !status.blocked) {
        release (upkeep, backup);
        call_refuse (calls, call, STATUS_DATA_LOSS, "NO_SOUND_REPLICA",
            "every replica of the shard has wrong rows; see \"Wrong rows\" in client/manual/operators/corruption.md",
            0);
        return;
    }
    if (replica->damaged ||
        !snapshot_ops.open (upkeep, backup->shard, &backup->index, &backup->term, &backup->snapshot)) {
        release (upkeep, backup);
        call_refuse (calls, call, STATUS_UNAVAILABLE, "SNAPSHOT_FAILED",
            "the shard's state on this node's disk cannot be read now; try again, and look at the node's log",
            BUSY_RETRY_MS);
        return;
    }
    maitre_assert (backup->index >= backup->goal);
    backup->state = BACKUP_OPEN;
    backup->used_ms = core->now_ms;
    struct snapshot_open_reply reply = {.cluster = core->config.nodes.cluster,
        .shard_count = core->config.shards,
        .index = backup->index,
        .term = backup->term,
        .log_time_ms = status.log_time_ms,
        .version = bytes_text (core->config.version)};
    uint8_t webhook_key[IDENTITY_HOOK_KEY_BYTES];
    identity_hook_key (calls->identity, webhook_key);
    reply.has_webhook_key = backup->shard == 0 && core->rules >= RULES_3;
    reply.webhook_key = bytes_of (webhook_key, sizeof webhook_key);
    call_answer_value (calls, call, &reply);
    explicit_bzero (webhook_key, sizeof webhook_key);
}

void backup_images_step (struct upkeep *upkeep)
{
    struct core *core = upkeep->core;
    for (size_t i = 0; i < BACKUPS_MAX; i++) {
        struct backup *backup = &upkeep->backups[i];
        if (backup->state == BACKUP_FREE)
            continue;
        struct call *call = backup->state == BACKUP_OPEN ? NULL : call_find (upkeep->calls, backup->call);
        if (replica_of (core, backup->shard) == NULL)
            release (upkeep, backup); /* it has left this node */
        else if (backup->state != BACKUP_OPEN && backup->state != BACKUP_COUNTING && call == NULL)
            release (upkeep, backup); /* answered, by its deadline or with the leadership */
        else if (backup->state == BACKUP_COUNTING && !recount_step (upkeep, backup, call))
            release (upkeep, backup);
        else if (backup->state == BACKUP_WRITING && replica_of (core, backup->shard)->written >= backup->goal)
            begin (upkeep, backup, call);
        else if (backup->state == BACKUP_OPEN &&
                 (upkeep->mending == MEND_COPIED || core->now_ms >= backup->used_ms + IDLE_MS))
            release (upkeep, backup);
    }
}

/* ---- read, close */

static void no_image (struct calls *calls, struct call *call)
{
    call_refuse (calls, call, STATUS_NOT_FOUND, "NO_SNAPSHOT",
        "this node holds no such image (any more): open it again, and begin with its first piece", 0);
}

static void read_piece (struct upkeep *upkeep, struct call *call, const struct snapshot_read_request *request)
{
    struct core *core = upkeep->core;
    struct calls *calls = upkeep->calls;
    struct backup *backup = find (upkeep, &request->save, request->shard);
    if (backup == NULL || backup->state != BACKUP_OPEN) {
        no_image (calls, call);
        return;
    }
    bool again = backup->pieces > 0 && request->piece == backup->pieces - 1;
    if (!again && (request->piece != backup->pieces || backup->last)) {
        call_refuse (calls, call, STATUS_INVALID_ARGUMENT, "WRONG_PIECE",
            "pieces are read in order, each at most once more: open the image again", 0);
        return;
    }
    backup->used_ms = core->now_ms;
    if (!again) {
        if (!snapshot_ops.next (
                upkeep, backup->snapshot, backup->piece, SHARD_CHUNK_BYTES, &backup->piece_len, &backup->last)) {
            struct replica *replica = replica_of (core, backup->shard);
            if (replica != NULL)
                replica_wake (upkeep->core, replica); /* the end of its turn looks whether its state is damaged */
            release (upkeep, backup);
            no_image (calls, call);
            return;
        }
        backup->pieces++;
        core->counters.backup_bytes += backup->piece_len;
    }
    struct snapshot_read_reply reply = {
        .index = backup->index, .last = backup->last, .data = bytes_of (backup->piece, backup->piece_len)};
    call_answer_value (calls, call, &reply);
}

static void recount_image (struct upkeep *upkeep, struct call *call, const struct snapshot_recount_request *request)
{
    struct backup *backup = find (upkeep, &request->save, request->shard);
    if (backup == NULL || backup->state != BACKUP_OPEN || (backup->pieces > 0 && !backup->last))
        no_image (upkeep->calls, call);
    else
        recount_answer (upkeep, call, backup, request->has_behind ? &request->behind : NULL);
}

static void close_image (struct upkeep *upkeep, struct call *call, const struct snapshot_close_request *request)
{
    struct backup *backup = find (upkeep, &request->save, request->shard);
    struct snapshot_close_reply reply = {.unused = 0};
    if (backup != NULL)
        release (upkeep, backup);
    call_answer_value (upkeep->calls, call, &reply);
}

bool backup_check_caller (struct upkeep *upkeep, struct call *call)
{
    if ((call->principal.roles & ROLE_ADMIN) != 0 || call->principal.kind == PRINCIPAL_KIND_BACKUP_KEY)
        return true;
    call_refuse (upkeep->calls, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
        "only an administrator or a backup key saves backups: they hold everybody's data and password hashes", 0);
    return false;
}

void backup_images_answer (struct upkeep *upkeep, struct call *call, const void *request)
{
    if (!backup_check_caller (upkeep, call))
        return;
    switch (call->method->number) {
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN:
        open_image (upkeep, call, request);
        return;
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_READ:
        read_piece (upkeep, call, request);
        return;
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_RECOUNT:
        recount_image (upkeep, call, request);
        return;
    default:
        close_image (upkeep, call, request);
    }
}
