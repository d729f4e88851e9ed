/* What follows from the terms that a reservation has: fees, deposits and no-shows. */
#include "node/legacy/reserve/sold_terms.h"

#include "node/legacy/reserve/sold_stays.h"
#include "schemas/runtime/assert.h"

uint32_t sold_terms_cover (const struct reservation *booked)
{
    uint32_t items = 0;
    for (size_t i = 0; i < booked->sold_terms_count; i++) {
        const struct sold_terms *terms = &booked->sold_terms[i];
        if (terms->terms.has_cancellation || terms->has_no_show_fee_minor)
            items |= sold_stays_items (booked, &terms->offer, terms->rate_plan);
    }
    return items;
}

void sold_terms_pick (struct service_call *call, struct reservation *picked)
{
    const struct sold_terms *all = picked->sold_terms;
    size_t count = picked->sold_terms_count;
    if (count == 0)
        return;
    picked->sold_terms = service_alloc (call, count * sizeof *all);
    picked->sold_terms_count = 0;
    for (size_t i = 0; i < count; i++)
        if (stays_items_of (picked->items, picked->items_count, &all[i].offer) != 0)
            picked->sold_terms[picked->sold_terms_count++] = all[i];
    picked->has_sold_terms = picked->sold_terms_count > 0;
}

/* ---- one amount for each offer and rate plan */

typedef uint64_t amount_function (const struct sold_terms *terms, const struct sold_stays *found);

/* Writes the amount of each of the reservation's terms, and returns their sum. */
static uint64_t amounts_of (struct service_call *call, const struct reservation *booked, amount_function *amount,
    uint64_t amounts[RESERVATION_SOLD_TERMS_COUNT_MAX])
{
    size_t mark = call->arena->used;
    struct sold_lines priced;
    struct sold_stays found;
    uint64_t sum = 0;
    if (booked->sold_terms_count == 0)
        return 0;
    sold_lines_read (call, booked, &priced);
    for (size_t i = 0; i < booked->sold_terms_count; i++) {
        sold_stays_find (&priced, &booked->sold_terms[i], &found);
        amounts[i] = amount (&booked->sold_terms[i], &found);
        sum += amounts[i];
    }
    call->arena->used = mark;
    return sum;
}

static uint64_t price_of (const struct sold_terms *terms, const struct sold_stays *found)
{
    (void) terms;
    return found->price_minor;
}

static uint64_t charge_all_stays (const struct sold_stays *found, const struct terms_charge *charge)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < found->stays.count; i++)
        sum += sold_stays_charge (found, i, charge->kind, charge->value);
    return sold_min (sum, found->price_minor);
}

/* ---- cancelling */

bool sold_terms_cancel (struct service_call *call, const struct reservation *booked, enum sold_terms_scope scope,
    bool waive, struct reserve_charge *charge)
{
    uint64_t prices[RESERVATION_SOLD_TERMS_COUNT_MAX] = {0};
    (void) amounts_of (call, booked, price_of, prices);
    for (size_t i = 0; i < booked->sold_terms_count; i++) {
        const struct sold_terms *terms = &booked->sold_terms[i];
        uint64_t fee = terms->has_no_show_fee_minor   ? sold_min (terms->no_show_fee_minor, prices[i])
                       : scope == SOLD_TERMS_ALL_FEES ? sold_stays_level (terms, call->time_ms, prices[i])
                                                      : 0;
        if (!sold_stays_add_fee (call, &terms->offer, fee, waive, charge))
            return false;
    }
    return true;
}

size_t sold_terms_steps (
    struct service_call *call, const struct reservation *booked, struct reserve_step *steps, size_t count)
{
    uint64_t prices[RESERVATION_SOLD_TERMS_COUNT_MAX] = {0};
    (void) amounts_of (call, booked, price_of, prices);
    for (size_t i = 0; i < booked->sold_terms_count; i++) {
        const struct sold_terms *terms = &booked->sold_terms[i];
        struct offer_head head = sold_stays_head (call, &terms->offer);
        uint64_t reached = 0;
        for (size_t k = 0; k < terms->levels_count && !terms->has_no_show_fee_minor; k++) {
            uint64_t fee = sold_min (terms->levels[k].fee_minor, prices[i]);
            if (fee <= reached)
                continue;
            maitre_assert (count < RESERVE_STEPS_MAX);
            steps[count++] =
                (struct reserve_step){.late = {.from_ms = terms->levels[k].from_ms, .fee_minor = fee - reached},
                    .offer = terms->offer,
                    .provider = head.provider};
            reached = fee;
        }
    }
    return count;
}

/* ---- deposits */

/* A percentage includes the extras, so that 100 means payment in full. */
static uint64_t deposit_of (const struct sold_terms *terms, const struct sold_stays *found)
{
    const struct terms_charge *deposit = &terms->terms.deposit;
    if (!terms->terms.has_deposit)
        return 0;
    return deposit->kind == TERMS_CHARGE_KIND_PERCENT ? found->total_minor * sold_min (deposit->value, 100) / 100
                                                      : charge_all_stays (found, deposit);
}

uint64_t sold_terms_deposit (struct service_call *call, const struct reservation *booked, const struct id *provider)
{
    uint64_t deposits[RESERVATION_SOLD_TERMS_COUNT_MAX] = {0}, sum = amounts_of (call, booked, deposit_of, deposits);
    for (size_t i = 0; provider != NULL && i < booked->sold_terms_count; i++) {
        struct offer_head head = sold_stays_head (call, &booked->sold_terms[i].offer);
        sum -= id_equal (&head.provider, provider) ? 0 : deposits[i];
    }
    return sold_min (sum, MINOR_UNITS_MAX);
}

/* ---- no-shows */

/* Staying away is never cheaper than cancelling. */
static uint64_t no_show_fee_of (const struct sold_terms *terms, const struct sold_stays *found)
{
    if (terms->has_no_show_fee_minor)
        return sold_min (terms->no_show_fee_minor, found->price_minor);
    if (!terms->terms.has_no_show)
        return found->total_minor;
    return sold_max (
        charge_all_stays (found, &terms->terms.no_show), sold_stays_level (terms, UINT64_MAX, found->price_minor));
}

static uint64_t not_owed_if_absent (const struct sold_terms *terms, const struct sold_stays *found)
{
    return sold_less (found->total_minor, no_show_fee_of (terms, found));
}

static uint64_t not_owed (const struct sold_terms *terms, const struct sold_stays *found)
{
    return terms->has_no_show_fee_minor ? not_owed_if_absent (terms, found) : 0;
}

uint64_t sold_terms_not_owed (struct service_call *call, const struct reservation *booked)
{
    uint64_t amounts[RESERVATION_SOLD_TERMS_COUNT_MAX];
    for (size_t i = 0; booked->state == RESERVE_STATE_CONFIRMED && i < booked->sold_terms_count; i++)
        if (booked->sold_terms[i].has_no_show_fee_minor)
            return sold_min (amounts_of (call, booked, not_owed, amounts), booked->total_minor);
    return 0;
}

uint64_t sold_terms_not_owed_if_absent (struct service_call *call, const struct reservation *booked)
{
    uint64_t amounts[RESERVATION_SOLD_TERMS_COUNT_MAX];
    return sold_min (amounts_of (call, booked, not_owed_if_absent, amounts), booked->total_minor);
}

static void set_no_show_fee (struct sold_terms *terms, bool has_fee, uint64_t fee_minor)
{
    terms->has_no_show_fee_minor = has_fee;
    terms->no_show_fee_minor = has_fee ? fee_minor : 0;
}

void sold_terms_attend (struct service_call *call, struct reservation *booked, const uint64_t *stages, bool waive)
{
    uint64_t fees[RESERVATION_SOLD_TERMS_COUNT_MAX] = {0};
    if (!booked->has_sold_terms && !waive)
        return;
    (void) amounts_of (call, booked, no_show_fee_of, fees);
    struct sold_terms *copy = service_alloc (call, RESERVATION_SOLD_TERMS_COUNT_MAX * sizeof *copy);
    for (size_t i = 0; i < booked->sold_terms_count; i++)
        copy[i] = booked->sold_terms[i];
    booked->sold_terms = copy;
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct reserve_item *item = &booked->items[i];
        struct sold_terms *terms = sold_stays_terms (booked, &item->offer, item->rate_plan);
        bool absent = stages[i] == RESERVE_STAGE_NO_SHOW;
        if (absent && reserve_item_stage (booked, i) == RESERVE_STAGE_NO_SHOW)
            continue;
        if (terms == NULL && absent && waive) {
            maitre_assert (booked->sold_terms_count < RESERVATION_SOLD_TERMS_COUNT_MAX);
            terms = &copy[booked->sold_terms_count++];
            *terms = (struct sold_terms){.offer = item->offer, .rate_plan = item->rate_plan};
        }
        if (terms != NULL)
            set_no_show_fee (terms, absent && (waive || terms->terms.has_no_show), waive ? 0 : fees[terms - copy]);
    }
    booked->has_sold_terms = booked->sold_terms_count > 0;
}

uint64_t sold_terms_waive_no_show (
    struct service_call *call, struct reservation *booked, const struct id *provider, uint64_t most_minor)
{
    uint64_t fees[RESERVATION_SOLD_TERMS_COUNT_MAX] = {0}, waived = 0;
    (void) amounts_of (call, booked, no_show_fee_of, fees);
    for (size_t i = 0; booked->state == RESERVE_STATE_CONFIRMED && i < booked->sold_terms_count; i++) {
        struct sold_terms *terms = &booked->sold_terms[i];
        struct offer_head head = sold_stays_head (call, &terms->offer);
        if (!terms->has_no_show_fee_minor || !id_equal (&head.provider, provider))
            continue;
        uint64_t amount = sold_min (fees[i], most_minor - waived);
        terms->no_show_fee_minor = fees[i] - amount;
        waived += amount;
    }
    return waived;
}

void sold_terms_forget_no_shows (struct reservation *booked)
{
    for (size_t i = 0; i < booked->sold_terms_count; i++)
        set_no_show_fee (&booked->sold_terms[i], false, 0);
}
