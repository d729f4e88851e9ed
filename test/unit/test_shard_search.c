/* A follower is searched only once it has reached its leader's position, and its index follows entries and snapshots. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/inventory/avail/avail_search.h"
#include "test/support/plant.h"
#include "test/support/shard_world.h"

#define TOMORROW (WORLD_START_MS / UINT64_C (86400000) + 1)

static struct shard_world world, *const w = &world;
static const struct avail_search_request request = {.from = TOMORROW};
static const struct principal node_itself = {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
static struct id offer, reservation;
static uint32_t leader, follower;

static void expect_ok (uint64_t token)
{
    assert_int_equal (shard_world_wait (w, token)->status, STATUS_OK);
}

/* One room, which is booked. */
static int setup (void **state)
{
    (void) state;
    struct principal admin = world_admin ();
    shard_world_init (w, &(struct shard_world_options){.founding_rules = RULES_NEWEST});
    leader = shard_world_elect (w);
    follower = leader % 3 + 1;
    struct put_provider_request hotel = {.provider = world_id (&w->ids),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_group = true,
        .group = world_group (WORLD_SHARD)};
    struct put_offer_request room = world_offer_request (&w->ids, &hotel.provider);
    room.has_bucket_kind = true;
    room.bucket_kind = BUCKET_KIND_NIGHT;
    room.first_bucket = room.last_bucket = TOMORROW;
    room.capacity = 1;
    offer = room.offer;
    expect_ok (shard_world_call (w, leader, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &admin, NULL, &hotel));
    expect_ok (shard_world_call (w, leader, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, NULL, &room));
    expect_ok (shard_world_book (w, leader, &offer, TOMORROW, RESERVE_MODE_BOOK, &reservation));
    shard_world_settle (w);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    shard_world_close (w);
    return 0;
}

/* The number of results on the follower; -1 if it is behind. */
static int search_follower (void)
{
    static struct avail_ranking ranking;
    struct avail_search search = {.request = &request, .ranking = &ranking, .rank_max = UINT64_MAX};
    struct avail_source source;
    struct principal nobody = {0};
    const struct shard_world_call *position = shard_world_wait (
        w, shard_world_call (w, shard_world_elect (w), METHOD_NUMBER_AVAIL_SEARCH, &node_itself, NULL, &request));
    assert_int_equal (position->status, STATUS_OK);
    assert_int_equal (position->body.len, SHARD_POSITION_BYTES);
    if (!shard_search_open (w->nodes[follower].shard, position->body.data, &source))
        return -1;
    avail_ranking_init (&ranking, &request, 10);
    arena_reset (&w->scratch);
    assert_true (avail_search_sources (&search, &nobody, &source, 1, &w->scratch) && source.searched);
    return (int) ranking.count;
}

static void cancel_without_follower (void)
{
    struct principal admin = world_admin ();
    struct reserve_cancel_request cancel = {.reservation = reservation};
    assert_int_equal (search_follower (), 0);
    shard_world_isolate (w, follower, true);
    expect_ok (shard_world_call (w, leader, METHOD_NUMBER_RESERVE_CANCEL, &admin, NULL, &cancel));
    assert_int_equal (search_follower (), -1);
}

static void test_shard_search__a_follower_is_searched_after_it_has_applied_a_write (void **state)
{
    (void) state;
    cancel_without_follower ();
    shard_world_settle (w);
    assert_int_equal (w->nodes[follower].installs, 0);
    assert_int_equal (search_follower (), 1);
}

static void test_shard_search__a_searched_follower_keeps_up_with_each_write (void **state)
{
    struct principal admin = world_admin ();
    (void) state;
    for (int i = 0; i < 2; i++) { /* a round of ordinary reads asks only one of the two */
        struct reserve_cancel_request cancel = {.reservation = reservation};
        assert_int_equal (search_follower (), 0);
        expect_ok (shard_world_call (w, leader, METHOD_NUMBER_RESERVE_CANCEL, &admin, NULL, &cancel));
        assert_int_equal (search_follower (), 1);
        expect_ok (shard_world_book (w, leader, &offer, TOMORROW, RESERVE_MODE_BOOK, &reservation));
        assert_int_equal (search_follower (), 0);
        shard_world_settle (w);
        follower = 6 - leader - follower;
    }
}

static void test_shard_search__a_snapshot_replaces_the_index (void **state)
{
    (void) state;
    cancel_without_follower ();
    shard_world_run (w, 200);
    shard_world_write_back (w, leader, 0);
    shard_world_write_back (w, 6 - leader - follower, 0);
    shard_world_settle (w);
    assert_int_equal (w->nodes[follower].installs, 1);
    assert_int_equal (search_follower (), 1);
}

static void test_shard_search__a_leader_without_a_majority_gives_no_position (void **state)
{
    (void) state;
    shard_world_isolate (w, leader, true);
    uint64_t token = shard_world_call (w, leader, METHOD_NUMBER_AVAIL_SEARCH, &node_itself, NULL, &request);
    assert_int_equal (shard_world_wait (w, token)->status, STATUS_UNAVAILABLE);
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_shard_search__a_follower_is_searched_after_it_has_applied_a_write),
        TEST (test_shard_search__a_searched_follower_keeps_up_with_each_write),
        TEST (test_shard_search__a_snapshot_replaces_the_index),
        TEST (test_shard_search__a_leader_without_a_majority_gives_no_position),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
