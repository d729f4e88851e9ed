/* A busy leader of three voters sends new entries at once to only one follower. The other stands by, and gets them with the
 * next heartbeat, in one message and one sync. To Raft this is a delay in the network, so it cannot affect safety. In a
 * larger group it would delay a failover, while followers that cannot win take their turns (sole_electable, raft_vote.c).
 */
#include "node/raft/raft_internal.h"

#define SLOWER_MS 5 /* beyond twice the other follower's mean round trip, for the mean */
#define LATE_MS 20  /* likewise, for a single entry */
#define SAMPLES 8
#define HELD_ENTRIES_MAX 32 /* far below the lag at which a replica counts as behind */
#define HELD_BYTES_MAX (UINT64_C (64) * 1024)

void raft_standby_sent (const struct raft *raft, struct raft_peer *peer)
{
    if (peer->timed_index != 0)
        return;
    peer->timed_index = peer->next - 1;
    peer->timed_ms = raft->now_ms;
}

void raft_standby_acknowledged (const struct raft *raft, struct raft_peer *peer)
{
    if (peer->timed_index == 0 || peer->match < peer->timed_index)
        return;
    uint64_t took_ms = raft->now_ms - peer->timed_ms, most_ms = raft->options.election_min_ms; /* longer is an outage */
    peer->round_trips_ms = peer->round_trips_ms * (SAMPLES - 1) / SAMPLES + (took_ms < most_ms ? took_ms : most_ms);
    peer->timed_index = 0;
    if (peer->next > peer->match + 1)
        raft_standby_sent (raft, peer);
}

/* Only the chosen follower can win the next election, so it must be ready to lead. */
static bool is_in_step (const struct raft *raft, uint32_t member)
{
    const struct raft_peer *peer = &raft->peers[member];
    return (int) member != raft->self && raft_is_voter (raft, member) && peer->state == RAFT_PEER_REPLICATE &&
           !peer->link_down && !peer->suspect && !peer->amnesia && peer->next > raft->log.snapshot_index &&
           peer->fitness == RAFT_FIT && raft->commit <= peer->applied + RAFT_APPLY_LAG;
}

static uint64_t waiting_since_ms (const struct raft *raft, const struct raft_peer *peer)
{
    return peer->timed_index != 0 ? peer->timed_ms : raft->now_ms;
}

uint64_t raft_standby_keep_quick (const struct raft *raft, bool marked[RAFT_MEMBERS_MAX])
{
    uint64_t least_ms = raft->options.election_min_ms;
    for (uint32_t i = 0; i < raft->configuration.count; i++)
        if (marked[i] && raft->peers[i].round_trips_ms / SAMPLES < least_ms)
            least_ms = raft->peers[i].round_trips_ms / SAMPLES;
    for (uint32_t i = 0; i < raft->configuration.count; i++)
        marked[i] = marked[i] && raft->peers[i].round_trips_ms / SAMPLES < 2 * least_ms + SLOWER_MS;
    return least_ms;
}

/* Marks the followers that get new entries at once, and returns the delay at which one is replaced. 0: all are needed. */
static uint64_t choose (const struct raft *raft, bool chosen[RAFT_MEMBERS_MAX])
{
    bool quick[RAFT_MEMBERS_MAX] = {false};
    for (uint32_t i = 0; i < raft->configuration.count; i++)
        quick[i] = is_in_step (raft, i);
    uint64_t limit_ms = 2 * raft_standby_keep_quick (raft, quick) + LATE_MS;
    for (uint32_t i = 0; i < raft->configuration.count; i++)
        quick[i] = quick[i] && raft->now_ms < waiting_since_ms (raft, &raft->peers[i]) + limit_ms;
    return raft_quorum_choose (raft, quick, chosen) ? limit_ms : 0;
}

static bool has_unsent (const struct raft *raft)
{
    for (uint32_t i = 0; i < raft->configuration.count; i++)
        if ((int) i != raft->self && raft->peers[i].next <= raft_log_last (&raft->log))
            return true;
    return false;
}

void raft_standby_choose (struct raft *raft, bool busy, bool stands_by[RAFT_MEMBERS_MAX])
{
    bool chosen[RAFT_MEMBERS_MAX] = {false};
    bool followers_read = raft->now_ms < raft->followers_read_until_ms;
    bool may =
        busy && !raft->heartbeat_sent && raft->transfer_target == 0 && !followers_read && raft_role_turns (raft) == 3;
    uint64_t limit_ms = may && has_unsent (raft) ? choose (raft, chosen) : 0, last = raft_log_last (&raft->log);
    raft->heartbeat_sent = false;
    raft->standby_deadline_ms = UINT64_MAX;
    for (uint32_t i = 0; i < raft->configuration.count; i++) {
        struct raft_peer *peer = &raft->peers[i];
        peer->stood_by = peer->stood_by && !followers_read && is_in_step (raft, i);
        if (limit_ms == 0 || !is_in_step (raft, i))
            continue;
        uint64_t late_ms = waiting_since_ms (raft, peer) + limit_ms;
        if (chosen[i] && peer->match < last && late_ms < raft->standby_deadline_ms)
            raft->standby_deadline_ms = late_ms;
        stands_by[i] = !chosen[i] && peer->next <= last && last - peer->next < HELD_ENTRIES_MAX &&
                       raft_log_bytes (&raft->log, peer->next - 1, last) < HELD_BYTES_MAX;
        if (stands_by[i] && !peer->stood_by) {
            peer->stood_by = true;
            peer->standby_commit = raft->commit;
        }
    }
}
