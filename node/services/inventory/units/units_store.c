/* The stored form of units, their stays and their indexes. */
#include "node/services/inventory/units/units.h"

#include "node/services/inventory/stock/calendar.h"
#include "schemas/runtime/assert.h"

/* A layout: u64 since_ms, then for each unit u16 least people, u16 most people and u8 flags. */
#define LAYOUT_HEAD_BYTES 8
#define SPEC_BYTES 5
#define SPEC_WALK_IN 1
#define SPEC_REMOVED 2

/* An occupant: reservation, u32 first bucket, u32 people, u8 flags, then a u16 for each of its units. */
#define OCCUPANT_HEAD_BYTES (ID_SIZE + 4 + 4 + 1)
#define PERIOD_KEY_BYTES (1 + ID_SIZE + 4 + 4)

/* ---- keys */

struct key units_unit_key (enum table table, const struct id *offer, uint32_t number)
{
    struct key key = key_entity (table, offer);
    key_u32 (&key, number);
    return key;
}

struct key units_period_key (enum table table, const struct id *offer, uint32_t number, uint64_t last)
{
    struct key key = units_unit_key (table, offer, number);
    maitre_assert (last <= UINT32_MAX);
    key_u32 (&key, (uint32_t) last);
    return key;
}

struct key units_name_key (const struct id *provider, struct bytes name)
{
    struct key key = key_entity (TABLE_UNIT_NAME, provider);
    key_bytes (&key, name);
    return key;
}

struct bytes units_name_pack (const struct id *offer, uint32_t number, uint8_t out[UNITS_NAME_BYTES])
{
    memcpy (out, offer->b, ID_SIZE);
    bytes_put_u32 (out + ID_SIZE, number);
    return bytes_of (out, UNITS_NAME_BYTES);
}

struct key units_unassigned_key (const struct id *offer, const struct units_occupant *occupant)
{
    struct key key = key_entity (TABLE_UNIT_UNASSIGNED, offer);
    key_u32 (&key, (uint32_t) (occupant->end - 1));
    key_u32 (&key, (uint32_t) occupant->begin);
    key_id (&key, &occupant->reservation);
    return key;
}

/* ---- units */

bool units_load (struct service_call *call, const struct id *offer, uint32_t number, struct unit *unit)
{
    struct key key = units_unit_key (TABLE_UNIT, offer, number);
    if (service_load (call, &key, &unit_type, unit))
        return true;
    service_damage (call); /* a removed unit keeps its row */
    return false;
}

void units_store (struct service_call *call, uint32_t number, const struct unit *unit)
{
    struct key key = units_unit_key (TABLE_UNIT, &unit->offer, number);
    service_store (call, &key, &unit_type, unit);
}

bool units_locate (
    struct service_call *call, const struct id *provider, struct bytes name, struct id *offer, uint32_t *number)
{
    struct key key = units_name_key (provider, name);
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        return false;
    if (stored.len != UNITS_NAME_BYTES || !key_read_id (stored, 0, offer)) {
        service_damage (call);
        return false;
    }
    *number = bytes_get_u32 (stored.data + ID_SIZE);
    return true;
}

bool units_find (
    struct service_call *call, const struct id *provider, struct bytes name, struct unit *unit, uint32_t *number)
{
    struct id offer;
    return units_locate (call, provider, name, &offer, number) && units_load (call, &offer, *number, unit);
}

/* ---- layouts */

struct units_spec units_spec_of (const struct unit *unit)
{
    return (struct units_spec){.least_people = (uint16_t) unit->least_people,
        .most_people = (uint16_t) unit->most_people,
        .walk_in = unit->walk_in,
        .removed = unit->removed};
}

/* False when there is none. */
static bool layout_get (struct service_call *call, const struct id *offer, struct bytes *stored)
{
    struct key key = key_entity (TABLE_UNIT_LAYOUT, offer);
    if (!state_get (call->state, key_of (&key), stored))
        return false;
    if (stored->len >= LAYOUT_HEAD_BYTES && (stored->len - LAYOUT_HEAD_BYTES) % SPEC_BYTES == 0 &&
        stored->len <= LAYOUT_HEAD_BYTES + UNITS_MAX * SPEC_BYTES)
        return true;
    service_damage (call);
    return false;
}

void units_layout_load (struct service_call *call, const struct id *offer, size_t spare, struct units_layout *layout)
{
    struct bytes stored = {0};
    bool exists = layout_get (call, offer, &stored);
    layout->since_ms = exists ? bytes_get_u64 (stored.data) : UINT64_MAX;
    layout->count = exists ? (stored.len - LAYOUT_HEAD_BYTES) / SPEC_BYTES : 0;
    layout->specs = service_alloc (call, (layout->count + spare) * sizeof *layout->specs);
    for (size_t i = 0; i < layout->count; i++) {
        const uint8_t *in = stored.data + LAYOUT_HEAD_BYTES + i * SPEC_BYTES;
        layout->specs[i] = (struct units_spec){.least_people = bytes_get_u16 (in),
            .most_people = bytes_get_u16 (in + 2),
            .walk_in = (in[4] & SPEC_WALK_IN) != 0,
            .removed = (in[4] & SPEC_REMOVED) != 0};
    }
}

void units_layout_store (struct service_call *call, const struct id *offer, const struct units_layout *layout)
{
    uint8_t packed[LAYOUT_HEAD_BYTES + UNITS_MAX * SPEC_BYTES];
    struct key key = key_entity (TABLE_UNIT_LAYOUT, offer);
    maitre_assert (layout->count <= UNITS_MAX);
    bytes_put_u64 (packed, layout->since_ms);
    for (size_t i = 0; i < layout->count; i++) {
        const struct units_spec *spec = &layout->specs[i];
        uint8_t *out = packed + LAYOUT_HEAD_BYTES + i * SPEC_BYTES;
        bytes_put_u16 (out, spec->least_people);
        bytes_put_u16 (out + 2, spec->most_people);
        out[4] = (uint8_t) ((spec->walk_in ? SPEC_WALK_IN : 0) | (spec->removed ? SPEC_REMOVED : 0));
    }
    state_put (call->state, key_of (&key), bytes_of (packed, LAYOUT_HEAD_BYTES + layout->count * SPEC_BYTES));
}

uint64_t units_first_bucket (struct service_call *call, const struct offer_head *head)
{
    struct bytes stored;
    uint64_t since_ms = layout_get (call, &head->offer, &stored) ? bytes_get_u64 (stored.data) : UINT64_MAX;
    if (since_ms == UINT64_MAX)
        return UINT64_MAX;
    /* In UTC, so that the answer does not change with the provider's time zone. The margin covers every zone. */
    uint64_t bucket = calendar_bucket_s (head) > 0 ? since_ms / 1000 / calendar_bucket_s (head) : 0;
    return bucket > 0 ? bucket - 1 : 0;
}

static bool any_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    *(bool *) argument = true;
    return false;
}

static bool has_rows (struct service_call *call, enum table table, const struct id *id)
{
    struct key from = key_entity (table, id), to = from;
    bool found = false;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, any_visit, &found);
    return found;
}

bool units_are_in_use (struct service_call *call, const struct id *offer)
{
    return has_rows (call, TABLE_UNIT_PAGE, offer);
}

bool units_are_adopting (struct service_call *call, const struct id *provider)
{
    return has_rows (call, TABLE_UNIT_ADOPTION, provider);
}

uint64_t units_past_before (struct service_call *call, const struct offer_head *head)
{
    return calendar_has_past (call, head) ? calendar_bucket (call, head, call->time_ms) : 0;
}

/* ---- occupants */

struct bytes units_occupant_pack (const struct units_occupant *occupant, uint8_t out[UNITS_OCCUPANT_BYTES_MAX])
{
    size_t count = occupant->units.count;
    maitre_assert (count <= UNITS_SET_MAX);
    memcpy (out, occupant->reservation.b, ID_SIZE);
    bytes_put_u32 (out + ID_SIZE, (uint32_t) occupant->begin);
    bytes_put_u32 (out + ID_SIZE + 4, occupant->people);
    out[ID_SIZE + 8] = occupant->flags;
    for (size_t i = 0; i < count; i++)
        bytes_put_u16 (out + OCCUPANT_HEAD_BYTES + 2 * i, occupant->units.numbers[i]);
    return bytes_of (out, OCCUPANT_HEAD_BYTES + 2 * count);
}

bool units_occupant_parse (struct bytes key, struct bytes value, struct units_occupant *occupant)
{
    if (key.len != PERIOD_KEY_BYTES || value.len < OCCUPANT_HEAD_BYTES + 2 || value.len > UNITS_OCCUPANT_BYTES_MAX)
        return false;
    *occupant = (struct units_occupant){.begin = bytes_get_u32 (value.data + ID_SIZE),
        .end = (uint64_t) bytes_get_u32 (key.data + PERIOD_KEY_BYTES - 4) + 1,
        .people = bytes_get_u32 (value.data + ID_SIZE + 4),
        .flags = value.data[ID_SIZE + 8],
        .units.count = (uint16_t) ((value.len - OCCUPANT_HEAD_BYTES) / 2)};
    memcpy (occupant->reservation.b, value.data, ID_SIZE);
    for (size_t i = 0; i < occupant->units.count; i++)
        occupant->units.numbers[i] = bytes_get_u16 (value.data + OCCUPANT_HEAD_BYTES + 2 * i);
    return occupant->begin < occupant->end;
}

struct first_row {
    struct units_occupant *occupant;
    struct key *key;
    bool found, corrupt;
};

struct occupants {
    struct units_occupant *rows;
    size_t count, most;
    uint64_t end;
    bool corrupt;
};

static bool occupant_visit (void *argument, struct bytes key, struct bytes value)
{
    struct occupants *list = argument;
    list->corrupt = !units_occupant_parse (key, value, &list->rows[list->count]);
    return !list->corrupt && list->rows[list->count].begin < list->end && ++list->count < list->most;
}

size_t units_occupants_in (struct service_call *call, const struct id *offer, uint32_t number, uint64_t begin,
    uint64_t end, struct units_occupant *occupants, size_t most)
{
    if (begin > UINT32_MAX)
        return 0;
    struct occupants list = {.rows = occupants, .most = most, .end = end};
    struct key from = units_period_key (TABLE_UNIT_OCCUPANT, offer, number, begin);
    struct key to = units_unit_key (TABLE_UNIT_OCCUPANT, offer, number + 1);
    state_scan (call->state, key_of (&from), key_of (&to), false, occupant_visit, &list);
    if (list.corrupt)
        service_damage (call);
    return list.count;
}

bool units_occupant_next (struct service_call *call, const struct id *offer, uint32_t number, uint64_t bucket,
    struct units_occupant *occupant)
{
    return units_occupants_in (call, offer, number, bucket, UINT64_MAX, occupant, 1) > 0;
}

static bool unassigned_visit (void *argument, struct bytes key, struct bytes value)
{
    struct first_row *row = argument;
    (void) value;
    *row->occupant = (struct units_occupant){0};
    row->found =
        key.len == PERIOD_KEY_BYTES + ID_SIZE && key_read_id (key, PERIOD_KEY_BYTES, &row->occupant->reservation);
    row->corrupt = !row->found;
    if (row->found) {
        row->occupant->end = (uint64_t) bytes_get_u32 (key.data + 1 + ID_SIZE) + 1;
        row->occupant->begin = bytes_get_u32 (key.data + 1 + ID_SIZE + 4);
        row->key->len = 0;
        key_bytes (row->key, key);
    }
    return false;
}

bool units_unassigned_next (struct service_call *call, const struct id *offer, uint64_t bucket, struct key *cursor,
    struct units_occupant *occupant)
{
    if (bucket > UINT32_MAX)
        return false;
    struct first_row row = {.occupant = occupant, .key = cursor};
    struct key from = units_unit_key (TABLE_UNIT_UNASSIGNED, offer, (uint32_t) bucket);
    struct key to = key_entity (TABLE_UNIT_UNASSIGNED, offer);
    if (cursor->len > 0) {
        from = *cursor;
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, unassigned_visit, &row);
    if (row.corrupt)
        service_damage (call);
    return row.found;
}

/* ---- the stays of a reservation */

static uint64_t clamp (uint64_t bucket, const struct unit_stay *stay)
{
    return bucket < stay->begin ? stay->begin : bucket > stay->end ? stay->end : bucket;
}

struct units_occupant units_occupant_of (const struct id *reservation, const struct unit_stay *stay, size_t place)
{
    const struct unit_place *at = &stay->places[place];
    bool latest = place + 1 == stay->places_count;
    struct units_occupant occupant = {.reservation = *reservation,
        .begin = clamp (at->since, stay),
        .end = latest ? stay->end : clamp (at[1].since, stay),
        .people = (uint32_t) stay->people,
        .flags = (uint8_t) ((stay->locked || stay->left || stay->has_group || !latest ? UNITS_FLAG_FIXED : 0) |
                            (stay->arrived ? UNITS_FLAG_ARRIVED : 0) | (stay->walk_in ? UNITS_FLAG_WALK_IN : 0)),
        .units.count = (uint16_t) at->numbers_count};
    for (size_t i = 0; i < at->numbers_count; i++)
        occupant.units.numbers[i] = (uint16_t) at->numbers[i];
    return occupant;
}

void units_booking_load (struct service_call *call, const struct id *reservation, struct unit_booking *booking)
{
    struct key key = key_entity (TABLE_UNIT_BOOKING, reservation);
    if (!service_load (call, &key, &unit_booking_type, booking))
        *booking = (struct unit_booking){0};
}

struct unit_booking units_booking_copy (struct service_call *call, const struct unit_booking *booking)
{
    struct unit_booking copy = *booking;
    copy.stays = service_alloc (call, booking->stays_count * sizeof *copy.stays);
    for (size_t i = 0; i < booking->stays_count; i++) {
        const struct unit_stay *stay = &booking->stays[i];
        copy.stays[i] = *stay;
        copy.stays[i].places = service_alloc (call, (stay->places_count + 1) * sizeof *stay->places);
        memcpy (copy.stays[i].places, stay->places, stay->places_count * sizeof *stay->places);
    }
    return copy;
}

void units_place_set (struct service_call *call, struct unit_place *place, const struct units_set *units)
{
    place->numbers = service_alloc (call, units->count * sizeof *place->numbers);
    place->numbers_count = units->count;
    place->overbooked = units->count == 0;
    for (size_t i = 0; i < units->count; i++)
        place->numbers[i] = units->numbers[i];
}

bool units_is_upgraded (const struct unit_stay *stay)
{
    for (size_t i = 0; i < stay->places_count; i++)
        if (!id_equal (&stay->places[i].offer, &stay->offer))
            return true;
    return false;
}
