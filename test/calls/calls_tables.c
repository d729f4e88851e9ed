/* A restaurant in the generator: its tables, requests that name them, and the rules that bind its customers. */
#include "schemas/generated/avail.h"
#include "schemas/generated/tables.h"
#include "schemas/generated/units.h"
#include "schemas/zone/zone.h"
#include "test/calls/calls.h"

#define SLOT_MINUTES 30
#define QUARTER_S 900

/* The first three seat two guests, and the others four. The last is kept for walk-ins. */
static const char *const names[] = {"T1", "T2", "T3", "T4", "T5", "T6"};

/* The world's first provider. */
static const struct id *restaurant_of (const struct calls_world *world)
{
    size_t i = 0;
    while (world->known[i].table != TABLE_PROVIDER)
        i++;
    return &world->known[i].id;
}

/* ---- requests */

/* A world that begins at cluster version 2 refuses most of these calls. */
static void send (struct calls_world *world, const struct calls_person *caller, uint32_t method, void *request)
{
    struct calls_call call = {.method = method_by_number (method), .caller = caller, .request = request};
    calls_send (world, &call);
}

static void add_offer (struct calls_world *world, const struct calls_person *caller, size_t first, uint64_t people)
{
    uint64_t now = calls_hint_bucket (world, BUCKET_KIND_SLOT, SLOT_MINUTES);
    struct put_offer_request put = {.offer = calls_new_id (world, id_hash (restaurant_of (world))),
        .provider = *restaurant_of (world),
        .kind = OFFER_KIND_TABLE,
        .name = BYTES_LITERAL ("Table"),
        .price_minor = calls_chance (world, 50) ? 0 : 100,
        .currency = BYTES_LITERAL ("GBP"),
        .first_bucket = now - 10,
        .last_bucket = now + 4000,
        .capacity = 3,
        .has_policy = true,
        .policy = {.has_guests = true, .guests = true},
        .has_slot_minutes = true,
        .slot_minutes = SLOT_MINUTES,
        .has_people = true,
        .people = people};
    struct new_unit units[3];
    for (size_t i = 0; i < 3; i++)
        units[i] = (struct new_unit){.name = bytes_text (names[first + i]),
            .has_walk_in = true,
            .walk_in = first + i + 1 == CALLS_COUNT (names)};
    send (world, caller, METHOD_NUMBER_CATALOG_PUT_OFFER, &put);
    send (world, caller, METHOD_NUMBER_UNITS_ADD,
        &(struct units_add_request){.offer = put.offer, .units = units, .units_count = 3});
}

/* Different tables, in the step's arena. */
static size_t draw_names (struct calls_world *world, size_t least, struct bytes **drawn)
{
    size_t count = least + calls_below (world, 2), first = calls_below (world, CALLS_COUNT (names));
    *drawn = calls_zero (&world->step_arena, count * sizeof **drawn);
    for (size_t i = 0; i < count; i++)
        (*drawn)[i] = bytes_text (names[(first + i) % CALLS_COUNT (names)]);
    return count;
}

void calls_add_restaurant (struct calls_world *world, const struct calls_person *caller)
{
    struct turn_time turn_times[] = {{2, 60}, {6, 90}};
    add_offer (world, caller, 0, 2);
    add_offer (world, caller, 3, 4);
    for (int i = 0; i < 6; i++) {
        struct tables_combine_request combine = {.provider = *restaurant_of (world)};
        combine.tables_count = draw_names (world, 2, &combine.tables);
        send (world, caller, METHOD_NUMBER_TABLES_COMBINE, &combine);
    }
    struct patch_provider_request patch = {.provider = *restaurant_of (world),
        .has_seating = true,
        .seating = {.has_turn_times = calls_chance (world, 70),
            .turn_times = turn_times,
            .turn_times_count = CALLS_COUNT (turn_times),
            .has_pacing = calls_chance (world, 60),
            .pacing = 6 + calls_below (world, 6)}};
    send (world, caller, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &patch);
}

static bool is_table (const struct offer *offer)
{
    return offer != NULL && offer->kind == OFFER_KIND_TABLE &&
           zone_on_clock (zone_bucket_s (offer->bucket_kind, offer->slot_minutes));
}

static void draw_parties (struct calls_world *world, struct reserve_item *items, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (!is_table (calls_load (world, TABLE_OFFER, &items[i].offer)) || calls_chance (world, 25))
            continue;
        items[i].has_quantity = false;
        items[i].quantity = 0;
        items[i].has_people = true;
        items[i].people = 1 + calls_below (world, 7);
    }
}

static void aim_walk_in (struct calls_world *world, struct tables_seat_request *request)
{
    bytes_put_u32 (request->reservation.b + 6, id_hash (restaurant_of (world)));
    if (calls_chance (world, 95))
        request->reservation = calls_new_id (world, id_hash (restaurant_of (world)));
    request->provider = *restaurant_of (world);
    request->people = 1 + calls_below (world, 7);
    request->tables_count = request->has_tables ? draw_names (world, 1, &request->tables) : 0;
}

static void aim_search (struct calls_world *world, struct avail_find_table_request *request)
{
    *request = (struct avail_find_table_request){.provider = *restaurant_of (world),
        .people = 1 + calls_below (world, 7),
        .has_at_ms = true,
        .at_ms = world->now_ms + calls_below (world, 7) * SLOT_MINUTES * 60000};
}

static void aim_hours (struct calls_world *world, struct set_hours_request *request)
{
    uint64_t choice = calls_below (world, 3);
    request->has_closed = request->closed = choice == 0;
    request->has_usual = request->usual = choice == 1 || (choice == 2 && !request->has_times);
    request->has_times = request->has_times && choice == 2;
    request->times_count = request->has_times ? request->times_count : 0;
}

/* The host joins tables for a party of the restaurant. */
static void aim_assignment (
    struct calls_world *world, struct units_assign_request *request, const struct calls_subject *subject)
{
    if (id_equal (&subject->provider, restaurant_of (world)) && calls_chance (world, 50))
        request->units_count = draw_names (world, 1, &request->units);
}

void calls_aim_at_tables (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject)
{
    struct reserve_create_request *create = call->request;
    struct reserve_move_request *move = call->request;
    struct tables_combine_request *combine = call->request;
    struct tables_separate_request *separate = call->request;
    if (calls_chance (world, 15))
        return;
    switch (call->method->number) {
    case METHOD_NUMBER_RESERVE_CREATE:
        draw_parties (world, create->items, create->items_count);
        return;
    case METHOD_NUMBER_RESERVE_MOVE:
        draw_parties (world, move->items, move->items_count);
        return;
    case METHOD_NUMBER_CATALOG_SET_HOURS:
        aim_hours (world, call->request);
        return;
    case METHOD_NUMBER_UNITS_ASSIGN:
        aim_assignment (world, call->request, subject);
        return;
    case METHOD_NUMBER_AVAIL_FIND_TABLE:
        aim_search (world, call->request);
        break;
    case METHOD_NUMBER_TABLES_SEAT:
        aim_walk_in (world, call->request);
        break;
    case METHOD_NUMBER_TABLES_COMBINE:
        combine->provider = *restaurant_of (world);
        combine->tables_count = draw_names (world, 2, &combine->tables);
        break;
    case METHOD_NUMBER_TABLES_SEPARATE:
        separate->provider = *restaurant_of (world);
        separate->tables_count = draw_names (world, 2, &separate->tables);
        break;
    default:
        return;
    }
    subject->provider = *restaurant_of (world);
}

/* ---- invariants */

static uint64_t start_s (const struct offer *offer, const struct reserve_item *item)
{
    uint32_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
    return item->first * bucket_s + zone_phase_s (bucket_s, offer->start_minute);
}

static uint64_t arrivals (
    struct calls_world *world, const struct reservation *booking, const struct id *provider, uint64_t quarter)
{
    uint64_t guests = 0;
    for (size_t i = 0; booking != NULL && booking->state <= RESERVE_STATE_CONFIRMED && i < booking->items_count; i++) {
        const struct reserve_item *item = &booking->items[i];
        const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
        uint64_t stage = booking->has_stages ? booking->stages[i] : booking->stage;
        if (!is_table (offer) || !id_equal (&offer->provider, provider) || stage == RESERVE_STAGE_NO_SHOW ||
            stage == RESERVE_STAGE_COMPLETED || start_s (offer, item) / QUARTER_S != quarter)
            continue;
        guests += item->has_people
                      ? item->people
                      : (item->has_quantity ? item->quantity : 1) * (offer->has_people ? offer->people : 1);
    }
    return guests;
}

static void check_pacing (struct calls_world *world, const struct provider *provider, const struct reservation *before,
    const struct reservation *after, uint64_t quarter)
{
    uint64_t guests = arrivals (world, after, &provider->provider, quarter);
    if (!provider->seating.has_pacing || quarter * QUARTER_S * 1000 < world->now_ms ||
        guests <= arrivals (world, before, &provider->provider, quarter))
        return;
    for (size_t i = 0; i < world->known_count; i++) {
        const struct calls_known *known = &world->known[i];
        size_t mark = world->entry_arena.used;
        if (known->table == TABLE_RESERVATION && id_hash (&known->id) == id_hash (&after->reservation) &&
            !id_equal (&known->id, &after->reservation))
            guests += arrivals (world, calls_load (world, TABLE_RESERVATION, &known->id), &provider->provider, quarter);
        world->entry_arena.used = mark;
    }
    if (guests > provider->seating.pacing)
        calls_fail ("a customer brought more guests into a quarter hour than its pacing allows", &after->reservation);
}

static bool is_closed (const struct opening *opening, uint64_t day)
{
    for (size_t i = 0; i < opening->exceptions_count; i++) {
        const struct opening_exception *exception = &opening->exceptions[i];
        uint64_t last_day = exception->has_last_day ? exception->last_day : exception->first_day;
        if (!exception->has_from_minute && exception->first_day <= day && day <= last_day)
            return true;
    }
    return false;
}

static void check_new_item (
    const struct provider *provider, const struct offer *offer, const struct reserve_item *item, const struct id *id)
{
    uint64_t slot_minutes = zone_bucket_s (offer->bucket_kind, offer->slot_minutes) / 60, longest = 0;
    uint64_t day = zone_day (provider->has_zone ? &provider->zone : NULL, (int64_t) start_s (offer, item));
    for (size_t i = 0; i < provider->seating.turn_times_count; i++)
        longest = provider->seating.turn_times[i].minutes > longest ? provider->seating.turn_times[i].minutes : longest;
    if (longest > 0 && item->count > offer->policy.least_buckets &&
        item->count * slot_minutes >= longest + slot_minutes)
        calls_fail ("a customer has a table for longer than every turn time", id);
    if (is_closed (&provider->opening, day) && is_closed (&provider->opening, day - 1))
        calls_fail ("a customer booked a table on a closed day", id);
}

static bool is_customer_call (struct calls_world *world, const struct id *provider)
{
    const struct calls_person *caller = world->cause != NULL ? world->cause->caller : NULL;
    return caller != NULL && caller->principal.roles == ROLE_CUSTOMER &&
           caller->principal.kind != PRINCIPAL_KIND_API_KEY && calls_role_at (world, provider, caller) == 0;
}

/* A part that another shard decides was checked earlier, when it was prepared. */
static void check_reservation (struct calls_world *world, const struct calls_change *change)
{
    const struct reservation *before = calls_decode (world, &reservation_type, change->before),
                             *after = calls_decode (world, &reservation_type, change->after);
    for (size_t i = 0; after != NULL && !after->has_whole && i < after->items_count; i++) {
        const struct reserve_item *item = &after->items[i];
        const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
        if (!is_table (offer) || !is_customer_call (world, &offer->provider))
            continue;
        const struct provider *provider = calls_load (world, TABLE_PROVIDER, &offer->provider);
        check_pacing (world, provider, before, after, start_s (offer, item) / QUARTER_S);
        if (before == NULL)
            check_new_item (provider, offer, item, &after->reservation);
    }
}

static void check_stays (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    const struct unit_booking *booking = calls_decode (world, &unit_booking_type, change->after);
    for (size_t i = 0; booking != NULL && i < booking->stays_count; i++) {
        const struct unit_stay *stay = &booking->stays[i];
        size_t leads = 0, companions = 0;
        for (size_t k = 0; stay->has_group && k < booking->stays_count; k++) {
            const struct unit_stay *other = &booking->stays[k];
            leads += other->group == stay->group && !other->companion &&
                     (stay->end == other->end || stay->end == stay->begin);
            companions += other->group == stay->group && other->companion;
        }
        if (stay->has_group && (leads != 1 || companions == 0))
            calls_fail ("joined tables are not kept together for their party", &stay->offer);
        const struct offer *offer = calls_load (world, TABLE_OFFER, &stay->places[0].offer);
        for (size_t k = 0; change->before.data == NULL && is_customer_call (world, &offer->provider) &&
                           k < stay->places[0].numbers_count;
             k++) {
            struct key key = key_entity (TABLE_UNIT, &offer->offer);
            key_u32 (&key, (uint32_t) stay->places[0].numbers[k]);
            if (((const struct unit *) calls_decode (world, &unit_type, calls_row (shard, key)))->walk_in)
                calls_fail ("a customer got a table that is kept for walk-ins", &offer->offer);
        }
    }
}

void calls_check_tables (struct calls_shard *shard, const struct calls_change *change)
{
    if (change->key.data[0] == TABLE_RESERVATION)
        check_reservation (shard->world, change);
    if (change->key.data[0] == TABLE_UNIT_BOOKING)
        check_stays (shard, change);
}
