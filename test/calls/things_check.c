/* No thing is in two places in one hour, no room has two guests, and nobody waits for what a newcomer can have. */
#include "test/calls/things.h"

#define HOURS (UINT64_C (24) * 16)

const char *const things_names[THINGS] = {"1", "2", "3", "Court 1", "Court 2", "East", "West"};

static void read_sale (struct resort *resort, struct things_sale *sale)
{
    const struct things_sale before = *sale;
    const struct reservation *shown = laws_get (resort->world, &sale->id);
    sale->booked_end = shown->stage == RESERVE_STAGE_WAITING ? 0 : shown->items->first + shown->items->count;
    for (sale->offer = ROOM; !id_equal (&resort->offers[sale->offer], &shown->items->offer);)
        sale->offer++;
    sale->stage = shown->stage;
    sale->first = shown->items->first;
    sale->end = shown->state > RESERVE_STATE_CONFIRMED ? sale->first
                : shown->has_freed                     ? shown->freed->first
                                                       : sale->first + shown->items->count;
    sale->unit = 0;
    for (unsigned i = 0; i < THINGS && shown->has_assignments && shown->assignments->units_count > 0; i++)
        sale->unit |= bytes_equal (shown->assignments->units[0], bytes_text (things_names[i])) ? 1U << i : 0;
    /* A former use outlasts a change of the set-up while another sale keeps it. The booking then shows those hours. */
    bool has_lapsed = sale->has_lapsed && !(shown->has_hours && before.end == before.first);
    for (uint64_t at = sale->first; at < sale->end; at++)
        sale->sold[at - sale->first] =
            before.offer == sale->offer && at >= before.first && at < (has_lapsed ? before.end : before.booked_end)
                ? before.sold[at - before.first]
                : resort->uses[sale->offer];
}

static bool lasts (const struct things_sale *sale, uint64_t bucket, struct things_use use, uint64_t hour)
{
    return sale->offer > HALL ? bucket == hour
                              : hour >= 24 * bucket + use.from_hour && hour < 24 * bucket + use.to_hour;
}

static void check_hour (const struct resort *resort, uint64_t hour)
{
    unsigned taken = 0, by_class = 0;
    int roomless = 0;
    for (const struct things_sale *sale = resort->sales; sale < resort->sales + resort->count; sale++) {
        unsigned things = 0;
        for (uint64_t at = sale->first; at < sale->end; at++) {
            const struct things_use sold = sale->sold[at - sale->first], present = resort->uses[sale->offer];
            if (!lasts (sale, at, sold, hour) || (sale->offer <= SAVER && at < resort->world->now_ms / CALLS_DAY_MS))
                continue; /* a guest's room of last night may have been another */
            things |= sold.things | (lasts (sale, at, present, hour) ? present.things : 0) | sale->unit;
            roomless += sale->offer <= SAVER && sale->unit == 0;
            if ((sale->offer == COURT || sale->offer == MEMBER) && sale->unit == 0)
                calls_fail ("a player has no court", &sale->id);
        }
        if ((things & (sale->offer == CLASS ? taken & ~by_class : taken)) != 0)
            calls_fail ("a thing is in two places at once", &sale->id);
        taken |= things;
        by_class |= sale->offer == CLASS ? things : 0;
    }
    if (roomless > (int) resort->overbooking + __builtin_popcount ((resort->rooms | resort->unnamed) & ~taken))
        calls_fail ("more guests lack a room than the overbooking allows", &resort->provider);
}

static void check_guests (const struct resort *resort)
{
    unsigned occupied = 0;
    for (const struct things_sale *sale = resort->sales; sale < resort->sales + resort->count; sale++) {
        unsigned rooms =
            sale->stage == RESERVE_STAGE_CHECKED_IN ? (sale->unit | sale->sold->things) & resort->rooms : 0;
        if ((occupied & rooms) != 0)
            calls_fail ("two guests are checked in to one room", &sale->id);
        occupied |= rooms;
    }
}

static void check_waiting (struct resort *resort, const struct things_sale *sale)
{
    struct calls_world *world = resort->world;
    const struct reservation *shown = laws_get (world, &sale->id);
    const struct calls_person newcomer = {"newcomer", {calls_new_id (world, 0), PRINCIPAL_KIND_USER, ROLE_CUSTOMER}};
    if (shown->waits_until_ms > world->now_ms &&
        laws_call (world, &newcomer, METHOD_NUMBER_RESERVE_CREATE,
            &(struct reserve_create_request){.reservation = calls_new_id (world, id_hash (&resort->provider)),
                .mode = RESERVE_MODE_HOLD,
                .items = shown->items,
                .items_count = 1}) != NULL &&
        laws_get (world, &sale->id)->stage == RESERVE_STAGE_WAITING)
        calls_fail ("a newcomer gets what somebody waits for", &sale->id);
}

/* Whether the sale had to leave its unit because `taker` has it now. A guest whose own dates changed left it anyway. */
static bool is_displaced (const struct things_sale *was, const struct things_sale *is, const struct things_sale *taker)
{
    return was->offer == is->offer && was->first == is->first && was->end == is->end && is->unit != 0 &&
           is->unit != was->unit && (was->unit & taker->unit) != 0 && was->first < taker->end &&
           taker->first < was->end;
}

/* Marks the guests who were moved to make room for `taker`, and those who were moved for them in turn. */
static void mark_displaced (
    const struct resort *resort, const struct things_sale *before, size_t taker, bool is_moved[THINGS_SALES_MAX])
{
    for (size_t i = 0; i < resort->count; i++)
        if (!is_moved[i] && is_displaced (&before[i], &resort->sales[i], &resort->sales[taker])) {
            is_moved[i] = true;
            mark_displaced (resort, before, i, is_moved);
        }
}

/* Whether a guest who was moved for the served waiter had a unit that the hold takes through its offer's use. */
static bool owes_to_moves (
    const struct resort *resort, const struct things_sale *before, size_t served, const struct things_sale *held)
{
    bool is_moved[THINGS_SALES_MAX] = {};
    mark_displaced (resort, before, served, is_moved);
    for (size_t i = 0; i < resort->count; i++)
        if (is_moved[i] && (before[i].unit & resort->uses[held->offer].things) != 0 && before[i].first < held->end &&
            held->first < before[i].end)
            return true;
    return false;
}

/* If the waiter who was just served gave their place back, nobody who came earlier could have it. The exception is a
 * unit that guests left to make room for this waiter: they would not have been moved for another offer, and the release
 * does not move them back. */
static void check_order (struct resort *resort, const struct things_sale *before, size_t served)
{
    const struct calls_savepoint saved = calls_save (resort->world);
    (void) laws_must (resort->world, resort->owner, METHOD_NUMBER_RESERVE_RELEASE,
        &(struct reserve_release_request){.reservation = resort->sales[served].id});
    for (size_t i = 0; i < served; i++) {
        if (resort->sales[i].stage != RESERVE_STAGE_WAITING)
            continue;
        struct things_sale earlier = resort->sales[i];
        read_sale (resort, &earlier);
        if (earlier.stage == RESERVE_STAGE_HELD && !owes_to_moves (resort, before, served, &earlier))
            calls_fail ("a later waiter was served first", &resort->sales[served].id);
    }
    calls_roll_back (resort->world, saved);
}

void things_check (struct resort *resort)
{
    struct things_sale before[THINGS_SALES_MAX];
    for (size_t i = 0; i < resort->count; i++) {
        before[i] = resort->sales[i];
        read_sale (resort, &resort->sales[i]);
    }
    for (size_t i = 0; i < resort->count; i++)
        if (before[i].stage == RESERVE_STAGE_WAITING && resort->sales[i].stage == RESERVE_STAGE_HELD)
            check_order (resort, before, i);
    for (uint64_t hour = resort->world->now_ms / 3600000; hour < 24 * resort->first_day + HOURS; hour++)
        check_hour (resort, hour);
    check_guests (resort);
    for (size_t i = 0; i < resort->count; i++)
        if (resort->sales[i].stage == RESERVE_STAGE_WAITING)
            check_waiting (resort, &resort->sales[i]);
    const struct conflicts_reply *listed = laws_must (resort->world, resort->owner, METHOD_NUMBER_CATALOG_CONFLICTS,
        &(struct conflicts_request){.provider = resort->provider});
    if (listed->conflicts_count > 0)
        calls_fail ("a conflict is listed that the model does not see", &listed->conflicts->bookings->reservation);
}
