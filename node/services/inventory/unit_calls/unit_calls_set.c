/* Several units by their names, for the calls that join tables. */
#include "node/services/inventory/unit_calls/unit_calls.h"

#include "node/services/inventory/stock/calendar.h"

static int compare (const struct joined_table *a, const struct joined_table *b)
{
    int offers = id_compare (&a->offer, &b->offer);
    return offers != 0 ? offers : (a->number > b->number) - (a->number < b->number);
}

static bool refuse (struct service_call *call, const char *message, const char *field)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT", message, field);
    return false;
}

bool unit_calls_find_set (struct service_call *call, const struct id *provider, const struct bytes *names, size_t count,
    const char *field, struct joined_tables *set)
{
    *set = (struct joined_tables){.tables = service_alloc (call, count * sizeof *set->tables)};
    for (size_t i = 0; i < count; i++) {
        struct unit unit;
        uint32_t number;
        if (!unit_calls_find (call, provider, names[i], field, &unit, &number))
            return false;
        const struct joined_table table = {.offer = unit.offer, .number = number};
        size_t at = set->tables_count++;
        for (; at > 0 && compare (&set->tables[at - 1], &table) > 0; at--)
            set->tables[at] = set->tables[at - 1];
        set->tables[at] = table;
        if (at > 0 && compare (&set->tables[at - 1], &table) == 0)
            return refuse (call, "a unit is named twice; name each of them once", field);
    }
    return true;
}

bool unit_calls_can_join (struct service_call *call, const struct joined_tables *set, const char *field)
{
    struct offer_head first = {0}, head;
    for (size_t i = 0; i < set->tables_count && set->tables_count > 1; i++) {
        if (!offer_head_load (call, &set->tables[i].offer, &head)) {
            service_damage (call); /* offers are never deleted */
            return false;
        }
        first = i == 0 ? head : first;
        if (head.kind != OFFER_KIND_TABLE)
            return refuse (
                call, "only tables can be joined; name one unit, and book another for the rest of the party", field);
        if (calendar_bucket_s (&head) != calendar_bucket_s (&first) ||
            calendar_phase_s (&head) != calendar_phase_s (&first))
            return refuse (
                call, "these tables are sold in different slots, so they cannot be joined; choose others", field);
    }
    return true;
}
