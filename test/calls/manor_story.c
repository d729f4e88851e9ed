/* What the manor's desk and owner do. Each story leans towards the rooms, the hall or the tables, so that sales meet. */
#include "test/calls/manor.h"

#include "schemas/generated/tables.h"

#define UPGRADE_STEP_MAX 50
#define HOUR_MS UINT64_C (3600000)

static const enum manor_offer areas[][6] = {{DOUBLE, DOUBLE, DOUBLE_SAVER, SINGLE, SUITE, WHOLE_HOUSE},
    {DOUBLE, AGENT, DOUBLE_SAVER, SINGLE, SUITE, WHOLE_HOUSE}, {DAY, DAY, HOUR, HOUR, HOUR, DOUBLE},
    {FOUR, FOUR, TWO, TWO, TWO, DAY}};

struct story {
    struct manor manor;
    const enum manor_offer *area;
    bool has_warned;
};

/* ---- the set-up */

static void add_units (struct manor *manor, enum manor_offer offer, const char *names, uint64_t people)
{
    for (; *names != '\0'; names++)
        (void) laws_must (manor->world, manor->owner, METHOD_NUMBER_UNITS_ADD,
            &(struct units_add_request){.offer = manor->offers[offer],
                .units = &(
                    struct new_unit){.name = bytes_of (names, 1), .has_most_people = people > 0, .most_people = people},
                .units_count = 1});
}

static struct resource_use use_of (const struct manor *manor, enum manor_offer offer)
{
    static struct bytes rooms[] = {{(const uint8_t *) "1", 1}, {(const uint8_t *) "2", 1}, {(const uint8_t *) "3", 1}},
                        hall[] = {{(const uint8_t *) "Hall", 4}};
    return (struct resource_use){.has_resources = true,
        .resources = offer >= DAY ? hall : rooms,
        .resources_count = offer == WHOLE_HOUSE ? 3 : 1,
        .has_after_minutes = offer >= DAY && manor->buffer_h > 0,
        .after_minutes = offer >= DAY ? 60 * (uint64_t) manor->buffer_h : 0,
        .has_day_period = offer == DAY,
        .day_period = {60 * (uint64_t) manor->day_from_h, 60 * (uint64_t) manor->day_to_h}};
}

static void open_offer (struct manor *manor, enum manor_offer offer)
{
    static const uint64_t capacities[MANOR_OFFERS] = {3, 2, 1, 2, 2, 1, 1, 1, 1, 1, 1, 2};
    const uint64_t per_day = offer >= HOUR ? 24 : 1, first_day = (uint64_t) manor_today (manor) - 2;
    const bool on_wing = manor->has_wing && offer >= DOUBLE && offer <= AGENT;
    struct put_offer_request put = {.offer = calls_new_id (manor->world, id_hash (&manor->provider)),
        .provider = manor->provider,
        .kind = offer == WING || offer == TERRACE ? OFFER_KIND_QUOTA
                : offer < DAY                     ? OFFER_KIND_ROOM
                : offer <= HOUR                   ? OFFER_KIND_HALL
                                                  : OFFER_KIND_TABLE,
        .name = BYTES_LITERAL ("Manor"),
        .currency = BYTES_LITERAL ("GBP"),
        .has_bucket_kind = true,
        .bucket_kind = offer >= HOUR ? BUCKET_KIND_HOUR : BUCKET_KIND_NIGHT,
        .first_bucket = first_day * per_day,
        .last_bucket = (first_day + 60) * per_day,
        .capacity = capacities[offer],
        .has_quota = on_wing || (offer == DOUBLE_SAVER && !manor->has_wing) || offer == TWO,
        .quota = manor->offers[on_wing        ? WING
                               : offer == TWO ? TERRACE
                                              : DOUBLE],
        .has_use = offer >= SUITE && offer <= HOUR,
        .use = use_of (manor, offer),
        .has_policy = offer == DOUBLE && manor->overbooking > 0,
        .policy = {.has_overbooking = true, .overbooking = manor->overbooking}};
    manor->offers[offer] = put.offer;
    (void) laws_must (manor->world, manor->owner, METHOD_NUMBER_CATALOG_PUT_OFFER, &put);
}

static void set_zone (struct manor *manor, int64_t offset_h)
{
    if (manor_send (manor, METHOD_NUMBER_CATALOG_PATCH_PROVIDER,
            &(struct patch_provider_request){.provider = manor->provider,
                .has_bookings_keep = manor_draw (manor, 2) == 0,
                .bookings_keep = ZONE_KEEP_LOCAL_TIME,
                .has_zone = true,
                .zone = {.name = BYTES_LITERAL ("Etc/Manor"), .offset_s = offset_h * 3600}}) != NULL)
        manor->offset_h = offset_h;
}

static void open_manor (struct story *story)
{
    static const int64_t offsets[] = {0, -5, 9}, hours[][2] = {{10, 18}, {10, 22}, {12, 34}};
    struct manor *manor = &story->manor;
    const int64_t *day = hours[manor_draw (manor, 3)];
    manor->provider = laws_open_provider (manor->world, manor->owner, 1);
    manor->has_wing = story->area == areas[1];
    manor->overbooking = !manor->has_wing && manor_draw (manor, 4) == 0;
    manor->day_from_h = day[0];
    manor->day_to_h = day[1];
    manor->buffer_h = manor_draw (manor, 2);
    set_zone (manor, offsets[manor_draw (manor, 3)]);
    for (enum manor_offer offer = WING; offer < MANOR_OFFERS; offer++) {
        open_offer (manor, offer);
        add_units (manor, offer,
            offer == DOUBLE   ? "12"
            : offer == SINGLE ? "3"
            : offer == FOUR   ? "A"
            : offer == TWO    ? "BC"
                              : "",
            offer == FOUR  ? 4
            : offer == TWO ? 2
                           : 0);
    }
    (void) laws_must (manor->world, manor->owner, METHOD_NUMBER_TABLES_COMBINE,
        &(struct tables_combine_request){.provider = manor->provider,
            .tables = (struct bytes[]){BYTES_LITERAL ("A"), BYTES_LITERAL ("B")},
            .tables_count = 2});
}

/* With the wing, nothing draws on the doubles, because a quota is one level deep. */
static enum manor_offer draw_offer (const struct story *story)
{
    const enum manor_offer offer = story->area[manor_draw (&story->manor, 6)];
    return offer == DOUBLE_SAVER && story->manor.has_wing ? AGENT : offer;
}

/* ---- the desk */

static struct reserve_item draw_item (const struct story *story)
{
    const struct manor *manor = &story->manor;
    const enum manor_offer offer = draw_offer (story);
    const int64_t day = manor_today (manor) + manor_draw (manor, MANOR_NIGHTS);
    const int64_t first = offer >= FOUR   ? manor_hour (manor) + manor_draw (manor, 4)
                          : offer == HOUR ? 24 * day + manor_draw (manor, 24)
                                          : day;
    return (struct reserve_item){.offer = manor->offers[offer],
        .first = (uint64_t) first,
        .has_count = true,
        .count = 1 + (uint64_t) manor_draw (manor, offer == DAY    ? 1
                                                   : offer >= FOUR ? 2
                                                                   : 3),
        .has_people = offer >= FOUR,
        .people = offer == FOUR  ? 3 + 2 * (uint64_t) manor_draw (manor, 2)
                  : offer == TWO ? 2
                                 : 0};
}

static void sell (struct story *story)
{
    struct manor *manor = &story->manor;
    struct reserve_item items[] = {draw_item (story), draw_item (story)};
    (void) manor_send (manor, METHOD_NUMBER_RESERVE_CREATE,
        &(struct reserve_create_request){.reservation = calls_new_id (manor->world, id_hash (&manor->provider)),
            .mode = manor_draw (manor, 6) == 0 ? RESERVE_MODE_WAITLIST : RESERVE_MODE_BOOK,
            .items = items,
            .items_count = manor_draw (manor, 5) == 0 && !id_equal (&items[0].offer, &items[1].offer) ? 2 : 1,
            .has_customer = true,
            .customer = calls_new_id (manor->world, 0)});
}

static void attend (struct story *story, uint32_t method, const struct id *id)
{
    const struct reserve_reply *reply =
        manor_send (&story->manor, method, &(struct reserve_attend_request){.reservation = *id});
    story->has_warned = reply != NULL && reply->has_warning;
}

/* The model knows only the present times of an event, and not those that a cancelled booking had. */
static bool is_unmoved_event (const struct manor *manor, const struct reservation *booked)
{
    for (const struct manor_portal *portal = manor->portals; portal < manor->portals + MANOR_PORTALS; portal++)
        for (const struct manor_event *event = portal->events; event < portal->events + MANOR_EVENTS; event++)
            if (event->has_moved && manor_is_for (booked, event))
                return false;
    return booked->created_ms > manor->upgraded_ms && id_equal (&booked->items->offer, &manor->offers[DAY]);
}

/* Rooms are assigned before the arrival, so that a stay has one. A portal's booking keeps its dates. */
static void change_booking (struct story *story)
{
    static const char *const rooms[] = {"1", "2", "3"};
    struct manor *manor = &story->manor;
    const struct reservation *booked = &manor->bookings[manor_draw (manor, (int64_t) manor->count)];
    const struct id *id = &booked->reservation;
    struct reserve_item item = draw_item (story);
    const int64_t choice = manor_draw (manor, 10);
    if (booked->stage == RESERVE_STAGE_HELD)
        (void) manor_send (manor, METHOD_NUMBER_RESERVE_CONFIRM, &(struct reserve_confirm_request){.reservation = *id});
    else if (booked->stage == RESERVE_STAGE_CANCELLED && (!booked->has_calendar || is_unmoved_event (manor, booked)))
        attend (story, METHOD_NUMBER_RESERVE_REINSTATE, id);
    else if (booked->stage == RESERVE_STAGE_CHECKED_IN || booked->stage == RESERVE_STAGE_COMPLETED)
        attend (story,
            booked->stage == RESERVE_STAGE_COMPLETED ? METHOD_NUMBER_RESERVE_UNDO : METHOD_NUMBER_RESERVE_CHECK_OUT,
            id);
    else if (choice < 4)
        attend (story, METHOD_NUMBER_RESERVE_CHECK_IN, id);
    else if (choice < 6)
        (void) manor_send (manor, METHOD_NUMBER_RESERVE_CANCEL, &(struct reserve_cancel_request){.reservation = *id});
    else if (choice < 8 && !booked->has_calendar)
        (void) manor_send (manor, METHOD_NUMBER_RESERVE_MOVE,
            &(struct reserve_move_request){.reservation = *id, .items = &item, .items_count = 1});
    else
        (void) manor_send (manor, METHOD_NUMBER_UNITS_ASSIGN,
            &(struct units_assign_request){.reservation = *id,
                .units = (struct bytes[]){bytes_text (rooms[manor_draw (manor, 3)])},
                .units_count = 1,
                .has_stay = true,
                .stay = 1,
                .has_lock = true,
                .lock = manor_draw (manor, 2) == 0});
}

static void walk_in (struct story *story)
{
    struct manor *manor = &story->manor;
    const struct reserve_reply *reply = manor_send (manor, METHOD_NUMBER_TABLES_SEAT,
        &(struct tables_seat_request){.reservation = calls_new_id (manor->world, id_hash (&manor->provider)),
            .provider = manor->provider,
            .people = 2,
            .has_minutes = true,
            .minutes = 45});
    story->has_warned = reply != NULL && reply->has_warning;
}

static void block_room (struct manor *manor)
{
    const struct bytes unit = manor_draw (manor, 2) == 0 ? BYTES_LITERAL ("1") : BYTES_LITERAL ("2");
    const uint64_t night = (uint64_t) (manor_today (manor) + manor_draw (manor, MANOR_NIGHTS));
    if (manor_draw (manor, 2) == 0)
        (void) manor_send (manor, METHOD_NUMBER_UNITS_UNBLOCK,
            &(struct units_unblock_request){.offer = manor->offers[DOUBLE], .unit = unit, .bucket = night});
    else
        (void) manor_send (manor, METHOD_NUMBER_UNITS_BLOCK,
            &(struct units_block_request){
                .offer = manor->offers[DOUBLE], .unit = unit, .first = night, .reason = BYTES_LITERAL ("Repair")});
}

/* ---- changes of the set-up */

static void switch_overbooking (struct manor *manor)
{
    if (!manor->has_wing && manor_send (manor, METHOD_NUMBER_CATALOG_PATCH_OFFER,
                                &(struct patch_offer_request){.offer = manor->offers[DOUBLE],
                                    .has_policy = true,
                                    .policy = {.has_overbooking = true, .overbooking = !manor->overbooking}}) != NULL) {
        manor->overbooking = !manor->overbooking;
        manor->last_overbooked_night = manor_today (manor) - 1;
    }
}

static void change_set_up (struct manor *manor)
{
    struct manor_portal *portal = &manor->portals[manor_draw (manor, MANOR_PORTALS)];
    const int64_t choice = manor_draw (manor, 3);
    const struct manor before = *manor;
    if (choice == 0)
        set_zone (manor, manor->offset_h + (manor->offset_h > 0 ? -1 : 1) * (1 + manor_draw (manor, 3)));
    else if (choice == 1)
        switch_overbooking (manor);
    else if (portal->is_connected)
        manor_reconnect (manor, portal);
    manor_read_bookings (manor);
    manor_check_kept (manor, &before);
    if (choice == 0) /* another day may be today now */
        manor_fetch_all (manor);
}

/* ---- the story */

/* Returns whether it was no portal's. */
static bool step (struct story *story)
{
    struct manor *manor = &story->manor;
    const int64_t choice = manor_draw (manor, 40);
    const bool has_tables = story->area == areas[3];
    story->has_warned = false;
    if (choice < (has_tables ? 4 : 14)) {
        manor_portal_step (manor, draw_offer (story));
        return false;
    }
    if (choice < 8)
        walk_in (story);
    else if (choice < 24 || manor->count == 0)
        sell (story);
    else if (choice < 36)
        change_booking (story);
    else if (choice < 37)
        block_room (manor);
    else
        manor->world->now_ms += HOUR_MS * (uint64_t) (has_tables ? 1 : 1 + manor_draw (manor, 16));
    return true;
}

/* The first fetches after the upgrade bring the number and times of tentative events. */
static void upgrade (struct manor *manor)
{
    manor_check_upgrade (manor);
    manor_fetch_all (manor);
}

void manor_story (struct calls_world *world, uint64_t steps)
{
    const struct calls_person owner = {
        "manor", {calls_new_id (world, 0), PRINCIPAL_KIND_USER, ROLE_CUSTOMER | ROLE_STAFF}};
    struct story story = {{world, &owner}, areas[calls_below (world, CALLS_COUNT (areas) + 2) % CALLS_COUNT (areas)]};
    struct manor *manor = &story.manor;
    const uint64_t upgrade_step = 1 + calls_below (world, UPGRADE_STEP_MAX + 1);
    open_manor (&story);
    for (calls_position.step = 1; calls_position.step <= steps; calls_position.step++, world->now_ms++) {
        arena_reset (&world->step_arena);
        calls_background (&world->shards[1]);
        manor_read_bookings (manor);
        if (calls_position.step == upgrade_step && !manor_is_upgraded (manor)) {
            upgrade (manor);
            continue;
        }
        if (manor_is_upgraded (manor) && manor_draw (manor, 25) == 0) {
            change_set_up (manor);
            continue;
        }
        const struct manor before = *manor;
        const bool is_direct = step (&story);
        if (!manor_is_upgraded (manor))
            continue; /* cluster version 5 breaks these laws */
        calls_background (&world->shards[1]);
        manor_read_bookings (manor);
        manor_check_sales (manor, &before, is_direct);
        manor_check_parties (manor, &before, story.has_warned);
        const struct manor_portal *portal = &manor->portals[manor_draw (manor, 2 * MANOR_PORTALS) % MANOR_PORTALS];
        if (portal->is_connected && manor_draw (manor, 3) == 0)
            manor_check_export (manor, portal);
        if (manor_draw (manor, 3) == 0)
            manor_check_conflicts (manor);
    }
}
