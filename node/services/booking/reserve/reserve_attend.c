/* The provider's side of a stay: CheckIn, CheckOut, NoShow, Undo. Each of several providers speaks for its own items. */
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_early.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/units/load.h"
#include "schemas/runtime/assert.h"

#define BIT(stage) (1U << (stage))

/* From which stages each can be reached; who did not come in time may still come. */
static unsigned stages_before (enum reserve_stage stage)
{
    if (stage == RESERVE_STAGE_CHECKED_IN)
        return BIT (RESERVE_STAGE_CONFIRMED) | BIT (RESERVE_STAGE_NO_SHOW);
    return stage == RESERVE_STAGE_COMPLETED ? BIT (RESERVE_STAGE_CHECKED_IN) : BIT (RESERVE_STAGE_CONFIRMED);
}

/* A later stay waits for its own day. The nights after a gap go with the rest of their stay. */
static bool is_due (struct service_call *call, const struct reservation *booked, size_t i, enum reserve_stage stage)
{
    const struct sold_stay *stay = stay_of_item (booked, i);
    struct offer_head head = offer_head_of (call, &booked->items[i].offer);
    for (size_t k = 0; k < booked->items_count; k++)
        if ((k == i || (stay != NULL && stay == stay_of_item (booked, k))) &&
            (!reserve_is_early (call, &booked->items[k], &head, stage) ||
                reserve_continues_stay (call, booked, k, stage)))
            return true;
    return false;
}

static void refuse_early (struct service_call *call, const struct reserve_item *item)
{
    struct refusal refusal = {.has_offer = true, .offer = item->offer, .has_bucket = true, .bucket = item->first};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_EARLY",
        "the booking begins later; check which one is meant, or move it first", &refusal);
}

/* ---- which items a call is about */

/* The caller's items, or the one that the request names with those that go with it. 0 after refusing. */
static uint32_t choose_items (struct service_call *call, const struct reservation *booked)
{
    const struct reserve_attend_request *request = call->request;
    uint32_t own = 0, chosen = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        own |= pricing_is_desk (call, &booked->items[i].offer) ? BIT (i) : 0;
        if (reserve_has_item (own, i) && request->item == reserve_item_number (booked->items, i))
            chosen = reserve_party_of (call, booked, i);
    }
    chosen = request->has_item ? chosen : own;
    if (own == 0)
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators say who has come; ask at the desk", "reservation");
    else if (chosen == 0)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_ITEM",
            "the booking has no item of yours with this number; read it again", "item");
    return chosen;
}

/* An item that is named does not arrive with the rest of its group. */
static bool has_begun (
    struct service_call *call, const struct reservation *booked, uint32_t items, enum reserve_stage stage)
{
    for (size_t i = 0; i < booked->items_count; i++) {
        struct offer_head head = offer_head_of (call, &booked->items[i].offer);
        if (reserve_has_item (items, i) && !reserve_is_early (call, &booked->items[i], &head, stage))
            return true;
    }
    return false;
}

/* ---- new stages */

/* Sets the stage of each item after the call. False after refusing. */
static bool bring_on (
    struct service_call *call, const struct reservation *booked, enum reserve_stage stage, uint64_t *stages)
{
    size_t brought = 0, last = 0;
    const struct reserve_item *early = NULL;
    uint32_t chosen = choose_items (call, booked);
    if (chosen == 0)
        return false;
    bool begun = has_begun (call, booked, chosen, stage);
    for (size_t i = 0; i < booked->items_count; i++) {
        stages[i] = reserve_item_stage (booked, i);
        if (!reserve_has_item (chosen, i))
            continue;
        last = i;
        if ((stages_before (stage) & BIT (stages[i])) == 0)
            continue;
        if (!begun || !is_due (call, booked, i, stage)) {
            early = &booked->items[i];
            continue;
        }
        if (((const struct reserve_attend_request *) call->request)->waive_fee &&
            !pricing_check_waiter (call, &booked->items[i].offer, "waive_fee"))
            return false;
        stages[i] = stage;
        brought++;
    }
    if (brought == 0 && early != NULL)
        refuse_early (call, early);
    else if (brought == 0 && stages[last] == RESERVE_STAGE_CONFIRMED)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_CHECKED_IN",
            "the guest has not checked in; do that first, or say that he did not come", "reservation");
    else if (brought == 0)
        reserve_refuse_stage (call, booked, (enum reserve_stage) stages[last]);
    return brought > 0 && stay_may_attend (call, booked, stages);
}

/* Puts what the items that are checked out now have not used on sale again: the nights from tonight on, and the hours
 * or slots after the current one. A table is free at once, so that the host can seat the next party. Of a no-show,
 * only tables are freed. */
static void free_rest (struct service_call *call, struct reservation *booked, const uint64_t *stages)
{
    const struct reservation before = *booked;
    for (size_t i = 0; i < booked->items_count; i++) {
        struct offer_head head;
        if (stages[i] == reserve_item_stage (&before, i) || !offer_head_load (call, &booked->items[i].offer, &head) ||
            calendar_bucket_s (&head) == 0 || (stages[i] == RESERVE_STAGE_NO_SHOW && !seating_is_table (&head)))
            continue;
        /* A no-show never sat at the table, so nothing ties them to it if they come after all. */
        uint64_t now = stages[i] == RESERVE_STAGE_NO_SHOW ? 0 : calendar_bucket (call, &head, call->time_ms);
        bool keeps_current = zone_on_clock (calendar_bucket_s (&head)) && head.kind != OFFER_KIND_TABLE;
        reserve_freed_add (call, booked, i, keeps_current ? now + 1 : now);
    }
}

/* False after refusing. */
static bool has_vacant_rooms (struct service_call *call, struct reservation booked, uint64_t *stages)
{
    reserve_stages_put (&booked, stages);
    return reserve_units_check_in (call, &booked);
}

/* Takes again what the check-out or no-show of these items freed. False after refusing. */
static bool take_again (struct service_call *call, struct reservation *booked, uint32_t undone, uint64_t *stages)
{
    const struct reservation before = *booked;
    struct counter_shortage shortage;
    struct offer_head head;
    booked->has_freed = false;
    booked->freed_count = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct reserve_item *item = &booked->items[i];
        if ((undone & BIT (i)) == 0)
            reserve_freed_add (call, booked, i, item->first + reserve_item_taken (&before, item));
        else if (!hold_open_offer (call, &item->offer, &head))
            service_damage (call); /* offers are never deleted */
    }
    if (booked->freed_count == before.freed_count)
        return !call->damaged && has_vacant_rooms (call, *booked, stages);
    struct counter_plan *plan = counter_plan_new (call, &booked->customer);
    if (!reserve_freed_plan (call, plan, &before, 1) || !reserve_freed_plan (call, plan, booked, -1))
        return false;
    struct reservation after = *booked;
    reserve_stages_put (&after, stages);
    reserve_units_plan (call, plan, &after);
    if (PLANTED (UNCHECKED_UNDO))
        return true;
    if (load_plan_stock (plan, &shortage) != COUNTER_FITS) {
        load_refuse (call, &shortage, NULL);
        return false;
    }
    return reserve_units_check (call, &after);
}

/* A no-show who comes after all needs their tables back. They get them as a party that has not arrived yet, which may be
 * given other tables than before. False after refusing. */
static bool take_tables_again (struct service_call *call, struct reservation *booked, const uint64_t *stages)
{
    uint64_t *expected = service_alloc (call, booked->items_count * sizeof *expected);
    uint32_t late = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        const struct reserve_item *item = &booked->items[i];
        bool comes = stages[i] != reserve_item_stage (booked, i) &&
                     reserve_item_taken (booked, item) < reserve_item_count (item);
        expected[i] = comes ? RESERVE_STAGE_CONFIRMED : reserve_item_stage (booked, i);
        late |= comes ? BIT (i) : 0;
    }
    if (late == 0)
        return true;
    if (!take_again (call, booked, late, expected))
        return false;
    struct reservation waiting = *booked;
    reserve_stages_put (&waiting, expected);
    reserve_units_arrange (call, &waiting);
    return true;
}

bool reserve_check_attend (struct service_call *call)
{
    const struct reserve_attend_request *request = call->request;
    if (request->has_item && call->method->number == METHOD_NUMBER_RESERVE_REINSTATE) {
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", "a booking is reinstated as a whole; leave item out", "item");
        return false;
    }
    if (request->if_paid && call->method->number != METHOD_NUMBER_RESERVE_CHECK_OUT) {
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", "only a check-out takes if_paid; leave it out", "if_paid");
        return false;
    }
    if (!request->waive_fee || call->method->number == METHOD_NUMBER_RESERVE_NO_SHOW)
        return true;
    service_refuse_field (
        call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", "this call charges no fee; leave waive_fee out", "waive_fee");
    return false;
}

/* False after refusing. */
static bool open_booked (struct service_call *call, struct reservation *booked)
{
    const struct reserve_attend_request *request = call->request;
    struct reserve_part part;
    if (!reserve_check_attend (call) || !reserve_open_part (call, &request->reservation, booked, &part) ||
        !reserve_has_version (call, booked, request->has_version, request->version))
        return false;
    if (booked->stage == RESERVE_STAGE_CANCELLED && call->method->number == METHOD_NUMBER_RESERVE_UNDO)
        service_refuse (call, STATUS_FAILED_PRECONDITION, "CANCELLED",
            "it was cancelled; to take a cancellation back, reinstate the booking",
            &(struct refusal){
                .has_state = true, .state = booked->state, .has_version = true, .version = booked->version});
    else if (booked->state != RESERVE_STATE_CONFIRMED)
        reserve_refuse_stage (call, booked, (enum reserve_stage) booked->stage);
    return booked->state == RESERVE_STATE_CONFIRMED;
}

/* Stores the items' new stages, and answers with the one that the caller's items have reached. */
static void record (struct service_call *call, struct reservation *booked, uint64_t *stages, enum reserve_stage stage)
{
    maitre_assert (!call->answered);
    stay_attend (call, booked, stages, ((const struct reserve_attend_request *) call->request)->waive_fee);
    reserve_stages_put (booked, stages);
    stay_upgrade_drop_used (call, NULL, booked);
    reserve_enter (call, booked, RESERVE_STATE_CONFIRMED, &call->principal.id);
    booked->history[booked->history_count - 1].stage = stage; /* of the caller's part, whatever the others' is */
    reserve_store (call, booked);
    booked->stage = stage;
    reserve_answer (call, booked);
}

static void attend (struct service_call *call, enum reserve_stage stage)
{
    struct reservation booked;
    if (!open_booked (call, &booked))
        return;
    uint64_t *stages = service_alloc (call, booked.items_count * sizeof *stages);
    if (!bring_on (call, &booked, stage, stages) ||
        (((const struct reserve_attend_request *) call->request)->if_paid && !reserve_party_has_paid (call, &booked)) ||
        (stage == RESERVE_STAGE_CHECKED_IN && !has_vacant_rooms (call, booked, stages)))
        return;
    if (stage == RESERVE_STAGE_CHECKED_IN &&
        (!reserve_early_seat (call, &booked, stages) || !take_tables_again (call, &booked, stages)))
        return;
    if (stage != RESERVE_STAGE_CHECKED_IN)
        free_rest (call, &booked, stages);
    record (call, &booked, stages, stage);
}

void reserve_check_in_apply (struct service_call *call)
{
    attend (call, RESERVE_STAGE_CHECKED_IN);
}

void reserve_check_out_apply (struct service_call *call)
{
    attend (call, RESERVE_STAGE_COMPLETED);
}

void reserve_no_show_apply (struct service_call *call)
{
    attend (call, RESERVE_STAGE_NO_SHOW);
}

/* ---- Undo */

/* The stage to leave. Where the caller's items are in different ones, it is the one that was reached last. */
static enum reserve_stage stage_to_undo (const struct reservation *booked, uint32_t own)
{
    enum reserve_stage found = RESERVE_STAGE_CONFIRMED;
    size_t latest = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        enum reserve_stage stage = reserve_item_stage (booked, i);
        size_t at = booked->history_count;
        while (at > 0 && booked->history[at - 1].stage != (uint64_t) stage)
            at--;
        if ((own & BIT (i)) != 0 && stage != RESERVE_STAGE_CONFIRMED && at >= latest) {
            found = stage;
            latest = at;
        }
    }
    return found;
}

void reserve_undo_apply (struct service_call *call)
{
    struct reservation booked;
    uint32_t own = open_booked (call, &booked) ? choose_items (call, &booked) : 0, undone = 0;
    if (own == 0)
        return;
    enum reserve_stage from = stage_to_undo (&booked, own);
    if (from == RESERVE_STAGE_CONFIRMED) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOTHING_TO_UNDO",
            "the booking has no check-in, check-out or no-show to undo; check which booking is meant", "reservation");
        return;
    }
    enum reserve_stage to = from == RESERVE_STAGE_COMPLETED ? RESERVE_STAGE_CHECKED_IN : RESERVE_STAGE_CONFIRMED;
    uint64_t *stages = service_alloc (call, booked.items_count * sizeof *stages);
    for (size_t i = 0; i < booked.items_count; i++) {
        undone |= reserve_item_stage (&booked, i) == from ? own & BIT (i) : 0;
        stages[i] = (undone & BIT (i)) != 0 ? to : reserve_item_stage (&booked, i);
    }
    if (stay_may_attend (call, &booked, stages) && take_again (call, &booked, undone, stages) &&
        reserve_early_undo (call, &booked, stages))
        record (call, &booked, stages, to);
}
