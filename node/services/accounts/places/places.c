/* events.Tell and events.Places: the rows of who is told. */
#include "node/services/accounts/places/places.h"

#include "node/services/base/outcomes/outcomes.h"
#include "schemas/generated/events.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"

#define TOLD_BYTES 16

static_assert (TOLD_BYTES == 2 * sizeof (uint64_t), "cluster, event");

static struct key place_key (const struct id *who, uint32_t shard)
{
    struct key key = key_entity (TABLE_PLACE, who);
    key_u32 (&key, shard);
    return key;
}

static bool is_node (struct service_call *call)
{
    if ((call->principal.roles & ROLE_ADMIN) != 0)
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY", "this is between nodes; lists ask it for you", NULL);
    return false;
}

/* The rows that are not there yet; false after refusing. */
static bool find_news (struct service_call *call, struct key *keys, uint64_t *count)
{
    const struct events_tell_request *request = call->request;
    *count = 0;
    if (!is_node (call))
        return false;
    if (request->has_shards && request->shards_count != request->principals_count) {
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", "give one shard for each principal", "shards");
        return false;
    }
    for (size_t i = 0; i < request->principals_count; i++) {
        uint64_t shard = request->has_shards ? request->shards[i] : request->shard;
        if (shard > call->config->shard_count) {
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "NO_SUCH_SHARD", "the cluster has no such shard",
                request->has_shards ? "shards" : "shard");
            return false;
        }
        if (!service_is_local (call, &request->principals[i])) {
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
                "this principal is another shard's: tell that one", "principals");
            return false;
        }
        keys[*count] = place_key (&request->principals[i], (uint32_t) shard);
        *count += !service_exists (call, &keys[*count]);
    }
    return true;
}

/* What is known costs no log entry: rows stay. */
void places_tell_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    struct key keys[EVENTS_TELL_REQUEST_PRINCIPALS_COUNT_MAX];
    struct events_tell_reply reply;
    (void) prepare;
    (void) logged_body;
    if (find_news (call, keys, &reply.news) && reply.news == 0)
        service_reply_ok (call, &events_tell_reply_type, &reply);
}

void places_tell_apply (struct service_call *call)
{
    struct key keys[EVENTS_TELL_REQUEST_PRINCIPALS_COUNT_MAX];
    struct events_tell_reply reply;
    if (!find_news (call, keys, &reply.news))
        return;
    for (size_t i = 0; i < reply.news; i++)
        service_mark (call, &keys[i]);
    service_reply_ok (call, &events_tell_reply_type, &reply);
}

/* ---- reading */

struct reading {
    struct events_places_reply reply;
    uint32_t shard_count;
    bool damaged;
};

static bool read_shard (struct bytes key, uint32_t shard_count, uint64_t *shard)
{
    if (key.len != 1 + ID_SIZE + 4)
        return false;
    *shard = bytes_get_u32 (key.data + 1 + ID_SIZE);
    return *shard >= 1 && *shard <= shard_count;
}

static bool place_visit (void *argument, struct bytes key, struct bytes value)
{
    struct reading *reading = argument;
    (void) value;
    uint64_t *shard = &reading->reply.shards[reading->reply.shards_count];
    reading->damaged = !read_shard (key, reading->shard_count, shard);
    reading->reply.shards_count++;
    return !reading->damaged;
}

void places_read (struct service_call *call)
{
    const struct events_places_request *request = call->request;
    struct reading reading = {.shard_count = call->config->shard_count};
    if (!is_node (call))
        return;
    reading.reply.shards = service_alloc (call, (reading.shard_count + 1) * sizeof *reading.reply.shards);
    struct key from = key_entity (TABLE_PLACE, &request->principal), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, place_visit, &reading);
    uint64_t seq;
    reading.reply.told = services_told (call->config, call->state, &seq);
    if (reading.damaged)
        service_damage (call);
    else
        service_reply_ok (call, &events_places_reply_type, &reading.reply);
}

/* ---- how far everybody was told */

/* After a restore or a recovery, other shards may lack what they were told. */
static uint64_t history_of (const struct services_config *config)
{
    return config->cluster + (config->recovery != NULL ? config->recovery->number : 0);
}

void places_told (struct service_call *call, uint64_t seq)
{
    uint8_t packed[TOLD_BYTES];
    struct key key = key_table (TABLE_TOLD);
    bytes_put_u64 (packed, history_of (call->config));
    bytes_put_u64 (packed + 8, seq);
    state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
}

bool services_told (const struct services_config *config, struct state *state, uint64_t *seq)
{
    struct key key = key_table (TABLE_TOLD);
    struct services_walk walk = {0};
    struct bytes stored;
    struct id who;
    *seq = 0;
    if (!state_get (state, key_of (&key), &stored) || stored.len != TOLD_BYTES ||
        bytes_get_u64 (stored.data) != history_of (config))
        return !services_somebody (state, &walk, &who);
    *seq = bytes_get_u64 (stored.data + 8);
    return true;
}

/* ---- services_check */

struct check {
    struct service_call *call;
    struct recount *recount;
};

static bool check_visit (void *argument, struct bytes key, struct bytes value)
{
    const struct check *check = argument;
    uint64_t shard;
    struct id who = {{0}};
    if (value.len != 0 || !read_shard (key, check->call->config->shard_count, &shard) || !key_read_id (key, 1, &who) ||
        !service_is_local (check->call, &who))
        recount_drift (
            check->recount, "a row that says where somebody's things are is not one, or another shard's", &who);
    return true;
}

void places_recount (struct service_call *call, struct recount *recount)
{
    struct check check = {call, recount};
    struct key from = key_table (TABLE_PLACE), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, check_visit, &check);
    uint64_t seq;
    if (services_told (call->config, call->state, &seq) && seq > call->meta->events_last)
        recount_drift (recount, "more was told than has happened", NULL);
}
