/* A reservation's folio: the priced lines that are owed at its stage, and its fees. */
#include "node/services/billing/folio/folio_draft.h"

#include "node/services/inventory/stock/calendar.h"
#include "node/services/pricing/pricing.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

static void add_payee (const struct id *provider, struct id *payees, size_t *count)
{
    for (size_t i = 0; i < *count; i++)
        if (id_equal (&payees[i], provider))
            return;
    payees[(*count)++] = *provider;
}

size_t reserve_payees (struct service_call *call, const struct reservation *reservation, struct id *payees)
{
    size_t count = 0;
    struct offer_head head;
    for (size_t i = 0; i < reservation->items_count; i++)
        if (offer_head_load (call, &reservation->items[i].offer, &head))
            add_payee (&head.provider, payees, &count);
    for (size_t i = 0; i < reservation->fees_count; i++)
        if (service_is_local (call, &reservation->fees[i].to))
            add_payee (&reservation->fees[i].to, payees, &count);
    for (size_t i = 0; i < reservation->debts_count && count < RESERVE_PAYEES_MAX; i++)
        add_payee (&reservation->debts[i].provider, payees, &count);
    maitre_assert (count <= RESERVE_PAYEES_MAX);
    return count;
}

/* ---- priced lines */

static enum invoice_line_kind kind_of (const struct reserve_line *line)
{
    switch ((enum reserve_line_kind) line->kind) {
    case RESERVE_LINE_KIND_EXTRA:
        return INVOICE_LINE_KIND_EXTRA;
    case RESERVE_LINE_KIND_CHARGE:
        return INVOICE_LINE_KIND_CHARGE;
    case RESERVE_LINE_KIND_DISCOUNT:
        return INVOICE_LINE_KIND_DISCOUNT;
    case RESERVE_LINE_KIND_ITEM:
        break;
    }
    return INVOICE_LINE_KIND_ITEM;
}

/* What has no date, such as a ticket, is dated by its sale. */
static void set_days (const struct time_zone *zone, const struct offer_head *head, const struct reserve_line *sold,
    uint64_t sold_ms, struct invoice_line *line)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    if (bucket_s == 0) {
        line->first_day = line->last_day = folio_day (zone, (sold->has_posted_ms ? sold->posted_ms : sold_ms) / 1000);
        return;
    }
    const struct time_zone *clock = zone_on_clock (bucket_s) ? zone : NULL;
    line->first_day = folio_day (clock, calendar_start_s (head, sold->first));
    line->last_day = folio_day (clock, calendar_start_s (head, sold->first + sold->count) - 1);
}

/* `sold` is as much of the stored line as is owed. */
static struct folio_posting posting_of (const struct reserve_line *stored, const struct reserve_line *sold)
{
    return (struct folio_posting){
        .line = {.kind = kind_of (sold),
            .name = sold->name,
            .quantity = sold->kind == RESERVE_LINE_KIND_DISCOUNT ? 1 : sold->count * sold->quantity,
            .amount_minor = sold->amount_minor,
            .tax_rate = sold->tax_rate},
        .source = {.code = sold->sum << 16 | sold->number,
            .traits = (sold->tip ? FOLIO_TIP : 0U) | (sold->city_tax ? FOLIO_CITY_TAX : 0U)},
        .print = sold->sum << 16 | sold->number, /* a charge stays the same one when the stay moves */
        .discount_minor = sold->discount_minor,
        .offer = &stored->offer,
        .sold = stored};
}

struct folio_posting folio_charge (const struct reserve_line *charge)
{
    struct folio_posting posting = posting_of (charge, charge);
    posting.print = folio_print_line (posting.print, &posting.line);
    return posting;
}

static uint64_t last_used_day (
    const struct reservation *reservation, const struct offer_head *head, const struct reserve_line *sold)
{
    if (!sold->has_item || head->bucket_kind != BUCKET_KIND_NIGHT ||
        reserve_item_stage (reservation, sold->item) != RESERVE_STAGE_COMPLETED)
        return 0;
    const struct reserve_item *item = &reservation->items[sold->item];
    uint64_t end = item->first + amount_max (reserve_item_taken (reservation, item), 1);
    return end < sold->first + sold->count ? end - 1 : 0;
}

static void add_sold (struct folio_draft *draft, const struct reservation *reservation, const struct offer_head *head,
    const struct reserve_line *stored, const struct reserve_line *sold)
{
    struct folio_posting posting = posting_of (stored, sold);
    if (draft->folio->postings != NULL) {
        set_days (draft->zone, head, sold, reservation->created_ms, &posting.line);
        posting.last_used_day = last_used_day (reservation, head, sold);
        if (posting.last_used_day > 0)
            posting.departure_day =
                posting.last_used_day + (reserve_item_taken (reservation, &reservation->items[sold->item]) > 0);
        if (sold->has_sum)
            posting.line.last_day = amount_max (posting.line.last_day, folio_day (draft->zone, sold->posted_ms / 1000));
        uint64_t print = checksum64 (checksum64 (0, id_bytes (&sold->offer)), sold->code);
        if (sold->kind != RESERVE_LINE_KIND_CHARGE && head->bucket_kind == BUCKET_KIND_NIGHT)
            posting.source.traits |= FOLIO_NIGHTLY;
        if (sold->kind != RESERVE_LINE_KIND_CHARGE)
            posting.print = folio_print (folio_print (print, sold->first), sold->count);
        if (sold->has_item)
            posting.source = (struct line_source){.item = reserve_item_number (reservation->items, sold->item),
                .code = sold->kind == RESERVE_LINE_KIND_EXTRA ? checksum64 (0, sold->code) : 0,
                .product = print,
                .traits = posting.source.traits |
                          (sold->kind == RESERVE_LINE_KIND_ITEM || sold->included ? FOLIO_ROOM_PRICE : 0U)};
    }
    folio_draft_add (draft, posting);
}

static bool is_absent (const struct reservation *reservation, const struct reserve_line *line)
{
    return line->has_item && reserve_item_stage (reservation, line->item) == RESERVE_STAGE_NO_SHOW;
}

/* A city tax that the rate plan includes is part of the room's price, and follows its rules. */
static bool is_city_tax (const struct reserve_line *line)
{
    return line->city_tax && !line->included && !PLANTED (LAW_9_CITY_TAX_UNSLEPT);
}

/* Cuts a city tax down to the nights that are slept. False if there is none. */
static bool keep_slept (const struct reservation *reservation, struct reserve_line *line)
{
    const struct reserve_item *item = &reservation->items[line->item];
    uint64_t end = is_absent (reservation, line) ? 0 : item->first + reserve_item_taken (reservation, item);
    line->count = amount_min (line->count, amount_less (end, line->first));
    line->amount_minor = (int64_t) (line->count * line->quantity * line->unit_price_minor);
    return line->count > 0;
}

/* ---- a table's deposit */

uint64_t folio_used_deposit (const struct reservation *reservation, const struct id *provider)
{
    for (size_t i = 0; i < reservation->deposits_used_count; i++)
        if (id_equal (&reservation->deposits_used[i].provider, provider))
            return reservation->deposits_used[i].amount_minor;
    return 0;
}

static uint64_t deposit_in (const struct reserve_line *line)
{
    return amount_min (
        line->party_minor * line->quantity, amount_less ((uint64_t) line->amount_minor, line->discount_minor));
}

struct table_deposits {
    uint64_t price_minor, asked_minor; /* the party prices, and the part of them that the terms ask for in advance */
};

static struct table_deposits table_deposits (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    const size_t mark = call->arena->used;
    struct table_deposits sums = {0};
    const struct stay_list *list = NULL;
    for (const struct reserve_line *line = reservation->lines; line < reservation->lines + reservation->lines_count;
         line++) {
        if (line->party_minor == 0 || is_absent (reservation, line) ||
            !reserve_has_item (reserve_items_at (call, reservation, provider), line->item))
            continue;
        list = list != NULL ? list : stay_list_open (call, reservation);
        sums.price_minor += deposit_in (line);
        for (const struct stay *stay = list->stays; stay < list->stays + list->count; stay++)
            sums.asked_minor +=
                reserve_has_item (stay->items, line->item) ? amount_min (stay_deposit (stay), deposit_in (line)) : 0;
    }
    call->arena->used = mark;
    return sums;
}

uint64_t folio_deductible (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    if (call->rules < RULES_6 || reservation->state != RESERVE_STATE_CONFIRMED || reservation->lines_count == 0 ||
        reservation->deposits_used_count == RESERVATION_DEPOSITS_USED_COUNT_MAX)
        return 0;
    const struct table_deposits sums = table_deposits (call, reservation, provider);
    if (sums.asked_minor > 0 && sums.asked_minor < sums.price_minor)
        return 0; /* it is a price, such as that of a set menu */
    return amount_less (amount_min (sums.price_minor, MINOR_UNITS_MAX), folio_used_deposit (reservation, provider));
}

bool folio_asks_for_deposit (
    struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    return folio_deductible (call, reservation, provider) > 0 &&
           table_deposits (call, reservation, provider).asked_minor > 0;
}

void folio_use_deposit (
    struct service_call *call, struct reservation *reservation, const struct id *provider, int64_t amount_minor)
{
    const int64_t used = (int64_t) folio_used_deposit (reservation, provider) +
                         (amount_minor > 0 ? (int64_t) amount_min ((uint64_t) amount_minor,
                                                 folio_deductible (call, reservation, provider))
                                           : amount_minor);
    struct used_deposit *all = service_alloc (call, (reservation->deposits_used_count + 1) * sizeof *all);
    size_t count = 0;
    for (size_t i = 0; i < reservation->deposits_used_count; i++)
        if (!id_equal (&reservation->deposits_used[i].provider, provider))
            all[count++] = reservation->deposits_used[i];
    if (used > 0)
        all[count++] = (struct used_deposit){*provider, (uint64_t) used};
    reservation->has_deposits_used = count > 0;
    reservation->deposits_used = all;
    reservation->deposits_used_count = count;
}

/* ---- no-shows */

static uint64_t total_of (const struct stay *stay)
{
    return stay->price_minor + stay->optional_minor + stay->mandatory_minor;
}

static uint64_t owed_if_absent (const struct stay *stay)
{
    if (stay->is_no_show ? stay->sold.has_no_show_fee_minor : stay->sold.terms.has_no_show)
        return stay->is_no_show ? stay_cancel_fee (stay) : stay_no_show_fee (stay);
    uint64_t owed = total_of (stay);
    for (const struct reserve_line *line = stay->all->lines; line < stay->all->lines + stay->all->lines_count; line++)
        owed -= is_city_tax (line) && reserve_has_item (stay->items, line->item) ? (uint64_t) line->amount_minor : 0;
    return owed;
}

uint64_t folio_saved_by_no_show (struct service_call *call, const struct reservation *reservation)
{
    size_t mark = call->arena->used;
    uint64_t saved = 0;
    if (!reservation->has_stays && !reservation->has_lines)
        return 0;
    const struct stay_list *list = stay_list_open (call, reservation);
    for (size_t s = 0; s < list->count; s++)
        saved += amount_less (total_of (&list->stays[s]), owed_if_absent (&list->stays[s]));
    call->arena->used = mark;
    return saved;
}

/* What the no-shows among the items owe. True if that is a fee, which takes the place of their lines. */
static bool find_no_show_fees (
    struct service_call *call, const struct reservation *reservation, uint32_t items, struct fee_rates *fees)
{
    struct fee_rates owed = {0};
    bool any = false, replaces = false;
    for (size_t i = 0; i < reservation->stays_count; i++)
        any = any || reservation->stays[i].has_no_show_fee_minor;
    const struct stay_list *list = any ? stay_list_open (call, reservation) : NULL;
    for (size_t s = 0; any && s < list->count; s++) {
        const struct stay *stay = &list->stays[s];
        if (!stay->is_no_show || (stay->items & items) == 0)
            continue;
        stay_split_fee (stay, owed_if_absent (stay), false, &owed);
        replaces = replaces ||
                   (stay->sold.has_no_show_fee_minor && (stay->sold.as_fee || owed_if_absent (stay) < total_of (stay)));
    }
    if (replaces)
        *fees = owed;
    return replaces;
}

/* ---- fees */

void folio_set_fee_tax_rate (
    struct service_call *call, const struct id *reservation, const struct id *provider, uint64_t tax_rate)
{
    struct key key = key_pair (TABLE_FEE_TAX_RATE, reservation, provider);
    uint8_t packed[8];
    bytes_put_u64 (packed, tax_rate);
    state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
}

static void apply_fee_tax_rate (struct folio_draft *draft, struct fee_rates *fees)
{
    struct key key = key_pair (TABLE_FEE_TAX_RATE, &draft->folio->bill.about, &draft->folio->bill.provider);
    struct bytes stored;
    if (fees->count == 0 || draft->folio->postings == NULL || !state_get (draft->call->state, key_of (&key), &stored))
        return;
    if (stored.len == 8 && bytes_get_u64 (stored.data) <= TAX_RATE_MAX)
        *fees = (struct fee_rates){1, {{bytes_get_u64 (stored.data), fee_rates_sum (fees)}}};
    else
        service_damage (draft->call);
    draft->folio->has_fee_tax_rate = true;
}

/* `model` has the name and the day of the fees, and the VAT rate of those that have none. */
static void add_fees (
    struct folio_draft *draft, const struct reservation *reservation, struct fee_rates *fees, struct invoice_line model)
{
    for (size_t i = 0, charges = 0; i < reservation->fees_count; i++) {
        const struct reservation_fee *fee = &reservation->fees[i];
        struct invoice_line line = model;
        if (!id_equal (&fee->to, &draft->folio->bill.provider) || fee->fee_minor == 0)
            continue;
        line.kind = INVOICE_LINE_KIND_CHARGE;
        line.name = fee->has_name ? fee->name : BYTES_LITERAL ("Charges");
        line.tax_rate = fee->has_tax_rate ? fee->tax_rate : model.tax_rate;
        line.amount_minor = (int64_t) fee->fee_minor;
        if (fee->has_posted && draft->folio->postings != NULL) {
            const struct offer_head head = offer_head_of (draft->call, &fee->posted.offer);
            set_days (draft->zone, &head, &(struct reserve_line){.first = fee->posted.first, .count = 1},
                fee->posted.posted_ms, &line);
            line.quantity = fee->posted.quantity;
        }
        if (fee->cause == FEE_CAUSE_CHARGE)
            folio_draft_add (draft, (struct folio_posting){.line = line,
                                        .print = fee->has_posted ? fee->number : checksum64 (0, line.name),
                                        .source = {.code = fee->has_number ? fee->number : UINT64_MAX - charges++,
                                            .traits = fee->tip ? FOLIO_TIP : 0U}});
        else
            fee_rates_add (fees, line.tax_rate, line.amount_minor);
    }
    apply_fee_tax_rate (draft, fees);
    for (size_t i = 0; i < fees->count; i++) {
        model.tax_rate = fees->list[i].tax_rate;
        model.amount_minor = fees->list[i].amount_minor;
        folio_draft_add (draft, (struct folio_posting){.line = model});
    }
    draft->folio->bill.fees_minor = amount_min ((uint64_t) fee_rates_sum (fees), MINOR_UNITS_MAX);
}

/* ---- all of it */

/* Whether the provider still expects or has the guest. */
static bool is_open (const struct reservation *reservation, uint32_t items)
{
    for (size_t i = 0; i < reservation->items_count && reservation->state <= RESERVE_STATE_CONFIRMED; i++) {
        enum reserve_stage stage = reserve_item_stage (reservation, i);
        if (reserve_has_item (items, i) && stage != RESERVE_STAGE_COMPLETED && stage != RESERVE_STAGE_NO_SHOW)
            return true;
    }
    return false;
}

bool folio_is_cancelled_no_show (const struct reservation *reservation)
{
    size_t at = reservation->history_count;
    while (at > 0 && reservation->history[at - 1].state == RESERVE_STATE_CANCELLED)
        at--;
    return reservation->state == RESERVE_STATE_CANCELLED && at > 0 &&
           reservation->history[at - 1].stage == RESERVE_STAGE_NO_SHOW;
}

static const char *fee_name (const struct reservation *reservation, bool stands, bool replaced)
{
    if (stands ? replaced : folio_is_cancelled_no_show (reservation))
        return "No-show fee";
    return stands ? "Fee for a late change" : "Cancellation fee";
}

void folio_draft_reservation (
    struct folio_draft *draft, const struct reservation *reservation, const struct id *provider)
{
    struct folio *folio = draft->folio;
    const struct reserve_line *lines;
    size_t count = reserve_price_borrow_lines (draft->call, reservation, folio->postings != NULL, &lines), seen = 0;
    uint32_t items = reserve_items_at (draft->call, reservation, provider);
    struct fee_rates fees = {0};
    uint64_t deposit = folio_used_deposit (reservation, provider);
    bool stands = items != 0 && reservation->state <= RESERVE_STATE_CONFIRMED,
         replaced = find_no_show_fees (draft->call, reservation, items, &fees);
    uint64_t day = folio->postings != NULL
                       ? folio_day (draft->zone, reservation->history[reservation->history_count - 1].at_ms / 1000)
                       : 0;
    struct invoice_line fee = {.kind = INVOICE_LINE_KIND_FEE,
        .name = bytes_text (fee_name (reservation, stands, replaced)),
        .first_day = day,
        .last_day = day,
        .quantity = 1};
    folio->bill = (struct bill){.about = reservation->reservation,
        .kind = BILL_KIND_RESERVATION,
        .has_provider = true,
        .provider = *provider,
        .customer = reservation->customer,
        .currency = reservation->currency,
        .open = is_open (reservation, items)};
    for (size_t i = 0; i < count; i++) {
        struct reserve_line line = lines[i];
        if (line.has_voided_ms || (line.has_item && !reserve_has_item (items, line.item)))
            continue;
        struct offer_head head = offer_head_of (draft->call, &line.offer);
        if (!id_equal (&head.provider, provider))
            continue;
        fee.tax_rate = seen++ == 0 ? line.tax_rate : fee.tax_rate;
        if ((!stands && line.kind != RESERVE_LINE_KIND_CHARGE) ||
            (replaced && (line.kind == RESERVE_LINE_KIND_DISCOUNT || is_absent (reservation, &line))) ||
            (is_city_tax (&line) && !keep_slept (reservation, &line)))
            continue;
        const uint64_t deducted = amount_min (deposit, deposit_in (&line));
        line.amount_minor -= (int64_t) deducted;
        deposit -= deducted;
        if (replaced) { /* the other lines keep their shares of the discount */
            line.amount_minor -= (int64_t) line.discount_minor;
            line.discount_minor = 0;
        }
        add_sold (draft, reservation, &head, &lines[i], &line);
    }
    folio_draft_debts (draft, reservation->debts, reservation->debts_count);
    add_fees (draft, reservation, &fees, fee);
    wide sum = draft->positive_minor - draft->negative_minor;
    folio->bill.price_minor = sum < MINOR_UNITS_MAX ? (uint64_t) sum : MINOR_UNITS_MAX;
    folio->bill.owed_minor = reservation->state == RESERVE_STATE_HELD ? 0 : folio->bill.price_minor;
    if (sum > MINOR_UNITS_MAX &&
        folio->postings != NULL) { /* from before cluster version 3, and never charged in full */
        fee.amount_minor = MINOR_UNITS_MAX;
        folio->postings[0] = (struct folio_posting){.line = fee, .source.traits = FOLIO_DIVISIBLE};
        folio->count = 1;
    }
    folio->count = reservation->state == RESERVE_STATE_HELD ? 0 : folio->count;
}
