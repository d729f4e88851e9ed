/* Hotels on two shards whose rooms are sold by the night: shared by the tests of restrictions and of sold terms.
 *
 * Include it after cmocka.h. `open_hotels` and `teardown` are for each test. Days count from today, a Sunday.
 */
#ifndef MAITRED_TEST_SUPPORT_TERMS_RIG_H
#define MAITRED_TEST_SUPPORT_TERMS_RIG_H

#include "schemas/generated/avail.h"
#include "schemas/generated/days.h"
#include "test/support/two_shards.h"

#define HOUR_MS UINT64_C (3600000)
#define DAY_MS (24 * HOUR_MS)
#define TODAY (WORLD_START_MS / DAY_MS)
#define NIGHT 10000

static struct principal owner, clerk;
static struct id hotel, far_hotel, booking, part;

static inline struct id open_hotel (struct world *world)
{
    struct principal admin = world_admin ();
    struct put_provider_request request = {.provider = world_id (world),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("House"),
        .has_group = true,
        .group = world_group (world->config.shard)};
    assert_int_equal (world_call (world, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, &request), STATUS_OK);
    world_member (world, &request.provider, &owner, MEMBER_ROLE_OWNER);
    world_member (world, &request.provider, &clerk, MEMBER_ROLE_STAFF);
    return request.provider;
}

static inline int open_hotels (void **state)
{
    (void) setup (state);
    owner = world_principal (300, ROLE_CUSTOMER);
    clerk = world_principal (301, ROLE_CUSTOMER);
    hotel = open_hotel (w);
    far_hotel = open_hotel (o);
    return 0;
}

static inline void set_time (uint64_t day, uint64_t ms)
{
    w->now_ms = o->now_ms = (TODAY + day) * DAY_MS + ms;
}

static inline struct put_offer_request room_request (struct world *world)
{
    struct put_offer_request room = world_offer_request (world, world == w ? &hotel : &far_hotel);
    room.price_minor = NIGHT;
    room.has_bucket_kind = true;
    room.bucket_kind = BUCKET_KIND_NIGHT;
    room.first_bucket = TODAY;
    room.last_bucket = TODAY + 2000;
    return room;
}

static inline struct reserve_item stay (struct id room, uint64_t day, uint64_t nights)
{
    return world_item (&room, TODAY + day, nights, 1);
}

/* Makes a call whose last item may be in the other shard, and carries the messages. */
static inline enum status call_both (
    uint32_t method, const struct principal *who, const void *request, const struct id *last_offer)
{
    struct id request_id = world_id (w);
    struct bytes votes = {0};
    arena_reset (&arena);
    if (id_hash (last_offer) == o->hash) {
        uint64_t version;
        struct txn_ask ask = ask_for (method, request, &request_id, w->serial, &version);
        (void) deliver (o, &ask);
        votes = vote_on (version);
        part = ask.about;
    }
    enum status status = world_call_as (w, method, who, &request_id, request, votes);
    struct services_reply reply = w->reply;
    if (status == STATUS_OK)
        tell (w, o);
    w->reply = reply;
    return status;
}

/* Makes `booking`, for Alice. */
static inline enum status create (const struct principal *who, uint64_t mode, struct reserve_item *items, size_t count)
{
    booking = world_id (w);
    struct reserve_create_request request = {.reservation = booking,
        .mode = mode,
        .items = items,
        .items_count = count,
        .has_customer = true,
        .customer = alice.id};
    return call_both (METHOD_NUMBER_RESERVE_CREATE, who, &request, &items[count - 1].offer);
}

static inline enum status book (const struct principal *who, struct reserve_item item)
{
    return create (who, RESERVE_MODE_BOOK, &item, 1);
}

static inline enum status move_all (const struct principal *who, struct reserve_item *items, size_t count, bool waive)
{
    struct reserve_move_request request = {
        .reservation = booking, .items = items, .items_count = count, .has_waive_fee = waive, .waive_fee = waive};
    return call_both (METHOD_NUMBER_RESERVE_MOVE, who, &request, &items[count - 1].offer);
}

static inline enum status move (const struct principal *who, struct reserve_item item)
{
    return move_all (who, &item, 1, false);
}

static inline enum status confirm_only (struct reserve_item item)
{
    struct reserve_confirm_request request = {
        .reservation = booking, .has_items = true, .items = &item, .items_count = 1};
    return world_call (w, METHOD_NUMBER_RESERVE_CONFIRM, &alice, &request);
}

/* What Alice finds at the hotel. */
static inline struct avail_search_reply search (uint64_t day, uint64_t nights)
{
    struct avail_search_request request = {
        .from = TODAY + day, .has_to = true, .to = TODAY + day + nights, .has_provider = true, .provider = hotel};
    struct avail_search_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, &alice, &request), STATUS_OK);
    world_reply (w, &avail_search_reply_type, &reply);
    return reply;
}

/* London's clocks, which go forward on that day. */
static inline void start_summer_time (uint64_t day)
{
    struct zone_change change = {.at_s = (TODAY + day) * 86400 + 3600, .offset_s = 3600};
    struct patch_provider_request request = {.provider = hotel,
        .has_zone = true,
        .zone = {.name = BYTES_LITERAL ("Europe/London"), .has_changes = true, .changes = &change, .changes_count = 1}};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &owner, &request), STATUS_OK);
}

#define OK(call) assert_int_equal (call, STATUS_OK)
#define NOT_NOW(call, reason) assert_refused (call, STATUS_FAILED_PRECONDITION, reason)
#define INVALID(call, reason) assert_refused (call, STATUS_INVALID_ARGUMENT, reason)
#define TEST(name) cmocka_unit_test_setup_teardown (name, open_hotels, teardown)

#endif
