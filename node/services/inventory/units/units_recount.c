/* Recomputes the indexes of units, and checks that no unit has two occupants. */
#include "node/services/inventory/units/units.h"

static void expect_occupant (struct recount *recount, const struct id *offer, const struct units_occupant *occupant)
{
    uint8_t packed[UNITS_OCCUPANT_BYTES_MAX];
    struct key key = units_unassigned_key (offer, occupant);
    if (occupant->units.count == 0)
        recount_index (recount, &key);
    for (size_t i = 0; i < occupant->units.count; i++) {
        key = units_period_key (TABLE_UNIT_OCCUPANT, offer, occupant->units.numbers[i], occupant->end - 1);
        recount_index_value (recount, &key, units_occupant_pack (occupant, packed));
    }
}

static void expect_upgrade (struct service_call *call, struct recount *recount, const struct id *offer,
    const struct units_occupant *occupant, int stays)
{
    struct offer_head head;
    recount_named_units (recount, offer, occupant->begin, occupant->end - occupant->begin, 0, stays);
    if (offer_head_load (call, offer, &head) && !id_is_zero (&head.quota))
        recount_named_units (recount, &head.quota, occupant->begin, occupant->end - occupant->begin, 0, stays);
}

/* Two stays that end together in one unit would share a row, so the comparison of rows cannot see the second. */
static bool owns_rows (struct service_call *call, const struct id *offer, const struct units_occupant *occupant)
{
    struct units_occupant row;
    for (size_t i = 0; i < occupant->units.count; i++)
        if (!units_occupant_next (call, offer, occupant->units.numbers[i], occupant->begin, &row) ||
            row.begin != occupant->begin || !id_equal (&row.reservation, &occupant->reservation))
            return false;
    return true;
}

static void recount_booking (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key stored = key_entity (TABLE_RESERVATION, id), prepared = key_entity (TABLE_PREPARED, id);
    struct unit_booking booking;
    units_booking_load (call, id, &booking);
    if (!service_exists (call, &stored) && !service_exists (call, &prepared))
        recount_drift (recount, "units are assigned to a reservation that does not exist", id);
    for (size_t i = 0; i < booking.stays_count; i++) {
        const struct unit_stay *stay = &booking.stays[i];
        for (size_t k = 0; k < stay->places_count; k++) {
            const struct id *offer = &stay->places[k].offer;
            struct units_occupant occupant = units_occupant_of (id, stay, k);
            if (occupant.begin == occupant.end)
                continue;
            expect_occupant (recount, offer, &occupant);
            if (!owns_rows (call, offer, &occupant))
                recount_drift (recount, "a stay shares its unit with another, or is not in the index", id);
            if (id_equal (offer, &stay->offer))
                continue;
            expect_upgrade (call, recount, offer, &occupant, 1);
            expect_upgrade (call, recount, &stay->offer, &occupant, -1);
        }
    }
}

static bool has_bit (struct service_call *call, const struct id *offer, uint32_t number, uint64_t bucket)
{
    struct key key = units_unit_key (TABLE_UNIT_PAGE, offer, (uint32_t) (bucket / COUNTER_PAGE_BUCKETS));
    struct bytes page;
    return state_get (call->state, key_of (&key), &page) && page.len / 4 > number &&
           (bytes_get_u32 (page.data + 4 * (size_t) number) >> bucket % COUNTER_PAGE_BUCKETS & 1) != 0;
}

struct totals {
    uint64_t bits, blocks;
};

static bool page_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    for (size_t i = 0; i < value.len; i++)
        ((struct totals *) argument)->bits += (unsigned) __builtin_popcount (value.data[i]);
    return true;
}

static bool block_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    ((struct totals *) argument)->blocks++;
    return true;
}

static void scan_offer (
    struct service_call *call, enum table table, const struct id *offer, state_visit *visit, struct totals *totals)
{
    struct key from = key_entity (table, offer), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, visit, totals);
}

static void recount_occupants (
    struct service_call *call, struct recount *recount, const struct id *offer, uint32_t number, struct totals *totals)
{
    struct units_occupant occupant;
    for (uint64_t end = 0; units_occupant_next (call, offer, number, end, &occupant); end = occupant.end) {
        size_t mark = call->arena->used;
        struct key key = units_period_key (TABLE_UNIT_BLOCK, offer, number, occupant.end - 1);
        struct unit_block block;
        if (occupant.begin < end)
            recount_drift (recount, "a unit has two stays or blocks at once", offer);
        for (uint64_t bucket = occupant.begin; bucket < occupant.end; bucket++)
            totals->bits += has_bit (call, offer, number, bucket) ? 1 : UINT32_MAX;
        if (service_load (call, &key, &unit_block_type, &block)) {
            struct units_occupant blocked = {.begin = block.first,
                .end = block.first + block.count,
                .flags = UNITS_FLAG_BLOCK,
                .units = {.count = 1, .numbers = {(uint16_t) number}}};
            expect_occupant (recount, offer, &blocked);
            recount_named_units (recount, offer, block.first, block.count, 1, 0);
            totals->blocks++;
        }
        call->arena->used = mark;
    }
}

static bool spec_equal (struct units_spec a, struct units_spec b)
{
    return a.least_people == b.least_people && a.most_people == b.most_people && a.walk_in == b.walk_in &&
           a.removed == b.removed;
}

static void recount_offer (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key key = key_entity (TABLE_OFFER, id);
    struct totals expected = {0}, stored = {0};
    struct units_layout layout;
    struct offer offer;
    uint64_t live = 0;
    units_layout_load (call, id, 0, &layout);
    if (!service_load (call, &key, &offer_type, &offer)) {
        recount_drift (recount, "units belong to an offer that does not exist", id);
        return;
    }
    for (uint32_t number = 0; number < layout.count; number++) {
        uint8_t packed[UNITS_NAME_BYTES];
        struct unit unit;
        if (!units_load (call, id, number, &unit))
            return;
        if (!spec_equal (units_spec_of (&unit), layout.specs[number]))
            recount_drift (recount, "the layout of an offer differs from its units", id);
        key = units_name_key (&offer.provider, unit.name);
        if (!unit.removed)
            recount_index_value (recount, &key, units_name_pack (id, number, packed));
        live += !unit.removed;
        recount_occupants (call, recount, id, number, &expected);
    }
    if (!offer.has_units || offer.units != live || (live > 0 && offer.capacity > live))
        recount_drift (recount, "an offer's number of units or its capacity differs from its units", id);
    scan_offer (call, TABLE_UNIT_PAGE, id, page_visit, &stored);
    scan_offer (call, TABLE_UNIT_BLOCK, id, block_visit, &stored);
    if (stored.bits != expected.bits || stored.blocks != expected.blocks)
        recount_drift (recount, "the occupancy of an offer's units differs from their stays and blocks", id);
}

void units_recount (struct service_call *call, struct recount *recount)
{
    const struct key checked = key_table (TABLE_LINKS_CHECKED);
    struct bytes last;
    if (state_get (call->state, key_of (&checked), &last) && last.len != 0 && last.len != 1 + ID_SIZE)
        recount_drift (recount, "the check of quota links has no valid position", NULL);
    recount_index_table (recount, TABLE_UNIT_NAME);
    recount_index_table (recount, TABLE_UNIT_OCCUPANT);
    recount_index_table (recount, TABLE_UNIT_UNASSIGNED);
    recount_each (call, recount, TABLE_UNIT_LAYOUT, recount_offer);
    recount_each (call, recount, TABLE_UNIT_BOOKING, recount_booking);
}
