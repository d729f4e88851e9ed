/* Invariant 14 of calls.h: no resource has two uses at one instant. A club whose offers share resources gives it work. */
#include "test/calls/calls.h"

#include "node/services/base/item.h"
#include "schemas/zone/zone.h"

#define USES_MAX 4096

static struct bytes names[] = {{(const uint8_t *) "East", 4}, {(const uint8_t *) "West", 4},
    {(const uint8_t *) "Court 1", 7}, {(const uint8_t *) "Court 2", 7}, {(const uint8_t *) "Court 3", 7}};

static void send (struct calls_world *world, const struct calls_person *caller, uint32_t number, void *request)
{
    calls_send (world, &(struct calls_call){.method = method_by_number (number), .caller = caller, .request = request});
}

static struct resource_use draw_use (struct calls_world *world, const struct offer *offer)
{
    size_t first = calls_below (world, offer->units > 0 ? 1 : 4);
    struct resource_use use = {.has_resources = true,
        .resources = names + first,
        .resources_count = offer->units > 0 ? calls_chance (world, 15) : 1 + calls_below (world, 2),
        .has_before_minutes = true,
        .before_minutes = calls_chance (world, 20) ? 15 : 0,
        .has_after_minutes = true,
        .after_minutes = calls_chance (world, 40) ? 30 : 0,
        .has_day_period = offer->bucket_kind == BUCKET_KIND_NIGHT,
        .day_period = {.from_minute = 600, .to_minute = 1500}};
    if (offer->capacity == 8) {
        use.has_sessions = true;
        use.sessions_count = 1;
        use.sessions = calls_zero (&world->step_arena, sizeof *use.sessions);
        use.sessions->from_minute = (world->now_ms / 3600000 + 3) % 24 * 60;
        use.sessions->to_minute = use.sessions->from_minute + 60;
    }
    return use;
}

void calls_add_venues (struct calls_world *world, const struct calls_person *caller)
{
    static const struct {
        uint64_t bucket_kind, slot_minutes, capacity;
    } kinds[CALLS_VENUES] = {{BUCKET_KIND_SLOT, 30, 3}, {BUCKET_KIND_HOUR, 0, 1}, {BUCKET_KIND_SLOT, 30, 1},
        {BUCKET_KIND_NIGHT, 0, 1}, {BUCKET_KIND_HOUR, 0, 8}, {BUCKET_KIND_HOUR, 0, 2}};
    struct new_unit courts[] = {{.name = names[2]}, {.name = names[3]}, {.name = names[4]}};
    const struct calls_known *provider = world->known;
    while (provider->table != TABLE_PROVIDER)
        provider++;
    for (size_t i = 0; i < CALLS_VENUES; i++) {
        uint64_t now = calls_hint_bucket (world, kinds[i].bucket_kind, kinds[i].slot_minutes);
        struct put_offer_request put = {.offer = calls_new_id (world, id_hash (&provider->id)),
            .provider = provider->id,
            .kind = OFFER_KIND_SPORT,
            .name = BYTES_LITERAL ("Venue"),
            .price_minor = 800,
            .currency = BYTES_LITERAL ("GBP"),
            .has_bucket_kind = true,
            .bucket_kind = kinds[i].bucket_kind,
            .has_slot_minutes = kinds[i].slot_minutes > 0,
            .slot_minutes = kinds[i].slot_minutes,
            .first_bucket = now - 10,
            .last_bucket = now + 9000,
            .capacity = kinds[i].capacity};
        put.has_quota = i == CALLS_VENUES - 1; /* another way to sell the hall, or the class */
        if (put.has_quota)
            put.quota = world->venues[calls_chance (world, 70) ? 1 : 4];
        world->venues[i] = put.offer;
        send (world, caller, METHOD_NUMBER_CATALOG_PUT_OFFER, &put);
        if (i == 0)
            send (world, caller, METHOD_NUMBER_UNITS_ADD,
                &(struct units_add_request){.offer = put.offer, .units = courts, .units_count = CALLS_COUNT (courts)});
        if (calls_chance (world, 75))
            send (world, caller, METHOD_NUMBER_CATALOG_PATCH_OFFER,
                &(struct patch_offer_request){.offer = put.offer,
                    .has_use = true,
                    .use = draw_use (world, calls_load (world, TABLE_OFFER, &put.offer))});
    }
}

/* ---- requests */

static struct reserve_item draw_item (struct calls_world *world)
{
    const struct offer *offer = calls_load (world, TABLE_OFFER, &world->venues[calls_below (world, CALLS_VENUES)]);
    return (struct reserve_item){.offer = offer->offer,
        .first = calls_hint_bucket (world, offer->bucket_kind, offer->slot_minutes) +
                 calls_below (world, offer->slot_minutes > 0 ? 20 : 10),
        .has_count = true,
        .count = 1 + calls_below (world, 2)};
}

/* One of the latest reservations that belong to a series, or that ask for other dates. NULL if there is none. */
static const struct reservation *find_marked (struct calls_world *world, bool of_series)
{
    for (size_t i = world->known_count; i-- > 0;) {
        const struct reservation *found = world->known[i].table == TABLE_RESERVATION
                                              ? calls_load (world, TABLE_RESERVATION, &world->known[i].id)
                                              : NULL;
        if (found != NULL && (of_series ? found->has_series && calls_chance (world, 40)
                                        : found->has_replaces && !found->has_whole && found->items_count > 0 &&
                                              found->stage == RESERVE_STAGE_HELD))
            return found;
    }
    return NULL;
}

static void aim_create (struct calls_world *world, struct reserve_create_request *create, struct calls_subject *subject)
{
    const struct calls_known *latest = world->latest[TABLE_RESERVATION];
    const struct reservation *old = latest != NULL ? calls_load (world, TABLE_RESERVATION, &latest->id) : NULL;
    for (size_t i = 0; i < create->items_count; i++)
        if (i + 1 == create->items_count || calls_chance (world, 50))
            create->items[i] = draw_item (world);
    create->reservation = calls_new_id (world, id_hash (&create->items->offer));
    create->has_unit = id_equal (&create->items->offer, world->venues) && calls_chance (world, 40);
    create->unit = names[2 + calls_below (world, 3)];
    if (create->mode == RESERVE_MODE_REQUEST && old != NULL) {
        create->has_replaces = true;
        create->replaces = old->reservation;
        subject->customer = old->customer;
    }
}

static void aim_move (struct calls_world *world, struct reserve_move_request *move, struct calls_subject *subject)
{
    const struct reservation *asked = find_marked (world, false);
    move->items[move->items_count - 1] = draw_item (world);
    if (asked != NULL) {
        *move = (struct reserve_move_request){.reservation = asked->replaces, .items = move->items, .items_count = 1};
        *move->items = (struct reserve_item){.offer = asked->items->offer, .first = asked->items->first};
        subject->customer = asked->customer;
    }
}

static void aim_series (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject)
{
    const struct reservation *date = find_marked (world, true);
    struct series_create_request *create = call->request;
    struct series_change_request *change = call->request;
    if (call->method->request == &series_create_request_type) {
        create->item = calls_chance (world, 70) ? draw_item (world) : create->item;
        create->series = calls_new_id (world, id_hash (&create->item.offer));
        create->last_day = world->now_ms / CALLS_DAY_MS + calls_below (world, 30);
    } else if (date != NULL && call->method->request == &series_change_request_type) {
        change->reservation = date->reservation;
        change->has_item = !(change->has_cancel && change->cancel);
        change->item = draw_item (world);
        subject->customer = date->customer;
    } else if (date != NULL) {
        ((struct series_get_request *) call->request)->series = date->series;
        subject->customer = date->customer;
    }
}

void calls_aim_at_venues (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject)
{
    const struct codec_type *type = call->method->request;
    const struct offer *offer = calls_load (world, TABLE_OFFER, &world->venues[calls_below (world, CALLS_VENUES)]);
    if (type == &reserve_create_request_type && calls_chance (world, 20))
        aim_create (world, call->request, subject);
    else if (type == &reserve_move_request_type && calls_chance (world, 15))
        aim_move (world, call->request, subject);
    else if (strncmp (call->method->name, "series.", 7) == 0 && calls_chance (world, 90))
        aim_series (world, call, subject);
    else if (type == &patch_offer_request_type && calls_chance (world, 50))
        *(struct patch_offer_request *) call->request =
            (struct patch_offer_request){.offer = offer->offer, .has_use = true, .use = draw_use (world, offer)};
    else if (type == &avail_grid_request_type && calls_chance (world, 70))
        ((struct avail_grid_request *) call->request)->offer = offer->offer;
    else
        return;
    subject->provider = offer->provider;
}

/* ---- the invariant */

struct use {
    struct bytes resource;
    const struct id *reservation;
    const struct offer *offer;
    int64_t begin_s, end_s;
};

struct uses {
    struct calls_world *world;
    const struct provider *provider;
    size_t count;
    struct use list[USES_MAX];
};

static int64_t edge_s (const struct uses *uses, const struct offer *offer, uint64_t bucket, bool is_end)
{
    const struct time_zone *zone = uses->provider->has_zone ? &uses->provider->zone : NULL;
    uint32_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
    if (offer->bucket_kind != BUCKET_KIND_NIGHT)
        return (int64_t) ((bucket + is_end) * bucket_s + zone_phase_s (bucket_s, offer->start_minute));
    uint64_t minute = !offer->use.has_day_period ? (offer->kind == OFFER_KIND_ROOM ? 720U : 0U) + (is_end ? 1440U : 0U)
                      : is_end                   ? offer->use.day_period.to_minute
                                                 : offer->use.day_period.from_minute;
    int64_t local_s = (int64_t) (bucket * ZONE_DAY_S + minute * 60);
    return local_s - zone_offset (zone, local_s - zone_offset (zone, local_s));
}

static void add_uses (struct uses *uses, struct use use, uint64_t first, uint64_t end)
{
    for (uint64_t bucket = first; bucket < end && uses->count < USES_MAX; bucket++) {
        use.begin_s = edge_s (uses, use.offer, bucket, false);
        use.end_s = edge_s (uses, use.offer, bucket, true);
        if (use.end_s > (int64_t) (uses->world->now_ms / 1000) &&
            id_equal (&use.offer->provider, &uses->provider->provider))
            uses->list[uses->count++] = use;
    }
}

static void add_reservation (struct uses *uses, struct calls_shard *shard, const struct reservation *booking)
{
    struct calls_world *world = uses->world;
    const struct unit_booking *stays = calls_decode (
        world, &unit_booking_type, calls_row (shard, key_entity (TABLE_UNIT_BOOKING, &booking->reservation)));
    for (const struct reserve_item *item = booking->items; item < booking->items + booking->items_count; item++) {
        const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
        if (offer->has_quota)
            offer = calls_load (world, TABLE_OFFER, &offer->quota);
        for (size_t i = 0; i < offer->use.resources_count; i++)
            add_uses (uses, (struct use){offer->use.resources[i], &booking->reservation, offer}, item->first,
                item->first + reserve_item_taken (booking, item));
    }
    bool is_moving = calls_row (shard, key_entity (TABLE_PREPARED, &booking->reservation)).data != NULL;
    for (size_t i = 0; stays != NULL && !is_moving && i < stays->stays_count; i++) {
        const struct unit_stay *stay = &stays->stays[i];
        const struct unit_place *place = &stay->places[stay->places_count - 1];
        for (size_t k = 0; k < place->numbers_count; k++) {
            struct key key = key_entity (TABLE_UNIT, &place->offer);
            key_u32 (&key, (uint32_t) place->numbers[k]);
            const struct unit *unit = calls_decode (world, &unit_type, calls_row (shard, key));
            if (!unit->removed)
                add_uses (uses,
                    (struct use){unit->name, &booking->reservation, calls_load (world, TABLE_OFFER, &place->offer)},
                    amount_max (stay->begin, place->since), stay->end);
        }
    }
}

static bool clash (const struct use *a, const struct use *b)
{
    const struct resource_use *x = &a->offer->use, *y = &b->offer->use;
    int64_t minute_s = id_equal (a->reservation, b->reservation) ? 0 : 60;
    bool is_unit = true;
    if (a->begin_s >= b->end_s + minute_s * (int64_t) (y->after_minutes + x->before_minutes) ||
        b->begin_s >= a->end_s + minute_s * (int64_t) (x->after_minutes + y->before_minutes) ||
        !bytes_equal (a->resource, b->resource))
        return false;
    for (size_t i = 0; i < x->resources_count; i++)
        is_unit = is_unit && !bytes_equal (x->resources[i], a->resource);
    /* The places of a class, and the units of one offer, are one use of what that offer takes. */
    return !id_equal (&a->offer->offer, &b->offer->offer) ||
           (minute_s > 0 && x->sessions_count == 0 && x->before_minutes + x->after_minutes > 0 &&
               (is_unit || !a->offer->has_units));
}

void calls_check_venues (struct calls_shard *shard)
{
    static struct uses uses;
    struct calls_world *world = shard->world;
    bool concerned = false;
    for (size_t i = 0; i < world->changes_count; i++) {
        struct bytes key = world->changes[i].key;
        concerned = concerned || key.data[0] == TABLE_RESOURCE_USERS || key.data[0] == TABLE_PROVIDER;
        for (size_t k = 0; k < CALLS_VENUES && key.len > ID_SIZE; k++)
            concerned = concerned || memcmp (key.data + 1, world->venues[k].b, ID_SIZE) == 0;
    }
    const struct offer *venue = concerned && calls_shard_of (world, world->venues) == shard
                                    ? calls_load (world, TABLE_OFFER, world->venues)
                                    : NULL;
    if (venue == NULL)
        return;
    uses.world = world;
    uses.provider = calls_load (world, TABLE_PROVIDER, &venue->provider);
    uses.count = 0;
    for (const struct calls_known *known = world->known; known < world->known + world->known_count; known++) {
        bool is_theirs =
            known->table == TABLE_RESERVATION &&
            calls_row (shard, key_pair (TABLE_PROVIDER_RESERVATION, &venue->provider, &known->id)).data != NULL;
        const struct reservation *booking = is_theirs ? calls_load (world, TABLE_RESERVATION, &known->id) : NULL;
        if (booking != NULL && booking->state <= RESERVE_STATE_CONFIRMED)
            add_reservation (&uses, shard, booking);
    }
    for (size_t i = 0; i < uses.count; i++)
        for (size_t k = 0; k < i; k++)
            if (clash (&uses.list[i], &uses.list[k]))
                calls_fail ("a resource has two uses at once", uses.list[i].reservation);
}
