/* Random sales of two rooms through three offers and their portals. The model knows only guests and real rooms. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/codec_random.h"
#include "test/support/portal_rig.h"

enum { ROOMS = 2, OFFERS = 3, DIRECT = OFFERS, GUESTS = 3, NIGHTS = 6, SEEDS = 160, STEPS = 60 };

struct visitor {
    int first, end, rooms;
    struct id booking;
    char uid[8];
};

static struct codec_random dice;
static struct visitor visitors[OFFERS + 1][GUESTS]; /* of each offer's portal, and the direct ones */
static struct id offers[OFFERS], listings[OFFERS];
static int takes[OFFERS];

static int below (int bound)
{
    return (int) (codec_random_next (&dice) % (uint64_t) bound);
}

/* Named rooms with two offers for the whole house; offers on a quota with or without names; or a quota and a house. */
static void open_offers (uint64_t layout)
{
    static struct bytes names[] = {{(const uint8_t *) "A", 1}, {(const uint8_t *) "B", 1}};
    offers[0] = layout == 2 ? nights (&hotel, ROOMS) : room;
    takes[0] = 1;
    for (int i = 1; i < OFFERS; i++) {
        const bool is_house = layout == 0 || (layout == 3 && i == 2);
        struct put_offer_request put = nights_request (&hotel, is_house ? 1 : (uint64_t) i);
        takes[i] = is_house ? ROOMS : 1;
        put.has_use = is_house;
        put.use = (struct resource_use){.has_resources = true, .resources = names, .resources_count = ROOMS};
        put.has_quota = !is_house;
        put.quota = offers[0];
        offers[i] = world_put_offer (w, &put);
    }
    for (int i = 0; i < OFFERS; i++) {
        listings[i] = connect_portal (&offers[i], NULL);
        (void) import (&listings[i], NULL, 0);
    }
}

static int rooms_needed (int night, size_t from, size_t to)
{
    int rooms = 0;
    for (size_t i = from; i <= to; i++)
        for (const struct visitor *guest = visitors[i]; guest < visitors[i] + GUESTS; guest++)
            rooms += guest->first <= night && night < guest->end ? guest->rooms : 0;
    return rooms;
}

static void fetch (size_t portal)
{
    struct portal_event events[GUESTS];
    size_t count = 0;
    for (const struct visitor *guest = visitors[portal]; guest < visitors[portal] + GUESTS; guest++)
        if (guest->rooms > 0)
            events[count++] = event (guest->uid, BOOKED, guest->first, guest->end);
    (void) import (&listings[portal], events, count);
}

static void set_capacity (size_t offer, struct visitor period, uint64_t capacity)
{
    (void) world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin,
        &(struct adjust_capacity_request){.offer = offers[offer],
            .capacity = capacity,
            .has_first = true,
            .first = today + (uint64_t) period.first,
            .has_count = true,
            .count = (uint64_t) (period.end - period.first)});
}

/* A portal sells no more than its listing has, but knows nothing of the others. */
static void sell_on_portal (size_t offer, struct visitor *place, struct visitor guest)
{
    bool fits = place->rooms == 0 || below (3) == 0;
    place->rooms = 0;
    for (int night = guest.first; night < guest.end; night++)
        fits = fits && rooms_needed (night, offer, offer) + guest.rooms <= (offer == 1 ? takes[1] : ROOMS);
    if (fits)
        *place = guest;
    fetch (offer);
}

/* Returns whether it has sold a room directly. */
static bool take_step (uint64_t seed, int step)
{
    const size_t offer = (size_t) below (OFFERS), at = (size_t) below (GUESTS);
    struct visitor guest = {.first = 1 + below (NIGHTS), .rooms = takes[offer]}, *direct = &visitors[DIRECT][at];
    int action = below (8);
    guest.end = guest.first + 1 + below (3);
    (void) snprintf (guest.uid, sizeof guest.uid, "%d", step);
    if (action < 2) {
        sell_on_portal (offer, &visitors[offer][at], guest);
    } else if (action == 2) {
        set_capacity (offer, guest, (uint64_t) below (2));
    } else if (direct->rooms > 0) {
        assert_int_equal (world_resolve (w, CANCEL, &alice, &direct->booking), STATUS_OK);
        direct->rooms = 0;
    } else if (try_book (&offers[offer], today + (uint64_t) guest.first, (uint64_t) (guest.end - guest.first),
                   &guest.booking) == STATUS_OK) {
        *direct = guest;
        for (int night = guest.first; night < guest.end; night++)
            if (rooms_needed (night, 0, DIRECT) > ROOMS)
                fail_msg ("seed %d, step %d: night %d is sold twice", (int) seed, step, night);
        return true;
    }
    return false;
}

static void test_rooms__no_direct_sale_takes_the_room_of_a_portals_guest (void **state)
{
    int sales = 0;
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        assert_int_equal (portal_setup (state), 0);
        memset (visitors, 0, sizeof visitors);
        dice.state = seed;
        open_offers (seed < 120 ? seed % 3 : 3);
        for (int step = 0; step < STEPS; step++)
            sales += take_step (seed, step);
        (void) teardown (state);
    }
    assert_true (sales > 3 * SEEDS);
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (test_rooms__no_direct_sale_takes_the_room_of_a_portals_guest)};
    return cmocka_run_group_tests (tests, NULL, NULL);
}
