#include "router/worker/stripe.h"

#include <stdlib.h>
#include <string.h>

#define TIMEOUT_MS 15000
#define NUMBER_MAX 100000000000000 /* leaves room for a conversion to milliseconds or minor units */
#define PAGE_SIZE 25               /* ordinary objects of which so many fit an http_answer */
#define PAGE_SIZE_SMALL 2          /* the same for objects with the most metadata that Stripe allows */

/* ---- forms */

static void append (struct stripe_form *form, const char *text, bool encoded)
{
    static const char plain[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.";
    for (; *text != '\0' && !form->overflowed; text++) {
        size_t left = sizeof form->text - form->len;
        form->overflowed = left < sizeof "%00";
        if (form->overflowed)
            return;
        if (encoded && strchr (plain, *text) == NULL)
            form->len += (size_t) snprintf (form->text + form->len, left, "%%%02X", (unsigned char) *text);
        else
            form->text[form->len++] = *text;
        form->text[form->len] = '\0';
    }
}

void stripe_form_add (struct stripe_form *form, const char *name, const char *value)
{
    append (form, form->len > 0 ? "&" : "", false);
    append (form, name, true);
    append (form, "=", false);
    append (form, value, true);
}

void stripe_form_add_number (struct stripe_form *form, const char *name, uint64_t value)
{
    char digits[24];
    snprintf (digits, sizeof digits, "%llu", (unsigned long long) value);
    stripe_form_add (form, name, digits);
}

/* ---- requests */

static void make_url (const char *base, const struct stripe_request *request, struct stripe_form *url)
{
    append (url, base, false);
    append (url, url->len > 0 && url->text[url->len - 1] == '/' ? "v1/" : "/v1/", false);
    append (url, request->collection, false);
    const char *parts[] = {request->id, request->action};
    for (size_t i = 0; i < 2 && parts[i] != NULL; i++) {
        append (url, "/", false);
        append (url, parts[i], true);
    }
    if (request->key == NULL && request->form != NULL) {
        append (url, "?", false);
        append (url, request->form->text, false);
    }
}

static bool advises_retry (CURL *curl)
{
    struct curl_header *header = NULL;
    return curl_easy_header (curl, "Stripe-Should-Retry", 0, CURLH_HEADER, -1, &header) == CURLHE_OK &&
           strcmp (header->value, "true") == 0;
}

/* Customers read the text of a refusal, so Stripe's words about keys and accounts go only to the log. */
static enum stripe_result read_error (struct run *run, long code, const json_t *error)
{
    const char *message = stripe_text (error, "message");
    if (code == 401 || code == 403) {
        run_say (run, "%s", message);
        worker_say ("Stripe answers %ld: %s", code, run->error);
        run_say (run, code == 401 ? "Stripe does not accept the secret key"
                                  : "the secret key has no access to this Stripe account or operation");
    } else {
        run_say (run, "Stripe answers %ld: %.160s", code, message);
    }
    if (advises_retry (run->curl))
        return STRIPE_RETRY;
    if (code >= 500)
        return STRIPE_UNDECIDED;
    if (error == NULL || code == 409 || code == 429 || strcmp (stripe_text (error, "code"), "rate_limit") == 0)
        return STRIPE_RETRY;
    if (strcmp (stripe_text (error, "type"), "idempotency_error") == 0)
        return STRIPE_KEY_USED;
    if (code == 400 || code == 402 || code == 404)
        return STRIPE_REFUSED;
    return code == 401 ? STRIPE_BAD_KEY : code == 403 ? STRIPE_FORBIDDEN : STRIPE_RETRY;
}

/* *cut_off: the answer began and was not read to its end, perhaps because it is too long. */
static enum stripe_result send_request (
    const struct stripe *stripe, const struct stripe_request *request, json_t **object, bool *cut_off)
{
    struct run *run = stripe->run;
    struct stripe_form url = {0};
    char login[2100], account[128], key[128];
    const char *headers[5] = {login, "Stripe-Version: " STRIPE_VERSION};
    size_t count = 2;
    *object = NULL;
    *cut_off = false;
    make_url (run->worker->options.payments, request, &url);
    if (url.overflowed || (request->form != NULL && request->form->overflowed)) {
        run_say (run, "the request to Stripe is too long");
        return STRIPE_REFUSED;
    }
    snprintf (login, sizeof login, "Authorization: Bearer %s", run->worker->options.payments_key);
    if (stripe->account != NULL) {
        snprintf (account, sizeof account, "Stripe-Account: %s", stripe->account);
        headers[count++] = account;
    }
    struct http_request http = {.url = url.text, .headers = headers, .timeout_ms = TIMEOUT_MS};
    if (request->key != NULL) {
        snprintf (key, sizeof key, "Idempotency-Key: %s", request->key);
        headers[count] = key;
        http.body = request->form != NULL ? request->form->text : "";
    }
    struct http_answer *answer = calloc (1, sizeof *answer);
    if (answer == NULL) {
        run_say (run, "maitre-worker has no memory left");
        return STRIPE_RETRY;
    }
    enum stripe_result result = STRIPE_RETRY;
    if (http_send (run, &http, answer)) {
        json_t *root = json_loadb (answer->body, answer->len, 0, NULL);
        if (answer->code == 200 && *stripe_text (root, "object") != '\0') {
            *object = json_incref (root);
            result = STRIPE_OK;
        } else {
            result = read_error (run, answer->code, json_object_get (root, "error"));
        }
        json_decref (root);
    } else {
        *cut_off = answer->len > 0;
    }
    free (answer);
    return result;
}

enum stripe_result stripe_send (const struct stripe *stripe, const struct stripe_request *request, json_t **object)
{
    json_t *answer;
    bool cut_off;
    enum stripe_result result = send_request (stripe, request, &answer, &cut_off);
    if (object != NULL)
        *object = answer;
    else
        json_decref (answer);
    return result;
}

enum stripe_result stripe_list (const struct stripe *stripe, const char *collection, const struct stripe_form *filter,
    stripe_visit *visit, void *argument)
{
    char last[256] = "";
    for (unsigned limit = PAGE_SIZE; !stripe->run->worker->stopping;) {
        struct stripe_form form = *filter;
        json_t *page;
        bool cut_off;
        stripe_form_add_number (&form, "limit", limit);
        if (last[0] != '\0')
            stripe_form_add (&form, "starting_after", last);
        struct stripe_request request = {.collection = collection, .form = &form};
        enum stripe_result result = send_request (stripe, &request, &page, &cut_off);
        if (cut_off && limit > PAGE_SIZE_SMALL) {
            limit = PAGE_SIZE_SMALL;
            continue;
        }
        if (result != STRIPE_OK)
            return result;
        const json_t *data = json_object_get (page, "data");
        for (size_t i = 0; i < json_array_size (data); i++) {
            snprintf (last, sizeof last, "%s", stripe_text (json_array_get (data, i), "id"));
            visit (argument, json_array_get (data, i));
        }
        bool more = json_is_true (json_object_get (page, "has_more"));
        bool valid = json_is_array (data) && (!more || (json_array_size (data) > 0 && last[0] != '\0'));
        json_decref (page);
        if (!valid) {
            run_say (stripe->run, "Stripe's answer is not a list");
            return STRIPE_RETRY;
        }
        if (!more)
            return STRIPE_OK;
    }
    run_say (stripe->run, "the worker is stopping");
    return STRIPE_RETRY;
}

/* ---- objects */

const char *stripe_text (const json_t *object, const char *field)
{
    const char *text = json_string_value (json_object_get (object, field));
    return text != NULL ? text : "";
}

uint64_t stripe_number (const json_t *object, const char *field)
{
    json_int_t number = json_integer_value (json_object_get (object, field));
    return number > 0 && number <= NUMBER_MAX ? (uint64_t) number : 0;
}

bool stripe_has_status (const json_t *object, const char *status)
{
    return strcmp (stripe_text (object, "status"), status) == 0;
}

/* ---- amounts. ISK and UGX have no decimals in ISO 4217 and two at Stripe. With MGA it is the reverse. */

static bool has_extra_decimals (const char *currency)
{
    return strcmp (currency, "ISK") == 0 || strcmp (currency, "UGX") == 0;
}

static bool has_three_decimals (const char *currency)
{
    static const char *const currencies[] = {"BHD", "JOD", "KWD", "OMR", "TND"};
    for (size_t i = 0; i < sizeof currencies / sizeof *currencies; i++)
        if (strcmp (currency, currencies[i]) == 0)
            return true;
    return false;
}

const char *stripe_amount_rule (const char *currency)
{
    return has_three_decimals (currency) ? "Stripe takes only multiples of 0.010 in this currency; round the amount"
                                         : "Stripe takes only whole amounts in this currency";
}

bool stripe_amount (const char *currency, uint64_t amount_minor, uint64_t *amount)
{
    bool whole_only = strcmp (currency, "MGA") == 0;
    *amount = has_extra_decimals (currency) ? amount_minor * 100 : whole_only ? amount_minor / 100 : amount_minor;
    return amount_minor % (whole_only ? 100 : has_three_decimals (currency) ? 10 : 1) == 0;
}

uint64_t stripe_amount_minor (const char *currency, uint64_t amount)
{
    return has_extra_decimals (currency) ? amount / 100 : strcmp (currency, "MGA") == 0 ? amount * 100 : amount;
}
