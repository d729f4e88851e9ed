/* Random stories, told to the services and to the model of client/manual/rules/money.md, on one shard and across two.
 *
 * MAITRED_MONEY_STEPS sets the number of changes, and MAITRED_MONEY_SEED the first story. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "test/support/money_model.h"
#include "test/support/sold_terms_rig.h"

#define FIRST_NIGHT 4 /* the model's night 0 */
#define FURTHER_GUEST 3000
#define CHANGES_MAX 8
#define ROUNDING (2.0 * CHANGES_MAX) /* minor units: each change rounds the fee of each stay down */

enum { DOUBLE, SAVER, SUITE, RATES };

static uint64_t seed, random_state;
static struct model_rate rates[RATES];
static struct id offers[2][2], bookings[2], parts[2], anchor; /* by shard, and then by room type */
static char story[4096];

static int below (int bound)
{
    random_state = random_state * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (int) ((random_state >> 33) % (uint64_t) bound);
}

#define NOTE(...) (void) snprintf (story + strlen (story), sizeof story - strlen (story), __VA_ARGS__)

static struct model_charge random_charge (int days_before, enum model_kind other_than)
{
    static const struct model_charge charges[] = {{MODEL_AMOUNT, 2500, 0}, {MODEL_AMOUNT, 14000, 0},
        {MODEL_PERCENT, 30, 0}, {MODEL_PERCENT, 80, 0}, {MODEL_PERCENT, 100, 0}, {MODEL_FIRST_NIGHTS, 1, 0},
        {MODEL_FIRST_NIGHTS, 2, 0}, {0}};
    struct model_charge charge = charges[below (sizeof charges / sizeof *charges)];
    charge.kind = charge.kind == other_than ? MODEL_NONE : charge.kind;
    charge.days_before = days_before;
    NOTE (" %d:%d from %d", charge.kind, charge.value, days_before);
    return charge;
}

static struct sale_terms terms_of (const struct model_rate *rate, struct cancel_step *steps)
{
    struct sale_terms terms = {.has_cancellation = true,
        .cancellation = steps,
        .has_deadline_hour = true,
        .has_no_show = rate->no_show.kind != MODEL_NONE,
        .no_show = {rate->no_show.kind, (uint64_t) rate->no_show.value}};
    for (const struct model_charge *step = rate->steps; step < rate->steps + 2; step++)
        if (step->kind != MODEL_NONE)
            steps[terms.cancellation_count++] =
                (struct cancel_step){true, 24 * (uint64_t) step->days_before, step->kind, (uint64_t) step->value};
    return terms;
}

static struct id open_type (struct world *world, const struct model_rate *rate)
{
    struct cancel_step steps[2][2];
    struct put_offer_request request = room_with (world, terms_of (rate, steps[0]));
    struct rate_plan saver = {.code = BYTES_LITERAL ("saver"),
        .name = BYTES_LITERAL ("Saver"),
        .has_amount_minor = true,
        .amount_minor = -rates[SAVER].reduction,
        .has_terms = true,
        .terms = terms_of (&rates[SAVER], steps[1])};
    request.rate_plans = &saver;
    request.price_minor = (uint64_t) rate->base[0];
    request.has_occupancy = request.has_tax_rate = true;
    request.tax_rate = rate->type == 0 ? 700 : 1900;
    request.occupancy =
        (struct occupancy){.base_adults = 1, .has_extra_adult_minor = true, .extra_adult_minor = FURTHER_GUEST};
    struct set_days_request day = {.offer = world_put_offer (world, &request),
        .first_day = TODAY + FIRST_NIGHT + 2,
        .has_price_minor = true,
        .price_minor = (uint64_t) rate->base[2]};
    OK (world_call (world, METHOD_NUMBER_CATALOG_SET_DAYS, &owner, &day));
    return day.offer;
}

static void open_story (void)
{
    story[0] = '\0';
    random_state = seed * UINT64_C (0x9e3779b97f4a7c15);
    w->unchecked = o->unchecked = true;
    for (int r = 0; r < RATES; r++) {
        rates[r] =
            (struct model_rate){.type = r == SUITE, .reduction = r == SAVER ? 1100 : 0, .further_guest = FURTHER_GUEST};
        for (int night = 0; night < MODEL_NIGHTS; night++)
            rates[r].base[night] = r == SUITE ? (night == 2 ? 11900 : 20300) : (night == 2 ? 12700 : 10000);
        NOTE ("\nrate %d:", r);
        rates[r].steps[0] = random_charge (4 + below (8), MODEL_NONE);
        rates[r].steps[1] = random_charge (below (4), rates[r].steps[0].kind);
        rates[r].no_show = r == SAVER ? rates[DOUBLE].no_show : random_charge (0, MODEL_NONE);
    }
    for (int i = 0; i < 4; i++)
        offers[i / 2][i % 2] = open_type (i / 2 == 0 ? w : o, &rates[i % 2 == 0 ? DOUBLE : SUITE]);
    struct id other = world_provider (w);
    anchor = world_offer (w, &other, 10);
}

/* Keeps, changes, splits or drops each room, and may add one. */
static struct model_items random_items (const struct model_items *old)
{
    struct model_items items = {0};
    for (int i = 0; i <= old->count || items.count == 0; i++) {
        struct model_item item =
            i < old->count ? old->list[i] : (struct model_item){.rate = below (RATES), .guests = 1};
        int change = i < old->count ? below (8) : below (2);
        if (change == 1) {
            item.first = below (MODEL_NIGHTS);
            item.end = item.first + 1 + below (MODEL_NIGHTS - item.first);
        }
        item.guests = change == 2 ? 1 + below (3) : item.guests;
        item.rate = change == 3 ? below (RATES) : item.rate;
        if (change == 4 && item.end - item.first > 2 && items.count < 3) {
            items.list[items.count] = item;
            items.list[items.count++].end = item.first + 1;
            item.first += 2;
        }
        if (change != 0 && items.count < 4)
            items.list[items.count++] = item;
    }
    return items;
}

/* Books, or moves the booking of that shard. The other shard gets the items in the opposite order. */
static enum status tell_items (int shard, const struct model_items *wanted, bool is_new)
{
    struct reserve_item items[1 + MODEL_ITEMS] = {world_item (&anchor, 1, 1, 1)};
    size_t count = 1 + (size_t) wanted->count;
    for (int i = 0; i < wanted->count; i++) {
        const struct model_item *item = &wanted->list[shard == 0 ? i : wanted->count - 1 - i];
        items[1 + i] = at_rate (stay (offers[shard][rates[item->rate].type], (uint64_t) (FIRST_NIGHT + item->first),
                                    (uint64_t) (item->end - item->first)),
            item->rate == SAVER ? "saver" : "");
        items[1 + i].has_adults = true;
        items[1 + i].adults = (uint64_t) item->guests;
    }
    booking = bookings[shard];
    enum status status =
        is_new ? create (&alice, RESERVE_MODE_BOOK, items, count) : move_all (&alice, items, count, false);
    if (status != STATUS_OK)
        assert_string_equal (w->reply.reason, "RATE_PLAN_FIXED");
    tell (o, w);
    bookings[shard] = booking;
    parts[shard] = shard == 0 ? booking : part;
    return status;
}

static void expect (const char *what, const uint64_t minor[2], double modelled)
{
    if (minor[0] == minor[1] && (double) minor[0] > modelled - ROUNDING && (double) minor[0] < modelled + ROUNDING)
        return;
    printf ("%s\n", story);
    fail_msg ("story %llu: %s is %llu on one shard, %llu on two, and %.2f in the model", (unsigned long long) seed,
        what, (unsigned long long) minor[0], (unsigned long long) minor[1], modelled);
}

static void expect_owed (double modelled)
{
    expect (
        "the bill", (const uint64_t[]){bill_at (w, &parts[0]).owed_minor, bill_at (o, &parts[1]).owed_minor}, modelled);
}

static void compare (const struct model *model)
{
    uint64_t cancelled[2], absent[2];
    for (int shard = 0; shard < 2; shard++) {
        booking = bookings[shard];
        struct reservation shown = world_reservation (w, &booking);
        absent[shard] = shown.fee_minor + shown.no_show_minor - shown.prices_minor[0];
        cancelled[shard] = shown.fee_minor + cancel_fee ();
    }
    expect_owed (model_owed (model));
    expect ("cancelling", cancelled, model_owed_if_cancelled (model, model->today));
    expect ("staying away", absent, model_owed_if_absent (model));
}

static uint64_t tell_story (void)
{
    struct model model = {.rates = rates, .today = -FIRST_NIGHT};
    uint64_t steps = 0;
    for (int change = 0; change < CHANGES_MAX; change++) {
        struct model_items items = random_items (&model.items);
        model.today += model.today < 0 && below (2) == 0;
        set_time ((uint64_t) (FIRST_NIGHT + model.today), 23 * HOUR_MS);
        NOTE ("\nday %d:", model.today);
        for (const struct model_item *item = items.list; item < items.list + items.count; item++)
            NOTE (" [rate %d for %d, %d-%d]", item->rate, item->guests, item->first, item->end);
        const uint64_t statuses[] = {tell_items (0, &items, change == 0), tell_items (1, &items, change == 0)};
        expect ("the status", statuses, (double) statuses[0]);
        if (statuses[0] != STATUS_OK) {
            NOTE (" is refused");
            continue;
        }
        model_change (&model, &items);
        compare (&model);
        steps++;
    }
    w->unchecked = o->unchecked = false;
    for (int shard = 0; shard < 2; shard++)
        OK (world_resolve (w, CANCEL, &alice, &bookings[shard]));
    tell (w, o);
    expect_owed (model_owed_if_cancelled (&model, model.today));
    return steps;
}

static uint64_t setting (const char *name, uint64_t otherwise)
{
    const char *text = getenv (name);
    return text != NULL ? strtoull (text, NULL, 10) : otherwise;
}

static void test_money_model__a_rounding_error_commits_no_night (void **state)
{
    seed = 93898;
    (void) open_hotels (state);
    open_story ();
    assert_int_equal (tell_story (), CHANGES_MAX);
    (void) teardown (state);
}

static void test_money_model__agrees_with_the_services (void **state)
{
    (void) three_steps;
    seed = setting ("MAITRED_MONEY_SEED", 1);
    for (uint64_t steps = 0, wanted = setting ("MAITRED_MONEY_STEPS", 10000); steps < wanted; seed++) {
        (void) open_hotels (state);
        open_story ();
        steps += tell_story ();
        (void) teardown (state);
    }
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (test_money_model__agrees_with_the_services),
        cmocka_unit_test (test_money_model__a_rounding_error_commits_no_night)};
    return cmocka_run_group_tests (tests, NULL, NULL);
}
