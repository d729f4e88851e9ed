/* Nights that a portal has blocked without a guest, or shows as taken (portal_awaited.c). Portals also block what
 * they have imported from us, so only nights that are free here are taken, and a block is never a conflict. A calendar
 * of one room blocks that room; any other lowers its offer's capacity by one. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/stock/supply.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/inventory/units/resource.h"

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

/* The nights of the portal's guests, certain or tentative, that have no booking here. */
static struct night_set guests_nights (const struct portal *portal)
{
    struct calendar_nights *periods =
        service_alloc (portal->call, (2 * portal->import.stays_count + 1) * sizeof *periods);
    const struct night_set stays = night_set_of (periods, portal_awaited (portal, periods));
    return portal->calendar.ignore_blocks ? stays
                                          : night_set_union (portal->call, stays, portal->import.taken.tentative);
}

/* Looks at nights in ascending order. */
struct survey {
    struct portal *portal;
    const struct calendar_nights *held;
    size_t held_count;
    uint64_t page_number; /* UINT64_MAX: none is loaded */
    struct counter_page page;
    struct units_occupant occupant;   /* the room's next one */
    bool taken[COUNTER_PAGE_BUCKETS]; /* by other offers, in that page */
    struct night_set stays;           /* see guests_nights */
};

static void find_taken (struct survey *survey)
{
    const struct portal *portal = survey->portal;
    struct service_call *call = portal->call;
    size_t mark = call->arena->used;
    const struct resources *resources = resources_open (call, &portal->head, NULL);
    uint64_t first = survey->page_number * COUNTER_PAGE_BUCKETS;
    uint32_t left[COUNTER_PAGE_BUCKETS];
    memset (left, UINT8_MAX, sizeof left);
    units_limit_by_rivals (call, &portal->head, first, COUNTER_PAGE_BUCKETS, left);
    for (size_t i = 0; i < COUNTER_PAGE_BUCKETS; i++)
        survey->taken[i] = left[i] == 0;
    if (resources != NULL && portal->calendar.has_unit)
        resources_mark (resources, (uint32_t) portal->calendar.unit_number,
            (struct range){first, first + COUNTER_PAGE_BUCKETS}, survey->taken);
    call->arena->used = mark;
}

static bool has_guest (struct survey *survey, uint64_t night)
{
    struct night_set *stays = &survey->stays;
    for (; stays->runs_count > 0 && stays->runs->end <= night; stays->runs_count--)
        stays->runs++;
    return stays->runs_count > 0 && stays->runs->begin <= night;
}

static bool can_block (struct survey *survey, uint64_t night)
{
    struct portal *portal = survey->portal;
    const struct offer_head *head = &portal->head;
    unsigned i = night % COUNTER_PAGE_BUCKETS;
    for (; survey->held_count > 0 && survey->held->end <= night; survey->held_count--)
        survey->held++;
    if (survey->held_count > 0 && survey->held->begin <= night)
        return true;
    if (survey->page_number != night / COUNTER_PAGE_BUCKETS) {
        survey->page_number = night / COUNTER_PAGE_BUCKETS;
        counter_page_load (portal->call, &head->offer, (uint32_t) survey->page_number, &survey->page);
        find_taken (survey);
    }
    /* A guest of the whole house needs its other rooms too, while one of them is sold here. */
    if (survey->taken[i] && (portal->calendar.has_unit || !has_guest (survey, night)))
        return false;
    if (portal->calendar.has_unit && survey->occupant.end <= night &&
        !units_occupant_next (
            portal->call, &head->offer, (uint32_t) portal->calendar.unit_number, night, &survey->occupant))
        survey->occupant.begin = survey->occupant.end = UINT64_MAX;
    uint64_t used = (uint64_t) survey->page.held[i] + counter_page_confirmed (&survey->page, i);
    /* Other offers can sell the guest's rooms even if this one has no capacity. */
    bool is_needed = used == 0 && (head->features & (OFFER_HAS_USE | OFFER_HAS_UNITS)) != 0 &&
                     has_guest (survey, night) && (portal->calendar.has_unit || survey->page.blocked[i] == 0);
    return (is_needed || used + head->overbooking < counter_page_total (&survey->page, head, i)) &&
           (!portal->calendar.has_unit || night < survey->occupant.begin);
}

struct target {
    struct calendar_nights runs[PORTAL_BLOCKS_MAX];
    size_t count;
};

static bool target_add (struct target *target, uint64_t night)
{
    if (target->count > 0 && target->runs[target->count - 1].end == night)
        target->runs[target->count - 1].end++;
    else if (target->count < PORTAL_BLOCKS_MAX)
        target->runs[target->count++] = (struct calendar_nights){night, night + 1};
    else
        return false;
    return true;
}

/* False if a limit was reached. */
static bool choose (struct survey *survey, const struct calendar_nights *spared, struct target *target)
{
    const struct portal *portal = survey->portal;
    const struct calendar_import *import = &portal->import;
    struct service_call *call = portal->call;
    struct calendar_nights *wanted = service_clone (call, import->wanted, import->wanted_count, 1, sizeof *wanted),
                           on_sale = {portal->head.first, portal->head.last + UINT64_C (1)};
    const struct night_set blocks = night_set_union (
        call, night_set_of (wanted, import->wanted_count), portal_withheld (portal, (struct night_set){0}));
    survey->stays = guests_nights (portal);
    const struct night_set all =
        night_set_union (call, survey->stays, night_set_common (call, blocks, night_set_of (&on_sale, 1)));
    uint64_t night = portal->today, nights = 0;
    for (size_t i = 0; i < all.runs_count; i++) {
        for (night = amount_max (night, all.runs[i].begin); night < all.runs[i].end && night <= BUCKET_NUMBER_MAX;
             night++) {
            bool is_spared = spared != NULL && night >= spared->begin && night < spared->end;
            if (nights++ == NIGHTS_MAX || (!is_spared && can_block (survey, night) && !target_add (target, night)))
                return false;
        }
    }
    return true;
}

/* ---- changes */

static bool is_among (const struct calendar_nights *runs, size_t count, const struct calendar_nights *run)
{
    for (size_t i = 0; i < count; i++)
        if (runs[i].begin == run->begin && runs[i].end == run->end)
            return true;
    return false;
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

static void add_claims (const struct portal *portal, struct night_set nights, int sign)
{
    for (size_t i = 0; i < nights.runs_count; i++)
        for (uint64_t night = nights.runs[i].begin; night < nights.runs[i].end; night++)
            taken_claim (portal->call, &portal->calendar.offer, night, sign);
}

/* An unbooked stay needs the quota even if its offer is full, or has named rooms, whose blocks the quota does not count. */
static void claim_quota (struct portal *portal)
{
    struct service_call *call = portal->call;
    struct calendar_import *import = &portal->import;
    if (call->rules < RULES_5 || (id_is_zero (&portal->head.quota) && !import->has_claimed))
        return;
    struct calendar_nights coming = {portal->today, portal->today + NIGHTS_MAX};
    const struct night_set had = night_set_of (import->claimed, import->claimed_count);
    struct night_set needed = night_set_common (call, guests_nights (portal), night_set_of (&coming, 1));
    if ((portal->head.features & OFFER_HAS_UNITS) == 0)
        needed = night_set_minus (call, needed, night_set_of (import->blocked, import->blocked_count));
    needed.runs_count = amount_min (needed.runs_count, PORTAL_BLOCKS_MAX);
    const struct night_set freed = night_set_minus (call, had, needed);
    add_claims (portal, freed, -1);
    add_claims (portal, night_set_minus (call, needed, had), 1);
    for (import->claimed_count = 0; import->claimed_count < needed.runs_count; import->claimed_count++)
        import->claimed[import->claimed_count] = needed.runs[import->claimed_count];
    import->has_claimed = import->claimed_count > 0;
    units_mark_loose_quotas (call, &portal->head, import->has_claimed);
    if (freed.runs_count > 0)
        (void) inventory_move (call, &(struct inventory_change){.set_up = &portal->calendar.provider});
}

bool portal_blocks_follow (struct portal *portal, const struct calendar_nights *spared)
{
    units_mark_loose_quotas (portal->call, &portal->head, !portal->calendar.has_unit);
    struct service_call *call = portal->call;
    size_t mark = call->arena->used;
    struct calendar_nights *held = service_alloc (call, PORTAL_BLOCKS_MAX * sizeof *held);
    size_t held_count = portal_blocks_held (call, &portal->calendar, &portal->import, held);
    struct survey survey = {.portal = portal, .held = held, .held_count = held_count, .page_number = UINT64_MAX};
    struct target *target = service_zero (call, sizeof *target);
    struct bytes unit = {0};
    bool whole = true;
    /* The name of a room that was removed may be another room's by now. */
    if (!portal->calendar.has_unit || portal_unit_name (call, &portal->calendar, &unit)) {
        whole = choose (&survey, spared, target);
        for (size_t i = 0; i < held_count; i++)
            if (!is_among (target->runs, target->count, &held[i])) {
                release (portal, unit, &held[i]);
                supply_keep_block (
                    call, &portal->calendar.offer, held[i].begin, amount_min (held[i].end, portal->today));
            }
        for (size_t i = 0; i < target->count; i++)
            if (!is_among (held, held_count, &target->runs[i]))
                block (portal, unit, &target->runs[i]);
    }
    portal->import.blocked_count = portal->calendar.has_unit ? 0 : target->count;
    memcpy (portal->import.blocked, target->runs, portal->import.blocked_count * sizeof *target->runs);
    claim_quota (portal);
    call->arena->used = mark;
    return whole;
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
    concerned = concerned && (spared == NULL || is_in_the_way (own, portal, spared));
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
