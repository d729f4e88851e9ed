#include "node/services/base/feed/events_number.h"

#include "node/services/base/meta.h"
#include "schemas/runtime/feed_cursor.h"

static struct key survived_key (uint64_t recovery)
{
    struct key key = key_table (TABLE_EVENTS_SURVIVED);
    key_u64 (&key, recovery);
    return key;
}

/* UINT64_MAX if that recovery took nothing from this shard. */
static uint64_t last_survivor (struct service_call *call, uint64_t recovery)
{
    const struct key key = survived_key (recovery);
    struct bytes stored;
    return state_get (call->state, key_of (&key), &stored) && stored.len == 8 ? bytes_get_u64 (stored.data)
                                                                              : UINT64_MAX;
}

/* The node knows every recovery of a shard whose replica it has, because that is the survivor or was made later. */
static uint64_t recoveries (const struct service_call *call)
{
    return call->config->recovery != NULL ? call->config->recovery->number : 0;
}

uint64_t events_number_published (struct service_call *call, uint64_t seq)
{
    uint64_t recovery = recoveries (call);
    while (recovery > 0 && last_survivor (call, recovery) >= seq)
        recovery--;
    return recovery << FEED_SEQ_BITS | seq;
}

bool events_number_is_lost (struct service_call *call, uint64_t next)
{
    uint64_t recovery = next >> FEED_SEQ_BITS, seq = feed_cursor_stored (next);
    if (recovery > 0 && last_survivor (call, recovery) == UINT64_MAX)
        return true;
    while (seq > 0 && ++recovery <= recoveries (call))
        if (seq - 1 > last_survivor (call, recovery))
            return true;
    return false;
}

void events_number_note_recovery (struct service_call *call, uint8_t recovery)
{
    const struct key key = survived_key (recovery);
    uint8_t last[8];
    bytes_put_u64 (last, call->meta->events_last);
    state_put (call->state, key_of (&key), bytes_of (last, sizeof last));
}
