/* A restaurant in a services world, with an owner, a host and two customers. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_RESTAURANT_WORLD_H
#define MAITRED_TEST_SUPPORT_RESTAURANT_WORLD_H

#include "schemas/generated/avail.h"
#include "test/support/services_world.h"

#define SLOT_MS UINT64_C (900000)
#define DAY_SLOTS 96
#define NOW (WORLD_START_MS / SLOT_MS)
#define TOMORROW (NOW / DAY_SLOTS + 1)
#define SEVEN (TOMORROW * DAY_SLOTS + 76) /* tomorrow at 19:00 in UTC */

#define assert_ok(call) assert_int_equal (call, STATUS_OK)
#define assert_cannot(call, reason) assert_refused (call, STATUS_FAILED_PRECONDITION, reason)
#define assert_invalid(call, reason) assert_refused (call, STATUS_INVALID_ARGUMENT, reason)

static struct world world, *const w = &world;
static struct id restaurant;
static struct principal owner, host, alice, bob;

static inline void restaurant_open (void)
{
    restaurant = world_provider (w);
    owner = world_principal (201, ROLE_STAFF);
    host = world_principal (200, ROLE_STAFF);
    alice = world_principal (100, ROLE_CUSTOMER);
    bob = world_principal (101, ROLE_CUSTOMER);
    world_member (w, &restaurant, &owner, MEMBER_ROLE_OWNER);
    world_member (w, &restaurant, &host, MEMBER_ROLE_STAFF);
}

static inline int restaurant_setup (void **state)
{
    (void) state;
    world_init (w);
    restaurant_open ();
    return 0;
}

static inline int restaurant_teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

/* Tables of one size, free of charge and in slots of 15 minutes. */
static inline struct put_offer_request table_request (uint64_t people, uint64_t capacity)
{
    struct put_offer_request request = world_offer_request (w, &restaurant);
    request.kind = OFFER_KIND_TABLE;
    request.price_minor = 0;
    request.first_bucket = NOW - 100;
    request.last_bucket = NOW + 40000;
    request.capacity = capacity;
    request.has_slot_minutes = request.has_people = true;
    request.slot_minutes = 15;
    request.people = people;
    return request;
}

static inline struct id table_offer (uint64_t people, uint64_t capacity)
{
    struct put_offer_request request = table_request (people, capacity);
    return world_put_offer (w, &request);
}

static inline struct reserve_item party_item (const struct id *offer, uint64_t first, uint64_t count, uint64_t people)
{
    struct reserve_item item = world_item (offer, first, count, 1);
    item.has_people = people > 0;
    item.people = people;
    return item;
}

static inline enum status book (const struct principal *who, struct reserve_item item, struct id *id)
{
    return world_reserve (w, who, RESERVE_MODE_BOOK, &item, 1, id);
}

static inline enum status change_restaurant (struct patch_provider_request patch)
{
    patch.provider = restaurant;
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &owner, &patch);
}

static inline void set_pacing (uint64_t guests)
{
    assert_ok (change_restaurant (
        (struct patch_provider_request){.has_seating = true, .seating = {.has_pacing = true, .pacing = guests}}));
}

/* 90 minutes for two, 120 for four, and 150 for more. */
static inline void set_turn_times (void)
{
    struct turn_time times[] = {{2, 90}, {4, 120}, {8, 150}};
    assert_ok (change_restaurant ((struct patch_provider_request){
        .has_seating = true, .seating = {.has_turn_times = true, .turn_times = times, .turn_times_count = 3}}));
}

static inline enum status attend (uint32_t method, const struct id *id)
{
    struct reserve_attend_request request = {.reservation = *id};
    return world_call (w, method, &host, &request);
}

/* Valid until the next read. */
static inline struct avail_find_table_reply find_table (const struct principal *who, uint64_t people, uint64_t at_ms)
{
    struct avail_find_table_request request = {
        .provider = restaurant, .people = people, .has_at_ms = true, .at_ms = at_ms};
    struct avail_find_table_reply reply;
    assert_ok (world_read (w, METHOD_NUMBER_AVAIL_FIND_TABLE, who, &request));
    world_reply (w, &avail_find_table_reply_type, &reply);
    return reply;
}

static inline void assert_obstacle (struct avail_find_table_reply reply, const char *reason)
{
    assert_true (reply.has_obstacle && !reply.has_table);
    if (!bytes_equal (reply.obstacle.reason, bytes_text (reason)))
        fail_msg ("%.*s instead of %s", (int) reply.obstacle.reason.len, reply.obstacle.reason.data, reason);
}

#endif
