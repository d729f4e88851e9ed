/* From a calendar's import to its claims. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/supply.h"
#include "node/services/inventory/units/load.h"

#define NIGHTS_MAX COUNTER_SET_BUCKETS_MAX /* that one calendar closes without a guest, in PORTAL_BLOCKS_MAX periods */
#define MORNING_MINUTE 360

struct listing {
    const struct portal *portal;
    struct claims claims;
    bool is_whole;
    uint64_t tonight;
};

uint64_t portal_tonight (const struct portal *portal)
{
    struct service_call *call = portal->call;
    const size_t mark = call->arena->used;
    const uint64_t minute = schedule_minute (days_zone (call, &portal->head.provider), call->time_ms / 1000);
    call->arena->used = mark;
    return portal->today - (offer_is_overnight (&portal->head) && minute % SCHEDULE_DAY_MINUTES < MORNING_MINUTE);
}

static void add (struct listing *list, enum claim_kind kind, struct calendar_nights nights, struct range seconds)
{
    const uint64_t first = (kind & CLAIMS_OF_GUESTS) != 0 ? list->tonight : list->portal->today;
    const struct claim claim = {kind, {amount_max (nights.begin, first), nights.end}, seconds};
    if (claim.nights.begin < claim.nights.end || seconds.end > list->portal->call->time_ms / 1000)
        list->claims.list[list->claims.count++] = claim;
}

/* A booking may lack last night, or the small hours of yesterday's hire, but the guest still has them. */
static void add_stay (struct listing *list, const struct calendar_stay *stay)
{
    const struct portal *portal = list->portal;
    const struct range seconds = {stay->starts_s, stay->has_ends_s ? stay->ends_s : 0};
    const bool waits = portal_is_waiting (portal, stay), is_timed = seconds.end > portal->call->time_ms / 1000;
    const bool is_shown = portal->calendar.has_url && !stay->gone && !stay->dismissed;
    struct calendar_nights lacking[2];
    const size_t count = waits || is_timed ? portal_unbooked (portal, stay, lacking) : 0;
    const size_t first = list->claims.count;
    for (size_t i = 0; waits && i < count; i++)
        add (list, CLAIM_GUEST, lacking[i], is_timed ? seconds : (struct range){0});
    for (size_t i = first; i < list->claims.count; i++)
        list->claims.list[i].in_any_unit =
            stay->has_conflict && bytes_equal (stay->reason, BYTES_LITERAL (PORTAL_MAY_EXIST));
    if (is_shown && list->tonight < portal->today && stay->arrival < portal->today &&
        stay->departure >= portal->today && !portal_has_night (portal, stay, list->tonight))
        add (list, CLAIM_GUEST, (struct calendar_nights){list->tonight, portal->today}, (struct range){0});
    if (!is_timed || (waits && count > 0))
        return;
    if (is_shown && (count > 0 || !portal_is_booked (portal->call, stay)))
        add (list, CLAIM_GUEST, (struct calendar_nights){portal->today, portal->today}, seconds);
}

/* A short closure at the feed's far end may be a guest, so it counts even where blocks are ignored. */
static void add_far_end (struct listing *list)
{
    const struct calendar_taken *taken = &list->portal->import.taken;
    const struct calendar_nights *last =
        taken->closures.runs_count > 0 ? &taken->closures.runs[taken->closures.runs_count - 1] : NULL;
    if (last != NULL && last->end == taken->far_end && last->end - last->begin <= PORTAL_STAY_NIGHTS_MAX)
        add (list, CLAIM_CLOSURE, *last, (struct range){0});
}

/* Until its first fetch at cluster version 6, a calendar knows only which nights have some tentative event. */
static void add_entries (struct listing *list)
{
    const struct calendar_import *import = &list->portal->import;
    for (size_t i = 0; !import->has_entries && i < import->taken.tentative.runs_count; i++)
        add (list, CLAIM_TENTATIVE, import->taken.tentative.runs[i], (struct range){0});
    for (const struct calendar_entry *entry = import->entries;
         entry != NULL && entry < import->entries + import->entries_count; entry++)
        add (list, entry->tentative ? CLAIM_TENTATIVE : CLAIM_BLOCK, entry->nights,
            (struct range){entry->starts_s, entry->ends_s});
}

/* The nights on which the calendar's blocks, closures and echoes count: those that are on sale, up to the limits. */
static struct calendar_nights closed_span (struct listing *list, struct night_set all)
{
    const struct portal *portal = list->portal;
    struct calendar_nights span = {amount_max (portal->today, portal->head.first), portal->head.last + UINT64_C (1)};
    all = night_set_common (portal->call, all, night_set_of (&(struct calendar_nights){span.begin, span.end}, 1));
    for (size_t i = 0, nights = 0; i < all.runs_count && list->is_whole; i++) {
        const uint64_t length = all.runs[i].end - all.runs[i].begin,
                       room = i < PORTAL_BLOCKS_MAX ? NIGHTS_MAX - nights : 0;
        nights += length;
        list->is_whole = length <= room;
        span.end = list->is_whole ? span.end : all.runs[i].begin + room;
    }
    /* The offer may get more dates before the next fetch. */
    return (struct calendar_nights){
        portal->today, list->is_whole ? amount_max (span.end, portal->today + NIGHTS_MAX) : span.end};
}

/* The closed nights that were firm before, or could be sold now. A named unit shows by itself whether it is free. */
static struct night_set firm_nights (const struct portal *portal, struct night_set closed)
{
    struct service_call *call = portal->call;
    const struct load_view view = {.claims.kinds = CLAIMS_OF_GUESTS, .is_exact = true, .without_overbooking = true};
    if (portal->calendar.has_unit && (portal->head.features & OFFER_HAS_USE) == 0)
        return (struct night_set){0};
    const struct claims stored = claims_load (call, &portal->head, &portal->calendar.calendar);
    struct calendar_nights *runs =
        service_alloc (call, (stored.count + portal->import.blocked_count + NIGHTS_MAX) * sizeof *runs);
    size_t count = 0;
    for (const struct claim *claim = stored.list; claim < stored.list + stored.count; claim++)
        if (claim->is_firm)
            runs[count++] = (struct calendar_nights){claim->nights.begin, claim->nights.end};
    for (size_t i = 0; i < portal->import.blocked_count; i++) /* of cluster version 5 */
        runs[count++] = portal->import.blocked[i];
    const struct night_set known = night_set_of (runs, count);
    runs += count;
    const struct night_set others = night_set_minus (call, closed, known);
    struct load *loads = service_alloc (call, COUNTER_PAGE_BUCKETS * sizeof *loads);
    count = 0;
    for (const struct calendar_nights *run = others.runs; run != NULL && run < others.runs + others.runs_count; run++)
        for (uint64_t at = run->begin; at < run->end; at = load_page_of (at).end) {
            const struct range part = range_common (load_page_of (at), (struct range){at, run->end});
            inventory_load (call, &portal->head, RESOURCE_WHOLE, part, &view, loads);
            for (uint64_t night = part.begin; night < part.end && count < NIGHTS_MAX; night++)
                if (load_left (&loads[night - part.begin]) > 0)
                    runs[count++] = (struct calendar_nights){night, night + 1};
        }
    struct night_set firm = night_set_common (call, closed, night_set_union (call, known, night_set_of (runs, count)));
    firm.runs_count = amount_min (firm.runs_count, PORTAL_BLOCKS_MAX);
    return firm;
}

static void add_set (struct listing *list, enum claim_kind kind, struct night_set set, bool is_firm)
{
    const size_t first = list->claims.count;
    for (size_t i = 0; i < set.runs_count; i++)
        add (list, kind, set.runs[i], (struct range){0});
    for (size_t i = first; i < list->claims.count; i++)
        list->claims.list[i].is_firm = is_firm;
}

static void add_closed (struct listing *list)
{
    struct service_call *call = list->portal->call;
    const struct calendar_import *import = &list->portal->import;
    const struct night_set sets[] = {
        {.runs = import->wanted, .runs_count = import->wanted_count}, import->taken.closures, import->taken.echoes};
    static const enum claim_kind kinds[] = {CLAIM_BLOCK, CLAIM_CLOSURE, CLAIM_ECHO};
    const struct night_set all = night_set_union (call, sets[0], night_set_union (call, sets[1], sets[2]));
    struct calendar_nights span = closed_span (list, all);
    const struct night_set firm = firm_nights (list->portal, night_set_common (call, all, night_set_of (&span, 1)));
    for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++) {
        const struct night_set set = night_set_common (call, sets[k], night_set_of (&span, 1));
        add_set (list, kinds[k], night_set_common (call, set, firm), true);
        add_set (list, kinds[k], night_set_minus (call, set, firm), false);
    }
}

static struct listing list_claims (const struct portal *portal)
{
    const struct calendar_import *import = &portal->import;
    const struct calendar_taken *taken = &import->taken;
    const size_t most = 3 * import->stays_count + import->entries_count + taken->tentative.runs_count +
                        2 * (import->wanted_count + taken->closures.runs_count + taken->echoes.runs_count +
                                3 * (size_t) PORTAL_BLOCKS_MAX);
    struct listing list = {portal,
        {portal->calendar.calendar,
            portal->calendar.has_unit ? (uint32_t) portal->calendar.unit_number : CLAIM_ANY_UNIT, 0,
            service_alloc (portal->call, most * sizeof (struct claim))},
        true, portal_tonight (portal)};
    for (size_t i = 0; i < import->stays_count; i++)
        add_stay (&list, &import->stays[i]);
    if (!portal->calendar.ignore_blocks) {
        add_entries (&list);
        add_closed (&list);
    } else {
        add_far_end (&list);
    }
    return list;
}

/* The past nights of the stored claims, which the new ones lack. */
static struct range past_nights (const struct portal *portal)
{
    const size_t mark = portal->call->arena->used;
    const struct claims stored = claims_load (portal->call, &portal->head, &portal->calendar.calendar);
    struct range past = {portal->today, portal->today};
    for (size_t i = 0; i < stored.count; i++)
        if ((stored.list[i].kind & CLAIMS_OF_BOOKINGS) == 0)
            past.begin = amount_min (past.begin, stored.list[i].nights.begin);
    portal->call->arena->used = mark;
    past.begin = amount_max (past.begin, amount_less (portal->today, NIGHTS_MAX));
    return past;
}

bool portal_claims_follow (struct portal *portal)
{
    struct service_call *call = portal->call;
    const size_t mark = call->arena->used;
    if (!portal->import.converted)
        return portal_blocks_follow (portal, NULL);
    const struct range past = past_nights (portal);
    const uint32_t *before = load_claimed (call, &portal->head, past);
    const struct listing list = list_claims (portal);
    portal_times_store (portal, list.claims);
    const uint32_t *after = load_claimed (call, &portal->head, past);
    for (uint64_t night = past.begin; night < past.end; night++) /* reports still count them as not available */
        for (uint32_t rooms = after[night - past.begin]; rooms < before[night - past.begin]; rooms++)
            supply_keep_block (call, &portal->head.offer, night, night + 1);
    call->arena->used = mark;
    return list.is_whole;
}

/* The claims come first, so that nothing is free in between. */
bool portal_open_to_change (struct service_call *call, const struct calendar *calendar, struct portal *portal)
{
    if (!portal_open (call, calendar, portal))
        return false;
    if (call->rules >= RULES_6 && !portal->import.converted) {
        portal->import.has_converted = portal->import.converted = true;
        (void) portal_claims_follow (portal);
        (void) portal_blocks_follow (portal, NULL);
        portal_store (portal);
    }
    return !call->damaged;
}

/* ---- the recount */

static uint64_t guest_nights (const struct claims *claims, uint64_t from)
{
    uint64_t nights = 0;
    for (const struct claim *claim = claims->list; claim < claims->list + claims->count; claim++)
        nights +=
            claim->kind == CLAIM_GUEST ? amount_less (claim->nights.end, amount_max (claim->nights.begin, from)) : 0;
    return nights;
}

/* The margin allows for a change of the time zone. */
bool portal_claims_are_current (const struct portal *portal)
{
    const struct claims stored = claims_load (portal->call, &portal->head, &portal->calendar.calendar);
    if (!portal->import.converted)
        return stored.count == 0;
    const struct listing expected = list_claims (portal);
    return guest_nights (&stored, portal->today + 2) == guest_nights (&expected.claims, portal->today + 2) &&
           (stored.count == 0 || (portal->head.features & OFFER_HAS_CLAIMS) != 0);
}
