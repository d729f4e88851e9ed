/* Before cluster version 6, a node of release 0.5.0 may lead next, which knows no claims. So this file keeps its blocks.
 *
 * They are the nights that a portal has blocked without a guest, or shows as taken (portal_awaited.c). Portals also block what
 * they have imported from us, so only nights that are free here are taken, and a block is never a conflict. A calendar
 * of one room blocks that room; any other lowers its offer's capacity by one for each guest, and by at least one. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/stock/supply.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/inventory/units/load.h"

#define NIGHTS_MAX COUNTER_SET_BUCKETS_MAX /* of all blocks of one calendar */

/* ---- what is blocked */

struct held_scan {
    struct service_call *call;
    const struct id *calendar;
    struct calendar_nights *held;
    size_t count;
};

static bool held_visit (void *argument, struct bytes key, struct bytes value)
{
    struct held_scan *scan = argument;
    size_t mark = scan->call->arena->used;
    struct unit_block block;
    (void) key;
    if (service_read_value (scan->call, value, &unit_block_type, &block) && id_equal (&block.calendar, scan->calendar))
        scan->held[scan->count++] = (struct calendar_nights){block.first, block.first + block.count};
    scan->call->arena->used = mark;
    return scan->count < PORTAL_BLOCKS_MAX;
}

size_t portal_blocks_held (struct service_call *call, const struct calendar *calendar,
    const struct calendar_import *import, struct calendar_nights held[PORTAL_BLOCKS_MAX])
{
    struct held_scan scan = {.call = call, .calendar = &calendar->calendar, .held = held};
    if (!calendar->has_unit) {
        for (; scan.count < import->blocked_count; scan.count++)
            held[scan.count] = import->blocked[scan.count];
        return scan.count;
    }
    struct key from = units_unit_key (TABLE_UNIT_BLOCK, &calendar->offer, (uint32_t) calendar->unit_number), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, held_visit, &scan);
    return scan.count;
}

/* ---- what should be blocked */

/* Periods that may overlap. */
struct periods {
    const struct calendar_nights *list;
    size_t count;
};

/* How many of them cover a night. It is asked in ascending order, and counts again only where one begins or ends. */
struct depth {
    struct periods periods;
    uint64_t value, until;
};

static uint64_t depth_at (struct depth *depth, uint64_t night)
{
    if (night < depth->until)
        return depth->value;
    *depth = (struct depth){.periods = depth->periods, .until = UINT64_MAX};
    meter_add (depth->periods.count / 8);
    for (size_t i = 0; i < depth->periods.count; i++) {
        const struct calendar_nights run = depth->periods.list[i];
        depth->value += run.begin <= night && night < run.end;
        if (run.end > night)
            depth->until = amount_min (depth->until, run.begin > night ? run.begin : run.end);
    }
    return depth->value;
}

static struct night_set nights_of (struct service_call *call, struct periods periods)
{
    return night_set_of (service_clone (call, periods.list, periods.count, 1, sizeof *periods.list), periods.count);
}

/* The portal's guests, certain or tentative, as far as they have no booking here. A calendar of one room has one at a time. */
static struct periods guests_of (const struct portal *portal)
{
    const struct night_set tentative =
        portal->calendar.ignore_blocks ? (struct night_set){0} : portal->import.taken.tentative;
    struct calendar_nights *list = service_clone (
        portal->call, tentative.runs, tentative.runs_count, 2 * portal->import.stays_count + 1, sizeof *list);
    size_t count = tentative.runs_count + portal_awaited (portal, list + tentative.runs_count);
    bool merges = portal->calendar.has_unit || portal->call->rules < RULES_5;
    return (struct periods){list, merges ? night_set_of (list, count).runs_count : count};
}

/* Looks at nights in ascending order. */
struct survey {
    struct portal *portal;
    struct depth held, guests;
    uint64_t page_number; /* UINT64_MAX: none is loaded */
    struct counter_page page;
    struct units_occupant occupant;   /* the room's next one */
    bool taken[COUNTER_PAGE_BUCKETS]; /* by other offers, in that page */
};

static void find_taken (struct survey *survey)
{
    const struct portal *portal = survey->portal;
    struct service_call *call = portal->call;
    const struct load_view view = {0};
    struct load loads[COUNTER_PAGE_BUCKETS];
    inventory_load (call, &portal->head,
        portal->calendar.has_unit ? (uint32_t) portal->calendar.unit_number : RESOURCE_WHOLE,
        load_page_of (survey->page_number * COUNTER_PAGE_BUCKETS), &view, loads);
    for (size_t i = 0; i < COUNTER_PAGE_BUCKETS; i++)
        survey->taken[i] = loads[i].is_taken || loads[i].is_unit_taken || loads[i].units_left <= 0;
}

static uint64_t rooms_to_block (struct survey *survey, uint64_t night)
{
    struct portal *portal = survey->portal;
    const struct offer_head *head = &portal->head;
    unsigned i = night % COUNTER_PAGE_BUCKETS;
    const uint64_t held = depth_at (&survey->held, night), guests = depth_at (&survey->guests, night),
                   wanted = amount_max (guests, 1);
    if (held >= wanted)
        return wanted;
    if (survey->page_number != night / COUNTER_PAGE_BUCKETS) {
        survey->page_number = night / COUNTER_PAGE_BUCKETS;
        counter_page_load (portal->call, &head->offer, (uint32_t) survey->page_number, &survey->page);
        find_taken (survey);
    }
    /* A guest of the whole house needs its other rooms too, while one of them is sold here. */
    if (survey->taken[i] && (portal->calendar.has_unit || guests == 0))
        return held;
    if (portal->calendar.has_unit && survey->occupant.end <= night &&
        !units_occupant_next (
            portal->call, &head->offer, (uint32_t) portal->calendar.unit_number, night, &survey->occupant))
        survey->occupant.begin = survey->occupant.end = UINT64_MAX;
    uint64_t used = (uint64_t) survey->page.held[i] + counter_page_confirmed (&survey->page, i);
    /* Other offers can sell the guest's rooms even if this one has no capacity. */
    bool is_needed = used == 0 && (head->features & (OFFER_HAS_USE | OFFER_HAS_UNITS)) != 0 && guests > 0 &&
                     (portal->calendar.has_unit || survey->page.blocked[i] == 0);
    uint64_t spare =
        amount_max (is_needed, amount_less (counter_page_total (&survey->page, head, i), used + head->overbooking));
    return portal->calendar.has_unit && night >= survey->occupant.begin ? 0 : amount_min (wanted, held + spare);
}

struct target {
    struct calendar_nights runs[PORTAL_BLOCKS_MAX];
    size_t count;
};

/* Nights come in ascending order. The runs that reach the latest one are the last of the list. */
static bool target_add (struct target *target, uint64_t night, uint64_t rooms)
{
    for (size_t i = target->count; rooms > 0 && i > 0 && target->runs[i - 1].end == night; rooms--)
        target->runs[--i].end++;
    for (; rooms > 0 && target->count < PORTAL_BLOCKS_MAX; rooms--)
        target->runs[target->count++] = (struct calendar_nights){night, night + 1};
    return rooms == 0;
}

/* False if a limit was reached. */
static bool choose (struct survey *survey, const struct calendar_nights *spared, struct target *target)
{
    const struct portal *portal = survey->portal;
    const struct calendar_import *import = &portal->import;
    struct service_call *call = portal->call;
    struct calendar_nights on_sale = {portal->head.first, portal->head.last + UINT64_C (1)};
    const struct night_set blocks =
        night_set_union (call, nights_of (call, (struct periods){import->wanted, import->wanted_count}),
            portal_withheld (portal, (struct night_set){0}));
    survey->guests.periods = guests_of (portal);
    const struct night_set all = night_set_union (
        call, nights_of (call, survey->guests.periods), night_set_common (call, blocks, night_set_of (&on_sale, 1)));
    uint64_t night = portal->today, nights = 0;
    for (size_t i = 0; i < all.runs_count; i++) {
        for (night = amount_max (night, all.runs[i].begin); night < all.runs[i].end && night <= BUCKET_NUMBER_MAX;
             night++) {
            bool is_spared = spared != NULL && night >= spared->begin && night < spared->end;
            uint64_t rooms = is_spared ? 0 : rooms_to_block (survey, night);
            nights += amount_max (rooms, 1);
            if (nights > NIGHTS_MAX || !target_add (target, night, rooms))
                return false;
        }
    }
    return true;
}

/* ---- changes */

static size_t count_equal (const struct calendar_nights *runs, size_t count, struct calendar_nights run)
{
    size_t equal = 0;
    for (size_t i = 0; i < count; i++)
        equal += runs[i].begin == run.begin && runs[i].end == run.end;
    return equal;
}

/* Whether own[at] has a partner among the runs, if each serves once. */
static bool is_among (const struct calendar_nights *runs, size_t count, const struct calendar_nights *own, size_t at)
{
    return count_equal (runs, count, own[at]) > count_equal (own, at, own[at]);
}

static void release (struct portal *portal, struct bytes unit, const struct calendar_nights *run)
{
    const struct id *offer = &portal->calendar.offer;
    if (portal->calendar.has_unit) {
        const struct units_unblock_request request = {.offer = *offer, .unit = unit, .bucket = run->begin};
        (void) portal_run (portal->call, METHOD_NUMBER_UNITS_UNBLOCK, units_unblock_apply, &request);
        return;
    }
    struct counter_run nights = {*offer, COUNTER_RUN_BLOCKED, 1, run->begin, run->end - run->begin};
    (void) inventory_move (portal->call, &(struct inventory_change){.held = {1, &nights}});
}

static void block (struct portal *portal, struct bytes unit, const struct calendar_nights *run)
{
    struct service_call *call = portal->call;
    const struct calendar *calendar = &portal->calendar;
    const struct units_block_request request = {.offer = calendar->offer,
        .unit = unit,
        .first = run->begin,
        .has_count = true,
        .count = run->end - run->begin,
        .reason = calendar->name};
    if (!calendar->has_unit) {
        struct counter_run nights = {calendar->offer, COUNTER_RUN_BLOCKED, 1, request.first, request.count};
        (void) inventory_move (call, &(struct inventory_change){.wanted = {1, &nights}});
        return;
    }
    struct key key =
        units_period_key (TABLE_UNIT_BLOCK, &calendar->offer, (uint32_t) calendar->unit_number, run->end - 1);
    struct unit_block stored;
    if (portal_run (call, METHOD_NUMBER_UNITS_BLOCK, units_block_apply, &request) != NULL ||
        !service_load (call, &key, &unit_block_type, &stored))
        return;
    stored.has_calendar = true;
    stored.calendar = calendar->calendar;
    service_store (call, &key, &unit_block_type, &stored);
}

/* Changes the claims for those of `own` that are not among `others`. Returns whether there were any. */
static bool add_claims (const struct portal *portal, struct periods own, struct periods others, int sign)
{
    bool any = false;
    for (size_t i = 0; i < own.count; i++) {
        if (is_among (others.list, others.count, own.list, i))
            continue;
        any = true;
        for (uint64_t night = own.list[i].begin; night < own.list[i].end; night++)
            taken_claim (portal->call, &portal->calendar.offer, night, sign);
    }
    return any;
}

/* An unbooked stay needs the quota even if its offer is full, or has named rooms, whose blocks the quota does not count. */
static void claim_quota (struct portal *portal)
{
    struct service_call *call = portal->call;
    struct calendar_import *import = &portal->import;
    if (call->rules < RULES_5 || (id_is_zero (&portal->head.quota) && !import->has_claimed))
        return;
    struct depth guests = {import->converted ? (struct periods){0} : guests_of (portal)},
                 counted = {
                     {import->blocked, (portal->head.features & OFFER_HAS_UNITS) == 0 ? import->blocked_count : 0}};
    struct target *target = service_zero (call, sizeof *target);
    for (uint64_t night = portal->today, claims = 0; night < portal->today + NIGHTS_MAX && claims < NIGHTS_MAX;
         night++) {
        uint64_t rooms = amount_less (depth_at (&guests, night), depth_at (&counted, night));
        (void) target_add (target, night, rooms);
        claims += rooms;
    }
    const struct periods had = {import->claimed, import->claimed_count}, needed = {target->runs, target->count};
    bool frees = add_claims (portal, had, needed, -1);
    (void) add_claims (portal, needed, had, 1);
    import->claimed_count = needed.count;
    memcpy (import->claimed, needed.list, needed.count * sizeof *needed.list);
    import->has_claimed = import->claimed_count > 0;
    units_mark_loose_quotas (call, &portal->head, import->has_claimed);
    if (frees)
        (void) inventory_move (call, &(struct inventory_change){.set_up = &portal->calendar.provider});
}

bool portal_blocks_follow (struct portal *portal, const struct calendar_nights *spared)
{
    units_mark_loose_quotas (portal->call, &portal->head, !portal->calendar.has_unit && !portal->import.converted);
    struct service_call *call = portal->call;
    size_t mark = call->arena->used;
    struct calendar_nights *held = service_alloc (call, PORTAL_BLOCKS_MAX * sizeof *held);
    size_t held_count = portal_blocks_held (call, &portal->calendar, &portal->import, held);
    struct survey survey = {.portal = portal, .held.periods = {held, held_count}, .page_number = UINT64_MAX};
    struct target *target = service_zero (call, sizeof *target);
    struct bytes unit = {0};
    bool whole = true;
    /* The name of a room that was removed may be another room's by now. */
    if (!portal->calendar.has_unit || portal_unit_name (call, &portal->calendar, &unit)) {
        whole = portal->import.converted || choose (&survey, spared, target);
        for (size_t i = 0; i < held_count; i++)
            if (!is_among (target->runs, target->count, held, i)) {
                release (portal, unit, &held[i]);
                supply_keep_block (
                    call, &portal->calendar.offer, held[i].begin, amount_min (held[i].end, portal->today));
            }
        for (size_t i = 0; i < target->count; i++)
            if (!is_among (held, held_count, target->runs, i))
                block (portal, unit, &target->runs[i]);
    }
    portal->import.blocked_count = portal->calendar.has_unit ? 0 : target->count;
    memcpy (portal->import.blocked, target->runs, portal->import.blocked_count * sizeof *target->runs);
    claim_quota (portal);
    call->arena->used = mark;
    return whole;
}

static uint64_t count_blocked (struct portal *portal)
{
    struct calendar_nights held[PORTAL_BLOCKS_MAX];
    size_t count = portal_blocks_held (portal->call, &portal->calendar, &portal->import, held);
    uint64_t nights = 0;
    for (size_t i = 0; i < count; i++)
        nights += amount_less (held[i].end, amount_max (held[i].begin, portal->today));
    return nights;
}

bool portal_blocks_extend (struct portal *portal)
{
    const uint64_t before = count_blocked (portal);
    (void) portal_blocks_follow (portal, NULL);
    return count_blocked (portal) > before;
}

/* ---- yielding to stays */

static bool is_in_the_way (const struct portal *own, struct portal *other, const struct calendar_nights *nights)
{
    struct calendar_nights held[PORTAL_BLOCKS_MAX];
    if (own->calendar.has_unit && other->calendar.has_unit && own->calendar.unit_number != other->calendar.unit_number)
        return false;
    size_t count = portal_blocks_held (other->call, &other->calendar, &other->import, held);
    for (size_t i = 0; i < count; i++)
        if (held[i].begin < nights->end && nights->begin < held[i].end)
            return true;
    return false;
}

/* Lets a calendar of the same offer spare the nights, or with NULL block again. Returns whether it had to. The records
 * of the calendar that is being imported are newer than the stored ones, and its caller stores them. */
static bool adjust (struct portal *own, const struct id *id, const struct calendar_nights *spared)
{
    struct service_call *call = own->call;
    size_t mark = call->arena->used;
    struct calendar calendar;
    struct portal other, *portal = id_equal (id, &own->calendar.calendar) ? own : &other;
    bool concerned = portal == own || (portal_load (call, id, &calendar) && portal_open (call, &calendar, &other));
    concerned = concerned && !portal->import.converted && (spared == NULL || is_in_the_way (own, portal, spared));
    if (concerned)
        (void) portal_blocks_follow (portal, spared);
    if (concerned && portal != own)
        portal_store (portal);
    call->arena->used = mark;
    return concerned;
}

bool portal_blocks_spare (struct portal *portal, const struct calendar_nights *nights)
{
    return adjust (portal, &portal->calendar.calendar, nights);
}

struct portal_yield portal_blocks_yield (struct portal *portal, const struct calendar_nights *nights)
{
    struct portal_yield yield = {0};
    struct id *ids;
    size_t count = portal_ids (portal->call, &portal->calendar.provider, &portal->calendar.offer, &ids);
    for (size_t i = 0; i < count && yield.count < sizeof yield.calendars / sizeof *yield.calendars; i++)
        if (adjust (portal, &ids[i], nights))
            yield.calendars[yield.count++] = ids[i];
    return yield;
}

void portal_blocks_restore (struct portal *portal, const struct portal_yield *yield)
{
    for (size_t i = 0; i < yield->count; i++)
        (void) adjust (portal, &yield->calendars[i], NULL);
}
