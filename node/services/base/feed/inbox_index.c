#include "node/services/base/feed/inbox_index.h"

struct key inbox_index_prefix (const struct id *reader, enum inbox_kind kind)
{
    struct key key = key_entity (TABLE_INBOX, reader);
    key.b[key.len++] = (uint8_t) kind;
    return key;
}

struct key inbox_index_key (struct inbox_row row)
{
    struct key key = inbox_index_prefix (&row.reader, row.kind);
    key_id (&key, &row.subject);
    return key;
}

struct key inbox_index_unmailed_key (struct inbox_row row, uint64_t since_ms)
{
    struct key key = key_table (TABLE_INBOX_UNMAILED), own = inbox_index_key (row);
    key_u64 (&key, inbox_index_is_for_guest (row) ? 0 : since_ms);
    key_bytes (&key, bytes_of (own.b + 1, own.len - 1));
    return key;
}

bool inbox_index_load (struct service_call *call, struct inbox_row row, uint64_t *since_ms)
{
    const struct key key = inbox_index_key (row);
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        return false;
    if (stored.len != 8) {
        service_damage (call);
        return false;
    }
    *since_ms = bytes_get_u64 (stored.data);
    return true;
}

void inbox_index_put (struct service_call *call, struct inbox_row row, uint64_t since_ms)
{
    const struct key key = inbox_index_key (row);
    uint8_t value[8];
    bytes_put_u64 (value, since_ms);
    state_put (call->state, key_of (&key), bytes_of (value, sizeof value));
}

bool inbox_index_set (struct service_call *call, struct inbox_row row, bool waits)
{
    uint64_t since_ms = call->time_ms;
    if (call->rules < RULES_5 || inbox_index_load (call, row, &since_ms) == waits)
        return false;
    const struct key key = inbox_index_key (row), unmailed = inbox_index_unmailed_key (row, since_ms);
    if (waits) {
        inbox_index_put (call, row, since_ms);
        service_mark (call, &unmailed);
    } else {
        service_remove (call, &key);
        service_remove (call, &unmailed);
    }
    return true;
}

void inbox_index_renew (struct service_call *call, struct inbox_row row, uint64_t age_ms)
{
    uint64_t since_ms;
    if (inbox_index_load (call, row, &since_ms) && since_ms + age_ms <= call->time_ms) {
        (void) inbox_index_set (call, row, false);
        (void) inbox_index_set (call, row, true);
    }
}
