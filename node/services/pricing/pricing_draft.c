/* Drafts an item's lines night by night, and joins equal nights into runs. */
#include "node/services/pricing/pricing_work.h"

#include <stdio.h>

#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/schedule.h"

#define DRAFT_WORK 50
#define KEPT_LINE_WORK 4

static bool same_price (const struct reserve_line *a, const struct reserve_line *b)
{
    return a->kind == b->kind && a->unit_price_minor == b->unit_price_minor && a->tax_rate == b->tax_rate &&
           a->has_base_price_minor == b->has_base_price_minor && a->base_price_minor == b->base_price_minor &&
           a->agreed == b->agreed && a->included == b->included && a->mandatory == b->mandatory &&
           a->city_tax == b->city_tax && a->rule.rate == b->rule.rate && a->rule.max_nights == b->rule.max_nights &&
           a->party_minor == b->party_minor && a->agreed_for_minor == b->agreed_for_minor && a->per == b->per &&
           a->has_adults == b->has_adults && a->adults == b->adults && a->children_count == b->children_count &&
           (a->children_count == 0 ||
               memcmp (a->children, b->children, a->children_count * sizeof *a->children) == 0) &&
           bytes_equal (a->code, b->code) && bytes_equal (a->name, b->name);
}

void pricing_draft (
    struct pricing_work *work, const struct pricing_stay *stay, const struct reserve_line *model, uint64_t quantity)
{
    struct reserve_line *last = work->drafts_count > 0 ? &work->drafts[work->drafts_count - 1] : NULL;
    if (quantity == 0 || work->verdict != PRICING_FINE)
        return;
    /* An old line without guests stays one line although its units belong to two groups. */
    bool joins =
        model->kind == RESERVE_LINE_KIND_EXTRA ? !model->included : stay->groups_count > 1 && !model->has_adults;
    if (last != NULL && joins && same_price (last, model)) {
        quantity += last->quantity;
        work->drafts_count--;
    }
    if (quantity > PRICING_QUANTITY_MAX || model->unit_price_minor > MINOR_UNITS_MAX / quantity) {
        work->verdict = PRICING_TOO_LARGE;
        return;
    }
    if (work->drafts_count == PRICING_LINES_MAX) {
        work->verdict = PRICING_TOO_MANY;
        return;
    }
    struct reserve_line *draft = &work->drafts[work->drafts_count++];
    *draft = *model;
    draft->offer = stay->item->offer;
    draft->count = 1;
    draft->quantity = quantity;
    draft->amount_minor = (int64_t) (model->unit_price_minor * quantity);
    draft->has_item = true;
    draft->item = stay->index;
    draft->has_discount_minor = false;
    draft->discount_minor = 0;
}

static bool continues_run (const struct pricing_work *work, uint64_t bucket)
{
    if (work->result->count - work->run != work->drafts_count)
        return false;
    for (size_t i = 0; i < work->drafts_count; i++) {
        const struct reserve_line *line = &work->result->lines[work->run + i], *draft = &work->drafts[i];
        if (line->first + line->count != bucket || line->item != draft->item || line->quantity != draft->quantity ||
            !same_price (line, draft))
            return false;
    }
    return true;
}

static void date_tax_rates (struct pricing_work *work, const struct pricing_stay *stay, uint64_t bucket)
{
    uint64_t day = schedule_day (&work->input->heads[stay->index], stay->zone, bucket);
    for (struct reserve_line *draft = work->drafts; draft < work->drafts + work->drafts_count; draft++) {
        struct bytes code = draft->kind == RESERVE_LINE_KIND_EXTRA ? draft->code : (struct bytes){0};
        draft->tax_rate = pricing_tax_rate_on (&stay->offer, code, day, draft->tax_rate);
    }
}

void pricing_flush (struct pricing_work *work, const struct pricing_stay *stay, uint64_t bucket)
{
    struct pricing_result *result = work->result;
    if (stay->offer.has_tax_changes && calendar_bucket_s (&work->input->heads[stay->index]) > 0)
        date_tax_rates (work, stay, bucket);
    meter_charge ((1 + work->drafts_count) * DRAFT_WORK + work->kept_count * KEPT_LINE_WORK);
    if (continues_run (work, bucket)) {
        for (size_t i = 0; i < work->drafts_count; i++) {
            result->lines[work->run + i].count++;
            result->lines[work->run + i].amount_minor += work->drafts[i].amount_minor;
        }
    } else if (result->count + work->drafts_count > PRICING_LINES_MAX) {
        work->verdict = PRICING_TOO_MANY;
    } else {
        work->run = result->count;
        for (size_t i = 0; i < work->drafts_count; i++) {
            result->lines[result->count] = work->drafts[i];
            result->lines[result->count++].first = bucket;
        }
    }
    work->drafts_count = 0;
}

uint64_t pricing_package_minor (const struct reserve_line *lines, size_t count, size_t i)
{
    uint64_t price = lines[i].unit_price_minor;
    for (size_t k = i + 1; k < count && lines[k].included; k++)
        price += lines[k].unit_price_minor * (lines[k].quantity / lines[i].quantity);
    return price;
}

struct pricing_stay *pricing_stay_open (struct service_call *call, const struct reserve_item *items, size_t index)
{
    struct pricing_stay *stay = service_alloc (call, sizeof *stay);
    stay->index = index;
    stay->item = &items[index];
    stay->nights = pricing_nights (stay->item);
    stay->groups_count = pricing_guests_split (stay->item, stay->groups);
    struct key key = key_entity (TABLE_OFFER, &stay->item->offer);
    if (service_load (call, &key, &offer_type, &stay->offer)) {
        stay->zone = stay->offer.has_tax_changes ? days_zone (call, &stay->offer.provider) : NULL;
        return stay;
    }
    service_damage (call); /* offers are never deleted */
    return NULL;
}
