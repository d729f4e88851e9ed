/* The laws of manor.h. */
#include "test/calls/manor.h"

#include <stdio.h>

#include "schemas/generated/calendar.h"

#define NIGHTS (MANOR_NIGHTS + 3)
#define HOURS (24 * NIGHTS)

enum { ROOM_ONE = 1, ROOM_TWO = 2, ROOM_THREE = 4, TABLE_FOUR = 8, TABLE_TWO = 16, TABLE_OTHER_TWO = 32 };

/* ---- what the bookings have */

/* The next write would overwrite the reply. */
static const struct reserve_list_reply *keep_for_step (struct calls_world *world, const struct reserve_list_reply *list)
{
    const size_t size = 2048 * (list->reservations_count + 1);
    uint8_t *body = calls_zero (&world->step_arena, size);
    struct reserve_list_reply *kept = calls_zero (&world->step_arena, sizeof *kept);
    size_t len = 0;
    if (codec_encode (&reserve_list_reply_type, list, body, size, &len) != STATUS_OK ||
        codec_decode (&reserve_list_reply_type, bytes_of (body, len), CODEC_STRICT, &world->step_arena, kept, NULL) !=
            STATUS_OK)
        calls_fail ("the manor's bookings cannot be copied", NULL);
    return kept;
}

void manor_read_bookings (struct manor *manor)
{
    struct reserve_list_request request = {.has_provider = true,
        .provider = manor->provider,
        .has_first_day = true,
        .first_day = (uint64_t) manor_today (manor) - 12,
        .has_page_size = true,
        .page_size = 1000};
    const struct reserve_list_reply *list = keep_for_step (manor->world,
        calls_read (calls_shard_of (manor->world, &manor->provider), METHOD_NUMBER_RESERVE_LIST, &request));
    if (list->page_token.len > 0)
        calls_fail ("the manor has too many bookings for one page", NULL);
    manor->bookings = list->reservations;
    manor->count = list->reservations_count;
}

static enum manor_offer offer_of (const struct manor *manor, const struct id *id)
{
    enum manor_offer offer = WING;
    while (!id_equal (&manor->offers[offer], id))
        offer++;
    return offer;
}

static bool takes (const struct reservation *booked, size_t i, int64_t bucket)
{
    const struct reserve_item *item = &booked->items[i];
    uint64_t end = item->first + (item->has_count ? item->count : 1);
    for (const struct reserve_item *freed = booked->freed; freed != NULL && freed < booked->freed + booked->freed_count;
         freed++)
        if (id_equal (&freed->offer, &item->offer) && freed->first + freed->count == end &&
            freed->first >= item->first &&
            (!freed->has_number || freed->number == (item->has_number ? item->number : i + 1)))
            end = freed->first;
    return booked->state <= RESERVE_STATE_CONFIRMED && (int64_t) item->first <= bucket && bucket < (int64_t) end;
}

static unsigned units_of (const struct unit_assignment *stay)
{
    static const char names[] = "123ABC";
    unsigned units = 0;
    for (size_t i = 0; i < stay->units_count; i++)
        units |= 1U << (strchr (names, stay->units[i].data[0]) - names);
    return units;
}

/* The rooms that one night needs. */
struct need {
    int doubles, singles, unnamed, houses;
};

static void add_need (struct need *need, enum manor_offer offer, int sign)
{
    need->doubles += sign * (offer == DOUBLE || offer == DOUBLE_SAVER || offer == SUITE ? 1
                                : offer == WHOLE_HOUSE                                  ? 2
                                                                                        : 0);
    need->singles += sign * (offer == SINGLE || offer == WHOLE_HOUSE);
    need->unnamed += sign * (offer == AGENT);
    need->houses += sign * (offer == SUITE || offer == WHOLE_HOUSE);
}

static bool has_night (const struct manor *manor, const struct reservation *booked, int64_t night)
{
    for (size_t i = 0; i < booked->items_count; i++)
        if (offer_of (manor, &booked->items[i].offer) <= DAY && takes (booked, i, night))
            return true;
    return false;
}

/* An upgraded guest needs a room of the type that they have. */
static struct need need_of (const struct manor *manor, const struct reservation *booked, int64_t night)
{
    struct need need = {0};
    for (size_t i = 0; i < booked->items_count; i++)
        if (takes (booked, i, night))
            add_need (&need, offer_of (manor, &booked->items[i].offer), 1);
    for (const struct unit_assignment *stay = booked->assignments;
         stay != NULL && stay < booked->assignments + booked->assignments_count; stay++)
        if (stay->has_sold_offer && has_night (manor, booked, night) && (int64_t) stay->first <= night &&
            night < (int64_t) (stay->first + stay->count)) {
            add_need (&need, offer_of (manor, &stay->sold_offer), -1);
            add_need (&need, offer_of (manor, &stay->offer), 1);
        }
    return need;
}

bool manor_is_for (const struct reservation *booked, const struct manor_event *event)
{
    char note[16];
    (void) snprintf (note, sizeof note, "%u", event->number);
    return bytes_equal (booked->note, bytes_text (note));
}

static const struct reservation *booking_of (const struct manor *manor, const struct manor_event *event)
{
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++)
        if (booked->state == RESERVE_STATE_CONFIRMED && manor_is_for (booked, event))
            return booked;
    return NULL;
}

static bool is_guest (const struct manor_event *event)
{
    return event->meaning == RESERVED || event->meaning == TENTATIVE;
}

static bool lacks_night (const struct manor *manor, const struct manor_event *event, int64_t night)
{
    const struct reservation *booked = is_guest (event) ? booking_of (manor, event) : NULL;
    return is_guest (event) && !event->is_timed && event->first <= night && night < event->end &&
           (booked == NULL || !has_night (manor, booked, night));
}

/* Of the unbooked guests for the suite or the house, only one could ever have it. */
static struct need need_of_all (const struct manor *manor, int64_t night)
{
    struct need all = {0};
    bool wanted[MANOR_OFFERS] = {false};
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++) {
        const struct need need = need_of (manor, booked, night);
        all = (struct need){all.doubles + need.doubles, all.singles + need.singles, all.unnamed + need.unnamed,
            all.houses + need.houses};
    }
    for (const struct manor_portal *portal = manor->portals; portal < manor->portals + MANOR_PORTALS; portal++)
        for (size_t i = 0; portal->is_connected && i < MANOR_EVENTS; i++)
            if (lacks_night (manor, &portal->events[i], night)) {
                wanted[portal->offer] = true;
                add_need (&all, portal->offer, portal->offer < SUITE);
            }
    add_need (&all, wanted[WHOLE_HOUSE] ? WHOLE_HOUSE : SUITE, wanted[WHOLE_HOUSE] || wanted[SUITE]);
    return all;
}

static const struct reservation *earlier_self (const struct manor *before, const struct reservation *booked)
{
    static const struct reservation none = {.state = RESERVE_STATE_CANCELLED};
    for (const struct reservation *old = before->bookings; old != NULL && old < before->bookings + before->count; old++)
        if (id_equal (&old->reservation, &booked->reservation))
            return old;
    return &none;
}

/* ---- M1 and M2: rooms */

static unsigned rooms_of (const struct manor *manor, const struct reservation *booked, int64_t night)
{
    unsigned rooms = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        const enum manor_offer offer = offer_of (manor, &booked->items[i].offer);
        rooms |= !takes (booked, i, night) ? 0 : offer == SUITE ? ROOM_ONE : offer == WHOLE_HOUSE ? 7 : 0;
    }
    for (const struct unit_assignment *stay = booked->assignments;
         stay != NULL && stay < booked->assignments + booked->assignments_count; stay++)
        if (has_night (manor, booked, night) && (int64_t) stay->first <= night &&
            night < (int64_t) (stay->first + stay->count))
            rooms |= units_of (stay) & 7;
    return rooms;
}

/* M7. Where the room has a booking already, the portal may only echo that. So may one that lists the house, where another portal has a room. */
static void check_shown (
    const struct manor *manor, const struct manor *before, const struct manor_portal *portal, int64_t night)
{
    const unsigned listed = portal->offer == WHOLE_HOUSE ? 7
                            : portal->offer == SINGLE    ? ROOM_THREE
                            : portal->room == 2          ? ROOM_TWO
                                                         : ROOM_ONE;
    bool is_shown = false;
    for (const struct manor_event *event = portal->events; event < portal->events + MANOR_EVENTS; event++)
        is_shown = is_shown || (event->meaning == SHOWN_TAKEN && event->first <= night && night < event->end &&
                                   (event->unclear >> (night - event->first) & 1) == 0);
    for (const struct manor_portal *other = manor->portals; other < manor->portals + MANOR_PORTALS; other++)
        is_shown = is_shown && (other == portal || portal->offer != WHOLE_HOUSE || !manor_shows_night (other, night));
    for (size_t i = 0; is_shown && i < before->count; i++) {
        const struct reservation *old = &before->bookings[i];
        is_shown = (rooms_of (before, old, night) & listed) == 0 &&
                   !(id_equal (&old->calendar, &portal->calendar) && has_night (before, old, night));
    }
    for (size_t i = 0; is_shown && i < manor->count; i++) {
        const struct reservation *booked = &manor->bookings[i];
        if (!booked->has_calendar && (rooms_of (manor, booked, night) & listed) != 0 &&
            !has_night (before, earlier_self (before, booked), night))
            calls_fail ("M7: a sale takes a room that a portal shows as taken", &booked->reservation);
    }
}

static void check_night (const struct manor *manor, const struct manor *before, int64_t night, bool is_direct)
{
    const struct need all = need_of_all (manor, night), old = need_of_all (before, night);
    const int overbooking = (int) manor->overbooking;
    unsigned taken = 0;
    for (size_t i = 0; i < MANOR_PORTALS; i++)
        check_shown (manor, before, &manor->portals[i], night);
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++) {
        const unsigned rooms = rooms_of (manor, booked, night);
        if ((rooms & taken) != 0)
            calls_fail ("M1: a room has two bookings", &booked->reservation);
        taken |= rooms;
        const struct need now = need_of (manor, booked, night),
                          was = need_of (before, earlier_self (before, booked), night);
        const bool grows = now.doubles + now.singles + now.unnamed > was.doubles + was.singles + was.unnamed;
        if ((is_direct || !booked->has_calendar) &&
            ((now.doubles > was.doubles && all.doubles > 2 + overbooking) ||
                (now.singles > was.singles && all.singles > 1) || (now.houses > was.houses && all.houses > 1) ||
                (manor->has_wing && grows && all.doubles + all.singles + all.unnamed > 3)) &&
            (!booked->has_calendar || all.doubles > old.doubles || all.singles > old.singles))
            calls_fail ("M2: a sale leaves a guest without a room", &booked->reservation);
    }
}

/* ---- M1 and M2: the hall */

static bool hires_hall (const struct manor *manor, const struct reservation *booked, int64_t hour)
{
    const int64_t local = hour + manor->offset_h, day = (local - manor->day_from_h) / 24;
    for (size_t i = 0; i < booked->items_count; i++) {
        const enum manor_offer offer = offer_of (manor, &booked->items[i].offer);
        if (offer == HOUR ? takes (booked, i, hour)
                          : offer == DAY && takes (booked, i, day) && local < 24 * day + manor->day_to_h)
            return true;
    }
    return false;
}

static bool shows_hour (const struct manor_event *event, int64_t hour)
{
    return is_guest (event) && event->is_timed && event->first <= hour && hour < event->end;
}

static bool has_event (const struct manor *manor, const struct reservation *booked, int64_t hour)
{
    for (const struct manor_portal *portal = manor->portals; portal < manor->portals + MANOR_PORTALS; portal++)
        for (const struct manor_event *event = portal->events; event < portal->events + MANOR_EVENTS; event++)
            if (shows_hour (event, hour) && booking_of (manor, event) == booked)
                return true;
    return false;
}

static void check_hall (const struct manor *manor, const struct manor *before, int64_t hour, bool is_direct)
{
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++) {
        const bool returns = is_direct && earlier_self (before, booked)->stage == RESERVE_STAGE_CANCELLED;
        for (size_t i = 0; returns && i < manor->count && has_event (manor, booked, hour); i++)
            if (!bytes_equal (manor->bookings[i].note, booked->note) && hires_hall (manor, &manor->bookings[i], hour))
                calls_fail ("M1: a reinstated event takes sold hours", &booked->reservation);
        if (!hires_hall (manor, booked, hour))
            continue;
        const bool is_new =
            (is_direct || !booked->has_calendar) && !hires_hall (manor, earlier_self (before, booked), hour);
        for (const struct reservation *other = manor->bookings; other != NULL && other < manor->bookings + manor->count;
             other++)
            for (int64_t gap = is_new ? -manor->buffer_h : 0; other != booked && gap <= (is_new ? manor->buffer_h : 0);
                 gap++)
                if (hires_hall (manor, other, hour + gap))
                    calls_fail ("M1: the hall has two bookings, or no buffer between them", &booked->reservation);
        for (const struct manor_portal *portal = manor->portals; is_new && portal < manor->portals + MANOR_PORTALS;
             portal++)
            for (const struct manor_event *event = portal->events; event < portal->events + MANOR_EVENTS; event++)
                if (shows_hour (event, hour) && booking_of (manor, event) != booked &&
                    (portal->is_connected || booking_of (manor, event) != NULL))
                    calls_fail ("M2: a sale takes the time of a portal's event", &booked->reservation);
    }
}

/* ---- M1 and M2: tables */

static unsigned tables_of (const struct manor *manor, const struct reservation *booked, int64_t hour)
{
    unsigned tables = 0;
    for (size_t i = 0; i < booked->items_count; i++)
        for (size_t k = 0; offer_of (manor, &booked->items[i].offer) >= FOUR && takes (booked, i, hour) &&
                           k < booked->assignments_count;
             k++)
            if (booked->assignments[k].first == booked->items[i].first &&
                hour < (int64_t) (booked->assignments[k].first + booked->assignments[k].count) &&
                offer_of (manor, &booked->assignments[k].offer) >= FOUR) {
                tables |= units_of (&booked->assignments[k]);
                if (booked->assignments[k].units_count == 0)
                    calls_fail ("M1: a party has no table", &booked->reservation);
            }
    return tables;
}

static void check_tables (const struct manor *manor, const struct manor *before, int64_t hour)
{
    const unsigned terrace = TABLE_TWO | TABLE_OTHER_TWO;
    unsigned taken = 0;
    bool grows = false;
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++) {
        const unsigned tables = tables_of (manor, booked, hour);
        if ((tables & taken) != 0)
            calls_fail ("M1: a table has two parties", &booked->reservation);
        taken |= tables;
        grows = grows ||
                ((tables & terrace) != 0 && (tables_of (before, earlier_self (before, booked), hour) & terrace) == 0);
    }
    if (grows && (taken & terrace) == terrace)
        calls_fail ("M2: the terrace has more parties than its quota", &manor->provider);
}

void manor_check_sales (const struct manor *manor, const struct manor *before, bool is_direct)
{
    bool has_hours = false;
    for (int64_t night = manor_today (manor); night < manor_today (manor) + NIGHTS; night++)
        check_night (manor, before, night, is_direct);
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++)
        for (size_t i = 0; i < booked->items_count; i++)
            has_hours = has_hours || (offer_of (manor, &booked->items[i].offer) >= DAY &&
                                         booked->version != earlier_self (before, booked)->version);
    for (int64_t hour = manor_hour (manor); has_hours && hour < manor_hour (manor) + HOURS; hour++) {
        check_hall (manor, before, hour, is_direct);
        check_tables (manor, before, hour);
    }
}

/* ---- M3 */

static bool is_left_out (const struct manor *manor, const struct manor_portal *reader, int64_t night)
{
    const bool may_be_running = night == manor_today (manor) && manor_shows_night (reader, night + 1);
    if (reader->joins && (manor_shows_night (reader, night) || may_be_running))
        return true;
    for (const struct manor_portal *portal = manor->portals; portal < manor->portals + MANOR_PORTALS; portal++)
        for (const struct manor_event *event = portal->events; event < portal->events + MANOR_EVENTS; event++) {
            const int64_t first = event->is_timed ? event->first / 24 - 2 : event->first,
                          end = event->is_timed ? event->end / 24 + 3 : event->end;
            if (event->meaning != NO_EVENT && (portal == reader || event->meaning == BLOCKED) && first <= night &&
                night < end)
                return true;
        }
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++)
        if (id_equal (&booked->calendar, &reader->calendar) && has_night (manor, booked, night))
            return true;
    return false;
}

static bool can_book (struct manor *manor, enum manor_offer offer, int64_t night)
{
    struct calls_world *world = manor->world;
    const struct calls_savepoint saved = calls_save (world);
    const bool can =
        manor_send (manor, METHOD_NUMBER_RESERVE_CREATE,
            &(struct reserve_create_request){.reservation = calls_new_id (world, id_hash (&manor->provider)),
                .mode = RESERVE_MODE_BOOK,
                .items = &(struct reserve_item){.offer = manor->offers[offer], .first = (uint64_t) night},
                .items_count = 1}) != NULL;
    calls_roll_back (world, saved);
    return can;
}

void manor_check_export (struct manor *manor, const struct manor_portal *portal)
{
    const struct calendar_export_reply *export = laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_EXPORT,
        &(struct calendar_export_request){.calendar = portal->calendar, .key = BYTES_LITERAL (MANOR_KEY)});
    for (int64_t night = manor_today (manor); night < manor_today (manor) + NIGHTS; night++) {
        bool is_open = !is_left_out (manor, portal, night);
        for (const struct calendar_event *event = export->events;
             event != NULL && event < export->events + export->events_count; event++)
            is_open = is_open && (night < (int64_t) event->arrival || night >= (int64_t) event->departure);
        if (is_open && !can_book (manor, portal->offer, night))
            calls_fail ("M3: an export is open where nothing can be sold", &portal->calendar);
    }
}

/* ---- M4 */

static bool may_overlap (const struct manor *manor)
{
    for (int64_t hour = manor_hour (manor); hour < manor_hour (manor) + HOURS; hour++) {
        size_t parties = 0;
        for (const struct reservation *booked = manor->bookings;
             booked != NULL && booked < manor->bookings + manor->count; booked++)
            parties += hires_hall (manor, booked, hour) || (booked->has_calendar && has_event (manor, booked, hour));
        if (parties > 1)
            return true;
    }
    return false;
}

void manor_check_conflicts (struct manor *manor)
{
    for (const struct manor_portal *portal = manor->portals; portal < manor->portals + MANOR_PORTALS; portal++) {
        uint64_t roomless = 0;
        for (const struct manor_event *event = portal->events;
             portal->is_connected && event < portal->events + MANOR_EVENTS; event++) {
            bool lacks = false;
            for (int64_t night = manor_today (manor); night < manor_today (manor) + NIGHTS; night++)
                lacks = lacks || lacks_night (manor, event, night);
            roomless += lacks && event->meaning == RESERVED;
        }
        const struct calendar_reply *shown = roomless == 0
                                                 ? NULL
                                                 : laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_GET,
                                                       &(struct calendar_request){.calendar = portal->calendar});
        if (roomless > 0 && shown->calendar.conflicts < roomless)
            calls_fail ("M4: a portal's guest has no room, and is no conflict", &portal->calendar);
    }
    const struct conflicts_reply *listed = laws_must (manor->world, manor->owner, METHOD_NUMBER_CATALOG_CONFLICTS,
        &(struct conflicts_request){.provider = manor->provider});
    for (const struct conflict *row = listed->conflicts;
         row != NULL && row < listed->conflicts + listed->conflicts_count; row++) {
        bool has_portal = false, is_old = false; /* cluster version 5 sold some things twice */
        const bool is_hall = bytes_equal (row->name, BYTES_LITERAL ("Hall"));
        for (size_t i = 0; i < row->bookings_count; i++) {
            const struct reservation *booked =
                earlier_self (manor, &(struct reservation){.reservation = row->bookings[i].reservation});
            has_portal = has_portal || booked->has_calendar;
            is_old = is_old || booked->created_ms < manor->upgraded_ms;
        }
        const int64_t last_night = manor_today (manor) - 1; /* it lasts until the morning */
        is_old = is_old || (last_night <= manor->last_overbooked_night && need_of_all (manor, last_night).doubles > 2);
        if (!is_old && (!has_portal || !is_hall))
            calls_fail ("M4: a conflict is listed that the model does not see", &row->bookings->reservation);
    }
    bool has_conflict = listed->conflicts_count > 0;
    for (const struct manor_portal *portal = manor->portals; !has_conflict && portal < manor->portals + MANOR_PORTALS;
         portal++)
        if (portal->is_connected && portal->offer == DAY) {
            const struct calendar_reply *shown = laws_must (manor->world, manor->owner, METHOD_NUMBER_CALENDAR_GET,
                &(struct calendar_request){.calendar = portal->calendar});
            has_conflict = shown->calendar.conflicts > 0;
        }
    if (!has_conflict && may_overlap (manor))
        calls_fail ("M4: two parties have the hall, and no conflict is listed", &manor->provider);
}

/* ---- M5 */

static unsigned checked_in_to (const struct manor *manor, const struct reservation *booked)
{
    const enum manor_offer offer = booked->items_count == 1 ? offer_of (manor, &booked->items->offer) : WING;
    if (booked->stage != RESERVE_STAGE_CHECKED_IN || offer == WING ||
        (offer >= FOUR && (int64_t) (booked->items->first + booked->items->count) + 10 < manor_hour (manor)))
        return 0;
    return offer == SUITE            ? ROOM_ONE
           : offer == WHOLE_HOUSE    ? 7
           : booked->has_assignments ? units_of (booked->assignments)
                                     : 0;
}

void manor_check_parties (const struct manor *manor, const struct manor *before, bool has_warned)
{
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++) {
        const struct reservation *old = earlier_self (before, booked);
        const bool is_record = offer_of (manor, &booked->items->offer) < DAY && /* of a stay that ended before today */
                               (int64_t) (booked->items->first + booked->items->count) < manor_today (manor);
        const unsigned units =
            ((old->stage == RESERVE_STAGE_CONFIRMED && !old->has_stages) || old->items_count == 0) && !is_record
                ? checked_in_to (manor, booked)
                : 0;
        for (const struct reservation *other = manor->bookings;
             units != 0 && other != NULL && other < manor->bookings + manor->count; other++)
            if (other != booked && (units & checked_in_to (manor, other) & (has_warned ? 7 : ~0U)) != 0)
                calls_fail ("M5: two parties are checked in to one room or table", &booked->reservation);
    }
}

/* ---- M8 */

void manor_check_kept (const struct manor *manor, const struct manor *before)
{
    for (size_t i = 0; i < manor->count; i++) {
        const struct reservation *booked = &manor->bookings[i], *old = earlier_self (before, booked);
        if (old->state == RESERVE_STATE_CONFIRMED && booked->state != old->state)
            calls_fail ("M8: a change of the set-up cancels a booking", &booked->reservation);
        for (size_t k = 0; old->items_count == 0 && booked->note.len > 0 && k < before->count; k++)
            if (before->bookings[k].stage == RESERVE_STAGE_CONFIRMED &&
                bytes_equal (before->bookings[k].note, booked->note))
                calls_fail ("M8: a portal's guest is booked twice", &booked->reservation);
    }
    for (int64_t night = manor_today (manor); night < manor_today (manor) + NIGHTS; night++)
        check_night (manor, manor, night, false);
    for (int64_t hour = manor_hour (manor); manor->offset_h != before->offset_h && hour < manor_hour (manor) + HOURS;
         hour++) {
        check_hall (manor, manor, hour, false);
        check_tables (manor, manor, hour);
    }
}

/* ---- M6 */

static const struct avail_check_reply *read_free (struct manor *manor)
{
    struct avail_query queries[DAY + 1];
    for (enum manor_offer offer = WING; offer <= DAY; offer++)
        queries[offer] = (struct avail_query){
            .offer = manor->offers[offer], .first = (uint64_t) manor_today (manor), .has_count = true, .count = NIGHTS};
    return laws_must (manor->world, manor->owner, METHOD_NUMBER_AVAIL_CHECK,
        &(struct avail_check_request){.queries = queries, .queries_count = DAY + 1});
}

/* A mere block of a room gives way to a portal's guest. At version 5, both could be counted in a quota or the overbooking. */
static uint64_t blocks_giving_way (const struct manor *manor, int64_t night)
{
    uint64_t blocks = 0, guests = 0;
    for (const struct manor_portal *portal = manor->portals; portal < manor->portals + MANOR_PORTALS; portal++)
        for (const struct manor_event *event = portal->events; event < portal->events + MANOR_EVENTS; event++)
            if (portal->offer < SUITE && event->first <= night && night < event->end) {
                blocks += event->meaning == BLOCKED;
                guests += is_guest (event);
            }
    return blocks < guests ? blocks : guests;
}

void manor_check_upgrade (struct manor *manor)
{
    const struct manor before = *manor;
    manor->upgraded_ms = manor->world->now_ms;
    const struct avail_check_reply *was = read_free (manor);
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        calls_upgrade (&manor->world->shards[i]);
    calls_background (&manor->world->shards[1]);
    const struct avail_check_reply *now = read_free (manor);
    manor_read_bookings (manor);
    for (const struct reservation *booked = manor->bookings; booked != NULL && booked < manor->bookings + manor->count;
         booked++)
        if (booked->version != earlier_self (&before, booked)->version)
            calls_fail ("M6: the upgrade changes a booking", &booked->reservation);
    for (size_t i = 0; i < now->rows_count; i++)
        if (now->rows[i].free > was->rows[i].free + blocks_giving_way (manor, (int64_t) now->rows[i].bucket)) {
            char text[64];
            (void) snprintf (
                text, sizeof text, "M6: the upgrade frees night %llu", (unsigned long long) now->rows[i].bucket);
            calls_fail (text, &now->rows[i].offer);
        }
}
