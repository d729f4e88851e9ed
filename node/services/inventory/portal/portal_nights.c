/* The export for a portal: the nights that it must not sell, without names. */
#include "node/services/inventory/portal/portal_nights.h"

#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/stock/days.h"

#define PAGE COUNTER_PAGE_BUCKETS
#define CLOSED_DAYS 1096 /* so far ahead, nights that are simply not on sale are exported too */
#define PAGES_MAX 1024

static_assert (DAYS_PER_PAGE == PAGE, "counters and restrictions have pages of the same days");

struct night {
    enum night_state state;
    struct id reservation; /* in a room's calendar, where each stay is an event of its own */
};

/* The nights of a reservation that the portal itself has sold. */
struct own_stay {
    struct id reservation;
    struct calendar_nights nights;
};

struct nights_export {
    struct portal portal;
    struct calendar_export_reply *reply;
    struct load_view view;
    const struct nights_blocks *blocks; /* before cluster version 6; otherwise NULL */
    bool on_sale;
    bool may_list_several; /* the portal may sell another room on the nights of its own guests */
    struct own_stay *own;
    size_t own_count;
    struct units_occupant occupant; /* the room's next one */
    enum night_state occupant_state;
    struct night run; /* what the nights of `nights` have in common */
    struct calendar_nights nights;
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
            bool unmoved =
                !stay->settled && !stay->dismissed && !booked.adopted; /* it still has the portal's earlier dates */
            const struct calendar_nights sold = !unmoved ? (struct calendar_nights){stay->arrival, stay->departure}
                                                : stay->has_followed ? stay->followed
                                                                     : (struct calendar_nights){first, end};
            work->own[work->own_count++] =
                (struct own_stay){stay->reservation, {amount_max (first, sold.begin), amount_min (end, sold.end)}};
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

/* A portal that only shows nights as taken lists one room. If its own stay were closed there, the echo would hide the
 * stay's cancellation for ever. */
static bool may_list_several (const struct calendar *calendar)
{
    uint64_t events = 0, taken = 0;
    for (size_t i = 0; i < calendar->titles_count; i++) {
        events += calendar->titles[i].events;
        taken += calendar->titles[i].meaning == CALENDAR_MEANING_TAKEN ? calendar->titles[i].events : 0;
    }
    return !calendar->has_unit && events > 0 && taken == 0;
}

/* ---- one page */

/* Closes the nights that the portal's guests and others have filled together. The portal cannot know that. */
static void close_shared (const struct nights_export *work, const struct counter_page *counters,
    const struct load *loads, struct nights_page *page)
{
    struct service_call *call = work->portal.call;
    const struct offer_head *head = &work->portal.head;
    const struct claims claims = claims_load (call, head, &work->portal.calendar.calendar);
    uint32_t unbooked[PAGE] = {0};
    for (const struct claim *claim = claims.list; claim < claims.list + claims.count; claim++)
        if ((claim->kind & CLAIMS_OF_GUESTS) != 0)
            nights_count (
                &(struct calendar_nights){claim->nights.begin, claim->nights.end}, page->nights.begin, unbooked);
    for (unsigned i = 0; i < PAGE; i++)
        if (page->states[i] == NIGHT_OPEN && load_left (&loads[i]) <= unbooked[i] &&
            page->own[i] + unbooked[i] + head->overbooking < counter_page_total (counters, head, i))
            page->states[i] = NIGHT_CLOSED;
}

/* A hold closes a night, but is no booking yet. Past nights only tell when a running stay began. */
static void judge_load (const struct nights_export *work, struct nights_page *page)
{
    struct service_call *call = work->portal.call;
    const struct offer_head *head = &work->portal.head;
    const struct calendar *calendar = &work->portal.calendar;
    struct counter_page counters;
    struct load loads[PAGE];
    const bool is_past = page->nights.end <= work->portal.today || head->bucket_kind != BUCKET_KIND_NIGHT;
    counter_page_load (call, &head->offer, (uint32_t) (page->nights.begin / PAGE), &counters);
    if (!is_past)
        inventory_load (call, head, calendar->has_unit ? (uint32_t) calendar->unit_number : RESOURCE_WHOLE,
            page->nights, &work->view, loads);
    for (unsigned i = 0; i < PAGE; i++) {
        const int64_t confirmed = (int64_t) counter_page_confirmed (&counters, i) - page->own[i];
        if (confirmed > 0 && confirmed + head->overbooking >= counter_page_total (&counters, head, i))
            page->states[i] = NIGHT_RESERVED;
        else if (!is_past && (loads[i].is_taken || loads[i].is_unit_taken || load_left (&loads[i]) + page->own[i] <= 0))
            page->states[i] = NIGHT_CLOSED;
    }
    if (!is_past && work->may_list_several)
        close_shared (work, &counters, loads, page);
}

static void close_dates (const struct nights_export *work, struct nights_page *page)
{
    struct service_call *call = work->portal.call;
    const struct offer_head *head = &work->portal.head;
    const struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer_day days[PAGE] = {{0}};
    struct offer offer = {0};
    if ((head->features & OFFER_HAS_RESTRICTIONS) != 0)
        days_page_load (call, &head->offer, page->nights.begin / PAGE, days);
    if ((head->features & OFFER_HAS_RESTRICTIONS) != 0 && page->nights.end > work->portal.today)
        (void) service_load (call, &key, &offer_type, &offer);
    const struct time_zone *zone = offer.closures_count > 0 ? days_zone (call, &head->provider) : NULL;
    for (uint64_t night = page->nights.begin; night < page->nights.end; night++) {
        const bool is_off_sale = !work->on_sale || !offer_has_range (head, night, 1) || days[night % PAGE].closed;
        const bool has_closure =
            offer.closures_count > 0 &&
            schedule_closure (&offer, schedule_booked (&offer, head, zone, (struct range){night, night + 1})) != NULL;
        if (page->states[night % PAGE] == NIGHT_OPEN &&
            (has_closure || (is_off_sale && night < work->portal.today + CLOSED_DAYS)))
            page->states[night % PAGE] = NIGHT_CLOSED;
    }
}

static void load_page (const struct nights_export *work, uint64_t number, struct nights_page *page)
{
    const size_t mark = work->portal.call->arena->used;
    *page = (struct nights_page){.nights = load_page_of (number * PAGE)};
    for (size_t i = 0; i < work->own_count; i++)
        nights_count (&work->own[i].nights, page->nights.begin, page->own);
    if (work->blocks != NULL)
        nights_blocks_judge (work->blocks, page);
    else
        judge_load (work, page);
    close_dates (work, page);
    work->portal.call->arena->used = mark;
}

/* ---- one night */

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

static struct night judge_night (struct nights_export *work, const struct nights_page *page, uint64_t night)
{
    const struct units_occupant *occupant = &work->occupant;
    enum night_state state = page->states[night % PAGE];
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

static bool add_page (struct nights_export *work, uint64_t number, struct nights_page *page)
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

struct claimed_page {
    uint64_t from, *found;
};

static void find_claimed_page (void *argument, const struct claims *owner, const struct claim *claim)
{
    const struct claimed_page *search = argument;
    const uint64_t page = amount_max (claim->nights.begin / PAGE, search->from);
    (void) owner;
    if (page * PAGE < claim->nights.end && page < *search->found)
        *search->found = page;
}

static void find_taken_page (
    const struct nights_export *work, const struct offer_head *head, uint64_t from, uint64_t *found)
{
    if (head->bucket_kind != BUCKET_KIND_NIGHT)
        return;
    find_page (work, &head->offer, from, found);
    claims_each (work->portal.call, head, &work->view.claims, find_claimed_page, &(struct claimed_page){from, found});
}

/* The next page with anything to export, from `from` on; UINT64_MAX if there is none. */
static uint64_t next_page (const struct nights_export *work, uint64_t from)
{
    struct service_call *call = work->portal.call;
    const size_t mark = call->arena->used;
    uint64_t found = UINT64_MAX;
    if (from <= (work->portal.today + CLOSED_DAYS) / PAGE)
        return from;
    const struct taken_stocks stocks = taken_stocks (call, &work->portal.head);
    const struct offer_head host = taken_host (call, &work->portal.head);
    const struct resources *resources = resources_open (call, &host, NULL);
    for (size_t k = 0; k < stocks.count; k++)
        find_taken_page (work, &stocks.heads[k], from, &found);
    for (const struct resource_rival *rival = resources != NULL ? resources->rivals : NULL; rival != NULL;
         rival = rival->next)
        find_taken_page (work, &rival->side->head, from, &found);
    call->arena->used = mark;
    return found;
}

/* False at a limit, or if stored data is corrupt. */
static bool list_events (
    struct service_call *call, const struct calendar *calendar, struct calendar_export_reply *reply)
{
    struct nights_export work = {.reply = reply, .may_list_several = may_list_several (calendar)};
    const struct offer_head *head = &work.portal.head;
    struct nights_page *page = service_alloc (call, sizeof *page);
    struct bytes name;
    if (!portal_open (call, calendar, &work.portal))
        return false;
    work.on_sale = taken_state (call, head) == OFFER_STATE_OPEN && head->bucket_kind == BUCKET_KIND_NIGHT &&
                   (!calendar->has_unit || portal_unit_name (call, calendar, &name));
    work.view = (struct load_view){.claims = {CLAIMS_ALL & ~CLAIM_BLOCK, &calendar->calendar, list_shown (&work.portal),
                                       work.portal.import.taken.closures},
        .without_overbooking = true};
    work.blocks = call->rules < RULES_6 ? nights_blocks_open (&work.portal, work.view.claims.shown) : NULL;
    list_own (&work);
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
