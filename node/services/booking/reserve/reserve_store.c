/* Stores a changed reservation, with its event, indexes, units and folio. */
#include "node/services/base/feed/events_add.h"
#include "node/services/base/feed/inbox_index.h"
#include "node/services/base/changes/changes.h"
#include "node/services/base/rights.h"
#include "node/services/billing/settlement/audit.h"
#include "node/services/billing/settlement/settlement.h"
#include "node/services/billing/journal.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/pricing/promotion.h"

#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve_event.h"
#include "node/services/booking/reserve/reserve_limit.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/inventory/seating/seating.h"
#include "schemas/runtime/assert.h"

static_assert (RESERVATION_PRICES_MINOR_COUNT_MAX == RESERVATION_ITEMS_COUNT_MAX, "a price for each item");
/* All parts together have no more items, and no more freed items, than the schema allows each of them. A part with
 * more_items has no lines, which take more room, and the whole's are only in replies. */
#define IMPOSSIBLE_ITEMS                                                                                               \
    (2 * (RESERVATION_PARTS_COUNT_MAX - 1) * RESERVATION_ITEMS_COUNT_MAX + 2 * RESERVATION_MORE_ITEMS_COUNT_MAX)
/* The line of an item, which is the longest, has neither the two times, number, sum and tip of a charge nor the rule
 * of a tax. With an agreed price, it has no party_minor. */
#define IMPOSSIBLE_LINE_BYTES                                                                                          \
    ((22 + 4 + 6 + 12 + CITY_TAX_RULE_ENCODED_MAX) *                                                                   \
        (RESERVATION_LINES_COUNT_MAX + RESERVATION_PARTS_COUNT_MAX * RESERVATION_PART_LINES_COUNT_MAX))
/* A whole and its parts together have no more rates than the whole alone can have. */
#define IMPOSSIBLE_RATES (RESERVATION_PARTS_COUNT_MAX * RESERVATION_PART_RATES_COUNT_MAX)
/* Only the first half of the fees have the details of a charge (stay/fee.c). */
#define IMPOSSIBLE_FEE_BYTES (RESERVATION_FEES_COUNT_MAX / 2 * (NAME_TEXT_LEN_MAX + POSTED_CHARGE_ENCODED_MAX))
#define NEVER_STORED_BYTES                                                                                             \
    (CHECK_OUT_PREVIEW_ENCODED_MAX + RESERVATION_PROVIDERS_COUNT_MAX * ID_SIZE + REPLACED_BOOKING_ENCODED_MAX +        \
        RESERVATION_HOURS_COUNT_MAX * SOLD_HOURS_ENCODED_MAX +                                                         \
        RESERVATION_ASSIGNMENTS_COUNT_MAX * UNIT_ASSIGNMENT_ENCODED_MAX +                                              \
        RESERVATION_GUESTS_COUNT_MAX * REGISTERED_GUEST_ENCODED_MAX +                                                  \
        RESERVATION_UNIT_MOVES_COUNT_MAX * UNIT_MOVE_ENCODED_MAX +                                                     \
        RESERVATION_METADATA_COUNT_MAX * METADATA_ENTRY_ENCODED_MAX +                                                  \
        RESERVATION_SOLD_TERMS_COUNT_MAX * SOLD_TERMS_ENCODED_MAX +                                                    \
        RESERVATION_MOVE_FEES_COUNT_MAX * RESERVATION_FEE_ENCODED_MAX +                                                \
        RESERVATION_TERMS_COUNT_MAX * RESERVE_TERMS_ENCODED_MAX +                                                      \
        RESERVATION_CANCELLATION_COUNT_MAX * RESERVE_CANCEL_PERIOD_ENCODED_MAX)
static_assert (RESERVATION_ENCODED_MAX - IMPOSSIBLE_ITEMS * RESERVE_ITEM_ENCODED_MAX -
                       IMPOSSIBLE_RATES * RESERVE_RATE_ENCODED_MAX - IMPOSSIBLE_LINE_BYTES - IMPOSSIBLE_FEE_BYTES -
                       NEVER_STORED_BYTES <=
                   STATE_VALUE_BYTES_MAX,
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
    event.has_with_series = event.with_series =
        call->follower != NULL && id_equal (call->follower, &reservation->reservation);
    if (reservation->updates != before->updates) {
        event.has_details_only = event.details_only = true;
        event.has_resend = event.resend = call->resends;
        event.has_new_unit = event.new_unit = call->replaces_unit;
        event.reservation_stage = reservation->stage;
        event.actor = call->principal.id;
    }
    if (reservation->version > 1 && !call->damaged)
        reserve_event_compare (before, reservation, &event);
    event.has_auto_move = event.auto_move = reservation->auto_move;
    event.has_joined = joint_find_joined (call, before, reservation, &event.joined);
    if (call->series != NULL ||
        reserve_units_chosen_name (call, &reservation->reservation).len > 0) /* later dates, or the unit, may differ */
        event.has_same_items = event.same_items = false;
    add_providers (call, reservation, &event);
    add_providers (call, before, &event);
    if (!call->damaged)
        events_add (call, &event);
}

/* Records it for each provider that loses its items, unless that is the wish of the customer or of a portal. */
static void record_cancellation (
    struct service_call *call, const struct reservation *before, const struct reservation *after)
{
    bool ended = after->state == RESERVE_STATE_CANCELLED;
    if (before->state != RESERVE_STATE_CONFIRMED || call->for_portal || service_is_node (call) ||
        call->method == NULL || !(ended || call->method->number == METHOD_NUMBER_RESERVE_CANCEL))
        return;
    uint32_t seen = 0;
    for (size_t i = 0; i < before->items_count; i++) {
        struct id provider = offer_head_of (call, &before->items[i].offer).provider;
        if (reserve_has_item (seen, i))
            continue;
        seen |= reserve_items_at (call, before, &provider);
        if ((!ended && reserve_items_at (call, after, &provider) != 0) ||
            (rights_of (call, &provider) & (RIGHT_BOOKINGS | RIGHT_FOR_OTHERS)) == 0)
            continue;
        struct change_record change = {.kind = CHANGE_KIND_CANCELLATION,
            .subject = after->reservation,
            .currency = after->currency,
            .has_stages = before->has_stages && call->rules >= RULES_5,
            .stages = before->stages,
            .stages_count = before->stages_count};
        if (call->rules >= RULES_5)
            (void) settlement_find_lapsed (call, (struct folio_booking){.reservation = before},
                (struct folio_booking){.reservation = after}, &provider, &change);
        changes_add (call, &provider, change);
    }
}

static void mark_former_parts (
    struct service_call *call, const struct reservation *before, const struct reservation *after)
{
    size_t count = before->parts_count + (after->stage == RESERVE_STAGE_WAITING ? 0 : before->wanted_count);
    for (size_t i = 0; i < count && call->rules >= RULES_5; i++) {
        const struct id part = i < before->parts_count ? before->parts[i].reservation
                                                       : joint_waiting_part (call, before, i - before->parts_count);
        struct key key = key_pair (TABLE_FORMER_PART, &after->reservation, &part);
        if (!id_is_zero (&part) && reserve_parts_find (after->parts, after->parts_count, &part) == NULL)
            service_mark (call, &key);
    }
}

bool reserve_awaits_answer (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    for (size_t i = 0; reservation->state == RESERVE_STATE_HELD && i < reservation->items_count; i++) {
        if (reserve_item_stage (reservation, i) != RESERVE_STAGE_REQUESTED)
            continue;
        const struct id own = offer_head_of (call, &reservation->items[i].offer).provider;
        if (id_equal (&own, provider))
            return true;
    }
    return false;
}

/* Updates the inboxes of the providers whose answer `asked` waits for. */
static void index_request (struct service_call *call, const struct reservation *asked, const struct reservation *now)
{
    for (size_t i = 0; asked->state == RESERVE_STATE_HELD && i < asked->items_count; i++) {
        if (reserve_item_stage (asked, i) != RESERVE_STAGE_REQUESTED)
            continue;
        const struct id provider = offer_head_of (call, &asked->items[i].offer).provider;
        (void) inbox_index_set (call, (struct inbox_row){provider, INBOX_KIND_REQUEST, now->reservation},
            reserve_awaits_answer (call, now, &provider));
    }
}

void reserve_store (struct service_call *call, const struct reservation *reservation)
{
    reserve_store_decided (call, reservation, NULL);
}

void reserve_store_decided (
    struct service_call *call, const struct reservation *reservation, const struct reservation *taken)
{
    maitre_assert (reservation->prices_minor_count == reservation->items_count);
    maitre_assert (reservation->items_count <= RESERVATION_ITEMS_COUNT_MAX);
    maitre_assert (reservation->history_count >= 1);
    struct reservation before = {0};
    size_t mark = call->arena->used;
    if (reservation->version > 1 && !reserve_load (call, &reservation->reservation, &before))
        service_damage (call);
    struct counter_runs held = {0};
    reserve_add_runs (call, &held, &before);
    if (taken != NULL)
        reserve_add_runs (call, &held, taken);
    reserve_units_follow (call, held, reservation);
    if (!(reservation->state == RESERVE_STATE_EXPIRED && PLANTED (FEED_TIME_UNHEARD)))
        publish (call, &before, reservation);
    record_cancellation (call, &before, reservation);
    reserve_parts_tell (call, reservation);
    mark_former_parts (call, &before, reservation);
    reserve_limit_index (call, reservation);
    index_request (call, &before, reservation);
    index_request (call, reservation, reservation);
    if (reservation->has_promotion)
        promotion_follow (call, reservation);
    seating_pacing_store (call, reservation);
    if (reservation->has_replaces) {
        struct key key = key_pair (TABLE_CHANGE_REQUEST, &reservation->replaces, &reservation->reservation);
        service_mark (call, &key);
    }
    contact_retention_queue_reservation (call, reservation);
    reserve_lookup_store (call, reservation);
    if (reservation->version > 1 && !call->damaged)
        settlement_follow (call, (struct folio_booking){.reservation = &before},
            (struct folio_booking){.reservation = reservation}, NULL);
    else if (!call->damaged)
        journal_begin (call, (struct folio_booking){.reservation = reservation});
    if (reservation->version == 1 && !call->damaged)
        audit_new_booking (call, (struct folio_booking){.reservation = reservation});
    call->arena->used = mark;
}

void reserve_store_update (struct service_call *call, struct reservation *reservation)
{
    reservation->has_updates = true;
    reservation->updates++;
    reservation->version++;
    reserve_store (call, reservation);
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
    if (call->rules >= RULES_5 && folio_crosses_month (reservation))
        reservation->has_by_month = reservation->by_month = true;
    if (call->rules >= RULES_6 && reservation->has_promotion)
        reservation->has_discount_by_month = reservation->discount_by_month = true;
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
