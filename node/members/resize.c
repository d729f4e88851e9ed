/* A node's part in resizing (node/placement/placement_resize.h). It tells the system shard what the written configuration says
 * and which nodes are down. While it leads that shard, it asks for each further step. */
#include <stdio.h>

#include "node/members/membership.h"
#include "node/placement/placement_resize.h"

#define CHECK_MS 500
#define STATUS_BYTES 300

uint32_t resize_factor (const struct membership *membership)
{
    const struct node_config *config = &membership->core->config;
    const struct placement *record = &membership->placement.record;
    return record->has_rows ? placement_replication (record, config->shards) : config->replication;
}

/* Completes the request, and applies it to a copy of the record. */
static enum placement_verdict rehearse (
    struct membership *membership, struct set_replication_request *request, struct placement *after)
{
    struct core *core = membership->core;
    *after = membership->placement.record;
    request->has_first = !after->has_rows;
    if (request->has_first)
        request->first = joining_first_placement (membership);
    request->down = roster_down (membership, 0, &request->down_count);
    request->has_down = request->down_count > 0;
    return placement_resize (after, request, core->config.shards, 0, &core->arena);
}

static void submit (
    struct membership *membership, struct call *call, struct set_replication_request *request, uint32_t hops)
{
    struct core *core = membership->core;
    struct placement after;
    char text[MOVES_WAITS_BYTES];
    enum placement_verdict verdict = rehearse (membership, request, &after);
    struct set_replication_reply reply = {
        .replication = request->has_replication ? request->replication : resize_factor (membership),
        .moves = placement_resize_left (&after, core->config.shards),
        .epoch = membership->placement.record.epoch};
    const bool changes = after.epoch != reply.epoch;
    const bool foreseen =
        (changes || reply.moves > 0) && placement_resize_foresee (&after, core->config.shards, &core->arena);
    const bool begins = changes && foreseen;
    /* A leader of release 0.5.0 stores the refusal that nodes are down, which then outlasts their return. It may give
     * that one in place of any other that is foreseen here, because its record can be newer. */
    if (verdict != PLACEMENT_FINE && (request->has_down || request->dry_run)) {
        joining_refuse (membership, call, verdict);
    } else if (begins && (reply.replication == PLACEMENT_FACTOR_HIGH || request->has_groups) &&
               !moves_have_room (membership, &after, text)) {
        call_refuse (membership->calls, call, STATUS_FAILED_PRECONDITION, "NO_ROOM", text, 0);
    } else if (request->dry_run) {
        reply.has_ends_zone_protection = reply.ends_zone_protection = begins && survives_zone_ends (membership, &after);
        reply.has_stopping_pairs = (request->has_groups || after.has_groups) &&
                                   survives_pairs (membership, foreseen ? &after : NULL, &reply.stopping_pairs);
        call_answer_value (membership->calls, call, &reply);
    } else {
        size_t len;
        enum status status =
            codec_encode (&set_replication_request_type, request, core->page, CORE_PAGE_BYTES_MAX, &len);
        maitre_assert (status == STATUS_OK);
        call_route (membership->calls, call, bytes_of (core->page, len), hops);
    }
}

void resize_start (struct membership *membership, struct call *call, struct bytes body, uint32_t hops)
{
    struct core *core = membership->core;
    struct set_replication_request request;
    struct codec_error error;
    arena_reset (&core->arena);
    if ((call->principal.roles & ROLE_ADMIN) == 0)
        call_refuse (membership->calls, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only an administrator changes the replication factor or the groups; ask one, or use an administrator's "
            "API key",
            0);
    else if (codec_decode (&set_replication_request_type, body, CODEC_LENIENT, &core->arena, &request, &error) !=
             STATUS_OK)
        call_refuse (membership->calls, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", error.message, 0);
    else if (joining_knows_cluster (membership, call))
        submit (membership, call, &request, hops);
}

/* Counting plans the whole layout, so the count of a record at rest is remembered. */
static uint32_t count_left (const struct membership *membership)
{
    const struct placement *record = &membership->placement.record;
    return !record->has_running && membership->resize_counted_epoch == record->epoch
               ? membership->resize_left
               : placement_resize_left (record, membership->core->config.shards);
}

/* A founded cluster with fewer nodes than replicas would lose a voter of each shard if its rows were stored. */
static bool may_need_step (const struct membership *membership)
{
    const struct core *core = membership->core;
    if (membership->placement.record.has_rows)
        return count_left (membership) > 0;
    return core->config.groups ? core->rules >= RULES_6 && roster_count (core) >= core->config.replication
                               : roster_count (core) >= PLACEMENT_FACTOR_HIGH;
}

void resize_tick (struct membership *membership)
{
    struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    if (!record->has_running) {
        membership->resize_left = count_left (membership);
        membership->resize_counted_epoch = record->epoch;
    }
    if (core->rules < RULES_4 || replica_leader (core, 0) != core->config.node || record->has_running ||
        membership->placement.telling || core->now_ms < membership->resize_checked_ms + CHECK_MS)
        return;
    membership->resize_checked_ms = core->now_ms;
    if (!may_need_step (membership))
        return;
    struct set_replication_request request = {0};
    struct placement after;
    arena_reset (&core->arena);
    if (rehearse (membership, &request, &after) != PLACEMENT_FINE || after.epoch == record->epoch)
        return;
    event_log (EVENT_LOG_INFO, after.running.regroups ? "shards are regrouped" : "shards gain or lose replicas",
        event_log_u64 ("replication", resize_factor (membership)),
        event_log_u64 ("replicas", placement_resize_left (&after, core->config.shards)));
    (void) replacement_tell (membership, METHOD_NUMBER_CLUSTER_SET_REPLICATION, &request);
}

void resize_fill_status (const struct membership *membership, struct status_reply *reply)
{
    struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    uint32_t left = count_left (membership);
    reply->has_replication = true;
    reply->replication = resize_factor (membership);
    reply->has_groups = reply->groups = record->has_rows ? record->has_groups : core->config.groups;
    reply->has_stopping_pairs = core->rules >= RULES_6 && survives_pairs (membership, NULL, &reply->stopping_pairs);
    if (left == 0)
        return;
    struct moves_view view;
    size_t down_count;
    const uint64_t *down = roster_down (membership, 0, &down_count);
    moves_look (membership, &view);
    if (record->has_running && !placement_resizes (record))
        snprintf (view.waits, sizeof view.waits, "the moves of node %u come first", (unsigned) record->running.node);
    else if (record->paused)
        snprintf (view.waits, sizeof view.waits, MOVES_PAUSED);
    else if (!record->has_running && down_count > 0)
        snprintf (view.waits, sizeof view.waits, "start or remove node %u, which is down", (unsigned) down[0]);
    char *text = arena_alloc (&core->arena, STATUS_BYTES);
    maitre_assert (text != NULL);
    snprintf (text, STATUS_BYTES, "%u %s left to %s%s%s", left, left == 1 ? "replica" : "replicas",
        record->has_groups || record->scatters || record->running.regroups ? "move" : "add or drop",
        view.waits[0] != '\0' ? "; " : "", view.waits);
    reply->has_resizing = true;
    reply->resizing = bytes_text (text);
}
