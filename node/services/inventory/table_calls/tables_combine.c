/* tables.Combine, Separate and Combinations: the owner's list of tables that can be pushed together. */
#include "node/services/inventory/table_calls/table_calls.h"

#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/seating/seating.h"

/* Loads the combinations whose tables all still exist, with room for one more. */
static void load_list (struct service_call *call, const struct id *provider, struct joined_list *list)
{
    struct joined_list stored;
    units_combinations_load (call, provider, &stored);
    *list = (struct joined_list){
        .combinations = service_alloc (call, (stored.combinations_count + 1) * sizeof *list->combinations)};
    for (size_t i = 0; i < stored.combinations_count; i++) {
        const struct joined_tables *combination = &stored.combinations[i];
        size_t mark = call->arena->used;
        bool exists = true;
        for (size_t k = 0; k < combination->tables_count && exists; k++) {
            struct unit unit;
            exists =
                units_load (call, &combination->tables[k].offer, (uint32_t) combination->tables[k].number, &unit) &&
                !unit.removed;
        }
        call->arena->used = mark;
        if (exists)
            list->combinations[list->combinations_count++] = *combination;
    }
}

static void answer (struct service_call *call, const struct joined_list *list)
{
    struct tables_combinations_reply reply = {
        .combinations = service_alloc (call, list->combinations_count * sizeof *reply.combinations),
        .combinations_count = list->combinations_count};
    for (size_t i = 0; i < list->combinations_count; i++) {
        const struct joined_tables *combination = &list->combinations[i];
        struct bytes *names = service_alloc (call, combination->tables_count * sizeof *names);
        for (size_t k = 0; k < combination->tables_count; k++) {
            struct unit unit;
            if (!units_load (call, &combination->tables[k].offer, (uint32_t) combination->tables[k].number, &unit))
                return;
            names[k] = unit.name;
        }
        reply.combinations[i] = (struct table_combination){.tables = names,
            .tables_count = combination->tables_count,
            .least_people = combination->least_people,
            .most_people = combination->most_people};
    }
    service_reply_ok (call, &tables_combinations_reply_type, &reply);
}

static bool has_same_tables (const struct joined_tables *a, const struct joined_tables *b)
{
    bool same = a->tables_count == b->tables_count;
    for (size_t i = 0; same && i < a->tables_count; i++)
        same = id_equal (&a->tables[i].offer, &b->tables[i].offer) && a->tables[i].number == b->tables[i].number;
    return same;
}

/* False if the list has no combination of these tables. */
static bool remove_from (struct joined_list *list, const struct joined_tables *combination)
{
    size_t count = list->combinations_count;
    list->combinations_count = 0;
    for (size_t i = 0; i < count; i++)
        if (!has_same_tables (&list->combinations[i], combination))
            list->combinations[list->combinations_count++] = list->combinations[i];
    return list->combinations_count < count;
}

static uint32_t rank_of (const struct joined_tables *combination)
{
    return units_table_rank (combination->most_people, combination->tables_count, false);
}

static void insert_into (struct joined_list *list, const struct joined_tables *combination)
{
    size_t at = list->combinations_count++;
    for (; at > 0 && rank_of (&list->combinations[at - 1]) > rank_of (combination); at--)
        list->combinations[at] = list->combinations[at - 1];
    list->combinations[at] = *combination;
}

static void commit (struct service_call *call, const struct id *provider, const struct joined_list *list,
    const struct joined_tables *changed)
{
    struct key key = key_entity (TABLE_COMBINATIONS, provider);
    if (list->combinations_count > 0)
        service_store (call, &key, &joined_list_type, list);
    else
        service_remove (call, &key);
    for (size_t i = 0; i < changed->tables_count; i++)
        if (i == 0 || !id_equal (&changed->tables[i].offer, &changed->tables[i - 1].offer))
            unit_calls_publish (call, &changed->tables[i].offer, 0, UINT64_MAX);
    (void) inventory_move (call, &(struct inventory_change){.set_up = provider});
    answer (call, list);
}

/* Sets the party sizes from the request, or else from the tables. False after refusing. */
static bool choose_sizes (struct service_call *call, struct joined_tables *combination)
{
    const struct tables_combine_request *request = call->request;
    uint64_t sum = 0, largest = 0;
    bool known = true;
    for (size_t i = 0; i < combination->tables_count; i++) {
        struct offer_head head;
        struct unit unit;
        if (!units_load (call, &combination->tables[i].offer, (uint32_t) combination->tables[i].number, &unit) ||
            !offer_head_load (call, &unit.offer, &head)) {
            service_damage (call);
            return false;
        }
        uint64_t seats = unit.most_people > 0 ? unit.most_people : head.people;
        known = known && seats > 0;
        sum += seats;
        largest = seats > largest ? seats : largest;
    }
    uint64_t most = request->has_most_people ? request->most_people : sum < UNIT_PEOPLE_MAX ? sum : UNIT_PEOPLE_MAX;
    combination->most_people = most;
    combination->least_people = request->has_least_people ? request->least_people : largest < most ? largest + 1 : most;
    if (!known && !request->has_most_people)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT",
            "one of the tables has no number of seats; say how many guests the combination seats", "most_people");
    else if (combination->least_people > most)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT",
            "the combination's least number of guests is above its most; correct one of them", "least_people");
    return !call->answered;
}

void tables_combine_apply (struct service_call *call)
{
    const struct tables_combine_request *request = call->request;
    struct joined_tables combination;
    struct joined_list list;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_MANAGE) ||
        !unit_calls_find_set (
            call, &request->provider, request->tables, request->tables_count, "tables", &combination) ||
        !unit_calls_can_join (call, &combination, "tables") || !choose_sizes (call, &combination))
        return;
    load_list (call, &request->provider, &list);
    (void) remove_from (&list, &combination);
    if (list.combinations_count == JOINED_LIST_COMBINATIONS_COUNT_MAX) {
        struct refusal refusal = {.has_limit = true, .limit = JOINED_LIST_COMBINATIONS_COUNT_MAX};
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "a provider can list at most 100 combinations of tables; remove one first", &refusal);
        return;
    }
    insert_into (&list, &combination);
    commit (call, &request->provider, &list, &combination);
}

void tables_separate_apply (struct service_call *call)
{
    const struct tables_separate_request *request = call->request;
    struct joined_tables combination;
    struct joined_list list;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_MANAGE) ||
        !unit_calls_find_set (call, &request->provider, request->tables, request->tables_count, "tables", &combination))
        return;
    load_list (call, &request->provider, &list);
    if (remove_from (&list, &combination))
        commit (call, &request->provider, &list, &combination);
    else
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_COMBINATION",
            "these tables are not listed as a combination; check the provider's list", "tables");
}

void tables_combinations_read (struct service_call *call)
{
    const struct tables_combinations_request *request = call->request;
    struct joined_list list;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_BOOKINGS))
        return;
    load_list (call, &request->provider, &list);
    answer (call, &list);
}

static void recount_list (struct service_call *call, struct recount *recount, const struct id *provider)
{
    struct joined_list list;
    units_combinations_load (call, provider, &list);
    for (size_t i = 0; i < list.combinations_count; i++)
        for (size_t k = 0; k < list.combinations[i].tables_count; k++) {
            const struct joined_table *table = &list.combinations[i].tables[k];
            struct key key = units_unit_key (TABLE_UNIT, &table->offer, (uint32_t) table->number);
            struct offer_head head;
            if (!service_exists (call, &key) || !offer_head_load (call, &table->offer, &head) ||
                !id_equal (&head.provider, provider))
                recount_drift (recount, "a combination has a table that its provider never had", provider);
        }
}

void tables_recount (struct service_call *call, struct recount *recount)
{
    recount_each (call, recount, TABLE_COMBINATIONS, recount_list);
}
