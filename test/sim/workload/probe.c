#include "test/sim/workload/probe.h"

#include <maitre_batch.h>
#include <stdio.h>

#include "node/services/base/rows.h"
#include "schemas/runtime/placement_hash.h"

#define BUCKET 100 /* no other workload books it */
#define SAMPLES 7

static const struct {
    const char *name;
    uint64_t limit_us; /* twice what the call takes through another node, and far below any timer of the node */
    uint64_t syncs;    /* that it may wait for, including those that are under way when it arrives */
} calls[PROBE_CALLS] = {
    [PROBE_BOOKING] = {"a booking", 4 * SIM_MS, 2},
    [PROBE_JOINT_BOOKING] = {"a joint booking", 8 * SIM_MS, 6},
    [PROBE_READ] = {"a read", 4 * SIM_MS, 1},
    [PROBE_SEARCH] = {"a search", 8 * SIM_MS, 2},
};

static struct hotel {
    uint32_t hash;
    struct id offer, booking;
} hotels[PROBE_SHARDS_MAX + 1];

uint32_t probe_shards (void)
{
    return (uint32_t) sim_min (fleet.busy_shards, PROBE_SHARDS_MAX);
}

static struct id new_id (uint32_t shard)
{
    return id_make (history_time_ms (shard), hotels[shard].hash, sim_random_next (&simulation.random));
}

static bool write_to (struct sim_client *client, uint32_t shard, uint32_t method, const void *request, uint32_t node)
{
    struct id id = new_id (shard);
    return sim_client_call (client, method, request, node, &id) != NULL;
}

static void found_hotel (struct sim_client *client, uint32_t shard)
{
    struct hotel *hotel = &hotels[shard];
    char group[24];
    for (unsigned i = 0; i == 0 || placement_shard (hotel->hash, fleet.shards_count - 1) != shard; i++) {
        snprintf (group, sizeof group, "probe-%u", i);
        hotel->hash = placement_hash_group (bytes_text (group));
    }
    hotel->offer = new_id (shard);
    struct put_provider_request provider = {.provider = new_id (shard),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("Probe"),
        .has_group = true,
        .group = bytes_text (group)};
    struct put_offer_request offer = {.offer = hotel->offer,
        .provider = provider.provider,
        .kind = OFFER_KIND_ROOM,
        .name = BYTES_LITERAL ("Room"),
        .price_minor = 500,
        .currency = BYTES_LITERAL ("GBP"),
        .first_bucket = BUCKET,
        .last_bucket = BUCKET,
        .capacity = 100000};
    if (!write_to (client, shard, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &provider, 0) ||
        !write_to (client, shard, METHOD_NUMBER_CATALOG_PUT_OFFER, &offer, 0))
        sim_fail ("shard %u takes no new hotel: %s %s", shard, client->answer.reason, client->answer.message);
}

void probe_found (struct sim_client *client)
{
    for (uint32_t shard = 1; shard <= probe_shards (); shard++) {
        found_hotel (client, shard);
        probe_require (client, PROBE_BOOKING, shard, 0);
    }
}

static bool book (struct sim_client *client, uint32_t shard, bool is_joint, uint32_t node)
{
    uint32_t other = shard % probe_shards () + 1;
    struct reserve_item items[] = {
        {.offer = hotels[shard].offer, .first = BUCKET}, {.offer = hotels[other].offer, .first = BUCKET}};
    struct reserve_create_request request = {.reservation = new_id (shard),
        .mode = RESERVE_MODE_BOOK,
        .items = items,
        .items_count = is_joint && other != shard ? 2 : 1};
    if (!write_to (client, shard, METHOD_NUMBER_RESERVE_CREATE, &request, node))
        return false;
    hotels[shard].booking = request.reservation;
    return true;
}

bool probe_call (struct sim_client *client, enum probe_call call, uint32_t shard, uint32_t node)
{
    if (call == PROBE_READ)
        return sim_client_call (client, METHOD_NUMBER_RESERVE_GET,
                   &(struct reserve_get_request){.reservation = hotels[shard].booking}, node, NULL) != NULL;
    if (call == PROBE_SEARCH)
        return sim_client_call (client, METHOD_NUMBER_AVAIL_SEARCH, &(struct avail_search_request){.from = 20000}, node,
                   NULL) != NULL;
    return book (client, shard, call == PROBE_JOINT_BOOKING, node);
}

uint64_t probe_require (struct sim_client *client, enum probe_call call, uint32_t shard, uint32_t node)
{
    uint64_t since_us = simulation.now_us;
    if (!probe_call (client, call, shard, node))
        sim_fail ("shard %u: %s through node %u fails: %s %s", shard, calls[call].name, node, client->answer.reason,
            client->answer.message);
    return simulation.now_us - since_us;
}

void probe_require_latency (
    struct sim_client *client, enum probe_call call, uint32_t shard, uint32_t node, uint64_t sync_us)
{
    uint64_t limit_us = calls[call].limit_us + calls[call].syncs * sync_us;
    for (unsigned quick = 0, slow = 0; quick <= SAMPLES / 2; os_sleep (sim_between (10, 60) * SIM_MS)) {
        uint64_t took_us = probe_require (client, call, shard, node);
        quick += took_us <= limit_us;
        slow += took_us > limit_us;
        if (slow > SAMPLES / 2)
            sim_fail ("shard %u: %s through node %u takes %" PRIu64 " us instead of at most %" PRIu64, shard,
                calls[call].name, node, took_us, limit_us);
    }
}

/* ---- several calls in one message */

static void answered (
    struct maitre *handle UNUSED, uint64_t call UNUSED, const struct maitre_reply *reply, void *waiting)
{
    if (reply->status != MAITRE_OK && fleet.muted.replica == 0) /* otherwise retries change their order */
        sim_fail ("a booking, or the read behind it, fails: %s %s", reply->reason, reply->message);
    --*(unsigned *) waiting;
}

static void start (struct sim_client *client, uint32_t number, const void *request,
    const struct maitre_call_options *options, unsigned *waiting)
{
    const struct method *method = method_by_number (number);
    uint8_t body[256];
    size_t len = 0;
    uint64_t call = 0;
    if (codec_encode (method->request, request, body, sizeof body, &len) != STATUS_OK ||
        maitre_start (client->handle, method->name, (struct maitre_bytes){body, len}, options, answered, waiting,
            &call) != MAITRE_OK)
        sim_fail ("%s cannot be sent", method->name);
    ++*waiting;
}

static void start_together (
    struct sim_client *client, uint32_t shard, uint32_t node, unsigned count, bool reads, unsigned *waiting)
{
    const struct principal admin = sim_client_admin ();
    struct reserve_item item = {.offer = hotels[shard].offer, .first = BUCKET};
    maitre_batch_begin (client->handle);
    for (; count > 0; count--) {
        const struct id booking = new_id (shard), request_id = new_id (shard);
        struct maitre_call_options options = sim_client_options (&admin, &request_id);
        options.node = node;
        start (client, METHOD_NUMBER_RESERVE_CREATE,
            &(struct reserve_create_request){
                .reservation = booking, .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1},
            &options, waiting);
        if (reads)
            start (client, METHOD_NUMBER_RESERVE_GET, &(struct reserve_get_request){.reservation = booking}, &options,
                waiting);
    }
    maitre_batch_end (client->handle);
}

void probe_book_together (struct sim_client *client, uint32_t shard, uint32_t node, unsigned count, bool reads)
{
    unsigned waiting = 0;
    start_together (client, shard, node, count, reads, &waiting);
    while (waiting > 0)
        maitre_process (client->handle, 1);
}

uint64_t probe_book_steadily (struct sim_client *client, uint32_t shard, uint32_t node)
{
    uint64_t since_us = simulation.now_us;
    unsigned waiting = 0;
    for (unsigned sent = 0; waiting == sent; maitre_process (client->handle, 1)) {
        if (simulation.now_us < since_us + 8 * SIM_MS * sent)
            continue;
        start_together (client, shard, node, 1, false, &waiting);
        sent++;
    }
    uint64_t took_us = simulation.now_us - since_us;
    while (waiting > 0)
        maitre_process (client->handle, 1);
    return took_us;
}

/* ---- what is committed */

struct id probe_last_booking (uint32_t shard)
{
    return hotels[shard].booking;
}

/* The row stays valid until the next call. */
static bool load_confirmed (struct id id, struct reservation *row)
{
    static uint64_t memory[RESERVATION_ARENA_MAX / sizeof (uint64_t) + 8];
    const struct key key = key_entity (TABLE_RESERVATION, &id);
    struct arena arena;
    struct bytes stored;
    arena_init (&arena, memory, sizeof memory);
    return state_get (
               history_state (placement_shard (id_hash (&id), fleet.shards_count - 1)), key_of (&key), &stored) &&
           codec_decode (&reservation_type, stored, CODEC_STRICT, &arena, row, NULL) == STATUS_OK &&
           row->state == RESERVE_STATE_CONFIRMED;
}

void probe_check_joint_bookings (void)
{
    struct reservation row;
    for (uint32_t shard = 1; shard <= probe_shards (); shard++)
        for (struct key at = {.len = 0}; rows_next (history_state (shard), key_table (TABLE_RESERVATION), &at);)
            if (load_confirmed (rows_last_id (&at), &row) && (row.has_whole || row.has_parts) &&
                !load_confirmed (row.has_whole ? row.whole : row.parts[0].reservation, &row))
                sim_fail ("shard %u has half of a joint booking", shard);
}
