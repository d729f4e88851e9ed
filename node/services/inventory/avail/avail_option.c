#include "node/services/inventory/avail/avail_option.h"

#include "node/services/base/record_cache.h"
#include "node/services/base/rights.h"
#include "node/services/base/trial/draft.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/reserve/reserve_limit.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_terms.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/sale.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/dish.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/stock/usage.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/units_join.h"
#include "schemas/runtime/assert.h"

#define MINUTE_MS 60000

bool avail_is_open (struct service_call *call, const struct offer_head *head)
{
    return taken_state (call, head) == OFFER_STATE_OPEN && !offer_is_suspended (call, &head->provider);
}

void avail_limit_by_counter (
    struct service_call *call, const struct offer_head *counter, uint64_t first, uint64_t count, uint32_t *left)
{
    size_t mark = call->arena->used;
    uint64_t begin = first > counter->first ? first : counter->first, end = (uint64_t) counter->last + 1;
    end = first + count < end ? first + count : end;
    struct counter_bucket *buckets = service_zero (call, count * sizeof *buckets);
    if (begin < end)
        counter_read (call, counter, (uint32_t) begin, (uint32_t) (end - begin), buckets + (begin - first));
    meter_charge (2 * count);
    for (uint64_t i = 0; i < count; i++) {
        uint64_t taken = (uint64_t) buckets[i].held + buckets[i].confirmed;
        uint32_t units = taken < buckets[i].total ? (uint32_t) (buckets[i].total - taken) : 0;
        left[i] = units < left[i] ? units : left[i];
    }
    call->arena->used = mark;
}

void avail_units_left (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count, uint32_t *left)
{
    const size_t mark = call->arena->used;
    const struct load_view view = load_view_of (call);
    const struct taken_stocks stocks = taken_stocks (call, head);
    struct load *loads = service_alloc (call, count * sizeof *loads);
    struct range on_sale = {first, first + count};
    for (size_t k = 0; k < stocks.count; k++)
        on_sale = range_common (on_sale, (struct range){stocks.heads[k].first, stocks.heads[k].last + UINT64_C (1)});
    dish_left_in (call, head, first, count, left);
    inventory_load (call, head, RESOURCE_WHOLE, on_sale, &view, loads);
    for (uint64_t at = first; at < first + count; at++) {
        const int64_t most = at >= on_sale.begin && at < on_sale.end ? load_left (&loads[at - on_sale.begin]) : 0;
        left[at - first] = most < left[at - first] ? (uint32_t) (most > 0 ? most : 0) : left[at - first];
    }
    call->arena->used = mark;
    const struct offer_head host = taken_host (call, head);
    if (units_are_tables (&host))
        units_tables_left (call, &host, first, count, left);
}

uint32_t avail_units_throughout (
    struct service_call *call, const struct offer_head *head, uint64_t first, uint64_t count)
{
    uint32_t left[COUNTER_RUN_BUCKETS_MAX], least = UINT32_MAX;
    maitre_assert (count >= 1 && count <= COUNTER_RUN_BUCKETS_MAX);
    avail_units_left (call, head, first, count, left);
    for (uint64_t i = 0; i < count; i++)
        least = left[i] < least ? left[i] : least;
    return least;
}

void avail_item_cover (const struct offer_head *head, uint64_t start_ms, uint64_t minutes, struct reserve_item *item)
{
    maitre_assert (zone_on_clock (calendar_bucket_s (head)));
    item->first = calendar_slot_at (head, start_ms / 1000);
    item->has_count = true;
    item->count = calendar_slot_at (head, (start_ms + minutes * MINUTE_MS - 1) / 1000) + 1 - item->first;
}

void avail_item_seat (const struct offer_head *head, const struct seating_rules *rules, uint64_t start_ms,
    uint64_t minutes, struct reserve_item *item)
{
    uint64_t most = seating_slots_max (head, rules);
    avail_item_cover (head, start_ms, minutes, item);
    if (item->count > most && minutes * 60 <= most * calendar_bucket_s (head))
        item->count = most;
}

void avail_item_lengthen (const struct offer_head *head, struct reserve_item *item)
{
    if (item->count < head->least_buckets)
        item->count = head->least_buckets;
}

/* ---- a booking on trial */

/* The call as the rules see it: they answer a copy, whose reply the caller never gets. */
struct trial {
    struct service_call call;
    struct services_reply reply;
    struct reservation reservation; /* priced, if the item can be booked */
};

/* Staff book for many customers, so their own bookings do not count against a customer's limit. */
static bool check_stock (struct service_call *call, const struct offer_head *head, const struct reserve_item *item)
{
    struct id customer = rights_may (call, &head->provider, RIGHT_FOR_OTHERS) ? (struct id){0} : call->principal.id;
    struct counter_plan *plan = counter_plan_new (call, &customer);
    struct counter_shortage shortage;
    counter_plan_add (plan, head, item->first, reserve_item_count (item), 0, (int32_t) reserve_item_quantity (item));
    if (load_plan_check (plan, &shortage) == COUNTER_FITS)
        return true;
    load_refuse (call, &shortage, NULL);
    return false;
}

static bool check_price (struct service_call *call, const struct offer_head *head, struct reservation *reservation)
{
    uint64_t added;
    struct reserve_bill *bill = reserve_bill_new (call, NULL);
    enum reserve_bill_verdict verdict = reserve_bill_add (bill, head, reservation->items, &added);
    if (verdict == RESERVE_BILL_FINE && !reserve_bill_check (bill))
        return false;
    if (verdict == RESERVE_BILL_FINE)
        reserve_bill_put (bill, reservation);
    return bill_check_total (call, verdict == RESERVE_BILL_FINE ? reservation->total_minor : UINT64_MAX, "items");
}

/* False after refusing the trial's call. */
static bool try_item (struct trial *trial, const struct offer_head *head, struct avail_option *option, bool with_units)
{
    struct service_call *call = &trial->call;
    struct reservation *reservation = &trial->reservation;
    struct sale sale = {.kind = SALE_BOOKING,
        .customer = &call->principal.id,
        .head = head,
        .items = &option->item,
        .count = 1,
        .added = option->item.first};
    if (head->approval && !sale_is_allowed (call, &sale))
        sale.kind = SALE_REQUEST;
    struct reserve_basket *basket = service_zero (call, sizeof *basket);
    basket->items = &option->item;
    basket->count = 1;
    basket->heads[0] = *head;
    if (!sale_check (call, &sale) || !check_stock (call, head, &option->item) ||
        !seating_pacing_check (call, &option->item, 1, NULL) || !reserve_guest_may_take (call, basket, NULL) ||
        !check_price (call, head, reservation) || (with_units && !reserve_units_check (call, reservation)))
        return false;
    option->total_minor = reservation->total_minor;
    bool pays_first = option->total_minor > 0 && reserve_pays_first (call, reservation, &head->provider);
    option->mode = sale.kind == SALE_REQUEST ? RESERVE_MODE_REQUEST
                   : pays_first              ? RESERVE_MODE_HOLD
                                             : RESERVE_MODE_BOOK;
    return true;
}

static bool run_trial (struct service_call *call, const struct offer_head *head, struct avail_option *option,
    bool with_units, struct trial *trial)
{
    *trial = (struct trial){
        .call = *call, .reservation = {.state = RESERVE_STATE_CONFIRMED, .items = &option->item, .items_count = 1}};
    trial->call.reply = &trial->reply;
    bool bookable = try_item (trial, head, option, with_units);
    if (trial->call.damaged)
        service_damage (call);
    return bookable && !call->damaged;
}

/* Leaves the trial's data in the arena. */
static bool make_option (struct service_call *call, const struct offer_head *head, const struct reserve_item *item,
    bool with_units, struct avail_option *option, struct trial *trial)
{
    *option = (struct avail_option){.item = *item, .currency = bytes_of (head->currency, sizeof head->currency)};
    option->decimals = offer_decimals (option->currency);
    option->free = avail_units_throughout (call, head, item->first, reserve_item_count (item));
    /* Where every table is taken, a party at joined tables may still make room by taking fewer. */
    uint64_t quantity = reserve_item_quantity (item);
    bool bookable =
        (option->free >= quantity || units_are_tables (head)) && run_trial (call, head, option, with_units, trial);
    option->free = bookable && option->free < quantity ? quantity : option->free;
    return bookable;
}

const char *avail_option_try (struct service_call *call, const struct offer_head *head, const struct reserve_item *item,
    bool with_units, struct avail_option *option)
{
    size_t mark = call->arena->used;
    struct trial trial;
    *option = (struct avail_option){.item = *item, .currency = bytes_of (head->currency, sizeof head->currency)};
    option->decimals = offer_decimals (option->currency);
    (void) run_trial (call, head, option, with_units, &trial);
    call->arena->used = mark;
    return trial.reply.reason;
}

/* NULL after refusing. */
static struct service_call *avail_without (struct service_call *call, const struct id *reservation)
{
    struct reservation own;
    if (call->principal.kind == PRINCIPAL_KIND_ANONYMOUS || !reserve_load (call, reservation, &own) ||
        reserve_part (call, &own, RIGHT_BOOKINGS).items == 0) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_RESERVATION",
            "there is no such reservation of yours; check the id", "reservation");
        return NULL;
    }
    struct service_call *draft = draft_begin (call);
    size_t mark = call->arena->used;
    if (own.state <= RESERVE_STATE_CONFIRMED)
        reserve_end (draft, &own, own.state == RESERVE_STATE_HELD ? RESERVE_STAGE_RELEASED : RESERVE_STAGE_CANCELLED,
            &call->principal.id);
    call->arena->used = mark;
    draft->index = 0;
    return draft;
}

void avail_answer (struct service_call *call, const struct id *without, service_apply *handler)
{
    struct service_call *view = without != NULL ? avail_without (call, without) : call;
    if (view == NULL)
        return;
    struct state *state = view->state;
    view->state = record_cache_over (record_cache_new (call), state);
    view->usage = service_zero (call, sizeof *view->usage);
    handler (view);
    view->state = state;
    if (view != call)
        draft_end (call, view);
}

/* ---- tables */

static bool gets_named_table (struct service_call *call, const struct offer_head *head, const struct reserve_item *item)
{
    return units_are_tables (head) && units_first_bucket (call, head) <= item->first + item->count;
}

static struct units_demand demand_of (const struct reserve_item *item)
{
    return (struct units_demand){.is_new = true,
        .is_direct = true,
        .count = 1,
        .items = {{.offer = item->offer,
            .begin = item->first,
            .end = item->first + item->count,
            .taken = item->count,
            .quantity = 1,
            .people = (uint32_t) item->people}}};
}

uint32_t avail_table_rank (struct service_call *call, const struct offer_head *head, const struct reserve_item *item)
{
    const struct units_demand demand = demand_of (item);
    return gets_named_table (call, head, item) ? units_join_rank (call, &demand)
                                               : units_table_rank (head->people, 1, false);
}

static uint32_t make_table (struct service_call *call, const struct offer_head *head, const struct reserve_item *item,
    uint32_t below, struct units_failures *failures, struct avail_option *option, struct trial *trial)
{
    const struct units_demand demand = demand_of (item);
    bool named = gets_named_table (call, head, item);
    if (!make_option (call, head, item, !named, option, trial))
        return UINT32_MAX;
    return named ? units_join_predict (call, &demand, below, failures) : units_table_rank (head->people, 1, false);
}

uint32_t avail_option_make_table (struct service_call *call, const struct offer_head *head,
    const struct reserve_item *item, uint32_t below, struct units_failures *failures, struct avail_option *option)
{
    size_t mark = call->arena->used;
    struct trial trial;
    uint32_t rank = make_table (call, head, item, below, failures, option, &trial);
    call->arena->used = mark;
    return rank;
}

/* ---- any offer */

struct reservation *avail_option_price (struct service_call *call, const struct offer_head *head,
    const struct reserve_item *item, struct avail_option *option)
{
    struct trial *trial = service_alloc (call, sizeof *trial);
    bool is_table =
        call->index == 0 && units_are_tables (head) && item->people > 0 && reserve_item_quantity (item) == 1;
    bool bookable = is_table ? make_table (call, head, item, UINT32_MAX, NULL, option, trial) != UINT32_MAX
                             : make_option (call, head, item, true, option, trial);
    return bookable ? &trial->reservation : NULL;
}

bool avail_option_make (struct service_call *call, const struct offer_head *head, const struct reserve_item *item,
    struct avail_option *option)
{
    size_t mark = call->arena->used;
    bool bookable = avail_option_price (call, head, item, option) != NULL;
    call->arena->used = mark;
    return bookable;
}

void avail_option_add_terms (struct service_call *call, struct reservation *priced, struct avail_result *result)
{
    priced->stage = RESERVE_STAGE_CONFIRMED;
    priced->currency = result->option.currency;
    priced->created_ms = call->time_ms;
    struct reserve_conditions conditions = reserve_terms_conditions (call, priced);
    maitre_assert (conditions.periods_count <= AVAIL_RESULT_CANCELLATION_COUNT_MAX);
    result->has_deposit_minor = result->has_no_show_minor = result->has_cancellation = true;
    result->deposit_minor = conditions.deposit_minor;
    result->no_show_minor = conditions.no_show_minor;
    result->cancellation = conditions.periods;
    result->cancellation_count = conditions.periods_count;
}

struct avail_obstacle avail_option_obstacle (
    struct service_call *call, const struct offer_head *head, const struct reserve_item *item)
{
    struct trial trial;
    struct avail_option option = {.item = *item};
    bool bookable = run_trial (call, head, &option, true, &trial);
    if (call->damaged)
        return (struct avail_obstacle){0};
    maitre_assert (!bookable && trial.call.answered);
    return (struct avail_obstacle){.status = trial.reply.status,
        .reason = bytes_text (trial.reply.reason),
        .message = bytes_text (trial.reply.message)};
}
