/* pricing_run: the lines of each item, then the posted charges, then the discount. */
#include "node/services/pricing/pricing_work.h"

#include <stdio.h>

#include "node/services/inventory/stock/calendar.h"
#include "node/services/pricing/pricing_discount.h"
#include "schemas/generated/pay.h"

static_assert (PRICING_TAX_RATES_MAX == RECEIPT_TAXES_COUNT_MAX, "a receipt shows every tax rate");
static_assert (PRICING_LINES_MAX <= RECEIPT_LINES_COUNT_MAX, "a receipt shows every line");

/* ---- old lines */

static void keep_line (struct pricing_work *work, size_t at)
{
    const struct pricing_input *input = work->input;
    const struct reserve_line *line = &input->old_lines[at];
    struct pricing_kept kept = {.at = at,
        .price_minor = pricing_package_minor (input->old_lines, input->old_count, at),
        .left = service_alloc (work->call, line->count * sizeof *kept.left)};
    for (uint64_t i = 0; i < line->count; i++)
        kept.left[i] = (uint32_t) line->quantity;
    size_t position = work->kept_count++;
    for (; position > 0 && work->kept[position - 1].price_minor > kept.price_minor; position--)
        work->kept[position] = work->kept[position - 1];
    work->kept[position] = kept;
}

/* ---- items */

/* Where a line's texts are kept once the offer that they came from has left the arena. */
struct line_memory {
    uint8_t name[NAME_TEXT_LEN_MAX], code[PRICE_CODE_LEN_MAX];
    uint64_t children[RESERVE_LINE_CHILDREN_COUNT_MAX];
};

static void copy_texts (struct reserve_line *line, struct line_memory *memory)
{
    line->name.data = memcpy (memory->name, line->name.data, line->name.len);
    if (line->has_code)
        line->code.data = memcpy (memory->code, line->code.data, line->code.len);
    if (line->has_children)
        line->children = memcpy (memory->children, line->children, line->children_count * sizeof *line->children);
}

static void add_item (struct pricing_work *work, size_t index, struct line_memory *memory)
{
    struct service_call *call = work->call;
    size_t mark = call->arena->used;
    struct pricing_stay *stay = pricing_stay_open (call, work->input->items, index);
    work->result->item = index;
    if (stay == NULL)
        return;
    stay->first_line = work->result->count;
    pricing_units_add (work, stay);
    if (work->verdict == PRICING_FINE)
        pricing_extras_add (work, stay);
    for (size_t i = stay->first_line; i < work->result->count; i++)
        copy_texts (&work->result->lines[i], &memory[i]);
    call->arena->used = mark;
}

/* ---- charges */

/* The item that a charge goes with: one of its offer, or else of its provider. input->count: there is none. */
static size_t find_bearer (const struct pricing_input *input, const struct offer_head *head)
{
    size_t found = input->count;
    for (size_t i = input->count; i-- > 0;) {
        if (id_equal (&input->heads[i].offer, &head->offer))
            return i;
        if (id_equal (&input->heads[i].provider, &head->provider))
            found = i;
    }
    return found;
}

/* A charge stays while its provider has an item. Otherwise it ends, as it does in a cancellation. */
static void carry_charge (struct pricing_work *work, const struct reserve_line *charge)
{
    const struct pricing_input *input = work->input;
    struct offer_head head;
    if (!offer_head_load (work->call, &charge->offer, &head)) {
        service_damage (work->call); /* offers are never deleted */
        return;
    }
    size_t i = find_bearer (input, &head);
    if (i == input->count)
        return;
    const struct offer_head *bearer = &input->heads[i];
    work->result->item = i;
    if (charge->amount_minor > 0 &&
        !bytes_equal (input->old_currency, bytes_of (bearer->currency, sizeof bearer->currency))) {
        work->verdict = PRICING_CHARGE_CURRENCY;
    } else if (work->result->count == PRICING_LINES_MAX) {
        work->verdict = PRICING_TOO_MANY;
    } else {
        struct reserve_line *line = &work->result->lines[work->result->count++];
        *line = *charge;
        line->offer = bearer->offer;
        if (calendar_bucket_s (bearer) != calendar_bucket_s (&head))
            line->first = calendar_bucket_s (bearer) > 0 ? calendar_bucket (work->call, bearer, charge->posted_ms)
                                                         : input->items[i].first;
    }
}

/* ---- all of it */

enum pricing_verdict pricing_check_limits (const struct reserve_line *lines, size_t count)
{
    uint64_t sum = 0, rates[PRICING_TAX_RATES_MAX];
    size_t rates_count = 0;
    for (size_t i = 0; i < count; i++) {
        if (lines[i].kind == RESERVE_LINE_KIND_DISCOUNT || lines[i].has_voided_ms)
            continue;
        if ((uint64_t) lines[i].amount_minor > MINOR_UNITS_MAX - sum)
            return PRICING_TOO_LARGE;
        sum += (uint64_t) lines[i].amount_minor;
        size_t at = 0;
        while (at < rates_count && rates[at] != lines[i].tax_rate)
            at++;
        if (at == PRICING_TAX_RATES_MAX)
            return PRICING_TOO_MANY;
        if (at == rates_count)
            rates[rates_count++] = lines[i].tax_rate;
    }
    return PRICING_FINE;
}

static bool goes_on (const struct pricing_work *work)
{
    return work->verdict == PRICING_FINE && !work->call->damaged;
}

enum pricing_verdict pricing_run (
    struct service_call *call, const struct pricing_input *input, struct pricing_result *result)
{
    *result = (struct pricing_result){.lines = service_alloc (call, PRICING_LINES_MAX * sizeof *result->lines)};
    struct line_memory *memory = service_alloc (call, PRICING_LINES_MAX * sizeof *memory);
    size_t mark = call->arena->used;
    struct pricing_work work = {.call = call,
        .input = input,
        .result = result,
        .kept = service_alloc (call, input->old_count * sizeof *work.kept),
        .drafts = service_alloc (call, PRICING_LINES_MAX * sizeof *work.drafts)};
    for (size_t i = 0; i < input->old_count; i++) {
        const struct reserve_line *line = &input->old_lines[i];
        if (line->kind == RESERVE_LINE_KIND_ITEM || (line->kind == RESERVE_LINE_KIND_EXTRA && !line->included))
            keep_line (&work, i);
    }
    pricing_units_match (&work);
    pricing_extras_plan (&work);
    for (size_t i = 0; i < input->count && goes_on (&work); i++)
        add_item (&work, i, memory);
    for (size_t i = 0; i < input->old_count && goes_on (&work); i++)
        if (input->old_lines[i].kind == RESERVE_LINE_KIND_CHARGE)
            carry_charge (&work, &input->old_lines[i]);
    if (goes_on (&work))
        work.verdict = pricing_check_limits (result->lines, result->count);
    call->arena->used = mark;
    if (goes_on (&work) && input->promotion != NULL && !pricing_discount_add (call, input, result))
        return PRICING_TOO_MANY;
    return work.verdict;
}

void pricing_refuse (struct service_call *call, enum pricing_verdict verdict, size_t item, const struct id *offer)
{
    char field[40];
    (void) snprintf (field, sizeof field, "items[%u].%s", (unsigned) item,
        verdict == PRICING_NO_RATE_PLAN ? "rate_plan"
        : verdict == PRICING_NO_EXTRA   ? "extras"
                                        : "offer");
    const struct refusal refusal = {
        .has_field = true, .field = service_copy (call, bytes_text (field)), .has_offer = true, .offer = *offer};
    switch (verdict) {
    case PRICING_FINE:
        break;
    case PRICING_TOO_LARGE:
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE",
            "the total is larger than can be charged; make several reservations", &refusal);
        break;
    case PRICING_TOO_MANY:
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY_PRICES",
            "the reservation would have more priced lines or VAT rates than it can keep; make several reservations",
            &refusal);
        break;
    case PRICING_NO_RATE_PLAN:
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NO_RATE_PLAN",
            "the offer does not have this rate plan, or no longer has it; choose one of its rate plans", &refusal);
        break;
    case PRICING_NO_EXTRA:
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NO_EXTRA",
            "the offer does not have one of these extras, or no longer has it; list the extras without it", &refusal);
        break;
    case PRICING_CHARGE_CURRENCY:
        service_refuse (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the booking has charges in its present currency; choose an offer with the same one, or void them first",
            &refusal);
        break;
    }
}
