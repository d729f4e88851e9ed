/* Card payments at Stripe. The cluster says which step is next (node/services/billing); the worker does it and reports.
 *
 * Module: router/worker. A visit reads one payment from the cluster, then from Stripe, and reports at most one change. That
 * change is an event of the cluster's feed, which causes the next visit. Stripe's events cause visits, too.
 *
 * Invariants
 *   1. Only what Stripe says of the payment's own objects counts. An event is a hint and never a fact, because the owner of
 *      a connected account can create objects that name any payment.
 *   2. The refund of a step is only ever requested under one idempotency key.
 *   3. Any number of visits may run at once, on any worker, and any may be killed.
 */
#ifndef MAITRED_ROUTER_WORKER_PAYMENTS_H
#define MAITRED_ROUTER_WORKER_PAYMENTS_H

#include "router/worker/stripe.h"

struct payment_visit {
    struct stripe stripe;
    const struct maitred_payment *payment; /* its optional texts are NULL, not empty, when they are absent */
    char id[MAITRE_ID_TEXT_SIZE];
    unsigned attempts; /* earlier ones of the same task that failed */
    bool read_only;    /* it changes nothing at Stripe */
    bool waits;        /* set by the visit: the step goes on when Stripe has an event */
};

/* ---- payments.c */

/* For an event of `account` (NULL: the key's own) that names the payment. */
enum task_end payment_refresh (struct run *run, const struct maitre_id *id, const char *account);

/* Fills in the payment, and the step unless the report names one. */
enum task_end payment_report (struct payment_visit *visit, struct maitred_pay_report_request *report);
enum task_end payment_refuse (struct payment_visit *visit, const char *problem);

/* Refuses the step if the failure is final, and otherwise has it tried again. */
enum task_end payment_fail (struct payment_visit *visit, enum stripe_result result);

/* Whether the desk has asked to try the refused step again. */
bool payment_is_retry (const struct maitred_payment *payment);

/* Sets run->error from the failed call to the cluster. */
enum task_end payment_retry (struct run *run);

/* ---- payments_checkout.c: the steps up to the capture */

/* Whether the key may open payment pages and Stripe serves them. It changes nothing. False: run->error says why not. */
bool payment_pages_work (struct run *run);
enum task_end payment_authorize (struct payment_visit *visit);
enum task_end payment_capture (struct payment_visit *visit);
enum task_end payment_void (struct payment_visit *visit);
/* Cancels an idle payment whose authorisation has ended at Stripe. */
enum task_end payment_check_authorisation (struct payment_visit *visit);

/* ---- payments_refunds.c: after the capture */

enum task_end payment_refund (struct payment_visit *visit);
/* Reports a refund or dispute about which the books differ from Stripe. */
enum task_end payment_reconcile (struct payment_visit *visit);

/* ---- payments_lost.c: after a restore */

/* For the object of an event that names the payment: reports money that Stripe has taken and the cluster does not know. */
enum task_end payment_find_lost (const struct stripe *stripe, const struct maitre_id *id, const json_t *object);
/* The task of a lost payment, which somebody has retried. */
enum task_end payment_refund_lost (struct run *run, const struct maitred_task *task);

/* ---- payments_events.c: Stripe's event lists, one for each account */

/* Makes sure that this worker and its successors read the account's events. False: run->error says why not. */
bool payment_events_follow (struct run *run, const char *account);

/* An account's events are read more often while one of its payments waits. */
void payment_events_expect (const struct payment_visit *visit);

/* Starts a probe: a task about itself that fails until Stripe answers again, and so makes the cluster's status warn. */
void payment_probe_request (const struct worker *worker);
enum task_end payment_probe_run (struct run *run, const struct maitred_task *task);

/* On the main thread: starts the reads that are due, and takes back their jobs. */
void payment_events_tick (struct worker *worker, uint64_t now);
void payment_events_reload (struct worker *worker);
enum task_end payment_events_run (struct run *run, const struct maitred_task *task);

#endif
