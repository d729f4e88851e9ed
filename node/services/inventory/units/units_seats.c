/* Whether a party fits where it is. The desk may add a chair or a bed, so this leads to a warning and not to a refusal. */
#include "node/services/inventory/units/units_join.h"

struct seats {
    struct joined_table units[UNITS_SET_MAX];
    size_t count;
    uint64_t sum;
};

/* False if the size of one of its units is not known. */
static bool add_place (struct service_call *call, const struct unit_place *place, struct seats *seats)
{
    struct offer_head head;
    struct unit unit;
    for (size_t i = 0; i < place->numbers_count && seats->count < UNITS_SET_MAX; i++) {
        if (!offer_head_load (call, &place->offer, &head) ||
            !units_load (call, &place->offer, (uint32_t) place->numbers[i], &unit) ||
            (unit.most_people == 0 && head.people == 0))
            return false;
        seats->sum += unit.most_people > 0 ? unit.most_people : head.people;
        seats->units[seats->count++] = (struct joined_table){.offer = place->offer, .number = place->numbers[i]};
    }
    return true;
}

static bool is_combination (const struct joined_tables *combination, const struct seats *seats)
{
    size_t found = 0;
    for (size_t i = 0; i < combination->tables_count; i++)
        for (size_t k = 0; k < seats->count; k++)
            found += id_equal (&combination->tables[i].offer, &seats->units[k].offer) &&
                     combination->tables[i].number == seats->units[k].number;
    return found == seats->count && found == combination->tables_count;
}

/* A listed combination has the size that the owner gave it. */
static uint64_t joined_seats (struct service_call *call, const struct seats *seats)
{
    struct offer_head head;
    struct joined_list list;
    if (seats->count == 1 || !offer_head_load (call, &seats->units[0].offer, &head))
        return seats->sum;
    units_combinations_load (call, &head.provider, &list);
    for (size_t i = 0; i < list.combinations_count; i++)
        if (is_combination (&list.combinations[i], seats))
            return list.combinations[i].most_people;
    return seats->sum;
}

uint64_t units_seats_missing (
    struct service_call *call, const struct unit_booking *booking, const struct unit_stay *stay)
{
    size_t mark = call->arena->used;
    struct seats seats = {.count = 0};
    bool known = stay->people > 1 && add_place (call, units_place_of (stay), &seats);
    for (size_t i = 0; known && stay->has_group && i < booking->stays_count; i++)
        if (booking->stays[i].companion && booking->stays[i].group == stay->group)
            known = add_place (call, booking->stays[i].places, &seats);
    uint64_t most = known && seats.count > 0 ? joined_seats (call, &seats) : stay->people;
    call->arena->used = mark;
    return stay->people > most ? stay->people - most : 0;
}
