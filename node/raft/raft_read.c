/* Linearizable reads without the log (thesis 6.4): the reads of a turn share one round of heartbeats. No leases (R6). */
#include "node/raft/raft_internal.h"

#include <stdlib.h>

#define FOLLOWERS_READ_MS 1000 /* for so long after a read on a follower, more are expected */

static struct raft_read *nth (const struct raft *raft, size_t i)
{
    maitre_assert (i < raft->reads_count);
    maitre_assert (raft->reads_size > 0);
    return &raft->reads[(raft->reads_head + i) & (raft->reads_size - 1)];
}

static bool room (struct raft *raft)
{
    if (raft->reads_count < raft->reads_size)
        return true;
    size_t size = raft->reads_size == 0 ? 16 : 2 * raft->reads_size; /* a power of two */
    struct raft_read *reads = malloc (size * sizeof *reads);
    if (!reads)
        return false;
    for (size_t i = 0; i < raft->reads_count; i++)
        reads[i] = *nth (raft, i);
    free (raft->reads);
    raft->reads = reads;
    raft->reads_size = size;
    raft->reads_head = 0;
    maitre_assert (raft->reads_count < raft->reads_size);
    return true;
}

enum status raft_read_queue (struct raft *raft, uint64_t read_id, bool on_follower)
{
    if (raft->role != RAFT_LEADER)
        return STATUS_UNAVAILABLE;
    if (raft->reads_count >= raft->options.reads_max || !room (raft))
        return STATUS_RESOURCE_EXHAUSTED;
    raft->reads_on_follower = raft->reads_on_follower || on_follower;
    if (on_follower)
        raft->followers_read_until_ms = raft->now_ms + FOLLOWERS_READ_MS;
    raft->reads_count++;
    *nth (raft, raft->reads_count - 1) = (struct raft_read){.read_id = read_id};
    maitre_assert (raft->reads_assigned < raft->reads_count);
    return STATUS_OK;
}

uint64_t raft_read_confirmed (const struct raft *raft)
{
    uint64_t acked[RAFT_MEMBERS_MAX];
    maitre_assert (raft->role == RAFT_LEADER);
    for (uint32_t i = 0; i < raft->configuration.count; i++) {
        if ((int) i == raft->self)
            acked[i] = raft->round;
        else
            acked[i] = raft_peer_counts (&raft->peers[i]) ? raft->peers[i].round_acked : 0;
    }
    return raft_quorum_reached (&raft->configuration, acked);
}

void raft_read_confirm (struct raft *raft, struct raft_effects *effects)
{
    if (raft->reads_assigned == 0)
        return;
    uint64_t confirmed = raft_read_confirmed (raft);
    if (PLANTED (R6_LEASE_READ) && raft->now_ms < raft->check_deadline_ms)
        confirmed = raft->round;
    maitre_assert (confirmed <= raft->round);
    while (raft->reads_assigned > 0 && nth (raft, 0)->round <= confirmed) {
        struct raft_read *read = nth (raft, 0);
        maitre_assert (read->round > 0);
        raft_effects_read (effects, read->read_id, read->index, true);
        raft->reads_head = (raft->reads_head + 1) & (raft->reads_size - 1);
        raft->reads_count--;
        raft->reads_assigned--;
    }
}

/* Those who answer heartbeats, but for whom we know to be gone. */
static bool answers (const struct raft *raft, const struct raft_peer *peer)
{
    /* The speed of a follower that acknowledges no entry is not known. */
    bool is_stuck = peer->state != RAFT_PEER_REPLICATE ||
                    (peer->timed_index != 0 && raft->now_ms > peer->timed_ms + raft->options.election_min_ms);
    return raft_peer_counts (peer) && !peer->link_down && !is_stuck &&
           raft->now_ms < peer->heard_ms + 2 * (uint64_t) (peer->pulses ? RAFT_PULSE_MS : raft->options.heartbeat_ms);
}

/* Who stays silent is made good by the next heartbeat, which asks everybody. Who is behind the others with its answer
 * to that one is not asked. */
static bool choose (const struct raft *raft, bool asked[RAFT_MEMBERS_MAX])
{
    bool candidates[RAFT_MEMBERS_MAX] = {false};
    const uint64_t confirmed = raft_read_confirmed (raft),
                   due = confirmed < raft->round_retried ? confirmed : raft->round_retried;
    for (uint32_t i = 0; i < raft->configuration.count; i++)
        candidates[i] = (int) i != raft->self && answers (raft, &raft->peers[i]) && raft->peers[i].round_acked >= due;
    (void) raft_standby_keep_quick (raft, candidates);
    return raft_quorum_choose (raft, candidates, asked);
}

void raft_read_link_down (struct raft *raft)
{
    raft->reads_assigned = 0;
}

/* The commit index is noted before the round goes out, and not before the no-op of this term has committed (R4). */
void raft_read_begin (struct raft *raft, struct raft_effects *effects)
{
    maitre_assert (raft->role == RAFT_LEADER);
    if (raft->reads_assigned == raft->reads_count ||
        (raft->commit < raft->noop_index && !PLANTED (R4_READ_BEFORE_NOOP)))
        return;
    bool asked[RAFT_MEMBERS_MAX] = {false};
    bool reused = PLANTED (R5_ROUND_ID_REUSED) && raft->reads_assigned > 0;
    if (!reused)
        raft->round++;
    while (raft->reads_assigned < raft->reads_count) {
        struct raft_read *read = nth (raft, raft->reads_assigned);
        read->round = raft->round;
        read->index = raft->commit;
        raft->reads_assigned++;
    }
    bool to_all = raft->reads_on_follower && raft->reads_commit_sent < raft->commit;
    raft->reads_on_follower = false;
    if (to_all)
        raft->reads_commit_sent = raft->commit;
    if (raft_quorum_alone (raft) || PLANTED (R6_LEASE_READ))
        raft_read_confirm (raft, effects);
    else
        raft_heartbeat_send (raft, raft->round, !to_all && choose (raft, asked) ? asked : NULL, effects);
    maitre_assert (raft->reads_assigned <= raft->reads_count);
}

uint64_t raft_read_retry (struct raft *raft)
{
    bool suspects = false;
    for (uint32_t i = 0; i < raft->configuration.count; i++)
        suspects = suspects || raft->peers[i].suspect;
    maitre_assert (raft->role == RAFT_LEADER);
    if (raft->reads_assigned == 0 && !suspects)
        return 0;
    if (PLANTED (R5_ROUND_ID_REUSED) && raft->reads_assigned > 0)
        return raft->round;
    raft->round_retried = ++raft->round; /* a repeated id could be answered by a message from before (R5) */
    return raft->round;
}

void raft_read_refuse_all (struct raft *raft, struct raft_effects *effects)
{
    maitre_assert (raft->role == RAFT_LEADER);
    for (size_t i = 0; i < raft->reads_count; i++)
        raft_effects_read (effects, nth (raft, i)->read_id, 0, false);
    raft->reads_count = 0;
    raft->reads_assigned = 0;
    raft->reads_head = 0;
}

bool raft_log_end (const struct raft *raft, struct raft_log_end *end)
{
    *end = (struct raft_log_end){.replica = raft->options.replica,
        .term = raft->term,
        .index = raft_log_last (&raft->log),
        .life = raft->options.life};
    return !raft->suspect;
}

/* Whatever members later entries name, the first commit beyond `index` needs a majority of the present voters, or of
 * one half of joint ones. Each such majority includes one of the two replicas. */
bool raft_is_current (const struct raft *raft, uint64_t index, const struct raft_log_end *other)
{
    bool both[RAFT_MEMBERS_MAX] = {false};
    int place = raft_configuration_place (&raft->configuration, other->replica);
    maitre_assert (index <= raft->commit);
    if (raft->suspect || raft->self < 0 || place < 0 || other->term != raft->term ||
        raft_log_last (&raft->log) > index || (other->index > index && !PLANTED (R17_LONGER_LOG_IGNORED)))
        return false;
    if (raft->role == RAFT_LEADER &&
        (!raft_peer_counts (&raft->peers[place]) || other->life != raft->peers[place].life))
        return false; /* as for a reply to a heartbeat (R11, R12) */
    both[raft->self] = both[place] = true;
    return raft_quorum_of (&raft->configuration, both);
}
