/* One payment, and its one step at a time. */
#include "node/services/billing/billing.h"

#include "node/services/base/amount.h"
#include "node/services/base/feed/inbox_index.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/assert.h"

static_assert (PAYMENT_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a payment is a value of the state");

bool payment_load (struct service_call *call, const struct id *id, struct payment *payment)
{
    struct key key = key_entity (TABLE_PAYMENT, id);
    return service_load (call, &key, &payment_type, payment);
}

static struct key step_key (const struct payment *payment, const struct pay_step *step)
{
    uint8_t way = (uint8_t) payment->way;
    struct key key = key_table (TABLE_PAYMENT_STEP);
    key_bytes (&key, bytes_of (&way, 1));
    key_u64 (&key, step->due_ms);
    key_id (&key, &payment->payment);
    return key;
}

/* Whether the change leaves the provider with a card refund that has failed, or with a larger one. */
static bool has_refund_failed (const struct payment *payment, const struct pay_step *was)
{
    if (payment->way != PAY_WAY_CARD || !payment_is_stuck (payment) || payment->step.kind != PAY_STEP_KIND_REFUND)
        return false;
    return was == NULL || !was->has_result || was->amount_minor < payment->step.amount_minor;
}

/* `alert` is a payment_alert, or 0. */
static void publish (struct service_call *call, const struct payment *payment, uint64_t receipt, uint64_t alert)
{
    struct id provider = payment->provider;
    struct feed_event event = {.kind = FEED_KIND_PAYMENT,
        .entity = payment->payment,
        .version = payment->version,
        .has_payment_state = true,
        .payment_state = payment->state,
        .has_receipt = receipt > 0,
        .receipt = receipt,
        .has_alert = alert != 0,
        .alert = alert,
        .has_pays_for = call->rules >= RULES_5 && payment->kind != BILL_KIND_WALLET,
        .pays_for = payment->about,
        .providers = &provider,
        .providers_count = payment->has_provider,
        .has_customer = true,
        .customer = payment->customer,
        .actor = call->principal.id};
    events_add (call, &event);
}

static void index_for_inbox (struct service_call *call, const struct payment *payment, const struct pay_step *was)
{
    if (!payment->has_provider)
        return;
    if (was != NULL || payment_is_stuck (payment))
        (void) inbox_index_set (call, (struct inbox_row){payment->provider, INBOX_KIND_REFUND, payment->payment},
            payment_is_stuck (payment));
}

void payment_store (struct service_call *call, struct payment *payment, const struct pay_step *was)
{
    const struct pay_step *last = payment->steps_count > 0 ? &payment->steps[payment->steps_count - 1] : NULL;
    bool paid = last != NULL && was != NULL && last->number >= was->number && last->has_receipt;
    payment_store_reversal (call, payment, was, paid ? last->receipt : 0, false);
}

void payment_store_reversal (
    struct service_call *call, struct payment *payment, const struct pay_step *was, uint64_t receipt, bool disputed)
{
    maitre_assert (payment->refunded_minor <= payment->captured_minor);
    maitre_assert (payment->captured_minor <= payment->amount_minor);
    struct key key = key_entity (TABLE_PAYMENT, &payment->payment), step;
    if (was != NULL) {
        step = step_key (payment, was);
        service_remove (call, &step);
    }
    if (payment->has_step) {
        step = step_key (payment, &payment->step);
        service_mark (call, &step);
    }
    payment->version++;
    call->reply->pays = call->reply->pays || (payment->has_step && payment->way != PAY_WAY_CARD);
    uint64_t alert = has_refund_failed (payment, was) ? PAYMENT_ALERT_REFUND_FAILED : 0;
    publish (call, payment, receipt, disputed ? PAYMENT_ALERT_DISPUTED : alert);
    service_store (call, &key, &payment_type, payment);
    index_for_inbox (call, payment, was);
}

void payment_add (struct service_call *call, struct payment *payment)
{
    const struct id *concerned[] = {
        &payment->about, &payment->customer, &payment->payer, payment->has_provider ? &payment->provider : NULL};
    payment->state = PAY_STATE_CREATED;
    payment_begin (call, payment, PAY_STEP_KIND_AUTHORIZE, payment->amount_minor);
    payment_store (call, payment, NULL);
    for (size_t i = 0; i < sizeof concerned / sizeof *concerned; i++) {
        if (concerned[i] == NULL)
            continue;
        struct key key = key_pair (TABLE_PAYMENT_OF, concerned[i], &payment->payment);
        service_mark (call, &key);
    }
}

void payment_begin (struct service_call *call, struct payment *payment, enum pay_step_kind kind, uint64_t amount_minor)
{
    maitre_assert (!payment->has_step);
    uint64_t last = payment->steps_count > 0 ? payment->steps[payment->steps_count - 1].number : 0;
    payment->has_step = true;
    payment->step =
        (struct pay_step){.number = last + 1, .kind = kind, .amount_minor = amount_minor, .since_ms = call->time_ms};
    payment->step.due_ms = payment_is_stuck (payment) ? UINT64_MAX : call->time_ms;
}

void payment_end (
    struct service_call *call, struct payment *payment, enum pay_result result, uint64_t receipt, struct bytes problem)
{
    maitre_assert (payment->has_step);
    size_t count = payment->steps_count;
    struct pay_step *steps = service_alloc (call, PAYMENT_STEPS_COUNT_MAX * sizeof *steps);
    if (count > 0)
        memcpy (steps, payment->steps, count * sizeof *steps);
    if (count == PAYMENT_STEPS_COUNT_MAX) {
        /* The first one says how it was authorised: the second oldest goes. */
        memmove (steps + 1, steps + 2, (count - 2) * sizeof *steps);
        count--;
    }
    struct pay_step *ended = &steps[count++];
    *ended = payment->step;
    ended->due_ms = call->time_ms;
    ended->has_result = true;
    ended->has_credit = false;
    ended->result = result;
    ended->has_receipt = receipt > 0;
    ended->receipt = receipt;
    ended->has_problem = problem.len > 0;
    ended->problem = problem;
    payment->steps = steps;
    payment->steps_count = count;
    payment->has_step = payment->has_action_url = payment->has_return_url = false;
}

bool payment_is_stuck (const struct payment *payment)
{
    return payment->has_step && ((payment->step.has_result && payment->step.result == PAY_RESULT_REFUSED) ||
                                    (payment->way == PAY_WAY_DESK && payment->step.kind >= PAY_STEP_KIND_VOID));
}

bool payment_is_of_person (const struct payment *payment, const struct id *person)
{
    return id_equal (&payment->customer, person) ||
           (payment->way != PAY_WAY_DESK && id_equal (&payment->payer, person));
}

struct gathering {
    const struct id *about;
    enum bill_kind kind;
    struct payment *payments;
    size_t count;
};

/* The index has a payment under its customer, payer and provider, too, and does not say which of them an id is. */
static bool is_wanted (const struct gathering *gathering, const struct payment *payment)
{
    if (PLANTED (ID_OF_BOOKING_TAKEN) || PLANTED (ID_OF_PROVIDER_TAKEN))
        return true;
    return id_equal (&payment->about, gathering->about) && payment->kind == gathering->kind;
}

static enum service_row gather_row (struct service_call *call, void *argument, const struct id *id)
{
    struct gathering *gathering = argument;
    if (gathering->count == PAYMENTS_MAX)
        return SERVICE_ROW_FULL;
    struct payment *payment = &gathering->payments[gathering->count];
    if (!payment_load (call, id, payment)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (!is_wanted (gathering, payment))
        return SERVICE_ROW_SKIPPED;
    gathering->count++;
    return SERVICE_ROW_TAKEN;
}

size_t payments_of (struct service_call *call, const struct id *about, enum bill_kind kind, struct payment **payments)
{
    struct key prefix = key_entity (TABLE_PAYMENT_OF, about);
    struct service_page page = {.limit = PAYMENTS_MAX};
    *payments = service_alloc (call, PAYMENTS_MAX * sizeof **payments);
    struct gathering gathering = {.about = about, .kind = kind, .payments = *payments};
    (void) service_list (call, &page, &prefix, false, gather_row, &gathering);
    return call->damaged ? 0 : gathering.count;
}

size_t payments_to (struct service_call *call, const struct bill *bill, struct payment **payments)
{
    size_t count = payments_of (call, &bill->about, (enum bill_kind) bill->kind, payments), kept = 0;
    for (size_t i = 0; i < count; i++)
        if (id_equal (&(*payments)[i].provider, &bill->provider))
            (*payments)[kept++] = (*payments)[i];
    return kept;
}

uint64_t payment_refunding (const struct payment *payment)
{
    if (!payment->has_step || payment->step.kind != PAY_STEP_KIND_REFUND)
        return 0;
    uint64_t left_minor = amount_less (payment->captured_minor - payment->refunded_minor, payment->step.amount_minor);
    return payment->step.amount_minor + amount_min (payment->queued_minor, left_minor);
}

uint64_t payment_held (const struct payment *payment)
{
    bool captures = payment->state == PAY_STATE_AUTHORIZED && payment->has_step &&
                    payment->step.kind == PAY_STEP_KIND_CAPTURE && !payment_is_stuck (payment);
    return captures ? payment->step.amount_minor : payment->captured_minor - payment->refunded_minor;
}

uint64_t payment_kept (const struct payment *payment)
{
    return amount_less (payment_held (payment), amount_max (payment_refunding (payment), payment->queued_minor));
}

/* Cluster version 4 has no mark for it. Each change takes a step's number, and enough are kept for handing it back. */
uint64_t payment_credit (const struct payment *payment)
{
    bool is_credit =
        payment->step.has_credit ? payment->step.credit : payment->given_minor + payment->queued_minor == 0;
    return payment->way == PAY_WAY_DESK && is_credit && payment->step.number < UINT16_MAX / 2
               ? payment_refunding (payment)
               : 0;
}
