/* What a booking, a read and a search cost on three replicas in memory, in numbers that no machine's load changes.
 * It fails if one of them is more than 2 % away from its recorded value. */
#include <inttypes.h>
#include <stdio.h>

#include "node/raft/raft_codec.h"
#include "node/shard/shard.h"
#include "schemas/runtime/meter.h"
#include "test/support/services_world.h"

#define REPLICAS 3
#define OFFERS 50
#define CALLS 1000
#define NIGHTS 120
#define FIRST_NIGHT (WORLD_START_MS / UINT64_C (86400000) + 1)

enum count { WORK, ROWS, ROW_BYTES, LOG_BYTES, MESSAGES, MESSAGE_BYTES, REPLY_BYTES, COUNTS };
static const char *const count_names[COUNTS] = {
    "work", "rows", "row_bytes", "log_bytes", "messages", "message_bytes", "reply_bytes"};

struct group {
    struct world worlds[REPLICAS];
    struct shard *shards[REPLICAS]; /* the first one leads */
    struct arena scratch;
    struct id offers[OFFERS], bookings[CALLS];
    uint64_t now_ms, answers, counts[COUNTS];
    bool busy;
};

static void step (struct group *group, size_t replica, struct shard_event event)
{
    event.now_ms = group->now_ms;
    event.wall_median_ms = WORLD_START_MS + group->now_ms;
    shard_step (group->shards[replica], &event);
}

static void deliver (struct group *group, const struct raft_message *messages, size_t count)
{
    static struct raft_wire_entry entries[RAFT_MESSAGE_ENTRIES_MAX];
    static uint8_t encoded[65536];
    for (size_t i = 0; i < count; i++) {
        struct raft_wire_message wire;
        size_t len = 0;
        raft_codec_to_wire (&messages[i], &wire, entries);
        enum status status = codec_encode (&raft_wire_message_type, &wire, encoded, sizeof encoded, &len);
        maitre_assert (status == STATUS_OK);
        group->counts[MESSAGES]++;
        group->counts[MESSAGE_BYTES] += len;
        step (group, messages[i].to - 1, (struct shard_event){.type = SHARD_EVENT_RAFT, .raft = &messages[i]});
    }
}

/* The disk and the network take no time. False if the replica had nothing to do. */
static bool end_turn (struct group *group, size_t replica)
{
    struct shard_effects effects;
    shard_turn_end (group->shards[replica], group->now_ms, WORLD_START_MS + group->now_ms, &effects);
    maitre_assert (!effects.fatal);
    for (size_t i = 0; i < effects.replies_count; i++) {
        group->answers += effects.replies[i].reply.status == STATUS_OK;
        group->counts[REPLY_BYTES] += effects.replies[i].reply.body.len;
    }
    for (size_t i = 0; replica == 0 && i < effects.persist.entries_count; i++)
        group->counts[LOG_BYTES] += effects.persist.entries[i].payload.len;
    deliver (group, effects.send_now, effects.send_now_count);
    deliver (group, effects.send_after_persist, effects.send_after_persist_count);
    if (effects.persist.sequence != 0)
        step (group, replica,
            (struct shard_event){.type = SHARD_EVENT_PERSISTED, .persist_sequence = effects.persist.sequence});
    return effects.persist.sequence != 0 || effects.send_now_count + effects.send_after_persist_count > 0;
}

static void settle (struct group *group)
{
    for (size_t turn = 0, idle = 0; idle < REPLICAS; turn++) {
        maitre_assert (turn < 1000);
        idle = end_turn (group, turn % REPLICAS) ? 0 : idle + 1;
    }
}

static void call (struct group *group, uint32_t number, struct principal caller, const void *request)
{
    const struct method *method = method_by_number (number);
    uint64_t answers = group->answers;
    uint8_t body[1024];
    size_t len = 0;
    enum status status = codec_encode (method->request, request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    group->now_ms++;
    step (group, 0,
        (struct shard_event){.type = SHARD_EVENT_CALL,
            .call = {.token = 1,
                .method = method,
                .principal = caller,
                .request_id = world_id (group->worlds),
                .body = bytes_of (body, len)}});
    settle (group);
    maitre_assert (group->answers == answers + 1);
}

static void start (struct group *group)
{
    static const struct shard_snapshot_ops none;
    struct raft_configuration members = {.count = REPLICAS};
    struct raft_stored stored = {.configuration = &members};
    for (uint8_t i = 0; i < REPLICAS; i++)
        members.members[i] = (struct raft_member){.replica = i + 1U, .node = i + 1U, .rank = i, .roles = RAFT_VOTER};
    for (size_t i = 0; i < REPLICAS; i++) {
        world_init (&group->worlds[i]);
        struct shard_config config = {.services = group->worlds[i].config,
            .raft = {.shard = WORLD_SHARD, .replica = i + 1, .life = 1},
            .stored = &stored,
            .state = group->worlds[i].state,
            .scratch = &group->scratch,
            .busy = &group->busy,
            .snapshot_ops = &none};
        enum status status = shard_new (&config, group->now_ms, &group->shards[i]);
        maitre_assert (status == STATUS_OK);
    }
    for (; group->now_ms < 5000; group->now_ms += 10) {
        step (group, 0, (struct shard_event){.type = SHARD_EVENT_TICK});
        settle (group);
    }
}

static void open_hotel (struct group *group)
{
    struct put_provider_request hotel = {.provider = world_id (group->worlds),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_group = true,
        .group = world_group (WORLD_SHARD)};
    call (group, METHOD_NUMBER_CATALOG_PUT_PROVIDER, world_admin (), &hotel);
    for (size_t i = 0; i < OFFERS; i++) {
        struct put_offer_request offer = world_offer_request (group->worlds, &hotel.provider);
        offer.has_bucket_kind = true;
        offer.bucket_kind = BUCKET_KIND_NIGHT;
        offer.first_bucket = FIRST_NIGHT;
        offer.last_bucket = FIRST_NIGHT + NIGHTS + 2;
        offer.capacity = CALLS;
        offer.price_minor += 100 * i;
        group->offers[i] = offer.offer;
        call (group, METHOD_NUMBER_CATALOG_PUT_OFFER, world_admin (), &offer);
    }
}

static void book (struct group *group, size_t i)
{
    struct reserve_item item = world_item (&group->offers[i % OFFERS], FIRST_NIGHT + i * 37 % NIGHTS, 3, 1);
    group->bookings[i] = world_id (group->worlds);
    call (group, METHOD_NUMBER_RESERVE_CREATE, world_principal (1000 + i, ROLE_CUSTOMER),
        &(struct reserve_create_request){
            .reservation = group->bookings[i], .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1});
}

static void read_booking (struct group *group, size_t i)
{
    call (group, METHOD_NUMBER_RESERVE_GET, world_principal (1000 + i, ROLE_CUSTOMER),
        &(struct reserve_get_request){.reservation = group->bookings[i]});
}

static void search (struct group *group, size_t i)
{
    call (group, METHOD_NUMBER_AVAIL_SEARCH, (struct principal){0},
        &(struct avail_search_request){.from = FIRST_NIGHT + i % NIGHTS, .has_page_size = true, .page_size = 20});
}

/* One a millisecond, with heartbeats. */
static void book_under_load (struct group *group, size_t i)
{
    group->busy = true;
    step (group, 0, (struct shard_event){.type = SHARD_EVENT_TICK});
    book (group, i);
}

static const struct workload {
    const char *name;
    void (*run) (struct group *group, size_t i);
    uint64_t recorded[COUNTS]; /* for all of its calls */
} workloads[] = {
    {"booking", book, {37381707, 9205, 785544, 588300, 4000, 1297400, 76000}},
    {"read", read_booking, {9608300, 0, 0, 0, 2000, 41444, 254000}},
    {"search", search, {49992394, 0, 0, 0, 2000, 42000, 2183000}},
    {"booking_under_load", book_under_load, {36554661, 8000, 695000, 593338, 2160, 1269800, 76000}},
};

static bool count_row (void *argument, struct bytes key, struct bytes value)
{
    uint64_t *counts = argument;
    counts[ROWS]++;
    counts[ROW_BYTES] += key.len + value.len;
    return true;
}

static void read_counts (struct group *group, uint64_t counts[COUNTS])
{
    memcpy (counts, group->counts, sizeof group->counts);
    counts[WORK] = meter.used;
    state_scan (&group->worlds[0].state, BYTES_LITERAL ("\0"), (struct bytes){0}, false, count_row, counts);
}

/* False if a count has changed. */
static bool measure (struct group *group, const struct workload *workload)
{
    uint64_t before[COUNTS], after[COUNTS];
    bool same = true;
    read_counts (group, before);
    for (size_t i = 0; i < CALLS; i++)
        workload->run (group, i);
    read_counts (group, after);
    printf ("{\"workload\":\"counts\",\"call\":\"%s\"", workload->name);
    for (size_t k = 0; k < COUNTS; k++)
        printf (",\"%s\":%.1f", count_names[k], (double) (after[k] - before[k]) / CALLS);
    printf ("}\n");
    for (size_t k = 0; k < COUNTS; k++) {
        uint64_t count = after[k] - before[k], recorded = workload->recorded[k];
        if (count * 100 <= recorded * 102 && count * 100 >= recorded * 98)
            continue;
        fprintf (stderr, "%s: %s is %" PRIu64 ", but bench_counts.c records %" PRIu64 "\n", workload->name,
            count_names[k], count, recorded);
        same = false;
    }
    return same;
}

int main (void)
{
    static alignas (16) uint8_t scratch[SHARD_SCRATCH_BYTES];
    static struct group group;
    bool same = true;
    arena_init (&group.scratch, scratch, sizeof scratch);
    start (&group);
    open_hotel (&group);
    for (size_t i = 0; i < sizeof workloads / sizeof *workloads; i++)
        same = measure (&group, &workloads[i]) && same;
    for (size_t i = 0; i < REPLICAS; i++) {
        shard_destroy (&group.shards[i]);
        world_close (&group.worlds[i]);
    }
    return same ? 0 : 1;
}
