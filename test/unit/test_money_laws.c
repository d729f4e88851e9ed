/* The laws of client/manual/rules/money.md on the model, for every booking of up to two rooms and three nights.
 *
 * It tries every sequence of three changes with one kind of room, and of two changes with two kinds. With
 * MAITRED_LAWS_CHANGES=3 it tries three changes there too, which takes 119 times as long. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "test/support/money_model.h"

#define NIGHTS 3
#define BOOKINGS_MAX 119
#define TODAY (-1)

enum { DOUBLE, SAVER, SUITE };

struct kind {
    int rate, guests;
};

/* Two rooms, each of a kind and for a set of nights. */
struct booking {
    int kinds[2], nights[2];
    struct model_items items;
};

static struct model_rate rates[3];
static struct booking bookings[BOOKINGS_MAX];
static int bookings_count, sets_of_nights, path[4];
static double direct[BOOKINGS_MAX];
static unsigned long broken;

static void add_room (struct booking *booking, const struct kind *kinds, int position, int room)
{
    int nights = room < 0 ? 0 : room % sets_of_nights + 1, kind = room < 0 ? 0 : room / sets_of_nights;
    struct model_items *items = &booking->items;
    booking->kinds[position] = kind;
    booking->nights[position] = nights;
    for (int night = 0; night < NIGHTS; night++) {
        if ((nights >> night & 1) == 0)
            continue;
        if ((nights << 1 >> night & 1) == 0)
            items->list[items->count++] = (struct model_item){kinds[kind].rate, kinds[kind].guests, night, 0};
        items->list[items->count - 1].end = night + 1;
    }
}

static void list_bookings (const struct kind *kinds, int count)
{
    memset (bookings, 0, sizeof bookings);
    bookings_count = 0;
    for (int a = 0; a < count * sets_of_nights; a++)
        for (int b = -1; b <= a; b++, bookings_count++) {
            add_room (&bookings[bookings_count], kinds, 0, a);
            add_room (&bookings[bookings_count], kinds, 1, b);
        }
}

static bool is_within (const struct booking *less, const struct booking *more)
{
    for (int swap = 0; swap < 2; swap++) {
        bool within = true;
        for (int i = 0; i < 2; i++)
            within = within && (less->nights[i] == 0 || (less->kinds[i] == more->kinds[i ^ swap] &&
                                                            (less->nights[i] & ~more->nights[i ^ swap]) == 0));
        if (within)
            return true;
    }
    return false;
}

static void expect_at_least (const char *law, int changes, double amount, double least)
{
    if (amount > least - 0.01 || broken++ > 0)
        return;
    printf ("%s: %.2f is less than %.2f:", law, amount, least);
    for (int i = 0; i <= changes; i++) {
        const struct model_items *items = &bookings[path[i]].items;
        for (const struct model_item *item = items->list; item < items->list + items->count; item++)
            printf (" [rate %d for %d, %d-%d]", item->rate, item->guests, item->first, item->end);
        printf (i < changes ? " to" : "\n");
    }
}

static void try_changes (const struct model *before, int done, int most)
{
    double owed = model_owed (before), cancelled = model_owed_if_cancelled (before, TODAY);
    expect_at_least ("L4", done, model_owed_if_absent (before), model_owed_if_cancelled (before, 0));
    for (int next = 0; next < bookings_count; next++) {
        struct model after = *before;
        path[done + 1] = next;
        model_change (&after, &bookings[next].items);
        expect_at_least ("L2", done + 1, model_owed (&after), direct[next]);
        expect_at_least ("L2, cancelling", done + 1, model_owed_if_cancelled (&after, TODAY), cancelled);
        expect_at_least ("a change costs at most a cancellation", done + 1, cancelled, after.fees);
        if (is_within (&bookings[next], &bookings[path[done]]))
            expect_at_least ("L3", done + 1, owed, model_owed (&after));
        if (next == path[done])
            expect_at_least ("no change", done + 1, model_owed (&after), owed);
        if (done + 1 < most)
            try_changes (&after, done + 1, most);
    }
}

static void check_laws (const struct kind *kinds, int count, int nights, int changes)
{
    static const struct model_charge steps[][2] = {
        {{MODEL_PERCENT, 50, 2}, {MODEL_PERCENT, 20, MODEL_ALWAYS}},
        {{MODEL_FIRST_NIGHTS, 1, 2}, {MODEL_PERCENT, 100, 1}},
        {{MODEL_AMOUNT, 130, 2}, {MODEL_AMOUNT, 25, 2}},
    };
    unsigned long all = 0;
    sets_of_nights = (1 << nights) - 1;
    list_bookings (kinds, count);
    for (size_t i = 0; i < sizeof steps / sizeof *steps; i++, all += broken) {
        rates[DOUBLE] = (struct model_rate){0, {100, 120, 100}, 0, 30, {steps[i][0]}, {MODEL_AMOUNT, 40, 0}};
        rates[SAVER] = (struct model_rate){0, {100, 120, 100}, 10, 30, {{MODEL_PERCENT, 100, MODEL_ALWAYS}}, {0}};
        rates[SUITE] = (struct model_rate){1, {200, 140, 200}, 0, 30, {steps[i][1]}, {0}};
        for (broken = 0, path[0] = 0; path[0] < bookings_count; path[0]++) {
            const struct model booked = model_book (rates, TODAY, &bookings[path[0]].items);
            for (int next = 0; next < bookings_count; next++) {
                struct model after = booked;
                model_change (&after, &bookings[next].items);
                direct[next] = model_owed (&after);
            }
            try_changes (&booked, 0, changes);
        }
        if (broken > 0)
            printf ("with terms %zu, the laws are broken %lu times\n", i, broken);
    }
    assert_int_equal (all, 0);
}

static void check_two_kinds (struct kind a, struct kind b)
{
    const char *changes = getenv ("MAITRED_LAWS_CHANGES");
    check_laws ((const struct kind[]){a, b}, 2, NIGHTS, changes != NULL && strcmp (changes, "3") == 0 ? 3 : 2);
}

static void test_money_laws__hold_for_equal_rooms (void **state)
{
    (void) state;
    check_laws (&(struct kind){DOUBLE, 1}, 1, NIGHTS, 3);
}

static void test_money_laws__hold_for_different_parties (void **state)
{
    (void) state;
    check_two_kinds ((struct kind){DOUBLE, 1}, (struct kind){DOUBLE, 2});
}

static void test_money_laws__hold_for_two_rate_plans (void **state)
{
    (void) state;
    check_two_kinds ((struct kind){DOUBLE, 1}, (struct kind){SAVER, 1});
}

static void test_money_laws__hold_for_two_room_types (void **state)
{
    (void) state;
    check_two_kinds ((struct kind){DOUBLE, 1}, (struct kind){SUITE, 1});
}

static void test_money_laws__hold_for_all_kinds_on_one_night (void **state)
{
    (void) state;
    check_laws (
        (const struct kind[]){{DOUBLE, 1}, {DOUBLE, 2}, {SAVER, 1}, {SAVER, 2}, {SUITE, 1}, {SUITE, 2}}, 6, 1, 3);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_money_laws__hold_for_all_kinds_on_one_night),
        cmocka_unit_test (test_money_laws__hold_for_equal_rooms),
        cmocka_unit_test (test_money_laws__hold_for_different_parties),
        cmocka_unit_test (test_money_laws__hold_for_two_rate_plans),
        cmocka_unit_test (test_money_laws__hold_for_two_room_types),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
