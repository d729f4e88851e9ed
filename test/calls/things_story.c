/* What the resort's desk and owner do. Each story keeps to the rooms, the courts or the hall, so that sales meet. */
#include "test/calls/things.h"

#define STEPS 40
#define HOUR_MS UINT64_C (3600000)
#define SESSION_HOUR UINT64_C (18)

static const enum resort_offer areas[][3] = {{ROOM, SAVER, HOUSE}, {COURT, MEMBER, CLASS}, {HALF, HALF, HALL}};

static void *send (struct resort *resort, uint32_t method, void *request)
{
    return laws_call (resort->world, resort->owner, method, request);
}

static uint64_t draw (struct resort *resort, uint64_t limit)
{
    return calls_below (resort->world, limit);
}

/* ---- the set-up */

static void set_use (struct resort *resort, enum resort_offer offer, struct things_use use, bool follow)
{
    struct bytes names[THINGS];
    struct patch_offer_request patch = {.offer = resort->offers[offer],
        .has_bookings_follow = follow,
        .bookings_follow = follow,
        .has_use = true,
        .use = {.has_resources = true,
            .resources = names,
            .has_day_period = offer == HALL,
            .day_period = {60 * use.from_hour, 60 * use.to_hour},
            .has_sessions = offer == CLASS,
            .sessions = &(struct weekly_period){.from_minute = 60 * SESSION_HOUR, .to_minute = 60 * (SESSION_HOUR + 1)},
            .sessions_count = offer == CLASS}};
    for (unsigned i = 0; i < THINGS; i++)
        if ((use.things >> i & 1) != 0)
            names[patch.use.resources_count++] = bytes_text (things_names[i]);
    if (send (resort, METHOD_NUMBER_CATALOG_PATCH_OFFER, &patch) == NULL)
        return;
    resort->uses[offer] = use;
    for (size_t i = 0; i < resort->count; i++)
        resort->sales[i].has_lapsed = resort->sales[i].has_lapsed || resort->sales[i].end < resort->sales[i].booked_end;
    for (struct things_sale *sale = resort->sales; follow && sale < resort->sales + resort->count; sale++)
        for (size_t i = 0; i < 2 && sale->offer == offer; i++)
            sale->sold[i] = (struct things_use){sale->sold[i].things & use.things, use.from_hour, use.to_hour};
}

static void change_use (struct resort *resort, enum resort_offer offer)
{
    struct things_use use = resort->uses[offer];
    unsigned all = offer == HOUSE ? THINGS_ROOMS : offer == CLASS ? THINGS_COURTS : THINGS_HALLS;
    if (offer == HALL && draw (resort, 2) == 0) {
        use.from_hour = 8 + 5 * draw (resort, 3);
        use.to_hour = use.from_hour + 4 + 7 * draw (resort, 3);
    } else {
        use.things = (unsigned) draw (resort, 1 << THINGS) & all;
    }
    set_use (resort, offer, use, draw (resort, 5) == 0);
}

static void add_units (struct resort *resort, enum resort_offer offer, unsigned things)
{
    for (unsigned i = 0; i < THINGS; i++)
        if ((things >> i & 1) != 0 && send (resort, METHOD_NUMBER_UNITS_ADD,
                                          &(struct units_add_request){.offer = resort->offers[offer],
                                              .units = &(struct new_unit){.name = bytes_text (things_names[i])},
                                              .units_count = 1}) != NULL)
            resort->rooms |= 1U << i & THINGS_ROOMS;
}

static void open_resort (struct resort *resort)
{
    static const uint64_t capacities[RESORT_OFFERS] = {3, 3, 1, 1, 2, 2, 8, 1};
    resort->provider = laws_open_provider (resort->world, resort->owner, 1);
    for (enum resort_offer i = ROOM; i < RESORT_OFFERS; i++) {
        uint64_t per_day = i > HALL ? 24 : 1;
        struct put_offer_request put = {.offer = calls_new_id (resort->world, id_hash (&resort->provider)),
            .provider = resort->provider,
            .kind = i <= HOUSE ? OFFER_KIND_ROOM : OFFER_KIND_SPORT,
            .name = BYTES_LITERAL ("Resort"),
            .currency = BYTES_LITERAL ("GBP"),
            .has_bucket_kind = true,
            .bucket_kind = i > HALL ? BUCKET_KIND_HOUR : BUCKET_KIND_NIGHT,
            .first_bucket = resort->first_day * per_day,
            .last_bucket = (resort->first_day + 100) * per_day,
            .capacity = capacities[i],
            .has_quota = i == SAVER || i == MEMBER,
            .quota = resort->offers[i == SAVER ? ROOM : COURT]};
        resort->offers[i] = put.offer;
        resort->uses[i] = (struct things_use){0, 12, 36};
        (void) laws_must (resort->world, resort->owner, METHOD_NUMBER_CATALOG_PUT_OFFER, &put);
    }
    add_units (resort, ROOM, THINGS_ROOMS >> draw (resort, 3));
    add_units (resort, COURT, THINGS_COURTS);
    set_use (resort, HOUSE, (struct things_use){THINGS_ROOMS, 12, 36}, false);
    set_use (resort, CLASS, (struct things_use){1 << COURT_1}, false);
    set_use (resort, HALL, (struct things_use){THINGS_HALLS, 8, 23}, false);
    set_use (resort, HALF, (struct things_use){1 << EAST}, false);
}

static void change_rooms (struct resort *resort)
{
    uint64_t room = draw (resort, 3), overbooking = draw (resort, 2);
    if (draw (resort, 3) > 0) {
        if (send (resort, METHOD_NUMBER_CATALOG_PATCH_OFFER,
                &(struct patch_offer_request){.offer = resort->offers[ROOM],
                    .has_policy = true,
                    .policy = {.has_overbooking = true, .overbooking = overbooking}}) != NULL)
            resort->overbooking = overbooking;
    } else if (send (resort, METHOD_NUMBER_UNITS_REMOVE,
                   &(struct units_remove_request){
                       .provider = resort->provider, .unit = bytes_text (things_names[room])}) != NULL) {
        resort->rooms &= ~(1U << room);
        resort->unnamed = resort->rooms == 0 ? 1U << room : 0;
    }
}

/* ---- the desk */

static struct reserve_item draw_item (struct resort *resort, enum resort_offer offer)
{
    uint64_t day = resort->world->now_ms / CALLS_DAY_MS + draw (resort, 2);
    uint64_t hour = offer == CLASS  ? SESSION_HOUR
                    : offer == HALF ? 9 + 4 * draw (resort, 4)
                                    : SESSION_HOUR - draw (resort, 2);
    return (struct reserve_item){.offer = resort->offers[offer],
        .first = offer > HALL ? 24 * day + hour : day,
        .has_count = true,
        .count = offer == CLASS ? 1 : 1 + draw (resort, 2)};
}

static void sell (struct resort *resort, struct reserve_item item)
{
    struct reserve_create_request create = {.reservation = calls_new_id (resort->world, id_hash (&resort->provider)),
        .mode = draw (resort, 4) == 0 ? RESERVE_MODE_WAITLIST : RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_customer = true,
        .customer = calls_new_id (resort->world, 0)};
    if (send (resort, METHOD_NUMBER_RESERVE_CREATE, &create) != NULL)
        resort->sales[resort->count++] = (struct things_sale){.id = create.reservation};
}

static void change_sale (struct resort *resort, struct reserve_item item)
{
    static const uint32_t attends[] = {METHOD_NUMBER_RESERVE_CHECK_IN, METHOD_NUMBER_RESERVE_CHECK_IN,
        METHOD_NUMBER_RESERVE_CHECK_IN, METHOD_NUMBER_RESERVE_CHECK_OUT, METHOD_NUMBER_RESERVE_UNDO};
    const struct things_sale *sale = &resort->sales[draw (resort, resort->count)];
    uint64_t choice = draw (resort, CALLS_COUNT (attends) + 3), today = resort->world->now_ms / CALLS_DAY_MS;
    if (sale->stage == RESERVE_STAGE_HELD)
        (void) send (resort, METHOD_NUMBER_RESERVE_CONFIRM, &(struct reserve_confirm_request){.reservation = sale->id});
    else if (sale->stage == RESERVE_STAGE_CANCELLED && sale->first >= today && resort->rooms != 0)
        (void) send (
            resort, METHOD_NUMBER_RESERVE_REINSTATE, &(struct reserve_attend_request){.reservation = sale->id});
    else if (choice < CALLS_COUNT (attends) && (sale->first >= today || sale->stage == RESERVE_STAGE_CHECKED_IN) &&
             resort->rooms != 0)
        (void) send (resort, attends[choice], &(struct reserve_attend_request){.reservation = sale->id});
    else if (choice % 2 == 0)
        (void) send (resort, METHOD_NUMBER_RESERVE_CANCEL, &(struct reserve_cancel_request){.reservation = sale->id});
    else
        (void) send (resort, METHOD_NUMBER_RESERVE_MOVE,
            &(struct reserve_move_request){.reservation = sale->id, .items = &item, .items_count = 1});
}

static void close_or_block (struct resort *resort, enum resort_offer offer, struct reserve_item item)
{
    const struct bytes unit = bytes_text (things_names[(offer == COURT ? COURT_1 : ROOM_1) + draw (resort, 2)]);
    uint64_t starts_ms = (offer > HALL ? item.first : 24 * item.first + SESSION_HOUR) * HOUR_MS;
    bool ends = draw (resort, 3) == 0;
    if (offer != ROOM && offer != COURT)
        (void) send (resort, METHOD_NUMBER_CATALOG_CLOSE,
            &(struct closure_request){.provider = resort->provider,
                .starts_ms = starts_ms,
                .ends_ms = starts_ms + HOUR_MS,
                .has_offers = true,
                .offers = &item.offer,
                .offers_count = 1,
                .has_reopen = ends,
                .reopen = ends});
    else if (ends)
        (void) send (resort, METHOD_NUMBER_UNITS_UNBLOCK,
            &(struct units_unblock_request){.offer = item.offer, .unit = unit, .bucket = item.first});
    else if (draw (resort, 2) == 0)
        (void) send (resort, METHOD_NUMBER_CATALOG_CLOSE,
            &(struct closure_request){.provider = resort->provider,
                .starts_ms = starts_ms,
                .ends_ms = starts_ms + HOUR_MS,
                .has_units = true,
                .units = (struct bytes[]){unit},
                .units_count = 1,
                .has_move = true,
                .move = draw (resort, 2) == 0});
    else
        (void) send (resort, METHOD_NUMBER_UNITS_BLOCK,
            &(struct units_block_request){
                .offer = item.offer, .unit = unit, .first = item.first, .reason = BYTES_LITERAL ("Repair")});
}

/* One date gets a time and a price of its own. Then a date and all later ones are moved by an hour, or cancelled. */
static void play_series (struct resort *resort)
{
    uint64_t day = resort->first_day + 30;
    struct reserve_item item = {.offer = resort->offers[COURT], .first = 24 * day + 9}, own = item;
    const struct series_reply *made = laws_must (resort->world, resort->owner, METHOD_NUMBER_SERIES_CREATE,
        &(struct series_create_request){
            .series = calls_new_id (resort->world, id_hash (&item.offer)), .item = item, .last_day = day + 21});
    const struct reservation *before[4];
    own.first += 24 * draw (resort, 28);
    own.has_agreed_price_minor = true;
    own.agreed_price_minor = 700;
    (void) send (resort, METHOD_NUMBER_RESERVE_MOVE,
        &(struct reserve_move_request){
            .reservation = made->dates[draw (resort, 4)].reservation, .items = &own, .items_count = 1});
    for (size_t i = 0; i < 4; i++)
        before[i] = laws_get (resort->world, &made->dates[i].reservation);
    const struct reservation *from = before[draw (resort, 4)];
    bool cancels = draw (resort, 2) == 0;
    item = *from->items;
    item.first++;
    (void) laws_must (resort->world, resort->owner, METHOD_NUMBER_SERIES_CHANGE,
        &(struct series_change_request){.reservation = from->reservation,
            .has_cancel = cancels,
            .cancel = cancels,
            .has_item = !cancels,
            .item = item,
            .has_only_changes = true,
            .only_changes = true});
    for (size_t i = 0; i < 4; i++) {
        const struct reservation *after = laws_get (resort->world, &before[i]->reservation);
        bool is_later = before[i]->items->first >= from->items->first;
        if ((after->stage == RESERVE_STAGE_CANCELLED) != (is_later && cancels) ||
            after->total_minor != before[i]->total_minor ||
            after->items->first != before[i]->items->first + (is_later && !cancels))
            calls_fail ("a change of a series does not go by its present dates and prices", &after->reservation);
    }
}

static void step (struct resort *resort, const enum resort_offer *area)
{
    enum resort_offer offer =
        area[draw (resort, resort->rooms == 0 && (resort->uses[HOUSE].things & resort->unnamed) == 0 ? 2 : 3)];
    const struct reserve_item item = draw_item (resort, offer);
    uint64_t choice = draw (resort, 20);
    if (choice < 7 || resort->count == 0)
        sell (resort, item);
    else if (choice < 14)
        change_sale (resort, item);
    else if (choice < 17 && offer <= SAVER)
        change_rooms (resort);
    else if (choice < 17 && offer != COURT && resort->rooms != 0 && offer != MEMBER)
        change_use (resort, offer);
    else if (choice < 19)
        close_or_block (resort, offer, item);
    else
        resort->world->now_ms += CALLS_DAY_MS;
}

void things_story (struct calls_world *world)
{
    static struct resort resort;
    const struct calls_person owner = {
        "resort", {calls_new_id (world, 0), PRINCIPAL_KIND_USER, ROLE_CUSTOMER | ROLE_STAFF}};
    const enum resort_offer *area = areas[calls_below (world, CALLS_COUNT (areas) + 1) % CALLS_COUNT (areas)];
    resort = (struct resort){.world = world, .owner = &owner, .first_day = world->now_ms / CALLS_DAY_MS + 1};
    world->now_ms = resort.first_day * CALLS_DAY_MS + 13 * HOUR_MS;
    open_resort (&resort);
    for (size_t i = 0; i < STEPS; i++, world->now_ms++) {
        arena_reset (&world->step_arena);
        step (&resort, area);
        calls_background (&world->shards[1]);
        things_check (&resort);
    }
    play_series (&resort);
}
