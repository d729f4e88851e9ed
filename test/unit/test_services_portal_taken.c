/* A night that a portal shows as taken is free nowhere, however the portal joins, splits, renames or repeats events. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>

#include "test/support/portal_rig.h"

static struct id connect_and_fetch (const struct id *offer, const char *unit)
{
    struct id portal = connect_portal (offer, unit);
    (void) import (&portal, NULL, 0);
    return portal;
}

static void test_taken__a_named_stay_survives_joining_and_splitting (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL), other = connect_portal (&cottage, NULL);
    assert_changes (IMPORT (&portal, event ("a", CLOSED, 3, 6)), 1, 0, 0, 0);
    struct reserve_update_request update = {.reservation = booking_from (3),
        .has_contact = true,
        .contact = {.has_name = true, .name = BYTES_LITERAL ("Ann Daly")}};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &desk, &update), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("b", CLOSED, 1, 6)), 1, 0, 0, 0);
    assert_changes (IMPORT (&portal, event ("b", CLOSED, 1, 200)), 0, 0, 0, 0);
    assert_string_equal (exported (&other), "R1-6 N6-200");
    assert_string_equal (exported (&portal), "");
    assert_changes (IMPORT (&portal, event ("c", CLOSED, 3, 4), event ("d", CLOSED, 4, 200)), 0, 0, 1, 0);
    assert_changes (IMPORT (&portal, event ("e", CLOSED, 3, 5), event ("f", CLOSED, 8, 9)), 1, 1, 0, 0);
    assert_string_equal (free_nights (&cottage), "1110011101");
    assert_int_equal (world_reservation (w, &update.reservation).items->count, 2);
}

static void test_taken__a_closure_stays_one_as_the_days_pass (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    for (int day = 0; day < 4; day++, w->now_ms += DAY_MS)
        assert_changes (
            IMPORT (&portal, event ("a", CLOSED, day, 91), event ("b", CLOSED, 200, 500 + day)), 0, 0, 0, 0);
}

static void test_taken__an_echo_is_neither_a_conflict_nor_a_stay (void **state)
{
    (void) state;
    struct id portal = connect_and_fetch (&room, "B"), same = connect_portal (&room, "B");
    struct id beside = connect_portal (&room, "A"), direct = book (&alice, &room, today + 3, 2);
    assert_int_equal (assign (&direct, "B"), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("a", CLOSED, 3, 5)), 0, 0, 0, 0);
    assert_string_equal (exported (&beside), "");
    assert_int_equal (world_resolve (w, CANCEL, &alice, &direct), STATUS_OK);
    assert_string_equal (free_nights (&room), "2221122222");
    assert_changes (IMPORT (&portal, event ("b", CLOSED, 3, 5)), 0, 0, 0, 0);
    assert_string_equal (exported (&same), "N3-5");
    assert_string_equal (exported (&portal), "");
    assert_changes (report_feed (&portal, (struct calendar_sync_request){0}), 0, 0, 0, 0);
    assert_string_equal (free_nights (&room), "2222222222");
    assert_false (read_calendar (&desk, &portal).has_error);
}

static void test_taken__an_echo_that_outlives_its_cause_by_a_day_is_a_stay (void **state)
{
    (void) state;
    struct id portal = connect_and_fetch (&cottage, NULL), direct = book (&alice, &cottage, today + 3, 2);
    assert_changes (IMPORT (&portal, event ("a", CLOSED, 3, 5)), 0, 0, 0, 0);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &direct), STATUS_OK);
    for (int i = 0; i < 3; i++, w->now_ms += DAY_MS / 2)
        assert_changes (IMPORT (&portal, event ("a", CLOSED, 3, 5)), i == 2, 0, 0, 0);
}

static void test_taken__an_echo_with_the_uid_of_a_cancelled_stay_does_not_revive_it (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL);
    assert_changes (IMPORT (&portal, event ("a", CLOSED, 3, 5)), 1, 0, 0, 0);
    assert_changes (import (&portal, NULL, 0), 0, 0, 1, 0);
    (void) book (&alice, &cottage, today + 3, 2);
    assert_changes (IMPORT (&portal, event ("a", CLOSED, 3, 5)), 0, 0, 0, 0);
}

static void test_taken__a_double_booking_is_no_echo_unless_the_whole_export_is_repeated (void **state)
{
    (void) state;
    struct id portal = connect_and_fetch (&cottage, NULL);
    (void) book (&alice, &cottage, today + 3, 2);
    (void) book (&alice, &cottage, today + 30, 2);
    assert_changes (IMPORT (&portal, event ("a", CLOSED, 3, 5)), 0, 0, 0, 1);
    assert_changes (IMPORT (&portal, event ("b", CLOSED, 3, 5), event ("c", CLOSED, 30, 32)), 0, 0, 0, 1);
}

static void test_taken__tentative_and_transparent_events_make_no_booking_and_cancel_none (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL), other = connect_portal (&cottage, NULL);
    struct portal_event events[] = {event ("a", "Ann", 1, 3), event ("b", "Gardener", 4, 6), event ("c", BOOKED, 8, 9)};
    events[0].has_tentative = events[0].tentative = true;
    events[1].has_transparent = events[1].transparent = events[2].has_transparent = events[2].transparent = true;
    assert_changes (import (&portal, events, 3), 1, 0, 0, 0);
    assert_string_equal (free_nights (&cottage), "1001111101");
    assert_string_equal (exported (&other), "N1-3 R8-9");
    events[0].tentative = false;
    assert_changes (import (&portal, events, 3), 1, 0, 0, 0);
    events[0].has_transparent = events[0].transparent = true;
    assert_changes (import (&portal, events, 3), 0, 0, 0, 0);
}

static void test_taken__the_desk_frees_a_portals_nights_only_by_dismissing_the_conflict (void **state)
{
    (void) state;
    struct id portal = connect_portal (&cottage, NULL), other = connect_portal (&cottage, NULL);
    assert_changes (IMPORT (&portal, event ("two guests", CLOSED, 0, 6)), 1, 0, 0, 0);
    struct id id = booking_from (0);
    assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
    w->now_ms += 2 * DAY_MS;
    assert_int_equal (attend (CHECK_OUT, &desk, &id), STATUS_OK);
    assert_string_equal (free_nights (&cottage) + 2, "00001111");
    assert_string_equal (exported (&other), "N2-6");
    struct calendar_dismiss_request dismiss = {.calendar = portal, .number = only_conflict ().number};
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_DISMISS, &desk, &dismiss), STATUS_OK);
    assert_changes (IMPORT (&portal, event ("new", CLOSED, 2, 6)), 0, 0, 0, 0);
    assert_string_equal (free_nights (&cottage) + 2, "11111111");
}

static void test_taken__stays_are_closed_before_their_entry_books_them (void **state)
{
    (void) state;
    struct portal_event events[20];
    for (int i = 0; i < 20; i++)
        events[i] = event (NULL, BOOKED, 20 - i, 21 - i);
    struct calendar_sync_request sync = {.calendar = connect_portal (&cottage, NULL),
        .revision = 1,
        .has_events = true,
        .events = events,
        .events_count = 20};
    assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_SYNC, &admin, &sync), STATUS_OK);
    assert_string_equal (free_nights (&cottage), "1000000000");
}

/* ---- the cottage is the rooms C and D of three */

static struct id share_rooms (void)
{
    struct id rooms = nights (&hotel, 3);
    struct bytes names[] = {BYTES_LITERAL ("C"), BYTES_LITERAL ("D")};
    struct patch_offer_request patch = {
        .offer = cottage, .has_use = true, .use = {.has_resources = true, .resources = names, .resources_count = 2}};
    assert_int_equal (add_units (&rooms, "CDE"), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &patch), STATUS_OK);
    return rooms;
}

static void test_taken__a_block_without_a_room_keeps_one_from_every_offer (void **state)
{
    (void) state;
    struct id rooms = share_rooms (), portal = connect_portal (&rooms, NULL);
    (void) book (&alice, &cottage, today + 2, 2);
    (void) IMPORT (&portal, event ("a", BLOCKED, 3, 6));
    assert_string_equal (free_nights (&cottage), "1100001111");
    assert_string_equal (free_nights (&rooms), "3310223333");
}

static void test_taken__a_conflict_with_another_offer_keeps_the_remaining_nights_and_rooms (void **state)
{
    (void) state;
    struct id rooms = share_rooms (), c = connect_portal (&rooms, "C"), d = connect_portal (&rooms, "D");
    struct id whole = connect_portal (&cottage, NULL), direct = book (&alice, &cottage, today + 2, 1);
    assert_changes (IMPORT (&c, event ("a", BOOKED, 1, 4), event ("b", BOOKED, 7, 8)), 1, 0, 0, 1);
    assert_string_equal (free_nights (&cottage), "1000111011");
    assert_int_equal (world_resolve (w, CANCEL, &alice, &direct), STATUS_OK);
    assert_string_equal (free_nights (&cottage), "1000111011");
    assert_string_equal (exported (&whole), "N1-4 N7-8");
    assert_changes (IMPORT (&whole, event ("c", BOOKED, 7, 9)), 0, 0, 0, 1);
    assert_string_equal (free_nights (&rooms), "3222333013");
    assert_string_equal (exported (&d), "N7-9");
}

static void test_taken__the_echo_of_one_room_does_not_close_the_others (void **state)
{
    (void) state;
    struct id rooms = share_rooms (), c = connect_portal (&rooms, "C"), whole = connect_portal (&cottage, NULL);
    struct id direct = book (&alice, &rooms, today + 2, 2);
    assert_int_equal (assign (&direct, "C"), STATUS_OK);
    (void) IMPORT (&whole, event ("a", BLOCKED, 2, 4));
    assert_string_equal (free_nights (&rooms), "3322333333");
    assert_int_equal (world_resolve (w, CANCEL, &alice, &direct), STATUS_OK);
    (void) IMPORT (&whole, event ("a", BLOCKED, 2, 4));
    assert_string_equal (exported (&c), "");
}

/* ---- three simulated portals that sell one room */

#define NIGHTS 128
#define SOLD_NIGHTS 30 /* guests come before this night, and the closed season begins at it */
#define PORTALS 3
#define STEPS 120

struct listing {
    struct id calendar;
    bool joins, echoes, has_season;
    unsigned guests[NIGHTS]; /* a number for each stay, or 0 */
    bool imported[NIGHTS];   /* from our export */
    bool shown[NIGHTS];      /* as taken, at our last fetch */
};

static struct simulation {
    uint64_t seed, random;
    bool prompt; /* each change reaches everybody before the next one, so nothing is sold twice */
    int day;
    unsigned guests;
    struct id offer, direct[4];
    struct listing listings[PORTALS];
} sim;

static int below (int bound)
{
    sim.random = sim.random * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (int) ((sim.random >> 33) % (uint64_t) bound);
}

static void require (bool holds, const char *what, int night)
{
    if (!holds)
        fail_msg ("seed %llu, night %d: %s", (unsigned long long) sim.seed, night, what);
}

static void read_closed (const struct listing *listing, bool closed[NIGHTS])
{
    struct calendar_export_reply reply = read_export (&listing->calendar);
    memset (closed, 0, NIGHTS * sizeof *closed);
    for (size_t i = 1; i < reply.events_count; i++)
        for (uint64_t day = reply.events[i].arrival; day < reply.events[i].departure && day < today + NIGHTS; day++)
            closed[day - today] = true;
}

static bool is_own (const struct listing *listing, int night)
{
    return listing->guests[night] != 0 || (listing->joins && listing->has_season && night >= SOLD_NIGHTS);
}

static bool is_listed (const struct listing *listing, int night)
{
    return is_own (listing, night) || (listing->echoes && listing->imported[night]);
}

/* A portal that joins events does so at random, and draws its UIDs from a few. The other kind lists each stay. */
static struct calendar_sync_reply fetch (struct listing *listing)
{
    static struct portal_event events[NIGHTS];
    static char uids[NIGHTS][16];
    size_t count = 0;
    for (int night = sim.day; night < NIGHTS; night++) {
        unsigned guest = listing->guests[night];
        listing->shown[night] = listing->joins ? is_listed (listing, night) : guest != 0;
        if (!is_listed (listing, night))
            continue;
        if (night > sim.day && is_listed (listing, night - 1) &&
            (guest == listing->guests[night - 1] || (listing->joins && below (4) > 0))) {
            events[count - 1].departure++;
            continue;
        }
        snprintf (uids[count], sizeof *uids, "%u", listing->joins ? (unsigned) below (20) : guest);
        events[count] = event (uids[count], listing->joins ? CLOSED : guest != 0 ? BOOKED : BLOCKED, night, night + 1);
        count++;
    }
    return import (&listing->calendar, events, count);
}

static bool is_free_here (int night)
{
    return world_bucket (w, &sim.offer, today + (uint64_t) night).free > 0;
}

static void check_invariant (void)
{
    bool closed[PORTALS][NIGHTS];
    for (int i = 0; i < PORTALS; i++)
        read_closed (&sim.listings[i], closed[i]);
    for (int night = sim.day; night < SOLD_NIGHTS + 3; night++)
        for (int i = 0; i < PORTALS; i++) {
            if (!sim.listings[i].shown[night])
                continue;
            require (!is_free_here (night), "a portal shows it as taken, but it is free here", night);
            for (int k = 0; k < PORTALS; k++)
                require (sim.listings[k].shown[night] || closed[k][night], "it is free on another portal", night);
        }
}

/* Everybody reads everybody, often enough for echoes to end. Returns the sum of the replies. */
static struct calendar_sync_reply exchange (int rounds)
{
    struct calendar_sync_reply sum = {0};
    for (int i = 0; i < rounds * PORTALS; i++) {
        struct listing *listing = &sim.listings[i % PORTALS];
        if (i >= PORTALS)
            read_closed (listing, listing->imported);
        struct calendar_sync_reply reply = fetch (listing);
        sum = (struct calendar_sync_reply){.booked = sum.booked + reply.booked,
            .moved = sum.moved + reply.moved,
            .cancelled = sum.cancelled + reply.cancelled,
            .conflicts = sum.conflicts + reply.conflicts};
    }
    return sum;
}

static bool sell (struct listing *listing, int first, int count)
{
    for (int night = first; night < first + count; night++)
        if (listing->guests[night] != 0 || listing->imported[night])
            return false;
    sim.guests++;
    for (int night = first; night < first + count; night++)
        listing->guests[night] = sim.guests;
    return true;
}

static bool cancel_guest (struct listing *listing, unsigned guest)
{
    if (guest == 0 || listing->guests[sim.day] == guest)
        return false;
    for (int night = 0; night < NIGHTS; night++)
        listing->guests[night] = listing->guests[night] == guest ? 0 : listing->guests[night];
    return true;
}

static void book_or_cancel (struct id *direct, int first, int count)
{
    if (!id_is_zero (direct))
        (void) world_resolve (w, CANCEL, &desk, direct);
    else if (try_book (&sim.offer, today + (uint64_t) first, (uint64_t) count, direct) == STATUS_OK)
        return;
    *direct = (struct id){{0}};
}

/* Cancels one in `odds` of the confirmed bookings. */
static void cancel_at_the_desk (int odds)
{
    struct reserve_list_request request = {
        .has_provider = true, .provider = hotel, .has_state = true, .state = RESERVE_STATE_CONFIRMED};
    struct reserve_list_reply reply;
    struct id ids[NIGHTS];
    size_t count = 0;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, &desk, &request), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &reply);
    for (size_t i = 0; i < reply.reservations_count; i++)
        if (below (odds) == 0)
            ids[count++] = reply.reservations[i].reservation;
    for (size_t i = 0; i < count; i++)
        (void) world_resolve (w, CANCEL, &desk, &ids[i]);
}

/* Two portals that echo keep each other's stays of one night alive, until the desk dismisses that conflict. */
static void dismiss_conflicts (void)
{
    for (int i = 0; i < NIGHTS; i++) {
        struct calendar_conflicts_request request = {.provider = hotel};
        struct calendar_conflicts_reply reply;
        assert_int_equal (world_read (w, METHOD_NUMBER_CALENDAR_CONFLICTS, &desk, &request), STATUS_OK);
        world_reply (w, &calendar_conflicts_reply_type, &reply);
        if (reply.total == 0)
            return;
        struct calendar_dismiss_request dismiss = {
            .calendar = reply.conflicts->calendar, .number = reply.conflicts->number};
        assert_int_equal (world_call (w, METHOD_NUMBER_CALENDAR_DISMISS, &desk, &dismiss), STATUS_OK);
    }
}

static void take_step (void)
{
    struct listing *listing = &sim.listings[below (PORTALS)];
    int count = 1 + below (4), first = sim.day + 1 + below (SOLD_NIGHTS - sim.day - count);
    int choice = below (sim.prompt ? 12 : 28);
    bool sold = choice < 4 && sell (listing, first, count);
    bool cancelled = choice >= 4 && choice < 8 && cancel_guest (listing, listing->guests[first]);
    if (choice == 8 || choice == 9) {
        book_or_cancel (&sim.direct[below (4)], first, count);
    } else if (choice == 10) {
        sim.listings[0].has_season = !sim.listings[0].has_season;
    } else if (choice == 11 && sim.day < 10) {
        sim.day++;
        w->now_ms += DAY_MS;
    } else if (choice == 12) {
        cancel_at_the_desk (8);
    } else if (choice > 12 && choice < 18) {
        read_closed (listing, listing->imported);
    } else if (choice >= 18) {
        (void) fetch (listing);
    }
    check_invariant ();
    if (!sim.prompt)
        return;
    struct calendar_sync_reply sum = exchange (4);
    require (sum.booked == sold && sum.cancelled == cancelled && sum.moved + sum.conflicts == 0,
        "the bookings do not follow the guests one to one", first);
    check_invariant ();
}

static void simulate (uint64_t seed)
{
    sim = (struct simulation){.seed = seed, .random = seed, .prompt = seed % 4 == 0};
    bool named = below (2) == 0;
    sim.offer = named ? suite : cottage;
    assert_int_equal (add_units (&suite, "S"), STATUS_OK);
    for (int i = 0; i < PORTALS; i++) {
        sim.listings[i].calendar = connect_and_fetch (&sim.offer, named ? "S" : NULL);
        sim.listings[i].joins = i == 0 || below (2) == 0;
        sim.listings[i].echoes = below (3) > 0;
    }
    w->unchecked = true;
    for (int i = 0; i < (sim.prompt ? STEPS / 3 : STEPS); i++)
        take_step ();
    /* Without guests, nothing may keep a night closed. Three portals could pass an echo round for ever. */
    sim.listings[2].echoes = sim.listings[2].echoes && !sim.listings[2].joins;
    for (int i = 0; i < PORTALS; i++) {
        memset (sim.listings[i].guests, 0, sizeof sim.listings[i].guests);
        sim.listings[i].has_season = false;
    }
    (void) exchange (1);
    cancel_at_the_desk (1);
    for (int i = 0; i < 3; i++) {
        dismiss_conflicts ();
        (void) exchange (4);
    }
    w->unchecked = false;
    (void) exchange (1);
    for (int night = sim.day + 1; night < SOLD_NIGHTS + 3; night++)
        require (is_free_here (night), "it stays closed without a guest", night);
}

/* PORTAL_SEEDS sets the number of runs. */
static void test_taken__random_feeds_free_no_taken_night_and_leave_none_closed (void **state)
{
    const char *wanted = getenv ("PORTAL_SEEDS");
    uint64_t seeds = wanted != NULL ? strtoull (wanted, NULL, 10) : 24;
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        simulate (seed);
        assert_int_equal (teardown (state), 0);
        assert_int_equal (portal_setup (state), 0);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown (name, portal_setup, teardown)

static void test_taken__a_portals_night_is_not_sold_through_the_quota (void **state)
{
    (void) state;
    struct put_offer_request put = nights_request (&hotel, 1);
    put.has_quota = true;
    put.quota = cottage;
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &put), STATUS_OK);
    struct id listing = connect_portal (&put.offer, NULL), direct = book (&alice, &cottage, today + 2, 1);
    assert_changes (IMPORT (&listing, event ("a", BOOKED, 1, 3)), 0, 0, 0, 1);
    assert_int_equal (world_resolve (w, CANCEL, &alice, &direct), STATUS_OK);
    assert_string_equal (free_nights (&cottage), "1001111111");
    assert_refused (try_book (&cottage, today + 2, 1, &direct), STATUS_FAILED_PRECONDITION, "SOLD_OUT");
    assert_changes (IMPORT (&listing, event ("a", BOOKED, 1, 3)), 1, 0, 0, 0);
}

static void test_taken__new_capacity_goes_to_a_portals_guest_and_closes_the_quota (void **state)
{
    (void) state;
    struct put_offer_request put = nights_request (&hotel, 0), sibling = nights_request (&hotel, 1);
    put.has_quota = sibling.has_quota = true;
    put.quota = sibling.quota = cottage;
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &put), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_OFFER, &admin, &sibling), STATUS_OK);
    struct id listing = connect_portal (&put.offer, NULL), other = connect_portal (&sibling.offer, NULL);
    assert_changes (IMPORT (&listing, event ("a", BOOKED, 1, 3)), 0, 0, 0, 1);
    assert_string_equal (free_nights (&sibling.offer), "1001111111");
    assert_string_equal (exported (&other), "N1-3");
    assert_int_equal (
        world_call (w, METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, &admin,
            &(struct adjust_capacity_request){
                .offer = put.offer, .capacity = 1, .has_first = true, .first = today, .has_count = true, .count = 10}),
        STATUS_OK);
    assert_string_equal (free_nights (&put.offer), "1001111111");
    assert_changes (IMPORT (&listing, event ("a", BOOKED, 5, 6)), 1, 0, 0, 0);
    assert_string_equal (free_nights (&sibling.offer), "1111101111");
}

static void test_taken__a_guest_keeps_shared_rooms_while_the_offer_is_not_on_sale (void **state)
{
    (void) state;
    struct portal_event maybe = event ("b", BOOKED, 7, 8);
    maybe.has_tentative = maybe.tentative = true;
    struct bytes names[] = {BYTES_LITERAL ("Barn"), BYTES_LITERAL ("Mill")};
    for (uint64_t capacity = 0; capacity < 2; capacity++) {
        struct put_offer_request put = nights_request (&hotel, capacity), rival = nights_request (&hotel, 1);
        put.last_bucket = capacity > 0 ? today : put.last_bucket;
        put.has_use = rival.has_use = true;
        put.use = rival.use =
            (struct resource_use){.has_resources = true, .resources = &names[capacity], .resources_count = 1};
        (void) world_put_offer (w, &put);
        (void) world_put_offer (w, &rival);
        const struct id listing = connect_portal (&put.offer, NULL);
        assert_changes (IMPORT (&listing, event ("a", BOOKED, 1, 3), maybe), 0, 0, 0, 1);
        assert_string_equal (free_nights (&rival.offer), "1001111011");
        assert_changes (IMPORT (&listing, event ("a", BOOKED, 5, 6)), 0, 0, 0, 1);
        assert_string_equal (free_nights (&rival.offer), "1111101111");
    }
}

static void test_taken__each_unbooked_stay_keeps_a_room (void **state)
{
    (void) state;
    const struct id rooms = nights (&hotel, 3), listing = connect_portal (&rooms, NULL);
    for (int i = 0; i < 3; i++)
        (void) book (&alice, &rooms, today + 1, 1);
    for (int fetch = 0; fetch < 2; fetch++) {
        assert_changes (
            IMPORT (&listing, event ("a", BOOKED, 1, 4), event ("b", BOOKED, 1, 4), event ("c", BOOKED, 1, 3)), 0, 0, 0,
            3);
        assert_string_equal (free_nights (&rooms), "3001333333");
    }
    assert_changes (IMPORT (&listing, event ("a", BOOKED, 1, 4), event ("b", BOOKED, 2, 4)), 1, 0, 0, 1);
    assert_string_equal (free_nights (&rooms), "3011333333");
    struct put_offer_request put = nights_request (&hotel, 0);
    put.has_quota = true;
    put.quota = nights (&hotel, 3);
    (void) world_put_offer (w, &put);
    const struct id other = connect_portal (&put.offer, NULL);
    assert_changes (IMPORT (&other, event ("a", BOOKED, 1, 4), event ("b", BOOKED, 2, 5)), 0, 0, 0, 2);
    assert_string_equal (free_nights (&put.quota), "3211233333");
}

static void test_taken__a_hall_is_taken_on_the_evening_of_its_last_day (void **state)
{
    (void) state;
    struct put_offer_request put = nights_request (&hotel, 1);
    put.kind = OFFER_KIND_HALL;
    (void) world_put_offer (w, &put);
    const struct id listing = connect_portal (&put.offer, NULL);
    struct portal_event fair = event ("a", BOOKED, 1, 2), party = event ("b", BOOKED, 5, 6);
    fair.has_end_minute = party.has_end_minute = true;
    fair.end_minute = 1200;
    party.end_minute = 120;
    assert_changes (IMPORT (&listing, fair, party), 2, 0, 0, 0);
    assert_string_equal (free_nights (&put.offer), "1001101111");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_taken__a_named_stay_survives_joining_and_splitting),
        TEST (test_taken__a_closure_stays_one_as_the_days_pass),
        TEST (test_taken__an_echo_is_neither_a_conflict_nor_a_stay),
        TEST (test_taken__a_portals_night_is_not_sold_through_the_quota),
        TEST (test_taken__new_capacity_goes_to_a_portals_guest_and_closes_the_quota),
        TEST (test_taken__a_guest_keeps_shared_rooms_while_the_offer_is_not_on_sale),
        TEST (test_taken__each_unbooked_stay_keeps_a_room),
        TEST (test_taken__a_hall_is_taken_on_the_evening_of_its_last_day),
        TEST (test_taken__an_echo_that_outlives_its_cause_by_a_day_is_a_stay),
        TEST (test_taken__an_echo_with_the_uid_of_a_cancelled_stay_does_not_revive_it),
        TEST (test_taken__a_double_booking_is_no_echo_unless_the_whole_export_is_repeated),
        TEST (test_taken__tentative_and_transparent_events_make_no_booking_and_cancel_none),
        TEST (test_taken__the_desk_frees_a_portals_nights_only_by_dismissing_the_conflict),
        TEST (test_taken__stays_are_closed_before_their_entry_books_them),
        TEST (test_taken__a_block_without_a_room_keeps_one_from_every_offer),
        TEST (test_taken__a_conflict_with_another_offer_keeps_the_remaining_nights_and_rooms),
        TEST (test_taken__the_echo_of_one_room_does_not_close_the_others),
        TEST (test_taken__random_feeds_free_no_taken_night_and_leave_none_closed),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
