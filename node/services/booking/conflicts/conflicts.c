#include "node/services/booking/conflicts/conflicts.h"

#include "node/services/base/amount.h"
#include "node/services/base/rows.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/inventory/units/load.h"

#include <stdlib.h>

#define PAGE COUNTER_PAGE_BUCKETS
#define FINDINGS_MAX 1000
#define OVERLAPS_MAX 256          /* of one bucket */
#define WORK_MAX (100 * METER_MS) /* for more than one day */

/* A portal's guest without a booking is in the list of its calendar. */
static const struct load_view view = {.claims.kinds = CLAIM_TIMES, .is_exact = true, .without_quota = true};

struct finding {
    uint8_t name_len, name[NAME_TEXT_LEN_MAX];
    struct range seconds;
    bool more;
    size_t count;
    struct id bookings[CONFLICT_BOOKINGS_COUNT_MAX];
};

struct census {
    struct service_call *call;
    const struct id *provider;
    const struct time_zone *zone;
    struct range seconds;
    uint64_t work_end;
    bool is_full;
    size_t count;
    struct finding findings[FINDINGS_MAX];
};

/* ---- findings */

static void add_booking (struct finding *finding, const struct id *id)
{
    for (size_t i = 0; i < finding->count; i++)
        if (id_equal (&finding->bookings[i], id))
            return;
    finding->more = finding->count == CONFLICT_BOOKINGS_COUNT_MAX;
    if (!finding->more)
        finding->bookings[finding->count++] = *id;
}

static bool has_booking (const struct finding *finding, const struct id *id)
{
    for (size_t i = 0; i < finding->count; i++)
        if (id_equal (&finding->bookings[i], id))
            return true;
    return finding->more;
}

/* Both sides find an overlap, and a long one night by night. It is one finding, until a further booking joins in. */
static void add_finding (struct census *self, struct bytes name, struct finding found)
{
    found.seconds = range_common (found.seconds, self->seconds);
    if (found.seconds.begin >= found.seconds.end || found.count == 0)
        return;
    for (struct finding *known = self->findings; known < self->findings + self->count; known++) {
        bool goes_on = known->seconds.begin <= found.seconds.end && found.seconds.begin <= known->seconds.end;
        meter_add (2);
        for (size_t i = 0; i < found.count && goes_on && known->seconds.begin != found.seconds.begin; i++)
            goes_on = has_booking (known, &found.bookings[i]);
        if (!goes_on || !bytes_equal (bytes_of (known->name, known->name_len), name))
            continue;
        for (size_t i = 0; i < found.count; i++)
            add_booking (known, &found.bookings[i]);
        known->seconds = (struct range){
            amount_min (known->seconds.begin, found.seconds.begin), amount_max (known->seconds.end, found.seconds.end)};
        return;
    }
    self->is_full = self->is_full || self->count == FINDINGS_MAX;
    found.name_len = (uint8_t) name.len;
    memcpy (found.name, name.data, name.len);
    if (!self->is_full)
        self->findings[self->count++] = found;
}

static struct bytes offer_name (struct service_call *call, const struct id *id)
{
    const struct key key = key_entity (TABLE_OFFER, id);
    struct offer offer;
    return service_load (call, &key, &offer_type, &offer) ? offer.name : BYTES_LITERAL ("?");
}

static struct bytes unit_name (struct service_call *call, const struct id *offer, uint32_t number)
{
    struct unit unit;
    return units_load (call, offer, number, &unit) ? unit.name : BYTES_LITERAL ("?");
}

/* ---- who has a bucket */

struct holders {
    const struct offer_head *stock;
    uint64_t bucket;
    struct range seconds;
    struct finding *finding;
};

static bool holds_item (struct service_call *call, const struct holders *search, const struct reservation *booked)
{
    for (const struct reserve_item *item = booked->items; item != NULL && item < booked->items + booked->items_count;
         item++) {
        const struct offer_head head = offer_head_of (call, &item->offer);
        const struct range buckets = {item->first, item->first + reserve_item_taken (booked, item)};
        struct offer_head line[TAKEN_LINE_MAX];
        for (size_t i = 0, count = taken_line (call, &head, line); i < count; i++)
            if (id_equal (&line[i].offer, &search->stock->offer) &&
                range_overlaps (schedule_seconds (&head, days_zone (call, &head.provider), buckets), search->seconds))
                return true;
    }
    return false;
}

/* An upgraded booking is counted by its stays alone. */
static enum service_row add_holder (struct service_call *call, void *argument, const struct id *id)
{
    const struct holders *search = argument;
    struct reservation booked;
    struct unit_booking stays;
    bool holds = false, is_upgraded = false;
    if (!reserve_load (call, id, &booked) || !reserve_takes_inventory (&booked))
        return SERVICE_ROW_SKIPPED;
    units_booking_load (call, id, &stays);
    for (const struct unit_stay *stay = stays.stays; stay != NULL && stay < stays.stays + stays.stays_count; stay++)
        for (size_t place = 0; place < stay->places_count; place++) {
            const struct units_occupant at = units_occupant_of (id, stay, place);
            const struct offer_head head = offer_head_of (call, &stay->places[place].offer);
            is_upgraded = is_upgraded || units_is_upgraded (stay);
            holds = holds || (taken_from (&head, &search->stock->offer) && at.begin <= search->bucket &&
                                 search->bucket < at.end);
        }
    if (holds || (!is_upgraded && holds_item (call, search, &booked)))
        add_booking (search->finding, id);
    return SERVICE_ROW_SKIPPED;
}

static struct finding find_holders (struct census *self, const struct offer_head *stock, uint64_t bucket)
{
    struct finding found = {.seconds = schedule_seconds (stock, self->zone, (struct range){bucket, bucket + 1})};
    struct holders search = {stock, bucket, found.seconds, &found};
    struct reserve_walk walk = {.page = &(struct service_page){0}, .visit = add_holder, .argument = &search};
    const uint64_t day = schedule_day (stock, self->zone, bucket);
    reserve_walk_days (self->call, &walk, self->provider, day, day);
    self->is_full = self->is_full || walk.token.len > 0;
    return found;
}

static void add_rival_holder (
    void *argument, const struct resource_rival *rival, struct range seconds, const struct id *id)
{
    (void) rival;
    (void) seconds;
    add_booking (argument, id);
}

/* ---- more than there is */

static void report_excess (struct census *self, const struct offer_head *head, uint64_t bucket, const struct load *load)
{
    struct service_call *call = self->call;
    struct finding found = find_holders (self, head, bucket);
    const struct range buckets = {bucket, bucket + 1};
    struct resources *resources = load->units_left < 0 ? load_open_resources (call, head, &view) : NULL;
    struct load_survey survey;
    if (resources != NULL) {
        resources->witness = add_rival_holder;
        resources->witness_argument = &found;
        load_survey (call, head, resources, buckets, &view.claims, &survey);
        found.seconds = resources_seconds (resources, &resources->own, buckets);
    }
    add_finding (self, offer_name (call, &head->offer), found);
}

/* Beds in dormitories are sold so on purpose, so no sale is refused for it. They say that they are for one person. */
static bool is_whole_house (const struct resources *resources)
{
    size_t rooms = 0;
    for (const struct resource_rival *rival = resources->rivals; rival != NULL; rival = rival->next)
        rooms += rival->unit < UNITS_MAX && rival->side->former == NULL && offer_is_overnight (&rival->side->head);
    const struct offer_head *head = &resources->own.head;
    return rooms > 1 && offer_is_overnight (head) && head->people != 1 && id_is_zero (&head->quota) &&
           (head->features & OFFER_HAS_UNITS) == 0;
}

static void report_shared_house (struct census *self, const struct resources *resources, uint64_t night)
{
    struct finding found = find_holders (self, &resources->own.head, night);
    found.seconds = resources_seconds (resources, &resources->own, (struct range){night, night + 1});
    if (found.count > 1)
        add_finding (self, offer_name (self->call, &resources->own.head.offer), found);
}

/* ---- two bookings of one resource */

struct overlap {
    struct census *census;
    const struct resources *resources;
    struct range seconds;
    const struct finding *holders;
    size_t count;
    struct seen {
        const struct resource_rival *rival;
        struct range seconds;
        struct id reservation;
    } seen[OVERLAPS_MAX];
};

/* It is called inside a scan, so the names are read later. */
static void note_overlap (void *argument, const struct resource_rival *rival, struct range seconds, const struct id *id)
{
    struct overlap *own = argument;
    own->census->is_full = own->census->is_full || own->count == OVERLAPS_MAX;
    if (own->count < OVERLAPS_MAX)
        own->seen[own->count++] = (struct seen){rival, seconds, *id};
}

static void report_overlap (
    const struct overlap *own, const struct resource_rival *rival, struct range seconds, const struct id *id)
{
    struct service_call *call = own->census->call;
    const struct resource_side *side = rival->side, *own_side = &own->resources->own;
    const struct resource_use former = {.resources = side->former != NULL ? side->former->resources : NULL,
        .resources_count = side->former != NULL ? side->former->resources_count : 0};
    const size_t mark = call->arena->used;
    struct finding found = *own->holders;
    size_t names = 0;
    found.seconds = range_common (seconds, own->seconds);
    add_booking (&found, id);
    for (size_t i = 0; found.count > 1 && rival->unit == rival->own_unit && i < own_side->use.resources_count; i++)
        if (resource_use_names (&side->use, own_side->use.resources[i]) ||
            resource_use_names (&former, own_side->use.resources[i])) {
            add_finding (own->census, own_side->use.resources[i], found);
            names++;
        }
    if (found.count > 1 && names == 0)
        add_finding (own->census,
            rival->unit < UNITS_MAX ? unit_name (call, &side->head.offer, rival->unit)
            : rival->own_unit < UNITS_MAX
                ? unit_name (call, &own_side->head.offer, rival->own_unit)
                : offer_name (call, id_is_zero (&own_side->head.quota) ? &own_side->head.offer : &own_side->head.quota),
            found);
    call->arena->used = mark;
}

static void report_overlaps (
    struct census *self, struct resources resources, uint32_t unit, struct range bucket, const struct finding *holders)
{
    struct overlap own = {self, &resources, resources_seconds (&resources, &resources.own, bucket), holders};
    resources.witness = note_overlap;
    resources.witness_argument = &own;
    (void) resources_first_taken (&resources, unit, bucket);
    for (const struct seen *seen = own.seen; seen < own.seen + own.count; seen++)
        report_overlap (&own, seen->rival, seen->seconds, &seen->reservation);
}

static void check_units (struct census *self, const struct resources *resources, struct range buckets)
{
    const struct offer_head *head = &resources->own.head;
    struct load_survey survey;
    struct units_occupant stay;
    load_survey (self->call, head, resources, buckets, &view.claims, &survey);
    for (uint32_t unit = 0; unit < survey.units; unit++)
        for (uint32_t bits = survey.occupied[unit] & survey.lent[unit]; bits != 0; bits &= bits - 1) {
            const uint64_t bucket = load_page_of (buckets.begin).begin + (unsigned) __builtin_ctz (bits);
            if (units_occupant_next (self->call, &head->offer, unit, bucket, &stay) && !id_is_zero (&stay.reservation))
                report_overlaps (self, *resources, unit, (struct range){bucket, bucket + 1},
                    &(struct finding){.count = 1, .bookings = {stay.reservation}});
        }
}

struct events {
    struct census *census;
    const struct offer_head *head;
    const struct resources *resources; /* or NULL */
};

static struct bytes name_of_hall (const struct events *events)
{
    return events->resources != NULL && events->resources->own.use.resources_count > 0
               ? events->resources->own.use.resources[0]
               : offer_name (events->census->call, &events->head->offer);
}

/* A booking lacks the first of its event's days if that was yesterday, whose hire may last until the morning. */
static void check_first_day (const struct events *events, const struct claim *event, struct range days)
{
    struct census *self = events->census;
    const struct range checked = {days.begin, days.begin + 1};
    struct load load;
    if (days.end < days.begin + 2)
        return;
    inventory_load (self->call, events->head, RESOURCE_WHOLE, checked, &view, &load);
    struct finding found =
        load.sold > 0 && load.stock_left <= 0 ? find_holders (self, events->head, days.begin) : (struct finding){0};
    if (found.count == 0 || has_booking (&found, &event->reservation))
        return;
    add_booking (&found, &event->reservation);
    found.seconds =
        range_common (event->seconds, resources_seconds (events->resources, &events->resources->own, checked));
    add_finding (self, name_of_hall (events), found);
}

static void check_event (void *argument, const struct claims *owner, const struct claim *event)
{
    const struct events *events = argument;
    struct census *self = events->census;
    const size_t mark = self->call->arena->used;
    if (self->is_full || id_is_zero (&event->reservation) || !range_overlaps (event->seconds, self->seconds))
        return;
    const struct claim other = load_event_clash (self->call, events->head, owner->unit, event);
    if (!id_is_zero (&other.reservation))
        add_finding (self, name_of_hall (events),
            (struct finding){.seconds = range_common (event->seconds, other.seconds),
                .count = 2,
                .bookings = {other.reservation, event->reservation}});
    if (events->resources != NULL) {
        struct range day;
        const struct resources timed = resources_at_times (events->resources, event->seconds, &day);
        check_first_day (events, event, event->nights);
        report_overlaps (
            self, timed, RESOURCE_WHOLE, day, &(struct finding){.count = 1, .bookings = {event->reservation}});
    }
    self->call->arena->used = mark;
    self->is_full = self->is_full || meter.used > self->work_end;
}

/* ---- offers, and pages of days */

/* What a quota lacks is reported for that quota. */
static void check_page (
    struct census *self, const struct offer_head *head, const struct resources *resources, struct range buckets)
{
    struct service_call *call = self->call;
    const struct id host = taken_host (call, head).offer;
    struct load loads[PAGE];
    inventory_load (call, head, RESOURCE_WHOLE, buckets, &view, loads);
    for (uint64_t at = buckets.begin, mark = call->arena->used; at < buckets.end; at++, call->arena->used = mark) {
        const struct load *load = &loads[at - buckets.begin];
        const bool is_top = id_is_zero (&head->quota) && (head->features & OFFER_HAS_LOOSE_QUOTA) != 0;
        if (load->stock_left < 0 || (is_top && load->quota_left < 0) ||
            (load->units_left < 0 && id_equal (&host, &head->offer)))
            report_excess (self, head, at, load);
        if (resources != NULL && load->sold > 1 && is_whole_house (resources))
            report_shared_house (self, resources, at);
        if (resources != NULL && load->sold > 0 && load->is_taken) {
            const struct finding holders = find_holders (self, head, at);
            report_overlaps (self, *resources, RESOURCE_WHOLE, (struct range){at, at + 1}, &holders);
        }
    }
    if (resources != NULL && (head->features & OFFER_HAS_UNITS) != 0)
        check_units (self, resources, buckets);
}

/* A night ends on the day after its own. */
static void check_offer (struct census *self, const struct offer_head *head)
{
    struct service_call *call = self->call;
    const struct resources *resources = load_open_resources (call, head, &view);
    const struct range buckets = {
        amount_less (calendar_bucket (call, head, self->seconds.begin * 1000), head->bucket_kind == BUCKET_KIND_NIGHT),
        amount_min (calendar_bucket (call, head, self->seconds.end * 1000 - 1), BUCKET_NUMBER_MAX) + 1};
    const struct key prefix = key_entity (TABLE_COUNTER, &head->offer);
    struct key at = prefix;
    if (buckets.begin >= PAGE)
        key_u32 (&at, (uint32_t) (buckets.begin / PAGE - 1));
    for (const size_t mark = call->arena->used; !self->is_full && rows_next (call->state, prefix, &at);
         call->arena->used = mark) {
        const struct range part =
            range_common (buckets, load_page_of ((uint64_t) counter_page_number (key_of (&at)) * PAGE));
        if (part.begin >= part.end)
            break;
        check_page (self, head, resources, part);
        self->is_full = self->is_full || meter.used > self->work_end;
    }
    if (offer_is_by_day (head))
        claims_each (call, head, &view.claims, check_event, &(struct events){self, head, resources});
}

/* False if these days are too much for one page. */
static bool check_days (struct census *self, struct range days)
{
    struct service_call *call = self->call;
    const size_t mark = call->arena->used;
    self->count = 0;
    self->is_full = false;
    self->work_end = days.end - days.begin > 1 ? meter.used + WORK_MAX : UINT64_MAX;
    self->seconds = (struct range){amount_max (schedule_time_s (self->zone, days.begin, 0), call->time_ms / 1000),
        schedule_time_s (self->zone, days.end, 0)};
    for (struct id offer = {{0}}; !self->is_full && counter_next_offer (call, self->provider, TABLE_COUNTER, &offer);
         call->arena->used = mark) {
        const struct offer_head head = offer_head_of (call, &offer);
        if (calendar_bucket_s (&head) > 0 && self->seconds.begin < self->seconds.end)
            check_offer (self, &head);
    }
    return !self->is_full && self->count <= CONFLICTS_REPLY_CONFLICTS_COUNT_MAX;
}

static int compare_findings (const void *left, const void *right)
{
    const struct finding *a = left, *b = right;
    return a->seconds.begin != b->seconds.begin
               ? (a->seconds.begin > b->seconds.begin) - (a->seconds.begin < b->seconds.begin)
               : bytes_compare (bytes_of (a->name, a->name_len), bytes_of (b->name, b->name_len));
}

static struct conflict describe (const struct census *self, const struct finding *found)
{
    struct service_call *call = self->call;
    struct conflict row = {.name = bytes_of (found->name, found->name_len),
        .starts_ms = found->seconds.begin * 1000,
        .bookings = service_alloc (call, found->count * sizeof *row.bookings),
        .bookings_count = found->count,
        .more = found->more};
    for (size_t i = 0; i < found->count; i++)
        row.bookings[i] = (struct conflict_booking){found->bookings[i], reserve_reference (call, &found->bookings[i]),
            reserve_guest_name (call, &found->bookings[i], self->provider)};
    return row;
}

static struct conflicts_reply find (struct service_call *call, const struct id *provider, uint64_t first_day)
{
    static const uint64_t spans[] = {DAY_NUMBER_MAX, 64, 8, 1};
    struct census *self = service_alloc (call, sizeof *self);
    struct conflicts_reply reply = {0};
    const bool was_for_portal = call->for_portal;
    self->call = call;
    self->provider = provider;
    self->zone = days_zone (call, provider);
    first_day = amount_max (first_day, schedule_minute (self->zone, call->time_ms / 1000) / SCHEDULE_DAY_MINUTES);
    call->for_portal = true; /* which leaves out the blocks of calendars that have no claims yet */
    for (size_t i = 0; i < sizeof spans / sizeof *spans; i++) {
        reply.next_day = amount_min (first_day + spans[i], DAY_NUMBER_MAX + 1);
        if (check_days (self, (struct range){first_day, reply.next_day}))
            break;
    }
    call->for_portal = was_for_portal;
    reply.has_next_day = reply.next_day <= DAY_NUMBER_MAX;
    reply.has_unchecked = reply.unchecked = self->is_full || !reserve_lookup_is_complete (call->state);
    reply.conflicts_count = amount_min (self->count, CONFLICTS_REPLY_CONFLICTS_COUNT_MAX);
    reply.unlisted = self->count - reply.conflicts_count;
    reply.conflicts = service_alloc (call, reply.conflicts_count * sizeof *reply.conflicts);
    qsort (self->findings, self->count, sizeof *self->findings, compare_findings);
    for (size_t i = 0; i < reply.conflicts_count; i++)
        reply.conflicts[i] = describe (self, &self->findings[i]);
    return reply;
}

void conflicts_read (struct service_call *call)
{
    const struct conflicts_request *request = call->request;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_BOOKINGS))
        return;
    const struct conflicts_reply reply = find (call, &request->provider, request->first_day);
    service_reply_ok (call, &conflicts_reply_type, &reply);
}

uint64_t conflicts_count (struct service_call *call, const struct id *provider)
{
    struct conflicts_reply page = {.has_next_day = true};
    uint64_t count = 0;
    for (size_t mark = call->arena->used; page.has_next_day; call->arena->used = mark) {
        page = find (call, provider, page.next_day);
        count += page.conflicts_count + page.unlisted;
    }
    return count;
}
