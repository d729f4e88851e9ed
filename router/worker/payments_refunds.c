/* Refunds and disputes. The refund of a step names the payment and the step in its metadata. Any other refund, and every
 * dispute, is a reversal (node/services/billing/pay_calls/pay_reconcile.c). */
#include <stdlib.h>
#include <string.h>

#include "router/worker/payments.h"

#define STEPS_KEPT 64        /* by a payment; it then drops the oldest but the first */
#define UNDECIDED_ATTEMPTS 5 /* after these, an undecided refund is left to Stripe's events and to the rounds */

struct collection {
    json_t *objects;
    bool incomplete;
};

static void collect (void *argument, json_t *object)
{
    struct collection *collection = argument;
    if (json_array_insert (collection->objects, 0, object) != 0)
        collection->incomplete = true;
}

/* The payment's refunds or disputes, the oldest first. The caller releases them whatever the result. */
static enum stripe_result read_all (struct payment_visit *visit, const char *name, json_t **objects)
{
    struct stripe_form filter = {0};
    struct collection collection = {.objects = json_array ()};
    stripe_form_add (&filter, "payment_intent", visit->payment->reference);
    enum stripe_result result = stripe_list (&visit->stripe, name, &filter, collect, &collection);
    *objects = collection.objects;
    if (collection.incomplete)
        run_say (visit->stripe.run, "maitre-worker has no memory left");
    return collection.incomplete ? STRIPE_RETRY : result;
}

static bool has_failed (const json_t *refund)
{
    return stripe_has_status (refund, "failed") || stripe_has_status (refund, "canceled");
}

static uint64_t amount_minor_of (const struct payment_visit *visit, const json_t *object)
{
    return stripe_amount_minor (visit->payment->currency, stripe_number (object, "amount"));
}

static const struct maitred_pay_reversal *find_reversal (const struct maitred_payment *payment, const json_t *object)
{
    for (size_t i = 0; i < payment->reversals_count; i++)
        if (strcmp (payment->reversals[i].reference, stripe_text (object, "id")) == 0)
            return &payment->reversals[i];
    return NULL;
}

/* The step in the refund's metadata; 0 if there is none, or if the refund is booked as a reversal. */
static uint32_t named_step (const struct payment_visit *visit, const json_t *refund)
{
    const json_t *metadata = json_object_get (refund, "metadata");
    unsigned long number = strtoul (stripe_text (metadata, "step"), NULL, 10);
    bool ours = strcmp (stripe_text (metadata, "payment"), visit->id) == 0 && number <= UINT16_MAX;
    return ours && find_reversal (visit->payment, refund) == NULL ? (uint32_t) number : 0;
}

/* The number of the step for which the refund stands; 0 for a reversal. Release 0.1.0 could make several refunds for one
 * step. The oldest that has not failed stands for it then, or the oldest if all have failed. */
static uint32_t step_of (const struct payment_visit *visit, const json_t *refunds, const json_t *refund)
{
    uint32_t number = named_step (visit, refund);
    const json_t *chosen = NULL;
    for (size_t i = 0; i < json_array_size (refunds) && number > 0; i++) {
        const json_t *other = json_array_get (refunds, i);
        if (named_step (visit, other) == number && (chosen == NULL || (has_failed (chosen) && !has_failed (other))))
            chosen = other;
    }
    return chosen == refund ? number : 0;
}

static bool is_booked (const struct maitred_payment *payment, uint32_t number)
{
    for (size_t i = 0; i < payment->steps_count; i++)
        if (payment->steps[i].number == number)
            return payment->steps[i].kind == MAITRED_PAY_STEP_KIND_REFUND &&
                   payment->steps[i].result == MAITRED_PAY_RESULT_DONE;
    return false;
}

static bool is_forgotten (const struct maitred_payment *payment, uint32_t number)
{
    return number > 0 && payment->steps_count == STEPS_KEPT && number < payment->steps[1].number;
}

/* ---- the step */

/* Whether the refund is not in the books yet, and may have repaid what the step is about to repay. */
static bool is_stray (const struct maitred_payment *payment, const json_t *refund, uint32_t number)
{
    if (has_failed (refund))
        return false;
    if (number == 0)
        return payment_is_retry (payment) && find_reversal (payment, refund) == NULL;
    return !is_booked (payment, number) && !is_forgotten (payment, number);
}

/* Reports the step if Stripe's refunds decide it, or waits for a pending one. False: Stripe has no refund for it. */
static bool conclude (struct payment_visit *visit, const json_t *refunds, enum task_end *end)
{
    const struct maitred_payment *payment = visit->payment;
    const json_t *own = NULL;
    bool stray = false;
    for (size_t i = 0; i < json_array_size (refunds); i++) {
        const json_t *refund = json_array_get (refunds, i);
        uint32_t number = step_of (visit, refunds, refund);
        if (number == payment->step->number && amount_minor_of (visit, refund) == payment->step->amount_minor)
            own = refund;
        else if (is_stray (payment, refund, number))
            stray = true;
    }
    *end = TASK_DONE;
    if (own == NULL && stray) /* it is then booked as a reversal, in place of this step */
        *end = payment_refuse (visit, "Stripe has made another refund meanwhile");
    else if (has_failed (own))
        *end = payment_refuse (visit, "the card's bank does not take the money back");
    else if (stripe_has_status (own, "succeeded"))
        *end = payment_report (visit, &(struct maitred_pay_report_request){.result = MAITRED_PAY_RESULT_DONE});
    else
        visit->waits = own != NULL;
    return own != NULL || stray;
}

/* False: the refund has to be requested. */
static bool find_refund (struct payment_visit *visit, enum task_end *end)
{
    json_t *refunds;
    bool found = true;
    enum stripe_result result = read_all (visit, "refunds", &refunds);
    if (result == STRIPE_OK)
        found = conclude (visit, refunds, end);
    else
        *end = payment_fail (visit, result);
    json_decref (refunds);
    return found;
}

enum task_end payment_refund (struct payment_visit *visit)
{
    const struct maitred_payment *payment = visit->payment;
    struct stripe_form form = {0};
    enum task_end end = TASK_DONE;
    uint64_t amount;
    char key[64];
    if (!stripe_amount (payment->currency, payment->step->amount_minor, &amount))
        return payment_refuse (visit, stripe_amount_rule (payment->currency));
    if (find_refund (visit, &end))
        return end;
    if (visit->read_only) {
        visit->waits = true;
        return TASK_DONE;
    }
    stripe_form_add (&form, "payment_intent", payment->reference);
    stripe_form_add_number (&form, "amount", amount);
    stripe_form_add (&form, "metadata[payment]", visit->id);
    stripe_form_add_number (&form, "metadata[step]", payment->step->number);
    snprintf (key, sizeof key, "%s-%u-0", visit->id, payment->step->number); /* as release 0.1.0 made it */
    struct stripe_request request = {.collection = "refunds", .form = &form, .key = key};
    enum stripe_result result = stripe_send (&visit->stripe, &request, NULL);
    if (result == STRIPE_OK && find_refund (visit, &end))
        return end;
    if (result != STRIPE_OK && result != STRIPE_UNDECIDED && result != STRIPE_KEY_USED)
        return payment_fail (visit, result);
    /* Stripe may still make this refund. If it does not, it forgets the key after a day, and a round's request succeeds. */
    visit->waits = true;
    run_say (visit->stripe.run, "Stripe has not decided the refund");
    if (visit->attempts < UNDECIDED_ATTEMPTS)
        return TASK_AGAIN;
    worker_say ("payment %s: Stripe has not decided its refund; waiting", visit->id);
    return TASK_DONE;
}

/* ---- reversals */

/* An inquiry moves no money. A dispute's balance transactions are in the account's currency, so only their signs count. */
static bool has_withdrawn_funds (const json_t *dispute)
{
    const json_t *transactions = json_object_get (dispute, "balance_transactions");
    int withdrawals = 0;
    for (size_t i = 0; i < json_array_size (transactions); i++) {
        json_int_t amount = json_integer_value (json_object_get (json_array_get (transactions, i), "amount"));
        withdrawals += (amount < 0) - (amount > 0);
    }
    return withdrawals > 0;
}

/* `lost`: the refund names a step that the payment does not have, as after a restore. */
static enum task_end report_reversal (
    struct payment_visit *visit, const json_t *object, enum maitred_reversal_kind kind, bool returned, bool lost)
{
    struct run *run = visit->stripe.run;
    struct maitred_pay_reconcile_request request = {.payment = visit->payment->payment,
        .version = visit->payment->version,
        .kind = kind,
        .reference = stripe_text (object, "id"),
        .amount_minor = amount_minor_of (visit, object),
        .has_returned = returned,
        .returned = returned,
        .has_lost = lost,
        .lost = lost};
    enum maitre_status status = maitred_pay_reconcile (run->client, &request, NULL, NULL);
    if (lost && (status == MAITRE_UNIMPLEMENTED || status == MAITRE_INVALID_ARGUMENT)) { /* before cluster version 4 */
        request.has_lost = request.lost = false;
        status = maitred_pay_reconcile (run->client, &request, NULL, NULL);
    }
    if (status == MAITRE_OK || status == MAITRE_ABORTED) /* whatever changed the payment causes another visit */
        return TASK_DONE;
    (void) payment_retry (run);
    bool lasting =
        status == MAITRE_INVALID_ARGUMENT || strcmp (maitre_error (run->client)->reason, "TOO_MANY_REVERSALS") == 0;
    return lasting ? TASK_DEAD : TASK_AGAIN;
}

/* Reports the object if its money has come back (`returned`), or else if it has left, and the books do not say so yet. */
static bool report_difference (
    struct payment_visit *visit, const json_t *refunds, const json_t *object, bool returned, enum task_end *end)
{
    const struct maitred_payment *payment = visit->payment;
    const struct maitred_pay_reversal *reversal = find_reversal (payment, object);
    bool is_refund = strcmp (stripe_text (object, "object"), "refund") == 0;
    uint32_t number = is_refund ? step_of (visit, refunds, object) : 0;
    bool as_step = is_booked (payment, number);
    bool booked = as_step || (reversal != NULL && !reversal->has_returned_ms);
    bool withdrawn = is_refund ? !has_failed (object) : has_withdrawn_funds (object);
    if (withdrawn == booked || withdrawn == returned || is_forgotten (payment, number))
        return false;
    struct maitred_pay_report_request failed = {
        .step = number, .result = MAITRED_PAY_RESULT_REFUSED, .problem = "the card's bank has sent the money back"};
    enum maitred_reversal_kind kind = is_refund ? MAITRED_REVERSAL_KIND_REFUND : MAITRED_REVERSAL_KIND_DISPUTE;
    *end = as_step ? payment_report (visit, &failed) : report_reversal (visit, object, kind, returned, number > 0);
    return true;
}

enum task_end payment_reconcile (struct payment_visit *visit)
{
    json_t *lists[2] = {NULL, NULL};
    enum stripe_result result = read_all (visit, "refunds", &lists[0]);
    if (result == STRIPE_OK)
        result = read_all (visit, "disputes", &lists[1]);
    enum task_end end = result == STRIPE_OK ? TASK_DONE : stripe_is_final (result) ? TASK_DEAD : TASK_AGAIN;
    bool over = result != STRIPE_OK;
    visit->waits = visit->payment->step != NULL; /* a stuck refund is often settled in the dashboard */
    /* What has come back goes first, because a payment cannot lose more than is left of it. */
    for (int pass = 0; pass < 2; pass++)
        for (size_t list = 0; list < 2; list++)
            for (size_t i = 0; i < json_array_size (lists[list]) && !over; i++)
                over = report_difference (visit, lists[0], json_array_get (lists[list], i), pass == 0, &end);
    json_decref (lists[0]);
    json_decref (lists[1]);
    return end;
}
