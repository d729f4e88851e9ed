#include "node/services/booking/reserve/reserve.h"

#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_limit.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/restriction.h"
#include "node/services/booking/reserve/sale.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/calendar.h"

#include "node/services/inventory/stock/sale_window.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "schemas/runtime/assert.h"

static_assert (2 * RESERVATION_ITEMS_COUNT_MAX <= COUNTER_DEMANDS_MAX, "each item may draw on a quota");

static void refuse_item (
    struct service_call *call, enum status status, const char *reason, const char *message, const struct sale *sale)
{
    struct refusal refusal = sale_refusal (call, sale);
    service_refuse (call, status, reason, message, &refusal);
}

static bool open_item (struct service_call *call, const struct sale *sale, struct offer_head *head)
{
    const struct reserve_item *item = &sale->items[sale->index];
    if (!service_is_local (call, &item->offer)) {
        refuse_item (call, STATUS_UNIMPLEMENTED, "CROSS_SHARD",
            "the items are on different shards, which is not possible yet; make one reservation per provider", sale);
        return false;
    }
    if (!hold_open_offer (call, &item->offer, head)) {
        refuse_item (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", sale);
        return false;
    }
    maitre_assert (id_equal (&head->offer, &item->offer));
    return waiting_is_served (call, head);
}

static bool check_bill (struct service_call *call, enum reserve_bill_verdict verdict, const struct sale *sale)
{
    if (verdict == RESERVE_BILL_TOO_LARGE)
        refuse_item (call, STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE",
            "the total is larger than can be charged; make several reservations", sale);
    else if (verdict == RESERVE_BILL_TOO_MANY)
        refuse_item (call, STATUS_INVALID_ARGUMENT, "TOO_MANY_PRICES",
            "the items have more different prices than one reservation keeps; make several reservations", sale);
    return verdict == RESERVE_BILL_FINE;
}

bool reserve_basket_open (struct service_call *call, const struct reserve_item *items, size_t count,
    const struct reservation *old, struct reserve_basket *basket)
{
    maitre_assert (count <= RESERVATION_ITEMS_COUNT_MAX); /* none, where all that is wanted is on other shards */
    basket->bill = reserve_bill_new (call, old);
    if (!basket->reinstates && !reserve_bill_complete (basket->bill, &items, count))
        return false;
    if (basket->replaces != NULL) {
        items = joint_keep_agreed (call, basket->replaces, &basket->customer, items, count);
        joint_find_withdrawn (call, basket);
    }
    if (basket->withdrawn_count > 0)
        items = joint_restore_agreed (call, basket, old, items, count);
    basket->items = items;
    basket->count = count;
    reserve_bill_add_remainder (basket->bill, basket->remainder_minor);
    for (size_t i = 0; i < count; i++) {
        struct offer_head *head = &basket->heads[i];
        struct sale sale = {.kind = basket->asks ? SALE_REQUEST : SALE_BOOKING,
            .customer = &basket->customer,
            .head = head,
            .items = items,
            .count = count,
            .index = i,
            .old = old};
        if (!open_item (call, &sale, head))
            return false;
        enum reserve_bill_verdict verdict = reserve_bill_add (basket->bill, head, &items[i], &sale.added);
        if (!sale_check (call, &sale))
            return false;
        basket->adds[i] = sale.added != SALE_ADDS_NOTHING;
        if (memcmp (head->currency, basket->heads[0].currency, sizeof head->currency) != 0) {
            refuse_item (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
                "the offers have different currencies; make one reservation for each", &sale);
            return false;
        }
        if (!check_bill (call, verdict, &sale))
            return false;
    }
    maitre_assert (!call->answered);
    maitre_assert (basket->count == count);
    if (basket->promotion_code.len > 0 &&
        !reserve_bill_enter_code (basket->bill, &basket->promotion_offer, basket->promotion_code))
        return false;
    return basket->reinstates || reserve_bill_check (basket->bill);
}

/* ---- where would it have fitted? */

struct search {
    struct counter_demand demands[COUNTER_DEMANDS_MAX];
    size_t demands_count;
    struct counter_own own[COUNTER_DEMANDS_MAX];
    size_t own_count;
    struct offer_head heads[RESERVATION_ITEMS_COUNT_MAX];
    size_t heads_count;
};

static void demand (struct search *search, const struct offer_head *head, uint32_t quantity)
{
    maitre_assert (quantity >= 1);
    for (size_t i = 0; i < search->demands_count; i++) {
        if (!id_equal (&search->demands[i].head.offer, &head->offer))
            continue;
        search->demands[i].quantity += quantity;
        return;
    }
    maitre_assert (search->demands_count < COUNTER_DEMANDS_MAX);
    search->demands[search->demands_count++] = (struct counter_demand){.head = *head, .quantity = quantity};
}

static bool demand_item (
    struct service_call *call, struct search *search, const struct offer_head *head, uint32_t quantity)
{
    const struct taken_stocks stocks = taken_stocks (call, head);
    for (size_t k = 0; k < stocks.count; k++)
        demand (search, &stocks.heads[k], quantity);
    return !call->damaged;
}

/* A reservation that is being moved may stay where it is. */
static bool add_own (struct service_call *call, struct search *search, const struct reservation *own)
{
    for (size_t i = 0; own != NULL && i < own->items_count; i++) {
        const struct reserve_item *item = &own->items[i];
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head))
            return false;
        maitre_assert (search->own_count + TAKEN_STOCKS_MAX <= COUNTER_DEMANDS_MAX);
        const struct taken_stocks stocks = taken_stocks (call, &head);
        for (size_t k = 0; k < stocks.count; k++)
            search->own[search->own_count++] = (struct counter_own){
                stocks.heads[k].offer, (uint32_t) item->first, reserve_item_count (item), reserve_item_quantity (item)};
    }
    return true;
}

static bool same_range (const struct reserve_item *a, const struct reserve_item *b)
{
    return a->first == b->first && reserve_item_count (a) == reserve_item_count (b);
}

static bool touches (
    const struct offer_head *head, const struct reserve_item *item, const struct counter_shortage *shortage)
{
    maitre_assert (shortage->verdict == COUNTER_SOLD_OUT);
    return taken_from (head, &shortage->offer) && shortage->bucket >= item->first &&
           shortage->bucket - item->first < reserve_item_count (item);
}

/* Items that all ask for the same buckets (the hotel and the band) move together; otherwise those that ask for the
 * bucket that was short do. Where they would have fitted: the earliest place of all, and from the one that was asked for on. */
static void find_places (struct service_call *call, const struct reserve_basket *basket,
    const struct counter_shortage *shortage, const struct reservation *own, struct counter_places *places)
{
    maitre_assert (basket->count >= 1);
    maitre_assert (shortage->verdict == COUNTER_SOLD_OUT);
    struct search *search = service_zero (call, sizeof *search);
    uint64_t from = 0, end = SALE_WINDOW_ENDLESS;
    bool together = true;
    for (size_t i = 1; i < basket->count; i++)
        together = together && same_range (&basket->items[0], &basket->items[i]);
    const struct reserve_item *first = together ? &basket->items[0] : NULL;
    for (size_t i = 0; i < basket->count; i++) {
        const struct reserve_item *item = &basket->items[i];
        if (!together && !touches (&basket->heads[i], item, shortage))
            continue;
        if (first == NULL)
            first = item;
        if (!demand_item (call, search, &basket->heads[i], reserve_item_quantity (item)))
            return;
        search->heads[search->heads_count++] = basket->heads[i];
        from = calendar_first_open (call, &basket->heads[i], from);
        end = sale_window_narrow (call, &basket->heads[i], end);
    }
    if (first == NULL || !add_own (call, search, own))
        return;
    maitre_assert (search->demands_count >= 1);
    maitre_assert (search->own_count <= COUNTER_DEMANDS_MAX);
    struct restriction_query query = {.demands = search->demands,
        .demands_count = search->demands_count,
        .own = search->own,
        .own_count = search->own_count,
        .heads = search->heads,
        .heads_count = search->heads_count,
        .count = reserve_item_count (first),
        .suggests = true};
    places->has_earliest = restriction_search (call, &query, (uint32_t) from, &places->earliest);
    places->next = places->earliest;
    places->has_next = places->has_earliest && places->earliest >= first->first;
    if (!places->has_next)
        places->has_next = restriction_search (call, &query, (uint32_t) first->first, &places->next);
    places->has_earliest = places->has_earliest && (uint64_t) places->earliest + reserve_item_count (first) <= end;
    places->has_next = places->has_next && (uint64_t) places->next + reserve_item_count (first) <= end;
}

/* False after refusing. A quote does not wait. */
static bool comes_after_turns (
    struct service_call *call, const struct reserve_basket *basket, const struct reservation *own)
{
    if (call->is_trial || waiting_leaves_room (call, basket->items, basket->count, own != NULL ? own : basket->waited))
        return true;
    waiting_refuse (call, 5);
    return false;
}

bool reserve_basket_take (struct service_call *call, const struct reserve_basket *basket, struct counter_plan *plan,
    enum reserve_state state, const struct reservation *own)
{
    maitre_assert (state == RESERVE_STATE_HELD || state == RESERVE_STATE_CONFIRMED);
    maitre_assert (own == NULL || own->state == state);
    bool held = state == RESERVE_STATE_HELD;
    for (size_t i = 0; i < basket->count; i++) {
        const struct reserve_item *item = &basket->items[i];
        int32_t units = (int32_t) reserve_item_quantity (item);
        maitre_assert (units >= 1);
        counter_plan_add (
            plan, &basket->heads[i], item->first, reserve_item_count (item), held ? units : 0, held ? 0 : units);
    }
    struct counter_shortage shortage;
    if (call->damaged || load_plan_check (plan, &shortage) == COUNTER_FITS)
        return !call->damaged && seating_pacing_check (call, basket->items, basket->count, own) &&
               reserve_guest_may_take (call, basket, own) && comes_after_turns (call, basket, own);
    maitre_assert (shortage.verdict != COUNTER_FITS);
    struct counter_places places = {0};
    if (shortage.verdict == COUNTER_SOLD_OUT)
        find_places (call, basket, &shortage, own, &places);
    load_refuse (call, &shortage, &places);
    return false;
}
