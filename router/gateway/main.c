/* maitre-gateway: options, signals and the one loop. */
#include <errno.h>
#include <getopt.h>
#include <maitre_batch.h>
#include <poll.h>
#include <signal.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>

#include "router/gateway/api/api.h"
#include "router/gateway/api/guest_share.h"
#include "router/gateway/docs/docs.h"
#include "router/gateway/docs/openapi.h"
#include "router/gateway/exchange/calls.h"
#include "router/gateway/server/handshakes.h"
#include "router/gateway/server/presence.h"
#include "router/gateway/server/server.h"
#include "router/gateway/server/tls.h"
#include "router/program/program.h"
#include "router/program/program_log.h"
#include "router/program/program_notify.h"
#include "schemas/generated/methods.h"
#include "schemas/safeguard/safeguard.h"

#define SPARE_DESCRIPTORS 256
#define SWEEP_MS 1000
#define DRAIN_MS 10000 /* for requests under way when the program is told to stop */

static const char usage[] = "usage: maitre-gateway [--listen 127.0.0.1:8080] [--cluster FILE] [option ...]\n\n"
                            "Serves the cluster's HTTP and JSON API, which is documented at /docs. It stores\n"
                            "no data, so you can run as many gateways as you like.\n\n"
                            "  --listen ADDRESS:PORT  the address to listen on\n"
                            "  --cluster FILE         the cluster's client file (default: $MAITRE_CLUSTER)\n"
                            "  --endpoints LIST       node addresses instead of a file: tcp://host:port,...\n"
                            "                         (default: $MAITRE_ENDPOINTS)\n"
                            "  --tls-cert FILE        the certificate chain, in PEM; SIGHUP reloads it\n"
                            "  --tls-key FILE         the private key, in PEM; SIGHUP reloads it\n"
                            "  --plain                serve other machines without TLS; use it behind a proxy\n"
                            "                         that terminates TLS\n"
                            "  --host NAME            a host name to accept; may be repeated. On loopback the\n"
                            "                         default is localhost only\n"
                            "  --cors ORIGIN          an origin whose scripts may call the API with a token,\n"
                            "                         or '*'; may be repeated\n"
                            "  --site DIR             a folder of static files to serve beside the API\n"
                            "                         (default: the installed web site)\n"
                            "  --timeout MS           the time limit for a call to the cluster (default:\n"
                            "                         5000)\n"
                            "  --body-max BYTES       the largest request body (default: 262144)\n"
                            "  --connections N        the most open connections (default: 4000)\n"
                            "  --address-rate N       requests per second allowed from one address; further\n"
                            "                         requests get 429 (default: no limit)\n"
                            "  --token-rate N         the same limit for one access token or API key\n"
                            "  --address-writes N     writes per hour allowed to the guests and customers at\n"
                            "                         one address (default: 0, which means no limit)\n"
                            "  --guest-share PERCENT  one address's share of what guests without an account\n"
                            "                         may book or order (default: 100)\n"
                            "  --trust-proxy          take the client's address from X-Forwarded-For\n"
                            "  --proxy-hops N         the same, if that address is the Nth from the end\n"
                            "  --key-file FILE        file with an API key that has the gateway scope\n"
                            "                         (default: the key in $MAITRE_GATEWAY_KEY). With it,\n"
                            "                         failed logins are counted per visitor, not per gateway\n"
                            "  --oidc-issuer URL      let people log in through this OpenID Connect provider\n"
                            "  --oidc-client ID       the client id that the provider has given this site\n"
                            "  --oidc-secret FILE     file with that client's secret\n"
                            "  --oidc-auth METHOD     client_secret_basic or client_secret_post (default: the\n"
                            "                         first of these that the provider lists)\n"
                            "  --cards                offer card payments on the web site; maitre-worker must\n"
                            "                         have a card processor\n"
                            "  --metrics ADDRESS:PORT serve /metrics, /livez and /readyz there, without a\n"
                            "                         password, such as 127.0.0.1:8081 (default: /metrics is\n"
                            "                         served at --listen, to this machine only)\n"
                            "  --log-format FORMAT    json, text, or auto (default): text on a terminal,\n"
                            "                         otherwise one JSON object per line\n"
                            "  --pid-file FILE        write the process id to FILE once it is listening\n"
                            "  --openapi              print the OpenAPI description of the API\n"
                            "  --version              print the version\n\n"
                            "example: maitre-gateway --listen 127.0.0.1:8080 --site build/site\n";

static void take_listen (struct gateway_options *options, const char *text)
{
    const char *colon = strrchr (text, ':');
    size_t len = colon == NULL ? 0 : (size_t) (colon - text);
    bool brackets = len > 2 && text[0] == '[' && text[len - 1] == ']';
    if (len == 0 || len >= sizeof options->host)
        program_fail ("--listen", "must be an address and a port, for example 127.0.0.1:8080 or [::1]:8080");
    snprintf (options->host, sizeof options->host, "%.*s", (int) len - 2 * brackets, text + brackets);
    options->port = (uint16_t) program_number ("the port of --listen", colon + 1, 1, 65535);
}

[[noreturn]] static void print_openapi (void)
{
    json_t *document = openapi_document ();
    if (document == NULL || json_dumpf (document, stdout, JSON_INDENT (1)) != 0 || fflush (stdout) != 0)
        program_fail ("--openapi", "could not write the description");
    json_decref (document);
    exit (0);
}

static void take_options (struct gateway_options *options, int argc, char **argv)
{
    enum {
        LISTEN = 256,
        CLUSTER,
        ENDPOINTS,
        CERT,
        KEY,
        PLAIN,
        HOST,
        CORS,
        SITE,
        TIMEOUT,
        BODY,
        CONNECTIONS,
        ADDRESS_RATE,
        TOKEN_RATE,
        ADDRESS_WRITES,
        GUEST_SHARE,
        TRUST_PROXY,
        PROXY_HOPS,
        PID,
        KEY_FILE,
        OIDC_ISSUER,
        OIDC_CLIENT,
        OIDC_SECRET,
        OIDC_AUTH,
        CARDS,
        METRICS,
        LOG_FORMAT,
        OPENAPI,
        HELP
    };
    static const struct option names[] = {{"listen", 1, NULL, LISTEN}, {"cluster", 1, NULL, CLUSTER},
        {"endpoints", 1, NULL, ENDPOINTS}, {"tls-cert", 1, NULL, CERT}, {"tls-key", 1, NULL, KEY},
        {"plain", 0, NULL, PLAIN}, {"host", 1, NULL, HOST}, {"cors", 1, NULL, CORS}, {"site", 1, NULL, SITE},
        {"timeout", 1, NULL, TIMEOUT}, {"body-max", 1, NULL, BODY}, {"connections", 1, NULL, CONNECTIONS},
        {"address-rate", 1, NULL, ADDRESS_RATE}, {"token-rate", 1, NULL, TOKEN_RATE},
        {"address-writes", 1, NULL, ADDRESS_WRITES}, {"guest-share", 1, NULL, GUEST_SHARE},
        {"trust-proxy", 0, NULL, TRUST_PROXY}, {"proxy-hops", 1, NULL, PROXY_HOPS}, {"pid-file", 1, NULL, PID},
        {"key-file", 1, NULL, KEY_FILE}, {"cards", 0, NULL, CARDS}, {"metrics", 1, NULL, METRICS},
        {"log-format", 1, NULL, LOG_FORMAT}, {"openapi", 0, NULL, OPENAPI}, {"version", 0, NULL, 'V'},
        {"oidc-issuer", 1, NULL, OIDC_ISSUER}, {"oidc-client", 1, NULL, OIDC_CLIENT},
        {"oidc-secret", 1, NULL, OIDC_SECRET}, {"oidc-auth", 1, NULL, OIDC_AUTH}, {"help", 0, NULL, HELP}, {0}};
    *options = (struct gateway_options){.host = "127.0.0.1",
        .port = 8080,
        .deadline_ms = 5000,
        .body_max = 262144,
        .connections_max = 4000,
        .guest_share = 100};
    for (int option; (option = getopt_long (argc, argv, "h", names, NULL)) != -1;) {
        switch (option) {
        case LISTEN:
            take_listen (options, optarg);
            break;
        case CLUSTER:
            options->cluster_file = optarg;
            break;
        case ENDPOINTS:
            options->endpoints = optarg;
            break;
        case CERT:
            options->tls_cert = optarg;
            break;
        case KEY:
            options->tls_key = optarg;
            break;
        case PLAIN:
            options->plain = true;
            break;
        case HOST:
            if (options->hosts_count == GATEWAY_HOSTS_MAX)
                program_fail ("--host", "was given too often");
            options->hosts[options->hosts_count++] = optarg;
            break;
        case CORS:
            if (options->origins_count == GATEWAY_ORIGINS_MAX)
                program_fail ("--cors", "was given too often");
            options->origins[options->origins_count++] = optarg;
            break;
        case SITE:
            options->site = optarg;
            break;
        case TIMEOUT:
            options->deadline_ms = program_number ("--timeout", optarg, 1, 3600000);
            break;
        case BODY:
            options->body_max = program_number ("--body-max", optarg, 1, 1048576);
            break;
        case CONNECTIONS:
            options->connections_max = program_number ("--connections", optarg, 1, 1000000);
            break;
        case ADDRESS_RATE:
            options->address_rate = program_number ("--address-rate", optarg, 0, 1000000);
            break;
        case TOKEN_RATE:
            options->token_rate = program_number ("--token-rate", optarg, 0, 1000000);
            break;
        case ADDRESS_WRITES:
            options->address_writes = program_number ("--address-writes", optarg, 0, 1000000);
            break;
        case GUEST_SHARE:
            options->guest_share = program_number ("--guest-share", optarg, 1, 100);
            break;
        case TRUST_PROXY:
            options->proxy_hops = options->proxy_hops > 0 ? options->proxy_hops : 1;
            break;
        case PROXY_HOPS:
            options->proxy_hops = program_number ("--proxy-hops", optarg, 1, GATEWAY_PROXY_HOPS_MAX);
            break;
        case PID:
            options->pid_file = optarg;
            break;
        case KEY_FILE:
            options->key_file = optarg;
            break;
        case OIDC_ISSUER:
            options->oidc.issuer = optarg;
            break;
        case OIDC_CLIENT:
            options->oidc.id = optarg;
            break;
        case OIDC_SECRET:
            options->oidc.secret_file = optarg;
            break;
        case OIDC_AUTH:
            options->oidc.auth_method = optarg;
            break;
        case CARDS:
            options->cards = true;
            break;
        case METRICS:
            options->metrics = optarg;
            break;
        case LOG_FORMAT:
            program_log_set_format (optarg);
            break;
        case OPENAPI:
            print_openapi ();
        case 'V':
            program_version ("maitre-gateway");
        case HELP:
        case 'h':
            fputs (usage, stdout);
            exit (0);
        default:
            exit (2);
        }
    }
    if (optind < argc)
        program_fail (argv[optind], "is one argument too many; see --help");
    if ((options->tls_cert == NULL) != (options->tls_key == NULL))
        program_fail ("--tls-cert", "and --tls-key belong together");
    if (options->site == NULL)
        options->site = site_installed ();
}

/* Room for the largest request or reply of any route; what is never touched costs nothing. */
static void make_room (struct gateway *gateway)
{
    for (size_t i = 0; i < WEB_ROUTE_COUNT; i++) {
        const struct method *method = method_by_number (web_routes[i].method);
        size_t request = (size_t) (method->request->arena_max + method->request->size + method->request->encoded_max);
        size_t reply = (size_t) (method->reply->arena_max + method->reply->size);
        size_t size = request > reply ? request : reply;
        gateway->room_size = size > gateway->room_size ? size : gateway->room_size;
    }
    gateway->room_size +=
        gateway->options.body_max + 4 * ARENA_ALIGNMENT; /* bytes that were written in hex or base64 */
    gateway->room = malloc (gateway->room_size);
    gateway->kinds = kinds_new ();
    if (gateway->room == NULL || gateway->kinds == NULL || !limits_open (gateway) || !imports_init (gateway) ||
        !docs_prepare (gateway) || !guest_share_init (gateway))
        program_fail ("there is", "no memory");
}

static void connect_cluster (struct gateway *gateway)
{
    struct maitre_options options;
    struct maitre_error error;
    maitre_options_init (&options);
    options.cluster_file = gateway->options.cluster_file;
    options.endpoints = gateway->options.endpoints;
    options.token = ""; /* each request brings its own */
    options.deadline_ms = gateway->options.deadline_ms;
    options.outstanding_max = 65536;
    if (maitre_new (&options, &gateway->client, &error) != MAITRE_OK)
        program_fail ("the cluster:", error.message);
}

/* Visitors must not take the last descriptors, which files and the connections to the cluster need. */
static void bound_connections (struct gateway_options *options)
{
    uint64_t limit = safeguard_raise_descriptors ();
    uint64_t most = limit / 2 > SPARE_DESCRIPTORS ? limit - SPARE_DESCRIPTORS : limit / 2;
    if (most >= options->connections_max)
        return;
    program_log (PROGRAM_LOG_WARN, "%u connections need a higher limit of open files (ulimit -n); %u are accepted",
        options->connections_max, (unsigned) most);
    options->connections_max = (uint32_t) most;
}

static int open_signals (void)
{
    sigset_t signals;
    sigemptyset (&signals);
    sigaddset (&signals, SIGTERM);
    sigaddset (&signals, SIGINT);
    sigaddset (&signals, SIGHUP);
    sigprocmask (SIG_BLOCK, &signals, NULL);
    return signalfd (-1, &signals, SFD_CLOEXEC | SFD_NONBLOCK);
}

static void take_signal (struct gateway *gateway, int signals)
{
    struct signalfd_siginfo info;
    const struct gateway_options *options = &gateway->options;
    if (read (signals, &info, sizeof info) != (ssize_t) sizeof info)
        return;
    if (info.ssi_signo != SIGHUP) {
        gateway->draining = true;
    } else if (options->tls_cert != NULL) {
        const char *why = tls_load (options->tls_cert, options->tls_key);
        if (why != NULL)
            program_log (PROGRAM_LOG_ERROR, "the old certificate stays in use: %s", why);
        else
            program_log (PROGRAM_LOG_INFO, "the certificate was read again");
    }
}

static void run (struct gateway *gateway, int signals)
{
    const union MHD_DaemonInfo *info = MHD_get_daemon_info (gateway->daemon, MHD_DAEMON_INFO_EPOLL_FD);
    struct pollfd polled[] = {{.fd = info->epoll_fd, .events = POLLIN},
        {.fd = maitre_fd (gateway->client), .events = POLLIN}, {.fd = signals, .events = POLLIN},
        {.fd = gateway->imports_fd, .events = POLLIN}, {.fd = gateway->handshakes_fd, .events = POLLIN}};
    struct presence presence = {.gateway = gateway};
    uint64_t swept_us = 0, drain_us = 0, wake_us = UINT64_MAX;
    while (!gateway->draining || (gateway->exchanges > 0 && gateway_now_us () < drain_us)) {
        MHD_UNSIGNED_LONG_LONG timeout = SWEEP_MS;
        if (MHD_get_timeout (gateway->daemon, &timeout) != MHD_YES || timeout > SWEEP_MS)
            timeout = SWEEP_MS;
        uint64_t now_us = gateway_now_us ();
        if (wake_us < now_us + timeout * 1000)
            timeout = wake_us > now_us ? (wake_us - now_us + 999) / 1000 : 0;
        poll (polled, 5, work_is_pending (gateway) ? 0 : (int) timeout);
        if (polled[4].revents != 0)
            handshakes_resume (gateway);
        if (polled[3].revents != 0) {
            imports_collect (gateway);
            session_oidc_collect (gateway);
        }
        if (polled[2].revents != 0)
            take_signal (gateway, signals);
        if (gateway->draining && drain_us == 0)
            drain_us = gateway_now_us () + DRAIN_MS * UINT64_C (1000);
        if (gateway->draining)
            events_drain (gateway);
        maitre_process (gateway->client, 0);
        maitre_batch_begin (gateway->client); /* maitre_process ends it, and may wait for a fuller one */
        work_tick (gateway);
        wake_us = watch_tick (gateway, gateway_now_us ());
        api_admit_queued (gateway);
        if (gateway_now_us () - swept_us >= SWEEP_MS * UINT64_C (1000)) {
            swept_us = gateway_now_us ();
            http_sweep (gateway, swept_us);
        }
        calls_admit_queued (gateway);
        MHD_run (gateway->daemon);
        handshakes_suspend (gateway);
        presence_tick (&presence, gateway_now_us ());
        metrics_publish (gateway, gateway_now_us ());
    }
    maitre_batch_end (gateway->client);
    presence_stop (&presence);
}

static void write_pid (const char *path)
{
    FILE *file = path != NULL ? fopen (path, "w") : NULL;
    if (path != NULL && (file == NULL || fprintf (file, "%d\n", (int) getpid ()) < 0 || fclose (file) != 0))
        program_fail (path, "cannot be written");
}

int main (int argc, char **argv)
{
    struct gateway gateway = {0};
    struct gateway_options *options = &gateway.options;
    const char *why = NULL;
    safeguard_program (2);
    budget_count_json ();
    work_init (&gateway);
    take_options (options, argc, argv);
    if (sodium_init () < 0)
        program_fail ("libsodium", "did not start");
    why = oidc_client_init (&options->oidc);
    if (why != NULL)
        program_fail ("OpenID Connect:", why);
    safeguard_server ();
    int signals = open_signals ();
    bound_connections (options);
    make_room (&gateway);
    connect_cluster (&gateway);
    why = visitor_key_read (&gateway, options->key_file);
    if (why != NULL)
        program_fail (options->key_file, why);
    if (options->oidc.issuer != NULL && gateway.key[0] == '\0')
        program_fail ("--oidc-issuer", "needs the gateway's API key; see --key-file");
    visitor_key_check (&gateway);
    if (options->tls_cert != NULL)
        why = tls_load (options->tls_cert, options->tls_key);
    if (why != NULL)
        program_fail ("TLS:", why);
    if (http_open (&gateway, &why) != STATUS_OK)
        program_fail (options->host, why);
    why = metrics_open (&gateway);
    if (why != NULL)
        program_fail ("--metrics", why);
    write_pid (options->pid_file);
    program_notify_ready ();
    program_log (PROGRAM_LOG_INFO, "listens on %s port %u", options->host, options->port);
    run (&gateway, signals);
    session_oidc_close (&gateway);
    imports_close (&gateway);
    gateway.closing = true;
    calls_admit_queued (&gateway);
    work_close (&gateway);            /* paused steps may use pages that the client owns */
    maitre_destroy (&gateway.client); /* answers what is still under way */
    work_close (&gateway);
    MHD_run (gateway.daemon);
    http_close (&gateway);
    metrics_close (&gateway);
    tls_unload ();
    guest_share_close (&gateway);
    limits_close (&gateway);
    kinds_destroy (&gateway.kinds);
    free (gateway.room);
    free (gateway.openapi);
    json_decref (gateway.docs);
    return 0;
}
