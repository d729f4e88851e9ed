/* Random small hotels with locks and blocks. An exhaustive search, which shares no code with the service, checks every
 * refusal that the counters do not explain. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "test/support/codec_random.h"
#include "test/support/units_rig.h"

#define ROOMS_MAX 8
#define NIGHTS 16
#define STAYS_MAX (ROOMS_MAX * NIGHTS + 1)
#define DEAD_ENDS 65536
#define ANY_ROOM ROOMS_MAX

static const char names[] = "ABCDEFGH";
static struct codec_random chance;

static uint64_t below (uint64_t limit)
{
    return codec_random_next (&chance) % limit;
}

/* ---- the exhaustive search: each stay, by arrival, tries every room */

struct puzzle {
    size_t rooms, count;
    uint16_t taken[ROOMS_MAX]; /* a bit for each night */
    uint16_t stays[STAYS_MAX]; /* those that may have any room */
    bool clash;                /* two that must have the same room overlap */
};

/* States from which no arrangement was found. An entry may be overwritten, which only costs time. */
static struct dead_end {
    uint64_t serial; /* of the puzzle */
    uint64_t next;
    uint16_t taken[ROOMS_MAX];
} dead_ends[DEAD_ENDS];
static uint64_t serial;

static bool arrange (struct puzzle *puzzle, size_t next)
{
    if (next == puzzle->count)
        return true;
    uint16_t stay = puzzle->stays[next];
    struct dead_end here = {.serial = serial, .next = next};
    for (size_t i = 0; i < puzzle->rooms; i++)
        here.taken[i] = (uint16_t) (puzzle->taken[i] >> __builtin_ctz (stay)); /* earlier nights no longer matter */
    struct dead_end *known = &dead_ends[checksum64 (0, bytes_of (&here, sizeof here)) % DEAD_ENDS];
    if (memcmp (known, &here, sizeof here) == 0)
        return false;
    for (size_t i = 0; i < puzzle->rooms; i++) {
        if ((puzzle->taken[i] & stay) != 0)
            continue;
        puzzle->taken[i] |= stay;
        bool arranged = arrange (puzzle, next + 1);
        puzzle->taken[i] &= (uint16_t) ~stay;
        if (arranged)
            return true;
    }
    *known = here;
    return false;
}

static void puzzle_add (struct puzzle *puzzle, uint64_t first, uint64_t count, size_t unit)
{
    uint16_t stay = (uint16_t) (((1U << count) - 1) << (first - today));
    if (unit != ANY_ROOM) {
        puzzle->clash = puzzle->clash || (puzzle->taken[unit] & stay) != 0;
        puzzle->taken[unit] |= stay;
        return;
    }
    size_t at = puzzle->count++;
    for (; at > 0 && __builtin_ctz (puzzle->stays[at - 1]) > __builtin_ctz (stay); at--)
        puzzle->stays[at] = puzzle->stays[at - 1];
    puzzle->stays[at] = stay;
}

/* Whether the present plan, without the stay `besides`, has room for these nights in this unit. */
static bool is_possible (size_t rooms, const struct id *besides, uint64_t first, uint64_t count, size_t unit)
{
    struct units_plan_reply plan = read_plan (today, NIGHTS);
    struct puzzle puzzle = {.rooms = rooms};
    for (size_t i = 0; i < plan.blocks_count; i++)
        puzzle_add (&puzzle, plan.blocks[i].first, plan.blocks[i].count, (size_t) (plan.blocks[i].unit.data[0] - 'A'));
    for (size_t i = 0; i < plan.stays_count; i++) {
        const struct plan_stay *stay = &plan.stays[i];
        bool fixed = stay->locked || stay->stage == RESERVE_STAGE_CHECKED_IN;
        assert_true (stay->has_unit);
        if (besides == NULL || !id_equal (besides, &stay->reservation))
            puzzle_add (&puzzle, stay->first, stay->count, fixed ? (size_t) (stay->unit.data[0] - 'A') : ANY_ROOM);
    }
    puzzle_add (&puzzle, first, count, unit);
    serial++;
    return !puzzle.clash && arrange (&puzzle, 0);
}

/* ---- the hotels */

struct hotel {
    size_t rooms, count;
    struct {
        struct id id;
        uint64_t first, count;
    } stays[STAYS_MAX];
};

struct tally {
    unsigned sold, refused_sales, refused_others, wrong;
};

static void check_refusal (const struct hotel *house, struct tally *tally, const struct id *besides, uint64_t first,
    uint64_t count, size_t unit)
{
    if (unit == ANY_ROOM) {
        assert_string_equal (w->reply.reason, "SOLD_OUT");
        if (strstr (w->reply.message, "no single room") == NULL)
            return; /* the counters are full */
        tally->refused_sales++;
    } else {
        if (strcmp (w->reply.reason, "UNIT_TAKEN") != 0)
            return;
        tally->refused_others++;
    }
    tally->wrong += is_possible (house->rooms, besides, first, count, unit);
}

static void step (struct hotel *house, bool pins, struct tally *tally)
{
    uint64_t count = 1 + below (6), first = today + below (NIGHTS - count + 1), draw = below (100);
    size_t unit = below (house->rooms), chosen = house->count > 0 ? below (house->count) : 0;
    struct id id = house->stays[chosen].id;
    if (pins && draw < 4) {
        if (block (&room, names + unit, first, 1 + count / 4) != STATUS_OK)
            check_refusal (house, tally, NULL, first, 1 + count / 4, unit);
    } else if (draw < 24 && house->count > 0) {
        if (assign_with (&id, names + unit, pins, false) != STATUS_OK)
            check_refusal (house, tally, &id, house->stays[chosen].first, house->stays[chosen].count, unit);
    } else if (draw < 38 && house->count > 0) {
        assert_int_equal (world_resolve (w, CANCEL, &desk, &id), STATUS_OK);
        house->stays[chosen] = house->stays[--house->count];
    } else if (try_book (&room, first, count, &id) != STATUS_OK) {
        check_refusal (house, tally, NULL, first, count, ANY_ROOM);
    } else {
        tally->sold++;
        if (first == today && below (2) == 0) {
            assert_int_equal (attend (CHECK_IN, &desk, &id), STATUS_OK);
            return; /* this guest stays to the end */
        }
        house->stays[house->count].id = id;
        house->stays[house->count].first = first;
        house->stays[house->count++].count = count;
    }
}

static struct tally run_hotels (unsigned hotels, bool pins)
{
    struct tally tally = {0};
    char drift[200];
    for (unsigned seed = 1; seed <= hotels; seed++) {
        struct hotel house = {.rooms = 2 + seed % (ROOMS_MAX - 1)};
        chance.state = seed;
        setup_under (RULES_NEWEST, 1);
        w->unchecked = true;
        char units[ROOMS_MAX + 1] = "";
        assert_int_equal (add_units (&room, memcpy (units, names, house.rooms)), STATUS_OK);
        for (size_t i = 0; i < 25 * house.rooms; i++)
            step (&house, pins, &tally);
        if (!machine_check (&w->config, &w->state, drift, sizeof drift))
            fail_msg ("hotel %u: %s", seed, drift);
        world_close (w);
    }
    print_message (
        "%u hotels, %u sales; refused for want of a room: %u sales, %u assignments and blocks; wrongly: %u\n", hotels,
        tally.sold, tally.refused_sales, tally.refused_others, tally.wrong);
    return tally;
}

static void test_units_search__without_locks_and_blocks_only_the_counters_refuse_a_sale (void **state)
{
    (void) state;
    struct tally tally = run_hotels (100, false);
    assert_true (tally.sold > 3000);
    assert_int_equal (tally.refused_sales + tally.wrong, 0);
}

/* MAITRED_HOTELS sets the number of hotels, for the count in client/manual/rules/units.md. */
static void test_units_search__an_exhaustive_search_agrees_with_every_refusal (void **state)
{
    (void) state;
    const char *hotels = getenv ("MAITRED_HOTELS");
    struct tally tally = run_hotels (hotels != NULL ? (unsigned) strtoul (hotels, NULL, 10) : 300, true);
    assert_true (tally.refused_sales > 100 && tally.refused_others > 100);
    assert_int_equal (tally.wrong, 0);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_units_search__without_locks_and_blocks_only_the_counters_refuse_a_sale),
        cmocka_unit_test (test_units_search__an_exhaustive_search_agrees_with_every_refusal),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
