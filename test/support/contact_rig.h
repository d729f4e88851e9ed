/* A provider with a desk, a rival in the same shard, and a customer: for the tests of contacts and metadata.
 *
 * Module: test/support. Include it behind cmocka.h.
 */
#ifndef MAITRED_TEST_SUPPORT_CONTACT_RIG_H
#define MAITRED_TEST_SUPPORT_CONTACT_RIG_H

#include "test/support/services_world.h"

#define DAY_MS UINT64_C (86400000)
#define TEXT(field, text) .has_##field = true, .field = bytes_text (text)
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)

static struct world world, *const w = &world;
static struct id hotel, band, room, music, soup;
static struct principal admin, ann, desk, rival;
static uint64_t today;

static inline struct id sell_nights (const struct id *provider)
{
    struct put_offer_request request = world_offer_request (w, provider);
    request.has_bucket_kind = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.first_bucket = today;
    request.last_bucket = today + 400;
    request.capacity = 1000;
    return world_put_offer (w, &request);
}

static inline void open_under (uint64_t rules)
{
    world_init_under (w, rules);
    world_add_twin (w);
    today = w->now_ms / DAY_MS;
    admin = world_admin ();
    ann = world_principal (100, ROLE_CUSTOMER);
    desk = world_principal (200, ROLE_CUSTOMER);
    rival = world_principal (300, ROLE_CUSTOMER);
    hotel = world_provider (w);
    band = world_provider (w);
    world_member (w, &hotel, &desk, MEMBER_ROLE_STAFF);
    world_member (w, &band, &rival, MEMBER_ROLE_STAFF);
    room = sell_nights (&hotel);
    music = sell_nights (&band);
    struct put_offer_request dish = world_offer_request (w, &hotel);
    dish.kind = OFFER_KIND_DISH;
    soup = world_put_offer (w, &dish);
}

static inline int setup (void **state)
{
    (void) state;
    open_under (RULES_NEWEST);
    return 0;
}

static inline int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

/* Books the room for two nights from tomorrow; with `items_count` 2, also the band. The id goes to *id. */
static inline enum status try_book (const struct principal *who, struct reserve_create_request request, struct id *id)
{
    struct reserve_item items[] = {world_item (&room, today + 1, 2, 1), world_item (&music, today + 1, 1, 1)};
    *id = request.reservation = world_id (w);
    request.mode = RESERVE_MODE_BOOK;
    request.items = request.items != NULL ? request.items : items;
    request.items_count = request.items_count > 0 ? request.items_count : 1;
    return world_call (w, METHOD_NUMBER_RESERVE_CREATE, who, &request);
}

static inline struct id book (const struct principal *who, struct reserve_create_request request)
{
    struct id id;
    assert_int_equal (try_book (who, request, &id), STATUS_OK);
    return id;
}

static inline struct id book_for (struct contact contact)
{
    return book (&ann, (struct reserve_create_request){.has_contact = true, .contact = contact});
}

static inline struct id place (const struct principal *who, struct order_place_request request)
{
    struct order_line line = {.offer = soup, .quantity = 1};
    request.order = world_id (w);
    request.provider = hotel;
    request.lines = &line;
    request.lines_count = 1;
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, who, &request), STATUS_OK);
    return request.order;
}

static inline void advance (const struct principal *who, const struct id *order, uint64_t event)
{
    struct order_advance_request request = {.order = *order, .event = event};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_ADVANCE, who, &request), STATUS_OK);
}

/* Valid until the next read. */
static inline struct reservation seen_by (const struct principal *who, const struct id *id)
{
    struct reserve_get_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_RESERVE_GET, who, &(struct reserve_get_request){.reservation = *id}), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &reply);
    return reply.reservation;
}

static inline struct order order_seen_by (const struct principal *who, const struct id *id)
{
    struct order_get_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_ORDER_GET, who, &(struct order_get_request){.order = *id}), STATUS_OK);
    world_reply (w, &order_get_reply_type, &reply);
    return reply.order;
}

static inline enum status correct (const struct principal *who, const struct id *id, struct contact contact)
{
    struct reserve_update_request request = {.reservation = *id, .has_contact = true, .contact = contact};
    return world_call (w, METHOD_NUMBER_RESERVE_UPDATE, who, &request);
}

/* Whether any row of the shard contains the text. */
static inline bool is_stored (const char *text)
{
    struct tree_cursor cursor;
    const struct tree_entry *entry;
    size_t len = strlen (text);
    tree_seek (w->map.tree, bytes_of (NULL, 0), &cursor);
    while ((entry = tree_next (&cursor)) != NULL) {
        struct bytes value = tree_value (entry);
        for (size_t at = 0; at + len <= value.len; at++)
            if (memcmp (value.data + at, text, len) == 0)
                return true;
    }
    return false;
}

#define assert_text(bytes, text) assert_true (bytes_equal (bytes, bytes_text (text)))

#endif
