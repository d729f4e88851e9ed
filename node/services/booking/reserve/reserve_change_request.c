#include "node/services/booking/reserve/reserve_change_request.h"

#include "node/services/base/rights.h"
#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/units/load.h"

struct search {
    const struct change_request_move *move;
    struct id found;
};

static bool is_approved (struct service_call *call, const struct reservation *asked)
{
    const struct reserve_event *last = &asked->history[asked->history_count - 1];
    /* Before cluster version 5, a move that failed in another shard had released it. */
    if (call->rules < RULES_5 && asked->stage == RESERVE_STAGE_RELEASED && asked->history_count > 1 &&
        id_equal (&last->actor, &asked->customer))
        last--;
    if ((asked->stage == RESERVE_STAGE_REQUESTED || asked->rest.stage == RESERVE_STAGE_REQUESTED) &&
        !reserve_part (call, asked, RIGHT_BOOKINGS).whole)
        return false; /* a desk waits for the others' answers */
    return (last->stage == RESERVE_STAGE_HELD || asked->stage == RESERVE_STAGE_REQUESTED) &&
           asked->hold_expires_ms > call->time_ms;
}

/* The items of a provider that has no share in the request are judged without it, in any shard. */
static bool concerns (struct service_call *call, const struct reservation *asked, const struct id *offer)
{
    struct offer_head head;
    return service_is_local (call, offer) && (call->rules < RULES_6 || !offer_head_load (call, offer, &head) ||
                                                 reserve_items_at (call, asked, &head.provider) != 0);
}

/* Whether the move adds something that concerns the request, and only what was approved. */
static bool covers (struct service_call *call, const struct reservation *asked, const struct reservation *old,
    const struct change_request_move *move)
{
    bool adds = false;
    size_t had = old->state <= RESERVE_STATE_CONFIRMED ? old->items_count : 0;
    for (size_t i = 0; i < move->count; i++) {
        const struct id *offer = &move->items[i].offer;
        if (!concerns (call, asked, offer))
            continue;
        for (uint64_t bucket = move->items[i].first; bucket < reserve_item_end (&move->items[i]); bucket++) {
            uint64_t added = amount_less (reserve_units_in (move->items, move->count, offer, bucket),
                reserve_units_in (old->items, had, offer, bucket));
            if (added > reserve_units_in (asked->items, asked->items_count, offer, bucket))
                return false;
            for (size_t k = 0; k < asked->items_count && added > 0; k++)
                if (id_equal (&asked->items[k].offer, offer) &&
                    reserve_item_stage (asked, k) == RESERVE_STAGE_REQUESTED)
                    return false;
            adds = adds || added > 0;
        }
    }
    return adds;
}

static enum service_row consider (struct service_call *call, void *argument, const struct id *id)
{
    struct search *search = argument;
    struct reservation asked, old = {0};
    if (search->move->customer != NULL)
        old.customer = *search->move->customer;
    if (reserve_load (call, id, &asked) && is_approved (call, &asked) &&
        (id_is_zero (&search->found) || asked.state == RESERVE_STATE_HELD) &&
        (search->move->customer != NULL || reserve_load (call, &search->move->local, &old)) &&
        id_equal (&old.customer, &asked.customer) && covers (call, &asked, &old, search->move))
        search->found = *id;
    return SERVICE_ROW_SKIPPED;
}

/* One of several desks uses only its own share. */
static void release (struct service_call *call)
{
    size_t mark = call->arena->used;
    struct reservation asked, mine, others;
    if (!reserve_load (call, &((const struct reserve_release_request *) call->request)->reservation, &asked) ||
        asked.state != RESERVE_STATE_HELD)
        return;
    const struct reserve_part part = reserve_part (call, &asked, RIGHT_BOOKINGS);
    bool is_desk = !part.whole && part.items != 0;
    reserve_split (call, &asked, &part, &mine, &others);
    if (is_desk && (others.items_count > 0 || others.has_parts))
        reserve_withdraw (call, &asked, &mine, &others);
    else
        reserve_end (
            call, &asked, RESERVE_STAGE_RELEASED, is_desk && asked.has_whole ? &call->principal.id : &asked.customer);
    call->arena->used = mark;
}

static void set_lent (struct service_call *call, struct reservation asked, bool lent)
{
    struct counter_runs held = {0};
    reserve_add_runs (call, &held, &asked);
    asked.has_lent = asked.lent = lent;
    reserve_units_follow (call, held, &asked);
    reserve_put (call, &asked);
}

void reserve_change_request_settle (struct service_call *call, const struct id *request, bool is_moved)
{
    struct reservation asked;
    struct counter_shortage shortage;
    struct units_problem problem;
    if (!reserve_load (call, request, &asked) || asked.state != RESERVE_STATE_HELD || !asked.lent ||
        (!is_moved && call->approved != NULL && id_equal (&call->approved->reservation, request)))
        return; /* it is over, or lends to the next attempt */
    struct counter_plan *plan = counter_plan_new (call, &asked.customer);
    struct reservation again = asked;
    again.lent = false;
    if (!is_moved && reserve_plan_items (call, plan, &again, 1) && load_plan_stock (plan, &shortage) == COUNTER_FITS &&
        reserve_units_fit (call, &again, &problem))
        set_lent (call, asked, false);
    else
        (void) draft_run (
            call, METHOD_NUMBER_RESERVE_RELEASE, release, &(struct reserve_release_request){.reservation = *request});
}

void reserve_change_request_run (
    struct service_call *call, const struct change_request_move *move, service_apply *handler)
{
    size_t mark = call->arena->used;
    struct key prefix = key_entity (TABLE_CHANGE_REQUEST, &move->whole);
    struct search search = {.move = move};
    (void) service_list (call, &(struct service_page){.limit = 1}, &prefix, true, consider, &search);
    call->arena->used = mark;
    if (id_is_zero (&search.found)) {
        handler (call);
        return;
    }
    struct service_call *draft = draft_begin (call);
    struct reservation approved;
    const struct reserve_line *lines;
    if (!reserve_load (call, &search.found, &approved))
        return;
    if (call->rules >= RULES_5 && call->method->number == METHOD_NUMBER_TXN_PREPARE)
        set_lent (draft, approved, true);
    else
        (void) draft_run (draft, METHOD_NUMBER_RESERVE_RELEASE, release,
            &(struct reserve_release_request){.reservation = search.found});
    approved.lines_count = reserve_price_borrow_lines (call, &approved, false, &lines);
    approved.lines = (struct reserve_line *) lines;
    draft->approved = &approved;
    handler (draft);
    draft_end (call, draft);
}

struct open_requests {
    const struct id *customer;
    const struct id *notifies; /* the booking whose requests in other shards are notified, or NULL */
    struct id ids[CHANGE_REQUESTS_ENDED_MAX];
    size_t count;
};

static enum service_row find_open (struct service_call *call, void *argument, const struct id *id)
{
    struct open_requests *open = argument;
    struct reservation asked;
    if (open->notifies != NULL && !service_is_local (call, id))
        reserve_parts_tell_one (call, open->notifies, id);
    else if (open->count < CHANGE_REQUESTS_ENDED_MAX && reserve_load (call, id, &asked) &&
             asked.state == RESERVE_STATE_HELD && !asked.has_whole && id_equal (&asked.customer, open->customer))
        open->ids[open->count++] = *id;
    return SERVICE_ROW_SKIPPED;
}

static void end_requests (struct service_call *call, const struct id *booking, struct open_requests open)
{
    const struct key prefix = key_entity (TABLE_CHANGE_REQUEST, booking);
    const size_t mark = call->arena->used;
    struct reservation asked;
    (void) service_list (call, &(struct service_page){.limit = 1}, &prefix, true, find_open, &open);
    for (size_t i = 0; i < open.count; i++, call->arena->used = mark)
        if (reserve_load (call, &open.ids[i], &asked) && asked.state == RESERVE_STATE_HELD)
            reserve_end (call, &asked, RESERVE_STAGE_RELEASED, open.customer);
    call->arena->used = mark;
}

void reserve_change_request_end_here (struct service_call *call, const struct id *booking, const struct id *customer)
{
    end_requests (call, booking, (struct open_requests){.customer = customer});
}

void reserve_change_request_end_all (struct service_call *call, const struct reservation *booked)
{
    const bool notifies = call->rules >= RULES_6 && !booked->has_whole;
    end_requests (call, booked->has_whole ? &booked->whole : &booked->reservation,
        (struct open_requests){.customer = &booked->customer, .notifies = notifies ? &booked->reservation : NULL});
}
