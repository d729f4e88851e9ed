/* The export for a portal: the nights that it must not sell, without names. */
#include "node/services/inventory/portal/portal.h"

#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/units/units.h"

#define PAGE COUNTER_PAGE_BUCKETS
#define CLOSED_DAYS 1096 /* so far ahead, nights that are simply not on sale are exported too */
#define PAGES_MAX 1024
#define AWAITED_MAX 4096 /* periods; further ones stay open in the export */

_Static_assert(DAYS_PER_PAGE == PAGE, "counters and restrictions have pages of the same days");

enum night_state { NIGHT_OPEN, NIGHT_CLOSED, NIGHT_RESERVED };

struct night {
    enum night_state state;
    struct id reservation; /* in a room's calendar, where each stay is an event of its own */
};

/* The nights of a reservation that the portal itself has sold. */
struct own_stay {
    struct id reservation;
    struct calendar_nights nights;
};

struct awaited {
    struct calendar_nights nights;
    bool in_room;  /* in the room of the exported calendar */
    bool in_quota; /* it counts against the quota instead of the offer */
};

struct nights_export {
    struct portal portal;
    struct calendar_export_reply *reply;
    struct offer_head quota;
    struct resources *resources; /* NULL: the offer has no rivals */
    bool on_sale;
    struct own_stay *own;
    struct calendar_nights *blocks; /* of all portals */
    struct awaited *awaited;        /* or withheld by other portals */
    struct night_set shown;         /* invariant 6 */
    size_t own_count, blocks_count, awaited_count;
    struct units_occupant occupant; /* the room's next one */
    enum night_state occupant_state;
    struct night run; /* what the nights of `nights` have in common */
    struct calendar_nights nights;
};

/* One page of nights. */
struct page {
    struct counter_page offer, quota;
    struct offer_day days[PAGE];
    uint32_t own[PAGE], blocks[PAGE], awaited[PAGE], awaited_in_room[PAGE], awaited_in_quota[PAGE];
};

/* ---- what is left out */

static bool is_upgraded (struct service_call *call, const struct id *reservation)
{
    struct unit_booking booking;
    units_booking_load (call, reservation, &booking);
    return booking.stays_count > 0 && units_is_upgraded (booking.stays);
}

/* The portal does not know of nights that the desk has added, nor of a stay that it has dropped and that was kept here. */
static void list_own (struct nights_export *work)
{
    struct service_call *call = work->portal.call;
    const struct calendar_import *import = &work->portal.import;
    work->own = service_alloc (call, import->stays_count * sizeof *work->own);
    for (size_t i = 0; i < import->stays_count; i++) {
        const struct calendar_stay *stay = &import->stays[i];
        size_t mark = call->arena->used;
        struct reservation booked;
        if (stay->has_reservation && reserve_load (call, &stay->reservation, &booked) &&
            booked.state == RESERVE_STATE_CONFIRMED && booked.items_count > 0 &&
            id_equal (&booked.items->offer, &work->portal.calendar.offer) && !is_upgraded (call, &stay->reservation) &&
            (!stay->gone || stay->pending)) {
            uint64_t first = booked.items->first, end = first + reserve_item_taken (&booked, booked.items);
            struct calendar_nights sold = {
                first > stay->arrival ? first : stay->arrival, end < stay->departure ? end : stay->departure};
            bool unmoved = !stay->settled && !stay->dismissed; /* it still has the portal's earlier dates */
            work->own[work->own_count++] =
                (struct own_stay){stay->reservation, unmoved ? (struct calendar_nights){first, end} : sold};
        }
        call->arena->used = mark;
    }
}

/* The nights that the portal's own feed shows as taken. */
static struct night_set list_shown (const struct portal *portal)
{
    struct service_call *call = portal->call;
    const struct calendar_import *import = &portal->import;
    const struct calendar_taken *taken = &import->taken;
    struct calendar_nights *stays = service_alloc (call, import->stays_count * sizeof *stays);
    size_t count = 0;
    if (!portal->calendar.has_url)
        return (struct night_set){0};
    for (size_t i = 0; i < import->stays_count; i++)
        if (!import->stays[i].gone)
            stays[count++] = (struct calendar_nights){import->stays[i].arrival, import->stays[i].departure};
    return night_set_union (call, night_set_union (call, night_set_of (stays, count), taken->tentative),
        night_set_union (call, taken->closures, taken->echoes));
}

static void add_periods (struct nights_export *work, const struct calendar_nights *periods, size_t count, bool in_room)
{
    for (size_t i = 0; i < count && work->awaited_count < AWAITED_MAX; i++)
        work->awaited[work->awaited_count++] = (struct awaited){periods[i], in_room};
}

static struct night_set list_withheld (const struct nights_export *work, const struct portal *other)
{
    return night_set_minus (
        work->portal.call, portal_withheld (other, work->shown), work->portal.import.taken.closures);
}

/* A stay needs a room of its own. A withheld night may repeat a booking, so it counts only where it has blocked one. */
static void add_awaited (struct nights_export *work, const struct portal *other, struct night_set blocked)
{
    struct service_call *call = work->portal.call;
    const struct calendar *own = &work->portal.calendar;
    struct calendar_nights *periods = service_alloc (call, (2 * other->import.stays_count + 1) * sizeof *periods);
    bool in_room = own->has_unit && other->calendar.has_unit ? own->unit_number == other->calendar.unit_number
                                                             : work->portal.head.capacity == 1;
    struct night_set withheld = list_withheld (work, other);
    if (!in_room)
        withheld = night_set_common (call, withheld, blocked);
    add_periods (work, periods, portal_awaited (other, periods), in_room);
    add_periods (work, withheld.runs, withheld.runs_count, in_room);
}

static void list_blocks (struct nights_export *work)
{
    struct service_call *call = work->portal.call;
    struct id *ids;
    size_t count = portal_ids (call, &work->portal.calendar.provider, &work->portal.calendar.offer, &ids);
    work->blocks = service_alloc (call, count * PORTAL_BLOCKS_MAX * sizeof *work->blocks);
    work->awaited = service_alloc (call, AWAITED_MAX * sizeof *work->awaited);
    work->shown = list_shown (&work->portal);
    for (size_t i = 0; i < count; i++) {
        size_t mark = call->arena->used;
        struct portal other = {.call = call, .head = work->portal.head, .today = work->portal.today};
        if (!portal_load (call, &ids[i], &other.calendar))
            continue;
        bool awaits = other.calendar.awaits || other.calendar.conflicts > 0;
        if (!other.calendar.has_unit || awaits)
            portal_import_load (call, &ids[i], &other.import);
        struct calendar_nights *held = work->blocks + work->blocks_count;
        size_t runs = portal_blocks_held (call, &other.calendar, &other.import, held);
        struct night_set blocked = night_set_of (service_clone (call, held, runs, 1, sizeof *held), runs);
        work->blocks_count += runs;
        if (awaits && !id_equal (&ids[i], &work->portal.calendar.calendar))
            add_awaited (work, &other, blocked);
        call->arena->used = mark;
    }
}

/* The nights that another calendar's portal has taken without a booking here. */
static struct night_set list_taken (const struct nights_export *work, struct portal *other)
{
    struct service_call *call = work->portal.call;
    if (!other->calendar.awaits && other->calendar.conflicts == 0)
        return (struct night_set){0};
    portal_import_load (call, &other->calendar.calendar, &other->import);
    struct calendar_nights *held = service_alloc (call, PORTAL_BLOCKS_MAX * sizeof *held);
    struct calendar_nights *stays = service_alloc (call, (2 * other->import.stays_count + 1) * sizeof *stays);
    struct night_set blocked = night_set_of (held, portal_blocks_held (call, &other->calendar, &other->import, held));
    return night_set_union (call, night_set_of (stays, portal_awaited (other, stays)),
        night_set_common (call, list_withheld (work, other), blocked));
}

static void list_taken_of_quota (struct nights_export *work)
{
    struct service_call *call = work->portal.call;
    struct id *ids;
    size_t count = portal_ids (call, &work->portal.calendar.provider, NULL, &ids);
    for (size_t i = 0, mark = call->arena->used; i < count; i++, call->arena->used = mark) {
        struct portal other = {.call = call, .today = work->portal.today};
        if (id_equal (&ids[i], &work->portal.calendar.calendar) || !portal_load (call, &ids[i], &other.calendar) ||
            !offer_head_load (call, &other.calendar.offer, &other.head) ||
            !id_equal (&other.head.quota, &work->quota.offer))
            continue;
        const struct night_set taken = list_taken (work, &other);
        for (size_t k = 0; k < taken.runs_count && work->awaited_count < AWAITED_MAX; k++)
            work->awaited[work->awaited_count++] = (struct awaited){.nights = taken.runs[k], .in_quota = true};
    }
}

/* Adds those nights for a calendar of another offer, once for each of our rooms that its guests would take. */
static void add_awaited_by_rival (struct nights_export *work, const struct resource_rival *rivals, const struct id *id)
{
    struct service_call *call = work->portal.call;
    const struct calendar *own = &work->portal.calendar;
    struct portal other = {.call = call, .head = rivals->side->head, .today = work->portal.today};
    if (!portal_load (call, id, &other.calendar))
        return;
    const struct night_set all = list_taken (work, &other);
    for (size_t i = 0; i < all.runs_count; i++) {
        struct range kept =
            resources_kept_by (work->resources, rivals->side, (struct range){all.runs[i].begin, all.runs[i].end});
        for (const struct resource_rival *rival = rivals; rival != NULL && rival->side == rivals->side;
             rival = rival->next)
            if (rival->unit == RESOURCE_WHOLE || !other.calendar.has_unit || other.calendar.unit_number == rival->unit)
                add_periods (work, &(struct calendar_nights){kept.begin, kept.end}, 1,
                    rival->own_unit == RESOURCE_WHOLE || (own->has_unit && own->unit_number == rival->own_unit));
    }
}

/* The blocks that other offers have imported follow the rules for our own, or they would echo for ever. */
static void list_rivals (struct nights_export *work)
{
    struct service_call *call = work->portal.call;
    const struct resource_side *last = NULL;
    work->resources->ignores_imported = true;
    for (const struct resource_rival *rival = work->resources->rivals; rival != NULL;
         last = rival->side, rival = rival->next) {
        if (rival->side == last || rival->side->former != NULL || rival->side == &work->resources->own)
            continue;
        struct id *ids;
        size_t begin = call->arena->used,
               count = portal_ids (call, &work->portal.calendar.provider, &rival->side->head.offer, &ids);
        for (size_t i = 0, mark = call->arena->used; i < count; i++, call->arena->used = mark)
            add_awaited_by_rival (work, rival, &ids[i]);
        call->arena->used = begin;
    }
}

static void count_nights (const struct calendar_nights *nights, uint64_t base, uint32_t counts[PAGE])
{
    for (uint64_t night = nights->begin > base ? nights->begin : base; night < nights->end && night < base + PAGE;
         night++)
        counts[night - base]++;
}

/* Rooms that other offers take, and closures, count like nights that another portal awaits. */
static void count_taken (const struct nights_export *work, struct range nights, struct page *page)
{
    struct service_call *call = work->portal.call;
    const struct offer_head *head = &work->portal.head;
    const struct calendar *calendar = &work->portal.calendar;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct units_layout layout = {0};
    struct offer offer;
    if (work->resources != NULL)
        units_layout_load (call, &head->offer, 0, &layout);
    for (uint32_t unit = 0; work->resources != NULL && unit <= layout.count; unit++) {
        bool taken[PAGE] = {false}, is_whole = unit == layout.count;
        resources_mark (work->resources, is_whole ? RESOURCE_WHOLE : unit, nights, taken);
        for (size_t i = 0; i < PAGE; i++) {
            page->awaited[i] += taken[i];
            page->awaited_in_room[i] += taken[i] && (is_whole || (calendar->has_unit && calendar->unit_number == unit));
        }
    }
    if ((head->features & OFFER_HAS_RESTRICTIONS) == 0 || !service_load (call, &key, &offer_type, &offer) ||
        !offer.has_closures)
        return;
    const struct time_zone *zone = days_zone (call, &head->provider);
    for (uint64_t night = nights.begin; night < nights.end; night++)
        page->awaited_in_room[night % PAGE] +=
            schedule_closure (&offer, schedule_booked (&offer, head, zone, (struct range){night, night + 1})) != NULL;
}

static void load_page (const struct nights_export *work, uint64_t number, struct page *page)
{
    struct service_call *call = work->portal.call;
    const struct offer_head *head = &work->portal.head;
    size_t mark = call->arena->used;
    *page = (struct page){0};
    counter_page_load (call, &head->offer, (uint32_t) number, &page->offer);
    if (!id_is_zero (&head->quota))
        counter_page_load (call, &head->quota, (uint32_t) number, &page->quota);
    if ((head->features & OFFER_HAS_RESTRICTIONS) != 0)
        days_page_load (call, &head->offer, number, page->days);
    if ((number + 1) * PAGE > work->portal.today)
        count_taken (work, (struct range){number * PAGE, (number + 1) * PAGE}, page);
    for (size_t i = 0; i < work->own_count; i++)
        count_nights (&work->own[i].nights, number * PAGE, page->own);
    for (size_t i = 0; i < work->blocks_count; i++)
        count_nights (&work->blocks[i], number * PAGE, page->blocks);
    for (size_t i = 0; i < work->awaited_count; i++) {
        count_nights (&work->awaited[i].nights, number * PAGE,
            work->awaited[i].in_quota ? page->awaited_in_quota : page->awaited);
        if (work->awaited[i].in_room)
            count_nights (&work->awaited[i].nights, number * PAGE, page->awaited_in_room);
    }
    call->arena->used = mark;
}

/* ---- one night */

/* Overbooking is not offered to portals. A hold closes a night, but is no booking yet. */
static enum night_state counter_state (
    const struct counter_page *page, const struct offer_head *head, unsigned i, int64_t own, int64_t blocks)
{
    int64_t capacity = (page->mask >> i & 1) != 0 ? page->capacity[i] : head->capacity;
    int64_t rooms = capacity - page->blocked[i] + blocks, confirmed = counter_page_confirmed (page, i) - own;
    if (confirmed + page->held[i] < rooms)
        return NIGHT_OPEN;
    return confirmed > 0 && confirmed >= rooms ? NIGHT_RESERVED : NIGHT_CLOSED;
}

static enum night_state offer_state (const struct nights_export *work, const struct page *page, uint64_t night)
{
    const struct offer_head *head = &work->portal.head;
    unsigned i = night % PAGE;
    enum night_state state = counter_state (&page->offer, head, i, page->own[i], page->blocks[i]);
    if (state != NIGHT_OPEN)
        return state;
    int64_t blocks = (int64_t) page->blocks[i] - page->awaited[i];
    if (page->awaited_in_room[i] > 0 || counter_state (&page->offer, head, i, page->own[i], blocks) != NIGHT_OPEN)
        return NIGHT_CLOSED;
    if (!id_is_zero (&head->quota) &&
        counter_state (&page->quota, &work->quota, i, page->own[i], -(int64_t) page->awaited_in_quota[i]) != NIGHT_OPEN)
        return NIGHT_CLOSED;
    bool closed = !work->on_sale || !offer_has_range (head, night, 1) || page->days[i].closed;
    return closed && night < work->portal.today + CLOSED_DAYS ? NIGHT_CLOSED : NIGHT_OPEN;
}

static void next_occupant (struct nights_export *work, uint64_t night)
{
    struct service_call *call = work->portal.call;
    const struct calendar *calendar = &work->portal.calendar;
    struct units_occupant *occupant = &work->occupant;
    uint32_t number = (uint32_t) calendar->unit_number;
    size_t mark = call->arena->used;
    if (!units_occupant_next (call, &calendar->offer, number, night, occupant)) {
        occupant->begin = occupant->end = UINT64_MAX;
    } else if ((occupant->flags & UNITS_FLAG_BLOCK) != 0) {
        struct key key = units_period_key (TABLE_UNIT_BLOCK, &calendar->offer, number, occupant->end - 1);
        struct unit_block block;
        bool imported = service_load (call, &key, &unit_block_type, &block) && block.has_calendar;
        work->occupant_state = imported ? NIGHT_OPEN : NIGHT_CLOSED;
    } else {
        struct reservation booked;
        bool confirmed =
            reserve_load (call, &occupant->reservation, &booked) && booked.state == RESERVE_STATE_CONFIRMED;
        work->occupant_state = confirmed ? NIGHT_RESERVED : NIGHT_CLOSED;
    }
    call->arena->used = mark;
}

static bool is_own (const struct nights_export *work, const struct id *reservation, uint64_t night)
{
    for (size_t i = 0; i < work->own_count; i++)
        if (id_equal (&work->own[i].reservation, reservation))
            return work->own[i].nights.begin <= night && night < work->own[i].nights.end;
    return false;
}

static struct night judge_night (struct nights_export *work, const struct page *page, uint64_t night)
{
    const struct units_occupant *occupant = &work->occupant;
    enum night_state state = offer_state (work, page, night);
    if (!work->portal.calendar.has_unit)
        return (struct night){.state = state};
    if (occupant->end <= night)
        next_occupant (work, night);
    if (night < occupant->begin || work->occupant_state == NIGHT_OPEN)
        return (struct night){.state = state == NIGHT_OPEN ? NIGHT_OPEN : NIGHT_CLOSED};
    if (work->occupant_state == NIGHT_CLOSED)
        return (struct night){.state = NIGHT_CLOSED};
    if (page->own[night % PAGE] > 0 && is_own (work, &occupant->reservation, night))
        return (struct night){.state = NIGHT_OPEN};
    return (struct night){.state = NIGHT_RESERVED, .reservation = occupant->reservation};
}

/* ---- events */

/* A running stay keeps its first night, and so its UID. False if there are too many events. */
static bool end_run (struct nights_export *work)
{
    const struct portal *portal = &work->portal;
    struct calendar_export_reply *reply = work->reply;
    bool reserved = work->run.state == NIGHT_RESERVED;
    uint64_t arrival = reserved || work->nights.begin > portal->today ? work->nights.begin : portal->today;
    if (work->run.state == NIGHT_OPEN || work->nights.end <= portal->today)
        return true;
    if (reply->events_count == CALENDAR_EXPORT_REPLY_EVENTS_COUNT_MAX)
        return false;
    reply->events[reply->events_count++] =
        (struct calendar_event){.uid = portal_uid (portal->call, &portal->calendar.calendar, arrival),
            .summary = reserved ? BYTES_LITERAL ("Reserved") : BYTES_LITERAL ("Not available"),
            .stamp_ms = portal->calendar.created_ms,
            .has_arrival = true,
            .arrival = arrival,
            .has_departure = true,
            .departure = work->nights.end};
    return true;
}

static bool add_page (struct nights_export *work, uint64_t number, struct page *page)
{
    load_page (work, number, page);
    for (uint64_t night = number * PAGE; night < (number + 1) * PAGE && night < DAY_NUMBER_MAX; night++) {
        struct night now = judge_night (work, page, night);
        if (night != work->nights.end || now.state != work->run.state ||
            !id_equal (&now.reservation, &work->run.reservation)) {
            if (!end_run (work))
                return false;
            work->run = now;
            work->nights.begin = night;
        }
        work->nights.end = night + 1;
    }
    return true;
}

static bool number_visit (void *argument, struct bytes key, struct bytes value)
{
    uint64_t *found = argument;
    (void) value;
    if (counter_page_number (key) < *found)
        *found = counter_page_number (key);
    return false;
}

static void find_page (const struct nights_export *work, const struct id *counter, uint64_t from, uint64_t *found)
{
    struct key start, end;
    if (from > DAY_NUMBER_MAX / PAGE || id_is_zero (counter))
        return;
    counter_page_range (counter, (uint32_t) from, DAY_NUMBER_MAX / PAGE, &start, &end);
    state_scan (work->portal.call->state, key_of (&start), key_of (&end), false, number_visit, found);
}

/* The next page with anything to export, from `from` on; UINT64_MAX if there is none. */
static uint64_t next_page (const struct nights_export *work, uint64_t from)
{
    uint64_t found = UINT64_MAX;
    if (from <= (work->portal.today + CLOSED_DAYS) / PAGE)
        return from;
    find_page (work, &work->portal.head.offer, from, &found);
    find_page (work, &work->portal.head.quota, from, &found);
    for (const struct resource_rival *rival = work->resources != NULL ? work->resources->rivals : NULL; rival != NULL;
         rival = rival->next)
        if (rival->side->head.bucket_kind == BUCKET_KIND_NIGHT)
            find_page (work, &rival->side->head.offer, from, &found);
    return found;
}

/* False at a limit, or if stored data is corrupt. */
static bool list_events (
    struct service_call *call, const struct calendar *calendar, struct calendar_export_reply *reply)
{
    struct nights_export work = {.reply = reply, .quota.state = OFFER_STATE_OPEN};
    const struct offer_head *head = &work.portal.head;
    struct page *page = service_alloc (call, sizeof *page);
    struct bytes name;
    if (!portal_open (call, calendar, &work.portal))
        return false;
    if (!id_is_zero (&head->quota) && !offer_head_load (call, &head->quota, &work.quota))
        service_damage (call); /* offers are never deleted */
    work.on_sale = head->state == OFFER_STATE_OPEN && work.quota.state == OFFER_STATE_OPEN &&
                   head->bucket_kind == BUCKET_KIND_NIGHT &&
                   (!calendar->has_unit || portal_unit_name (call, calendar, &name));
    work.resources = head->bucket_kind == BUCKET_KIND_NIGHT ? resources_open (call, head, NULL) : NULL;
    list_own (&work);
    list_blocks (&work);
    if (!id_is_zero (&head->quota) && call->rules >= RULES_5)
        list_taken_of_quota (&work);
    if (work.resources != NULL)
        list_rivals (&work);
    uint64_t today = work.portal.today, pages = 0;
    uint64_t number = (today > COUNTER_RUN_BUCKETS_MAX ? today - COUNTER_RUN_BUCKETS_MAX : 0) / PAGE;
    for (; number != UINT64_MAX && pages++ < PAGES_MAX && add_page (&work, number, page);)
        number = next_page (&work, number + 1);
    return number == UINT64_MAX && end_run (&work);
}

struct night_set portal_nights_closed (struct service_call *call, const struct calendar *calendar)
{
    struct calendar_nights *nights = service_alloc (call, CALENDAR_EXPORT_REPLY_EVENTS_COUNT_MAX * sizeof *nights);
    size_t mark = call->arena->used;
    struct calendar_export_reply reply = {
        .events = service_alloc (call, CALENDAR_EXPORT_REPLY_EVENTS_COUNT_MAX * sizeof *reply.events)};
    (void) list_events (call, calendar, &reply);
    for (size_t i = 0; i < reply.events_count; i++)
        nights[i] = (struct calendar_nights){reply.events[i].arrival, reply.events[i].departure};
    call->arena->used = mark;
    return night_set_of (nights, reply.events_count);
}

bool portal_nights_export (
    struct service_call *call, const struct calendar *calendar, struct calendar_export_reply *reply)
{
    if (list_events (call, calendar, reply) || call->damaged)
        return !call->damaged;
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "CALENDAR_TOO_LARGE",
        "the calendar would have more than 2,000 events, or span more than 80 years; sell fewer years ahead", NULL);
    return false;
}
