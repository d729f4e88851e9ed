/* What rivals and claims take of an offer's named units, and which of its claims count: rules 1 and 2 of load.h.
 *
 * Whether a rival's claim counts depends on that rival's own survey. That one looks no further, so two offers that block
 * each other's nights both count. */
#include "node/services/inventory/units/load.h"

#include "node/services/base/amount.h"

#define PAGE COUNTER_PAGE_BUCKETS
#define UNIT_WORK 40
#define REACH_DAYS 4 /* of buffers, and of hours that end on the next day */

struct surveyor {
    struct service_call *call;
    const struct offer_head *head;
    const struct claim_view *view;
    struct range buckets;
    struct load_survey *survey;
    struct units_layout layout;
    uint32_t *asked;       /* bits of each unit: it has a claim by rule 2 */
    uint32_t blocks[PAGE]; /* such claims that name no unit */
    uint32_t firm;         /* bits: some claim by rule 2 is known to repeat no booking */
    struct {               /* the calendar whose claims are being added up */
        struct id id;
        uint32_t unit, blocked, guests[PAGE];
    } calendar;
};

static uint32_t bit (uint64_t bucket)
{
    return UINT32_C (1) << bucket % PAGE;
}

static uint32_t bits_of (struct range buckets, const bool *taken)
{
    uint32_t bits = 0;
    for (uint64_t at = buckets.begin; at < buckets.end; at++)
        bits |= taken[at - buckets.begin] ? bit (at) : 0;
    return bits;
}

static void add_bits (uint32_t counts[PAGE], uint32_t bits)
{
    for (; bits != 0; bits &= bits - 1)
        counts[__builtin_ctz (bits)]++;
}

static bool is_live (const struct surveyor *self, uint32_t unit)
{
    return unit < self->layout.count && !self->layout.specs[unit].removed;
}

static uint32_t used_bits (const struct load_survey *survey, uint32_t unit)
{
    return survey->occupied[unit] | survey->lent[unit] | survey->claimed[unit];
}

/* ---- stays and rivals */

static void load_occupied (const struct surveyor *self)
{
    const struct key key =
        units_unit_key (TABLE_UNIT_PAGE, &self->head->offer, (uint32_t) (self->buckets.begin / PAGE));
    struct bytes stored;
    if (self->layout.count > 0 && state_get (self->call->state, key_of (&key), &stored))
        for (size_t unit = 0; unit < self->layout.count && unit < stored.len / 4; unit++)
            self->survey->occupied[unit] = bytes_get_u32 (stored.data + 4 * unit);
}

static void add_rivals (const struct surveyor *self, const struct resources *resources, uint32_t unit)
{
    struct load_survey *survey = self->survey;
    bool sold[PAGE] = {false}, claimed[PAGE] = {false};
    resources_mark (resources, unit, self->buckets, sold);
    resources_mark_guests (resources, unit, self->buckets, claimed);
    const uint32_t sales = bits_of (self->buckets, sold), guests = bits_of (self->buckets, claimed);
    survey->by_rivals |= sales | guests;
    if (unit == RESOURCE_WHOLE) {
        survey->taken = sales | guests;
        return;
    }
    add_bits (survey->floating, guests & (survey->occupied[unit] | sales));
    survey->lent[unit] = sales | guests;
}

static void begin_survey (struct surveyor *self, const struct resources *resources)
{
    struct load_survey *survey = self->survey;
    if ((self->head->features & OFFER_HAS_UNITS) != 0)
        units_layout_load (self->call, &self->head->offer, 0, &self->layout);
    const size_t units = self->layout.count;
    uint32_t *bits = service_zero (self->call, 4 * units * sizeof *bits);
    *survey = (struct load_survey){.units = units, .occupied = bits, .lent = bits + units, .claimed = bits + 2 * units};
    self->asked = bits + 3 * units;
    meter_charge (UNIT_WORK * (1 + units / 4));
    load_occupied (self);
    if (resources != NULL)
        add_rivals (self, resources, RESOURCE_WHOLE);
    for (uint32_t unit = 0; resources != NULL && unit < units; unit++)
        if (is_live (self, unit))
            add_rivals (self, resources, unit);
}

/* ---- the offer's own claims */

/* A calendar of one room has one guest at a time. Its blocks count only where it has none. */
static void close_calendar (struct surveyor *self)
{
    struct load_survey *survey = self->survey;
    const uint32_t unit = self->calendar.unit;
    uint32_t with_guests = 0;
    for (unsigned i = 0; i < PAGE; i++) {
        const uint32_t guests = self->calendar.guests[i];
        with_guests |= guests > 0 ? bit (i) : 0;
        survey->guests[i] += is_live (self, unit) ? guests > 0 : guests;
        survey->floating[i] += is_live (self, unit) ? guests > 0 && (used_bits (survey, unit) & bit (i)) != 0 : guests;
    }
    if (is_live (self, unit)) {
        survey->claimed[unit] |= with_guests;
        self->asked[unit] |= self->calendar.blocked;
    } else if (unit == CLAIM_ANY_UNIT) {
        add_bits (self->blocks, self->calendar.blocked & ~with_guests);
    }
    memset (&self->calendar, 0, sizeof self->calendar);
}

/* The further days whose hours or buffers the times of an event reach into. A portal's guest yields only to bookings. */
static uint32_t reached_bits (const struct surveyor *self, const struct claim *event)
{
    const struct range near = {amount_less (event->nights.begin, REACH_DAYS), event->nights.end + REACH_DAYS};
    if (event->seconds.end == 0 || (self->view->kinds & CLAIM_CLOSURE) == 0 || !range_overlaps (near, self->buckets))
        return 0;
    return load_bits (self->buckets.begin,
               range_common (self->buckets, resource_days_during (self->call, self->head, event->seconds))) &
           ~load_bits (self->buckets.begin, event->nights);
}

static void add_claim (void *argument, const struct claims *owner, const struct claim *claim)
{
    struct surveyor *self = argument;
    const uint32_t bits = claim->kind == CLAIM_TIMES
                              ? 0
                              : load_bits (self->buckets.begin, range_common (claim->nights, self->buckets)),
                   reached = reached_bits (self, claim);
    if ((bits | reached) == 0)
        return;
    if (!id_equal (&owner->calendar, &self->calendar.id) || owner->unit != self->calendar.unit)
        close_calendar (self);
    self->calendar.id = owner->calendar;
    self->calendar.unit = owner->unit;
    self->calendar.blocked |= reached;
    self->firm |= claim->is_firm ? bits : 0;
    if ((claim->kind & CLAIMS_OF_GUESTS) != 0)
        add_bits (self->calendar.guests, bits);
    else
        self->calendar.blocked |= bits;
}

/* Gives the claims of rule 2 what could still be sold, the named units first. */
static void grant_blocks (struct surveyor *self, bool has_units)
{
    struct load_survey *survey = self->survey;
    struct counter_page page;
    counter_page_load (self->call, &self->head->offer, (uint32_t) (self->buckets.begin / PAGE), &page);
    for (uint64_t at = self->buckets.begin; at < self->buckets.end; at++) {
        const unsigned i = at % PAGE;
        const uint64_t overbooking = self->head->overbooking, total = counter_page_total (&page, self->head, i);
        const bool is_firm = (self->firm & bit (i)) != 0;
        uint64_t spare =
            amount_less (total, (uint64_t) page.held[i] + counter_page_confirmed (&page, i) + survey->guests[i]);
        if (has_units)
            spare = amount_min (spare, amount_less (survey->free[i] + overbooking, survey->floating[i]));
        if ((survey->taken & bit (i)) != 0 && !(is_firm && offer_is_overnight (self->head)))
            continue;
        for (uint32_t unit = 0; unit < survey->units && survey->blocks[i] < spare && survey->free[i] > 0; unit++)
            if ((self->asked[unit] & ~used_bits (survey, unit) & bit (i)) != 0) {
                survey->claimed[unit] |= bit (i);
                self->firm |= bit (i);
                survey->free[i]--;
                survey->blocks[i]++;
            }
        spare = is_firm ? amount_min (spare, amount_less (total, overbooking)) : amount_less (spare, overbooking);
        const uint32_t unnamed = (uint32_t) amount_min (self->blocks[i], amount_less (spare, survey->blocks[i]));
        survey->blocks[i] += unnamed;
        survey->floating[i] += unnamed;
    }
}

static void finish_survey (struct surveyor *self)
{
    struct load_survey *survey = self->survey;
    const uint32_t wanted = load_bits (self->buckets.begin, self->buckets);
    uint32_t asked = 0;
    bool has_units = false;
    if ((self->head->features & OFFER_HAS_CLAIMS) != 0 && self->head->bucket_kind == BUCKET_KIND_NIGHT) {
        claims_each (self->call, self->head, self->view, add_claim, self);
        close_calendar (self);
    }
    for (uint32_t unit = 0; unit < survey->units; unit++) {
        has_units = has_units || is_live (self, unit);
        asked |= self->asked[unit];
        add_bits (survey->free, is_live (self, unit) ? wanted & ~(used_bits (survey, unit) | survey->taken) : 0);
    }
    for (unsigned i = 0; i < PAGE; i++)
        asked |= self->blocks[i];
    if (asked != 0)
        grant_blocks (self, has_units);
}

/* ---- the claims of other offers */

static struct resources *open_rivals (
    struct service_call *call, const struct offer_head *head, const struct claim_view *view)
{
    return load_open_resources (call, head, &(struct load_view){.claims = *view, .is_exact = true});
}

static bool draws_on (struct service_call *call, const struct offer_head *heir, const struct id *quota)
{
    struct offer_head line[TAKEN_LINE_MAX];
    for (size_t i = 1, count = taken_line (call, heir, line); i < count; i++)
        if (id_equal (&line[i].offer, quota))
            return true;
    return false;
}

/* The claims on offers that draw on this one name none of its units. */
static void add_heirs (struct surveyor *self)
{
    struct service_call *call = self->call;
    const size_t begin = call->arena->used;
    if ((self->head->features & OFFER_HAS_LOOSE_QUOTA) == 0 || self->head->bucket_kind != BUCKET_KIND_NIGHT ||
        (self->view->kinds & ~CLAIM_TIMES) == 0 || !claims_exist (call, &self->head->provider))
        return;
    const struct quota_link *link = taken_quota_links (call, &self->head->provider);
    for (const size_t mark = call->arena->used; link != NULL; link = link->next, call->arena->used = mark) {
        const struct offer_head head = offer_head_of (call, &link->offer);
        struct load_survey theirs;
        struct surveyor heir = {call, &head, self->view, self->buckets, &theirs};
        if ((head.features & OFFER_HAS_CLAIMS) == 0 || !draws_on (call, &head, &self->head->offer))
            continue;
        begin_survey (&heir, open_rivals (call, &head, self->view));
        finish_survey (&heir);
        self->firm |= heir.firm;
        for (unsigned i = 0; i < PAGE; i++) {
            self->survey->guests[i] += theirs.guests[i];
            self->survey->floating[i] += theirs.guests[i];
            self->blocks[i] += theirs.blocks[i];
        }
    }
    call->arena->used = begin;
}

/* The nights on which claims take this unit of the rival, or some of it. One without a unit may mean any of them. */
static uint32_t claimed_bits (const struct load_survey *theirs, uint32_t unit)
{
    uint32_t bits = unit < theirs->units ? theirs->claimed[unit] : 0;
    for (unsigned i = 0; i < PAGE; i++)
        bits |= (unit == RESOURCE_WHOLE ? theirs->blocks[i] : theirs->floating[i]) > 0 ? bit (i) : 0;
    return bits;
}

/* Is told of own buckets that a rival's claim takes of one unit, or of the whole offer. */
typedef void claimed_visit (void *argument, uint32_t unit, struct range buckets);

/* `first` begins the rivals that have its side. */
static void visit_side (const struct resources *resources, const struct resource_rival *first, struct range buckets,
    claimed_visit *visit, void *argument)
{
    struct service_call *call = resources->call;
    const struct resource_side *side = first->side;
    const struct range nights = resources_overlapped (resources, &resources->own, buckets, side);
    const size_t begin = call->arena->used;
    struct resources *rivals = open_rivals (call, &side->head, &resources->claims);
    for (uint64_t at = nights.begin, mark = call->arena->used; at < nights.end;
         at = load_page_of (at).end, call->arena->used = mark) {
        struct load_survey theirs;
        struct surveyor other = {
            call, &side->head, &resources->claims, range_common (nights, load_page_of (at)), &theirs};
        begin_survey (&other, rivals);
        add_heirs (&other);
        finish_survey (&other);
        for (const struct resource_rival *rival = first; rival != NULL && rival->side == side; rival = rival->next)
            for (uint32_t bits = claimed_bits (&theirs, rival->unit); bits != 0; bits &= bits - 1) {
                const uint64_t night = load_page_of (at).begin + (unsigned) __builtin_ctz (bits);
                visit (argument, rival->own_unit,
                    range_common (buckets,
                        resources_overlapped (resources, side, (struct range){night, night + 1}, &resources->own)));
            }
    }
    call->arena->used = begin;
}

/* What resources_mark_guests cannot tell: the rivals' claims by rule 2, and their guests who need another room. `unit`
 * may be RESOURCE_EACH, for all units and the whole offer. */
static void visit_claimed (
    const struct resources *resources, uint32_t unit, struct range buckets, claimed_visit *visit, void *argument)
{
    const struct resource_side *last = NULL;
    if ((resources->claims.kinds & ~CLAIM_TIMES) == 0 || !claims_exist (resources->call, &resources->own.head.provider))
        return;
    for (const struct resource_rival *rival = resources->rivals; rival != NULL; rival = rival->next) {
        const struct offer_head *head = &rival->side->head;
        if (rival->side == last || (unit != RESOURCE_EACH && rival->own_unit != unit) ||
            head->bucket_kind != BUCKET_KIND_NIGHT || rival->side->former != NULL ||
            taken_by_both (head, &resources->own.head) != NULL ||
            (rival->unit == RESOURCE_WHOLE && (head->features & OFFER_HAS_CLAIMS) == 0))
            continue;
        visit_side (resources, rival, buckets, visit, argument);
        last = rival->side;
    }
}

static void lend_claimed (void *argument, uint32_t unit, struct range buckets)
{
    const struct surveyor *self = argument;
    const uint32_t bits = load_bits (self->buckets.begin, buckets);
    self->survey->by_rivals |= bits;
    if (unit == RESOURCE_WHOLE)
        self->survey->taken |= bits;
    else if (is_live (self, unit))
        self->survey->lent[unit] |= bits;
}

void load_survey (struct service_call *call, const struct offer_head *head, const struct resources *resources,
    struct range buckets, const struct claim_view *view, struct load_survey *survey)
{
    struct surveyor self = {call, head, view, buckets, survey};
    begin_survey (&self, resources);
    if (resources != NULL)
        visit_claimed (resources, RESOURCE_EACH, buckets, lend_claimed, &self);
    add_heirs (&self);
    finish_survey (&self);
}

struct marks {
    uint32_t unit;
    uint64_t first;
    bool *taken;
};

static void mark_claimed (void *argument, uint32_t unit, struct range buckets)
{
    const struct marks *marks = argument;
    for (uint64_t at = buckets.begin; unit == marks->unit && at < buckets.end; at++)
        marks->taken[at - marks->first] = true;
}

void load_mark (const struct resources *resources, uint32_t unit, struct range buckets, bool *taken)
{
    resources_mark (resources, unit, buckets, taken);
    resources_mark_guests (resources, unit, buckets, taken);
    if (buckets.begin < buckets.end)
        visit_claimed (resources, unit, buckets, mark_claimed, &(struct marks){unit, buckets.begin, taken});
}

struct resources *load_open_resources (
    struct service_call *call, const struct offer_head *head, const struct load_view *view)
{
    struct resources *resources = resources_open (call, head, NULL);
    if (resources != NULL) {
        resources->claims = view->claims;
        resources->is_exact = view->is_exact;
        resources->demand = view->besides;
    }
    return resources;
}
