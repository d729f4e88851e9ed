#include "node/services/inventory/gate/final_check.h"

#include "node/services/base/item.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/assert.h"

#define PAGE COUNTER_PAGE_BUCKETS
#define PAGE_KEY_BYTES (1 + ID_SIZE + 4)

struct counter_note {
    struct counter_note *next;
    struct id offer;
    uint32_t page;
    uint32_t blocked; /* bits: more units are blocked */
    int32_t sold[PAGE];
};

struct unit_note {
    struct unit_note *next;
    struct id offer;
    uint32_t page, unit;
    uint32_t before, after; /* bits: it is occupied */
};

/* A party that is checked in to a unit. */
struct party_note {
    struct party_note *next;
    struct id offer, reservation;
    uint32_t unit;
    bool is_new; /* the command has put it there */
};

bool final_check_applies (uint32_t method)
{
    static const uint32_t exempt[] = {METHOD_NUMBER_RESERVE_CANCEL, METHOD_NUMBER_RESERVE_RELEASE,
        METHOD_NUMBER_RESERVE_CHECK_OUT, METHOD_NUMBER_RESERVE_NO_SHOW, METHOD_NUMBER_TXN_FOLLOW,
        METHOD_NUMBER_TXN_SETTLE, METHOD_NUMBER_CATALOG_DELETE_PROVIDER, METHOD_NUMBER_CALENDAR_DISMISS,
        METHOD_NUMBER_CALENDAR_UPDATE, METHOD_NUMBER_CALENDAR_REMOVE};
    for (size_t i = 0; i < sizeof exempt / sizeof *exempt; i++)
        if (method == exempt[i])
            return false;
    return !PLANTED (SLOT_SOLD_TWICE);
}

/* ---- watching */

static void *new_note (struct final_check *self, size_t size)
{
    struct arena *arena = self->arena;
    maitre_assert (arena->size - arena->used >= size + ARENA_ALIGNMENT);
    arena->size -= size;
    arena->size -= (uintptr_t) (arena->base + arena->size) % ARENA_ALIGNMENT;
    return memset (arena->base + arena->size, 0, size);
}

static struct counter_note *counter_note_of (const struct final_check *self, const struct id *offer, uint32_t page)
{
    struct counter_note *note = self->counters;
    while (note != NULL && (note->page != page || !id_equal (&note->offer, offer)))
        note = note->next;
    return note;
}

static unsigned blocked_in (const struct counter_view *view, unsigned i)
{
    return view->named != NULL ? bytes_get_u16 (view->named + 4 * (size_t) i) : 0;
}

static void note_counter (
    struct final_check *self, const struct id *offer, uint32_t page, struct bytes old, struct bytes new)
{
    struct counter_view before = {0}, after = {0};
    struct counter_note *note = NULL;
    if ((old.len > 0 && !counter_view_open (old, &before)) || (new.len > 0 && !counter_view_open (new, &after)))
        return; /* whoever has read it reports the corruption */
    const bool is_plain = before.named == NULL && after.named == NULL;
    for (unsigned i = 0, end = !is_plain ? PAGE : before.n > after.n ? before.n : after.n; i < end; i++) {
        if (is_plain && i < before.n && i < after.n &&
            memcmp (before.units + 8 * (size_t) i, after.units + 8 * (size_t) i, 8) == 0)
            continue;
        const int64_t sold = (int64_t) counter_view_used (&after, i) - (int64_t) counter_view_used (&before, i);
        const bool blocks = blocked_in (&after, i) > blocked_in (&before, i);
        if (sold == 0 && !blocks)
            continue;
        if (note == NULL && (note = counter_note_of (self, offer, page)) == NULL) {
            note = new_note (self, sizeof *note);
            *note = (struct counter_note){self->counters, *offer, page};
            self->counters = note;
        }
        note->sold[i] += (int32_t) sold;
        note->blocked |= (uint32_t) blocks << i;
    }
}

static uint32_t unit_bits (struct bytes page, size_t unit)
{
    return unit < page.len / 4 ? bytes_get_u32 (page.data + 4 * unit) : 0;
}

static void note_units (
    struct final_check *self, const struct id *offer, uint32_t page, struct bytes old, struct bytes new)
{
    struct unit_note *const known = self->units;
    for (uint32_t unit = 0; unit < old.len / 4 || unit < new.len / 4; unit++) {
        struct unit_note *note = known;
        if (unit_bits (old, unit) == unit_bits (new, unit))
            continue;
        while (note != NULL && (note->unit != unit || note->page != page || !id_equal (&note->offer, offer)))
            note = note->next;
        if (note == NULL) {
            note = new_note (self, sizeof *note);
            *note = (struct unit_note){self->units, *offer, page, unit, unit_bits (old, unit)};
            self->units = note;
        }
        note->after = unit_bits (new, unit);
    }
}

static struct party_note *party_note_of (
    const struct final_check *self, const struct id *offer, uint32_t unit, const struct id *reservation)
{
    struct party_note *note = self->parties;
    while (note != NULL &&
           (note->unit != unit || !id_equal (&note->reservation, reservation) || !id_equal (&note->offer, offer)))
        note = note->next;
    return note;
}

static void note_party (struct final_check *self, struct bytes key, struct bytes value, bool is_new)
{
    struct units_occupant party;
    struct id offer;
    if (!units_occupant_parse (key, value, &party) || (party.flags & UNITS_FLAG_ARRIVED) == 0 ||
        !key_read_id (key, 1, &offer))
        return;
    struct party_note *note = party_note_of (self, &offer, party.units.numbers[0], &party.reservation);
    if (note == NULL) {
        note = new_note (self, sizeof *note);
        *note = (struct party_note){self->parties, offer, party.reservation, party.units.numbers[0], true};
        self->parties = note;
    }
    note->is_new = note->is_new && is_new;
}

/* A row that is written for a guest who has not arrived needs no look at the old one. */
static void note_occupant (struct final_check *self, struct bytes key, struct bytes value)
{
    struct bytes old;
    note_party (self, key, value, true);
    if ((value.len == 0 || self->parties != NULL) && state_get (self->below, key, &old))
        note_party (self, key, old, false);
}

/* The board itself keeps a unit's stays apart, so its bitmaps matter only where others take units too, or count them. */
static bool shares_units (const struct final_check *self, const struct id *offer)
{
    struct service_call reader = {.state = self->below};
    const struct offer_head head = offer_head_of (&reader, offer);
    const struct key users = key_entity (TABLE_RESOURCE_USERS, &head.provider);
    return (head.kind == OFFER_KIND_TABLE && !id_is_zero (&head.quota)) || service_exists (&reader, &users);
}

static void note_write (struct final_check *self, struct bytes key, struct bytes value)
{
    const uint8_t table = key.data[0];
    struct bytes old;
    struct id offer;
    self->adds_unassigned = self->adds_unassigned || table == TABLE_UNIT_UNASSIGNED;
    if (table == TABLE_UNIT_OCCUPANT)
        note_occupant (self, key, value);
    if ((table != TABLE_COUNTER && table != TABLE_UNIT_PAGE) || key.len != PAGE_KEY_BYTES ||
        !key_read_id (key, 1, &offer) || (table == TABLE_UNIT_PAGE && !shares_units (self, &offer)))
        return;
    if (!state_get (self->below, key, &old))
        old.len = 0;
    (table == TABLE_COUNTER ? note_counter : note_units) (self, &offer, counter_page_number (key), old, value);
}

static bool get (void *context, struct bytes key, struct bytes *value)
{
    return state_get (((struct final_check *) context)->below, key, value);
}

static void scan (void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    state_scan (((struct final_check *) context)->below, from, to, reverse, visit, argument);
}

static void put (void *context, struct bytes key, struct bytes value)
{
    note_write (context, key, value);
    state_put (((struct final_check *) context)->below, key, value);
}

static void remove_row (void *context, struct bytes key)
{
    if (key.data[0] != TABLE_UNIT_UNASSIGNED)
        note_write (context, key, (struct bytes){0});
    state_remove (((struct final_check *) context)->below, key);
}

static bool failed (void *context)
{
    return state_failed (((struct final_check *) context)->below);
}

void final_check_init (struct final_check *self, struct state *below, struct arena *arena)
{
    static const struct state_ops ops = {.get = get, .scan = scan, .put = put, .remove = remove_row, .failed = failed};
    *self = (struct final_check){{&ops, self}, below, arena, arena->size};
}

void final_check_restart (struct final_check *self)
{
    self->arena->size = self->arena_size;
    self->counters = NULL;
    self->units = NULL;
    self->parties = NULL;
    self->adds_unassigned = false;
}

void final_check_close (struct final_check *self)
{
    final_check_restart (self);
}

/* ---- checking */

/* A portal's own booking is not refused for any claim. Nor is anything else for a block, which may be an echo. */
static struct load_view exact_view (const struct service_call *call)
{
    return (struct load_view){.claims.kinds = call->for_portal ? 0 : CLAIMS_OF_GUESTS | CLAIM_TIMES, .is_exact = true};
}

/* A prepared move holds its old and its new items. Only one of the two will remain, so they may need the same thing. */
static struct load_view final_view (struct service_call *call)
{
    struct load_view view = exact_view (call);
    const struct txn_prepare_request *request = call->request;
    if (call->method != NULL && call->method->number == METHOD_NUMBER_TXN_PREPARE && request->has_present) {
        struct units_demand *own = service_zero (call, sizeof *own);
        own->reservation = request->part;
        view.besides = own;
    }
    return view;
}

static struct range span_of (uint32_t page, uint32_t bits)
{
    const uint64_t first = (uint64_t) page * PAGE;
    return (struct range){first + (unsigned) __builtin_ctz (bits), first + PAGE - (unsigned) __builtin_clz (bits)};
}

static uint32_t gained_bits (const struct final_check *self, const struct id *offer, uint32_t page)
{
    uint32_t bits = 0;
    for (const struct unit_note *note = self->units; note != NULL; note = note->next)
        bits |= note->page == page && id_equal (&note->offer, offer) ? note->after & ~note->before : 0;
    return bits;
}

/* The bookings of one offer share its resources, so only the first in a bucket takes them. */
static bool counter_fits (const struct final_check *self, struct service_call *call, const struct counter_note *note)
{
    struct load_view view = final_view (call);
    struct load loads[PAGE];
    uint32_t sales = 0;
    for (unsigned i = 0; i < PAGE; i++)
        sales |= (uint32_t) (note->sold[i] > 0) << i;
    const uint32_t grown = sales | note->blocked;
    if (grown == 0)
        return true;
    const struct offer_head head = offer_head_of (call, &note->offer);
    const struct range buckets = span_of (note->page, grown);
    const uint32_t placed = self->adds_unassigned ? UINT32_MAX : gained_bits (self, &note->offer, note->page);
    const struct id host = id_is_zero (&head.quota) ? head.offer : taken_host (call, &head).offer;
    const struct counter_note *hosted = counter_note_of (self, &host, note->page);
    view.without_quota = true; /* which has a note of its own */
    if (sales != 0)
        inventory_load (call, &head, RESOURCE_WHOLE, buckets, &view, loads + buckets.begin % PAGE);
    else { /* a block is held to the stock alone, which needs no survey of the units */
        const size_t mark = call->arena->used;
        struct counter_page page;
        counter_page_load (call, &note->offer, note->page, &page);
        load_stock (call, &head, &page, buckets, &view, NULL, loads);
        call->arena->used = mark;
    }
    for (uint64_t at = buckets.begin; at < buckets.end; at++) {
        const struct load *load = &loads[at % PAGE];
        const int32_t sold = note->sold[at % PAGE];
        if ((grown >> at % PAGE & 1) != 0 && load->stock_left < 0)
            return false;
        const bool shares_rooms =
            (head.features & OFFER_HAS_USE) != 0 && offer_is_overnight (&head) && load->sold > (uint32_t) sold;
        const bool needs_more = hosted != NULL && hosted->sold[at % PAGE] > 0; /* not just another rate */
        if (sold > 0 && ((load->quota_left < 0 && !shares_rooms) ||
                            (needs_more && ((load->units_left < 0 && (placed >> at % PAGE & 1) != 0) ||
                                               (load->is_taken && load->sold == (uint32_t) sold)))))
            return false;
    }
    return true;
}

/* Whether the offer has more tables in use in these buckets than before. */
static uint32_t more_tables (const struct final_check *self, const struct unit_note *first)
{
    int more[PAGE] = {0};
    uint32_t bits = 0;
    for (const struct unit_note *note = self->units; note != NULL; note = note->next)
        for (unsigned i = 0; i < PAGE && note->page == first->page && id_equal (&note->offer, &first->offer); i++)
            more[i] += (int) (note->after >> i & 1) - (int) (note->before >> i & 1);
    for (unsigned i = 0; i < PAGE; i++)
        bits |= (uint32_t) (more[i] > 0) << i;
    return bits;
}

/* `first` is the first note of its page. */
static bool units_fit (const struct final_check *self, struct service_call *call, const struct unit_note *first)
{
    const uint32_t gained = gained_bits (self, &first->offer, first->page);
    const struct load_view view = final_view (call);
    const struct offer_head head = offer_head_of (call, &first->offer);
    struct load_survey survey;
    struct load loads[PAGE];
    if (gained == 0)
        return true;
    const struct range buckets = span_of (first->page, gained);
    load_survey (call, &head, load_open_resources (call, &head, &view), buckets, &view.claims, &survey);
    for (const struct unit_note *note = first; note != NULL; note = note->next)
        if (note->page == first->page && id_equal (&note->offer, &first->offer) && note->unit < survey.units &&
            (note->after & ~note->before & (survey.lent[note->unit] | survey.taken)) != 0)
            return false;
    uint32_t more = 0;
    for (const struct unit_note *note = first;
         note != NULL && head.kind == OFFER_KIND_TABLE && !id_is_zero (&head.quota); note = note->next)
        if (note->page == first->page && id_equal (&note->offer, &first->offer))
            more |= note->after & ~note->before & load_lent_bits (call, &head, note->unit, buckets);
    more &= more_tables (self, first);
    if (more != 0)
        inventory_load (call, &head, RESOURCE_WHOLE, buckets, &view, loads);
    for (uint64_t at = buckets.begin; at < buckets.end; at++)
        if ((more >> at % PAGE & 1) != 0 && loads[at - buckets.begin].quota_left < 0)
            return false;
    return true;
}

static bool is_first_of_page (const struct final_check *self, const struct unit_note *note)
{
    const struct unit_note *first = self->units;
    while (first->page != note->page || !id_equal (&first->offer, &note->offer))
        first = first->next;
    return first == note;
}

/* Whether tonight's party has the room to itself. Naming an offer's rooms only records who is there already. */
static bool party_fits (const struct final_check *self, struct service_call *call, const struct party_note *note)
{
    const struct offer_head head = offer_head_of (call, &note->offer);
    struct units_occupant party;
    if (!note->is_new || head.bucket_kind != BUCKET_KIND_NIGHT)
        return true;
    const uint64_t now = calendar_bucket (call, &head, call->time_ms);
    if (!units_occupant_next (call, &note->offer, note->unit, now, &party) || party.begin > now ||
        party.units.count != 1 || !id_equal (&party.reservation, &note->reservation))
        return true;
    const struct units_last_guest last = units_last_guest (call, &note->offer, note->unit, now);
    return !last.is_due || last.goes_on ||
           party_note_of (self, &note->offer, note->unit, &last.stay.reservation) != NULL;
}

bool final_check_passes (struct final_check *self, struct service_call *call)
{
    const size_t mark = call->arena->used;
    const bool was_for_portal = call->for_portal;
    bool fits = true;
    call->for_portal = call->method != NULL && call->method->number == METHOD_NUMBER_CALENDAR_SYNC;
    for (const struct counter_note *note = self->counters; fits && note != NULL; note = note->next)
        fits = counter_fits (self, call, note);
    for (const struct unit_note *note = self->units; fits && note != NULL; note = note->next, call->arena->used = mark)
        fits = !is_first_of_page (self, note) || units_fit (self, call, note);
    for (const struct party_note *note = self->parties; fits && note != NULL;
         note = note->next, call->arena->used = mark)
        fits = party_fits (self, call, note);
    call->for_portal = was_for_portal;
    call->arena->used = mark;
    return fits;
}

bool final_check_has_room (struct service_call *call, const struct reserve_item *items, size_t count)
{
    const struct load_view view = exact_view (call);
    const size_t mark = call->arena->used;
    struct load *loads = service_alloc (call, COUNTER_RUN_BUCKETS_MAX * sizeof *loads);
    bool fits = true;
    for (const struct reserve_item *item = items; fits && item < items + count; item++) {
        const struct offer_head head = offer_head_of (call, &item->offer);
        inventory_load (
            call, &head, RESOURCE_WHOLE, (struct range){item->first, reserve_item_end (item)}, &view, loads);
        for (uint64_t at = item->first; fits && at < reserve_item_end (item); at++) {
            int64_t wanted = 0;
            for (const struct reserve_item *other = items; other < items + count; other++)
                if (id_equal (&other->offer, &item->offer) && other->first <= at && at < reserve_item_end (other))
                    wanted += reserve_item_quantity (other);
            fits = wanted <= load_left (&loads[at - item->first]);
        }
    }
    call->arena->used = mark;
    return fits;
}
