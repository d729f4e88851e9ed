/* Lists with `changed_since`. Each shard has its own clock, and says in `next_changed_since` from which time on it may
 * record further changes. Only the earliest of these times misses nothing, so it is carried from page to page behind
 * the page token, and the last page reports it. */
#include "node/calls/fanout_internal.h"

void fanout_sync_open (struct fanout *fanout)
{
    const struct codec_field *since = field (fanout->method->request, "changed_since");
    fanout->syncs = since != NULL && field (fanout->method->reply, "next_changed_since") != NULL &&
                    *(const bool *) ((const uint8_t *) fanout->request + since->has_offset);
    fanout->synced_ms = UINT64_MAX;
    if (!fanout->syncs || fanout->token.len <= FANOUT_SYNC_BYTES)
        return; /* a token that short is refused like any other wrong one */
    fanout->token.len -= FANOUT_SYNC_BYTES;
    fanout->synced_ms = bytes_get_u64 (fanout->token.data + fanout->token.len);
}

void fanout_sync_merge (struct fanout *fanout, const void *part)
{
    if (!fanout->syncs)
        return;
    const struct codec_field *next = field (fanout->method->reply, "next_changed_since");
    uint64_t time_ms = *(const uint64_t *) (const void *) ((const uint8_t *) part + next->offset);
    fanout->synced_ms = time_ms < fanout->synced_ms ? time_ms : fanout->synced_ms;
}

void fanout_sync_finish (struct fanout *fanout)
{
    if (!fanout->syncs)
        return;
    if (fanout->next_token_len > 0) {
        maitre_assert (fanout->next_token_len + FANOUT_SYNC_BYTES <= sizeof fanout->next_token);
        bytes_put_u64 (fanout->next_token + fanout->next_token_len, fanout->synced_ms);
        fanout->next_token_len += FANOUT_SYNC_BYTES;
        return;
    }
    const struct codec_field *next = field (fanout->method->reply, "next_changed_since");
    *(bool *) (fanout->reply + next->has_offset) = fanout->synced_ms != UINT64_MAX;
    *(uint64_t *) (void *) (fanout->reply + next->offset) = fanout->synced_ms;
}
