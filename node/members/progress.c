/* What a node that joins says of itself in its log: how far it is, and who does not reach it. */
#include "node/members/membership.h"

#define SAY_MS 2000
#define ALONE_MS 10000
#define MIB (UINT64_C (1024) * 1024)

/* Nobody gives a node anything that he cannot reach. */
static void name_silent (struct membership *membership)
{
    const struct core *core = membership->core;
    const struct cluster_member *self = &core->config.nodes.nodes[core->config.node - 1];
    for (uint32_t node = 1; node <= core->config.nodes.node_count; node++) {
        const struct cluster_member *other = &core->config.nodes.nodes[node - 1];
        if (node == core->config.node || other->left)
            continue;
        if (!core->map.link_up[node])
            event_log (EVENT_LOG_WARN, "joining waits: this machine does not reach a node; open the way to its port",
                event_log_u64 ("peer", node), event_log_text ("at", other->peer_endpoint));
        else if (id_is_zero (&membership->peers[node].uuid))
            event_log (EVENT_LOG_WARN, "joining waits: a node does not reach this machine; open the port to it",
                event_log_u64 ("peer", node), event_log_text ("at", self->peer_endpoint));
    }
}

void progress_tick (struct membership *membership)
{
    const struct core *core = membership->core;
    const struct placement *record = &membership->placement.record;
    uint64_t state = placement_member_state (record, core->config.node);
    struct moves_view view;
    if (!core->config.joined || membership->in || core->now_ms < membership->progress_ms + SAY_MS)
        return;
    membership->progress_ms = core->now_ms;
    moves_look (membership, &view);
    if (state == 0 && core->now_ms >= core->started_ms + ALONE_MS)
        name_silent (membership);
    if (placement_replaces (record, core->config.node))
        state = STANDING_JOINING; /* a member by the record, but it is still being filled */
    if (view.waits[0] == '\0')
        membership->moved_ms = core->now_ms;
    if (state == STANDING_JOINING && core->now_ms >= membership->moved_ms + ALONE_MS) {
        event_log (EVENT_LOG_WARN, "joining waits", event_log_text ("why", view.waits));
        membership->moved_ms = core->now_ms;
    }
    if (state == STANDING_JOINING && view.done != membership->progress_done)
        event_log (EVENT_LOG_INFO, "joining", event_log_u64 ("replicas_in", view.done),
            event_log_u64 ("of", view.moves), event_log_u64 ("mib_in", view.bytes_done / MIB),
            event_log_u64 ("of_mib", view.bytes / MIB), event_log_u64 ("kib_per_s", view.bytes_per_s / 1024));
    if (state == STANDING_MEMBER)
        event_log (EVENT_LOG_INFO, "this node is in: its replicas count like the others'",
            event_log_u64 ("replicas", core->replicas_count), event_log_u64 ("leads", replica_leads (core)));
    membership->progress_done = view.done;
    membership->in = state >= STANDING_MEMBER;
}
