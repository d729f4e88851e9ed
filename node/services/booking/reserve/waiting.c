#include "node/services/booking/reserve/waiting.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/rows.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_limit.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/sale.h"
#include "node/services/inventory/gate/final_check.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/units/units_join.h"
#include "schemas/runtime/assert.h"

#define MARKED_MAX 64
#define DAY_MS UINT64_C (86400000)

bool waiting_is_needed (struct service_call *call, const struct reserve_basket *basket, const struct id *customer)
{
    struct counter_shortage shortage;
    struct counter_plan *plan = counter_plan_new (call, customer);
    for (size_t i = 0; i < basket->count; i++)
        counter_plan_add (plan, &basket->heads[i], basket->items[i].first, reserve_item_count (&basket->items[i]),
            (int32_t) reserve_item_quantity (&basket->items[i]), 0);
    enum seating_pace pace = seating_pacing_of (call, basket->items, basket->count, NULL);
    if (pace == SEATING_PACE_TOO_LARGE)
        return false; /* waiting would not help, so it is refused */
    if (pace == SEATING_PACE_FULL && load_plan_check (plan, &shortage) == COUNTER_FITS)
        return true;
    if (load_plan_check (plan, &shortage) != COUNTER_FITS)
        return shortage.verdict == COUNTER_SOLD_OUT;
    struct reservation wanted = {.items = (struct reserve_item *) basket->items, .items_count = basket->count};
    struct units_problem problem;
    return !reserve_units_fit (call, &wanted, &problem) &&
           (problem.verdict == UNITS_NONE_FREE || problem.verdict == UNITS_RESOURCE_TAKEN);
}

static bool has_place (struct service_call *call, const struct id *offer)
{
    struct id *ids;
    if (counter_waiting_list (call, offer, &ids) < COUNTER_WAITING_MAX)
        return true;
    struct refusal refusal = {.has_offer = true, .offer = *offer, .has_limit = true, .limit = COUNTER_WAITING_MAX};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "WAITING_FULL",
        "the waiting list of this offer is full; choose another time or offer, or come again later", &refusal);
    return false;
}

/* A night is waited for until its day is over, in UTC. What has begun by then is waited for until its first bucket
 * ends, or else until all of it does. */
static uint64_t ends_ms (struct service_call *call, const struct offer_head *head, const struct reserve_item *item)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    uint64_t end_ms = calendar_start_s (head, item->first + (bucket_s == ZONE_DAY_S ? 1 : 0)) * 1000;
    const struct reserve_item spans[] = {{.offer = item->offer, .first = item->first}, *item};
    return end_ms > call->time_ms ? end_ms : hold_deadline (call, spans, 2, call->time_ms + WAITING_TTL_MS);
}

bool waiting_begin (struct service_call *call, const struct reserve_basket *basket, struct reservation *reservation)
{
    reservation->has_waits_until_ms = true;
    reservation->waits_until_ms = UINT64_MAX;
    for (size_t i = 0; i < basket->count; i++) {
        const struct offer_head *head = &basket->heads[i];
        const struct taken_stocks stocks = taken_stocks (call, head);
        for (size_t k = 0; k < stocks.count; k++)
            if (!has_place (call, &stocks.heads[k].offer) || !waiting_can_come_true (call, basket, i, &stocks.heads[k]))
                return false;
        uint64_t end_ms = ends_ms (call, head, &basket->items[i]);
        if (end_ms < reservation->waits_until_ms)
            reservation->waits_until_ms = end_ms;
    }
    maitre_assert (reservation->waits_until_ms > call->time_ms);
    return reserve_guest_may_wait (call, basket);
}

bool waiting_begin_part (struct service_call *call, struct reservation *part)
{
    struct service_call *asking = service_clone (call, call, 1, 0, sizeof *call);
    struct reserve_basket *basket = service_zero (call, sizeof *basket);
    struct reserve_bill *bill = reserve_bill_new (asking, NULL);
    uint64_t added;
    asking->reply = service_zero (call, sizeof *asking->reply);
    basket->items = part->items;
    basket->count = part->items_count;
    if (!reserve_bill_complete (bill, &basket->items, basket->count))
        return false;
    for (size_t i = 0; i < basket->count; i++)
        if (!offer_head_load (asking, &basket->items[i].offer, &basket->heads[i]) ||
            offer_is_suspended (asking, &basket->heads[i].provider) ||
            reserve_bill_add (bill, &basket->heads[i], &basket->items[i], &added) != RESERVE_BILL_FINE)
            return false;
    if (reserve_bill_finish (bill) != PRICING_FINE || !waiting_begin (asking, basket, part))
        return false;
    part->items = (struct reserve_item *) basket->items;
    part->currency = bytes_of (basket->heads[0].currency, sizeof basket->heads[0].currency);
    reserve_bill_put (bill, part);
    return true;
}

void waiting_end (struct service_call *call, struct reservation *waiting, const struct id *actor)
{
    maitre_assert (waiting->stage == RESERVE_STAGE_WAITING);
    waiting_leave_list (call, waiting);
    waiting->has_waits_until_ms = waiting->has_retry_ms = false;
    waiting->stage = RESERVE_STAGE_LEFT;
    reserve_enter (call, waiting, RESERVE_STATE_RELEASED, actor);
    reserve_store (call, waiting);
}

/* ---- does it fit? */

static bool is_for_sale (
    struct service_call *call, const struct reservation *waiting, size_t i, struct offer_head *head)
{
    struct sale sale = {.kind = SALE_WAITED,
        .customer = &waiting->customer,
        .head = head,
        .items = waiting->items,
        .count = waiting->items_count,
        .index = i,
        .added = waiting->items[i].first};
    if (offer_head_load (call, &waiting->items[i].offer, head))
        return sale_is_allowed (call, &sale);
    service_damage (call); /* offers are never deleted */
    return false;
}

/* A rate plan or extra that the offer no longer has must not cost the customer their place. */
static void drop_lost_choices (struct service_call *call, struct reserve_item *item)
{
    const struct key key = key_entity (TABLE_OFFER, &item->offer);
    struct extra_choice *extras = service_alloc (call, item->extras_count * sizeof *extras);
    size_t mark = call->arena->used, count = 0;
    struct offer offer;
    bool has_plan = false;
    if (item->rate_plan.len + item->extras_count == 0 || !service_load (call, &key, &offer_type, &offer))
        return;
    for (size_t k = 0; k < offer.rate_plans_count; k++)
        has_plan = has_plan || bytes_equal (offer.rate_plans[k].code, item->rate_plan);
    for (size_t i = 0; i < item->extras_count; i++)
        for (size_t k = 0; k < offer.extras_count; k++)
            if (bytes_equal (offer.extras[k].code, item->extras[i].code))
                extras[count++] = item->extras[i];
    call->arena->used = mark;
    item->has_rate_plan = has_plan;
    item->rate_plan.len = has_plan ? item->rate_plan.len : 0;
    item->has_extras = count > 0;
    item->extras = extras;
    item->extras_count = count;
}

/* What it would hold, at today's price; false when it does not fit, or not now. */
static bool plan_hold (struct service_call *call, struct reservation *held, struct hold_limits *limits)
{
    struct counter_plan *plan = counter_plan_new (call, &held->customer);
    struct reserve_bill *bill = reserve_bill_new (call, NULL);
    struct counter_shortage shortage;
    for (size_t i = 0; i < held->items_count; i++) {
        const struct reserve_item *item = &held->items[i];
        struct offer_head head;
        uint64_t added;
        if (!is_for_sale (call, held, i, &head) || reserve_bill_add (bill, &head, item, &added) != RESERVE_BILL_FINE)
            return false;
        hold_limit_answer (limits, &head, WAITING_ANSWER_MS);
        counter_plan_add (
            plan, &head, item->first, reserve_item_count (item), (int32_t) reserve_item_quantity (item), 0);
    }
    if (load_plan_check (plan, &shortage) != COUNTER_FITS && !PLANTED (WAITING_GETS_WHAT_IS_TAKEN))
        return false;
    if (seating_pacing_of (call, held->items, held->items_count, NULL) != SEATING_PACE_FITS)
        return false;
    struct units_problem problem;
    if (!reserve_guest_fits (call, held) || !reserve_units_fit (call, held, &problem))
        return false;
    if (held->stage == RESERVE_STAGE_WAITING && !waiting_leaves_room (call, held->items, held->items_count, held))
        return false;
    if (held->has_promotion) /* it has had its use since it joined the list */
        reserve_bill_promote (bill, &held->promotion);
    if (reserve_bill_finish (bill) != PRICING_FINE)
        return false;
    reserve_bill_put (bill, held);
    return true;
}

/* As the customer would be asked, whoever made room for him. */
static bool plan_as_customer (struct service_call *call, struct reservation *held, struct hold_limits *limits)
{
    const struct principal caller = call->principal;
    call->principal = (struct principal){.id = held->customer, .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
    held->items = service_clone (call, held->items, held->items_count, 0, sizeof *held->items);
    for (size_t i = 0; i < held->items_count && held->stage == RESERVE_STAGE_WAITING && !held->has_whole; i++)
        drop_lost_choices (call, &held->items[i]);
    bool fits = plan_hold (call, held, limits);
    call->principal = caller;
    return fits;
}

/* It has an ordinary hold from now on. */
static void give_place (struct service_call *call, const struct reservation *waiting, struct reservation *held,
    const struct hold_limits *limits)
{
    static const struct id nobody = {0};
    struct reservation left = *waiting;
    waiting_leave_list (call, &left);
    held->has_waits_until_ms = held->has_turn_until_ms = false;
    held->turn_until_ms = 0;
    held->has_hold_expires_ms = true;
    held->has_retry_ms = false;
    held->hold_expires_ms = hold_whole_deadline (call, held, call->time_ms + limits->usual_ms);
    reserve_enter (call, held, RESERVE_STATE_HELD, &nobody);
    reserve_store (call, held);
    hold_add (call, held);
}

bool waiting_fits (struct service_call *call, const struct reservation *waiting)
{
    struct hold_limits limits = HOLD_LIMITS_NONE;
    struct reservation held = *waiting;
    return plan_as_customer (call, &held, &limits) && !call->damaged;
}

bool waiting_take (struct service_call *call, const struct reservation *waiting, const struct reserve_shares *shares,
    struct reservation *held)
{
    struct hold_limits limits = HOLD_LIMITS_NONE;
    *held = *waiting;
    held->has_wanted = false;
    held->wanted_count = 0;
    if (!plan_as_customer (call, held, &limits)) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "SOLD_OUT", "it is not free; wait on", NULL);
        return false;
    }
    reserve_parts_limit (&limits, shares->parts, shares->parts_count);
    if (call->damaged || !reserve_parts_add (call, shares, held))
        return false;
    give_place (call, waiting, held, &limits);
    return !call->damaged;
}

bool waiting_begin_turn (struct service_call *call, struct reservation *waiting)
{
    if (call->rules < RULES_5 || waiting->turn_until_ms > 0 ||
        waiting->waits_until_ms <= call->time_ms + WAITING_TURN_MS || !waiting_fits (call, waiting))
        return false;
    waiting_set_turn (call, waiting, true, call->time_ms + WAITING_TURN_MS);
    return true;
}

/* Turns cost log entries in several shards, so there is none for what was freed at another time. */
static bool may_concern (struct service_call *call, const struct reservation *waiting)
{
    const struct freed_offers *freed = call->freed;
    for (size_t i = 0; i < waiting->items_count; i++) {
        const struct reserve_item *item = &waiting->items[i];
        const struct offer_head head = offer_head_of (call, &item->offer);
        if (freed == NULL || freed->end_s == 0 || calendar_bucket_s (&head) == 0 ||
            (calendar_start_s (&head, item->first) < freed->end_s &&
                freed->begin_s < calendar_start_s (&head, reserve_item_end (item))))
            return true;
    }
    return false;
}

/* A turn that has passed counts until something is freed for it. Only then does the end of another turn give it one. */
static void offer_turn (struct service_call *call, struct reservation *waiting, bool is_freed)
{
    if (is_freed && waiting->has_turn_until_ms && waiting->turn_until_ms == 0 && may_concern (call, waiting))
        waiting_set_turn (call, waiting, false, 0);
    if (waiting->has_turn_until_ms || !waiting_begin_turn (call, waiting))
        return;
    if (waiting->has_whole)
        reserve_parts_report (call, waiting);
    reserve_parts_pass_on (call, waiting);
}

/* Gives the waiting reservation its place or its turn, if it fits. */
static void offer_place (struct service_call *call, const struct id *id, bool is_freed)
{
    struct reservation waiting;
    struct hold_limits limits = HOLD_LIMITS_NONE;
    if (!reserve_load (call, id, &waiting) || waiting.stage != RESERVE_STAGE_WAITING) {
        service_damage (call);
        return;
    }
    if (waiting.has_wanted || waiting.has_whole) {
        offer_turn (call, &waiting, is_freed);
        waiting_plan_retry (call, &waiting);
        return;
    }
    struct reservation held = waiting;
    if (waiting.waits_until_ms <= call->time_ms)
        return;
    if (!plan_as_customer (call, &held, &limits))
        waiting_plan_retry (call, &waiting);
    else if (!call->damaged && final_check_has_room (call, held.items, held.items_count))
        give_place (call, &waiting, &held, &limits);
}

/* ---- whom to ask */

/* A counter's mark is empty, or names who is asked next. The list starts again if they have left meanwhile. With a
 * further byte, nothing was freed, but a turn has passed. */
struct list {
    struct id offer;
    struct key next; /* its row of TABLE_COUNTER_WAITING; empty at the end */
    bool is_freed;
};

static void advance (struct service_call *call, struct list *list)
{
    const struct key prefix = key_entity (TABLE_COUNTER_WAITING, &list->offer);
    if (!(PLANTED (WAITING_LAST_COMES_FIRST) ? rows_previous (call->state, &prefix, &list->next)
                                             : rows_next (call->state, prefix, &list->next)))
        list->next.len = 0;
}

/* Takes the counter's mark. */
static struct list open_list (struct service_call *call, const struct id *offer)
{
    const struct key key = key_entity (TABLE_COUNTER_FREED, offer);
    struct bytes mark = {0};
    struct id resumed;
    bool resumes = state_get (call->state, key_of (&key), &mark) && key_read_id (mark, 0, &resumed);
    struct list list = {*offer, key_entity (TABLE_COUNTER_WAITING, offer), mark.len <= ID_SIZE};
    size_t used = call->arena->used;
    struct reservation waiting;
    service_remove (call, &key);
    if (resumes && reserve_load (call, &resumed, &waiting) && waiting.stage == RESERVE_STAGE_WAITING) {
        key_u64 (&list.next, waiting.created_ms);
        key_id (&list.next, &resumed);
    } else {
        if (PLANTED (WAITING_LAST_COMES_FIRST))
            key_after_prefix (&list.next);
        advance (call, &list);
    }
    call->arena->used = used;
    return list;
}

/* Giving a place can mark the counter again, and then everybody is asked again. */
static void suspend_list (struct service_call *call, const struct list *list)
{
    const struct key key = key_entity (TABLE_COUNTER_FREED, &list->offer);
    bool again = service_exists (call, &key);
    uint8_t mark[ID_SIZE + 1] = {0};
    if (!again)
        memcpy (mark, list->next.b + list->next.len - ID_SIZE, ID_SIZE);
    state_put (call->state, key_of (&key), bytes_of (mark, ID_SIZE + (!again && !list->is_freed)));
    call->meta->next_deadline_ms = 0;
}

static bool may_share (struct service_call *call, const struct offer_head *head, const struct id *offer)
{
    const unsigned linked = OFFER_HAS_USE | OFFER_HAS_UNITS | OFFER_HAS_LOOSE_QUOTA;
    const struct offer_head other = offer_head_of (call, offer);
    return taken_by_both (head, &other) != NULL ||
           ((taken_host (call, head).features & linked) != 0 && (taken_host (call, &other).features & linked) != 0);
}

/* The list whose next entry came first; NULL if all are at their end. */
static struct list *earliest (struct list *lists, size_t count)
{
    struct list *found = NULL;
    for (size_t i = 0; i < count; i++)
        if (lists[i].next.len > 0 &&
            (found == NULL || memcmp (lists[i].next.b + 1 + ID_SIZE, found->next.b + 1 + ID_SIZE, 8 + ID_SIZE) < 0))
            found = &lists[i];
    return found;
}

/* The provider's other marked lists are served with it, if their offers may share what has become free. */
void waiting_serve_counter (struct service_call *call, const struct id *offer)
{
    struct key key = key_entity (TABLE_COUNTER_FREED, offer);
    struct offer_head head = {0};
    struct bytes mark;
    if (!state_get (call->state, key_of (&key), &mark) || (mark.len > 0 && call->waiting_work >= WAITING_WORK_MAX))
        return;
    size_t used = call->arena->used, count = 0;
    struct list *lists = service_alloc (call, MARKED_MAX * sizeof *lists);
    call->has_room = true; /* so that the shard's deadline follows the marks */
    lists[count++] = open_list (call, offer);
    bool has_work = call->waiting_work < WAITING_WORK_MAX && offer_head_load (call, offer, &head);
    for (struct id other = {{0}};
         has_work && count < MARKED_MAX && counter_next_offer (call, &head.provider, TABLE_COUNTER_FREED, &other);)
        if (may_share (call, &head, &other))
            lists[count++] = open_list (call, &other);
    for (struct list *list;
         call->waiting_work < WAITING_WORK_MAX && !call->damaged && (list = earliest (lists, count)) != NULL;) {
        const struct id id = rows_last_id (&list->next);
        size_t row_used = call->arena->used;
        uint64_t work = meter.used;
        if (service_exists (call, &list->next))
            offer_place (call, &id, list->is_freed);
        advance (call, list);
        call->waiting_work += meter.used - work;
        call->arena->used = row_used;
    }
    for (size_t i = 0; i < count; i++)
        if (lists[i].next.len > 0)
            suspend_list (call, &lists[i]);
    call->arena->used = used;
}

void waiting_refuse (struct service_call *call, uint32_t retry_after_ms)
{
    service_refuse (call, STATUS_ABORTED, "IN_DOUBT",
        "what has become free is being offered to the waiting list first; send the same request id again", NULL);
    call->in_doubt = true;
    call->reply->retry_after_ms = retry_after_ms;
}

bool waiting_is_served (struct service_call *call, const struct offer_head *head)
{
    const struct id *counters[] = {&head->offer, &head->quota};
    struct bytes mark;
    for (size_t i = 0; i < 2 && call->meta->next_deadline_ms == 0 && !call->for_portal; i++) {
        struct key key = key_entity (TABLE_COUNTER_FREED, counters[i]);
        if (!state_get (call->state, key_of (&key), &mark) || mark.len == 0)
            continue;
        waiting_refuse (call, 50);
        return false;
    }
    return true;
}

struct marked {
    bool begun; /* which counters to collect */
    struct id ids[MARKED_MAX];
    size_t count;
};

static bool marked_visit (void *argument, struct bytes key, struct bytes value)
{
    struct marked *marked = argument;
    if ((value.len > 0) == marked->begun && key_read_id (key, 1, &marked->ids[marked->count]))
        marked->count++;
    return marked->count < MARKED_MAX;
}

static size_t serve_marked (struct service_call *call, bool begun)
{
    struct marked marked = {.begun = begun};
    struct key from = key_table (TABLE_COUNTER_FREED), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, marked_visit, &marked);
    size_t first = begun ? call->index : 0; /* long lists take turns */
    for (size_t i = 0; i < marked.count && !call->damaged; i++)
        waiting_serve_counter (call, &marked.ids[(first + i) % marked.count]);
    return marked.count;
}

void waiting_serve (struct service_call *call, bool is_timer)
{
    for (size_t counters = 0, more = 1; more > 0 && counters < WAITING_COUNTERS_MAX; counters += more)
        more = serve_marked (call, false);
    if (is_timer)
        (void) serve_marked (call, true);
    call->meta->next_deadline_ms = hold_first_due (call->state);
}

/* ---- for those who look */

static bool overlaps (const struct reservation *a, const struct reservation *b)
{
    for (size_t i = 0; i < a->items_count; i++)
        for (size_t j = 0; j < b->items_count; j++) {
            const struct reserve_item *x = &a->items[i], *y = &b->items[j];
            if (id_equal (&x->offer, &y->offer) && x->first < y->first + reserve_item_count (y) &&
                y->first < x->first + reserve_item_count (x))
                return true;
        }
    return false;
}

uint64_t waiting_place (struct service_call *call, const struct reservation *waiting)
{
    size_t mark = call->arena->used;
    struct id *ids;
    size_t count = counter_waiting_list (call, &waiting->items[0].offer, &ids);
    uint64_t place = 1;
    for (size_t i = 0; i < count && !id_equal (&ids[i], &waiting->reservation); i++) {
        struct reservation before;
        size_t used = call->arena->used;
        if (!reserve_load (call, &ids[i], &before))
            service_damage (call);
        else if (overlaps (&before, waiting))
            place++;
        call->arena->used = used;
    }
    call->arena->used = mark;
    return place;
}

/* Time, or a change of the provider, of a group or of a rival, can lift a restriction or limit, and serves nobody. Earlier
 * releases also judged rate plans, extras and quotas otherwise. services_check_inventory covers these. */
static bool has_restrictions (struct service_call *call, const struct reservation *waiting)
{
    struct offer_head head;
    for (size_t i = 0; i < waiting->items_count; i++)
        if (offer_head_load (call, &waiting->items[i].offer, &head) &&
            ((head.features & (OFFER_HAS_RESTRICTIONS | OFFER_HAS_GROUPS)) != 0 || waiting->items[i].has_rate_plan ||
                waiting->items[i].has_extras || !id_is_zero (&head.quota) ||
                (head.customer_limit > 0 && calendar_bucket_s (&head) > 0) ||
                resources_open (call, &head, NULL) != NULL))
            return true;
    return false;
}

bool waiting_is_forgotten (struct service_call *call, const struct reservation *waiting)
{
    /* Near its end a change of the provider's time zone may decide. A payment or a check-in makes room in the guests'
     * share without freeing stock, so nobody is served then. */
    if (waiting->has_wanted || waiting->has_whole || waiting->waits_until_ms <= call->time_ms + 2 * DAY_MS ||
        hold_first_due (call->state) == 0 || reserve_guest_has_share (call, waiting) ||
        has_restrictions (call, waiting))
        return false;
    /* Nor when the offer that would lend a table to a combination is opened again, or gets more capacity. */
    for (size_t i = 0; i < waiting->items_count; i++) {
        struct offer_head head;
        if (offer_head_load (call, &waiting->items[i].offer, &head) && units_tables_span_offers (call, &head))
            return false;
    }
    return waiting_fits (call, waiting);
}
