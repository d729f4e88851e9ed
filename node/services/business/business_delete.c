/* catalog.Suspend and catalog.DeleteProvider. A deletion has three stages, each of any number of calls: it checks that
 * nothing is open, marks the provider's objects, and sweeps their rows away (base/deleted/deleted.h). A shard deletes
 * one provider at a time. */
#include "node/services/business/business.h"

#include "node/services/base/amount.h"
#include "node/services/base/deleted/deleted.h"
#include "node/services/base/feed/events_add.h"
#include "node/services/base/meta.h"
#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/catalog/catalog.h"
#include "node/services/catalog/photo/photo.h"
#include "node/services/inventory/portal/portal.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/units/units.h"
#include "node/services/messaging/work/work.h"
#include "node/services/ordering/order/order.h"
#include "node/services/ordering/order/order_lookup.h"
#include "schemas/runtime/conversation_id.h"
#include "schemas/runtime/planted.h"

#define STEP_OBJECTS_MAX 32
/* A bit of `hashes` that no id has. Release 0.4.0 does not set it, and did not restart a check after a change. */
#define CHECK_IS_WATCHED (UINT64_C (1) << 63)

void business_suspend_apply (struct service_call *call)
{
    const struct suspend_request *request = call->request;
    struct key key = key_entity (TABLE_SUSPENDED, &request->provider);
    struct deletion_record deletion;
    struct provider provider;
    if (!business_open (call, &request->provider, &provider))
        return;
    if (provider.has_suspended_ms == request->resume) {
        provider.has_suspended_ms = !request->resume;
        provider.suspended_ms = call->time_ms;
        catalog_provider_store_next (call, &provider);
        (request->resume ? service_remove : service_mark) (call, &key);
    }
    key = key_table (TABLE_DELETION);
    if (request->resume && service_load (call, &key, &deletion_record_type, &deletion) &&
        id_equal (&deletion.provider, &request->provider))
        service_remove (call, &key);
    catalog_answer (call, &provider.provider, provider.version);
}

/* ---- objects. A visit returns what is in the way, having changed nothing, or NULL. */

static const char *obstacle (struct service_call *call, const char *kind, const struct id *id, const char *advice)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (id, digits);
    return service_text (call, kind, " ", digits, " ", advice, NULL);
}

static void mark (struct service_call *call, struct deletion_record *deletion, const struct id *id)
{
    struct key key = key_entity (TABLE_DELETED, id);
    service_mark (call, &key);
    deletion->hashes |= deleted_hash_bit (id);
}

/* The customer's copy of the conversation names no provider, so it goes with the booking. */
static void mark_booking (struct service_call *call, struct deletion_record *deletion, const struct id *id)
{
    const struct id copy = ids_of_desk_talk (id, id);
    const struct key key = key_entity (TABLE_CONVERSATION, &copy);
    mark (call, deletion, id);
    if (service_exists (call, &key))
        mark (call, deletion, &copy);
}

static void transfer (struct service_call *call, struct ledger_side from, struct ledger_side to, int64_t amount_minor,
    struct bytes currency)
{
    for (uint64_t left = (uint64_t) (amount_minor < 0 ? -amount_minor : amount_minor); left > 0;
         left = amount_less (left, MINOR_UNITS_MAX))
        ledger_move (call, amount_minor > 0 ? from : to, amount_minor > 0 ? to : from,
            amount_min (left, MINOR_UNITS_MAX), currency, NULL);
}

static const char *visit_payment (
    struct service_call *call, struct deletion_record *deletion, const struct id *id, bool marks)
{
    struct key key = key_entity (TABLE_PAYMENT, id);
    struct payment payment;
    if (!payment_load (call, id, &payment) || !id_equal (&payment.provider, &deletion->provider) || payment.written_off)
        return NULL;
    /* After the check, a change of a shared booking can begin a refund. The provider's desk is gone by then, and cannot
     * confirm one. Other refunds end by themselves. */
    bool is_late =
        payment.has_step && deletion->stage == DELETION_STAGE_MARKING && (deletion->hashes & CHECK_IS_WATCHED) != 0;
    if (is_late && payment.way != PAY_WAY_DESK)
        return obstacle (call, "payment", id, "is being refunded; try again in a minute");
    if (!is_late && (payment.has_step || payment.state == PAY_STATE_AUTHORIZED))
        return obstacle (call, "payment", id, "is not settled; wait for it, or resolve or cancel it");
    if (!marks)
        return NULL;
    transfer (call, LEDGER_SHARD (ACCOUNT_KIND_OUTSIDE),
        LEDGER_SHARD (payment.way == PAY_WAY_CARD ? ACCOUNT_KIND_CARD : ACCOUNT_KIND_DESK), ledger_collected (&payment),
        payment.currency);
    payment.has_written_off = payment.written_off = true;
    service_store (call, &key, &payment_type, &payment);
    mark (call, deletion, id);
    return NULL;
}

static const char *visit_payments (
    struct service_call *call, struct deletion_record *deletion, const struct id *booking, bool marks)
{
    struct key at = {.len = 0};
    const char *problem = NULL;
    for (size_t used = call->arena->used;
         problem == NULL && rows_next (call->state, key_entity (TABLE_PAYMENT_OF, booking), &at);) {
        struct id id = rows_last_id (&at);
        call->arena->used = used;
        problem = visit_payment (call, deletion, &id, marks);
    }
    return problem;
}

/* A portal's stay is the portal's to keep, and an item without a date never ends. */
static bool is_open (struct service_call *call, const struct id *provider, const struct reservation *booked)
{
    uint32_t items = reserve_items_at (call, booked, provider);
    for (size_t i = 0; booked->state == RESERVE_STATE_CONFIRMED && !booked->has_calendar && i < booked->items_count;
         i++) {
        struct offer_head head = offer_head_of (call, &booked->items[i].offer);
        if (reserve_has_item (items, i) && !reserve_stage_is_over (reserve_item_stage (booked, i)) &&
            calendar_bucket_s (&head) > 0 &&
            reserve_item_end (&booked->items[i]) > calendar_bucket (call, &head, call->time_ms))
            return true;
    }
    return items != 0 && (booked->state == RESERVE_STATE_HELD || booked->stage == RESERVE_STAGE_WAITING);
}

static const char *visit_booking (struct service_call *call, struct deletion_record *deletion, const struct id *id)
{
    struct reservation booked;
    struct order order;
    if (deleted_has (call->state, id))
        return NULL;
    bool is_order = order_load (call, id, &order);
    if (!is_order && !reserve_load (call, id, &booked))
        return NULL;
    if (is_order && order_is_unfinished (&order))
        return obstacle (call, "order", id, "is not finished; finish or cancel it");
    /* After the check, others can reopen a booking that they share. The provider leaves it all the same. */
    bool may_be_open = !is_order && deletion->stage == DELETION_STAGE_MARKING &&
                       (deletion->hashes & CHECK_IS_WATCHED) != 0 &&
                       reserve_items_at (call, &booked, &deletion->provider) != RESERVE_ALL_ITEMS (booked.items_count);
    struct key prepared = key_entity (TABLE_PREPARED, id);
    if (!is_order &&
        (service_exists (call, &prepared) || (!may_be_open && is_open (call, &deletion->provider, &booked))))
        return obstacle (call, "booking", id, "is not over; cancel or release it, or check the guest out");
    const char *problem = visit_payments (call, deletion, id, false);
    if (problem != NULL || deletion->stage == DELETION_STAGE_CHECKING)
        return problem;
    if (is_order || !business_leave (call, &deletion->provider, &booked))
        mark_booking (call, deletion, id);
    return visit_payments (call, deletion, id, true);
}

static void remove_photo (struct service_call *call, const struct id *id)
{
    struct photo_record photo;
    if (!photo_load (call, id, &photo))
        return;
    struct photo_gallery gallery = gallery_load (call, &photo.subject);
    size_t at = gallery_find (&gallery, id);
    if (at < gallery.photos_count)
        gallery.photos[at] = gallery.photos[--gallery.photos_count];
    gallery_store (call, &photo.subject, &gallery);
    photo_remove (call, id, &photo);
}

static const char *visit (struct service_call *call, struct deletion_record *deletion, const struct key *at)
{
    enum table table = at->b[0];
    struct id id = rows_last_id (at);
    struct payment payment;
    struct task task;
    if (table == TABLE_PROVIDER_RESERVATION || table == TABLE_RESERVATION_REMOVED || table == TABLE_PROVIDER_ORDER)
        return visit_booking (call, deletion, &id);
    if (table == TABLE_PAYMENT_OF) { /* before cluster version 3, a booking that moved away left no other trace */
        if (!payment_load (call, &id, &payment) || payment.written_off)
            return NULL;
        const char *problem = visit_booking (call, deletion, &payment.about);
        return problem != NULL ? problem
                               : visit_payment (call, deletion, &id, deletion->stage == DELETION_STAGE_MARKING);
    }
    if (table == TABLE_PREPARED)
        return obstacle (call, "booking", &id, "is being made or changed; try again in a minute");
    if (deletion->stage == DELETION_STAGE_CHECKING)
        return table == TABLE_TASK && service_load (call, at, &task_type, &task) && task.kind == TASK_KIND_MAIL
                   ? obstacle (call, "mail", &id, "is not sent yet; see that maitre-worker runs, and try again")
                   : NULL;
    if (table == TABLE_TASK || table == TABLE_TASK_DEAD)
        work_remove (call, &id);
    else if (table == TABLE_PHOTO)
        remove_photo (call, &id);
    else
        mark (call, deletion, &id);
    return NULL;
}

/* After the last object of a stage. What the provider took itself goes back to the shard's account of that kind, so
 * that the books add up without it. */
static const char *visit_accounts (struct service_call *call, const struct deletion_record *deletion)
{
    struct key at = {.len = 0};
    struct account account;
    while (rows_next (call->state, key_entity (TABLE_ACCOUNT, &deletion->provider), &at) &&
           service_load (call, &at, &account_type, &account)) {
        enum account_kind kind = (enum account_kind) account.kind;
        bool is_own = kind == ACCOUNT_KIND_DESK || kind == ACCOUNT_KIND_DIRECT;
        if (deletion->stage == DELETION_STAGE_MARKING)
            transfer (call, (struct ledger_side){kind, deletion->provider},
                LEDGER_SHARD (is_own ? kind : ACCOUNT_KIND_OUTSIDE), account.balance_minor, account.currency);
        else if (!is_own && account.balance_minor != 0)
            return "the provider's balance is not zero; settle it, and record that with `maitre pay enter`";
    }
    return NULL;
}

/* ---- other calls meanwhile */

/* Another provider that has a share in the booking may still change that share. */
static bool is_providers_alone (struct service_call *call, const struct id *owner, const struct id *booking)
{
    struct provider provider;
    struct reservation booked;
    struct order order;
    if (order_load (call, booking, &order))
        return id_equal (&order.provider, owner);
    uint32_t items = reserve_load (call, booking, &booked) ? reserve_items_at (call, &booked, owner) : 0;
    return items != 0 && ((size_t) __builtin_popcount (items) == booked.items_count ||
                             (catalog_provider_load (call, owner, &provider) && rights_is_member (call, &provider)));
}

/* A booking or payment that the marking has not reached must stay as the check found it. */
static bool awaits_mark (struct service_call *call, const struct id *id)
{
    struct key key = key_table (TABLE_DELETION);
    struct deletion_record deletion;
    struct payment payment;
    if (!service_load (call, &key, &deletion_record_type, &deletion) || deletion.stage != DELETION_STAGE_MARKING)
        return false;
    deletion.stage = DELETION_STAGE_CHECKING; /* so the visits change nothing */
    if (!payment_load (call, id, &payment))
        return is_providers_alone (call, &deletion.provider, id) && visit_booking (call, &deletion, id) == NULL;
    return id_equal (&payment.provider, &deletion.provider) && visit_payment (call, &deletion, id, false) == NULL;
}

bool business_admit (struct service_call *call)
{
    const struct codec_type *type = call->method->request;
    uint32_t number = call->method->number;
    if (!deleted_is_under_way (call->state) || number == METHOD_NUMBER_CATALOG_DELETE_PROVIDER ||
        number == METHOD_NUMBER_TXN_FOLLOW || number == METHOD_NUMBER_TXN_SETTLE)
        return true;
    for (const struct codec_field *field = type->fields; field < type->fields + type->field_count; field++) {
        const struct id *id = (const void *) ((const uint8_t *) call->request + field->offset);
        if (field->kind != CODEC_ID || field->array || id_is_zero (id) ||
            (!deleted_has (call->state, id) && !awaits_mark (call, id)))
            continue;
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_PROVIDER",
            "this belongs to a provider that an operator has deleted; check the id", field->name);
        return false;
    }
    return true;
}

/* Whether this is a booking, or a payment of one, that is not in the deletion's way. */
static bool still_passes (struct service_call *call, struct deletion_record *deletion, const struct id *id)
{
    struct payment payment;
    if (payment_load (call, id, &payment))
        id = &payment.about;
    struct key reservation = key_entity (TABLE_RESERVATION, id), order = key_entity (TABLE_ORDER, id);
    return (service_exists (call, &reservation) || service_exists (call, &order)) &&
           visit_booking (call, deletion, id) == NULL;
}

void business_note_events (struct service_call *call, uint64_t events_before)
{
    struct key key = key_table (TABLE_DELETION);
    struct deletion_record deletion;
    bool has_changed = false;
    if (call->meta->events_last == events_before || !service_load (call, &key, &deletion_record_type, &deletion) ||
        deletion.stage != DELETION_STAGE_CHECKING)
        return;
    for (uint64_t seq = events_before + 1, used = call->arena->used; seq <= call->meta->events_last; seq++) {
        struct key at = event_key (seq);
        struct feed_event event;
        size_t count = service_load (call, &at, &feed_event_type, &event) ? event.providers_count : 0;
        for (size_t i = 0; i < count; i++)
            has_changed = has_changed || (id_equal (&event.providers[i], &deletion.provider) &&
                                             !still_passes (call, &deletion, &event.entity));
        call->arena->used = used;
    }
    if (has_changed && !PLANTED (NODE_OLD_CHECK_TRUSTED))
        service_remove (call, &key);
}

/* ---- steps */

/* An obstacle ends the step, and refuses the call only if it is the first thing that the step meets. */
static const char *visit_some (struct service_call *call, struct deletion_record *deletion, struct key *position)
{
    for (size_t i = 0, used = call->arena->used; i < STEP_OBJECTS_MAX && !call->damaged; i++) {
        struct key at = *position;
        call->arena->used = used;
        bool more = business_next_object (call, &deletion->provider, &at);
        const char *problem = !more                                            ? visit_accounts (call, deletion)
                              : business_owns (call, &deletion->provider, &at) ? visit (call, deletion, &at)
                                                                               : NULL;
        if (problem != NULL)
            return i == 0 ? problem : NULL;
        *position = at;
        if (more)
            continue;
        if (++deletion->stage == DELETION_STAGE_SWEEPING)
            *position = key_table (TABLE_META);
        mark (call, deletion, &deletion->provider);
        break;
    }
    return NULL;
}

static const char *check_provider (struct service_call *call, const struct provider *provider)
{
    if (!provider->has_suspended_ms)
        return "the provider is not suspended; suspend it first";
    if (units_are_adopting (call, &provider->provider) || !reserve_lookup_is_complete (call->state) ||
        !order_lookup_is_complete (call->state))
        return "the provider's bookings are being indexed; try again in a minute";
    return NULL;
}

void business_delete_apply (struct service_call *call)
{
    const struct id *id = &((const struct delete_provider_request *) call->request)->provider;
    struct key key = key_table (TABLE_DELETION), position = {.len = 0};
    struct deletion_record deletion;
    struct provider provider;
    bool runs = service_load (call, &key, &deletion_record_type, &deletion),
         is_same = runs && id_equal (&deletion.provider, id),
         is_marked = service_is_operator (call) && deleted_has (call->state, id);
    if (!is_marked && !business_open (call, id, &provider))
        return;
    if (is_marked && !is_same) {
        service_reply_ok (call, &delete_provider_reply_type, &(struct delete_provider_reply){DELETION_STAGE_DONE});
        return;
    }
    const char *problem = is_marked ? NULL : check_provider (call, &provider);
    if (runs && !is_same && deletion.stage != DELETION_STAGE_CHECKING)
        problem =
            obstacle (call, "provider", &deletion.provider, "is being deleted in the same shard; finish that first");
    if (!is_same || (deletion.stage == DELETION_STAGE_CHECKING && deletion.hashes != CHECK_IS_WATCHED))
        deletion =
            (struct deletion_record){.provider = *id, .stage = DELETION_STAGE_CHECKING, .hashes = CHECK_IS_WATCHED};
    key_bytes (&position, deletion.position);
    if (deletion.stage == DELETION_STAGE_SWEEPING)
        deletion.stage += deleted_sweep (call->state, &position);
    else if (problem == NULL)
        problem = visit_some (call, &deletion, &position);
    if (problem != NULL) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "IN_USE", problem, NULL);
        return;
    }
    for (size_t i = 0; i < call->freed->portal_bookings_count; i++)
        portal_claim_lacking (call, &call->freed->portal_bookings[i]);
    /* No portal or waiting list gets what a shared reservation has given up. */
    call->freed->count = call->freed->portal_bookings_count = 0;
    call->freed->set_up = (struct id){{0}};
    call->has_room = false;
    deletion.position = key_of (&position);
    if (deletion.stage == DELETION_STAGE_DONE)
        service_remove (call, &key);
    else
        service_store (call, &key, &deletion_record_type, &deletion);
    /* A waiting list that was due to be served is hidden once the sweep begins. */
    call->meta->next_deadline_ms = hold_first_due (deleted_view_open (&(struct deleted_view){0}, call->state));
    service_reply_ok (call, &delete_provider_reply_type, &(struct delete_provider_reply){deletion.stage});
}
