/* A hotel and a band in one shard, with their desks and a customer: shared by the tests of a desk's work.
 *
 * Include it after cmocka.h.
 */
#ifndef MAITRED_TEST_SUPPORT_DESK_RIG_H
#define MAITRED_TEST_SUPPORT_DESK_RIG_H

#include "test/support/services_world.h"

#define DAY_MS UINT64_C (86400000)
#define HOUR_MS UINT64_C (3600000)
#define CHECK_IN METHOD_NUMBER_RESERVE_CHECK_IN
#define CHECK_OUT METHOD_NUMBER_RESERVE_CHECK_OUT
#define NO_SHOW METHOD_NUMBER_RESERVE_NO_SHOW
#define UNDO METHOD_NUMBER_RESERVE_UNDO
#define REINSTATE METHOD_NUMBER_RESERVE_REINSTATE
#define CANCEL METHOD_NUMBER_RESERVE_CANCEL

static struct world world, *const w = &world;
static struct id hotel, band, room, suite, evening;
static struct principal alice, desk, drummer, admin;
static uint64_t today;

/* Nights at 5.00 GBP, from 2,000 days ago to 2,000 days ahead. */
static inline struct put_offer_request nights_request (const struct id *provider, uint64_t capacity)
{
    struct put_offer_request request = world_offer_request (w, provider);
    request.has_bucket_kind = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.first_bucket = today - 2000;
    request.last_bucket = today + 2000;
    request.capacity = capacity;
    return request;
}

static inline struct id nights (const struct id *provider, uint64_t capacity)
{
    struct put_offer_request request = nights_request (provider, capacity);
    return world_put_offer (w, &request);
}

static inline struct id hours (const struct id *provider, uint64_t capacity)
{
    struct put_offer_request request = nights_request (provider, capacity);
    request.bucket_kind = BUCKET_KIND_HOUR;
    request.first_bucket = (today - 10) * 24;
    request.last_bucket = (today + 100) * 24;
    return world_put_offer (w, &request);
}

static inline int setup_under (uint64_t rules, uint64_t capacity)
{
    world_init_under (w, rules);
    today = w->now_ms / DAY_MS;
    hotel = world_provider (w);
    band = world_provider (w);
    room = nights (&hotel, capacity);
    suite = nights (&hotel, capacity);
    evening = nights (&band, capacity);
    admin = world_admin ();
    alice = world_principal (100, ROLE_CUSTOMER);
    desk = world_principal (300, ROLE_CUSTOMER);
    drummer = world_principal (400, ROLE_CUSTOMER);
    world_member (w, &hotel, &desk, MEMBER_ROLE_STAFF);
    world_member (w, &band, &drummer, MEMBER_ROLE_OWNER);
    return 0;
}

static inline int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static inline struct id book_items (const struct principal *who, const struct reserve_item *items, size_t count)
{
    struct id id;
    assert_int_equal (world_reserve (w, who, RESERVE_MODE_BOOK, items, count, &id), STATUS_OK);
    return id;
}

static inline struct id book (const struct principal *who, const struct id *offer, uint64_t first, uint64_t count)
{
    struct reserve_item item = world_item (offer, first, count, 1);
    return book_items (who, &item, 1);
}

static inline enum status attend (uint32_t number, const struct principal *who, const struct id *id)
{
    struct reserve_attend_request request = {.reservation = *id};
    return world_call (w, number, who, &request);
}

static inline enum status move (
    const struct principal *who, const struct id *id, const struct id *offer, uint64_t first, uint64_t count)
{
    struct reserve_item item = world_item (offer, first, count, 1);
    return world_move (w, who, id, &item, 1);
}

#endif
