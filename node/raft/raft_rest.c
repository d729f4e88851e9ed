/* A group without writes rests: its nodes' pulses stand in for its heartbeats (G5). A pulse only moves timers. It confirms
 * no read and commits nothing, so a wrong one can delay an election but cannot break a promise. */
#include "node/raft/raft_internal.h"

#define TICK_MS 500      /* of a leader whose followers all rest */
#define SILENCE_MS 250   /* a follower that has sent no pulse for so long gets heartbeats again */
#define RENEWAL_MS 10000 /* and so does each, this long after its last reply */

static_assert (TICK_MS % RAFT_PULSE_MS == 0, "a tick needs no wake-up of its own");

bool raft_rest_peer (const struct raft *raft, const struct raft_peer *peer)
{
    uint64_t last = raft_log_last (&raft->log);
    return peer->replied && peer->pulses && peer->match == last &&
           (peer->applied == last || PLANTED (G5_RESTS_BEHIND)) && peer->state == RAFT_PEER_REPLICATE &&
           !peer->suspect && !peer->amnesia && !peer->link_down && peer->fitness == RAFT_FIT;
}

bool raft_rests (const struct raft *raft)
{
    if (raft->role != RAFT_LEADER || raft->commit != raft_log_last (&raft->log) || raft->reads_count > 0 ||
        raft->transfer_target != 0 || raft->configuration.count == 1)
        return false;
    for (uint32_t i = 0; i < raft->configuration.count; i++)
        if ((int) i != raft->self && !raft_rest_peer (raft, &raft->peers[i]))
            return false;
    return true;
}

void raft_rest_tick (struct raft *raft)
{
    raft->rest_tick_ms = (raft->now_ms / TICK_MS + 1) * TICK_MS;
    for (struct raft_peer *peer = raft->peers; peer < raft->peers + raft->configuration.count; peer++) {
        peer->pulses = peer->pulses && raft->now_ms < peer->pulse_ms + SILENCE_MS;
        peer->replied = peer->replied && raft->now_ms / RENEWAL_MS == peer->replied_ms / RENEWAL_MS;
    }
}

static bool follows (const struct raft *raft, uint32_t place)
{
    return raft->role == RAFT_FOLLOWER && raft->leader == raft->configuration.members[place].replica &&
           !raft->leader_lost && !raft->suspect && raft->fitness == RAFT_FIT;
}

enum raft_pulse raft_pulse_for (const struct raft *raft, uint32_t node)
{
    for (uint32_t i = 0; i < raft->configuration.count; i++) {
        if (raft->configuration.members[i].node != node)
            continue;
        if (follows (raft, i))
            return RAFT_PULSE_FOLLOWS;
        if (raft->role == RAFT_LEADER && raft_rest_peer (raft, &raft->peers[i]))
            return RAFT_PULSE_LEADS;
    }
    return RAFT_PULSE_NONE;
}

bool raft_pulse_from (struct raft *raft, uint32_t node, enum raft_pulse pulse, uint64_t now_ms)
{
    bool counts = false;
    maitre_assert (now_ms >= raft->now_ms);
    raft->now_ms = now_ms;
    for (uint32_t i = 0; i < raft->configuration.count; i++) {
        struct raft_peer *peer = &raft->peers[i];
        if (raft->configuration.members[i].node != node)
            continue;
        if (raft->role == RAFT_LEADER) {
            peer->pulses = pulse == RAFT_PULSE_FOLLOWS;
            peer->pulse_ms = now_ms;
            peer->replied = peer->replied && peer->pulses;
            if (raft_rest_peer (raft, peer)) {
                counts = peer->heard = true;
                peer->heard_ms = now_ms;
            }
        } else if (pulse == RAFT_PULSE_LEADS && follows (raft, i) && !PLANTED (G5_PULSE_IGNORED)) {
            counts = true;
            raft->leader_contact_ms = now_ms;
            raft_role_arm (raft);
        }
    }
    return counts;
}
