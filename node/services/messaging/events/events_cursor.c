#include "node/services/messaging/events/events.h"

#include "node/services/base/feed/events_number.h"
#include "node/services/base/outcomes/outcomes.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/feed_cursor.h"

struct bytes events_cursor (struct service_call *call, uint64_t next)
{
    return feed_cursor_write ((struct feed_cursor){.shard = call->config->shard,
                                  .cluster = call->config->cluster,
                                  .next = events_number_published (call, next)},
        service_alloc (call, FEED_CURSOR_BYTES));
}

size_t services_cursor (uint32_t shard, uint64_t cluster, uint8_t out[SERVICES_CURSOR_BYTES_MAX])
{
    return feed_cursor_write ((struct feed_cursor){.shard = shard, .cluster = cluster, .next = 1}, out).len;
}

static void refuse (struct service_call *call, enum status status, const char *reason, const char *message)
{
    service_refuse_field (call, status, reason, message, "cursor");
}

bool events_kept (struct service_call *call, const struct service_meta *meta, uint64_t next)
{
    if (next >= meta->events_first)
        return true;
    struct refusal refusal = {.has_field = true,
        .field = BYTES_LITERAL ("cursor"),
        .has_cursor = true,
        .cursor = events_cursor (call, meta->events_first)};
    service_refuse (call, STATUS_OUT_OF_RANGE, "COMPACTED",
        "events behind this cursor have been dropped: read the present state anew, then go on from the cursor that "
        "comes "
        "with this answer",
        &refusal);
    return false;
}

bool events_cursor_open (
    struct service_call *call, const struct service_meta *meta, struct bytes cursor, uint64_t *next)
{
    maitre_assert (meta->events_first >= 1);
    struct feed_cursor position;
    if (!feed_cursor_read (cursor, &position)) {
        refuse (call, STATUS_INVALID_ARGUMENT, "BAD_CURSOR",
            "this is no cursor, or a part of one; use one as a reply gave it, or none");
        return false;
    }
    if (position.cluster != call->config->cluster) {
        refuse (call, STATUS_INVALID_ARGUMENT, "OTHER_CLUSTER",
            "this cursor is of another cluster, or of this one before it was restored; begin without one");
        return false;
    }
    if (position.shard != call->config->shard) {
        refuse (call, STATUS_INVALID_ARGUMENT, "OTHER_SHARD",
            "this cursor is of another shard's feed; ask about the same thing as when you got it");
        return false;
    }
    *next = feed_cursor_stored (position.next);
    if (*next > meta->events_last + 1 || events_number_is_lost (call, position.next)) {
        refuse (call, STATUS_INVALID_ARGUMENT, "CURSOR_AHEAD",
            "this cursor is ahead of all that has happened: no reply gave it, or a recovery has lost events before it; "
            "read the present state anew, and begin without one");
        return false;
    }
    if (*next < meta->events_first && PLANTED (FEED_CUT_UNSEEN))
        *next = meta->events_first;
    return events_kept (call, meta, *next);
}

enum status services_cursor_shard (struct bytes cursor, uint64_t cluster, uint32_t *shard)
{
    struct feed_cursor position;
    if (!feed_cursor_read (cursor, &position))
        return STATUS_INVALID_ARGUMENT;
    if (position.cluster != cluster)
        return STATUS_NOT_FOUND;
    *shard = position.shard;
    return STATUS_OK;
}

struct bytes events_behind (struct service_call *call)
{
    return events_cursor (call, call->meta->events_last + 1);
}
