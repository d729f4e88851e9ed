/* A voter's side of a comparison: it reports its hash, notes the verdict, and saves its rows before a refill (compare.h). */
#include <stdio.h>

#include "node/store/state/store_keep.h"
#include "node/upkeep/upkeep.h"

/* ---- saving the rows */

static void *keep_rows (void *argument)
{
    struct compare_keeper *keeper = argument;
    keeper->status = store_keep_rows (
        keeper->store, keeper->shard, keeper->cursor, &keeper->cancel, &keeper->folder, &keeper->error);
    atomic_store (&keeper->over, true);
    return NULL;
}

void compare_keeper_stop (struct upkeep *upkeep)
{
    struct compare_keeper *keeper = &upkeep->comparer.keeper;
    atomic_store (&keeper->cancel, true);
    worker_stop (&keeper->worker);
    store_cursor_close (&keeper->cursor);
}

static void keeping_failed (struct replica *replica, uint64_t index, const char *why)
{
    replica->compared.failed_index = index;
    event_log (EVENT_LOG_ERROR, "the rows of a replica that differs cannot be saved, so it is not refilled",
        event_log_u64 ("shard", replica->shard), event_log_text ("why", why));
}

/* Does nothing while the replica has to wait: for its write-back, or for the rows of another replica. */
static void begin_keeping (struct upkeep *upkeep, struct replica *replica, uint64_t index)
{
    struct core *core = upkeep->core;
    struct compare_keeper *keeper = &upkeep->comparer.keeper;
    if (core->disk_full) {
        keeping_failed (replica, index, "the disk is full");
        return;
    }
    struct shard_status status;
    shard_status_get (replica->core, &status);
    uint64_t kept = status.stalled_index != 0 ? status.stalled_index - 1 : index;
    replica->wanted = kept > replica->wanted ? kept : replica->wanted;
    if (replica->written < kept || keeper->cursor != NULL || upkeep->mending != MEND_NONE)
        return;
    *keeper = (struct compare_keeper){.store = core->store,
        .shard = replica->shard,
        .generation = replica->generation,
        .replica = replica->id,
        .index = index};
    if (store_cursor_open_checking (core->store, replica->shard, replica->id, replica->generation, &keeper->cursor) !=
            STATUS_OK ||
        worker_start (&keeper->worker, "keeper", 1, keep_rows, keeper) != STATUS_OK) {
        compare_keeper_stop (upkeep);
        keeping_failed (replica, index, "there is no memory or no thread for it");
    }
}

void compare_keeper_step (struct upkeep *upkeep)
{
    struct compare_keeper *keeper = &upkeep->comparer.keeper;
    if (keeper->cursor == NULL)
        return;
    if (upkeep->core->disk_full)
        atomic_store (&keeper->cancel, true);
    if (!atomic_load (&keeper->over))
        return;
    compare_keeper_stop (upkeep);
    struct replica *replica = replica_of (upkeep->core, keeper->shard);
    if (replica == NULL || replica->id != keeper->replica || replica->generation != keeper->generation)
        return;
    if (keeper->status == STATUS_OK)
        replica->compared.kept_folder = keeper->folder;
    else if (keeper->status == STATUS_DATA_LOSS)
        quarantine_begin (upkeep, replica, keeper->error.text);
    else
        keeping_failed (replica, keeper->index, keeper->error.text);
}

/* ---- the leader's requests */

static bool check_caller (struct upkeep *upkeep, struct call *call)
{
    if (call->source != CALL_CLIENT && id_is_zero (&call->principal.id) && call->principal.roles == ROLE_ADMIN)
        return true;
    call_refuse (upkeep->calls, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
        "only nodes make this call; use maitre cluster reconcile", 0);
    return false;
}

static struct replica *serving_replica (struct core *core, uint64_t shard, uint64_t id)
{
    struct replica *replica = replica_of (core, (uint32_t) shard);
    return replica != NULL && replica->id == id && !replica->damaged && !replica->dead ? replica : NULL;
}

/* A replica that is stalled by a patch has other rows than its leader, but nothing says which are right. It reports a hash
 * that no other has. */
static enum replica_hash_progress hash_at (const struct replica *replica, uint64_t index, uint64_t *hash)
{
    struct shard_status status;
    shard_status_get (replica->core, &status);
    if (status.trust != SHARD_CORRUPT && (status.stalled_index == 0 || status.stalled_index > index))
        return shard_compare_hash (replica->core, index, hash);
    *hash = status.trust != SHARD_CORRUPT && status.stalled_by_patch ? replica->id : ~replica->id;
    return REPLICA_HASH_PROGRESS_DONE;
}

void compare_answer_hash (struct upkeep *upkeep, struct call *call, const struct replica_hash_request *request)
{
    if (!check_caller (upkeep, call))
        return;
    struct replica *replica = serving_replica (upkeep->core, request->shard, request->replica);
    struct replica_hash_reply reply = {.progress = REPLICA_HASH_PROGRESS_NONE};
    if (replica != NULL) {
        if (request->index > replica->compared.asked_index)
            replica->compared.asked_index = request->index;
        reply.progress = hash_at (replica, request->index, &reply.hash);
        reply.trusted = !replica->suspect;
    }
    call_answer_value (upkeep->calls, call, &reply);
}

/* A replica that was overruled has become corrupt since it reported its hash. */
static bool is_current (const struct replica *replica, const struct replica_verdict_request *request, uint64_t *hash)
{
    struct shard_status status;
    shard_status_get (replica->core, &status);
    return status.term == request->term && request->index == replica->compared.asked_index &&
           hash_at (replica, request->index, hash) == REPLICA_HASH_PROGRESS_DONE &&
           (*hash == request->hash || status.trust == SHARD_CORRUPT);
}

/* A finding is about one generation of the state: a snapshot or a refill ends it. */
static bool has_finding (const struct replica *replica, enum compare_outcome outcome)
{
    return replica != NULL && replica->compared.outcome == outcome &&
           replica->compared.generation == replica->generation;
}

static void note_verdict (
    struct core *core, struct replica *replica, enum compare_outcome outcome, uint64_t index, uint64_t hash)
{
    struct replica_compared *compared = &replica->compared;
    if (has_finding (replica, outcome))
        return;
    compared->outcome = outcome;
    compared->generation = replica->generation;
    compared->kept_folder = 0;
    if (outcome != COMPARE_OUTCOME_DIFFERS && outcome != COMPARE_OUTCOME_NO_MAJORITY)
        return;
    compared->again_ms = core->now_ms + COMPARE_AGAIN_MS; /* in case it leads by then */
    char text[17];
    snprintf (text, sizeof text, "%016llx", (unsigned long long) hash);
    event_log (EVENT_LOG_ERROR,
        outcome == COMPARE_OUTCOME_DIFFERS
            ? "this replica is wrong and will be refilled; see client/manual/operators/corruption.md"
            : "the replicas differ and it is not known which is right, so none is replaced; see "
              "client/manual/operators/corruption.md",
        event_log_u64 ("shard", replica->shard), event_log_u64 ("index", index), event_log_text ("hash", text));
}

static void refill (struct upkeep *upkeep, struct replica *replica, uint64_t index, struct replica_verdict_reply *reply)
{
    struct replica_compared *compared = &replica->compared;
    compare_keeper_step (upkeep);
    if (compared->kept_folder != 0 && !store_keep_exists (upkeep->core->store, compared->kept_folder))
        compared->kept_folder = 0;
    if (compared->kept_folder == 0) {
        if (compared->failed_index != index)
            begin_keeping (upkeep, replica, index);
        reply->keeping = compared->failed_index != index;
        return;
    }
    char folder[32];
    snprintf (folder, sizeof folder, "damaged-%u", compared->kept_folder);
    event_log (EVENT_LOG_WARN, "the replica that differs leaves service and is refilled; its rows are kept",
        event_log_u64 ("shard", replica->shard), event_log_text ("folder", folder));
    reply->has_kept_folder = true;
    reply->kept_folder = compared->refilled_folder = compared->kept_folder;
    compared->again_ms = 0;
    replica->was_corrupt = false;
    upkeep->core->counters.refills++;
    quarantine_replica (upkeep, replica);
}

void compare_answer_verdict (struct upkeep *upkeep, struct call *call, const struct replica_verdict_request *request)
{
    if (!check_caller (upkeep, call))
        return;
    struct replica *replica = serving_replica (upkeep->core, request->shard, request->replica);
    struct replica_verdict_reply reply = {.keeping = false};
    uint64_t hash;
    if (replica != NULL && is_current (replica, request, &hash)) {
        bool overruled = request->has_overruled && request->overruled;
        enum compare_outcome outcome = (enum compare_outcome) request->outcome;
        if (overruled)
            replica_step (
                upkeep->core, replica, &(struct shard_event){.type = SHARD_EVENT_TRUST, .trust = SHARD_CORRUPT});
        else if (outcome == COMPARE_OUTCOME_DIFFERS && hash != ~replica->id)
            outcome = COMPARE_OUTCOME_NO_MAJORITY; /* a leader of release 0.4.0 goes by the majority */
        note_verdict (upkeep->core, replica, outcome, request->index, request->hash);
        if (request->refill && outcome == COMPARE_OUTCOME_DIFFERS && !replica_alone (replica))
            refill (upkeep, replica, request->index, &reply);
    }
    call_answer_value (upkeep->calls, call, &reply);
}

/* ---- what the node reports */

static bool is_wrong (const struct replica *replica, const struct shard_status *status)
{
    return has_finding (replica, COMPARE_OUTCOME_DIFFERS) || (status->trust == SHARD_CORRUPT && !replica->damaged);
}

static bool is_disputed (const struct replica *replica, const struct shard_status *status)
{
    return has_finding (replica, COMPARE_OUTCOME_NO_MAJORITY) ||
           (status->stalled_by_patch && status->trust != SHARD_CORRUPT);
}

void compare_fill_condition (const struct core *core, struct node_condition *condition)
{
    for (uint32_t shard = core->config.shards + 1; shard-- > 0;) { /* so the lowest shard is named */
        const struct replica *replica = core->replicas[shard];
        struct shard_status status;
        if (replica == NULL)
            continue;
        shard_status_get (replica->core, &status);
        if (is_wrong (replica, &status)) {
            condition->has_differing_shard = true;
            condition->differing_shard = shard;
        }
        if (is_disputed (replica, &status)) {
            condition->has_disputed_shard = true;
            condition->disputed_shard = shard;
        }
        uint32_t folder = replica->compared.refilled_folder;
        if (folder != 0 && store_keep_exists (core->store, folder)) {
            condition->has_refilled_shard = condition->has_kept_folder = true;
            condition->refilled_shard = shard;
            condition->kept_folder = folder;
        }
    }
}

uint32_t compare_differing_count (const struct core *core)
{
    uint32_t count = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct replica *replica = core->replicas[shard];
        struct shard_status status;
        if (replica == NULL)
            continue;
        shard_status_get (replica->core, &status);
        count += is_wrong (replica, &status) || is_disputed (replica, &status);
    }
    return count;
}
