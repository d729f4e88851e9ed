/* Payments that Stripe has and a restore has lost (node/services/billing/pay_calls/pay_lost.c). */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/payments.h"
#include "schemas/formats/money.h"
#include "schemas/generated/pay.h"
#include "schemas/runtime/reference.h"

static enum stripe_result read_intent (const struct stripe *stripe, const char *id, json_t **intent)
{
    struct stripe_form form = {0};
    stripe_form_add (&form, "expand[0]", "latest_charge");
    return stripe_send (
        stripe, &(struct stripe_request){.collection = "payment_intents", .id = id, .form = &form}, intent);
}

/* In Stripe's units; 0 if the customer has all of it back. */
static uint64_t amount_taken (const json_t *intent)
{
    if (stripe_has_status (intent, "requires_capture"))
        return stripe_number (intent, "amount_capturable");
    uint64_t received = stripe_number (intent, "amount_received");
    return stripe_number (json_object_get (intent, "latest_charge"), "amount_refunded") < received ? received : 0;
}

/* Zero if it has none. */
static struct maitre_id metadata_id (const json_t *intent, const char *name)
{
    struct maitre_id id;
    bool valid = maitre_id_parse (stripe_text (json_object_get (intent, "metadata"), name), &id) == MAITRE_OK;
    return valid ? id : (struct maitre_id){{0}};
}

/* After a call that has failed. A lasting refusal must not hold up the later events. */
static enum task_end end_of_call (struct run *run)
{
    switch (maitre_error (run->client)->status) {
    case MAITRE_NOT_FOUND:
    case MAITRE_ALREADY_EXISTS:
    case MAITRE_INVALID_ARGUMENT:
    case MAITRE_FAILED_PRECONDITION:
    case MAITRE_UNIMPLEMENTED: /* before cluster version 4 */
        return TASK_DONE;
    default:
        return strcmp (maitre_error (run->client)->reason, "TOO_MANY_PAYMENTS") == 0 ? TASK_DONE : payment_retry (run);
    }
}

/* ---- finding them */

/* Enters the payment if its booking is still waiting for that money, in that account. */
static enum task_end enter (
    struct run *run, const struct maitred_pay_report_request *report, const struct maitre_id *about)
{
    const struct maitred_lost_payment *lost = report->lost;
    struct maitred_pay_bill_request booking = {.about = *about};
    struct maitred_pay_get_card_account_request provider = {.provider = lost->provider};
    struct maitred_pay_create_request create = {
        .payment = report->payment, .about = *about, .way = MAITRED_PAY_WAY_CARD, .provider = lost->provider};
    struct maitred_pay_bill_reply *bills = NULL;
    struct maitred_card_account *account = NULL;
    if (maitre_id_is_zero (about) || maitre_id_is_zero (&lost->provider))
        return TASK_DONE;
    bool good = maitred_pay_bill (run->client, &booking, NULL, &bills) == MAITRE_OK &&
                maitred_pay_get_card_account (run->client, &provider, NULL, &account) == MAITRE_OK;
    if (good && bills->bill.open && bills->bill.due_minor >= lost->amount_minor &&
        strcmp (account->account, lost->card_account != NULL ? lost->card_account : "") == 0)
        good = maitred_pay_create (run->client, &create, NULL, NULL) == MAITRE_OK;
    free (account);
    free (bills);
    return good ? TASK_DONE : end_of_call (run);
}

static enum task_end report_lost (const struct stripe *stripe, const struct maitre_id *id, const json_t *intent)
{
    struct run *run = stripe->run;
    const struct maitre_id named = metadata_id (intent, "payment"), about = metadata_id (intent, "about");
    char currency[4] = "", amount[MONEY_TEXT_SIZE], booking[REFERENCE_LEN + 1] = "", problem[WORKER_ERROR_SIZE];
    const char *code = stripe_text (intent, "currency");
    if (!maitre_id_equal (&named, id) || amount_taken (intent) == 0 || strlen (code) != 3)
        return TASK_DONE;
    for (size_t i = 0; i < 3; i++)
        currency[i] = (char) toupper ((unsigned char) code[i]);
    struct maitred_lost_payment lost = {.reference = stripe_text (intent, "id"),
        .amount_minor = stripe_amount_minor (currency, amount_taken (intent)),
        .currency = currency,
        .provider = metadata_id (intent, "provider"),
        .card_account = stripe->account};
    if (!maitre_id_is_zero (&about)) {
        struct id booked;
        memcpy (booked.b, about.b, sizeof booked.b);
        reference_write (&booked, booking);
    }
    snprintf (problem, sizeof problem, "A restore lost this card payment of %s (%s%s, %.40s). Retrying it refunds it.",
        money_show (lost.amount_minor, currency, amount), *booking != '\0' ? "booking " : "top-up or unknown booking",
        booking, lost.reference);
    struct maitred_pay_report_request report = {
        .payment = *id, .step = 1, .result = MAITRED_PAY_RESULT_AGAIN, .problem = problem, .lost = &lost};
    if (maitred_pay_report (run->client, &report, NULL, NULL) != MAITRE_OK)
        return end_of_call (run);
    worker_say ("a restore lost the card payment %s of %s", lost.reference, amount);
    return enter (run, &report, &about);
}

/* A payment that was restored from before its page was opened may have got a second page. */
static bool has_other_page (const struct maitred_payment *payment, const json_t *session)
{
    return strcmp (payment->reference, stripe_text (session, "id")) != 0 &&
           strcmp (payment->reference, stripe_text (session, "payment_intent")) != 0;
}

enum task_end payment_find_lost (const struct stripe *stripe, const struct maitre_id *id, const json_t *object)
{
    struct run *run = stripe->run;
    const char *intent_id = stripe_text (object, "payment_intent");
    bool is_paid_page = stripe_has_status (object, "complete"), is_failed_refund = stripe_has_status (object, "failed");
    struct maitred_pay_get_request request = {.payment = *id};
    struct maitred_pay_get_reply *known = NULL;
    if (*intent_id == '\0' || (!is_paid_page && !is_failed_refund))
        return TASK_DONE;
    enum maitre_status status = maitred_pay_get (run->client, &request, NULL, &known);
    if (status != MAITRE_OK && status != MAITRE_NOT_FOUND)
        return payment_retry (run);
    bool is_lost = known == NULL || (is_paid_page && has_other_page (&known->payment, object));
    bool awaits_page = known != NULL && known->payment.state == MAITRED_PAY_STATE_CREATED;
    free (known);
    if (!is_lost)
        return TASK_DONE;
    if (awaits_page) { /* Stripe may answer with this very page again */
        run_say (run, "the page of a payment is still being opened");
        return TASK_AGAIN;
    }
    json_t *intent = NULL;
    enum stripe_result result = read_intent (stripe, intent_id, &intent);
    if (result != STRIPE_OK)
        return stripe_is_final (result) ? TASK_DONE : TASK_AGAIN;
    enum task_end end = report_lost (stripe, id, intent);
    json_decref (intent);
    return end;
}

/* ---- refunding them */

/* Stripe returns the whole rest only once, so each attempt can have a key of its own. */
static enum stripe_result return_money (const struct stripe *stripe, const json_t *intent)
{
    char key[MAITRE_ID_TEXT_SIZE];
    const struct maitre_id random = maitre_id_random (stripe->run->client);
    const char *id = stripe_text (intent, "id");
    struct stripe_form form = {0};
    maitre_id_format (&random, key);
    stripe_form_add (&form, "payment_intent", id);
    const struct stripe_request cancel = {.collection = "payment_intents", .id = id, .action = "cancel", .key = key};
    const struct stripe_request refund = {.collection = "refunds", .form = &form, .key = key};
    return stripe_send (stripe, stripe_has_status (intent, "requires_capture") ? &cancel : &refund, NULL);
}

enum task_end payment_refund_lost (struct run *run, const struct maitred_task *task)
{
    struct lost_payment lost;
    char reference[LOST_PAYMENT_ENCODED_MAX], account[LOST_PAYMENT_ENCODED_MAX];
    if (codec_decode (&lost_payment_type, bytes_of (task->data.data, task->data.len), CODEC_LENIENT, NULL, &lost,
            NULL) != STATUS_OK) {
        run_say (run, "this task describes no payment");
        return TASK_DEAD;
    }
    snprintf (reference, sizeof reference, "%.*s", (int) lost.reference.len, (const char *) lost.reference.data);
    if (lost.has_card_account)
        snprintf (account, sizeof account, "%.*s", (int) lost.card_account.len, (const char *) lost.card_account.data);
    const struct stripe stripe = {run, lost.has_card_account ? account : NULL};
    json_t *intent = NULL;
    enum stripe_result result = read_intent (&stripe, reference, &intent);
    if (result == STRIPE_OK && amount_taken (intent) > 0)
        result = return_money (&stripe, intent);
    json_decref (intent);
    if (result == STRIPE_OK)
        return TASK_DONE;
    char why[sizeof run->error];
    memcpy (why, run->error, sizeof why);
    run_say (run, "refund of the lost payment %s: %s", reference, why);
    return stripe_is_final (result) ? TASK_DEAD : TASK_AGAIN;
}
