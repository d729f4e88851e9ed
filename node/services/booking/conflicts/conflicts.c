#include "node/services/booking/conflicts/conflicts.h"

#include "node/services/base/amount.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/inventory/units/resource.h"
#include "schemas/runtime/checksum.h"

#include <stdlib.h>

#define USES_MAX 12000
#define THINGS_MAX 2048
#define USE_WORK 40

/* A named thing can have one user. The named units of an offer, and its stock, can have as many as it has. */
enum thing_kind { THING_NAMED, THING_UNITS, THING_STOCK };

struct thing {
    uint64_t hash; /* 0: an empty slot */
    enum thing_kind kind;
    struct id offer;
    uint8_t name_len, name[UNIT_NAME_LEN_MAX];
};

/* The uses of a thing by one user count once, as the tickets of a class do on its court. */
struct use {
    uint64_t user;
    struct range seconds;
    uint32_t quantity;
    uint16_t thing, booking;
};

struct edge {
    uint64_t time_s;
    int64_t change;
};

struct census {
    struct service_call *call;
    const struct id *provider;
    const struct time_zone *zone;
    struct resource_users users;
    struct range seconds;
    struct range event; /* the times that a portal has for the present booking */
    bool is_full;
    size_t bookings_count, booking, things_count, uses_count;
    struct id bookings[SERVICE_PAGE_SCANNED_MAX];
    struct thing things[THINGS_MAX];
    struct use uses[USES_MAX];
    struct edge edges[2 * USES_MAX];
    struct conflicts_reply reply;
};

/* ---- who uses what */

static uint16_t thing_of (struct census *self, enum thing_kind kind, const struct id *offer, struct bytes name)
{
    uint64_t hash = checksum64 (kind, kind == THING_NAMED ? name : id_bytes (offer)) | UINT64_C (1) << 63,
             at = hash % THINGS_MAX;
    while (self->things[at].hash != hash && self->things[at].hash != 0)
        at = (at + 1) % THINGS_MAX;
    self->is_full = self->is_full || self->things_count == THINGS_MAX - 1;
    if (self->things[at].hash == 0 && !self->is_full) {
        self->things_count++;
        self->things[at] = (struct thing){hash, kind, *offer, (uint8_t) name.len};
        if (name.len > 0)
            memcpy (self->things[at].name, name.data, name.len);
    }
    return (uint16_t) at;
}

/* With the user 0, it is a user by itself. */
static void add_use (struct census *self, uint16_t thing, uint64_t user, uint32_t quantity, struct range seconds)
{
    seconds = range_common (seconds, self->seconds);
    meter_charge (USE_WORK);
    self->is_full = self->is_full || self->uses_count == USES_MAX;
    if (seconds.begin >= seconds.end || self->is_full)
        return;
    self->uses[self->uses_count] =
        (struct use){user != 0 ? user : self->uses_count, seconds, quantity, thing, (uint16_t) self->booking};
    self->uses_count++;
}

static void add_buckets (
    struct census *self, const struct resource_side *side, struct range buckets, uint16_t thing, uint64_t user)
{
    const struct opening_period hours = resource_day_period (side);
    uint64_t step = hours.to_minute - hours.from_minute < SCHEDULE_DAY_MINUTES ? 1 : buckets.end - buckets.begin;
    if (side->head.bucket_kind != BUCKET_KIND_NIGHT) {
        add_use (self, thing, user, 1, schedule_seconds (&side->head, self->zone, buckets));
        return;
    }
    if (self->event.end > 0) {
        user = user != 0 ? user : checksum64 (0, id_bytes (&self->bookings[self->booking]));
        add_use (self, thing, user, 1, self->event);
    }
    for (uint64_t day = buckets.begin; day < buckets.end; day += step)
        add_use (self, thing, user, 1,
            (struct range){schedule_time_s (self->zone, day, hours.from_minute),
                schedule_time_s (self->zone, day + step - 1, hours.to_minute)});
}

static void add_named (
    struct census *self, const struct resource_side *side, struct range buckets, struct bytes name, uint64_t user)
{
    struct id owner;
    uint32_t number;
    add_buckets (self, side, buckets, thing_of (self, THING_NAMED, &side->head.offer, name), user);
    if (units_locate (self->call, self->provider, name, &owner, &number))
        add_buckets (self, side, buckets, thing_of (self, THING_UNITS, &owner, (struct bytes){0}), USES_MAX + number);
}

static struct resource_side side_of (const struct census *self, const struct id *offer)
{
    return (struct resource_side){offer_head_of (self->call, offer), resource_use_of (&self->users, offer)};
}

static bool is_own (const struct census *self, const struct offer_head *head)
{
    return id_equal (&head->provider, self->provider) && calendar_bucket_s (head) > 0;
}

static void add_kept (struct census *self, struct resource_side side, struct range buckets, uint64_t user)
{
    for (size_t i = 0; i < self->users.former_count; i++) {
        const struct former_use *former = &self->users.former[i];
        if (!offer_is_overnight (&side.head))
            side.use = (struct resource_use){.has_day_period = true, .day_period = former->day_period};
        for (struct resource_kept row = {0};
             taken_from (&side.head, &former->offer) && resource_kept_next (self->call, former, buckets, &row);)
            for (size_t k = 0;
                 k < former->resources_count && id_equal (&row.reservation, &self->bookings[self->booking]); k++)
                add_named (self, &side, row.buckets, former->resources[k], user);
    }
}

/* An upgraded booking is counted by its stays alone. */
static void add_item (struct census *self, const struct reservation *booked, const struct reserve_item *item,
    const struct unit_booking *stays)
{
    const struct resource_side side = side_of (self, &item->offer);
    const struct range buckets = {item->first, item->first + reserve_item_taken (booked, item)};
    const uint64_t user = checksum64 (0, id_bytes (id_is_zero (&side.head.quota) ? &item->offer : &side.head.quota));
    struct offer_head line[TAKEN_LINE_MAX];
    bool is_upgraded = false;
    if (!is_own (self, &side.head) || buckets.begin == buckets.end)
        return;
    for (size_t i = 0; i < side.use.resources_count; i++)
        add_named (self, &side, buckets, side.use.resources[i], user);
    add_kept (self, side, buckets, user);
    for (size_t i = 0; i < stays->stays_count; i++)
        is_upgraded = is_upgraded || units_is_upgraded (&stays->stays[i]);
    for (size_t i = 0, count = is_upgraded ? 0 : taken_line (self->call, &side.head, line); i < count; i++)
        add_use (self, thing_of (self, THING_STOCK, &line[i].offer, (struct bytes){0}), 0, reserve_item_quantity (item),
            schedule_seconds (&side.head, self->zone, buckets));
}

static void add_stay (struct census *self, const struct unit_stay *stay, size_t place)
{
    const struct units_occupant at = units_occupant_of (&self->bookings[self->booking], stay, place);
    struct resource_side side = side_of (self, &stay->places[place].offer);
    const struct range buckets = {at.begin, at.end};
    struct unit unit;
    if (!is_own (self, &side.head) || at.begin == at.end)
        return;
    const struct opening_period hours = resource_kept_hours (self->call, &at.reservation, &stay->offer, buckets);
    if (hours.to_minute > 0)
        side.use = (struct resource_use){.has_day_period = true, .day_period = hours};
    if (at.units.count == 0 && units_offer_has_some (self->call, &side.head))
        add_buckets (self, &side, buckets, thing_of (self, THING_UNITS, &side.head.offer, (struct bytes){0}), 0);
    for (size_t i = 0; i < at.units.count; i++)
        if (units_load (self->call, &side.head.offer, at.units.numbers[i], &unit) && !unit.removed)
            add_named (self, &side, buckets, unit.name, 0);
}

static void find_event (void *argument, struct resource_event event)
{
    struct census *self = argument;
    if (id_equal (&event.reservation, &self->bookings[self->booking]))
        self->event = event.seconds;
}

static void add_booking (struct census *self)
{
    size_t mark = self->call->arena->used;
    struct reservation booked;
    struct unit_booking stays;
    if (reserve_load (self->call, &self->bookings[self->booking], &booked) && reserve_takes_inventory (&booked)) {
        units_booking_load (self->call, &booked.reservation, &stays);
        self->event = (struct range){0};
        if (booked.has_calendar)
            resource_events_each (self->call, &booked.items->offer, find_event, self);
        for (size_t i = 0; i < booked.items_count; i++)
            add_item (self, &booked, &booked.items[i], &stays);
        for (size_t i = 0; i < stays.stays_count; i++)
            for (size_t place = 0; place < stays.stays[i].places_count; place++)
                add_stay (self, &stays.stays[i], place);
    }
    self->call->arena->used = mark;
}

/* ---- where there are too many */

static int compare (uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static int compare_uses (const void *left, const void *right)
{
    const struct use *a = left, *b = right;
    return 8 * compare (a->thing, b->thing) + 4 * compare (a->user, b->user) +
           2 * compare (a->seconds.begin, b->seconds.begin) + compare (a->booking, b->booking);
}

static int compare_edges (const void *left, const void *right)
{
    return compare (((const struct edge *) left)->time_s, ((const struct edge *) right)->time_s);
}

static int compare_conflicts (const void *left, const void *right)
{
    const struct conflict *a = left, *b = right;
    return a->starts_ms != b->starts_ms ? compare (a->starts_ms, b->starts_ms) : bytes_compare (a->name, b->name);
}

static int64_t limit_of (struct census *self, const struct thing *thing, uint64_t time_s)
{
    if (thing->kind == THING_NAMED)
        return 1;
    const struct offer_head head = offer_head_of (self->call, &thing->offer);
    size_t mark = self->call->arena->used;
    uint64_t bucket = calendar_bucket (self->call, &head, time_s * 1000);
    struct counter_bucket units = {.total = head.overbooking + (thing->kind == THING_STOCK ? head.capacity : 0)};
    struct units_layout layout = {0};
    if (thing->kind == THING_UNITS)
        units_layout_load (self->call, &head.offer, 0, &layout);
    else if (offer_has_range (&head, bucket, 1))
        counter_read (self->call, &head, (uint32_t) bucket, 1, &units);
    for (size_t i = 0; i < layout.count; i++)
        units.total += !layout.specs[i].removed;
    self->call->arena->used = mark;
    return units.total;
}

static struct bytes name_of (struct service_call *call, struct thing *thing)
{
    struct key key = key_entity (TABLE_OFFER, &thing->offer);
    uint8_t *name = service_alloc (call, NAME_TEXT_LEN_MAX);
    size_t mark = call->arena->used;
    struct offer offer = {.name = bytes_of (thing->name, thing->name_len)};
    if (thing->kind != THING_NAMED)
        (void) service_load (call, &key, &offer_type, &offer);
    memcpy (name, offer.name.data, offer.name.len);
    call->arena->used = mark;
    return bytes_of (name, offer.name.len);
}

static void report (struct census *self, const struct use *uses, size_t count, uint64_t time_s)
{
    struct service_call *call = self->call;
    if (self->reply.conflicts_count == CONFLICTS_REPLY_CONFLICTS_COUNT_MAX) {
        self->reply.unlisted++;
        return;
    }
    struct conflict *row = &self->reply.conflicts[self->reply.conflicts_count++];
    *row = (struct conflict){.name = name_of (call, &self->things[uses->thing]),
        .starts_ms = time_s * 1000,
        .bookings = service_alloc (call, CONFLICT_BOOKINGS_COUNT_MAX * sizeof *row->bookings)};
    for (size_t i = 0; i < count; i++) {
        const struct id *id = &self->bookings[uses[i].booking];
        bool is_new = range_overlaps (uses[i].seconds, (struct range){time_s, time_s + 1});
        for (size_t k = 0; k < row->bookings_count && is_new; k++)
            is_new = !id_equal (&row->bookings[k].reservation, id);
        row->more = row->more || (is_new && row->bookings_count == CONFLICT_BOOKINGS_COUNT_MAX);
        if (is_new && !row->more)
            row->bookings[row->bookings_count++] = (struct conflict_booking){
                *id, reserve_reference (call, id), reserve_guest_name (call, id, self->provider)};
    }
}

static void check_thing (struct census *self, const struct use *uses, size_t count)
{
    size_t edges = 0;
    for (uint64_t i = 0, counted_s = 0; i < count; i++) {
        uint64_t from_s = amount_max (uses[i].seconds.begin, i > 0 && uses[i].user == uses[i - 1].user ? counted_s : 0);
        counted_s = amount_max (from_s, uses[i].seconds.end);
        self->edges[edges++] = (struct edge){from_s, uses[i].quantity};
        self->edges[edges++] = (struct edge){counted_s, -(int64_t) uses[i].quantity};
    }
    qsort (self->edges, edges, sizeof *self->edges, compare_edges);
    int64_t load = 0;
    bool grows = false;
    for (size_t i = 0; i + 1 < edges; i++) {
        const struct edge *edge = &self->edges[i];
        load += edge->change;
        grows = grows || edge->change > 0;
        if (edge[1].time_s == edge->time_s)
            continue;
        if (grows && load > limit_of (self, &self->things[uses->thing], edge->time_s))
            report (self, uses, count, edge->time_s);
        grows = false;
    }
}

/* ---- pages of days */

static enum service_row add_id (struct service_call *call, void *argument, const struct id *id)
{
    struct census *self = argument;
    (void) call;
    self->bookings[self->bookings_count++] = *id;
    return SERVICE_ROW_SKIPPED;
}

/* False if these days are too much for one page. A night ends on the day after its own. */
static bool check_days (struct census *self, struct range days)
{
    struct reserve_walk walk = {.page = &(struct service_page){0}, .visit = add_id, .argument = self};
    self->bookings_count = self->things_count = self->uses_count = self->reply.conflicts_count = self->reply.unlisted =
        0;
    memset (self->things, 0, sizeof self->things);
    self->seconds = (struct range){amount_max (schedule_time_s (self->zone, days.begin, 0), self->call->time_ms / 1000),
        schedule_time_s (self->zone, days.end, 0)};
    reserve_walk_days (self->call, &walk, self->provider, amount_less (days.begin, 1), days.end - 1);
    self->is_full = walk.token.len > 0;
    for (self->booking = 0; self->booking < self->bookings_count && !self->is_full; self->booking++)
        add_booking (self);
    qsort (self->uses, self->uses_count, sizeof *self->uses, compare_uses);
    for (size_t first = 0, end = 0; first < self->uses_count && !self->is_full; first = end) {
        while (end < self->uses_count && self->uses[end].thing == self->uses[first].thing)
            end++;
        check_thing (self, self->uses + first, end - first);
    }
    return !self->is_full && self->reply.unlisted == 0;
}

static struct conflicts_reply find (struct service_call *call, const struct id *provider, uint64_t first_day)
{
    static const uint64_t spans[] = {DAY_NUMBER_MAX, 64, 8, 1};
    struct census *self = service_alloc (call, sizeof *self);
    struct conflicts_reply *reply = &self->reply;
    self->call = call;
    self->provider = provider;
    self->zone = days_zone (call, provider);
    *reply = (struct conflicts_reply){
        .conflicts = service_alloc (call, CONFLICTS_REPLY_CONFLICTS_COUNT_MAX * sizeof *reply->conflicts)};
    resource_users_load (call, provider, &self->users);
    first_day = amount_max (first_day, schedule_minute (self->zone, call->time_ms / 1000) / SCHEDULE_DAY_MINUTES);
    for (size_t i = 0, mark = call->arena->used; i < sizeof spans / sizeof *spans; i++) {
        call->arena->used = mark;
        reply->next_day = amount_min (first_day + spans[i], DAY_NUMBER_MAX + 1);
        if (check_days (self, (struct range){first_day, reply->next_day}))
            break;
    }
    reply->has_next_day = reply->next_day <= DAY_NUMBER_MAX;
    reply->has_unchecked = reply->unchecked = self->is_full || !reserve_lookup_is_complete (call->state);
    qsort (reply->conflicts, reply->conflicts_count, sizeof *reply->conflicts, compare_conflicts);
    return *reply;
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
