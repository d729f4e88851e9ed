#include "node/services/base/changes/changes.h"

#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "schemas/runtime/merge.h"

#define PRICES_MAX 512 /* of one offer */

static_assert (CHANGE_RECORD_ENCODED_MAX - BOOKING_PRICES_ENCODED_MAX <= STATE_VALUE_BYTES_MAX &&
                   BOOKING_PRICES_ENCODED_MAX + 1024 <= STATE_VALUE_BYTES_MAX,
    "a change of an offer, or of a booking, is a value of the state");

struct key changes_key (const struct id *provider, uint64_t at_ms)
{
    struct key key = key_entity (TABLE_CHANGE, provider);
    key_u64 (&key, at_ms);
    return key;
}

void changes_add (struct service_call *call, const struct id *provider, struct change_record change)
{
    if (call->is_trial)
        return;
    struct key prefix = key_entity (TABLE_CHANGE, provider), key = prefix;
    for (size_t i = 0; i < 2 && rows_next (call->state, prefix, &key) &&
                       bytes_get_u64 (key.b + prefix.len) + CHANGES_KEPT_MS < call->time_ms;
         i++)
        service_remove (call, &key);
    change.at_ms = call->time_ms;
    change.actor = call->principal.id;
    key = changes_key (provider, call->time_ms);
    key_u32 (&key, (uint32_t) service_last_number (call, key) + 1);
    service_store (call, &key, &change_record_type, &change);
    struct member member;
    key = key_pair (TABLE_CHANGE_ACTOR, provider, &change.actor);
    if (rights_load_member (call, provider, &change.actor, &member) && member.has_login)
        service_store (call, &key, &member_type, &member); /* the name outlasts the membership */
}

void changes_add_amount (struct service_call *call, const struct id *provider, struct change_record change,
    uint64_t before_minor, uint64_t after_minor)
{
    change.has_before_minor = change.has_after_minor = true;
    change.before_minor = before_minor;
    change.after_minor = after_minor;
    if (call->rules >= RULES_5)
        changes_add (call, provider, change);
}

/* ---- which prices differ */

struct comparison {
    bool is_after;
    size_t count;
    struct changed_price prices[2 * PRICES_MAX];
    struct bytes codes[2 * PRICES_MAX];
};

/* `code` and `number` tell a price from the others of its part. */
static void note (struct comparison *all, struct changed_price price, struct bytes code, int64_t amount)
{
    size_t at = all->is_after ? 0 : all->count;
    while (at < all->count && !(all->prices[at].part == price.part && all->prices[at].number == price.number &&
                                  bytes_equal (all->codes[at], code) && !all->prices[at].has_after))
        at++;
    meter_charge (at);
    if (at == all->count) {
        maitre_assert (at < sizeof all->codes / sizeof *all->codes);
        all->codes[all->count] = code;
        all->prices[all->count++] = price;
    }
    *(all->is_after ? &all->prices[at].has_after : &all->prices[at].has_before) = true;
    *(all->is_after ? &all->prices[at].after : &all->prices[at].before) = amount;
}

static void note_named (struct comparison *all, uint64_t part, struct bytes name, struct bytes code, int64_t amount)
{
    if (amount != 0)
        note (all, (struct changed_price){.part = part, .has_name = name.len > 0, .name = name}, code, amount);
}

static void note_numbered (struct comparison *all, uint64_t part, uint64_t number, struct bytes code, uint64_t amount)
{
    note (all, (struct changed_price){.part = part, .has_number = true, .number = number}, code, (int64_t) amount);
}

static void note_all (struct service_call *call, struct comparison *all, const struct offer_prices *of)
{
    const struct bytes none = {0};
    const struct occupancy *guests = &of->occupancy;
    if (of->has_price_minor)
        note (all, (struct changed_price){.part = PRICE_PART_BASE}, none, (int64_t) of->price_minor);
    for (size_t i = 0; i < of->prices_count; i++) {
        struct offer_price when = of->prices[i];
        when.price_minor = 0;
        note_numbered (
            all, PRICE_PART_SEASON, i + 1, service_encode (call, &offer_price_type, &when), of->prices[i].price_minor);
    }
    for (size_t i = 0; i < of->options_count; i++)
        for (size_t k = 0; k < of->options[i].choices_count; k++) {
            const struct offer_choice *choice = &of->options[i].choices[k];
            note_named (all, PRICE_PART_CHOICE, choice->name, choice->name, (int64_t) choice->price_minor);
        }
    for (size_t i = 0; i < of->rate_plans_count; i++) {
        const struct rate_plan *plan = &of->rate_plans[i];
        note_named (all, PRICE_PART_PLAN_AMOUNT, plan->name, plan->code, plan->amount_minor);
        note_named (all, PRICE_PART_PLAN_PERCENT, plan->name, plan->code, plan->percent);
        note_named (all, PRICE_PART_PLAN_ADULT, plan->name, plan->code, (int64_t) plan->adult_minor);
    }
    note_named (all, PRICE_PART_EXTRA_ADULT, none, none, (int64_t) guests->extra_adult_minor);
    note_named (all, PRICE_PART_SINGLE_REDUCTION, none, none, (int64_t) guests->single_reduction_minor);
    for (size_t i = 0; i < guests->children_count; i++)
        note_numbered (all, PRICE_PART_CHILD, guests->children[i].max_age, none, guests->children[i].price_minor);
    for (size_t i = 0; i < of->extras_count; i++)
        note_named (all, PRICE_PART_EXTRA, of->extras[i].name, of->extras[i].code, (int64_t) of->extras[i].price_minor);
    note_named (all, PRICE_PART_PARTY, none, none, (int64_t) of->party_price.person_minor);
}

static void show_price (struct provider_change *shown, const struct changed_price *price)
{
    if (shown->prices_count < PROVIDER_CHANGE_PRICES_COUNT_MAX)
        shown->prices[shown->prices_count++] = *price;
    else
        shown->more_prices++;
}

/* Days that went from the same price to the same price share a row. */
static void show_day (struct provider_change *shown, const struct day_price_change *day)
{
    struct changed_price price = {.part = PRICE_PART_DAYS,
        .number = 1,
        .has_before = day->has_before_minor,
        .before = (int64_t) day->before_minor,
        .has_after = day->has_after_minor,
        .after = (int64_t) day->after_minor,
        .first_day = day->day,
        .last_day = day->day};
    price.has_number = price.has_first_day = price.has_last_day = true;
    meter_charge (shown->prices_count);
    for (struct changed_price *row = shown->prices; row < shown->prices + shown->prices_count; row++)
        if (row->has_before == price.has_before && row->before == price.before && row->has_after == price.has_after &&
            row->after == price.after) {
            row->number++;
            row->last_day = day->day;
            return;
        }
    show_price (shown, &price);
}

void changes_show_prices (struct service_call *call, const struct change_record *change, struct provider_change *shown)
{
    shown->prices = service_alloc (call, PROVIDER_CHANGE_PRICES_COUNT_MAX * sizeof *shown->prices);
    size_t mark = call->arena->used;
    struct comparison *all = service_alloc (call, sizeof *all);
    all->count = 0;
    all->is_after = false;
    note_all (call, all, &change->before);
    all->is_after = true;
    note_all (call, all, &change->after);
    for (const struct changed_price *price = all->prices; price < all->prices + all->count; price++)
        if (price->has_before != price->has_after || price->before != price->after || change->has_old_currency)
            show_price (shown, price);
    for (size_t i = 0; i < change->days_count; i++)
        show_day (shown, &change->days[i]);
    shown->has_prices = shown->prices_count > 0;
    shown->has_more_prices = shown->more_prices > 0;
    call->arena->used = mark;
}

struct offer_prices changes_only (struct offer_prices prices, const struct codec_field *field)
{
    for (size_t i = 0; i < offer_prices_type.field_count; i++)
        if (&offer_prices_type.fields[i] != field)
            (void) merge_remove (&offer_prices_type, &prices, bytes_text (offer_prices_type.fields[i].name));
    return prices;
}

void changes_add_prices (struct service_call *call, const struct offer *before, const struct offer *after)
{
    struct change_record change = {.kind = CHANGE_KIND_PRICES,
        .subject = after->offer,
        .currency = after->currency,
        .has_old_currency = !bytes_equal (before->currency, after->currency),
        .old_currency = before->currency};
    (void) merge_fields (&offer_prices_type, &change.before, &offer_type, before);
    (void) merge_fields (&offer_prices_type, &change.after, &offer_type, after);
    for (size_t i = 0, mark = call->arena->used; i < offer_prices_type.field_count; i++, call->arena->used = mark) {
        const struct codec_field *field = &offer_prices_type.fields[i];
        struct change_record one = change;
        struct provider_change shown = {0};
        one.before = changes_only (change.before, field);
        one.after = changes_only (change.after, field);
        changes_show_prices (call, &one, &shown);
        if (shown.has_prices) {
            change.has_before = change.has_after = true;
        } else {
            (void) merge_remove (&offer_prices_type, &change.before, bytes_text (field->name));
            (void) merge_remove (&offer_prices_type, &change.after, bytes_text (field->name));
        }
    }
    if (change.has_after)
        changes_add (call, &after->provider, change);
}
