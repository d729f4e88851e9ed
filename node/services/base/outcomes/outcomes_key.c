/* call.TakeKey: a key that a caller chose himself names one request for a day. A request id cannot be made of it (that has a time and a place),
 * so the first call with the key leaves its own id, and what is then asked for gets an id that derives from it.
 *
 * A key is never dropped early: where there is no room, new ones are refused. */
#include "node/services/base/outcomes/outcomes.h"

#include "schemas/runtime/assert.h"

#define OVER_MAX 4     /* keys that leave by one call: a full table empties faster than it fills */
#define SHARE_OF_ONE 8 /* of the table, for one caller; all who have no token are one */

/* Keys that are over, the oldest first. */
struct over {
    const struct service_call *call;
    struct key rows[OVER_MAX]; /* of TABLE_KEY_AGE */
    size_t count, own;         /* own: of the call's principal */
};

static bool is_over (const struct service_call *call, const struct id *request)
{
    return call->time_ms >= id_time_ms (request) + call->config->record_ttl_ms;
}

static bool visit_old (void *argument, struct bytes key, struct bytes value)
{
    struct over *over = argument;
    struct id request, principal;
    (void) value;
    if (over->count == OVER_MAX || !key_read_id (key, 1, &request) || !key_read_id (key, 1 + ID_SIZE, &principal) ||
        !is_over (over->call, &request))
        return false;
    over->rows[over->count].len = 0;
    key_bytes (&over->rows[over->count++], key);
    over->own += id_equal (&principal, &over->call->principal.id);
    return true;
}

static void find_over (struct service_call *call, struct over *over)
{
    struct key from = key_table (TABLE_KEY_AGE), to = from;
    key_after_prefix (&to);
    *over = (struct over){.call = call};
    state_scan (call->state, key_of (&from), key_of (&to), false, visit_old, over);
}

static uint64_t count_of (struct service_call *call, const struct id *principal)
{
    struct key key = key_entity (TABLE_KEY_COUNT, principal);
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        return 0;
    if (stored.len != sizeof (uint64_t)) {
        service_damage (call);
        return 0;
    }
    return bytes_get_u64 (stored.data);
}

static void put_count (struct service_call *call, const struct id *principal, uint64_t count)
{
    struct key key = key_entity (TABLE_KEY_COUNT, principal);
    uint8_t packed[sizeof count];
    bytes_put_u64 (packed, count);
    if (count == 0)
        service_remove (call, &key);
    else
        state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
}

static struct key age_key (const struct id *request, const struct id *principal, const struct id *name)
{
    struct key key = key_pair (TABLE_KEY_AGE, request, principal);
    key_id (&key, name);
    return key;
}

static void remove_key (struct service_call *call, const struct key *age)
{
    struct id principal, name;
    bool whole =
        key_read_id (key_of (age), 1 + ID_SIZE, &principal) && key_read_id (key_of (age), 1 + 2 * ID_SIZE, &name);
    uint64_t count = whole ? count_of (call, &principal) : 0;
    if (count == 0 || call->meta->keys == 0) {
        service_damage (call);
        return;
    }
    struct key key = key_pair (TABLE_KEY, &principal, &name);
    service_remove (call, &key);
    service_remove (call, age);
    put_count (call, &principal, count - 1);
    call->meta->keys--;
}

static void refuse_full (struct service_call *call, uint64_t limit)
{
    struct refusal refusal = {.has_limit = true, .limit = limit < UINT32_MAX ? limit : UINT32_MAX};
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "KEYS_FULL",
        "too many keys were given to requests within a day; send this one without a key, or come back later", &refusal);
}

static void reply (struct service_call *call, const struct id *request)
{
    struct take_key_reply reply = {.request = *request};
    service_reply_ok (call, &take_key_reply_type, &reply);
}

void outcomes_take_key_apply (struct service_call *call)
{
    const struct take_key_request *request = call->request;
    const struct id *principal = &call->principal.id;
    struct key key = key_pair (TABLE_KEY, principal, &request->key);
    struct key_record row;
    struct over over;
    bool known = service_load (call, &key, &key_record_type, &row);
    if (known && !is_over (call, &row.request)) {
        if (row.print == request->print)
            reply (call, &row.request);
        else
            service_refuse_field (call, STATUS_ALREADY_EXISTS, "KEY_REUSED",
                "this key was given to another request; give each request a key of its own", "key");
        return;
    }
    find_over (call, &over);
    uint64_t max = call->config->records_max, share = max / SHARE_OF_ONE + 1;
    if (call->meta->keys - over.count >= max || count_of (call, principal) - over.own >= share) {
        refuse_full (call, call->meta->keys - over.count >= max ? max : share);
        return;
    }
    for (size_t i = 0; i < over.count; i++)
        remove_key (call, &over.rows[i]);
    if (known && service_exists (call, &key)) { /* older ones were in front of it */
        struct key age = age_key (&row.request, principal, &request->key);
        remove_key (call, &age);
    }
    struct key age = age_key (&call->request_id, principal, &request->key);
    row = (struct key_record){.request = call->request_id, .print = request->print};
    service_store (call, &key, &key_record_type, &row);
    service_mark (call, &age);
    put_count (call, principal, count_of (call, principal) + 1);
    call->meta->keys++;
    reply (call, &row.request);
}

/* ---- counted afresh */

struct counted {
    struct recount *recount;
    uint64_t rows;
};

static bool count_key (void *argument, struct bytes key, struct bytes value)
{
    struct counted *counted = argument;
    struct key_record row;
    struct id principal, name;
    if (!key_read_id (key, 1, &principal) || !key_read_id (key, 1 + ID_SIZE, &name) ||
        codec_decode (&key_record_type, value, CODEC_STRICT, NULL, &row, NULL) != STATUS_OK) {
        recount_drift (counted->recount, "a stored key does not read", NULL);
        return false;
    }
    struct key age = age_key (&row.request, &principal, &name);
    recount_index (counted->recount, &age);
    counted->rows++;
    return true;
}

static uint64_t scan (struct service_call *call, const struct key *from, state_visit *visit, struct recount *recount)
{
    struct counted counted = {.recount = recount};
    struct key to = *from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (from), key_of (&to), false, visit, &counted);
    return counted.rows;
}

static bool count_row (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    ((struct counted *) argument)->rows++;
    return true;
}

static void recount_caller (struct service_call *call, struct recount *recount, const struct id *principal)
{
    struct key keys = key_entity (TABLE_KEY, principal);
    uint64_t count = count_of (call, principal);
    if (count == 0 || scan (call, &keys, count_row, recount) != count)
        recount_drift (recount, "a caller has another number of keys than is stored", principal);
}

static bool sum_counts (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    ((struct counted *) argument)->rows += value.len == sizeof (uint64_t) ? bytes_get_u64 (value.data) : 0;
    return true;
}

void outcomes_keys_recount (struct service_call *call, struct recount *recount)
{
    struct key keys = key_table (TABLE_KEY), counts = key_table (TABLE_KEY_COUNT);
    uint64_t rows = scan (call, &keys, count_key, recount);
    recount_index_table (recount, TABLE_KEY_AGE);
    recount_each (call, recount, TABLE_KEY_COUNT, recount_caller);
    if (rows != call->meta->keys || rows != scan (call, &counts, sum_counts, recount))
        recount_drift (recount, "the number of keys differs from the bookkeeping", NULL);
}
