/* The card payments' part of maitre-worker --check. It only reads. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/payments.h"

static bool check_account (struct run *run, const char *account)
{
    static const char *const collections[] = {"checkout/sessions", "payment_intents", "refunds", "disputes", "events"};
    struct stripe stripe = {run, account};
    struct stripe_form form = {0};
    json_t *details = NULL;
    stripe_form_add_number (&form, "limit", 1);
    for (size_t i = 0; i < sizeof collections / sizeof *collections; i++) {
        struct stripe_request request = {.collection = collections[i], .form = &form};
        if (stripe_send (&stripe, &request, NULL) != STRIPE_OK)
            return false;
    }
    /* A restricted key need not be allowed to read this, and a test key works before the account is activated. */
    (void) stripe_send (&stripe, &(struct stripe_request){.collection = "account"}, &details);
    bool disabled = json_is_false (json_object_get (details, "charges_enabled")) &&
                    strstr (run->worker->options.payments_key, "_test_") == NULL;
    json_decref (details);
    if (disabled)
        run_say (run, "the account cannot take payments yet; complete it in Stripe's dashboard");
    return !disabled;
}

static bool check_provider (struct run *run, const struct maitred_provider *provider, size_t *count)
{
    struct maitred_pay_get_card_account_request request = {.provider = provider->provider};
    struct maitred_card_account *reply = NULL;
    if (maitred_pay_get_card_account (run->client, &request, NULL, &reply) != MAITRE_OK) {
        (void) payment_retry (run);
        return strcmp (maitre_error (run->client)->reason, "UPGRADE_PENDING") == 0;
    }
    bool connected = reply->account[0] != '\0', good = !connected || check_account (run, reply->account);
    *count += connected;
    if (!good) {
        char why[WORKER_ERROR_SIZE];
        memcpy (why, run->error, sizeof why);
        run_say (run, "%s of %.50s: %s", reply->account, provider->name, why);
    }
    free (reply);
    return good;
}

static bool check_providers (struct run *run, size_t *count)
{
    struct maitred_catalog_list_request request = {.what = MAITRED_CATALOG_WHAT_PROVIDERS};
    struct maitred_catalog_list_reply *page = NULL;
    bool good = true;
    do {
        struct maitred_catalog_list_reply *next = NULL;
        good = maitred_catalog_list (run->client, &request, NULL, &next) == MAITRE_OK;
        free (page); /* the request pointed into it */
        page = next;
        if (!good) {
            (void) payment_retry (run);
            break;
        }
        for (size_t i = 0; i < page->providers_count && good; i++)
            good = check_provider (run, &page->providers[i], count);
        request.page_token = page->page_token;
    } while (good && request.page_token.len > 0);
    free (page);
    return good;
}

bool payments_check (struct run *run)
{
    const struct worker_options *options = &run->worker->options;
    size_t count = 0;
    if (!check_account (run, NULL) || !payment_pages_work (run) ||
        (run->client != NULL && !check_providers (run, &count)))
        return false;
    if (options->site == NULL)
        run_say (run, "customers cannot return from the payment page; give --site");
    else
        run_say (run, "the key works%s; connected accounts checked: %zu",
            strstr (options->payments_key, "_test_") != NULL ? " (test mode: no money moves)" : "", count);
    return options->site != NULL;
}
