/* What is left of one counter after its sales, its claims, and the units that its heirs have lent: rule 3 of load.h. */
#include "node/services/inventory/units/load.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/units/units_join.h"

#define PAGE COUNTER_PAGE_BUCKETS

/* ---- lent units */

/* Which bookings count. */
struct lending {
    const struct counter_plan *plan;
    const struct claim_view *view;
    const struct id *besides; /* a house whose sales are left out; or NULL */
};

static bool is_house (const struct resource_rival *rival)
{
    return rival->unit == RESOURCE_WHOLE && rival->own_unit < UNITS_MAX && rival->side->former == NULL &&
           offer_is_overnight (&rival->side->head);
}

/* Bits of the nights on which a house is sold, and on which a portal's guest wants it as well. */
struct let_nights {
    uint64_t first;
    uint32_t sold, wanted;
};

static void add_guest (void *argument, const struct claims *owner, const struct claim *claim)
{
    struct let_nights *let = argument;
    (void) owner;
    let->wanted |= (claim->kind & CLAIMS_OF_GUESTS) != 0 ? load_bits (let->first, claim->nights) : 0;
}

static struct let_nights let_nights_of (
    struct service_call *call, const struct offer_head *house, struct range buckets, const struct lending *lending)
{
    struct let_nights let = {buckets.begin};
    struct counter_page page;
    counter_page_load (call, &house->offer, (uint32_t) (buckets.begin / PAGE), &page);
    for (uint64_t at = buckets.begin; at < buckets.end; at++)
        if ((int64_t) page.held[at % PAGE] + page.confirmed[at % PAGE] +
                counter_plan_growth (lending->plan, &house->offer, at) >
            0)
            let.sold |= UINT32_C (1) << at % PAGE;
    if (lending->besides != NULL && id_equal (lending->besides, &house->offer))
        let.sold = 0;
    claims_each (call, house, lending->view, add_guest, &let);
    return let;
}

static void count_let_rooms (struct service_call *call, const struct offer_head *rooms, struct range buckets,
    const struct lending *lending, uint32_t lent[PAGE])
{
    const struct resources *resources = resources_open (call, rooms, NULL);
    struct let_nights *units = service_zero (call, UNITS_MAX * sizeof *units), let = {0};
    const struct resource_side *last = NULL;
    for (const struct resource_rival *rival = resources != NULL ? resources->rivals : NULL; rival != NULL;
         rival = rival->next) {
        if (!is_house (rival))
            continue;
        struct let_nights *unit = &units[rival->own_unit];
        if (rival->side != last)
            let = let_nights_of (call, &rival->side->head, buckets, lending);
        last = rival->side;
        for (uint64_t at = buckets.begin; at < buckets.end; at++)
            lent[at % PAGE] +=
                ((let.sold & ~unit->sold) >> at % PAGE & 1) + ((let.wanted & ~unit->wanted) >> at % PAGE & 1);
        unit->sold |= let.sold;
        unit->wanted |= let.wanted;
    }
}

/* Whether the stay keeps tables for a party that was sold outside this quota. */
static bool is_borrowed (
    struct service_call *call, const struct unit_booking *booking, const struct unit_stay *stay, const struct id *quota)
{
    if (!stay->companion)
        return false;
    const struct offer_head sold = offer_head_of (call, &units_place_of (units_join_lead (booking, stay))->offer);
    return !taken_from (&sold, quota);
}

/* Adds `sign` for each bucket in which the booking borrows tables that draw on the quota. */
static void count_borrowed (struct service_call *call, const struct unit_booking *booking, const struct id *quota,
    struct range buckets, int sign, int64_t counts[PAGE])
{
    for (const struct unit_stay *stay = booking->stays; stay != NULL && stay < booking->stays + booking->stays_count;
         stay++) {
        const struct offer_head lender = offer_head_of (call, &stay->offer);
        const struct range common = range_common (buckets, (struct range){stay->begin, stay->end});
        if (id_equal (&lender.quota, quota) && is_borrowed (call, booking, stay, quota))
            for (uint64_t at = common.begin; at < common.end; at++)
                counts[at % PAGE] += sign;
    }
}

uint32_t load_lent_bits (
    struct service_call *call, const struct offer_head *tables, uint32_t unit, struct range buckets)
{
    struct units_occupant row;
    uint32_t bits = 0;
    for (uint64_t from = buckets.begin, mark = call->arena->used;
         units_occupant_next (call, &tables->offer, unit, from, &row) && row.begin < buckets.end;
         from = row.end, call->arena->used = mark) {
        struct unit_booking booking = {0};
        if ((row.flags & UNITS_FLAG_FIXED) != 0 && row.units.numbers[0] == unit)
            units_booking_load (call, &row.reservation, &booking);
        for (const struct unit_stay *stay = booking.stays; stay != NULL && stay < booking.stays + booking.stays_count;
             stay++)
            if (stay->end == row.end && units_stay_is_in (stay, &tables->offer, unit) &&
                is_borrowed (call, &booking, stay, &tables->quota))
                bits |= load_bits (buckets.begin, range_common (buckets, (struct range){row.begin, row.end}));
    }
    return bits;
}

static void count_lent_tables (
    struct service_call *call, const struct offer_head *tables, struct range buckets, uint32_t lent[PAGE])
{
    struct units_layout layout;
    units_layout_load (call, &tables->offer, 0, &layout);
    for (uint32_t unit = 0; unit < layout.count; unit++)
        for (uint32_t bits = load_lent_bits (call, tables, unit, buckets); bits != 0; bits &= bits - 1)
            lent[__builtin_ctz (bits)]++;
}

static bool may_lend (struct service_call *call, const struct id *provider)
{
    const struct key users = key_entity (TABLE_RESOURCE_USERS, provider),
                     combinations = key_entity (TABLE_COMBINATIONS, provider);
    return service_exists (call, &users) || service_exists (call, &combinations);
}

static void count_lent (struct service_call *call, const struct offer_head *quota, struct range buckets,
    const struct lending *lending, uint32_t lent[PAGE])
{
    const size_t begin = call->arena->used;
    const struct quota_link *link =
        may_lend (call, &quota->provider) ? taken_quota_links (call, &quota->provider) : NULL;
    for (const size_t mark = call->arena->used; link != NULL; link = link->next, call->arena->used = mark) {
        if (!id_equal (&link->quota, &quota->offer))
            continue;
        const struct offer_head heir = offer_head_of (call, &link->offer);
        if ((heir.features & OFFER_HAS_UNITS) == 0 || !taken_same_buckets (&heir, quota))
            continue;
        if (offer_is_overnight (&heir))
            count_let_rooms (call, &heir, buckets, lending, lent);
        else if (units_are_tables (&heir))
            count_lent_tables (call, &heir, buckets, lent);
    }
    call->arena->used = begin;
}

static bool lends (struct service_call *call, const struct offer_head *head)
{
    if ((head->features & OFFER_HAS_UNITS) == 0)
        return false;
    if (units_are_tables (head))
        return units_tables_span_offers (call, head);
    const struct resources *resources = offer_is_overnight (head) ? resources_open (call, head, NULL) : NULL;
    const struct resource_rival *rival = resources != NULL ? resources->rivals : NULL;
    while (rival != NULL && !is_house (rival))
        rival = rival->next;
    return rival != NULL;
}

const struct quota_link *load_lenders (struct service_call *call, const struct id *provider)
{
    struct quota_link *lenders = NULL;
    if (!may_lend (call, provider) && !claims_exist (call, provider))
        return NULL;
    for (const struct quota_link *link = taken_quota_links (call, provider); link != NULL; link = link->next) {
        const size_t mark = call->arena->used;
        const struct offer_head head = offer_head_of (call, &link->offer);
        const bool counts = (head.features & OFFER_HAS_CLAIMS) != 0 || lends (call, &head);
        call->arena->used = mark;
        if (counts)
            lenders = service_clone (call, &(struct quota_link){lenders, link->offer, link->quota}, 1, 0, sizeof *link);
    }
    return lenders;
}

/* ---- one counter */

static void count_sales (const struct offer_head *head, const struct counter_page *page, struct range buckets,
    const struct load_view *view, struct load *loads)
{
    for (uint64_t at = buckets.begin; at < buckets.end; at++) {
        const unsigned i = at % PAGE;
        const int64_t sold = (int64_t) page->held[i] + counter_page_confirmed (page, i);
        loads[i] = (struct load){.sold = (uint32_t) sold,
            .stock_left =
                counter_page_total (page, head, i) - sold - (view->without_overbooking ? head->overbooking : 0),
            .quota_left = LOAD_UNLIMITED,
            .units_left = LOAD_UNLIMITED,
            .is_counted = true};
    }
}

/* A house can always be let alone, even if it has more rooms than their quota. */
static void count_others (struct service_call *call, const struct offer_head *head, struct range buckets,
    const struct load_view *view, const struct lending *lending, struct load *loads)
{
    const size_t mark = call->arena->used;
    struct load_survey survey = {0};
    uint32_t lent[PAGE] = {0};
    if (head->bucket_kind == BUCKET_KIND_NIGHT && claims_exist (call, &head->provider))
        load_survey (call, head, load_open_resources (call, head, view), buckets, &view->claims, &survey);
    if ((head->features & OFFER_HAS_LOOSE_QUOTA) != 0)
        count_lent (call, head, buckets, lending, lent);
    const struct taken_family *family = taken_family_open (call, head, lending->plan);
    for (uint64_t at = buckets.begin; at < buckets.end; at++) {
        const unsigned i = at % PAGE;
        struct load *load = &loads[i];
        const int64_t spare = load->stock_left - (view->without_overbooking ? 0 : head->overbooking);
        const int64_t claims = (int64_t) survey.guests[i] + survey.blocks[i],
                      others = claims + (int64_t) amount_min (lent[i], (uint64_t) (load->stock_left + load->sold));
        load->claimed = (uint32_t) (claims < spare ? claims : spare > 0 ? spare : 0);
        load->stock_left -= others;
        if (family != NULL) /* which has the plan's growth in this counter too */
            load->quota_left = taken_family_left (family, at) + counter_plan_growth (lending->plan, &head->offer, at);
        load->is_counted = others == 0 && load->quota_left >= load->stock_left;
    }
    call->arena->used = mark;
}

static bool is_room_on (const struct resource_rival *rival, const struct id *quota)
{
    return rival->unit < UNITS_MAX && rival->side->former == NULL && offer_is_overnight (&rival->side->head) &&
           !id_is_zero (quota) && id_equal (&rival->side->head.quota, quota);
}

/* The rooms that a house takes of one quota, whatever their types. `first` is the first of them. */
static void limit_by_rooms (const struct resources *resources, const struct resource_rival *first, struct range buckets,
    const struct load_view *view, const struct counter_plan *plan, struct load *loads)
{
    struct service_call *call = resources->call;
    const struct offer_head quota = offer_head_of (call, &first->side->head.quota);
    struct counter_page page;
    struct load theirs[PAGE];
    int64_t rooms = 0;
    for (const struct resource_rival *rival = first; rival != NULL; rival = rival->next)
        rooms += is_room_on (rival, &quota.offer);
    if ((quota.features & OFFER_HAS_LOOSE_QUOTA) == 0 || !taken_same_buckets (&quota, &first->side->head))
        return;
    counter_page_load (call, &quota.offer, (uint32_t) (buckets.begin / PAGE), &page);
    count_sales (&quota, &page, buckets, view, theirs);
    count_others (
        call, &quota, buckets, view, &(struct lending){plan, &view->claims, &resources->own.head.offer}, theirs);
    for (uint64_t at = buckets.begin; at < buckets.end; at++) {
        const unsigned i = at % PAGE;
        const int64_t all = amount_less (
                          counter_page_total (&page, &quota, i), view->without_overbooking ? quota.overbooking : 0),
                      left = theirs[i].stock_left - counter_plan_growth (plan, &quota.offer, at);
        if (left < (rooms < all ? rooms : all) && (loads[i].sold == 0 || view->is_exact)) {
            loads[i].quota_left = loads[i].sold > 0 ? -1 : 0;
            loads[i].is_counted = false;
        }
    }
}

static void limit_house (struct service_call *call, const struct offer_head *house, struct range buckets,
    const struct load_view *view, const struct counter_plan *plan, struct load *loads)
{
    const size_t mark = call->arena->used;
    const struct resources *resources = resources_open (call, house, NULL);
    for (const struct resource_rival *rival = resources != NULL ? resources->rivals : NULL; rival != NULL;
         rival = rival->next) {
        const struct resource_rival *first = resources->rivals;
        while (first != rival && !is_room_on (first, &rival->side->head.quota))
            first = first->next;
        if (first == rival && is_room_on (rival, &rival->side->head.quota))
            limit_by_rooms (resources, rival, buckets, view, plan, loads);
    }
    call->arena->used = mark;
}

void load_stock (struct service_call *call, const struct offer_head *head, const struct counter_page *page,
    struct range buckets, const struct load_view *view, const struct counter_plan *plan, struct load *loads)
{
    count_sales (head, page, buckets, view, loads);
    if ((head->features & (OFFER_HAS_CLAIMS | OFFER_HAS_LOOSE_QUOTA)) != 0)
        count_others (call, head, buckets, view, &(struct lending){plan, &view->claims}, loads);
    if ((head->features & OFFER_HAS_USE) != 0 && offer_is_overnight (head))
        limit_house (call, head, buckets, view, plan, loads);
}

bool load_capacity_fits (struct service_call *call, const struct offer_head *after, struct range own, uint32_t capacity,
    struct counter_shortage *shortage)
{
    const struct load_view view = {.claims.kinds = CLAIMS_OF_GUESTS, .is_exact = true, .without_quota = true};
    const struct offer_head before = offer_head_of (call, &after->offer);
    if ((before.features & (OFFER_HAS_CLAIMS | OFFER_HAS_LOOSE_QUOTA)) == 0 || calendar_bucket_s (&before) == 0 ||
        calendar_bucket_s (&before) != calendar_bucket_s (after) || call->rules < RULES_6)
        return true;
    const uint64_t now = amount_max (calendar_bucket (call, &before, call->time_ms), before.first);
    const struct range all =
        range_common (own.begin < own.end ? own : (struct range){now, now + COUNTER_SET_BUCKETS_MAX},
            (struct range){now, before.last + UINT64_C (1)});
    for (uint64_t at = all.begin; at < all.end; at = load_page_of (at).end) {
        const struct range part = range_common (all, load_page_of (at));
        struct counter_page page, changed;
        struct load loads[PAGE];
        counter_page_load (call, &before.offer, (uint32_t) (at / PAGE), &page);
        load_stock (call, &before, &page, part, &view, NULL, loads);
        changed = page;
        for (uint64_t bucket = part.begin; bucket < part.end; bucket++) {
            const unsigned i = bucket % PAGE;
            changed.mask |= (uint32_t) (own.begin < own.end) << i;
            changed.capacity[i] = own.begin < own.end ? capacity : page.capacity[i];
            const int64_t had = counter_page_total (&page, &before, i), has = counter_page_total (&changed, after, i);
            *shortage = (struct counter_shortage){.verdict = COUNTER_SOLD_OUT,
                .offer = after->offer,
                .bucket = (uint32_t) bucket,
                .limit = (uint32_t) (had - loads[i].stock_left)};
            if (has < had && had - loads[i].stock_left > has)
                return false;
        }
    }
    return true;
}

/* ---- borrowing tables */

/* Adds what the edit's own parties take of the quota, unless the counters have that already. */
static void count_parties (const struct units_change *change, const struct unit_booking *booking,
    const struct id *quota, struct range buckets, int sign, int64_t counts[PAGE])
{
    for (const struct unit_stay *stay = booking->stays; stay != NULL && stay < booking->stays + booking->stays_count;
         stay++) {
        const struct offer_head head = offer_head_of (change->call, &units_place_of (stay)->offer);
        const struct range common = range_common (buckets, (struct range){stay->begin, stay->end});
        for (uint64_t at = common.begin; at < common.end && !change->is_counted && !stay->companion; at++)
            counts[at % PAGE] += taken_from (&head, quota) ? sign : 0;
    }
}

/* The first bucket in which the quota has no room for what the change borrows anew, or the end of these. */
static uint64_t first_short (struct units_change *change, const struct offer_head *quota, struct range buckets)
{
    struct service_call *call = change->call;
    const struct load_view view = load_view_of (call);
    int64_t borrowed[PAGE] = {0}, parties[PAGE] = {0};
    struct counter_page page;
    struct load loads[PAGE];
    for (const struct units_edit *edit = change->edits; edit != NULL && edit < change->edits + change->edits_count;
         edit++)
        for (int sign = -1; sign <= 1; sign += 2) {
            count_borrowed (call, sign < 0 ? &edit->before : &edit->after, &quota->offer, buckets, sign, borrowed);
            count_parties (change, sign < 0 ? &edit->before : &edit->after, &quota->offer, buckets, sign, parties);
        }
    counter_page_load (call, &quota->offer, (uint32_t) (buckets.begin / PAGE), &page);
    load_stock (call, quota, &page, buckets, &view, NULL, loads);
    for (uint64_t at = buckets.begin; at < buckets.end; at++)
        if (borrowed[at % PAGE] > 0 && borrowed[at % PAGE] + parties[at % PAGE] > loads[at % PAGE].stock_left)
            return at;
    return buckets.end;
}

static void check_companion (struct units_change *change, const struct unit_stay *stay)
{
    const struct offer_head lender = offer_head_of (change->call, &stay->offer);
    const struct offer_head quota = id_is_zero (&lender.quota) ? lender : offer_head_of (change->call, &lender.quota);
    if (id_is_zero (&lender.quota) || (quota.features & OFFER_HAS_LOOSE_QUOTA) == 0 ||
        !taken_same_buckets (&lender, &quota))
        return;
    for (uint64_t at = stay->begin; at < stay->end && change->problem.verdict == UNITS_FITS;
         at = load_page_of (at).end) {
        const struct range buckets = range_common (load_page_of (at), (struct range){at, stay->end});
        const uint64_t bucket = first_short (change, &quota, buckets);
        if (bucket < buckets.end)
            change->problem =
                (struct units_problem){.verdict = UNITS_NONE_FREE, .offer = stay->offer, .bucket = bucket};
    }
}

bool load_borrowed_tables_fit (struct units_change *change)
{
    for (const struct units_edit *edit = change->edits; edit != NULL && edit < change->edits + change->edits_count;
         edit++)
        for (size_t i = 0; i < edit->after.stays_count; i++)
            if (edit->after.stays[i].companion)
                check_companion (change, &edit->after.stays[i]);
    return change->problem.verdict == UNITS_FITS;
}
