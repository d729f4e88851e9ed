/* The feed: every change is in it once and in order, a cursor reads on without a gap or says why not, and nobody reads what is
 * not his. services_check runs after every entry, so each entry here is a test of the feed's invariants, too. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/base/outcomes/outcomes.h"
#include "schemas/generated/events.h"
#include "schemas/generated/work.h"
#include "test/support/plant.h"
#include "test/support/services_world.h"

static struct events_read_reply reply;

static enum status read_as (struct world *w, const struct principal *who, struct events_read_request *request)
{
    if (id_is_zero (&request->about))
        request->about = id_make (0, WORLD_SHARD - 1, 0);
    enum status status = world_read (w, METHOD_NUMBER_EVENTS_READ, who, request);
    if (status == STATUS_OK)
        world_reply (w, &events_read_reply_type, &reply);
    return status;
}

/* Everything since the beginning, as an admin; but for what has become free. */
static void read_all (struct world *w)
{
    static uint64_t kinds[] = {FEED_KIND_PROVIDER, FEED_KIND_OFFER, FEED_KIND_RESERVATION, FEED_KIND_ORDER};
    struct principal admin = world_admin ();
    struct events_read_request request = {.has_all = true,
        .all = true,
        .has_oldest = true,
        .oldest = true,
        .has_limit = true,
        .limit = 1000,
        .has_kinds = true,
        .kinds = kinds,
        .kinds_count = sizeof kinds / sizeof *kinds};
    assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
}

static struct world *new_world (void)
{
    static struct world w;
    world_init (&w);
    world_add_twin (&w);
    return &w;
}

static void test_services_events__every_change_once_and_in_order (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 10);
    struct id id = world_take (w, &ann, RESERVE_MODE_HOLD, &offer, 3, 1);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &ann, &id), STATUS_OK);
    struct id request_id = w->request_id;
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &ann, &id), STATUS_OK);
    assert_int_not_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &ann, &id), STATUS_OK); /* changes nothing */
    read_all (w);
    static const uint64_t kinds[] = {
        FEED_KIND_PROVIDER, FEED_KIND_OFFER, FEED_KIND_RESERVATION, FEED_KIND_RESERVATION, FEED_KIND_RESERVATION};
    static const uint64_t states[] = {
        0, OFFER_STATE_OPEN, RESERVE_STATE_HELD, RESERVE_STATE_CONFIRMED, RESERVE_STATE_CANCELLED};
    assert_int_equal (reply.events_count, 5);
    for (size_t i = 0; i < 5; i++) {
        const struct feed_event *event = &reply.events[i];
        assert_int_equal (event->seq, i + 1 + (i >= 2) + (i == 4)); /* after what was taken, and given back */
        assert_int_equal (event->kind, kinds[i]);
        assert_int_equal (event->providers_count, 1);
        assert_true (id_equal (&event->providers[0], &provider));
        assert_int_equal (event->has_reservation_state ? event->reservation_state : event->offer_state, states[i]);
    }
    assert_true (id_equal (&reply.events[3].entity, &id));
    assert_true (id_equal (&reply.events[3].customer, &ann.id));
    assert_true (id_equal (&reply.events[3].actor, &ann.id));
    assert_true (id_equal (&reply.events[3].request, &request_id));
    assert_int_equal (reply.events[4].version, 3);
    world_close (w);
    (void) state;
}

static void test_services_events__what_time_does_has_no_actor (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), ben = world_principal (8, ROLE_CUSTOMER);
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 1);
    struct id lapsed = world_take (w, &ann, RESERVE_MODE_HOLD, &offer, 3, 1);
    w->now_ms += 86400000 / 2;
    struct id taken = world_take (w, &ben, RESERVE_MODE_BOOK, &offer, 3, 1); /* which gives ann's back first */
    read_all (w);
    assert_int_equal (reply.events_count, 5);
    assert_true (id_equal (&reply.events[3].entity, &lapsed));
    assert_int_equal (reply.events[3].reservation_state, RESERVE_STATE_EXPIRED);
    assert_false (reply.events[3].has_actor);
    assert_false (reply.events[3].has_request); /* ben's is none of ann's business */
    assert_true (id_equal (&reply.events[4].entity, &taken));
    lapsed = world_take (w, &ann, RESERVE_MODE_HOLD, &offer, 4, 1);
    w->now_ms += 86400000 / 2;
    while (world_tick (w))
        continue;
    read_all (w);
    assert_int_equal (reply.events_count, 7);
    assert_true (id_equal (&reply.events[6].entity, &lapsed));
    assert_false (reply.events[6].has_actor);
    world_close (w);
    (void) state;
}

static void test_services_events__who_loses_a_booking_hears_of_it (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    struct id one = world_provider (w), two = world_provider (w);
    struct id from = world_offer (w, &one, 1), to = world_offer (w, &two, 1);
    struct id id = world_take (w, &ann, RESERVE_MODE_BOOK, &from, 3, 1);
    struct reserve_item item = world_item (&to, 3, 1, 1);
    assert_int_equal (world_move (w, &ann, &id, &item, 1), STATUS_OK);
    read_all (w);
    const struct feed_event *moved = &reply.events[reply.events_count - 1];
    assert_int_equal (moved->providers_count, 2);
    assert_true (id_equal (&moved->providers[0], &two));
    assert_true (id_equal (&moved->providers[1], &one));
    world_close (w);
    (void) state;
}

static void test_services_events__nothing_under_the_first_rules (void **state)
{
    static struct world world;
    struct world *w = &world;
    world_init_under (w, RULES_1);
    struct principal admin = world_admin ();
    struct id provider = world_provider (w);
    struct events_read_request request = {.has_all = true, .all = true};
    assert_refused (read_as (w, &admin, &request), STATUS_UNIMPLEMENTED, "UPGRADE_PENDING");
    world_raise (w, RULES_2);
    read_all (w);
    assert_int_equal (reply.events_count, 0);
    world_offer (w, &provider, 1);
    read_all (w);
    assert_int_equal (reply.events_count, 1);
    assert_int_equal (reply.events[0].seq, 1);
    world_close (w);
    (void) state;
}

/* Pages of one and of several, from every place: always the same events, none left out. */
static void test_services_events__any_cursor_reads_on (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), admin = world_admin ();
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 50);
    for (int i = 0; i < 20; i++)
        world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    for (uint64_t limit = 1; limit < 30; limit += 7) {
        uint8_t cursor[PAGE_TOKEN_LEN_MAX];
        struct events_read_request request = {
            .has_all = true, .all = true, .has_oldest = true, .oldest = true, .has_limit = true, .limit = limit};
        uint64_t seen = 0;
        do {
            assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
            assert_true (reply.events_count <= limit);
            for (size_t i = 0; i < reply.events_count; i++)
                assert_int_equal (reply.events[i].seq, ++seen);
            memcpy (cursor, reply.cursor.data, reply.cursor.len);
            request.has_cursor = true;
            request.cursor = bytes_of (cursor, reply.cursor.len);
        } while (reply.events_count > 0);
        uint64_t last = 2 + 2 * (20 + limit / 7); /* a booking is two events: what was sold, and itself */
        assert_int_equal (seen, last);
        world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 5, 1); /* the end of the feed is a place to go on from */
        assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
        assert_int_equal (reply.events_count, limit == 1 ? 1 : 2);
        assert_int_equal (reply.events[0].seq, last + 1);
    }
    world_close (w);
    (void) state;
}

static void test_services_events__filters_and_still_advances (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), ben = world_principal (8, ROLE_CUSTOMER);
    struct principal admin = world_admin ();
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 50);
    struct id anns = world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    struct id bens = world_take (w, &ben, RESERVE_MODE_BOOK, &offer, 3, 1);
    struct events_read_request request = {.has_customer = true, .customer = ann.id, .has_oldest = true, .oldest = true};
    assert_int_equal (read_as (w, &ann, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 1);
    assert_true (id_equal (&reply.events[0].entity, &anns));
    uint8_t cursor[PAGE_TOKEN_LEN_MAX];
    memcpy (cursor, reply.cursor.data, reply.cursor.len);
    request = (struct events_read_request){
        .has_all = true, .all = true, .has_cursor = true, .cursor = bytes_of (cursor, reply.cursor.len)};
    assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 0); /* ann's page ended behind what was not hers */

    uint64_t kind = FEED_KIND_OFFER;
    request = (struct events_read_request){
        .about = provider, .has_oldest = true, .oldest = true, .has_kinds = true, .kinds = &kind, .kinds_count = 1};
    assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 1);
    assert_true (id_equal (&reply.events[0].entity, &offer));
    request = (struct events_read_request){.about = bens, .has_oldest = true, .oldest = true};
    assert_int_equal (read_as (w, &ben, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 1);
    world_close (w);
    (void) state;
}

static void test_services_events__a_reader_sees_what_is_his (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), ben = world_principal (8, ROLE_CUSTOMER), nobody = {0};
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 50);
    struct id anns = world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    struct events_read_request request = {.about = provider, .has_oldest = true, .oldest = true};
    assert_refused (read_as (w, &nobody, &request), STATUS_UNAUTHENTICATED, "NO_TOKEN");
    request.has_all = request.all = true;
    assert_refused (read_as (w, &ben, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    request.has_all = false;
    request.has_customer = true;
    request.customer = ann.id;
    assert_refused (read_as (w, &ben, &request), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    request.has_customer = false;
    assert_int_equal (read_as (w, &ann, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 4);
    assert_true (id_equal (&reply.events[3].entity, &anns));
    assert_int_equal (read_as (w, &ben, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 3); /* what is for sale is public, but not who changed it */
    assert_int_equal (reply.events[1].kind, FEED_KIND_OFFER);
    assert_false (reply.events[1].has_actor);
    assert_false (reply.events[1].has_request);
    assert_int_equal (reply.events[2].kind, FEED_KIND_SOLD);
    assert_false (reply.events[2].has_actor || reply.events[2].has_customer);
    request.about = anns;
    assert_int_equal (read_as (w, &ben, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 0);

    struct id dish = world_offer (w, &provider, 50); /* the kitchen serves orders, and hears of them */
    struct principal cook = world_principal (9, ROLE_CUSTOMER);
    world_member (w, &provider, &cook, MEMBER_ROLE_KITCHEN);
    struct order_line line = {.offer = dish, .quantity = 1};
    struct order_place_request order = {.order = world_id (w), .provider = provider, .lines = &line, .lines_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &order), STATUS_OK);
    request.about = order.order;
    assert_int_equal (read_as (w, &ben, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 0);
    assert_int_equal (read_as (w, &cook, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 1);
    world_close (w);
    (void) state;
}

/* What a stranger is told of the offer, from the beginning. */
static void read_freed (struct world *w, const struct id *offer)
{
    static uint64_t kind = FEED_KIND_STOCK;
    struct principal stranger = world_principal (99, ROLE_CUSTOMER);
    struct events_read_request request = {
        .about = *offer, .has_oldest = true, .oldest = true, .has_kinds = true, .kinds = &kind, .kinds_count = 1};
    assert_int_equal (read_as (w, &stranger, &request), STATUS_OK);
    for (size_t i = 0; i < reply.events_count; i++) {
        const struct feed_event *event = &reply.events[i];
        assert_true (id_equal (&event->entity, offer));
        assert_false (event->has_actor || event->has_request || event->has_customer);
    }
}

static void test_services_events__strangers_hear_what_is_free_again_and_not_whose_it_was (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 1);
    struct reserve_item stay = world_item (&offer, 30, 5, 1), shorter = world_item (&offer, 30, 3, 1);
    struct id id;
    assert_int_equal (world_reserve (w, &ann, RESERVE_MODE_BOOK, &stay, 1, &id), STATUS_OK);
    read_freed (w, &offer);
    assert_int_equal (reply.events_count, 0); /* taking is nobody's news */
    assert_int_equal (world_move (w, &ann, &id, &shorter, 1), STATUS_OK);
    read_freed (w, &offer);
    assert_int_equal (reply.events_count, 1);
    assert_int_equal (reply.events[0].first, 33);
    assert_int_equal (reply.events[0].last, 34);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &ann, &id), STATUS_OK);
    read_freed (w, &offer);
    assert_int_equal (reply.events_count, 2);
    assert_int_equal (reply.events[1].first, 30);
    assert_int_equal (reply.events[1].last, 32);
    world_take (w, &ann, RESERVE_MODE_HOLD, &offer, 40, 1);
    w->now_ms += 86400000 / 2;
    while (world_tick (w))
        continue;
    read_freed (w, &offer);
    assert_int_equal (reply.events_count, 3); /* and what time gives back */
    assert_int_equal (reply.events[2].first, 40);
    world_close (w);
    (void) state;
}

static void assert_range (const struct feed_event *event, uint64_t kind, uint64_t first, uint64_t last)
{
    assert_int_equal (event->kind, kind);
    assert_int_equal (event->first, first);
    assert_int_equal (event->last, last);
    assert_false (event->has_actor || event->has_request || event->has_customer);
}

static void test_services_events__what_was_sold_is_public_and_who_bought_it_is_not (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), ben = world_principal (8, ROLE_CUSTOMER);
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 1), id;
    struct reserve_item stay = world_item (&offer, 30, 5, 1), later = world_item (&offer, 32, 5, 1);
    assert_int_equal (world_reserve (w, &ann, RESERVE_MODE_HOLD, &stay, 1, &id), STATUS_OK);
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CONFIRM, &ann, &id), STATUS_OK); /* takes no more */
    assert_int_equal (world_move (w, &ann, &id, &later, 1), STATUS_OK);
    assert_int_not_equal (world_reserve (w, &ben, RESERVE_MODE_BOOK, &stay, 1, &id), STATUS_OK);
    struct events_read_request request = {.has_visible = true, .visible = true, .has_oldest = true, .oldest = true};
    assert_int_equal (read_as (w, &ben, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 5); /* after the provider and the offer: */
    assert_range (&reply.events[2], FEED_KIND_SOLD, 30, 34);
    assert_range (&reply.events[3], FEED_KIND_STOCK, 30, 31);
    assert_range (&reply.events[4], FEED_KIND_SOLD, 35, 36);
    assert_true (reply.has_more && !reply.more);
    assert_int_equal (read_as (w, &ann, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 8); /* and the three changes of her reservation */
    request.has_limit = true;
    request.limit = 7;
    assert_int_equal (read_as (w, &ann, &request), STATUS_OK);
    assert_true (reply.more);
    world_close (w);
    (void) state;
}

static void test_services_events__a_request_without_kinds_receives_sold (void **state)
{
    struct world *w = new_world ();
    struct principal admin = world_admin ();
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 1);
    world_take (w, &admin, RESERVE_MODE_BOOK, &offer, 3, 1);
    struct events_read_request request = {.about = provider, .has_oldest = true, .oldest = true};
    assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 4);
    assert_range (&reply.events[2], FEED_KIND_SOLD, 3, 3);
    request.has_all = request.all = true;
    assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 4); /* the numbers have no gap */
    assert_range (&reply.events[2], FEED_KIND_SOLD, 3, 3);
    assert_false (reply.has_more);
    world_close (w);
    (void) state;
}

static void test_services_events__sold_waits_for_cluster_version_3 (void **state)
{
    static struct world world;
    struct world *w = &world;
    struct principal admin = world_admin ();
    uint64_t kind = FEED_KIND_SOLD;
    world_init_under (w, RULES_2);
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 2);
    struct put_hook_request hook = {.hook = id_make (w->now_ms, id_hash (&provider), 77),
        .provider = provider,
        .url = BYTES_LITERAL ("https://example.com/"),
        .has_kinds = true,
        .kinds = &kind,
        .kinds_count = 1};
    struct events_read_request request = {
        .about = offer, .has_oldest = true, .oldest = true, .has_kinds = true, .kinds = &kind, .kinds_count = 1};
    for (size_t upgraded = 0; upgraded < 2; upgraded++) {
        if (upgraded)
            world_raise (w, RULES_3);
        world_take (w, &admin, RESERVE_MODE_BOOK, &offer, 3, 1);
        assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
        assert_int_equal (reply.events_count, upgraded);
        assert_int_equal (
            world_call (w, METHOD_NUMBER_HOOK_PUT, &admin, &hook), upgraded ? STATUS_OK : STATUS_UNIMPLEMENTED);
    }
    world_close (w);
    (void) state;
}

/* Couriers hear that there is something to bring, from when the kitchen has accepted it; not for whom. */
static void test_services_events__couriers_hear_of_the_orders_of_their_provider (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), rider = world_principal (9, ROLE_CUSTOMER);
    struct principal admin = world_admin ();
    struct id provider = world_provider (w), dish = world_offer (w, &provider, 50);
    struct events_read_request request = {.about = provider, .has_oldest = true, .oldest = true};
    struct order_line line = {.offer = dish, .quantity = 1};
    struct order_place_request order = {.order = world_id (w), .provider = provider, .lines = &line, .lines_count = 1};
    struct order_advance_request accept = {.order = order.order, .event = ORDER_EVENT_KIND_ACCEPT};
    world_member (w, &provider, &rider, MEMBER_ROLE_COURIER);
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &order), STATUS_OK);
    request.about = order.order;
    assert_int_equal (read_as (w, &rider, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 0);
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &admin, &accept), STATUS_OK);
    assert_int_equal (read_as (w, &rider, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 1);
    assert_int_equal (reply.events[0].order_state, ORDER_STATE_ACCEPTED);
    assert_false (reply.events[0].has_customer || reply.events[0].has_actor);
    struct order_advance_request cancel = {.order = order.order, .event = ORDER_EVENT_KIND_CANCEL};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &ann, &cancel), STATUS_OK);
    assert_int_equal (read_as (w, &rider, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 2);
    request.about = cancel.order = order.order = world_id (w); /* this one is never accepted */
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &order), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, &ann, &cancel), STATUS_OK);
    assert_int_equal (read_as (w, &rider, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 0);
    world_close (w);
    (void) state;
}

/* What an answer to a change names is behind that change: reading on from it tells what came later. */
static void test_services_events__an_answer_names_its_place (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), admin = world_admin ();
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 50);
    struct reserve_reply booked;
    uint8_t cursor[64];
    world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    world_reply (w, &reserve_reply_type, &booked);
    assert_true (booked.has_cursor);
    memcpy (cursor, booked.cursor.data, booked.cursor.len);
    struct events_read_request request = {
        .has_all = true, .all = true, .has_cursor = true, .cursor = bytes_of (cursor, booked.cursor.len)};
    assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 0);
    struct id later = world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 4, 1);
    assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
    assert_int_equal (reply.events_count, 2); /* what was sold comes first */
    assert_true (id_equal (&reply.events[1].entity, &later));
    world_close (w);
    (void) state;
}

static void refuses (struct world *w, const uint8_t *cursor, size_t len, enum status status, const char *reason)
{
    struct principal admin = world_admin ();
    struct events_read_request request = {
        .has_all = true, .all = true, .has_cursor = true, .cursor = bytes_of (cursor, len)};
    assert_refused (read_as (w, &admin, &request), status, reason);
    assert_true (bytes_equal (w->refusal.field, BYTES_LITERAL ("cursor")));
}

static void test_services_events__bad_cursors (void **state)
{
    struct world *w = new_world ();
    struct id provider = world_provider (w);
    uint8_t cursor[64];
    read_all (w);
    size_t len = reply.cursor.len;
    memcpy (cursor, reply.cursor.data, len);
    refuses (w, cursor, len - 1, STATUS_INVALID_ARGUMENT, "BAD_CURSOR");
    refuses (w, cursor, 0, STATUS_INVALID_ARGUMENT, "BAD_CURSOR");
    for (size_t i = 0; i < len; i++) {
        cursor[i] ^= 1;
        refuses (w, cursor, len, STATUS_INVALID_ARGUMENT, "BAD_CURSOR");
        cursor[i] ^= 1;
    }
    w->config.cluster = 17;
    refuses (w, cursor, len, STATUS_INVALID_ARGUMENT, "OTHER_CLUSTER");
    w->config.cluster = 0;
    world_offer (w, &provider, 1);
    read_all (w);
    memcpy (cursor, reply.cursor.data, len);
    world_close (w);
    w = new_world (); /* as if restored to an earlier state under the same name */
    refuses (w, cursor, len, STATUS_INVALID_ARGUMENT, "CURSOR_AHEAD");
    world_close (w);
    (void) state;
}

static void test_services_events__leave_by_number_and_by_age (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER), admin = world_admin ();
    w->config.events_max = 10;
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 50);
    uint8_t cursor[64];
    read_all (w);
    size_t len = reply.cursor.len;
    memcpy (cursor, reply.cursor.data, len);
    for (int i = 0; i < 12; i++)
        world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    while (world_tick (w))
        continue;
    read_all (w);
    assert_int_equal (reply.events_count, 5); /* and five for what was sold */
    assert_int_equal (reply.events[0].seq, 18);
    refuses (w, cursor, len, STATUS_OUT_OF_RANGE, "COMPACTED");
    assert_true (w->refusal.has_cursor);
    memcpy (cursor, w->refusal.cursor.data, w->refusal.cursor.len);
    struct events_read_request request = {
        .has_all = true, .all = true, .has_cursor = true, .cursor = bytes_of (cursor, w->refusal.cursor.len)};
    assert_int_equal (read_as (w, &admin, &request), STATUS_OK);
    assert_int_equal (reply.events[0].seq, 17);

    w->config.event_ttl_ms = 3600000;
    w->now_ms += 3600000 - 1;
    struct id last = world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    w->now_ms += 61000;
    while (world_tick (w))
        continue;
    read_all (w);
    assert_int_equal (reply.events_count, 1);
    assert_true (id_equal (&reply.events[0].entity, &last));
    world_close (w);
    (void) state;
}

/* However many are due, an entry takes no more than it may. */
static void test_services_events__a_thousand_leave_together (void **state)
{
    struct world *w = new_world ();
    struct principal ann = world_principal (7, ROLE_CUSTOMER);
    struct id provider = world_provider (w), offer = world_offer (w, &provider, 5000);
    w->unchecked = true;
    for (int i = 0; i < 1250; i++)
        world_take (w, &ann, RESERVE_MODE_BOOK, &offer, 3, 1);
    w->unchecked = false;
    w->config.events_max = 5;
    struct service_meta meta;
    for (uint64_t first = 1; first < 2498; first += 1000) {
        assert_true (outcomes_meta_load (&w->state, &meta));
        assert_int_equal (meta.events_first, first);
        assert_true (world_tick (w));
    }
    assert_true (outcomes_meta_load (&w->state, &meta));
    assert_int_equal (meta.events_last + 1 - meta.events_first, 5);
    world_close (w);
    (void) state;
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_services_events__every_change_once_and_in_order),
        cmocka_unit_test (test_services_events__what_time_does_has_no_actor),
        cmocka_unit_test (test_services_events__who_loses_a_booking_hears_of_it),
        cmocka_unit_test (test_services_events__nothing_under_the_first_rules),
        cmocka_unit_test (test_services_events__any_cursor_reads_on),
        cmocka_unit_test (test_services_events__filters_and_still_advances),
        cmocka_unit_test (test_services_events__a_reader_sees_what_is_his),
        cmocka_unit_test (test_services_events__strangers_hear_what_is_free_again_and_not_whose_it_was),
        cmocka_unit_test (test_services_events__what_was_sold_is_public_and_who_bought_it_is_not),
        cmocka_unit_test (test_services_events__a_request_without_kinds_receives_sold),
        cmocka_unit_test (test_services_events__sold_waits_for_cluster_version_3),
        cmocka_unit_test (test_services_events__couriers_hear_of_the_orders_of_their_provider),
        cmocka_unit_test (test_services_events__an_answer_names_its_place),
        cmocka_unit_test (test_services_events__bad_cursors),
        cmocka_unit_test (test_services_events__leave_by_number_and_by_age),
        cmocka_unit_test (test_services_events__a_thousand_leave_together),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
