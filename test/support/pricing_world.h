/* A hotel whose double room has rate plans, prices by guests and extras, for the tests of pricing.
 *
 * Module: test/support. Include it behind cmocka.h. A test may change `room` and its lists, and then calls `save`.
 */
#ifndef MAITRED_TEST_SUPPORT_PRICING_WORLD_H
#define MAITRED_TEST_SUPPORT_PRICING_WORLD_H

#include "schemas/generated/avail.h"
#include "test/support/two_shards.h"

#define PRICING_TEST(name) cmocka_unit_test_setup_teardown (name, pricing_setup, teardown)
#define DAY_MS UINT64_C (86400000)

static struct principal owner, staff, rival;
static struct put_offer_request room;
static struct rate_plan plans[2];
static struct extra extras[5];
static struct child_band bands[2];
static struct id created; /* by the last call of `create` */

static inline void save (struct world *world, struct put_offer_request *offer)
{
    offer->has_version = offer->version > 0;
    (void) world_put_offer (world, offer);
    offer->has_version = true;
    offer->version++;
}

static inline struct extra extra_of (
    const char *code, const char *name, uint64_t price_minor, uint64_t per, uint64_t tax)
{
    return (struct extra){.code = bytes_text (code),
        .name = bytes_text (name),
        .price_minor = price_minor,
        .per = per,
        .has_tax_rate = true,
        .tax_rate = tax};
}

static inline void reset_prices (void)
{
    extras[0] = extra_of ("breakfast", "Breakfast", 1200, EXTRA_BASIS_PERSON_NIGHT, 1900);
    extras[1] = extra_of ("tax", "City tax", 200, EXTRA_BASIS_PERSON_NIGHT, 0);
    extras[2] = extra_of ("parking", "Parking", 800, EXTRA_BASIS_NIGHT, 1900);
    extras[3] = extra_of ("flowers", "Flowers", 3000, EXTRA_BASIS_STAY, 700);
    extras[4] = extra_of ("spa", "Spa", 2000, EXTRA_BASIS_PERSON, 1900);
    extras[0].has_min_age = extras[1].has_min_age = extras[1].has_mandatory = extras[1].mandatory = true;
    extras[0].min_age = 3;
    extras[1].min_age = 18;
    plans[0] = (struct rate_plan){.code = BYTES_LITERAL ("bb"),
        .name = BYTES_LITERAL ("With breakfast"),
        .has_adult_minor = true,
        .adult_minor = 1000,
        .has_includes = true,
        .includes = &extras[0].code,
        .includes_count = 1};
    plans[1] = (struct rate_plan){
        .code = BYTES_LITERAL ("saver"), .name = BYTES_LITERAL ("Saver"), .has_percent = true, .percent = -10};
    bands[0] = (struct child_band){.max_age = 2};
    bands[1] = (struct child_band){.max_age = 11, .price_minor = 1000};
}

/* Of a new hotel: 100.00 a night for two adults, with VAT at 7 %. */
static inline struct put_offer_request new_room (struct world *world, const struct principal *whose)
{
    struct put_provider_request hotel = {.provider = world_id (world),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("House"),
        .has_group = true,
        .group = world_group (world->config.shard)};
    assert_int_equal (world_call (world, METHOD_NUMBER_CATALOG_PUT_PROVIDER, whose, &hotel), STATUS_OK);
    struct put_offer_request offer = world_offer_request (world, &hotel.provider);
    offer.name = BYTES_LITERAL ("Double");
    offer.price_minor = 10000;
    offer.has_bucket_kind = offer.has_tax_rate = offer.has_people = true;
    offer.bucket_kind = BUCKET_KIND_NIGHT;
    offer.last_bucket = 4000000;
    offer.tax_rate = 700;
    offer.people = 4;
    offer.has_rate_plans = offer.has_extras = offer.has_occupancy = true;
    offer.rate_plans = plans;
    offer.rate_plans_count = sizeof plans / sizeof *plans;
    offer.extras = extras;
    offer.extras_count = sizeof extras / sizeof *extras;
    offer.occupancy = (struct occupancy){.base_adults = 2,
        .has_extra_adult_minor = true,
        .extra_adult_minor = 2500,
        .has_single_reduction_minor = true,
        .single_reduction_minor = 1500,
        .has_children = true,
        .children = bands,
        .children_count = 2};
    save (world, &offer);
    return offer;
}

static inline int pricing_setup (void **state)
{
    (void) setup (state);
    owner = world_principal (300, ROLE_CUSTOMER | ROLE_STAFF);
    staff = world_principal (301, ROLE_CUSTOMER);
    rival = world_principal (400, ROLE_CUSTOMER | ROLE_STAFF);
    reset_prices ();
    room = new_room (w, &owner);
    world_member (w, &room.provider, &staff, MEMBER_ROLE_STAFF);
    return 0;
}

/* ---- items */

static inline uint64_t today (void)
{
    return w->now_ms / DAY_MS;
}

static inline struct reserve_item stay (uint64_t from_today, uint64_t nights)
{
    return world_item (&room.offer, today () + from_today, nights, 1);
}

static inline struct reserve_item with_plan (struct reserve_item item, const char *code)
{
    item.has_rate_plan = true;
    item.rate_plan = bytes_text (code);
    return item;
}

static inline void with_guests (struct reserve_item *item, uint64_t adults, uint64_t *ages, size_t count)
{
    item->has_adults = item->has_children = true;
    item->adults = adults;
    item->children = ages;
    item->children_count = count;
}

static inline void with_extras (struct reserve_item *item, struct extra_choice *chosen, size_t count)
{
    item->has_extras = true;
    item->extras = chosen;
    item->extras_count = count;
}

/* ---- calls */

/* `code` is a promotion code, or NULL. */
static inline enum status create (
    const struct principal *who, uint64_t mode, struct reserve_item *items, size_t count, const char *code)
{
    struct reserve_create_request request = {.reservation = created = world_id (w),
        .mode = mode,
        .items = items,
        .items_count = count,
        .has_promotion_code = code != NULL,
        .promotion_code = bytes_text (code != NULL ? code : "")};
    return world_call (w, METHOD_NUMBER_RESERVE_CREATE, who, &request);
}

static inline struct id book (const struct principal *who, struct reserve_item item)
{
    assert_int_equal (create (who, RESERVE_MODE_BOOK, &item, 1, NULL), STATUS_OK);
    return created;
}

static inline enum status move (const struct principal *who, const struct id *id, struct reserve_item item)
{
    return world_move (w, who, id, &item, 1);
}

static inline struct reserve_post_charge_request minibar (const struct id *id, uint64_t price_minor)
{
    return (struct reserve_post_charge_request){.reservation = *id,
        .has_name = true,
        .name = BYTES_LITERAL ("Minibar"),
        .has_price_minor = true,
        .price_minor = price_minor,
        .has_tax_rate = true,
        .tax_rate = 1900};
}

/* As the caller reads it, valid until the next read. Its lines must add up to its total. */
static inline struct reservation get (const struct principal *who, const struct id *id)
{
    struct reserve_get_request request = {.reservation = *id};
    struct reserve_get_reply reply;
    int64_t sum = 0;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_GET, who, &request), STATUS_OK);
    world_reply (w, &reserve_get_reply_type, &reply);
    for (size_t i = 0; i < reply.reservation.lines_count; i++)
        sum += reply.reservation.lines[i].amount_minor;
    assert_int_equal (sum, reply.reservation.total_minor);
    assert_false (reply.reservation.has_promotion);
    return reply.reservation;
}

/* The row itself. */
static inline struct reservation stored (struct world *world, const struct id *id)
{
    struct key key = key_entity (TABLE_RESERVATION, id);
    struct bytes value = {0};
    struct reservation row;
    assert_true (state_get (&world->state, key_of (&key), &value));
    assert_int_equal (codec_decode (&reservation_type, value, CODEC_STRICT, &arena, &row, NULL), STATUS_OK);
    return row;
}

static inline int64_t sum_of (const struct id *id, enum reserve_line_kind kind)
{
    const struct principal admin = world_admin ();
    struct reservation booked = get (&admin, id);
    int64_t sum = 0;
    for (size_t i = 0; i < booked.lines_count; i++)
        sum += booked.lines[i].kind == kind ? booked.lines[i].amount_minor : 0;
    return sum;
}

static inline void assert_line (
    const struct reserve_line *line, const char *name, int64_t amount_minor, uint64_t tax_rate)
{
    char text[NAME_TEXT_LEN_MAX + 1];
    snprintf (text, sizeof text, "%.*s", (int) line->name.len, (const char *) line->name.data);
    assert_string_equal (text, name);
    assert_int_equal (line->amount_minor, amount_minor);
    assert_int_equal (line->tax_rate, tax_rate);
}

#endif
