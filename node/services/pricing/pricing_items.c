/* From the items of a request to the items that are stored. A move that names only new dates, as older programs and a
 * room plan do, must not lose the rate plan, the guests, the extras or an agreed price. */
#include "node/services/pricing/pricing.h"

#include <stdio.h>

#include "node/services/base/amount.h"

#define REMAINDER_MINOR_MAX 100

bool pricing_item_has_choices (const struct reserve_item *item)
{
    return item->has_rate_plan || item->has_adults || item->has_children || item->has_extras ||
           item->has_agreed_price_minor || item->has_tax_exempt;
}

static void refuse (struct service_call *call, enum status status, const char *reason, const char *message,
    const struct reserve_item *item, size_t i, const char *name)
{
    char index[8];
    (void) snprintf (index, sizeof index, "%u", (unsigned) i);
    service_refuse (call, status, reason, message,
        &(struct refusal){.has_field = true,
            .field = bytes_text (service_text (call, "items[", index, "].", name, NULL, NULL)),
            .has_offer = call->rules >= RULES_6,
            .offer = item->offer});
}

/* ---- what it takes over */

static void inherit_guests (const struct reserve_item *old, struct reserve_item *item)
{
    if (reserve_item_quantity (old) != reserve_item_quantity (item))
        return;
    if (item->has_people && (item->people != old->people || item->has_adults || item->has_children))
        return;
    if (!item->has_adults && old->has_people) {
        item->has_adults = old->has_adults || item->has_children || old->has_children;
        item->adults = item->has_adults ? old->people - old->children_count : 0;
        item->has_people = !item->has_adults;
        item->people = item->has_people ? old->people : 0;
    }
    if (!item->has_children) {
        item->has_children = old->has_children;
        item->children = old->children;
        item->children_count = old->children_count;
    }
}

/* From another offer, only the plan and extras that this offer has under the same codes. */
static void inherit_choices (struct service_call *call, const struct reserve_item *old, struct reserve_item *item)
{
    struct extra_choice *extras = service_alloc (call, old->extras_count * sizeof *extras);
    size_t mark = call->arena->used, count = 0;
    struct key key = key_entity (TABLE_OFFER, &item->offer);
    struct offer offer = {0};
    bool same_offer = id_equal (&old->offer, &item->offer);
    if (!same_offer && !service_load (call, &key, &offer_type, &offer))
        return;
    if (!item->has_rate_plan && (same_offer || pricing_find_plan (&offer, old->rate_plan) != NULL))
        item->rate_plan = old->rate_plan;
    for (size_t i = 0; i < old->extras_count; i++)
        if (same_offer || pricing_find_extra (&offer, old->extras[i].code) != NULL)
            extras[count++] = old->extras[i];
    if (!item->has_extras) {
        item->extras = extras;
        item->extras_count = count;
    }
    call->arena->used = mark;
}

/* ---- checks */

static bool check_guests (struct service_call *call, struct reserve_item *item, size_t i)
{
    uint64_t children = item->children_count;
    const char *message = NULL;
    if (item->has_adults && item->has_people && item->people != item->adults + children)
        message = "people is not the number of adults and children together; correct it, or leave it out";
    else if (item->has_adults && item->adults + children > PRICING_QUANTITY_MAX)
        message = "these are more guests than one item can have; make several items";
    else if (!item->has_adults && children > 0 && item->people <= children)
        message = "children need an adult; give the number of adults";
    if (message != NULL) {
        refuse (call, STATUS_INVALID_ARGUMENT, "BAD_GUESTS", message, item, i, "adults");
        return false;
    }
    if (item->has_adults) {
        item->has_people = true;
        item->people = item->adults + children;
    }
    return true;
}

static bool check_extras (struct service_call *call, const struct reserve_item *item, size_t i)
{
    for (size_t a = 0; a < item->extras_count; a++)
        for (size_t b = 0; b < a; b++)
            if (bytes_equal (item->extras[a].code, item->extras[b].code)) {
                refuse (call, STATUS_INVALID_ARGUMENT, "BAD_EXTRA",
                    "an extra is listed twice; list it once, with a quantity", item, i, "extras");
                return false;
            }
    return true;
}

static bool has_agreed (const struct reservation *old, const struct reserve_item *item)
{
    for (size_t i = 0; old != NULL && i < old->items_count; i++)
        if (old->items[i].has_agreed_price_minor && old->items[i].agreed_price_minor == item->agreed_price_minor &&
            id_equal (&old->items[i].offer, &item->offer))
            return true;
    return false;
}

/* What only the provider decides. `before` is the old item of the same offer that this one continues, or NULL. */
static bool check_authority (struct service_call *call, const struct reservation *old,
    const struct reserve_item *before, struct reserve_item *item, size_t i)
{
    struct pricing_agreed agreed =
        before != NULL ? pricing_item_agreed (old->lines, old->lines_count, (size_t) (before - old->items))
                       : (struct pricing_agreed){0};
    bool was_agreed = agreed.is_agreed;
    if (!was_agreed && !item->has_agreed_price_minor)
        return true;
    if (pricing_is_desk (call, &item->offer)) {
        bool is_new = item->has_agreed_price_minor && !(was_agreed && item->agreed_price_minor == agreed.price_minor);
        if (is_new && !pricing_check_waiter (call, &item->offer, "items"))
            return false;
        if (was_agreed && !item->has_agreed_price_minor && !item->has_rate_plan) {
            item->has_agreed_price_minor = true;
            item->agreed_price_minor = agreed.price_minor;
        }
        return true;
    }
    if (item->has_agreed_price_minor && !has_agreed (old, item)) {
        refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff agree a price; leave it out, or ask them", item, i,
            "agreed_price_minor");
        return false;
    }
    /* The customer keeps the agreed price on the nights that they keep, and gets it on no others. */
    item->has_agreed_price_minor = false;
    item->agreed_price_minor = 0;
    return true;
}

/* Only the desk exempts further guests from city tax. */
static bool check_exempt (
    struct service_call *call, const struct reserve_item *before, struct reserve_item *item, size_t i)
{
    uint64_t had = before != NULL ? before->tax_exempt : 0;
    if (item->tax_exempt > had && !pricing_is_desk (call, &item->offer)) {
        refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff exempt a guest from city tax; leave it out, or ask them", item, i,
            "tax_exempt");
        return false;
    }
    if (item->tax_exempt > had && !pricing_check_waiter (call, &item->offer, "items"))
        return false;
    if (item->tax_exempt > amount_max (had, item->people)) {
        refuse (call, STATUS_INVALID_ARGUMENT, "BAD_GUESTS",
            "more guests are exempt from city tax than the item has; give the number of guests, or exempt fewer", item,
            i, "tax_exempt");
        return false;
    }
    item->tax_exempt = amount_min (item->has_tax_exempt ? item->tax_exempt : had, item->people);
    item->has_tax_exempt = item->tax_exempt > 0;
    return true;
}

static bool complete (struct service_call *call, const struct reservation *old, const struct reserve_item *before,
    struct reserve_item *item, size_t i)
{
    bool same_offer = before != NULL && id_equal (&before->offer, &item->offer);
    if (before != NULL) {
        inherit_guests (before, item);
        inherit_choices (call, before, item);
    }
    if (same_offer && bytes_equal (before->rate_plan, item->rate_plan))
        item->has_rate_plan = false; /* for check_authority: repeating the plan is not choosing one */
    if (!check_guests (call, item, i) || !check_extras (call, item, i) || !check_exempt (call, before, item, i) ||
        !check_authority (call, old, same_offer ? before : NULL, item, i))
        return false;
    item->has_rate_plan = item->rate_plan.len > 0;
    item->has_children = item->children_count > 0;
    item->has_extras = item->extras_count > 0;
    return true;
}

/* The most guests who are exempt at one time in the items of the mask, while `during` lasts, unless that is NULL. */
static uint64_t most_exempt (const struct reserve_item *items, uint32_t mask, const struct reserve_item *during)
{
    uint64_t most = 0;
    for (uint32_t starts = mask; starts != 0; starts &= starts - 1) {
        const uint64_t night = amount_max (items[__builtin_ctz (starts)].first, during != NULL ? during->first : 0);
        uint64_t sum = 0;
        for (uint32_t left = mask; left != 0; left &= left - 1) {
            const struct reserve_item *item = &items[__builtin_ctz (left)];
            sum += item->first <= night && night < reserve_item_end (item) ? item->tax_exempt : 0;
        }
        most = during == NULL || night < reserve_item_end (during) ? amount_max (most, sum) : most;
    }
    return most;
}

static uint32_t exempt_items_at (
    struct service_call *call, const struct reserve_item *items, size_t count, const struct id *provider)
{
    uint32_t mask = 0;
    struct offer_head head;
    for (size_t i = 0; i < count; i++)
        if (items[i].tax_exempt > 0 && offer_head_load (call, &items[i].offer, &head) &&
            id_equal (&head.provider, provider))
            mask |= UINT32_C (1) << i;
    return mask;
}

/* Several items can continue one, but its exempt guests sleep in only one room at a time. The desk knows whether those
 * of different items are different people. */
static void limit_exempt (struct service_call *call, const struct reservation *old, const uint8_t *continues,
    bool is_stated, struct reserve_item *items, size_t i)
{
    const bool by_desk = pricing_is_desk (call, &items[i].offer);
    struct offer_head head;
    if ((by_desk && is_stated) || !offer_head_load (call, &items[i].offer, &head))
        return;
    const uint32_t had = (UINT32_C (1) << (continues[i] - 1)) |
                         (by_desk ? 0 : exempt_items_at (call, old->items, old->items_count, &head.provider));
    uint32_t heirs = 0;
    for (size_t k = 0; k < i; k++)
        heirs |= continues[k] > 0 ? (had >> (continues[k] - 1) & 1) << k : 0;
    items[i].tax_exempt = amount_min (
        items[i].tax_exempt, amount_less (most_exempt (old->items, had, NULL), most_exempt (items, heirs, &items[i])));
    items[i].has_tax_exempt = items[i].tax_exempt > 0;
}

/* The offer may have got its prices by guests after a booking without lines was made. */
static bool has_pricing (struct service_call *call, const struct id *offer)
{
    struct offer_head head;
    return offer_head_load (call, offer, &head) && (head.features & OFFER_HAS_PRICING) != 0;
}

bool pricing_items_complete (struct service_call *call, const struct reservation *old,
    const struct reserve_item **items, size_t count, struct pricing_lineage *lineage)
{
    struct reserve_item *completed = service_clone (call, *items, count, 0, sizeof *completed);
    *lineage = pricing_lineage_find (call, old, completed, count);
    bool needed = old != NULL && (old->has_lines || lineage->is_chosen);
    for (size_t i = 0; i < count; i++)
        needed = needed || pricing_item_has_choices (&(*items)[i]) ||
                 (old != NULL && has_pricing (call, &(*items)[i].offer));
    for (size_t i = 0; needed && i < count; i++) {
        size_t continues = old != NULL ? lineage->continues[i] : 0;
        if (!complete (call, old, continues > 0 ? &old->items[continues - 1] : NULL, &completed[i], i))
            return false;
        if (continues > 0 && completed[i].tax_exempt > 0)
            limit_exempt (call, old, lineage->continues, (*items)[i].has_tax_exempt, completed, i);
    }
    *items = completed;
    return !call->damaged;
}

/* ---- after pricing */

static bool is_charged (const struct pricing_result *result, size_t index, struct bytes code)
{
    for (size_t i = 0; i < result->count; i++) {
        const struct reserve_line *line = &result->lines[i];
        if (line->kind == RESERVE_LINE_KIND_EXTRA && line->item == index && !line->included && !line->mandatory &&
            bytes_equal (line->code, code))
            return true;
    }
    return false;
}

void pricing_item_settle (
    struct service_call *call, const struct pricing_result *result, size_t index, struct reserve_item *item)
{
    struct extra_choice *extras = service_alloc (call, item->extras_count * sizeof *extras);
    size_t count = 0;
    for (size_t i = 0; i < item->extras_count; i++)
        if ((result->covered[index] >> i & 1) != 0 || is_charged (result, index, item->extras[i].code))
            extras[count++] = item->extras[i];
    item->has_extras = count > 0;
    item->extras = extras;
    item->extras_count = count;
    struct pricing_agreed agreed = pricing_item_agreed (result->lines, result->count, index);
    item->has_agreed_price_minor = agreed.is_agreed && agreed.remainder_minor == 0;
    item->agreed_price_minor = item->has_agreed_price_minor ? agreed.price_minor : 0;
}

struct pricing_agreed pricing_item_agreed (const struct reserve_line *lines, size_t count, size_t index)
{
    struct pricing_agreed agreed = {.price_minor = UINT64_MAX};
    uint64_t sum = 0, units = 0, highest = 0;
    meter_charge (count);
    for (size_t i = 0; i < count; i++) {
        if (lines[i].kind != RESERVE_LINE_KIND_ITEM || lines[i].item != index)
            continue;
        if (!lines[i].agreed)
            return (struct pricing_agreed){0};
        uint64_t price = pricing_package_minor (lines, count, i);
        agreed.price_minor = amount_min (agreed.price_minor, price);
        agreed.remainder_night = price > highest ? lines[i].first : agreed.remainder_night;
        highest = amount_max (highest, price);
        units += lines[i].count * lines[i].quantity;
        sum += price * lines[i].count * lines[i].quantity;
    }
    agreed.remainder_minor = sum - agreed.price_minor * units;
    /* A stay may have been shortened since its total was divided. */
    agreed.is_agreed = units > 0 && agreed.remainder_minor == highest - agreed.price_minor &&
                       agreed.remainder_minor < amount_max (units, REMAINDER_MINOR_MAX);
    return agreed;
}
