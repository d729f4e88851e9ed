/* Who joins and who leaves. The system shard alone decides: it gives the numbers and the replica ids. */
#include "node/services/frame/cluster/cluster.h"

#include "node/placement/placement_recover.h"
#include "node/placement/placement_resize.h"
#include "node/services/billing/pay_calls/pay.h"

bool cluster_refused (struct service_call *call, enum placement_verdict verdict)
{
    if (verdict == PLACEMENT_FINE)
        return false;
    const struct placement_objection *objection = placement_objection (verdict);
    const struct placement record = cluster_record_load (call);
    char *message = service_alloc (call, PLACEMENT_MESSAGE_BYTES);
    placement_explain (&record, verdict, message);
    service_refuse (call, objection->status, objection->reason, message, NULL);
    call->in_doubt = objection->status == STATUS_UNAVAILABLE; /* not recorded, so that the retry can succeed */
    return true;
}

static bool is_admin (struct service_call *call)
{
    if ((call->principal.roles & ROLE_ADMIN) != 0)
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
        "only an administrator says who joins and leaves; ask one, or use an administrator's API key", NULL);
    return false;
}

void cluster_invite_apply (struct service_call *call)
{
    const struct invite_request *request = call->request;
    if (!is_admin (call))
        return;
    struct placement record = cluster_record_load (call);
    if (cluster_refused (call, placement_invite (&record, request, call->time_ms, call->arena)))
        return;
    cluster_record_store (call, &record);
    struct invite_reply reply = {.expires_ms = call->time_ms + request->for_ms};
    service_reply_ok (call, &invite_reply_type, &reply);
}

/* The entry node has put the hash in the place of the secret, so that the log never has it. */
void cluster_join_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct join_request *request = call->request;
    (void) prepare;
    (void) logged_body;
    if (request->has_secret)
        cluster_refused (call, PLACEMENT_NOT_INVITED);
}

/* The entry node speaks for whoever has an invitation: with the cluster's own right. */
void cluster_join_apply (struct service_call *call)
{
    if (!is_admin (call))
        return;
    struct placement record = cluster_record_load (call);
    if (cluster_refused (
            call, placement_join (&record, call->request, call->config->shard_count, call->time_ms, call->arena)))
        return;
    cluster_record_store (call, &record);
    uint32_t moves, done;
    placement_count (&record, &moves, &done);
    const struct join_request *request = call->request;
    struct join_reply reply = {
        .node = record.members_count, .moves = moves, .has_public_key = true, .public_key = request->public_key};
    service_reply_ok (call, &join_reply_type, &reply);
}

void cluster_remove_node_apply (struct service_call *call)
{
    const struct remove_node_request *request = call->request;
    if (!is_admin (call))
        return;
    struct placement record = cluster_record_load (call);
    if (cluster_refused (
            call, placement_remove (&record, request, call->config->shard_count, call->time_ms, call->arena)))
        return;
    struct remove_node_reply reply;
    if (!placement_removal (&record, request->node, call->config->shard_count, call->arena, &reply)) {
        cluster_refused (call, PLACEMENT_NO_MEMORY);
        return;
    }
    cluster_record_store (call, &record);
    service_reply_ok (call, &remove_node_reply_type, &reply);
}

static void cancel_replacement (struct service_call *call, struct placement *record)
{
    struct keep_node_reply reply = {.node = record->running.node, .has_restored = true, .restored = true};
    if (cluster_refused (call, placement_undo (record, call->config->shard_count, call->arena)))
        return;
    cluster_record_store (call, record);
    service_reply_ok (call, &keep_node_reply_type, &reply);
}

void cluster_keep_node_apply (struct service_call *call)
{
    const struct keep_node_request *request = call->request;
    if (!is_admin (call))
        return;
    struct placement record = cluster_record_load (call);
    if (!request->automatic && placement_replaces (&record, request->node)) {
        cancel_replacement (call, &record);
        return;
    }
    uint64_t epoch = record.epoch;
    if (cluster_refused (
            call, placement_keep (&record, request, call->config->shard_count, call->time_ms, call->arena)))
        return;
    uint32_t moves = 0, done;
    if (record.epoch != epoch) {
        cluster_record_store (call, &record);
        placement_count (&record, &moves, &done);
    }
    struct keep_node_reply reply = {.node = request->node, .moves = moves};
    service_reply_ok (call, &keep_node_reply_type, &reply);
}

void cluster_pause_moves_apply (struct service_call *call)
{
    const struct pause_moves_request *request = call->request;
    if (!is_admin (call))
        return;
    struct placement record = cluster_record_load (call);
    struct pause_moves_reply reply = {.paused = !(request->has_resume && request->resume)};
    placement_pause (&record, reply.paused);
    cluster_record_store (call, &record);
    service_reply_ok (call, &pause_moves_reply_type, &reply);
}

void cluster_set_replication_apply (struct service_call *call)
{
    const struct set_replication_request *request = call->request;
    uint32_t shards = call->config->shard_count;
    if (!is_admin (call))
        return;
    struct placement record = cluster_record_load (call);
    uint64_t epoch = record.epoch;
    if (cluster_refused (call, placement_resize (&record, request, shards, call->time_ms, call->arena)))
        return;
    if (record.epoch != epoch)
        cluster_record_store (call, &record);
    struct set_replication_reply reply = {
        .replication = record.has_rows ? placement_replication (&record, shards) : request->first.replication,
        .moves = placement_resize_left (&record, shards),
        .epoch = record.epoch};
    service_reply_ok (call, &set_replication_reply_type, &reply);
}

void cluster_note_recovery_apply (struct service_call *call)
{
    if (!service_is_node (call)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only a node chooses the survivors; use maitre cluster recover", NULL);
        return;
    }
    struct placement record = cluster_record_load (call);
    if (cluster_refused (
            call, placement_recover (&record, call->request, call->config->shard_count, call->time_ms, call->arena)))
        return;
    cluster_record_store (call, &record);
    const struct note_recovery_request *request = call->request;
    uint64_t since_ms = call->time_ms;
    for (size_t i = 0; i < request->shards_count; i++)
        since_ms = request->shards[i].last_write_ms < since_ms ? request->shards[i].last_write_ms : since_ms;
    pay_marks_rewind (call, since_ms);
    service_reply_ok (call, &empty_type, &(struct empty){0});
}

static uint64_t count_closed (const struct placement *record)
{
    uint64_t count = 0;
    for (size_t i = 0; i < record->recovery.closed.len; i++)
        count += (uint64_t) __builtin_popcount (record->recovery.closed.data[i]);
    return count;
}

void cluster_open_shards_apply (struct service_call *call)
{
    const struct open_shards_request *request = call->request;
    if (!is_admin (call))
        return;
    if (request->shard > call->config->shard_count) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "NO_SUCH_SHARD",
            "the cluster has no such shard; maitre cluster status says how many there are", "shard");
        return;
    }
    struct placement record = cluster_record_load (call);
    uint64_t before = count_closed (&record);
    if (request->recovery != record.recovery.number) {
        cluster_refused (call, PLACEMENT_OUTDATED);
        return;
    }
    if (cluster_refused (call,
            placement_open (&record, (uint32_t) request->shard, call->arena) ? PLACEMENT_FINE : PLACEMENT_NO_MEMORY))
        return;
    const struct open_shards_reply reply = {
        .opened = before - count_closed (&record), .closed = count_closed (&record)};
    if (reply.opened > 0)
        cluster_record_store (call, &record);
    service_reply_ok (call, &open_shards_reply_type, &reply);
}
