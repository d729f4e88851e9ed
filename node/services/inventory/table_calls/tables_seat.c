/* tables.Seat: books a table for a walk-in and checks the party in. It chooses the item, and leaves all rules to the
 * handlers of reserve.Create and reserve.CheckIn, which it runs in the same log entry. */
#include "node/services/inventory/table_calls/table_calls.h"

#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/inventory/avail/avail_option.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/taken.h"
#include "schemas/runtime/assert.h"

#define OFFERS_MAX 64 /* table offers that are compared */

struct offers {
    struct id ids[OFFERS_MAX + 1];
    size_t count;
};

/* From the slot that has begun until the turn time is over. */
static struct reserve_item item_for (struct service_call *call, const struct offer_head *head)
{
    const struct tables_seat_request *request = call->request;
    struct seating_rules rules = seating_rules_for (call, &request->provider, request->people, call->time_ms / 1000);
    struct reserve_item item = {.offer = head->offer, .has_people = true, .people = request->people};
    avail_item_cover (
        head, call->time_ms, request->has_minutes ? request->minutes : seating_stay_minutes (&rules), &item);
    if (!request->has_minutes)
        avail_item_lengthen (head, &item);
    return item;
}

static enum service_row collect_offer (struct service_call *call, void *argument, const struct id *id)
{
    const struct tables_seat_request *request = call->request;
    struct offers *offers = argument;
    struct offer_head head;
    if (offer_head_load (call, id, &head) && seating_is_table (&head) && head.state == OFFER_STATE_OPEN &&
        avail_table_seats (call, &head, request->people))
        offers->ids[offers->count++] = *id;
    return offers->count > OFFERS_MAX ? SERVICE_ROW_FULL : SERVICE_ROW_SKIPPED;
}

/* Whether the party could have a table that the last party has left. */
static bool has_vacant_table (struct service_call *call, const struct offer_head *head, const struct reserve_item *item)
{
    const size_t mark = call->arena->used;
    const struct offer_head host = taken_host (call, head);
    if (!units_offer_has_some (call, &host))
        return true;
    struct units_board *board = units_board_of (units_change_new (call), &host.offer);
    const struct units_candidates *candidates = units_candidates_of (board, (uint32_t) item->people, true);
    bool is_vacant = candidates->count == 0; /* it is joined with those of other offers */
    for (size_t i = 0; i < candidates->count && !is_vacant; i++)
        is_vacant = units_board_are_free (board, &candidates->list[i].units, item->first, item->first + 1) &&
                    units_overstayer (call, &host, &candidates->list[i].units, &(struct id){{0}}) == NULL;
    call->arena->used = mark;
    return is_vacant;
}

/* False after refusing. */
static bool choose_smallest (struct service_call *call, struct reserve_item *best)
{
    const struct tables_seat_request *request = call->request;
    struct key prefix = key_entity (TABLE_PROVIDER_OFFER, &request->provider);
    struct offers offers = {.count = 0};
    struct offer_head head;
    uint32_t best_rank = UNITS_RANK_NO_TABLE;
    bool best_is_vacant = false;
    if (service_list (call, &(struct service_page){.limit = 1}, &prefix, false, collect_offer, &offers).len > 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "the provider has too many offers to choose a table among them; name the table", "tables");
        return false;
    }
    for (size_t i = 0; i < offers.count; i++)
        (void) hold_open_offer (call, &offers.ids[i], &head);
    for (size_t i = 0; i < offers.count && offer_head_load (call, &offers.ids[i], &head); i++) {
        struct reserve_item item = item_for (call, &head);
        struct avail_option option;
        uint32_t rank =
            avail_option_make (call, &head, &item, &option) ? avail_table_rank (call, &head, &item) : UINT32_MAX;
        const bool is_vacant = rank < UNITS_RANK_NO_TABLE && has_vacant_table (call, &head, &item);
        if (is_vacant != best_is_vacant ? is_vacant : rank < best_rank) {
            best_is_vacant = is_vacant;
            *best = item;
            best_rank = rank;
        }
    }
    if (call->damaged || best_rank != UNITS_RANK_NO_TABLE)
        return !call->damaged;
    if (offers.count == 0)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "TOO_SMALL",
            "no table or combination is for a party of that size; name the tables to use", "people");
    else
        service_refuse (call, STATUS_FAILED_PRECONDITION, "SOLD_OUT",
            "no table is free for the whole stay; give fewer minutes, or name the tables to use", NULL);
    return false;
}

/* The stay is sold as the offer of the first named table. False after refusing. */
static bool choose_named (struct service_call *call, struct reserve_item *item, struct units_wish *wish)
{
    const struct tables_seat_request *request = call->request;
    struct offer_head head;
    struct unit first;
    uint32_t number;
    if (!unit_calls_find_set (
            call, &request->provider, request->tables, request->tables_count, "tables", &wish->tables) ||
        !unit_calls_can_join (call, &wish->tables, "tables") ||
        !unit_calls_find (call, &request->provider, request->tables[0], "tables", &first, &number))
        return false;
    for (size_t i = 0; i < wish->tables.tables_count; i++)
        (void) hold_open_offer (call, &wish->tables.tables[i].offer, &head);
    if (!offer_head_load (call, &first.offer, &head) || !seating_is_table (&head)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT",
            "this is not a table that is sold by the hour or in slots of some minutes; choose another", "tables");
        return false;
    }
    *item = item_for (call, &head);
    return !call->damaged;
}

/* A walk-in has no account, and must not appear among the host's own bookings. */
static struct id new_customer (struct id reservation)
{
    reservation.b[12] ^= 0x55;
    return reservation;
}

void tables_seat_apply (struct service_call *call)
{
    const struct tables_seat_request *request = call->request;
    struct units_wish *wish = service_zero (call, sizeof *wish);
    struct reserve_item item = {0};
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_BOOKINGS) ||
        !(request->has_tables ? choose_named (call, &item, wish) : choose_smallest (call, &item)))
        return;
    const struct reserve_create_request create = {.reservation = request->reservation,
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_customer = true,
        .customer = request->has_customer ? request->customer : new_customer (request->reservation),
        .has_note = request->has_note,
        .note = request->note,
        .has_contact = request->has_contact,
        .contact = request->contact};
    wish->reservation = request->reservation;
    call->wish = request->has_tables ? wish : NULL;
    struct services_reply reply = draft_run (call, METHOD_NUMBER_RESERVE_CREATE, reserve_create_apply, &create);
    call->wish = NULL;
    if (call->damaged)
        return;
    if (reply.status == STATUS_OK) {
        reply = draft_run (call, METHOD_NUMBER_RESERVE_CHECK_IN, reserve_check_in_apply,
            &(struct reserve_attend_request){.reservation = request->reservation});
        maitre_assert (call->damaged || reply.status == STATUS_OK);
        call->reply->body = reply.body;
        call->answered = true;
    } else if (strcmp (reply.reason, "SOLD_OUT") == 0) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "UNIT_TAKEN",
            "a table is taken, or its next party fits at no other; choose another table, or give fewer minutes",
            "tables");
    } else {
        draft_refuse (call, &reply);
    }
}
