/* What sales keep of an offer's former resources and hours. */
#include "node/services/base/amount.h"
#include "node/services/base/item.h"
#include "node/services/base/rows.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/units_board.h"

static struct key row_key (const struct former_use *former, struct range buckets, const struct id *reservation)
{
    struct key key = units_period_key (TABLE_RESOURCE_KEPT, &former->offer, (uint32_t) former->number, buckets.end - 1);
    key_u32 (&key, (uint32_t) buckets.begin);
    key_id (&key, reservation);
    return key;
}

void resource_kept_add (
    struct service_call *call, const struct former_use *former, struct range buckets, const struct id *reservation)
{
    if (buckets.begin >= buckets.end)
        return;
    struct key key = row_key (former, buckets, reservation);
    service_mark (call, &key);
}

bool resource_kept_has (
    struct service_call *call, const struct former_use *former, struct range buckets, const struct id *reservation)
{
    struct key key = row_key (former, buckets, reservation);
    return service_exists (call, &key);
}

bool resource_kept_next (
    struct service_call *call, const struct former_use *former, struct range lasts, struct resource_kept *row)
{
    const struct key prefix = units_unit_key (TABLE_RESOURCE_KEPT, &former->offer, (uint32_t) former->number);
    if (row->key.len == 0)
        row->key = units_period_key (TABLE_RESOURCE_KEPT, &former->offer, (uint32_t) former->number, lasts.begin);
    if (!rows_next (call->state, prefix, &row->key))
        return false;
    const uint8_t *numbers = row->key.b + prefix.len;
    row->buckets = (struct range){bytes_get_u32 (numbers + 4), bytes_get_u32 (numbers) + UINT64_C (1)};
    row->reservation = rows_last_id (&row->key);
    return row->buckets.end <= lasts.end;
}

/* Leaves of the row what the wanted runs cover. */
static void trim (struct service_call *call, const struct former_use *former, const struct resource_kept *row,
    struct counter_runs wanted)
{
    service_remove (call, &row->key);
    for (size_t i = 0; i < wanted.count; i++) {
        const struct counter_run *run = &wanted.list[i];
        const struct offer_head head = offer_head_of (call, &run->offer);
        if (taken_from (&head, &former->offer))
            resource_kept_add (call, former,
                range_common (row->buckets, (struct range){run->first, run->first + run->count}), &row->reservation);
    }
}

static void lapse (struct service_call *call, const struct resource_kept *row)
{
    struct key key = key_entity (TABLE_RESOURCE_LAPSED, &row->reservation);
    key_bytes (&key, bytes_of (row->key.b + 1, row->key.len - 1 - ID_SIZE));
    service_mark (call, &key);
}

struct lapsed {
    struct key key;
    struct range buckets;
    struct former_use former;
};

/* Advances *row, which starts zeroed, through the lapsed rows that a wanted run covers, and whose former use remains. */
static bool next_lapsed (
    struct service_call *call, const struct id *reservation, struct counter_runs wanted, struct lapsed *row)
{
    while (wanted.count > 0 && rows_next (call->state, key_entity (TABLE_RESOURCE_LAPSED, reservation), &row->key)) {
        const uint8_t *numbers = row->key.b + 1 + ID_SIZE + ID_SIZE;
        size_t mark = call->arena->used;
        struct resource_users users = {0};
        struct id offer;
        (void) key_read_id (key_of (&row->key), 1 + ID_SIZE, &offer);
        row->buckets = (struct range){bytes_get_u32 (numbers + 8), bytes_get_u32 (numbers + 4) + UINT64_C (1)};
        for (size_t i = 0; i < wanted.count && !users.has_former; i++) {
            const struct counter_run *run = &wanted.list[i];
            const struct offer_head head = offer_head_of (call, &run->offer);
            if (taken_from (&head, &offer) && run->first <= row->buckets.begin &&
                run->first + run->count >= row->buckets.end)
                resource_users_load (call, &head.provider, &users);
        }
        for (size_t i = 0; i < users.former_count; i++) {
            row->former = users.former[i];
            if (id_equal (&row->former.offer, &offer) && row->former.number == bytes_get_u32 (numbers))
                return true;
        }
        call->arena->used = mark;
    }
    return false;
}

bool resource_kept_may_return (
    struct service_call *call, const struct id *reservation, struct counter_runs wanted, struct units_problem *problem)
{
    size_t mark = call->arena->used;
    for (struct lapsed row = {0}; next_lapsed (call, reservation, wanted, &row); call->arena->used = mark) {
        struct offer_head head = offer_head_of (call, &row.former.offer);
        struct resource_users users;
        resource_users_load (call, &head.provider, &users);
        struct resource_use use = resource_use_of (&users, &head.offer);
        use.resources =
            service_clone (call, use.resources, use.resources_count, row.former.resources_count, sizeof *use.resources);
        for (size_t i = 0; i < row.former.resources_count; i++)
            use.resources[use.resources_count++] = row.former.resources[i];
        if (offer_is_by_day (&head)) {
            use.has_day_period = true;
            use.day_period = row.former.day_period;
        }
        head.features |= OFFER_HAS_USE;
        struct resources *kept = resources_open (call, &head, &use);
        if (kept == NULL)
            continue;
        kept->demand = &(struct units_demand){.reservation = *reservation};
        uint64_t taken = resources_first_taken (kept, RESOURCE_WHOLE, row.buckets);
        if (taken < row.buckets.end) {
            *problem = (struct units_problem){.verdict = UNITS_RESOURCE_TAKEN, .offer = head.offer, .bucket = taken};
            return false;
        }
    }
    return true;
}

void resource_kept_return (struct service_call *call, const struct id *reservation, struct counter_runs wanted)
{
    size_t mark = call->arena->used;
    for (struct lapsed row = {0}; next_lapsed (call, reservation, wanted, &row); call->arena->used = mark) {
        resource_kept_add (call, &row.former, row.buckets, reservation);
        service_remove (call, &row.key);
    }
}

bool resource_kept_release (struct service_call *call, const struct id *reservation, const struct counter_run *held,
    struct counter_runs wanted, bool may_return)
{
    const struct offer_head head = offer_head_of (call, &held->offer);
    size_t mark = call->arena->used;
    struct resource_users users;
    bool had = false;
    resource_users_load (call, &head.provider, &users);
    for (size_t i = 0; i < users.former_count; i++)
        for (struct resource_kept row = {0};
             taken_from (&head, &users.former[i].offer) &&
             resource_kept_next (call, &users.former[i], (struct range){held->first, held->first + held->count}, &row);)
            if (id_equal (&row.reservation, reservation)) {
                trim (call, &users.former[i], &row, wanted);
                had = true;
                if (may_return)
                    lapse (call, &row);
            }
    call->arena->used = mark;
    return had;
}

/* The earliest former use that all the days keep counts. */
struct opening_period resource_kept_hours (
    struct service_call *call, const struct id *reservation, const struct id *offer, struct range days)
{
    struct opening_period hours = {0};
    size_t mark = call->arena->used;
    struct resource_users users = {0};
    struct offer_head head;
    if (offer_head_load (call, offer, &head) && offer_is_by_day (&head))
        resource_users_load (call, &head.provider, &users);
    for (size_t i = users.former_count; i-- > 0;)
        for (struct resource_kept row = {0};
             taken_from (&head, &users.former[i].offer) &&
             resource_kept_next (
                 call, &users.former[i], (struct range){days.end - 1, days.begin + COUNTER_RUN_BUCKETS_MAX}, &row);)
            if (id_equal (&row.reservation, reservation) && row.buckets.begin <= days.begin &&
                resource_kept_has_hours (&users.former[i]))
                hours = users.former[i].day_period;
    call->arena->used = mark;
    return hours;
}

/* Whether the offer itself is free on the further days that the times reach into. */
static bool reach_fits (
    struct service_call *call, const struct offer_head *head, const struct claim *event, struct range days)
{
    const struct range reached = resource_days_during (call, head, event->seconds);
    for (uint64_t day = reached.begin; day < reached.end; day++) {
        struct load load = {0};
        if (day < days.begin || day >= days.end)
            inventory_load (
                call, head, RESOURCE_WHOLE, (struct range){day, day + 1}, &(struct load_view){.is_exact = true}, &load);
        if (load.sold > 0 && load.stock_left <= 0)
            return false;
    }
    return true;
}

bool resource_event_fits (
    const struct resources *resources, const struct id *reservation, uint32_t unit, struct range days)
{
    struct service_call *call = resources->call;
    const struct offer_head *head = &resources->own.head;
    const struct key key = key_entity (TABLE_RESERVATION, reservation);
    const size_t mark = call->arena->used;
    struct reservation booked;
    struct claim event = {0};
    struct range day;
    if (!call->for_portal && offer_is_by_day (head) && claims_exist (call, &head->provider) &&
        service_load (call, &key, &reservation_type, &booked) && booked.has_calendar)
        event = claims_of_booking (call, &head->provider, &booked.calendar, reservation);
    call->arena->used = mark;
    if (event.seconds.end <= call->time_ms / 1000 || !range_overlaps (event.nights, days))
        return true;
    struct resources timed = resources_at_times (resources, event.seconds, &day);
    timed.demand = &(struct units_demand){.reservation = *reservation};
    return resources_first_taken (&timed, unit, day) == day.end &&
           (unit != RESOURCE_WHOLE || reach_fits (call, head, &event, days));
}

static bool stay_fits (const struct units_stay *stay, const struct former_use *former, uint32_t unit)
{
    struct resources kept = *stay->board->resources;
    const struct range days = {stay->now.begin, stay->now.end};
    kept.demand = &(struct units_demand){.reservation = stay->now.reservation};
    kept.own.use.has_day_period = true;
    kept.own.use.day_period = former->day_period;
    for (struct resource_kept row = {0}; resource_kept_next (kept.call, former, days, &row);)
        if (id_equal (&row.reservation, &stay->now.reservation) &&
            resources_first_taken (&kept, unit, range_common (row.buckets, days)) < row.buckets.end)
            return false;
    return true;
}

static bool unit_fits (const struct units_stay *stay, const struct resource_users *users, uint32_t unit)
{
    const struct resources *resources = stay->board->resources;
    const struct range days = {stay->now.begin, stay->now.end};
    struct units_occupant stored;
    if (units_occupant_next (resources->call, &resources->own.head.offer, unit, days.begin, &stored) &&
        stored.begin < days.end && id_equal (&stored.reservation, &stay->now.reservation))
        return true;
    for (size_t i = 0; i < users->former_count; i++)
        if (!stay_fits (stay, &users->former[i], unit))
            return false;
    return resource_event_fits (resources, &stay->now.reservation, unit, days);
}

bool resource_kept_fit (struct units_change *change)
{
    for (const struct units_board *board = change->boards; board != NULL; board = board->next) {
        struct resource_users users;
        if (board->resources == NULL || !offer_is_by_day (&board->head))
            continue;
        resource_users_load (change->call, &board->head.provider, &users);
        for (const struct units_stay *stay = board->stays; stay != NULL; stay = stay->next)
            for (size_t k = 0; k < stay->now.units.count && change->problem.verdict == UNITS_FITS; k++)
                if (!unit_fits (stay, &users, stay->now.units.numbers[k]))
                    change->problem = (struct units_problem){
                        .verdict = UNITS_RESOURCE_TAKEN, .offer = board->head.offer, .bucket = stay->now.begin};
    }
    return change->problem.verdict == UNITS_FITS;
}

void resource_kept_show (struct service_call *call, struct reservation *shown)
{
    for (size_t i = 0; i < shown->items_count; i++) {
        const struct opening_period hours = resource_kept_hours (call, &shown->reservation, &shown->items[i].offer,
            (struct range){shown->items[i].first, reserve_item_end (&shown->items[i])});
        if (hours.to_minute == 0)
            continue;
        shown->has_hours = true;
        shown->hours = service_clone (call, shown->hours, shown->hours_count, 1, sizeof *shown->hours);
        shown->hours[shown->hours_count++] = (struct sold_hours){i, hours};
    }
}
