/* A decider (w) and another shard (o), between which a test carries the messages: for bookings over both.
 *
 * Room: test/support. Include it behind cmocka.h; `setup` and `teardown` are for each test.
 */
#ifndef MAITRED_TEST_SUPPORT_TWO_SHARDS_H
#define MAITRED_TEST_SUPPORT_TWO_SHARDS_H

#include "node/services/booking/txn/txn.h"
#include "test/support/plant.h"
#include "test/support/services_world.h"

static struct world here, there, *const w = &here, *const o = &there;
static struct id hall, music;
static struct principal alice, bob, node;
static uint8_t memory[8 * 1024 * 1024];
static struct arena arena;

static uint64_t founding_version = RULES_NEWEST; /* of both shards, at the next setup */

static inline struct id sell (struct world *world, uint32_t shard)
{
    struct principal admin = world_admin ();
    world_init_under (world, founding_version);
    world->config.shard = shard;
    world->serial = shard * 1000; /* the same chance twice would be the same id */
    world->hash = placement_hash_group (world_group (shard));
    struct put_provider_request provider = {.provider = world_id (world),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_group = true,
        .group = world_group (shard)};
    assert_int_equal (world_call (world, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &provider), STATUS_OK);
    return world_offer (world, &provider.provider, 1);
}

static inline int setup (void **state)
{
    (void) state;
    hall = sell (w, 1);
    music = sell (o, 2);
    alice = world_principal (100, ROLE_CUSTOMER);
    bob = world_principal (200, ROLE_CUSTOMER);
    node = (struct principal){.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
    arena_init (&arena, memory, sizeof memory);
    return 0;
}

static inline int teardown (void **state)
{
    (void) state;
    world_close (w);
    world_close (o);
    return 0;
}

static inline struct reserve_create_request both (struct reserve_item items[2], uint64_t mode)
{
    items[0] = (struct reserve_item){.offer = hall, .first = 1};
    items[1] = (struct reserve_item){.offer = music, .first = 1};
    return (struct reserve_create_request){.reservation = world_id (w), .mode = mode, .items = items, .items_count = 2};
}

/* What the leader of a shard sends to another arrives there. */
static enum status deliver (struct world *to, const struct txn_ask *ask)
{
    const struct method *method = method_by_number (ask->method);
    void *request = arena_alloc (&arena, method->request->size);
    assert_int_equal (codec_decode (method->request, ask->body, CODEC_STRICT, &arena, request, NULL), STATUS_OK);
    return world_call (to, ask->method, &node, request);
}

static inline struct txn_ask ask_for (
    uint32_t number, const void *request, const struct id *id, uint64_t attempt, uint64_t *version)
{
    struct txn_ask asks[TXN_PARTS_MAX];
    uint8_t *body = arena_alloc (&arena, 4096);
    size_t len;
    assert_int_equal (codec_encode (method_by_number (number)->request, request, body, 4096, &len), STATUS_OK);
    struct txn_call call = {method_by_number (number), alice, *id, bytes_of (body, len)};
    assert_int_equal (
        machine_rules (&w->state)->txn_asks (&w->config, &w->state, &call, attempt, version, &arena, asks), 1);
    assert_int_equal (asks[0].shard, 2);
    return asks[0];
}

static inline struct txn_ask prepare (
    const struct reserve_create_request *request, const struct id *id, uint64_t attempt)
{
    uint64_t version;
    return ask_for (METHOD_NUMBER_RESERVE_CREATE, request, id, attempt, &version);
}

/* What the other shard answered last, as its vote. */
static inline struct bytes vote_on (uint64_t version)
{
    struct txn_answer answer = {.status = o->reply.status,
        .reason = bytes_text (o->reply.reason != NULL ? o->reply.reason : ""),
        .message = bytes_text (o->reply.message != NULL ? o->reply.message : ""),
        .body = o->reply.body};
    return txn_votes (&answer, 1, version, services_rules (&w->state), &arena);
}

static inline struct bytes vote (void)
{
    return vote_on (0);
}

/* Carries all news of one shard to the other. */
static inline void tell (struct world *from, struct world *to)
{
    struct txn_place place = {0};
    struct txn_ask ask;
    uint64_t heard;
    uint32_t told;
    while (machine_rules (&from->state)
               ->txn_news (&from->config, &from->state, to->config.shard, &place, &heard, &told, &arena, &ask))
        assert_int_equal (deliver (to, &ask), STATUS_OK);
}

static inline uint64_t taken_at (struct world *world, const struct id *offer, uint64_t bucket)
{
    struct avail_row row = world_bucket (world, offer, bucket);
    return row.held + row.confirmed;
}

static inline uint64_t taken (struct world *world, const struct id *offer)
{
    return taken_at (world, offer, 1);
}

static inline struct id make (uint64_t mode, struct id *part)
{
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, mode);
    struct id id = world_id (w);
    struct txn_ask ask = prepare (&request, &id, 1);
    assert_int_equal (deliver (o, &ask), STATUS_OK);
    assert_int_equal (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &id, &request, vote ()), STATUS_OK);
    *part = ask.about;
    return request.reservation;
}

#endif
