/* Turn times: how long a customer may keep a table. */
#include "node/services/inventory/seating/seating.h"

#include "node/services/inventory/stock/schedule.h"
#include "schemas/runtime/assert.h"

uint64_t seating_party (const struct offer_head *head, const struct reserve_item *item)
{
    if (item->has_people)
        return item->people;
    return (item->has_quantity ? item->quantity : 1) * (head->people > 0 ? head->people : 1);
}

/* 0 without turn times. */
static uint64_t turn_minutes (const struct turn_time *times, size_t count, uint64_t people)
{
    for (size_t i = 0; i < count; i++)
        if (people <= times[i].people || i + 1 == count)
            return times[i].minutes;
    return 0;
}

struct seating_rules seating_rules_of (const struct provider *provider, uint64_t people, uint64_t arrival_s)
{
    const struct seating *seating = &provider->seating;
    struct seating_rules rules = {
        seating->pacing, turn_minutes (seating->turn_times, seating->turn_times_count, people)};
    for (size_t i = 0; i < seating->shifts_count; i++) {
        const struct seating_shift *shift = &seating->shifts[i];
        if (!schedule_includes (
                &shift->period, schedule_minute (provider->has_zone ? &provider->zone : NULL, arrival_s)))
            continue;
        if (shift->has_pacing)
            rules.pacing = shift->pacing;
        if (shift->turn_times_count > 0)
            rules.turn_minutes = turn_minutes (shift->turn_times, shift->turn_times_count, people);
    }
    return rules;
}

static void load_provider (struct service_call *call, const struct id *id, struct provider *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    if (service_load (call, &key, &provider_type, provider))
        return;
    service_damage (call); /* providers are never deleted */
    *provider = (struct provider){0};
}

struct seating_rules seating_rules_for (
    struct service_call *call, const struct id *provider, uint64_t people, uint64_t arrival_s)
{
    size_t mark = call->arena->used;
    struct provider record;
    load_provider (call, provider, &record);
    struct seating_rules rules = seating_rules_of (&record, people, arrival_s);
    call->arena->used = mark;
    return rules;
}

bool seating_has_pacing (const struct seating *seating)
{
    for (size_t i = 0; i < seating->shifts_count; i++)
        if (seating->shifts[i].has_pacing)
            return true;
    return seating->has_pacing;
}

bool seating_is_paced (struct service_call *call, const struct id *provider)
{
    size_t mark = call->arena->used;
    struct provider record;
    load_provider (call, provider, &record);
    bool paced = seating_has_pacing (&record.seating);
    call->arena->used = mark;
    return paced;
}

uint64_t seating_slots_max (const struct offer_head *head, const struct seating_rules *rules)
{
    uint64_t minutes = rules->turn_minutes > 0 ? rules->turn_minutes : SEATING_STAY_MINUTES_MAX;
    uint64_t slot_s = calendar_bucket_s (head), slots = (minutes * 60 + slot_s - 1) / slot_s;
    return slots > head->least_buckets ? slots : head->least_buckets;
}

struct span {
    uint64_t begin_s, end_s, people;
};

static struct span span_of (const struct offer_head *head, const struct reserve_item *item)
{
    return (struct span){calendar_start_s (head, item->first),
        calendar_start_s (head, item->first + (item->has_count ? item->count : 1)), seating_party (head, item)};
}

static bool is_near (const struct span *a, const struct span *b)
{
    const uint64_t break_s = SEATING_BREAK_MINUTES * UINT64_C (60);
    return a->begin_s < b->end_s + break_s && b->begin_s < a->end_s + break_s;
}

/* Extends the stay by all spans that are near it. Its party is the most guests who arrive together. */
static struct span whole_stay (const struct span *spans, size_t count, struct span stay)
{
    for (size_t round = 0; round < count; round++)
        for (size_t i = 0; i < count; i++) {
            if (!is_near (&stay, &spans[i]))
                continue;
            stay.begin_s = spans[i].begin_s < stay.begin_s ? spans[i].begin_s : stay.begin_s;
            stay.end_s = spans[i].end_s > stay.end_s ? spans[i].end_s : stay.end_s;
        }
    for (size_t i = 0; i < count; i++) {
        uint64_t together = 0;
        for (size_t k = 0; k < count; k++)
            together += spans[k].begin_s == spans[i].begin_s ? spans[k].people : 0;
        if (is_near (&stay, &spans[i]) && together > stay.people)
            stay.people = together;
    }
    return stay;
}

uint64_t seating_exceeded_minutes (
    struct service_call *call, const struct reserve_item *items, size_t count, size_t index)
{
    struct span spans[RESERVATION_ITEMS_COUNT_MAX];
    struct offer_head own, head;
    size_t spans_count = 0;
    maitre_assert (index < count && count <= RESERVATION_ITEMS_COUNT_MAX);
    if (!offer_head_load (call, &items[index].offer, &own) || !seating_is_table (&own))
        return 0;
    for (size_t i = 0; i < count; i++)
        if (offer_head_load (call, &items[i].offer, &head) && seating_is_table (&head) &&
            id_equal (&head.provider, &own.provider))
            spans[spans_count++] = span_of (&head, &items[i]);
    struct span stay = whole_stay (spans, spans_count, span_of (&own, &items[index]));
    struct seating_rules rules = seating_rules_for (call, &own.provider, stay.people, stay.begin_s);
    uint64_t limit_s = seating_slots_max (&own, &rules) * calendar_bucket_s (&own);
    return stay.end_s - stay.begin_s > limit_s ? limit_s / 60 : 0;
}
