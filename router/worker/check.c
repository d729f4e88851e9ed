/* maitre-worker --check: tries each outside service that is configured, and changes nothing there or in the cluster. */
#include <string.h>

#include "router/worker/worker.h"

#define COLUMNS 80
#define INDENT 8

static void print_wrapped (const char *text)
{
    while (*text != '\0') {
        size_t len = strlen (text);
        if (len > COLUMNS - INDENT) {
            len = COLUMNS - INDENT;
            while (len > 0 && text[len] != ' ')
                len--;
            len = len > 0 ? len : strcspn (text, " ");
        }
        printf ("%*s%.*s\n", INDENT, "", (int) len, text);
        text += len + strspn (text + len, " ");
    }
}

/* Returns `good`. A URL may hold a login, which is not printed. */
static bool report (struct run *run, const char *what, const char *url, bool good)
{
    const char *host = strstr (url, "://"), *at = strrchr (url, '@');
    int scheme_len = at != NULL && host != NULL ? (int) (host + 3 - url) : 0;
    printf ("%-*s%s %.*s%s\n", INDENT, good ? "ok" : "FAILED", what, scheme_len, url, at != NULL ? at + 1 : url);
    print_wrapped (run->error);
    fflush (stdout);
    run->error[0] = '\0';
    return good;
}

/* The providers' own accounts are stored in the cluster, so they are tried only if one is configured. */
static bool check_payments (struct run *run)
{
    const struct worker_options *options = &run->worker->options;
    struct maitre_options cluster;
    struct maitre_error error;
    maitre_options_init (&cluster);
    cluster.cluster_file = options->cluster_file;
    cluster.endpoints = options->endpoints;
    cluster.token = options->token;
    bool connected = maitre_new (&cluster, &run->client, &error) == MAITRE_OK;
    bool good = report (run, "card processor", options->payments, payments_check (run));
    if (!connected) {
        run_say (run, "The providers' accounts were not tried: %s", error.message);
        print_wrapped (run->error);
        run->error[0] = '\0';
    }
    maitre_destroy (&run->client);
    return good;
}

int check_run (const struct worker *worker)
{
    const struct worker_options *options = &worker->options;
    struct run run = {.worker = worker, .curl = curl_easy_init ()};
    bool good = true;
    if (run.curl == NULL) {
        worker_say ("there is no memory");
        return 1;
    }
    if (options->mail != NULL) {
        bool sends = mail_check (&run);
        if (sends && options->site == NULL)
            run_say (&run, "Without --site, mails have no links and passwords cannot be reset by mail.");
        good = report (&run, "mail server", options->mail, sends);
    } else {
        printf ("%-*smail (no --mail)\n", INDENT, "off");
    }
    if (payments_are_on (options))
        good = check_payments (&run) && good;
    else
        printf ("%-*scard payments (no --payments)\n", INDENT, "off");
    for (size_t i = 0; i < options->services_count; i++) {
        const struct postcode_service *service = &options->services[i];
        good = report (&run, "postcode service", service->url, postcode_check (&run, service)) && good;
    }
    if (options->services_count == 0)
        printf ("%-*spostcode services (no --postcodes)\n", INDENT, "off");
    curl_easy_cleanup (run.curl);
    return good ? 0 : 1;
}
