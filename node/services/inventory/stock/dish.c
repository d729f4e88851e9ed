#include "node/services/inventory/stock/dish.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/taken.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

#define OPTION_WORK 80
#define DAY_LIMITS (OFFER_HAS_DAILY_STOCK | OFFER_HAS_SOLD_OUT_DAY)

static void load_provider (struct service_call *call, const struct id *id, struct provider *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    if (!service_load (call, &key, &provider_type, provider))
        *provider = (struct provider){0};
}

uint64_t dish_today (struct service_call *call, const struct id *id)
{
    size_t mark = call->arena->used;
    struct provider provider;
    load_provider (call, id, &provider);
    uint64_t day = hours_business_day (&provider, call->time_ms);
    call->arena->used = mark;
    return day;
}

/* ---- stock */

struct key dish_day_key (const struct id *offer, uint64_t day)
{
    struct key key = key_entity (TABLE_DISH_DAY, offer);
    key_u32 (&key, (uint32_t) day);
    return key;
}

static int64_t portions_taken (struct service_call *call, const struct key *key)
{
    struct bytes stored;
    if (!state_get (call->state, key_of (key), &stored))
        return 0;
    if (stored.len == 8 && bytes_get_u64 (stored.data) <= PORTION_COUNT_MAX)
        return (int64_t) bytes_get_u64 (stored.data);
    service_damage (call);
    return 0;
}

struct dish_day dish_day_read (struct service_call *call, const struct offer_head *head, uint64_t day)
{
    struct dish_day limits = {0};
    if ((head->features & DAY_LIMITS) == 0)
        return limits;
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer;
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* a head stands for an offer */
        return limits;
    }
    key = dish_day_key (&head->offer, day);
    limits.sold_out = offer.dish.has_sold_out_day && offer.dish.sold_out_day == day;
    limits.counted = offer.dish.has_daily_stock;
    if (limits.counted)
        limits.left = (int64_t) offer.dish.daily_stock - portions_taken (call, &key);
    call->arena->used = mark;
    return limits;
}

static uint32_t own_left (struct service_call *call, const struct offer_head *head, uint64_t day)
{
    struct dish_day limits = dish_day_read (call, head, day);
    if (limits.sold_out || limits.left < 0)
        return 0;
    return limits.counted ? (uint32_t) limits.left : UINT32_MAX;
}

static bool has_feature (struct service_call *call, const struct offer_head *head, unsigned features)
{
    const struct taken_stocks stocks = taken_stocks (call, head);
    for (size_t k = 0; k < stocks.count; k++)
        if ((stocks.heads[k].features & features) != 0)
            return true;
    return false;
}

bool dish_has_day_limits (struct service_call *call, const struct offer_head *head)
{
    return has_feature (call, head, DAY_LIMITS);
}

/* UINT64_MAX: none. */
static uint64_t sold_out_day (struct service_call *call, const struct offer_head *head)
{
    struct key key = key_entity (TABLE_OFFER, &head->offer);
    struct offer offer;
    if ((head->features & OFFER_HAS_SOLD_OUT_DAY) == 0 || !service_load (call, &key, &offer_type, &offer))
        return UINT64_MAX;
    return offer.dish.sold_out_day;
}

void dish_left_in (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, uint32_t *left)
{
    for (uint64_t i = 0; i < count; i++)
        left[i] = UINT32_MAX;
    if (!dish_has_day_limits (call, head))
        return;
    size_t mark = call->arena->used;
    struct provider provider;
    load_provider (call, &head->provider, &provider);
    uint32_t bucket_s = calendar_bucket_s (head);
    const struct taken_stocks stocks = taken_stocks (call, head);
    for (size_t k = 0; k < stocks.count; k++) {
        uint64_t sold_out = sold_out_day (call, &stocks.heads[k]);
        uint32_t most = bucket_s == 0 ? own_left (call, &stocks.heads[k], hours_business_day (&provider, call->time_ms))
                                      : UINT32_MAX;
        for (uint64_t i = 0; i < count; i++) {
            uint64_t day = first + i;
            if (zone_on_clock (bucket_s))
                day = hours_business_day (&provider, calendar_start_s (head, first + i) * 1000);
            left[i] = bucket_s > 0 && day == sold_out ? 0 : (uint32_t) amount_min (left[i], most);
        }
    }
    call->arena->used = mark;
}

bool dish_has_daily_stock (struct service_call *call, const struct offer_head *head)
{
    return has_feature (call, head, OFFER_HAS_DAILY_STOCK);
}

static bool has_no_limit (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    struct counter_bucket units;
    if ((head->features & OFFER_HAS_DAILY_STOCK) != 0 || !offer_has_range (head, bucket, 1))
        return false;
    counter_read (call, head, (uint32_t) bucket, 1, &units);
    return units.total == UNIT_COUNT_MAX;
}

bool dish_is_unlimited (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    const struct taken_stocks stocks = taken_stocks (call, head);
    for (size_t k = 0; k < stocks.count; k++)
        if (!has_no_limit (call, &stocks.heads[k], bucket))
            return false;
    return true;
}

void dish_day_add (struct service_call *call, const struct id *offer, uint64_t day, int64_t portions)
{
    struct key key = dish_day_key (offer, day);
    int64_t taken = portions_taken (call, &key) + portions;
    uint8_t packed[8];
    maitre_assert (taken <= (int64_t) PORTION_COUNT_MAX);
    bytes_put_u64 (packed, (uint64_t) taken);
    if (taken < 0)
        service_damage (call);
    else if (taken == 0)
        service_remove (call, &key);
    else
        state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
}

bool dish_choice_is_gone (const struct offer_choice *choice, uint64_t day)
{
    return choice->gone || (choice->has_sold_out_day && choice->sold_out_day == day);
}

/* ---- the offer's record */

struct offer_choice *dish_find_choice (const struct offer_option *options, size_t count, struct bytes name)
{
    meter_charge (count * OPTION_WORK);
    for (size_t i = 0; i < count; i++)
        for (size_t k = 0; k < options[i].choices_count; k++)
            if (bytes_equal (options[i].choices[k].name, name))
                return &options[i].choices[k];
    return NULL;
}

static void keep_choice (struct offer_choice *choice, const struct offer_choice *old)
{
    if (!choice->has_allergens) {
        choice->has_allergens = old->has_allergens;
        choice->allergens = old->allergens;
    }
    if (!choice->has_sold_out_day) {
        choice->has_sold_out_day = old->has_sold_out_day;
        choice->sold_out_day = old->sold_out_day;
    }
}

struct offer_option *dish_keep_choices (struct service_call *call, const struct offer_option *given, size_t count,
    const struct offer_option *old, size_t old_count)
{
    struct offer_option *options = service_alloc (call, count * sizeof *options);
    for (size_t i = 0; i < count; i++) {
        options[i] = given[i];
        options[i].choices = service_alloc (call, given[i].choices_count * sizeof *given[i].choices);
        for (size_t k = 0; k < given[i].choices_count; k++) {
            const struct offer_choice *same = dish_find_choice (old, old_count, given[i].choices[k].name);
            options[i].choices[k] = given[i].choices[k];
            if (same != NULL)
                keep_choice (&options[i].choices[k], same);
        }
    }
    return options;
}

uint64_t dish_section_hash (struct bytes name)
{
    return checksum64 (0, name);
}

/* Layout, big-endian: u8 has a section, u64 its hash, u32 position. */
bool dish_position_pack (const struct offer *offer, uint8_t out[DISH_POSITION_BYTES])
{
    const struct dish *dish = &offer->dish;
    if (!offer->has_dish || (!dish->has_section && !dish->has_position))
        return false;
    out[0] = dish->has_section;
    bytes_put_u64 (out + 1, dish->has_section ? dish_section_hash (dish->section) : 0);
    bytes_put_u32 (out + 9, dish->has_position ? (uint32_t) dish->position : UINT32_MAX);
    return true;
}

void dish_position_store (struct service_call *call, const struct offer *offer)
{
    struct key key = key_entity (TABLE_DISH_POSITION, &offer->offer);
    uint8_t packed[DISH_POSITION_BYTES];
    if (dish_position_pack (offer, packed))
        state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
    else if (service_exists (call, &key))
        service_remove (call, &key);
}

struct dish_position dish_position_load (struct service_call *call, const struct id *offer)
{
    struct key key = key_entity (TABLE_DISH_POSITION, offer);
    struct dish_position none = {.position = UINT32_MAX};
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        return none;
    if (stored.len != DISH_POSITION_BYTES) {
        service_damage (call);
        return none;
    }
    return (struct dish_position){.has_section = stored.data[0] != 0,
        .section = bytes_get_u64 (stored.data + 1),
        .position = bytes_get_u32 (stored.data + 9)};
}
