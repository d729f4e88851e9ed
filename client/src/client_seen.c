/* What this handle has changed, so that its lists know of it although they ask only the shards that have something of the caller.
 */
#include <maitre_feed.h>

#include "client/src/client.h"

#define TOLD_US 60000000 /* by then a shard has long told the others of whom it has something */

static const struct codec_field *field (const struct codec_type *type, const char *name)
{
    return codec_field_by_name (type, bytes_text (name));
}

void client_seen_note (struct maitre *client, const struct call *call, struct bytes body, uint64_t now_us)
{
    uint64_t room[64];
    const struct codec_field *known = call->method == NULL ? NULL : field (call->method->reply, "cursor");
    if (known == NULL || !known->optional || call->method->reply->size > sizeof room ||
        codec_decode (call->method->reply, body, CODEC_NEWER, NULL, room, NULL) != STATUS_OK ||
        !*((const uint8_t *) room + known->has_offset))
        return;
    struct bytes cursor;
    memcpy (&cursor, (const uint8_t *) room + known->offset, sizeof cursor);
    uint32_t shard = call->write ? client_map_shard (client, call) : 0, at = 0; /* 0: a list's own */
    while (at < client->seen_count && (client->seen[at].shard != shard || shard == UINT32_MAX))
        at++;
    if (at == client->seen_count && at < CLIENT_SEEN_MAX)
        client->seen_count++;
    if (at == CLIENT_SEEN_MAX && now_us < client->seen[--at].at_us + TOLD_US)
        client->crowded_us = now_us;
    memmove (client->seen + 1, client->seen, at * sizeof *client->seen);
    client->seen[0] = (struct client_seen){.shard = shard, .at_us = now_us, .len = (uint8_t) cursor.len};
    memcpy (client->seen[0].cursor, cursor.data, cursor.len);
}

const void *client_seen_name (
    const struct maitre *client, const struct method *method, const void *request, void *copy, struct bytes *cursors)
{
    const struct codec_field *after = method->class == METHOD_FANOUT ? field (method->request, "after") : NULL;
    bool crowded = client->crowded_us != 0 && client_now_us () < client->crowded_us + TOLD_US;
    if (after == NULL || !client->near || client->seen_count == 0 || crowded ||
        *((const uint8_t *) request + after->has_offset))
        return request;
    uint8_t *out = copy;
    size_t count = client->seen_count;
    for (size_t i = 0; i < count; i++)
        cursors[i] = bytes_of (client->seen[i].cursor, client->seen[i].len);
    memcpy (out, request, method->request->size);
    out[after->has_offset] = true;
    memcpy (out + after->offset, &cursors, sizeof cursors);
    memcpy (out + after->count_offset, &count, sizeof count);
    return copy;
}

enum maitre_status maitre_lists_near (struct maitre *client, bool near)
{
    enum maitre_status status = client_enter (client, false);
    if (status != MAITRE_OK)
        return status;
    client->near = near;
    client_leave (client);
    return MAITRE_OK;
}
