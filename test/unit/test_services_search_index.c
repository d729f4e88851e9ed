/* A search with an index answers byte for byte what the plain scan does, while offers and bookings change. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/inventory/avail/avail_index.h"
#include "node/services/inventory/avail/avail_search.h"
#include "schemas/generated/days.h"
#include "schemas/generated/units.h"
#include "test/support/services_world.h"

#define TODAY (WORLD_START_MS / UINT64_C (86400000))
#define DAYS 70
#define HOURLY_DAYS UINT64_C (12)
#define OFFERS_MAX 48
#define ROOMY ((size_t) 1024 * 1024)

static struct world world, *const w = &world;
static struct state stored;
static struct overlay writes; /* reports changed rows, as a shard's does */
static struct avail_index *offer_index;
static struct id provider, offers[OFFERS_MAX], bookings[8];
static struct principal admin, callers[4];
static size_t offers_count, accesses;
static uint64_t random_state;
static bool is_hourly;

static uint64_t below (uint64_t limit)
{
    random_state = random_state * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (random_state >> 33) % limit;
}

static bool one_in (uint64_t count)
{
    return below (count) == 0;
}

static void row_committed (void *context, struct bytes key)
{
    avail_index_changed (context, key);
}

static void count_access (void *context)
{
    (void) context;
    accesses++;
}

static void open_world (size_t bytes_max)
{
    world_init (w);
    w->unchecked = true;
    stored = w->state;
    offer_index = avail_index_new (bytes_max);
    assert_non_null (offer_index);
    overlay_init (&writes, &stored);
    writes.committed = row_committed;
    writes.committed_context = offer_index;
    writes.probe = count_access;
    w->state = writes.state;
    admin = world_admin ();
    callers[1] = world_principal (100, ROLE_CUSTOMER);
    callers[2] = world_principal (101, 0);
    callers[2].kind = PRINCIPAL_KIND_GUEST;
    callers[3] = world_principal (200, ROLE_STAFF);
    provider = world_provider (w);
    world_member (w, &provider, &callers[3], MEMBER_ROLE_STAFF);
    offers_count = 0;
}

static void close_world (void)
{
    overlay_close (&writes);
    avail_index_destroy (&offer_index);
    world_close (w);
}

static struct put_offer_request room (uint64_t price_minor)
{
    struct put_offer_request request = world_offer_request (w, &provider);
    request.has_bucket_kind = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.first_bucket = TODAY - 2;
    request.last_bucket = TODAY + DAYS;
    request.price_minor = price_minor;
    return request;
}

/* ---- changes; some are refused */

/* Few different prices, so that totals are equal. Some do not fit into the index. */
static uint64_t random_price (void)
{
    return one_in (25) ? UINT32_MAX - 1 + below (3) * 1000 : 1000 + 250 * below (8);
}

static struct bytes random_words (void)
{
    static const char *const words[] = {
        "Sea view", "Caf\xc3\xa9 Ro\xc3\x9f", "garden", "VIEW of gardens", "cafe", "ross sea", "of"};
    return bytes_text (words[below (sizeof words / sizeof *words)]);
}

static uint64_t slots_an_hour (size_t at)
{
    return at % 3 == 0 ? 4 : 1;
}

static void put_random_offer (size_t at)
{
    struct put_offer_request request = room (random_price ());
    struct offer_price prices[] = {{.price_minor = random_price (), .has_days = true, .days = 1 + below (127)},
        {.price_minor = random_price (), .has_first = true, .first = TODAY + below (DAYS)}};
    struct rate_plan plans[] = {
        {.code = BYTES_LITERAL ("saver"), .name = BYTES_LITERAL ("Saver"), .has_percent = true, .percent = -33},
        {.code = BYTES_LITERAL ("less"),
            .name = BYTES_LITERAL ("Less"),
            .has_amount_minor = true,
            .amount_minor = -500},
        {.code = BYTES_LITERAL ("bb"), .name = BYTES_LITERAL ("Board"), .has_adult_minor = true, .adult_minor = 300}};
    struct extra tax = {.code = BYTES_LITERAL ("tax"),
        .name = BYTES_LITERAL ("Tax"),
        .price_minor = 120,
        .per = EXTRA_BASIS_PERSON_NIGHT,
        .has_mandatory = true,
        .mandatory = true};
    request.offer = at < offers_count ? offers[at] : request.offer;
    request.kind = at % 11 == 10 ? OFFER_KIND_HALL : at % 13 == 12 ? OFFER_KIND_TABLE : OFFER_KIND_ROOM;
    request.currency = at % 7 == 6 ? BYTES_LITERAL ("EUR") : request.currency;
    request.capacity = one_in (10) ? 300 : 1 + below (3);
    request.last_bucket -= one_in (5) ? below (DAYS) : 0;
    request.has_people = !one_in (8);
    request.people = request.has_people ? 1 + below (4) : 0;
    request.has_prices = request.has_rate_plans = request.has_extras = request.has_policy = true;
    request.prices = prices;
    request.prices_count = below (3);
    request.rate_plans = plans;
    request.rate_plans_count = one_in (3) ? 1 + below (3) : 0;
    request.extras = &tax;
    request.extras_count = one_in (5);
    request.has_occupancy = one_in (5);
    request.occupancy = (struct occupancy){.base_adults = 2,
        .has_extra_adult_minor = true,
        .extra_adult_minor = 400,
        .has_single_reduction_minor = true,
        .single_reduction_minor = 450};
    request.has_quota = at > 0 && at % 9 == 0;
    request.quota = offers[0];
    request.policy = (struct policy){.has_least_buckets = one_in (6),
        .least_buckets = 3,
        .has_overbooking = one_in (8),
        .overbooking = 1,
        .has_guests = one_in (2),
        .guests = true};
    request.name = random_words ();
    if (is_hourly) {
        request.kind = at % 6 == 3 ? OFFER_KIND_TABLE : OFFER_KIND_HALL;
        request.has_slot_minutes = slots_an_hour (at) > 1;
        request.slot_minutes = 15;
        request.bucket_kind = request.has_slot_minutes ? BUCKET_KIND_SLOT : BUCKET_KIND_HOUR;
        request.first_bucket *= 24 * slots_an_hour (at);
        request.last_bucket *= 24 * slots_an_hour (at);
        prices[1] = (struct offer_price){.price_minor = random_price (),
            .has_from_minute = true,
            .from_minute = below (600),
            .has_to_minute = true,
            .to_minute = 600 + below (800)};
    }
    if (world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &request) == STATUS_OK && at == offers_count)
        offers[offers_count++] = request.offer;
}

static enum status set_days (const struct id *offer)
{
    struct set_days_request request = {.offer = *offer,
        .first_day = TODAY + below (DAYS),
        .has_last_day = true,
        .has_reset = one_in (4),
        .reset = true,
        .has_price_minor = !one_in (4),
        .price_minor = random_price (),
        .has_closed = one_in (6),
        .closed = true,
        .has_min_stay = one_in (6),
        .min_stay = 2};
    request.last_day = request.first_day + below (30);
    return world_call (w, METHOD_NUMBER_CATALOG_SET_DAYS, &admin, &request);
}

static enum status change_units (const struct id *offer)
{
    char name[8];
    (void) snprintf (name, sizeof name, "%u", (unsigned) (offer - offers));
    struct new_unit unit = {.name = bytes_text (name)};
    struct units_add_request add = {.offer = *offer, .units = &unit, .units_count = 1};
    struct units_block_request block = {.offer = *offer,
        .unit = unit.name,
        .first = TODAY + below (DAYS),
        .has_count = true,
        .count = 1 + below (20),
        .reason = BYTES_LITERAL ("Painting")};
    (void) world_call (w, METHOD_NUMBER_UNITS_ADD, &admin, &add);
    return world_call (w, METHOD_NUMBER_UNITS_BLOCK, &admin, &block);
}

enum change { BOOK, CANCEL, DAYS_SET, CAPACITY, STATE, ARCHIVE, UNITS, PROVIDER, PUT, CHANGES };

/* The clocks go back on the third day, and forward on the tenth. */
static enum status change_provider (void)
{
    int64_t offset_s = 3600 * ((int64_t) below (20) - 9);
    struct zone_change changes[] = {{.at_s = (TODAY + 3) * 86400, .offset_s = offset_s - 3600},
        {.at_s = (TODAY + 10) * 86400, .offset_s = offset_s}};
    struct patch_provider_request request = {.provider = provider,
        .has_name = true,
        .name = random_words (),
        .has_zone = is_hourly,
        .has_bookings_keep = is_hourly,
        .bookings_keep = ZONE_KEEP_INSTANT,
        .zone = {.name = BYTES_LITERAL ("Some/Where"),
            .offset_s = offset_s,
            .has_changes = true,
            .changes = changes,
            .changes_count = 2}};
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin, &request);
}

static enum status make_change (enum change change)
{
    const struct id *offer = &offers[below (offers_count)];
    uint64_t first = TODAY + below (DAYS), count = 1 + below (25);
    if (is_hourly)
        first = TODAY * 24 * slots_an_hour ((size_t) (offer - offers)) +
                below (HOURLY_DAYS * 24 * slots_an_hour ((size_t) (offer - offers)));
    struct reserve_item item = world_item (offer, first, count, 1);
    struct adjust_capacity_request adjust = {
        .offer = *offer, .capacity = below (5), .has_first = true, .first = first, .has_count = true, .count = count};
    struct set_offer_state_request state = {
        .offer = *offer, .state = one_in (3) ? OFFER_STATE_PAUSED : OFFER_STATE_OPEN};
    struct archive_offer_request archive = {.offer = *offer};
    switch (change) {
    case BOOK:
        return world_reserve (w, &admin, RESERVE_MODE_BOOK, &item, 1, &bookings[below (8)]);
    case CANCEL:
        return world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &admin, &bookings[below (8)]);
    case DAYS_SET:
        return set_days (offer);
    case CAPACITY:
        return world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin, &adjust);
    case STATE:
        return world_call (w, METHOD_NUMBER_CATALOG_SET_OFFER_STATE, &admin, &state);
    case ARCHIVE:
        return world_call (w, one_in (3) ? METHOD_NUMBER_CATALOG_ARCHIVE_OFFER : METHOD_NUMBER_CATALOG_RESTORE_OFFER,
            &admin, &archive);
    case PROVIDER:
        return change_provider ();
    case UNITS:
        return change_units (offer);
    default:
        put_random_offer (below (2) == 0 && offers_count < OFFERS_MAX ? offers_count : below (offers_count));
        return w->reply.status;
    }
}

/* ---- searches */

static struct avail_search_reply search_indexed (
    const struct principal *who, const struct avail_search_request *request)
{
    struct avail_source source = {.config = &w->config, .state = &w->state, .index = offer_index, .time_ms = w->now_ms};
    struct avail_search_reply reply;
    uint8_t body[AVAIL_SEARCH_REQUEST_ENCODED_MAX];
    size_t len;
    overlay_commit (&writes);
    assert_int_equal (codec_encode (&avail_search_request_type, request, body, sizeof body, &len), STATUS_OK);
    arena_reset (&w->arena);
    services_read_search (&source, who, bytes_of (body, len), &w->arena, &w->reply);
    world_reply (w, &avail_search_reply_type, &reply);
    return reply;
}

static struct avail_search_reply search_both (const struct principal *who, const struct avail_search_request *request)
{
    struct avail_search_reply reply = search_indexed (who, request);
    struct bytes indexed =
        bytes_of (arena_copy (&w->read_arena, w->reply.body.data, w->reply.body.len), w->reply.body.len);
    assert_int_equal (world_read (w, METHOD_NUMBER_AVAIL_SEARCH, who, request), STATUS_OK);
    assert_true (bytes_equal (indexed, w->reply.body));
    return reply;
}

static struct avail_search_request random_search (void)
{
    struct avail_search_request request = {.from = TODAY - 1 + below (DAYS),
        .has_to = !one_in (8),
        .has_quantity = one_in (4),
        .quantity = one_in (10) ? 280 : 1 + below (2),
        .has_kind = one_in (6),
        .kind = OFFER_KIND_ROOM,
        .has_currency = one_in (3),
        .currency = BYTES_LITERAL ("GBP"),
        .has_price_min_minor = one_in (6),
        .has_price_max_minor = one_in (6),
        .has_sort = one_in (4),
        .sort = AVAIL_SORT_PRICE_DESCENDING,
        .has_page_size = true,
        .page_size = 1 + below (8)};
    static uint64_t ages[] = {4};
    request.to = request.from + 1 + below (one_in (10) ? DAYS : 6);
    request.price_min_minor = request.has_price_min_minor ? 250 * below (20) : 0;
    request.price_max_minor = request.price_min_minor + 250 * below (40);
    request.has_people = one_in (2);
    request.people = request.has_people ? 1 + below (5) : 0;
    request.has_adults = !request.has_people && one_in (2);
    request.adults = 1 + below (3);
    request.has_children = request.has_adults && one_in (2);
    request.children = ages;
    request.children_count = request.has_children;
    request.has_text = one_in (3);
    request.text = random_words ();
    if (is_hourly) {
        request.has_to = false;
        request.from = TODAY + below (HOURLY_DAYS);
        request.has_from_minute = true;
        request.from_minute = 10 * below (144);
        request.has_minutes = !one_in (4);
        request.minutes = 10 + 10 * below (one_in (4) ? 144 : 18);
    }
    return request;
}

/* Up to three pages. Each is asked for again with the rank of one of its results, and must reach that one. */
static size_t compare_pages (const struct principal *who, struct avail_search_request request)
{
    static struct avail_ranking ranking;
    uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX] = {0}, key[AVAIL_KEY_BYTES], last[AVAIL_KEY_BYTES];
    size_t found = 0;
    size_t len = services_page_begin (method_by_number (METHOD_NUMBER_AVAIL_SEARCH), who, &request, WORLD_SHARD, token);
    avail_ranking_init (&ranking, &request, 1);
    request.has_page_token = true;
    for (unsigned page = 0; page < 3; page++) {
        request.page_token = bytes_of (token, len + AVAIL_KEY_BYTES);
        struct avail_search_reply reply = search_both (who, &request);
        if (reply.results_count == 0)
            break;
        found += reply.results_count;
        size_t wanted = below (reply.results_count);
        uint8_t reached[AVAIL_KEY_BYTES];
        avail_ranking_key (&ranking, &reply.results[wanted].option, key);
        avail_ranking_key (&ranking, &reply.results[reply.results_count - 1].option, last);
        bytes_put_u64 (token + len + AVAIL_KEY_BYTES, avail_search_rank (&ranking, key));
        request.page_token.len += AVAIL_RANK_BYTES;
        reply = search_indexed (who, &request);
        assert_true (reply.results_count > wanted);
        avail_ranking_key (&ranking, &reply.results[wanted].option, reached);
        assert_memory_equal (reached, key, sizeof key);
        memcpy (token + len, last, sizeof last);
    }
    return found;
}

static size_t index_bytes (void)
{
    size_t bytes = offer_index->capacity * sizeof *offer_index->offers;
    for (size_t i = 0; i < AVAIL_INDEX_PAGES; i++)
        bytes +=
            offer_index->pages[i] != NULL ? avail_index_blocks (offer_index) * sizeof (struct avail_index_block) : 0;
    return bytes;
}

static void test_services_search_index__answers_as_the_plain_scan_through_changes (void **state)
{
    (void) state;
    const size_t limits[] = {ROOMY, ROOMY, 36000, 4000}; /* the last two have room for few pages, and for none */
    size_t found = 0, made[CHANGES] = {0};
    for (uint64_t seed = 0; seed < 24; seed++) {
        is_hourly = seed >= 12;
        random_state = seed;
        open_world (limits[seed % 4]);
        while (offers_count < OFFERS_MAX / 2)
            put_random_offer (offers_count);
        for (size_t i = 0; i < 8; i++)
            bookings[i] = world_id (w);
        for (unsigned step = 0; step < 250; step++) {
            enum change change = one_in (3) ? BOOK : (enum change) below (CHANGES);
            made[change] += make_change (change) == STATUS_OK;
            const struct principal *who = &callers[below (4)];
            found += compare_pages (who, random_search ());
            assert_true (index_bytes () <= limits[seed % 4]);
        }
        close_world ();
    }
    assert_true (found > 20000);
    for (size_t i = 0; i < CHANGES; i++)
        assert_true (made[i] > 20);
}

static void test_services_search_index__is_built_in_steps_and_then_spares_most_offers (void **state)
{
    (void) state;
    const struct avail_search_request request = {.from = TODAY, .has_page_size = true, .page_size = 5};
    open_world (ROOMY);
    for (uint64_t i = 0; i < 1200; i++) {
        struct put_offer_request offer = room (5000 - i);
        world_put_offer (w, &offer);
        overlay_commit (&writes);
    }
    assert_true (search_both (&callers[0], &request).has_page_token);
    assert_false (search_indexed (&callers[0], &request).has_page_token);
    accesses = 0;
    assert_int_equal (search_indexed (&callers[0], &request).results[0].option.total_minor, 3801);
    assert_in_range (accesses, 5, 300);
    struct avail_search_request worded = request;
    worded.has_text = true;
    worded.text = BYTES_LITERAL ("lighthouse");
    assert_true (search_both (&callers[0], &worded).has_page_token);
    assert_false (search_indexed (&callers[0], &worded).has_page_token);
    struct avail_search_request past = request;
    past.from = TODAY - 1; /* the index rules none out, and every one is refused */
    assert_true (search_both (&callers[0], &past).has_page_token);
    close_world ();
}

static size_t accesses_for_price (uint64_t price_minor)
{
    const struct avail_search_request request = {.from = TODAY,
        .has_price_min_minor = true,
        .price_min_minor = price_minor,
        .has_page_size = true,
        .page_size = 20};
    accesses = 0;
    assert_int_equal (search_indexed (&callers[0], &request).results[0].option.total_minor, price_minor);
    return accesses;
}

static void test_services_search_index__keeps_the_latest_records_when_they_do_not_all_fit (void **state)
{
    (void) state;
    open_world (ROOMY);
    for (uint64_t price_minor = 1000; price_minor < 1800; price_minor++) {
        struct put_offer_request offer = room (price_minor);
        world_put_offer (w, &offer);
        overlay_commit (&writes);
    }
    for (uint64_t price_minor = 1000; price_minor < 1780; price_minor += 20)
        (void) accesses_for_price (price_minor);
    size_t first = accesses_for_price (1780);
    (void) accesses_for_price (1780); /* the cache may have started over during the first */
    assert_true (accesses_for_price (1780) < first);
    close_world ();
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_services_search_index__answers_as_the_plain_scan_through_changes),
        cmocka_unit_test (test_services_search_index__is_built_in_steps_and_then_spares_most_offers),
        cmocka_unit_test (test_services_search_index__keeps_the_latest_records_when_they_do_not_all_fit),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
