/* cluster.Recover: asks all remaining nodes what they have, chooses the survivors, and has the system shard record them. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/members/recovery.h"

#define RETRY_MS 200
#define MESSAGE_BYTES 400
#define SALVAGE "see \"When most nodes are lost\" in client/manual/operators/backups.md"

/* The one that is under way at this node. It lives until all its own calls are answered. */
struct recovery_call {
    uint64_t client_call, epoch;
    bool dry_run;
    uint64_t lost[CLUSTER_NODES_MAX];
    size_t lost_count;
    uint32_t waiting; /* calls of its own */
    struct recover_reply reply;
    struct recovered_shard recovered[CORE_SHARDS];
    struct shard_survey surveys[]; /* by shard */
};

__attribute__ ((format (printf, 5, 6))) static bool refuse (
    struct membership *membership, struct call *call, enum status status, const char *reason, const char *format, ...)
{
    char message[MESSAGE_BYTES];
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (message, sizeof message, format, arguments);
    va_end (arguments);
    call_refuse (membership->calls, call, status, reason, message, status == STATUS_UNAVAILABLE ? RETRY_MS : 0);
    return false;
}

/* ---- before it begins */

static bool is_lost (const struct recover_request *request, uint32_t node)
{
    for (size_t i = 0; i < request->lost_count; i++)
        if (request->lost[i] == node)
            return true;
    return false;
}

static bool check_nodes (struct membership *membership, struct call *call, const struct recover_request *request)
{
    const struct core *core = membership->core;
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        bool is_down = roster_is_down (membership, node);
        if (core->config.nodes.nodes[node - 1].left || is_down == is_lost (request, node))
            continue;
        if (is_down)
            return refuse (membership, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED",
                "node %u is down too, and may have newer data; start it, or name it as lost", node);
        return refuse (membership, call, STATUS_FAILED_PRECONDITION, "NODE_RUNS",
            "node %u is running with its data folder, or was a moment ago, so it is not lost", node);
    }
    if (replica_majority_lost (core, 0))
        return refuse (membership, call, STATUS_FAILED_PRECONDITION, "CANNOT_RECOVER",
            "shard 0 has lost its majority, so this cluster cannot be recovered; use maitre snapshot "
            "salvage: " SALVAGE);
    return true;
}

/* False after answering the call. */
static bool check_request (struct membership *membership, struct call *call, const struct recover_request *request)
{
    const struct cluster_nodes *nodes = &membership->core->config.nodes;
    bool is_repeated = membership->placement.record.has_recovery;
    if ((call->principal.roles & ROLE_ADMIN) == 0)
        return refuse (membership, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only an administrator recovers shards; ask one, or use an administrator's API key");
    for (size_t i = 0; i < request->lost_count; i++) {
        if (request->lost[i] > nodes->node_count)
            return refuse (membership, call, STATUS_INVALID_ARGUMENT, "NO_SUCH_NODE",
                "the cluster has no node %u; maitre node list has them", (unsigned) request->lost[i]);
        is_repeated = is_repeated && nodes->nodes[request->lost[i] - 1].left;
    }
    if (is_repeated) {
        call_answer_value (membership->calls, call, &(struct recover_reply){.has_repeated = true, .repeated = true});
        return false;
    }
    if (!request->dry_run && !request->stay_off)
        return refuse (membership, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "confirm with stay_off that the lost machines never run with their data again");
    if (membership->recovery != NULL)
        return refuse (membership, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED",
            "this node is still asking the others for an earlier request; try again");
    return joining_knows_cluster (membership, call) && check_nodes (membership, call, request);
}

/* ---- the survey */

static void surveyed (void *asker, struct call *own, const struct route_answer *answer)
{
    struct membership *membership = asker;
    struct core *core = membership->core;
    struct recovery_call *self = membership->recovery;
    struct call *call = call_find (membership->calls, self->client_call);
    struct replica_reports_reply reports;
    self->waiting--;
    if (call == NULL)
        return;
    arena_reset (&core->arena);
    if (answer->status == STATUS_OK &&
        codec_decode (&replica_reports_reply_type, answer->body, CODEC_STRICT, &core->arena, &reports, NULL) ==
            STATUS_OK &&
        reports.epoch == self->epoch)
        recovery_survey_add (core, self->surveys, own->forwarded_to, &reports);
    else
        refuse (membership, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED",
            "node %u has not reported its present replicas; try again", own->forwarded_to);
}

static bool ask (struct membership *membership, struct call *call, uint32_t node)
{
    struct calls *calls = membership->calls;
    struct call *own = call_own (
        calls, METHOD_NUMBER_CLUSTER_REPLICA_REPORTS, call_remaining_ms (membership->core, call), surveyed, membership);
    if (own != NULL && forward_send (calls, own, BYTES_LITERAL ("\xa0"), node, 1)) {
        membership->recovery->waiting++;
        return true;
    }
    if (own != NULL)
        call_free (calls, own);
    return refuse (membership, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED",
        "node %u cannot be reached from here; ask another node", node);
}

void recovery_call_start (struct membership *membership, struct call *call, const struct recover_request *request)
{
    struct core *core = membership->core;
    if (!check_request (membership, call, request))
        return;
    struct recovery_call *self = calloc (1, sizeof *self + (core->config.shards + 1) * sizeof *self->surveys);
    if (self == NULL) {
        joining_refuse (membership, call, PLACEMENT_NO_MEMORY);
        return;
    }
    membership->recovery = self;
    self->client_call = call_token (membership->calls, call);
    self->epoch = core->map.epoch;
    self->dry_run = request->dry_run;
    self->reply.shards = self->recovered;
    const struct replica_reports_reply own = recovery_survey_own (core);
    recovery_survey_add (core, self->surveys, core->config.node, &own);
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++)
        if (is_lost (request, node))
            self->lost[self->lost_count++] = node;
        else if (node != core->config.node && !core->config.nodes.nodes[node - 1].left && !ask (membership, call, node))
            return;
}

/* ---- the decision */

/* Fills the reply's shards, and raises *term to the highest of theirs. False after refusing. */
static bool choose_survivors (struct membership *membership, struct call *call, uint64_t *term)
{
    struct recovery_call *self = membership->recovery;
    for (uint32_t shard = 0; shard <= membership->core->config.shards; shard++) {
        const struct shard_survey *survey = &self->surveys[shard];
        if (recovery_survey_can_elect (survey))
            continue;
        if (survey->is_unchecked)
            return refuse (membership, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED",
                "a replica of shard %u is still checking its data; try again", shard);
        if (shard == 0 || survey->best.replica == 0)
            return refuse (membership, call, STATUS_FAILED_PRECONDITION, "CANNOT_RECOVER",
                "shard %u has %s left, so this cluster cannot be recovered; restore a backup, or use maitre snapshot "
                "salvage: " SALVAGE,
                shard, shard == 0 ? "no majority" : "no sound replica");
        *term = survey->term > *term ? survey->term : *term;
        self->recovered[self->reply.shards_count++] = (struct recovered_shard){.shard = shard,
            .node = survey->best_node,
            .replica = survey->best.replica,
            .last_write_ms = survey->best.last_write_ms,
            .has_newer_node =
                survey->newest_term != survey->best.last_term || survey->newest_index != survey->best.last_index,
            .newer_node = survey->newest_node};
    }
    if (self->reply.shards_count == 0 && !placement_recovers (&membership->placement.record))
        return refuse (membership, call, STATUS_FAILED_PRECONDITION, "CANNOT_RECOVER",
            "every shard still has a majority, so nothing needs a recovery; replace or remove the nodes instead");
    return true;
}

static void recorded (void *asker, struct call *own, const struct route_answer *answer)
{
    struct membership *membership = asker;
    struct call *call = call_find (membership->calls, membership->recovery->client_call);
    (void) own;
    membership->recovery->waiting--;
    if (call != NULL && answer->status == STATUS_OK)
        call_answer_value (membership->calls, call, &membership->recovery->reply);
    else if (call != NULL)
        call_answer (membership->calls, call, answer);
}

static void submit (struct membership *membership, struct call *call, const struct note_recovery_request *request)
{
    struct core *core = membership->core;
    size_t len = 0;
    struct call *own = call_own (
        membership->calls, METHOD_NUMBER_CLUSTER_NOTE_RECOVERY, call_remaining_ms (core, call), recorded, membership);
    if (own == NULL) {
        refuse (membership, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
            "this node has too many calls in flight; try again");
        return;
    }
    enum status status = codec_encode (&note_recovery_request_type, request, core->page, CORE_PAGE_BYTES_MAX, &len);
    maitre_assert (status == STATUS_OK);
    membership->recovery->waiting++;
    call_route (membership->calls, own, bytes_of (core->page, len), 0);
}

static void decide (struct membership *membership, struct call *call)
{
    struct core *core = membership->core;
    struct recovery_call *self = membership->recovery;
    struct placement after = membership->placement.record;
    uint64_t term = 0;
    if (self->epoch != after.epoch) {
        joining_refuse (membership, call, PLACEMENT_OUTDATED);
        return;
    }
    if (!choose_survivors (membership, call, &term))
        return;
    arena_reset (&core->arena);
    const struct note_recovery_request request = {.epoch = self->epoch,
        .lost = self->lost,
        .lost_count = self->lost_count,
        .shards = self->recovered,
        .shards_count = self->reply.shards_count,
        .term = term + UINT64_C (2) * RAFT_TERMS_SKIPPED, /* the lost replicas may have been in later terms */
        .has_first = !after.has_rows,
        .first = after.has_rows ? (struct first_placement){0} : joining_first_placement (membership)};
    enum placement_verdict verdict = placement_recover (&after, &request, core->config.shards, 0, &core->arena);
    if (verdict != PLACEMENT_FINE)
        joining_refuse (membership, call, verdict);
    else if (self->dry_run)
        call_answer_value (membership->calls, call, &self->reply);
    else
        submit (membership, call, &request);
}

void recovery_call_tick (struct membership *membership)
{
    const struct recovery_call *self = membership->recovery;
    if (self == NULL || self->waiting > 0)
        return;
    struct call *call = call_find (membership->calls, self->client_call);
    if (call != NULL)
        decide (membership, call);
    if (self->waiting == 0)
        recovery_call_close (membership);
}

void recovery_call_close (struct membership *membership)
{
    free (membership->recovery);
    membership->recovery = NULL;
}
