/* units.List and units.Plan. Both go through the provider's offers, and through each offer's units by their numbers. */
#include "node/services/inventory/unit_calls/unit_calls.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/avail/avail_option.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/resource.h"

#define STAY_ROW_BYTES 250 /* the most that a row adds to the encoded reply; so are the next two */
#define UNIT_ROW_BYTES 130
#define BLOCK_ROW_BYTES 290
#define OCCUPANTS_BATCH 16 /* a scan that reaches the disk costs far more than a row */

/* Where a list goes on. A page token has these bytes, big-endian. */
enum step { STEP_OFFER, STEP_UNIT, STEP_OCCUPANTS, STEP_UNASSIGNED };
struct position {
    struct id offer;
    uint8_t step;
    uint32_t number;     /* of the unit; among the unassigned, of the reservation's stay */
    uint64_t begin, end; /* the occupants go on at `end`; the unassigned at the row with these and `reservation` */
    struct id reservation;
    uint32_t day; /* of the first page, so that a list does not change at midnight */
};
#define POSITION_BYTES (ID_SIZE + 1 + 4 + 8 + 8 + ID_SIZE + 4)

struct listing {
    struct service_page page;
    struct position at;
    const struct id *provider;
    const struct id *only; /* an offer, or NULL */
    size_t rows, seen;
};

static bool listing_open (
    struct service_call *call, const struct id *provider, const struct id *only, struct listing *list)
{
    *list = (struct listing){.provider = provider, .only = only};
    if (!unit_calls_open_provider (call, provider, RIGHT_ROOMS) || !service_page_open (call, &list->page))
        return false;
    const uint8_t *in = list->page.cursor.data;
    if (list->page.cursor.len != POSITION_BYTES) {
        list->at.offer = only != NULL ? *only : list->at.offer;
        return true;
    }
    memcpy (list->at.offer.b, in, ID_SIZE);
    list->at.step = in[ID_SIZE];
    list->at.number = bytes_get_u32 (in + ID_SIZE + 1);
    list->at.begin = bytes_get_u64 (in + ID_SIZE + 5);
    list->at.end = bytes_get_u64 (in + ID_SIZE + 13);
    memcpy (list->at.reservation.b, in + ID_SIZE + 21, ID_SIZE);
    list->at.day = bytes_get_u32 (in + POSITION_BYTES - 4);
    return true;
}

static struct bytes listing_token (struct service_call *call, const struct listing *list)
{
    uint8_t out[POSITION_BYTES];
    memcpy (out, list->at.offer.b, ID_SIZE);
    out[ID_SIZE] = list->at.step;
    bytes_put_u32 (out + ID_SIZE + 1, list->at.number);
    bytes_put_u64 (out + ID_SIZE + 5, list->at.begin);
    bytes_put_u64 (out + ID_SIZE + 13, list->at.end);
    memcpy (out + ID_SIZE + 21, list->at.reservation.b, ID_SIZE);
    bytes_put_u32 (out + POSITION_BYTES - 4, list->at.day);
    return service_page_token (call, &list->page, bytes_of (out, sizeof out));
}

/* False when the row belongs to the next page. */
static bool listing_take (struct listing *list, size_t bytes)
{
    bool fits = service_page_room (&list->page, list->rows, bytes);
    list->rows += fits;
    return fits;
}

static bool offer_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    (void) key_read_id (key, 1 + ID_SIZE, argument);
    return false;
}

typedef bool offer_lister (
    struct service_call *call, struct listing *list, const struct offer_head *head, void *argument);

/* Lists the offers that have units until `lister` returns false. Returns whether there is a next page. */
static bool list_offers (struct service_call *call, struct listing *list, offer_lister *lister, void *argument)
{
    struct key from = key_pair (TABLE_PROVIDER_OFFER, list->provider, &list->at.offer);
    struct key to = key_entity (TABLE_PROVIDER_OFFER, list->provider);
    key_after_prefix (&to);
    while (!call->damaged) {
        struct id offer = {{0}};
        struct offer_head head;
        state_scan (call->state, key_of (&from), key_of (&to), false, offer_visit, &offer);
        if (id_is_zero (&offer) || (list->only != NULL && !id_equal (&offer, list->only)))
            break;
        if (!id_equal (&offer, &list->at.offer))
            list->at = (struct position){.offer = offer, .day = list->at.day};
        if (list->seen++ >= SERVICE_PAGE_SCANNED_MAX)
            return true;
        if (offer_head_load (call, &offer, &head) && (head.features & OFFER_HAS_UNITS) != 0 &&
            !lister (call, list, &head, argument))
            return true;
        from = key_pair (TABLE_PROVIDER_OFFER, list->provider, &offer);
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    return false;
}

/* False after the offer's last unit. */
static bool load_unit (struct service_call *call, struct listing *list, struct unit *unit)
{
    struct key key = units_unit_key (TABLE_UNIT, &list->at.offer, list->at.number);
    list->seen++;
    return service_load (call, &key, &unit_type, unit);
}

/* ---- List */

static bool is_asked_for (const struct units_list_request *request, const struct unit *unit)
{
    return !unit->removed && (!request->has_dirty || request->dirty == unit->dirty) &&
           (!request->has_offer || id_equal (&request->offer, &unit->offer));
}

static bool list_units (struct service_call *call, struct listing *list, const struct offer_head *head, void *argument)
{
    struct units_list_reply *reply = argument;
    struct unit unit;
    (void) head;
    for (size_t mark = call->arena->used; load_unit (call, list, &unit); list->at.number++) {
        if (!is_asked_for (call->request, &unit)) {
            call->arena->used = mark;
            continue;
        }
        if (!listing_take (list, UNIT_ROW_BYTES))
            return false;
        reply->units[reply->units_count++] = unit;
        mark = call->arena->used;
    }
    return true;
}

void units_list_read (struct service_call *call)
{
    const struct units_list_request *request = call->request;
    struct units_list_reply reply = {0};
    struct listing list;
    uint32_t number;
    if (!listing_open (call, &request->provider, request->has_offer ? &request->offer : NULL, &list))
        return;
    reply.units = service_alloc (call, list.page.limit * sizeof *reply.units);
    if (request->has_name)
        reply.units_count = units_find (call, &request->provider, request->name, reply.units, &number) &&
                            is_asked_for (request, reply.units);
    else
        reply.has_page_token = list_offers (call, &list, list_units, &reply);
    if (reply.has_page_token)
        reply.page_token = listing_token (call, &list);
    service_reply_ok (call, &units_list_reply_type, &reply);
}

/* ---- Plan */

struct plan {
    struct units_plan_reply reply;
    const struct provider *record;
    uint64_t today;
    uint64_t begin, end;                    /* the buckets of the present offer */
    bool closed[PLAN_OFFER_FREE_COUNT_MAX]; /* which of them lie in a closure */
};

static void mark_closures (struct service_call *call, const struct offer_head *head, struct plan *plan)
{
    const struct time_zone *zone = plan->record->has_zone ? &plan->record->zone : NULL;
    size_t mark = call->arena->used;
    struct offer offer;
    bool has_some = catalog_offer_load (call, &head->offer, &offer) && offer.closures_count > 0;
    for (uint64_t at = plan->begin; at < plan->end; at++)
        plan->closed[at - plan->begin] = has_some && schedule_closure (&offer, schedule_booked (&offer, head, zone,
                                                                                   (struct range){at, at + 1})) != NULL;
    call->arena->used = mark;
}

static struct plan_unavailable find_unavailable (
    struct service_call *call, const struct offer_head *head, const struct plan *plan, uint32_t number)
{
    const struct range buckets = {plan->begin, plan->end};
    size_t mark = call->arena->used, count = plan->end - plan->begin, marked = 0;
    const struct resources *resources = resources_open (call, head, NULL);
    bool taken[PLAN_OFFER_FREE_COUNT_MAX];
    memcpy (taken, plan->closed, count);
    if (resources != NULL) {
        load_mark (resources, RESOURCE_WHOLE, buckets, taken);
        load_mark (resources, number, buckets, taken);
    }
    call->arena->used = mark;
    for (size_t i = 0; i < count; i++)
        marked += taken[i];
    struct plan_unavailable row = {.positions = service_alloc (call, marked * sizeof *row.positions)};
    for (size_t i = 0; i < count; i++)
        if (taken[i])
            row.positions[row.positions_count++] = i;
    return row;
}

static bool add_offer (
    struct service_call *call, struct listing *list, const struct offer_head *head, struct plan *plan)
{
    uint64_t count = plan->end - plan->begin;
    struct offer offer;
    if (plan->reply.offers_count == UNITS_PLAN_REPLY_OFFERS_COUNT_MAX || !listing_take (list, 200 + 10 * count))
        return false;
    struct plan_offer *row = &plan->reply.offers[plan->reply.offers_count++];
    *row = (struct plan_offer){.offer = head->offer, .first = plan->begin, .count = count, .free_count = count};
    row->free = service_alloc (call, count * sizeof *row->free);
    uint8_t *name = service_alloc (call, NAME_TEXT_LEN_MAX);
    size_t mark = call->arena->used;
    uint32_t *left = service_alloc (call, count * sizeof *left);
    avail_units_left (call, head, plan->begin, count, left);
    for (size_t i = 0; i < count; i++)
        row->free[i] = plan->closed[i] ? 0 : left[i];
    if (catalog_offer_load (call, &head->offer, &offer))
        row->name = bytes_of (memcpy (name, offer.name.data, offer.name.len), offer.name.len);
    else
        service_damage (call);
    call->arena->used = mark;
    return true;
}

/* Texts that a row borrows. */
struct stay_texts {
    uint8_t guest[NAME_TEXT_LEN_MAX], currency[CURRENCY_TEXT_LEN_MAX];
};

/* Fills in what reserve.Get would show this provider's desk. False for a part that another shard has not decided. */
static bool describe_guest (struct service_call *call, const struct offer_head *head, const struct unit_stay *stay,
    struct stay_texts *texts, struct plan_stay *row)
{
    struct reservation reservation;
    struct bill bill;
    size_t item = 0;
    if (!reserve_load (call, &row->reservation, &reservation))
        return false;
    for (; item < reservation.items_count; item++) {
        const struct offer_head sold = offer_head_of (call, &reservation.items[item].offer);
        if (taken_from (&sold, &stay->offer))
            break;
    }
    if (item == reservation.items_count)
        return false;
    for (size_t i = 0; stay->has_item && i < reservation.items_count; i++)
        item = reserve_item_number (reservation.items, i) == stay->item ? i : item;
    row->stage = reserve_item_stage (&reservation, item);
    row->version = reservation.version;
    row->decimals = offer_decimals (reservation.currency);
    row->currency =
        bytes_of (memcpy (texts->currency, reservation.currency.data, sizeof texts->currency), sizeof texts->currency);
    struct reserve_part part = reserve_part (call, &reservation, RIGHT_BOOKINGS);
    if (part.items == 0)
        return true; /* a housekeeper sees neither the name nor the balance */
    row->has_due_minor = rights_may (call, &head->provider, RIGHT_MONEY);
    if (row->has_due_minor) {
        reserve_owes (call, &reservation, &head->provider, &bill);
        row->due_minor = bill_left_to_pay (call, &bill);
    }
    reserve_show_part (call, &reservation, &part);
    struct bytes name = reservation.has_contact ? reservation.contact.name : (struct bytes){0};
    for (size_t i = reservation.guests_count; stay->has_item && i-- > 0;)
        name = reservation.guests[i].item == stay->item ? reservation.guests[i].name : name;
    row->has_guest = name.len > 0;
    if (row->has_guest)
        row->guest = bytes_of (memcpy (texts->guest, name.data, name.len), name.len);
    return true;
}

/* The first stay from number `from` on that has this place. */
static bool find_stay (const struct unit_booking *booking, const struct id *offer,
    const struct units_occupant *occupant, size_t from, size_t *index)
{
    for (*index = from; *index < booking->stays_count; ++*index)
        for (size_t k = 0; k < booking->stays[*index].places_count; k++) {
            struct units_occupant place = units_occupant_of (&occupant->reservation, &booking->stays[*index], k);
            if (place.begin == occupant->begin && place.end == occupant->end &&
                units_set_equal (&place.units, &occupant->units) &&
                id_equal (&booking->stays[*index].places[k].offer, offer))
                return true;
        }
    return false;
}

/* Adds the first of the reservation's stays from number *index on that has this place. False when there is none. */
static bool add_stay (struct service_call *call, const struct offer_head *head, struct plan *plan,
    const struct units_occupant *occupant, const struct unit *unit, size_t *index)
{
    struct plan_stay row = {.reservation = occupant->reservation,
        .offer = head->offer,
        .has_unit = unit != NULL,
        .unit = unit != NULL ? unit->name : bytes_of (NULL, 0),
        .first = occupant->begin,
        .count = occupant->end - occupant->begin,
        .reference = reserve_reference (call, &occupant->reservation)};
    struct stay_texts *texts = service_alloc (call, sizeof *texts);
    size_t mark = call->arena->used;
    struct unit_booking booking;
    units_booking_load (call, &occupant->reservation, &booking);
    bool found = find_stay (&booking, &head->offer, occupant, *index, index);
    const struct unit_stay *stay = found ? units_join_lead (&booking, &booking.stays[*index]) : NULL;
    if (found && describe_guest (call, head, stay, texts, &row)) {
        row.stay = (size_t) (stay - booking.stays) + 1;
        row.has_people = stay->people > 0;
        row.people = stay->people;
        row.has_locked = row.locked = stay->locked;
        row.has_sold_offer = !id_equal (&booking.stays[*index].offer, &head->offer);
        row.sold_offer = stay->offer;
        plan->reply.stays[plan->reply.stays_count++] = row;
    }
    call->arena->used = mark;
    return found;
}

static void add_block (struct service_call *call, const struct listing *list, struct plan *plan,
    const struct units_occupant *occupant, const struct unit *unit)
{
    struct key key = units_period_key (TABLE_UNIT_BLOCK, &list->at.offer, list->at.number, occupant->end - 1);
    struct unit_block *block = &plan->reply.blocks[plan->reply.blocks_count];
    if (!service_load (call, &key, &unit_block_type, block)) {
        service_damage (call);
        return;
    }
    block->unit = unit->name; /* it may have been renamed since */
    plan->reply.blocks_count++;
}

/* Shows what portals claim of the unit before this bucket, and after its last listed occupant, as blocks. */
static bool add_claims (struct service_call *call, struct listing *list, const struct offer_head *head,
    struct plan *plan, const struct unit *unit, uint64_t until)
{
    struct unit_block block;
    while (list->at.end < amount_min (until, plan->end) &&
           units_claimed_block (call, head, list->at.number, amount_max (list->at.end, plan->begin), &block) &&
           block.first < amount_min (until, plan->end)) {
        if (!listing_take (list, BLOCK_ROW_BYTES))
            return false;
        block.unit = unit->name;
        plan->reply.blocks[plan->reply.blocks_count++] = block;
        list->at.end = block.first + block.count;
    }
    return true;
}

/* The end of the stay whose guest should have left the room before today, or 0. */
static uint64_t overdue_end (
    struct service_call *call, const struct offer_head *head, const struct plan *plan, uint32_t number)
{
    const struct units_plan_request *request = call->request;
    if (!request->overdue || head->kind != OFFER_KIND_ROOM || head->bucket_kind != BUCKET_KIND_NIGHT ||
        plan->today < plan->begin || plan->today >= plan->end)
        return 0;
    struct units_last_guest last = units_last_guest (call, &head->offer, number, plan->today);
    return last.is_due && !last.goes_on && last.stay.end < plan->today ? last.stay.end : 0;
}

static bool add_occupant (struct service_call *call, struct listing *list, const struct offer_head *head,
    struct plan *plan, const struct unit *unit, const struct units_occupant *occupant, bool is_overdue)
{
    bool blocked = (occupant->flags & UNITS_FLAG_BLOCK) != 0;
    size_t index = 0, row = plan->reply.stays_count;
    if (!listing_take (list, blocked ? BLOCK_ROW_BYTES : STAY_ROW_BYTES))
        return false;
    if (blocked)
        add_block (call, list, plan, occupant, unit);
    else if (!add_stay (call, head, plan, occupant, unit, &index))
        service_damage (call);
    if (is_overdue && row < plan->reply.stays_count)
        plan->reply.stays[row].has_overdue = plan->reply.stays[row].overdue = true;
    list->at.end = amount_max (occupant->end, plan->begin);
    return true;
}

static bool add_unit (struct service_call *call, struct listing *list, const struct offer_head *head, struct plan *plan,
    const struct unit *unit)
{
    struct position *at = &list->at;
    struct units_occupant occupant;
    const uint64_t overdue = overdue_end (call, head, plan, at->number);
    if (at->step == STEP_UNIT) {
        if (unit->removed &&
            !(units_occupant_next (call, &at->offer, at->number, plan->begin, &occupant) && occupant.begin < plan->end))
            return true;
        struct plan_unavailable lost = find_unavailable (call, head, plan, at->number);
        lost.unit = unit->name;
        if (!listing_take (
                list, UNIT_ROW_BYTES + (lost.positions_count > 0 ? UNIT_ROW_BYTES + 8 * lost.positions_count : 0)))
            return false;
        plan->reply.units[plan->reply.units_count++] = *unit;
        if (lost.positions_count > 0)
            plan->reply.unavailable[plan->reply.unavailable_count++] = lost;
        at->step = STEP_OCCUPANTS;
        at->end = overdue > 0 ? amount_min (overdue - 1, plan->begin) : plan->begin;
    }
    struct units_occupant batch[OCCUPANTS_BATCH];
    for (size_t count = OCCUPANTS_BATCH; count == OCCUPANTS_BATCH;) {
        count = units_occupants_in (call, &at->offer, at->number, at->end, plan->end, batch, OCCUPANTS_BATCH);
        for (const struct units_occupant *one = batch; one < batch + count; one++)
            if (one->end > at->end && (!add_claims (call, list, head, plan, unit, one->begin) ||
                                          !add_occupant (call, list, head, plan, unit, one, one->end == overdue)))
                return false;
    }
    if (!unit->removed && !add_claims (call, list, head, plan, unit, plan->end))
        return false;
    at->step = STEP_UNIT;
    return true;
}

/* One index row stands for all stays of a reservation that have the same dates and no unit. */
static bool add_unassigned (
    struct service_call *call, struct listing *list, const struct offer_head *head, struct plan *plan)
{
    struct position *at = &list->at;
    struct units_occupant stay = {.reservation = at->reservation, .begin = at->begin, .end = at->end};
    struct key cursor = {.len = 0};
    if (stay.begin < stay.end && stay.end - 1 <= UINT32_MAX)
        cursor = units_unassigned_key (&head->offer, &stay);
    for (bool has_row = cursor.len > 0;; has_row = true) {
        for (size_t index = at->number; has_row && stay.begin < plan->end; at->number = (uint32_t) ++index) {
            if (!listing_take (list, STAY_ROW_BYTES))
                return false;
            if (!add_stay (call, head, plan, &stay, NULL, &index))
                break;
        }
        if (!units_unassigned_next (call, &head->offer, plan->begin, &cursor, &stay))
            return true;
        at->reservation = stay.reservation;
        at->begin = stay.begin;
        at->end = stay.end;
        at->number = 0;
        if (list->seen++ >= SERVICE_PAGE_SCANNED_MAX)
            return false;
    }
}

static bool plan_offer (struct service_call *call, struct listing *list, const struct offer_head *head, void *argument)
{
    struct plan *plan = argument;
    struct position *at = &list->at;
    uint32_t bucket_s = calendar_bucket_s (head), phase_s = calendar_phase_s (head);
    uint64_t day = plan->reply.day, end_day = day + plan->reply.days;
    struct unit unit;
    plan->begin = zone_on_clock (bucket_s) ? hours_first_of_day (plan->record, day, bucket_s, phase_s) : day;
    plan->end = zone_on_clock (bucket_s) ? hours_first_of_day (plan->record, end_day, bucket_s, phase_s) : end_day;
    if (bucket_s == 0 || plan->begin >= plan->end || plan->end > BUCKET_NUMBER_MAX)
        return true; /* it has nothing on these days */
    if (plan->end - plan->begin > PLAN_OFFER_FREE_COUNT_MAX) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "these days have more than 4,096 slots; ask for fewer days, or for one offer", "days");
        return false;
    }
    mark_closures (call, head, plan);
    if (at->step == STEP_OFFER) {
        if (!add_offer (call, list, head, plan))
            return false;
        at->step = STEP_UNIT;
    }
    for (; at->step != STEP_UNASSIGNED && load_unit (call, list, &unit); at->number++)
        if (!add_unit (call, list, head, plan, &unit))
            return false;
    if (at->step != STEP_UNASSIGNED)
        *at = (struct position){.offer = at->offer, .step = STEP_UNASSIGNED, .day = at->day};
    return add_unassigned (call, list, head, plan);
}

void units_plan_read (struct service_call *call)
{
    const struct units_plan_request *request = call->request;
    struct plan plan = {.reply.days = request->has_days ? request->days : 1};
    struct units_plan_reply *reply = &plan.reply;
    struct provider provider;
    struct listing list;
    if (!listing_open (call, &request->provider, request->has_offer ? &request->offer : NULL, &list) ||
        !catalog_provider_load (call, &request->provider, &provider))
        return;
    plan.record = &provider;
    plan.today = hours_today (&provider, call->time_ms);
    if (list.page.cursor.len != POSITION_BYTES || list.at.day > DAY_NUMBER_MAX)
        list.at.day = (uint32_t) (request->has_day ? request->day : plan.today);
    reply->day = list.at.day;
    reply->offers = service_alloc (call, UNITS_PLAN_REPLY_OFFERS_COUNT_MAX * sizeof *reply->offers);
    reply->units = service_alloc (call, list.page.limit * sizeof *reply->units);
    reply->stays = service_alloc (call, list.page.limit * sizeof *reply->stays);
    reply->blocks = service_alloc (call, list.page.limit * sizeof *reply->blocks);
    reply->unavailable = service_alloc (call, list.page.limit * sizeof *reply->unavailable);
    reply->has_page_token = list_offers (call, &list, plan_offer, &plan);
    reply->has_unavailable = reply->unavailable_count > 0;
    if (reply->has_page_token)
        reply->page_token = listing_token (call, &list);
    if (!call->answered && !call->damaged)
        service_reply_ok (call, &units_plan_reply_type, reply);
}
