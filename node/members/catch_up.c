/* After a start, the node's files may lack the latest revocations and changes of keys: it was down, or had not written them
 * yet. So it accepts no token until it has asked the system shard. It must also serve while that shard is lost or
 * blocked, so the wait is limited. */
#include "node/members/membership.h"

#define CONNECT_MS 2000 /* for a majority of the system shard to be reached */
#define ANSWER_MS 8000  /* from then on, for an election and the answers */
#define ANSWER_SYNCS 8
#define SYNC_MS_MAX 2000

void catch_up_begin (struct membership *membership)
{
    membership->calls->revoked_due = membership->calls->ended_due = true;
    membership->catch_up.begun_ms = membership->catch_up.unreached_ms = membership->core->now_ms;
}

static bool has_lists (const struct membership *membership)
{
    return !membership->calls->revoked_due && !membership->calls->ended_due;
}

void catch_up_tick (struct membership *membership)
{
    if (replica_majority_lost (membership->core, 0))
        membership->catch_up.unreached_ms = membership->core->now_ms;
    /* The lists come first: a leader that has answered a read has applied every committed change of keys. */
    if (has_lists (membership))
        keyring_confirm (membership);
}

bool catch_up_is_over (const struct membership *membership)
{
    return has_lists (membership) && (membership->keyring.confirmed || !membership->core->config.curve);
}

static bool is_overdue (const struct membership *membership)
{
    const struct core *core = membership->core;
    const uint32_t sync_ms = core->leadership.nodes[core->config.node].sync_ms;
    if (replica_majority_lost (core, 0))
        return core->now_ms >= membership->catch_up.begun_ms + node_config_stretch (&core->config, CONNECT_MS);
    return core->now_ms >= membership->catch_up.unreached_ms + node_config_stretch (&core->config, ANSWER_MS) +
                               ANSWER_SYNCS * (uint64_t) (sync_ms < SYNC_MS_MAX ? sync_ms : SYNC_MS_MAX);
}

bool catch_up_knows_tokens (const struct membership *membership)
{
    return (catch_up_is_over (membership) || (!membership->new_folder.waiting && is_overdue (membership))) &&
           identity_newest_secret (membership->calls->identity) >= membership->keyring.record.signs;
}
