#include "node/services/billing/invoice/settlement.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/pricing/promotion.h"

#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve_event.h"
#include "node/services/booking/reserve/reserve_limit.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/seating/seating.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/reference.h"

_Static_assert(RESERVATION_PRICES_MINOR_COUNT_MAX == RESERVATION_ITEMS_COUNT_MAX, "a price for each item");
/* All parts together have no more items, and no more freed items, than the schema allows each of them. */
#define IMPOSSIBLE_ITEMS (2 * (RESERVATION_PARTS_COUNT_MAX - 1) * RESERVATION_ITEMS_COUNT_MAX)
#define NEVER_STORED_BYTES                                                                                             \
    (RESERVATION_ASSIGNMENTS_COUNT_MAX * UNIT_ASSIGNMENT_ENCODED_MAX +                                                 \
        RESERVATION_UNIT_MOVES_COUNT_MAX * UNIT_MOVE_ENCODED_MAX +                                                     \
        RESERVATION_METADATA_COUNT_MAX * METADATA_ENTRY_ENCODED_MAX +                                                  \
        RESERVATION_SOLD_TERMS_COUNT_MAX * SOLD_TERMS_ENCODED_MAX +                                                    \
        RESERVATION_MOVE_FEES_COUNT_MAX * RESERVATION_FEE_ENCODED_MAX +                                                \
        RESERVATION_CANCELLATION_COUNT_MAX * RESERVE_CANCEL_PERIOD_ENCODED_MAX)
_Static_assert(
    RESERVATION_ENCODED_MAX - IMPOSSIBLE_ITEMS * RESERVE_ITEM_ENCODED_MAX - NEVER_STORED_BYTES <= STATE_VALUE_BYTES_MAX,
    "a reservation is a value of the state");

static void add_provider (const struct id *provider, struct feed_event *event)
{
    for (size_t i = 0; i < event->providers_count; i++)
        if (id_equal (&event->providers[i], provider))
            return;
    event->providers[event->providers_count++] = *provider;
}

static void add_providers (struct service_call *call, const struct reservation *reservation, struct feed_event *event)
{
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head;
        if (!offer_head_load (call, &reservation->items[i].offer, &head)) {
            service_damage (call); /* offers are never deleted */
            return;
        }
        add_provider (&head.provider, event);
    }
    for (size_t i = 0; i < reservation->parts_count; i++)
        for (size_t k = 0; k < reservation->parts[i].providers_count; k++)
            add_provider (&reservation->parts[i].providers[k], event);
}

/* Whoever loses an item by the change hears of it, too. */
static void publish (struct service_call *call, const struct reservation *before, const struct reservation *reservation)
{
    struct id providers[2 * RESERVATION_ITEMS_COUNT_MAX];
    struct feed_event event = {
        .kind = FEED_KIND_RESERVATION,
        .entity = reservation->reservation,
        .version = reservation->version,
        .has_reservation_state = true,
        .reservation_state = reservation->state,
        .has_reservation_stage = true,
        .reservation_stage = reservation->history[reservation->history_count - 1].stage,
        .providers = providers,
        .has_customer = !reservation->has_whole, /* he hears of the whole */
        .customer = reservation->customer,
        .actor = reservation->history[reservation->history_count - 1].actor,
    };
    if (reservation->updates != before->updates) {
        event.has_details_only = event.details_only = true;
        event.reservation_stage = reservation->stage;
        event.actor = call->principal.id;
    }
    if (reservation->version > 1 && !call->damaged)
        reserve_event_compare (before, reservation, &event);
    add_providers (call, reservation, &event);
    add_providers (call, before, &event);
    if (!call->damaged)
        events_add (call, &event);
}

void reserve_store (struct service_call *call, const struct reservation *reservation)
{
    maitre_assert (reservation->prices_minor_count == reservation->items_count);
    maitre_assert (reservation->items_count <= RESERVATION_ITEMS_COUNT_MAX);
    maitre_assert (reservation->history_count >= 1);
    struct reservation before = {0};
    size_t mark = call->arena->used;
    if (reservation->version > 1 && !reserve_load (call, &reservation->reservation, &before))
        service_damage (call);
    if (!(reservation->state == RESERVE_STATE_EXPIRED && PLANTED (FEED_TIME_UNHEARD)))
        publish (call, &before, reservation);
    reserve_parts_tell (call, reservation);
    reserve_limit_index (call, reservation);
    reserve_units_follow (call, reservation);
    if (reservation->has_promotion)
        promotion_follow (call, reservation);
    seating_pacing_store (call, reservation);
    contact_retention_queue_reservation (call, reservation);
    reserve_lookup_store (call, reservation);
    if (reservation->version > 1 && !call->damaged)
        settlement_follow (
            call, (struct folio_booking){.reservation = &before}, (struct folio_booking){.reservation = reservation});
    call->arena->used = mark;
}

void reserve_store_update (struct service_call *call, struct reservation *reservation)
{
    reservation->has_updates = true;
    reservation->updates++;
    reservation->version++;
    reserve_store (call, reservation);
}

bool reserve_open_part (
    struct service_call *call, const struct id *id, struct reservation *reservation, struct reserve_part *part)
{
    /* To a stranger a reservation that is not his looks like none: ids must not be worth guessing. */
    if (reserve_load (call, id, reservation))
        *part = reserve_part (call, reservation, RIGHT_BOOKINGS);
    else
        *part = (struct reserve_part){0};
    if (part->items == 0 && !part->whole) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_RESERVATION",
            "there is no such reservation of yours; check the id", "reservation");
        return false;
    }
    if (reservation->has_whole)
        return reserve_parts_allow (call, reservation); /* its whole expires, and it follows */
    if (reservation->state == RESERVE_STATE_HELD && reservation->hold_expires_ms <= call->time_ms)
        hold_expire (call, reservation);
    maitre_assert (
        call->damaged || reservation->state != RESERVE_STATE_HELD || reservation->hold_expires_ms > call->time_ms);
    return true;
}

void reserve_refuse_state (struct service_call *call, const struct reservation *reservation)
{
    maitre_assert (reservation->state >= RESERVE_STATE_HELD);
    maitre_assert (reservation->state <= RESERVE_STATE_CANCELLED);
    if (reservation->stage != reservation->state) {
        reserve_refuse_stage (call, reservation, (enum reserve_stage) reservation->stage);
        return;
    }
    struct refusal refusal = {
        .has_state = true,
        .state = reservation->state,
        .has_version = true,
        .version = reservation->version,
    };
    const char *reason = "NOT_CONFIRMED";
    const char *message = "it is only held; confirm it first, or release it";
    switch ((enum reserve_state) reservation->state) {
    case RESERVE_STATE_HELD:
        break;
    case RESERVE_STATE_CONFIRMED:
        reason = "ALREADY_CONFIRMED";
        message = "it is confirmed already; cancel it to give it back";
        break;
    case RESERVE_STATE_RELEASED:
        reason = "RELEASED";
        message = "it was released; create a new reservation";
        break;
    case RESERVE_STATE_EXPIRED:
        reason = "EXPIRED";
        message = "the hold ran out before it was confirmed; create a new reservation";
        break;
    case RESERVE_STATE_CANCELLED:
        reason = "CANCELLED";
        message = "it was cancelled; create a new reservation";
        break;
    }
    service_refuse (call, STATUS_FAILED_PRECONDITION, reason, message, &refusal);
}

bool reserve_open_hold (struct service_call *call, const struct id *id, struct reservation *held)
{
    struct reserve_part part;
    if (!reserve_open_part (call, id, held, &part))
        return false;
    bool all = part.items == (UINT32_C (1) << held->items_count) - 1 && !held->has_parts;
    if ((!part.whole && !all) || held->has_whole) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "a booking of several providers is its customer's; you may release your part", "reservation");
        return false;
    }
    if (held->stage == RESERVE_STAGE_HELD ||
        (held->stage == RESERVE_STAGE_REQUESTED && PLANTED (REQUEST_CONFIRMS_ITSELF)))
        return true;
    reserve_refuse_state (call, held);
    return false;
}

/* The diagram of reserve.h; staying where it is is a move. */
static bool may_enter (const struct reservation *reservation, enum reserve_state state)
{
    if (reservation->history_count == 0)
        return state == RESERVE_STATE_HELD || state == RESERVE_STATE_CONFIRMED ||
               reservation->stage == RESERVE_STAGE_WAITING;
    switch ((enum reserve_state) reservation->state) {
    case RESERVE_STATE_HELD:
        return state != RESERVE_STATE_CANCELLED;
    case RESERVE_STATE_CONFIRMED:
        return state == RESERVE_STATE_CONFIRMED || state == RESERVE_STATE_CANCELLED;
    case RESERVE_STATE_RELEASED: /* it waited, and gets a place or leaves */
        return reservation->stage == RESERVE_STAGE_WAITING ? state == RESERVE_STATE_HELD
                                                           : reservation->stage == RESERVE_STAGE_LEFT;
    case RESERVE_STATE_CANCELLED: /* it is reinstated */
        return state == RESERVE_STATE_CONFIRMED;
    case RESERVE_STATE_EXPIRED:
        break;
    }
    return false;
}

void reserve_enter (
    struct service_call *call, struct reservation *reservation, enum reserve_state state, const struct id *actor)
{
    maitre_assert (may_enter (reservation, state));
    struct reserve_event *history = service_alloc (call, RESERVATION_HISTORY_COUNT_MAX * sizeof *history);
    size_t count = reservation->history_count;
    if (count > 0)
        memcpy (history, reservation->history, count * sizeof *history);
    if (count == RESERVATION_HISTORY_COUNT_MAX) {
        /* The first event says who made it and when: the second oldest goes. */
        memmove (history + 1, history + 2, (count - 2) * sizeof *history);
        count--;
    }
    maitre_assert (count < RESERVATION_HISTORY_COUNT_MAX);
    reservation->state = state;
    reserve_stage_follow (reservation);
    history[count++] = (struct reserve_event){.at_ms = call->time_ms,
        .state = state,
        .actor = *actor,
        .has_stage = reservation->has_stage,
        .stage = reservation->stage};
    reservation->history = history;
    reservation->history_count = count;
    reservation->version++;
    maitre_assert (reservation->history[reservation->history_count - 1].state == reservation->state);
}

void reserve_answer (struct service_call *call, const struct reservation *reservation)
{
    reserve_answer_hold (call, reservation, false);
}

/* A desk learns from a write what reserve.Get would show it: its own total and fee, not those of other providers. The
 * caller of Create or Confirm has just acted on the whole. */
static void answer_own_share (
    struct service_call *call, const struct reservation *reservation, struct reserve_reply *reply)
{
    uint32_t method = call->method->number;
    if (method == METHOD_NUMBER_RESERVE_CREATE || method == METHOD_NUMBER_RESERVE_CONFIRM)
        return;
    struct reserve_part part = reserve_part (call, reservation, RIGHT_BOOKINGS);
    if (part.whole)
        return;
    struct reservation shown = *reservation;
    reserve_show_part (call, &shown, &part);
    reply->total_minor = shown.total_minor;
    reply->has_fee_minor = shown.has_fee_minor;
    reply->fee_minor = shown.fee_minor;
    reply->has_due_minor = shown.has_due_minor;
    reply->due_minor = shown.due_minor;
}

void reserve_answer_hold (struct service_call *call, const struct reservation *reservation, bool cut)
{
    struct reserve_reply reply = {
        .reservation = reservation->reservation,
        .state = reservation->state,
        .version = reservation->version,
        .has_total_minor = true,
        .total_minor = reservation->total_minor,
        .has_currency = true,
        .currency = reservation->currency,
        .has_hold_expires_ms = reservation->state == RESERVE_STATE_HELD,
        .hold_expires_ms = reservation->hold_expires_ms,
        .has_fee_minor = reservation->has_fee_minor,
        .fee_minor = reservation->fee_minor,
        .has_hold_cut = cut,
        .hold_cut = cut,
        .has_stage = reservation->has_stage,
        .stage = reservation->stage,
        .has_place = reservation->stage == RESERVE_STAGE_WAITING && !reservation->has_wanted,
        .has_reference = true,
        .reference = reserve_reference (call, &reservation->reservation),
    };
    reply.has_due_minor = reserve_due (call, reservation, true, &reply.due_minor);
    reply.has_decimals = true;
    reply.decimals = offer_decimals (reservation->currency);
    answer_own_share (call, reservation, &reply);
    reply.has_cursor = true;
    reply.cursor = events_behind (call);
    if (reply.has_place)
        reply.place = waiting_place (call, reservation);
    service_reply_ok (call, &reserve_reply_type, &reply);
}

bool reserve_plan_items (
    struct service_call *call, struct counter_plan *plan, const struct reservation *reservation, int sign)
{
    maitre_assert (sign == 1 || sign == -1);
    maitre_assert (reservation->state == RESERVE_STATE_HELD || reservation->state == RESERVE_STATE_CONFIRMED);
    bool held = reservation->state == RESERVE_STATE_HELD;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        struct offer_head head;
        if (!offer_head_load (call, &item->offer, &head)) {
            service_damage (call);
            return false;
        }
        int32_t units = sign * (int32_t) reserve_item_quantity (item);
        uint32_t count = reserve_item_taken (reservation, item);
        if (count > 0)
            counter_plan_add (plan, &head, item->first, count, held ? units : 0, held ? 0 : units);
    }
    return !call->damaged;
}

static bool provider_of (struct service_call *call, const struct reserve_item *item, struct id *provider)
{
    struct offer_head head;
    if (!offer_head_load (call, &item->offer, &head)) {
        service_damage (call);
        return false;
    }
    *provider = head.provider;
    return true;
}

void reserve_index (struct service_call *call, const struct id *reservation, const struct reserve_item *old,
    size_t old_count, const struct reserve_item *items, size_t items_count)
{
    maitre_assert (items_count <= RESERVATION_ITEMS_COUNT_MAX);
    maitre_assert (old_count <= RESERVATION_ITEMS_COUNT_MAX);
    struct id provider;
    for (size_t i = 0; i < old_count; i++) {
        if (!provider_of (call, &old[i], &provider))
            return;
        struct key key = key_pair (TABLE_PROVIDER_RESERVATION, &provider, reservation);
        service_remove (call, &key);
    }
    for (size_t i = 0; i < items_count; i++) {
        if (!provider_of (call, &items[i], &provider))
            return;
        struct key key = key_pair (TABLE_PROVIDER_RESERVATION, &provider, reservation);
        service_mark (call, &key);
    }
}
