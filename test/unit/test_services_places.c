/* Where somebody's things are: his own shard is told once and for all, and whoever has something of somebody can say so. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "schemas/generated/events.h"
#include "schemas/generated/order.h"
#include "schemas/generated/person.h"
#include "test/support/services_world.h"

#define ELSEWHERE 3 /* a shard that has something */

static struct world *new_world (void)
{
    static struct world w;
    world_init (&w);
    world_add_twin (&w);
    return &w;
}

/* Somebody whose own shard is this one. */
static struct id local (uint64_t number)
{
    return id_make (1, WORLD_SHARD - 1, number);
}

static enum status tell (struct world *w, const struct principal *by, struct id *who, size_t count, uint64_t shard)
{
    struct events_tell_request request = {
        .to = local (0), .shard = shard, .principals = who, .principals_count = count};
    return world_call (w, METHOD_NUMBER_EVENTS_TELL, by, &request);
}

static uint64_t news (struct world *w)
{
    struct events_tell_reply reply;
    world_reply (w, &events_tell_reply_type, &reply);
    return reply.news;
}

static void test_services_places__what_was_told_is_known_and_telling_again_is_nothing (void **state)
{
    struct world *w = new_world ();
    struct principal node = world_admin ();
    struct id both[] = {local (7), local (8)};
    (void) state;
    assert_int_equal (tell (w, &node, both, 2, ELSEWHERE), STATUS_OK);
    assert_int_equal (news (w), 2);
    assert_int_equal (tell (w, &node, both, 1, 2), STATUS_OK);
    uint64_t rows = world_entities_hash (w);
    assert_int_equal (tell (w, &node, both, 2, ELSEWHERE), STATUS_OK);
    assert_int_equal (news (w), 0);
    assert_int_equal (world_entities_hash (w), rows);

    struct events_places_request request = {.principal = both[0]};
    struct events_places_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_PLACES, &node, &request), STATUS_OK);
    world_reply (w, &events_places_reply_type, &reply);
    assert_int_equal (reply.shards_count, 2);
    assert_int_equal (reply.shards[0], 2);
    assert_int_equal (reply.shards[1], ELSEWHERE);
    assert_true (reply.told); /* this shard has nothing of anybody */
    world_close (w);
}

static void test_services_places__one_call_names_a_shard_for_each_person (void **state)
{
    struct world *w = new_world ();
    struct principal node = world_admin ();
    struct id both[] = {local (7), local (8)};
    struct events_tell_request request = {.to = both[0],
        .shard = 2,
        .principals = both,
        .principals_count = 2,
        .has_shards = true,
        .shards = (uint64_t[]){2, ELSEWHERE},
        .shards_count = 1};
    (void) state;
    assert_refused (world_call (w, METHOD_NUMBER_EVENTS_TELL, &node, &request), STATUS_INVALID_ARGUMENT, "BAD_REQUEST");
    request.shards_count = 2;
    assert_int_equal (world_call (w, METHOD_NUMBER_EVENTS_TELL, &node, &request), STATUS_OK);
    for (uint64_t shard = 2; shard <= ELSEWHERE; shard++) {
        assert_int_equal (tell (w, &node, &both[1], 1, shard), STATUS_OK);
        assert_int_equal (news (w), shard != ELSEWHERE);
    }
    world_close (w);
}

/* A repeat costs no entry of the log. */
static void test_services_places__what_is_known_is_answered_without_the_log (void **state)
{
    struct world *w = new_world ();
    struct principal node = world_admin ();
    struct id who = local (7);
    struct events_tell_request request = {.to = who, .shard = ELSEWHERE, .principals = &who, .principals_count = 1};
    const struct method *method = method_by_number (METHOD_NUMBER_EVENTS_TELL);
    uint8_t body[EVENTS_TELL_REQUEST_ENCODED_MAX];
    size_t len;
    (void) state;
    assert_int_equal (codec_encode (&events_tell_request_type, &request, body, sizeof body, &len), STATUS_OK);
    for (unsigned known = 0; known < 2; known++) {
        struct services_prepare prepare;
        struct bytes logged;
        struct id request_id = {{0}};
        arena_reset (&w->arena);
        machine_prepare (&w->config, &w->state, method, &node, &request_id, bytes_of (body, len), &w->arena, &prepare,
            &logged, &w->reply);
        assert_int_equal (prepare.kind, known ? SERVICES_PREPARE_DONE : SERVICES_PREPARE_NONE);
        assert_int_equal (tell (w, &node, &who, 1, ELSEWHERE), STATUS_OK);
    }
    world_close (w);
}

static void test_services_places__only_nodes_tell_and_only_who_is_concerned_hears (void **state)
{
    struct world *w = new_world ();
    struct principal node = world_admin (), ann = world_principal (7, ROLE_CUSTOMER);
    struct id here = local (7), there = id_make (1, WORLD_SHARD, 7);
    struct events_places_request request = {.principal = here};
    (void) state;
    assert_refused (tell (w, &ann, &here, 1, ELSEWHERE), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    assert_refused (tell (w, &node, &there, 1, ELSEWHERE), STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT");
    assert_refused (tell (w, &node, &here, 1, WORLD_SHARDS + 1), STATUS_INVALID_ARGUMENT, "NO_SUCH_SHARD");
    assert_refused (
        world_read (w, METHOD_NUMBER_EVENTS_PLACES, &ann, &request), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    world_close (w);
}

/* ---- whom to tell */

static bool concerns (struct world *w, uint64_t seq, const struct id *who)
{
    struct id ids[SERVICES_CONCERNED_MAX];
    size_t count = 0;
    arena_reset (&w->arena);
    bool there = services_concerned (&w->state, &seq, &w->arena, ids, &count);
    for (size_t i = 0; there && i < count; i++)
        if (id_equal (&ids[i], who))
            return true;
    return false;
}

static uint64_t last_event (struct world *w)
{
    uint64_t first, last;
    assert_true (services_feed (&w->state, &first, &last));
    return last;
}

static bool walks_to (struct world *w, const struct id *who)
{
    struct services_walk walk = {0};
    struct id id;
    bool met = false;
    for (unsigned i = 0; services_somebody (&w->state, &walk, &id); i++) {
        assert_true (i < 100);
        met = met || id_equal (&id, who);
    }
    return met;
}

static void test_services_places__the_feed_and_the_tables_name_the_same_people (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), ben = world_principal (8, ROLE_CUSTOMER);
    struct principal cora = world_principal (9, ROLE_CUSTOMER), dan = world_principal (10, ROLE_CUSTOMER);
    struct principal admin = world_admin ();
    (void) state;
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 10);
    assert_false (walks_to (w, &ann.id));
    world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    assert_true (concerns (w, last_event (w), &ann.id));
    assert_false (concerns (w, last_event (w), &ben.id));
    world_member (w, &provider, &cora, MEMBER_ROLE_COURIER);
    assert_true (concerns (w, last_event (w), &cora.id));
    assert_true (concerns (w, last_event (w), &admin.id)); /* who owns it */

    struct order_line line = {.offer = offer, .quantity = 1};
    struct order_place_request order = {.order = world_id (w), .provider = provider, .lines = &line, .lines_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ben, &order), STATUS_OK);
    assert_true (concerns (w, last_event (w), &ben.id));
    const struct id *people[] = {&ann.id, &ben.id, &cora.id, &admin.id};
    for (size_t i = 0; i < sizeof people / sizeof *people; i++)
        assert_true (walks_to (w, people[i]));
    assert_false (walks_to (w, &dan.id));
    world_close (w);
}

static void test_services_places__an_order_concerns_its_customer_after_erasing (void **state)
{
    struct world *w = new_world ();
    struct principal ben = world_principal (8, ROLE_CUSTOMER), admin = world_admin ();
    (void) state;
    struct id provider = world_provider (w);
    struct order_line line = {.offer = world_offer (w, &provider, 10), .quantity = 1};
    struct order_place_request order = {.order = world_id (w), .provider = provider, .lines = &line, .lines_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ben, &order), STATUS_OK);
    uint64_t placed = last_event (w);
    struct erase_request erase = {.about = provider, .person = ben.id};
    do {
        struct erase_reply reply;
        assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin, &erase), STATUS_OK);
        world_reply (w, &erase_reply_type, &reply);
        erase.has_cursor = reply.has_cursor;
        erase.cursor = reply.cursor;
    } while (erase.has_cursor);
    assert_true (walks_to (w, &ben.id));
    assert_true (concerns (w, placed, &ben.id));
    world_close (w);
}

static void say_told (struct world *w, uint64_t seq)
{
    uint8_t payload[64];
    size_t len;
    assert_int_equal (services_encode_told (w->now_ms, seq, payload, sizeof payload, &len), STATUS_OK);
    assert_int_equal (world_apply_payload (w, bytes_of (payload, len)), STATUS_OK);
}

/* A backup holds images of different moments: whom this one has told, that one may not have heard. */
static void test_services_places__a_restored_cluster_tells_everybody_again (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    uint64_t seq;
    (void) state;
    assert_true (services_told (&w->config, &w->state, &seq));
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 10);
    world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    assert_false (services_told (&w->config, &w->state, &seq));
    say_told (w, last_event (w));
    assert_true (services_told (&w->config, &w->state, &seq));
    assert_int_equal (seq, last_event (w));
    w->config.cluster++;
    assert_false (services_told (&w->config, &w->state, &seq));
    world_close (w);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_services_places__one_call_names_a_shard_for_each_person),
        cmocka_unit_test (test_services_places__what_was_told_is_known_and_telling_again_is_nothing),
        cmocka_unit_test (test_services_places__what_is_known_is_answered_without_the_log),
        cmocka_unit_test (test_services_places__only_nodes_tell_and_only_who_is_concerned_hears),
        cmocka_unit_test (test_services_places__the_feed_and_the_tables_name_the_same_people),
        cmocka_unit_test (test_services_places__an_order_concerns_its_customer_after_erasing),
        cmocka_unit_test (test_services_places__a_restored_cluster_tells_everybody_again),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
