/* Payments by card, at a processor that speaks as Stripe's PaymentIntents do. The cluster says which step is next (node/services/billing);
 * here it is done, and reported.
 *
 * Every call bears a key made of payment and step, so a worker that was killed, or two at once, do it once. What the processor says of the
 * thing itself counts, never only the answer to a call: it may have been lost, or be a stored failure. So each step looks first.
 */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/payments.h"

#define TIMEOUT_MS 15000
#define LOOK_AGAIN_MS 5000 /* at what a customer has done */
#define DAY_MS 86400000
#define URL_SIZE 700
#define FORM_SIZE 600
#define KEYS_MAX 12 /* of one step */

bool payments_are_on (const struct worker_options *options)
{
    return options->payments != NULL;
}

void payment_hear (struct heard *heard)
{
    const struct maitred_feed_event *event = heard->event;
    if (event->kind != MAITRED_FEED_KIND_PAYMENT || event->payment_state == MAITRED_PAY_STATE_VOIDED ||
        event->payment_state == MAITRED_PAY_STATE_DECLINED)
        return;
    struct maitred_task task = {.kind = MAITRED_TASK_KIND_PAYMENT,
        .provider = event->providers_count > 0 ? event->providers[0] : event->entity,
        .about = event->entity};
    heard->add (heard, &task);
}

struct step {
    struct run *run;
    const struct maitred_payment *payment;
    char payment_id[MAITRE_ID_TEXT_SIZE];
    struct maitred_pay_report_request report; /* result 0: nothing is known, and nothing is said */
    char reference[200], url[2000], problem[200];
};

/* ---- calls */

json_t *processor_ask (struct run *run, const char *path, const char *form, const char *key, long *code)
{
    const struct worker_options *options = &run->worker->options;
    struct http_answer *answer = malloc (sizeof *answer);
    char url[URL_SIZE], login[300], once[80];
    snprintf (url, sizeof url, "%s/v1/%s", options->payments, path);
    snprintf (login, sizeof login, "Authorization: Bearer %s", options->payments_key);
    snprintf (once, sizeof once, "Idempotency-Key: %s", key);
    const char *headers[] = {login, form != NULL ? once : NULL, NULL};
    struct http_request request = {.url = url, .body = form, .headers = headers, .timeout_ms = TIMEOUT_MS};
    json_t *root = NULL;
    *code = 0;
    if (answer != NULL && http_send (run, &request, answer)) {
        *code = answer->code;
        root = json_loadb (answer->body, answer->len, 0, NULL);
    }
    free (answer);
    const char *why = json_string_value (json_object_get (json_object_get (root, "error"), "message"));
    if (*code != 0 && *code != 200)
        run_say (run, "the processor answers %ld: %.120s", *code, why != NULL ? why : "");
    return root;
}

/* The same for what changes something. A processor keeps a failure of its own under the key, and says it again for ever: whoever has heard
 * so many takes the next key. Each run begins with the first, so a lost answer is found under the key that it belongs to. */
static json_t *change (struct step *step, const char *path, const char *form, unsigned failures, long *code)
{
    char key[80];
    snprintf (key, sizeof key, "%s-%u-%u", step->payment_id, step->payment->step->number, failures);
    return processor_ask (step->run, path, form, key, code);
}

static bool is_kept_failure (long code)
{
    return code >= 500;
}

/* True for an answer that will be the same tomorrow: the card, the amount. Not for a wrong key, or too many calls. */
static bool is_refusal (long code)
{
    return code == 400 || code == 402 || code == 422;
}

/* ---- what the processor says of a payment */

static void refuse (struct step *step, const char *why)
{
    step->report.result = MAITRED_PAY_RESULT_REFUSED;
    snprintf (step->problem, sizeof step->problem, "%s", why);
    step->report.problem = step->problem;
}

static void read_authorisation (struct step *step, const json_t *intent)
{
    const char *status = json_string_value (json_object_get (intent, "status"));
    const char *id = json_string_value (json_object_get (intent, "id"));
    const json_t *redirect = json_object_get (json_object_get (intent, "next_action"), "redirect_to_url");
    const char *url = json_string_value (json_object_get (redirect, "url"));
    json_int_t ends = json_integer_value (json_object_get (intent, "capture_before"));
    if (status == NULL || id == NULL)
        return;
    snprintf (step->reference, sizeof step->reference, "%s", id);
    step->report.reference = step->reference;
    if (strcmp (status, "requires_capture") == 0) {
        step->report.result = MAITRED_PAY_RESULT_DONE;
        step->report.has_ends_ms = ends > 0;
        step->report.ends_ms = (uint64_t) ends * 1000;
    } else if (strcmp (status, "canceled") == 0) {
        refuse (step, "the processor has ended this payment");
    } else if (strncmp (status, "requires_", 9) == 0) {
        step->report.result = MAITRED_PAY_RESULT_ACTION;
        step->report.has_again_ms = true;
        step->report.again_ms = LOOK_AGAIN_MS;
        snprintf (step->url, sizeof step->url, "%s", url != NULL ? url : "");
        step->report.action_url = url != NULL ? step->url : NULL;
    }
}

static json_t *look (struct step *step)
{
    char path[300];
    long code;
    snprintf (path, sizeof path, "payment_intents/%s", step->payment->reference);
    json_t *intent = processor_ask (step->run, path, NULL, "", &code);
    if (code == 200)
        return intent;
    json_decref (intent);
    return NULL;
}

bool processor_says (const json_t *thing, const char *status)
{
    const char *now = json_string_value (json_object_get (thing, "status"));
    return now != NULL && strcmp (now, status) == 0;
}

/* ---- the steps */

static void authorize (struct step *step)
{
    const struct maitred_payment *payment = step->payment;
    char form[FORM_SIZE], currency[4] = "";
    long code = 200;
    bool known = payment->reference != NULL && payment->reference[0] != '\0';
    json_t *intent = known ? look (step) : NULL;
    if (!known) {
        for (int i = 0; i < 3; i++)
            currency[i] = (char) tolower ((unsigned char) payment->currency[i]);
        snprintf (form, sizeof form, "amount=%llu&currency=%s&capture_method=manual&metadata[payment]=%s",
            (unsigned long long) payment->amount_minor, currency, step->payment_id);
        code = 500;
        for (unsigned failures = 0; is_kept_failure (code) && failures < KEYS_MAX; failures++) {
            json_decref (intent);
            intent = change (step, "payment_intents", form, failures, &code);
        }
    }
    if (code == 200)
        read_authorisation (step, intent);
    else if (is_refusal (code))
        refuse (step, step->run->error);
    json_decref (intent);
}

/* False: nobody knows. */
static bool find_end (struct step *step, const char *wanted)
{
    bool captures = strcmp (wanted, "succeeded") == 0;
    json_t *intent = look (step);
    json_int_t received = json_integer_value (json_object_get (intent, "amount_received"));
    if (processor_says (intent, wanted) && captures && (uint64_t) received != step->payment->step->amount_minor)
        refuse (step, "the processor has captured another amount");
    else if (processor_says (intent, wanted))
        step->report.result = MAITRED_PAY_RESULT_DONE;
    else if (processor_says (intent, captures ? "canceled" : "succeeded"))
        refuse (step, captures ? "the authorisation has ended" : "the processor has captured it");
    json_decref (intent);
    return intent != NULL;
}

/* The refund of this step, if there is one. False: nobody knows. */
static bool find_refund (struct step *step, bool *there)
{
    char path[300], number[16];
    long code;
    size_t index;
    json_t *refund;
    snprintf (path, sizeof path, "refunds?limit=100&payment_intent=%s", step->payment->reference);
    snprintf (number, sizeof number, "%u", step->payment->step->number);
    json_t *list = processor_ask (step->run, path, NULL, "", &code);
    *there = false;
    json_array_foreach (json_object_get (list, "data"), index, refund)
    {
        const char *of = json_string_value (json_object_get (json_object_get (refund, "metadata"), "step"));
        if (of == NULL || strcmp (of, number) != 0)
            continue;
        *there = true;
        if (processor_says (refund, "succeeded"))
            step->report.result = MAITRED_PAY_RESULT_DONE;
        else if (processor_says (refund, "failed") || processor_says (refund, "canceled"))
            refuse (step, "the card's bank does not take the money back");
    }
    json_decref (list);
    return code == 200;
}

/* Changes what was authorised: the processor is asked what it has before, and after, until that is so. `wanted` NULL: a refund. */
static void finish (struct step *step, const char *path, const char *form, const char *wanted)
{
    long code = 0;
    bool asked = false;
    for (unsigned failures = 0; failures < KEYS_MAX; failures++) {
        bool there = false, known = wanted != NULL ? find_end (step, wanted) : find_refund (step, &there);
        if (!known || there || step->report.result != 0)
            return;
        if (asked && is_refusal (code))
            refuse (step, step->run->error);
        if (asked && !is_kept_failure (code))
            return;
        json_decref (change (step, path, form, failures, &code));
        asked = true;
    }
}

static void do_step (struct step *step)
{
    const struct maitred_pay_step *what = step->payment->step;
    unsigned long long amount_minor = what->amount_minor;
    char form[FORM_SIZE], path[300];
    switch (what->kind) {
    case MAITRED_PAY_STEP_KIND_AUTHORIZE:
        authorize (step);
        break;
    case MAITRED_PAY_STEP_KIND_CAPTURE:
        snprintf (path, sizeof path, "payment_intents/%s/capture", step->payment->reference);
        snprintf (form, sizeof form, "amount_to_capture=%llu", amount_minor);
        finish (step, path, form, "succeeded");
        break;
    case MAITRED_PAY_STEP_KIND_VOID:
        snprintf (path, sizeof path, "payment_intents/%s/cancel", step->payment->reference);
        finish (step, path, "", "canceled");
        break;
    case MAITRED_PAY_STEP_KIND_REFUND:
        snprintf (form, sizeof form, "payment_intent=%s&amount=%llu&metadata[payment]=%s&metadata[step]=%u",
            step->payment->reference, amount_minor, step->payment_id, what->number);
        finish (step, "refunds", form, NULL);
        break;
    }
}

/* ---- a task */

static enum task_end see_to (struct run *run, const struct maitred_payment *payment)
{
    struct step step = {.run = run, .payment = payment};
    uint64_t wall = wall_ms ();
    maitre_id_format (&payment->payment, step.payment_id);
    do_step (&step);
    if (step.report.result == 0)
        return TASK_AGAIN;
    /* Nothing new: the customer has not come back. After a day the cluster gives it up, and has to hear of it. */
    if (step.report.result == MAITRED_PAY_RESULT_ACTION && payment->state == MAITRED_PAY_STATE_ACTION_REQUIRED &&
        wall < payment->created_ms + DAY_MS) {
        run->later_ms = LOOK_AGAIN_MS;
        return TASK_LATER;
    }
    step.report.payment = payment->payment;
    step.report.step = payment->step->number;
    if (maitred_pay_report (run->client, &step.report, NULL, NULL) == MAITRE_OK)
        return TASK_DONE; /* what comes next is another event */
    run_say (run, "%s", maitre_error (run->client)->message);
    return TASK_AGAIN;
}

enum task_end payment_run (struct run *run, const struct maitred_task *task)
{
    struct maitred_pay_get_request request = {.payment = task->about};
    struct maitred_pay_get_reply *reply = NULL;
    if (maitre_id_is_zero (&task->about))
        return refunds_run (run);
    if (maitred_pay_get (run->client, &request, NULL, &reply) != MAITRE_OK) {
        run_say (run, "%s", maitre_error (run->client)->message);
        return TASK_AGAIN;
    }
    const struct maitred_payment *payment = &reply->payment;
    bool waits = payment->way == MAITRED_PAY_WAY_CARD && payment->step != NULL && payment->step->result == 0;
    enum task_end end = waits ? see_to (run, payment) : TASK_DONE;
    free (reply);
    return end;
}
