/* catalog.ListChanges and catalog.UndoChanges. Changes are undone newest first, by the calls that the owner could make,
 * and never over somebody's later work. A preview makes the same calls in a trial. */
#include "node/services/business/business.h"

#include "node/services/base/amount.h"
#include "node/services/base/changes/changes.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/trial/draft.h"
#include "node/services/base/trial/trial.h"
#include "node/services/billing/settlement/audit.h"
#include "node/services/billing/pay_calls/pay.h"
#include "node/services/billing/settlement/settlement.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/ordering/order/order.h"
#include "schemas/runtime/merge.h"

#define UNDO_CHANGES_MAX 20 /* in one call */
#define PREVIEW_CHANGES_MAX 2000
#define SCANNED_BYTES_MAX ((size_t) 256 * 1024)
#define PAGE_BYTES 28672 /* with one more change, the reply still fits a request's record */
#define CURSOR_BYTES (8 + 4)

static_assert (PAGE_BYTES + PROVIDER_CHANGE_ENCODED_MAX + 2048 <= OUTCOMES_REPLY_BYTES_MAX,
    "the reply of an undo can be recorded");

static void set_problem (struct provider_change *shown, uint64_t outcome, const char *reason, const char *message)
{
    shown->outcome = outcome;
    shown->has_reason = shown->has_message = true;
    shown->reason = bytes_text (reason);
    shown->message = bytes_text (message);
}

static void set_result (struct provider_change *shown, struct services_reply reply)
{
    if (reply.status != STATUS_OK)
        set_problem (shown, UNDO_OUTCOME_CONFLICT, reply.reason,
            strcmp (reply.reason, "SOLD_OUT") == 0 ? "its place has been taken since; offer the guest another one"
                                                   : reply.message);
}

struct restoration {
    struct reserve_attend_request reinstate; /* first, because it is the call's request too */
    uint64_t *stages;
};

static void restore (struct service_call *call)
{
    units_reinstate (call, ((const struct restoration *) call->request)->stages);
}

/* Those of the items before the cancellation. NULL if the guest was expected. */
static uint64_t *stages_before (
    struct service_call *call, const struct change_record *change, const struct reservation *booked)
{
    if (change->has_stages && change->stages_count == booked->items_count)
        return change->stages;
    uint64_t *stages =
        folio_is_cancelled_no_show (booked) ? service_alloc (call, booked->items_count * sizeof *stages) : NULL;
    for (size_t i = 0; stages != NULL && i < booked->items_count; i++)
        stages[i] = RESERVE_STAGE_NO_SHOW;
    return stages;
}

static void undo_cancellation (
    struct service_call *call, const struct change_record *change, struct provider_change *shown)
{
    struct reservation booked;
    const struct reserve_event *last =
        reserve_load (call, &change->subject, &booked) ? &booked.history[booked.history_count - 1] : NULL;
    if (last == NULL || last->at_ms != change->at_ms || !id_equal (&last->actor, &change->actor))
        set_problem (shown, UNDO_OUTCOME_CONFLICT, "STALE_VERSION", "the booking has changed since; look at it");
    else if (booked.has_parts || booked.has_whole || booked.state != RESERVE_STATE_CANCELLED)
        set_problem (shown, UNDO_OUTCOME_CONFLICT, "SEVERAL_SHARDS",
            "the booking includes other providers; reinstate it by itself, or book your items again");
    else
        set_result (
            shown, draft_run (call, METHOD_NUMBER_RESERVE_REINSTATE, restore,
                       &(struct restoration){{.reservation = change->subject}, stages_before (call, change, &booked)}));
    if (shown->outcome == UNDO_OUTCOME_UNDONE && change->lapsed_count == CHANGE_RECORD_LAPSED_COUNT_MAX)
        set_problem (shown, UNDO_OUTCOME_PARTLY, "BY_HAND",
            "the booking is back, but perhaps without some of its goodwill; check its bill");
}

static void undo_lowered_bill (
    struct service_call *call, const struct change_record *change, struct provider_change *shown)
{
    struct reservation booked;
    if (!reserve_load (call, &change->subject, &booked) || booked.has_parts ||
        audit_print (call, &booked) != change->print) {
        set_problem (shown, UNDO_OUTCOME_CONFLICT, "STALE_VERSION", "the booking has changed since; look at it");
        return;
    }
    const bool is_spent = booked.promotion.spent; /* somebody else may have used the code since */
    for (size_t i = 0; i < booking_prices_type.field_count; i++)
        (void) merge_remove (&reservation_type, &booked, bytes_text (booking_prices_type.fields[i].name));
    (void) merge_fields (&reservation_type, &booked, &booking_prices_type, &change->booking);
    booked.promotion.has_spent = booked.promotion.spent = is_spent;
    reserve_store_update (call, &booked);
}

/* The payment is entered again, unless something else has paid in its place. */
static void undo_reversal (struct service_call *call, const struct change_record *change, struct provider_change *shown)
{
    struct folio_booking booking;
    struct payment payment, *all;
    struct bill bill;
    if (!payment_load (call, &change->payment, &payment) ||
        !folio_load (call, &payment.about, payment.kind, &booking)) {
        service_damage (call);
        return;
    }
    folio_bill (call, booking, &payment.provider, &bill);
    bool is_replaced = false;
    for (size_t i = payments_to (call, &bill, &all); i-- > 0;)
        is_replaced = is_replaced || (all[i].created_ms >= change->at_ms && all[i].created_ms < call->time_ms &&
                                         all[i].state <= PAY_STATE_CAPTURED && !all[i].has_reversed_ms);
    struct pay_create_request again = {0};
    (void) merge_fields (&pay_create_request_type, &again, &payment_type, &payment);
    again.has_guest_only = true;
    again.guest_only = change->has_payer && change->payer == ACCOUNT_GUEST;
    again.amount_minor = amount_less (change->before_minor, payment.tip_minor);

    if (change->before_minor != payment.captured_minor || change->before_minor == 0)
        set_problem (shown, UNDO_OUTCOME_CONFLICT, "BY_HAND",
            "this payment was refunded in part, or not captured yet; enter it again yourself");
    else if (is_replaced)
        set_problem (shown, UNDO_OUTCOME_CONFLICT, "STALE_VERSION",
            "other money has been paid for the booking; look at its bill");
    else
        /* a payer is the number of its first invoice */
        set_result (shown, pay_create_at_desk (call, &again, payment.has_invoice ? payment.invoice : change->payer));
}

/* False if nothing can be restored. */
static bool count_fitting (struct provider_change *shown, size_t fitting, size_t all)
{
    if (fitting < all)
        set_problem (shown, fitting > 0 ? UNDO_OUTCOME_PARTLY : UNDO_OUTCOME_CONFLICT, "STALE_VERSION",
            "prices that have changed again since stay as they are; check them");
    return fitting > 0;
}

static bool are_same (struct service_call *call, struct offer_prices a, struct offer_prices b)
{
    size_t mark = call->arena->used;
    bool same =
        bytes_equal (service_encode (call, &offer_prices_type, &a), service_encode (call, &offer_prices_type, &b));
    call->arena->used = mark;
    return same;
}

static void undo_prices (struct service_call *call, const struct change_record *change, const struct offer *offer,
    struct provider_change *shown)
{
    struct bytes clear[CODEC_FIELDS_MAX];
    struct patch_offer_request patch = {.offer = offer->offer, .clear = clear};
    struct offer_prices now = {0};
    size_t fitting = 0, all = 0;
    (void) merge_fields (&offer_prices_type, &now, &offer_type, offer);
    for (size_t i = 0; i < offer_prices_type.field_count; i++) {
        const struct codec_field *field = &offer_prices_type.fields[i];
        struct offer_prices before = changes_only (change->before, field), after = changes_only (change->after, field);
        if (are_same (call, before, after))
            continue;
        all++;
        if (!are_same (call, changes_only (now, field), after))
            continue;
        fitting++;
        (void) merge_fields (&patch_offer_request_type, &patch, &offer_prices_type, &before);
        if (!before.has_price_minor)
            clear[patch.clear_count++] = bytes_text (field->name);
    }
    if (count_fitting (shown, fitting, all))
        set_result (shown, draft_run (call, METHOD_NUMBER_CATALOG_PATCH_OFFER, catalog_patch_offer_apply, &patch));
}

static void undo_days (struct service_call *call, const struct change_record *change, const struct offer *offer,
    struct provider_change *shown)
{
    struct days_reader *reader = days_reader_new (call, offer);
    struct change_record fitting = {
        .subject = offer->offer, .days = service_alloc (call, change->days_count * sizeof *fitting.days)};
    for (const struct day_price_change *day = change->days; day < change->days + change->days_count; day++) {
        struct offer_day now = days_get (reader, day->day);
        if (now.has_price_minor == day->has_after_minor && now.price_minor == day->after_minor)
            fitting.days[fitting.days_count++] = *day;
    }
    if (count_fitting (shown, fitting.days_count, change->days_count))
        set_result (shown, draft_run (call, METHOD_NUMBER_CATALOG_SET_DAYS, catalog_restore_days_apply, &fitting));
}

/* Restores the prices, and marks the change that this records. */
static void undo_offer (struct service_call *call, const struct change_record *change, const struct offer *offer,
    struct provider_change *shown)
{
    struct key key = changes_key (&offer->provider, call->time_ms);
    struct change_record made;
    key_u32 (&key, (uint32_t) service_last_number (call, key) + 1);
    (change->kind == CHANGE_KIND_PRICES ? undo_prices : undo_days) (call, change, offer, shown);
    if (!service_load (call, &key, &change_record_type, &made))
        return;
    made.has_is_undo = made.is_undo = true;
    service_store (call, &key, &change_record_type, &made);
}

static void undo (struct service_call *call, const struct id *provider, const struct key *key,
    struct change_record *change, struct provider_change *shown)
{
    struct offer offer;
    call->undo = &(struct settlement_undo){provider, change};
    shown->has_outcome = true;
    shown->outcome = UNDO_OUTCOME_UNDONE;
    if (change->kind == CHANGE_KIND_CANCELLATION)
        undo_cancellation (call, change, shown);
    else if (change->has_booking)
        undo_lowered_bill (call, change, shown);
    else if (change->kind == CHANGE_KIND_REVERSED_PAYMENT)
        undo_reversal (call, change, shown);
    else if (change->has_before_minor)
        set_problem (shown, UNDO_OUTCOME_CONFLICT, "BY_HAND",
            "this changed more than a booking's prices; check it, and correct it yourself");
    else if (!catalog_offer_load (call, &change->subject, &offer))
        service_damage (call);
    else if (change->has_old_currency || !bytes_equal (offer.currency, change->currency))
        set_problem (shown, UNDO_OUTCOME_CONFLICT, "CURRENCY_MIXED",
            "the offer has another currency now; enter its prices again");
    else
        undo_offer (call, change, &offer, shown);
    call->undo = NULL;
    change->has_undone_ms = true;
    change->undone_ms = call->time_ms;
    if (shown->outcome != UNDO_OUTCOME_CONFLICT)
        service_store (call, key, &change_record_type, change);
}

static void describe (struct service_call *call, const struct id *provider, const struct change_record *change,
    struct provider_change *shown)
{
    struct key key = key_pair (TABLE_CHANGE_ACTOR, provider, &change->actor);
    struct member member = {0};
    struct reservation booked;
    struct order order;
    struct offer offer;
    shown->has_actor_login = service_load (call, &key, &member_type, &member);
    shown->actor_login = member.login;
    if (change->kind == CHANGE_KIND_CANCELLATION ||
        (change->has_before_minor && change->kind != CHANGE_KIND_TILL_FLOAT)) {
        shown->has_reference = true;
        shown->reference = reserve_reference (call, &change->subject);
        if (reserve_load (call, &change->subject, &booked) && reserve_items_at (call, &booked, provider) != 0)
            shown->name = reserve_guest_name (call, &change->subject, provider);
        else if (order_load (call, &change->subject, &order))
            shown->name = order.contact.name;
    } else if (catalog_offer_load (call, &change->subject, &offer)) {
        shown->name = offer.name;
        changes_show_prices (call, change, shown);
    }
    shown->has_name = shown->name.len > 0;
}

/* ---- pages */

struct walk {
    struct list_changes_request request;
    struct service_page page;
    struct key first, at, listed_from; /* it goes back from `at` to `first`, and lists what is before `listed_from` */
    struct service_call *undoer;       /* NULL for a plain list */
    size_t undone, scanned_bytes, bytes;
    uint8_t encoded[PROVIDER_CHANGE_ENCODED_MAX]; /* a row, while the memory of its change is taken back */
    struct provider_change rows[CHANGES_REPLY_CHANGES_COUNT_MAX];
    size_t count;
};

static void visit (struct service_call *call, struct walk *walk)
{
    size_t mark = call->arena->used, len = 0;
    bool is_listed = bytes_compare (key_of (&walk->at), key_of (&walk->listed_from)) < 0;
    struct change_record change;
    struct provider_change shown = {0};
    bool wanted = service_load (call, &walk->at, &change_record_type, &change) &&
                  (!walk->request.has_actor || id_equal (&change.actor, &walk->request.actor)) &&
                  (walk->undoer == NULL || (!change.has_undone_ms && !change.is_undo));
    walk->scanned_bytes += is_listed ? call->arena->used - mark : 0;
    if (wanted)
        (void) merge_fields (&provider_change_type, &shown, &change_record_type, &change);
    if (wanted && walk->undoer != NULL) {
        undo (walk->undoer, &walk->request.provider, &walk->at, &change, &shown);
        call->damaged = call->damaged || walk->undoer->damaged;
        walk->undone++;
    }
    uint8_t *out = walk->encoded;
    if (wanted && is_listed && !call->damaged) {
        describe (call, &walk->request.provider, &change, &shown);
        enum status status = codec_encode (&provider_change_type, &shown, out, PROVIDER_CHANGE_ENCODED_MAX, &len);
        maitre_assert (status == STATUS_OK);
    }
    call->arena->used = mark;
    walk->bytes += len;
    if (len > 0)
        (void) service_read_value (call, bytes_of (out, len), &provider_change_type, &walk->rows[walk->count++]);
}

/* False after refusing. */
static bool open_walk (struct service_call *call, struct walk *walk)
{
    const struct list_changes_request *request = &walk->request;
    (void) merge_fields (&list_changes_request_type, &walk->request, call->method->request, call->request);
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_MANAGE) || !service_page_open (call, &walk->page))
        return false;
    if (request->has_ends_ms && request->ends_ms <= request->starts_ms)
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_RANGE", "the period must end after it begins; correct it", "ends_ms");
    else if (request->preview && !request->has_actor)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "an undo is for the changes of one account or key; name it", "actor");
    walk->first = changes_key (&request->provider, request->starts_ms);
    walk->at = walk->listed_from =
        changes_key (&request->provider, request->has_ends_ms ? request->ends_ms : UINT64_MAX);
    if (walk->page.cursor.len == CURSOR_BYTES) {
        walk->listed_from = key_entity (TABLE_CHANGE, &request->provider);
        key_bytes (&walk->listed_from, walk->page.cursor);
    }
    if (request->preview) /* its earlier pages are undone again, because this one depends on them */
        walk->undoer = trial_begin (call, METHOD_NUMBER_CATALOG_UNDO_CHANGES, NULL);
    else
        walk->at = walk->listed_from;
    return !call->answered;
}

static void answer_page (struct service_call *call, struct service_call *undoer, size_t rows_max)
{
    struct walk *walk = service_zero (call, sizeof *walk);
    walk->undoer = undoer;
    if (!open_walk (call, walk))
        return;
    struct changes_reply reply = {.changes = walk->rows};
    for (struct key next = walk->at; !call->damaged && rows_previous (call->state, &walk->first, &next);) {
        reply.has_page_token = walk->count >= amount_min (rows_max, walk->page.limit) || walk->bytes >= PAGE_BYTES ||
                               walk->scanned_bytes >= SCANNED_BYTES_MAX;
        if (reply.has_page_token)
            break;
        walk->at = next;
        visit (call, walk);
        if (walk->undone > PREVIEW_CHANGES_MAX) {
            service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
                "a preview has at most 2000 changes; choose a shorter period, and begin with the latest", "starts_ms");
            return;
        }
    }
    reply.changes_count = walk->count;
    if (reply.has_page_token)
        reply.page_token = service_page_token (call, &walk->page, bytes_of (walk->at.b + 1 + ID_SIZE, CURSOR_BYTES));
    service_reply_ok (call, &changes_reply_type, &reply);
}

void business_list_changes_read (struct service_call *call)
{
    answer_page (call, NULL, CHANGES_REPLY_CHANGES_COUNT_MAX);
}

void business_undo_apply (struct service_call *call)
{
    answer_page (call, call, UNDO_CHANGES_MAX);
}
