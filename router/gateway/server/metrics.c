/* /livez and /readyz, which anybody may ask, and /metrics, which shows how busy the businesses are and is private. */
#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "router/gateway/server/server.h"
#include "router/metrics/metrics_server.h"
#include "schemas/generated/methods.h"
#include "schemas/safeguard/safeguard.h"

#define PAGE_BYTES (10240 + 160 * WEB_ROUTE_COUNT)
#define PUBLISH_US 250000
#define STUCK_MS 30000
#define SLOW_US 1000000
#define SLOW_PAUSES 50

static bool waits_on_purpose (const struct exchange *exchange)
{
    return exchange->stream != NULL || exchange->watch.looked_us != 0 ||
           (exchange->method != NULL && exchange->method->number == METHOD_NUMBER_EVENTS_READ);
}

void metrics_count_slow (struct exchange *exchange)
{
    uint64_t duration_us = exchange->received_us != 0 ? gateway_now_us () - exchange->received_us : 0;
    if (exchange->work.pauses >= SLOW_PAUSES || (duration_us >= SLOW_US && !waits_on_purpose (exchange)))
        trace_slow (exchange, duration_us);
}

void metrics_count_duration (const struct exchange *exchange)
{
    struct gateway_counters *counters = &exchange->gateway->counters;
    if (exchange->route == NULL || waits_on_purpose (exchange))
        return;
    bool reads = strcmp (exchange->route->verb, "GET") == 0;
    histogram_add (
        reads ? &counters->read_durations : &counters->write_durations, gateway_now_us () - exchange->started_us);
}

static void print_route (FILE *out, const char *metric, size_t route)
{
    if (route < WEB_ROUTE_COUNT)
        fprintf (out, "maitre_gateway_%s{route=\"%s %s\"", metric, web_routes[route].verb, web_routes[route].path);
    else
        fprintf (out, "maitre_gateway_%s{route=\"other\"", metric);
}

static void print_number (FILE *out, const char *metric, const char *type, const char *help, uint64_t value)
{
    fprintf (out, "# HELP maitre_gateway_%s %s\n", metric, help);
    fprintf (out, "# TYPE maitre_gateway_%s %s\nmaitre_gateway_%s %" PRIu64 "\n", metric, type, metric, value);
}

/* Appends to the text. Only the last slow request has its provider and caller as labels, which bounds the page. */
static void add_work (const struct gateway *gateway, char *text, size_t size)
{
    const struct gateway_counters *counters = &gateway->counters;
    const struct slow_request *last = &counters->last_slow;
    FILE *out = fmemopen (text, size, "a");
    if (out == NULL)
        return;
    print_number (out, "loop_iterations_total", "counter", "Iterations of the event loop.", gateway->work.iteration);
    print_number (out, "work_units_total", "counter", "The counted work of requests. A unit is roughly a nanosecond.",
        gateway->work.units);
    print_number (out, "work_pauses_total", "counter", "How often requests were paused.", gateway->work.pauses);
    print_number (
        out, "work_slice_units_max", "gauge", "The most work without a pause.", gateway->work.slice_units_max);
    print_number (out, "reads_queued_total", "counter", "Reads that waited behind others of their IP address.",
        counters->queued_reads);
    print_number (out, "requests_dropped_total", "counter", "Requests whose caller hung up.", counters->dropped);
    print_number (out, "log_lines_dropped_total", "counter", "Lines of the log that nobody read in time.",
        safeguard_log_dropped ());
    fputs ("# HELP maitre_gateway_slow_requests_total Slow requests, by route.\n"
           "# TYPE maitre_gateway_slow_requests_total counter\n",
        out);
    for (size_t i = 0; i <= WEB_ROUTE_COUNT; i++) {
        if (counters->slow_requests[i] == 0 && i < WEB_ROUTE_COUNT)
            continue;
        print_route (out, "slow_requests_total", i);
        fprintf (out, "} %" PRIu64 "\n", counters->slow_requests[i]);
    }
    fputs ("# HELP maitre_gateway_last_slow_request_seconds The last slow request, with its provider and caller.\n"
           "# TYPE maitre_gateway_last_slow_request_seconds gauge\n",
        out);
    if (last->duration_us > 0) {
        print_route (out, "last_slow_request_seconds", last->route);
        fprintf (out, ",provider=\"%s\",caller=\"%s\"} %.3f\n", last->provider, last->caller,
            (double) last->duration_us / 1e6);
    }
    fclose (out);
}

/* Appends to the text. */
static void add_durations (const struct gateway *gateway, char *text, size_t size)
{
    struct metrics_page page = {.prefix = "maitre_gateway_", .size = size, .len = strlen (text)};
    page.text = text;
    metrics_page_declare (&page, "request_duration_seconds", "histogram",
        "How long API requests took, without event streams and long polling.");
    metrics_page_histogram (&page, "request_duration_seconds", "kind=\"read\"", &gateway->counters.read_durations);
    metrics_page_histogram (&page, "request_duration_seconds", "kind=\"write\"", &gateway->counters.write_durations);
    metrics_page_time (&page, gateway_now_ms ());
}

static void write_page (const struct gateway *gateway, char page[PAGE_BYTES])
{
    const struct gateway_counters *counters = &gateway->counters;
    uint32_t connected, nodes = maitre_nodes (gateway->client, &connected);
    const union MHD_DaemonInfo *info = MHD_get_daemon_info (gateway->daemon, MHD_DAEMON_INFO_CURRENT_CONNECTIONS);
    size_t used = (size_t) snprintf (page, PAGE_BYTES,
        "# HELP maitre_gateway_requests_total Requests, by the class of their status.\n"
        "# TYPE maitre_gateway_requests_total counter\n");
    for (int i = 1; i < 6; i++)
        used += (size_t) snprintf (page + used, PAGE_BYTES - used,
            "maitre_gateway_requests_total{code=\"%dxx\"} %" PRIu64 "\n", i, counters->by_class[i]);
    snprintf (page + used, PAGE_BYTES - used,
        "# HELP maitre_gateway_request_seconds_total The time that all requests took.\n"
        "# TYPE maitre_gateway_request_seconds_total counter\nmaitre_gateway_request_seconds_total %.6f\n"
        "# HELP maitre_gateway_calls_total Calls to the cluster.\n"
        "# TYPE maitre_gateway_calls_total counter\nmaitre_gateway_calls_total %" PRIu64 "\n"
        "# HELP maitre_gateway_refused_total Requests that the gateway refused itself, by cause.\n"
        "# TYPE maitre_gateway_refused_total counter\n"
        "maitre_gateway_refused_total{why=\"host\"} %" PRIu64 "\nmaitre_gateway_refused_total{why=\"site\"} %" PRIu64
        "\n"
        "maitre_gateway_refused_total{why=\"too_large\"} %" PRIu64
        "\nmaitre_gateway_refused_total{why=\"slow\"} %" PRIu64 "\nmaitre_gateway_refused_total{why=\"rate\"} %" PRIu64
        "\n"
        "# HELP maitre_gateway_connections Open connections.\n"
        "# TYPE maitre_gateway_connections gauge\nmaitre_gateway_connections %u\n"
        "# HELP maitre_gateway_requests_under_way Requests in progress.\n"
        "# TYPE maitre_gateway_requests_under_way gauge\nmaitre_gateway_requests_under_way %u\n"
        "# HELP maitre_gateway_nodes Nodes that the gateway knows.\n"
        "# TYPE maitre_gateway_nodes gauge\nmaitre_gateway_nodes %u\n"
        "# HELP maitre_gateway_nodes_connected Nodes to which it is connected.\n"
        "# TYPE maitre_gateway_nodes_connected gauge\nmaitre_gateway_nodes_connected %u\n",
        (double) counters->latency_us / 1e6, counters->calls, counters->refused_hosts, counters->refused_sites,
        counters->too_large, counters->slow, counters->refused_rate, info != NULL ? info->num_connections : 0,
        gateway->exchanges, nodes, connected);
    add_work (gateway, page, PAGE_BYTES);
    add_durations (gateway, page, PAGE_BYTES);
}

static bool is_ready (const struct gateway *gateway)
{
    uint32_t connected;
    maitre_nodes (gateway->client, &connected);
    return connected > 0 && !gateway->draining;
}

static void show_metrics (struct exchange *exchange)
{
    static const char refusal[] = "The metrics are private: see --metrics in maitre-gateway --help.\n";
    char page[PAGE_BYTES];
    if (exchange->gateway->options.metrics != NULL || !visitor_is_local (exchange)) {
        answer_bytes (exchange, MHD_HTTP_NOT_FOUND, "text/plain", refusal, sizeof refusal - 1);
        return;
    }
    write_page (exchange->gateway, page);
    answer_bytes (exchange, MHD_HTTP_OK, "text/plain; version=0.0.4", page, strlen (page));
}

void metrics_publish (struct gateway *gateway, uint64_t now_us)
{
    char text[PAGE_BYTES];
    if (gateway->metrics_server == NULL || now_us < gateway->metrics_due_us)
        return;
    gateway->metrics_due_us = now_us + PUBLISH_US;
    write_page (gateway, text);
    struct metrics_page page = {.text = text, .size = sizeof text, .len = strlen (text)};
    metrics_server_publish (gateway->metrics_server, &page, is_ready (gateway));
}

const char *metrics_open (struct gateway *gateway)
{
    struct sockaddr_in address;
    if (gateway->options.metrics == NULL)
        return NULL;
    if (!metrics_server_parse_address (gateway->options.metrics, &address))
        return "must be an IPv4 address and a port, for example 127.0.0.1:8081";
    gateway->metrics_server =
        metrics_server_new (&(struct metrics_server_config){.page_bytes_max = PAGE_BYTES, .stuck_ms = STUCK_MS});
    if (gateway->metrics_server == NULL)
        return "needs more memory than there is";
    metrics_publish (gateway, gateway_now_us ());
    if (metrics_server_listen (gateway->metrics_server, &address))
        return NULL;
    return errno == EADDRINUSE ? "names a port that is in use; give each gateway its own"
                               : "names an address that this machine cannot listen on";
}

void metrics_close (struct gateway *gateway)
{
    if (gateway->metrics_server != NULL)
        metrics_server_destroy (&gateway->metrics_server);
}

bool metrics_answer (struct exchange *exchange)
{
    if (strcmp (exchange->path, "/metrics") == 0) {
        show_metrics (exchange);
    } else if (strcmp (exchange->path, "/livez") == 0) {
        answer_bytes (exchange, MHD_HTTP_OK, "text/plain", "live\n", 5);
    } else if (strcmp (exchange->path, "/readyz") == 0) {
        if (is_ready (exchange->gateway))
            answer_bytes (exchange, MHD_HTTP_OK, "text/plain", "ready\n", 6);
        else
            answer_bytes (exchange, MHD_HTTP_SERVICE_UNAVAILABLE, "text/plain", "not ready\n", 10);
    } else {
        return false;
    }
    answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
    return true;
}
