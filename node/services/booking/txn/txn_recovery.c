#include "node/services/booking/txn/txn_recovery.h"

#include "node/services/base/feed/events_number.h"
#include "node/services/base/rows.h"
#include "node/services/billing/numbering.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/txn/txn_part.h"

#define STEP_ROWS 256
#define STEP_CHANGES 16

/* The row of TABLE_RECOVERY. */
struct progress {
    uint8_t recovery, is_walking;
    struct id last; /* reservation that the walk has passed */
};

static_assert (sizeof (struct progress) == 2 + ID_SIZE, "it is stored as it is");

static struct progress load (struct state *state)
{
    const struct key key = key_table (TABLE_RECOVERY);
    struct progress progress = {0};
    struct bytes stored;
    if (state_get (state, key_of (&key), &stored) && stored.len == sizeof progress)
        memcpy (&progress, stored.data, sizeof progress);
    return progress;
}

static void store (struct state *state, struct progress progress)
{
    const struct key key = key_table (TABLE_RECOVERY);
    state_put (state, key_of (&key), bytes_of (&progress, sizeof progress));
}

static uint8_t latest (const struct services_config *config)
{
    return config->recovery != NULL && config->shard != 0 ? config->recovery->number : 0;
}

void txn_recovery_begin (struct service_call *call)
{
    uint8_t recovery = latest (call->config);
    if (recovery == 0 || load (call->state).recovery >= recovery)
        return;
    store (call->state, (struct progress){.recovery = recovery, .is_walking = true});
    if (!call->config->recovery->affected[call->config->shard])
        return;
    events_number_note_recovery (call, recovery);
    numbering_restart (call);
}

bool txn_recovery_is_due (const struct services_config *config, struct state *state)
{
    if (latest (config) == 0)
        return false;
    const struct progress progress = load (state); /* a leader that has yet to hear of a later recovery waits */
    return progress.recovery < latest (config) || (progress.recovery == latest (config) && progress.is_walking);
}

bool services_recovery_is_settled (const struct services_recovery *recovery, struct state *state)
{
    const struct progress progress = load (state);
    for (uint32_t to = txn_news_shard (state, 1); to != 0; to = txn_news_shard (state, to + 1))
        if (recovery->affected[to])
            return false;
    return progress.recovery >= recovery->number && !progress.is_walking;
}

static bool is_affected (const struct service_call *call, const struct id *id)
{
    return call->config->recovery->affected[reserve_parts_shard_of (call, id)];
}

/* An affected shard counts its versions on from lower ones. False: the reservation is not concerned. */
static bool tell_again (struct service_call *call, const struct id *id)
{
    struct reservation row;
    if (!reserve_load (call, id, &row) || row.state >= RESERVE_STATE_RELEASED || (!row.has_whole && !row.has_parts))
        return false;
    bool is_concerned = is_affected (call, id);
    if (row.has_whole && is_affected (call, &row.whole)) {
        row.followed = row.rest.version = 0;
        is_concerned = true;
    }
    for (size_t i = 0; i < row.parts_count; i++) {
        if (!is_affected (call, &row.parts[i].reservation))
            continue;
        row.parts[i].has_version = is_concerned = true;
        row.parts[i].version = 0;
    }
    if (is_concerned) {
        reserve_put (call, &row);
        reserve_parts_tell (call, &row);
    }
    return is_concerned;
}

void txn_recovery_step (struct service_call *call)
{
    struct progress progress = load (call->state);
    struct key at = key_entity (TABLE_RESERVATION, &progress.last);
    if (!txn_recovery_is_due (call->config, call->state))
        return;
    for (size_t rows = 0, changes = 0, used = call->arena->used; rows < STEP_ROWS && changes < STEP_CHANGES; rows++) {
        progress.is_walking = rows_next (call->state, key_table (TABLE_RESERVATION), &at);
        if (!progress.is_walking)
            break;
        progress.last = rows_last_id (&at);
        changes += tell_again (call, &progress.last);
        call->arena->used = used;
    }
    store (call->state, progress);
}

void txn_recovery_forget (struct service_call *call)
{
    struct key at = key_table (TABLE_RECOVERY);
    if (service_exists (call, &at))
        service_remove (call, &at);
    for (at.len = 0; rows_next (call->state, key_table (TABLE_EVENTS_SURVIVED), &at);)
        service_remove (call, &at);
}
