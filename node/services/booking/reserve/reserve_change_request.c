#include "node/services/booking/reserve/reserve_change_request.h"

#include "node/services/base/trial/draft.h"

struct search {
    const struct change_request_move *move;
    struct id found;
};

static bool is_approved (const struct service_call *call, const struct reservation *asked)
{
    const struct reserve_event *last = &asked->history[asked->history_count - 1];
    if (asked->stage == RESERVE_STAGE_RELEASED && asked->history_count > 1 && id_equal (&last->actor, &asked->customer))
        last--;
    return last->stage == RESERVE_STAGE_HELD && asked->hold_expires_ms > call->time_ms;
}

/* Whether the move adds something in this shard, and only what was asked for. */
static bool covers (struct service_call *call, const struct reservation *asked, const struct reservation *old,
    const struct change_request_move *move)
{
    bool adds = false;
    for (size_t i = 0; i < move->count; i++) {
        const struct id *offer = &move->items[i].offer;
        for (uint64_t bucket = move->items[i].first;
             bucket < reserve_item_end (&move->items[i]) && service_is_local (call, offer); bucket++) {
            uint64_t added = amount_less (reserve_units_in (move->items, move->count, offer, bucket),
                reserve_units_in (old->items, old->items_count, offer, bucket));
            if (added > reserve_units_in (asked->items, asked->items_count, offer, bucket))
                return false;
            adds = adds || added > 0;
        }
    }
    return adds;
}

static enum service_row consider (struct service_call *call, void *argument, const struct id *id)
{
    struct search *search = argument;
    struct reservation asked, old;
    if (reserve_load (call, id, &asked) && is_approved (call, &asked) &&
        (id_is_zero (&search->found) || asked.state == RESERVE_STATE_HELD) &&
        reserve_load (call, &search->move->local, &old) && id_equal (&old.customer, &asked.customer) &&
        covers (call, &asked, &old, search->move))
        search->found = *id;
    return SERVICE_ROW_SKIPPED;
}

static void release (struct service_call *call)
{
    size_t mark = call->arena->used;
    struct reservation asked;
    if (reserve_load (call, &((const struct reserve_release_request *) call->request)->reservation, &asked) &&
        asked.state == RESERVE_STATE_HELD)
        reserve_end (call, &asked, RESERVE_STAGE_RELEASED, &asked.customer);
    call->arena->used = mark;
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
    (void) draft_run (
        draft, METHOD_NUMBER_RESERVE_RELEASE, release, &(struct reserve_release_request){.reservation = search.found});
    struct reservation approved;
    const struct reserve_line *lines;
    if (!reserve_load (call, &search.found, &approved))
        return;
    approved.lines_count = reserve_price_borrow_lines (call, &approved, false, &lines);
    approved.lines = (struct reserve_line *) lines;
    draft->approved = &approved;
    handler (draft);
    draft_end (call, draft);
}
