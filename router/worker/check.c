/* maitre-worker --check: tries each outside service that is configured, and changes nothing there or in the cluster. */
#include <stdlib.h>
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
static bool check_payments (struct run *run, const struct maitre_error *cluster)
{
    bool good = report (run, "card processor", run->worker->options.payments, payments_check (run));
    if (run->client == NULL) {
        run_say (run, "The providers' accounts were not tried: %s", cluster->message);
        print_wrapped (run->error);
        run->error[0] = '\0';
    }
    return good;
}

/* The addresses that owners have entered, and how many of them the worker may not call. */
struct destinations {
    size_t count, refused;
    char example[100];
};

/* Only the host is kept, because a path may be a secret. */
static void add_destination (struct destinations *all, const struct allow *allow, const char *url)
{
    const char *host = strstr (url, "://");
    char origin[300];
    if (host == NULL)
        return;
    snprintf (origin, sizeof origin, "%s%.*s", strncmp (url, "http://", 7) == 0 ? "http" : "https",
        (int) (3 + strcspn (host + 3, "/?#")), host);
    all->count++;
    if (!allow_url (allow, origin) && all->refused++ == 0)
        snprintf (all->example, sizeof all->example, "%.99s", origin);
}

static bool list_hooks (struct run *run, struct destinations *all)
{
    struct maitred_list_hooks_reply *page = NULL;
    do {
        struct maitred_list_hooks_reply *before = page;
        struct maitred_list_hooks_request request = {
            .page_token = page != NULL ? page->page_token : (struct maitre_bytes){0}};
        enum maitre_status status = maitred_hook_list (run->client, &request, NULL, &page);
        free (before);
        if (status != MAITRE_OK)
            return false;
        for (size_t i = 0; i < page->hooks_count; i++)
            add_destination (all, &run->worker->options.allow, page->hooks[i].url);
    } while (page->page_token.len > 0);
    free (page);
    return true;
}

static bool list_calendars (struct run *run, struct destinations *all)
{
    struct maitred_calendar_list_reply *page = NULL;
    do {
        struct maitred_calendar_list_reply *before = page;
        struct maitred_calendar_list_request request = {
            .page_token = page != NULL ? page->page_token : (struct maitre_bytes){0}};
        enum maitre_status status = maitred_calendar_list (run->client, &request, NULL, &page);
        free (before);
        if (status != MAITRE_OK)
            return status == MAITRE_UNIMPLEMENTED; /* there are none before cluster version 3 */
        for (size_t i = 0; i < page->calendars_count; i++)
            add_destination (all, &run->worker->options.calendars, page->calendars[i].url);
    } while (page->page_token.len > 0);
    free (page);
    return true;
}

/* An owner's address is not the operator's fault, so this is no failure. Nothing is called. */
static void report_destinations (
    struct run *run, const char *what, const char *option, const struct allow *allow, const struct destinations *all)
{
    if (allow->count == 0)
        printf ("%-*s%s (no %s)\n", INDENT, "off", what, option);
    else
        printf ("%-*s%s (allowed hosts: %zu)\n", INDENT, all->refused > 0 ? "note" : "ok", what, allow->count);
    if (all->refused == 0)
        return;
    run_say (run, "%s does not allow %zu of the %zu addresses that owners have entered, such as %s", option,
        all->refused, all->count, all->example);
    print_wrapped (run->error);
    run->error[0] = '\0';
}

/* Only operators may list all webhooks, so that call also tries the key's role. */
static bool check_cluster (struct run *run, const struct maitre_error *cluster)
{
    const struct worker_options *options = &run->worker->options;
    struct destinations hooks = {0}, calendars = {0};
    bool good = true;
    if (options->token == NULL) {
        printf ("%-*scluster (no --key-file)\n", INDENT, "off");
    } else {
        good = run->client != NULL && list_hooks (run, &hooks) && list_calendars (run, &calendars);
        const struct maitre_error *error = run->client != NULL ? maitre_error (run->client) : cluster;
        if (!good)
            run_say (run, "%s",
                error->status == MAITRE_PERMISSION_DENIED ? "the key needs the role operator" : error->message);
        (void) report (run, "cluster", "and --key-file", good);
    }
    report_destinations (run, "webhooks", "--hooks", &options->allow, &hooks);
    report_destinations (run, "calendars", "--calendars", &options->calendars, &calendars);
    return good;
}

/* Leaves run->client NULL if no cluster is configured. */
static void open_cluster (struct run *run, struct maitre_error *error)
{
    const struct worker_options *options = &run->worker->options;
    struct maitre_options cluster;
    maitre_options_init (&cluster);
    cluster.cluster_file = options->cluster_file;
    cluster.endpoints = options->endpoints;
    cluster.token = options->token;
    if (maitre_new (&cluster, &run->client, error) != MAITRE_OK)
        run->client = NULL;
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
    struct maitre_error cluster = {0};
    open_cluster (&run, &cluster);
    if (options->mail != NULL) {
        bool sends = mail_check (&run);
        if (sends && options->site == NULL)
            run_say (&run, "Without --site, mails have no links and passwords cannot be reset by mail.");
        else if (sends)
            run_say (&run, "Some services refuse a sender only in a real mail, so make a test booking.");
        good = report (&run, "mail server", options->mail, sends);
    } else {
        printf ("%-*smail (no --mail)\n", INDENT, "off");
    }
    if (payments_are_on (options))
        good = check_payments (&run, &cluster) && good;
    else
        printf ("%-*scard payments (no --payments)\n", INDENT, "off");
    for (size_t i = 0; i < options->services_count; i++) {
        const struct postcode_service *service = &options->services[i];
        good = report (&run, "postcode service", service->url, postcode_check (&run, service)) && good;
    }
    if (options->services_count == 0)
        printf ("%-*spostcode services (no --postcodes)\n", INDENT, "off");
    good = check_cluster (&run, &cluster) && good;
    maitre_destroy (&run.client);
    curl_easy_cleanup (run.curl);
    return good ? 0 : 1;
}
