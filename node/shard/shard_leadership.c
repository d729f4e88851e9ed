/* A leader follows the rule of node/health/leadership.h. This file decides only when, because each handover stops writes. */
#include "node/shard/shard_internal.h"

#define BETTER_FOR_MS 3000
#define FULL_AGAIN_MS 1000 /* in which gossip says whether the others are full too */
#define RETRY_MS 1000      /* of a handover that a bad network has broken off */
#define KEEPS_UP_ENTRIES 64
#define LINK_KNOWN_MS 8000 /* after a node is back, its broken links are reported within this time */

static const struct leadership_node *node_of (const struct shard *self, const struct raft_member *member)
{
    static const struct leadership_node sound;
    return self->view != NULL && member != NULL && member->node <= LEADERSHIP_NODES_MAX
               ? &self->view->nodes[member->node]
               : &sound;
}

static const struct leadership_node *own_node (const struct shard *self)
{
    return node_of (self, raft_configuration_find (raft_configuration (self->raft), self->replica));
}

/* How long this replica, and the quickest others that make a majority with it, take for a sync. */
static uint32_t majority_sync_ms (const struct shard *self)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    uint64_t speeds[RAFT_MEMBERS_MAX] = {0};
    for (uint32_t i = 0; i < members->count; i++) {
        const struct leadership_node *node = node_of (self, &members->members[i]);
        speeds[i] = node->is_unreachable ? 0 : UINT32_MAX - node->sync_ms;
    }
    uint64_t speed = raft_quorum_reached (members, speeds);
    uint32_t others_ms = speed == 0 ? 0 : UINT32_MAX - (uint32_t) speed, own_ms = own_node (self)->sync_ms;
    return others_ms > own_ms ? others_ms : own_ms;
}

/* By the nodes' reports, which name only the first broken link of each. */
static bool is_cut_off (const struct shard *self, const struct leadership_node *from, const struct raft_member *member)
{
    return from->far_end == member->node || (from->broken_links > 1 && node_of (self, member)->broken_links > 0);
}

/* A follower knows it only from the nodes' reports, and gets none from a node that it cannot reach itself. */
static bool leader_reaches (const struct shard *self, uint32_t leader_node, const struct raft_member *member)
{
    const struct leadership_node *leader = &self->view->nodes[leader_node], *node = node_of (self, member);
    if (leader == own_node (self))
        return !node->is_unreachable;
    return node == leader || (!node->is_silent && !node->is_unreachable && !is_cut_off (self, leader, member));
}

bool shard_lacks_room (const struct shard *self, uint32_t leader_node)
{
    if (self->view == NULL || !self->view->has_trouble)
        return false;
    const struct raft_configuration *members = raft_configuration (self->raft);
    uint64_t stores[RAFT_MEMBERS_MAX] = {0};
    bool any_is_full = false;
    for (uint32_t i = 0; i < members->count; i++) {
        const struct leadership_node *node = node_of (self, &members->members[i]);
        any_is_full = any_is_full || (node->is_full && !node->is_unreachable);
        stores[i] = !node->is_full && leader_reaches (self, leader_node, &members->members[i]);
    }
    return any_is_full && raft_quorum_reached (members, stores) == 0;
}

static uint64_t lag_of (const struct shard *self, const struct raft_peer_status *peer)
{
    uint64_t unstored = self->status.last_index - peer->match;
    uint64_t unapplied =
        peer->applied != 0 && peer->applied < self->status.commit ? self->status.commit - peer->applied : 0;
    return (unstored > KEEPS_UP_ENTRIES ? unstored : 0) + (unapplied > BALANCE_APPLY_LAG ? unapplied : 0);
}

static size_t list_candidates (const struct shard *self, struct leadership_candidate candidates[RAFT_MEMBERS_MAX])
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    size_t count = 0;
    for (const struct raft_member *member = members->members; member < members->members + members->count; member++) {
        struct raft_peer_status peer;
        if (!raft_peer_status (self->raft, member->replica, &peer) || !peer.may_lead)
            continue;
        /* A peer that has not reported what it has applied has not reported its fitness either. */
        if (shard_fitness (self) == RAFT_FIT || (peer.applied != 0 && peer.applied >= self->stalled_index))
            candidates[count++] = (struct leadership_candidate){
                member->replica, node_of (self, member), member->rank, lag_of (self, &peer)};
    }
    return count;
}

static bool hand_over (struct shard *self, const struct leadership_candidate *successor)
{
    if (self->outdone_since_ms != 0 && self->now_ms >= BETTER_FOR_MS)
        self->outdone_since_ms = self->now_ms - BETTER_FOR_MS + RETRY_MS;
    return shard_raft_step (self, &(struct raft_event){.type = RAFT_TRANSFER, .replica = successor->replica}) ==
           STATUS_OK;
}

/* A preferred replica that does not take over, or gives the leadership back, is asked less and less often. */
static void return_to_preferred (struct shard *self, const struct leadership_choice *choice)
{
    self->balance_next_ms = self->now_ms + BALANCE_AFTER_MS;
    if (choice->reason != LEADERSHIP_PREFERRED || choice->successor->lag > 0 || !hand_over (self, choice->successor))
        return;
    self->balance_tried_ms = self->now_ms;
    self->balance_after_ms *= 2;
    if (self->balance_after_ms > BALANCE_AFTER_MS_MAX)
        self->balance_after_ms = BALANCE_AFTER_MS_MAX;
    self->balance_next_ms = self->now_ms + self->balance_after_ms;
}

/* A link to a silent node does not count as broken, but is not known to work either. */
static void await_broken_link (struct shard *self)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    for (const struct raft_member *member = members->members; member < members->members + members->count; member++) {
        const struct leadership_node *node = node_of (self, member);
        if (member->rank == 0 && node->far_end != 0) {
            self->far_end = node->far_end;
            return; /* the link still counts as broken */
        }
    }
    const struct leadership_node *far_end = &self->view->nodes[self->far_end];
    if (far_end->is_silent && !far_end->has_left)
        self->balance_next_ms = self->now_ms + LINK_KNOWN_MS;
}

/* A shard that lacks room only serves reads, so room does not make up for any other trouble. But a leader that reaches
 * more of its replicas may find room there. */
static struct leadership_node weigh_room (const struct shard *self, const struct leadership_node *node, bool lacks_room)
{
    const struct raft_configuration *members = raft_configuration (self->raft);
    struct leadership_node weighed = *node;
    if (!lacks_room || node->obstacle > LEADERSHIP_DISK_FULL)
        return weighed;
    if (leadership_is_troubled (node))
        weighed.obstacle = LEADERSHIP_DISK_FULL;
    for (const struct raft_member *member = members->members; member < members->members + members->count; member++)
        if (node_of (self, member) != node && is_cut_off (self, node, member))
            weighed.obstacle = LEADERSHIP_CUT_OFF;
    return weighed;
}

static void reconsider (struct shard *self, bool is_unable, bool may_return)
{
    struct leadership_candidate candidates[RAFT_MEMBERS_MAX];
    const struct raft_member *member = raft_configuration_find (raft_configuration (self->raft), self->replica);
    const bool lacks_room = member != NULL && shard_lacks_room (self, member->node);
    struct leadership_node own = weigh_room (self, own_node (self), lacks_room), others[RAFT_MEMBERS_MAX];
    if (is_unable)
        own.obstacle = LEADERSHIP_UNABLE;
    size_t count = list_candidates (self, candidates);
    for (size_t i = 0; i < count; i++) {
        others[i] = weigh_room (self, candidates[i].node, lacks_room);
        candidates[i].node = &others[i];
    }
    const struct leadership_choice choice = leadership_choose (&own, candidates, count);
    if (choice.reason == LEADERSHIP_URGENT && own.obstacle != LEADERSHIP_NO_OBSTACLE &&
        own.obstacle < LEADERSHIP_WITHDRAWN) {
        if (self->now_ms < self->full_until_ms)
            return;
        self->full_until_ms = self->now_ms + FULL_AGAIN_MS;
    }
    /* A leader's bad network hides the better voters for moments, which must not restart the wait. */
    bool is_unsure = own.network_ms > 0 && count + 1 < raft_configuration (self->raft)->count;
    if (choice.reason == LEADERSHIP_BETTER && self->outdone_since_ms == 0)
        self->outdone_since_ms = self->now_ms;
    else if (choice.reason != LEADERSHIP_BETTER && !is_unsure)
        self->outdone_since_ms = 0;
    if (choice.reason == LEADERSHIP_URGENT || (choice.reason == LEADERSHIP_BETTER && choice.successor->lag == 0 &&
                                                  self->now_ms >= self->outdone_since_ms + BETTER_FOR_MS))
        (void) hand_over (self, choice.successor);
    else if (may_return)
        return_to_preferred (self, &choice);
}

void shard_leadership_step (struct shard *self)
{
    bool has_trouble = self->view != NULL && self->view->has_trouble;
    raft_sync_time_set (self->raft, has_trouble ? majority_sync_ms (self) : 0);
    if (self->status.role != RAFT_LEADER || self->status.transferring)
        return;
    if (has_trouble || self->far_end != 0)
        await_broken_link (self);
    bool is_unable = self->withdrawn || shard_fitness (self) != RAFT_FIT;
    bool may_return = self->view != NULL && self->now_ms >= self->balance_next_ms && shard_ready (self);
    if (has_trouble || is_unable || may_return || self->outdone_since_ms != 0)
        reconsider (self, is_unable, may_return);
}

void shard_leadership_gained (struct shard *self)
{
    self->far_end = 0;
    bool came_back =
        self->balance_tried_ms != 0 && self->now_ms < self->balance_tried_ms + self->balance_after_ms + BALANCE_BACK_MS;
    if (!came_back)
        self->balance_after_ms = BALANCE_AFTER_MS;
    self->balance_next_ms = self->now_ms + self->balance_after_ms;
    self->outdone_since_ms = 0;
}

void shard_withdraw (struct shard *self)
{
    self->withdrawn = true;
}
