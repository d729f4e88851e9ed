/* Named units in the generator: requests that name real ones, and the invariants about who has which unit. */
#include "schemas/generated/units.h"
#include "node/services/base/item.h"
#include "node/services/inventory/stock/claim.h"
#include "schemas/zone/zone.h"
#include "schemas/generated/schedule.h"
#include "test/calls/calls.h"

#define ROWS_MAX 512

/* The rows of one table in a shard. They are borrowed until the next write. */
struct rows {
    size_t count;
    struct bytes keys[ROWS_MAX], values[ROWS_MAX];
};

static bool row_visit (void *argument, struct bytes key, struct bytes value)
{
    struct rows *rows = argument;
    rows->keys[rows->count] = key;
    rows->values[rows->count++] = value;
    return rows->count < ROWS_MAX;
}

static struct rows *read_rows (struct calls_shard *shard, struct key prefix)
{
    struct rows *rows = arena_alloc (&shard->world->entry_arena, sizeof *rows);
    struct key end = prefix;
    maitre_assert (rows != NULL);
    rows->count = 0;
    key_after_prefix (&end);
    state_scan (&shard->rows, key_of (&prefix), key_of (&end), false, row_visit, rows);
    return rows;
}

/* ---- requests */

static struct bytes new_name (struct calls_world *world)
{
    uint8_t *name = calls_zero (&world->step_arena, 3);
    for (size_t i = 0; i < 3; i++)
        name[i] = (uint8_t) ('0' + calls_below (world, 10));
    return bytes_of (name, 3);
}

static void draw_new_units (struct calls_world *world, struct units_add_request *request)
{
    bool sized = calls_chance (world, 25);
    request->units_count = 2 + calls_below (world, 4);
    request->units = calls_zero (&world->step_arena, request->units_count * sizeof *request->units);
    for (size_t i = 0; i < request->units_count; i++)
        request->units[i] = (struct new_unit){.name = new_name (world),
            .has_most_people = sized,
            .most_people = 1 + calls_below (world, 4),
            .has_walk_in = sized && calls_chance (world, 20),
            .walk_in = true};
}

void calls_add_units (struct calls_world *world, const struct calls_person *caller)
{
    for (size_t i = 0, count = world->known_count; i < count; i++) {
        if (world->known[i].table != TABLE_OFFER || calls_chance (world, 45))
            continue;
        struct units_add_request request = {.offer = world->known[i].id};
        struct calls_call call = {
            .method = method_by_number (METHOD_NUMBER_UNITS_ADD), .caller = caller, .request = &request};
        draw_new_units (world, &request);
        calls_send (world, &call);
    }
}

/* A unit of the provider, or with NULL of any; usually one of the offer `type`, unless that is NULL. Its name is in the step's arena. */
static struct unit *pick_unit (
    struct calls_world *world, struct calls_shard *shard, const struct id *provider, const struct id *type)
{
    struct rows *rows = read_rows (
        shard, type != NULL && calls_chance (world, 60) ? key_entity (TABLE_UNIT, type) : key_table (TABLE_UNIT));
    for (int tries = 0; tries < 8 && rows->count > 0; tries++) {
        struct unit *unit = calls_decode (world, &unit_type, rows->values[calls_below (world, rows->count)]);
        const struct offer *offer = calls_load (world, TABLE_OFFER, &unit->offer);
        if (unit->removed || (provider != NULL && !id_equal (&offer->provider, provider)))
            continue;
        unit->name = bytes_of (arena_copy (&world->step_arena, unit->name.data, unit->name.len), unit->name.len);
        return unit;
    }
    return NULL;
}

static void aim_at_stay (struct calls_shard *shard, const struct calls_call *call, struct calls_subject *subject)
{
    struct calls_world *world = shard->world;
    struct rows *rows = read_rows (shard, key_table (TABLE_UNIT_BOOKING));
    struct id *reservation = call->request; /* the first field of both requests */
    if (rows->count == 0)
        return;
    size_t row = calls_below (world, rows->count);
    const struct unit_booking *booking = calls_decode (world, &unit_booking_type, rows->values[row]);
    size_t stay = calls_below (world, booking->stays_count);
    (void) key_read_id (rows->keys[row], 1, reservation);
    subject->provider = ((const struct offer *) calls_load (world, TABLE_OFFER, &booking->stays[stay].offer))->provider;
    if (call->method->number != METHOD_NUMBER_UNITS_ASSIGN)
        return;
    struct units_assign_request *request = call->request;
    request->has_version = false;
    request->has_stay = true;
    request->stay = stay + 1;
    request->units_count = calls_chance (world, 85) ? 1 : request->units_count;
    for (size_t i = 0; i < request->units_count; i++) {
        const struct unit *unit = pick_unit (world, shard, &subject->provider, &booking->stays[stay].offer);
        request->units[i] = unit != NULL ? unit->name : request->units[i];
    }
}

static void aim_at_block (struct calls_shard *shard, struct units_unblock_request *request)
{
    struct calls_world *world = shard->world;
    struct rows *rows = read_rows (shard, key_entity (TABLE_UNIT_BLOCK, &request->offer));
    if (rows->count == 0)
        return;
    const struct unit_block *block =
        calls_decode (world, &unit_block_type, rows->values[calls_below (world, rows->count)]);
    request->unit = bytes_of (arena_copy (&world->step_arena, block->unit.data, block->unit.len), block->unit.len);
    request->bucket = block->first + calls_below (world, block->count);
}

static void set_field (const struct calls_call *call, const char *name, const void *value)
{
    const struct codec_field *field = codec_field_by_name (call->method->request, bytes_text (name));
    if (field != NULL)
        memcpy ((uint8_t *) call->request + field->offset, value, field->element_size);
}

void calls_aim_at_units (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject)
{
    uint32_t method = call->method->number;
    if (strncmp (call->method->name, "units.", 6) != 0 || calls_chance (world, 10))
        return;
    struct calls_shard *shard = &world->shards[1 + calls_below (world, CALLS_SHARDS)];
    if (method == METHOD_NUMBER_UNITS_ADD) {
        draw_new_units (world, call->request);
        return;
    }
    if (method == METHOD_NUMBER_UNITS_ASSIGN || method == METHOD_NUMBER_UNITS_LOCK) {
        for (int i = 0; i < CALLS_SHARDS && read_rows (shard, key_table (TABLE_UNIT_BOOKING))->count == 0; i++)
            shard = &world->shards[1 + shard->config.shard % CALLS_SHARDS];
        aim_at_stay (shard, call, subject);
        return;
    }
    const struct unit *unit = pick_unit (world, shard, NULL, NULL);
    if (unit == NULL)
        return;
    const struct offer *offer = calls_load (world, TABLE_OFFER, &unit->offer);
    uint64_t bucket = calls_hint_bucket (world, offer->bucket_kind, offer->slot_minutes) + calls_below (world, 7);
    subject->provider = offer->provider;
    set_field (call, "provider", &offer->provider);
    set_field (call, "offer", &unit->offer);
    set_field (call, "unit", &unit->name);
    set_field (call, "first", &bucket);
    if (method == METHOD_NUMBER_UNITS_UNBLOCK)
        aim_at_block (shard, call->request);
    for (size_t i = 0;
         method == METHOD_NUMBER_UNITS_CLEAN && i < ((struct units_clean_request *) call->request)->units_count; i++)
        ((struct units_clean_request *) call->request)->units[i] = unit->name;
}

/* ---- invariants */

/* A block, or one place of a stay in one of its units. */
struct use {
    struct id offer;
    uint64_t number, begin, end;
    bool arrived; /* such a guest gets no room whose last guest is overdue */
    uint64_t people;
};
#define NO_UNIT UINT64_MAX

struct uses {
    size_t count;
    struct use list[8 * ROWS_MAX];
};

static void add_uses (const struct unit_stay *stay, struct uses *uses)
{
    for (size_t k = 0; k < stay->places_count; k++) {
        const struct unit_place *place = &stay->places[k];
        uint64_t next = k + 1 < stay->places_count ? place[1].since : stay->end;
        struct use use = {place->offer, NO_UNIT, place->since > stay->begin ? place->since : stay->begin,
            next < stay->end ? next : stay->end, stay->arrived, stay->people};
        for (size_t i = 0; use.begin < use.end && (i == 0 || i < place->numbers_count); i++) {
            use.number = place->numbers_count > 0 ? place->numbers[i] : NO_UNIT;
            maitre_assert (uses->count < CALLS_COUNT (uses->list));
            uses->list[uses->count++] = use;
        }
    }
}

static bool is_used (const struct uses *uses, const struct use *use, const struct use *besides)
{
    for (size_t i = 0; i < uses->count; i++) {
        const struct use *other = &uses->list[i];
        if (other != besides && other->number == use->number && other->begin < use->end && use->begin < other->end &&
            id_equal (&other->offer, &use->offer))
            return true;
    }
    return false;
}

/* In seconds. A day's margin stands for time zones and buffers. */
static bool is_near (const struct offer *offer, uint64_t begin, uint64_t end, const struct use *seconds)
{
    const uint64_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
    return begin * bucket_s < seconds->end + ZONE_DAY_S && seconds->begin < end * bucket_s + ZONE_DAY_S;
}

static bool is_busy (struct calls_shard *shard, const struct uses *uses, const struct id *id, const struct use *seconds)
{
    const struct offer *rival = calls_load (shard->world, TABLE_OFFER, id);
    if (services_rules (&shard->rows) < RULES_6 &&
        read_rows (shard, key_entity (TABLE_PROVIDER_CALENDAR, &rival->provider))->count > 0)
        return true; /* what portals take has no claims yet that would tell its time */
    const struct rows *rows = read_rows (shard, key_table (TABLE_RESERVATION));
    for (size_t k = 0; k < rows->count; k++) {
        const struct reservation *booked = calls_decode (shard->world, &reservation_type, rows->values[k]);
        for (size_t i = 0; i < booked->items_count &&
                           (booked->state == RESERVE_STATE_HELD || booked->state == RESERVE_STATE_CONFIRMED);
             i++)
            if (id_equal (&booked->items[i].offer, id) &&
                is_near (rival, booked->items[i].first, reserve_item_end (&booked->items[i]), seconds))
                return true;
    }
    for (size_t i = 0; i < uses->count; i++)
        if (id_equal (&uses->list[i].offer, id) && is_near (rival, uses->list[i].begin, uses->list[i].end, seconds))
            return true;
    return read_rows (shard, key_pair (TABLE_CLAIM, &rival->provider, id))->count > 0;
}

/* Whether another offer takes the unit as a resource at that time. Its bookings are not among the uses of units. */
static bool is_resource (struct calls_shard *shard, const struct uses *uses, struct use use, const struct unit *unit)
{
    const struct offer *offer = calls_load (shard->world, TABLE_OFFER, &use.offer);
    const struct bytes row = calls_row (shard, key_entity (TABLE_RESOURCE_USERS, &offer->provider));
    if (row.data == NULL)
        return false;
    const struct resource_users *all = calls_decode (shard->world, &resource_users_type, row);
    use.begin *= zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
    use.end *= zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
    for (size_t k = 0; k < all->users_count; k++)
        for (size_t i = 0; i < all->users[k].use.resources_count; i++)
            if (bytes_equal (all->users[k].use.resources[i], unit->name) &&
                is_busy (shard, uses, &all->users[k].offer, &use))
                return true;
    for (size_t k = 0; k < all->former_count; k++)
        for (size_t i = 0; i < all->former[k].resources_count; i++)
            if (bytes_equal (all->former[k].resources[i], unit->name) &&
                is_busy (shard, uses, &all->former[k].offer, &use))
                return true;
    return false;
}

static bool share_a_resource (const struct offer *one, const struct offer *other)
{
    for (size_t i = 0; i < one->use.resources_count; i++)
        for (size_t k = 0; k < other->use.resources_count; k++)
            if (bytes_equal (one->use.resources[i], other->use.resources[k]))
                return true;
    return false;
}

/* Whether a portal shows one of the nights as taken, in this unit or in any, at any rate or for a suite.
  * A guest whose room is taken needs another. Claims are not among the uses either. */
static bool is_claimed (struct calls_shard *shard, const struct offer *offer, const struct use *use)
{
    enum { UNIT_BYTES = 4, CLAIM_BYTES = 42 }; /* see claims_pack */
    const struct rows *rows = read_rows (shard, key_entity (TABLE_CLAIM, &offer->provider));
    for (const struct bytes *row = rows->values; row < rows->values + rows->count; row++) {
        struct id listed;
        (void) key_read_id (rows->keys[row - rows->values], 1 + ID_SIZE, &listed);
        const struct offer *rate = calls_load (shard->world, TABLE_OFFER, &listed);
        const uint64_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
        const struct use seconds = {.begin = use->begin * bucket_s, .end = use->end * bucket_s};
        /* No unit is of use while a portal has something else that the offer needs. */
        for (size_t at = UNIT_BYTES;
             at < row->len && !id_equal (&listed, &use->offer) && share_a_resource (offer, rate); at += CLAIM_BYTES)
            if (is_near (rate, bytes_get_u32 (row->data + at + 1), bytes_get_u32 (row->data + at + 5), &seconds))
                return true;
        if (!id_equal (&listed, &use->offer) && !id_equal (&rate->quota, &use->offer) &&
            !(rate->has_use && rate->kind == OFFER_KIND_ROOM))
            continue;
        uint32_t unit = bytes_get_u32 (row->data);
        for (size_t at = UNIT_BYTES; at < row->len; at += CLAIM_BYTES)
            if ((unit == use->number || unit == UINT32_MAX || (row->data[at] & CLAIMS_OF_GUESTS) != 0) &&
                bytes_get_u32 (row->data + at + 1) < use->end && use->begin < bytes_get_u32 (row->data + at + 5))
                return true;
    }
    return false;
}

/* A stay without a unit, although one that suits every party is free. */
static void check_not_forgotten (struct calls_shard *shard, const struct uses *uses, struct use use)
{
    struct calls_world *world = shard->world;
    const struct offer *offer = calls_load (world, TABLE_OFFER, &use.offer);
    struct rows *rows = read_rows (shard, key_entity (TABLE_UNIT, &use.offer));
    if (use.arrived || use.end <= calls_hint_bucket (world, offer->bucket_kind, offer->slot_minutes) + 1)
        return;
    if (offer->kind == OFFER_KIND_TABLE && offer->people > 0 && use.people > offer->people)
        return; /* a table without a size of its own has that of its offer */
    for (use.number = 0; use.number < rows->count; use.number++) {
        const struct unit *unit = calls_decode (world, &unit_type, rows->values[use.number]);
        if (!unit->removed && !unit->walk_in && unit->least_people + unit->most_people == 0 &&
            !is_used (uses, &use, NULL) && !is_resource (shard, uses, use, unit) && !is_claimed (shard, offer, &use))
            calls_fail ("a stay has no unit although one is free", &use.offer);
    }
}

static void check_shard (struct calls_shard *shard)
{
    struct calls_world *world = shard->world;
    struct uses *uses = arena_alloc (&world->entry_arena, sizeof *uses);
    struct rows *bookings = read_rows (shard, key_table (TABLE_UNIT_BOOKING));
    struct rows *blocks = read_rows (shard, key_table (TABLE_UNIT_BLOCK));
    maitre_assert (uses != NULL);
    uses->count = 0;
    for (size_t i = 0; i < blocks->count; i++) {
        const struct unit_block *block = calls_decode (world, &unit_block_type, blocks->values[i]);
        uses->list[uses->count++] = (struct use){block->offer, bytes_get_u32 (blocks->keys[i].data + 1 + ID_SIZE),
            block->first, block->first + block->count};
    }
    for (size_t i = 0; i < bookings->count; i++) {
        const struct unit_booking *booking = calls_decode (world, &unit_booking_type, bookings->values[i]);
        for (size_t k = 0; k < booking->stays_count; k++)
            add_uses (&booking->stays[k], uses);
    }
    for (size_t i = 0; i < uses->count; i++)
        if (uses->list[i].number == NO_UNIT)
            check_not_forgotten (shard, uses, uses->list[i]);
        else if (is_used (uses, &uses->list[i], &uses->list[i]))
            calls_fail ("a unit has two guests, or a guest and a block", &uses->list[i].offer);
}

static bool is_cause (const struct calls_world *world, uint32_t method)
{
    return world->cause != NULL && world->cause->method->number == method;
}

static bool same_units (const struct unit_stay *a, const struct unit_stay *b)
{
    const struct unit_place *x = &a->places[a->places_count - 1], *y = &b->places[b->places_count - 1];
    return id_equal (&x->offer, &y->offer) && x->numbers_count == y->numbers_count &&
           memcmp (x->numbers, y->numbers, x->numbers_count * sizeof *x->numbers) == 0;
}

static bool must_stay (struct calls_world *world, const struct unit_stay *stay)
{
    const struct offer *offer = calls_load (world, TABLE_OFFER, &stay->offer);
    bool in_house =
        stay->arrived && (offer->bucket_kind != BUCKET_KIND_NIGHT || stay->begin <= world->now_ms / CALLS_DAY_MS);
    return stay->places[stay->places_count - 1].numbers_count > 0 && (stay->locked || in_house);
}

/* Whether the desk is closing a unit of the stay, or has asked to move guests out of the offers that it closes. */
static bool is_closed_by_desk (struct calls_shard *shard, const struct unit_stay *stay)
{
    if (!is_cause (shard->world, METHOD_NUMBER_CATALOG_CLOSE))
        return false;
    const struct closure_request *request = shard->world->cause->request;
    const struct unit_place *place = &stay->places[stay->places_count - 1];
    for (size_t i = 0; i < place->numbers_count; i++) {
        struct key key = key_entity (TABLE_UNIT, &place->offer);
        key_u32 (&key, (uint32_t) place->numbers[i]);
        const struct unit *unit = calls_decode (shard->world, &unit_type, calls_row (shard, key));
        for (size_t k = 0; k < request->units_count; k++)
            if (bytes_equal (unit->name, request->units[k]))
                return true;
    }
    return request->move && !request->has_units;
}

/* Where the reservation's own items have changed too, only a single stay can be recognised with certainty. */
static void check_fixed_stays (
    struct calls_shard *shard, const struct id *id, const struct unit_booking *before, const struct unit_booking *after)
{
    struct calls_world *world = shard->world;
    const struct units_assign_request *assign =
        is_cause (world, METHOD_NUMBER_UNITS_ASSIGN) ? world->cause->request : NULL;
    const struct reserve_move_request *move =
        is_cause (world, METHOD_NUMBER_RESERVE_MOVE) ? world->cause->request : NULL;
    bool same_dates = before->stays_count == after->stays_count;
    for (size_t i = 0; same_dates && i < before->stays_count; i++)
        same_dates = before->stays[i].begin == after->stays[i].begin && before->stays[i].end == after->stays[i].end &&
                     before->stays[i].companion == after->stays[i].companion;
    if ((assign != NULL && (assign->swap || id_equal (&assign->reservation, id))) ||
        (move != NULL && move->has_unit && id_equal (&move->reservation, id)) ||
        (!same_dates && before->stays_count + after->stays_count > 2))
        return;
    for (size_t i = 0; i < before->stays_count; i++) {
        const struct unit_stay *was = &before->stays[i], *is = &after->stays[i];
        if (id_equal (&was->offer, &is->offer) && was->begin < is->end && is->begin < was->end &&
            was->places_count == is->places_count && must_stay (world, was) && (is->locked || is->arrived) &&
            !same_units (was, is) && !is_closed_by_desk (shard, was))
            calls_fail ("a locked stay or a guest in the house was moved automatically", id);
        if (was->locked && !is->locked && same_dates && id_equal (&was->offer, &is->offer) &&
            !is_cause (world, METHOD_NUMBER_UNITS_LOCK))
            calls_fail ("a stay lost its lock", id);
    }
}

static size_t count_unassigned (const struct unit_booking *booking, const struct id *offer)
{
    size_t count = 0;
    for (size_t i = 0; booking != NULL && i < booking->stays_count; i++) {
        const struct unit_stay *stay = &booking->stays[i];
        const struct unit_place *place = &stay->places[stay->places_count - 1];
        /* A no-show at a table occupies no slot. It needs a table again only if the party still comes. */
        count += stay->begin < stay->end && place->numbers_count == 0 && id_equal (&place->offer, offer);
    }
    return count;
}

static void check_booking (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    const struct unit_booking *before = calls_decode (world, &unit_booking_type, change->before),
                              *after = calls_decode (world, &unit_booking_type, change->after);
    struct id id = {{0}};
    (void) key_read_id (change->key, 1, &id);
    if (before != NULL && after != NULL)
        check_fixed_stays (shard, &id, before, after);
    /* Bookings that are older than the units may not fit their sizes, and a restore keeps a part in any case. */
    if (after == NULL || is_cause (world, METHOD_NUMBER_UNITS_ADD) || is_cause (world, METHOD_NUMBER_TXN_FOLLOW))
        return;
    for (size_t i = 0; i < after->stays_count; i++) {
        const struct id *offer = &after->stays[i].places[after->stays[i].places_count - 1].offer;
        if (count_unassigned (after, offer) > count_unassigned (before, offer) &&
            ((const struct offer *) calls_load (world, TABLE_OFFER, offer))->policy.overbooking == 0)
            calls_fail ("a stay was sold without a unit, or lost it, although its offer is not overbooked", &id);
    }
}

/* Each future night, hour or slot that is sold has a stay. */
static void check_reservation (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    const struct reservation *sold = calls_decode (world, &reservation_type, change->after);
    if (sold == NULL || sold->state > RESERVE_STATE_CONFIRMED || sold->has_freed)
        return;
    const struct unit_booking *booking = calls_decode (
        world, &unit_booking_type, calls_row (shard, key_entity (TABLE_UNIT_BOOKING, &sold->reservation)));
    if (sold->lent) { /* a request for other dates, whose inventory the prepared move has now */
        if (booking != NULL && booking->stays_count > 0)
            calls_fail ("a request keeps the units that it has lent", &sold->reservation);
        return;
    }
    for (size_t i = 0; i < sold->items_count; i++) {
        const struct reserve_item *item = &sold->items[i];
        const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
        uint64_t last = item->first + (item->has_count ? item->count : 1) - 1, stays = 0;
        if (offer->units == 0 || last < calls_hint_bucket (world, offer->bucket_kind, offer->slot_minutes))
            continue;
        for (size_t k = 0; booking != NULL && k < booking->stays_count; k++)
            stays += id_equal (&booking->stays[k].offer, &item->offer) && booking->stays[k].begin <= item->first &&
                     booking->stays[k].end > last;
        if (stays < (item->has_quantity ? item->quantity : 1))
            calls_fail ("an item is sold without a stay that covers all of it", &sold->reservation);
    }
}

void calls_check_units (struct calls_shard *shard, const struct calls_change *change)
{
    enum table table = change->key.data[0];
    size_t mark = shard->world->entry_arena.used;
    if (table == TABLE_RESERVATION)
        check_reservation (shard, change);
    if (table == TABLE_UNIT_BOOKING)
        check_booking (shard, change);
    if (table == TABLE_UNIT_BOOKING || table == TABLE_UNIT_BLOCK || table == TABLE_UNIT_LAYOUT)
        check_shard (shard);
    shard->world->entry_arena.used = mark;
}
