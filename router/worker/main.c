/* maitre-worker: options, signals and the one loop. */
#include <errno.h>
#include <getopt.h>
#include <poll.h>
#include <signal.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <time.h>
#include <unistd.h>

#include "router/program/program.h"
#include "router/program/program_log.h"
#include "router/program/program_notify.h"
#include "router/worker/calendars.h"
#include "router/worker/mail/mail.h"
#include "router/worker/mail/mail_limit.h"
#include "router/worker/monitor.h"
#include "router/worker/worker.h"
#include "schemas/formats/text_file.h"
#include "schemas/safeguard/safeguard.h"

#define TICK_MS 100
#define OPTION_CALENDARS 300
#define OPTION_CALENDAR_INTERVAL 301
#define OPTION_METRICS 320
#define OPTION_LOG_FORMAT 321
#define OPTION_UNTIL_IDLE 330
#define OPTION_DIGEST_AFTER 340
#define LAST_SAVES_MS 3000

static const char usage[] = "usage: maitre-worker [--cluster FILE] [option ...]\n\n"
                            "Runs the cluster's tasks that involve outside services: postcode lookups,\n"
                            "webhooks, mail and card payments. It stores no data. Run two for availability:\n"
                            "one is active, and the other takes over if it stops.\n\n"
                            "Cluster\n"
                            "  --cluster FILE         the cluster's client file (default: $MAITRE_CLUSTER)\n"
                            "  --endpoints LIST       node addresses instead of a file: tcp://host:port,...\n"
                            "                         (default: $MAITRE_ENDPOINTS)\n"
                            "  --key-file FILE        file with an API key that has the operator role\n"
                            "                         (default: the key in $MAITRE_TOKEN)\n"
                            "Postcodes\n"
                            "  --postcodes URL        a service that answers GET URL/postcodes/SW1A1AA; may\n"
                            "                         be repeated, and services are tried in order\n"
                            "  --postcodes-match URL  the same, for a service at GET URL/postcode/SW1A1AA\n"
                            "  --outcodes FILE        CSV of outward codes, latitudes and longitudes, used\n"
                            "                         when no service answers\n"
                            "Webhooks\n"
                            "  --hooks URL            allow webhooks to this destination; may be repeated\n"
                            "                         (default: none). Examples: https://pms.example.com,\n"
                            "                         https://*.example.com, http://10.1.2.3:8080\n"
                            "Calendars of booking portals\n"
                            "  --calendars URL        allow fetching iCalendar feeds from this host, written\n"
                            "                         as for --hooks; may be repeated (default: none)\n"
                            "  --calendar-interval S  seconds between two fetches of a feed (default: 900)\n"
                            "Mail\n"
                            "  --mail URL             the SMTP server, such as smtp://mail.example.com:587\n"
                            "                         (default: no mail is sent)\n"
                            "  --mail-from ADDRESS    the sender, such as 'Seaview <desk@example.com>'\n"
                            "  --mail-login FILE      file with USER:PASSWORD; sent only over TLS\n"
                            "  --mail-tls MODE        verify: require TLS and a trusted certificate\n"
                            "                         encrypt: require TLS, accept any certificate\n"
                            "                         may: use TLS if offered, accept any certificate\n"
                            "                         none: no TLS\n"
                            "                         auto (default): verify with a login or --mail-ca; may\n"
                            "                         on this machine; else verify if TLS is offered\n"
                            "  --mail-ca FILE         trust these certificates instead of the system's\n"
                            "  --site URL             the web site that links in mails point to, such as\n"
                            "                         https://book.example.com (default: no links)\n"
                            "  --digest-after SECONDS mail a business what has waited this long in its\n"
                            "                         inbox (default: 180)\n"
                            "Card payments\n"
                            "  --payments URL         Stripe's API, which is https://api.stripe.com; customers\n"
                            "                         return from its payment page to --site\n"
                            "  --payments-key FILE    file with the processor's secret key\n"
                            "  --round SECONDS        how often to read Stripe's events while nobody is paying,\n"
                            "                         and to retry pending payments (default: 3600)\n";
/* C limits the length of one literal. */
static const char usage_rest[] = "Monitoring\n"
                                 "  --metrics ADDRESS:PORT serve /metrics, /livez and /readyz there, without a\n"
                                 "                         password, such as 127.0.0.1:8082 (default: nowhere)\n"
                                 "  --log-format FORMAT    json, text, or auto (default): text on a terminal,\n"
                                 "                         otherwise one JSON object per line\n"
                                 "Retries and failover\n"
                                 "  --retry MS             delay after a task's first failure; it doubles after\n"
                                 "                         each further one, up to an hour (default: 1000)\n"
                                 "  --attempts N           attempts before a task is abandoned and appears in\n"
                                 "                         maitre work list --dead (default: 84 for webhooks and\n"
                                 "                         mail, about three days; else 16, about four hours)\n"
                                 "  --lease MS             how long after this worker stops another one takes over\n"
                                 "                         (default: 5000)\n"
                                 "  --check                try the configured outside services, say what is\n"
                                 "                         wrong, and exit: 0 if all of them work, else 1\n"
                                 "  --until-idle           send the mails and webhooks that are due, then exit\n"
                                 "  --pid-file FILE        write the process id to FILE after starting\n"
                                 "  --version              print the version\n\n"
                                 "example: maitre-worker --key-file worker.token --hooks https://pms.example.com\n";

/* The first line of a file with a secret. */
static const char *read_secret (const char *option, const char *path)
{
    char line[2048] = "";
    FILE *file = fopen (path, "re");
    if (file == NULL || !text_file_read_line (file, line, sizeof line))
        program_fail (option, file == NULL ? strerror (errno) : "names an empty file");
    fclose (file);
    const char *secret = strdup (line);
    if (secret == NULL)
        program_fail ("there is", "no memory");
    return secret;
}

static void add_service (struct worker_options *options, const char *url, bool match)
{
    if (options->services_count == WORKER_SERVICES_MAX)
        program_fail ("--postcodes", "was given too often");
    if ((strncmp (url, "http://", 7) != 0 && strncmp (url, "https://", 8) != 0) || strlen (url) > 500)
        program_fail ("--postcodes", "must be a URL: https://api.example.com");
    options->services[options->services_count++] = (struct postcode_service){url, match};
}

/* Without the slash at its end. */
static const char *read_site (char *url)
{
    size_t len = strlen (url);
    if ((strncmp (url, "http://", 7) != 0 && strncmp (url, "https://", 8) != 0) || len > 200 ||
        strcspn (url, " \r\n#") != len)
        program_fail ("--site", "must be a URL: https://book.example.com");
    url[len - (url[len - 1] == '/')] = '\0';
    return url;
}

static enum mail_tls read_mail_tls (const char *mode)
{
    static const char *const modes[] = {[MAIL_TLS_AUTO] = "auto",
        [MAIL_TLS_VERIFY] = "verify",
        [MAIL_TLS_ENCRYPT] = "encrypt",
        [MAIL_TLS_MAY] = "may",
        [MAIL_TLS_NONE] = "none"};
    for (size_t i = 0; i < sizeof modes / sizeof *modes; i++)
        if (strcmp (mode, modes[i]) == 0)
            return (enum mail_tls) i;
    program_fail ("--mail-tls", "must be auto, verify, encrypt, may or none");
}

static void check_mail_options (struct worker_options *options)
{
    const char *why = options->mail_from != NULL ? mail_sender_read (options->mail_from, &options->mail_sender) : NULL;
    char message[200];
    if (why != NULL) {
        snprintf (message, sizeof message, "%s; write 'Seaview <desk@example.com>'", why);
        program_fail ("--mail-from", message);
    }
    if (options->mail_login != NULL && (options->mail_tls == MAIL_TLS_MAY || options->mail_tls == MAIL_TLS_NONE))
        program_fail ("--mail-login", "is sent only over TLS; use --mail-tls verify or encrypt");
    if (options->mail_ca != NULL && options->mail_tls != MAIL_TLS_AUTO && options->mail_tls != MAIL_TLS_VERIFY)
        program_fail ("--mail-ca", "has no effect unless --mail-tls is auto or verify");
    if (options->mail_ca != NULL && access (options->mail_ca, R_OK) != 0)
        program_fail ("--mail-ca", strerror (errno));
}

static void take_option (struct worker_options *options, int option)
{
    const char *why;
    switch (option) {
    case 'c':
        options->cluster_file = optarg;
        break;
    case 'e':
        options->endpoints = optarg;
        break;
    case 'k':
        options->token = read_secret ("--key-file", optarg);
        break;
    case 'p':
    case 'm':
        add_service (options, optarg, option == 'm');
        break;
    case 'o':
        options->outcodes = optarg;
        break;
    case 'w':
        why = allow_add (&options->allow, optarg);
        if (why != NULL)
            program_fail ("--hooks", why);
        break;
    case OPTION_CALENDARS:
        why = allow_add (&options->calendars, optarg);
        if (why != NULL)
            program_fail ("--calendars", why);
        break;
    case OPTION_CALENDAR_INTERVAL:
        options->calendar_interval_s = program_number ("--calendar-interval", optarg, 1, 86400);
        break;
    case 's':
        options->mail = optarg;
        break;
    case 'f':
        options->mail_from = optarg;
        break;
    case 'l':
        options->mail_login = read_secret ("--mail-login", optarg);
        break;
    case 'T':
        options->mail_tls = read_mail_tls (optarg);
        break;
    case 'A':
        options->mail_ca = optarg;
        break;
    case 'K':
        options->check = true;
        break;
    case OPTION_UNTIL_IDLE:
        options->until_idle = true;
        break;
    case OPTION_DIGEST_AFTER:
        options->digest_after_ms = program_number ("--digest-after", optarg, 1, 86400) * 1000;
        break;
    case 'S':
        options->site = read_site (optarg);
        break;
    case 'y':
        if ((strncmp (optarg, "http://", 7) != 0 && strncmp (optarg, "https://", 8) != 0) || strlen (optarg) > 300)
            program_fail ("--payments", "must be a URL: https://api.stripe.com");
        options->payments = optarg;
        break;
    case 'Y':
        options->payments_key = read_secret ("--payments-key", optarg);
        break;
    case 'R':
        options->round_ms = program_number ("--round", optarg, 1, 86400) * 1000;
        break;
    case 'r':
        options->retry_ms = program_number ("--retry", optarg, 1, 3600000);
        break;
    case 'a':
        options->attempts_max = program_number ("--attempts", optarg, 1, 1000);
        options->attempts_given = true;
        break;
    case 't':
        options->lease_ms = program_number ("--lease", optarg, 500, 60000);
        break;
    case OPTION_METRICS:
        options->metrics = optarg;
        break;
    case OPTION_LOG_FORMAT:
        program_log_set_format (optarg);
        break;
    case 'P':
        options->pid_file = optarg;
        break;
    case 'V':
        program_version ("maitre-worker");
    case 'h':
        fputs (usage, stdout);
        fputs (usage_rest, stdout);
        exit (0);
    default:
        exit (2);
    }
}

static void take_options (struct worker_options *options, int argc, char **argv)
{
    static const struct option names[] = {{"cluster", 1, NULL, 'c'}, {"endpoints", 1, NULL, 'e'},
        {"key-file", 1, NULL, 'k'}, {"postcodes", 1, NULL, 'p'}, {"postcodes-match", 1, NULL, 'm'},
        {"calendars", 1, NULL, OPTION_CALENDARS}, {"calendar-interval", 1, NULL, OPTION_CALENDAR_INTERVAL},
        {"outcodes", 1, NULL, 'o'}, {"hooks", 1, NULL, 'w'}, {"mail", 1, NULL, 's'}, {"mail-from", 1, NULL, 'f'},
        {"mail-login", 1, NULL, 'l'}, {"mail-tls", 1, NULL, 'T'}, {"mail-ca", 1, NULL, 'A'}, {"check", 0, NULL, 'K'},
        {"site", 1, NULL, 'S'}, {"payments", 1, NULL, 'y'}, {"payments-key", 1, NULL, 'Y'}, {"round", 1, NULL, 'R'},
        {"retry", 1, NULL, 'r'}, {"attempts", 1, NULL, 'a'}, {"lease", 1, NULL, 't'}, {"pid-file", 1, NULL, 'P'},
        {"metrics", 1, NULL, OPTION_METRICS}, {"log-format", 1, NULL, OPTION_LOG_FORMAT}, {"version", 0, NULL, 'V'},
        {"digest-after", 1, NULL, OPTION_DIGEST_AFTER}, {"until-idle", 0, NULL, OPTION_UNTIL_IDLE},
        {"help", 0, NULL, 'h'}, {0}};
    *options = (struct worker_options){.retry_ms = 1000, .attempts_max = 16, .lease_ms = 5000, .round_ms = 3600000};
    options->calendar_interval_s = 900;
    options->digest_after_ms = 180000;
    for (int option; (option = getopt_long (argc, argv, "h", names, NULL)) != -1;)
        take_option (options, option);
    if (optind < argc)
        program_fail (argv[optind], "is one argument too many; see --help");
    if (options->mail != NULL && strncmp (options->mail, "smtp://", 7) != 0 &&
        strncmp (options->mail, "smtps://", 8) != 0)
        program_fail ("--mail", "must be smtp://HOST:PORT or smtps://HOST");
    if ((options->payments == NULL) != (options->payments_key == NULL))
        program_fail ("--payments", "and --payments-key belong together");
    if ((options->mail == NULL) != (options->mail_from == NULL))
        program_fail ("--mail", "and --mail-from belong together");
    check_mail_options (options);
}

static int open_signals (void)
{
    sigset_t signals;
    sigemptyset (&signals);
    sigaddset (&signals, SIGTERM);
    sigaddset (&signals, SIGINT);
    pthread_sigmask (SIG_BLOCK, &signals, NULL); /* before there are threads: they inherit it */
    return signalfd (-1, &signals, SFD_CLOEXEC | SFD_NONBLOCK);
}

static void open_client (struct worker *worker)
{
    struct maitre_options options;
    struct maitre_error error;
    maitre_options_init (&options);
    options.cluster_file = worker->options.cluster_file;
    options.endpoints = worker->options.endpoints;
    options.token = worker->options.token;
    if (maitre_new (&options, &worker->client, &error) != MAITRE_OK)
        program_fail ("the cluster:", error.message);
    worker->id = maitre_id_random (worker->client);
}

/* How many shards there are; false: nobody answers yet. */
static bool open_shards (struct worker *worker)
{
    struct maitred_status_reply *cluster;
    static uint64_t said_ms;
    if (maitred_cluster_status (worker->client, NULL, NULL, &cluster) != MAITRE_OK) {
        if (said_ms == 0 || now_ms () - said_ms > 10000) {
            said_ms = now_ms ();
            worker_say ("the cluster does not answer: %s", maitre_error (worker->client)->message);
        }
        return false;
    }
    uint32_t shard_count = cluster->shard_count;
    free (cluster);
    worker->shards = calloc (shard_count, sizeof *worker->shards);
    if (worker->shards == NULL)
        program_fail ("there is", "no memory");
    worker->shards_count = shard_count;
    for (uint32_t i = 0; i < worker->shards_count; i++) {
        struct shard *shard = &worker->shards[i];
        *shard = (struct shard){.worker = worker, .number = i + 1};
        for (int byte = 0; byte < 4; byte++) /* any id with the hash i is there */
            shard->about.b[6 + byte] = (uint8_t) (i >> (24 - 8 * byte));
        shard->about.b[15] = 1;
    }
    return true;
}

static void collect (struct worker *worker)
{
    for (struct job *job = jobs_ended (worker), *next; job != NULL; job = next) {
        next = job->next;
        worker->round++;
        if (!job->orphan) {
            shard_ended (worker, job);
            monitor_count (worker, job);
            continue;
        }
        monitor_count (worker, job);
        calendars_ended (worker, job);
        payments_ended (worker, job);
        free (job);
    }
}

static void tick (struct worker *worker)
{
    bool led = worker->leads, leads = lead_tick (worker, now_ms ());
    if (leads && !led) { /* another one may have heard of more */
        for (uint32_t i = 0; i < worker->shards_count; i++)
            hooks_changed (&worker->shards[i]);
        payments_missed (worker);
    }
    if (leads) {
        calendars_tick (worker, now_ms ());
        hooks_load (worker);
        payments_tick (worker, now_ms ());
    }
    for (uint32_t i = 0; i < worker->shards_count; i++) {
        if (leads)
            shard_tick (&worker->shards[i], now_ms ());
        else if (led)
            shard_drop (&worker->shards[i]);
    }
}

static bool is_done (const struct worker *worker)
{
    bool done = worker->options.until_idle && worker->leads;
    for (uint32_t i = 0; i < worker->shards_count && done; i++)
        done = shard_is_done (&worker->shards[i], now_ms ());
    return done;
}

static void run (struct worker *worker, int signals)
{
    struct pollfd polled[] = {{.fd = maitre_fd (worker->client), .events = POLLIN},
        {.fd = worker->wake, .events = POLLIN}, {.fd = signals, .events = POLLIN}};
    while (!worker->stopping) {
        uint64_t count;
        if (worker->shards != NULL || open_shards (worker))
            tick (worker);
        if (worker->options.until_idle && worker->lead_lacks_mail)
            program_fail ("--until-idle", "needs --mail in this cluster");
        if (is_done (worker)) {
            worker->stopping = true;
            break;
        }
        monitor_tick (worker, now_ms ());
        poll (polled, 3, TICK_MS);
        if (polled[1].revents != 0 && read (worker->wake, &count, sizeof count) < 0)
            worker_say ("the wake-up cannot be read: %s", strerror (errno));
        worker->stopping = polled[2].revents != 0;
        maitre_process (worker->client, 0);
        collect (worker);
    }
}

/* What ran is saved, so that the next worker does not do it again. */
static void finish (struct worker *worker)
{
    jobs_close (worker);
    collect (worker);
    for (uint64_t end = now_ms () + LAST_SAVES_MS; worker->leads && now_ms () < end;) {
        bool idle = true;
        for (uint32_t i = 0; i < worker->shards_count; i++) {
            struct shard *shard = &worker->shards[i];
            if (shard->open)
                shard_tick (shard, now_ms ());
            idle = idle && (!shard->open || shard_is_idle (shard));
        }
        if (idle)
            break;
        maitre_process (worker->client, 10);
    }
    lead_give_up (worker);
    maitre_destroy (&worker->client); /* answers what is still under way */
    for (uint32_t i = 0; i < worker->shards_count; i++)
        shard_drop (&worker->shards[i]);
    free (worker->shards);
    free (worker->hooks);
    free (worker->hooks_new);
    calendars_close (worker);
    postcodes_close (worker);
    payments_close (worker);
    mail_limit_destroy (&worker->mail_limit);
}

static void write_pid (const char *path)
{
    FILE *file = path != NULL ? fopen (path, "w") : NULL;
    if (path != NULL && (file == NULL || fprintf (file, "%d\n", (int) getpid ()) < 0 || fclose (file) != 0))
        program_fail (path, "cannot be written");
}

int main (int argc, char **argv)
{
    static struct worker worker;
    safeguard_program (2);
    worker.round = 1;
    take_options (&worker.options, argc, argv);
    if (sodium_init () < 0 || curl_global_init (CURL_GLOBAL_DEFAULT) != CURLE_OK)
        program_fail ("a library", "did not start");
    worker.mail_limit = mail_limit_new ();
    if (worker.mail_limit == NULL)
        program_fail ("--mail", "there is no memory for counting mails");
    if (!postcodes_open (&worker))
        program_fail ("--outcodes", "names no usable table");
    safeguard_server ();
    if (worker.options.check)
        return check_run (&worker);
    int signals = open_signals ();
    open_client (&worker);
    if (!payments_open (&worker) || !jobs_open (&worker))
        program_fail ("there is", "no memory, or no room for threads");
    const char *why = monitor_init (&worker);
    if (why != NULL)
        program_fail ("--metrics", why);
    write_pid (worker.options.pid_file);
    program_notify_ready ();
    run (&worker, signals);
    finish (&worker);
    monitor_close (&worker);
    curl_global_cleanup ();
    return 0;
}
