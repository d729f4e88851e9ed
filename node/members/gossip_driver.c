/* Gossip in this node: its sockets, its notices, the leader hints it spreads and the clocks it compares. */
#include <stdlib.h>

#include "node/members/introduction.h"
#include "schemas/generated/gossip.h"

#define GOSSIP_A_TURN 64
#define STARTING_JOINS 8 /* after these, gossip's own retries take over */
#define STARTING_JOIN_MS 50
#define WALL_AGE_MS 60000
#define WALL_CHECK_MS 100
#define WALL_QUEUED_MS 200 /* what arrives this soon after a suspension was queued, and tells the time from before it */

bool gossip_driver_open (struct membership *membership, struct node_error *error)
{
    struct core *core = membership->core;
    const struct cluster_member *self = &core->config.nodes.nodes[core->config.node - 1];
    const struct store_identity *identity = store_identity (core->store);
    enum status status = store_incarnation_set (core->store, core->incarnation); /* before anything is sent */
    struct store_error why;
    if (status != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "%s",
            status == STATUS_INTERNAL ? store_file_refused (core->store, STORE_INCARNATION_FILE, &why)
                                      : "out of memory: give the node more");
    struct gossip_config config;
    gossip_config_default (&config);
    config.probe_interval_ms = node_config_stretch (&core->config, config.probe_interval_ms);
    config.probe_timeout_ms = node_config_stretch (&core->config, config.probe_timeout_ms);
    config.cluster = core->config.nodes.cluster;
    config.uuid = identity->node;
    config.node = core->config.node;
    config.incarnation = core->incarnation;
    config.version = upgrade_version (membership);
    config.seed = ((uint64_t) core->random_state[0] << 32) | core->random_state[1];
    config.gossip_endpoint = bytes_text (self->gossip_endpoint);
    config.peer_endpoint = bytes_text (self->peer_endpoint);
    config.client_endpoint = bytes_text (self->client_endpoint);
    config.ring_epoch = core->map.epoch;
    membership->gossip_effects = gossip_effects_new ();
    if (membership->gossip_effects == NULL || gossip_new (&config, &membership->gossip) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "out of memory for gossip: give the node more");
    return true;
}

/* Where the configuration has a node, whatever its records say: a copy of its folder tells other addresses, and a node may know
 * itself by another name. */
static struct bytes endpoint_of (const struct membership *membership, const struct gossip_send *send)
{
    const struct core *core = membership->core;
    const struct gossip_member *member = gossip_member_find (membership->gossip, &send->to);
    if (send->endpoint.len == 0 || member == NULL || member->node == 0 || member->node == core->config.node ||
        member->node > core->config.nodes.node_count)
        return send->endpoint;
    return bytes_text (core->config.nodes.nodes[member->node - 1].gossip_endpoint);
}

static void send_messages (const struct membership *membership, const struct gossip_output *output)
{
    struct core *core = membership->core;
    for (size_t i = 0; i < output->sends_count; i++) {
        const struct gossip_send *send = &output->sends[i];
        size_t len;
        if (failpoint (FAILPOINT_SEND_GOSSIP_BEFORE))
            continue;
        if (codec_encode (&gossip_message_type, send->message, core->page, GOSSIP_MESSAGE_BYTES_MAX, &len) != STATUS_OK)
            continue;
        enum status status =
            transport_gossip_send (core->transport, endpoint_of (membership, send), bytes_of (core->page, len));
        (void) status; /* gossip lives with loss; counted there */
        failpoint_pass (FAILPOINT_SEND_GOSSIP_AFTER);
    }
}

static void note (struct membership *membership, const struct gossip_notice *notice)
{
    struct core *core = membership->core;
    switch (notice->type) {
    case GOSSIP_NOTICE_MEMBER:
        event_log (EVENT_LOG_INFO, "member", event_log_u64 ("peer", notice->node),
            event_log_text ("state", gossip_state_name ((enum gossip_state) notice->after)));
        peer_identity_rumour (membership, notice->node, &notice->uuid, notice->after == GOSSIP_ALIVE);
        break;
    case GOSSIP_NOTICE_HINT:
        if (notice->shard <= core->config.shards &&
            (core->replicas[notice->shard] == NULL || notice->node != core->config.node))
            core->leaders_changed |= route_map_hint (&core->map, notice->shard, notice->node, notice->term);
        break;
    case GOSSIP_NOTICE_TWIN:
        break; /* carry_out has taken it */
    case GOSSIP_NOTICE_EPOCH:
        break; /* the map is the written one: there is no newer one to fetch yet */
    }
}

static void carry_out (struct membership *membership)
{
    struct core *core = membership->core;
    const struct gossip_output *output = gossip_effects_output (membership->gossip_effects);
    if (output->persist && incarnation_keep (core, output->persist_incarnation) != STATUS_OK)
        node_halt ("the incarnation cannot be written: check the disk");
    for (size_t i = 0; i < output->notices_count; i++)
        if (output->notices[i].type == GOSSIP_NOTICE_TWIN)
            twin_heard (membership, output->notices[i].incarnation);
    if (core->exit == NODE_EXIT_OK) /* one more answer could make the other life stop as well */
        send_messages (membership, output);
    for (size_t i = 0; i < output->notices_count; i++)
        note (membership, &output->notices[i]);
    membership->gossip_next_ms = output->next_tick_ms;
}

static void step (struct membership *membership, struct gossip_event *event)
{
    event->now_ms = membership->core->now_ms;
    event->wall_ms = clock_wall_ms ();
    gossip_step (membership->gossip, event, membership->gossip_effects);
    carry_out (membership);
}

void gossip_driver_drain (struct membership *membership)
{
    struct core *core = membership->core;
    struct bytes bytes;
    uint32_t node;
    struct gossip_message message;
    if (!poller_take (&core->poller, WAIT_GOSSIP))
        return;
    for (int i = 0; i < GOSSIP_A_TURN; i++) {
        enum status status = transport_gossip_receive (core->transport, &bytes, &node);
        if (status == STATUS_NOT_FOUND)
            return;
        if (failpoint_from (FAILPOINT_RECEIVE_GOSSIP, status == STATUS_OK ? node : 0) ||
            (status == STATUS_OK && introduction_receive (membership, node, bytes)))
            continue;
        arena_reset (&core->arena);
        if (status != STATUS_OK ||
            codec_decode (&gossip_message_type, bytes, CODEC_STRICT, &core->arena, &message, NULL) != STATUS_OK ||
            (node != 0 && message.self.node != node)) {
            core->counters.invalid++;
            continue;
        }
        if (membership->twin.contact_ms == 0)
            membership->twin.contact_ms = core->now_ms;
        struct gossip_event event = {.type = GOSSIP_RECEIVE, .message = &message};
        step (membership, &event);
    }
    poller_again (&core->poller, WAIT_GOSSIP);
}

static void tell_leads (struct membership *membership)
{
    struct core *core = membership->core;
    struct gossip_lead leads[GOSSIP_SHARDS_MAX];
    size_t count = 0;
    core->hints_changed = false;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        const struct replica *replica = core->replicas[shard];
        if (replica != NULL && replica->leader_node == core->config.node)
            leads[count++] = (struct gossip_lead){.shard = shard, .term = replica->leader_term};
    }
    gossip_set_local_hints (membership->gossip, leads, count);
}

void gossip_driver_tick (struct membership *membership)
{
    struct core *core = membership->core;
    if (core->hints_changed)
        tell_leads (membership);
    /* The first messages are lost while the connections are being made, and until then all other nodes count as dead. */
    if (membership->gossip_joins < STARTING_JOINS && core->now_ms >= membership->gossip_joined_ms + STARTING_JOIN_MS)
        gossip_driver_join (membership);
    if (core->now_ms >= membership->gossip_next_ms) {
        struct gossip_event event = {.type = GOSSIP_TICK};
        step (membership, &event);
    }
    if (core->now_ms >= membership->wall_checked_ms + WALL_CHECK_MS || membership->wall_checked_ms == 0) {
        uint64_t awake_ms = core->now_ms - membership->woke_ms;
        membership->wall_checked_ms = core->now_ms;
        membership->wall_base_ms = 0;
        if (awake_ms >= WALL_QUEUED_MS) {
            uint64_t age_ms = awake_ms - WALL_QUEUED_MS;
            membership->wall_base_ms = gossip_wall_agreed_ms (
                membership->gossip, core->now_ms, age_ms < WALL_AGE_MS ? age_ms : WALL_AGE_MS, roster_count (core));
        }
    }
    core->wall_median_ms =
        membership->wall_base_ms == 0 ? 0 : membership->wall_base_ms + (core->now_ms - membership->wall_checked_ms);
}

void gossip_driver_join (struct membership *membership)
{
    struct core *core = membership->core;
    struct bytes seeds[GOSSIP_SEEDS_MAX];
    size_t count = 0;
    for (uint32_t i = 0; i < core->config.nodes.node_count && count < GOSSIP_SEEDS_MAX; i++) {
        if (i + 1 != core->config.node && !core->config.nodes.nodes[i].left)
            seeds[count++] = bytes_text (core->config.nodes.nodes[i].gossip_endpoint);
    }
    struct gossip_event event = {.type = GOSSIP_JOIN, .seeds = seeds, .seeds_count = count};
    membership->gossip_joins++;
    membership->gossip_joined_ms = core->now_ms;
    if (count > 0)
        step (membership, &event);
}

/* A hint of a node that held nothing by the map of then was not taken, and gossip tells each once. So does a
 * replica here, so its shard needs the hint too. */
void gossip_driver_hint_again (struct membership *membership)
{
    struct core *core = membership->core;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        uint64_t term;
        uint32_t node = gossip_hint_node (membership->gossip, shard, &term);
        if (node != 0 && node != core->config.node)
            core->leaders_changed |= route_map_hint (&core->map, shard, node, term);
    }
}

void gossip_driver_link_down (struct membership *membership, uint32_t node)
{
    const struct gossip_member *member = gossip_member_by_node (membership->gossip, node);
    if (member == NULL)
        return;
    gossip_note_condition (membership->gossip, node, NULL); /* it may restart */
    struct gossip_event event = {.type = GOSSIP_LINK_DOWN, .uuid = member->uuid};
    step (membership, &event);
}

/* Nobody's any more: nobody is to look for it (S2), nor hear of it who joins. */
void gossip_driver_forget_replaced (struct membership *membership)
{
    for (size_t i = 0; i < gossip_members_count (membership->gossip); i++) {
        const struct gossip_member *member = gossip_member_at (membership->gossip, i);
        if (member->state == GOSSIP_ALIVE || placement_folder_of (&membership->placement.record, member->node,
                                                 &member->uuid) != PLACEMENT_FOLDER_REFUSED)
            continue;
        struct gossip_event event = {.type = GOSSIP_FORGET, .uuid = member->uuid};
        step (membership, &event);
        return; /* what is left comes with the next tick */
    }
}

void gossip_driver_announce (struct membership *membership, uint64_t version)
{
    struct gossip_event event = {.type = GOSSIP_ANNOUNCE, .version = version};
    step (membership, &event);
}

void gossip_driver_leave (struct membership *membership)
{
    struct gossip_event event = {.type = GOSSIP_LEAVE};
    step (membership, &event);
}
