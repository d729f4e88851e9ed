/* POST /v1/providers/{id}/imports/{offers,reservations}[/preview], whose body is a spreadsheet.
 *
 * An import reads a large file and makes many calls, so it runs in a thread with a handle of its own. That thread
 * touches only its task and the exchange's body, which stays because a suspended exchange stays until it is answered.
 * A caller gets a thread only after the cluster has confirmed that they work for the provider.
 */
#include <locale.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "client/import/plan/import.h"
#include "router/gateway/api/api.h"
#include "schemas/generated/methods.h"

#define PREFIX "/v1/providers/"
#define TASKS_MAX 4
#define OUTSTANDING_MAX 256

struct import_task {
    struct work_step step; /* that answers; first, so that the step is the task */
    struct import_task *next;
    struct exchange *exchange;
    pthread_t thread;
    int ended_fd;
    atomic_bool stop, ended;

    struct maitre_options connection;
    struct import_options options; /* its texts are borrowed from the suspended request */
    char provider[ID_TEXT_LEN + 1];
    struct bytes file;
    const char *bad_parameter;

    struct import_result result;
    char *body; /* the report as text */
};

/* What follows "/v1/providers/{id}/imports/", or NULL. */
static const char *rest_of (const char *path)
{
    const char *slash = strncmp (path, PREFIX, strlen (PREFIX)) == 0 ? strchr (path + strlen (PREFIX), '/') : NULL;
    return slash != NULL && strncmp (slash, "/imports/", 9) == 0 ? slash + 9 : NULL;
}

bool imports_owns (const struct exchange *exchange)
{
    static const char *const routes[] = {"offers", "offers/preview", "reservations", "reservations/preview"};
    const char *rest = rest_of (exchange->path);
    for (size_t i = 0; rest != NULL && i < sizeof routes / sizeof *routes; i++)
        if (strcmp (rest, routes[i]) == 0)
            return true;
    return false;
}

bool imports_route (struct exchange *exchange)
{
    if (strcmp (exchange->verb, "POST") != 0) {
        route_refuse_verb (exchange, "POST");
        return false;
    }
    /* The call that checks the caller's rights. */
    exchange->method = method_by_number (METHOD_NUMBER_UNITS_LIST);
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++)
        if (web_routes[i].method == METHOD_NUMBER_UNITS_LIST)
            exchange->route = &web_routes[i];
    exchange->input = json_object ();
    return true;
}

static bool read_provider (const struct exchange *exchange, struct id *provider)
{
    const char *id = exchange->path + strlen (PREFIX);
    return id_parse (bytes_of (id, strcspn (id, "/")), provider) == STATUS_OK;
}

/* ---- the thread */

static void *run (void *user)
{
    struct import_task *task = user;
    struct maitre *client = NULL;
    locale_t utf8 = newlocale (LC_CTYPE_MASK, "C.UTF-8", (locale_t) 0);
    task->result = (struct import_result){.outcome = IMPORT_FAILED,
        .error = {.status = MAITRE_INTERNAL, .message = "the gateway's system lacks the locale C.UTF-8"}};
    if (utf8 != (locale_t) 0) {
        uselocale (utf8);
        if (maitre_new (&task->connection, &client, &task->result.error) == MAITRE_OK)
            import_run (client, task->file, &task->options, &task->result);
        maitre_destroy (&client);
        uselocale (LC_GLOBAL_LOCALE);
        freelocale (utf8);
    }
    task->body = task->result.outcome == IMPORT_REPORTED ? json_dumps (task->result.report, JSON_COMPACT) : NULL;
    json_decref (task->result.report);
    atomic_store (&task->ended, true);
    eventfd_write (task->ended_fd, 1);
    return NULL;
}

/* ---- starting */

static bool take_parameter (struct import_options *options, const char *name, const char *value)
{
    const struct {
        const char *name, **text;
    } texts[] = {{"currency", &options->currency}, {"dates", &options->dates}, {"decimal", &options->decimal},
        {"encoding", &options->encoding}, {"sheet", &options->sheet}, {"kind", &options->kind}, {"vat", &options->vat},
        {"prices", &options->prices}, {"only", &options->only}, {"outliers", &options->outliers}};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        if (strcmp (name, texts[i].name) == 0) {
            *texts[i].text = value;
            return true;
        }
    bool is_boolean = strcmp (value, "true") == 0 || strcmp (value, "false") == 0;
    if (strcmp (name, "column") == 0 && options->columns_count < IMPORT_ANSWERS_MAX)
        options->columns[options->columns_count++] = value;
    else if (strcmp (name, "offer") == 0 && options->offers_count < IMPORT_ANSWERS_MAX)
        options->offers[options->offers_count++] = value;
    else if (strcmp (name, "status") == 0 && options->statuses_count < IMPORT_ANSWERS_MAX)
        options->statuses[options->statuses_count++] = value;
    else if (strcmp (name, "partial") == 0 && is_boolean)
        options->partial = value[0] == 't';
    else if (strcmp (name, "attended") == 0 && is_boolean)
        options->attended = value[0] == 't';
    else
        return false;
    return true;
}

static enum MHD_Result on_parameter (void *user, enum MHD_ValueKind kind, const char *name, const char *value)
{
    struct import_task *task = user;
    (void) kind;
    if (value == NULL || !take_parameter (&task->options, name, value))
        task->bad_parameter = codec_utf8_valid (bytes_text (name)) && strlen (name) < 40 ? name : "a parameter";
    return MHD_YES;
}

static void refuse_busy (struct exchange *exchange, const char *why)
{
    problem_answer (exchange, MHD_HTTP_SERVICE_UNAVAILABLE, "NODE_BUSY", NULL, "%s; try again", why);
    answer_header (exchange, MHD_HTTP_HEADER_RETRY_AFTER, "2");
}

/* Two imports for one provider would each create the offers that the other is creating. False after refusing. */
static bool admit (const struct import_task *task)
{
    struct exchange *exchange = task->exchange;
    size_t count = 0;
    bool same = false;
    for (const struct import_task *other = exchange->gateway->imports; other != NULL; other = other->next) {
        count++;
        same = same || strcmp (other->provider, task->provider) == 0 ||
               id_equal (&other->exchange->principal, &exchange->principal);
    }
    if (task->bad_parameter != NULL)
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", task->bad_parameter,
            "%s is not a parameter of an import, has a wrong value, or is given too often", task->bad_parameter);
    else if (same)
        refuse_busy (exchange, "another import of yours, or for this provider, is under way");
    else if (count >= TASKS_MAX || exchange->gateway->draining)
        refuse_busy (exchange, "this gateway cannot start another import now");
    return exchange->response == NULL;
}

static void start (struct exchange *exchange, const struct id *provider)
{
    struct gateway *gateway = exchange->gateway;
    const char *rest = rest_of (exchange->path);
    struct import_task *task = calloc (1, sizeof *task);
    if (task == NULL) {
        refuse_busy (exchange, "the gateway has no memory");
        return;
    }
    task->exchange = exchange;
    task->ended_fd = gateway->imports_fd;
    task->file = bytes_of (exchange->body, exchange->body_len);
    id_format (provider, task->provider);
    task->options = (struct import_options){.table = rest[0] == 'o' ? HEADING_OFFERS : HEADING_BOOKINGS,
        .provider = task->provider,
        .confined = true,
        .apply = strchr (rest, '/') == NULL,
        .stop = &task->stop};
    task->connection = (struct maitre_options){.size = sizeof task->connection,
        .cluster_file = gateway->options.cluster_file,
        .endpoints = gateway->options.endpoints,
        .token = exchange->token,
        .deadline_ms = gateway->options.deadline_ms,
        .outstanding_max = OUTSTANDING_MAX};
    MHD_get_connection_values (exchange->connection, MHD_GET_ARGUMENT_KIND, on_parameter, task);
    if (admit (task) && pthread_create (&task->thread, NULL, run, task) == 0) {
        task->next = gateway->imports;
        gateway->imports = task;
        return;
    }
    if (exchange->response == NULL)
        refuse_busy (exchange, "this gateway cannot start another import now");
    free (task);
}

static void checked (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    struct id provider;
    (void) client;
    (void) call;
    if (reply->status == MAITRE_PERMISSION_DENIED)
        problem_answer (exchange, MHD_HTTP_FORBIDDEN, "NOT_YOURS", NULL,
            "only the provider's owner and staff import for it; ask them");
    else if (reply->status == MAITRE_OK && read_provider (exchange, &provider))
        start (exchange, &provider);
    else
        problem_from (exchange, reply);
}

void imports_go_on (struct exchange *exchange)
{
    struct units_list_request request = {.has_page_size = true, .page_size = 1};
    uint8_t body[UNITS_LIST_REQUEST_ENCODED_MAX];
    size_t len;
    if (!limits_admit_token (exchange))
        return;
    if (!read_provider (exchange, &request.provider) ||
        codec_encode (&units_list_request_type, &request, body, sizeof body, &len) != STATUS_OK)
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", "id", "id must be 32 hexadecimal digits");
    else
        api_call (exchange, exchange->method->name, bytes_of (body, len), exchange->token, NULL, checked);
}

/* ---- ending */

static void answer (struct exchange *exchange, struct work_step *step)
{
    struct import_task *task = (struct import_task *) step;
    const struct maitre_error *error = &task->result.error;
    if (task->body != NULL) {
        answer_bytes (exchange, MHD_HTTP_OK, "application/json", task->body, strlen (task->body));
        answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
    } else if (task->result.outcome == IMPORT_FAILED) {
        /* Repeating an import is safe without a key, so an unknown outcome is an ordinary failure. */
        problem_from (exchange, &(struct maitre_reply){.status = error->status,
                                    .reason = error->reason,
                                    .message = error->message,
                                    .retry_after_ms = error->retry_after_ms});
    } else if (task->result.outcome == IMPORT_REPORTED) {
        refuse_busy (exchange, "the gateway has no memory for the report");
    } else {
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST,
            task->result.outcome == IMPORT_BAD_FILE ? "BAD_SPREADSHEET" : "BAD_REQUEST", NULL, "%s", error->message);
    }
    free (task->body);
    free (task);
}

static void finish (struct import_task **at)
{
    struct import_task *task = *at;
    pthread_join (task->thread, NULL);
    *at = task->next;
    task->step.run = answer;
    work_add (task->exchange, &task->step);
}

void imports_collect (struct gateway *gateway)
{
    eventfd_t count;
    eventfd_read (gateway->imports_fd, &count);
    for (struct import_task **at = &gateway->imports; *at != NULL;)
        if (atomic_load (&(*at)->ended))
            finish (at);
        else
            at = &(*at)->next;
}

bool imports_init (struct gateway *gateway)
{
    json_object_seed (0); /* jansson must choose it before there are threads */
    gateway->imports_fd = eventfd (0, EFD_CLOEXEC | EFD_NONBLOCK);
    return gateway->imports_fd >= 0;
}

void imports_close (struct gateway *gateway)
{
    for (struct import_task *task = gateway->imports; task != NULL; task = task->next)
        atomic_store (&task->stop, true);
    while (gateway->imports != NULL)
        finish (&gateway->imports);
    close (gateway->imports_fd);
}
