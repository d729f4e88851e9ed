/* Authorising, capturing and voiding.
 *
 * The payment's reference is the id of its Checkout Session until the customer has paid, and then that of the PaymentIntent.
 * Payments that release 0.1.0 began have a PaymentIntent from the start.
 */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/payments.h"
#include "schemas/formats/money.h"
#include "schemas/runtime/reference.h"

#define PAGE_S 3600     /* how long a payment page stays open */
#define PAGE_S_MIN 2100 /* Stripe demands 30 minutes; the rest allows for a wrong clock */
#define DAY_MS 86400000 /* after which the cluster gives up on a customer */
#define OPEN_ATTEMPTS 5 /* a payment whose page cannot be opened is declined after so many attempts ... */
#define OPEN_MS 60000   /* ... and this time, because the customer cannot pay in another way meanwhile */
#define NO_SITE_URL "https://stripe.com/" /* Stripe demands a return address */

/* Sends a request that cannot take effect twice, so that a failure which its key keeps may be left behind. */
static enum stripe_result post (struct payment_visit *visit, struct stripe_request request, json_t **object)
{
    char key[96];
    const char *action = request.action != NULL ? request.action : "open";
    request.key = key;
    snprintf (key, sizeof key, "%s-%u-%s", visit->id, visit->payment->step->number, action);
    enum stripe_result result = stripe_send (&visit->stripe, &request, object);
    if (visit->attempts == 0 || (result != STRIPE_UNDECIDED && result != STRIPE_KEY_USED && result != STRIPE_REFUSED))
        return result;
    snprintf (key, sizeof key, "%s-%u-%s-%u", visit->id, visit->payment->step->number, action, visit->attempts);
    return stripe_send (&visit->stripe, &request, object);
}

/* ---- the payment page */

struct page {
    char title[200], return_url[1300];
};

/* A part of a booking is shown as its whole. */
static bool find_booking (struct run *run, const struct maitred_payment *payment, struct maitre_id *booking)
{
    struct maitred_reserve_get_request request = {.reservation = payment->about};
    struct maitred_reserve_get_reply *reply = NULL;
    *booking = payment->about;
    if (payment->kind != MAITRED_BILL_KIND_RESERVATION)
        return true;
    if (maitred_reserve_get (run->client, &request, NULL, &reply) != MAITRE_OK)
        return false;
    if (!maitre_id_is_zero (&reply->reservation.whole))
        *booking = reply->reservation.whole;
    free (reply);
    return true;
}

static bool describe_page (struct run *run, const struct maitred_payment *payment, struct page *page)
{
    const char *site = run->worker->options.site;
    char path[64] = "/wallet";
    snprintf (page->title, sizeof page->title, "Wallet top-up");
    if (payment->kind != MAITRED_BILL_KIND_WALLET) {
        struct maitred_catalog_get_request request = {.id = payment->provider};
        struct maitred_catalog_get_reply *reply = NULL;
        struct maitre_id booking;
        struct id id;
        char digits[MAITRE_ID_TEXT_SIZE], reference[REFERENCE_LEN + 1];
        if (!find_booking (run, payment, &booking) ||
            maitred_catalog_get (run->client, &request, NULL, &reply) != MAITRE_OK)
            return false;
        memcpy (id.b, booking.b, sizeof id.b);
        reference_write (&id, reference);
        maitre_id_format (&booking, digits);
        snprintf (
            path, sizeof path, "/%s/%s", payment->kind == MAITRED_BILL_KIND_ORDER ? "orders" : "bookings", digits);
        snprintf (page->title, sizeof page->title, "%s (%s)", reply->provider != NULL ? reply->provider->name : "",
            reference);
        free (reply);
    }
    const char *url = payment->return_url != NULL ? payment->return_url : path;
    if (url[0] == '/' && site == NULL)
        url = NO_SITE_URL;
    snprintf (page->return_url, sizeof page->return_url, "%s%s", url[0] == '/' ? site : "", url);
    return true;
}

static void fill_session (
    const struct payment_visit *visit, const struct page *page, uint64_t amount, struct stripe_form *form)
{
    const struct maitred_payment *payment = visit->payment;
    uint64_t now_s = wall_ms () / 1000, expires_s = payment->created_ms / 1000 + PAGE_S;
    char currency[4] = "";
    for (size_t i = 0; i < 3; i++)
        currency[i] = (char) tolower ((unsigned char) payment->currency[i]);
    stripe_form_add (form, "mode", "payment");
    stripe_form_add (form, "success_url", page->return_url);
    stripe_form_add (form, "cancel_url", page->return_url);
    stripe_form_add (form, "client_reference_id", visit->id);
    stripe_form_add_number (form, "expires_at", expires_s >= now_s + PAGE_S_MIN ? expires_s : now_s + PAGE_S);
    stripe_form_add (form, "allowed_payment_method_types[0]", "card");
    stripe_form_add (form, "adaptive_pricing[enabled]", "false"); /* the books have one currency for a payment */
    stripe_form_add (form, "managed_payments[enabled]", "false"); /* some accounts have it on by default */
    stripe_form_add (form, "line_items[0][quantity]", "1");
    stripe_form_add (form, "line_items[0][price_data][currency]", currency);
    stripe_form_add_number (form, "line_items[0][price_data][unit_amount]", amount);
    stripe_form_add (form, "line_items[0][price_data][product_data][name]", page->title);
    stripe_form_add (form, "payment_intent_data[capture_method]", "manual");
    stripe_form_add (form, "payment_intent_data[description]", page->title);
    stripe_form_add (form, "payment_intent_data[metadata][payment]", visit->id);
    if (payment->kind == MAITRED_BILL_KIND_WALLET)
        return;
    char id[MAITRE_ID_TEXT_SIZE]; /* for payments_lost.c */
    maitre_id_format (&payment->about, id);
    stripe_form_add (form, "payment_intent_data[metadata][about]", id);
    maitre_id_format (&payment->provider, id);
    stripe_form_add (form, "payment_intent_data[metadata][provider]", id);
}

static enum task_end report_page (struct payment_visit *visit, const char *reference, const char *url)
{
    struct maitred_pay_report_request report = {.result = MAITRED_PAY_RESULT_ACTION,
        .reference = reference,
        .action_url = url,
        .has_again_ms = true,
        .again_ms = visit->stripe.run->worker->options.round_ms};
    return payment_report (visit, &report);
}

/* Nobody can pay on a page that was not reported, so a second one does no harm, and neither does giving up. */
static enum task_end open_page (struct payment_visit *visit)
{
    const struct maitred_payment *payment = visit->payment;
    struct run *run = visit->stripe.run;
    struct stripe_form form = {0};
    struct page page;
    json_t *session = NULL;
    uint64_t amount;
    if (!stripe_amount (payment->currency, payment->amount_minor, &amount))
        return payment_refuse (visit, stripe_amount_rule (payment->currency));
    if (!describe_page (run, payment, &page))
        return payment_retry (run);
    fill_session (visit, &page, amount, &form);
    enum stripe_result result = STRIPE_RETRY;
    if (payment_events_follow (run, visit->stripe.account))
        result = post (visit, (struct stripe_request){.collection = "checkout/sessions", .form = &form}, &session);
    if (result != STRIPE_OK) {
        bool overdue = visit->attempts >= OPEN_ATTEMPTS && wall_ms () > payment->created_ms + OPEN_MS;
        if (!overdue && result != STRIPE_BAD_KEY && result != STRIPE_FORBIDDEN)
            return payment_fail (visit, result);
        payment_probe_request (run->worker);
        return payment_refuse (visit, run->error);
    }
    const char *id = stripe_text (session, "id"), *url = stripe_text (session, "url");
    visit->waits = *id != '\0' && strncmp (url, "http", 4) == 0;
    enum task_end end =
        visit->waits ? report_page (visit, id, url) : payment_refuse (visit, "Stripe has opened no payment page");
    json_decref (session);
    return end;
}

/* Closing a page that does not exist needs the same permission as opening one. */
bool payment_pages_work (struct run *run)
{
    char key[32];
    snprintf (key, sizeof key, "probe-%llu", (unsigned long long) wall_ms ());
    const struct stripe_request request = {
        .collection = "checkout/sessions", .id = "cs_probe", .action = "expire", .key = key};
    enum stripe_result result = stripe_send (&(struct stripe){run, NULL}, &request, NULL);
    return result == STRIPE_REFUSED || result == STRIPE_OK;
}

/* ---- what Stripe has */

struct checkout {
    json_t *root;                   /* to release */
    const json_t *session, *intent; /* either may be NULL */
};

static enum stripe_result read_checkout (struct payment_visit *visit, struct checkout *checkout)
{
    const char *reference = visit->payment->reference;
    bool is_session = strncmp (reference, "cs_", 3) == 0;
    struct stripe_form form = {0};
    stripe_form_add (&form, "expand[0]", is_session ? "payment_intent.latest_charge" : "latest_charge");
    struct stripe_request request = {
        .collection = is_session ? "checkout/sessions" : "payment_intents", .id = reference, .form = &form};
    enum stripe_result result = stripe_send (&visit->stripe, &request, &checkout->root);
    checkout->session = is_session ? checkout->root : NULL;
    checkout->intent = is_session ? json_object_get (checkout->root, "payment_intent") : checkout->root;
    return result;
}

static bool has_ended (const struct checkout *checkout)
{
    return stripe_has_status (checkout->session, "expired") ||
           (stripe_has_status (checkout->intent, "canceled") && !stripe_has_status (checkout->session, "open"));
}

static enum task_end report_done (struct payment_visit *visit, const json_t *intent)
{
    const json_t *details = json_object_get (json_object_get (intent, "latest_charge"), "payment_method_details");
    uint64_t ends_s = stripe_number (json_object_get (details, "card"), "capture_before");
    struct maitred_pay_report_request report = {.result = MAITRED_PAY_RESULT_DONE,
        .reference = json_string_value (json_object_get (intent, "id")),
        .has_ends_ms = ends_s > 0,
        .ends_ms = ends_s * 1000};
    return payment_report (visit, &report);
}

/* ---- the steps */

enum task_end payment_authorize (struct payment_visit *visit)
{
    const struct maitred_payment *payment = visit->payment;
    struct checkout checkout;
    if (payment->reference == NULL)
        return visit->read_only ? TASK_DONE : open_page (visit);
    enum stripe_result result = read_checkout (visit, &checkout);
    if (result != STRIPE_OK)
        return payment_fail (visit, result);
    enum task_end end = TASK_DONE;
    if (stripe_has_status (checkout.intent, "requires_capture") || stripe_has_status (checkout.intent, "succeeded"))
        end = report_done (visit, checkout.intent);
    else if (has_ended (&checkout))
        end = payment_refuse (visit, "the payment was not completed in time");
    else if (payment->state == MAITRED_PAY_STATE_CREATED || wall_ms () > payment->created_ms + DAY_MS + OPEN_MS)
        end = report_page (visit, payment->reference, payment->action_url);
    else
        visit->waits = true;
    json_decref (checkout.root);
    return end;
}

/* Booking it can start a refund, so it waits for the desk. */
static enum task_end report_other_capture (struct payment_visit *visit, const json_t *intent, uint64_t captured_minor)
{
    struct maitred_pay_report_request report = {.result = MAITRED_PAY_RESULT_REFUSED,
        .reference = stripe_text (intent, "id"),
        .captured_minor = captured_minor};
    char problem[WORKER_ERROR_SIZE], amount[MONEY_TEXT_SIZE];
    snprintf (problem, sizeof problem, "%s was captured at Stripe; try again to enter that and refund what is not owed",
        money_show (captured_minor, visit->payment->currency, amount));
    report.problem = problem;
    if (!payment_is_retry (visit->payment))
        return payment_refuse (visit, problem);
    enum task_end end = payment_report (visit, &report);
    bool awaits_upgrade = end != TASK_DONE && maitre_error (visit->stripe.run->client)->status == MAITRE_UNIMPLEMENTED;
    return awaits_upgrade ? payment_refuse (visit, problem) : end;
}

/* Reports the capture or void if Stripe's objects decide it. False: they do not. */
static bool conclude (struct payment_visit *visit, const struct checkout *checkout, enum task_end *end)
{
    const struct maitred_payment *payment = visit->payment;
    bool captures = payment->step->kind == MAITRED_PAY_STEP_KIND_CAPTURE;
    bool captured = stripe_has_status (checkout->intent, "succeeded");
    uint64_t received = stripe_amount_minor (payment->currency, stripe_number (checkout->intent, "amount_received"));
    if (!captured && !has_ended (checkout))
        return false;
    if (!captured && captures)
        *end = payment_refuse (visit, "the authorisation has ended");
    else if (captured && (!captures || received != payment->step->amount_minor))
        *end = report_other_capture (visit, checkout->intent, received);
    else
        *end = report_done (visit, checkout->intent);
    return true;
}

/* Reads, sends the request, and reads again: an answer may be a stored one. `capture` is NULL for a void. */
static enum task_end finish (struct payment_visit *visit, const struct stripe_form *capture)
{
    enum stripe_result sent = STRIPE_OK;
    const char *last_action = "";
    for (unsigned requests = 0;; requests++) {
        struct checkout checkout;
        enum task_end end = TASK_DONE;
        enum stripe_result result = read_checkout (visit, &checkout);
        if (result != STRIPE_OK)
            return payment_fail (visit, result);
        /* If the customer pays just before the session expires, the intent has to be cancelled instead. */
        bool expires = capture == NULL && stripe_has_status (checkout.session, "open");
        struct stripe_request request = {.collection = expires ? "checkout/sessions" : "payment_intents",
            .id = stripe_text (expires ? checkout.session : checkout.intent, "id"),
            .action = expires           ? "expire"
                      : capture != NULL ? "capture"
                                        : "cancel",
            .form = capture};
        bool over = conclude (visit, &checkout, &end) || visit->read_only;
        bool busy = stripe_has_status (checkout.intent, "processing") || *request.id == '\0';
        bool repeats = requests == 2 || strcmp (request.action, last_action) == 0;
        if (!over && !busy && !repeats)
            sent = post (visit, request, NULL);
        json_decref (checkout.root);
        if (over)
            return end;
        if (repeats && !busy && sent != STRIPE_OK)
            return expires ? TASK_AGAIN : payment_fail (visit, sent);
        if (repeats || busy) {
            run_say (visit->stripe.run, "Stripe is still processing the payment");
            return TASK_AGAIN;
        }
        last_action = request.action;
    }
}

enum task_end payment_capture (struct payment_visit *visit)
{
    struct stripe_form form = {0};
    uint64_t amount;
    if (!stripe_amount (visit->payment->currency, visit->payment->step->amount_minor, &amount))
        return payment_refuse (visit, stripe_amount_rule (visit->payment->currency));
    stripe_form_add_number (&form, "amount_to_capture", amount);
    return finish (visit, &form);
}

enum task_end payment_void (struct payment_visit *visit)
{
    return finish (visit, NULL);
}

enum task_end payment_check_authorisation (struct payment_visit *visit)
{
    struct run *run = visit->stripe.run;
    struct checkout checkout;
    enum stripe_result result = read_checkout (visit, &checkout);
    if (result != STRIPE_OK)
        return stripe_is_final (result) ? TASK_DEAD : TASK_AGAIN;
    bool ended = has_ended (&checkout);
    json_decref (checkout.root);
    struct maitred_pay_cancel_request request = {.payment = visit->payment->payment};
    return !ended || maitred_pay_cancel (run->client, &request, NULL, NULL) == MAITRE_OK ? TASK_DONE
                                                                                         : payment_retry (run);
}
