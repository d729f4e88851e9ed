/* The same random stories under cluster version 3, which has the rules of release 0.3.0, and under the present rules.
 * The first difference in a story must be one of the corrected results that the release notes list.
 *
 * MAITRED_MONEY_STORIES sets their number. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "test/support/sold_terms_rig.h"

#define CHANGES 3

enum change {
    EXTEND,
    ADD_ROOM,
    DROP_ROOM,
    DROP_FIRST,
    DROP_LAST,
    POSTPONE,
    OTHER_TYPE,
    GAP,
    CANCELLATION,
    ABSENCE,
    KINDS
};
enum terms { FREE, POLICY, FINAL, THREE_STEPS, NON_REFUNDABLE, TERMS };

struct step {
    enum change change;
    enum status status;
    uint64_t owed_minor;
    bool is_late; /* cancelling was not free before it */
};

static uint64_t random_state;
static enum terms terms;

static uint64_t below (uint64_t bound)
{
    random_state = random_state * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (random_state >> 33) % bound;
}

static struct id open_type (void)
{
    struct put_offer_request request =
        room_with (w, terms == THREE_STEPS ? (struct sale_terms){STEPS (three_steps), NO_SHOW_FEE (NIGHTS, 2)}
                                           : (struct sale_terms){0});
    request.price_minor = 5000 * (1 + below (3));
    request.has_policy = terms == POLICY || terms == FINAL;
    request.policy = (struct policy){.has_cancel_window_buckets = true,
        .cancel_window_buckets = 5,
        .has_cancel_fee_minor = terms == POLICY,
        .cancel_fee_minor = 4000};
    return world_put_offer (w, &request);
}

static enum status apply (enum change change, const struct id types[2])
{
    const struct principal *caller = below (3) == 0 ? &clerk : &alice;
    struct reservation shown = world_reservation (w, &booking);
    struct reserve_item items[1 + CHANGES];
    size_t count = shown.items_count;
    for (size_t i = 0; i < count; i++)
        items[i] = at_rate (
            world_item (&shown.items[i].offer, shown.items[i].first, shown.items[i].count, shown.items[i].quantity),
            terms == NON_REFUNDABLE ? "saver" : "");
    struct reserve_item *last = &items[count - 1];
    if (change == CANCELLATION)
        return world_resolve (w, CANCEL, caller, &booking);
    if (change == ABSENCE) {
        w->now_ms = (last->first + 1) * DAY_MS > w->now_ms ? (last->first + 1) * DAY_MS : w->now_ms;
        return attend (NO_SHOW);
    }
    bool shortens = (change == DROP_FIRST || change == DROP_LAST) && last->count > 1;
    last->first += change == POSTPONE ? 1 + below (9) : shortens && change == DROP_FIRST;
    last->count = last->count + (change == EXTEND) - shortens;
    last->quantity = last->quantity + (change == ADD_ROOM) - (change == DROP_ROOM && last->quantity > 1);
    last->offer = change == OTHER_TYPE ? types[id_equal (&last->offer, &types[0])] : last->offer;
    if (change == GAP && last->count > 2) {
        items[count] = *last;
        items[count].first += 2;
        items[count++].count -= 2;
        last->count = 1;
    }
    return move_all (caller, items, count, false);
}

static void tell_story (uint64_t seed, uint64_t version, struct step steps[CHANGES])
{
    random_state = seed * UINT64_C (0x9e3779b97f4a7c15);
    world_close (w);
    world_init_under (w, version);
    w->unchecked = true;
    hotel = open_hotel (w);
    terms = (enum terms) below (TERMS);
    struct id types[2] = {open_type ()};
    types[1] = open_type ();
    struct reserve_item item = at_rate (stay (types[0], 4, 1 + below (4)), terms == NON_REFUNDABLE ? "saver" : "");
    item.first += below (9);
    item.quantity = 1 + below (2);
    OK (book (&alice, item));
    for (struct step *step = steps; step < steps + CHANGES; step++) {
        w->now_ms += below (2) * DAY_MS;
        struct reservation shown = world_reservation (w, &booking);
        step->is_late = shown.cancellation_count == 0 || shown.cancellation->fee_minor > 0;
        step->change = (enum change) below (KINDS);
        step->status = apply (step->change, types);
        step->owed_minor = bill_at (w, &booking).owed_minor;
    }
}

enum cause { SAME, SEVERAL_MOVES, UPGRADE, MIDDLE_NIGHT, POLICY_FEE, UNEXPLAINED, CAUSES };

static enum cause explain (const struct step *old, const struct step *now, size_t i)
{
    bool is_cheaper = now[i].status == old[i].status && now[i].owed_minor < old[i].owed_minor;
    for (size_t k = 0; k <= i; k++) {
        if (now[k].status != STATUS_OK)
            continue;
        if (now[k].change == GAP)
            return MIDDLE_NIGHT;
        if (k < i && now[k].is_late && now[k].change < CANCELLATION)
            return SEVERAL_MOVES;
    }
    if (now[i].change == OTHER_TYPE && is_cheaper)
        return UPGRADE;
    return terms == POLICY && is_cheaper && (now[i].change == DROP_LAST || now[i].change == DROP_ROOM) ? POLICY_FEE
                                                                                                       : UNEXPLAINED;
}

static void test_money_release__every_difference_is_a_listed_correction (void **state)
{
    const char *wanted = getenv ("MAITRED_MONEY_STORIES");
    unsigned counts[CAUSES] = {0};
    (void) open_hotels (state);
    for (unsigned seed = 1; seed <= (wanted != NULL ? strtoul (wanted, NULL, 10) : 2000); seed++) {
        struct step old[CHANGES], now[CHANGES];
        size_t i = 0;
        tell_story (seed, RULES_3, old);
        tell_story (seed, RULES_NEWEST, now);
        while (i < CHANGES && old[i].status == now[i].status && old[i].owed_minor == now[i].owed_minor)
            i++;
        enum cause cause = i < CHANGES ? explain (old, now, i) : SAME;
        counts[cause]++;
        for (size_t k = 0; cause == UNEXPLAINED && k <= i; k++)
            printf ("story %u, terms %d, change %d: status %d and %llu, before %d and %llu\n", seed, terms,
                now[k].change, now[k].status, (unsigned long long) now[k].owed_minor, old[k].status,
                (unsigned long long) old[k].owed_minor);
    }
    printf ("%u the same; several moves %u, another room type %u, a middle night %u, a policy's fee %u\n", counts[SAME],
        counts[SEVERAL_MOVES], counts[UPGRADE], counts[MIDDLE_NIGHT], counts[POLICY_FEE]);
    assert_int_equal (counts[UNEXPLAINED], 0);
    (void) teardown (state);
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (test_money_release__every_difference_is_a_listed_correction)};
    return cmocka_run_group_tests (tests, NULL, NULL);
}
