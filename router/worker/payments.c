/* The task of a card payment: chooses what a visit does, and reports the result to the cluster. */
#include "router/worker/payments.h"

#include <stdlib.h>
#include <string.h>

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

/* ---- reports */

enum task_end payment_retry (struct run *run)
{
    run_say (run, "%s", maitre_error (run->client)->message);
    return TASK_AGAIN;
}

enum task_end payment_report (struct payment_visit *visit, struct maitred_pay_report_request *report)
{
    struct run *run = visit->stripe.run;
    report->payment = visit->payment->payment;
    if (report->step == 0)
        report->step = visit->payment->step->number;
    return maitred_pay_report (run->client, report, NULL, NULL) == MAITRE_OK ? TASK_DONE : payment_retry (run);
}

enum task_end payment_refuse (struct payment_visit *visit, const char *problem)
{
    struct maitred_pay_report_request report = {.result = MAITRED_PAY_RESULT_REFUSED, .problem = problem};
    return payment_report (visit, &report);
}

enum task_end payment_fail (struct payment_visit *visit, enum stripe_result result)
{
    return stripe_is_final (result) ? payment_refuse (visit, visit->stripe.run->error) : TASK_AGAIN;
}

/* ---- visits */

/* pay.Resolve ends a refused step and begins its retry at the same time. */
bool payment_is_retry (const struct maitred_payment *payment)
{
    const struct maitred_pay_step *last = payment->steps_count > 0 ? &payment->steps[payment->steps_count - 1] : NULL;
    return last != NULL && last->kind == payment->step->kind && last->result == MAITRED_PAY_RESULT_REFUSED &&
           last->due_ms == payment->step->since_ms;
}

static enum task_end proceed (struct payment_visit *visit)
{
    const struct maitred_payment *payment = visit->payment;
    const struct maitred_pay_step *step = payment->step;
    bool pending = step != NULL && step->result == 0;
    if (pending && step->kind == MAITRED_PAY_STEP_KIND_AUTHORIZE)
        return payment_authorize (visit);
    if (payment->reference == NULL) /* something other than this worker reported its authorisation */
        return pending ? payment_refuse (visit, "Stripe does not know this payment") : TASK_DONE;
    if (pending && step->kind == MAITRED_PAY_STEP_KIND_CAPTURE)
        return payment_capture (visit);
    if (pending)
        return step->kind == MAITRED_PAY_STEP_KIND_VOID ? payment_void (visit) : payment_refund (visit);
    if (payment->state == MAITRED_PAY_STATE_CAPTURED)
        return payment_reconcile (visit);
    if (payment->state == MAITRED_PAY_STATE_AUTHORIZED && step == NULL)
        return payment_check_authorisation (visit);
    return TASK_DONE;
}

static bool is_same_account (const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp (a, b) == 0;
}

/* A read-only visit names the account that it expects. */
static enum task_end visit_payment (struct payment_visit *visit, const struct maitre_id *id)
{
    struct run *run = visit->stripe.run;
    struct maitred_pay_get_request request = {.payment = *id};
    struct maitred_pay_get_reply *reply = NULL;
    enum maitre_status status = maitred_pay_get (run->client, &request, NULL, &reply);
    if (status != MAITRE_OK)
        return status == MAITRE_NOT_FOUND ? TASK_DONE : payment_retry (run);
    struct maitred_payment *payment = &reply->payment;
    const char **texts[] = {&payment->reference, &payment->action_url, &payment->return_url, &payment->card_account};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        *texts[i] = **texts[i] != '\0' ? *texts[i] : NULL;
    enum task_end end = TASK_DONE;
    if (payment->way == MAITRED_PAY_WAY_CARD &&
        (!visit->read_only || is_same_account (visit->stripe.account, payment->card_account))) {
        visit->payment = payment;
        visit->stripe.account = payment->card_account;
        maitre_id_format (id, visit->id);
        end = proceed (visit);
        if (end != TASK_AGAIN || visit->waits)
            payment_events_expect (visit);
    }
    free (reply);
    return end;
}

enum task_end payment_refresh (struct run *run, const struct maitre_id *id, const char *account)
{
    struct payment_visit visit = {.stripe = {run, account}, .read_only = true};
    return visit_payment (&visit, id);
}

enum task_end payment_run (struct run *run, const struct maitred_task *task)
{
    struct payment_visit visit = {.stripe = {run, NULL}, .attempts = task->attempts};
    if (maitre_id_is_zero (&task->about))
        return payment_events_run (run, task);
    if (task->data.len == 0 && maitre_id_equal (&task->about, &task->task))
        return payment_probe_run (run, task);
    return task->data.len > 0 ? payment_refund_lost (run, task) : visit_payment (&visit, &task->about);
}
